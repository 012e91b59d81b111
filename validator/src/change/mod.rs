//! A cluster that is changed setting by setting, as an administrator does. Begin with [`Description::read`] and [`LiveCluster`].
//!
//! A change edits the description, which is lowered again while the simulation goes on. So the engine and the rules know
//! nothing of changes, and a plan and a PowerShell session meet the same cluster.

mod cluster;
mod description;
mod drive_letter;
mod estate_files;
mod machines;
mod manual;
mod networks;
mod properties;
mod read;
mod registry;
mod rename;
mod replicas;
mod setting;
mod storage;
mod structure;
mod thing;
mod write;

pub use crate::document::keys::{Effect, Key};
pub use cluster::{LiveCluster, Refusal};
pub use description::{AVAILABLE_STORAGE, CORE_ROLE, Description, Kind};
pub use estate_files::ESTATE_FILE;
pub use properties::{PROPERTIES, Property};
pub use registry::{Registry, RegistryData};
pub use replicas::{ReplicaOperation, ReplicaWork};
pub use setting::{Dependencies, Setting, TextFile, Value, Volume, Witness, dependencies_of_expression};
pub use storage::{parent_of, rights_in_letters};
pub use thing::Extras;
