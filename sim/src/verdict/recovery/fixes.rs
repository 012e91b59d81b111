//! The table of the fixes that let a node take a role over. `report` offers them before a failure, and a recovery
//! tries them before anything that can lose data.

use crate::decisions::availability::fitness::Unfitness;
use crate::impact::readiness::Objection;
use crate::model::availability_group::{ReplicaInstance, SystemPermission};
use crate::model::effect::SettingSideEffects;
use crate::model::estate::Estate;
use crate::model::flaw::{Flaw, FlawKind};
use crate::model::ids::{EstateId, NodeId, ReplicaId, ResourceId, ServiceId};
use crate::model::service::StartType;
use crate::model::verb::{Action, Setting, SettingTarget};

/// A change of one fact that removes an [`Objection`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TargetFix {
    /// Grants `NT AUTHORITY\SYSTEM` its permissions on the instance of a replica, which runs on this node.
    GrantPermissions(ReplicaId, NodeId),
    /// Adds a node to the possible owners of a resource.
    AllowOwner(ResourceId, NodeId),
    /// Sets the startup type of a disabled service to Manual.
    EnableService(ServiceId),
    /// Does what the row of the flaw says.
    RemoveFlaw(ResourceId, Flaw),
}

/// The keys of an account whose values remove a flaw.
const ACCOUNT_FIXES: [(FlawKind, &str, &str); 6] = [
    (FlawKind::NameCannotStart, "exists", "true"),
    (FlawKind::AccountDeleted, "exists", "true"),
    (FlawKind::AccountDisabled, "user-account-control", "[]"),
    (FlawKind::AccountLockedOut, "locked-out", "false"),
    (FlawKind::AccountExpired, "expired", "false"),
    (FlawKind::PasswordExpired, "password-expired", "false"),
];

/// The keys of a service on one node whose values remove a flaw.
const SERVICE_FIXES: [(FlawKind, &str, &str); 3] = [
    (FlawKind::TempdbFolderMissing, "missing-folders", "[]"),
    (FlawKind::CertificateMissing, "certificate", "present"),
    (FlawKind::PrivateKeyMissing, "certificate", "present"),
];

/// Returns whether a flaw is one of an account, which all nodes share.
pub fn is_of_account(flaw: &Flaw) -> bool {
    ACCOUNT_FIXES.iter().any(|(kind, ..)| *kind == flaw.kind)
}

fn key_and_value(flaw: &Flaw) -> Option<(&'static str, &'static str)> {
    let (_, key, value) = ACCOUNT_FIXES.into_iter().chain(SERVICE_FIXES).find(|row| row.0 == flaw.kind)?;
    Some((key, value))
}

impl TargetFix {
    /// Returns the fix of an objection to a node; `None` if it needs a choice, such as that of an address.
    pub fn of(estate: &Estate, objection: &Objection, node: NodeId) -> Option<TargetFix> {
        if let Objection::Flaw(_, flaw) | Objection::NoRestart(flaw) = objection {
            return if flaw.kind == FlawKind::ServiceDisabled {
                let service = estate
                    .services
                    .find(|one| one.node == node && one.name.eq_ignore_ascii_case(&flaw.subject));
                service.map(TargetFix::EnableService)
            } else {
                let resource = if let Objection::Flaw(resource, _) = objection {
                    *resource
                } else {
                    estate.resources.find(|one| one.flaws.contains(flaw))?
                };
                Some(TargetFix::RemoveFlaw(resource, flaw.clone()))
            };
        }
        if let Objection::NoService(resource) = objection {
            return estate.service_of(*resource, node).map(TargetFix::EnableService);
        }
        let Objection::Unfit(replica, why) = objection else { return None };
        match why {
            Unfitness::NoPermissions => Some(TargetFix::GrantPermissions(*replica, node)),
            Unfitness::NotPossibleOwner(name) => {
                Some(TargetFix::AllowOwner(estate.resources.find(|one| one.name == *name)?, node))
            }
            Unfitness::NoListenerAddress => None,
        }
    }

