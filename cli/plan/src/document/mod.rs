//! Gives a rehearsed plan its words and commands, as a [`PlanDocument`].

mod dr_test;
mod facts;
pub mod folds;
mod groups;
mod installations;
mod leftovers;
mod migration;
mod objectives;
mod origin;
mod package_checks;
pub mod packages;
mod procedure;
pub mod purpose;
mod reasons;
mod recheck;
mod releases;
mod repairs;
mod rollback;
mod safeguards;
mod side_effects;
mod sources;
mod sql;
mod ssis;
mod steps;
mod summary;
mod takeover;
pub(super) mod values;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use callboard_sim::impact::is_needed_by_clients;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::time::Millis;
use callboard_text::count_with_noun;
use callboard_text::like_groups::Groups;
use callboard_text::line::{GROUP, Line, STEPS, Steps};
use callboard_text::phrases::{join_list, rough_duration, sort_naturally, to_sentence};
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, Setting, Value};
use callboard_validator::words::resource_types::ResourceType;

pub use self::objectives::{Objectives, Wording};

pub use self::recheck::RecheckTexts;
use super::commands;
use super::export_age::readings;
use crate::file::{
    ClusterIdentityV1, PlanInputsV1, PlanInterruptionV1, PlanOutageV1, PlanTraitsV1, SsisChangeV1,
};
use crate::model::{Interruption, PlanDocument, PlanReason, ScriptStep, WeightedWarning};
use crate::planner::rehearsal::conditions::roles_owned_by;
use crate::planner::step::{Lifecycle, SettingChange, owning_object};
use crate::planner::workloads::WorkloadOutage;
use crate::planner::{Plan, PlanKind};

fn seconds_rounded_up(time: Millis) -> u64 {
    time.0.div_ceil(1000)
}

fn setting_changes(plan: &Plan) -> impl Iterator<Item = &SettingChange> {
    plan.steps.iter().flat_map(|step| &step.step.changes)
}

/// Returns the first reason why a plan may not run, as a sentence.
pub(crate) fn describe_first_blocker(plan: &Plan, wording: Wording) -> Option<String> {
    let gate = reasons::describe_gate(&plan.safety_gate, None, &Objectives::of(plan, wording), wording);
    gate.reasons().next().map(PlanReason::text)
}

