//! Tracks the outages of workloads: the resources and services that clients use when the plan starts.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use callboard_sim::live::Workload;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{AVAILABLE_STORAGE, Kind, LiveCluster, Setting};
use callboard_validator::words::resource_types::ResourceType;

use super::services::{availability_group_name, availability_groups, resources_of_service};
use super::step::{PlanStep, time_between};

/// The names and roles of a plan's workloads: the resources and services that clients use when the plan
/// starts.
#[derive(Default)]
pub struct WorkloadIndex {
    /// The display name of each resource or service that clients use. Several keys can share a name, because
    /// a resource can be renamed, or change from a main workload to an auxiliary one when a service joins its
    /// role.
    display_names: HashMap<Workload, String>,
    /// The workloads that are online when the plan starts, in the order of the simulation.
    initially_online: Vec<Workload>,
    /// The cluster role of each resource or service that clients use, by display name. A service outside the
    /// cluster has no entry.
    role_by_name: BTreeMap<String, String>,
    /// SQL Server Agents and network names, which are reported only if no main service (such as SQL Server
    /// itself) of their role is interrupted.
    agents_and_network_names: BTreeSet<String>,
    /// The network names in the core role, which only administrators use.
    cluster_names: BTreeSet<String>,
    /// The availability groups that the plan creates. Only their interruptions count, and not their absence.
    pub(crate) new_groups: BTreeSet<String>,
}

/// A continuous period of a plan in which one workload (a resource or service that clients use) is offline.
pub(crate) struct WorkloadOutage {
    pub(crate) name: String,
    /// The offline time of the resource or service during each plan step, keyed by step number.
    pub(crate) time_per_step: BTreeMap<usize, Millis>,
    /// Whether the resource or service is still offline at the end of the plan.
    pub(crate) is_permanent: bool,
    /// Whether it is the cluster's own name, which the same step brings online on another node.
    pub(crate) is_move_of_cluster_name: bool,
    /// The port on which its clients no longer reach it, if it is online on another one.
    pub(crate) closed_port: Option<u16>,
}

impl WorkloadOutage {
    pub(crate) fn total_time(&self) -> Millis {
        Millis(self.time_per_step.values().map(|time| time.0).sum())
    }

    pub(crate) fn first_step(&self) -> usize {
        self.time_per_step.keys().copied().next().unwrap_or_default()
    }

    pub(crate) fn last_step(&self) -> usize {
        self.time_per_step.keys().copied().next_back().unwrap_or_default()
    }
}

