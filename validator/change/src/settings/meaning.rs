//! Normalizes values for comparison, so that `"15min"` and `900000` are the same restart period.

use callboard_check::document::keys::{DefaultValue, Key, StringKind, ValueType};
use callboard_check::document::values::{Quantity, Unit};
use callboard_check::survey::paths;
use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::dependencies;
use callboard_check::words::names::folded;
use callboard_check::words::{accounts, lists, times};

/// The value of a setting, in a form for display and a form for comparison.
#[derive(Clone)]
pub(super) struct ComparableValue {
    /// The value as it is shown to the user.
    pub(super) display_form: String,
    /// The setting's value in the normalized spelling that is used for comparison.
    pub(super) comparison_form: String,
}

impl ComparableValue {
    /// Creates the placeholder for a setting whose value is unknown. It is compared as `Unknown`, with a
    /// capital letter, so that it equals no normalized value.
    pub(super) fn placeholder_for_unknown() -> ComparableValue {
        ComparableValue { display_form: "unknown".to_owned(), comparison_form: "Unknown".to_owned() }
    }

    pub(super) fn is_unknown(&self) -> bool {
        self.comparison_form == Self::placeholder_for_unknown().comparison_form
    }

    /// Returns whether omitting the key would mean the same.
    pub(super) fn is_default_of(&self, key: Option<Key>) -> bool {
        let default = match key.map(|key| (key.row().value_type, key.row().default)) {
            Some((form, DefaultValue::Number(number))) => normalized_scalar(form, &number.to_string()),
            Some((form, DefaultValue::Keyword(word))) => normalized_scalar(form, word),
            _ => String::new(),
        };
        self.comparison_form == default
    }

    /// Normalizes a setting's value according to the value type of its estate key. `key` is `None` for an
    /// entry of `[timings]` or `[assumptions]`, which has no fixed keys.
    pub(super) fn from_tree(key: Option<Key>, tree: &Tree) -> ComparableValue {
        match key.map_or(ValueType::TimeDistribution(Unit::Milliseconds), |key| key.row().value_type) {
            ValueType::Text(StringKind::SecretCommandLine) => {
                ComparableValue { display_form: "not shown".to_owned(), comparison_form: display_text(tree) }
            }
            form => ComparableValue {
                display_form: display_text(tree),
                comparison_form: normalized_text(form, tree),
            },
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

fn normalized_text(form: ValueType, tree: &Tree) -> String {
    match (&tree.node, form) {
        (Node::Array(items), _) => {
            let item_form = form.string_kind().map_or(form, ValueType::Text);
            let items: Vec<String> = items.iter().map(|item| normalized_text(item_form, item)).collect();
            if matches!(form, ValueType::OrderedList(_)) {
                // The items of a routing list can be lists themselves.
                items.join("\n\n")
            } else {
                join_sorted_unique(items, "\n")
            }
        }
        (Node::Table(entries), _) => {
            entries.iter().map(|(spread, time)| spread.value.clone() + &normalized_text(form, time)).collect()
        }
        (Node::String(text), ValueType::Dependencies) => {
            let parts = dependencies::parse_expression(text).unwrap_or_else(|_| {
                lists::items(text).into_iter().map(|name| vec![name.to_owned()]).collect()
            });
            let alternatives =
                |part: &Vec<String>| join_sorted_unique(part.iter().map(|name| folded(name)).collect(), "\t");
            join_sorted_unique(parts.iter().map(alternatives).collect(), "\n")
        }
        (Node::String(text), ValueType::Text(StringKind::Path | StringKind::Volume)) => {
            paths::normalize_volume_path(text)
        }
        (Node::String(text), ValueType::Text(StringKind::AccountList)) => {
            folded(&accounts::normalize_account(text))
        }
        _ => normalized_scalar(form, &display_text(tree)),
    }
}

fn normalized_scalar(form: ValueType, text: &str) -> String {
    if form.string_kind().is_some() {
        return folded(text);
    }

    // For a number that is not a duration, milliseconds act as a factor of 1.
    let unit = form.unit().unwrap_or(Unit::Milliseconds);
    let from_number = || Quantity::Number(form.to_windows_number(text)?.try_into().ok()?).time(unit);
    let time = times::parse_time(text).or_else(from_number);
    time.map_or_else(|| folded(text), |time| time.0.to_string())
}

fn join_sorted_unique(mut items: Vec<String>, separator: &str) -> String {
    items.sort();
    items.dedup();
    items.join(separator)
}
