//! Simulates failures during each step, and checks that the step can be undone.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::wrong_configurations;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, LiveCluster, Refusal, ReplicaOperation, Setting, Software, Value};

use super::like_steps;
use super::stretches::Stretch;
use crate::planner::changed;
use crate::planner::step::{
    PlanStep, SettingChange, is_set_only_by_its_step, owning_object, run_until_stable, time_between,
};
use crate::planner::workloads::WorkloadIndex;

/// Maximum number of simulated failed starts. It exceeds any restart threshold used in practice.
const MAX_FAILED_STARTS: u32 = 20;

/// A failure that the planner injects during a plan step, to see what it would interrupt.
#[derive(Clone, PartialEq)]
pub(crate) enum FailureEvent {
    /// The cluster refuses the last command of the plan step.
    CommandFails,
    /// This resource keeps failing until its restart threshold is exceeded.
    ResourceKeepsFailing(String),
    /// This node loses power halfway through the step, and stays down.
    NodeLost(String),
}

/// An operator's method of bringing back the resources and services that a failure during a plan step leaves
/// offline.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Recovery {
    /// Recover by bringing the resources online, on another node if necessary.
    BringOnline,
    /// Recover by continuing with the remaining plan steps that are still possible.
    ContinuePlan,
    /// Recover by undoing the completed plan steps, as far as possible.
    UndoSteps,
    /// Recover by a planned failover of the availability group.
    Failover,
    /// Recover by a forced failover of the availability group, which can lose data.
    ForcedFailover,
}

/// The effect of one failure during a step, and the way to recover from it.
#[derive(Clone, PartialEq)]
pub(crate) struct FailureResult {
    pub(crate) failure: FailureEvent,
    /// The resources and services that the failure interrupts and that recover by themselves, with their
    /// outage times.
    pub(crate) outage_times: BTreeMap<String, Millis>,
    /// The workloads (resources and services that clients use) that stay offline after the failure, and would
    /// also do so if the plan had not been started.
    pub(crate) offline_regardless: BTreeSet<String>,
    /// The resources and services that stay offline after the failure, but would not if the plan had not been
    /// started.
    pub(crate) offline_due_to_plan: BTreeSet<String>,
    pub(crate) recovery: Option<Recovery>,
}

/// The simulated failures and the simulated undo of one step.
#[derive(Clone, PartialEq)]
pub(crate) struct StepFailures {
    pub(crate) results: Vec<FailureResult>,
    /// The outage times that undoing the step causes, or the reason why it cannot be undone.
    pub(crate) undo_outage_times: Result<BTreeMap<String, Millis>, Refusal>,
    /// Whether the undo works, but would only lead to an update that cannot be removed.
    pub(crate) is_undo_useless: bool,
}

struct FailureSimulator<'a> {
    steps: &'a [PlanStep],
    changed_settings: &'a [Setting],
    workloads: &'a WorkloadIndex,
    /// The resources and services that the plan intentionally leaves offline.
    intentionally_offline: BTreeSet<String>,
    /// For each node that was asked for, the workloads that its loss leaves offline before the plan.
    lost_at_start: RefCell<BTreeMap<String, BTreeSet<String>>>,
}

pub(super) fn simulate_step_failures(
    steps: &[PlanStep],
    settings: &[Setting],
    workloads: &WorkloadIndex,
) -> Vec<StepFailures> {
    let Some(end) = steps.last().map(PlanStep::cluster_after) else { return Vec::new() };
    let settings: Vec<Setting> =
        settings.iter().filter(|setting| !is_set_only_by_its_step(setting)).cloned().collect();
    let simulator = FailureSimulator {
        steps,
        changed_settings: &settings,
        workloads,
        intentionally_offline: workloads.offline(end),
        lost_at_start: RefCell::default(),
    };
    let mut per_step = like_steps::simulate_or_derive(steps, &|at| StepFailures {
        results: simulator.simulate_failures(at),
        undo_outage_times: simulator.simulate_undo(&steps[at], &mut steps[at].cluster_after().clone()),
        is_undo_useless: false,
    });
    // Also undo the plan in reverse from its point of no return, because one undo can leave a state that breaks the next.
    let last = steps.iter().position(|step| step.point_of_no_return.is_some());
    let mut cluster = last.map_or(end, |at| steps[at].cluster_before()).clone();
    let reversible = &steps[..last.unwrap_or(steps.len())];
    let series = if end.defers_modes() { Stretch::of_migrations(reversible) } else { Vec::new() };
    let inner = BTreeSet::from_iter(series.into_iter().flat_map(|stretch| stretch.inner));
    let mut is_on_track = false;
    for (at, (step, failures)) in reversible.iter().zip(&mut per_step).enumerate().rev() {
        // While the undo leaves no trace, the first and the last of like groups stand for those between them.
        is_on_track = inner.contains(&at)
            && (is_on_track || cluster.snapshot().has_same_files(&step.cluster_after().snapshot()));
        if is_on_track {
            cluster = step.cluster_before().clone();
            continue;
        }
        if let Err(why) = simulator.simulate_undo(step, &mut cluster) {
            failures.undo_outage_times = Err(why);
            break;
        }
    }
    per_step
}