impl PlanDocument {
    /// Builds the document. Its hashes are empty until [`PlanDocument::compute_hashes`] is called.
    pub fn from_plan(plan: &Arc<Plan>, origin: PlanInputsV1, wording: Wording) -> PlanDocument {
        let objectives = Objectives::of(plan, wording);
        let cluster =
            |key| plan.initial_cluster.description().text_value("", key).unwrap_or_default().to_owned();
        let mut steps = steps::script_steps(plan, &origin, &objectives);
        package_checks::add_to_steps(&mut steps, plan);
        let sql = sql::sql_to_json(plan, &steps);
        let reads_sql = sql.as_ref().is_some_and(|sql| !sql.instances.is_empty());
        let gate = &plan.safety_gate;
        let mut warnings = match &plan.kind {
            PlanKind::DrTest(test) => dr_test::exclusions(plan, test),
            PlanKind::Change | PlanKind::Patch => Vec::new(),
        };
        warnings.extend(reasons::describe_warnings(gate, &objectives));
        let ssis = origin.ssis.as_ref().filter(|_| !plan.steps.is_empty());
        if let Some(ssis) = ssis {
            ssis.reword_shared_name(&mut warnings);
        }
        let follow_ups = packages::with_jobs(
            plan,
            [manual_follow_ups(plan), ssis.map_or_default(SsisChangeV1::follow_ups)].concat(),
        );

        PlanDocument {
            hash: String::new(),
            answer_hash: String::new(),
            may_lack_record: false,
            has_unapproved_sql: false,
            title: ssis.map_or_else(|| plan_title(plan, &origin), SsisChangeV1::title),
            lineage: ClusterIdentityV1 { cluster: cluster(Key::ClusterName), id: cluster(Key::ClusterId) },
            gate: reasons::describe_gate(gate, origin.overridden.clone(), &objectives, wording),
            interruptions: list_interruptions(plan, &steps),
            warnings,
            held_log: gate.held_log.as_ref().map(side_effects::describe_held_log),
            older_errors: gate.preexisting_errors.iter().map(reasons::finding_to_warning).collect(),
            preparations: [
                Vec::from_iter(migration::find_handover(plan).map(migration::describe_handover)),
                repairs::preparations(plan),
                plan.manual_preparations.clone(),
                rollback::preparations(plan),
                commands::file_paths::preparations(plan),
                groups::preparations(plan),
                migration::preparations(plan),
                packages::preparations(plan),
                Vec::from_iter(check_of_unlisted_replicas(plan)),
            ]
            .concat(),
            other_orders: plan
                .overwritten_registry_edits
                .iter()
                .flat_map(|lost| procedure::describe_checkpoint_order_effects(plan, lost))
                .collect(),
            follow_ups,
            left_out: leftovers::to_json(plan),
            after_rollback: packages::after_rollback(plan),
            canceled_packages: packages::describe_cancellation(plan),
            phases: procedure::assign_ssis_procedure_phases(plan, &mut steps),
            not_on: setting_changes(plan).filter_map(migration::leaving_node).cloned().collect(),
            needs: facts::preconditions(plan, &origin)
                .into_iter()
                .chain(package_checks::at_start(plan))
                .collect(),
            sql,
            safeguards: safeguards::on_demand(Arc::clone(plan), reads_sql),
            purpose: purpose::describe(plan, &origin),
            read_on: (readings(plan.initial_cluster.estate()).map(|one| one.time).min())
                .map(|time| time.strftime("%Y-%m-%d").to_string()),
            restarts_ssis: procedure::restarts_unclustered_ssis(plan),
            sets_up_ssis: procedure::sets_up_ssis(plan),
            folds: folds::find(plan, &steps),
            groups: Groups::of(plan.initial_cluster.estate()),
            undo_proofs: sql::undo_proofs(plan),
            may_be_up: repairs::nodes_that_may_be_up(plan),
            steps,
            proofs: facts::postconditions(plan, &origin),
            scenarios: gate.scenarios.clone(),
            origin: PlanInputsV1 { traits: PlanTraitsV1::of(plan, &origin), ..origin },
        }
    }

    /// Returns the notice that every output shows if the user has overridden the plan's safety checks (the
    /// gate).
    pub fn safety_override_notice(&self) -> Option<String> {
        self.gate.overridden.as_ref().map(|reason| format!("The safety checks are overridden: {reason}"))
    }

    /// Returns a sentence for each resource or service that the plan interrupts, and one that lists the steps
    /// that are not simulated. If there are neither, the sentence is "Nothing is interrupted." The settings
    /// that are left out follow, because they may interrupt more.
    pub fn interruption_lines(&self) -> Vec<String> {
        let others = self.untimed_interruptions();
        let mut lines = self
            .groups
            .fold(self.interruptions.iter().map(Interruption::to_line).chain(others.map(Line::from)));

        let left_out = self.left_out.to_lines();
        if lines.is_empty() && self.steps.iter().any(|step| !step.interrupts.is_empty()) {
            lines.push("The steps interrupt only the readers of a secondary.".to_owned());
        } else if lines.is_empty() {
            lines.push(
                if left_out.is_empty() { "Nothing is interrupted." } else { "The steps interrupt nothing." }
                    .to_owned(),
            );
        }
        [lines, left_out].concat()
    }

    /// Returns a sentence for each kind of interruption that the simulation does not measure.
    pub fn untimed_interruptions(&self) -> impl Iterator<Item = String> {
        let restart = "SSIS restarts outside the cluster, so its clients must connect again.";
        self.restarts_ssis.then(|| restart.to_owned()).into_iter().chain(self.unsimulated_steps_sentence())
    }

