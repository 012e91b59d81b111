//! The estate keys for timings, failure rates and recurring packages.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::document::values::{Probability, Side, TimeDistribution};
use crate::source::Located;
use crate::syntax::field::{Entries, Field};

/// The times that resources need to start and stop, and nodes to boot. A bare number is milliseconds; a
/// distribution is `{ uniform = [low, high] }` or `{ exponential = mean }`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct TimingsDocument {
    /// The time that a resource needs to come online, by resource type. Assumed defaults: Network Name 5 s;
    /// Physical Disk, Generic Service and SQL Server Agent 3 s; SQL Server 15 s; Generic Application on 2025
    /// 0.2 s; others 1 s.
    pub online: Entries<TimeDistribution>,
    /// The time that a resource needs to go offline, by resource type. Assumed defaults: Generic Service 2 s;
    /// others 1 s.
    pub offline: Entries<TimeDistribution>,
    /// The time from power-on to a running Cluster service. Default 60 s (assumed).
    pub node_boot: Field<TimeDistribution>,
}

/// Failure rates and repair times, from which `callboard sample` estimates downtime. A bare number is hours;
/// a plain duration is the mean of an exponential distribution.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct RatesDocument {
    /// Mean time to failure: how long a node runs before it loses power. Default: nodes do not fail.
    pub mttf: Field<TimeDistribution>,
    /// Mean time to repair: how long it takes until a failed node starts again. Required with `mttf`.
    pub mttr: Field<TimeDistribution>,
    /// How many repairs can run at the same time, from 1. Default: as many as are needed.
    pub crews: Field<u32>,
    /// The probability that a role fails over without help when its owner node is lost: 0 to 1, or a
    /// percentage such as "99%". The core cluster group always fails over. Default 1.
    pub coverage: Field<Probability>,
    /// How long it takes until somebody brings a role online that did not fail over by itself. Default 30
    /// min.
    pub manual_restart: Field<TimeDistribution>,
    /// The probability that a restart on the same node brings a failed resource online: 0 to 1, or a
    /// percentage such as "99%". Default 1.
    pub restart_success: Field<Probability>,
    /// Recurring failures other than the loss of a node.
    pub failure: Vec<Located<FailureDocument>>,
    /// SSIS packages that run on a schedule, and are interrupted when the SSIS service stops.
    pub package_run: Vec<Located<PackageRunDocument>>,
}

/// A recurring package that runs through the SSIS service. A bare number is hours; a plain duration is
/// exactly that long.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct PackageRunDocument {
    /// The service that runs the package, or its resource, as in a script. A clustered service moves with its
    /// resource.
    pub target: Field<String>,
    /// The node that runs the service, if `target` names a service and not a resource.
    pub node: Field<String>,
    /// The name of the SSIS package.
    pub package: Field<String>,
    /// The time between two starts of the package, from 1 s: fixed, uniform or exponential. A fixed schedule
    /// starts at a random point of the interval.
    pub every: Field<TimeDistribution>,
    /// How long one run of the package takes, at most 30 days.
    pub lasts: Field<TimeDistribution>,
}

/// A recurring failure: one fault, on one target or on several at once.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FailureDocument {
    /// The name of the failure in the list of downtime causes. Default: the verb and its targets.
    pub name: Field<String>,
    /// The fault: "node-power-off", "network-cut", "witness-loss", "service-kill", "service-hang",
    /// "dll-hang", "disk-path-loss", "disk-corrupt", "ip-conflict", "dns-loss", "ad-loss" or "fail".
    #[serde(rename = "do")]
    pub verb: Field<String>,
    /// The node, network, resource or service that fails, as in a script.
    pub target: Field<String>,
    /// Several targets that fail together, such as a rack or a site.
    pub targets: Vec<Located<String>>,
    /// The node on which the service or disk in `target` fails, as with `node` in a script step.
    pub node: Field<String>,
    /// The two sides that a `network-cut` separates, as in a script.
    pub between: Field<Vec<Located<Side>>>,
    /// The network that a `network-cut` is limited to, as in a script.
    pub on: Field<String>,
    /// Mean time to failure: the time from one repair to the next failure.
    pub mttf: Field<TimeDistribution>,
    /// Mean time to repair. "service-kill" and "fail" end immediately and have none, except for the SQL
    /// Server of an availability group: somebody starts it after `mttr`, by default `manual-restart`.
    pub mttr: Field<TimeDistribution>,
    /// Whether the objects that this failure hits are repaired "together", or "each" separately while the
    /// failure can recur. Default "together".
    pub repair: Field<String>,
}
