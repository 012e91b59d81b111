//! Decides a client's request to the SSIS service from the server name, DCOM access, the package store and
//! Microsoft's double-hop rule. `second_hop::follow::decide_request` adds the logon, and has the last word.

mod answer;
mod service;

pub use self::answer::{Answer, Caveat, ConnectOutcome, RequestVerdict};
pub use self::service::{has_several_versions, ssis_service_on_node};
pub(crate) use self::service::{resources_meant_for, ssis_service_for_client};
use crate::decisions::double_hop::StoreSide;
use crate::decisions::served::{self, UnservedCause};
use crate::decisions::ssis;
use crate::model::client::{Access, ConnectName, NameTarget};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Request, RequestAction, StoreName};
use crate::model::ssis::{FolderStore, SqlTarget, TopLevelFolder};
use crate::model::storage::{StoreHost, StoreKind};
use crate::world::{Machine, RunningService, World};

/// The cause of a request's result as a phrase for users, and the ids of the documented rules behind it.
type CauseAndRuleIds = (&'static str, &'static [&'static str]);

/// The running server of a package store, as seen from the SSIS service.
struct ReachedServer {
    /// The node that runs the server; `None` outside the cluster.
    node: Option<NodeId>,
    /// Whether the server is known to be another (virtual) server than SSIS, so that the user's credentials need a
    /// second hop.
    is_separate: bool,
}

/// The SSIS package store (an msdb database or a folder) that a client's request is directed to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestedStore {
    /// The package store that the SSIS service's loaded configuration names.
    AsConfigured,
    /// The request goes to the msdb database of this SQL Server instance, whichever store SSIS is configured
    /// to use.
    Instance(SqlTarget),
    /// The request goes to this package folder, whichever store SSIS is configured to use.
    Folder(StoreId),
    /// The request goes to the top-level folder at this position in the loaded configuration.
    Listed(usize),
    /// The request goes to a top-level folder that leads to no store.
    Nowhere,
}

impl RequestedStore {
    /// Returns the server name with which a client asks for this store.
    pub(crate) fn server_name(self, estate: &Estate, client: ClientId) -> Option<ConnectName> {
        match self.store() {
            Some(store) => served::server_for(estate, client, store),
            None => estate.clients[client].connects_to.clone(),
        }
    }

    pub(crate) fn store(self) -> Option<StoreId> {
        match self {
            RequestedStore::AsConfigured | RequestedStore::Listed(_) | RequestedStore::Nowhere => None,
            RequestedStore::Instance(instance) => instance.store(),
            RequestedStore::Folder(store) => Some(store),
        }
    }
}

/// The state of one client request to the SSIS service while it is evaluated.
struct RequestEvaluation<'a> {
    estate: &'a Estate,
    world: &'a World,
    requested_store: RequestedStore,
    answer: Answer,
}

/// Evaluates a client's request against the SSIS service at the client's server name.
pub(crate) fn evaluate_client_request(
    estate: &Estate,
    world: &World,
    client: ClientId,
    request: Request,
) -> Answer {
    evaluate_request_to_store(estate, world, client, request, RequestedStore::AsConfigured)
}

/// Evaluates a client's request like [`evaluate_client_request`], but can direct it to a given package store
/// regardless of the SSIS configuration.
pub(crate) fn evaluate_request_to_store(
    estate: &Estate,
    world: &World,
    client: ClientId,
    request: Request,
    requested: RequestedStore,
) -> Answer {
    let answer = Answer {
        client,
        request,
        node: None,
        connect: ConnectOutcome::Unavailable,
        verdict: RequestVerdict::Unavailable,
        store: None,
        location: None,
        anonymous: false,
        dcom_not_stated: false,
        detail: "no server answers at the name typed in Management Studio",
        rules: &["ssis:M-5"],
        saved: None,
        unserved: None,
        caveat: None,
        is_one_of_several: false,
    };
    RequestEvaluation { estate, world, requested_store: requested, answer }.evaluate_request()
}

