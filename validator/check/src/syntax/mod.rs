//! Parses TOML and JSON into a tree with source locations, merges such trees, and deserializes them.

pub mod decode;
pub(crate) mod exact_list;
pub mod field;
pub mod json;
pub mod misspelled;
mod mistakes;
pub mod nearest;
pub mod overlay;
pub mod tree;
pub mod unseen;

use callboard_sim::model::spelling::is_printable_ascii;

use std::collections::{BTreeMap, BTreeSet};

use crate::source::limits::MAX_FINDINGS;
use crate::source::{Place, SourceId};

/// A syntax or type error in an input file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Complaint {
    /// The code of the violated rule, such as `SYN001`.
    pub code: &'static str,
    /// The source location of the error.
    pub place: Place,
    /// The message that describes the syntax or type error.
    pub message: String,
    /// Advice on how to fix the error.
    pub help: Option<String>,
    /// The number of errors that this record stands for: 1, except in the one record that sums up all errors
    /// past the limit per rule and file.
    pub(crate) times: usize,
}

impl Complaint {
    fn new(code: &'static str, place: Place, message: String) -> Self {
        Complaint { code, place, message, help: None, times: 1 }
    }
}

/// Collects syntax and type errors. Past the limit per rule and file, errors are only counted.
#[derive(Debug, Default)]
pub(crate) struct Complaints {
    kept_errors: Vec<Complaint>,
    /// The key whose value is being decoded.
    current_key: &'static str,
    /// The keys that are present, but have a value of the wrong type.
    pub(crate) keys_with_invalid_values: BTreeSet<&'static str>,
    pub(crate) misread: misspelled::Misread,
    counts_by_rule_and_file: BTreeMap<(&'static str, SourceId), (usize, Option<Complaint>)>,
}

impl Complaints {
    /// Adds a syntax or type error. `describe` builds its message and help, and is called only if the error
    /// is within the limit.
    pub(crate) fn push(
        &mut self,
        code: &'static str,
        place: Place,
        describe: impl FnOnce() -> (String, Option<String>),
    ) {
        let (kept, more) = self.counts_by_rule_and_file.entry((code, place.source)).or_default();
        if *kept < MAX_FINDINGS {
            *kept += 1;
            let (message, help) = describe();
            self.kept_errors.push(Complaint { help, ..Complaint::new(code, place, message) });
        } else {
            let first = more
                .get_or_insert_with(|| Complaint { times: 0, ..Complaint::new(code, place, String::new()) });
            first.times += 1;
        }
    }

    /// Returns the errors, plus one summary entry for each rule and file that exceeded the limit.
    pub(crate) fn into_list(self) -> Vec<Complaint> {
        let mut list = self.kept_errors;
        list.extend(self.counts_by_rule_and_file.into_values().filter_map(|(_, more)| more));
        list
    }
}

/// Formats a text as a TOML string on one line, with quotes and escapes.
pub fn to_toml_string(text: &str) -> String {
    if is_printable_ascii(text.as_bytes(), b"\"\\") {
        return ["\"", text, "\""].concat();
    }
    if text.contains('\\') && !text.contains(|c: char| c == '\'' || c.is_control()) {
        return format!("'{text}'");
    }
    // TOML strings use the escapes of JSON, and must also escape DEL.
    serde_json::Value::from(text).to_string().replace('\u{7f}', "\\u007f")
}
