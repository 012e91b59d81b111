//! Says where the facts of an estate come from, and what their collection left open.

use std::collections::BTreeSet;

use callboard_diagnosis::skipped::{Skipped, is_about_unasked};
use callboard_plan::export_age::readings;
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::unknown::{ImportWarning, WarningKind};
use callboard_text::phrases::{display_host, join_list};
use callboard_text::{count_with_noun, printable};
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::ResourceType;
use jiff::tz::Offset;

use super::links;
use super::wording::{format_node, simulation_disclaimer};
use crate::answer::{Answer, Statement};
use crate::json::parts::LabelV1;

/// States what the collector has skipped, and each import warning that could change a verdict.
pub(crate) fn import_warnings(estate: &Estate) -> impl Iterator<Item = Statement> {
    let deciding = estate.import_warnings.iter().filter(|warning| warning.could_decide);
    state_skipped(estate).into_iter().chain(deciding.map(|warning| state_import_warning(estate, warning)))
}

/// Names the servers that the collector has skipped, as a clause.
pub(crate) fn describe_skipped(estate: &Estate) -> Option<String> {
    const MAX_NAMED: usize = 3;
    let Skipped { nodes, has_sql_server } = Skipped::find(estate)?;
    let mut names = Vec::from_iter(nodes.iter().map(|node| format_node(estate, node)));
    if names.len() > MAX_NAMED {
        names = vec![count_with_noun(names.len(), "node")];
    }
    names.extend(has_sql_server.then(|| "SQL Server".to_owned()));
    Some(format!("the collector skipped {}", join_list(names, "and")))
}

pub(crate) fn state_skipped(estate: &Estate) -> Option<Statement> {
    let advice = "run the script of `callboard import --collector` again, without -ThisNode";
    Some(Statement::new(LabelV1::Caution, format!("{}; {advice}", describe_skipped(estate)?)))
}

/// Names what an import could not read and no verdict needs, or has left out on purpose.
pub(crate) fn harmless_gaps(estate: &Estate) -> impl Iterator<Item = String> {
    // The lost quorum is a problem of its own.
    let is_told = |warning: &ImportWarning| {
        warning
            .state
            .as_ref()
            .is_some_and(|state| matches!(state.kind, WarningKind::NoQuorum | WarningKind::Unseen))
    };
    let gaps = (estate.import_warnings.iter())
        .filter(move |warning| !warning.could_decide && !is_about_unasked(warning) && !is_told(warning));
    gaps.map(|gap| printable(gap.text.trim_end_matches('.')).into_owned())
}

/// Names what a collected cluster needs, and the collector never reads.
pub(crate) fn describe_uncollectable(estate: &Estate) -> Vec<String> {
    let mut clauses = Vec::new();
    if estate.cluster.nodes.iter().all(|node| node.read_at.is_none()) {
        return clauses;
    }
    if estate.resources.iter().any(|one| one.type_name == ResourceType::GenericApplication.name()) {
        clauses.push(
            "what a Generic Application runs; no command line is collected, so see Get-ClusterParameter"
                .to_owned(),
        );
    }
    clauses
}

/// Names the facts that the results of the query lack.
pub(crate) fn describe_unchecked(estate: &Estate) -> Option<String> {
    let mut checks = BTreeSet::new();
    let mut servers = BTreeSet::new();
    for replica in estate.replicas.iter() {
        for (_, check) in ReplicaCheck::NAMED
            .iter()
            .filter(|(_, check)| !check.is_optional() && replica.is_unchecked(*check))
        {
            checks.insert(*check);
            servers.insert(display_host(&replica.server_name));
        }
    }
    if checks.contains(&ReplicaCheck::Endpoint) {
        checks.remove(&ReplicaCheck::Connect);
    }
    let are_all_read = estate.replicas.iter().all(|replica| !replica.compared.is_empty());
    let is_about_rights =
        checks.iter().all(|check| matches!(check, ReplicaCheck::Connect | ReplicaCheck::Permissions));
    let advice = if are_all_read && is_about_rights {
        "a Windows group or a certificate may give them, so see sys.server_permissions"
    } else if checks.iter().eq([&ReplicaCheck::Connect]) {
        // It is the account of another replica that must have them.
        "that takes the result of `callboard import --query` from every replica"
    } else {
        "`callboard import --query` reads them"
    };
    let facts = join_list(checks.iter().map(|check| check.noun().to_owned()), "and");
    (!checks.is_empty()).then(|| format!("{facts} on {}; {advice}", join_list(servers, "and")))
}

