//! The effects of one run on availability groups: failovers, data loss, and the replicas that are left behind.

use std::collections::{BTreeMap, BTreeSet};

use super::lost_databases::LostDatabases;
use super::obstacles::{self, FailoverObstacle, IneligibleReplica};
use super::upgrade::RollingUpgrade;
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::catalog::{self, SsisdbTask};
use crate::decisions::quiescence::{self, Quiescence};
use crate::history::record::RecordKind;
use crate::impact::{self, Gap, GroupSideEffect, SideEffect, UpgradedDatabases, side_effects_in};
use crate::model::availability_group::{DataLoss, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ReplicaId, ResourceId};
use crate::run::{Failover, ListenerChange, MissingFailoverInput, Run};
use crate::verdict::completed_run::CompletedRun;
use crate::world::World;
use crate::world::changes::ChangedRoles;

/// The effects of one run on the availability groups. Each group is identified by its cluster resource.
#[derive(Debug, Clone, Default)]
pub struct AvailabilityGroupEffects {
    /// For each availability group, the failover with the worst data loss; see [`worst_failovers`].
    pub failovers: Vec<Failover>,
    /// Every failover in order, followed by those that are still needed.
    pub all_failovers: Vec<Failover>,
    /// The availability groups that change their node although the estate states neither replicas nor
    /// possible owners.
    pub groups_moved_without_known_replicas: BTreeSet<ResourceId>,
    /// The availability groups that are Online for some time without being able to commit (`ag:AG-09`).
    pub groups_with_blocked_commits: BTreeSet<ResourceId>,
    /// The secondary replicas of online availability groups whose instances stopped or hung during the run,
    /// on nodes that are up.
    pub stopped_secondary_replicas: Vec<IneligibleReplica>,
    /// The replicas that a forced failover leaves suspended.
    pub suspended_replicas: Vec<SuspendedReplicas>,
    /// The replicas that were suspended before the run, and that it resumes.
    pub resumed_replicas: BTreeSet<ReplicaId>,
    /// The availability group listeners that are online at the end of the run with other IP addresses than
    /// before, or with other addresses in DNS.
    pub changed_listeners: Vec<ListenerChange>,
    /// The manual SSISDB tasks that the failovers and updates require, by availability group.
    pub ssisdb_tasks: Vec<(ResourceId, SsisdbTask)>,
    /// The rolling upgrade that the steps perform; `None` unless they patch a cluster that has replicas.
    pub rolling_upgrade: Option<RollingUpgrade>,
    /// What the run costs the groups that are online at its end, besides their outages.
    pub side_effects: Vec<GroupSideEffect>,
    /// What an upgrade costs them only while it runs.
    pub passing_side_effects: Vec<GroupSideEffect>,
    /// The databases that can't be used at the end, although their group is online.
    pub lost_databases: Vec<LostDatabases>,
    /// The availability groups that fail over to a newer release of SQL Server.
    pub upgraded_databases: Vec<UpgradedDatabases>,
}

/// The replicas of one availability group to which data movement is suspended at the end of a run, and was
/// not before (`ag:AG-51`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SuspendedReplicas {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The nodes of the suspended replicas.
    pub nodes: NodeSet,
    /// The nodes whose replicas can have transactions that the primary lacks (`ag:AG-64`).
    pub diverged_nodes: NodeSet,
}

