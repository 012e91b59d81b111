//! Lists the faults that can happen in an estate, for sweeps and for comparing two estates.

use std::collections::BTreeSet;

pub use super::idle_paths::UnusedDiskPaths;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::*;
use crate::model::network::{LinkSelection, NetworkRole};
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Action, Fault, Scenario, ScriptStep, ServiceTarget};
use crate::model::time::SimTime;

/// The maximum number of faults in a sweep. Each is a step of a script, whose length is limited.
pub const MAX_FAULTS: usize = 60_000;

/// Error: the estate has more possible faults than [`MAX_FAULTS`]. The field is their number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TooManyFaults(pub usize);

/// Lists every permanent fault of the given classes, in class order. Fails if there are too many.
pub fn faults(estate: &Estate, classes: &[FaultClass]) -> Result<Vec<Action>, TooManyFaults> {
    check_fault_limit(permanent_faults(estate, classes))
}

/// Builds a scenario whose script lists the permanent [`faults`] of an estate. A sweep schedules them itself.
pub fn scenario(estate: &Estate, classes: &[FaultClass]) -> Result<Scenario, TooManyFaults> {
    scenario_from_faults(estate, permanent_faults(estate, classes))
}

/// Builds a scenario whose script lists the permanent faults of an estate, a crash of each Cluster service,
/// and a temporary version of each fault that can end by itself.
pub fn scenario_with_temporary_faults(
    estate: &Estate,
    classes: &[FaultClass],
) -> Result<Scenario, TooManyFaults> {
    scenario_from_faults(estate, permanent_and_temporary_faults(estate, classes))
}

/// Builds a scenario whose script lists the faults that `callboard sweep` tries in sequences of up to
/// `faults`. Also returns how many redundant faults were left out.
///
/// They are those of [`scenario_with_temporary_faults`]. For single faults, one
/// [unused path](UnusedDiskPaths) to each disk represents the others.
pub fn scenario_for_sweep(
    estate: &Estate,
    classes: &[FaultClass],
    faults: usize,
) -> Result<(Scenario, usize), TooManyFaults> {
    let mut all = permanent_and_temporary_faults(estate, classes);
    let count = all.len();
    if faults == 1 && classes.contains(&FaultClass::Disks) {
        let idle = UnusedDiskPaths::from_estate(estate);
        all.retain(|fault| !idle.is_redundant_path_loss(fault));
    }
    let left_out = count - all.len();
    Ok((scenario_from_faults(estate, all)?, left_out))
}

/// Lists every permanent fault of the given classes, in class order, however many there are.
pub fn permanent_faults(estate: &Estate, classes: &[FaultClass]) -> Vec<Action> {
    let all = FaultClass::ALL_WITH_SITES.into_iter().filter(|class| classes.contains(class));
    all.flat_map(|class| faults_of_class(estate, class)).collect()
}

fn permanent_and_temporary_faults(estate: &Estate, classes: &[FaultClass]) -> Vec<Action> {
    let mut all = permanent_faults(estate, classes);
    let nodes = |class| estate.cluster.nodes.ids().filter(move |_| classes.contains(&class));
    let freezes = nodes(FaultClass::Hangs).map(|node| Action::Fault(Fault::NodeHang(node)));
    let temporary = |fault: Action| {
        Some(Action::Interruption {
            lasts: fault.temporary_fault_duration(&estate.cluster)?,
            fault: Box::new(fault),
        })
    };
    let interruptions = all.iter().cloned().chain(freezes).filter_map(temporary);
    let more: Vec<Action> =
        nodes(FaultClass::Services).map(Action::ClusterServiceKill).chain(interruptions).collect();
    all.extend(more);
    all
}

fn check_fault_limit(faults: Vec<Action>) -> Result<Vec<Action>, TooManyFaults> {
    if faults.len() > MAX_FAULTS { Err(TooManyFaults(faults.len())) } else { Ok(faults) }
}

fn scenario_from_faults(estate: &Estate, faults: Vec<Action>) -> Result<Scenario, TooManyFaults> {
    let script = check_fault_limit(faults)?
        .into_iter()
        .map(|action| ScriptStep { at: SimTime::START, action })
        .collect();
    Ok(Scenario { script, horizon: SimTime(u64::MAX), ..Scenario::without_script(estate.clone()) })
}

