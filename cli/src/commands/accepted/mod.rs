//! Reads `callboard-accepted.toml` for the commands that have no checkup of their own, and says where it does not apply.

pub(super) mod lookup;
mod misplaced;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Acceptances, Review};
use callboard_sim::verdict::diagnosis::Known;
use callboard_text::count_with_noun;
use callboard_validator::check;
use callboard_validator::files::Files;
use callboard_validator::finding::ACCEPTED_FILE_NAME;

use self::misplaced::Misplacement;
use crate::answer::checkup::accepted;
use crate::disk::{canonical_path, portable_file_name};
use crate::error::Error;
use crate::inputs::has_extension;
use crate::io::Io;
use crate::json::accepted::AcceptancesV1;
use crate::notices::NoticeKind;

/// The accepted causes of an estate, as a decision and in words.
pub(super) struct Accepted {
    pub(super) review: Review,
    pub(super) words: AcceptancesV1,
}

impl Accepted {
    /// Examines an estate for its accepted causes; `None` if no file says anything about its cluster.
    pub(super) fn read(estate: &str, io: &Io<'_>) -> Option<Accepted> {
        Accepted::read_from(io.files.as_ref(), estate, io)
    }

    /// Like [`Accepted::read`], with the stricter reader that an estate needs if a scenario names it.
    pub(super) fn read_from(files: &dyn Files, estate: &str, io: &Io<'_>) -> Option<Accepted> {
        let file = lookup::read(estate, io)?;
        let has_mistakes = !file.mistakes.is_empty();
        let report = check::estate(files, estate);
        let model = report.estate.as_deref()?;
        let acceptances = Acceptances::new(Some(file), model, Some(io.clock.today(None)));
        if acceptances.entries().next().is_none() && !has_mistakes {
            return None;
        }

        let known = Known { is_quick: true, ..Known::default() };
        let checkup = Checkup::new(model, &report.findings, known, || None, &io.stop);
        let review = Review::new(&checkup, acceptances);
        let mut words = accepted::describe(&checkup, &review)?;
        // Tidying the file is a matter for `report` and `validate`.
        words.rejected.retain(|entry| !entry.is_unused);
        Some(Accepted { review, words })
    }

    /// Names the accepted causes in notes, for an answer that is about more than one estate.
    pub(super) fn notify(&self, io: &mut Io<'_>) -> Result<(), Error> {
        let AcceptancesV1 { file, causes, rejected, .. } = &self.words;
        if let Some(worst) = causes.first() {
            let count = count_with_noun(causes.len(), "cause");
            let lead = if causes.len() > 1 { ", such as" } else { "" };
            io.notify(
                NoticeKind::Note,
                format!("{file} accepts {count}{lead}: {}", accepted::describe_accepted(worst)),
            )?;
        }
        for entry in rejected {
            io.notify(NoticeKind::Warning, format!("{file}:{}: {}", entry.line, entry.text))?;
        }
        Ok(())
    }
}

/// Notes the entries that name none of the clusters of a command, since a name may be misspelled.
pub(super) fn note_other_clusters<'a>(
    clusters: impl IntoIterator<Item = &'a Acceptances>,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let mut by_file = BTreeMap::new();
    for cluster in clusters {
        let Some(file) = &cluster.file else { continue };
        let (_, used) = by_file.entry(&file.name).or_insert((file, BTreeSet::new()));
        used.extend(cluster.entries().map(|entry| &entry.cluster));
    }

    for (name, (file, used)) in by_file {
        let mut others = file.entries.iter().filter(|entry| !used.contains(&entry.cluster));
        let Some(first) = others.next() else { continue };
        let more = match others.count() {
            0 => String::new(),
            count => format!(", and {count} more like it"),
        };
        let line = first.location.line;
        let note = format!(
            "{name}:{line}: this entry is unused here: it is for the cluster `{}`{more}",
            first.cluster
        );
        io.notify(NoticeKind::Note, note)?;
    }
    Ok(())
}

/// Warns if the file that applies to an export does not apply to the folder into which it is imported.
pub(super) fn warn_if_left_behind(export: &str, folder: &str, io: &mut Io<'_>) -> Result<(), Error> {
    let Some(file) = lookup::find(export, io) else { return Ok(()) };
    if lookup::find(folder, io).is_none_or(|own| canonical_path(&own) != canonical_path(&file)) {
        io.notify(
            NoticeKind::Warning,
            format!("{file} does not apply to {folder}; move it to a folder above both"),
        )?;
    }
    Ok(())
}

/// Names each file of accepted causes that lies with the inputs, and is not read.
pub(super) fn warn_about_unused_files(inputs: &[PathBuf], io: &mut Io<'_>) -> Result<(), Error> {
    // A wildcard lists many files of one folder, which is searched once.
    let mut folders = BTreeSet::new();
    let searched = inputs.iter().filter(|path| {
        path.is_dir() || has_extension(&portable_file_name(path), &["zip"]) || folders.insert(path.parent())
    });
    let found = BTreeSet::from_iter(searched.flat_map(|path| misplaced::find(&portable_file_name(path), io)));

    for (file, misplacement) in found {
        let advice = match misplacement {
            Misplacement::WrongName => format!("only a file named {ACCEPTED_FILE_NAME} accepts causes"),
            Misplacement::InArchive => {
                format!("to accept its causes, put it beside the archive as {ACCEPTED_FILE_NAME}")
            }
        };
        io.notify(NoticeKind::Warning, format!("{file} is not used: {advice}"))?;
    }
    Ok(())
}
