//! Reads the report of SQLCHECK, from Microsoft's SQL Server networking tools.

use std::collections::BTreeMap;

use callboard_check::words::names::{folded, same_name};

use super::sqlcheck_findings::read_findings;
use super::table::Table;
use crate::chain::facts::{
    Account, Computer, CredentialGuard, Domain, Facts, Lookup, SqlAlias, SqlPorts, WindowsService,
};
use crate::read::directory::dns_domain;

const INSTANCE_HEADING: &str = "Details for SQL Server Instance:";
const ENCRYPTION_TYPES: [(&str, u32); 5] =
    [("DES_CBC_CRC", 0x01), ("DES_CBC_MD5", 0x02), ("RC4", 0x04), ("AES128", 0x08), ("AES256", 0x10)];

type Lines<'a> = &'a [&'a str];

pub(super) fn parse(text: &str) -> Result<Facts, String> {
    let mut lines: Vec<&str> = text.lines().collect();
    if !text.contains("End of Report") {
        lines.truncate(lines.iter().rposition(|line| line.trim().is_empty()).unwrap_or(0));
    }
    let name = value(&lines, "NETBIOS Name:")
        .ok_or("the report of SQLCHECK lacks its part \"Computer Information\"")?;
    let domain = value(&lines, "Domain Name:").unwrap_or_default().to_lowercase();
    let mut facts = Facts {
        computer: Computer { name: name.to_owned(), domain: domain.clone(), ..Computer::default() },
        services: table_after(&lines, "Services of Interest:").map(|table| services(&table)),
        sql_aliases: table_after(&lines, "SQL Aliases:").map_or_default(|table| aliases(&table)),
        ..Facts::default()
    };
    let forest = value(&lines, "Forest Domain:").unwrap_or(&domain).to_lowercase();
    facts.domains.extend((!domain.is_empty()).then(|| Domain {
        name: domain,
        netbios_name: String::new(),
        forest,
    }));
    let is_guarded = |line: &&str| line.contains("Credential Guard is enabled");
    facts
        .credential_guard
        .extend(lines.iter().any(is_guarded).then_some(CredentialGuard { is_running: true }));
    read_accounts(&lines, &mut facts);
    read_instances(&lines, &mut facts);
    read_duplicates(&lines, &mut facts);
    facts.measurements = read_findings(&lines, name);
    facts.is_whole_sqlcheck = text.contains("End of Report");
    if facts.services.is_none()
        && lines.iter().any(|line| line.trim() == "Services of Interest:")
        && text.contains("End of Report")
    {
        return Err(
            "the tables of SQLCHECK have lost their layout; import the file that it wrote, not a pasted copy"
                .to_owned(),
        );
    }
    Ok(facts)
}

pub(super) fn value<'a>(lines: &[&'a str], label: &str) -> Option<&'a str> {
    lines
        .iter()
        .find_map(|line| line.trim_start().strip_prefix(label))
        .map(str::trim)
        .filter(|text| !text.is_empty())
}

/// Finds the table below a title. Its cells can be cut only if the headings still stand above their dashes.
fn table_after(lines: Lines<'_>, title: &str) -> Option<Table> {
    let below = &lines[lines.iter().position(|line| line.trim_start().starts_with(title))? + 1..];
    let table = &below[below.iter().position(|line| !line.trim().is_empty())?..];
    let is_aligned =
        |(above, dashes): (&[u8], &[u8])| dashes[0] == b'-' || dashes[1] != b'-' || above[0] == b' ';
    let (heading, dashes) = (table[0].as_bytes(), table.get(1)?.as_bytes());
    let is_intact =
        table[1].trim().contains("  ") && heading.windows(2).zip(dashes.windows(2)).all(is_aligned);
    Table::parse(table).filter(|_| is_intact)
}

fn services(table: &Table) -> Vec<WindowsService> {
    let service = |row: &Vec<String>| {
        let (name, instance) = (table.cell(row, "name"), table.cell(row, "instance"));
        let name = if instance.is_empty() { name.to_owned() } else { format!("{name}${instance}") };
        WindowsService { name, account: table.cell(row, "service account").to_owned() }
    };
    table.rows.iter().map(service).collect()
}

fn aliases(table: &Table) -> Vec<SqlAlias> {
    let alias = |row: &Vec<String>| {
        let library =
            if folded(table.cell(row, "protocol")).contains("tcp") { "DBMSSOCN" } else { "DBNMPNTW" };
        let target = format!("{library},{},{}", table.cell(row, "server name"), table.cell(row, "port"));
        SqlAlias { name: table.cell(row, "alias name").to_owned(), target }
    };
    table.rows.iter().map(alias).collect()
}

/// Reads a table of accounts and SPNs into the SPNs of each account.
fn spns_by_account(table: &Table) -> BTreeMap<String, Vec<String>> {
    let mut spns: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for row in &table.rows {
        spns.entry(folded(table.cell(row, "account"))).or_default().push(table.cell(row, "spn").to_owned());
    }
    spns
}

