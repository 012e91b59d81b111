//! Maps a plan's steps to those of Microsoft's procedure for clustering SSIS, numbered as in
//! `docs/contributing/coverage.md`.

use callboard_text::phrases::{join_list, singular_or_plural};
use callboard_validator::change::{LiveCluster, Setting, Value, Volume};
use callboard_validator::words::names::same_name;

use crate::file::ProcedurePhaseV1;
use crate::model::ScriptStep;
use crate::planner::Plan;
use crate::planner::order::checkpoints::OverwrittenRegistryEdit;
use crate::planner::step::SettingChange;

const SSIS_PROCEDURE_PHASES: [(&str, &[&str]); 4] = [
    ("Install Integration Services on each node", &["A1", "A2", "A3"]),
    ("Configure the cluster resource", &["B1", "B2", "B3", "B4", "B5", "B6", "B7", "B8", "B9", "B10"]),
    ("Configure the service and the package store", &["C1", "C2", "C3", "C4", "C5"]),
    ("Bring the service online", &["D1"]),
];

pub(super) fn is_ssis(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.resource(resource).is_ok_and(|id| cluster.estate().intended_config(id).is_some())
}

pub(super) fn restarts_unclustered_ssis(plan: &Plan) -> bool {
    super::setting_changes(plan)
        .any(|change| change.to == Value::RUNNING && node_of_running_ssis(plan, change).is_some())
}

/// Returns the node, if a change stops or starts an SSIS service that runs before the plan.
fn node_of_running_ssis<'a>(plan: &Plan, change: &'a SettingChange) -> Option<&'a String> {
    let estate = plan.initial_cluster.estate();
    let Setting::Service { node, service } = &change.setting else { return None };
    let is_ssis =
        estate.services.pairs().any(|(id, one)| estate.is_ssis(id) && same_name(&one.name, service));
    (is_ssis && plan.initial_cluster.read(&change.setting) == Value::RUNNING).then_some(node)
}

/// Names the SSIS services outside the cluster that the plan restarts, and that are stopped in `cluster`.
pub(super) fn stopped_ssis(plan: &Plan, cluster: &LiveCluster) -> Vec<String> {
    // This runs for each step, so avoid scanning a long plan when the cluster has no SSIS.
    let estate = plan.initial_cluster.estate();
    if !estate.services.ids().any(|id| estate.is_ssis(id)) {
        return Vec::new();
    }
    let stopped = |change| {
        let node = node_of_running_ssis(plan, change)?;
        let is_awaited = change.to == Value::RUNNING && cluster.read(&change.setting) != Value::RUNNING;
        is_awaited.then(|| format!("SSIS on {node}"))
    };
    super::setting_changes(plan).filter_map(stopped).collect()
}

/// Outside the cluster, a new package folder shows that SSIS is being set up.
pub(super) fn sets_up_ssis(plan: &Plan) -> bool {
    let adds_folder =
        |change: &SettingChange| matches!(change.setting, Setting::Folder(..)) && change.from == Value::None;
    created_ssis_resource(plan).is_some()
        || restarts_unclustered_ssis(plan) && super::setting_changes(plan).any(adds_folder)
}

/// Returns the name of the SSIS resource that the plan creates, if any.
pub(super) fn created_ssis_resource(plan: &Plan) -> Option<&str> {
    super::setting_changes(plan).find_map(|change| match &change.setting {
        Setting::Resource(name) if change.from == Value::None && is_ssis(&plan.final_cluster, name) => {
            Some(name.as_str())
        }
        _ => None,
    })
}

