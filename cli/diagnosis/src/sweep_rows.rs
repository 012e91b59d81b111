//! Condenses the harmful single faults that `callboard sweep` found into a short table. Similar faults share
//! a row.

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

/// The minimum number of similar rows in the table of faults that get merged into one. Rows are similar if
/// they differ only in roles and outage times.
const MIN_ROWS_TO_MERGE: usize = 3;

/// The kind of component that a fault affects. Among equally bad rows, this is the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FaultedComponentKind {
    /// Faults of whole nodes and sites.
    NodesAndSites,
    /// Faults of networks, the witness, disks, IP addresses and Active Directory.
    Infrastructure,
    Software,
}

/// The effect of a fault on a role. The variants are sorted worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultEffect {
    WrongConfiguration,
    OfflineUntilRepaired,
    /// The role stays offline until the cluster retries later.
    OfflineUntilRetry,
    Outage,
}

/// A table row: a group of faults with the same effect.
#[derive(Debug, Clone)]
pub struct FaultTableRow<'a> {
    /// The one fault whose description labels a table row that groups similar faults.
    pub representative_fault: &'a Action,
    pub fault_count: usize,
    pub effect: FaultEffect,
    /// The longest outage that the faults of a row cause, among those that end without a repair.
    pub longest_outage: Millis,
    /// The roles that at least one fault of the table row interrupts.
    pub interrupted_roles: BTreeSet<GroupId>,
    /// The largest number of roles that any one fault in this table row interrupts; `None` if all its faults
    /// interrupt the same roles.
    pub max_roles_per_fault: Option<usize>,
    /// The only resource that the faults interrupt, if its role has another database resource that stays
    /// online.
    pub sole_interrupted_resource: Option<ResourceId>,
    /// Whether only auxiliary services of a database are interrupted, such as its telemetry service.
    pub affects_only_auxiliary_services: bool,
}

/// The effects of all single faults of a sweep, as table rows.
pub struct SingleFaultTable<'a> {
    pub(crate) rows: Vec<FaultTableRow<'a>>,
}

impl<'a> SingleFaultTable<'a> {
    pub fn from_sweep(sweep: &'a SweepResult) -> Self {
        let estate = &sweep.vocabulary.estate;
        let mut rows = rows_per_fault(sweep);
        // The loss of a node is the fault that readers expect, so it sorts first and names its row.
        rows.sort_by_key(|row| {
            let is_loss = matches!(row.representative_fault, Action::NodePowerOff(_) | Action::SiteLoss(_));
            (
                row.affects_only_auxiliary_services,
                faulted_component_kind(row.representative_fault),
                row.effect,
                Reverse(row.longest_outage),
                !is_loss,
                Reverse(row.interrupted_roles.len()),
            )
        });
        let kind = |row: &FaultTableRow<'_>| {
            let is_site = matches!(row.representative_fault, Action::SiteLoss(_));
            (
                row.affects_only_auxiliary_services,
                faulted_component_kind(row.representative_fault),
                row.effect,
                is_site,
                affects_only_other_nodes(estate, row),
            )
        };
        let rows = merge_rows(rows, 2, |row| {
            (kind(row), row.longest_outage, row.interrupted_roles.clone(), row.sole_interrupted_resource)
        });
        let rows = merge_rows(rows, MIN_ROWS_TO_MERGE, |row| {
            (kind(row), fault_grouping_key(row.representative_fault))
        });
        SingleFaultTable { rows }
    }

    /// Returns the rows by their downtime, the worst first.
    pub fn ranked(&self) -> Vec<&FaultTableRow<'a>> {
        let mut rows = Vec::from_iter(&self.rows);
        rows.sort_by_key(|row| {
            (row.affects_only_auxiliary_services, row.effect, Reverse(row.longest_outage))
        });
        rows
    }

    /// Counts the faults that have this effect on a role.
    pub fn count_faults(&self, harm: FaultEffect) -> usize {
        self.non_auxiliary_rows().filter(|row| row.effect == harm).map(|row| row.fault_count).sum()
    }

    /// Returns the longest outage of a role that ends without manual action.
    pub fn longest_outage(&self) -> Option<Millis> {
        self.non_auxiliary_rows()
            .filter(|row| row.effect >= FaultEffect::OfflineUntilRetry)
            .map(|row| row.longest_outage)
            .max()
    }

    /// Returns the first fault after which a role needs manual action.
    pub fn first_fault_needing_repair(&self) -> Option<&'a Action> {
        self.non_auxiliary_rows()
            .find(|row| row.effect <= FaultEffect::OfflineUntilRepaired)
            .map(|row| row.representative_fault)
    }

    fn non_auxiliary_rows(&self) -> impl Iterator<Item = &FaultTableRow<'a>> {
        self.rows.iter().filter(|row| !row.affects_only_auxiliary_services)
    }
}

