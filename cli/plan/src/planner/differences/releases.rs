//! Compares the releases of Windows and SQL Server in two estates, and finds those that cannot follow.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::catalog;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Software, Value};

use super::Differences;
use super::replicas::{availability_group_name, availability_groups, matching_replica};
use crate::planner::services::is_sql_instance;

/// A reason why no upgrade leads to a desired release.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReleaseObstacle {
    /// A cluster at the functional level `from` admits no node with the release `to`.
    Windows { from: WindowsVersion, to: WindowsVersion },
    /// Setup does not turn `from` into `to`.
    SqlServer { from: SqlVersion, to: SqlVersion },
    /// Every node of the clustered instances is replaced by one with the release `to`.
    ClusteredInstance { from: SqlVersion, to: SqlVersion },
}

pub(crate) fn sql_release(cluster: &LiveCluster, software: &Software) -> Option<SqlVersion> {
    SqlVersion::named(&cluster.read(&Setting::Release(software.clone())).to_string())
}

pub(crate) fn is_clustered_sql(software: &Software) -> bool {
    matches!(software, Software::SqlServer { instance: None, .. })
}

/// Lists the instances of SQL Server that run replicas or roles.
pub(crate) fn sql_instances(cluster: &LiveCluster) -> Vec<Software> {
    let all = cluster.estate().cluster.nodes.iter().flat_map(|node| cluster.software_on(&node.name));
    all.filter(|software| matches!(software, Software::SqlServer { .. })).collect()
}

impl Differences {
    /// Replaces the differences in the keys that state releases by those in what each node runs. The same
    /// releases can be written in several ways.
    pub(super) fn compare_releases(&mut self) {
        let has_instances = !sql_instances(&self.current).is_empty();
        self.changes.retain(|(setting, _)| match setting.key() {
            Some(Key::WindowsServer | Key::NodeWindowsServer | Key::NodeSqlServer) => false,
            Some(Key::SqlServerRelease) => !has_instances,
            _ => true,
        });
        self.leave_new_defaults_alone();
        let changed = self.changed_releases();
        self.release_obstacles = self.find_release_obstacles(&changed);
        if self.release_obstacles.is_empty() {
            self.note_upgrade_work(&changed);
            self.changes.extend(changed.into_iter().map(|(software, to)| (Setting::Release(software), to)));
        }
    }

    /// Returns the software that gets another release, with that release.
    pub(crate) fn upgrades(&self) -> impl Iterator<Item = (&Software, &Value)> {
        self.changes.iter().filter_map(|(setting, to)| match setting {
            Setting::Release(software) => Some((software, to)),
            _ => None,
        })
    }

    fn changed_releases(&self) -> Vec<(Software, Value)> {
        let kept = self.current.description().names(Kind::Node).into_iter().flat_map(|node| {
            let wanted = self.desired.software_on(&node);
            let is_wanted = move |software: &Software| {
                wanted.iter().any(|other| other.to_string().eq_ignore_ascii_case(&software.to_string()))
            };
            self.current.software_on(&node).into_iter().filter(is_wanted)
        });
        let compare = |software: Software| {
            let setting = Setting::Release(software.clone());
            let (from, to) = (self.current.read(&setting), self.desired.read(&setting));
            (from != to && from != Value::None && to != Value::None).then_some((software, to))
        };
        kept.chain([Software::FunctionalLevel]).filter_map(compare).collect()
    }

