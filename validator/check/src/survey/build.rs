//! Builds a [`Survey`]: resolves names, and loads the files that an estate refers to.

mod storage;

use std::collections::BTreeSet;

use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::platform::Platform;
use callboard_sim::model::version::{SSIS_RELEASE_NAMES, WindowsVersion};

use super::dependencies::Expression;
use super::placement::Placement;
use super::registry::CheckpointFacts;
use super::releases::{parse_sql_field, parse_windows_field};
use super::replicas::parse_sql_keyword;
use super::*;
use crate::reader::Reader;
use crate::reader::names::{parse_keyword_field, report_unknown_name};
use crate::source::SourceId;
use crate::source::files::resolve;
use crate::syntax::field::Field;
use crate::syntax::nearest::nearest;

const MAX_NODES_BEFORE_2012: usize = 16;

impl Survey {
    /// Builds the survey of an estate file: resolves the names in `document` and loads the files that it
    /// refers to. Errors are reported to `reader`.
    pub fn build(mut document: EstateDocument, source: SourceId, reader: &mut Reader<'_>) -> Survey {
        let place = Place::new(source, 0..0);
        let of_nodes = document.node.iter().map(|node| &node.value.read_at);
        let read_at = of_nodes.chain(document.replica.iter().map(|replica| &replica.value.read_at));
        let today = reader.present_day().map(|today| today.for_estate(read_at.filter_map(Field::text)));
        let expired_acknowledgments = document
            .acknowledge
            .extract_if(.., |entry| entry.value.last_day().is_some_and(|last| Some(last) < today))
            .collect();
        let mut survey = Survey {
            expired_acknowledgments,
            trusts: Arc::new(trusts::resolve(&document, reader)),
            windows: None,
            sql: None,
            profile: None,
            nodes: Vec::new(),
            networks: Vec::new(),
            groups: Vec::new(),
            resources: Vec::new(),
            volumes: paths::Volumes::default(),
            files: Vec::new(),
            folders: Vec::new(),
            checkpoints: Vec::new(),
            clients: Vec::new(),
            calling_clients: Vec::new(),
            replicas: Vec::new(),
            server_objects: Vec::new(),
            direct_clients: Vec::new(),
            name_problems: Vec::new(),
            place,
            platform: parse_sql_keyword(reader, &document.platform, &Platform::NAMED).unwrap_or_default(),
            ssis_resource_indexes: Vec::new(),
            ssis_leftovers: Vec::new(),
            service_installations: HashMap::new(),
            sql_servers: Vec::new(),
            dependency_problems: Vec::new(),
            identifier_problems: OnceLock::new(),
            flaws: OnceLock::new(),
            host_index: OnceLock::new(),
            path_index: OnceLock::new(),
            ssis_configurations: OnceLock::new(),
            default_possible_owners: PossibleOwnerNodes::default(),
            services_assumed_installed: BTreeSet::new(),
            keys_listed_as_unknown: BTreeSet::new(),
            locations_with_file_lists: BTreeSet::new(),
            node_names: NameIndex::default(),
            network_names: NameIndex::default(),
            group_names: NameIndex::default(),
            resource_names: NameIndex::default(),
            client_names: NameIndex::default(),
            document: EstateDocument::default(),
        };
        survey.resolve_windows_and_sql_versions(&document, reader);
        survey.resolve_unknown_keys(&mut document, reader);
        survey.resolve_nodes(&document, reader);
        survey.default_possible_owners = (0..survey.nodes.len().min(NodeSet::CAPACITY)).collect();
        survey.resolve_networks(&document, reader);
        survey.resolve_groups(&document, reader);
        survey.resolve_resources(&document, reader);
        survey.resolve_files(&document, reader);
        survey.resolve_checkpoints(&document, reader);
        let positions = survey.extract_calling_clients(&mut document);
        survey.resolve_clients(&document, &positions);
        survey.document = document;
        for group in 0..survey.groups.len() {
            survey.groups[group].common_possible_owners = survey.find_common_owners(group);
        }
        survey.resolve_ssis_resources(reader);
        survey.set_leftovers_aside();
        survey.assume_workstation();
        survey.drop_foreign_dcom_accounts();
        survey.sql_servers = survey.find_sql_servers();
        survey.resolve_replicas(reader);
        survey.resolve_replica_references(reader);
        survey.resolve_node_releases(reader);
        survey.resolve_replica_releases(reader);
        survey.dependency_problems = survey.find_dependency_problems();
        survey.check_name_references(reader);
        survey
    }

