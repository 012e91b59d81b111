//! The one merge of listings, whatever their format: by server, time and completeness.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::folded;
use callboard_sim::model::server_object::ServerObjectKind;

use super::fact::{InstanceFact, Subject};
use super::listing::{Completeness, Listing};
use super::part::Part;

/// The instances by their folded names.
pub(super) type Instances = BTreeMap<String, Instance>;

/// The listings of one server that no other replaces, the most trustworthy of each part first.
#[derive(Default)]
pub(super) struct Instance(BTreeMap<Part, Vec<Listing>>);

/// The objects of one kind on one server, by all of its listings.
pub(super) struct Objects<'a> {
    pub(super) basis: &'a Listing,
    /// A case-sensitive instance can have several objects with one folded name.
    pub(super) by_name: BTreeMap<String, Vec<&'a InstanceFact>>,
    /// The folded names on which a listing of unknown age contradicts the basis, with that listing.
    pub(super) disputed: BTreeMap<String, &'a Listing>,
}

pub(super) fn merge(listings: impl Iterator<Item = Listing>) -> Instances {
    let mut all = Instances::new();
    for listing in listings {
        let instance = all.entry(folded(&listing.server)).or_default();
        insert(instance.0.entry(listing.part).or_default(), listing);
    }
    for listings in all.values_mut().flat_map(|instance| instance.0.values_mut()) {
        listings.sort_by_cached_key(|listing| (listing.completeness, listing.has_partial_details()));
        // Importing the same files again must give the same bytes.
        let first = listings.iter().map(|listing| listing.origin.import).min().unwrap_or_default();
        listings.iter_mut().for_each(|listing| listing.origin.import -= first);
    }
    all
}

fn insert(kept: &mut Vec<Listing>, mut new: Listing) {
    if let Some(better) = kept.iter_mut().find(|known| known.replaces(&new)) {
        return better.take_details_from(&new);
    }
    let replaced: Vec<Listing> = kept.extract_if(.., |known| new.replaces(known)).collect();
    replaced.iter().for_each(|old| new.take_details_from(old));
    kept.push(new);
}

impl Listing {
    fn replaces(&self, other: &Listing) -> bool {
        if self.completeness == Completeness::Complete && other.completeness >= Completeness::Refused {
            return !other.origin.is_newer_than(&self.origin);
        }
        self.completeness <= other.completeness && self.origin.is_newer_than(&other.origin)
    }

    pub(super) fn has_partial_details(&self) -> bool {
        self.rows.iter().any(|row| row.is_detail_partial)
    }

    /// Keeps the SIDs of an older listing where this one has none, or only their beginning.
    fn take_details_from(&mut self, older: &Listing) {
        if self.part != Part::LOGINS || !self.has_partial_details() {
            return;
        }
        let whole = older.rows.iter().filter(|row| !row.is_detail_partial);
        let whole: BTreeMap<&str, &InstanceFact> = whole.map(|row| (row.name.as_str(), row)).collect();
        for row in self.rows.iter_mut().filter(|row| row.is_detail_partial) {
            // The end of a truncated SID can have changed since, so the row stays marked.
            if let Some(old) = whole.get(row.name.as_str()).filter(|old| !old.has_other_detail(row)) {
                row.is_detail_partial = !row.detail.is_empty();
                row.detail.clone_from(&old.detail);
            }
        }
    }
}

impl Instance {
    pub(super) fn listings(&self, part: Part) -> &[Listing] {
        self.0.get(&part).map_or(&[], Vec::as_slice)
    }

    pub(super) fn all_listings(&self) -> impl Iterator<Item = &Listing> {
        self.0.values().flatten()
    }

    pub(super) fn into_listings(self) -> impl Iterator<Item = Listing> {
        self.0.into_values().flatten()
    }

    /// Returns the newest listing that has all rows of a part.
    pub(super) fn complete(&self, part: Part) -> Option<&Listing> {
        self.listings(part).first().filter(|listing| listing.completeness == Completeness::Complete)
    }

    /// Iterates over the rows of all listings. What they do not have may still exist.
    pub(super) fn rows(&self, subject: Subject) -> impl Iterator<Item = &InstanceFact> {
        let listings = subject.part().into_iter().flat_map(|part| self.listings(part));
        listings.flat_map(move |listing| listing.rows(subject))
    }

    /// Returns `None` if no listing of the kind was read.
    pub(super) fn objects(&self, kind: ServerObjectKind) -> Option<Objects<'_>> {
        let listings = self.listings(Part::Objects(kind)).iter();
        let mut listings = listings.filter(|listing| listing.completeness < Completeness::Refused);
        let basis = listings.next()?;
        let mut objects = Objects { basis, by_name: BTreeMap::new(), disputed: BTreeMap::new() };
        for row in basis.rows(Subject::Object(kind)) {
            objects.by_name.entry(folded(&row.name)).or_default().push(row);
        }
        listings.for_each(|other| objects.add(other, Subject::Object(kind)));
        Some(objects)
    }
}

impl<'a> Objects<'a> {
    fn add(&mut self, other: &'a Listing, subject: Subject) {
        let is_newer = other.origin.is_newer_than(&self.basis.origin);
        let shows_absence = self.basis.completeness != Completeness::Truncated;
        let mut names = BTreeSet::new();
        for row in other.rows(subject) {
            let name = folded(&row.name);
            let known = self.by_name.entry(name.clone()).or_default();
            let agrees =
                known.iter().any(|own| own.is_disabled() == row.is_disabled() && !own.has_other_detail(row));
            // A row without a SID must not erase one.
            let is_update = is_newer && (known.is_empty() || !row.is_detail_partial);
            if !agrees && !is_update && (shows_absence || !known.is_empty()) {
                self.disputed.insert(name.clone(), other);
            }
            if known.is_empty() || is_update && !agrees {
                *known = vec![row];
            }
            names.insert(name);
        }
        if shows_absence && other.completeness == self.basis.completeness {
            let absent = self.by_name.keys().filter(|name| !names.contains(*name));
            self.disputed.extend(absent.map(|name| (name.clone(), other)));
        }
    }
}
