//! Finds the faults that the current estate has and the desired one has not, and that no setting shows.

use std::collections::BTreeSet;

use callboard_text::phrases::natural_key;
use callboard_text::repairs::RepairWords;
use callboard_validator::change::{Repair, Setting, Value};

use super::Differences;

impl Differences {
    pub(in crate::planner) fn repairs(&self) -> Vec<Repair> {
        let desired = self.desired.estate();
        let left = BTreeSet::from_iter(Repair::all(desired).iter().map(Repair::identity));
        let mut all = Repair::all(self.current.estate());
        all.retain(|repair| !left.contains(&repair.identity()) && repair.is_reachable(desired));
        all.retain(|repair| !self.comes_with_start_type(repair));
        let group = |repair: &Repair| {
            if let Repair::ResumeDatabases { group, .. } = repair { Some(natural_key(group)) } else { None }
        };
        for run in all.chunk_by_mut(|one, next| group(one).is_some() && group(next).is_some()) {
            run.sort_by_cached_key(group);
        }
        all
    }

    /// A service that becomes Automatic is started by the step after that change.
    fn comes_with_start_type(&self, repair: &Repair) -> bool {
        let Repair::StartService { node, service } = repair.clone() else { return false };
        let automatic = Value::Text("Automatic".to_owned());
        self.desired_value(&Setting::StartType { node, service })
            .is_some_and(|to| to.is_equivalent_to(&automatic))
    }

    /// Notes the repairs for which only a fix plan has steps.
    pub(in crate::planner) fn leave_repairs_to_operator(&mut self) {
        let has_no_task = |repair: &Repair| match repair {
            Repair::CreateFolder { .. }
            | Repair::GrantFolder { .. }
            | Repair::StartService { .. }
            | Repair::GrantConnect { .. }
            | Repair::StartEndpoint { .. } => true,
            Repair::EnableLogin { .. }
            | Repair::GrantSystem { .. }
            | Repair::ResumeDatabases { .. }
            | Repair::ResumeNode { .. } => false,
        };
        for repair in self.repairs().into_iter().filter(has_no_task) {
            let step = RepairWords::of(&repair).step;
            self.manual_follow_ups.push(format!("Also {step}: only `--change fix` has a step for that."));
        }
    }
}
