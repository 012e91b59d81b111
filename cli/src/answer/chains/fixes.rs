//! The fixes for a broken chain of calls (client to service to service), with their side effects and the
//! restarts that they need.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallRoute, ChainAnswer, FixApproach, RouteChange, ServiceEndpoint,
};
use callboard_sim::model::call::{computer_account, short_host_name};
use callboard_sim::second_hop::placement::RolePlacement;

use super::wording::{format_chain_path, is_computer_account};
use crate::json::chains::{ChainFixV1, FixStepV1, edits};
use crate::text::phrases::{display_host, join_list, quoted_name};

pub(super) fn fix_to_json(answer: &ChainAnswer, fix: &CallChainFix) -> ChainFixV1 {
    let target = CallChainWithFix { call_route: &fix.fixed_route, role_placement: &answer.role_placement };
    let steps: Vec<FixStepV1> =
        fix.changes.chunk_by(belong_to_same_step).map(|changes| target.describe_step(changes)).collect();
    let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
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
        afterwards: target.describe_restarts_and_purges(&fix.changes),
        breaks: fix.newly_broken_chains.clone(),
        edits: edits::estate_edits(&fix.fixed_route, &fix.changes),
        steps,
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
    let risk = match fix.approach {
        FixApproach::ProtocolTransition => {
            Some("With any protocol, that account can act as any user there, without a logon.")
        }
        FixApproach::ForwardTgt | FixApproach::UnconstrainedDelegation => {
            Some("This weakens security: the server gets each user's TGT, and can use it anywhere.")
        }
        FixApproach::CredSsp => Some("This weakens security: the server gets the user's password."),
        FixApproach::AllowRc4 => {
            Some("This weakens security: the password can be cracked from an RC4 ticket.")
        }
        FixApproach::RemoveAccountProtection => {
            Some("This weakens security: the account loses a protection.")
        }
        _ if fix.outcome_after_fix.uses_forwarded_tgt() => Some(
            "The chain then relies on the unconstrained delegation that is already set. A list is safer.",
        ),
        _ => None,
    };
    let broken = fix.newly_broken_chains.iter().map(format_chain_path);
    let breaks =
        (!fix.newly_broken_chains.is_empty()).then(|| format!("This breaks {}.", join_list(broken, "and")));
    risk.map(str::to_owned).into_iter().chain(breaks).collect()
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
    fn describe_restarts_and_purges(self, changes: &[RouteChange]) -> Option<String> {
        let in_directory = changes.iter().any(|change| matches!(change, RouteChange::Account(..)));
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
            let computer = computer_account(endpoint.computer);
            if !is_last && is_changed(&computer) && is_computer_account(self.call_route, &computer) {
                purged.push(display_host(short_host_name(endpoint.computer)));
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
                restarted.push(part.unwrap_or_default() + &quoted_name(&leg.service.name));
            }
        }
        purged.dedup();
        let mut actions = Vec::new();
        actions.extend(
            (!purged.is_empty())
                .then(|| format!("run klist purge -li 0x3e7 on {}", join_list(purged, "and"))),
        );
        actions.extend(restarted.iter().map(|part| format!("restart {part}")));
        actions.extend(
            in_directory
                .then(|| format!("run klist purge on {}", display_host(&self.call_route.client.computer))),
        );
        (!actions.is_empty()).then(|| format!("Then {}.", join_list(actions, "and")))
    }

    pub(super) fn hop_endpoint(self, hop: usize) -> ServiceEndpoint<'a> {
        self.call_route.endpoint(hop, self.role_placement)
    }
}
