//! Describes a sweep's results for availability groups: which faults take each down, for how long, and how to
//! recover.

use callboard_sim::decisions::availability::recovery::RecoveryAction;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::verdict::OfflineCause;
use callboard_sim::verdict::availability::{Downtime, FaultSequence, GroupSweep};

use super::{READ_REPLICAS, group_name};
use crate::answer::actions::describe_action;
use crate::answer::failure_causes;
use crate::answer::wording::node;
use crate::json::answer::AnswerV1;
use crate::json::availability::DowntimeV1;
use crate::text::phrases::{agree, duration, list, sentence};
use crate::text::plural;

const MAX_LISTED: usize = 4;

/// Adds a count of the faults that keep an availability group down, and a summary of the first few cases.
pub(in crate::answer) fn add(answer: &mut AnswerV1, estate: &Estate, found: &GroupSweep) {
    let unplaced: Vec<String> =
        estate.unplaced_availability_groups.iter().map(|one| group_name(estate, *one)).collect();
    if !unplaced.is_empty() {
        answer.unknown.push(format!(
            "where {} may fail over to; here every node has a synchronized replica with automatic \
             failover. To find out, {READ_REPLICAS}",
            list(unplaced, "and")
        ));
    }
    if found.untried > 0 {
        answer.sentences.push(format!(
            "For the availability groups, {} of {} were not tried; choose faults with --only.",
            found.untried,
            plural(found.tried + found.untried, "sequence")
        ));
    }
    let count = |wanted: &dyn Fn(&Downtime, &FaultSequence) -> bool| -> usize {
        found
            .downtimes
            .iter()
            .map(|one| one.sequences.iter().filter(|sequence| wanted(one, sequence)).count())
            .sum()
    };
    let counts = [(1, "single fault"), (2, "further pair")]
        .map(|(length, noun)| (count(&|_, sequence| sequence.faults.len() == length), noun));
    let counts: Vec<String> =
        counts.into_iter().filter(|(count, _)| *count > 0).map(|(count, noun)| plural(count, noun)).collect();
    if counts.is_empty() {
        return;
    }
    let has_several = estate.availability_groups.len() > 1;
    answer.sentences.push(format!(
        "{} stays down after {}; {} (--show groups):",
        if has_several {
            "An availability group".to_owned()
        } else {
            group_name(estate, found.downtimes[0].availability_group)
        },
        list(counts, "and"),
        match count(&|one, _| one.loss != DataLoss::None) {
            0 => "none of them puts data at risk".to_owned(),
            risky => format!("{risky} of them {} data at risk", agree(risky, "puts", "put")),
        }
    ));
    for downtime in found.downtimes.iter().take(MAX_LISTED) {
        let subject = if has_several {
            format!("{} is ", group_name(estate, downtime.availability_group))
        } else {
            String::new()
        };
        answer.sentences.push(format!(
            "- If {}: {subject}{}; {}. {}",
            describe_faults(estate, downtime),
            describe_duration(downtime),
            describe_data_loss(estate, downtime),
            short_to_do(estate, downtime)
        ));
    }
}

/// Returns the lines of `--show groups`, which describe every case in full.
pub(crate) fn detail_lines(estate: &Estate, found: &GroupSweep) -> Vec<String> {
    let mut lines = Vec::new();
    for downtime in &found.downtimes {
        let (why, to_do) = reason_and_to_do(estate, downtime);
        lines.push(format!("  If {}:", describe_faults(estate, downtime)));
        lines.push(format!(
            "    {} is {}: {why}.",
            group_name(estate, downtime.availability_group),
            describe_duration(downtime)
        ));
        lines.push(format!("    {}", sentence(&describe_data_loss(estate, downtime))));
        lines.push(format!("    To do: {to_do}"));
    }
    lines.push(match found.longest_outage {
        Some(longest) => format!(
            "  Other interruptions end by themselves, within {} in all, and lose no data.",
            duration(longest)
        ),
        None => "  Nothing else interrupts a group.".to_owned(),
    });
    lines
}

/// Fills in the `to_do` field of each row of the JSON result.
pub(crate) fn add_advice(rows: &mut [DowntimeV1], estate: &Estate, found: &GroupSweep) {
    for (row, downtime) in rows.iter_mut().zip(&found.downtimes) {
        row.to_do = reason_and_to_do(estate, downtime).1;
    }
}

fn reason_and_to_do(estate: &Estate, downtime: &Downtime) -> (String, String) {
    failure_causes::explain_offline_role(
        estate,
        estate.resources[downtime.availability_group].group,
        &downtime.cause,
        NodeSet::EMPTY,
    )
}

/// Describes the first fault sequence that causes the downtime, and counts the others.
pub(crate) fn describe_faults(estate: &Estate, downtime: &Downtime) -> String {
    let first = &downtime.sequences[0];
    let phrases: Vec<String> = first.faults.iter().map(|fault| describe_action(estate, fault)).collect();
    let text = match (phrases.as_slice(), first.at_once) {
        ([one, other], false) if one == other => format!("{one} twice"),
        (_, false) => phrases.join(" and then "),
        (_, true) => phrases.join(" and ") + " at once",
    };
    match downtime.sequences.len() - 1 {
        0 => text,
        more => format!("{text}, or in {}", plural(more, "like case")),
    }
}

fn describe_duration(downtime: &Downtime) -> String {
    let luck = if downtime.by_chance { "with bad luck " } else { "" };
    match downtime.back_after {
        Some(time) => format!("{luck}down for {}, until a retry", duration(time)),
        None => format!("{luck}down until somebody acts"),
    }
}

pub(crate) fn describe_data_loss(estate: &Estate, downtime: &Downtime) -> String {
    let with = downtime.failover.map_or("another replica".to_owned(), |failover| node(estate, failover.to));
    match downtime.loss {
        DataLoss::None => "no data is at risk".to_owned(),
        DataLoss::Unknown => format!("it is unknown whether {with} has all data"),
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!("going on with {with} can lose about {} of data", duration(lag))
        }
        DataLoss::Possible { .. } => format!("going on with {with} can lose data"),
    }
}

/// Returns the recovery advice without T-SQL statements.
fn short_to_do(estate: &Estate, downtime: &Downtime) -> String {
    let recovery = match &downtime.cause {
        OfflineCause::AvailabilityGroup(outage) => outage.recovery,
        _ => None,
    };
    let Some((recovery, on)) = recovery else { return reason_and_to_do(estate, downtime).1 };
    let on = node(estate, on);
    match recovery.action {
        RecoveryAction::StartRole => "Bring the role online.".to_owned(),
        RecoveryAction::PlannedFailover => format!("Fail over to {on}."),
        RecoveryAction::ForcedFailover if recovery.forces_quorum => {
            format!("Repair that, or force quorum and a failover on {on}.")
        }
        RecoveryAction::ForcedFailover => format!("Repair that, or force a failover to {on}."),
    }
}
