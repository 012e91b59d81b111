//! Offers the report of all clusters when the files that came last describe several.

use std::path::{Path, PathBuf};

use callboard_validator::files::FileNameOrigin;

use super::starts::Goal;
use super::{Action, action};
use crate::commands::report::targets::Targets;
use crate::disk::{is_accepted_file, portable_file_name};
use crate::inputs::{has_extension, read_text};
use crate::io::Io;

/// `newest` is the number of files, at the end of `files`, that came together.
pub(super) fn question(files: &[String], newest: usize, io: &Io<'_>) -> Option<Action> {
    let is_report = |name: &&String| {
        has_extension(name, &["json"])
            && read_text(name, FileNameOrigin::Typed, io).is_ok_and(|text| text.contains("\"report/1\""))
    };
    let (reports, mut others): (Vec<&String>, Vec<&String>) = files.iter().partition(is_report);
    others.retain(|name| !is_accepted_file(name.as_ref()));
    let last = &files[files.len().saturating_sub(newest)..];
    let mut inputs: Vec<&String> =
        last.iter().filter(|name| !reports.contains(name) && !is_accepted_file(name.as_ref())).collect();
    if inputs.is_empty() {
        inputs.clone_from(&others);
    }
    let holds_all = |folder: &&Path| inputs.iter().all(|name| Path::new(name).starts_with(folder));
    let mut folder = Path::new(inputs.first()?).ancestors().find(holds_all)?.to_owned();
    if folder.as_os_str().is_empty() {
        // The top folder also has the earlier files, and what the page has imported or edited.
        let has_estate = inputs.iter().any(|name| has_extension(name, &["toml"]));
        if inputs.len() < others.len() || has_estate || Path::new(super::IMPORT_FOLDER).exists() {
            return None;
        }
        folder = PathBuf::from(".");
    }
    let name = portable_file_name(&folder);
    let mut command = vec!["report", name.as_str()];
    if let Some(earlier) = reports.last() {
        command.extend(["--since", earlier.as_str()]);
    }
    Targets::find(&[folder], 1, io)
        .has_several_clusters()
        .then(|| action(Goal::Survive.question(), &[&command]))
}
