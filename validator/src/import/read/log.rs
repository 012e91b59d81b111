//! `cluster.log`, a line at a time: how long resources took, and the last moves of roles.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::io::{self, BufRead};

use jiff::civil::DateTime;

use super::console::Line;
use super::delimited;
use crate::import::record::{Export, Kind, Record};
use crate::logs::Timestamp;
use crate::logs::lines::for_each_line;

/// Limits that keep memory bounded for a log of any length.
const MAX_NAME_BYTES: usize = 512;
const MAX_SECTION_BYTES: usize = 4 << 20;
const MAX_RESOURCES: usize = 30_000;
const MAX_MOVES: usize = 20;
const MAX_STARTS: usize = 1_000;
/// A call that seems to take longer has lost its end in a gap of the log.
const MAX_CALL_MS: u64 = 3_600_000;
/// A resource that starts later than this after a move is not part of that move.
const MAX_MOVE_MS: i64 = 600_000;
/// The time of a line must begin within this many bytes.
const MAX_PREFIX_BYTES: usize = 64;
const ERROR_IO_PENDING: &str = "997";

/// The start and stop times of resources, and the moves of roles, from all logs.
#[derive(Debug, Default)]
pub(in crate::import) struct History {
    /// The durations for each resource and direction.
    pub(in crate::import) times: BTreeMap<(String, Direction), Measured>,
    pub(in crate::import) moves: Vec<Move>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::import) enum Direction {
    Online,
    Offline,
}

/// The shortest and longest duration in milliseconds, and the place of the first measurement.
#[derive(Debug)]
pub(in crate::import) struct Measured {
    pub(in crate::import) shortest: u64,
    pub(in crate::import) longest: u64,
    pub(in crate::import) file: String,
    pub(in crate::import) line: usize,
}

/// A role that changed its node.
#[derive(Debug)]
pub(in crate::import) struct Move {
    pub(in crate::import) role: String,
    pub(in crate::import) from: String,
    pub(in crate::import) to: String,
    pub(in crate::import) is_node_down: bool,
    pub(in crate::import) at: DateTime,
    pub(in crate::import) file: String,
    pub(in crate::import) line: usize,
    /// The resources, of any role, that came online afterwards: name, start and end in milliseconds since the move.
    pub(in crate::import) starts: Vec<(String, i64, i64)>,
}

pub(super) fn is_log(start: &str) -> bool {
    start.lines().any(|line| {
        line.trim_start_matches(['\u{feff}', ' ']).starts_with("[=== ") || timestamp(line).is_some()
    })
}

/// Parses the time of a line that begins like `00000e1c.00001a40::2026/03/14-09:15:02.955`.
fn timestamp(line: &str) -> Option<DateTime> {
    let start = line.find('/')?.checked_sub("2026".len()).filter(|start| *start < MAX_PREFIX_BYTES)?;
    let stamp = line.get(start..)?.get(..23).filter(|stamp| stamp.as_bytes()[10] == b'-')?;
    Timestamp::parse(stamp).filter(|(_, rest)| rest.is_empty()).map(|(time, _)| time.at)
}

fn since(earlier: DateTime, later: DateTime) -> i64 {
    later.duration_since(earlier).as_millis() as i64
}

pub(super) fn read(text: &mut dyn BufRead, export: &mut Export, history: &mut History) -> io::Result<()> {
    let mut log = Log {
        export,
        history,
        calls: HashMap::new(),
        moves: VecDeque::new(),
        section: None,
        room: MAX_SECTION_BYTES,
        others: None,
    };
    for_each_line(text, &mut |line| {
        if !line.is_continuation {
            log.line(line.text.trim(), line.number);
        }
    })?;
    log.end_section();
    if let Some((first, last, count)) = log.others {
        let lines = match count {
            1 => "a line that tells".to_owned(),
            _ => format!("{count} lines up to line {last} that tell"),
        };
        log.export.skip(first, format!("{lines} no start, stop or move"));
    }
    log.history.moves.extend(log.moves);
    export.format = "cluster.log";
    Ok(())
}

struct Log<'a> {
    export: &'a mut Export,
    history: &'a mut History,
    /// The calls that have not ended.
    calls: HashMap<String, (Direction, DateTime)>,
    moves: VecDeque<Move>,
    /// The list of objects that is being read.
    section: Option<(Kind, Vec<(usize, String)>)>,
    /// The bytes that may still be kept for sections.
    room: usize,
    /// The first and last line that was ignored, and how many were.
    others: Option<(usize, usize, usize)>,
}

