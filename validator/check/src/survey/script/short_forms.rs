//! Expands the short forms `patch all` and `set TARGET Name=value` of the command line.

use callboard_sim::model::verb::VERBS;

use crate::document::keys::Key;
use crate::survey::Survey;
use crate::words::keywords::{find_keyword, same_word};

/// Returns the long form of an action. A word that names an object keeps that meaning.
pub(super) fn expand(words: &[String], survey: &Survey) -> Vec<String> {
    let mut words = words.to_vec();
    match words.first().and_then(|verb| find_keyword(verb, &["patch", "set"])) {
        Some("patch") => drop_all(&mut words, survey),
        Some(_) => expand_assignment(&mut words, survey),
        None => {}
    }
    words
}

fn drop_all(words: &mut Vec<String>, survey: &Survey) {
    if let [_, target, arguments @ ..] = &words[..]
        && target.eq_ignore_ascii_case("all")
        && survey.node(target).is_none()
        && arguments.iter().all(|word| word.contains('='))
    {
        words.remove(1);
    }
}

fn expand_assignment(words: &mut Vec<String>, survey: &Survey) {
    let name_of = |word: &str| word.split('=').next().unwrap_or_default().to_owned();
    if words.iter().any(|word| find_keyword(&name_of(word), &["property", "value"]).is_some()) {
        return;
    }

    let assignments = Vec::from_iter(words.iter().enumerate().filter_map(|(at, word)| {
        let (name, value) = word.split_once('=')?;
        let is_object =
            [Survey::node, Survey::group, Survey::resource].iter().any(|find| find(survey, word).is_some());
        (!name.is_empty() && !is_object && !is_argument(name)).then_some((at, name, value))
    }));
    if let [(at, name, value)] = assignments[..] {
        let key = keys_called(name).next().map_or(name, |key| key.name());
        let long = [format!("property={key}"), format!("value={value}")];
        words.splice(at..=at, long);
    }
}

fn is_argument(name: &str) -> bool {
    let mut keys = VERBS.iter().flat_map(|verb| verb.optional).chain(&["at", "target"]);
    keys.any(|key| same_word(key, name))
}

/// Lists the keys that have this name in an estate file, and then those that have it in Windows.
pub fn keys_called(name: &str) -> impl Iterator<Item = Key> {
    let in_file = Key::ALL.iter().filter(move |key| same_word(key.name(), name));
    let elsewhere = Key::ALL.iter().filter(move |key| {
        let row = key.row();
        [row.alternative_name, row.windows_name, row.windows_alias]
            .into_iter()
            .flatten()
            .any(|one| same_word(one, name))
    });
    in_file.chain(elsewhere).copied()
}
