//! The roles, resources and checkpoints of an SSIS layout.

use callboard_check::survey::keys::looks_like_ssis_key;
use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::ResourceKind;
use serde_json::{Value as Json, json};

use super::choice::Choice;
use super::{Layout, OWN_ADDRESS, OWN_NAME, Obstacle, PLACEHOLDER_NAME, RESOURCE};
use crate::description::CheckpointDescription;
use crate::{AVAILABLE_STORAGE, CORE_ROLE, ClusterDescription, Key, Kind, LiveCluster, Setting, Value};

impl ClusterDescription {
    /// Adds an object under this name, with a number if the name is taken.
    fn add_numbered(&mut self, kind: Kind, wanted: &str) -> String {
        let mut names =
            std::iter::once(wanted.to_owned()).chain((2..).map(|number| format!("{wanted} {number}")));
        let name = names.find(|name| !self.has(kind, name)).unwrap_or_default();
        self.add_empty_object(kind, &name);
        name
    }

    fn add_resource_of_type(&mut self, wanted: &str, kind: ResourceType) -> String {
        let name = self.add_numbered(Kind::Resource, wanted);
        self.set_value(&name, Key::Type, json!(kind.name()));
        name
    }

    fn put_online_in(&mut self, resource: &str, role: &str) {
        self.set_value(resource, Key::OwnerGroup, json!(role));
        self.set_value(resource, Key::ResourceState, Json::Null);
        self.set_value(resource, Key::ResourcePersistentState, Json::Null);
    }

    fn members_of(&self, role: &str) -> Vec<String> {
        self.names(Kind::Resource).into_iter().filter(|name| same_name(self.role_of(name), role)).collect()
    }

    /// Drops the dependencies of a role's resources on what is no longer in that role.
    fn drop_foreign_dependencies(&mut self, role: &str) {
        for name in self.members_of(role) {
            let mut kept = self.dependencies(&name);
            kept.iter_mut().for_each(|any| any.retain(|provider| same_name(self.role_of(provider), role)));
            kept.retain(|any| !any.is_empty());
            if kept != self.dependencies(&name) {
                self.set_value(&name, Key::DependsOn, json!(kept));
            }
        }
    }
}

