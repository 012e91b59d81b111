//! Lists the facts that an answer depends on but the estate does not state, each with the way to find it out.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::quorum;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeSet, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::record_text::object_name;
use callboard_sim::ssis::MissingInformation;
use callboard_sim::verdict::UnknownSetting;
use callboard_sim::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use callboard_sim::world::World;
use callboard_validator::change::PROPERTIES;
use callboard_validator::keys::{ExportSource, source_of_unknown_fact};

use super::availability::QUERY_REPLICA_STATES_ADVICE;
use super::fetch::{self, Source};
use super::parts::Topic;
use super::wording::{format_node, format_nodes, format_resource};
use super::{Answer, Unknown};
use crate::json::parts::CommandV1;
use crate::text::phrases::{join_list, quoted_name};

const MAX_NAMED_PROPERTIES: usize = 3;

pub(super) fn witness_site() -> Unknown {
    const COMMAND: &str = "(Get-ClusterQuorum).QuorumResource | Get-ClusterParameter SharePath";
    const SUBJECT: &str =
        "where the witness share stands. If it is in the lost site, the cluster loses its vote too";
    let text = format!(
        "{SUBJECT}; state `share-path` of the witness, and `site` in a `[[share]]` with that `path`. For the \
         path, run this on any node: {COMMAND}"
    );
    let how = "state `share-path` of the witness, and its `site` in a `[[share]]`; any node shows the path";
    Unknown::from(text).read_by(Source::Command(how, CommandV1::on_server(COMMAND)), SUBJECT)
}

/// Returns a missing fact that a command shows.
pub(super) fn read_on_any_node(subject: &str, command: &str) -> Unknown {
    let source = Source::Command("run this on any node", CommandV1::on_server(command));
    Unknown::from(format!("{subject}. Run this on any node: {command}")).read_by(source, subject)
}

pub(super) fn describe_unknown_configuration(
    estate: &Estate,
    service: ResourceId,
    gap: MissingInformation,
) -> Unknown {
    let (source, nodes, by_hand) = match gap {
        MissingInformation::File(file) => (
            ExportSource::SsisSettings,
            NodeSet::EMPTY,
            format!("add a copy of {} to the estate as `file`", quoted_name(&estate.files[file].path)),
        ),
        MissingInformation::Registry(id) => (
            ExportSource::SsisSettings,
            NodeSet::of(id),
            format!("add the registry export of {} as `registry`", format_node(estate, id)),
        ),
        MissingInformation::Checkpoints => (
            ExportSource::Checkpoints,
            NodeSet::EMPTY,
            "add what `Get-ClusterCheckpoint` shows as `[[checkpoint]]`".to_owned(),
        ),
    };
    let to_do = format!("{by_hand}, or {}", how_to_read(estate, source, nodes));
    let service = format_resource(estate, service);
    let subject = format!("which configuration {service} reads");
    Unknown::about(Topic::Configuration, [service], format!("{subject}; {to_do}"))
        .read_by(Source::Collector, subject)
}

/// Adds to an answer one line per missing estate key, with the way to find its value. The most influential
/// come first.
pub(crate) fn list_missing_facts(answer: &mut Answer, estate: &Estate, facts: &[UnknownSetting]) {
    let mut by_key: BTreeMap<_, (Option<ExportSource>, Vec<&UnknownFact>)> = BTreeMap::new();
    for UnknownSetting { object_and_key: fact, influence } in facts {
        let source = source_of_unknown_fact(estate, fact);
        let key = (*influence, fact.key, source.map(ExportSource::command));
        by_key.entry(key).or_insert((source, Vec::new())).1.push(fact);
    }
    // The keys of one export share their subject, so that it is said once.
    let mut facts_by_source: BTreeMap<_, Vec<&UnknownFact>> = BTreeMap::new();
    for ((influence, ..), (source, facts)) in &by_key {
        facts_by_source.entry((*influence, *source)).or_default().extend(facts);
    }
    answer.unknown.extend(by_key.into_iter().map(|((influence, key, _), (source, facts))| {
        let nodes =
            facts.iter().filter_map(|fact| if let Object::Node(node) = fact.of { Some(node) } else { None });
        let to_do = match source {
            _ if key == SYNCHRONIZATION_STATE_KEY => QUERY_REPLICA_STATES_ADVICE.to_owned(),
            Some(source) => how_to_read(estate, source, nodes.collect()),
            None => "state it in the estate".to_owned(),
        };
        let objects = join_list(facts.iter().map(|fact| object_label(estate, fact)), "and");
        let unknown = Unknown::weighing(influence, format!("`{key}` of {objects}; {to_do}"));
        let export = if key == SYNCHRONIZATION_STATE_KEY { Some(ExportSource::Replicas) } else { source };
        let Some(export) = export else { return unknown };
        let subject = describe_export(estate, export, &facts_by_source[&(influence, source)]);
        unknown.read_by(Source::of_export(export), subject)
    }));
}

