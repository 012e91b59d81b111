//! Tells the availability groups that a Windows cluster manages from the others, by all that the files say.

use std::collections::BTreeMap;

use callboard_check::words::names::folded;

use super::numbers::parse_number;
use super::record::{ExportRecord, ParsedExport, lowercase_alphanumerics};
use super::views::View;

/// What manages an availability group. Where rows disagree, the later variant counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum GroupKind {
    Clustered,
    /// The cluster type NONE or EXTERNAL.
    Unclustered,
    Distributed,
}

impl GroupKind {
    /// Returns the kind that a row about a group or one of its replicas shows.
    pub(super) fn of(record: &ExportRecord) -> Option<GroupKind> {
        let word = |columns: &[&str]| record.sql_value(columns).map(lowercase_alphanumerics);
        let is_distributed = record.sql_value(&["isdistributed", "isdistributedavailabilitygroup"]);
        if is_distributed.and_then(parse_number) == Some(1) {
            return Some(GroupKind::Distributed);
        }
        let cluster_type = word(&["clustertypedesc", "clustertype"]);
        match (cluster_type.as_deref(), word(&["failovermodedesc", "failovermode"]).as_deref()) {
            (Some("wsfc" | "0"), _) => Some(GroupKind::Clustered),
            (Some(_), _) | (None, Some("external")) => Some(GroupKind::Unclustered),
            // Only a Windows cluster fails over in this mode.
            (None, Some("automatic")) => Some(GroupKind::Clustered),
            (None, _) => None,
        }
    }

    /// Returns why the replicas of such a group are not imported.
    pub(super) fn rejection_reason(self) -> Option<&'static str> {
        match self {
            GroupKind::Clustered => None,
            GroupKind::Unclustered => Some("it is not managed by a Windows failover cluster"),
            GroupKind::Distributed => {
                Some("it is a distributed availability group, which callboard does not simulate")
            }
        }
    }
}

/// The kinds that `Get-DbaAvailabilityGroup` shows, by the lowercase name of the group. `Get-DbaAgReplica` has
/// no such column.
pub(super) struct ListedKinds(BTreeMap<String, GroupKind>);

impl ListedKinds {
    pub(super) fn new(exports: &[ParsedExport]) -> ListedKinds {
        let records = exports.iter().flat_map(|export| &export.records);
        let groups: BTreeMap<String, &ExportRecord> = records
            .filter(|record| View::of(record) == Some(View::DbaGroup))
            .filter_map(|record| Some((folded(record.sql_value(&["availabilitygroup"])?), record)))
            .collect();
        let kind = |record: &ExportRecord| {
            // The default view does not say that a group is distributed, but its replicas are groups.
            let replicas = record.get("availabilityreplicas").and_then(|list| list.to_list());
            let is_group = |name: &String| {
                groups.contains_key(&folded(name))
                    && record.sql_value(&["sqlinstance"]).is_none_or(|server| folded(server) != folded(name))
            };
            if replicas.unwrap_or_default().iter().any(is_group) {
                return Some(GroupKind::Distributed);
            }
            GroupKind::of(record)
        };
        ListedKinds(groups.iter().filter_map(|(name, record)| Some((name.clone(), kind(record)?))).collect())
    }

    pub(super) fn get(&self, group: &str) -> Option<GroupKind> {
        self.0.get(&folded(group)).copied()
    }
}

/// Returns the finding for a group whose replicas are left out.
pub(super) fn rejection(group: &str, why: &str) -> String {
    format!("the replicas of `{group}` are not imported from here: {why}")
}
