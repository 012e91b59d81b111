//! Converts a scenario file to the simulator's model.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::scenario::{
    self as model, Action, Fault, Request, Scenario, ScriptStep, ServiceTarget,
};
use callboard_sim::model::storage::Volume;
use callboard_sim::model::time::{Millis, SimTime};

use super::ModelIdsAndStorage;
use crate::document::scenario::ScenarioDocument;
use crate::document::values::Unit;
use crate::lower::settings::ScriptedPropertyChanges;
use crate::reader::Reader;
use crate::survey::Survey;
use crate::survey::files::FileLocation;
use crate::survey::script::network::NetworkCutScope;
use crate::survey::script::setting::{self, PropertyOwner};
use crate::survey::script::{FaultRef, Script, ServiceRef, Step};

/// The maximum simulated time.
pub(crate) const MAX_SIMULATED_TIME: Millis = Millis::hours(24 * 365 * 100);
/// How long a simulation continues by default after the last time that the scenario mentions.
pub(crate) const DEFAULT_TIME_AFTER_SCRIPT: Millis = Millis::minutes(10);
/// The maximum number of steps in a script.
const MAX_SCRIPT_STEPS: usize = 30_000;

/// Converts a scenario file to the simulator's model. Its estate must have been converted already.
pub(crate) fn lower_scenario(
    document: &ScenarioDocument,
    survey: &Survey,
    script: &Script,
    estate: Estate,
    settings: ScriptedPropertyChanges,
    lowered: &ModelIdsAndStorage,
    reader: &mut Reader<'_>,
) -> Option<Scenario> {
    let title = document.title.text().unwrap_or("").trim().to_owned();
    if script.lines.len() > MAX_SCRIPT_STEPS {
        let message = format!("the script has {} steps; the limit is {MAX_SCRIPT_STEPS}", script.lines.len());
        reader
            .report("SYN008", "script", script.lines[MAX_SCRIPT_STEPS].place, message)
            .help("split the scenario");
    }
    let expect = super::expectations::lower_expectations(&document.expect, survey, &lowered.ids, reader);
    let mut steps = lower_steps(script, &estate, &settings, lowered);
    add_fault_end_steps(&mut steps, script);
    let choices = super::choices::lower_fixed_random_choices(&document.choice, reader);
    let mut last =
        steps.iter().map(|step| step.at).chain(expect.expectation_times()).max().unwrap_or(SimTime::START);
    if expect.expectations.promises.is_some() {
        last = last + super::promises::longest_time_limit(&estate.promises);
    }
    let horizon = parse_simulation_end(document, last, reader);
    if last > horizon
        && let Some(place) = document.horizon.place()
    {
        let message = format!(
            "a step or expectation at {} is after the horizon ({})",
            last.human_readable(),
            horizon.human_readable()
        );
        reader
            .report("SYN003", "horizon", place, message)
            .help("set `horizon` to a time after the last step and expectation");
    }
    let later = settings.estates_after_set_steps.into_iter().collect::<Option<Vec<_>>>()?;
    (!super::has_blocking_error(reader)).then_some(Scenario {
        title,
        estate,
        later,
        script: steps,
        choices,
        expect: expect.expectations,
        horizon,
    })
}

/// Converts the steps of a script to the simulator's model, keeping their order.
pub(crate) fn lower_steps(
    script: &Script,
    estate: &Estate,
    settings: &ScriptedPropertyChanges,
    lowered: &ModelIdsAndStorage,
) -> Vec<ScriptStep> {
    let lines = script.lines.iter().enumerate();
    let lowered = lines.map(|(number, line)| ScriptStep {
        at: line.at,
        action: match &line.step {
            Step::Set(written) => Action::Set(lower_property_assignment(
                written,
                settings.transitions_by_step.get(&number),
                lowered,
            )),
            step => lower_action(step, estate, lowered),
        },
    });
    lowered.collect()
}

fn parse_simulation_end(document: &ScenarioDocument, last: SimTime, reader: &mut Reader<'_>) -> SimTime {
    let Some(written) = document.horizon.located() else { return last + DEFAULT_TIME_AFTER_SCRIPT };
    match written.value.time(Unit::Milliseconds) {
        Some(time) if time <= MAX_SIMULATED_TIME => SimTime(time.0),
        Some(_) => {
            let message = format!("the horizon `{}` is more than 100 years", written.value);
            reader
                .report("SYN003", "horizon", written.place, message)
                .help("use a shorter time; a few hours are usually enough");
            last
        }
        None => {
            let message = format!("`{}` is not a duration", written.value);
            reader.report("SYN003", "horizon", written.place, message).help("for example \"10min\"");
            last
        }
    }
}

/// Adds the steps that end temporary faults. At equal times they come after the script's own steps.
fn add_fault_end_steps(steps: &mut Vec<ScriptStep>, script: &Script) {
    let lines = script.lines.iter().zip(&*steps);
    let ends: Vec<ScriptStep> = lines.filter_map(|(line, step)| fault_end_step(&line.step, step)).collect();
    steps.extend(ends);
    steps.sort_by_key(|step| step.at);
}

