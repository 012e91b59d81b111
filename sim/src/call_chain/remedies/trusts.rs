//! Remedies for a call that crosses from one domain into another.

use super::delegation::PROPOSED_WINDOWS_LOGIN;
use super::{CandidateRemedy, FailingHop, FixApproach, account_change, candidate_remedy};
use crate::call_chain::change::{CallChange, RouteChange, TrustChange};
use crate::delegation::change::AccountChange;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::spn::SpnParts;
use crate::delegation::trust::{Crossing, TrustDirection, TrustKind, TrustPath, is_at_or_below};
use crate::second_hop::names::full_name;

impl FailingHop<'_> {
    pub(super) fn remedies_for_missing_trust(self, user: &str, server: &str) -> Vec<CandidateRemedy> {
        let other_account = self.connect_as_new_account(PROPOSED_WINDOWS_LOGIN);
        vec![
            candidate_remedy(FixApproach::ConnectWithStoredLogin, [other_account]),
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
        let is_one_tree = is_at_or_below(domain, own) || is_at_or_below(own, domain);
        let kind = if is_one_tree { TrustKind::WithinForest } else { TrustKind::Forest };
        let direction = TrustDirection { trusted: domain.to_owned(), trusting: own.to_owned() };
        candidate_remedy(
            FixApproach::CorrectSettings,
            [RouteChange::Trust(direction, TrustChange::Declare(kind))],
        )
    }

    pub(super) fn route_suffix(self, user: &str, server: &str) -> Option<RouteChange> {
        let spn = self.requested_spn();
        let suffix = SpnParts::parse(&spn)?.host.split_once('.')?.1.to_lowercase();
        let direction = self.route.trusts.path(user, server).crossing()?.direction();
        Some(RouteChange::Trust(direction, TrustChange::RouteSuffix(suffix)))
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
