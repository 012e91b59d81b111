//! Words what does not move with an availability group: as a mistake with its cure, or as a note.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::verdict::diagnosis::IncompleteReplica;
use callboard_validator::finding::Finding;

use super::naming::Naming;
use crate::analysis::checkup::{Edit, is_primary};
use crate::analysis::shared_objects::{Gaps, other_users};
use crate::answer::Statement;
use crate::answer::phrases::replicas;
use crate::answer::phrases::validation::finding_clause;
use crate::answer::phrases::wording::format_resources;
use crate::json::checkup::ProblemV1;
use crate::text::count_with_noun;
use crate::text::phrases::{display_host, to_sentence};
use crate::text::side_effects::{Cure, describe_copy_side_effect, describe_state};

/// The rules on what a failover leaves behind, the most serious first.
const RULES: [&str; 6] = ["CLU058", "CLU059", "CLU061", "CLU060", "CLU062", "CLU063"];
/// The most findings of one rule that get a sentence.
const MAX_OF_RULE: usize = 3;
/// The most objects of one replica that get a step of their own.
const MAX_STEPS: usize = 3;

/// Says that a role does not work on a replica, or would not.
pub(super) fn describe_unfit(
    estate: &Naming<'_>,
    IncompleteReplica { role, replica, gaps }: &IncompleteReplica,
) -> String {
    let verb = if is_primary(estate, *replica) { "is" } else { "would be" };
    format!("{} {verb} Online on {}, but {}", estate.subject(*role), name_replica(gaps), describe_state(gaps))
}

pub(super) fn name_replica(gaps: &[Gap]) -> String {
    gaps.first().map(|gap| display_host(&gap.replica)).unwrap_or_default()
}

/// Words the fix of all that a replica lacks.
pub(super) fn advise(estate: &Estate, replica: ReplicaId) -> String {
    let Gaps { harmless, shared } = Gaps::of(estate, replica);
    let supply = (!harmless.is_empty()).then(|| describe_supply(&harmless));
    let replacement = (!shared.is_empty()).then(|| describe_replacement(estate, replica));
    Vec::from_iter(supply.into_iter().chain(replacement)).join("; ")
}

fn name_other_users(estate: &Estate, gaps: &[Gap]) -> String {
    let groups =
        BTreeSet::from_iter(gaps.iter().flat_map(|gap| other_users(estate, gap)).map(|user| user.group));
    format_resources(estate, &groups)
}

pub(super) fn describe_replacement(estate: &Estate, replica: ReplicaId) -> String {
    let gaps = Gaps::of(estate, replica).shared;
    let users = name_other_users(estate, &gaps);
    let step = describe_supply(&gaps);
    if gaps.iter().any(|gap| gap.kind == ServerObjectKind::Login) {
        format!(
            "choose one SID for all servers, for example: {step}; then map its users in the databases of {users} again, with ALTER USER ... WITH LOGIN"
        )
    } else {
        format!("choose one definition that also suits {users}, for example: {step}")
    }
}

pub(super) fn describe_interruption(estate: &Estate, replica: ReplicaId) -> String {
    let gaps = Gaps::of(estate, replica).shared;
    format!(
        "this interrupts whatever uses it for {} on {}",
        name_other_users(estate, &gaps),
        name_replica(&gaps)
    )
}

pub(super) fn describe_supply(gaps: &[Gap]) -> String {
    if gaps.len() > MAX_STEPS {
        return format!(
            "on {}, create or correct these {}",
            name_replica(gaps),
            count_with_noun(gaps.len(), "object")
        );
    }
    gaps.iter().map(|gap| Cure::of(gap).step).collect::<Vec<_>>().join("; ")
}

/// Adds the command of a cure that is one copy, and the traps of all copies. A plan has a command for each.
pub(super) fn add_command_and_price(estate: &Estate, edits: &[Edit], described: &mut ProblemV1) {
    let mut gaps = Vec::new();
    for edit in edits {
        if let Edit::Supply(replica) = edit {
            gaps.extend(Gaps::of(estate, *replica).harmless);
        }
    }
    if let ([only], [_]) = (&gaps[..], edits) {
        described.command = Cure::of(only).command;
    }
    for price in gaps.iter().filter_map(describe_copy_side_effect).map(str::to_owned) {
        if !described.price.contains(&price) {
            described.price.push(price);
        }
    }
}

/// Returns a sentence for each of the first warnings on what a failover leaves behind.
pub(super) fn describe_warnings(warnings: &[&Finding]) -> Vec<String> {
    let mut notes = Vec::new();
    for code in RULES {
        let own: Vec<&Finding> = warnings.iter().copied().filter(|finding| finding.code == code).collect();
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
