//! `placement/1`: the JSON output of `explain placement`.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::judge::state_text;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::ids::*;
use callboard_sim::placement::{self, Drawbacks, Exclusion, ExplainedPlacement, NodeEvaluation};
use callboard_sim::record::RecordKind;
use callboard_sim::run::Run;
use callboard_sim::world::{MoveCause, World};
use schemars::JsonSchema;
use serde::Serialize;

use super::graded::{GradedRuleV1, grade_rules};
use super::runs::{RecordV1, trace_record_to_json};

/// The node that would take over a role, with the reasons for and against each node.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct PlacementV1 {
    /// The format identifier, always `placement/1`.
    pub schema: &'static str,
    /// The name of the role (resource group).
    pub group: String,
    /// The simulated time at which the role would move.
    pub at_ms: u64,
    /// The role's state and owner node before the move.
    pub state: String,
    /// The reason why the role would have to move, in words.
    pub cause: &'static str,
    /// The evaluation of every node, in the order in which the cluster considers them.
    pub nodes: Vec<NodeEvaluationV1>,
    /// The rules of cluster behavior that determine the order of the nodes.
    pub order: Vec<GradedRuleV1>,
    /// The number of equally good nodes among which the cluster chooses at random; 0 or 1 if the choice is
    /// not random.
    pub drawn_from: usize,
    /// Whether enforced anti-affinity excludes every node.
    pub blocked: bool,
    /// The node that would take over the role if it moved for another cause, such as a drain; one entry per
    /// cause.
    pub otherwise: Vec<AlternativeMoveV1>,
    /// The role's earlier moves in this simulation, with their reasons.
    pub moves: Vec<RecordV1>,
}

/// The evaluation of one node as the next owner of a role.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "ConsideredV1")]
pub(crate) struct NodeEvaluationV1 {
    /// The name of the evaluated node.
    pub node: String,
    /// The result for the node: `chosen`, `candidate` or `skipped`.
    pub verdict: &'static str,
    /// The node's rank among the candidates, from 1; null if it is skipped.
    pub place: Option<usize>,
    /// The reasons why the node is skipped, or is a worse candidate.
    pub why: Vec<String>,
    /// The rules of cluster behavior that the node's evaluation is based on.
    pub rules: Vec<GradedRuleV1>,
}

/// The node that would take over a role if the role moved for another cause than the requested one.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "OtherwiseV1")]
pub(crate) struct AlternativeMoveV1 {
    /// The reason why the role would have to move, in words.
    pub cause: &'static str,
    /// The node that would take over the role; null if none can.
    pub node: Option<String>,
    /// Whether the cluster chooses at random among equally good nodes.
    pub drawn: bool,
    /// The rules of cluster behavior that determine the order of the nodes.
    pub order: Vec<GradedRuleV1>,
}

/// The causes of a role's move for which the cluster's node selection rules alone choose the node. A failback
/// goes to a preferred owner, and placement in a newly formed cluster depends on which nodes are up in time.
const EXPLAINABLE_MOVE_CAUSES: [MoveCause; 4] =
    [MoveCause::NodeDown, MoveCause::ResourceFailure, MoveCause::Operator, MoveCause::Drain];

fn describe_move_cause(cause: MoveCause) -> &'static str {
    match cause {
        MoveCause::NodeDown => "its owner is lost",
        MoveCause::ResourceFailure => "a resource reaches its restart threshold",
        MoveCause::Operator => "an administrator moves it to the best node",
        MoveCause::Drain => "its owner is drained",
        MoveCause::Failback => "a preferred owner is up again",
        MoveCause::ColdStart => "the cluster has just formed",
        MoveCause::WitnessFailure => "the witness failed on its owner",
    }
}

impl PlacementV1 {
    /// Explains which node would take over a role, given the cluster's state at the end of a run.
    pub(crate) fn of(estate: &Estate, run: &Run, group: GroupId, cause: MoveCause, at_ms: u64) -> Self {
        let world = &run.last;
        let explained = placement::explain(estate, world, group, cause);
        let moved = |what: &RecordKind| matches!(what, RecordKind::GroupMoved { group: moved, .. } if *moved == group);
        let moves =
            run.trace.iter().filter(|fact| moved(&fact.what)).map(|fact| trace_record_to_json(estate, fact));
        let others = EXPLAINABLE_MOVE_CAUSES.into_iter().filter(|other| *other != cause);
        PlacementV1 {
            schema: "placement/1",
            group: estate.groups[group].name.clone(),
            at_ms,
            state: state_text(estate, world, Subject::Group(group)),
            cause: describe_move_cause(cause),
            nodes: node_evaluations_to_json(estate, world, &explained),
            order: grade_rules(explained.placement.rules),
            drawn_from: explained.placement.draw,
            blocked: explained.placement.blocked,
            otherwise: others.map(|other| alternative_move(estate, world, group, other)).collect(),
            moves: moves.collect(),
        }
    }

    /// Marks every candidate node as skipped, because the event that would move the role also makes the
    /// cluster lose quorum.
    pub(crate) fn skip_nodes_for_quorum_loss(&mut self) {
        self.drawn_from = 0;
        for node in self.nodes.iter_mut().filter(|node| node.place.is_some()) {
            (node.verdict, node.place) = ("skipped", None);
            node.why = vec!["it loses quorum".to_owned()];
            node.rules = grade_rules(&["wsfc:W-Q-01"]);
        }
    }
}

