//! Describes a sweep's results for availability groups: which faults take each down, for how long, and how to
//! recover.

use callboard_sim::decisions::availability::recovery::RecoveryAction;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::verdict::OfflineCause;
use callboard_sim::verdict::availability::{
    AvailabilityGroupDowntime, AvailabilityGroupSweep, FaultSequence,
};

use super::{QUERY_REPLICA_STATES_ADVICE, quoted_group_name};
use crate::answer::actions::describe_action;
use crate::answer::failure_causes;
use crate::answer::parts::Topic;
use crate::answer::wording::format_node;
use crate::answer::{Answer, Unknown};
use crate::json::availability::AvailabilityGroupDowntimeV1;
use crate::text::count_with_noun;
use crate::text::phrases::{display_duration, join_list, singular_or_plural, to_sentence};

const MAX_LISTED_DOWNTIMES: usize = 4;

/// Adds a count of the faults that keep an availability group down, and a summary of the first few cases.
pub(in crate::answer) fn add_downtime_summary(
    answer: &mut Answer,
    estate: &Estate,
    found: &AvailabilityGroupSweep,
) {
    let unplaced: Vec<String> = estate
        .availability_groups_with_unknown_owners
        .iter()
        .map(|group| quoted_group_name(estate, *group))
        .collect();
    if !unplaced.is_empty() {
        let text = format!(
            "where {} may fail over to; assumed: every node has a synchronized replica with automatic \
             failover. To find out, {QUERY_REPLICA_STATES_ADVICE}",
            join_list(unplaced.clone(), "and")
        );
        answer.unknown.push(Unknown::about(Topic::FailoverTargets, unplaced, text));
    }
    if found.skipped_sequence_count > 0 {
        answer.note(format!(
            "For the availability groups, {} of {} were not tried; choose faults with --only.",
            found.skipped_sequence_count,
            count_with_noun(found.tried_sequence_count + found.skipped_sequence_count, "sequence")
        ));
    }
    let count = |wanted: &dyn Fn(&AvailabilityGroupDowntime, &FaultSequence) -> bool| -> usize {
        found
            .downtimes
            .iter()
            .map(|downtime| {
                downtime.fault_sequences.iter().filter(|sequence| wanted(downtime, sequence)).count()
            })
            .sum()
    };
    let counts = [(1, "single fault"), (2, "further pair")]
        .map(|(length, noun)| (count(&|_, sequence| sequence.faults.len() == length), noun));
    let counts: Vec<String> = counts
        .into_iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, noun)| count_with_noun(count, noun))
        .collect();
    if counts.is_empty() {
        return;
    }
    let has_several = estate.availability_groups.len() > 1;
    answer.note(format!(
        "{} stays down after {}; {} (--show groups):",
        if has_several {
            "An availability group".to_owned()
        } else {
            quoted_group_name(estate, found.downtimes[0].availability_group)
        },
        join_list(counts, "and"),
        match count(&|one, _| one.data_loss != DataLoss::None) {
            0 => "none of them puts data at risk".to_owned(),
            risky => format!("{risky} of them {} data at risk", singular_or_plural(risky, "puts", "put")),
        }
    ));
    for downtime in found.downtimes.iter().take(MAX_LISTED_DOWNTIMES) {
        let subject = if has_several {
            format!("{} is ", quoted_group_name(estate, downtime.availability_group))
        } else {
            String::new()
        };
        answer.note(format!(
            "- If {}: {subject}{}; {}. {}",
            describe_faults(estate, downtime),
            describe_duration(downtime),
            describe_data_loss(estate, downtime),
            short_recovery_advice(estate, downtime)
        ));
    }
}

/// Returns the lines of `sweep --show groups`: the cause, data loss and advice for each downtime of an
/// availability group.
pub(crate) fn downtime_detail_lines(estate: &Estate, found: &AvailabilityGroupSweep) -> Vec<String> {
    let mut lines = Vec::new();
    for downtime in &found.downtimes {
        let (why, to_do) = cause_and_advice(estate, downtime);
        lines.push(format!("  If {}:", describe_faults(estate, downtime)));
        lines.push(format!(
            "    {} is {}: {why}.",
            quoted_group_name(estate, downtime.availability_group),
            describe_duration(downtime)
        ));
        lines.push(format!("    {}", to_sentence(&describe_data_loss(estate, downtime))));
        lines.push(format!("    To do: {to_do}"));
    }
    lines.push(match found.longest_outage {
        Some(longest) => format!(
            "  Other interruptions end by themselves, within {} in all, and lose no data.",
            display_duration(longest)
        ),
        None => "  Nothing else interrupts a group.".to_owned(),
    });
    lines
}

/// Fills in the recovery advice (`to_do`) of each availability group downtime in the JSON result.
pub(crate) fn add_recovery_advice(
    rows: &mut [AvailabilityGroupDowntimeV1],
    estate: &Estate,
    found: &AvailabilityGroupSweep,
) {
    for (row, downtime) in rows.iter_mut().zip(&found.downtimes) {
        row.to_do = cause_and_advice(estate, downtime).1;
    }
}

fn cause_and_advice(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> (String, String) {
    failure_causes::explain_offline_role(
        estate,
        estate.resources[downtime.availability_group].group,
        &downtime.cause,
        NodeSet::EMPTY,
    )
}

/// Describes the first fault sequence that causes the downtime, and counts the others.
pub(crate) fn describe_faults(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let first = &downtime.fault_sequences[0];
    let phrases: Vec<String> = first.faults.iter().map(|fault| describe_action(estate, fault)).collect();
    let text = match (phrases.as_slice(), first.is_simultaneous) {
        ([one, other], false) if one == other => format!("{one} twice"),
        (_, false) => phrases.join(" and then "),
        (_, true) => phrases.join(" and ") + " at once",
    };
    match downtime.fault_sequences.len() - 1 {
        0 => text,
        more => format!("{text}, or in {}", count_with_noun(more, "like case")),
    }
}

fn describe_duration(downtime: &AvailabilityGroupDowntime) -> String {
    let luck = if downtime.depends_on_chance { "with bad luck " } else { "" };
    match downtime.recovers_after {
        Some(time) => format!("{luck}down for {}, until a retry", display_duration(time)),
        None => format!("{luck}down until somebody acts"),
    }
}

pub(crate) fn describe_data_loss(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let with = downtime
        .required_failover
        .map_or("another replica".to_owned(), |failover| format_node(estate, failover.new_primary_node));
    match downtime.data_loss {
        DataLoss::None => "no data is at risk".to_owned(),
        DataLoss::Unknown => format!("it is unknown whether {with} has all data"),
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!("going on with {with} can lose about {} of data", display_duration(lag))
        }
        DataLoss::Possible { .. } => format!("going on with {with} can lose data"),
    }
}

/// Returns the advice for bringing an availability group back online, in a short form without T-SQL.
fn short_recovery_advice(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let recovery = match &downtime.cause {
        OfflineCause::AvailabilityGroupDown(outage) => outage.recovery_procedure,
        _ => None,
    };
    let Some((recovery, on)) = recovery else { return cause_and_advice(estate, downtime).1 };
    let on = format_node(estate, on);
    match recovery.action {
        RecoveryAction::StartRole => "Bring the role online.".to_owned(),
        RecoveryAction::PlannedFailover => format!("Fail over to {on}."),
        RecoveryAction::ForcedFailover if recovery.forces_quorum => {
            format!("Repair that, or force quorum and a failover on {on}.")
        }
        RecoveryAction::ForcedFailover => format!("Repair that, or force a failover to {on}."),
    }
}
