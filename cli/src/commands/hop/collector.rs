//! `hop ESTATE --collector`: prints the read-only script that collects the facts about an estate's chains.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use callboard_sim::model::call::{CallAccount, ProcessIdentity, computer_account, short_host_name};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::names::full_name;
use callboard_text::phrases::quote_argument;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::finding::Report;
use callboard_validator::words::accounts::Account;
use callboard_validator::words::names::folded;

use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;

const SCRIPT: &str = include_str!("../../../powershell/collect-chain.ps1");
/// The line of the script that the names of the chain replace.
const PLACEHOLDER: &str = "#CHAIN";

/// The names that the script looks up.
#[derive(Default)]
struct Subjects {
    accounts: BTreeSet<String>,
    /// Each host, with the classes of SPN that callers can ask for.
    hosts: BTreeMap<String, BTreeSet<String>>,
}

pub(super) fn print_script(
    name: &str,
    estate: &Estate,
    report: &Report,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    let graph = &estate.call_graph;
    if graph.calls.is_empty() {
        return Err(Error::NothingFound { name: name.to_owned(), what: "chain of calls from a client" });
    }
    let Subjects { mut accounts, hosts } = Subjects::of(estate);
    // Without a trust, the model drops the domain of `name@domain`. The script is there to find that trust.
    for written in report.sources.iter().take(1).flat_map(|source| principal_names(&source.text)) {
        if accounts.remove(Account::of(&written).name) {
            accounts.insert(written);
        }
    }
    let list = |items: &mut dyn Iterator<Item = &str>| items.map(literal).collect::<Vec<_>>().join(", ");
    let mut chain = vec![
        format!("$ChainFile = {}", literal(&quote_argument(name))),
        format!("$Domain = {}", literal(estate.domain.dns_name.as_deref().unwrap_or_default())),
        format!(
            "$Clients = @({})",
            list(&mut graph.clients.iter().map(|client| short_host_name(&client.computer)))
        ),
        "$Accounts = @(".to_owned(),
    ];
    chain.extend(accounts.iter().map(|account| format!("    {}", literal(account))));
    chain.extend([")".to_owned(), "$Targets = @(".to_owned()]);
    chain.extend(hosts.iter().map(|(host, classes)| {
        format!(
            "    @{{ Host = {}; Classes = {} }}",
            literal(host),
            list(&mut classes.iter().map(String::as_str))
        )
    }));
    chain.push(")".to_owned());
    let script = SCRIPT.replace("#RELEASE#", env!("CARGO_PKG_VERSION"));
    // Notepad of Windows Server 2016 needs these line ends.
    for line in script.replacen(PLACEHOLDER, &chain.join("\n"), 1).lines() {
        write!(io.out, "{line}\r\n")?;
    }
    Ok(Exit::Ok)
}

/// Lists the users and service accounts that an estate writes with the DNS name of their domain.
fn principal_names(estate: &str) -> Vec<String> {
    let estate: toml::Table = estate.parse().unwrap_or_default();
    let mut names = Vec::new();
    for (list, key) in [("client", "user"), ("service", "account"), ("call", "login")] {
        let tables = estate.get(list).and_then(toml::Value::as_array).into_iter().flatten();
        let written = tables.filter_map(|table| table.get(key)?.as_str());
        names.extend(
            written
                .filter(|name| Account::of(name).domain.trim_matches('.').contains('.'))
                .map(str::to_owned),
        );
    }
    names
}

impl Subjects {
    fn of(estate: &Estate) -> Subjects {
        let (graph, mut subjects) = (&estate.call_graph, Subjects::default());
        for client in &graph.clients {
            subjects.add_account(&client.user);
        }
        for call in &graph.calls {
            let service = &graph.services[call.target_service_index];
            let row = service.service_type.properties();
            let own = full_name(&service.host, estate.domain.dns_name.as_deref());
            let classes = [
                Some(&*service.service_class),
                Some("HOST"),
                row.credssp_spn_class,
                row.sql_browser_spn_class,
            ];
            for host in
                [Some(&own), call.target_host.as_ref(), call.cname_target.as_ref()].into_iter().flatten()
            {
                if host.parse::<IpAddr>().is_err() {
                    subjects
                        .hosts
                        .entry(folded(host))
                        .or_default()
                        .extend(classes.iter().flatten().map(|class| (*class).to_owned()));
                }
            }
            let nodes = estate.cluster.nodes.iter().filter(|_| service.role.is_some()).map(|node| &node.name);
            for host in nodes.chain([&service.host]) {
                let suffix = host.split_once('.').map_or(String::new(), |(_, suffix)| format!(r"{suffix}\"));
                subjects.accounts.insert(suffix + &computer_account(host));
            }
            service.identity_per_node.iter().for_each(|identity| subjects.add_account(identity));
            if let Some(CallAccount::WindowsLogin(login)) = &call.calling_account {
                subjects.add_account(login);
            }
        }
        subjects
    }

    fn add_account(&mut self, identity: &ProcessIdentity) {
        if let ProcessIdentity::DomainAccount { name, domain } = identity {
            self.accounts.insert(match domain {
                Some(domain) if !name.contains('\\') => format!(r"{domain}\{name}"),
                _ => name.clone(),
            });
        }
    }
}
