//! Compares the chains of calls of two estates.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::{ChainVerdict, MAX_SIMULATIONS, follow, routes};
use callboard_sim::delegation::mode::Mode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::Placement;
use callboard_validator::words::names::folded;

/// Role and node names. `None` stands for the stated owners, which are compared whichever they are.
type Owners = Option<BTreeMap<String, String>>;

/// A chain whose result differs, or that only one estate has.
#[derive(Debug)]
pub(crate) struct ChainDifference {
    pub(crate) path: Vec<String>,
    pub(crate) owners: Owners,
    pub(crate) verdicts: [Option<ChainVerdict>; 2],
}

impl ChainDifference {
    /// Greater if the second estate is worse. A new chain that works counts as neither.
    pub(crate) fn direction(&self) -> std::cmp::Ordering {
        let badness = |verdict: Option<ChainVerdict>| {
            verdict.map_or(0, |one| u8::from(!one.works()) + u8::from(one.is_broken()))
        };
        match self.verdicts {
            [_, None] => std::cmp::Ordering::Equal,
            [a, b] => badness(b).cmp(&badness(a)),
        }
    }
}

/// The results of one chain.
struct Results {
    path: Vec<String>,
    by_owners: BTreeMap<Owners, ChainVerdict>,
}

/// The differences, the worse ones first, and the number of chains that both estates have.
pub(crate) fn compare(a: &Estate, b: &Estate) -> (Vec<ChainDifference>, usize) {
    let (a, b) = (results(a), results(b));
    let mut differences = Vec::new();
    for key in a.keys().chain(b.keys()).collect::<BTreeSet<_>>() {
        let both = [a.get(key), b.get(key)];
        let Some(shown) = both[1].or(both[0]) else { continue };
        let mut seen = BTreeSet::new();
        for owners in shown.by_owners.keys() {
            // A placement that only the second estate has is compared with the first one as it stands.
            let verdict =
                |results: &Results| results.by_owners.get(owners).or(results.by_owners.get(&None)).copied();
            let verdicts = both.map(|results| results.and_then(verdict));
            if verdicts[0] != verdicts[1] && seen.insert(verdicts) {
                differences.push(ChainDifference {
                    path: shown.path.clone(),
                    owners: owners.clone(),
                    verdicts,
                });
            }
        }
    }
    differences.sort_by_key(|difference| difference.direction().reverse());
    (differences, a.keys().filter(|key| b.contains_key(*key)).count())
}

/// Keyed by the folded path, and a number that tells parallel calls apart.
fn results(estate: &Estate) -> BTreeMap<(Vec<String>, usize), Results> {
    let (mut all, mut counts) = (BTreeMap::new(), BTreeMap::new());
    let routes = routes(estate);
    let budget = MAX_SIMULATIONS / routes.len().max(1);
    for route in routes {
        let verdict = |placement: &Placement| follow(&route, placement, Mode::Windows).verdict;
        let named = |placement: &Placement| {
            let owners = placement.0.iter();
            owners
                .map(|(role, node)| {
                    (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone())
                })
                .collect()
        };
        let placements = Placement::all_for(estate, &route.roles(), budget).unwrap_or_default();
        let others =
            placements.iter().filter(|one| !one.0.is_empty()).map(|one| (Some(named(one)), verdict(one)));
        let by_owners =
            others.chain([(None, verdict(&Placement::stated_for(estate, &route.roles())))]).collect();
        let key: Vec<String> = route.path().map(folded).collect();
        let count: &mut usize = counts.entry(key.clone()).or_default();
        *count += 1;
        all.insert((key, *count), Results { path: route.path().map(str::to_owned).collect(), by_owners });
    }
    all
}
