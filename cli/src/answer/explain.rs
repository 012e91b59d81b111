//! The answers of `explain placement` and `explain state`.

use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::{Assessment, Effects, Influence, OrderCause, Takeover, Unread, unread_state};

use super::wording::{self, simulated_from, spell_out_states};
use super::{failure_causes, uncertainty, unknown};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::placement::{ConsideredV1, PlacementV1};
use crate::json::reasons::ReasonV1;
use crate::json::state::StatesV1;
use crate::text::phrases::{duration, host, name};

const MAX_ROWS: usize = 16;

/// Builds the answer of `explain placement`, and adds the outcome of a simulated move to each candidate node.
pub(crate) fn of_placement(
    path: &str,
    estate: &Estate,
    role: GroupId,
    result: &mut PlacementV1,
    takeover: &Takeover,
) -> AnswerV1 {
    for (candidate, effects) in &takeover.candidates {
        let called = &estate.cluster.nodes[*candidate].name;
        if let Some(node) = result.nodes.iter_mut().find(|node| node.node == *called && node.place.is_some())
        {
            node.why.extend(problem(estate, &effects.of_role(estate, role)));
        }
    }
    let chosen = result.nodes.iter().find(|node| node.place == Some(1));
    let goes = match (chosen, result.drawn_from) {
        _ if takeover.stops_cluster() => {
            "goes nowhere: the whole cluster stops for lack of quorum".to_owned()
        }
        _ if result.blocked => "has no node to go to: anti-affinity rules them all out".to_owned(),
        (None, _) => "has no node to go to".to_owned(),
        (Some(node), equals @ 2..) => {
            format!("goes to one of {equals} nodes, such as {}", host(&node.node))
        }
        (Some(node), _) => format!("goes to {}", host(&node.node)),
    };
    let but = takeover.result.as_ref().filter(|_| chosen.is_some()).and_then(|(assessment, owner)| {
        let own = assessment.effects.of_role(estate, role);
        let ends =
            own.failed_attempts.first().map(|_| format!("; it ends on {}", wording::node(estate, *owner)));
        let harm = problem(estate, &own).map(|harm| harm + &ends.unwrap_or_default());
        doubt(estate, assessment, Some(role)).or(harm)
    });
    let goes = but.map_or_else(|| goes.clone(), |but| format!("{goes}, but {but}"));
    let mut answer = AnswerV1::new(format!(
        "If {}, role {} {goes}. Until then it is {}.",
        result.cause,
        name(&result.group),
        spell_out_states(&result.state)
    ));
    let row = |node: &ConsideredV1| {
        vec![
            host(&node.node),
            node.place.map_or("skipped".to_owned(), |place| place.to_string()),
            node.why.join("; "),
        ]
    };
    answer.table = TableV1::of(&["NODE", "CHOICE", "WHY"], result.nodes.iter().map(row).collect(), MAX_ROWS);
    if let Some((assessment, _)) = &takeover.result {
        unknown::add(&mut answer, estate, &unread_of(estate, assessment, Some(role)));
        answer.reasons = ReasonV1::all(estate, assessment);
    }
    AnswerV1 { basis: simulated_from(path), ..answer }
}

/// The first thing that goes wrong with a role, as a clause.
fn problem(estate: &Estate, own: &Effects) -> Option<String> {
    let failure = own.failed_orders.iter().find_map(|order| match &order.cause {
        Some(OrderCause::Failure(failure)) => Some(failure),
        _ => None,
    });
    let failure = failure.or(own.failed_attempts.first()).map(|one| failure_causes::failure(estate, one));
    failure.or_else(|| uncertainty::first_harm(estate, own)).or_else(|| {
        own.missing_evidence.first().map(|_| "it is unknown whether the role works there".to_owned())
    })
}

/// The missing facts on which the outcome for a role, or for the whole cluster, depends.
fn unread_of(estate: &Estate, assessment: &Assessment, role: Option<GroupId>) -> Vec<Unread> {
    let matters =
        |one: &Unread| one.fact.role(estate).is_none_or(|of| Some(of) == role || estate.groups[of].core);
    assessment.unread.iter().copied().filter(matters).collect()
}

/// Describes, as a clause, the random choice or the missing facts on which that outcome depends.
fn doubt(estate: &Estate, assessment: &Assessment, role: Option<GroupId>) -> Option<String> {
    let chance = assessment.chance.as_ref().filter(|chance| {
        chance.site == ChoicePoint::TieBreakerVote || role.is_some_and(|role| chance.roles.contains(&role))
    });
    chance.map(|chance| uncertainty::describe_random_choice(estate, chance)).or_else(|| {
        let unread =
            unread_of(estate, assessment, role).into_iter().filter(|one| one.influence == Influence::Verdict);
        unknown::summary(estate, unread.map(|one| one.fact)).map(|facts| format!("that depends on {facts}"))
    })
}

pub(crate) fn of_states(
    path: &str,
    (estate, subjects): (&Estate, &[Subject]),
    result: &StatesV1,
    assessment: &Assessment,
) -> AnswerV1 {
    let mut answer =
        AnswerV1 { sentences: Vec::new(), basis: simulated_from(path), ..AnswerV1::new(String::new()) };
    let time = |ms| duration(Millis(ms));
    for (state, subject) in result.states.iter().zip(subjects) {
        let role = match *subject {
            Subject::Node(_) => None,
            Subject::Group(role) => Some(role),
            Subject::Resource(one) => Some(estate.resources[one].group),
        };
        let mut unread = unread_state(estate, *subject);
        let doubt = unknown::summary(estate, unread.iter().map(|one| one.fact))
            .map(|facts| format!("that depends on {facts}"))
            .or_else(|| doubt(estate, assessment, role));
        unread.extend(
            unread_of(estate, assessment, role).iter().filter(|one| one.influence == Influence::Verdict),
        );
        unknown::add(&mut answer, estate, &unread);
        let kind = if state.kind == "group" { "role" } else { state.kind };
        let why = match (state.because.first(), doubt) {
            (Some(because), Some(doubt)) => format!(": {}. But {doubt}", because.text),
            (Some(because), None) => format!(": {}", because.text),
            (None, Some(doubt)) => format!(", but {doubt}"),
            (None, None) => ": no problem found".to_owned(),
        };
        answer.sentences.push(format!(
            "At {}, {kind} {} would be {}{why}.",
            time(result.at_ms),
            name(&state.name),
            spell_out_states(&state.state)
        ));
        answer
            .sentences
            .extend(state.because.iter().skip(1).map(|because| format!("Also: {}.", because.text)));
        answer
            .sentences
            .extend(state.due.first().map(|due| format!("Next, at {}: {}.", time(due.at_ms), due.text)));
    }
    let facts = result.states.iter().take(1).flat_map(|state| state.facts.iter().zip(&state.told));
    answer.table =
        TableV1::of(&[], facts.map(|(fact, told)| vec![time(fact.t_ms), told.clone()]).collect(), MAX_ROWS);
    answer
}
