//! The answers of `explain placement` and `explain state`.

use callboard_diagnosis::outages;
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::{
    Assessment, CommandFailureCause, RoleTakeover, RunEffects, SettingInfluence, UnknownSetting,
    unknown_settings_for_state,
};
use callboard_text::phrases::quote_argument;
use callboard_text::phrases::{display_duration, display_host, quoted_name};

use super::checkup::outages::add_defects;
use super::phrases::wording::{self, simulation_disclaimer, spell_out_states};
use super::phrases::{failure_causes, unknown};
use super::simulation::uncertainty;
use super::{Answer, Headline, Statement};
use super::{FinishedAnswer, Priority, Table};
use crate::json::parts::{LabelV1, ToneV1};
use crate::json::placement::{NodeEvaluationV1, PlacementV1};
use crate::json::reasons::VerdictReasonV1;
use crate::json::state::StatesV1;

const MAX_TABLE_ROWS: usize = 16;

/// Builds the answer of `explain placement`, and adds the outcome of a simulated move to each candidate node.
pub(crate) fn placement_answer(
    path: &str,
    estate: &Estate,
    role: GroupId,
    result: &mut PlacementV1,
    takeover: &RoleTakeover,
) -> FinishedAnswer {
    for (candidate, effects) in &takeover.effects_by_candidate_node {
        let candidate_name = &estate.cluster.nodes[*candidate].name;
        if let Some(node) =
            result.nodes.iter_mut().find(|node| node.node == *candidate_name && node.place.is_some())
        {
            node.why.extend(describe_first_problem(estate, &effects.for_role(estate, role)));
        }
    }
    let chosen = result.nodes.iter().find(|node| node.place == Some(1));
    let destination = match (chosen, result.drawn_from) {
        _ if takeover.stops_cluster() => "cannot fail over: the cluster loses quorum and stops".to_owned(),
        _ if result.blocked => "has no failover target: anti-affinity rules out every node".to_owned(),
        (None, _) => describe_move_with_instance(estate, role, takeover)
            .unwrap_or_else(|| "has no failover target".to_owned()),
        (Some(node), equals @ 2..) => {
            format!("moves to one of {equals} nodes, such as {}", display_host(&node.node))
        }
        (Some(node), _) => format!("moves to {}", display_host(&node.node)),
    };
    let caveat = takeover.assessment_and_new_owner.as_ref().filter(|_| chosen.is_some()).and_then(
        |(assessment, owner)| {
            let role_effects = assessment.effects.for_role(estate, role);
            let ends = role_effects
                .failed_starts
                .first()
                .map(|_| format!("; it ends up on {}", wording::format_node(estate, *owner)));
            let harm =
                describe_first_problem(estate, &role_effects).map(|harm| harm + &ends.unwrap_or_default());
            describe_uncertainty(estate, assessment, Some(role)).or(harm)
        },
    );
    let has_caveat = caveat.is_some();
    let destination =
        caveat.map_or_else(|| destination.clone(), |caveat| format!("{destination}, but {caveat}"));
    let clause = format!("if {}, role {} {destination}", result.cause, quoted_name(&result.group));
    let mut answer = Answer::new(Headline::new(ToneV1::Neutral, "PLACEMENT").saying(clause));
    answer.add(Statement::new(
        LabelV1::Note,
        format!("before that, {} is {}", quoted_name(&result.group), spell_out_states(&result.state)),
    ));
    let defects = find_defects(estate);
    let present = outages::select(estate, &defects, &[role].into());
    add_defects(&mut answer, estate, present.iter().copied());
    if has_caveat || !present.is_empty() {
        answer.suggest(
            Priority::Look,
            "see the problems and their fixes",
            format!("report {}", quote_argument(path)),
        );
    }

    let row = |node: &NodeEvaluationV1| {
        vec![
            display_host(&node.node),
            node.place.map_or("skipped".to_owned(), |place| place.to_string()),
            node.why.join("; "),
        ]
    };
    answer.table =
        Table::of(&["NODE", "CHOICE", "WHY"], result.nodes.iter().map(row).collect(), MAX_TABLE_ROWS);
    if let Some((assessment, _)) = &takeover.assessment_and_new_owner {
        unknown::list_missing_facts(
            &mut answer,
            estate,
            &relevant_missing_facts(estate, assessment, Some(role)),
        );
        answer.reasons = VerdictReasonV1::from_assessment(estate, assessment);
    }
    answer.basis = simulation_disclaimer(path);
    answer.finish()
}

/// Describes where an availability group goes with the failover cluster instance that is its primary.
fn describe_move_with_instance(estate: &Estate, role: GroupId, takeover: &RoleTakeover) -> Option<String> {
    let instance = wording::format_resource(estate, takeover.carrying_instance?);
    let Some((assessment, owner)) = &takeover.assessment_and_new_owner else {
        return Some(format!("moves only with its instance {instance}"));
    };
    let mut hits = assessment.effects.interrupted_roles.iter();
    Some(match hits.find(|hit| hit.role == role).map(|hit| hit.downtime()) {
        Some(Some(_)) => {
            format!("moves with its instance {instance} to {}", wording::format_node(estate, *owner))
        }
        Some(None) => format!("moves only with its instance {instance}, and stays offline"),
        None => format!("stays where it is: it moves only with its instance {instance}"),
    })
}

