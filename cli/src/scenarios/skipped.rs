//! Names the files of a folder that were probably meant as scenarios, and do not run.

use std::collections::BTreeSet;
use std::path::Path;

use callboard_validator::source::text::decode;

use crate::disk::{files_below_where, portable_file_name};
use crate::error::Error;
use crate::inputs::has_extension;
use crate::io::Io;
use crate::notices::NoticeKind;

/// Nobody types a larger scenario.
const MAX_BYTES: u64 = 1 << 20;
const MAX_NAMED: usize = 10;
/// Pages, results and programs, which may quote a scenario.
const OTHER_FORMATS: [&str; 10] = ["md", "html", "htm", "xml", "reg", "ps1", "sh", "py", "rs", "log"];
/// The keys of steps and expectations, and the words that people try for them.
const KEYS: [&str; 12] = [
    "script",
    "scripts",
    "step",
    "steps",
    "do",
    "expect",
    "expects",
    "expected",
    "expectation",
    "expectations",
    "works",
    "downtime",
];

/// Warns of them, and returns their names. `scenarios` are the files that run.
pub(super) fn warn_of_skipped(
    folder: &Path,
    scenarios: &BTreeSet<String>,
    io: &mut Io<'_>,
) -> Result<Vec<String>, Error> {
    let is_small = |path: &Path| path.metadata().is_ok_and(|file| file.is_file() && file.len() <= MAX_BYTES);
    let files = if folder.is_dir() { files_below_where(folder, &is_small) } else { Vec::new() };
    let mut names = Vec::from_iter(files.iter().map(|path| portable_file_name(path)));
    names.retain(|name| {
        let read = || decode(io.files.read_named(name).ok()?).ok();
        !scenarios.contains(name)
            && !has_extension(name, &OTHER_FORMATS)
            && read().is_some_and(|file| resembles_scenario(name, &file.text))
    });
    for name in names.iter().take(MAX_NAMED) {
        let why = if has_extension(name, &["toml"]) {
            "a scenario needs `[[script]]` and `[expect]`"
        } else {
            "a scenario is a TOML file whose name ends in .toml"
        };
        io.notify(NoticeKind::Warning, format!("skipped `{name}`, which is not tested: {why}"))?;
    }
    if let more @ 1.. = names.len().saturating_sub(MAX_NAMED) {
        io.notify(NoticeKind::Warning, format!("skipped {more} more like that"))?;
    }
    Ok(names)
}

fn resembles_scenario(name: &str, text: &str) -> bool {
    let text = text.to_lowercase();
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let keys = BTreeSet::from_iter(lines.filter_map(|line| {
        let (key, _) =
            line.trim_start_matches(['[', '{', '-', ' ', '"']).split_once(['=', ']', ':', '.', '"'])?;
        Some(key.trim())
    }));
    let count = KEYS.iter().filter(|key| keys.contains(*key)).count();
    if name.rsplit('/').next().is_some_and(|file| file.to_lowercase().contains(".toml")) {
        // A file that is empty, or has only its title, was never finished.
        count > 0 && !keys.contains("question") || keys.iter().all(|key| *key == "title")
    } else {
        // The results of callboard have a schema.
        count > 1 && keys.contains("title") && !keys.contains("schema")
    }
}
