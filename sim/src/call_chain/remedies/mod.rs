//! Proposes changes for the first cause of a failure. They are only candidates: `repair` simulates each one.

mod delegation;
mod spns;

use super::change::{AccountChange, CallChange, Change, ClientChange, ServiceChange};
use super::endpoint::Endpoint;
use super::fault::{Cause, Fault, Uncertainty};
use super::outcome::ChainOutcome;
use super::route::Route;
use crate::delegation::encryption::{EncTypes, Mismatch};
use crate::delegation::hop::ImpersonationLevel;
use crate::model::call::{ActsAs, Authentication, Identity, computer_account};
use crate::second_hop::placement::Placement;

/// The principle of a fix. The safest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Approach {
    /// Corrects names and settings, and allows constrained delegation with Kerberos only.
    Repair,
    /// Moves an SPN to the account that decrypts the tickets.
    MoveSpn,
    /// Resource-based constrained delegation.
    ResourceBased,
    /// Runs the service under another account, which then needs all its permissions.
    ChangeAccount,
    /// Gives the service a host name of its own.
    OwnHostName,
    /// Constrained delegation with protocol transition.
    AnyProtocol,
    /// Connects with the service's account, so the user does not arrive.
    ServiceAccount,
    /// Connects with a stored login, so the user does not arrive.
    StoredLogin,
    /// Makes the client send its TGT to a service that already accepts it.
    ForwardTgt,
    /// Allows RC4.
    Rc4,
    /// Takes a protection from an account.
    RemoveProtection,
    /// Sends the password with CredSSP.
    CredSsp,
    /// Allows unconstrained delegation.
    Unconstrained,
}

impl Approach {
    /// Whether a fix of this kind exposes credentials or removes a protection.
    pub fn weakens_security(self) -> bool {
        self >= Approach::ForwardTgt
    }
}

/// Changes that belong together.
#[derive(Debug, Clone)]
pub(super) struct Remedy {
    pub(super) approach: Approach,
    pub(super) changes: Vec<Change>,
}

/// The candidates for an outcome, the preferred one first.
pub(super) fn remedies(route: &Route, placement: &Placement, outcome: &ChainOutcome) -> Vec<Remedy> {
    let Some(Cause { hop, fault }) = outcome.causes.first() else { return Vec::new() };
    let at = |hop| FailingHop { route, placement, outcome, hop };
    let mut all = at(*hop).for_fault(fault);
    if let Some(end) = outcome.ends_at.filter(|end| *end > 0) {
        all.extend(at(end).workarounds(*hop < end && matches!(fault, Fault::NoKerberos(_))));
    }
    all.retain(|remedy| !remedy.changes.is_empty());
    all.sort_by_key(|remedy| remedy.approach);
    all
}

fn remedy(approach: Approach, changes: impl IntoIterator<Item = Change>) -> Remedy {
    Remedy { approach, changes: changes.into_iter().collect() }
}

fn on_account(account: &str, change: AccountChange) -> Change {
    Change::Account(account.to_owned(), change)
}

/// One hop of a chain that does not work.
#[derive(Clone, Copy)]
struct FailingHop<'a> {
    route: &'a Route,
    placement: &'a Placement,
    outcome: &'a ChainOutcome,
    hop: usize,
}

