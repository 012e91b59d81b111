//! Judges a reading against one call, and writes the result.

use callboard_check::document::keys::{Key, TableKind};
use callboard_check::words::accounts::Account;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::call_chain::CheckedCall;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::fact::ChainFact;
use callboard_sim::model::logon_check::{CallEnd, CheckKind, LogonCheck};
use callboard_sim::second_hop::placement::RolePlacement;
use toml_edit::Value;

use super::accounts::{AccountTables, FLAGS};
use super::calls::{host_of, write_address};
use super::checks::{record, record_if_notable};
use super::domains::Domains;
use super::editor::{DIRECTORY, Editor, Entry, Kind};
use super::same_host;
use super::services::write_services;
use crate::chain::facts::{CallFacts, Facts};
use crate::chain::measurement::{LoginList, Mapping, Reading, RefusedLogon};

const DEFAULT_SQL_PORT: u16 = 1433;

/// The status codes of event 4625 that name a state of the account.
const STATE_STATUSES: [(&str, AccountState); 5] = [
    ("0xc0000072", AccountState::Disabled),
    ("0xc0000234", AccountState::LockedOut),
    ("0xc0000193", AccountState::Expired),
    ("0xc0000071", AccountState::PasswordExpired),
    ("0xc0000224", AccountState::PasswordExpired),
];
/// Those that are about the account on this server.
const ACCOUNT_STATUSES: [(&str, CheckKind); 2] =
    [("0xc000006a", CheckKind::Password), ("0xc000015b", CheckKind::NetworkLogon)];
/// Those that are about the server.
const SERVER_STATUSES: [(&str, CheckKind); 3] = [
    ("0xc000005e", CheckKind::DomainController),
    ("0xc0000133", CheckKind::Clock),
    ("0xc000018d", CheckKind::SecureChannel),
];

pub(super) struct CallWriter<'a, 'e> {
    pub(super) editor: &'a mut Editor<'e>,
    pub(super) domains: &'a Domains,
    pub(super) call: CheckedCall<'a>,
    /// The computer that was measured, if that matters.
    pub(super) computer: Option<&'a str>,
}

impl CallWriter<'_, '_> {
    pub(super) fn write(&mut self, reading: &Reading) {
        let call = self.call;
        match reading {
            Reading::Result(check) => self.record(check.clone()),
            Reading::AllowedHosts(kind, patterns) => {
                self.record_for_host(LogonCheck::new(*kind, covers(patterns, &call.host())));
            }
            Reading::Redirections(kind, entries) => self.write_redirections(*kind, entries),
            Reading::Trusts(kind, trusts) => {
                let own = &call.route.trusts;
                let is_used = |name: &str| {
                    own.is_one_domain() || own.domain_names().any(|known| same_name(known, name))
                };
                let failed = trusts.iter().find(|(name, passed)| !passed && is_used(name));
                self.write(&Reading::unless_found(*kind, failed.map(|(name, _)| name.as_str())));
            }
            Reading::Ciphers(bits) => self.write_ciphers(*bits),
            Reading::Resolved { cname_of, .. } => self.write_resolved(cname_of.as_deref()),
            // A stated name can be a CNAME of this one.
            Reading::RequestedHost(host) => {
                if self.editor.get(self.call_table(), Key::CallHost.name()).is_none() {
                    self.set(Key::CallHost, host.as_str());
                }
            }
            Reading::Realm { spn, realm } => {
                let is_expected = call.route.explains_realm(call.hop, &RolePlacement::default(), realm);
                self.record(LogonCheck::new(CheckKind::Realm, is_expected).for_target(spn).showing(realm));
            }
            Reading::Undecided(reason) => self.editor.report(describe_undecided(reason)),
            Reading::LocallyResolved(host) => self.write_locally_resolved(host),
            Reading::Logins(logins) => self.write_logins(logins),
            Reading::Mappings(mappings) => self.write_mappings(mappings),
            Reading::LinkedServers(sources) => self.write_linked_server(sources),
            Reading::RefusedLogons(events) => self.write_refused_logons(events),
            Reading::User(user) => self.write_user(user),
            Reading::DelegationAllowlist(patterns) => self.set(
                Key::ForwardsTicket,
                if covers(patterns, &call.host()) { "if-trusted" } else { "never" },
            ),
            Reading::Setting(key, value) => self.set(*key, value.clone()),
            Reading::State { account, state, is_set } => self.write_state(account, *state, *is_set),
            Reading::AesKeys { account, are_present } => {
                let entry = self.account_table(account);
                self.editor.set(entry, Key::HasAesKeys.name(), *are_present);
            }
            Reading::Services(facts) => {
                let mut facts = Facts::clone(facts);
                self.computer.unwrap_or_default().clone_into(&mut facts.computer.name);
                write_services(self.editor, self.domains, &facts);
            }
        }
    }

