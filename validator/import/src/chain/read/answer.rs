//! Reads what the questions of `hop --error` print: lines of the form `name: value` between two marks.

use std::collections::BTreeMap;

use callboard_check::words::names::same_name;

use super::pasted::{parse_port, restore, split_field, unquoted_lines};
use super::{is_auth_scheme, is_collected, is_klist};
use crate::chain::facts::{
    Account, BrowserPolicy, CallFacts, CredentialGuard, Domain, Facts, Gap, LoginMapping, SpnSearch, Zone,
};
use crate::read::directory::common_name;

const MARK: &str = "callboard-answer";

/// The questions of `hop --error`, in the order in which they are asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChainQuestion {
    /// The accounts and SPNs in Active Directory.
    Directory,
    /// The protocol of the first call, and the settings of the client.
    Protocol,
    /// The names, ports and login mapping that the first server uses.
    Names,
}

impl ChainQuestion {
    /// All questions, in order.
    pub const ALL: [Self; 3] = [Self::Directory, Self::Protocol, Self::Names];

    /// Returns the word by which the output names its question.
    pub fn name(self) -> &'static str {
        match self {
            Self::Directory => "directory",
            Self::Protocol => "protocol",
            Self::Names => "names",
        }
    }

    /// Lists the questions that a text answers, in the order in which they are asked.
    pub fn all_answered_by(text: &str) -> Vec<Self> {
        let outputs = find_outputs(text);
        if !outputs.is_empty() {
            outputs.into_keys().collect()
        } else if is_collected(text) {
            vec![Self::Directory]
        } else {
            Vec::from_iter(
                (is_klist(text)
                    || text.contains("klist: No credentials cache found")
                    || is_auth_scheme(text))
                .then_some(Self::Protocol),
            )
        }
    }

    /// Lists the hosts whose SPNs the answer about the directory in a text has searched for.
    pub fn searched_hosts(text: &str) -> Vec<String> {
        let searches = parse(text).into_iter().flatten().flat_map(|facts| facts.spn_searches);
        searches
            .flat_map(|search| search.starts)
            .filter_map(|spn| Some(spn.split_once('/')?.1.to_owned()))
            .collect()
    }
}

type Field<'a> = (&'a str, &'a str);

fn question_started_by(line: &str) -> Option<ChainQuestion> {
    ChainQuestion::ALL.into_iter().find(|one| split_field(line) == Some((MARK, one.name())))
}

/// Returns the last output of each question, because a console also has the blocks and earlier attempts.
pub(super) fn find_outputs(text: &str) -> BTreeMap<ChainQuestion, Vec<&str>> {
    let mut outputs = BTreeMap::new();
    if text.contains(MARK) {
        let lines: Vec<&str> = unquoted_lines(text).collect();
        for output in lines.chunk_by(|_, next| question_started_by(next).is_none()) {
            outputs.extend(question_started_by(output[0]).map(|question| (question, output[1..].to_vec())));
        }
    }
    outputs
}

fn values<'a>(fields: &[Field<'a>], wanted: &str) -> Vec<&'a str> {
    fields.iter().filter(|(name, _)| same_name(name, wanted)).map(|(_, value)| *value).collect()
}

