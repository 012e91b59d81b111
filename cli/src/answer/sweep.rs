//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::verb::Action;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::world::choices::FixedChoices;
use callboard_sim::{promise, run};

use callboard_validator::written;

use super::actions::{describe_action, describe_action_sequence};
use super::wording::{self, format_role};
use crate::analysis::sweep::SweepResult;
use crate::analysis::sweep_rows::{FaultEffect, FaultTableRow, SingleFaultTable};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::sweep::SweepV1;
use crate::text::count_with_noun;
use crate::text::phrases::{display_duration, join_list, quote_argument, singular_or_plural};

const MAX_TABLE_ROWS: usize = 12;

pub(crate) fn sweep_answer(sweep: &SweepResult, result: &SweepV1) -> AnswerV1 {
    let estate = &sweep.vocabulary.estate;
    let single_faults = SingleFaultTable::from_sweep(sweep);
    let mut answer = AnswerV1::new(single_fault_headline(sweep, &single_faults));
    if let count @ 1.. = single_faults.count_faults(FaultEffect::WrongConfiguration) {
        answer.sentences.push(format!(
            "After {} SSIS is online with the wrong configuration.",
            count_with_noun(count, "fault")
        ));
    }
    if !result.complete {
        answer.sentences[0].insert_str(0, "INCOMPLETE: so far, ");
        answer.sentences.push(format!("Not tried: {}.", result.not_visited.join("; ")));
        if !sweep.found.partly_explored_roles.is_empty() {
            let roles = join_list(
                sweep.found.partly_explored_roles.iter().map(|role_id| format_role(estate, *role_id)),
                "and",
            );
            answer.sentences.push(format!(
                "The roles {roles} depend on each other, and their random outcomes have too many \
                 combinations."
            ));
        }
        answer.to_do.push(
            "To try everything, raise --max-states, or narrow the question with --only, --typical or \
                 --mode settled."
                .to_owned(),
        );
    }
    super::broken_chains::add_chains_to_sweep(&mut answer, &sweep.path, estate, &sweep.chains);
    add_promise_results(&mut answer, sweep, result);
    super::availability::sweep::add_downtime_summary(&mut answer, estate, &sweep.availability_groups);
    if let Some(names) = &result.assumptions_that_matter {
        answer.sentences.push(match names.is_empty() {
            true => "No other value of an assumption changes whether a promise is kept.".to_owned(),
            false => {
                format!("Whether a promise is kept depends on what is assumed for {}.", names.join(", "))
            }
        });
    }
    answer.unknown.extend(
        sweep.witness_site_risk.worsens_result.then(|| super::unknown::UNKNOWN_WITNESS_SITE.to_owned()),
    );
    let all_roles = estate.groups.ids().filter(|group| !impact::services(estate, *group).is_empty()).count();
    answer.table = TableV1::of(
        &["IF", "ROLES", "RESULT"],
        single_faults.rows.iter().map(|row| fault_table_row(estate, row, all_roles)).collect(),
        MAX_TABLE_ROWS,
    );
    let promise_command = first_broken_promise_command(sweep);
    if let Some(command) = &promise_command {
        answer.to_do.push(format!("Start with the first broken promise: {command}"));
    }
    let repair_command =
        single_faults.first_fault_needing_repair().map(|worst| what_if_command(sweep, worst));
    if let Some(command) = repair_command.filter(|command| Some(command) != promise_command.as_ref()) {
        let verb = if promise_command.is_some() { "Then look at" } else { "Start with" };
        answer.to_do.push(format!("{verb} the first fault that needs a person: {command}"));
    }
    answer.assumed = sweep.found.knobs.iter().map(|one| wording::format_assumption(estate, one)).collect();
    answer.basis = wording::simulation_disclaimer(&sweep.path);
    answer
}

/// Returns the `callboard what-if` command line that simulates one fault of a sweep.
pub(crate) fn what_if_command(sweep: &SweepResult, fault: &Action) -> String {
    format!("callboard what-if {} {}", quote_argument(&sweep.path), fault_arguments(sweep, fault))
}

/// Returns the `callboard what-if` command line that reproduces the first violated promise of the estate;
/// `None` if that needs no fault, or needs random choices that `what-if` does not make.
fn first_broken_promise_command(sweep: &SweepResult) -> Option<String> {
    let (broken, example) = (sweep.found.broken.first()?, sweep.examples.first()?);
    let estate = &sweep.vocabulary.estate;
    let promise = &estate.promises[broken.breach.promise];
    let start = &sweep.found.starts[usize::from(broken.path.start)].world;
    if example.scenario.script.is_empty() || !promise::holds(estate, start, promise) {
        return None;
    }
    let breaks_promise = |scenario: &Scenario| {
        let run = run::run(scenario, &mut FixedChoices::new(&[]));
        CounterExample { scenario: scenario.clone(), run, ..example.clone() }.is_confirmed(promise)
    };
    // The time of a single fault seldom matters, and the command is shorter without it.
    let mut immediate = example.scenario.clone();
    if let [step] = immediate.script.as_mut_slice() {
        step.at = SimTime::START;
    }
    let scenario = [&immediate, &example.scenario].into_iter().find(|scenario| breaks_promise(scenario))?;
    let steps = scenario.script.iter().enumerate().map(|(index, step)| {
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
        (None, _) => {
            join_list(row.interrupted_roles.iter().map(|role_id| format_role(estate, *role_id)), "and")
        }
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

fn add_promise_results(answer: &mut AnswerV1, sweep: &SweepResult, result: &SweepV1) {
    let estate = &sweep.vocabulary.estate;
    let count = |held| result.promises.iter().filter(|promise| promise.held == held).count();
    let all = count_with_noun(result.promises.len(), "promise");
    let open = match count(None) {
        0 => String::new(),
        open => format!("; {open} could not be fully tested"),
    };
    answer.sentences.push(match count(Some(false)) {
        0 if result.promises.is_empty() => {
            return answer
                .to_do
                .push("To test recovery times and double faults, add [[promise]] to the estate.".to_owned());
        }
        0 => format!(
            "{} of {all} in the file kept{open}; each covers only the faults that it names.",
            count(Some(true))
        ),
        broken => format!("{broken} of {all} {} broken{open}:", singular_or_plural(broken, "is", "are")),
    });
    for (promise, when) in describe_broken_promises(sweep) {
        answer
            .sentences
            .push(format!("- {}: {when}.", wording::describe_promise(estate, &estate.promises[promise])));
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
