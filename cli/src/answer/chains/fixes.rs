//! The fixes for a broken chain of calls (client to service to service), with their side effects and the
//! restarts that they need.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, ChainAnswer, FixApproach, RouteChange,
    ServiceEndpoint,
};
use callboard_sim::model::call::{Authentication, Caller, ProcessIdentity, short_host_name};
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::placement::RolePlacement;

use super::wording::{format_chain_path, is_computer_account};
use crate::json::chains::{ChainFixV1, FixStepV1, edits};
use crate::json::parts::{CommandV1, StepV1};
use crate::text::phrases::{display_host, join_list, quoted_name};

/// The start of each caution about a fix that is marked as weakening security.
pub(super) const WEAKENS_SECURITY: &str = "This weakens security";

pub(super) fn fix_to_json(answer: &ChainAnswer, fix: &CallChainFix) -> ChainFixV1 {
    let target = CallChainWithFix { call_route: &fix.fixed_route, role_placement: &answer.role_placement };
    let steps = describe_steps(target, fix);
    let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
    let mut who: Vec<String> = Vec::new();
    for step in &steps {
        who.extend((!who.contains(&step.who)).then(|| step.who.clone()));
    }
    let refreshes = target.list_restarts_and_purges(&fix.changes);
    let clauses = join_list(refreshes.iter().map(Refresh::to_clause), "and");
    ChainFixV1 {
        change: steps.iter().map(|step| step.change.as_str()).collect::<Vec<_>>().join(" "),
        powershell: (!commands.is_empty()).then(|| commands.join("\n")),
        verdict: fix.outcome_after_fix.verdict.name(),
        arrives_as: fix.outcome_after_fix.account_at_last_service().map(str::to_owned),
        weakens_security: fix.approach.weakens_security(),
        cautions: target
            .describe_remoting_conflict(&fix.changes)
            .into_iter()
            .chain(describe_risks(fix))
            .collect(),
        afterwards: (!refreshes.is_empty()).then(|| format!("Then {clauses}.")),
        refresh_steps: refreshes.iter().map(Refresh::to_step).collect(),
        breaks: fix.newly_broken_chains.clone(),
        edits: edits::estate_edits(fix),
        who,
        steps,
    }
}

/// Describes the steps of a fix and of its repairs, in an order in which they work.
fn describe_steps(target: CallChainWithFix<'_>, fix: &CallChainFix) -> Vec<FixStepV1> {
    let own = fix.changes.chunk_by(belong_to_same_step);
    let mut steps: Vec<_> = own.map(|changes| (phase(&changes[0]), target.describe_step(changes))).collect();
    for repair in &fix.repairs {
        let other = CallChainWithFix { call_route: &repair.route, role_placement: &repair.role_placement };
        let kept = match repair.is_for_chain {
            true => format_chain_path(repair.route.client_and_service_names()),
            false => "PowerShell remoting".to_owned(),
        };
        for changes in repair.changes.chunk_by(belong_to_same_step) {
            let mut step = other.describe_step(changes);
            step.change += &format!(" That keeps {kept} working.");
            steps.push((phase(&changes[0]), step));
        }
    }
    steps.sort_by_key(|(phase, _)| *phase);
    steps.into_iter().map(|(_, step)| step).collect()
}

/// The moment of a step within a fix.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Prepare,
    /// Unconstrained delegation ends only when the lists that replace it are there.
    Withdraw,
    /// Commands for a named computer come after those that run anywhere, so that its name covers only them.
    OnComputers,
    Connect,
}

fn phase(change: &RouteChange) -> Phase {
    match change {
        RouteChange::Account(_, AccountChange::DisableUnconstrainedDelegation) => Phase::Withdraw,
        RouteChange::Call(
            _,
            CallChange::SetAuthentication(Authentication::CredSsp) | CallChange::AllowAutomaticLogon,
        ) => Phase::OnComputers,
        RouteChange::Call(_, CallChange::IncludePortInSpn) => Phase::Connect,
        _ => Phase::Prepare,
    }
}

