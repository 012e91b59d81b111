//! Edits a description as a fix would change the cluster.

use callboard_check::finding::{Finding, Severity};
use callboard_check::survey::same_name;
use callboard_sim::impact::fix::{Fix, Repair, Suggestion, is_primary};
use callboard_sim::impact::shared_objects::Gaps;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, SynchronizationState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawKind, Holder};
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use serde_json::{Value as Json, json};

use super::object::{find_or_insert_table, set_listed, text_or_empty};
use super::{ClusterDescription, Key, Kind};

/// Returns the object, the key and the value of a fix that sets one property of the cluster.
pub fn property_set_by<'a>(estate: &'a Estate, fix: &Fix) -> Option<(&'a str, Key, i64)> {
    const RESTART_AND_FAIL_OVER: i64 = 2;
    const MEDIUM_PRIORITY: i64 = 2000;
    let role = |id: GroupId| estate.groups[id].name.as_str();
    Some(match *fix {
        Fix::FailoverThreshold(id, limit) => (role(id), Key::FailoverThreshold, limit.into()),
        Fix::AutoStart(id) => (role(id), Key::Priority, MEDIUM_PRIORITY),
        Fix::RestartAndFailOver(id) => {
            (estate.resources[id].name.as_str(), Key::RestartAction, RESTART_AND_FAIL_OVER)
        }
        Fix::Vote(id) => (estate.cluster.nodes[id].name.as_str(), Key::NodeWeight, 1),
        Fix::RelaxAntiAffinity => ("", Key::EnforcedAntiAffinity, 0),
        Fix::DynamicQuorum => ("", Key::DynamicQuorum, 1),
        _ => return None,
    })
}

impl ClusterDescription {
    /// Returns a copy with a fix; `None` if that cannot be simulated, or would overwrite a fact that was not read.
    /// `estate` is a model of the same cluster.
    #[doc(hidden)]
    pub fn with_fix(&self, estate: &Estate, fix: &Fix) -> Option<ClusterDescription> {
        let mut next = self.clone();
        next.apply_fix(estate, fix).then_some(next)
    }

    /// Like [`Self::with_fix`], and returns whether the fix was made. A series of fixes copies the replicas only once.
    #[doc(hidden)]
    pub fn apply_fix(&mut self, estate: &Estate, fix: &Fix) -> bool {
        let node = |id: &NodeId| estate.cluster.nodes[*id].name.as_str();
        let resource = |id: &ResourceId| estate.resources[*id].name.as_str();
        let set_replica = |to: &mut ClusterDescription, id: &ReplicaId, key: Key, value| {
            let replica = &estate.replicas[*id];
            to.set_replica_value(
                resource(&replica.availability_group),
                &replica.server_name,
                key.name(),
                value,
            );
        };
        let fixed = match fix {
            Fix::Suggestion(suggestion) => self.with_suggestions(|one| makes_suggestion(one, suggestion)),
            Fix::AllowOwner(id, owner) => {
                let mut owners = self.text_values(resource(id), Key::PossibleOwners);
                owners.push(node(owner).to_owned());
                self.with_value(resource(id), Key::PossibleOwners, json!(owners))
            }
            Fix::ResetOwners(id) => self.with_value(resource(id), Key::PossibleOwners, Json::Null),
            Fix::Synchronous(id) => {
                let mode = json!(AvailabilityMode::SynchronousCommit.name());
                set_replica(self, id, Key::AvailabilityMode, mode);
                // SYNCHRONIZING is normal under asynchronous commit, but would now mean a lag for good.
                for lagging in replicas_catching_up(estate, *id) {
                    set_replica(self, &lagging, Key::SynchronizationState, Json::Null);
                }
                return true;
            }
            Fix::Automatic(id) => {
                set_replica(self, id, Key::FailoverMode, json!(FailoverMode::Automatic.name()));
                return true;
            }
            Fix::RequiredSecondaries(id, count) => {
                self.with_value(resource(id), Key::RequiredSynchronizedSecondaries, json!(count))
            }
            Fix::StartType(id, service, start_type) => {
                self.with_service_value(node(id), service, Key::StartType, json!(start_type.name()))
            }
            Fix::Install(id, service) => {
                self.with_service_value(node(id), service, Key::StartType, json!("Manual"))
            }
            Fix::FailoverThreshold(..)
            | Fix::AutoStart(_)
            | Fix::RestartAndFailOver(_)
            | Fix::Vote(_)
            | Fix::RelaxAntiAffinity
            | Fix::DynamicQuorum => property_set_by(estate, fix)
                .and_then(|(object, key, value)| self.with_value(object, key, json!(value))),
            Fix::Supply(id) => {
                let group = resource(&estate.replicas[*id].availability_group);
                Some(self.with_supplied(group, &Gaps::of(estate, *id).harmless))
            }
            Fix::Replace(id) => {
                let group = resource(&estate.replicas[*id].availability_group);
                Some(self.with_supplied(group, &Gaps::of(estate, *id).shared))
            }
            Fix::BringOnline(id) => self
                .with_value(resource(id), Key::ResourceState, Json::Null)
                .and_then(|next| next.with_value(resource(id), Key::ResourcePersistentState, Json::Null)),
            Fix::RemoveFlaw(id, flaw) => self.without_flaw(resource(id), node(&flaw.node), flaw),
            Fix::Repair(Repair::GrantSystem { server, .. }) if !has_read_permissions(estate, server) => None,
            Fix::Repair(repair) => Some(self.with_fault_of(estate, repair, false)),
            Fix::SsisEntries(id) => self.with_ssis_entries(estate, *id),
            Fix::Provide(_) => None,
            Fix::NodeAndDiskMajority => self.with_value("", Key::QuorumType, json!("NodeAndDiskMajority")),
        };

        let Some(fixed) = fixed else { return false };
        *self = fixed;
        true
    }

