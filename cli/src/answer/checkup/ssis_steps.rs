//! Words the remedy for SSIS. Its steps are those that the planner orders, so advice and fix plan cannot differ.

use callboard_diagnosis::checkup::ssis_remedy::SsisRemedy;
use callboard_plan::planner::differences::packages::describe_sources;
use callboard_plan::planner::preview::ordered_steps;
use callboard_plan::planner::step::{PlanStep, SettingChange};
use callboard_sim::model::estate::Estate;
use callboard_text::phrases::{display_host, join_list};
use callboard_validator::change::ssis::configuration::{FolderEdit, folder_edits};
use callboard_validator::change::{LiveCluster, Setting, Value, Volume};

/// Returns an imperative clause for each step; `None` if the planner finds no order that works.
pub(super) fn describe<'a>(estate: &Estate, remedy: &'a SsisRemedy) -> Option<&'a Vec<String>> {
    let clauses = remedy.steps.get_or_init(|| {
        let preview = ordered_steps(&remedy.stated, &remedy.desired(estate)?)?;
        let steps =
            preview.steps.iter().map(|step| describe_step(step, &preview.steps[0].changes[0].cluster_before));
        Some(preview.rescues.iter().cloned().chain(steps).collect())
    });
    clauses.as_ref()
}

/// A title leaves the values to the plan's checklist, and advice needs them.
fn describe_step(step: &PlanStep, start: &LiveCluster) -> String {
    let on_nodes = Vec::from_iter(step.changes.iter().filter_map(describe_change_on_node));
    if !on_nodes.is_empty() {
        return on_nodes.join(", then ");
    }

    let mut letters = step.title.chars();
    let title =
        String::from_iter(letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters));
    let first = &step.changes[0];
    let creates_resource = matches!(first.setting, Setting::Resource(_)) && first.from == Value::None;
    let change = step.last_change();
    match &change.setting {
        _ if creates_resource => format!("{title}, as a Generic Service with its former settings"),
        Setting::Checkpoint { key, .. } if change.to == Value::PRESENT => format!("{title} for `{key}`"),
        Setting::Checkpoint { resource, key } if start.has_unread_checkpoint(resource, key) => {
            format!("{title}, which may hold an old path")
        }
        Setting::File(_, path) => describe_file_edit(change, path),
        Setting::Other { .. } => describe_edits_on_shares(change).unwrap_or(title),
        Setting::PackagesCopied(moved) => {
            format!("copy any packages from {} to {}", describe_sources(moved), moved.to)
        }
        _ => title,
    }
}

fn describe_change_on_node(change: &SettingChange) -> Option<String> {
    let to = &change.to;
    Some(match &change.setting {
        Setting::StartType { node, service } => {
            format!("set the startup type of {service} on {} to {to}", display_host(node))
        }
        Setting::Service { node, .. } => {
            let verb = if *to == Value::RUNNING { "start" } else { "stop" };
            format!("{verb} the SSIS service on {}", display_host(node))
        }
        Setting::RegistryValue { node, key, name } => {
            let entry = format!(r"{key}\{name}");
            format!(
                "set the registry entry `{}` on {} to {to}",
                entry.trim_end_matches('\\'),
                display_host(node)
            )
        }
        Setting::File(Volume::Local(node), path) => {
            describe_file_edit(change, &format!("{path} on {}", display_host(node)))
        }
        _ => return None,
    })
}

fn describe_edits_on_shares(change: &SettingChange) -> Option<String> {
    let [before, after] = [&change.cluster_before, &change.cluster_after].map(LiveCluster::description);
    let mut clauses = Vec::new();
    for path in before.files_edited_on_shares(after)? {
        let edits = folder_edits(&before.file_on_share(path)?.text, &after.file_on_share(path)?.text);
        clauses.push(describe_folder_edits(edits, path));
    }
    (!clauses.is_empty()).then(|| clauses.join(", then "))
}

fn describe_file_edit(change: &SettingChange, path: &str) -> String {
    let edits = match (&change.from, &change.to) {
        (Value::File(old), Value::File(new)) => folder_edits(&old.text, &new.text),
        _ => Vec::new(),
    };
    describe_folder_edits(edits, path)
}

fn describe_folder_edits(edits: Vec<FolderEdit>, path: &str) -> String {
    if edits.is_empty() {
        return format!("correct {path} as `callboard validate --suggest` shows");
    }

    let describe = |FolderEdit { element, old, new }| match old {
        Some(old) => format!("change {element} from \"{old}\" to \"{new}\""),
        None => format!("add a folder whose {element} is \"{new}\""),
    };
    format!("{} in {path}", join_list(edits.into_iter().map(describe), "and"))
}
