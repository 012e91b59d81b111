//! Simulates failures during each step, and checks that the step can be undone.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::wrong_configurations;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value};

use super::step::{SettingChange, Step, begin, object_of, settle, time_between};
use super::workloads::Workloads;

/// Maximum number of simulated failed starts. It exceeds any restart threshold used in practice.
const MAX_FAILED_STARTS: u32 = 20;

/// A failure that is simulated during a step.
#[derive(Clone)]
pub(crate) enum FailureEvent {
    /// The last command of the step is refused.
    CommandFails,
    /// This resource keeps failing until its restart threshold is exceeded.
    KeepsFailing(String),
    /// This node loses power halfway through the step, and stays down.
    NodeLost(String),
}

/// A way to bring back everything that a failure during a step leaves offline.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Recovery {
    /// Move the role, and bring it online.
    BringOnline,
    /// Continue with the remaining steps that are still possible.
    Continue,
    /// Undo the completed steps, as far as possible.
    Undo,
    /// Do a planned failover of the availability group.
    Failover,
    /// Force a failover of the availability group, which can lose data.
    ForcedFailover,
}

/// The effect of one failure during a step, and the way to recover from it.
pub(crate) struct FailureResult {
    pub(crate) event: FailureEvent,
    /// The workloads that recover by themselves, with their outage times.
    pub(crate) interrupted: BTreeMap<String, Millis>,
    /// The workloads that stay offline, but would after the same failure without the plan too.
    pub(crate) offline_anyway: BTreeSet<String>,
    /// The workloads that stay offline only because of the plan.
    pub(crate) offline: BTreeSet<String>,
    pub(crate) recovery: Option<Recovery>,
}

/// The simulated failures and the simulated undo of one step.
pub(crate) struct StepFailures {
    pub(crate) each: Vec<FailureResult>,
    /// The outage times that undoing the step causes, or the reason why it cannot be undone.
    pub(crate) undo: Result<BTreeMap<String, Millis>, Refusal>,
}

struct FailureSimulator<'a> {
    steps: &'a [Step],
    settings: &'a [Setting],
    workloads: &'a Workloads,
    /// The workloads that the plan intentionally leaves offline.
    retired: BTreeSet<String>,
}

pub(super) fn for_each_step(
    steps: &[Step],
    settings: &[Setting],
    workloads: &Workloads,
) -> Vec<StepFailures> {
    let Some(end) = steps.last().map(Step::after) else { return Vec::new() };
    let simulator = FailureSimulator { steps, settings, workloads, retired: workloads.offline(end) };
    let mut all: Vec<StepFailures> = steps
        .iter()
        .enumerate()
        .map(|(at, step)| StepFailures {
            each: simulator.failures(at),
            undo: simulator.undo(step, &mut step.after().clone()),
        })
        .collect();
    // Also undo the whole plan in reverse, because one undo can leave a state that breaks the next.
    let mut cluster = end.clone();
    for (step, failures) in steps.iter().zip(&mut all).rev() {
        if let Err(why) = simulator.undo(step, &mut cluster) {
            failures.undo = Err(why);
            break;
        }
    }
    all
}

/// Marks the steps of a patch plan without `--update` as irreversible. A restart cannot be undone, so
/// draining the node again is pointless.
pub(super) fn mark_irreversible(steps: &[Step], failures: &mut [StepFailures]) {
    let last_resume = steps.iter().rposition(|step| matches!(step.last().setting, Setting::Node(_)));
    let is_final = |at: usize| match steps[at].last() {
        SettingChange { setting: Setting::Node(_) | Setting::Update(_), to, .. } => *to != Value::PAUSED,
        _ => last_resume.is_some_and(|last| at > last),
    };
    for (_, failures) in failures.iter_mut().enumerate().filter(|(at, _)| is_final(*at)) {
        failures.undo = Err(Refusal(
            "the plan does not know which updates were installed (--update names one)".to_owned(),
        ));
    }
}

/// Returns the stable state of the cluster after a node has lost power.
pub(super) fn after_node_loss(cluster: &LiveCluster, node: &str) -> LiveCluster {
    let mut cluster = cluster.clone();
    // The action is refused if the node is already off or not a member, which is fine.
    let _ = cluster.node(node).and_then(|node| cluster.order(&Action::NodePowerOff(node)));
    settle(&mut cluster);
    cluster
}

