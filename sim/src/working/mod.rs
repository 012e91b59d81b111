//! The one judge of whether a role works in a state of the cluster.
//!
//! Verdicts, recovery objectives, recoveries and advice all ask [`condition`] about the state in which a run ends.
//! While a run goes on, only `World::serving` counts, which says whether one resource answers.
//!
//! A role does not need its Agent, its helpers, spare disks or the addresses of other subnets. The rights of single
//! clients are not judged here either, because Microsoft's recommended layout of SSIS has a double hop.

mod defect;
mod gap;
#[doc(hidden)]
pub(crate) mod log_space;
mod resources;

pub use self::defect::{Defect, Urgency};
pub use self::gap::Gap;
use self::log_space::FullLog;
pub use self::resources::{is_needed_by_clients, services, wrong_configurations};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::ssis;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ReplicaId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::server_object::{Cost, Difference, ServerObjectKind};
use crate::model::service::StartType;
use crate::model::ssis::SqlTarget;
use crate::second_hop::listed::unserved_now;
use crate::world::{ResourceState, World};

/// Whether a role works.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Condition {
    /// Clients can use it.
    Works,
    /// Somebody has taken the whole role offline.
    Off,
    /// It works only if these resources do. They had failed for a reason that the estate does not show, so the
    /// simulation has started them without any repair.
    Unknown(Vec<ResourceId>),
    /// These defects keep clients from it. Never empty.
    Broken(Vec<Defect>),
}

impl Condition {
    /// Returns what keeps clients from the role.
    pub fn into_defects(self) -> Vec<Defect> {
        if let Condition::Broken(defects) = self { defects } else { Vec::new() }
    }
}

/// Judges a role in a state of the cluster.
pub fn condition(estate: &Estate, world: &World, role: GroupId) -> Condition {
    let offline =
        |role| resources::offline_resources(estate, world, role).filter(|one| one.is_outage(estate));
    let mut defects = Vec::from_iter(offline(role));
    if !defects.is_empty() && is_switched_off(estate, world, role) {
        return Condition::Off;
    }
    for provider in outside_providers(estate, role).filter(|one| !world.serving(estate, *one)) {
        defects.push(Defect::Offline(estate.resources[provider].group, vec![provider]));
    }
    defects.extend(defects_while_online(estate, world, role));
    if !defects.is_empty() {
        return Condition::Broken(defects);
    }

    let unrepaired = unrepaired_resources(estate, world, role);
    if unrepaired.is_empty() { Condition::Works } else { Condition::Unknown(unrepaired) }
}

/// Lists the resources of [`Condition::Unknown`], which a role can have beside its defects.
pub(crate) fn unrepaired_resources(estate: &Estate, world: &World, role: GroupId) -> Vec<ResourceId> {
    let members = estate.groups[role].resources.iter().copied();
    members.filter(|one| has_unexplained_failure(estate, *one) && world.serving(estate, *one)).collect()
}

/// Lists what keeps clients from a role although its resources may all be Online.
pub(crate) fn defects_while_online(estate: &Estate, world: &World, role: GroupId) -> Vec<Defect> {
    let mut defects = content_defects(estate, world, role);
    defects.retain_mut(|defect| {
        let Defect::LockedOut(primary, logins) = defect else { return true };
        logins.retain(|login| !is_disabled_everywhere(estate, *primary, login));
        !logins.is_empty()
    });
    defects
}

/// Lists all that is wrong in a role itself, even if somebody has intended it or no client notices.
pub(crate) fn own_defects(estate: &Estate, world: &World, role: GroupId) -> impl Iterator<Item = Defect> {
    resources::offline_resources(estate, world, role).into_iter().chain(content_defects(estate, world, role))
}

/// Returns the lockout that some gaps cause on a primary.
pub(crate) fn lockout(primary: ReplicaId, gaps: &[Gap]) -> Option<Defect> {
    let logins = Vec::from_iter(gaps.iter().filter(|gap| gap.kind == ServerObjectKind::Login).cloned());
    (!logins.is_empty()).then_some(Defect::LockedOut(primary, logins))
}

/// Lists the defects of the databases, logins and packages that a role serves.
fn content_defects(estate: &Estate, world: &World, role: GroupId) -> Vec<Defect> {
    let mut all = estate.availability_group_in_role(role).map_or_else(Vec::new, |group| {
        defects_of_primary(estate, group, AvailabilityGroupView { estate, world, group }.primary())
    });

    let services = estate.intended.iter().map(|one| one.resource);
    let mut services = services.filter(|one| estate.resources[*one].group == role).peekable();
    if services.peek().is_some() {
        for service in services {
            let loaded = ssis::effective_config(estate, world, service).filter(|one| one.is_wrong());
            all.extend(loaded.map(|config| Defect::WrongConfiguration(service, config)));
        }
        let here = unserved_now(estate, world).into_iter().filter(|one| one.node == world.groups[role].owner);
        all.extend(here.map(Defect::PackagesUnserved));
    }
    all
}

