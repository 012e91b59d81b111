//! One replica in a comparison: its objects of one kind, and how far they can be trusted.

use std::collections::BTreeMap;

use callboard_check::words::names::folded;
use callboard_sim::model::server_object::ServerObjectKind;

use super::fact::{InstanceFact, NO_VALUE, Subject};
use super::listing::Completeness;
use super::merge::Objects;
use super::{Group, Replica};
use crate::notes::Notes;

pub(super) struct Side<'a> {
    pub(super) replica: &'a str,
    pub(super) objects: Objects<'a>,
    /// Whether an object that is not listed is missing.
    pub(super) shows_absence: bool,
    /// Whether another replica was read much later.
    pub(super) is_outdated: bool,
    is_case_sensitive: bool,
    logins_by_sid: BTreeMap<String, &'a InstanceFact>,
}

pub(super) fn is_windows_name(login: &str) -> bool {
    login.contains('\\')
}

fn has_sid(row: &InstanceFact) -> bool {
    row.subject == Subject::Object(ServerObjectKind::Login)
        && !row.is_detail_partial
        && row.detail != NO_VALUE
}

impl<'a> Side<'a> {
    /// Returns a side for each replica that has a listing, the primary first.
    pub(super) fn all(group: &'a Group<'a>, kind: ServerObjectKind) -> Vec<Side<'a>> {
        let mut sides: Vec<_> =
            group.replicas.iter().filter_map(|replica| Side::new(replica, kind)).collect();
        // Lists that were made alike can be compared with each other, but not with a result of the query.
        let has_only_lists = sides.iter().all(Side::is_list);
        let origins: Vec<_> = sides.iter().map(|side| &side.objects.basis.origin).collect();
        for side in &mut sides {
            side.shows_absence |= has_only_lists;
            side.is_outdated =
                origins.iter().any(|other| group.ages.outdates(other, &side.objects.basis.origin));
        }
        sides
    }

    fn new(replica: &'a Replica<'a>, kind: ServerObjectKind) -> Option<Side<'a>> {
        let objects = replica.instance?.objects(kind)?;
        let logins = objects.by_name.values().flatten().copied().filter(|row| has_sid(row));
        let mut collation = objects.basis.rows(Subject::Collation).flat_map(|row| row.name.split('_'));
        Some(Side {
            replica: &replica.name,
            shows_absence: objects.basis.completeness == Completeness::Complete,
            is_outdated: false,
            is_case_sensitive: collation.any(|option| ["CS", "BIN", "BIN2"].contains(&option)),
            logins_by_sid: logins.map(|row| (folded(&row.detail), row)).collect(),
            objects,
        })
    }

    pub(super) fn is_list(&self) -> bool {
        self.objects.basis.completeness == Completeness::Partial
    }

    /// Finds the object of another side. A renamed Windows account keeps its SID, and still gets in.
    pub(super) fn find(&self, folded_name: &str, like: &InstanceFact) -> Option<&'a InstanceFact> {
        let Some(namesakes) = self.objects.by_name.get(folded_name) else {
            return self
                .logins_by_sid
                .get(&folded(&like.detail))
                .copied()
                .filter(|_| has_sid(like) && is_windows_name(&like.name));
        };
        let exact = namesakes.iter().find(|own| own.name == like.name);
        if self.is_case_sensitive && !is_windows_name(folded_name) {
            exact.copied()
        } else {
            exact.or(namesakes.first()).copied()
        }
    }

    /// Finds the SQL login that has the SID of `like` under another name. Applications log on by name.
    pub(super) fn find_renamed(&self, like: &InstanceFact) -> Option<&'a InstanceFact> {
        let own = self.logins_by_sid.get(&folded(&like.detail)).copied()?;
        (has_sid(like) && !is_windows_name(&like.name) && folded(&own.name) != folded(&like.name))
            .then_some(own)
    }

    /// Explains a login that counts as missing although the replica has it in another spelling.
    pub(super) fn report_other_case(&self, folded_name: &str, like: &InstanceFact, notes: &mut Notes) {
        if let Some(own) = self.find_renamed(like).filter(|_| self.find(folded_name, like).is_none()) {
            let text = format!(
                "login `{}` is named `{}` on `{}`, with the same SID; rename it there with ALTER LOGIN instead of copying it",
                like.name, own.name, self.replica
            );
            notes.push_finding_once(&self.objects.basis.origin.place(own.line), text);
        }
        if let Some([own]) = self.objects.by_name.get(folded_name).map(Vec::as_slice)
            && self.find(folded_name, like).is_none()
        {
            let text = format!(
                "login `{}` is spelled `{}` on `{}`, which is case-sensitive; rename it there with ALTER LOGIN instead of copying it",
                like.name, own.name, self.replica
            );
            notes.push_finding_once(&self.objects.basis.origin.place(own.line), text);
        }
    }
}
