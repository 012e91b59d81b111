//! Edits of the tables that name replicas: `[[server-object]]`, `[[direct-client]]` and routing lists.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use callboard_check::document::keys::Key;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::impact::Gap;
use callboard_sim::impact::fix::Repair;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use serde_json::Value as Json;

use super::cluster::LiveCluster;
use super::description::{ClusterDescription, Kind};
use super::object::{list_items, list_items_mut, set_listed, text_or_empty};
use super::replicas::{ReplicaOperation, ReplicaTask};
use super::routing::RoutingList;

/// The keys that list the replicas with a difference, in the order of `Difference::ALL`.
const DIFFERENCE_KEYS: [Key; 3] = [Key::MissingOn, Key::DiffersOn, Key::DisabledOn];

fn has_name(table: &Json, key: Key, name: &str) -> bool {
    same_name(text_or_empty(&table[key]), name)
}

/// Takes a replica off the lists of a server object.
fn clear_differences(object: &mut Json, replica: &str) {
    for key in DIFFERENCE_KEYS {
        if let Some(Json::Array(names)) = object.get_mut(key.name()) {
            names.retain(|name| !same_name(text_or_empty(name), replica));
        }
    }
}

fn is_table_of(object: &Json, group: &str, gap: &Gap) -> bool {
    has_name(object, Key::ServerObjectName, &gap.name)
        && has_name(object, Key::ServerObjectKind, gap.kind.info().name)
        && has_name(object, Key::ServerObjectGroup, group)
}

fn is_listed(object: &Json, key: Key, replica: &str) -> bool {
    list_items(&object[key]).iter().any(|name| same_name(text_or_empty(name), replica))
}

/// Returns whether the table of another group, for an object of the same name, has the same gap on that instance.
fn shares_gap(object: &Json, gap: &Gap) -> bool {
    has_name(object, Key::ServerObjectKind, gap.kind.info().name)
        && is_listed(object, DIFFERENCE_KEYS[gap.difference as usize], &gap.replica)
}

fn close_gap(object: &mut Json, gap: &Gap) {
    clear_differences(object, &gap.replica);
    if gap.difference == Difference::Disabled || gap.cdc_job().is_some() {
        return;
    }
    if gap.source.as_ref().is_some_and(|source| is_listed(object, Key::DiffersOn, source)) {
        set_listed(&mut object[Key::DiffersOn], &gap.replica, true);
    } else if gap.kind == ServerObjectKind::Job {
        set_listed(&mut object[Key::DisabledOn], &gap.replica, true);
    }
}

/// The logins that were supplied, enabled or disabled since the model was built. The engine reads no login, so a series of them
/// needs only one new model.
#[derive(Debug, Clone, Default)]
pub(super) struct DeferredLogins {
    announced: Option<Arc<ReplicaTask>>,
    done: Arc<Vec<Arc<ReplicaTask>>>,
    /// The identities of the repairs that lie within a series, whether it runs forward or back. Each maps to
    /// the identity of the last repair of its series.
    inner_repairs: Arc<BTreeMap<String, String>>,
    switched: Arc<Vec<Arc<LoginSwitch>>>,
}

#[derive(Debug)]
pub(super) struct LoginSwitch {
    pub(super) server: String,
    pub(super) login: String,
    pub(super) is_disabled: bool,
}

impl DeferredLogins {
    /// Returns false if the repair is not within a series, and so must be applied now.
    pub(super) fn defer_repair(&mut self, repair: &Repair, is_repaired: bool) -> bool {
        let Repair::EnableLogin { server, login } = repair else { return false };
        let is_inner = self.inner_repairs.contains_key(&repair.identity());
        if is_inner {
            let switch =
                LoginSwitch { server: server.clone(), login: login.clone(), is_disabled: !is_repaired };
            Arc::make_mut(&mut self.switched).push(Arc::new(switch));
        }
        is_inner
    }

