//! What a person needs to know about each kind of setting: how to read it, where to click to change it, and why
//! that usually fails.

use callboard_text::powershell::string_literal_for_console as literal;
use callboard_text::repairs::RepairWords;
use callboard_validator::change::{
    AVAILABLE_STORAGE, GroupOperation, Key, Kind, LiveCluster, Property, ReplicaOperation, Setting, Value,
    Volume,
};
use callboard_validator::words::resource_types::{ResourceType, ResourceTypeInfo};

use super::by_hand::{invoke_on_owning_node, object_lookup_command, registry_path};
use super::{SettingTransition, has_availability_group, releases};
use crate::planner::step::owning_object;

pub(crate) const REPLICA_QUERY: &str = "the query of `callboard import --query`";
const COLLECTOR: &str = "the script of `callboard import --collector`";

const READ_ONLY_ACCOUNT: &str = "your account may read this cluster but not change it.";
const REMOTING_BLOCKED: &str =
    "PowerShell remoting to the node is blocked, or a policy protects the setting.";
const DISK_UNUSABLE: &str = "the disk is full, write-protected or offline.";
const UNKNOWN_ACCOUNT: &str = "the account does not exist in this domain.";

pub(crate) struct Guide {
    /// The command that shows the present value.
    pub(crate) read: String,
    /// The menu path in Failover Cluster Manager or another tool of Windows.
    pub(crate) menu: Option<String>,
    /// The usual cause if the change fails.
    pub(crate) risk: &'static str,
}

/// A setting with what is known of its change. `after` is missing where no change is simulated.
struct Subject<'a> {
    setting: &'a Setting,
    from: &'a Value,
    to: &'a Value,
    after: Option<&'a LiveCluster>,
}

impl Guide {
    pub(crate) fn of_change(transition: &SettingTransition<'_>) -> Guide {
        let SettingTransition { setting, from, to, cluster_after, .. } = *transition;
        Subject { setting, from, to, after: Some(cluster_after) }.guide()
    }

    pub(crate) fn of_unread(setting: &Setting) -> Guide {
        Subject { setting, from: &Value::Unknown, to: &Value::Unknown, after: None }.guide()
    }

    fn new(read: impl Into<String>, risk: &'static str) -> Guide {
        Guide { read: read.into(), menu: None, risk }
    }

    fn with_menu(self, path: impl Into<Option<String>>) -> Guide {
        Guide { menu: path.into(), ..self }
    }
}

