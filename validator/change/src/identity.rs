//! The texts that identify settings.
//!
//! A plan's commands contain a hash of them, so a changed text voids every approved plan that has such a
//! setting. They only look like English. To reword a setting for people, change its `Display`.

use callboard_check::words::names::folded;
use callboard_sim::model::server_object::Difference;

use super::description::Kind;
use super::directory::{DirectoryOperation, DirectoryTask};
use super::groups::{GroupOperation, GroupTask};
use super::options::SqlOption;
use super::releases::Software;
use super::replicas::{ReplicaOperation, ReplicaTask};
use super::setting::Setting;
use super::{CloudNeed, CloudTask};

impl Setting {
    /// Returns a case-insensitive key that identifies this setting, in every version of callboard.
    pub fn identity(&self) -> String {
        folded(&of_setting(self))
    }
}

fn of_setting(setting: &Setting) -> String {
    match setting {
        Setting::Node(node) => format!("node {node}"),
        Setting::Role(role) => format!("role {role}"),
        Setting::Resource(resource) => format!("resource {resource}"),
        Setting::Owner(role) => format!("owner node of {role}"),
        Setting::State(resource) => format!("state of {resource}"),
        Setting::Property(_, property) if property.of == Kind::Cluster => {
            format!("{} of the cluster", property.name)
        }
        Setting::Property(name, property) => format!("{} of {name}", property.name),
        Setting::PreferredOwners(role) => format!("preferred owners of {role}"),
        Setting::PossibleOwners(resource) => format!("possible owners of {resource}"),
        Setting::Dependencies(resource) => format!("dependencies of {resource}"),
        Setting::Witness => "witness".to_owned(),
        Setting::Repair(repair) => folded(&repair.identity()),
        Setting::ApplicationTest => "test of the applications".to_owned(),
        Setting::DirectoryTaskDone(task) => of_directory_task(task),
        Setting::CloudTaskDone(task) => of_cloud_task(task),
        Setting::Checkpoint { resource, key } => format!("registry checkpoint {key} of {resource}"),
        Setting::StartType { node, service } => format!("start type of {service} on {node}"),
        Setting::ServiceAccount { node, service } => format!("account of {service} on {node}"),
        Setting::Service { node, service } => format!("service {service} on {node}, outside the cluster"),
        Setting::RegistryValue { node, key, name } if name.is_empty() => {
            format!("registry key {key} on {node}")
        }
        Setting::RegistryValue { node, key, name } => format!("registry value {name} in {key} on {node}"),
        Setting::Folder(volume, path) => format!("folder {path} on {}", volume.name()),
        Setting::File(volume, path) => format!("file {path} on {}", volume.name()),
        Setting::Rights { volume, path, account } => {
            format!("rights of {account} in {path} on {}", volume.name())
        }
        Setting::ObjectName { kind, old, .. } => format!("name of the {} {old}", of_kind(*kind)),
        Setting::InstanceSetupOnNode { node, resource } => format!("installation of {resource} on {node}"),
        Setting::PackagesCopied(moved) => format!(
            "copy of the packages to {} on {}",
            moved.to.path,
            moved.to.volume.as_ref().map_or("", |volume| volume.name())
        ),
        Setting::DiskFilesMoved { from, .. } => format!("move of the files of {from}"),
        Setting::SqlFilePathsUpdated(resource) => format!("new file paths in {resource}"),
        Setting::ReplicaTaskDone(task) => of_replica_task(task),
        Setting::Adapter(adapter) => format!("subnet of {} in {}", adapter.node, adapter.subnets[1].network),
        Setting::Release(software) => of_software(software),
        Setting::GroupTaskDone(task) => of_group_task(task),
        Setting::Update(node) => format!("update of {node}"),
        Setting::Other { kind, name, .. } if setting.is_existence() => {
            format!("the {} {name}", of_kind(*kind))
        }
        Setting::Other { name, key, .. } if name.is_empty() => format!("the setting {key}"),
        Setting::Other { kind, name, key } => format!("the setting {key} of the {} {name}", of_kind(*kind)),
    }
}

fn of_kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Estate => "estate",
        Kind::Cluster => "cluster",
        Kind::Quorum => "quorum",
        Kind::Network => "network",
        Kind::Node => "node",
        Kind::Role => "role",
        Kind::Resource => "resource",
    }
}