fn faults_of_class(estate: &Estate, class: FaultClass) -> Vec<Action> {
    let resources = |wanted: fn(&ResourceKind) -> bool| {
        estate.resources.ids().filter(move |resource| wanted(&estate.resources[*resource].kind))
    };
    let processes = || estate.resources.pairs().filter(|(_, one)| one.has_process()).map(|(id, _)| id);
    match class {
        FaultClass::Nodes => estate.cluster.nodes.ids().map(Action::NodePowerOff).collect(),
        FaultClass::Resources => estate
            .resources
            .pairs()
            .filter(|(_, one)| !one.is_part_of_windows())
            .map(|(id, _)| Action::Fail(id))
            .collect(),
        FaultClass::Services => processes()
            .map(ServiceTarget::Resource)
            .chain(secondary_replica_instances(estate))
            .map(Action::ServiceKill)
            .collect(),
        FaultClass::Hangs => {
            let services = processes().map(ServiceTarget::Resource).map(Fault::ServiceHang);
            let dlls = estate.resources.ids().map(Fault::DllHang);
            let clusters = estate.cluster.nodes.ids().map(Fault::ClusterServiceHang);
            services.chain(dlls).chain(clusters).map(Action::Fault).collect()
        }
        FaultClass::Disks => {
            let disks = || resources(|kind| matches!(kind, ResourceKind::PhysicalDisk));
            let nodes = |disk: ResourceId| {
                let owners = estate.resources[disk].possible_owners;
                let one = owners.iter().map(Some);
                one.chain([None]).map(move |node| Fault::DiskPathLoss { disk, node })
            };
            let damaged = disks().map(Fault::DiskCorrupt);
            disks().flat_map(nodes).chain(damaged).map(Action::Fault).collect()
        }
        FaultClass::Addresses => resources(|kind| matches!(kind, ResourceKind::IpAddress { .. }))
            .map(|address| Action::Fault(Fault::IpConflict(address)))
            .collect(),
        FaultClass::Networks => network_cuts(estate),
        FaultClass::Witness => estate.cluster.witness.iter().map(|_| Action::WitnessLoss).collect(),
        FaultClass::Sites => {
            // Nobody expects a cluster to survive the loss of its only site.
            let sites =
                estate.cluster.sites.pairs().filter(|(_, site)| site.nodes != estate.cluster.all_nodes());
            sites.map(|(site, _)| Action::SiteLoss(site)).collect()
        }
        FaultClass::Directory => [Fault::DnsLoss, Fault::AdLoss].map(Action::Fault).into(),
    }
}

/// Returns the stand-alone instances of the secondary replicas. A primary's instance is covered by the fault
/// of its availability group.
fn secondary_replica_instances(estate: &Estate) -> impl Iterator<Item = ServiceTarget> {
    let groups = estate.availability_groups.iter();
    let replicas =
        groups.flat_map(|group| group.replicas.iter().filter(|replica| **replica != group.initial_primary));
    let services: BTreeSet<ServiceId> = replicas
        .filter_map(|replica| match estate.replicas[*replica].instance {
            ReplicaInstance::StandAlone(service) => Some(service),
            ReplicaInstance::Clustered(_) => None,
        })
        .collect();
    services.into_iter().map(ServiceTarget::Service)
}

/// Returns the network cuts to try: each network that carries heartbeats, and all adapters of each node.
fn network_cuts(estate: &Estate) -> Vec<Action> {
    let cluster = &estate.cluster;
    let used = cluster.networks.pairs().filter(|(_, network)| network.role != NetworkRole::None);
    let whole = used.map(|(network, _)| LinkSelection::Network(network));
    // A scenario file could not cut a node that has the name of a network, because the name would mean the
    // network.
    let nameable = |node: &NodeId| {
        let name = &cluster.nodes[*node].name;
        !cluster.networks.iter().any(|network| network.name.eq_ignore_ascii_case(name))
    };
    let nodes = cluster.nodes.ids().filter(nameable).map(|node| LinkSelection::Adapters { node, on: None });
    whole.chain(nodes).map(Action::NetworkCut).collect()
}
