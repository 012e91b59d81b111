//! The environment of a command: output streams, file access and terminal properties.

use std::io::{self, BufRead, BufReader, IsTerminal, Write};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::files::Files;

pub use crate::clock::Clock;
use crate::disk::{CachedInput, DiskFiles};
use crate::notices::{Notice, NoticeKind, PendingNotices};
use crate::progress::ProgressClock;

/// All input and output that a command may use, so that tests can substitute it.
pub struct Io<'a> {
    /// Standard output, for results.
    pub out: &'a mut dyn Write,
    /// Standard error, for warnings, errors and prompts.
    pub err: &'a mut dyn Write,
    /// The reader for all input files.
    pub files: Box<dyn Files + 'a>,
    /// Whether results may contain ANSI colors. The writer strips them if the terminal does not want them.
    pub colour: bool,
    /// Whether standard error is a terminal, so that a progress line can be shown.
    pub watched: bool,
    /// The terminal's width in columns; `None` for a pipe or a file.
    pub width: Option<usize>,
    /// The flag that Ctrl-C sets to stop a long computation.
    pub stop: Arc<AtomicBool>,
    /// Whether [`Io::stop_when_interrupted`] may install a signal handler. False in tests.
    pub interruptible: bool,
    /// Standard input for prompts; `None` unless the session is interactive.
    pub asked: Option<Box<dyn BufRead + 'a>>,
    /// The release of Windows Server to assume when importing cluster exports that don't name one.
    pub windows: Option<WindowsVersion>,
    /// The canonical path of the `--confine-to` folder, outside of which an estate may not refer to files.
    pub confined_to: Option<std::path::PathBuf>,
    /// Whether answers are printed only in whole sentences, without a verdict word and labelled lines
    /// (`CALLBOARD_SENTENCES`).
    pub prefers_sentences: bool,
    /// Whether `--output` sends the result to a file, so that the verdict must be said on standard error.
    pub is_redirected: bool,
    /// The parts of the answer that was printed, once there is one.
    pub shown: Arc<OnceLock<serde_json::Value>>,
    /// The file that gets that answer as a piece of HTML, for `callboard.html` (`CALLBOARD_ANSWER_HTML`).
    pub answer_file: Option<std::path::PathBuf>,
    /// The source of the present time.
    pub clock: Clock,
    /// Whether `--force` lets a result replace a file without a copy.
    #[doc(hidden)]
    pub is_forced: bool,
    /// Set by a command that is a check, so that it refuses a folder whose newest export it could not use.
    #[doc(hidden)]
    pub is_check: bool,
    /// Set by a command whose result may hold a password, so that only its owner can read the file of `--output`.
    #[doc(hidden)]
    pub is_result_private: bool,
    /// The notices that wait for the answer. With `None`, each goes to standard error at once.
    #[doc(hidden)]
    pub notices: Option<PendingNotices>,
    /// The clock of the progress line.
    #[doc(hidden)]
    pub progress: ProgressClock,
}

impl<'a> Io<'a> {
    /// Creates the environment of the real process, and detects its terminal.
    pub fn for_current_process(out: &'a mut dyn Write, err: &'a mut dyn Write) -> Self {
        let watched = io::stderr().is_terminal();
        let (input, output) = (io::stdin(), io::stdout());
        let width = terminal::width();
        let is_interactive = input.is_terminal() && output.is_terminal();
        let asked = is_interactive.then(|| Box::new(BufReader::new(input)) as Box<dyn BufRead>);
        let stop = Arc::new(AtomicBool::new(false));
        let files = Box::new(DiskFiles);
        Io {
            out,
            err,
            files,
            colour: true,
            width,
            watched,
            stop,
            interruptible: true,
            asked,
            windows: None,
            confined_to: None,
            prefers_sentences: std::env::var_os("CALLBOARD_SENTENCES").is_some_and(|value| !value.is_empty()),
            is_redirected: false,
            shown: Arc::default(),
            answer_file: std::env::var_os("CALLBOARD_ANSWER_HTML").map(Into::into),
            clock: Clock::System,
            is_forced: false,
            is_check: false,
            is_result_private: false,
            notices: None,
            progress: ProgressClock::default(),
        }
    }

