//! Condenses the weak points of a sweep into a short table. Similar faults share a row, and node and site
//! faults come first.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, Verb};
use callboard_sim::sweep::weak_points::WeakPoint;

use super::sweep::SweepResult;

/// Minimum number of rows, differing only in roles and outage times, that are merged into one.
const MIN_ROWS_TO_MERGE: usize = 3;

/// The kind of component that fails. The table is sorted in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FaultLayer {
    /// Nodes and sites.
    Machines,
    /// Networks, the witness, disks and the directory.
    Infrastructure,
    Programs,
}

/// The effect of a fault on a role. The variants are sorted worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FaultEffect {
    WrongConfiguration,
    UntilRepaired,
    /// The role stays offline until the cluster retries later.
    UntilRetry,
    Outage,
}

/// A table row: a group of faults with the same effect.
#[derive(Debug, Clone)]
pub(crate) struct FaultRow<'a> {
    /// The worst fault of the group, which names the row.
    pub(crate) fault: &'a Action,
    pub(crate) faults: usize,
    pub(crate) harm: FaultEffect,
    /// The longest outage that ends without a repair.
    pub(crate) longest: Millis,
    /// The roles that at least one of the faults interrupts.
    pub(crate) roles: BTreeSet<GroupId>,
    /// The most roles that a single fault interrupts; `None` if all faults interrupt the same roles.
    pub(crate) roles_at_once: Option<usize>,
    /// The only interrupted service, if the database in its role stays online.
    pub(crate) only: Option<ResourceId>,
    /// Whether only auxiliary services of a database are interrupted, such as its telemetry service.
    pub(crate) only_helpers: bool,
}

/// The results of all single faults.
pub(crate) struct SingleFaults<'a> {
    pub(crate) rows: Vec<FaultRow<'a>>,
}

impl<'a> SingleFaults<'a> {
    pub(crate) fn of(sweep: &'a SweepResult) -> Self {
        let estate = &sweep.vocabulary.estate;
        let mut rows = rows_per_fault(sweep);
        // The loss of a node is the fault that readers expect, so it sorts first and names its row.
        rows.sort_by_key(|row| {
            let is_loss = matches!(row.fault, Action::NodePowerOff(_) | Action::SiteLoss(_));
            (
                row.only_helpers,
                fault_layer(row.fault),
                row.harm,
                Reverse(row.longest),
                !is_loss,
                Reverse(row.roles.len()),
            )
        });
        let kind = |row: &FaultRow<'_>| {
            let is_site = matches!(row.fault, Action::SiteLoss(_));
            (
                row.only_helpers,
                fault_layer(row.fault),
                row.harm,
                is_site,
                affects_only_other_nodes(estate, row),
            )
        };
        let rows = merge_rows(rows, 2, |row| (kind(row), row.longest, row.roles.clone(), row.only));
        let rows = merge_rows(rows, MIN_ROWS_TO_MERGE, |row| (kind(row), fault_shape(row.fault)));
        SingleFaults { rows }
    }

    /// Counts the faults that have this effect on a role.
    pub(crate) fn count(&self, harm: FaultEffect) -> usize {
        self.role_rows().filter(|row| row.harm == harm).map(|row| row.faults).sum()
    }

    /// Returns the longest outage of a role that ends without manual action.
    pub(crate) fn longest_outage(&self) -> Option<Millis> {
        self.role_rows().filter(|row| row.harm >= FaultEffect::UntilRetry).map(|row| row.longest).max()
    }

    /// Returns the first fault after which a role needs manual action.
    pub(crate) fn first_needing_repair(&self) -> Option<&'a Action> {
        self.role_rows().find(|row| row.harm <= FaultEffect::UntilRepaired).map(|row| row.fault)
    }

    fn role_rows(&self) -> impl Iterator<Item = &FaultRow<'a>> {
        self.rows.iter().filter(|row| !row.only_helpers)
    }
}

