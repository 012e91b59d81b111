//! The simulated cluster behind the PowerShell module. `docs/serve.md` has the protocol.
//!
//! The module keeps a copy of every object, and each answer brings those that changed. It decides nothing by itself.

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
use self::requests::Request;
use crate::error::Error;

/// An event log overwrites its oldest entries.
const MOST_EVENTS: usize = 20_000;

pub(crate) struct Server {
    cluster: LiveCluster,
    journal: Option<Journal>,
    events: Vec<LoggedEvent>,
    /// The objects as the module has them.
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

    /// A refusal is an answer too.
    pub(crate) fn answer(&mut self, request: &Json) -> Result<Json, Error> {
        // While nothing is due, mere looking is not worth a line in the state file.
        let is_idle = self.journal.is_some()
            && request["do"] == "sync"
            && self.cluster.simulation().world().queue.is_empty();
        self.catch_up((!is_idle).then_some(request))?;
        let result = if is_idle { Ok(Json::Null) } else { self.carry_out(request) };
        let mut answer =
            json!({ "clock": self.cluster.simulation().world().now.0, "changed": self.changed() });
        match result {
            Ok(result) => answer["result"] = result,
            Err(why) => answer["error"] = json!(crate::text::phrases::sentence(&why.0)),
        }
        Ok(answer)
    }

    /// Does what other processes have asked before this request.
    fn catch_up(&mut self, request: Option<&Json>) -> Result<(), Error> {
        for earlier in
            self.journal.as_mut().map(|journal| journal.until(request)).transpose()?.unwrap_or_default()
        {
            // Whoever asked has had the answer.
            let _ = self.carry_out(&earlier);
        }
        Ok(())
    }

    fn carry_out(&mut self, request: &Json) -> Result<Json, Refusal> {
        let request = language::in_english(&self.cluster, request);
        let (request, before) = (Request(&request), self.cluster.simulation().transitions());
        self.cluster.simulate(|simulation| simulation.wait(request.time("elapsed").unwrap_or(Millis::ZERO)));
        let only_reads = matches!(request.text("do"), "sync" | "sleep" | "events" | "accounts");
        let done = if only_reads { Ok(()) } else { requests::carry_out(&mut self.cluster, request) };
        self.events.extend(self.cluster.simulate(Simulation::take_events));
        self.events.drain(..self.events.len().saturating_sub(MOST_EVENTS));
        self.is_sent &= only_reads && self.cluster.simulation().transitions() == before;
        done.map(|()| match request.text("do") {
            "events" => machines::events(&self.events, request.text("on")),
            "accounts" => directory::accounts(self.cluster.estate()),
            _ => Json::Null,
        })
    }

    /// Null stands for an object that is gone.
    fn changed(&mut self) -> Map<String, Json> {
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
