//! The answer of `plan`: whether the plan is ready, what it interrupts, and whether it can be undone.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::verdict::{Influence, Unread};
use callboard_validator::change::Setting;

use super::{risks, unknown};
use crate::json::answer::{AnswerV1, RoleV1, TableV1};
use crate::json::availability::DataLossV1;
use crate::json::plan::{PlanV1, RehearsedStepV1};
use crate::json::reasons::{ReasonKind, ReasonV1};
use crate::plan::planner::Plan;
use crate::plan::planner::step::{COMMAND_TIME, SERVICE_TIME};
use crate::text::phrases::{agree, argument, cut, duration, list, name};
use crate::text::plural;

/// Maximum number of lines for a list of reasons or warnings. The rest are only counted.
const MAX_LINES: usize = 3;
const MAX_STEPS: usize = 50;

/// Builds the answer for a plan. `next` is the advice to show if the plan is ready.
pub(crate) fn of(plan: &Plan, document: &PlanV1, next: &str) -> AnswerV1 {
    let steps = plural(document.steps.len(), "step");
    let mut answer = AnswerV1::new(match (document.gate.open, document.steps.len()) {
        (false, _) => {
            format!("Not ready: the gate is closed, for {}.", plural(document.gate.texts().count(), "reason"))
        }
        (true, 0) if !document.not_included.is_empty() => {
            "Nothing to change by script; the rest is for a person.".to_owned()
        }
        (true, 0) => "Nothing to change: the cluster is as desired.".to_owned(),
        (true, _) => {
            format!(
                "Ready: {steps}. {}. {}",
                cut(&document.title, 120),
                describe_interruptions(plan, document)
            )
        }
    });
    answer.data_loss = data_loss(plan);
    answer.sentences.extend(document.override_line());
    answer.sentences.extend(truncate_lines(document.gate.texts().cloned().collect()));
    if document.gate.open && !document.phases.is_empty() {
        answer.sentences.extend(document.other_orders.iter().take(1).cloned());
    }
    add_warnings(&mut answer, plan, document);
    if !document.gate.open {
        let may_be_accepted = document.gate.unread.is_empty() && document.gate.obstacles.is_empty();
        answer.to_do.push(format!(
            "Correct the estates and plan again{}",
            if may_be_accepted { ", or accept this: --override REASON" } else { "." }
        ));
    } else {
        answer.to_do.extend(truncate_lines(document.preparations.clone()));
        answer.to_do.extend((!document.steps.is_empty()).then(|| next.to_owned()));
        answer.to_do.extend(truncate_lines(document.not_included.clone()));
    }
    answer.table = TableV1::of(
        &["STEP", "WHO", "INTERRUPTS", "UNDO"],
        document.steps.iter().map(table_row).collect(),
        MAX_STEPS,
    );
    answer.roles = interrupted_roles(plan, document);
    add_limits(&mut answer, plan);
    add_moves(&mut answer, plan);
    for step in document.steps.iter().filter(|step| !step.simulated) {
        let reason = ReasonV1::new(ReasonKind::NotSimulated, "step");
        answer.reasons.push(ReasonV1 { object: Some(step.title.clone()), ..reason });
    }
    let has_manual_steps = document.steps.iter().any(RehearsedStepV1::needs_person);
    answer.verdict = Some(plan.verdict(document.gate.overridden.is_some(), has_manual_steps).into());
    if document.gate.open && !document.steps.is_empty() {
        answer.sentences.push(format!("Hash to approve: {}", document.hash));
    }
    let promises = if plan.gate.kept_promises > 0 {
        format!(" {} kept.", plural(plan.gate.kept_promises, "promise"))
    } else {
        String::new()
    };
    let but = step_numbers(document, |step| !step.simulated)
        .map(|steps| format!(" but {steps}"))
        .unwrap_or_default();
    answer.basis = format!(
        "Simulated: each step{but}, its failures and its undo; your cluster was not touched.{promises}"
    );
    answer
}

