//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

pub(crate) mod availability;

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::verb::Action;
use callboard_sim::promise;
use callboard_validator::finding::Report;
use callboard_validator::written;

use super::phrases::actions::{describe_action, describe_action_sequence};
use super::phrases::wording::{self, format_roles};
use super::phrases::{existing_problems, shared_volumes};
use super::simulation::uncertainty;
use super::{Answer, Headline, OldWeight, Priority, chains};
use crate::analysis::sweep::SweepResult;
use crate::analysis::sweep_rows::{FaultEffect, FaultTableRow, SingleFaultTable};
use crate::json::answer::TableV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};
use crate::json::sweep::SweepV1;
use crate::text::count_with_noun;
use crate::text::phrases::{display_duration, quote_argument, singular_or_plural};

const MAX_TABLE_ROWS: usize = 12;

/// Converts the result of a sweep to JSON, with its sentences.
pub(crate) fn sweep_to_json(sweep: &SweepResult) -> SweepV1 {
    let (estate, mut json) = (&sweep.vocabulary.estate, SweepV1::of(sweep));
    json.broken_chains =
        sweep.chains.broken_chains.iter().map(|one| chains::result::from_break(estate, one)).collect();
    availability::add_recovery_advice(&mut json.availability_groups, sweep);
    json
}

pub(crate) fn sweep_answer(sweep: &SweepResult, result: &SweepV1, report: &Report) -> Answer {
    let estate = &sweep.vocabulary.estate;
    let single_faults = SingleFaultTable::from_sweep(sweep);
    let caveat = uncertainty::sweep_caveat(estate, &sweep.evidence);
    let mut answer = Answer::default();
    let count = single_fault_headline(sweep, &single_faults);
    let defaults = if caveat.is_some() { "With the defaults: " } else { "" };
    let so_far = if result.complete { "" } else { "INCOMPLETE: so far, " };
    answer.detail(OldWeight::Headline, [format!("{defaults}{so_far}{count}")]);
    answer
        .head(headline(sweep, result, &single_faults, caveat.is_some()).saying(format!("{defaults}{count}")));
    answer.detail(OldWeight::Lead, caveat);
    answer.reasons = (sweep.evidence.decisive_unknown_settings())
        .map(|fact| {
            VerdictReasonV1::new(VerdictReasonKind::MissingFact, fact.key).with_object(estate, fact.of)
        })
        .collect();
    if let count @ 1.. = single_faults.count_faults(FaultEffect::WrongConfiguration) {
        let faults = count_with_noun(count, "fault");
        let problem = format!("After {faults} SSIS is online with the wrong configuration.");
        answer.say_as(LabelV1::Problem, OldWeight::Note, [problem]);
    }
    if !result.complete {
        answer.say_as(
            LabelV1::Caution,
            OldWeight::Note,
            [format!("Not tried: {}.", result.not_visited.join("; "))],
        );
        if !sweep.found.partly_explored_roles.is_empty() {
            let roles = format_roles(estate, &sweep.found.partly_explored_roles);
            answer.note(format!(
"The roles {roles} depend on each other, and their random outcomes have too many combinations."));
        }
        answer.advise(
            "To try everything, raise --max-states, or narrow the question with --only, --typical or \
                 --mode settled.",
        );
    }
    super::broken_chains::add_chains_to_sweep(&mut answer, &sweep.path, estate, &sweep.chains);
    add_promise_results(&mut answer, sweep, result);
    availability::add_downtime_summary(&mut answer, sweep);
    if let Some(names) = &result.assumptions_that_matter {
        answer.note(match names.is_empty() {
            true => "No other value of an assumption changes whether a promise is kept.".to_owned(),
            false => {
                format!("Whether a promise is kept depends on what is assumed for {}.", names.join(", "))
            }
        });
    }
    if sweep.witness_site_risk.worsens_result {
        answer.unknown.push(super::phrases::unknown::witness_site());
    }
    let all_roles = estate.groups.ids().filter(|group| !impact::services(estate, *group).is_empty()).count();
    answer.table = TableV1::of(
        &["IF", "ROLES", "RESULT"],
        single_faults.rows.iter().map(|row| fault_table_row(estate, row, all_roles)).collect(),
        MAX_TABLE_ROWS,
    );
    let promise_command = first_broken_promise_command(sweep);
    if let Some(command) = &promise_command {
        answer.advise_command(
            Priority::Proceed,
            "Start with the first broken promise",
            CommandV1::whole(command),
        );
    }
    let repair_command =
        single_faults.first_fault_needing_repair().map(|worst| what_if_command(sweep, worst));
    if let Some(command) = repair_command.filter(|command| Some(command) != promise_command.as_ref()) {
        let verb = if promise_command.is_some() { "Then look at" } else { "Start with" };
        let text = format!("{verb} the first fault that needs a person");
        answer.advise_command(Priority::Proceed, &text, CommandV1::whole(&command));
    }
    let unread = &sweep.evidence.unknown_settings;
    existing_problems::add_problems_and_missing_facts(&mut answer, &sweep.path, estate, report, unread);
    answer.notes(shared_volumes::unsimulated_volume_note(&report.shared_volumes));
    answer.assumed = sweep.found.knobs.iter().map(|one| wording::format_assumption(estate, one)).collect();
    answer.basis = wording::simulation_disclaimer(&sweep.path);
    let report = CommandV1::callboard(format!("report {}", quote_argument(&sweep.path)));
    answer.propose(Priority::Look, LineV1::next("see the result as a page").with_commands([report]));
    answer
}

