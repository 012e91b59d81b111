//! Row 1 of the comparison: whether clients can manage packages in msdb.

use std::collections::BTreeSet;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ClientId;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::access::{ClientLocation, MsdbAccess};
use callboard_sim::trade_off::subject::Ssis;

use super::{assumptions_used_by_runs, node_loss_label, node_loss_label_with_time};
use crate::json::comparison::{CellV1, MeasurementDetailV1, MeasurementInputV1, ValueV1};

/// Builds the table cell for access to msdb. Its value is the verdict for clients outside the cluster; its
/// individual measurements cover every client.
pub(super) fn msdb_access_cell(measured: &TradeOffMeasurements) -> CellV1 {
    let estate = measured.estate();
    let before = &measured.access[0];
    let reasons: BTreeSet<&str> = remote_client_accesses(before).map(|access| access.answer.detail).collect();
    let connects: BTreeSet<&str> =
        remote_client_accesses(before).map(|access| access.answer.connect.name()).collect();
    let parts = measured.courses.iter().zip(&measured.access).flat_map(|(run, accesses)| {
        let when = node_loss_label(estate, run);
        accesses.iter().map(move |access| msdb_access_measurement(estate, when.clone(), access))
    });
    CellV1 {
        value: ValueV1::Word(remote_client_verdicts(before)),
        unit: "verdict",
        assumed: measured.seats.third_is_assumed,
        detail: format!("connect {}: {}", comma_separated(&connects), comma_separated(&reasons)),
        conditions: msdb_access_conditions(measured),
        inputs: msdb_access_assumptions(measured),
        parts: parts.collect(),
    }
}

fn remote_client_accesses(accesses: &[MsdbAccess]) -> impl Iterator<Item = &MsdbAccess> {
    accesses.iter().filter(|access| access.seat == ClientLocation::ThirdComputer)
}

fn remote_client_verdicts(accesses: &[MsdbAccess]) -> String {
    comma_separated(&remote_client_accesses(accesses).map(|access| access.answer.verdict.name()).collect())
}

fn comma_separated(words: &BTreeSet<&str>) -> String {
    words.iter().copied().collect::<Vec<_>>().join(", ")
}

fn msdb_access_measurement(estate: &Estate, when: String, access: &MsdbAccess) -> MeasurementDetailV1 {
    MeasurementDetailV1 {
        when,
        what: format!("{} {}", access.seat.name(), client_names(estate, &access.clients)),
        value: ValueV1::Word(access.answer.verdict.name().to_owned()),
        unit: "verdict",
        of: None,
        detail: format!("connect {}: {}", access.answer.connect.name(), access.answer.detail),
    }
}

/// Lists the first few client names, and counts the rest.
fn client_names(estate: &Estate, clients: &[ClientId]) -> String {
    const MAX_LISTED_CLIENT_NAMES: usize = 8;
    let mut named: Vec<&str> = Vec::new();
    for client in clients {
        let name = estate.clients[*client].name.as_str();
        if !named.contains(&name) && named.len() < MAX_LISTED_CLIENT_NAMES {
            named.push(name);
        }
    }
    match clients.len().saturating_sub(named.len()) {
        more if more > 0 && named.len() == MAX_LISTED_CLIENT_NAMES => {
            format!("{} and {more} more", named.join(", "))
        }
        _ => named.join(", "),
    }
}

fn msdb_access_conditions(measured: &TradeOffMeasurements) -> Vec<String> {
    let estate = measured.estate();
    let before = remote_client_verdicts(&measured.access[0]);
    let mut conditions = Vec::new();
    for (run, accesses) in measured.courses.iter().zip(&measured.access).skip(1) {
        if remote_client_verdicts(accesses) != before {
            let after = comma_separated(
                &remote_client_accesses(accesses)
                    .map(|access| access.answer.verdict.human_readable())
                    .collect(),
            );
            conditions.push(format!("changes {}: {after}", node_loss_label_with_time(estate, run)));
        }
    }
    let has =
        |verdict| remote_client_accesses(&measured.access[0]).any(|access| access.answer.verdict == verdict);
    if has(RequestVerdict::Allowed) {
        conditions.push("applies while both are in one role and the user has DCOM access to SSIS".to_owned());
    }
    if has(RequestVerdict::DeniedDoubleHop) {
        conditions.push(
            "does not apply to users on the SSIS or SQL Server node, but still applies when one node owns \
             both roles"
                .to_owned(),
        );
    }
    if conditions.is_empty() {
        conditions.push("stays the same after the loss of any one node".to_owned());
    }
    conditions
}

fn msdb_access_assumptions(measured: &TradeOffMeasurements) -> Vec<MeasurementInputV1> {
    let mut inputs = Vec::new();
    let mut assumed = |name: &str, value: String| {
        inputs.push(MeasurementInputV1 { name: name.to_owned(), value, assumed: true });
    };
    if measured.seats.third_is_assumed {
        assumed(
            "client computer",
            "the estate has none outside the cluster, so callboard added one".to_owned(),
        );
    }
    if let Some(name) = &measured.seats.assumed_name {
        let why = match measured.subject.ssis {
            Ssis::Clustered(_) => "the network name of SSIS",
            Ssis::StandAlone(_) => "the network name of SQL Server",
        };
        assumed("server name in Management Studio", format!("{name}, {why}"));
    }
    if measured.access.iter().flatten().any(|access| access.answer.dcom_not_stated) {
        assumed("DCOM permissions", "not stated, so callboard assumes that every user has access".to_owned());
    }
    inputs.extend(assumptions_used_by_runs(measured));
    inputs
}
