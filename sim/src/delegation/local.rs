//! Connections between two services on one computer. They need no delegation, unless they use another host
//! name (`delegation:D-01` to `D-03`, `D-61`).

use super::directory::{Directory, SpnOwner};
use super::hop::{SameMachine, TargetService};
use super::mode::KdcMode;
use super::refusal::{ErrorCode, Refusal};

/// The result of a connection within one computer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LocalConnectionResult {
    /// The connection succeeds without delegation, because a logon token is valid on its own computer. The
    /// field holds the ids of the documented delegation rules that say so.
    NoSecondHop(&'static [&'static str]),
    /// The loopback check refuses NTLM to a name that is not the computer's own.
    Refused(Refusal),
    /// The connection uses Kerberos to a network name, so it needs delegation although it is local.
    DelegationAgain,
}

/// Decides the result of a connection to the service `back` on the same computer.
pub(crate) fn check_local_connection(
    directory: &Directory,
    mode: KdcMode,
    back: &TargetService,
    connection: SameMachine,
) -> LocalConnectionResult {
    if connection.local_protocol || connection.own_name {
        return LocalConnectionResult::NoSecondHop(&["delegation:D-01"]);
    }
    match directory.owner(&back.spn, mode) {
        SpnOwner::One(_) | SpnOwner::ByHost(_) => LocalConnectionResult::DelegationAgain,
        SpnOwner::Nobody | SpnOwner::Several if connection.loopback_check => {
            LocalConnectionResult::Refused(Refusal {
                error: ErrorCode::Sql(18452),
                ntstatus: None,
                why: "the loopback check blocks NTLM to the same computer under another name",
                rules: &["delegation:D-03", "delegation:D-61"],
            })
        }
        SpnOwner::Nobody | SpnOwner::Several => {
            LocalConnectionResult::NoSecondHop(&["delegation:D-01", "delegation:D-03"])
        }
    }
}
