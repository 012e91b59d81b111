//! Reads from an export which repairs and copies of a fix plan have been made.
//!
//! The rule: people make repairs in any order, so the plan continues at the first one that is still needed. For
//! example, step 1 resumes N2, and step 2 copies a login. If somebody has copied the login by hand, the plan still
//! starts at step 1.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::Evidence;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_validator::change::{Key, LiveCluster, Repair, ReplicaOperation, ReplicaTask, Setting, Value};
use callboard_validator::words::names::same_name;

use super::other_source::is_from_query;
use super::repaired::SettingMismatch;
use super::{Plan, SimulatedStep};

/// Returns the number of steps before the first one that is still needed. `by_settings` is that number according to
/// the cluster settings alone. Fails if an object is neither as the plan found it, nor repaired.
pub(super) fn count_done(
    plan: &Plan,
    export: &LiveCluster,
    by_settings: usize,
) -> Result<usize, Vec<SettingMismatch>> {
    let reader = WorkReader::new(export);
    let mut mismatches = Vec::new();
    let mut done = plan.steps.len();
    for (at, SimulatedStep { step, .. }) in plan.steps.iter().enumerate() {
        let change = &step.changes[0];
        let found = reader.read(&change.setting);
        if found.as_ref().map_or(at >= by_settings, |found| !found.is_equivalent_to(&change.to)) {
            done = done.min(at);
        }
        if let Some(found) =
            found.filter(|one| !one.is_equivalent_to(&change.from) && !one.is_equivalent_to(&change.to))
        {
            let mismatch = SettingMismatch::new(change.setting.clone(), change.from.clone(), found);
            mismatches.push(SettingMismatch { expects_fault: true, ..mismatch });
        }
    }
    if mismatches.is_empty() { Ok(done) } else { Err(mismatches) }
}

/// Reads repairs and copies from an export.
pub(super) struct WorkReader<'a> {
    export: &'a LiveCluster,
    /// The identities of the repairs that the export needs.
    open: BTreeSet<String>,
    evidence: Evidence,
}

impl<'a> WorkReader<'a> {
    pub(super) fn new(export: &'a LiveCluster) -> Self {
        let open = Repair::all(export.estate()).iter().map(Repair::identity).collect();
        WorkReader { export, open, evidence: Evidence::of_checks(export.estate()) }
    }

    /// Returns the present state of a repair or a copy. Returns `None` for other settings, and if the export does not
    /// show the state.
    pub(super) fn read(&self, setting: &Setting) -> Option<Value> {
        match setting {
            Setting::Repair(repair) => read_repair(self, repair),
            Setting::ReplicaTaskDone(task) => read_task(self.export, task),
            _ => None,
        }
    }
}

/// Returns the faulty value if the export still needs a repair, and the repaired value if its check was made and
/// passed.
fn read_repair(WorkReader { export, open, evidence }: &WorkReader<'_>, repair: &Repair) -> Option<Value> {
    let instance = export.estate().replicas.iter().find(|one| same_name(&one.server_name, repair.place()));
    let has_checked =
        |check| instance.is_some_and(|one| evidence.has_checked_instance(&one.server_name, check));

    let is_read = match repair {
        Repair::ResumeNode { node } => return read_node(export, node),
        Repair::ResumeDatabases { group, server, .. } => {
            let (view, id) = export.find_replica(group, server).ok()?;
            let replica = &view.estate.replicas[id];
            if let Some(reason) = &replica.health.suspend_reason {
                return Some(Value::Text(reason.clone()));
            }
            !replica.synchronization_state_is_unknown && !view.world.replica(id).is_suspended
        }
        Repair::CreateFolder { node, service, .. }
        | Repair::GrantFolder { node, service, .. }
        | Repair::StartService { node, service } => {
            export.service(node, service).is_ok()
                && !export.description().is_marked_unknown(node, Key::Services)
        }
        Repair::EnableLogin { .. } => {
            instance.is_some_and(|one| one.compared.contains(&ServerObjectKind::Login))
        }
        Repair::GrantSystem { .. } => has_checked(ReplicaCheck::Permissions),
        Repair::GrantConnect { .. } => has_checked(ReplicaCheck::Connect),
        Repair::StartEndpoint { .. } => has_checked(ReplicaCheck::Endpoint),
    };

    let [faulty, repaired] = Value::around(repair);
    if open.contains(&repair.identity()) { Some(faulty) } else { is_read.then_some(repaired) }
}

/// Returns the state of a node that the plan resumes, if the export can tell paused from up.
fn read_node(export: &LiveCluster, node: &str) -> Option<Value> {
    let setting = Setting::Node(node.to_owned());
    let state = export.read(&setting);
    if state == Value::PAUSED && export.description().has_restart_pending(node) {
        return Some(Value::Word("Paused, with a restart pending"));
    }
    // SQL Server shows a paused node as up.
    let is_hidden = is_from_query(export) && state == Value::UP;
    (export.is_known(&setting) && !is_hidden).then_some(state)
}

/// Returns whether a login or job has been copied to a replica, if the export has compared that kind of object.
fn read_task(export: &LiveCluster, task: &ReplicaTask) -> Option<Value> {
    let ReplicaOperation::Supply(gap) = &task.operation else { return None };
    let (view, id) = export.find_replica(&task.availability_group, &task.replica).ok()?;
    let object =
        view.group.server_objects.iter().find(|one| one.kind == gap.kind && same_name(&one.name, &gap.name));
    if object
        .and_then(|one| one.difference_on(id))
        .is_some_and(|found| found.cost(gap.kind, true) == gap.difference.cost(gap.kind, true))
    {
        return Some(Value::None);
    }
    view.estate.replicas[id].compared.contains(&gap.kind).then_some(Value::DONE)
}
