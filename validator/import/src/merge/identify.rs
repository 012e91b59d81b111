//! Determines which cluster object a record describes.

use callboard_check::words::names::short_computer_name;

use super::{FileMerger, TRUNCATION_ADVICE};
use crate::read::directory::is_account;
use crate::record::{ExportRecord, ObjectKind, PropertyValue};

impl FileMerger<'_> {
    /// Returns the kind and names of the object that a record describes.
    pub(super) fn identify_object(
        &self,
        kind: ObjectKind,
        record: &ExportRecord,
    ) -> Option<(ObjectKind, Vec<String>)> {
        let text = |column| record.get_text(column).map(str::to_owned);
        let named = |kind, column| {
            let text =
                record.get_text(column).filter(|text| !self.name_index.is_unresolved_id(kind, text))?;
            Some(self.name_index.resolve_name(kind, text))
        };
        let node = || named(ObjectKind::Node, "node").or(self.fallback_node_name.map(str::to_owned));
        Some(match kind {
            ObjectKind::Cluster => (kind, Vec::new()),
            ObjectKind::Node | ObjectKind::Computer => {
                (ObjectKind::Node, vec![short_computer_name(record.get_text("name")?).to_owned()])
            }
            ObjectKind::Interface => {
                (kind, vec![named(ObjectKind::Node, "node")?, named(ObjectKind::Network, "network")?])
            }
            ObjectKind::SharedVolume => (ObjectKind::Resource, vec![text("name")?]),
            ObjectKind::Dependency => (ObjectKind::Resource, vec![text("resource")?]),
            ObjectKind::Parameter | ObjectKind::PossibleOwners => {
                (ObjectKind::Resource, vec![named(ObjectKind::Resource, "object")?])
            }
            ObjectKind::PreferredOwners => (ObjectKind::Group, vec![text("object")?]),
            ObjectKind::Owners => {
                // A listing has only roles or only resources, so the nearest unambiguous row decides.
                let around = self
                    .object_kind_by_owner_line
                    .range(..record.line)
                    .next_back()
                    .into_iter()
                    .chain(self.object_kind_by_owner_line.range(record.line..).next());
                let nearest =
                    around.min_by_key(|(line, _)| line.abs_diff(record.line)).map(|(_, kind)| *kind);
                (
                    self.name_index.role_or_resource_kind(record.get_text("object")?).or(nearest)?,
                    vec![text("object")?],
                )
            }
            // Only a cryptographic checkpoint has a `Key` property.
            ObjectKind::Checkpoint if record.get_text("key").is_some() => return None,
            ObjectKind::Checkpoint => (kind, vec![named(ObjectKind::Resource, "resource")?, text("name")?]),
            ObjectKind::Volume => (kind, vec![text("resource")?, text("path")?]),
            ObjectKind::Service => (kind, vec![node()?, text("name")?]),
            ObjectKind::RegistryValue => {
                (kind, vec![node()?, text("key")?, text("name").unwrap_or_default()])
            }
            ObjectKind::File => (
                kind,
                vec![
                    node().unwrap_or_default(),
                    text("path").unwrap_or_else(|| self.parsed_export.name.replace('\\', "/")),
                ],
            ),
            ObjectKind::Account if !is_account(record) => return None,
            ObjectKind::Account => (kind, vec![self.name_index.account_name(record)?]),
            _ => (kind, vec![text("name")?]),
        })
    }

    /// Reports why the object of a record could not be identified.
    pub(super) fn report_unidentified_object(&mut self, kind: ObjectKind, record: &ExportRecord) {
        let is_cut = ["name", "object", "resource"]
            .iter()
            .any(|column| record.get(column) == Some(&PropertyValue::Unreadable));
        let why = match kind {
            _ if is_cut => {
                self.partly_listed_kinds.insert(kind);
                self.report_once(record.line, format!("a name {TRUNCATION_ADVICE}"));
                "a row whose name is cut"
            }
            ObjectKind::Service | ObjectKind::RegistryValue => {
                self.report_once(
                    1,
                    "the file does not say which node it is from; name it after the node, or add --node NAME"
                        .to_owned(),
                );
                "a setting of an unknown node"
            }
            ObjectKind::Owners => "owners that may be a role's or a resource's; keep the command above them",
            ObjectKind::Account if record.get_text("distinguishedname").is_some() => {
                "an object of the directory that is no account"
            }
            ObjectKind::Checkpoint => "a checkpoint that is not of the registry",
            _ => "an object without its name",
        };
        self.report_skipped_line(record.line, why.to_owned());
    }
}
