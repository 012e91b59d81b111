//! Lists the facts that an answer depends on but the estate does not state, each with the way to find it out.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::quorum;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::record_text::object_name;
use callboard_sim::ssis::MissingInformation;
use callboard_sim::verdict::UnknownSetting;
use callboard_sim::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use callboard_sim::world::World;
use callboard_text::phrases::{join_list, quoted_name, quoted_path};
use callboard_validator::change::PROPERTIES;
use callboard_validator::keys::{ExportSource, source_of_unknown_fact};

use super::wording::{format_node, format_resource};
use crate::answer::model::Topic;
use crate::answer::model::fetch::{self, Source};
use crate::answer::{Answer, Prominence, Statement, Unknown};
use crate::json::parts::{CommandV1, LabelV1};

const MAX_NAMED_PROPERTIES: usize = 3;

pub(crate) fn witness_site() -> Unknown {
    const COMMAND: &str = "(Get-ClusterQuorum).QuorumResource | Get-ClusterParameter SharePath";
    let how = "look up the path on any node; add it as `share-path`, with its `site` in a `[[share]]`";
    Unknown::new(
        "which site hosts the witness share; if that site is lost, so is its vote",
        Source::Command(how, CommandV1::on_server(COMMAND)),
    )
}

/// Returns a missing fact that a command shows.
pub(crate) fn read_on_any_node(subject: &str, command: &str) -> Unknown {
    let source = Source::Command("run this on any node", CommandV1::on_server(command));
    Unknown::new(subject, source)
}

pub(crate) fn describe_unknown_configuration(
    estate: &Estate,
    service: ResourceId,
    gap: MissingInformation,
) -> Unknown {
    let settings = Source::of_export(ExportSource::SsisSettings);
    let (lacking, key, source) = match gap {
        MissingInformation::File(file) => {
            (format!("file {}", quoted_path(&estate.files[file].path)), "`file`", settings)
        }
        MissingInformation::Registry(node) => {
            let node = format_node(estate, node);
            (format!("the registry of {node}"), "`registry`", settings.on_nodes([node]))
        }
        MissingInformation::Checkpoints => {
            ("its checkpoint list".to_owned(), "`[[checkpoint]]`", Source::Collector)
        }
    };
    let service = format_resource(estate, service);
    Unknown::new(format!("which configuration {service} reads: {lacking} was not collected"), source)
        .with_detail(key)
        .about(Topic::Configuration, [service])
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
        let objects = join_list(facts.iter().map(|fact| object_label(estate, fact)), "and");
        let keys = format!("`{key}` of {objects}");
        let export = if key == SYNCHRONIZATION_STATE_KEY { Some(ExportSource::Replicas) } else { source };
        let Some(export) = export else {
            return Unknown::new(format!("{keys}; add it to the estate file"), Source::None)
                .weighing(influence);
        };
        let phrase = describe_export(estate, export, &facts_by_source[&(influence, source)]);
        let nodes = facts.iter().filter_map(|fact| match fact.of {
            Object::Node(node) => Some(format_node(estate, node)),
            _ => None,
        });
        Unknown::new(keys, Source::of_export(export).on_nodes(nodes))
            .summarized_as(phrase)
            .weighing(influence)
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
pub(crate) fn describe_other_roles(estate: &Estate) -> Option<String> {
    let clause =
        "this covers availability groups only: SQL Server does not report other roles or paused nodes";
    estate.has_only_availability_groups.then(|| clause.to_owned())
}

/// Says in the closing line that only availability groups are covered, and under `-v` why.
pub(crate) fn add_scope(answer: &mut Answer, estate: &Estate) {
    if let Some(clause) = describe_other_roles(estate) {
        answer.scope = Some("Covers availability groups only, and cannot see paused nodes.");
        answer.add(Statement::new(LabelV1::Note, clause).weighing(Prominence::Verbose));
    }
}

/// Says which node had lost its vote when the estate was read, if `start` follows that.
pub(crate) fn describe_stated_vote(estate: &Estate, start: &World) -> Option<String> {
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
        "{} had no vote at collection time (DynamicWeight 0); that can change after a restart",
        format_node(estate, node)
    ))
}

/// Says what an answer about all faults takes from the way in which the estate was read.
pub(crate) fn describe_reading(estate: &Estate) -> impl Iterator<Item = String> {
    let has_stated_vote = estate.cluster.nodes.iter().any(|node| node.starts_without_vote);
    let start = has_stated_vote.then(|| World::new(&Scenario::without_script(estate.clone())));
    let vote = start.and_then(|start| describe_stated_vote(estate, &start));
    vote.into_iter().chain(super::origin::describe_answers(estate))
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
            format!("a list that was not collected (`[[{key}]]`)")
        }
        [UnknownFact { of: Object::Node(node), key: "service" }] => {
            format!("a fact that was not collected (the services of {})", format_node(estate, node))
        }
        [fact] => {
            format!("a fact that was not collected (`{}` of {})", fact.key, object_label(estate, &fact))
        }
        _ => format!(
            "facts that were not collected ({})",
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