/// Something that makes a change of accounts or services count.
#[derive(PartialEq)]
pub(super) enum Refresh {
    Run { commands: &'static [&'static str], on: String },
    Restart(String),
}

impl Refresh {
    pub(super) fn to_clause(&self) -> String {
        match self {
            Refresh::Run { commands, on } => format!("run {} on {on}", commands.join(" and ")),
            Refresh::Restart(part) => format!("restart {part}"),
        }
    }

    fn to_step(&self) -> StepV1 {
        match self {
            Refresh::Run { commands, on } => StepV1::new(
                format!("renew the tickets on {on}"),
                commands.iter().copied().map(CommandV1::on_server),
            ),
            Refresh::Restart(_) => StepV1::new(self.to_clause(), []),
        }
    }
}

/// Says how a client gets new tickets, with the commands of its system.
pub(super) fn renew_tickets(client: &Caller) -> Refresh {
    let commands: &[&str] = match (client.runs_linux(), client.credentials.asks_forwardable) {
        (false, _) => &["klist purge"],
        (true, true) => &["kdestroy", "kinit -f"],
        (true, false) => &["kdestroy", "kinit"],
    };
    Refresh::Run { commands, on: display_host(&client.computer) }
}

/// Returns true if two changes make the same kind of SPN change to one account, so that all spellings of an
/// SPN are handled in one step.
fn belong_to_same_step(first: &RouteChange, second: &RouteChange) -> bool {
    use AccountChange::{AddSpn, AllowDelegationTo, RemoveSpn};
    let (RouteChange::Account(one, first), RouteChange::Account(other, second)) = (first, second) else {
        return false;
    };
    one == other
        && matches!(
            (first, second),
            (AddSpn(_), AddSpn(_))
                | (RemoveSpn(_), RemoveSpn(_))
                | (AllowDelegationTo(_), AllowDelegationTo(_))
        )
}

fn describe_risks(fix: &CallChainFix) -> Vec<String> {
    let weakness = match fix.approach {
        FixApproach::ForwardTgt | FixApproach::UnconstrainedDelegation => {
            Some("the server gets each user's TGT, and can use it anywhere")
        }
        FixApproach::CredSsp => Some("the server gets the user's password"),
        FixApproach::AllowRc4 => Some("the password can be cracked from an RC4 ticket"),
        FixApproach::RemoveAccountProtection => Some("the account loses a protection"),
        FixApproach::ExtendTrust => Some("more accounts can log on across the trust"),
        FixApproach::TgtAcrossTrust => {
            Some("the other forest gets the TGT of every user who calls one of its trusted servers")
        }
        FixApproach::DelegateToDomainController => Some(
            "whoever controls the delegating server can act at the domain controller as any administrator who is not protected",
        ),
        _ => None,
    };
    let is_transition = |change: &RouteChange| {
        matches!(change, RouteChange::Account(_, AccountChange::AllowProtocolTransition))
    };
    let risk = if fix.changes.iter().any(is_transition) {
        Some("With any protocol, that account can act as any user there, without a logon.")
    } else {
        (weakness.is_none() && fix.outcome_after_fix.uses_forwarded_tgt()).then_some(
            "The chain then relies on the unconstrained delegation that is already set. A list is safer.",
        )
    };
    let broken = fix.newly_broken_chains.iter().map(format_chain_path);
    let breaks =
        (!fix.newly_broken_chains.is_empty()).then(|| format!("This breaks {}.", join_list(broken, "and")));
    let weakness = weakness.map(|reason| format!("{WEAKENS_SECURITY}: {reason}."));
    weakness.into_iter().chain(risk.map(str::to_owned)).chain(breaks).collect()
}

/// A chain of service calls after a proposed configuration fix was applied. It is used to describe the steps
/// of that fix.
#[derive(Clone, Copy)]
pub(super) struct CallChainWithFix<'a> {
    pub(super) call_route: &'a CallRoute,
    role_placement: &'a RolePlacement,
}

