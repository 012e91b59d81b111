//! The Service Control Manager of each node, which starts and stops Windows services, clustered or not
//! (`wsfc:W-GS-02` to `W-GS-08`).

use super::{health, packages, pending};
use crate::decisions::ssis;
use crate::decisions::start_failures;
use crate::engine::context::StepContext;
use crate::history::record::{Object, RecordKind};
use crate::model::assumptions::assumed;
use crate::model::ids::*;
use crate::model::scenario::ServiceTarget;
use crate::model::service::StartType;
use crate::model::verb::Verb;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{Machine, ResourceState, RunningService};

/// Starts the service of a Generic Service resource, or returns why it can't (`wsfc:W-GS-02`).
pub(crate) fn start_service_for_resource(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    node: NodeId,
) -> Result<(), Reason> {
    let service = cx.estate.service_of(resource, node).ok_or(Reason::ServiceNotInstalled)?;
    let running = cx.world.services[service];
    match running {
        _ if cx.estate.services[service].start_type == StartType::Disabled => Err(Reason::ServiceDisabled),
        Some(running) if running.by.is_some() => Err(Reason::ServiceRunsForAnother),
        Some(running) if cx.assumes(assumed::ServiceAlreadyRunning::Adopt) => {
            cx.world.services[service] = Some(RunningService { by: Some(resource), ..running });
            cx.record(Some(node), RecordKind::ServiceStarted { service }, Reason::AdoptedRunning);
            Ok(())
        }
        Some(_) => Err(Reason::ServiceRunsOutsideCluster),
        None => {
            start_service_process(cx, service, Some(resource), Reason::StartedByResource);
            Ok(())
        }
    }
}

fn start_service_process(
    cx: &mut StepContext<'_>,
    service: ServiceId,
    by: Option<ResourceId>,
    reason: Reason,
) {
    let node = cx.estate.services[service].node;
    cx.record(Some(node), RecordKind::ServiceStarted { service }, reason);
    let loaded = cx.estate.is_ssis(service).then(|| {
        let (loaded, read_reason) = ssis::config_if_started_now(cx.estate, cx.world, service);
        cx.record(Some(node), RecordKind::ConfigurationRead { service, loaded }, read_reason);
        loaded
    });
    cx.world.services[service] = Some(RunningService { by, loaded, hung: false });
}

/// Starts a node's services with the startup type Automatic, at boot.
pub(crate) fn start_automatic_services(cx: &mut StepContext<'_>, node: NodeId) {
    for service in cx.estate.services_on(node) {
        let automatic = cx.estate.services[service].start_type == StartType::Automatic;
        if automatic && cx.world.services[service].is_none() && !refuse_start(cx, service) {
            start_service_process(cx, service, None, Reason::StartedAtBoot);
        }
    }
}

/// Records why a service cannot start. Returns whether that is so.
fn refuse_start(cx: &mut StepContext<'_>, service: ServiceId) -> bool {
    let info = &cx.estate.services[service];
    let Err(reason) = start_failures::check_service_start(info) else { return false };
    let what = RecordKind::Refused { verb: Verb::ServiceStart, object: Object::Service(service) };
    cx.record(Some(info.node), what, reason);
    true
}

/// Stops the service of a resource that goes offline (`wsfc:W-GS-05`).
pub(crate) fn stop_service_of_resource(cx: &mut StepContext<'_>, resource: ResourceId) {
    end_service_of_resource(cx, resource, Reason::StoppedByResource);
}

/// Terminates the service of a resource that has failed or lost a dependency.
pub(crate) fn terminate_service_of_resource(cx: &mut StepContext<'_>, resource: ResourceId) {
    end_service_of_resource(cx, resource, Reason::Terminated);
}

fn end_service_of_resource(cx: &mut StepContext<'_>, resource: ResourceId, reason: Reason) {
    for node in cx.world.nodes.ids() {
        let service = cx.estate.service_of(resource, node);
        let runs_for_it = |service: &ServiceId| {
            cx.world.services[*service].is_some_and(|running| running.by == Some(resource))
        };
        if let Some(service) =
            service.filter(runs_for_it).filter(|_| cx.world.nodes[node].stale_roles.is_empty())
        {
            end_service_process(cx, service, reason);
        }
    }
}

