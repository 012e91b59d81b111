//! What a change of state costs an availability group besides its outage.
//!
//! It is derived from two states alone, so that a what-if and each step of a plan get the same result. The
//! states can have different estates, so replicas are named, not numbered.

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::duties::ReadRoute;
use crate::model::estate::Estate;
use crate::model::flaw::FlawKind;
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::server_object::{Cost, ServerObjectKind};
use crate::model::time::Millis;
use crate::working::Gap;
use crate::world::World;
use crate::world::changes::ChangedRoles;

/// One consequence for a group that is online.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SideEffect {
    /// The new primary lacks these objects, so the group is not working (`ag:AG-130`). Only this effect
    /// changes a verdict.
    NotWorking(Vec<Gap>),
    /// These jobs are disabled on the new primary.
    JobsDisabled(Vec<Gap>),
    /// These clients stay with the old primary, which they name (`ag:AG-131`).
    ClientsLeftBehind {
        /// The computers of the clients.
        hosts: Vec<String>,
        /// The old primary.
        server: String,
    },
    /// The group has no listener, so no client follows it from this old primary.
    NoListener(String),
    /// The databases are usable only this long after the role is Online (`ag:AG-135`).
    Redo(Millis),
    /// Read-only clients are refused.
    ReadersRefused,
    /// Read-only clients land on the primary.
    ReadersOnPrimary,
    /// These secondaries can no longer be read.
    ReadersLoseReplica(Vec<String>),
    /// No replica is preferred for backups.
    BackupsSkipped,
    /// The primary keeps its log for these secondaries, which get no data.
    LogHeld(Vec<String>),
    /// So many objects differ on the new primary that the group is not known to use.
    OtherDifferences(usize),
    /// These kinds of object were not read on both the old and the new primary.
    NotCompared(Vec<ServerObjectKind>),
    /// The replica that is now preferred for backups has no job for them.
    BackupsEnd {
        /// The preferred replica.
        replica: String,
        /// The job that takes the log backups on another replica.
        job: String,
    },
    /// Replication and change data capture read only the log that these secondaries have, and they get none.
    ReplicationWaits {
        /// The replicated databases.
        databases: Vec<String>,
        /// The secondaries.
        replicas: Vec<String>,
    },
}

impl SideEffect {
    /// Returns whether it is worth a word even if it lasts only while a node is patched.
    pub fn matters_briefly(&self) -> bool {
        match self {
            SideEffect::NotWorking(_)
            | SideEffect::ClientsLeftBehind { .. }
            | SideEffect::NoListener(_)
            | SideEffect::Redo(_)
            | SideEffect::ReadersRefused
            | SideEffect::ReadersOnPrimary
            | SideEffect::ReadersLoseReplica(_)
            | SideEffect::JobsDisabled(_)
            | SideEffect::BackupsEnd { .. }
            | SideEffect::ReplicationWaits { .. }
            | SideEffect::BackupsSkipped => true,
            SideEffect::LogHeld(_) | SideEffect::OtherDifferences(_) | SideEffect::NotCompared(_) => false,
        }
    }

    /// Returns whether both are the same kind of effect, whatever they name.
    pub fn is_like(&self, other: &SideEffect) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

/// A [`SideEffect`] with its group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupSideEffect {
    /// The resource of the group, in the later estate.
    pub availability_group: ResourceId,
    /// The name of the primary in the later state.
    pub primary: String,
    /// The consequence.
    pub effect: SideEffect,
}

impl GroupSideEffect {
    pub(crate) fn is_like(&self, other: &GroupSideEffect) -> bool {
        self.availability_group == other.availability_group && self.effect.is_like(&other.effect)
    }
}

