//! Describes the further failures that the cluster would not survive during or after a run.

use std::collections::BTreeSet;

use callboard_sim::impact::Risk;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::verb::Action;
use callboard_validator::written;

use super::actions::describe_connection;
use super::wording::{node, nodes, resource, role};
use crate::json::answer::RiskV1;
use crate::text::phrases::{agree, list};

/// Returns one sentence per set of unavailable nodes. `until` opens the sentence for lasting risks that exist
/// with all nodes up.
pub(super) fn sentences(estate: &Estate, risks: &[Risk], until: &str) -> Vec<String> {
    const MAX_SENTENCES: usize = 3;
    let mut stretches: Vec<NodeSet> = Vec::new();
    for risk in risks.iter().rev() {
        if !stretches.contains(&risk.away) {
            stretches.push(risk.away);
        }
    }
    let sentence = |away: &NodeSet| {
        let risks: Vec<&Risk> = risks.iter().filter(|risk| risk.away == *away).collect();
        let when = match away.len() as usize {
            0 if risks.iter().any(|risk| risk.lasts) => until.to_owned(),
            0 => "Meanwhile".to_owned(),
            // A paused node keeps its quorum vote, so its failure is still a risk.
            count
                if away
                    .iter()
                    .any(|node| risks.iter().any(|risk| risk.fault == Action::NodePowerOff(node))) =>
            {
                format!("While {} {} paused or down", nodes(estate, *away), agree(count, "is", "are"))
            }
            count => format!("Until {} {} back", nodes(estate, *away), agree(count, "is", "are")),
        };
        let again =
            if risks.iter().all(|risk| matches!(risk.fault, Action::Fail(_))) { " again" } else { "" };
        format!(
            "{when}, {} must not fail{again}: {}.",
            list(
                risks.iter().map(|risk| failing_component(estate, &risk.fault)).collect::<BTreeSet<_>>(),
                "and"
            ),
            describe_cost(estate, &risks)
        )
    };
    let mut sentences: Vec<String> = stretches.iter().take(MAX_SENTENCES).map(sentence).collect();
    if let more @ 1.. = stretches.len().saturating_sub(MAX_SENTENCES) {
        sentences.push(format!("There are such risks at {more} more of the steps (--show risks)."));
    }
    sentences
}

/// Names the component that fails in a fault.
fn failing_component(estate: &Estate, fault: &Action) -> String {
    match fault {
        Action::NodePowerOff(of) => node(estate, *of),
        Action::Fail(of) => resource(estate, *of),
        Action::NetworkCut(of) => describe_connection(estate, of),
        _ => "the witness".to_owned(),
    }
}

fn describe_cost(estate: &Estate, risks: &[&Risk]) -> String {
    let would = if risks.iter().all(|risk| risk.offline == risks[0].offline) { "would" } else { "could" };
    if risks.iter().any(|risk| risk.stops_cluster) {
        return format!("the whole cluster {would} stop");
    }
    let offline: BTreeSet<String> =
        risks.iter().flat_map(|risk| &risk.offline).map(|of| role(estate, *of)).collect();
    let wrong: BTreeSet<String> =
        risks.iter().flat_map(|risk| &risk.wrong).map(|of| resource(estate, *of)).collect();
    let costs = [(offline, "stay offline"), (wrong, "come back with the wrong configuration")]
        .into_iter()
        .filter(|(names, _)| !names.is_empty());
    let mut costs: Vec<String> =
        costs.map(|(names, cost)| format!("{} {would} {cost}", list(names, "and"))).collect();
    let loses_data = risks.iter().any(|risk| !risk.data_loss.is_subset(&risk.offline));
    costs.extend(loses_data.then(|| "going on could lose data".to_owned()));
    list(costs, "and")
}

/// Converts a risk to its JSON form.
pub(super) fn to_json(estate: &Estate, risk: &Risk) -> RiskV1 {
    RiskV1 {
        fault: written::line(estate, &risk.fault),
        while_away: risk.away.iter().map(|node| estate.cluster.nodes[node].name.clone()).collect(),
        offline: risk.offline.iter().map(|role| estate.groups[*role].name.clone()).collect(),
        wrong: risk.wrong.iter().map(|service| estate.resources[*service].name.clone()).collect(),
        data_loss: risk.data_loss.iter().map(|role| estate.groups[*role].name.clone()).collect(),
    }
}
