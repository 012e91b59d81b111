//! Checks the TCP ports that a plan changes: whether they are free, and whether clients must follow.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::time::Millis;
use callboard_validator::change::LiveCluster;
use callboard_validator::words::names::folded;
use callboard_validator::words::resource_types::ResourceType;

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanWarning};
use crate::planner::cloud::{PortUse, sql_server_ports, stated_port};
use crate::planner::differences::Differences;
use crate::planner::services::{
    DEFAULT_SQL_INSTANCE, availability_group_name, availability_groups, sql_instance_name,
};
use crate::planner::step::PlanStep;
use crate::planner::workloads::WorkloadOutage;

const DEFAULT_INSTANCE_PORT: u16 = 1433;

fn conflicts(cluster: &LiveCluster) -> BTreeSet<(u16, [PortUse; 2])> {
    let estate = cluster.estate();
    let mut uses: BTreeSet<(u16, PortUse)> = sql_server_ports(cluster).into_iter().collect();
    let probes = estate.resources.iter().map(|one| one.probe_port).filter(|port| *port != 0);
    uses.extend(probes.map(|port| (port, PortUse::Probe)));
    let is_instance =
        |name: &str| ResourceType::named(cluster.description().type_of(name)) == ResourceType::SqlServer;
    if estate.replicas.iter().any(|one| !one.server_name.contains('\\'))
        || estate.resources.iter().any(|one| is_instance(&one.name))
    {
        uses.insert((DEFAULT_INSTANCE_PORT, PortUse::DefaultInstance));
    }
    let mut found = BTreeSet::new();
    for (port, one) in &uses {
        let others = uses.iter().filter(|(same, other)| same == port && other > one);
        found.extend(others.map(|(_, other)| (*port, [*one, *other])));
    }
    // It is the instance that answers for a listener.
    found.retain(|(_, pair)| *pair != [PortUse::Listener, PortUse::DefaultInstance]);
    found
}

/// Returns the port of a failover cluster instance; `None` if it is dynamic.
fn instance_port(cluster: &LiveCluster, resource: &Resource) -> Option<u16> {
    let is_default = sql_instance_name(cluster, &resource.name)
        .is_some_and(|name| name.eq_ignore_ascii_case(DEFAULT_SQL_INSTANCE));
    stated_port(resource).or(is_default.then_some(DEFAULT_INSTANCE_PORT))
}

/// Lists the resource and the fixed port of each listener and instance, by the name that tells it apart.
fn client_ports(cluster: &LiveCluster) -> BTreeMap<String, (String, u16)> {
    let groups = availability_groups(cluster).map(availability_group_name);
    let listeners = groups.flat_map(|group| cluster.listeners(group));
    let listeners = listeners.map(|one| (folded(&one.spec.name), (one.resource, one.spec.port)));
    let instances =
        cluster.estate().resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }));
    let instances = instances
        .filter_map(|one| Some((folded(&one.name), (one.name.clone(), instance_port(cluster, one)?))));
    listeners.chain(instances).filter(|(_, (_, port))| *port != 0).collect()
}

/// Adds a lasting outage for each listener or instance that gets another port. It stays online, but not for its clients.
pub(in crate::planner) fn add_closed_ports(outages: &mut Vec<WorkloadOutage>, steps: &[PlanStep]) {
    let Some((first, last)) = steps.first().zip(steps.last()) else { return };
    let end = client_ports(last.cluster_after());
    for (key, (name, port)) in client_ports(first.cluster_before()) {
        if end.get(&key).is_none_or(|(_, new)| *new == port) {
            continue;
        }
        let is_open = |step: &PlanStep| {
            client_ports(step.cluster_after()).get(&key).is_some_and(|(_, now)| *now == port)
        };
        let step = steps.partition_point(is_open) + 1;

        outages.retain(|one| one.name != name || one.last_step() < step);
        outages.push(WorkloadOutage {
            name,
            time_per_step: [(step, Millis::ZERO)].into(),
            is_permanent: true,
            is_move_of_cluster_name: false,
            closed_port: Some(port),
        });
    }
}

impl SafetyGate {
    fn check_instance_ports(&mut self, Differences { current, desired, .. }: &Differences) {
        for resource in desired.estate().resources.iter() {
            let Ok(old) = current.resource(&resource.name) else { continue };
            let port = instance_port(desired, resource);
            if port != instance_port(current, &current.estate().resources[old]) {
                self.warnings.push(PlanWarning::InstancePort { instance: resource.name.clone(), port });
            }
        }
    }

    pub(super) fn check_ports(&mut self, differences: &Differences) {
        self.check_instance_ports(differences);
        let (before, after) = (conflicts(&differences.current), conflicts(&differences.desired));
        let mut new: Vec<_> = after.difference(&before).collect();
        new.dedup_by_key(|(port, _)| *port);
        for (port, uses) in new {
            self.overridable_blockers.push(OverridableBlocker::PortInUse { port: *port, uses: *uses });
        }
    }
}
