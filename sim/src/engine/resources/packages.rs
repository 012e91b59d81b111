//! Packages that run through the SSIS service are lost with it; nothing restarts them (`ssis:D-02`).

use super::services;
use crate::engine::context::StepContext;
use crate::history::record::{Object, RecordKind};
use crate::model::ids::*;
use crate::model::scenario::ServiceTarget;
use crate::model::time::Millis;
use crate::model::verb::Verb;
use crate::world::RunningPackage;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Starts an SSIS package on the node that runs the SSIS service.
pub(crate) fn start_package(
    cx: &mut StepContext<'_>,
    target: ServiceTarget,
    package: PackageId,
    lasts: Millis,
) {
    let (service, _) = services::resolve_service_target(cx, target);
    let Some(service) = service.filter(|service| cx.world.services[*service].is_some()) else {
        let what = RecordKind::Refused { verb: Verb::PackageRun, object: Object::Package(package) };
        return cx.record(None, what, Reason::ServiceDoesNotRun);
    };
    let node = cx.estate.services[service].node;
    let number = u16::try_from(cx.world.running.len()).expect("a script has at most 65 535 lines");
    let since = cx.world.now;
    cx.world.running.push(Some(RunningPackage { package, service, since }));
    cx.schedule_after(lasts, Event::PackageFinished(number));
    cx.record(Some(node), RecordKind::PackageStarted { package, service }, Reason::Script);
}

pub(crate) fn on_package_finished(cx: &mut StepContext<'_>, number: u16) {
    if let Some(run) = cx.world.running[usize::from(number)].take() {
        let node = cx.estate.services[run.service].node;
        cx.record(Some(node), RecordKind::PackageFinished { package: run.package }, Reason::RanToItsEnd);
    }
}

/// Maps the reason why a service ended to the reason why its packages were lost.
pub(crate) fn package_loss_reason(ended: Reason) -> Reason {
    match ended {
        Reason::ProcessEnded | Reason::MachineStopped => Reason::PackageDiesWithProcess,
        _ => Reason::ServiceStopsPackages,
    }
}

/// Interrupts every SSIS package that was running in a service that has ended.
pub(crate) fn interrupt_packages(cx: &mut StepContext<'_>, service: ServiceId, ended: Reason) {
    let reason = package_loss_reason(ended);
    let node = cx.estate.services[service].node;
    for number in 0..cx.world.running.len() {
        if let Some(run) = cx.world.running[number].take_if(|run| run.service == service) {
            let what = RecordKind::PackageLost { package: run.package, since: run.since };
            cx.record(Some(node), what, reason);
        }
    }
}
