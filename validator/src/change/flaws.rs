//! Edits a description as the fix of a flaw would change the cluster.

use callboard_sim::model::flaw::{Flaw, FlawKind};
use serde_json::{Value as Json, json};

use super::object::{find_or_insert_table, set_listed, text_or_empty};
use super::{ClusterDescription, Key, Kind};
use crate::survey::same_name;

impl ClusterDescription {
    /// Returns a copy without a flaw of `resource` on `node`; `None` if its kind has no simulated fix, or has
    /// a [`super::Repair`].
    #[doc(hidden)]
    pub fn with_flaw_fixed(&self, resource: &str, node: &str, flaw: &Flaw) -> Option<ClusterDescription> {
        let mut next = self.clone();
        let subject = flaw.subject.as_str();
        let service = flaw.service.as_deref().unwrap_or(subject);
        match flaw.kind {
            FlawKind::ServiceMissing | FlawKind::ServiceDisabled => {
                next.service_table(node, service)[Key::StartType] = json!("Manual");
            }
            FlawKind::AgentDisabled => {
                let agent = next.service_table(node, subject);
                agent[Key::StartType] = json!("Automatic");
                agent[Key::Stopped] = Json::Null;
            }
            FlawKind::CertificateMissing | FlawKind::PrivateKeyMissing => {
                next.service_table(node, service)[Key::Certificate] = json!("present");
            }
            FlawKind::OlderVersion => {
                // The new build is not known, and without one the node has the version of the instance.
                next.service_table(node, service).as_object_mut()?.remove(Key::ServiceBuild.name());
            }
            FlawKind::AccountDeleted | FlawKind::NameCannotStart => {
                next.account_table(subject)[Key::AccountExists] = json!(true);
            }
            FlawKind::AccountDisabled => {
                set_listed(
                    &mut next.account_table(subject)[Key::UserAccountControl],
                    "ACCOUNTDISABLE",
                    false,
                );
            }
            FlawKind::AccountLockedOut => next.account_table(subject)[Key::LockedOut] = json!(false),
            FlawKind::AccountExpired => next.account_table(subject)[Key::AccountExpired] = json!(false),
            FlawKind::PasswordExpired => next.account_table(subject)[Key::PasswordExpired] = json!(false),
            FlawKind::SystemDiskStaysBehind
            | FlawKind::SystemDiskNotRequired
            | FlawKind::DataDiskStaysBehind => {
                next.set_value(subject, Key::OwnerGroup, json!(self.role_of(resource)));
                let mut dependencies = self.dependencies(resource);
                dependencies.retain(|alternatives| *alternatives != [subject]);
                dependencies.push(vec![subject.to_owned()]);
                next.set_value(resource, Key::DependsOn, json!(dependencies));
            }
            FlawKind::AdapterFailed => {
                set_listed(&mut next.table_mut(Kind::Network, subject)[Key::FailedAdapters], node, false);
            }
            FlawKind::EndpointCertificateExpired => {
                next.set_on_instance(subject, Key::EndpointCertificate, &json!("valid"));
            }
            _ => return None,
        }
        Some(next)
    }

    /// Returns whether a node was waiting for a restart.
    #[doc(hidden)]
    pub fn has_restart_pending(&self, node: &str) -> bool {
        Key::RestartPending.to_windows_number(self.value(node, Key::RestartPending)) == Some(1)
    }

    /// Sets a key for the replicas of all groups on an instance, which share its endpoint and its logins.
    pub(super) fn set_on_instance(&mut self, server: &str, key: Key, value: &Json) {
        for table in self.tables_on_instance(server) {
            table[key] = value.clone();
        }
    }

    pub(super) fn tables_on_instance(&mut self, server: &str) -> Vec<&mut Json> {
        let all = self.replicas_mut().iter_mut();
        all.filter(|table| same_name(text_or_empty(&table[Key::ReplicaServerName]), server)).collect()
    }

    pub(super) fn service_table(&mut self, node: &str, service: &str) -> &mut Json {
        find_or_insert_table(
            &mut self.table_mut(Kind::Node, node)[Key::Services],
            Key::InstalledService,
            service,
        )
    }

    fn account_table(&mut self, name: &str) -> &mut Json {
        let directory = &mut self.table_mut(Kind::Estate, "")[Key::Directory];
        find_or_insert_table(&mut directory[Key::Accounts], Key::AccountName, name)
    }
}
