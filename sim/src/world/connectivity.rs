//! Graph algorithms on heartbeat connectivity: components and cliques (`wsfc:W-RG-04`, `W-RG-05`).

use crate::model::ids::{Id, NodeId, NodeSet};

/// The connected component of `from` among `members`, using only two-way links. `deaf_to` gives the nodes
/// whose heartbeats a member does not receive.
pub(crate) fn component(from: NodeId, members: NodeSet, deaf_to: impl Fn(NodeId) -> NodeSet) -> NodeSet {
    if !members.contains(from) {
        return NodeSet::EMPTY;
    }
    let (mut unreached, mut frontier) = (members.difference(NodeSet::of(from)), NodeSet::of(from));
    while let Some(node) = frontier.iter().next().filter(|_| !unreached.is_empty()) {
        let heard: NodeSet = unreached
            .difference(deaf_to(node))
            .iter()
            .filter(|other| !deaf_to(*other).contains(node))
            .collect();
        unreached = unreached.difference(heard);
        frontier = frontier.difference(NodeSet::of(node)).union(heard);
    }
    members.difference(unreached)
}

/// The maximum number of cliques that the search tries before it returns the largest so far. No real cluster
/// needs that many.
const MAX_CLIQUES: u32 = 200_000;

/// The largest set of members that all receive each other's heartbeats. Ties go to the set with the lowest
/// ids.
pub(crate) fn largest_clique(members: NodeSet, hear: impl Fn(NodeId, NodeId) -> bool) -> NodeSet {
    let mut peers = [NodeSet::EMPTY; NodeSet::CAPACITY];
    for node in members.iter() {
        peers[node.index()] = members
            .iter()
            .filter(|other| *other != node && hear(node, *other) && hear(*other, node))
            .collect();
    }
    let mut search = CliqueSearch { peers, largest_clique: NodeSet::EMPTY, tries_left: MAX_CLIQUES };
    search.grow_clique(NodeSet::EMPTY, members);
    search.largest_clique
}

struct CliqueSearch {
    /// For each node, the nodes that it has a two-way link with.
    peers: [NodeSet; NodeSet::CAPACITY],
    largest_clique: NodeSet,
    tries_left: u32,
}

impl CliqueSearch {
    /// The number of colors in a greedy coloring, which is an upper bound on the clique size.
    fn count_greedy_colors(&self, mut uncolored: NodeSet) -> u32 {
        let mut colors = 0;
        while !uncolored.is_empty() {
            colors += 1;
            let mut free = uncolored;
            while let Some(node) = free.iter().next() {
                uncolored.remove(node);
                free = free.intersection(uncolored).difference(self.peers[node.index()]);
            }
        }
        colors
    }

    /// Grows a clique by backtracking. The lowest candidate is tried first, so that ties go to the lowest
    /// ids.
    fn grow_clique(&mut self, clique: NodeSet, candidates: NodeSet) {
        if clique.len() > self.largest_clique.len() {
            self.largest_clique = clique;
        }
        let mut rest = candidates;
        for node in candidates.iter() {
            if self.tries_left == 0
                || clique.len() + self.count_greedy_colors(rest) <= self.largest_clique.len()
            {
                return;
            }
            self.tries_left -= 1;
            rest.remove(node);
            let mut with = clique;
            with.insert(node);
            self.grow_clique(with, rest.intersection(self.peers[node.index()]));
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::Id;

    fn node_set(nodes: &[usize]) -> NodeSet {
        nodes.iter().map(|node| NodeId::from_index(*node)).collect()
    }

    /// Compares `largest_clique` with a brute-force search on every graph of up to five nodes.
    #[test]
    fn the_largest_clique_is_the_first_of_the_largest_for_every_small_graph() {
        for count in 1..=5usize {
            let pairs: Vec<(usize, usize)> =
                (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b))).collect();
            for edges in 0..1u32 << pairs.len() {
                let hear = |a: NodeId, b: NodeId| {
                    let pair = (a.index().min(b.index()), a.index().max(b.index()));
                    let position = pairs.iter().position(|known| *known == pair).unwrap();
                    edges >> position & 1 == 1
                };
                let all: Vec<usize> = (0..count).collect();
                let subsets = (1..1usize << count)
                    .map(|bits| all.iter().copied().filter(|node| bits >> node & 1 == 1).collect::<Vec<_>>());
                let cliques = subsets.filter(|subset| {
                    subset.iter().all(|a| {
                        subset.iter().all(|b| a == b || hear(NodeId::from_index(*a), NodeId::from_index(*b)))
                    })
                });
                let best = cliques.min_by_key(|subset| (std::cmp::Reverse(subset.len()), subset.clone()));
                assert_eq!(
                    largest_clique(node_set(&all), hear),
                    node_set(&best.unwrap()),
                    "{count} {edges:b}"
                );
            }
        }
    }

    #[test]
    fn one_way_links_form_no_clique() {
        let nodes = node_set(&[0, 1, 2]);
        assert_eq!(largest_clique(nodes, |a, b| a.index() < b.index()), node_set(&[0]));
        assert_eq!(largest_clique(nodes, |a, b| a.index() > b.index()), node_set(&[0]));
        assert_eq!(largest_clique(nodes, |a, _| a.index() > 0), node_set(&[1, 2]));
    }

    #[test]
    fn a_component_includes_indirect_peers_only() {
        let deaf = |a: NodeId| node_set([&[2, 3][..], &[3], &[0, 3], &[0, 1]][a.index()]);
        assert_eq!(component(NodeId::from_index(0), node_set(&[0, 1, 2, 3]), deaf), node_set(&[0, 1, 2]));
        assert_eq!(component(NodeId::from_index(3), node_set(&[0, 1, 2, 3]), deaf), node_set(&[3]));
        assert_eq!(component(NodeId::from_index(0), node_set(&[0, 1]), deaf), node_set(&[0, 1]));
        assert_eq!(component(NodeId::from_index(2), node_set(&[0, 1]), deaf), node_set(&[]));
    }
}
