//! What the query and dbatools say about single instances of SQL Server: the objects that do not move with a
//! group, the clients that bypass its listener, its routing and its backups.
//!
//! Every format gives rows (`fact`). They form a `listing` for each server and `part`, `merge` keeps those that
//! count, and `compare` and `settings` turn them into estate keys. `gaps` reports what could not be used,
//! `access` why, `roster` the instances without a result, and `stopped` those that are known not to run.

mod access;
mod compare;
mod dbatools;
mod evidence;
pub(super) mod fact;
mod failure;
mod gaps;
mod health;
mod links;
mod listing;
mod merge;
mod needs;
mod part;
mod permissions;
mod roster;
mod settings;
mod side;
mod space;
mod stopped;
mod stored;
mod truncation;
mod visit;

use callboard_check::words::names::{folded, same_computer, same_name};
use callboard_sim::model::availability_group::AvailabilityMode;
use callboard_sim::model::server_object::ServerObjectKind;

use self::fact::InstanceFact;
use self::merge::{Instance, Instances};
use super::hosts::host_of_server_name;
use super::inventory::{Inventory, InventoryObject};
use super::notes::Notes;
use super::origin::Ages;
use super::record::{ExportRecord, ObjectKind, ParsedExport};
use super::replica_states::has_no_primary;
use super::replicas::{GROUP_ID_PROPERTY, PRIMARY_REPLICA_PROPERTY, REPLICA_MODE_PROPERTIES, parse_keyword};

pub(super) use self::access::find_denials;
pub use self::access::{Denial, Right};
pub(super) use self::links::Links;
pub(super) use self::listing::{Listing, read_listings};
pub use self::roster::ClusterInstances;
pub(super) use self::roster::Roster;
pub(super) use self::stopped::report_stopped_partners;
pub(super) use self::stored::{
    COMPARED_REPLICAS_PROPERTY, DIFFERENCE_KEYS, NEED_UNKNOWN_PROPERTY, NEEDED_PROPERTY,
};
pub(super) use self::visit::Visit;

/// Adds the facts of a record, and returns whether it is about an instance.
fn add_facts(record: &ExportRecord, facts: &mut Vec<InstanceFact>) -> bool {
    let Some(fact) = InstanceFact::from_record(record) else { return dbatools::add_facts(record, facts) };
    facts.push(fact);
    true
}

pub(super) fn is_about_instance(record: &ExportRecord) -> bool {
    add_facts(record, &mut Vec::new()) || Visit::from_record(record).is_some()
}

/// Turns the records of a file that are about an instance into its facts.
pub(super) fn take_facts(export: &mut ParsedExport) {
    export.records.retain(|record| !add_facts(record, &mut export.instance_facts));
    let mut visits = Vec::new();
    export.records.retain(|record| Visit::from_record(record).map(|visit| visits.push(visit)).is_none());
    failure::report_failed_tables(export);
    for Visit { line, address, interruption, .. } in &visits {
        if let Some(error) = interruption {
            export
                .findings
                .push((*line, format!("the logins and jobs of `{address}` were not read: {error}")));
        }
    }
    // In files that were joined, a visit is not about all rows.
    export.visit = visits.pop().filter(|_| visits.is_empty());
}

/// Returns whether a cell holds the id of a group. A narrow column has only its beginning.
fn is_same_id(id: &str, cell: &str) -> bool {
    const MIN_LENGTH: usize = 16;
    let [id, cell] = [id, cell].map(|id| id.trim_matches(['{', '}']).as_bytes());
    let length = id.len().min(cell.len());
    (length >= MIN_LENGTH || id.len() == cell.len()) && id[..length].eq_ignore_ascii_case(&cell[..length])
}

/// An availability group, with what was read on its replicas.
struct Group<'a> {
    name: String,
    id: Option<String>,
    is_contained: bool,
    databases: Vec<String>,
    /// The primary comes first.
    replicas: Vec<Replica<'a>>,
    ages: &'a Ages,
}

struct Replica<'a> {
    name: String,
    is_primary: bool,
    /// Whether the replica is a readable asynchronous secondary, which often has logins and jobs of its own.
    is_for_reporting: bool,
    instance: Option<&'a Instance>,
}

pub(super) fn is_asynchronous(replica: &InventoryObject) -> bool {
    let [availability, _] = REPLICA_MODE_PROPERTIES;
    let mode = replica.text_fact(availability).and_then(|mode| parse_keyword(mode, AvailabilityMode::NAMED));
    matches!(mode, Some((_, AvailabilityMode::AsynchronousCommit)))
}

