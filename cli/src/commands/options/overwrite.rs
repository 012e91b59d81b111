//! Decides what becomes of the file that `-o` names. Only a result that callboard can make again is simply replaced.

use std::io::Read;
use std::path::Path;

use callboard_validator::files::{FileNameOrigin, MemoryFiles};
use callboard_validator::logs::LogSet;
use callboard_validator::source::input;
use callboard_validator::{check, import};

use crate::disk::portable_file_name;
use crate::report::html::is_generated_by_callboard;
use crate::saved_answer::{is_only_answer, is_saved_answer};
use crate::{cluster_exports, inputs};

/// The length of the start by which a file is judged.
const MAX_JUDGED_BYTES: u64 = 1 << 20;

/// The JSON formats of the results that follow from their inputs. A plan is approved, and a run of `apply` is history.
const REPEATABLE_SCHEMAS: [&str; 19] = [
    "answer/1",
    "comparison/1",
    "diff/1",
    "explain/1",
    "findings/1",
    "hops/1",
    "import/1",
    "lesson/1",
    "life/1",
    "placement/1",
    "rare/1",
    "redact/1",
    "report/1",
    "rules/1",
    "runs/1",
    "sample/1",
    "sweep/1",
    "verify/1",
    "what-if/1",
];

pub(super) enum Overwrite {
    Replace,
    /// The old content is kept under another name.
    KeepCopy,
    Refuse(Protected),
}

/// A file that a result does not replace.
#[derive(Clone, Copy)]
pub(super) enum Protected {
    Estate,
    Log,
    Export,
    Binary,
    PrivateList,
}

impl Protected {
    pub(super) fn describe(self) -> String {
        let what = match self {
            Protected::Estate => "describes a cluster",
            Protected::Log => "is a log",
            Protected::Export => "is one of the exports",
            Protected::Binary => "is not a text file",
            Protected::PrivateList => "is the private list of `redact`",
        };
        if self.yields_to_force() {
            format!("it {what}: name another file, or replace it with --force")
        } else {
            format!("it {what}, and a result never replaces that: name another file")
        }
    }

    fn yields_to_force(self) -> bool {
        matches!(self, Protected::Binary | Protected::PrivateList)
    }
}

impl Overwrite {
    /// `was_read` tells whether the command has opened the file.
    pub(super) fn decide(
        path: &Path,
        old: &[u8],
        result: &[u8],
        was_read: bool,
        is_forced: bool,
    ) -> Overwrite {
        if old.is_empty() || old == result || is_repeatable(old) {
            return Overwrite::Replace;
        }
        match find_protection(path, old, was_read) {
            Some(kind) if !(is_forced && kind.yields_to_force()) => Overwrite::Refuse(kind),
            _ if is_forced => Overwrite::Replace,
            _ => Overwrite::KeepCopy,
        }
    }
}

/// Looks only at the start of a file, because a backup can be larger than the memory.
pub(super) fn is_binary_file(path: &Path) -> bool {
    let mut start = Vec::new();
    let open = || std::fs::File::open(path)?.take(MAX_JUDGED_BYTES).read_to_end(&mut start);
    let is_read = path.is_file().then(open).is_some_and(|read| read.is_ok());
    is_read && start_as_text(&start).contains('\0')
}

/// Whether a file is an estate, a scenario, or a state of `serve` or `import`.
pub(super) fn describes_cluster(path: &Path, bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(200)]);
    [r#""schema":"serve-state/"#, r#""schema":"import-state/"#].iter().any(|sign| start.contains(sign))
        || check::describes_cluster(&portable_file_name(path), bytes.to_vec())
}

fn is_repeatable(old: &[u8]) -> bool {
    let text = String::from_utf8_lossy(old);
    let text = text.trim_start_matches('\u{feff}');
    let is_junit =
        || text.lines().nth(1).is_some_and(|line| line.starts_with("<testsuites name=\"callboard "));
    match serde_json::from_str::<serde_json::Value>(text) {
        Ok(json) => {
            REPEATABLE_SCHEMAS.iter().any(|schema| json["schema"] == *schema)
                || json["runs"][0]["tool"]["driver"]["name"] == "callboard" && json["runs"][1].is_null()
        }
        Err(_) => is_generated_by_callboard(old) || is_junit() || is_only_answer(text),
    }
}

fn start_as_text(bytes: &[u8]) -> String {
    let file = MemoryFiles([(String::new(), bytes.to_vec())].into());
    let mut start = Vec::new();
    if let Ok(text) = input::stream_utf8(&file, "", FileNameOrigin::Named) {
        // What could be decoded is enough to judge by.
        let _ = text.take(MAX_JUDGED_BYTES).read_to_end(&mut start);
    }
    String::from_utf8_lossy(&start).into_owned()
}

fn find_protection(path: &Path, old: &[u8], was_read: bool) -> Option<Protected> {
    let text = start_as_text(old);
    let file = MemoryFiles([(String::new(), old.to_vec())].into());
    let may_be_export = was_read || import::is_export(&file, "", FileNameOrigin::Named);

    if is_saved_answer(&text) {
        None
    } else if is_log(path, &text, was_read) {
        Some(Protected::Log)
    } else if may_be_export && cluster_exports::is_recognized_export(old) {
        Some(Protected::Export)
    } else if text.contains("\"private-list/1\"") {
        Some(Protected::PrivateList)
    } else {
        None
    }
}

fn is_log(path: &Path, text: &str, was_read: bool) -> bool {
    let log = LogSet::default().read(&mut text.as_bytes()).unwrap_or_default();
    // The page of a rule can quote a line of a log, so a file that was not read must consist of them.
    if was_read {
        log.is_log()
            || log.has_unknown_format()
            || inputs::is_named_like_error_log(path)
            || import::describe_binary_file(text).is_some()
    } else {
        log.has_section_headings || 2 * log.record_count > log.line_count
    }
}
