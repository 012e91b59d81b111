//! Combines the records of all files into one inventory. The first file to state a fact wins, and a conflict is a finding.

use std::collections::{BTreeMap, BTreeSet};

use super::inventory::{
    ALL_ENTRIES, ALL_SERVICES, COLLECTED, Coverage, DEFAULTS, Fact, IS_SHARED_VOLUME, Inventory, Setting,
};
use super::names::Names;
use super::notes::Notes;
use super::read::directory::is_account;
use super::record::{Export, Kind, Property, Record, Value, column, is_guid};
use super::states::{DOWN_REASON, down_reason};
use super::{keys, replicas};
use crate::words::names::computer;

/// Properties that identify an object or come from PowerShell remoting, and so are not reported as unread.
const IDENTITY: [&str; 17] = [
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
const CUT: &str = "is cut; export with `| Format-Table -AutoSize | Out-String -Width 999`, or as CSV";

/// Builds the inventory. `node` is the default node for per-node files whose names don't contain one.
pub(super) fn merge(exports: &[Export], names: &Names, node: Option<&str>, notes: &mut Notes) -> Inventory {
    let mut inventory = Inventory::default();
    for export in exports {
        export
            .reports
            .iter()
            .for_each(|(line, text)| notes.find(&format!("{}:{line}", export.name), text.clone()));
        export
            .skipped
            .iter()
            .for_each(|(line, text)| notes.skip(&format!("{}:{line}", export.name), text.clone()));
        if export.more_skipped > 0 {
            notes.skip(&export.name, format!("further lines: {}", export.more_skipped));
        }
        // The exports are sorted newest first, so the inventory holds only newer facts at this point.
        let newer = export.time.map(|_| inventory.coverage());
        inventory.complete.extend(&export.complete);
        inventory.listed.extend(&export.complete);
        let node = names.node_of_file(&export.name).or(node);
        let owner_kinds = export
            .records
            .iter()
            .filter(|record| record.recognized() == Some(Kind::Owners))
            .filter_map(|record| Some((record.line, names.only_kind(record.text("object")?)?)))
            .collect();
        let mut merger = FileMerger {
            export,
            names,
            node,
            owner_kinds,
            newer,
            inventory: &mut inventory,
            notes,
            reported: BTreeSet::new(),
            listed: BTreeSet::new(),
            cut: export.cut_off.iter().map(|(_, kind)| *kind).collect(),
            is_transcript: false,
        };
        export.records.iter().for_each(|record| merger.take(record));
        export.lost_rows.iter().for_each(|line| merger.mark_incomplete(*line));
        let whole = &merger.listed - &merger.cut;
        inventory.listed.extend(whole);
    }
    replicas::add(exports, &mut inventory, notes);
    inventory
}

/// The state of merging one file into the inventory.
struct FileMerger<'a> {
    export: &'a Export,
    names: &'a Names,
    node: Option<&'a str>,
    /// The kind of each owner list whose object is unambiguously a role or a resource, by line.
    owner_kinds: BTreeMap<usize, Kind>,
    /// The parts of the cluster that newer files list completely.
    newer: Option<Coverage>,
    inventory: &'a mut Inventory,
    notes: &'a mut Notes,
    /// The messages already reported for this file.
    reported: BTreeSet<String>,
    listed: BTreeSet<Kind>,
    /// The kinds for which this file has a truncated name or an unread row.
    cut: BTreeSet<Kind>,
    /// Whether the current record is console output, where a later value replaces an earlier one.
    is_transcript: bool,
}

