//! Converts ("lowers") a name-resolved estate ([`Survey`]) to the simulator's model: assigns ids, fills in
//! defaults and checks ranges. Nodes are sorted by NodeID and other objects by name, so that their order in
//! the file has no effect.

mod call_facts;
mod call_limits;
mod called_services;
mod calls;
pub(crate) mod choices;
mod clients;
mod cloud;
mod cluster;
mod configuration;
mod database_disks;
mod directory;
mod expectations;
mod expected_log;
mod expected_replicas;
mod flaws;
mod group_sets;
mod groups;
mod health;
mod identifiers;
mod import_warnings;
mod intended;
pub mod lesson;
mod promises;
mod rates;
mod registry;
mod replicas;
mod resources;
mod rows;
pub(crate) mod scenario;
pub(crate) mod sequence;
pub(crate) mod settings;
mod storage;
mod transfer;
mod unknown;
mod values;

pub use self::directory::PROTECTED_USERS_GROUP;
use callboard_sim::model::call::CallGraph;
use callboard_sim::model::estate::{Estate, in_priority_order, virtual_machines};
use callboard_sim::model::ids::*;
use callboard_sim::model::rates::Rates;
use callboard_sim::model::service::instance_of_engine_service;
use callboard_sim::model::service::{Service, ServiceKind, StartType};
use callboard_sim::model::version::ssis_versions_of_service;

use crate::document::estate::ResourceDocument;
use crate::document::keys::Key;
use crate::finding::Severity;
use crate::reader::Reader;
use crate::source::Located;
use crate::survey::Survey;
use crate::survey::script::{Script, Step};
use storage::InternedStorage;

/// The ids that nodes, roles, resources and other objects have in the simulator's model, by their position in
/// the estate file.
pub(crate) struct ModelIds {
    nodes: Vec<NodeId>,
    networks: Vec<NetworkId>,
    groups: Vec<GroupId>,
    resources: Vec<ResourceId>,
    clients: Vec<ClientId>,
    services: Vec<Vec<ServiceId>>,
}

/// Gives consecutive model ids to `count` objects, sorted by `key`. Returns the ids by the objects' positions
/// in the estate file.
fn assign_ids_by_sort_key<I: Id, K: Ord>(count: usize, key: impl Fn(usize) -> K) -> Vec<I> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_cached_key(|index| key(*index));
    assign_ids_in_order(&order)
}

/// Gives consecutive model ids to objects in the sequence `order`, which holds their positions in the estate
/// file. Returns the ids by position.
fn assign_ids_in_order<I: Id>(order: &[usize]) -> Vec<I> {
    let mut ids = vec![I::from_index(0); order.len()];
    for (rank, index) in order.iter().enumerate() {
        ids[*index] = I::from_index(rank);
    }
    ids
}

/// Returns the objects' positions in the estate file, sorted by their model ids. The ids must be consecutive.
fn indexes_in_id_order<I: Id>(ids: &[I]) -> Vec<usize> {
    let first = ids.iter().map(|id| id.index()).min().unwrap_or(0);
    let mut order = vec![0; ids.len()];
    for (index, id) in ids.iter().enumerate() {
        order[id.index() - first] = index;
    }
    order
}

impl ModelIds {
    fn new(survey: &Survey) -> Self {
        let name = |text: &str| text.to_lowercase();
        let nodes: Vec<NodeId> =
            assign_ids_by_sort_key(survey.nodes.len(), |index| (survey.nodes[index].number, index));
        let mut services = vec![Vec::new(); survey.nodes.len()];
        let mut next = 0;
        for node in indexes_in_id_order(&nodes) {
            let known = &survey.nodes[node].services;
            let within: Vec<ServiceId> =
                assign_ids_by_sort_key(known.len(), |index| name(&known[index].name.value));
            services[node] = within.iter().map(|id| ServiceId::from_index(next + id.index())).collect();
            next += known.len();
        }
        ModelIds {
            networks: assign_ids_in_order(&survey.network_names.indexes_sorted_by_name()),
            groups: assign_ids_in_order(&survey.group_names.indexes_sorted_by_name()),
            resources: assign_ids_in_order(&survey.resource_names.indexes_sorted_by_name()),
            clients: assign_ids_in_order(&survey.client_names.indexes_sorted_by_name()),
            nodes,
            services,
        }
    }
}

