//! Finds the databases, replicas, listeners, groups and roles that have gone between two times.
//!
//! The rule: what has gone is not fixed, and what was not read has not gone. For example, Stock was suspended last
//! week. Today its group lists only Orders, so Stock has gone. If the group listed no databases, it would be unread.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::AvailabilityGroup;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::unknown::UnknownFact;
use callboard_validator::words::names::{folded, same_name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The kind of an object whose removal is reported. `role` is any role without an availability group.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
enum ClusterObjectKind {
    Role,
    AvailabilityGroup,
    Replica,
    Listener,
    Database,
}

/// An object whose removal is reported.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct ClusterObject {
    kind: ClusterObjectKind,
    /// The name of the object. It is empty for a listener whose DNS name was not read.
    pub name: String,
    /// The availability group of a replica, listener or database.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub group: String,
}

impl ClusterObject {
    /// Lists the objects that the causes about replicas prove, for a report that did not store its objects.
    pub fn named_by(causes: impl Iterator<Item = CauseId>) -> Vec<ClusterObject> {
        let mut all = Inventory::default();
        for id in causes
            .filter(|id| matches!(id.kind, CauseKind::NotSynchronizing | CauseKind::Lag | CauseKind::Redo))
        {
            all.add(ClusterObjectKind::AvailabilityGroup, "", &id.object);
            all.add(ClusterObjectKind::Replica, &id.object, &id.server);
            if !id.item.is_empty() {
                all.add(ClusterObjectKind::Database, &id.object, &id.item);
            }
        }
        all.objects
    }

    pub fn noun(&self) -> &'static str {
        match self.kind {
            ClusterObjectKind::Role => "role",
            ClusterObjectKind::AvailabilityGroup => "availability group",
            ClusterObjectKind::Replica => "replica",
            ClusterObjectKind::Listener => "listener",
            ClusterObjectKind::Database => "database",
        }
    }
}

/// What a later time shows of an object that it does not have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    Gone,
    NotRead,
}

/// The objects of a cluster at one time. By default, nothing was read. All sets have folded names.
#[derive(Default)]
pub struct Inventory {
    pub objects: Vec<ClusterObject>,
    /// The kind, group and name of each object.
    keys: BTreeSet<(ClusterObjectKind, String, String)>,
    /// The kinds that were listed in full, each with its group.
    complete: BTreeSet<(ClusterObjectKind, String)>,
    /// The instances that have listed their groups.
    queried: BTreeSet<String>,
    /// All instances of the cluster that host a replica, read or not. It is empty if no result lists them.
    pub hosts: BTreeSet<String>,
    roles_and_resources: BTreeSet<String>,
}

impl Inventory {
    pub fn of(estate: &Estate) -> Inventory {
        let mut all = Inventory::default();
        for role in estate.groups.iter().filter(|role| !role.core && !role.is_available_storage) {
            match role
                .resources
                .iter()
                .map(|id| &estate.resources[*id])
                .find(|one| one.is_availability_group())
            {
                Some(group) => all.add(ClusterObjectKind::AvailabilityGroup, "", &group.name),
                None => all.add(ClusterObjectKind::Role, "", &role.name),
            }
        }
        for group in &estate.availability_groups {
            all.add_members(estate, group);
        }
        let names =
            estate.groups.iter().map(|one| &one.name).chain(estate.resources.iter().map(|one| &one.name));
        all.roles_and_resources = names.map(|name| folded(name)).collect();

        let is_known = |key| !estate.unknown.contains(&UnknownFact { of: Object::Cluster, key });
        if !estate.has_only_availability_groups && is_known("group") && is_known("resource") {
            all.complete.extend(
                [ClusterObjectKind::Role, ClusterObjectKind::AvailabilityGroup]
                    .map(|kind| (kind, String::new())),
            );
        }
        // A file that was cut short or refused may have lost any row.
        if estate.import_warnings.iter().any(|warning| warning.could_decide && warning.state.is_none()) {
            all.complete.clear();
            all.queried.clear();
        }
        all
    }

    fn add(&mut self, kind: ClusterObjectKind, group: &str, name: &str) {
        if self.keys.insert((kind, folded(group), folded(name))) {
            self.objects.push(ClusterObject { kind, name: name.to_owned(), group: group.to_owned() });
        }
    }

    fn add_members(&mut self, estate: &Estate, group: &AvailabilityGroup) {
        use ClusterObjectKind::{Database, Listener, Replica};
        let resource = &estate.resources[group.resource];
        let name = &resource.name;

        for replica in group.replicas.iter().map(|id| &estate.replicas[*id]) {
            self.add(Replica, name, &replica.server_name);
            self.queried.extend(replica.read_at.as_ref().map(|_| folded(&replica.server_name)));
        }
        for database in group.databases.iter().flatten() {
            self.add(Database, name, database);
        }

        let mut are_names_read = Vec::new();
        for &id in &estate.groups[resource.group].resources {
            let ResourceKind::NetworkName { dns_name } = &estate.resources[id].kind else { continue };
            let is_read =
                !estate.unknown.contains(&UnknownFact { of: Object::Resource(id), key: "dns-name" });
            self.add(Listener, name, if is_read { dns_name } else { "" });
            are_names_read.push(is_read);
        }
        // A distributed network name has no DNS name in the model.
        let is_unread = estate.unknown.iter().any(|fact| fact.key == "resource" || fact.key == "depends-on");
        if are_names_read.is_empty() && !group.lacks_listener && !is_unread {
            self.add(Listener, name, "");
        }

        let has_all_listeners =
            group.lacks_listener || !are_names_read.is_empty() && !are_names_read.contains(&false);
        let lists = [(Replica, true), (Database, group.databases.is_some()), (Listener, has_all_listeners)];
        self.complete
            .extend(lists.into_iter().filter(|(_, is_read)| *is_read).map(|(kind, _)| (kind, folded(name))));
    }

