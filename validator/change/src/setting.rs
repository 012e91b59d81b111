//! The settings of a cluster that can be changed, and their values.

use std::fmt;

use callboard_check::document::keys::{Key, SettingEffect};
use callboard_check::source::text::declared_encoding_span;
use callboard_check::words::dependencies;
use callboard_check::words::names::same_name;

use super::adapters::Adapter;
use super::cloud::CloudTask;
use super::description::Kind;
use super::groups::GroupTask;
use super::properties::Property;
use super::registry::RegistryData;
use super::releases::Software;
use super::replicas::ReplicaTask;

/// The storage that holds a file: a node's local drives or a clustered disk.
#[derive(Debug, Clone, PartialEq)]
pub enum Volume {
    /// The local drives of the node with this name.
    Local(String),
    /// The clustered disk with this resource name.
    Disk(String),
}

/// One aspect of a cluster that can be read and changed, such as a property or a role's owner. Its `Display`
/// text is for people; [`Setting::identity`] identifies it.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Setting {
    /// The membership and state of the named node.
    Node(String),
    /// Whether a role exists.
    Role(String),
    /// The existence, type and role of the named resource.
    Resource(String),
    /// The node that owns a role.
    Owner(String),
    /// Whether a resource is online.
    State(String),
    /// A common or private property of the named object.
    Property(String, &'static Property),
    /// The preferred owner nodes of the named role.
    PreferredOwners(String),
    /// The possible owner nodes of the named resource.
    PossibleOwners(String),
    /// The dependencies of the named resource.
    Dependencies(String),
    /// The witness of the cluster.
    Witness,
    /// Whether a resource has a registry checkpoint for a key.
    Checkpoint { resource: String, key: String },
    /// The start type of a Windows service on a node, if it is installed there.
    StartType { node: String, service: String },
    /// The logon account of a Windows service on a node.
    ServiceAccount { node: String, service: String },
    /// Whether a Windows service runs on a node without being managed by the cluster.
    Service { node: String, service: String },
    /// A registry value; the default value has an empty name.
    RegistryValue { node: String, key: String, name: String },
    /// Whether a folder exists on a node or clustered disk.
    Folder(Volume, String),
    /// The content of a file on a node or clustered disk.
    File(Volume, String),
    /// The rights of an account on a folder, in the notation of `icacls`.
    Rights { volume: Volume, path: String, account: String },
    /// Whether a node has had its updates installed and has been restarted.
    Update(String),
    /// An estate key that callboard has no PowerShell command to change. An empty key means the existence of
    /// the whole object.
    Other { kind: Kind, name: String, key: &'static str },
    /// The current name of a role, resource or network that is being renamed.
    ObjectName { kind: Kind, old: String, new: String },
    /// Whether SQL Server Setup has added a node to a failover cluster instance.
    InstanceSetupOnNode { node: String, resource: String },
    /// Whether a person has moved the files of a disk to other disks. `packages` has the old and the new place
    /// of each folder with SSIS packages.
    DiskFilesMoved { from: String, to: Vec<String>, packages: Vec<[String; 2]> },
    /// Whether a person has given an instance of SQL Server the new paths of its files.
    SqlFilePathsUpdated(String),
    /// Whether a person has completed a manual task on a replica of an availability group.
    ReplicaTaskDone(Box<ReplicaTask>),
    /// The release of Windows or SQL Server, by its name in an estate.
    Release(Software),
    /// Whether a task in SQL Server on an availability group is completed.
    GroupTaskDone(Box<GroupTask>),
    /// The subnet in which a node has an adapter, such as `192.0.2.0/24`.
    Adapter(Box<Adapter>),
    /// Whether a person has completed a task at a load balancer or in a cloud network.
    CloudTaskDone(Box<CloudTask>),
    /// Whether a person has tested the applications during a DR test.
    #[doc(hidden)]
    ApplicationTest,
    /// Whether the SSIS packages were copied to their new folder.
    #[doc(hidden)]
    PackagesCopied(Box<super::ssis::stores::StoreMove>),
    /// Whether a fix plan has made a repair.
    #[doc(hidden)]
    Repair(Box<super::Repair>),
    /// Whether a person has completed a task in Active Directory.
    #[doc(hidden)]
    DirectoryTaskDone(Box<super::directory::DirectoryTask>),
}

/// Names a [`Setting::Other`], without an article.
fn name_other(kind: Kind, name: &str, key: &str) -> String {
    match (name, key) {
        (_, "") => format!("{} {name}", kind.display_name()),
        ("", _) => format!("setting {key}"),
        _ => format!("setting {key} of the {} {name}", kind.display_name()),
    }
}

impl Setting {
    /// Returns the [`Setting`] that stands for an estate key of the named cluster object. Do not use it for
    /// keys that have their own enum variant, such as the owner node.
    pub fn from_key(name: &str, key: Key) -> Setting {
        match Property::from_key(key) {
            Some(property) => Setting::Property(name.to_owned(), property),
            None => Setting::Other { kind: Kind::from_key(key), name: name.to_owned(), key: key.name() },
        }
    }

    /// Returns the setting that says whether an object exists, for a kind without a variant of its own.
    pub(crate) fn existence(kind: Kind, name: String) -> Setting {
        Setting::Other { kind, name, key: "" }
    }

    /// Whether this setting says that an object such as a network exists.
    #[doc(hidden)]
    pub fn is_existence(&self) -> bool {
        matches!(self, Setting::Other { key, .. } if key.is_empty())
    }

    /// Returns the estate key that stores this setting, if there is one.
    pub fn key(&self) -> Option<Key> {
        match self {
            Setting::Property(_, property) => Some(property.estate_key()),
            Setting::Other { kind, key, .. } => {
                kind.keys().find(|known| known.name() == *key || known.row().alternative_name == Some(key))
            }
            Setting::Owner(_) => Some(Key::OwnerNode),
            Setting::State(_) => Some(Key::ResourceState),
            Setting::PreferredOwners(_) => Some(Key::PreferredOwners),
            Setting::PossibleOwners(_) => Some(Key::PossibleOwners),
            Setting::Dependencies(_) => Some(Key::DependsOn),
            Setting::Witness => Some(Key::QuorumResource),
            Setting::StartType { .. } => Some(Key::StartType),
            Setting::ServiceAccount { .. } => Some(Key::ServiceAccount),
            _ => None,
        }
    }

    /// Returns when a new value takes effect. Commands such as a move or restart begin immediately.
    pub fn when_effective(&self) -> SettingEffect {
        match (self.key(), self) {
            (Some(key), _) => key.row().takes_effect,
            (None, Setting::Other { .. }) => SettingEffect::InterruptionNotSimulated,
            (None, _) => SettingEffect::AppliesImmediately,
        }
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Setting::Node(node) => write!(f, "Node {node}"),
            Setting::Role(role) => write!(f, "Role {role}"),
            Setting::Resource(resource) => write!(f, "Resource {resource}"),
            Setting::Owner(role) => write!(f, "Owner node of {role}"),
            Setting::State(resource) => write!(f, "State of {resource}"),
            Setting::Property(_, property) if property.of == Kind::Cluster => {
                write!(f, "{} of the cluster", property.name)
            }
            Setting::Property(name, property) => write!(f, "{} of {name}", property.name),
            Setting::PreferredOwners(role) => write!(f, "Preferred owners of {role}"),
            Setting::PossibleOwners(resource) => write!(f, "Possible owners of {resource}"),
            Setting::Dependencies(resource) => write!(f, "Dependencies of {resource}"),
            Setting::Witness => f.write_str("Witness"),
            Setting::Checkpoint { resource, key } => write!(f, "Registry checkpoint {key} of {resource}"),
            Setting::StartType { node, service } => write!(f, "Start type of {service} on {node}"),
            Setting::ServiceAccount { node, service } => write!(f, "Account of {service} on {node}"),
            Setting::Service { node, service } => {
                write!(f, "Service {service} on {node}, outside the cluster")
            }
            Setting::RegistryValue { node, key, name } if name.is_empty() => {
                write!(f, "Registry key {key} on {node}")
            }
            Setting::RegistryValue { node, key, name } => {
                write!(f, "Registry value {name} in {key} on {node}")
            }
            Setting::Folder(volume, path) => write!(f, "Folder {path} on {}", volume.name()),
            Setting::File(volume, path) => write!(f, "File {path} on {}", volume.name()),
            Setting::Rights { volume, path, account } => {
                write!(f, "Rights of {account} in {path} on {}", volume.name())
            }
            Setting::ObjectName { kind, old, .. } => write!(f, "Name of the {} {old}", kind.display_name()),
            Setting::InstanceSetupOnNode { node, resource } => {
                write!(f, "Installation of {resource} on {node}")
            }
            Setting::PackagesCopied(moved) => write!(f, "Copy of the packages to {}", moved.to),
            Setting::DiskFilesMoved { from, .. } => write!(f, "Move of the files of {from}"),
            Setting::SqlFilePathsUpdated(resource) => write!(f, "New file paths in {resource}"),
            Setting::ReplicaTaskDone(work) => write!(f, "{work}"),
            Setting::Adapter(adapter) => write!(f, "{adapter}"),
            Setting::Release(software) => write!(f, "{software}"),
            Setting::GroupTaskDone(work) => write!(f, "{work}"),
            Setting::CloudTaskDone(work) => write!(f, "{work}"),
            Setting::Repair(repair) => write!(f, "{repair}"),
            Setting::DirectoryTaskDone(work) => write!(f, "{work}"),
            Setting::ApplicationTest => f.write_str("Test of the applications"),
            Setting::Update(node) => write!(f, "Update of {node}"),
            Setting::Other { kind, name, key } => write!(f, "The {}", name_other(*kind, name, key)),
        }
    }
}

