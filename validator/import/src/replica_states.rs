//! Completes what secondaries say about the states of replicas with what the primary said in an earlier import,
//! and warns of what is wrong or still unread.

use callboard_check::syntax::nearest::join_names;
use callboard_check::words::names::same_name;
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::unknown::{WarnedState, WarningKind};

use super::databases::WARNING_PROPERTIES;
use super::health::{engine_of_replica, is_node_down, is_stopped};
use super::hosts::host_of_server_name;
use super::inventory::{Inventory, InventoryObject};
use super::notes::{Note, Notes};
use super::outage::NO_PRIMARY_PROPERTY;
use super::record::ObjectKind;
use super::replicas::{ONLY_ITSELF_PROPERTY, PRIMARY_REPLICA_PROPERTY};
use super::results::Rounds;

/// The imported property that marks a group whose rows come from the query.
pub(super) const QUERIED_PROPERTY: &str = "Queried";
/// The imported property of a replica with the state that its failover readiness implies.
pub(super) const READINESS_PROPERTY: &str = "Readiness";
/// The imported property of a replica with its last commit when its lag was measured.
pub(super) const MEASURED_COMMIT_PROPERTY: &str = "MeasuredCommit";
/// The imported property of a replica with its last commit in a result that has no lag.
pub(super) const OWN_COMMIT_PROPERTY: &str = "OwnCommit";

/// The imported property of a SYNCHRONIZED replica with the age of its last redone commit, in seconds.
pub(super) const COMMIT_LAG_PROPERTY: &str = "CommitLag";

pub(super) const ROLE: &str = "reported-role";
const STATE: &str = "synchronization-state";
const LAG: &str = "estimated-data-loss";
pub(super) const MOVING_LAG: &str = "moving-lag";

pub(super) fn complete(inventory: &mut Inventory, rounds: &Rounds, notes: &mut Notes) {
    for replica in inventory.objects_of_kind_mut(ObjectKind::Replica) {
        apply_readiness(replica);
        apply_progress(replica);
    }
    for replica in inventory.objects_of_kind(ObjectKind::Replica) {
        report_troubles(replica, inventory, notes);
    }
    for group in inventory.objects_of_kind(ObjectKind::AvailabilityGroup) {
        let is_known_by_one = group.number_fact(ONLY_ITSELF_PROPERTY) == Some(1);
        if let ([only], true) =
            (&inventory.children_of(ObjectKind::Replica, &[group.name()])[..], is_known_by_one)
            && inventory.listed_object_kinds.contains(&ObjectKind::Node)
        {
            let text = format!(
                "the other replicas of `{}` were not read, because `{}` lists only itself",
                group.name(),
                only.name()
            );
            notes.push_finding(&only.at, text);
        }
        if group.has_fact(QUERIED_PROPERTY) && !is_known_by_one && !has_no_primary(group, inventory) {
            match find_unread_lag(group, inventory) {
                Some(note) => notes.findings.push(note),
                None => report_unread_primary(group, inventory, rounds, notes),
            }
        }
    }
}

/// Reports why a replica gets no data. What the estate records of a secondary needs no import warning beside it.
fn report_troubles(replica: &InventoryObject, inventory: &Inventory, notes: &mut Notes) {
    let [not_joined, missing, suspended, stalled, disconnected] = WARNING_PROPERTIES;
    let kinds = [
        (not_joined, None),
        (missing, Some(WarningKind::Stalled)),
        (suspended, Some(WarningKind::Suspended)),
        (stalled, Some(WarningKind::Stalled)),
        (disconnected, Some(WarningKind::Disconnected)),
    ];
    for (key, kind) in kinds {
        let Some(text) = replica.text_fact(key) else { continue };
        let is_recorded = key == not_joined || key == suspended || key == disconnected;
        // A suspension on the primary shows as a fault of each secondary.
        let stops_secondaries = key == suspended
            && inventory
                .children_of(ObjectKind::Replica, &[replica.parent_name()])
                .iter()
                .any(|other| is_secondary(other, inventory));
        if is_recorded && (is_secondary(replica, inventory) || is_resolving(replica)) || stops_secondaries {
            notes.push_stated_fault(&replica.facts[key].at, text.to_owned());
        } else {
            let state = kind.map(|kind| WarnedState::of_replica(kind, replica.name(), replica.parent_name()));
            notes.findings.push(Note { state, ..Note::new(&replica.facts[key].at, text.to_owned()) });
        }
    }
}

