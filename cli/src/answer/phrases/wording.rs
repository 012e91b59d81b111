//! Turns cluster objects and machine-readable keywords into words for people.

use std::collections::BTreeSet;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::assumptions::{AllowedValues, Assumption};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::{ConfigurationPattern, Subject};
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId, SiteId};
use callboard_sim::model::promise::{Condition, Promise};
use callboard_sim::model::verb::StoreName;
use callboard_sim::run::Run;
use callboard_sim::ssis::EffectiveConfig;
use callboard_sim::states::ResourceState;
use callboard_text::phrases::{display_duration, display_host, join_list, quoted_name};

pub(crate) fn format_node(estate: &Estate, node: NodeId) -> String {
    display_host(&estate.cluster.nodes[node].name)
}

pub(crate) fn format_nodes(estate: &Estate, nodes: NodeSet) -> String {
    join_list(nodes.iter().map(|one| format_node(estate, one)), "and")
}

pub(crate) fn format_role(estate: &Estate, role: GroupId) -> String {
    quoted_name(&estate.groups[role].name)
}

/// Returns the quoted name of an availability group's role.
pub(crate) fn quoted_group_name(estate: &Estate, availability_group: ResourceId) -> String {
    format_role(estate, estate.resources[availability_group].group)
}

pub(crate) fn format_roles<'a>(estate: &Estate, all: impl IntoIterator<Item = &'a GroupId>) -> String {
    join_list(all.into_iter().map(|one| format_role(estate, *one)), "and")
}

pub(crate) fn format_resource(estate: &Estate, resource: ResourceId) -> String {
    quoted_name(&estate.resources[resource].name)
}

pub(crate) fn format_resources<'a>(estate: &Estate, all: impl IntoIterator<Item = &'a ResourceId>) -> String {
    join_list(all.into_iter().map(|one| format_resource(estate, *one)), "and")
}

pub(crate) fn package_store_name(store: StoreName) -> &'static str {
    match store {
        StoreName::Msdb => "msdb",
        StoreName::FileSystem => "the package folder",
    }
}

/// Translates a state or an expectation from the syntax of scenario files, `Online@N1`, to `Online on N1`.
pub(crate) fn spell_out_states(text: &str) -> String {
    let mut result = String::with_capacity(text.len() + " on ".len());
    for part in text.split_inclusive('@') {
        let is_state = |before: &&str| {
            ["Online", "Offline", "Failed", "Pending"].iter().any(|state| before.ends_with(state))
        };
        match part.strip_suffix('@').filter(is_state) {
            Some(before) => result.extend([before, " on "]),
            None => result.push_str(part),
        }
    }
    result
}

/// Translates the verdict of a refused client request into a short reason.
pub(crate) fn describe_refusal(verdict: RequestVerdict) -> &'static str {
    match verdict {
        RequestVerdict::DeniedDoubleHop => "double hop",
        RequestVerdict::DeniedDcom => "no DCOM access",
        RequestVerdict::DeniedLogon => "the logon is refused",
        RequestVerdict::DeniedPermission => "lacks a folder right",
        RequestVerdict::WrongStore => "SSIS uses another store",
        RequestVerdict::MissingPackage => "the package is not there",
        RequestVerdict::Unavailable => "not reachable",
        RequestVerdict::Allowed | RequestVerdict::Unknown => verdict.name(),
    }
}

/// Formats a client's verdict, as a stored result spells it, as "yes", "unknown", or "no" with the reason.
pub(crate) fn format_access_verdict(verdict: &str) -> String {
    match RequestVerdict::known().find(|known| known.name() == verdict) {
        Some(RequestVerdict::Allowed) => "yes".to_owned(),
        Some(refusal) => format!("no ({})", describe_refusal(refusal)),
        None if verdict == RequestVerdict::Unknown.name() => verdict.to_owned(),
        None => format!("no ({verdict})"),
    }
}

