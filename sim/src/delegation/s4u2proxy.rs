//! S4U2Proxy: a service turns a user's ticket to itself into a ticket to another service ([MS-SFU] 3.2.5.2).

use super::account::Account;
use super::account_state::AccountState;
use super::kdc::{Kdc, Reply};
use super::mode::KdcMode;
use super::refusal::{KrbError, NtStatus, Refusal};
use super::spn;
use super::ticket::{Ticket, TicketFlags, TicketTarget};

/// Whether Active Directory allows one service to delegate to another and, if not, why.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DelegationPermission {
    /// The target's SPN is in the service's `msDS-AllowedToDelegateTo` (`delegation:D-20`).
    Listed,
    /// The target's account accepts resource-based delegation from the service (`delegation:D-22`).
    ResourceBased,
    /// The service's `msDS-AllowedToDelegateTo` is empty, and it does not request resource-based delegation.
    EmptyList,
    /// The service's `msDS-AllowedToDelegateTo` has only other SPNs, and it does not request resource-based
    /// delegation.
    NotOnList,
    /// The SPN is not in the service's `msDS-AllowedToDelegateTo`, and the target's account does not accept
    /// resource-based delegation from it.
    MayNotAct,
}

/// Decides whether Active Directory allows the middle service's account `front` to delegate to the SPN
/// `asked` (`delegation:D-20`, `D-22`, `D-27`).
pub(crate) fn delegation_permission(
    mode: KdcMode,
    front: &Account,
    target: &Account,
    asked: &str,
    resource_based: bool,
) -> DelegationPermission {
    if front.allowed_to_delegate_to.iter().any(|listed| spn::same(listed, asked)) {
        return DelegationPermission::Listed;
    }
    if !resource_based {
        let empty = front.allowed_to_delegate_to.is_empty();
        return if empty { DelegationPermission::EmptyList } else { DelegationPermission::NotOnList };
    }
    // Samba 4.17 as packaged does not consult the attribute.
    let consulted = mode != KdcMode::Samba417;
    if consulted && target.allowed_to_act.iter().any(|trustee| front.matches_trustee(trustee)) {
        return DelegationPermission::ResourceBased;
    }
    DelegationPermission::MayNotAct
}

/// An S4U2Proxy request, in which a service asks for a ticket to another service in a user's name.
#[derive(Debug, Clone, Copy)]
pub(crate) struct S4u2Proxy<'a> {
    /// The service's own TGT.
    pub(crate) own: &'a Ticket,
    /// The user's Kerberos ticket to the requesting service (the evidence ticket).
    pub(crate) evidence: &'a Ticket,
    /// The SPN of the target service.
    pub(crate) spn: &'a str,
    /// The resource-based bit of PA-PAC-OPTIONS; Windows sets it from Server 2012 on (`delegation:D-24`).
    pub(crate) resource_based: bool,
}

impl<'a> Kdc<'a> {
    /// Answers a service's S4U2Proxy request for a ticket in a user's name.
    pub(crate) fn s4u2proxy(self, request: S4u2Proxy<'_>) -> Reply {
        match self.check_s4u2proxy_request(request) {
            Ok((target, policy)) => self.issue_proxy_ticket(request, target, policy),
            Err(refusal) => refusal.into(),
        }
    }

    /// Checks an S4U2Proxy request: its SPN, the user's ticket, the permission to delegate, and the
    /// forwardable flag. This order decides which error is reported.
    fn check_s4u2proxy_request(
        self,
        request: S4u2Proxy<'_>,
    ) -> Result<(&'a Account, DelegationPermission), Refusal> {
        let target = self.service_for(&request.own.client, request.spn)?;
        // Samba checks the encryption type first. The order of Windows is not documented; there the missing right to
        // delegate is reported first.
        let cipher = self.ticket_cipher(target);
        if self.mode.is_samba() {
            cipher?;
        }
        let Some(front) = self.directory.account(&request.own.client) else {
            unreachable!("the holder of a TGT has an account");
        };
        let policy = self.permission(front, target, request.spn, request.resource_based);
        if !request.evidence.is_issued_for(&request.own.client) {
            return Err(self.foreign_ticket_refusal(policy));
        }
        let user = &request.evidence.client;
        self.check_trusted(user, &target.name)?;
        if self.returns_to_users_forest(user, &front.name, &target.name) {
            let why = "constrained delegation does not lead back into the user's forest";
            return Err(Refusal::kerberos(KrbError::KDC_ERR_POLICY, why, &["chains:T-15"]));
        }
        if let Some(refusal) = self.permission_refusal(policy) {
            return Err(refusal);
        }
        if !request.evidence.flags.forwardable {
            return Err(self.not_forwardable_refusal(request.resource_based));
        }
        cipher?;
        let expired = AccountState::PasswordExpired;
        if self.mode.is_samba()
            && self.directory.account(user).is_some_and(|user| user.states.contains(&expired))
        {
            return Err(expired.logon_refusal(self.mode));
        }
        Ok((target, policy))
    }

