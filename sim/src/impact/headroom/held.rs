//! Finds the primaries that keep their logs for a replica.

use std::collections::{BTreeMap, BTreeSet};

use crate::decisions::availability::AvailabilityGroupView;
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ReplicaId, ResourceId};
use crate::model::replica_health::ReplicaHealth;
use crate::model::stall::Stall;
use crate::model::time::Millis;
use crate::working::log_space::{GrowingLogs, Headroom, NearlyFullLog};
use crate::world::World;

/// One instance whose logs cannot be truncated.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HeldLog {
    pub primary: String,
    /// The replicas for which it keeps them.
    pub absent: BTreeSet<String>,
    /// The groups of which it is the primary.
    pub groups: Vec<ResourceId>,
    /// `None` if its free space is not known.
    pub headroom: Option<Headroom>,
}

impl HeldLog {
    /// Lists the logs that are held in a state, the most urgent first.
    pub fn now(estate: &Estate, world: &World) -> Vec<HeldLog> {
        HeldLog::after_loss(estate, world, NodeSet::EMPTY)
    }

    /// Lists those that the loss of some nodes would hold. If a primary is lost, each replica that may follow it counts.
    pub fn after_loss(estate: &Estate, world: &World, lost: NodeSet) -> Vec<HeldLog> {
        let mut instances = Instances::default();
        let is_lost = |id: &ReplicaId| estate.replica_nodes(*id).difference(lost).is_empty();
        for view in AvailabilityGroupView::all(estate, world).filter(|view| view.has_active_primary()) {
            let (present, mut absent): (Vec<ReplicaId>, Vec<ReplicaId>) =
                view.group.replicas.iter().partition(|id| !is_lost(id) && view.takes_part(**id));
            let stalled = |id: &ReplicaId| if is_lost(id) { None } else { stalled_databases(view, *id) };
            absent.retain(|id| stalled(id).is_none_or(|names| !names.is_empty()));
            if absent.is_empty() {
                continue;
            }
            let only: Option<Vec<_>> = absent.iter().map(stalled).collect();
            let only = only.map(|lists| BTreeSet::from_iter(lists.concat()));
            // The log grows on the other secondaries too, where it can share a volume with that of another group.
            present.iter().for_each(|id| instances.add_logs(view, *id, only.clone()));
            if lost.is_empty() || absent.iter().any(is_lost) {
                let rank = |id: &ReplicaId| (*id == view.primary(), view.is_automatic_failover_partner(*id));
                let best = present.iter().map(rank).max();
                for id in present.iter().filter(|id| Some(rank(id)) == best) {
                    instances.add_primary(view, *id, &absent);
                }
            }
        }
        instances.estimate()
    }

    /// Lists each primary as if none of its logs were truncated, whatever the reason.
    pub fn of_all(estate: &Estate, world: &World) -> Vec<HeldLog> {
        let mut instances = Instances::default();
        for view in AvailabilityGroupView::all(estate, world) {
            instances.add_logs(view, view.primary(), None);
            instances.add_primary(view, view.primary(), &[]);
        }
        instances.estimate()
    }

    /// Returns a key that puts the shortest time first, then the least room, and last what is not known.
    pub fn urgency(&self) -> (Millis, u64) {
        let headroom = self.headroom.as_ref();
        (
            headroom.and_then(Headroom::time).unwrap_or(Millis(u64::MAX)),
            headroom.map_or(u64::MAX, |one| one.room),
        )
    }
}

/// The values of `log_reuse_wait_desc` that end by themselves, or with the next log backup.
pub const ROUTINE_WAITS: [&str; 6] =
    ["NOTHING", "LOG_BACKUP", "CHECKPOINT", "LOG_SCAN", "DATABASE_SNAPSHOT_CREATION", "OTHER_TRANSIENT"];

