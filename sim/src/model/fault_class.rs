//! Classes of faults. A fault is a script step that represents a failure, not an administrator's command.

use super::scenario::{Action, Fault};

/// A class of faults, as a sweep selects them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultClass {
    /// A node loses power.
    Nodes,
    /// A resource fails.
    Resources,
    /// A service process ends.
    Services,
    /// A service, a resource DLL or a Cluster service does not answer.
    Hangs,
    /// A node loses its path to a disk, or a file system is damaged.
    Disks,
    /// Another host uses the same IP address.
    Addresses,
    /// A cluster network is cut, or a node is cut off from all networks.
    Networks,
    /// The witness cannot be reached.
    Witness,
    /// No DNS server, or no domain controller, answers.
    Directory,
    /// A site loses power.
    Sites,
}

impl FaultClass {
    /// Every class except [`FaultClass::Sites`]. The length is part of the public API.
    pub const ALL: [FaultClass; 9] = [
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

    /// Every class.
    pub const WITH_SITES: [FaultClass; 10] = {
        let [a, b, c, d, e, f, g, h, i] = Self::ALL;
        [a, b, c, d, e, f, g, h, i, FaultClass::Sites]
    };

    /// Its name in options and reports.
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

    /// Looks up a class by name.
    pub fn named(name: &str) -> Option<FaultClass> {
        Self::WITH_SITES.into_iter().find(|class| class.name() == name)
    }

    /// The ids of the documented rules that describe a fault.
    pub fn rules(action: &Action) -> &'static [&'static str] {
        match action {
            Action::Fault(Fault::ClusterServiceHang(_)) | Action::ClusterServiceKill(_) => {
                &["wsfc:W-NODE-12"]
            }
            action => Self::from_verb_table(action).map_or(&[], |(_, rules)| rules),
        }
    }

    /// The class of a fault; `None` for an action of an administrator or client.
    pub fn of(action: &Action) -> Option<FaultClass> {
        Self::from_verb_table(action).map(|(class, _)| class)
    }

    /// Looks up the class and rules of a fault in the verb table. The end of a fault is not a fault.
    fn from_verb_table(action: &Action) -> Option<(FaultClass, &'static [&'static str])> {
        if matches!(action, Action::FaultEnds(_)) { None } else { action.verb().info().fault }
    }
}
