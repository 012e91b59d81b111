//! Decides whether a cluster survives the failure of each of its components.
//!
//! A sweep finds the harm of every single fault, but sees only outages and configurations. A what-if also
//! sees clients, data and missing facts, but costs too much to run for all. So the worst faults are replayed
//! as what-ifs, and a fault without a replay is `Unknown` wherever a replay could have found more.

mod components;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

pub use self::components::{
    Case, Component, ComponentKind, DamageByRole, Replay, RoleDamage, has_lasting_damage, is_power_loss,
    worst_damage_and_outage,
};
use super::trial::{Harm, Pace, Trial};
use super::{Assessment, AssessmentOptions, SweepUncertainty, Verdict, lacks_quorum};
use crate::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use crate::decisions::{served, ssis};
use crate::model::estate::Estate;
use crate::model::ids::GroupId;
use crate::model::scenario::Scenario;
use crate::sweep::{Exploration, Settings, explore};
use crate::world::World;

/// The most faults for which each of several interchangeable components is simulated, rather than one for
/// all, so that each gets its own result.
const MAX_UNFOLDED_FAULTS: usize = 1_500;
/// The work budget for all replays, each of which costs nodes times resources. With it they take about as
/// long as the sweep.
const REPLAY_BUDGET: usize = 40_000;
const MIN_REPLAYS: usize = 6;
const MAX_REPLAYS: usize = 28;
/// The most cases that get a what-if, with or without a replay, while facts are missing.
const MAX_WHAT_IFS: usize = 96;

/// Whether the cluster survives every fault of a component, from the best result to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Survives {
    /// A what-if answers `yes` or `yes-if`.
    Yes,
    /// A fact, a random choice or something that was not simulated decides.
    Unknown,
    /// It seems so, but a service is Online with a wrong configuration.
    Wrong,
    /// Clients lose a service or data.
    No,
}

/// A finished sweep, on which a [`Survival`] is based.
#[derive(Clone, Copy)]
pub struct Swept<'a> {
    /// The estate, with the faults as its script.
    pub faults: &'a Scenario,
    /// The depth and limits of the search.
    pub settings: &'a Settings,
    /// The result of the search.
    pub found: &'a Exploration,
    /// The missing facts on which that result depends.
    pub evidence: &'a SweepUncertainty,
}

/// The verdict on the failure of each component. `T` is what the caller keeps of a replay.
pub struct Survival<'a, T> {
    /// The components by kind, and within a kind the one with the worst effect first.
    pub components: Vec<Component<'a, T>>,
    /// Whether every single fault was simulated.
    pub is_complete: bool,
    /// Whether the sweep alone proves nothing: facts are missing, the search is incomplete, or the cluster has
    /// no quorum from the start.
    pub is_uncertain: bool,
}

impl<'a, T> Survival<'a, T> {
    /// Judges each component. `suspects` are the roles that may not work on another node, whatever the
    /// simulation shows. `keep` is called for each replay.
    pub fn judge(
        swept: Swept<'a>,
        suspects: &[GroupId],
        stop: &AtomicBool,
        keep: impl FnMut(&WhatIfSequence, &WhatIfSequenceOutcome, &Assessment) -> T,
    ) -> Self {
        let (estate, found) = (&swept.faults.estate, swept.single_faults(stop));
        let mut components = components::group(swept.faults, &found);
        let lacks_facts = swept.evidence.decisive_unknown_settings().next().is_some();
        let is_unsound = !found.is_complete() || lacks_quorum(estate);
        replay_worst_faults(estate, &mut components, suspects, lacks_facts && !is_unsound, keep);
        let delicate = roles_needing_replay(estate, suspects);
        for component in &mut components {
            let lacks_replay = component.kind.is_server_or_site()
                && component.worst_replay().is_none()
                && component.damage.keys().any(|role| delicate.contains(role));
            let cases: Vec<_> = component
                .cases
                .iter()
                .map(|case| (worst_damage_and_outage(&case.damage).0, case.verdict))
                .collect();
            // A what-if tries the missing facts itself, so they leave only the cases without one in doubt.
            // Of merged components, only the first has cases.
            let is_untried = component.names.len() > 1 || cases.iter().any(|(_, verdict)| verdict.is_none());
            let is_uncertain = is_unsound || lacks_facts && is_untried;
            component.survives = decide(&cases, is_uncertain, lacks_replay);
        }
        let is_uncertain = lacks_facts || is_unsound;
        Survival { components, is_complete: found.is_complete(), is_uncertain }
    }
}

impl<'a> Swept<'a> {
    /// Returns the result of each single fault. The sweep is repeated if it simulated only one of several
    /// interchangeable components, or if sequences of faults made it incomplete.
    fn single_faults(self, stop: &AtomicBool) -> Cow<'a, Exploration> {
        let unfolds = self.found.folded > 0 && self.faults.script.len() <= MAX_UNFOLDED_FAULTS;
        if !unfolds && (self.settings.faults == 1 || self.found.is_complete()) {
            return Cow::Borrowed(self.found);
        }
        Cow::Owned(explore(
            self.faults,
            &Settings { faults: 1, fold: !unfolds, ..self.settings.clone() },
            stop,
        ))
    }
}

