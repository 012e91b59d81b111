//! `hops/1`: the JSON output of `hop`.

use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::delegation::hop::Mechanism;
use callboard_sim::delegation::message;
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::step::HopStep;
use callboard_sim::model::client::Access;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::NOT_SUPPORTED;
use callboard_sim::second_hop::cited::Cited;
use callboard_sim::second_hop::conditions::{self, DoubleHopCase};
use callboard_sim::second_hop::domain;
use callboard_sim::second_hop::follow::{CredentialPathKind, StoreAccess};
use callboard_sim::second_hop::remedy::Remedy;
use callboard_sim::second_hop::table::Row;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_sim::second_hop::words;
use schemars::JsonSchema;
use serde::Serialize;

use super::chains::ChainV1;
use super::cited::CitedV1;

/// The results of all simulated double hops: SSIS requests and chains of calls from a client through several
/// services.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct HopsV1 {
    /// The format identifier, always `hops/1`.
    schema: &'static str,
    /// The kind of domain controller (KDC) that was simulated: `windows`, `samba-4.17` or `samba-4.22`.
    pub mode: &'static str,
    /// The result for each client and SSIS package store, with the roles on each possible owner node.
    pub hops: Vec<PackageStoreRequestV1>,
    /// The remote DCOM access of each client to the SSIS service on each node.
    pub dcom: Vec<DcomV1>,
    /// The verdicts for each SQL Server instance of the cluster, by whether SSIS is a separate server and
    /// whether the client runs on neither server (Microsoft's two conditions for a double hop).
    pub conditions: Vec<DoubleHopConditionsV1>,
    /// The facts about the domain that callboard assumed, because the estate does not state them.
    pub assumed: Vec<String>,
    /// Each chain of calls (client to service to service), once for each assignment of its roles to nodes
    /// that gives a different result.
    pub chains: Vec<ChainV1>,
}

/// The verdicts for one package store under Microsoft's two conditions for a double hop: SSIS and SQL Server
/// are separate (virtual) servers, and the client is on neither of them.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "ConditionsV1")]
pub(crate) struct DoubleHopConditionsV1 {
    /// The name of the SSIS package store.
    pub target: String,
    /// The verdict for each of the four combinations of: SSIS and SQL Server are separate servers or not, and
    /// the client runs on one of them or on neither.
    pub cells: Vec<DoubleHopVerdictV1>,
}

/// The verdict for one combination of Microsoft's two conditions for a double hop: separate servers for SSIS
/// and SQL Server, and a client that runs on neither.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CellV1")]
pub(crate) struct DoubleHopVerdictV1 {
    /// Whether SSIS and SQL Server are separate (virtual) servers.
    pub separate: bool,
    /// Whether the user is at a computer that runs neither SSIS nor SQL Server.
    pub third_computer: bool,
    /// The result according to Microsoft's documented rules, such as `allowed` or `denied-double-hop`.
    pub verdict: &'static str,
    /// The ids of the rules that determined the verdict.
    pub rules: Vec<&'static str>,
}

/// The result of one client's request to one SSIS package store.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "HopV1")]
pub(crate) struct PackageStoreRequestV1 {
    /// The name of the client, or of the node where the user logs on.
    pub client: String,
    /// The computer from which the client connects.
    pub computer: String,
    /// The Windows account of the client's user.
    pub user: String,
    /// The name of the SSIS package store.
    pub target: String,
    /// The owner nodes of the roles for this request, as text.
    pub placement: String,
    /// The protocol exchanges of the request, in order.
    pub steps: Vec<ProtocolExchangeV1>,
    /// The result according to Microsoft's documented rules, such as `allowed` or `denied-double-hop`.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub verdict: RequestVerdict,
    /// The reason for the verdict, in words.
    pub detail: &'static str,
    /// The ids of the rules that determined the verdict.
    pub rules: Vec<&'static str>,
    /// Microsoft's statement that SSIS does not support delegation, if the request would need it.
    pub vendor: Option<&'static str>,
    /// The expected answer of the domain controller (KDC); null if none is involved.
    pub kdc: Option<CitedV1>,
    /// A description of how the user's token is passed on if SSIS and SQL Server are on one computer. This is
    /// inferred; Microsoft does not document it.
    pub token_path: Option<CitedV1>,
    /// The error messages that would appear if the SSIS service tried the client's request.
    pub seen: Vec<ErrorMessageV1>,
    /// The configuration changes that make the request's verdict `allowed`. Each was simulated.
    pub remedies: Vec<RemedyV1>,
    /// The configuration changes that make the domain controller issue the Kerberos ticket for delegation,
    /// although Microsoft still does not support the SSIS request. Each was simulated.
    pub kdc_only: Vec<RemedyV1>,
}

