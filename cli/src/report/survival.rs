//! Decides whether the cluster survives the failure of a component, from the verdicts of `what-if` and the
//! result of `sweep`.

use std::collections::BTreeSet;

use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{
    FailingComponent, RoleDamageKind, SameEffectFaults, WhatIfResult, has_lasting_damage,
    worst_damage_and_outage,
};

/// Maximum length of the recovery advice in a report's summary, in bytes. Longer advice contains commands,
/// and is shown only with the failure's timeline.
const MAX_ADVICE_LENGTH: usize = 160;

/// Whether the cluster survives every fault of a component, from the best result to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Survival")]
pub(super) enum SurvivalVerdict {
    /// The cluster survives: `what-if` answers `yes` or `yes-if`.
    Yes,
    Unknown,
    /// The cluster seems to survive, but a service is Online with a wrong configuration.
    Wrong,
    No,
}

/// The reasons why the cluster may not survive a failure, although the sweep (the simulation of every single
/// fault) found no lasting damage.
pub(super) struct SweepUncertainty {
    /// Whether every result is uncertain, because it depends on missing facts, the search is incomplete, or
    /// the cluster has no quorum from the start.
    pub(super) affects_all_roles: bool,
    /// The roles whose failover can go wrong in a way that only the detailed `what-if` simulation of a fault
    /// detects.
    pub(super) roles_needing_what_if: BTreeSet<GroupId>,
}

impl SweepUncertainty {
    /// Decides whether the cluster survives a component's failure, from the sweep (the simulation of every
    /// single fault) and from the detailed `what-if` simulations of some of those faults.
    pub(super) fn judge_survival(&self, part: &FailingComponent<'_>) -> SurvivalVerdict {
        let verdict = |case: &SameEffectFaults<'_>| {
            case.what_if_result.as_ref().map(|replayed| replayed.assessment.verdict)
        };
        let is_open = part.faults_by_effect.iter().any(|case| verdict(case) == Some(Verdict::Unknown));
        let lacks_evidence = part.kind.is_server_or_site()
            && part.worst_what_if_result().is_none()
            && part.role_damage.keys().any(|role| self.roles_needing_what_if.contains(role));
        let case_survival = |case: &SameEffectFaults<'_>| {
            let no = if worst_damage_and_outage(&case.role_damage).0 == Some(RoleDamageKind::Wrong) {
                SurvivalVerdict::Wrong
            } else {
                SurvivalVerdict::No
            };
            match (verdict(case), has_lasting_damage(&case.role_damage)) {
                (Some(Verdict::No), _) => no,
                _ if self.affects_all_roles || is_open => SurvivalVerdict::Unknown,
                // The replay ends well, so the sweep has found a worse moment for the fault.
                (Some(_), true) => SurvivalVerdict::Unknown,
                (None, true) => no,
                (_, false) if lacks_evidence => SurvivalVerdict::Unknown,
                (_, false) => SurvivalVerdict::Yes,
            }
        };
        part.faults_by_effect.iter().map(case_survival).max().unwrap_or(SurvivalVerdict::Unknown)
    }
}

impl FailingComponent<'_> {
    /// Returns the `what-if` result with the worst verdict among the component's faults; the first if several
    /// tie.
    pub(super) fn worst_what_if_result(&self) -> Option<&WhatIfResult> {
        let replays = self.faults_by_effect.iter().filter_map(|case| case.what_if_result.as_ref());
        replays.rev().max_by_key(|replayed| replayed.assessment.verdict.max(Verdict::YesUnlessAnotherFailure))
    }

    /// Returns the first recovery advice from the `what-if` simulation if the component's failure leaves a
    /// role offline; `None` if that advice is too long for a summary.
    pub(super) fn first_recovery_advice(&self) -> Option<String> {
        let ends_badly = |replayed: &&WhatIfResult| replayed.assessment.effects.is_anything_offline();
        let first = self.worst_what_if_result().filter(ends_badly)?.timeline.answer.to_do.first()?;
        (first.len() <= MAX_ADVICE_LENGTH).then(|| first.clone())
    }
}
