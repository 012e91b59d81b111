//! Simulates every chain of calls in an estate for every assignment of its roles to owner nodes, and finds
//! fixes for the chains that fail.

use super::defaults::{DecidingDefault, find_deciding_defaults};
use super::fault::ChainFault;
use super::follow::{follow_calls, simulate_chain, simulate_settings};
use super::hazards::FixHazard;
use super::masked::{LaterFault, find_later_faults};
use super::observed;
use super::outcome::CallChainOutcome;
use super::premises::find_premises;
use super::repair::{Bystander, CallChainFix, find_fixes};
use super::route::{CallRoute, all_routes};
use super::symptom::ReportedError;
use super::trace::{self, ErrorTrace};
use crate::delegation::mode::KdcMode;
use crate::delegation::policy::{DomainPolicy, NtlmPolicy};
use crate::model::estate::Estate;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// The maximum number of simulations in one query: one for each call chain and assignment of its roles to
/// owner nodes.
pub const MAX_SIMULATIONS_PER_QUERY: usize = 100_000;
/// The maximum number of failing call chains for which one query searches for fixes. Each distinct result of
/// a chain counts once.
pub const MAX_FIX_SEARCHES: usize = 200;
/// The maximum number of chains that work with NTLM for which one query searches the way to Kerberos.
const MAX_KERBEROS_SEARCHES: usize = 10;
/// The work budget of one query for trying other values of defaults. A chain costs the square of its length,
/// because each call has defaults and each trial follows all calls.
const MAX_DEFAULT_SEARCH_WORK: usize = 1_000;
/// The maximum number of assignments of roles to nodes in which a fix is checked. Beyond it, one assignment
/// is checked for each distinct result of the call chain.
const MAX_PLACEMENTS_PER_FIX: usize = 64;

/// The options of [`evaluate_chains`]. The default selects every call chain, with its roles on every possible
/// owner node.
#[derive(Clone, Copy, Default)]
pub struct ChainQuery<'a> {
    /// The KDC implementation to simulate.
    pub kdc_mode: KdcMode,
    /// Whether call chains are simulated only with each role on the owner node that the estate states, rather
    /// than on every possible owner.
    pub stated_owners_only: bool,
    /// A predicate that selects the call chains; `None` selects all.
    pub route_filter: Option<&'a dyn Fn(&CallRoute) -> bool>,
    /// Earlier settings of the domain controllers, with which to compare those of the estate.
    pub baseline_policy: Option<DomainPolicy>,
    /// Whether to leave out the search for the defaults that decide each result.
    pub skips_defaults: bool,
    /// A message that somebody got. It is a fact about each selected chain that it can be about.
    pub error: Option<&'a ReportedError>,
}

impl std::fmt::Debug for ChainQuery<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ChainQuery")
            .field("mode", &self.kdc_mode)
            .field("stated_owners_only", &self.stated_owners_only)
            .finish_non_exhaustive()
    }
}

/// One distinct result of simulating a call chain, with the fixes for it. A chain can have several, depending
/// on which nodes own its roles.
#[derive(Debug, Clone)]
pub struct ChainAnswer {
    /// The call chain that was simulated.
    pub route: CallRoute,
    /// The owner node of each cluster role in the call chain; the first such assignment that gives this
    /// result. Empty if the chain uses no role.
    pub role_placement: RolePlacement,
    /// Whether `role_placement` has the roles on the owner nodes that the estate states.
    pub is_placement_from_estate: bool,
    /// The simulated result of the call chain.
    pub outcome: CallChainOutcome,
    /// The call chain's result with the earlier domain controller settings in
    /// [`ChainQuery::baseline_policy`], for comparison.
    pub baseline_outcome: Option<CallChainOutcome>,
    /// The fixes for the call chain, safest first; `None` if the query had used up its [`MAX_FIX_SEARCHES`]
    /// searches.
    pub fixes: Option<Vec<CallChainFix>>,
    /// The defaults whose other values would change the result, likeliest first; `None` if they were not
    /// searched for, or the query had used up its budget for that.
    pub deciding_defaults: Option<Vec<DecidingDefault>>,
    /// The fact that the estate must state before a fix that removes an SPN, or that needs a port, is offered.
    pub needed_fact: Option<(FactOwner, ChainFact)>,
    /// For a chain that works with NTLM, the safest changes with which it uses Kerberos.
    pub kerberos_fix: Option<CallChainFix>,
    /// The bearing of [`ChainQuery::error`] on the chain, if it can be about it.
    pub error_trace: Option<ErrorTrace>,
    /// The faults that those of `outcome` hide. They are searched for together with the fixes.
    #[doc(hidden)]
    pub later_faults: Vec<LaterFault>,
}

