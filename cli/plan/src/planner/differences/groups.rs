//! Finds the differences that SQL Server removes: groups, databases, options and listeners. It creates and
//! removes their roles and resources itself, so no cluster cmdlet may get those settings.

use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{
    AddressSpec, GROUP_KINDS, GroupOperation, Key, Kind, ListenerResources, LiveCluster, Property, Setting,
    SqlOption, Value,
};
use callboard_validator::words::names::same_name;

use super::Differences;
use super::replicas::is_data_movement_suspended;
use crate::planner::cloud;
use crate::planner::step::owning_object;

/// The change of one availability group.
pub(crate) struct GroupChange {
    pub(crate) name: String,
    pub(crate) is_new: bool,
    pub(crate) is_dropped: bool,
    /// The changed options and databases.
    pub(crate) operations: Vec<GroupOperation>,
    pub(crate) listener: ListenerChange,
}

/// The way from the current listener of a group to the desired one.
pub(crate) enum ListenerChange {
    /// The resources need no statement, or SQL Server cannot make them. Only ports are set.
    Ports,
    /// Addresses are added and removed one by one.
    Addresses { old: ListenerResources, new: ListenerResources },
    /// The old listener is removed, if there is one, and the new one is added.
    Replaced { old: Option<ListenerResources>, new: Option<ListenerResources> },
}

/// What differs between the availability groups of two estates.
#[derive(Default)]
pub(crate) struct GroupDifferences {
    pub(crate) changes: Vec<GroupChange>,
    /// The desired values that the statements bring about in the cluster.
    pub(crate) results: Vec<(Setting, Value)>,
    /// The current values that a statement needs, and that the estate lacks.
    pub(crate) unread: Vec<Setting>,
    /// The differences that no statement can remove, each as a sentence.
    pub(crate) obstacles: Vec<String>,
}

fn group_names(cluster: &LiveCluster) -> impl Iterator<Item = &String> {
    cluster.estate().resources.iter().filter(|one| one.is_availability_group()).map(|one| &one.name)
}

/// Returns true if `ADD LISTENER` makes these listeners: at most one, with fixed addresses as alternatives,
/// and without a load balancer.
fn can_be_made_by_statement(cluster: &LiveCluster, listeners: &[ListenerResources]) -> bool {
    let described = cluster.description();
    let is_plain = |resource: &String| {
        described.has_explicit_value(resource, Key::Address)
            && Key::ProbePort.to_windows_number(described.value(resource, Key::ProbePort)) == Some(0)
    };
    listeners.len() <= 1
        && listeners.iter().all(|one| {
            described.dependencies(&one.resource) == [one.address_resources.clone()]
                && one.address_resources.iter().all(is_plain)
        })
}

/// Iterates over the addresses that only `own` has, each with the name of its resource.
pub(crate) fn addresses_only_in<'a>(
    own: &'a ListenerResources,
    other: &'a ListenerResources,
) -> impl Iterator<Item = (&'a String, &'a AddressSpec)> {
    own.address_resources.iter().zip(&own.spec.addresses).filter(|(_, one)| {
        !other.spec.addresses.iter().any(|known| {
            known.address == one.address && known.mask.iter().zip(&one.mask).all(|(old, new)| old == new)
        })
    })
}

/// Returns true if a listener can take an address besides its own, of which each network has one of each kind.
pub(crate) fn has_room_for(listener: &ListenerResources, address: &AddressSpec) -> bool {
    listener
        .spec
        .addresses
        .iter()
        .all(|known| known.network != address.network || known.is_ipv6() != address.is_ipv6())
}

/// Returns true if the release has `REMOVE IP`. An unknown release is not relied on.
pub(crate) fn can_remove_address(cluster: &LiveCluster, group: &str) -> bool {
    cluster.group_release(group) >= Some(SqlVersion::Sql2025)
}

