//! Words for people, for the things of an estate and for the fixed words that programs read.

use std::collections::BTreeSet;

use callboard_sim::model::assumptions::{AllowedValues, Assumption};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::verb::StoreName;
use callboard_sim::run::Run;

use crate::text::phrases::{duration, host, list, name};

pub(super) fn node(estate: &Estate, node: NodeId) -> String {
    host(&estate.cluster.nodes[node].name)
}

pub(super) fn nodes(estate: &Estate, nodes: NodeSet) -> String {
    list(nodes.iter().map(|one| node(estate, one)), "and")
}

pub(super) fn role(estate: &Estate, role: GroupId) -> String {
    name(&estate.groups[role].name)
}

pub(super) fn resource(estate: &Estate, resource: ResourceId) -> String {
    name(&estate.resources[resource].name)
}

pub(super) fn store(store: StoreName) -> &'static str {
    match store {
        StoreName::Msdb => "msdb",
        StoreName::FileSystem => "the package folder",
    }
}

/// A text with states such as `Online@N1`.
pub(crate) fn states(text: &str) -> String {
    let mut said = String::with_capacity(text.len() + " on ".len());
    for part in text.split_inclusive('@') {
        let is_state = |before: &&str| {
            ["Online", "Offline", "Failed", "Pending"].iter().any(|state| before.ends_with(state))
        };
        match part.strip_suffix('@').filter(is_state) {
            Some(before) => said.extend([before, " on "]),
            None => said.push_str(part),
        }
    }
    said
}

/// Why a client is refused, from its verdict.
pub(super) fn refusal(verdict: &str) -> &str {
    match verdict {
        "denied-double-hop" => "double hop",
        "denied-dcom" => "no DCOM access",
        "denied-permission" => "no rights on the folder",
        "wrong-store" => "SSIS uses another store",
        "missing-package" => "the package is not there",
        "unavailable" => "not reachable",
        other => other,
    }
}

/// A client's verdict as yes, or no with the reason.
pub(crate) fn yes_or_no(verdict: &str) -> String {
    match verdict {
        "allowed" => "yes".to_owned(),
        "unknown" => verdict.to_owned(),
        _ => format!("no ({})", refusal(verdict)),
    }
}

/// What is wrong with a configuration, from its word in `effective`.
pub(super) fn configuration(effective: &str) -> &str {
    match effective {
        "wrong-file" => "it reads another configuration file",
        "wrong-values" => "its configuration file names another server or folder",
        "defaults" => "it can't read its configuration file and uses defaults",
        "default-file" => "the registry names no configuration file",
        other => other,
    }
}

/// A promise, whose text is made of the words of the file.
pub(super) fn promise(text: &str) -> String {
    const WORDS: [(&str, &str); 9] = [
        ("-msdb", " packages in msdb"),
        ("-file-system", " packages in the folder"),
        ("is as-intended", "is online as intended"),
        ("once at rest", "in the end"),
        ("any-one-loss", "losing a node"),
        ("any-two-losses", "losing two nodes"),
        ("any-losses", "losing nodes"),
        ("any-one-fault", "one fault"),
        ("any-two-faults", "two faults"),
    ];
    WORDS
        .iter()
        .fold(states(text.trim_start_matches("promise: ")), |text, (word, plain)| text.replace(word, plain))
}

/// `disk-challenge-wait = 6 s`.
pub(crate) fn assumption(estate: &Estate, assumption: Assumption) -> String {
    let value = match assumption.info().domain {
        AllowedValues::Time(_) => duration(estate.assumptions.time(assumption)),
        AllowedValues::Words(_) => estate.assumptions.text(assumption),
    };
    format!("{} = {value}", assumption.name())
}

/// The last line: nobody may take an answer for live status.
pub(super) fn simulated_from(files: &str) -> String {
    format!("Simulated from {files}; your cluster was not touched.")
}

/// The types of resources that start in a run, in times that the estate doesn't state.
pub(crate) fn assumed_times(estate: &Estate, run: &Run) -> Vec<String> {
    let started = run
        .outages
        .iter()
        .filter(|outage| outage.to.is_some())
        .map(|outage| &estate.resources[outage.resource]);
    let types: BTreeSet<&str> =
        started.filter(|one| one.times_are_assumed).map(|one| one.type_name.as_str()).collect();
    types.into_iter().map(|kind| format!("start and stop times of {}", name(kind))).collect()
}
