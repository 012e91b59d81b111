//! Tracks the outages of workloads: the resources and services that clients use when the plan starts.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::live::Workload;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{AVAILABLE_STORAGE, Kind, LiveCluster, Setting};

use super::differences::Differences;
use super::services::resources_of_service;
use super::step::Step;
use super::tasks::Task;

pub(crate) struct Workloads {
    /// The display name of each workload. Several keys can share a name, because a resource can be renamed,
    /// or become auxiliary when a service joins its role.
    names: BTreeMap<Workload, String>,
    /// The role of each workload name. A service outside the cluster has no entry.
    roles: BTreeMap<String, String>,
    /// SQL Server Agents and network names, which are reported only if no main service of their role is
    /// interrupted.
    auxiliary: BTreeSet<String>,
}

/// A continuous period in which one workload is offline.
pub(crate) struct WorkloadOutage {
    pub(crate) name: String,
    /// The offline time during each step, keyed by step number.
    pub(crate) steps: BTreeMap<usize, Millis>,
    /// Whether the workload is still offline at the end of the plan.
    pub(crate) for_good: bool,
}

impl WorkloadOutage {
    pub(crate) fn time(&self) -> Millis {
        Millis(self.steps.values().map(|time| time.0).sum())
    }

    pub(crate) fn first_step(&self) -> usize {
        self.steps.keys().copied().next().unwrap_or_default()
    }

    pub(crate) fn last_step(&self) -> usize {
        self.steps.keys().copied().next_back().unwrap_or_default()
    }
}

impl Workloads {
    /// Collects the workloads that are online at the start. A service that moves into or out of the cluster
    /// counts as one workload.
    pub(super) fn of(differences: &Differences<'_>, tasks: &[Task], renames: &[Step]) -> Workloads {
        let start = differences.current;
        let online: BTreeSet<&Workload> = start.simulation().availability().online().collect();
        let mut all =
            Workloads { names: BTreeMap::new(), roles: BTreeMap::new(), auxiliary: BTreeSet::new() };
        for workload in &online {
            let (Workload::Resource(name) | Workload::Auxiliary(name)) = workload else { continue };
            let role = start.description().role_of(name);
            if role != AVAILABLE_STORAGE {
                all.add_resource(name, name);
                all.roles.insert(name.clone(), role.to_owned());
                all.auxiliary.extend(matches!(workload, Workload::Auxiliary(_)).then(|| name.clone()));
            }
        }
        for rename in renames {
            if let Setting::Name { kind: Kind::Resource, old, new } = &rename.last().setting
                && all.roles.contains_key(new)
            {
                all.add_resource(old, new);
            }
        }
        for (setting, ..) in tasks.iter().flat_map(|task| &task.writes) {
            let Setting::Service { service, .. } = setting else { continue };
            let (before, after) =
                (resources_of_service(start, service), resources_of_service(&differences.desired, service));
            // If the service is clustered both before and after, its resource is the workload.
            if before.is_empty() || after.is_empty() {
                all.names.retain(|_, name| !before.contains(name));
                let workload = Workload::Service(service.to_lowercase());
                if online.contains(&workload) {
                    all.names.insert(workload, before.first().or(after.first()).unwrap_or(service).clone());
                }
            }
        }
        all
    }

    fn add_resource(&mut self, resource: &str, name: &str) {
        for key in [Workload::Resource, Workload::Auxiliary] {
            self.names.insert(key(resource.to_owned()), name.to_owned());
        }
    }

    /// Returns the workloads that are offline or removed, except auxiliary ones.
    pub(crate) fn offline(&self, cluster: &LiveCluster) -> BTreeSet<String> {
        &self.all_offline(cluster) - &self.auxiliary
    }