    fn record(&mut self, check: LogonCheck) {
        let account = check.account.as_ref().map(|account| self.domains.key(account));
        record(self.editor, &LogonCheck { computer: self.computer.map(str::to_owned), account, ..check });
    }

    fn record_for_host(&mut self, check: LogonCheck) {
        self.record(check.for_target(&self.call.host()));
    }

    fn call_table(&self) -> Entry {
        Entry(Kind::Call, self.call.route.legs[self.call.hop].call.index_in_file)
    }

    fn service_table(&self) -> Option<Entry> {
        self.editor.named(Kind::Service, &self.call.to.service.name)
    }

    fn account_table(&mut self, account: &str) -> Entry {
        let key = self.domains.key(account);
        let mut tables = AccountTables::new(self.editor, self.domains);
        tables.find(&key).unwrap_or_else(|| tables.find_or_add(self.editor, &key))
    }

    fn set(&mut self, key: Key, value: impl Into<Value>) {
        let entry = match key.row().table {
            TableKind::Client => {
                self.editor.named(Kind::Client, &self.call.route.client.name).filter(|_| self.call.hop == 0)
            }
            TableKind::CalledService => self.service_table(),
            TableKind::Call => Some(self.call_table()),
            _ => Some(DIRECTORY),
        };
        if let Some(entry) = entry {
            self.editor.set(entry, key.name(), value);
        }
    }

    fn is_server(&self, typed: &str) -> bool {
        self.call.goes_to(host_of(typed)) || same_host(host_of(typed), &self.call.to.service.host)
    }

    fn write_redirections(&mut self, kind: CheckKind, entries: &[(String, String)]) {
        let port = self.call.to.service.port.unwrap_or(DEFAULT_SQL_PORT).to_string();
        let changes_nothing = |target: &str| {
            self.is_server(target) && target.split_once(',').is_none_or(|(_, other)| other.trim() == port)
        };
        let found = entries
            .iter()
            .find(|(name, target)| self.call.goes_to(host_of(name)) && !changes_nothing(target));
        self.record_for_host(
            LogonCheck::new(kind, found.is_none()).showing(found.map_or("", |(_, target)| target)),
        );
    }

    /// A ticket has the strongest type of the service's account. Without types of its own, that can be either.
    fn write_ciphers(&mut self, allowed: u32) {
        let account = self.call.route.directory.account(&self.call.key_account());
        let stated = account
            .and_then(|one| if one.has_aes_keys { one.enc_types } else { Some(EncTypes::RC4) })
            .map_or(0, EncTypes::bits);
        let [aes, rc4] = [EncTypes::AES, EncTypes::RC4].map(EncTypes::bits);
        let passed = allowed == 0
            || match [aes, rc4].into_iter().find(|cipher| stated & cipher != 0) {
                Some(cipher) => allowed & cipher != 0,
                None => allowed & aes != 0 && allowed & rc4 != 0,
            };
        let forbidden = if allowed & aes == 0 { "AES is off" } else { "RC4 is off" };
        self.record_for_host(LogonCheck::new(CheckKind::EncryptionTypes, passed).showing(if passed {
            ""
        } else {
            forbidden
        }));
    }

    fn write_resolved(&mut self, cname_of: Option<&str>) {
        self.record_for_host(LogonCheck::new(CheckKind::NameResolution, true));
        let Some(name) = cname_of else { return self.editor.remove(self.call_table(), Key::CnameOf.name()) };
        self.set(Key::CallHost, self.call.host());
        self.set(Key::CnameOf, name);
    }

    fn write_locally_resolved(&mut self, host: &str) {
        if same_host(host, self.call.computer(CallEnd::Server)) {
            return self.write(&Reading::Undecided("a server answers for its own name without asking DNS"));
        }
        self.record_for_host(LogonCheck::new(CheckKind::Address, true));
    }

    /// A message can name the user, or the service that calls.
    fn write_logins(&mut self, logins: &LoginList) {
        let call = self.call;
        let caller = call
            .hop
            .checked_sub(1)
            .and_then(|before| call.route.endpoint(before, &RolePlacement::default()).network_account());
        for account in caller.into_iter().chain([call.calling_account()]) {
            let is_own =
                |login: &String| login.contains('\\') && same_name(logon_name(login), logon_name(&account));
            let has_login = logins.enabled.iter().any(is_own);
            if has_login || logins.is_complete || logins.disabled.iter().any(is_own) {
                self.record(LogonCheck::new(CheckKind::Login, has_login).for_account(&account));
            } else {
                self.editor.report(format!(
                    "the list lacks {account}, but may not show all logins; run the check as a sysadmin"
                ));
            }
        }
    }