impl Volume {
    /// Returns the name of the node or disk resource that holds this volume.
    pub fn name(&self) -> &str {
        let (Volume::Local(name) | Volume::Disk(name)) = self;
        name
    }

    /// Returns the kind of object that holds this volume: a node or a disk resource.
    pub fn kind(&self) -> Kind {
        match self {
            Volume::Local(_) => Kind::Node,
            Volume::Disk(_) => Kind::Resource,
        }
    }

    /// Returns the estate key that lists the volume's files.
    pub(super) fn estate_key_for_files(&self) -> Key {
        if self.kind() == Kind::Node { Key::NodeFiles } else { Key::DiskFiles }
    }

    /// Returns the estate key that lists the volume's folders.
    pub(super) fn estate_key_for_folders(&self) -> Key {
        if self.kind() == Kind::Node { Key::NodeFolders } else { Key::DiskFolders }
    }
}

/// The dependencies of a resource: every inner list needs at least one of its resources online.
pub type Dependencies = Vec<Vec<String>>;

/// Parses a dependency expression such as `([A] or [B]) and [C]`.
pub fn dependencies_of_expression(expression: &str) -> Result<Dependencies, String> {
    dependencies::parse_expression(expression)
}

/// The kind of quorum witness.
#[derive(Debug, Clone, PartialEq)]
pub enum Witness {
    /// A disk witness that votes along with the nodes.
    Disk,
    /// A disk witness that has the only vote.
    DiskOnly,
    /// A file share witness, with its path if the estate has it.
    Share(Option<String>),
    /// A cloud witness in an Azure storage account.
    Cloud,
}

