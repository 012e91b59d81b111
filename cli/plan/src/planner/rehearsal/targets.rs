//! Lists what a plan relies on when it takes a role to a node, so that the script can read it again.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::placement::possible_owners;
use callboard_sim::impact::readiness::{Objection, Readiness};
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use callboard_sim::model::resource::{Resource, ResourceKind, RestartAction};
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_sim::model::service::{agent_service_name, instance_of_engine_service};
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Volume};
use callboard_validator::words::names::{folded, same_name};

use super::coverage::{Coverage, Topic};
use crate::planner::services::{
    availability_group_name, engine_service_name, is_sql_instance, sql_instance_name,
};

/// A role on a node to which the plan, its rollback or a person may take it.
#[derive(Clone, PartialEq)]
pub(crate) struct Target {
    pub(crate) role: String,
    pub(crate) node: String,
    pub(crate) replica: Option<TargetReplica>,
    pub(crate) needs: Vec<Need>,
}

#[derive(Clone, PartialEq)]
pub(crate) struct TargetReplica {
    pub(crate) group: String,
    pub(crate) server: String,
}

/// Something that the target had in the rehearsal.
#[derive(Clone, PartialEq)]
pub(crate) enum Need {
    /// The cluster starts this service, so it need not run yet.
    Service {
        name: String,
        is_vital: bool,
    },
    /// The Agent of a stand-alone instance runs. Unless the estate lists it, it may run on no replica at all.
    Agent {
        service: String,
        is_listed: bool,
    },
    Folder {
        path: String,
        service: String,
    },
    Certificate {
        instance: String,
    },
    Disks {
        resource: String,
        disks: Vec<String>,
    },
    Adapter,
    PossibleOwner {
        resources: Vec<String>,
    },
    SsisConfiguration {
        resource: String,
        key: String,
    },
    SystemLogin,
    Endpoint,
    Connect,
    /// The plan decides on the objects that its estate lists. The script compares the others with the primary.
    ServerObjects {
        kind: ServerObjectKind,
        needed: Vec<String>,
        /// The objects that the group does not need, or whose difference on this target is known.
        approved: Vec<String>,
        /// The needed logins that have a wrong SID on another replica.
        with_right_sid: Vec<String>,
    },
}

impl Need {
    /// Returns false if the role itself would work without it.
    pub(crate) fn is_vital(&self) -> bool {
        match self {
            Need::Service { is_vital, .. } => *is_vital,
            Need::Agent { .. } | Need::Endpoint | Need::Connect => false,
            Need::Folder { .. }
            | Need::Certificate { .. }
            | Need::Disks { .. }
            | Need::Adapter
            | Need::PossibleOwner { .. }
            | Need::SsisConfiguration { .. }
            | Need::SystemLogin => true,
            // One job that does not run is less than a stopped Agent.
            Need::ServerObjects { kind, .. } => *kind != ServerObjectKind::Job,
        }
    }
}

/// Returns false for an Agent whose failure leaves the rest of its role alone.
pub(super) fn is_vital(resource: &Resource) -> bool {
    resource.kind != ResourceKind::SqlServerAgent || resource.restart_action == RestartAction::RestartNotify
}

impl Target {
    /// Like [`Target::of`], but `None` if the node has no replica of the role, or is not one of its possible owners.
    pub(crate) fn if_possible(cluster: &LiveCluster, role: &str, node: &str) -> Option<Target> {
        let estate = cluster.estate();
        let node_id = cluster.node(node).ok()?;
        let is_possible = match cluster.availability_group_in_role(role) {
            Some(view) => estate.replica_able_to_run_on(view.group, node_id).is_some(),
            None => possible_owners(estate, cluster.role(role).ok()?).contains(node_id),
        };
        is_possible.then(|| Target::of(cluster, role, node))?
    }

