//! What differs between two end states.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::DataLoss;
use callboard_validator::words::names::{folded, same_name};

use super::{EndState, Resource};

/// What differs between two end states.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Difference {
    /// Resources that work in the second only, as they are in both.
    pub starts: Vec<Change>,
    /// Resources that work in the first only.
    pub stops: Vec<Change>,
    /// Resources that are otherwise, working or not.
    pub changes: Vec<Change>,
    /// Clients and stores with another verdict.
    pub clients: Vec<Change>,
    /// Resources whose outages last longer or shorter.
    pub outages: Vec<Outage>,
    /// Roles of availability groups with another loss of data, as it is in the first and in the second.
    pub data_loss: Vec<(String, [DataLoss; 2])>,
}

/// Something that is otherwise.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Change {
    /// What.
    pub object: String,
    /// In the first.
    pub a: String,
    /// In the second.
    pub b: String,
    /// Whether it has a wrong configuration, in the first and in the second.
    pub is_wrong: [bool; 2],
}

/// A resource whose outages last longer or shorter.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outage {
    /// Which.
    pub object: String,
    /// In the first; `None` when it was not back.
    pub a_ms: Option<u64>,
    /// In the second.
    pub b_ms: Option<u64>,
}

impl Difference {
    /// Of things that both have.
    pub fn between(a: &EndState, b: &EndState) -> Difference {
        let mut difference = Difference::default();
        if a == b {
            return difference;
        }
        let is_same = |a: &Resource, b: &Resource| {
            (&a.state, &a.effective) == (&b.state, &b.effective) && same_name(&a.node, &b.node)
        };
        let is_alternative = |name: &String| a.alternatives.contains(name) || b.alternatives.contains(name);
        for ([name, _], (a, b)) in common(&a.resources, &b.resources).filter(|(_, (a, b))| !is_same(a, b)) {
            let change = Change {
                object: name.clone(),
                a: a.text(),
                b: b.text(),
                is_wrong: [a.is_wrong(), b.is_wrong()],
            };
            match (a.works(), b.works()) {
                _ if is_alternative(name) => difference.changes.push(change),
                (false, true) => difference.starts.push(change),
                (true, false) => difference.stops.push(change),
                _ => difference.changes.push(change),
            }
        }
        for ([name, _], (a, b)) in common(&a.clients, &b.clients).filter(|(_, (a, b))| a != b) {
            difference.clients.push(Change {
                object: name.clone(),
                a: a.clone(),
                b: b.clone(),
                is_wrong: [false; 2],
            });
        }
        difference.data_loss = data_losses(a, b);
        difference.outages = outages(a, b);
        difference.outages.retain(|outage| !is_alternative(&outage.object));
        difference
    }

    /// Whether there is none.
    pub fn is_none(&self) -> bool {
        *self == Difference::default()
    }
}

/// The roles that can lose data on one side at least, and differ in that.
fn data_losses(a: &EndState, b: &EndState) -> Vec<(String, [DataLoss; 2])> {
    let mut by_role: BTreeMap<String, (String, [DataLoss; 2])> = BTreeMap::new();
    for (side, end) in [a, b].into_iter().enumerate() {
        for (role, loss) in &end.data_loss {
            by_role.entry(folded(role)).or_insert_with(|| (role.clone(), [DataLoss::None; 2])).1[side] =
                *loss;
        }
    }
    by_role
        .into_values()
        .filter(|(_, [a, b])| a != b && matches!(a.max(b), DataLoss::Possible { .. }))
        .collect()
}

/// A resource without an outage was away for no time.
fn outages(a: &EndState, b: &EndState) -> Vec<Outage> {
    let length = |course: &EndState, name: &str| course.outages.get(name).copied().unwrap_or(Some(0));
    let told = common(&a.resources, &b.resources).map(|([name, in_b], _)| Outage {
        object: name.clone(),
        a_ms: length(a, name),
        b_ms: length(b, in_b),
    });
    told.filter(|outage| outage.a_ms != outage.b_ms).collect()
}

/// What both have, whatever the letter case, with its name in each.
pub(super) fn common<'m, V>(
    a: &'m BTreeMap<String, V>,
    b: &'m BTreeMap<String, V>,
) -> impl Iterator<Item = ([&'m String; 2], (&'m V, &'m V))> {
    let by_folded =
        LazyCell::new(|| b.iter().map(|entry| (folded(entry.0), entry)).collect::<BTreeMap<_, _>>());
    let mut in_order = b.iter().peekable();
    a.iter().filter_map(move |(name, of_a)| {
        while in_order.next_if(|(other, _)| *other < name).is_some() {}
        let (in_b, of_b) = in_order
            .next_if(|(other, _)| *other == name)
            .or_else(|| by_folded.get(&folded(name)).copied())?;
        Some(([name, in_b], (of_a, of_b)))
    })
}

/// Names that only one side has: first those of `a`, then those of `b`.
pub fn alone<'m, V>(a: &'m BTreeMap<String, V>, b: &'m BTreeMap<String, V>) -> (Vec<&'m str>, Vec<&'m str>) {
    let only = |these: &'m BTreeMap<String, V>, those: &BTreeMap<String, V>| {
        let those: BTreeSet<String> = those.keys().map(|name| folded(name)).collect();
        these.keys().filter(|name| !those.contains(&folded(name))).map(String::as_str).collect()
    };
    (only(a, b), only(b, a))
}
