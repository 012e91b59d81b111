//! Infers the kind of cluster object, such as node or role, that an export's record describes, from its
//! properties and from the command that printed it.

use callboard_check::words::names::short_computer_name;

use super::keys;
use super::record::{ExportRecord, ObjectKind, lowercase_alphanumerics};
use super::states::is_valid_state_for;
use super::views::View;

/// Properties that only the output of `Get-Cluster` has, and not that for nodes, roles or resources.
const COLUMNS_UNIQUE_TO_GET_CLUSTER: [&str; 10] = [
    "quorumresource",
    "quorumtype",
    "samesubnetdelay",
    "samesubnetthreshold",
    "crosssubnetdelay",
    "crosssubnetthreshold",
    "dynamicquorum",
    "dynamicquorumenabled",
    "witnessdynamicweight",
    "clusterfunctionallevel",
];

/// Properties of every cluster object, and those that PowerShell remoting adds.
const COLUMNS_OF_EVERY_OBJECT: [&str; 7] =
    ["name", "id", "cluster", "description", "pscomputername", "psshowcomputername", "runspaceid"];

/// Whether cluster objects of the given kind are known to have the given property.
pub(super) fn kind_has_property(kind: ObjectKind, column: &str) -> bool {
    let without_key: &[&str] = match kind {
        ObjectKind::Node => &["type", "drainstatus", "majorversion", "minorversion"],
        ObjectKind::Network => &["metric", "autometric"],
        ObjectKind::Interface => &["node", "network", "adapter", "address"],
        ObjectKind::Resource => &["ownernode", "type"],
        ObjectKind::SharedVolume => &["state", "node", "ownernode", "sharedvolumeinfo", "friendlyvolumename"],
        ObjectKind::ResourceType => &["displayname"],
        ObjectKind::Service => &["state", "displayname", "node"],
        ObjectKind::PreferredOwners | ObjectKind::PossibleOwners => &["object", "ownernodes"],
        _ => &[],
    };
    COLUMNS_OF_EVERY_OBJECT.contains(&column)
        || without_key.contains(&column)
        || keys::lookup_property(kind, column).is_some()
}

impl ExportRecord {
    /// Returns the name of the cluster that the record describes or belongs to.
    pub(super) fn cluster_name(&self) -> Option<&str> {
        let kind = self.infer_kind().filter(|kind| *kind != ObjectKind::Other)?;
        self.sql_value(&["cluster"])
            .or_else(|| self.get_text("name").filter(|_| kind == ObjectKind::Cluster))
            .or(self.cluster_argument.as_deref())
            .map(short_computer_name)
    }

    /// Returns the kind of object that a record describes: as the export states it, or else as its properties
    /// or its command show.
    pub(super) fn infer_kind(&self) -> Option<ObjectKind> {
        self.kind.or_else(|| self.infer_kind_from_columns()).or_else(|| match self.get("name") {
            Some(_) => self.infer_kind_of_named_object(),
            None => self.command_output_kind_among(&[ObjectKind::Cluster]),
        })
    }

    fn has_any_column(&self, columns: &[&str]) -> bool {
        columns.iter().any(|column| self.get(column).is_some())
    }

    fn has_all_columns(&self, columns: &[&str]) -> bool {
        columns.iter().all(|column| self.get(column).is_some())
    }

    fn command_output_kind_among(&self, kinds: &[ObjectKind]) -> Option<ObjectKind> {
        self.command_output_kind.filter(|hint| kinds.contains(hint))
    }

    fn has_valid_state_for(&self, kind: ObjectKind) -> bool {
        self.get_text("state").is_some_and(|state| is_valid_state_for(kind, state))
    }

