//! Decides whether the second of two inputs is better or worse than the first.

use super::causes::CauseChanges;
use super::summary::ComparisonSummary;
use crate::checkup::causes::Weight;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DiffVerdict {
    Worse,
    PartlyWorse,
    Better,
    Neither,
    /// The second has a fault that was not checked in the first.
    MayBeWorse,
    /// The second looks better, but lacks facts that the first has.
    MayBeBetter,
    /// A takeover is in doubt only in the second.
    InDoubt,
}

impl DiffVerdict {
    /// `causes` is `None` for runs, and for estates without a cluster.
    pub fn of(
        summary: &ComparisonSummary,
        causes: Option<&CauseChanges>,
        has_worse_chain: bool,
    ) -> DiffVerdict {
        let ends_worse = summary.worse_case_count > 0 || has_worse_chain;
        let ends_better = summary.better_case_count > 0;
        let Some(causes @ CauseChanges { before, after, .. }) = causes else {
            return DiffVerdict::certain(ends_worse, ends_better);
        };
        let looks_better = ends_better || causes.has_repair();
        if ends_worse || after.own.has_harm() || !causes.lost_coordinators.is_empty() {
            DiffVerdict::certain(true, looks_better && !causes.knows_less())
        } else if after.unread_in_other.has_harm() {
            DiffVerdict::MayBeWorse
        } else if looks_better && causes.knows_less() || before.unread_in_other.has_harm() {
            DiffVerdict::MayBeBetter
        } else if after.own.gravest_objection() == Weight::Doubt {
            DiffVerdict::InDoubt
        } else {
            DiffVerdict::certain(false, looks_better)
        }
    }

    fn certain(is_worse: bool, is_better: bool) -> DiffVerdict {
        match (is_worse, is_better) {
            (true, true) => DiffVerdict::PartlyWorse,
            (true, false) => DiffVerdict::Worse,
            (false, true) => DiffVerdict::Better,
            (false, false) => DiffVerdict::Neither,
        }
    }
}

impl CauseChanges {
    /// The end of a lesser objection counts only if none as grave has come.
    pub(super) fn has_repair(&self) -> bool {
        let fixed = &self.before.own;
        fixed.has_harm()
            || fixed
                .objections
                .iter()
                .any(|one| one.is_fault() && one.weight() > self.after.own.gravest_objection())
    }

    /// Returns whether the second estate lacks facts that could make it look better than it is.
    pub fn knows_less(&self) -> bool {
        // A finding also ends when the collector could not read the part that showed it.
        self.before.knowledge.has_more_facts()
            || self.has_unread_objects
            || self.before.unread_in_other.has_harm()
            || self.has_repair() && !self.after.knowledge.import_warnings.is_empty()
    }
}
