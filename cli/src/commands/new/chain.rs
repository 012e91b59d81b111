//! The questions about a chain of calls, and the estate that the answers give.

use callboard_sim::model::service_type::{ServiceType, TicketDecryptionAccount};
use callboard_sim::model::version::WindowsVersion;
use clap::ValueEnum;
use clap::builder::{EnumValueParser, PossibleValue, TypedValueParser};

use super::draft::Draft;
use super::invalid;
use super::questions::{Answers, IfUnknown};
use super::replies::{Reply, given_name};
use crate::error::Error;

#[derive(Debug, Default, PartialEq, clap::Args)]
pub(crate) struct ChainAnswers {
    /// What is the DNS name of your domain? `cmd /c echo %USERDNSDOMAIN%` shows it
    #[arg(long, value_name = "corp.example")]
    domain: Option<String>,
    /// Which user gets the error?
    #[arg(long, value_name = r"CORP\anna")]
    user: Option<String>,
    /// On which computer does that user work?
    #[arg(long, value_name = "PC1")]
    client: Option<String>,
    /// Which operating system does that computer run?
    #[arg(long, value_parser = [PossibleValue::new("windows").help("Windows"), PossibleValue::new("linux").help("Linux or macOS")])]
    system: Option<String>,
    /// Which service, if any, is in the middle? For a linked server, it is the first SQL Server
    #[arg(long, value_parser = KindParser, value_name = "KIND")]
    via: Option<ServiceKind>,
    /// On which server is the service in the middle?
    #[arg(long, value_name = "WEB1")]
    via_server: Option<String>,
    /// Under which account does the service in the middle run?
    #[arg(long, value_name = r"CORP\svc-web")]
    via_account: Option<String>,
    /// Which alias, if any, is used to reach the service in the middle?
    #[arg(long, value_name = "shop.corp.example")]
    via_alias: Option<String>,
    /// Which service is at the end?
    #[arg(long, value_parser = KindParser, value_name = "KIND")]
    to: Option<ServiceKind>,
    /// On which server is the service at the end? Add its instance or port, if it has one
    #[arg(long, value_name = r"DB1\SALES,50001")]
    server: Option<String>,
    /// Under which account does the service at the end run?
    #[arg(long, value_name = r"CORP\svc-sql")]
    account: Option<String>,
    /// Which alias or listener, if any, is used to reach the service at the end?
    #[arg(long, value_name = "sales.corp.example")]
    alias: Option<String>,
}

/// A kind of service, with the name that people know it by.
#[derive(Debug, Clone, Copy, PartialEq)]
struct ServiceKind(ServiceType, &'static str);

const SQL_SERVER: ServiceKind = ServiceKind(ServiceType::SqlServer, "SQL Server");

/// Keeps clap from suggesting the catalog to somebody who may mean the SSIS service.
#[derive(Clone)]
struct KindParser;

impl TypedValueParser for KindParser {
    type Value = ServiceKind;

    fn parse_ref(
        &self,
        command: &clap::Command,
        option: Option<&clap::Arg>,
        value: &std::ffi::OsStr,
    ) -> Result<ServiceKind, clap::Error> {
        if value.eq_ignore_ascii_case("ssis") {
            let help = "SSIS has two components: for the service that Management Studio connects to, use \
                        `callboard new cluster --ssis`; for packages that run from SSISDB, write `ssis-catalog`\n";
            return Err(clap::Error::raw(clap::error::ErrorKind::ValueValidation, help));
        }
        EnumValueParser::new().parse_ref(command, option, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(ServiceKind::value_variants().iter().filter_map(ValueEnum::to_possible_value)))
    }
}

impl ValueEnum for ServiceKind {
    fn value_variants<'a>() -> &'a [Self] {
        &[
            SQL_SERVER,
            ServiceKind(ServiceType::Iis, "IIS web site"),
            ServiceKind(ServiceType::AspNetCore, "ASP.NET Core site"),
            ServiceKind(ServiceType::ReportServer, "Report server"),
            ServiceKind(ServiceType::WinRm, "PowerShell remoting"),
            ServiceKind(ServiceType::FileShare, "File share"),
            ServiceKind(ServiceType::SsisCatalog, "SSIS catalog"),
            ServiceKind(ServiceType::AnalysisServices, "Analysis Services"),
            ServiceKind(ServiceType::ReverseProxy, "Reverse proxy"),
            ServiceKind(ServiceType::Ldap, "Active Directory"),
        ]
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.0.properties().name).help(self.1))
    }
}

/// The answers about one service.
struct Service<'a> {
    name: String,
    kind: ServiceType,
    server: Address<'a>,
    account: Option<&'a str>,
    alias: Option<Address<'a>>,
}

impl Answers for ChainAnswers {
    const COMMAND: &str = "chain";

