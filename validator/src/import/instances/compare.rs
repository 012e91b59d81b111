//! Compares the objects of one kind between the replicas of a group, and keeps those that differ.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::server_object::{Difference, ServerObjectKind};

use super::Group;
use super::evidence::Evidence;
use super::fact::{InstanceFact, NO_VALUE, Subject, part};
use crate::import::hosts::host_of_server_name;
use crate::import::inventory::{Fact, FactValue, Inventory};
use crate::import::notes::Notes;
use crate::import::record::ObjectKind;
use crate::words::names::{folded, same_computer, same_name};

/// The imported property of a comparison with the replicas that it covers.
pub(in crate::import) const COMPARED_REPLICAS_PROPERTY: &str = "Replicas";
/// The imported property of an object for which this import or an earlier one had evidence.
pub(in crate::import) const NEEDED_PROPERTY: &str = "Needed";
/// The estate keys for the replicas with a difference, in the order of [`Difference::ALL`].
pub(in crate::import) const DIFFERENCE_KEYS: [&str; 3] = ["missing-on", "differs-on", "disabled-on"];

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
    pub(super) evidence: &'a Evidence,
    pub(super) all_evidence: &'a [Evidence],
}

/// All objects of the kind on one replica.
struct Side<'a> {
    replica: &'a str,
    by_name: BTreeMap<String, &'a InstanceFact>,
    windows_logins_by_sid: BTreeMap<String, &'a InstanceFact>,
    place: String,
}

/// An object that is not the same everywhere.
struct Differing<'a> {
    name: &'a str,
    is_needed: bool,
    differences: Vec<(&'a str, Difference)>,
    place: String,
}

fn is_windows_name(login: &str) -> bool {
    login.contains('\\')
}

/// Returns the name of an account without its domain, in either spelling.
fn short_account(account: &str) -> String {
    let name = account.rsplit('\\').next().unwrap_or(account);
    folded(name.split('@').next().unwrap_or(name))
}

impl<'a> Side<'a> {
    /// Finds the object of another side. A renamed Windows account keeps its SID, and still gets in.
    fn find(&self, folded_name: &str, like: &InstanceFact) -> Option<&'a InstanceFact> {
        let by_sid =
            || self.windows_logins_by_sid.get(&folded(&like.detail)).filter(|_| is_windows_name(&like.name));
        self.by_name.get(folded_name).or_else(by_sid).copied()
    }
}

impl<'a> Comparison<'a> {
    pub(super) fn add(&self, inventory: &mut Inventory, notes: &mut Notes) {
        let sides = self.sides();
        self.explain_unread(notes);
        let (differing, compared) = match &sides[..] {
            [] | [_] => (self.listed_by_dbatools(), Vec::new()),
            _ if !self.evidence.was_read(self.kind) => (self.differing(&sides), Vec::new()),
            _ => (self.differing(&sides), sides.iter().map(|side| side.replica.to_owned()).collect()),
        };
        if sides.len() < 2 && differing.is_empty() {
            return;
        }
        if self.kind == ServerObjectKind::Login && !self.evidence.has_all_users && !differing.is_empty() {
            notes.remarks.push(format!(
                "the users in the databases of `{}` were not read, so a login may be needed although the estate does not say so",
                self.group.name
            ));
        }
        self.store(&differing, compared, inventory);
    }

