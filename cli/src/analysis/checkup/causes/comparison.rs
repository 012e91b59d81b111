//! The one comparison of a cluster at two times. `diff`, `report --since`, `gate` and `apply` filter its result.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::flaw::FlawKind;

use super::{Evidence, Stage};

/// How much a cause matters, from the least to the most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// A warning that concerns no failover, or that passes by itself.
    Minor,
    /// A choice or a small difference, such as a manual replica. It makes a cluster neither worse nor better.
    Remark,
    /// It leaves a takeover open.
    Doubt,
    /// It makes a cluster worse, although `report` asks for no repair.
    Warning,
    Problem,
    /// A problem that does harm already.
    Broken,
}

impl Weight {
    pub(crate) fn of_problem(is_broken_now: bool) -> Weight {
        if is_broken_now { Weight::Broken } else { Weight::Problem }
    }
}

/// One cause as it is at one time.
#[derive(Clone)]
pub(crate) struct Fault {
    pub(crate) weight: Weight,
    pub(crate) stage: Option<Stage>,
    /// The server that has what this one lacks. The cause shows only if that was read too.
    pub(crate) source: Option<String>,
}

impl Fault {
    pub(crate) fn new(weight: Weight) -> Fault {
        Fault { weight, stage: None, source: None }
    }
}

/// All that is wrong with a cluster at one time.
#[derive(Default)]
pub(crate) struct Faults {
    pub(crate) shown: BTreeMap<CauseId, Fault>,
    /// Those of an earlier time that are not known to be fixed.
    pub(crate) unconfirmed: BTreeMap<CauseId, Fault>,
    /// What those that are shown explain or would hide.
    pub(crate) masked: BTreeSet<CauseId>,
    pub(crate) evidence: Evidence,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    /// It has come since, or has got worse.
    New,
    /// It still holds, or a repair has only uncovered it.
    Same,
    Fixed,
    /// It no longer shows, but another problem would hide it.
    Hidden,
    /// It shows at one time, and its facts were not read at the other.
    NotRead,
}

/// What has become of one cause.
pub(crate) struct Change {
    pub(crate) id: CauseId,
    pub(crate) state: State,
    /// Its weight at each time; `None` if it did not show.
    pub(crate) earlier: Option<Weight>,
    pub(crate) later: Option<Weight>,
}

impl Change {
    /// Returns whether the later time shows what the earlier one never looked for.
    pub(crate) fn is_first_read(&self) -> bool {
        self.state == State::NotRead && self.later > self.earlier
    }
}

/// Says of each cause of either time what has become of it.
pub(crate) fn compare(earlier: &Faults, later: &Faults) -> Vec<Change> {
    let weight_now = |id| later.shown.get(id).map(|fault| fault.weight);
    let ended = earlier
        .shown
        .iter()
        .filter(|(id, old)| old.weight >= Weight::Problem && weight_now(*id) < Some(old.weight));
    let times = Times { earlier, later, ended: ended.map(|(_, old)| old.weight).max() };
    let ids =
        BTreeSet::from_iter(earlier.shown.keys().chain(earlier.unconfirmed.keys()).chain(later.shown.keys()));
    let mut changes = Vec::new();
    for id in ids {
        let old = earlier.shown.get(id).or(earlier.unconfirmed.get(id));
        let old_weight = old.map(|old| old.weight);
        let state = match (old, later.shown.get(id)) {
            (Some(old), Some(new)) if old.stage.is_some() && new.stage > old.stage => State::New,
            (_, Some(new)) if Some(new.weight) > old_weight => times.judge_rise(id, old_weight, new),
            (Some(old), _) if weight_now(id) < Some(old.weight.min(Weight::Problem)) => {
                times.judge_fall(id, old)
            }
            (_, _) => State::Same,
        };
        changes.push(Change { id: id.clone(), state, earlier: old_weight, later: weight_now(id) });
    }
    changes
}

impl Faults {
    fn has_problem(&self, id: &CauseId) -> bool {
        self.shown.get(id).is_some_and(|fault| fault.weight >= Weight::Problem)
    }

