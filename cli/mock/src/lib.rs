//! The simulated cluster behind the PowerShell module. Begin with [`CmdletServer`].
//!
//! The module starts `callboard serve ESTATE` and exchanges one line of JSON each way on standard input and
//! output. No port is opened, and the process ends when its input does. The protocol is private to a module and
//! the program that wrote it, and can change.
//!
//! ```json
//! {"do":"move","name":"SQLG","to":"N2","wait":-1,"on":"N1","elapsed":12}
//! {"clock":52012,"changed":{"ClusterGroup/ID":{"Name":"SQLG","OwnerNode":"N2"}},"result":null}
//! ```
//!
//! The module caches every object, and `changed` has those that differ from the last response, so reading needs no
//! request. A refusal has `error` instead of `result`. All decisions are made here.
//!
//! `sql` is the simulated SQL Server. The module itself is in `cli/mock/modules`.
//!
//! This crate uses the simulator, the validator and `callboard-text`.

#![allow(missing_docs, reason = "only callboard's own crates use these items")]

mod data_files;
mod directory;
mod installations;
mod instances;
mod journal;
mod language;
mod machines;
pub mod module;
mod objects;
mod properties;
mod releases;
mod requests;
mod sql;
mod ssis;

use std::path::Path;

use callboard_sim::live::{LoggedEvent, Simulation, Workload};
use callboard_sim::model::time::Millis;
use callboard_validator::change::{ClusterDescription, LiveCluster, Refusal};
use serde_json::{Map, Value as Json, json};

pub use self::journal::JournalError;
use self::journal::RequestJournal;
use self::requests::CmdletRequest;
use self::sql::{Batch, Settings, SqlState};

/// Maximum number of event log entries. The oldest are dropped, as in Windows.
const MAX_EVENT_LOG_ENTRIES: usize = 20_000;

/// A simulated cluster that answers the requests of the PowerShell module.
pub struct CmdletServer {
    cluster: LiveCluster,
    sql: SqlState,
    journal: Option<RequestJournal>,
    event_log: Vec<LoggedEvent>,
    /// The cluster objects as they were last sent to the PowerShell module.
    sent_objects: Map<String, Json>,
    is_client_up_to_date: bool,
}

/// Returns a request that only lets the time of another one pass.
fn as_sync(request: &Json) -> Json {
    let kept = ["on", "elapsed"].into_iter().chain(Settings::FIELDS);
    let kept = kept.filter_map(|key| Some((key, request.get(key)?.clone())));
    kept.chain([("do", json!("sync"))]).collect()
}

impl CmdletServer {
    pub fn new(mut cluster: LiveCluster, state: Option<&Path>) -> Result<CmdletServer, JournalError> {
        let journal = state.map(|path| RequestJournal::open(path, &cluster)).transpose()?;
        instances::install_on_possible_owners(&mut cluster);
        let mut server = CmdletServer {
            event_log: cluster.simulate(Simulation::take_events),
            sql: SqlState::new(&mut cluster),
            cluster,
            journal,
            sent_objects: Map::new(),
            is_client_up_to_date: false,
        };
        server.sync_journal(None)?;
        Ok(server)
    }

    /// Returns the cluster as an export would show it now.
    pub fn export(&self) -> ClusterDescription {
        self.cluster.snapshot_with_stopped_instances()
    }

    /// Handles one request. If the cluster refuses it, the response has an `error` field.
    pub fn handle_request(&mut self, request: &Json) -> Result<Json, JournalError> {
        let query = (request["do"] == "sql").then(|| Batch::read(CmdletRequest(request)));
        let result = match query.filter(Batch::only_reads) {
            None => self.record_and_execute(request)?,
            // The journal keeps of a query only the time that has passed.
            Some(query) => self
                .record_and_execute(&as_sync(request))?
                .and_then(|_| sql::execute(&mut self.cluster, &mut self.sql, CmdletRequest(request), &query)),
        };
        let mut answer =
            json!({ "clock": self.cluster.simulation().world().now.0, "changed": self.changed_objects() });
        match result {
            Ok(result) => answer["result"] = result,
            Err(why) => answer["error"] = json!(callboard_text::phrases::to_sentence(&why.0)),
        }
        Ok(answer)
    }