/// The content and encoding of a text file on a node or disk.
#[derive(Debug, Clone, PartialEq)]
pub struct TextFile {
    /// The decoded text, with its original line endings.
    pub text: String,
    /// Whether the file is saved as UTF-16 instead of UTF-8.
    pub is_utf16: bool,
}

impl TextFile {
    /// Returns the text as a plan stores and compares it. A plan writes UTF-8 or UTF-16, so the XML declaration must
    /// not name a code page. `Read-TextFile` in the change script follows the same rule.
    pub(super) fn unicode_text(&self) -> String {
        let mut text = self.text.clone();
        let is_unicode = |name: &str| name.starts_with(['u', 'U']) && !name.eq_ignore_ascii_case("us-ascii");
        if let Some(name) =
            declared_encoding_span(&text).filter(|name| !text.is_ascii() && !is_unicode(&text[name.clone()]))
        {
            text.replace_range(name, "utf-8");
        }
        text
    }
}

/// The value of a [`Setting`]. Its `Display` text equals what the PowerShell script that `plan` generates
/// reads from a real cluster.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Value {
    /// The object or value does not exist in the cluster.
    None,
    /// A setting's value that is unknown, because it was not exported from the real cluster.
    Unknown,
    /// A fixed keyword for a state, such as [`Value::ONLINE`].
    Word(&'static str),
    /// A number in the unit that Windows uses for the setting.
    Number(i64),
    /// A setting's value that is a name, a path or other text.
    Text(String),
    /// A list of names whose order matters, such as preferred owners.
    Sequence(Vec<String>),
    /// A set of names whose order does not matter, such as possible owners.
    Set(Vec<String>),
    /// The dependency expression of a resource.
    Dependencies(Dependencies),
    /// The type and role of an existing resource.
    Resource { kind: String, role: String },
    /// A witness, and the name of its resource.
    Witness(Witness, String),
    /// The content of an existing file.
    File(TextFile),
    /// The data of an existing registry value.
    Data(RegistryData),
    /// The JSON value of an estate key that has no variant of its own.
    Other(serde_json::Value),
}

