//! A simulated cluster that is changed one setting at a time, as an administrator does. Start with
//! [`ClusterDescription::read`] and [`LiveCluster`].
//!
//! Each change edits the cluster description, from which the simulator's model is then rebuilt while the
//! simulation continues. The simulator and the validation rules therefore need no support for changes, and
//! the commands `plan` and `serve` work on the same cluster.
//!
//! Settings are read and written by typed keys. `fixes` applies a `Fix` to the cluster, and `ssis` derives the
//! cluster as it would be in a given SSIS layout.
//!
//! [`settings`] lists the settings in which two estates differ. This crate uses the simulator, `callboard-check` and
//! `callboard-tsql`.

mod adapters;
mod cloud;
mod cluster;
mod completion;
mod contained;
mod deferred_modes;
mod description;
#[doc(hidden)]
pub mod directory;
mod drive_letter;
mod edit;
mod estate_files;
mod fixes;
mod groups;
mod identity;
mod last_model;
mod listeners;
mod machines;
mod manual;
mod networks;
mod new_servers;
mod object;
mod observations;
mod options;
mod properties;
mod read;
mod recent_models;
mod registry;
mod releases;
mod rename;
mod repair;
mod replicas;
mod routing;
mod server_objects;
mod setting;
pub mod settings;
mod shares;
mod snapshot;
#[doc(hidden)]
pub mod ssis;
mod state_validator;
mod storage;
mod structure;
mod unread;
mod write;

pub use adapters::{Adapter, AdapterSubnet};
pub use callboard_check::document::keys::{Key, SettingEffect};
pub use cloud::{CloudNeed, CloudTask};
pub use cluster::{LiveCluster, Refusal};
#[doc(hidden)]
pub use description::{AVAILABLE_STORAGE, CORE_ROLE, ClusterDescription, Kind};
pub use estate_files::ESTATE_FILE;
#[doc(hidden)]
pub use fixes::property_set_by;
pub use groups::{GROUP_KINDS, GroupOperation, GroupSpec, GroupTask};
pub use listeners::{AddressSpec, ListenerResources, ListenerSpec, listener_resource_name};
#[doc(hidden)]
pub use new_servers::NewServer;
pub use object::UnsimulatedState;
pub use options::SqlOption;
#[doc(hidden)]
pub use properties::{PROPERTIES, Property};
pub use registry::{Registry, RegistryData};
pub use releases::Software;
#[doc(hidden)]
pub use repair::{Repair, SUSPENDED_BY_USER};
pub use replicas::{ReplicaOperation, ReplicaTask};
pub use routing::{NO_ROUTING, RoutingList};
pub use setting::{Dependencies, Setting, TextFile, Value, Volume, Witness, dependencies_of_expression};
pub use state_validator::StateValidator;
pub use storage::{describe_icacls_rights, format_icacls_rights, parent_of};
