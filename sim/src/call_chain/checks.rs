//! Finds the checks that are about a call, and ends a chain where one has shown that the logon cannot work.

use std::collections::BTreeMap;

use super::doubts::{self, ChainBranch};
use super::endpoint::ServiceEndpoint;
use super::fault::{ChainFault, FailureCause, UnknownOutcomeReason};
use super::observed::unknown_from;
use super::outcome::{CallChainOutcome, ChainVerdict, HopOutcome, HopProtocol};
use super::route::CallRoute;
use crate::delegation::spn;
use crate::delegation::trust::logon_name;
use crate::model::call::short_host_name;
use crate::model::logon_check::{CallEnd, CheckKind, LogonCheck};
use crate::second_hop::placement::RolePlacement;

/// The checks of an estate by the short name of their computer in lower case, which is empty if they name none.
#[derive(Debug)]
pub(super) struct CheckIndex(BTreeMap<String, Vec<LogonCheck>>);

impl CheckIndex {
    pub(super) fn new(checks: &[LogonCheck]) -> CheckIndex {
        let mut index: BTreeMap<String, Vec<LogonCheck>> = BTreeMap::new();
        for check in checks {
            let computer = short_host_name(check.computer.as_deref().unwrap_or_default());
            index.entry(computer.to_lowercase()).or_default().push(check.clone());
        }
        CheckIndex(index)
    }

    fn on(&self, computer: &str) -> &[LogonCheck] {
        self.0.get(&short_host_name(computer).to_lowercase()).map_or(&[], Vec::as_slice)
    }
}

/// One simulated call, for which checks are looked up.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub struct CheckedCall<'a> {
    pub route: &'a CallRoute,
    pub hop: usize,
    pub outcome: &'a HopOutcome,
    pub to: ServiceEndpoint<'a>,
}

impl<'a> CheckedCall<'a> {
    pub fn new(
        route: &'a CallRoute,
        placement: &RolePlacement,
        outcome: &'a CallChainOutcome,
        hop: usize,
    ) -> Self {
        CheckedCall { route, hop, outcome: &outcome.hops[hop], to: route.endpoint(hop, placement) }
    }

    pub fn computer(self, end: CallEnd) -> &'a str {
        match end {
            CallEnd::Caller => &self.outcome.from_computer,
            CallEnd::Server => &self.outcome.to_computer,
        }
    }

    pub fn host(self) -> String {
        self.to.called_host(&self.route.legs[self.hop].call)
    }

    /// Whether the call goes to an alias that nobody has looked up, so that it may be a CNAME.
    pub fn has_unresolved_alias(self) -> bool {
        let call = &self.route.legs[self.hop].call;
        let is_alias = |host: &String| {
            !short_host_name(host).eq_ignore_ascii_case(short_host_name(&self.to.service.host))
        };
        call.target_host.as_ref().is_some_and(is_alias)
            && call.cname_target.is_none()
            && self.check(CheckKind::NameResolution, CallEnd::Caller, "").is_none()
    }

    /// Whether the call goes to a host, or asks for an SPN. A short name stands for any full one.
    pub fn goes_to(self, target: &str) -> bool {
        if target.contains('/') {
            return self
                .outcome
                .spn
                .iter()
                .chain([&self.to.canonical_spn()])
                .any(|asked| spn::same(asked, target));
        }
        let host = self.host();
        [(&*host, target), (short_host_name(&host), target), (&*host, short_host_name(target))]
            .iter()
            .any(|(one, other)| one.eq_ignore_ascii_case(other))
    }

    /// Returns the account that logs on, by its name in the directory.
    pub fn calling_account(self) -> String {
        let route = self.route;
        let arrived = self.outcome.authenticated_account.as_deref().and_then(|name| name.split_once('\\'));
        let arrived = arrived.map(|(domain, name)| route.trusts.account_in(domain, name));
        let user = || route.trusts.account_of(&route.client.user, &route.client.computer);
        arrived
            .filter(|name| route.directory.account(name).is_some())
            .or_else(user)
            .unwrap_or_else(|| route.client.name.clone())
    }

    /// Returns the account whose key the service uses.
    pub fn key_account(self) -> String {
        self.to.decrypting_account().unwrap_or_else(|| self.to.computer_account())
    }

    /// Iterates over the checks on one of its computers that hold for the call and for an account.
    pub fn checks(self, end: CallEnd, account: &str) -> impl Iterator<Item = &'a LogonCheck> {
        let index = &self.route.context.checks;
        index.on(self.computer(end)).iter().chain(index.on("")).filter(move |check| {
            check.target.as_ref().is_none_or(|target| self.goes_to(target))
                && check
                    .account
                    .as_ref()
                    .is_none_or(|own| logon_name(own).eq_ignore_ascii_case(logon_name(account)))
        })
    }

    /// Returns the result of one kind of check. Of several, a failed one counts.
    pub fn check(self, kind: CheckKind, end: CallEnd, account: &str) -> Option<&'a LogonCheck> {
        self.checks(end, account).filter(|check| check.kind == kind).min_by_key(|check| check.passed)
    }

    /// Lists the checks without which the call is known to fail (`chains:Y-40`). A server needs no domain controller
    /// to accept a ticket, and a client can still have one or fall back to NTLM.
    fn required_checks(self) -> impl Iterator<Item = (CheckKind, CallEnd)> {
        use CallEnd::{Caller, Server};
        use CheckKind::*;

        let call = self.outcome;
        let is_remote = call.protocol != HopProtocol::None && !call.is_local;
        let uses_ntlm = call.ntlm_reason.is_some();
        let is_delegated = call.delegation_mechanism.is_some();
        let required = [
            (NameResolution, Caller, true),
            (LoginMapping, Caller, self.hop > 0),
            (WindowsAuthentication, Server, is_remote && self.to.service.service_type.is_web_site()),
            (SecurityLog, Server, is_remote),
            (NetworkLogon, Server, is_remote),
            (Clock, Server, call.protocol == HopProtocol::Kerberos),
            (SecureChannel, Server, uses_ntlm),
            (DomainController, Server, uses_ntlm),
            (DomainController, Caller, is_delegated),
            (KerberosPort, Caller, is_delegated),
        ];
        required.into_iter().filter(|(.., is_needed)| *is_needed).map(|(kind, end, _)| (kind, end))
    }
}