    fn record_and_execute(&mut self, request: &Json) -> Result<Result<Json, Refusal>, JournalError> {
        // A `sync` cannot change anything while no event is pending, so it is not written to the journal.
        let is_idle = self.journal.is_some()
            && request["do"] == "sync"
            && self.cluster.simulation().world().queue.is_empty();
        self.sync_journal((!is_idle).then_some(request))?;
        Ok(if is_idle { Ok(Json::Null) } else { self.execute_request(request) })
    }

    /// Appends the request to the journal, and replays the earlier requests of other processes.
    fn sync_journal(&mut self, request: Option<&Json>) -> Result<(), JournalError> {
        for earlier in self
            .journal
            .as_mut()
            .map(|journal| journal.append_and_catch_up(request))
            .transpose()?
            .unwrap_or_default()
        {
            // The process that made the request has already received its result.
            let _ = self.execute_request(&earlier);
        }
        Ok(())
    }

    fn execute_request(&mut self, request: &Json) -> Result<Json, Refusal> {
        let request = language::translate_request(&self.cluster, request);
        let (request, before) = (CmdletRequest(&request), self.cluster.simulation().transitions());
        let settings = Settings::read(request)?;
        settings.apply(&mut self.cluster, false);
        self.sql.note_faults(&self.cluster, &settings);
        self.sql.wait(&mut self.cluster, request.millis_field("elapsed").unwrap_or(Millis::ZERO));
        let only_reads =
            matches!(request.str_field("do"), "sync" | "sleep" | "events" | "accounts" | "downtime");
        let done = match request.str_field("do") {
            _ if only_reads => Ok(Json::Null),
            "sql" => sql::execute(&mut self.cluster, &mut self.sql, request, &Batch::read(request)),
            verb => {
                settings.apply(&mut self.cluster, verb == "start-service");
                let done = requests::execute_cmdlet(&mut self.cluster, request);
                self.sql.reconcile(&mut self.cluster);
                done.map(|()| Json::Null)
            }
        };
        self.event_log.extend(self.cluster.simulate(Simulation::take_events));
        self.event_log.drain(..self.event_log.len().saturating_sub(MAX_EVENT_LOG_ENTRIES));
        self.is_client_up_to_date &= only_reads && self.cluster.simulation().transitions() == before;
        done.map(|result| match request.str_field("do") {
            "events" => machines::node_events(&self.event_log, request.str_field("on")),
            "accounts" => directory::accounts_to_json(self.cluster.estate()),
            "downtime" => self.downtime_to_json(),
            _ => result,
        })
    }

    /// Returns the milliseconds for which each resource that clients use has not worked since the start.
    fn downtime_to_json(&self) -> Json {
        let simulation = self.cluster.simulation();
        let times = simulation.availability().downtimes(simulation.world().now);
        let of_resources = times.filter_map(|(workload, time)| match workload {
            Workload::Resource(name) if time > Millis::ZERO => Some((name.clone(), json!(time.0))),
            _ => None,
        });
        of_resources.collect()
    }

    /// Returns the objects that changed since the last response. A removed object maps to null.
    fn changed_objects(&mut self) -> Map<String, Json> {
        if std::mem::replace(&mut self.is_client_up_to_date, true) {
            return Map::new();
        }
        let before = std::mem::replace(&mut self.sent_objects, objects::cluster_objects(&self.cluster));
        let gone = before
            .keys()
            .filter(|key| !self.sent_objects.contains_key(*key))
            .map(|key| (key.clone(), Json::Null));
        gone.chain(
            self.sent_objects
                .iter()
                .filter(|(key, object)| before.get(*key) != Some(object))
                .map(|(key, object)| (key.clone(), object.clone())),
        )
        .collect()
    }
}
