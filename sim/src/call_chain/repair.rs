//! Searches for fixes: applies a remedy, simulates the chain again, and goes on until it works.
//!
//! The first fix takes the safest remedy at every step. Each further fix takes another approach at the first
//! step that offers it, so the number of simulations grows with the length of the chain and not with the
//! combinations. A remedy that later ones make unnecessary is taken out again.

use std::collections::BTreeMap;

use super::change::{CallChange, Change};
use super::follow::follow;
use super::outcome::ChainOutcome;
use super::remedies::{Approach, Remedy, remedies};
use super::route::Route;
use crate::delegation::mode::Mode;
use crate::second_hop::placement::Placement;

/// Changes that make a chain work.
#[derive(Debug, Clone)]
pub struct Fix {
    /// The least safe principle among its changes.
    pub approach: Approach,
    /// The changes, in the order in which to make them.
    pub changes: Vec<Change>,
    /// The route after the changes.
    pub route: Route,
    /// The simulated result after the changes.
    pub outcome: ChainOutcome,
    /// The paths of other chains that work now, and would not after the changes.
    pub breaks: Vec<Vec<String>>,
}

/// A chain of the estate that works, with the placement in which it does.
pub(super) type WorkingChain<'a> = (&'a Route, &'a Placement);

/// The fixes for a route, the safest first. Each works in all `placements`; its outcome is that of the first.
pub(super) fn fixes(
    route: &Route,
    placements: &[&Placement],
    working: &[WorkingChain<'_>],
    mode: Mode,
) -> Vec<Fix> {
    let wants_user = follow(route, placements[0], mode).verdict.works();
    let mut search = Search { placements, mode, wants_user, offered: BTreeMap::new() };
    let mut drafts = Vec::from_iter(search.complete(Draft::new(route), None));
    for (approach, draft) in std::mem::take(&mut search.offered) {
        drafts.extend(search.complete(draft, Some(approach)));
    }
    let mut all: Vec<Fix> = Vec::new();
    for draft in drafts {
        let Draft { remedies, changes, route } = search.pruned(route, draft);
        if !all.iter().any(|known| known.changes.iter().all(|change| changes.contains(change))) {
            let approach = remedies.iter().map(|remedy| remedy.approach).max().unwrap_or(Approach::Repair);
            let (outcome, breaks) = (follow(&route, placements[0], mode), broken_by(&changes, working, mode));
            all.push(Fix { approach, changes, route, outcome, breaks });
        }
    }
    let renames =
        |fix: &Fix| fix.changes.iter().any(|change| renames_for_users(route, placements[0], change));
    all.sort_by_key(|fix| {
        (fix.approach.weakens_security(), !fix.breaks.is_empty(), renames(fix), fix.approach)
    });
    all
}

/// Whether users must give up the host name that they type. An IP address is no name, and never gets a ticket.
fn renames_for_users(route: &Route, placement: &Placement, change: &Change) -> bool {
    let call = &route.legs[0].call;
    matches!(change, Change::Call(position, CallChange::UseHost(_)) if *position == call.position)
        && route.endpoint(0, placement).spn(call).is_some()
}

/// A fix under construction.
#[derive(Clone)]
struct Draft {
    remedies: Vec<Remedy>,
    /// The changes of all remedies, each once.
    changes: Vec<Change>,
    route: Route,
}

impl Draft {
    fn new(route: &Route) -> Draft {
        Draft { remedies: Vec::new(), changes: Vec::new(), route: route.clone() }
    }

    /// Applies the changes that were not made yet. `None` if there are none or one reverses an earlier
    /// change, because the search then runs in a circle.
    fn with(mut self, remedy: &Remedy) -> Option<Draft> {
        let before = self.changes.len();
        for change in &remedy.changes {
            if self.changes.iter().any(|earlier| change.reverses(earlier)) {
                return None;
            }
            if !self.changes.contains(change) {
                change.apply(&mut self.route);
                self.changes.push(change.clone());
            }
        }
        self.remedies.push(remedy.clone());
        (self.changes.len() > before).then_some(self)
    }
}

struct Search<'a> {
    placements: &'a [&'a Placement],
    mode: Mode,
    /// Whether the chain works already, and the goal is that the user arrives instead of a service.
    wants_user: bool,
    /// For each approach that the first fix passed over, the draft that takes it at the earliest step.
    offered: BTreeMap<Approach, Draft>,
}

