//! Converts the estate's clients to the simulator's model, and resolves the server names that they connect
//! to.

use std::collections::HashMap;

use callboard_sim::model::client::{Client, ConnectName, NameTarget};
use callboard_sim::model::ids::*;

use super::{Lowering, indexes_in_id_order};
use crate::document::estate::ClientDocument;
use crate::finding::Severity;
use crate::source::Located;
use crate::survey::server_names::{Host, split_server_name};
use crate::survey::{ResourceType, folded, same_name};

impl Lowering<'_, '_> {
    pub(super) fn lower_clients(&mut self) -> IdVec<ClientId, Client> {
        let order = indexes_in_id_order(&self.ids.clients);
        let mut network_names: HashMap<String, usize> = HashMap::new();
        for resource in self.survey.resources_of_type(ResourceType::NetworkName) {
            let dns = self.survey.dns_name(resource).unwrap_or_default();
            network_names.entry(folded(&dns)).or_insert(resource);
        }
        let default = self.default_connect_name();
        let is_unclustered = self.survey.ssis_resources().is_empty();
        let assumed = ClientDocument::default();
        order
            .into_iter()
            .map(|index| {
                let facts = self.survey.clients[index].clone();
                let connects_to = match &facts.connects_to {
                    Some(name) => Some(self.resolve_connect_name(name, &facts.computer, &network_names)),
                    None => default.clone(),
                };
                let document = self.survey.document.client.get(index).map_or(&assumed, |table| &table.value);
                Client {
                    is_assumed: facts.is_assumed,
                    has_assumed_server: is_unclustered && facts.connects_to.is_none(),
                    credentials: self.lower_credentials(&facts.user, document),
                    name: facts.name.value,
                    computer: facts.computer,
                    node: facts.node.map(|node| self.ids.nodes[node]),
                    user: facts.user,
                    connects_to,
                }
            })
            .collect()
    }

    fn resolve_connect_name(
        &mut self,
        name: &Located<String>,
        computer: &str,
        network_names: &HashMap<String, usize>,
    ) -> ConnectName {
        let typed = name.value.trim();
        let is_localhost = ["localhost", ".", "(local)"].iter().any(|local| same_name(local, typed));
        let (named, instance) = split_server_name(typed);
        let wanted = if is_localhost { computer } else { named.as_str() };
        let host = self.survey.host(wanted);
        let network_name = match host {
            Host::Address(address) => self
                .survey
                .resources_of_type(ResourceType::NetworkName)
                .find(|name| self.survey.requires(*name, address)),
            _ => network_names.get(&folded(wanted)).copied(),
        };
        let found = (self.survey.node(wanted), network_name);
        // SSIS has no instances, so a name with an instance reaches no service (SSIS030).
        let target = match if instance.is_some() { (None, None) } else { found } {
            (Some(node), _) => NameTarget::Node(self.ids.nodes[node]),
            (None, Some(resource)) => NameTarget::NetworkName(self.ids.resources[resource]),
            (None, None) => {
                if instance.is_none() && !same_name(wanted, computer) {
                    let (message, help) = match host {
                        Host::Cluster => (
                            format!("`{typed}` is the name of the cluster, which moves with `Cluster Group`"),
                            "use the network name of the SSIS role; callboard does not simulate connections to the cluster name",
                        ),
                        _ => (
                            format!("no node or network name is called `{typed}`"),
                            "correct the name, or the client cannot connect",
                        ),
                    };
                    let finding = self.reader.report("SYN006", &name.value, name.place, message);
                    finding.severity(Severity::Warning).help(help).strands_client = true;
                }
                NameTarget::Nothing
            }
        };
        ConnectName { name: name.value.clone(), target }
    }

    /// Returns the default name that clients connect to: that of the SSIS resource. Outside the cluster, it is that of
    /// SQL Server, which leads to the service on its owner node, or else that of the first node with SSIS.
    fn default_connect_name(&self) -> Option<ConnectName> {
        if let Some(ssis) = self.survey.ssis_resources().first() {
            return self.network_name_of(*ssis);
        }
        let node = self.survey.ssis_nodes().into_iter().min_by_key(|node| self.ids.nodes[*node])?;
        let name = self.survey.nodes[node].name.value.clone();
        let of_instance =
            self.survey.instance_beside_unclustered_ssis().and_then(|sql| self.network_name_of(sql));
        of_instance.or(Some(ConnectName { name, target: NameTarget::Node(self.ids.nodes[node]) }))
    }

    fn network_name_of(&self, service: usize) -> Option<ConnectName> {
        let name = self.survey.network_name_for(service)?;
        let id = self.ids.resources[name];
        Some(ConnectName { name: self.survey.dns_name(name)?, target: NameTarget::NetworkName(id) })
    }
}
