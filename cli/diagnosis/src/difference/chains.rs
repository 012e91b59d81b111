//! Compares the chains of calls of two estates.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::{ChainVerdict, MAX_SIMULATIONS_PER_QUERY, all_routes, simulate_chain};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_validator::words::names::folded;

/// The owner node of each role, by name. `None` stands for the owners that the estate states, even if they
/// differ between the compared estates.
type RoleOwners = Option<BTreeMap<String, String>>;

/// A chain of service calls whose result differs between two estates, or that only one of them has.
#[derive(Debug)]
pub struct CallChainDifference {
    pub call_path: Vec<String>,
    pub role_owners: RoleOwners,
    pub verdicts: [Option<ChainVerdict>; 2],
}

impl CallChainDifference {
    /// Returns `Greater` if the chain's result is worse in the second estate, and `Less` if it is better. A
    /// new chain that works and a removed chain are `Equal`.
    pub fn severity_change(&self) -> std::cmp::Ordering {
        let badness = |verdict: Option<ChainVerdict>| {
            verdict.map_or(0, |one| u8::from(!one.is_success()) + u8::from(one.is_broken()))
        };
        match self.verdicts {
            [_, None] => std::cmp::Ordering::Equal,
            [a, b] => badness(b).cmp(&badness(a)),
        }
    }
}

/// The verdicts of one chain of service calls, for each placement of its roles on nodes.
struct CallChainVerdicts {
    call_path: Vec<String>,
    verdict_by_owners: BTreeMap<RoleOwners, ChainVerdict>,
}

/// Compares the chains of service calls of two estates. Returns the differences, regressions first, and the
/// number of chains that both estates have.
pub fn compare_chains(a: &Estate, b: &Estate) -> (Vec<CallChainDifference>, usize) {
    let (a, b) = (simulate_chains(a), simulate_chains(b));
    let mut differences = Vec::new();
    for key in a.keys().chain(b.keys()).collect::<BTreeSet<_>>() {
        let both = [a.get(key), b.get(key)];
        let Some(shown) = both[1].or(both[0]) else { continue };
        let mut seen = BTreeSet::new();
        for owners in shown.verdict_by_owners.keys() {
            // A placement that only the second estate has is compared with the first one as it stands.
            let verdict = |results: &CallChainVerdicts| {
                results.verdict_by_owners.get(owners).or(results.verdict_by_owners.get(&None)).copied()
            };
            let verdicts = both.map(|results| results.and_then(verdict));
            if verdicts[0] != verdicts[1] && seen.insert(verdicts) {
                differences.push(CallChainDifference {
                    call_path: shown.call_path.clone(),
                    role_owners: owners.clone(),
                    verdicts,
                });
            }
        }
    }
    differences.sort_by_key(|difference| difference.severity_change().reverse());
    (differences, a.keys().filter(|key| b.contains_key(*key)).count())
}

/// Simulates each chain of service calls of an estate. The key is the chain's case-folded path, and a number
/// that tells chains with the same path apart.
fn simulate_chains(estate: &Estate) -> BTreeMap<(Vec<String>, usize), CallChainVerdicts> {
    let (mut all, mut counts) = (BTreeMap::new(), BTreeMap::new());
    let routes = all_routes(estate);
    let budget = MAX_SIMULATIONS_PER_QUERY / routes.len().max(1);
    for route in routes {
        let verdict = |placement: &RolePlacement| simulate_chain(&route, placement, KdcMode::Windows).verdict;
        let named = |placement: &RolePlacement| {
            let owners = placement.0.iter();
            owners
                .map(|(role, node)| {
                    (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone())
                })
                .collect()
        };
        let placements = RolePlacement::all_for_roles(estate, &route.roles(), budget).unwrap_or_default();
        let others =
            placements.iter().filter(|one| !one.0.is_empty()).map(|one| (Some(named(one)), verdict(one)));
        let by_owners = others
            .chain([(None, verdict(&RolePlacement::from_stated_owners(estate, &route.roles())))])
            .collect();
        let key: Vec<String> = route.client_and_service_names().map(folded).collect();
        let count: &mut usize = counts.entry(key.clone()).or_default();
        *count += 1;
        all.insert(
            (key, *count),
            CallChainVerdicts {
                call_path: route.client_and_service_names().map(str::to_owned).collect(),
                verdict_by_owners: by_owners,
            },
        );
    }
    all
}
