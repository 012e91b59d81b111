//! Reads the report that `--since` names.

use std::io::Read;
use std::path::Path;

use callboard_validator::files::FileNameOrigin;
use callboard_validator::source::text::decode;

use crate::answer::fleet::reasons;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::io::Io;
use crate::report::fleet::stored::{EarlierRow, StoredReport};

/// Twenty full reports can exceed the limit for other input.
const MAX_SIZE: u64 = 256 << 20;
const ADVICE: &str = "--since takes the JSON file that `callboard report FOLDER` writes";

pub(super) struct EarlierReport {
    pub(super) file: String,
    pub(super) version: String,
    pub(super) clusters: Vec<EarlierRow>,
}

impl EarlierReport {
    pub(super) fn read(path: &Path, io: &Io<'_>) -> Result<EarlierReport, Error> {
        let file = portable_file_name(path);
        let refused = |why: String| Error::Unreadable { name: file.clone(), why: format!("{why}; {ADVICE}") };
        let mut bytes = Vec::new();
        let source = io.files.open(&file, FileNameOrigin::Typed).map_err(refused)?;
        source.bytes.take(MAX_SIZE).read_to_end(&mut bytes).map_err(|why| refused(why.to_string()))?;
        let text = decode(bytes).map_err(|why| refused(why.to_string()))?.text;
        let StoredReport { version, clusters } = StoredReport::parse(&text).map_err(refused)?;
        Ok(EarlierReport { file, version, clusters })
    }

    /// Forgets what only the collector had read of some clusters, so that their history can go on with the query alone.
    pub(super) fn retire_exports(&mut self, names: &[String]) {
        for cluster in
            self.clusters.iter_mut().filter(|cluster| names.iter().any(|name| cluster.json.is_called(name)))
        {
            cluster.json.readings.retain(|reading| !reasons::is_of_export(&reading.part));
        }
    }
}
