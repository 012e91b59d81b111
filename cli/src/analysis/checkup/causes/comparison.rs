//! The one comparison of the causes of a cluster at two times, for `report --since` and `diff`.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::flaw::FlawKind;

/// The causes of a cluster at one time, each with whether it does harm already.
#[derive(Default)]
pub(crate) struct CauseSet {
    pub(crate) shown: BTreeMap<CauseId, bool>,
    /// Those of an earlier time that are not known to be fixed.
    pub(crate) unconfirmed: BTreeMap<CauseId, bool>,
    /// What those that are shown explain or would hide.
    pub(crate) masked: BTreeSet<CauseId>,
}

impl CauseSet {
    /// Returns whether a cause could be there without showing.
    pub(crate) fn hides(&self, id: &CauseId) -> bool {
        self.masks(id) || self.hides_server_of(id)
    }

    /// The code of a rule alone stands for all that the rule could find.
    fn masks(&self, id: &CauseId) -> bool {
        self.masked.contains(id)
            || matches!(id.kind, CauseKind::Rule(_)) && self.masked.contains(&CauseId::new(id.kind))
    }

    /// A node that is down, a replica that is cut off and a service that is missing tell nothing about their details.
    fn hides_server_of(&self, id: &CauseId) -> bool {
        let host = id.server.split('\\').next().unwrap_or_default();
        let whole = id.clone().about("");
        let is_cut_off = id.kind == CauseKind::NotSynchronizing
            && (self.shown.contains_key(&whole) || self.masked.contains(&whole));
        let service = CauseId { kind: CauseKind::Flaw(FlawKind::ServiceMissing), ..id.clone() };
        let is_local = matches!(id.kind, CauseKind::Flaw(_) | CauseKind::NotSynchronizing);
        is_cut_off
            || is_local
                && (self.shown.contains_key(&CauseId::new(CauseKind::NodeDown).on(host))
                    || self.shown.contains_key(&service))
    }
}

pub(crate) struct Comparison<'a> {
    earlier: &'a CauseSet,
    later: &'a CauseSet,
    /// Whether the worst cause that has ended did harm already; `None` if none has ended.
    ended: Option<bool>,
}

impl<'a> Comparison<'a> {
    pub(crate) fn new(earlier: &'a CauseSet, later: &'a CauseSet) -> Comparison<'a> {
        let ended = earlier.shown.iter().filter(|(id, was_broken)| later.shown.get(*id) < Some(*was_broken));
        Comparison { earlier, later, ended: ended.map(|(_, was_broken)| *was_broken).max() }
    }

    /// Returns whether a cause of the later time has come since, or has turned into an outage.
    pub(crate) fn is_new(&self, id: &CauseId) -> bool {
        let is_broken = self.later.shown.get(id).copied();
        let was_broken = self.earlier.shown.get(id).or(self.earlier.unconfirmed.get(id)).copied();
        // Only a repair uncovers something, and only that of an outage uncovers another. But any can let a service
        // start, which then meets the errors that were known.
        let is_known_error = was_broken.is_some() && matches!(id.kind, CauseKind::Rule(_));
        let is_repaired = self.ended >= is_broken || is_known_error && self.ended.is_some();
        let is_uncovered = is_repaired && (self.earlier.masks(id) || self.was_cut_off(id));
        was_broken < is_broken && !is_uncovered
    }

    /// No database of a replica synchronizes while the whole of it does not.
    fn was_cut_off(&self, id: &CauseId) -> bool {
        id.kind == CauseKind::NotSynchronizing && self.earlier.hides_server_of(id)
    }

    /// Returns whether a cause of the earlier time neither shows nor is hidden. It is fixed if `Evidence` agrees.
    pub(crate) fn is_gone(&self, id: &CauseId) -> bool {
        let is_part =
            |other: &CauseId| (other.kind, &other.object, &other.server) == (id.kind, &id.object, &id.server);
        let remains_in_part = id.kind == CauseKind::NotSynchronizing
            && id.item.is_empty()
            && self.later.shown.keys().any(is_part);
        !self.later.shown.contains_key(id) && !self.later.hides(id) && !remains_in_part
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use CauseKind::{Lag, ManualFailover, NotSynchronizing, Outage, Quorum};

    fn id(kind: CauseKind) -> CauseId {
        CauseId::new(kind).of("Sales").on("N2")
    }

    fn set(shown: &[(CauseKind, bool)], masked: &[CauseKind]) -> CauseSet {
        CauseSet {
            shown: shown.iter().map(|(kind, is_broken)| (id(*kind), *is_broken)).collect(),
            masked: masked.iter().copied().map(id).collect(),
            ..CauseSet::default()
        }
    }

    #[test]
    fn a_mistake_that_breaks_is_new_but_not_the_reverse() {
        let [mistake, outage] = [false, true].map(|is_broken| set(&[(Quorum, is_broken)], &[]));
        assert!(Comparison::new(&mistake, &outage).is_new(&id(Quorum)));
        assert!(!Comparison::new(&outage, &mistake).is_new(&id(Quorum)));
    }

    #[test]
    fn what_is_masked_is_neither_fixed_nor_new() {
        let lag = set(&[(Lag, true)], &[]);
        let suspended = set(&[(NotSynchronizing, true)], &[Lag]);
        assert!(Comparison::new(&lag, &suspended).is_new(&id(NotSynchronizing)));
        assert!(!Comparison::new(&lag, &suspended).is_gone(&id(Lag)));
        assert!(!Comparison::new(&suspended, &lag).is_new(&id(Lag)));
        assert!(Comparison::new(&suspended, &lag).is_gone(&id(NotSynchronizing)));
    }

    #[test]
    fn what_shows_although_nothing_was_repaired_was_not_masked() {
        let earlier = set(&[(ManualFailover, false)], &[Outage]);
        let later = set(&[(ManualFailover, false), (Outage, false)], &[]);
        assert!(Comparison::new(&earlier, &later).is_new(&id(Outage)));
    }
}
