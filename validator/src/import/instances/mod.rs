//! What the query and dbatools say about single instances of SQL Server: the objects that do not move with a
//! group, the clients that bypass its listener, its routing and its backups.

mod compare;
mod dbatools;
mod evidence;
pub(super) mod fact;
mod listing;
mod settings;

use callboard_sim::model::server_object::ServerObjectKind;

use self::fact::InstanceFact;
use self::listing::{Instance, Instances};
use super::inventory::{Inventory, InventoryObject};
use super::notes::Notes;
use super::record::{ObjectKind, ParsedExport};
use super::replicas::{GROUP_ID_PROPERTY, PRIMARY_REPLICA_PROPERTY};
use crate::words::names::same_name;

pub(super) use self::compare::{COMPARED_REPLICAS_PROPERTY, DIFFERENCE_KEYS, NEEDED_PROPERTY};

/// Turns the records of a file that are about an instance into its facts.
pub(super) fn take_facts(export: &mut ParsedExport) {
    let mut facts = Vec::new();
    export.records.retain(|record| {
        let count = facts.len();
        facts.extend(InstanceFact::from_record(record));
        facts.len() == count && !dbatools::add_facts(record, &mut facts)
    });
    export.instance_facts.extend(facts);
}

/// An availability group, with what was read on its replicas.
struct Group<'a> {
    name: String,
    id: Option<String>,
    is_contained: bool,
    databases: Vec<String>,
    /// The primary comes first.
    replicas: Vec<Replica<'a>>,
}

struct Replica<'a> {
    name: String,
    is_primary: bool,
    instance: Option<&'a Instance<'a>>,
}

impl<'a> Group<'a> {
    fn new(object: &InventoryObject, inventory: &Inventory, instances: &'a Instances<'a>) -> Group<'a> {
        let primary = object.text_fact(PRIMARY_REPLICA_PROPERTY);
        let replica = |replica: &InventoryObject| Replica {
            name: replica.name().to_owned(),
            is_primary: primary.is_some_and(|primary| same_name(primary, replica.name())),
            instance: instances.get(replica.name()),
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
        }
    }

    /// Returns whether a cell holds the id of this group.
    fn has_id(&self, cell: &str) -> bool {
        let bare = |id: &str| id.trim_matches(['{', '}']).to_lowercase();
        self.id.as_deref().is_some_and(|id| bare(id) == bare(cell))
    }

    fn instances(&self) -> impl Iterator<Item = &'a Instance<'a>> {
        self.replicas.iter().filter_map(|replica| replica.instance)
    }

    fn kinds(&self) -> impl Iterator<Item = ServerObjectKind> {
        ServerObjectKind::all().filter(|kind| !(self.is_contained && kind.info().is_contained))
    }
}

/// Adds what the instances say to their groups. It replaces what an earlier import found on the same subject.
pub(super) fn add_instances(exports: &[ParsedExport], inventory: &mut Inventory, notes: &mut Notes) {
    let instances = Instances::new(exports);
    let objects = inventory.objects_of_kind(ObjectKind::AvailabilityGroup);
    let groups: Vec<Group<'_>> =
        objects.into_iter().map(|one| Group::new(one, inventory, &instances)).collect();
    let evidence: Vec<_> = groups.iter().map(evidence::Evidence::of).collect();
    for (group, own) in groups.iter().zip(&evidence).filter(|(group, _)| group.instances().next().is_some()) {
        for kind in group.kinds() {
            compare::Comparison { group, kind, evidence: own, all_evidence: &evidence }.add(inventory, notes);
        }
        settings::add_routing(group, inventory);
        settings::add_redo_times(group, inventory);
        settings::add_direct_clients(group, inventory);
        settings::check_log_backups(group, notes);
    }
}
