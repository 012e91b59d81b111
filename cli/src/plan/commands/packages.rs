//! The request to copy SSIS packages to their new folder.

use callboard_validator::change::Setting;
use callboard_validator::change::ssis::stores::{PackageFolder, StoreMove};

use super::{
    PowerShellArgument, PowerShellCall, SettingTransition, file_system_call, operator_confirmation_call,
};
use crate::plan::planner::Plan;
use crate::plan::planner::differences::packages::describe_sources;

/// A person copies, because two nodes may have different packages of one name. The script asks only if there are any.
pub(super) fn copy_call(
    transition: &SettingTransition<'_>,
    moved: &StoreMove,
    plan: &Plan,
) -> PowerShellCall {
    let (from, to) = (describe_sources(moved), &moved.to);
    let is_created = plan
        .changed_settings
        .iter()
        .any(|setting| matches!(setting, Setting::Folder(volume, path) if to.is_at(volume, path)));
    let (task, holders) = if !transition.is_undo {
        let task = format!(
            "Copy the packages from {from} to {to}, with their subfolders, and overwrite none (robocopy /E /XC /XN /XO). \
             Compare those of the same name. Keep the originals, and let nobody save packages until the plan is done."
        );
        (task, moved.from.as_slice())
    } else if is_created {
        (
            format!(
                "Copy the packages that were saved in {to} since then back to {from}. Then move all files out of {}.",
                to.path
            ),
            std::slice::from_ref(to),
        )
    } else {
        (
            format!("Copy the packages that were saved in {to} since then back to {from}."),
            moved.from.as_slice(),
        )
    };
    let call =
        operator_confirmation_call("Request-Confirmation", transition.setting).with_text("Task", &task);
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
