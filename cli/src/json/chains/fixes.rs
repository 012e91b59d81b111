//! The fixes of a chain, with their side effects and what to do afterwards.

use callboard_sim::call_chain::{AccountChange, Approach, ChainAnswer, Change, Endpoint, Fix, Route};
use callboard_sim::model::call::{computer_account, short_name};
use callboard_sim::second_hop::placement::Placement;
use schemars::JsonSchema;
use serde::Serialize;

use super::edits::{self, EditV1};
use super::wording::{is_computer, path};
use crate::text::phrases::{host, list, name};

/// Changes that make a chain work.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct FixV1 {
    /// The changes, in sentences.
    pub change: String,
    /// The commands of all steps; null if there are none. Those without a comment run wherever the Active
    /// Directory module is.
    pub powershell: Option<String>,
    /// The simulated verdict afterwards.
    pub verdict: &'static str,
    /// The account or login that arrives afterwards.
    pub arrives_as: Option<String>,
    /// True for unconstrained delegation, CredSSP and RC4, and for taking a protection from an account.
    pub weakens_security: bool,
    /// The risks and side effects, in sentences.
    pub cautions: Vec<String>,
    /// The changes one by one.
    pub steps: Vec<FixStepV1>,
    /// The restarts and ticket purges that make the changes take effect.
    pub afterwards: Option<String>,
    /// The paths of other chains that work now, and would not afterwards.
    pub breaks: Vec<Vec<String>>,
    /// The same changes as edits of the estate.
    pub edits: Vec<EditV1>,
}

/// One change of a fix.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct FixStepV1 {
    /// The change, in a sentence.
    pub change: String,
    /// Its commands, one per line; empty where it is made in a program or a file.
    pub commands: Vec<String>,
}

impl FixV1 {
    pub(super) fn of(answer: &ChainAnswer, fix: &Fix) -> FixV1 {
        let target = FixedChain { route: &fix.route, placement: &answer.placement };
        let steps: Vec<FixStepV1> =
            fix.changes.chunk_by(is_one_step).map(|changes| target.step(changes)).collect();
        let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
        FixV1 {
            change: steps.iter().map(|step| step.change.as_str()).collect::<Vec<_>>().join(" "),
            powershell: (!commands.is_empty()).then(|| commands.join("\n")),
            verdict: fix.outcome.verdict.name(),
            arrives_as: fix.outcome.arrives_as().map(str::to_owned),
            weakens_security: fix.approach.weakens_security(),
            cautions: target.effect_on_remoting(&fix.changes).into_iter().chain(cautions(fix)).collect(),
            afterwards: target.afterwards(&fix.changes),
            breaks: fix.breaks.clone(),
            edits: edits::of(&fix.route, &fix.changes),
            steps,
        }
    }
}

/// The spellings of an SPN are added or removed in one step.
fn is_one_step(first: &Change, second: &Change) -> bool {
    use AccountChange::{AddSpn, AllowDelegationTo, RemoveSpn};
    let (Change::Account(one, first), Change::Account(other, second)) = (first, second) else { return false };
    one == other
        && matches!(
            (first, second),
            (AddSpn(_), AddSpn(_))
                | (RemoveSpn(_), RemoveSpn(_))
                | (AllowDelegationTo(_), AllowDelegationTo(_))
        )
}

fn cautions(fix: &Fix) -> Vec<String> {
    let risk = match fix.approach {
        Approach::AnyProtocol => {
            Some("With any protocol, that account can act as any user there, without a logon.")
        }
        Approach::ForwardTgt | Approach::Unconstrained => {
            Some("This weakens security: the server gets each user's TGT, and can use it anywhere.")
        }
        Approach::CredSsp => Some("This weakens security: the server gets the user's password."),
        Approach::Rc4 => Some("This weakens security: the password can be cracked from an RC4 ticket."),
        Approach::RemoveProtection => Some("This weakens security: the account loses a protection."),
        _ if fix.outcome.uses_forwarded_tgt() => Some(
            "The chain then relies on the unconstrained delegation that is already set. A list is safer.",
        ),
        _ => None,
    };
    let broken = fix.breaks.iter().map(|names| path(names.iter().map(String::as_str)));
    let breaks = (!fix.breaks.is_empty()).then(|| format!("This breaks {}.", list(broken, "and")));
    risk.map(str::to_owned).into_iter().chain(breaks).collect()
}

/// A chain after a fix.
#[derive(Clone, Copy)]
pub(super) struct FixedChain<'a> {
    pub(super) route: &'a Route,
    placement: &'a Placement,
}

impl<'a> FixedChain<'a> {
    /// Remoting asks for the same `HTTP` SPN as a web site under the computer's name, whether or not the
    /// estate lists it (`chains:C-41`).
    fn effect_on_remoting(self, changes: &[Change]) -> Option<String> {
        let taken = (0..self.route.legs.len()).map(|hop| self.endpoint(hop)).find(|endpoint| {
            let own = format!("HTTP/{}", endpoint.full_name());
            changes.iter().any(|change| match change {
                Change::Account(name, AccountChange::AddSpn(spn)) => {
                    spn.eq_ignore_ascii_case(&own) && !is_computer(self.route, name)
                }
                _ => false,
            })
        })?;
        Some(format!(
            "PowerShell remoting to {} then needs -IncludePortInSPN. A host name of its own for {} avoids that.",
            host(short_name(taken.computer)),
            name(&taken.service.name)
        ))
    }

    /// Tickets and refusals are cached, so a change shows only after this (`chains:C-08`).
    fn afterwards(self, changes: &[Change]) -> Option<String> {
        let in_directory = changes.iter().any(|change| matches!(change, Change::Account(..)));
        let is_changed = |account: &str| {
            changes.iter().any(|change| match change {
                Change::Account(_, AccountChange::AcceptDelegationFrom(name)) | Change::Account(name, _) => {
                    name.eq_ignore_ascii_case(account)
                }
                _ => false,
            })
        };
        let (mut purged, mut restarted) = (Vec::new(), Vec::new());
        for (hop, leg) in self.route.legs.iter().enumerate() {
            let (endpoint, is_last) = (self.endpoint(hop), hop + 1 == self.route.legs.len());
            let computer = computer_account(endpoint.computer);
            if !is_last && is_changed(&computer) && is_computer(self.route, &computer) {
                purged.push(host(short_name(endpoint.computer)));
            }
            let needs_restart = changes.iter().any(|change| match change {
                Change::Service(name, _) => *name == leg.service.name,
                Change::Account(name, AccountChange::ResetPassword) => {
                    endpoint.key_account().as_ref() == Some(name)
                }
                _ => false,
            });
            if needs_restart || in_directory && !is_last {
                let part = endpoint.row().restart.map(|part| format!("{part} of "));
                restarted.push(part.unwrap_or_default() + &name(&leg.service.name));
            }
        }
        purged.dedup();
        let mut actions = Vec::new();
        actions.extend(
            (!purged.is_empty()).then(|| format!("run klist purge -li 0x3e7 on {}", list(purged, "and"))),
        );
        actions.extend(restarted.iter().map(|part| format!("restart {part}")));
        actions.extend(
            in_directory.then(|| format!("run klist purge on {}", host(&self.route.client.computer))),
        );
        (!actions.is_empty()).then(|| format!("Then {}.", list(actions, "and")))
    }

    pub(super) fn endpoint(self, hop: usize) -> Endpoint<'a> {
        self.route.endpoint(hop, self.placement)
    }
}
