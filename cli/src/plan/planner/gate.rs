//! Whether a rehearsed plan may be handed over.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::{services, wrong_configurations};
use callboard_sim::model::scenario::Action;
use callboard_validator::words::names::same_name;

use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value, Witness};
use callboard_validator::finding::{Finding, Severity};

use super::checks::{Checks, Depth};
use super::differences::{Differences, stated};
use super::failures::{Failures, Mishap, without};
use super::order::Order;
use super::step::{Step, Tie, holder_of, settle};
use super::workloads::Workloads;
use crate::text::phrases::list;

#[derive(Default)]
pub(crate) struct Gate {
    /// Old values that were not read. No reason overrides them.
    pub(crate) unread: Vec<Setting>,
    /// Why the script would not lead to the desired estate. No reason overrides that either.
    pub(crate) obstacles: Vec<String>,
    /// Harm that somebody may decide to accept.
    pub(crate) objections: Vec<String>,
    /// What is worse afterwards, and does not close the gate.
    pub(crate) cautions: Vec<String>,
    /// Findings that the plan brings, and that do not close the gate.
    pub(crate) warnings: Vec<Finding>,
    /// Errors of the current estate that stay.
    pub(crate) older_errors: Vec<Finding>,
    pub(crate) kept_promises: usize,
    pub(crate) open_promises: BTreeSet<String>,
}

fn is_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.acknowledged.is_none()
}

impl Mishap {
    pub(crate) fn text(&self) -> String {
        match self {
            Mishap::CommandFails => "the command fails".to_owned(),
            Mishap::KeepsFailing(resource) => format!("{resource} keeps failing"),
            Mishap::NodeLost(node) => format!("{node} is lost"),
        }
    }
}

impl Gate {
    pub(super) fn of(
        all: &Differences<'_>,
        order: &Order,
        failures: &[Failures],
        end: &LiveCluster,
        workloads: &Workloads,
        ends: [Checks; 2],
    ) -> Result<Gate, Refusal> {
        let mut gate = Gate::default();
        gate.check_values(all, &order.steps);
        gate.check_desired(all);
        if let Some((title, why)) = &order.stuck {
            gate.obstacles.push(format!("The step \"{title}\" cannot be done: {why}."));
            return Ok(gate);
        }
        if gate.unread.is_empty() {
            gate.check_arrival(all, end, workloads);
            gate.check_points(&order.steps);
        }
        gate.check_hazards(all.current, &order.steps, end);
        gate.check_findings_and_promises(all, ends)?;
        gate.check_owners(all.current, &order.steps, end);
        gate.check_failures(&order.steps, failures);
        gate.check_losses(all.current, end, workloads);
        Ok(gate)
    }

    /// The script needs each old value for the undo, and each new one for the command.
    fn check_values(&mut self, all: &Differences<'_>, steps: &[Step]) {
        let is_optional = |setting: &Setting| matches!(setting, Setting::Property(_, property) if !property.has_default() && !property.is_needed());
        let lacks_path = |witness: &Value| matches!(witness, Value::Witness(Witness::Share(None), _));
        let mut unread: Vec<Setting> = Vec::new();
        let mut with_unread_dependencies = all.current.description().names(Kind::Resource);
        with_unread_dependencies.retain(|name| !all.current.knows(&Setting::Dependencies(name.clone())));
        for change in steps.iter().flat_map(|step| &step.changes).filter(|change| change.tie == Tie::None) {
            let (kind, name) = holder_of(&change.setting);
            if !all.current.knows(&change.setting) || lacks_path(&change.from) {
                unread.push(change.setting.clone());
            }
            if lacks_path(&change.to) {
                self.obstacles.push(
                    "The desired estate does not say where the witness is: add `share-path`.".to_owned(),
                );
            }
            let untold = |cluster: &LiveCluster| -> Vec<Setting> {
                cluster
                    .settings_of(kind, name)
                    .into_iter()
                    .filter(|one| !cluster.knows(one) && !is_optional(one))
                    .collect()
            };
            match (&change.setting, &change.from, &change.to) {
                (Setting::Resource(_) | Setting::Role(_), _, Value::None) => {
                    unread.extend(untold(all.current));
                    unread.extend(
                        [Setting::Checkpoint { resource: name.to_owned(), key: "*".to_owned() }]
                            .into_iter()
                            .filter(|any| kind == Kind::Resource && !all.current.knows(any)),
                    );
                }
                // What goes offline or online with a resource is told by the dependencies in its role.
                (Setting::State(_), _, to) => {
                    let described = change.before.description();
                    let concerned = |other: &String| {
                        (*to == Value::ONLINE) == same_name(other, name)
                            && same_name(described.role_of(other), described.role_of(name))
                    };
                    unread.extend(
                        with_unread_dependencies
                            .iter()
                            .filter(|other| concerned(other))
                            .cloned()
                            .map(Setting::Dependencies),
                    );
                }
                (Setting::Resource(_), Value::None, _) => {
                    for setting in untold(&all.desired) {
                        if let Setting::Property(_, property) = setting
                            && property.is_needed()
                        {
                            self.obstacles.push(format!("The new resource {name} does not start without its {}: add `{}` to the desired estate.", property.name, property.key));
                        }
                    }
                }
                _ => {}
            }
        }
        unread.extend(
            all.wanted
                .iter()
                .map(|(setting, _)| setting)
                .filter(|setting| !all.current.knows(setting))
                .cloned(),
        );
        let mut seen = BTreeSet::new();
        self.unread = unread.into_iter().filter(|setting| seen.insert(setting.identity())).collect();
    }