    /// Lists the objects of an earlier time that this one lacks. A group that has gone stands for its members.
    pub fn missing(&self, earlier: &[ClusterObject]) -> Vec<(ClusterObject, Presence)> {
        let judge = |object: &ClusterObject| {
            let is_host = |one: &&ClusterObject| {
                one.kind == ClusterObjectKind::Replica && same_name(&one.group, &object.name)
            };
            let is_ruled_out_by_hosts = || {
                let old = BTreeSet::from_iter(earlier.iter().filter(is_host).map(|host| folded(&host.name)));
                let have_all_left = !old.is_empty() && !self.hosts.is_empty() && old.is_disjoint(&self.hosts);
                have_all_left || !old.is_disjoint(&self.queried)
            };
            let is_read = self.complete.contains(&(object.kind, folded(&object.group)))
                || object.kind == ClusterObjectKind::AvailabilityGroup && is_ruled_out_by_hosts();
            (object.clone(), if is_read { Presence::Gone } else { Presence::NotRead })
        };
        let mut all = Vec::from_iter(earlier.iter().filter(|one| !self.has(one)).map(judge));

        let gone = all.iter().filter(|(one, presence)| one.group.is_empty() && *presence == Presence::Gone);
        let groups = BTreeSet::from_iter(gone.map(|(one, _)| folded(&one.name)));
        all.retain(|(one, _)| !groups.contains(&folded(&one.group)));
        all
    }

    /// Returns the folded names of the instances whose last replica has gone.
    pub fn former_hosts(&self, earlier: &[ClusterObject]) -> BTreeSet<String> {
        let host = |one: &ClusterObject| (one.kind == ClusterObjectKind::Replica).then(|| folded(&one.name));
        let missing = self.missing(earlier);
        let unread =
            missing.iter().filter(|(_, presence)| *presence == Presence::NotRead).map(|(one, _)| one);
        let present = BTreeSet::from_iter(self.objects.iter().chain(unread).filter_map(host));
        earlier.iter().filter_map(host).filter(|name| !present.contains(name)).collect()
    }

    /// Returns whether two instances are known to have their replicas in different groups.
    pub fn are_unrelated(&self, instance: &str, other: &str) -> bool {
        let [own, others] = [instance, other].map(|server| {
            let replicas = self
                .keys
                .iter()
                .filter(|(kind, _, name)| *kind == ClusterObjectKind::Replica && name == server);
            BTreeSet::from_iter(replicas.map(|(_, group, _)| group))
        });
        !own.is_empty() && !others.is_empty() && own.is_disjoint(&others)
    }

    fn has(&self, ClusterObject { kind, name, group }: &ClusterObject) -> bool {
        let has = |kind| self.keys.contains(&(kind, folded(group), folded(name)));
        if name.is_empty() {
            self.objects.iter().any(|one| one.kind == *kind && same_name(&one.group, group))
        } else {
            // An export without resources does not show that a role is an availability group.
            has(*kind) || *kind == ClusterObjectKind::Role && has(ClusterObjectKind::AvailabilityGroup)
        }
    }

    /// Returns whether the absence of an object can be why a cause no longer shows.
    pub fn may_have_gone_with(&self, object: &ClusterObject, id: &CauseId) -> bool {
        use CauseKind::*;
        let name = folded(&object.name);
        let is_in_group = id.object == folded(&object.group);
        let has_lost_object = !id.object.is_empty() && !self.roles_and_resources.contains(&id.object);
        let is_about_data =
            matches!(id.kind, NotSynchronizing | Lag | Redo | LogFull | LogNearlyFull | BrokenLink);
        let is_mode = matches!(id.kind, ManualFailover | Asynchronous);

        match object.kind {
            // What a server lacks is a fault only while some role needs it.
            ClusterObjectKind::Role | ClusterObjectKind::AvailabilityGroup => {
                has_lost_object
                    || id.kind == AntiAffinity
                    || id.object.is_empty()
                        && matches!(
                            id.kind,
                            Gap(_)
                                | Flaw(_)
                                | Rule(_)
                                | NoService
                                | NoPermissions
                                | PackagesUnserved
                                | Authentication
                        )
            }
            // A login or job is missing only while some replica has it.
            ClusterObjectKind::Replica => {
                let host = name.split('\\').next().unwrap_or_default();
                let is_named =
                    [&id.object, &id.server, &id.item].iter().any(|part| **part == name || *part == host);
                is_named && (is_in_group || id.object.is_empty() || has_lost_object)
                    || is_in_group && (id.server.is_empty() || is_mode)
                    || matches!(id.kind, Gap(_))
            }
            ClusterObjectKind::Listener => {
                has_lost_object
                    || id.kind == Authentication
                    || is_in_group && !is_about_data && !is_mode
                    || !name.is_empty() && id.item.contains(&name)
            }
            // The queues of a replica, and the need for a login or job, can come from any of its databases.
            ClusterObjectKind::Database => {
                id.item == name
                    || is_in_group && id.item.is_empty() && (is_about_data || matches!(id.kind, Flaw(_)))
                    || is_in_group && matches!(id.kind, Objection(_))
                    || matches!(id.kind, Gap(_))
            }
        }
    }
}