    /// Returns whether [`Survey::refresh_states`] can stand in for a new survey. The primary of an availability
    /// group follows from the owner of its role.
    pub(crate) fn can_refresh_states(document: &EstateDocument) -> bool {
        document.replica.is_empty()
    }

    /// Updates what depends on the states and owner nodes in the document, after these have changed.
    pub(crate) fn refresh_states(&mut self, reader: &mut Reader<'_>) {
        for role in 0..self.groups.len() {
            let stated = self.document.group[role].value.owner_node.located();
            self.groups[role].owner = stated.and_then(|owner| self.resolve_node(owner, reader));
        }
        self.flaws = OnceLock::new();
        self.ssis_configurations = OnceLock::new();
    }

    /// Finds the SSIS resources. Any beyond the maximum number of nodes in a cluster are reported and
    /// ignored, because a node cannot run the service twice.
    fn resolve_ssis_resources(&mut self, reader: &mut Reader<'_>) {
        self.ssis_resource_indexes = self.find_ssis_resources();
        if let Some(first_excess) = self.ssis_resource_indexes.get(NodeSet::CAPACITY) {
            let name = self.resources[*first_excess].name.clone();
            let message = format!(
                "{} resources run the SSIS service; the limit is {}",
                self.ssis_resource_indexes.len(),
                NodeSet::CAPACITY
            );
            reader
                .report("SYN008", name.value, name.place, message)
                .help("a node can run only one SSIS service per release");
            self.ssis_resource_indexes.truncate(NodeSet::CAPACITY);
        }
    }

    fn resolve_windows_and_sql_versions(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        self.windows = parse_windows_field(reader, &document.windows_server);
        self.sql = parse_sql_field(reader, &document.sql_server);
        let profiles: Vec<SsisNameProfile> = SSIS_RELEASE_NAMES
            .iter()
            .map(|row| ssis_profile_for_release(row.version))
            .chain([ORIGINAL_PROCEDURE_PROFILE])
            .collect();
        let names: Vec<&str> = profiles.iter().map(|profile| profile.name).collect();
        let named =
            |name: &str| profiles.iter().copied().find(|profile| profile.name.eq_ignore_ascii_case(name));
        self.profile = match document.profile.value() {
            Some(_) => parse_keyword_field(reader, &document.profile, named, &names),
            None => self.sql.map(ssis_profile_for_release),
        };
        if document.windows_server.0.is_none() && callers::has_cluster(document) {
            let is_imported = document.unknown.iter().any(|key| key.value == "windows-server");
            let help = if is_imported {
                "run `callboard import` again with the release, as in `--windows-server 2019`; heartbeats, quorum and defaults depend on it"
            } else {
                "add the release, for example `windows-server = \"2012 R2\"`; heartbeats, quorum and defaults depend on it"
            };
            reader.report_missing(
                &["windows-server"],
                "windows-server",
                self.place,
                "the estate has no `windows-server`",
                help,
            );
        }
    }

    /// Returns the name of a node, role or other object, and records a problem if it is missing or a
    /// duplicate. `register` stores the name and returns the location of an earlier use.
    fn register_unique_name(
        &mut self,
        kind: &'static str,
        name: &Field<String>,
        table_place: Place,
        register: impl FnOnce(&mut Survey, &str) -> Option<Place>,
    ) -> Located<String> {
        match name.located() {
            Some(name) if !name.value.trim().is_empty() => {
                if let Some(first) = register(self, name.value) {
                    let (name, place) = (name.value.clone(), name.place);
                    self.name_problems.push(NameProblem { kind, name, place, first: Some(first) });
                }
                name.map(|name| name.trim().to_owned())
            }
            _ => {
                let place = name.place().unwrap_or(table_place);
                self.name_problems.push(NameProblem { kind, name: String::new(), place, first: None });
                Located::new(String::new(), place)
            }
        }
    }

