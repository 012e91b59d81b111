//! Sentences about a rolling upgrade: the manual steps around the patches, and the risks in the meantime.

use std::collections::BTreeSet;

use callboard_sim::impact::Risk;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::verdict::availability::RollingUpgrade;

use super::quoted_group_name;
use crate::answer::Answer;
use crate::answer::wording::{format_node, format_nodes};
use crate::text::phrases::{join_list, singular_or_plural};
use crate::text::{count_with_noun, tsql};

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

/// Adds the manual steps of an availability group's rolling upgrade to the answer, in order.
pub(in crate::answer) fn add_upgrade_steps(answer: &mut Answer, estate: &Estate, upgrade: &RollingUpgrade) {
    let on =
        |replicas: &[(ResourceId, NodeId)]| -> NodeSet { replicas.iter().map(|(_, node)| *node).collect() };
    let (manual, synchronous) =
        (on(&upgrade.replicas_set_to_manual_failover), on(&upgrade.replicas_made_synchronous));
    if !manual.is_empty() {
        let groups: BTreeSet<String> = upgrade
            .replicas_set_to_manual_failover
            .iter()
            .map(|(one, _)| quoted_group_name(estate, *one))
            .collect();
        answer.note(format!(
            "Automatic failover is off meanwhile: if the primary fails, {} {} offline until somebody acts.",
            join_list(groups.iter().cloned(), "and"),
            singular_or_plural(groups.len(), "stays", "stay")
        ));
        answer.advise(format!(
            "First set FAILOVER_MODE = MANUAL for {}, and at the end AUTOMATIC again.",
            format_nodes(estate, manual)
        ));
    }
    if !synchronous.is_empty() {
        answer.advise(format!(
            "Make {} synchronous for the failover, and at the end asynchronous again.",
            format_nodes(estate, synchronous)
        ));
    }
    for failover in upgrade.failovers.iter().take(MAX_LISTED_FAILOVERS) {
        answer.advise(format!(
            "{}, wait until {} is synchronized and run there: {}",
            failover
                .next_patched_node
                .map_or("Afterwards".to_owned(), |next| format!("Before {}", format_node(estate, next))),
            format_node(estate, failover.target_node),
            tsql::failover_statement(&estate.resources[failover.availability_group].name)
        ));
    }
    if let more @ 1.. = upgrade.failovers.len().saturating_sub(MAX_LISTED_FAILOVERS) {
        answer.advise(format!(
            "`callboard plan --change patch` lists all steps, with {}.",
            count_with_noun(more, "more failover")
        ));
    }
}
