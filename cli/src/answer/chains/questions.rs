//! The questions of `hop --error`: blocks of PowerShell that only read, and print what `--answer` takes.
//!
//! They need no module, and are dense because the whole answer must fit a console.

use callboard_diagnosis::chains::questions::{OpenQuestion, starts_at_iis};
use callboard_diagnosis::chains::without_repeats;
use callboard_sim::call_chain::ServiceEndpoint;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::service_type::ServiceType;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::import::ChainQuestion;

use super::cmdlets::sql_address;
use super::wording::{CallChainDescriber, display_server};
use crate::json::chains::NextQuestionV1;

pub(crate) const RUN_COLLECTOR: &str = r".\collect-chain.ps1 -Only Directory -Print";

/// Needs `$domain`, `$names` and `$spns`. The second search follows nested groups.
const READ_DIRECTORY: &str = r#"[string[]]$all = '*', 'msDS-User-Account-Control-Computed'; "now: $((Get-Date).ToFileTime())"
$ErrorActionPreference = 'Stop'; Add-Type -AssemblyName System.DirectoryServices.Protocols
$ad = [DirectoryServices.Protocols.LdapConnection]$domain; $dn = "DC=$($domain -replace '\.', ',DC=')"
$ad.SessionOptions.ProtocolVersion = 3; $ad.SessionOptions.ReferralChasing = 'None'; $ad.Bind()
function Find($f) { $ad.SendRequest([DirectoryServices.Protocols.SearchRequest]::new($dn, $f, 2, $all)) }
$any = -join ($names -replace '.+', '(sAMAccountName=$0)'); "domain: $domain"; $names -replace '^', 'asked: '
$any += -join ($spns -replace '.+', '(servicePrincipalName=$0*)'); $spns -replace '^', 'searched: '
$read = '^(objectClass|userAccountC|accountExp|servicePrinc|memberOf|msDS-(AllowedTo|SupportedEnc|User-Acc))'
foreach ($e in (Find "(|$any)").Entries) { $a = $e.Attributes; "account: $($a.samaccountname[0])"
  foreach ($n in @($a.Keys) -match $read) { $a[$n].GetValues([string]) -replace '^|\p{C}.*', "${n}: " } }
$protected = Find "(&(|$any)(memberOf:1.2.840.113556.1.4.1941:=CN=Protected Users,CN=Users,$dn))"
foreach ($e in $protected.Entries) { "protected: $($e.Attributes.samaccountname[0])" }"#;

/// Needs `$typed`, and sets `$name` to its host.
const READ_NAME: &str = r#""typed: $typed"; $name = $typed -replace '^(\w+://|tcp:|\\\\)' -replace '[\\/,:].*'
try { if ($name) { 'dns: ' + [Net.Dns]::GetHostEntry($name).HostName } } catch { "error: $_" }"#;

const DEFINE_QUERY: &str = r#"function Query($server, $sql) { $t = [Data.DataTable]::new()
  $to = "Server=$server;Integrated Security=true;Encrypt=True;TrustServerCertificate=True"
  try { $null = [Data.SqlClient.SqlDataAdapter]::new($sql, $to).Fill($t); $t } catch { Write-Warning "$_" } }"#;

const READ_CONNECTION: &str = r#"$sql = "SELECT CONNECTIONPROPERTY('local_tcp_port') port, CONNECTIONPROPERTY('auth_scheme') scheme"
if ($typed) { $row = Query $typed $sql; "port: $($row.port)"; "auth-scheme: $($row.scheme)" }"#;

/// The protocol of the administrator's own connection says nothing about the user's.
const READ_PORT: &str =
    r#"if ($typed) { 'port: ' + (Query $typed "SELECT CONNECTIONPROPERTY('local_tcp_port') port").port }"#;

const READ_CLIENT: &str = r#"$guard = Get-CimInstance Win32_DeviceGuard -Namespace root\Microsoft\Windows\DeviceGuard
if ($guard) { "credential-guard: $(1 -in $guard.SecurityServicesRunning)" }
"user: $env:USERDOMAIN\$env:USERNAME"; & "$env:windir\System32\klist.exe""#;

