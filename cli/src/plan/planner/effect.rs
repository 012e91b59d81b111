//! Whether the effect of a change is simulated. Each kind of setting has to say so here.

use callboard_validator::change::{Effect, Key, ReplicaOperation, Setting, Value};

use super::differences::Differences;
use super::services::ServiceClass;
use super::step::{Change, Tie};

pub(super) fn is_simulated(change: &Change, all: &Differences<'_>) -> bool {
    let is_known = |service| all.class_of(service) != ServiceClass::Foreign;
    let Change { setting, from, to, .. } = change;
    match setting {
        // The settings of an object that is not in use yet, or any more, interrupt nothing.
        _ if change.tie != Tie::None => true,
        Setting::Service { service, .. } => *to == Value::RUNNING || is_known(service),
        Setting::StartType { service, .. } => {
            *from == Value::None || ![Value::None, Value::DISABLED].contains(to) || is_known(service)
        }
        Setting::ServiceAccount { service, .. } => is_known(service),
        // A new network carries nothing yet. What an old one carries beside the cluster is not known.
        Setting::Other { key: "", .. } => *to == Value::PRESENT,
        // `tasks/disks.rs` stops the users of a disk whose letters are known.
        Setting::Other { name, .. } if setting.key() == Some(Key::Volumes) => {
            !from.means(&Value::None) || all.current.resource(name).is_err()
        }
        Setting::Property(..) | Setting::Other { .. } => setting.effect() != Effect::NotSimulated,
        Setting::Replica(work) => {
            matches!(work.operation, ReplicaOperation::SetMode { .. } | ReplicaOperation::Synchronize(_))
        }
        Setting::Node(_)
        | Setting::Role(_)
        | Setting::Resource(_)
        | Setting::Name { .. }
        | Setting::Owner(_)
        | Setting::State(_)
        | Setting::PreferredOwners(_)
        | Setting::PossibleOwners(_)
        | Setting::Dependencies(_)
        | Setting::Witness
        | Setting::Checkpoint { .. }
        | Setting::RegistryValue { .. }
        | Setting::Folder(..)
        | Setting::File(..)
        | Setting::Rights { .. }
        | Setting::Update(_)
        | Setting::Instance { .. }
        | Setting::Files { .. }
        | Setting::FilePaths(_) => true,
    }
}
