//! The commands that read a fact about a chain of calls, and change nothing.

use std::net::IpAddr;

use callboard_diagnosis::reference::symptoms::commands::{
    READ_IIS_AUTHENTICATION, READ_IMPERSONATION, TRACE_KERBEROS,
};
use callboard_sim::call_chain::{CallRoute, ServiceEndpoint};
use callboard_sim::model::call::{Call, short_host_name};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::service_type::ServiceType;
use callboard_text::phrases::display_host;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::import::{CheckSite, site_of_check};

use super::cmdlets::{account_argument, account_cmdlet, dsacls, server_option, spn_to_search, sqlcmd};
use super::wording::CallChainDescriber;

const READ_SQL_PORTS: &str = r"Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\*\MSSQLServer\SuperSocketNetLib\Tcp\IPAll' | Format-List PSPath, Tcp*";

pub(super) const READ_SERVICE_ACCOUNTS: &str = "Get-CimInstance Win32_Service | Format-Table Name, StartName";
pub(super) const READ_POOL_ACCOUNTS: &str =
    r"& $env:windir\system32\inetsrv\appcmd list apppool /text:processModel.userName";
/// Lists the URLs that HTTP.sys serves, with their processes: `w3wp.exe` for IIS. Those of Kestrel are not among them.
pub(super) const READ_KERNEL_URLS: &str = "netsh http show servicestate view=requestq";

const CONTROLLER: &str = "a domain controller";

/// Says where a command runs, after a blank; nothing if it runs anywhere.
pub(crate) fn place(run_on: Option<&str>) -> String {
    match run_on {
        None => String::new(),
        Some(CONTROLLER) => format!(" on {CONTROLLER}"),
        Some(computer) => format!(" on {}", display_host(computer)),
    }
}

/// Returns the output of a fact's check which confirms that the fact is the cause.
pub(super) fn confirming_output(fact: ChainFact) -> &'static str {
    use ChainFact::*;
    match fact {
        KdcUpdate => "an old installation date",
        DefaultEncTypes | KdcEncTypes | EncTypes => "a value without RC4 (4) or without AES (24)",
        Ntlm => "a value above 0",
        SpnHolders => "no account, the wrong one, or two",
        OneWay => "Inbound or Outbound",
        TgtDelegation | SelectiveAuthentication | CredentialGuard | HasAesKeys | AccountExpired => "True",
        LockedOut => "LockedOut : True",
        PasswordExpired => "PasswordExpired : True",
        NameSuffixes => "an entry for the server's DNS suffix",
        AccountControl => "that setting",
        Spns => "a missing or misplaced SPN",
        AllowedToDelegateTo => "a list without the target's SPN",
        AllowedToAct | AllowedToAuthenticate | TokenGroupsReadable => "no entry for the caller or its groups",
        MemberOf => "that group membership",
        User | ServiceAccount => "another account",
        Computer => "the server's name",
        Forwardable => "a krbtgt ticket without the forwardable flag",
        ImpersonationLevel => "an impersonation level other than Delegation",
        ForwardsTicket => "no entry that allows delegation",
        AcceptedProtocols | OfferedProtocol => "only that protocol",
        Port | Instance => "another port or instance",
        KernelMode => "useKernelMode : False",
        AppPoolCredentials => "that value of useAppPoolCredentials",
        Host => "another name, or no entry for the server",
        CnameOf => "a second name",
        CallAs => "that way of logging on",
        IncludePortInSpn | Driver => "an SPN in that form",
        AutomaticLogon => "Internet, or no ticket",
        ExecuteAs => "a TSQL step",
    }
}

/// Returns the output of a fact's check which confirms a cause that assumes its default.
pub(super) fn output_of_default(fact: ChainFact) -> &'static str {
    use ChainFact::*;
    match fact {
        ServiceAccount => "that account",
        CnameOf => "no second name",
        Spns => "a list without that SPN",
        AccountControl => "TrustedForDelegation : False",
        TgtDelegation => "False",
        AllowedToDelegateTo | AllowedToAct | AcceptedProtocols | SpnHolders => confirming_output(fact),
        _ => "the assumed value",
    }
}

