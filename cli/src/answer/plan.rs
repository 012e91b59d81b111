//! The answer of `plan`: may it be handed over, what does it interrupt, and is there a way back?

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::verdict::{Influence, Unread};
use callboard_validator::change::Setting;

use super::{risks, unknown};
use crate::json::answer::{AnswerV1, RoleV1, TableV1};
use crate::json::availability::DataLossV1;
use crate::json::plan::{PlanV1, StepV1};
use crate::json::reasons::{ReasonKind, ReasonV1};
use crate::plan::planner::Plan;
use crate::plan::planner::step::{COMMAND_TIME, SERVICE_TIME};
use crate::text::phrases::{agree, argument, cut, duration, list, name};
use crate::text::plural;

/// More reasons or warnings than these are counted.
const MOST_LINES: usize = 3;
const MOST_STEPS: usize = 50;

/// `next` is what to do with a plan whose gate is open.
pub(crate) fn of(plan: &Plan, made: &PlanV1, next: &str) -> AnswerV1 {
    let steps = plural(made.steps.len(), "step");
    let mut answer = AnswerV1::new(match (made.gate.open, made.steps.len()) {
        (false, _) => {
            format!("Not ready: the gate is closed, for {}.", plural(made.gate.texts().count(), "reason"))
        }
        (true, 0) if !made.not_included.is_empty() => {
            "Nothing to change by script; the rest is for a person.".to_owned()
        }
        (true, 0) => "Nothing to change: the cluster is as desired.".to_owned(),
        (true, _) => format!("Ready: {steps}. {}. {}", cut(&made.title, 120), interruptions(plan, made)),
    });
    answer.data_loss = data_loss(plan);
    answer.sentences.extend(made.override_line());
    answer.sentences.extend(first_of(made.gate.texts().cloned().collect()));
    if made.gate.open && !made.phases.is_empty() {
        answer.sentences.extend(made.other_orders.iter().take(1).cloned());
    }
    answer.sentences.extend(
        numbers(made, |step| step.no_way_back.is_some())
            .map(|steps| format!("There is no way back from {steps}.")),
    );
    answer.sentences.extend(
        numbers(made, |step| {
            plan.steps[step.id - 1]
                .checks
                .broken_promises
                .iter()
                .any(|promise| !made.gate.objections.concat().contains(promise))
        })
        .map(|steps| format!("After {steps} a promise is not kept for a while.")),
    );
    answer.sentences.extend(first_of(
        made.warnings
            .iter()
            .map(|one| format!("Warning{} {}", if one.rule.is_some() { "" } else { ":" }, one.line()))
            .collect(),
    ));
    if !made.older_errors.is_empty() {
        let codes: BTreeSet<String> =
            made.older_errors.iter().flat_map(|one| one.rule).map(str::to_owned).collect();
        answer
            .sentences
            .push(format!("Older errors stay, and do not close the gate: {}.", list(codes, "and")));
    }
    if !made.gate.open {
        let may_be_accepted = made.gate.unread.is_empty() && made.gate.obstacles.is_empty();
        answer.to_do.push(format!(
            "Correct the estates and plan again{}",
            if may_be_accepted { ", or accept this: --override REASON" } else { "." }
        ));
    } else {
        answer.to_do.extend(first_of(made.preparations.clone()));
        answer.to_do.extend((!made.steps.is_empty()).then(|| next.to_owned()));
        answer.to_do.extend(first_of(made.not_included.clone()));
    }
    answer.table =
        TableV1::of(&["STEP", "WHO", "INTERRUPTS", "UNDO"], made.steps.iter().map(row).collect(), MOST_STEPS);
    answer.roles = roles(plan, made);
    add_limits(&mut answer, plan);
    add_moves(&mut answer, plan);
    for step in made.steps.iter().filter(|step| !step.simulated) {
        let reason = ReasonV1::new(ReasonKind::NotSimulated, "step");
        answer.reasons.push(ReasonV1 { object: Some(step.title.clone()), ..reason });
    }
    let has_manual_steps = made.steps.iter().any(StepV1::needs_person);
    answer.verdict = Some(plan.verdict(made.gate.overridden.is_some(), has_manual_steps).into());
    if made.gate.open && !made.steps.is_empty() {
        answer.sentences.push(format!("Hash to approve: {}", made.hash));
    }
    let promises = if plan.gate.kept_promises > 0 {
        format!(" {} kept.", plural(plan.gate.kept_promises, "promise"))
    } else {
        String::new()
    };
    let but = numbers(made, |step| !step.simulated).map(|steps| format!(" but {steps}")).unwrap_or_default();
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

fn first_of(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > MOST_LINES {
        let more = lines.split_off(MOST_LINES - 1).len();
        lines.push(format!("... and {more} more (--show gate)."));
    }
    lines
}

fn numbers(made: &PlanV1, fits: impl Fn(&StepV1) -> bool) -> Option<String> {
    let all: Vec<String> =
        made.steps.iter().filter(|step| fits(step)).map(|step| step.id.to_string()).collect();
    (!all.is_empty()).then(|| format!("{} {}", agree(all.len(), "step", "steps"), list(all, "and")))
}

fn interruptions(plan: &Plan, made: &PlanV1) -> String {
    let shown: Vec<String> = made
        .interruptions
        .iter()
        .take(MOST_LINES)
        .map(|one| format!("{} is {}", name(&one.of), one.length()))
        .collect();
    let not_simulated = made.not_simulated_line();
    let others_stay =
        plan.workloads.names().iter().any(|name| made.interruptions.iter().all(|one| one.of != **name));
    let known = match made.interruptions.len() - shown.len() {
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

fn row(step: &StepV1) -> Vec<String> {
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

fn roles(plan: &Plan, made: &PlanV1) -> Vec<RoleV1> {
    let mut roles: Vec<RoleV1> = Vec::new();
    for one in &made.interruptions {
        let Some(role) = [&plan.end, &plan.start]
            .into_iter()
            .map(|cluster| cluster.description().role_of(&one.of))
            .find(|role| !role.is_empty())
        else {
            continue;
        };
        // The longest interruption comes first.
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
    answer.unknown.extend(plan.gate.open_promises.iter().map(|promise| format!("whether this holds after all that it covers: {promise}; run `callboard sweep` on the desired estate")));
    unknown::add(answer, start.estate(), &plan.unread_facts());
}

/// Adds the risks and the unread facts that `what-if` has for the same moves.
fn add_moves(answer: &mut AnswerV1, plan: &Plan) {
    for one in &plan.moves {
        answer
            .risks
            .extend(one.assessment.effects.aftermath.risks.iter().map(|risk| risks::data(&one.estate, risk)));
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

/// For each availability group that the plan fails over, the failover with the worst loss, or else the last.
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