    pub fn unsimulated_steps_sentence(&self) -> Option<String> {
        self.unsimulated_steps_notice().as_deref().map(to_sentence)
    }

    /// Lists the steps that are not simulated, as a clause.
    pub fn unsimulated_steps_notice(&self) -> Option<String> {
        let ids: Vec<usize> = self.steps.iter().filter(|step| !step.simulated).map(|step| step.id).collect();
        (!ids.is_empty()).then(|| {
            let [noun, verb, effect] = if ids.len() == 1 {
                ["step", "is", "it interrupts"]
            } else {
                ["steps", "are", "they interrupt"]
            };
            format!("{noun} {} {verb} not simulated: what {effect} is unknown", join_with_and(ids))
        })
    }
}

impl Interruption {
    fn to_line(&self) -> Line {
        let duration = self.describe_duration(rough_duration);
        let is_timed = !self.for_good && !self.waits_for_person;
        let recovery = if self.has_databases && is_timed { ", plus database recovery" } else { "" };
        let each = self.outages.iter().map(|one| match one.open_ended {
            true => format!("{STEPS} (no fixed time)"),
            false => format!("{STEPS} ({})", rough_duration(Millis::seconds(one.seconds))),
        });
        let template = match self.outages.len() {
            1 => format!("{STEPS}: {GROUP} is {duration}{recovery}."),
            _ => format!("{GROUP} is {duration}{recovery}: in {}.", join_in_order(&Vec::from_iter(each))),
        };
        Line::sentence(&self.of, template)
            .with_steps(self.outages.iter().map(|one| Steps::range(one.from_step, one.to_step)))
    }

    /// Describes how long a plan interrupts a resource or service, such as "offline for 30 s".
    pub fn describe_duration(&self, format_time: fn(Millis) -> String) -> String {
        if let Some(last) = self.outages.last().filter(|_| self.for_good) {
            let state =
                self.closed_port.map_or("offline".to_owned(), |port| format!("unreachable on port {port}"));
            return format!("{state} from step {} on", last.from_step);
        }
        let time = match self.waits_for_person {
            true if self.waits_for_updates => "as long as the updates take".to_owned(),
            true => "as long as the manual steps take".to_owned(),
            false => format_time(Millis::seconds(self.seconds)),
        };
        let copy = if self.waits_for_copy { ", plus the time to copy the packages" } else { "" };
        match self.outages.len() {
            1 => format!("offline for {time}{copy}"),
            2 if !self.waits_for_person => format!("offline twice, for {time} in total{copy}"),
            count if self.waits_for_person => format!("offline {count} times, for {time}"),
            count => format!("offline {count} times, for {time} in total{copy}"),
        }
    }
}

impl PlanDocument {
    /// Returns the warnings, the heaviest first.
    pub fn warnings_by_weight(&self) -> Vec<&WeightedWarning> {
        let mut all: Vec<_> = self.warnings.iter().collect();
        all.sort_by_key(|one| one.weight);
        all
    }
}

/// Joins items as `a, b and c`. It never shortens the list, because reviewers must see every item.
fn join_with_and(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    // Any other order means something.
    if items.is_sorted() {
        sort_naturally(&mut items);
    }
    join_in_order(&items)
}

fn join_in_order(items: &[String]) -> String {
    match items.split_last() {
        Some((last, first @ [_, ..])) => format!("{} and {last}", first.join(", ")),
        _ => items.concat(),
    }
}

