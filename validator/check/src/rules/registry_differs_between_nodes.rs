//! CLU029: the registry settings of a clustered service should be the same on every possible owner.

use std::collections::BTreeMap;

use callboard_sim::model::registry::is_at_or_below;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::keys::{CRYPTO_PROVIDER_KEY, SERVICES_KEY};
use crate::survey::registry::RegistryValue;
use crate::survey::{ResourceType, Survey, folded, keys, same_name};
use crate::words::names::{self, DEFAULT_INSTANCE, strip_prefix_ignore_case};

pub(super) static RULE: Rule = rule! {
    code: "CLU029",
    name: "registry-differs-between-nodes",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the registry settings of a clustered service should be the same on every possible owner",
    grade: Grade::Derived,
    sources: &["wsfc:W-CHK-01", "wsfc:W-CHK-04"],
    page: include_str!("registry_differs_between_nodes.md"),
    harm: HarmDemonstration::None("only the registry settings of SSIS are simulated"),
    checks: &[Check::Estate(check_registry_settings)],
    effect: None,
    implies: [UnsimulatedFailure],
    needs: [("possible-owners", SameRole), ("checkpoint", WholeEstate)],
};

/// The service or SQL Server instance that reads a registry setting. Names are in lower case.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum RegistrySettingConsumer {
    EverySqlInstance,
    SqlInstance(String),
    /// A SQL Server instance that neither the registry exports nor the estate name.
    UnidentifiedSqlInstance,
    Service(String),
}

/// A map from a lowercase registry key and value name to the value on each node that has it.
type ValuesByNode<'a> = BTreeMap<(String, String), BTreeMap<usize, &'a RegistryValue>>;

fn check_registry_settings(survey: &Survey, findings: &mut Findings<'_>) {
    let settings = collect_registry_settings(survey);
    let has_provider: Vec<Option<bool>> = survey
        .nodes
        .iter()
        .map(|node| node.registry.has_key(CRYPTO_PROVIDER_KEY).filter(|_| node.registry_known))
        .collect();
    if settings.is_empty() && !has_provider.contains(&Some(true)) {
        return;
    }
    for (resource, facts) in survey.resources.iter().enumerate() {
        let Some(role) = facts.group else { continue };
        let hosts = &survey.failover_target_nodes(role);
        let is_replicated = |key: &str| {
            survey.checkpoints.iter().any(|checkpoint| {
                checkpoint.resource.is_some_and(|of| survey.shares_group(of, resource))
                    && is_at_or_below(key, &keys::normalize_checkpoint_key(&checkpoint.key.value))
            })
        };
        for read_by in setting_consumers_for_resource(survey, resource, &settings) {
            let of_key = (read_by == RegistrySettingConsumer::EverySqlInstance)
                .then(|| missing_crypto_provider(survey, hosts, &has_provider))
                .flatten();
            let of_values = settings
                .get(&read_by)
                .into_iter()
                .flatten()
                .filter_map(|(_, values)| value_differing_between_nodes(survey, hosts, values));
            let differences: Vec<RegistryDifference<'_>> =
                of_key.map_or_else(|| of_values.collect(), |one| vec![one]);
            for RegistryDifference { key, source_location: place, description: text } in
                differences.into_iter().filter(|one| !is_replicated(one.key))
            {
                let name = &facts.name.value;
                let message = match read_by {
                    RegistrySettingConsumer::UnidentifiedSqlInstance => {
                        format!("{text}, and the exports do not say whether its key belongs to `{name}`")
                    }
                    _ => format!("{text}, and no checkpoint of `{name}` covers it"),
                };
                findings.report(name, place, message).only_for("", key).help(format!(
                    "make `{key}` the same on every possible owner, or add it as a registry checkpoint"
                ));
            }
        }
    }
}

struct RegistryDifference<'a> {
    key: &'a str,
    source_location: Place,
    description: String,
}

fn missing_crypto_provider(
    survey: &Survey,
    hosts: &[usize],
    has_provider: &[Option<bool>],
) -> Option<RegistryDifference<'static>> {
    let first =
        |has| hosts.iter().find(|node| has_provider[**node] == Some(has)).map(|node| &survey.nodes[*node]);
    let (with, without) = (&first(true)?.name, &first(false)?.name);
    let text = format!(
        "the registry key of the encryption provider is on `{}` but not on `{}`",
        with.value, without.value
    );
    Some(RegistryDifference { key: CRYPTO_PROVIDER_KEY, source_location: without.place, description: text })
}

fn value_differing_between_nodes<'a>(
    survey: &Survey,
    hosts: &[usize],
    values: &BTreeMap<usize, &'a RegistryValue>,
) -> Option<RegistryDifference<'a>> {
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
    Some(RegistryDifference {
        key: &value.key,
        source_location: survey.nodes[other].name.place,
        description: format!("the registry value `{name}` {how}"),
    })
}