/// Marks the updates of a plan that patches the nodes as irreversible, if `--update` names none to remove. It is
/// then useless to undo what follows them: that would drain a node again, and stop there.
pub(super) fn mark_irreversible(steps: &[PlanStep], failures: &mut [StepFailures]) {
    let last_resume = steps.iter().rposition(|step| matches!(step.last_change().setting, Setting::Node(_)));
    let is_final = |at: usize| match steps[at].last_change() {
        SettingChange { setting: Setting::Node(_) | Setting::Update(_), to, .. } => *to != Value::PAUSED,
        _ => last_resume.is_some_and(|last| at > last),
    };
    for (at, failures) in failures.iter_mut().enumerate().filter(|(at, _)| is_final(*at)) {
        if matches!(steps[at].last_change().setting, Setting::Update(_)) {
            let why = "the plan does not know which updates were installed (--update names one)";
            failures.undo_outage_times = Err(Refusal(why.to_owned()));
        } else {
            failures.is_undo_useless = true;
        }
    }
}

fn removes_older_replica(change: &SettingChange) -> bool {
    let Setting::ReplicaTaskDone(task) = &change.setting else { return false };
    let Some(group) = change.cluster_before.availability_group(&task.availability_group) else {
        return false;
    };
    let mut older = group.secondaries().filter(|replica| group.is_older_than_primary(*replica));

    matches!(task.operation, ReplicaOperation::Remove(_))
        && older.any(|replica| group.estate.replicas[replica].server_name == task.replica)
}

/// Returns the stable state of the cluster after a node has lost power.
fn simulate_node_loss(cluster: &LiveCluster, node: &str) -> LiveCluster {
    let mut cluster = cluster.clone();
    // The action is refused if the node is already off or not a member, which is fine.
    let _ = cluster.node(node).and_then(|node| cluster.start_action(&Action::NodePowerOff(node)));
    run_until_stable(&mut cluster);
    cluster
}

/// Returns the workloads that stay offline after a node has lost power.
pub(super) fn offline_after_loss(
    cluster: &LiveCluster,
    node: &str,
    workloads: &WorkloadIndex,
) -> BTreeSet<String> {
    workloads.offline(&simulate_node_loss(cluster, node))
}

/// Fails each of the availability groups over to the first secondary that accepts it. Returns whether any
/// did.
fn fail_over_availability_groups(
    cluster: &mut LiveCluster,
    groups: &BTreeSet<String>,
    allow_data_loss: bool,
) -> bool {
    let failovers: Vec<Action> = groups
        .iter()
        .filter_map(|name| {
            let view = cluster.availability_group(name)?;
            let target =
                view.secondaries().find(|one| view.check_manual_failover(*one, allow_data_loss).is_ok())?;
            let to = Some(view.replica_node(target));
            Some(Action::Failover { availability_group: view.group.resource, to, allow_data_loss })
        })
        .collect();
    let accepted = failovers.iter().filter(|failover| cluster.start_action(failover).is_ok()).count();
    run_until_stable(cluster);
    // A forced failover suspends the other secondaries, and the group may need them to commit (`ag:AG-09`).
    let resumes = groups.iter().filter_map(|name| cluster.availability_group(name)).flat_map(|view| {
        let availability_group = view.group.resource;
        view.secondaries()
            .map(move |id| Action::ResumeReplica { availability_group, node: view.replica_node(id) })
    });
    for resume in resumes.filter(|_| allow_data_loss).collect::<Vec<_>>() {
        // The lost replica refuses, which is fine.
        let _ = cluster.start_action(&resume);
        run_until_stable(cluster);
    }
    accepted > 0
}

/// Returns the secondaries that are not ready while a change copies a new database to them (`ag:AG-07`).
fn secondaries_being_seeded(change: &SettingChange) -> Vec<ReplicaId> {
    let Setting::GroupTaskDone(task) = &change.setting else { return Vec::new() };
    let group = change
        .cluster_before
        .availability_group(&task.availability_group)
        .filter(|_| change.copies_databases());
    group
        .into_iter()
        .flat_map(|view| view.secondaries().filter(move |id| view.has_all_commits(*id)))
        .collect()
}

