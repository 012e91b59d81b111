//! Expands shorthands such as `patch N2`, `reboot N2` and `failover SQLG` to script verbs.

use callboard_sim::model::estate::Estate;
use callboard_sim::world::World;

use super::asked::{RequestedAction, normalize_action_words, split_at_then};
use super::losses;
use crate::survey::Survey;
use crate::syntax::nearest::nearest;
use crate::words::keywords::{find_keyword, same_word};

/// The command-line shorthands for script verbs, as (spellings, verb if the target is a node, verb for other
/// targets).
const VERB_ALIASES: [(&[&str], &[&str], Option<&str>); 7] = [
    (&["reboot"], &["node-reboot"], Some("node-reboot")),
    (&["restart"], &["node-reboot"], None),
    (&["crash", "fail"], &["node-power-off"], Some("fail")),
    (&["shutdown"], &["node-stop", "how=shutdown"], Some("node-stop")),
    (&["stop"], &["node-stop"], Some("offline")),
    (&["start"], &["node-start"], Some("online")),
    (&["failover"], &["drain"], Some("move")),
];

/// A callback that simulates command-line actions, and returns the cluster's resulting configuration and
/// state.
pub(crate) type SimulateActions<'a> = &'a dyn Fn(&[RequestedAction]) -> Option<(Estate, World)>;

/// Expands command-line shorthands such as `reboot` and `patch` to script verbs.
pub(crate) fn expand_aliases(
    requested: &[RequestedAction],
    survey: &Survey,
    state_after: SimulateActions<'_>,
) -> Vec<RequestedAction> {
    let mut expanded = Vec::new();
    for action in requested.iter().flat_map(|action| split_at_then(action, survey)) {
        let normalized = normalize_action_words(&action, survey);
        match normalized.words.split_first() {
            Some((verb, rest)) if same_word(verb, "patch") => {
                // The order depends on where the roles and the primaries are by then.
                let names_nodes = rest.iter().any(|word| !word.contains('='));
                let state =
                    if names_nodes && survey.replicas.is_empty() { None } else { state_after(&expanded) };
                expanded.extend(expand_patch_shorthand(rest, normalized.at.clone(), survey, state));
            }
            Some((verb, _)) if same_word(verb, "lose") => {
                // Losses of several kinds must stay one action, so that they happen at the same time.
                let only = <[_; 1]>::try_from(losses::split(&normalized, survey));
                expanded.push(only.map_or(normalized, |[loss]| loss));
            }
            _ => expanded.push(expand_verb_alias(&action, normalized, survey)),
        }
    }
    expanded
}

fn expand_verb_alias(
    requested: &RequestedAction,
    normalized: RequestedAction,
    survey: &Survey,
) -> RequestedAction {
    let Some((verb, rest)) = normalized.words.split_first() else { return normalized };
    match resolve_alias(verb, rest, survey).split_first() {
        Some((expanded, arguments)) if expanded != verb => {
            let words = [*expanded]
                .into_iter()
                .chain(rest.iter().map(String::as_str))
                .chain(arguments.iter().copied());
            RequestedAction { words: words.map(str::to_owned).collect(), at: normalized.at.clone() }
        }
        _ if same_word(verb, "failover") => normalized,
        _ => requested.clone(),
    }
}

/// Returns the script verb that a word means before these targets and arguments, followed by the arguments that
/// it implies. Empty if the word is no shorthand.
pub(super) fn resolve_alias(verb: &str, rest: &[String], survey: &Survey) -> &'static [&'static str] {
    let is_node = rest.first().is_some_and(|name| {
        let nodes = survey.nodes.iter().map(|node| node.name.value.as_str());
        let is_mistyped = || survey.group(name).is_none() && nearest(name, nodes).is_some();
        survey.resource(name).is_none() && (survey.node(name).is_some() || is_mistyped())
    });
    let is_for_sql_server = |word: &String| {
        word.starts_with("allow-data-loss=") || !is_node && survey.find_availability_group(word).is_some()
    };
    if same_word(verb, "failover") && rest.iter().any(is_for_sql_server) {
        return &[];
    }
    let expanded = VERB_ALIASES
        .iter()
        .find(|(words, ..)| find_keyword(verb, words).is_some())
        .map_or(&[][..], |(_, for_node, other)| if is_node { for_node } else { other.as_slice() });
    let is_site = rest.first().is_some_and(|name| {
        let others = [Survey::node, Survey::group, Survey::resource];
        survey.is_site_name(name) && others.iter().all(|find| find(survey, name).is_none())
    });
    let is_loss = find_keyword(verb, &["crash", "fail", "node-power-off"]).is_some();
    if is_site && is_loss { &["site-loss"] } else { expanded }
}

/// Expands the shorthand `patch`: drains, restarts and resumes each named node in turn, or all
/// nodes. Before Windows Server 2012 there is no drain, so the shutdown moves the roles. From the cluster's
/// `state` it takes the order of the nodes, and the steps for replicas, as a patch plan does.
pub(super) fn expand_patch_shorthand(
    words: &[String],
    mut at: Option<String>,
    survey: &Survey,
    state: Option<(Estate, World)>,
) -> Vec<RequestedAction> {
    let (arguments, nodes): (Vec<&String>, Vec<&String>) = words.iter().partition(|word| word.contains('='));
    at = at.or_else(|| arguments.iter().find_map(|word| word.strip_prefix("at=")).map(str::to_owned));
    let (resume_arguments, drain_arguments): (Vec<&String>, Vec<&String>) = arguments
        .into_iter()
        .filter(|word| !word.starts_with("at="))
        .partition(|word| word.starts_with("failback="));
    let first =
        if survey.windows.is_some_and(|windows| windows.has_priorities()) { "drain" } else { "pause" };
    let steps = [(first, drain_arguments), ("node-reboot", Vec::new()), ("resume", resume_arguments)];
    let patch_node = |node: &str| -> Vec<Vec<String>> {
        let words = |(verb, arguments): &(&str, Vec<&String>)| {
            [*verb, node]
                .into_iter()
                .chain(arguments.iter().map(|word| word.as_str()))
                .map(str::to_owned)
                .collect()
        };
        steps.iter().map(words).collect()
    };
    let upgrade = state.and_then(|(estate, world)| {
        super::upgrade::rolling_upgrade_actions(&nodes, survey, (&estate, &world), patch_node)
    });
    let all = upgrade.unwrap_or_else(|| match nodes.is_empty() {
        true => survey.nodes.iter().flat_map(|node| patch_node(&node.name.value)).collect(),
        false => nodes.iter().flat_map(|node| patch_node(node)).collect(),
    });
    all.into_iter().map(|words| RequestedAction { words, at: at.take() }).collect()
}
