//! Simulates one estate of the lab, with the functions that `hop` uses.

use callboard_sim::call_chain::{self, Query};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::mode::Mode;
use callboard_sim::delegation::step::{HopStep, StepKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::follow::CredentialPath;
use callboard_sim::second_hop::table::{Row, Selection, table};
use callboard_sim::second_hop::target::Target;
use callboard_validator::check;
use callboard_validator::files::Files;
use serde::Serialize;

use crate::analysis::lessons::narration::{Exchange, Narrator, narrate_chain};
use crate::json::chains::ChainV1;
use crate::json::hops::HopsV1;
use crate::library::Library;
use crate::text::phrases::sentence;

const FILE: &str = "lab.toml";
const SSIS: &str = "SSIS";
const SQL_SERVER: &str = "SQL Server";

/// The simulation of one estate.
pub(super) struct Run {
    pub(super) outcome: Outcome,
    pub(super) exchanges: Vec<Exchange>,
    /// The names of the client and its two services.
    pub(super) parties: Vec<String>,
    /// The command that gives the same result.
    pub(super) command: &'static str,
}

/// The result that the page shows after the last exchange.
#[derive(PartialEq, Serialize)]
pub(super) struct Outcome {
    /// The verdict, as `hops/1` has it.
    verdict: &'static str,
    /// The hop whose service refuses, from 1.
    failing_hop: Option<usize>,
    /// Whether Kerberos and Microsoft's rule for SSIS disagree. The page counts that as a refusal.
    is_disputed: bool,
    summary: String,
    causes: Vec<String>,
    pub(super) message: Option<String>,
    /// The computer of each party.
    computers: Vec<String>,
    /// The safest fix.
    fix: Option<Fix>,
}

#[derive(PartialEq, Serialize)]
struct Fix {
    change: String,
    powershell: Option<String>,
    cautions: Vec<String>,
}

/// Simulates the only chain of an estate, or else its only client's access to msdb.
pub(super) fn simulate(text: &str) -> Option<Run> {
    let files = |name: &str| if name == FILE { Ok(text.as_bytes().to_vec()) } else { Library.read(name) };
    let report = check::estate(&files, FILE);
    let estate = report.any_estate()?;
    if estate.calls.calls.is_empty() { simulate_ssis(estate) } else { simulate_chain(estate) }
}

fn simulate_chain(estate: &Estate) -> Option<Run> {
    let answer = call_chain::answers(estate, Query { as_stated: true, ..Query::default() })?.pop()?;
    let chain = ChainV1::of(estate, &answer);
    let computers = chain.hops.iter().map(|hop| hop.to_computer.clone());
    let fix = chain.fixes.into_iter().next();
    let outcome = Outcome {
        verdict: chain.verdict,
        failing_hop: chain.failing_hop,
        is_disputed: false,
        summary: chain.summary,
        causes: chain.causes,
        message: chain.message,
        computers: std::iter::once(answer.route.client.computer.clone()).chain(computers).collect(),
        fix: fix.map(|fix| Fix { change: fix.change, powershell: fix.powershell, cautions: fix.cautions }),
    };
    let exchanges = narrate_chain(&answer.route, &answer.outcome);
    Some(Run { outcome, exchanges, parties: chain.path, command: "callboard hop lab.toml --as-stated" })
}

fn simulate_ssis(estate: &Estate) -> Option<Run> {
    let targets =
        Target::all(estate).into_iter().filter(|target| matches!(target, Target::Msdb(_))).collect();
    let rows = table(estate, Mode::Windows, &Selection { targets, as_stated: true, ..Selection::default() })?;
    let (row, hop) = (rows.first()?, HopsV1::of(estate, Mode::Windows, &rows).hops.into_iter().next()?);
    let (path, user) = (row.followed.way.as_ref()?, &hop.client);
    let (is_allowed, arrives) = (row.followed.answer.verdict == RequestVerdict::Allowed, path.arrives());
    let summary = match (is_allowed, arrives) {
        (true, true) => format!("{user} can manage the packages in msdb."),
        (false, false) => format!("{user} can't manage the packages in msdb (double hop)."),
        (false, true) => {
            "The logon would arrive, but Microsoft does not support this setup. It counts as refused."
                .to_owned()
        }
        (true, false) => {
            format!("Microsoft's rule does not block {user}, but Kerberos does. Expect a refusal.")
        }
    };
    let node = |node| estate.cluster.nodes[node].name.clone();
    let sql_server = estate.resources.iter().find(|resource| resource.name == SQL_SERVER)?;
    let fix = hop.remedies.first();
    let outcome = Outcome {
        verdict: hop.verdict,
        failing_hop: (!is_allowed || !arrives).then_some(2),
        is_disputed: is_allowed != arrives,
        summary,
        causes: vec![if is_allowed {
            sentence(hop.detail)
        } else {
            format!("By Microsoft's rule, {}.", hop.detail)
        }],
        message: hop.seen.first().map(|seen| seen.text.clone()),
        computers: vec![
            hop.computer.clone(),
            node(row.followed.answer.node?),
            node(row.placement.owner(sql_server.group)?),
        ],
        fix: fix.map(|fix| Fix { change: sentence(&fix.change), powershell: None, cautions: Vec::new() }),
    };
    Some(Run {
        outcome,
        exchanges: narrate_ssis(estate, row, path),
        parties: vec![user.clone(), SSIS.to_owned(), SQL_SERVER.to_owned()],
        command: "callboard hop lab.toml --as-stated --client Anna --target msdb",
    })
}

/// The simulation of SSIS has one list of steps for both hops, and none for a first hop within one computer.
fn narrate_ssis(estate: &Estate, row: &Row, path: &CredentialPath) -> Vec<Exchange> {
    let client = &estate.clients[row.client];
    let first = Narrator {
        hop: 1,
        caller: &client.name,
        callee: SSIS,
        user: &client.name,
        account: &path.hop.client.user,
    };
    let second = Narrator { hop: 2, caller: SSIS, callee: SQL_SERVER, ..first };
    let is_local = client.node == row.followed.answer.node;
    let is_first = |step: &HopStep| {
        !is_local && (step.kind <= StepKind::ClientNtlm || step.kind == StepKind::ClientForward)
    };
    let steps = path
        .played
        .steps
        .iter()
        .filter_map(|step| if is_first(step) { &first } else { &second }.describe(step));
    is_local.then(|| first.local_logon()).into_iter().chain(steps).collect()
}
