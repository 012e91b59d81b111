//! Referrals: which account a request for an SPN reaches in an estate with several domains, and what the
//! trusts on the way allow.

use super::account::Account;
use super::directory::SpnOwner;
use super::kdc::Kdc;
use super::refusal::{KrbError, Refusal};
use super::spn::SpnParts;
use super::trust::{TrustPath, in_domain_of};

/// A situation across a trust whose result no source settles.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TrustDoubt {
    /// Kerberos over an external trust may work, fail, or do both by turns (`chains:T-16`).
    ExternalTrust,
    /// A short host name has no suffix by which a forest trust could route it (`chains:T-18`).
    ShortHostName,
    /// Constrained delegation is used across a one-way trust (`chains:T-04`, `T-05`).
    OneWayTrust,
    /// The user, the calling service and the target are in three forests (`chains:T-07`).
    ThreeForests,
    /// The delegating account itself must cross a trust with selective authentication (`chains:T-17`).
    SelectiveTrust,
    /// The client forwards its TGT to any server, and the trust does not allow that (`chains:T-11`).
    ClientIgnoresTrust,
}

impl TrustDoubt {
    /// Returns the ids of the rules that leave the result open.
    pub(crate) fn rules(self) -> &'static [&'static str] {
        match self {
            TrustDoubt::ExternalTrust => &["chains:T-16"],
            TrustDoubt::ShortHostName => &["chains:T-18"],
            TrustDoubt::OneWayTrust | TrustDoubt::ThreeForests => &["chains:T-13"],
            TrustDoubt::SelectiveTrust => &["chains:T-17"],
            TrustDoubt::ClientIgnoresTrust => &["chains:C-52", "chains:T-11"],
        }
    }
}

/// Whether a request for an SPN gets from the requester's domain to that of the SPN's owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Referral {
    Certain,
    /// The exchanges are simulated as if it did.
    Doubtful(TrustDoubt),
    Untrusted,
    SuffixNotRouted,
}

impl<'a> Kdc<'a> {
    pub(crate) fn referral(self, requester: &str, owner: &str, spn: &str) -> Referral {
        let host = SpnParts::parse(spn).map_or("", |parts| parts.host);
        match self.trusts.path(requester, owner) {
            TrustPath::SameForest | TrustPath::Unstated(_) => Referral::Certain,
            TrustPath::Untrusted => Referral::Untrusted,
            path if path.is_external() => Referral::Doubtful(TrustDoubt::ExternalTrust),
            TrustPath::Across(_) if !host.contains('.') => Referral::Doubtful(TrustDoubt::ShortHostName),
            TrustPath::Across(crossing) if self.trusts.routes(crossing, host, [requester, owner]) => {
                Referral::Certain
            }
            TrustPath::Across(_) => Referral::SuffixNotRouted,
        }
    }

    /// Looks up the owner of an SPN for a requester. Its own forest is searched first, so an SPN in another
    /// forest is no duplicate.
    pub(crate) fn owner_for(self, requester: &str, spn: &str) -> SpnOwner<'a> {
        let is_near = |account: &Account| self.trusts.share_forest(requester, &account.name);
        let is_referred = |account: &Account| {
            matches!(self.referral(requester, &account.name, spn), Referral::Certain | Referral::Doubtful(_))
        };
        match self.directory.owner_among(spn, self.mode, &is_near) {
            SpnOwner::Nobody if !self.trusts.is_one_domain() => {
                self.directory.owner_among(spn, self.mode, &is_referred)
            }
            owner => owner,
        }
    }

    /// Whether a user has the right "Allowed to authenticate" on an account; `None` if that is not known.
    pub(crate) fn may_authenticate(self, user: &str, server: &str) -> Option<bool> {
        let (user, server) = (self.directory.account(user)?, self.directory.account(server)?);
        let is_everybody = |trustee: &str| {
            ["Everyone", "Authenticated Users", "Other Organization"]
                .iter()
                .any(|group| in_domain_of(trustee, group).eq_ignore_ascii_case(trustee))
        };
        let trustees = server.allowed_to_authenticate.as_ref()?;
        Some(trustees.iter().any(|trustee| user.matches_trustee(trustee) || is_everybody(trustee)))
    }

    /// Refuses a service ticket to a user whom selective authentication does not admit (`chains:T-17`).
    pub(super) fn check_selective_authentication(self, user: &str, server: &str) -> Result<(), Refusal> {
        if self.trusts.path(user, server).is_selective() && self.may_authenticate(user, server) == Some(false)
        {
            let why = "the user lacks the right \"Allowed to authenticate\" on the account of the service";
            return Err(Refusal::kerberos(KrbError::KDC_ERR_POLICY, why, &["chains:T-17"]));
        }
        Ok(())
    }

    /// Refuses a user whose domain is not trusted by that of the server (`chains:T-10`).
    pub(super) fn check_trusted(self, user: &str, server: &str) -> Result<(), Refusal> {
        if self.trusts.path(user, server) == TrustPath::Untrusted {
            let why = "the domain of the server does not trust that of the user";
            return Err(Refusal::of_unknown_code(why, &["chains:T-10"]));
        }
        Ok(())
    }

    /// Whether a service can ask the user's domain for a ticket to itself (`chains:T-14`).
    pub(crate) fn trust_each_other(self, user: &str, service: &str) -> bool {
        self.check_trusted(user, service).and(self.check_trusted(service, user)).is_ok()
    }

    /// Whether constrained delegation would lead from another forest back into the user's (`chains:T-15`).
    pub(crate) fn returns_to_users_forest(self, user: &str, front: &str, target: &str) -> bool {
        let path = self.trusts.path(user, front);
        path.crossing().is_some() && !path.is_external() && self.trusts.share_forest(user, target)
    }

    /// Returns the reason to doubt a delegated ticket that the simulation has issued (`chains:T-04` to `T-09`).
    pub(crate) fn doubt_about_delegation(
        self,
        [user, front, target]: [&str; 3],
        has_users_ticket: bool,
    ) -> Option<TrustDoubt> {
        let doubt = |from: &str, to: &str, front_crosses: bool| {
            let (there, back) = (self.trusts.path(from, to), self.trusts.path(to, from));
            if there.is_external() {
                Some(TrustDoubt::ExternalTrust)
            } else if back == TrustPath::Untrusted {
                Some(TrustDoubt::OneWayTrust)
            } else {
                (front_crosses && (there.is_selective() || back.is_selective()))
                    .then_some(TrustDoubt::SelectiveTrust)
            }
        };
        let has_three = !self.trusts.share_forest(user, front) && !self.trusts.share_forest(front, target);
        doubt(user, front, !has_users_ticket)
            .or_else(|| doubt(front, target, true))
            .or(has_three.then_some(TrustDoubt::ThreeForests))
    }
}