fn plan_title(plan: &Plan, origin: &PlanInputsV1) -> String {
    match &plan.kind {
        PlanKind::Patch => {
            let update = origin.update.as_ref().map_or_default(|update| format!(" with {update}"));
            return format!("Rolling patch{update}, one node at a time");
        }
        PlanKind::DrTest(test) => return dr_test::title(plan, test),
        PlanKind::Change => {}
    }
    if let Some(title) = releases::upgrade_title(plan) {
        return title;
    }
    if let Some(ssis) = procedure::created_ssis_resource(plan) {
        return format!(
            "Make {ssis} a cluster resource in the role {}",
            plan.final_cluster.description().role_of(ssis)
        );
    }
    if let Some(title) = ssis::repair_title(plan, origin) {
        return title;
    }
    let is_old_name = |role: &str| {
        setting_changes(plan).any(
            |change| matches!(&change.setting, Setting::ObjectName { kind: Kind::Role, old, .. } if old == role),
        )
    };
    let mut roles: BTreeSet<String> =
        BTreeSet::from_iter(setting_changes(plan).filter_map(SettingChange::role))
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
    let in_cluster =
        setting_changes(plan).filter(|change| !matches!(change.setting, Setting::CloudTaskDone(_)));
    roles.extend(in_cluster.filter(|change| change.role().is_none()).map(|change| {
        match owning_object(&change.setting) {
            (Kind::Node, node) => format!("the node {node}"),
            _ if matches!(change.setting, Setting::DirectoryTaskDone(_)) => "Active Directory".to_owned(),
            (Kind::Quorum, _) => "the witness".to_owned(),
            _ => "the cluster".to_owned(),
        }
    }));
    match &plan.steps[..] {
        [] => "Change nothing".to_owned(),
        [only] => only.step.title.clone(),
        _ if roles.len() > 4 => format!("Change the cluster{}", count_changes(plan)),
        _ => format!("Change {}{}", join_with_and(roles), count_changes(plan)),
    }
}

/// Names the nodes, roles and resources that a plan adds or removes, and counts the other settings that it changes.
fn count_changes(plan: &Plan) -> String {
    let lasting = BTreeSet::from_iter(plan.changed_settings.iter().map(Setting::to_string));
    let mut added = BTreeSet::new();
    let mut removed = BTreeSet::new();
    let mut changed = BTreeSet::new();
    for change in setting_changes(plan) {
        if let Setting::Node(name) | Setting::Role(name) | Setting::Resource(name) = &change.setting {
            added.extend((change.from == Value::None).then(|| name.clone()));
            removed.extend((change.to == Value::None).then(|| name.clone()));
        } else if change.lifecycle == Lifecycle::Kept && lasting.contains(&change.setting.to_string()) {
            changed.insert(change.setting.to_string());
        }
    }
    let objects = [("adds", added), ("removes", removed)].into_iter().filter(|(_, names)| !names.is_empty());
    let mut parts =
        Vec::from_iter(objects.map(|(verb, names)| format!("{verb} {}", join_list(names, "and"))));
    parts.extend(
        (!changed.is_empty()).then(|| format!("changes {}", count_with_noun(changed.len(), "setting"))),
    );
    if parts.is_empty() { String::new() } else { format!(" ({})", parts.join("; ")) }
}

