//! Recognizes a line that begins a record: of cluster.log, of SQL Server's error log, or of a table of
//! events.

use super::{EventProvider, LogKind, LogRecord, RecordSource, event_id_from_instance_id};
use crate::timestamp::Timestamp;

/// The number of bytes at the start of a line within which a timestamp must begin. Search tools put a file
/// name and a line number before it.
const MAX_BYTES_BEFORE_TIMESTAMP: usize = 120;

/// The length of `0000088c.00001038`, the process and thread in cluster.log.
const THREAD_ID_BYTES: usize = 17;

/// The component tags, such as `RCM`, that identify a line of cluster.log even if its time and level were cut
/// off.
const CLUSTER_LOG_COMPONENTS: [&str; 14] = [
    "RES", "RCM", "RHS", "IM", "NDP", "NM", "NODE", "CORE", "CS", "QUORUM", "CHM", "NETFTAPI", "hadrag",
    "sqsrvres",
];

const EVENT_LEVELS: [&str; 6] = ["Critical", "Error", "Warning", "Information", "Informational", "Verbose"];

/// Splits a line into which a web page has joined several records of cluster.log.
pub(super) fn split_joined_records(line: &str) -> impl Iterator<Item = &str> {
    let starts = memchr::memmem::find_iter(line.as_bytes(), "::20")
        .filter_map(|at| at.checked_sub(THREAD_ID_BYTES))
        .filter(|start| line.get(*start..).is_some_and(starts_with_thread_id));
    let mut from = 0;
    starts.skip(1).chain([line.len()]).map(move |end| &line[std::mem::replace(&mut from, end)..end])
}

fn starts_with_thread_id(text: &str) -> bool {
    text.as_bytes().get(..THREAD_ID_BYTES).is_some_and(|id| {
        id.iter().enumerate().all(|(at, byte)| if at == 8 { *byte == b'.' } else { byte.is_ascii_hexdigit() })
    })
}

/// Parses the first line of a log record: its time, level, event id and message.
pub(super) fn parse_record_start(text: &str, line: usize) -> Option<LogRecord> {
    let has_thread = starts_with_thread_id(text);
    let text = if has_thread { text[THREAD_ID_BYTES..].trim_start_matches([':', ' ']) } else { text };
    let (before, time, rest) = match find_timestamp(text) {
        Some((before, time, rest)) => (before, Some(time), rest),
        None => ("", None, text),
    };
    let rest = rest.trim_start_matches(is_separator);
    let mut record = LogRecord { line, time, ..LogRecord::default() };
    let (first, after_first) = split_first_word(rest);
    let is_level = ["INFO", "WARN", "ERR", "DBG"].contains(&first);
    let has_thread = has_thread || before.ends_with("::");
    let is_trace = starts_with_component_tag(after_first)
        || after_first.contains("(status = ")
        || time.is_some() && first == "ERR";
    let message = if is_level && (has_thread || is_trace) {
        (record.kind, record.is_error) = (Some(LogKind::ClusterLog), Some(first == "ERR"));
        after_first
    } else if has_thread || starts_with_known_component_tag(rest) {
        record.kind = Some(LogKind::ClusterLog);
        rest
    } else if is_sql_session_id(first) || time.is_some() && is_sql_source(first) {
        record.kind = Some(LogKind::SqlErrorLog);
        record.source = RecordSource::from_name(first);
        after_first
    } else if let Some(message) = after_translated_source(text) {
        record.kind = Some(LogKind::SqlErrorLog);
        message
    } else if let Some((id, provider, message)) = time.and_then(|_| parse_event_row(before, rest)) {
        (record.kind, record.event_id, record.provider) = (Some(LogKind::Events), Some(id), provider);
        message
    } else if time.is_some() && before.is_empty() {
        rest
    } else {
        return None;
    };
    record.append_text(message);
    Some(record)
}