/// Measures the computer against its own domain. `I_NetLogonControl` is a failure of the query, not of the channel.
const READ_HEALTH: &str = r#""computer: $env:COMPUTERNAME"; $pc = Get-CimInstance Win32_ComputerSystem; if ($pc.PartOfDomain) {
  $d = $pc.Domain; @(nltest "/sc_query:$d") -match '^(?!I_Net).*Status = ' -replace '.*= ', 'channel: '
  88, 389 | ForEach-Object { "port-${_}: $((Test-NetConnection $d -Port $_).TcpTestSucceeded)" }
  @(w32tm /stripchart "/computer:$d" /samples:1 /dataonly) -match '\ds$' -replace '.* ', 'clock: ' }"#;

const READ_BROWSER: &str = r#"if ($name) { "zone: $name " + [Security.Policy.Zone]::CreateFromUrl("http://$name/").SecurityZone }
foreach ($b in 'Microsoft\Edge', 'Google\Chrome') {
  Get-ItemProperty "HKLM:\Software\Policies\$b", "HKCU:\Software\Policies\$b" -ErrorAction Ignore |
  ForEach-Object { $_.PSObject.Properties } | Where-Object Name -like '*Auth*' |
  ForEach-Object { "policy: $($b -replace '.*\\') $($_.Name) $($_.Value)" } }"#;

const READ_IIS: &str = r#"$site = Read-Host 'IIS site or application, such as Default Web Site/shop'; Import-Module WebAdministration
$iis = Get-WebConfiguration system.webServer/security/authentication/windowsAuthentication "IIS:\Sites\$site"
if ($site) { "kernel-mode: $($iis.useKernelMode)"; "pool-credentials: $($iis.useAppPoolCredentials)" }
if ($site -and $iis.enabled) { $iis.providers.Collection.value -replace '^', 'provider: ' }"#;

/// Needs `$instance` and `$user`. The user's own mapping comes before the one for all logins. Everybody sees the
/// server, but mappings can be hidden, so only a sysadmin can tell that there is none.
const READ_LINKED_SERVER: &str = r#"$r = Query $instance 'SELECT *, SUSER_NAME(NULLIF(local_principal_id, 0)) who, IS_SRVROLEMEMBER(''sysadmin'')
  sa FROM sys.servers s LEFT JOIN sys.linked_logins l ON l.server_id = s.server_id ORDER BY who DESC' |
  Where-Object name -eq (Read-Host 'Name of the linked server that fails'); $typed = @($r)[0].data_source
$m = @($r | Where-Object { "$($_.who)" -replace '.*\\' -in $user, '' })[0]; $own = $m.uses_self_credential
if ("$own" -or @($r)[0].sa -eq 1) { "uses-self: $($own -eq $true)"; "remote-login: $($m.remote_name)" }"#;