/// Describes, as a clause, the first problem that a simulated run causes for a role, such as a failed
/// resource; `None` if there is none.
fn describe_first_problem(estate: &Estate, role_effects: &RunEffects) -> Option<String> {
    let failure = role_effects.failed_commands.iter().find_map(|order| match &order.cause {
        Some(CommandFailureCause::ResourceFailed(failure)) => Some(failure),
        _ => None,
    });
    let failure = failure
        .or(role_effects.failed_starts.first())
        .map(|one| failure_causes::describe_resource_failure(estate, one));
    failure.or_else(|| uncertainty::describe_worst_problem(estate, role_effects)).or_else(|| {
        role_effects.missing_evidence.first().map(|_| "it is unknown whether the role works there".to_owned())
    })
}

/// Returns the facts that are missing from the estate, and on which the outcome for a role or for the whole
/// cluster depends.
fn relevant_missing_facts(
    estate: &Estate,
    assessment: &Assessment,
    role: Option<GroupId>,
) -> Vec<UnknownSetting> {
    let matters = |one: &UnknownSetting| {
        one.object_and_key.role(estate).is_none_or(|of| Some(of) == role || estate.groups[of].core)
    };
    assessment.unknown_settings.iter().copied().filter(matters).collect()
}

/// Describes, as a clause, the random choice or the missing facts on which the outcome for a role or the
/// cluster depends.
fn describe_uncertainty(estate: &Estate, assessment: &Assessment, role: Option<GroupId>) -> Option<String> {
    let chance = assessment.deciding_random_choice.as_ref().filter(|chance| {
        chance.choice_point == ChoicePoint::TieBreakerVote
            || role.is_some_and(|role| chance.affected_roles.contains(&role))
    });
    chance.map(|chance| uncertainty::describe_random_choice(estate, chance)).or_else(|| {
        let unread = relevant_missing_facts(estate, assessment, role)
            .into_iter()
            .filter(|one| one.influence == SettingInfluence::DecidesVerdict);
        unknown::summarize_missing_facts(estate, unread.map(|missing| missing.object_and_key))
            .map(|facts| format!("that depends on {facts}"))
    })
}

/// `histories` has a sentence for each recent event of each state.
pub(crate) fn explain_state_answer(
    path: &str,
    (estate, subjects): (&Estate, &[Subject]),
    result: &StatesV1,
    histories: &[Vec<String>],
    assessment: &Assessment,
) -> FinishedAnswer {
    let mut answer = Answer::default();
    answer.basis = simulation_disclaimer(path);
    let time = |ms| display_duration(Millis(ms));
    for (state, subject) in result.states.iter().zip(subjects) {
        let role = match *subject {
            Subject::Node(_) => None,
            Subject::Group(role) => Some(role),
            Subject::Resource(one) => Some(estate.resources[one].group),
        };
        let mut unread = unknown_settings_for_state(estate, *subject);
        let doubt =
            unknown::summarize_missing_facts(estate, unread.iter().map(|missing| missing.object_and_key))
                .map(|facts| format!("that depends on {facts}"))
                .or_else(|| describe_uncertainty(estate, assessment, role));
        unread.extend(
            relevant_missing_facts(estate, assessment, role)
                .iter()
                .filter(|one| one.influence == SettingInfluence::DecidesVerdict),
        );
        unknown::list_missing_facts(&mut answer, estate, &unread);
        let kind = if matches!(subject, Subject::Group(_)) { "role" } else { state.kind };
        let why = match (state.because.first(), doubt) {
            (Some(because), Some(doubt)) => format!(": {}; but {doubt}", because.text),
            (Some(because), None) => format!(": {}", because.text),
            (None, Some(doubt)) => format!(", but {doubt}"),
            (None, None) => ": no problem found".to_owned(),
        };
        let clause = format!(
            "at {}, {kind} {} would be {}{why}",
            time(result.at_ms),
            quoted_name(&state.name),
            spell_out_states(&state.state)
        );
        let mut clauses = Vec::new();
        if answer.headline().is_none() {
            answer.head(Headline::new(ToneV1::Neutral, "STATE").saying(clause));
        } else {
            clauses.push(clause);
        }
        clauses.extend(state.because.iter().skip(1).map(|because| format!("also, {}", because.text)));
        clauses.extend(state.due.first().map(|due| format!("next, at {}: {}", time(due.at_ms), due.text)));
        answer.add_group(clauses.into_iter().map(|clause| Statement::new(LabelV1::Result, clause)).collect());
    }
    let facts = result
        .states
        .iter()
        .zip(histories)
        .take(1)
        .flat_map(|(state, history)| state.facts.iter().zip(history));
    answer.table = Table::of(
        &[],
        facts.map(|(fact, text)| vec![time(fact.t_ms), text.clone()]).collect(),
        MAX_TABLE_ROWS,
    );
    answer.finish()
}