impl Subject<'_> {
    fn guide(&self) -> Guide {
        let (kind, name) = owning_object(self.setting);
        let object = object_lookup_command(kind, name);
        let whole = format!("{object} | Format-List *");
        let piped = |command: &str| format!("{object} | {command} | Format-List *");
        let on_node = |command: String| invoke_on_owning_node(self.setting, &command);
        let of_service = |service: &str, risk| {
            Guide::new(on_node(format!("sc.exe qc {}", literal(service))), risk)
                .with_menu(format!("On {name}, services.msc: {service}, Properties."))
        };
        let explorer = |volume: &Volume| {
            matches!(volume, Volume::Disk(_)).then(|| format!("File Explorer, on the node that owns {name}."))
        };
        match self.setting {
            Setting::Node(_) if *self.from == Value::None => {
                Guide::new(whole, "the node fails validation, or one was evicted less than a minute ago.")
                    .with_menu(in_manager("Nodes, Add Node"))
            }
            Setting::Node(_) if *self.to != Value::PAUSED => {
                Guide::new(whole, "the node or its Cluster service does not answer.")
                    .with_menu(self.menu(self.node_action()))
            }
            Setting::Node(_) => Guide::new(whole, "a role has no other node that may own it.")
                .with_menu(self.menu(self.node_action())),
            Setting::Role(_) | Setting::Resource(_) if *self.to == Value::None => {
                Guide::new(whole, READ_ONLY_ACCOUNT).with_menu(self.menu("Remove"))
            }
            Setting::Role(_) => {
                Guide::new(whole, READ_ONLY_ACCOUNT).with_menu(in_manager("Roles, Create Empty Role"))
            }
            Setting::Resource(_) => Guide::new(whole, READ_ONLY_ACCOUNT).with_menu(self.resource_menu(name)),
            Setting::ObjectName { .. } => Guide::new(whole, READ_ONLY_ACCOUNT).with_menu(in_manager(
                &format!("{}{}, Properties, General, Name", place_of(kind), self.from),
            )),
            Setting::Owner(role) if self.after.is_some_and(|after| has_availability_group(after, role)) => {
                Guide::new(
                    whole,
                    "the replica is not synchronized (error 41142), or the statement was not run on it.",
                )
            }
            Setting::Owner(_) => {
                Guide::new(whole, "the node is paused, or is no possible owner of one of the resources.")
                    .with_menu(self.menu("Move, Select Node"))
            }
            Setting::State(_) if *self.to == Value::ONLINE => {
                Guide::new(whole, self.start_failure(name)).with_menu(self.menu("Bring Online"))
            }
            Setting::State(_) => {
                Guide::new(whole, "running work delays the stop.").with_menu(self.menu("Take Offline"))
            }
            Setting::Property(_, property) => {
                let read = if property.is_private() {
                    piped(&format!("Get-ClusterParameter -Name {}", property.name))
                } else {
                    whole
                };
                Guide::new(read, READ_ONLY_ACCOUNT).with_menu(tab_of(property).map(|tab| self.menu(tab)))
            }
            Setting::PreferredOwners(_) => Guide::new(piped("Get-ClusterOwnerNode"), READ_ONLY_ACCOUNT)
                .with_menu(self.menu("Properties, General")),
            Setting::PossibleOwners(_) => Guide::new(piped("Get-ClusterOwnerNode"), READ_ONLY_ACCOUNT)
                .with_menu(self.menu("Properties, Advanced Policies")),
            Setting::Dependencies(_) => Guide::new(piped("Get-ClusterResourceDependency"), READ_ONLY_ACCOUNT)
                .with_menu(self.menu("Properties, Dependencies")),
            Setting::Checkpoint { .. } => Guide::new(piped("Get-ClusterCheckpoint"), READ_ONLY_ACCOUNT)
                .with_menu(self.menu("Properties, Registry Replication")),
            Setting::Witness => Guide::new(
                "Get-ClusterQuorum | Format-List *; (Get-ClusterQuorum).QuorumResource | \
                 Get-ClusterParameter",
                "a node cannot reach the witness, or the computer account of the cluster may not write to \
                 it.",
            )
            .with_menu(self.menu("More Actions, Configure Cluster Quorum Settings")),
            Setting::StartType { service, .. } | Setting::Service { service, .. } => {
                of_service(service, REMOTING_BLOCKED)
            }
            Setting::ServiceAccount { service, .. } => of_service(service, UNKNOWN_ACCOUNT),
            Setting::RegistryValue { key, .. } => Guide::new(
                on_node(format!("Get-ItemProperty -LiteralPath {}", registry_path(key))),
                REMOTING_BLOCKED,
            )
            .with_menu(format!(
                "On {name}, regedit. Change the value only: a key that is deleted and made again is no \
                 longer saved."
            )),
            Setting::Folder(volume, path) => {
                Guide::new(on_node(format!("Test-Path -LiteralPath {}", literal(path))), DISK_UNUSABLE)
                    .with_menu(explorer(volume))
            }
            Setting::File(volume, path) => {
                Guide::new(on_node(format!("Get-Content -LiteralPath {}", literal(path))), DISK_UNUSABLE)
                    .with_menu(explorer(volume))
            }
            Setting::Rights { path, .. } => {
                Guide::new(on_node(format!("icacls.exe {}", literal(path))), UNKNOWN_ACCOUNT)
                    .with_menu(format!("File Explorer: {path}, Properties, Security."))
            }
            Setting::Adapter(_) => Guide::new(
                "Get-ClusterNetworkInterface | Format-Table Node, Network, Address",
                "the two subnets are not routed, or a firewall between them blocks port 3343.",
            ),
            Setting::Release(software) => {
                Guide::new(releases::console_read_command(software), releases::usual_failure_cause(software))
            }
            Setting::Update(_) => {
                Guide::new(on_node("Get-HotFix".to_owned()), "the restart takes longer than expected.")
            }
            Setting::GroupTaskDone(task) => Guide::new(REPLICA_QUERY, group_risk(&task.operation)),
            Setting::ReplicaTaskDone(task) => Guide::new(REPLICA_QUERY, replica_risk(&task.operation)),
            Setting::CloudTaskDone(_) => Guide::new(
                "the portal of the cloud",
                "an address is in use, or a rule lacks floating IP. Only a client shows that.",
            ),
            Setting::Repair(repair) => Guide::new(COLLECTOR, RepairWords::of(repair).risk),
            Setting::ApplicationTest => Guide::new(
                "the applications",
                "a client still has the old address, or a firewall, login or job is missing on the new node.",
            ),
            Setting::InstanceSetupOnNode { .. } => Guide::new(
                COLLECTOR,
                "the node waits for a restart, or the cluster has no current validation report.",
            ),
            Setting::PackagesCopied(_) | Setting::DiskFilesMoved { .. } => {
                Guide::new(COLLECTOR, "a file is still open, or the new disk is too small.")
            }
            Setting::SqlFilePathsUpdated(_) => Guide::new(
                COLLECTOR,
                "the new folder does not exist, or the service account may not write to it.",
            ),
            Setting::Other { .. } | Setting::DirectoryTaskDone(_) => guide_for_key(self.setting.key()),
        }
    }

    /// Returns the path to an action on the setting's object.
    fn menu(&self, action: &str) -> String {
        let (kind, name) = owning_object(self.setting);
        in_manager(&format!("{}{name}, {action}", place_of(kind)))
    }

    fn node_action(&self) -> &'static str {
        if *self.to == Value::None {
            "More Actions, Evict"
        } else if *self.to == Value::PAUSED {
            "Pause, Drain Roles"
        } else if *self.from == Value::PAUSED {
            "Resume, Do Not Fail Roles Back"
        } else {
            "More Actions, Start or Stop Cluster Service"
        }
    }

    fn resource_menu(&self, name: &str) -> String {
        let (Value::None, Value::Resource { kind, role }) = (self.from, self.to) else {
            return self.menu("More Actions, Assign to Another Role");
        };
        if ResourceTypeInfo::named(kind).kind == ResourceType::PhysicalDisk {
            in_manager(&format!("Storage, Disks, Add Disk. It appears in {AVAILABLE_STORAGE}"))
        } else {
            in_manager(&format!("Roles, {role}, Add Resource, {kind}. In its Properties, name it {name}"))
        }
    }

    fn start_failure(&self, resource: &str) -> &'static str {
        let kind = self.after.map(|after| ResourceTypeInfo::named(after.description().type_of(resource)));
        kind.and_then(|kind| kind.start_failure).unwrap_or(
            "the service account cannot log on, or the start takes too long. See events 7000 and 7009 in \
             the System log.",
        )
    }
}

