//! The report section that answers "Would we lose data?".

use std::collections::BTreeSet;

use callboard_diagnosis::single_failures::unjoined_databases;
use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::availability::AvailabilityGroupDowntime;
use callboard_text::count_with_noun;
use callboard_text::like_groups;
use callboard_text::phrases::{join_list, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use crate::answer::phrases::data_loss::{describe_data_loss, describe_faults, describe_first_faults};
use crate::answer::phrases::wording::quoted_group_name;
use crate::answer::{Answer, Prominence, Statement};
use crate::json::parts::LabelV1;

const MAX_LISTED_DATA_LOSS_CASES: usize = 2;

/// The risk that a failover loses committed data.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "DataRiskV1")]
pub(super) struct DataLossRiskV1 {
    /// Whether committed data can be lost: `none`, `possible` or `unknown`.
    loss: &'static str,
    /// The cases in which a failover can lose data, the worst first, followed by what is unknown.
    sentences: Vec<String>,
    /// Whether any role uses a shared disk, whose data only a backup can restore.
    has_shared_disks: bool,
    #[serde(skip)]
    pub(super) is_uncertain: bool,
}

impl DataLossRiskV1 {
    /// Describes the risk, and adds its statements to `answer`.
    pub(super) fn from_sweep(swept: &SweepResult, is_uncertain: bool, answer: &mut Answer) -> DataLossRiskV1 {
        let estate = &swept.vocabulary.estate;
        let role = |group| quoted_group_name(estate, group);
        let downtimes = swept.availability_groups.downtimes.iter();
        let (stranded, mut risky): (Vec<_>, Vec<_>) =
            downtimes.filter(|one| one.data_loss != DataLoss::None).partition(|one| one.is_stranded);
        risky.sort_by_key(|one| unjoined_databases(estate, one).is_empty());
        let mut clauses = limited(describe_cases(estate, &risky));
        let further_cases = 1..clauses.len();
        clauses.extend(limited(describe_stranded_groups(estate, &stranded)));
        let unplaced = &estate.availability_groups_with_unknown_owners;
        let unknown = if !unplaced.is_empty() {
            let groups = join_list(unplaced.iter().copied().map(role), "and");
            Some(format!(
                "it is unknown whether a failover of {groups} loses data: its replicas were not collected"
            ))
        } else if is_uncertain || swept.availability_groups.skipped_sequence_count > 0 {
            let which = if risky.is_empty() { "a" } else { "any other" };
            Some(format!(
                "it is unknown whether {which} failover loses data: some facts or simulations are missing"
            ))
        } else {
            None
        };
        let worst = (risky.iter().chain(&stranded).map(|one| one.data_loss))
            .chain(unknown.as_ref().map(|_| DataLoss::Unknown))
            .max();
        let is_uncertain = unknown.is_some();
        clauses.extend(unknown);
        if clauses.is_empty() {
            clauses.push("no failover after a single failure loses committed data".to_owned());
        }
        // The table has a column for data loss, so neither good news nor a second case needs a line.
        for (at, clause) in clauses.iter().enumerate() {
            let weight = if worst.is_none() || further_cases.contains(&at) {
                Prominence::Verbose
            } else {
                Prominence::Normal
            };
            answer.add(Statement::new(LabelV1::Data, clause).weighing(weight));
        }
        DataLossRiskV1 {
            loss: worst.unwrap_or(DataLoss::None).name(),
            sentences: clauses.iter().map(|clause| to_sentence(clause)).collect(),
            is_uncertain,
            has_shared_disks: estate
                .resources
                .pairs()
                .any(|(id, one)| one.is_disk() && impact::is_needed_by_clients(estate, id)),
        }
    }
}

/// Says once what the same faults do to the data of several groups.
fn describe_cases(estate: &Estate, downtimes: &[&AvailabilityGroupDowntime]) -> Vec<String> {
    let mut cases: Vec<(String, Vec<&str>)> = Vec::new();
    for one in downtimes {
        let case = format!("if {}: {}", describe_faults(estate, one), describe_data_loss(estate, one));
        let role = estate.groups[estate.resources[one.availability_group].group].name.as_str();
        match cases.iter_mut().find(|(known, _)| *known == case) {
            Some((_, roles)) => roles.push(role),
            None => cases.push((case, vec![role])),
        }
    }
    let all = like_groups::names(estate);
    cases.iter().map(|(case, roles)| format!("{case} in {}", like_groups::name_all(roles, &all))).collect()
}

/// Describes the first loss of each group that leaves it no replica which can take over.
fn describe_stranded_groups(estate: &Estate, downtimes: &[&AvailabilityGroupDowntime]) -> Vec<String> {
    let mut named = BTreeSet::new();
    let describe = |one: &&AvailabilityGroupDowntime| {
        format!(
            "if {}, no remaining replica can take over {}, so its data is unavailable",
            describe_first_faults(estate, one),
            quoted_group_name(estate, one.availability_group)
        )
    };
    downtimes.iter().filter(|one| named.insert(one.availability_group)).map(describe).collect()
}

fn limited(mut cases: Vec<String>) -> Vec<String> {
    if cases.len() > MAX_LISTED_DATA_LOSS_CASES {
        let more = cases.split_off(MAX_LISTED_DATA_LOSS_CASES).len();
        cases.push(format!(
            "{}; `callboard sweep --show groups` lists all",
            count_with_noun(more, "more case")
        ));
    }
    cases
}
