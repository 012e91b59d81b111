//! The simulated cluster behind the PowerShell module. `docs/serve.md` has the protocol.
//!
//! The module caches every object, and each response contains the objects that changed. All decisions are
//! made here.

mod directory;
mod instances;
mod journal;
mod language;
mod machines;
pub(crate) mod module;
mod objects;
mod properties;
mod requests;

use std::path::Path;

use callboard_sim::live::{LoggedEvent, Simulation};
use callboard_sim::model::time::Millis;
use callboard_validator::change::{LiveCluster, Refusal};
use serde_json::{Map, Value as Json, json};

use self::journal::Journal;
use self::requests::CmdletRequest;
use crate::error::Error;

/// Maximum number of event log entries. The oldest are dropped, as in Windows.
const MAX_EVENTS: usize = 20_000;

/// A simulated cluster that answers the requests of the PowerShell module.
pub(crate) struct Server {
    cluster: LiveCluster,
    journal: Option<Journal>,
    events: Vec<LoggedEvent>,
    /// The objects as they were last sent to the module.
    sent: Map<String, Json>,
    is_sent: bool,
}

impl Server {
    pub(crate) fn new(mut cluster: LiveCluster, state: Option<&Path>) -> Result<Server, Error> {
        let journal = state.map(|path| Journal::open(path, &cluster)).transpose()?;
        instances::install_on_owners(&mut cluster);
        let mut server = Server {
            events: cluster.simulate(Simulation::take_events),
            cluster,
            journal,
            sent: Map::new(),
            is_sent: false,
        };
        server.catch_up(None)?;
        Ok(server)
    }

    pub(crate) fn cluster(&self) -> &LiveCluster {
        &self.cluster
    }

    /// Handles one request. If the cluster refuses it, the response has an `error` field.
    pub(crate) fn answer(&mut self, request: &Json) -> Result<Json, Error> {
        // A `sync` cannot change anything while no event is pending, so it is not written to the journal.
        let is_idle = self.journal.is_some()
            && request["do"] == "sync"
            && self.cluster.simulation().world().queue.is_empty();
        self.catch_up((!is_idle).then_some(request))?;
        let result = if is_idle { Ok(Json::Null) } else { self.execute(request) };
        let mut answer =
            json!({ "clock": self.cluster.simulation().world().now.0, "changed": self.changed_objects() });
        match result {
            Ok(result) => answer["result"] = result,
            Err(why) => answer["error"] = json!(crate::text::phrases::sentence(&why.0)),
        }
        Ok(answer)
    }

    /// Appends the request to the journal, and replays the earlier requests of other processes.
    fn catch_up(&mut self, request: Option<&Json>) -> Result<(), Error> {
        for earlier in self
            .journal
            .as_mut()
            .map(|journal| journal.append_and_read_earlier(request))
            .transpose()?
            .unwrap_or_default()
        {
            // The process that made the request has already received its result.
            let _ = self.execute(&earlier);
        }
        Ok(())
    }

    fn execute(&mut self, request: &Json) -> Result<Json, Refusal> {
        let request = language::in_english(&self.cluster, request);
        let (request, before) = (CmdletRequest(&request), self.cluster.simulation().transitions());
        self.cluster.simulate(|simulation| simulation.wait(request.time("elapsed").unwrap_or(Millis::ZERO)));
        let only_reads = matches!(request.text("do"), "sync" | "sleep" | "events" | "accounts");
        let done = if only_reads { Ok(()) } else { requests::execute(&mut self.cluster, request) };
        self.events.extend(self.cluster.simulate(Simulation::take_events));
        self.events.drain(..self.events.len().saturating_sub(MAX_EVENTS));
        self.is_sent &= only_reads && self.cluster.simulation().transitions() == before;
        done.map(|()| match request.text("do") {
            "events" => machines::events(&self.events, request.text("on")),
            "accounts" => directory::accounts(self.cluster.estate()),
            _ => Json::Null,
        })
    }

    /// Returns the objects that changed since the last response. A removed object maps to null.
    fn changed_objects(&mut self) -> Map<String, Json> {
        if std::mem::replace(&mut self.is_sent, true) {
            return Map::new();
        }
        let before = std::mem::replace(&mut self.sent, objects::all(&self.cluster));
        let gone =
            before.keys().filter(|key| !self.sent.contains_key(*key)).map(|key| (key.clone(), Json::Null));
        gone.chain(
            self.sent
                .iter()
                .filter(|(key, object)| before.get(*key) != Some(object))
                .map(|(key, object)| (key.clone(), object.clone())),
        )
        .collect()
    }
}
