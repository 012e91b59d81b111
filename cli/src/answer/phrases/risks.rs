//! Describes the further failures that the cluster would not survive during or after a run.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_sim::impact::{Risk, services};
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::verb::Action;
use callboard_text::phrases::{join_list, singular_or_plural};
use callboard_validator::written;

use super::actions::describe_connection;
use super::wording::{format_node, format_nodes, format_resource, format_role, format_roles, format_site};
use crate::answer::Statement;
use crate::json::answer::RiskV1;
use crate::json::parts::LabelV1;

/// Describes the further failures that the cluster would not survive, in one clause per set of unavailable
/// nodes. Risks that have passed get clauses of their own.
/// `until` is the opening phrase of the clause about risks that remain although all nodes are up.
/// `running` holds the nodes that are up or paused at the end.
pub(crate) fn describe_risks(
    estate: &Estate,
    risks: &[Risk],
    running: NodeSet,
    until: &str,
    is_certain: bool,
) -> Vec<Statement> {
    const MAX_RISK_CLAUSES: usize = 3;
    let period_of = |risk: &Risk| (risk.away, risk.lasts);
    let mut periods: Vec<(NodeSet, bool)> = Vec::new();
    for period in risks.iter().rev().map(period_of) {
        if !periods.contains(&period) {
            periods.push(period);
        }
    }
    periods.sort_by_cached_key(|period| {
        Reverse(risks.iter().filter(|risk| period_of(risk) == *period).map(weight).max())
    });

    let clause = |period @ (away, lasts): &(NodeSet, bool)| {
        let risks: Vec<&Risk> = risks.iter().filter(|risk| period_of(risk) == *period).collect();
        let when = match away.len() as usize {
            0 if *lasts => until.to_owned(),
            0 => "meanwhile".to_owned(),
            // A paused node keeps its quorum vote, so its failure is still a risk.
            count
                if away
                    .iter()
                    .any(|node| risks.iter().any(|risk| risk.fault == Action::NodePowerOff(node))) =>
            {
                format!(
                    "while {} {} paused or down",
                    format_nodes(estate, *away),
                    singular_or_plural(count, "is", "are")
                )
            }
            count if !lasts => format!(
                "while {} {} unavailable",
                format_nodes(estate, *away),
                singular_or_plural(count, "is", "are")
            ),
            count => format!(
                "until {} {} {}",
                format_nodes(estate, *away),
                singular_or_plural(count, "is", "are"),
                match away.difference(running) {
                    down if down.is_empty() => "resumed",
                    down if down == *away => "back",
                    _ => "available again",
                }
            ),
        };
        (when, describe_each_consequence(estate, &risks, is_certain))
    };

    let mut risks_by_time = Vec::from_iter(periods.iter().take(MAX_RISK_CLAUSES).map(clause));
    risks_by_time.dedup_by(|(later, risk), (when, same)| {
        if risk == same {
            *when += &format!(", and {later}");
        }
        risk == same
    });
    let state = |clause| Statement::new(LabelV1::Risk, clause);
    let mut statements =
        Vec::from_iter(risks_by_time.into_iter().map(|(when, risk)| state(format!("{when}, {risk}"))));
    if let more @ 1.. = periods.len().saturating_sub(MAX_RISK_CLAUSES) {
        statements.push(state(format!("{more} more")).with_option("--show risks"));
    }
    statements
}

