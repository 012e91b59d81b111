//! One line on a terminal while work takes long.

use std::io::Write;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use crate::io::Io;

const PATIENCE: Duration = Duration::from_secs(2);
const INTERVAL: Duration = Duration::from_millis(250);
const CLEAR_LINE: &str = "\r\x1b[2K";

/// The line, which goes when this is dropped.
pub(crate) struct Progress(Option<(Sender<Count>, JoinHandle<()>)>);

/// How much is done, of how much.
type Count = (u64, u64);

impl Progress {
    /// Shows nothing where nobody watches.
    pub(crate) fn start(work: &'static str, io: &Io<'_>) -> Progress {
        let (sender, counts) = mpsc::channel();
        let show = move || {
            let started = Instant::now();
            show(work, &counts, &|| started.elapsed(), &mut anstream::AutoStream::always(std::io::stderr()));
        };
        Progress(
            io.watched
                .then(|| thread::Builder::new().spawn(show).ok())
                .flatten()
                .map(|thread| (sender, thread)),
        )
    }

    /// So much of all the work is done.
    pub(crate) fn at(&self, done: u64, all: u64) {
        if let Some((sender, _)) = &self.0 {
            let _ = sender.send((done, all));
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some((sender, thread)) = self.0.take() {
            drop(sender);
            let _ = thread.join();
        }
    }
}

/// No result depends on whether the line can be written.
fn show(work: &str, counts: &Receiver<Count>, elapsed: &dyn Fn() -> Duration, terminal: &mut dyn Write) {
    let (mut count, mut next) = (String::new(), PATIENCE);
    loop {
        match counts.recv_timeout(INTERVAL) {
            Ok((done, all)) => count = format!("{done} of {all}, "),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => break,
        }
        let now = elapsed();
        if now >= next {
            next = now + INTERVAL;
            let _ = write!(terminal, "{CLEAR_LINE}{work}: {count}{} s", now.as_secs());
        }
    }
    if next > PATIENCE {
        let _ = write!(terminal, "{CLEAR_LINE}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_long_work_has_a_line_and_it_goes_at_the_end() {
        for (ms, shown) in [(1_999, ""), (2_000, "\r\x1b[2Kruns: 1 of 9, 2 s\r\x1b[2K")] {
            let ((sender, counts), mut terminal) = (mpsc::channel(), Vec::new());
            (1..3).for_each(move |done| sender.send((done, 9)).unwrap());
            show("runs", &counts, &|| Duration::from_millis(ms), &mut terminal);
            assert_eq!(terminal, shown.as_bytes());
        }
    }
}
