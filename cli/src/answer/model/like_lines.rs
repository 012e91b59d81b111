//! Joins the long lines of a short answer that differ only in a name or two: "...; likewise for N2".

use std::collections::BTreeSet;

use super::layout::Group;
use super::statement::{Mention, Statement};
use crate::json::parts::LabelV1;
use crate::text::phrases::join_list;
use crate::text::prose::{Span, mask_names, spans};

/// A shorter line is quicker to read twice than to read with "likewise".
const MIN_WORDS: usize = 8;
const MAX_DIFFERENT_NAMES: usize = 2;
/// The word that introduces a further cause.
pub(crate) const ALSO: &str = "also: ";

pub(super) fn join(groups: &mut Vec<Group>) {
    for group in groups.iter_mut() {
        group.iter_mut().for_each(join_parts);
        group.iter_mut().for_each(join_remarks);
        let classes =
            classify(std::mem::take(group), |one, other| is_long(&one.clause) && is_like(one, other));
        group.extend(classes.into_iter().map(|(first, others)| absorb(first, &Vec::from_iter(&others))));
    }

    for (first, others) in classify(std::mem::take(groups), are_like) {
        let absorb_at =
            |(at, one)| absorb(one, &Vec::from_iter(others.iter().filter_map(|group| group.get(at))));
        groups.push(first.into_iter().enumerate().map(absorb_at).collect());
    }
    share_fixes(groups);
}

/// Pairs the first item of each kind with the later ones.
fn classify<T>(items: Vec<T>, are_alike: fn(&T, &T) -> bool) -> Vec<(T, Vec<T>)> {
    let mut classes: Vec<(T, Vec<T>)> = Vec::new();
    for item in items {
        match classes.iter_mut().find(|(first, _)| are_alike(first, &item)) {
            Some((_, others)) => others.push(item),
            None => classes.push((item, Vec::new())),
        }
    }
    classes
}

fn are_like(one: &Group, other: &Group) -> bool {
    // The same finding in the file of another node has lost its fix as a repetition.
    let is_repeated = matches!(&other[..], [only] if only.citation.is_some() && only.clause == one[0].clause);

    (one.len() == other.len() || is_repeated)
        && one.iter().zip(other).all(|(one, other)| is_like(one, other))
        && one.iter().any(|statement| is_long(&statement.clause))
}

/// Steps are followed one by one, and so are the errors in a file's syntax.
fn is_like(one: &Statement, other: &Statement) -> bool {
    let code = |statement: &Statement| statement.citation.as_ref().map(|citation| citation.code);
    one.label == other.label
        && one.label != LabelV1::Next
        && code(one) == code(other)
        && !is_about_syntax(one)
        && one.steps.is_empty()
        && other.steps.is_empty()
        && one.remarks.len() == other.remarks.len()
        && one.texts().zip(other.texts()).all(|(first, second)| {
            // The place of an error takes the room of a second name.
            let limit = if one.label == LabelV1::Error { 1 } else { MAX_DIFFERENT_NAMES };
            find_other_names(first, second).is_some_and(|pairs| pairs.len() <= limit)
        })
}

fn is_about_syntax(statement: &Statement) -> bool {
    statement.citation.as_ref().is_some_and(|citation| citation.code.starts_with("SYN"))
}

pub(super) fn is_long(text: &str) -> bool {
    text.split(' ').nth(MIN_WORDS - 1).is_some()
}

pub(super) fn are_like_texts(one: &str, other: &str) -> bool {
    find_other_names(one, other).is_some()
}

/// Joins the causes of a problem whose whole text is one line, with semicolons between them.
fn join_parts(statement: &mut Statement) {
    const SEPARATOR: &str = "; ";
    if ![LabelV1::Cause, LabelV1::Warning].contains(&statement.label) {
        return;
    }

    let mut start = 0;
    let mut classes: Vec<(String, Vec<String>)> = Vec::new();
    for masked in mask_names(&statement.clause).split(SEPARATOR) {
        let part = statement.clause[start..start + masked.len()].to_owned();
        start += masked.len() + SEPARATOR.len();
        match classes.last_mut().filter(|(first, _)| find_like_ending(first, &part).is_some()) {
            Some((_, others)) => others.push(part),
            None => classes.push((part, Vec::new())),
        }
    }

    let parts = classes.iter().map(|(first, others)| {
        let ending = others.first().and_then(|other| find_like_ending(first, other)).unwrap_or(first);
        extend(first, &describe_others(ending, others.iter().map(|text| (text, None))))
    });
    statement.clause = Vec::from_iter(parts).join(SEPARATOR);
}

/// Returns `text`, or what follows its introduction, if that is long and differs from `other` only in names.
fn find_like_ending<'a>(text: &'a str, other: &str) -> Option<&'a str> {
    let mut endings = [text].into_iter().chain(text.split_once(": ").map(|(_, rest)| rest));
    endings.find(|ending| is_long(ending) && are_like_texts(ending, other))
}

/// Joins the further causes of a problem. A rule code that several of them have stays on the first.
fn join_remarks(statement: &mut Statement) {
    if statement.remarks.is_empty() || statement.label.is_fix() {
        return;
    }
    let is_alike = |one: &String, other: &String| is_long(one) && are_like_texts(one, other);
    let classes = classify(Vec::from_iter(statement.texts().cloned()), is_alike);

    let mut codes = BTreeSet::new();
    let mut texts = classes.into_iter().map(|(first, others)| {
        let ending = describe_others(&first, others.iter().map(|text| (text, None)));
        match split_code(&first) {
            Some((text, code)) if !codes.insert(code.to_owned()) => extend(text, &ending),
            Some(_) | None => extend(&first, &ending),
        }
    });
    statement.clause = texts.next().unwrap_or_default();
    statement.remarks = texts.collect();
}

