//! What can go wrong in each step, and the way back from it.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::wrong_configurations;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, LiveCluster, Refusal, Setting, Value};

use super::step::{Change, Step, begin, holder_of, settle, time_between};
use super::workloads::Workloads;

/// More restarts than policies allow in practice.
const MOST_FAILED_STARTS: u32 = 20;

#[derive(Clone)]
pub(crate) enum Mishap {
    /// The last command of the step is refused.
    CommandFails,
    /// This resource fails as often as its policy restarts it, and once more.
    KeepsFailing(String),
    /// This node loses power half-way, and stays away.
    NodeLost(String),
}

/// What brings back all that a mishap leaves offline.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Way {
    /// Moving the role and bringing it online.
    Start,
    /// The remaining steps that can still be done.
    On,
    /// The undo of the steps so far, as far as it can be done.
    Back,
    /// A planned failover of an availability group.
    Failover,
    /// A forced one, which can lose data.
    ForcedFailover,
}

pub(crate) struct Failure {
    pub(crate) mishap: Mishap,
    /// What is offline for a while, and comes back by itself.
    pub(crate) interrupted: BTreeMap<String, Millis>,
    /// What stays offline, and would after the same mishap without the plan too.
    pub(crate) offline_anyway: BTreeSet<String>,
    /// What else stays offline.
    pub(crate) offline: BTreeSet<String>,
    pub(crate) way: Option<Way>,
}

pub(crate) struct Failures {
    pub(crate) each: Vec<Failure>,
    /// What the undo of the step interrupts, or why there is none.
    pub(crate) undo: Result<BTreeMap<String, Millis>, Refusal>,
}

struct Rehearsal<'a> {
    steps: &'a [Step],
    settings: &'a [Setting],
    workloads: &'a Workloads,
    /// What the plan takes offline for good.
    retired: BTreeSet<String>,
}

pub(super) fn of_each(steps: &[Step], settings: &[Setting], workloads: &Workloads) -> Vec<Failures> {
    let Some(end) = steps.last().map(Step::after) else { return Vec::new() };
    let rehearsal = Rehearsal { steps, settings, workloads, retired: workloads.offline(end) };
    let mut all: Vec<Failures> = steps
        .iter()
        .enumerate()
        .map(|(at, step)| Failures {
            each: rehearsal.failures(at),
            undo: rehearsal.undo(step, &mut step.after().clone()),
        })
        .collect();
    // The whole way back too: what an undo leaves behind may show only in a later one.
    let mut cluster = end.clone();
    for (step, failures) in steps.iter().zip(&mut all).rev() {
        if let Err(why) = rehearsal.undo(step, &mut cluster) {
            failures.undo = Err(why);
            break;
        }
    }
    all
}

/// Nobody can take back a restart, and it is of no use to drain the node again for that.
pub(super) fn mark_restarts(steps: &[Step], failures: &mut [Failures]) {
    let last_resume = steps.iter().rposition(|step| matches!(step.last().setting, Setting::Node(_)));
    let is_final = |at: usize| match steps[at].last() {
        Change { setting: Setting::Node(_) | Setting::Update(_), to, .. } => *to != Value::PAUSED,
        _ => last_resume.is_some_and(|last| at > last),
    };
    for (_, failures) in failures.iter_mut().enumerate().filter(|(at, _)| is_final(*at)) {
        failures.undo = Err(Refusal(
            "the plan does not know which updates were installed (--update names one)".to_owned(),
        ));
    }
}

/// The cluster at rest after a node has lost power.
pub(super) fn without(cluster: &LiveCluster, node: &str) -> LiveCluster {
    let mut cluster = cluster.clone();
    // A node that is no member, or is off, can't be lost.
    let _ = cluster.node(node).and_then(|node| cluster.order(&Action::NodePowerOff(node)));
    settle(&mut cluster);
    cluster
}

/// Fails each of the availability groups over to the first secondary that accepts it. Returns whether any did.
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

