//! The fixes for a broken chain of calls (client to service to service), with their side effects and the
//! restarts that they need.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, ChainAnswer, FixApproach, FixHazard, RouteChange,
    ServiceEndpoint, simulate_chain,
};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::call::{Authentication, Caller, ProcessIdentity, short_host_name};
use callboard_sim::model::fact::ChainFact;
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::placement::RolePlacement;

use super::wording::{CallChainDescriber, format_account, format_chain_path, is_computer_account};
use crate::json::chains::{ChainFixV1, FixStepV1, edits};
use crate::json::parts::{CommandV1, StepV1};
use crate::text::phrases::{display_host, join_list, quoted_name};

/// The start of each caution about a fix that is marked as weakening security.
pub(super) const WEAKENS_SECURITY: &str = "This weakens security";

pub(super) fn fix_to_json(answer: &ChainAnswer, fix: &CallChainFix) -> ChainFixV1 {
    let target = CallChainWithFix { call_route: &fix.fixed_route, role_placement: &answer.role_placement };
    let steps = describe_steps(target, fix);
    let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
    let who = without_repeats(steps.iter().map(|step| step.who.clone()));
    let mut refreshes = target.list_restarts_and_purges(&fix.changes);
    for repair in fix.repairs.iter().filter(|repair| repair.is_for_chain) {
        let other = CallChainWithFix { call_route: &repair.route, role_placement: &repair.role_placement };
        refreshes.extend(other.list_restarts_and_purges(&repair.changes));
    }
    let is_in_directory =
        |change: &RouteChange| matches!(change, RouteChange::Account(..) | RouteChange::Trust(..));
    if fix.changes.iter().any(is_in_directory) {
        refreshes.push(renew_tickets(&fix.fixed_route.client));
    }
    let refreshes = without_repeats(refreshes);
    let hazards = without_repeats(fix.hazards.iter().map(|hazard| describe_hazard(answer, fix, hazard)));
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
            .chain(hazards)
            .collect(),
        afterwards: (!refreshes.is_empty()).then(|| format!("Then {clauses}.")),
        refresh_steps: refreshes.iter().map(Refresh::to_step).collect(),
        breaks: fix.newly_broken_chains.clone(),
        edits: edits::estate_edits(fix),
        who,
        steps,
    }
}

fn without_repeats<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}

fn describe_hazard(answer: &ChainAnswer, fix: &CallChainFix, hazard: &FixHazard) -> String {
    let shown = |account: &str| format_account(&fix.fixed_route, account);
    match hazard {
        FixHazard::RemovesOnGuess(owner, fact) => {
            format!(
                "Confirm first that {}.",
                CallChainDescriber::of(answer).describe_fact(owner, *fact).assumed
            )
        }
        FixHazard::TakesSpn { account, host } => format!(
            "Confirm first that no other service on {} runs as {}: it would lose its SPN, and refuse all Kerberos logons.",
            display_host(host),
            shown(account)
        ),
        FixHazard::AddsOnGuess { service, account, fact } => {
            let service = quoted_name(service);
            let claim = match fact {
                ChainFact::Port => {
                    format!("which port {service} has, because drivers ask for the SPN with the port")
                }
                ChainFact::Host => format!("by which name {service} is called"),
                _ => format!("that {service} uses the key of {}", shown(account)),
            };
            format!(
                "Confirm first {claim}. An SPN on the wrong account stops logons that work with NTLM today."
            )
        }
        FixHazard::ChangesWhoArrives(service) => format!(
            "Confirm first that each user can be passed on to {} and may log on there, or calls that work today fail.",
            quoted_name(service)
        ),
        FixHazard::EndsUnconstrained(account) => {
            format!("Confirm first that {} delegates to no server outside this file.", shown(account))
        }
        FixHazard::NarrowsResourceBased(account) => format!(
            "With a list, the resource-based delegation of {} stops for users who come without Kerberos.",
            shown(account)
        ),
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
            step.change += &if repair.works_today {
                format!(" That keeps {kept} working.")
            } else {
                format!(" That is for {kept}.")
            };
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
    Run {
        commands: &'static [&'static str],
        on: String,
    },
    Restart(String),
    /// A service that is not restarted remembers a refused ticket for a while.
    Wait(String),
}

impl Refresh {
    pub(super) fn to_clause(&self) -> String {
        match self {
            Refresh::Run { commands, on } => format!("run {} on {on}", commands.join(" and ")),
            Refresh::Restart(part) => format!("restart {part}"),
            Refresh::Wait(computer) => format!("wait 15 minutes, until {computer} has forgotten the refusal"),
        }
    }

