//! Tells three kinds of bad news apart: what is broken now, mistakes, and limits of the design.
//!
//! A cluster is built to survive the loss of any one node or of the witness, the loss of a site that a role
//! can leave by itself, and whatever its promises state. These are tried on the cluster as it is once
//! everything that is broken has been repaired, so that a node in maintenance does not pass for a mistake.

mod defects;
mod intent;
mod losses;
mod promises;

use std::sync::atomic::AtomicBool;

pub use self::defects::{Defect, find_defects};
pub use self::intent::{Intent, is_built_to_survive};
pub use self::losses::{Consequence, Damage, Doubt, Loss, lost_nodes};
pub use self::promises::{Breach, PromiseResults};
use super::survival::Swept;
use crate::model::estate::Estate;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;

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
}

/// Results about the stated state that need not be simulated again.
#[derive(Clone, Copy, Default)]
pub struct Known<'a> {
    /// The faults that the cluster is known to survive.
    pub survived: &'a [&'a Action],
    /// A sweep of all faults.
    pub swept: Option<Swept<'a>>,
}

impl Diagnosis {
    /// Diagnoses an estate that has a cluster.
    pub fn new(estate: &Estate, intent: &Intent, known: Known<'_>, stop: &AtomicBool) -> Diagnosis {
        let mut defects = find_defects(estate);
        defects.retain(|defect| !(intent.accepts_refusals && matches!(defect, Defect::BrokenChains(_))));
        let stated = match defects.contains(&Defect::NoQuorum) {
            true => Vec::new(),
            false => losses::try_each(estate, intent, known.survived),
        };
        let repaired = defects::repair(estate, &defects);
        let promises = match (&repaired, known.swept) {
            (None, Some(swept)) => PromiseResults::from_sweep(swept),
            _ => PromiseResults::test(repaired.as_ref().unwrap_or(estate), &intent.suspects, stop),
        };
        let (losses, losses_before_repair) = match repaired {
            Some(repaired) => (losses::try_each(&repaired, intent, &[]), Some(stated)),
            None => (stated, None),
        };
        let unread_states = defects::unread_states(estate);
        Diagnosis { defects, unread_states, losses, losses_before_repair, promises }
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
