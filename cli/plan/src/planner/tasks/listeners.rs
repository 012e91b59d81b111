//! Plan tasks for the listener of an availability group: its name, addresses and port.

use callboard_validator::change::{
    AddressSpec, GroupOperation, Key, Kind, ListenerResources, Setting, Value, listener_resource_name,
};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::groups::{MadeObject, group_task};
use super::{Task, setting_task};
use crate::planner::differences::Differences;
use crate::planner::differences::groups::{GroupChange, ListenerChange, addresses_only_in, has_room_for};

fn made_resource<'a>(group: &str, name_or_address: &str, name: &'a str) -> MadeObject<'a> {
    MadeObject { kind: Kind::Resource, given_name: listener_resource_name(group, name_or_address), name }
}

fn made_resources<'a>(group: &str, listener: &'a ListenerResources) -> Vec<MadeObject<'a>> {
    let addresses = listener.spec.addresses.iter().zip(&listener.address_resources);
    addresses
        .map(|(one, resource)| made_resource(group, &one.address, resource))
        .chain([made_resource(group, &listener.spec.name, &listener.resource)])
        .collect()
}

fn removal_task(differences: &Differences, group: &str, old: &ListenerResources) -> Task {
    group_task(group, GroupOperation::RemoveListener(old.spec.clone()))
        .removing(&made_resources(group, old), &differences.current)
}

fn address_task(group: &str, listener: &ListenerResources, address: &AddressSpec) -> Task {
    let (listener, address) = (listener.spec.name.clone(), address.clone());
    group_task(group, GroupOperation::AddAddress { listener, address })
        .requires(NodesAdded, "")
        .requires(NetworksConnected, "")
}

/// Builds the task that removes a listener which gets no successor.
pub(super) fn final_removal_task(differences: &Differences, group: &GroupChange) -> Option<Task> {
    let ListenerChange::Replaced { old: Some(old), new: None } = &group.listener else { return None };
    Some(removal_task(differences, &group.name, old))
}

/// The tasks of a listener, by their place among the changes of the replicas. A replica needs an address in its subnet
/// for as long as it is in the group (`ag:AG-80`).
#[derive(Default)]
pub(super) struct ListenerTasks {
    pub(super) early: Vec<Task>,
    /// They follow the seeding, so that their outage and that of the failover fall into one window.
    pub(super) before_failover: Vec<Task>,
    pub(super) late: Vec<Task>,
}

pub(super) fn change_tasks(
    differences: &Differences,
    group: &GroupChange,
    may_reach_new_subnet: bool,
) -> ListenerTasks {
    let (name, Differences { current, desired, .. }) = (&group.name, differences);
    match &group.listener {
        ListenerChange::Ports | ListenerChange::Replaced { new: None, .. } => Default::default(),
        ListenerChange::Addresses { old, new } => {
            let added = addresses_only_in(new, old).map(|(resource, one)| {
                address_task(name, old, one).creating(&[made_resource(name, &one.address, resource)], desired)
            });
            let removed = addresses_only_in(old, new).map(|(resource, one)| {
                let (listener, address) = (old.spec.name.clone(), one.clone());
                group_task(name, GroupOperation::RemoveAddress { listener, address })
                    .removing(&[made_resource(name, &one.address, resource)], current)
            });
            ListenerTasks { early: added.collect(), before_failover: Vec::new(), late: removed.collect() }
        }
        ListenerChange::Replaced { old, new: Some(new) } => {
            let (mut early, mut late) = (Vec::new(), Vec::new());
            if let Some(old) = old {
                let mut widened = old.clone();
                let missing =
                    new.spec.addresses.iter().filter(|one| may_reach_new_subnet && has_room_for(old, one));
                for address in missing {
                    early.push(address_task(name, old, address));
                    widened.spec.addresses.push(address.clone());
                    widened.address_resources.push(listener_resource_name(name, &address.address));
                }
                // The clients are without a listener from here on, so nothing else may be left to wait for.
                let removal = removal_task(differences, name, &widened);
                late.push(removal.requires(NodesAdded, "").requires(NetworksConnected, ""));
            }
            late.push(
                group_task(name, GroupOperation::AddListener(new.spec.clone()))
                    .creating(&made_resources(name, new), desired)
                    .requires(NodesAdded, "")
                    .requires(NetworksConnected, ""),
            );
            if old.as_ref().is_some_and(|old| must_precede_failover(differences, name, [old, new])) {
                return ListenerTasks { early, before_failover: late, late: Vec::new() };
            }
            ListenerTasks { early, before_failover: Vec::new(), late }
        }
    }
}

/// Returns whether a listener is replaced before its group fails over to another account, which will not get the old
/// SPNs. That needs a new listener in all subnets of the old one.
fn must_precede_failover(
    differences: &Differences,
    group: &str,
    [old, new]: [&ListenerResources; 2],
) -> bool {
    let [old_account, new_account] = [&differences.current, &differences.desired]
        .map(|cluster| cluster.account_of_replica(cluster.availability_group(group)?.primary()));

    old_account.zip(new_account).is_some_and(|(old, new)| !same_name(&old, &new))
        && (!same_name(&old.spec.name, &new.spec.name) || old.spec.port != new.spec.port)
        && differences.current.description().has_sql_spn(&old.spec.name)
        && old.spec.addresses.iter().all(|address| !has_room_for(new, address))
}

/// Builds the task that ties a new group to resources that only the cluster's tools can make, such as a
/// listener behind a load balancer, or that frees a group from them before it is dropped.
pub(super) fn dependency_task(differences: &Differences, group: &GroupChange) -> Option<Task> {
    let name = &group.name;
    let [old, new] =
        [&differences.current, &differences.desired].map(|one| one.description().dependencies(name));
    (matches!(group.listener, ListenerChange::Ports) && old != new).then(|| {
        setting_task(name, vec![(Setting::Dependencies(name.clone()), Value::Dependencies(new.clone()))])
            .requires_each(ResourceStarted, &new.concat())
            .provides(ResourceConfigured, name)
            .provides(DependenciesRemoved, name)
            .provides_each(ResourceUnreferenced, &old.concat())
    })
}

/// Builds the tasks that set ports. A listener that the cluster's tools make has none until then.
pub(super) fn port_tasks(differences: &Differences, group: &GroupChange) -> Vec<Task> {
    if matches!(group.listener, ListenerChange::Replaced { .. }) {
        return Vec::new();
    }
    let (current, desired, name) = (&differences.current, &differences.desired, &group.name);
    let task = |new: ListenerResources| {
        let old = current.listeners(name).into_iter().find(|old| same_name(&old.resource, &new.resource));
        let (from, to) = (old.map(|old| old.spec.port), Some(new.spec.port));
        let is_unspecified = desired.description().is_marked_unknown(&new.resource, Key::ListenerPort);
        (from.is_none() || from != to && !is_unspecified).then(|| {
            group_task(name, GroupOperation::SetPort { listener: new.spec.name, from, to })
                .requires(ResourceStarted, &new.resource)
                .requires(ResourceConfigured, name)
                .requires(ResourceStarted, name)
        })
    };
    desired.listeners(name).into_iter().filter_map(task).collect()
}
