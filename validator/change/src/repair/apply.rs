//! Makes a repair in a description or in a running cluster, or takes it back.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::scenario::Action;
use serde_json::{Value as Json, json};

use super::{Repair, SUSPENDED_BY_USER};
use crate::object::{list_items, set_listed, text_or_empty};
use crate::server_objects::LoginSwitch;
use crate::{ClusterDescription, Key, LiveCluster, Refusal, Setting, Value};

impl ClusterDescription {
    /// `estate` is a model with the same replicas and primaries.
    pub(crate) fn with_fault_of(
        &self,
        estate: &Estate,
        repair: &Repair,
        is_faulty: bool,
    ) -> ClusterDescription {
        let mut next = self.clone();
        let flag = json!(is_faulty.then_some(true));
        match repair {
            Repair::CreateFolder { node, service, path } => {
                set_listed(&mut next.service_table(node, service)[Key::MissingFolders], path, is_faulty);
            }
            // No export reads the rights in a tempdb folder.
            Repair::GrantFolder { .. } => {}
            Repair::StartService { node, service } => next.service_table(node, service)[Key::Stopped] = flag,
            Repair::EnableLogin { server, login } => {
                next.switch_logins([&LoginSwitch {
                    server: server.clone(),
                    login: login.clone(),
                    is_disabled: is_faulty,
                }]);
            }
            Repair::GrantSystem { server, missing, login } => {
                let granted =
                    SystemPermission::NAMED.iter().filter(|(_, one)| !(is_faulty && missing.contains(one)));
                next.set_on_instance(
                    server,
                    Key::GrantedToSystem,
                    &granted.map(|(name, _)| json!(name)).collect(),
                );
                let fault = LoginFault::NAMED.iter().find(|(_, one)| is_faulty && Some(*one) == *login);
                next.set_on_instance(server, Key::SystemLogin, &json!(fault.map(|(name, _)| name)));
            }
            Repair::GrantConnect { server, partners, .. } => {
                for table in next.tables_on_instance(server) {
                    let group = text_or_empty(&table[Key::ReplicaGroup]).to_owned();
                    for partner in partners.iter().filter(|one| !self.replica_table(&group, one).is_null()) {
                        set_listed(&mut table[Key::LacksConnect], partner, is_faulty);
                    }
                }
            }
            Repair::StartEndpoint { server } => next.set_on_instance(server, Key::EndpointStopped, &flag),
            Repair::ResumeDatabases { group, server, databases } => {
                next.set_suspended(group, server, databases, is_faulty);
            }
            Repair::ResumeNode { node } => {
                next.set_value(node, Key::NodeState, json!(if is_faulty { "Paused" } else { "Up" }));
            }
        }
        next.update_sessions(estate, self);
        next
    }

    fn set_suspended(&mut self, group: &str, server: &str, databases: &[String], is_suspended: bool) {
        let mut suspended = self.replica_table(group, server)[Key::SuspendedDatabases].clone();
        databases.iter().for_each(|name| set_listed(&mut suspended, name, is_suspended));
        if is_suspended || list_items(&suspended).is_empty() {
            let reason = if is_suspended { json!(SUSPENDED_BY_USER) } else { Json::Null };
            self.set_replica_value(group, server, Key::SuspendReason.name(), reason);
        }
        self.set_replica_value(group, server, Key::SuspendedDatabases.name(), suspended);
    }
}

impl LiveCluster {
    /// Makes a repair, or takes it back. Either may be repeated.
    #[doc(hidden)]
    pub fn set_repaired(&mut self, repair: &Repair, is_repaired: bool) -> Result<(), Refusal> {
        if let Repair::ResumeNode { node } = repair {
            return self.set_paused(node, !is_repaired);
        }
        if !repair.is_in_sql_server() {
            self.require_powered_on(repair.place())?;
        }
        if self.deferred_logins.defer_repair(repair, is_repaired) {
            return Ok(());
        }
        let before = self.snapshot();
        let estate = self.estate();
        let next = before.with_fault_of(estate, repair, !is_repaired);
        let states = estate.replicas.ids().map(|id| (id, next.gets_no_data(estate, id)));
        let changed =
            Vec::from_iter(states.filter(|(id, is_stalled)| before.gets_no_data(estate, *id) != *is_stalled));
        self.commit_description(next)?;
        for (id, is_stalled) in changed {
            let availability_group = self.estate().replicas[id].availability_group;
            let view = self.availability_group(&self.estate().resources[availability_group].name);
            let node = view.map(|view| view.replica_node(id));
            if is_stalled {
                self.simulate(|simulation| simulation.suspend_replica(id));
            } else if let Some(node) = node {
                self.start_action(&Action::ResumeReplica { availability_group, node })?;
            }
        }
        Ok(())
    }

    /// Pauses without a drain, because a paused node can have had roles.
    fn set_paused(&mut self, name: &str, is_paused: bool) -> Result<(), Refusal> {
        let node = self.require_powered_on(name)?;
        let is_up = self.read(&Setting::Node(name.to_owned())) == Value::UP;
        match (is_up, is_paused) {
            (true, true) => self.start_action(&Action::Pause(node)),
            (false, false) => self.set_node_state(name, &Value::UP),
            (true, false) | (false, true) => Ok(()),
        }
    }
}