/// Returns the distinct results of each selected call chain, starting with the result for the owner nodes
/// that the estate states. Returns `None` if that takes more than [`MAX_SIMULATIONS_PER_QUERY`].
pub fn evaluate_chains(estate: &Estate, query: ChainQuery<'_>) -> Option<Vec<ChainAnswer>> {
    let mut budget = MAX_SIMULATIONS_PER_QUERY;
    let mut chains = Vec::new();
    for mut route in all_routes(estate) {
        // A chain that is not selected still counts when a fix would break it.
        let is_selected = query.route_filter.is_none_or(|filter| filter(&route));
        if let Some(error) = query.error
            && is_selected
        {
            trace::apply_implied_facts(error, &mut route);
        }
        let placements = match query.stated_owners_only || !is_selected {
            true => vec![RolePlacement::from_stated_owners(estate, &route.roles())],
            false => RolePlacement::all_for_roles(estate, &route.roles(), budget)?,
        };
        budget = budget.checked_sub(placements.len())?;
        chains.push((route, placements, is_selected));
    }
    let results: Vec<Vec<ChainAnswer>> = chains
        .iter()
        .map(|(route, placements, _)| distinct_chain_outcomes(route, placements, query))
        .collect();
    let bystanders: Vec<Bystander<'_>> = results
        .iter()
        .flatten()
        .map(|ChainAnswer { route, role_placement: placement, .. }| Bystander {
            route,
            placement,
            outcome: follow_calls(route, placement, query.kdc_mode),
        })
        .collect();

    let mut all = Vec::new();
    let mut fix_searches = 0..MAX_FIX_SEARCHES;
    let mut kerberos_searches = 0..MAX_KERBEROS_SEARCHES;
    for ((_, placements, _), results) in
        chains.iter().zip(&results).filter(|((.., is_selected), _)| *is_selected)
    {
        for answer in results {
            // What was observed belongs to the present owners and domain controllers.
            if answer.is_placement_from_estate
                && query.baseline_policy.is_none()
                && let Some(mut outcome) =
                    observed::contradict(&answer.route, &answer.role_placement, &answer.outcome)
            {
                // With a message, the failure is a fact already.
                if query.error.is_none() && answer.outcome.verdict.is_broken() {
                    outcome = observed::fail_if_certain(
                        &answer.route,
                        &answer.role_placement,
                        query.kdc_mode,
                        outcome,
                    );
                }
                all.push(ChainAnswer { outcome, fixes: Some(Vec::new()), ..answer.clone() });
                continue;
            }
            let placements = role_placements_for_fix(answer, placements, results);
            let search = |route: &CallRoute| find_fixes(route, &placements, &bystanders, query.kdc_mode);
            let mut answer = answer.clone();
            if answer.outcome.failure_causes.is_empty() {
                answer.fixes = Some(Vec::new());
                let uses_ntlm = answer.outcome.hops.iter().any(|hop| hop.ntlm_reason.is_some());
                if uses_ntlm && kerberos_searches.next().is_some() {
                    answer.add_kerberos_fix(&search);
                }
            } else if answer
                .outcome
                .failure_causes
                .iter()
                .all(|cause| matches!(cause.fault, ChainFault::CheckFailed { .. }))
            {
                // No setting needs a change.
                answer.fixes = Some(Vec::new());
            } else if fix_searches.next().is_some() {
                answer.fixes = Some(answer.withhold_guesses(search(&answer.route)));
                answer.later_faults = find_later_faults(&answer, query.kdc_mode);
            }
            all.push(answer);
        }
    }
    if let Some(error) = query.error {
        add_error_traces(&mut all, error, query.kdc_mode);
    }
    if !query.skips_defaults {
        try_defaults(&mut all, &bystanders, query);
    }
    Some(all)
}

impl ChainAnswer {
    /// Drops the fixes that would remove an SPN on the strength of a default, or register one without its port.
    /// Notes the fact that they wait for.
    fn withhold_guesses(&mut self, mut fixes: Vec<CallChainFix>) -> Vec<CallChainFix> {
        let needed = |fix: &CallChainFix| fix.hazards.iter().find_map(FixHazard::needed_fact);
        self.needed_fact = fixes.first().and_then(needed);
        fixes.retain(|fix| needed(fix).is_none());
        fixes
    }