fn alternative_move(estate: &Estate, world: &World, group: GroupId, cause: MoveCause) -> AlternativeMoveV1 {
    let placement = placement::choose(estate, world, group, cause);
    AlternativeMoveV1 {
        cause: describe_move_cause(cause),
        node: placement.candidates.first().map(|node| estate.cluster.nodes[*node].name.clone()),
        drawn: placement.draw > 1,
        order: grade_rules(placement.rules),
    }
}

fn node_evaluations_to_json(
    estate: &Estate,
    world: &World,
    explained: &ExplainedPlacement,
) -> Vec<NodeEvaluationV1> {
    let evaluations = explained.nodes.iter().map(|(node, evaluation)| {
        let (verdict, place) = match evaluation {
            NodeEvaluation::Candidate { rank: 0, .. } => ("chosen", Some(1)),
            NodeEvaluation::Candidate { rank, .. } => ("candidate", Some(rank + 1)),
            _ => ("skipped", None),
        };
        let why = replica_reason(estate, world, *node, *evaluation)
            .map_or_else(|| node_evaluation_reasons(estate, *evaluation), |reason| vec![reason]);
        let rules: Vec<&'static str> = why.iter().flat_map(|(_, rules)| rules.iter().copied()).collect();
        NodeEvaluationV1 {
            node: estate.cluster.nodes[*node].name.clone(),
            verdict,
            place,
            why: why.into_iter().map(|(text, _)| text).collect(),
            rules: grade_rules(&rules),
        }
    });
    evaluations.collect()
}

/// A reason in words, and the ids of the rules that it is based on.
type ReasonWithRules = (String, &'static [&'static str]);

/// Returns why SQL Server leaves a node out of the possible owners of an availability group. Microsoft forbids
/// editing that list, so the reason names what SQL Server goes by.
fn replica_reason(
    estate: &Estate,
    world: &World,
    node: NodeId,
    evaluation: NodeEvaluation,
) -> Option<ReasonWithRules> {
    let NodeEvaluation::Excluded(Exclusion::NotAPossibleOwner(resource)) = evaluation else { return None };
    let view = AvailabilityGroupView { estate, world, group: estate.availability_group(resource)? };
    let modes = |replica| world.replica(replica).modes;
    if let Some(instance) =
        view.clustered_primary().filter(|_| estate.replica_nodes(view.primary()).contains(node))
    {
        let instance = &estate.resources[instance].name;
        return Some((format!("it gets the role only with the instance {instance}"), &["ag:AG-92"]));
    }
    let text = match view.replica_on_node(node).map(modes) {
        None => "it has no replica",
        Some(own) if !own.is_synchronous() => "its replica is asynchronous",
        Some(own) if !own.is_automatic() => "its replica has manual failover",
        Some(_) if !modes(view.primary()).is_automatic() => "the primary has manual failover",
        Some(_) => return None,
    };
    Some((text.to_owned(), &["wsfc:W-PLC-02", "ag:AG-40"]))
}

fn node_evaluation_reasons(estate: &Estate, evaluation: NodeEvaluation) -> Vec<ReasonWithRules> {
    let plain = |text: &str, rules: &'static [&'static str]| vec![(text.to_owned(), rules)];
    match evaluation {
        NodeEvaluation::Candidate { drawbacks, .. } => node_drawback_reasons(drawbacks),
        NodeEvaluation::Owner => plain("it owns the role already", &["wsfc:W-PLC-01"]),
        NodeEvaluation::Forbidden => {
            plain("enforced anti-affinity with a role on this node", &["wsfc:W-PLC-10"])
        }
        NodeEvaluation::Excluded(exclusion) => {
            vec![(describe_node_exclusion(estate, exclusion), exclusion.rules())]
        }
    }
}

fn node_drawback_reasons(drawbacks: Drawbacks) -> Vec<ReasonWithRules> {
    let all: [(bool, &str, &'static [&'static str]); 3] = [
        (drawbacks.apart, "anti-affinity with a role on this node", &["wsfc:W-PLC-09", "wsfc:W-PLC-11"]),
        (drawbacks.parted, "affinity with a role on another node", &["wsfc:W-PLC-11"]),
        (drawbacks.site, "it is in another site", &["wsfc:W-PLC-12"]),
    ];
    all.into_iter().filter(|(holds, ..)| *holds).map(|(_, text, rules)| (text.to_owned(), rules)).collect()
}

fn describe_node_exclusion(estate: &Estate, exclusion: Exclusion) -> String {
    match exclusion {
        Exclusion::NotAMember => "it is not a member of the cluster".to_owned(),
        Exclusion::InQuarantine => "it is in quarantine".to_owned(),
        Exclusion::NotHeard => "the owner gets no heartbeats from it".to_owned(),
        Exclusion::Stopping => "its Cluster service is stopping".to_owned(),
        Exclusion::Paused => "it is paused".to_owned(),
        Exclusion::SetAside(status) => format!("its status is {}", status.name()),
        Exclusion::CutOff => "no network connects it to the owner".to_owned(),
        Exclusion::NotAPossibleOwner(resource) => {
            format!("it is not a possible owner of {}", estate.resources[resource].name)
        }
    }
}