/// Builds one row for each fault and kind of effect.
fn rows_per_fault(sweep: &SweepResult) -> Vec<FaultTableRow<'_>> {
    let estate = &sweep.vocabulary.estate;
    let mut rows: BTreeMap<(u16, FaultEffect), FaultTableRow<'_>> = BTreeMap::new();
    for point in
        sweep.found.weak_points.iter().filter(|point| impact::is_needed_by_clients(estate, point.resource))
    {
        // Nobody notices that a spare disk moves, restarts or fails.
        if estate.groups[estate.resources[point.resource].group].is_available_storage {
            continue;
        }
        let only = Some(point.resource).filter(|one| shares_role_with_database(estate, *one));
        let is_helper = estate.is_helper(point.resource);
        for (harm, longest) in fault_effects_with_durations(point) {
            let row = rows.entry((point.fault, harm)).or_insert_with(|| FaultTableRow {
                representative_fault: &sweep.vocabulary.script[usize::from(point.fault)].action,
                fault_count: point.alike,
                effect: harm,
                longest_outage: longest,
                interrupted_roles: BTreeSet::new(),
                max_roles_per_fault: None,
                sole_interrupted_resource: only,
                affects_only_auxiliary_services: true,
            });
            row.longest_outage = row.longest_outage.max(longest);
            row.sole_interrupted_resource =
                row.sole_interrupted_resource.filter(|one| *one == point.resource);
            row.affects_only_auxiliary_services &= is_helper;
            row.interrupted_roles.insert(estate.resources[point.resource].group);
        }
    }
    rows.into_values().collect()
}

fn fault_effects_with_durations(point: &WeakPoint) -> impl Iterator<Item = (FaultEffect, Millis)> {
    let interruption = match (point.outage, point.outage_until_retry) {
        (Some(_), _) => (FaultEffect::Outage, point.role_outage),
        (None, Some(_)) => (FaultEffect::OfflineUntilRetry, point.role_outage),
        (None, None) => (FaultEffect::OfflineUntilRepaired, Millis::ZERO),
    };
    point.wrong.map(|_| (FaultEffect::WrongConfiguration, Millis::ZERO)).into_iter().chain([interruption])
}

/// Merges the table rows that have the same key into the first of them, but only in groups of `least` or more
/// rows.
fn merge_rows<'a, K: Ord>(
    rows: Vec<FaultTableRow<'a>>,
    least: usize,
    key: impl Fn(&FaultTableRow<'a>) -> K,
) -> Vec<FaultTableRow<'a>> {
    let mut counts: BTreeMap<K, usize> = BTreeMap::new();
    rows.iter().for_each(|row| *counts.entry(key(row)).or_default() += 1);
    let (mut firsts, mut kept): (BTreeMap<K, usize>, Vec<FaultTableRow<'a>>) = (BTreeMap::new(), Vec::new());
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

impl FaultTableRow<'_> {
    fn merge(&mut self, other: FaultTableRow<'_>) {
        if self.max_roles_per_fault.is_some() || self.interrupted_roles != other.interrupted_roles {
            self.max_roles_per_fault = Some(
                self.max_roles_per_fault
                    .unwrap_or(self.interrupted_roles.len())
                    .max(other.interrupted_roles.len()),
            );
        }
        self.fault_count += other.fault_count;
        self.longest_outage = self.longest_outage.max(other.longest_outage);
        self.sole_interrupted_resource =
            self.sole_interrupted_resource.filter(|one| Some(*one) == other.sole_interrupted_resource);
        self.interrupted_roles.extend(other.interrupted_roles);
    }
}

fn faulted_component_kind(fault: &Action) -> FaultedComponentKind {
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
        ) => FaultedComponentKind::Infrastructure,
        (Some(FaultClass::Sites), _) | (_, Object::Node(_)) => FaultedComponentKind::NodesAndSites,
        _ => FaultedComponentKind::Software,
    }
}

/// Classifies a fault without naming its target: its verb, whether it is temporary, and whether it involves a
/// node.
fn fault_grouping_key(fault: &Action) -> (Verb, bool, bool) {
    let (target, node) = fault.target();
    (
        fault.verb(),
        matches!(fault, Action::Interruption { .. }),
        node.is_some() || matches!(target, Object::Node(_)),
    )
}

fn shares_role_with_database(estate: &Estate, service: ResourceId) -> bool {
    let services = impact::services(estate, estate.resources[service].group);
    services
        .iter()
        .any(|other| *other != service && estate.resources[*other].is_sql_instance_or_availability_group())
}

/// Returns true if a short outage of one node interrupts only roles that run on other nodes. That is
/// surprising, so such a fault gets its own table row.
fn affects_only_other_nodes(estate: &Estate, row: &FaultTableRow<'_>) -> bool {
    matches!(
        (row.representative_fault, row.representative_fault.target().0),
        (Action::Interruption { .. }, Object::Node(node))
            if row.interrupted_roles.iter().all(|role| estate.groups[*role].owner_node != node)
    )
}