    fn resolve_nodes(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        if document.node.is_empty() && callers::has_cluster(document) {
            let help = "add a `[[node]]` with a `name`";
            reader.report_missing(&["node"], "node", self.place, "the estate has no node", help);
        }
        if document.node.len() > NodeSet::CAPACITY {
            let place = document.node[NodeSet::CAPACITY].place;
            let message =
                format!("the estate has {} nodes, but a cluster can have at most 64", document.node.len());
            reader.report("SYN003", "node", place, message).help("describe one cluster per estate");
        }
        if let Some(windows) = self.windows.filter(|windows| *windows < WindowsVersion::Ws2012)
            && let Some(first_excess) = document.node.get(MAX_NODES_BEFORE_2012)
        {
            let message =
                format!("a cluster of Windows Server {windows} has at most {MAX_NODES_BEFORE_2012} nodes");
            reader
                .report("SYN011", "node", first_excess.place, message)
                .help("more need Windows Server 2012 or later; correct `windows-server`");
        }
        let mut numbers = BTreeSet::new();
        for (position, node) in document.node.iter().enumerate() {
            let name = self.register_unique_name("node", &node.value.name, node.place, |survey, name| {
                let first = survey.node_names.insert_if_absent(name, survey.nodes.len())?;
                Some(survey.nodes[first].name.place)
            });
            let number = node.value.node_id.value().copied();
            let registry = node.value.registry.located().and_then(|file| {
                let path = resolve(&reader.sources.get(file.place.source).name, file.value);
                reader.load_registry_values(&path, Some(file.place))
            });
            self.nodes.push(NodeFacts {
                number: number.unwrap_or_else(|| u16::try_from(position + 1).unwrap_or(u16::MAX)),
                registry_known: registry.is_some(),
                windows: parse_windows_field(reader, &node.value.windows_server),
                sql_server: parse_sql_field(reader, &node.value.sql_server),
                registry: registry.unwrap_or_default(),
                services: self.resolve_services(&node.value.service, reader),
                dcom: node
                    .value
                    .dcom_access
                    .value()
                    .map(|names| names.iter().map(|name| name.value.clone()).collect()),
                name,
            });
            for (service, facts) in self.nodes[position].services.iter().enumerate() {
                let places = self.service_installations.entry(folded(&facts.name.value)).or_default();
                if places.last().is_none_or(|(node, _)| *node != position) {
                    places.push((position, service));
                }
            }
            let number = self.nodes[position].number;
            if !numbers.insert(number) {
                let message = format!("NodeID {number} is given twice");
                let name = self.nodes[position].name.clone();
                reader.report(
                    "SYN003",
                    name.value,
                    node.value.node_id.place().unwrap_or(name.place),
                    message,
                );
            }
        }
    }

    fn resolve_services(
        &self,
        services: &[Located<crate::document::estate::ServiceDocument>],
        reader: &mut Reader<'_>,
    ) -> Vec<ServiceFacts> {
        let mut known: Vec<ServiceFacts> = Vec::new();
        let mut names = BTreeSet::new();
        for service in services {
            let Some(name) = service.value.name.located() else {
                reader.report_missing(
                    &["name"],
                    "service",
                    service.place,
                    "a service has no `name`",
                    "set `name` to the service name, not the display name",
                );
                known.push(ServiceFacts { name: Located::new(String::new(), service.place) });
                continue;
            };
            if !names.insert(name.value.trim().to_lowercase()) {
                let message = format!("the service `{}` is listed twice on this node", name.value);
                reader.report("SYN003", name.value, name.place, message).help("list a service once per node");
            }
            known.push(ServiceFacts { name: name.map(Clone::clone) });
        }
        known
    }

    /// Finds a node by name, and reports an unknown name.
    fn resolve_node(&self, name: Located<&String>, reader: &mut Reader<'_>) -> Option<usize> {
        let node = self.node(name.value);
        if node.is_none() {
            let names = self.nodes.iter().map(|node| node.name.value.as_str());
            report_unknown_name(reader, "node", name, names);
        }
        node
    }

    fn resolve_networks(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        for network in &document.network {
            let name =
                self.register_unique_name("network", &network.value.name, network.place, |survey, name| {
                    let first = survey.network_names.insert_if_absent(name, survey.networks.len())?;
                    Some(survey.networks[first].name.place)
                });
            let nodes = match network.value.nodes.value() {
                None => self.default_possible_owners.to_vec(),
                Some(named) => {
                    named.iter().filter_map(|node| self.resolve_node(node.as_ref(), reader)).collect()
                }
            };
            self.networks.push(NetworkFacts { name, nodes });
        }
        if document.network.is_empty() {
            let name = Located::new(DEFAULT_NETWORK_NAME.to_owned(), self.place);
            self.network_names.insert_if_absent(DEFAULT_NETWORK_NAME, 0);
            self.networks.push(NetworkFacts { name, nodes: self.default_possible_owners.to_vec() });
        }
    }

