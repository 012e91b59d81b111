//! Reads `cluster.log` line by line, for the start and stop times of resources and the last moves of roles.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::io::{self, BufRead};

use callboard_logs::Timestamp;
use callboard_logs::lines::for_each_line;
use jiff::civil::DateTime;

use super::console::ConsoleLine;
use super::delimited;
use crate::record::{ExportRecord, ObjectKind, ParsedExport};

/// The length limit for a resource name. Like the other limits here, it bounds memory for a log of any
/// length.
const MAX_NAME_BYTES: usize = 512;
const MAX_LOG_SECTION_BYTES: usize = 4 << 20;
const MAX_TRACKED_RESOURCES: usize = 30_000;
const MAX_ROLE_MOVES: usize = 20;
const MAX_RESOURCE_STARTS_PER_MOVE: usize = 1_000;
/// The longest plausible time to bring a resource online or take it offline. A longer one means that the log
/// has a gap.
const MAX_START_OR_STOP_MS: u64 = 3_600_000;
/// The time after a role's move within which a resource must start to count as part of that move.
const MAX_ROLE_MOVE_MS: i64 = 600_000;
/// The number of bytes at the start of a log line within which its timestamp must begin.
const MAX_BYTES_BEFORE_TIMESTAMP: usize = 64;
const ERROR_IO_PENDING: &str = "997";

/// The start and stop times of resources, and the moves of roles, from all logs.
#[derive(Debug, Default)]
pub(crate) struct LoggedTimesAndMoves {
    /// The measured time to come online and to go offline, by resource name.
    pub(crate) start_and_stop_durations: BTreeMap<(String, TransitionDirection), MeasuredDuration>,
    pub(crate) moves: Vec<RoleMove>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum TransitionDirection {
    Online,
    Offline,
}

/// The shortest and longest logged duration of a resource's start or stop in milliseconds, and the place of
/// the first measurement.
#[derive(Debug)]
pub(crate) struct MeasuredDuration {
    pub(crate) shortest_ms: u64,
    pub(crate) longest_ms: u64,
    pub(crate) file: String,
    pub(crate) line: usize,
}

/// A move or failover of a role to another node, as recorded in `cluster.log`.
#[derive(Debug)]
pub(crate) struct RoleMove {
    pub(crate) role: String,
    pub(crate) from_node: String,
    pub(crate) to_node: String,
    pub(crate) is_caused_by_node_down: bool,
    pub(crate) time: DateTime,
    pub(crate) file: String,
    pub(crate) line: usize,
    /// The resources of any role that came online after the move, as (name, start, end) in milliseconds since
    /// the move.
    pub(crate) resource_starts: Vec<(String, i64, i64)>,
}

pub(super) fn is_cluster_log(start: &str) -> bool {
    start.lines().any(|line| {
        line.trim_start_matches(['\u{feff}', ' ']).starts_with("[=== ")
            || parse_line_timestamp(line).is_some()
    })
}

/// Parses the time of a line that begins like `00000e1c.00001a40::2026/03/14-09:15:02.955`.
fn parse_line_timestamp(line: &str) -> Option<DateTime> {
    let start =
        line.find('/')?.checked_sub("2026".len()).filter(|start| *start < MAX_BYTES_BEFORE_TIMESTAMP)?;
    let stamp = line.get(start..)?.get(..23).filter(|stamp| stamp.as_bytes()[10] == b'-')?;
    Timestamp::parse(stamp).filter(|(_, rest)| rest.is_empty()).map(|(time, _)| time.date_time)
}

fn millis_between(earlier: DateTime, later: DateTime) -> i64 {
    later.duration_since(earlier).as_millis() as i64
}

pub(super) fn read_cluster_log(
    text: &mut dyn BufRead,
    export: &mut ParsedExport,
    history: &mut LoggedTimesAndMoves,
) -> io::Result<()> {
    let mut log = ClusterLogParser {
        export,
        times_and_moves: history,
        pending_resource_transitions: HashMap::new(),
        moves: VecDeque::new(),
        current_section: None,
        section_bytes_left: MAX_LOG_SECTION_BYTES,
        ignored_lines: None,
    };
    for_each_line(text, &mut |line| {
        if !line.is_continuation {
            log.parse_line(line.text.trim(), line.number);
        }
    })?;
    log.end_section();
    if let Some((first, last, count)) = log.ignored_lines {
        let lines = match count {
            1 => "a line that tells".to_owned(),
            _ => format!("{count} lines up to line {last} that tell"),
        };
        log.export.push_skipped_item(first, format!("{lines} no start, stop or move"));
    }
    log.times_and_moves.moves.extend(log.moves);
    export.format = "cluster.log";
    Ok(())
}

struct ClusterLogParser<'a> {
    export: &'a mut ParsedExport,
    times_and_moves: &'a mut LoggedTimesAndMoves,
    /// The direction and start time of each online or offline call that has not finished, by resource name.
    pending_resource_transitions: HashMap<String, (TransitionDirection, DateTime)>,
    moves: VecDeque<RoleMove>,
    /// The `[=== ... ===]` section of the log that is being read: the kind of object that it lists, and its
    /// lines.
    current_section: Option<(ObjectKind, Vec<(usize, String)>)>,
    /// The number of bytes that may still be buffered from the sections of cluster.log that list cluster
    /// objects, such as `[=== Nodes ===]`.
    section_bytes_left: usize,
    /// The numbers of the first and the last ignored log line, and the count of ignored lines.
    ignored_lines: Option<(usize, usize, usize)>,
}