pub(super) fn is_resolving(replica: &InventoryObject) -> bool {
    replica.text_fact(ROLE) == Some("RESOLVING")
}

/// One RESOLVING replica may only be cut off, so each must say so or be down, unless the cluster has said it.
pub(super) fn has_no_primary(group: &InventoryObject, inventory: &Inventory) -> bool {
    let replicas = inventory.children_of(ObjectKind::Replica, &[group.name()]);
    group.has_fact(NO_PRIMARY_PROPERTY)
        || replicas.iter().any(|one| is_resolving(one))
            && replicas
                .iter()
                .all(|one| is_resolving(one) || is_node_down(inventory, host_of_server_name(one.name())))
}

fn is_secondary(replica: &InventoryObject, inventory: &Inventory) -> bool {
    let group = inventory.get(ObjectKind::AvailabilityGroup, &[replica.parent_name()]);
    let primary = group.and_then(|group| group.text_fact(PRIMARY_REPLICA_PROPERTY));
    primary.is_some_and(|primary| !same_name(primary, replica.name()))
}

/// The reasons come from the instances, so call this once they are in the inventory.
pub(super) fn report_unexplained_disconnections(inventory: &Inventory, notes: &mut Notes) {
    let [.., disconnected] = WARNING_PROPERTIES;
    for replica in inventory.objects_of_kind(ObjectKind::Replica) {
        let Some(text) = replica.text_fact(disconnected) else { continue };
        let has_reason = is_node_down(inventory, host_of_server_name(replica.name()))
            || ["connect-error", "endpoint-fault", ROLE].iter().any(|key| replica.text_fact(key).is_some())
            || engine_of_replica(inventory, replica.name()).is_some_and(is_stopped);
        if is_secondary(replica, inventory) && !has_reason {
            let text = format!("{text}, for a reason that was not read");
            let state =
                WarnedState::of_replica(WarningKind::Disconnected, replica.name(), replica.parent_name());
            notes.exclusions.push(Note::of_state(&replica.facts[disconnected].at, text, state));
        }
    }
}

fn apply_readiness(replica: &mut InventoryObject) {
    let Some(readiness) = replica.facts.remove(READINESS_PROPERTY) else { return };
    // Readiness does not say why a replica gets no data, or whether that has ended.
    if replica.text_fact(STATE) != Some(SynchronizationState::NotSynchronizing.name()) {
        replica.facts.insert(STATE.to_owned(), readiness);
    }
}

/// A secondary that has moved on since its lag was measured has an unknown lag.
fn apply_progress(replica: &mut InventoryObject) {
    /// The seconds that can lie between the results of one round over all replicas.
    const SAME_ROUND: u64 = 15 * 60;
    let commits = replica.number_fact(OWN_COMMIT_PROPERTY).zip(replica.number_fact(MEASURED_COMMIT_PROPERTY));
    if commits.is_some_and(|(own, measured)| own.abs_diff(measured) > SAME_ROUND) {
        replica.facts.remove(LAG);
        replica.facts.remove(MOVING_LAG);
    }
    replica.facts.remove(OWN_COMMIT_PROPERTY);
}

fn find_unread_lag(group: &InventoryObject, inventory: &Inventory) -> Option<Note> {
    let primary = group.text_fact(PRIMARY_REPLICA_PROPERTY);
    let mut unread = inventory.children_of(ObjectKind::Replica, &[group.name()]);
    unread.retain(|replica| {
        !replica.has_fact(LAG) && !primary.is_some_and(|name| same_name(name, replica.name()))
    });

    let place = &unread.first()?.at;
    let text = format!(
        "the lag of {} in `{}` was not read, because a secondary does not report it; run the query on the primary{}",
        join_names(unread.iter().map(|replica| replica.name())),
        group.name(),
        primary.map_or_default(|name| format!(", `{name}`"))
    );
    Some(Note::new(place, text))
}

/// A secondary can look healthy while its primary has lost a database, so only the primary shows that a group works.
fn report_unread_primary(group: &InventoryObject, inventory: &Inventory, rounds: &Rounds, notes: &mut Notes) {
    let Some(primary) = group.text_fact(PRIMARY_REPLICA_PROPERTY) else { return };
    if is_node_down(inventory, host_of_server_name(primary))
        || notes.has_gap_of(primary)
        || rounds.has_current_result(primary)
    {
        return;
    }

    let text = format!(
        "`{primary}` has no current result here, and no secondary shows whether its databases are online; run the query on the primary, `{primary}`"
    );
    notes.push_gap_of_server(primary, &group.at, text);
}
