//! Checks the releases that a plan leads to, and the time in which releases or subnets are mixed.

use callboard_sim::decisions::availability::catalog;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_validator::change::{Key, LiveCluster, NewServer, Setting, Software};

use super::SafetyGate;
use super::reasons::{HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning};
use crate::planner::databases::{DatabaseUpgrade, newer_automatic_partners};
use crate::planner::differences::Differences;
use crate::planner::differences::releases::{sql_instances, sql_release};
use crate::planner::differences::replicas::{availability_group_name, availability_groups};
use crate::planner::services::is_sql_instance;
use crate::planner::step::PlanStep;

/// A risk that comes with a new release or subnet.
#[derive(PartialEq)]
pub enum ReleaseWarning {
    DatabasesUpgraded {
        step: usize,
        upgrade: DatabaseUpgrade,
    },
    /// A failover upgrades the databases of a group that has SSISDB, which needs an upgrade of its own.
    CatalogLeftBehind {
        step: usize,
        group: String,
    },
    /// The estate gives a new server two versions.
    UnclearVersion(NewServer),
    /// The nodes run two releases of Windows.
    MixedCluster(Period),
    /// Some nodes are in the old subnet, and some in the new one.
    TwoSubnets(Period),
    /// An availability group has secondaries that are older than its primary.
    OlderReplicas {
        period: Period,
        group: String,
    },
    /// The desired estate gives an availability group an automatic partner that is newer than its primary.
    NewerPartner {
        period: Period,
        group: String,
    },
    /// A failover cluster instance has only one node with its release.
    SingleOwner {
        period: Period,
        instance: String,
    },
}

/// The step that begins a state, and the one that ends it, if any does.
#[derive(Clone, Copy, PartialEq)]
pub struct Period {
    pub(crate) from: usize,
    pub(crate) until: Option<usize>,
}

/// Returns the period in which a state lasts that the cluster does not have before the first step.
fn period_of(steps: &[PlanStep], holds: impl Fn(&LiveCluster) -> bool) -> Option<Period> {
    let first = steps.iter().position(|step| holds(step.cluster_after()))?;
    let last = steps.iter().rposition(|step| holds(step.cluster_after()))?;
    (!holds(steps[0].cluster_before()))
        .then(|| Period { from: first + 1, until: (last + 1 < steps.len()).then_some(last + 2) })
}

/// Lists the releases of Windows and SQL Server that share a node, although Microsoft does not support that.
fn unsupported_pairs(cluster: &LiveCluster) -> Vec<(WindowsVersion, SqlVersion)> {
    let (estate, instances) = (cluster.estate(), sql_instances(cluster));
    let of_instance = |software: &Software| {
        let node = cluster.node(software.node()?).ok()?;
        Some((estate.cluster.nodes[node].windows, sql_release(cluster, software)?))
    };
    // An estate without instances states the release of SSIS, or of replicas that it does not list.
    let of_nodes = estate.cluster.nodes.pairs().filter(|_| instances.is_empty());
    let of_nodes = of_nodes.filter_map(|(id, node)| Some((node.windows, estate.sql_release_on(id)?)));
    instances
        .iter()
        .filter_map(of_instance)
        .chain(of_nodes)
        .filter(|(windows, sql)| !windows.supports(*sql))
        .collect()
}

impl SafetyGate {
    pub(super) fn check_releases(&mut self, differences: &Differences, steps: &[PlanStep]) {
        self.hard_blockers
            .extend(differences.release_obstacles.iter().copied().map(HardPlanBlocker::ReleaseCannotFollow));
        self.check_support(differences, steps);
        self.check_releases_are_known(differences);
        if !differences.release_obstacles.is_empty() {
            return;
        }

        // A build that was copied from an old server would quietly take an upgrade out of the plan.
        let unclear = differences.new_servers.iter().filter(|server| {
            server.contradicting_build.is_some()
                || !server.is_stated && Some(server.release) < differences.desired.estate().sql_server
        });
        self.warnings.extend(unclear.cloned().map(ReleaseWarning::UnclearVersion).map(PlanWarning::Release));

        for (step, one) in (1..).zip(steps) {
            for upgrade in one.database_upgrades() {
                let group = upgrade.resource.clone();
                self.warnings.push(PlanWarning::Release(ReleaseWarning::DatabasesUpgraded { step, upgrade }));
                if one
                    .cluster_after()
                    .availability_group(&group)
                    .is_some_and(|view| catalog::task_before_sql_update(view.group).is_some())
                {
                    self.warnings
                        .push(PlanWarning::Release(ReleaseWarning::CatalogLeftBehind { step, group }));
                }
            }
        }
        self.warnings.extend(find_newer_partners(&differences.desired, steps).map(PlanWarning::Release));
        self.warnings.extend(mixed_states(&differences.current, steps).into_iter().map(PlanWarning::Release));
    }

