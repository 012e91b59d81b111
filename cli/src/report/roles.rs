//! The list of roles: where each runs, which node takes over, and which parts it can't do without.

use callboard_sim::eligibility::possible_owners_now;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::verb::Action;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{Damage, Part, PartKind};
use super::survival::{Doubts, Survival};
use super::table::CellV1;
use crate::text::phrases::{agree, host, list, name};

/// One role, and what happens to it when its owner node loses power.
#[derive(Serialize, JsonSchema)]
pub(super) struct RoleSummaryV1 {
    name: String,
    /// Its purpose, such as `file server`.
    kind: String,
    /// Its owner node.
    node: String,
    /// The node that takes over in the replay; null if none does, or if there is no replay.
    takes_over: Option<String>,
    /// The effect of that loss; null if the sweep found none.
    effect: Option<CellV1>,
    /// Whether the verdict on that node is unknown.
    is_uncertain: bool,
    /// The reason why other nodes can't take over.
    excluded: Option<String>,
    /// The parts whose failure leaves it offline, as one phrase; null if there are none.
    needs: Option<String>,
}

/// The roles that clients use. The cluster's own groups are left out while they serve nobody.
pub(super) fn listed(estate: &Estate) -> Vec<GroupId> {
    let is_listed = |role: &GroupId| {
        let group = &estate.groups[*role];
        !(group.core || group.available_storage) || !impact::services(estate, *role).is_empty()
    };
    estate.groups.ids().filter(is_listed).collect()
}

/// Describes the purpose of a role by the types of its services.
pub(super) fn kind(estate: &Estate, role: GroupId) -> String {
    let of_service = |id: ResourceId| {
        let service = &estate.resources[id];
        match service.kind {
            ResourceKind::SqlServer { .. } => "SQL Server".to_owned(),
            _ if service.is_availability_group() => "availability group".to_owned(),
            _ if estate.intended(id).is_some() && service.name == "SSIS" => "SSIS".to_owned(),
            _ if estate.intended(id).is_some() => format!("SSIS {}", name(&service.name)),
            ResourceKind::GenericService { .. } => "service".to_owned(),
            _ => service.type_name.to_lowercase(),
        }
    };
    let mut kinds: Vec<String> = impact::services(estate, role).into_iter().map(of_service).collect();
    kinds.sort();
    kinds.dedup();
    list(kinds, "and")
}

impl RoleSummaryV1 {
    pub(super) fn of(
        estate: &Estate,
        world: &World,
        role: GroupId,
        parts: &[Part<'_>],
        doubts: &Doubts,
    ) -> Self {
        let (role_name, owner) = (&estate.groups[role].name, world.groups[role].owner);
        let loss = Action::NodePowerOff(owner);
        let found =
            parts.iter().find_map(|part| Some((part, part.cases.iter().find(|case| *case.fault == loss)?)));
        let answer = found.and_then(|(_, case)| case.replay.as_ref()).map(|one| &one.replay.answer);
        let moved = answer.and_then(|answer| answer.roles.iter().find(|one| one.role == *role_name));
        let needed =
            parts.iter().filter(|part| part.hits.get(&role).is_some_and(|hit| hit.damage == Damage::Offline));
        let needed: Vec<String> =
            needed.filter(|part| part.kind != PartKind::Program).flat_map(part_names).collect();
        RoleSummaryV1 {
            name: role_name.clone(),
            kind: kind(estate, role),
            node: estate.cluster.nodes[owner].name.clone(),
            takes_over: moved.filter(|one| one.offline_ms.is_some()).map(|one| one.node.clone()),
            effect: found.and_then(|(_, case)| CellV1::of(estate, role, &case.hits, case)),
            is_uncertain: doubts.is_general
                || found.is_none_or(|(part, _)| doubts.survival(part) == Survival::Unknown),
            excluded: excluded(estate, world, role),
            needs: (!needed.is_empty()).then(|| list(needed, "and")),
        }
    }
}

fn part_names<'a>(part: &'a Part<'_>) -> impl Iterator<Item = String> + 'a {
    part.names.iter().map(|one| match part.kind {
        PartKind::Server => format!("server {}", host(one)),
        PartKind::Site => format!("site {}", name(one)),
        _ => name(one),
    })
}

/// Explains why the cluster never fails a role over to some nodes.
fn excluded(estate: &Estate, world: &World, role: GroupId) -> Option<String> {
    let mut nodes: NodeSet = estate.cluster.all_nodes().difference(possible_owners_now(estate, world, role));
    nodes = nodes.difference(NodeSet::of(world.groups[role].owner));
    let names = list(nodes.iter().map(|node| host(&estate.cluster.nodes[node].name)), "and");
    let reason = match (estate.availability_group_in(role), nodes.iter().count()) {
        (_, 0) => return None,
        (Some(_), count) => {
            agree(count, "has no replica with automatic failover", "have no replica with automatic failover")
        }
        (None, count) => agree(count, "is not a possible owner", "are not possible owners"),
    };
    Some(format!("{names} {reason}"))
}
