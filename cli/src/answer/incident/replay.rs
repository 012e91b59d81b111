//! Puts the simulation of the user's own cluster beside what the logs show.

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::replay::{Agreement, ManualReplica, Obstacle, Replay, Replays, Skip};
use callboard_plan::advice::proof_of_problem;
use callboard_text::phrases::{
    display_duration, display_host, join_list, quote_argument, quoted_name, quoted_path,
};
use callboard_validator::logs::{Change, Incident, Outcome};

use super::described::DescribedIncident;
use crate::answer::checkup::{describe_problems, fix_command};
use crate::json::checkup::ProblemV1;
use crate::json::incident::SimulatedChangeV1;
use crate::json::parts::{CommandV1, StepV1};

/// The days between an incident and an export after which the cluster may well have been changed.
const MAX_DAYS_APART: i64 = 7;

/// Adds the replay of each change to the descriptions of the incidents.
pub(super) fn add(described: &mut [DescribedIncident], replays: &Replays) {
    let problems = replays.checkup.as_ref().map_or_default(in_order_of_checkup);
    let replayed = replays.by_incident.iter().zip(&replays.obstacles);
    for (described, (own, obstacle)) in described.iter_mut().zip(replayed) {
        for (change, replay) in described.changes.iter_mut().zip(own) {
            let (simulated, cell) = match replay {
                Ok(replay) => describe(replay, &change.found, &replays.path),
                Err(skip) => (describe_skip(skip, &change.found, &replays.path), "not simulated".to_owned()),
            };
            change.simulated = Some(simulated);
            change.simulated_cell = Some(cell);
        }
        if let Some(command) = described.simulated().and_then(|one| one.command.clone()) {
            described.rehearse = Some(command);
            described.rehearsal_caveat = None;
        }
        let Obstacle { problem, manual_replicas } = obstacle;
        let is_back_in_place =
            described.found.changes.iter().all(|change| change.outcome == Outcome::Restarted);
        if manual_replicas.iter().any(|replica| replica.is_asynchronous) && !is_back_in_place {
            described.risk.get_or_insert_with(|| {
                "with asynchronous commit, a failover must be forced and can lose data".to_owned()
            });
        }
        match problem {
            Some(position) => add_problem(described, &problems[*position], &replays.path),
            None if manual_replicas.is_empty() => {}
            None => add_modes(described, manual_replicas),
        }
    }
}

/// Returns whether the user's own cluster shows why nothing took over.
pub(super) fn is_found(obstacle: &Obstacle) -> bool {
    obstacle.problem.is_some() || !obstacle.manual_replicas.is_empty()
}

fn add_modes(described: &mut DescribedIncident, replicas: &[ManualReplica]) {
    let clauses = replicas.iter().map(|replica| {
        let mode = if replica.is_asynchronous { "asynchronous commit" } else { "manual failover" };
        format!("{} is set to {mode}", display_host(&replica.name))
    });
    described.limit =
        Some(format!("your cluster has no automatic failover for this role: {}", join_list(clauses, "and")));
    if described.error.is_none() {
        described.next = StepV1::new(
            "if it should fail over by itself, set the primary and one secondary to synchronous commit and automatic failover (not simulated)",
            [],
        );
        described.to_do = super::advice_in_sentences(described.risk.as_ref(), None, &described.next);
    }
}

fn in_order_of_checkup(checkup: &Checkup) -> Vec<ProblemV1> {
    let described = describe_problems(checkup).to_json();
    let mut broken = described.broken_now.into_iter();
    let mut mistakes = described.mistakes.into_iter();
    checkup
        .problems
        .iter()
        .filter_map(|one| if one.is_broken_now() { broken.next() } else { mistakes.next() })
        .collect()
}

fn add_problem(described: &mut DescribedIncident, problem: &ProblemV1, path: &str) {
    described.problem = Some(Box::new(problem.clone()));
    // An error in the log is what happened that day, whatever else is wrong with the cluster.
    if described.error.is_none() {
        described.next = if let Some(proof) = proof_of_problem(problem).filter(|_| problem.is_planned()) {
            StepV1::new("plan the fix", [fix_command(proof, path)])
        } else {
            StepV1::new(
                "see all problems and their fixes",
                [CommandV1::callboard(format!("report {}", quote_argument(path)))],
            )
        };
        described.to_do = super::advice_in_sentences(
            described.risk.as_ref(),
            Some(problem.advice.clone()),
            &described.next,
        );
    }
}

