//! Reads the output of the checks that `hop` prints. Each has a row in [`READERS`].

mod accounts;
pub(super) mod domain;
mod names;
mod policies;
mod sql;
mod web;

use super::console::{Run, program_of, split_runs};
use super::{MAX_OBJECTS, is_answer, lookup};
use crate::chain::facts::Facts;
use crate::chain::measurement::CheckSite::{self, Anywhere, Caller, Middle, Server};
use crate::chain::measurement::Reading;
use crate::record::{ObjectKind, ParsedExport};

/// `None` stands for an error or an incomplete output, which proves nothing.
type Readings = Option<Vec<Reading>>;

fn undecided(reason: &'static str) -> Readings {
    Some(vec![Reading::Undecided(reason)])
}

/// All texts are in lower case.
struct Reader {
    /// The program; `get-ad` stands for each of these cmdlets.
    program: &'static str,
    /// A part of the command line.
    argument: &'static str,
    /// The phrases by which the output is known without its command line.
    alone: &'static [&'static str],
    site: CheckSite,
    read: fn(&Run<'_>) -> Readings,
}

const fn reader(
    program: &'static str,
    argument: &'static str,
    site: CheckSite,
    read: fn(&Run<'_>) -> Readings,
) -> Reader {
    Reader { program, argument, alone: &[], site, read }
}

impl Reader {
    const fn known_by(self, alone: &'static [&'static str]) -> Reader {
        Reader { alone, ..self }
    }
}

/// The first row that fits a command reads it.
#[rustfmt::skip]
static READERS: &[Reader] = &[
    reader("nltest", "/sc_", Server, domain::secure_channel).known_by(&["trusted dc ", "i_netlogoncontrol"]),
    reader("nltest", "/dsgetdc", Server, domain::located_controller),
    reader("test-computersecurechannel", "", Server, domain::tested_channel),
    reader("w32tm", "/stripchart", Server, domain::clock).known_by(&[":123]."]),
    reader("w32tm", "/monitor", Anywhere, domain::controller_clocks).known_by(&["s offset from "]),
    reader("test-netconnection", "-port 88", Caller, domain::port),
    reader("test-netconnection", "-port 389", Caller, domain::port),
    reader("klist", " get ", Caller, domain::requested_ticket),
    reader("kvno", "/", Caller, domain::requested_ticket),
    reader("env", "krb5_trace", Caller, domain::trace).known_by(&[": getting credentials "]),
    reader("get-adtrust", "* -properties msds-supportedencryptiontypes", Anywhere, domain::trust_encryption),
    reader("get-adtrust", "name, selectiveauthentication", Anywhere, domain::trust_authentication),
    reader("resolve-dnsname", "get-netipaddress", Server, names::own_address),
    reader("resolve-dnsname", "", Caller, names::dns).known_by(&["section    ipaddress", "section    namehost", "dns name does not exist"]),
    reader("getent", " hosts ", Caller, names::getent),
    reader("get-netipaddress", "resolve-dnsname", Server, names::locally_resolved_address),
    reader("get-content", r"etc\hosts", Caller, names::hosts_file),
    reader("cat", "/etc/hosts", Caller, names::hosts_file),
    reader("get-itemproperty", r"client\connectto", Caller, names::sql_aliases),
    reader("get-itemproperty", ").backconnectionhostnames", Server, names::loopback),
    reader("get-childitem", "dnsnamelist", Server, names::certificates).known_by(&["dnsnamelist :"]),
    reader("get-wsmancredssp", "", Caller, names::credssp).known_by(&["delegating fresh credentials"]),
    reader("hostname", "", Caller, names::computer),
    reader("get-itemproperty", ").crashonauditfail", Server, policies::security_log),
    reader("get-itemproperty", ").restrictntlmindomain", Anywhere, policies::ntlm),
    reader("get-itemproperty", ").defaultdomainsupportedenctypes", Anywhere, policies::default_ciphers),
    reader("get-itemproperty", ").supportedencryptiontypes", Anywhere, policies::controller_ciphers),
    reader("get-itemproperty", r"kerberos\parameters", Server, policies::ciphers),
    reader("get-ciminstance", "securityservicesrunning -contains 1", Caller, policies::credential_guard),
    reader("uname", "", Caller, policies::other_system),
    reader("whoami", "/all", Caller, accounts::token),
    reader("whoami", "", Caller, accounts::user),
    reader("get-winevent", "4625", Server, accounts::refused_logons).known_by(&["an account failed to log on"]),
    reader("get-ad", "-lt (get-date)", Anywhere, accounts::expiry),
    reader("get-ad", "-properties lockedout).", Anywhere, accounts::lockout),
    reader("get-ad", ").whencreated", Anywhere, accounts::aes_keys),
    reader("invoke-command", ").passwordlastset", Anywhere, accounts::service_password),
    reader("get-ciminstance", "win32_service | format-table name, startname", Server, accounts::services),
    reader("get-itemproperty", "extendedprotection", Server, sql::extended_protection).known_by(&["extendedprotection :"]),
    reader("get-itemproperty", r"tcp\ipall", Server, sql::ports).known_by(&["tcpdynamicports :"]),
    reader("sqlcmd", "is_disabled from sys.server_principals", Server, sql::logins).known_by(&["is_disabled"]),
    reader("sqlcmd", "xp_readerrorlog", Server, sql::error_log),
    reader("sqlcmd", "state_desc from sys.databases", Server, sql::databases).known_by(&["state_desc"]),
    reader("sqlcmd", "sp_helplinkedsrvlogin", Middle, sql::mappings).known_by(&["is self mapping"]),
    reader("sqlcmd", "from sys.linked_logins", Middle, sql::self_mappings).known_by(&["uses_self_credential"]),
    reader("sqlcmd", "data_source from sys.servers", Middle, sql::linked_servers).known_by(&["data_source"]),
    reader("get-childitem", "trusted_connection", Caller, sql::connection_strings),
    reader("get-childitem", "'ntlm|domain'", Middle, sql::driver_settings),
    reader("get-webconfiguration", "windowsauthentication", Server, web::iis),
    reader("get-webconfiguration", "system.web/identity", Middle, web::impersonation),
    reader("select-string", "<windowsauthentication", Server, web::file_search),
    reader("get-childitem", "select-string rswindows", Server, web::report_server),
    reader("get-childitem", "select-string impersonate", Middle, web::file_search),
    reader("get-itemproperty", "authnegotiatedelegateallowlist", Caller, web::delegation_allowlist),
    reader("[security.policy.zone]::createfromurl", "securityzone", Caller, web::zone),
];

