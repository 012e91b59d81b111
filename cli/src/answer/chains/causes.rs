//! Describes in a sentence each cause for which a chain of calls fails.

use callboard_sim::call_chain::{
    ChainFault, FailureCause, HopProtocol, MissingTicketReason, NoKerberosReason, NtlmBlocker,
    UnknownOutcomeReason,
};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::encryption::CipherMismatch;
use callboard_sim::delegation::forwarded_tgt::TgtWithheldReason;
use callboard_sim::delegation::referral::TrustDoubt;
use callboard_sim::model::call::Authentication;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_validator::document::keys::Key;

use super::wording::{
    CallChainDescriber, display_caller, domain_of, is_computer_account, truncate_identifier,
};
use crate::text::phrases::{join_list, quoted_name};

impl CallChainDescriber<'_> {
    pub(super) fn describe_cause(self, cause: &FailureCause) -> String {
        self.describe_fault(cause, self.hedge(cause))
    }

    fn hedge(self, cause: &FailureCause) -> &'static str {
        if self.rests_on_default(cause) { ", as far as the file says" } else { "" }
    }

    pub(super) fn rests_on_default(self, cause: &FailureCause) -> bool {
        self.basis_of_cause(cause).is_some_and(|(owner, fact)| !self.call_route.states(&owner, fact))
    }

    /// Says why a call that works uses NTLM.
    pub(super) fn describe_ntlm_reason(self, hop: usize) -> Option<String> {
        let reason = self.outcome.hops[hop].ntlm_reason.as_ref()?;
        let cause = FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(reason.clone()) };
        Some(self.no_kerberos_reason(hop, reason) + self.hedge(&cause))
    }

    /// Returns the fact whose check confirms a cause; `None` for a cause that only follows from another.
    pub(super) fn fact_behind(self, cause: &FailureCause) -> Option<(FactOwner, ChainFact)> {
        use ChainFault::*;

        let route = self.call_route;
        let of = |account: &str, fact| (FactOwner::Account(account.to_owned()), fact);
        let of_client = |fact| (FactOwner::Client(route.client.name.clone()), fact);
        let of_call = |fact| (FactOwner::Call(route.legs[cause.hop_index].call.index_in_file), fact);
        let of_service = |hop: usize| {
            (FactOwner::Service(route.legs[hop].service.name.clone()), ChainFact::ServiceAccount)
        };
        self.basis_of_cause(cause).or_else(|| {
            Some(match &cause.fault {
                NtlmBarred(NtlmBlocker::KerberosOnlyCaller) | OutcomeUnknown(_) => return None,
                NtlmBarred(NtlmBlocker::DomainPolicy) => (FactOwner::Directory, ChainFact::Ntlm),
                NoKerberos(NoKerberosReason::SpnDuplicate(_)) | WrongDecryptionKey { .. } => {
                    (FactOwner::Spn(self.outcome.hops[cause.hop_index].spn.clone()?), ChainFact::SpnHolders)
                }
                NoKerberos(NoKerberosReason::CalledByIpAddress) | ShareCalledByNodeName => {
                    of_call(ChainFact::Host)
                }
                NoKerberos(NoKerberosReason::ServiceHasNoKey) => of_service(cause.hop_index),
                NoDomainIdentity => {
                    cause.hop_index.checked_sub(1).map_or_else(|| of_client(ChainFact::User), of_service)
                }
                NoCommonEncryptionType { account, mismatch: CipherMismatch::NoAesKeys } => {
                    of(account, ChainFact::HasAesKeys)
                }
                NoCommonEncryptionType { account, .. } => of(account, ChainFact::EncTypes),
                TgtWithheld { reason: Some(TgtWithheldReason::CredentialGuard), .. } => {
                    of_client(ChainFact::CredentialGuard)
                }
                TgtWithheld { .. } => of_client(ChainFact::ForwardsTicket),
                TicketNotForwardable => of_client(ChainFact::Forwardable),
                SensitiveAccount { account }
                | AccountDisabled { account }
                | PackageNeedsTgt { account }
                | SmbUsesComputerAccount { computer: account, .. } => of(account, ChainFact::AccountControl),
                InProtectedUsers { account } | UserGroupsUnreadable { account, .. } => {
                    of(account, ChainFact::MemberOf)
                }
                NotAllowedToAuthenticate { accounts, .. } => {
                    of(accounts.first()?, ChainFact::AllowedToAuthenticate)
                }
                NoAutomaticLogon => of_call(ChainFact::AutomaticLogon),
                // The logons at the server show who arrives, and with which protocol.
                _ => of_call(ChainFact::OfferedProtocol),
            })
        })
    }

    /// Returns the fact that a cause rests on, if the cause also arises from the default of that fact.
    fn basis_of_cause(
        self,
        FailureCause { hop_index: hop, fault }: &FailureCause,
    ) -> Option<(FactOwner, ChainFact)> {
        let (route, to) = (self.call_route, self.call_route.endpoint(*hop, self.role_placement));
        let of = |account: &str, fact| Some((FactOwner::Account(account.to_owned()), fact));
        let spn = FactOwner::Spn(self.outcome.hops[*hop].spn.clone().unwrap_or_default());
        match fault {
            ChainFault::NotAllowedToDelegate { account, .. } => of(account, ChainFact::AllowedToDelegateTo),
            ChainFault::TargetInOtherDomain { target, .. } => of(target, ChainFact::AllowedToAct),
            ChainFault::NoProtocolTransition { account, .. } => of(account, ChainFact::AccountControl),
            ChainFault::AccountWithoutSpn { account } => of(account, ChainFact::Spns),
            ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered) => Some((spn, ChainFact::SpnHolders)),
            ChainFault::NoKerberos(NoKerberosReason::CalledByIpAddress) if to.type_info().has_sql_logins => {
                Some((FactOwner::Call(route.legs[*hop].call.index_in_file), ChainFact::CnameOf))
            }
            ChainFault::WrongDecryptionKey { owner, .. }
                if to.decrypts_in_kernel() && to.network_account().as_ref() == Some(owner) =>
            {
                Some((FactOwner::Service(to.service.name.clone()), ChainFact::AppPoolCredentials))
            }
            ChainFault::WrongDecryptionKey { .. } if self.needed_fact.is_some() => self.needed_fact.cloned(),
            ChainFault::WrongDecryptionKey { owner, key } if !route.states(&spn, ChainFact::SpnHolders) => {
                let is_listed = route.states(&FactOwner::Account(owner.clone()), ChainFact::Spns)
                    && self.outcome.hops[*hop]
                        .spn
                        .as_ref()
                        .is_some_and(|spn| route.spn_owners(spn).0 == *spn);
                of(key, ChainFact::Spns).filter(|_| !is_listed)
            }
            ChainFault::NoKerberos(NoKerberosReason::ServiceAcceptsOnlyNtlm) => {
                Some((FactOwner::Service(to.service.name.clone()), ChainFact::AcceptedProtocols))
            }
            ChainFault::ServiceDoesNotImpersonate => {
                Some((FactOwner::Call(route.legs[*hop].call.index_in_file), ChainFact::CallAs))
            }
            _ => None,
        }
    }

    /// Describes a cause. `hedge` follows the statement that [`Self::basis_of_cause`] is about.
    fn describe_fault(self, FailureCause { hop_index: hop, fault }: &FailureCause, hedge: &str) -> String {
        let (from, to) = (display_caller(self.call_route, *hop), self.display_callee(*hop));
        let about = |account: &str, predicate: &str| {
            format!("{} {predicate}.", self.account_as_sentence_subject(account))
        };
        match fault {
            ChainFault::NoKerberos(reason) => self.describe_kerberos_fallback(*hop, reason, hedge),
            ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyCaller) => {
                format!("{from} does not fall back to NTLM.")
            }
            ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyService) => format!("{to} does not accept NTLM."),
            ChainFault::NtlmBarred(NtlmBlocker::DomainPolicy) => "The domain blocks NTLM.".to_owned(),
            ChainFault::NtlmBarred(NtlmBlocker::ProtectedUser) => {
                "Protected Users cannot use NTLM.".to_owned()
            }
            ChainFault::WrongDecryptionKey { owner, key } => {
                self.describe_ticket_key_mismatch(*hop, owner, key, hedge)
            }
            ChainFault::NoCommonEncryptionType { account, mismatch } => {
                self.describe_encryption_mismatch(account, *mismatch)
            }
            ChainFault::NotAllowedToDelegate { account, has_list: false } => {
                let stated = self.call_route.directory.account(account);
                if stated.is_some_and(Account::is_trusted_for_delegation) {
                    let helps = self.call_route.would_pass_with_list(*hop, self.role_placement, account);
                    let cure = if helps { ". That would work without the TGT" } else { "" };
                    about(account, &format!("has no constrained delegation{hedge}{cure}"))
                } else {
                    about(account, &format!("is not allowed to delegate{hedge}"))
                }
            }
            ChainFault::NotAllowedToDelegate { account, has_list: true } => about(
                account,
                &format!("is allowed to delegate, but {} is not on its list{hedge}", self.display_spn(*hop)),
            ),
            ChainFault::TgtWithheld { account, reason } => self.describe_withheld_tgt(account, *reason),
            ChainFault::NoProtocolTransition { account, reason } => {
                about(account, &describe_kerberos_only_failure(reason, hedge))
            }
            ChainFault::SmbUsesComputerAccount { account, computer } => format!(
                "{from} runs as {}, but Windows requests the ticket for a share as the computer, {}.",
                self.display_account(account),
                self.display_account(computer)
            ),
            ChainFault::TicketNotForwardable => {
                format!("The ticket of {from} is not forwardable (`kinit` without -f).")
            }
            ChainFault::ClientForbidsImpersonation => {
                format!("{from} lets {to} identify the user, but not impersonate.")
            }
            ChainFault::SensitiveAccount { account } => {
                about(account, "is marked as sensitive and cannot be delegated")
            }
            ChainFault::InProtectedUsers { account } => {
                about(account, "is in Protected Users and cannot be delegated")
            }
            ChainFault::AccountDisabled { account } => about(account, "is disabled"),
            ChainFault::UserGroupsUnreadable { account, user } => {
                let user = self.display_account(user);
                about(
                    account,
                    &format!("may not read the groups of {user}, so it gets no ticket for that user"),
                )
            }
            ChainFault::AccountWithoutSpn { account } => {
                about(account, &format!("has no SPN{hedge}, so it cannot delegate"))
            }
            ChainFault::NoDomainIdentity => {
                format!("{from} runs as LocalService or a local user, which the domain does not know.")
            }
            ChainFault::DelegationUnsupported => {
                "Microsoft says that no Kerberos delegation reaches WinRM from a remote session.".to_owned()
            }
            ChainFault::NoPasswordForCredSsp => {
                format!("CredSSP needs the password, which {from} does not have.")
            }
            ChainFault::ServiceDoesNotImpersonate => {
                format!("{from} does not impersonate its callers{hedge}, so it never tries to delegate.")
            }
            ChainFault::ShareCalledByNodeName => {
                format!("{to} exists only under the network name of its role, not under that of a node.")
            }
            ChainFault::DomainNotTrusted { user, server } => format!(
                "The domain {} does not trust {}, the domain of {}, for Kerberos or for NTLM.",
                self.domain_of(server),
                self.domain_of(user),
                self.display_account(user)
            ),
            ChainFault::NotAllowedToAuthenticate { user, accounts } => format!(
                "The trust has selective authentication, and {} lacks the right \"Allowed to authenticate\" on {}.",
                self.display_account(user),
                self.display_accounts(accounts)
            ),
            ChainFault::TargetInOtherDomain { account, target, is_listed } => format!(
                "{} is in the domain {}, and does not accept delegation from {front}{hedge}. {} list of {front} works only within {}.",
                self.account_as_sentence_subject(target),
                self.domain_of(target),
                if *is_listed { "The SPN is listed, but the" } else { "The" },
                self.domain_of(account),
                front = self.display_account(account)
            ),
            ChainFault::TransitionNeedsTwoWayTrust { account, user } => about(
                account,
                &format!(
                    "has no ticket of the user and cannot get one, because {} does not trust {}",
                    self.domain_of(user),
                    self.domain_of(account)
                ),
            ),
            ChainFault::ReturnsToUsersForest { account } => about(
                account,
                &format!(
                    "is in another forest than the user and {to}. No constrained delegation leads back into the user's forest (KDC_ERR_POLICY)"
                ),
            ),
            ChainFault::PackageNeedsTgt { account } => format!(
                "A package of {from} that is started from another computer needs the caller's TGT, and {} gets none. Constrained delegation does not help.",
                self.display_account(account)
            ),
            ChainFault::PackageNeedsWindowsLogin => {
                format!("A SQL login cannot start a package of {to} (error 27123).")
            }
            ChainFault::NoAutomaticLogon => format!(
                "The browser does not log on to {to} by itself, because the site is not in the zone Local intranet or in the browser's list. It asks for a password, or shows error 401."
            ),
            ChainFault::OutcomeUnknown(uncertainty) => self.describe_unknown_result(*hop, uncertainty),
            ChainFault::OtherKdcRefusal(refusal) => {
                format!("The domain controller refuses the ticket: {}.", refusal.why)
            }
        }
    }

    fn describe_kerberos_fallback(self, hop: usize, reason: &NoKerberosReason, hedge: &str) -> String {
        let (from, to, reason) = (
            display_caller(self.call_route, hop),
            self.display_callee(hop),
            self.no_kerberos_reason(hop, reason) + hedge,
        );
        if self.outcome.hops[hop].protocol == HopProtocol::CredSsp {
            format!("CredSSP cannot identify {to} with Kerberos, because {reason}.")
        } else if Some(hop) < self.outcome.stopped_at_hop {
            format!("{from} logs on to {to} with NTLM, because {reason}. NTLM cannot be passed on.")
        } else {
            format!("{from} cannot use Kerberos for {to}, because {reason}.")
        }
    }

    fn describe_ticket_key_mismatch(self, hop: usize, owner: &str, key: &str, hedge: &str) -> String {
        let (spn, to, owner, key) = (
            self.display_spn(hop),
            self.display_callee(hop),
            self.display_account(owner),
            self.display_account(key),
        );
        let is_kernel = self.call_route.endpoint(hop, self.role_placement).decrypts_in_kernel();
        let mode = if is_kernel { " in kernel mode" } else { "" };
        format!(
            "The ticket for {spn} is encrypted for {owner}{hedge}, but {to} decrypts it with the key of {key}{mode} \
             (KRB_AP_ERR_MODIFIED)."
        )
    }

    fn no_kerberos_reason(self, hop: usize, reason: &NoKerberosReason) -> String {
        let (to, spn) = (self.display_callee(hop), self.display_spn(hop));
        match reason {
            NoKerberosReason::SpnNotRegistered => format!("no account has the SPN {spn}"),
            NoKerberosReason::SpnDuplicate(owners) => {
                format!(
                    "the SPN {spn} is a duplicate: {} have it",
                    join_list(owners.iter().map(|one| self.display_account(one)), "and")
                )
            }
            NoKerberosReason::CalledByIpAddress
                if self.call_route.legs[hop].service.service_type.properties().has_sql_logins =>
            {
                format!("{to} is called by its IP address, which has no name in DNS")
            }
            NoKerberosReason::CalledByIpAddress => format!("{to} is called by its IP address"),
            NoKerberosReason::CallerOffersOnlyNtlm => "the caller offers only NTLM".to_owned(),
            NoKerberosReason::ServiceAcceptsOnlyNtlm => format!("{to} accepts only NTLM"),
            NoKerberosReason::OwnerDoesNotTrust { user, server } => format!(
                "{} has the SPN {spn}, and its domain does not trust {}",
                self.display_account(server),
                self.domain_of(user)
            ),
            NoKerberosReason::SuffixNotRouted { user, server } => format!(
                "{} does not route the DNS suffix of {spn} to {}",
                self.domain_of(user),
                self.domain_of(server)
            ),
            NoKerberosReason::NtlmSeenAcrossTrust(TrustDoubt::ShortHostName) => {
                format!("the short name in {spn} was seen to get no ticket across the forest trust")
            }
            NoKerberosReason::NtlmSeenAcrossTrust(_) => {
                "the call was seen to get no ticket across the external trust".to_owned()
            }
            NoKerberosReason::ServiceHasNoKey => {
                format!("{to} runs as LocalService or a local user, and has no key")
            }
        }
    }

    fn describe_encryption_mismatch(self, account: &str, mismatch: CipherMismatch) -> String {
        let reason = match mismatch {
            CipherMismatch::NoAesKeys => {
                "has no AES keys, because its password is too old, and RC4 is not used"
            }
            CipherMismatch::NoAllowedType => "has no encryption type that the domain controllers allow",
        };
        format!(
            "{} {reason} (KDC_ERR_ETYPE_NOSUPP). Some clients continue with NTLM, and the next server then sees ANONYMOUS LOGON.",
            self.account_as_sentence_subject(account)
        )
    }

    fn describe_withheld_tgt(self, account: &str, reason: Option<TgtWithheldReason>) -> String {
        let reason = match reason {
            Some(TgtWithheldReason::CredentialGuard) => "Credential Guard keeps the user's TGT on the client",
            Some(TgtWithheldReason::NeverForwards) => "the client program does not send the user's TGT",
            Some(TgtWithheldReason::LevelBelowDelegate) => "the client program does not allow delegation",
            Some(TgtWithheldReason::NotForwardable) => "the user's TGT is not forwardable",
            Some(TgtWithheldReason::NotOkAsDelegate) => {
                "the SPN that its caller asks for belongs to another account"
            }
            Some(TgtWithheldReason::StopsAtTrust) => {
                "no TGT crosses into its forest unless the trust enables that"
            }
            None => "the service before it uses constrained delegation, which passes no TGT on",
        };
        format!(
            "{} is trusted for unconstrained delegation, but {reason}.",
            self.account_as_sentence_subject(account)
        )
    }

    fn describe_unknown_result(self, hop: usize, uncertainty: &UnknownOutcomeReason) -> String {
        let (from, to) = (display_caller(self.call_route, hop), self.display_callee(hop));
        match uncertainty {
            UnknownOutcomeReason::UndocumentedDelegation => {
                "No source says that constrained delegation works from a remote session to SQL Server, even if it is allowed.".to_owned()
            }
            UnknownOutcomeReason::KernelModeWithDomainAccount => format!(
                "{from} runs as a domain account, and kernel mode decrypts tickets as the computer. Microsoft does not document which of the two delegates."
            ),
            UnknownOutcomeReason::ConflictingFileShareDocs => format!(
                "Only the account of {from} may delegate to the share, with any protocol. Microsoft's pages differ on whether the computer account must too."
            ),
            UnknownOutcomeReason::NeedsMatchingLocalAccount(account) => format!(
                "{} is a local account. It works only if the computer of {to} has one with the same name and password.",
                truncate_identifier(account)
            ),
            UnknownOutcomeReason::AccountNotStated(service) => {
                format!("The estate does not state the account of {}. Add its `account`.", quoted_name(service))
            }
            UnknownOutcomeReason::TrustNotStated(domain) => format!(
                "The call crosses the border of the domain {}, and the estate states no trust with it. Add a [[directory.trust]]; `Get-ADTrust -Filter *` shows them.",
                truncate_identifier(domain)
            ),
            UnknownOutcomeReason::AcrossTrust(doubt) => describe_trust_doubt(*doubt).to_owned(),
            UnknownOutcomeReason::RightToAuthenticate { user, accounts } => format!(
                "The trust has selective authentication, and the estate does not show that {} has the right \"Allowed to authenticate\" on {} (`allowed-to-authenticate`).",
                self.display_account(user),
                self.display_accounts(accounts)
            ),
            UnknownOutcomeReason::PackageUnderExecuteAs => {
                "No source says as whom a package runs that a T-SQL job step or EXECUTE AS starts.".to_owned()
            }
            UnknownOutcomeReason::ListNotRead { account, fact } => format!(
                "The list `{}` of {} was not read in full, and the entry that this call needs may be in the rest. To read it: {}",
                Key::of_fact(*fact),
                self.display_account(account),
                self.describe_fact(&FactOwner::Account(account.clone()), *fact).check.command
            ),
            UnknownOutcomeReason::OtherProtocolObserved(protocol) => {
                let spn = truncate_identifier(self.outcome.hops[hop].spn.as_deref().unwrap_or_default());
                match protocol {
                    Authentication::Ntlm => format!(
                        "The call was seen to use NTLM, but by the estate it uses Kerberos. So {spn} is missing or on two accounts, or the caller uses another name. After a repair, remove `observed-authentication`."
                    ),
                    _ => format!("The call was seen to use Kerberos, so an account has {spn}, but the estate does not say which."),
                }
            }
            UnknownOutcomeReason::OtherRealmObserved(realm) => format!(
                "The ticket for {spn} was seen to come from {realm}, but by the estate the account of {to} is in another domain. So its `account` or `computer` is wrong, or another account has the SPN: setspn -T {realm} -Q {spn} shows which. After a repair, remove `observed-realm`.",
                spn = self.display_spn(hop),
                realm = truncate_identifier(realm)
            ),
            UnknownOutcomeReason::AccountNotFound(account) => {
                let reason = if is_computer_account(self.call_route, account) { "the computer is outside the domain" } else { "it was deleted" };
                format!("The directory has no account {}: the name in the file is wrong, or {reason}.", self.display_account(account))
            }
            UnknownOutcomeReason::PortNotStated => format!(
                "The list has only the instance name of {to}, but over TCP {from} asks for the SPN with the port."
            ),
            UnknownOutcomeReason::ErrorReported => "The file does not say why the message appears.".to_owned(),
            UnknownOutcomeReason::AccountNotImported(account) => format!(
                "The import did not read the account {}. Add it as [[directory.account]].",
                self.display_account(account)
            ),
        }
    }

    fn domain_of(self, account: &str) -> String {
        domain_of(self.call_route, account)
    }

    fn display_accounts(self, accounts: &[String]) -> String {
        join_list(accounts.iter().map(|account| self.display_account(account)), "and")
    }

    fn display_spn(self, hop: usize) -> String {
        let by_name = || self.call_route.endpoint(hop, self.role_placement).canonical_spn();
        truncate_identifier(&self.outcome.hops[hop].spn.clone().unwrap_or_else(by_name))
    }

    /// Formats an account as the subject of a sentence, such as "The computer account WEB1$".
    fn account_as_sentence_subject(self, name: &str) -> String {
        let kind = if is_computer_account(self.call_route, name) { "computer account" } else { "account" };
        format!("The {kind} {}", self.display_account(name))
    }
}

