//! The fixes that let a replica with all the data take over. They are tried before anything that can lose data.

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::fitness::Unfitness;
use crate::model::availability_group::SystemPermission;
use crate::model::effect::SettingSideEffects;
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, NodeId, ReplicaId, ResourceId};
use crate::model::verb::{Action, Setting, SettingTarget};

/// A change of one setting that removes an [`Unfitness`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetFix {
    /// Grants `NT AUTHORITY\SYSTEM` its permissions on the instance of a replica, which runs on this node.
    GrantPermissions(ReplicaId, NodeId),
    /// Adds a node to the possible owners of a resource.
    AllowOwner(ResourceId, NodeId),
}

impl TargetFix {
    /// Returns the next fix for a partner of a group, if a setting can make one fit.
    pub(super) fn find(view: AvailabilityGroupView<'_>) -> Option<TargetFix> {
        view.unfit_partners().into_iter().find_map(|(replica, why)| {
            let node = view.replica_node(replica);
            match why {
                Unfitness::NoPermissions => Some(TargetFix::GrantPermissions(replica, node)),
                Unfitness::NotPossibleOwner(name) => {
                    Some(TargetFix::AllowOwner(view.estate.resources.find(|one| one.name == name)?, node))
                }
                // Somebody must choose the address.
                Unfitness::NoListenerAddress => None,
            }
        })
    }

    pub(super) fn apply(self, estate: &mut Estate) {
        match self {
            TargetFix::GrantPermissions(replica, _) => {
                let instance = estate.replicas[replica].instance;
                for replica in estate.replicas.iter_mut().filter(|one| one.instance == instance) {
                    replica.missing_permissions = Some(Vec::new());
                }
            }
            TargetFix::AllowOwner(resource, node) => {
                estate.resources[resource].possible_owners.insert(node);
            }
        }
    }

    /// Returns the `set` step that leads from one version of the estate to the `fixed` one.
    pub(super) fn to_action(self, fixed: &Estate, versions: (EstateId, EstateId)) -> Action {
        let (of, property, items): (_, _, Vec<&str>) = match self {
            TargetFix::GrantPermissions(_, node) => {
                let names = SystemPermission::NAMED.iter().map(|(name, _)| *name);
                (SettingTarget::Node(node), "granted-to-system", names.collect())
            }
            TargetFix::AllowOwner(resource, _) => {
                let owners = fixed.resources[resource].possible_owners.iter();
                let names = owners.map(|node| fixed.cluster.nodes[node].name.as_str());
                (SettingTarget::Resource(resource), "possible-owners", names.collect())
            }
        };
        Action::Set(Setting {
            of,
            property: property.to_owned(),
            value: format!("{items:?}"),
            next: vec![versions],
            side_effects: SettingSideEffects::default(),
        })
    }
}