    /// Creates an environment for tests: the given writers, files from disk, and no terminal.
    pub fn captured(out: &'a mut dyn Write, err: &'a mut dyn Write) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let files = Box::new(DiskFiles);
        Io {
            out,
            err,
            files,
            colour: false,
            width: None,
            watched: false,
            stop,
            interruptible: false,
            asked: None,
            windows: None,
            confined_to: None,
            prefers_sentences: false,
            is_redirected: false,
            shown: Arc::default(),
            answer_file: None,
            clock: Clock::System,
            is_forced: false,
            is_check: false,
            is_result_private: false,
            notices: None,
            progress: ProgressClock::default(),
        }
    }

    pub(crate) fn notify(&mut self, kind: NoticeKind, text: impl Into<String>) -> io::Result<()> {
        self.add_notice(Notice::new(kind, text))
    }

    pub(crate) fn add_notice(&mut self, notice: Notice) -> io::Result<()> {
        match &mut self.notices {
            Some(pending) => pending.all.push(notice),
            None => writeln!(self.err, "{notice}")?,
        }
        Ok(())
    }

    /// Prints the waiting notices to standard error. Later ones do not wait.
    pub(crate) fn flush_notices(&mut self) -> io::Result<()> {
        self.notices.take().unwrap_or_default().all.into_iter().try_for_each(|notice| self.add_notice(notice))
    }

    /// Installs a handler so that Ctrl-C, SIGTERM and SIGHUP set [`Io::stop`]. A second signal ends the
    /// process.
    pub fn stop_when_interrupted(&self) {
        if self.interruptible {
            terminal::stop_on_signal(Arc::clone(&self.stop));
        }
    }

    /// Caches standard input, for commands that read a file more than once.
    pub fn cache_standard_input(&mut self) {
        let files = std::mem::replace(&mut self.files, Box::new(DiskFiles));
        self.files = Box::new(CachedInput::new(files));
    }
}

#[cfg(not(target_family = "wasm"))]
mod terminal {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::time::{Duration, Instant};

    /// Signals within this time count as one, because `timeout` and schedulers signal both the process and
    /// its group.
    const DUPLICATE_SIGNAL_WINDOW: Duration = Duration::from_secs(1);

    pub(super) fn width() -> Option<usize> {
        terminal_size::terminal_size_of(std::io::stdout()).map(|(width, _)| usize::from(width.0))
    }

    pub(super) fn stop_on_signal(stop: Arc<AtomicBool>) {
        let mut first = None;
        // If the handler cannot be installed, a signal simply ends the process.
        let _ = ctrlc::set_handler(move || {
            stop.store(true, Ordering::Relaxed);
            if first.get_or_insert_with(Instant::now).elapsed() > DUPLICATE_SIGNAL_WINDOW {
                std::process::exit(130);
            }
        });
    }
}

/// In a browser there is no terminal, and the page stops a run by ending its worker.
#[cfg(target_family = "wasm")]
mod terminal {
    pub(super) fn width() -> Option<usize> {
        None
    }

    pub(super) fn stop_on_signal(_stop: std::sync::Arc<std::sync::atomic::AtomicBool>) {}
}

/// A writer that discards output after the pipe is closed, as with `| head`. The command then finishes its
/// work and keeps its normal exit code.
#[derive(Debug)]
pub struct IgnoreBrokenPipe<W> {
    inner: W,
    is_closed: bool,
}

impl<W: Write> IgnoreBrokenPipe<W> {
    /// Wraps a writer whose pipe is still open.
    pub fn new(to: W) -> Self {
        IgnoreBrokenPipe { inner: to, is_closed: false }
    }

    fn write_unless_closed<T>(
        &mut self,
        result_if_closed: T,
        write: impl FnOnce(&mut W) -> io::Result<T>,
    ) -> io::Result<T> {
        if self.is_closed {
            return Ok(result_if_closed);
        }
        match write(&mut self.inner) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {
                self.is_closed = true;
                Ok(result_if_closed)
            }
            done => done,
        }
    }
}

impl<W: Write> Write for IgnoreBrokenPipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_unless_closed(bytes.len(), |to| to.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.write_unless_closed((), Write::flush)
    }
}
