//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

pub(crate) mod availability;

use callboard_diagnosis::sweep::SweepResult;
use callboard_diagnosis::sweep_rows::{FaultEffect, FaultTableRow, SingleFaultTable};
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::Flaw;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::promise;
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::{lacks_quorum, roles_without_resources};
use callboard_text::count_with_noun;
use callboard_text::phrases::{
    display_duration, join_list, quote_argument, rough_duration, singular_or_plural,
};
use callboard_text::takeover::describe_flaw;
use callboard_validator::finding::Report;
use callboard_validator::written;

use super::checkup::existing_problems;
use super::phrases::actions::{describe_action, describe_action_sequence};
use super::phrases::wording::{self, format_roles};
use super::phrases::{shared_volumes, unknown};
use super::{Answer, Headline, Priority, Prominence, Statement, Table, chains};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};
use crate::json::sweep::SweepV1;

const MAX_TABLE_ROWS: usize = 12;
const MAX_LISTED_PROMISES: usize = 5;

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
    let mut answer = open_answer(sweep, result, &single_faults);
    answer.reasons = (sweep.evidence.decisive_unknown_settings())
        .map(|fact| {
            VerdictReasonV1::new(VerdictReasonKind::MissingFact, fact.key).with_object(estate, fact.of)
        })
        .collect();
    let incomplete = existing_problems::describe_incomplete_replicas(estate);
    if !incomplete.is_empty() {
        answer.extend_headline("; a role can be Online but not working");
        answer.state_first(
            MAX_LISTED_PROMISES,
            LabelV1::Problem,
            incomplete.into_iter().map(|(_, clause)| clause),
        );
    }
    if !lacks_quorum(estate) {
        answer.extend_headline(&existing_problems::outages_for_headline(estate));
    }
    if !result.complete {
        add_untested_cases(&mut answer, sweep, result);
    }
    super::broken_chains::add_chains_to_sweep(&mut answer, &sweep.path, estate, &sweep.chains);
    add_promise_results(&mut answer, sweep, result);
    availability::add_downtime_summary(&mut answer, sweep);
    if let Some(names) = &result.assumptions_that_matter {
        let note = if names.is_empty() {
            "no assumed value changes whether an objective is met".to_owned()
        } else {
            format!("whether the objectives are met depends on the values assumed for {}", names.join(", "))
        };
        answer.state(LabelV1::Note, [note]);
    }
    if sweep.witness_site_risk.worsens_result {
        answer.unknown.push(unknown::witness_site());
    }
    answer.table = fault_table(estate, &single_faults);
    if longest_redo(estate).is_some() {
        answer.add(Statement::new(
            LabelV1::Note,
            "the times in the table leave out the redo after a failover; `report` includes it",
        ));
    }
    advise_what_if(&mut answer, sweep, &single_faults);
    let unread = &sweep.evidence.unknown_settings;
    existing_problems::add_problems_and_missing_facts(&mut answer, &sweep.path, estate, report, unread);
    answer.state(LabelV1::Note, shared_volumes::unsimulated_volume_note(&report.shared_volumes));
    answer.assumed = sweep.found.knobs.iter().map(|one| wording::format_assumption(estate, one)).collect();
    answer.basis = wording::simulation_disclaimer(&sweep.path);
    answer.suggest(
        Priority::Look,
        "see the results as a report",
        format!("report {}", quote_argument(&sweep.path)),
    );
    answer
}

/// Begins the answer with its headline, and with the missing facts on which that depends.
fn open_answer(sweep: &SweepResult, result: &SweepV1, faults: &SingleFaultTable<'_>) -> Answer {
    let estate = &sweep.vocabulary.estate;
    let missing = unknown::summarize_missing_facts(estate, sweep.evidence.decisive_unknown_settings());
    let mut verdict = headline(sweep, result, faults, missing.is_some());
    let mut condition = if missing.is_some() { "assuming default settings, " } else { "" };
    if lacks_quorum(estate) {
        verdict.tone = ToneV1::Bad;
        condition = "the cluster is already down; beyond that, ";
    }
    let so_far = if result.complete { "" } else { "so far, " };
    let mut answer =
        Answer::new(verdict.saying(format!("{condition}{so_far}{}", single_fault_headline(sweep, faults))));
    if let Some(facts) = missing {
        answer.add(
            Statement::new(LabelV1::Caution, format!("the result depends on {facts}"))
                .weighing(Prominence::Verbose),
        );
        let empty: Vec<String> =
            roles_without_resources(estate).map(|role| wording::format_role(estate, role)).collect();
        if !empty.is_empty() {
            let roles = join_list(empty, "and");
            answer.state(
                LabelV1::Caution,
                [format!("nothing was simulated for {roles}, whose resources were not collected")],
            );
        }
    }
    answer
}

