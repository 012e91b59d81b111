//! Decides the name of a failover cluster instance.

use callboard_sim::model::service::instance_of_engine_service;

use super::unknown::EstateTableRef;
use super::{Survey, same_name};
use crate::words::names::{DEFAULT_INSTANCE, strip_prefix_ignore_case};

/// Returns NAME for a resource that Setup has called `SQL Server (NAME)`.
pub fn instance_in_resource_name(resource: &str) -> Option<&str> {
    let name = strip_prefix_ignore_case(resource, "SQL Server (")?.strip_suffix(')')?.trim();
    let is_valid = name.starts_with(char::is_alphabetic)
        && name.chars().all(|letter| letter.is_alphanumeric() || "_$#".contains(letter));
    (is_valid && !same_name(name, "default")).then_some(name)
}

impl Survey {
    /// Returns the name of an instance; `None` if it was not read.
    pub(crate) fn instance_name(&self, sql: usize) -> Option<&str> {
        let at = self.sql_servers().binary_search_by_key(&sql, |(resource, ..)| *resource).ok()?;
        let (_, _, name) = &self.sql_servers()[at];
        (!self.is_unknown(EstateTableRef::Resource(sql), "instance-name")).then_some(name)
    }

    /// Returns the stated name of an instance, else that in the name of its resource, else the default.
    pub(super) fn find_instance_name(&self, sql: usize) -> &str {
        if let Some(stated) = self.document.resource[sql].value.instance_name.text() {
            return stated;
        }
        if self.is_unknown(EstateTableRef::Resource(sql), "instance-name") {
            return DEFAULT_INSTANCE;
        }

        let implied = instance_in_resource_name(&self.resources[sql].name.value)
            .filter(|name| !self.contradicts_instance(sql, name));
        implied.unwrap_or(DEFAULT_INSTANCE)
    }

    /// People also put the network name into the parentheses, or the purpose of an instance that has another name.
    fn contradicts_instance(&self, sql: usize, name: &str) -> bool {
        let services = self.document.node.iter().flat_map(|node| &node.value.service);
        let mut engines =
            services.filter_map(|service| instance_of_engine_service(service.value.name.text()?)).peekable();

        same_name(&self.virtual_server_name(sql), name)
            || engines.peek().is_some() && !engines.any(|engine| same_name(engine, name))
    }
}
