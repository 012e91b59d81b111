//! Words the differences between two estates, as instructions and as names.

use callboard_validator::change::{Key, LiveCluster};
use callboard_validator::settings::edits::Edit;

/// Returns the differences under one top-level key.
pub fn edits_of_section(section: Key, from: &LiveCluster, to: &LiveCluster) -> Vec<Edit> {
    let [from, to] = [from, to].map(|cluster| cluster.description().stated_settings());
    let mut edits = from.edits_to(&to);
    edits.retain(|edit| edit.section == Some(section) && !edit.is_default);
    edits
}

/// Names what differs, such as `certificate of service MSSQLSERVER of node N1`.
pub fn name_edit(edit: &Edit) -> String {
    // Its accounts and hosts say by their kind that they are in the directory.
    let is_in_directory = edit.section == Some(Key::Directory) && edit.path.len() > 1;
    let object = match (&edit.setting.holder, &edit.path[usize::from(is_in_directory)..]) {
        (Some((group, rest)), _) if rest.contains(' ') => format!("{rest} of {group}"),
        (_, []) => edit.setting.object.clone(),
        (None, [outer, inner @ ..]) if !inner.is_empty() => format!("{} of {outer}", inner.join(", ")),
        (_, path) => path.join(", "),
    };
    match &edit.setting.key {
        Some(key) => format!("{key} of {object}"),
        None => object,
    }
}

/// Says what to do, without the values.
pub fn summarize_edit(edit: &Edit) -> String {
    let verb = match (&edit.setting.key, &edit.setting.b) {
        (Some(_), Some(_)) => "change",
        (Some(_), None) => "clear",
        (None, Some(_)) => "add the",
        (None, None) => "remove the",
    };
    format!("{verb} {}", name_edit(edit))
}

/// Says what to do, with the values.
pub fn describe_edit(edit: &Edit) -> String {
    let action = summarize_edit(edit);
    match (&edit.setting.key, &edit.setting.a, &edit.setting.b) {
        (Some(_), Some(from), Some(to)) => format!("{action} from {from} to {to}"),
        (Some(_), None, Some(to)) => format!("{action} to {to}"),
        (Some(_), Some(from), None) => format!("{action} (now {from})"),
        (None, _, Some(_)) if !edit.values.is_empty() => format!("{action} ({})", edit.values.join("; ")),
        (None, ..) | (Some(_), None, None) => action,
    }
}