fn add_untested_cases(answer: &mut Answer, sweep: &SweepResult, result: &SweepV1) {
    answer.state(LabelV1::Caution, [format!("not tested: {}", result.not_visited.join("; "))]);
    if !sweep.found.partly_explored_roles.is_empty() {
        let roles = format_roles(&sweep.vocabulary.estate, &sweep.found.partly_explored_roles);
        let note = format!(
            "the roles {roles} depend on each other, and their random outcomes have too many combinations"
        );
        answer.state(LabelV1::Note, [note]);
    }
    answer.add(Statement::to_do("to test everything, raise --max-states, or narrow the sweep with --only, --typical or --mode settled"));
}

/// Points to the simulations of the first missed objective and of the first fault without automatic recovery.
fn advise_what_if(answer: &mut Answer, sweep: &SweepResult, faults: &SingleFaultTable<'_>) {
    let missed = first_broken_promise_command(sweep);
    let manual = faults.first_fault_needing_repair().map(|worst| what_if_command(sweep, worst));
    let manual = manual.filter(|command| Some(command) != missed.as_ref());
    let steps = [
        ("start with the first missed objective", missed),
        ("review the first fault that needs manual recovery", manual),
    ];
    for (clause, command) in steps {
        let Some(command) = command else { continue };
        answer.add(
            Statement::to_do(clause)
                .with_commands([CommandV1::whole(&command)])
                .claiming_next(Priority::Proceed),
        );
    }
}

fn headline(
    sweep: &SweepResult,
    result: &SweepV1,
    faults: &SingleFaultTable<'_>,
    lacks_facts: bool,
) -> Headline {
    let has = |effect| faults.count_faults(effect) > 0;
    if result.promises.iter().any(|promise| promise.held == Some(false)) {
        Headline::new(ToneV1::Bad, "OBJECTIVE MISSED")
    } else if lacks_facts {
        Headline::new(ToneV1::Unknown, "UNKNOWN")
    } else if !result.complete {
        Headline::new(ToneV1::Caution, "INCOMPLETE")
    } else if has(FaultEffect::OfflineUntilRepaired)
        || has(FaultEffect::WrongConfiguration)
        || has_role_with_outage(&sweep.vocabulary.estate)
        || !sweep.chains.broken_chains.is_empty()
        || !existing_problems::describe_incomplete_replicas(&sweep.vocabulary.estate).is_empty()
    {
        Headline::new(ToneV1::Caution, "WEAK POINTS")
    } else {
        // Whether the cluster survives is the verdict of `report`, which knows more than the roles.
        Headline::new(ToneV1::Neutral, "SWEPT")
    }
}

fn has_role_with_outage(estate: &Estate) -> bool {
    find_defects(estate).iter().any(|one| one.is_outage(estate) && one.role(estate).is_some())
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
    let redo = longest_redo(&sweep.vocabulary.estate)
        .map(|time| format!(", plus up to {} of redo", display_duration(time)));
    let longest = single_faults.longest_outage().map(|time| rough_duration(time) + &redo.unwrap_or_default());
    let wrong = match single_faults.count_faults(FaultEffect::WrongConfiguration) {
        0 => String::new(),
        count => format!(", and {count} would leave SSIS with the wrong configuration"),
    };

    let lasting = format!("{offline} of {faults} would leave a role offline{wrong}");
    match (offline == 0 && wrong.is_empty(), longest) {
        (true, None) => format!("0 of {faults} would interrupt a role"),
        (true, Some(longest)) => format!("{lasting}; the longest downtime is {longest}"),
        (false, None) => lasting,
        (false, Some(longest)) => format!("{lasting}; other outages end within {longest}"),
    }
}

/// Returns the longest redo that can follow an automatic failover. A sweep measures only until a role is Online.
fn longest_redo(estate: &Estate) -> Option<Millis> {
    let groups = estate
        .availability_groups
        .iter()
        .filter(|group| estate.replicas[group.initial_primary].modes.is_automatic());
    let secondaries =
        groups.flat_map(|group| group.replicas.iter().filter(|one| **one != group.initial_primary));
    let partners = secondaries.map(|one| &estate.replicas[*one]).filter(|one| one.modes.is_automatic());
    partners.filter_map(|one| one.redo_time).max().filter(|time| *time > Millis::ZERO)
}

/// A table that is cut keeps the time that the headline names, and the loss of a node.
fn fault_table(estate: &Estate, faults: &SingleFaultTable<'_>) -> Table {
    let roles = estate.groups.ids().filter(|role| !estate.groups[*role].is_available_storage);
    let all_roles = roles.filter(|role| !impact::services(estate, *role).is_empty()).count();
    let ranked = faults.ranked();
    let rows = Vec::from_iter(ranked.iter().map(|row| fault_table_row(estate, row, all_roles)));

    let longest = ranked.iter().position(|row| Some(row.longest_outage) == faults.longest_outage());
    let is_node_loss = |at: usize| matches!(ranked[at].representative_fault, Action::NodePowerOff(_));
    let mut shown = Vec::from_iter(0..rows.len());
    shown.sort_by_key(|at| (Some(*at) != longest, !is_node_loss(*at)));
    shown.truncate(MAX_TABLE_ROWS);
    shown.sort_unstable();

    let shown = shown.into_iter().map(|at| rows[at].clone()).collect();
    let mut table = Table::of(&["IF", "ROLES", "RESULT"], rows, MAX_TABLE_ROWS);
    table.shown.rows = shown;
    table
}

