//! Statements about a rolling upgrade: the manual steps around the patches, and the risks in the meantime.

use std::collections::BTreeSet;

use callboard_sim::impact::Risk;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::verdict::availability::RollingUpgrade;
use callboard_text::count_with_noun;
use callboard_text::phrases::{join_list, singular_or_plural};

use crate::answer::phrases::replicas::failover_command;
use crate::answer::phrases::wording::{format_node, format_nodes, quoted_group_name};
use crate::answer::{Answer, Prominence, Statement};
use crate::json::parts::{LabelV1, StepV1, ToneV1};

/// Maximum number of failovers that are listed as separate steps of a rolling upgrade.
const MAX_LISTED_FAILOVERS: usize = 3;

/// Returns the further failures that the cluster would not survive during a rolling upgrade. Omits those that
/// only follow from replicas in manual failover mode, which [`add_upgrade_steps`] reports once.
pub(in crate::answer) fn risks_beyond_manual_failover(
    estate: &Estate,
    upgrade: &RollingUpgrade,
    risks: &[Risk],
) -> Vec<Risk> {
    let manual: BTreeSet<_> =
        upgrade.replicas_set_to_manual_failover.iter().map(|(one, _)| estate.resources[*one].group).collect();
    let mut risks = risks.to_vec();
    for risk in risks.iter_mut().filter(|risk| !risk.stops_cluster) {
        risk.offline
            .retain(|role| !manual.contains(role) && (risk.lasts || !risk.roles_losing_data.contains(role)));
    }
    risks.retain(Risk::harms_roles);
    risks
}

/// Adds the manual steps of an availability group's rolling upgrade to the answer, in order. `patched` are
/// the nodes that it restarts.
pub(in crate::answer) fn add_upgrade_steps(
    answer: &mut Answer,
    estate: &Estate,
    upgrade: &RollingUpgrade,
    mut patched: &[NodeId],
) {
    let on =
        |replicas: &[(ResourceId, NodeId)]| -> NodeSet { replicas.iter().map(|(_, node)| *node).collect() };
    let (manual, synchronous) =
        (on(&upgrade.replicas_set_to_manual_failover), on(&upgrade.replicas_made_synchronous));
    let mut steps = Vec::new();
    let mut afterwards = Vec::new();
    if !manual.is_empty() {
        let groups: BTreeSet<String> = upgrade
            .replicas_set_to_manual_failover
            .iter()
            .map(|(one, _)| quoted_group_name(estate, *one))
            .collect();
        let risk = format!(
            "automatic failover is off during patching: if the primary fails, {} {} offline until you act",
            join_list(groups.iter().cloned(), "and"),
            singular_or_plural(groups.len(), "stays", "stay")
        );
        answer.state(LabelV1::Risk, [risk]);
        let nodes = format_nodes(estate, manual);
        steps.push(StepV1::new(format!("set {nodes} to manual failover"), []));
        afterwards.push(format!("set {nodes} back to automatic failover"));
    }
    if !synchronous.is_empty() {
        let nodes = format_nodes(estate, synchronous);
        steps.push(StepV1::new(format!("make {nodes} synchronous for the failover"), []));
        afterwards.push(format!("make {nodes} asynchronous again"));
    }
    let patch = |nodes: &[NodeId]| {
        let names = Vec::from_iter(nodes.iter().map(|node| format_node(estate, *node))).join(", then ");
        (!nodes.is_empty()).then(|| StepV1::new(format!("drain, patch, restart and resume {names}"), []))
    };
    for failover in upgrade.failovers.iter().take(MAX_LISTED_FAILOVERS) {
        let next = patched.iter().position(|node| Some(*node) == failover.next_patched_node);
        let (before, after) = patched.split_at(next.unwrap_or(patched.len()));
        steps.extend(patch(before));
        patched = after;
        let text = format!(
            "when {0} is SYNCHRONIZED, fail over; run on {0}",
            format_node(estate, failover.target_node)
        );
        steps.push(StepV1::new(text, [failover_command(estate, failover.availability_group)]));
    }
    if let more @ 1.. = upgrade.failovers.len().saturating_sub(MAX_LISTED_FAILOVERS) {
        let more = count_with_noun(more, "more failover");
        steps.push(StepV1::new(
            format!("go on with {more}, and with the patching, as the plan lists them"),
            [],
        ));
    } else if !steps.is_empty() {
        steps.extend(patch(patched));
    }
    if !afterwards.is_empty() {
        steps.push(StepV1::new(format!("finally, {}", join_list(afterwards, "and")), []));
    }
    if !steps.is_empty() {
        // Below "do not patch", the steps would read as an invitation.
        let weight = if answer.tone() == ToneV1::Bad { Prominence::Verbose } else { Prominence::Normal };
        answer.add(Statement::new(LabelV1::Steps, "").with_steps(steps).weighing(weight));
    }
}