impl FileMerger<'_> {
    fn at(&self, line: usize) -> String {
        format!("{}:{line}", self.export.name)
    }

    fn skip(&mut self, line: usize, text: String) {
        self.notes.skip(&self.at(line), text);
    }

    fn find_once(&mut self, line: usize, text: String) {
        if self.reported.insert(text.clone()) {
            self.notes.find(&self.at(line), text);
        }
    }

    /// Whether a newer, complete listing lacks the object, which means that it was removed.
    fn is_gone(&self, kind: Kind, names: &[&str]) -> bool {
        self.newer.as_ref().is_some_and(|newer| newer.includes(kind, names))
            && self.inventory.get(kind, names).is_none()
    }

    /// Adds an object that is known only because another record refers to it.
    fn mention(&mut self, kind: Kind, name: &str, line: usize) {
        if !self.is_gone(kind, &[name]) && !self.names.is_unresolved_id(kind, name) {
            self.inventory.entry(kind, &[name], &self.at(line));
        }
    }

    /// Marks a listing as incomplete. An unread row is assumed to be of the same kind as the nearest record.
    fn mark_incomplete(&mut self, line: usize) {
        let records = &self.export.records;
        let next = records.partition_point(|record| record.line < line);
        let neighbors = records.iter().skip(next.saturating_sub(1)).take(2);
        let kind = neighbors.min_by_key(|record| record.line.abs_diff(line)).and_then(Record::recognized);
        if self.cut.insert(kind.unwrap_or(Kind::Other)) {
            let text = "a row was not read, so the estate may lack what it names; export this list as CSV";
            self.notes.doubt(&self.at(line), text.to_owned());
        }
    }

    fn take(&mut self, record: &Record) {
        self.is_transcript = record.listing > 0;
        let Some(written) = record.recognized().filter(|kind| *kind != Kind::Other) else {
            return self.skip(
                record.line,
                match record.hint {
                    None => {
                        "an object of no kind that an estate has; if it is one, keep its command above it"
                    }
                    Some(Kind::Other) => "an object of no kind that an estate has",
                    Some(_) => "an object without its name; export it with `| Format-List *`",
                }
                .to_owned(),
            );
        };
        // A replica has several rows, which are read together.
        if written == Kind::Replica {
            return;
        }
        let Some((kind, names)) = self.subject(written, record) else { return self.explain(written, record) };
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        if written == Kind::SharedVolume && !self.is_gone(written, &names) {
            self.inventory.entry(kind, &names, &self.at(record.line));
        }
        if self.is_gone(kind, &names) {
            let text = format!("`{}` is left out, because a newer file does not have it", names.join("`, `"));
            if self.reported.insert(text.clone()) {
                self.notes.doubt(&self.at(record.line), text);
            }
            return;
        }
        if names.iter().any(|name| name.contains('?') && !name.contains('\\')) {
            self.find_once(
                record.line,
                "a name has `?`: the export may have lost a letter; export with -Encoding UTF8".to_owned(),
            );
        }
        self.inventory.entry(kind, &names, &self.at(record.line));
        if written == kind && !record.is_partial {
            self.listed.insert(kind);
        }
        if written == Kind::Parameter {
            let (name, value) =
                (record.text("name").unwrap_or("?"), record.get("value").cloned().unwrap_or(Value::Lost));
            // A private property can have the same name as a common property, and must not replace it.
            let column = Some(column(name))
                .filter(|column| !["state", "type"].contains(&column.as_str()))
                .unwrap_or_default();
            return self.take_property(
                kind,
                &names,
                &Property { name: name.to_owned(), column, value, line: record.line },
            );
        }
        for property in &record.properties {
            match (kind, property.column.as_str(), record.text("ownergroup")) {
                (Kind::Resource, "ownernode", Some(role)) => {
                    self.take_property(Kind::Group, &[&self.names.of(Kind::Group, role)], property);
                }
                (Kind::Resource, "ownernode", None) => self.take_owner_node(&names, property),
                (Kind::Resource, "node", None) if written == Kind::SharedVolume => {
                    self.take_owner_node(&names, property);
                }
                _ => self.take_property(kind, &names, property),
            }
        }
        // A transcript can show a disk before and after it becomes a shared volume, or the reverse.
        if written == Kind::SharedVolume {
            self.forget(&names, "group");
            self.take_shared_volume(&names, record);
        } else if written == Kind::Resource && record.text("ownergroup").is_some_and(|role| !is_guid(role)) {
            self.forget(&names, IS_SHARED_VOLUME);
        }
        self.take_implied(written, kind, &names, record);
    }

    /// Removes a fact of a resource that an earlier listing of this transcript stated.
    fn forget(&mut self, names: &[&str], key: &str) {
        if self
            .inventory
            .get(Kind::Resource, names)
            .is_some_and(|resource| self.is_superseded(resource.facts.get(key)))
        {
            self.inventory.entry(Kind::Resource, names, "").facts.remove(key);
        }
    }

    /// Whether a fact comes from this transcript, so that the current record replaces it.
    fn is_superseded(&self, fact: Option<&Fact>) -> bool {
        let file = fact.and_then(|fact| fact.at.rsplit_once(':')).map(|(file, _)| file);
        self.is_transcript && file == Some(&self.export.name)
    }

    /// Stores the owner node of a resource that is listed without its role, as every Cluster Shared Volume is.
    fn take_owner_node(&mut self, names: &[&str], Property { value, line, .. }: &Property) {
        if let Value::Text(node) = value
            && !node.is_empty()
        {
            let node = self.names.of(Kind::Node, node);
            self.mention(Kind::Node, &node, *line);
            self.state(Kind::Resource, names, "OwnerNode", Setting::Text(node), *line);
        }
    }

    fn take_shared_volume(&mut self, names: &[&str], record: &Record) {
        self.state(Kind::Resource, names, IS_SHARED_VOLUME, Setting::Number(1), record.line);
        self.state(Kind::Resource, names, "type", Setting::text("Physical Disk"), record.line);
        let paths = ["sharedvolumeinfo", "friendlyvolumename"]
            .into_iter()
            .filter_map(|column| record.get(column)?.items());
        for path in paths.flatten().filter(|path| path.contains(":\\")) {
            self.inventory.entry(Kind::Volume, &[names[0], &path], &self.at(record.line));
        }
    }

    /// Adds the facts that follow from the record's presence rather than from one of its properties.
    fn take_implied(&mut self, written: Kind, kind: Kind, names: &[&str], record: &Record) {
        let shows_all = |of| written == Kind::Computer && self.export.complete.contains(&of);
        for (key, holds) in [
            (DEFAULTS, self.export.omits_defaults),
            (ALL_SERVICES, shows_all(Kind::Service)),
            (ALL_ENTRIES, shows_all(Kind::RegistryValue)),
        ] {
            if holds {
                self.state(kind, names, key, Setting::Number(1), record.line);
            }
        }
        if let Some(cluster) = record.cluster() {
            self.state(Kind::Cluster, &[], "name", Setting::text(cluster), record.line);
        }
        if let (Kind::Computer, Some(time)) = (written, self.export.time) {
            let fact = Fact { value: Setting::Number(time.as_second()), at: self.at(record.line) };
            self.inventory.entry(kind, names, &fact.at).facts.entry(COLLECTED.to_owned()).or_insert(fact);
        }
        if let (Kind::Interface, [node, network]) = (kind, names) {
            self.mention(Kind::Node, node, record.line);
            self.mention(Kind::Network, network, record.line);
        }
        if let (Kind::Node, Some(networks)) = (kind, record.get("networks").and_then(Value::items)) {
            for network in &networks {
                self.take(
                    &Record::new(Kind::Interface, record.line)
                        .with("Node", names[0])
                        .with("Network", network),
                );
            }
        }
        if record
            .get("objectclass")
            .and_then(Value::items)
            .is_some_and(|classes| classes.iter().any(|class| class.ends_with("ManagedServiceAccount")))
        {
            self.state(kind, names, "kind", Setting::text("managed-service-account"), record.line);
        }
    }

    /// Returns the kind and names of the object that a record describes.
    fn subject(&self, kind: Kind, record: &Record) -> Option<(Kind, Vec<String>)> {
        let text = |column| record.text(column).map(str::to_owned);
        let named = |kind, column| {
            let text = record.text(column).filter(|text| !self.names.is_unresolved_id(kind, text))?;
            Some(self.names.of(kind, text))
        };
        let node = || named(Kind::Node, "node").or(self.node.map(str::to_owned));
        Some(match kind {
            Kind::Cluster => (kind, Vec::new()),
            Kind::Node | Kind::Computer => (Kind::Node, vec![computer(record.text("name")?).to_owned()]),
            Kind::Interface => (kind, vec![named(Kind::Node, "node")?, named(Kind::Network, "network")?]),
            Kind::SharedVolume => (Kind::Resource, vec![text("name")?]),
            Kind::Dependency => (Kind::Resource, vec![text("resource")?]),
            Kind::Parameter | Kind::PossibleOwners => {
                (Kind::Resource, vec![named(Kind::Resource, "object")?])
            }
            Kind::PreferredOwners => (Kind::Group, vec![text("object")?]),
            Kind::Owners => {
                // A listing has only roles or only resources, so the nearest unambiguous row decides.
                let around = self
                    .owner_kinds
                    .range(..record.line)
                    .next_back()
                    .into_iter()
                    .chain(self.owner_kinds.range(record.line..).next());
                let nearest =
                    around.min_by_key(|(line, _)| line.abs_diff(record.line)).map(|(_, kind)| *kind);
                (self.names.only_kind(record.text("object")?).or(nearest)?, vec![text("object")?])
            }
            // Only a cryptographic checkpoint has a `Key` property.
            Kind::Checkpoint if record.text("key").is_some() => return None,
            Kind::Checkpoint => (kind, vec![named(Kind::Resource, "resource")?, text("name")?]),
            Kind::Volume => (kind, vec![text("resource")?, text("path")?]),
            Kind::Service => (kind, vec![node()?, text("name")?]),
            Kind::RegistryValue => (kind, vec![node()?, text("key")?, text("name").unwrap_or_default()]),
            Kind::File => (
                kind,
                vec![
                    node().unwrap_or_default(),
                    text("path").unwrap_or_else(|| self.export.name.replace('\\', "/")),
                ],
            ),
            Kind::Account if !is_account(record) => return None,
            Kind::Account => (kind, vec![text("samaccountname").or_else(|| self.names.account(record))?]),
            _ => (kind, vec![text("name")?]),
        })
    }

    /// Reports why the object of a record could not be identified.
    fn explain(&mut self, kind: Kind, record: &Record) {
        let is_cut =
            ["name", "object", "resource"].iter().any(|column| record.get(column) == Some(&Value::Lost));
        let why = match kind {
            _ if is_cut => {
                self.cut.insert(kind);
                self.find_once(record.line, format!("a name {CUT}"));
                "a row whose name is cut"
            }
            Kind::Service | Kind::RegistryValue => {
                self.find_once(
                    1,
                    "the file does not say which node it is from; name it after the node, or add --node NAME"
                        .to_owned(),
                );
                "a setting of an unknown node"
            }
            Kind::Owners => "owners that may be a role's or a resource's; keep the command above them",
            Kind::Account if record.text("distinguishedname").is_some() => {
                "an object of the directory that is no account"
            }
            Kind::Checkpoint => "a checkpoint that is not of the registry",
            _ => "an object without its name",
        };
        self.skip(record.line, why.to_owned());
    }

    fn take_property(
        &mut self,
        kind: Kind,
        names: &[&str],
        Property { name, column, value, line }: &Property,
    ) {
        let Some((key, form)) = keys::of(kind, column) else {
            let text = format!("`{name}`, which has no key in an estate (here and further down)");
            let is_nested_list = kind == Kind::Cluster && name.ends_with('s') && Kind::named(name).is_some();
            if !IDENTITY.contains(&column.as_str())
                && !is_nested_list
                && value.items() != Some(Vec::new())
                && self.reported.insert(format!("{kind:?} {name}"))
            {
                self.skip(*line, text);
            }
            return;
        };
        if let (Kind::Node, "State", Value::Text(state)) = (kind, key, value) {
            let reason = down_reason(state);
            self.set_down_reason(names, reason, *line);
            if reason.is_some() {
                return self.state(kind, names, key, Setting::text("Down"), *line);
            }
        }
        match keys::read(key, form, value, &|kind, text| self.names.of(kind, text)) {
            Ok(None) => {}
            Ok(Some(setting)) => {
                let (of, mentioned) = match (form, &setting) {
                    (keys::Form::Name(of), Setting::Text(other)) => (of, std::slice::from_ref(other)),
                    (_, Setting::List(nodes)) if key.ends_with("-owners") => (Kind::Node, nodes.as_slice()),
                    _ => (kind, &[][..]),
                };
                for other in mentioned {
                    self.mention(of, other, *line);
                }
                self.state(kind, names, key, setting, *line);
            }
            Err(_) if *value == Value::Lost => {
                if key == "group" {
                    self.find_once(*line, format!("a name {CUT}"));
                }
                self.skip(*line, format!("`{name}`, whose value the export has cut or lost"));
            }
            Err(_) => self.skip(*line, format!("`{name}`, whose value is not one that it can have")),
        }
    }

    /// Keeps the reason from the latest state of a node, or removes an earlier one.
    fn set_down_reason(&mut self, names: &[&str], reason: Option<&str>, line: usize) {
        let has_reason = self.inventory.get(Kind::Node, names).is_some_and(|node| node.has(DOWN_REASON));
        if self.is_gone(Kind::Node, names) || reason.is_none() && !has_reason {
            return;
        }
        let at = self.at(line);
        let facts = &mut self.inventory.entry(Kind::Node, names, &at).facts;
        facts.remove(DOWN_REASON);
        facts
            .extend(reason.map(|reason| (DOWN_REASON.to_owned(), Fact { value: Setting::text(reason), at })));
    }

    fn state(&mut self, kind: Kind, names: &[&str], key: &str, value: Setting, line: usize) {
        if self.is_gone(kind, names) {
            return;
        }
        let at = self.at(line);
        let is_superseded =
            self.is_superseded(self.inventory.get(kind, names).and_then(|thing| thing.facts.get(key)));
        let facts = &mut self.inventory.entry(kind, names, &at).facts;
        match facts.get(key) {
            None => {
                facts.insert(key.to_owned(), Fact { value, at });
            }
            Some(first) if first.value.agrees_with(&value) => {}
            Some(_) if is_superseded => {
                facts.insert(key.to_owned(), Fact { value, at });
            }
            Some(first) => {
                let of = names.last().map_or("the cluster".to_owned(), |name| format!("`{name}`"));
                let text = format!(
                    "`{key}` of {of} is {value} here, but {} at {}, which the estate has",
                    first.value, first.at
                );
                if self.reported.insert(text.clone()) {
                    self.notes.doubt(&at, text);
                }
            }
        }
    }
}