    fn add_kerberos_fix(&mut self, search: &dyn Fn(&CallRoute) -> Vec<CallChainFix>) {
        let mut without_ntlm = self.route.clone();
        without_ntlm.domain_policy.ntlm = NtlmPolicy::Blocked;
        let mut fixes = self.withhold_guesses(search(&without_ntlm)).into_iter();
        self.kerberos_fix = fixes.find(|fix| {
            fix.outcome_after_fix.verdict == self.outcome.verdict && !fix.approach.weakens_security()
        });
        if let Some(fix) = &mut self.kerberos_fix {
            fix.fixed_route.domain_policy = self.route.domain_policy;
        }
    }
}

fn add_error_traces(answers: &mut [ChainAnswer], error: &ReportedError, mode: KdcMode) {
    let can_be_meant = |route: &&CallRoute| (0..route.legs.len()).any(|hop| error.can_be_about(route, hop));
    let is_only_chain = answers.iter().map(|answer| &answer.route).filter(can_be_meant).count() == 1;
    for answer in answers {
        answer.error_trace = trace::locate(error, answer, is_only_chain, mode);
    }
}

/// Tries the other values of defaults for as many results as the budget allows, beginning with the worst.
fn try_defaults(answers: &mut [ChainAnswer], bystanders: &[Bystander<'_>], query: ChainQuery<'_>) {
    let mode = query.kdc_mode;
    let mut worst_first: Vec<&mut ChainAnswer> = answers.iter_mut().collect();
    worst_first.sort_by_key(|answer| {
        (
            answer.error_trace.is_none(),
            !answer.outcome.verdict.is_broken(),
            answer.outcome.verdict.is_success(),
        )
    });
    let mut budget = MAX_DEFAULT_SEARCH_WORK;
    for answer in worst_first {
        let Some(rest) = budget.checked_sub(answer.route.legs.len().pow(2)) else { continue };
        budget = rest;
        answer.deciding_defaults = Some(find_deciding_defaults(&answer.route, &answer.role_placement, mode));
        for fix in answer.fixes.iter_mut().flatten().take(1).chain(&mut answer.kerberos_fix) {
            fix.premises = find_premises(fix, &answer.role_placement, mode);
        }
        if let (Some(error), Some(found)) = (query.error, answer.error_trace.take()) {
            answer.error_trace =
                Some(ErrorTrace { causes: trace::find_causes(error, answer, bystanders, mode), ..found });
        }
    }
}

fn distinct_chain_outcomes(
    route: &CallRoute,
    placements: &[RolePlacement],
    query: ChainQuery<'_>,
) -> Vec<ChainAnswer> {
    let earlier = query.baseline_policy.map(|policy| CallRoute { domain_policy: policy, ..route.clone() });
    let mut results: Vec<ChainAnswer> = Vec::new();
    // A message shows how far the chain got. Failed checks are then ranked among its causes.
    let simulate = if query.error.is_some() { simulate_settings } else { simulate_chain };
    for placement in placements {
        let outcome = simulate(route, placement, query.kdc_mode);
        let before = earlier.as_ref().map(|earlier| simulate(earlier, placement, query.kdc_mode));
        let is_same = |known: &ChainAnswer| {
            known.outcome.equals_ignoring_nodes(&outcome)
                && known
                    .baseline_outcome
                    .iter()
                    .zip(&before)
                    .all(|(known, before)| known.same_verdict_and_protocols(before))
        };
        if !results.iter().any(is_same) {
            let (route, placement, is_stated) = (route.clone(), placement.clone(), results.is_empty());
            results.push(ChainAnswer {
                route,
                role_placement: placement,
                is_placement_from_estate: is_stated,
                outcome,
                baseline_outcome: before,
                fixes: None,
                deciding_defaults: None,
                needed_fact: None,
                kerberos_fix: None,
                error_trace: None,
                later_faults: Vec::new(),
            });
        }
    }
    results
}

/// Lists the assignments of cluster roles to owner nodes under which a fix for a call chain must work,
/// starting with the assignment in `answer`.
fn role_placements_for_fix<'a>(
    answer: &'a ChainAnswer,
    placements: &'a [RolePlacement],
    results: &'a [ChainAnswer],
) -> Vec<&'a RolePlacement> {
    let others: Vec<&RolePlacement> = match placements.len() <= MAX_PLACEMENTS_PER_FIX {
        true => placements.iter().collect(),
        false => results.iter().map(|result| &result.role_placement).collect(),
    };
    let others = others.into_iter().filter(|other| **other != answer.role_placement);
    std::iter::once(&answer.role_placement).chain(others).collect()
}