/// Returns the script step that ends a fault, if the fault has a duration.
pub(crate) fn fault_end_step(written: &Step, step: &ScriptStep) -> Option<ScriptStep> {
    let (Step::Fault { lasts: Some(lasts), .. } | Step::Interruption { lasts, .. }) = written else {
        return None;
    };
    Some(ScriptStep { at: step.at + *lasts, action: step.action.action_ending_fault()? })
}

pub(super) fn lower_action(step: &Step, estate: &Estate, lowered: &ModelIdsAndStorage) -> Action {
    let ids = &lowered.ids;
    let service = |service: &ServiceRef| match *service {
        ServiceRef::Resource(resource) => ServiceTarget::Resource(ids.resources[resource]),
        ServiceRef::OnNode(node, service) => ServiceTarget::Service(ids.services[node][service]),
    };
    let lower_fault = |fault: &FaultRef| match fault {
        FaultRef::ServiceHang(target) => Fault::ServiceHang(service(target)),
        FaultRef::ClusterServiceHang(node) => Fault::ClusterServiceHang(ids.nodes[*node]),
        FaultRef::DllHang(resource) => Fault::DllHang(ids.resources[*resource]),
        FaultRef::DiskPathLoss { disk, node } => {
            Fault::DiskPathLoss { disk: ids.resources[*disk], node: node.map(|node| ids.nodes[node]) }
        }
        FaultRef::DiskCorrupt(disk) => Fault::DiskCorrupt(ids.resources[*disk]),
        FaultRef::IpConflict(address) => Fault::IpConflict(ids.resources[*address]),
        FaultRef::NodeHang(node) => Fault::NodeHang(ids.nodes[*node]),
        FaultRef::DnsLoss => Fault::DnsLoss,
        FaultRef::AdLoss => Fault::AdLoss,
    };
    let package = |name: &str| {
        lowered.interned_storage.find_package(name).expect("every package of the script is interned")
    };
    match step {
        Step::NodePowerOff(node) => Action::NodePowerOff(ids.nodes[*node]),
        Step::SiteLoss(site) => Action::SiteLoss(SiteId::from_index(*site)),
        Step::DatabaseLoss { availability_group, database } => Action::DatabaseLoss {
            availability_group: ids.resources[*availability_group],
            database: database.clone(),
        },
        Step::NodeStop { node, how } => Action::NodeStop { node: ids.nodes[*node], how: *how },
        Step::NodeStart { node, how } => Action::NodeStart { node: ids.nodes[*node], how: *how },
        Step::NodeReboot(node) => Action::NodeReboot(ids.nodes[*node]),
        Step::NetworkCut(cut) => Action::NetworkCut(lower_network_cut(cut, ids)),
        Step::NetworkHeal(cut) => Action::NetworkHeal(lower_network_cut(cut, ids)),
        Step::OneWayCut(cut) => Action::OneWayCut(lower_network_cut(cut, ids)),
        Step::ClusterServiceKill(node) => Action::ClusterServiceKill(ids.nodes[*node]),
        Step::Interruption { fault, .. } => lower_action(fault, estate, lowered),
        Step::Pause(node) => Action::Pause(ids.nodes[*node]),
        Step::Resume { node, failback } => Action::Resume { node: ids.nodes[*node], failback: *failback },
        Step::Drain { node, to, force } => {
            Action::Drain { node: ids.nodes[*node], to: to.map(|node| ids.nodes[node]), force: *force }
        }
        Step::Clock { time_of_day } => Action::Clock { time_of_day: *time_of_day },
        Step::WitnessLoss => Action::WitnessLoss,
        Step::WitnessReturn => Action::WitnessReturn,
        Step::ServiceKill(target) => Action::ServiceKill(service(target)),
        Step::Fault { fault, .. } => Action::Fault(lower_fault(fault)),
        Step::Repair(fault) => Action::FaultEnds(lower_fault(fault)),
        Step::OnlineResource(resource) => Action::OnlineResource(ids.resources[*resource]),
        Step::OnlineGroup(group) => Action::OnlineGroup(ids.groups[*group]),
        Step::OfflineResource(resource) => Action::OfflineResource(ids.resources[*resource]),
        Step::OfflineGroup(group) => Action::OfflineGroup(ids.groups[*group]),
        Step::Move { group, to } => {
            Action::Move { group: ids.groups[*group], to: to.map(|node| ids.nodes[node]) }
        }
        Step::Fail(resource) => Action::Fail(ids.resources[*resource]),
        Step::Restart(resource) => Action::Restart(ids.resources[*resource]),
        Step::RegistryEdit { node, key, value_name, data } => Action::RegistryEdit {
            node: ids.nodes[*node],
            entry: registry_entry_id(estate, key, value_name),
            data: data.as_ref().map(|data| registry_data_id(estate, &data.value)),
        },
        Step::FileEdit { at, path, content } => Action::FileEdit {
            file: file_id(estate, ids, *at, path),
            content: content.as_ref().map(|content| {
                let position = lowered
                    .interned_storage
                    .ssis_configuration_files
                    .iter()
                    .position(|known| known.name == content.name);
                ContentId::from_index(position.expect("every content of the script is interned") + 1)
            }),
        },
        Step::CheckpointAdd { resource, key } => {
            Action::CheckpointAdd(checkpoint_id(estate, ids.resources[*resource], key))
        }
        Step::CheckpointRemove { resource, key } => {
            Action::CheckpointRemove(checkpoint_id(estate, ids.resources[*resource], key))
        }
        Step::PackageRun { service: target, package: name, lasts } => {
            Action::PackageRun { service: service(target), package: package(name), lasts: *lasts }
        }
        Step::Client { client, action, store, package: name } => Action::Client {
            client: ids.clients[*client],
            request: Request { action: *action, store: *store, package: name.as_deref().map(package) },
        },
        Step::Failover { availability_group, to, allow_data_loss } => Action::Failover {
            availability_group: ids.resources[*availability_group],
            to: to.map(|node| ids.nodes[node]),
            allow_data_loss: *allow_data_loss,
        },
        Step::ResumeReplica { availability_group, node } => Action::ResumeReplica {
            availability_group: ids.resources[*availability_group],
            node: ids.nodes[*node],
        },
        Step::ModifyReplica { availability_group, node, change } => Action::ModifyReplica {
            availability_group: ids.resources[*availability_group],
            node: ids.nodes[*node],
            change: *change,
        },
        Step::ServiceStart(target) => Action::ServiceStart(service(target)),
        Step::Set(_) => unreachable!("a setting is lowered with the estates it leads to"),
    }
}

