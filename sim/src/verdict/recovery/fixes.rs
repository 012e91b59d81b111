//! Makes a fix in the middle of a run, as a `set` step. A recovery tries that before anything that can lose data.

use crate::impact::fix::{Fix, Repair};
use crate::model::availability_group::{ReplicaInstance, SystemPermission};
use crate::model::estate::Estate;
use crate::model::flaw::{Flaw, FlawKind, Holder};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::service::StartType;

/// The `set` step that makes a fix.
pub struct Assignment<'a> {
    /// The instance, service or account; `None` for a resource.
    pub target: Option<&'a str>,
    /// The node of a service.
    pub node: Option<&'a str>,
    pub(super) key: &'static str,
    pub(super) value: String,
}

impl Fix {
    /// Returns `None` for a fix that cannot be part of a run, such as an installation.
    pub fn assignment<'a>(&'a self, estate: &'a Estate) -> Option<Assignment<'a>> {
        let name = |node: NodeId| estate.cluster.nodes[node].name.as_str();
        let list = |items: Vec<&str>| format!("{items:?}");
        let (target, node, key, value) = match self {
            Fix::Repair(Repair::GrantSystem { server, .. }) => {
                let all = SystemPermission::NAMED.iter().map(|(name, _)| *name);
                (Some(server), None, "granted-to-system", list(all.collect()))
            }
            Fix::Repair(Repair::CreateFolder { node, service, .. }) => {
                (Some(service), Some(node.as_str()), "missing-folders", list(Vec::new()))
            }
            Fix::AllowOwner(resource, node) => {
                let owners = estate.resources[*resource].possible_owners.union(NodeSet::of(*node));
                (None, None, "possible-owners", list(owners.iter().map(name).collect()))
            }
            Fix::StartType(node, service, value @ StartType::Manual) => {
                (Some(service), Some(name(*node)), "start-type", value.name().to_owned())
            }
            Fix::RemoveFlaw(_, flaw) => match flaw.kind.sound_value()? {
                (Holder::Account, key, value) => (Some(&flaw.subject), None, key, value.to_owned()),
                (Holder::Service, key, value) => {
                    (flaw.service.as_ref(), Some(name(flaw.node)), key, value.to_owned())
                }
            },
            _ => return None,
        };
        Some(Assignment { target: target.map(String::as_str), node, key, value })
    }

    /// Changes the model as its [`Assignment`] would, for a role that is to run on `node`.
    pub(super) fn assign(&self, estate: &mut Estate, node: NodeId) {
        let is_named = |flaw: &Flaw, kind, subject: &str| {
            flaw.kind == kind && flaw.subject.eq_ignore_ascii_case(subject)
        };
        match self {
            Fix::Repair(Repair::GrantSystem { server, .. }) => {
                for replica in
                    estate.replicas.iter_mut().filter(|one| one.server_name.eq_ignore_ascii_case(server))
                {
                    replica.missing_permissions = Some(Vec::new());
                }
            }
            Fix::Repair(Repair::CreateFolder { service, path, .. }) => remove_flaws(estate, |flaw| {
                flaw.node == node
                    && flaw.service.as_ref() == Some(service)
                    && is_named(flaw, FlawKind::TempdbFolderMissing, path)
            }),
            Fix::AllowOwner(resource, _) => {
                estate.resources[*resource].possible_owners.insert(node);
                // SQL Server lets a group follow its failover cluster instance.
                let hosted = estate.replicas.pairs().filter(|(id, replica)| {
                    matches!(replica.instance, ReplicaInstance::Clustered(_))
                        && estate.replica_nodes(*id).contains(node)
                });
                for group in Vec::from_iter(hosted.map(|(_, replica)| replica.availability_group)) {
                    estate.resources[group].possible_owners.insert(node);
                }
            }
            Fix::StartType(_, name, _) => {
                for service in estate
                    .services
                    .iter_mut()
                    .filter(|one| one.node == node && one.name.eq_ignore_ascii_case(name))
                {
                    service.start_type = StartType::Manual;
                }
                remove_flaws(estate, |flaw| {
                    flaw.node == node && is_named(flaw, FlawKind::ServiceDisabled, name)
                });
            }
            Fix::RemoveFlaw(_, fixed) if matches!(fixed.kind.sound_value(), Some((Holder::Account, ..))) => {
                remove_flaws(estate, |flaw| is_named(flaw, fixed.kind, &fixed.subject));
            }
            Fix::RemoveFlaw(_, fixed) => remove_flaws(estate, |flaw| flaw == fixed),
            _ => unreachable!("only a fix with an assignment is made in a run"),
        }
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