/// The advice for a plan in a file whose gate is open.
pub(crate) fn hand_over(file: &str) -> String {
    format!("Write the script and the check list: callboard apply {} --backend script", argument(file))
}

/// Sentences for the failures that would cost a role during the plan's moves, and would not before.
pub(crate) fn risk_sentences(plan: &Plan) -> Vec<String> {
    let of_moves = plan
        .moves
        .iter()
        .flat_map(|one| risks::sentences(&one.estate, &one.assessment.effects.aftermath.risks, "Afterwards"));
    let mut seen = BTreeSet::new();
    of_moves.filter(|sentence| seen.insert(sentence.clone())).collect()
}

/// Adds the irreversible steps, the temporarily broken promises, the warnings and the remaining errors.
fn add_warnings(answer: &mut AnswerV1, plan: &Plan, document: &PlanV1) {
    answer.sentences.extend(
        step_numbers(document, |step| step.no_way_back.is_some())
            .map(|steps| format!("There is no way back from {steps}.")),
    );
    answer.sentences.extend(
        step_numbers(document, |step| {
            plan.steps[step.id - 1]
                .checks
                .broken_promises
                .iter()
                .any(|promise| !document.gate.objections.concat().contains(promise))
        })
        .map(|steps| format!("After {steps} a promise is not kept for a while.")),
    );
    answer.sentences.extend(truncate_lines(
        document
            .warnings
            .iter()
            .map(|one| format!("Warning{} {}", if one.rule.is_some() { "" } else { ":" }, one.line()))
            .collect(),
    ));
    if !document.older_errors.is_empty() {
        let codes: BTreeSet<String> =
            document.older_errors.iter().flat_map(|one| one.rule).map(str::to_owned).collect();
        answer
            .sentences
            .push(format!("Older errors stay, and do not close the gate: {}.", list(codes, "and")));
    }
}

fn truncate_lines(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > MAX_LINES {
        let more = lines.split_off(MAX_LINES - 1).len();
        lines.push(format!("... and {more} more (--show gate)."));
    }
    lines
}

fn step_numbers(document: &PlanV1, fits: impl Fn(&RehearsedStepV1) -> bool) -> Option<String> {
    let all: Vec<String> =
        document.steps.iter().filter(|step| fits(step)).map(|step| step.id.to_string()).collect();
    (!all.is_empty()).then(|| format!("{} {}", agree(all.len(), "step", "steps"), list(all, "and")))
}

fn describe_interruptions(plan: &Plan, document: &PlanV1) -> String {
    let shown: Vec<String> = document
        .interruptions
        .iter()
        .take(MAX_LINES)
        .map(|one| format!("{} is {}", name(&one.of), one.length()))
        .collect();
    let not_simulated = document.not_simulated_line();
    let others_stay =
        plan.workloads.names().iter().any(|name| document.interruptions.iter().all(|one| one.of != **name));
    let known = match document.interruptions.len() - shown.len() {
        _ if shown.is_empty() => {
            return not_simulated.unwrap_or_else(|| "Nothing is interrupted.".to_owned());
        }
        0 if others_stay && not_simulated.is_none() => {
            format!("{}; all else stays online.", shown.join(", "))
        }
        0 => format!("{}.", shown.join(", ")),
        more => format!("{}, and {more} more.", shown.join(", ")),
    };
    [known].into_iter().chain(not_simulated).collect::<Vec<_>>().join(" ")
}

fn table_row(step: &RehearsedStepV1) -> Vec<String> {
    let interrupts = match &step.interrupts[..] {
        _ if !step.simulated => "not simulated".to_owned(),
        [] => "-".to_owned(),
        [_] => cut(&step.interruption, 40),
        several => plural(several.len(), "resource"),
    };
    vec![
        format!("{} {}", step.id, cut(&step.title, 70)),
        step.who.to_owned(),
        interrupts,
        cut(&step.undo, 38),
    ]
}