impl ListenerChange {
    fn between(current: &LiveCluster, desired: &LiveCluster, group: &str) -> ListenerChange {
        let [mut old, mut new] = [current, desired].map(|one| one.listeners(group));
        if !can_be_made_by_statement(current, &old) || !can_be_made_by_statement(desired, &new) {
            return ListenerChange::Ports;
        }
        match (old.pop(), new.pop()) {
            (None, None) => ListenerChange::Ports,
            (Some(old), Some(new))
                if same_name(&old.spec.name, &new.spec.name) && same_name(&old.resource, &new.resource) =>
            {
                let [adds, removes] = [(&new, &old), (&old, &new)]
                    .map(|(own, other)| addresses_only_in(own, other).count() > 0);
                let all_fit = addresses_only_in(&new, &old)
                    .all(|(resource, one)| has_room_for(&old, one) && current.resource(resource).is_err());
                if !adds && !removes {
                    ListenerChange::Ports
                } else if all_fit && (!removes || can_remove_address(current, group)) {
                    ListenerChange::Addresses { old, new }
                } else {
                    ListenerChange::Replaced { old: Some(old), new: Some(new) }
                }
            }
            (old, new) => ListenerChange::Replaced { old, new },
        }
    }

    /// Returns the resources that SQL Server creates or removes.
    fn resources(&self) -> Vec<&String> {
        match self {
            ListenerChange::Ports => Vec::new(),
            ListenerChange::Addresses { old, new } => {
                addresses_only_in(old, new).chain(addresses_only_in(new, old)).map(|(name, _)| name).collect()
            }
            ListenerChange::Replaced { old, new } => {
                let both = old.iter().chain(new);
                both.flat_map(|one| one.address_resources.iter().chain([&one.resource])).collect()
            }
        }
    }
}

impl GroupChange {
    /// Returns true if the statements for this group take care of a setting.
    fn covers(&self, setting: &Setting, both: [&LiveCluster; 2]) -> bool {
        let (kind, name) = owning_object(setting);
        let is_whole = self.is_new || self.is_dropped;
        let is_group = kind == Kind::Resource && same_name(name, &self.name);
        let is_option = |key| {
            SqlOption::of(key).is_some()
                || key == Key::Databases
                || GROUP_KINDS.iter().any(|(kind, ..)| *kind == key)
        };
        let is_listener = || {
            both.iter().flat_map(|one| one.listeners(&self.name)).any(|one| same_name(&one.resource, name))
        };
        match (setting, &self.listener) {
            _ if kind == Kind::Role => {
                is_whole
                    && both.iter().any(|one| !one.description().has(kind, name))
                    && both.iter().any(|one| same_name(one.description().role_of(&self.name), name))
            }
            (Setting::Dependencies(_), ListenerChange::Replaced { .. }) if is_group => true,
            _ if is_group => is_whole || setting.key().is_some_and(is_option),
            (Setting::Dependencies(_), ListenerChange::Addresses { .. }) if is_listener() => true,
            _ if setting.key() == Some(Key::ListenerPort) => is_listener(),
            (_, listener) => {
                kind == Kind::Resource && listener.resources().iter().any(|one| same_name(one, name))
            }
        }
    }
}

impl Differences {
    /// Moves the changes of availability groups from `changes` to `groups`.
    pub(super) fn separate_groups(&mut self) {
        let (current, desired) = (&self.current, &self.desired);
        let mut found = GroupDifferences::default();
        let new_ones = group_names(desired).filter(|name| current.resource(name).is_err());
        for name in group_names(current).chain(new_ones) {
            found.compare(current, desired, name);
        }
        for step in &self.renames {
            if let Setting::ObjectName { kind: Kind::Resource, old, new } = &step.last_change().setting
                && current.availability_group(new).is_some()
            {
                found.obstacles.push(format!(
                    "No statement renames the availability group {old}. Drop it in one plan, and create {new} in \
                     the next."
                ));
            }
        }
        let is_covered = |setting: &Setting| {
            found.changes.iter().any(|group| group.covers(setting, [current, desired]))
                || is_account_of_replica(current, desired, setting)
        };
        (found.results, self.changes) =
            std::mem::take(&mut self.changes).into_iter().partition(|(setting, _)| is_covered(setting));
        // The other settings are written by the step that creates their object, or are not the cluster's.
        found.results.retain(|(setting, _)| {
            !matches!(setting, Setting::Property(..) | Setting::Other { .. } | Setting::PossibleOwners(_))
        });
        self.groups = found;
    }
}