fn of_directory_task(DirectoryTask { account, operation, is_late }: &DirectoryTask) -> String {
    match operation {
        DirectoryOperation::Create(_) | DirectoryOperation::Check(_) => format!("the account {account}"),
        DirectoryOperation::Set(_) if *is_late => format!("last values of the account {account}"),
        DirectoryOperation::Set(_) => format!("first values of the account {account}"),
        DirectoryOperation::Add(_) => format!("additions to the account {account}"),
        DirectoryOperation::Remove(_) => format!("removals from the account {account}"),
        DirectoryOperation::MoveSpns { from, host, .. } => format!("spns of {host} from {from} to {account}"),
        DirectoryOperation::AddSpns { host, .. } => format!("spns of {host} to {account}"),
        DirectoryOperation::RemoveSpns { host, .. } => format!("spns of {host} from {account}"),
    }
}

fn of_cloud_task(task: &CloudTask) -> String {
    let list = |needs: &[CloudNeed]| Vec::from_iter(needs.iter().map(of_cloud_need)).join(", ");
    match (&task.removed[..], &task.added[..]) {
        ([], added) => format!("addition of {}", list(added)),
        (removed, []) => format!("removal of {}", list(removed)),
        (removed, added) => format!("change from {} to {}", list(removed), list(added)),
    }
}

fn of_cloud_need(need: &CloudNeed) -> String {
    match need {
        CloudNeed::Node(node) => format!("network rules for {node}"),
        CloudNeed::Port(port) => format!("a network rule for port {port}"),
        CloudNeed::Address { address, node: Some(node) } => format!("the address {address} on {node}"),
        CloudNeed::Address { address, node: None } => format!("the address {address}"),
        CloudNeed::FrontEnd(address) => format!("the front end {address}"),
        CloudNeed::Probe { address, port } => format!("a probe of port {port} for {address}"),
        CloudNeed::Rule { address, port: Some(port) } => format!("a rule for {address}:{port}"),
        CloudNeed::Rule { address, port: None } => format!("a rule for {address}"),
        CloudNeed::PoolMember { role, node } => format!("{node} in the back-end pool of {role}"),
    }
}

fn of_software(software: &Software) -> String {
    match software {
        Software::FunctionalLevel => "functional level of the cluster".to_owned(),
        Software::Windows { node } => format!("windows server on {node}"),
        Software::SqlServer { node, instance: Some(name) } => format!("sql server {name} on {node}"),
        Software::SqlServer { node, instance: None } => format!("clustered sql server on {node}"),
    }
}

fn of_replica_task(ReplicaTask { availability_group: group, replica, operation }: &ReplicaTask) -> String {
    match operation {
        ReplicaOperation::SetMode { to, .. } => {
            format!("change of the replica {replica} of {group} to {}", to.key_and_value().1)
        }
        ReplicaOperation::Synchronize(number) => {
            format!("wait for the replica {replica} of {group} before failover {number}")
        }
        ReplicaOperation::SetEstateKey { key, .. } => {
            format!("change of {} of the replica {replica} of {group}", key.name())
        }
        ReplicaOperation::Add(_) => format!("addition of the replica {replica} to {group}"),
        ReplicaOperation::Remove(_) => format!("removal of the replica {replica} from {group}"),
        ReplicaOperation::Supply(gap) => {
            let action = if gap.difference == Difference::Disabled { "enabling" } else { "copy" };
            format!(
                "{action} of the {} {} on the replica {replica} of {group}",
                gap.kind.info().name,
                gap.name
            )
        }
    }
}

fn of_group_task(GroupTask { availability_group: group, operation }: &GroupTask) -> String {
    match operation {
        GroupOperation::Create(_) => format!("creation of the availability group {group}"),
        GroupOperation::Drop(_) => format!("removal of the availability group {group}"),
        GroupOperation::AddDatabase(name) => format!("addition of the database {name} to {group}"),
        GroupOperation::RemoveDatabase(name) => format!("removal of the database {name} from {group}"),
        GroupOperation::SetOption { key, to, .. } => {
            let value = SqlOption::of(*key).and_then(|option| option.value(to));
            format!("change of {key} of {group} to {}", value.unwrap_or_default())
        }
        GroupOperation::AddListener(listener) => {
            format!("addition of the listener {} to {group}", listener.name)
        }
        GroupOperation::RemoveListener(listener) => {
            format!("removal of the listener {} from {group}", listener.name)
        }
        GroupOperation::AddAddress { listener, address } => {
            format!("addition of {} to the listener {listener}", address.address)
        }
        GroupOperation::RemoveAddress { listener, address } => {
            format!("removal of {} from the listener {listener}", address.address)
        }
        GroupOperation::SetPort { listener, .. } => format!("change of the port of the listener {listener}"),
    }
}

