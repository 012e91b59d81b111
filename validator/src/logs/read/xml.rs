//! Reads Windows events as XML. Event Viewer writes a whole log in one line, and pastes are seldom
//! well-formed documents, so each `<Event>` is cut out of the stream and searched on its own.

use super::fields::EventField;
use super::{LogKind, LogRecord};
use crate::logs::lines::{LogLine, MAX_LINE_BYTES};
use crate::logs::pattern::leading_quoted_text;

const EVENT_END_TAG: &str = "</Event>";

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
    text.contains("<Event ") || text.contains("<Event>")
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
        if !self.has_unfinished_event_or_line {
            self.buffer.clear();
            self.first_line = line.number;
        }
        self.buffer.push_str(line.text);
        // Only the new text can complete an event, possibly with an end tag that began in the piece before.
        let new = self.buffer.len().saturating_sub(line.text.len() + EVENT_END_TAG.len());
        if let Some(last) = memchr::memmem::rfind(&self.buffer.as_bytes()[new..], EVENT_END_TAG.as_bytes()) {
            let rest = self.buffer.split_off(new + last + EVENT_END_TAG.len());
            for event in std::mem::replace(&mut self.buffer, rest).split_terminator(EVENT_END_TAG) {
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
        if let Some(record) =
            parse_event_xml(event, self.first_line).filter(|_| !std::mem::take(&mut self.skips_next_event))
        {
            emit(record);
        }
    }
}

fn parse_event_xml(event: &str, line: usize) -> Option<LogRecord> {
    let mut record = LogRecord { kind: Some(LogKind::EventsXml), line, ..LogRecord::default() };
    let attribute = |name: &str| leading_quoted_text(event.split_once(name)?.1);
    let values = [
        (EventField::Id, Some(element_texts(event, "<EventID").next()?)),
        (EventField::Provider, attribute("<Provider Name=")),
        (EventField::Date, attribute("SystemTime=")),
        (EventField::Computer, element_texts(event, "<Computer").next()),
    ];
    for (column, value) in values {
        column.store_in_record(value.unwrap_or_default(), &mut record);
    }
    let unescape =
        |text: &str| quick_xml::escape::unescape(text).map_or_else(|_| text.to_owned(), Into::into);
    match element_texts(event, "<Message").next() {
        Some(message) => record.append_text(&unescape(message)),
        // An export without display information has only the values that the message would quote.
        None => element_texts(event, "<Data")
            .for_each(|value| record.append_text(&format!("'{}'", unescape(value)))),
    }
    Some(record)
}

/// Iterates over the text of each XML element whose start tag begins with `start`.
fn element_texts<'a>(xml: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    xml.split(start).skip(1).filter_map(|rest| Some(rest.split_once('>')?.1.split('<').next()?.trim()))
}
