//! Checks on the finished plan that each SSIS package store is still served, or copied, or named.

use callboard_validator::change::LiveCluster;

use super::SafetyGate;
use super::edits::EditWarning;
use super::reasons::PlanWarning;
use crate::planner::differences::Differences;
use crate::planner::differences::packages::describe_rescue;

impl SafetyGate {
    /// Returns a to-do for each store that the plan would lose. A user who wrote the desired estate may mean to give
    /// the store up, and gets a warning.
    pub(in crate::planner) fn check_package_stores(
        &mut self,
        differences: &Differences,
        end: &LiveCluster,
        is_edited: bool,
    ) -> Vec<String> {
        let mut to_dos = Vec::new();
        for store in differences.lost_stores(end) {
            if is_edited {
                self.warnings.push(PlanWarning::Edit(EditWarning::StoreLost(store.name)));
            } else {
                to_dos.push(format!("Before you start, {}.", describe_rescue(&store, end)));
                self.stores_to_rescue.push(store.name);
            }
        }
        to_dos
    }
}
