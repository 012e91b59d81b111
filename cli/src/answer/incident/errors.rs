//! Words the known errors of some logs, and what is still wrong at their end.

use callboard_diagnosis::log_errors::{ErrorState, KnownError, LogErrors, OpenFault, reasons_of};
use callboard_diagnosis::reference::messages::heading::list_name;
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural, truncate_chars};
use callboard_text::{count_with_noun, printable};
use callboard_validator::logs::{LastingKind, LogPlace};

use super::described::DescribedLogs;
use super::focus::{Focus, Opening};
use super::position::Position;
use super::tables::LogTables;
use crate::answer::phrases::known_message::{self, title_of_match};
use crate::answer::{Answer, Headline, Priority, Statement, Table};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

const MAX_FAULTS: usize = 3;
const MAX_SUBJECTS: usize = 4;
const FIRST_ROWS: usize = 4;
const LATEST_ROWS: usize = 8;
const MAX_ROUTINE: usize = 3;
const MAX_QUOTED_CHARS: usize = 300;

pub(super) fn describe_error(error: &KnownError) -> String {
    title_of_match(&error.message.found, &error.message.text)
}

pub(crate) fn describe_fault(fault: &OpenFault) -> String {
    let count = fault.subjects.len();
    let names = fault.subjects.iter().take(MAX_SUBJECTS).map(|name| quoted_name(name));
    let rest = (count > MAX_SUBJECTS).then(|| format!("{} more", count - MAX_SUBJECTS));
    let names = join_list(names.chain(rest), "and");
    let databases = format!("{} {names}", singular_or_plural(count, "database", "databases"));
    let on = fault.latest.node.as_ref().map_or_default(|node| format!(" on {}", display_host(node)));
    let is = if fault.latest.is_translated { "was" } else { "is" };
    match fault.latest.kind {
        LastingKind::WaitsForCluster => {
            format!("SQL Server{on} is waiting for its cluster, so no replica has started there")
        }
        LastingKind::Suspended => format!("data movement of {databases} {is} suspended{on}"),
        LastingKind::NotRecovered => format!("the recovery of {databases} has failed{on}"),
        LastingKind::LogFull => format!("the transaction log of {databases} {is} full{on}"),
        LastingKind::Disconnected => format!("the connection to {names} has timed out{on}"),
    }
}

/// Describes the open faults. With `leads`, the first one is line 1.
pub(super) fn describe_open(errors: &LogErrors, leads: bool) -> Answer {
    let mut answer = Answer::default();
    let mut groups = Vec::new();
    for fault in &errors.open {
        let text = describe_fault(fault);
        let missing = match fault.latest.kind {
            LastingKind::WaitsForCluster => "no end of the wait",
            LastingKind::Suspended => "no resume",
            LastingKind::NotRecovered => "no new start",
            LastingKind::LogFull => "no log backup",
            LastingKind::Disconnected => "no new connection",
        };
        let time = time_or_line(fault.latest.last);
        let (headline, since) = if fault.latest.is_translated {
            (
                Headline::new(ToneV1::Unknown, "MAY BE UNRESOLVED"),
                format!(
                    "it was logged at {time}; the log is not in English, so its end may have been missed"
                ),
            )
        } else {
            (Headline::new(ToneV1::Bad, "UNRESOLVED"), format!("the log shows {missing} after {time}"))
        };
        let problem = if leads && groups.is_empty() {
            answer.head(headline.saying(text));
            answer.add(Statement::next(Priority::Fix, "check that it still holds, and apply the fix"));
            since
        } else {
            format!("{text}; {since}")
        };
        groups.push([vec![Statement::new(LabelV1::Problem, problem)], cause_and_fix(fault)].concat());
    }
    answer.add_first(MAX_FAULTS, groups);
    answer
}

