//! Finds the jobs that run nowhere, and that a replica lacks.
//!
//! In one export, such a job looks retired. A comparison can know better. For example, "Nightly load" ran on N1 and was
//! missing on N2. The group has failed over to N2, and the jobs of N1 were disabled as usual. That has fixed nothing.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::availability_group::{AvailabilityGroup, SecondaryConnections};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::server_object::{Cost, Difference, ServerObjectKind};
use callboard_validator::words::names::folded;

/// The folded names of the needed jobs that differ between replicas, by that of their availability group.
pub type NeededJobs = BTreeMap<String, BTreeSet<String>>;

pub fn needed_jobs(estate: &Estate) -> NeededJobs {
    let mut all = NeededJobs::new();
    for group in &estate.availability_groups {
        for job in group
            .server_objects
            .iter()
            .filter(|object| object.kind == ServerObjectKind::Job && object.is_needed)
        {
            all.entry(folded(&estate.resources[group.resource].name)).or_default().insert(folded(&job.name));
        }
    }
    all
}

/// Lists the needed jobs that a primary lacks, or has disabled if `cost` is a manual step.
pub fn jobs_stopped_on_primaries(estate: &Estate, cost: Cost) -> impl Iterator<Item = Gap> {
    let gaps = estate
        .availability_groups
        .iter()
        .flat_map(move |group| Gap::find(estate, group.initial_primary, cost));
    gaps.filter(|gap| gap.kind == ServerObjectKind::Job)
}

/// A job that one replica lacks, and that is enabled at most on reporting replicas.
#[derive(Clone)]
pub struct IdleJob {
    pub group: String,
    pub(crate) replica: ReplicaId,
    pub is_on_primary: bool,
    pub gap: Gap,
}

impl IdleJob {
    pub fn find(estate: &Estate) -> Vec<IdleJob> {
        let mut all = Vec::new();
        for group in &estate.availability_groups {
            for (name, lacking) in replicas_lacking_each(estate, group) {
                let others =
                    group.replicas.iter().filter(|id| !lacking.contains(id)).map(|id| &estate.replicas[*id]);
                let source = others.min_by_key(|replica| {
                    (!replica.compared.contains(&ServerObjectKind::Job), !replica.modes.is_synchronous())
                });
                // Without a source, the job was deleted everywhere.
                let Some(source) = source else { continue };

                all.extend(lacking.iter().map(|&replica| IdleJob {
                    group: estate.resources[group.resource].name.clone(),
                    replica,
                    is_on_primary: replica == group.initial_primary,
                    gap: Gap {
                        kind: ServerObjectKind::Job,
                        name: name.clone(),
                        difference: Difference::Missing,
                        replica: estate.replicas[replica].server_name.clone(),
                        source: Some(source.server_name.clone()),
                    },
                }));
            }
        }
        all
    }

    /// Lists the jobs that the earlier estate needed, and that the primaries of the later one lack.
    pub(crate) fn lost_between(earlier: &Estate, later: &Estate) -> Vec<IdleJob> {
        let needed = needed_jobs(earlier);
        IdleJob::find(later).into_iter().filter(|job| job.is_lost(&needed)).collect()
    }

    /// Returns whether the job was needed, and the primary lacks it. If the primary has it, somebody has retired it.
    pub fn is_lost(&self, earlier: &NeededJobs) -> bool {
        self.is_on_primary
            && earlier.get(&folded(&self.group)).is_some_and(|jobs| jobs.contains(&folded(&self.gap.name)))
    }

    pub fn id(&self) -> CauseId {
        CauseId::from_gap(&self.gap)
    }
}

fn replicas_lacking_each<'a>(
    estate: &'a Estate,
    group: &'a AvailabilityGroup,
) -> BTreeMap<&'a String, BTreeSet<ReplicaId>> {
    let mut all: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for &id in &group.replicas {
        for name in &estate.replicas[id].health.lacks_disabled_jobs {
            all.entry(name).or_default().insert(id);
        }
    }

    let production = group.replicas.iter().copied().filter(|id| {
        let replica = &estate.replicas[*id];
        *id == group.initial_primary
            || replica.modes.is_synchronous()
            || replica.secondary_connections == SecondaryConnections::No
    });
    for job in
        group.server_objects.iter().filter(|object| object.kind == ServerObjectKind::Job && !object.is_needed)
    {
        let is_left_in_production =
            production.clone().any(|id| job.difference_on(id) == Some(Difference::Disabled));
        if is_left_in_production && production.clone().all(|id| job.difference_on(id).is_some()) {
            let lacking =
                group.replicas.iter().filter(|id| job.difference_on(**id) == Some(Difference::Missing));
            all.entry(&job.name).or_default().extend(lacking);
        }
    }
    all
}
