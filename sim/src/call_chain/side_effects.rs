//! The effects of a fix on what works today: the chains that it would break, and the changes that repair them.

use super::change::RouteChange;
use super::follow::follow_calls;
use super::repair::{CallChainFix, WorkingRouteAndPlacement, find_repair};
use super::route::CallRoute;
use crate::delegation::change::AccountChange;
use crate::delegation::mode::KdcMode;
use crate::delegation::spn::SpnParts;
use crate::model::call::short_host_name;
use crate::model::service_type::ServiceType;
use crate::second_hop::placement::RolePlacement;

/// The maximum number of other chains that one fix tries to repair. Further ones are only named.
const MAX_REPAIRS: usize = 20;
const WINRM_PORT: u16 = 5985;

/// The changes that keep something working which a fix would break.
#[derive(Debug, Clone)]
pub struct ChainRepair {
    /// Whether they keep another chain working. If not, they keep PowerShell remoting to a computer of the fixed
    /// chain possible (`chains:C-41`).
    pub is_for_chain: bool,
    /// The changes, in the order in which to make them.
    pub changes: Vec<RouteChange>,
    /// The chain that they belong to, with the fix, the earlier repairs and these changes applied.
    pub route: CallRoute,
    /// The owner nodes of that chain's roles.
    pub role_placement: RolePlacement,
}

/// Adds to a fix the repairs that are safe, and names the chains that stay broken.
pub(super) fn add_to_fix(
    fix: &mut CallChainFix,
    placements: &[&RolePlacement],
    working: &[WorkingRouteAndPlacement<'_>],
    mode: KdcMode,
) {
    let (mut made, mut attempts) = (fix.changes.clone(), 0..MAX_REPAIRS);
    for (route, placement) in working {
        let Some(broken) = broken_by(&made, route, placement, mode) else { continue };
        let found = attempts.next().and_then(|_| find_repair(&broken, placement, &made, mode));
        let Some((changes, route)) = found else { continue };
        let all = [&made[fix.changes.len()..], &changes].concat();
        if placements.iter().all(|own| broken_by(&all, &fix.fixed_route, own, mode).is_none()) {
            made.extend_from_slice(&changes);
            let role_placement = (*placement).clone();
            fix.repairs.push(ChainRepair { is_for_chain: true, changes, route, role_placement });
        }
    }
    let broken =
        working.iter().filter(|(route, placement)| broken_by(&made, route, placement, mode).is_some());
    fix.newly_broken_chains =
        broken.map(|(route, _)| route.client_and_service_names().map(str::to_owned).collect()).collect();
    fix.newly_broken_chains.dedup();
    let route = with_changes(&fix.fixed_route, &made[fix.changes.len()..]);
    fix.repairs.extend(keep_remoting(&route, placements[0], &fix.changes));
}

fn with_changes(route: &CallRoute, changes: &[RouteChange]) -> CallRoute {
    let mut changed = route.clone();
    changes.iter().for_each(|change| change.apply(&mut changed));
    changed
}

/// Returns a working chain with changes applied, if it then fails.
fn broken_by(
    changes: &[RouteChange],
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
) -> Option<CallRoute> {
    let changed =
        changes.iter().any(|change| change.affects_route(route)).then(|| with_changes(route, changes))?;
    (!follow_calls(&changed, placement, mode).verdict.is_success()).then_some(changed)
}

/// Gives a computer the `HTTP` SPNs with WinRM's port, if a fix registers those without a port for a service
/// account. Remoting asks for them, whether or not the estate lists it (`chains:C-41`).
fn keep_remoting(
    route: &CallRoute,
    placement: &RolePlacement,
    changes: &[RouteChange],
) -> Option<ChainRepair> {
    let mut added = Vec::new();
    for endpoint in (0..route.legs.len()).map(|hop| route.endpoint(hop, placement)) {
        let computer = endpoint.computer_account();
        for change in changes.iter().filter(|_| endpoint.service.service_type != ServiceType::WinRm) {
            let RouteChange::Account(owner, AccountChange::AddSpn(spn)) = change else { continue };
            let is_taken = SpnParts::parse(spn).is_some_and(|parts| {
                parts.class.eq_ignore_ascii_case("HTTP")
                    && parts.port_or_instance.is_none()
                    && parts.short_host().eq_ignore_ascii_case(short_host_name(endpoint.computer))
            });
            let with_port = format!("{spn}:{WINRM_PORT}");
            let is_free = route.spn_owners(&with_port).1.is_empty();
            let repair = RouteChange::Account(computer.clone(), AccountChange::AddSpn(with_port));
            if is_taken && is_free && !owner.eq_ignore_ascii_case(&computer) && !added.contains(&repair) {
                added.push(repair);
            }
        }
    }
    (!added.is_empty()).then(|| ChainRepair {
        is_for_chain: false,
        route: with_changes(route, &added),
        changes: added,
        role_placement: placement.clone(),
    })
}
