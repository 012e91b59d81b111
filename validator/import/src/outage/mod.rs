//! Reads an export that was taken during an outage.
//!
//! A node without quorum, or a group without a primary, shows little of the configuration. An earlier export may add
//! that, but never roles, synchronization or data loss. `sighting` finds what each export shows, `earlier` takes the
//! outdated states from the older facts, and `states` writes the outage as the keys of an estate.

mod earlier;
mod sighting;
mod states;

use std::collections::BTreeSet;

use callboard_check::words::names::folded;

pub(super) use self::sighting::Sighting;
use self::sighting::Subject;
pub(super) use self::states::complete;
use super::inventory::{Fact, FactValue, Inventory};
use super::record::{ObjectKind, ParsedExport};

/// The imported property of a node that has answered without quorum.
const NO_QUORUM_PROPERTY: &str = "NoQuorum";
/// The imported property of an availability group that is known to have no primary.
pub(super) const NO_PRIMARY_PROPERTY: &str = "NoPrimary";
/// The imported property of a replica with `is_failover_ready` of all its databases.
pub(super) const WAS_READY_PROPERTY: &str = "WasReady";

/// What the newest exports show of the state of a cluster.
pub(super) struct Present(Sighting);

impl Present {
    /// Moves the exports from before an outage out of `exports`, and returns them with the present state.
    pub(super) fn split_off(exports: &mut Vec<ParsedExport>) -> (Present, Vec<ParsedExport>) {
        let sightings = Vec::from_iter(exports.iter().map(Sighting::of));
        let is_earlier = |own: &Sighting| sightings.iter().any(|other| other.outdates(own));
        let earlier_files: BTreeSet<String> = (exports.iter().zip(&sightings))
            .filter(|(_, own)| is_earlier(own))
            .map(|(export, _)| export.name.clone())
            .collect();

        let mut present = Sighting::default();
        for (export, own) in exports.iter_mut().zip(&sightings) {
            own.drop_blind_rows(export);
            if !earlier_files.contains(&export.name) {
                present.add(own);
            }
        }
        let earlier = exports.extract_if(.., |export| earlier_files.contains(&export.name)).collect();
        (Present(present), earlier)
    }

    /// Returns whether only nodes without quorum have answered.
    pub(super) fn lacks_quorum(&self) -> bool {
        !self.0.has_quorum && !self.0.without_quorum.is_empty()
    }

    /// Adds the nodes without quorum, which no listing has.
    pub(super) fn add_nodes(&self, inventory: &mut Inventory) {
        for node in self.0.without_quorum.iter().filter(|_| self.lacks_quorum()) {
            let fact = |value| Fact { value, at: node.at.clone() };
            inventory.set(ObjectKind::Node, &[&node.name], NO_QUORUM_PROPERTY, fact(FactValue::Flag(true)));
            if let Some(build) = &node.windows_build {
                inventory.fill(
                    ObjectKind::Node,
                    &[&node.name],
                    "BuildNumber",
                    fact(FactValue::from_text(build)),
                );
            }
        }
    }

    /// Records which groups have no primary, and ends the outages of earlier imports that are over.
    pub(super) fn update(&self, inventory: &mut Inventory) {
        if self.0.has_quorum {
            for node in inventory.objects_of_kind_mut(ObjectKind::Node) {
                node.facts.remove(NO_QUORUM_PROPERTY);
            }
        }
        for group in inventory.objects_of_kind_mut(ObjectKind::AvailabilityGroup) {
            let subject = Subject::Group(folded(group.name()));
            if self.0.well.contains(&subject) {
                group.facts.remove(NO_PRIMARY_PROPERTY);
            } else if self.0.broken.contains(&subject) {
                let fact = Fact { value: FactValue::Flag(true), at: group.at.clone() };
                group.facts.insert(NO_PRIMARY_PROPERTY.to_owned(), fact);
            }
        }
    }
}
