//! The state file of `serve`: a journal with one request per line. The simulation is deterministic, so
//! replaying it gives the same cluster.
//!
//! A process appends its request, and then replays all earlier ones first. So several processes agree on the
//! order without a lock.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;

use callboard_text::sha256;
use callboard_validator::change::LiveCluster;
use serde_json::{Value as Json, json};

/// A failure of the file that keeps the state.
pub enum JournalError {
    Unreadable(io::Error),
    Unwritable(io::Error),
}

/// The open journal file of `serve`, with one request per line, and the position up to which it has been
/// replayed.
pub(super) struct RequestJournal {
    file: File,
    replayed_length: u64,
}

impl RequestJournal {
    pub(super) fn open(path: &Path, cluster: &LiveCluster) -> Result<RequestJournal, JournalError> {
        let estates: Vec<u8> = [cluster.description(), cluster.addable_objects()]
            .iter()
            .flat_map(|estate| estate.files().0.into_values())
            .flatten()
            .collect();
        let heading = format!("{}\n", json!({ "schema": "serve-state/1", "estate": sha256(&estates) }));
        let open = || {
            let mut options = File::options();
            // A request can set a command line with a password.
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            let mut file = options.read(true).append(true).create(true).open(path)?;
            if !file.metadata()?.is_file() {
                return Err(io::Error::other("it is not a regular file"));
            }
            let mut found = Vec::new();
            if (&file).take(heading.len() as u64).read_to_end(&mut found)? == 0 {
                file.write_all(heading.as_bytes())?;
            } else if found != heading.as_bytes() {
                return Err(io::Error::other(
                    "it is not the state of this estate with this --spare; name a new file",
                ));
            }
            Ok(file)
        };
        Ok(RequestJournal {
            file: open().map_err(JournalError::Unreadable)?,
            replayed_length: heading.len() as u64,
        })
    }

    /// Appends a request to the journal file, and returns the requests that other processes appended before
    /// it and that were not replayed yet. With `None`, appends nothing and returns all such requests.
    pub(super) fn append_and_catch_up(&mut self, request: Option<&Json>) -> Result<Vec<Json>, JournalError> {
        // The leading line break ends any partial line that a killed process has left.
        let line = request.map_or_default(|request| format!("\n{request}\n"));
        let earlier = self.append_line(&line).map_err(JournalError::Unwritable)?;
        Ok(earlier
            .split(|byte| *byte == b'\n')
            .filter_map(|line| serde_json::from_slice(line).ok())
            .collect())
    }

    fn append_line(&mut self, line: &str) -> io::Result<Vec<u8>> {
        self.file.seek(SeekFrom::End(0))?;
        self.file.write_all(line.as_bytes())?;
        let length = self
            .file
            .stream_position()?
            .checked_sub(self.replayed_length + line.len() as u64)
            .ok_or_else(|| io::Error::other("somebody has emptied it"))?;
        let mut earlier = Vec::new();
        self.file.seek(SeekFrom::Start(self.replayed_length))?;
        (&self.file).take(length).read_to_end(&mut earlier)?;
        if line.is_empty() {
            earlier.truncate(earlier.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1));
        }
        self.replayed_length += (earlier.len() + line.len()) as u64;
        Ok(earlier)
    }
}