pub(crate) fn new_import_warnings<'a>(
    estate: &'a Estate,
    earlier: &'a Estate,
) -> impl Iterator<Item = Statement> + 'a {
    estate.import_warnings_since(earlier).map(|warning| state_import_warning(estate, warning))
}

pub(crate) fn state_import_warning(estate: &Estate, warning: &ImportWarning) -> Statement {
    // The answer names such a node as a problem, and the export has nothing to look up.
    let mut down = estate.cluster.nodes.iter().filter(|node| !node.starts_up);
    if let Some(state) = warning.state.as_ref().filter(|state| state.kind == WarningKind::Down)
        && let Some(node) = down.find(|node| same_name(&node.name, &state.object))
    {
        let clause = format!("{} could not be read, so collect again once it runs", display_host(&node.name));
        return Statement::new(LabelV1::Caution, clause);
    }
    let clause = format!("import warning at {}: {}", warning.source, warning.text);
    // The section of the export and its line mean nothing to somebody who must make a server answer.
    let brief = warning
        .text
        .split_once("` could not be read: The ")
        .map(|(_, what)| format!("could not read the {what}"));
    Statement::new(LabelV1::Caution, printable(&clause))
        .briefly(brief.map(|brief| printable(brief.trim_end_matches('.')).into_owned()))
}

/// Returns the closing line of an answer, with the day of the oldest reading in UTC, so that a stale export shows.
pub(crate) fn describe_basis(estate: &Estate, path: &str) -> String {
    match readings(estate).map(|reading| reading.time).min() {
        Some(time) => {
            simulation_disclaimer(&format!("{path}, read on {}", Offset::UTC.to_datetime(time).date()))
        }
        None => simulation_disclaimer(path),
    }
}

pub(crate) fn describe_answers(estate: &Estate) -> Option<String> {
    let clause = "this is based on your answers to `callboard new` and on its defaults; import the real cluster before you rely on it";
    estate.is_from_answers.then(|| clause.to_owned())
}

/// Adds the doubts about its facts to an answer that is not a report.
pub(crate) fn add_cautions(answer: &mut Answer, estate: &Estate) {
    answer.state(LabelV1::Caution, describe_answers(estate));
    let unsound = estate.links().filter(|(_, link)| link.state != LinkState::Healthy || link.is_at_fault());
    answer.state_first(
        1,
        LabelV1::Caution,
        unsound.map(|(group, link)| links::describe_state(estate, group, link)),
    );
    answer.state_first(1, LabelV1::NotChecked, links::describe_other_sides(estate));
    answer.add_first(1, import_warnings(estate).map(|warning| vec![warning]).collect());
}

/// Names the replicas whose log backups were not read, if those that were read leave a database without any.
pub(crate) fn describe_unread_backups(estate: &Estate) -> Option<String> {
    let mut unread = BTreeSet::new();
    for group in &estate.availability_groups {
        let replicas = || group.replicas.iter().map(|id| &estate.replicas[*id]);
        let taken: BTreeSet<&String> =
            replicas().filter_map(|one| one.log_backups.as_ref()).flatten().collect();
        let was_queried = replicas().any(|one| one.log_backups.is_some() || one.read_at.is_some());
        if was_queried && group.databases.iter().flatten().any(|database| !taken.contains(database)) {
            unread.extend(
                replicas().filter(|one| one.log_backups.is_none()).map(|one| display_host(&one.server_name)),
            );
        }
    }
    (!unread.is_empty()).then(|| format!("log backups on {}", join_list(unread, "and")))
}