/// Fails each of the availability groups over to the first secondary that accepts it. Returns whether any
/// did.
fn fail_over(cluster: &mut LiveCluster, groups: &BTreeSet<String>, allow_data_loss: bool) -> bool {
    let failovers: Vec<Action> = groups
        .iter()
        .filter_map(|name| {
            let view = cluster.availability_group(name)?;
            let target = view.secondaries().find(|one| view.may_fail_over(*one, allow_data_loss).is_ok())?;
            let to = Some(view.node_of(target));
            Some(Action::Failover { availability_group: view.group.resource, to, allow_data_loss })
        })
        .collect();
    let accepted = failovers.iter().filter(|failover| cluster.order(failover).is_ok()).count();
    settle(cluster);
    accepted > 0
}

/// Returns the nodes whose loss could affect a step. For a change of quorum votes, that is every node.
fn nodes_of(step: &Step) -> BTreeSet<String> {
    let of = |change: &SettingChange| match (&change.setting, object_of(&change.setting), change.role()) {
        (Setting::Witness, ..)
        | (Setting::Property(..), (Kind::Cluster | Kind::Node | Kind::Network, _), _) => {
            step.after().description().names(Kind::Node)
        }
        (_, (Kind::Node, node), _) => vec![node.to_owned()],
        (.., role) => [step.before(), step.after()]
            .iter()
            .filter_map(|cluster| cluster.owner(role?))
            .map(str::to_owned)
            .collect(),
    };
    step.changes.iter().flat_map(of).collect()
}