    /// Returns whether a `set` step makes the fix. Others, such as an installation, can't be part of a simulated run.
    pub fn is_settable(&self) -> bool {
        !matches!(self, TargetFix::RemoveFlaw(_, flaw) if key_and_value(flaw).is_none())
    }

    pub(super) fn apply(&self, estate: &mut Estate) {
        match self {
            TargetFix::GrantPermissions(replica, _) => {
                let instance = estate.replicas[*replica].instance;
                for replica in estate.replicas.iter_mut().filter(|one| one.instance == instance) {
                    replica.missing_permissions = Some(Vec::new());
                }
            }
            TargetFix::AllowOwner(resource, node) => {
                estate.resources[*resource].possible_owners.insert(*node);
                // SQL Server lets a group follow its failover cluster instance.
                let hosted = estate.replicas.pairs().filter(|(id, replica)| {
                    matches!(replica.instance, ReplicaInstance::Clustered(_))
                        && estate.replica_nodes(*id).contains(*node)
                });
                for group in Vec::from_iter(hosted.map(|(_, replica)| replica.availability_group)) {
                    estate.resources[group].possible_owners.insert(*node);
                }
            }
            TargetFix::EnableService(id) => {
                let service = &mut estate.services[*id];
                service.start_type = StartType::Manual;
                let (node, name) = (service.node, service.name.clone());
                remove_flaws(estate, |flaw| {
                    (flaw.kind, flaw.node) == (FlawKind::ServiceDisabled, node)
                        && flaw.subject.eq_ignore_ascii_case(&name)
                });
            }
            TargetFix::RemoveFlaw(_, fixed) if is_of_account(fixed) => {
                remove_flaws(estate, |flaw| flaw.kind == fixed.kind && flaw.subject == fixed.subject);
            }
            TargetFix::RemoveFlaw(_, fixed) => remove_flaws(estate, |flaw| flaw == fixed),
        }
    }

    /// Returns the `set` step that leads from one version of the estate to the `fixed` one.
    pub(super) fn to_action(&self, fixed: &Estate, versions: (EstateId, EstateId)) -> Option<Action> {
        let list = |items: Vec<&str>| format!("{items:?}");
        let (of, property, value) = match self {
            TargetFix::GrantPermissions(_, node) => {
                let names = SystemPermission::NAMED.iter().map(|(name, _)| *name);
                (SettingTarget::Node(*node), "granted-to-system", list(names.collect()))
            }
            TargetFix::AllowOwner(resource, _) => {
                let owners = fixed.resources[*resource].possible_owners.iter();
                let names = owners.map(|node| fixed.cluster.nodes[node].name.as_str());
                (SettingTarget::Resource(*resource), "possible-owners", list(names.collect()))
            }
            TargetFix::EnableService(service) => {
                (SettingTarget::Node(fixed.services[*service].node), "start-type", "Manual".to_owned())
            }
            TargetFix::RemoveFlaw(_, flaw) => {
                let (key, value) = key_and_value(flaw)?;
                (SettingTarget::Node(flaw.node), key, value.to_owned())
            }
        };
        Some(Action::Set(Setting {
            of,
            property: property.to_owned(),
            value,
            next: vec![versions],
            side_effects: SettingSideEffects::default(),
        }))
    }
}

fn remove_flaws(estate: &mut Estate, is_fixed: impl Fn(&Flaw) -> bool) {
    estate.resources.iter_mut().for_each(|resource| resource.flaws.retain(|flaw| !is_fixed(flaw)));
    for service in estate.services.iter_mut().filter(|service| service.start_blocker.is_some()) {
        let mut flaws = estate.resources.iter().flat_map(|resource| &resource.flaws);
        let next = flaws.find(|flaw| {
            flaw.kind.stops_start()
                && flaw.node == service.node
                && flaw.service.as_ref() == Some(&service.name)
        });
        service.start_blocker = next.map(|flaw| flaw.kind);
    }
}