#[cfg(test)]
mod thorough_tests {
    use callboard_sim::model::availability_group::{FailoverMode, ModeChange};
    use serde_json::{Value as Json, json};

    use super::*;
    use crate::{Adapter, AdapterSubnet, AddressSpec, GroupSpec, Key, ListenerSpec, Volume};

    /// Asserts the identities of released plans. Never change one; a new kind of setting adds a row.
    fn assert_frozen<const N: usize>(rows: [(Setting, &str); N]) {
        for (setting, identity) in rows {
            assert_eq!(setting.identity(), identity);
        }
    }

    #[test]
    fn settings_of_the_cluster_keep_their_identities() {
        let [a, b, c] = ["A", "B", "C"].map(|name| move || name.to_owned());
        let subnet = |network| AdapterSubnet { prefix: String::new(), network, of_node: Json::Null };
        let adapter = Adapter { node: a(), subnets: [subnet(b()), subnet(c())] };
        assert_frozen([
            (Setting::Node(a()), "node a"),
            (Setting::Role(a()), "role a"),
            (Setting::Resource(a()), "resource a"),
            (Setting::Owner(a()), "owner node of a"),
            (Setting::State(a()), "state of a"),
            (Setting::from_key("A", Key::NodeWeight), "nodeweight of a"),
            (Setting::from_key("", Key::SameSubnetDelay), "samesubnetdelay of the cluster"),
            (Setting::PreferredOwners(a()), "preferred owners of a"),
            (Setting::PossibleOwners(a()), "possible owners of a"),
            (Setting::Dependencies(a()), "dependencies of a"),
            (Setting::Witness, "witness"),
            (Setting::Checkpoint { resource: a(), key: b() }, "registry checkpoint b of a"),
            (Setting::StartType { node: a(), service: b() }, "start type of b on a"),
            (Setting::ServiceAccount { node: a(), service: b() }, "account of b on a"),
            (Setting::Service { node: a(), service: b() }, "service b on a, outside the cluster"),
            (Setting::RegistryValue { node: a(), key: b(), name: String::new() }, "registry key b on a"),
            (Setting::RegistryValue { node: a(), key: b(), name: c() }, "registry value c in b on a"),
            (Setting::Folder(Volume::Local(a()), b()), "folder b on a"),
            (Setting::File(Volume::Disk(a()), b()), "file b on a"),
            (Setting::Rights { volume: Volume::Disk(a()), path: b(), account: c() }, "rights of c in b on a"),
            (Setting::ObjectName { kind: Kind::Network, old: a(), new: b() }, "name of the network a"),
            (Setting::InstanceSetupOnNode { node: a(), resource: b() }, "installation of b on a"),
            (
                Setting::DiskFilesMoved { from: a(), to: vec![b()], packages: Vec::new() },
                "move of the files of a",
            ),
            (Setting::SqlFilePathsUpdated(a()), "new file paths in a"),
            (Setting::Adapter(Box::new(adapter)), "subnet of a in c"),
            (Setting::Update(a()), "update of a"),
            (Setting::existence(Kind::Role, a()), "the role a"),
            (Setting::Other { kind: Kind::Estate, name: String::new(), key: "k" }, "the setting k"),
            (Setting::Other { kind: Kind::Node, name: a(), key: "k" }, "the setting k of the node a"),
            (Setting::Release(Software::FunctionalLevel), "functional level of the cluster"),
            (Setting::Release(Software::Windows { node: a() }), "windows server on a"),
            (Setting::Release(Software::SqlServer { node: a(), instance: Some(b()) }), "sql server b on a"),
            (
                Setting::Release(Software::SqlServer { node: a(), instance: None }),
                "clustered sql server on a",
            ),
        ]);
    }

