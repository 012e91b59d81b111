//! Validates one state of a cluster after the other.
//!
//! Most of a validation is spent on writing the estate and reading it again. A drain or a move changes only
//! where and whether things run, and many other steps only the mode of a replica. So those few keys are set in the
//! document that was read before. Every rule runs either way.

use std::collections::BTreeSet;
use std::sync::Arc;

use callboard_check::check;
use callboard_check::check::reusable::ReusableEstate;
use callboard_check::document::estate::EstateDocument;
use callboard_check::document::keys::Key;
use callboard_check::document::replica::ReplicaDocument;
use callboard_check::document::values::Flag;
use callboard_check::finding::Report;
use callboard_check::source::{Located, Place};
use callboard_check::syntax::field::Field;
use serde_json::Value as Json;

use super::description::{ClusterDescription, Kind};
use super::estate_files::{WrittenEstate, is_syntax_error};
use super::object::{list_items, text_or_empty};

/// Gives the findings and the model of [`ClusterDescription::report`]. The report's sources may be those of an
/// earlier state, so they must not be shown.
#[derive(Default)]
#[doc(hidden)]
pub struct StateValidator {
    base: Option<Base>,
}

/// The last description that was validated, with the files of the last one that was written out.
struct Base {
    description: Arc<ClusterDescription>,
    written: WrittenEstate,
    estate: ReusableEstate,
}

impl StateValidator {
    pub fn report(&mut self, description: &Arc<ClusterDescription>) -> Report {
        if let Some(report) = self.base.as_mut().and_then(|base| base.report_other_state(description)) {
            return report;
        }
        self.base = None;
        // Whether the copy of a checkpoint is written depends on the registry of the role's owner.
        if !description.checkpoints.is_empty() {
            return description.report();
        }
        let mut estate = None;
        let (written, report) = description.write_and_validate(|files, name| {
            estate = ReusableEstate::read(files, name);
            estate.as_mut().map_or_else(|| check::estate(files, name), |estate| estate.validate(files))
        });
        self.base = estate.map(|estate| Base { description: Arc::clone(description), written, estate });
        report
    }
}

impl Base {
    /// Returns `None` if `other` must be written out. This base is then of no further use.
    fn report_other_state(&mut self, other: &Arc<ClusterDescription>) -> Option<Report> {
        for (kind, old, new) in self.description.tables_changed_in(other)? {
            for name in changed_keys(old, new)? {
                let document = self.estate.document_mut();
                if kind == Kind::Estate && name == Key::Replicas.name() {
                    set_modes(document, list_items(&old[name]), list_items(&new[name]))?;
                    continue;
                }
                let (_, key) = STATE_KEYS.iter().find(|(of, key)| *of == kind && key.name() == name)?;
                set_state(document, text_or_empty(&new[kind.name_key()]), *key, &new[*key])?;
            }
        }
        self.description = Arc::clone(other);
        let report = self.estate.validate(&self.written.files);
        (!report.findings.iter().any(is_syntax_error)).then(|| self.written.complete(report))
    }
}

/// Lists the keys in which two tables differ. Returns `None` if one is listed as unknown, because reading removes a key
/// that has a value from that list.
fn changed_keys<'a>(old: &'a Json, new: &'a Json) -> Option<BTreeSet<&'a str>> {
    let names = [old, new].into_iter().flat_map(Json::as_object).flat_map(|table| table.keys());
    let changed = BTreeSet::from_iter(names.map(String::as_str).filter(|name| old[*name] != new[*name]));
    let is_unknown = list_items(&new["unknown"]).iter().any(|name| changed.contains(text_or_empty(name)));
    (!is_unknown).then_some(changed)
}

/// Takes over the modes of the replicas. Returns `None` if they differ in anything else.
fn set_modes(document: &mut EstateDocument, old: &[Json], new: &[Json]) -> Option<()> {
    if old.len() != new.len() || document.replica.len() != new.len() {
        return None;
    }

    for ((old, new), replica) in
        old.iter().zip(new).zip(&mut document.replica).filter(|((old, new), _)| old != new)
    {
        for name in changed_keys(old, new)? {
            let field: fn(&mut ReplicaDocument) -> &mut Field<String> = match name {
                _ if name == Key::AvailabilityMode.name() => |replica| &mut replica.availability_mode,
                _ if name == Key::FailoverMode.name() => |replica| &mut replica.failover_mode,
                _ if name == Key::SynchronizationState.name() => |replica| &mut replica.synchronization_state,
                _ => return None,
            };
            set_field(replica, field, &new[name], |value| value.as_str().map(str::to_owned))?;
        }
    }
    Some(())
}

/// The keys that [`LiveCluster::snapshot`](super::LiveCluster::snapshot) sets.
const STATE_KEYS: [(Kind, Key); 6] = [
    (Kind::Node, Key::NodeState),
    (Kind::Node, Key::DynamicWeight),
    (Kind::Role, Key::OwnerNode),
    (Kind::Role, Key::RolePersistentState),
    (Kind::Resource, Key::ResourceState),
    (Kind::Resource, Key::ResourcePersistentState),
];

/// Sets or removes one of [`STATE_KEYS`]. Returns `None` if the document lacks the object.
fn set_state(document: &mut EstateDocument, object: &str, key: Key, value: &Json) -> Option<()> {
    let text = |value: &Json| value.as_str().map(str::to_owned);
    let flag = |value: &Json| value.as_u64().filter(|number| *number <= 1).map(|number| Flag(number == 1));
    let is_named = |name: &Field<String>| name.text() == Some(object);
    let mut nodes = document.node.iter_mut().filter(|table| is_named(&table.value.name));
    let mut roles = document.group.iter_mut().filter(|table| is_named(&table.value.name));
    let mut resources = document.resource.iter_mut().filter(|table| is_named(&table.value.name));
    match key {
        Key::NodeState => set_field(nodes.next()?, |node| &mut node.state, value, text),
        Key::DynamicWeight => set_field(nodes.next()?, |node| &mut node.dynamic_weight, value, flag),
        Key::OwnerNode => set_field(roles.next()?, |role| &mut role.owner_node, value, text),
        Key::RolePersistentState => set_field(roles.next()?, |role| &mut role.persistent_state, value, flag),
        Key::ResourceState => set_field(resources.next()?, |one| &mut one.state, value, text),
        Key::ResourcePersistentState => {
            set_field(resources.next()?, |one| &mut one.persistent_state, value, flag)
        }
        _ => None,
    }
}

fn set_field<D, T>(
    table: &mut Located<D>,
    field: fn(&mut D) -> &mut Field<T>,
    value: &Json,
    convert: fn(&Json) -> Option<T>,
) -> Option<()> {
    let field = field(&mut table.value);
    let place: Place = field.place().unwrap_or(table.place);
    *field = if value.is_null() { Field::default() } else { Field::of(Located::new(convert(value)?, place)) };
    Some(())
}