fn texts(fields: &[Field<'_>], wanted: &str) -> Vec<String> {
    values(fields, wanted).into_iter().filter(|value| !value.is_empty()).map(str::to_owned).collect()
}

fn value<T: std::str::FromStr>(fields: &[Field<'_>], wanted: &str) -> Option<T> {
    texts(fields, wanted).first()?.parse().ok()
}

fn switch(fields: &[Field<'_>], wanted: &str) -> Option<bool> {
    value::<String>(fields, wanted)?.to_lowercase().parse().ok()
}

/// Cuts the fields into sections that each begin with a field of this name.
fn sections<'a, 'b>(fields: &'a [Field<'b>], first: &str) -> Vec<&'a [Field<'b>]> {
    fields.chunk_by(|_, next| next.0 != first).filter(|section| section[0].0 == first).collect()
}

pub(super) fn parse(text: &str) -> Result<Vec<Facts>, String> {
    find_outputs(text).into_iter().map(|(question, lines)| parse_output(question, &lines)).collect()
}

fn parse_output(question: ChainQuestion, lines: &[&str]) -> Result<Facts, String> {
    // What is absent from half an output must not count as absent from the directory.
    let end = lines.iter().position(|line| split_field(line) == Some((MARK, "end"))).ok_or(
"its last line, `callboard-answer: end`, is missing: the block failed, or its output was not copied in full")?;
    let restored = restore(question, &lines[..end])?;
    let fields = &Vec::from_iter(restored.iter().filter_map(|line| split_field(line)));
    let mut facts = Facts {
        calls: sections(fields, "call").into_iter().filter_map(read_call).collect(),
        health: restored.clone(),
        ..Facts::default()
    };
    facts.computer.name = value(fields, "computer").unwrap_or_default();
    match question {
        ChainQuestion::Directory => read_directory(fields, &mut facts),
        ChainQuestion::Protocol => {
            read_client(fields, &mut facts);
            // The output of klist can arrive after the last mark.
            let later = lines[end..].iter().map(ToString::to_string);
            facts.tickets = restored.iter().cloned().chain(later).collect();
        }
        ChainQuestion::Names => {}
    }
    Ok(facts)
}

fn read_directory(fields: &[Field<'_>], facts: &mut Facts) {
    let domain: String = value(fields, "domain").unwrap_or_default();
    let protected = values(fields, "protected");
    let now: Option<u64> = value(fields, "now");
    let gap = |subject: &str, reason: String| Gap {
        part: "accounts".to_owned(),
        subject: subject.to_owned(),
        reason,
    };
    let mut missing = values(fields, "asked");
    let mut is_all_readable = true;
    for entry in sections(fields, "account") {
        let name = entry[0].1;
        missing.retain(|asked| !same_name(asked.trim_end_matches('$'), name.trim_end_matches('$')));
        let Some(control) = value(entry, "userAccountControl") else {
            facts.not_read.push(gap(name, "you may not read its attributes".to_owned()));
            is_all_readable = false;
            continue;
        };
        let mut groups: Vec<String> = values(entry, "memberOf").into_iter().filter_map(common_name).collect();
        groups.extend(protected.contains(&name).then(|| "Protected Users".to_owned()));
        groups.sort();
        groups.dedup();
        let accepts_delegation = !values(entry, "msDS-AllowedToActOnBehalfOfOtherIdentity").is_empty();
        if accepts_delegation {
            facts
                .not_read
                .push(gap(name, "its list for resource-based delegation needs `hop --collector`".to_owned()));
        }
        facts.accounts.push(Account {
            name: format!(r"{domain}\{name}"),
            class: texts(entry, "objectClass").pop().unwrap_or_default(),
            control: Some(control),
            spns: Some(texts(entry, "servicePrincipalName")),
            delegates_to: Some(texts(entry, "msDS-AllowedToDelegateTo")),
            accepts_delegation_from: (!accepts_delegation).then(Vec::new),
            groups: Some(groups),
            encryption_types: Some(value(entry, "msDS-SupportedEncryptionTypes").unwrap_or(0)),
            computed_control: value(entry, "msDS-User-Account-Control-Computed"),
            is_expired: value::<u64>(entry, "accountExpires")
                .zip(now)
                .map(|(end, now)| end != 0 && end < now),
            ..Account::default()
        });
    }
    facts.not_read.extend(missing.into_iter().map(|name| gap(name, format!("{domain}{}", Facts::NOT_FOUND))));
    if is_all_readable {
        facts.spn_searches.push(SpnSearch { forest: domain.clone(), starts: texts(fields, "searched") });
    }
    facts.computer.domain.clone_from(&domain);
    facts.domains.push(Domain { name: domain.clone(), netbios_name: String::new(), forest: domain });
}

fn read_client(fields: &[Field<'_>], facts: &mut Facts) {
    facts.computer.user = value(fields, "user").unwrap_or_default();
    facts
        .credential_guard
        .extend(switch(fields, "credential-guard").map(|is_running| CredentialGuard { is_running }));
    let policy = |line: &str| {
        let [browser, name, value] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { return None };
        Some(BrowserPolicy { browser: browser.to_owned(), name: name.to_owned(), value: value.to_owned() })
    };
    facts.browser_policies = Some(values(fields, "policy").into_iter().filter_map(policy).collect());
    let zones = values(fields, "zone").into_iter().filter_map(|line| line.split_once(' '));
    facts.zones.extend(zones.map(|(host, zone)| Zone { host: host.to_owned(), zone: zone.to_owned() }));
}

fn read_call(fields: &[Field<'_>]) -> Option<CallFacts> {
    let typed: String = value(fields, "typed").unwrap_or_default();
    let mapping = match (switch(fields, "uses-self"), value(fields, "remote-login")) {
        (None, _) => None,
        (Some(true), _) => Some(LoginMapping::Caller),
        (Some(false), Some(login)) => Some(LoginMapping::RemoteLogin(login)),
        (Some(false), None) => Some(LoginMapping::Missing),
    };
    Some(CallFacts {
        index: value::<usize>(fields, "call")?.checked_sub(1)?,
        // Without a name, the linked server was not found.
        mapping: mapping.filter(|_| !typed.is_empty()),
        typed,
        canonical_host: value(fields, "dns"),
        port: values(fields, "port").into_iter().find_map(parse_port),
        scheme: value::<String>(fields, "auth-scheme").map(|scheme| scheme.to_lowercase()),
        providers: texts(fields, "provider"),
        use_kernel_mode: switch(fields, "kernel-mode"),
        use_app_pool_credentials: switch(fields, "pool-credentials"),
    })
}