/// The maximum number of entries in a table of the simulator's model that has one for each pair of objects,
/// such as each client and folder.
const MAX_LOOKUP_TABLE_SIZE: usize = 2_000_000;
/// The maximum number of objects of one kind, so that each can have an id.
const MAX_IDS_PER_KIND: usize = 60_000;

/// Appends an item and returns its id. At the limit of [`MAX_IDS_PER_KIND`] it sets `is_over_limit` and
/// returns a dummy id, and the estate is then rejected.
fn push_within_id_limit<I: Id, T>(items: &mut IdVec<I, T>, item: T, is_over_limit: &mut bool) -> I {
    if items.len() < MAX_IDS_PER_KIND {
        return items.push(item);
    }
    *is_over_limit = true;
    I::from_index(0)
}

/// The context for converting a name-resolved estate ([`Survey`]) to the simulator's model.
pub(crate) struct Lowering<'a, 'r> {
    survey: &'a Survey,
    reader: &'a mut Reader<'r>,
    ids: ModelIds,
    interned_storage: InternedStorage,
}

/// Converts an estate to the simulator's model, including the files, registry values and SSIS packages that
/// the scenario's `script` will create. Returns `None` if reported errors prevent that.
pub(crate) fn lower_estate(
    survey: &Survey,
    script: &Script,
    reader: &mut Reader<'_>,
) -> Option<(Estate, ModelIdsAndStorage)> {
    if survey.nodes.is_empty() { None } else { lower_survey(survey, script, reader) }
}

/// Converts an estate that describes no cluster to the simulator's model. The model has no nodes, so it must
/// never be simulated.
pub(crate) fn lower_estate_without_cluster(survey: &Survey, reader: &mut Reader<'_>) -> Option<Estate> {
    if survey.has_cluster() {
        return None;
    }
    lower_survey(survey, &Script::default(), reader).map(|(estate, _)| estate)
}

fn lower_survey(
    survey: &Survey,
    script: &Script,
    reader: &mut Reader<'_>,
) -> Option<(Estate, ModelIdsAndStorage)> {
    let grouped = survey.resources.iter().all(|resource| resource.group.is_some());
    if !survey.is_structurally_valid() || !grouped || exceeds_size_limits(survey, reader) {
        return None;
    }
    let mut lowering =
        Lowering { survey, ids: ModelIds::new(survey), interned_storage: InternedStorage::default(), reader };
    let estate = lowering.build_estate(script);
    let (ids, storage) = (lowering.ids, lowering.interned_storage);
    let Some(mut estate) = estate else {
        report_estate_too_large(survey, reader);
        return None;
    };
    let lowered = ModelIdsAndStorage { ids, interned_storage: storage };
    estate.rates = rates::lower_rates(survey, &estate, &lowered, reader);
    (!has_blocking_error(reader)).then_some((estate, lowered))
}

/// The ids that the simulator's model gave to an estate's objects and files, which are needed to convert a
/// scenario's script and expected results.
pub(crate) struct ModelIdsAndStorage {
    ids: ModelIds,
    interned_storage: InternedStorage,
}

impl ModelIdsAndStorage {
    /// Returns the id in the simulator's model of the resource at this position in the estate file.
    pub(crate) fn resource_id(&self, index: usize) -> ResourceId {
        self.ids.resources[index]
    }
}

