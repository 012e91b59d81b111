//! Checks on the finished plan that each SSIS package store is still served, or copied, or named.

use callboard_validator::change::LiveCluster;

use super::SafetyGate;
use super::edits::{EditBlocker, EditWarning};
use super::reasons::{OverridableBlocker, PlanWarning};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::differences::packages::describe_rescue;

impl SafetyGate {
    /// Returns a to-do for each store that a new plan would lose. A stored plan was approved without that to-do, so it
    /// is blocked. A user who wrote the desired estate may mean to give the store up, and gets a warning.
    pub(in crate::plan::planner) fn check_package_stores(
        &mut self,
        differences: &Differences,
        end: &LiveCluster,
        is_edited: bool,
    ) -> Vec<String> {
        let is_new = differences.current.description().rules().accounts_for_stores;
        let mut to_dos = Vec::new();
        for store in differences.lost_stores(end) {
            if is_new && !is_edited {
                to_dos.push(format!("Before you start, {}.", describe_rescue(&store, end)));
            } else if is_edited || !store.is_working() {
                self.warnings.push(PlanWarning::Edit(EditWarning::StoreLost(store.name)));
            } else {
                self.overridable_blockers.push(OverridableBlocker::Edit(EditBlocker::StoreLost(store.name)));
            }
        }
        to_dos
    }

    /// Names the stores whose loss blocks a stored plan.
    pub(crate) fn lost_stores(&self) -> impl Iterator<Item = &str> {
        self.overridable_blockers.iter().filter_map(|blocker| {
            let OverridableBlocker::Edit(EditBlocker::StoreLost(name)) = blocker else { return None };
            Some(name.as_str())
        })
    }
}
