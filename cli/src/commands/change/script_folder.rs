//! Writes and reads the folder that holds the script of a plan, its checklist and its progress.

use std::path::Path;

use callboard_plan::checklist::render_checklist_for_script;
use callboard_plan::model::PlanDocument;
use callboard_plan::script::verify::{self, Mismatch};
use callboard_plan::script::{self, render_ansible_task, render_script};

use super::run_record::RunRecord;
use super::stored::LoadedPlan;
use crate::answer::Statement;
use crate::commands::write_files_to_folder;
use crate::disk::{copies, portable_file_name, write};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::json::parts::LabelV1;

pub(super) const CHANGE_SCRIPT_FILE: &str = "apply.ps1";

/// Writes the files, and returns notes about them and about those that made room. A `plan_file` that is younger than a
/// finished DR test starts a new one.
pub(super) fn write_script(
    stored: &LoadedPlan,
    folder: &Path,
    plan_file: Option<&Path>,
    io: &mut Io<'_>,
) -> Result<Vec<Statement>, Error> {
    let plan = &stored.document;
    let script = render_script(plan);
    let old_script = read(&inputs::confined_output_path(folder, CHANGE_SCRIPT_FILE, io)?);
    let is_of_other_release = script::plan_hash_in(&old_script).is_some()
        && matches!(verify::compare(old_script.as_bytes(), &script), Err(Mismatch::OtherRelease(_)));
    let size_note = script::outgrows_configuration_manager(plan, &script).then(|| {
        let note = "the script is too long for Configuration Manager, which takes 50,000 characters";
        Statement::new(LabelV1::Note, note)
    });

    let checklist = render_checklist_for_script(plan, &script);
    let files = [
        (CHANGE_SCRIPT_FILE, script),
        ("checklist.md", checklist),
        ("ansible.yml", render_ansible_task(plan)),
    ];
    let names = files.each_ref().map(|(name, _)| *name);
    let mut kept = Vec::from_iter(archive_finished_test(plan_file, plan, folder, &names, io)?);
    if stored.is_from_other_version() || is_of_other_release {
        // Every upgrade leaves copies, so the script of another release may find the first name taken.
        let is_free = |suffix: &String| {
            names.iter().all(|name| folder.join(format!("{name}.{suffix}")).symlink_metadata().is_err())
        };
        let suffix = copies::suffixes().find(|one| !is_of_other_release || is_free(one)).unwrap_or_default();
        for (name, text) in &files {
            kept.extend(back_up_outdated_file(folder, name, &suffix, text, &plan.hash, io)?);
        }
    }
    let files = files.map(|(name, text)| (name.to_owned(), text.into_bytes()));
    let is_private = |name: &str| name == CHANGE_SCRIPT_FILE && plan.changes_secret();
    write_files_to_folder(folder, files.into(), &is_private, check_existing_file_matches, io)?;
    kept.extend(size_note);
    Ok(kept)
}

/// Returns another folder for the script of a plan, if this one has the script of another plan.
pub(super) fn suggest_free_folder(folder: &Path, hash: &str) -> Option<String> {
    let script = read(&folder.join(CHANGE_SCRIPT_FILE));
    script::plan_hash_in(&script).filter(|other| *other != hash)?;
    Some(portable_file_name(&folder.join(format!("change-{hash:.8}"))))
}

/// The traces of a plan's run in the folders where its script may lie.
pub(super) struct RunFiles {
    pub(super) has_script: bool,
    pub(super) record: RunRecord,
}

impl RunFiles {
    pub(super) fn find(hash: &str, folders: &[&Path]) -> RunFiles {
        let mut records = folders.iter().map(|folder| RunRecord::read(folder, hash));
        RunFiles {
            has_script: folders.iter().any(|folder| read(&folder.join(CHANGE_SCRIPT_FILE)).contains(hash)),
            record: records.find(RunRecord::has_begun).unwrap_or_default(),
        }
    }
}

