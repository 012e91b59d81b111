//! Turns missing facts into things to fetch: one for each run of the collector, the query or a command.

use std::collections::BTreeSet;

use callboard_text::count_with_noun;
use callboard_text::phrases::join_list;
use callboard_text::phrases::name_few;
use callboard_validator::keys::ExportSource;

use super::{Statement, Unknown};
use crate::json::parts::{CommandV1, LabelV1};

/// The most facts without a common source that an answer shows.
const MAX_SINGLE_FACTS: usize = 3;

/// The way to read a missing fact.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Source {
    Collector,
    /// The collector, on the nodes that alone show the fact; on each node if none is named.
    CollectorOn(BTreeSet<String>),
    Query,
    /// A cmdlet whose output `import` reads. The collector runs it too.
    Cmdlet(&'static str),
    /// A command of its own, after the words that say where to run it.
    Command(&'static str, CommandV1),
    /// Nothing reads it, or the subject says how.
    None,
}

/// One thing to fetch.
pub(super) struct Errand {
    pub(super) what: Vec<Statement>,
    pub(super) source: Source,
}

impl Source {
    pub(crate) fn of_export(export: ExportSource) -> Source {
        use ExportSource::*;
        match export {
            Replicas => Source::Query,
            ResourceParameters | Checkpoints | Accounts => Source::Collector,
            // Only a node itself shows its services, registry and files.
            Volumes | Services | SsisSettings => Source::CollectorOn(BTreeSet::new()),
            cmdlet => Source::Cmdlet(cmdlet.command()),
        }
    }

    fn is_read_by_collector(&self) -> bool {
        matches!(self, Source::Collector | Source::CollectorOn(_) | Source::Query | Source::Cmdlet(_))
    }

    /// Returns a clause that says how to collect a fact, and its commands.
    pub(crate) fn instruction(&self) -> Option<(String, Vec<CommandV1>)> {
        let collect_on = |place: &str| {
            let commands = vec![collector_command(), CommandV1::on_server(r".\collect.ps1")];
            (format!("run the collector on {place} and import its output"), commands)
        };
        Some(match self {
            Source::Collector => collect_on("any node"),
            Source::CollectorOn(nodes) if nodes.is_empty() => collect_on("each node"),
            Source::CollectorOn(nodes) => collect_on(&join_list(nodes.iter().cloned(), "and")),
            Source::Query => (
                "run the replica query on the primary and import the result".to_owned(),
                vec![CommandV1::callboard("import --query -o replicas.sql")],
            ),
            Source::Cmdlet(cmdlet) => {
                ("run this on any node and import its output".to_owned(), vec![CommandV1::on_server(*cmdlet)])
            }
            Source::Command(text, command) => ((*text).to_owned(), vec![command.clone()]),
            Source::None => return None,
        })
    }

    /// Narrows a run of the collector on each node to these nodes.
    pub(crate) fn on_nodes(self, nodes: impl IntoIterator<Item = String>) -> Source {
        match self {
            Source::CollectorOn(_) => Source::CollectorOn(nodes.into_iter().collect()),
            other => other,
        }
    }

    /// Returns the run of the collector that also reads what `other` does.
    fn covering(self, other: &Source) -> Source {
        match (self, other) {
            (Source::CollectorOn(these), Source::CollectorOn(those))
                if these.is_empty() || those.is_empty() =>
            {
                Source::CollectorOn(BTreeSet::new())
            }
            (Source::CollectorOn(these), Source::CollectorOn(those)) => Source::CollectorOn(&these | those),
            (_, Source::CollectorOn(_)) => other.clone(),
            (own, _) => own,
        }
    }
}

pub(crate) fn collector_command() -> CommandV1 {
    CommandV1::callboard("import --collector -o collect.ps1")
}

/// Names what an export tells about an object, as in "the possible owners" of a resource.
pub(crate) fn contents(export: ExportSource) -> &'static str {
    use ExportSource::*;
    match export {
        Cluster | Nodes | Networks | Roles | Resources | ResourceParameters => "some settings",
        Quorum => "the quorum settings",
        NetworkInterfaces => "the subnets",
        FaultDomains => "the site",
        PreferredOwners => "the preferred owners",
        PossibleOwners => "the possible owners",
        Dependencies => "the dependencies",
        Checkpoints => "the registry checkpoints",
        ResourceTypes => "the resource types",
        GroupSets => "the start order",
        AffinityRules => "the affinity rules",
        Volumes => "the volumes",
        Replicas => "the state of the replicas",
        Services => "the services",
        SsisSettings => "the SSIS settings",
        Accounts => "the accounts",
    }
}