impl Log<'_> {
    fn line(&mut self, line: &str, number: usize) {
        if let Some(title) = line.strip_prefix("[=== ") {
            self.end_section();
            self.section =
                Kind::named(title).filter(|kind| *kind != Kind::Volume).map(|kind| (kind, Vec::new()));
        } else if let Some((_, rows)) =
            self.section.as_mut().filter(|_| line.len() < self.room && timestamp(line).is_none())
        {
            self.room -= line.len() + 1;
            rows.push((number, line.to_owned()));
        } else if !line.is_empty() && self.event(line, number).is_none() {
            self.other(number);
        }
    }

    fn other(&mut self, number: usize) {
        let (first, last, count) = self.others.unwrap_or((number, number, 0));
        self.others = Some((first.min(number), last.max(number), count + 1));
    }

    fn end_section(&mut self) {
        let Some((kind, rows)) = self.section.take() else { return };
        let lines: Vec<Line<'_>> = rows
            .iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(number, text)| Line { number: *number, text })
            .collect();
        let first = self.export.records.len();
        let taken = delimited::read(&lines, self.export).unwrap_or(0);
        self.export.records[first..].iter_mut().for_each(|record| record.kind = Some(kind));
        for Line { number, text } in &lines[taken..] {
            if let Some(build) = text.strip_prefix("Build Number") {
                self.export.records.push(
                    Record::new(Kind::Cluster, *number).with("BuildNumber", build.trim_matches([' ', ':'])),
                );
            } else if let Some((name, id)) =
                text.strip_prefix("Current node: name (").and_then(|rest| rest.split_once(") id ("))
            {
                self.export.records.push(
                    Record::new(Kind::Computer, *number)
                        .with("Name", name)
                        .with("Id", id.trim_end_matches(')')),
                );
            } else {
                self.other(*number);
            }
        }
    }

    /// Records a state change or a move; returns `None` for any other line. A name can hold `)`, `'` and `-->`, so its end is looked for from the right.
    fn event(&mut self, line: &str, number: usize) -> Option<()> {
        let component = memchr::memchr_iter(b'[', line.as_bytes())
            .take(2)
            .find(|at| ["[RCM] ", "[RHS] "].iter().any(|name| line[*at..].starts_with(name)))?;
        let message = &line[component + "[RCM] ".len()..];
        if let Some(rest) = message.strip_prefix("move of group ") {
            return self.note_move(rest, timestamp(line)?, number);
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
        self.note_state(name, state, timestamp(line).filter(|_| name.len() <= MAX_NAME_BYTES)?, number);
        Some(())
    }

    fn note_state(&mut self, name: &str, state: &str, now: DateTime, line: usize) {
        let direction = if state.starts_with("Online") { Direction::Online } else { Direction::Offline };
        match state {
            "OnlineCallIssued" | "OfflineCallIssued" if self.calls.len() < MAX_RESOURCES => {
                self.calls.insert(name.to_owned(), (direction, now));
                return;
            }
            "OnlinePending" | "OfflinePending" => return,
            _ => {}
        }
        let has_succeeded = ["Online", "Offline", "OfflineSavingCheckpoints"].contains(&state);
        let Some((name, (_, began))) =
            self.calls.remove_entry(name).filter(|(_, (called, _))| has_succeeded && *called == direction)
        else {
            return;
        };
        let Some(took) = u64::try_from(since(began, now)).ok().filter(|took| *took <= MAX_CALL_MS) else {
            return;
        };
        for one in self
            .moves
            .iter_mut()
            .filter(|one| direction == Direction::Online && one.starts.len() < MAX_STARTS)
        {
            let start = since(one.at, began);
            if (0..=MAX_MOVE_MS).contains(&start) {
                one.starts.push((name.clone(), start, start + took as i64));
            }
        }
        if self.history.times.len() < 2 * MAX_RESOURCES {
            let known = self.history.times.entry((name, direction)).or_insert_with(|| Measured {
                shortest: took,
                longest: took,
                file: self.export.name.clone(),
                line,
            });
            (known.shortest, known.longest) = (known.shortest.min(took), known.longest.max(took));
        }
    }

    /// Parses `G from N1(1) to N2(2) of type MoveType::Manual is about to succeed`. Only the last move of a role is kept.
    fn note_move(&mut self, text: &str, at: DateTime, line: usize) -> Option<()> {
        let (rest, kind) =
            text.rsplit_once(" of type ").filter(|(_, kind)| kind.contains("about to succeed"))?;
        let (rest, to) = rest.rsplit_once(" to ")?;
        let (role, from) = rest.rsplit_once(" from ")?;
        let [from, to] = [from, to].map(|node| node.split('(').next().unwrap_or(node).to_owned());
        self.moves.retain(|earlier| earlier.role != role);
        if self.moves.len() == MAX_MOVES {
            self.moves.pop_front();
        }
        self.moves.push_back(Move {
            role: role.to_owned(),
            from,
            to,
            is_node_down: kind.contains("NodeDown"),
            at,
            file: self.export.name.clone(),
            line,
            starts: Vec::new(),
        });
        Some(())
    }
}
