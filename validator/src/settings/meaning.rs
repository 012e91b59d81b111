//! Normalizes values for comparison, so that `"15min"` and `900000` are the same restart period.

use crate::document::keys::{Form, Key, Meaning};
use crate::document::values::{Quantity, Unit};
use crate::survey::{dependencies, paths};
use crate::syntax::tree::{Node, Tree};
use crate::words::names::folded;
use crate::words::{accounts, lists, times};

/// The value of a setting, in a form for display and a form for comparison.
#[derive(Clone)]
pub(super) struct ComparableValue {
    /// The value as it is shown to the user.
    pub(super) written: String,
    /// The normalized value that is compared.
    pub(super) meaning: String,
}

impl ComparableValue {
    /// Creates the placeholder for an unread value. Its capital letter keeps it distinct from all normalized
    /// values.
    pub(super) fn unknown() -> ComparableValue {
        ComparableValue { written: "unknown".to_owned(), meaning: "Unknown".to_owned() }
    }

    /// Normalizes a value according to its key. `None` stands for an entry of `[timings]` or `[assumptions]`.
    pub(super) fn of(key: Option<Key>, tree: &Tree) -> ComparableValue {
        match key.map_or(Form::Spread(Unit::Milliseconds), |key| key.row().form) {
            Form::Text(Meaning::Secret) => {
                ComparableValue { written: "not shown".to_owned(), meaning: display_text(tree) }
            }
            form => ComparableValue { written: display_text(tree), meaning: normalized_text(form, tree) },
        }
    }
}

fn display_text(tree: &Tree) -> String {
    match &tree.node {
        Node::String(text) => text.clone(),
        Node::Integer(number) => number.to_string(),
        Node::Float(number) => number.to_string(),
        Node::Boolean(yes) => yes.to_string(),
        Node::Array(items) if items.is_empty() => "none".to_owned(),
        Node::Array(items) => items.iter().map(display_text).collect::<Vec<_>>().join(", "),
        Node::Table(entries) => {
            entries.iter().map(|(key, value)| format!("{} {}", key.value, display_text(value))).collect()
        }
    }
}

fn normalized_text(form: Form, tree: &Tree) -> String {
    match (&tree.node, form) {
        (Node::Array(items), _) => {
            let of_items = form.meaning().map_or(form, Form::Text);
            let items: Vec<String> = items.iter().map(|item| normalized_text(of_items, item)).collect();
            if matches!(form, Form::Sequence(_)) { items.join("\n") } else { join_as_set(items, "\n") }
        }
        (Node::Table(entries), _) => {
            entries.iter().map(|(spread, time)| spread.value.clone() + &normalized_text(form, time)).collect()
        }
        (Node::String(text), Form::Dependencies) => {
            let parts = dependencies::parse(text).unwrap_or_else(|_| {
                lists::items(text).into_iter().map(|name| vec![name.to_owned()]).collect()
            });
            let alternatives =
                |part: &Vec<String>| join_as_set(part.iter().map(|name| folded(name)).collect(), "\t");
            join_as_set(parts.iter().map(alternatives).collect(), "\n")
        }
        (Node::String(text), Form::Text(Meaning::Path | Meaning::Volume)) => paths::volume(text),
        (Node::String(text), Form::Text(Meaning::Accounts)) => folded(&accounts::plain_spelling(text)),
        _ if form.meaning().is_some() => folded(&display_text(tree)),
        _ => {
            let text = display_text(tree);
            // For a number that is not a duration, milliseconds act as a factor of 1.
            let unit = form.unit().unwrap_or(Unit::Milliseconds);
            let of_number = || Quantity::Number(form.stored_number(&text)?.try_into().ok()?).time(unit);
            let time = times::parse_time(&text).or_else(of_number);
            time.map_or_else(|| folded(&text), |time| time.0.to_string())
        }
    }
}

fn join_as_set(mut items: Vec<String>, separator: &str) -> String {
    items.sort();
    items.dedup();
    items.join(separator)
}
