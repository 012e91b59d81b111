//! The logins, jobs and other server objects that a replica lacks.

use std::collections::BTreeSet;

use crate::model::estate::Estate;
use crate::model::ids::ReplicaId;
use crate::model::server_object::{CdcJob, Cost, Difference, ServerObjectKind};

/// An object that one replica does not have as the group needs it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Gap {
    /// The kind of object.
    pub kind: ServerObjectKind,
    /// The name of the object.
    pub name: String,
    /// What is wrong with it.
    pub difference: Difference,
    /// The replica on which it is wrong.
    pub replica: String,
    /// A replica from which it can be copied.
    pub source: Option<String>,
}

impl Gap {
    /// Returns the job of change data capture that the replica lacks. Such a job cannot be copied: SQL Server
    /// must create it, and does so only on the primary.
    pub fn cdc_job(&self) -> Option<CdcJob<'_>> {
        let must_be_created = self.kind == ServerObjectKind::Job && self.difference != Difference::Disabled;
        CdcJob::named(&self.name).filter(|_| must_be_created)
    }

    /// Returns those of `gaps` that `known` does not have on the same replica.
    pub fn not_among(gaps: &[Gap], known: &[Gap]) -> Vec<Gap> {
        let known: BTreeSet<_> = known.iter().map(Gap::identity).collect();
        gaps.iter().filter(|gap| !known.contains(&gap.identity())).cloned().collect()
    }

    fn identity(&self) -> (ServerObjectKind, String, String) {
        (self.kind, self.name.to_lowercase(), self.replica.to_lowercase())
    }

    /// Lists the gaps of a replica that have this cost.
    pub fn find(estate: &Estate, replica: ReplicaId, cost: Cost) -> Vec<Gap> {
        let Some(group) = estate.availability_group(estate.replicas[replica].availability_group) else {
            return Vec::new();
        };
        let name = |id: ReplicaId| estate.replicas[id].server_name.clone();
        let gaps = group.server_objects.iter().filter_map(|object| {
            let difference = object.difference_on(replica)?;
            if difference.cost(object.kind, object.is_needed) != cost {
                return None;
            }
            // A replica that was not compared may lack the object too, so it comes last.
            let sources = group.replicas.iter().copied().filter(|id| {
                *id != replica && object.difference_on(*id).is_none_or(|own| own == Difference::Disabled)
            });
            let source = sources.min_by_key(|id| {
                (!estate.replicas[*id].compared.contains(&object.kind), *id != group.initial_primary)
            });
            Some(Gap {
                kind: object.kind,
                name: object.name.clone(),
                difference,
                replica: name(replica),
                source: source.map(name),
            })
        });
        gaps.collect()
    }
}