fn reader_of(command: &str) -> Option<&'static Reader> {
    let program = program_of(command);
    let is_run = |reader: &&Reader| {
        program == reader.program || reader.program == "get-ad" && lookup::is_command(command)
    };
    READERS.iter().filter(is_run).find(|reader| command.to_lowercase().contains(reader.argument))
}

/// Returns where a check is taken to have run; `None` if no program can judge its output.
pub fn site_of_check(command: &str) -> Option<CheckSite> {
    let has_own_format = lookup::is_command(command)
        || ["klist", "klist -f"].contains(&command)
        || command.contains("auth_scheme");
    reader_of(command).map(|reader| reader.site).or(has_own_format.then_some(Anywhere))
}

/// Returns the reasons if a text has only the output of checks, and each of them has failed to run.
pub fn why_checks_prove_nothing(text: &str) -> Option<Vec<String>> {
    let checks = PrintedChecks::read(text, &ParsedExport::default())?;
    (!checks.has_facts() && !is_answer(text)).then_some(checks.failures)
}

/// The checks in a file. They count only for an estate with calls.
#[derive(Debug, Default)]
pub(crate) struct PrintedChecks {
    pub(in crate::chain) facts: Facts,
    /// Why some outputs prove nothing.
    pub(in crate::chain) failures: Vec<String>,
    /// Whether the file has nothing else that is worth reading.
    pub(in crate::chain) are_all: bool,
}

impl PrintedChecks {
    pub(crate) fn read(text: &str, export: &ParsedExport) -> Option<Box<PrintedChecks>> {
        let kinds = || export.records.iter().filter_map(|record| record.infer_kind());
        let is_own = |kind| matches!(kind, ObjectKind::Account | ObjectKind::Service | ObjectKind::Other);
        // An administrator's `whoami` between the listings of a cluster says nothing about a client.
        let has_cluster = !kinds().all(is_own) || !export.instance_facts.is_empty();
        let has_other_content =
            export.chain.is_some() || has_cluster || kinds().any(|kind| kind != ObjectKind::Other);
        let is_known = |line: &str| lookup::is_command(line) || reader_of(line).is_some();
        if has_cluster
            && !text
                .lines()
                .take(1)
                .flat_map(|line| split_runs(line, is_known))
                .any(|run| is_known(run.command))
        {
            return None;
        }
        let runs = split_runs(text, is_known);
        let mut checks = PrintedChecks::default();
        let unread =
            runs.iter().filter(|run| !checks.add(run, runs.len() == 1 && !has_other_content)).count();
        checks.are_all = !has_other_content || unread == 0 && !is_answer(text);
        if has_cluster && !checks.are_all {
            return None;
        }
        if checks.facts.measurements.len() + checks.facts.lookups.len() > MAX_OBJECTS {
            checks.facts = Facts::default();
            checks.failures = vec![format!("it has the results of more than {MAX_OBJECTS} checks")];
        }
        let states = export.records.iter().filter_map(accounts::states_of_record).flatten();
        checks.facts.measurements.extend(states.map(|reading| reading.at(Anywhere, "")));
        (checks.has_facts() || !checks.failures.is_empty()).then(|| Box::new(checks))
    }

    pub(in crate::chain) fn has_facts(&self) -> bool {
        !self.facts.measurements.is_empty() || !self.facts.lookups.is_empty()
    }

    /// Returns whether the output needs no other reader.
    fn add(&mut self, run: &Run<'_>, is_alone: bool) -> bool {
        let by_output =
            || READERS.iter().find(|reader| is_alone && run.command.is_empty() && run.mentions(reader.alone));
        if let Some(reader) = reader_of(run.command).or_else(by_output) {
            match (reader.read)(run) {
                Some(readings) => self
                    .facts
                    .measurements
                    .extend(readings.into_iter().map(|one| one.at(reader.site, run.computer))),
                None => self.failures.push(format!(
                    "the output of `{}` proves nothing: it is an error, incomplete or ambiguous. Some \
                     checks need an elevated window",
                    if run.command.is_empty() { reader.program.to_owned() } else { program_of(run.command) }
                )),
            }
            return true;
        }
        self.facts.measurements.extend(domain::missing_tgt(run).map(|one| one.at(Caller, run.computer)));
        if let Some(program) = lookup::failed_program(run) {
            self.failures.push(format!(
                "the output of `{program}` proves nothing: it is an error. Check the name, and that this \
                 computer can query the directory"
            ));
            // Accounts may be listed beside the error.
            return false;
        }
        self.facts.lookups.extend(lookup::read_search(run));
        let Some(found) = lookup::read_command(run) else { return false };
        self.facts.lookups.push(found);
        true
    }
}
