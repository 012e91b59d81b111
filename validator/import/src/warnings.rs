//! Keeps the warnings about files from one import to the next. All others are derived again from the facts.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::folded;
use serde::{Deserialize, Serialize};

use super::collector_parts::UnreadPart;
use super::notes::{Note, Notes};
use super::record::{ExportRecord, ObjectKind, ParsedExport};
use super::results;

/// The subjects of one or more files.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Scope {
    kinds: BTreeSet<ObjectKind>,
    servers: BTreeSet<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct FileWarning {
    place: String,
    text: String,
    /// The warning holds until another import has covered all of this, or has read its file again.
    scope: Scope,
    /// The part of the collector that it is about. Whether that matters can change with each import.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    unread_part: Option<UnreadPart>,
}

impl Scope {
    fn add(&mut self, export: &ParsedExport) {
        self.kinds.extend(export.records.iter().filter_map(ExportRecord::infer_kind));
        self.kinds.extend(&export.fully_listed_kinds);
        self.kinds.remove(&ObjectKind::Other);
        self.servers
            .extend(results::split(export).iter().filter_map(|result| result.server.as_deref().map(folded)));
    }
}

fn file_of(place: &str) -> &str {
    place.rsplit_once(':').filter(|(_, line)| line.parse::<usize>().is_ok()).map_or(place, |(file, _)| file)
}

/// Adds the `earlier` warnings that still hold to the findings of reading the exports, and returns them all.
pub(super) fn carry_over(
    mut earlier: Vec<FileWarning>,
    exports: &[ParsedExport],
    notes: &mut Notes,
) -> Vec<FileWarning> {
    if earlier.is_empty() && notes.findings.is_empty() {
        return earlier;
    }
    let mut scopes: BTreeMap<&str, Scope> = BTreeMap::new();
    for export in exports {
        scopes.entry(&export.name).or_default().add(export);
    }
    earlier.retain_mut(|FileWarning { place, scope, .. }| {
        scope.kinds.retain(|kind| scopes.values().all(|new| !new.kinds.contains(kind)));
        scope.servers.retain(|server| scopes.values().all(|new| !new.servers.contains(server)));
        let is_covered = scope.kinds.is_empty() && scope.servers.is_empty();
        !is_covered && !scopes.contains_key(file_of(place))
    });
    let new = notes.findings.iter().map(|note| FileWarning {
        unread_part: note.unread_part.clone(),
        place: note.place.clone(),
        text: note.text.clone(),
        scope: scopes.get(file_of(&note.place)).cloned().unwrap_or_default(),
    });
    let all = new.chain(earlier.iter().cloned()).collect();
    for FileWarning { place, text, unread_part, .. } in earlier {
        notes.findings.push(Note { unread_part, ..Note::new(&place, text) });
    }
    all
}