    /// Returns whether some database still has the cause of a whole replica.
    fn has_part_of(&self, id: &CauseId) -> bool {
        let mut parts = self.shown.range(id..).take_while(|(other, _)| {
            (other.kind, &other.object, &other.server) == (id.kind, &id.object, &id.server)
        });
        id.kind == CauseKind::NotSynchronizing
            && id.item.is_empty()
            && parts.any(|(_, fault)| fault.weight >= Weight::Problem)
    }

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
            && (self.has_problem(&whole) || self.masked.contains(&whole));
        let service = CauseId { kind: CauseKind::Flaw(FlawKind::ServiceMissing), ..id.clone() };
        let is_local = matches!(id.kind, CauseKind::Flaw(_) | CauseKind::NotSynchronizing);
        is_cut_off
            || is_local
                && (self.has_problem(&CauseId::new(CauseKind::NodeDown).on(host))
                    || self.has_problem(&service))
    }
}

struct Times<'a> {
    earlier: &'a Faults,
    later: &'a Faults,
    /// The weight of the worst problem that has ended.
    ended: Option<Weight>,
}

impl Times<'_> {
    /// Judges a cause that weighs more than before.
    fn judge_rise(&self, id: &CauseId, old: Option<Weight>, new: &Fault) -> State {
        let was_problem = old >= Some(Weight::Problem);
        // Only a repair uncovers something, and only that of an outage uncovers another. But any can let a service
        // start, which then meets the errors that were known.
        let is_known_error = was_problem && matches!(id.kind, CauseKind::Rule(_));
        let is_repaired = self.ended >= Some(new.weight) || is_known_error && self.ended.is_some();
        // No database of a replica synchronizes while the whole of it does not.
        let was_cut_off = id.kind == CauseKind::NotSynchronizing && self.earlier.hides_server_of(id);
        if is_repaired && (self.earlier.masks(id) || was_cut_off) {
            State::Same
        } else if !was_problem && self.earlier.evidence.may_overlook(id, new, &self.later.evidence) {
            State::NotRead
        } else {
            State::New
        }
    }

    /// Judges a cause that no longer shows, or that weighs less and is no problem.
    fn judge_fall(&self, id: &CauseId, old: &Fault) -> State {
        if self.later.hides(id) {
            State::Hidden
        } else if !self.later.evidence.has_read_again(id, old, &self.earlier.evidence) {
            State::NotRead
        } else if self.later.evidence.still_holds(id) || self.later.has_part_of(id) {
            State::Same
        } else {
            State::Fixed
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use CauseKind::{Lag, ManualFailover, NotSynchronizing, Outage, Quorum};

    fn id(kind: CauseKind) -> CauseId {
        CauseId::new(kind).of("Sales").on("N2")
    }

    fn set(shown: &[(CauseKind, bool)], masked: &[CauseKind]) -> Faults {
        Faults {
            shown: shown
                .iter()
                .map(|(kind, is_broken)| (id(*kind), Fault::new(Weight::of_problem(*is_broken))))
                .collect(),
            masked: masked.iter().copied().map(id).collect(),
            evidence: Evidence::complete(),
            ..Faults::default()
        }
    }

    fn state(earlier: &Faults, later: &Faults, kind: CauseKind) -> State {
        compare(earlier, later).iter().find(|one| one.id == id(kind)).expect("one time has it").state
    }

    #[test]
    fn a_mistake_that_breaks_is_new_but_not_the_reverse() {
        let [mistake, outage] = [false, true].map(|is_broken| set(&[(Quorum, is_broken)], &[]));
        assert_eq!(state(&mistake, &outage, Quorum), State::New);
        assert_eq!(state(&outage, &mistake, Quorum), State::Same);
    }

    #[test]
    fn what_is_masked_is_neither_fixed_nor_new() {
        let lag = set(&[(Lag, true)], &[]);
        let suspended = set(&[(NotSynchronizing, true)], &[Lag]);
        assert_eq!(state(&lag, &suspended, NotSynchronizing), State::New);
        assert_eq!(state(&lag, &suspended, Lag), State::Hidden);
        assert_eq!(state(&suspended, &lag, Lag), State::Same);
        assert_eq!(state(&suspended, &lag, NotSynchronizing), State::Fixed);
    }

    #[test]
    fn what_shows_although_nothing_was_repaired_was_not_masked() {
        let earlier = set(&[(ManualFailover, false)], &[Outage]);
        let later = set(&[(ManualFailover, false), (Outage, false)], &[]);
        assert_eq!(state(&earlier, &later, Outage), State::New);
    }
}
