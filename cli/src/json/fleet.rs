//! The list of clusters in `report/1`, which `report --since` reads again.

use std::collections::BTreeMap;

use callboard_diagnosis::checkup::causes::{ClusterObject, NeededJobs};
use callboard_sim::impact::cause::CauseId;
use callboard_validator::words::names::same_name;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::accepted::{AcceptanceV1, AcceptancesV1, CauseFactV1};
use super::checkup::StatusV1;
use super::parts::LineV1;

/// The result for one cluster, or for files that could not be read and belong to no known cluster.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ClusterRowV1 {
    pub(crate) name: String,
    /// The names of its nodes, by which namesakes differ.
    pub(crate) nodes: Vec<String>,
    /// The argument with which any command reads this cluster; null if it is missing.
    pub(crate) path: Option<String>,
    pub(crate) status: StatusV1,
    /// The status in capitals: BROKEN NOW, FIX NEEDED, UNKNOWN or NOTHING TO FIX.
    pub(crate) word: String,
    /// The UTC time of its oldest result; null if nothing says it.
    pub(crate) read_at: Option<String>,
    /// The causes of its problems, and those of the earlier report.
    pub(crate) causes: Vec<ClusterCauseV1>,
    /// What `[[acknowledge]]` covers. Reports before 0.2.5 lack it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) acknowledged: Option<AcknowledgedV1>,
    /// What `callboard-accepted.toml` accepts; missing if there is no such file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) acceptances: Option<AcceptancesV1>,
    /// What these causes explain or would hide, and so is not new when they are fixed. Reports whose causes have no
    /// `fact` lack this list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) masked: Option<Vec<CauseFactV1>>,
    /// The checks that its files did not make, each with the servers or objects that lack it; an empty name stands for
    /// any. Older reports lack this table.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) unread_checks: Option<BTreeMap<String, Vec<String>>>,
    /// Its roles, availability groups, replicas, listeners and databases, with those of an earlier report that were
    /// not read again. Reports before 0.2.6 lack this list.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) objects: Vec<ClusterObject>,
    /// The objects of the earlier report that have been removed. They do not count for `--fail-on`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) gone: Vec<ClusterObject>,
    /// The needed jobs that differ between the replicas of each availability group, in lower case.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) needed_jobs: NeededJobs,
    /// The reasons why the result is incomplete. Their keys begin with `missing`, `stale`, `unreadable` or
    /// `undecided`, and end with the server if they are about one. Any status can have them.
    pub(crate) unknown: Vec<ClusterCauseV1>,
    /// Everything that was read for this or an earlier report, and that the next one must read again.
    pub(crate) readings: Vec<ClusterReadingV1>,
    /// Its file share witness; null if it has none.
    pub(crate) witness: Option<ShareWitnessV1>,
    /// The number of warnings that belong to no problem. They are not compared.
    pub(crate) warnings: usize,
    /// Whether logins, jobs or other server objects were not compared on all replicas.
    pub(crate) lacks_comparison: bool,
    /// The shortest estimated time until writes stop while a replica gets no data; absent if that was not checked.
    /// It is not compared.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) log_full: Option<LogFullV1>,
    /// The lines of its own report, with the fixes.
    #[serde(skip_deserializing)]
    pub(crate) lines: Vec<LineV1>,
}

/// The causes that a cluster would show if its estate acknowledged no rule.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) struct AcknowledgedV1 {
    /// The causes of problems. One that the earlier report lacks is new, and counts for `--fail-on new`.
    pub(crate) problems: Vec<ClusterCauseV1>,
    /// The causes of warnings. A new one is only named.
    pub(crate) warnings: Vec<ClusterCauseV1>,
}

/// One cause of a problem, or one reason for an incomplete result.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ClusterCauseV1 {
    /// The rule or kind, and the object. A further cause with the same key has its `fact` appended. It stays the same
    /// from one report to the next.
    pub(crate) key: String,
    /// What reports compare. A reason for an incomplete result has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) fact: Option<CauseFactV1>,
    /// Whether it is new, but another problem may have kept the earlier report from showing it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) may_have_been_masked: bool,
    /// Whether it is new only to the reports, because the earlier one did not read its facts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_not_checked: bool,
    /// Whether it is a job that an earlier report has shown to be needed, and that now looks retired.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) runs_nowhere: bool,
    /// Whether it is a job that the primary lacks. A job that only a secondary lacked before is then new.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_on_primary: bool,
    /// The state of its object, such as `stopped`, `missing` or `disconnected`. A cause is new again at a worse stage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) stage: Option<String>,
    /// The cause as a clause, whose wording may change.
    pub(crate) text: String,
    /// The harm that it does, as a clause; null if `text` says it.
    pub(crate) problem: Option<String>,
    /// Whether it does that harm without any further failure.
    pub(crate) broken_now: bool,
    pub(crate) state: CauseStateV1,
    /// The UTC time of the results that first showed it; null if they had none.
    pub(crate) first_seen: Option<String>,
    /// The decision in `callboard-accepted.toml`. An accepted cause counts neither for the status nor for `--fail-on`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) accepted: Option<AcceptanceV1>,
}

