//! Decides whether the cluster survives the failure of a component, from the verdicts of `what-if` and the
//! result of `sweep`.

use std::collections::BTreeSet;

use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{
    Component, Damage, FaultCase, WhatIfResult, has_lasting_damage, worst_damage_and_outage,
};

/// Maximum length of advice in a summary, in bytes. Longer advice holds commands, and is shown only with its
/// replay.
const MAX_ADVICE_LENGTH: usize = 160;

/// Whether the cluster survives every fault of a component, from the best result to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Survival {
    /// The cluster survives: `what-if` answers `yes` or `yes-if`.
    Yes,
    Unknown,
    /// The cluster seems to survive, but a service is Online with a wrong configuration.
    Wrong,
    No,
}

/// The reasons why a sweep that finds no lasting damage does not prove that the cluster survives.
pub(super) struct SweepGaps {
    /// Whether every result is uncertain, because it depends on missing facts, the search is incomplete, or
    /// the cluster has no quorum from the start.
    pub(super) affects_all_roles: bool,
    /// The roles whose failover can go wrong in a way that only `what-if` detects.
    pub(super) unverified_roles: BTreeSet<GroupId>,
}

impl SweepGaps {
    /// Decides whether the cluster survives a component's failure, from the sweep and from the verdicts of
    /// the faults that were replayed.
    pub(super) fn judge_survival(&self, part: &Component<'_>) -> Survival {
        let verdict = |case: &FaultCase<'_>| case.replay.as_ref().map(|replayed| replayed.assessment.verdict);
        let is_open = part.cases.iter().any(|case| verdict(case) == Some(Verdict::Unknown));
        let lacks_evidence = part.kind.is_server_or_site()
            && part.worst_replay().is_none()
            && part.role_damage.keys().any(|role| self.unverified_roles.contains(role));
        let case_survival = |case: &FaultCase<'_>| {
            let no = if worst_damage_and_outage(&case.role_damage).0 == Some(Damage::Wrong) {
                Survival::Wrong
            } else {
                Survival::No
            };
            match (verdict(case), has_lasting_damage(&case.role_damage)) {
                (Some(Verdict::No), _) => no,
                _ if self.affects_all_roles || is_open => Survival::Unknown,
                // The replay ends well, so the sweep has found a worse moment for the fault.
                (Some(_), true) => Survival::Unknown,
                (None, true) => no,
                (_, false) if lacks_evidence => Survival::Unknown,
                (_, false) => Survival::Yes,
            }
        };
        part.cases.iter().map(case_survival).max().unwrap_or(Survival::Unknown)
    }
}

impl Component<'_> {
    /// Returns the component's first replay with the worst verdict.
    pub(super) fn worst_replay(&self) -> Option<&WhatIfResult> {
        let replays = self.cases.iter().filter_map(|case| case.replay.as_ref());
        replays.rev().max_by_key(|replayed| replayed.assessment.verdict.max(Verdict::YesIf))
    }

    /// Returns the first advice of `what-if` if the component's failure leaves a role offline, unless that
    /// advice is long.
    pub(super) fn first_advice(&self) -> Option<String> {
        let ends_badly = |replayed: &&WhatIfResult| replayed.assessment.effects.is_offline();
        let first = self.worst_replay().filter(ends_badly)?.replay.answer.to_do.first()?;
        (first.len() <= MAX_ADVICE_LENGTH).then(|| first.clone())
    }
}