    pub(super) fn clear(&mut self) {
        *self =
            DeferredLogins { inner_repairs: Arc::clone(&self.inner_repairs), ..DeferredLogins::default() };
    }

    /// Returns false if the task was not announced, and so must be applied now.
    pub(super) fn defer(&mut self, task: &ReplicaTask) -> bool {
        let is_same = |announced: &mut Arc<ReplicaTask>| match (&announced.operation, &task.operation) {
            (ReplicaOperation::Supply(one), ReplicaOperation::Supply(other)) => {
                one == other && announced.availability_group == task.availability_group
            }
            _ => false,
        };
        let Some(task) = self.announced.take_if(is_same) else { return false };
        Arc::make_mut(&mut self.done).push(task);
        true
    }

    pub(super) fn apply_to(&self, description: &mut ClusterDescription) {
        description.switch_logins(self.switched.iter().map(Arc::as_ref));
        let mut by_group: BTreeMap<&str, Vec<Gap>> = BTreeMap::new();
        for task in self.done.iter() {
            if let ReplicaOperation::Supply(gap) = &task.operation {
                by_group.entry(&task.availability_group).or_default().push(gap.clone());
            }
        }
        for (group, gaps) in by_group {
            description.supply(group, &gaps);
        }
    }
}

impl LiveCluster {
    /// Announces that another login follows the one that `task` supplies. The description and the model then
    /// show this one only after the next change of the configuration.
    #[doc(hidden)]
    pub fn defer_login(&mut self, task: &ReplicaTask) {
        self.deferred_logins.announced = Some(Arc::new(task.clone()));
    }

    /// Announces repairs that will be made in this order, or taken back in the reverse one. Of the logins that the
    /// same groups need in the same way, only the first and the last get a new model. In between, the model has at
    /// least one of them disabled, as the cluster has.
    #[doc(hidden)]
    pub fn announce_repairs<'a>(&mut self, repairs: impl IntoIterator<Item = &'a Repair>) {
        let estate = self.estate();
        if !estate.allows_shortcuts {
            return;
        }
        let mut uses: BTreeMap<String, Vec<_>> = BTreeMap::new();
        for group in &estate.availability_groups {
            for one in group.server_objects.iter().filter(|one| one.kind == ServerObjectKind::Login) {
                let usage = (group.resource, one.is_needed, one.is_need_unknown, &one.differences);
                uses.entry(folded(&one.name)).or_default().push(usage);
            }
        }
        let mut series: BTreeMap<_, Vec<String>> = BTreeMap::new();
        for repair in repairs {
            if let Repair::EnableLogin { server, login } = repair {
                series.entry((folded(server), uses.get(&folded(login)))).or_default().push(repair.identity());
            }
        }
        let mut inner = BTreeMap::new();
        for all in series.values() {
            if let [_, between @ .., last] = &all[..] {
                inner.extend(between.iter().map(|one| (one.clone(), last.clone())));
            }
        }
        self.deferred_logins.inner_repairs = Arc::new(inner);
    }

    /// Returns the identity of the repair that ends a series, for a repair within it that gets no model of its own.
    #[doc(hidden)]
    pub fn last_of_series(&self, repair: &Repair) -> Option<&String> {
        self.deferred_logins.inner_repairs.get(&repair.identity())
    }
}