    fn default_of(option: &str) -> Option<&'static str> {
        match option {
            "--domain" | "--server" => None,
            "--user" => Some("any domain user"),
            "--client" => Some("a separate computer"),
            "--system" => Some("Windows"),
            "--to" => Some(SQL_SERVER.1),
            "--account" | "--via-account" => Some("the computer account"),
            _ => Some("none"),
        }
    }

    fn if_unknown(option: &str) -> IfUnknown {
        match option {
            "--system" => IfUnknown::AskAgain("ask the user who gets the error"),
            "--via" => IfUnknown::AskAgain(
                "choose what the user opens first, or type none if that is the server that refuses the logon",
            ),
            "--to" => IfUnknown::AskAgain(
                "choose the service that refuses the logon; \"Login failed\" comes from SQL Server",
            ),
            "--alias" | "--via-alias" => IfUnknown::PassOn,
            _ => IfUnknown::UseDefault,
        }
    }

    fn applies(&self, option: &str) -> bool {
        self.via.is_some() || !option.starts_with("--via-")
    }

    fn to_draft(&self, _: Option<WindowsVersion>) -> Result<Draft, Error> {
        let services = self.services()?;
        let Some(domain) = given_name(self.domain.as_deref()).filter(|domain| domain.contains('.')) else {
            return Err(invalid(
                "--domain",
                "give the DNS name of the domain, such as corp.example; SPNs are made from it",
            ));
        };
        let mut draft = Draft::default();
        let user = given_name(self.user.as_deref());
        let computer = given_name(self.client.as_deref());
        let client = user.and_then(|user| user.rsplit('\\').next()?.split('@').next()).unwrap_or("User");
        draft.summary = format!("a call from {client}");
        draft.table("[directory]").set("domain", domain);
        draft.named("client", client).set("computer", computer.unwrap_or("CLIENT"));
        draft.set_if_given("user", user).set_if_given("system", self.system.as_deref());
        if computer.is_none() {
            draft.assume(
                "the user works on none of these servers, but on a computer that is called CLIENT here",
            );
        }
        if user.is_none() {
            draft.assume("the user has an ordinary domain account, which is called User here");
        }
        let mut caller = client;
        for service in &services {
            service.add_to(&mut draft, caller);
            caller = &service.name;
        }
        for (service, alias) in services.iter().rev().zip([&self.alias, &self.via_alias]) {
            if alias.as_deref().and_then(Reply::recognize) == Some(Reply::DoNotKnow) {
                draft
                    .assume(format!("{} is called by the name of its server, not by an alias", service.name));
            }
        }
        draft.assume("nobody has set up delegation, and only the usual SPNs exist");
        Ok(draft)
    }
}

impl ChainAnswers {
    fn services(&self) -> Result<Vec<Service<'_>>, Error> {
        let Some(server) = given_name(self.server.as_deref()) else {
            return Err(invalid("--server", "name the server at the end of the chain, as in --server DB1"));
        };
        let ServiceKind(kind, title) = self.to.unwrap_or(SQL_SERVER);
        let name = match self.via {
            Some(SQL_SERVER) if kind == ServiceType::SqlServer => "Linked server".to_owned(),
            Some(via) if via.0 == kind => format!("{title} 2"),
            _ => title.to_owned(),
        };
        let last = Service {
            name,
            kind,
            server: Address::parse("--server", server)?,
            account: given_name(self.account.as_deref()),
            alias: given_name(self.alias.as_deref())
                .map(|alias| Address::parse("--alias", alias))
                .transpose()?,
        };
        let account = given_name(self.via_account.as_deref());
        let alias = given_name(self.via_alias.as_deref())
            .map(|alias| Address::parse("--via-alias", alias))
            .transpose()?;
        match (self.via, given_name(self.via_server.as_deref())) {
            (Some(ServiceKind(kind, title)), Some(server)) => {
                let server = Address::parse("--via-server", server)?;
                Ok(vec![Service { name: title.to_owned(), kind, server, account, alias }, last])
            }
            (None, None) if account.is_none() && alias.is_none() => Ok(vec![last]),
            (via, _) => {
                let missing = if via.is_some() { "--via-server" } else { "--via" };
                Err(invalid(missing, "a service in the middle needs both its kind and its server"))
            }
        }
    }
}

impl Service<'_> {
    fn add_to(&self, draft: &mut Draft, caller: &str) {
        let Service { server: own, alias, .. } = self;
        let row = self.kind.properties();
        draft.summary += &format!(" to {} on {}", self.name, own.host);
        draft.named("service", &self.name).set("kind", row.name).set("computer", own.host);
        if row.has_sql_logins || self.kind == ServiceType::AnalysisServices {
            draft.set_if_given("instance", own.path);
        }
        let port = alias.as_ref().and_then(|alias| alias.port).or(own.port);
        draft.set_if_given("port", port.map(i64::from)).set_if_given("account", self.account);
        if self.account.is_none() && row.ticket_decryption_account != TicketDecryptionAccount::Computer {
            draft.assume(format!("{} runs as the computer, not under a domain account", self.name));
        }
        draft
            .table("[[call]]")
            .set("from", caller)
            .set("to", self.name.as_str())
            .set_if_given("host", alias.as_ref().map(|alias| alias.host));
    }
}

/// A server as people write it: in a connection string, a URL, or the path of a share.
struct Address<'a> {
    host: &'a str,
    /// The part after a backslash: an instance or a share.
    path: Option<&'a str>,
    port: Option<u16>,
}

impl Address<'_> {
    fn parse<'a>(option: &'static str, written: &'a str) -> Result<Address<'a>, Error> {
        let rest = written.split_once("://").map_or(written, |(_, rest)| rest);
        let rest = rest.trim().trim_start_matches("tcp:").trim_start_matches('\\');
        let rest = rest.split('/').next().unwrap_or(rest);
        let (rest, port) =
            rest.split_once([',', ':']).map_or((rest, None), |(rest, port)| (rest, Some(port.trim())));
        let port = port.map(str::parse).transpose();
        let port = port.map_err(|_| {
            invalid(option, &format!("`{written}` is not one server; only a port may follow its name"))
        })?;
        let (host, path) = rest.split_once('\\').map_or((rest, None), |(host, path)| (host, Some(path)));
        Ok(Address { host, path, port })
    }
}
