//! The rows of distributed availability groups, whose two replicas are groups. This cluster is the side that sends.

use callboard_sim::model::distributed::LinkState;
use callboard_validator::change::Key;
use callboard_validator::tsql::{Table, Value};

use super::databases::HEALTH;
use super::{Viewer, id};
use crate::sql::state::Member;

/// One of the two replicas of a distributed group.
struct Side {
    distributed_group: String,
    name: String,
    is_local: bool,
    state: LinkState,
}

impl Side {
    fn group_id(&self) -> Value {
        id(&["group", &self.distributed_group])
    }

    fn replica_id(&self) -> Value {
        id(&["replica", &self.distributed_group, &self.name])
    }

    fn health(&self) -> usize {
        if self.state.is_broken() { 0 } else { 2 }
    }
}

/// Names that the estate lacks are made up.
fn sides(local: Member<'_>) -> Vec<Side> {
    let stated = local.cluster.description().text_value(local.group(), Key::DistributedGroup);
    let mut links =
        Vec::from_iter(local.view.group.links.iter().map(|link| (link.partner.clone(), link.state)));
    if links.is_empty() && stated.is_some() {
        links.push((format!("{}_remote", local.group()), LinkState::Healthy));
    }
    let seen =
        |state| if local.is_primary() && local.view.has_active_primary() { state } else { LinkState::Unread };
    let mut sides = Vec::new();
    for (at, (partner, state)) in links.into_iter().enumerate() {
        let distributed_group = match stated {
            Some(name) if at == 0 => name.to_owned(),
            _ => format!("{}_{partner}", stated.unwrap_or(local.group())),
        };
        sides.push(Side {
            distributed_group: distributed_group.clone(),
            name: local.group().to_owned(),
            is_local: true,
            state: seen(LinkState::Healthy),
        });
        sides.push(Side { distributed_group, name: partner, is_local: false, state: seen(state) });
    }
    sides
}

/// Adds the rows that a view has for distributed groups. Their other columns are NULL.
pub(super) fn add_rows(viewer: Viewer<'_>, view: &str, table: &mut Table) {
    let sides = || viewer.locals_with_quorum().flat_map(sides);
    let more = match view {
        "sys.availability_groups" => table!(sides().filter(|side| side.is_local), |it| {
            group_id: it.group_id(),
            name: &*it.distributed_group,
            is_distributed: true,
            cluster_type: 1_i64,
            cluster_type_desc: "none",
        }),
        "sys.availability_replicas" => table!(sides(), |it| {
            replica_id: it.replica_id(),
            group_id: it.group_id(),
            replica_server_name: &*it.name,
            availability_mode: 0_i64,
            availability_mode_desc: "ASYNCHRONOUS_COMMIT",
            failover_mode: 1_i64,
            failover_mode_desc: "MANUAL",
            session_timeout: 10_i64,
            primary_role_allow_connections_desc: "ALL",
            secondary_role_allow_connections_desc: "ALL",
            backup_priority: 50_i64,
            seeding_mode_desc: "AUTOMATIC",
        }),
        "sys.dm_hadr_availability_replica_states" => {
            table!(sides().filter(|side| side.state != LinkState::Unread), |it| {
                replica_id: it.replica_id(),
                group_id: it.group_id(),
                is_local: it.is_local,
                role: if it.is_local { 1_i64 } else { 2 },
                role_desc: if it.is_local { "PRIMARY" } else { "SECONDARY" },
                connected_state: i64::from(it.state != LinkState::Disconnected),
                connected_state_desc: if it.state == LinkState::Disconnected { "DISCONNECTED" } else { "CONNECTED" },
                synchronization_health: it.health(),
                synchronization_health_desc: HEALTH[it.health()],
            })
        }
        _ => return,
    };
    for row in more.rows {
        let cell = |column| {
            more.columns.iter().position(|own| own == column).map_or(Value::Null, |at| row[at].clone())
        };
        table.rows.push(table.columns.iter().map(cell).collect());
    }
}
