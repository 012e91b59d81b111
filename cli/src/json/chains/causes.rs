//! The sentence for each cause of a failure.

use callboard_sim::call_chain::{Cause, Fault, HopProtocol, MissingTicket, NoKerberos, NtlmBar, Uncertainty};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::encryption::Mismatch;
use callboard_sim::delegation::forwarded_tgt::Withheld;

use super::wording::{Wording, identifier, is_computer, origin};
use crate::text::phrases::{list, name};

impl Wording<'_> {
    pub(super) fn cause(self, Cause { hop, fault }: &Cause) -> String {
        let (from, to) = (origin(self.route, *hop), self.target(*hop));
        let about = |account: &str, predicate: &str| format!("{} {predicate}.", self.subject(account));
        match fault {
            Fault::NoKerberos(reason) => self.without_kerberos(*hop, reason),
            Fault::NtlmBarred(NtlmBar::Caller) => format!("{from} does not fall back to NTLM."),
            Fault::NtlmBarred(NtlmBar::Service) => format!("{to} does not accept NTLM."),
            Fault::NtlmBarred(NtlmBar::Domain) => "The domain blocks NTLM.".to_owned(),
            Fault::NtlmBarred(NtlmBar::ProtectedUser) => "Protected Users cannot use NTLM.".to_owned(),
            Fault::WrongKey { owner, key } => self.wrong_key(*hop, owner, key),
            Fault::NoEncryptionType { account, mismatch } => self.no_encryption_type(account, *mismatch),
            Fault::NotAllowedToDelegate { account, has_list: false } => {
                let stated = self.route.directory.account(account);
                if stated.is_some_and(Account::is_trusted_for_delegation) {
                    about(account, "has no constrained delegation, which would work without the TGT")
                } else {
                    about(account, "is not allowed to delegate")
                }
            }
            Fault::NotAllowedToDelegate { account, has_list: true } => {
                about(account, &format!("is allowed to delegate, but {} is not on its list", self.spn(*hop)))
            }
            Fault::TgtWithheld { account, reason } => self.withheld_tgt(account, *reason),
            Fault::KerberosOnly { account, reason } => about(account, &kerberos_only(reason)),
            Fault::SystemAsksAsComputer { account, computer } => format!(
                "{from} runs as {}, but Windows requests the ticket for a share as the computer, {}.",
                self.account(account),
                self.account(computer)
            ),
            Fault::NotForwardable => format!("The ticket of {from} is not forwardable (`kinit` without -f)."),
            Fault::NoImpersonation => format!("{from} lets {to} identify the user, but not impersonate."),
            Fault::Sensitive { account } => about(account, "is marked as sensitive and cannot be delegated"),
            Fault::Protected { account } => about(account, "is in Protected Users and cannot be delegated"),
            Fault::Disabled { account } => about(account, "is disabled"),
            Fault::GroupsUnreadable { account, user } => {
                let user = self.account(user);
                about(
                    account,
                    &format!("may not read the groups of {user}, so it gets no ticket for that user"),
                )
            }
            Fault::AccountWithoutSpn { account } => about(account, "has no SPN, so it cannot delegate"),
            Fault::NoDomainIdentity => {
                format!("{from} runs as LocalService or a local user, which the domain does not know.")
            }
            Fault::DelegationUnsupported => {
                "Microsoft says that no Kerberos delegation reaches WinRM from a remote session.".to_owned()
            }
            Fault::NoPasswordForCredSsp => format!("CredSSP needs the password, which {from} does not have."),
            Fault::NotImpersonating => {
                format!("{from} does not impersonate its callers, so it never tries to delegate.")
            }
            Fault::CalledByNodeName => {
                format!("{to} exists only under the network name of its role, not under that of a node.")
            }
            Fault::Uncertain(uncertainty) => self.uncertainty(*hop, uncertainty),
            Fault::Other(refusal) => format!("The domain controller refuses the ticket: {}.", refusal.why),
        }
    }

    fn without_kerberos(self, hop: usize, reason: &NoKerberos) -> String {
        let (from, to, reason) = (origin(self.route, hop), self.target(hop), self.no_kerberos(hop, reason));
        if self.outcome.hops[hop].protocol == HopProtocol::CredSsp {
            format!("CredSSP cannot identify {to} with Kerberos, because {reason}.")
        } else if Some(hop) < self.outcome.ends_at {
            format!("{from} logs on to {to} with NTLM, because {reason}. NTLM cannot be passed on.")
        } else {
            format!("{from} cannot use Kerberos for {to}, because {reason}.")
        }
    }

    fn wrong_key(self, hop: usize, owner: &str, key: &str) -> String {
        let (spn, to, owner, key) = (self.spn(hop), self.target(hop), self.account(owner), self.account(key));
        let is_kernel = self.route.endpoint(hop, self.placement).decrypts_in_kernel();
        let mode = if is_kernel { " in kernel mode" } else { "" };
        format!(
            "The ticket for {spn} is encrypted for {owner}, but {to} decrypts it with the key of {key}{mode} \
             (KRB_AP_ERR_MODIFIED)."
        )
    }

    fn no_kerberos(self, hop: usize, reason: &NoKerberos) -> String {
        let (to, spn) = (self.target(hop), self.spn(hop));
        match reason {
            NoKerberos::SpnNotRegistered => format!("no account has the SPN {spn}"),
            NoKerberos::SpnDuplicate(owners) => {
                format!(
                    "the SPN {spn} is a duplicate: {} have it",
                    list(owners.iter().map(|one| self.account(one)), "and")
                )
            }
            NoKerberos::ByAddress => format!("{to} is called by its IP address"),
            NoKerberos::CallerOffersNtlm => "the caller offers only NTLM".to_owned(),
            NoKerberos::ServiceAcceptsNtlm => format!("{to} accepts only NTLM"),
            NoKerberos::ServiceHasNoKey => {
                format!("{to} runs as LocalService or a local user, and has no key")
            }
        }
    }

    fn no_encryption_type(self, account: &str, mismatch: Mismatch) -> String {
        let reason = match mismatch {
            Mismatch::NoAesKeys => "has no AES keys, because its password is too old, and RC4 is not used",
            Mismatch::NoAllowedType => "has no encryption type that the domain controllers allow",
        };
        format!(
            "{} {reason} (KDC_ERR_ETYPE_NOSUPP). Some clients continue with NTLM, and the next server then sees ANONYMOUS LOGON.",
            self.subject(account)
        )
    }

    fn withheld_tgt(self, account: &str, reason: Option<Withheld>) -> String {
        let reason = match reason {
            Some(Withheld::CredentialGuard) => "Credential Guard keeps the user's TGT on the client",
            Some(Withheld::NeverForwards) => "the client program does not send the user's TGT",
            Some(Withheld::LevelBelowDelegate) => "the client program does not allow delegation",
            Some(Withheld::NotForwardable) => "the user's TGT is not forwardable",
            Some(Withheld::NotOkAsDelegate) => "the SPN that its caller asks for belongs to another account",
            None => "the service before it uses constrained delegation, which passes no TGT on",
        };
        format!("{} is trusted for unconstrained delegation, but {reason}.", self.subject(account))
    }

    fn uncertainty(self, hop: usize, uncertainty: &Uncertainty) -> String {
        let (from, to) = (origin(self.route, hop), self.target(hop));
        match uncertainty {
            Uncertainty::UndocumentedDelegation => {
                "No source says that constrained delegation works from a remote session to SQL Server, even if it is allowed.".to_owned()
            }
            Uncertainty::KernelModeWithDomainAccount => format!(
                "{from} runs as a domain account, and kernel mode decrypts tickets as the computer. Microsoft does not document which of the two delegates."
            ),
            Uncertainty::SourcesDifferOnShare => format!(
                "Only the account of {from} may delegate to the share, with any protocol. Microsoft's pages differ on whether the computer account must too."
            ),
            Uncertainty::LocalAccount(account) => format!(
                "{} is a local account. It works only if the computer of {to} has one with the same name and password.",
                identifier(account)
            ),
            Uncertainty::AccountNotStated(service) => {
                format!("The estate does not state the account of {}. Add its `account`.", name(service))
            }
            Uncertainty::AccountNotRead(account) => format!(
                "The import did not read the account {}. Add it as [[directory.account]].",
                self.account(account)
            ),
        }
    }

    fn spn(self, hop: usize) -> String {
        let by_name = || self.route.endpoint(hop, self.placement).spn_by_name();
        identifier(&self.outcome.hops[hop].spn.clone().unwrap_or_else(by_name))
    }

    /// An account at the start of a sentence.
    fn subject(self, name: &str) -> String {
        let kind = if is_computer(self.route, name) { "computer account" } else { "account" };
        format!("The {kind} {}", self.account(name))
    }
}

fn kerberos_only(reason: &MissingTicket) -> String {
    let reason = match reason {
        MissingTicket::Ntlm(_) => "the user logged on with NTLM",
        MissingTicket::LocalCall => "a call within one computer carries none",
        MissingTicket::NoWindowsLogon => "the user logged on without Windows authentication",
        MissingTicket::OtherAccount => "that was issued for the account of the service",
    };
    format!("may delegate with \"Kerberos only\", and has no ticket of the user: {reason}")
}
