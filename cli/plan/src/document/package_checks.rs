//! The script's checks around a copy of SSIS packages: for obstacles before it, and for missing packages after it.

use callboard_validator::change::ssis::stores::StoreMove;
use callboard_validator::change::{LiveCluster, Setting, Value};

use super::procedure;
use crate::commands::packages::call_with_folders;
use crate::file::{PowerShellArgument, PowerShellCall};
use crate::model::{ScriptCondition, ScriptStep};
use crate::planner::Plan;
use crate::planner::step::SettingChange;

/// Returns the checks with which every run begins.
pub(super) fn at_start(plan: &Plan) -> Vec<ScriptCondition> {
    let first_stop = changes(plan).find(|(_, change)| stops_ssis(change)).map(|(at, _)| at);
    let obstacles = copies(plan).filter(|(_, moved)| moved.is_scripted).filter_map(|(at, moved)| {
        let read = call_with_folders("Read-CopyObstacle", moved, plan)?
            .with_argument("CopyStep", step_number(at))
            .with_argument("StopStep", step_number(first_stop.map_or(at, |stop| stop.min(at))));
        let mut check = condition(format!("Obstacles to the copy to {}", moved.to), "none", read);
        check.task = Some(format!("Check that nothing blocks the copy to {}.", moved.to).into());
        Some(check)
    });
    obstacles.collect()
}

/// Adds the checks that the packages are in their new folder before SSIS starts.
pub(super) fn add_to_steps(steps: &mut [ScriptStep], plan: &Plan) {
    let starts = || changes(plan).filter(|(_, change)| starts_ssis(change));
    for moved in &plan.store_moves {
        let arrival =
            |read: &PowerShellCall| condition(format!("Packages in {}", moved.to), "copied", read.clone());
        let scripted = copies(plan).find(|(_, own)| own.to == moved.to).filter(|(_, own)| own.is_scripted);

        if let Some((copied_at, own)) = scripted
            && let Some(call) = call_with_folders("Sync-Package", own, plan)
        {
            let call = call.with_argument("CopyStep", step_number(copied_at));
            for (at, start) in starts().filter(|(at, _)| *at > copied_at) {
                steps[at].requires.push(arrival(&call));
                // From here on, the new folder belongs to the users.
                if start.cluster_after.serves_folder(&moved.to) {
                    break;
                }
            }
        } else if let Some(read) = call_with_folders("Read-Arrival", moved, plan) {
            // The packages come with their disk, and SSIS must not start with an empty folder.
            starts().for_each(|(at, _)| steps[at].requires.push(arrival(&read)));
        }
    }
}

fn condition(what: String, is: &str, read: PowerShellCall) -> ScriptCondition {
    ScriptCondition::new(what, is.to_owned(), read, None)
}

fn step_number(index: usize) -> PowerShellArgument {
    PowerShellArgument::Number(i64::try_from(index + 1).expect("a plan has few steps"))
}

/// Iterates over the changes of a plan, each with the index of its step.
fn changes(plan: &Plan) -> impl Iterator<Item = (usize, &SettingChange)> {
    let steps = plan.steps.iter().enumerate();
    steps.flat_map(|(at, one)| one.step.changes.iter().map(move |change| (at, change)))
}

/// Iterates over the package copies of a plan, each with the index of its step.
fn copies(plan: &Plan) -> impl Iterator<Item = (usize, &StoreMove)> {
    changes(plan).filter_map(|(at, change)| match &change.setting {
        Setting::PackagesCopied(moved) => Some((at, &**moved)),
        _ => None,
    })
}

fn starts_ssis(change: &SettingChange) -> bool {
    [Value::ONLINE, Value::RUNNING].contains(&change.to)
        && is_state_of_ssis(&change.setting, &change.cluster_after)
}

fn stops_ssis(change: &SettingChange) -> bool {
    [Value::OFFLINE, Value::STOPPED].contains(&change.to)
        && is_state_of_ssis(&change.setting, &change.cluster_before)
}

fn is_state_of_ssis(setting: &Setting, cluster: &LiveCluster) -> bool {
    match setting {
        Setting::State(name) => procedure::is_ssis(cluster, name),
        Setting::Service { node, service } => {
            cluster.service(node, service).is_ok_and(|id| cluster.estate().is_ssis(id))
        }
        _ => false,
    }
}
