//! The recovery that `what-if` prints for a single fault, as far as the table of a report needs it.

use std::collections::BTreeSet;

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::verb::{Action, StartKind};
use callboard_sim::verdict::recovery::Way;
use callboard_sim::verdict::trial::{Pace, Trial};
use callboard_sim::verdict::{Assessment, AssessmentOptions, Verdict};

use super::recovery::WaysOut;

/// The work budget for the faults without a replay, each of which costs nodes times resources.
const SEARCH_BUDGET: usize = 20_000;
const MIN_SEARCHES: usize = 2;

/// The harshest step of the best recovery that works while the lost part stays lost, from the mildest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyStep {
    /// A start, a resume or a setting; also where no recovery was searched for.
    Other,
    Failover(NodeId),
    /// Something must be fixed before a node can take over.
    Fix,
    ForcedQuorum(NodeId),
    /// It can lose data.
    ForcedFailover(NodeId),
    /// No recovery works without the lost part.
    BringBack,
}

impl KeyStep {
    fn of(ways_out: &WaysOut) -> KeyStep {
        let Some(recovery) = ways_out.recovery.as_ref().filter(|one| !one.ways.is_empty()) else {
            return KeyStep::Other;
        };
        // A later way of this kind is listed only if it brings back further roles.
        let with_survivors = recovery.ways.iter().filter(|way| !way.path.needs_repair());
        with_survivors.map(KeyStep::of_way).max().unwrap_or(KeyStep::BringBack)
    }

    fn of_way(way: &Way) -> KeyStep {
        let of_action = |action: &Action| match *action {
            Action::Failover { to: Some(node), allow_data_loss: true, .. } if way.loses_data => {
                KeyStep::ForcedFailover(node)
            }
            Action::Failover { to: Some(node), .. } | Action::Move { to: Some(node), .. } => {
                KeyStep::Failover(node)
            }
            Action::NodeStart { node, how: StartKind::ForceQuorum } => KeyStep::ForcedQuorum(node),
            _ => KeyStep::Other,
        };
        let fix = way.path.steps.iter().any(|step| step.fix.is_some()).then_some(KeyStep::Fix);
        way.path.actions().map(of_action).chain(fix).max().unwrap_or(KeyStep::Other)
    }
}

/// The best recovery from one fault, with the roles that it leaves offline while the lost part stays lost.
#[derive(Clone)]
pub(super) struct BestRecovery {
    pub(super) step: KeyStep,
    pub(super) left_offline: BTreeSet<GroupId>,
}

impl BestRecovery {
    fn of(ways_out: &WaysOut) -> BestRecovery {
        let ways = || ways_out.recovery.iter().flat_map(|one| &one.ways);
        let mut left_offline = BTreeSet::from_iter(ways().flat_map(|way| &way.restores).copied());
        left_offline.extend(ways_out.recovery.iter().flat_map(|one| &one.unrestored));
        for role in ways().filter(|way| !way.path.needs_repair()).flat_map(|way| &way.restores) {
            left_offline.remove(role);
        }
        BestRecovery { step: KeyStep::of(ways_out), left_offline }
    }
}

pub struct FaultRecoveries<'a> {
    estate: &'a Estate,
    accepted_outages: &'a [GroupId],
    known: Vec<(Action, BestRecovery)>,
    searches_left: usize,
}

impl<'a> FaultRecoveries<'a> {
    pub fn new(estate: &'a Estate, accepted_outages: &'a [GroupId]) -> Self {
        let size = (estate.cluster.nodes.len() * estate.resources.len()).max(1);
        FaultRecoveries {
            estate,
            accepted_outages,
            known: Vec::new(),
            searches_left: (SEARCH_BUDGET / size).max(MIN_SEARCHES),
        }
    }

    /// Keeps the result of a what-if of one fault.
    pub fn record(&mut self, what_if: &WhatIfSequence, ways_out: &WaysOut) {
        if let [only] = &what_if.scenario.script[..] {
            self.known.push((only.action.clone(), BestRecovery::of(ways_out)));
        }
    }

    pub(super) fn best(&mut self, fault: &Action) -> BestRecovery {
        if let Some((_, best)) = self.known.iter().find(|(known, _)| known == fault) {
            return best.clone();
        }
        let Some(left) = self.searches_left.checked_sub(1) else {
            return BestRecovery { step: KeyStep::Other, left_offline: BTreeSet::new() };
        };
        self.searches_left = left;
        let (trial, outcome, assessment) = self.assess(fault);
        BestRecovery::of(&WaysOut::of_what_if(trial.what_if(), &outcome, &assessment))
    }

    /// Returns the verdict of `what-if`, which counts the older outages of the roles that the fault touches.
    pub(super) fn verdict(&self, fault: &Action) -> Verdict {
        let (trial, outcome, mut assessment) = self.assess(fault);
        assessment.judge_as_answer(trial.what_if(), &outcome, self.accepted_outages);
        assessment.verdict
    }

    fn assess(&self, fault: &Action) -> (Trial, WhatIfSequenceOutcome, Assessment) {
        let mut trial = Trial::new(self.estate.clone());
        trial.set_up([fault], Pace::Together);
        let (outcome, assessment) = trial
            .assess(AssessmentOptions { roles_with_doubtful_failover: &[], skips_further_failures: true });
        (trial, outcome, assessment)
    }
}