fn fault_table_row(estate: &Estate, row: &FaultTableRow<'_>, all_roles: usize) -> Vec<String> {
    let others = match row.fault_count - 1 {
        0 => String::new(),
        more => format!(" (+{more} similar)"),
    };
    let roles = match (row.max_roles_per_fault, row.interrupted_roles.len()) {
        (Some(1), _) => "the affected role".to_owned(),
        (Some(2), 2) => "one or both".to_owned(),
        (Some(most), count) if most == count => format!("one or more of {count} roles"),
        (Some(most), count) => format!("up to {most} of {count} roles"),
        (None, count @ 3..) if count == all_roles => format!("all {count} roles"),
        (None, _) => format_roles(estate, &row.interrupted_roles),
    };
    let roles = match row.sole_interrupted_resource {
        Some(one) => format!("{} in {roles}", wording::format_resource(estate, one)),
        None => roles,
    };
    let up_to =
        if row.interrupted_roles.len() > 1 || row.max_roles_per_fault.is_some() { "up to " } else { "" };
    let length = format!("{up_to}{}", rough_duration(row.longest_outage));
    let result = match row.effect {
        FaultEffect::WrongConfiguration => "online, wrong configuration".to_owned(),
        FaultEffect::OfflineUntilRepaired if row.affects_only_auxiliary_services => {
            "database online; helper down until repaired".to_owned()
        }
        _ if row.affects_only_auxiliary_services => format!("database online; helper down for {length}"),
        FaultEffect::OfflineUntilRepaired => match find_start_obstacle(estate, row) {
            Some(flaw) => format!("offline until repaired: {}", describe_flaw(estate, flaw)),
            None => "offline until repaired".to_owned(),
        },
        FaultEffect::OfflineUntilRetry => format!("offline for {length}, until a retry"),
        FaultEffect::Outage => format!("offline for {length}"),
    };
    vec![describe_action(estate, row.representative_fault) + &others, roles, result]
}

/// Returns the flaw that keeps the only role of a lost node from starting, if every other possible owner has one.
fn find_start_obstacle<'a>(estate: &'a Estate, row: &FaultTableRow<'_>) -> Option<&'a Flaw> {
    let (Action::NodePowerOff(lost), [role]) =
        (row.representative_fault, &Vec::from_iter(&row.interrupted_roles)[..])
    else {
        return None;
    };
    let flaws =
        estate.groups[**role].resources.iter().flat_map(|resource| &estate.resources[*resource].flaws);
    let targets = possible_owners(estate, **role).difference(NodeSet::of(*lost));

    let obstacles =
        targets.iter().map(|node| flaws.clone().find(|flaw| flaw.node == node && flaw.kind.stops_start()));
    obstacles.collect::<Option<Vec<_>>>()?.first().copied()
}

fn add_promise_results(answer: &mut Answer, sweep: &SweepResult, result: &SweepV1) {
    let estate = &sweep.vocabulary.estate;
    let count = |held| result.promises.iter().filter(|promise| promise.held == held).count();
    let all = count_with_noun(result.promises.len(), "objective");
    let open = match count(None) {
        0 => String::new(),
        open => format!("; {open} could not be fully tested"),
    };
    if result.promises.is_empty() {
        return answer.add(Statement::to_do(
            "to check these times against an RTO, add a [[promise]] to your estate file; see docs/sweep.md",
        ));
    }
    let label = if count(Some(false)) > 0 { LabelV1::Problem } else { LabelV1::Result };
    let totals = match count(Some(false)) {
        0 if !open.is_empty() => format!("{} of {all} met{open}", count(Some(true))),
        0 if result.promises.len() == 1 => "the objective is met, for the faults that it names".to_owned(),
        0 => format!("all {all} are met, each for the faults that it names"),
        broken => format!("{broken} of {all} {} not met{open}", singular_or_plural(broken, "is", "are")),
    };
    answer.state(label, [totals]);
    let missed = describe_broken_promises(sweep).map(|(promise, when)| {
        let promise = wording::describe_promise(estate, &estate.promises[promise]);
        format!("{when}, this objective is missed: {promise}")
    });
    answer.state_first(MAX_LISTED_PROMISES, label, missed);
}

/// Returns, for each promise of the estate that is violated, its index and a clause that names the faults
/// that violate it.
pub(crate) fn describe_broken_promises(sweep: &SweepResult) -> impl Iterator<Item = (usize, String)> {
    let estate = &sweep.vocabulary.estate;
    sweep.found.broken.iter().zip(&sweep.examples).map(move |(broken, example)| {
        let start = &sweep.found.starts[usize::from(broken.path.start)].world;
        let faults: Vec<&Action> = example.scenario.script.iter().map(|step| &step.action).collect();
        let when = match promise::holds(estate, start, &estate.promises[broken.breach.promise]) {
            true => format!("if {}", describe_action_sequence(estate, &faults)),
            false => "even without a fault".to_owned(),
        };
        (broken.breach.promise, when)
    })
}
