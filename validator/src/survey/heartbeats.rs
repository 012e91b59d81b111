//! Defaults for heartbeat thresholds and the lease timeout.

use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::WindowsVersion;

use super::Survey;
use crate::document::values::Unit;

impl Survey {
    /// Returns the `LeaseTimeout` of an availability group, or its default.
    pub(crate) fn lease_timeout(&self, resource: usize) -> Millis {
        self.document.resource[resource]
            .value
            .lease_timeout
            .value()
            .and_then(|value| value.time(Unit::Milliseconds))
            .unwrap_or(Millis::seconds(20))
    }

    /// Whether update KB 3153887 is installed, if the estate says so. It gives Windows Server 2012 R2 the
    /// heartbeat thresholds of 2016.
    pub(crate) fn has_heartbeat_update(&self) -> Option<bool> {
        let (_, stated) = self
            .document
            .assumptions
            .0
            .iter()
            .find(|(name, _)| name.value == Assumption::HeartbeatUpdate.name())?;
        Some(stated.value.to_string() != "missing")
    }

    /// Returns the release whose default heartbeat thresholds apply, taking update KB 3153887 into account.
    pub(crate) fn heartbeat_defaults(&self, windows: WindowsVersion) -> WindowsVersion {
        match (windows, self.has_heartbeat_update()) {
            (WindowsVersion::Ws2012R2, None | Some(true)) => WindowsVersion::Ws2016,
            _ => windows,
        }
    }
}
