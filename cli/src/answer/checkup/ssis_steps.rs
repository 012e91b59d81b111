//! Words the remedy for SSIS. Its steps are those that the planner orders, so advice and fix plan cannot differ.

use callboard_sim::model::estate::Estate;
use callboard_validator::change::ssis::configuration::{FolderEdit, folder_edits};
use callboard_validator::change::{LiveCluster, Setting, Value, Volume};

use crate::analysis::checkup::ssis_remedy::SsisRemedy;
use crate::plan::planner::differences::packages::describe_sources;
use crate::plan::planner::preview::ordered_steps;
use crate::plan::planner::step::{PlanStep, SettingChange};
use crate::text::phrases::{display_host, join_list};

/// Consecutive changes, with the nodes on which they are made. Those of the cluster have no node.
struct Work {
    nodes: Vec<String>,
    clauses: Vec<String>,
}

/// Returns an imperative clause for each step; `None` if the planner finds no order that works.
pub(super) fn describe<'a>(estate: &Estate, remedy: &'a SsisRemedy) -> Option<&'a Vec<String>> {
    let clauses = remedy.steps.get_or_init(|| {
        let preview = ordered_steps(&remedy.stated, &remedy.desired(estate)?)?;
        Some([preview.rescues, describe_steps(&preview.steps)].concat())
    });
    clauses.as_ref()
}

/// The same work on one node after the other is said once.
fn describe_steps(steps: &[PlanStep]) -> Vec<String> {
    let mut all =
        Vec::from_iter(steps.iter().map(|step| describe_step(step, &steps[0].changes[0].cluster_before)));
    all.dedup_by(|next, work| {
        let is_on_same_node = !work.nodes.is_empty() && work.nodes == next.nodes;
        if is_on_same_node {
            work.clauses.append(&mut next.clauses);
        }
        is_on_same_node
    });
    all.dedup_by(|next, work| {
        let is_repeated = work.clauses == next.clauses;
        if is_repeated {
            work.nodes.append(&mut next.nodes);
        }
        is_repeated
    });

    let describe = |Work { nodes, clauses }| {
        let place =
            if nodes.is_empty() { String::new() } else { format!("on {}, ", join_list(nodes, "and")) };
        place + &clauses.join(", then ")
    };
    all.into_iter().map(describe).collect()
}

/// A title leaves the values to the plan's checklist, and advice needs them.
fn describe_step(step: &PlanStep, start: &LiveCluster) -> Work {
    let on_nodes = Vec::from_iter(step.changes.iter().filter_map(describe_change_on_node));
    if let Some((node, _)) = on_nodes.first() {
        return Work {
            nodes: vec![display_host(node)],
            clauses: on_nodes.into_iter().map(|(_, clause)| clause).collect(),
        };
    }

    let mut letters = step.title.chars();
    let title =
        String::from_iter(letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters));
    let first = &step.changes[0];
    let creates_resource = matches!(first.setting, Setting::Resource(_)) && first.from == Value::None;
    let change = step.last_change();
    let clause = match &change.setting {
        _ if creates_resource => format!("{title}, as a Generic Service with its former settings"),
        Setting::Checkpoint { key, .. } if change.to == Value::PRESENT => format!("{title} for `{key}`"),
        Setting::Checkpoint { resource, key } if start.has_unread_checkpoint(resource, key) => {
            format!("{title}, which may hold an old path")
        }
        Setting::File(_, path) => describe_file_edit(change, path),
        Setting::PackagesCopied(moved) => {
            format!("copy any packages from {} to {}", describe_sources(moved), moved.to)
        }
        _ => title,
    };
    Work { nodes: Vec::new(), clauses: vec![clause] }
}

fn describe_change_on_node(change: &SettingChange) -> Option<(&String, String)> {
    let to = &change.to;
    Some(match &change.setting {
        Setting::StartType { node, service } => (node, format!("set the startup type of {service} to {to}")),
        Setting::Service { node, .. } => {
            (node, format!("{} the SSIS service", if *to == Value::RUNNING { "start" } else { "stop" }))
        }
        Setting::RegistryValue { node, key, name } => {
            let entry = format!(r"{key}\{name}");
            (node, format!("set the registry entry `{}` to {to}", entry.trim_end_matches('\\')))
        }
        Setting::File(Volume::Local(node), path) => (node, describe_file_edit(change, path)),
        _ => return None,
    })
}

fn describe_file_edit(change: &SettingChange, path: &str) -> String {
    let edits = match (&change.from, &change.to) {
        (Value::File(old), Value::File(new)) => folder_edits(&old.text, &new.text),
        _ => Vec::new(),
    };
    if edits.is_empty() {
        return format!("correct {path} as `callboard validate --suggest` shows");
    }

    let describe = |FolderEdit { element, old, new }| match old {
        Some(old) => format!("change {element} from \"{old}\" to \"{new}\""),
        None => format!("add a folder whose {element} is \"{new}\""),
    };
    format!("{} in {path}", join_list(edits.into_iter().map(describe), "and"))
}