/// Returns the services or SQL Server instances whose registry settings apply to a resource. If no registry
/// key was matched to the resource's instance, keys of unidentified instances count too.
fn setting_consumers_for_resource(
    survey: &Survey,
    resource: usize,
    settings: &BTreeMap<RegistrySettingConsumer, ValuesByNode<'_>>,
) -> Vec<RegistrySettingConsumer> {
    let document = &survey.document.resource[resource].value;
    match survey.resources[resource].kind {
        ResourceType::SqlServer => {
            let own = RegistrySettingConsumer::SqlInstance(case_folded_instance_name(survey, resource));
            let unidentified =
                (!settings.contains_key(&own)).then_some(RegistrySettingConsumer::UnidentifiedSqlInstance);
            [RegistrySettingConsumer::EverySqlInstance, own].into_iter().chain(unidentified).collect()
        }
        ResourceType::AvailabilityGroup => vec![RegistrySettingConsumer::EverySqlInstance],
        ResourceType::GenericService => document
            .service_name
            .text()
            .map(|name| RegistrySettingConsumer::Service(folded(name)))
            .into_iter()
            .collect(),
        _ => Vec::new(),
    }
}

fn case_folded_instance_name(survey: &Survey, sql: usize) -> String {
    folded(names::parse_instance_name(survey.instance_name(sql).unwrap_or_default()))
}

fn collect_registry_settings(survey: &Survey) -> BTreeMap<RegistrySettingConsumer, ValuesByNode<'_>> {
    let instances = instances_by_key(survey);
    let mut all: BTreeMap<RegistrySettingConsumer, ValuesByNode<'_>> = BTreeMap::new();
    for (node, facts) in survey.nodes.iter().enumerate() {
        for (read_by, value) in facts
            .registry
            .iter()
            .filter_map(|value| Some((consumer_of_registry_value(value, &instances)?, value)))
        {
            all.entry(read_by)
                .or_default()
                .entry((value.key.to_ascii_lowercase(), value.name.to_ascii_lowercase()))
                .or_default()
                .insert(node, value);
        }
    }
    all
}

/// Maps the registry key name or ID of each SQL Server instance to the instance name, all in lower case.
fn instances_by_key(survey: &Survey) -> BTreeMap<String, String> {
    let clustered =
        survey.resources_of_type(ResourceType::SqlServer).map(|sql| case_folded_instance_name(survey, sql));
    let services = survey.nodes.iter().flat_map(|node| &node.services).map(|service| &service.name.value);
    let stand_alone = services
        .filter(|name| {
            strip_prefix_ignore_case(name, "MSSQL$").is_some() || same_name(name, DEFAULT_INSTANCE)
        })
        .map(|name| folded(names::parse_instance_name(name)));
    let mut instances: BTreeMap<String, String> =
        clustered.chain(stand_alone).map(|name| (name.clone(), name)).collect();
    for value in survey.nodes.iter().flat_map(|node| &node.registry) {
        let Some((key, below)) = split_sql_server_key(&value.key) else { continue };
        let stated = if same_name(key, "Instance Names") && same_name(below, "SQL") {
            Some((&*value.data, folded(&value.name)))
        } else if below.is_empty() && value.name.is_empty() {
            Some((key, folded(&value.data)))
        } else if same_name(below, "Cluster") && same_name(&value.name, "ClusterName") {
            let server = survey.sql_servers().iter().find(|(_, name, _)| same_name(name, &value.data));
            server.map(|(sql, ..)| (key, case_folded_instance_name(survey, *sql)))
        } else {
            None
        };
        instances.extend(stated.filter(|(_, name)| !name.is_empty()).map(|(key, name)| (folded(key), name)));
    }
    instances
}

/// Splits a SQL Server registry path into the instance's key, such as `MSSQL15.SALES`, and the path below it.
fn split_sql_server_key(key: &str) -> Option<(&str, &str)> {
    let software = strip_prefix_ignore_case(key, r"SOFTWARE\")?;
    let microsoft = strip_prefix_ignore_case(
        strip_prefix_ignore_case(software, r"Wow6432Node\").unwrap_or(software),
        r"Microsoft\",
    )?;
    // The default instance also has a key of its own beside the others.
    let own_key = is_at_or_below(microsoft, DEFAULT_INSTANCE).then_some(microsoft);
    let rest = strip_prefix_ignore_case(microsoft, r"Microsoft SQL Server\").or(own_key)?;
    Some(rest.split_once('\\').unwrap_or((rest, "")))
}

/// Fixes are tried with only the keys of [`keys::keys_with_settings`], so that list must cover all that count here.
fn consumer_of_registry_value(
    value: &RegistryValue,
    instances: &BTreeMap<String, String>,
) -> Option<RegistrySettingConsumer> {
    if let Some(rest) = strip_prefix_ignore_case(&value.key, SERVICES_KEY) {
        let (service, below) = rest.split_once('\\')?;
        return is_at_or_below(below, "Parameters")
            .then(|| RegistrySettingConsumer::Service(folded(service)));
    }
    let Some((key, below)) = split_sql_server_key(&value.key) else {
        return is_at_or_below(&value.key, CRYPTO_PROVIDER_KEY)
            .then_some(RegistrySettingConsumer::EverySqlInstance);
    };
    let is_setting =
        ["MSSQLServer", "Providers", "SQLServerAgent"].iter().any(|key| is_at_or_below(below, key));
    let is_record = strip_prefix_ignore_case(&value.name, "uptime_").is_some()
        || is_at_or_below(below, r"MSSQLServer\CurrentVersion");
    if !is_setting || is_record {
        return None;
    }
    // By default the instance ID, which follows the dot, is the name of the instance.
    let by_id = || instances.get(&folded(key.split_once('.')?.1));
    Some(
        instances
            .get(&folded(key))
            .or_else(by_id)
            .cloned()
            .map_or(RegistrySettingConsumer::UnidentifiedSqlInstance, RegistrySettingConsumer::SqlInstance),
    )
}
