//! The differences that only come from what an export covers.

use callboard_validator::change::ssis::stores::is_made_by_setup;
use callboard_validator::change::{Kind, Setting, Value, Volume};

use super::Differences;

impl Differences {
    /// Whether no step is planned for a setting, because nobody has read it or it belongs to Setup. What the desired
    /// estate asks of an unread registry value becomes manual work.
    pub(super) fn leaves_alone(&mut self, setting: &Setting) -> bool {
        let (old, new) = (self.current.description(), self.desired.description());
        match setting {
            Setting::RegistryValue { .. } if old.is_unseen(setting) => {
                let wanted = self.desired.read(setting);
                self.manual_follow_ups.push(format!(
                    "{setting} was not collected, so no step sets it. Check that it is {wanted}."
                ));
                true
            }
            Setting::Folder(Volume::Local(_), path) => is_made_by_setup(path),
            Setting::Rights { volume: volume @ Volume::Local(_), path, .. } if is_made_by_setup(path) => {
                old.file_or_folder_value(&Setting::Folder(volume.clone(), path.clone())).is_none()
            }
            Setting::File(Volume::Local(node), path) if is_made_by_setup(path) => {
                let is_unused = !self.desired.estate().intended.is_empty();
                let [was_listed, is_listed] =
                    [old, new].map(|side| matches!(side.file_or_folder_value(setting), Some(Value::File(_))));

                // Between two typed estates, leaving the file out is an edit, which must not meet silence.
                if !is_listed && was_listed && !old.is_collected() && new.has(Kind::Node, node) {
                    self.manual_follow_ups.push(format!(
                        "The desired estate leaves out {path} on {node}. It belongs to Setup, so no step deletes it."
                    ));
                }
                !is_listed || old.is_unseen(setting) && is_unused
            }
            _ => false,
        }
    }
}