/// Lists the failed checks that stop any call of a chain, in the order of the calls.
pub(super) fn failed_checks(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> Vec<FailureCause> {
    let mut causes = Vec::new();
    if route.context.checks.0.is_empty() {
        return causes;
    }
    for hop in 0..=outcome.stopped_at_hop.unwrap_or(route.legs.len() - 1) {
        let call = CheckedCall::new(route, placement, outcome, hop);
        let account = call.calling_account();
        let failed = call
            .required_checks()
            .filter(|(kind, end)| call.check(*kind, *end, &account).is_some_and(|check| !check.passed));
        causes.extend(failed.map(|(kind, end)| FailureCause {
            hop_index: hop,
            fault: ChainFault::CheckFailed { kind, end },
        }));
    }
    causes
}

/// Ends a chain at the first call that a failed check stops. The faults that the simulation has found follow it.
pub(super) fn stop_at_failed_check(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: CallChainOutcome,
) -> CallChainOutcome {
    let mut failure_causes = failed_checks(route, placement, &outcome);
    let Some(first) = failure_causes.first() else {
        return stop_branches_at_failed_checks(route, placement, outcome);
    };
    let mut ended = unknown_from(&outcome, first.hop_index, UnknownOutcomeReason::ErrorReported);
    ended.hops[first.hop_index].rule_ids.extend(first.fault.rules());
    failure_causes.extend(outcome.failure_causes);
    CallChainOutcome { verdict: ChainVerdict::Refused, failure_causes, ..ended }
}

/// Applies the checks of the calls behind a doubt. The chain fails if they stop every branch that would work.
fn stop_branches_at_failed_checks(
    route: &CallRoute,
    placement: &RolePlacement,
    mut outcome: CallChainOutcome,
) -> CallChainOutcome {
    if outcome.verdict != ChainVerdict::Unknown || route.context.checks.0.is_empty() {
        return outcome;
    }
    let stop = |branch: ChainBranch| ChainBranch {
        outcome: stop_at_failed_check(route, placement, branch.outcome),
        ..branch
    };
    let branches = std::mem::take(&mut outcome.branches).into_iter().map(stop).collect();
    doubts::merge(outcome, branches)
}