impl ClusterLogParser<'_> {
    fn parse_line(&mut self, line: &str, number: usize) {
        if let Some(title) = line.strip_prefix("[=== ") {
            self.end_section();
            self.current_section = ObjectKind::from_name(title)
                .filter(|kind| *kind != ObjectKind::Volume)
                .map(|kind| (kind, Vec::new()));
        } else if let Some((_, rows)) = self
            .current_section
            .as_mut()
            .filter(|_| line.len() < self.section_bytes_left && parse_line_timestamp(line).is_none())
        {
            self.section_bytes_left -= line.len() + 1;
            rows.push((number, line.to_owned()));
        } else if !line.is_empty() && self.parse_event(line, number).is_none() {
            self.count_ignored_line(number);
        }
    }

    fn count_ignored_line(&mut self, number: usize) {
        let (first, last, count) = self.ignored_lines.unwrap_or((number, number, 0));
        self.ignored_lines = Some((first.min(number), last.max(number), count + 1));
    }

    fn end_section(&mut self) {
        let Some((kind, rows)) = self.current_section.take() else { return };
        let lines: Vec<ConsoleLine<'_>> = rows
            .iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(number, text)| ConsoleLine { number: *number, text })
            .collect();
        let first = self.export.records.len();
        let taken = delimited::read_delimited_table(&lines, self.export).unwrap_or(0);
        self.export.records[first..].iter_mut().for_each(|record| record.kind = Some(kind));
        for ConsoleLine { number, text } in &lines[taken..] {
            if let Some(build) = text.strip_prefix("Build Number") {
                self.export.records.push(
                    ExportRecord::new(ObjectKind::Cluster, *number)
                        .with_text_property("BuildNumber", build.trim_matches([' ', ':'])),
                );
            } else if let Some((name, id)) =
                text.strip_prefix("Current node: name (").and_then(|rest| rest.split_once(") id ("))
            {
                self.export.records.push(
                    ExportRecord::new(ObjectKind::Computer, *number)
                        .with_text_property("Name", name)
                        .with_text_property("Id", id.trim_end_matches(')')),
                );
            } else {
                self.count_ignored_line(*number);
            }
        }
    }

    /// Records the resource state change or role move on a log line, and returns `None` for any other line. A
    /// name can contain `)`, `'` and `-->`, so its end is searched from the right.
    fn parse_event(&mut self, line: &str, number: usize) -> Option<()> {
        let component = memchr::memchr_iter(b'[', line.as_bytes())
            .take(2)
            .find(|at| ["[RCM] ", "[RHS] "].iter().any(|name| line[*at..].starts_with(name)))?;
        let message = &line[component + "[RCM] ".len()..];
        if message.starts_with("move of group ") {
            return self.record_move(message, parse_line_timestamp(line)?, number);
        }
        let (name, state) = if let Some(rest) = message.strip_prefix("TransitionToState(") {
            let (before, state) = rest.rsplit_once("-->")?;
            (before.rsplit_once(") ")?.0, state.trim_end_matches('.'))
        } else if let Some(rest) = message.strip_prefix("Issuing Online(") {
            (rest.rsplit_once(") to RHS")?.0, "OnlineCallIssued")
        } else if let Some(rest) = message.strip_prefix("HandleMonitorReply: ") {
            let (call, rest) = rest.split_once(" for '")?;
            let (name, result) = rest.rsplit_once("', gen(")?;
            match (call, result.split_once("result ")?.1.split(['/', '.']).next()?) {
                (_, ERROR_IO_PENDING) => return Some(()),
                ("ONLINERESOURCE", "0") => (name, "Online"),
                ("OFFLINERESOURCE", "0") => (name, "Offline"),
                ("ONLINERESOURCE" | "OFFLINERESOURCE", _) => (name, "Failed"),
                _ => return None,
            }
        } else if let Some(rest) = message.strip_prefix("Online for resource ") {
            (rest.strip_suffix(" failed.")?, "Failed")
        } else {
            let (name, rest) = message.strip_prefix("Resource ")?.rsplit_once(" has come o")?;
            (name, if rest.starts_with("nline") { "Online" } else { "Offline" })
        };
        self.record_state_change(
            name,
            state,
            parse_line_timestamp(line).filter(|_| name.len() <= MAX_NAME_BYTES)?,
            number,
        );
        Some(())
    }

    fn record_state_change(&mut self, name: &str, state: &str, now: DateTime, line: usize) {
        let direction = if state.starts_with("Online") {
            TransitionDirection::Online
        } else {
            TransitionDirection::Offline
        };
        match state {
            "OnlineCallIssued" | "OfflineCallIssued"
                if self.pending_resource_transitions.len() < MAX_TRACKED_RESOURCES =>
            {
                self.pending_resource_transitions.insert(name.to_owned(), (direction, now));
                return;
            }
            "OnlinePending" | "OfflinePending" => return,
            _ => {}
        }
        let has_succeeded = ["Online", "Offline", "OfflineSavingCheckpoints"].contains(&state);
        let Some((name, (_, began))) = self
            .pending_resource_transitions
            .remove_entry(name)
            .filter(|(_, (called, _))| has_succeeded && *called == direction)
        else {
            return;
        };
        let Some(took) =
            u64::try_from(millis_between(began, now)).ok().filter(|took| *took <= MAX_START_OR_STOP_MS)
        else {
            return;
        };
        for role_move in self.moves.iter_mut().filter(|role_move| {
            direction == TransitionDirection::Online
                && role_move.resource_starts.len() < MAX_RESOURCE_STARTS_PER_MOVE
        }) {
            let start = millis_between(role_move.time, began);
            if (0..=MAX_ROLE_MOVE_MS).contains(&start) {
                role_move.resource_starts.push((name.clone(), start, start + took as i64));
            }
        }
        if self.times_and_moves.start_and_stop_durations.len() < 2 * MAX_TRACKED_RESOURCES {
            let known =
                self.times_and_moves.start_and_stop_durations.entry((name, direction)).or_insert_with(|| {
                    MeasuredDuration {
                        shortest_ms: took,
                        longest_ms: took,
                        file: self.export.name.clone(),
                        line,
                    }
                });
            (known.shortest_ms, known.longest_ms) = (known.shortest_ms.min(took), known.longest_ms.max(took));
        }
    }

    /// Records a move that is about to succeed. Only the last move of a role is kept.
    fn record_move(&mut self, text: &str, at: DateTime, line: usize) -> Option<()> {
        let (_, kind) = text.rsplit_once("MoveType").filter(|(_, kind)| kind.contains("about to succeed"))?;
        let names = callboard_logs::read_move(text)?;
        let role = names.role?;
        let from = names.node?;
        let to = names.target_node_or_address?;
        self.moves.retain(|earlier| earlier.role != role);
        if self.moves.len() == MAX_ROLE_MOVES {
            self.moves.pop_front();
        }
        self.moves.push_back(RoleMove {
            role,
            from_node: from,
            to_node: to,
            is_caused_by_node_down: kind.contains("NodeDown"),
            time: at,
            file: self.export.name.clone(),
            line,
            resource_starts: Vec::new(),
        });
        Some(())
    }
}
