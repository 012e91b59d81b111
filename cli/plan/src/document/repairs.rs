//! What a fix plan turns back on, and which repairs the script of any plan accepts.

use callboard_text::phrases::singular_or_plural;
use callboard_text::repairs::RepairWords;
use callboard_validator::change::{Key, Repair, Setting, Value};

use super::{join_with_and, setting_changes};
use crate::planner::Plan;
use crate::planner::step::SettingChange;

pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    let things = Vec::from_iter(
        setting_changes(plan).filter(|_| plan.is_fix).filter_map(|change| turned_on(change, plan)),
    );
    Vec::from_iter((!things.is_empty()).then(|| {
        let are = singular_or_plural(things.len(), "is", "are");
        let has_node = setting_changes(plan).any(|change| {
            matches!(&change.setting, Setting::Repair(repair) if matches!(**repair, Repair::ResumeNode { .. }))
        });
        let state = match (has_node, things.len()) {
            (true, 1) => "paused",
            (true, _) => "paused or off",
            (false, _) => "off",
        };
        format!("First check that {} {are} not {state} on purpose.", join_with_and(things))
    }))
}

fn turned_on(SettingChange { setting, from, to, .. }: &SettingChange, plan: &Plan) -> Option<String> {
    match setting {
        Setting::Repair(repair) => RepairWords::of(repair).turns_on,
        Setting::StartType { node, service } if *from == Value::DISABLED => {
            Some(format!("the service {service} on {node}"))
        }
        Setting::State(name) if *to == Value::ONLINE && plan.initial_cluster.read(setting) != *to => {
            Some(format!("the resource {name}"))
        }
        Setting::Property(role, _) if setting.key() == Some(Key::Priority) => {
            Some(format!("the automatic start of {role}"))
        }
        _ => None,
    }
}

/// Returns the settings of the nodes that the script may find up, although they were not.
pub(super) fn nodes_that_may_be_up(plan: &Plan) -> Vec<String> {
    let nodes =
        plan.initial_cluster.estate().cluster.nodes.iter().filter(|node| plan.may_find_up(&node.name));
    nodes.map(|node| Setting::Node(node.name.clone()).to_string()).collect()
}