fn procedure_step_numbers(change: &SettingChange, ssis: &str) -> &'static [&'static str] {
    let is_ssis_service = |node, service| {
        change.cluster_after.service(node, service).is_ok_and(|id| change.cluster_after.estate().is_ssis(id))
    };
    let in_its_role = || change.role() == Some(change.cluster_after.description().role_of(ssis));
    match &change.setting {
        _ if change.to == Value::None || change.to == Value::OFFLINE => &[],
        Setting::StartType { node, service }
            if change.from == Value::None && is_ssis_service(node, service) =>
        {
            &["A3"]
        }
        Setting::Resource(name) if same_name(name, ssis) => &SSIS_PROCEDURE_PHASES[1].1[..8],
        Setting::Checkpoint { resource, .. } if same_name(resource, ssis) => &["B9", "B10"],
        Setting::Folder(Volume::Disk(_), _) if in_its_role() => &["C2"],
        Setting::File(Volume::Disk(_), _) if in_its_role() => &["C1", "C3", "C4"],
        Setting::RegistryValue { key, name, .. }
            if [key, name].iter().any(|text| text.to_lowercase().ends_with("serviceconfigfile")) =>
        {
            &["C5"]
        }
        Setting::State(name) if same_name(name, ssis) => &["D1"],
        _ => &[],
    }
}

/// Returns the status of each phase of Microsoft's procedure for clustering SSIS, and sets `phase` and
/// `documented` in the plan's steps.
pub(super) fn assign_ssis_procedure_phases(plan: &Plan, steps: &mut [ScriptStep]) -> Vec<ProcedurePhaseV1> {
    let Some(ssis) = created_ssis_resource(plan) else { return Vec::new() };
    for (step, rehearsed) in steps.iter_mut().zip(&plan.steps) {
        step.stored.documented = rehearsed
            .step
            .changes
            .iter()
            .rev()
            .map(|change| procedure_step_numbers(change, ssis))
            .find(|found| !found.is_empty())
            .unwrap_or_default()
            .to_vec();
        step.stored.phase = SSIS_PROCEDURE_PHASES
            .iter()
            .find(|(_, all)| step.documented.iter().any(|number| all.contains(number)))
            .map(|(name, _)| *name);
    }
    let (estate, world) = (plan.final_cluster.estate(), plan.final_cluster.simulation().world());
    let is_satisfied = plan.final_cluster.resource(ssis).map_or([false; 4], |id| {
        [
            estate.resources[id].possible_owners.iter().all(|node| estate.service_of(id, node).is_some()),
            true,
            callboard_sim::ssis::effective_config(estate, world, id).is_some_and(|found| !found.is_wrong()),
            world.serving(estate, id),
        ]
    });
    SSIS_PROCEDURE_PHASES
        .into_iter()
        .zip(is_satisfied)
        .map(|((name, documented), is_satisfied)| {
            let step_numbers: Vec<String> = steps
                .iter()
                .filter(|step| step.phase == Some(name))
                .map(|step| step.id.to_string())
                .collect();
            let state = match (step_numbers.len(), is_satisfied) {
                (0, true) => "done before".to_owned(),
                (0, false) => "missing".to_owned(),
                (count, _) => format!(
                    "{} {}",
                    singular_or_plural(count, "step", "steps"),
                    join_list(step_numbers, "and")
                ),
            };
            ProcedurePhaseV1 { name, documented, state }
        })
        .collect()
}

/// Describes what would happen to a registry edit if the plan made the edit and added the registry checkpoint
/// in another order.
pub(super) fn describe_checkpoint_order_effects(
    plan: &Plan,
    OverwrittenRegistryEdit {
        resource,
        node,
        restored_value: restored,
        persists_if_made_online: lasts_when_online,
    }: &OverwrittenRegistryEdit,
) -> Vec<String> {
    let whose = if created_ssis_resource(plan) == Some(resource) {
        " (Microsoft's page has the opposite order)"
    } else {
        ""
    };
    let lost = format!(
        "The plan edits the registry before it adds the checkpoint{whose}. Otherwise the checkpoint resets the value \
         on {node} when {resource} comes online: {restored}."
    );
    let also_safe = format!(
        "Also safe, with one more outage: edit the registry of {node} while {resource} is online, then \
         restart it."
    );
    [lost].into_iter().chain(lasts_when_online.then_some(also_safe)).collect()
}
