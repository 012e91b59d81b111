//! Names the result files that are empty or unreadable, by the same test as `report`.

use callboard_validator::finding::Report;
use callboard_validator::import::{Note, PartCondition};

use crate::answer::phrases::replicas::missing_lists;
use crate::cluster_exports::grouping::{ClusterExports, SortedExports, is_clutter};

/// Lists the lost results of a cluster that no finding in its report names yet.
pub(super) fn of_cluster(exports: &ClusterExports, report: &Report) -> Vec<Note> {
    let Some(estate) = &report.estate else { return Vec::new() };
    let nodes = Vec::from_iter(estate.cluster.nodes.iter().map(|node| node.name.clone()));
    let reasons = exports.reasons_for_lost_results(&nodes, !missing_lists(estate).is_empty());

    let is_named = |file: &str| report.sources.names().any(|name| name == file);
    let lost = exports.parts.iter().zip(reasons).filter(|(part, _)| !is_named(&part.file));
    lost.filter_map(|(part, why)| Some(note(&part.file, why?))).collect()
}

/// Lists the lost results that belong to no cluster. They may be all that is left of one.
pub(super) fn beside_clusters(found: &SortedExports) -> Vec<Note> {
    let lost = found.others.iter().filter_map(|part| {
        let PartCondition::Unreadable(why) = &part.condition else { return None };
        let results = found.clusters.iter().flat_map(ClusterExports::export_files);
        let is_result = !part.errors().is_empty() || !found.clusters.is_empty() && !is_clutter(part, results);
        is_result.then(|| note(&part.file, why))
    });
    lost.collect()
}

fn note(file: &str, why: &str) -> Note {
    Note::new(file, format!("this file cannot be read, so its facts are not checked: {why}"))
}
