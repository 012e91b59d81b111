//! The answer to "Would we lose data?".

use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::verdict::availability::Downtime;
use schemars::JsonSchema;
use serde::Serialize;

use super::survival::Doubts;
use crate::analysis::sweep::SweepResult;
use crate::answer::availability::sweep::{describe_data_loss, describe_faults};
use crate::text::phrases::{list, name};
use crate::text::plural;

const MAX_LISTED: usize = 2;

/// Whether a failover can lose committed data.
#[derive(Serialize, JsonSchema)]
pub(super) struct DataRiskV1 {
    /// `none`, `possible` or `unknown`.
    loss: &'static str,
    /// The cases in which it can, the worst first; then what is unknown.
    pub(super) sentences: Vec<String>,
    /// Whether roles have shared disks, whose loss only a backup makes good.
    has_shared_disks: bool,
}

impl DataRiskV1 {
    pub(super) fn of(swept: &SweepResult, doubts: &Doubts) -> DataRiskV1 {
        let estate = &swept.vocabulary.estate;
        let role = |group| name(&estate.groups[estate.resources[group].group].name);
        let risky: Vec<&Downtime> =
            swept.groups.downtimes.iter().filter(|one| one.loss != DataLoss::None).collect();
        let case = |one: &&Downtime| {
            format!(
                "If {}: {} in {}.",
                describe_faults(estate, one),
                describe_data_loss(estate, one),
                role(one.availability_group)
            )
        };
        let mut sentences: Vec<String> = risky.iter().take(MAX_LISTED).map(case).collect();
        if let more @ 1.. = risky.len().saturating_sub(MAX_LISTED) {
            sentences.push(format!("`callboard sweep --show groups` lists {}.", plural(more, "more case")));
        }
        let unplaced = &estate.unplaced_availability_groups;
        let unknown = if !unplaced.is_empty() {
            let groups = list(unplaced.iter().copied().map(role), "and");
            Some(format!(
                "It is unknown whether a failover of {groups} loses data: the estate states no replicas."
            ))
        } else if doubts.is_general || swept.groups.untried > 0 {
            let which = if risky.is_empty() { "a" } else { "any other" };
            Some(format!(
                "It is unknown whether {which} failover loses data: facts are missing, or not everything was tried."
            ))
        } else {
            None
        };
        let worst = risky.iter().map(|one| one.loss).chain(unknown.as_ref().map(|_| DataLoss::Unknown)).max();
        sentences.extend(unknown);
        if sentences.is_empty() {
            sentences.push("No failover after a single failure loses committed data.".to_owned());
        }
        DataRiskV1 {
            loss: worst.unwrap_or(DataLoss::None).name(),
            sentences,
            has_shared_disks: estate
                .resources
                .pairs()
                .any(|(id, one)| one.is_disk() && impact::is_used(estate, id)),
        }
    }
}
