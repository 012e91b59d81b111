//! Decides whether the simulation covers the effect of a change. The match is exhaustive, so each new kind of
//! setting must be classified.

use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_validator::change::{Key, ReplicaOperation, Setting, SettingEffect, Value};

use crate::planner::differences::Differences;
use crate::planner::services::WindowsServiceKind;
use crate::planner::step::{Lifecycle, SettingChange};

pub(super) fn is_simulated(change: &SettingChange, differences: &Differences) -> bool {
    let is_known = |service| differences.service_class(service) != WindowsServiceKind::NotSimulated;
    let SettingChange { setting, from, to, .. } = change;
    match setting {
        // The settings of an object that is being created or removed cannot interrupt anything.
        _ if change.lifecycle != Lifecycle::Kept => true,
        Setting::Service { service, .. } => *to == Value::RUNNING || is_known(service),
        Setting::StartType { service, .. } => {
            *from == Value::None || ![Value::None, Value::DISABLED].contains(to) || is_known(service)
        }
        Setting::ServiceAccount { service, .. } => is_known(service),
        // A new network has no traffic yet. An old one may have traffic that the estate does not describe.
        Setting::Other { .. } if setting.is_existence() => *to == Value::PRESENT,
        // If the disk's drive letters are known, `tasks/disks.rs` stops the resources that use it.
        Setting::Other { name, .. } if setting.key() == Some(Key::Volumes) => {
            !from.is_equivalent_to(&Value::None) || differences.current.resource(name).is_err()
        }
        // Only SSIS reads the files of a share, and `tasks/machines.rs` stops it meanwhile.
        Setting::Other { .. } if setting.key() == Some(Key::Shares) => {
            let before = change.cluster_before.description();
            before.files_edited_on_shares(change.cluster_after.description()).is_some()
        }
        Setting::Property(..) | Setting::Other { .. } => {
            setting.when_effective() != SettingEffect::InterruptionNotSimulated
        }
        // A failover cluster instance changes its account through its resource.
        Setting::ReplicaTaskDone(work) => {
            !matches!(work.operation, ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, .. })
                || change.cluster_before.find_replica(&work.availability_group, &work.replica).is_ok_and(
                    |(view, id)| matches!(view.estate.replicas[id].instance, ReplicaInstance::StandAlone(_)),
                )
        }
        Setting::GroupTaskDone(_) | Setting::ApplicationTest | Setting::Repair(_) => true,
        Setting::CloudTaskDone(_) => false,
        Setting::Node(_)
        | Setting::Role(_)
        | Setting::Resource(_)
        | Setting::ObjectName { .. }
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
        | Setting::Release(_)
        | Setting::Adapter(_)
        | Setting::InstanceSetupOnNode { .. }
        | Setting::DiskFilesMoved { .. }
        | Setting::PackagesCopied(_)
        | Setting::DirectoryTaskDone(_)
        | Setting::SqlFilePathsUpdated(_) => true,
    }
}
