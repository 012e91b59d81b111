//! Places the work in Active Directory before or after the other tasks. `spns` then takes out the SPNs that must follow
//! a certain step.

use callboard_validator::change::directory::DirectoryTask;
use callboard_validator::change::{Setting, Value};

use super::Milestone::{AccountSwitched, PhaseDone};
use super::{Task, order_sequentially, stored_spns};
use crate::plan::planner::differences::Differences;

pub(super) fn directory_task(work: &DirectoryTask) -> Task {
    Task::new(work.title()).with_write(Setting::DirectoryTaskDone(Box::new(work.clone())), Value::DONE)
}

pub(super) fn with_directory_tasks(mut others: Vec<Task>, differences: &Differences) -> Vec<Task> {
    if differences.directory.tasks.is_empty() {
        return others;
    }

    let (mut early, mut moves, mut late) = (Vec::new(), Vec::new(), Vec::new());
    for work in &differences.directory.tasks {
        let task = directory_task(work);
        let stored_place = if differences.checks_each_step() {
            None
        } else {
            stored_spns::find_switch(work, &others, differences)
        };
        match stored_place {
            // Whatever waits for the new account waits for its SPNs too.
            Some(at) => moves.push((at, Task { provided: others[at].provided.clone(), ..task })),
            None if work.is_late => {
                late.push(task.requires(PhaseDone, "cluster").requires(PhaseDone, "directory"));
            }
            None => early.push(task.provides(PhaseDone, "directory")),
        }
    }
    for (at, _) in &moves {
        others[*at].provided.push((AccountSwitched, at.to_string()));
    }

    let moves = moves.into_iter().map(|(at, task)| task.requires(AccountSwitched, &at.to_string()));
    let between =
        moves.chain(others).map(|task| task.requires(PhaseDone, "directory").provides(PhaseDone, "cluster"));
    [
        order_sequentially("early accounts", early),
        between.collect(),
        order_sequentially("late accounts", late),
    ]
    .concat()
}
