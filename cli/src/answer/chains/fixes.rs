//! The fixes for a broken chain of calls (client to service to service), with their side effects and the
//! restarts that they need.

use callboard_diagnosis::chains::causes::RankedCause;
use callboard_diagnosis::chains::cures::{Cure, cures_beside};
use callboard_diagnosis::chains::guesses::{Guess, find_guesses};
use callboard_diagnosis::chains::refresh::refreshes_after;
use callboard_diagnosis::chains::{is_computer_account, without_repeats};
use callboard_diagnosis::reference::symptoms::Proof;
use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, ChainAnswer, ChainVerdict, FixApproach, FixHazard,
    RouteChange, ServiceEndpoint,
};
use callboard_sim::model::call::{Authentication, short_host_name};
use callboard_sim::model::fact::ChainFact;
use callboard_sim::model::logon_check::LogonCheck;
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_text::phrases::{capitalize, display_host, join_list, quoted_name, to_sentence};
use callboard_text::powershell::{escape_comment, module_remark};

use super::described::FixClauses;
use super::error::{describe_cure, describe_row};
use super::program_steps::LocalCommand;
use super::refresh::{describe_refresh, with_inline_commands};
use super::removals;
use super::wording::{CallChainDescriber, format_account, format_chain_path, truncate_identifier};
use crate::json::chains::{ChainFixV1, FixStepV1, edits};
use crate::json::parts::{CommandV1, StepV1};

/// Words a fix as clauses, and draws its entry in JSON from them.
/// `listed` has the causes of a message, if there is one, and `checks` the logon checks of the estate.
pub(super) fn describe_fix(
    answer: &ChainAnswer,
    fix: &CallChainFix,
    listed: &[RankedCause<'_>],
    checks: &[LogonCheck],
) -> (ChainFixV1, FixClauses) {
    let guesses = find_guesses(fix, &answer.role_placement);
    let target = CallChainWithFix {
        call_route: &fix.fixed_route,
        role_placement: &answer.role_placement,
        guesses: &guesses,
    };
    let cures = cures_beside(answer, fix, listed);
    let mut changes = Vec::from_iter(cures.iter().map(Step::of_cure));
    changes.extend(describe_steps(target, fix));
    let account_checks = check_accounts(fix);
    let mut prompts = account_checks.clone();
    prompts.extend(guesses.iter().map(|guess| Step::of_guess(target, guess)));
    let fixed = CallChainDescriber {
        call_route: &fix.fixed_route,
        outcome: &fix.outcome_after_fix,
        ..CallChainDescriber::of(answer)
    };
    let (rests_on, premises) = fix.premises.iter().map(|premise| fixed.describe_premise(premise)).unzip();
    let refreshes: Vec<StepV1> =
        refreshes_after(fix, &cures, &answer.role_placement).iter().map(describe_refresh).collect();
    let mut cautions = Vec::from_iter(target.describe_remoting_conflict(&fix.changes));
    cautions.extend(describe_risks(fix));
    cautions
        .extend(without_repeats(&fix.hazards).into_iter().map(|hazard| describe_hazard(answer, fix, hazard)));
    let clauses = FixClauses {
        steps: prompts
            .iter()
            .chain(&changes)
            .flat_map(Step::to_numbered_steps)
            .chain(refreshes.clone())
            .collect(),
        change: Vec::from_iter(account_checks.iter().chain(&changes).map(|step| step.clause.as_str()))
            .join("; "),
        result: describe_result(fix),
        allows_protocol_transition: fix
            .changes
            .iter()
            .any(|change| matches!(change, RouteChange::Account(_, AccountChange::AllowProtocolTransition))),
        premises,
        cautions,
        who: list_recipients(&changes),
    };
    let steps: Vec<FixStepV1> = prompts.iter().chain(&changes).map(Step::to_json).collect();
    let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
    let afterwards = Vec::from_iter(refreshes.iter().map(with_inline_commands)).join("; ");
    let cured = Vec::from_iter(cures.iter().filter_map(|(row, call)| row.result(call)));
    let json = ChainFixV1 {
        change: Vec::from_iter(steps[prompts.len()..].iter().map(|step| step.change.as_str())).join(" "),
        powershell: (!commands.is_empty()).then(|| commands.join("\n")),
        verdict: fix.outcome_after_fix.verdict.name(),
        arrives_as: fix.outcome_after_fix.account_at_last_service().map(str::to_owned),
        weakens_security: fix.approach.weakens_security(),
        cautions: clauses.cautions.iter().map(|caution| to_sentence(caution)).collect(),
        afterwards: (!refreshes.is_empty()).then(|| format!("Then {afterwards}.")),
        breaks: fix.newly_broken_chains.clone(),
        edits: [edits::estate_edits(fix), edits::check_edits(checks, &cured)].concat(),
        rests_on,
        who: without_repeats(changes.iter().map(|step| step.who.clone())),
        steps,
    };
    (json, clauses)
}

/// Names the people who are needed for some steps. An administrator who is needed anyway also changes the SPNs.
fn list_recipients(steps: &[Step<'_>]) -> Vec<String> {
    let is_covered = |step: &&Step<'_>| {
        steps
            .iter()
            .any(|other| other.administrator.is_none() && step.administrator.as_ref() == Some(&other.who))
    };
    without_repeats(steps.iter().filter(|step| !is_covered(step)).map(|step| step.who.clone()))
}

/// Returns the steps that read the accounts on which the removals of SPNs rest.
fn check_accounts<'a>(fix: &CallChainFix) -> Vec<Step<'a>> {
    let mut steps: Vec<Step<'a>> = Vec::new();
    for hazard in &fix.hazards {
        let FixHazard::TakesSpn(removal) = hazard else { continue };
        let FixStepV1 { change: clause, commands, who } = removals::describe_check(&fix.fixed_route, removal);
        let step = Step {
            phase: Phase::Prepare,
            clause,
            commands,
            local_commands: Vec::new(),
            who,
            administrator: None,
        };
        if !steps.iter().any(|known| known.clause == step.clause) {
            steps.push(step);
        }
    }
    steps
}

fn describe_result(fix: &CallChainFix) -> String {
    let outcome = &fix.outcome_after_fix;
    let account = if outcome.verdict == ChainVerdict::AsStoredLogin {
        "the stored login".to_owned()
    } else {
        truncate_identifier(outcome.account_at_last_service().unwrap_or_default())
    };
    format!("{} connects as {account}", display_host(&fix.fixed_route.client.name))
}

/// One change of a fix.
#[derive(Clone)]
struct Step<'a> {
    phase: Phase,
    clause: String,
    /// The commands that run on any computer with the Active Directory module.
    commands: Vec<String>,
    local_commands: Vec<LocalCommand<'a>>,
    who: String,
    /// For a change of SPNs, the administrator among `who`.
    administrator: Option<String>,
}