    fn resolve_groups(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        self.groups.reserve(document.group.len());
        for group in &document.group {
            let name = self.register_unique_name("group", &group.value.name, group.place, |survey, name| {
                let first = survey.group_names.insert_if_absent(name, survey.groups.len())?;
                Some(survey.groups[first].name.place)
            });
            let owner = group.value.owner_node.located().and_then(|owner| self.resolve_node(owner, reader));
            let preferred = group.value.preferred_owners.value().map_or(&[][..], Vec::as_slice);
            let preferred =
                preferred.iter().filter_map(|owner| self.resolve_node(owner.as_ref(), reader)).collect();
            self.groups.push(GroupFacts {
                name,
                owner,
                preferred,
                members: Vec::new(),
                common_possible_owners: PossibleOwnerNodes::default(),
            });
        }
    }

    fn resolve_resources(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        self.resources.reserve(document.resource.len());
        self.resource_names.0.reserve(document.resource.len());
        for resource in &document.resource {
            let name = self.register_unique_name(
                "resource",
                &resource.value.name,
                resource.place,
                |survey, name| {
                    let first = survey.resource_names.insert_if_absent(name, survey.resources.len())?;
                    Some(survey.resources[first].name.place)
                },
            );
            let group = self.resolve_resource_group(&resource.value.group, &name, reader);
            let kind = self.resolve_resource_type(&resource.value.kind, &name, reader);
            let listed = resource.value.possible_owners.value().map_or(&[][..], Vec::as_slice);
            let (known, unknown): (Vec<_>, Vec<_>) =
                listed.iter().partition(|owner| self.node(&owner.value).is_some());
            let owners = match listed.is_empty() {
                true => self.default_possible_owners.clone(),
                false => known.into_iter().filter_map(|owner| self.node(&owner.value)).collect(),
            };
            if let Some(group) = group {
                self.groups[group].members.push(self.resources.len());
            }
            self.resources.push(ResourceFacts {
                name,
                kind,
                group,
                owners,
                unknown_owners: unknown.into_iter().cloned().collect(),
                depends_on: Expression::default(),
            });
        }
        for (index, resource) in document.resource.iter().enumerate() {
            if let Some(written) = resource.value.depends_on.located() {
                self.resources[index].depends_on = Expression::read(written, |name| self.resource(name));
            }
        }
        self.assign_volumes(document);
    }

    fn resolve_resource_group(
        &self,
        group: &Field<String>,
        resource: &Located<String>,
        reader: &mut Reader<'_>,
    ) -> Option<usize> {
        let Some(written) = group.located() else {
            let message = format!("the resource `{}` has no `group`", resource.value);
            let help = "set `group` to the name of its role";
            reader.report_missing(&["group"], &resource.value, resource.place, message, help);
            return None;
        };
        let known = self.group(written.value);
        if known.is_none() {
            report_unknown_name(
                reader,
                "role",
                written,
                self.groups.iter().map(|group| group.name.value.as_str()),
            );
        }
        known
    }

    fn resolve_resource_type(
        &self,
        kind: &Field<String>,
        resource: &Located<String>,
        reader: &mut Reader<'_>,
    ) -> ResourceType {
        let Some(written) = kind.located() else {
            if self.is_unknown(unknown::EstateTableRef::Resource(self.resources.len()), "type") {
                return ResourceType::Other;
            }
            let message = format!("the resource `{}` has no `type`", resource.value);
            let help = "use the display name, for example \"Generic Service\"";
            reader.report_missing(&["type"], &resource.value, resource.place, message, help);
            return ResourceType::Other;
        };
        let known = ResourceType::named(written.value);
        if known == ResourceType::Other
            && let Some(near) = nearest(written.value, ResourceType::NAMED.iter().map(|(_, name)| *name))
        {
            // A name that differs more may be a real type of another product.
            if strsim::osa_distance(&written.value.to_lowercase(), &near.to_lowercase()) == 1 {
                reader.misread.add_misspelled_value(written.place, written.value, near);
            }
            let message = format!("`{}` is not a resource type that callboard simulates", written.value);
            let finding = reader.report("SYN006", &resource.value, written.place, message);
            finding.severity(crate::finding::Severity::Warning).help(format!("did you mean `{near}`?"));
        }
        known
    }

