//! Turns a rehearsed plan into `plan/1`.

mod facts;
mod origin;
mod procedure;
mod reasons;
mod sources;
mod steps;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::is_used;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, Setting, Value};

use super::commands;
use crate::json::plan::{
    EngineV1, GateV1, LineageV1, OriginV1, PlanInterruptionV1, PlanOutageV1, PlanV1, RehearsedStepV1,
    WarningV1,
};
use crate::plan::planner::Plan;
use crate::plan::planner::step::{Lifecycle, SettingChange, object_of};
use crate::plan::planner::workloads::WorkloadOutage;
use crate::text::phrases::{duration, sentence};
use crate::text::plural;

fn seconds(time: Millis) -> u64 {
    time.0.div_ceil(1000)
}

fn changes(plan: &Plan) -> impl Iterator<Item = &SettingChange> {
    plan.steps.iter().flat_map(|one| &one.step.changes)
}

impl PlanV1 {
    /// Builds the JSON plan. Its hashes are empty until [`PlanV1::seal`] is called.
    pub(crate) fn of(plan: &Plan, origin: OriginV1) -> PlanV1 {
        let cluster = |key| plan.start.description().text("", key).unwrap_or_default().to_owned();
        let (mut steps, gate) = (steps::of(plan, &origin), &plan.gate);
        PlanV1 {
            schema: "plan/1",
            version: env!("CARGO_PKG_VERSION"),
            hash: String::new(),
            answer_hash: String::new(),
            title: title(plan, &origin),
            lineage: LineageV1 { cluster: cluster(Key::ClusterName), id: cluster(Key::ClusterId) },
            engine: EngineV1 { name: "windows-powershell", at_least: "4.0" },
            gate: reasons::gate(gate, origin.overridden.clone()),
            interruptions: interruptions(plan, &steps),
            warnings: reasons::warnings(gate),
            older_errors: gate.older_errors.iter().map(reasons::warning).collect(),
            preparations: plan.preparations.clone(),
            other_orders: plan
                .lost_edits
                .iter()
                .flat_map(|lost| procedure::other_orders(plan, lost))
                .collect(),
            not_included: not_included(plan, &origin),
            phases: procedure::phases(plan, &mut steps),
            now: "No step is done.".to_owned(),
            not_on: changes(plan)
                .filter_map(|change| match &change.setting {
                    Setting::Node(node) if [Value::None, Value::DOWN].contains(&change.to) => {
                        Some(node.clone())
                    }
                    _ => None,
                })
                .collect(),
            needs: facts::preconditions(plan, &origin),
            steps,
            proofs: facts::postconditions(plan, &origin),
            origin,
        }
    }

    /// Returns the notice that every output shows if the gate is overridden.
    pub(crate) fn override_line(&self) -> Option<String> {
        self.gate.overridden.as_ref().map(|reason| format!("The gate is overridden: {reason}"))
    }

    /// Returns a sentence for each interruption and one for the unsimulated steps, or "Nothing is
    /// interrupted."
    pub(crate) fn interruption_lines(&self) -> Vec<String> {
        let of_one = |one: &PlanInterruptionV1| match &one.outages[..] {
            [only] => {
                format!("{}: {} is {}.", sentence(&only.steps()).trim_end_matches('.'), one.of, one.length())
            }
            several => {
                let each = several
                    .iter()
                    .map(|one| format!("{} ({})", one.steps(), duration(Millis::seconds(one.seconds))));
                format!("{} is {}: in {}.", one.of, one.length(), join_all(each))
            }
        };
        let lines: Vec<String> =
            self.interruptions.iter().map(of_one).chain(self.not_simulated_line()).collect();
        if lines.is_empty() { vec!["Nothing is interrupted.".to_owned()] } else { lines }
    }

    pub(crate) fn not_simulated_line(&self) -> Option<String> {
        let ids: Vec<usize> = self.steps.iter().filter(|step| !step.simulated).map(|step| step.id).collect();
        (!ids.is_empty()).then(|| {
            let [noun, verb, effect] = if ids.len() == 1 {
                ["Step", "is", "it interrupts"]
            } else {
                ["Steps", "are", "they interrupt"]
            };
            format!("{noun} {} {verb} not simulated: what {effect} is unknown.", join_all(ids))
        })
    }
}

impl GateV1 {
    pub(crate) fn texts(&self) -> impl Iterator<Item = &String> {
        self.reasons.iter().map(|reason| &reason.text)
    }
}

impl PlanInterruptionV1 {
    /// Describes the outage as a phrase, such as "offline for 30 s".
    pub(crate) fn length(&self) -> String {
        if let Some(last) = self.outages.last().filter(|_| self.for_good) {
            return format!("offline from step {} on", last.from_step);
        }
        let time = duration(Millis::seconds(self.seconds));
        let person = if self.waits_for_person { " plus the time of a person" } else { "" };
        match self.outages.len() {
            1 => format!("offline for {time}{person}"),
            count => format!("offline {count} times, for {time} in all{person}"),
        }
    }
}

impl PlanOutageV1 {
    fn steps(&self) -> String {
        match (self.from_step, self.to_step) {
            (first, last) if first == last => format!("step {first}"),
            (first, last) => format!("steps {first} to {last}"),
        }
    }
}