fn headline(
    sweep: &SweepResult,
    result: &SweepV1,
    faults: &SingleFaultTable<'_>,
    lacks_facts: bool,
) -> Headline {
    let has = |effect| faults.count_faults(effect) > 0;
    if result.promises.iter().any(|promise| promise.held == Some(false)) {
        Headline::new(ToneV1::Bad, "PROMISE BROKEN")
    } else if lacks_facts {
        Headline::new(ToneV1::Unknown, "UNKNOWN")
    } else if !result.complete {
        Headline::new(ToneV1::Caution, "INCOMPLETE")
    } else if has(FaultEffect::OfflineUntilRepaired)
        || has(FaultEffect::WrongConfiguration)
        || !sweep.chains.broken_chains.is_empty()
    {
        Headline::new(ToneV1::Caution, "WEAK POINTS")
    } else {
        // Whether the cluster survives is the verdict of `report`, which knows more than the roles.
        Headline::new(ToneV1::Neutral, "SWEPT")
    }
}

/// Returns the `callboard what-if` command line that simulates one fault of a sweep.
pub(crate) fn what_if_command(sweep: &SweepResult, fault: &Action) -> String {
    format!("callboard what-if {} {}", quote_argument(&sweep.path), fault_arguments(sweep, fault))
}

/// Returns the `callboard what-if` command line that reproduces the first violated promise of the estate.
fn first_broken_promise_command(sweep: &SweepResult) -> Option<String> {
    let steps = sweep.what_if_steps.as_ref()?.iter().enumerate().map(|(index, step)| {
        let arguments = fault_arguments(sweep, &step.action);
        if index == 0 && step.at == SimTime::START {
            arguments
        } else {
            format!("{arguments} --at {}", step.at)
        }
    });
    let steps = steps.collect::<Vec<_>>().join(" --then ");
    Some(format!("callboard what-if {} {steps}", quote_argument(&sweep.path)))
}

fn fault_arguments(sweep: &SweepResult, fault: &Action) -> String {
    let word = |(key, value): (&str, String)| {
        quote_argument(&if ["do", "target"].contains(&key) { value } else { format!("{key}={value}") })
    };
    let words: Vec<String> =
        written::fault_step_keys(&sweep.vocabulary.estate, fault).into_iter().map(word).collect();
    words.join(" ")
}