    /// `cluster` is the rehearsed state before the move. Its faults were approved with the plan, and are left out.
    pub(crate) fn of(cluster: &LiveCluster, role: &str, node: &str) -> Option<Target> {
        let estate = cluster.estate();
        let world = cluster.simulation().world();
        let id = cluster.role(role).ok()?;
        let node_id = cluster.node(node).ok()?;
        let approved = Readiness::of(estate, world, id, node_id).objections;
        let mut search = Search { cluster, role: id, node: node_id, approved, needs: Vec::new() };
        let members = estate.groups[id].resources.iter().copied();
        members.filter(|one| world.serving(estate, *one)).for_each(|one| search.add_resource(one));
        let listed = cluster.availability_group_in_role(role).and_then(|view| {
            let replica = estate.replica_able_to_run_on(view.group, node_id)?;
            search.add_replica(view, replica);
            let group = availability_group_name(view).to_owned();
            Some(TargetReplica { group, server: estate.replicas[replica].server_name.clone() })
        });
        let replica = listed.or_else(|| {
            let group = search.members().find(|one| one.is_availability_group())?;
            Some(TargetReplica { group: group.name.clone(), server: node.to_owned() })
        });
        Some(Target { role: role.to_owned(), node: node.to_owned(), replica, needs: search.needs })
    }
}

struct Search<'a> {
    cluster: &'a LiveCluster,
    role: GroupId,
    node: NodeId,
    approved: Vec<Objection>,
    needs: Vec<Need>,
}

impl<'a> Search<'a> {
    fn members(&self) -> impl Iterator<Item = &'a Resource> + use<'a> {
        let estate = self.cluster.estate();
        estate.groups[self.role].resources.iter().map(|id| &estate.resources[*id])
    }

