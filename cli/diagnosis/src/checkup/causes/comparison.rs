//! Compares the causes that a cluster shows at two times. `diff`, `report --since`, `gate` and `apply` all use this
//! result.
//!
//! The rule: a cause is New only if the earlier export would have shown it, and Fixed only if the later one would.
//! For example, N2 lagged last week. Today it is suspended, so its lag is Hidden, not Fixed. When N2 is resumed and
//! lags again, the lag is Same, not New.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::flaw::FlawKind;

use super::{Check, Evidence, Stage};

/// How much a cause matters, from the least to the most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// A warning that concerns no failover, or that passes by itself.
    Minor,
    /// A choice or a small difference, such as a manual replica. It makes a cluster neither worse nor better.
    Remark,
    /// A fact that leaves it unknown whether a node can take over.
    Doubt,
    /// A fact that makes a cluster worse, although `report` asks for no repair.
    Warning,
    /// A mistake for which `report` asks for a repair.
    Problem,
    /// A problem that does harm already.
    Broken,
}

impl Weight {
    pub fn of_problem(is_broken_now: bool) -> Weight {
        if is_broken_now { Weight::Broken } else { Weight::Problem }
    }
}

/// How serious one cause is at one time.
#[derive(Clone)]
pub struct CauseStatus {
    pub weight: Weight,
    pub stage: Option<Stage>,
    /// For a missing login or job, the server that has it. The cause shows only if both servers were read.
    pub source: Option<String>,
}

impl CauseStatus {
    pub fn new(weight: Weight) -> CauseStatus {
        CauseStatus { weight, stage: None, source: None }
    }
}

/// All causes of a cluster at one time, with what was read to find them.
#[derive(Default)]
pub struct CauseSnapshot {
    pub shown: BTreeMap<CauseId, CauseStatus>,
    /// The causes from earlier reports that do not show now, but are not known to be fixed.
    pub unconfirmed: BTreeMap<CauseId, CauseStatus>,
    /// The causes that cannot show while the shown ones last; see `masks.rs`.
    pub masked: BTreeSet<CauseId>,
    pub evidence: Evidence,
}

/// The result of comparing one cause at two times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum State {
    /// The cause has appeared since the earlier time, or has got worse.
    New,
    /// The cause still holds, or a repair has only uncovered it.
    Same,
    Fixed,
    /// The cause no longer shows, but another problem would hide it.
    Hidden,
    /// The cause shows at one time, and its facts were not read at the other.
    NotRead,
}

/// What has become of one cause.
pub struct Change {
    pub id: CauseId,
    pub state: State,
    /// Its weight at each time; `None` if it did not show.
    pub earlier: Option<Weight>,
    pub later: Option<Weight>,
}

impl Change {
    /// Returns whether the later time shows what the earlier one never looked for.
    pub fn is_first_read(&self) -> bool {
        self.state == State::NotRead && self.later > self.earlier
    }
}

