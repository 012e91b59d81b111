//! Compares two estates by whether their nodes can take their roles over. A single fault tries only one target.

use callboard_sim::impact::readiness::{ConditionState, Objection, Readiness};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::world::World;
use callboard_validator::words::names::same_name;

/// An objection that only one of two estates has. The ids are those of that estate.
pub(crate) struct ExclusiveObjection {
    pub(crate) role: GroupId,
    pub(crate) node: NodeId,
    pub(crate) objection: Objection,
    /// Whether the other estate lacks the facts that would show it.
    pub(crate) is_unknown_in_other: bool,
}

/// Lists the objections of `estate` that `other` does not have, the worst first. The owner node is judged too, so
/// that a failover between two exports is no change.
pub(super) fn only_in(estate: &Estate, other: &Estate) -> Vec<ExclusiveObjection> {
    let [world, other_world] = [estate, other].map(|one| World::new(&Scenario::without_script(one.clone())));
    let owners =
        estate.groups.ids().map(|role| Readiness::of(estate, &world, role, world.groups[role].owner));
    let mut all = Vec::new();
    for Readiness { role, node, mut objections, .. } in
        Readiness::all(estate, &world).into_iter().chain(owners)
    {
        objections.retain(is_compared);
        if objections.is_empty() {
            continue;
        }
        let twin_role = other.groups.find(|one| same_name(&one.name, &estate.groups[role].name));
        let twin_node =
            other.cluster.nodes.find(|one| same_name(&one.name, &estate.cluster.nodes[node].name));
        let twin =
            twin_role.zip(twin_node).map(|(role, node)| Readiness::of(other, &other_world, role, node));
        for objection in objections {
            let (condition, _) = objection.judge();
            let is_unknown_in_other =
                twin.iter().any(|twin| twin.state(condition) == ConditionState::Unknown);
            if !twin.iter().flat_map(|twin| &twin.objections).any(|known| is_same(known, &objection)) {
                all.push(ExclusiveObjection { role, node, objection, is_unknown_in_other });
            }
        }
    }
    all.sort_by_key(|one| std::cmp::Reverse(one.objection.judge().1));
    all
}

/// Server objects are compared one by one, and the simulated faults show placement and modes.
fn is_compared(objection: &Objection) -> bool {
    use FlawKind::{NeedUnknown, NewerBuild, NodeNotRead, OlderBuild};
    match objection {
        // A fact that was not read is no change of the cluster, and builds differ during every rolling patch.
        Objection::Flaw(_, flaw) => !matches!(flaw.kind, NeedUnknown | NodeNotRead | OlderBuild | NewerBuild),
        Objection::NoService(_)
        | Objection::LongRedo(_)
        | Objection::NotSynchronized
        | Objection::OutOfReach => true,
        _ => false,
    }
}

fn is_same(one: &Objection, other: &Objection) -> bool {
    match (one, other) {
        (Objection::Flaw(_, one), Objection::Flaw(_, other)) => {
            one.kind == other.kind && same_name(&one.subject, &other.subject)
        }
        _ => std::mem::discriminant(one) == std::mem::discriminant(other),
    }
}
