//! Describes in a clause each cause for which a chain of calls fails.

use callboard_diagnosis::chains::conditions::Condition;
use callboard_diagnosis::chains::is_computer_account;
use callboard_diagnosis::reference::symptoms::describe_state;
use callboard_sim::call_chain::{
    ChainFault, ChainVerdict, FailureCause, HopProtocol, MissingTicketReason, NoKerberosReason, NtlmBlocker,
    UnknownOutcomeReason,
};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::encryption::CipherMismatch;
use callboard_sim::delegation::forwarded_tgt::TgtWithheldReason;
use callboard_sim::delegation::referral::TrustDoubt;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::Authentication;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_text::phrases::{join_list, quoted_name};
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::document::keys::Key;

use super::cmdlets::spn_to_search;
use super::described::FaultClause;
use super::error::describe_row;
use super::wording::{CallChainDescriber, display_caller, domain_of, truncate_identifier};
use crate::json::parts::CommandV1;

pub(super) const READ_TRUSTS: &str = "Get-ADTrust -Filter *";

impl CallChainDescriber<'_> {
    pub(super) fn describe_cause(self, cause: &FailureCause) -> FaultClause {
        let mut clause = self.describe_fault(cause) + &self.describe_condition_of(cause);
        if cause.is_doubt() && self.outcome.verdict.is_broken() && !self.outcome.branches.is_empty() {
            clause += " (the chain fails either way)";
        }
        let command = self.settling_command(cause).map(CommandV1::on_server);
        FaultClause {
            fault: cause.fault.clone(),
            text: if command.is_some() { clause + "; to check" } else { clause },
            command,
            is_read: self.simulated().is_read(cause),
            is_fact: self.simulated().is_fact(cause),
        }
    }

    /// Words the condition of a cause that is not marked as assumed anyway. A ban on NTLM stands beside its origin.
    fn describe_condition_of(self, cause: &FailureCause) -> String {
        let chain = self.simulated();
        if chain.rests_on_default(cause) || matches!(cause.fault, ChainFault::NtlmBarred(_)) {
            return String::new();
        }
        chain.condition_of(cause).map_or_default(|condition| self.describe_condition(&condition))
    }

    /// Words a condition so that it can follow its cause.
    pub(super) fn describe_condition(self, condition: &Condition) -> String {
        let assumed = match condition {
            Condition::Default(owner, fact) => self.describe_fact(owner, *fact).assumed,
            Condition::NotListed(account, list) => {
                let kind = if *list == ChainFact::AllowedToAct { "resource-based" } else { "constrained" };
                format!(
                    "the unread entries for {kind} delegation on {} are for other calls",
                    self.display_account(account)
                )
            }
            Condition::TwoAccounts { holder, account } => {
                format!(
                    "{} is not just the common name (CN) of {}",
                    quoted_name(logon_name(holder)),
                    self.display_account(account)
                )
            }
            Condition::OwnDomain(account) => {
                format!(
                    "{} is in the domain that was searched, but the names suggest another domain",
                    truncate_identifier(logon_name(account))
                )
            }
        };
        let lead = if condition.is_about_service_account() {
            "you gave no service account, so callboard"
        } else {
            "this"
        };
        format!("; {lead} assumes that {assumed}")
    }

    /// Returns the command that shows the fact behind an unknown result.
    fn settling_command(self, cause: &FailureCause) -> Option<String> {
        let ChainFault::OutcomeUnknown(reason) = &cause.fault else { return None };
        match reason {
            UnknownOutcomeReason::TrustNotStated(_) => Some(READ_TRUSTS.to_owned()),
            UnknownOutcomeReason::ListNotRead { account, fact } => {
                Some(self.describe_fact(&FactOwner::Account(account.clone()), *fact).check.command)
            }
            UnknownOutcomeReason::OtherRealmObserved(realm) => {
                let hop = cause.hop_index;
                let to = self.call_route.endpoint(hop, self.role_placement);
                let spn = spn_to_search(&self.spn(hop), to, &self.call_route.legs[hop].call);
                Some(format!("setspn -T {} -Q {}", literal(realm), literal(&spn)))
            }
            _ => None,
        }
    }

    /// Formats a caller so that it can begin a sentence, which would capitalize the bare name of a client.
    fn caller_as_subject(self, hop: usize) -> String {
        let kind = if hop == 0 { "client " } else { "" };
        format!("{kind}{}", display_caller(self.call_route, hop))
    }

    fn hedge(self, cause: &FailureCause) -> &'static str {
        if self.simulated().rests_on_default(cause) { " (assumed)" } else { "" }
    }

    /// Says why a call that works uses NTLM.
    pub(super) fn describe_ntlm_reason(self, hop: usize) -> Option<String> {
        let reason = self.outcome.hops[hop].ntlm_reason.as_ref()?;
        let cause = FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(reason.clone()) };
        Some(self.no_kerberos_reason(hop, reason) + self.hedge(&cause) + &self.describe_condition_of(&cause))
    }

    /// Describes a cause, and marks the statement in it that rests on a default.
    pub(super) fn describe_fault(self, cause: &FailureCause) -> String {
        let hedge = self.hedge(cause);
        let FailureCause { hop_index: hop, fault } = cause;
        let (from, to) = (self.caller_as_subject(*hop), self.display_callee(*hop));
        let about = |account: &str, predicate: &str| {
            format!("{} {predicate}", self.account_as_sentence_subject(account))
        };
        match fault {
            ChainFault::NoKerberos(reason) => self.describe_kerberos_fallback(*hop, reason, hedge),
            ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyCaller) => {
                format!("{from} does not fall back to NTLM")
            }
            ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyService) => format!("{to} does not accept NTLM"),
            ChainFault::NtlmBarred(NtlmBlocker::DomainPolicy) => "the domain blocks NTLM".to_owned(),
            ChainFault::NtlmBarred(NtlmBlocker::ProtectedUser) => {
                "Protected Users cannot use NTLM".to_owned()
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
                    let cure = if helps { ", which would work without the TGT" } else { "" };
                    about(account, &format!("has no constrained delegation{hedge}{cure}"))
                } else {
                    about(account, &format!("is not trusted for delegation{hedge}"))
                }
            }
            ChainFault::NotAllowedToDelegate { account, has_list: true } => about(
                account,
                &format!(
                    "uses constrained delegation, but {} is not on its delegation list{hedge}",
                    self.display_spn(*hop)
                ),
            ),
            ChainFault::TgtWithheld { account, reason } => self.describe_withheld_tgt(account, *reason),
            ChainFault::NoProtocolTransition { account, reason } => {
                about(account, &describe_kerberos_only_failure(reason, hedge))
            }
            ChainFault::SmbUsesComputerAccount { account, computer } => format!(
                "{from} runs as {}, but Windows requests the ticket for a share as the computer, {}, which has no \
                 ticket of the user and needs protocol transition (any protocol) or resource-based delegation",
                self.display_account(account),
                self.display_account(computer)
            ),
            ChainFault::TicketNotForwardable => {
                format!("the ticket of {from} is not forwardable (`kinit` without -f)")
            }
            ChainFault::ClientForbidsImpersonation => {
                format!("{from} lets {to} identify the user, but not impersonate")
            }
            ChainFault::SensitiveAccount { account } => {
                about(account, "is marked as sensitive and cannot be delegated")
            }
            ChainFault::InProtectedUsers { account } => {
                about(account, "is in Protected Users and cannot be delegated")
            }
            ChainFault::AccountDisabled { account } => about(account, "is disabled"),
            ChainFault::AccountBlocked { account, state } => about(account, describe_state(*state)),
            ChainFault::CheckFailed { kind, .. } => self.simulated().row_of(cause).map_or_else(
                || format!("the check `{}` has failed", kind.name()),
                |(row, call)| describe_row(row, &call).text,
            ),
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
                format!("{from} runs as LocalService or a local user, which the domain does not know")
            }
            ChainFault::DelegationUnsupported => {
                "Microsoft says that no Kerberos delegation reaches WinRM from a remote session".to_owned()
            }
            ChainFault::NoPasswordForCredSsp => {
                format!("CredSSP needs the password, which {from} does not have")
            }
            ChainFault::ServiceDoesNotImpersonate => {
                format!("{from} does not impersonate its callers{hedge}, so it never tries to delegate")
            }
            ChainFault::ShareCalledByNodeName => {
                format!("{to} exists only under the network name of its role, not under that of a node")
            }
            ChainFault::DomainNotTrusted { user, server } => format!(
                "the domain {} does not trust {}, the domain of {}, for Kerberos or for NTLM",
                self.domain_of(server),
                self.domain_of(user),
                self.display_account(user)
            ),
            ChainFault::NotAllowedToAuthenticate { user, accounts } => format!(
                "the trust has selective authentication, and {} lacks the right \"Allowed to authenticate\" \
                 on {}",
                self.display_account(user),
                self.display_accounts(accounts)
            ),
            ChainFault::TargetInOtherDomain { account, target, is_listed } => format!(
                "{} is in the domain {}, and does not accept delegation from {front}{hedge}; {} delegation \
                 list of {front} works only within {}",
                self.account_as_sentence_subject(target),
                self.domain_of(target),
                if *is_listed { "the SPN is listed, but the" } else { "the" },
                self.domain_of(account),
                front = self.display_account(account)
            ),
            ChainFault::TransitionNeedsTwoWayTrust { account, user } => about(
                account,
                &format!(
                    "has no ticket for the user and cannot get one, because {} does not trust {}",
                    self.domain_of(user),
                    self.domain_of(account)
                ),
            ),
            ChainFault::ReturnsToUsersForest { account } => about(
                account,
                &format!(
                    "is in a different forest from the user and {to}. No constrained delegation leads back \
                     into the user's forest (KDC_ERR_POLICY)"
                ),
            ),
            ChainFault::PackageNeedsTgt { account } => format!(
                "a package of {from} that is started from another computer needs the caller's TGT, and {} \
                 gets none; constrained delegation does not help",
                self.display_account(account)
            ),
            ChainFault::PackageNeedsWindowsLogin => {
                format!("a SQL login cannot start a package of {to} (error 27123)")
            }
            ChainFault::NoAutomaticLogon => format!(
                "the browser does not log on to {to} by itself, because the site is not in the Local \
                 intranet zone or in the browser's list; it asks for a password, or shows error 401"
            ),
            ChainFault::BrowserSpnMisplaced { spn, computer, holders } => {
                let state = if holders.is_empty() {
                    "is missing".to_owned()
                } else {
                    format!("is on {}", self.display_accounts(holders))
                };
                format!(
                    "the SPN {} {state}; SQL Server Browser needs it on {} to direct callers to the named instance {to}",
                    truncate_identifier(spn),
                    self.display_account(computer)
                )
            }
            ChainFault::BrowserNotAllowed { account, spn, .. } => about(
                account,
                &format!(
                    "may delegate to {to}, but not to SQL Server Browser ({})",
                    truncate_identifier(spn)
                ),
            ),
            ChainFault::OutcomeUnknown(uncertainty) => self.describe_unknown_result(*hop, uncertainty),
            ChainFault::OtherKdcRefusal(refusal) => {
                format!("the domain controller refuses the ticket: {}", refusal.why)
            }
        }
    }

    fn describe_kerberos_fallback(self, hop: usize, reason: &NoKerberosReason, hedge: &str) -> String {
        let (from, to, reason) = (
            self.caller_as_subject(hop),
            self.display_callee(hop),
            self.no_kerberos_reason(hop, reason) + hedge,
        );
        if self.outcome.hops[hop].protocol == HopProtocol::CredSsp {
            format!("CredSSP cannot identify {to} with Kerberos, because {reason}")
        } else if Some(hop) < self.outcome.stopped_at_hop {
            format!("{from} logs on to {to} with NTLM, because {reason}; NTLM cannot be delegated")
        } else {
            format!("{from} cannot use Kerberos for {to}, because {reason}")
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
        if self.outcome.verdict == ChainVerdict::Anonymous {
            return format!(
                "the SPN {spn} is on the wrong account, {owner}{hedge}: {to} decrypts tickets with the key of {key}{mode}"
            );
        }
        format!(
            "the ticket for {spn} is encrypted for {owner}{hedge}, but {to} decrypts it with the key of \
             {key}{mode} (KRB_AP_ERR_MODIFIED)"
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
            NoKerberosReason::LocalAccount => "a local account gets no tickets".to_owned(),
            NoKerberosReason::NtlmSeenAcrossTrust(doubt)
                if self.call_route.legs[hop].call.observed_authentication.is_none() =>
            {
                let kind = if matches!(doubt, TrustDoubt::ExternalTrust) { "external " } else { "" };
                format!("the call may get no ticket across the {kind}trust")
            }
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
            "{} {reason} (KDC_ERR_ETYPE_NOSUPP); some clients continue with NTLM, and the next server then \
             sees ANONYMOUS LOGON",
            self.account_as_sentence_subject(account)
        )
    }

    fn describe_withheld_tgt(self, account: &str, reason: Option<TgtWithheldReason>) -> String {
        let reason = match reason {
            Some(TgtWithheldReason::CredentialGuard) => "Credential Guard keeps the user's TGT on the client",
            Some(TgtWithheldReason::NeverForwards) if self.call_route.client.credentials.credential_guard => {
                "the client program does not send the user's TGT, and Credential Guard would not let it"
            }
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
            "{} is trusted for unconstrained delegation, but {reason}",
            self.account_as_sentence_subject(account)
        )
    }

    fn describe_unknown_result(self, hop: usize, uncertainty: &UnknownOutcomeReason) -> String {
        let (from, to) = (self.caller_as_subject(hop), self.display_callee(hop));
        match uncertainty {
            UnknownOutcomeReason::UndocumentedDelegation => "it is not documented that constrained \
                                                             delegation works from a remote session to SQL \
                                                             Server, even if it is allowed"
                .to_owned(),
            UnknownOutcomeReason::KernelModeWithDomainAccount => format!(
                "{from} runs as a domain account, and kernel mode decrypts tickets as the computer; \
                 Microsoft does not document which of the two delegates{}",
                self.describe_failing_branch(hop).unwrap_or_default()
            ),
            UnknownOutcomeReason::ConflictingFileShareDocs => format!(
                "only the account of {from} may delegate to the share, with any protocol; Microsoft's pages \
                 differ on whether the computer account must too"
            ),
            UnknownOutcomeReason::NeedsMatchingLocalAccount(account) => format!(
                "the local account {} works only if the computer of {to} has one with the same name and \
                 password",
                truncate_identifier(account)
            ),
            UnknownOutcomeReason::AccountNotStated(service) => {
                format!("the file does not state the account of {}; add its `account`", quoted_name(service))
            }
            UnknownOutcomeReason::TrustNotStated(domain) => format!(
                "the call crosses a domain boundary, and the file lists no trust with {}; add a \
                 [[directory.trust]]",
                truncate_identifier(domain)
            ),
            UnknownOutcomeReason::AcrossTrust(doubt) => describe_trust_doubt(*doubt).to_owned(),
            UnknownOutcomeReason::RightToAuthenticate { user, accounts } => format!(
                "the trust has selective authentication, and the file does not show that {} has the right \
                 \"Allowed to authenticate\" on {} (`allowed-to-authenticate`)",
                self.display_account(user),
                self.display_accounts(accounts)
            ),
            UnknownOutcomeReason::PackageUnderExecuteAs => "it is not documented which account a package \
                                                            runs as when a T-SQL job step or EXECUTE AS \
                                                            starts it"
                .to_owned(),
            UnknownOutcomeReason::ListNotRead { account, fact } => format!(
                "the list `{}` of {} was only partly collected, so it may contain the entry that this call \
                 needs",
                Key::of_fact(*fact),
                self.display_account(account)
            ),
            UnknownOutcomeReason::OtherProtocolObserved(protocol) => {
                let spn = truncate_identifier(self.outcome.hops[hop].spn.as_deref().unwrap_or_default());
                match protocol {
                    Authentication::Ntlm => format!(
                        "the call was seen to use NTLM, but according to the file it uses Kerberos, so \
                         {spn} is missing or on two accounts, or the caller uses another name; once it is \
                         fixed, remove `observed-authentication`"
                    ),
                    _ => format!(
                        "the call was seen to use Kerberos, so an account has {spn}, but the file does not \
                         say which"
                    ),
                }
            }
            UnknownOutcomeReason::OtherRealmObserved(realm) => format!(
                "the ticket for {spn} was seen to come from {realm}, but according to the file the account \
                 of {to} is in another domain, so its `account` or `computer` is wrong, or another account \
                 has the SPN; once it is fixed, remove `observed-realm`",
                spn = self.display_spn(hop),
                realm = truncate_identifier(realm)
            ),
            UnknownOutcomeReason::AccountNotFound(account) => {
                let reason = if is_computer_account(self.call_route, account) {
                    "the computer is outside the domain"
                } else {
                    "it was deleted"
                };
                format!(
                    "the directory has no account {}: the name in the file is wrong, or {reason}",
                    self.display_account(account)
                )
            }
            UnknownOutcomeReason::PortNotStated => format!(
                "the list has only the instance name of {to}, but over TCP {from} asks for the SPN with the \
                 port"
            ),
            UnknownOutcomeReason::ErrorReported => "the file does not say why the message appears".to_owned(),
            UnknownOutcomeReason::AccountNotImported(account) => format!(
                "the import did not read the account {}; add it as [[directory.account]]",
                self.display_account(account)
            ),
        }
    }

    /// Says what is wrong in the branch of an unknown result that fails at a call.
    fn describe_failing_branch(self, hop: usize) -> Option<String> {
        if self.outcome.verdict.is_broken() {
            return None;
        }
        let failing = self.outcome.branches.iter().filter(|branch| branch.outcome.failing_hop() == Some(hop));
        let fault = failing.flat_map(|branch| branch.outcome.faults()).next()?;
        Some(format!(", and {}", self.describe_fault(fault)))
    }

    fn domain_of(self, account: &str) -> String {
        domain_of(self.call_route, account)
    }

    fn display_accounts(self, accounts: &[String]) -> String {
        join_list(accounts.iter().map(|account| self.display_account(account)), "and")
    }

    fn spn(self, hop: usize) -> String {
        let by_name = || self.call_route.endpoint(hop, self.role_placement).canonical_spn();
        self.outcome.hops[hop].spn.clone().unwrap_or_else(by_name)
    }

    fn display_spn(self, hop: usize) -> String {
        truncate_identifier(&self.spn(hop))
    }

    /// Formats an account as the subject of a sentence, such as "the computer account WEB1$".
    fn account_as_sentence_subject(self, name: &str) -> String {
        let kind = if is_computer_account(self.call_route, name) { "computer account" } else { "account" };
        format!("the {kind} {}", self.display_account(name))
    }
}

fn describe_trust_doubt(doubt: TrustDoubt) -> &'static str {
    match doubt {
        TrustDoubt::ExternalTrust => {
            "this needs Kerberos over an external trust, which may work, fail, or fail intermittently; \
             Microsoft requires a forest trust"
        }
        TrustDoubt::ShortHostName => {
            "a forest trust routes an SPN by its DNS suffix, and it is not documented what happens to a \
             short host name"
        }
        TrustDoubt::OneWayTrust => {
            "it is not documented whether constrained delegation works across a one-way trust"
        }
        TrustDoubt::ThreeForests => {
            "it is not documented whether resource-based delegation works through three forests"
        }
        TrustDoubt::SelectiveTrust => {
            "the delegating account itself must cross a trust with selective authentication, and it is not \
             documented which rights it needs"
        }
        TrustDoubt::ClientIgnoresTrust => {
            "the client forwards its TGT to any server, and it is not documented whether that TGT works \
             behind a trust that does not enable it"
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
    format!("may delegate with \"Kerberos only\"{hedge}, and has no ticket for the user: {reason}")
}
