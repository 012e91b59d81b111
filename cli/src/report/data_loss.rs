//! The report section that answers "Would we lose data?".

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::AvailabilityGroupDowntime;
use callboard_sim::verdict::diagnosis::lost_nodes;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::sweep::SweepResult;
use crate::answer::actions::describe_action;
use crate::answer::availability::sweep::{describe_data_loss, describe_faults};
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, quoted_name};

const MAX_LISTED_DATA_LOSS_CASES: usize = 2;

/// The risk that a failover loses committed data.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "DataRiskV1")]
pub(super) struct DataLossRiskV1 {
    /// Whether committed data can be lost: `none`, `possible` or `unknown`.
    loss: &'static str,
    /// The cases in which a failover can lose data, the worst first, followed by what is unknown.
    pub(super) sentences: Vec<String>,
    /// Whether any role uses a shared disk, whose data only a backup can restore.
    has_shared_disks: bool,
}

impl DataLossRiskV1 {
    pub(super) fn from_sweep(swept: &SweepResult, is_uncertain: bool) -> DataLossRiskV1 {
        let estate = &swept.vocabulary.estate;
        let role = |group| quoted_name(&estate.groups[estate.resources[group].group].name);
        let risky: Vec<&AvailabilityGroupDowntime> = swept
            .availability_groups
            .downtimes
            .iter()
            .filter(|one| one.data_loss != DataLoss::None)
            .collect();
        let case = |one: &&AvailabilityGroupDowntime| {
            format!(
                "If {}: {} in {}.",
                describe_faults(estate, one),
                describe_data_loss(estate, one),
                role(one.availability_group)
            )
        };
        let mut sentences: Vec<String> = risky.iter().take(MAX_LISTED_DATA_LOSS_CASES).map(case).collect();
        if let more @ 1.. = risky.len().saturating_sub(MAX_LISTED_DATA_LOSS_CASES) {
            sentences.push(format!(
                "`callboard sweep --show groups` lists {}.",
                count_with_noun(more, "more case")
            ));
        }
        let stranded = describe_stranded_groups(swept);
        let has_stranded = !stranded.is_empty();
        sentences.extend(stranded);
        let unplaced = &estate.availability_groups_with_unknown_owners;
        let unknown = if !unplaced.is_empty() {
            let groups = join_list(unplaced.iter().copied().map(role), "and");
            Some(format!(
                "It is unknown whether a failover of {groups} loses data: the replicas were not read."
            ))
        } else if is_uncertain || swept.availability_groups.skipped_sequence_count > 0 {
            let which = if risky.is_empty() { "a" } else { "any other" };
            Some(format!(
                "It is unknown whether {which} failover loses data: facts are missing, or not everything was tried."
            ))
        } else {
            None
        };
        let worst = (risky.iter().map(|one| one.data_loss))
            .chain(unknown.as_ref().map(|_| DataLoss::Unknown))
            .chain(has_stranded.then_some(DataLoss::Possible { estimate: None }))
            .max();
        sentences.extend(unknown);
        if sentences.is_empty() {
            sentences.push("No failover after a single failure loses committed data.".to_owned());
        }
        DataLossRiskV1 {
            loss: worst.unwrap_or(DataLoss::None).name(),
            sentences,
            has_shared_disks: estate
                .resources
                .pairs()
                .any(|(id, one)| one.is_disk() && impact::is_needed_by_clients(estate, id)),
        }
    }
}

/// Describes the losses after which a group has only replicas left that can't take over. No failover loses
/// data then, because there is none, which must not read as good news.
fn describe_stranded_groups(swept: &SweepResult) -> Vec<String> {
    let estate = &swept.vocabulary.estate;
    let downtimes = &swept.availability_groups.downtimes;
    if downtimes.is_empty() {
        return Vec::new();
    }
    let world = World::new(&Scenario::without_script(estate.clone()));
    let describe = |view: AvailabilityGroupView<'_>| {
        let strands = |fault: &&Action| {
            let lost = lost_nodes(estate, fault);
            let is_left = |one: &ReplicaId| !estate.replica_nodes(*one).difference(lost).is_empty();
            let mut left = view.group.replicas.iter().copied().filter(is_left).peekable();
            left.peek().is_some() && left.all(|one| view.unfitness(one).is_some())
        };
        let own = downtimes.iter().filter(|one| one.availability_group == view.group.resource);
        let single = own.flat_map(|one| &one.fault_sequences).filter(|sequence| sequence.faults.len() == 1);
        let fault = single.map(|sequence| &sequence.faults[0]).find(strands)?;
        Some(format!(
            "If {}: no replica that is left can take over {}, so its data is out of reach.",
            describe_action(estate, fault),
            quoted_name(&estate.groups[estate.resources[view.group.resource].group].name)
        ))
    };
    AvailabilityGroupView::all(estate, &world).filter_map(describe).take(MAX_LISTED_DATA_LOSS_CASES).collect()
}
