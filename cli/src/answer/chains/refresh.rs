//! Words the restarts and ticket purges that follow a fix. Each names its server.

use callboard_diagnosis::chains::refresh::{Hosting, Refresh, RefreshAction, TicketCache};
use callboard_sim::model::service_type::ServiceType;
use callboard_text::phrases::quoted_name;

use super::wording::display_server;
use crate::json::parts::{CommandV1, StepV1};

pub(super) fn describe_refresh(refresh: &Refresh) -> StepV1 {
    let server = display_server(&refresh.computer);
    match &refresh.action {
        RefreshAction::Purge(cache) => StepV1::new(
            format!("purge the Kerberos tickets on {server}"),
            purge_commands(*cache).iter().copied().map(CommandV1::on_server),
        ),
        RefreshAction::FlushDns => StepV1::new(
            format!("flush the DNS cache on {server}"),
            [CommandV1::on_server("ipconfig /flushdns")],
        ),
        RefreshAction::Restart { service, kind, hosting } => {
            StepV1::new(describe_restart(&quoted_name(service), &server, *kind, *hosting), [])
        }
        RefreshAction::RestartServer => {
            StepV1::new(format!("restart {server} (this interrupts all of its services)"), [])
        }
        RefreshAction::Wait => {
            StepV1::new(format!("wait 15 minutes for the cached Kerberos failure on {server} to expire"), [])
        }
    }
}

/// Draws a step as one clause, for the fields of JSON that have no place for commands.
pub(super) fn with_inline_commands(step: &StepV1) -> String {
    let commands: Vec<&str> = step.commands.iter().map(|command| command.text.as_str()).collect();
    if commands.is_empty() {
        step.text.clone()
    } else {
        format!("{} with {}", step.text, commands.join(" and "))
    }
}

fn purge_commands(cache: TicketCache) -> &'static [&'static str] {
    match cache {
        TicketCache::System => &["klist purge -li 0x3e7"],
        TicketCache::SystemAndNetworkService => &["klist purge -li 0x3e7", "klist purge -li 0x3e4"],
        TicketCache::WindowsUser => &["klist purge"],
        TicketCache::LinuxUser { is_forwardable: true } => &["kdestroy", "kinit -f"],
        TicketCache::LinuxUser { is_forwardable: false } => &["kdestroy", "kinit"],
    }
}

/// Names what is restarted, and what that interrupts.
fn describe_restart(service: &str, server: &str, kind: ServiceType, hosting: Hosting) -> String {
    let impact = if kind.properties().has_sql_logins {
        "this causes downtime for its databases"
    } else {
        "this interrupts its users"
    };
    match (hosting, kind.properties().part_to_restart) {
        (Hosting::AvailabilityGroup, _) => format!(
            "restart SQL Server on {server} and every other replica of {service}, each while it is a secondary (the failover interrupts its users)"
        ),
        (Hosting::Role, _) => format!(
            "restart {service} on {server} by taking its cluster resource offline and online ({impact})"
        ),
        (Hosting::Standalone, Some(part)) => format!("restart {part} of {service} on {server} ({impact})"),
        (Hosting::Standalone, None) => format!("restart {service} on {server} ({impact})"),
    }
}
