//! Simulates every chain of an estate in every placement of its roles, and finds the fixes.

use super::follow::follow;
use super::outcome::ChainOutcome;
use super::repair::{Fix, WorkingChain, fixes};
use super::route::{Route, routes};
use crate::delegation::mode::Mode;
use crate::delegation::policy::DomainPolicy;
use crate::model::estate::Estate;
use crate::second_hop::placement::Placement;

/// The most combinations of chain and placement in one query.
pub const MAX_SIMULATIONS: usize = 100_000;
/// The most results in one query for which fixes are searched.
pub const MAX_REPAIRED: usize = 200;
/// A chain with more placements has its fixes checked only in one placement for each distinct result.
const MAX_PLACEMENTS_PER_FIX: usize = 64;

/// The options of [`answers`]. The default asks for everything.
#[derive(Clone, Copy, Default)]
pub struct Query<'a> {
    /// The kind of domain controller.
    pub mode: Mode,
    /// Whether roles are simulated only on their stated owner nodes.
    pub as_stated: bool,
    /// Selects the chains; `None` selects all.
    pub filter: Option<&'a dyn Fn(&Route) -> bool>,
    /// Earlier settings of the domain controllers, with which to compare those of the estate.
    pub baseline: Option<DomainPolicy>,
}

impl std::fmt::Debug for Query<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Query")
            .field("mode", &self.mode)
            .field("as_stated", &self.as_stated)
            .finish_non_exhaustive()
    }
}

/// One result of one chain.
#[derive(Debug, Clone)]
pub struct ChainAnswer {
    /// The chain.
    pub route: Route,
    /// The first placement of its roles with this result; empty if it uses no role.
    pub placement: Placement,
    /// Whether that is the placement which the estate states.
    pub is_stated: bool,
    /// The result.
    pub outcome: ChainOutcome,
    /// The result under [`Query::baseline`].
    pub before: Option<ChainOutcome>,
    /// The fixes, the safest first; `None` for a result beyond the first [`MAX_REPAIRED`] that need one.
    pub fixes: Option<Vec<Fix>>,
}

/// The distinct results of each selected chain, that of the stated placement first. `None` if that takes more
/// than [`MAX_SIMULATIONS`].
pub fn answers(estate: &Estate, query: Query<'_>) -> Option<Vec<ChainAnswer>> {
    let mut budget = MAX_SIMULATIONS;
    let mut chains = Vec::new();
    for route in routes(estate) {
        // A chain that is not selected still counts when a fix would break it.
        let is_selected = query.filter.is_none_or(|filter| filter(&route));
        let placements = match query.as_stated || !is_selected {
            true => vec![Placement::stated_for(estate, &route.roles())],
            false => Placement::all_for(estate, &route.roles(), budget)?,
        };
        budget = budget.checked_sub(placements.len())?;
        chains.push((route, placements, is_selected));
    }
    let results: Vec<Vec<ChainAnswer>> =
        chains.iter().map(|(route, placements, _)| distinct_results(route, placements, query)).collect();
    let works = |answer: &&ChainAnswer| answer.outcome.verdict.works();
    let working: Vec<WorkingChain<'_>> =
        results.iter().flatten().filter(works).map(|answer| (&answer.route, &answer.placement)).collect();

    let (mut all, mut repaired) = (Vec::new(), 0);
    for ((_, placements, _), results) in
        chains.iter().zip(&results).filter(|((.., is_selected), _)| *is_selected)
    {
        for answer in results {
            let needs_fix = !answer.outcome.causes.is_empty();
            repaired += usize::from(needs_fix);
            let fixes = match needs_fix {
                true => (repaired <= MAX_REPAIRED).then(|| {
                    fixes(
                        &answer.route,
                        &placements_to_fix(answer, placements, results),
                        &working,
                        query.mode,
                    )
                }),
                false => Some(Vec::new()),
            };
            all.push(ChainAnswer { fixes, ..answer.clone() });
        }
    }
    Some(all)
}

fn distinct_results(route: &Route, placements: &[Placement], query: Query<'_>) -> Vec<ChainAnswer> {
    let earlier = query.baseline.map(|policy| Route { policy, ..route.clone() });
    let mut results: Vec<ChainAnswer> = Vec::new();
    for placement in placements {
        let outcome = follow(route, placement, query.mode);
        let before = earlier.as_ref().map(|earlier| follow(earlier, placement, query.mode));
        let is_same = |known: &ChainAnswer| {
            known.outcome.is_same_result(&outcome)
                && known.before.iter().zip(&before).all(|(known, before)| known.behaves_like(before))
        };
        if !results.iter().any(is_same) {
            let (route, placement, is_stated) = (route.clone(), placement.clone(), results.is_empty());
            results.push(ChainAnswer { route, placement, is_stated, outcome, before, fixes: None });
        }
    }
    results
}

/// The placements in which a fix must work, that of `answer` first.
fn placements_to_fix<'a>(
    answer: &'a ChainAnswer,
    placements: &'a [Placement],
    results: &'a [ChainAnswer],
) -> Vec<&'a Placement> {
    let others: Vec<&Placement> = match placements.len() <= MAX_PLACEMENTS_PER_FIX {
        true => placements.iter().collect(),
        false => results.iter().map(|result| &result.placement).collect(),
    };
    let others = others.into_iter().filter(|other| **other != answer.placement);
    std::iter::once(&answer.placement).chain(others).collect()
}