/// Whether a syntax or structure error (code `SYN...`) was reported, which prevents a simulation.
pub(crate) fn has_blocking_error(reader: &Reader<'_>) -> bool {
    reader
        .findings
        .any_finding_matches(|finding| finding.severity == Severity::Error && finding.code.starts_with("SYN"))
}

/// Whether the simulator's model would be too large, because some lookup tables have an entry per pair of
/// objects, such as per client and folder. Reports error SYN008 if so.
fn exceeds_size_limits(survey: &Survey, reader: &mut Reader<'_>) -> bool {
    if survey.nodes.len() > NodeSet::CAPACITY {
        return true;
    }
    let uses_network_name =
        |resource: &Located<ResourceDocument>| resource.value.use_network_name.0.is_some();
    let names = survey.document.resource.iter().filter(|resource| uses_network_name(resource)).count();
    let configurations = survey.files.iter().filter_map(|file| file.content.as_ref()?.configuration.as_ref());
    let folders: usize = configurations.map(|configuration| configuration.folders.len()).sum();
    let tables = [
        survey.clients.len() * (survey.folders.len() + folders * survey.nodes.len()),
        folders * (names + survey.nodes.len()),
        survey.checkpoints.len() * survey.nodes.iter().map(|node| node.registry.len()).max().unwrap_or(0),
    ];
    let is_too_large = tables.into_iter().any(|size| size > MAX_LOOKUP_TABLE_SIZE);
    if is_too_large {
        report_estate_too_large(survey, reader);
    }
    is_too_large
}

fn report_estate_too_large(survey: &Survey, reader: &mut Reader<'_>) {
    let message = "the estate has too many clients, folders, checkpoints and registry values";
    let help =
        "remove what the simulation does not need; in registry exports, keep only the keys of the services";
    reader.report("SYN008", "estate", survey.place, message).help(help);
}

impl Lowering<'_, '_> {
    fn build_estate(&mut self, script: &Script) -> Option<Estate> {
        let document = &self.survey.document;
        let assumptions = self.lower_assumptions();
        let services = self.lower_services();
        let resources = self.lower_resources(&assumptions);
        self.intern_files();
        let msdb = self.add_msdb_stores(&services);
        let default_files = self.intern_default_ssis_files(&services);
        self.intern_folders(&services);
        self.intern_script_files(script);
        self.intern_recurring_packages();
        let registry = self.intern_registry(script, &services);
        if registry.exceeds_size_limit || self.interned_storage.exceeds_size_limit {
            return None;
        }
        self.interned_storage.may_rename_servers =
            script.lines.iter().any(|line| matches!(line.step, Step::Set(_)));
        let mut contents = self.lower_configuration_files(&msdb);
        let configuration_paths =
            registry.value_data.iter().map(|data| self.resolve_configuration_path(data)).collect();
        let intended = self.lower_intended_configurations(&msdb);
        if self.interned_storage.exceeds_size_limit {
            return None;
        }
        self.mark_unlisted_files(&mut contents);
        let cluster = self.lower_cluster(&registry, &assumptions);
        let group_sets = self.lower_group_sets();
        let affinity_rules = self.lower_affinity_rules();
        let groups = self.lower_groups(&cluster, &resources, &group_sets);
        let clients = self.lower_clients();
        let promises = self.lower_promises();
        if self.interned_storage.exceeds_size_limit {
            return None;
        }
        let domain = self.lower_domain();
        let transfer = self.lower_package_transfer();
        let mut resources = resources;
        for (id, checkpoint) in registry.checkpoints.pairs() {
            if registry.initial_checkpoints.contains(&id) {
                resources[checkpoint.resource].checkpoints.push(id);
            }
        }
        let mut estate = Estate {
            name: document.name.text().unwrap_or("estate").to_owned(),
            sql_server: self.survey.sql,
            cluster,
            by_priority: in_priority_order(&groups),
            virtual_machines: virtual_machines(&groups),
            groups,
            group_sets,
            affinity_rules,
            resources,
            services,
            clients,
            entries: registry.key_and_value_names,
            data: registry.value_data,
            configuration_paths,
            checkpoints: registry.checkpoints,
            files: self.interned_storage.files.clone(),
            file_contents: self.interned_storage.file_contents.clone(),
            contents,
            stores: self.interned_storage.package_stores.clone(),
            packages: self.interned_storage.package_names.clone(),
            configuration_entries: registry.config_path_entries_by_service,
            default_files,
            intended,
            transfer,
            promises,
            assumptions,
            domain,
            rates: Rates::default(),
            stand_alone_sql: self.lower_stand_alone_sql_target(&msdb),
            unknown: self.lower_unknown_facts(),
            is_from_answers: self.survey.document.from_answers.value().is_some_and(|flag| flag.0),
            import_warnings: self.lower_import_warnings(),
            has_only_availability_groups: self
                .survey
                .document
                .only_availability_groups
                .value()
                .is_some_and(|only| only.0),
            availability_groups: Vec::new(),
            replicas: IdVec::from_vec(Vec::with_capacity(self.survey.replicas.len())),
            listeners: Vec::new(),
            availability_groups_with_unknown_owners: Vec::new(),
            call_graph: CallGraph::default(),
            allows_shortcuts: true,
            database_disks: self.lower_database_disks(),
        };
        resources::keep_instances_on_their_release(&mut estate);
        self.add_availability_groups(&mut estate);
        self.mark_unreachable_resources(&mut estate);
        self.add_flaws(&mut estate);
        self.mark_standby_addresses_persistent(&mut estate);
        estate.call_graph = self.lower_call_graph(&estate);
        self.mark_listed_stores(&mut estate);
        Some(estate)
    }

