//! CLU029: the registry settings of a clustered service should be the same on every possible owner.

use std::collections::BTreeMap;

use callboard_sim::model::registry::is_at_or_below;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, Harm, Rule};
use crate::source::Place;
use crate::survey::registry::RegistryValue;
use crate::survey::{ResourceType, Survey, folded, keys};
use crate::words::names::after;

pub(super) static RULE: Rule = Rule {
    code: "CLU029",
    name: "registry-differs-between-nodes",
    severity: Severity::Warning,
    summary: "the registry settings of a clustered service should be the same on every possible owner",
    grade: Grade::Derived,
    sources: &["wsfc:W-CHK-01", "wsfc:W-CHK-04"],
    page: include_str!("registry_differs_between_nodes.md"),
    harm: Harm::None("only the registry settings of SSIS are simulated"),
    checks: &[Check::Estate(check)],
};

/// The key of Extensible Key Management. It is made by hand, and it counts even without values.
const PROVIDER: &str = r"SOFTWARE\Microsoft\SQL Server Cryptographic Provider";
const INSTANCES: &str = r"SOFTWARE\Microsoft\Microsoft SQL Server\MSSQL";
const SERVICES: &str = r"SYSTEM\CurrentControlSet\Services\";

/// Who reads a setting; names are folded.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ReadBy {
    EveryInstance,
    Instance(String),
    Service(String),
}

/// Settings by key and name in lower case, with the value of each node that has one.
type Settings<'a> = BTreeMap<(String, String), BTreeMap<usize, &'a RegistryValue>>;

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let settings = settings(survey);
    let has_provider: Vec<Option<bool>> = survey
        .nodes
        .iter()
        .map(|node| node.registry.has_key(PROVIDER).filter(|_| node.registry_known))
        .collect();
    if settings.is_empty() && !has_provider.contains(&Some(true)) {
        return;
    }
    for (resource, facts) in survey.resources.iter().enumerate() {
        let Some(role) = facts.group else { continue };
        let hosts = survey.hosts_of(role);
        let is_replicated = |key: &str| {
            survey.checkpoints.iter().any(|checkpoint| {
                checkpoint.resource.is_some_and(|of| survey.shares_group(of, resource))
                    && is_at_or_below(key, &keys::root_of(&checkpoint.key.value))
            })
        };
        for read_by in readers(survey, resource) {
            let of_key = (read_by == ReadBy::EveryInstance)
                .then(|| missing_provider(survey, hosts, &has_provider))
                .flatten();
            let of_values = settings
                .get(&read_by)
                .into_iter()
                .flatten()
                .filter_map(|(_, values)| other_value(survey, hosts, values));
            let differences: Vec<Difference<'_>> =
                of_key.map_or_else(|| of_values.collect(), |one| vec![one]);
            for Difference { key, place, text } in
                differences.into_iter().filter(|one| !is_replicated(one.key))
            {
                findings
                    .report(
                        &facts.name.value,
                        place,
                        format!("{text}, and no checkpoint of `{}` covers it", facts.name.value),
                    )
                    .help(format!(
                        "make `{key}` the same on every possible owner, or add it as a registry checkpoint"
                    ));
            }
        }
    }
}

struct Difference<'a> {
    key: &'a str,
    place: Place,
    text: String,
}

fn missing_provider(
    survey: &Survey,
    hosts: &[usize],
    has_provider: &[Option<bool>],
) -> Option<Difference<'static>> {
    let first =
        |has| hosts.iter().find(|node| has_provider[**node] == Some(has)).map(|node| &survey.nodes[*node]);
    let (with, without) = (&first(true)?.name, &first(false)?.name);
    let text = format!(
        "the registry key of the encryption provider is on `{}` but not on `{}`",
        with.value, without.value
    );
    Some(Difference { key: PROVIDER, place: without.place, text })
}

fn other_value<'a>(
    survey: &Survey,
    hosts: &[usize],
    values: &BTreeMap<usize, &'a RegistryValue>,
) -> Option<Difference<'a>> {
    let (first, value) = hosts.iter().find_map(|node| Some((*node, *values.get(node)?)))?;
    let differs = |node: &&usize| match values.get(node) {
        Some(other) => !other.data.eq_ignore_ascii_case(&value.data),
        None => survey.nodes[**node].registry.has_key(&value.key).is_some(),
    };
    let other = *hosts.iter().find(differs)?;
    let [here, there] = [first, other].map(|node| &survey.nodes[node].name.value);
    // Text may be a secret: only numbers are shown.
    let is_number = |one: &RegistryValue| !one.is_text && one.data.parse::<u32>().is_ok();
    let how = match values.get(&other) {
        None => format!("is on `{here}` but not on `{there}`"),
        Some(other) if is_number(value) && is_number(other) => {
            format!("is {} on `{here}` but {} on `{there}`", value.data, other.data)
        }
        Some(_) => format!("differs between `{here}` and `{there}`"),
    };
    let name = if value.name.is_empty() { "(Default)" } else { &value.name };
    Some(Difference {
        key: &value.key,
        place: survey.nodes[other].name.place,
        text: format!("the registry value `{name}` {how}"),
    })
}

fn readers(survey: &Survey, resource: usize) -> Vec<ReadBy> {
    let document = &survey.document.resource[resource].value;
    match survey.resources[resource].kind {
        ResourceType::SqlServer => vec![
            ReadBy::EveryInstance,
            ReadBy::Instance(folded(document.instance_name.text().unwrap_or("MSSQLSERVER"))),
        ],
        ResourceType::AvailabilityGroup => vec![ReadBy::EveryInstance],
        ResourceType::GenericService => {
            document.service_name.text().map(|name| ReadBy::Service(folded(name))).into_iter().collect()
        }
        _ => Vec::new(),
    }
}

fn settings(survey: &Survey) -> BTreeMap<ReadBy, Settings<'_>> {
    let mut all: BTreeMap<ReadBy, Settings<'_>> = BTreeMap::new();
    for (node, facts) in survey.nodes.iter().enumerate() {
        for (read_by, value) in facts.registry.iter().filter_map(|value| Some((read_by(value)?, value))) {
            all.entry(read_by)
                .or_default()
                .entry((value.key.to_ascii_lowercase(), value.name.to_ascii_lowercase()))
                .or_default()
                .insert(node, value);
        }
    }
    all
}

fn read_by(value: &RegistryValue) -> Option<ReadBy> {
    if let Some(rest) = after(&value.key, SERVICES) {
        let (service, below) = rest.split_once('\\')?;
        return is_at_or_below(below, "Parameters").then(|| ReadBy::Service(folded(service)));
    }
    let Some(rest) = after(&value.key, INSTANCES) else {
        return is_at_or_below(&value.key, PROVIDER).then_some(ReadBy::EveryInstance);
    };
    // `15.SALES\MSSQLServer`
    let (id, below) = rest.split_once('\\')?;
    let (release, instance) = id.split_once('.')?;
    let is_setting =
        ["MSSQLServer", "Providers", "SQLServerAgent"].iter().any(|key| is_at_or_below(below, key));
    let is_record =
        after(&value.name, "uptime_").is_some() || is_at_or_below(below, r"MSSQLServer\CurrentVersion");
    (!release.is_empty() && is_setting && !is_record).then(|| ReadBy::Instance(folded(instance)))
}
