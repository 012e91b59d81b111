//! Tracks manual tasks outside the cluster's configuration, which no estate key records.

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_sim::model::estate::Estate;

use super::setting::{Setting, Value};
use crate::words::names::same_name;

/// The values of [`Setting::Instance`], [`Setting::Files`], [`Setting::FilePaths`] and [`Setting::Replica`].
#[derive(Debug, Clone)]
pub(super) struct ManualWork {
    /// The initial nodes. SQL Server Setup is assumed to have run on these, but not on nodes that join later.
    first_nodes: Arc<[String]>,
    /// The values that were written, by [`Setting::identity`].
    values: BTreeMap<String, Value>,
}

impl ManualWork {
    pub(super) fn new(estate: &Estate) -> ManualWork {
        let first_nodes = estate.cluster.nodes.iter().map(|node| node.name.clone()).collect();
        ManualWork { first_nodes, values: BTreeMap::new() }
    }

    pub(super) fn read(&self, setting: &Setting) -> Value {
        self.values.get(&setting.identity()).cloned().unwrap_or_else(|| match setting {
            Setting::Instance { node, .. } if self.first_nodes.iter().any(|one| same_name(one, node)) => {
                Value::PRESENT
            }
            _ => Value::None,
        })
    }

    pub(super) fn write(&mut self, setting: &Setting, to: &Value) {
        self.values.insert(setting.identity(), to.clone());
    }
}
