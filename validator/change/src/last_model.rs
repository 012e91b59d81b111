//! Builds the model of a cluster with many replicas from the estate that was read for the last one.
//!
//! A migration adds and removes the replicas of one group after the other, and each time needs a new model. Most of that
//! work is writing the estate and reading it again, so here only the tables that differ are written and read.

use std::cell::RefCell;
use std::ops::Range;

use callboard_check::check;
use callboard_check::check::reusable::DecodedEstate;
use callboard_check::document::keys::Key;
use callboard_check::finding::Report;
use serde_json::Value as Json;

use super::description::{ClusterDescription, Kind};
use super::estate_files::{WrittenEstate, is_syntax_error};
use super::object::list_items;
use super::recent_models;

/// A smaller estate is read quickly.
const MIN_REPLICAS: usize = 12;
/// The estate is read anew after so many changes, because the text of each is kept.
const MAX_CHANGES: usize = 64;

thread_local! {
    static LAST: RefCell<Option<Base>> = const { RefCell::new(None) };
}

/// The last description that got a model, with the files of the last one that was written out.
struct Base {
    description: ClusterDescription,
    written: WrittenEstate,
    estate: DecodedEstate,
    changes: usize,
}

/// Returns the model, or the findings that say why there is none. Places in the report must not be shown.
pub(super) fn build(description: &ClusterDescription) -> Report {
    // Whether the copy of a checkpoint is written depends on other tables.
    if list_items(description.value("", Key::Replicas)).len() < MIN_REPLICAS
        || description.forbids_shortcuts
        || !description.checkpoints.is_empty()
    {
        return description.write_and_validate(recent_models::build_or_reuse).1;
    }

    let (report, base) =
        LAST.take().and_then(|base| base.change_to(description)).unwrap_or_else(|| read_anew(description));
    LAST.set(base);
    report
}

fn read_anew(description: &ClusterDescription) -> (Report, Option<Base>) {
    let mut attempts = Vec::new();
    let (written, report) = description.write_and_validate(|files, name| {
        let mut estate = DecodedEstate::read(files, name);
        let report = estate.as_mut().and_then(|estate| estate.build_model(files));
        attempts.push(estate);
        report.unwrap_or_else(|| check::build_model_without_rules(files, name))
    });

    // A second attempt leaves out entries that name a missing object, and a change may bring that back.
    let estate = attempts.pop().flatten().filter(|_| attempts.is_empty());
    (report, estate.map(|estate| Base { description: description.clone(), written, estate, changes: 0 }))
}

impl Base {
    /// Returns `None` if `other` must be written out.
    fn change_to(mut self, other: &ClusterDescription) -> Option<(Report, Option<Base>)> {
        if self.changes == MAX_CHANGES
            || self.description.ignores_stopped_primaries != other.ignores_stopped_primaries
        {
            return None;
        }

        let (mut objects, mut replicas) = (Vec::new(), (0..0, &[][..]));
        for (kind, old, new) in self.description.tables_changed_in(other)? {
            match kind {
                Kind::Estate if differ_only_in(old, new, Key::Replicas) => {
                    replicas =
                        find_replacement(list_items(&old[Key::Replicas]), list_items(&new[Key::Replicas]));
                }
                Kind::Role => objects.push((kind, new)),
                // Available Storage is written only while it has a resource.
                Kind::Resource if old[Key::OwnerGroup] == new[Key::OwnerGroup] => objects.push((kind, new)),
                _ => return None,
            }
        }
        self.estate.replace_tables(&other.write_tables(&objects, replicas.1)?, replicas.0)?;

        let report = self.estate.build_model(&self.written.files)?;
        if report.findings.iter().any(is_syntax_error) {
            return None;
        }
        let report = self.written.complete(report);
        Some((report, Some(Base { description: other.clone(), changes: self.changes + 1, ..self })))
    }
}

fn differ_only_in(old: &Json, new: &Json, key: Key) -> bool {
    let mut names = [old, new].into_iter().flat_map(Json::as_object).flat_map(|table| table.keys());
    names.all(|name| name == key.name() || old[name] == new[name])
}

/// Returns the shortest range of `old` that must be replaced to get `new`, and its replacement.
fn find_replacement<'a>(old: &[Json], new: &'a [Json]) -> (Range<usize>, &'a [Json]) {
    let start = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let ends = old[start..].iter().rev().zip(new[start..].iter().rev());
    let kept = ends.take_while(|(old, new)| old == new).count();
    (start..old.len() - kept, &new[start..new.len() - kept])
}
