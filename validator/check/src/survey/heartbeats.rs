//! Defaults for heartbeat thresholds and the lease timeout.

use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::WindowsVersion;

use super::Survey;
use crate::document::values::{Quantity, Unit};
use crate::words::keywords;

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
        let stated = self.assumption_override(Assumption::HeartbeatUpdate)?;
        Some(keywords::find_keyword(&stated.to_string(), &["missing"]).is_none())
    }

    /// Returns the value with which the estate's `[assumptions]` table overrides one of the simulator's
    /// assumptions, under any spelling of its name.
    pub(crate) fn assumption_override(&self, assumption: Assumption) -> Option<&Quantity> {
        let mut entries = self.document.assumptions.0.iter();
        let (_, value) =
            entries.find(|(name, _)| keywords::property_to_key(&name.value) == assumption.name())?;
        Some(&value.value)
    }

    /// Returns the release whose default heartbeat thresholds apply, taking update KB 3153887 into account.
    pub(crate) fn release_for_heartbeat_defaults(&self, windows: WindowsVersion) -> WindowsVersion {
        match (windows, self.has_heartbeat_update()) {
            (WindowsVersion::Ws2012R2, None | Some(true)) => WindowsVersion::Ws2016,
            _ => windows,
        }
    }
}
