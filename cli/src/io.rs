//! The two writers, the files, and what is known of the terminal.

use std::io::{self, BufRead, BufReader, IsTerminal, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::files::Files;

use crate::disk::{DiskFiles, KeptInput};

/// What a command may touch.
pub struct Io<'a> {
    /// Results.
    pub out: &'a mut dyn Write,
    /// Everything else.
    pub err: &'a mut dyn Write,
    /// The files.
    pub files: Box<dyn Files + 'a>,
    /// Whether results may be coloured; the writer drops colours where they are not wanted.
    pub colour: bool,
    /// Whether somebody watches standard error.
    pub watched: bool,
    /// How many columns the terminal has; nothing in a pipe or a file.
    pub width: Option<usize>,
    /// Set when somebody interrupts what takes long.
    pub stop: Arc<AtomicBool>,
    /// Whether an interruption of the process is one of what takes long.
    pub interruptible: bool,
    /// Somebody who reads results as they come and can be asked.
    pub asked: Option<Box<dyn BufRead + 'a>>,
    /// The release of Windows Server, for exports that don't name it.
    pub windows: Option<WindowsVersion>,
    /// The canonical folder of `--confine-to`.
    pub confined_to: Option<std::path::PathBuf>,
}

impl<'a> Io<'a> {
    /// The process's own.
    pub fn process(out: &'a mut dyn Write, err: &'a mut dyn Write) -> Self {
        let watched = io::stderr().is_terminal();
        let (input, output) = (io::stdin(), io::stdout());
        let width = terminal_size::terminal_size_of(&output).map(|(width, _)| usize::from(width.0));
        let somebody = input.is_terminal() && output.is_terminal();
        let asked = somebody.then(|| Box::new(BufReader::new(input)) as Box<dyn BufRead>);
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
        }
    }

    /// Writers of a test, with the files of the disk.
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
        }
    }

    /// From now on Ctrl-C, SIGTERM and SIGHUP set [`Io::stop`]; a later one ends the process.
    pub fn stop_when_interrupted(&self) {
        /// `timeout` and schedulers signal the process and then its group: that is one request.
        const SAME_REQUEST: Duration = Duration::from_secs(1);
        if !self.interruptible {
            return;
        }
        let stop = Arc::clone(&self.stop);
        let mut first = None;
        // Without a handler an interruption ends the process, as ever.
        let _ = ctrlc::set_handler(move || {
            stop.store(true, Ordering::Relaxed);
            if first.get_or_insert_with(Instant::now).elapsed() > SAME_REQUEST {
                std::process::exit(130);
            }
        });
    }

    /// Keeps standard input once it has been read, for commands that look at a file more than once.
    pub fn keep_input(&mut self) {
        let files = std::mem::replace(&mut self.files, Box::new(DiskFiles));
        self.files = Box::new(KeptInput::new(files));
    }
}

/// A writer that takes everything once nobody reads any more, as after `| head`: a command then does its whole job, and
/// ends as it would have ended without the pipe.
#[derive(Debug)]
pub struct UntilClosed<W> {
    to: W,
    is_closed: bool,
}

impl<W: Write> UntilClosed<W> {
    /// Writes to this as long as it is read.
    pub fn new(to: W) -> Self {
        UntilClosed { to, is_closed: false }
    }

    fn unless_closed<T>(&mut self, instead: T, write: impl FnOnce(&mut W) -> io::Result<T>) -> io::Result<T> {
        if self.is_closed {
            return Ok(instead);
        }
        match write(&mut self.to) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {
                self.is_closed = true;
                Ok(instead)
            }
            done => done,
        }
    }
}

impl<W: Write> Write for UntilClosed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.unless_closed(bytes.len(), |to| to.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.unless_closed((), Write::flush)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exit::Exit;

    /// Reads a few bytes, then fails as it is told to.
    struct Reader(usize, io::ErrorKind);

    impl Write for Reader {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0 = self.0.checked_sub(bytes.len()).ok_or(self.1)?;
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn how_a_command_ends_does_not_depend_on_who_reads() {
        let (mut err, estate) = (Vec::new(), "windows-server = 1\n");
        let mut check = |out: &mut dyn Write| {
            let files = move |_: &str| Ok(estate.as_bytes().to_vec());
            let mut io = Io { files: Box::new(files), ..Io::captured(out, &mut err) };
            crate::run(["callboard", "validate", "e.toml"].map(Into::into), &mut io)
        };
        assert_eq!(check(&mut Vec::new()), Exit::Failed);
        assert_eq!(check(&mut UntilClosed::new(Reader(10, io::ErrorKind::BrokenPipe))), Exit::Failed);
        assert_eq!(check(&mut UntilClosed::new(Reader(10, io::ErrorKind::StorageFull))), Exit::CouldNot);
    }
}