    /// The user's own mapping comes before the one for all logins.
    fn write_mappings(&mut self, mappings: &[Mapping]) {
        let user = self.call.calling_account();
        let linked = Vec::from_iter(mappings.iter().filter(|one| self.is_server(&one.server)));
        // It may have another name, or its rows may be hidden from whoever ran the check.
        if linked.is_empty() {
            return self.report_unknown_linked_server();
        }
        let of_user = linked.iter().filter(|one| {
            one.login.as_ref().is_none_or(|login| same_name(logon_name(login), logon_name(&user)))
        });
        let passed =
            of_user.max_by_key(|one| one.login.is_some()).is_some_and(|one| one.has_security_context);
        self.record_for_host(LogonCheck::new(CheckKind::LoginMapping, passed));
    }

    fn write_linked_server(&mut self, sources: &[String]) {
        let mut remote: Vec<&String> = sources
            .iter()
            .filter(|one| !same_host(host_of(one), self.call.computer(CallEnd::Caller)))
            .collect();
        if remote.len() > 1 {
            remote.retain(|source| self.is_server(source));
        }
        let (&[source], Some(service)) = (&remote[..], self.service_table()) else {
            return self.report_unknown_linked_server();
        };
        let known = self.call.route.legs[self.call.hop].call.cname_target.as_deref();
        let read = CallFacts {
            typed: source.clone(),
            canonical_host: Some(known.unwrap_or(host_of(source)).to_owned()),
            ..CallFacts::default()
        };
        write_address(self.editor, self.call_table(), service, &read);
    }

    fn report_unknown_linked_server(&mut self) {
        self.editor.report(format!("it is not clear which linked server leads to {}; the third question of `hop --error` asks for its name", self.call.host()));
    }

    /// Whether an account is of a domain that the user can be in.
    fn is_of_known_domain(&self, account: &str) -> bool {
        let domain = Account::of(account).domain;
        let expected = self.call.route.qualified_account_name(&self.call.calling_account());
        !same_host(domain, self.call.computer(CallEnd::Caller))
            && (!self.domains.is_stranger(account) || same_name(domain, Account::of(&expected).domain))
    }

    fn write_refused_logons(&mut self, events: &[RefusedLogon]) {
        let user = self.call.calling_account();
        let name = logon_name(&user);
        let is_own = |event: &&RefusedLogon| {
            event.words.iter().any(|word| same_name(Account::of(word).name, name))
                && event
                    .domain
                    .as_ref()
                    .is_none_or(|domain| self.is_of_known_domain(&format!(r"{domain}\{name}")))
        };
        let Some(own) = events.iter().find(is_own) else {
            return self.editor.report(format!("none of these refused logons is one of {user} from the network; repeat the error, and then the check"));
        };
        let has = |status: &str| own.words.iter().any(|word| word == status);
        for (status, kind) in ACCOUNT_STATUSES {
            self.record(LogonCheck::new(kind, !has(status)).for_account(&user));
        }
        for (status, kind) in SERVER_STATUSES.into_iter().filter(|(status, _)| has(status)) {
            self.record(LogonCheck::new(kind, false).showing(&format!("status {status}")));
        }
        for (_, state) in STATE_STATUSES.into_iter().filter(|(status, _)| has(status)) {
            self.write_state(&user, state, true);
        }
    }

    fn write_user(&mut self, user: &str) {
        let is_known = self.is_of_known_domain(user);
        self.record(LogonCheck::new(CheckKind::DomainUser, is_known).showing(user));
        if is_known {
            self.set(Key::User, user);
        }
    }

    fn write_state(&mut self, account: &str, state: AccountState, is_set: bool) {
        let entry = self.account_table(account);
        let check = |kind| LogonCheck::new(kind, true).for_account(&self.domains.key(account));
        if state == AccountState::Expired {
            record_if_notable(self.editor, &check(CheckKind::ExpirationDate));
        }
        if state != AccountState::Disabled {
            return self.editor.set(entry, Key::of_fact(ChainFact::of_state(state)).name(), is_set);
        }
        // An empty list of flags would also say that the account is not sensitive.
        if !is_set && self.editor.get(entry, FLAGS).is_none() {
            return record(self.editor, &check(CheckKind::AccountEnabled));
        }
        let mut flags = self.editor.list(entry, FLAGS);
        flags.retain(|flag| !same_name(flag, "ACCOUNTDISABLE"));
        flags.extend(is_set.then(|| "ACCOUNTDISABLE".to_owned()));
        self.editor.set_list(entry, FLAGS, &flags);
    }
}

/// Whether a host is among some names, which may begin with `*`.
fn covers(patterns: &[String], host: &str) -> bool {
    patterns.iter().any(|pattern| {
        pattern
            .strip_prefix('*')
            .map_or_else(|| same_name(pattern, host), |end| folded(host).ends_with(&folded(end)))
    })
}

pub(super) fn describe_undecided(reason: &str) -> String {
    format!("this output proves nothing: {reason}")
}
