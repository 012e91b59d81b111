//! The fields of `origin` that only describe a plan. Documented JSON fields stay, so they are written and count for
//! the hash. They follow from the request, and are never read back.

use std::ops::Not;

use schemars::JsonSchema;
use serde::Serialize;

use super::PlanInputsV1;
use crate::plan::planner::Plan;
use crate::plan::planner::series::GroupOrder;

#[derive(Clone, Default, Serialize, JsonSchema)]
pub(crate) struct PlanTraitsV1 {
    /// The plan is a rolling patch.
    #[serde(default, skip_serializing_if = "Not::not")]
    sets_modes_by_node: bool,
    /// Availability groups with the same work follow each other, with G2 before G10.
    #[serde(default, skip_serializing_if = "Not::not")]
    orders_groups_by_work: bool,
    /// The plan has a desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    has_defaults_of_2022: bool,
    /// The plan has a desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    keeps_unread: bool,
    /// The plan is a fix.
    #[serde(default, skip_serializing_if = "Not::not")]
    makes_repairs: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    copies_packages: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    copies_from_all_nodes: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    renews_checkpoints: bool,
    /// A user wrote the desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    accounts_for_edits: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    accounts_for_stores: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    checks_each_step: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    fails_stopped_primaries: bool,
}

impl PlanTraitsV1 {
    pub(crate) fn of(plan: &Plan, inputs: &PlanInputsV1) -> PlanTraitsV1 {
        PlanTraitsV1 {
            sets_modes_by_node: plan.is_patch_night(),
            orders_groups_by_work: GroupOrder::choose(plan.initial_cluster.description())
                == GroupOrder::ByWork,
            has_defaults_of_2022: plan.changes_settings(),
            keeps_unread: plan.changes_settings(),
            makes_repairs: plan.is_fix,
            copies_packages: plan.desires_ssis,
            copies_from_all_nodes: plan.desires_ssis,
            renews_checkpoints: plan.desires_ssis,
            accounts_for_edits: inputs.is_edited(),
            accounts_for_stores: true,
            checks_each_step: true,
            fails_stopped_primaries: true,
        }
    }
}