    pub(crate) fn all_offline(&self, cluster: &LiveCluster) -> BTreeSet<String> {
        let online = cluster.simulation().availability().online();
        let online: BTreeSet<&String> = online.filter_map(|workload| self.names.get(workload)).collect();
        // A disk is no longer tracked as a workload once a service joins its role, so check its state
        // directly.
        let serves = |name: &str| {
            cluster.resource(name).is_ok_and(|id| cluster.simulation().world().serving(cluster.estate(), id))
        };
        self.names.values().filter(|name| !online.contains(name) && !serves(name)).cloned().collect()
    }

    /// Returns each workload's offline time between two states. It is zero for one that has only just
    /// stopped.
    pub(crate) fn interruptions(
        &self,
        before: &LiveCluster,
        after: &LiveCluster,
    ) -> BTreeMap<String, Millis> {
        let mut all = self.all_interruptions(before, after);
        let main = all.keys().filter(|name| !self.auxiliary.contains(*name));
        let roles: BTreeSet<&String> = main.filter_map(|name| self.roles.get(name)).collect();
        all.retain(|name, _| !self.auxiliary.contains(name) || !roles.contains(&self.roles[name]));
        all
    }

    /// Like [`Self::interruptions`], but without auxiliary workloads, which do not affect the order of steps.
    pub(super) fn main_interruptions(
        &self,
        before: &LiveCluster,
        after: &LiveCluster,
    ) -> BTreeMap<String, Millis> {
        let mut all = self.all_interruptions(before, after);
        all.retain(|name, _| !self.auxiliary.contains(name));
        all
    }

    fn all_interruptions(&self, before: &LiveCluster, after: &LiveCluster) -> BTreeMap<String, Millis> {
        let (earlier, later) = (before.simulation(), after.simulation());
        let past: BTreeMap<_, _> = earlier.availability().downtimes(earlier.world().now).collect();
        let offline: BTreeSet<&Workload> = later.availability().offline().collect();
        let mut all = BTreeMap::new();
        for (workload, total) in later.availability().downtimes(later.world().now) {
            let more = Millis(total.0.saturating_sub(past.get(workload).map_or(0, |past| past.0)));
            if let Some(name) =
                self.names.get(workload).filter(|_| more > Millis::ZERO || offline.contains(workload))
            {
                let sum = all.entry(name.clone()).or_insert(Millis::ZERO);
                *sum = *sum + more;
            }
        }
        all
    }

    /// Returns the outages of a plan, in the order in which they begin.
    pub(super) fn outages(&self, steps: &[Step]) -> Vec<WorkloadOutage> {
        let (mut all, mut open) = (Vec::<WorkloadOutage>::new(), BTreeMap::<String, usize>::new());
        for (number, step) in (1..).zip(steps) {
            for (name, time) in self.all_interruptions(step.before(), step.after()) {
                let at = *open.entry(name.clone()).or_insert(all.len());
                if at == all.len() {
                    all.push(WorkloadOutage { name, steps: BTreeMap::new(), for_good: false });
                }
                all[at].steps.insert(number, time);
            }
            let offline = self.all_offline(step.after());
            open.retain(|name, _| offline.contains(name));
        }
        open.values().for_each(|at| all[*at].for_good = true);

        let main = all.iter().filter(|one| !self.auxiliary.contains(&one.name));
        let covered: BTreeSet<(&String, usize, bool)> = main
            .filter_map(|one| Some((self.roles.get(&one.name)?, one)))
            .flat_map(|(role, one)| one.steps.keys().map(move |step| (role, *step, one.for_good)))
            .collect();
        all.retain(|one| {
            let is_covered = |step: &usize| {
                [true, one.for_good]
                    .iter()
                    .any(|for_good| covered.contains(&(&self.roles[&one.name], *step, *for_good)))
            };
            !self.auxiliary.contains(&one.name) || !one.steps.keys().any(is_covered)
        });
        all
    }

    /// Returns the names of all workloads except the auxiliary ones.
    pub(crate) fn names(&self) -> BTreeSet<&String> {
        self.names.values().filter(|name| !self.auxiliary.contains(*name)).collect()
    }
}
