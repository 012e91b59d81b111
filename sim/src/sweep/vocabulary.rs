//! Lists the faults that can happen in an estate, for sweeps and for comparing two estates.

use std::collections::BTreeSet;

pub use super::idle_paths::IdlePaths;
use crate::model::availability_group::Instance;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::*;
use crate::model::network::{NetworkRole, Reach};
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Action, Fault, Scenario, ScriptStep, ServiceTarget};
use crate::model::time::SimTime;

/// The maximum number of faults, because each is a step of a script.
pub const MAX_FAULTS: usize = 60_000;

/// Error: the estate has this many faults, which is more than a script can hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TooMany(pub usize);

/// Every permanent fault of the given classes, in class order.
pub fn faults(estate: &Estate, classes: &[FaultClass]) -> Result<Vec<Action>, TooMany> {
    within_limit(lasting(estate, classes))
}

/// A scenario whose script lists the [`faults`] of an estate. A sweep schedules them itself.
pub fn scenario(estate: &Estate, classes: &[FaultClass]) -> Result<Scenario, TooMany> {
    as_script(estate, lasting(estate, classes))
}

/// Like [`scenario`], plus a crash of each Cluster service and a temporary version of each fault that can end
/// by itself.
pub fn with_interruptions(estate: &Estate, classes: &[FaultClass]) -> Result<Scenario, TooMany> {
    as_script(estate, lasting_and_short(estate, classes))
}

/// The faults that `callboard sweep` tries in sequences of up to `faults`, and the number that it skips.
///
/// They are those of [`with_interruptions`]. For single faults, one [idle path](IdlePaths) to each disk
/// represents the others.
pub fn for_sequences(
    estate: &Estate,
    classes: &[FaultClass],
    faults: usize,
) -> Result<(Scenario, usize), TooMany> {
    let mut all = lasting_and_short(estate, classes);
    let count = all.len();
    if faults == 1 && classes.contains(&FaultClass::Disks) {
        let idle = IdlePaths::of(estate);
        all.retain(|fault| !idle.is_redundant(fault));
    }
    let left_out = count - all.len();
    Ok((as_script(estate, all)?, left_out))
}

/// Like [`faults`], but without the limit on their number.
pub fn lasting(estate: &Estate, classes: &[FaultClass]) -> Vec<Action> {
    let all = FaultClass::WITH_SITES.into_iter().filter(|class| classes.contains(class));
    all.flat_map(|class| of_class(estate, class)).collect()
}

fn lasting_and_short(estate: &Estate, classes: &[FaultClass]) -> Vec<Action> {
    let mut all = lasting(estate, classes);
    let nodes = |class| estate.cluster.nodes.ids().filter(move |_| classes.contains(&class));
    let freezes = nodes(FaultClass::Hangs).map(|node| Action::Fault(Fault::NodeHang(node)));
    let short = |fault: Action| {
        Some(Action::Interruption {
            lasts: fault.temporary_duration(&estate.cluster)?,
            fault: Box::new(fault),
        })
    };
    let interruptions = all.iter().cloned().chain(freezes).filter_map(short);
    let more: Vec<Action> =
        nodes(FaultClass::Services).map(Action::ClusterServiceKill).chain(interruptions).collect();
    all.extend(more);
    all
}

fn within_limit(faults: Vec<Action>) -> Result<Vec<Action>, TooMany> {
    if faults.len() > MAX_FAULTS { Err(TooMany(faults.len())) } else { Ok(faults) }
}

fn as_script(estate: &Estate, faults: Vec<Action>) -> Result<Scenario, TooMany> {
    let script =
        within_limit(faults)?.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect();
    Ok(Scenario { script, horizon: SimTime(u64::MAX), ..Scenario::of_nothing(estate.clone()) })
}

fn of_class(estate: &Estate, class: FaultClass) -> Vec<Action> {
    let resources = |wanted: fn(&ResourceKind) -> bool| {
        estate.resources.ids().filter(move |resource| wanted(&estate.resources[*resource].kind))
    };
    let processes = || {
        estate
            .resources
            .pairs()
            .filter(|(_, one)| has_process(&one.kind) || one.lease_timeout.is_some())
            .map(|(id, _)| id)
    };
    match class {
        FaultClass::Nodes => estate.cluster.nodes.ids().map(Action::NodePowerOff).collect(),
        FaultClass::Resources => estate.resources.ids().map(Action::Fail).collect(),
        FaultClass::Services => processes()
            .map(ServiceTarget::Resource)
            .chain(secondaries(estate))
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
        FaultClass::Networks => networks(estate),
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

/// The stand-alone instances of the secondary replicas. A primary's instance is covered by the fault of its
/// availability group.
fn secondaries(estate: &Estate) -> impl Iterator<Item = ServiceTarget> {
    let groups = estate.availability_groups.iter();
    let replicas =
        groups.flat_map(|group| group.replicas.iter().filter(|replica| **replica != group.primary));
    let services: BTreeSet<ServiceId> = replicas
        .filter_map(|replica| match estate.replicas[*replica].instance {
            Instance::StandAlone(service) => Some(service),
            Instance::Clustered(_) => None,
        })
        .collect();
    services.into_iter().map(ServiceTarget::Service)
}

/// Whether a resource has a process that can crash or hang while the rest of its node keeps running.
fn has_process(kind: &ResourceKind) -> bool {
    matches!(
        kind,
        ResourceKind::GenericService { .. } | ResourceKind::SqlServer { .. } | ResourceKind::SqlServerAgent
    )
}

/// The network cuts to try: each network that carries heartbeats, and all adapters of each node.
fn networks(estate: &Estate) -> Vec<Action> {
    let cluster = &estate.cluster;
    let used = cluster.networks.pairs().filter(|(_, network)| network.role != NetworkRole::None);
    let whole = used.map(|(network, _)| Reach::Network(network));
    // A scenario file could not cut a node that has the name of a network, because the name would mean the
    // network.
    let nameable = |node: &NodeId| {
        let name = &cluster.nodes[*node].name;
        !cluster.networks.iter().any(|network| network.name.eq_ignore_ascii_case(name))
    };
    let nodes = cluster.nodes.ids().filter(nameable).map(|node| Reach::Adapters { node, on: None });
    whole.chain(nodes).map(Action::NetworkCut).collect()
}

/// Former name of [`MAX_FAULTS`].
#[deprecated(note = "renamed: `MAX_FAULTS`")]
#[doc(hidden)]
pub use self::MAX_FAULTS as MOST_FAULTS;
