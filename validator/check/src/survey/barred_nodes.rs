//! Finds the nodes from which a role is kept by mistake. A wrong list of possible owners must not hide what else they lack.

use callboard_sim::model::owners::AddressOnNode;

use super::{ResourceType, Survey, same_name};

/// Whoever acknowledges this rule keeps a role on one node on purpose.
const ONE_HOST_RULE: &str = "CLU003";

impl Survey {
    /// Returns whether the possible owners of a resource keep its role from a node (`wsfc:W-PLC-02`).
    pub(crate) fn bars_role(&self, resource: usize, node: usize) -> bool {
        let facts = &self.resources[resource];
        if facts.owners.contains(&node) {
            return false;
        }
        let Some(role) = facts.group.filter(|_| facts.kind == ResourceType::IpAddress) else { return true };
        let on_node = |one: usize| AddressOnNode {
            is_allowed: self.resources[one].owners.contains(&node),
            is_in_subnet: self.address_fits_node(one, node),
        };
        let own = on_node(resource);
        let mut parts = self
            .resources_in(role)
            .flat_map(|member| &self.resources[member].depends_on.parts)
            .filter(|part| part.iter().any(|provider| provider.resource == Some(resource)))
            .peekable();
        if parts.peek().is_none() {
            return own.is_in_subnet
                || self.resources_in(role).all(|member| self.dependencies_are_known(member));
        }
        !parts.all(|part| {
            part.iter()
                .filter_map(|provider| provider.resource)
                .any(|other| own.is_replaced_by(on_node(other)))
        })
    }

    /// Returns whether the possible owners leave a role nowhere to go, and nobody has accepted that.
    pub(crate) fn lacks_second_owner(&self, role: usize) -> bool {
        let mut accepted = self.document.acknowledge.iter().filter_map(|one| one.value.rule.text());
        self.possible_owners_of_role(role).len() < 2 && !accepted.any(|rule| same_name(rule, ONE_HOST_RULE))
    }

    /// Returns the nodes that such a role would get with the fewest changes. None if all its resources agree.
    pub(crate) fn wrongly_barred_nodes(&self, role: usize) -> Vec<usize> {
        if !self.lacks_second_owner(role) || self.has_availability_group(role) {
            return Vec::new();
        }
        let mut allowing = vec![0_usize; self.nodes.len()];
        for node in self.resources_in(role).flat_map(|one| &self.resources[one].owners) {
            allowing[*node] += 1;
        }
        for owner in self.possible_owners_of_role(role) {
            allowing[*owner] = 0;
        }
        let most = allowing.iter().copied().max().filter(|most| *most > 0);
        (0..self.nodes.len()).filter(|node| Some(allowing[*node]) == most).collect()
    }

    /// Returns the possible owners of a resource, and then the nodes that it wrongly bars.
    pub(crate) fn due_owners(&self, resource: usize) -> Vec<usize> {
        let facts = &self.resources[resource];
        let role = facts.group.filter(|_| facts.owners.len() < self.nodes.len());
        let barred = role.into_iter().flat_map(|role| self.wrongly_barred_nodes(role));
        facts.owners.iter().copied().chain(barred.filter(|node| !facts.owners.contains(node))).collect()
    }

    /// Returns (node index, service index) for each of these nodes that has the service of the resource. For SSIS,
    /// that is the service which the resource should name.
    pub(crate) fn installations_on_due_owners(&self, resource: usize) -> Vec<(usize, usize)> {
        let named = self.service_name(resource).map(|name| name.value.as_str());
        let intended = || {
            self.is_ssis(resource)
                .then(|| Some(self.intended_version(resource)?.ssis_names().service_name))?
        };
        let Some(name) = named.filter(|name| !self.installations_of(name).is_empty()).or_else(intended)
        else {
            return Vec::new();
        };

        let owners = self.due_owners(resource);
        self.installations_of(name).iter().filter(|(node, _)| owners.contains(node)).copied().collect()
    }
}