fn split_code(text: &str) -> Option<(&str, &str)> {
    let (text, code) = text.strip_suffix(')')?.rsplit_once(" (")?;
    callboard_validator::rules::by_code(code).map(|_| (text, code))
}

fn absorb(mut first: Statement, others: &[&Statement]) -> Statement {
    if others.is_empty() {
        return first;
    }
    // Each error must be corrected at its own place.
    let own_place = first.citation.as_ref().and_then(|citation| citation.place.clone());
    let place_of = |other: &Statement| {
        let place = other.citation.as_ref()?.place.clone();
        place.filter(|place| other.label == LabelV1::Error && Some(place) != own_place.as_ref())
    };
    let ending = describe_others(&first.clause, others.iter().map(|other| (&other.clause, place_of(other))));
    first.clause = extend(&first.clause, &ending);

    for (at, remark) in first.remarks.iter_mut().enumerate() {
        *remark =
            extend(remark, &describe_others(remark, others.iter().map(|other| (&other.remarks[at], None))));
    }
    for other in others {
        let commands =
            Vec::from_iter(other.commands.iter().filter(|one| !first.commands.contains(one)).cloned());
        first.commands.extend(commands);
        if let (Mention::Description(own), Mention::Description(more)) = (&mut first.mention, &other.mention)
        {
            own.extend(more.iter().cloned());
        }
    }
    first
}

/// Words what some like texts add to the first, each with its place. Empty if they only repeat it.
fn describe_others<'a>(first: &str, others: impl Iterator<Item = (&'a String, Option<String>)>) -> String {
    let mut items = Vec::new();
    let mut replaced = BTreeSet::new();
    for (text, place) in others {
        let pairs = find_other_names(first, text).unwrap_or_default();
        let mut names = Vec::from_iter(pairs.iter().map(|(_, name)| (*name).to_owned()));
        if let [(a, b), (c, d)] = pairs[..]
            && is_same_name(a, d)
            && is_same_name(b, c)
        {
            names.pop();
            replaced.insert(a);
        }

        names.extend(place);
        let item = match &names[..] {
            [] => continue,
            [name] => name.clone(),
            [name, rest @ ..] => format!("{name} ({})", rest.join(", ")),
        };
        if !items.contains(&item) {
            items.push(item);
        }
    }
    if items.is_empty() {
        return String::new();
    }

    let has_sentences = first.ends_with('.') && first.contains(". ");
    let lead = if has_sentences { ". The same applies to" } else { "; likewise for" };
    let swap = replaced.first().map_or_default(|name| format!(" in place of {name}"));
    format!("{lead} {}{swap}", join_list(items, "and"))
}

fn is_same_name(one: &str, other: &str) -> bool {
    one.trim_matches(['"', '`']) == other.trim_matches(['"', '`'])
}

fn extend(text: &str, ending: &str) -> String {
    match text.strip_suffix('.') {
        Some(sentence) => format!("{sentence}{ending}."),
        None => format!("{text}{ending}"),
    }
}

/// Returns each name of `first` with the name that `other` has in its place; `None` if they differ in more than that.
pub(super) fn find_other_names<'a>(first: &'a str, other: &'a str) -> Option<Vec<(&'a str, &'a str)>> {
    let [first, other] =
        [first, other].map(|text| split_words(text.trim_start_matches(ALSO).trim_end_matches('.')));
    if first.len() != other.len() {
        return None;
    }

    let mut pairs = Vec::new();
    for pair in first.into_iter().zip(other).filter(|(own, other)| own != other) {
        if !is_name(pair.0) || !is_name(pair.1) {
            return None;
        }
        if !pairs.contains(&pair) {
            pairs.push(pair);
        }
    }
    (pairs.len() <= MAX_DIFFERENT_NAMES).then_some(pairs)
}

/// Splits a text into words and punctuation. A name in quotes is one word, and so is `step 3`.
fn split_words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for span in spans(text) {
        let mut rest = match span {
            Span::Plain(text) => text,
            Span::Quoted(name) | Span::Code(name) => {
                words.push(name);
                continue;
            }
        };
        while let Some(first) = rest.chars().next() {
            let start = if is_step(rest) { "step ".len() } else { 0 };
            let length = rest[start..].find([' ', ',', ';', ':', '(', ')']).unwrap_or(rest.len() - start);
            let word;
            (word, rest) = rest.split_at((start + length).max(first.len_utf8()));
            words.push(word);
        }
    }
    words
}

fn is_step(text: &str) -> bool {
    text.strip_prefix("step ").is_some_and(|number| number.starts_with(|c: char| c.is_ascii_digit()))
}

/// Accepts what is quoted, a step, and a server such as `SQL2` or `DB\HR`. A figure, a state and a rule code are no names, because
/// they change what a line means.
fn is_name(word: &str) -> bool {
    let is_host = word.starts_with(char::is_alphabetic)
        && word.contains(|c: char| c.is_ascii_digit() || c == '\\')
        && callboard_validator::rules::by_code(word).is_none();
    word.starts_with(['"', '`']) || is_host
}

/// Lets neighboring findings share a fix that has the same words for each.
fn share_fixes(groups: &mut [Group]) {
    for at in 1..groups.len() {
        let ([.., earlier], [later, ..]) = groups.split_at_mut(at) else { continue };
        let is_shared = matches!((&earlier[..], &later[..]), ([finding, fix], [other, next])
            if finding.citation.is_some()
                && !is_about_syntax(finding)
                && finding.label == other.label
                && fix.label.is_fix() && fix == next);
        if is_shared {
            earlier.pop();
        }
    }
}
