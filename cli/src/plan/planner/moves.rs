//! The steps that move roles, assessed as `what-if` assesses them.
//!
//! The rehearsal follows one outcome. The assessment adds the other nodes that Windows may pick, the facts that were not read,
//! and the further failures that must not happen meanwhile.

use std::collections::BTreeSet;

use callboard_sim::chain::{Chain, Ends, Start, Turn};
use callboard_sim::impact::Risk;
use callboard_sim::model::decision::Site;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::scenario::{Action, ResumeFailback, Scenario, ScriptStep, StopKind};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::verdict::{Assessment, MissingEvidence, Options};
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::reasons::{Caution, Doubt};
use super::step::{Step, Tie, failover};
use crate::analysis::findings::suspect_roles;

const HORIZON: Millis = Millis::hours(24);

/// Consecutive moves of roles, or the time in which one node is away.
pub(crate) struct Move {
    /// The number of its first step.
    pub(crate) step: usize,
    /// The cluster before that step. The ids of the assessment belong to it.
    pub(crate) estate: Estate,
    pub(crate) assessment: Assessment,
}

pub(super) fn of(steps: &[Step]) -> Vec<Move> {
    let (mut all, mut number) = (Vec::new(), 1);
    for stretch in steps.chunk_by(belong_together) {
        all.extend(assess(number, stretch));
        number += stretch.len();
    }
    all
}

fn belong_together(one: &Step, next: &Step) -> bool {
    match (&one.last().setting, &next.last().setting) {
        (Setting::Owner(_), Setting::Owner(_)) => one.last().tie == Tie::None && next.last().tie == Tie::None,
        (Setting::Node(node), Setting::Update(other)) | (Setting::Update(node), Setting::Node(other)) => {
            same_name(node, other)
        }
        _ => false,
    }
}

/// The order that a step gives, if it can move a role.
fn action(cluster: &LiveCluster, step: &Step) -> Option<Action> {
    let change = step.last();
    if let Some(failover) = failover(cluster, &change.setting, &change.to) {
        return Some(failover);
    }
    Some(match &change.setting {
        Setting::Owner(role) if change.tie == Tie::None => Action::Move {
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

fn assess(step: usize, stretch: &[Step]) -> Option<Move> {
    let before = stretch[0].before();
    let actions: Vec<Action> = stretch.iter().map(|step| action(before, step)).collect::<Option<_>>()?;
    let report = before.snapshot().report();
    let estate = *report.estate?;
    // The gate tries the loss of each node at the end, which is all that a move can make worse.
    let skips_risks = matches!(actions[0], Action::Move { .. } | Action::Failover { .. });
    let options = Options { suspects: &suspect_roles(&estate, &report.findings), skips_risks };
    let mut chain = Chain {
        turns: (0..=u16::MAX)
            .take(actions.len())
            .map(|line| Turn { start: Start::Settled, lines: vec![line] })
            .collect(),
        scenario: Scenario {
            script: actions.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
            horizon: SimTime::START + HORIZON,
            ..Scenario::of_nothing(estate)
        },
        ends: Ends::AtRest,
    };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    Some(Move { step, estate: chain.scenario.estate, assessment })
}

impl Move {
    fn node(&self, id: NodeId) -> String {
        self.estate.cluster.nodes[id].name.clone()
    }

    fn role(&self, id: GroupId) -> String {
        self.estate.groups[id].name.clone()
    }

    fn resource(&self, id: ResourceId) -> String {
        self.estate.resources[id].name.clone()
    }

    /// The warnings that the rehearsal of the steps does not find by itself.
    pub(super) fn cautions(&self) -> Vec<Caution> {
        let (step, effects) = (self.step, &self.assessment.effects);
        let mut all = Vec::from_iter(self.risk(&effects.aftermath.risks));
        all.extend(
            self.assessment
                .possible_overloads
                .iter()
                .map(|one| Caution::PossibleOverload { step, node: self.node(one.node) }),
        );
        all.extend(effects.failed_attempts.iter().map(|failure| Caution::FailedStart {
            step,
            resource: self.resource(failure.resource),
            node: self.node(failure.node),
        }));
        all.extend(effects.readdressed.iter().map(|name| Caution::NewAddress(self.resource(*name))));
        all.extend(effects.pending_failbacks.iter().map(|role| Caution::Failback(self.role(*role))));
        all.extend(
            effects.lost_access.iter().map(|one| Caution::AccessLost {
                step,
                client: self.estate.clients[one.client].name.clone(),
            }),
        );
        all
    }

    fn risk(&self, risks: &[Risk]) -> Option<Caution> {
        let lost = risks
            .iter()
            .filter_map(|risk| if let Action::NodePowerOff(node) = risk.fault { Some(node) } else { None });
        let names = |nodes: NodeSet| nodes.iter().map(|node| self.node(node)).collect::<Vec<_>>();
        let harmed: BTreeSet<GroupId> = risks
            .iter()
            .flat_map(|risk| {
                risk.offline
                    .iter()
                    .chain(&risk.data_loss)
                    .copied()
                    .chain(risk.wrong.iter().map(|one| self.estate.resources[*one].group))
            })
            .collect();
        (!risks.is_empty()).then(|| Caution::MustNotFail {
            step: self.step,
            away: names(risks.iter().flat_map(|risk| risk.away.iter()).collect()),
            nodes: names(lost.collect()),
            witness: risks.iter().any(|risk| risk.fault == Action::WitnessLoss),
            stops_cluster: risks.iter().any(|risk| risk.stops_cluster),
            can_lose_data: risks.iter().any(|risk| !risk.data_loss.is_empty()),
            roles: harmed.into_iter().map(|role| self.role(role)).collect(),
        })
    }

    /// The reasons for which the steps may end worse than they were rehearsed, apart from unread facts.
    pub(super) fn doubts(&self) -> Vec<Doubt> {
        let step = self.step;
        let chance = self.assessment.chance.iter().map(|chance| match chance.site {
            Site::TieBreakerVote => Doubt::CoinToss { step },
            _ => Doubt::Placement { step, roles: chance.roles.iter().map(|role| self.role(*role)).collect() },
        });
        let missing = self.assessment.effects.missing_evidence.iter().map(|missing| match *missing {
            MissingEvidence::Configuration(service, _) => Doubt::Configuration(self.resource(service)),
            MissingEvidence::Resources(role) => Doubt::Resources(self.role(role)),
            MissingEvidence::Replicas(group) => Doubt::Replicas(self.resource(group)),
            MissingEvidence::Registration(name) => Doubt::Registration(self.resource(name)),
            MissingEvidence::Suspect(role, node) => {
                Doubt::Suspect { role: self.role(role), node: self.node(node) }
            }
            _ => Doubt::Incomplete { step },
        });
        chance.chain(missing).collect()
    }
}
