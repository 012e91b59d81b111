//! Gives one line to the nodes that a plan takes away in turn, if the risk is the same for each.

use std::collections::BTreeSet;

use callboard_plan::model::WeightedWarning;
use callboard_plan::planner::Plan;
use callboard_plan::planner::gate::reasons::PlanWarning;
use callboard_text::phrases::join_list;

/// A line that stands for several warnings.
pub(super) struct JointRisk {
    /// The positions of those warnings.
    pub(super) members: Vec<usize>,
    pub(super) text: String,
}

/// The further failures that the cluster would not survive while one node is away.
struct Risk<'a> {
    /// The position of its warning.
    position: usize,
    away: &'a String,
    needed_nodes: &'a [String],
    stakes: Stakes<'a>,
}

/// The part of a risk that names no node.
#[derive(PartialEq)]
struct Stakes<'a> {
    needs_witness: bool,
    needs_link: bool,
    sites: &'a [String],
    stops_cluster: bool,
    /// Empty if the whole cluster stops.
    roles: &'a [String],
    can_lose_data: bool,
}

impl<'a> Risk<'a> {
    /// Returns `None` for another kind of warning, and unless exactly one node is away.
    fn of(warning: &'a PlanWarning, worded: &[&WeightedWarning]) -> Option<Risk<'a>> {
        let PlanWarning::ReducedRedundancy {
            step,
            unavailable_nodes,
            nodes,
            needs_witness,
            sites,
            needs_link,
            stops_cluster,
            roles,
            can_lose_data,
        } = warning
        else {
            return None;
        };
        let [away] = &unavailable_nodes[..] else { return None };

        let position = worded.iter().position(|WeightedWarning { reason, .. }| {
            reason.is_about_reduced_redundancy() && reason.step == Some(*step) && reason.objects == *nodes
        })?;
        let stakes = Stakes {
            needs_witness: *needs_witness,
            needs_link: *needs_link,
            sites,
            stops_cluster: *stops_cluster,
            roles: if *stops_cluster { &[] } else { roles },
            can_lose_data: *can_lose_data,
        };
        Some(Risk { position, away, needed_nodes: nodes, stakes })
    }

    /// Whether `other` is this risk after the two nodes that are away have changed places.
    fn mirrors(&self, other: &Risk<'_>) -> bool {
        let swapped = self.needed_nodes.iter().map(|node| if node == other.away { self.away } else { node });
        self.away != other.away
            && self.stakes == other.stakes
            && BTreeSet::from_iter(swapped) == BTreeSet::from_iter(other.needed_nodes)
    }

    /// Whether quorum depends on `other`'s node and the witness, and on nothing else.
    fn needs_only_witness_and(&self, other: &Risk<'_>) -> bool {
        let Stakes { needs_witness, needs_link, sites, stops_cluster, .. } = self.stakes;
        let needs_only_other = matches!(self.needed_nodes, [node] if node == other.away);
        needs_only_other && needs_witness && stops_cluster && !needs_link && sites.is_empty()
    }
}

/// Finds the risks that differ only in the node that is away. `worded` has the warnings of the plan's document.
pub(super) fn join(plan: &Plan, worded: &[&WeightedWarning]) -> Vec<JointRisk> {
    let mut classes: Vec<Vec<Risk<'_>>> = Vec::new();
    for risk in plan.safety_gate.warnings.iter().filter_map(|warning| Risk::of(warning, worded)) {
        match classes.iter_mut().find(|class| class.iter().all(|known| known.mirrors(&risk))) {
            Some(class) => class.push(risk),
            None => classes.push(vec![risk]),
        }
    }

    Vec::from_iter(classes.iter().filter(|class| class.len() > 1).map(|class| JointRisk {
        members: class.iter().map(|risk| risk.position).collect(),
        text: describe(class, worded),
    }))
}

fn describe(class: &[Risk<'_>], worded: &[&WeightedWarning]) -> String {
    let first = &class[0];
    if let [_, second] = class
        && first.needs_only_witness_and(second)
    {
        let nodes = join_list(BTreeSet::from([first.away.clone(), second.away.clone()]), "or");
        let loss = if first.stakes.can_lose_data { "; a forced failover could then lose data" } else { "" };
        return format!(
            "while {nodes} is paused or down, losing the other node or the witness can stop the cluster{loss}"
        );
    }

    let others = join_list(class[1..].iter().map(|risk| risk.away.clone()), "and");
    format!("{} Likewise for {others} in place of {}.", worded[first.position].reason.text(), first.away)
}