/// Words each consequence with the failures that have it, the worst first. Beyond a limit, the mildest are joined.
fn describe_each_consequence(estate: &Estate, risks: &[&Risk], is_certain: bool) -> String {
    const MAX_CONSEQUENCES: usize = 4;
    let mut sorted = risks.to_vec();
    sorted.sort_by_key(|risk| Reverse((risk.stops_cluster, risk.offline.len())));

    let mut classes: Vec<(String, Vec<&Risk>)> = Vec::new();
    for risk in sorted {
        let consequence = describe_consequences(estate, &[risk], is_certain);
        match classes.iter_mut().find(|(known, _)| *known == consequence) {
            Some((_, alike)) => alike.push(risk),
            None => classes.push((consequence, vec![risk])),
        }
    }
    if classes.len() > MAX_CONSEQUENCES {
        let rest = Vec::from_iter(classes.drain(MAX_CONSEQUENCES - 1..).flat_map(|(_, alike)| alike));
        classes.push((describe_consequences(estate, &rest, false), rest));
    }

    let mut clauses = Vec::new();
    for (consequence, alike) in classes {
        let parts = BTreeSet::from_iter(alike.iter().map(|risk| failing_component(estate, &risk.fault)));
        let verb = if clauses.is_empty() { "failed" } else { "did" };
        let again =
            if alike.iter().all(|risk| matches!(risk.fault, Action::Fail(_))) { " again" } else { "" };
        clauses.push(format!("{consequence} if {} {verb}{again}", join_list(parts, "or")));
    }
    clauses.join("; ")
}

pub(crate) fn have_several_consequences(estate: &Estate, risks: &[Risk]) -> bool {
    BTreeSet::from_iter(risks.iter().map(|risk| describe_consequences(estate, &[risk], true))).len() > 1
}

/// Returns whether a further failure could only keep offline the roles that are `down` anyway.
pub(crate) fn is_only_about(risk: &Risk, down: &BTreeSet<GroupId>) -> bool {
    let harmed = [&risk.offline, &risk.roles_losing_data, &risk.roles_breaking_chains];
    risk.lasts
        && !risk.stops_cluster
        && risk.wrong.is_empty()
        && harmed.iter().all(|roles| roles.is_subset(down))
}

/// Ranks a risk: one that outlasts the run first, then by its harm.
fn weight(risk: &Risk) -> (bool, bool, bool, bool) {
    (risk.lasts, risk.stops_cluster, !risk.roles_losing_data.is_empty(), !risk.offline.is_empty())
}

/// Names the component that fails in a fault.
fn failing_component(estate: &Estate, fault: &Action) -> String {
    match fault {
        Action::NodePowerOff(id) => format_node(estate, *id),
        Action::Fail(id) => format_resource(estate, *id),
        Action::SiteLoss(site) => format_site(estate, *site),
        Action::NetworkCut(LinkSelection::Between { those, .. }) => {
            match estate.cluster.stated_sites().find(|(_, site)| site.nodes == *those) {
                Some((site, _)) => format!("the link to {}", format_site(estate, site)),
                None => format!("the link to the subnet of {}", format_nodes(estate, *those)),
            }
        }
        Action::NetworkCut(id) => describe_connection(estate, id),
        _ => "the witness".to_owned(),
    }
}

/// Names what a further failure leaves offline: the role, unless only a helper such as SQL Server Agent fails.
fn name_victim(estate: &Estate, risk: &Risk, role: GroupId) -> String {
    match risk.fault {
        Action::Fail(id)
            if estate.resources[id].group == role
                && estate.resources[id].dependents.is_empty()
                && services(estate, role) != [id] =>
        {
            format_resource(estate, id)
        }
        _ => format_role(estate, role),
    }
}

fn describe_consequences(estate: &Estate, risks: &[&Risk], is_certain: bool) -> String {
    let would = if is_certain { "would" } else { "could" };
    if risks.iter().all(|risk| risk.stops_cluster) {
        return format!("the whole cluster {would} stop");
    }
    let offline: BTreeSet<String> = risks
        .iter()
        .flat_map(|risk| risk.offline.iter().map(|role| name_victim(estate, risk, *role)))
        .collect();
    let wrong: BTreeSet<String> =
        risks.iter().flat_map(|risk| &risk.wrong).map(|id| format_resource(estate, *id)).collect();
    let costs = [(offline, "stay offline"), (wrong, "come back with the wrong configuration")]
        .into_iter()
        .filter(|(names, _)| !names.is_empty());
    let mut costs: Vec<String> =
        costs.map(|(names, cost)| format!("{} {would} {cost}", join_list(names, "and"))).collect();
    let chains: BTreeSet<_> = risks.iter().flat_map(|risk| &risk.roles_breaking_chains).collect();
    if !chains.is_empty() {
        costs.push(format!("authentication through {} could break", format_roles(estate, chains)));
    }
    let loses_data = risks.iter().any(|risk| !risk.roles_losing_data.is_subset(&risk.offline));
    costs.extend(loses_data.then(|| "a forced failover could lose data".to_owned()));
    join_list(costs, "and")
}

