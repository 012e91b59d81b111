//! Simulates a lesson's question about a chain of service calls.

use callboard_sim::call_chain::{CallChainOutcome, CallRoute, all_routes, simulate_chain};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_validator::check;
use callboard_validator::files::Files;

use super::answer::SimulatedQuestion;
use super::facts::{QuestionSetup, TimelineEntry};
use super::narration::narrate_chain;

/// The name of the in-memory TOML file that holds the estate settings that a lesson's question overrides.
const ESTATE_OVERLAY_FILE_NAME: &str = "change.toml";

/// Simulates the only chain of service calls in an estate, after applying the TOML overlay `change`. Returns
/// `None` unless the estate can be read and has exactly one chain.
pub(super) fn simulate_chain_question(
    files: &dyn Files,
    path: &str,
    change: &str,
) -> Option<SimulatedQuestion> {
    let with_change = |name: &str| {
        if name == ESTATE_OVERLAY_FILE_NAME { Ok(change.as_bytes().to_vec()) } else { files.read(name) }
    };
    let report = check::check_with_overrides(&with_change, path, ESTATE_OVERLAY_FILE_NAME);
    let estate = report.model_for_call_analysis()?;
    let [route] = <[CallRoute; 1]>::try_from(all_routes(estate)).ok()?;
    let placement = RolePlacement::from_stated_owners(estate, &route.roles());
    let outcome = simulate_chain(&route, &placement, KdcMode::Windows);
    let timeline =
        narrate_chain(&route, &outcome).into_iter().map(|exchange| TimelineEntry::from_exchange(&exchange));
    Some(SimulatedQuestion {
        result: outcome.verdict.name().to_owned(),
        file: path.to_owned(),
        title: if change.is_empty() { "as shipped" } else { "with the setup of the question" }.to_owned(),
        setup: call_chain_setup(estate, &route, &placement, &outcome),
        timeline: timeline.collect(),
    })
}

/// Lists the computer and account of each service in a chain, and the SPNs and delegation targets that the
/// estate states.
fn call_chain_setup(
    estate: &Estate,
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> QuestionSetup {
    let mut parts = vec![format!("{}: {}", route.client.computer, route.client.name)];
    for (index, hop) in outcome.hops.iter().enumerate() {
        let endpoint = route.endpoint(index, placement);
        let account = endpoint.network_account().unwrap_or_default();
        let spn = hop.spn.as_ref().map_or(String::new(), |spn| format!(", called as {spn}"));
        parts.push(format!("{}: {}, runs as {account}{spn}", endpoint.computer, endpoint.service.name));
    }
    for account in &estate.domain.stated {
        let spns = account.spns.iter().flatten();
        parts.extend(spns.map(|spn| format!("account {} has the SPN {spn}", account.name)));
        let targets = account.allowed_to_delegate_to.iter();
        parts.extend(targets.map(|spn| format!("account {} may delegate to {spn}", account.name)));
    }
    QuestionSetup { parts, done: Vec::new() }
}
