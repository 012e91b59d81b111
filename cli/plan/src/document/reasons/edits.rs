//! Describes what a plan would take away too early, and the manual steps that would not work.

use callboard_text::phrases::name_few;

use super::plan_wide_safety_problem as problem;
use crate::model::PlanReason;
use crate::planner::gate::edits::{EditBlocker, EditWarning};

const STORE_LOST: &str = "package-store-lost";

impl PlanReason {
    pub fn is_about_lost_store(&self) -> bool {
        self.kind == STORE_LOST
    }

    pub fn of_lost_store(store: &String) -> PlanReason {
        problem(
            STORE_LOST,
            &[store],
            format!("Afterwards SSIS no longer serves {store}, and no step copies its packages."),
        )
    }
}

pub(super) fn describe_blocker(blocker: &EditBlocker) -> PlanReason {
    let list = |names: &[String]| name_few(names.to_vec(), "and");
    match blocker {
        EditBlocker::AccountStillUsed { account, users } => problem(
            "account-in-use",
            &[account],
            format!(
                "The desired estate deletes the account {account}, which is still used by {}. Keep its table as it is, or leave out all of [directory].",
                list(users)
            ),
        ),
        EditBlocker::AccountRemoved { account, users } => problem(
            "account-removed",
            &[account],
            format!(
                "The step in Active Directory deletes the account {account} while it is used by {}. Keep that account until the end.",
                list(users)
            ),
        ),
        EditBlocker::LastCopyLeaves { replica, objects } => problem(
            "last-copy",
            &[replica],
            format!(
                "{replica} leaves with the only copy of {}. In the desired estate, write `missing-on = []` for a copy, or `needed = false`.",
                list(objects)
            ),
        ),
        EditBlocker::SubnetWithOtherNodes(network) => problem(
            "subnet-and-nodes",
            &[network],
            format!(
                "{network} gets another subnet and other nodes. Make two plans: one for the nodes, and one for the subnet."
            ),
        ),
    }
}

pub(super) fn describe_warning(warning: &EditWarning) -> PlanReason {
    let (object, text) = match warning {
        EditWarning::StoreLost(store) => return PlanReason::of_lost_store(store),
        EditWarning::ProtectedServiceAccount { account, users } => (
            account,
            format!(
                "{account} would be in Protected Users, where a service cannot log on. That affects the next start of {}.",
                name_few(users.clone(), "and")
            ),
        ),
        EditWarning::StorageAdapter { node, network } => (
            node,
            format!(
                "If {network} carries storage, {node} loses its disks when its address changes, which is not simulated. Move its roles away first, unless the disks have a second path."
            ),
        ),
        EditWarning::SpnsMovedEarly(account) => (
            account,
            format!(
                "The step in Active Directory takes SPNs from {account} while services still run under it, so Windows logons fail. Move them with the restart instead."
            ),
        ),
        EditWarning::LastSpnsRemoved(hosts) => (
            &hosts[0],
            format!(
                "Afterwards SQL Server on {} has no SPN, so its clients fall back to NTLM, and double hops to it fail.",
                name_few(hosts.clone(), "and")
            ),
        ),
        EditWarning::NotASuspension(replica) => (
            replica,
            format!(
                "The step for data movement to {replica} does not make this change: RESUME and SUSPEND neither join nor remove a database, and repair no endpoint."
            ),
        ),
    };
    problem("faulty-step", &[object], text)
}