fn in_manager(path: &str) -> String {
    format!("Failover Cluster Manager: {path}.")
}

fn place_of(kind: Kind) -> &'static str {
    match kind {
        Kind::Node => "Nodes, ",
        Kind::Network => "Networks, ",
        Kind::Role => "Roles, ",
        Kind::Resource => "Roles, Resources, ",
        Kind::Estate | Kind::Cluster | Kind::Quorum => "the cluster",
    }
}

fn tab_of(property: &Property) -> Option<&'static str> {
    if property.name == "Address" {
        Some("Properties, General")
    } else if property.name.starts_with("Restart") || property.name == "PendingTimeout" {
        Some("Properties, Policies")
    } else if property.of == Kind::Role && property.name.contains("Fail") {
        Some("Properties, Failover")
    } else {
        None
    }
}

/// Returns the guide for a key that no command changes.
fn guide_for_key(key: Option<Key>) -> Guide {
    let is_in_sql_server =
        key.is_some_and(|key| key.row().export_source == Key::Replicas.row().export_source);
    let risk = if key == Some(Key::SqlServiceAccount) {
        "the password is wrong, or a node is down."
    } else if key == Some(Key::Volumes) {
        "another disk of the node still has the letter."
    } else {
        "nobody checks this change but you."
    };
    Guide::new(if is_in_sql_server { REPLICA_QUERY } else { COLLECTOR }, risk)
}

fn group_risk(operation: &GroupOperation) -> &'static str {
    use GroupOperation::*;
    match operation {
        Create(_) | AddDatabase(_) => {
            "a database has no full backup, or a secondary lacks its folders or already has one of that name."
        }
        AddListener(_) | AddAddress { .. } => {
            "the name or an address is in use, or the cluster may not create the computer object."
        }
        Drop(_)
        | RemoveDatabase(_)
        | SetOption { .. }
        | RemoveListener(_)
        | RemoveAddress { .. }
        | SetPort { .. } => "the statement was not run on the primary.",
    }
}

fn replica_risk(operation: &ReplicaOperation) -> &'static str {
    use ReplicaOperation::*;
    match operation {
        SetEstateKey { key: Key::ReplicaAccount, .. } => {
            "the password is wrong, or the account lacks CONNECT on the endpoints of the other replicas."
        }
        SetEstateKey { key: Key::SynchronizationState | Key::GrantedToSystem, .. } => {
            "the statement was not run on that replica, or your login lacks the right."
        }
        Add(_) => {
            "the endpoints cannot reach each other, or the new replica lacks the folders of a database."
        }
        Supply(_) => "the work was not done on that replica, or your login lacks the right.",
        SetEstateKey { .. } | SetMode { .. } | Synchronize(_) | Remove(_) => {
            "the statement was not run on the primary, or a replica is disconnected."
        }
    }
}
