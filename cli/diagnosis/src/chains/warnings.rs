//! Lists the faults that were read, and that are not among the causes of a chain's result.

use callboard_sim::call_chain::{ChainFault, FailureCause};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::{CallEnd, CheckKind, Concern, LogonCheck};

use super::causes::{Evidence, RankedCause};
use super::{SimulatedChain, without_repeats};
use crate::reference::symptoms::{LogonCause, Proof, Situation, all_causes};

pub enum Warning<'a> {
    Row {
        row: &'static LogonCause,
        call: Situation<'a>,
    },
    /// A failed check that is no cause for any call of the chain.
    Check(&'a LogonCheck),
    State {
        account: String,
        state: AccountState,
    },
    /// The account of a service that delegates is marked as sensitive.
    SensitiveService(String),
}

impl Warning<'_> {
    pub fn concern(&self) -> Concern {
        use CheckKind::*;
        match self {
            Warning::Row { row, .. } => row.kind().map_or(Concern::MayStop, CheckKind::concern),
            Warning::Check(check)
                if !matches!(check.kind, SqlcheckCritical | ExpirationDate | AccountEnabled | DesOnly) =>
            {
                Concern::Remark
            }
            Warning::Check(_) | Warning::State { .. } | Warning::SensitiveService(_) => Concern::MayStop,
        }
    }
}

impl<'a> SimulatedChain<'a> {
    /// Returns the cause that has the words for a failed check.
    pub fn row_of(self, cause: &FailureCause) -> Option<(&'static LogonCause, Situation<'a>)> {
        let ChainFault::CheckFailed { kind, end } = cause.fault else { return None };
        let call = self.situation(cause.hop_index);
        let rows = all_causes().filter(|row| row.kind() == Some(kind) && row.end() == end);
        Some((rows.min_by_key(|row| !(row.applies)(&call))?, call))
    }

    /// Lists the warnings, the gravest first. `listed` has the causes of a message, if there is one.
    pub fn warnings(self, listed: &[RankedCause<'a>]) -> Vec<Warning<'a>> {
        let mut warnings = self.account_warnings(listed);
        warnings.extend(self.failed_checks(listed));
        warnings.sort_by_key(Warning::concern);
        warnings
    }

    fn calls(self) -> impl Iterator<Item = Situation<'a>> {
        (0..self.outcome.hops.len()).map(move |hop| self.situation(hop))
    }

    fn failed_checks(self, listed: &[RankedCause<'a>]) -> Vec<Warning<'a>> {
        let of_message = listed.iter().filter_map(|cause| match &cause.evidence {
            Evidence::Row { row, call, .. } => Some((*row, *call)),
            _ => None,
        });
        let said = Vec::from_iter(
            of_message.chain(self.outcome.failure_causes.iter().filter_map(|cause| self.row_of(cause))),
        );
        let mut seen: Vec<&LogonCheck> = said.iter().filter_map(|(row, call)| row.result(call)).collect();
        let mut is_new = |check: &'a LogonCheck| {
            let is_new = !seen.contains(&check);
            seen.extend(is_new.then_some(check));
            is_new
        };
        let mut warnings = Vec::new();
        for call in self.calls() {
            for row in all_causes().filter(|row| !matches!(row.proof, Proof::ServiceState(_))) {
                let is_said = said.iter().any(|(known, at)| known.id == row.id && at.hop == call.hop);
                if row.finding(&call).is_proved()
                    && (row.applies)(&call)
                    && !is_said
                    && row.result(&call).is_none_or(&mut is_new)
                {
                    warnings.push(Warning::Row { row, call });
                }
            }
        }
        for call in self.calls().map(|call| call.checked()) {
            for (end, account) in [
                (CallEnd::Caller, call.calling_account()),
                (CallEnd::Server, call.calling_account()),
                (CallEnd::Server, call.key_account()),
            ] {
                warnings.extend(
                    call.checks(end, &account)
                        .filter(|check| !check.passed && is_new(check))
                        .map(Warning::Check),
                );
            }
        }
        warnings
    }

    fn account_warnings(self, listed: &[RankedCause<'a>]) -> Vec<Warning<'a>> {
        let directory = &self.call_route.directory;
        let names = self.calls().flat_map(|call| {
            let own =
                [call.checked().calling_account(), call.checked().key_account(), call.to.computer_account()];
            own.into_iter().chain(call.to.network_account())
        });
        let mut warnings = Vec::new();
        for account in without_repeats(names.filter_map(|name| directory.account(&name))) {
            let is_own = |name: &str| name.eq_ignore_ascii_case(&account.name);
            let is_said = |state: AccountState| {
                let mut blocked =
                    self.outcome.failure_causes.iter().filter_map(|cause| cause.fault.blocked_account());
                let mut facts = listed.iter().filter(|cause| cause.is_read()).filter_map(RankedCause::fact);
                blocked.any(|(name, own)| is_own(name) && own == state)
                    || facts.any(|(owner, fact)| {
                        matches!(&owner, FactOwner::Account(name) if is_own(name))
                            && fact == ChainFact::of_state(state)
                    })
            };
            let states = account.blocking_states().filter(|state| !is_said(*state));
            warnings.extend(states.map(|state| Warning::State { account: account.name.clone(), state }));
        }
        let delegates = |call: &Situation<'_>| {
            self.outcome.hops.get(call.hop + 1).is_some_and(|next| next.delegation_mechanism.is_some())
        };
        let fronts = self.calls().filter(delegates).map(|call| call.checked().key_account());
        warnings.extend(
            fronts
                .filter(|name| directory.account(name).is_some_and(Account::is_sensitive))
                .map(Warning::SensitiveService),
        );
        warnings
    }
}