    fn resolve_checkpoints(&mut self, document: &EstateDocument, reader: &mut Reader<'_>) {
        for (position, checkpoint) in document.checkpoint.iter().enumerate() {
            let (Some(resource), Some(key)) =
                (checkpoint.value.resource.located(), checkpoint.value.key.located())
            else {
                let message = "a checkpoint needs a `resource` and a `key`";
                reader.report_missing(
                    &["resource", "key"],
                    "checkpoint",
                    checkpoint.place,
                    message,
                    "add both keys",
                );
                continue;
            };
            let known = self.resource(resource.value);
            if known.is_none() {
                let names = self.resources.iter().map(|resource| resource.name.value.as_str());
                report_unknown_name(reader, "resource", resource, names);
            }
            let copy = checkpoint.value.copy.located().and_then(|file| {
                let path = resolve(&reader.sources.get(file.place.source).name, file.value);
                reader.load_registry_values(&path, Some(file.place))
            });
            self.checkpoints.push(CheckpointFacts {
                position: Some(position),
                resource: known,
                key: key.map(Clone::clone),
                copy,
            });
        }
    }

    fn resolve_clients(&mut self, document: &EstateDocument, positions: &[usize]) {
        for (client, &position) in document.client.iter().zip(positions) {
            let name =
                self.register_unique_name("client", &client.value.name, client.place, |survey, name| {
                    let first = survey.client_names.insert_if_absent(name, survey.clients.len())?;
                    Some(survey.clients[first].name.place)
                });
            let computer = client.value.computer.text().unwrap_or(&name.value).to_owned();
            let user = client.value.user.text().unwrap_or(&name.value).to_owned();
            let groups = client.value.groups.iter().map(|group| group.value.clone());
            self.clients.push(ClientFacts {
                node: self.node(&computer),
                computer,
                principals: std::iter::once(user.clone()).chain(groups).collect(),
                user,
                connects_to: client.value.connects_to.located().map(|name| name.map(Clone::clone)),
                is_assumed: false,
                position,
                name,
            });
        }
    }
}

impl Survey {
    /// Reports unknown names in `[ssis]`, `[[promise]]` and the lists of possible owners.
    fn check_name_references(&self, reader: &mut Reader<'_>) {
        let document = &self.document;
        let words = Placement::NAMED.map(|(word, _)| word);
        parse_keyword_field(reader, &document.ssis.placement, Placement::named, &words);
        if let Some(group) = document.ssis.group.located().filter(|group| self.group(group.value).is_none()) {
            report_unknown_name(
                reader,
                "role",
                group,
                self.groups.iter().map(|group| group.name.value.as_str()),
            );
        }
        let resource = document.ssis.resource.located();
        if let Some(resource) = resource.filter(|resource| self.resource(resource.value).is_none()) {
            let names = self.resources.iter().map(|resource| resource.name.value.as_str());
            report_unknown_name(reader, "resource", resource, names);
        }
        for (resource, facts) in
            self.resources.iter().enumerate().filter(|(_, facts)| !facts.unknown_owners.is_empty())
        {
            // SSIS005 reports the unknown owners of an SSIS resource.
            if !self.ssis_resource_indexes.contains(&resource) {
                for owner in &facts.unknown_owners {
                    let names = self.nodes.iter().map(|node| node.name.value.as_str());
                    report_unknown_name(reader, "node", owner.as_ref(), names);
                }
            }
        }
        for promise in &document.promise {
            let group = promise.value.group.located();
            if let Some(group) = group.filter(|group| self.group(group.value).is_none()) {
                let names = self.groups.iter().map(|group| group.name.value.as_str());
                report_unknown_name(reader, "role", group, names);
            }
            let resource = promise.value.resource.located();
            if let Some(resource) = resource.filter(|resource| self.resource(resource.value).is_none()) {
                let names = self.resources.iter().map(|resource| resource.name.value.as_str());
                report_unknown_name(reader, "resource", resource, names);
            }
            let client = promise.value.client.located();
            if let Some(client) = client.filter(|client| self.client(client.value).is_none()) {
                report_unknown_name(
                    reader,
                    "client",
                    client,
                    self.clients.iter().map(|client| client.name.value.as_str()),
                );
            }
        }
    }
}