impl Choice<'_> {
    /// Returns the role of the packages, and the name to which users connect.
    pub(super) fn arrange_resources(
        &self,
        desired: &mut ClusterDescription,
    ) -> Result<(String, String), Obstacle> {
        let estate = self.cluster.estate();
        let old_role = self.resource.map(|ssis| estate.groups[estate.resources[ssis].group].name.as_str());
        let role = self.prepare_role(desired)?;
        let stays = self.layout != Layout::NotClustered && old_role == Some(&role);
        let is_named = self.request.name.is_some() || self.request.address.is_some();
        let needs_name = is_named
            || self.layout == Layout::OwnRole
                && self.own_role.is_none_or(|own| estate.network_names(own).next().is_none());
        let own_name = needs_name.then(|| self.set_own_name(desired, &role)).transpose()?;
        if !needs_name && !stays {
            for unneeded in self.own_name().into_iter().flat_map(|name| self.with_addresses(name)) {
                desired.remove_object(Kind::Resource, unneeded);
            }
        }
        let existing = self.resource.map(|ssis| estate.resources[ssis].name.clone());
        if self.layout != Layout::NotClustered {
            let ssis = existing
                .unwrap_or_else(|| desired.add_resource_of_type(RESOURCE, ResourceType::GenericService));
            self.set_service(desired, &ssis, &role, own_name.as_deref());
            self.set_checkpoint(desired, &ssis);
        } else if let Some(ssis) = existing {
            desired.remove_object(Kind::Resource, &ssis);
            desired.checkpoints.retain(|checkpoint| checkpoint.resource != ssis);
        }
        if !stays {
            old_role.into_iter().for_each(|old| self.leave_role(desired, old));
            self.forget_old_server(desired);
        }
        desired.set_value("", Key::Ssis, Json::Null);
        let kept = self
            .own_name()
            .or(self.own_role.and_then(|own| estate.network_names(own).next()))
            .filter(|_| stays);
        let server = match own_name {
            Some(name) => desired.text_value(&name, Key::DnsName),
            None => kept.map(|name| self.dns_name(name)),
        };
        let first_node = self.nodes.first().map(|node| estate.cluster.nodes[*node].name.as_str());
        Ok((role, server.or(self.instance.map(|sql| sql.host)).or(first_node).unwrap_or_default().to_owned()))
    }

    /// Returns the role, which has the disk afterwards, unless that is a Cluster Shared Volume.
    fn prepare_role(&self, desired: &mut ClusterDescription) -> Result<String, Obstacle> {
        let disk = &self.disk.name;
        let role = match (self.layout, self.own_role) {
            (Layout::SameRole | Layout::NotClustered, _) => {
                self.instance.map_or(desired.role_of(disk), |sql| sql.role).to_owned()
            }
            (Layout::OwnRole, Some(own)) => self.cluster.estate().groups[own].name.clone(),
            (Layout::OwnRole, None) => {
                let role = desired.add_numbered(Kind::Role, self.wanted_name()?);
                // Sharing the load is what an own role is for.
                let of_sql = self.node_of_instance();
                let mut nodes = desired.names(Kind::Node);
                nodes.retain(|node| self.cluster.read(&Setting::Node(node.clone())) == Value::UP);
                let is_remote = |node: &str| {
                    of_sql.is_some_and(|sql| {
                        desired.value(sql, Key::Subnet) != desired.value(node, Key::Subnet)
                    })
                };
                let owner = json!(nodes.iter().min_by_key(|node| (is_remote(node), of_sql == Some(node))));
                desired.set_value(&role, Key::OwnerNode, owner);
                role
            }
        };
        if !desired.has(Kind::Resource, disk) {
            desired.add_resource_of_type(disk, ResourceType::PhysicalDisk);
            desired.set_value(disk, Key::Volumes, json!([self.disk.root]));
        }
        if desired.role_of(disk) != role && !self.disk.is_shared_volume() {
            desired.put_online_in(disk, &role);
        }
        for id in &self.moving_disks {
            desired.put_online_in(&self.cluster.estate().resources[*id].name, &role);
        }
        Ok(role)
    }

    /// Returns the network name that only SSIS uses today.
    fn own_name(&self) -> Option<ResourceId> {
        let (estate, ssis) = (self.cluster.estate(), self.resource?);
        let role = estate.resources[ssis].group;
        estate.network_names(role).filter(|_| !estate.groups[role].core).find(|name| {
            let users = &estate.resources[*name].dependents;
            users.iter().all(|user| *user == ssis) && (self.own_role.is_some() || !users.is_empty())
        })
    }

    fn dns_name(&self, name: ResourceId) -> &str {
        let resource = &self.cluster.estate().resources[name];
        if let ResourceKind::NetworkName { dns_name } = &resource.kind { dns_name } else { &resource.name }
    }

    /// Lists a network name, and then the resources that only it depends on.
    fn with_addresses(&self, name: ResourceId) -> Vec<&str> {
        let resources = &self.cluster.estate().resources;
        let addresses = resources.iter().filter(|one| one.dependents == [name] && !one.is_disk());
        std::iter::once(&resources[name]).chain(addresses).map(|one| one.name.as_str()).collect()
    }

    fn wanted_name(&self) -> Result<&str, Obstacle> {
        let kept = self.own_name().map(|name| self.dns_name(name));
        self.request
            .name
            .or(kept)
            .or(self.request.may_assume.then_some(PLACEHOLDER_NAME))
            .ok_or(Obstacle::NameAndAddress)
    }

    /// Gives SSIS its own network name and address, and returns the resource of the name.
    fn set_own_name(&self, desired: &mut ClusterDescription, role: &str) -> Result<String, Obstacle> {
        let (estate, wanted) = (self.cluster.estate(), self.wanted_name()?);
        let members: Vec<String> = match self.own_name() {
            Some(name) => self.with_addresses(name).into_iter().map(str::to_owned).collect(),
            None if self.request.address.is_none() && !self.request.may_assume => {
                return Err(Obstacle::NameAndAddress);
            }
            None => {
                let name = desired.add_resource_of_type(OWN_NAME, ResourceType::NetworkName);
                let address = desired.add_resource_of_type(OWN_ADDRESS, ResourceType::IpAddress);
                desired.set_value(&name, Key::DependsOn, json!([[address]]));
                vec![name, address]
            }
        };
        let others = estate.resources.iter().filter(|one| !members.contains(&one.name));
        let values = others.flat_map(|one| {
            [Key::DnsName, Key::Address]
                .map(|key| self.cluster.read(&Setting::from_key(&one.name, key)).to_string())
        });
        let mut used =
            values.chain(desired.names(Kind::Node)).chain(desired.text_values("", Key::ClusterName));
        if let Some(taken) =
            used.find(|used| same_name(used, wanted) || Some(used.as_str()) == self.request.address)
        {
            return Err(Obstacle::InUse(taken));
        }
        desired.set_value(&members[0], Key::DnsName, json!(wanted));
        if let Some((resource, address)) = members.get(1).zip(self.request.address)
            && members.iter().all(|one| desired.text_value(one, Key::Address) != Some(address))
        {
            self.set_address(desired, resource, address)?;
        }
        members.iter().for_each(|member| self.join_role(desired, member, role));
        Ok(members[0].clone())
    }

    /// Where the subnets are not stated, the address is in the network of SQL Server, or else of the cluster name.
    fn set_address(
        &self,
        desired: &mut ClusterDescription,
        resource: &str,
        address: &str,
    ) -> Result<(), Obstacle> {
        let (cluster, current) = (self.cluster, self.cluster.description());
        let of_sql = current.members_of(self.instance.map_or(CORE_ROLE, |sql| sql.role));
        let unstated = of_sql
            .iter()
            .find_map(|one| cluster.network_of_address(one))
            .filter(|network| cluster.subnet_of(network).is_none());
        let subnets = Vec::from_iter(
            current.names(Kind::Network).iter().filter_map(|network| cluster.subnet_of(network)),
        );
        let network = cluster.network_containing(address).or(unstated);
        if network.is_none() && !subnets.is_empty() {
            return Err(Obstacle::Subnet(subnets));
        }
        let mut neighbors = of_sql.iter().filter(|one| cluster.network_of_address(one) == network);
        desired.set_value(
            resource,
            Key::SubnetMask,
            json!(neighbors.find_map(|one| current.text_value(one, Key::SubnetMask))),
        );
        desired.set_value(resource, Key::Address, json!(address));
        desired.set_value(resource, Key::Network, json!(network));
        Ok(())
    }

    /// Refuses an address with which an own role could not fail over, or SSIS could not follow SQL Server.
    pub(super) fn check_address(&self, desired: &ClusterDescription) -> Result<(), Obstacle> {
        let Some(address) = self.request.address.filter(|_| !self.request.may_assume) else { return Ok(()) };
        // The planner reports an estate that cannot be simulated.
        let Ok(after) = LiveCluster::new(desired.clone(), ClusterDescription::default()) else {
            return Ok(());
        };
        let estate = after.estate();
        let mut all = estate.resources.pairs().filter(|(id, _)| !estate.is_alternative(*id));
        let Some((_, resource)) =
            all.find(|(_, one)| desired.text_value(&one.name, Key::Address) == Some(address))
        else {
            return Ok(());
        };
        let members =
            after.network_of_address(&resource.name).map(|network| after.nodes_of_network(&network));
        let is_apart = |node: &String| {
            members.as_ref().is_some_and(|members| !members.contains(node))
                || after.node(node).is_ok_and(|id| resource.nodes_in_other_subnets.contains(id))
        };
        let names = self.nodes.iter().map(|node| self.cluster.estate().cluster.nodes[*node].name.clone());
        let (apart, near): (Vec<_>, Vec<_>) = names.partition(is_apart);
        if apart.is_empty() || self.layout == Layout::OwnRole && near.len() > 1 {
            return Ok(());
        }
        Err(Obstacle::OtherSubnet(apart))
    }

    fn join_role(&self, desired: &mut ClusterDescription, resource: &str, role: &str) {
        if self.layout == Layout::SameRole || desired.role_of(resource) != role {
            desired.set_value(resource, Key::RestartAction, json!(self.layout.restart_action()));
        }
        desired.put_online_in(resource, role);
    }

    fn set_service(&self, desired: &mut ClusterDescription, ssis: &str, role: &str, own_name: Option<&str>) {
        let estate = self.cluster.estate();
        let stays = desired.role_of(ssis) == role;
        self.join_role(desired, ssis, role);
        desired.set_value(ssis, Key::ServiceName, json!(self.version.ssis_names().service_name));
        let owners = Vec::from_iter(self.nodes.iter().map(|node| &estate.cluster.nodes[*node].name));
        desired.set_value(
            ssis,
            Key::PossibleOwners,
            json!((owners.len() < estate.cluster.nodes.len()).then_some(owners)),
        );
        desired.drop_foreign_dependencies(role);
        let sql = self
            .instance
            .filter(|_| self.layout == Layout::SameRole)
            .map(|sql| estate.resources[sql.id].name.as_str());
        let mut dependencies = desired.dependencies(ssis);
        for provider in sql.into_iter().chain([self.disk.name.as_str()]).chain(own_name) {
            if !dependencies.iter().any(|any| *any == [provider]) {
                dependencies.push(vec![provider.to_owned()]);
            }
        }
        desired.set_value(ssis, Key::DependsOn, json!(dependencies));
        // Windows allows it only with a dependency on a network name.
        if !stays && own_name.is_none() && desired.has_explicit_value(ssis, Key::UseNetworkName) {
            desired.set_value(ssis, Key::UseNetworkName, json!(0));
        }
    }

    fn set_checkpoint(&self, desired: &mut ClusterDescription, ssis: &str) {
        let key = self.version.ssis_names().configuration_key;
        let is_right = |one: &CheckpointDescription| one.resource == ssis && is_at_or_below(key, &one.key);
        desired
            .checkpoints
            .retain(|one| one.resource != ssis || is_right(one) || !looks_like_ssis_key(&one.key));
        match desired.checkpoints.iter_mut().find(|one| is_right(one)) {
            Some(checkpoint) => checkpoint.saved_values = None,
            None => desired.checkpoints.push(CheckpointDescription {
                resource: ssis.to_owned(),
                key: key.to_owned(),
                saved_values: None,
                is_stated: false,
            }),
        }
    }

    /// Removes an own role that has nothing left but disks, which go back to Available Storage with their files.
    fn leave_role(&self, desired: &mut ClusterDescription, role: &str) {
        desired.drop_foreign_dependencies(role);
        let members = desired.members_of(role);
        let is_disk = |name: &String| {
            self.cluster.resource(name).is_ok_and(|id| self.cluster.estate().resources[id].is_disk())
        };
        if self.own_role.is_none() || !members.iter().all(is_disk) {
            return;
        }
        desired.remove_object(Kind::Role, role);
        if !members.is_empty() && !desired.has(Kind::Role, AVAILABLE_STORAGE) {
            desired.add_empty_object(Kind::Role, AVAILABLE_STORAGE);
        }
        members.iter().for_each(|disk| desired.set_value(disk, Key::OwnerGroup, json!(AVAILABLE_STORAGE)));
    }

    /// Lets the stated clients follow SSIS to its new name.
    fn forget_old_server(&self, desired: &mut ClusterDescription) {
        if self.resource.is_some() || self.layout != Layout::NotClustered {
            let clients = desired.table_mut(Kind::Estate, "")[Key::Clients].as_array_mut();
            clients.into_iter().flatten().for_each(|client| client[Key::ConnectsTo] = Json::Null);
        }
    }
}
