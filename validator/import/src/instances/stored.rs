//! The result of a comparison in the inventory, and what it keeps of the result of an earlier import.

use std::collections::BTreeMap;

use callboard_check::syntax::nearest::join_names;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::server_object::{Difference, ServerObjectKind};

use super::Group;
use super::evidence::Need;
use super::side::Side;
use crate::inventory::{Fact, FactValue, Inventory, InventoryObject};
use crate::notes::Notes;
use crate::record::ObjectKind;

/// The imported property of a comparison with the replicas that it covers.
pub(crate) const COMPARED_REPLICAS_PROPERTY: &str = "Replicas";
/// The imported property of an object for which this import or an earlier one had evidence.
pub(crate) const NEEDED_PROPERTY: &str = "Needed";
/// The imported property of an object whose evidence was refused, truncated or contradicted.
pub(crate) const NEED_UNKNOWN_PROPERTY: &str = "NeedUnknown";
/// The estate keys for the replicas with a difference, in the order of [`Difference::ALL`].
pub(crate) const DIFFERENCE_KEYS: [&str; 3] = ["missing-on", "differs-on", "disabled-on"];

const NEED_PROPERTIES: [(Need, &str); 2] =
    [(Need::Needed, NEEDED_PROPERTY), (Need::Unknown, NEED_UNKNOWN_PROPERTY)];

/// An object that is not the same everywhere.
pub(super) struct Differing {
    pub(super) name: String,
    pub(super) need: Need,
    pub(super) differences: Vec<(String, Difference)>,
    pub(super) place: String,
}

pub(super) struct Stored {
    pub(super) compared: Vec<String>,
    /// The objects by their folded names.
    pub(super) differing: BTreeMap<String, Differing>,
}

impl Differing {
    /// Adds a difference, unless the replica has one.
    pub(super) fn add(&mut self, replica: &str, difference: Difference) {
        if self.differences.iter().all(|(known, _)| !same_name(known, replica)) {
            self.differences.push((replica.to_owned(), difference));
        }
    }

    fn from_object(object: &InventoryObject) -> Differing {
        let need = NEED_PROPERTIES.iter().find(|(_, key)| object.has_fact(key));
        let differences = Difference::ALL.into_iter().zip(DIFFERENCE_KEYS).flat_map(|(difference, key)| {
            object.list_fact(key).unwrap_or_default().iter().map(move |replica| (replica.clone(), difference))
        });
        Differing {
            name: object.name().to_owned(),
            need: need.map_or(Need::Unused, |(need, _)| *need),
            differences: differences.collect(),
            place: object.at.clone(),
        }
    }
}

impl Stored {
    /// Removes the result of an earlier import from the inventory.
    pub(super) fn take(group: &Group<'_>, kind: ServerObjectKind, inventory: &mut Inventory) -> Stored {
        let parent = [group.name.as_str(), kind.info().name];
        let comparison = inventory.take_children(ObjectKind::Comparison, &parent);
        let compared =
            comparison.iter().filter_map(|one| one.list_fact(COMPARED_REPLICAS_PROPERTY)).flatten();
        let is_member = |name: &&String| group.replicas.iter().any(|replica| same_name(&replica.name, name));
        let objects = inventory.take_children(ObjectKind::ServerObject, &parent);
        Stored {
            compared: compared.filter(is_member).cloned().collect(),
            differing: objects.iter().map(|one| (folded(one.name()), Differing::from_object(one))).collect(),
        }
    }

    /// Keeps the differences that nothing has refuted, and the evidence of sessions that have ended since.
    pub(super) fn inherit(&mut self, earlier: Stored, sides: &[Side<'_>], notes: &mut Notes) {
        let side_of = |replica: &str| sides.iter().find(|side| same_name(side.replica, replica));
        // A folder can have the result of a comparison without the listings that were compared.
        let unlisted: Vec<String> =
            earlier.compared.into_iter().filter(|replica| side_of(replica).is_none()).collect();
        let is_compared_again = unlisted.is_empty() && sides.len() > 1;
        for (name, mut old) in earlier.differing {
            old.differences.retain(|(replica, difference)| {
                let Some(side) = side_of(replica) else { return true };
                match side.objects.by_name.get(&name) {
                    _ if is_compared_again && side.shows_absence && !side.is_outdated => false,
                    None => {
                        sides.iter().any(|side| side.objects.by_name.contains_key(&name))
                            || !is_compared_again
                    }
                    Some(_) if *difference == Difference::Differs => !is_compared_again,
                    Some(copies) => *difference == Difference::Disabled && copies[0].is_disabled(),
                }
            });
            if let Some(new) = self.differing.get_mut(&name) {
                old.differences.iter().for_each(|(replica, difference)| new.add(replica, *difference));
                if old.need == Need::Needed {
                    new.need = Need::Needed;
                }
            } else if !old.differences.is_empty() {
                self.differing.insert(name, old);
            }
        }
        if let Some(side) = sides.first().filter(|_| !unlisted.is_empty()) {
            let text = format!(
                "the new result was not compared with {}, whose logins and jobs an earlier version did not keep; import the results of all replicas once",
                join_names(unlisted.iter().map(String::as_str))
            );
            notes.push_finding_once(&side.objects.basis.place(), text);
        }
        self.compared.extend(unlisted);
    }

    pub(super) fn put(self, group: &Group<'_>, kind: ServerObjectKind, inventory: &mut Inventory) {
        let fact = Fact { value: FactValue::List(self.compared), at: String::new() };
        inventory.set(
            ObjectKind::Comparison,
            &[&group.name, kind.info().name],
            COMPARED_REPLICAS_PROPERTY,
            fact,
        );
        for object in self.differing.values() {
            let names = [&group.name, kind.info().name, &object.name];
            let mut set = |key, value| {
                inventory.set(
                    ObjectKind::ServerObject,
                    &names,
                    key,
                    Fact { value, at: object.place.clone() },
                );
            };
            for (difference, key) in Difference::ALL.into_iter().zip(DIFFERENCE_KEYS) {
                let replicas = object.differences.iter().filter(|(_, own)| *own == difference);
                set(key, FactValue::List(replicas.map(|(replica, _)| replica.clone()).collect()));
            }
            if let Some((_, key)) = NEED_PROPERTIES.iter().find(|(need, _)| *need == object.need) {
                set(key, FactValue::Flag(true));
            }
        }
    }
}
