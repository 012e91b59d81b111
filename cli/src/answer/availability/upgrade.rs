//! Sentences about a rolling upgrade: the manual steps around the patches, and the risks in the meantime.

use std::collections::BTreeSet;

use callboard_sim::impact::Risk;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::verdict::availability::Upgrade;

use super::group_name;
use crate::answer::wording::{node, nodes};
use crate::json::answer::AnswerV1;
use crate::text::phrases::{agree, list};
use crate::text::{plural, tsql};

/// Maximum number of failovers that are listed as separate steps.
const MAX_LISTED: usize = 3;

/// Filters out the risks that only follow from manual failover mode, which [`add_steps`] reports once.
pub(in crate::answer) fn other_risks(estate: &Estate, upgrade: &Upgrade, risks: &[Risk]) -> Vec<Risk> {
    let manual: BTreeSet<_> =
        upgrade.made_manual.iter().map(|(one, _)| estate.resources[*one].group).collect();
    let mut risks = risks.to_vec();
    for risk in risks.iter_mut().filter(|risk| !risk.stops_cluster) {
        risk.offline.retain(|role| !manual.contains(role) && (risk.lasts || !risk.data_loss.contains(role)));
    }
    risks.retain(|risk| !(risk.offline.is_empty() && risk.wrong.is_empty() && risk.data_loss.is_empty()));
    risks
}

/// Adds the manual steps of the upgrade to the answer, in order.
pub(in crate::answer) fn add_steps(answer: &mut AnswerV1, estate: &Estate, upgrade: &Upgrade) {
    let on =
        |replicas: &[(ResourceId, NodeId)]| -> NodeSet { replicas.iter().map(|(_, node)| *node).collect() };
    let (manual, synchronous) = (on(&upgrade.made_manual), on(&upgrade.made_synchronous));
    if !manual.is_empty() {
        let groups: BTreeSet<String> =
            upgrade.made_manual.iter().map(|(one, _)| group_name(estate, *one)).collect();
        answer.sentences.push(format!(
            "Automatic failover is off meanwhile: if the primary fails, {} {} offline until somebody acts.",
            list(groups.iter().cloned(), "and"),
            agree(groups.len(), "stays", "stay")
        ));
        answer.to_do.push(format!(
            "First set FAILOVER_MODE = MANUAL for {}, and at the end AUTOMATIC again.",
            nodes(estate, manual)
        ));
    }
    if !synchronous.is_empty() {
        answer.to_do.push(format!(
            "Make {} synchronous for the failover, and at the end asynchronous again.",
            nodes(estate, synchronous)
        ));
    }
    for failover in upgrade.failovers.iter().take(MAX_LISTED) {
        answer.to_do.push(format!(
            "{}, wait until {} is synchronized and run there: {}",
            failover.before.map_or("Afterwards".to_owned(), |next| format!("Before {}", node(estate, next))),
            node(estate, failover.to),
            tsql::failover(&estate.resources[failover.availability_group].name)
        ));
    }
    if let more @ 1.. = upgrade.failovers.len().saturating_sub(MAX_LISTED) {
        answer.to_do.push(format!(
            "`callboard plan --change patch` lists all steps, with {}.",
            plural(more, "more failover")
        ));
    }
}
