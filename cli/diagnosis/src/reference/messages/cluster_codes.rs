//! Decodes the cluster's error codes that have no entry. Only their names are known.

use std::sync::LazyLock;

use callboard_validator::finding::Grade;

use super::traits::{MessageKind, Traits};
use super::{Code, Entry};

static DECODED: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    include_str!("../../../messages/cluster-codes.tsv").lines().filter_map(to_entry).collect()
});

pub(super) fn all() -> impl Iterator<Item = &'static Entry> {
    DECODED.iter()
}

fn to_entry(line: &'static str) -> Option<Entry> {
    let (number, name) = line.split_once('\t')?;
    Some(Entry {
        id: format!("error {number}").leak(),
        title: name.trim_start_matches("ERROR_").replace('_', " ").to_lowercase().leak(),
        texts: &[],
        codes: vec![Code::Win32(number.parse().ok()?), Code::Name(name)].leak(),
        cause: format!("This is the cluster's error {name}. callboard knows only its name.").leak(),
        rules: &[],
        fix: "Read the lines before it in cluster.log, which say what failed.",
        powershell: &[],
        sources: &["https://learn.microsoft.com/windows/win32/debug/system-error-codes"],
        grade: Grade::Derived,
        wraps: false,
        check: format!("net helpmsg {number}").leak(),
        rehearse: "",
        refines: &[],
        context: &[],
        traits: Traits {
            reason: None,
            kind: MessageKind::Cause,
            carries: &[],
            covers: &[],
            covers_any: false,
            outer: &[],
            inner: &[],
            yields_to: &[],
            phrases: &[],
            hints: &[],
            symptoms: &[],
            destructive: None,
        },
    })
}
