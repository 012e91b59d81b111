//! Measures the network traffic of loading a package from msdb or saving it there: row 3 of Microsoft's table
//! that compares SSIS inside and outside SQL Server's role.

use super::measured_run::MeasuredRun;
use super::probe_clients::ProbeClients;
use super::subject::MeasuredPair;
use crate::decisions::clients::{self, Answer, RequestVerdict};
use crate::model::ids::*;
use crate::model::scenario::{Request, RequestAction, StoreName};
use crate::model::storage::StoreKind;
use crate::model::time::Millis;

/// The cost of one package load or save through the SSIS service of a node, for a user on that node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageTransfer {
    /// Whether the package is loaded or saved.
    pub action: RequestAction,
    /// The node of the SSIS service.
    pub ssis: NodeId,
    /// The node of the SQL Server instance; `None` if the request did not get that far.
    pub sql: Option<NodeId>,
    /// The number of bytes sent between the SSIS node and the SQL Server node.
    pub bytes: u64,
    /// The time that the package takes to cross the network.
    pub time: Millis,
    /// The result of the request.
    pub answer: Answer,
}

/// Measures a load and a save on every node that runs SSIS at the end of a run.
pub(crate) fn measure_transfers(
    probes: &ProbeClients,
    subject: &MeasuredPair,
    run: &MeasuredRun,
) -> Vec<PackageTransfer> {
    let nodes = subject.ssis_nodes(&probes.estate, &run.last);
    let both = |node| [RequestAction::Load, RequestAction::Save].map(|action| (node, action));
    nodes
        .iter()
        .flat_map(both)
        .map(|(node, action)| measure_transfer(probes, subject, run, node, action))
        .collect()
}

fn measure_transfer(
    probes: &ProbeClients,
    subject: &MeasuredPair,
    run: &MeasuredRun,
    ssis: NodeId,
    action: RequestAction,
) -> PackageTransfer {
    let (estate, world) = (&probes.estate, &run.last);
    let request = Request { action, store: StoreName::Msdb, package: None };
    let store = subject.requested_store(estate, world, probes.local[ssis]);
    let answer = clients::evaluate_request_to_store(estate, world, probes.local[ssis], request, store);
    let reached = matches!(answer.verdict, RequestVerdict::Allowed | RequestVerdict::WrongStore);
    let sql = answer.store.filter(|_| reached).and_then(|store| match estate.stores[store].kind {
        StoreKind::ClusteredMsdb(resource) => Some(world.owner_of(estate, resource)),
        StoreKind::LocalMsdb(service) => Some(estate.services[service].node),
        StoreKind::Folder { .. } | StoreKind::UnlistedMsdb(_) => None,
    });
    let over_the_wire = sql.is_some_and(|sql| sql != ssis);
    PackageTransfer {
        action,
        ssis,
        sql,
        bytes: if over_the_wire { estate.transfer.package_size.value } else { 0 },
        time: if over_the_wire { estate.transfer.time() } else { Millis::ZERO },
        answer,
    }
}