#[allow(missing_docs, reason = "plain words")]
impl Value {
    pub const PRESENT: Value = Value::Word("present");
    pub const ONLINE: Value = Value::Word("Online");
    pub const OFFLINE: Value = Value::Word("Offline");
    pub const UP: Value = Value::Word("Up");
    pub const PAUSED: Value = Value::Word("Paused");
    pub const DOWN: Value = Value::Word("Down");
    pub const RUNNING: Value = Value::Word("running");
    pub const STOPPED: Value = Value::Word("stopped");
    pub const DISABLED: Value = Value::Word("Disabled");
    pub const DONE: Value = Value::Word("done");

    /// Whether Windows would treat both values as equal, ignoring case and the order of sets.
    pub fn is_equivalent_to(&self, other: &Value) -> bool {
        self == other || same_name(&self.to_string(), &other.to_string())
    }

    /// Returns the node or resource names in a list or a dependency expression. Empty for any other value.
    pub fn names(&self) -> Vec<String> {
        match self {
            Value::Sequence(names) | Value::Set(names) => names.clone(),
            Value::Dependencies(parts) => parts.concat(),
            _ => Vec::new(),
        }
    }
}

/// Sorts names like `StringComparer.OrdinalIgnoreCase`, as the generated PowerShell script does, and joins
/// them.
fn sort_and_join(mut names: Vec<String>, separator: &str) -> String {
    let capital = |letter: char| {
        let mut all = letter.to_uppercase();
        all.next().filter(|_| all.next().is_none()).unwrap_or(letter)
    };
    names.sort_by_cached_key(|name| name.chars().map(capital).collect::<String>());
    names.join(separator)
}

/// Formats a JSON value as text, with lists and keys sorted so that their order does not matter.
fn sorted_json_text(json: &serde_json::Value) -> String {
    match json {
        serde_json::Value::Null => String::new(),
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Array(items) => sort_and_join(items.iter().map(sorted_json_text).collect(), ", "),
        serde_json::Value::Object(table) => format!(
            "({})",
            sort_and_join(
                table.iter().map(|(key, value)| format!("{key} {}", sorted_json_text(value))).collect(),
                "; "
            )
        ),
        other => other.to_string(),
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Value::None => String::new(),
            Value::Unknown => "not read".to_owned(),
            Value::Word(word) => (*word).to_owned(),
            Value::Number(number) => number.to_string(),
            Value::Text(text) => text.clone(),
            Value::Sequence(names) => names.join(", "),
            Value::Set(names) => sort_and_join(names.clone(), ", "),
            Value::Dependencies(parts) => sort_and_join(
                parts
                    .iter()
                    .map(|alternatives| match &alternatives[..] {
                        [only] => only.clone(),
                        _ => format!("({})", sort_and_join(alternatives.clone(), " or ")),
                    })
                    .collect(),
                " and ",
            ),
            Value::Resource { kind, role } => format!("{kind} in {role}"),
            Value::Witness(Witness::Disk, disk) => format!("the disk {disk}"),
            Value::Witness(Witness::DiskOnly, disk) => format!("only the disk {disk}"),
            Value::Witness(Witness::Share(Some(path)), _) => format!("the share {path}"),
            Value::Witness(Witness::Share(None), _) => "a share".to_owned(),
            Value::Witness(Witness::Cloud, _) => "a cloud witness".to_owned(),
            Value::File(file) => {
                let unicode = file.unicode_text();
                let hash = hmac_sha256::Hash::hash(unicode.lines().collect::<Vec<_>>().join("\n").as_bytes());
                hash[..6].iter().fold("content ".to_owned(), |text, byte| format!("{text}{byte:02X}"))
            }
            Value::Data(data) => data.text.clone(),
            Value::Other(json) => sorted_json_text(json),
        };
        f.write_str(if text.is_empty() { "none" } else { &text })
    }
}
