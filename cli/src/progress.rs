//! A progress line on the terminal for long computations.

use std::io::Write;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use crate::io::Io;

const DELAY_BEFORE_FIRST_DRAW: Duration = Duration::from_secs(2);
const REDRAW_INTERVAL: Duration = Duration::from_millis(250);
const ANSI_CLEAR_LINE: &str = "\r\x1b[2K";

/// A handle to the progress line, which is cleared on drop.
pub(crate) struct ProgressLine(Option<(Sender<DoneAndTotal>, JoinHandle<()>)>);

/// The number of finished items, and the total.
type DoneAndTotal = (u64, u64);

impl ProgressLine {
    /// Starts the progress line. Does nothing unless standard error is a terminal.
    pub(crate) fn start(work: &'static str, io: &Io<'_>) -> ProgressLine {
        let (sender, counts) = mpsc::channel();
        let draw = move || {
            let started = Instant::now();
            redraw_until_done(
                work,
                &counts,
                &|| started.elapsed(),
                &mut anstream::AutoStream::always(std::io::stderr()),
            );
        };
        ProgressLine(
            io.watched
                .then(|| thread::Builder::new().spawn(draw).ok())
                .flatten()
                .map(|thread| (sender, thread)),
        )
    }

    /// Reports that `done` of `total` items are finished.
    pub(crate) fn set_position(&self, done: u64, total: u64) {
        if let Some((sender, _)) = &self.0 {
            let _ = sender.send((done, total));
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if let Some((sender, thread)) = self.0.take() {
            drop(sender);
            let _ = thread.join();
        }
    }
}

/// Redraws the progress line until the channel closes. Write errors are ignored, because no result depends on
/// the line.
fn redraw_until_done(
    work: &str,
    counts: &Receiver<DoneAndTotal>,
    elapsed: &dyn Fn() -> Duration,
    terminal: &mut dyn Write,
) {
    let (mut count, mut next) = (String::new(), DELAY_BEFORE_FIRST_DRAW);
    loop {
        match counts.recv_timeout(REDRAW_INTERVAL) {
            Ok((done, all)) => count = format!("{done} of {all}, "),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => break,
        }
        let now = elapsed();
        if now >= next {
            next = now + REDRAW_INTERVAL;
            let _ = write!(terminal, "{ANSI_CLEAR_LINE}{work}: {count}{} s", now.as_secs());
        }
    }
    if next > DELAY_BEFORE_FIRST_DRAW {
        let _ = write!(terminal, "{ANSI_CLEAR_LINE}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_appears_after_a_delay_and_is_cleared() {
        for (ms, shown) in [(1_999, ""), (2_000, "\r\x1b[2Kruns: 1 of 9, 2 s\r\x1b[2K")] {
            let ((sender, counts), mut terminal) = (mpsc::channel(), Vec::new());
            (1..3).for_each(move |done| sender.send((done, 9)).unwrap());
            redraw_until_done("runs", &counts, &|| Duration::from_millis(ms), &mut terminal);
            assert_eq!(terminal, shown.as_bytes());
        }
    }
}