/// Returns true for the service account of an instance that has a replica in both estates.
fn is_account_of_replica(current: &LiveCluster, desired: &LiveCluster, setting: &Setting) -> bool {
    let Setting::ServiceAccount { node, service } = setting else { return false };
    let (estate, service) = (current.estate(), current.service(node, service));
    estate.replicas.iter().any(|one| {
        service.clone().map(ReplicaInstance::StandAlone) == Ok(one.instance)
            && desired.find_replica(&estate.resources[one.availability_group].name, &one.server_name).is_ok()
    })
}

impl GroupDifferences {
    fn compare(&mut self, current: &LiveCluster, desired: &LiveCluster, group: &str) {
        let [is_new, is_dropped] = [current, desired].map(|one| one.resource(group).is_err());
        let listener = ListenerChange::between(current, desired, group);
        if is_new && desired.availability_group(group).is_none() {
            return self.obstacles.push(format!(
                "SQL Server creates {group} only with its replicas: add them to the desired estate."
            ));
        }
        if !is_new && current.availability_group(group).is_none() {
            // Without the replicas, no statement has a server.
            let in_sql_server = |one: &GroupOperation| !matches!(one, GroupOperation::SetOption { key, .. } if Property::from_key(*key).is_some());
            let mut others = GroupDifferences::default();
            let operations = [
                others.compare_options(current, desired, group),
                others.compare_databases(current, desired, group),
            ];
            let ports = |cluster: &LiveCluster| {
                Vec::from_iter(cluster.listeners(group).iter().map(|one| one.spec.port))
            };
            if is_dropped
                || !matches!(listener, ListenerChange::Ports)
                || ports(current) != ports(desired)
                || operations.iter().flatten().any(in_sql_server)
            {
                self.unread.push(Setting::from_key("", Key::Replicas));
            }
            return;
        }
        self.check_masks(&listener);
        self.check_probe_ports(current, &listener);
        self.check_new_parts(current, desired, group, &listener);
        if is_new && let Err(why) = desired.check_initial_seeding(group, "AUTOMATIC") {
            self.obstacles.push(format!(
                "{group} cannot be created: {why}. Set `seeding-mode = \"AUTOMATIC\"`, and change it in a second plan."
            ));
        }
        let mut operations = Vec::new();
        if !is_new && !is_dropped {
            self.compare_kinds(current, desired, group);
            operations.extend(self.compare_options(current, desired, group));
            operations.extend(self.compare_databases(current, desired, group));
        }
        self.changes.push(GroupChange { name: group.to_owned(), is_new, is_dropped, operations, listener });
    }

    /// Checks that each address in a statement, or in its undo, has a mask.
    fn check_masks(&mut self, listener: &ListenerChange) {
        let (old, new) = match listener {
            ListenerChange::Ports => return,
            ListenerChange::Addresses { old, new } => (Some(old), Some(new)),
            ListenerChange::Replaced { old, new } => (old.as_ref(), new.as_ref()),
        };
        let changed = listener.resources();
        let without_mask = |one: Option<&ListenerResources>| -> Vec<String> {
            let all = one.into_iter().flat_map(|one| one.address_resources.iter().zip(&one.spec.addresses));
            all.filter(|(name, address)| {
                address.mask.is_none() && !address.is_ipv6() && changed.contains(name)
            })
            .map(|(name, _)| name.clone())
            .collect()
        };
        self.unread.extend(without_mask(old).iter().map(|name| Setting::from_key(name, Key::SubnetMask)));
        self.obstacles.extend(without_mask(new).iter().map(|name| {
            format!("SQL Server needs the mask of {name}: add `subnet-mask` to the desired estate.")
        }));
    }