impl<'a> CallChainWithFix<'a> {
    /// Returns a warning if the fix registers a computer's `HTTP` SPN for another account. PowerShell
    /// remoting asks for that same SPN, whether or not the estate lists it (`chains:C-41`).
    fn describe_remoting_conflict(self, changes: &[RouteChange]) -> Option<String> {
        let taken = (0..self.call_route.legs.len()).map(|hop| self.hop_endpoint(hop)).find(|endpoint| {
            let own = format!("HTTP/{}", endpoint.full_name());
            changes.iter().any(|change| match change {
                RouteChange::Account(name, AccountChange::AddSpn(spn)) => {
                    spn.eq_ignore_ascii_case(&own) && !is_computer_account(self.call_route, name)
                }
                _ => false,
            })
        })?;
        Some(format!(
            "PowerShell remoting to {} then needs -IncludePortInSPN. A host name of its own for {} avoids that.",
            display_host(short_host_name(taken.computer)),
            quoted_name(&taken.service.name)
        ))
    }

    /// Describes the restarts and ticket purges that a fix needs, because tickets and refusals are cached
    /// (`chains:C-08`).
    fn list_restarts_and_purges(self, changes: &[RouteChange]) -> Vec<Refresh> {
        let in_directory =
            changes.iter().any(|change| matches!(change, RouteChange::Account(..) | RouteChange::Trust(..)));
        let is_changed = |account: &str| {
            changes.iter().any(|change| match change {
                RouteChange::Account(_, AccountChange::AcceptDelegationFrom(name))
                | RouteChange::Account(name, _) => name.eq_ignore_ascii_case(account),
                _ => false,
            })
        };
        let (mut purged, mut restarted) = (Vec::new(), Vec::new());
        for (hop, leg) in self.call_route.legs.iter().enumerate() {
            let (endpoint, is_last) = (self.hop_endpoint(hop), hop + 1 == self.call_route.legs.len());
            let computer = endpoint.computer_account();
            if !is_last && is_changed(&computer) && is_computer_account(self.call_route, &computer) {
                let host = display_host(short_host_name(endpoint.computer));
                let commands: &[&str] = if may_run_as_network_service(endpoint) {
                    &["klist purge -li 0x3e7", "klist purge -li 0x3e4"]
                } else {
                    &["klist purge -li 0x3e7"]
                };
                purged.push(Refresh::Run { commands, on: host });
            }
            let needs_restart = changes.iter().any(|change| match change {
                RouteChange::Service(name, _) => *name == leg.service.name,
                RouteChange::Account(name, AccountChange::ResetPassword) => {
                    endpoint.decrypting_account().as_ref() == Some(name)
                }
                _ => false,
            });
            if needs_restart || in_directory && !is_last {
                let part = endpoint.type_info().part_to_restart.map(|part| format!("{part} of "));
                restarted.push(
                    part.unwrap_or_else(|| "the service ".to_owned()) + &quoted_name(&leg.service.name),
                );
            }
        }
        purged.dedup();
        let mut actions = purged;
        actions.extend(restarted.into_iter().map(Refresh::Restart));
        actions.extend(in_directory.then(|| renew_tickets(&self.call_route.client)));
        actions
    }

    pub(super) fn hop_endpoint(self, hop: usize) -> ServiceEndpoint<'a> {
        self.call_route.endpoint(hop, self.role_placement)
    }
}

/// Whether a service may keep its tickets in the logon session of NETWORK SERVICE, and not in that of the system.
fn may_run_as_network_service(endpoint: ServiceEndpoint<'_>) -> bool {
    let is_stated = match endpoint.identity {
        ProcessIdentity::ComputerAccount { local_name: Some(name) } => {
            name.to_lowercase().contains("network")
        }
        ProcessIdentity::ComputerAccount { local_name: None } => !endpoint.service.identity_is_assumed,
        _ => false,
    };
    is_stated || endpoint.service.service_type == ServiceType::WinRm
}