    fn sides(&self) -> Vec<Side<'a>> {
        let part = self.kind.info().name;
        let side = |replica: &'a super::Replica<'a>| {
            let listing = replica.instance?.whole(part)?;
            let objects = || listing.facts(Subject::Object(self.kind));
            let is_windows_login = |fact: &&InstanceFact| {
                self.kind == ServerObjectKind::Login && is_windows_name(&fact.name) && fact.detail != NO_VALUE
            };
            Some(Side {
                replica: &replica.name,
                by_name: objects().map(|fact| (folded(&fact.name), fact)).collect(),
                windows_logins_by_sid: objects()
                    .filter(is_windows_login)
                    .map(|fact| (folded(&fact.detail), fact))
                    .collect(),
                place: listing.place_of_part(part),
            })
        };
        self.group.replicas.iter().filter_map(side).collect()
    }

    fn differing(&self, sides: &[Side<'a>]) -> Vec<Differing<'a>> {
        let service_accounts: BTreeSet<String> = (self.group.instances())
            .flat_map(|instance| instance.all(Subject::ServiceAccount))
            .map(|account| short_account(&account.name))
            .collect();
        let mut seen = BTreeSet::new();
        let all = sides.iter().flat_map(|side| &side.by_name).filter(|(name, _)| seen.insert(*name));
        let differing = all.filter_map(|(name, object)| {
            let found = self.compare(sides, name, object)?;
            let is_service_account =
                is_windows_name(found.name) && service_accounts.contains(&short_account(found.name));
            let is_noise = self.belongs_to_instance(object)
                || !found.is_needed && (is_service_account || self.is_needed_elsewhere(object));
            if is_noise { None } else { Some(found) }
        });
        differing.collect()
    }

    fn compare(
        &self,
        sides: &[Side<'a>],
        folded_name: &str,
        object: &'a InstanceFact,
    ) -> Option<Differing<'a>> {
        let copies: Vec<Option<&InstanceFact>> =
            sides.iter().map(|side| side.find(folded_name, object)).collect();
        let is_disabled = |copy: &InstanceFact| copy.state.eq_ignore_ascii_case("disabled");
        if copies.iter().flatten().all(|copy| is_disabled(copy)) {
            return None;
        }
        // The right SID is the one that a user has. Without one, the primary decides.
        let used = copies.iter().flatten().find(|copy| self.evidence.shows_use_of(self.kind, copy));
        let right = used.unwrap_or(&object);
        let is_other = |copy: &InstanceFact| {
            self.kind != ServerObjectKind::Job
                && ![&copy.detail, &right.detail].iter().any(|detail| *detail == NO_VALUE)
                && !same_name(&copy.detail, &right.detail)
        };
        let difference = |(side, copy): (&Side<'a>, &Option<&InstanceFact>)| match copy {
            None => Some((side.replica, Difference::Missing)),
            Some(copy) if is_other(copy) => Some((side.replica, Difference::Differs)),
            Some(copy) if is_disabled(copy) => Some((side.replica, Difference::Disabled)),
            Some(_) => None,
        };
        let differences: Vec<_> = sides.iter().zip(&copies).filter_map(difference).collect();
        let first =
            sides.iter().find(|side| differences.first().is_some_and(|(on, _)| *on == side.replica))?;
        Some(Differing {
            name: &object.name,
            is_needed: used.is_some() && differences.len() < sides.len(),
            differences,
            place: first.place.clone(),
        })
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
        !self.evidence.shows_use_of(self.kind, object)
            && self.all_evidence.iter().any(|evidence| evidence.shows_use_of(self.kind, object))
    }

    /// Returns the objects that the comparisons of dbatools miss on some replica.
    fn listed_by_dbatools(&self) -> Vec<Differing<'a>> {
        let mut all: BTreeMap<String, Differing<'a>> = BTreeMap::new();
        for replica in &self.group.replicas {
            for listing in replica.instance.into_iter().flat_map(|instance| instance.listings()) {
                let own = listing
                    .facts(Subject::Lacks(self.kind))
                    .filter(|fact| same_name(&fact.state, &self.group.name));
                for fact in own.filter(|fact| !self.belongs_to_instance(fact)) {
                    let new = || Differing {
                        name: &fact.name,
                        is_needed: false,
                        differences: Vec::new(),
                        place: listing.place(fact),
                    };
                    let differences = &mut all.entry(folded(&fact.name)).or_insert_with(new).differences;
                    differences.retain(|(known, _)| *known != replica.name);
                    differences.push((&replica.name, Difference::Missing));
                }
            }
        }
        all.into_values().collect()
    }

    /// Says why a replica that answered was not compared.
    fn explain_unread(&self, notes: &mut Notes) {
        let info = self.kind.info();
        for replica in &self.group.replicas {
            let Some(instance) = replica.instance.filter(|one| one.whole(info.name).is_none()) else {
                continue;
            };
            let Some((refusal, place)) = instance.refusal(info.name) else { continue };
            let why = if refusal.is_damaged() {
                format!("a row at {place} is cut; save the result with sqlcmd, or as CSV")
            } else if refusal.name == part::INSTANCE {
                "the query ran inside a contained group; connect to the instance, in master".to_owned()
            } else {
                format!("the account needs {}", right_to_read(self.kind))
            };
            let remark = format!("the {} of `{}` were not compared: {why}", info.plural, replica.name);
            if !notes.remarks.contains(&remark) {
                notes.remarks.push(remark);
            }
        }
    }

    /// Replaces the result of an earlier import. A session that has ended since still counts as evidence.
    fn store(&self, differing: &[Differing<'_>], compared: Vec<String>, inventory: &mut Inventory) {
        let parent = [self.group.name.as_str(), self.kind.info().name];
        let earlier = inventory.take_children(ObjectKind::ServerObject, &parent);
        let was_needed: BTreeSet<String> = earlier
            .iter()
            .filter(|one| one.has_fact(NEEDED_PROPERTY))
            .map(|one| folded(one.name()))
            .collect();
        let fact = Fact { value: FactValue::List(compared), at: String::new() };
        inventory.set(ObjectKind::Comparison, &parent, COMPARED_REPLICAS_PROPERTY, fact);
        for object in differing {
            let names = [parent[0], parent[1], object.name];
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
                set(key, FactValue::List(replicas.map(|(replica, _)| (*replica).to_owned()).collect()));
            }
            if object.is_needed || was_needed.contains(&folded(object.name)) {
                set(NEEDED_PROPERTY, FactValue::Flag(true));
            }
        }
    }
}

fn right_to_read(kind: ServerObjectKind) -> &'static str {
    match kind {
        ServerObjectKind::Login | ServerObjectKind::Credential => "VIEW ANY DEFINITION",
        ServerObjectKind::Job => "SELECT on sysjobs and sysjobsteps in msdb",
        ServerObjectKind::LinkedServer => "ALTER ANY LINKED SERVER",
        ServerObjectKind::Database => "VIEW ANY DATABASE",
    }
}
