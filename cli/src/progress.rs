//! A progress line on the terminal for long computations. A command has one clock, and its phases set the label.

use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

const DELAY_BEFORE_FIRST_DRAW: Duration = Duration::from_secs(2);
const REDRAW_INTERVAL: Duration = Duration::from_millis(250);
const ANSI_CLEAR_LINE: &str = "\r\x1b[2K";

/// The clock of one command. The default shows nothing.
#[derive(Clone, Default)]
pub struct ProgressClock(Option<Arc<Mutex<Screen>>>);

/// Write errors are ignored, because no result depends on the line.
#[derive(Default)]
struct Screen {
    /// The last one is shown.
    phases: Vec<Phase>,
    /// Whether the line is shown between the phases too.
    awaits_answer: bool,
    is_drawn: bool,
    /// Whether other text, such as a prompt, is on the line.
    is_line_taken: bool,
}

struct Phase {
    work: &'static str,
    done_and_total: Option<(u64, u64)>,
}

impl Screen {
    fn draw(&mut self, elapsed: Duration, terminal: &mut dyn Write) {
        let between = self.awaits_answer.then_some(&Phase { work: "working", done_and_total: None });
        let Some(Phase { work, done_and_total }) = self.phases.last().or(between) else { return };
        if elapsed >= DELAY_BEFORE_FIRST_DRAW && !self.is_line_taken {
            let count = done_and_total.map_or(String::new(), |(done, total)| format!("{done} of {total}, "));
            let _ = write!(terminal, "{ANSI_CLEAR_LINE}{work}: {count}{} s", elapsed.as_secs());
            self.is_drawn = true;
        }
    }

    fn clear(&mut self, terminal: &mut dyn Write) {
        if std::mem::take(&mut self.is_drawn) {
            let _ = write!(terminal, "{ANSI_CLEAR_LINE}");
        }
    }
}

fn terminal() -> impl Write {
    anstream::AutoStream::always(io::stderr())
}

impl ProgressClock {
    /// Starts the clock. Does nothing unless standard error is a terminal.
    pub(crate) fn start(is_terminal: bool) -> ProgressClock {
        if !is_terminal {
            return ProgressClock::default();
        }
        let screen = Arc::default();
        let weak = Arc::downgrade(&screen);
        let _ = thread::Builder::new().spawn(move || {
            let started = Instant::now();
            while let Some(screen) = weak.upgrade() {
                ProgressClock(Some(screen)).update(|screen| screen.draw(started.elapsed(), &mut terminal()));
                thread::sleep(REDRAW_INTERVAL);
            }
        });
        ProgressClock(Some(screen))
    }

    fn update<T>(&self, change: impl FnOnce(&mut Screen) -> T) -> Option<T> {
        self.0.as_ref().map(|screen| change(&mut screen.lock().unwrap_or_else(PoisonError::into_inner)))
    }

    /// Shows the line outside of any phase too, until the answer begins.
    pub(crate) fn await_answer(&self) {
        self.update(|screen| screen.awaits_answer = true);
    }

    pub(crate) fn stop(&self) {
        self.update(|screen| {
            screen.awaits_answer = false;
            screen.clear(&mut terminal());
        });
    }

    pub(crate) fn beside_answer<'a>(&'a self, inner: &'a mut dyn Write) -> ClearingWriter<'a> {
        ClearingWriter { clock: self, inner, is_answer: true }
    }

    pub(crate) fn beside_messages<'a>(&'a self, inner: &'a mut dyn Write) -> ClearingWriter<'a> {
        ClearingWriter { clock: self, inner, is_answer: false }
    }
}

/// Takes the progress line off the terminal before other text goes there.
pub(crate) struct ClearingWriter<'a> {
    clock: &'a ProgressClock,
    inner: &'a mut dyn Write,
    is_answer: bool,
}

impl Write for ClearingWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let Some(last) = bytes.last() else { return Ok(0) };
        self.clock.update(|screen| {
            screen.clear(&mut terminal());
            screen.awaits_answer &= !self.is_answer;
            screen.is_line_taken = true;
        });
        self.inner.write_all(bytes)?;
        self.clock.update(|screen| screen.is_line_taken = *last != b'\n');
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}

/// A phase of a command, which names its work in the progress line until it is dropped.
pub(crate) struct ProgressLine {
    clock: ProgressClock,
    depth: usize,
}

impl ProgressLine {
    pub(crate) fn start(work: &'static str, clock: &ProgressClock) -> ProgressLine {
        let depth = clock.update(|screen| {
            screen.phases.push(Phase { work, done_and_total: None });
            screen.phases.len() - 1
        });
        ProgressLine { clock: clock.clone(), depth: depth.unwrap_or_default() }
    }

    /// Reports that `done` of `total` items are finished.
    pub(crate) fn set_position(&self, done: u64, total: u64) {
        self.clock.update(|screen| {
            if let Some(phase) = screen.phases.get_mut(self.depth) {
                phase.done_and_total = Some((done, total));
            }
        });
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        self.clock.update(|screen| {
            screen.phases.truncate(self.depth);
            screen.clear(&mut terminal());
        });
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn shown_at(clock: &ProgressClock, milliseconds: u64) -> String {
        let mut terminal = Vec::new();
        clock.update(|screen| {
            screen.draw(Duration::from_millis(milliseconds), &mut terminal);
            screen.clear(&mut terminal);
        });
        String::from_utf8(terminal).unwrap().replace(ANSI_CLEAR_LINE, "|")
    }

    #[test]
    fn progress_appears_after_one_delay_for_all_phases() {
        let clock = ProgressClock(Some(Arc::default()));
        clock.await_answer();
        assert_eq!(shown_at(&clock, 1_999), "");
        let phase = ProgressLine::start("runs", &clock);
        phase.set_position(1, 9);
        assert_eq!(shown_at(&clock, 2_000), "|runs: 1 of 9, 2 s|");
        drop(phase);
        assert_eq!(shown_at(&clock, 3_000), "|working: 3 s|");
    }

    #[test]
    fn progress_overwrites_no_text_and_ends_with_the_answer() {
        let clock = ProgressClock(Some(Arc::default()));
        let mut text = Vec::new();
        clock.await_answer();
        write!(clock.beside_messages(&mut text), "warning").unwrap();
        assert_eq!(shown_at(&clock, 2_000), "");
        writeln!(clock.beside_messages(&mut text)).unwrap();
        assert_eq!(shown_at(&clock, 2_000), "|working: 2 s|");
        writeln!(clock.beside_answer(&mut text), "GO").unwrap();
        assert_eq!(shown_at(&clock, 2_000), "");
        assert_eq!(text, b"warning\nGO\n");
    }
}
