//! Everyday words as verbs of a command line: `patch N2`, `reboot N2`, `failover SQLG`.

use super::asked::{RequestedAction, plainly};
use crate::survey::Survey;
use crate::syntax::nearest::nearest;
use crate::words::keywords::{one_of, same_word};

/// Words that mean another verb: for a node, and for anything else.
const VERBS: [(&[&str], &[&str], Option<&str>); 7] = [
    (&["reboot"], &["node-reboot"], Some("node-reboot")),
    (&["restart"], &["node-reboot"], None),
    (&["lose", "crash", "fail"], &["node-power-off"], Some("fail")),
    (&["shutdown"], &["node-stop", "how=shutdown"], Some("node-stop")),
    (&["stop"], &["node-stop"], Some("offline")),
    (&["start"], &["node-start"], Some("online")),
    (&["failover"], &["drain"], Some("move")),
];

/// The verbs of a script that are meant. `then` between two of them works as `--then` does.
pub(crate) fn expand(asked: &RequestedAction, survey: &Survey) -> Vec<RequestedAction> {
    let is_name = |word: &str| {
        [Survey::node, Survey::group, Survey::resource].iter().any(|find| find(survey, word).is_some())
    };
    let mut at = asked.at.clone();
    asked
        .words
        .split(|word| word == "then" && !is_name(word))
        .flat_map(|words| expand_one(&RequestedAction { words: words.to_vec(), at: at.take() }, survey))
        .collect()
}

fn expand_one(asked: &RequestedAction, survey: &Survey) -> Vec<RequestedAction> {
    let plain = plainly(asked, survey);
    let Some((verb, rest)) = plain.words.split_first() else { return vec![plain] };
    if same_word(verb, "patch") {
        return patch(rest, plain.at.clone(), survey);
    }
    let is_node = rest.first().is_some_and(|name| {
        let nodes = survey.nodes.iter().map(|node| node.name.value.as_str());
        let is_mistyped = || survey.group(name).is_none() && nearest(name, nodes).is_some();
        survey.resource(name).is_none() && (survey.node(name).is_some() || is_mistyped())
    });
    let meant = VERBS
        .iter()
        .find(|(words, ..)| one_of(verb, words).is_some())
        .map_or(&[][..], |(_, of_node, other)| if is_node { of_node } else { other.as_slice() });
    match meant.split_first() {
        Some((meant, arguments)) if meant != verb => {
            let words =
                [*meant].into_iter().chain(rest.iter().map(String::as_str)).chain(arguments.iter().copied());
            vec![RequestedAction { words: words.map(str::to_owned).collect(), at: plain.at.clone() }]
        }
        _ => vec![asked.clone()],
    }
}

/// Each node in turn is drained, restarted and resumed; without a name, all of them. Before Windows Server 2012 there is no
/// drain: the shutdown moves the roles.
fn patch(words: &[String], mut at: Option<String>, survey: &Survey) -> Vec<RequestedAction> {
    let (arguments, mut nodes): (Vec<&String>, Vec<&String>) =
        words.iter().partition(|word| word.contains('='));
    if nodes.is_empty() {
        nodes = survey.nodes.iter().map(|node| &node.name.value).collect();
    }
    at = at.or_else(|| arguments.iter().find_map(|word| word.strip_prefix("at=")).map(str::to_owned));
    let (of_resume, of_drain): (Vec<&String>, Vec<&String>) = arguments
        .into_iter()
        .filter(|word| !word.starts_with("at="))
        .partition(|word| word.starts_with("failback="));
    let first =
        if survey.windows.is_some_and(|windows| windows.has_priorities()) { "drain" } else { "pause" };
    let steps = [(first, of_drain), ("node-reboot", Vec::new()), ("resume", of_resume)];
    let all = nodes.into_iter().flat_map(|node| {
        steps.iter().map(move |(verb, arguments)| {
            [*verb, node]
                .into_iter()
                .chain(arguments.iter().map(|word| word.as_str()))
                .map(str::to_owned)
                .collect()
        })
    });
    all.map(|words| RequestedAction { words, at: at.take() }).collect()
}
