//! Reports the listings that are refused, truncated or outdated, or that fit no replica.

use std::collections::BTreeSet;

use callboard_check::syntax::nearest::join_names;
use callboard_check::words::names::folded;

use super::Group;
use super::access::Right;
use super::failure::Failure;
use super::listing::{Completeness, Listing};
use super::merge::{Instance, Instances};
use super::part::{PARTS, Part, PartInfo};
use crate::notes::{Bearing, Note, Notes};
use crate::origin::SECONDS_PER_DAY;

const HOW_TO_SAVE: &str = "run the query there again, and save all of its output with `sqlcmd -W -u -o FILE`";

/// Returns the folded names of the servers that are no replica.
pub(super) fn report(instances: &Instances, groups: &[Group<'_>], notes: &mut Notes) -> Vec<String> {
    let replicas = || groups.iter().flat_map(|group| &group.replicas);
    let known: BTreeSet<String> = replicas().map(|replica| folded(&replica.name)).collect();
    let unread: BTreeSet<&str> =
        replicas().filter(|one| one.instance.is_none()).map(|one| one.name.as_str()).collect();
    let mut strangers = Vec::new();
    for (name, instance) in instances {
        if known.contains(name) {
            report_incomplete(instance, notes);
        } else if let Some(listing) = instance.all_listings().next() {
            report_stranger(listing, &unread, notes);
            strangers.push(name.clone());
        }
    }
    groups.iter().for_each(|group| report_outdated(group, notes));
    strangers
}

fn report_stranger(listing: &Listing, unread: &BTreeSet<&str>, notes: &mut Notes) {
    let server = &listing.server;
    if unread.is_empty() {
        return notes.push_remark(format!(
            "the logins and jobs of `{server}` are not compared: it is no known replica"
        ));
    }
    let text = format!(
        "the rows of `{server}` fit no replica, and there are none of {}; check @@SERVERNAME there, and import the whole result of the query",
        join_names(unread.iter().copied())
    );
    notes.push_finding(&listing.place(), text);
}

/// The parts of one server that have the same defect.
struct Affected<'a> {
    first: &'a Listing,
    parts: Vec<&'static PartInfo>,
}

impl<'a> Affected<'a> {
    fn find(instance: &'a Instance, has_defect: impl Fn(&Listing) -> bool) -> Option<Affected<'a>> {
        let has_defect = |listing: &Listing| !listing.part.is_optional() && has_defect(listing);
        let first = instance.all_listings().find(|listing| has_defect(listing))?;
        let parts = PARTS.iter().filter(|info| instance.listings(info.part).iter().any(&has_defect));
        Some(Affected { first, parts: parts.collect() })
    }

    fn name(&self) -> String {
        let parts: Vec<&str> = self.parts.iter().map(|info| info.plural).collect();
        let parts = match &parts[..] {
            [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
            _ => parts.concat(),
        };
        format!("the {parts} of `{}`", self.first.server)
    }
}

fn unexpected_failure(listing: &Listing) -> Option<Failure<'_>> {
    Failure::of(listing.rows.first()?).filter(|failure| !failure.is_about_rights())
}

fn report_incomplete(instance: &Instance, notes: &mut Notes) {
    let with = |completeness| Affected::find(instance, |listing| listing.completeness == completeness);
    if let Some(truncated) = with(Completeness::Truncated) {
        let text =
            format!("{} are truncated, so they were not fully checked; {HOW_TO_SAVE}", truncated.name());
        notes.push_gap_of_server(&truncated.first.server, &truncated.first.place(), text);
    }
    let is_narrow =
        |listing: &Listing| listing.completeness == Completeness::Complete && listing.has_partial_details();
    if let Some(narrow) = Affected::find(instance, is_narrow) {
        let text = format!(
            "{} have truncated SIDs or other details, so they were not fully checked; {HOW_TO_SAVE}",
            narrow.name()
        );
        notes.push_gap_of_server(&narrow.first.server, &narrow.first.place(), text);
    }
    if let Some(Affected { first, .. }) = with(Completeness::Contained) {
        notes.push_remark(format!(
            "the logins and jobs of `{}` were not read: the query ran inside a contained group; connect to the instance, in master",
            first.server
        ));
    }
    for info in PARTS {
        for listing in instance.listings(info.part) {
            let Some(failure) = unexpected_failure(listing) else { continue };
            let text = format!("the {} of `{}` were not read: {failure}", info.plural, listing.server);
            // The estate shows this gap by itself, unless an older result fills it.
            let is_harmless = info.part.is_optional() || instance.complete(info.part).is_none();
            notes.findings.push(Note {
                server: Some(listing.server.clone()),
                bearing: if is_harmless { Bearing::Harmless } else { Bearing::Open },
                ..Note::new(&listing.place(), text)
            });
        }
    }
    let lacks_right = |listing: &Listing| {
        listing.completeness == Completeness::Refused && unexpected_failure(listing).is_none()
    };
    if let Some(refused) = Affected::find(instance, lacks_right) {
        let ends = instance.all_listings().filter(|listing| lacks_right(listing)).flat_map(|one| &one.rows);
        let mut rights: BTreeSet<&str> = ends.filter_map(Right::lacking_in).map(Right::name).collect();
        // Without a row that names the right, each refused part needs its usual one.
        if rights.is_empty() {
            rights.extend(refused.parts.iter().map(|info| info.right.name()));
        }
        let text = format!(
            "{} were not read: the account needs {}",
            refused.name(),
            Vec::from_iter(rights).join(", ")
        );
        match refused.parts.iter().find_map(|info| instance.complete(info.part)) {
            Some(older) => {
                let text = format!("{text}; the older result in {} is used", older.origin.file);
                notes.push_gap_of_server(&refused.first.server, &refused.first.place(), text);
            }
            None => notes.push_remark(text),
        }
    }
}

fn report_outdated(group: &Group<'_>, notes: &mut Notes) {
    let listings: Vec<&Listing> =
        group.instances().filter_map(|instance| instance.complete(Part::LOGINS)).collect();
    for old in &listings {
        let Some(new) = listings.iter().find(|new| group.ages.outdates(&new.origin, &old.origin)) else {
            continue;
        };
        let age =
            match group.ages.seconds_after(&new.origin, &old.origin).unwrap_or_default() / SECONDS_PER_DAY {
                1 => "a day".to_owned(),
                days => format!("{days} days"),
            };
        let text = format!(
            "the result of `{0}` is {age} older than that of `{1}` in {2}, so changes to logins and jobs since then were not checked; run the query on `{0}` again",
            old.server, new.server, new.origin.file
        );
        // Another group of this server may have led to it.
        if notes
            .findings
            .iter()
            .all(|note| note.place != old.place() || note.server.as_ref() != Some(&old.server))
        {
            notes.push_gap_of_server(&old.server, &old.place(), text);
        }
    }
}
