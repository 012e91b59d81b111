//! Simulates a question about a chain of calls.

use callboard_sim::call_chain::{ChainOutcome, Route, follow, routes};
use callboard_sim::delegation::mode::Mode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::Placement;
use callboard_validator::check;
use callboard_validator::files::Files;

use super::answer::SimulatedQuestion;
use super::facts::{Fact, Situation};
use super::narration::narrate_chain;

/// The name under which the change of a question is read.
const CHANGE: &str = "change.toml";

/// Follows the only chain of an estate, with `change` laid over the estate.
pub(super) fn simulate(files: &dyn Files, path: &str, change: &str) -> Option<SimulatedQuestion> {
    let with_change =
        |name: &str| if name == CHANGE { Ok(change.as_bytes().to_vec()) } else { files.read(name) };
    let report = check::check_patched(&with_change, path, CHANGE);
    let estate = report.any_estate()?;
    let [route] = <[Route; 1]>::try_from(routes(estate)).ok()?;
    let placement = Placement::stated_for(estate, &route.roles());
    let outcome = follow(&route, &placement, Mode::Windows);
    let timeline = narrate_chain(&route, &outcome).into_iter().map(|exchange| Fact {
        at_ms: 0,
        at: format!("hop {}", exchange.hop),
        node: String::new(),
        text: exchange.text.replace('`', ""),
        rules: Vec::new(),
    });
    Some(SimulatedQuestion {
        result: outcome.verdict.name().to_owned(),
        played: path.to_owned(),
        title: if change.is_empty() { "as shipped" } else { "with the setup of the question" }.to_owned(),
        stage: situation(estate, &route, &placement, &outcome),
        timeline: timeline.collect(),
    })
}

/// Lists who runs where, and the SPNs and delegation lists that the estate states.
fn situation(estate: &Estate, route: &Route, placement: &Placement, outcome: &ChainOutcome) -> Situation {
    let mut parts = vec![format!("{}: {}", route.client.computer, route.client.name)];
    for (index, hop) in outcome.hops.iter().enumerate() {
        let endpoint = route.endpoint(index, placement);
        let account = endpoint.network_account().unwrap_or_default();
        let spn = hop.spn.as_ref().map_or(String::new(), |spn| format!(", SPN {spn}"));
        parts.push(format!("{}: {}, runs as {account}{spn}", endpoint.computer, endpoint.service.name));
    }
    for account in &estate.domain.stated {
        let spns = account.spns.iter().flatten();
        parts.extend(spns.map(|spn| format!("account {} has the SPN {spn}", account.name)));
        let targets = account.allowed_to_delegate_to.iter();
        parts.extend(targets.map(|spn| format!("account {} may delegate to {spn}", account.name)));
    }
    Situation { parts, done: Vec::new() }
}
