//! The facts of all files, by instance.

use std::collections::BTreeMap;

use super::fact::{InstanceFact, Subject, part};
use crate::import::record::ParsedExport;
use crate::words::names::folded;

pub(super) struct Instances<'a>(BTreeMap<String, Instance<'a>>);

/// What the files say about one instance, the newest file first.
#[derive(Default)]
pub(super) struct Instance<'a>(Vec<Listing<'a>>);

/// What one file says about one instance.
pub(super) struct Listing<'a> {
    file: &'a str,
    facts: BTreeMap<Subject, Vec<&'a InstanceFact>>,
}

impl<'a> Instances<'a> {
    pub(super) fn new(exports: &'a [ParsedExport]) -> Instances<'a> {
        let mut all: BTreeMap<String, Instance<'a>> = BTreeMap::new();
        for export in exports {
            let mut listings: BTreeMap<String, Listing<'a>> = BTreeMap::new();
            for facts in export.instance_facts.chunk_by(|one, next| one.server == next.server) {
                let empty = || Listing { file: &export.name, facts: BTreeMap::new() };
                let listing = listings.entry(folded(&facts[0].server)).or_insert_with(empty);
                facts.iter().for_each(|fact| listing.facts.entry(fact.subject).or_default().push(fact));
            }
            listings.into_iter().for_each(|(server, listing)| all.entry(server).or_default().0.push(listing));
        }
        Instances(all)
    }

    pub(super) fn get(&self, server: &str) -> Option<&Instance<'a>> {
        self.0.get(&folded(server))
    }
}

impl<'a> Instance<'a> {
    /// Returns the newest listing that has all rows of a part.
    pub(super) fn whole(&self, part: &str) -> Option<&Listing<'a>> {
        self.0.iter().find(|listing| {
            listing.marker(Subject::WasRead, part).is_some() && listing.refusal(part).is_none()
        })
    }

    /// Returns the fact that says why a part is not whole, with its place.
    pub(super) fn refusal(&self, part: &str) -> Option<(&'a InstanceFact, String)> {
        self.0.iter().find_map(|listing| listing.refusal(part).map(|fact| (fact, listing.place(fact))))
    }

    /// Iterates over the facts of all files. What they do not have may still exist.
    pub(super) fn all(&self, subject: Subject) -> impl Iterator<Item = &'a InstanceFact> {
        self.0.iter().flat_map(move |listing| listing.facts(subject))
    }

    pub(super) fn listings(&self) -> &[Listing<'a>] {
        &self.0
    }
}

impl<'a> Listing<'a> {
    pub(super) fn facts(&self, subject: Subject) -> impl Iterator<Item = &'a InstanceFact> {
        self.facts.get(&subject).into_iter().flatten().copied()
    }

    pub(super) fn marker(&self, subject: Subject, part: &str) -> Option<&'a InstanceFact> {
        self.facts(subject).find(|fact| fact.name == part)
    }

    fn refusal(&self, part: &str) -> Option<&'a InstanceFact> {
        self.marker(Subject::NotRead, part).or_else(|| self.marker(Subject::NotRead, part::INSTANCE))
    }

    /// Returns `file:line` of a fact.
    pub(super) fn place(&self, fact: &InstanceFact) -> String {
        format!("{}:{}", self.file, fact.line)
    }

    /// Returns the place at which a whole part ends.
    pub(super) fn place_of_part(&self, part: &str) -> String {
        self.marker(Subject::WasRead, part).map_or_else(|| self.file.to_owned(), |fact| self.place(fact))
    }
}
