//! Temporary faults: how each one ends, and how long it lasts in a sweep (the search over all faults).

use super::cluster::Cluster;
use super::time::Millis;
use super::verb::{Action, Fault, StartKind};

impl Action {
    /// Returns the action that ends this fault; `None` for an action without a duration.
    pub fn action_ending_fault(&self) -> Option<Action> {
        match self {
            Action::NodePowerOff(node) => Some(Action::NodeStart { node: *node, how: StartKind::Normal }),
            Action::NetworkCut(reach) | Action::OneWayCut(reach) => Some(Action::NetworkHeal(reach.clone())),
            Action::WitnessLoss => Some(Action::WitnessReturn),
            Action::Fault(fault) => Some(Action::FaultEnds(*fault)),
            Action::Interruption { fault, .. } => fault.action_ending_fault(),
            _ => None,
        }
    }

    /// Returns how long a fault lasts when the search over all faults (a sweep) tries it as a temporary one.
    /// All faults but a frozen machine end before a heartbeat threshold is reached.
    pub(crate) fn temporary_fault_duration(&self, cluster: &Cluster) -> Option<Millis> {
        let length = match self {
            Action::Fault(Fault::NodeHang(_)) => return Some(Millis::seconds(30)),
            // The loss lasts long enough to miss one renewal of the reservation.
            Action::Fault(Fault::DiskPathLoss { .. }) => cluster.disk_arb_interval,
            // As in `observed:O-004`: the sooner a node is back, the sooner it can win the witness.
            Action::NodePowerOff(_)
            | Action::NetworkCut(_)
            | Action::WitnessLoss
            | Action::Fault(Fault::DnsLoss | Fault::AdLoss) => Millis::seconds(1),
            _ => return None,
        };
        let heartbeats = [cluster.same_subnet, cluster.cross_subnet, cluster.cross_site];
        Some(
            heartbeats
                .iter()
                .map(|heartbeat| heartbeat.delay.times(heartbeat.threshold.saturating_sub(1)))
                .fold(length, Millis::min),
        )
    }
}
