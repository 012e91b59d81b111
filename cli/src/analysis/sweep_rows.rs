//! The weak points of a sweep as a short table: like faults share a row, and nodes and sites come first.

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

/// From so many rows that differ only in their roles and times, they are merged.
const MIN_MERGED: usize = 3;

/// What fails, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Layer {
    /// Nodes and sites.
    Machines,
    /// Networks, the witness, disks and the directory.
    Infrastructure,
    Programs,
}

/// What a fault does to some roles, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Harm {
    WrongConfiguration,
    UntilRepaired,
    /// The cluster gives up, and succeeds when it tries again later.
    UntilRetry,
    Outage,
}

/// Faults that do the same.
#[derive(Debug, Clone)]
pub(crate) struct Row<'a> {
    /// The worst of them.
    pub(crate) fault: &'a Action,
    pub(crate) faults: usize,
    pub(crate) harm: Harm,
    /// The longest interruption that ends.
    pub(crate) longest: Millis,
    /// The roles that any of them hits.
    pub(crate) roles: BTreeSet<GroupId>,
    /// If they hit different roles: the most that one of them hits.
    pub(crate) roles_at_once: Option<usize>,
    /// The one service that is hit, where the database of its role goes on.
    pub(crate) only: Option<ResourceId>,
    /// Whether only helpers of a database are hit, such as its telemetry service.
    pub(crate) only_helpers: bool,
}

/// The results of all single faults.
pub(crate) struct SingleFaults<'a> {
    pub(crate) rows: Vec<Row<'a>>,
}

impl<'a> SingleFaults<'a> {
    pub(crate) fn of(swept: &'a SweepResult) -> Self {
        let estate = &swept.vocabulary.estate;
        let mut rows = each_fault(swept);
        // A cluster is there to survive the loss of a node, so that names its row.
        rows.sort_by_key(|row| {
            let is_loss = matches!(row.fault, Action::NodePowerOff(_) | Action::SiteLoss(_));
            (
                row.only_helpers,
                layer(row.fault),
                row.harm,
                Reverse(row.longest),
                !is_loss,
                Reverse(row.roles.len()),
            )
        });
        let kind = |row: &Row<'_>| {
            let is_site = matches!(row.fault, Action::SiteLoss(_));
            (row.only_helpers, layer(row.fault), row.harm, is_site, hits_a_bystander(estate, row))
        };
        let rows = merged(rows, 2, |row| (kind(row), row.longest, row.roles.clone(), row.only));
        let rows = merged(rows, MIN_MERGED, |row| (kind(row), shape(row.fault)));
        SingleFaults { rows }
    }

    /// The number of faults that do this to a role.
    pub(crate) fn count(&self, harm: Harm) -> usize {
        self.of_roles().filter(|row| row.harm == harm).map(|row| row.faults).sum()
    }

    /// The longest interruption of a role that ends without a person.
    pub(crate) fn longest_outage(&self) -> Option<Millis> {
        self.of_roles().filter(|row| row.harm >= Harm::UntilRetry).map(|row| row.longest).max()
    }

    /// The first fault after which a role needs a person.
    pub(crate) fn first_lasting(&self) -> Option<&'a Action> {
        self.of_roles().find(|row| row.harm <= Harm::UntilRepaired).map(|row| row.fault)
    }

    fn of_roles(&self) -> impl Iterator<Item = &Row<'a>> {
        self.rows.iter().filter(|row| !row.only_helpers)
    }
}

/// One row for each fault and kind of harm.
fn each_fault(swept: &SweepResult) -> Vec<Row<'_>> {
    let estate = &swept.vocabulary.estate;
    let mut rows: BTreeMap<(u16, Harm), Row<'_>> = BTreeMap::new();
    for point in swept.found.weak_points.iter().filter(|point| impact::is_used(estate, point.resource)) {
        let only = Some(point.resource).filter(|one| is_beside_a_database(estate, *one));
        let is_helper =
            only.is_some_and(|one| !estate.resources[one].is_database() && estate.intended(one).is_none());
        for (harm, longest) in harms(point) {
            let row = rows.entry((point.fault, harm)).or_insert_with(|| Row {
                fault: &swept.vocabulary.script[usize::from(point.fault)].action,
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

fn harms(point: &WeakPoint) -> impl Iterator<Item = (Harm, Millis)> {
    let interruption = match (point.outage, point.until_retry) {
        (Some(outage), _) => (Harm::Outage, outage),
        (None, Some(outage)) => (Harm::UntilRetry, outage),
        (None, None) => (Harm::UntilRepaired, Millis::ZERO),
    };
    point.wrong.map(|_| (Harm::WrongConfiguration, Millis::ZERO)).into_iter().chain([interruption])
}

/// Merges the rows that have the same key into the first of them, where there are at least so many.
fn merged<'a, K: Ord>(rows: Vec<Row<'a>>, least: usize, key: impl Fn(&Row<'a>) -> K) -> Vec<Row<'a>> {
    let mut counts: BTreeMap<K, usize> = BTreeMap::new();
    rows.iter().for_each(|row| *counts.entry(key(row)).or_default() += 1);
    let (mut firsts, mut kept): (BTreeMap<K, usize>, Vec<Row<'a>>) = (BTreeMap::new(), Vec::new());
    for row in rows {
        let key = key(&row);
        match firsts.get(&key) {
            Some(first) => kept[*first].absorb(row),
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

impl Row<'_> {
    fn absorb(&mut self, other: Row<'_>) {
        if self.roles_at_once.is_some() || self.roles != other.roles {
            self.roles_at_once = Some(self.roles_at_once.unwrap_or(self.roles.len()).max(other.roles.len()));
        }
        self.faults += other.faults;
        self.longest = self.longest.max(other.longest);
        self.only = self.only.filter(|one| Some(*one) == other.only);
        self.roles.extend(other.roles);
    }
}

fn layer(fault: &Action) -> Layer {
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
        ) => Layer::Infrastructure,
        (Some(FaultClass::Sites), _) | (_, Object::Node(_)) => Layer::Machines,
        _ => Layer::Programs,
    }
}

/// A fault without the name of its target: the verb, whether it is short, and whether it is about a node or happens on one.
fn shape(fault: &Action) -> (Verb, bool, bool) {
    let (target, node) = fault.target();
    (
        fault.verb(),
        matches!(fault, Action::Interruption { .. }),
        node.is_some() || matches!(target, Object::Node(_)),
    )
}

fn is_beside_a_database(estate: &Estate, service: ResourceId) -> bool {
    let services = impact::services(estate, estate.resources[service].group);
    services.iter().any(|other| *other != service && estate.resources[*other].is_database())
}

/// Nobody expects an outage from a short interruption of a node that runs none of the roles: it gets a row of its own.
fn hits_a_bystander(estate: &Estate, row: &Row<'_>) -> bool {
    matches!((row.fault, row.fault.target().0), (Action::Interruption { .. }, Object::Node(node)) if row.roles.iter().all(|role| estate.groups[*role].owner_node != node))
}
