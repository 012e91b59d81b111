//! Tells three kinds of bad news apart: what is broken now, mistakes, and limits of the design.
//!
//! A cluster is built to survive the loss of any one node or of the witness, the loss of a site that a role
//! can leave by itself, and whatever its promises state. These are tried on the cluster as it is once
//! everything that is broken has been repaired, so that a node in maintenance does not pass for a mistake.

mod defects;
mod gaps;
#[doc(hidden)]
pub mod grid;
mod intent;
mod losses;
mod promises;
mod targets;

use std::sync::atomic::AtomicBool;

pub use self::defects::{cannot_commit, find_defects};
pub use self::gaps::{IncompleteReplica, intended_partner};
pub use self::intent::{Intent, is_built_to_survive, is_meant_for_one_node};
pub use self::losses::{Consequence, Doubt, Loss, lost_nodes};
pub use self::promises::{Breach, PromiseResults};
pub use self::targets::UnfitTarget;
use super::HarmKind;
use super::survival::Swept;
use super::trial::Trial;
use crate::impact::readiness::Objection;
use crate::model::estate::Estate;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;
pub use crate::working::{Defect, Urgency};

/// The state of a cluster, and the results of the failures that it should survive.
#[derive(Debug, Clone)]
pub struct Diagnosis {
    /// The things that are wrong before any further failure.
    pub defects: Vec<Defect>,
    /// The states that were not read, each of which can hide a defect.
    pub unread_states: Vec<UnknownFact>,
    /// The loss of each node, the witness and each site, once the defects are repaired.
    pub losses: Vec<Loss>,
    /// The same losses in the stated state; `None` if that makes no difference.
    losses_before_repair: Option<Vec<Loss>>,
    /// The results of the promises, once the defects are repaired.
    pub promises: PromiseResults,
    /// The nodes and replicas that could not take over, once the defects are repaired.
    pub unfit_targets: Vec<UnfitTarget>,
}

/// Results about the stated state that need not be simulated again.
#[derive(Clone, Copy, Default)]
pub struct Known<'a> {
    /// The faults that the cluster is known to survive.
    pub survived: &'a [&'a Action],
    /// A sweep of all faults.
    pub swept: Option<Swept<'a>>,
    /// Whether promises are tried with single faults only. Pairs can take half a minute.
    pub is_quick: bool,
}

/// A cluster as it is once its nodes, witness and replicas are repaired.
pub struct Repaired(Trial);

impl Repaired {
    /// Repairs an estate; `None` if it needs no repair.
    pub fn of(estate: &Estate) -> Option<Repaired> {
        Some(Repaired(Trial::new(defects::repair(estate, &find_defects(estate))?)))
    }

    #[doc(hidden)]
    pub fn estate(&self) -> &Estate {
        self.0.estate()
    }

    /// Returns whether a fault does lasting harm in any random outcome.
    pub fn is_harmed_by(&mut self, fault: &Action) -> bool {
        let assessment = losses::assess(&mut self.0, std::slice::from_ref(fault), &[]);
        !losses::certain_harm(self.0.estate(), &assessment).is_empty()
    }
}

impl Diagnosis {
    /// Diagnoses an estate that has a cluster.
    pub fn new(estate: &Estate, intent: &Intent, known: Known<'_>, stop: &AtomicBool) -> Diagnosis {
        let defects = unaccepted_defects(estate, intent);
        let stated = match defects.contains(&Defect::NoQuorum) {
            true => Vec::new(),
            false => losses::try_each(estate, intent, known.survived),
        };
        let repaired = defects::repair(estate, &defects);
        let sound = repaired.as_ref().unwrap_or(estate);
        let promises = match (&repaired, known.swept) {
            (None, Some(swept)) => PromiseResults::from_sweep(swept),
            _ => PromiseResults::test(sound, &intent.suspects, known.is_quick, stop),
        };
        let mut unfit_targets = targets::find(sound);
        let (losses, losses_before_repair) = match repaired {
            Some(repaired) => (losses::try_each(&repaired, intent, &[]), Some(stated)),
            None => (stated, None),
        };
        // Refused clients are one problem, on however many nodes.
        let mut kinds = losses.iter().flat_map(|loss| &loss.consequences).map(|one| one.kind);
        if intent.accepts_refusals
            || kinds.any(|kind| matches!(kind, HarmKind::ChainBreaks | HarmKind::ClientRefused))
        {
            unfit_targets.retain(|one| !refuses_clients(one));
        }
        let unread_states = defects::unread_states(estate);
        Diagnosis { defects, unread_states, losses, losses_before_repair, promises, unfit_targets }
    }

    /// Diagnoses an estate without trying any failure, which a cluster of any size can afford.
    pub fn without_failures(estate: &Estate, intent: &Intent) -> Diagnosis {
        let defects = unaccepted_defects(estate, intent);
        let mut unfit_targets = targets::find(defects::repair(estate, &defects).as_ref().unwrap_or(estate));
        unfit_targets.retain(|one| !(intent.accepts_refusals && refuses_clients(one)));
        Diagnosis {
            defects,
            unread_states: defects::unread_states(estate),
            losses: Vec::new(),
            losses_before_repair: None,
            promises: PromiseResults::default(),
            unfit_targets,
        }
    }

    /// Returns the losses in the stated state. What is already down is left out.
    pub fn losses_now(&self) -> &[Loss] {
        self.losses_before_repair.as_ref().unwrap_or(&self.losses)
    }

    /// Returns the loss by this fault, once the defects are repaired.
    pub fn loss(&self, fault: &Action) -> Option<&Loss> {
        self.losses.iter().find(|loss| loss.fault == *fault)
    }

    /// Returns the losses that do more harm now than once the defects are repaired.
    pub fn exposed(&self) -> impl Iterator<Item = &Loss> {
        self.losses_before_repair
            .iter()
            .flatten()
            .filter(|now| self.loss(&now.fault).is_none_or(|repaired| now.harms_more_than(repaired)))
    }

    /// Returns the losses that are survived once the defects are repaired, and that an unread fact decides
    /// until then.
    pub fn endangered(&self) -> impl Iterator<Item = &Loss> {
        let open = self.losses_before_repair.iter().flatten().filter(|now| now.consequences.is_empty());
        open.filter(|now| now.doubt.is_some() && self.loss(&now.fault).is_some_and(Loss::is_survived))
    }

    /// Returns whether any loss or promise ends worse than in `other`, whose estate has the same objects.
    pub fn is_worse_than(&self, other: &Diagnosis) -> bool {
        let after = self.losses.iter().chain(self.losses_now());
        let mut pairs = after.zip(other.losses.iter().chain(other.losses_now()));
        self.defects.iter().any(|defect| !other.defects.contains(defect))
            || pairs.any(|(after, before)| {
                after.harms_more_than(before) || before.is_survived() && !after.is_survived()
            })
            || self.promises.breaches.iter().any(|breach| !other.promises.is_broken(breach.promise))
    }
}

fn unaccepted_defects(estate: &Estate, intent: &Intent) -> Vec<Defect> {
    let mut defects = find_defects(estate);
    // A lockout is diagnosed as an `IncompleteReplica`, because one cure supplies all that a replica lacks.
    defects.retain(|defect| !matches!(defect, Defect::LockedOut(..)));
    defects.retain(|defect| !(intent.accepts_refusals && matches!(defect, Defect::BrokenChains(_))));
    defects
}

fn refuses_clients(target: &UnfitTarget) -> bool {
    target.objection == Some(Objection::ClientsRefused)
}