    fn node_name(&self) -> &'a str {
        &self.cluster.estate().cluster.nodes[self.node].name
    }

    /// With a `subject`, only a flaw of that very service or folder counts as approved.
    fn add_unless_approved(&mut self, topic: Topic, subject: Option<&str>, need: Need) {
        let is_approved =
            self.approved.iter().filter(|one| Coverage::of(one) == Coverage::Read(topic)).any(|one| {
                subject.is_none_or(|name| one.flaw().is_some_and(|flaw| is_same_subject(&flaw.subject, name)))
            });
        if !is_approved && !self.needs.contains(&need) {
            self.needs.push(need);
        }
    }

    fn add_service(&mut self, name: &str, resource: &Resource) {
        let need = Need::Service { name: name.to_owned(), is_vital: is_vital(resource) };
        self.add_unless_approved(Topic::Service, Some(name), need);
    }

    fn instance(&self) -> Option<String> {
        let sql = self.members().find(|one| is_sql_instance(one))?;
        let ResourceKind::SqlServer { instance_name, .. } = &sql.kind else { return None };
        Some(sql_instance_name(self.cluster, &sql.name).unwrap_or_else(|| instance_name.to_uppercase()))
    }

    fn add_resource(&mut self, id: ResourceId) {
        let resource = &self.cluster.estate().resources[id];
        match &resource.kind {
            ResourceKind::SqlServer { .. } => self.add_clustered_instance(resource),
            ResourceKind::SqlServerAgent => {
                if let Some(instance) = self.instance() {
                    self.add_service(&agent_service_name(&instance), resource);
                }
            }
            ResourceKind::GenericService { service_name, .. } => {
                if !service_name.is_empty() && !self.approved.contains(&Objection::NoService(id)) {
                    self.add_service(service_name, resource);
                }
                if self.cluster.estate().intended_config(id).is_some() {
                    self.add_ssis(resource);
                }
            }
            ResourceKind::IpAddress { .. } => self.add_unless_approved(Topic::Adapter, None, Need::Adapter),
            ResourceKind::PhysicalDisk
            | ResourceKind::NetworkName { .. }
            | ResourceKind::AvailabilityGroup
            | ResourceKind::Other => {}
        }
    }

    fn add_clustered_instance(&mut self, resource: &Resource) {
        let Some(instance) = self.instance() else { return };
        let description = self.cluster.description();
        let service = engine_service_name(&instance);
        self.add_service(&service, resource);
        let disks = Vec::from_iter(self.members().filter(|one| one.is_disk()).map(|one| &one.name));
        // A folder that looks local may be on a disk whose letters were not read, which a passive node cannot see.
        let are_volumes_known = resource.checked_on.folders.contains(self.node)
            || disks.iter().all(|disk| !description.mount_points(disk).is_empty());
        for path in description.text_values(&resource.name, Key::TempdbFolders) {
            let is_local = matches!(self.cluster.volume_of(self.node_name(), &path), Ok(Volume::Local(_)));
            if are_volumes_known && is_local && !path.starts_with('\\') {
                let need = Need::Folder { path: path.clone(), service: service.clone() };
                self.add_unless_approved(Topic::Folder, Some(&path), need);
            }
        }
        self.add_unless_approved(Topic::Certificate, None, Need::Certificate { instance });
        let providers = description.dependencies(&resource.name).into_iter().flatten();
        let required =
            Vec::from_iter(providers.filter(|name| disks.iter().any(|disk| same_name(disk, name))));
        if !required.is_empty() && !description.is_marked_unknown(&resource.name, Key::DependsOn) {
            self.needs.push(Need::Disks { resource: resource.name.clone(), disks: required });
        }
    }

    fn add_ssis(&mut self, resource: &Resource) {
        let cluster = self.cluster;
        let Some(owner) = cluster.owner(&cluster.estate().groups[self.role].name) else { return };
        for on_owner in cluster.settings_of(Kind::Node, owner) {
            let Setting::RegistryValue { key, name, .. } = &on_owner else { continue };
            if !name.is_empty() || !folded(key).ends_with(&folded("ServiceConfigFile")) {
                continue;
            }
            let node = self.node_name().to_owned();
            let on_target = Setting::RegistryValue { node, key: key.clone(), name: String::new() };
            let checkpoint = Setting::Checkpoint { resource: resource.name.clone(), key: key.clone() };
            if cluster.read(&checkpoint) == Value::PRESENT
                || cluster.read(&on_target).is_equivalent_to(&cluster.read(&on_owner))
            {
                self.needs
                    .push(Need::SsisConfiguration { resource: resource.name.clone(), key: key.clone() });
            }
        }
    }

    fn add_replica(&mut self, view: AvailabilityGroupView<'_>, id: ReplicaId) {
        let estate = view.estate;
        if let ReplicaInstance::StandAlone(engine) = estate.replicas[id].instance
            && let Some(instance) = instance_of_engine_service(&estate.services[engine].name)
        {
            self.add_agent(agent_service_name(instance));
        }
        // The cluster refuses any other move to a node that is no possible owner. SQL Server does not ask.
        let members = estate.groups[self.role].resources.iter().copied();
        let listener = members.filter(|one| *one != view.group.resource && !estate.is_alternative(*one));
        let resources = Vec::from_iter(listener.map(|one| estate.resources[one].name.clone()));
        if !resources.is_empty() {
            self.add_unless_approved(Topic::PossibleOwners, None, Need::PossibleOwner { resources });
        }
        if estate.replicas[id].missing_permissions.as_ref().is_none_or(Vec::is_empty) {
            self.needs.push(Need::SystemLogin);
        }
        self.add_unless_approved(Topic::Endpoint, None, Need::Endpoint);
        self.add_unless_approved(Topic::Connect, None, Need::Connect);
        for kind in view.group.kinds_left_behind() {
            self.add_server_objects(view, id, kind);
        }
    }

    fn add_server_objects(&mut self, view: AvailabilityGroupView<'_>, id: ReplicaId, kind: ServerObjectKind) {
        let mut needed = Vec::new();
        let mut approved = Vec::new();
        let mut with_right_sid = Vec::new();
        for object in view.group.server_objects.iter().filter(|one| one.kind == kind) {
            if object.difference_on(id).is_some() || !(object.is_needed || object.is_need_unknown) {
                approved.push(object.name.clone());
            } else if object.is_needed {
                needed.push(object.name.clone());
                let differs_elsewhere = object.differences.iter().any(|(_, one)| *one == Difference::Differs);
                if kind == ServerObjectKind::Login && differs_elsewhere {
                    with_right_sid.push(object.name.clone());
                }
            }
        }

        // SQL Server shows which logins and jobs a group uses. Of the other kinds only the estate knows that.
        if !needed.is_empty() || matches!(kind, ServerObjectKind::Login | ServerObjectKind::Job) {
            self.needs.push(Need::ServerObjects { kind, needed, approved, with_right_sid });
        }
    }

    fn add_agent(&mut self, service: String) {
        let start_type = Setting::StartType { node: self.node_name().to_owned(), service: service.clone() };
        let is_listed = self.cluster.service(self.node_name(), &service).is_ok();
        if !is_listed || same_name(&self.cluster.read(&start_type).to_string(), "Automatic") {
            self.add_unless_approved(Topic::Agent, None, Need::Agent { service, is_listed });
        }
    }
}

fn is_same_subject(one: &str, other: &str) -> bool {
    same_name(one.trim_end_matches('\\'), other.trim_end_matches('\\'))
}
