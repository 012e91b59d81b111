//! The answer of `plan`: whether the plan is ready, what it interrupts, and whether it can be undone.

pub(crate) mod lines;
pub(crate) mod protection;

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::verdict::{SettingInfluence, UnknownSetting};
use callboard_validator::change::Setting;

use self::lines::PlanPlace;
use super::phrases::wording::describe_promise;
use super::phrases::{risks, unknown};
use super::{Answer, OldWeight, Priority, checkup};
use crate::json::answer::{AnswerV1, InterruptedRoleV1, TableV1, Verdict};
use crate::json::availability::DataLossV1;
use crate::json::checkup::ProblemsV1;
use crate::json::parts::{LabelV1, LineV1};
use crate::json::plan::{PlanV1, SimulatedPlanStepV1, WarningWeight};
use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};
use crate::plan::planner::Plan;
use crate::plan::planner::step::{ASSUMED_COMMAND_DURATION, SERVICE_START_STOP_TIME};
use crate::text::count_with_noun;
use crate::text::phrases::{display_duration, join_list, quoted_name, truncate_chars};

/// Maximum number of lines for a list of reasons or warnings. The rest are only counted.
const MAX_REASON_LINES: usize = 3;
const MAX_LISTED_PLAN_STEPS: usize = 50;

/// The problems that a cluster has after a plan that was not made to cure them.
pub(crate) struct Remaining {
    pub(crate) problems: ProblemsV1,
    /// The name of the current estate, for the command that plans the cures.
    pub(crate) path: String,
}

pub(crate) fn plan_answer(
    plan: &Plan,
    document: &PlanV1,
    remaining: Option<&Remaining>,
    place: PlanPlace<'_>,
) -> AnswerV1 {
    let verdict = plan_verdict(plan, document);
    let steps = count_with_noun(document.steps.len(), "step");
    let problems = document.origin.problems.as_ref();
    let headline = match (document.gate.open, document.steps.len()) {
        (false, _) => {
            format!(
                "Not ready: the gate is closed, for {}.",
                count_with_noun(document.gate.reason_texts().count(), "reason")
            )
        }
        (true, 0) if !document.not_included.is_empty() => {
            "Nothing to change by script; the rest is for a person.".to_owned()
        }
        (true, 0) => problems
            .map_or("Nothing to change: the cluster is as desired.", checkup::describe_empty_plan)
            .to_owned(),
        (true, _) => {
            let state = match verdict {
                Verdict::Yes | Verdict::YesIf => "Ready",
                Verdict::Unknown => "Uncertain",
                Verdict::No => "Harmful",
            };
            format!(
                "{state}: {steps}. {}. {}",
                truncate_chars(&document.title, 120),
                describe_interruptions(plan, document)
            )
        }
    };
    let mut answer = Answer::default();
    answer.detail(OldWeight::Headline, [headline]);
    answer.data_loss = worst_data_losses(plan);
    answer.say_as(LabelV1::Caution, OldWeight::Note, document.safety_override_notice());
    let reasons = truncate_lines(document.gate.reason_texts().cloned().collect());
    answer.say_as(LabelV1::Problem, OldWeight::Note, reasons);
    if document.gate.open && !document.phases.is_empty() {
        answer.notes(document.other_orders.iter().take(1).cloned());
    }
    let mut afterwards = None;
    match (problems, remaining) {
        (Some(problems), _) => checkup::add_to_plan(&mut answer, problems),
        // Patching changes no setting, so these are the problems of today, and can be cured first.
        (None, Some(Remaining { problems, path })) if plan.is_patch_night => {
            let form = if document.gate.open { checkup::Form::Full } else { checkup::Form::AsCause };
            checkup::add_problems(&mut answer, path, problems, form);
        }
        (None, Some(Remaining { problems, .. })) => {
            answer.problems = Some(problems.clone());
            afterwards = Some(problems);
        }
        (None, None) => {}
    }
    // What is lost comes first.
    add_warnings(&mut answer, plan, document);
    if let Some(problems) = afterwards {
        checkup::add_remaining(&mut answer, problems);
    }
    if !document.gate.open {
        let may_be_accepted = document.gate.unread.is_empty() && document.gate.obstacles.is_empty();
        let first = if plan.is_patch_night { "Remove the cause" } else { "Correct the estates" };
        answer.advise_in_detail(format!(
            "{first} and plan again{}",
            if may_be_accepted { ", or accept this: --override REASON" } else { "." }
        ));
        let or_accept = if may_be_accepted { ", or accept it with `--override REASON`" } else { "" };
        let next = LineV1::next(format!("remove the problem and plan again{or_accept}"));
        answer.propose(Priority::Proceed, next);
    } else {
        answer.advise_all(truncate_lines(document.preparations.clone()));
        if !document.steps.is_empty() {
            place.advise(&mut answer);
        }
        answer.advise_all(truncate_lines(document.not_included.clone()));
    }
    answer.table = TableV1::of(
        &["STEP", "WHO", "INTERRUPTS", "UNDO"],
        document.steps.iter().map(step_table_row).collect(),
        MAX_LISTED_PLAN_STEPS,
    );
    answer.roles = interrupted_roles(plan, document);
    add_assumptions(&mut answer, plan);
    add_role_move_risks(&mut answer, plan);
    for step in document.steps.iter().filter(|step| !step.simulated) {
        let reason = VerdictReasonV1::new(VerdictReasonKind::NotSimulated, "step");
        answer.reasons.push(VerdictReasonV1 { object: Some(step.title.clone()), ..reason });
    }
    answer.verdict = Some(verdict);
    if document.gate.open && !document.steps.is_empty() {
        let time = format!("Time: {}.", document.describe_total_time());
        answer.detail(OldWeight::Note, [time, format!("Hash to approve: {}", document.hash)]);
    }
    lines::show(&mut answer, document, verdict);

    // The gate knows a promise by its text, which has the keywords of the file.
    for estate in [plan.initial_cluster.estate(), plan.final_cluster.estate()] {
        for promise in &estate.promises {
            answer.reword(&promise.text, &describe_promise(estate, promise));
        }
    }
    let promises = if plan.safety_gate.kept_promise_count > 0 {
        format!(" {} kept.", count_with_noun(plan.safety_gate.kept_promise_count, "promise"))
    } else {
        String::new()
    };
    let but =
        document.steps_where(|step| !step.simulated).map(|steps| format!(" but {steps}")).unwrap_or_default();
    answer.basis = format!(
        "Simulated: each step{but}, its failures and its undo; your cluster was not touched.{promises}"
    );
    answer.finish()
}