fn list_interruptions(plan: &Plan, steps: &[ScriptStep]) -> Vec<Interruption> {
    let mut by_name: BTreeMap<&String, Vec<&WorkloadOutage>> = BTreeMap::new();
    for outage in plan.noticed_outages() {
        by_name.entry(&outage.name).or_default().push(outage);
    }
    // An outage within one short manual step, such as a failover, does not depend on how long the person takes.
    let waits = |outage: &&WorkloadOutage| {
        let mut during = outage.time_per_step.keys().map(|id| &steps[id - 1]);
        during.any(|step| step.open_ended || step.is_manual() && outage.time_per_step.len() > 1)
    };
    let is_update = |id: &usize| {
        let step = &plan.steps[id - 1].step;
        matches!(step.last_change().setting, Setting::Update(_) | Setting::Release(_))
            || !step.database_upgrades().is_empty()
    };
    let has_databases = |name: &str| {
        let start = &plan.initial_cluster;
        let kind = start.resource(name).map(|id| &start.estate().resources[id].kind);
        matches!(kind, Ok(ResourceKind::SqlServer { .. } | ResourceKind::AvailabilityGroup))
            || plan.workloads.new_groups.contains(name)
    };
    let mut all: Vec<Interruption> = by_name
        .into_iter()
        .map(|(name, outages)| Interruption {
            has_databases: has_databases(name),
            waits_for_updates: outages.iter().any(|outage| outage.time_per_step.keys().any(is_update)),
            waits_for_copy: outages
                .iter()
                .flat_map(|outage| outage.time_per_step.keys())
                .any(|id| steps[id - 1].copies_packages),
            stored: PlanInterruptionV1 {
                of: name.clone(),
                closed_port: outages.iter().find_map(|outage| outage.closed_port),
                seconds: seconds_rounded_up(Millis(outages.iter().map(|outage| outage.total_time().0).sum())),
                from_step: outages[0].first_step(),
                to_step: outages[outages.len() - 1].last_step(),
                for_good: outages.iter().any(|outage| outage.is_permanent),
                waits_for_person: outages.iter().any(waits),
                outages: outages
                    .iter()
                    .map(|outage| PlanOutageV1 {
                        from_step: outage.first_step(),
                        to_step: outage.last_step(),
                        seconds: seconds_rounded_up(outage.total_time()),
                        open_ended: waits(outage),
                    })
                    .collect(),
            },
        })
        .collect();
    // The cluster's own name and address sort last, because clients rarely use them.
    let is_core = |name: &str| {
        plan.final_cluster
            .resource(name)
            .is_ok_and(|id| !is_needed_by_clients(plan.final_cluster.estate(), id))
    };
    all.sort_by_key(|one| Reverse((one.for_good, !is_core(&one.of), one.waits_for_person, one.seconds)));
    all
}

/// Returns a sentence for each task that the plan leaves to the operator.
fn manual_follow_ups(plan: &Plan) -> Vec<String> {
    let (mut all, described) = (plan.manual_follow_ups.clone(), plan.final_cluster.description());
    for change in setting_changes(plan).filter(|change| change.lifecycle == Lifecycle::Kept) {
        match &change.setting {
            Setting::Dependencies(name)
                if described.type_of(name) == ResourceType::NetworkName.name()
                    && change.cluster_after.read(&Setting::State(name.clone())) == Value::ONLINE =>
            {
                all.push(format!(
                    "Check that DNS has the addresses of {name}; Update-ClusterNetworkNameResource \
                     registers them."
                ));
            }
            Setting::PreferredOwners(_) | Setting::PossibleOwners(_)
                if change
                    .role()
                    .is_some_and(|role| commands::has_availability_group(&change.cluster_after, role)) =>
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
    all.extend(groups::follow_ups(plan));
    if plan.is_patch_night() {
        let down = described
            .names(Kind::Node)
            .into_iter()
            .filter(|node| plan.initial_cluster.read(&Setting::Node(node.clone())) == Value::DOWN);
        all.extend(down.map(|node| format!("Update {node} yourself: it is down.")));
        all.extend(describe_displaced_roles(plan));
    }
    all
}

fn check_of_unlisted_replicas(plan: &Plan) -> Option<String> {
    let task = "Before each drain, check that the replicas are synchronized, and fail availability groups over in SQL Server.";
    (plan.is_patch_night() && commands::has_unlisted_replicas(&plan.initial_cluster)).then(|| task.to_owned())
}

/// Names the roles that a patch plan leaves on another node, with one sentence for each such node.
fn describe_displaced_roles(plan: &Plan) -> impl Iterator<Item = String> {
    plan.final_cluster.description().names(Kind::Node).into_iter().filter_map(|node| {
        let arrived =
            &roles_owned_by(&plan.final_cluster, &node) - &roles_owned_by(&plan.initial_cluster, &node);
        let [verb, them] = if arrived.len() == 1 { ["ends up", "it"] } else { ["end up", "them"] };
        (!arrived.is_empty()).then(|| {
            format!(
                "{} {verb} on {node}. To move {them} back, plan with --fail-back.",
                join_list(arrived.iter().cloned(), "and")
            )
        })
    })
}
