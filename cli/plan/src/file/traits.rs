//! The fields of `origin` that only describe a plan. Documented JSON fields stay, so they are written and count for
//! the hash. They follow from the request, and the planner never reads them.

use std::ops::Not;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
pub struct PlanTraitsV1 {
    /// The plan is a rolling patch.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) sets_modes_by_node: bool,
    /// Availability groups with the same work follow each other, with G2 before G10.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) orders_groups_by_work: bool,
    /// The plan has a desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) has_defaults_of_2022: bool,
    /// The plan has a desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) keeps_unread: bool,
    /// The plan is a fix.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) makes_repairs: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) copies_packages: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) copies_from_all_nodes: bool,
    /// The desired estate has SSIS.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) renews_checkpoints: bool,
    /// A user wrote the desired estate.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) accounts_for_edits: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) accounts_for_stores: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) checks_each_step: bool,
    /// Always true in a new plan.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) fails_stopped_primaries: bool,
}