/// A command, and where to run it.
pub(super) struct Check {
    pub(super) command: String,
    /// `None` stands for any computer with the Active Directory module.
    pub(super) run_on: Option<String>,
}

impl Check {
    fn anywhere(command: String) -> Check {
        Check { command, run_on: None }
    }

    fn on(computer: &str, command: &str) -> Check {
        Check { command: command.to_owned(), run_on: Some(computer.to_owned()) }
    }

    /// Names the computer in a comment, unless `--answer` can tell without it where the output is from.
    pub(super) fn traceable(mut self, route: &CallRoute) -> Check {
        let (Some(computer), Some(site)) = (&self.run_on, site_of_check(&self.command)) else { return self };
        let computer = short_host_name(computer);
        let is = |name: &str| short_host_name(name).eq_ignore_ascii_case(computer);
        let is_clear = match site {
            CheckSite::Anywhere => true,
            CheckSite::Caller => is(&route.client.computer),
            CheckSite::Middle => route.legs.len() == 2,
            CheckSite::Server => route.legs.iter().all(|leg| is(&leg.service.host)),
        };
        if !is_clear && computer.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c)) {
            self.command += &format!(" # on {computer}");
        }
        self
    }

    fn on_controller(command: &str) -> Check {
        Check::on(CONTROLLER, command)
    }

    pub(super) fn newest_update() -> Check {
        Check::on_controller("Get-HotFix | Sort-Object InstalledOn | Select-Object -Last 1")
    }

    pub(super) fn controller_value(key: &str, name: &str) -> Check {
        Check::on_controller(&format!(r"(Get-ItemProperty HKLM:\{key}).{name}"))
    }
}

/// The object that a fact is about, at its place in a chain.
pub(super) struct Subject<'a> {
    pub(super) chain: CallChainDescriber<'a>,
    pub(super) route: &'a CallRoute,
    /// The account or the SPN; empty for other objects.
    pub(super) name: &'a str,
    /// The trusted and the trusting domain; empty for other objects than a trust.
    pub(super) trust: [&'a str; 2],
    /// The call itself, or the one that goes to the service or asks for the SPN; else the first.
    pub(super) hop: usize,
    pub(super) call: &'a Call,
    pub(super) from: Option<ServiceEndpoint<'a>>,
    pub(super) to: ServiceEndpoint<'a>,
}