impl CallChainDescriber<'_> {
    pub(super) fn describe_question(self, open: &OpenQuestion) -> NextQuestionV1 {
        let OpenQuestion { question, needs_collector, .. } = *open;
        let route = self.call_route;
        let block = |lines: Vec<String>| {
            format!(
                "& {{ 'callboard-answer: {}'; {}\n'callboard-answer: end' }}",
                question.name(),
                lines.join("\n")
            )
        };
        let client = &self.outcome.hops[0].from_computer;
        let server = &self.outcome.hops[0].to_computer;
        let (text, command, run_on) = match question {
            ChainQuestion::Directory => (
                "read the accounts and SPNs: paste this into PowerShell on any computer in the domain"
                    .to_owned(),
                if needs_collector { RUN_COLLECTOR.to_owned() } else { block(self.read_directory()) },
                None,
            ),
            ChainQuestion::Protocol if route.client.runs_linux() => (
                format!(
                    "read the tickets: repeat the error, then run this on {} as the user",
                    display_server(client)
                ),
                "klist -f".to_owned(),
                Some(client.clone()),
            ),
            ChainQuestion::Protocol => (
                format!(
                    "check hop 1: repeat the error, then paste this into PowerShell on {} as the user",
                    display_server(client)
                ),
                block(self.read_first_hop()),
                Some(client.clone()),
            ),
            ChainQuestion::Names => (
                format!(
                    "check the server: paste this into PowerShell on {} as administrator",
                    display_server(server)
                ),
                block([self.read_first_server(), vec![READ_HEALTH.to_owned()]].concat()),
                Some(server.clone()),
            ),
        };
        NextQuestionV1 { id: question.name(), text, command, run_on, needs_collector }
    }

    fn target_of(&self, hop: usize) -> ServiceEndpoint<'_> {
        self.call_route.endpoint(hop, self.role_placement)
    }

    /// Returns the user's account, unless it is only a guess from the name of the client.
    fn stated_user(self) -> Option<String> {
        let (route, client) = (self.call_route, &self.call_route.client);
        let is_stated = route.states(&FactOwner::Client(client.name.clone()), ChainFact::User);
        route.trusts.account_of(&client.user, &client.computer).filter(|_| is_stated)
    }

    fn read_directory(self) -> Vec<String> {
        let mut names = Vec::from_iter(self.stated_user());
        let mut spns = Vec::new();
        for (hop, leg) in self.call_route.legs.iter().enumerate() {
            let to = self.target_of(hop);
            names.extend(
                to.network_account()
                    .into_iter()
                    .chain(to.decrypting_account())
                    .chain([to.computer_account()]),
            );
            for host in [to.full_name(), to.called_host(&leg.call)].iter().chain(&leg.call.cname_target) {
                // The HOST SPN stands in for most classes, but not for that of SQL Server.
                let classes =
                    [Some(&*to.service.service_class), (!to.type_info().has_sql_logins).then_some("HOST")];
                spns.extend(
                    classes.into_iter().flatten().map(|class| format!("{class}/{}", short_host_name(host))),
                );
            }
        }
        let list = |items: Vec<String>| {
            // These characters would change the meaning of an LDAP filter.
            let plain =
                without_repeats(items).into_iter().filter(|item| !item.contains(['(', ')', '*', '\\']));
            plain.map(|item| literal(&item)).collect::<Vec<_>>().join(", ")
        };
        let domain = self.target_of(0).dns_name.map_or_else(|| "$env:USERDNSDOMAIN".to_owned(), literal);
        vec![
            format!("$names = @({})", list(names)),
            format!("$domain = {domain}; $spns = @({})", list(spns)),
            READ_DIRECTORY.to_owned(),
        ]
    }

    fn call_heading(self, hop: usize) -> String {
        format!("'call: {}'", self.call_route.legs[hop].call.index_in_file + 1)
    }

    fn ask_for_name(self, hop: usize, source: &str) -> String {
        let prompt =
            format!("Server name or URL for {}, exactly as {source}", self.target_of(hop).service.host);
        format!("$typed = Read-Host {}", literal(&prompt))
    }

    fn read_first_hop(self) -> Vec<String> {
        let to = self.target_of(0);
        let mut lines =
            vec![self.call_heading(0), self.ask_for_name(0, "the user enters it"), READ_NAME.to_owned()];
        if to.type_info().has_sql_logins {
            lines.extend([DEFINE_QUERY, READ_CONNECTION].map(str::to_owned));
        } else if to.service.service_type.is_web_site() {
            lines.push(READ_BROWSER.to_owned());
        }
        lines.extend([READ_HEALTH, READ_CLIENT].map(str::to_owned));
        lines
    }

    fn read_first_server(self) -> Vec<String> {
        let mut lines = Vec::new();
        if starts_at_iis(self.call_route) {
            lines.extend([self.call_heading(0), READ_IIS.to_owned()]);
        }
        if self.call_route.legs.len() < 2 {
            return lines;
        }
        let from = self.target_of(0);
        let goes_to_sql = self.target_of(1).type_info().has_sql_logins;
        let is_linked = goes_to_sql && from.service.service_type == ServiceType::SqlServer;
        let inputs = if is_linked {
            format!(
                "$instance = {}; $user = {}",
                literal(&sql_address(from)),
                literal(logon_name(&self.stated_user().unwrap_or_default()))
            )
        } else {
            self.ask_for_name(1, "configured")
        };
        lines.push(format!("{}; {inputs}", self.call_heading(1)));
        let parts = [
            (goes_to_sql, DEFINE_QUERY),
            (is_linked, READ_LINKED_SERVER),
            (true, READ_NAME),
            (goes_to_sql, READ_PORT),
        ];
        lines.extend(parts.into_iter().filter(|(is_needed, _)| *is_needed).map(|(_, part)| part.to_owned()));
        lines
    }
}
