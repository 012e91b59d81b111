//! Measures which clients can reach the packages in msdb: row 1 of Microsoft's table that compares SSIS
//! inside and outside SQL Server's role.

use std::collections::BTreeMap;

use super::measured_run::MeasuredRun;
use super::probe_clients::ProbeClients;
use super::subject::MeasuredPair;
use crate::decisions::clients::Answer;
use crate::model::ids::*;
use crate::model::scenario::{Request, RequestAction, StoreName};
use crate::second_hop::follow::decide_request_to;
use crate::world::Machine;

/// The location of a client relative to SSIS and SQL Server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClientLocation {
    /// A computer outside the cluster.
    ThirdComputer,
    /// A node that runs both SSIS and SQL Server.
    BothNode,
    /// A node that runs SSIS but not SQL Server.
    SsisNode,
    /// The node that runs SQL Server but not SSIS.
    SqlNode,
    /// A node that runs neither SSIS nor SQL Server.
    OtherNode,
}

impl ClientLocation {
    /// The name of the location for users.
    pub fn name(self) -> &'static str {
        match self {
            ClientLocation::ThirdComputer => "client computer",
            ClientLocation::BothNode => "node of both",
            ClientLocation::SsisNode => "SSIS node",
            ClientLocation::SqlNode => "SQL Server node",
            ClientLocation::OtherNode => "other node",
        }
    }
}

/// Clients in the same location that got the same answer when they listed msdb.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MsdbAccess {
    /// The location of the clients.
    pub seat: ClientLocation,
    /// The clients that got the same result when they listed the packages in msdb.
    pub clients: Vec<ClientId>,
    /// The result of listing the packages in msdb, as the first client in `clients` got it.
    pub answer: Answer,
}

/// Lists the packages in msdb at the end of a run, from every client whose computer is running.
pub(crate) fn measure_msdb_access(
    probes: &ProbeClients,
    subject: &MeasuredPair,
    run: &MeasuredRun,
) -> Vec<MsdbAccess> {
    let (estate, world) = (&probes.estate, &run.last);
    let request = Request { action: RequestAction::List, store: StoreName::Msdb, package: None };
    let (ssis, sql) = (subject.ssis_nodes(estate, world), subject.sql_node(estate, world));
    let mut by_answer: BTreeMap<(ClientLocation, &str, &str, &str), MsdbAccess> = BTreeMap::new();
    for (clients_alike, client) in probes.shown.iter().filter_map(|alike| Some((alike, *alike.first()?))) {
        let location = match estate.clients[client].node {
            None => ClientLocation::ThirdComputer,
            Some(node) if world.nodes[node].machine != Machine::On => continue,
            Some(node) => match (ssis.contains(node), sql == Some(node)) {
                (true, true) => ClientLocation::BothNode,
                (true, false) => ClientLocation::SsisNode,
                (false, true) => ClientLocation::SqlNode,
                (false, false) => ClientLocation::OtherNode,
            },
        };
        let answer =
            decide_request_to(estate, world, client, request, subject.requested_store(estate, world, client))
                .answer;
        let same = (location, answer.connect.name(), answer.verdict.name(), answer.detail);
        let access = MsdbAccess { seat: location, clients: Vec::new(), answer };
        by_answer.entry(same).or_insert(access).clients.extend(clients_alike);
    }
    by_answer.into_values().collect()
}