impl ClusterDescription {
    pub(super) fn switch_logins<'a>(&mut self, switches: impl IntoIterator<Item = &'a LoginSwitch>) {
        let mut by_server: BTreeMap<&str, BTreeMap<String, bool>> = BTreeMap::new();
        for one in switches {
            by_server.entry(&one.server).or_default().insert(folded(&one.login), one.is_disabled);
        }
        for (server, logins) in by_server {
            let replicas = self.tables_on_instance(server).into_iter();
            let groups =
                BTreeSet::from_iter(replicas.map(|table| folded(text_or_empty(&table[Key::ReplicaGroup]))));
            for object in list_items_mut(&mut self.table_mut(Kind::Estate, "")[Key::ServerObjects]) {
                if let Some(is_disabled) = logins.get(&folded(text_or_empty(&object[Key::ServerObjectName])))
                    && has_name(object, Key::ServerObjectKind, ServerObjectKind::Login.info().name)
                    && groups.contains(&folded(text_or_empty(&object[Key::ServerObjectGroup])))
                {
                    set_listed(&mut object[Key::DisabledOn], server, *is_disabled);
                }
            }
        }
    }

    /// Returns whether the object of a gap has a table, whatever that says.
    pub fn lists_server_object(&self, group: &str, gap: &Gap) -> bool {
        list_items(self.value("", Key::ServerObjects)).iter().any(|object| is_table_of(object, group, gap))
    }

    /// Sets `needed` for each server object for which `decide`, given its group, kind and name, returns a value.
    #[doc(hidden)]
    pub fn set_needs(&mut self, decide: impl Fn([&str; 3]) -> Option<bool>) {
        self.retain_tables(Key::ServerObjects, |object| {
            let keys = [Key::ServerObjectGroup, Key::ServerObjectKind, Key::ServerObjectName];
            let table: &Json = object;
            if let Some(is_needed) = decide(keys.map(|key| text_or_empty(&table[key]))) {
                object[Key::Needed] = Json::Bool(is_needed);
            }
            true
        });
    }

    /// Returns a copy in which these gaps are closed as [`super::ReplicaOperation::Supply`] closes them.
    pub fn with_supplied(&self, group: &str, gaps: &[Gap]) -> ClusterDescription {
        let mut next = self.clone();
        next.supply(group, gaps);
        next
    }

    pub(super) fn supply(&mut self, group: &str, gaps: &[Gap]) {
        let mut by_name: BTreeMap<String, Vec<&Gap>> = BTreeMap::new();
        for gap in gaps {
            by_name.entry(folded(&gap.name)).or_default().push(gap);
        }
        self.retain_tables(Key::ServerObjects, |object| {
            let name = folded(text_or_empty(&object[Key::ServerObjectName]));
            for gap in by_name.get(&name).into_iter().flatten() {
                if is_table_of(object, group, gap) || shares_gap(object, gap) {
                    close_gap(object, gap);
                }
            }
            true
        });
    }

    /// Edits the tables under a top-level key, and drops those for which `edit` returns false.
    fn retain_tables(&mut self, key: Key, edit: impl FnMut(&mut Json) -> bool) {
        if let Some(Json::Array(tables)) = self.table_mut(Kind::Estate, "").get_mut(key.name()) {
            tables.retain_mut(edit);
        }
    }

    /// Removes a replica, and all that names it.
    pub(super) fn remove_replica(&mut self, group: &str, replica: &str) {
        self.retain_tables(Key::Replicas, |table| {
            if !has_name(table, Key::ReplicaGroup, group) {
                return true;
            }
            if !table[Key::RoutingList].is_null() {
                let list = RoutingList::read(&table[Key::RoutingList]);
                table[Key::RoutingList] = list.filtered(|name| !same_name(name, replica)).to_json();
            }
            !has_name(table, Key::ReplicaServerName, replica)
        });
        self.retain_tables(Key::ServerObjects, |object| {
            if has_name(object, Key::ServerObjectGroup, group) {
                clear_differences(object, replica);
            }
            true
        });
        self.retain_tables(Key::DirectClients, |client| {
            !(has_name(client, Key::DirectClientGroup, group)
                && has_name(client, Key::DirectClientTarget, replica))
        });
    }

    /// Removes all replicas of a group, and all that names them.
    pub(super) fn remove_replicas(&mut self, group: &str) {
        self.retain_tables(Key::Replicas, |table| !has_name(table, Key::ReplicaGroup, group));
        self.retain_tables(Key::ServerObjects, |table| !has_name(table, Key::ServerObjectGroup, group));
        self.retain_tables(Key::DirectClients, |table| !has_name(table, Key::DirectClientGroup, group));
    }
}
