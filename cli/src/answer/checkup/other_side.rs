//! Words what does not move with an availability group: as a mistake with its cure, or as a note.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::is_primary;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::IncompleteReplica;
use callboard_text::fixes::name_host;
use callboard_text::phrases::to_sentence;
use callboard_text::side_effects::describe_state;
use callboard_validator::finding::Finding;
use callboard_validator::rule::Implication;
use callboard_validator::rules::RULES;

use super::naming::Naming;
use crate::answer::Statement;
use crate::answer::phrases::replicas;
use crate::answer::phrases::validation::finding_clause;

/// The most findings of one rule that get a sentence.
const MAX_OF_RULE: usize = 3;

/// Says that a role does not work on a replica, or would not.
pub(super) fn describe_unfit(
    estate: &Naming<'_>,
    IncompleteReplica { role, replica, gaps }: &IncompleteReplica,
) -> String {
    let is_online = estate.resources[estate.replicas[*replica].availability_group].starts_online;
    let is_now = is_online && is_primary(estate, *replica);
    let [one, several] = if is_now { ["is", "are"] } else { ["would be"; 2] };
    let subject = estate.with_verb(*role, one, several);
    format!("{subject} Online on {}, but {}", name_host(gaps), describe_state(gaps))
}

/// Returns a sentence for each of the first warnings on what a failover leaves behind.
pub(super) fn describe_warnings(warnings: &[&Finding]) -> Vec<String> {
    let mut notes = Vec::new();
    let rules_with = |implied| RULES.iter().filter(move |rule| rule.implies.contains(&implied));
    for rule in rules_with(Implication::LeftBehind).chain(rules_with(Implication::MinorLeftBehind)) {
        let own: Vec<&Finding> =
            warnings.iter().copied().filter(|finding| finding.code == rule.code).collect();
        let mut clauses: Vec<String> = own.iter().copied().take(MAX_OF_RULE).map(finding_clause).collect();
        if let (Some(last), more @ 1..) = (clauses.last_mut(), own.len().saturating_sub(MAX_OF_RULE)) {
            *last += &format!(", and {more} more like it");
        }
        notes.extend(clauses.iter().map(|clause| to_sentence(clause)));
    }
    notes
}

/// Says which kinds of object were not read on every replica.
pub(super) fn describe_unread(estate: &Estate) -> Option<Statement> {
    let kinds = BTreeSet::from_iter(replicas::missing_lists(estate).into_iter().map(|(_, kind)| kind));
    (!kinds.is_empty()).then(|| replicas::not_compared(estate, &Vec::from_iter(kinds)))
}
