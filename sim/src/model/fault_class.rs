//! Classes of faults: which lines of a script something goes wrong by itself with, rather than by an operator.

use super::scenario::{Action, Fault};

/// A class of faults, as a sweep selects them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultClass {
    /// A node loses power: a loss.
    Nodes,
    /// A resource fails.
    Resources,
    /// A service process ends.
    Services,
    /// A service, a resource DLL or a Cluster service does not answer.
    Hangs,
    /// A node loses its path to a disk, or a file system is damaged.
    Disks,
    /// Another host answers under an address.
    Addresses,
    /// A cluster network is cut, or a node from all of them.
    Networks,
    /// The witness cannot be reached.
    Witness,
    /// No DNS server, or no domain controller, answers.
    Directory,
    /// A site loses power.
    Sites,
}

impl FaultClass {
    /// Every class but the loss of a site. Programs rely on its length.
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

    /// The class of that name.
    pub fn named(name: &str) -> Option<FaultClass> {
        Self::WITH_SITES.into_iter().find(|class| class.name() == name)
    }

    /// The rules that say what such a fault is.
    pub fn rules(action: &Action) -> &'static [&'static str] {
        match action {
            Action::Fault(Fault::ClusterServiceHang(_)) | Action::ClusterServiceKill(_) => {
                &["wsfc:W-NODE-12"]
            }
            action => Self::stated(action).map_or(&[], |(_, rules)| rules),
        }
    }

    /// The class of what goes wrong with an action; `None` for what an operator or a client does.
    pub fn of(action: &Action) -> Option<FaultClass> {
        Self::stated(action).map(|(class, _)| class)
    }

    /// What the verb table says of an action that is a fault; the end of one is none.
    fn stated(action: &Action) -> Option<(FaultClass, &'static [&'static str])> {
        if matches!(action, Action::FaultEnds(_)) { None } else { action.verb().info().fault }
    }
}
