//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::promise;

use callboard_validator::written;

use super::actions::{describe_action, describe_sequence};
use super::wording::{self, role};
use crate::analysis::sweep::SweepResult;
use crate::analysis::sweep_rows::{FaultEffect, FaultRow, SingleFaults};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::sweep::SweepV1;
use crate::text::phrases::{agree, argument, duration, list};
use crate::text::plural;

const MAX_ROWS: usize = 12;

pub(crate) fn of(sweep: &SweepResult, result: &SweepV1) -> AnswerV1 {
    let estate = &sweep.vocabulary.estate;
    let hits = SingleFaults::of(sweep);
    let mut answer = AnswerV1::new(headline(sweep, &hits));
    if let count @ 1.. = hits.count(FaultEffect::WrongConfiguration) {
        answer
            .sentences
            .push(format!("After {} SSIS is online with the wrong configuration.", plural(count, "fault")));
    }
    if !result.complete {
        answer.sentences[0].insert_str(0, "INCOMPLETE: so far, ");
        answer.sentences.push(format!("Not tried: {}.", result.not_visited.join("; ")));
        if !sweep.found.coupled.is_empty() {
            let roles = list(sweep.found.coupled.iter().map(|one| role(estate, *one)), "and");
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
    super::broken_chains::add_to_sweep(&mut answer, &sweep.path, estate, &sweep.chains);
    add_promises(&mut answer, sweep, result);
    super::availability::sweep::add(&mut answer, estate, &sweep.groups);
    if let Some(names) = &result.assumptions_that_matter {
        answer.sentences.push(match names.is_empty() {
            true => "No other value of an assumption changes whether a promise is kept.".to_owned(),
            false => {
                format!("Whether a promise is kept depends on what is assumed for {}.", names.join(", "))
            }
        });
    }
    answer.unknown.extend(sweep.share_site.decides.then(|| super::unknown::SHARE_SITE.to_owned()));
    let all_roles = estate.groups.ids().filter(|group| !impact::services(estate, *group).is_empty()).count();
    answer.table = TableV1::of(
        &["IF", "ROLES", "RESULT"],
        hits.rows.iter().map(|one| table_row(estate, one, all_roles)).collect(),
        MAX_ROWS,
    );
    if let Some(worst) = hits.first_needing_repair() {
        let command = what_if_command(sweep, worst);
        answer.to_do.push(format!("Start with the first fault that needs a person: {command}"));
    }
    answer.assumed = sweep.found.knobs.iter().map(|one| wording::assumption(estate, one)).collect();
    answer.basis = wording::simulated_from(&sweep.path);
    answer
}

/// The command line that simulates one fault of a sweep.
pub(crate) fn what_if_command(sweep: &SweepResult, fault: &Action) -> String {
    let word = |(key, value): (&str, String)| {
        argument(&if ["do", "target"].contains(&key) { value } else { format!("{key}={value}") })
    };
    let words: Vec<String> = written::words(&sweep.vocabulary.estate, fault).into_iter().map(word).collect();
    format!("callboard what-if {} {}", argument(&sweep.path), words.join(" "))
}

fn headline(sweep: &SweepResult, hits: &SingleFaults<'_>) -> String {
    let faults = plural(sweep.vocabulary.script.len() + sweep.idle_paths, "single fault");
    let offline = hits.count(FaultEffect::UntilRepaired);
    let longest = hits.longest_outage().map(duration);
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

fn table_row(estate: &Estate, row: &FaultRow<'_>, all_roles: usize) -> Vec<String> {
    let others = match row.faults - 1 {
        0 => String::new(),
        more => format!(", or {}", plural(more, "other fault")),
    };
    let roles = match (row.roles_at_once, row.roles.len()) {
        (Some(1), count) => format!("one of {count}"),
        (Some(most), count) => format!("up to {most} of {count}"),
        (None, count @ 3..) if count == all_roles => format!("all {count}"),
        (None, _) => list(row.roles.iter().map(|one| role(estate, *one)), "and"),
    };
    let roles = match row.only {
        Some(one) => format!("{} in {roles}", wording::resource(estate, one)),
        None => roles,
    };
    let up_to = if row.roles.len() > 1 || row.roles_at_once.is_some() { "up to " } else { "" };
    let length = format!("{up_to}{}", duration(row.longest));
    let result = match row.harm {
        FaultEffect::WrongConfiguration => "online, wrong configuration".to_owned(),
        FaultEffect::UntilRepaired if row.only_helpers => {
            "database online; helper down until repaired".to_owned()
        }
        _ if row.only_helpers => format!("database online; helper down for {length}"),
        FaultEffect::UntilRepaired => "offline until repaired".to_owned(),
        FaultEffect::UntilRetry => format!("offline for {length}, until a retry"),
        FaultEffect::Outage => format!("offline for {length}"),
    };
    vec![describe_action(estate, row.fault) + &others, roles, result]
}

fn add_promises(answer: &mut AnswerV1, sweep: &SweepResult, result: &SweepV1) {
    let estate = &sweep.vocabulary.estate;
    let count = |held| result.promises.iter().filter(|promise| promise.held == held).count();
    let all = plural(result.promises.len(), "promise");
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
        broken => format!("{broken} of {all} {} broken{open}:", agree(broken, "is", "are")),
    });
    for (promise, when) in breaches(sweep) {
        answer.sentences.push(format!("- {}: {when}.", wording::promise(estate, &estate.promises[promise])));
    }
}

/// The position of each broken promise in the estate, and a clause with the faults that break it.
pub(crate) fn breaches(sweep: &SweepResult) -> impl Iterator<Item = (usize, String)> {
    let estate = &sweep.vocabulary.estate;
    sweep.found.broken.iter().zip(&sweep.examples).map(move |(broken, example)| {
        let start = &sweep.found.starts[usize::from(broken.path.start)].world;
        let faults: Vec<&Action> = example.scenario.script.iter().map(|step| &step.action).collect();
        let when = match promise::holds(estate, start, &estate.promises[broken.breach.promise]) {
            true => format!("not if {}", describe_sequence(estate, &faults)),
            false => "not even without a fault".to_owned(),
        };
        (broken.breach.promise, when)
    })
}
