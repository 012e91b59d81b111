//! Lowers a [`Survey`] to the simulator's model: assigns ids, fills in defaults and checks ranges. Nodes are
//! sorted by NodeID and other objects by name, so that their order in the file has no effect.

mod call_limits;
mod called_services;
mod calls;
mod choices;
mod clients;
mod cluster;
mod configuration;
mod directory;
mod expectations;
mod expected_log;
mod expected_replicas;
mod group_sets;
mod groups;
mod health;
mod identifiers;
mod intended;
pub mod lesson;
mod promises;
mod rates;
mod registry;
mod replicas;
mod resources;
mod rows;
pub mod scenario;
pub(crate) mod settings;
mod storage;
mod transfer;
mod unknown;
mod values;

use callboard_sim::model::call::CallGraph;
use callboard_sim::model::estate::{Estate, in_priority_order, virtual_machines};
use callboard_sim::model::ids::*;
use callboard_sim::model::rates::Rates;
use callboard_sim::model::service::{Service, ServiceKind, StartType};
use callboard_sim::model::version::ssis_versions_of_service;

use crate::document::estate::ResourceDocument;
use crate::document::keys::Key;
use crate::finding::Severity;
use crate::reader::Reader;
use crate::source::Located;
use crate::survey::Survey;
use crate::survey::script::Script;
use storage::Storage;

/// Maps the survey index of each object to its id in the model.
pub(crate) struct Ids {
    nodes: Vec<NodeId>,
    networks: Vec<NetworkId>,
    groups: Vec<GroupId>,
    resources: Vec<ResourceId>,
    clients: Vec<ClientId>,
    services: Vec<Vec<ServiceId>>,
}

/// Assigns ids to `count` objects in the order of `key`, and returns them by survey index.
fn assign_ids_by<I: Id, K: Ord>(count: usize, key: impl Fn(usize) -> K) -> Vec<I> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_cached_key(|index| key(*index));
    assign_ids_in_order(&order)
}

/// Assigns ids to the survey indexes in `order`, and returns them by survey index.
fn assign_ids_in_order<I: Id>(order: &[usize]) -> Vec<I> {
    let mut ids = vec![I::from_index(0); order.len()];
    for (rank, index) in order.iter().enumerate() {
        ids[*index] = I::from_index(rank);
    }
    ids
}

/// Returns the survey indexes sorted by id. The ids must be consecutive.
fn in_id_order<I: Id>(ids: &[I]) -> Vec<usize> {
    let first = ids.iter().map(|id| id.index()).min().unwrap_or(0);
    let mut order = vec![0; ids.len()];
    for (index, id) in ids.iter().enumerate() {
        order[id.index() - first] = index;
    }
    order
}

impl Ids {
    fn new(survey: &Survey) -> Self {
        let name = |text: &str| text.to_lowercase();
        let nodes: Vec<NodeId> =
            assign_ids_by(survey.nodes.len(), |index| (survey.nodes[index].number, index));
        let mut services = vec![Vec::new(); survey.nodes.len()];
        let mut next = 0;
        for node in in_id_order(&nodes) {
            let known = &survey.nodes[node].services;
            let within: Vec<ServiceId> = assign_ids_by(known.len(), |index| name(&known[index].name.value));
            services[node] = within.iter().map(|id| ServiceId::from_index(next + id.index())).collect();
            next += known.len();
        }
        Ids {
            networks: assign_ids_in_order(&survey.network_names.ordered()),
            groups: assign_ids_in_order(&survey.group_names.ordered()),
            resources: assign_ids_in_order(&survey.resource_names.ordered()),
            clients: assign_ids_in_order(&survey.client_names.ordered()),
            nodes,
            services,
        }
    }
}

/// The maximum size of a lookup table over two kinds of object, such as clients by folders.
const MAX_TABLE_SIZE: usize = 2_000_000;
/// The maximum number of objects of one kind, so that each can have an id.
const MAX_IDS: usize = 60_000;

/// Appends an item and returns its id. Past the limit it sets `full` and returns a dummy id; the estate is
/// then rejected.
fn intern<I: Id, T>(things: &mut IdVec<I, T>, thing: T, is_over_limit: &mut bool) -> I {
    if things.len() < MAX_IDS {
        return things.push(thing);
    }
    *is_over_limit = true;
    I::from_index(0)
}

