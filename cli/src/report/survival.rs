//! Decides whether the cluster survives the failure of a part, from the verdicts of `what-if` and the result of `sweep`.

use std::collections::BTreeSet;

use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{Case, Damage, Part, Replayed, is_lasting, worst};

/// Longer advice holds commands, and is shown only with its replay.
const MAX_TO_DO: usize = 160;

/// Whether the cluster gets through every fault of a part, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Survival {
    /// `yes` or `yes-if` of `what-if`.
    Yes,
    Unknown,
    /// A `no` that the cluster does not show: a service is Online with a wrong configuration.
    Wrong,
    No,
}

/// The reasons why the result of a sweep is no evidence for a `yes`.
pub(super) struct Doubts {
    /// Whether unread facts decide, the search is incomplete, or the cluster is down from the start.
    pub(super) is_general: bool,
    /// The roles whose failover can go wrong in a way that only `what-if` detects.
    pub(super) roles: BTreeSet<GroupId>,
}

impl Doubts {
    /// Combines the verdicts for the cases that have a replay with the result of the sweep for all cases.
    pub(super) fn survival(&self, part: &Part<'_>) -> Survival {
        let verdict = |case: &Case<'_>| case.replay.as_ref().map(|one| one.assessment.verdict);
        let is_open = part.cases.iter().any(|case| verdict(case) == Some(Verdict::Unknown));
        let lacks_evidence = part.kind.has_nodes()
            && part.worst_replay().is_none()
            && part.hits.keys().any(|role| self.roles.contains(role));
        let of_case = |case: &Case<'_>| {
            let no = if worst(&case.hits).0 == Some(Damage::Wrong) { Survival::Wrong } else { Survival::No };
            match (verdict(case), is_lasting(&case.hits)) {
                (Some(Verdict::No), _) => no,
                _ if self.is_general || is_open => Survival::Unknown,
                // The replay ends well, so the sweep has found a worse moment for the fault.
                (Some(_), true) => Survival::Unknown,
                (None, true) => no,
                (_, false) if lacks_evidence => Survival::Unknown,
                (_, false) => Survival::Yes,
            }
        };
        part.cases.iter().map(of_case).max().unwrap_or(Survival::Unknown)
    }
}

impl Part<'_> {
    /// The first replay with the worst verdict.
    pub(super) fn worst_replay(&self) -> Option<&Replayed> {
        let replays = self.cases.iter().filter_map(|case| case.replay.as_ref());
        replays.rev().max_by_key(|one| one.assessment.verdict.max(Verdict::YesIf))
    }

    /// The first advice of `what-if`, if a person must act.
    pub(super) fn to_do(&self) -> Option<String> {
        let ends_badly = |one: &&Replayed| one.assessment.effects.is_offline();
        let first = self.worst_replay().filter(ends_badly)?.replay.answer.to_do.first()?;
        (first.len() <= MAX_TO_DO).then(|| first.clone())
    }
}