/// Names what an export tells about the cluster as a whole.
pub(crate) fn contents_for_cluster(export: ExportSource) -> &'static str {
    match export {
        ExportSource::Cluster => "some settings of the cluster",
        ExportSource::Nodes => "the nodes",
        ExportSource::Networks => "the networks",
        ExportSource::Roles => "the roles",
        ExportSource::Resources => "the resources",
        ExportSource::ResourceParameters => "some settings of the resources",
        other => contents(other),
    }
}

/// If the collector saves a second errand, it reads all that it can.
fn share_collector(facts: &mut [Unknown]) {
    let mut exports = facts.iter().map(|fact| &fact.source).filter(|source| source.is_read_by_collector());
    let first = exports.next();
    if exports.any(|source| Some(source) != first) {
        let shared = facts.iter().fold(Source::Collector, |shared, fact| shared.covering(&fact.source));
        for fact in facts.iter_mut().filter(|fact| fact.source.is_read_by_collector()) {
            fact.source = shared.clone();
        }
    }
}

/// Groups facts by their sources, with a line for each fact.
pub(super) fn detailed_errands(mut facts: Vec<Unknown>) -> Vec<Errand> {
    share_collector(&mut facts);
    let mut errands: Vec<Errand> = Vec::new();
    for fact in facts {
        match errands.iter_mut().find(|known| known.source == fact.source) {
            Some(errand) => errand.what.push(state(fact.to_phrase())),
            None => errands.push(Errand { what: vec![state(fact.to_phrase())], source: fact.source }),
        }
    }
    errands.sort_by_key(|errand| errand.source == Source::None);
    errands
}

/// Groups facts by their sources, with a line for each source.
pub(super) fn errands(mut facts: Vec<Unknown>) -> Vec<Errand> {
    share_collector(&mut facts);
    let mut by_source: Vec<(Source, Vec<String>)> = Vec::new();
    let mut singles: Vec<String> = Vec::new();
    for Unknown { phrase, summary, source, .. } in facts {
        let subject = summary.unwrap_or(phrase);
        let subjects = if source == Source::None {
            &mut singles
        } else {
            let at = by_source.iter().position(|(known, _)| *known == source).unwrap_or(by_source.len());
            if at == by_source.len() {
                by_source.push((source, Vec::new()));
            }
            &mut by_source[at].1
        };
        if !subjects.contains(&subject) {
            subjects.push(subject);
        }
    }
    let mut singles = Vec::from_iter(singles.into_iter().map(state));
    if singles.len() > MAX_SINGLE_FACTS {
        let more = singles.split_off(MAX_SINGLE_FACTS).len();
        singles.push(state(count_with_noun(more, "more fact")).with_option("-v"));
    }
    let shared =
        by_source.into_iter().map(|(source, subjects)| Errand { what: vec![join(subjects)], source });
    shared.chain(singles.into_iter().map(|what| Errand { what: vec![what], source: Source::None })).collect()
}

fn state(fact: String) -> Statement {
    Statement::new(LabelV1::Unknown, fact)
}

/// Joins subjects, which may be lists themselves.
fn join(mut subjects: Vec<String>) -> Statement {
    const MAX_SUBJECTS: usize = 4;
    if subjects.len() > MAX_SUBJECTS {
        let more = subjects.split_off(MAX_SUBJECTS - 1).len();
        return state(format!("{}; {more} more facts", subjects.join("; "))).with_option("-v");
    }
    state(subjects.join("; "))
}

/// Names the objects that a fact is about. More than a few are counted.
pub(crate) fn name_objects(names: Vec<String>) -> String {
    name_few(names, "and")
}
