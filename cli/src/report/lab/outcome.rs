//! Simulates one configuration for the double-hop lab (an interactive HTML lesson), with the functions that
//! `callboard hop` uses.

use callboard_diagnosis::lessons::narration::{
    AuthExchange, SQL_SERVER_NAME, SSIS_SERVICE_LABEL, narrate_chain, narrate_ssis,
};
use callboard_sim::call_chain::{self, CallChainFix, CallRoute, ChainAssumption, ChainQuery};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::{Selection, table};
use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::phrases::to_sentence;
use callboard_validator::check;
use callboard_validator::files::Files;
use serde::Serialize;

use super::guide::Check;
use crate::json::hops::HopsV1;
use crate::library::BuiltInFileReader;

const LAB_ESTATE_FILE_NAME: &str = "lab.toml";

/// The simulation of one configuration in the double-hop lab (an interactive HTML lesson): its outcome and
/// its authentication exchanges.
pub(super) struct LabSimulation {
    pub(super) outcome: LabOutcome,
    pub(super) auth_exchanges: Vec<AuthExchange>,
    /// The names of the client and of the two services in the double hop.
    pub(super) client_and_service_names: Vec<String>,
    /// The `callboard` command that reproduces the lab's result from the estate file.
    pub(super) equivalent_command: &'static str,
}

/// The result that the lab's page shows after the last authentication exchange.
#[derive(PartialEq, Serialize)]
pub(super) struct LabOutcome {
    /// The verdict on the connection, with the same values as in the JSON format `hops/1`.
    verdict: &'static str,
    /// The number of the hop whose service refuses the connection, counted from 1.
    pub(super) failing_hop: Option<usize>,
    /// Whether the Kerberos simulation and Microsoft's rule for SSIS disagree. `failing_hop` counts that
    /// as a refusal.
    is_disputed: bool,
    summary: String,
    causes: Vec<String>,
    /// The questions of the guide that find the causes.
    checks: Vec<Check>,
    /// The defaults that the result rests on.
    assumed: Vec<String>,
    /// An assumption that is false as Windows is installed, so that the learner would see another result.
    caveat: Option<String>,
    pub(super) message: Option<String>,
    /// The computers of the client and of the two services in the double hop.
    computers: Vec<String>,
    /// The safest change that makes a refused connection work.
    fix: Option<LabFix>,
}

#[derive(PartialEq, Serialize)]
struct LabFix {
    change: String,
    powershell: Option<String>,
    /// The ticket purges and restarts without which the change shows no effect.
    afterwards: Option<String>,
    cautions: Vec<String>,
}

/// Simulates the only call chain of an estate, or else its only client's access to the packages in msdb.
pub(super) fn simulate_estate(text: &str) -> Option<LabSimulation> {
    let files = |name: &str| {
        if name == LAB_ESTATE_FILE_NAME { Ok(text.as_bytes().to_vec()) } else { BuiltInFileReader.read(name) }
    };
    let report = check::estate(&files, LAB_ESTATE_FILE_NAME);
    let estate = report.model_for_call_analysis()?;
    if estate.call_graph.calls.is_empty() {
        simulate_ssis_double_hop(estate)
    } else {
        simulate_call_chain(estate)
    }
}

fn simulate_call_chain(estate: &Estate) -> Option<LabSimulation> {
    let answer = call_chain::evaluate_chains(
        estate,
        ChainQuery { stated_owners_only: true, skips_defaults: true, ..ChainQuery::default() },
    )?
    .pop()?;
    let chain = crate::answer::chains::result::from_answer(estate, &answer).json;
    let computers = chain.hops.iter().map(|hop| hop.to_computer.clone());
    let mut checks: Vec<Check> =
        answer.outcome.failure_causes.iter().map(|cause| Check::that_finds(&cause.fault)).collect();
    checks.dedup();
    let fix = chain.fixes.into_iter().next();
    let lost_identity =
        answer.fixes.iter().flatten().next().and_then(|fix| describe_lost_identity(&answer.route, fix));
    let outcome = LabOutcome {
        verdict: chain.verdict.name(),
        failing_hop: chain.failing_hop,
        is_disputed: false,
        summary: chain.summary,
        causes: chain.causes,
        checks,
        assumed: chain.assumed,
        caveat: answer.outcome.assumptions.iter().find_map(describe_caveat),
        message: chain.message,
        computers: std::iter::once(answer.route.client.computer.clone()).chain(computers).collect(),
        fix: fix.map(|fix| LabFix {
            change: fix.change,
            powershell: fix.powershell,
            afterwards: fix.afterwards,
            cautions: lost_identity.into_iter().chain(fix.cautions).collect(),
        }),
    };
    let exchanges = narrate_chain(&answer.route, &answer.outcome);
    Some(LabSimulation {
        outcome,
        auth_exchanges: exchanges,
        client_and_service_names: chain.path,
        equivalent_command: "callboard hop lab.toml --as-stated",
    })
}