    /// Infers the kind of cluster object in an export's record from telltale columns, such as
    /// `SamAccountName` for an account. The record needs no `Name` column.
    fn infer_kind_from_columns(&self) -> Option<ObjectKind> {
        Some(match () {
            () if self.has_any_column(&["sharedvolumeinfo"]) => ObjectKind::SharedVolume,
            () if self.has_any_column(&["samaccountname", "distinguishedname"]) => ObjectKind::Account,
            () if self.has_any_column(&["replicaservername"])
                || self.has_all_columns(&["availabilitymode", "failovermode"]) =>
            {
                ObjectKind::Replica
            }
            () if View::of(self).is_some() => ObjectKind::SqlRow,
            () if self.has_all_columns(&["object", "ownernodes"]) => self
                .command_output_kind_among(&[ObjectKind::PreferredOwners, ObjectKind::PossibleOwners])
                .unwrap_or(ObjectKind::Owners),
            () if self.has_all_columns(&["resource", "dependencyexpression"]) => ObjectKind::Dependency,
            () if self.has_all_columns(&["name", "value"]) => ObjectKind::Parameter,
            () if self.has_any_column(&COLUMNS_UNIQUE_TO_GET_CLUSTER) => ObjectKind::Cluster,
            () if self.has_all_columns(&["node", "network"]) => ObjectKind::Interface,
            () if self.has_all_columns(&["resource", "path"]) => ObjectKind::Volume,
            () => return None,
        })
    }

    fn infer_kind_of_named_object(&self) -> Option<ObjectKind> {
        let is_numbered = self.get_text("id").is_some_and(|id| id.parse::<u8>().is_ok());
        let has_only =
            |kind| self.properties.iter().all(|property| kind_has_property(kind, &property.normalized_name));
        Some(match () {
            () if self.command_output_kind == Some(ObjectKind::SharedVolume) => ObjectKind::SharedVolume,
            () if self.is_resource() => ObjectKind::Resource,
            () if self.has_any_column(&[
                "grouptype",
                "iscoregroup",
                "failoverthreshold",
                "autofailbacktype",
            ]) =>
            {
                ObjectKind::Group
            }
            () if self.has_any_column(&["ownernode"]) => self
                .command_output_kind_among(&[ObjectKind::Resource, ObjectKind::Other])
                .unwrap_or(ObjectKind::Group),
            () if self.has_any_column(&["parentname"]) => ObjectKind::FaultDomain,
            () if self.has_any_column(&[
                "nodeweight",
                "dynamicweight",
                "drainstatus",
                "nodehighestversion",
            ]) =>
            {
                ObjectKind::Node
            }
            () if self.has_valid_state_for(ObjectKind::Node)
                && (self.get_text("type") == Some("Node")
                    || is_numbered && self.command_output_kind != Some(ObjectKind::Other)) =>
            {
                ObjectKind::Node
            }
            () if self.has_any_column(&["addressmask", "autometric"])
                || self.has_all_columns(&["metric", "role"]) =>
            {
                ObjectKind::Network
            }
            () if self.has_any_column(&["startmode"]) => ObjectKind::Service,
            () if self.has_any_column(&["groupnames"]) => ObjectKind::GroupSet,
            () if self.has_any_column(&["ruletype"]) => ObjectKind::AffinityRule,
            () if self.has_any_column(&["resource"]) => ObjectKind::Checkpoint,
            () if self.command_output_kind.is_none()
                && self.has_any_column(&["node"])
                && self.has_valid_state_for(ObjectKind::SharedVolume)
                && has_only(ObjectKind::SharedVolume) =>
            {
                ObjectKind::SharedVolume
            }
            () => return self.command_output_kind,
        })
    }

    /// Whether a record describes a cluster resource. `Group` or `ResourceType` alone is not enough, because
    /// `Group-Object`, firewall rules and Azure have them too.
    fn is_resource(&self) -> bool {
        let has_owner_group = self.properties.iter().any(|property| {
            property.normalized_name == "ownergroup" && lowercase_alphanumerics(&property.name) != "group"
        });
        let indications = [
            self.has_any_column(&["ownergroup"]),
            self.has_any_column(&["resourcetype"]),
            self.has_any_column(&["ownernode"])
                || self.has_valid_state_for(ObjectKind::Resource)
                || self.command_output_kind == Some(ObjectKind::Resource),
        ];
        has_owner_group
            || self.has_any_column(&["restartaction", "restartthreshold", "iscoreresource"])
            || indications.into_iter().filter(|holds| *holds).count() >= 2
    }
}