/// Lists the side effects on the groups in some roles.
pub fn side_effects_in(
    roles: &ChangedRoles,
    before: (&Estate, &World),
    after: (&Estate, &World),
) -> Vec<GroupSideEffect> {
    let mut all = Vec::new();
    for now in AvailabilityGroupView::all(after.0, after.1).filter(|view| {
        roles.has(view.estate.resources[view.group.resource].group) && view.has_active_primary()
    }) {
        let name = &now.estate.resources[now.group.resource].name;
        let Some(resource) = find_group(before.0, name, now.group.resource) else { continue };
        let Some(group) = before.0.availability_group(resource) else { continue };
        let change =
            Change { earlier: AvailabilityGroupView { estate: before.0, world: before.1, group }, now };
        all.extend(change.effects().into_iter().map(|effect| GroupSideEffect {
            availability_group: now.group.resource,
            primary: server_name(now, now.primary()).to_owned(),
            effect,
        }));
    }
    all
}

/// Finds a group by its name. It has the id `likely` unless resources were added or removed.
fn find_group(estate: &Estate, name: &str, likely: ResourceId) -> Option<ResourceId> {
    let groups = estate.availability_groups.iter().map(|group| group.resource);
    let likely = estate.availability_group(likely).map(|group| group.resource);
    likely.into_iter().chain(groups).find(|one| estate.resources[*one].name.eq_ignore_ascii_case(name))
}

fn server_name<'a>(view: AvailabilityGroupView<'a>, replica: ReplicaId) -> &'a str {
    &view.estate.replicas[replica].server_name
}

fn find_replica(view: AvailabilityGroupView<'_>, name: &str) -> Option<ReplicaId> {
    view.group.replicas.iter().copied().find(|id| server_name(view, *id).eq_ignore_ascii_case(name))
}

fn has_backups(view: AvailabilityGroupView<'_>) -> bool {
    view.backup_replica(|replica| view.takes_part(replica)).is_some()
}

/// Wraps a list in its effect; `None` if it is empty.
fn effect_of<T>(items: Vec<T>, effect: impl FnOnce(Vec<T>) -> SideEffect) -> Option<SideEffect> {
    if items.is_empty() { None } else { Some(effect(items)) }
}

/// One group in two states.
#[derive(Clone, Copy)]
struct Change<'a> {
    earlier: AvailabilityGroupView<'a>,
    now: AvailabilityGroupView<'a>,
}

impl<'a> Change<'a> {
    fn effects(self) -> Vec<SideEffect> {
        let mut all = Vec::new();
        let has_failed_over = find_replica(self.now, self.old_primary()) != Some(self.now.primary());
        if has_failed_over {
            all.extend(effect_of(self.gaps(Cost::NotWorking), SideEffect::NotWorking));
            all.extend(effect_of(self.gaps(Cost::ManualStep), SideEffect::JobsDisabled));
            all.extend(self.clients());
            if self.now.group.lacks_listener {
                all.push(SideEffect::NoListener(self.old_primary().to_owned()));
            }
            let redo = self.now.estate.replicas[self.now.primary()].redo_time;
            all.extend(redo.filter(|time| *time > Millis::ZERO).map(SideEffect::Redo));
        }
        all.extend(self.readers());
        if has_backups(self.earlier) && !has_backups(self.now) {
            all.push(SideEffect::BackupsSkipped);
        }
        all.extend(self.backup_job());
        all.extend(self.replication());
        all.extend(self.log());
        if has_failed_over {
            all.extend(effect_of(self.gaps(Cost::NoneKnown), |gaps| {
                SideEffect::OtherDifferences(gaps.len())
            }));
            all.extend(self.not_compared());
        }
        all
    }

