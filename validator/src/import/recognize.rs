//! Infers the kind of a record from its properties and from the command that printed it.

use super::keys;
use super::record::{Kind, Record, plain};
use super::states::is_state_of;
use crate::words::names::computer;

/// Properties that only the cluster's own object has.
const CLUSTER_COLUMNS: [&str; 9] = [
    "quorumresource",
    "quorumtype",
    "samesubnetdelay",
    "samesubnetthreshold",
    "crosssubnetdelay",
    "crosssubnetthreshold",
    "dynamicquorum",
    "witnessdynamicweight",
    "clusterfunctionallevel",
];

/// Properties of every cluster object, and those that PowerShell remoting adds.
const COMMON_COLUMNS: [&str; 7] =
    ["name", "id", "cluster", "description", "pscomputername", "psshowcomputername", "runspaceid"];

/// Whether objects of this kind are known to have this property.
pub(super) fn has_column(kind: Kind, column: &str) -> bool {
    let without_key: &[&str] = match kind {
        Kind::Node => &["type", "drainstatus", "majorversion", "minorversion"],
        Kind::Network => &["metric", "autometric"],
        Kind::Interface => &["node", "network", "adapter", "address"],
        Kind::Resource => &["ownernode", "type"],
        Kind::SharedVolume => &["state", "node", "ownernode", "sharedvolumeinfo", "friendlyvolumename"],
        Kind::ResourceType => &["displayname"],
        Kind::Service => &["state", "displayname", "node"],
        Kind::PreferredOwners | Kind::PossibleOwners => &["object", "ownernodes"],
        _ => &[],
    };
    COMMON_COLUMNS.contains(&column) || without_key.contains(&column) || keys::of(kind, column).is_some()
}

impl Record {
    /// Returns the name of the cluster that the record describes or belongs to.
    pub(super) fn cluster(&self) -> Option<&str> {
        let kind = self.recognized().filter(|kind| *kind != Kind::Other)?;
        self.text("cluster")
            .or_else(|| self.text("name").filter(|_| kind == Kind::Cluster))
            .or(self.asked_of.as_deref())
            .map(computer)
    }

    /// Returns the kind that the export states, or else the one that the properties or the command show.
    pub(super) fn recognized(&self) -> Option<Kind> {
        self.kind.or_else(|| self.kind_by_columns()).or_else(|| match self.get("name") {
            Some(_) => self.kind_of_named(),
            None => self.hinted(&[Kind::Cluster]),
        })
    }

    fn has_any(&self, columns: &[&str]) -> bool {
        columns.iter().any(|column| self.get(column).is_some())
    }

    fn has_all(&self, columns: &[&str]) -> bool {
        columns.iter().all(|column| self.get(column).is_some())
    }

    fn hinted(&self, kinds: &[Kind]) -> Option<Kind> {
        self.hint.filter(|hint| kinds.contains(hint))
    }

    fn has_state_of(&self, kind: Kind) -> bool {
        self.text("state").is_some_and(|state| is_state_of(kind, state))
    }

    /// Recognizes the kinds that need no `Name` property.
    fn kind_by_columns(&self) -> Option<Kind> {
        Some(match () {
            () if self.has_any(&["sharedvolumeinfo"]) => Kind::SharedVolume,
            () if self.has_any(&["samaccountname", "distinguishedname"]) => Kind::Account,
            () if self.has_any(&["replicaservername"])
                || self.has_all(&["availabilitymode", "failovermode"]) =>
            {
                Kind::Replica
            }
            () if self.has_all(&["object", "ownernodes"]) => {
                self.hinted(&[Kind::PreferredOwners, Kind::PossibleOwners]).unwrap_or(Kind::Owners)
            }
            () if self.has_all(&["resource", "dependencyexpression"]) => Kind::Dependency,
            () if self.has_all(&["name", "value"]) => Kind::Parameter,
            () if self.has_any(&CLUSTER_COLUMNS) => Kind::Cluster,
            () if self.has_all(&["node", "network"]) => Kind::Interface,
            () if self.has_all(&["resource", "path"]) => Kind::Volume,
            () => return None,
        })
    }

    fn kind_of_named(&self) -> Option<Kind> {
        let is_numbered = self.text("id").is_some_and(|id| id.parse::<u8>().is_ok());
        let has_only = |kind| self.properties.iter().all(|one| has_column(kind, &one.column));
        Some(match () {
            () if self.hint == Some(Kind::SharedVolume) => Kind::SharedVolume,
            () if self.is_resource() => Kind::Resource,
            () if self.has_any(&["grouptype", "iscoregroup", "failoverthreshold", "autofailbacktype"]) => {
                Kind::Group
            }
            () if self.has_any(&["ownernode"]) => {
                self.hinted(&[Kind::Resource, Kind::Other]).unwrap_or(Kind::Group)
            }
            () if self.has_any(&["parentname"]) => Kind::FaultDomain,
            () if self.has_any(&["nodeweight", "dynamicweight", "drainstatus"]) => Kind::Node,
            () if self.has_state_of(Kind::Node)
                && (self.text("type") == Some("Node") || is_numbered && self.hint != Some(Kind::Other)) =>
            {
                Kind::Node
            }
            () if self.has_any(&["addressmask", "autometric"]) || self.has_all(&["metric", "role"]) => {
                Kind::Network
            }
            () if self.has_any(&["startmode"]) => Kind::Service,
            () if self.has_any(&["groupnames"]) => Kind::GroupSet,
            () if self.has_any(&["ruletype"]) => Kind::AffinityRule,
            () if self.has_any(&["resource"]) => Kind::Checkpoint,
            () if self.hint.is_none()
                && self.has_any(&["node"])
                && self.has_state_of(Kind::SharedVolume)
                && has_only(Kind::SharedVolume) =>
            {
                Kind::SharedVolume
            }
            () => return self.hint,
        })
    }

    /// `Group` and `ResourceType` alone are not enough: `Group-Object`, firewall rules and Azure have them too.
    fn is_resource(&self) -> bool {
        let has_owner_group =
            self.properties.iter().any(|one| one.column == "ownergroup" && plain(&one.name) != "group");
        let signs = [
            self.has_any(&["ownergroup"]),
            self.has_any(&["resourcetype"]),
            self.has_any(&["ownernode"])
                || self.has_state_of(Kind::Resource)
                || self.hint == Some(Kind::Resource),
        ];
        has_owner_group
            || self.has_any(&["restartaction", "restartthreshold", "iscoreresource"])
            || signs.into_iter().filter(|sign| *sign).count() >= 2
    }
}