fn lower_property_assignment(
    written: &setting::PropertyAssignment,
    next: Option<&Vec<(EstateId, EstateId)>>,
    ModelIdsAndStorage { ids, .. }: &ModelIdsAndStorage,
) -> model::Setting {
    model::Setting {
        of: match written.of {
            PropertyOwner::Cluster | PropertyOwner::Account(_) => model::SettingTarget::Cluster,
            PropertyOwner::Node(node)
            | PropertyOwner::Instance { node, .. }
            | PropertyOwner::Service { node, .. } => model::SettingTarget::Node(ids.nodes[node]),
            PropertyOwner::Group(group) => model::SettingTarget::Group(ids.groups[group]),
            PropertyOwner::Resource(resource) => model::SettingTarget::Resource(ids.resources[resource]),
        },
        property: written.property.value.clone(),
        value: written.text.clone(),
        next: next.cloned().unwrap_or_default(),
        side_effects: written.consequence,
    }
}

fn lower_network_cut(cut: &NetworkCutScope, ids: &super::ModelIds) -> LinkSelection {
    let network = |network: usize| ids.networks[network];
    let side = |nodes: &[usize]| nodes.iter().map(|node| ids.nodes[*node]).collect();
    match cut {
        NetworkCutScope::Everything => LinkSelection::Everything,
        NetworkCutScope::Network(of) => LinkSelection::Network(network(*of)),
        NetworkCutScope::Adapters { node, on } => {
            LinkSelection::Adapters { node: ids.nodes[*node], on: on.map(network) }
        }
        NetworkCutScope::Between { these, those, on } => {
            LinkSelection::Between { these: side(these), those: side(those), on: on.map(network) }
        }
    }
}

fn registry_entry_id(estate: &Estate, key: &str, value_name: &str) -> EntryId {
    let same = |entry: &callboard_sim::model::registry::Entry| {
        entry.key.to_lowercase() == key.to_lowercase()
            && entry.value.to_lowercase() == value_name.to_lowercase()
    };
    estate.entries.find(same).expect("every entry of the script is interned")
}

fn registry_data_id(estate: &Estate, text: &str) -> DataId {
    estate.data.find(|known| known == text).expect("every datum of the script is interned")
}

fn checkpoint_id(estate: &Estate, resource: ResourceId, key: &str) -> CheckpointId {
    let same = |checkpoint: &callboard_sim::model::registry::Checkpoint| {
        checkpoint.resource == resource
            && is_at_or_below(&checkpoint.key, key)
            && is_at_or_below(key, &checkpoint.key)
    };
    estate.checkpoints.find(same).expect("every checkpoint of the script is interned")
}

fn file_id(estate: &Estate, ids: &super::ModelIds, at: FileLocation, path: &str) -> FileId {
    let volume = match at {
        FileLocation::Local(node) => Volume::Local(ids.nodes[node]),
        FileLocation::Disk(disk) => Volume::Disk(ids.resources[disk]),
        FileLocation::Share => Volume::Share,
    };
    let canonical = crate::survey::paths::canonical(path);
    let same = |file: &callboard_sim::model::storage::File| {
        file.volume == volume && crate::survey::paths::canonical(&file.path) == canonical
    };
    estate.files.find(same).expect("every file of the script is interned")
}