/// Words a replay, and returns its cell in a table beside it.
fn describe(replay: &Replay, change: &Change, path: &str) -> (SimulatedChangeV1, String) {
    let time = display_duration(replay.downtime);
    let (outcome, cell, result) = match replay.node.as_deref().map(display_host) {
        None => ("not-back", "stays offline".to_owned(), "stays offline until somebody acts".to_owned()),
        Some(node) if replay.has_moved => {
            ("moved", format!("{node}, {time}"), format!("fails over to {node} in {time}"))
        }
        Some(node) if replay.downtime.0 == 0 => {
            ("stayed", format!("stays on {node}"), format!("stays on {node}"))
        }
        Some(node) => ("restarted", format!("{node}, {time}"), format!("is back on {node} after {time}")),
    };
    let (agreement, comparison) = match replay.agreement {
        Agreement::Agrees => ("agrees", "that agrees with the logs"),
        Agreement::Open => ("open", "the logs do not show how it ended"),
        Agreement::OtherTime => ("other-time", "the logs show a very different time"),
        Agreement::OtherTarget => ("other-target", "the logs show another node"),
        Agreement::OtherOutcome => ("other-outcome", "the logs show another result"),
    };
    let steps = replay
        .steps
        .iter()
        .map(|words| Vec::from_iter(words.iter().map(|word| quote_argument(word))).join(" "));
    let differs = replay.agreement.differs();
    let simulated = SimulatedChangeV1 {
        agreement,
        differs,
        outcome: Some(outcome),
        to: replay.node.clone(),
        away_ms: replay.node.as_ref().map(|_| replay.downtime.0),
        text: format!(
            "in the simulation of your cluster, role {} {result}; {comparison}",
            quoted_name(&change.role)
        ),
        command: Some(format!(
            "callboard what-if {} {}",
            quote_argument(path),
            Vec::from_iter(steps).join(" --then ")
        )),
    };
    (simulated, if differs { format!("{cell} (!)") } else { cell })
}

fn describe_skip(skip: &Skip, change: &Change, path: &str) -> SimulatedChangeV1 {
    let path = quoted_path(path);
    let why = match skip {
        Skip::NoSuchRole => format!("{path} has no such role"),
        Skip::NoSuchNode(node) => format!("{path} has no node {}", display_host(node)),
        Skip::OwnerUnknown => "the logs do not say where it ran".to_owned(),
        Skip::CannotRunOn(node) => {
            format!("in {path} it can't move to {}, where it ran then", display_host(node))
        }
        Skip::NoFault => "the logs show no fault that can be replayed".to_owned(),
        Skip::Sequel => "this change continues the one before it".to_owned(),
        Skip::TooMany => "there are too many different incidents; name fewer logs".to_owned(),
    };
    SimulatedChangeV1 {
        agreement: "not-simulated",
        text: format!("role {} was not simulated: {why}", quoted_name(&change.role)),

        ..SimulatedChangeV1::default()
    }
}

/// Returns the notes on the replay as a whole.
pub(super) fn remarks(incidents: &[Incident], replays: &Replays) -> Vec<String> {
    let path = quoted_path(&replays.path);
    if let Some(why) = &replays.refusal {
        return vec![format!("nothing was simulated on {path}: {why}")];
    }
    let Some(oldest) = incidents.iter().find_map(|one| one.changes.first()) else {
        return vec![format!(
            "nothing was simulated on {path}, because no role moved or went offline in these logs"
        )];
    };
    let mut remarks = Vec::new();
    let is_unexplained = |(incident, own): (&Incident, &Vec<Result<Replay, Skip>>)| {
        let has_error = incident.failed_takeover.as_ref().is_some_and(|failed| failed.error.is_some());
        !has_error && own.iter().flatten().any(|one| one.agreement.differs())
    };
    if incidents.iter().zip(&replays.by_incident).any(is_unexplained) {
        remarks.push(format!(
            "(!) marks a difference: the cluster has changed since, {path} lacks a fact, or callboard is wrong; to report that, attach the copy without names from `callboard redact {} -o redacted`",
            quote_argument(&replays.path)
        ));
    }
    let happened = oldest.observation.time_on_clock().filter(|time| time.has_full_date());
    if let Some((read, happened)) = replays.read_at.zip(happened) {
        let days = jiff::tz::Offset::UTC.to_datetime(read).duration_since(happened.date_time).as_hours() / 24;
        if days.abs() > MAX_DAYS_APART {
            let order = if days > 0 { "after" } else { "before" };
            remarks.push(format!("{path} was read {} days {order} the first failover, so its settings may not be those of that day", days.abs()));
        }
    }
    remarks
}
