//! Microsoft's rule for the double hop of the SSIS service: it occurs if SSIS and the store are on separate servers.
//!
//! Two roles are two virtual servers, even on one node (`ssis:S-21`). A simulation applies the rule to the nodes on which
//! both run now, and the validator to each placement that they can have.

/// The server of a package store. `R` identifies a role.
#[derive(Debug, Clone, Copy)]
pub enum StoreSide<R> {
    /// The failover cluster instance in this role.
    ClusteredInstance(R),
    /// A network name or IP address in this role.
    AccessPoint(R),
    /// A node, or a computer outside the cluster.
    Computer,
}

impl<R: PartialEq + Copy> StoreSide<R> {
    /// Whether SSIS must pass a user's credentials on to reach the store. `ssis_role` is `None` outside the cluster.
    pub fn is_separate_from(self, ssis_role: Option<R>, is_on_same_node: bool) -> bool {
        match self {
            StoreSide::ClusteredInstance(role) => ssis_role != Some(role),
            StoreSide::AccessPoint(role) => !is_on_same_node || ssis_role.is_some_and(|own| own != role),
            StoreSide::Computer => !is_on_same_node,
        }
    }
}