/// Returns the name that Windows has for the property behind a key.
fn property_name(key: &str) -> Option<String> {
    PROPERTIES.iter().find(|property| property.key == key).map(|property| property.name.to_owned())
}

/// Says in the user's words what an export would tell about some objects.
fn describe_export(estate: &Estate, export: ExportSource, facts: &[&UnknownFact]) -> String {
    let mut seen = BTreeSet::new();
    let named = facts.iter().map(|fact| &fact.of).filter(|object| **object != Object::Cluster);
    let mut names: Vec<String> = named.map(|object| quoted_name(&object_name(estate, *object))).collect();
    names.retain(|name| seen.insert(name.clone()));
    let properties: Option<BTreeSet<String>> = facts.iter().map(|fact| property_name(fact.key)).collect();
    if let Some(properties) = properties.filter(|all| all.len() <= MAX_NAMED_PROPERTIES) {
        let objects = if names.is_empty() { "the cluster".to_owned() } else { fetch::name_objects(names) };
        format!("{} of {objects}", join_list(properties, "and"))
    } else if names.is_empty() {
        fetch::contents_for_cluster(export).to_owned()
    } else {
        format!("{} of {}", fetch::contents(export), fetch::name_objects(names))
    }
}

/// Says that the answer covers only availability groups, if the estate was read from SQL Server.
pub(super) fn describe_other_roles(estate: &Estate) -> Option<String> {
    let sentence = "callboard knows no other roles of this cluster: SQL Server shows only availability groups, \
                    and not whether a node is paused.";
    estate.has_only_availability_groups.then(|| sentence.to_owned())
}

/// Says which node had lost its vote when the estate was read, if `start` follows that.
pub(super) fn describe_stated_vote(estate: &Estate, start: &World) -> Option<String> {
    let mut stated = estate
        .cluster
        .nodes
        .pairs()
        .filter(|(_, node)| node.starts_without_vote && node.node_weight)
        .peekable();
    stated.peek()?;
    let votes = quorum::assign_votes(estate, start, start.working_members()).votes;
    let (node, _) = stated.find(|(id, node)| node.starts_up && !votes.nodes.contains(*id))?;
    Some(format!(
        "{} had no vote when the cluster was read (DynamicWeight 0). Windows can change that, for example after \
         a restart.",
        format_node(estate, node)
    ))
}

/// Says what an answer about all faults takes from the way in which the estate was read.
pub(crate) fn describe_reading(estate: &Estate) -> impl Iterator<Item = String> {
    let has_stated_vote = estate.cluster.nodes.iter().any(|node| node.starts_without_vote);
    let start = has_stated_vote.then(|| World::new(&Scenario::without_script(estate.clone())));
    let vote = start.and_then(|start| describe_stated_vote(estate, &start));
    vote.into_iter().chain(describe_other_roles(estate))
}

/// Says what to run for an export, and where. `nodes` are those that the missing facts are about, if any.
pub(super) fn how_to_read(estate: &Estate, source: ExportSource, nodes: NodeSet) -> String {
    let place =
        match source {
            ExportSource::Replicas => return QUERY_REPLICA_STATES_ADVICE.to_owned(),
            ExportSource::ResourceParameters | ExportSource::Checkpoints | ExportSource::Accounts => {
                "any node".to_owned()
            }
            // Only a node itself shows its services, registry and files.
            ExportSource::Volumes | ExportSource::Services | ExportSource::SsisSettings => {
                if nodes.is_empty() { "each node".to_owned() } else { format_nodes(estate, nodes) }
            }
            cmdlet => return format!("run this on any node, and import the output: {}", cmdlet.command()),
        };
    format!("run collect.ps1 (callboard import --collector) on {place}, and import the output")
}

/// Summarizes the facts that an estate does not state, as a short noun phrase; `None` if there are none.
pub(crate) fn summarize_missing_facts(
    estate: &Estate,
    facts: impl Iterator<Item = UnknownFact>,
) -> Option<String> {
    let facts: Vec<UnknownFact> = facts.collect();
    let keys: BTreeSet<&str> = facts.iter().map(|fact| fact.key).collect();
    Some(match facts[..] {
        [] => return None,
        [UnknownFact { of: Object::Cluster, key: key @ ("node" | "group" | "resource" | "network") }] => {
            format!("a list that was not read (`[[{key}]]`)")
        }
        [UnknownFact { of: Object::Node(node), key: "service" }] => {
            format!("a fact that was not read (the services of {})", format_node(estate, node))
        }
        [fact] => format!("a fact that was not read (`{}` of {})", fact.key, object_label(estate, &fact)),
        _ => format!(
            "facts that were not read ({})",
            join_list(keys.iter().map(|key| format!("`{key}`")), "and")
        ),
    })
}

fn object_label(estate: &Estate, fact: &UnknownFact) -> String {
    if fact.of == Object::Cluster {
        "the cluster".to_owned()
    } else {
        quoted_name(&object_name(estate, fact.of))
    }
}
