//! Reads the report that `--since` names.

use std::io::Read;
use std::path::Path;

use callboard_validator::files::FileNameOrigin;
use callboard_validator::source::text::decode;
use serde::Deserialize;

use crate::answer::fleet::reasons;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::io::Io;
use crate::json::fleet::ClusterRowV1;
use crate::report::fleet::older_reports;

/// Twenty full reports can exceed the limit for other input.
const MAX_SIZE: u64 = 256 << 20;
const ADVICE: &str = "--since takes the JSON file that `callboard report FOLDER` writes";

pub(super) struct EarlierReport {
    pub(super) file: String,
    pub(super) version: String,
    pub(super) clusters: Vec<ClusterRowV1>,
}

#[derive(Deserialize)]
struct Stored {
    #[serde(default)]
    schema: String,
    #[serde(default)]
    version: String,
    #[serde(default)]
    clusters: Vec<ClusterRowV1>,
}

impl EarlierReport {
    pub(super) fn read(path: &Path, io: &Io<'_>) -> Result<EarlierReport, Error> {
        let file = portable_file_name(path);
        let refused = |why: String| Error::Unreadable { name: file.clone(), why: format!("{why}; {ADVICE}") };
        let mut bytes = Vec::new();
        let source = io.files.open(&file, FileNameOrigin::Typed).map_err(refused)?;
        source.bytes.take(MAX_SIZE).read_to_end(&mut bytes).map_err(|why| refused(why.to_string()))?;
        let text = decode(bytes).map_err(|why| refused(why.to_string()))?.text;
        if !text.trim_start().starts_with('{') {
            return Err(refused("it is not JSON".to_owned()));
        }
        let Stored { schema, version, mut clusters } =
            serde_json::from_str(&text).map_err(|why| refused(format!("it is damaged ({why})")))?;
        if schema != "report/1" {
            return Err(refused("it is not a report".to_owned()));
        }
        if clusters.is_empty() {
            return Err(refused(
                "it is the report of a plan or of an older version, and lists no clusters".to_owned(),
            ));
        }

        let release = Vec::from_iter(version.split('.').map_while(|number| number.parse::<u32>().ok()));
        let omits_doubts = release[..] < [0, 2, 7][..];
        let lacks_facts = |row: &ClusterRowV1| row.masked.is_none() && row.path.is_some();
        if omits_doubts || clusters.iter().any(lacks_facts) {
            let whole = serde_json::from_str(&text).unwrap_or_default();
            for (at, row) in clusters.iter_mut().enumerate() {
                row.unlisted_doubts = omits_doubts.then(|| older_reports::doubts_of(&whole, at));
                if lacks_facts(row) {
                    row.stored_texts = older_reports::texts_of(&whole, at);
                }
            }
        }
        Ok(EarlierReport { file, version, clusters })
    }

    /// Forgets what only the collector had read of some clusters, so that their history can go on with the query alone.
    pub(super) fn retire_exports(&mut self, names: &[String]) {
        for cluster in
            self.clusters.iter_mut().filter(|cluster| names.iter().any(|name| cluster.is_called(name)))
        {
            cluster.readings.retain(|reading| !reasons::is_of_export(&reading.part));
        }
    }
}
