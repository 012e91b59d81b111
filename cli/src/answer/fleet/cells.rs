//! The cells of a cluster's row, for the terminal and the page.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::CauseKind;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, join_list};
use callboard_validator::words::names::folded;

use super::{ClusterNotes, reasons};
use crate::answer::checkup::describe_removal;
use crate::answer::model::unquote;
use crate::json::checkup::StatusV1;
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterRowV1};
use crate::library::listed_name;

/// Names each cluster. Namesakes get a node, or their path if they share their nodes too.
pub(crate) fn labels(clusters: &[ClusterRowV1]) -> Vec<String> {
    let mut first_nodes: BTreeMap<String, Vec<Option<&String>>> = BTreeMap::new();
    for cluster in clusters {
        first_nodes.entry(folded(&cluster.name)).or_default().push(cluster.nodes.first());
    }
    let label = |cluster: &ClusterRowV1| {
        if let Some(example) = cluster.path.as_deref().and_then(listed_name) {
            return example.to_owned();
        }
        let namesakes = &first_nodes[&folded(&cluster.name)];
        let node = cluster.nodes.first();
        let is_distinct = namesakes.iter().filter(|other| **other == node).count() == 1;
        match node.filter(|_| is_distinct).or(cluster.path.as_ref()) {
            Some(mark) if namesakes.len() > 1 => format!("{} ({mark})", cluster.name),
            _ => cluster.name.clone(),
        }
    };
    clusters.iter().map(label).collect()
}

pub(crate) fn day(time: Option<&str>) -> String {
    time.and_then(|time| time.split('T').next()).unwrap_or("no date").to_owned()
}

/// Returns the causes or reasons that a row shows: those behind its verdict, the new ones first.
fn shown(cluster: &ClusterRowV1) -> Vec<&ClusterCauseV1> {
    let mut all: Vec<&ClusterCauseV1> = match cluster.status {
        StatusV1::Unknown => cluster.unknown.iter().collect(),
        _ if cluster.has_problem() || cluster.has(CauseStateV1::New) => {
            cluster.open_causes().filter(|one| one.state <= CauseStateV1::Same).collect()
        }
        _ if cluster.has(CauseStateV1::NotChecked) => cluster.causes_in(CauseStateV1::NotChecked).collect(),
        _ => cluster.open_causes().collect(),
    };
    all.sort_by_key(|cause| (cause.state, !cause.broken_now));
    all
}

/// Words the causes in a state; `None` if there are none, or if the row begins with them.
pub(super) fn beside_row(cluster: &ClusterRowV1, state: CauseStateV1) -> Option<String> {
    let is_in_row = cluster.status != StatusV1::Unknown
        && shown(cluster).first().is_some_and(|first| first.state == state);
    (cluster.has(state) && !is_in_row).then(|| first_of(cluster.causes_in(state)))
}

pub(crate) fn since(cluster: &ClusterRowV1) -> String {
    let Some(cause) = shown(cluster).first().copied() else { return String::new() };
    match (cause.state, &cause.first_seen) {
        (CauseStateV1::New, _) => "new".to_owned(),
        (CauseStateV1::Fixed, _) => "fixed".to_owned(),
        (CauseStateV1::Removed, _) => String::new(),
        (_, Some(time)) => day(Some(time)),
        (_, None) => "earlier".to_owned(),
    }
}

pub(crate) fn why(cluster: &ClusterRowV1, notes: &ClusterNotes) -> String {
    let verdict = explain_verdict(cluster, notes);
    if cluster.status == StatusV1::Unknown || cluster.unknown.is_empty() {
        return verdict;
    }

    let servers = BTreeSet::from_iter(cluster.unknown.iter().filter_map(reasons::server_of));
    if servers.is_empty() {
        return format!("{verdict}; some facts are missing");
    }
    let names = servers.into_iter().map(|server| display_host(&server.to_uppercase()));
    format!("{verdict}; not fully read: {}", join_list(names, "and"))
}

fn explain_verdict(cluster: &ClusterRowV1, notes: &ClusterNotes) -> String {
    let causes = shown(cluster);
    // A new cause must not pass for the reason why a cluster is broken now.
    if causes.first().is_some_and(|first| !first.broken_now) && cluster.status == StatusV1::BrokenNow {
        let (broken, others): (Vec<&ClusterCauseV1>, Vec<_>) = causes.iter().partition(|one| one.broken_now);
        if !broken.is_empty() {
            return format!("{}; still broken: {}", first_of(others), first_of(broken));
        }
    }

    match causes.first().map(|cause| cause.state) {
        Some(CauseStateV1::Fixed) => format!("was: {}", first_of(causes)),
        Some(CauseStateV1::NotChecked) => format!("not confirmed as fixed: {}", first_of(causes)),
        Some(CauseStateV1::New | CauseStateV1::Same) => first_of(causes),
        Some(CauseStateV1::Removed) | None => Vec::from_iter(reservations(cluster, notes)).join("; "),
    }
}

/// Lists what a reader should know about a cluster that has nothing to fix.
fn reservations(cluster: &ClusterRowV1, notes: &ClusterNotes) -> impl Iterator<Item = String> {
    let accepted = cluster.acceptances.as_ref().map_or(0, |all| all.causes.len());
    let kinds = join_list(notes.not_compared.clone(), "and");
    let clauses = [
        cluster
            .gone
            .first()
            .map(|first| with_count(&unquote(&describe_removal(first)), cluster.gone.len() - 1)),
        (accepted > 0).then(|| format!("{accepted} accepted")),
        (cluster.warnings > 0).then(|| format!("{} to review", count_with_noun(cluster.warnings, "warning"))),
        cluster.lacks_comparison.then(|| format!("{kinds} were not checked on all replicas")),
    ];
    clauses.into_iter().flatten()
}

/// Names the first cause after what it breaks now, and counts the others.
pub(super) fn first_of<'a>(causes: impl IntoIterator<Item = &'a ClusterCauseV1>) -> String {
    let mut causes = causes.into_iter();
    let first = causes.next().map_or_default(describe_with_harm);
    with_count(&first, causes.count())
}

pub(super) fn with_count(first: &str, others: usize) -> String {
    if others == 0 { first.to_owned() } else { format!("{first}, and {others} more") }
}

fn describe_with_harm(cause: &ClusterCauseV1) -> String {
    // The text about a database or a call has its object and its problem already.
    let is_complete = cause.id().is_none_or(|id| {
        id.kind == CauseKind::Authentication || id.kind == CauseKind::NotSynchronizing && !id.item.is_empty()
    });
    match cause.problem.as_ref().filter(|_| cause.broken_now && !is_complete) {
        Some(harm) => format!("{}, because {}", unquote(harm), cause.text),
        None => cause.text.clone(),
    }
}
