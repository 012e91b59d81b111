//! Places the work in Active Directory before or after the other tasks. `spns` then takes out the SPNs that must follow
//! a certain step.

use callboard_validator::change::directory::DirectoryTask;
use callboard_validator::change::{Setting, Value};

use super::Milestone::PhaseDone;
use super::{Task, order_sequentially};
use crate::planner::differences::Differences;

pub(super) fn directory_task(work: &DirectoryTask) -> Task {
    Task::new(work.title()).with_write(Setting::DirectoryTaskDone(Box::new(work.clone())), Value::DONE)
}

pub(super) fn with_directory_tasks(others: Vec<Task>, differences: &Differences) -> Vec<Task> {
    if differences.directory.tasks.is_empty() {
        return others;
    }

    let (mut early, mut late) = (Vec::new(), Vec::new());
    for work in &differences.directory.tasks {
        let task = directory_task(work);
        if work.is_late {
            late.push(task.requires(PhaseDone, "cluster").requires(PhaseDone, "directory"));
        } else {
            early.push(task.provides(PhaseDone, "directory"));
        }
    }

    let between =
        others.into_iter().map(|task| task.requires(PhaseDone, "directory").provides(PhaseDone, "cluster"));
    [
        order_sequentially("early accounts", early),
        between.collect(),
        order_sequentially("late accounts", late),
    ]
    .concat()
}
