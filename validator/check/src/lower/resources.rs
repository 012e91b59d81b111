//! Converts cluster resources, with their restart policies and timings, to the simulator's model.

use std::collections::BTreeSet;

use callboard_sim::model::assumptions::{Assumption, Assumptions};
use callboard_sim::model::dependency::{DependencyExpression, DependencyPart};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::CheckedNodes;
use callboard_sim::model::ids::*;
use callboard_sim::model::resource::{
    ConfigurationDefect, MaintenanceMode, Resource, ResourceKind, RestartAction,
};
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::version::WindowsVersion;

use super::{Lowering, indexes_in_id_order};
use crate::document::estate::ResourceDocument;
use crate::document::keys::{Key, NOT_SET_SENTINEL};
use crate::document::values::Quantity;
use crate::document::values::TimeDistribution;
use crate::finding::Severity;
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, same_name};
use crate::syntax::field::{Entries, Field};
use crate::words::names::folded;
use crate::words::resource_types::ResourceTypeInfo;

/// The special duration that means "never" or "use the value of the resource type".
pub(super) const INFINITE_DURATION: Quantity = Quantity::Number(NOT_SET_SENTINEL as u64);

const RESTART_ACTIONS: [RestartAction; 3] =
    [RestartAction::DontRestart, RestartAction::RestartNoNotify, RestartAction::RestartNotify];

impl Lowering<'_, '_> {
    pub(super) fn lower_resources(&mut self, assumptions: &Assumptions) -> IdVec<ResourceId, Resource> {
        self.check_resource_type_names();
        self.check_timings_of_unused_types();
        let order = indexes_in_id_order(&self.ids.resources);
        let mut resources: IdVec<ResourceId, Resource> =
            order.into_iter().map(|index| self.lower_resource(index, assumptions)).collect();
        self.add_identifier_problems(&mut resources);
        for dependent in resources.ids() {
            let providers: Vec<ResourceId> = resources[dependent].depends_on.providers().collect();
            for provider in providers {
                if !resources[provider].dependents.contains(&dependent) {
                    resources[provider].dependents.push(dependent);
                }
            }
        }
        resources
    }

    pub(super) fn mark_standby_addresses_persistent(&self, estate: &mut Estate) {
        for (document, id) in self.survey.document.resource.iter().zip(&self.ids.resources) {
            if document.value.persistent_state.value().is_none() && estate.is_standby_address(*id) {
                estate.resources[*id].persistent_state = true;
            }
        }
    }

    fn lower_resource(&mut self, index: usize, assumptions: &Assumptions) -> Resource {
        let survey = self.survey;
        let document = &survey.document.resource[index].value;
        let (facts, of_type) = (&survey.resources[index], survey.type_info(index));
        let kind = self.lower_resource_kind(index, document);
        let (restart_action, restart_action_is_assumed) =
            self.lower_restart_action(facts.kind, document, assumptions);
        let intervals = self.lower_health_check_intervals(of_type.reports_at_once, document);
        // Only availability groups with replicas use this key, but its range is checked for every resource.
        self.u8_or_default(
            Key::RequiredSynchronizedSecondaries,
            &document.required_synchronized_secondaries_to_commit,
        );
        let timings = &survey.document.timings;
        let online_time = self.resource_or_type_timing(&document.online_time, &timings.online, document);
        let offline_time = self.resource_or_type_timing(&document.offline_time, &timings.offline, document);
        let states = [("Online", (true, false)), ("Offline", (false, false)), ("Failed", (false, true))];
        let (starts_online, starts_failed) = self.keyword_or_default(&document.state, &states, (true, false));
        Resource {
            name: facts.name.value.clone(),
            kind,
            type_name: document.kind.text().unwrap_or("").to_owned(),
            group: self.ids.groups[facts.group.expect("SYN005 and SYN006 reject resources without a group")],
            possible_owners: facts.owners.iter().map(|node| self.ids.nodes[*node]).collect(),
            depends_on: self.lower_dependencies(index),
            dependents: Vec::new(),
            restart_action,
            restart_threshold: self.number_or_default(Key::RestartThreshold, &document.restart_threshold),
            restart_period: self
                .duration_if_set(Key::RestartPeriod, &document.restart_period)
                .unwrap_or(survey.windows.unwrap_or(WindowsVersion::Ws2019).restart_period()),
            restart_delay: self.duration_or_default(Key::RestartDelay, &document.restart_delay),
            retry_period_on_failure: Some(
                self.duration_if_set(Key::RetryPeriodOnFailure, &document.retry_period_on_failure)
                    .unwrap_or(survey.windows.unwrap_or(WindowsVersion::Ws2019).retry_period_on_failure()),
            )
            .filter(|period| period.0 != u64::from(NOT_SET_SENTINEL)),
            pending_timeout: self.duration_or_default(Key::PendingTimeout, &document.pending_timeout),
            deadlock_timeout: intervals.deadlock_timeout,
            reports_progress_every: self
                .duration_if_set(Key::ReportsProgressEvery, &document.reports_progress_every),
            looks_alive_poll_interval: intervals.looks_alive,
            is_alive_poll_interval: intervals.is_alive,
            separate_monitor: self.is_flag_key_enabled(Key::SeparateMonitor, &document.separate_monitor),
            maintenance_mode: self.lower_maintenance_mode(document),
            locked: self.is_flag_key_enabled(Key::Locked, &document.locked),
            vetoes_moves: self.is_flag_key_enabled(Key::VetoesMoves, &document.vetoes_moves),
            embedded_failure_action: self
                .u8_or_default(Key::EmbeddedFailureAction, &document.embedded_failure_action),
            load: survey.load_of(index),
            times_are_assumed: online_time.is_none() || offline_time.is_none(),
            online_time: online_time.unwrap_or_else(|| default_online_time(of_type, survey.windows)),
            offline_time: offline_time.unwrap_or(Timing::Fixed(of_type.offline_time)),
            starts_online,
            starts_failed,
            is_leftover: survey.is_leftover_ssis(index),
            configuration_defect: self.missing_dependency_defect(index),
            shared_identifiers: Vec::new(),
            persistent_state: self
                .flag_or_default(&document.persistent_state, starts_online || starts_failed),
            checkpoints: Vec::new(),
            lease_timeout: (facts.kind == ResourceType::AvailabilityGroup)
                .then(|| self.duration_or_default(Key::LeaseTimeout, &document.lease_timeout)),
            restart_action_is_assumed,
            primary_replica_health_check: None,
            probe_port: document.probe_port.value().copied().unwrap_or_default(),
            unreachable_on: NodeSet::EMPTY,
            flaws: Vec::new(),
            checked_on: CheckedNodes::default(),
            nodes_in_other_subnets: self.nodes_in_other_subnets(index),
            is_transaction_coordinator: facts.kind == ResourceType::DistributedTransactionCoordinator,
        }
    }

