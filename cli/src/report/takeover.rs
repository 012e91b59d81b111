//! The grid that shows whether each node can take each role over.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::Checkup;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::{ConditionState, Readiness};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_text::takeover::describe_objection_to;
use schemars::JsonSchema;
use serde::Serialize;

/// The most reasons in one cell. The findings have the rest.
const MAX_REASONS: usize = 3;

/// Roles and nodes for which all six conditions of a takeover end alike.
#[derive(Serialize, JsonSchema)]
pub(super) struct TakeoverRowV1 {
    roles: Vec<String>,
    nodes: Vec<String>,
    conditions: Vec<TakeoverCellV1>,
}

#[derive(Serialize, JsonSchema, PartialEq, Eq, PartialOrd, Ord)]
struct TakeoverCellV1 {
    #[serde(with = "TakeoverConditionV1")]
    condition: TakeoverCondition,
    #[serde(with = "ConditionStateV1")]
    state: ConditionState,
    /// The first few reasons why it has not passed, the worst first.
    reasons: Vec<String>,
    /// Whether the report only warns of its failure, as for a job on a replica that takes over only by force.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_only_warning: bool,
}

/// One of the things that must hold for a node to take a role over.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "TakeoverCondition", rename_all = "kebab-case")]
enum TakeoverConditionV1 {
    MayRun,
    Starts,
    HasData,
    Works,
    ClientsConnect,
    StaysProtected,
}

/// The state of one condition, from the best to the worst.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "ConditionState", rename_all = "kebab-case")]
enum ConditionStateV1 {
    NotApplicable,
    Passed,
    /// The input never covered it.
    NotChecked,
    /// It holds only with a manual failover or asynchronous commit.
    Limited,
    /// It has failed in a way that changes no verdict.
    Warning,
    Unknown,
    Failed,
}

impl TakeoverCellV1 {
    /// `warned` has the causes of the warnings that belong to no problem.
    fn new(
        estate: &Estate,
        readiness: &Readiness,
        condition: TakeoverCondition,
        warned: &BTreeSet<CauseId>,
    ) -> TakeoverCellV1 {
        let state = readiness.state(condition);
        let mut objections: Vec<_> = readiness.objections_to(condition).collect();
        let is_only_warning = state == ConditionState::Failed
            && objections.iter().filter(|objection| objection.judge().1 == state).all(|objection| {
                let causes = objection.causes(estate, readiness.role, readiness.node);
                !causes.is_empty() && causes.iter().all(|cause| warned.contains(cause))
            });

        objections.sort_by_key(|objection| Reverse(objection.judge().1));
        let mut reasons: Vec<String> = objections
            .into_iter()
            .take(MAX_REASONS)
            .map(|one| describe_objection_to(estate, readiness.node, one))
            .collect();
        // SQL Server and its Agent often share an account.
        reasons.dedup();
        TakeoverCellV1 { condition, state, reasons, is_only_warning }
    }
}

/// Folds the like nodes of a role, and then the roles with the same such nodes. The worst row comes first.
pub(super) fn rows(checkup: &Checkup) -> Vec<TakeoverRowV1> {
    let Checkup { exam, .. } = checkup;
    let estate = &exam.estate;
    let warned =
        BTreeSet::from_iter(checkup.other_warnings().iter().flat_map(|one| one.causes().into_owned()));

    let mut by_role: BTreeMap<(GroupId, Vec<TakeoverCellV1>), Vec<NodeId>> = BTreeMap::new();
    for one in exam.readiness() {
        let cells =
            TakeoverCondition::ALL.map(|condition| TakeoverCellV1::new(estate, &one, condition, &warned));
        by_role.entry((one.role, cells.into())).or_default().push(one.node);
    }
    let mut by_nodes: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for ((role, cells), nodes) in by_role {
        let worst = cells.iter().map(|cell| cell.state).max();
        by_nodes.entry((Reverse(worst), nodes, cells)).or_default().push(estate.groups[role].name.clone());
    }
    let rows = by_nodes.into_iter().map(|((_, nodes, conditions), roles)| TakeoverRowV1 {
        roles,
        nodes: nodes.iter().map(|node| estate.cluster.nodes[*node].name.clone()).collect(),
        conditions,
    });
    rows.collect()
}
