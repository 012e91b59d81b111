//! Writes what the comparison of replicas has found: `compared`, `[[server-object]]` and `[[direct-client]]`.

use callboard_check::words::names::same_name;
use callboard_sim::model::server_object::ServerObjectKind;

use super::section::EstateSection;
use crate::instances::{COMPARED_REPLICAS_PROPERTY, DIFFERENCE_KEYS, NEED_UNKNOWN_PROPERTY, NEEDED_PROPERTY};
use crate::inventory::{FactValue, Inventory, InventoryObject};
use crate::record::ObjectKind;

/// One group, with the names that it has in SQL Server and in the estate.
pub(super) struct GroupWriter<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) name_in_sql: &'a str,
    pub(super) resource: &'a str,
    /// The name of each replica in SQL Server, and in the estate.
    pub(super) replicas: Vec<(&'a str, String)>,
}

impl GroupWriter<'_> {
    /// Returns the estate's names of replicas. One that has left the group since an earlier import is dropped.
    fn translate(&self, names: &[String]) -> Vec<String> {
        let find = |name: &String| self.replicas.iter().find(|(own, _)| same_name(own, name));
        names.iter().filter_map(find).map(|(_, name)| name.clone()).collect()
    }

    /// Adds `compared` to the table of a replica, and gives its routing list the estate's names.
    pub(super) fn complete_replica(&self, replica: &str, section: &mut EstateSection) {
        let is_compared = |kind: &&str| {
            let comparison = self.inventory.get(ObjectKind::Comparison, &[self.name_in_sql, kind]);
            let replicas = comparison.and_then(|one| one.list_fact(COMPARED_REPLICAS_PROPERTY));
            replicas.unwrap_or_default().iter().any(|name| same_name(name, replica))
        };
        let kinds = ServerObjectKind::all().map(|kind| kind.info().name).filter(is_compared);
        section.set_value("compared", FactValue::List(kinds.map(str::to_owned).collect()));
        if let Some(FactValue::List(names)) =
            section.keys.get_mut("lacks-connect").map(|fact| &mut fact.value)
        {
            *names = self.translate(names);
        }
        if let Some(FactValue::Routes(list)) =
            section.keys.get_mut("read-only-routing-list").map(|fact| &mut fact.value)
        {
            *list =
                list.iter().map(|balanced| self.translate(balanced)).filter(|one| !one.is_empty()).collect();
        }
    }

    pub(super) fn sections(&self) -> Vec<EstateSection> {
        let mut sections = Vec::new();
        for kind in ServerObjectKind::all().map(|kind| kind.info().name) {
            let objects = self.inventory.children_of(ObjectKind::ServerObject, &[self.name_in_sql, kind]);
            sections.extend(objects.into_iter().filter_map(|object| self.server_object(kind, object)));
        }
        let clients = self.inventory.children_of(ObjectKind::DirectClient, &[self.name_in_sql]);
        sections.extend(clients.into_iter().filter_map(|client| self.direct_client(client)));
        sections
    }

    fn server_object(&self, kind: &str, object: &InventoryObject) -> Option<EstateSection> {
        let lists =
            DIFFERENCE_KEYS.map(|key| (key, self.translate(object.list_fact(key).unwrap_or_default())));
        if lists.iter().all(|(_, replicas)| replicas.is_empty()) {
            return None;
        }
        let mut section = EstateSection::new("[[server-object]]", &object.at);
        section.set_text("kind", Some(kind));
        section.set_text("name", Some(object.name()));
        section.set_text("availability-group", Some(self.resource));
        lists.into_iter().for_each(|(key, replicas)| section.set_value(key, FactValue::List(replicas)));
        if object.has_fact(NEED_UNKNOWN_PROPERTY) {
            section.mark_unknown_if_missing(&["needed"]);
        } else if !object.has_fact(NEEDED_PROPERTY) {
            section.set_value("needed", FactValue::Flag(false));
        }
        Some(section)
    }

    fn direct_client(&self, client: &InventoryObject) -> Option<EstateSection> {
        let replica = self.translate(&[client.text_fact("connects-to")?.to_owned()]).pop()?;
        let mut section = EstateSection::new("[[direct-client]]", &client.at);
        section.set_text("availability-group", Some(self.resource));
        section.set_text("host", Some(client.name()));
        section.set_text("connects-to", Some(&replica));
        Some(section)
    }
}