    /// Checks that no address which a statement removes may have a probe port. The statement that makes it
    /// anew sets none, and its load balancer would find no node.
    fn check_probe_ports(&mut self, current: &LiveCluster, listener: &ListenerChange) {
        let unread =
            listener.resources().into_iter().filter(|name| cloud::may_have_unread_probe(current, name));
        self.unread.extend(unread.map(|name| Setting::from_key(name, Key::ProbePort)));
    }

    /// Checks the addresses and replicas that the statements add.
    fn check_new_parts(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        group: &str,
        listener: &ListenerChange,
    ) {
        let made = listener.resources();
        for one in desired.listeners(group) {
            let new =
                one.address_resources.iter().zip(&one.spec.addresses).filter(|(name, _)| made.contains(name));
            let mismatches = new.filter_map(|(_, address)| desired.address_mismatch(address));
            self.obstacles
                .extend(mismatches.map(|why| format!("SQL Server refuses the listener's address: {why}.")));
        }
        let Some(view) = desired.availability_group(group) else { return };
        for replica in view.group.replicas.iter().map(|id| &view.estate.replicas[*id]) {
            let name = &replica.server_name;
            if is_data_movement_suspended(replica) && current.find_replica(group, name).is_err() {
                self.obstacles.push(format!(
                    "The new replica {name} cannot begin suspended. Suspend it in a second plan."
                ));
            }
        }
    }

    fn compare_kinds(&mut self, current: &LiveCluster, desired: &LiveCluster, group: &str) {
        for (key, ..) in GROUP_KINDS {
            let [from, to] = [current, desired].map(|one| one.description().value(group, key));
            let is_unspecified = to.is_null() && desired.description().is_marked_unknown(group, key);
            if !is_unspecified && key.to_windows_number(from) != key.to_windows_number(to) {
                self.obstacles.push(format!(
                    "No statement changes `{key}` of {group}. Drop the group in one plan, and create it in \
                     the next."
                ));
            }
        }
    }

    fn compare_options(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        group: &str,
    ) -> Vec<GroupOperation> {
        let mut operations = Vec::new();
        for option in SqlOption::of_group() {
            let (key, setting) = (option.key, Setting::from_key(group, option.key));
            let [from, to] = [current, desired].map(|one| one.description().value(group, key).clone());
            if to.is_null() && option.stays_if_left_out() {
                continue;
            }
            if !current.is_known(&setting) {
                self.unread.extend((!to.is_null()).then_some(setting));
            } else if desired.is_known(&setting) && !option.is_same(&from, &to) {
                operations.push(GroupOperation::SetOption { key, from, to });
            }
        }
        operations
    }

    fn compare_databases(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        group: &str,
    ) -> Vec<GroupOperation> {
        match [current, desired].map(|one| one.description().has_explicit_value(group, Key::Databases)) {
            [_, false] => Vec::new(),
            [false, true] => {
                self.unread.push(Setting::from_key(group, Key::Databases));
                Vec::new()
            }
            [true, true] => {
                let [old, new] =
                    [current, desired].map(|one| one.description().text_values(group, Key::Databases));
                let only_in = |own: &[String], other: &[String]| -> Vec<String> {
                    let is_first =
                        |at: usize| !other.iter().chain(&own[..at]).any(|one| same_name(one, &own[at]));
                    (0..own.len()).filter(|at| is_first(*at)).map(|at| own[at].clone()).collect()
                };
                let removed = only_in(&old, &new).into_iter().map(GroupOperation::RemoveDatabase);
                // A contained group has its master and msdb, even if the current estate does not list them.
                let added =
                    only_in(&new, &old).into_iter().filter(|one| !current.is_system_database_of(group, one));
                removed.chain(added.map(GroupOperation::AddDatabase)).collect()
            }
        }
    }
}
