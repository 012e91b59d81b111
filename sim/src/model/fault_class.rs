//! Classes of faults. A fault is a script step that represents a failure, not an administrator's command.

use super::scenario::{Action, Fault};

/// A category of faults, by which users select the faults that a sweep (the search over all faults) tries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultClass {
    /// Faults in which a node loses power.
    Nodes,
    /// Faults in which a cluster resource fails.
    Resources,
    /// Faults in which a service's process crashes.
    Services,
    /// Faults in which a machine, a service, a resource DLL or a Cluster service stops responding.
    Hangs,
    /// Faults in which a node loses its path to a disk, or a file system is damaged.
    Disks,
    /// Faults in which another host uses the same IP address as a resource.
    Addresses,
    /// Faults in which a cluster network is cut, or a node is cut off from all networks.
    Networks,
    /// Faults in which the quorum witness cannot be reached.
    Witness,
    /// Faults in which no DNS server, or no domain controller, answers.
    Directory,
    /// Faults in which a whole site loses power.
    Sites,
}

impl FaultClass {
    /// Every fault class except [`FaultClass::Sites`], which is left out because the array's length is part
    /// of the public API.
    pub(crate) const ALL: [FaultClass; 9] = [
        FaultClass::Nodes,
        FaultClass::Resources,
        FaultClass::Services,
        FaultClass::Hangs,
        FaultClass::Disks,
        FaultClass::Addresses,
        FaultClass::Networks,
        FaultClass::Witness,
        FaultClass::Directory,
    ];

    /// Every fault class, including [`FaultClass::Sites`].
    pub const ALL_WITH_SITES: [FaultClass; 10] = {
        let [a, b, c, d, e, f, g, h, i] = Self::ALL;
        [a, b, c, d, e, f, g, h, i, FaultClass::Sites]
    };

    /// Returns the name of the fault class in options and reports.
    pub fn name(self) -> &'static str {
        match self {
            FaultClass::Nodes => "nodes",
            FaultClass::Resources => "resources",
            FaultClass::Services => "services",
            FaultClass::Hangs => "hangs",
            FaultClass::Disks => "disks",
            FaultClass::Addresses => "addresses",
            FaultClass::Networks => "networks",
            FaultClass::Witness => "witness",
            FaultClass::Directory => "directory",
            FaultClass::Sites => "sites",
        }
    }

    /// Returns the ids of the documented rules that describe a fault.
    pub fn rules(action: &Action) -> &'static [&'static str] {
        match action {
            Action::Fault(Fault::ClusterServiceHang(_)) | Action::ClusterServiceKill(_) => {
                &["wsfc:W-NODE-12"]
            }
            action => Self::class_and_rule_ids(action).map_or(&[], |(_, rules)| rules),
        }
    }

    /// Returns the class of a fault; `None` for an action of an administrator or client.
    pub fn of(action: &Action) -> Option<FaultClass> {
        Self::class_and_rule_ids(action).map(|(class, _)| class)
    }

    /// Looks up a fault's class and the ids of its documented rules in the table of script commands.
    fn class_and_rule_ids(action: &Action) -> Option<(FaultClass, &'static [&'static str])> {
        action.verb().info().fault
    }
}
