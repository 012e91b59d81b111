//! The check of each need of a target, for the script and for a person, and the command that moves a role there.

use callboard_sim::model::server_object::ServerObjectKind;
use callboard_text::line::{GROUP, LIKEWISE, Line};
use callboard_text::phrases::join_list;
use callboard_text::powershell::string_literal_for_console;
use callboard_text::tsql::failover_statement;
use callboard_validator::change::{Kind, LiveCluster};

use super::by_hand::{has_wildcard, object_lookup_command};
use crate::file::{PowerShellArgument, PowerShellCall};
use crate::model::safeguards::{MoveTarget, TargetCheck};
use crate::planner::rehearsal::targets::{Need, Target, TargetReplica};

/// Without `reads_sql`, the script has no connection to SQL Server, and no check makes it need one.
/// `initial` is the cluster before the first step.
pub(crate) fn describe_target(target: &Target, initial: &LiveCluster, reads_sql: bool) -> MoveTarget {
    let Target { role, node, replica, needs } = target;
    let initial_needs = Target::if_possible(initial, role, node).map_or_default(|one| one.needs);
    let command = match replica {
        Some(TargetReplica { group, server }) => {
            let text = format!("On {server}:  {}{LIKEWISE}", failover_statement(group));
            Line::example(role, format!("failover to {server}"), text)
        }
        None => move_command(role, node).into(),
    };
    let replica = replica.as_ref().filter(|_| reads_sql);
    MoveTarget {
        role: role.clone(),
        node: node.clone(),
        replica: replica.map(|one| [one.group.clone(), one.server.clone()]),
        command,
        accepts_pending_restart: initial.description().has_restart_pending(node),
        checks: needs
            .iter()
            .filter_map(|need| check_of(need, target, replica, !initial_needs.contains(need)))
            .collect(),
    }
}

fn move_command(role: &str, node: &str) -> String {
    let node = string_literal_for_console(node);
    if has_wildcard(role) {
        format!("{} | Move-ClusterGroup -Node {node}", object_lookup_command(Kind::Role, role))
    } else {
        format!("Move-ClusterGroup -Name {} -Node {node}", string_literal_for_console(role))
    }
}

fn with_list(call: PowerShellCall, name: &'static str, texts: &[String]) -> PowerShellCall {
    if texts.is_empty() {
        call
    } else {
        call.with_argument(name, PowerShellArgument::from_texts(texts.to_vec()))
    }
}

fn check_of(
    need: &Need,
    target: &Target,
    replica: Option<&TargetReplica>,
    is_late: bool,
) -> Option<TargetCheck> {
    let Target { role, node, .. } = target;
    let on_node = |command| PowerShellCall::new(command).with_text("Node", node);
    let of_role = |command| on_node(command).with_text("Role", role);
    let check = |what: String, find, by_hand: Line| TargetCheck {
        what,
        find,
        by_hand,
        is_vital: need.is_vital(),
        is_late,
    };
    Some(match need {
        Need::Service { name, .. } => check(
            format!("Service {name} on {node}"),
            on_node("Find-ServiceFault").with_text("Service", name),
            format!("The service {name} is installed on {node}, and not disabled. It need not be running.")
                .into(),
        ),
        Need::Agent { service, is_listed } => {
            let find = of_role("Find-AgentFault").with_text("Service", service);
            let condition = if *is_listed { "" } else { ", if it runs on the primary" };
            check(
                format!("SQL Server Agent ({service}) on {node}"),
                if *is_listed { find.with_switch("IsExpected") } else { find },
                format!("SQL Server Agent ({service}) is running on {node}{condition}.").into(),
            )
        }
        Need::Folder { path, service } => check(
            format!("Folder {path} on {node}"),
            on_node("Find-FolderFault").with_text("Path", path).with_text("Service", service),
            format!("The tempdb folder {path} exists on {node}.").into(),
        ),
        Need::Certificate { instance } => check(
            format!("TLS certificate of {instance} on {node}"),
            of_role("Find-CertificateFault").with_text("Instance", instance),
            format!("If {instance} uses a TLS certificate, {node} has it with its private key.").into(),
        ),
        Need::Disks { resource, disks } => check(
            format!("Disks of {resource}"),
            with_list(PowerShellCall::new("Find-DiskFault").with_text("Resource", resource), "Disks", disks),
            format!("{resource} still depends on {}, in the same role.", disks.join(", ")).into(),
        ),
        Need::Adapter => check(
            format!("Network adapters of {node}"),
            of_role("Find-AdapterFault"),
            format!("Get-ClusterNetworkInterface shows no Failed adapter of {node} in a client network.")
                .into(),
        ),
        Need::PossibleOwner { resources } => check(
            format!("Possible owners in {role}"),
            with_list(of_role("Find-OwnerFault"), "Resources", resources),
            Line::sentence(role, format!("{node} is a possible owner of the listener of {GROUP}.")),
        ),
        Need::SsisConfiguration { resource, key } => check(
            format!("Configuration of {resource} on {node}"),
            on_node("Find-SsisFault").with_text("Resource", resource).with_text("Key", key),
            format!("{resource} has a checkpoint for {key}, or {node} has the same value as the owner node.")
                .into(),
        ),
        Need::SystemLogin => {
            let server = &replica?.server;
            check(
                format!("Permissions of SYSTEM on {server}"),
                PowerShellCall::new("Find-SystemFault").with_text("Server", server),
                format!(
                    "The login of SYSTEM is enabled on {server}, and may connect, view the server state and alter \
                     any availability group."
                )
                .into(),
            )
        }
        Need::Endpoint => {
            let server = &replica?.server;
            check(
                format!("Endpoint of {server}"),
                PowerShellCall::new("Find-EndpointFault").with_text("Server", server),
                format!("The endpoint of {server} is started, and has no expired certificate.").into(),
            )
        }
        Need::Connect => {
            let TargetReplica { group, server } = replica?;
            check(
                format!("CONNECT between {server} and the primary"),
                PowerShellCall::new("Find-ConnectFault").with_text("Group", group).with_text("Server", server),
                format!("The service accounts of {server} and of the primary may connect to each other's endpoint.").into(),
            )
        }
        Need::ServerObjects { kind, needed, approved, with_right_sid } => {
            let TargetReplica { group, server } = replica?;
            let info = kind.info();
            let find =
                PowerShellCall::new("Find-ObjectFault").with_text("Group", group).with_text("Server", server);
            let find = with_list(find.with_text("Kind", info.noun), "Needed", needed);
            let find = with_list(find, "RightSid", with_right_sid);
            let known = if needed.is_empty() {
                String::new()
            } else {
                format!(", such as {}", join_list(needed.iter().cloned(), "and"))
            };
            let state = if *kind == ServerObjectKind::Login {
                " Each is enabled, and has its user's SID."
            } else {
                ""
            };
            let exception =
                if approved.is_empty() { "" } else { " Differences known to this plan do not count." };
            check(
                format!("Needed {} on {server}{known}", info.plural),
                with_list(find, "Approved", approved),
                Line::sentence(
                    group,
                    format!(
                        "{server} has the {} that {GROUP} uses on the primary{known}.{state}{exception}",
                        info.plural
                    ),
                ),
            )
        }
    })
}
