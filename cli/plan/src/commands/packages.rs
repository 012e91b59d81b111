//! The commands that copy SSIS packages to their new folder, and that look whether they have arrived.

use callboard_validator::change::Setting;
use callboard_validator::change::ssis::stores::{PackageFolder, StoreMove};

use super::{
    PowerShellArgument, PowerShellCall, SettingTransition, file_system_call, operator_confirmation_call,
};
use crate::planner::Plan;
use crate::planner::differences::packages::describe_sources;

pub(super) const COPY_COMMAND: &str = "Copy-Package";

fn is_created(folder: &PackageFolder, plan: &Plan) -> bool {
    let is_folder =
        |setting: &Setting| matches!(setting, Setting::Folder(volume, path) if folder.is_at(volume, path));
    plan.changed_settings.iter().any(is_folder)
}

/// Returns a call with the old folders and the new one; `None` if one is on a file share.
pub(crate) fn call_with_folders(
    command: &'static str,
    moved: &StoreMove,
    plan: &Plan,
) -> Option<PowerShellCall> {
    let locate = |folder: &PackageFolder| {
        Some(file_system_call("Find-PackageFolder", folder.volume.as_ref()?, &folder.path))
    };
    let start = plan.initial_cluster.description();
    let mut sources = Vec::new();
    for folder in &moved.from {
        let setting = Setting::Folder(folder.volume.clone()?, folder.path.clone());
        let is_absent = start.is_collected()
            && !start.is_unseen(&setting)
            && start.file_or_folder_value(&setting).is_none();
        let call = locate(folder)?;
        sources.push(PowerShellArgument::Call(if is_absent {
            call.with_switch("MayBeAbsent")
        } else {
            call
        }));
    }
    let call = PowerShellCall::new(command).with_argument("From", PowerShellArgument::List(sources));
    Some(call.with_argument("To", PowerShellArgument::Call(locate(&moved.to)?)))
}

/// Says what the script does, and how a person does the same.
pub(crate) fn describe_scripted(moved: &StoreMove, is_undo: bool, plan: &Plan) -> String {
    let does = if is_undo {
        "deletes its unchanged copies, and names the rest"
    } else {
        "copies each file, and compares its hash. Permissions on subfolders and files are not copied"
    };
    format!("The script {does}. Without it: {}", instruction(moved, is_undo, plan))
}

/// Tells a person how to copy, or how to roll that back.
fn instruction(moved: &StoreMove, is_undo: bool, plan: &Plan) -> String {
    let (from, to) = (describe_sources(moved), &moved.to);
    if !is_undo {
        return format!(
            "Copy the packages from {from} to {to}, with their subfolders, and overwrite none (robocopy /E /XC /XN /XO). \
             Compare those of the same name. Keep the originals, and let nobody save packages until the plan is done."
        );
    }
    let back = format!("Copy the packages that were saved in {to} since then back to {from}.");
    if is_created(to, plan) { format!("{back} Then move all files out of {}.", to.path) } else { back }
}

/// Where a person copies, the script asks only if there are any packages.
pub(super) fn copy_call(
    transition: &SettingTransition<'_>,
    moved: &StoreMove,
    plan: &Plan,
) -> PowerShellCall {
    let must_empty = transition.is_undo && is_created(&moved.to, plan);
    let command = if transition.is_undo { "Remove-PackageCopy" } else { COPY_COMMAND };
    if let Some(call) = call_with_folders(command, moved, plan).filter(|_| moved.is_scripted) {
        return if must_empty { call.with_switch("IsNewFolder") } else { call };
    }
    let holders = if must_empty { std::slice::from_ref(&moved.to) } else { &moved.from };
    let call = operator_confirmation_call("Request-Confirmation", transition.setting)
        .with_text("Task", &instruction(moved, transition.is_undo, plan));
    let test = |folder: &PackageFolder| {
        Some(PowerShellArgument::Call(file_system_call(
            "Test-Package",
            folder.volume.as_ref()?,
            &folder.path,
        )))
    };
    match holders.iter().map(test).collect() {
        Some(tests) => call.only_if_any(tests),
        None => call,
    }
}
