//! `[[replica]]` of an estate. The comments are the descriptions of the JSON Schema.

use schemars::JsonSchema;
use serde::Deserialize;

use super::values::Quantity;
use crate::source::Located;
use crate::syntax::field::Field;

/// A replica of an availability group. List replicas in the order in which they were added. The one on the owner node of the role is the primary.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ReplicaDocument {
    /// The resource of the availability group.
    pub availability_group: Field<String>,
    /// Its instance: `NODE`, `NODE\INSTANCE`, or the virtual name of a failover cluster instance.
    pub replica_server_name: Field<String>,
    /// AVAILABILITY_MODE: "SYNCHRONOUS_COMMIT" or "ASYNCHRONOUS_COMMIT".
    pub availability_mode: Field<String>,
    /// FAILOVER_MODE: "AUTOMATIC" or "MANUAL".
    pub failover_mode: Field<String>,
    /// SESSION_TIMEOUT in s, from 5. Default 10.
    pub session_timeout: Field<Quantity>,
    /// Its state when a scenario starts: "SYNCHRONIZED", "SYNCHRONIZING" (it stays behind) or "NOT SYNCHRONIZING" (suspended until it is resumed). Default: the first, or the second if it is asynchronous.
    pub synchronization_state: Field<String>,
    /// How long it needs to catch up after its instance has started or data movement was resumed, in s. Default 0 (assumed).
    pub catch_up_time: Field<Quantity>,
    /// How far it was behind the primary when that was measured, in s. Default: unknown.
    pub estimated_data_loss: Field<Quantity>,
    /// The service account of its instance. Default: the one that its service or its failover cluster instance states.
    pub account: Field<String>,
    /// The permissions that the cluster has on the instance, as the local system account: any of "ALTER ANY AVAILABILITY GROUP", "CONNECT SQL" and "VIEW SERVER STATE". Default: all three (assumed).
    pub granted_to_system: Field<Vec<Located<String>>>,
    /// Keys of this table that were not read: only "synchronization-state". Answers that need it say so.
    pub unknown: Vec<Located<String>>,
}
