//! Finds the unread facts on which a fix rests, by simulating it with each of their other values.

use std::cmp::Reverse;

use super::defaults::{Judge, Odds, Variant, try_other_values};
use super::follow::follow_calls;
use super::repair::CallChainFix;
use crate::delegation::mode::KdcMode;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// A fact that the estate leaves out, and that must have its default for a fix to work.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct FixPremise {
    pub owner: FactOwner,
    pub fact: ChainFact,
    /// The odds of the likeliest value with which the fix fails.
    pub odds: Odds,
}

pub(super) fn find_premises(fix: &CallChainFix, placement: &RolePlacement, mode: KdcMode) -> Vec<FixPremise> {
    let mut search = Search { fix, placement, mode, found: Vec::new() };
    try_other_values(&fix.fixed_route, placement, mode, &fix.outcome_after_fix, &mut search);
    search.found.sort_by_key(|premise| Reverse(premise.odds));
    search.found
}

struct Search<'a> {
    fix: &'a CallChainFix,
    placement: &'a RolePlacement,
    mode: KdcMode,
    found: Vec<FixPremise>,
}

impl Judge for Search<'_> {
    fn is_settled(&self, owner: &FactOwner, fact: ChainFact, odds: Odds) -> bool {
        odds == Odds::Remote
            || self
                .found
                .iter()
                .any(|known| known.fact == fact && known.owner == *owner && known.odds >= odds)
    }

    fn judge(&mut self, Variant { owner, fact, odds, mut route, outcome }: Variant) {
        let promised = self.fix.outcome_after_fix.verdict;
        if outcome.verdict == promised {
            return;
        }
        // What the fix sets does not depend on the value before it.
        self.fix.changes.iter().for_each(|change| change.apply(&mut route));
        if follow_calls(&route, self.placement, self.mode).verdict != promised {
            self.found.retain(|known| known.fact != fact || known.owner != owner);
            self.found.push(FixPremise { owner, fact, odds });
        }
    }
}
