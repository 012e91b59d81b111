//! Handles estates that describe calls between services: their clients, and whether they have a cluster at
//! all.

use std::collections::HashSet;

use super::{Survey, folded};
use crate::document::estate::{ClientDocument, EstateDocument};
use crate::syntax::field::Field;

/// Whether an estate file is meant to describe a cluster. A file with only Active Directory accounts,
/// clients, services and the calls between them is not.
pub(super) fn has_cluster(document: &EstateDocument) -> bool {
    let has_parts = !(document.node.is_empty() && document.group.is_empty() && document.resource.is_empty());
    let has_calls = !(document.service.is_empty() && document.call.is_empty());
    let has_directory = document.directory.domain.0.is_some() || !document.directory.account.is_empty();
    has_parts || !has_calls && (!has_directory || document.windows_server.0.is_some())
}

impl Survey {
    /// Whether the estate describes a cluster, and not only services and accounts.
    pub(crate) fn has_cluster(&self) -> bool {
        has_cluster(&self.document)
    }

    /// Collects the clients that start a `[[call]]`, and removes them from `document` unless they use SSIS as
    /// well. Returns the original indexes of the clients that remain.
    pub(super) fn extract_calling_clients(&mut self, document: &mut EstateDocument) -> Vec<usize> {
        let name = |field: &Field<String>| field.text().map(folded);
        let calling: HashSet<String> =
            document.call.iter().filter_map(|call| name(&call.value.from)).collect();
        let promised: HashSet<String> =
            document.promise.iter().filter_map(|promise| name(&promise.value.client)).collect();
        let is_in = |client: &ClientDocument, names: &HashSet<String>| {
            name(&client.name).is_some_and(|name| names.contains(&name))
        };
        let mut positions = Vec::new();
        for (position, client) in std::mem::take(&mut document.client).into_iter().enumerate() {
            let calls = is_in(&client.value, &calling);
            self.calling_clients.extend(calls.then(|| client.clone()));
            if !calls || client.value.connects_to.0.is_some() || is_in(&client.value, &promised) {
                document.client.push(client);
                positions.push(position);
            }
        }
        positions
    }
}
