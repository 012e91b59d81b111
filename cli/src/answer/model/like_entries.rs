//! Merges the entries of a list that differ only in the availability group that they name.

use super::Statement;
use super::layout::Group;
use crate::text::like_groups::{GROUP, name_all};
use crate::text::phrases::quoted_name;

/// The words after which a name is the subject of a clause.
const BEFORE_SUBJECT: [&str; 5] = [", ", ": ", "; ", " because ", " so "];
/// The words after which it is an object. After any other, it may be that of a database or a login.
const BEFORE_OBJECT: [&str; 3] = [" of ", " in ", " for "];

/// Entries stay apart if anything else differs, such as a command or a time.
pub(super) fn merge(entries: Vec<Group>, groups: &[String]) -> Vec<Group> {
    let quoted = Vec::from_iter(groups.iter().map(|name| (name.as_str(), quoted_name(name))));
    let mut merged: Vec<(Group, Option<Group>, Vec<&str>)> = Vec::new();
    for entry in entries {
        let named = quoted.iter().find(|(_, name)| entry.iter().any(|one| one.clause.contains(name)));
        let pattern = named.map(|(_, name)| reword(&entry, |text, _| without_name(text, name)));
        let name = named.map(|(name, _)| *name);
        match merged.iter_mut().find(|(_, known, _)| known.is_some() && *known == pattern) {
            Some((.., names)) => names.extend(name.filter(|name| !names.contains(name))),
            None => merged.push((entry, pattern, Vec::from_iter(name))),
        }
    }
    let finish = |(entry, pattern, names): (Group, Option<Group>, Vec<&str>)| match pattern {
        Some(pattern) if names.len() > 1 => {
            reword(&pattern, |text, is_clause| with_names(text, is_clause.then(|| name_all(&names, groups))))
        }
        _ => entry,
    };
    merged.into_iter().map(finish).collect()
}

/// `change` gets each text, and whether it is the main clause of its statement.
fn reword(entry: &[Statement], change: impl Fn(&str, bool) -> String) -> Group {
    let mut entry = entry.to_vec();
    for statement in &mut entry {
        statement.clause = change(&statement.clause, true);
        for text in statement.remarks.iter_mut().chain(&mut statement.details) {
            *text = change(text, false);
        }
    }
    entry
}

fn is_object_next(text: &str) -> bool {
    BEFORE_OBJECT.iter().any(|words| text.ends_with(words))
}

fn without_name(text: &str, name: &str) -> String {
    let mut pieces = text.split(name);
    let mut pattern = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let is_subject = pattern.is_empty() || BEFORE_SUBJECT.iter().any(|words| pattern.ends_with(words));
        pattern.extend([if is_subject || is_object_next(&pattern) { GROUP } else { name }, piece]);
    }
    pattern
}

/// Puts the names in the first gap, and refers to them in the others. A subject stays in the singular.
fn with_names(pattern: &str, mut names: Option<String>) -> String {
    let mut pieces = pattern.split(GROUP);
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        text += &match names.take() {
            Some(names) if is_object_next(&text) => names,
            Some(names) => format!("each of {names}"),
            None => "each".to_owned(),
        };
        text += piece;
    }
    text
}