fn cause_and_fix(fault: &OpenFault) -> Vec<Statement> {
    // The message itself is routine, so its entry has no cause of a wait that lasts.
    if fault.latest.kind == LastingKind::WaitsForCluster {
        let fix = "check the Cluster service on that node and the others; `callboard report` gives the way back from an export";
        return vec![
            Statement::new(LabelV1::Cause, "the Cluster service there is stopped, or has no quorum"),
            Statement::new(LabelV1::Try, fix)
                .with_commands([CommandV1::on_server("Get-Service ClusSvc; Get-ClusterNode")]),
        ];
    }

    let own = fault.message.iter().map(|one| &one.found);
    let known = fault.reason.as_ref();
    let Some(before) = known.map(|one| &one.text).or(reasons_of(&fault.latest).first()) else {
        return own.flat_map(known_message::cause_and_fix).collect();
    };
    let quote = truncate_chars(&printable(&before.replace('\n', " ")), MAX_QUOTED_CHARS);
    let mut statements =
        vec![Statement::verbatim(LabelV1::Cause, format!("The error just before it: {quote}"))];
    statements.extend(known.iter().flat_map(|one| known_message::cause_and_fix(&one.found)));
    // Its own cause only points to that error.
    statements.extend(own.flat_map(known_message::fix));
    statements
}

fn time_or_line(place: LogPlace) -> String {
    Some(Position::as_logged(place).date_and_time())
        .filter(|time| !time.is_empty())
        .unwrap_or_else(|| format!("line {}", place.line))
}

fn is_routine(error: &KnownError) -> bool {
    matches!(error.state, ErrorState::Routine | ErrorState::Notice) && !error.is_asked
}

/// Lists the errors that are not routine, and that no incident tells of.
pub(super) fn short_table(focus: &Focus<'_>, tables: LogTables<'_>) -> Table {
    let is_told = |one: &KnownError| one.is_in_timeline && focus.opening == Opening::Incidents;
    let listed = focus.errors.known.iter().filter(|one| !is_routine(one) && !is_told(one));
    // The latest always have a row, so that no older error displaces one.
    let mut times = Vec::from_iter(listed.clone().map(|one| one.last.order()));
    times.sort_unstable();
    let oldest_shown = times.iter().rev().take(LATEST_ROWS).min().copied();
    let kept =
        listed.enumerate().filter(|(rank, one)| *rank < FIRST_ROWS || Some(one.last.order()) >= oldest_shown);
    let short = table(kept.map(|(_, error)| error), tables);
    let more = times.len() - short.shown.rows.len();
    short.with_more(more)
}

pub(crate) fn table<'a>(errors: impl Iterator<Item = &'a KnownError>, tables: LogTables<'_>) -> Table {
    let row = |error: &KnownError| {
        let last = Position::as_logged(error.last);
        let end = if error.state == ErrorState::Resolved { " (resolved)" } else { "" };
        vec![
            last.date_and_time(),
            tables.format_position(last),
            error.count.to_string(),
            describe_error(error) + end,
        ]
    };
    Table::of(&["LAST LOGGED", "EVIDENCE", "COUNT", "KNOWN ERROR"], errors.map(row).collect(), usize::MAX)
}

/// Puts the errors that most servers log into one clause. Every failover brings notices, so those are left out.
pub(crate) fn routine_clause(logs: &DescribedLogs, errors: &LogErrors) -> Option<String> {
    let is_told = |one: &KnownError| {
        one.is_in_timeline || one.state == ErrorState::Notice && !logs.incidents.is_empty()
    };
    let routine = Vec::from_iter(errors.known.iter().filter(|one| is_routine(one) && !is_told(one)));
    let describe = |error: &&KnownError| {
        let name = if error.message.entry().id == routine[0].message.entry().id {
            describe_error(error)
        } else {
            list_name(error.message.entry(), &error.message.text)
        };
        format!("{name} ({}, last at {})", count_with_noun(error.count, "time"), time_or_line(error.last))
    };
    let rest = (routine.len() > MAX_ROUTINE).then(|| format!("{} more", routine.len() - MAX_ROUTINE));
    let list = Vec::from_iter(routine.iter().take(MAX_ROUTINE).map(describe).chain(rest)).join("; ");
    (!routine.is_empty()).then(|| format!("often routine: {list}"))
}