    fn to_step(&self) -> StepV1 {
        match self {
            Refresh::Run { commands, on } => StepV1::new(
                format!("renew the tickets on {on}"),
                commands.iter().copied().map(CommandV1::on_server),
            ),
            Refresh::Restart(_) | Refresh::Wait(_) => StepV1::new(self.to_clause(), []),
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
    let is_resource_based = |change: &RouteChange| {
        matches!(change, RouteChange::Account(_, AccountChange::AcceptDelegationFrom(_)))
    };
    let risk = if fix.changes.iter().any(is_transition) {
        Some("With any protocol, that account can act as any user there, without a logon.")
    } else if fix
        .changes
        .iter()
        .chain(fix.repairs.iter().flat_map(|repair| &repair.changes))
        .any(is_resource_based)
    {
        Some(
            "The account that delegates can then act as any user, without a logon, at every service of the target's account.",
        )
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
    pub(super) role_placement: &'a RolePlacement,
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
            "PowerShell remoting to {} then needs -IncludePortInSPN, and its sites under other accounts refuse Kerberos. A host name of its own for {} avoids that.",
            display_host(short_host_name(taken.computer)),
            quoted_name(&taken.service.name)
        ))
    }

    /// Describes the restarts and ticket purges that a fix needs, because tickets and refusals are cached
    /// (`chains:C-08`).
    fn list_restarts_and_purges(self, changes: &[RouteChange]) -> Vec<Refresh> {
        let outcome = simulate_chain(self.call_route, self.role_placement, KdcMode::Windows);
        let mut actions = Vec::new();
        for (hop, leg) in self.call_route.legs.iter().enumerate() {
            let endpoint = self.hop_endpoint(hop);
            let host = display_host(short_host_name(endpoint.computer));
            let calls_on = hop + 1 < self.call_route.legs.len();
            let has_new_rights =
                |account: &str| calls_on && changes.iter().any(|change| changes_rights_of(change, account));
            let computer = endpoint.computer_account();
            let is_purged = has_new_rights(&computer) && is_computer_account(self.call_route, &computer);
            if is_purged {
                let commands: &[&str] = if may_run_as_network_service(endpoint) {
                    &["klist purge -li 0x3e7", "klist purge -li 0x3e4"]
                } else {
                    &["klist purge -li 0x3e7"]
                };
                actions.push(Refresh::Run { commands, on: host.clone() });
            }
            let is_reconfigured = changes.iter().any(|change| match change {
                RouteChange::Service(name, _) => *name == leg.service.name,
                RouteChange::Account(name, AccountChange::ResetPassword) => {
                    endpoint.decrypting_account().as_ref() == Some(name)
                }
                _ => false,
            });
            let delegates = calls_on && outcome.hops[hop + 1].delegation_mechanism.is_some();
            if is_reconfigured
                || delegates && endpoint.network_account().is_some_and(|own| has_new_rights(&own))
            {
                actions.push(Refresh::Restart(describe_restart(endpoint)));
            } else if calls_on
                && !is_purged
                && changes.iter().any(|change| self.changes_ticket_for(change, hop + 1))
            {
                actions.push(Refresh::Wait(host));
            }
        }
        actions
    }

    /// Whether a change can alter the answer that the domain controller gives to the caller of a hop.
    fn changes_ticket_for(self, change: &RouteChange, hop: usize) -> bool {
        let to = self.hop_endpoint(hop);
        match change {
            RouteChange::Account(_, AccountChange::AddSpn(spn) | AccountChange::RemoveSpn(spn)) => to
                .requested_spn(&self.call_route.legs[hop].call)
                .is_some_and(|asked| asked.eq_ignore_ascii_case(spn)),
            RouteChange::Account(name, _) => {
                to.decrypting_account().as_ref() == Some(name) && !changes_rights_of(change, name)
            }
            RouteChange::Trust(..) => true,
            RouteChange::Service(..) | RouteChange::Call(..) | RouteChange::Client(..) => false,
        }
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

/// Whether a change alters what an account may do in the name of a user.
fn changes_rights_of(change: &RouteChange, account: &str) -> bool {
    use AccountChange::*;

    match change {
        RouteChange::Account(_, AcceptDelegationFrom(name))
        | RouteChange::Account(
            name,
            AllowDelegationTo(_)
            | AllowProtocolTransition
            | TrustForDelegation
            | DisableUnconstrainedDelegation
            | JoinAuthorizationAccessGroup
            | JoinAuthorizationAccessGroupOf(_),
        ) => name.eq_ignore_ascii_case(account),
        _ => false,
    }
}

/// Names what is restarted, and what that interrupts.
fn describe_restart(endpoint: ServiceEndpoint<'_>) -> String {
    let service = quoted_name(&endpoint.service.name);
    let outage = if endpoint.type_info().has_sql_logins {
        "its databases are offline meanwhile"
    } else {
        "its users are interrupted"
    };
    if endpoint.service.is_listener {
        format!(
            "SQL Server on each replica of {service} while it is a secondary (the failover interrupts its users)"
        )
    } else if endpoint.service.role.is_some() {
        format!("{service} by taking its resource offline and online in the cluster ({outage})")
    } else if let Some(part) = endpoint.type_info().part_to_restart {
        format!("{part} of {service} ({outage})")
    } else {
        format!("the service {service} ({outage})")
    }
}