impl RequestEvaluation<'_> {
    fn finish_with_verdict(
        mut self,
        verdict: RequestVerdict,
        detail: &'static str,
        rules: &'static [&'static str],
    ) -> Answer {
        self.answer.verdict = verdict;
        self.answer.detail = detail;
        self.answer.rules = rules;
        self.answer
    }

    /// Evaluates a client's request: checks the server name, the SSIS service and DCOM access, and then the
    /// package store.
    fn evaluate_request(mut self) -> Answer {
        let client = &self.estate.clients[self.answer.client];
        if client.node.is_some_and(|client_node| self.world.nodes[client_node].machine != Machine::On) {
            return self.finish_with_verdict(
                RequestVerdict::Unavailable,
                "the client computer is not running",
                &[],
            );
        }
        let server = self.requested_store.server_name(self.estate, self.answer.client);
        let Some(node) = server.and_then(|name| node_at(self.estate, self.world, name.target)) else {
            return self.answer;
        };
        self.answer.node = Some(node);
        let Some((service, running)) = ssis_service_for_client(
            self.estate,
            self.world,
            self.answer.client,
            node,
            self.requested_store.store(),
        ) else {
            if served::has_unread_services(self.estate, node) {
                return self.answer.for_unknown_configuration();
            }
            let (verdict, detail) = UnservedCause::NoService.verdict();
            return self.finish_with_verdict(verdict, detail, &["ssis:M-5"]);
        };
        if client.node != Some(node) {
            match self.estate.cluster.nodes[node].dcom[self.answer.client.index()] {
                Access::Granted => {}
                Access::NotStated => self.answer.dcom_not_stated = true,
                Access::Denied => {
                    self.answer.connect = ConnectOutcome::DeniedDcom;
                    return self.finish_with_verdict(
                        RequestVerdict::DeniedDcom,
                        "the user has no DCOM access to SSIS on this node (Access is denied)",
                        &["ssis:S-20", "seed:036"],
                    );
                }
            }
        }
        self.answer.connect = ConnectOutcome::Ok;
        if self.requested_store == RequestedStore::AsConfigured
            && ssis::is_loaded_config_unknown(self.estate, self.world, running)
        {
            return self.answer.for_unknown_configuration();
        }
        match self.answer.request.store {
            StoreName::Msdb => self.evaluate_msdb_request(node, service, running),
            StoreName::FileSystem => self.evaluate_file_system_request(node, running),
        }
    }

    fn configured_package_folders(&self, running: RunningService) -> &[TopLevelFolder] {
        let Some(loaded) = running.loaded else { return &[] };
        let folders = &self.estate.configuration(loaded.content).folders;
        if let RequestedStore::Listed(position) = self.requested_store {
            return folders.get(position..=position).unwrap_or_default();
        }
        folders
    }

    /// Returns the SQL Server instances that the loaded SSIS configuration names, each with its `ServerName`.
    fn configured_sql_instances(&self, node: NodeId, running: RunningService) -> Vec<(String, SqlTarget)> {
        let named = |folder: &TopLevelFolder| {
            let target = ssis::sql_target(self.estate, &folder.store, running.by, node)?;
            let FolderStore::SqlServer { server_name, .. } = &folder.store else { return None };
            Some((server_name.clone(), target))
        };
        self.configured_package_folders(running).iter().filter_map(named).collect()
    }

    fn evaluate_msdb_request(mut self, node: NodeId, service: ServiceId, running: RunningService) -> Answer {
        let instance_of = |target: SqlTarget| ssis::follow_listener(self.estate, self.world, target);
        let configured = self.configured_sql_instances(node, running);
        let instances = configured.iter().map(|(_, target)| instance_of(*target));
        let listed: Vec<_> = instances.map(|instance| (instance, instance.store())).collect();
        let (requested_target, intended) = match self.requested_store {
            RequestedStore::Instance(target) => (Some(target), Some(instance_of(target))),
            RequestedStore::Listed(_) => (None, None),
            RequestedStore::Nowhere => (Some(SqlTarget::Nothing), Some(SqlTarget::Nothing)),
            RequestedStore::AsConfigured | RequestedStore::Folder(_) => {
                (None, self.choose_folder_to_open(&listed, self.intended_sql_instance(service, running.by)))
            }
        };

        let matching = configured.iter().find(|(_, target)| Some(instance_of(*target)) == intended);
        let (server_name, target) = match (matching.or(configured.first()), requested_target) {
            (_, Some(requested_target)) if matching.is_none() => (None, requested_target),
            (Some((name, target)), _) => (Some(name.clone()), *target),
            (None, _) => {
                return self.finish_with_verdict(
                    RequestVerdict::Unavailable,
                    "the loaded configuration lists no SQL Server folder",
                    &["ssis:S-15"],
                );
            }
        };
        self.answer.location = server_name;
        let is_wrong_store = intended.is_some_and(|intended| intended != instance_of(target));
        if is_wrong_store && matches!(target, SqlTarget::Unlisted { .. }) {
            let detail =
                "the loaded configuration names a SQL Server outside the estate, not the intended one";
            return self.finish_with_verdict(RequestVerdict::Unavailable, detail, &["ssis:S-15", "ssis:M-2"]);
        }

        let (store, ReachedServer { node: sql_node, is_separate }) =
            match self.resolve_running_instance(target, node, running) {
                Ok(reached) => reached,
                Err((detail, rules)) => {
                    return self.finish_with_verdict(RequestVerdict::Unavailable, detail, rules);
                }
            };
        self.answer.store = Some(store);
        let client_node = self.estate.clients[self.answer.client].node;
        let is_separate_computer = client_node.is_none_or(|own| own != node && Some(own) != sql_node);
        if is_separate && is_separate_computer {
            self.answer.anonymous = true;
            let detail = if running.by.is_none() && sql_node == Some(node) {
                self.answer.caveat = Some(Caveat::MayWorkOnActiveNode);
                "SSIS outside the cluster and a clustered instance count as separate servers (double hop)"
            } else {
                "SSIS cannot pass the user's credentials to SQL Server on another server (double hop)"
            };
            return self.finish_with_verdict(
                RequestVerdict::DeniedDoubleHop,
                detail,
                &["seed:039", "seed:040", "seed:041", "ssis:S-21"],
            );
        }
        let allowed_because: CauseAndRuleIds = match (!is_separate, client_node == Some(node)) {
            (true, _) => {
                ("SSIS and SQL Server count as one server (no double hop)", &["seed:014", "ssis:S-22"])
            }
            (false, true) => ("the client runs on the SSIS node (no double hop)", &["seed:041", "ssis:S-21"]),
            (false, false) => (
                "the client runs on the SQL Server node, which Microsoft's double-hop rule does not block",
                &["seed:041", "ssis:S-21"],
            ),
        };
        self.finish_request_at_store(store, is_wrong_store, allowed_because)
    }

    /// Resolves a `ServerName` to a running instance, or explains why it is unavailable.
    fn resolve_running_instance(
        &self,
        target: SqlTarget,
        node: NodeId,
        running: RunningService,
    ) -> Result<(StoreId, ReachedServer), CauseAndRuleIds> {
        match target {
            SqlTarget::Nothing => Err((
                "the SQL Server specified in the service configuration is not present or is not available",
                &["ssis:S-15", "ssis:M-2"],
            )),
            SqlTarget::Clustered { resource, .. } if !self.world.serving(self.estate, resource) => {
                Err(("SQL Server, which holds msdb, is not online", &["seed:026", "ssis:M-2"]))
            }
            SqlTarget::Clustered { resource, store } => {
                let side = StoreSide::ClusteredInstance(self.estate.resources[resource].group);
                let owner = self.world.owner_of(self.estate, resource);
                Ok((store, self.reach_server(side, Some(owner), node, running)))
            }
            SqlTarget::Local { service: engine, .. }
                if self.world.services[engine].is_none_or(|running| running.hung) =>
            {
                Err((
                    "the stand-alone instance in the configuration is not running",
                    &["ssis:S-15", "ssis:M-2"],
                ))
            }
            SqlTarget::Local { service: engine, store } => {
                let sql_node = self.estate.services[engine].node;
                Ok((store, self.reach_server(StoreSide::Computer, Some(sql_node), node, running)))
            }
            SqlTarget::Listener { access_point, .. } if !self.world.serving(self.estate, access_point) => {
                Err(("the listener in the configuration is not online", &["ssis:S-15", "ssis:M-2"]))
            }
            SqlTarget::Listener { .. } => self.resolve_running_instance(
                ssis::follow_listener(self.estate, self.world, target),
                node,
                running,
            ),
            SqlTarget::Unlisted { store } => match self.reach_host(store, node, running) {
                Some(server) => Ok((store, server)),
                None => Err(("the server in the configuration is not online", &["ssis:S-15", "ssis:M-2"])),
            },
        }
    }

    /// Finds the server of a folder or an unlisted msdb for the SSIS service on `node`. Returns `None` if it is down.
    fn reach_host(&self, store: StoreId, node: NodeId, running: RunningService) -> Option<ReachedServer> {
        let host = self.estate.stores[store].host.unwrap_or(StoreHost::Node(node));
        let host_node = served::node_of_host(self.estate, self.world, host);

        let (side, host_node) = match host {
            StoreHost::Node(_) => (StoreSide::Computer, Some(host_node?)),
            StoreHost::AccessPoint(name) => {
                (StoreSide::AccessPoint(self.estate.resources[name].group), Some(host_node?))
            }
            StoreHost::Outside => (StoreSide::Computer, None),
            StoreHost::Unknown => return Some(ReachedServer { node: host_node, is_separate: false }),
        };
        Some(self.reach_server(side, host_node, node, running))
    }

    fn reach_server(
        &self,
        side: StoreSide<GroupId>,
        server_node: Option<NodeId>,
        ssis_node: NodeId,
        running: RunningService,
    ) -> ReachedServer {
        let ssis_role = running.by.map(|ssis| self.estate.resources[ssis].group);
        ReachedServer {
            node: server_node,
            is_separate: side.is_separate_from(ssis_role, server_node == Some(ssis_node)),
        }
    }

    /// Returns the SQL Server instance that the estate says an SSIS service should use: the one stated for
    /// the cluster resource that controls the service, or else the one for stand-alone services.
    fn intended_sql_instance(&self, service: ServiceId, by: Option<ResourceId>) -> Option<SqlTarget> {
        let node = self.estate.services[service].node;
        let controls_service = |resource| {
            by.map_or(self.estate.service_of(resource, node) == Some(service), |by| by == resource)
        };
        self.estate
            .intended
            .iter()
            .find(|intended_config| controls_service(intended_config.resource))
            .map_or(self.estate.stand_alone_sql, |intended_config| intended_config.sql)
    }

    /// Returns the SSIS package folder that the user opens: the one that the estate intends for the service,
    /// or another configured folder if only that one has the package.
    fn choose_folder_to_open<T: Copy + PartialEq>(
        &self,
        listed: &[(T, Option<StoreId>)],
        intended: Option<T>,
    ) -> Option<T> {
        let has_package = |store: Option<StoreId>| {
            store.zip(self.answer.request.package).is_some_and(|pair| self.world.packages.contains(&pair))
        };
        let looks_further = intended.is_none_or(|intended| {
            self.answer.request.action != RequestAction::Save
                && listed.iter().any(|(one, store)| *one == intended && !has_package(*store))
        });
        listed
            .iter()
            .find(|(_, store)| looks_further && has_package(*store))
            .map(|(one, _)| *one)
            .or(intended)
    }

    fn evaluate_file_system_request(mut self, node: NodeId, running: RunningService) -> Answer {
        let folders: Vec<(String, Option<StoreId>)> = self
            .configured_package_folders(running)
            .iter()
            .filter_map(|folder| match &folder.store {
                FolderStore::FileSystem { store_path, folder } => {
                    Some((store_path.clone(), folder.as_ref().map(|path| path.on(node))))
                }
                FolderStore::SqlServer { .. } => None,
            })
            .collect();
        let listed: Vec<_> = folders.iter().filter_map(|(_, store)| Some(((*store)?, *store))).collect();
        let intended = match self.requested_store {
            RequestedStore::Folder(store) => Some(store),
            RequestedStore::Listed(_) | RequestedStore::Nowhere => None,
            RequestedStore::AsConfigured | RequestedStore::Instance(_) => self.choose_folder_to_open(
                &listed,
                running.by.and_then(|resource| self.estate.intended_config(resource)?.store),
            ),
        };
        let matching = folders.iter().find(|(_, store)| store.is_some() && *store == intended);
        let requested_folder = match self.requested_store {
            RequestedStore::Nowhere => Some((String::new(), None)),
            RequestedStore::Folder(store) if matching.is_none() => {
                Some((folder_path(self.estate, store), Some(store)))
            }
            _ => None,
        };
        let Some((store_path, resolved)) = requested_folder.or_else(|| matching.or(folders.first()).cloned())
        else {
            return self.finish_with_verdict(
                RequestVerdict::Unavailable,
                "the loaded configuration lists no file system folder",
                &["ssis:S-16"],
            );
        };
        self.answer.location = Some(store_path);
        let Some(store) = resolved else {
            return self.finish_with_verdict(
                RequestVerdict::Unavailable,
                "StorePath in the loaded configuration is not a folder",
                &["ssis:S-16"],
            );
        };
        self.access_folder(node, running, store, intended.is_some_and(|intended| intended != store))
    }

    /// Checks that the SSIS service on `node` can reach a package folder, and that the user may use it.
    fn access_folder(
        mut self,
        node: NodeId,
        running: RunningService,
        store: StoreId,
        is_wrong_store: bool,
    ) -> Answer {
        self.answer.store = Some(store);
        let StoreKind::Folder { volume, .. } = self.estate.stores[store].kind else {
            unreachable!("lowering makes a folder store of every store path");
        };
        let is_readable =
            !self.estate.stores[store].is_missing() && self.world.can_read_volume(self.estate, node, volume);
        let Some(server) = self.reach_host(store, node, running).filter(|_| is_readable) else {
            return self.finish_with_verdict(
                RequestVerdict::Unavailable,
                "that node cannot reach the folder in StorePath",
                &["ssis:S-13", "ssis:S-16"],
            );
        };

        if server.is_separate && self.estate.clients[self.answer.client].node != Some(node) {
            self.answer.anonymous = true;
            return self.finish_with_verdict(
                RequestVerdict::DeniedDoubleHop,
                "SSIS cannot pass the user's credentials to the package folder on another computer (double hop)",
                &["seed:038", "ssis:S-21"],
            );
        }
        let Answer { client, request, .. } = self.answer;
        if !self.estate.stores[store].permits(client, server.node.unwrap_or(node), request.action) {
            return self.finish_with_verdict(
                RequestVerdict::DeniedPermission,
                "the user lacks the required permission on the folder",
                &["ssis:S-14", "seed:069"],
            );
        }
        self.finish_request_at_store(
            store,
            is_wrong_store,
            ("SSIS can reach the folder, and the user has permission", &["ssis:S-14", "ssis:S-16"]),
        )
    }

    /// Sets the result of a client's request that has reached an SSIS package store, which may be another
    /// store than the estate intends.
    fn finish_request_at_store(
        mut self,
        store: StoreId,
        is_wrong_store: bool,
        allowed: CauseAndRuleIds,
    ) -> Answer {
        if self.estate.stores[store].is_unverified && !is_wrong_store {
            let detail = "the estate does not show whether this store exists";
            return self.finish_with_verdict(RequestVerdict::Unknown, detail, allowed.1);
        }

        let package = self.answer.request.package;
        if self.answer.request.action == RequestAction::Save {
            self.answer.saved = package.map(|package| (store, package));
        } else if package.is_some_and(|package| !self.world.packages.contains(&(store, package))) {
            let detail = match is_wrong_store {
                true => "SSIS uses the wrong package store, and the package is not in it",
                false => "the package is not in the package store",
            };
            return self.finish_with_verdict(RequestVerdict::MissingPackage, detail, &["ssis:S-16"]);
        }
        match is_wrong_store {
            true => {
                let rules: &'static [&'static str] = match self.answer.request.store {
                    StoreName::Msdb => &["ssis:S-15"],
                    StoreName::FileSystem => &["ssis:S-16"],
                };
                self.finish_with_verdict(
                    RequestVerdict::WrongStore,
                    "the loaded configuration points to another store than the intended one",
                    rules,
                )
            }
            false => self.finish_with_verdict(RequestVerdict::Allowed, allowed.0, allowed.1),
        }
    }
}

/// Returns the node that answers at a server name.
pub(crate) fn node_at(estate: &Estate, world: &World, name: NameTarget) -> Option<NodeId> {
    match name {
        NameTarget::Node(node) => (world.nodes[node].machine == Machine::On).then_some(node),
        NameTarget::NetworkName(name) => world.serving(estate, name).then(|| world.owner_of(estate, name)),
        NameTarget::Nothing => None,
    }
}

fn folder_path(estate: &Estate, store: StoreId) -> String {
    match &estate.stores[store].kind {
        StoreKind::Folder { path, .. } => path.clone(),
        StoreKind::ClusteredMsdb(_) | StoreKind::LocalMsdb(_) | StoreKind::UnlistedMsdb(_) => String::new(),
    }
}
