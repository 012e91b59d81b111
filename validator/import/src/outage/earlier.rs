//! Takes from the facts of earlier exports the states that an outage has made worthless.
//!
//! A state that says "all is well" goes. One that says "failed", "offline" or "paused" stays, until an export shows
//! otherwise.

use std::collections::BTreeSet;

use callboard_check::document::keys::Key;
use callboard_check::words::names::folded;
use callboard_check::words::resource_types::ResourceType;

use super::sighting::Subject;
use super::{Present, WAS_READY_PROPERTY};
use crate::estate::resource_type_of;
use crate::inventory::{Fact, FactValue, InventoryObject};
use crate::record::ObjectKind;
use crate::replica_states::{self, is_resolving};
use crate::replicas::PRIMARY_REPLICA_PROPERTY;

/// The facts of a replica that say how far it is.
pub(super) const SYNCHRONIZATION_FACTS: [&str; 8] = [
    "synchronization-state",
    "estimated-data-loss",
    "moving-state",
    "stalled-databases",
    WAS_READY_PROPERTY,
    replica_states::MOVING_LAG,
    replica_states::COMMIT_LAG_PROPERTY,
    replica_states::MEASURED_COMMIT_PROPERTY,
];

impl Present {
    pub(crate) fn forget_outdated_states(&self, earlier: &mut [InventoryObject]) {
        let roles = self.roles_hit(earlier);
        // During an outage, other groups have moved too.
        let has_moved =
            |name: &str| self.0.shows_outage() && self.0.well.contains(&Subject::Group(folded(name)));
        let groups = earlier.iter().filter(|one| one.kind == ObjectKind::Resource && has_moved(one.name()));
        let moved_roles = BTreeSet::from_iter(groups.filter_map(|one| one.text_fact("group")).map(folded));
        let is_role_hit = |name: &str| self.lacks_quorum() || roles.contains(&folded(name));
        let is_group_hit =
            |name: &str| is_role_hit(name) || self.0.broken.contains(&Subject::Group(folded(name)));

        for object in earlier {
            match object.kind {
                ObjectKind::Group if is_role_hit(object.name()) => forget(object, &["owner-node", "State"]),
                ObjectKind::Group if moved_roles.contains(&folded(object.name())) => {
                    forget(object, &["owner-node"]);
                }
                ObjectKind::Resource if object.text_fact("group").is_some_and(is_role_hit) => {
                    forget_online(object);
                }
                ObjectKind::ListenerAddress if is_group_hit(object.parent_name()) => {
                    forget(object, &["State"]);
                }
                ObjectKind::AvailabilityGroup if is_group_hit(object.name()) => {
                    forget(object, &[PRIMARY_REPLICA_PROPERTY]);
                }
                // A RESOLVING replica was read during the outage.
                ObjectKind::Replica if is_group_hit(object.parent_name()) && !is_resolving(object) => {
                    forget(object, &SYNCHRONIZATION_FACTS);
                }
                ObjectKind::Instance
                    if self.lacks_quorum() || self.is_down(object.text_fact("OwnerNode")) =>
                {
                    forget(object, &["OwnerNode"]);
                }
                ObjectKind::Node if self.lacks_quorum() => forget(object, &["DynamicWeight"]),
                ObjectKind::Cluster if self.lacks_quorum() => {
                    forget(object, &["WitnessDynamicWeight", Key::FixQuorum.name()]);
                }
                _ => {}
            }
        }
    }

    fn is_down(&self, node: Option<&str>) -> bool {
        self.0.has_quorum && node.is_some_and(|name| self.0.broken.contains(&Subject::Node(folded(name))))
    }

    /// Returns the folded names of the roles that ran on a node which is down, or whose group has no primary.
    fn roles_hit(&self, earlier: &[InventoryObject]) -> BTreeSet<String> {
        let role_of = |object: &InventoryObject| match object.kind {
            ObjectKind::Group if self.is_down(object.text_fact("owner-node")) => Some(folded(object.name())),
            ObjectKind::Resource
                if resource_type_of(object) == Some(ResourceType::AvailabilityGroup)
                    && object.text_fact("State") == Some("Online")
                    && self.0.broken.contains(&Subject::Group(folded(object.name()))) =>
            {
                object.text_fact("group").map(folded)
            }
            _ => None,
        };
        earlier.iter().filter_map(role_of).collect()
    }
}

fn forget(object: &mut InventoryObject, keys: &[&str]) {
    object.facts.retain(|key, _| !keys.contains(&key.as_str()));
}

/// A resource that was online is meant to be.
fn forget_online(resource: &mut InventoryObject) {
    if resource.text_fact("State") == Some("Online")
        && let Some(state) = resource.facts.remove("State")
    {
        resource
            .facts
            .entry("persistent-state".to_owned())
            .or_insert(Fact { value: FactValue::Number(1), ..state });
    }
}