fn describe_trust_doubt(doubt: TrustDoubt) -> &'static str {
    match doubt {
        TrustDoubt::ExternalTrust => {
            "This needs Kerberos over an external trust, which may work, fail, or do both by turns. Microsoft asks for a forest trust."
        }
        TrustDoubt::ShortHostName => {
            "A forest trust routes an SPN by its DNS suffix, and no source says what happens to a short host name."
        }
        TrustDoubt::OneWayTrust => {
            "No source says whether constrained delegation works across a one-way trust."
        }
        TrustDoubt::ThreeForests => {
            "No source says whether resource-based delegation works through three forests."
        }
        TrustDoubt::SelectiveTrust => {
            "The delegating account itself must cross a trust with selective authentication, and no source says which rights it needs."
        }
        TrustDoubt::ClientIgnoresTrust => {
            "The client forwards its TGT to any server, and no source says whether that TGT works behind a trust that does not enable it."
        }
    }
}

fn describe_kerberos_only_failure(reason: &MissingTicketReason, hedge: &str) -> String {
    let reason = match reason {
        MissingTicketReason::CallerUsedNtlm(_) => "the user logged on with NTLM",
        MissingTicketReason::LocalCall => "a call within one computer carries none",
        MissingTicketReason::NoWindowsLogon => "the user logged on without Windows authentication",
        MissingTicketReason::IssuedForOtherAccount => "that was issued for the account of the service",
    };
    format!("may delegate with \"Kerberos only\"{hedge}, and has no ticket of the user: {reason}")
}
