//! Simulates every chain of an estate in every placement of its roles, and finds the fixes.

use super::follow::simulate_chain;
use super::outcome::CallChainOutcome;
use super::repair::{Fix, WorkingChain, find_fixes};
use super::route::{CallRoute, all_routes};
use crate::delegation::mode::KdcMode;
use crate::delegation::policy::DomainPolicy;
use crate::model::estate::Estate;
use crate::second_hop::placement::RolePlacement;

/// The maximum number of combinations of call chain and role placement that one query simulates.
pub const MAX_SIMULATIONS: usize = 100_000;
/// The maximum number of results in one query for which fixes are searched.
pub const MAX_FIX_SEARCHES: usize = 200;
/// The maximum number of placements in which a fix is checked. Beyond it, one placement is checked for each
/// distinct result.
const MAX_PLACEMENTS_PER_FIX: usize = 64;

/// The options of [`evaluate_chains`]. The default selects every chain and placement.
#[derive(Clone, Copy, Default)]
pub struct ChainQuery<'a> {
    /// The KDC implementation to simulate.
    pub mode: KdcMode,
    /// Whether roles are simulated only on their stated owner nodes.
    pub stated_owners_only: bool,
    /// A predicate that selects the call chains; `None` selects all.
    pub filter: Option<&'a dyn Fn(&CallRoute) -> bool>,
    /// Earlier settings of the domain controllers, with which to compare those of the estate.
    pub baseline: Option<DomainPolicy>,
}

impl std::fmt::Debug for ChainQuery<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ChainQuery")
            .field("mode", &self.mode)
            .field("stated_owners_only", &self.stated_owners_only)
            .finish_non_exhaustive()
    }
}

/// One distinct result of a call chain, with its fixes.
#[derive(Debug, Clone)]
pub struct ChainAnswer {
    /// The call chain that was simulated.
    pub route: CallRoute,
    /// The first placement of the chain's roles that gives this result; empty if the chain uses no role.
    pub placement: RolePlacement,
    /// Whether `placement` is the one that the estate states.
    pub is_stated: bool,
    /// The simulated result of the call chain.
    pub outcome: CallChainOutcome,
    /// The result under the earlier domain settings in [`ChainQuery::baseline`].
    pub baseline_outcome: Option<CallChainOutcome>,
    /// The fixes, safest first; `None` if [`MAX_FIX_SEARCHES`] was reached before this result.
    pub fixes: Option<Vec<Fix>>,
}

/// Returns the distinct results of each selected call chain, that of the stated placement first. Returns
/// `None` if that takes more than [`MAX_SIMULATIONS`].
pub fn evaluate_chains(estate: &Estate, query: ChainQuery<'_>) -> Option<Vec<ChainAnswer>> {
    let mut budget = MAX_SIMULATIONS;
    let mut chains = Vec::new();
    for route in all_routes(estate) {
        // A chain that is not selected still counts when a fix would break it.
        let is_selected = query.filter.is_none_or(|filter| filter(&route));
        let placements = match query.stated_owners_only || !is_selected {
            true => vec![RolePlacement::from_stated_owners(estate, &route.roles())],
            false => RolePlacement::all_for_roles(estate, &route.roles(), budget)?,
        };
        budget = budget.checked_sub(placements.len())?;
        chains.push((route, placements, is_selected));
    }
    let results: Vec<Vec<ChainAnswer>> =
        chains.iter().map(|(route, placements, _)| distinct_results(route, placements, query)).collect();
    let works = |answer: &&ChainAnswer| answer.outcome.verdict.is_success();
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
                true => (repaired <= MAX_FIX_SEARCHES).then(|| {
                    find_fixes(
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

fn distinct_results(
    route: &CallRoute,
    placements: &[RolePlacement],
    query: ChainQuery<'_>,
) -> Vec<ChainAnswer> {
    let earlier = query.baseline.map(|policy| CallRoute { policy, ..route.clone() });
    let mut results: Vec<ChainAnswer> = Vec::new();
    for placement in placements {
        let outcome = simulate_chain(route, placement, query.mode);
        let before = earlier.as_ref().map(|earlier| simulate_chain(earlier, placement, query.mode));
        let is_same = |known: &ChainAnswer| {
            known.outcome.is_same_result(&outcome)
                && known
                    .baseline_outcome
                    .iter()
                    .zip(&before)
                    .all(|(known, before)| known.behaves_like(before))
        };
        if !results.iter().any(is_same) {
            let (route, placement, is_stated) = (route.clone(), placement.clone(), results.is_empty());
            results.push(ChainAnswer {
                route,
                placement,
                is_stated,
                outcome,
                baseline_outcome: before,
                fixes: None,
            });
        }
    }
    results
}

/// Lists the role placements in which a fix must work, that of `answer` first.
fn placements_to_fix<'a>(
    answer: &'a ChainAnswer,
    placements: &'a [RolePlacement],
    results: &'a [ChainAnswer],
) -> Vec<&'a RolePlacement> {
    let others: Vec<&RolePlacement> = match placements.len() <= MAX_PLACEMENTS_PER_FIX {
        true => placements.iter().collect(),
        false => results.iter().map(|result| &result.placement).collect(),
    };
    let others = others.into_iter().filter(|other| **other != answer.placement);
    std::iter::once(&answer.placement).chain(others).collect()
}
