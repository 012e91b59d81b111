//! Parses and compares the names of Windows users, groups and service accounts.

use callboard_sim::model::spelling::split_account;

use super::keywords::{Synonyms, canonical_keyword, find_keyword};
use super::lists;
use super::names::{same_name, strip_prefix_ignore_case};

/// The login of the cluster in English. Each language of Windows has its own name for it.
pub const LOCAL_SYSTEM_LOGIN: &str = r"NT AUTHORITY\SYSTEM";
/// The SID of that login as a literal, which is the same in every language.
pub const LOCAL_SYSTEM_SID: &str = "0x010100000000000512000000";

const EVERYONE: &str = "Everyone";
const AUTHENTICATED_USERS: &str = r"NT AUTHORITY\Authenticated Users";
const BUILTIN_USERS_GROUP: &str = r"BUILTIN\Users";

/// The built-in accounts of Windows, each with its English name, its SID, and its localized names.
#[rustfmt::skip]
pub const BUILT_IN_ACCOUNTS: Synonyms = &[
    &[EVERYONE, "S-1-1-0", "Jeder", "Tout le monde", "Todos", "Iedereen", "Wszyscy", "Все"],
    &[AUTHENTICATED_USERS, "S-1-5-11", "Authenticated Users", "Authentifizierte Benutzer", "Utilisateurs authentifiés",
        "Usuarios autentificados", "Usuarios autenticados", "Usuários autenticados", "Geverifieerde gebruikers",
        "Użytkownicy uwierzytelnieni", "Прошедшие проверку"],
    &[BUILTIN_USERS_GROUP, "S-1-5-32-545", "Users", "Benutzer", "Utilisateurs", "Usuarios", "Usuários", "Gebruikers", "Użytkownicy",
        "Пользователи"],
    &[r"BUILTIN\Administrators", "S-1-5-32-544", "Administrators", "Administratoren", "Administrateurs",
        "Administradores", "Administratorzy", "Администраторы"],
    &[r"BUILTIN\Distributed COM Users", "S-1-5-32-562", "Distributed COM Users", "Distributed COM-Benutzer"],
    &["LocalSystem", "S-1-5-18", "SYSTEM", "Local System account", "Lokales System", "Système", "Système local",
        "Sistema", "Sistema local", "Система"],
    &[r"NT AUTHORITY\LOCAL SERVICE", "S-1-5-19", "Local Service", "Lokaler Dienst", "Service local", "Servicio local",
        "Servizio locale", "Serviço local", "Usługa lokalna"],
    &[r"NT AUTHORITY\NETWORK SERVICE", "S-1-5-20", "Network Service", "Netzwerkdienst", "Service réseau",
        "Servicio de red", "Servizio di rete", "Serviço de rede", "Netwerkservice", "Usługa sieciowa"],
];

/// The domain prefixes that built-in accounts can have, in several languages.
#[rustfmt::skip]
pub const BUILT_IN_DOMAINS: [&str; 10] = [
    "", ".", "BUILTIN", "VORDEFINIERT", "INGEBOUWD", "NT AUTHORITY", "NT-AUTORITÄT", "AUTORITE NT", "AUTORIDADE NT",
    "ZARZĄDZANIE NT",
];

/// The localized names of the group `Domain Users`.
#[rustfmt::skip]
pub const DOMAIN_USERS_NAMES: [&str; 8] = [
    "Domain Users", "Domänen-Benutzer", "Utilisateurs du domaine", "Usuarios del dominio", "Usuários do domínio",
    "Domeingebruikers", "Użytkownicy domeny", "Пользователи домена",
];

/// An account name, split into domain and user.
#[derive(Debug, Clone, Copy)]
pub struct Account<'a> {
    /// The domain or computer, by its short name or its DNS name; empty where none is written.
    pub domain: &'a str,
    /// The user or group name without the domain.
    pub name: &'a str,
}

impl<'a> Account<'a> {
    /// Parses an account name such as `HARBOR\ines`, `HARBOR\\ines`, `HARBOR/ines`, `ines@harbor.example`,
    /// `harbor.example/Users/ines`, `CN=ines,CN=Users,DC=harbor,DC=example` or `ines`.
    pub fn of(written: &'a str) -> Self {
        let (domain, name) = split_account(written);
        Account { domain, name }
    }

    /// Returns the English name of the account, if it is a built-in Windows account.
    fn built_in_name(self) -> Option<&'static str> {
        find_keyword(self.domain, &BUILT_IN_DOMAINS)
            .and_then(|_| canonical_keyword(self.name, BUILT_IN_ACCOUNTS))
    }

    /// Whether both accounts are in the same domain. A short name matches a label of a DNS name, as `HARBOR`
    /// does in `ad.harbor.example`.
    fn shares_domain_with(self, other: Account<'_>) -> bool {
        let is_short_for = |short: &str, long: &str| {
            !short.is_empty() && long.rsplit('.').skip(1).any(|label| same_name(label, short))
        };
        same_name(self.domain, other.domain)
            || is_short_for(self.domain, other.domain)
            || is_short_for(other.domain, self.domain)
    }

    /// Whether two accounts can be in the same domain. A name without a domain matches any, because Windows
    /// looks it up in the computer's domain.
    fn may_share_domain_with(self, other: Account<'_>) -> bool {
        let is_bare = |account: Account<'_>| account.domain.is_empty() && account.built_in_name().is_none();
        self.shares_domain_with(other) || is_bare(self) || is_bare(other)
    }
}

