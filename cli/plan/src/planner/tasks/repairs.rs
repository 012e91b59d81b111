//! The tasks that only a fix plan has.

use std::collections::BTreeSet;

use callboard_text::phrases::to_sentence;
use callboard_text::repairs::RepairWords;
use callboard_validator::change::{Repair, ReplicaOperation, Setting, Value};
use callboard_validator::words::names::folded;

use super::Task;

pub(super) fn repair_task(repair: Repair) -> Task {
    let title = to_sentence(&RepairWords::of(&repair).step).trim_end_matches('.').to_owned();
    let sequel = repair.sequel();
    [repair].into_iter().chain(sequel).fold(Task::new(title), |task, part| {
        let [_, repaired] = Value::around(&part);
        task.with_write(Setting::Repair(Box::new(part)), repaired)
    })
}

/// Copies an object once for each instance, however many groups need it there. The other tasks stay as empty links of
/// their sequence.
pub(super) fn supply_once(tasks: &mut [Task]) {
    let mut seen = BTreeSet::new();
    for task in tasks {
        task.writes.retain(|(setting, ..)| {
            let Setting::ReplicaTaskDone(work) = setting else { return true };
            let ReplicaOperation::Supply(gap) = &work.operation else { return true };
            seen.insert((gap.kind, gap.difference, folded(&gap.name), folded(&gap.replica)))
        });
    }
}
