//! The answer of `plan`: whether the plan is ready, what it interrupts, and whether it can be rolled back.

mod headline;
pub(crate) mod protection;
mod redundancy;
mod steps;
mod waits;

use std::collections::{BTreeMap, BTreeSet};

use callboard_plan::advice::proof_of_fix_plan;
use callboard_plan::document::Objectives;
use callboard_plan::model::{PlanDocument, PlanReason, WarningWeight, WeightedWarning};
use callboard_plan::outages;
use callboard_plan::outcome::{misses_objective_temporarily, plan_verdict};
use callboard_plan::planner::gate::reasons::PlanWarning;
use callboard_plan::planner::step::{ASSUMED_COMMAND_DURATION, SERVICE_START_STOP_TIME};
use callboard_plan::planner::{Plan, PlanKind};
use callboard_sim::impact::SideEffect;
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::{SettingInfluence, UnknownSetting};
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_duration, join_list, quote_argument, quoted_name};
use callboard_text::side_effects::describe_not_compared;
use callboard_validator::change::Setting;

use super::phrases::plan_reasons::{
    describe_outages, script_command, state_blocker, state_reason, summarize_scenarios,
};
use super::phrases::{risks, unknown};
use super::simulation::harms::PLAN_WORDING;
use super::{Answer, FinishedAnswer, Priority, Prominence, Statement, checkup};
use crate::answer::checkup::{DescribedProblem, DescribedProblems};
use crate::answer::phrases::origin;
use crate::json::answer::InterruptedRoleV1;
use crate::json::availability::DataLossV1;
use crate::json::parts::{CommandV1, LabelV1};
use crate::json::reasons::{VerdictReasonKind, VerdictReasonV1};

/// The most reasons, outages or tasks that get a line. The rest are counted.
const MAX_LISTED: usize = 3;
const MAX_WARNINGS: usize = 6;
const DEFAULT_PLAN_FILE: &str = "plan.json";

/// The problems that a cluster has after a plan that was not made to fix them.
pub(crate) struct Remaining {
    pub(crate) problems: DescribedProblems,
    /// Those of the problems that block the plan.
    pub(crate) blocking: DescribedProblems,
    /// The rest of them.
    pub(crate) others: DescribedProblems,
    /// The name of the current estate, for the command that plans the fixes.
    pub(crate) path: String,
}

/// Where a plan is, which decides how to go on with it.
#[derive(Clone, Copy)]
pub(crate) enum PlanPlace<'a> {
    File(&'a str),
    /// It was only printed. These arguments of `callboard` make it again.
    Screen(&'a str),
}

/// What the next step depends on, besides the plan.
#[derive(Clone, Copy, Default)]
pub(crate) struct Hints<'a> {
    /// The place for the script, if that of another plan lies beside this one.
    pub(crate) free_folder: Option<&'a str>,
    /// For a blocked SSIS plan, the arguments with the `--ssis-group` that makes it READY.
    pub(crate) plan_with_group: Option<&'a str>,
    /// The name of the current estate, unless a stored plan was read.
    pub(crate) estate_name: Option<&'a str>,
}

