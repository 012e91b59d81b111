//! Finds the groups that the replacement of a login, job or other object would harm. Such an object belongs to an
//! instance, so the one that is wrong for one group can be right for another.

use super::Gap;
use super::cause::same_name;
use super::fix::is_primary;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::server_object::{Cost, Difference, ServerObjectKind};

/// A group for which an object is right as it is.
pub struct OtherUser {
    pub group: ResourceId,
    /// False if the estate does not show whether the group uses the object.
    pub is_certain: bool,
}

pub fn other_users(estate: &Estate, gap: &Gap) -> Vec<OtherUser> {
    let user = |group: &AvailabilityGroup| {
        let replica_on = |server: &str| {
            group.replicas.iter().copied().find(|id| same_name(&estate.replicas[*id].server_name, server))
        };
        let target =
            replica_on(&gap.replica).filter(|_| group.kinds_left_behind().any(|kind| kind == gap.kind))?;
        let object =
            group.server_objects.iter().find(|one| one.kind == gap.kind && same_name(&one.name, &gap.name));
        let is_right_on =
            |id| object.and_then(|one| one.difference_on(id)).is_none_or(|own| own == Difference::Disabled);
        let is_copy_right = gap.source.as_deref().and_then(replica_on).is_some_and(is_right_on);
        // An estate does not list what is the same on all replicas of a group, needed or not.
        let may_be_needed = object.is_none_or(|one| one.is_needed || one.is_need_unknown);
        (is_right_on(target) && !is_copy_right && may_be_needed)
            .then(|| OtherUser { group: group.resource, is_certain: object.is_some_and(|one| one.is_needed) })
    };
    if gap.difference == Difference::Differs {
        estate.availability_groups.iter().filter_map(user).collect()
    } else {
        Vec::new()
    }
}

/// The gaps that keep a group from working on a replica.
pub struct Gaps {
    /// Those that can be closed without harm, followed by those that this leaves on a primary.
    pub harmless: Vec<Gap>,
    /// Those whose object another group may use as it is.
    pub shared: Vec<Gap>,
}

impl Gaps {
    pub fn of(estate: &Estate, replica: ReplicaId) -> Gaps {
        let all = Gap::find(estate, replica, Cost::NotWorking).into_iter();
        let (mut harmless, shared): (Vec<_>, _) = all.partition(|gap| other_users(estate, gap).is_empty());

        // A job is copied disabled. On the primary, it must run at once.
        if is_primary(estate, replica) {
            let copied =
                harmless.iter().filter(|gap| gap.kind == ServerObjectKind::Job && gap.cdc_job().is_none());
            let disabled = copied.map(|job| Gap { difference: Difference::Disabled, ..job.clone() });
            harmless.extend(Vec::from_iter(disabled));
        }
        Gaps { harmless, shared }
    }
}