/// Returns the text of a file; nothing if there is none.
pub(super) fn read(path: &Path) -> String {
    let bytes = write::read_file_to_replace(path, false).ok().flatten().unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Renames the files of a DR test that has finished in the folder, so that a new plan starts a new test.
fn archive_finished_test(
    plan_file: Option<&Path>,
    plan: &PlanDocument,
    folder: &Path,
    names: &[&str],
    io: &mut Io<'_>,
) -> Result<Option<Statement>, Error> {
    if plan.origin.dr_test.is_none() {
        return Ok(None);
    }
    let old_script = read(&inputs::confined_output_path(folder, CHANGE_SCRIPT_FILE, io)?);
    let Some(old_hash) = script::plan_hash_in(&old_script) else { return Ok(None) };
    let progress_name = script::progress_file_name(old_hash);
    let progress_path = inputs::confined_output_path(folder, &progress_name, io)?;
    let progress = read(&progress_path);
    let Some(end) = script::test_end_in(&progress) else { return Ok(None) };
    // An unchanged cluster gives the same plan again, so only the age of the file shows that it is new. A copy
    // is as young, which is why that is not enough to start a failover with `--backend powershell`.
    let written = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
    let is_planned_again = plan_file.is_some_and(|file| written(file) > written(&progress_path));
    if old_hash == plan.hash && !is_planned_again {
        return Ok(None);
    }
    let suffix: String = end.chars().filter(char::is_ascii_digit).collect();
    for name in names.iter().copied().chain([progress_name.as_str()]) {
        let path = inputs::confined_output_path(folder, name, io)?;
        let copy = inputs::confined_output_path(folder, &format!("{name}.{suffix}.old"), io)?;
        if path.exists() {
            std::fs::rename(&path, &copy)
                .map_err(|why| Error::Unwritable { name: portable_file_name(&copy), why: why.to_string() })?;
        }
    }
    let note =
        format!("this script starts a new DR test; the files of the last one are kept as *.{suffix}.old");
    Ok(Some(Statement::new(LabelV1::Note, note)))
}

/// Renames a script or checklist that another callboard version wrote for the same plan to `NAME.SUFFIX`, and
/// returns a note about it. The user may have signed the script or ticked the list's boxes.
fn back_up_outdated_file(
    folder: &Path,
    name: &str,
    suffix: &str,
    new: &str,
    hash: &str,
    io: &mut Io<'_>,
) -> Result<Option<Statement>, Error> {
    let (path, copy) = (
        inputs::confined_output_path(folder, name, io)?,
        inputs::confined_output_path(folder, &format!("{name}.{suffix}"), io)?,
    );
    let old = write::read_file_to_replace(&path, false).ok().flatten().unwrap_or_default();
    let is_outdated = String::from_utf8_lossy(&old).contains(hash)
        && check_existing_file_matches(&old, new.as_bytes()).is_err();
    if !is_outdated || copy.symlink_metadata().is_ok() {
        return Ok(None);
    }
    std::fs::rename(&path, &copy)
        .map_err(|why| Error::Unwritable { name: portable_file_name(&copy), why: why.to_string() })?;
    Ok(Some(Statement::new(
        LabelV1::Note,
        format!("the {name} of the earlier version is kept as {name}.{suffix}"),
    )))
}

/// Checks that an existing script or checklist equals the new one, apart from line ends, final comments or ticked boxes.
/// The file is never replaced, because the script of another plan is needed to undo that plan.
fn check_existing_file_matches(old: &[u8], new: &[u8]) -> Result<bool, &'static str> {
    let old = String::from_utf8_lossy(old).replace("\n- [x] ", "\n- [ ] ").replace("\n- [X] ", "\n- [ ] ");
    let [old, new] = [old, String::from_utf8_lossy(new).into_owned()].map(|text| text.replace("\r\n", "\n"));
    match verify::compare(old.as_bytes(), &new) {
        Ok(()) | Err(Mismatch::Commented { .. }) => Ok(false),
        Err(_) => Err("it belongs to another plan, or was edited: choose another folder with -o"),
    }
}
