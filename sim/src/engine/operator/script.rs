//! Executes script steps by dispatching each action to its handler.

use super::{faults, instances, orders, replicas, settings};
use crate::engine::groups::{drain, failback};
use crate::engine::membership::{cluster_service, network, nodes, witness};
use crate::engine::resources::checkpoints;
use crate::world::event::Event;
use std::sync::Arc;

use crate::engine::context::StepContext;
use crate::history::record::{Object, RecordKind};
use crate::model::ids::*;
use crate::model::scenario::{Action, Fault, StopKind};
use crate::model::storage::Volume;
use crate::model::verb::Verb;
use crate::second_hop::follow;
use crate::world::Machine;
use crate::world::reason::Reason;

pub(crate) fn on_script_step_due(cx: &mut StepContext<'_>, line: u16) {
    let scenario = cx.scenario;
    let action = &scenario.script[usize::from(line)].action;
    if let Action::Interruption { lasts, .. } = action {
        cx.schedule_after(*lasts, Event::InterruptionEnded(line));
    }
    perform_script_action(cx, action);
}

pub(crate) fn on_temporary_fault_ended(cx: &mut StepContext<'_>, line: u16) {
    if let Some(end) = cx.scenario.script[usize::from(line)].action.action_ending_fault() {
        perform_script_action(cx, &end);
    }
}

pub(crate) fn perform_script_action(cx: &mut StepContext<'_>, action: &Action) {
    if uses_default_trace_record(action) {
        let (object, node) = action.target();
        let node = node.or_else(|| cx.current_node_of_object(object));
        cx.record(node, RecordKind::Injected { verb: action.verb(), object }, Reason::Script);
    }
    match *action {
        Action::NodePowerOff(node) => nodes::power_off_node(cx, node),
        Action::SiteLoss(site) => power_off_site(cx, site),
        Action::DatabaseLoss { availability_group, .. } => faults::lose_database(cx, availability_group),
        Action::NodeStop { node, how } => nodes::stop_node_cleanly(cx, node, how),
        Action::NodeStart { node, how } => nodes::start_node(cx, node, how),
        Action::NodeReboot(node) => nodes::stop_node_cleanly(cx, node, StopKind::Reboot),
        Action::NetworkCut(ref reach) => network::cut_links(cx, reach),
        Action::NetworkHeal(ref reach) => network::reconnect_links(cx, reach),
        Action::OneWayCut(ref reach) => network::cut_links_one_way(cx, reach),
        Action::ClusterServiceKill(node) => cluster_service::kill_cluster_service(cx, node),
        Action::Interruption { ref fault, .. } => perform_script_action(cx, fault),
        Action::Pause(node) => drain::pause_node(cx, node),
        Action::Resume { node, failback } => drain::resume_node(cx, node, failback),
        Action::Drain { node, to, force } => drain::drain_node(cx, node, to, force),
        Action::Clock { time_of_day } => failback::set_local_time_of_day(cx, time_of_day),
        Action::WitnessLoss => witness::make_witness_unreachable(cx),
        Action::WitnessReturn => witness::make_witness_reachable(cx),
        Action::ServiceKill(target) => instances::kill_process(cx, target),
        Action::ServiceStart(target) => instances::start_service(cx, target),
        Action::Fault(Fault::ServiceHang(target)) => instances::hang_process(cx, target),
        Action::FaultEnds(Fault::ServiceHang(target)) => instances::end_process_hang(cx, target),
        Action::Fault(fault) => faults::begin_fault(cx, fault),
        Action::FaultEnds(fault) => faults::end_fault(cx, fault),
        Action::OnlineResource(resource) => orders::bring_resource_online(cx, resource),
        Action::OnlineGroup(group) => orders::bring_group_online(cx, group),
        Action::OfflineResource(resource) => orders::take_resource_offline(cx, resource),
        Action::OfflineGroup(group) => orders::take_group_offline(cx, group),
        Action::Move { group, to } => orders::move_group(cx, group, to),
        Action::Fail(resource) => orders::fail_resource_now(cx, resource),
        Action::Restart(resource) => orders::restart_resource(cx, resource),
        Action::RegistryEdit { node, entry, data } => edit_registry(cx, node, entry, data),
        Action::FileEdit { file, content } => edit_file(cx, file, content),
        Action::CheckpointAdd(checkpoint) => checkpoints::add_checkpoint(cx, checkpoint),
        Action::CheckpointRemove(checkpoint) => checkpoints::remove_checkpoint(cx, checkpoint),
        Action::PackageRun { service, package, lasts } => instances::run_package(cx, service, package, lasts),
        Action::Client { client, request } => {
            let answer = follow::decide_request(cx.estate, cx.world, client, request);
            record_client_answer(cx, answer);
        }
        Action::Set(ref setting) => settings::set_property(cx, setting),
        Action::Failover { availability_group, to, allow_data_loss } => {
            replicas::fail_over_manually(cx, availability_group, to, allow_data_loss);
        }
        Action::ResumeReplica { availability_group, node } => {
            replicas::resume_data_movement(cx, availability_group, node);
        }
        Action::ModifyReplica { availability_group, node, change } => {
            replicas::modify_replica(cx, availability_group, node, change);
        }
    }
}

