//! Assesses the steps that move roles, as `what-if` would.
//!
//! The plan's own simulation simulates only one outcome. This assessment also covers the other nodes that
//! Windows may pick, facts missing from the estate, and further failures in the meantime.

use std::collections::BTreeSet;

use callboard_sim::chain::{BatchStartTime, ScriptStepBatch, StopCondition, WhatIfSequence};
use callboard_sim::impact::Risk;
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::scenario::{Action, ResumeFailback, Scenario, ScriptStep, StopKind};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::verdict::{Assessment, AssessmentOptions, MissingEvidence};
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::reasons::{PlanUncertainty, PlanWarning};
use super::step::{ObjectLifecycleEffect, PlanStep, planned_failover};
use crate::analysis::findings::roles_with_unsimulated_problems;

const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// The risk assessment for consecutive plan steps that move roles, or for the period in which one node is
/// drained.
pub(crate) struct RoleMoveAssessment {
    /// The number of the first plan step that the assessment covers.
    pub(crate) first_step: usize,
    /// The cluster model before the first plan step that this risk assessment covers. The node, role and
    /// resource ids in the assessment refer to this model.
    pub(crate) estate: Estate,
    pub(crate) assessment: Assessment,
}

pub(super) fn assess_moves(steps: &[PlanStep]) -> Vec<RoleMoveAssessment> {
    let (mut moves, mut number) = (Vec::new(), 1);
    for related_steps in steps.chunk_by(steps_share_move_assessment) {
        moves.extend(assess_steps(number, related_steps));
        number += related_steps.len();
    }
    moves
}

fn steps_share_move_assessment(one: &PlanStep, next: &PlanStep) -> bool {
    match (&one.last_change().setting, &next.last_change().setting) {
        (Setting::Owner(_), Setting::Owner(_)) => {
            one.last_change().effect_on_object == ObjectLifecycleEffect::Kept
                && next.last_change().effect_on_object == ObjectLifecycleEffect::Kept
        }
        (Setting::Node(node), Setting::Update(other)) | (Setting::Update(node), Setting::Node(other)) => {
            same_name(node, other)
        }
        _ => false,
    }
}

/// Converts a step to a simulator action; `None` if the step cannot move a role.
fn step_to_move_action(cluster: &LiveCluster, step: &PlanStep) -> Option<Action> {
    let change = step.last_change();
    if let Some(failover) = planned_failover(cluster, &change.setting, &change.to) {
        return Some(failover);
    }
    Some(match &change.setting {
        Setting::Owner(role) if change.effect_on_object == ObjectLifecycleEffect::Kept => Action::Move {
            group: cluster.role(role).ok()?,
            to: Some(cluster.node(&change.to.to_string()).ok()?),
        },
        Setting::Update(node) => Action::NodeReboot(cluster.node(node).ok()?),
        Setting::Node(node) => match (cluster.node(node).ok()?, &change.to) {
            (node, to) if *to == Value::PAUSED => Action::Drain { node, to: None, force: false },
            (node, to) if *to == Value::DOWN => Action::NodeStop { node, how: StopKind::ClusterService },
            (node, _) if change.from == Value::PAUSED && change.to == Value::UP => {
                Action::Resume { node, failback: Some(ResumeFailback::No) }
            }
            _ => return None,
        },
        _ => return None,
    })
}

fn assess_steps(step: usize, steps: &[PlanStep]) -> Option<RoleMoveAssessment> {
    let before = steps[0].cluster_before();
    let actions: Vec<Action> =
        steps.iter().map(|step| step_to_move_action(before, step)).collect::<Option<_>>()?;
    let report = before.snapshot().report();
    let estate = *report.estate?;
    // A move can only worsen the loss of a node, which the gate already tests at the end.
    let skips_risks = matches!(actions[0], Action::Move { .. } | Action::Failover { .. });
    let options = AssessmentOptions {
        roles_with_doubtful_failover: &roles_with_unsimulated_problems(&estate, &report.findings),
        skips_further_failures: skips_risks,
    };
    let mut chain = WhatIfSequence {
        turns: (0..=u16::MAX)
            .take(actions.len())
            .map(|line| ScriptStepBatch { start: BatchStartTime::Settled, lines: vec![line] })
            .collect(),
        scenario: Scenario {
            script: actions.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
            horizon: SimTime::START + SETTLE_TIMEOUT,
            ..Scenario::without_script(estate)
        },
        ends: StopCondition::AtRest,
    };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    Some(RoleMoveAssessment { first_step: step, estate: chain.scenario.estate, assessment })
}

impl RoleMoveAssessment {
    fn node_name(&self, id: NodeId) -> String {
        self.estate.cluster.nodes[id].name.clone()
    }

