//! Describes a sweep's results for availability groups: which faults take each down, for how long, and how to
//! recover.

use callboard_diagnosis::sweep::SweepResult;
use callboard_diagnosis::sweep_recoveries::MIN_SEARCHED_DOWNTIMES;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::availability::{AvailabilityGroupDowntime, FaultSequence};
use callboard_sim::verdict::recovery::Recovery;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_duration, join_list, singular_or_plural, to_sentence};

use crate::answer::model::Topic;
use crate::answer::model::fetch::Source;
use crate::answer::phrases::data_loss::{describe_data_loss, describe_faults};
use crate::answer::phrases::wording::quoted_group_name;
use crate::answer::phrases::{failure_causes, recovery};
use crate::answer::{Answer, Prominence, Statement, Unknown};
use crate::json::advice::AdviceV1;
use crate::json::availability::AvailabilityGroupDowntimeV1;
use crate::json::parts::LabelV1;

const MAX_LISTED_DOWNTIMES: usize = MIN_SEARCHED_DOWNTIMES;
const NO_SEARCH: &str = "for the recovery steps, give these faults to `callboard what-if`";

/// Adds a count of the faults that keep an availability group down, and a summary of the first few cases.
pub(in crate::answer) fn add_downtime_summary(answer: &mut Answer, sweep: &SweepResult) {
    let estate = &sweep.vocabulary.estate;
    let found = &sweep.availability_groups;
    let unplaced: Vec<String> = estate
        .availability_groups_with_unknown_owners
        .iter()
        .map(|group| quoted_group_name(estate, *group))
        .collect();
    if !unplaced.is_empty() {
        let phrase = format!("where {} can fail over to", join_list(unplaced.clone(), "and"));
        let assumed = "assumed: every node has a synchronized replica with automatic failover";
        answer.unknown.push(
            Unknown::new(phrase, Source::Query).with_detail(assumed).about(Topic::FailoverTargets, unplaced),
        );
    }
    if found.skipped_sequence_count > 0 {
        answer.state(
            LabelV1::Note,
            [format!(
                "for the availability groups, {} of {} were not tested; select faults with --only",
                found.skipped_sequence_count,
                count_with_noun(found.tried_sequence_count + found.skipped_sequence_count, "sequence")
            )],
        );
    }
    let count = |wanted: &dyn Fn(&AvailabilityGroupDowntime, &FaultSequence) -> bool| -> usize {
        // One fault can keep many groups down.
        let mut distinct = Vec::new();
        for downtime in &found.downtimes {
            for sequence in &downtime.fault_sequences {
                if wanted(downtime, sequence) && !distinct.contains(&sequence) {
                    distinct.push(sequence);
                }
            }
        }
        distinct.len()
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
    let cases = merge_like_downtimes(sweep);
    // A count adds nothing to a complete list, unless it speaks for the data of several cases.
    let is_data_safe = cases.len() > 1 && cases.iter().all(|case| case.downtime.data_loss == DataLoss::None);
    let weight = if cases.len() > MAX_LISTED_DOWNTIMES || is_data_safe {
        Prominence::Normal
    } else {
        Prominence::Verbose
    };
    answer.add(
        Statement::new(
            LabelV1::Data,
            format!(
                "{} stays down after {}; {} (--show groups)",
                if has_several {
                    "an availability group".to_owned()
                } else {
                    quoted_group_name(estate, found.downtimes[0].availability_group)
                },
                join_list(counts, "and"),
                match count(&|one, _| one.data_loss != DataLoss::None) {
                    0 => "no data is at risk in any of these".to_owned(),
                    _ if found
                        .downtimes
                        .iter()
                        .all(|one| one.data_loss != DataLoss::None && !one.is_stranded) =>
                        "a forced failover can then lose data".to_owned(),
                    risky =>
                        format!("{risky} of them {} data at risk", singular_or_plural(risky, "puts", "put")),
                }
            ),
        )
        .weighing(weight),
    );

    for Case { downtime, recovery, groups } in cases.iter().take(MAX_LISTED_DOWNTIMES) {
        let subject = match groups.len() {
            1 => format!("{} is ", groups[0]),
            count if count > 2 && count == estate.availability_groups.len() => {
                format!("all {count} groups are ")
            }
            _ => format!("{} are ", join_list(groups.iter().cloned(), "and")),
        };
        let outage =
            format!("if {}, {subject}{}", describe_faults(estate, downtime), describe_duration(downtime));
        let case = format!("{outage}; {}", describe_data_loss(estate, downtime));
        let recovery = recovery.map_or(NO_SEARCH.to_owned(), |recovery| recovery::summary(estate, recovery));
        let recovery = if groups.len() > 1 { format!("for {}: {recovery}", groups[0]) } else { recovery };
        answer.add(
            Statement::new(LabelV1::Data, case).briefly(is_data_safe.then_some(outage)).with_detail(recovery),
        );
    }
    if let more @ 1.. = cases.len().saturating_sub(MAX_LISTED_DOWNTIMES) {
        answer.state(LabelV1::Data, [format!("{} (--show groups)", count_with_noun(more, "more case"))]);
    }
}

/// The groups to which the same faults do the same, with the downtime and the recovery of the first.
struct Case<'a> {
    downtime: &'a AvailabilityGroupDowntime,
    recovery: Option<&'a Recovery>,
    groups: Vec<String>,
}

