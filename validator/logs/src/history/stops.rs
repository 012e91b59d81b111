//! Finds the records that only follow from an orderly stop.

use super::Step;
use super::records::{RecordId, Records};
use crate::cause::Cause;
use crate::servers::{PerServer, Server};
use crate::signs::CauseEvidence::UnexplainedFailure;

/// The longest time for which SQL Server goes on logging after it was told to stop.
const MAX_STOP_MS: i64 = 600_000;

/// Lists the losses of quorum, leases and roles that a server reports while it stops. They are no faults.
pub(super) fn find_aftermath(records: &Records, servers: &[Server]) -> Vec<RecordId> {
    let mut aftermath = Vec::new();
    let mut stops = PerServer::<Option<RecordId>>::new(servers);
    for (id, record) in records.iter() {
        let (Some(server), Some(_)) = (record.server, record.time) else { continue };
        let is_stopping = stops[server].is_some_and(|stop| records.elapsed(stop, id) <= MAX_STOP_MS);
        let is_loss = record.evidence == UnexplainedFailure
            || matches!(record.cause(), Some(Cause::QuorumLost | Cause::LeaseExpired));
        match record.step {
            Some(Step::Stops) => stops[server] = Some(id),
            Some(Step::Starts { .. } | Step::Boots | Step::Loads | Step::Follows | Step::TakesOver) => {
                stops[server] = None;
            }
            _ if is_stopping && is_loss => aftermath.push(id),
            _ => {}
        }
    }
    aftermath
}
