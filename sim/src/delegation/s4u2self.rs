//! S4U2Self: a service asks for a ticket to itself in a user's name ([MS-SFU] 3.2.5.1).

use super::account::Account;
use super::kdc::{Kdc, Reply};
use super::mode::KdcMode;
use super::refusal::{KrbError, Refusal};
use super::ticket::{Ticket, TicketFlags, TicketTarget};
use super::trust::in_domain_of;

/// The built-in group whose members may read the group list of every user (`chains:C-72`).
pub const AUTHORIZATION_ACCESS_GROUP: &str = "Windows Authorization Access Group";

/// Whether a service may read the groups of a user. Only the group of the user's own domain gives that right.
pub(crate) fn may_read_groups(service: &Account, user: &Account) -> bool {
    user.token_groups_readable
        || service.matches_trustee(&in_domain_of(&user.name, AUTHORIZATION_ACCESS_GROUP))
}

/// Whether an S4U2Self ticket is forwardable, and why (`delegation:D-15`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum S4u2SelfForwardability {
    /// The ticket is forwardable, because the service may use protocol transition.
    Trusted,
    /// The service has neither protocol transition nor `msDS-AllowedToDelegateTo`. Windows then issues a
    /// forwardable ticket, for resource-based delegation.
    NoList,
    /// The S4U2Self ticket is not forwardable: the service is set to constrained delegation with "Kerberos
    /// only".
    KerberosOnly,
    /// The S4U2Self ticket is not forwardable: the service has neither protocol transition nor
    /// `msDS-AllowedToDelegateTo`, and the KDC is Samba.
    NotTrusted,
    /// The S4U2Self ticket is not forwardable: the user's account is marked "sensitive and cannot be
    /// delegated".
    Sensitive,
    /// The S4U2Self ticket is not forwardable: the user is in the group Protected Users (`delegation:D-16`).
    Protected,
}

impl S4u2SelfForwardability {
    /// Whether the ticket gets the forwardable flag.
    pub(crate) fn is_forwardable(self) -> bool {
        matches!(self, S4u2SelfForwardability::Trusted | S4u2SelfForwardability::NoList)
    }

    /// Returns the ids of the rules that decide whether the S4U2Self ticket is forwardable.
    pub(crate) fn rules(self) -> &'static [&'static str] {
        match self {
            S4u2SelfForwardability::Trusted | S4u2SelfForwardability::KerberosOnly => {
                &["delegation:D-15", "delegation:D-25"]
            }
            S4u2SelfForwardability::NoList
            | S4u2SelfForwardability::NotTrusted
            | S4u2SelfForwardability::Sensitive => &["delegation:D-15"],
            S4u2SelfForwardability::Protected => &["delegation:D-15", "delegation:D-16"],
        }
    }
}

/// Decides whether an S4U2Self ticket is forwardable (`delegation:D-15`, `D-16`).
pub(crate) fn forwardable(mode: KdcMode, service: &Account, user: &Account) -> S4u2SelfForwardability {
    if user.is_sensitive() {
        return S4u2SelfForwardability::Sensitive;
    }
    if user.protected && mode == KdcMode::Windows {
        return S4u2SelfForwardability::Protected;
    }
    match (service.is_trusted_to_auth(), service.allowed_to_delegate_to.is_empty()) {
        (true, _) => S4u2SelfForwardability::Trusted,
        (false, false) => S4u2SelfForwardability::KerberosOnly,
        (false, true) if mode == KdcMode::Windows => S4u2SelfForwardability::NoList,
        (false, true) => S4u2SelfForwardability::NotTrusted,
    }
}

impl<'a> Kdc<'a> {
    /// Answers an S4U2Self request: the service with the TGT `own` asks for a ticket to `spn` in the name of
    /// `user`.
    pub(crate) fn s4u2self(self, own: &Ticket, spn: &str, user: &str) -> Reply {
        let (service, account) = match self.check_s4u2self_request(own, spn, user) {
            Ok(found) => found,
            Err(refusal) => return refusal.into(),
        };
        let decision = forwardable(self.mode, service, account);
        let flags = TicketFlags {
            forwardable: decision.is_forwardable() && self.may_grant_forwardable(own, service),
            pre_authent: true,
            ok_as_delegate: service.is_trusted_for_delegation(),
            ..TicketFlags::default()
        };
        let ticket = Ticket {
            client: user.to_owned(),
            service: spn.to_owned(),
            target: TicketTarget::Account(service.name.clone()),
            flags,
        };
        Reply::from_ticket(ticket, decision.rules())
    }

    /// Checks an S4U2Self request, and returns the accounts of the service and the user (`delegation:D-13`,
    /// `D-14`).
    fn check_s4u2self_request(
        self,
        own: &Ticket,
        spn: &str,
        user: &str,
    ) -> Result<(&'a Account, &'a Account), Refusal> {
        if self.directory.account(spn).is_some_and(|account| !account.is_service(self.mode)) {
            return Err(self.missing_spn_refusal());
        }
        let service = self.service(spn)?;
        let Some(user) = self.directory.account(user) else {
            let why = "the user's account does not exist";
            return Err(Refusal::kerberos(KrbError::KDC_ERR_C_PRINCIPAL_UNKNOWN, why, &["delegation:D-14"]));
        };
        if !self.trust_each_other(&user.name, &service.name) {
            let why = "the request starts in the user's domain, so both domains must trust each other";
            return Err(Refusal::of_unknown_code(why, &["chains:T-14"]));
        }
        if let Some(refusal) = user.blocking_states().find_map(|state| state.transition_refusal(self.mode)) {
            return Err(refusal);
        }
        if !service.name.eq_ignore_ascii_case(&own.client) {
            let why = "a service can request an S4U2Self ticket only for itself";
            return Err(Refusal::kerberos(KrbError::KRB_AP_ERR_BADMATCH, why, &["delegation:D-13"]));
        }
        if self.mode == KdcMode::Windows && !may_read_groups(service, user) {
            let why = "the service account may not read the user's groups (tokenGroupsGlobalAndUniversal)";
            return Err(Refusal::of_unknown_code(why, &["chains:C-72"]));
        }
        self.ticket_cipher(service)?;
        Ok((service, user))
    }

    fn missing_spn_refusal(self) -> Refusal {
        let (why, rules) = ("the service account has no SPN", &["delegation:D-13"]);
        match self.mode {
            KdcMode::Windows => Refusal::of_unknown_code(why, rules),
            _ => Refusal::kerberos(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN, why, rules),
        }
    }

    /// Whether the KDC may make an S4U2Self ticket forwardable. Samba does so only on request, and a service
    /// requests it if its own TGT is forwardable. Microsoft documents no such condition.
    fn may_grant_forwardable(self, own: &Ticket, service: &Account) -> bool {
        self.mode == KdcMode::Windows
            || (own.flags.forwardable && self.allows_forwardable_tickets_to(service))
    }
}
