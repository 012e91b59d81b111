//! Tells a forgotten attempt at clustering SSIS from the resource that has replaced it.

use super::{Survey, same_name};

/// An SSIS resource that is not online, and means the same service as a better one.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Leftover {
    pub(crate) resource: usize,
    pub(crate) replaced_by: usize,
    /// Whether the cluster still tries to start the resource, which can fail its role over.
    pub(crate) has_failed: bool,
}

/// The signs that an SSIS resource is the one in use, with the strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SignsOfUse {
    is_stated: bool,
    is_online: bool,
    has_right_service: bool,
    has_checkpoint: bool,
    dependency_count: usize,
    has_failed: bool,
}

impl Survey {
    /// Takes the leftovers off the list of SSIS resources, so that no rule asks to repair them. SSIS023 names them.
    pub(super) fn set_leftovers_aside(&mut self) {
        if self.ssis_resource_indexes.len() < 2 {
            return;
        }
        let mut ranked =
            Vec::from_iter(self.ssis_resource_indexes.iter().map(|&ssis| (self.signs_of_use(ssis), ssis)));
        ranked.sort_unstable();

        for &(signs, resource) in ranked.iter().filter(|(signs, _)| !signs.is_online) {
            let mut better =
                ranked.iter().rev().take_while(|(other, _)| *other > signs).map(|(_, other)| *other);
            if let Some(replaced_by) = better.find(|other| self.has_same_purpose(resource, *other)) {
                self.ssis_leftovers.push(Leftover { resource, replaced_by, has_failed: signs.has_failed });
            }
        }
        let leftovers = &self.ssis_leftovers;
        self.ssis_resource_indexes.retain(|ssis| leftovers.iter().all(|leftover| leftover.resource != *ssis));
    }

    pub(crate) fn is_leftover_ssis(&self, resource: usize) -> bool {
        self.ssis_leftovers.iter().any(|leftover| leftover.resource == resource)
    }

    /// A resource has a purpose of its own if it can run another version, is on other nodes, or has a file in another role.
    fn has_same_purpose(&self, ssis: usize, other: usize) -> bool {
        let has_own_file = self.files.iter().any(|file| self.is_configuration_on_own_disk(ssis, file));
        let services = self.installations_on_owners(ssis);
        let is_switched_off = !services.is_empty()
            && services.into_iter().all(|(node, at)| {
                let start_type = self.document.node[node].value.service[at].value.start_type.text();
                start_type.is_some_and(|stated| same_name(stated, "Disabled"))
            });

        (self.intended_version(ssis) == self.intended_version(other) || is_switched_off)
            && self.resources[ssis].owners.iter().any(|node| self.resources[other].owners.contains(node))
            && (self.shares_group(ssis, other) || !has_own_file)
    }

    fn signs_of_use(&self, ssis: usize) -> SignsOfUse {
        let state = self.document.resource[ssis].value.state.text().unwrap_or("Online");
        let names = self.service_name(ssis).zip(self.profile_for(ssis));
        SignsOfUse {
            is_stated: self.document.ssis.resource.text().and_then(|name| self.resource(name)) == Some(ssis),
            is_online: same_name(state, "Online"),
            has_right_service: names
                .is_some_and(|(name, profile)| same_name(name.value, profile.service_name)),
            has_checkpoint: self.checkpoints_of(ssis).next().is_some(),
            dependency_count: self.resources[ssis].depends_on.providers().count(),
            has_failed: same_name(state, "Failed"),
        }
    }
}