fn plan_verdict(plan: &Plan, document: &PlanV1) -> Verdict {
    // A plan that can do nothing about a problem must not read as "yes".
    if document.steps.is_empty() && document.origin.problems.as_ref().is_some_and(|one| !one.is_empty()) {
        return Verdict::Unknown;
    }
    let has_manual_steps = document.steps.iter().any(SimulatedPlanStepV1::is_manual);
    plan.verdict(document.gate.overridden.is_some(), has_manual_steps).into()
}

/// Adds a change plan's caveats to its summary: irreversible steps, temporarily violated promises, warnings,
/// and remaining validation errors.
fn add_warnings(answer: &mut Answer, plan: &Plan, document: &PlanV1) {
    answer.say_as(LabelV1::Undo, OldWeight::Note, document.point_of_no_return_notice());
    let irreversible = document
        .steps_where(|step| step.no_way_back.is_some() && document.is_before_point_of_no_return(step));
    answer.say_as(
        LabelV1::Undo,
        OldWeight::Note,
        irreversible.map(|steps| format!("There is no way back from {steps}.")),
    );
    let objections = document.gate.objections.concat();
    let breaking = document.steps_where(|step| {
        plan.steps[step.id - 1].checks.broken_promises.iter().any(|promise| !objections.contains(promise))
    });
    answer.notes(breaking.map(|steps| format!("After {steps} a promise is not kept for a while.")));
    // What does harm without any failure is not cut off, unless there is too much of it to read.
    let harms = document.warnings.iter().filter(|one| one.weight == WarningWeight::Harm).count();
    let warnings = (document.warnings_by_weight().into_iter())
        .map(|one| format!("Warning{} {}", if one.rule.is_some() { "" } else { ":" }, one.to_line()));
    answer.detail(
        OldWeight::Note,
        truncate_to(warnings.collect(), (harms + 1).clamp(MAX_REASON_LINES, 2 * MAX_REASON_LINES)),
    );
    if !document.older_errors.is_empty() && answer.problems.is_none() {
        let codes: BTreeSet<String> =
            document.older_errors.iter().flat_map(|error| error.rule).map(str::to_owned).collect();
        answer.note(format!("Older errors stay, and do not close the gate: {}.", join_list(codes, "and")));
    }
}

fn truncate_lines(lines: Vec<String>) -> Vec<String> {
    truncate_to(lines, MAX_REASON_LINES)
}

fn truncate_to(mut lines: Vec<String>, max: usize) -> Vec<String> {
    if lines.len() > max {
        let more = lines.split_off(max - 1).len();
        lines.push(format!("... and {more} more (--show gate)."));
    }
    lines
}

