//! Brings a whole group online, or takes it offline (`wsfc:W-GRP-04`).

use super::anti_affinity;
use crate::engine::context::StepContext;
use crate::engine::resources::{offline, online};
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// Starts every resource of the group that is meant to be online, unless anti-affinity forbids it on this
/// node.
pub(crate) fn attempt_group_online(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    let resources = &cx.estate.groups[group].resources;
    if !resources.iter().any(|resource| online::may_resource_start(cx, *resource)) {
        return;
    }
    if anti_affinity::anti_affinity_forbids_start(cx, group) {
        return anti_affinity::keep_offline_on_owner(cx, group);
    }
    let owner = cx.world.groups[group].owner;
    cx.record(Some(owner), RecordKind::OnlineAttempted { group }, Reason::GroupAttempt);
    online::start_group_resources(cx, group, reason);
}

/// Takes every resource of the group offline, dependents first.
pub(crate) fn attempt_group_offline(cx: &mut StepContext<'_>, group: GroupId, reason: Reason) {
    let runs = |resource: &ResourceId| cx.world.resources[*resource].state != ResourceState::Offline;
    if cx.estate.groups[group].resources.iter().any(runs) {
        let owner = cx.world.groups[group].owner;
        cx.record(Some(owner), RecordKind::OfflineAttempted { group }, Reason::GroupAttempt);
    }
    offline::take_group_offline(cx, group, reason);
}
