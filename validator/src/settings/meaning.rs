//! One form for all ways to write a value: `"15min"` and `900000` are the same restart period.

use crate::document::values::{Quantity, Unit};
use crate::survey::{dependencies, paths};
use crate::syntax::tree::{Node, Tree};
use crate::words::names::folded;
use crate::words::{accounts, keywords, lists, times};

/// The value of a setting.
#[derive(Clone)]
pub(super) struct Value {
    /// For people.
    pub(super) written: String,
    /// For comparing.
    pub(super) meaning: String,
}

impl Value {
    /// Its meaning has a capital letter, so no folded text equals it.
    pub(super) fn unknown() -> Value {
        Value { written: "unknown".to_owned(), meaning: "Unknown".to_owned() }
    }

    pub(super) fn of(key: &str, tree: &Tree) -> Value {
        let may_hold_password = matches!(key, "command-line" | "startup-parameters");
        if may_hold_password {
            return Value { written: "not shown".to_owned(), meaning: written(tree) };
        }
        Value { written: written(tree), meaning: meaning(key, tree) }
    }
}

fn written(tree: &Tree) -> String {
    match &tree.node {
        Node::String(text) => text.clone(),
        Node::Integer(number) => number.to_string(),
        Node::Float(number) => number.to_string(),
        Node::Boolean(yes) => yes.to_string(),
        Node::Array(items) if items.is_empty() => "none".to_owned(),
        Node::Array(items) => items.iter().map(written).collect::<Vec<_>>().join(", "),
        Node::Table(entries) => {
            entries.iter().map(|(key, value)| format!("{} {}", key.value, written(value))).collect()
        }
    }
}

fn meaning(key: &str, tree: &Tree) -> String {
    match (&tree.node, key) {
        (Node::Array(items), _) => {
            let key_of_items = if key == "depends-on" { "name" } else { key };
            let items: Vec<String> = items.iter().map(|item| meaning(key_of_items, item)).collect();
            if key == "preferred-owners" { items.join("\n") } else { as_set(items, "\n") }
        }
        (Node::Table(entries), _) => {
            entries.iter().map(|(spread, time)| spread.value.clone() + &meaning(key, time)).collect()
        }
        (Node::String(text), "name") => folded(text),
        (Node::String(text), "depends-on") => {
            let parts = dependencies::parse(text).unwrap_or_else(|_| {
                lists::items(text).into_iter().map(|name| vec![name.to_owned()]).collect()
            });
            let alternatives =
                |part: &Vec<String>| as_set(part.iter().map(|name| folded(name)).collect(), "\t");
            as_set(parts.iter().map(alternatives).collect(), "\n")
        }
        (Node::String(text), "path" | "share-path" | "store-path" | "configuration-file" | "volumes") => {
            paths::volume(text)
        }
        (Node::String(text), "to") => folded(&accounts::plain_spelling(text)),
        _ => {
            let text = written(tree);
            let time = number(key, &text).and_then(|number| Quantity::Number(number).time(unit(key)));
            time.or_else(|| times::parse_time(&text)).map_or_else(|| folded(&text), |time| time.0.to_string())
        }
    }
}

fn as_set(mut items: Vec<String>, separator: &str) -> String {
    items.sort();
    items.dedup();
    items.join(separator)
}

/// The number by which Windows stores a value.
fn number(key: &str, text: &str) -> Option<u64> {
    let (names, step): (&[&str], u64) = match key {
        "priority" => (&["NoAutoStart", "Low", "Medium", "High"], 1000),
        "restart-action" => (&["DontRestart", "RestartNoNotify", "RestartNotify"], 1),
        "auto-failback-type" => (&["Prevent", "Allow"], 1),
        "cold-start-setting" => (&["Always", "DoNotStart", "Allowed"], 1),
        _ => (&[], 0),
    };
    let named =
        names.iter().position(|name| keywords::same_word(name, text)).map(|index| index as u64 * step);
    named
        .or_else(|| keywords::number(text)?.try_into().ok())
        .or_else(|| keywords::yes_or_no(text).map(u64::from))
}

/// The unit of a bare number. Milliseconds leave what is no time as it is.
fn unit(key: &str) -> Unit {
    match key {
        "failover-period" => Unit::Hours,
        "witness-restart-interval" | "request-reply-timeout" | "shutdown-timeout-in-minutes" => Unit::Minutes,
        "resiliency-default-period"
        | "resiliency-period"
        | "quarantine-duration"
        | "quorum-arbitration-time-max"
        | "cluster-group-wait-delay"
        | "group-dependency-timeout"
        | "disk-arb-interval"
        | "arbitration-delay"
        | "startup-delay" => Unit::Seconds,
        _ if key.starts_with("clus-svc-") && key.contains("-timeout") => Unit::Seconds,
        _ => Unit::Milliseconds,
    }
}

/// A value as Windows stores it: `"15min"` is a restart period of 900000, and `"High"` a priority of 3000.
pub(crate) fn stored_number(key: &str, text: &str) -> Option<i64> {
    let of_time = || Some(times::parse_time(text)?.0 / Quantity::Number(1).time(unit(key))?.0);
    if text == "-1" { Some(u32::MAX.into()) } else { number(key, text).or_else(of_time)?.try_into().ok() }
}
