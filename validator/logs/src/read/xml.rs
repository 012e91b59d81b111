//! Reads Windows events and extended events as XML.
//!
//! Event Viewer writes a whole log in one line, and pastes are seldom
//! well-formed documents, so each `<Event>` is cut out of the stream and searched on its own.

use super::fields::{Field, Fields};
use super::{LogKind, LogRecord};
use crate::lines::{LogLine, MAX_LINE_BYTES};

const EVENT_END_TAG: &str = "</Event>";
const EXTENDED_EVENT_END_TAG: &str = "</event>";

/// Reads `<Event>` elements from a stream of lines, buffering the XML since the last complete one.
#[derive(Default)]
pub(super) struct XmlEventReader {
    buffer: String,
    first_line: usize,
    /// Whether the text read so far ends inside an `<Event>` element or inside a line.
    has_unfinished_event_or_line: bool,
    skips_next_event: bool,
}

fn has_event_start_tag(text: &str) -> bool {
    text.contains("<Event ") || text.contains("<Event>") || text.contains("<event name=")
}

impl XmlEventReader {
    /// Whether a line begins or continues an `<Event>` element.
    pub(super) fn accepts_line(&self, text: &str) -> bool {
        self.has_unfinished_event_or_line || has_event_start_tag(text)
    }

    pub(super) fn has_unfinished_event_or_line(&self) -> bool {
        self.has_unfinished_event_or_line
    }

    pub(super) fn skip_next_event(&mut self) {
        self.skips_next_event = true;
    }

    pub(super) fn push_line(&mut self, line: LogLine<'_>, emit: &mut dyn FnMut(LogRecord)) {
        if self.has_unfinished_event_or_line && !line.is_continuation && line.text.contains("<event name=") {
            // A grid cuts long values, so the event before may lack its end.
            self.finish(emit);
        }
        if !self.has_unfinished_event_or_line {
            self.buffer.clear();
            self.first_line = line.number;
        }
        self.buffer.push_str(line.text);
        // Only the new text can complete an event, possibly with an end tag that began in the piece before.
        let new = self.buffer.len().saturating_sub(line.text.len() + EVENT_END_TAG.len());
        let find = |tag: &'static str| {
            Some((memchr::memmem::rfind(&self.buffer.as_bytes()[new..], tag.as_bytes())?, tag))
        };
        if let Some((last, tag)) = find(EVENT_END_TAG).or_else(|| find(EXTENDED_EVENT_END_TAG)) {
            let rest = self.buffer.split_off(new + last + tag.len());
            for event in std::mem::replace(&mut self.buffer, rest).split_terminator(tag) {
                self.emit_event(event, emit);
                self.first_line = line.number;
            }
            self.has_unfinished_event_or_line =
                has_event_start_tag(&self.buffer) || !line.text.ends_with(['\n', '\r']);
        } else if self.buffer.len() > 2 * MAX_LINE_BYTES {
            self.finish(emit);
            self.has_unfinished_event_or_line = line.is_continuation;
        } else {
            self.has_unfinished_event_or_line = true;
        }
    }

    /// Emits the buffered XML event, although it lacks its end tag.
    pub(super) fn finish(&mut self, emit: &mut dyn FnMut(LogRecord)) {
        let event = std::mem::take(&mut self.buffer);
        self.has_unfinished_event_or_line = false;
        self.emit_event(&event, emit);
    }

    fn emit_event(&mut self, event: &str, emit: &mut dyn FnMut(LogRecord)) {
        let record =
            parse_extended_event(event, self.first_line).or_else(|| parse_event_xml(event, self.first_line));
        if let Some(record) = record
            && !std::mem::take(&mut self.skips_next_event)
        {
            emit(record);
        }
    }
}

fn parse_event_xml(event: &str, line: usize) -> Option<LogRecord> {
    let mut fields = Fields::default();
    fields.set(Field::Id, element_texts(event, "<EventID").next()?);
    fields.set(Field::Provider, attribute(event, "<Provider Name="));
    fields.set(Field::UtcTimestamp, attribute(event, "SystemTime="));
    fields.set(Field::Computer, element_texts(event, "<Computer").next().unwrap_or_default());
    match element_texts(event, "<Message").next() {
        Some(message) => fields.set(Field::Message, &unescape(message)),
        // An export without display information has only the values that the message would quote.
        None => element_texts(event, "<Data")
            .for_each(|value| fields.append(Field::Message, &format!("'{}'", unescape(value)))),
    }
    Some(LogRecord { kind: Some(LogKind::EventsXml), ..fields.into_record(line) })
}

fn parse_extended_event(text: &str, line: usize) -> Option<LogRecord> {
    let event = &text[text.find("<event name=")?..];
    let mut fields = Fields::default();
    fields.set(Field::EventName, attribute(event, "name="));
    fields.set(Field::UtcTimestamp, attribute(event, "timestamp="));
    for data in event.split("<data").skip(1) {
        // A state has its number as the value, and its name as the text.
        let value =
            element_texts(data, "<text").chain(element_texts(data, "<value")).find(|text| !text.is_empty());
        if let (Some(field), Some(value)) = (Field::from_label(attribute(data, "name=")), value) {
            fields.set(field, &unescape(value));
        }
    }
    Some(fields.into_record(line))
}

/// Returns the value after `name=`; empty if there is none. In a cell of a CSV file, its quotes are doubled.
pub(super) fn attribute<'a>(xml: &'a str, name: &str) -> &'a str {
    const QUOTES: [char; 4] = ['"', '\'', '“', '”'];
    xml.split_once(name)
        .and_then(|(_, rest)| rest.trim_start_matches(QUOTES).split(QUOTES).next())
        .unwrap_or_default()
}

fn unescape(text: &str) -> String {
    quick_xml::escape::unescape(text).map_or_else(|_| text.to_owned(), Into::into)
}

/// Iterates over the text of each XML element whose start tag begins with `start`.
fn element_texts<'a>(xml: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    xml.split(start).skip(1).filter_map(|rest| {
        let (_, content) = rest.split_once('>')?;
        let text = match content.strip_prefix("<![CDATA[") {
            Some(literal) => literal.split("]]>").next(),
            None => content.split('<').next(),
        };
        text.map(str::trim)
    })
}