fn merge_like_downtimes(sweep: &SweepResult) -> Vec<Case<'_>> {
    let result = |one: &AvailabilityGroupDowntime| {
        let target = one.required_failover.map(|failover| failover.new_primary_node);
        (describe_duration(one), one.data_loss, one.is_stranded, target)
    };
    let mut cases: Vec<Case<'_>> = Vec::new();
    for (downtime, recovery) in with_recoveries(sweep) {
        let name = quoted_group_name(&sweep.vocabulary.estate, downtime.availability_group);
        let like = cases.iter_mut().find(|case| {
            case.downtime.fault_sequences == downtime.fault_sequences
                && result(case.downtime) == result(downtime)
        });
        match like {
            Some(case) => case.groups.push(name),
            None => cases.push(Case { downtime, recovery, groups: vec![name] }),
        }
    }
    cases
}

/// Returns the lines of `sweep --show groups`: the cause, data loss and advice for each downtime of an
/// availability group.
pub(crate) fn downtime_detail_lines(sweep: &SweepResult) -> Vec<String> {
    let estate = &sweep.vocabulary.estate;
    let mut lines = Vec::new();
    for (downtime, recovery) in with_recoveries(sweep) {
        let role = estate.resources[downtime.availability_group].group;
        let why = failure_causes::describe_offline_cause(estate, role, &downtime.cause);
        lines.push(format!("  If {}:", describe_faults(estate, downtime)));
        lines.push(format!(
            "    {} is {}: {why}.",
            quoted_group_name(estate, downtime.availability_group),
            describe_duration(downtime)
        ));
        lines.push(format!("    {}", to_sentence(&describe_data_loss(estate, downtime))));
        for (at, advice) in full_advice(estate, downtime, recovery).iter().enumerate() {
            lines.push(format!("    {} {}", if at == 0 { "To do:" } else { "      " }, advice.text));
        }
    }
    lines.push(match sweep.availability_groups.longest_outage {
        Some(longest) => format!(
            "  Other outages recover automatically, within {} in total, with no data loss.",
            display_duration(longest)
        ),
        None => "  Nothing else interrupts an availability group.".to_owned(),
    });
    lines
}

/// Fills in the recovery advice (`advice` and `to_do`) of each availability group downtime in the JSON result.
pub(crate) fn add_recovery_advice(rows: &mut [AvailabilityGroupDowntimeV1], sweep: &SweepResult) {
    for (row, (downtime, recovery)) in rows.iter_mut().zip(with_recoveries(sweep)) {
        row.advice = full_advice(&sweep.vocabulary.estate, downtime, recovery);
        row.to_do = row.advice.iter().map(|advice| &*advice.text).collect::<Vec<_>>().join(" ");
    }
}

/// Pairs each downtime with the recovery from its first fault sequence, if one was searched for and found.
fn with_recoveries(
    sweep: &SweepResult,
) -> impl Iterator<Item = (&AvailabilityGroupDowntime, Option<&Recovery>)> {
    let downtimes = sweep.availability_groups.downtimes.iter();
    downtimes.zip(sweep.recoveries.iter().map(Option::as_ref))
}

fn full_advice(
    estate: &Estate,
    downtime: &AvailabilityGroupDowntime,
    recovery: Option<&Recovery>,
) -> Vec<AdviceV1> {
    let role = estate.resources[downtime.availability_group].group;
    let mut advice = recovery
        .map_or(vec![AdviceV1::other(to_sentence(NO_SEARCH))], |found| recovery::advice(estate, found));
    advice.extend(
        failure_causes::advice_on_cause(estate, role, &downtime.cause).and_then(|fix| fix.to_advice()),
    );
    advice
}

fn describe_duration(downtime: &AvailabilityGroupDowntime) -> String {
    let luck = if downtime.depends_on_chance { "in the worst case " } else { "" };
    match downtime.recovers_after {
        Some(time) => format!("{luck}down for {}, until a retry", display_duration(time)),
        None => format!("{luck}down until manual recovery"),
    }
}