impl AvailabilityGroupEffects {
    pub(in crate::verdict) fn from_run(run: &CompletedRun<'_>, states: &[World]) -> AvailabilityGroupEffects {
        let (estate, world, all) = (run.estate(), run.final_world(), &run.simulation_result.run.failovers);
        let upgrade = RollingUpgrade::from_steps(estate, run.steps());
        let is_changed = |change: &&ListenerChange| {
            let (first, last) = (&change.initial_registration, &change.latest_registration);
            world.serving(estate, last.listener.resource)
                && !first.online_addresses.is_empty()
                && (first.online_addresses != last.online_addresses
                    || first.registered_addresses != last.registered_addresses)
        };
        let blocked = run.trace().iter().filter_map(|record| match record.what {
            RecordKind::CommitsBlocked { resource, blocked: true } => Some(resource),
            _ => None,
        });
        let resumed = run.trace().iter().filter_map(|record| match record.what {
            RecordKind::DataMovementSuspended { replica, suspended: false } => Some(replica),
            _ => None,
        });
        let unplaced =
            all.iter().filter(|failover| failover.missing_fact == Some(MissingFailoverInput::Replicas));
        let mut lasting = side_effects_until(run, world, run.initial_world());
        let mut passing = Vec::new();
        if upgrade.is_some() || states.len() > 1 && all.len() > 1 {
            passing = passing_side_effects(run, states, &lasting);
            // A failback does not make up for the time in which the application could not work.
            lasting.extend(passing.extract_if(.., |one| matches!(one.effect, SideEffect::NotWorking(_))));
        }
        let all_failovers =
            Vec::from_iter(done_and_needed(&run.simulation_result.run).map(doubt_unread_state));
        AvailabilityGroupEffects {
            side_effects: lasting,
            passing_side_effects: passing,
            lost_databases: LostDatabases::find(run),
            failovers: worst_per_group(all_failovers.iter().copied()),
            all_failovers,
            upgraded_databases: impact::upgraded_databases(estate, run.initial_world(), world),
            groups_moved_without_known_replicas: unplaced
                .map(|failover| failover.availability_group)
                .collect(),
            groups_with_blocked_commits: blocked.collect(),
            stopped_secondary_replicas: AvailabilityGroupView::all(estate, world)
                .flat_map(|view| newly_stopped_secondary_replicas(view, run.initial_world()))
                .collect(),
            suspended_replicas: AvailabilityGroupView::all(estate, world)
                .filter_map(|view| newly_suspended_replicas(view, run.initial_world()))
                .collect(),
            resumed_replicas: resumed.filter(|one| run.initial_world().replica(*one).is_suspended).collect(),
            changed_listeners: run
                .simulation_result
                .run
                .listener_changes
                .iter()
                .filter(is_changed)
                .cloned()
                .collect(),
            ssisdb_tasks: required_ssisdb_tasks(run, upgrade.as_ref()),
            rolling_upgrade: upgrade,
        }
    }

    /// Iterates over the groups whose new primary lacks objects that they need.
    pub fn gaps(&self) -> impl Iterator<Item = (ResourceId, &[Gap])> {
        self.side_effects.iter().filter_map(|one| match &one.effect {
            SideEffect::NotWorking(gaps) => Some((one.availability_group, &gaps[..])),
            _ => None,
        })
    }

    /// Iterates over the groups that are Online but not working, at the end or between two steps.
    pub fn groups_not_working(&self) -> impl Iterator<Item = ResourceId> {
        self.gaps()
            .map(|(group, _)| group)
            .chain(self.lost_databases.iter().map(|one| one.availability_group))
    }

    /// Returns the failovers that have happened and can have lost committed data.
    pub fn failovers_with_data_loss(&self) -> impl Iterator<Item = &Failover> {
        self.failovers.iter().filter(|failover| failover.has_lost_data())
    }
}

/// Returns the side effects in a state, without those of the groups that are still as in `known`.
fn side_effects_until(run: &CompletedRun<'_>, state: &World, known: &World) -> Vec<GroupSideEffect> {
    let [before, known, after] =
        [run.initial_world(), known, state].map(|world| (run.scenario.estate_version(world.estate), world));
    side_effects_in(&ChangedRoles::between(known, after), before, after)
}

/// Returns the side effects of the states on the way that are over at the end.
fn passing_side_effects(
    run: &CompletedRun<'_>,
    states: &[World],
    lasting: &[GroupSideEffect],
) -> Vec<GroupSideEffect> {
    let mut passing: Vec<GroupSideEffect> = Vec::new();
    let pairs = states.iter().zip([run.initial_world()].into_iter().chain(states));
    for one in pairs.flat_map(|(state, previous)| side_effects_until(run, state, previous)) {
        if one.effect.matters_briefly() && !lasting.iter().chain(&passing).any(|known| known.is_like(&one)) {
            passing.push(one);
        }
    }
    passing
}

/// A failover loses nothing only if its target is synchronized, so without that fact nothing is promised.
fn doubt_unread_state(failover: Failover) -> Failover {
    if failover.missing_fact == Some(MissingFailoverInput::SynchronizationState) {
        Failover { data_loss: failover.data_loss.max(DataLoss::Unknown), ..failover }
    } else {
        failover
    }
}