/// One protocol exchange in a double hop, such as a Kerberos ticket request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "StepV1")]
pub(crate) struct ProtocolExchangeV1 {
    /// The keyword of the protocol exchange: `dcom-permission`, `open`, or a step name of the recorded
    /// delegation cases (`hop verify`), such as `client-tgs`.
    pub step: &'static str,
    /// The name of the authentication message exchange in its protocol's terms, such as `TGS-REQ, S4U2Proxy`.
    pub exchange: &'static str,
    /// The account or service that sends the request.
    pub from: String,
    /// The recipient of the request: an account, an SPN, or the KDC (`krbtgt`).
    pub to: String,
    /// The account on whose behalf the request is made.
    #[serde(rename = "as")]
    pub acting_as: String,
    /// The protocol of the exchange: `kerberos`, `ntlm`, `dcom` or `local`.
    pub protocol: &'static str,
    /// Whether the protocol exchange, such as a Kerberos ticket request, succeeded.
    pub allowed: bool,
    /// The error with which the protocol exchange failed; null if it succeeded.
    pub error: Option<String>,
    /// The ids of the authentication rules that decided whether this protocol exchange succeeds.
    pub rules: Vec<&'static str>,
}

/// An error message that a failed double hop causes, and where it appears.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "SeenV1")]
pub(crate) struct ErrorMessageV1 {
    /// The program or log in which the message appears.
    pub at: &'static str,
    /// The text of the error message.
    pub text: String,
}

/// A configuration change that fixes a refused SSIS request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct RemedyV1 {
    /// A description of the configuration change.
    pub change: String,
    /// The result of the suggested configuration change, with its side effects.
    pub effect: CitedV1,
}

/// The remote DCOM access of one client to the SSIS service on one node.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct DcomV1 {
    /// The node whose DCOM permissions apply.
    pub node: String,
    /// The name of the client, or of the node where the user logs on.
    pub client: String,
    /// The Windows account of the client's user.
    pub user: String,
    /// The user's DCOM access: `granted`, `denied` or `not-stated`.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub access: Access,
}

impl HopsV1 {
    /// Converts the simulated SSIS requests to JSON. The field `chains` (calls through several services) is
    /// left empty for the caller to fill in.
    pub(crate) fn of(estate: &Estate, mode: KdcMode, rows: &[Row]) -> Self {
        HopsV1 {
            schema: "hops/1",
            mode: mode.name(),
            hops: rows.iter().map(|row| request_to_json(estate, row)).collect(),
            dcom: dcom_access_to_json(estate, rows),
            conditions: double_hop_conditions(estate, mode, rows),
            assumed: domain::directory_with_assumptions(estate)
                .assumed
                .iter()
                .cloned()
                .chain(credential_guard_note(rows))
                .collect(),
            chains: Vec::new(),
        }
    }
}

/// Returns a note if a request relies on unconstrained delegation, which works in the simulation but fails
/// from a client with Credential Guard (`delegation:D-62`).
fn credential_guard_note(rows: &[Row]) -> Option<String> {
    let mut paths = rows.iter().filter_map(|row| row.followed.way.as_ref());
    paths.any(|way| way.played.mechanism == Some(Mechanism::ForwardedTgt)).then(|| "Credential Guard is off on the client. It is on by default from Windows 11 22H2 and Windows Server 2025, and stops unconstrained delegation: set `credential-guard = 1`".to_owned())
}

/// Evaluates Microsoft's two conditions for a double hop (separate servers, a client on neither) for
/// each requested SQL Server instance, with the owner nodes of the first request to it.
fn double_hop_conditions(estate: &Estate, mode: KdcMode, rows: &[Row]) -> Vec<DoubleHopConditionsV1> {
    let mut first_rows: Vec<&Row> = Vec::new();
    for row in rows {
        if !first_rows.iter().any(|known| known.target == row.target) {
            first_rows.push(row);
        }
    }
    let cell = |cell: DoubleHopCase| DoubleHopVerdictV1 {
        separate: cell.separate,
        third_computer: cell.third_computer,
        verdict: cell.answer.verdict.name(),
        rules: cell.answer.rules.to_vec(),
    };
    let row_conditions = |row: &&Row| {
        let cells = conditions::simulate_double_hop_cases(estate, &row.placement, mode, row.target)?;
        Some(DoubleHopConditionsV1 {
            target: row.target.name(estate),
            cells: cells.into_iter().map(cell).collect(),
        })
    };
    first_rows.iter().filter_map(row_conditions).collect()
}

fn dcom_access_to_json(estate: &Estate, rows: &[Row]) -> Vec<DcomV1> {
    let mut clients: Vec<_> = rows.iter().map(|row| row.client).collect();
    clients.sort();
    clients.dedup();
    let mut entries = Vec::new();
    for (id, node) in estate.cluster.nodes.pairs() {
        for client in clients.iter().filter(|client| estate.clients[**client].node != Some(id)) {
            entries.push(DcomV1 {
                node: node.name.clone(),
                client: estate.clients[*client].name.clone(),
                user: estate.clients[*client].user.clone(),
                access: node.dcom[callboard_sim::model::ids::Id::index(*client)],
            });
        }
    }
    entries
}