/// The nodes on which a step depends. Every node matters to a change of votes.
fn nodes_of(step: &Step) -> BTreeSet<String> {
    let of = |change: &Change| match (&change.setting, holder_of(&change.setting), change.role()) {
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

impl Rehearsal<'_> {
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

    fn failures(&self, at: usize) -> Vec<Failure> {
        let (step, last) = (&self.steps[at], self.steps[at].last());
        let mut all = vec![self.judge(at, Mishap::CommandFails, &last.before, &last.before)];
        if let (Setting::State(name), true) = (&last.setting, last.to == Value::ONLINE)
            && let Ok(resource) = last.after.resource(name)
        {
            let mut cluster = last.after.clone();
            for _ in 0..=cluster.estate().resources[resource].restart_threshold.min(MOST_FAILED_STARTS) {
                if cluster.order(&Action::Fail(resource)).is_ok() {
                    settle(&mut cluster);
                }
            }
            all.push(self.judge(at, Mishap::KeepsFailing(name.clone()), &last.after, &cluster));
        }
        let mut half_way = last.before.clone();
        if begin(&mut half_way, &last.setting, &last.to).is_ok() {
            half_way.simulate(|simulation| {
                simulation.wait(Millis(time_between(&last.before, &last.after).0 / 2));
            });
        }
        for node in nodes_of(step) {
            let cluster = without(&half_way, &node);
            all.push(self.judge(at, Mishap::NodeLost(node), &last.before, &cluster));
        }
        all
    }

    fn judge(&self, at: usize, mishap: Mishap, before: &LiveCluster, cluster: &LiveCluster) -> Failure {
        let left = self.workloads.offline(cluster);
        let mut interrupted = self.workloads.interruptions(before, cluster);
        interrupted.retain(|name, _| !left.contains(name));
        let left = &left - &self.retired;
        let offline_anyway = match &mishap {
            Mishap::NodeLost(node) if !left.is_empty() => {
                &left & &self.workloads.offline(&without(self.steps[0].before(), node))
            }
            _ => BTreeSet::new(),
        };
        let offline = &left - &offline_anyway;
        let ways: &[Way] = match mishap {
            _ if offline.is_empty() => &[],
            Mishap::NodeLost(_) if self.workloads.offline(self.steps[at].after()).is_disjoint(&offline) => {
                &[Way::Start, Way::On, Way::Back]
            }
            Mishap::NodeLost(_) => &[Way::On, Way::Back],
            // What has failed would fail again.
            Mishap::CommandFails | Mishap::KeepsFailing(_) => &[Way::Back],
        };
        let leads_out = |way: &Way| self.leads_out(*way, at, cluster.clone(), &offline);
        // The cluster does not move an availability group to a manual replica, so a person has to.
        let has_lost_group = matches!(mishap, Mishap::NodeLost(_))
            && offline.iter().any(|name| cluster.availability_group(name).is_some());
        let [first, last] = [Way::Failover, Way::ForcedFailover].map(|way| has_lost_group.then_some(way));
        let way = first.into_iter().chain(ways.iter().copied()).chain(last).find(leads_out);
        Failure { mishap, interrupted, offline_anyway, offline, way }
    }

    /// As a person would go: what can't be done is left out, and only the result counts.
    fn leads_out(&self, way: Way, at: usize, mut cluster: LiveCluster, offline: &BTreeSet<String>) -> bool {
        let changes: Vec<&Change> = match way {
            Way::Failover | Way::ForcedFailover => {
                if !fail_over(&mut cluster, offline, way == Way::ForcedFailover) {
                    return false;
                }
                Vec::new()
            }
            Way::Start => Vec::new(),
            Way::On => self.steps[at..].iter().flat_map(|step| &step.changes).collect(),
            Way::Back => self.steps[..=at].iter().flat_map(|step| &step.changes).rev().collect(),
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
        // The lost node stays away, and other roles have no part in it.
        for change in changes
            .into_iter()
            .filter(|change| change.role().is_none_or(|role| roles.contains(&role.to_lowercase())))
        {
            if matches!(&change.setting, Setting::Node(node) | Setting::Update(node) if cluster.reach(node).is_err())
            {
                continue;
            }
            let _ = if way == Way::On { change.redo(&mut cluster) } else { change.undo(&mut cluster) };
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
