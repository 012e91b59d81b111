//! Renders the trace of a run as a timeline.

use std::io::{self, Write};

use callboard_diagnosis::reference::citations::pages_for_sources;
use callboard_sim::model::estate::Estate;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::record_text;
use callboard_text::printable;

use super::format_rule_ids;
use super::parts::Detail;

/// Prints the trace of a simulation run in order, with related records merged into one line.
pub(super) fn print_trace(
    estate: &Estate,
    trace: &[Record],
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    group_records_by_line(trace)
        .into_iter()
        .try_for_each(|facts| print_timeline_line(estate, facts, detail, out))
}

/// Prints a trace with its heading and its sources: as ids on each line with `-v`, and else as pages below it.
pub(super) fn print_timeline(
    estate: &Estate,
    trace: &[Record],
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    if detail == Detail::Verbose {
        writeln!(out, "\ntimeline, with [rules] and {{events}}")?;
        return print_trace(estate, trace, detail, out);
    }
    writeln!(out, "\ntimeline, with {{events}}")?;
    print_trace(estate, trace, detail, out)?;
    let pages = pages_for_sources(trace.iter().flat_map(|record| record.rules().iter().copied()));
    if !pages.is_empty() {
        writeln!(out, "\nsources")?;
    }
    pages.iter().try_for_each(|page| writeln!(out, "  {page}"))
}

/// Groups the trace records that are printed as one timeline line, because several resources made the same
/// change for the same reason. The record of a service's start is dropped if the next record says that the
/// service read its configuration.
fn group_records_by_line(trace: &[Record]) -> Vec<&[Record]> {
    let mut lines: Vec<&[Record]> = trace.chunk_by(is_same_state_change).collect();
    let starts = |facts: &[Record]| matches!(facts, [Record { what: RecordKind::ServiceStarted { .. }, .. }]);
    let reads =
        |facts: &[Record]| matches!(facts, [Record { what: RecordKind::ConfigurationRead { .. }, .. }]);
    let is_redundant: Vec<bool> = (0..lines.len())
        .map(|index| starts(lines[index]) && lines.get(index + 1).is_some_and(|next| reads(next)))
        .collect();
    let mut redundant = is_redundant.into_iter();
    lines.retain(|_| !redundant.next().unwrap_or(false));
    lines
}

fn is_same_state_change(a: &Record, b: &Record) -> bool {
    match (&a.what, &b.what) {
        (
            RecordKind::ResourceStateChanged { from, to, .. },
            RecordKind::ResourceStateChanged { from: other_from, to: other_to, .. },
        ) => (from, to) == (other_from, other_to) && has_same_time_and_cause(a, b),
        (RecordKind::HeartbeatsLate { .. }, RecordKind::HeartbeatsLate { .. })
        | (RecordKind::NodeUnreachable { .. }, RecordKind::NodeUnreachable { .. }) => {
            has_same_time_and_cause(a, b)
        }
        _ => false,
    }
}

fn has_same_time_and_cause(a: &Record, b: &Record) -> bool {
    (a.at, a.node, a.reason) == (b.at, b.node, b.reason)
}

fn print_timeline_line(
    estate: &Estate,
    facts: &[Record],
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    let record = &facts[0];
    let node = record.node.map_or("", |node| &estate.cluster.nodes[node].name);
    let rules = if detail == Detail::Verbose { format_rule_ids(record.rules()) } else { String::new() };
    let sentence = record_text::joint_sentence(estate, facts);
    let (node, sentence) = (printable(node), printable(&sentence));
    writeln!(
        out,
        "  {:>8}  {node:4} {sentence}{rules}{}",
        record.at.human_readable(),
        format_event_ids(estate, record)
    )
}

/// Formats a record's Windows event ids with the nodes that log them. The ids of routine state changes are
/// left out; they appear only in the JSON.
fn format_event_ids(estate: &Estate, record: &Record) -> String {
    const STATE_CHANGE_EVENTS: [u16; 2] = [1637, 1674];
    let notable = record.events.iter().filter(|event| !STATE_CHANGE_EVENTS.contains(&event.id));
    let labels: Vec<String> =
        notable.map(|event| format!("{}@{}", event.id, estate.cluster.nodes[event.node].name)).collect();
    if labels.is_empty() { String::new() } else { format!(" {{{}}}", printable(&labels.join(" "))) }
}