/// The state while a survey is lowered to the model.
pub(crate) struct Lowering<'a, 'r> {
    survey: &'a Survey,
    reader: &'a mut Reader<'r>,
    ids: Ids,
    storage: Storage,
}

/// Lowers an estate to the model, including the files, values and packages that `script` will create. Returns
/// `None` if reported errors prevent that.
pub(crate) fn estate(survey: &Survey, script: &Script, reader: &mut Reader<'_>) -> Option<(Estate, Lowered)> {
    if survey.nodes.is_empty() { None } else { with_any_nodes(survey, script, reader) }
}

/// Lowers an estate that describes no cluster. The model has no nodes, so the engine must never run it.
pub(crate) fn without_cluster(survey: &Survey, reader: &mut Reader<'_>) -> Option<Estate> {
    if survey.has_cluster() {
        return None;
    }
    with_any_nodes(survey, &Script::default(), reader).map(|(estate, _)| estate)
}

fn with_any_nodes(survey: &Survey, script: &Script, reader: &mut Reader<'_>) -> Option<(Estate, Lowered)> {
    let grouped = survey.resources.iter().all(|resource| resource.group.is_some());
    if !survey.is_sound() || !grouped || exceeds_size_limits(survey, reader) {
        return None;
    }
    let mut lowering = Lowering { survey, ids: Ids::new(survey), storage: Storage::default(), reader };
    let estate = lowering.estate(script);
    let (ids, storage) = (lowering.ids, lowering.storage);
    let Some(mut estate) = estate else {
        report_too_large(survey, reader);
        return None;
    };
    let lowered = Lowered { ids, storage };
    estate.rates = rates::rates(survey, &estate, &lowered, reader);
    (!is_blocked(reader)).then_some((estate, lowered))
}

/// The id mappings of a lowered estate, which are needed to lower its script and expectations.
pub(crate) struct Lowered {
    ids: Ids,
    storage: Storage,
}

impl Lowered {
    /// Returns the model id of the resource at a survey index.
    pub(crate) fn resource(&self, index: usize) -> ResourceId {
        self.ids.resources[index]
    }
}

/// Whether a `SYN` error was reported, which prevents a simulation.
pub(crate) fn is_blocked(reader: &Reader<'_>) -> bool {
    reader.findings.any(|finding| finding.severity == Severity::Error && finding.code.starts_with("SYN"))
}

/// Whether the model would be too large, because some of its tables grow with the product of two counts.
/// Reports SYN008 for such a table.
fn exceeds_size_limits(survey: &Survey, reader: &mut Reader<'_>) -> bool {
    if survey.nodes.len() > NodeSet::CAPACITY {
        return true;
    }
    let lends = |resource: &Located<ResourceDocument>| resource.value.use_network_name.0.is_some();
    let names = survey.document.resource.iter().filter(|resource| lends(resource)).count();
    let configurations = survey.files.iter().filter_map(|file| file.content.as_ref()?.configuration.as_ref());
    let folders: usize = configurations.map(|configuration| configuration.folders.len()).sum();
    let tables = [
        survey.clients.len() * (survey.folders.len() + folders * survey.nodes.len()),
        folders * (names + survey.nodes.len()),
        survey.checkpoints.len() * survey.nodes.iter().map(|node| node.registry.len()).max().unwrap_or(0),
    ];
    let exceeds_size_limits = tables.into_iter().any(|size| size > MAX_TABLE_SIZE);
    if exceeds_size_limits {
        report_too_large(survey, reader);
    }
    exceeds_size_limits
}

fn report_too_large(survey: &Survey, reader: &mut Reader<'_>) {
    let message = "the estate has too many clients, folders, checkpoints and registry values";
    let help =
        "remove what the simulation does not need; in registry exports, keep only the keys of the services";
    reader.report("SYN008", "estate", survey.place, message).help(help);
}