/// Ends a service's process, with the packages that run in it.
pub(crate) fn end_service_process(cx: &mut StepContext<'_>, service: ServiceId, reason: Reason) {
    if cx.world.services[service].take().is_some() {
        let node = cx.estate.services[service].node;
        cx.record(Some(node), RecordKind::ServiceStopped { service }, reason);
        cx.note_service_ended(service, reason);
        packages::interrupt_packages(cx, service, reason);
    }
}

/// Ends every service that the cluster runs on a node, because its Cluster service has stopped.
pub(crate) fn end_clustered_services(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    for service in cx.estate.services_on(node) {
        if cx.world.services[service].is_some_and(|running| running.by.is_some()) {
            end_service_process(cx, service, reason);
        }
    }
}

/// Crashes a service's process. The Service Control Manager notices at once, the cluster at its next health
/// check (`wsfc:W-GS-04`).
pub(crate) fn kill_service(cx: &mut StepContext<'_>, target: ServiceTarget) {
    let (service, resource) = resolve_service_target(cx, target);
    let object = service.map_or_else(|| resource.map_or(Object::Cluster, Object::Resource), Object::Service);
    let runs = match (service, resource) {
        (Some(service), _) => cx.world.services[service].is_some(),
        (None, Some(resource)) => cx.world.resources[resource].state == ResourceState::Online,
        (None, None) => false,
    };
    if !runs {
        let node = service.map(|service| cx.estate.services[service].node);
        let what = RecordKind::Refused { verb: Verb::ServiceKill, object };
        return cx.record(node, what, Reason::ServiceDoesNotRun);
    }
    let by =
        service.and_then(|service| cx.world.services[service]).and_then(|running| running.by).or(resource);
    if let Some(service) = service {
        end_service_process(cx, service, Reason::ProcessEnded);
        schedule_service_recovery(cx, service);
    }
    // A crash on a node that was removed from membership does not affect the running cluster.
    let is_stale = service
        .is_some_and(|service| !cx.world.nodes[cx.estate.services[service].node].stale_roles.is_empty());
    if let Some(by) = by.filter(|_| !is_stale) {
        cx.world.resources[by].diagnostics.hung = false;
        health::mark_crashed(cx, by);
        pending::complete_stalled_call(cx, by);
    }
}

/// Resolves the target of a script command to its Windows service and its cluster resource. A resource
/// without a service counts as a process of its own.
pub(crate) fn resolve_service_target(
    cx: &StepContext<'_>,
    target: ServiceTarget,
) -> (Option<ServiceId>, Option<ResourceId>) {
    let resource = match target {
        ServiceTarget::Service(_) => None,
        ServiceTarget::Resource(resource) => Some(resource),
    };
    (cx.world.resolve_service_target(cx.estate, target), resource)
}

fn schedule_service_recovery(cx: &mut StepContext<'_>, service: ServiceId) {
    if let Some(delay) = cx.estate.services[service].recovery
        && cx.assumes(assumed::ScmRecovery::On)
    {
        cx.schedule_after(delay, Event::ServiceRecoveryDue(service));
    }
}

/// Restarts a crashed service as its recovery action. If that happens before the next health check, the
/// cluster notices nothing (`wsfc:W-GS-08`).
pub(crate) fn on_service_recovery_due(cx: &mut StepContext<'_>, service: ServiceId) {
    let node = cx.estate.services[service].node;
    if cx.world.services[service].is_some()
        || cx.world.nodes[node].machine != Machine::On
        || refuse_start(cx, service)
    {
        return;
    }
    start_service_outside_cluster(cx, service, Reason::RestartedByScm);
}

/// Starts a stopped Windows service directly, not through the cluster. If the service's cluster resource has
/// not detected the stop yet, it never will.
pub(crate) fn start_service_outside_cluster(cx: &mut StepContext<'_>, service: ServiceId, reason: Reason) {
    let node = cx.estate.services[service].node;
    let resource = cx.world.resources.ids().find(|resource| {
        let state = &cx.world.resources[*resource];
        let controls_service = cx.estate.service_of(*resource, node) == Some(service);
        controls_service
            && state.state == ResourceState::Online
            && cx.world.owner_of(cx.estate, *resource) == node
    });
    start_service_process(cx, service, resource, reason);
    if let Some(resource) = resource {
        health::clear_undetected_crash(cx, resource);
    }
}