    #[test]
    fn tasks_in_the_directory_keep_their_identities() {
        use DirectoryOperation::*;
        let task = |operation, is_late| {
            Setting::DirectoryTaskDone(Box::new(DirectoryTask {
                account: "A".to_owned(),
                operation,
                is_late,
            }))
        };
        let moved = MoveSpns { from: "B".to_owned(), host: "C".to_owned(), spns: Vec::new() };
        assert_frozen([
            (task(Create(Json::Null), false), "the account a"),
            (task(Set(Vec::new()), false), "first values of the account a"),
            (task(Set(Vec::new()), true), "last values of the account a"),
            (task(Add(Vec::new()), false), "additions to the account a"),
            (task(Remove(Vec::new()), true), "removals from the account a"),
            (task(moved, true), "spns of c from b to a"),
            (task(AddSpns { host: "C".to_owned(), spns: Vec::new() }, true), "spns of c to a"),
            (task(RemoveSpns { host: "C".to_owned(), spns: Vec::new() }, true), "spns of c from a"),
        ]);
    }

    #[test]
    fn tasks_in_the_cloud_keep_their_identities() {
        use CloudNeed::*;
        let [a, b] = ["A", "B"].map(|name| move || name.to_owned());
        let task = |removed, added| {
            Setting::CloudTaskDone(Box::new(CloudTask { platform: Default::default(), removed, added }))
        };
        let add = |need| task(Vec::new(), vec![need]);
        assert_frozen([
            (add(Port(1)), "addition of a network rule for port 1"),
            (add(Address { address: a(), node: Some(b()) }), "addition of the address a on b"),
            (add(Address { address: a(), node: None }), "addition of the address a"),
            (add(Probe { address: a(), port: 1 }), "addition of a probe of port 1 for a"),
            (add(Rule { address: a(), port: Some(1) }), "addition of a rule for a:1"),
            (add(Rule { address: a(), port: None }), "addition of a rule for a"),
            (add(PoolMember { role: a(), node: b() }), "addition of b in the back-end pool of a"),
            (
                task(vec![Node(a()), FrontEnd(b())], Vec::new()),
                "removal of network rules for a, the front end b",
            ),
            (
                task(vec![FrontEnd(a())], vec![FrontEnd(b())]),
                "change from the front end a to the front end b",
            ),
        ]);
    }

    #[test]
    fn tasks_on_replicas_keep_their_identities() {
        use ReplicaOperation::*;
        let task = |operation| {
            let task = ReplicaTask { availability_group: "G".to_owned(), replica: "R".to_owned(), operation };
            Setting::ReplicaTaskDone(Box::new(task))
        };
        let manual = ModeChange::Failover(FailoverMode::Manual);
        let priority = SetEstateKey { key: Key::BackupPriority, from: Json::Null, to: json!(1) };
        assert_frozen([
            (task(SetMode { from: manual, to: manual }), "change of the replica r of g to manual"),
            (task(Synchronize(2)), "wait for the replica r of g before failover 2"),
            (task(priority), "change of backup-priority of the replica r of g"),
            (task(Add(Json::Null)), "addition of the replica r to g"),
            (task(Remove(Json::Null)), "removal of the replica r from g"),
        ]);
    }

    #[test]
    fn tasks_on_availability_groups_keep_their_identities() {
        use GroupOperation::*;
        let task = |operation| {
            Setting::GroupTaskDone(Box::new(GroupTask { availability_group: "G".to_owned(), operation }))
        };
        let name = || "L".to_owned();
        let group = GroupSpec { primary: name(), options: Vec::new(), databases: None, replicas: Vec::new() };
        let listener = ListenerSpec { name: name(), port: 1433, addresses: Vec::new() };
        let address = AddressSpec { address: "192.0.2.1".to_owned(), mask: None, network: None };
        let level = SetOption { key: Key::FailureConditionLevel, from: Json::Null, to: json!(2) };
        let added = AddAddress { listener: name(), address: address.clone() };
        assert_frozen([
            (task(Create(group.clone())), "creation of the availability group g"),
            (task(Drop(group)), "removal of the availability group g"),
            (task(AddDatabase(name())), "addition of the database l to g"),
            (task(RemoveDatabase(name())), "removal of the database l from g"),
            (task(level), "change of failure-condition-level of g to 2"),
            (task(AddListener(listener.clone())), "addition of the listener l to g"),
            (task(RemoveListener(listener)), "removal of the listener l from g"),
            (task(added), "addition of 192.0.2.1 to the listener l"),
            (task(RemoveAddress { listener: name(), address }), "removal of 192.0.2.1 from the listener l"),
            (
                task(SetPort { listener: name(), from: None, to: None }),
                "change of the port of the listener l",
            ),
        ]);
    }
}
