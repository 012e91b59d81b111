//! Resolves the word `lose` to the fault that lasts for each kind of target.

use super::asked::RequestedAction;
use crate::survey::{ResourceType, Survey, same_name};
use crate::syntax::nearest::nearest;
use crate::words::keywords::same_word;

/// The only verb of a loss that takes no target.
const WITNESS_LOSS: &str = "witness-loss";
const DATABASE_LOSS: &str = "database-loss";

/// Splits a normalized `lose` into one action for each verb that its targets need. Any other action is
/// returned as it is.
pub(super) fn split(action: &RequestedAction, survey: &Survey) -> Vec<RequestedAction> {
    let Some((_, rest)) = action.words.split_first().filter(|(verb, _)| same_word(verb, "lose")) else {
        return vec![action.clone()];
    };
    let (mut losses, mut arguments): (Vec<Vec<String>>, Vec<String>) = (Vec::new(), Vec::new());
    for word in rest {
        // `target=NAME` is the long way to write a target.
        let word = word.strip_prefix("target=").unwrap_or(word);
        let verb = match lasting_fault(word, survey) {
            Some(verb) => verb,
            None if word.contains('=') => {
                arguments.push(word.to_owned());
                continue;
            }
            None => guess(word, survey),
        };
        let target = (verb != WITNESS_LOSS).then(|| word.to_owned());
        match losses.iter_mut().find(|words| words[0] == verb) {
            Some(words) => words.extend(target),
            None => losses.push([verb.to_owned()].into_iter().chain(target).collect()),
        }
    }
    if losses.is_empty() {
        losses.push(vec!["lose".to_owned()]);
    }
    let action =
        |words| RequestedAction { words: [words, arguments.clone()].concat(), at: action.at.clone() };
    losses.into_iter().map(action).collect()
}

/// Returns the verb for the loss of one target, and whether that verb takes the target.
pub(super) fn resolve(name: &str, survey: &Survey) -> (&'static str, bool) {
    let verb = lasting_fault(name, survey).unwrap_or_else(|| guess(name, survey));
    (verb, verb != WITNESS_LOSS)
}

/// Returns the verb for the loss of a named object. No fault makes other resources fail for good.
fn lasting_fault(name: &str, survey: &Survey) -> Option<&'static str> {
    let witness = survey.quorum_resource();
    let share = witness.and_then(|one| survey.document.resource[one].value.share_path.text());
    let is_database = survey.databases().any(|(_, database)| same_name(database, name));
    Some(match survey.resource(name) {
        // A resource of the same name has verbs of its own, and its loss is the milder question.
        _ if survey.node(name).is_some() => "node-power-off",
        found @ Some(_) if found == witness => WITNESS_LOSS,
        Some(disk) if survey.resources[disk].kind == ResourceType::PhysicalDisk => "disk-path-loss",
        Some(_) => "fail",
        None if survey.group(name).is_some() && !is_database => "fail",
        None if survey.is_site_name(name) => "site-loss",
        None if survey.network(name).is_some() => "network-cut",
        None if same_word(name, "witness") || share.is_some_and(|path| same_name(path, name)) => WITNESS_LOSS,
        None if is_database => DATABASE_LOSS,
        None => return None,
    })
}

/// Returns a verb for an unknown name, so that its error lists the kind of object that was probably meant.
fn guess(name: &str, survey: &Survey) -> &'static str {
    let nodes = survey.nodes.iter().map(|node| node.name.value.as_str());
    let resources = survey.resources.iter().map(|resource| resource.name.value.as_str());
    if nearest(name, nodes).is_some() {
        "node-power-off"
    } else if nearest(name, resources).is_some() {
        "fail"
    } else if nearest(name, survey.databases().map(|(_, database)| database)).is_some() {
        DATABASE_LOSS
    } else {
        "node-power-off"
    }
}
