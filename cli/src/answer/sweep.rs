//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::promise;

use callboard_validator::written;

use super::actions::{phrase, sequence};
use super::wording::{self, role};
use crate::analysis::sweep::SweepResult;
use crate::analysis::sweep_rows::{Harm, Row, SingleFaults};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::sweep::SweepV1;
use crate::text::phrases::{agree, argument, duration, list};
use crate::text::plural;

const MOST_ROWS: usize = 12;

pub(crate) fn of(swept: &SweepResult, result: &SweepV1) -> AnswerV1 {
    let estate = &swept.vocabulary.estate;
    let hits = SingleFaults::of(swept);
    let mut answer = AnswerV1::new(headline(swept, &hits));
    if let count @ 1.. = hits.count(Harm::WrongConfiguration) {
        answer
            .sentences
            .push(format!("After {} SSIS is online with the wrong configuration.", plural(count, "fault")));
    }
    if !result.complete {
        answer.sentences[0].insert_str(0, "INCOMPLETE: so far, ");
        answer.sentences.push(format!("Not tried: {}.", result.not_visited.join("; ")));
        if !swept.found.coupled.is_empty() {
            let roles = list(swept.found.coupled.iter().map(|one| role(estate, *one)), "and");
            answer.sentences.push(format!("The roles {roles} depend on each other, and their random outcomes have too many combinations."));
        }
        answer.to_do.push("To try everything, raise --max-states, or narrow the question with --only, --typical or --mode settled.".to_owned());
    }
    add_promises(&mut answer, swept, result);
    super::availability::sweep::add(&mut answer, estate, &swept.groups);
    if let Some(names) = &result.assumptions_that_matter {
        answer.sentences.push(match names.is_empty() {
            true => "No other value of an assumption changes whether a promise is kept.".to_owned(),
            false => {
                format!("Whether a promise is kept depends on what is assumed for {}.", names.join(", "))
            }
        });
    }
    answer.unknown.extend(swept.share_site.decides.then(|| super::unknown::SHARE_SITE.to_owned()));
    let all_roles = estate.groups.ids().filter(|group| !impact::services(estate, *group).is_empty()).count();
    answer.table = TableV1::of(
        &["IF", "ROLES", "RESULT"],
        hits.rows.iter().map(|one| row(estate, one, all_roles)).collect(),
        MOST_ROWS,
    );
    if let Some(worst) = hits.first_lasting() {
        let command = what_if_command(swept, worst);
        answer.to_do.push(format!("Start with the first fault that needs a person: {command}"));
    }
    answer.assumed = swept.found.knobs.iter().map(|one| wording::assumption(estate, one)).collect();
    answer.basis = wording::simulated_from(&swept.path);
    answer
}

/// The command line that simulates one fault of a sweep.
pub(crate) fn what_if_command(swept: &SweepResult, fault: &Action) -> String {
    let word = |(key, value): (&str, String)| {
        argument(&if ["do", "target"].contains(&key) { value } else { format!("{key}={value}") })
    };
    let words: Vec<String> = written::words(&swept.vocabulary.estate, fault).into_iter().map(word).collect();
    format!("callboard what-if {} {}", argument(&swept.path), words.join(" "))
}

fn headline(swept: &SweepResult, hits: &SingleFaults<'_>) -> String {
    let faults = plural(swept.vocabulary.script.len() + swept.idle_paths, "single fault");
    let offline = hits.count(Harm::UntilRepaired);
    let longest = hits.longest_outage().map(duration);
    match (offline, longest) {
        (0, None) => format!("0 of {faults} would interrupt a role."),
        (0, Some(longest)) => {
            format!("0 of {faults} would leave a role offline. The longest outage is {longest}.")
        }
        (_, None) => format!("{offline} of {faults} would leave a role offline."),
        (_, Some(longest)) => format!(
            "{offline} of {faults} would leave a role offline. Other outages end by themselves within {longest}."
        ),
    }
}

fn row(estate: &Estate, row: &Row<'_>, all_roles: usize) -> Vec<String> {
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
        Harm::WrongConfiguration => "online, wrong configuration".to_owned(),
        Harm::UntilRepaired if row.only_helpers => "database online; helper down until repaired".to_owned(),
        _ if row.only_helpers => format!("database online; helper down for {length}"),
        Harm::UntilRepaired => "offline until repaired".to_owned(),
        Harm::UntilRetry => format!("offline for {length}, until a retry"),
        Harm::Outage => format!("offline for {length}"),
    };
    vec![phrase(estate, row.fault) + &others, roles, result]
}

fn add_promises(answer: &mut AnswerV1, swept: &SweepResult, result: &SweepV1) {
    let estate = &swept.vocabulary.estate;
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
    for (promise, when) in breaches(swept) {
        answer.sentences.push(format!("- {}: {when}.", wording::promise(estate, &estate.promises[promise])));
    }
}

/// The position of each broken promise in the estate, and a clause with the faults that break it.
pub(crate) fn breaches(swept: &SweepResult) -> impl Iterator<Item = (usize, String)> {
    let estate = &swept.vocabulary.estate;
    swept.found.broken.iter().zip(&swept.examples).map(move |(broken, example)| {
        let start = &swept.found.starts[usize::from(broken.path.start)].world;
        let faults: Vec<&Action> = example.scenario.script.iter().map(|step| &step.action).collect();
        let when = match promise::holds(estate, start, &estate.promises[broken.breach.promise]) {
            true => format!("not if {}", sequence(estate, &faults)),
            false => "not even without a fault".to_owned(),
        };
        (broken.breach.promise, when)
    })
}