fn describe_interruptions(plan: &Plan, document: &PlanV1) -> String {
    let shown: Vec<String> = document
        .interruptions
        .iter()
        .take(MAX_REASON_LINES)
        .map(|interruption| {
            format!("{} is {}", quoted_name(&interruption.of), interruption.describe_duration())
        })
        .collect();
    let not_simulated = document.unsimulated_steps_notice();
    let others_stay = plan
        .workloads
        .names_except_auxiliary()
        .iter()
        .any(|name| document.interruptions.iter().all(|interruption| interruption.of != **name));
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

fn step_table_row(step: &SimulatedPlanStepV1) -> Vec<String> {
    let interrupts = match &step.interrupts[..] {
        _ if !step.simulated => "not simulated".to_owned(),
        [] => "-".to_owned(),
        [_] => truncate_chars(&step.interruption, 40),
        several => count_with_noun(several.len(), "resource"),
    };
    vec![
        format!("{} {}", step.id, truncate_chars(&step.title, 70)),
        step.who.to_owned(),
        interrupts,
        truncate_chars(&step.undo, 38),
    ]
}

fn interrupted_roles(plan: &Plan, document: &PlanV1) -> Vec<InterruptedRoleV1> {
    let mut roles: Vec<InterruptedRoleV1> = Vec::new();
    for one in &document.interruptions {
        let Some(role) = [&plan.final_cluster, &plan.initial_cluster]
            .into_iter()
            .map(|cluster| cluster.description().role_of(&one.of))
            .find(|role| !role.is_empty())
        else {
            continue;
        };
        // Interruptions are sorted longest first, so the first one of a role supplies its outage time.
        match roles.iter_mut().find(|known| known.role == role) {
            Some(known) => known.resources.push(one.of.clone()),
            None => roles.push(InterruptedRoleV1 {
                role: role.to_owned(),
                resources: vec![one.of.clone()],
                offline_ms: (!one.for_good).then_some(one.seconds * 1000),
                needs_person: one.waits_for_person,
                node: plan.final_cluster.owner(role).unwrap_or_default().to_owned(),
            }),
        }
    }
    roles
}

fn add_assumptions(answer: &mut Answer, plan: &Plan) {
    if plan.steps.is_empty() {
        return;
    }
    let (start, interrupted) = (
        &plan.initial_cluster,
        plan.workloads.reported_outage_times(&plan.initial_cluster, &plan.final_cluster),
    );
    answer.assumed.push(format!(
        "a command takes {}, and a service outside the cluster {} to start or stop",
        display_duration(ASSUMED_COMMAND_DURATION),
        display_duration(SERVICE_START_STOP_TIME)
    ));
    let untimed = interrupted.keys().filter(|one| {
        plan.final_cluster
            .resource(one)
            .is_ok_and(|id| plan.final_cluster.estate().resources[id].times_are_assumed)
    });
    answer
        .assumed
        .extend(untimed.map(|one| format!("how long {} takes to start and stop", quoted_name(one))));
    answer.assumed.extend(
        plan.changed_settings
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
    for promise in &plan.safety_gate.unproven_promises {
        answer.lacks(format!(
            "whether this holds after all that it covers: {promise}; run `callboard sweep` on the desired \
             estate"
        ));
    }
    unknown::list_missing_facts(answer, start.estate(), &plan.relevant_missing_facts());
}

/// Adds the risks and missing facts that `what-if` would report for the plan's role moves.
fn add_role_move_risks(answer: &mut Answer, plan: &Plan) {
    for one in &plan.assessed_moves {
        let found = &one.assessment.effects.lasting_consequences.risks;
        answer.risks.extend(found.iter().map(|risk| risks::risk_to_json(one.cluster.estate(), risk)));
        let reasons = VerdictReasonV1::from_assessment(one.cluster.estate(), &one.assessment).into_iter();
        answer.reasons.extend(reasons.filter(|reason| reason.kind != VerdictReasonKind::Assumption));
        answer.by_coin_toss |= one.assessment.effects.lasting_consequences.by_coin_toss;
        let deciding: Vec<UnknownSetting> = one
            .assessment
            .unknown_settings
            .iter()
            .filter(|fact| fact.influence < SettingInfluence::AffectsOnlyDetails)
            .copied()
            .collect();
        unknown::list_missing_facts(answer, one.cluster.estate(), &deciding);
    }
}

/// Returns one failover per availability group: the one with the worst data loss, or the last one on a tie.
fn worst_data_losses(plan: &Plan) -> Vec<DataLossV1> {
    let mut losses = Vec::new();
    for one in &plan.assessed_moves {
        let done = one
            .assessment
            .effects
            .availability_group_effects
            .failovers
            .iter()
            .filter(|failover| failover.at.is_some());
        losses.extend(
            done.map(|failover| {
                (failover.data_loss, DataLossV1::from_failover(one.cluster.estate(), failover))
            }),
        );
    }
    losses.sort_by_key(|(loss, _)| *loss);
    let by_role: BTreeMap<String, DataLossV1> =
        losses.into_iter().map(|(_, one)| (one.role.clone(), one)).collect();
    by_role.into_values().collect()
}