/// Returns the nodes whose loss could affect a step. For a change of quorum votes, that is every node.
fn nodes_affecting_step(step: &PlanStep) -> BTreeSet<String> {
    let nodes_of_change =
        |change: &SettingChange| match (&change.setting, owning_object(&change.setting), change.role()) {
            (Setting::Witness, ..)
            | (Setting::Property(..), (Kind::Cluster | Kind::Node | Kind::Network, _), _) => {
                step.cluster_after().description().names(Kind::Node)
            }
            (_, (Kind::Node, node), _) => vec![node.to_owned()],
            (.., role) => [step.cluster_before(), step.cluster_after()]
                .iter()
                .filter_map(|cluster| cluster.owner(role?))
                .map(str::to_owned)
                .collect(),
        };
    step.changes.iter().flat_map(nodes_of_change).collect()
}

impl FailureSimulator<'_> {
    fn simulate_undo(
        &self,
        step: &PlanStep,
        cluster: &mut LiveCluster,
    ) -> Result<BTreeMap<String, Millis>, Refusal> {
        let (from, wanted) = (cluster.clone(), step.cluster_before());
        step.changes.iter().rev().try_for_each(|change| change.undo(cluster))?;
        if removes_older_replica(step.last_change()) {
            return Err(Refusal("its version cannot open the upgraded databases".to_owned()));
        }
        let can_differ = changed::settings(wanted, cluster);
        if let Some(setting) = self.changed_settings.iter().find(|setting| {
            can_differ(setting) && !cluster.read(setting).is_equivalent_to(&wanted.read(setting))
        }) {
            return Err(Refusal(format!(
                "{setting} would be {}, not {}",
                cluster.read(setting),
                wanted.read(setting)
            )));
        }
        let offline = self.workloads.offline(cluster);
        if !offline.is_empty()
            && let Some(name) = offline.difference(&self.workloads.offline(wanted)).next()
        {
            return Err(Refusal(format!("{name} would stay offline")));
        }
        let wrong = |cluster: &LiveCluster| {
            wrong_configurations(cluster.estate(), cluster.simulation().world()).len()
        };
        if wrong(cluster) > wrong(wanted) {
            return Err(Refusal("SSIS would start with a wrong configuration".to_owned()));
        }
        Ok(self.workloads.reported_outage_times(&from, cluster))
    }

    fn simulate_failures(&self, at: usize) -> Vec<FailureResult> {
        let (step, last) = (&self.steps[at], self.steps[at].last_change());
        let (before, after) = (&last.cluster_before, &last.cluster_after);
        let mut results = vec![self.evaluate_failure(at, FailureEvent::CommandFails, before, before)];
        if let (Setting::State(name), true) = (&last.setting, last.to == Value::ONLINE)
            && let Ok(resource) = after.resource(name)
        {
            let mut cluster = after.clone();
            for _ in 0..=cluster.estate().resources[resource].restart_threshold.min(MAX_FAILED_STARTS) {
                if cluster.start_action(&Action::Fail(resource)).is_ok() {
                    run_until_stable(&mut cluster);
                }
            }
            let event = FailureEvent::ResourceKeepsFailing(name.clone());
            results.push(self.evaluate_failure(at, event, after, &cluster));
        }
        // A node is lost while the last command is under way, when the roles that it moves are in between.
        let mut half_way = before.clone();
        if last.begin(&mut half_way).is_ok() {
            half_way.simulate(|simulation| {
                simulation.wait(Millis(time_between(before, after).0 / 2));
            });
        }
        let seeded = secondaries_being_seeded(last);
        let hold_back = |cluster: &mut LiveCluster, is_held: bool| {
            seeded
                .iter()
                .for_each(|id| cluster.simulate(|simulation| simulation.hold_replica_back(*id, is_held)));
        };
        hold_back(&mut half_way, true);
        for node in nodes_affecting_step(step) {
            let mut cluster = simulate_node_loss(&half_way, &node);
            hold_back(&mut cluster, false);
            results.push(self.evaluate_failure(at, FailureEvent::NodeLost(node), before, &cluster));
        }
        results
    }

    fn evaluate_failure(
        &self,
        at: usize,
        event: FailureEvent,
        before: &LiveCluster,
        cluster: &LiveCluster,
    ) -> FailureResult {
        let still_offline = self.workloads.offline(cluster);
        let mut interrupted = self.workloads.reported_outage_times(before, cluster);
        interrupted.retain(|name, _| !still_offline.contains(name));
        let still_offline = &still_offline - &self.intentionally_offline;
        let offline_anyway = match &event {
            FailureEvent::NodeLost(node) => {
                still_offline.iter().filter(|workload| self.is_lost_today(workload, node)).cloned().collect()
            }
            _ => BTreeSet::new(),
        };
        let offline = &still_offline - &offline_anyway;
        let recoveries: &[Recovery] = match event {
            _ if offline.is_empty() => &[],
            FailureEvent::NodeLost(_)
                if self.workloads.offline(self.steps[at].cluster_after()).is_disjoint(&offline) =>
            {
                &[Recovery::BringOnline, Recovery::ContinuePlan, Recovery::UndoSteps]
            }
            FailureEvent::NodeLost(_) => &[Recovery::ContinuePlan, Recovery::UndoSteps],
            // Retrying would fail again, so only the undo can help.
            FailureEvent::CommandFails | FailureEvent::ResourceKeepsFailing(_) => &[Recovery::UndoSteps],
        };
        let recovers = |recovery: &Recovery| self.recovery_succeeds(*recovery, at, cluster.clone(), &offline);
        // The cluster never moves an availability group to a replica with manual failover, so a person must.
        let has_lost_group = matches!(event, FailureEvent::NodeLost(_))
            && offline.iter().any(|name| cluster.availability_group(name).is_some());
        let [first, last] =
            [Recovery::Failover, Recovery::ForcedFailover].map(|recovery| has_lost_group.then_some(recovery));
        let recovery = first.into_iter().chain(recoveries.iter().copied()).chain(last).find(recovers);
        FailureResult {
            failure: event,
            outage_times: interrupted,
            offline_regardless: offline_anyway,
            offline_due_to_plan: offline,
            recovery,
        }
    }

    /// Returns whether the loss of a node leaves a workload offline before the plan too. If a group requires all of its
    /// secondaries, it survives no loss today, so a new node counts like today's primary.
    fn is_lost_today(&self, workload: &str, node: &str) -> bool {
        let start = self.steps[0].cluster_before();
        let needy_group = start.availability_group(workload).filter(|view| {
            let synchronous =
                view.secondaries().filter(|id| view.estate.replicas[*id].modes.is_synchronous());
            usize::from(view.group.required_synchronized_secondaries) >= synchronous.count().max(1)
        });
        let node = match needy_group.filter(|_| start.node(node).is_err()) {
            Some(view) => view.estate.cluster.nodes[view.replica_node(view.primary())].name.as_str(),
            None => node,
        };

        let simulate = || offline_after_loss(start, node, self.workloads);
        self.lost_at_start.borrow_mut().entry(node.to_owned()).or_insert_with(simulate).contains(workload)
    }

    /// Returns true if a recovery method brings the resources and services in `offline` back online. Like an
    /// operator, it skips the changes that fail.
    fn recovery_succeeds(
        &self,
        recovery: Recovery,
        at: usize,
        mut cluster: LiveCluster,
        offline: &BTreeSet<String>,
    ) -> bool {
        let changes: Vec<&SettingChange> = match recovery {
            Recovery::Failover | Recovery::ForcedFailover => {
                if !fail_over_availability_groups(&mut cluster, offline, recovery == Recovery::ForcedFailover)
                {
                    return false;
                }
                Vec::new()
            }
            Recovery::BringOnline => Vec::new(),
            Recovery::ContinuePlan => self.steps[at..].iter().flat_map(|step| &step.changes).collect(),
            Recovery::UndoSteps => self.steps[..=at].iter().flat_map(|step| &step.changes).rev().collect(),
        };
        let roles: BTreeSet<String> = offline
            .iter()
            .filter(|_| !changes.is_empty())
            .flat_map(|name| {
                self.steps
                    .iter()
                    .flat_map(|step| [step.cluster_before(), step.cluster_after()])
                    .map(|then| then.description().role_of(name).to_lowercase())
            })
            .collect();
        let has_recovered = |cluster: &LiveCluster| self.workloads.offline(cluster).is_disjoint(offline);
        // Skip the changes to unrelated roles, and to the lost node, which stays down.
        for change in changes
            .into_iter()
            .filter(|change| change.role().is_none_or(|role| roles.contains(&role.to_lowercase())))
        {
            if matches!(
                &change.setting,
                Setting::Node(node) | Setting::Update(node) | Setting::Release(Software::Windows { node })
                    if cluster.require_powered_on(node).is_err()
            ) {
                continue;
            }
            let _ = if recovery == Recovery::ContinuePlan {
                change.redo(&mut cluster)
            } else {
                change.undo(&mut cluster)
            };
            if has_recovered(&cluster) {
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
                    && cluster.start_action(&action).is_ok()
                {
                    run_until_stable(&mut cluster);
                }
            }
        }
        has_recovered(&cluster)
    }
}
