//! The accounts of an Active Directory domain, and the lookup of service principal names (SPNs).

use super::account::Account;
use super::mode::KdcMode;
use super::spn;

/// The accounts of a domain, and of the domains that it has trusts with.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Directory {
    /// The accounts of the domain, in any order.
    pub accounts: Vec<Account>,
}

/// A predicate that selects the accounts of a lookup.
type Scope<'a> = &'a dyn Fn(&Account) -> bool;

/// The result of looking up the account that owns an SPN.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpnOwner<'a> {
    /// No account has the SPN (`delegation:D-30`).
    Nobody,
    /// Exactly one account has the SPN.
    One(&'a Account),
    /// No account has the SPN itself, but the `HOST/` SPN of exactly one computer covers it
    /// (`delegation:D-34`).
    ByHost(&'a Account),
    /// Several accounts have the SPN, so the KDC issues no ticket for it (`delegation:D-33`).
    Several,
}

impl<'a> SpnOwner<'a> {
    /// Returns the account that owns the SPN, if exactly one does.
    pub(crate) fn account(self) -> Option<&'a Account> {
        match self {
            SpnOwner::One(account) | SpnOwner::ByHost(account) => Some(account),
            SpnOwner::Nobody | SpnOwner::Several => None,
        }
    }

    fn from_matches(
        mut found: impl Iterator<Item = &'a Account>,
        one: fn(&'a Account) -> SpnOwner<'a>,
    ) -> SpnOwner<'a> {
        match (found.next(), found.next()) {
            (None, _) => SpnOwner::Nobody,
            (Some(account), None) => one(account),
            (Some(_), Some(_)) => SpnOwner::Several,
        }
    }
}

impl Directory {
    /// Looks up an account by its `sAMAccountName`, ignoring case.
    pub fn account(&self, name: &str) -> Option<&Account> {
        self.accounts.iter().find(|account| account.name.eq_ignore_ascii_case(name))
    }

    /// Returns a directory with only the named accounts and the owners of the given SPNs.
    pub(crate) fn with_only_accounts(&self, accounts: &[&str], spns: &[&str]) -> Directory {
        let mut wanted: Vec<String> = spns.iter().map(|spn| (*spn).to_owned()).collect();
        wanted.extend(spns.iter().filter_map(|spn| spn::covering_host_spn(spn)));
        let owns = |account: &Account, wanted: &str| {
            let is_it = |registered: &String| spn::same(registered, wanted);
            account.spns.iter().any(is_it)
                || short_name_in_host_spn(wanted).is_some_and(|host| is_named_after_host(account, host))
        };
        let matters = |account: &&Account| {
            accounts.iter().any(|name| account.name.eq_ignore_ascii_case(name))
                || wanted.iter().any(|wanted| owns(account, wanted))
        };
        Directory { accounts: self.accounts.iter().filter(matters).cloned().collect() }
    }

    /// Looks up the owner of an SPN. A name without a slash is taken as the name of a service account.
    pub fn owner(&self, name: &str, mode: KdcMode) -> SpnOwner<'_> {
        self.owner_among(name, mode, &|_| true)
    }

    /// Looks up the owner of an SPN among the accounts for which `is_searched` holds.
    pub(super) fn owner_among(&self, name: &str, mode: KdcMode, is_searched: Scope<'_>) -> SpnOwner<'_> {
        if !name.contains('/') {
            let computer = || self.account(&format!("{name}$"));
            let found = self.account(name).or_else(computer).filter(|account| account.is_service(mode));
            return found.map_or(SpnOwner::Nobody, SpnOwner::One);
        }
        match self.find_exact_owner(name, mode, is_searched) {
            SpnOwner::Nobody => self.find_host_spn_owner(name, mode, is_searched),
            owner => owner,
        }
    }

    fn find_exact_owner(&self, name: &str, mode: KdcMode, is_searched: Scope<'_>) -> SpnOwner<'_> {
        let has = |account: &Account| account.spns.iter().any(|registered| spn::same(registered, name));
        let host = if mode == KdcMode::Windows { None } else { short_name_in_host_spn(name) };
        let found = self.accounts.iter().filter(|account| {
            has(account)
                || host.is_some_and(|host| account.kind.is_computer() && is_named_after_host(account, host))
        });
        SpnOwner::from_matches(found.filter(|account| is_searched(account)), SpnOwner::One)
    }

    /// Finds the computer whose `HOST/` SPN covers `name` through `sPNMappings`. Windows' behavior for a
    /// `HOST/` SPN on a user account is unknown; it is assumed to cover nothing.
    fn find_host_spn_owner(&self, name: &str, mode: KdcMode, is_searched: Scope<'_>) -> SpnOwner<'_> {
        let Some(host) = spn::covering_host_spn(name) else { return SpnOwner::Nobody };
        match self.find_exact_owner(&host, mode, is_searched) {
            SpnOwner::One(account) if mode == KdcMode::Windows && !account.kind.is_computer() => {
                SpnOwner::Nobody
            }
            SpnOwner::One(account) => SpnOwner::ByHost(account),
            owner => owner,
        }
    }
}

/// Returns the host name in a `HOST/` SPN, up to the first dot. Samba also matches this short name against
/// the names of computer accounts. So there the SPN works without being registered, and is ambiguous if
/// another account registers it.
fn short_name_in_host_spn(name: &str) -> Option<&str> {
    let (class, host) = name.split_once('/')?;
    let is_host = class.eq_ignore_ascii_case("HOST") && !host.contains('/');
    is_host.then(|| host.split('.').next().unwrap_or(host))
}

fn is_named_after_host(account: &Account, host: &str) -> bool {
    account.name.trim_end_matches('$').eq_ignore_ascii_case(host)
}
