//! Remedies for a call that crosses from one domain into another.

use super::{CandidateRemedy, FailingHop, FixApproach, account_change, candidate_remedy};
use crate::call_chain::change::{CallChange, RouteChange, TrustChange};
use crate::delegation::change::AccountChange;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::spn::SpnParts;
use crate::delegation::trust::{Crossing, TrustDirection, TrustKind, TrustPath, is_at_or_below};
use crate::model::call::short_host_name;
use crate::second_hop::names::full_name;

/// The labels under which countries register names, as in `co.uk`.
const PUBLIC_LABELS: [&str; 7] = ["ac", "co", "com", "edu", "gov", "net", "org"];

/// Whether a DNS suffix belongs to no organization.
fn is_public_suffix(suffix: &str) -> bool {
    suffix.split_once('.').is_none_or(|(label, rest)| rest.len() == 2 && PUBLIC_LABELS.contains(&label))
}

impl FailingHop<'_> {
    pub(super) fn remedies_for_missing_trust(self, user: &str, server: &str) -> Vec<CandidateRemedy> {
        vec![
            candidate_remedy(FixApproach::ConnectWithStoredLogin, self.connect_as_new_account()),
            self.extend_trust(user, server),
        ]
    }

    /// Proposes that the domain of the account `server` trust that of `user`.
    pub(super) fn extend_trust(self, user: &str, server: &str) -> CandidateRemedy {
        let change = match self.route.trusts.path(server, user).crossing() {
            Some(opposite) => RouteChange::Trust(opposite.direction(), TrustChange::MakeTwoWay),
            None => {
                RouteChange::Trust(self.route.trusts.direction(user, server), TrustChange::CreateForestTrust)
            }
        };
        candidate_remedy(FixApproach::ExtendTrust, [change])
    }

    /// Proposes resource-based delegation, and removes the entry of the list that has no effect
    /// (`chains:T-13`).
    pub(super) fn accept_across_domains(
        self,
        account: &str,
        target: &str,
        is_listed: bool,
    ) -> CandidateRemedy {
        let accept = account_change(target, AccountChange::AcceptDelegationFrom(account.to_owned()));
        let remove = account_change(account, AccountChange::RemoveDelegationTo(self.requested_spn()));
        candidate_remedy(
            FixApproach::ResourceBasedDelegation,
            [accept].into_iter().chain(is_listed.then_some(remove)),
        )
    }

    /// Takes the likeliest trust for granted, so that the rest of the fix can be simulated.
    pub(super) fn declare_trust(self, domain: &str) -> CandidateRemedy {
        let own = self.route.trusts.domain_names().next().unwrap_or_default();
        let is_in_tree = |other: &&str| is_at_or_below(domain, other) || is_at_or_below(other, domain);
        let stated = self.route.trusts.all().iter().map(|trust| &trust.direction);
        let stated = stated.flat_map(|ends| [ends.trusted.as_str(), ends.trusting.as_str()]);
        let relative = stated.chain([own]).filter(is_in_tree).max_by_key(|name| name.len());
        let kind = if relative.is_some() { TrustKind::WithinForest } else { TrustKind::Forest };
        let direction =
            TrustDirection { trusted: domain.to_owned(), trusting: relative.unwrap_or(own).to_owned() };
        candidate_remedy(
            FixApproach::CorrectSettings,
            [RouteChange::Trust(direction, TrustChange::Declare(kind))],
        )
    }

    /// Proposes routing the suffix of the called host or, if another forest has it, a name in the domain of the
    /// account `server` (`chains:T-18`).
    pub(super) fn remedy_for_unrouted_name(self, user: &str, server: &str) -> Option<CandidateRemedy> {
        let (trusts, spn) = (&self.route.trusts, self.requested_spn());
        let host = SpnParts::parse(&spn)?.host.to_lowercase();
        let mut suffixes = [host.split_once('.')?.1, host.as_str()].into_iter();
        let Some(suffix) =
            suffixes.find(|suffix| !is_public_suffix(suffix) && trusts.can_claim(suffix, server))
        else {
            let routed = full_name(short_host_name(&host), trusts.domain_of_account(server));
            let change = self.call_change(CallChange::UseHost(routed));
            return Some(candidate_remedy(FixApproach::DedicatedHostName, [change]));
        };
        let direction = trusts.path(user, server).crossing()?.direction();
        let change = RouteChange::Trust(direction, TrustChange::RouteSuffix(suffix.to_owned()));
        Some(candidate_remedy(FixApproach::CorrectSettings, [change]))
    }

    pub(super) fn let_tgts_cross(self) -> CandidateRemedy {
        let closed = self
            .paths()
            .filter(|(there, _)| !there.lets_tgts_cross())
            .find_map(|(there, _)| there.crossing());
        let enable = |crossing: Crossing<'_>| {
            RouteChange::Trust(crossing.direction(), TrustChange::EnableTgtDelegation)
        };
        candidate_remedy(FixApproach::TgtAcrossTrust, closed.map(enable))
    }

    /// Proposes changes that lead from what no source settles to what is documented.
    pub(super) fn remedies_for_doubt(self, doubt: TrustDoubt) -> Vec<CandidateRemedy> {
        let extend = |change: TrustChange, is_meant: fn(&(TrustPath<'_>, TrustPath<'_>)) -> bool| {
            let crossing = self.paths().filter(is_meant).find_map(|(there, _)| there.crossing());
            let change = crossing.map(|crossing| RouteChange::Trust(crossing.direction(), change));
            vec![candidate_remedy(FixApproach::ExtendTrust, change)]
        };
        match doubt {
            TrustDoubt::ExternalTrust => {
                extend(TrustChange::CreateForestTrust, |(there, _)| there.is_external())
            }
            TrustDoubt::OneWayTrust => {
                extend(TrustChange::MakeTwoWay, |(_, back)| *back == TrustPath::Untrusted)
            }
            TrustDoubt::ShortHostName => {
                let use_full_name = |hop: usize| {
                    let at = FailingHop { hop_index: hop, ..self };
                    let host =
                        self.route.legs[hop].call.target_host.as_ref().filter(|host| !host.contains('.'))?;
                    Some(at.call_change(CallChange::UseHost(full_name(host, at.target().dns_name))))
                };
                let last = (0..=self.hop_index).rev().find_map(use_full_name);
                vec![candidate_remedy(FixApproach::CorrectSettings, last)]
            }
            TrustDoubt::ClientIgnoresTrust => self.remedies_for_next_cause(),
            TrustDoubt::ThreeForests | TrustDoubt::SelectiveTrust => Vec::new(),
        }
    }

    /// Iterates over the paths there and back between the user and the services up to this call, in the order
    /// in which they call each other.
    fn paths(&self) -> impl Iterator<Item = (TrustPath<'_>, TrustPath<'_>)> {
        let (route, trusts) = (self.route, &self.route.trusts);
        let services =
            (0..=self.hop_index).map(|hop| route.endpoint(hop, self.role_placement).decrypting_account());
        let user = trusts.account_of(&route.client.user, &route.client.computer);
        let accounts: Vec<String> = [user].into_iter().chain(services).flatten().collect();
        let mut paths = Vec::new();
        for (at, to) in accounts.iter().enumerate() {
            paths.extend(accounts[..at].iter().map(|from| (trusts.path(from, to), trusts.path(to, from))));
        }
        paths.into_iter()
    }
}