impl<'a> Subject<'a> {
    pub(super) fn new(chain: CallChainDescriber<'a>, owner: &'a FactOwner) -> Subject<'a> {
        let route = chain.call_route;
        let hop = match owner {
            FactOwner::Service(name) => route.legs.iter().position(|leg| leg.service.name == *name),
            FactOwner::Call(index) => route.legs.iter().position(|leg| leg.call.index_in_file == *index),
            FactOwner::Spn(spn) => chain.outcome.hops.iter().position(|hop| hop.spn.as_ref() == Some(spn)),
            FactOwner::Directory | FactOwner::Trust(_) | FactOwner::Account(_) | FactOwner::Client(_) => None,
        };
        let hop = hop.unwrap_or_default();
        Subject {
            chain,
            route,
            name: if let FactOwner::Account(name) | FactOwner::Spn(name) = owner { name } else { "" },
            trust: if let FactOwner::Trust(ends) = owner { [&ends.trusted, &ends.trusting] } else { [""; 2] },
            hop,
            call: &route.legs[hop].call,
            from: hop.checked_sub(1).map(|before| route.endpoint(before, chain.role_placement)),
            to: route.endpoint(hop, chain.role_placement),
        }
    }

    pub(super) fn host(&self) -> String {
        self.to.called_host(self.call)
    }

    pub(super) fn is_called_by_address(&self) -> bool {
        self.host().parse::<IpAddr>().is_ok()
    }

    pub(super) fn is_from_linux(&self) -> bool {
        self.route.is_called_from_linux(self.hop)
    }

    fn is_iis(&self) -> bool {
        matches!(self.to.service.service_type, ServiceType::Iis | ServiceType::AspNetCore)
    }

    /// Returns the calling SQL Server, if the call goes through one of its linked servers.
    fn linking_server(&self) -> Option<ServiceEndpoint<'a>> {
        self.from.filter(|one| {
            one.service.service_type == ServiceType::SqlServer && self.to.type_info().has_sql_logins
        })
    }

    pub(super) fn on_caller(&self, command: &str) -> Check {
        Check::on(&self.chain.outcome.hops[self.hop].from_computer, command)
    }

    fn on_target(&self, command: &str) -> Check {
        Check::on(short_host_name(self.to.computer), command)
    }

    pub(super) fn read_holders(&self) -> Check {
        let owners = self.route.spn_owners(self.name).1;
        let forest = owners.first().and_then(|owner| self.route.trusts.domain_of_account(owner));
        let scope = forest.map_or_default(|domain| format!(" -T {}", literal(domain)));
        Check::anywhere(format!(
            "setspn{scope} -F -Q {}",
            literal(&spn_to_search(self.name, self.to, self.call))
        ))
    }

    pub(super) fn read_trust(&self, property: &str) -> Check {
        let [trusted, trusting] = self.trust.map(literal);
        Check::anywhere(format!("(Get-ADTrust -Identity {trusted} -Server {trusting}).{property}"))
    }

    pub(super) fn read_tgt_delegation(&self) -> Check {
        let [trusted, trusting] = self.trust.map(literal);
        Check::anywhere(format!(
            "[bool]((Get-ADTrust -Identity {trusting} -Server {trusted}).TrustAttributes -band 0x800)"
        ))
    }

    pub(super) fn read_name_suffixes(&self) -> Check {
        let [trusted, trusting] = self.trust;
        Check::anywhere(format!(
            "netdom trust {} {}",
            literal(trusted),
            literal(&format!("/namesuffixes:{trusting}"))
        ))
    }

    pub(super) fn read_attribute(&self, attribute: &str) -> Check {
        let get = account_cmdlet(self.route, "Get", self.name);
        Check::anywhere(format!("({get} -Properties {attribute}).'{attribute}'"))
    }

    pub(super) fn read_flags(&self) -> Check {
        let get = account_cmdlet(self.route, "Get", self.name);
        Check::anywhere(format!(
            "{get} -Properties TrustedForDelegation, TrustedToAuthForDelegation, AccountNotDelegated"
        ))
    }

    pub(super) fn read_states(&self) -> Check {
        Check::anywhere(format!(
            "{} -Properties LockedOut, PasswordExpired",
            account_cmdlet(self.route, "Get", self.name)
        ))
    }

    pub(super) fn read_expiry(&self) -> Check {
        let date = self.read_attribute("AccountExpirationDate").command;
        Check::anywhere(format!("{date} | ForEach-Object {{ $_ -and $_ -lt (Get-Date) }}"))
    }

    /// The group of read-only domain controllers came with Windows Server 2008, as AES did.
    pub(super) fn read_password_age(&self) -> Check {
        let date = self.read_attribute("PasswordLastSet").command;
        let server = server_option(self.route, self.name);
        Check::anywhere(format!(
            "{date} -lt (Get-ADGroup ((Get-ADDomain{server}).DomainSID.Value + '-521'){server} -Properties whenCreated).whenCreated"
        ))
    }

    pub(super) fn read_spns(&self) -> Check {
        Check::anywhere(format!("setspn -L {}", literal(&account_argument(self.route, self.name))))
    }

    pub(super) fn read_permissions(&self) -> Check {
        Check::anywhere(dsacls(self.route, self.name, &account_cmdlet(self.route, "Get", self.name)))
    }

    /// Shows the latest logons at the server, each with its account, protocol and impersonation level.
    pub(super) fn read_logons(&self) -> Check {
        self.on_target("Get-WinEvent -LogName Security -FilterXPath '*[System[EventID=4624]]' -MaxEvents 5 | Format-List Message")
    }

    pub(super) fn read_credential_guard(&self) -> Check {
        if self.is_from_linux() {
            return self.on_caller("uname");
        }
        self.on_caller(r"(Get-CimInstance Win32_DeviceGuard -Namespace root\Microsoft\Windows\DeviceGuard).SecurityServicesRunning -contains 1")
    }

    pub(super) fn read_browser_policy(&self) -> Check {
        self.on_caller(r"Get-ItemProperty HKLM:\SOFTWARE\Policies\Microsoft\Edge, HKLM:\SOFTWARE\Policies\Google\Chrome -Name AuthNegotiateDelegateAllowlist -ErrorAction Ignore")
    }

    pub(super) fn read_zone(&self) -> Check {
        let address = literal(&format!("http://{}", self.host()));
        self.on_caller(&format!("[Security.Policy.Zone]::CreateFromUrl({address}).SecurityZone"))
    }

    pub(super) fn read_service_account(&self) -> Check {
        self.on_target(if self.is_iis() { READ_POOL_ACCOUNTS } else { READ_SERVICE_ACCOUNTS })
    }

    pub(super) fn read_kernel_mode(&self) -> Check {
        if self.to.may_be_kestrel() { self.on_target(READ_KERNEL_URLS) } else { self.read_authentication() }
    }

    pub(super) fn read_authentication(&self) -> Check {
        if self.is_iis() {
            self.on_target(READ_IIS_AUTHENTICATION)
        } else if self.to.service.service_type == ServiceType::ReportServer {
            self.on_target(r"Get-ChildItem $env:ProgramFiles -Recurse -Filter rsreportserver.config | Select-String RSWindows")
        } else {
            self.read_logons()
        }
    }

    pub(super) fn read_port(&self) -> Check {
        self.on_target(if self.to.type_info().has_sql_logins {
            READ_SQL_PORTS
        } else {
            "Get-NetTCPConnection -State Listen"
        })
    }

    pub(super) fn read_instance(&self) -> Check {
        self.on_target(if self.to.type_info().has_sql_logins { READ_SQL_PORTS } else { "Get-Service" })
    }

    pub(super) fn read_called_name(&self) -> Check {
        match self.linking_server() {
            Some(caller) => self.on_caller(&sqlcmd(caller, "SELECT name, data_source FROM sys.servers")),
            None if self.hop == 0 || self.is_from_linux() => self.read_requested_spn(),
            None => self.on_caller("Get-DnsClientCache"),
        }
    }

    pub(super) fn read_requested_spn(&self) -> Check {
        self.on_caller(if self.is_from_linux() { TRACE_KERBEROS } else { "klist" })
    }

    pub(super) fn read_dns(&self) -> Check {
        let program = if self.is_from_linux() { "getent hosts" } else { "Resolve-DnsName" };
        self.on_caller(&format!("{program} {}", literal(&self.host())))
    }

    pub(super) fn read_impersonation(&self) -> Check {
        if self.from.is_some_and(|caller| caller.service.service_type == ServiceType::Iis) {
            self.on_caller(READ_IMPERSONATION)
        } else if let Some(caller) = self.linking_server() {
            self.on_caller(&sqlcmd(
                caller,
                "SELECT server_id, uses_self_credential, remote_name FROM sys.linked_logins",
            ))
        } else {
            self.read_logons()
        }
    }

    pub(super) fn read_job_steps(&self) -> Check {
        self.on_target(&sqlcmd(self.to, "SELECT step_name, subsystem FROM msdb.dbo.sysjobsteps"))
    }
}