impl Search<'_> {
    fn is_goal(&self, outcome: &ChainOutcome) -> bool {
        if self.wants_user { outcome.causes.is_empty() } else { outcome.verdict.works() }
    }

    /// Adds remedies until the route works everywhere, choosing `preferred` where it is offered. Each step
    /// adds a change that was not made before, and a route has only so many, so this ends.
    fn complete(&mut self, mut draft: Draft, preferred: Option<Approach>) -> Option<Draft> {
        loop {
            let outcome = |placement: &&Placement| follow(&draft.route, placement, self.mode);
            let mut outcomes = self.placements.iter().map(|placement| (*placement, outcome(placement)));
            let Some((placement, outcome)) = outcomes.find(|(_, outcome)| !self.is_goal(outcome)) else {
                return Some(draft);
            };
            let mut remedies = remedies(&draft.route, placement, &outcome);
            // A fix gives up the user or weakens security only if that is its declared approach.
            let is_fallback = |approach: Approach| approach >= Approach::ServiceAccount;
            let chosen = remedies.iter().position(|remedy| Some(remedy.approach) == preferred);
            let chosen = chosen.or_else(|| remedies.iter().position(|remedy| !is_fallback(remedy.approach)));
            let chosen = chosen.map(|at| remedies.remove(at));
            for other in remedies.iter().filter(|_| preferred.is_none()) {
                if !self.offered.contains_key(&other.approach) {
                    let alternative = draft.clone().with(other);
                    self.offered.extend(alternative.map(|alternative| (other.approach, alternative)));
                }
            }
            draft = draft.with(&chosen?)?;
        }
    }

    /// Takes out each remedy without which the result is the same. The changes of one remedy stay together,
    /// because some serve callers that are not on this route.
    fn pruned(&self, original: &Route, mut draft: Draft) -> Draft {
        loop {
            let outcome = |placement: &&Placement| follow(&draft.route, placement, self.mode);
            let wanted: Vec<ChainOutcome> = self.placements.iter().map(outcome).collect();
            let without = |skipped: usize| {
                let mut kept = draft.remedies.iter().enumerate().filter(|(at, _)| *at != skipped);
                kept.try_fold(Draft::new(original), |shorter, (_, remedy)| shorter.with(remedy))
            };
            let is_as_good = |shorter: &Draft| {
                self.placements.iter().zip(&wanted).all(|(placement, wanted)| {
                    let outcome = follow(&shorter.route, placement, self.mode);
                    self.is_goal(&outcome)
                        && outcome.behaves_like(wanted)
                        && (wanted.uses_forwarded_tgt() || !outcome.uses_forwarded_tgt())
                })
            };
            // The last remedy is the one that reached the goal.
            let shorter = (0..draft.remedies.len().saturating_sub(1)).filter_map(without).find(is_as_good);
            match shorter {
                Some(shorter) => draft = shorter,
                None => return draft,
            }
        }
    }
}

fn broken_by(changes: &[Change], working: &[WorkingChain<'_>], mode: Mode) -> Vec<Vec<String>> {
    let breaks = |(route, placement): &&WorkingChain<'_>| {
        changes.iter().any(|change| change.affects(route)) && {
            let mut changed = (*route).clone();
            changes.iter().for_each(|change| change.apply(&mut changed));
            !follow(&changed, placement, mode).verdict.works()
        }
    };
    let mut paths: Vec<Vec<String>> =
        working.iter().filter(breaks).map(|(route, _)| route.path().map(str::to_owned).collect()).collect();
    paths.dedup();
    paths
}
