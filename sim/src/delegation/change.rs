//! The changes to an account of which the fixes for double hops and for chains of calls are made.

use super::account::{Account, UserAccountControl};
use super::account_state::AccountState;
use super::encryption::EncTypes;
use super::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use super::spn;
use super::trust::in_domain_of;

/// A change to an Active Directory account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AccountChange {
    /// Registers an SPN for the account.
    AddSpn(String),
    /// Removes an SPN from the account.
    RemoveSpn(String),
    /// Adds an SPN to `msDS-AllowedToDelegateTo`.
    AllowDelegationTo(String),
    /// Adds an account to `msDS-AllowedToActOnBehalfOfOtherIdentity`.
    AcceptDelegationFrom(String),
    /// Allows the account to use Kerberos protocol transition.
    AllowProtocolTransition,
    /// Trusts the account for unconstrained delegation.
    TrustForDelegation,
    /// Adds the account to Windows Authorization Access Group.
    JoinAuthorizationAccessGroup,
    /// Clears "Account is sensitive and cannot be delegated".
    ClearSensitiveFlag,
    /// Removes the account from Protected Users.
    LeaveProtectedUsers,
    /// Enables the account.
    Enable,
    /// Sets the password again, which creates AES keys.
    ResetPassword,
    /// Sets `msDS-SupportedEncryptionTypes`.
    SetEncryptionTypes(EncTypes),
    /// Turns unconstrained delegation off.
    DisableUnconstrainedDelegation,
    /// Removes an SPN from `msDS-AllowedToDelegateTo`.
    RemoveDelegationTo(String),
    /// Grants this user the right "Allowed to authenticate" on the account.
    AllowToAuthenticate(String),
    /// Adds the account to Windows Authorization Access Group in the domain of this user, which is not its own.
    JoinAuthorizationAccessGroupOf(String),
    /// Unlocks the account.
    Unlock,
    /// Moves the account's expiration date into the future.
    Extend,
    /// Replaces a password that has expired.
    RenewPassword,
}

impl AccountChange {
    /// The SPN that the change registers, removes, or allows delegation to.
    pub fn spn(&self) -> Option<&str> {
        match self {
            AccountChange::AddSpn(spn)
            | AccountChange::RemoveSpn(spn)
            | AccountChange::RemoveDelegationTo(spn)
            | AccountChange::AllowDelegationTo(spn) => Some(spn),
            _ => None,
        }
    }

    pub(crate) fn apply(&self, account: &mut Account) {
        let flags = account.flags;
        match self {
            AccountChange::AddSpn(new) => account.add_spns([new.clone()]),
            AccountChange::RemoveSpn(old) => account.spns.retain(|known| !spn::same(known, old)),
            AccountChange::AllowDelegationTo(spn) => account.allowed_to_delegate_to.push(spn.clone()),
            AccountChange::RemoveDelegationTo(old) => {
                account.allowed_to_delegate_to.retain(|known| !spn::same(known, old));
            }
            AccountChange::AllowToAuthenticate(user) => {
                account.allowed_to_authenticate.get_or_insert_default().push(user.clone());
            }
            AccountChange::AcceptDelegationFrom(other) => account.allowed_to_act.push(other.clone()),
            AccountChange::AllowProtocolTransition => {
                account.flags = flags.with(UserAccountControl::TRUSTED_TO_AUTH_FOR_DELEGATION);
            }
            AccountChange::TrustForDelegation => {
                account.flags = flags.with(UserAccountControl::TRUSTED_FOR_DELEGATION);
            }
            AccountChange::DisableUnconstrainedDelegation => {
                account.flags = flags.without(UserAccountControl::TRUSTED_FOR_DELEGATION);
            }
            AccountChange::JoinAuthorizationAccessGroup => {
                account.groups.push(in_domain_of(&account.name, AUTHORIZATION_ACCESS_GROUP));
            }
            AccountChange::JoinAuthorizationAccessGroupOf(user) => {
                account.groups.push(in_domain_of(user, AUTHORIZATION_ACCESS_GROUP));
            }
            AccountChange::ClearSensitiveFlag => {
                account.flags = flags.without(UserAccountControl::NOT_DELEGATED);
            }
            AccountChange::LeaveProtectedUsers => account.protected = false,
            AccountChange::Enable => account.flags = flags.without(UserAccountControl::ACCOUNTDISABLE),
            AccountChange::Unlock => account.states.retain(|state| *state != AccountState::LockedOut),
            AccountChange::Extend => account.states.retain(|state| *state != AccountState::Expired),
            AccountChange::RenewPassword => {
                account.states.retain(|state| *state != AccountState::PasswordExpired);
            }
            AccountChange::ResetPassword => account.has_aes_keys = true,
            AccountChange::SetEncryptionTypes(types) => account.enc_types = Some(*types),
        }
    }
}