    fn role_name(&self, id: GroupId) -> String {
        self.estate.groups[id].name.clone()
    }

    fn resource_name(&self, id: ResourceId) -> String {
        self.estate.resources[id].name.clone()
    }

    /// Returns the warnings about these role moves that simulating a single outcome of each step does not
    /// reveal.
    pub(super) fn plan_warnings(&self) -> Vec<PlanWarning> {
        let (step, effects) = (self.first_step, &self.assessment.effects);
        let mut all = Vec::from_iter(self.reduced_redundancy_warning(&effects.lasting_consequences.risks));
        all.extend(
            self.assessment.possible_overloads.iter().map(|overload| PlanWarning::PossibleNodeOverload {
                step,
                node: self.node_name(overload.node),
            }),
        );
        all.extend(effects.failed_starts.iter().map(|failure| PlanWarning::ResourceStartFails {
            step,
            resource: self.resource_name(failure.resource),
            node: self.node_name(failure.node),
        }));
        all.extend(
            effects
                .names_with_new_address
                .iter()
                .map(|name| PlanWarning::AddressInNewSubnet(self.resource_name(*name))),
        );
        all.extend(
            effects.pending_failbacks.iter().map(|role| PlanWarning::PendingFailback(self.role_name(*role))),
        );
        all.extend(effects.new_client_refusals.iter().map(|access| PlanWarning::ClientAccessLost {
            step,
            client: self.estate.clients[access.client].name.clone(),
        }));
        let clients: BTreeSet<&String> =
            effects.broken_call_chains().map(|change| &change.route.client.name).collect();
        all.extend(
            clients.into_iter().map(|client| PlanWarning::ClientAccessLost { step, client: client.clone() }),
        );
        all
    }

    fn reduced_redundancy_warning(&self, risks: &[Risk]) -> Option<PlanWarning> {
        let lost = risks
            .iter()
            .filter_map(|risk| if let Action::NodePowerOff(node) = risk.fault { Some(node) } else { None });
        let names = |nodes: NodeSet| nodes.iter().map(|node| self.node_name(node)).collect::<Vec<_>>();
        let affected_roles: BTreeSet<GroupId> = risks
            .iter()
            .flat_map(|risk| {
                risk.offline
                    .iter()
                    .chain(&risk.roles_losing_data)
                    .copied()
                    .chain(risk.wrong.iter().map(|one| self.estate.resources[*one].group))
            })
            .collect();
        (!risks.is_empty()).then(|| PlanWarning::ReducedRedundancy {
            step: self.first_step,
            unavailable_nodes: names(risks.iter().flat_map(|risk| risk.away.iter()).collect()),
            nodes: names(lost.collect()),
            needs_witness: risks.iter().any(|risk| risk.fault == Action::WitnessLoss),
            stops_cluster: risks.iter().any(|risk| risk.stops_cluster),
            can_lose_data: risks.iter().any(|risk| !risk.roles_losing_data.is_empty()),
            roles: affected_roles.into_iter().map(|role| self.role_name(role)).collect(),
        })
    }

    /// Returns the reasons, other than facts missing from the estate, why real role moves may end worse than
    /// the simulated ones.
    pub(super) fn uncertainties(&self) -> Vec<PlanUncertainty> {
        let step = self.first_step;
        let chance = self.assessment.deciding_random_choice.iter().map(|chance| match chance.choice_point {
            ChoicePoint::TieBreakerVote => PlanUncertainty::RandomTieBreaker { step },
            _ => PlanUncertainty::RandomPlacement {
                step,
                roles: chance.affected_roles.iter().map(|role| self.role_name(*role)).collect(),
            },
        });
        let missing = self.assessment.effects.missing_evidence.iter().map(|missing| match *missing {
            MissingEvidence::UnknownSsisConfiguration(service, _) => {
                PlanUncertainty::UnknownSsisConfiguration(self.resource_name(service))
            }
            MissingEvidence::RoleResourcesNotImported(role) => {
                PlanUncertainty::UnknownResources(self.role_name(role))
            }
            MissingEvidence::UnknownReplicaNodes(group) => {
                PlanUncertainty::UnknownReplicas(self.resource_name(group))
            }
            MissingEvidence::AddressNotRegisteredInDns(name) => {
                PlanUncertainty::AddressNotInDns(self.resource_name(name))
            }
            MissingEvidence::RoleMayFailOnNode(role, node) => {
                PlanUncertainty::RoleMayFailOnNode { role: self.role_name(role), node: self.node_name(node) }
            }
            _ => PlanUncertainty::IncompleteSimulation { step },
        });
        chance.chain(missing).collect()
    }
}
