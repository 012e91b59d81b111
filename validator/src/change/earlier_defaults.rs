//! The defaults of Windows Server 2022 and later as versions before 0.2.2 had them. A plan of such a version
//! was approved with these values in its commands, so it is built with them again.

use callboard_sim::model::version::WindowsVersion;

use super::{LiveCluster, Setting, Value};
use crate::document::keys::Key;

/// Returns the earlier and the present default of a key, in the unit of Windows.
pub(super) fn both_defaults(key: Key, windows: WindowsVersion) -> Option<[u64; 2]> {
    let releases = [WindowsVersion::Ws2019, windows];
    match key {
        Key::RestartPeriod if windows == WindowsVersion::Ws2022 => {
            Some(releases.map(|one| one.restart_period().0))
        }
        Key::RetryPeriodOnFailure => Some(releases.map(|one| one.retry_period_on_failure().0)),
        Key::ClusSvcHangTimeout => Some(releases.map(|one| one.hang_timeout().0 / 1000)),
        _ => None,
    }
}

impl LiveCluster {
    /// Whether the estate leaves a setting at its default, and some version took that to be `value`.
    #[doc(hidden)]
    pub fn may_default_to(&self, setting: &Setting, value: &Value) -> bool {
        let (Setting::Property(name, property), Value::Number(number)) = (setting, value) else {
            return false;
        };
        let defaults = both_defaults(property.estate_key(), self.estate().cluster.windows);
        defaults.zip(u64::try_from(*number).ok()).is_some_and(|(defaults, number)| defaults.contains(&number))
            && !self.description().has_explicit_value(name, property.estate_key())
    }
}