    fn without_flaw(&self, resource: &str, node: &str, flaw: &Flaw) -> Option<ClusterDescription> {
        let mut next = self.clone();
        let subject = flaw.subject.as_str();
        let service = flaw.service.as_deref().unwrap_or(subject);
        match flaw.kind {
            FlawKind::ServiceMissing => {
                next.service_table(node, service)[Key::StartType] = json!("Manual");
            }
            FlawKind::AgentDisabled | FlawKind::AgentNotStarted => {
                let agent = next.service_table(node, subject);
                agent[Key::StartType] = json!("Automatic");
                agent[Key::Stopped] = Json::Null;
            }
            FlawKind::OlderVersion => {
                // The new build is not known, and without one the node has the version of the instance.
                next.service_table(node, service).as_object_mut()?.remove(Key::ServiceBuild.name());
            }
            // Its other flags stay.
            FlawKind::AccountDisabled => {
                set_listed(
                    &mut next.account_table(subject)[Key::UserAccountControl],
                    "ACCOUNTDISABLE",
                    false,
                );
            }
            FlawKind::SystemDiskStaysBehind
            | FlawKind::SystemDiskNotRequired
            | FlawKind::DataDiskStaysBehind
            | FlawKind::DataDiskNotRequired => {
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
            kind => {
                let (holder, key, value) = kind.sound_value()?;
                let table = match holder {
                    Holder::Account => next.account_table(subject),
                    Holder::Service => next.service_table(node, service),
                };
                table[key] = value.parse().unwrap_or_else(|_| json!(value));
            }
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

fn makes_suggestion(finding: &Finding, wanted: &Suggestion) -> bool {
    let causes = &finding.stated_causes;
    finding.code == wanted.code
        && finding.severity == if wanted.is_error { Severity::Error } else { Severity::Warning }
        && wanted.object.as_ref().is_none_or(|object| same_name(object, &finding.object))
        && (*causes == wanted.causes || causes.iter().any(|cause| wanted.causes.contains(cause)))
}

fn has_read_permissions(estate: &Estate, server: &str) -> bool {
    estate.replicas.iter().any(|one| one.missing_permissions.is_some() && same_name(&one.server_name, server))
}

/// Lists the SYNCHRONIZING replicas whose commits become synchronous with those of `changed`.
fn replicas_catching_up(estate: &Estate, changed: ReplicaId) -> impl Iterator<Item = ReplicaId> {
    estate.replicas.ids().filter(move |id| {
        let replica = &estate.replicas[*id];
        replica.synchronization_state == SynchronizationState::Synchronizing
            && replica.availability_group == estate.replicas[changed].availability_group
            && (*id == changed || replica.modes.is_synchronous() && is_primary(estate, changed))
    })
}