    /// Converts the Windows services of all nodes to the simulator's model, in id order.
    fn lower_services(&mut self) -> IdVec<ServiceId, Service> {
        let mut services = IdVec::default();
        for node in indexes_in_id_order(&self.ids.nodes) {
            for index in indexes_in_id_order(&self.ids.services[node]) {
                let service = &self.survey.nodes[node].services[index];
                let document = &self.survey.document.node[node].value.service[index].value;
                let start_type = self.keyword_or_default(
                    &document.start_type,
                    &[
                        ("Automatic", StartType::Automatic),
                        ("Manual", StartType::Manual),
                        ("Disabled", StartType::Disabled),
                    ],
                    StartType::Automatic,
                );
                let recovery =
                    self.duration_if_set(Key::RestartServiceAfter, &document.restart_service_after);
                services.push(Service {
                    node: self.ids.nodes[node],
                    name: service.name.value.clone(),
                    kind: if self.survey.is_clustered_engine(node, document) {
                        ServiceKind::Other
                    } else {
                        self.classify_service(&service.name.value)
                    },
                    start_type,
                    account: document.account.text().unwrap_or("NT AUTHORITY\\NETWORK SERVICE").to_owned(),
                    recovery,
                    start_blocker: None,
                    is_idle: self.survey.is_idle_ssis(node, &service.name.value),
                    was_stopped: document.stopped.value().is_some_and(|flag| flag.0),
                    is_assumed: self
                        .survey
                        .services_assumed_installed
                        .contains(&(node, service.name.value.clone())),
                });
            }
        }
        services
    }

    /// Classifies a service by its name. If two SSIS releases share the name, the estate's release is
    /// preferred.
    fn classify_service(&self, name: &str) -> ServiceKind {
        let versions: Vec<_> = ssis_versions_of_service(name).collect();
        let own = versions.iter().find(|version| Some(**version) == self.survey.sql);
        if let Some(version) = own.or(versions.first()) {
            return ServiceKind::Ssis(*version);
        }
        instance_of_engine_service(name)
            .map_or(ServiceKind::Other, |instance| ServiceKind::SqlServer { instance: instance.to_owned() })
    }
}