/// Finds the timestamp near the start of a log line, and returns it between the texts before and after it.
fn find_timestamp(text: &str) -> Option<(&str, Timestamp, &str)> {
    const MAX_WORDS_BEFORE_TIMESTAMP: usize = 3;
    if starts_with_known_component_tag(text) || starts_with_component_tag(split_first_word(text).1) {
        return Timestamp::parse(text).map(|(time, rest)| ("", time, rest));
    }
    let bytes = text.as_bytes();
    let begins_word = |at: &usize| {
        bytes[*at].is_ascii_alphanumeric() && (*at == 0 || !bytes[at - 1].is_ascii_alphanumeric())
    };
    (0..text.len().min(MAX_BYTES_BEFORE_TIMESTAMP)).filter(begins_word).find_map(|at| {
        let (time, rest) = Timestamp::parse(&text[at..])?;
        let before = &text[..at];
        (before.ends_with("::") && time.has_full_date()
            || before.split_whitespace().count() <= MAX_WORDS_BEFORE_TIMESTAMP)
            .then_some((before, time, rest))
    })
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '"' | '|')
}

fn split_first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(is_separator).unwrap_or((text, ""));
    (word, rest.trim_start_matches(is_separator))
}

/// Whether a text begins with a component tag of cluster.log, such as `[RES]` or `[IM - Cluster Network 1]`.
fn starts_with_component_tag(text: &str) -> bool {
    matches!(text.as_bytes(), [b'[', b'A'..=b'Z', b'A'..=b'Z', ..]) || starts_with_known_component_tag(text)
}

fn starts_with_known_component_tag(text: &str) -> bool {
    let name = text.strip_prefix('[').and_then(|rest| rest.split([']', ' ']).next());
    name.is_some_and(|name| CLUSTER_LOG_COMPONENTS.contains(&name))
}

/// Whether a word is the source of a record in an English error log.
pub(super) fn is_sql_source(word: &str) -> bool {
    is_sql_session_id(word) || ["Server", "Logon", "Backup"].contains(&word)
}

/// Returns the message of a line that has the columns of the error log: a time in hundredths of a second, and a
/// source that is padded to 12 places.
fn after_translated_source(line: &str) -> Option<&str> {
    const TIME_FORM: &str = "0000-00-00 00:00:00.00 ";
    const SOURCE_WIDTH: usize = 12;
    let (time, rest) = line.split_at_checked(TIME_FORM.len())?;
    let has_form =
        time.bytes().map(|byte| if byte.is_ascii_digit() { b'0' } else { byte }).eq(TIME_FORM.bytes());
    let (source, message) = rest.split_once("  ")?;
    (has_form && source.chars().count() < SOURCE_WIDTH).then(|| message.trim_start())
}

/// Whether a word is a session of SQL Server, such as `spid23s`.
fn is_sql_session_id(word: &str) -> bool {
    word.strip_prefix("spid").is_some_and(|number| number.starts_with(|c: char| c.is_ascii_digit()))
}

/// Finds the id, the provider and the message in a row of Event Viewer, `Get-WinEvent` or `Get-EventLog`.
fn parse_event_row<'a>(before: &str, mut rest: &'a str) -> Option<(u32, EventProvider, &'a str)> {
    const MAX_WORDS_BEFORE_EVENT_ID: usize = 5;
    let is_level = |word: &str| EVENT_LEVELS.contains(&word);
    let mut has_level = before.split(is_separator).any(is_level);
    let mut source = String::new();
    for _ in 0..=MAX_WORDS_BEFORE_EVENT_ID {
        let word;
        (word, rest) = split_first_word(rest);
        if let Ok(id) = word.parse::<u32>() {
            let (next, message) = split_first_word(rest);
            let provider = EventProvider::from_name(&source);
            let is_event = has_level
                || is_level(next)
                || !matches!(provider, EventProvider::Other | EventProvider::Unknown)
                || source.is_empty() && id >= 1000;
            return is_event.then_some((
                event_id_from_instance_id(id),
                provider,
                if is_level(next) { message } else { rest },
            ));
        } else if is_level(word) {
            has_level = true;
        } else {
            source.push_str(word);
        }
    }
    None
}
