//! Gives the steps of a scenario file the shorthands of the command line, such as `lose` and `patch`.

use callboard_sim::model::estate::Estate;
use callboard_sim::world::World;

use super::{aliases, losses};
use crate::document::any_value::AnyValue;
use crate::document::scenario::ScriptDocument;
use crate::source::{Located, Place};
use crate::survey::{Survey, same_name};
use crate::syntax::field::Field;
use crate::syntax::tree::Node;
use crate::words::keywords::same_word;

type Line = Located<ScriptDocument>;

/// Expands a step to batches of steps with one verb and at most one target. Each batch waits for the one before.
/// `state` gives the cluster after the earlier steps.
pub(super) fn expand(
    line: &Line,
    survey: &Survey,
    state: impl FnOnce() -> Option<(Estate, World)>,
) -> Vec<Vec<Line>> {
    let Some(verb) = line.value.verb.located() else { return vec![vec![line.clone()]] };
    let mut common = line.clone();
    let mut targets = Vec::from_iter(common.value.target.0.take().map(|target| *target));
    targets.append(&mut common.value.targets);
    if same_word(verb.value, "patch") {
        return expand_patch(&common, &targets, survey, state());
    }
    let with_target = |target| {
        let mut step = common.clone();
        step.value.target = target;
        resolve_verb(&mut step.value, verb, survey);
        step
    };
    let none = targets.is_empty().then(Field::default);
    vec![targets.into_iter().map(Field::of).chain(none).map(with_target).collect()]
}

fn resolve_verb(step: &mut ScriptDocument, verb: Located<&String>, survey: &Survey) {
    if let Some(target) = step.target.text().filter(|_| same_word(verb.value, "lose")) {
        let (fault, takes_target) = losses::resolve(target, survey);
        step.verb = text_field(fault, verb.place);
        step.target.0.take_if(|_| !takes_target);
        return;
    }
    let forced = step.allow_data_loss.value().map(|flag| format!("allow-data-loss={}", flag.0));
    let rest = Vec::from_iter(step.target.value().cloned().into_iter().chain(forced));
    if let [meant, arguments @ ..] = aliases::resolve_alias(verb.value, &rest, survey) {
        step.verb = text_field(meant, verb.place);
        arguments.iter().for_each(|argument| set_argument(step, argument, verb.place));
    }
}

fn expand_patch(
    patch: &Line,
    nodes: &[Located<String>],
    survey: &Survey,
    state: Option<(Estate, World)>,
) -> Vec<Vec<Line>> {
    let place = patch.place;
    // The command line reads a word with `=` as an argument. Here it is an unknown node, and is reported as one.
    let names = Vec::from_iter(nodes.iter().map(|node| node.value.replace('=', " ")));
    let mut of_drain = patch.value.clone();
    let mut at = std::mem::take(&mut of_drain.at);
    let of_resume =
        ScriptDocument { failback: std::mem::take(&mut of_drain.failback), ..ScriptDocument::default() };
    let mut batches = Vec::new();
    for action in aliases::expand_patch_shorthand(&names, None, survey, state) {
        let [verb, target, arguments @ ..] = &action.words[..] else { continue };
        let mut step = match verb.as_str() {
            "drain" | "pause" => of_drain.clone(),
            "resume" => of_resume.clone(),
            _ => ScriptDocument::default(),
        };
        let written = nodes.iter().find(|node| same_name(&node.value, target));
        step.at = std::mem::take(&mut at);
        step.verb = text_field(verb, place);
        step.target = text_field(target, written.map_or(place, |node| node.place));
        arguments.iter().for_each(|argument| set_argument(&mut step, argument, place));
        batches.push(vec![Located::new(step, place)]);
    }
    batches
}

/// Sets an argument that a shorthand implies.
fn set_argument(step: &mut ScriptDocument, argument: &str, place: Place) {
    match argument.split_once('=') {
        Some(("how", how)) => step.how = text_field(how, place),
        Some(("to", node)) => step.to = text_field(node, place),
        Some(("node", node)) => step.node = text_field(node, place),
        Some(("property", key)) => step.property = text_field(key, place),
        Some(("value", value)) => {
            step.value = Field::of(Located::new(AnyValue(Node::String(value.to_owned())), place));
        }
        _ => unreachable!("no shorthand implies `{argument}`"),
    }
}

fn text_field(text: &str, place: Place) -> Field<String> {
    Field::of(Located::new(text.to_owned(), place))
}