/// Returns whether a replica is readable and asynchronous, and not the one on which its group runs.
///
/// During an outage, a group belongs on its synchronous replicas. Without any, or if the primary has merely not
/// answered, the owner node of the role tells.
fn is_for_reporting(replica: &InventoryObject, group: &InventoryObject, inventory: &Inventory) -> bool {
    let is_readable = replica.text_fact("allow-connections").is_some_and(|allowed| !same_name(allowed, "NO"));
    if !is_readable || !is_asynchronous(replica) {
        return false;
    }
    if let Some(primary) = group.text_fact(PRIMARY_REPLICA_PROPERTY) {
        return !same_name(primary, replica.name());
    }

    let has_synchronous =
        !inventory.children_of(ObjectKind::Replica, &[group.name()]).into_iter().all(is_asynchronous);
    let owner =
        inventory.get(ObjectKind::Group, &[group.name()]).and_then(|role| role.text_fact("owner-node"));
    has_synchronous && (owner.is_none() || has_no_primary(group, inventory))
        || owner.is_some_and(|owner| !same_computer(owner, host_of_server_name(replica.name())))
}

impl<'a> Group<'a> {
    fn new(
        object: &InventoryObject,
        inventory: &Inventory,
        instances: &'a Instances,
        ages: &'a Ages,
    ) -> Group<'a> {
        let primary = object.text_fact(PRIMARY_REPLICA_PROPERTY);
        let replica = |replica: &InventoryObject| Replica {
            name: replica.name().to_owned(),
            is_primary: primary.is_some_and(|primary| same_name(primary, replica.name())),
            is_for_reporting: is_for_reporting(replica, object, inventory),
            instance: instances.get(&folded(replica.name())),
        };
        let mut replicas: Vec<_> =
            inventory.children_of(ObjectKind::Replica, &[object.name()]).into_iter().map(replica).collect();
        replicas.sort_by_key(|replica| !replica.is_primary);
        Group {
            name: object.name().to_owned(),
            id: object.text_fact(GROUP_ID_PROPERTY).map(str::to_owned),
            is_contained: object.number_fact("contained") == Some(1),
            databases: object.list_fact("databases").unwrap_or_default().to_vec(),
            replicas,
            ages,
        }
    }

    fn has_id(&self, cell: &str) -> bool {
        self.id.as_ref().is_some_and(|id| is_same_id(id, cell))
    }

    fn instances(&self) -> impl Iterator<Item = &'a Instance> {
        self.replicas.iter().filter_map(|replica| replica.instance)
    }

    fn kinds(&self) -> impl Iterator<Item = ServerObjectKind> {
        ServerObjectKind::all().filter(|kind| !(self.is_contained && kind.info().is_contained))
    }
}

/// Adds what the instances say to their groups, and returns the listings that the next import needs.
pub(super) fn add_instances(
    listings: Vec<Listing>,
    links: &Links,
    inventory: &mut Inventory,
    notes: &mut Notes,
) -> Vec<Listing> {
    let mut instances = merge::merge(listings.into_iter());
    let objects = inventory.objects_of_kind(ObjectKind::AvailabilityGroup);
    let ages = Ages::default();
    let groups: Vec<Group<'_>> =
        objects.into_iter().map(|one| Group::new(one, inventory, &instances, &ages)).collect();
    let strangers = gaps::report(&instances, &groups, notes);
    let evidence: Vec<_> = groups.iter().map(evidence::Evidence::of).collect();
    let readings = space::read(&instances, &ages);
    for (group, own) in groups.iter().zip(&evidence).filter(|(group, _)| group.instances().next().is_some()) {
        for kind in group.kinds() {
            compare::Comparison { group, kind, evidence: own, all_evidence: &evidence }.add(inventory, notes);
        }
        settings::add_routing(group, inventory);
        needs::add_database_settings(group, inventory);
        needs::add_backup_jobs(group, inventory);
        needs::add_collations(group, inventory);
        let with_space = space::add(group, &readings, inventory);
        health::add(group, &with_space, inventory, notes);
        settings::add_redo_times(group, inventory);
        settings::add_redo_lags(group, inventory);
        settings::separate_redo_from_loss(group, inventory);
        permissions::add_rights_of_logins(group, own, inventory);
        needs::add_data_folders(group, inventory);
        settings::add_direct_clients(group, inventory);
        settings::add_readers(group, inventory);
        settings::add_accounts_and_times(group, inventory, notes);
        settings::add_log_backups(group, inventory, notes);
    }
    groups.iter().for_each(|group| links.add(group, inventory, notes));
    // Without any group, a later import may still name these servers as replicas.
    if !groups.is_empty() {
        for name in strangers {
            instances.remove(&name);
        }
    }
    instances.into_values().flat_map(Instance::into_listings).collect()
}
