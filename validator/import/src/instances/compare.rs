//! Compares the objects of one kind between the replicas of a group, and keeps those that differ.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::syntax::nearest::join_names;
use callboard_check::words::names::{folded, same_computer, same_name};
use callboard_sim::model::server_object::{Difference, ServerObjectKind};

use super::Group;
use super::evidence::{Evidence, Need, SidUse};
use super::fact::{InstanceFact, Subject};
use super::listing::Completeness;
use super::part::Part;
use super::side::{Side, is_windows_name};
use super::stored::{Differing, Stored};
use crate::hosts::host_of_server_name;
use crate::inventory::{Fact, FactValue, Inventory};
use crate::notes::Notes;
use crate::record::ObjectKind;

/// The beginnings of the SIDs that mean something else on each computer: S-1-5-18 to -20, the built-in groups
/// of S-1-5-32, and the services of S-1-5-80. Their names are translated.
const LOCAL_SIDS: [&str; 5] = [
    "0x010100000000000512000000",
    "0x010100000000000513000000",
    "0x010100000000000514000000",
    "0x010200000000000520000000",
    "0x010600000000000550000000",
];
/// The SID of `sa`, whatever it is called.
const SA_SID: &str = "0x01";

pub(super) struct Comparison<'a> {
    pub(super) group: &'a Group<'a>,
    pub(super) kind: ServerObjectKind,
    pub(super) evidence: &'a Evidence<'a>,
    pub(super) all_evidence: &'a [Evidence<'a>],
}

/// Returns the name of an account without its domain, in either spelling.
pub(super) fn short_account(account: &str) -> String {
    let name = account.rsplit('\\').next().unwrap_or(account);
    folded(name.split('@').next().unwrap_or(name))
}

impl<'a> Comparison<'a> {
    pub(super) fn add(&self, inventory: &mut Inventory, notes: &mut Notes) {
        let sides = Side::all(self.group, self.kind);
        let mut differing = self.differing(&sides, notes);
        self.add_lacking(&sides, &mut differing);
        let mut compared: Vec<String> = (sides.iter())
            .filter(|side| side.objects.basis.completeness == Completeness::Complete && !side.is_outdated)
            .filter(|side| !side.objects.basis.has_partial_details())
            .map(|side| side.replica.to_owned())
            .collect();
        // A contained group may use the linked servers and credentials of its own master database.
        if self.group.is_contained && self.kind != ServerObjectKind::Database {
            compared.clear();
        }
        let mut result = Stored { compared, differing };
        result.inherit(Stored::take(self.group, self.kind, inventory), &sides, notes);
        sides.iter().for_each(|side| self.report_doubts(side, &sides, notes));
        self.report_unknown_need(&result, notes);
        result.put(self.group, self.kind, inventory);
        if self.kind == ServerObjectKind::Job {
            self.add_disabled_jobs(&sides, inventory);
        }
    }

