//! Writes the tables `[[logon-check]]`. A newer result replaces the older one of the same check.

use callboard_check::words::names::same_name;
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::editor::{Editor, Entry, Kind};

const MAX_DETAIL_CHARS: usize = 200;
/// A computer can have several findings of these kinds.
const OF_SQLCHECK: [CheckKind; 2] = [CheckKind::SqlcheckWarning, CheckKind::SqlcheckCritical];

fn identity(check: &LogonCheck) -> [(&'static str, &str); 4] {
    let [computer, target, account] =
        [&check.computer, &check.target, &check.account].map(|name| name.as_deref().unwrap_or_default());
    [("kind", check.kind.name()), ("computer", computer), ("target", target), ("account", account)]
}

fn detail(check: &LogonCheck) -> String {
    check.detail.iter().flat_map(|text| text.chars()).take(MAX_DETAIL_CHARS).collect()
}

fn find(editor: &Editor<'_>, check: &LogonCheck) -> Option<Entry> {
    editor.all(Kind::Check).into_iter().find(|entry| {
        identity(check).iter().all(|(key, value)| same_name(editor.text(*entry, key), value))
            && (!OF_SQLCHECK.contains(&check.kind) || editor.text(*entry, "detail") == detail(check).trim())
    })
}

pub(super) fn record(editor: &mut Editor<'_>, check: &LogonCheck) {
    let keys = Vec::from_iter(identity(check).into_iter().filter(|(_, value)| !value.is_empty()));
    let entry = find(editor, check).unwrap_or_else(|| editor.add(Kind::Check, &keys));
    editor.decided.insert((entry, "passed"));
    editor.put(entry, "passed", check.passed.into());
    if check.detail.is_some() {
        editor.put(entry, "detail", detail(check).into());
    } else {
        editor.remove(entry, "detail");
    }
}

/// Records a check that nobody asks for: only if it has failed, now or before.
pub(super) fn record_if_notable(editor: &mut Editor<'_>, check: &LogonCheck) {
    if !check.passed || find(editor, check).is_some() {
        record(editor, check);
    }
}

pub(super) fn forget_sqlcheck(editor: &mut Editor<'_>, computer: &str) {
    for entry in editor.all(Kind::Check).into_iter().rev() {
        if same_name(editor.text(entry, "computer"), computer)
            && OF_SQLCHECK.iter().any(|kind| kind.name() == editor.text(entry, "kind"))
        {
            editor.delete(entry);
        }
    }
}

/// Describes the checks that the files of this import show as failed.
pub(super) fn list_failed(editor: &Editor<'_>) -> Vec<String> {
    let has_failed = |entry: &Entry| {
        editor.decided.contains(&(*entry, "passed"))
            && editor.get(*entry, "passed").and_then(|value| value.as_bool()) == Some(false)
    };
    let describe = |entry: Entry| {
        let part = |lead: &str, key: &str| {
            Some(editor.text(entry, key)).filter(|text| !text.is_empty()).map(|text| format!("{lead}{text}"))
        };
        let is_finding = OF_SQLCHECK.iter().any(|kind| kind.name() == editor.text(entry, "kind"));
        let start = if is_finding {
            "SQLCHECK reports".to_owned()
        } else {
            format!("{} has failed", editor.label(entry))
        };
        [Some(start), part(" on ", "computer"), part(" for ", "account"), part(": ", "detail")]
            .into_iter()
            .flatten()
            .collect()
    };
    editor.all(Kind::Check).into_iter().filter(has_failed).map(describe).collect()
}
