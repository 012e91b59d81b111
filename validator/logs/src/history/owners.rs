//! Reads the changes of owner in cluster.log and in event logs.

use std::collections::BTreeMap;

use super::records::Records;
use super::{Change, Downtime, Host, Outcome, RoleKind, Step};
use crate::cause::Cause;
use crate::incident::{MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS};
use crate::observation::Observation;
use crate::signs::CauseEvidence::ProvenCause;

/// Settles the records of the cluster whose meaning depends on others. Afterwards each move has one record
/// with [`Step::Moves`], which names the old and the new owner as far as they are known.
pub(super) fn interpret(records: &mut Records) {
    let mut owners: BTreeMap<String, (String, i64)> = BTreeMap::new();
    for id in records.ids() {
        match records[id].step {
            Some(Step::Disconnects) if misses_heartbeats(records, records.time(id)) => {
                records[id].evidence = ProvenCause(Cause::HeartbeatsLost);
            }
            Some(Step::Moves | Step::Online) => follow_owner(&mut records[id], &mut owners),
            _ => {}
        }
    }
}

fn misses_heartbeats(records: &Records, time: i64) -> bool {
    records
        .between(time - MAX_RECORD_GAP_MS, time + MAX_CAUSE_DELAY_MS)
        .any(|(_, record)| record.cause() == Some(Cause::HeartbeatsLost))
}

/// Compares a record with the last known owner of its role, and the time at which that was logged.
fn follow_owner(record: &mut Observation, owners: &mut BTreeMap<String, (String, i64)>) {
    let time = record.millis();
    let is_move = record.step == Some(Step::Moves);
    let names = &mut record.mentioned_names;
    let new = if is_move { names.target_node_or_address.clone() } else { record.logging_node.clone() };
    let Some((role, new)) = names.role.as_ref().zip(new) else {
        if is_move {
            record.step = None;
        }
        return;
    };
    let known = owners.insert(role.to_lowercase(), (new.clone(), time));
    let is_other = |node: &String| !node.eq_ignore_ascii_case(&new);
    // Each node logs a move, and so do several sections of cluster.log.
    let is_repeated =
        known.as_ref().is_some_and(|(owner, since)| !is_other(owner) && time - since <= MAX_RECORD_GAP_MS);
    let previous = known.map(|(owner, _)| owner).filter(is_other);
    if is_move && names.node.as_ref().is_some_and(|old| !is_other(old)) {
        // A takeover from a lost node names the survivor twice.
        names.node = None;
        record.summary_template = "{peer} takes over {role}";
    }
    if is_move && is_repeated {
        record.step = None;
    } else if is_move || previous.is_some() {
        names.node = names.node.take().or(previous);
        names.target_node_or_address = Some(new);
        record.step = Some(Step::Moves);
    }
}

/// Returns the moves among the records of an incident. `lost_node` had the roles whose old owner is not named.
pub(crate) fn owner_changes(records: &[&Observation], lost_node: Option<&String>) -> Vec<Change> {
    let mut first_signs = BTreeMap::new();
    let mut arrivals = BTreeMap::new();
    for record in records {
        if let Some(role) = record.online_role() {
            arrivals.insert(role, *record);
        } else if let Some(role) = &record.mentioned_names.role
            && record.shows_cause_or_failure()
        {
            first_signs.entry(role).or_insert(record.millis());
        }
    }
    let change = |record: &&Observation| {
        let names = &record.mentioned_names;
        let (role, to) = names.role.as_ref().zip(names.target_node_or_address.as_ref())?;
        let from = names.node.as_ref().or(lost_node.filter(|node| !node.eq_ignore_ascii_case(to)));
        let arrival = arrivals.get(role).filter(|arrival| arrival.millis() > record.millis());
        let downtime = arrival
            .zip(first_signs.get(role))
            .and_then(|(end, start)| u64::try_from(end.millis() - start).ok());
        Some(Change {
            role: role.clone(),
            kind: RoleKind::Other,
            from: from.cloned().map(Host::Named),
            to: Some(Host::Named(to.clone())),
            outcome: Outcome::Moved,
            downtime: downtime.map(Downtime::AtLeast),
            observation: (*record).clone(),
            online: arrival.map(|online| Box::new((*online).clone())),
        })
    };
    records.iter().filter(|record| record.step == Some(Step::Moves)).filter_map(change).collect()
}
