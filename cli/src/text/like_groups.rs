//! Says once what holds for many availability groups.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::ModeChange;
use callboard_sim::model::estate::Estate;

use super::phrases::{capitalize, join_list, quoted_name, sort_naturally};

/// Two sentences are no longer than one about both groups.
pub(crate) const MIN_FOLDED_GROUPS: usize = 3;
const MAX_EXCEPTIONS: usize = 4;
/// These stand for the name of a group and the number of a step. No name has control characters.
pub(crate) const GROUP: &str = "\u{1}";
const STEP: &str = "\u{2}";

pub(crate) fn describe_mode(mode: ModeChange) -> String {
    let name = mode.key_and_value().1.to_lowercase().replace('_', " ");
    if matches!(mode, ModeChange::Failover(_)) { name + " failover" } else { name }
}

/// A sentence about exactly one group.
struct Sentence<'a> {
    position: usize,
    group: &'a str,
    steps: Vec<usize>,
}

fn find_name(text: &str, name: &str) -> Option<usize> {
    let is_of_name = |letter: char| letter.is_alphanumeric() || "_-".contains(letter);
    let mut starts = text.match_indices(name).map(|(at, _)| at);
    starts.find(|at| !text[..*at].ends_with(is_of_name) && !text[at + name.len()..].starts_with(is_of_name))
}

/// Returns the text without its group and its step numbers, and those.
fn split<'a>(position: usize, text: &str, groups: &'a [String]) -> Option<(String, Sentence<'a>)> {
    let (group, at) = groups
        .iter()
        .filter_map(|name| Some((name, find_name(text, name)?)))
        .max_by_key(|(name, _)| name.len())?;
    let text =
        [&text[..at], GROUP, &text[at + group.len()..]].concat().replace(&format!("\"{GROUP}\""), GROUP);
    let mut steps = Vec::new();
    let mut pieces = text.split("tep ");
    let mut pattern = pieces.next()?.to_owned();
    for piece in pieces {
        let rest = piece.trim_start_matches(|letter: char| letter.is_ascii_digit());
        match piece[..piece.len() - rest.len()].parse() {
            Ok(number) => {
                steps.push(number);
                pattern.extend(["tep", STEP, rest]);
            }
            Err(_) => pattern.extend(["tep ", piece]),
        }
    }
    Some((pattern, Sentence { position, group, steps }))
}

/// Names some of the groups as a subject in the singular. No name is left out that the reader cannot infer.
pub(crate) fn name_each(some: &BTreeSet<&str>, all: &[String]) -> String {
    let others = Vec::from_iter(all.iter().map(String::as_str).filter(|name| !some.contains(name)));
    match others.len() {
        0 => format!("each of the {} groups", all.len()),
        count if count <= MAX_EXCEPTIONS && count < some.len() => {
            format!("each group (except {})", others.join(", "))
        }
        _ => {
            let mut names = Vec::from_iter(some.iter().copied());
            sort_naturally(&mut names);
            format!("each of {} groups ({})", names.len(), names.join(", "))
        }
    }
}

/// Like [`name_each`], in the plural and with quotes. A few groups are always named.
pub(crate) fn name_all(some: &[&str], all: &[String]) -> String {
    let quoted = |names: &[&str]| {
        let mut names = Vec::from_iter(names.iter().copied().map(quoted_name));
        sort_naturally(&mut names);
        names
    };
    let others = Vec::from_iter(all.iter().map(String::as_str).filter(|name| !some.contains(name)));
    match (some.len(), others.len()) {
        (..=MAX_EXCEPTIONS, _) => join_list(quoted(some), "and"),
        (count, 0) => format!("the {count} groups"),
        (count, ..=MAX_EXCEPTIONS) => {
            format!("{count} groups (all but {})", join_list(quoted(&others), "and"))
        }
        (count, _) => format!("{count} groups ({})", quoted(some).join(", ")),
    }
}

/// Lists the roles of the availability groups.
pub(crate) fn names(estate: &Estate) -> Vec<String> {
    let roles = estate.availability_groups.iter().map(|group| estate.resources[group.resource].group);
    roles.map(|role| estate.groups[role].name.clone()).collect()
}

fn join(pattern: &str, sentences: &[Sentence<'_>], subject: &str) -> String {
    let mut pieces = pattern.split(STEP);
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for (at, piece) in pieces.enumerate() {
        let numbers = || sentences.iter().filter_map(|one| one.steps.get(at).copied());
        let (first, last) = (numbers().min().unwrap_or_default(), numbers().max().unwrap_or_default());
        text += &if first == last || text.ends_with("rom step") {
            format!(" {first}{piece}")
        } else if text.ends_with(" to step") || text.ends_with("ntil step") {
            format!(" {last}{piece}")
        } else {
            format!("s {first} to {last}{piece}")
        };
    }
    let starts_sentence = text.starts_with(GROUP) && text.ends_with('.');
    text.replace(GROUP, &if starts_sentence { capitalize(subject) } else { subject.to_owned() })
}

/// Merges the sentences that differ only in their group and their step numbers. Returns each sentence that is left
/// with the position of the first that it stands for.
pub(crate) fn fold_with_positions(texts: Vec<String>, groups: &[String]) -> BTreeMap<usize, String> {
    let mut alike: BTreeMap<String, Vec<Sentence<'_>>> = BTreeMap::new();
    for (pattern, sentence) in texts.iter().enumerate().filter_map(|(at, text)| split(at, text, groups)) {
        alike.entry(pattern).or_default().push(sentence);
    }
    let mut left: BTreeMap<usize, String> = texts.into_iter().enumerate().collect();
    for (pattern, sentences) in alike {
        let named: BTreeSet<&str> = sentences.iter().map(|one| one.group).collect();
        if named.len() >= MIN_FOLDED_GROUPS {
            for sentence in &sentences {
                left.remove(&sentence.position);
            }
            left.insert(sentences[0].position, join(&pattern, &sentences, &name_each(&named, groups)));
        }
    }
    left
}

/// Like [`fold_with_positions`], and says nothing twice.
pub(crate) fn fold(texts: impl IntoIterator<Item = String>, groups: &[String]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let distinct = texts.into_iter().filter(|text| seen.insert(text.clone())).collect();
    fold_with_positions(distinct, groups).into_values().collect()
}
