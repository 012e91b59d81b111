//! A listing is one kind of fact from one server, with its origin and its completeness.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::fact::{InstanceFact, NO_VALUE, Subject};
use super::part::{Part, WHOLE_INSTANCE};
use super::truncation::Cells;
use crate::notes::Notes;
use crate::origin::Origin;
use crate::record::ParsedExport;
use crate::results::{self, QueryResult};

/// The most trustworthy comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Completeness {
    /// Only such a listing proves that something is absent.
    Complete,
    /// Rows are lost or damaged.
    Truncated,
    /// A list of dbatools, which may have been filtered.
    Partial,
    Refused,
    /// The query ran inside a contained group, and did not see the instance.
    Contained,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Listing {
    pub(crate) server: String,
    pub(crate) origin: Origin,
    pub(super) part: Part,
    pub(super) completeness: Completeness,
    /// The line at which it ends, or is damaged.
    pub(super) line: usize,
    pub(super) rows: Vec<InstanceFact>,
}

impl Listing {
    pub(super) fn place(&self) -> String {
        self.origin.place(self.line)
    }

    pub(super) fn rows(&self, subject: Subject) -> impl Iterator<Item = &InstanceFact> {
        self.rows.iter().filter(move |row| row.subject == subject)
    }
}

/// Makes listings of the rows of all files. `earlier` has those of the imports before this one.
pub(crate) fn read_listings(
    exports: &[ParsedExport],
    earlier: &[Listing],
    notes: &mut Notes,
) -> Vec<Listing> {
    let facts = || exports.iter().flat_map(|export| &export.instance_facts);
    let cells = Cells::new(facts().chain(earlier.iter().flat_map(|listing| &listing.rows)));
    let import =
        earlier.iter().map(|listing| listing.origin.import.saturating_add(1)).max().unwrap_or_default();
    // A query that does not date the ends of its parts does not mark the end of the users either.
    let lacks_end_of_users = facts().any(|fact| fact.subject == Subject::WasRead && fact.detail == NO_VALUE);
    let mut all = Vec::new();
    for export in exports {
        for mut result in results::split(export) {
            result.origin.import = import;
            let mut rows: Vec<_> = result.facts.iter().map(|at| export.instance_facts[*at].clone()).collect();
            cells.mark_truncated(&mut rows);
            let is_grid = rows.iter().all(|row| row.subject.part() == Some(Part::Users));
            let has_all_users = is_grid && lacks_end_of_users;
            all.extend(
                ResultReader { result: &result, has_all_users, listings: Vec::new() }.read(rows, notes),
            );
        }
    }
    all
}

struct ResultReader<'a> {
    result: &'a QueryResult,
    /// Whether the list of users is complete without an end mark, because it is a grid of its own. It is also
    /// complete if the next part follows.
    has_all_users: bool,
    listings: Vec<Listing>,
}

impl ResultReader<'_> {
    fn read(mut self, rows: Vec<InstanceFact>, notes: &mut Notes) -> Vec<Listing> {
        let last_line = rows.last().map_or(0, |row| row.line);
        let mut queried: BTreeMap<Part, Vec<InstanceFact>> = BTreeMap::new();
        let mut listed: BTreeMap<Part, Vec<InstanceFact>> = BTreeMap::new();
        let mut is_contained = false;
        for row in rows {
            match (row.subject, row.subject.part().or_else(|| Part::named(&row.name))) {
                (Subject::Listed(kind), Some(part)) => {
                    listed
                        .entry(part)
                        .or_default()
                        .push(InstanceFact { subject: Subject::Object(kind), ..row });
                }
                (Subject::Lacks(_), Some(part)) => listed.entry(part).or_default().push(row),
                (_, Some(part)) => queried.entry(part).or_default().push(row),
                (Subject::NotRead, None) if row.name == WHOLE_INSTANCE => is_contained = true,
                (_, None) => notes.push_skipped_input(
                    &self.result.origin.place(row.line),
                    "the end of a part whose name is truncated or not known".to_owned(),
                ),
            }
        }
        if queried.contains_key(&Part::Sessions) {
            self.has_all_users = true;
        } else if self.result.has_tables() && !queried.is_empty() {
            self.add(Part::Sessions, Completeness::Truncated, last_line, Vec::new());
        }
        for (part, rows) in queried {
            if is_contained {
                self.add(part, Completeness::Contained, last_line, Vec::new());
            } else {
                self.add_part(part, rows);
            }
        }
        for (part, rows) in listed {
            self.add(part, Completeness::Partial, rows[0].line, rows);
        }
        self.listings
    }

    /// Adds a listing for each row that ends the part: a file can have several runs.
    fn add_part(&mut self, part: Part, rows: Vec<InstanceFact>) {
        let (mut rows, ends): (Vec<_>, Vec<_>) =
            rows.into_iter().partition(|row| row.subject.part().is_some());
        if ends.is_empty() {
            let line = rows.last().map_or(0, |row| row.line);
            if part == Part::Users && self.has_all_users {
                return self.add(part, Completeness::Complete, line, rows);
            }
            // The file may end within the last name.
            rows.pop();
            return self.add(part, Completeness::Truncated, line, rows);
        }
        for (at, end) in ends.iter().enumerate().rev() {
            let start = match at.checked_sub(1).map(|above| ends[above].line) {
                // JSON can have all rows on one line.
                Some(line) if line == end.line => continue,
                Some(line) => rows.partition_point(|row| row.line <= line),
                None => 0,
            };
            let own = rows.split_off(start);
            match end.subject {
                Subject::WasRead if end.is_damaged => self.add(part, Completeness::Truncated, end.line, own),
                Subject::WasRead => self.add(part, Completeness::Complete, end.line, own),
                _ => self.add(
                    part,
                    Completeness::Refused,
                    end.line,
                    vec![InstanceFact { is_damaged: false, ..end.clone() }],
                ),
            }
            if let Some((listing, time)) = self.listings.last_mut().zip(end.time()) {
                listing.origin.time = Some(time);
            }
        }
    }

    fn add(&mut self, part: Part, completeness: Completeness, line: usize, mut rows: Vec<InstanceFact>) {
        let damaged = rows.iter().find(|row| row.is_damaged).map(|row| row.line);
        rows.retain(|row| !row.is_damaged);
        self.listings.push(Listing {
            server: self.result.server.clone().unwrap_or_default(),
            origin: self.result.origin.clone(),
            part,
            completeness: if damaged.is_some() { Completeness::Truncated } else { completeness },
            line: damaged.unwrap_or(line),
            rows,
        });
    }
}