fn single_fault_headline(sweep: &SweepResult, single_faults: &SingleFaultTable<'_>) -> String {
    let faults = count_with_noun(sweep.vocabulary.script.len() + sweep.skipped_path_faults, "single fault");
    let offline = single_faults.count_faults(FaultEffect::OfflineUntilRepaired);
    let longest = single_faults.longest_outage().map(display_duration);
    match (offline, longest) {
        (0, None) => format!("0 of {faults} would interrupt a role."),
        (0, Some(longest)) => {
            format!("0 of {faults} would leave a role offline. The longest outage is {longest}.")
        }
        (_, None) => format!("{offline} of {faults} would leave a role offline."),
        (_, Some(longest)) => format!(
            "{offline} of {faults} would leave a role offline. Other outages end by themselves within \
             {longest}."
        ),
    }
}

fn fault_table_row(estate: &Estate, row: &FaultTableRow<'_>, all_roles: usize) -> Vec<String> {
    let others = match row.fault_count - 1 {
        0 => String::new(),
        more => format!(", or {}", count_with_noun(more, "other fault")),
    };
    let roles = match (row.max_roles_per_fault, row.interrupted_roles.len()) {
        (Some(1), count) => format!("one of {count}"),
        (Some(most), count) => format!("up to {most} of {count}"),
        (None, count @ 3..) if count == all_roles => format!("all {count}"),
        (None, _) => format_roles(estate, &row.interrupted_roles),
    };
    let roles = match row.sole_interrupted_resource {
        Some(one) => format!("{} in {roles}", wording::format_resource(estate, one)),
        None => roles,
    };
    let up_to =
        if row.interrupted_roles.len() > 1 || row.max_roles_per_fault.is_some() { "up to " } else { "" };
    let length = format!("{up_to}{}", display_duration(row.longest_outage));
    let result = match row.effect {
        FaultEffect::WrongConfiguration => "online, wrong configuration".to_owned(),
        FaultEffect::OfflineUntilRepaired if row.affects_only_auxiliary_services => {
            "database online; helper down until repaired".to_owned()
        }
        _ if row.affects_only_auxiliary_services => format!("database online; helper down for {length}"),
        FaultEffect::OfflineUntilRepaired => "offline until repaired".to_owned(),
        FaultEffect::OfflineUntilRetry => format!("offline for {length}, until a retry"),
        FaultEffect::Outage => format!("offline for {length}"),
    };
    vec![describe_action(estate, row.representative_fault) + &others, roles, result]
}

fn add_promise_results(answer: &mut Answer, sweep: &SweepResult, result: &SweepV1) {
    let estate = &sweep.vocabulary.estate;
    let count = |held| result.promises.iter().filter(|promise| promise.held == held).count();
    let all = count_with_noun(result.promises.len(), "promise");
    let open = match count(None) {
        0 => String::new(),
        open => format!("; {open} could not be fully tested"),
    };
    if result.promises.is_empty() {
        return answer.advise("To test recovery times and double faults, add [[promise]] to the estate.");
    }
    let label = if count(Some(false)) > 0 { LabelV1::Problem } else { LabelV1::Result };
    let totals = match count(Some(false)) {
        0 => format!(
            "{} of {all} in the file kept{open}; each covers only the faults that it names.",
            count(Some(true))
        ),
        broken => format!("{broken} of {all} {} broken{open}:", singular_or_plural(broken, "is", "are")),
    };
    answer.say_as(label, OldWeight::Note, [totals]);
    for (promise, when) in describe_broken_promises(sweep) {
        let promise = wording::describe_promise(estate, &estate.promises[promise]);
        answer.say_as(label, OldWeight::Note, [format!("- {promise}: {when}.")]);
    }
}

/// Returns, for each promise of the estate that is violated, its index and a clause that names the faults
/// that violate it.
pub(crate) fn describe_broken_promises(sweep: &SweepResult) -> impl Iterator<Item = (usize, String)> {
    let estate = &sweep.vocabulary.estate;
    sweep.found.broken.iter().zip(&sweep.examples).map(move |(broken, example)| {
        let start = &sweep.found.starts[usize::from(broken.path.start)].world;
        let faults: Vec<&Action> = example.scenario.script.iter().map(|step| &step.action).collect();
        let when = match promise::holds(estate, start, &estate.promises[broken.breach.promise]) {
            true => format!("not if {}", describe_action_sequence(estate, &faults)),
            false => "not even without a fault".to_owned(),
        };
        (broken.breach.promise, when)
    })
}