    /// Records where a job of the group is missing that is disabled on all other replicas. It looks retired, and is no
    /// difference. Only an earlier export can show that it should run.
    fn add_disabled_jobs(&self, sides: &[Side<'a>], inventory: &mut Inventory) {
        let all = sides.iter().flat_map(|side| &side.objects.by_name);
        let mut jobs = BTreeMap::from_iter(all.map(|(name, copies)| (name, copies[0])));
        jobs.retain(|name, job| {
            self.evidence.need_of(self.kind, job) != Need::Unused
                && sides.iter().filter_map(|side| side.find(name, job)).all(InstanceFact::is_disabled)
        });

        for side in sides {
            let lacking =
                jobs.iter().filter(|(name, job)| side.shows_absence && side.find(name, job).is_none());
            let names = Vec::from_iter(lacking.map(|(_, job)| job.name.clone()));
            let value = if names.is_empty() { FactValue::LeftOut } else { FactValue::List(names) };
            let fact = Fact { value, at: side.objects.basis.place() };
            inventory.set(
                ObjectKind::Replica,
                &[&self.group.name, side.replica],
                "lacks-disabled-jobs",
                fact,
            );
        }
    }

    fn differing(&self, sides: &[Side<'a>], notes: &mut Notes) -> BTreeMap<String, Differing> {
        let service_accounts: BTreeSet<String> = (self.group.instances())
            .flat_map(|instance| instance.rows(Subject::ServiceAccount))
            .map(|account| short_account(&account.name))
            .collect();
        let mut all = BTreeMap::new();
        for (at, side) in sides.iter().enumerate() {
            let is_new =
                |name: &String| sides[..at].iter().all(|seen| !seen.objects.by_name.contains_key(name));
            for (name, objects) in side.objects.by_name.iter().filter(|(name, _)| is_new(name)) {
                let found =
                    objects.iter().filter_map(|object| Some((*object, self.compare(sides, name, object)?)));
                let Some((object, found)) = found.max_by_key(|(_, found)| found.need) else { continue };
                let is_service_account =
                    is_windows_name(name) && service_accounts.contains(&short_account(name));
                let is_noise = self.belongs_to_instance(object)
                    || at > 0 && sides[0].find_renamed(object).is_some()
                    || found.need != Need::Needed && is_service_account
                    || found.need == Need::Unused && self.is_needed_elsewhere(object);
                if !is_noise {
                    sides.iter().for_each(|side| side.report_other_case(name, object, notes));
                    all.insert(name.clone(), found);
                }
            }
        }
        self.add_orphaned_users(sides, &mut all);
        all
    }

    /// Adds each login whose user has another SID as one that differs everywhere. A difference that another database of
    /// the group is known to suffer from comes first.
    fn add_orphaned_users(&self, sides: &[Side<'a>], all: &mut BTreeMap<String, Differing>) {
        let is_whole = sides.len() == self.group.replicas.len() && sides.iter().all(|side| !side.is_outdated);
        let Some(primary) = sides.first().filter(|_| is_whole && self.kind == ServerObjectKind::Login) else {
            return;
        };
        for (name, logins) in &primary.objects.by_name {
            let login = logins[0];
            if login.is_disabled()
                || self.belongs_to_instance(login)
                || !self.evidence.has_orphaned_user(login)
                || all.get(name).is_some_and(|known| known.need != Need::Unused)
            {
                continue;
            }
            let differences = sides.iter().map(|side| {
                let difference = side.find(name, login).map_or(Difference::Missing, |_| Difference::Differs);
                (side.replica.to_owned(), difference)
            });
            let place = primary.objects.basis.place();
            all.insert(
                name.clone(),
                Differing {
                    name: login.name.clone(),
                    need: Need::Unused,
                    place,
                    differences: differences.collect(),
                },
            );
        }
    }

    fn compare(&self, sides: &[Side<'a>], name: &str, object: &'a InstanceFact) -> Option<Differing> {
        let copies: Vec<Option<&InstanceFact>> = sides.iter().map(|side| side.find(name, object)).collect();
        let is_disputed = |side: &Side<'a>| side.objects.disputed.contains_key(name);
        let is_same = |copy: &Option<&InstanceFact>| {
            copy.is_some_and(|copy| copy.detail == object.detail && !copy.is_disabled())
        };
        if copies.iter().all(is_same) && !sides.iter().any(is_disputed)
            || copies.iter().flatten().all(|copy| copy.is_disabled())
        {
            return None;
        }

        // The right SID is the one that a user has. Without one, the primary decides.
        let needs = copies.iter().flatten().map(|copy| (self.evidence.need_of(self.kind, copy), *copy));
        let (need, right) = needs.rev().max_by_key(|(need, copy)| {
            let is_needed = *need == Need::Needed;
            (is_needed, !copy.is_detail_partial, is_needed && self.evidence.is_mapped(copy))
        })?;
        let need = need.min(self.highest_possible_need(sides, &copies));

        let sid_use = match self.kind {
            ServerObjectKind::Login => {
                self.evidence.use_of_sids(&Vec::from_iter(copies.iter().flatten().copied()))
            }
            _ => SidUse::Relevant,
        };
        let is_enabled_everywhere = copies.iter().all(|copy| copy.is_some_and(|copy| !copy.is_disabled()));
        let (need, compares_details) = match sid_use {
            SidUse::Relevant => (need, true),
            SidUse::NotNeededForAccess if is_enabled_everywhere => (Need::Unused, true),
            SidUse::NotNeededForAccess | SidUse::Unused => (need, false),
        };

        let is_undisputed_somewhere =
            sides.iter().zip(&copies).any(|(side, copy)| copy.is_some() && !is_disputed(side));
        let mut wrong = Vec::new();
        let mut sound = Vec::new();
        for (side, copy) in sides.iter().zip(copies) {
            match copy {
                None if side.shows_absence => wrong.push((side, Difference::Missing)),
                None => {}
                Some(copy) if compares_details && copy.has_other_detail(right) => {
                    wrong.push((side, Difference::Differs));
                }
                Some(copy) if copy.is_disabled() => wrong.push((side, Difference::Disabled)),
                Some(_) if is_disputed(side) && is_undisputed_somewhere => {
                    wrong.push((side, Difference::Missing));
                }
                Some(_) => sound.push(side),
            }
        }

        let is_reliable = |side: &Side<'a>| !side.is_outdated && !is_disputed(side);
        let is_proven =
            sound.iter().any(|side| is_reliable(side)) && wrong.iter().any(|(side, _)| is_reliable(side));
        if is_proven {
            wrong.retain(|(side, _)| is_reliable(side));
        }
        let has_only_lists = sides.iter().all(Side::is_list);
        let need = match need {
            _ if sound.is_empty() => Need::Unused,
            Need::Unknown if has_only_lists => Need::Unused,
            Need::Needed if !is_proven => Need::Unknown,
            need => need,
        };
        Some(Differing {
            name: object.name.clone(),
            need,
            place: wrong.first()?.0.objects.basis.place(),
            differences: wrong
                .into_iter()
                .map(|(side, difference)| (side.replica.to_owned(), difference))
                .collect(),
        })
    }

    /// Limits the need for an object that is enabled only on reporting replicas.
    ///
    /// For example, `powerbi` has a user in the database, but a login only on the readable asynchronous replica N3.
    /// Nobody uses that login on N1 or N2, so the group does not need it. If the synchronous partner N2 had it too,
    /// the last failover may have locked it out. If N2 was not read, that stays unknown.
    fn highest_possible_need(&self, sides: &[Side<'a>], copies: &[Option<&InstanceFact>]) -> Need {
        // A session outlives its login. A Windows account can also come in through a group.
        let was_in_use = copies.iter().flatten().any(|copy| {
            self.evidence.is_connected_to_production(copy)
                && (copy.is_disabled() || !is_windows_name(&copy.name))
        });
        if was_in_use {
            return Need::Needed;
        }

        let production = self.group.replicas.iter().filter(|replica| !replica.is_for_reporting);
        let needs = production.map(|replica| {
            match sides.iter().zip(copies).find(|(side, _)| side.replica == replica.name) {
                Some((_, Some(copy))) if !copy.is_disabled() => Need::Needed,
                Some((side, copy)) if !side.is_outdated && (side.shows_absence || copy.is_some()) => {
                    Need::Unused
                }
                Some(_) | None => Need::Unknown,
            }
        });
        needs.max().unwrap_or(Need::Needed)
    }

    /// Returns whether each instance is meant to have its own.
    fn belongs_to_instance(&self, object: &InstanceFact) -> bool {
        let name = object.name.as_str();
        let replicas = || self.group.replicas.iter().map(|replica| replica.name.as_str());
        let is_host =
            |computer: &str| replicas().any(|replica| same_computer(host_of_server_name(replica), computer));
        match self.kind {
            ServerObjectKind::Login => {
                let sid = folded(&object.detail);
                let is_local_account = name.split_once('\\').is_some_and(|(domain, account)| {
                    folded(domain).starts_with("nt ")
                        || same_name(domain, "BUILTIN")
                        || is_host(domain)
                        || account.strip_suffix('$').is_some_and(is_host)
                });
                name.starts_with("##")
                    || sid == SA_SID
                    || is_local_account
                    || LOCAL_SIDS.iter().any(|start| sid.starts_with(start))
            }
            // Each replica often has a linked server for the others.
            ServerObjectKind::LinkedServer => replicas().any(|replica| same_name(replica, name)),
            ServerObjectKind::Credential => name.starts_with("##"),
            // A copy that has not joined yet is reported with its replica.
            ServerObjectKind::Database => {
                self.group.databases.iter().any(|database| same_name(database, name))
            }
            ServerObjectKind::Job => false,
        }
    }

    fn is_needed_elsewhere(&self, object: &InstanceFact) -> bool {
        let needs = |evidence: &Evidence<'_>| evidence.need_of(self.kind, object) == Need::Needed;
        !needs(self.evidence) && self.all_evidence.iter().any(needs)
    }

    /// Adds the objects that the comparisons of dbatools miss on a replica, unless a listing has them there.
    fn add_lacking(&self, sides: &[Side<'a>], all: &mut BTreeMap<String, Differing>) {
        for replica in &self.group.replicas {
            let side = sides.iter().find(|side| side.replica == replica.name);
            if side.is_some_and(|side| side.shows_absence) && sides.len() > 1 {
                continue;
            }
            for listing in replica.instance.into_iter().flat_map(|one| one.listings(Part::Lacking(self.kind)))
            {
                for row in listing.rows.iter().filter(|row| same_name(&row.state, &self.group.name)) {
                    let name = folded(&row.name);
                    if self.belongs_to_instance(row)
                        || side.is_some_and(|side| side.find(&name, row).is_some())
                    {
                        continue;
                    }
                    let is_needed = self.evidence.need_of(self.kind, row) == Need::Needed;
                    let object = all.entry(name).or_insert_with(|| Differing {
                        name: row.name.clone(),
                        need: if is_needed { Need::Needed } else { Need::Unused },
                        differences: Vec::new(),
                        place: listing.origin.place(row.line),
                    });
                    object.add(&replica.name, Difference::Missing);
                }
            }
        }
    }

    /// Reports where the listings of a replica contradict each other, or only suggest that it lacks something.
    fn report_doubts(&self, side: &Side<'a>, sides: &[Side<'a>], notes: &mut Notes) {
        let plural = self.kind.info().plural;
        let replica = side.replica;
        let basis = side.objects.basis;
        let disputed =
            side.objects.disputed.iter().map(|(name, other)| (side.objects.by_name[name][0], other));
        let disputed: Vec<_> = disputed.filter(|(object, _)| !self.belongs_to_instance(object)).collect();
        if let Some((_, other)) = disputed.first() {
            let text = format!(
                "{} and {} disagree on the {plural} of `{replica}` ({}), and it is not known which is newer; import only the newer one",
                basis.origin.file,
                other.origin.file,
                join_names(disputed.iter().map(|(object, _)| object.name.as_str()))
            );
            notes.push_finding_once(&other.place(), text);
        }
        if !side.is_list() || side.shows_absence {
            return;
        }
        let objects =
            sides.iter().flat_map(|other| &other.objects.by_name).map(|(name, objects)| (name, objects[0]));
        let unlisted: BTreeSet<&str> = objects
            .filter(|(name, object)| side.find(name, object).is_none() && !self.belongs_to_instance(object))
            .filter(|(_, object)| self.evidence.need_of(self.kind, object) == Need::Needed)
            .map(|(_, object)| object.name.as_str())
            .collect();
        if !unlisted.is_empty() {
            let text = format!(
                "this list of the {plural} of `{replica}` lacks {}, which `{}` needs, but it may be filtered; run the query on `{replica}`",
                join_names(unlisted.into_iter()),
                self.group.name
            );
            notes.push_finding(&basis.place(), text);
        }
    }

    fn report_unknown_need(&self, result: &Stored, notes: &mut Notes) {
        let unknown: Vec<&Differing> =
            result.differing.values().filter(|one| one.need == Need::Unknown).collect();
        let Some(first) = unknown.first().filter(|_| !self.evidence.was_read(self.kind)) else { return };
        let (unread, remedy) = match self.kind {
            ServerObjectKind::Login => ("database users", "on the primary with access to its databases"),
            _ => ("databases", "on each replica with VIEW ANY DATABASE and VIEW ANY DEFINITION"),
        };
        let replicas = unknown.iter().flat_map(|one| &one.differences).map(|(replica, _)| replica.as_str());
        let text = format!(
            "the {unread} of `{}` were not read, so it may need the {} that differ on {}: {}; run the query {remedy}",
            self.group.name,
            self.kind.info().plural,
            join_names(BTreeSet::from_iter(replicas).into_iter()),
            join_names(unknown.iter().map(|one| one.name.as_str()))
        );
        notes.push_finding(&first.place, text);
    }
}
