//! Counts the cluster resources without which users cannot connect to SSIS and open its package folders.

use std::collections::BTreeSet;

use super::TradeOffMeasurements;
use super::subject::Ssis;
use crate::model::client::NameTarget;
use crate::model::storage::{StoreHost, StoreKind, Volume};
use crate::second_hop::target::StoreTarget;

/// The number of path components in `C:\ClusterStorage\Volume1`.
const SHARED_VOLUME_DEPTH: usize = 3;

impl TradeOffMeasurements {
    /// Counts the SSIS resource, the names to which users connect, the storage of the package folders, and all that
    /// these depend on. The rule is the same for every layout.
    pub fn count_needed_resources(&self) -> usize {
        let estate = self.estate();
        let mut needed = BTreeSet::new();
        if let Ssis::Clustered(ssis) = self.subject.ssis {
            needed.insert(ssis);
        }
        for client in estate.clients.iter().filter(|client| client.node.is_none()) {
            if let Some(NameTarget::NetworkName(name)) = client.connects_to.as_ref().map(|name| name.target) {
                needed.insert(name);
            }
        }

        let mut shared_volumes = BTreeSet::new();
        for store in StoreTarget::all(estate).into_iter().filter_map(StoreTarget::store) {
            let StoreKind::Folder { volume, path, .. } = &estate.stores[store].kind else { continue };
            match (*volume, estate.stores[store].host) {
                (Volume::Disk(resource), _) | (_, Some(StoreHost::AccessPoint(resource))) => {
                    needed.insert(resource);
                }
                (Volume::Share, None) => {
                    let root = path.split(['\\', '/']).take(SHARED_VOLUME_DEPTH);
                    shared_volumes.insert(Vec::from_iter(root.map(str::to_lowercase)));
                }
                (Volume::Local(_) | Volume::Share, _) => {}
            }
        }

        let mut open = Vec::from_iter(needed.iter().copied());
        while let Some(dependent) = open.pop() {
            let providers = estate.resources.pairs().filter(|(_, one)| one.dependents.contains(&dependent));
            open.extend(providers.map(|(id, _)| id).filter(|id| needed.insert(*id)));
        }
        needed.len() + shared_volumes.len()
    }
}
