//! Splits what is broken now into single states, each with the facts that would explain it.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::headroom::FullLog;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::distributed::Link;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::stall::Stall;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::{Implication, RuleEffect};
use callboard_validator::rules::by_code;
use callboard_validator::words::names::same_name;

use super::{Part, Trace};
use crate::checkup::Symptom;
use crate::checkup::effects::{Suspect, clustered_primary, identify, wrong_configuration};
use crate::checkup::settings::of_replica;

pub(super) fn trace<'a>(estate: &'a Estate, suspects: &[Suspect<'_>], defect: &Defect) -> Vec<Trace<'a>> {
    let (id, origins) = match *defect {
        Defect::Offline(role, ref resources) => return of_offline_role(estate, suspects, role, resources),
        Defect::ReplicaWithoutData(replica) => return of_replica_without_data(estate, suspects, replica),
        Defect::WrongConfiguration(service, _) => (
            wrong_configuration(estate, service),
            misconfiguring(estate, suspects, estate.resources[service].group),
        ),
        Defect::PackagesUnserved(unserved) => {
            let wrong_files =
                suspects.iter().filter(|suspect| suspect.effect == RuleEffect::WrongConfiguration);
            (
                of_node(estate, CauseKind::PackagesUnserved, unserved.node),
                wrong_files.flat_map(|suspect| suspect.symptom.causes(estate)).collect(),
            )
        }
        // The same nodes can be down with and without quorum, so they do not explain its loss.
        Defect::NoQuorum => (CauseId::new(CauseKind::Quorum), Vec::new()),
        Defect::ForcedQuorum => (CauseId::new(CauseKind::ForcedQuorum), Vec::new()),
        Defect::BrokenChains(_) => (CauseId::new(CauseKind::Authentication), Vec::new()),
        Defect::WitnessOffline(_) => (CauseId::new(CauseKind::WitnessOffline), Vec::new()),
        Defect::NodeDown(node) => (of_node(estate, CauseKind::NodeDown, node), Vec::new()),
        Defect::NodePaused(node) => (of_node(estate, CauseKind::NodePaused, node), Vec::new()),
        Defect::ReplicaBehind(replica) | Defect::ReplicaFarBehind(replica) => {
            (of_replica(estate, CauseKind::Lag, replica), Vec::new())
        }
        Defect::PartnerStopped(group, ref server) => (
            CauseId::new(CauseKind::NotSynchronizing).of(&estate.resources[group].name).on(server),
            Vec::new(),
        ),
        Defect::BrokenLink(group, ref link) => (of_link(estate, group, link), Vec::new()),
        Defect::LogFull(primary, ref log) => (of_log(estate, CauseKind::LogFull, primary, log), Vec::new()),
        // It has no origin, so that nobody accepts it together with the suspension or lag that holds it.
        Defect::LogNearlyFull(primary, ref held) => {
            (of_log(estate, CauseKind::LogNearlyFull, primary, &held.log), Vec::new())
        }
        Defect::DatabaseUnusable(primary, ref name) => {
            (of_unusable_database(estate, primary, name), Vec::new())
        }
        // The symptom of the incomplete replica states each login.
        Defect::LockedOut(..) => return Vec::new(),
        Defect::LongRedo(replica) => (of_replica(estate, CauseKind::Redo, replica), Vec::new()),
    };
    vec![Trace { id, part: Part::Whole, origins }]
}

pub(super) fn of_log(estate: &Estate, kind: CauseKind, primary: ReplicaId, log: &FullLog) -> CauseId {
    let group = &estate.resources[estate.replicas[primary].availability_group].name;
    CauseId::new(kind).of(group).about(&log.database)
}

fn of_unusable_database(estate: &Estate, primary: ReplicaId, name: &str) -> CauseId {
    let group = &estate.resources[estate.replicas[primary].availability_group].name;
    CauseId::from_flaw(FlawKind::DatabaseSuspect, group, "", name)
}

pub(super) fn of_link(estate: &Estate, group: ResourceId, link: &Link) -> CauseId {
    CauseId::new(CauseKind::BrokenLink).of(&estate.resources[group].name).on(&link.partner)
}

pub(super) fn of_node(estate: &Estate, kind: CauseKind, node: NodeId) -> CauseId {
    CauseId::new(kind).on(&estate.cluster.nodes[node].name)
}

fn causing(estate: &Estate, suspects: &[Suspect<'_>], role: GroupId, effect: RuleEffect) -> Vec<CauseId> {
    let own =
        suspects.iter().filter(|one| one.effect == effect && one.victim == Some(HarmedObject::Role(role)));
    own.flat_map(|one| one.symptom.causes(estate)).collect()
}

/// Lists the facts that best explain why SSIS runs with a wrong configuration now.
fn misconfiguring(estate: &Estate, suspects: &[Suspect<'_>], role: GroupId) -> Vec<CauseId> {
    let implies = |id: &CauseId, implication| {
        by_code(id.kind.keyword()).is_some_and(|rule| rule.implies.contains(&implication))
    };
    let mut errors = causing(estate, suspects, role, RuleEffect::WrongConfiguration);
    // What another node does at its start has no effect yet.
    let owner = &estate.cluster.nodes[estate.groups[role].owner_node].name;
    errors.retain(|one| !implies(one, Implication::StartsAtBoot) || same_name(&one.server, owner));
    let (indirect, direct): (Vec<_>, Vec<_>) =
        errors.into_iter().partition(|one| implies(one, Implication::ShowsAtFailover));
    if direct.is_empty() { indirect } else { direct }
}

/// The defect names the services that clients miss. Each resource that has failed is a state too.
fn of_offline_role<'a>(
    estate: &'a Estate,
    suspects: &[Suspect<'_>],
    role: GroupId,
    named: &[ResourceId],
) -> Vec<Trace<'a>> {
    let offline =
        |resource: ResourceId| CauseId::new(CauseKind::Offline).of(&estate.resources[resource].name);
    let mut down = named.to_vec();
    down.extend(failed_beside(estate, role, named));
    let trace = |resource: &ResourceId| {
        let mut origins = start_blockers(estate, suspects, *resource);
        // A resource that only waits for another is Offline, not Failed.
        if !estate.resources[*resource].starts_failed {
            let is_down = |one: &ResourceId| down.contains(one) || !estate.resources[*one].starts_online;
            for provider in providers(estate, *resource).into_iter().filter(is_down) {
                origins.extend(start_blockers(estate, suspects, provider));
                origins.extend(down.contains(&provider).then(|| offline(provider)));
            }
        }
        let instance = clustered_primary(estate, role).filter(|one| !estate.resources[*one].starts_online);
        if let Some(instance) = instance {
            origins.extend(start_blockers(estate, suspects, instance));
            origins.push(offline(instance));
        }
        // A group that is Online serves nobody while it lacks the secondaries for a commit.
        if origins.is_empty() && estate.resources[*resource].starts_online {
            origins.push(CauseId { kind: CauseKind::RequiredSecondaries, ..offline(*resource) });
        }
        // If somebody has taken it offline, no repair brings it back, so that is a cause beside the others.
        let is_stopped = !estate.resources[*resource].persistent_state
            && !down.iter().chain(&instance).any(|one| origins.contains(&offline(*one)));
        let part = Part::Resource(*resource);
        let id = offline(*resource);
        is_stopped.then(Vec::new).into_iter().chain([origins]).map(move |origins| Trace {
            id: id.clone(),
            part,
            origins,
        })
    };
    // Providers come first, so that they are known when their dependents are traced.
    let mut order = down.clone();
    order.sort_by_cached_key(|resource| providers(estate, *resource).len());
    order.iter().flat_map(trace).collect()
}

/// Lists the resources of a role that have failed, other than those that its defect names.
pub fn failed_beside(estate: &Estate, role: GroupId, named: &[ResourceId]) -> Vec<ResourceId> {
    let mut failed = estate.groups[role].resources.clone();
    failed.retain(|one| {
        estate.resources[*one].starts_failed
            && !named.contains(one)
            && !estate.is_helper(*one)
            && (!estate.is_alternative(*one)
                || estate.resources[*one]
                    .dependents
                    .iter()
                    .any(|name| !estate.resources[*name].starts_online))
            && estate.cluster.witness.is_none_or(|witness| witness.resource != *one)
    });
    failed
}

/// Lists the failed disks, addresses and other resources for which an offline resource waits.
pub fn failed_providers(estate: &Estate, resource: ResourceId) -> Vec<ResourceId> {
    if estate.resources[resource].starts_online {
        return Vec::new();
    }
    let needed = providers(estate, resource);
    let mut failed = failed_beside(estate, estate.resources[resource].group, &[]);
    failed.retain(|one| needed.contains(one));

    let volumes = estate.database_disks.shared_volumes.iter().filter(|(instance, _)| *instance == resource);
    failed
        .extend(volumes.map(|(_, volume)| *volume).filter(|volume| estate.resources[*volume].starts_failed));
    failed
}

/// Returns whether a finding says that nobody has started a service which in fact waits for a failed resource.
pub(crate) fn repeats_failed_provider(estate: &Estate, finding: &Finding) -> bool {
    let resource = estate.resources.find(|one| finding.name_of(Subject::Resource) == Some(&one.name));
    if resource.is_none_or(|id| failed_providers(estate, id).is_empty()) {
        return false;
    }
    let symptom = Symptom::Finding(finding.clone());
    symptom.is_effect(estate) && identify(estate, &symptom).is_some_and(|id| id.kind == CauseKind::Offline)
}

fn providers(estate: &Estate, resource: ResourceId) -> BTreeSet<ResourceId> {
    let mut all = BTreeSet::new();
    let mut open = vec![resource];
    while let Some(next) = open.pop() {
        open.extend(estate.resources[next].depends_on.providers().filter(|one| all.insert(*one)));
    }
    all
}

/// Lists the facts that would keep a resource from starting on its owner node.
fn start_blockers(estate: &Estate, suspects: &[Suspect<'_>], id: ResourceId) -> Vec<CauseId> {
    let resource = &estate.resources[id];
    let role = &estate.groups[resource.group];
    let owner = &estate.cluster.nodes[role.owner_node].name;
    let mut all = Vec::new();
    for finding in suspects
        .iter()
        .filter(|one| one.effect == RuleEffect::NoStart)
        .filter_map(|one| one.symptom.finding())
    {
        let is_own = finding.name_of(Subject::Resource) == Some(&resource.name)
            || finding.name_of(Subject::Role) == Some(&role.name);
        if is_own && (finding.severity == Severity::Error || finding.implies(Implication::SharedService)) {
            let is_here = |one: &CauseId| one.server.is_empty() || same_name(&one.server, owner);
            all.extend(finding.causes().into_owned().into_iter().filter(is_here));
        }
    }
    // One that runs is not stopped by what would stop its next start.
    if !resource.starts_online {
        let flaws = resource.flaws.iter().filter(|flaw| {
            flaw.node == role.owner_node && flaw.kind.stops_start() && !flaw.kind.stops_reconnect()
        });
        all.extend(flaws.map(|flaw| CauseId::from_flaw(flaw.kind, &resource.name, owner, &flaw.subject)));
    }
    if let ResourceKind::GenericService { service_name, .. } = &resource.kind {
        all.push(CauseId::no_service(owner, service_name));
    }
    all
}

fn of_replica_without_data<'a>(
    estate: &'a Estate,
    suspects: &[Suspect<'_>],
    id: ReplicaId,
) -> Vec<Trace<'a>> {
    let replica = &estate.replicas[id];
    let group = &estate.resources[replica.availability_group];
    let whole = of_replica(estate, CauseKind::NotSynchronizing, id);
    let waiting = waiting_databases(estate, id);
    let mut all = Vec::from_iter(replica.stopped_databases().chain(waiting.iter().copied()).map(|name| {
        Trace { id: whole.clone().about(name), part: Part::Database(name), origins: Vec::new() }
    }));
    let stalls = estate.stalls(id);
    let is_down = stalls.contains(&Stall::ServerDown);
    let is_disconnected = !is_down && stalls.iter().any(|stall| stall.is_disconnection())
        || estate.is_disconnected_without_reason(id);
    let mut origins = Vec::from_iter(stalls.iter().flat_map(|stall| facts_behind(estate, id, *stall)));
    if let [Stall::UnusableOnPrimary(primary)] = stalls[..]
        && !is_disconnected
    {
        let databases = estate.replicas[primary].health.unusable_databases.iter();
        origins.extend(databases.map(|(name, _)| of_unusable_database(estate, primary, name)));
    }
    if is_disconnected || stalls.is_empty() {
        origins.extend(
            causing(estate, suspects, group.group, RuleEffect::OlderRelease)
                .into_iter()
                .filter(|one| one.server == whole.server),
        );
    }

    // Neither another database nor a stopped endpoint explains these, so accepting one must not cover them.
    let has_own_fault = stalls.iter().any(|stall| {
        if let Stall::SuspendedOnPrimary(primary) = *stall {
            let suspended = suspended_on_primary(estate, primary);
            suspended.is_empty() || !suspended.iter().all(|name| waiting.contains(name))
        } else {
            matches!(stall, Stall::SecondPrimary | Stall::InstanceStopped | Stall::UnfitEndpoint(..))
        }
    });
    let is_explained_by_databases = !all.is_empty() && !is_disconnected;
    if has_own_fault && !is_down {
        all.push(Trace { id: whole.clone(), part: Part::Whole, origins: Vec::new() });
    }
    if !is_explained_by_databases {
        all.push(Trace { id: whole, part: Part::Whole, origins });
    }
    all
}

/// Lists the databases for which a secondary gets no data, although it shows no fault of its own copies. They are
/// suspended on the primary, or stalled for no known reason. If all are stalled like that, the replica is the cause.
pub(crate) fn waiting_databases(estate: &Estate, id: ReplicaId) -> Vec<&String> {
    let replica = &estate.replicas[id];
    let stalls = estate.stalls(id);
    if stalls.contains(&Stall::ServerDown) {
        return Vec::new();
    }

    let mut all = Vec::new();
    for stall in &stalls {
        if let Stall::SuspendedOnPrimary(primary) = *stall {
            all.extend(suspended_on_primary(estate, primary));
        }
    }
    all.retain(|name| replica.stopped_databases().all(|own| own != *name));
    if stalls.contains(&Stall::Unexplained) || stalls.is_empty() && estate.moving_state(id).is_some() {
        all.extend(estate.unexplained_databases(id));
    }
    all
}

/// Lists the suspended databases of a primary, other than those that it cannot use.
fn suspended_on_primary(estate: &Estate, primary: ReplicaId) -> Vec<&String> {
    let Replica { suspended_databases, health, .. } = &estate.replicas[primary];
    let is_usable = |name: &&String| health.unusable_databases.iter().all(|(own, _)| own != *name);
    suspended_databases.iter().filter(is_usable).collect()
}

/// Returns the replica on which a database is suspended, if that is why a secondary gets no data for it.
pub fn suspender_of(estate: &Estate, id: ReplicaId, database: &str) -> Option<ReplicaId> {
    let primary = estate.availability_group(estate.replicas[id].availability_group)?.initial_primary;
    [id, primary]
        .into_iter()
        .find(|host| estate.replicas[*host].suspended_databases.iter().any(|own| own == database))
}

/// Lists the facts of a stall that are causes of their own.
fn facts_behind(estate: &Estate, id: ReplicaId, stall: Stall<'_>) -> Vec<CauseId> {
    let group = &estate.resources[estate.replicas[id].availability_group].name;
    match stall {
        Stall::ServerDown => {
            estate.replica_nodes(id).iter().map(|node| of_node(estate, CauseKind::NodeDown, node)).collect()
        }
        Stall::Endpoint(flaw) => {
            // A missing CONNECT is a flaw of both sides, and is reported for the one with the endpoint.
            let own = &estate.replicas[id];
            let flaws = estate.resources[own.availability_group].flaws.iter().filter(|one| {
                one.kind == flaw.kind && one.subject == flaw.subject
                    || flaw.kind == FlawKind::ConnectMissing
                        && one.kind == FlawKind::PartnerLacksConnect
                        && one.subject == own.server_name
            });
            flaws
                .map(|one| {
                    CauseId::from_flaw(one.kind, group, &estate.cluster.nodes[one.node].name, &one.subject)
                })
                .collect()
        }
        Stall::NoPrimary => vec![CauseId::new(CauseKind::Offline).of(group)],
        Stall::SecondPrimary
        | Stall::InstanceStopped
        | Stall::UnfitEndpoint(..)
        | Stall::Disconnected(_)
        | Stall::Resolving
        | Stall::NotJoined(_)
        | Stall::UnusableOnPrimary(_)
        | Stall::Unusable(_)
        | Stall::SuspendedOnPrimary(_)
        | Stall::Unexplained
        | Stall::Suspended => Vec::new(),
    }
}