impl FailureSimulator<'_> {
    fn undo(&self, step: &Step, cluster: &mut LiveCluster) -> Result<BTreeMap<String, Millis>, Refusal> {
        let (from, wanted) = (cluster.clone(), step.before());
        step.changes.iter().rev().try_for_each(|change| change.undo(cluster))?;
        if let Some(setting) =
            self.settings.iter().find(|setting| !cluster.read(setting).means(&wanted.read(setting)))
        {
            return Err(Refusal(format!(
                "{setting} would be {}, not {}",
                cluster.read(setting),
                wanted.read(setting)
            )));
        }
        if let Some(name) = self.workloads.offline(cluster).difference(&self.workloads.offline(wanted)).next()
        {
            return Err(Refusal(format!("{name} would stay offline")));
        }
        let wrong = |cluster: &LiveCluster| {
            wrong_configurations(cluster.estate(), cluster.simulation().world()).len()
        };
        if wrong(cluster) > wrong(wanted) {
            return Err(Refusal("SSIS would start with a wrong configuration".to_owned()));
        }
        Ok(self.workloads.interruptions(&from, cluster))
    }

    fn failures(&self, at: usize) -> Vec<FailureResult> {
        let (step, last) = (&self.steps[at], self.steps[at].last());
        let mut all = vec![self.evaluate(at, FailureEvent::CommandFails, &last.before, &last.before)];
        if let (Setting::State(name), true) = (&last.setting, last.to == Value::ONLINE)
            && let Ok(resource) = last.after.resource(name)
        {
            let mut cluster = last.after.clone();
            for _ in 0..=cluster.estate().resources[resource].restart_threshold.min(MAX_FAILED_STARTS) {
                if cluster.order(&Action::Fail(resource)).is_ok() {
                    settle(&mut cluster);
                }
            }
            all.push(self.evaluate(at, FailureEvent::KeepsFailing(name.clone()), &last.after, &cluster));
        }
        let mut half_way = last.before.clone();
        if begin(&mut half_way, &last.setting, &last.to).is_ok() {
            half_way.simulate(|simulation| {
                simulation.wait(Millis(time_between(&last.before, &last.after).0 / 2));
            });
        }
        for node in nodes_of(step) {
            let cluster = after_node_loss(&half_way, &node);
            all.push(self.evaluate(at, FailureEvent::NodeLost(node), &last.before, &cluster));
        }
        all
    }

    fn evaluate(
        &self,
        at: usize,
        event: FailureEvent,
        before: &LiveCluster,
        cluster: &LiveCluster,
    ) -> FailureResult {
        let left = self.workloads.offline(cluster);
        let mut interrupted = self.workloads.interruptions(before, cluster);
        interrupted.retain(|name, _| !left.contains(name));
        let left = &left - &self.retired;
        let offline_anyway = match &event {
            FailureEvent::NodeLost(node) if !left.is_empty() => {
                &left & &self.workloads.offline(&after_node_loss(self.steps[0].before(), node))
            }
            _ => BTreeSet::new(),
        };
        let offline = &left - &offline_anyway;
        let recoveries: &[Recovery] = match event {
            _ if offline.is_empty() => &[],
            FailureEvent::NodeLost(_)
                if self.workloads.offline(self.steps[at].after()).is_disjoint(&offline) =>
            {
                &[Recovery::BringOnline, Recovery::Continue, Recovery::Undo]
            }
            FailureEvent::NodeLost(_) => &[Recovery::Continue, Recovery::Undo],
            // Retrying would fail again, so only the undo can help.
            FailureEvent::CommandFails | FailureEvent::KeepsFailing(_) => &[Recovery::Undo],
        };
        let recovers = |recovery: &Recovery| self.recovers(*recovery, at, cluster.clone(), &offline);
        // The cluster never moves an availability group to a replica with manual failover, so a person must.
        let has_lost_group = matches!(event, FailureEvent::NodeLost(_))
            && offline.iter().any(|name| cluster.availability_group(name).is_some());
        let [first, last] =
            [Recovery::Failover, Recovery::ForcedFailover].map(|recovery| has_lost_group.then_some(recovery));
        let recovery = first.into_iter().chain(recoveries.iter().copied()).chain(last).find(recovers);
        FailureResult { event, interrupted, offline_anyway, offline, recovery }
    }

    /// Returns true if a recovery method brings the `offline` workloads back. Like an operator, it skips the
    /// changes that fail.
    fn recovers(
        &self,
        recovery: Recovery,
        at: usize,
        mut cluster: LiveCluster,
        offline: &BTreeSet<String>,
    ) -> bool {
        let changes: Vec<&SettingChange> = match recovery {
            Recovery::Failover | Recovery::ForcedFailover => {
                if !fail_over(&mut cluster, offline, recovery == Recovery::ForcedFailover) {
                    return false;
                }
                Vec::new()
            }
            Recovery::BringOnline => Vec::new(),
            Recovery::Continue => self.steps[at..].iter().flat_map(|step| &step.changes).collect(),
            Recovery::Undo => self.steps[..=at].iter().flat_map(|step| &step.changes).rev().collect(),
        };
        let roles: BTreeSet<String> = offline
            .iter()
            .flat_map(|name| {
                self.steps
                    .iter()
                    .flat_map(|step| [step.before(), step.after()])
                    .map(|then| then.description().role_of(name).to_lowercase())
            })
            .collect();
        let is_over = |cluster: &LiveCluster| self.workloads.offline(cluster).is_disjoint(offline);
        // Skip the changes to unrelated roles, and to the lost node, which stays down.
        for change in changes
            .into_iter()
            .filter(|change| change.role().is_none_or(|role| roles.contains(&role.to_lowercase())))
        {
            if matches!(
                &change.setting,
                Setting::Node(node) | Setting::Update(node)
                    if cluster.reach(node).is_err()
            ) {
                continue;
            }
            let _ = if recovery == Recovery::Continue {
                change.redo(&mut cluster)
            } else {
                change.undo(&mut cluster)
            };
            if is_over(&cluster) {
                return true;
            }
        }
        for resource in offline.iter().filter_map(|name| cluster.resource(name).ok()).collect::<Vec<_>>() {
            let group = cluster.estate().resources[resource].group;
            for action in [
                Action::OnlineResource(resource),
                Action::Move { group, to: None },
                Action::OnlineResource(resource),
            ] {
                if !cluster.simulation().world().serving(cluster.estate(), resource)
                    && cluster.order(&action).is_ok()
                {
                    settle(&mut cluster);
                }
            }
        }
        is_over(&cluster)
    }
}
