//! The answers of `explain placement` and `explain state`.

use callboard_sim::model::time::Millis;

use super::wording::{simulated_from, states};
use crate::output::answer::{AnswerV1, TableV1};
use crate::output::placement::{ConsideredV1, PlacementV1};
use crate::output::state::StatesV1;
use crate::text::phrases::{duration, host, name};

const MOST_ROWS: usize = 16;

pub(crate) fn of_placement(path: &str, result: &PlacementV1) -> AnswerV1 {
    let chosen = result.nodes.iter().find(|node| node.place == Some(1));
    let goes = match (chosen, result.drawn_from) {
        _ if result.blocked => "has no node to go to: anti-affinity rules them all out".to_owned(),
        (None, _) => "has no node to go to".to_owned(),
        (Some(node), equals @ 2..) => {
            format!("goes to one of {equals} equally good nodes, such as {}", host(&node.node))
        }
        (Some(node), _) => format!("goes to {}", host(&node.node)),
    };
    let mut answer = AnswerV1::new(format!(
        "If {}, role {} {goes}. Until then it is {}.",
        result.cause,
        name(&result.group),
        states(&result.state)
    ));
    let row = |node: &ConsideredV1| {
        vec![
            host(&node.node),
            node.place.map_or("skipped".to_owned(), |place| place.to_string()),
            node.why.join("; "),
        ]
    };
    answer.table = TableV1::of(&["NODE", "CHOICE", "WHY"], result.nodes.iter().map(row).collect(), MOST_ROWS);
    AnswerV1 { basis: simulated_from(path), ..answer }
}

pub(crate) fn of_states(path: &str, result: &StatesV1) -> AnswerV1 {
    let mut answer =
        AnswerV1 { sentences: Vec::new(), basis: simulated_from(path), ..AnswerV1::new(String::new()) };
    let time = |ms| duration(Millis(ms));
    for state in &result.states {
        let kind = if state.kind == "group" { "role" } else { state.kind };
        let why = state.because.first().map_or("no problem found", |because| &because.text);
        answer.sentences.push(format!(
            "At {}, {kind} {} would be {}: {why}.",
            time(result.at_ms),
            name(&state.name),
            states(&state.state)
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
        TableV1::of(&[], facts.map(|(fact, told)| vec![time(fact.t_ms), told.clone()]).collect(), MOST_ROWS);
    answer
}
