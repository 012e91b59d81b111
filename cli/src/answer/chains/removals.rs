//! Words what comes with the removal of an SPN: the step that first reads the service's account, and the warning.
//!
//! An account in the file may be mistyped or out of date. The SPN is then where it belongs, and its removal breaks
//! every Kerberos logon.

use callboard_sim::call_chain::{CallRoute, SpnRemoval};
use callboard_sim::model::call::{CalledService, ProcessIdentity, short_host_name};
use callboard_sim::model::service_type::ServiceType;
use callboard_text::phrases::{display_host, quoted_name};
use callboard_text::powershell::escape_comment;

use super::checks::{READ_KERNEL_URLS, READ_POOL_ACCOUNTS, READ_SERVICE_ACCOUNTS};
use super::wording::{format_account, truncate_identifier};
use crate::json::chains::FixStepV1;

/// Describes the step that must precede a removal.
pub(super) fn describe_check(route: &CallRoute, removal: &SpnRemoval) -> FixStepV1 {
    let computer = display_host(&removal.computer);
    let claim = match removal.service.as_ref().zip(removal.identity.as_ref()) {
        Some((service, identity)) => describe_account(route, removal, service, identity),
        None => format!(
            "no service that needs {} runs as {}",
            format_spn(removal),
            format_account(route, &removal.holder)
        ),
    };

    let place = escape_comment(&removal.computer);
    FixStepV1 {
        change: format!("on {computer}, check that {claim}; if not, stop and correct your file"),
        commands: readers(removal).iter().map(|command| format!("{command} # on {place}")).collect(),
        who: format!("an administrator of {computer}"),
    }
}

fn describe_account(
    route: &CallRoute,
    removal: &SpnRemoval,
    service: &CalledService,
    identity: &ProcessIdentity,
) -> String {
    let account = match identity {
        ProcessIdentity::DomainAccount { name, .. } => format_account(route, name),
        _ => "a built-in or local account".to_owned(),
    };
    let claim = format!("{} runs as {account}", quoted_name(&service.name));

    if service.is_listener && !service.identity_per_node.iter().any(|one| is_holder(one, removal)) {
        format!("{claim}, and that no other replica runs as {}", format_account(route, &removal.holder))
    } else if moves_to_kernel(removal) {
        format!("{claim}, and that HTTP.sys serves its URL without IIS")
    } else {
        claim
    }
}

fn is_holder(identity: &ProcessIdentity, removal: &SpnRemoval) -> bool {
    identity
        .directory_account_on(&removal.computer)
        .is_some_and(|own| own.eq_ignore_ascii_case(&removal.holder))
}

/// Whether an ASP.NET Core service loses the SPN of its own account. IIS or Kestrel could use it there.
fn moves_to_kernel(removal: &SpnRemoval) -> bool {
    removal.service.as_ref().is_some_and(|service| {
        service.service_type == ServiceType::AspNetCore && service.use_kernel_mode != Some(false)
    }) && removal.identity.as_ref().is_some_and(|identity| is_holder(identity, removal))
}

/// Lists the commands of the check. The `HTTP` SPN of a site or of WinRM may also be that of an application pool.
fn readers(removal: &SpnRemoval) -> &'static [&'static str] {
    match removal.service.as_ref().map(|service| service.service_type) {
        _ if moves_to_kernel(removal) => &[READ_SERVICE_ACCOUNTS, READ_KERNEL_URLS],
        Some(ServiceType::Iis | ServiceType::AspNetCore | ServiceType::WinRm) => {
            &[READ_SERVICE_ACCOUNTS, READ_POOL_ACCOUNTS]
        }
        _ => &[READ_SERVICE_ACCOUNTS],
    }
}

/// Warns of the servers that the file may leave out: the other replicas if the host is a listener, or other services.
pub(super) fn describe_risk(route: &CallRoute, removal: &SpnRemoval) -> String {
    let (host, holder) = (display_host(&removal.host), format_account(route, &removal.holder));
    let may_be_listener = removal.service.as_ref().is_some_and(|service| {
        service.service_type.properties().has_sql_logins
            && service.role.is_none()
            && !short_host_name(&service.host).eq_ignore_ascii_case(&removal.host)
    });

    let risk =
        format!("confirm first that no other service that needs {} runs as {holder}", format_spn(removal));
    if may_be_listener {
        format!(
            "{risk}; if {host} is a listener, leave its SPN there and run every replica under that account, or logons fail after the next failover"
        )
    } else {
        format!("{risk}: its Kerberos logons would fail")
    }
}

fn format_spn(removal: &SpnRemoval) -> String {
    truncate_identifier(&format!("{}/{}", removal.class, removal.host))
}
