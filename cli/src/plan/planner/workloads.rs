//! What people use when the change begins, by the name under which they know it.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::live::Workload;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{AVAILABLE_STORAGE, LiveCluster, Setting};

use super::differences::Differences;
use super::tasks::{Task, resources_of_service};

pub(crate) struct Workloads {
    names: BTreeMap<Workload, String>,
}

impl Workloads {
    /// A service that a task starts or stops is one workload, inside the cluster and outside.
    pub(super) fn of(differences: &Differences<'_>, tasks: &[Task]) -> Workloads {
        let start = differences.current;
        let online: BTreeSet<&Workload> = start.simulation().availability().online().collect();
        let mut names = BTreeMap::new();
        for workload in &online {
            if let Workload::Resource(name) = workload
                && start.description().role_of(name) != AVAILABLE_STORAGE
            {
                names.insert(Workload::clone(workload), name.clone());
            }
        }
        for (setting, ..) in tasks.iter().flat_map(|task| &task.writes) {
            let Setting::Service { service, .. } = setting else { continue };
            let (before, after) =
                (resources_of_service(start, service), resources_of_service(&differences.desired, service));
            // Where the cluster runs it before and after, clients use that one.
            if before.is_empty() || after.is_empty() {
                names.retain(|_, name| !before.contains(name));
                names.insert(
                    Workload::Service(service.to_lowercase()),
                    before.first().or(after.first()).unwrap_or(service).clone(),
                );
            }
        }
        names.retain(|workload, _| online.contains(workload));
        Workloads { names }
    }

    /// Those that are offline, or removed.
    pub(crate) fn offline(&self, cluster: &LiveCluster) -> BTreeSet<String> {
        let online: BTreeSet<&Workload> = cluster.simulation().availability().online().collect();
        // A disk or a name stops being a workload of its own when a service comes into its role.
        let serves = |name: &str| {
            cluster.resource(name).is_ok_and(|id| cluster.simulation().world().serving(cluster.estate(), id))
        };
        self.names
            .iter()
            .filter(|(workload, name)| !online.contains(workload) && !serves(name))
            .map(|(_, name)| name.clone())
            .collect()
    }

    /// For how long each is offline between two moments; no time for one that stops at the second.
    pub(crate) fn interruptions(
        &self,
        before: &LiveCluster,
        after: &LiveCluster,
    ) -> BTreeMap<String, Millis> {
        let (earlier, later) = (before.simulation(), after.simulation());
        let past: BTreeMap<_, _> = earlier.availability().downtimes(earlier.world().now).collect();
        let mut all = BTreeMap::new();
        for (workload, total) in later.availability().downtimes(later.world().now) {
            let more = Millis(total.0 - past.get(workload).map_or(0, |past| past.0));
            if more > Millis::ZERO || later.availability().offline().any(|one| one == workload) {
                all.extend(self.names.get(workload).map(|name| (name.clone(), more)));
            }
        }
        all
    }

    /// The names of all.
    pub(crate) fn names(&self) -> impl Iterator<Item = &String> {
        self.names.values()
    }
}