    pub(super) fn check_subnet_moves(&mut self, differences: &Differences, steps: &[PlanStep]) {
        for change in &differences.subnet_moves {
            let is_split = |one: &LiveCluster| {
                one.is_client_network(&change.old_network) && one.is_client_network(&change.new_network)
            };
            self.warnings
                .extend(period_of(steps, is_split).map(ReleaseWarning::TwoSubnets).map(PlanWarning::Release));
        }
    }

    fn check_support(&mut self, differences: &Differences, steps: &[PlanStep]) {
        let mut known = unsupported_pairs(&differences.current);
        let upgrades = steps.iter().filter(|step| matches!(step.last_change().setting, Setting::Release(_)));
        for cluster in [&differences.desired].into_iter().chain(upgrades.map(PlanStep::cluster_after)) {
            for (windows, sql) in unsupported_pairs(cluster) {
                // A release that only the desired estate states may be the present one.
                let is_new = windows != differences.current.estate().cluster.windows
                    || differences.current.estate().sql_server.is_some();
                if is_new && !known.contains(&(windows, sql)) {
                    known.push((windows, sql));
                    self.overridable_blockers.push(OverridableBlocker::UnsupportedRelease { windows, sql });
                }
            }
        }
    }

    fn check_releases_are_known(&mut self, differences: &Differences) {
        let (current, desired) = (differences.current.estate(), differences.desired.estate());
        let has_unlisted_replicas = current
            .resources
            .pairs()
            .any(|(id, one)| one.is_availability_group() && current.availability_group(id).is_none());
        let replicas = Setting::from_key("", Key::Replicas);
        if has_unlisted_replicas
            && current.sql_server.zip(desired.sql_server).is_some_and(|(old, new)| old != new)
            && self.settings_with_unknown_value.iter().all(|known| known.key() != replicas.key())
        {
            self.settings_with_unknown_value.push(replicas);
        }
        let is_unstated = |software: &Software| {
            [&differences.current, &differences.desired]
                .iter()
                .all(|one| sql_release(one, software).is_none())
        };
        let lacks_release = sql_instances(&differences.desired).iter().any(is_unstated)
            || has_unlisted_replicas && current.sql_server.or(desired.sql_server).is_none();
        if lacks_release && current.cluster.windows != desired.cluster.windows {
            self.uncertainties.push(PlanUncertainty::UnknownSqlRelease(desired.cluster.windows));
        }
    }
}

fn has_newer_partner(cluster: &LiveCluster, group: &str) -> bool {
    cluster.availability_group(group).is_some_and(|view| newer_automatic_partners(view).next().is_some())
}

fn find_newer_partners(desired: &LiveCluster, steps: &[PlanStep]) -> impl Iterator<Item = ReleaseWarning> {
    let groups = availability_groups(desired).map(availability_group_name);
    groups.filter(|group| has_newer_partner(desired, group)).filter_map(|group| {
        let period = period_of(steps, |cluster| has_newer_partner(cluster, group))?;
        Some(ReleaseWarning::NewerPartner { period, group: group.to_owned() })
    })
}

fn mixed_states(start: &LiveCluster, steps: &[PlanStep]) -> Vec<ReleaseWarning> {
    let is_mixed = |one: &LiveCluster| {
        let cluster = &one.estate().cluster;
        cluster.nodes.iter().any(|node| node.windows != cluster.windows)
    };
    let of_groups = availability_groups(start).map(availability_group_name).filter_map(|name| {
        let has_older = |one: &LiveCluster| {
            one.availability_group(name)
                .is_some_and(|group| group.secondaries().any(|replica| group.is_older_than_primary(replica)))
        };
        Some(ReleaseWarning::OlderReplicas { period: period_of(steps, has_older)?, group: name.to_owned() })
    });
    let of_instances =
        start.estate().resources.iter().filter(|one| is_sql_instance(one)).filter_map(|instance| {
            let is_alone = |one: &LiveCluster| {
                let estate = one.estate();
                estate.cluster.nodes.iter().any(|node| node.sql_server.is_some())
                    && one
                        .resource(&instance.name)
                        .is_ok_and(|id| estate.resources[id].possible_owners.len() == 1)
            };
            let period = period_of(steps, is_alone).filter(|_| instance.possible_owners.len() > 1)?;
            Some(ReleaseWarning::SingleOwner { period, instance: instance.name.clone() })
        });
    of_instances
        .chain(of_groups)
        .chain(period_of(steps, is_mixed).map(ReleaseWarning::MixedCluster))
        .collect()
}