impl Lowering<'_, '_> {
    fn estate(&mut self, script: &Script) -> Option<Estate> {
        let document = &self.survey.document;
        let assumptions = self.assumptions();
        let services = self.services();
        let resources = self.resources(&assumptions);
        self.intern_files();
        let msdb = self.msdb_stores(&services);
        let default_files = self.default_files(&services);
        self.intern_folders(&services);
        self.intern_script_files(script);
        self.intern_recurring_packages();
        let registry = self.registry(script, &services);
        if registry.is_over_limit || self.storage.is_over_limit {
            return None;
        }
        let mut contents = self.contents(&services, &resources, &msdb);
        let configuration_paths = registry.data.iter().map(|data| self.configuration_path(data)).collect();
        let intended = self.intended(&msdb);
        if self.storage.is_over_limit {
            return None;
        }
        self.mark_unlisted_files(&mut contents);
        let cluster = self.cluster(&registry, &assumptions);
        let group_sets = self.group_sets();
        let affinity_rules = self.affinity_rules();
        let groups = self.groups(&cluster, &resources, &group_sets);
        let clients = self.clients();
        let promises = self.promises();
        if self.storage.is_over_limit {
            return None;
        }
        let domain = self.domain();
        let transfer = self.transfer();
        let mut resources = resources;
        for (id, checkpoint) in registry.checkpoints.pairs() {
            if registry.stated.contains(&id) {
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
            entries: registry.entries,
            data: registry.data,
            configuration_paths,
            checkpoints: registry.checkpoints,
            files: self.storage.files.clone(),
            file_contents: self.storage.file_contents.clone(),
            contents,
            stores: self.storage.stores.clone(),
            packages: self.storage.packages.clone(),
            configuration_entries: registry.configuration_entries,
            default_files,
            intended,
            transfer,
            promises,
            assumptions,
            domain,
            rates: Rates::default(),
            stand_alone_sql: self.stand_alone_sql(&msdb),
            unknown: self.unknown_facts(),
            availability_groups: Vec::new(),
            replicas: IdVec::new(),
            listeners: Vec::new(),
            unplaced_availability_groups: Vec::new(),
            calls: CallGraph::default(),
        };
        self.add_availability_groups(&mut estate);
        self.mark_standby_addresses_persistent(&mut estate);
        estate.calls = self.call_graph(&estate);
        Some(estate)
    }

    /// Lowers the Windows services of all nodes, in id order.
    fn services(&mut self) -> IdVec<ServiceId, Service> {
        let mut services = IdVec::default();
        for node in in_id_order(&self.ids.nodes) {
            for index in in_id_order(&self.ids.services[node]) {
                let service = &self.survey.nodes[node].services[index];
                let document = &self.survey.document.node[node].value.service[index].value;
                let start_type = self.word(
                    &document.start_type,
                    &[
                        ("Automatic", StartType::Automatic),
                        ("Manual", StartType::Manual),
                        ("Disabled", StartType::Disabled),
                    ],
                    StartType::Automatic,
                );
                let recovery =
                    self.stated_duration(Key::RestartServiceAfter, &document.restart_service_after);
                services.push(Service {
                    node: self.ids.nodes[node],
                    name: service.name.value.clone(),
                    kind: self.service_kind(&service.name.value),
                    start_type,
                    account: document.account.text().unwrap_or("NT AUTHORITY\\NETWORK SERVICE").to_owned(),
                    recovery,
                    is_assumed: self.survey.assumed_services.contains(&(node, service.name.value.clone())),
                });
            }
        }
        services
    }

    /// Classifies a service by its name. If two SSIS releases share the name, the estate's release is
    /// preferred.
    fn service_kind(&self, name: &str) -> ServiceKind {
        let versions: Vec<_> = ssis_versions_of_service(name).collect();
        let own = versions.iter().find(|version| Some(**version) == self.survey.sql);
        if let Some(version) = own.or(versions.first()) {
            return ServiceKind::Ssis(*version);
        }
        match name.split_once('$') {
            Some((prefix, instance)) if prefix.eq_ignore_ascii_case("MSSQL") => {
                ServiceKind::SqlServer { instance: instance.to_owned() }
            }
            None if name.eq_ignore_ascii_case("MSSQLSERVER") => {
                ServiceKind::SqlServer { instance: name.to_owned() }
            }
            _ => ServiceKind::Other,
        }
    }
}
