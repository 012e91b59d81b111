//! What can be changed, and to what.

use std::fmt;

use super::description::Kind;
use super::properties::Property;
use super::registry::RegistryData;
use super::replicas::ReplicaWork;
use crate::document::keys::{Effect, Key};
use crate::survey::dependencies;
use crate::words::names::{folded, same_name};

/// Where a file lies.
#[derive(Debug, Clone, PartialEq)]
pub enum Volume {
    /// On a local drive of this node.
    Local(String),
    /// On this clustered disk.
    Disk(String),
}

/// One thing that is read by one command and changed by another. Its text names it, and no other.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Setting {
    /// Whether a node is a member, and its state.
    Node(String),
    /// Whether a role exists.
    Role(String),
    /// Whether a resource exists, its type and its role.
    Resource(String),
    /// The node that owns a role.
    Owner(String),
    /// Whether a resource is online.
    State(String),
    /// A common or private property of the thing of this name.
    Property(String, &'static Property),
    /// Of a role.
    PreferredOwners(String),
    /// Of a resource.
    PossibleOwners(String),
    /// Of a resource.
    Dependencies(String),
    /// The witness of the cluster.
    Witness,
    /// Whether a registry key is saved with a resource.
    Checkpoint { resource: String, key: String },
    /// The start type of a service, if it is installed.
    StartType { node: String, service: String },
    /// The account of a service.
    ServiceAccount { node: String, service: String },
    /// Whether a service runs outside the cluster.
    Service { node: String, service: String },
    /// A registry value; the default value has an empty name.
    RegistryValue { node: String, key: String, name: String },
    /// Whether a folder exists.
    Folder(Volume, String),
    /// The content of a file.
    File(Volume, String),
    /// What an account may do in a folder, in the letters of `icacls`.
    Rights { volume: Volume, path: String, account: String },
    /// Whether a node has been updated and restarted.
    Update(String),
    /// A key of the estate that no command of ours changes. An empty key stands for the whole thing.
    Other { kind: Kind, name: String, key: &'static str },
    /// Which of two names a role, resource or network has.
    Name { kind: Kind, old: String, new: String },
    /// Whether SQL Server Setup has added a node to a failover cluster instance.
    Instance { node: String, resource: String },
    /// Whether a person has moved the files of a disk to other disks.
    Files { from: String, to: Vec<String> },
    /// Whether a person has given an instance of SQL Server the new paths of its files.
    FilePaths(String),
    /// Whether a person has done some work on a replica of an availability group.
    Replica(Box<ReplicaWork>),
}

impl Setting {
    /// The setting that holds a key of the thing of this name. Keys that a command of their own changes have other variants.
    pub fn of_key(name: &str, key: Key) -> Setting {
        match Property::of_key(key) {
            Some(property) => Setting::Property(name.to_owned(), property),
            None => Setting::Other { kind: Kind::of(key), name: name.to_owned(), key: key.name() },
        }
    }

    /// Equal for all spellings of the same setting.
    pub fn identity(&self) -> String {
        folded(&self.to_string())
    }

    /// The key of an estate that holds it, if one does.
    pub fn key(&self) -> Option<Key> {
        match self {
            Setting::Property(_, property) => Some(property.id()),
            Setting::Other { kind, key, .. } => {
                kind.keys().find(|known| known.name() == *key || known.row().other_name == Some(key))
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

    /// When a new value takes effect. Whatever a command orders, such as a move or a restart, begins at once.
    pub fn effect(&self) -> Effect {
        match (self.key(), self) {
            (Some(key), _) => key.row().effect,
            (None, Setting::Other { .. }) => Effect::NotSimulated,
            (None, _) => Effect::AtOnce,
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
            Setting::Name { kind, old, .. } => write!(f, "Name of the {} {old}", kind.word()),
            Setting::Instance { node, resource } => write!(f, "Installation of {resource} on {node}"),
            Setting::Files { from, .. } => write!(f, "Move of the files of {from}"),
            Setting::FilePaths(resource) => write!(f, "New file paths in {resource}"),
            Setting::Replica(work) => write!(f, "{work}"),
            Setting::Update(node) => write!(f, "Update of {node}"),
            Setting::Other { kind, name, key: "" } => write!(f, "The {} {name}", kind.word()),
            Setting::Other { name, key, .. } if name.is_empty() => write!(f, "The setting {key}"),
            Setting::Other { kind, name, key } => {
                write!(f, "The setting {key} of the {} {name}", kind.word())
            }
        }
    }
}

impl Volume {
    /// The name of the node or the disk.
    pub fn name(&self) -> &str {
        let (Volume::Local(name) | Volume::Disk(name)) = self;
        name
    }

    /// Whether that is a node or a resource.
    pub fn kind(&self) -> Kind {
        match self {
            Volume::Local(_) => Kind::Node,
            Volume::Disk(_) => Kind::Resource,
        }
    }

    /// The key that lists its files.
    pub(super) fn files(&self) -> Key {
        if self.kind() == Kind::Node { Key::NodeFiles } else { Key::DiskFiles }
    }

    /// The key that lists its folders.
    pub(super) fn folders(&self) -> Key {
        if self.kind() == Kind::Node { Key::NodeFolders } else { Key::DiskFolders }
    }
}

/// All of the parts, and any name of a part.
pub type Dependencies = Vec<Vec<String>>;

/// Reads `([A] or [B]) and [C]`.
pub fn dependencies_of_expression(expression: &str) -> Result<Dependencies, String> {
    dependencies::parse(expression)
}

/// A kind of witness.
#[derive(Debug, Clone, PartialEq)]
pub enum Witness {
    /// A disk with one vote.
    Disk,
    /// A disk with the only vote.
    DiskOnly,
    /// A file share, with its path if the estate has it.
    Share(Option<String>),
    /// A storage account.
    Cloud,
}

/// The content of a file.
#[derive(Debug, Clone, PartialEq)]
pub struct TextFile {
    /// With its line ends.
    pub text: String,
    /// Otherwise it is UTF-8.
    pub is_utf16: bool,
}

/// What a setting holds. Its text is what the change script reads from a cluster.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Value {
    /// There is no such thing.
    None,
    /// The estate says that it was not read.
    Unknown,
    /// A state, such as [`Value::ONLINE`].
    Word(&'static str),
    /// In the unit of Windows.
    Number(i64),
    /// A name, a path or other text.
    Text(String),
    /// Names whose order counts.
    Sequence(Vec<String>),
    /// Names in any order.
    Set(Vec<String>),
    /// A dependency expression.
    Dependencies(Dependencies),
    /// A resource that exists.
    Resource { kind: String, role: String },
    /// A witness, and the name of its resource.
    Witness(Witness, String),
    /// A file that exists.
    File(TextFile),
    /// A registry value that exists.
    Data(RegistryData),
    /// A part of an estate.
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

    /// Whether Windows takes both for the same.
    pub fn means(&self, other: &Value) -> bool {
        self == other || same_name(&self.to_string(), &other.to_string())
    }

    /// The names in a list or a dependency expression.
    pub fn names(&self) -> Vec<String> {
        match self {
            Value::Sequence(names) | Value::Set(names) => names.clone(),
            Value::Dependencies(parts) => parts.concat(),
            _ => Vec::new(),
        }
    }
}

/// In the order of `StringComparer.OrdinalIgnoreCase`, which the script sorts by.
fn sorted(mut names: Vec<String>, glue: &str) -> String {
    let capital = |letter: char| {
        let mut all = letter.to_uppercase();
        all.next().filter(|_| all.next().is_none()).unwrap_or(letter)
    };
    names.sort_by_cached_key(|name| name.chars().map(capital).collect::<String>());
    names.join(glue)
}

/// Without the order of lists.
fn plain(json: &serde_json::Value) -> String {
    match json {
        serde_json::Value::Null => String::new(),
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Array(items) => sorted(items.iter().map(plain).collect(), ", "),
        serde_json::Value::Object(table) => format!(
            "({})",
            sorted(table.iter().map(|(key, value)| format!("{key} {}", plain(value))).collect(), "; ")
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
            Value::Set(names) => sorted(names.clone(), ", "),
            Value::Dependencies(parts) => sorted(
                parts
                    .iter()
                    .map(|any| match &any[..] {
                        [one] => one.clone(),
                        _ => format!("({})", sorted(any.clone(), " or ")),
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
                let hash =
                    hmac_sha256::Hash::hash(file.text.lines().collect::<Vec<_>>().join("\n").as_bytes());
                hash[..6].iter().fold("content ".to_owned(), |text, byte| format!("{text}{byte:02X}"))
            }
            Value::Data(data) => data.text.clone(),
            Value::Other(json) => plain(json),
        };
        f.write_str(if text.is_empty() { "none" } else { &text })
    }
}