impl NearlyFullLog {
    /// Lists the nearly full logs of a group that the next log backup will not free.
    pub(crate) fn find_held(view: AvailabilityGroupView<'_>) -> Vec<NearlyFullLog> {
        let health = &view.estate.replicas[view.group.initial_primary].health;
        // SQL Server shows one wait at a time, so LOG_BACKUP can hide a secondary that gets no data.
        let waits_for_secondary = |database: String| {
            let mut absent = view.secondaries().filter(|id| !view.takes_part(*id));
            view.has_active_primary()
                && absent.any(|id| stalled_databases(view, id).is_none_or(|names| names.contains(&database)))
        };

        let mut all = NearlyFullLog::find(&view.group.logs, &health.disk_space);
        all.retain(|one| {
            !one.lasting_waits(health).is_empty() || waits_for_secondary(one.log.database.to_lowercase())
        });
        all
    }

    /// Returns the waits that can be this log's, and that outlast a log backup. `health` is that of the primary.
    pub fn lasting_waits<'a>(&self, health: &'a ReplicaHealth) -> Vec<&'a String> {
        let mut waits = self.log.waits(health);
        waits.retain(|wait| !ROUTINE_WAITS.iter().any(|routine| wait.eq_ignore_ascii_case(routine)));
        waits
    }
}

/// Returns the only databases whose log a connected secondary holds, in lower case; `None` if it holds all.
fn stalled_databases(view: AvailabilityGroupView<'_>, id: ReplicaId) -> Option<Vec<String>> {
    let estate = view.estate;
    let stalls = estate.stalls_under(view.primary(), id);
    if stalls.is_empty() || !view.reaches_primary(id) {
        return None;
    }
    let replica = &estate.replicas[id];
    let mut names: Vec<&String> = Vec::new();
    for stall in stalls {
        let named = match stall {
            Stall::SecondPrimary
            | Stall::ServerDown
            | Stall::InstanceStopped
            | Stall::UnfitEndpoint(..)
            | Stall::NoPrimary
            | Stall::Resolving
            | Stall::Endpoint(_)
            | Stall::Disconnected(_) => return None,
            // A database that the primary cannot use writes no log.
            Stall::NotJoined(_) | Stall::UnusableOnPrimary(_) => continue,
            Stall::Unusable(_) => {
                Vec::from_iter(replica.health.unusable_databases.iter().map(|(name, _)| name))
            }
            Stall::SuspendedOnPrimary(primary) => {
                Vec::from_iter(&estate.replicas[primary].suspended_databases)
            }
            Stall::Unexplained => estate.unexplained_databases(id),
            Stall::Suspended => Vec::from_iter(&replica.suspended_databases),
        };
        if named.is_empty() {
            return None;
        }
        names.extend(named);
    }
    Some(names.into_iter().map(|name| name.to_lowercase()).collect())
}

/// What grows on each instance, by its name in lower case.
#[derive(Default)]
struct Instances<'a>(BTreeMap<String, (HeldLog, Vec<GrowingLogs<'a>>)>);

impl<'a> Instances<'a> {
    fn add_logs(&mut self, view: AvailabilityGroupView<'a>, id: ReplicaId, only: Option<BTreeSet<String>>) {
        let replica = &view.estate.replicas[id];
        let (_, logs) = self.0.entry(replica.server_name.to_lowercase()).or_default();
        logs.push(GrowingLogs { logs: &view.group.logs, disks: &replica.health.disk_space, only });
    }

    fn add_primary(&mut self, view: AvailabilityGroupView<'a>, id: ReplicaId, absent: &[ReplicaId]) {
        let name = |id: &ReplicaId| view.estate.replicas[*id].server_name.clone();
        let (held, _) = self.0.entry(name(&id).to_lowercase()).or_default();
        held.primary = name(&id);
        held.absent.extend(absent.iter().map(name));
        held.groups.push(view.group.resource);
    }

    fn estimate(self) -> Vec<HeldLog> {
        let primaries = self.0.into_values().filter(|(held, _)| !held.groups.is_empty());
        let mut all = Vec::from_iter(
            primaries.map(|(held, logs)| HeldLog { headroom: Headroom::estimate(&logs), ..held }),
        );
        all.sort_by_key(HeldLog::urgency);
        all
    }
}
