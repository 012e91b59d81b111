//! Tracks manual tasks outside the cluster's configuration, which no estate key records.

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_check::words::names::same_name;
use callboard_sim::model::estate::Estate;

use super::setting::{Setting, Value};

/// The status of tasks that a person does by hand, such as running SQL Server Setup or moving database files.
/// Holds the values of [`Setting::InstanceSetupOnNode`], [`Setting::DiskFilesMoved`],
/// [`Setting::SqlFilePathsUpdated`], [`Setting::ReplicaTaskDone`], [`Setting::GroupTaskDone`] and
/// [`Setting::CloudTaskDone`].
#[derive(Debug, Clone)]
pub(super) struct ManualTaskStatuses {
    /// The nodes that the cluster started with. SQL Server Setup is assumed to have run on these, but not on
    /// nodes that join later.
    initial_nodes: Arc<[String]>,
    /// The status that was last written for each manual task, by [`Setting::identity`].
    status_by_task: Arc<BTreeMap<Arc<str>, Arc<Value>>>,
}

impl ManualTaskStatuses {
    pub(super) fn new(estate: &Estate) -> ManualTaskStatuses {
        let first_nodes = estate.cluster.nodes.iter().map(|node| node.name.clone()).collect();
        ManualTaskStatuses { initial_nodes: first_nodes, status_by_task: Arc::default() }
    }

    pub(super) fn task_status(&self, setting: &Setting) -> Value {
        self.status_by_task.get(&*setting.identity()).map(Arc::as_ref).cloned().unwrap_or_else(|| {
            match setting {
                Setting::InstanceSetupOnNode { node, .. }
                    if self.initial_nodes.iter().any(|initial| same_name(initial, node)) =>
                {
                    Value::PRESENT
                }
                Setting::Repair(repair) => Value::around(repair)[0].clone(),
                _ => Value::None,
            }
        })
    }

    pub(super) fn set_task_status(&mut self, setting: &Setting, to: &Value) {
        Arc::make_mut(&mut self.status_by_task).insert(setting.identity().into(), Arc::new(to.clone()));
    }
}
