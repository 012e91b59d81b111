//! Events as XML. Event Viewer writes a whole log in one line, and pastes are seldom well-formed documents, so each
//! `<Event>` is cut out of the stream and searched on its own.

use super::fields::Column;
use super::{LogKind, Record};
use crate::logs::lines::{LogLine, MAX_LINE_BYTES};
use crate::logs::pattern::quoted;

const END_TAG: &str = "</Event>";

/// The XML that has been read since the last complete event.
#[derive(Default)]
pub(super) struct Events {
    buffer: String,
    first_line: usize,
    /// Whether the last piece ended inside an event or inside a line.
    is_open: bool,
    skips_next: bool,
}

fn has_start_tag(text: &str) -> bool {
    text.contains("<Event ") || text.contains("<Event>")
}

impl Events {
    /// Whether a line begins or continues an event.
    pub(super) fn accepts(&self, text: &str) -> bool {
        self.is_open || has_start_tag(text)
    }

    pub(super) fn is_open(&self) -> bool {
        self.is_open
    }

    pub(super) fn skip_next(&mut self) {
        self.skips_next = true;
    }

    pub(super) fn push(&mut self, line: LogLine<'_>, emit: &mut dyn FnMut(Record)) {
        if !self.is_open {
            self.buffer.clear();
            self.first_line = line.number;
        }
        self.buffer.push_str(line.text);
        // Only the new text can complete an event, possibly with an end tag that began in the piece before.
        let new = self.buffer.len().saturating_sub(line.text.len() + END_TAG.len());
        if let Some(last) = memchr::memmem::rfind(&self.buffer.as_bytes()[new..], END_TAG.as_bytes()) {
            let rest = self.buffer.split_off(new + last + END_TAG.len());
            for event in std::mem::replace(&mut self.buffer, rest).split_terminator(END_TAG) {
                self.emit(event, emit);
                self.first_line = line.number;
            }
            self.is_open = has_start_tag(&self.buffer) || !line.text.ends_with(['\n', '\r']);
        } else if self.buffer.len() > 2 * MAX_LINE_BYTES {
            self.finish(emit);
            self.is_open = line.is_continuation;
        } else {
            self.is_open = true;
        }
    }

    /// Emits an event that lacks its end tag.
    pub(super) fn finish(&mut self, emit: &mut dyn FnMut(Record)) {
        let event = std::mem::take(&mut self.buffer);
        self.is_open = false;
        self.emit(&event, emit);
    }

    fn emit(&mut self, event: &str, emit: &mut dyn FnMut(Record)) {
        if let Some(record) = parse(event, self.first_line).filter(|_| !std::mem::take(&mut self.skips_next))
        {
            emit(record);
        }
    }
}

fn parse(event: &str, line: usize) -> Option<Record> {
    let mut record = Record { kind: Some(LogKind::EventsXml), line, ..Record::default() };
    let attribute = |name: &str| quoted(event.split_once(name)?.1);
    let values = [
        (Column::Id, Some(contents(event, "<EventID").next()?)),
        (Column::Provider, attribute("<Provider Name=")),
        (Column::Date, attribute("SystemTime=")),
        (Column::Computer, contents(event, "<Computer").next()),
    ];
    for (column, value) in values {
        column.store(value.unwrap_or_default(), &mut record);
    }
    let unescape =
        |text: &str| quick_xml::escape::unescape(text).map_or_else(|_| text.to_owned(), Into::into);
    match contents(event, "<Message").next() {
        Some(message) => record.append(&unescape(message)),
        // An export without display information has only the values that the message would quote.
        None => contents(event, "<Data").for_each(|value| record.append(&format!("'{}'", unescape(value)))),
    }
    Some(record)
}

/// The text of each element whose start tag begins with `start`.
fn contents<'a>(xml: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    xml.split(start).skip(1).filter_map(|rest| Some(rest.split_once('>')?.1.split('<').next()?.trim()))
}
