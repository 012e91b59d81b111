//! Output that cannot be written.

use std::io::{self, Write};

use callboard::exit::Exit;
use callboard::io::{IgnoreBrokenPipe, Io};

/// A writer that accepts a number of bytes, and then fails with the given error.
struct FailingWriter(usize, io::ErrorKind);

impl Write for FailingWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 = self.0.checked_sub(bytes.len()).ok_or(self.1)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[test]
fn a_closed_pipe_does_not_change_the_exit_code() {
    let (mut err, estate) = (Vec::new(), "windows-server = 1\n");
    let mut check = |out: &mut dyn Write| {
        let files = move |_: &str| Ok(estate.as_bytes().to_vec());
        let mut io = Io { files: Box::new(files), ..Io::captured(out, &mut err) };
        callboard::run(["callboard", "validate", "e.toml"].map(Into::into), &mut io)
    };
    assert_eq!(check(&mut Vec::new()), Exit::Failed);
    assert_eq!(check(&mut IgnoreBrokenPipe::new(FailingWriter(10, io::ErrorKind::BrokenPipe))), Exit::Failed);
    assert_eq!(
        check(&mut IgnoreBrokenPipe::new(FailingWriter(10, io::ErrorKind::StorageFull))),
        Exit::CouldNot
    );
}
