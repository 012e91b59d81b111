//! Stores the properties of an export's record with the imported cluster object that the record describes.

use callboard_check::words::resource_types::ResourceType;

use super::{FileMerger, TRUNCATION_ADVICE};
use crate::cells::{CellError, UnreadColumn};
use crate::inventory::{
    ALL_SERVICES_KNOWN_PROPERTY, COLLECTION_TIME_PROPERTY, DEFAULTS_OMITTED_PROPERTY, Fact, FactValue,
    REGISTRY_FULLY_KNOWN_PROPERTY, SHARED_VOLUME_MARKER_PROPERTY,
};
use crate::keys;
use crate::record::{ExportRecord, ObjectKind, PropertyValue, RecordProperty, normalize_property_name};
use crate::states::{NODE_DOWN_REASON_PROPERTY, parse_node_down_reason};
use crate::views::{WITNESS_TYPE_PROPERTY, witness_type};

/// Properties that identify an object or come from PowerShell remoting, and so are not reported as unread.
const IGNORED_PROPERTIES: [&str; 18] = [
    "clusterfqdn",
    "sharedvolumeinfo",
    "friendlyvolumename",
    "name",
    "cluster",
    "object",
    "resource",
    "node",
    "network",
    "path",
    "key",
    "samaccountname",
    "contains",
    "time",
    "pscomputername",
    "psshowcomputername",
    "runspaceid",
    "objectclass",
];

/// The keys without which an object cannot be written. Of two disputed values, the first in the alphabet stays.
const STRUCTURAL_KEYS: [&str; 4] = ["name", "type", "group", "service-name"];