/// Decides about one component, from the harm that the sweep found for each of its cases and the verdict of
/// the case's replay.
fn decide(cases: &[(Option<Harm>, Option<Verdict>)], is_uncertain: bool, lacks_replay: bool) -> Survives {
    let is_open = is_uncertain || cases.iter().any(|(_, verdict)| *verdict == Some(Verdict::Unknown));
    let of_case = |&(harm, verdict): &(Option<Harm>, Option<Verdict>)| {
        let no = if harm == Some(Harm::WrongConfiguration) { Survives::Wrong } else { Survives::No };
        match (verdict, harm.is_some_and(Harm::lasts)) {
            // A replay has tried the missing facts itself, so its `no` stands.
            (Some(Verdict::No), _) => no,
            _ if is_open => Survives::Unknown,
            // The replay ends well, so the sweep has found a worse moment for the fault.
            (Some(_), true) => Survives::Unknown,
            (None, true) => no,
            (_, false) if lacks_replay => Survives::Unknown,
            (_, false) => Survives::Yes,
        }
    };
    cases.iter().map(of_case).max().unwrap_or(Survives::Unknown)
}

/// Returns the roles whose failover can go wrong in a way that a sweep does not see.
fn roles_needing_replay(estate: &Estate, suspects: &[GroupId]) -> BTreeSet<GroupId> {
    let world = World::new(&Scenario::without_script(estate.clone()));
    let ssis = estate.intended.iter().map(|intended| intended.resource).filter(|one| {
        !estate.clients.is_empty() || ssis::missing_information_on_any_owner(estate, &world, *one).is_some()
    });
    let with_gaps = (estate.availability_groups.iter())
        .filter(|group| group.server_objects.iter().any(|object| object.is_needed))
        .map(|group| group.resource);
    ssis.chain(with_gaps)
        .chain(served::names_of_unclustered_ssis(estate))
        .chain(estate.availability_groups_with_unknown_owners.iter().copied())
        .map(|one| estate.resources[one].group)
        .chain(estate.call_graph.service_roles())
        .chain(super::doubts::roles(estate))
        .chain(suspects.iter().copied())
        .collect()
}

/// Replays as many cases as the budget allows. With `lacks_facts`, further cases get only a verdict.
fn replay_worst_faults<T>(
    estate: &Estate,
    components: &mut [Component<'_, T>],
    suspects: &[GroupId],
    lacks_facts: bool,
    mut keep: impl FnMut(&WhatIfSequence, &WhatIfSequenceOutcome, &Assessment) -> T,
) {
    let mut candidates = Vec::new();
    for of_kind in components.chunk_by_mut(|a, b| a.kind == b.kind) {
        for (rank, component) in of_kind.iter_mut().enumerate() {
            // The turn of the first case, and the distance to the next. Servers get three replays for each of
            // another kind, and the other kinds get a second case only when all have had their first.
            let (first, step) =
                match (component.kind.is_server_or_site(), has_lasting_damage(&component.damage)) {
                    (true, _) => (rank / 3, 2),
                    (false, true) => (rank, MAX_REPLAYS),
                    (false, false) => (rank + 3, MAX_REPLAYS),
                };
            candidates.extend((first..).step_by(step).zip(&mut component.cases));
        }
    }
    candidates.sort_by_key(|(turn, _)| *turn);
    let size = (estate.cluster.nodes.len() * estate.resources.len()).max(1);
    let replays = (REPLAY_BUDGET / size).clamp(MIN_REPLAYS, MAX_REPLAYS);
    candidates.truncate(if lacks_facts {
        (REPLAY_BUDGET / size).clamp(replays, MAX_WHAT_IFS)
    } else {
        replays
    });
    let mut trial = Trial::new(estate.clone());
    for (number, (_, case)) in (1..).zip(candidates) {
        trial.set_up([case.fault], Pace::Together);
        let is_shown = number <= replays;
        let (simulated, assessment) = trial.assess(AssessmentOptions {
            roles_with_doubtful_failover: suspects,
            skips_further_failures: !is_shown,
        });
        case.verdict = Some(assessment.verdict);
        if is_shown {
            let kept = keep(trial.what_if(), &simulated, &assessment);
            case.replay = Some(Replay { number, assessment, kept });
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    const OUTAGE: Option<Harm> = Some(Harm::Outage);
    const OFFLINE: Option<Harm> = Some(Harm::Offline);

    #[test]
    fn yes_needs_evidence() {
        assert_eq!(decide(&[(OUTAGE, None)], false, false), Survives::Yes);
        assert_eq!(decide(&[(OUTAGE, Some(Verdict::YesUnlessAnotherFailure))], false, false), Survives::Yes);
        assert_eq!(decide(&[(OUTAGE, None)], false, true), Survives::Unknown);
        assert_eq!(decide(&[(None, Some(Verdict::Yes))], true, false), Survives::Unknown);
        assert_eq!(decide(&[], false, false), Survives::Unknown);
    }

    #[test]
    fn only_a_replay_makes_harm_certain_while_facts_are_missing() {
        assert_eq!(decide(&[(OFFLINE, None)], false, false), Survives::No);
        assert_eq!(decide(&[(OFFLINE, None)], true, false), Survives::Unknown);
        assert_eq!(decide(&[(OFFLINE, Some(Verdict::No))], true, false), Survives::No);
        assert_eq!(
            decide(&[(OFFLINE, None), (OUTAGE, Some(Verdict::Unknown))], false, false),
            Survives::Unknown
        );
    }

    #[test]
    fn harm_that_only_one_of_sweep_and_replay_sees_is_not_dropped() {
        assert_eq!(decide(&[(OFFLINE, Some(Verdict::Yes))], false, false), Survives::Unknown);
        assert_eq!(decide(&[(OUTAGE, Some(Verdict::No))], false, false), Survives::No);
    }

    #[test]
    fn the_worst_case_decides() {
        let wrong = (Some(Harm::WrongConfiguration), Some(Verdict::No));
        assert_eq!(decide(&[(OUTAGE, None), wrong], false, false), Survives::Wrong);
        assert_eq!(decide(&[wrong, (OFFLINE, None)], false, false), Survives::No);
    }
}