    /// Decides whether `front` may delegate to an SPN of `target`. Its list counts only within its own domain
    /// (`chains:T-12`, `T-13`).
    pub(crate) fn permission(
        self,
        front: &Account,
        target: &Account,
        spn: &str,
        resource_based: bool,
    ) -> DelegationPermission {
        if self.trusts.share_domain(&front.name, &target.name) {
            return delegation_permission(self.mode, front, target, spn, resource_based);
        }
        let without_list = Account { allowed_to_delegate_to: Vec::new(), ..front.clone() };
        delegation_permission(self.mode, &without_list, target, spn, resource_based)
    }

    fn issue_proxy_ticket(
        self,
        request: S4u2Proxy<'_>,
        target: &Account,
        policy: DelegationPermission,
    ) -> Reply {
        let flags = TicketFlags {
            forwardable: request.own.flags.forwardable && self.allows_forwardable_tickets_to(target),
            pre_authent: true,
            ok_as_delegate: target.is_trusted_for_delegation(),
            ..TicketFlags::default()
        };
        let ticket = Ticket {
            client: request.evidence.client.clone(),
            service: request.spn.to_owned(),
            target: TicketTarget::Account(target.name.clone()),
            flags,
        };
        let rules: &[&str] = match policy {
            DelegationPermission::ResourceBased => &["delegation:D-22", "delegation:D-23"],
            _ => &["delegation:D-20", "delegation:D-23", "delegation:D-27"],
        };
        Reply::from_ticket(ticket, rules)
    }

    /// The refusal of a user's ticket that was issued for another service (`delegation:D-26`). Without a right to
    /// delegate, no ticket would do, so that is given as the reason.
    fn foreign_ticket_refusal(self, policy: DelegationPermission) -> Refusal {
        let why = if self.permission_refusal(policy).is_some() {
            "the service's account is not allowed to delegate to this SPN"
        } else {
            "the user's ticket was issued for another account than the one that asks to delegate"
        };
        let rules = &["delegation:D-26"];
        match self.mode {
            KdcMode::Windows => Refusal::of_unknown_code(why, rules),
            KdcMode::Samba417 => Refusal::kerberos(KrbError::KRB_AP_ERR_BAD_INTEGRITY, why, rules),
            KdcMode::Samba422 => Refusal::kerberos(KrbError::KDC_ERR_BADOPTION, why, rules),
        }
    }

    fn permission_refusal(self, policy: DelegationPermission) -> Option<Refusal> {
        let (why, status, rules): (_, _, &'static [&'static str]) = match policy {
            DelegationPermission::Listed | DelegationPermission::ResourceBased => return None,
            DelegationPermission::EmptyList => (
                "msDS-AllowedToDelegateTo is empty, and the service does not request resource-based delegation",
                NtStatus::STATUS_NOT_SUPPORTED,
                &["delegation:D-20"],
            ),
            DelegationPermission::NotOnList => (
                "the SPN is not in msDS-AllowedToDelegateTo, and the service does not request resource-based delegation",
                NtStatus::STATUS_NO_MATCH,
                &["delegation:D-20", "delegation:D-27"],
            ),
            DelegationPermission::MayNotAct => (
                "the SPN is not in msDS-AllowedToDelegateTo, and the target account does not accept delegation from the service",
                NtStatus::STATUS_NOT_FOUND,
                &["delegation:D-20", "delegation:D-22", "delegation:D-27"],
            ),
        };
        Some(self.bad_option_refusal(why, status, rules))
    }

    /// Returns the S4U2Proxy refusal of a user's ticket that is not forwardable. If the request does not ask
    /// for resource-based delegation, two sources name different status codes: the specification, and
    /// protocol tests that model Windows (`delegation:D-21`). The simulation follows the tests.
    fn not_forwardable_refusal(self, resource_based: bool) -> Refusal {
        let rules: &'static [&'static str] =
            if resource_based { &["delegation:D-23"] } else { &["delegation:D-21", "delegation:D-23"] };
        let why = "the user's ticket is not forwardable";
        self.bad_option_refusal(why, NtStatus::STATUS_ACCOUNT_RESTRICTION, rules)
    }

    /// Returns a `KDC_ERR_BADOPTION` refusal. Only Windows adds the extended error.
    fn bad_option_refusal(
        self,
        why: &'static str,
        status: NtStatus,
        rules: &'static [&'static str],
    ) -> Refusal {
        let refusal = Refusal::kerberos(KrbError::KDC_ERR_BADOPTION, why, rules);
        if self.mode == KdcMode::Windows { refusal.with(status) } else { refusal }
    }
}