    /// The steps lead to the desired estate as it would run, which is not what its author wants if it can't run as written.
    fn check_desired(&mut self, all: &Differences<'_>) {
        let stalled = |cluster: &LiveCluster| -> BTreeSet<String> {
            let (estate, world) = (cluster.estate(), cluster.simulation().world());
            let stalled = estate.resources.pairs().filter(|(id, one)| {
                one.starts_online && !estate.is_alternative(*id) && !world.serving(estate, *id)
            });
            // Only the cause, not all that depends on it.
            stalled
                .filter(|(_, one)| {
                    one.depends_on.satisfied(|provider| {
                        world.serving(estate, provider) || estate.is_alternative(provider)
                    })
                })
                .map(|(_, one)| one.name.clone())
                .collect()
        };
        for name in stalled(&all.desired).difference(&stalled(all.current)) {
            let role = all.desired.description().role_of(name);
            self.objections.push(format!("The desired estate has the role {role} on {}, where {name} cannot be online. Look at `owner-node`, possible owners, networks and services.", all.desired.owner(role).unwrap_or_default()));
        }
    }

    fn check_arrival(&mut self, all: &Differences<'_>, end: &LiveCluster, workloads: &Workloads) {
        for (setting, to) in all.wanted.iter().filter(|(setting, to)| !stated(end, setting).means(to)) {
            self.obstacles.push(format!("{setting} ends as {}, not as {to}.", stated(end, setting)));
        }
        let left = &workloads.offline(end) - &workloads.offline(&all.desired);
        let unasked = |name: &String| {
            all.desired.resource(name).is_ok_and(|id| all.desired.estate().resources[id].starts_online)
        };
        let left: BTreeSet<String> =
            left.into_iter().chain(workloads.offline(end).into_iter().filter(unasked)).collect();
        if !left.is_empty() {
            self.objections.push(format!(
                "The plan leaves {} offline, which the desired estate does not ask for.",
                list(left, "and")
            ));
        }
    }