fn request_to_json(estate: &Estate, row: &Row) -> PackageStoreRequestV1 {
    let client = &estate.clients[row.client];
    let StoreAccess { answer, way } = &row.followed;
    let is_double_hop = way.as_ref().is_some_and(|way| way.kind == CredentialPathKind::SecondHop);
    let is_denied_by_dcom = answer.connect == ConnectOutcome::DeniedDcom;
    let is_denied = answer.verdict == RequestVerdict::DeniedDoubleHop;
    PackageStoreRequestV1 {
        client: client.name.clone(),
        computer: client.computer.clone(),
        user: client.user.clone(),
        target: row.target.name(estate),
        placement: row.placement.name(estate),
        steps: request_protocol_exchanges(estate, row),
        verdict: answer.verdict,
        detail: answer.detail,
        rules: answer.rules.to_vec(),
        vendor: (is_double_hop || is_denied).then_some(NOT_SUPPORTED),
        kdc: way.as_ref().map(|way| {
            let condition = if is_denied_by_dcom { "if DCOM let the user in: " } else { "" };
            CitedV1(Cited::from(condition).then(words::describe_kdc_result(way)))
        }),
        token_path: way.as_ref().and_then(words::explain_local_connection).map(CitedV1),
        seen: error_messages(estate, &row.followed),
        remedies: row.remedies.iter().map(remedy_to_json).collect(),
        kdc_only: row.kdc_only.iter().map(remedy_to_json).collect(),
    }
}

fn request_protocol_exchanges(estate: &Estate, row: &Row) -> Vec<ProtocolExchangeV1> {
    let StoreAccess { answer, way } = &row.followed;
    let client = &estate.clients[row.client];
    let Some(node) = answer.node else { return Vec::new() };
    let host = &estate.cluster.nodes[node].name;
    let is_local = client.node == Some(node);
    let mut steps = Vec::new();
    if answer.connect != ConnectOutcome::Unavailable {
        let denied = answer.connect == ConnectOutcome::DeniedDcom;
        steps.push(ProtocolExchangeV1 {
            step: "dcom-permission",
            exchange: if is_local { "local call" } else { "DCOM activation" },
            from: client.credentials.user.clone(),
            to: format!("SSIS service on {host}"),
            acting_as: client.credentials.user.clone(),
            protocol: if is_local { "local" } else { "dcom" },
            allowed: !denied,
            error: denied.then(|| "E_ACCESSDENIED (0x80070005): Access is denied".to_owned()),
            rules: if is_local { vec!["seed:041"] } else { vec!["delegation:D-54", "ssis:S-20"] },
        });
    }
    let onward_path = way.iter().filter(|_| answer.connect == ConnectOutcome::Ok);
    steps.extend(onward_path.flat_map(|way| way.played.steps.iter().map(protocol_exchange_to_json)));
    let is_refused = answer.connect == ConnectOutcome::Ok && answer.verdict != RequestVerdict::Allowed;
    if matches!(row.target, StoreTarget::Folder(_)) && is_refused {
        steps.push(ProtocolExchangeV1 {
            step: "open",
            exchange: "opening the folder",
            from: format!("SSIS service on {host}"),
            to: row.target.name(estate),
            acting_as: client.credentials.user.clone(),
            protocol: "local",
            allowed: false,
            error: Some(answer.detail.to_owned()),
            rules: answer.rules.to_vec(),
        });
    }
    steps
}

pub(crate) fn protocol_exchange_to_json(step: &HopStep) -> ProtocolExchangeV1 {
    ProtocolExchangeV1 {
        step: step.kind.name(),
        exchange: step.kind.exchange(),
        from: step.from.clone(),
        to: step.to.clone(),
        acting_as: step.acting_as.clone(),
        protocol: step.kind.protocol().name(),
        allowed: step.is_allowed(),
        error: step.refusal().map(ToString::to_string),
        rules: step.rules.clone(),
    }
}

fn error_messages(estate: &Estate, followed: &StoreAccess) -> Vec<ErrorMessageV1> {
    let messages = match (followed.answer.connect, &followed.way) {
        (ConnectOutcome::DeniedDcom, _) => vec![message::access_denied()],
        (ConnectOutcome::Unavailable, _) => vec![message::server_unavailable()],
        (ConnectOutcome::Ok, Some(way)) => message::messages_of_release(
            &way.played,
            estate.sql_server.map(callboard_sim::model::version::SqlVersion::year),
        ),
        (ConnectOutcome::Ok, None) => Vec::new(),
    };
    messages.into_iter().map(|message| ErrorMessageV1 { at: message.at, text: message.text }).collect()
}

fn remedy_to_json(Remedy { change, effect }: &Remedy) -> RemedyV1 {
    RemedyV1 { change: change.clone(), effect: CitedV1(effect.clone()) }
}
