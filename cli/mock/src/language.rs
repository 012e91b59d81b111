//! The localized names that Windows uses for built-in roles and accounts. An estate uses the English names,
//! and the key `real-name` of its core cluster group identifies the language.

use callboard_validator::change::{AVAILABLE_STORAGE, CORE_ROLE, Key, LiveCluster};
use callboard_validator::words::accounts::built_in_sid;
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

/// The role and account names in one installation language of Windows.
pub(super) struct WindowsLanguage {
    core_group_name: &'static str,
    available_storage_name: &'static str,
    /// The name of the resource that `Set-ClusterQuorum` creates for a file share witness.
    pub(super) share_witness_name: &'static str,
    /// The localized names of the built-in accounts, in the order of `BUILT_IN_SIDS`.
    built_in_account_names: [&'static str; BUILT_IN_SIDS.len()],
}

const BUILT_IN_SIDS: [&str; 8] = [
    "S-1-1-0",
    "S-1-5-11",
    "S-1-5-18",
    "S-1-5-19",
    "S-1-5-20",
    "S-1-5-32-544",
    "S-1-5-32-545",
    "S-1-5-32-562",
];

/// The installation languages of Windows that the simulated cluster supports. The first is the default.
#[rustfmt::skip]
static LANGUAGES: [WindowsLanguage; 2] = [
    WindowsLanguage {
        core_group_name: CORE_ROLE, available_storage_name: AVAILABLE_STORAGE, share_witness_name: "File Share Witness",
        built_in_account_names: ["Everyone", r"NT AUTHORITY\Authenticated Users", r"NT AUTHORITY\SYSTEM", r"NT AUTHORITY\LOCAL SERVICE",
            r"NT AUTHORITY\NETWORK SERVICE", r"BUILTIN\Administrators", r"BUILTIN\Users", r"BUILTIN\Distributed COM Users"],
    },
    WindowsLanguage {
        core_group_name: "Clustergruppe", available_storage_name: "Verfügbarer Speicher", share_witness_name: "Dateifreigabenzeuge",
        built_in_account_names: ["Jeder", r"NT-AUTORITÄT\Authentifizierte Benutzer", r"NT-AUTORITÄT\SYSTEM", r"NT-AUTORITÄT\Lokaler Dienst",
            r"NT-AUTORITÄT\Netzwerkdienst", r"VORDEFINIERT\Administratoren", r"VORDEFINIERT\Benutzer",
            r"VORDEFINIERT\Distributed COM-Benutzer"],
    },
];

fn role_name_in_windows<'a>(cluster: &'a LiveCluster, role: &str) -> Option<&'a str> {
    cluster.description().text_value(role, Key::RealName)
}

impl WindowsLanguage {
    pub(super) fn detect(cluster: &LiveCluster) -> &'static WindowsLanguage {
        let core = role_name_in_windows(cluster, CORE_ROLE).unwrap_or(CORE_ROLE);
        LANGUAGES.iter().find(|language| same_name(language.core_group_name, core)).unwrap_or(&LANGUAGES[0])
    }

    /// Returns a JSON object that maps each built-in SID to its localized account name.
    pub(super) fn built_in_accounts(&self) -> Json {
        BUILT_IN_SIDS.into_iter().zip(self.built_in_account_names).collect()
    }

    /// Returns an account's name as an access control list shows it in this language.
    pub(super) fn localized_account<'a>(&self, account: &'a str) -> &'a str {
        let position =
            built_in_sid(account).and_then(|sid| BUILT_IN_SIDS.iter().position(|known| *known == sid));
        position.map_or(account, |at| self.built_in_account_names[at])
    }
}

/// Spells an account as the StartName of a service, which is the same in every language
/// (learn.microsoft.com/windows/win32/services/networkservice-account).
pub(super) fn service_start_name(account: &str) -> &str {
    match built_in_sid(account) {
        Some("S-1-5-19") => r"NT AUTHORITY\LocalService",
        Some("S-1-5-20") => r"NT AUTHORITY\NetworkService",
        _ => account,
    }
}

/// Returns the localized name that Windows shows for a role.
pub(super) fn localized_role<'a>(cluster: &'a LiveCluster, role: &'a str) -> &'a str {
    let translated =
        || (role == AVAILABLE_STORAGE).then(|| WindowsLanguage::detect(cluster).available_storage_name);
    role_name_in_windows(cluster, role).or_else(translated).unwrap_or(role)
}

/// Translates the localized role name in a request to the estate's English name.
pub(super) fn translate_request(cluster: &LiveCluster, request: &Json) -> Json {
    let verb = request["do"].as_str().unwrap_or_default();
    let is_about_role = verb.ends_with("-role")
        || ["move", "preferred-owners"].contains(&verb)
        || request["of"] == "ClusterGroup";
    let (field, mut translated) = (if is_about_role { "name" } else { "role" }, request.clone());
    if let Some(shown) = request[field].as_str().filter(|shown| cluster.role(shown).is_err())
        && let Some(role) = [CORE_ROLE, AVAILABLE_STORAGE]
            .into_iter()
            .find(|role| same_name(localized_role(cluster, role), shown))
    {
        translated[field] = json!(role);
    }
    translated
}