/// Builds one row for each fault and kind of effect.
fn rows_per_fault(sweep: &SweepResult) -> Vec<FaultRow<'_>> {
    let estate = &sweep.vocabulary.estate;
    let mut rows: BTreeMap<(u16, FaultEffect), FaultRow<'_>> = BTreeMap::new();
    for point in sweep.found.weak_points.iter().filter(|point| impact::is_used(estate, point.resource)) {
        let only = Some(point.resource).filter(|one| shares_role_with_database(estate, *one));
        let is_helper =
            only.is_some_and(|one| !estate.resources[one].is_database() && estate.intended(one).is_none());
        for (harm, longest) in effects_of(point) {
            let row = rows.entry((point.fault, harm)).or_insert_with(|| FaultRow {
                fault: &sweep.vocabulary.script[usize::from(point.fault)].action,
                faults: point.alike,
                harm,
                longest,
                roles: BTreeSet::new(),
                roles_at_once: None,
                only,
                only_helpers: true,
            });
            row.longest = row.longest.max(longest);
            row.only = row.only.filter(|one| *one == point.resource);
            row.only_helpers &= is_helper;
            row.roles.insert(estate.resources[point.resource].group);
        }
    }
    rows.into_values().collect()
}

fn effects_of(point: &WeakPoint) -> impl Iterator<Item = (FaultEffect, Millis)> {
    let interruption = match (point.outage, point.until_retry) {
        (Some(outage), _) => (FaultEffect::Outage, outage),
        (None, Some(outage)) => (FaultEffect::UntilRetry, outage),
        (None, None) => (FaultEffect::UntilRepaired, Millis::ZERO),
    };
    point.wrong.map(|_| (FaultEffect::WrongConfiguration, Millis::ZERO)).into_iter().chain([interruption])
}

/// Merges rows with equal keys into the first of them, if at least `least` rows have that key.
fn merge_rows<'a, K: Ord>(
    rows: Vec<FaultRow<'a>>,
    least: usize,
    key: impl Fn(&FaultRow<'a>) -> K,
) -> Vec<FaultRow<'a>> {
    let mut counts: BTreeMap<K, usize> = BTreeMap::new();
    rows.iter().for_each(|row| *counts.entry(key(row)).or_default() += 1);
    let (mut firsts, mut kept): (BTreeMap<K, usize>, Vec<FaultRow<'a>>) = (BTreeMap::new(), Vec::new());
    for row in rows {
        let key = key(&row);
        match firsts.get(&key) {
            Some(first) => kept[*first].merge(row),
            None => {
                if counts[&key] >= least {
                    firsts.insert(key, kept.len());
                }
                kept.push(row);
            }
        }
    }
    kept
}

impl FaultRow<'_> {
    fn merge(&mut self, other: FaultRow<'_>) {
        if self.roles_at_once.is_some() || self.roles != other.roles {
            self.roles_at_once = Some(self.roles_at_once.unwrap_or(self.roles.len()).max(other.roles.len()));
        }
        self.faults += other.faults;
        self.longest = self.longest.max(other.longest);
        self.only = self.only.filter(|one| Some(*one) == other.only);
        self.roles.extend(other.roles);
    }
}

fn fault_layer(fault: &Action) -> FaultLayer {
    match (FaultClass::of(fault), fault.target().0) {
        (
            Some(
                FaultClass::Networks
                | FaultClass::Witness
                | FaultClass::Disks
                | FaultClass::Addresses
                | FaultClass::Directory,
            ),
            _,
        ) => FaultLayer::Infrastructure,
        (Some(FaultClass::Sites), _) | (_, Object::Node(_)) => FaultLayer::Machines,
        _ => FaultLayer::Programs,
    }
}

/// Classifies a fault without naming its target: its verb, whether it is temporary, and whether it involves a
/// node.
fn fault_shape(fault: &Action) -> (Verb, bool, bool) {
    let (target, node) = fault.target();
    (
        fault.verb(),
        matches!(fault, Action::Interruption { .. }),
        node.is_some() || matches!(target, Object::Node(_)),
    )
}

fn shares_role_with_database(estate: &Estate, service: ResourceId) -> bool {
    let services = impact::services(estate, estate.resources[service].group);
    services.iter().any(|other| *other != service && estate.resources[*other].is_database())
}

/// Returns true if a short interruption of a node affects only roles on other nodes. That is surprising, so
/// it gets its own row.
fn affects_only_other_nodes(estate: &Estate, row: &FaultRow<'_>) -> bool {
    matches!(
        (row.fault, row.fault.target().0),
        (Action::Interruption { .. }, Object::Node(node))
            if row.roles.iter().all(|role| estate.groups[*role].owner_node != node)
    )
}