impl WorkloadIndex {
    /// Collects the workloads: the resources and services for clients that are online when the plan starts. A
    /// service that moves into or out of the cluster counts as one workload.
    pub(super) fn new<'a>(
        [start, desired]: [&LiveCluster; 2],
        renames: &[PlanStep],
        written: impl Iterator<Item = &'a Setting>,
    ) -> WorkloadIndex {
        let online: BTreeSet<&Workload> = start.simulation().availability().online().collect();
        let mut workloads = WorkloadIndex::default();
        for workload in &online {
            let (Workload::Resource(name) | Workload::SupportingResource(name)) = workload else { continue };
            let role = start.description().role_of(name);
            if start.role(role).is_ok_and(|id| start.estate().groups[id].core)
                && start.description().type_of(name) == ResourceType::NetworkName.name()
            {
                workloads.cluster_names.insert(name.clone());
            }
            if role != AVAILABLE_STORAGE {
                workloads.add_resource(name, name);
                workloads.role_by_name.insert(name.clone(), role.to_owned());
                workloads
                    .agents_and_network_names
                    .extend(matches!(workload, Workload::SupportingResource(_)).then(|| name.clone()));
            }
        }
        for rename in renames {
            if let Setting::ObjectName { kind: Kind::Resource, old, new } = &rename.last_change().setting
                && workloads.role_by_name.contains_key(new)
            {
                workloads.add_resource(old, new);
            }
        }
        for setting in written {
            let Setting::Service { service, .. } = setting else { continue };
            let (before, after) =
                (resources_of_service(start, service), resources_of_service(desired, service));
            // If the service is clustered both before and after, its resource is the workload.
            if before.is_empty() || after.is_empty() {
                workloads.display_names.retain(|_, name| !before.contains(name));
                let workload = Workload::Service(service.to_lowercase());
                if online.contains(&workload) {
                    workloads
                        .display_names
                        .insert(workload, before.first().or(after.first()).unwrap_or(service).clone());
                }
            }
        }
        let groups = availability_groups(desired).map(availability_group_name);
        workloads.new_groups =
            groups.filter(|name| start.resource(name).is_err()).map(str::to_owned).collect();
        workloads.initially_online = start.simulation().availability().online().cloned().collect();
        workloads
    }

    pub(crate) fn is_cluster_name(&self, name: &str) -> bool {
        self.cluster_names.contains(name)
    }

    fn add_resource(&mut self, resource: &str, name: &str) {
        for key in [Workload::Resource, Workload::SupportingResource] {
            self.display_names.insert(key(resource.to_owned()), name.to_owned());
        }
    }

    /// Returns the resources and services that clients use (workloads) and that are offline or removed,
    /// except auxiliary ones (SQL Server Agents and network names).
    pub(crate) fn offline(&self, cluster: &LiveCluster) -> BTreeSet<String> {
        &self.offline_with_auxiliary(cluster) - &self.agents_and_network_names
    }

    pub(crate) fn offline_with_auxiliary(&self, cluster: &LiveCluster) -> BTreeSet<String> {
        let online = || cluster.simulation().availability().online();
        // Most simulated failures end with everything back.
        if online().eq(&self.initially_online) {
            return BTreeSet::new();
        }
        let online: HashSet<&String> = online().filter_map(|one| self.display_names.get(one)).collect();
        // A disk is no longer tracked as a workload once a service joins its role, so check its state
        // directly.
        self.display_names
            .values()
            .filter(|name| !online.contains(name) && !serves(cluster, name))
            .cloned()
            .collect()
    }

    /// Returns how long each resource or service that clients use was offline in the simulated time from
    /// `before` to `after`. One that went offline at the very end is listed with zero.
    pub fn reported_outage_times(
        &self,
        before: &LiveCluster,
        after: &LiveCluster,
    ) -> BTreeMap<String, Millis> {
        let mut times = self.all_outage_times(before, after);
        let main = times.keys().filter(|name| !self.agents_and_network_names.contains(*name));
        let roles: BTreeSet<&String> = main.filter_map(|name| self.role_by_name.get(name)).collect();
        times.retain(|name, _| {
            !self.agents_and_network_names.contains(name) || !roles.contains(&self.role_by_name[name])
        });
        times
    }

    /// Returns the offline time of each resource or service between two cluster states, without SQL Server
    /// Agents and network names, which do not affect the order of steps.
    pub(super) fn outage_times_except_auxiliary(
        &self,
        before: &LiveCluster,
        after: &LiveCluster,
    ) -> BTreeMap<String, Millis> {
        let mut times = self.all_outage_times(before, after);
        times.retain(|name, _| {
            !self.agents_and_network_names.contains(name) && !self.new_groups.contains(name)
        });
        times
    }

    fn all_outage_times(&self, before: &LiveCluster, after: &LiveCluster) -> BTreeMap<String, Millis> {
        let (earlier, later) = (before.simulation(), after.simulation());
        let mut past = ascending_lookup(earlier.availability().downtimes(earlier.world().now));
        let offline: BTreeSet<&Workload> = later.availability().offline().collect();
        let mut times = BTreeMap::new();
        for (workload, total) in later.availability().downtimes(later.world().now) {
            let added = Millis(total.0.saturating_sub(past(workload).map_or(0, |past| past.0)));
            if (added > Millis::ZERO || offline.contains(workload))
                && let Some(name) = self.display_names.get(workload)
            {
                let sum = times.entry(name.clone()).or_insert(Millis::ZERO);
                *sum = *sum + added;
            } else if let Workload::Resource(name) = workload
                && added > Millis::ZERO
                && self.new_groups.contains(name)
                && serves(before, name)
                && serves(after, name)
            {
                times.insert(name.clone(), added);
            }
        }
        times
    }

    /// Returns the outages of a plan, in the order in which they begin.
    pub(super) fn outages(&self, steps: &[PlanStep]) -> Vec<WorkloadOutage> {
        let (mut all, mut ongoing) = (Vec::<WorkloadOutage>::new(), BTreeMap::<String, usize>::new());
        for (number, step) in (1..).zip(steps) {
            for (name, time) in self.all_outage_times(step.cluster_before(), step.cluster_after()) {
                let at = *ongoing.entry(name.clone()).or_insert(all.len());
                if at == all.len() {
                    all.push(WorkloadOutage {
                        name,
                        time_per_step: BTreeMap::new(),
                        is_permanent: false,
                        is_move_of_cluster_name: false,
                        closed_port: None,
                    });
                }
                all[at].time_per_step.insert(number, time);
            }
            let offline = self.offline_with_auxiliary(step.cluster_after());
            // The simulation does not track a resource between its removal and the step that makes it anew.
            for (_, at) in ongoing.iter().filter(|(name, _)| !offline.contains(*name)) {
                let outage = &mut all[*at];
                for missed in outage.last_step() + 1..=number {
                    let step = &steps[missed - 1];
                    outage
                        .time_per_step
                        .insert(missed, time_between(step.cluster_before(), step.cluster_after()));
                }
            }
            ongoing.retain(|name, _| offline.contains(name));
        }
        ongoing.values().for_each(|at| all[*at].is_permanent = true);
        for outage in all.iter_mut().filter(|one| self.is_cluster_name(&one.name) && !one.is_permanent) {
            let role = &self.role_by_name[&outage.name];
            let step = &steps[outage.first_step() - 1];
            outage.is_move_of_cluster_name = outage.time_per_step.len() == 1
                && step.cluster_before().owner(role) != step.cluster_after().owner(role);
        }

        // An auxiliary outage is no news while a main service of its role is offline, unless only it lasts.
        let main = all.iter().filter(|one| !self.agents_and_network_names.contains(&one.name));
        let covered: BTreeSet<(&String, usize, bool)> = main
            .filter_map(|one| Some((self.role_by_name.get(&one.name)?, one)))
            .flat_map(|(role, one)| one.time_per_step.keys().map(move |step| (role, *step, one.is_permanent)))
            .collect();
        all.retain(|one| {
            let is_covered = |step: &usize| {
                [true, one.is_permanent]
                    .iter()
                    .any(|for_good| covered.contains(&(&self.role_by_name[&one.name], *step, *for_good)))
            };
            !self.agents_and_network_names.contains(&one.name) || !one.time_per_step.keys().any(is_covered)
        });
        all
    }

    /// Returns the names of all resources and services that clients use, except SQL Server Agents and network
    /// names.
    pub fn names_except_auxiliary(&self) -> BTreeSet<&String> {
        self.display_names.values().filter(|name| !self.agents_and_network_names.contains(*name)).collect()
    }
}

fn serves(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.resource(resource).is_ok_and(|id| cluster.simulation().world().serving(cluster.estate(), id))
}

/// Returns a function that looks up ascending keys in entries that are sorted by key. One pass serves all
/// keys, which matters because every simulated failure compares thousands of names.
fn ascending_lookup<K: Ord, V>(entries: impl IntoIterator<Item = (K, V)>) -> impl FnMut(K) -> Option<V> {
    let mut entries = entries.into_iter().peekable();
    move |key| {
        loop {
            match entries.peek()?.0.cmp(&key) {
                Ordering::Less => entries.next(),
                Ordering::Equal => return entries.next().map(|(_, value)| value),
                Ordering::Greater => return None,
            };
        }
    }
}