/// Fails all nodes and the witness share of a site in one step, so that the cluster cannot adjust its votes
/// in between. Each failure is recorded separately.
fn power_off_site(cx: &mut StepContext<'_>, site: SiteId) {
    let site = &cx.estate.cluster.sites[site];
    for node in site.nodes.iter() {
        if cx.world.nodes[node].machine != Machine::Off {
            perform_script_action(cx, &Action::NodePowerOff(node));
        }
    }
    if site.hosts_witness_share == Some(true) && cx.world.witness_reachable {
        perform_script_action(cx, &Action::WitnessLoss);
    }
}

/// Returns whether a script action gets a generic trace record. Edits and client requests write their own.
fn uses_default_trace_record(action: &Action) -> bool {
    match action {
        Action::NodePowerOff(_)
        | Action::NodeStop { .. }
        | Action::NodeStart { .. }
        | Action::NodeReboot(_)
        | Action::NetworkCut(_)
        | Action::NetworkHeal(_)
        | Action::OneWayCut(_)
        | Action::ClusterServiceKill(_)
        | Action::Pause(_)
        | Action::Resume { .. }
        | Action::Drain { .. }
        | Action::WitnessLoss
        | Action::WitnessReturn
        | Action::ServiceKill(_)
        | Action::Fault(_)
        | Action::OnlineResource(_)
        | Action::OnlineGroup(_)
        | Action::OfflineResource(_)
        | Action::OfflineGroup(_)
        | Action::Move { .. }
        | Action::Fail(_)
        | Action::Failover { .. }
        | Action::ResumeReplica { .. }
        | Action::ServiceStart(_)
        | Action::DatabaseLoss { .. }
        | Action::Restart(_) => true,
        Action::FaultEnds(_)
        | Action::SiteLoss(_)
        | Action::Interruption { .. }
        | Action::Clock { .. }
        | Action::RegistryEdit { .. }
        | Action::FileEdit { .. }
        | Action::CheckpointAdd(_)
        | Action::CheckpointRemove(_)
        | Action::PackageRun { .. }
        | Action::Client { .. }
        | Action::ModifyReplica { .. }
        | Action::Set(_) => false,
    }
}

/// Records the answer to a client's request, and adds a saved package to its store.
fn record_client_answer(cx: &mut StepContext<'_>, follow::StoreAccess { answer, way }: follow::StoreAccess) {
    if let Some(saved) = answer.saved {
        Arc::make_mut(&mut cx.world.packages).insert(saved);
    }
    let way = way.map(Box::new);
    cx.record(
        answer.node,
        RecordKind::ClientAnswered { answer: Box::new(answer), way },
        Reason::AskedByClient,
    );
}

fn edit_registry(cx: &mut StepContext<'_>, node: NodeId, entry: EntryId, data: Option<DataId>) {
    if cx.world.nodes[node].machine == Machine::On {
        return checkpoints::edit_registry_value(cx, node, entry, data);
    }
    let what = RecordKind::Refused { verb: Verb::RegistryEdit, object: Object::Entry(entry) };
    cx.record(Some(node), what, Reason::MachineIsOff);
}

/// Changes a file, if a running node can reach its volume. Nothing reads the file until a service starts.
fn edit_file(cx: &mut StepContext<'_>, file: FileId, content: Option<ContentId>) {
    let volume = cx.estate.files[file].volume;
    let running = |node: &NodeId| cx.world.nodes[*node].machine == Machine::On;
    let node =
        cx.world.nodes.ids().filter(running).find(|node| cx.world.can_read_volume(cx.estate, *node, volume));
    match node {
        Some(_) => {
            cx.world.files[file] = content;
            cx.record(node, RecordKind::FileEdited { file }, Reason::Script);
        }
        None => {
            let what = RecordKind::Refused { verb: Verb::FileEdit, object: Object::File(file) };
            let is_on_disk = matches!(volume, Volume::Disk(_));
            cx.record(None, what, if is_on_disk { Reason::DiskIsOffline } else { Reason::MachineIsOff });
        }
    }
}
