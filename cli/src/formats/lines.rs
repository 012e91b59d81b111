//! Writes a trace for `grep` and scripts: one line of `key=value` pairs per record, in this order:
//!
//! * `t`: the time in milliseconds;
//! * the object, keyed by its kind: `resource=SSIS`, `group=`, `node=`, `network=`, `between=`, `service=`,
//!   `checkpoint=`, `file=`, `entry=`, `client=`, `package=`, `cluster=`;
//! * `node`: where it happened; or `by`: the observing node, if the object is itself a node;
//! * `action`: the new state of a state change, the verb of an action or fault, or else the record's kind in
//!   `runs/1`;
//! * `verb`, `from` and `to`, if the record has them;
//! * `rule`: the comma-separated ids of the rules that applied, if any.
//!
//! A value with special characters is double-quoted, with the escapes `\"`, `\\` and `\u{...}`.

use std::fmt;
use std::io::{self, Write};

use callboard_sim::model::estate::Estate;
use callboard_sim::record::{Object, Record, RecordKind};
use callboard_sim::record_text::{self, RecordText};
use callboard_text::QuotedIfNeeded;

/// Writes one line of `key=value` pairs for each event of a simulation's trace.
pub(crate) fn write(estate: &Estate, trace: &[Record], out: &mut dyn Write) -> io::Result<()> {
    trace.iter().try_for_each(|record| write_line(estate, record, out))
}

fn write_line(estate: &Estate, record: &Record, out: &mut dyn Write) -> io::Result<()> {
    let text = record_text::describe(estate, record);
    write!(out, "t={} {}={}", record.at.0, object_kind_key(text.about), QuotedIfNeeded(&text.object))?;
    if let Some(node) = record.node.filter(|node| text.about != Object::Node(*node)) {
        let key = if matches!(text.about, Object::Node(_)) { "by" } else { "node" };
        write!(out, " {key}={}", QuotedIfNeeded(&estate.cluster.nodes[node].name))?;
    }
    write_action_field(record, &text, out)?;
    for (index, rule) in record.rules().iter().enumerate() {
        write!(out, "{}{rule}", if index == 0 { " rule=" } else { "," })?;
    }
    writeln!(out)
}

fn write_action_field(record: &Record, text: &RecordText, out: &mut dyn Write) -> io::Result<()> {
    let to = text.to.as_deref().unwrap_or_default();
    match record.what {
        RecordKind::ResourceStateChanged { .. }
        | RecordKind::GroupStateChanged { .. }
        | RecordKind::NodeStateChanged { .. }
        | RecordKind::NodeStatusChanged { .. }
        | RecordKind::NetworkStateChanged { .. } => write!(out, " action={}", KebabCaseDisplay(to)),
        RecordKind::Injected { .. } => write!(out, " action={to}"),
        RecordKind::Refused { .. } | RecordKind::FaultEnded { .. } => {
            write!(out, " action={} verb={to}", text.kind)
        }
        _ => {
            write!(out, " action={}", text.kind)?;
            let changes = [("from", &text.from), ("to", &text.to)];
            let stated = changes.into_iter().filter_map(|(key, value)| Some((key, value.as_deref()?)));
            stated.into_iter().try_for_each(|(key, value)| write!(out, " {key}={}", QuotedIfNeeded(value)))
        }
    }
}

fn object_kind_key(object: Object) -> &'static str {
    match object {
        Object::Cluster => "cluster",
        Object::Node(_) => "node",
        Object::Network(_) => "network",
        Object::Between(..) => "between",
        Object::Group(_) => "group",
        Object::Resource(_) => "resource",
        Object::Service(_) => "service",
        Object::Checkpoint(_) => "checkpoint",
        Object::File(_) => "file",
        Object::Entry(_) => "entry",
        Object::Client(_) => "client",
        Object::Package(_) => "package",
    }
}

/// Displays a CamelCase name in kebab case: `OnlinePending` becomes `online-pending`.
struct KebabCaseDisplay<'a>(&'a str);

impl fmt::Display for KebabCaseDisplay<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, c) in self.0.char_indices() {
            let hyphen = if c.is_ascii_uppercase() && index > 0 { "-" } else { "" };
            write!(f, "{hyphen}{}", c.to_ascii_lowercase())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn state_names_become_kebab_case() {
        assert_eq!(KebabCaseDisplay("OnlinePending").to_string(), "online-pending");
    }
}