/// Says of each cause of either time what has become of it.
pub fn compare(earlier: &CauseSnapshot, later: &CauseSnapshot) -> Vec<Change> {
    let weight_now = |id| later.shown.get(id).map(|status| status.weight);
    let ended = earlier
        .shown
        .iter()
        .filter(|(id, old)| old.weight >= Weight::Problem && weight_now(*id) < Some(old.weight));
    let times = Times { earlier, later, ended: ended.map(|(_, old)| old.weight).max() };
    let ids =
        BTreeSet::from_iter(earlier.shown.keys().chain(earlier.unconfirmed.keys()).chain(later.shown.keys()));

    let mut changes = Vec::new();
    for id in ids {
        let unconfirmed = earlier.unconfirmed.get(id).filter(|_| !earlier.would_show_stop_of(later, id));
        let old = earlier.shown.get(id).or(unconfirmed);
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

impl CauseSnapshot {
    /// Forgets the unconfirmed causes that show again, although the `later` export has read no more than this one. They
    /// were gone in between, and so are new.
    pub fn forget_returned(&mut self, later: &CauseSnapshot) {
        let mut unconfirmed = std::mem::take(&mut self.unconfirmed);
        unconfirmed.retain(|id, _| {
            !later.shown.contains_key(id) || self.hides(id) || !self.evidence.has_made_checks_of(id)
        });
        self.unconfirmed = unconfirmed;
    }

    fn has_problem(&self, id: &CauseId) -> bool {
        self.shown.get(id).is_some_and(|status| status.weight >= Weight::Problem)
    }

    /// Returns whether a replica that did not synchronize, for no known reason, now has a database that explains it.
    fn has_new_part_of(&self, earlier: &CauseSnapshot, id: &CauseId) -> bool {
        id.kind == CauseKind::NotSynchronizing
            && id.item.is_empty()
            && self.problems_beside(id).any(|part| part.kind == id.kind && !earlier.has_problem(part))
    }

    /// Lists the problems with data movement on the replica of a cause, other than that cause.
    fn problems_beside<'a>(&'a self, id: &'a CauseId) -> impl Iterator<Item = &'a CauseId> {
        self.shown.keys().filter(move |other| {
            matches!(other.kind, CauseKind::NotSynchronizing | CauseKind::Lag | CauseKind::Redo)
                && (&other.object, &other.server) == (&id.object, &id.server)
                && *other != id
        })
    }

    /// Returns whether a lag of the `other` time would show here, although some databases are stopped.
    ///
    /// For example, Catalog is suspended at both times. A lag is then one of Orders, which Catalog does not hide.
    fn would_show_lag_of(&self, other: &CauseSnapshot, id: &CauseId) -> bool {
        matches!(id.kind, CauseKind::Lag | CauseKind::Redo)
            && self.evidence.has_made(&Check::Lag.at_both(id))
            && self
                .problems_beside(id)
                .all(|stop| stop.kind == CauseKind::NotSynchronizing && other.has_problem(stop))
            && self.problems_beside(id).next().is_some()
    }

    /// Returns whether a stopped instance or a second primary of the `other` time would show here, although another
    /// problem has cut off its replica.
    ///
    /// For example, N2 is RESOLVING because its group has failed. That explains a disconnection, but nothing worse.
    fn would_show_stop_of(&self, other: &CauseSnapshot, id: &CauseId) -> bool {
        id.kind == CauseKind::NotSynchronizing
            && other.shown.get(id).is_some_and(|status| status.stage > Some(Stage::Disconnected))
            && self.masked.contains(id)
            && !self.lacks_server_of(id)
    }

    /// Returns whether a cause of the `later` time could have been here without showing.
    pub fn may_have_hidden(&self, later: &CauseSnapshot, id: &CauseId) -> bool {
        self.hides(id) && !self.would_show_stop_of(later, id)
    }

    /// Returns whether a cause could be there without showing.
    fn hides(&self, id: &CauseId) -> bool {
        self.masks(id) || self.hides_server_of(id)
    }

    /// Returns whether a shown problem masks this cause. A mask that names only a rule covers all findings of that
    /// rule.
    fn masks(&self, id: &CauseId) -> bool {
        self.masked.contains(id)
            || matches!(id.kind, CauseKind::Rule(_)) && self.masked.contains(&CauseId::new(id.kind))
    }

    /// Returns whether the cause's node is down, its replica is cut off, or its service is missing. Details such as a
    /// suspended database cannot be read then.
    fn hides_server_of(&self, id: &CauseId) -> bool {
        let whole = id.clone().about("");
        let is_cut_off = id.kind == CauseKind::NotSynchronizing
            && (self.has_problem(&whole) || self.masked.contains(&whole));
        let is_local = matches!(id.kind, CauseKind::Flaw(_) | CauseKind::NotSynchronizing);
        is_cut_off || is_local && self.lacks_server_of(id)
    }

    /// Returns whether the cause's node is down, or its service is missing.
    fn lacks_server_of(&self, id: &CauseId) -> bool {
        let host = id.server.split('\\').next().unwrap_or_default();
        let service = CauseId { kind: CauseKind::Flaw(FlawKind::ServiceMissing), ..id.clone() };
        self.has_problem(&CauseId::new(CauseKind::NodeDown).on(host)) || self.has_problem(&service)
    }
}

/// The two snapshots that are compared.
struct Times<'a> {
    earlier: &'a CauseSnapshot,
    later: &'a CauseSnapshot,
    /// The weight of the worst problem that was repaired between the two times.
    ended: Option<Weight>,
}

impl Times<'_> {
    /// Decides whether a cause that has appeared, or has got more serious, is really new.
    fn judge_rise(&self, id: &CauseId, old: Option<Weight>, new: &CauseStatus) -> State {
        let was_problem = old >= Some(Weight::Problem);

        // N2 was disconnected, so none of its databases could show that it is suspended.
        let was_cut_off = id.kind == CauseKind::NotSynchronizing && self.earlier.hides_server_of(id);
        let was_masked = self.earlier.masks(id) && !self.earlier.would_show_lag_of(self.later, id);
        let was_hidden = (was_masked || was_cut_off) && !self.earlier.would_show_stop_of(self.later, id);
        // Resuming N2 can uncover its lag. Correcting a mistake that did no harm yet cannot uncover an outage.
        let follows_equal_repair = self.ended >= Some(new.weight);
        // SSIS could not start. After any repair it may run, and meet the wrong ServerName that was already reported.
        let wakes_known_error = was_problem && matches!(id.kind, CauseKind::Rule(_)) && self.ended.is_some();
        if was_hidden && (follows_equal_repair || wakes_known_error) {
            return State::Same;
        }

        // N2 lacks a login today, but its logins were not read last week.
        let was_unread = !was_problem && self.earlier.evidence.may_overlook(id, new, &self.later.evidence);
        if was_unread { State::NotRead } else { State::New }
    }

    /// Decides whether a cause that has disappeared, or is no longer a problem, is really fixed.
    fn judge_fall(&self, id: &CauseId, old: &CauseStatus) -> State {
        // N2 is down today, so its stopped Agent cannot show.
        let is_hidden = self.later.hides(id) && !self.later.would_show_lag_of(self.earlier, id);
        // N2 lacked a login last week, and today's export has no logins.
        let is_unread = !self.later.evidence.has_read_again(id, old, &self.earlier.evidence);
        // The login is still missing although nobody uses it now, or N2 gets no data because Orders is suspended.
        let remains = self.later.evidence.still_holds(id)
            || old.stage < Some(Stage::Disconnected) && self.later.has_new_part_of(self.earlier, id);

        if is_hidden {
            State::Hidden
        } else if is_unread {
            State::NotRead
        } else if remains {
            State::Same
        } else {
            State::Fixed
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use CauseKind::{Lag, ManualFailover, NotSynchronizing, Outage, Quorum};

    fn id(kind: CauseKind) -> CauseId {
        CauseId::new(kind).of("Sales").on("N2")
    }

    fn set(shown: &[(CauseKind, bool)], masked: &[CauseKind]) -> CauseSnapshot {
        CauseSnapshot {
            shown: shown
                .iter()
                .map(|(kind, is_broken)| (id(*kind), CauseStatus::new(Weight::of_problem(*is_broken))))
                .collect(),
            masked: masked.iter().copied().map(id).collect(),
            evidence: Evidence::complete(),
            ..CauseSnapshot::default()
        }
    }

    fn state(earlier: &CauseSnapshot, later: &CauseSnapshot, kind: CauseKind) -> State {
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
    fn a_replica_that_was_cut_off_hides_a_stop_only_if_its_node_was_down() {
        let at_stage = |stage| {
            let mut snapshot = set(&[(NotSynchronizing, true)], &[]);
            snapshot.shown.values_mut().for_each(|status| status.stage = Some(stage));
            snapshot
        };
        let outage = set(&[(Outage, true)], &[NotSynchronizing]);
        assert_eq!(state(&outage, &at_stage(Stage::Disconnected), NotSynchronizing), State::Same);
        assert_eq!(state(&outage, &at_stage(Stage::Down), NotSynchronizing), State::New);
        assert_eq!(state(&outage, &at_stage(Stage::SplitBrain), NotSynchronizing), State::New);

        let mut node_down = set(&[], &[NotSynchronizing]);
        node_down.shown.insert(CauseId::new(CauseKind::NodeDown).on("N2"), CauseStatus::new(Weight::Broken));
        assert_eq!(state(&node_down, &at_stage(Stage::Down), NotSynchronizing), State::Same);
    }

    #[test]
    fn what_shows_although_nothing_was_repaired_was_not_masked() {
        let earlier = set(&[(ManualFailover, false)], &[Outage]);
        let later = set(&[(ManualFailover, false), (Outage, false)], &[]);
        assert_eq!(state(&earlier, &later, Outage), State::New);
    }
}