/// `cures` has the problems that a fix plan was made for.
pub(crate) fn plan_answer(
    plan: &Plan,
    document: &PlanDocument,
    cures: Option<&DescribedProblems>,
    remaining: Option<&Remaining>,
    place: PlanPlace<'_>,
    Hints { free_folder, plan_with_group, estate_name }: Hints<'_>,
) -> FinishedAnswer {
    let verdict = plan_verdict(plan, document).into();
    let mut answer = Answer::new(headline::headline(document, verdict));
    // A plan that takes the place of this one goes to the same file.
    let output = if let PlanPlace::File(file) = place {
        format!(" -o {}", quote_argument(file))
    } else {
        String::new()
    };
    answer.verdict = Some(verdict);
    answer.data_loss = worst_data_losses(plan);
    answer.roles = interrupted_roles(plan, document);
    add_stored(&mut answer, LabelV1::Caution, &document.safety_override_notice());
    let reasons = PlanReason::fold(document.gate.reasons(), &document.groups);
    let explained = remaining.filter(|_| !document.gate.open && document.origin.problems.is_none());
    let listed = explained.map_or_default(|left| checkup::list_first_causes(&left.blocking));
    answer.add_first(MAX_LISTED, reasons.iter().map(|reason| state_blocker(reason, &listed)).collect());
    answer.add_all(summarize_scenarios(&document.scenarios));
    add_stored(&mut answer, LabelV1::Caution, &document.left_out.to_lines());
    answer.state(LabelV1::Note, document.left_out.describe_rest());
    add_outages(&mut answer, plan, document);
    if let Some(ssis) = document.origin.ssis.as_ref().filter(|_| !document.steps.is_empty()) {
        answer.state(LabelV1::Caution, ssis.describe_double_hop().map(str::to_owned));
        answer.state(LabelV1::Assumed, ssis.describe_assumed_managers().map(str::to_owned));
    }
    answer
        .assumed
        .extend(super::phrases::packages::describe_assumed_workstation(plan.final_cluster.estate()));
    add_warnings(&mut answer, plan, document, cures);
    add_held_log(&mut answer, plan);
    add_problems(&mut answer, plan, document, cures, remaining);
    add_accepted_causes(&mut answer, document);
    add_present_outages(&mut answer, plan, document, remaining.is_some());
    add_rollback(&mut answer, document);
    if document.gate.open {
        answer.state_first(MAX_LISTED, LabelV1::Caution, waits::describe(plan, document));
        // What must be true before a step is never hidden behind a count.
        answer.add_all(document.preparations.iter().map(|text| Statement::verbatim(LabelV1::ToDo, text)));
        if !document.steps.is_empty() {
            add_approval(&mut answer, plan, document, place, free_folder);
        } else if !document.left_out.settings.is_empty() {
            answer.add(Statement::next(
                Priority::Proceed,
                "make these changes by hand, or take them out of the desired estate",
            ));
        } else if let Some((path, problems)) = estate_name.zip(cures) {
            checkup::suggest_ssis_plan(&mut answer, path, problems, &output);
            if problems.has_only_warnings() {
                answer.suggest(
                    Priority::Look,
                    "review the warnings",
                    format!("validate {}", quote_argument(path)),
                );
            }
        }
        add_stored(&mut answer, LabelV1::ToDo, &document.follow_ups);
    } else if let Some(arguments) = plan_with_group {
        answer.suggest(
            Priority::Objection,
            "name the group that manages the packages, such as this one",
            format!("{arguments}{output}"),
        );
    } else {
        let may_be_accepted = document.gate.unread.is_empty() && document.gate.obstacles.is_empty();
        let or_accept = if may_be_accepted { ", or accept it with `--override REASON`" } else { "" };
        let or_on_page = if may_be_accepted { ", or override the check and give your reason" } else { "" };
        let step = Statement::next(Priority::Proceed, format!("fix the problem and plan again{or_accept}"));
        answer.add(step.on_page(format!("fix the problem and plan again{or_on_page}")));
    }
    steps::add_tables(&mut answer, plan, document);
    add_assumptions(&mut answer, plan);
    add_role_move_risks(&mut answer, plan);
    for step in document.steps.iter().filter(|step| !step.simulated) {
        let reason = VerdictReasonV1::new(VerdictReasonKind::NotSimulated, "step");
        answer.reasons.push(VerdictReasonV1 { object: Some(step.title.clone()), ..reason });
    }
    answer.basis = describe_basis(plan, document);
    answer.finish()
}

fn describe_basis(plan: &Plan, document: &PlanDocument) -> String {
    let met = match (plan.safety_gate.kept_promise_count, plan.safety_gate.broken_promise_count) {
        (0, 0) => String::new(),
        (met, 0) => format!(" {} met.", count_with_noun(met, "recovery objective")),
        (met, missed) => format!(" {} met, {missed} missed.", count_with_noun(met, "recovery objective")),
    };
    if document.steps.is_empty() {
        return format!("Your cluster was not touched.{met}");
    }
    let but = document.steps_where(|step| !step.simulated).map_or_default(|steps| format!(" but {steps}"));
    format!("Simulated: each step{but}, its failures and its rollback; your cluster was not touched.{met}")
}

/// Adds texts of the plan file as they are written there.
fn add_stored<'a>(answer: &mut Answer, label: LabelV1, texts: impl IntoIterator<Item = &'a String>) {
    answer.add_first(
        MAX_LISTED,
        texts.into_iter().map(|text| vec![Statement::verbatim(label, text)]).collect(),
    );
}