/// Normalizes an account to `DOMAIN\name`, `name@domain`, or the English name of a built-in account.
pub fn normalize_account(written: &str) -> String {
    let account = Account::of(written);
    match account.built_in_name() {
        Some(english) => english.to_owned(),
        None if account.domain.is_empty() => account.name.to_owned(),
        None if written.contains('@') => written.trim().to_owned(),
        None => format!(r"{}\{}", account.domain, account.name.replace('\\', "")),
    }
}

/// Returns the SID of a built-in account, which is the same in every language.
pub fn built_in_sid(written: &str) -> Option<&'static str> {
    let english = Account::of(written).built_in_name()?;
    BUILT_IN_ACCOUNTS.iter().find(|names| names[0] == english).map(|names| names[1])
}

/// The local group that manages SSIS unless somebody has granted more.
pub const ADMINISTRATORS: &str = r"BUILTIN\Administrators";

/// Splits a list of accounts at semicolons and commas. Distinguished names contain commas, so they are split
/// only at semicolons.
pub fn split_accounts(written: &str) -> Vec<&str> {
    match strip_prefix_ignore_case(written.trim(), "CN=") {
        Some(_) => written.split(';').filter(|name| !name.trim().is_empty()).collect(),
        None => lists::items(written),
    }
}

/// Whether two spellings name one account: `DOMAIN\user` and `user@domain.example` do.
pub fn same_account(a: &str, b: &str) -> bool {
    let (a, b) = (Account::of(a), Account::of(b));
    match (a.built_in_name(), b.built_in_name()) {
        (None, None) => same_name(a.name, b.name) && a.shares_domain_with(b),
        (a, b) => a == b,
    }
}

/// Whether a normalized access list entry names exactly this account or group.
pub fn acl_entry_names_account(entry: &str, account: &str) -> bool {
    let (entry, account) = (Account::of(entry), Account::of(account));
    same_name(entry.name, account.name) && entry.may_share_domain_with(account)
}

/// Whether every user and every service is a member of this group.
pub fn is_all_users(group: &str) -> bool {
    matches!(Account::of(group).built_in_name(), Some(EVERYONE | AUTHENTICATED_USERS | BUILTIN_USERS_GROUP))
}

#[doc(hidden)]
pub const ACCOUNTS_OF_WINDOWS_ITSELF: [&str; 2] = ["TrustedInstaller", "CREATOR OWNER"];

/// Whether an access list entry is one of those that Windows adds for itself, and stands for no user.
pub fn is_of_windows_itself(entry: &str) -> bool {
    let Account { domain, name } = Account::of(entry);
    // No domain has a space in its name, but the authority of application packages has, in every language.
    let is_for_apps = entry.starts_with("S-1-15-")
        || domain.contains(' ')
            && !same_name(domain, "NT SERVICE")
            && find_keyword(domain, &BUILT_IN_DOMAINS).is_none();
    is_for_apps || ACCOUNTS_OF_WINDOWS_ITSELF.iter().any(|own| same_name(name, own))
}

/// Whether an access list entry is the SID of an account whose name was not looked up.
pub(crate) fn is_unresolved_sid(entry: &str) -> bool {
    entry.trim().to_ascii_uppercase().starts_with("S-1-5-21-")
}

/// Whether an access list entry names this account, or a group that it belongs to implicitly, such as
/// `Everyone`.
pub fn acl_entry_covers_account(entry: &str, account: &str) -> bool {
    let (group, member) = (Account::of(entry), Account::of(account));
    match group.built_in_name() {
        _ if is_all_users(entry) => true,
        Some(name) => member.built_in_name() == Some(name),
        None if find_keyword(group.name, &DOMAIN_USERS_NAMES).is_some() => {
            let is_local = find_keyword(member.domain, &BUILT_IN_DOMAINS).is_some()
                || same_name(member.domain, "NT SERVICE");
            !is_local && !member.name.ends_with('$') && group.may_share_domain_with(member)
        }
        None => acl_entry_names_account(entry, account),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::same_account;

    #[test]
    fn one_account_has_several_spellings() {
        for (a, b) in [
            ("NetworkService", r"NT AUTHORITY\NETWORK SERVICE"),
            ("localsystem", r"NT AUTHORITY\SYSTEM"),
            (r"FIN\svc", "svc@fin.example"),
            (r"NT SERVICE\MsDtsServer130", r"nt service\msdtsserver130"),
        ] {
            assert!(same_account(a, b), "{a} {b}");
        }
        for (a, b) in [("LocalSystem", "LocalService"), (r"FIN\svc", r"HR\svc"), ("svc", r"FIN\svc")] {
            assert!(!same_account(a, b), "{a} {b}");
        }
    }
}
