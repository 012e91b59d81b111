//! Converts availability groups, with their replicas and listeners, to the simulator's model.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::{
    AvailabilityGroup, Listener, Replica, ReplicaInstance, SynchronizationState,
};
use callboard_sim::model::distributed::{Link, LinkState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{Id, ReplicaId};
use callboard_sim::model::replica_health::{
    EndpointFault, LoginFault, ReplicaCheck, ReplicaHealth, ReportedRole,
};
use callboard_sim::model::resource::SqlHealth;
use callboard_sim::model::server_object::{DirectClient, ServerObject};
use callboard_sim::model::stall::Backlog;
use callboard_sim::model::time::Millis;

use super::Lowering;
use crate::document::keys::{Key, ValueType};
use crate::document::replica::ReplicaDocument;
use crate::finding::Severity;
use crate::source::Located;
use crate::survey::ResourceType;
use crate::survey::replicas::{InstanceRef, ReplicaFacts, parse_sql_keyword};
use crate::survey::space;
use crate::syntax::field::Field;

impl Lowering<'_, '_> {
    /// Adds the availability groups to the simulator's model of the cluster, which must otherwise be
    /// complete.
    pub(super) fn add_availability_groups(&mut self, estate: &mut Estate) {
        self.report_unusable_sizes();

        let survey = self.survey;
        let mut groups: Vec<usize> = survey.resources_of_type(ResourceType::AvailabilityGroup).collect();
        groups.sort_by_key(|index| self.ids.resources[*index]);
        for index in survey.resources_of_type(ResourceType::NetworkName) {
            self.number_if_set(Key::ListenerPort, &survey.document.resource[index].value.port, u32::MAX);
        }
        for index in groups {
            estate.listeners.extend(self.lower_listeners(index));
            match survey.initial_primary(index) {
                Some(primary) => self.add_availability_group(estate, index, primary),
                None if self.has_explicit_possible_owners(index) => {}
                None => estate.availability_groups_with_unknown_owners.push(self.ids.resources[index]),
            }
        }
        stop_silent_instances(estate);
    }

    /// Reports a word that a key does not take. The model has no place for the value.
    fn check_keyword(&mut self, key: Key, field: &Field<String>) {
        if field.0.is_some()
            && let ValueType::NamedEnum(words) = key.row().value_type
        {
            parse_sql_keyword(self.reader, field, &Vec::from_iter(words.iter().map(|word| (word[0], ()))));
        }
    }

    fn has_explicit_possible_owners(&self, index: usize) -> bool {
        self.survey.document.resource[index]
            .value
            .possible_owners
            .value()
            .is_some_and(|owners| !owners.is_empty())
    }

    fn add_availability_group(&mut self, estate: &mut Estate, index: usize, primary: &ReplicaFacts) {
        let (survey, resource) = (self.survey, self.ids.resources[index]);
        let before = survey
            .replicas_of(index)
            .take_while(|replica| replica.document_index != primary.document_index)
            .count();
        let replicas: Vec<ReplicaId> = (estate.replicas.len()..)
            .take(survey.replicas_of(index).count())
            .map(ReplicaId::from_index)
            .collect();
        let primary = replicas[before];
        for replica in survey.replicas_of(index) {
            estate.replicas.push(self.lower_replica(replica, &replicas));
        }
        let mut group = self.lower_availability_group(index, replicas, primary);
        group.initial_possible_owners =
            self.has_explicit_possible_owners(index).then_some(estate.resources[resource].possible_owners);
        let stated = group.initial_possible_owners.unwrap_or_default();
        estate.resources[resource].possible_owners =
            group.replicas.iter().fold(stated, |nodes, replica| nodes.union(estate.replica_nodes(*replica)));
        let document = &survey.document.resource[index].value;
        estate.resources[resource].primary_replica_health_check = Some(SqlHealth {
            health_check_timeout: self
                .duration_if_set(Key::HealthCheckTimeout, &document.health_check_timeout)
                .unwrap_or(Millis(30_000)),
            failure_condition_level: self.u8_or_default_with_min(
                Key::FailureConditionLevel,
                &document.failure_condition_level,
                1,
            ),
            components: self.lower_diagnostics_errors(document),
        });
        if survey.resources[index].group.is_some_and(|group| survey.groups[group].owner.is_none()) {
            estate.groups[estate.resources[resource].group].owner_node =
                match estate.replicas[primary].instance {
                    ReplicaInstance::StandAlone(service) => estate.services[service].node,
                    ReplicaInstance::Clustered(sql) => estate.groups[estate.resources[sql].group].owner_node,
                };
        }
        estate.availability_groups.push(group);
    }

    fn lower_availability_group(
        &mut self,
        index: usize,
        replicas: Vec<ReplicaId>,
        primary: ReplicaId,
    ) -> AvailabilityGroup {
        let survey = self.survey;
        let document = &survey.document.resource[index].value;
        let databases = document.databases.value().map(|names| {
            let mut names: Vec<String> = names.iter().map(|name| name.value.clone()).collect();
            names.sort_by_cached_key(|name| name.to_lowercase());
            names.dedup();
            names
        });
        self.check_keyword(Key::BackupPreference, &document.automated_backup_preference);
        self.check_keyword(Key::DtcSupport, &document.dtc_support);
        let server_objects = survey.server_objects_of(index).map(|object| ServerObject {
            kind: object.kind,
            name: object.name.value.clone(),
            is_needed: object.is_needed,
            is_need_unknown: object.is_need_unknown,
            differences: object
                .differences
                .iter()
                .map(|(on, difference)| (replicas[*on], *difference))
                .collect(),
        });
        let direct_clients = survey.direct_clients_of(index).map(|client| DirectClient {
            host: client.host.value.clone(),
            connects_to: replicas[client.connects_to],
        });
        AvailabilityGroup {
            resource: self.ids.resources[index],
            backup_preference: survey.backup_preference(index),
            is_contained: survey.is_contained(index),
            lacks_listener: survey.lacks_listener(index),
            server_objects: server_objects.collect(),
            direct_clients: direct_clients.collect(),
            stopped_instances: (survey.replicas_of(index).zip(&replicas))
                .filter(|(replica, _)| survey.is_instance_stopped(replica.instance))
                .map(|(_, id)| *id)
                .collect(),
            replicas,
            initial_primary: primary,
            db_failover: self.is_flag_key_enabled(Key::DbFailover, &document.db_failover),
            required_synchronized_secondaries: self.u8_or_default(
                Key::RequiredSynchronizedSecondaries,
                &document.required_synchronized_secondaries_to_commit,
            ),
            databases,
            initial_possible_owners: None,
            replicated_databases: names(&document.replicated_databases),
            links: self.lower_links(index),
            logs: survey.flaws().space.logs.get(&index).cloned().unwrap_or_default(),
        }
    }

    /// A side that is in several lists has the worst of their states.
    fn lower_links(&mut self, group: usize) -> Vec<Link> {
        let document = &self.survey.document.resource[group].value;
        let backlog = Backlog {
            send_queue: document.link_send_queue.value().copied(),
            redo_time: self.duration_if_set(Key::LinkRedoTime, &document.link_redo_time),
            ..Backlog::default()
        };
        let lagging =
            BTreeSet::from_iter(document.lagging_links.iter().map(|name| name.value.to_lowercase()));
        let mut links = Vec::new();
        for (state, partners) in [
            (LinkState::Disconnected, &document.disconnected_links),
            (LinkState::Unhealthy, &document.unhealthy_links),
            (LinkState::Unread, &document.unread_links),
            (LinkState::Healthy, &document.healthy_links),
            (LinkState::Healthy, &document.lagging_links),
        ] {
            links.extend(partners.iter().map(|name| Link {
                distributed_group: None,
                partner: name.value.clone(),
                state,
                backlog: lagging.contains(&name.value.to_lowercase()).then_some(backlog),
            }));
        }
        links.sort_by_cached_key(|link| (link.partner.to_lowercase(), link.state));
        links.dedup_by_key(|link| link.partner.to_lowercase());
        // Of several distributed groups, the estate names only one.
        if let [only] = &mut links[..] {
            only.distributed_group = document.distributed_group.value().cloned();
        }
        links
    }

    /// Returns the listeners of an availability group: the network names that it depends on.
    fn lower_listeners(&self, group: usize) -> Vec<Listener> {
        let survey = self.survey;
        let providers =
            survey.resources[group].depends_on.providers().filter_map(|provider| provider.resource);
        let names =
            providers.filter(|provider| survey.resources[*provider].kind == ResourceType::NetworkName);
        let listener = |index: usize| {
            let document = &survey.document.resource[index].value;
            Listener {
                resource: self.ids.resources[index],
                availability_group: self.ids.resources[group],
                register_all_providers_ip: self.flag_or_default(&document.register_all_providers_ip, true),
                host_record_ttl: Millis::seconds(
                    document.host_record_ttl.value().map_or(1200, |ttl| u64::from(*ttl)),
                ),
            }
        };
        let mut listeners: Vec<Listener> = names.map(listener).collect();
        listeners.sort_by_key(|listener| listener.resource);
        listeners.dedup();
        listeners
    }

    /// `ids` are those of the replicas of its group.
    fn lower_replica(&mut self, facts: &ReplicaFacts, ids: &[ReplicaId]) -> Replica {
        let document = &self.survey.document.replica[facts.document_index].value;
        let session_timeout = self.duration_or_default(Key::SessionTimeout, &document.session_timeout);
        self.check_keyword(Key::SeedingMode, &document.seeding_mode);
        self.number_if_set(Key::BackupPriority, &document.backup_priority, u32::MAX);
        Replica {
            availability_group: self.ids.resources[facts.availability_group],
            server_name: facts.name.value.clone(),
            instance: match facts.instance {
                InstanceRef::StandAlone(node, service) => {
                    ReplicaInstance::StandAlone(self.ids.services[node][service])
                }
                InstanceRef::Clustered(sql) => ReplicaInstance::Clustered(self.ids.resources[sql]),
            },
            modes: facts.availability_and_failover_modes,
            session_timeout,
            synchronization_state: facts.synchronization_state,
            synchronization_state_is_unknown: facts.is_sync_state_unknown,
            missing_databases: names(&document.missing_databases),
            catch_up_time: self.duration_if_set(Key::CatchUpTime, &document.catch_up_time),
            estimated_data_loss: self.duration_if_set(Key::EstimatedDataLoss, &document.estimated_data_loss),
            account: facts.service_account.as_ref().map(|account| account.value.clone()),
            listener_account: self.survey.listener_account(facts),
            missing_permissions: facts.missing_permissions.clone(),
            release: facts.release,
            compared: facts.compared.clone(),
            backup_priority: self.survey.backup_priority(facts),
            secondary_connections: facts.secondary_connections,
            primary_connections: facts.primary_connections,
            routing_list: (facts.routing_list.iter())
                .map(|balanced| balanced.iter().map(|position| ids[*position]).collect())
                .collect(),
            redo_time: self.duration_if_set(Key::RedoTime, &document.redo_time),
            has_backup_job: document.log_backup_jobs.value().is_some_and(|jobs| !jobs.is_empty()),
            has_trace_flag_1448: self.is_flag_key_enabled(Key::TraceFlag1448, &document.trace_flag_1448),
            product_version: document.product_version.text().map(str::to_owned),
            log_backups: document.log_backups.value().map(|databases| names(databases)),
            suspended_databases: names(&document.suspended_databases),
            readers: names(&document.readers),
            read_at: document.read_at.text().map(str::to_owned),
            health: self.lower_replica_health(facts, document),
        }
    }

    fn report_unusable_sizes(&mut self) {
        let document = &self.survey.document;
        let mut faults = Vec::new();
        for group in document.resource.iter().filter(|one| !one.value.log_file.is_empty()) {
            space::read_logs(&group.value, &mut faults);
        }
        for replica in &document.replica {
            space::check_disks(&replica.value, &mut faults);
        }

        for (place, message) in faults {
            self.reader.report("SYN003", "log space", place, message).severity(Severity::Warning).help(
                "correct the entry: sizes are in MB, and each volume of a replica has its own `file-set`",
            );
        }
    }

    fn lower_replica_health(&mut self, facts: &ReplicaFacts, document: &ReplicaDocument) -> ReplicaHealth {
        self.check_keyword(Key::EndpointCertificate, &document.endpoint_certificate);
        let checked = document.checked.iter().map(|word| Field::of(word.clone()));
        let moving_states = [SynchronizationState::Synchronized, SynchronizationState::Synchronizing]
            .map(|state| (state.name(), state));
        ReplicaHealth {
            checked: checked
                .filter_map(|word| parse_sql_keyword(self.reader, &word, ReplicaCheck::NAMED))
                .collect(),
            unusable_databases: document
                .unusable_databases()
                .map(|(name, state)| (name.value.clone(), state))
                .collect(),
            other_databases: names(&document.other_databases),
            system_login: parse_sql_keyword(self.reader, &document.system_login, LoginFault::NAMED),
            is_endpoint_stopped: self.is_flag_key_enabled(Key::EndpointStopped, &document.endpoint_stopped),
            suspend_reason: document.suspend_reason.text().map(str::to_owned),
            connect_error: document.connect_error.text().map(str::to_owned),
            send_queue: document.send_queue.value().copied(),
            log_reuse_waits: names(&document.log_reuse_waits),
            held_logs: names(&document.held_logs),
            disk_space: space::disks_of(document),
            reported_role: parse_sql_keyword(self.reader, &document.reported_role, ReportedRole::NAMED),
            endpoint_fault: parse_sql_keyword(self.reader, &document.endpoint_fault, EndpointFault::NAMED),
            is_instance_stopped: self.survey.is_instance_stopped(facts.instance),
            suspect_states: names(&document.suspect_states),
            redo_lag: self.duration_if_set(Key::RedoLag, &document.redo_lag),
            stalled_databases: names(&document.stalled_databases),
            moving_state: parse_sql_keyword(self.reader, &document.moving_state, &moving_states),
            moving_lag: self.duration_if_set(Key::MovingLag, &document.moving_lag),
            lacks_disabled_jobs: names(&document.lacks_disabled_jobs),
        }
    }
}

fn names(list: &[Located<String>]) -> Vec<String> {
    list.iter().map(|name| name.value.clone()).collect()
}

/// While a group is down and one replica is RESOLVING, every other that runs would be RESOLVING too. So an instance
/// that has not said so counts as stopped, unless it has answered for another group or is its primary.
fn stop_silent_instances(estate: &mut Estate) {
    let has_answered = |id: &ReplicaId| estate.replicas[*id].health.reported_role.is_some();
    let is_online = |group: &AvailabilityGroup| estate.resources[group.resource].starts_online;
    let running: Vec<ReplicaInstance> = (estate.availability_groups.iter())
        .flat_map(|group| {
            let replicas = group.replicas.iter();
            replicas.filter(|id| has_answered(id) || is_online(group) && **id == group.initial_primary)
        })
        .map(|id| estate.replicas[*id].instance)
        .collect();
    let is_silent = |id: &ReplicaId| {
        estate.stand_alone_instance(*id).is_some_and(|(node, _)| estate.cluster.nodes[node].starts_up)
            && !running.contains(&estate.replicas[*id].instance)
    };

    let down = estate
        .availability_groups
        .iter()
        .filter(|group| !is_online(group) && group.replicas.iter().any(has_answered));
    let silent = BTreeSet::from_iter(down.flat_map(|group| group.replicas.iter().copied()).filter(is_silent));
    for group in &mut estate.availability_groups {
        let new = Vec::from_iter(
            group.replicas.iter().filter(|id| silent.contains(id) && !group.stopped_instances.contains(id)),
        );
        group.stopped_instances.extend(new);
    }
}
