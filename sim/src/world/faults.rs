//! The active faults of a resource, whether or not the cluster has detected them.

use crate::model::ids::{NodeId, NodeSet};
use crate::model::time::SimTime;

/// The persistent faults of one resource. A crashed or hung process is tracked elsewhere, because that ends
/// with the process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Faults {
    /// The time since which calls into the resource DLL hang (`wsfc:W-HP-06`).
    pub dll_hangs: Option<SimTime>,
    /// For a disk: the nodes without a path to it (`wsfc:W-DISK-02`, `W-DISK-03`).
    pub no_path: NodeSet,
    /// For a disk: whether its file system is damaged (`wsfc:W-DISK-03`).
    pub corrupt: bool,
    /// For an IP address: whether another host uses it (`wsfc:W-IP-01`).
    pub address_in_use: bool,
    /// For an availability group: whether its lease expired while its machine was frozen.
    pub lease_expired: bool,
    /// For an availability group: whether it is online with too few synchronized secondaries to commit
    /// (`ag:AG-09`).
    pub is_commit_blocked: bool,
}

impl Faults {
    /// Whether a health check on the node `owner` would detect none of the resource's faults.
    pub(crate) fn would_pass_health_check(&self, owner: NodeId) -> bool {
        self.dll_hangs.is_none() && !self.no_path.contains(owner) && !self.corrupt
    }
}