impl<'a> FailingHop<'a> {
    fn for_fault(self, fault: &Fault) -> Vec<Remedy> {
        use AccountChange::{ClearSensitive, Enable, JoinAuthorizationAccessGroup, LeaveProtectedUsers};
        let one = |approach, change| vec![remedy(approach, [change])];
        match fault {
            Fault::NoKerberos(reason) => self.for_no_kerberos(reason),
            Fault::WrongKey { owner, key } => self.for_wrong_key(owner, key),
            Fault::NoEncryptionType { account, mismatch } => for_encryption(account, *mismatch),
            Fault::NotAllowedToDelegate { account, .. } => self.permissions(account),
            Fault::TgtWithheld { reason, .. } => self.for_withheld_tgt(*reason),
            Fault::KerberosOnly { account, .. } => {
                one(Approach::AnyProtocol, on_account(account, AccountChange::AllowAnyProtocol))
            }
            Fault::SystemAsksAsComputer { computer, .. } => self.for_share(computer),
            Fault::NotForwardable => self.for_unforwardable_ticket(),
            Fault::NoImpersonation => {
                one(Approach::Repair, self.on_client(ClientChange::Allow(ImpersonationLevel::Impersonate)))
            }
            Fault::Sensitive { account } => {
                one(Approach::RemoveProtection, on_account(account, ClearSensitive))
            }
            Fault::Protected { account } => {
                one(Approach::RemoveProtection, on_account(account, LeaveProtectedUsers))
            }
            Fault::Disabled { account } => one(Approach::RemoveProtection, on_account(account, Enable)),
            Fault::GroupsUnreadable { account, .. } => {
                one(Approach::Repair, on_account(account, JoinAuthorizationAccessGroup))
            }
            Fault::AccountWithoutSpn { account } => vec![remedy(Approach::Repair, self.any_spn(account))],
            Fault::NoDomainIdentity => vec![remedy(Approach::Repair, self.caller().map(run_as_computer))],
            Fault::NoPasswordForCredSsp => {
                one(Approach::Repair, self.on_call(CallChange::Authenticate(Authentication::Negotiate)))
            }
            Fault::CalledByNodeName => {
                one(Approach::Repair, self.on_call(CallChange::UseHost(self.target().full_name())))
            }
            Fault::NotImpersonating => one(Approach::Repair, self.on_call(CallChange::ActAs(ActsAs::Caller))),
            Fault::Uncertain(Uncertainty::KernelModeWithDomainAccount) => {
                let change = |from: Endpoint<'_>| on_service(from, ServiceChange::UseAppPoolCredentials);
                vec![remedy(Approach::Repair, self.caller().map(change))]
            }
            Fault::Uncertain(Uncertainty::SourcesDifferOnShare) => {
                self.for_share(&computer_account(&self.outcome.hops[self.hop].from_computer))
            }
            Fault::NtlmBarred(_) | Fault::DelegationUnsupported | Fault::Uncertain(_) | Fault::Other(_) => {
                Vec::new()
            }
        }
    }

    fn stated_key_account(self) -> Option<String> {
        let to = self.target();
        to.key_account().filter(|_| !matches!(to.identity, Identity::NotStated(_)))
    }

    fn spn(self) -> String {
        self.outcome.hops[self.hop].spn.clone().unwrap_or_else(|| self.target().spn_by_name())
    }

    fn target(self) -> Endpoint<'a> {
        self.route.endpoint(self.hop, self.placement)
    }

    fn caller(self) -> Option<Endpoint<'a>> {
        self.hop.checked_sub(1).map(|before| self.route.endpoint(before, self.placement))
    }

    fn on_call(self, change: CallChange) -> Change {
        Change::Call(self.route.legs[self.hop].call.position, change)
    }

    fn on_client(self, change: ClientChange) -> Change {
        Change::Client(self.route.client.name.clone(), change)
    }
}

fn on_service(endpoint: Endpoint<'_>, change: ServiceChange) -> Change {
    Change::Service(endpoint.service.name.clone(), change)
}

fn run_as_computer(endpoint: Endpoint<'_>) -> Change {
    on_service(endpoint, ServiceChange::RunAs(Identity::COMPUTER))
}

fn for_encryption(account: &str, mismatch: Mismatch) -> Vec<Remedy> {
    let set = |types| on_account(account, AccountChange::SetEncryptionTypes(types));
    let safe = match mismatch {
        Mismatch::NoAesKeys => on_account(account, AccountChange::ResetPassword),
        Mismatch::NoAllowedType => set(EncTypes::AES),
    };
    vec![remedy(Approach::Repair, [safe]), remedy(Approach::Rc4, [set(EncTypes::AES_AND_RC4)])]
}