fn read_accounts(lines: Lines<'_>, facts: &mut Facts) {
    let Some(table) = table_after(lines, "Domain Service Account Properties:") else { return };
    let registered = table_after(lines, "The following Service Principal Names were found:");
    let spns = registered.as_ref().map(spns_by_account);
    let lists = table_after(lines, "The following constrained delegation").as_ref().map(spns_by_account);
    for row in &table.rows {
        let (name, domain) = (table.cell(row, "account"), table.cell(row, "domain"));
        let types = table.cell(row, "kerberos encryption");
        let types: u32 =
            ENCRYPTION_TYPES.iter().filter(|(word, _)| types.contains(word)).map(|(_, bit)| bit).sum();
        let control = table.cell(row, "uac").split(' ').next().and_then(|bits| bits.parse().ok());
        // The report has a row for an account that it could not find, too.
        if control.is_none() {
            continue;
        }
        facts.accounts.push(Account {
            name: format!(r"{}\{name}", dns_domain(domain).unwrap_or_else(|| domain.to_owned())),
            control,
            spns: spns.as_ref().map(|spns| spns.get(&folded(name)).cloned().unwrap_or_default()),
            delegates_to: match same_name(table.cell(row, "const. del."), "False") {
                true => Some(Vec::new()),
                false => lists.as_ref().and_then(|lists| lists.get(&folded(name)).cloned()),
            },
            // The report says RC4 also if the attribute is not set.
            encryption_types: Some(types).filter(|types| ![0, 0x04].contains(types)),
            ..Account::default()
        });
    }
    let Some(registered) = registered else { return };
    let mut holders: BTreeMap<String, usize> = BTreeMap::new();
    for row in &registered.rows {
        *holders.entry(folded(registered.cell(row, "spn"))).or_default() += 1;
    }
    let duplicates =
        registered.rows.iter().filter(|row| same_name(registered.cell(row, "has duplicates"), "True"));
    let duplicates =
        duplicates.map(|row| registered.cell(row, "spn")).filter(|spn| holders[&folded(spn)] == 1);
    facts.spns_of_others.extend(duplicates.map(str::to_owned));
}

fn read_instances(lines: Lines<'_>, facts: &mut Facts) {
    for part in lines.chunk_by(|_, next| !next.trim_start().starts_with(INSTANCE_HEADING)).skip(1) {
        let Some(instance) = value(part, INSTANCE_HEADING).and_then(|rest| rest.split(' ').next()) else {
            continue;
        };
        let Some(tcp) = value(part, "TCP Enabled:") else { continue };
        let ports = value(part, "TCP Port(s):").or_else(|| value(part, "Dynamic TCP Port(s):"));
        facts.sql_ports.push(SqlPorts {
            instance: instance.to_owned(),
            tcp_enabled: !same_name(tcp, "False"),
            ports: ports.unwrap_or_default().to_owned(),
        });
        let start = part.iter().position(|line| line.trim_start().starts_with("Suggested SPN"));
        let Some(table) = start.and_then(|start| Table::parse(&part[start..])) else { continue };
        read_suggested_spns(&table, facts);
    }
}

/// Reads who has the SPNs that an instance needs. `Exists` is about its own account, and `Status` names any other.
fn read_suggested_spns(table: &Table, facts: &mut Facts) {
    let spn_of = |row: &Vec<String>| table.cell(row, "suggested spn").to_owned();
    for rows in table
        .rows
        .chunk_by(|one, next| spn_of(next).is_empty() || spn_of(next) == spn_of(one))
        .take(super::MAX_OBJECTS)
    {
        let spn = spn_of(&rows[0]);
        let status = folded(table.cell(&rows[0], "status"));
        let mut accounts = listed_holders(facts, &spn);
        let named: Vec<String> = rows.iter().filter_map(|row| holder_in(table.cell(row, "status"))).collect();
        if !named.is_empty() {
            facts.spns_of_others.retain(|other| !same_name(other, &spn));
        }
        accounts.extend(named);
        let is_held = same_name(table.cell(&rows[0], "exists"), "True") || status.contains("wrong account");
        let has_stranger = facts.spns_of_others.iter().any(|other| same_name(other, &spn));
        if has_stranger {
            continue;
        }
        if is_held && accounts.is_empty() || status.contains("duplicate") && accounts.len() < 2 {
            facts.spns_of_others.push(spn);
        } else if !accounts.is_empty() || status.contains("does not exist") {
            facts.lookups.push(Lookup::Holders { spn, accounts });
        }
    }
}

/// Reads the account in a status such as `SPN is on the wrong account: svc-old, CN=Old,DC=corp,DC=example`.
fn holder_in(status: &str) -> Option<String> {
    let (_, holder) = status
        .split_once(": ")
        .filter(|(what, _)| ["account", "duplicate"].iter().any(|word| folded(what).contains(word)))?;
    parse_holder(holder)
}

/// Reads the lines `Duplicate SPN ... on account ...`, of which there is one for each other holder.
fn read_duplicates(lines: Lines<'_>, facts: &mut Facts) {
    let pairs =
        lines.iter().filter_map(|line| line.split_once(": Duplicate SPN ")?.1.split_once(" on account "));
    let mut holders: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (spn, holder) in pairs.take(super::MAX_OBJECTS) {
        holders.entry(spn.trim()).or_default().extend(parse_holder(holder));
    }
    for (spn, others) in holders.into_iter().filter(|(_, others)| !others.is_empty()) {
        facts.spns_of_others.retain(|other| !same_name(other, spn));
        let accounts = [listed_holders(facts, spn), others].concat();
        facts.lookups.push(Lookup::Holders { spn: spn.to_owned(), accounts });
    }
}

fn listed_holders(facts: &Facts, spn: &str) -> Vec<String> {
    let has_it = |account: &&Account| account.spns.iter().flatten().any(|own| same_name(own, spn));
    facts.accounts.iter().filter(has_it).map(|account| account.name.clone()).collect()
}

fn parse_holder(holder: &str) -> Option<String> {
    let (name, path) = holder.split_once(", ").unwrap_or((holder, ""));
    let name = Some(name.trim()).filter(|name| !name.is_empty() && !name.contains('='))?;
    Some(dns_domain(path).map_or_else(|| name.to_owned(), |domain| format!(r"{domain}\{name}")))
}