    /// Returns the configuration defect of a resource that lacks a dependency required by its type (rule
    /// CLU016). `None` also if its dependencies or their types were not read from the real cluster.
    fn missing_dependency_defect(&self, index: usize) -> Option<ConfigurationDefect> {
        let survey = self.survey;
        let kind = survey.missing_dependency_types(index).next()?;
        let mut providers =
            survey.resources[index].depends_on.providers().filter_map(|provider| provider.resource);
        let is_unread = survey.is_unknown(EstateTableRef::Resource(index), "depends-on")
            || providers.any(|provider| survey.is_unknown(EstateTableRef::Resource(provider), "type"));
        (!is_unread).then_some(ConfigurationDefect::MissingDependency(kind))
    }

    fn lower_dependencies(&self, index: usize) -> DependencyExpression {
        let facts = &self.survey.resources[index].depends_on;
        let provider = |provider: &crate::survey::dependencies::DependencyRef| {
            self.ids.resources[provider.resource.expect("CLU001 rejects unknown providers")]
        };
        let mut parts: Vec<DependencyPart> = facts
            .parts
            .iter()
            .map(|part| {
                let mut any_of: Vec<ResourceId> = part.iter().map(provider).collect();
                any_of.sort();
                any_of.dedup();
                DependencyPart { any_of }
            })
            .collect();
        parts.sort_by(|a, b| a.any_of.cmp(&b.any_of));
        parts.dedup();
        DependencyExpression { parts }
    }

    fn nodes_in_other_subnets(&self, resource: usize) -> NodeSet {
        let survey = self.survey;
        if survey.resources[resource].kind != ResourceType::IpAddress {
            return NodeSet::EMPTY;
        }
        let nodes =
            (0..survey.nodes.len()).filter(|node| survey.subnet_without_address(resource, *node).is_some());
        nodes.map(|node| self.ids.nodes[node]).collect()
    }

    /// Returns the network of an IP Address resource: the stated one, or the only client network.
    fn resolve_address_network(&mut self, document: &ResourceDocument) -> Option<NetworkId> {
        if let Some(written) = document.network.located() {
            let known = self.survey.network(written.value);
            if known.is_none() {
                let names = self.survey.networks.iter().map(|network| network.name.value.as_str());
                crate::reader::names::report_unknown_name(self.reader, "network", written, names);
            }
            return known.map(|network| self.ids.networks[network]);
        }
        let mut networks = (0..self.survey.networks.len()).filter(|one| self.survey.is_client_network(*one));
        let first = networks.next()?;
        networks.next().is_none().then(|| self.ids.networks[first])
    }

