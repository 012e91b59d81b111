//! Closes the gate if a plan gives one TCP port to two things that cannot share it.

use std::collections::BTreeSet;

use callboard_validator::change::LiveCluster;
use callboard_validator::words::resource_types::ResourceType;

use super::SafetyGate;
use super::reasons::OverridableBlocker;
use crate::plan::planner::cloud::{PortUse, sql_server_ports};
use crate::plan::planner::differences::Differences;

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

impl SafetyGate {
    pub(super) fn check_ports(&mut self, differences: &Differences) {
        let (before, after) = (conflicts(&differences.current), conflicts(&differences.desired));
        let mut new: Vec<_> = after.difference(&before).collect();
        new.dedup_by_key(|(port, _)| *port);
        for (port, uses) in new {
            self.overridable_blockers.push(OverridableBlocker::PortInUse { port: *port, uses: *uses });
        }
    }
}