/// Adds what a change board needs for a plan that may run, and the way to its script.
fn add_approval(
    answer: &mut Answer,
    plan: &Plan,
    document: &PlanDocument,
    place: PlanPlace<'_>,
    free_folder: Option<&str>,
) {
    // The table shows the title of a single step, and line 1 announces a rolling patch and a fixed time.
    let shown_if = |is_news| if is_news { Prominence::Normal } else { Prominence::SentenceOnly };
    let change = Statement::verbatim(LabelV1::Change, &document.title);
    let is_announced = plan.is_patch_night() || document.origin.problems.is_some();
    let has_own_title = document.steps.len() > 1;
    answer.add(change.weighing(if has_own_title && is_announced {
        Prominence::Verbose
    } else {
        shown_if(has_own_title)
    }));
    let time = Statement::new(LabelV1::Time, document.describe_total_time());
    let has_time = document.steps.iter().any(|step| !step.is_manual());
    // The line of the outage names a copy of packages.
    let waits =
        document.steps.iter().any(|step| step.is_manual() || !step.is_timed() && !step.copies_packages);
    answer.add(time.weighing(if has_time { shown_if(waits) } else { Prominence::Verbose }));
    if !document.phases.is_empty() {
        add_stored(answer, LabelV1::Note, document.other_orders.first());
    }
    let is_saved = matches!(place, PlanPlace::File(_));
    answer.add(Statement::verbatim(LabelV1::Approve, &document.hash).weighing(if is_saved {
        Prominence::Normal
    } else {
        Prominence::Verbose
    }));
    if is_saved {
        // A line without a sentence: the hash covers the sentences, and must not depend on `-o`.
        let purpose = "put this hash into the change request; `callboard gate` checks it";
        answer.add(Statement::new(LabelV1::Approve, purpose).weighing(Prominence::LineOnly));
        if document.scenarios.is_empty() {
            let hint = "to test it with your own scenarios, add --scenarios FOLDER";
            answer.add(Statement::new(LabelV1::Note, hint).on_page("").weighing(Prominence::LineOnly));
        }
    }

    if is_saved && free_folder.is_some() {
        let warning =
            "the apply.ps1 beside this plan belongs to another plan; keep it for the rollback of that one";
        answer.add(Statement::new(LabelV1::Warning, warning).weighing(Prominence::LineOnly));
    }
    let apply = |file| script_command(file, free_folder);
    answer.add(match place {
        PlanPlace::File(file) => Statement::to_do("write the script and the checklist")
            .with_commands([apply(file)])
            .claiming_next(Priority::Proceed),
        PlanPlace::Screen(arguments) => {
            let save = CommandV1::callboard(format!("{arguments} -o {DEFAULT_PLAN_FILE}"));

            Statement::next(Priority::Proceed, "save the plan, and write its script")
                .with_commands([save, apply(DEFAULT_PLAN_FILE)])
        }
    });
}

fn add_outages(answer: &mut Answer, plan: &Plan, document: &PlanDocument) {
    let outages = &document.interruptions;
    answer.state_first(MAX_LISTED, LabelV1::Outage, describe_outages(document));
    let estate = plan.initial_cluster.estate();
    let is_outside =
        estate.intended.iter().map(|ssis| &estate.resources[ssis.resource]).any(|resource| {
            !resource.starts_online && outages.iter().any(|outage| outage.of == resource.name)
        });
    if is_outside {
        answer.state(
            LabelV1::Outage,
            ["that is the SSIS service which now runs outside the cluster".to_owned()],
        );
    }

    let redo = plan.longest_redo().map(display_duration);
    answer.state(
        LabelV1::Outage,
        redo.map(|time| format!("plus up to {time} of redo before the databases open")),
    );
    let names = plan.workloads.names_except_auxiliary();
    let others_stay = names.iter().any(|name| outages.iter().all(|one| one.of != **name));
    if let Some(notice) = document.unsimulated_steps_notice() {
        answer.state(LabelV1::Caution, [notice]);
    } else if document.gate.open && others_stay && !outages.is_empty() {
        answer.add(
            Statement::new(LabelV1::Outage, "everything else stays online").weighing(Prominence::Verbose),
        );
    }
}