/// Converts a risk (a further fault that would take roles offline) to its JSON form.
pub(crate) fn risk_to_json(estate: &Estate, risk: &Risk) -> RiskV1 {
    RiskV1 {
        fault: written::describe_fault(estate, &risk.fault),
        while_away: risk.away.iter().map(|node| estate.cluster.nodes[node].name.clone()).collect(),
        offline: risk.offline.iter().map(|role| estate.groups[*role].name.clone()).collect(),
        wrong: risk.wrong.iter().map(|service| estate.resources[*service].name.clone()).collect(),
        data_loss: risk.roles_losing_data.iter().map(|role| estate.groups[*role].name.clone()).collect(),
        broken_chains: risk
            .roles_breaking_chains
            .iter()
            .map(|role| estate.groups[*role].name.clone())
            .collect(),
    }
}

/// Says which availability groups have lost their last current secondary, or their last replica in a second site.
fn describe_lost_copies(estate: &Estate, lost: NodeSet) -> Option<String> {
    let mut without_secondary = BTreeSet::new();
    let mut in_one_site = BTreeSet::new();
    let is_in_one_site = |copies: &[NodeSet]| {
        estate
            .cluster
            .sites
            .iter()
            .filter(|site| copies.iter().any(|nodes| !nodes.intersection(site.nodes).is_empty()))
            .count()
            < 2
    };
    for group in &estate.availability_groups {
        let current = group.replicas.iter().filter(|id| {
            estate.replicas[**id].synchronization_state != SynchronizationState::NotSynchronizing
        });
        let before = Vec::from_iter(current.map(|id| estate.replica_nodes(*id)));
        let left = Vec::from_iter(
            before.iter().map(|nodes| nodes.difference(lost)).filter(|nodes| !nodes.is_empty()),
        );
        let role =
            group.replicas.first().map(|id| estate.resources[estate.replicas[*id].availability_group].group);
        if before.len() > 1 && left.len() == 1 {
            without_secondary.extend(role);
        } else if !is_in_one_site(&before) && is_in_one_site(&left) {
            in_one_site.extend(role);
        }
    }
    let losses = [
        (without_secondary, "no secondary that receives data"),
        (in_one_site, "no replica in a second site"),
    ];
    let clauses =
        Vec::from_iter(losses.iter().filter(|(roles, _)| !roles.is_empty()).map(|(roles, loss)| {
            format!(
                "{} {} {loss}",
                format_roles(estate, roles),
                singular_or_plural(roles.len(), "has", "have")
            )
        }));
    (!clauses.is_empty())
        .then(|| format!("without {}, {}", format_nodes(estate, lost), clauses.join(", and ")))
}

/// States the risk of a run after which no further failure causes a new outage. The `lost` nodes stay down.
pub(crate) fn describe_remaining_risk(estate: &Estate, lost: NodeSet) -> Statement {
    if let Some(clause) = describe_lost_copies(estate, lost) {
        return Statement::new(LabelV1::Risk, clause);
    }
    let parts = if estate.cluster.stated_sites().count() > 1 { "a node, a site" } else { "a node" };
    Statement::new(LabelV1::Risk, "no new single point of failure")
        .with_detail(format!("one more failure of {parts} or the witness was simulated"))
}
