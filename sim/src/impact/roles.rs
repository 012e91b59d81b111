//! Derives the outages of roles, as clients see them, from the outages of resources.

use std::collections::BTreeMap;

use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::time::{Millis, SimTime};
use crate::run::{Outage, Run};
use crate::working::{is_needed_by_clients, services};

/// The downtime of one role in a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoleImpact {
    /// The interrupted role.
    pub role: GroupId,
    /// The role's interrupted services or, if there are none, its other interrupted resources. If some stay
    /// offline, only those are listed.
    pub resources: Vec<ResourceId>,
    /// Whether all of the role's services are interrupted.
    pub is_whole: bool,
    /// The total time for which at least one of the role's resources is offline; `None` if one is still
    /// offline at the end of the run.
    pub offline: Option<Millis>,
    /// The number of separate outages.
    pub outages: usize,
    /// The time for which the databases stay closed after the role is Online, while new primaries work off
    /// their redo queues (`ag:AG-135`).
    pub redo: Millis,
}

impl RoleImpact {
    /// Returns the downtime that an application sees; `None` if it lasts to the end of the run.
    pub fn downtime(&self) -> Option<Millis> {
        self.offline.map(|offline| offline + self.redo)
    }
}

/// Returns the downtime of each role that a run interrupts: roles that stay offline first, then the longest
/// downtime.
pub(crate) fn downtime_per_role(estate: &Estate, run: &Run) -> Vec<RoleImpact> {
    let mut all: Vec<RoleImpact> = outages_by_role(estate, run)
        .into_iter()
        .map(|(role, outages)| role_impact(estate, role, outages, redo_time(estate, run, role)))
        .collect();
    all.sort_by_key(|impact| impact.downtime().map(std::cmp::Reverse));
    all
}

/// Returns the downtime of the services that come back, in the roles of which another resource stays offline.
/// `downtime_per_role` has only that other resource.
pub fn downtime_beside_lasting_outages(estate: &Estate, run: &Run) -> Vec<RoleImpact> {
    let of_role = |(role, mut outages): (GroupId, Vec<Outage>)| {
        let lasting: Vec<ResourceId> =
            outages.iter().filter(|outage| outage.to.is_none()).map(|outage| outage.resource).collect();
        if lasting.is_empty() {
            return None;
        }
        let services = services(estate, role);
        outages.retain(|outage| services.contains(&outage.resource) && !lasting.contains(&outage.resource));
        (!outages.is_empty()).then(|| RoleImpact {
            is_whole: false,
            ..role_impact(estate, role, outages, redo_time(estate, run, role))
        })
    };
    outages_by_role(estate, run).into_iter().filter_map(of_role).collect()
}

/// A period in which clients can't use a role, or one of its services.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoleOutage {
    /// The unavailable role.
    pub role: GroupId,
    /// The role's interrupted services.
    pub resources: Vec<ResourceId>,
    /// The start of the outage.
    pub from: SimTime,
    /// The end of the outage; `None` if it lasts to the end of the run.
    pub to: Option<SimTime>,
}

/// Every outage of every role, in the order of their start.
pub fn role_outages(estate: &Estate, run: &Run) -> Vec<RoleOutage> {
    let of_role = |(role, mut outages): (GroupId, Vec<Outage>)| {
        let services = services(estate, role);
        outages.retain(|outage| services.contains(&outage.resource));
        merge_overlapping_outages(role, &outages)
    };
    let mut all: Vec<RoleOutage> = outages_by_role(estate, run).into_iter().flat_map(of_role).collect();
    all.sort_by_key(|outage| outage.from);
    all
}

fn outages_by_role(estate: &Estate, run: &Run) -> BTreeMap<GroupId, Vec<Outage>> {
    let mut by_role: BTreeMap<GroupId, Vec<Outage>> = BTreeMap::new();
    for outage in run.outages.iter().filter(|outage| is_needed_by_clients(estate, outage.resource)) {
        by_role.entry(estate.resources[outage.resource].group).or_default().push(*outage);
    }
    by_role
}

/// Merges overlapping outages, which must be sorted by start time.
fn merge_overlapping_outages(role: GroupId, outages: &[Outage]) -> Vec<RoleOutage> {
    let mut spans: Vec<RoleOutage> = Vec::new();
    for &Outage { resource, from, to } in outages {
        match spans.last_mut() {
            Some(last) if last.to.is_none_or(|end| from <= end) => {
                last.to = last.to.zip(to).map(|(one, other)| one.max(other));
                if !last.resources.contains(&resource) {
                    last.resources.push(resource);
                }
            }
            _ => spans.push(RoleOutage { role, resources: vec![resource], from, to }),
        }
    }
    spans
}

/// Adds up the measured redo of the replicas that become the primary. Each works off its queue only once.
fn redo_time(estate: &Estate, run: &Run, role: GroupId) -> Millis {
    let Some(group) = estate.availability_group_in_role(role) else { return Millis::ZERO };
    let done =
        || run.failovers.iter().filter(|one| one.availability_group == group.resource && one.at.is_some());
    let promoted = group.replicas.iter().filter(|id| {
        **id != group.initial_primary
            && done().any(|one| estate.replica_nodes(**id).contains(one.new_primary_node))
    });
    promoted.filter_map(|id| estate.replicas[*id].redo_time).fold(Millis::ZERO, |sum, time| sum + time)
}

fn role_impact(estate: &Estate, role: GroupId, mut outages: Vec<Outage>, redo: Millis) -> RoleImpact {
    let services = services(estate, role);
    let mut prefer = |wanted: &dyn Fn(&Outage) -> bool| {
        if outages.iter().any(wanted) {
            outages.retain(wanted);
        }
    };
    prefer(&|outage| outage.to.is_none());
    prefer(&|outage| services.contains(&outage.resource));
    let mut resources: Vec<ResourceId> = outages.iter().map(|outage| outage.resource).collect();
    resources.sort();
    resources.dedup();
    let spans = merge_overlapping_outages(role, &outages);
    let offline = spans.iter().try_fold(Millis::ZERO, |sum, span| Some(sum + span.to?.since(span.from)));
    RoleImpact { role, is_whole: resources == services, resources, offline, outages: spans.len(), redo }
}
