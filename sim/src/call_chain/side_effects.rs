//! The effects of a fix on the other chains: those that it would make worse, and the changes that repair them.

use super::change::RouteChange;
use super::follow::follow_calls;
use super::hazards;
use super::repair::{Bystander, CallChainFix, find_repair};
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
    /// Whether what they are for works today. If not, the fix alone would make it fail earlier, and they cure it.
    pub works_today: bool,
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
    bystanders: &[Bystander<'_>],
    mode: KdcMode,
) {
    let (mut made, mut attempts) = (fix.changes.clone(), 0..MAX_REPAIRS);
    for other in bystanders {
        let Some(broken) = worsened_by(&made, other, mode) else { continue };
        let placement = other.placement;
        let found = attempts.next().and_then(|_| find_repair(&broken, placement, &made, mode));
        let Some((changes, route)) = found else { continue };
        let own = with_changes(&fix.fixed_route, &[&made[fix.changes.len()..], &changes].concat());
        let hazards = hazards::find(&broken, &route, placement, &changes);
        let keeps_fix = placements.iter().all(|owners| follow_calls(&own, owners, mode).verdict.is_success());
        if keeps_fix && hazards.iter().all(|hazard| hazard.needed_fact().is_none()) {
            made.extend_from_slice(&changes);
            fix.hazards.extend(hazards);
            let role_placement = placement.clone();
            fix.repairs.push(ChainRepair {
                is_for_chain: true,
                works_today: other.outcome.verdict.is_success(),
                changes,
                route,
                role_placement,
            });
        }
    }
    let broken = bystanders.iter().filter(|other| worsened_by(&made, other, mode).is_some());
    fix.newly_broken_chains =
        broken.map(|other| other.route.client_and_service_names().map(str::to_owned).collect()).collect();
    fix.newly_broken_chains.dedup();
    let route = with_changes(&fix.fixed_route, &made[fix.changes.len()..]);
    fix.repairs.extend(keep_remoting(&route, placements[0], &fix.changes));
}

fn with_changes(route: &CallRoute, changes: &[RouteChange]) -> CallRoute {
    let mut changed = route.clone();
    changes.iter().for_each(|change| change.apply(&mut changed));
    changed
}

/// Returns a chain with changes applied, if it is then worse off.
fn worsened_by(changes: &[RouteChange], other: &Bystander<'_>, mode: KdcMode) -> Option<CallRoute> {
    if !changes.iter().any(|change| change.affects_route(other.route)) {
        return None;
    }
    let changed = with_changes(other.route, changes);
    follow_calls(&changed, other.placement, mode).is_worse_than(&other.outcome).then_some(changed)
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
        works_today: true,
        route: with_changes(route, &added),
        changes: added,
        role_placement: placement.clone(),
    })
}