/// Lists what keeps clients from the databases of a group while a replica is its primary.
pub(crate) fn defects_of_primary(
    estate: &Estate,
    group: &AvailabilityGroup,
    primary: ReplicaId,
) -> Vec<Defect> {
    let health = &estate.replicas[primary].health;
    let full = FullLog::find(&group.logs, &health.disk_space);
    let mut all = Vec::from_iter(full.into_iter().map(|log| Defect::LogFull(primary, log)));
    // The databases of a group that is offline wait for it in RECOVERY_PENDING.
    if estate.resources[group.resource].starts_online {
        let unusable = health.unusable_databases.iter();
        all.extend(unusable.map(|(name, _)| Defect::DatabaseUnusable(primary, name.clone())));
    }
    all.extend(lockout(primary, &Gap::find(estate, primary, Cost::NotWorking)));
    all
}

/// Iterates over the resources of other roles that hold a role's data: shared volumes, and the instance of its msdb.
fn outside_providers(estate: &Estate, role: GroupId) -> impl Iterator<Item = ResourceId> {
    let instances = estate.intended.iter().filter_map(|ssis| {
        let Some(SqlTarget::Clustered { resource, .. }) = ssis.sql else { return None };
        Some((ssis.resource, resource))
    });
    let is_own = move |resource: ResourceId| estate.resources[resource].group == role;
    let all = estate.database_disks.shared_volumes.iter().copied().chain(instances);
    all.filter(move |(user, provider)| is_own(*user) && !is_own(*provider)).map(|(_, provider)| provider)
}

/// A role that runs in part is in use, so a stopped service in it is an outage.
fn is_switched_off(estate: &Estate, world: &World, role: GroupId) -> bool {
    let is_stopped = |one: &ResourceId| {
        world.resources[*one].state == ResourceState::Offline && !estate.resources[*one].starts_failed
    };
    estate.groups[role].resources.iter().all(is_stopped)
        && (!world.groups[role].persistent
            || services(estate, role).iter().all(|one| !world.resources[*one].wanted))
}

/// People disable a login on all replicas for a maintenance window, or for good.
fn is_disabled_everywhere(estate: &Estate, primary: ReplicaId, login: &Gap) -> bool {
    estate.availability_group(estate.replicas[primary].availability_group).is_some_and(|group| {
        let mut objects = group.server_objects.iter();
        objects.find(|one| one.kind == login.kind && one.name == login.name).is_some_and(|object| {
            let mut compared =
                group.replicas.iter().filter(|id| estate.replicas[**id].compared.contains(&login.kind));
            login.difference == Difference::Disabled
                && compared.all(|id| object.difference_on(*id) == Some(Difference::Disabled))
        })
    })
}

/// Returns whether a resource that clients need is Failed in the estate, and nothing there would make it fail again.
fn has_unexplained_failure(estate: &Estate, id: ResourceId) -> bool {
    let resource = &estate.resources[id];
    if !resource.starts_failed || resource.kind == ResourceKind::SqlServerAgent || estate.is_helper(id) {
        return false;
    }
    let owner = estate.groups[resource.group].owner_node;
    let lacks_service = matches!(resource.kind, ResourceKind::GenericService { .. })
        && estate
            .service_of(id, owner)
            .is_none_or(|one| estate.services[one].start_type == StartType::Disabled);
    let lacks_instance = estate.availability_group(id).is_some_and(|group| {
        group.is_primary_stopped() || estate.replicas[group.initial_primary].health.is_instance_stopped
    });
    let lacks_adapter = matches!(resource.kind, ResourceKind::IpAddress { network: Some(network) }
        if estate.cluster.networks[network].failed_adapters.contains(owner));
    let awaits_forced_failover = estate.cluster.starts_forced && resource.is_availability_group();
    // One of a listener's addresses counts if the listener has gone down with it.
    let is_last_alternative = estate.is_alternative(id)
        && resource
            .dependents
            .iter()
            .any(|name| is_needed_by_clients(estate, *name) && !estate.resources[*name].starts_online);

    (is_needed_by_clients(estate, id) || is_last_alternative)
        && estate.cluster.nodes[owner].starts_up
        && resource.start_blocker(owner).is_none()
        && !estate.is_outside_subnet(id, owner)
        && !lacks_service
        && !lacks_instance
        && !lacks_adapter
        && !awaits_forced_failover
}
