//! Compares the end states of two runs.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::DataLoss;
use callboard_validator::words::names::{folded, same_name};

use super::{EndState, FinalResourceState};

/// The differences between the end states of two runs.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Difference {
    /// The resources that work at the end of the second run, but not of the first.
    pub starts: Vec<Change>,
    /// The resources that work at the end of the first run, but not of the second.
    pub stops: Vec<Change>,
    /// The resources whose final state, node or configuration differs between the runs, other than those that
    /// start or stop working.
    pub changes: Vec<Change>,
    /// The client requests that get different verdicts in the two runs.
    pub clients: Vec<Change>,
    /// The resources whose total outage time differs between the two runs.
    pub outages: Vec<Outage>,
    /// Availability group roles whose data loss differs, with the loss in the first and in the second run.
    pub data_loss: Vec<(String, [DataLoss; 2])>,
}

/// A resource or client request whose result differs between two runs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Change {
    /// The name of the resource or client request.
    pub object: String,
    /// The result of the resource or client request in the first run, as display text.
    pub a: String,
    /// The result of the resource or client request in the second run, as display text.
    pub b: String,
    /// Whether the resource has a wrong configuration, in the first and in the second run.
    pub is_wrong: [bool; 2],
}

/// A resource whose total outage time differs between two runs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outage {
    /// The name of the resource whose outage time differs.
    pub object: String,
    /// The outage time in the first run; `None` if the resource is still offline at the end.
    pub a_ms: Option<u64>,
    /// The outage time in the second run; `None` if the resource is still offline at the end.
    pub b_ms: Option<u64>,
}

impl Difference {
    /// Compares the resources and client requests that both end states contain.
    pub(crate) fn between(a: &EndState, b: &EndState) -> Difference {
        let mut difference = Difference::default();
        if a == b {
            return difference;
        }
        let is_same = |a: &FinalResourceState, b: &FinalResourceState| {
            (&a.state, &a.effective) == (&b.state, &b.effective) && same_name(&a.node, &b.node)
        };
        let is_alternative = |name: &String| a.alternatives.contains(name) || b.alternatives.contains(name);
        for ([name, _], (a, b)) in
            common_entries(&a.resources, &b.resources).filter(|(_, (a, b))| !is_same(a, b))
        {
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
        for ([name, _], (a, b)) in common_entries(&a.clients, &b.clients).filter(|(_, (a, b))| a != b) {
            difference.clients.push(Change {
                object: name.clone(),
                a: a.clone(),
                b: b.clone(),
                is_wrong: [false; 2],
            });
        }
        difference.data_loss = differing_data_losses(a, b);
        difference.outages = differing_outages(a, b);
        difference.outages.retain(|outage| !is_alternative(&outage.object));
        difference
    }

    /// Returns true if the end states do not differ.
    pub(crate) fn is_none(&self) -> bool {
        *self == Difference::default()
    }
}

/// Returns the roles whose data loss differs and can occur in at least one of the runs.
fn differing_data_losses(a: &EndState, b: &EndState) -> Vec<(String, [DataLoss; 2])> {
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

/// Returns the resources whose outage time differs. A resource without an outage counts as 0 ms.
fn differing_outages(a: &EndState, b: &EndState) -> Vec<Outage> {
    let length = |end: &EndState, name: &str| end.outages.get(name).copied().unwrap_or(Some(0));
    let all = common_entries(&a.resources, &b.resources).map(|([name, in_b], _)| Outage {
        object: name.clone(),
        a_ms: length(a, name),
        b_ms: length(b, in_b),
    });
    all.filter(|outage| outage.a_ms != outage.b_ms).collect()
}

/// Pairs the entries of two maps by key, ignoring case. Yields both spellings of the key and both values.
pub(super) fn common_entries<'m, V>(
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

/// Returns the keys that only `a` has and the keys that only `b` has, ignoring case.
pub(crate) fn unmatched_keys<'m, V>(
    a: &'m BTreeMap<String, V>,
    b: &'m BTreeMap<String, V>,
) -> (Vec<&'m str>, Vec<&'m str>) {
    let only = |these: &'m BTreeMap<String, V>, those: &BTreeMap<String, V>| {
        let those: BTreeSet<String> = those.keys().map(|name| folded(name)).collect();
        these.keys().filter(|name| !those.contains(&folded(name))).map(String::as_str).collect()
    };
    (only(a, b), only(b, a))
}