/// Describes what is wrong with the configuration that SSIS has loaded.
pub(crate) fn describe_wrong_configuration(effective: EffectiveConfig) -> &'static str {
    match effective {
        EffectiveConfig::WrongFile => "it reads a different configuration file",
        EffectiveConfig::WrongValues => "its configuration file points to a different server or folder",
        EffectiveConfig::Defaults => "it can't read its configuration file and uses defaults",
        EffectiveConfig::DefaultFile => "the registry points to no configuration file",
        EffectiveConfig::AsIntended | EffectiveConfig::Unknown => effective.name(),
    }
}

/// Describes a service that comes online with a wrong configuration, as a clause.
pub(crate) fn describe_misconfigured_start(
    estate: &Estate,
    service: ResourceId,
    on: NodeId,
    effective: EffectiveConfig,
) -> String {
    format!(
        "{} comes online on {} with the wrong configuration: {}",
        format_resource(estate, service),
        format_node(estate, on),
        describe_wrong_configuration(effective)
    )
}

/// Describes a `[[promise]]` of the estate in plain words.
pub(crate) fn describe_promise(estate: &Estate, promise: &Promise) -> String {
    let condition = |condition: &Condition| match condition {
        Condition::Can { client, request } => {
            format!(
                "{} can {}",
                estate.clients[*client].name,
                super::actions::describe_request(estate, *request)
            )
        }
        Condition::Is(expected) => match expected.subject {
            Subject::Resource(service)
                if estate.intended_config(service).is_some()
                    && expected.pattern.state == ResourceState::Online.name()
                    && expected.pattern.node.is_none()
                    && expected.pattern.configuration == ConfigurationPattern::AsIntended =>
            {
                format!("{} is online as intended", estate.resources[service].name)
            }
            _ => spell_out_states(&expected.text),
        },
    };
    let after = match (promise.after.only_losses, promise.after.most) {
        (true, Some(1)) => "losing a node",
        (true, Some(2)) => "losing two nodes",
        (true, None) => "losing nodes",
        _ if promise.after.is_site_loss => "losing a site",
        (false, Some(1)) => "one fault",
        (false, Some(2)) => "two faults",
        (false, None) => "any faults",
        _ => promise.after.word,
    };
    let limit = promise.within.map_or("eventually".to_owned(), |within| format!("within {within}"));
    format!(
        "{} {limit} after {after}",
        promise.conditions.iter().map(condition).collect::<Vec<_>>().join(" and ")
    )
}

/// Formats an assumption with its value, such as `disk-challenge-wait = 6 s`.
pub(crate) fn format_assumption(estate: &Estate, assumption: Assumption) -> String {
    let value = match assumption.info().domain {
        AllowedValues::Time(_) => display_duration(estate.assumptions.time(assumption)),
        AllowedValues::Words(_) => estate.assumptions.text(assumption),
    };
    format!("{} = {value}", assumption.name())
}

/// Returns the closing line that says that a result is simulated, so that nobody takes it for the live status
/// of a cluster.
pub(crate) fn simulation_disclaimer(files: &str) -> String {
    format!("Simulated from {files}; your cluster was not touched.")
}

/// Lists the resource types that restart during a run and whose start and stop times are assumed.
pub(crate) fn describe_assumed_times(estate: &Estate, run: &Run) -> Vec<String> {
    let started = run
        .outages
        .iter()
        .filter(|outage| outage.to.is_some())
        .map(|outage| &estate.resources[outage.resource]);
    let types: BTreeSet<&str> =
        started.filter(|one| one.times_are_assumed).map(|one| one.type_name.as_str()).collect();
    types.into_iter().map(|kind| format!("start and stop times of {}", quoted_name(kind))).collect()
}

/// Names a site, or a subnet in its place, with its kind.
pub(crate) fn format_site(estate: &Estate, site: SiteId) -> String {
    let site = &estate.cluster.sites[site];
    format!("{} {}", site.noun(), quoted_name(&site.name))
}