    fn lower_resource_kind(&mut self, index: usize, document: &ResourceDocument) -> ResourceKind {
        match self.survey.resources[index].kind {
            ResourceType::PhysicalDisk => ResourceKind::PhysicalDisk,
            ResourceType::IpAddress => {
                ResourceKind::IpAddress { network: self.resolve_address_network(document) }
            }
            ResourceType::NetworkName => {
                ResourceKind::NetworkName { dns_name: self.survey.dns_name(index).unwrap_or_default() }
            }
            ResourceType::SqlServer => {
                let servers = self.survey.sql_servers();
                let server = servers.binary_search_by_key(&index, |(sql, ..)| *sql);
                let (_, name, instance) = &servers[server.expect("it is a SQL Server resource")];
                ResourceKind::SqlServer {
                    virtual_server_name: name.clone(),
                    identity: self.sql_service_identity(index, name, instance),
                    instance_name: instance.clone(),
                    health: self.lower_sql_health(document),
                    tcp_port: document.tcp_port.value().copied(),
                    is_name_stated: document.virtual_server_name.value().is_some(),
                }
            }
            ResourceType::SqlServerAgent => ResourceKind::SqlServerAgent,
            ResourceType::AvailabilityGroup => ResourceKind::AvailabilityGroup,
            // Without the service name, it is not possible to check where the service is installed.
            ResourceType::GenericService
                if self.survey.is_unknown(EstateTableRef::Resource(index), "service-name") =>
            {
                ResourceKind::Other
            }
            ResourceType::GenericService => {
                let service_name = document.service_name.text().unwrap_or("").to_owned();
                let mut installed: IdVec<NodeId, Option<ServiceId>> =
                    self.survey.nodes.iter().map(|_| None).collect();
                for (node, service) in self.survey.installations_of(&service_name) {
                    installed[self.ids.nodes[*node]] = Some(self.ids.services[*node][*service]);
                }
                ResourceKind::GenericService {
                    installed,
                    network_name: self
                        .survey
                        .service_network_name(index)
                        .map(|name| self.ids.resources[name]),
                    service_name,
                }
            }
            _ => ResourceKind::Other,
        }
    }

    fn lower_restart_action(
        &mut self,
        kind: ResourceType,
        document: &ResourceDocument,
        assumptions: &Assumptions,
    ) -> (RestartAction, bool) {
        if document.restart_action.0.is_some() {
            return (
                self.variant_or_default(Key::RestartAction, &document.restart_action, &RESTART_ACTIONS),
                false,
            );
        }
        if kind != ResourceType::SqlServerAgent {
            return (RestartAction::RestartNotify, false);
        }
        let assumed = Key::RestartAction
            .row()
            .value_type
            .to_windows_number(&assumptions.text(Assumption::SqlAgentRestartAction));
        (
            RESTART_ACTIONS
                .into_iter()
                .find(|action| Some(*action as i64) == assumed)
                .unwrap_or(RestartAction::RestartNotify),
            true,
        )
    }

    fn lower_maintenance_mode(&mut self, document: &ResourceDocument) -> MaintenanceMode {
        match self.u8_or_default(Key::MaintenanceMode, &document.maintenance_mode) {
            0 => MaintenanceMode::Off,
            1 => MaintenanceMode::HealthIgnored,
            2 => MaintenanceMode::OfflineInside,
            _ => MaintenanceMode::Released,
        }
    }

    /// Returns the start or stop time stated on the resource, or else the one stated for its type.
    fn resource_or_type_timing(
        &mut self,
        own: &Field<TimeDistribution>,
        by_type: &Entries<TimeDistribution>,
        document: &ResourceDocument,
    ) -> Option<Timing> {
        self.parse_timing(own.located()).or_else(|| self.resource_type_timing(by_type, document))
    }

    fn resource_type_timing(
        &mut self,
        timings: &Entries<TimeDistribution>,
        document: &ResourceDocument,
    ) -> Option<Timing> {
        let wanted = document.kind.text()?;
        let (_, timing) = timings.0.iter().find(|(kind, _)| same_name(&kind.value, wanted))?;
        self.parse_timing(Some(timing.as_ref()))
    }

    /// Validates the start and stop times that `[timings]` gives for resource types that no resource has.
    /// Errors in them do not affect a simulation, so they are warnings.
    fn check_timings_of_unused_types(&mut self) {
        let document = &self.survey.document;
        let used: BTreeSet<String> =
            document.resource.iter().filter_map(|resource| resource.value.kind.text()).map(folded).collect();
        for (kind, timing) in document.timings.online.0.iter().chain(&document.timings.offline.0) {
            if !used.contains(&folded(&kind.value)) {
                self.parse_timing_with_severity(timing.as_ref(), Severity::Warning);
            }
        }
    }
}

/// Takes the nodes with another release than its owner node off the possible owners of each failover cluster
/// instance, as Setup does during an upgrade.
pub(super) fn keep_instances_on_their_release(estate: &mut Estate) {
    for id in estate.resources.ids() {
        let resource = &estate.resources[id];
        if matches!(resource.kind, ResourceKind::SqlServer { .. }) {
            let release = estate.sql_release_on(estate.groups[resource.group].owner_node);
            let fits = |node: &NodeId| {
                release.zip(estate.sql_release_on(*node)).is_none_or(|(one, other)| one == other)
            };
            estate.resources[id].possible_owners = resource.possible_owners.iter().filter(fits).collect();
        }
    }
}

/// Returns the assumed time that a resource of this type needs to come online.
fn default_online_time(of_type: &ResourceTypeInfo, windows: Option<WindowsVersion>) -> Timing {
    Timing::Fixed(match of_type.kind {
        // Measured on this release only (`observed:O-023`).
        ResourceType::GenericApplication if windows >= Some(WindowsVersion::Ws2025) => Millis(200),
        _ => of_type.online_time,
    })
}