    fn old_primary(self) -> &'a str {
        server_name(self.earlier, self.earlier.primary())
    }

    fn gaps(self, cost: Cost) -> Vec<Gap> {
        Gap::find(self.now.estate, self.now.primary(), cost)
    }

    fn clients(self) -> Option<SideEffect> {
        let server = self.old_primary().to_owned();
        let clients = self.earlier.group.direct_clients.iter();
        let left = clients.filter(|client| client.connects_to == self.earlier.primary());
        let hosts = left.map(|client| client.host.clone()).collect();
        effect_of(hosts, |hosts| SideEffect::ClientsLeftBehind { hosts, server })
    }

    fn readers(self) -> Option<SideEffect> {
        let route = self.now.read_route();
        let earlier_route = self.earlier.read_route();
        match route {
            Some(ReadRoute::Refused) if earlier_route != route => return Some(SideEffect::ReadersRefused),
            Some(ReadRoute::Primary) | None if earlier_route == Some(ReadRoute::Secondary) => {
                return Some(SideEffect::ReadersOnPrimary);
            }
            // The clients connect again, and are routed to another secondary.
            Some(ReadRoute::Secondary) => return None,
            Some(ReadRoute::Refused | ReadRoute::Primary) | None => {}
        }
        let primary = self.now.primary();
        let is_lost = |name: &&str| match find_replica(self.now, name) {
            Some(replica) if replica == primary => !self.now.takes_readers_as_primary(),
            Some(replica) => !self.now.is_readable_secondary(replica),
            None => true,
        };
        let readable = self.earlier.secondaries().filter(|id| self.earlier.is_readable_secondary(*id));
        let lost = readable.map(|id| server_name(self.earlier, id)).filter(is_lost).map(str::to_owned);
        effect_of(lost.collect(), SideEffect::ReadersLoseReplica)
    }

    fn backup_job(self) -> Option<SideEffect> {
        let preferred =
            |view: AvailabilityGroupView<'a>| view.backup_replica(|replica| view.takes_part(replica));
        let flaws = self.now.estate.resources[self.now.group.resource].flaws.iter();
        let flaw = flaws
            .filter(|flaw| flaw.kind == FlawKind::NoBackupJob)
            .find(|flaw| preferred(self.now).is_some_and(|id| self.now.replica_node(id) == flaw.node))?;
        let replica = server_name(self.now, preferred(self.now)?);
        let is_new = preferred(self.earlier) != find_replica(self.earlier, replica)
            || find_replica(self.now, self.old_primary()) != Some(self.now.primary());
        is_new.then(|| SideEffect::BackupsEnd { replica: replica.to_owned(), job: flaw.subject.clone() })
    }

    /// Names those of the secondaries that have stopped getting data for which `counts` holds.
    fn newly_without_data(self, counts: impl Fn(ReplicaId) -> bool) -> Vec<String> {
        let took_part =
            |name: &&str| find_replica(self.earlier, name).is_some_and(|id| self.earlier.takes_part(id));
        let without_data = self.now.secondaries().filter(|id| !self.now.gets_data(*id) && counts(*id));
        without_data.map(|id| server_name(self.now, id)).filter(took_part).map(str::to_owned).collect()
    }

    fn replication(self) -> Option<SideEffect> {
        let databases = &self.now.group.replicated_databases;
        if databases.is_empty() {
            return None;
        }
        let skips_asynchronous = self.now.estate.replicas[self.now.primary()].has_trace_flag_1448;
        let awaited = self.newly_without_data(|id| self.now.is_synchronous(id) || !skips_asynchronous);
        effect_of(awaited, |replicas| SideEffect::ReplicationWaits { databases: databases.clone(), replicas })
    }

    fn log(self) -> Option<SideEffect> {
        effect_of(self.newly_without_data(|_| true), SideEffect::LogHeld)
    }

    fn not_compared(self) -> Option<SideEffect> {
        let is_compared = |kind: &ServerObjectKind| {
            [self.earlier, self.now]
                .iter()
                .all(|view| view.estate.replicas[view.primary()].compared.contains(kind))
        };
        let kinds = self.now.group.kinds_left_behind().filter(|kind| !is_compared(kind));
        effect_of(kinds.collect(), SideEffect::NotCompared)
    }
}