fn add_warnings(
    answer: &mut Answer,
    plan: &Plan,
    document: &PlanDocument,
    cures: Option<&DescribedProblems>,
) {
    let is_a_problem = |rule| {
        let mut findings =
            plan.safety_gate.non_blocking_findings.iter().filter(|one| one.code == rule).peekable();
        findings.peek().is_some()
            && findings.all(|one| cures.is_some_and(|cures| checkup::is_left_to_reader(one, cures)))
    };
    let mut warnings = document.warnings_by_weight();
    warnings.retain(|one| !one.rule.is_some_and(is_a_problem));
    let lines = Vec::from_iter(warnings.iter().map(|one| one.reason.line.clone()));
    let joint_risks = redundancy::join(plan, &warnings);
    let mut stated = Vec::new();
    for class in document.groups.classify_lines(&lines) {
        let at = class.members[0];
        let warning = state_warning(warnings[at], class.word(&lines), class.groups.is_some());
        let Some(joint) = joint_risks.iter().find(|joint| joint.members.contains(&at)) else {
            stated.push(vec![warning]);
            continue;
        };

        // JSON and `-v` keep the sentence for each node.
        answer.add(warning.weighing(Prominence::Verbose));
        answer.add(Statement::verbatim(LabelV1::Risk, &joint.text).weighing(Prominence::Count));
    }

    stated.dedup();
    if stated.len() > MAX_WARNINGS + 1 {
        answer.add_all(state_not_compared(plan));
    }
    answer.add_first(MAX_WARNINGS, stated);
    origin::add_cautions(answer, plan.initial_cluster.estate());
    unknown::add_scope(answer, plan.initial_cluster.estate());
    let missing = document.steps_where(|step| misses_objective_temporarily(plan, &plan.steps[step.id - 1]));
    answer.state(
        LabelV1::Note,
        missing.map(|steps| format!("a failure right after {steps} would miss a recovery objective")),
    );
}

/// Gives a line to the server objects that were not compared, whose warning is the first to be only counted.
fn state_not_compared(plan: &Plan) -> Option<Statement> {
    let mut kinds = BTreeSet::new();
    for warning in &plan.safety_gate.warnings {
        if let PlanWarning::SideEffect(one) = warning
            && let SideEffect::NotCompared(own) = &one.effect
        {
            kinds.extend(own.iter().copied());
        }
    }

    let kinds = Vec::from_iter(kinds);
    (!kinds.is_empty()).then(|| {
        Statement::new(LabelV1::NotChecked, describe_not_compared(&kinds)).weighing(Prominence::Count)
    })
}

fn add_held_log(answer: &mut Answer, plan: &Plan) {
    use super::phrases::headroom;
    let Some(one) = &plan.safety_gate.held_log else { return };
    match headroom::state_allowance(LabelV1::Note, &one.held) {
        Some(estimate) => {
            answer.add(estimate.introduced_by(&format!("in step {}, ", one.step)));
            headroom::add_unread(answer, plan.initial_cluster.estate());
        }
        None => answer.add(headroom::state_unmeasured()),
    }
}

fn state_warning(warning: &WeightedWarning, text: String, is_folded: bool) -> Statement {
    let is_risk = matches!(warning.weight, WarningWeight::LastingRisk | WarningWeight::GraveRisk);
    let label = if is_risk { LabelV1::Risk } else { LabelV1::Warning };
    match warning.rule {
        Some(rule) => Statement::verbatim(label, format!("{text} ({rule})")),
        None if is_folded => Statement::verbatim(label, text),
        None => state_reason(label, &warning.reason),
    }
}

fn add_problems(
    answer: &mut Answer,
    plan: &Plan,
    document: &PlanDocument,
    cures: Option<&DescribedProblems>,
    remaining: Option<&Remaining>,
) {
    match (cures, remaining) {
        (Some(problems), _) => checkup::add_to_plan(answer, problems),
        (None, Some(left)) if plan.changes_settings() && document.gate.open => {
            checkup::add_remaining(answer, &left.problems);
        }
        // A patch or a DR test changes no setting, so these are the problems of today, and can be fixed first.
        (None, Some(left)) if document.gate.open => {
            let form = if document.gate.overridden.is_some() {
                checkup::Form::Full
            } else {
                checkup::Form::BesideReadyPlan
            };
            checkup::add_problems(answer, &left.path, &left.problems, form);
        }
        (None, Some(left)) => add_problems_of_blocked_plan(answer, left),
        (None, None) if document.older_errors.is_empty() => {}
        (None, None) => {
            let codes: BTreeSet<String> =
                document.older_errors.iter().flat_map(|error| error.rule).map(str::to_owned).collect();
            let codes = join_list(codes, "and");
            answer.state(
                LabelV1::Note,
                [format!("existing errors remain, but do not block the plan: {codes}")],
            );
        }
    }
}