    fn find_release_obstacles(&self, changed: &[(Software, Value)]) -> BTreeSet<ReleaseObstacle> {
        let (level, desired) = (self.current.estate().cluster.windows, &self.desired.estate().cluster);
        let windows = desired.nodes.iter().map(|node| node.windows).chain([desired.windows]);
        let instances = sql_instances(&self.current);
        // An instance can go back to the release that others still have, as long as it is a secondary.
        let oldest = instances.iter().filter_map(|one| sql_release(&self.current, one)).min();
        let of_sql = |(software, _): &(Software, Value)| {
            let (from, to) = (sql_release(&self.current, software)?, sql_release(&self.desired, software)?);
            let is_possible = from >= to.upgrades_from() && Some(to) >= oldest;
            (instances.contains(software) && !is_possible).then_some(ReleaseObstacle::SqlServer { from, to })
        };
        windows
            .filter(|to| !level.admits(*to))
            .map(|to| ReleaseObstacle::Windows { from: level, to })
            .chain(changed.iter().filter_map(of_sql))
            .chain(self.find_replaced_instance())
            .chain(availability_groups(&self.desired).filter_map(|group| self.find_older_successor(group)))
            .collect()
    }

    /// Finds a new server that is to be the primary of a desired group, but is older than today's primary.
    fn find_older_successor(&self, new: AvailabilityGroupView<'_>) -> Option<ReleaseObstacle> {
        let old = self.current.availability_group(availability_group_name(new))?;
        let (from, to) = (old.release(old.primary())?, new.release(new.primary())?);
        let is_new = matching_replica(new, new.primary(), &self.current).is_none();
        (is_new && to < from).then_some(ReleaseObstacle::SqlServer { from, to })
    }

    fn find_replaced_instance(&self) -> Option<ReleaseObstacle> {
        let [old, new] = [&self.current, &self.desired]
            .map(|cluster| Vec::from_iter(sql_instances(cluster).into_iter().filter(is_clustered_sql)));
        let from = old.iter().filter_map(|software| sql_release(&self.current, software)).max()?;
        let to = new.iter().filter_map(|software| sql_release(&self.desired, software)).min()?;

        let mut instances =
            self.current.estate().resources.iter().filter(|resource| is_sql_instance(resource));
        let stays = instances.any(|instance| self.exists_in_both(Kind::Resource, &instance.name));
        let is_replaced = new.iter().filter_map(Software::node).all(|node| self.current.node(node).is_err());
        (stays && is_replaced && to > from).then_some(ReleaseObstacle::ClusteredInstance { from, to })
    }

    /// Drops the properties that differ only because the new release of Windows has other defaults.
    fn leave_new_defaults_alone(&mut self) {
        let (old, new) = (self.current.description(), self.desired.description());
        if self.current.estate().cluster.windows == self.desired.estate().cluster.windows {
            return;
        }
        let mut names = BTreeSet::new();
        self.changes.retain(|(setting, _)| {
            let Setting::Property(name, property) = setting else { return true };
            let is_stated = [old, new].iter().any(|one| one.has_explicit_value(name, property.estate_key()));
            let is_default = !is_stated && property.has_default() && self.current.is_known(setting);
            names.extend(is_default.then_some(property.name));
            !is_default
        });
        if !names.is_empty() {
            self.manual_follow_ups.push(format!(
                "Check {} afterwards: the new release of Windows has other defaults, and no step sets them.",
                Vec::from_iter(names).join(", ")
            ));
        }
    }

    fn note_upgrade_work(&mut self, changed: &[(Software, Value)]) {
        if changed.iter().any(|(software, _)| matches!(software, Software::Windows { .. })) {
            self.manual_preparations.push(
                "Before you start, update every node, back up each node with its System State, and switch \
                 Cluster-Aware Updating off."
                    .to_owned(),
            );
        }
        if changed.iter().any(|(software, _)| matches!(software, Software::SqlServer { .. })) {
            self.manual_preparations.push(
                "Before you start, run DBCC CHECKDB, back up every database and server, and install the \
                 service pack that Setup requires. Let backups run on the primary meanwhile."
                    .to_owned(),
            );
            let groups = &self.current.estate().availability_groups;
            if groups.iter().any(|group| catalog::task_before_sql_update(group).is_some()) {
                self.manual_follow_ups.push(
                    "Enable Always On support for SSISDB again. The catalog is out of its group during the \
                     upgrade, so packages run only on the old primary."
                        .to_owned(),
                );
            }
        }
    }
}
