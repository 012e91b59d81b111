//! The report's list of roles: where each runs, which node takes over, and which components it can't do
//! without.

use callboard_sim::eligibility::possible_owners_now;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::survival::{ComponentKind, Survives};
use callboard_sim::verdict::trial::Harm;
use callboard_sim::world::World;
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural};
use schemars::JsonSchema;
use serde::Serialize;

use super::survival::Component;
use super::table::FailureCellV1;

/// One role, and what happens to it when its owner node loses power.
#[derive(Serialize, JsonSchema)]
pub(super) struct RoleSummaryV1 {
    name: String,
    /// The purpose of the role, such as `file server`.
    kind: String,
    /// The owner node of the role.
    node: String,
    /// The node that takes over the role when its owner loses power; null if none does, or if that failure
    /// was not simulated with `what-if`.
    takes_over: Option<String>,
    /// The effect on the role when its owner node loses power; null if the sweep found none.
    effect: Option<FailureCellV1>,
    /// Whether it is unknown if the cluster survives the loss of the role's owner node.
    is_uncertain: bool,
    /// The reason why some other nodes can't take over the role.
    excluded: Option<String>,
    /// The components whose failure leaves the role offline, as one phrase; null if there are none.
    needs: Option<String>,
}

/// Returns the roles that a report lists. The core group and Available Storage are left out unless they hold
/// a service.
pub(super) fn reported_roles(estate: &Estate) -> Vec<GroupId> {
    let is_listed = |role: &GroupId| {
        let group = &estate.groups[*role];
        !(group.core || group.is_available_storage) || !impact::services(estate, *role).is_empty()
    };
    estate.groups.ids().filter(is_listed).collect()
}

/// Describes the purpose of a role by the types of its services.
pub(super) fn describe_role_purpose(estate: &Estate, role: GroupId) -> String {
    let describe_service = |id: ResourceId| {
        let service = &estate.resources[id];
        match service.kind {
            ResourceKind::SqlServer { .. } => "SQL Server".to_owned(),
            ResourceKind::AvailabilityGroup => "availability group".to_owned(),
            _ if estate.intended_config(id).is_some() && service.name == "SSIS" => "SSIS".to_owned(),
            _ if estate.intended_config(id).is_some() => format!("SSIS {}", quoted_name(&service.name)),
            ResourceKind::GenericService { .. } => "service".to_owned(),
            _ => service.type_name.to_lowercase(),
        }
    };
    let mut kinds: Vec<String> = impact::services(estate, role).into_iter().map(describe_service).collect();
    kinds.sort();
    kinds.dedup();
    join_list(kinds, "and")
}

impl RoleSummaryV1 {
    pub(super) fn new(estate: &Estate, world: &World, role: GroupId, parts: &[Component<'_>]) -> Self {
        let (role_name, owner) = (&estate.groups[role].name, world.groups[role].owner);
        let loss = Action::NodePowerOff(owner);
        let found =
            parts.iter().find_map(|part| Some((part, part.cases.iter().find(|case| *case.fault == loss)?)));
        let answer = found.and_then(|(_, case)| case.replay.as_ref()).map(|one| &one.kept.answer);
        let moved = answer.and_then(|answer| answer.roles.iter().find(|one| one.role == *role_name));
        let needed =
            parts.iter().filter(|part| part.damage.get(&role).is_some_and(|hit| hit.harm == Harm::Offline));
        let needed: Vec<String> = needed
            .filter(|part| part.kind != ComponentKind::Program)
            .flat_map(format_component_names)
            .collect();
        RoleSummaryV1 {
            name: role_name.clone(),
            kind: describe_role_purpose(estate, role),
            node: estate.cluster.nodes[owner].name.clone(),
            takes_over: moved.filter(|one| one.offline_ms.is_some()).map(|one| one.node.clone()),
            effect: found.and_then(|(_, case)| FailureCellV1::for_role(estate, role, &case.damage, case)),
            is_uncertain: found.is_none_or(|(part, _)| part.survives == Survives::Unknown),
            excluded: describe_excluded_nodes(estate, world, role),
            needs: (!needed.is_empty()).then(|| join_list(needed, "and")),
        }
    }
}

fn format_component_names<'a>(part: &'a Component<'_>) -> impl Iterator<Item = String> + 'a {
    part.names.iter().map(|one| match part.kind {
        ComponentKind::Server => format!("server {}", display_host(one)),
        ComponentKind::Site => format!("site {}", quoted_name(one)),
        _ => quoted_name(one),
    })
}

/// Explains why the cluster never fails a role over to some nodes.
fn describe_excluded_nodes(estate: &Estate, world: &World, role: GroupId) -> Option<String> {
    let mut nodes: NodeSet = estate.cluster.all_nodes().difference(possible_owners_now(estate, world, role));
    nodes = nodes.difference(NodeSet::of(world.groups[role].owner));
    let names = join_list(nodes.iter().map(|node| display_host(&estate.cluster.nodes[node].name)), "and");
    let reason = match (estate.availability_group_in_role(role), nodes.iter().count()) {
        (_, 0) => return None,
        (Some(_), count) => singular_or_plural(
            count,
            "has no replica with automatic failover",
            "have no replica with automatic failover",
        ),
        (None, count) => singular_or_plural(count, "is not a possible owner", "are not possible owners"),
    };
    Some(format!("{names} {reason}"))
}