fn interrupted_roles(plan: &Plan, document: &PlanV1) -> Vec<RoleV1> {
    let mut roles: Vec<RoleV1> = Vec::new();
    for one in &document.interruptions {
        let Some(role) = [&plan.end, &plan.start]
            .into_iter()
            .map(|cluster| cluster.description().role_of(&one.of))
            .find(|role| !role.is_empty())
        else {
            continue;
        };
        // Interruptions are sorted longest first, so the first one of a role supplies its outage time.
        match roles.iter_mut().find(|known| known.role == role) {
            Some(known) => known.resources.push(one.of.clone()),
            None => roles.push(RoleV1 {
                role: role.to_owned(),
                resources: vec![one.of.clone()],
                offline_ms: (!one.for_good).then_some(one.seconds * 1000),
                needs_person: one.waits_for_person,
                node: plan.end.owner(role).unwrap_or_default().to_owned(),
            }),
        }
    }
    roles
}

fn add_limits(answer: &mut AnswerV1, plan: &Plan) {
    if plan.steps.is_empty() {
        return;
    }
    let (start, interrupted) = (&plan.start, plan.workloads.interruptions(&plan.start, &plan.end));
    answer.assumed.push(format!(
        "a command takes {}, and a service outside the cluster {} to start or stop",
        duration(COMMAND_TIME),
        duration(SERVICE_TIME)
    ));
    let untimed = interrupted.keys().filter(|one| {
        plan.end.resource(one).is_ok_and(|id| plan.end.estate().resources[id].times_are_assumed)
    });
    answer.assumed.extend(untimed.map(|one| format!("how long {} takes to start and stop", name(one))));
    answer.assumed.extend(
        plan.settings
            .iter()
            .filter(|setting| match setting {
                Setting::Property(of, property) => {
                    start.description().has(property.of, of)
                        && start.description().get(property.of, of)[property.key].is_null()
                }
                Setting::Folder(volume, _) | Setting::File(volume, _) => {
                    !start.description().lists_files(volume)
                }
                _ => false,
            })
            .map(|setting| {
                format!(
                    "{setting} is {}; the script checks that before its first change",
                    start.read(setting)
                )
            }),
    );
    answer.unknown.extend(plan.gate.open_promises.iter().map(|promise| {
        format!(
            "whether this holds after all that it covers: {promise}; run `callboard sweep` on the desired \
         estate"
        )
    }));
    unknown::add(answer, start.estate(), &plan.unread_facts());
}

/// Adds the risks and missing facts that `what-if` would report for the plan's role moves.
fn add_moves(answer: &mut AnswerV1, plan: &Plan) {
    for one in &plan.moves {
        answer.risks.extend(
            one.assessment.effects.aftermath.risks.iter().map(|risk| risks::to_json(&one.estate, risk)),
        );
        let reasons = ReasonV1::all(&one.estate, &one.assessment).into_iter();
        answer.reasons.extend(reasons.filter(|reason| reason.kind != ReasonKind::Assumption));
        answer.by_coin_toss |= one.assessment.effects.aftermath.by_coin_toss;
        let deciding: Vec<Unread> =
            one.assessment.unread.iter().filter(|fact| fact.influence < Influence::Detail).copied().collect();
        unknown::add(answer, &one.estate, &deciding);
    }
    let mut seen = BTreeSet::new();
    answer.unknown.retain(|line| seen.insert(line.clone()));
}

/// Returns one failover per availability group: the one with the worst data loss, or the last one on a tie.
fn data_loss(plan: &Plan) -> Vec<DataLossV1> {
    let mut all = Vec::new();
    for one in &plan.moves {
        let done =
            one.assessment.effects.availability.failovers.iter().filter(|failover| failover.at.is_some());
        all.extend(done.map(|failover| (failover.loss, DataLossV1::of(&one.estate, failover))));
    }
    all.sort_by_key(|(loss, _)| *loss);
    let by_role: BTreeMap<String, DataLossV1> =
        all.into_iter().map(|(_, one)| (one.role.clone(), one)).collect();
    by_role.into_values().collect()
}
