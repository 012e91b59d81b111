//! Tells a cache which items of a container it must look at again.

use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

/// The positions that were written to since the log was last read. It serves one reader at a time: any other
/// reader, and each reader of a copy, is told that everything has changed.
#[derive(Debug, Default)]
pub(crate) struct WriteLog(Option<Box<Subscription>>);

#[derive(Debug)]
struct Subscription {
    reader: Arc<()>,
    written: Range<usize>,
}

/// The identity of one reader of one [`WriteLog`].
#[derive(Debug, Default)]
pub(crate) struct LogReader(Option<Arc<()>>);

impl WriteLog {
    #[inline]
    pub(super) fn record(&mut self, position: usize) {
        if let Some(Subscription { written, .. }) = self.0.as_deref_mut() {
            let start = if written.end == 0 { position } else { written.start.min(position) };
            *written = start..written.end.max(position + 1);
        }
    }

    /// Records a change that can have moved or replaced any item.
    #[inline]
    pub(super) fn record_all(&mut self) {
        if let Some(subscription) = &mut self.0 {
            subscription.written = 0..usize::MAX;
        }
    }

    /// Returns a range, within `len`, with every position that has changed since `reader` last asked.
    #[inline]
    pub(super) fn take(&mut self, reader: &mut LogReader, len: usize) -> Range<usize> {
        if let (Some(subscription), Some(reader)) = (&mut self.0, &reader.0)
            && Arc::ptr_eq(&subscription.reader, reader)
        {
            let written = std::mem::take(&mut subscription.written);
            return written.start..written.end.min(len);
        }
        self.subscribe(reader);
        0..len
    }

    /// Gives the reader a new identity, so that the log that it came from no longer knows it.
    #[cold]
    fn subscribe(&mut self, reader: &mut LogReader) {
        let reader = Arc::clone(reader.0.insert(Arc::new(())));
        self.0 = Some(Box::new(Subscription { reader, written: 0..0 }));
    }
}

impl Clone for LogReader {
    fn clone(&self) -> LogReader {
        LogReader::default()
    }
}

/// A log is no part of the value of its container.
impl PartialEq for WriteLog {
    fn eq(&self, _: &WriteLog) -> bool {
        true
    }
}

impl Eq for WriteLog {}

impl Hash for WriteLog {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_reader_gets_each_write_once() {
        let mut log = WriteLog::default();
        let mut reader = LogReader::default();
        assert_eq!(log.take(&mut reader, 9), 0..9);
        log.record(5);
        log.record(3);
        assert_eq!(log.take(&mut reader, 9), 3..6);
        assert!(log.take(&mut reader, 9).is_empty());
        log.record_all();
        log.record(2);
        assert_eq!(log.take(&mut reader, 4), 0..4);
    }

    #[test]
    fn a_reader_that_may_have_missed_a_write_gets_everything() {
        let mut log = WriteLog::default();
        let mut reader = LogReader::default();
        log.take(&mut reader, 9);
        assert_eq!(log.take(&mut reader.clone(), 9), 0..9, "another reader");
        assert_eq!(log.take(&mut reader, 9), 0..9, "after another reader");
        assert_eq!(WriteLog::default().take(&mut reader, 9), 0..9, "another log");
        assert_eq!(log.take(&mut reader, 9), 0..9, "after another log");
    }
}