/// Adds the outages that the plan's roles have before its first step. `has_checkup` says whether the cluster was examined.
fn add_present_outages(answer: &mut Answer, plan: &Plan, document: &PlanDocument, has_checkup: bool) {
    let estate = plan.initial_cluster.estate();
    let defects = find_defects(estate);
    let present = outages::of_plan(plan, estate, &defects);
    let end = outages::state_of(&plan.final_cluster);
    if document.gate.open {
        let is_cure = plan.is_fix && present.iter().all(|one| end.has_ended(estate, one));
        let words = if is_cure { checkup::outages::as_cured } else { checkup::outages::for_headline };
        answer.extend_headline(&words(estate, &present));
    }
    // A fix plan lists each problem, and removes the cause of those that it ends.
    if document.origin.problems.is_some() {
        return;
    }

    checkup::outages::add_assumed_recoveries(answer, estate, &present, end);
    if !has_checkup {
        checkup::outages::add_defects(answer, estate, &defects);
    } else if plan.changes_settings() && document.gate.open {
        // The checkup is of the cluster after the plan.
        checkup::outages::add_defects(
            answer,
            estate,
            present.into_iter().filter(|one| end.has_ended(estate, one)),
        );
    }
}

fn add_accepted_causes(answer: &mut Answer, document: &PlanDocument) {
    let Some(accepted) = &document.origin.decisions.acceptances else { return };
    checkup::accepted::add_all(answer, Some(accepted));
    if document.origin.problems.is_some() {
        answer.extend_headline(&checkup::accepted::count_for_headline([accepted]));
    }
    if !document.gate.open && !accepted.causes.is_empty() {
        let note =
            "accepting a cause does not unblock a plan; for an unused login or job, `needed = false` does";
        answer.state(LabelV1::Note, [note.to_owned()]);
    }
}

fn add_problems_of_blocked_plan(answer: &mut Answer, remaining: &Remaining) {
    let Remaining { problems, blocking, others, path } = remaining;
    checkup::add_problems(answer, path, blocking, checkup::Form::AsCause);
    for (lead, list) in ["broken now", "existing problem"].into_iter().zip(others.shown()) {
        let state = |one: &DescribedProblem| {
            vec![
                Statement::new(LabelV1::Warning, format!("{lead}: {}", one.json.text)),
                checkup::stored_advice(&one.json).weighing(Prominence::Verbose),
            ]
        };
        answer.add_first(MAX_LISTED, list.iter().map(state).collect());
    }
    if let Some(proof) = proof_of_fix_plan(others).filter(|_| !blocking.has_cure()) {
        answer.add(
            Statement::to_do("plan a fix for the existing problems")
                .with_commands([checkup::fix_command(proof, path)]),
        );
    }
    answer.problems = Some(problems.to_json());
}

fn add_rollback(answer: &mut Answer, document: &PlanDocument) {
    answer.state(LabelV1::Undo, document.point_of_no_return_notice());
    let irreversible = document
        .steps_where(|step| step.no_way_back.is_some() && document.is_before_point_of_no_return(step));
    answer.state(LabelV1::Undo, irreversible.map(|steps| format!("{steps} cannot be rolled back")));
    let partial = document.steps_where(|step| step.no_way_back.is_none() && !step.not_restored.is_empty());
    answer.state(LabelV1::Undo, partial.map(|steps| format!("{steps} can be rolled back only in part")));
}

fn interrupted_roles(plan: &Plan, document: &PlanDocument) -> Vec<InterruptedRoleV1> {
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
                redo_ms: None,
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
    let objectives = Objectives::of(plan, PLAN_WORDING);
    for promise in &plan.safety_gate.unproven_promises {
        let promise = objectives.describe(promise);
        answer.lacks(format!(
            "whether this objective is met in every case: {promise}; run `callboard sweep` on the desired \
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
    // A DR test is about the way there, so that wins a tie.
    if matches!(plan.kind, PlanKind::DrTest(_)) {
        losses.reverse();
    }
    losses.sort_by_key(|(loss, _)| *loss);
    let by_role: BTreeMap<String, DataLossV1> =
        losses.into_iter().map(|(_, one)| (one.role.clone(), one)).collect();
    by_role.into_values().collect()
}