/// Returns, for each availability group that fails over in a run or needs to, the failover with the worst
/// data loss. Ties go to the last. One that has lost data stands for all of its group, with their greatest loss.
pub fn worst_failovers(run: &Run) -> Vec<Failover> {
    worst_per_group(done_and_needed(run))
}

fn done_and_needed(run: &Run) -> impl Iterator<Item = Failover> {
    // A group that is still changing may not need the failover that it seems to wait for.
    let is_stable = !run.given_up && quiescence::remaining_activity(&run.last) != Quiescence::UnderWay;
    run.failovers.iter().copied().filter(move |failover| failover.at.is_some() || is_stable)
}

/// Like [`worst_failovers`], for a selection of failovers.
pub fn worst_per_group(failovers: impl IntoIterator<Item = Failover>) -> Vec<Failover> {
    let rank = |failover: &Failover| (failover.has_lost_data(), failover.data_loss);
    let mut worst: BTreeMap<ResourceId, Failover> = BTreeMap::new();
    for failover in failovers {
        let known = worst.entry(failover.availability_group).or_insert(failover);
        let data_loss = known.data_loss.worse(failover.data_loss);
        *known = Failover { data_loss, ..std::cmp::max_by_key(*known, failover, rank) };
    }
    worst.into_values().collect()
}

fn newly_stopped_secondary_replicas(
    view: AvailabilityGroupView<'_>,
    before: &World,
) -> Vec<IneligibleReplica> {
    let is_new = |replica: &_| {
        view.world.serving(view.estate, view.group.resource)
            && AvailabilityGroupView { world: before, ..view }.is_instance_responding(*replica)
    };
    let unfit = view
        .secondaries()
        .filter(is_new)
        .filter_map(|one| obstacles::find_obstacle(view, one, obstacles::FailoverInitiator::SqlServer));
    let is_stand_alone = |one: &IneligibleReplica| {
        matches!(view.estate.replicas[one.replica].instance, ReplicaInstance::StandAlone(_))
    };
    unfit
        .filter(|one| {
            matches!(one.obstacle, FailoverObstacle::InstanceStopped | FailoverObstacle::InstanceHangs)
                && is_stand_alone(one)
        })
        .collect()
}

fn newly_suspended_replicas(view: AvailabilityGroupView<'_>, before: &World) -> Option<SuspendedReplicas> {
    let new = view
        .secondaries()
        .filter(|one| view.world.replica(*one).is_suspended && !before.replica(*one).is_suspended);
    let new: Vec<_> = new.collect();
    let diverged = new.iter().filter(|one| view.world.replica(**one).has_diverged);
    (!new.is_empty()).then(|| SuspendedReplicas {
        availability_group: view.group.resource,
        nodes: new.iter().map(|one| view.replica_node(*one)).collect(),
        diverged_nodes: diverged.map(|one| view.replica_node(*one)).collect(),
    })
}

fn required_ssisdb_tasks(
    run: &CompletedRun<'_>,
    upgrade: Option<&RollingUpgrade>,
) -> Vec<(ResourceId, SsisdbTask)> {
    let (estate, mut duties) = (run.estate(), Vec::new());
    let patched = upgrade.map_or(NodeSet::EMPTY, |upgrade| upgrade.patched_nodes);
    for group in &estate.availability_groups {
        let is_patched =
            group.replicas.iter().any(|one| !estate.replica_nodes(*one).intersection(patched).is_empty());
        let fails_over =
            run.simulation_result.run.failovers.iter().any(|one| one.availability_group == group.resource);
        let at_update = catalog::task_before_sql_update(group).filter(|_| is_patched);
        let at_failover = catalog::tasks_after_failover(estate, group).into_iter().filter(|_| fails_over);
        duties.extend(at_update.into_iter().chain(at_failover).map(|duty| (group.resource, duty)));
    }
    duties
}

/// Returns the availability groups whose primary has stopped while no secondary has every committed
/// transaction.
pub(in crate::verdict) fn groups_with_data_at_risk<'a>(
    estate: &'a Estate,
    world: &'a World,
) -> impl Iterator<Item = ResourceId> + 'a {
    let is_at_risk = |view: &AvailabilityGroupView<'_>| {
        !view.is_instance_running(view.primary()) && !view.secondaries().any(|one| view.has_all_commits(one))
    };
    AvailabilityGroupView::all(estate, world).filter(is_at_risk).map(|view| view.group.resource)
}
