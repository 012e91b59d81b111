//! Turns a rehearsed plan into `plan/1`.

mod facts;
mod origin;
mod procedure;
mod steps;

use callboard_sim::model::time::Millis;
use callboard_validator::change::{AVAILABLE_STORAGE, Kind, Setting, Value};
use callboard_validator::finding::Finding;

use super::commands::{self, by_hand};
use crate::output::plan::{EngineV1, GateV1, InterruptionV1, LineageV1, OriginV1, PlanV1, StepV1, WarningV1};
use crate::plan::planner::Plan;
use crate::plan::planner::step::{Change, Tie, holder_of};
use crate::text::phrases::list;
use crate::text::plural;

fn seconds(time: Millis) -> u64 {
    time.0.div_ceil(1000)
}

fn changes(plan: &Plan) -> impl Iterator<Item = &Change> {
    plan.steps.iter().flat_map(|one| &one.step.changes)
}

impl PlanV1 {
    /// The hashes are empty until it is sealed.
    pub(crate) fn of(plan: &Plan, origin: OriginV1) -> PlanV1 {
        let cluster = |key| {
            plan.start.description().get(Kind::Cluster, "")[key].as_str().unwrap_or_default().to_owned()
        };
        let warning = |finding: &Finding| WarningV1 {
            rule: Some(finding.code),
            text: crate::text::phrases::sentence(&finding.message),
        };
        let (mut steps, gate) = (steps::of(plan, &origin), &plan.gate);
        PlanV1 {
            schema: "plan/1",
            version: env!("CARGO_PKG_VERSION"),
            hash: String::new(),
            answer_hash: String::new(),
            title: title(plan, &origin),
            lineage: LineageV1 { cluster: cluster("name"), id: cluster("id") },
            engine: EngineV1 { name: "windows-powershell", at_least: "4.0" },
            gate: GateV1 {
                open: gate.unread.is_empty()
                    && gate.obstacles.is_empty()
                    && (gate.objections.is_empty() || origin.overridden.is_some()),
                unread: gate
                    .unread
                    .iter()
                    .map(|setting| {
                        format!(
                            "{setting}: not read. Put the value into the current estate; this reads it: {}",
                            by_hand::reading(setting)
                        )
                    })
                    .collect(),
                obstacles: gate.obstacles.clone(),
                objections: gate.objections.clone(),
                overridden: origin.overridden.clone(),
            },
            interruptions: interruptions(plan, &steps),
            warnings: gate
                .cautions
                .iter()
                .map(|text| WarningV1 { rule: None, text: text.clone() })
                .chain(gate.warnings.iter().map(warning))
                .collect(),
            older_errors: gate.older_errors.iter().map(warning).collect(),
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
            needs: facts::needs(plan, &origin),
            steps,
            proofs: facts::proofs(plan, &origin),
            origin,
        }
    }

    /// The line that every output has, if there is an override.
    pub(crate) fn override_line(&self) -> Option<String> {
        self.gate.overridden.as_ref().map(|reason| format!("The gate is overridden: {reason}"))
    }

    /// A sentence for each interruption, or one that there is none.
    pub(crate) fn interruption_lines(&self) -> Vec<String> {
        if self.interruptions.is_empty() {
            return vec!["Nothing is interrupted.".to_owned()];
        }
        self.interruptions
            .iter()
            .map(|one| match (one.from_step, one.to_step) {
                (first, last) if first == last => format!("Step {first}: {} is {}.", one.of, one.length()),
                (first, last) => format!("Steps {first} to {last}: {} is {}.", one.of, one.length()),
            })
            .collect()
    }
}

impl GateV1 {
    pub(crate) fn reasons(&self) -> impl Iterator<Item = &String> {
        self.unread.iter().chain(&self.obstacles).chain(&self.objections)
    }
}

impl InterruptionV1 {
    /// As it follows "is".
    pub(crate) fn length(&self) -> String {
        if self.for_good {
            return format!("offline from step {} on", self.from_step);
        }
        format!(
            "offline for {}{}",
            crate::text::phrases::duration(Millis::seconds(self.seconds)),
            if self.waits_for_person { " plus the time of a person" } else { "" }
        )
    }
}

impl WarningV1 {
    pub(crate) fn line(&self) -> String {
        self.rule.map_or_else(|| self.text.clone(), |rule| format!("{rule}: {}", self.text))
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
    let mut roles: std::collections::BTreeSet<String> = changes(plan)
        .filter_map(Change::role)
        .map(|role| {
            if role == AVAILABLE_STORAGE {
                "the available storage".to_owned()
            } else {
                format!("the role {role}")
            }
        })
        .collect();
    roles.extend(changes(plan).filter(|change| change.role().is_none()).map(|change| {
        match holder_of(&change.setting) {
            (Kind::Node, node) => format!("the node {node}"),
            (Kind::Quorum, _) => "the witness".to_owned(),
            _ => "the cluster".to_owned(),
        }
    }));
    match &plan.steps[..] {
        [] => "Change nothing".to_owned(),
        [only] => only.step.title.clone(),
        _ if roles.len() > 4 => format!("Change {}", plural(plan.settings.len(), "setting")),
        _ => format!("Change {}", list(roles, "and")),
    }
}

fn interruptions(plan: &Plan, steps: &[StepV1]) -> Vec<InterruptionV1> {
    let for_good = plan.workloads.offline(&plan.end);
    let mut all: Vec<InterruptionV1> = plan
        .workloads
        .interruptions(&plan.start, &plan.end)
        .into_iter()
        .filter_map(|(name, time)| {
            let during: Vec<&StepV1> = steps.iter().filter(|step| step.interrupts.contains(&name)).collect();
            Some(InterruptionV1 {
                seconds: seconds(time),
                from_step: during.first()?.id,
                to_step: during.last()?.id,
                for_good: for_good.contains(&name),
                waits_for_person: during.iter().any(|step| step.needs_person()),
                of: name,
            })
        })
        .collect();
    all.sort_by_key(|one| std::cmp::Reverse((one.for_good, one.seconds)));
    all
}

fn not_included(plan: &Plan, origin: &OriginV1) -> Vec<String> {
    let (mut all, described) = (plan.not_included.clone(), plan.end.description());
    for change in changes(plan).filter(|change| change.tie == Tie::None) {
        match &change.setting {
            Setting::Dependencies(name) if described.type_of(name) == "Network Name" && change.after.read(&Setting::State(name.clone())) == Value::ONLINE => all.push(format!("Check that DNS has the addresses of {name}; Update-ClusterNetworkNameResource registers them.")),
            Setting::PreferredOwners(_) | Setting::PossibleOwners(_) if change.role().is_some_and(|role| commands::has_availability_group(&change.after, role)) => all.push(format!("{}: SQL Server sets them again at each failover. Change the failover mode of the replicas.", change.setting)),
            _ => {}
        }
    }
    if origin.desired.is_none() {
        let down = described
            .names(Kind::Node)
            .into_iter()
            .filter(|node| plan.start.read(&Setting::Node(node.clone())) == Value::DOWN);
        all.extend(down.map(|node| format!("Update {node} yourself: it is down.")));
        if plan.start.estate().resources.iter().any(|one| one.is_availability_group()) {
            all.push("Before each drain, check that the replicas are synchronized, and fail availability groups over in SQL Server.".to_owned());
        }
    }
    all
}