/// The change since the earlier report. Without one, everything is new.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CauseStateV1 {
    /// The earlier report did not have it, or it has got worse.
    New,
    /// Both reports have it.
    Same,
    /// The earlier report had it, and the new facts do not show that it is gone.
    NotChecked,
    /// Its facts were read again, and it is gone.
    Fixed,
    /// It no longer shows, but its database, replica, listener or role has been removed.
    Removed,
}

/// One kind of facts from one server.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ClusterReadingV1 {
    /// The server; empty for the cluster as a whole.
    pub(crate) server: String,
    /// `result` for the replica query, `export` for any other file, or a part of them such as `login` or `job`.
    pub(crate) part: String,
    /// The UTC time of a result or an export.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) read_at: Option<String>,
}

/// An estimate of how long a primary can keep its log for a replica.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct LogFullV1 {
    /// The time at the average rate; null if no rate is known.
    pub(crate) minutes: Option<u64>,
    /// The time at the rate of the busiest hour; null if that is not known.
    pub(crate) minutes_at_peak: Option<u64>,
    /// Whether some log or replica was not measured, so that the true time may be shorter.
    pub(crate) is_upper_bound: bool,
    /// The least that any one log can still take, in MB.
    pub(crate) room_mb: u64,
    /// The instance that is the primary then.
    pub(crate) server: String,
    /// The volume or the database whose limit is reached first.
    pub(crate) limit: String,
    /// The result in a few words, which may change.
    pub(crate) text: String,
}

/// The file share witness of a cluster.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ShareWitnessV1 {
    /// The server of the share; null if its path was not collected.
    pub(crate) host: Option<String>,
    /// Whether a simulation has shown that the cluster survives its loss.
    pub(crate) is_loss_survived: bool,
}

impl ClusterCauseV1 {
    pub(crate) fn id(&self) -> Option<CauseId> {
        self.fact.as_ref()?.to_id()
    }

    pub(crate) fn new(key: String, text: String) -> ClusterCauseV1 {
        ClusterCauseV1 {
            key,
            text,
            fact: None,
            may_have_been_masked: false,
            was_not_checked: false,
            runs_nowhere: false,
            is_on_primary: false,
            stage: None,
            problem: None,
            broken_now: false,
            state: CauseStateV1::New,
            first_seen: None,
            accepted: None,
        }
    }
}

impl ClusterRowV1 {
    pub(crate) fn find_cause(&self, id: &CauseId) -> Option<&ClusterCauseV1> {
        self.causes.iter().find(|cause| cause.id().as_ref() == Some(id))
    }

    pub(crate) fn is_called(&self, name: &str) -> bool {
        // Namesakes are listed as `CLUSTER (NODE)`.
        let is_listed = |node: &String| same_name(&format!("{} ({node})", self.name), name);
        self.nodes.iter().chain([&self.name]).any(|own| same_name(own, name))
            || self.nodes.iter().any(is_listed)
    }

    pub(crate) fn acknowledged_problems(&self) -> &[ClusterCauseV1] {
        self.acknowledged.as_ref().map_or(&[], |all| &all.problems)
    }

    /// Lists the causes of all problems, including those under an acknowledged rule.
    pub(crate) fn all_causes(&self) -> impl Iterator<Item = &ClusterCauseV1> {
        self.causes.iter().chain(self.acknowledged_problems())
    }

    /// Lists the causes that need attention or have been fixed. An accepted cause is none of them, and one under an
    /// acknowledged rule only while it is new.
    pub(crate) fn open_causes(&self) -> impl Iterator<Item = &ClusterCauseV1> {
        let acknowledged = self.acknowledged_problems().iter();
        let own = self.causes.iter().filter(|cause| cause.accepted.is_none());
        own.chain(acknowledged.filter(|cause| cause.state == CauseStateV1::New))
    }

    /// Lists the open causes that are in a state.
    pub(crate) fn causes_in(&self, state: CauseStateV1) -> impl Iterator<Item = &ClusterCauseV1> {
        self.open_causes().filter(move |cause| cause.state == state)
    }

    pub(crate) fn has(&self, state: CauseStateV1) -> bool {
        self.causes_in(state).next().is_some()
    }

    pub(crate) fn has_problem(&self) -> bool {
        self.causes.iter().any(|cause| cause.accepted.is_none() && cause.state <= CauseStateV1::Same)
    }

    pub(crate) fn is_newly_unknown(&self) -> bool {
        self.unknown.iter().any(|reason| reason.state == CauseStateV1::New)
    }

    pub(crate) fn is_worse(&self) -> bool {
        self.has(CauseStateV1::New) || self.is_newly_unknown()
    }
}