impl<'a> Step<'a> {
    fn new(chain: CallChainWithFix<'a>, changes: &[RouteChange]) -> Step<'a> {
        let FixStepV1 { change: clause, commands, who } = chain.describe_step(changes);
        let administrator = match &changes[0] {
            RouteChange::Account(name, AccountChange::AddSpn(_) | AccountChange::RemoveSpn(_)) => {
                Some(chain.domain_administrator(name))
            }
            _ => None,
        };
        Step {
            administrator,
            phase: phase(&changes[0]),
            clause,
            commands,
            local_commands: chain.local_commands(&changes[0]),
            who,
        }
    }

    fn of_guess(chain: CallChainWithFix<'a>, guess: &Guess) -> Step<'a> {
        let (clause, command) = chain.ask_for(guess);
        Step {
            phase: Phase::Prepare,
            clause,
            commands: vec![command],
            local_commands: Vec::new(),
            who: "whoever runs the commands below".to_owned(),
            administrator: None,
        }
    }

    fn of_cure((row, call): &Cure<'_>) -> Step<'a> {
        let cause = describe_row(row, call);
        let computer = cause.run_on.as_deref().map(display_host);
        let cure = describe_cure(row, call);
        Step {
            phase: Phase::Prepare,
            clause: match &computer {
                Some(computer) => format!("for {computer}, {cure}"),
                None if matches!(row.proof, Proof::OfService(_) | Proof::ServiceState(_)) => {
                    format!("for {}, {cure}", format_account(call.route, &call.checked().key_account()))
                }
                None => format!("{}; {cure}", cause.text),
            },
            commands: Vec::new(),
            local_commands: Vec::new(),
            who: computer.map_or_else(
                || "a domain administrator".to_owned(),
                |name| format!("an administrator of {name}"),
            ),
            administrator: None,
        }
    }

    fn to_numbered_steps(&self) -> Vec<StepV1> {
        let clause = format!("{}{}", self.clause, module_remark(&self.commands.join("\n")));
        let mut steps = vec![StepV1::new(clause, self.commands.iter().map(CommandV1::on_server))];
        for LocalCommand { lead, computer, command } in &self.local_commands {
            steps.push(StepV1::new(
                format!("{lead} {}, run", display_host(computer)),
                [CommandV1::on_server(command)],
            ));
        }
        steps
    }

    fn to_json(&self) -> FixStepV1 {
        let mut commands = self.commands.clone();
        for LocalCommand { lead, computer, command } in &self.local_commands {
            commands
                .extend([format!("# {} {}:", capitalize(lead), escape_comment(computer)), command.clone()]);
        }
        FixStepV1 { change: to_sentence(&self.clause), commands, who: self.who.clone() }
    }
}

fn describe_hazard(answer: &ChainAnswer, fix: &CallChainFix, hazard: &FixHazard) -> String {
    let shown = |account: &str| format_account(&fix.fixed_route, account);
    match hazard {
        FixHazard::RemovesOnGuess(owner, fact) => {
            format!(
                "confirm first that {}",
                CallChainDescriber::of(answer).describe_fact(owner, *fact).assumed
            )
        }
        FixHazard::LacksPort(service) => format!("look up the port of {} first", quoted_name(service)),
        FixHazard::TakesSpn(removal) => removals::describe_risk(&fix.fixed_route, removal),
        FixHazard::AddsOnGuess { service, account, fact } => {
            let mut services = fix.fixed_route.legs.iter().map(|leg| &leg.service);
            let is_aspnet_core =
                services.any(|one| one.name == *service && one.service_type == ServiceType::AspNetCore);
            let service = quoted_name(service);
            let claim = match fact {
                ChainFact::Port => {
                    format!("which port {service} has, because drivers ask for the SPN with the port")
                }
                ChainFact::Host => format!("by which name {service} is called"),
                ChainFact::KernelMode if is_aspnet_core => format!(
                    "that {service} uses the key of {}; for Kestrel, state `use-kernel-mode = false`",
                    shown(account)
                ),
                _ => format!("that {service} uses the key of {}", shown(account)),
            };
            format!(
                "confirm first {claim}; an SPN on the wrong account stops logons that work with NTLM today"
            )
        }
        FixHazard::ChangesWhoArrives(service) => format!(
            "confirm first that each user can be delegated to {} and may log on there, or calls that work today fail",
            quoted_name(service)
        ),
        FixHazard::EndsUnconstrained(account) => {
            format!("confirm first that {} delegates to no server outside this file", shown(account))
        }
        FixHazard::NarrowsResourceBased(account) => format!(
            "with a delegation list, the resource-based delegation of {} stops for users who connect without Kerberos",
            shown(account)
        ),
    }
}

/// Describes the steps of a fix and of its repairs, in an order in which they work.
fn describe_steps<'a>(target: CallChainWithFix<'a>, fix: &'a CallChainFix) -> Vec<Step<'a>> {
    let own = fix.changes.chunk_by(belong_to_same_step);
    let mut steps: Vec<_> = own.map(|changes| Step::new(target, changes)).collect();
    for repair in &fix.repairs {
        let other =
            CallChainWithFix { call_route: &repair.route, role_placement: &repair.role_placement, ..target };
        let path = || format_chain_path(repair.route.client_and_service_names());
        let purpose = match (repair.is_for_chain, repair.works_today) {
            (false, _) => ", for remoting (-IncludePortInSPN)".to_owned(),
            (true, true) => format!(" to keep {} working", path()),
            (true, false) => format!("; that is for {}", path()),
        };
        for changes in repair.changes.chunk_by(belong_to_same_step) {
            let mut step = Step::new(other, changes);
            step.clause += &purpose;
            steps.push(step);
        }
    }
    steps.sort_by_key(|step| step.phase);
    steps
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
        Some(
            "with protocol transition, that account can impersonate any user there, even one who never logged on",
        )
    } else if fix
        .changes
        .iter()
        .chain(fix.repairs.iter().flat_map(|repair| &repair.changes))
        .any(is_resource_based)
    {
        Some("the delegating account can then impersonate any user to every service of the target account")
    } else {
        (weakness.is_none() && fix.outcome_after_fix.uses_forwarded_tgt()).then_some(
            "the chain then relies on the unconstrained delegation that is already set; constrained delegation is safer",
        )
    };
    let broken = fix.newly_broken_chains.iter().map(format_chain_path);
    let breaks =
        (!fix.newly_broken_chains.is_empty()).then(|| format!("this breaks {}", join_list(broken, "and")));
    let weakness = weakness.map(|reason| format!("this weakens security: {reason}"));
    weakness.into_iter().chain(risk.map(str::to_owned)).chain(breaks).collect()
}

/// A chain of service calls after a proposed configuration fix was applied. It is used to describe the steps
/// of that fix.
#[derive(Clone, Copy)]
pub(super) struct CallChainWithFix<'a> {
    pub(super) call_route: &'a CallRoute,
    pub(super) role_placement: &'a RolePlacement,
    pub(super) guesses: &'a [Guess],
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
            "PowerShell remoting to {} then needs -IncludePortInSPN, and its sites under other accounts refuse Kerberos; a host name of its own for {} avoids that",
            display_host(short_host_name(taken.computer)),
            quoted_name(&taken.service.name)
        ))
    }

    pub(super) fn hop_endpoint(self, hop: usize) -> ServiceEndpoint<'a> {
        self.call_route.endpoint(hop, self.role_placement)
    }
}
