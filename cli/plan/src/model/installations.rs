//! The workloads of a plan and the instances that can host them, for the script's checks of outages and versions.
//! Like the other safeguards, they are no part of the stored plan or of its hash.

/// A resource that clients use before and after the plan.
pub(crate) struct WatchedWorkload {
    pub(crate) role: String,
    pub(crate) resource: String,
    pub(crate) kind: WorkloadKind,
    /// Whether a step takes it offline on purpose.
    pub(crate) is_interrupted: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum WorkloadKind {
    AvailabilityGroup,
    Instance,
    Other,
}

/// An instance of SQL Server on one node, as the host of an availability group or of a clustered instance.
pub(crate) struct SqlInstallation {
    pub(crate) role: String,
    pub(crate) resource: String,
    pub(crate) node: String,
    pub(crate) service: String,
    /// The name of the replica, for an availability group.
    pub(crate) server: Option<String>,
    /// The role of the clustered instance that is this replica.
    pub(crate) host_role: Option<String>,
    /// Its major version at planning, such as 15.
    pub(crate) version: Option<u32>,
    /// Whether that version was newer than that of the databases.
    pub(crate) was_newer: bool,
}

/// An instance to which a repair may open automatic failover.
pub(crate) struct RepairedPartner {
    pub(crate) installation: SqlInstallation,
    /// All resources that it can host.
    pub(crate) resources: Vec<String>,
}