/// Warns if the last service no longer sees the user after a fix.
fn describe_lost_identity(route: &CallRoute, fix: &CallChainFix) -> Option<String> {
    let account_at = |hop: usize| fix.outcome_after_fix.hops.get(hop)?.authenticated_account.as_ref();
    let (user, account) = (account_at(0)?, account_at(1)?);
    let last = &route.legs.last()?.service.name;
    (user != account).then(|| {
        format!(
            "This gives up every user's identity: {last} sees `{account}` for all of them, so it cannot give them different permissions or audit them. To keep it, let {} use an ordinary account here.",
            route.client.name
        )
    })
}

fn describe_caveat(assumption: &ChainAssumption) -> Option<String> {
    let ChainAssumption::LoopbackAllowed(alias) = assumption else { return None };
    Some(format!(
        "This result needs `{alias}` in the registry value BackConnectionHostNames. As Windows is installed, its loopback check refuses hop 1 with HTTP 401.1."
    ))
}

fn simulate_ssis_double_hop(estate: &Estate) -> Option<LabSimulation> {
    let targets = StoreTarget::all(estate)
        .into_iter()
        .filter(|target| matches!(target, StoreTarget::Msdb(_)))
        .collect();
    let rows =
        table(estate, KdcMode::Windows, &Selection { targets, as_stated: true, ..Selection::default() })?;
    let (row, hop) = (rows.first()?, HopsV1::of(estate, KdcMode::Windows, &rows).hops.into_iter().next()?);
    let (path, user) = (row.followed.way.as_ref()?, &hop.client);
    let (is_allowed, arrives) = (
        matches!(row.followed.answer.verdict, RequestVerdict::Allowed | RequestVerdict::DeniedLogon),
        path.reaches_package_store(),
    );
    let summary = match (is_allowed, arrives) {
        (true, true) => format!("{user} can manage the packages in msdb."),
        (false, false) => format!("{user} can't manage the packages in msdb (double hop)."),
        (false, true) => {
            "The logon arrives in the simulation, but Microsoft does not support this setup.".to_owned()
        }
        (true, false) => {
            format!("Microsoft's rule does not block {user}, but Kerberos does. Expect a refusal.")
        }
    };
    let node = |node| estate.cluster.nodes[node].name.clone();
    let sql_server = estate.resources.iter().find(|resource| resource.name == SQL_SERVER_NAME)?;
    let fix = hop.remedies.first();
    let outcome = LabOutcome {
        verdict: hop.verdict.name(),
        failing_hop: (!is_allowed || !arrives).then_some(2),
        is_disputed: is_allowed != arrives,
        summary,
        causes: vec![if is_allowed {
            to_sentence(hop.detail)
        } else {
            format!("By Microsoft's rule, {}.", hop.detail)
        }],
        checks: (!is_allowed || !arrives).then_some(Check::Hops).into_iter().collect(),
        assumed: vec!["Management Studio and the SSIS service make delegation possible, which Microsoft does not document".to_owned()],
        caveat: None,
        message: hop.seen.first().map(|seen| seen.text.clone()),
        computers: vec![
            hop.computer.clone(),
            node(row.followed.answer.node?),
            node(row.placement.owner(sql_server.group)?),
        ],
        fix: fix.map(|fix| LabFix {
            change: to_sentence(&fix.change),
            powershell: None,
            afterwards: None,
            cautions: Vec::new(),
        }),
    };
    Some(LabSimulation {
        outcome,
        auth_exchanges: narrate_ssis(estate, row, path),
        client_and_service_names: vec![
            user.clone(),
            SSIS_SERVICE_LABEL.to_owned(),
            SQL_SERVER_NAME.to_owned(),
        ],
        equivalent_command: "callboard hop lab.toml --as-stated --client Anna --target msdb",
    })
}