impl FileMerger<'_> {
    /// Stores all properties of a record. A resource's owner node is stored with its role, if known.
    pub(super) fn merge_properties(
        &mut self,
        record_kind: ObjectKind,
        kind: ObjectKind,
        names: &[&str],
        record: &ExportRecord,
    ) {
        for property in &record.properties {
            match (kind, property.normalized_name.as_str(), record.get_text("ownergroup")) {
                (ObjectKind::Resource, "ownernode", Some(role)) => {
                    self.merge_property(
                        ObjectKind::Group,
                        &[&self.name_index.resolve_name(ObjectKind::Group, role)],
                        property,
                    );
                }
                (ObjectKind::Resource, "ownernode", None) => self.merge_owner_node(names, property),
                (ObjectKind::Resource, "node", None) if record_kind == ObjectKind::SharedVolume => {
                    self.merge_owner_node(names, property);
                }
                _ => self.merge_property(kind, names, property),
            }
        }
    }

    /// Stores the private property of a resource that one row of `Get-ClusterParameter` describes.
    pub(super) fn merge_private_property(&mut self, kind: ObjectKind, names: &[&str], record: &ExportRecord) {
        let (name, value) = (
            record.get_text("name").unwrap_or("?"),
            record.get("value").cloned().unwrap_or(PropertyValue::Unreadable),
        );
        // A private property can have the same name as a common property, and must not replace it.
        let column = Some(normalize_property_name(name))
            .filter(|column| !["state", "type"].contains(&column.as_str()))
            .unwrap_or_default();
        self.merge_property(
            kind,
            names,
            &RecordProperty { name: name.to_owned(), normalized_name: column, value, line: record.line },
        );
    }

    fn merge_property(
        &mut self,
        kind: ObjectKind,
        names: &[&str],
        RecordProperty { name, normalized_name: column, value, line }: &RecordProperty,
    ) {
        let Some((key, form)) = keys::lookup_property(kind, column) else {
            let text = format!("`{name}`, which has no key in an estate (here and further down)");
            let is_nested_list =
                kind == ObjectKind::Cluster && name.ends_with('s') && ObjectKind::from_name(name).is_some();
            // The collector itself reads this, and the state of a service follows from its node and its role.
            let is_service_state = kind == ObjectKind::Service && column == "state";
            if !IGNORED_PROPERTIES.contains(&column.as_str())
                && !is_service_state
                && !is_nested_list
                && value.to_list() != Some(Vec::new())
                && self.reported_messages.insert(format!("{kind:?} {name}"))
            {
                self.report_skipped_line(*line, text);
            }
            return;
        };
        if let (ObjectKind::Node, "State", PropertyValue::Text(state)) = (kind, key, value) {
            let reason = parse_node_down_reason(state);
            self.set_down_reason(names, reason, *line);
            if reason.is_some() {
                return self.set_fact(kind, names, key, FactValue::from_text("Down"), *line);
            }
        }
        match keys::parse_property_value(key, form, value, &|kind, text| {
            self.name_index.resolve_name(kind, text)
        }) {
            Ok(None) => {}
            Ok(Some(setting)) => {
                let (referenced_kind, mentioned) = match (form, &setting) {
                    (keys::ValueSyntax::ObjectName(referenced_kind), FactValue::Text(other)) => {
                        (referenced_kind, std::slice::from_ref(other))
                    }
                    (_, FactValue::List(nodes)) if key.ends_with("-owners") => {
                        (ObjectKind::Node, nodes.as_slice())
                    }
                    _ => (kind, &[][..]),
                };
                for other in mentioned {
                    self.add_referenced_object(referenced_kind, other, *line);
                }
                self.set_fact(kind, names, key, setting, *line);
            }
            // The collector writes every number whole, so the file was changed. An earlier import may have left a value.
            Err(_) if form.takes_as_number(value) && self.parsed_export.skipped_parts.is_some() => {
                self.report_once(*line, UnreadColumn::new(name, CellError::Number).to_string());
            }
            Err(_) if *value == PropertyValue::Unreadable => {
                if key == "group" {
                    self.report_once(*line, format!("a name {TRUNCATION_ADVICE}"));
                }
                self.report_skipped_line(*line, format!("`{name}`, whose value the export has cut or lost"));
            }
            Err(_) => {
                self.report_skipped_line(*line, format!("`{name}`, whose value is not one that it can have"));
            }
        }
    }

    /// Stores the owner node of a resource that is listed without its role, as every Cluster Shared Volume
    /// is.
    fn merge_owner_node(&mut self, names: &[&str], RecordProperty { value, line, .. }: &RecordProperty) {
        if let PropertyValue::Text(node) = value
            && !node.is_empty()
        {
            let node = self.name_index.resolve_name(ObjectKind::Node, node);
            self.add_referenced_object(ObjectKind::Node, &node, *line);
            self.set_fact(ObjectKind::Resource, names, "OwnerNode", FactValue::Text(node), *line);
        }
    }

    pub(super) fn merge_shared_volume(&mut self, names: &[&str], record: &ExportRecord) {
        self.set_fact(
            ObjectKind::Resource,
            names,
            SHARED_VOLUME_MARKER_PROPERTY,
            FactValue::Number(1),
            record.line,
        );
        self.set_fact(
            ObjectKind::Resource,
            names,
            "type",
            FactValue::from_text(ResourceType::PhysicalDisk.name()),
            record.line,
        );
        let paths = ["sharedvolumeinfo", "friendlyvolumename"]
            .into_iter()
            .filter_map(|column| record.get(column)?.to_list());
        for path in paths.flatten().filter(|path| path.contains(":\\")) {
            self.inventory.get_or_insert(
                ObjectKind::Volume,
                &[names[0], &path],
                &self.format_file_and_line(record.line),
            );
        }
    }

    /// Adds the property values that follow from the mere presence of a record in an export, rather than from
    /// one of its columns.
    pub(super) fn add_implied_facts(
        &mut self,
        record_kind: ObjectKind,
        kind: ObjectKind,
        names: &[&str],
        record: &ExportRecord,
    ) {
        let shows_all = |listed_kind| {
            record_kind == ObjectKind::Computer
                && self.parsed_export.fully_listed_kinds.contains(&listed_kind)
        };
        for (key, holds) in [
            (DEFAULTS_OMITTED_PROPERTY, self.parsed_export.omits_default_values),
            (ALL_SERVICES_KNOWN_PROPERTY, shows_all(ObjectKind::Service)),
            (REGISTRY_FULLY_KNOWN_PROPERTY, shows_all(ObjectKind::RegistryValue)),
        ] {
            if holds {
                self.set_fact(kind, names, key, FactValue::Number(1), record.line);
            }
        }
        if let Some(cluster) = record.cluster_name() {
            self.set_fact(ObjectKind::Cluster, &[], "name", FactValue::from_text(cluster), record.line);
        }
        if let Some(witness) = record.get_text("quorumtype").and_then(witness_type) {
            self.set_fact(
                kind,
                names,
                WITNESS_TYPE_PROPERTY,
                FactValue::from_text(witness.name()),
                record.line,
            );
        }
        if let (ObjectKind::Computer, Some(time)) = (record_kind, self.parsed_export.export_time) {
            let fact = Fact {
                value: FactValue::Number(time.as_second()),
                at: self.format_file_and_line(record.line),
            };
            self.inventory
                .get_or_insert(kind, names, &fact.at)
                .facts
                .entry(COLLECTION_TIME_PROPERTY.to_owned())
                .or_insert(fact);
        }
        if let (ObjectKind::Interface, [node, network]) = (kind, names) {
            self.add_referenced_object(ObjectKind::Node, node, record.line);
            self.add_referenced_object(ObjectKind::Network, network, record.line);
        }
        if let (ObjectKind::Node, Some(networks)) =
            (kind, record.get("networks").and_then(PropertyValue::to_list))
        {
            for network in &networks {
                self.merge_record(
                    &ExportRecord::new(ObjectKind::Interface, record.line)
                        .with_text_property("Node", names[0])
                        .with_text_property("Network", network),
                );
            }
        }
        if record
            .get("objectclass")
            .and_then(PropertyValue::to_list)
            .is_some_and(|classes| classes.iter().any(|class| class.ends_with("ManagedServiceAccount")))
        {
            self.set_fact(kind, names, "kind", FactValue::from_text("managed-service-account"), record.line);
        }
    }

    /// Stores why a node is down (Quarantined or Isolated), or removes an earlier reason if there is none
    /// now.
    fn set_down_reason(&mut self, names: &[&str], reason: Option<&str>, line: usize) {
        let has_reason = self
            .inventory
            .get(ObjectKind::Node, names)
            .is_some_and(|node| node.has_fact(NODE_DOWN_REASON_PROPERTY));
        if self.is_missing_from_newer_export(ObjectKind::Node, names) || reason.is_none() && !has_reason {
            return;
        }
        let at = self.format_file_and_line(line);
        let facts = &mut self.inventory.get_or_insert(ObjectKind::Node, names, &at).facts;
        facts.remove(NODE_DOWN_REASON_PROPERTY);
        facts.extend(reason.map(|reason| {
            (NODE_DOWN_REASON_PROPERTY.to_owned(), Fact { value: FactValue::from_text(reason), at })
        }));
    }

    /// Stores one property value of an object. If another file has stated a different value, it
    /// reports the conflict.
    fn set_fact(&mut self, kind: ObjectKind, names: &[&str], key: &str, value: FactValue, line: usize) {
        if self.is_missing_from_newer_export(kind, names) {
            return;
        }
        let at = self.format_file_and_line(line);
        let is_superseded = self.is_from_earlier_in_transcript(
            self.inventory.get(kind, names).and_then(|object| object.facts.get(key)),
        );
        let facts = &mut self.inventory.get_or_insert(kind, names, &at).facts;
        match facts.get(key) {
            None => {
                facts.insert(key.to_owned(), Fact { value, at });
            }
            Some(first) if first.value.eq_ignore_case(&value) || value.is_cut_list() => {}
            Some(first) if is_superseded || first.value.is_cut_list() => {
                facts.insert(key.to_owned(), Fact { value, at });
            }
            Some(first) => {
                let object_name = names.last().map_or("the cluster".to_owned(), |name| format!("`{name}`"));
                let file = first.at.rsplit_once(':').map_or("", |(file, _)| file);
                let is_disputed = file != self.parsed_export.name
                    && self.export_times.get(file) == Some(&self.parsed_export.export_time);
                let conflict =
                    format!("`{key}` of {object_name} is {value} here, but {} at {}", first.value, first.at);
                let text = if is_disputed {
                    format!("{conflict}, and it is not known which is newer; import only the newer file")
                } else {
                    format!("{conflict}, which the estate has")
                };
                if is_disputed && !STRUCTURAL_KEYS.contains(&key) {
                    self.disputed.insert((
                        kind,
                        names.iter().map(|name| (*name).to_owned()).collect(),
                        key.to_owned(),
                    ));
                } else if is_disputed && value.to_string() < first.value.to_string() {
                    facts.insert(key.to_owned(), Fact { value, at: at.clone() });
                }
                if self.reported_messages.insert(text.clone()) {
                    self.notes.push_unreliable_data_finding(&at, text);
                }
            }
        }
    }

    /// Removes an imported property of a resource if its value came from earlier output in the same console
    /// transcript.
    pub(super) fn remove_superseded_fact(&mut self, names: &[&str], key: &str) {
        if self
            .inventory
            .get(ObjectKind::Resource, names)
            .is_some_and(|resource| self.is_from_earlier_in_transcript(resource.facts.get(key)))
        {
            self.inventory.get_or_insert(ObjectKind::Resource, names, "").facts.remove(key);
        }
    }

    /// Whether a property value comes from earlier in the same console transcript, so that the current record
    /// replaces it.
    fn is_from_earlier_in_transcript(&self, fact: Option<&Fact>) -> bool {
        let file = fact.and_then(|fact| fact.at.rsplit_once(':')).map(|(file, _)| file);
        self.is_console_transcript && file == Some(&self.parsed_export.name)
    }
}
