//! Assesses the steps that move roles, as `what-if` would.
//!
//! The rehearsal simulates only one outcome. This assessment also covers the other nodes that Windows may
//! pick, facts missing from the estate, and further failures in the meantime.

use std::collections::BTreeSet;

use callboard_sim::chain::{Chain, Ends, Start, Turn};
use callboard_sim::impact::Risk;
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::scenario::{Action, ResumeFailback, Scenario, ScriptStep, StopKind};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::verdict::{Assessment, MissingEvidence, Options};
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::reasons::{Caution, Uncertainty};
use super::step::{Lifecycle, Step, failover};
use crate::analysis::findings::suspect_roles;

const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// The assessment of consecutive role moves, or of the period in which one node is drained.
pub(crate) struct AssessedMove {
    /// The number of the first step that it covers.
    pub(crate) step: usize,
    /// The estate before that step, which the ids in the assessment refer to.
    pub(crate) estate: Estate,
    pub(crate) assessment: Assessment,
}

pub(super) fn of(steps: &[Step]) -> Vec<AssessedMove> {
    let (mut all, mut number) = (Vec::new(), 1);
    for stretch in steps.chunk_by(belong_together) {
        all.extend(assess(number, stretch));
        number += stretch.len();
    }
    all
}

fn belong_together(one: &Step, next: &Step) -> bool {
    match (&one.last().setting, &next.last().setting) {
        (Setting::Owner(_), Setting::Owner(_)) => {
            one.last().lifecycle == Lifecycle::Kept && next.last().lifecycle == Lifecycle::Kept
        }
        (Setting::Node(node), Setting::Update(other)) | (Setting::Update(node), Setting::Node(other)) => {
            same_name(node, other)
        }
        _ => false,
    }
}

/// Converts a step to a simulator action; `None` if the step cannot move a role.
fn to_action(cluster: &LiveCluster, step: &Step) -> Option<Action> {
    let change = step.last();
    if let Some(failover) = failover(cluster, &change.setting, &change.to) {
        return Some(failover);
    }
    Some(match &change.setting {
        Setting::Owner(role) if change.lifecycle == Lifecycle::Kept => Action::Move {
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

fn assess(step: usize, stretch: &[Step]) -> Option<AssessedMove> {
    let before = stretch[0].before();
    let actions: Vec<Action> = stretch.iter().map(|step| to_action(before, step)).collect::<Option<_>>()?;
    let report = before.snapshot().report();
    let estate = *report.estate?;
    // A move can only worsen the loss of a node, which the gate already tests at the end.
    let skips_risks = matches!(actions[0], Action::Move { .. } | Action::Failover { .. });
    let options = Options { suspects: &suspect_roles(&estate, &report.findings), skips_risks };
    let mut chain = Chain {
        turns: (0..=u16::MAX)
            .take(actions.len())
            .map(|line| Turn { start: Start::Settled, lines: vec![line] })
            .collect(),
        scenario: Scenario {
            script: actions.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
            horizon: SimTime::START + SETTLE_TIMEOUT,
            ..Scenario::of_nothing(estate)
        },
        ends: Ends::AtRest,
    };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    Some(AssessedMove { step, estate: chain.scenario.estate, assessment })
}

impl AssessedMove {
    fn node(&self, id: NodeId) -> String {
        self.estate.cluster.nodes[id].name.clone()
    }

    fn role(&self, id: GroupId) -> String {
        self.estate.groups[id].name.clone()
    }

    fn resource(&self, id: ResourceId) -> String {
        self.estate.resources[id].name.clone()
    }

    /// Returns the warnings that the step-by-step rehearsal does not find.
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
        let clients: BTreeSet<&String> =
            effects.broken_chains().map(|change| &change.route.client.name).collect();
        all.extend(clients.into_iter().map(|client| Caution::AccessLost { step, client: client.clone() }));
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

    /// Returns the reasons, other than missing facts, why the real result may be worse than the rehearsal.
    pub(super) fn uncertainties(&self) -> Vec<Uncertainty> {
        let step = self.step;
        let chance = self.assessment.chance.iter().map(|chance| match chance.site {
            ChoicePoint::TieBreakerVote => Uncertainty::CoinToss { step },
            _ => Uncertainty::Placement {
                step,
                roles: chance.roles.iter().map(|role| self.role(*role)).collect(),
            },
        });
        let missing = self.assessment.effects.missing_evidence.iter().map(|missing| match *missing {
            MissingEvidence::Configuration(service, _) => Uncertainty::Configuration(self.resource(service)),
            MissingEvidence::Resources(role) => Uncertainty::Resources(self.role(role)),
            MissingEvidence::Replicas(group) => Uncertainty::Replicas(self.resource(group)),
            MissingEvidence::Registration(name) => Uncertainty::Registration(self.resource(name)),
            MissingEvidence::Suspect(role, node) => {
                Uncertainty::Suspect { role: self.role(role), node: self.node(node) }
            }
            _ => Uncertainty::Incomplete { step },
        });
        chance.chain(missing).collect()
    }
}