impl WarningV1 {
    pub(crate) fn line(&self) -> String {
        self.rule.map_or_else(|| self.reason.text.clone(), |rule| format!("{rule}: {}", self.reason.text))
    }
}

/// Joins items as `a, b and c`. It never shortens the list, because reviewers must see every item.
fn join_all(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.split_last() {
        Some((last, first @ [_, ..])) => format!("{} and {last}", first.join(", ")),
        _ => items.concat(),
    }
}

fn title(plan: &Plan, origin: &OriginV1) -> String {
    if origin.desired.is_none() {
        return "Update the nodes one after the other".to_owned();
    }
    if let Some(ssis) = procedure::new_ssis(plan) {
        return format!(
            "Make {ssis} a cluster resource in the role {}",
            plan.end.description().role_of(ssis)
        );
    }
    let is_old_name = |role: &str| {
        changes(plan).any(
            |change| matches!(&change.setting, Setting::Name { kind: Kind::Role, old, .. } if old == role),
        )
    };
    let mut roles: BTreeSet<String> = BTreeSet::from_iter(changes(plan).filter_map(SettingChange::role))
        .into_iter()
        .filter(|role| !is_old_name(role))
        .map(|role| {
            if role == AVAILABLE_STORAGE {
                "the available storage".to_owned()
            } else {
                format!("the role {role}")
            }
        })
        .collect();
    roles.extend(changes(plan).filter(|change| change.role().is_none()).map(|change| {
        match object_of(&change.setting) {
            (Kind::Node, node) => format!("the node {node}"),
            (Kind::Quorum, _) => "the witness".to_owned(),
            _ => "the cluster".to_owned(),
        }
    }));
    match &plan.steps[..] {
        [] => "Change nothing".to_owned(),
        [only] => only.step.title.clone(),
        _ if roles.len() > 4 => format!("Change {}", plural(plan.settings.len(), "setting")),
        _ => format!("Change {}", join_all(roles)),
    }
}

fn interruptions(plan: &Plan, steps: &[RehearsedStepV1]) -> Vec<PlanInterruptionV1> {
    let mut by_name: BTreeMap<&String, Vec<&WorkloadOutage>> = BTreeMap::new();
    for outage in &plan.outages {
        by_name.entry(&outage.name).or_default().push(outage);
    }
    // An outage that begins and ends within one manual step does not depend on how long the person takes.
    let waits = |outage: &&WorkloadOutage| {
        outage.steps.len() > 1 && outage.steps.keys().any(|id| steps[id - 1].needs_person())
    };
    let mut all: Vec<PlanInterruptionV1> = by_name
        .into_iter()
        .map(|(name, outages)| PlanInterruptionV1 {
            of: name.clone(),
            seconds: seconds(Millis(outages.iter().map(|one| one.time().0).sum())),
            from_step: outages[0].first_step(),
            to_step: outages[outages.len() - 1].last_step(),
            for_good: outages.iter().any(|one| one.for_good),
            waits_for_person: outages.iter().any(waits),
            outages: outages
                .iter()
                .map(|one| PlanOutageV1 {
                    from_step: one.first_step(),
                    to_step: one.last_step(),
                    seconds: seconds(one.time()),
                })
                .collect(),
        })
        .collect();
    // The cluster's own name and address sort last, because clients rarely use them.
    let is_core = |name: &str| plan.end.resource(name).is_ok_and(|id| !is_used(plan.end.estate(), id));
    all.sort_by_key(|one| Reverse((one.for_good, !is_core(&one.of), one.seconds)));
    all
}

fn not_included(plan: &Plan, origin: &OriginV1) -> Vec<String> {
    let (mut all, described) = (plan.not_included.clone(), plan.end.description());
    for change in changes(plan).filter(|change| change.lifecycle == Lifecycle::Kept) {
        match &change.setting {
            Setting::Dependencies(name)
                if described.type_of(name) == "Network Name"
                    && change.after.read(&Setting::State(name.clone())) == Value::ONLINE =>
            {
                all.push(format!(
                    "Check that DNS has the addresses of {name}; Update-ClusterNetworkNameResource \
                     registers them."
                ));
            }
            Setting::PreferredOwners(_) | Setting::PossibleOwners(_)
                if change
                    .role()
                    .is_some_and(|role| commands::has_availability_group(&change.after, role)) =>
            {
                all.push(format!(
                    "{}: SQL Server sets them again at each failover. Change the failover mode of the \
                     replicas.",
                    change.setting
                ));
            }
            _ => {}
        }
    }
    if origin.desired.is_none() {
        let down = described
            .names(Kind::Node)
            .into_iter()
            .filter(|node| plan.start.read(&Setting::Node(node.clone())) == Value::DOWN);
        all.extend(down.map(|node| format!("Update {node} yourself: it is down.")));
        if commands::lacks_replicas(&plan.start) {
            all.push(
                "Before each drain, check that the replicas are synchronized, and fail availability \
                     groups over in SQL Server."
                    .to_owned(),
            );
        }
    }
    all
}