    /// The script tells from the cluster how far it has come, so no two points of a plan may look the same.
    fn check_points(&mut self, steps: &[Step]) {
        let (mut first, mut changed) = (BTreeMap::new(), BTreeMap::new());
        let mut seen = BTreeSet::from([changed.clone()]);
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                let from = if change.tie == Tie::Creation { &Value::Unknown } else { &change.from };
                for (setting, from, to) in [(&change.setting, from, &change.to)]
                    .into_iter()
                    .chain(change.side_effects.iter().map(|(setting, from, to)| (setting, from, to)))
                {
                    if first.entry(setting.identity()).or_insert(from).means(to) {
                        changed.remove(&setting.identity());
                    } else {
                        changed.insert(setting.identity(), to.to_string().to_lowercase());
                    }
                }
                if !seen.insert(changed.clone()) {
                    return self.obstacles.push(format!("After step {number} the cluster looks as it did earlier, so the script could not find its place. Make two plans."));
                }
            }
        }
    }

    fn check_findings_and_promises(
        &mut self,
        all: &Differences<'_>,
        [mut before, after]: [Checks; 2],
    ) -> Result<(), Refusal> {
        if after.broken_promises.iter().any(|promise| {
            !before.kept_promises.contains(promise) && !before.broken_promises.contains(promise)
        }) {
            // A promise that only the desired estate makes may have held without being made.
            let mut start = all.current.clone();
            start.annotate_like(all.desired.description())?;
            before.kept_promises.extend(Checks::of(&start, Depth::Full).kept_promises);
        }
        for promise in &after.broken_promises {
            match before.kept_promises.contains(promise) {
                true => self.objections.push(format!("A promise that holds today is broken: {promise}.")),
                false => self.cautions.push(format!("A promise is not kept, before or after: {promise}.")),
            }
        }
        self.older_errors = after.findings.iter().filter(|finding| is_error(finding)).cloned().collect();
        let new = after.since(&before);
        self.older_errors.retain(|finding| !new.findings.contains(finding));
        self.kept_promises = new.kept_promises.difference(&new.open_promises).count();
        self.open_promises = new.open_promises;
        self.cautions.extend(new.refusals.iter().map(|refusal| format!("Afterwards {refusal}.")));
        for finding in new.findings {
            if is_error(&finding) {
                self.objections
                    .push(format!("The plan brings the error {}: {}.", finding.code, finding.message));
            } else {
                self.warnings.push(finding);
            }
        }
        Ok(())
    }

    /// "Online" here proves nothing of the next node: each role that the plan touches is moved to each that may own it.
    fn check_owners(&mut self, start: &LiveCluster, steps: &[Step], end: &LiveCluster) {
        let estate = end.estate();
        let with_ssis = estate
            .intended
            .iter()
            .map(|ssis| estate.groups[estate.resources[ssis.resource].group].name.as_str());
        let roles: BTreeSet<&str> = steps
            .iter()
            .flat_map(|step| &step.changes)
            .filter_map(|change| change.role())
            .chain(with_ssis)
            .collect();
        for role in roles {
            for node in estate.cluster.nodes.iter().map(|node| &node.name) {
                if let Some(flaw) =
                    flaw_on(end, role, node).filter(|flaw| flaw_on(start, role, node).as_ref() != Some(flaw))
                {
                    self.objections.push(format!("When the role {role} is on {node}, {flaw}."));
                }
            }
        }
    }

    fn check_failures(&mut self, steps: &[Step], failures: &[Failures]) {
        for ((number, step), failures) in (1..).zip(steps).zip(failures) {
            if step.after().simulation().quorum_losses() > step.before().simulation().quorum_losses() {
                self.objections.push(format!("In step {number} the cluster loses quorum."));
            }
            if let Some(failure) =
                failures.each.iter().find(|failure| !failure.offline.is_empty() && failure.way.is_none())
            {
                self.objections.push(format!(
                    "If {} in step {number}, no way on or back brings {} online.",
                    failure.mishap.text(),
                    list(failure.offline.iter().cloned(), "and")
                ));
            }
        }
    }

    fn check_losses(&mut self, start: &LiveCluster, end: &LiveCluster, workloads: &Workloads) {
        for node in end.description().names(Kind::Node) {
            let lost = &workloads.offline(&without(end, &node)) - &workloads.offline(end);
            // A role that only changes its place is no more fragile than before.
            let survived = |name: &String| {
                [Some(node.as_str()), start.owner(start.description().role_of(name))]
                    .into_iter()
                    .flatten()
                    .all(|node| !workloads.offline(&without(start, node)).contains(name))
            };
            let lost: Vec<String> = lost.into_iter().filter(survived).collect();
            if !lost.is_empty() {
                self.cautions
                    .push(format!("Afterwards the loss of {node} leaves {} offline.", list(lost, "and")));
            }
        }
    }
}

/// What is wrong after a role has moved to a node. A move that the cluster refuses does no harm.
fn flaw_on(cluster: &LiveCluster, role: &str, node: &str) -> Option<String> {
    let (group, mut moved) = (cluster.role(role).ok()?, cluster.clone());
    moved.order(&Action::Move { group, to: Some(cluster.node(node).ok()?) }).ok()?;
    settle(&mut moved);
    let (estate, before, after) =
        (cluster.estate(), cluster.simulation().world(), moved.simulation().world());
    if let Some(lost) = services(estate, group)
        .into_iter()
        .find(|one| before.serving(estate, *one) && !after.serving(estate, *one))
    {
        return Some(format!("{} does not come online", estate.resources[lost].name));
    }
    let (wrong, _) = wrong_configurations(estate, after)
        .into_iter()
        .find(|(one, _)| estate.resources[*one].group == group)?;
    Some(format!("{} is Online with a wrong configuration", estate.resources[wrong].name))
}
