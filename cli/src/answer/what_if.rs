//! The answer of `what-if`.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::attribution::RunHarms;
use callboard_diagnosis::findings::victim_of_finding;
use callboard_diagnosis::recovery::WaysOut;
use callboard_diagnosis::ssis_after_run::{msdbs_left_behind, services_without_msdb, taken_over};
use callboard_plan::model::{PlanDocument, WarningWeight};
use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::effect::{RuntimeProperty, SettingEffect};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::verb::{Action, SettingTarget};
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::{Assessment, Verdict};
use callboard_text::phrases::{capitalize, quote_argument, quoted_name};
use callboard_validator::finding::{Finding, Report};
use callboard_validator::words::names::same_name;

use super::phrases::plan_reasons::state_reason;
use super::phrases::wording::format_nodes;
use super::phrases::{risks, validation};
use super::simulation::AssessedRun;
use super::simulation::ssis_service::{
    describe_lost_msdb, describe_msdbs_left_behind, describe_ssis, describe_unread_checkpoints,
};
use super::{Answer, Priority, Statement, checkup};
use crate::json::parts::{LabelV1, ToneV1};

const MAX_SSIS_SERVICES: usize = 2;

/// What is known of the estate of a what-if beyond its run.
#[derive(Clone, Copy)]
pub(crate) struct Stated<'a> {
    pub(crate) report: &'a Report,
    pub(crate) defects: &'a [Defect],
    /// The findings that the steps cause.
    pub(crate) new_findings: &'a [Finding],
    /// The problems before the first step. Without them, the answer names the first error.
    pub(crate) checkup: Option<&'a Checkup>,
    /// Those problems in words, if the caller has them already.
    pub(crate) problems: Option<&'a checkup::WordedProblems>,
    /// Those problems with the results of their fixes in this run, if these can differ.
    pub(crate) rerun: Option<&'a Checkup>,
}

pub(crate) fn what_if_answer(
    path: &str,
    chain: &WhatIfSequence,
    outcome: &WhatIfSequenceOutcome,
    assessment: &Assessment,
    ways_out: &WaysOut,
    Stated { report, defects, new_findings, checkup, problems, rerun }: Stated<'_>,
) -> Answer {
    let (scenario, findings) = (&chain.scenario, &report.findings[..]);
    let script = chain.script(&outcome.starts);
    let steps = script.iter().map(|step| (step.at, &step.action)).collect();
    let simulated = AssessedRun {
        path,
        scenario,
        injected_actions: steps,
        initial_state: &outcome.before,
        run: &outcome.run,
        assessment,
        ways_out,
        findings,
        defects,
    };
    let mut answer = simulated.build_answer();
    simulated.add_storage_doubt(&mut answer);
    simulated.add_advice_against_move(&mut answer);
    let (estate, effects, lost_nodes) = (&scenario.estate, &assessment.effects, simulated.lost_nodes());
    if !simulated.has_manual_recovery() {
        answer.state(
            LabelV1::Effect,
            script.iter().find_map(|step| restart_note(estate, outcome, &step.action)),
        );
    }
    let last_estate = scenario.estate_version(outcome.run.last.estate);
    let services = taken_over(last_estate, &outcome.before, &outcome.run.last);
    let clauses = Vec::from_iter(services.iter().filter_map(|service| describe_ssis(last_estate, service)));
    let workstation = super::phrases::packages::describe_assumed_workstation(estate);
    answer.state(LabelV1::Assumed, workstation.clone().filter(|_| !clauses.is_empty()));
    answer.assumed.extend(workstation);
    let checkpoints = describe_unread_checkpoints(estate, &outcome.before, &outcome.run.last);
    answer.state(LabelV1::Assumed, checkpoints.clone());
    answer.assumed.extend(checkpoints);
    let state =
        |own: Vec<String>| own.into_iter().map(|clause| Statement::new(LabelV1::Effect, clause)).collect();
    answer.add_first(MAX_SSIS_SERVICES, clauses.into_iter().map(state).collect());
    // A service that has moved has a line for each of its folders already.
    let stranded = services_without_msdb(last_estate, &outcome.before, &outcome.run.last).into_iter().filter(
        |(ssis, _)| outcome.before.owner_of(estate, *ssis) == outcome.run.last.owner_of(last_estate, *ssis),
    );
    answer.state(
        LabelV1::Effect,
        stranded.map(|(ssis, instance)| describe_lost_msdb(last_estate, ssis, instance)),
    );
    let left_behind = msdbs_left_behind(last_estate, &outcome.before, &outcome.run.last);
    answer.state(LabelV1::Caution, describe_msdbs_left_behind(last_estate, &left_behind));
    if assessment.verdict == Verdict::Yes && effects.cluster_stop.is_none() {
        answer.add(risks::describe_remaining_risk(estate, lost_nodes));
    }
    if !answer.has_advice() && !lost_nodes.is_empty() {
        answer.add(advise_return(&simulated));
    }
    let affected_roles: BTreeSet<_> =
        outcome.run.outages.iter().map(|outage| estate.resources[outage.resource].group).collect();
    let mut older: Vec<Finding> =
        findings.iter().filter(|finding| !new_findings.contains(finding)).cloned().collect();
    validation::add_new_findings(&mut answer, new_findings);
    answer.state(LabelV1::Note, script.iter().find_map(|step| delayed_setting_note(estate, &step.action)));
    if let Some(checkup) = checkup {
        let targets = Vec::from_iter(script.iter().map(|step| step.action.target().0));
        let harms =
            RunHarms::new(estate, assessment, &outcome.run.last).acting_on(estate, &targets, &affected_roles);
        checkup::add_to_run(&mut answer, path, checkup, problems, rerun, &harms);
        if let Some(recovery) = ways_out.recovery.as_ref().filter(|one| one.is_for_stated_outage) {
            checkup::way_back::demote_other_advice(&mut answer, checkup, estate, recovery);
        }
    } else {
        checkup::outages::add_defects(&mut answer, estate, defects);
        // The error that explains the harm of this run outweighs the others.
        older.sort_by_key(|finding| victim_of_finding(estate, finding, effects).is_none());
        validation::add_first_error(&mut answer, estate, &older, &|role| affected_roles.contains(&role));
        // The advice for a wrong configuration already points to `validate`.
        if !effects.has_wrong_configuration() {
            validation::advise_validate(&mut answer, path, &older);
        }
    }
    answer.state(LabelV1::Note, script.iter().find_map(|step| ambiguous_name_note(estate, &step.action)));
    answer.state(LabelV1::Note, shared_volume_caveat(estate, outcome, report));
    let is_patch = script.iter().any(|step| matches!(step.action, Action::NodeReboot(_)))
        && script.iter().any(|step| matches!(step.action, Action::Resume { .. }));
    propose_next_step(&mut answer, path, is_patch && assessment.verdict < Verdict::Unknown);
    answer
}

/// Advises to bring the lost nodes back, and says whether that is all.
fn advise_return(simulated: &AssessedRun<'_>) -> Statement {
    const NOTHING_ELSE: &str = "this failure needs no other manual recovery";
    let (estate, effects, lost) = (simulated.estate(), simulated.effects(), simulated.lost_nodes());
    let mut clause = format!("bring {} back", format_nodes(estate, lost));

    if effects.split.is_some() {
        clause += " with Start-ClusterNode -PreventQuorum, so that no second cluster forms again";
    }
    let paused: NodeSet = estate
        .cluster
        .nodes
        .ids()
        .filter(|node| simulated.run.last.nodes[*node].paused && !simulated.initial_state.nodes[*node].paused)
        .collect();
    if !paused.is_empty() {
        clause += &format!(", and resume {}", format_nodes(estate, paused));
    }

    let views = AvailabilityGroupView::all(estate, &simulated.run.last);
    let damaged = views.flat_map(|view| {
        let replicas = view.group.replicas.iter().filter(move |one| view.has_damaged_database(**one));
        replicas.map(move |one| view.replica_node(*one))
    });
    let damaged = damaged.collect::<NodeSet>().intersection(lost);
    if !damaged.is_empty() {
        clause += &format!(", and restore or reseed the lost database on {}", format_nodes(estate, damaged));
    }

    let is_all = simulated.assessment.verdict < Verdict::Unknown
        && damaged.is_empty()
        && effects.split.is_none()
        && paused.is_empty()
        && !simulated.has_manual_recovery()
        && simulated.present_outages().is_empty();
    if !is_all {
        Statement::to_do(clause)
    } else if risks::have_several_consequences(estate, &effects.lasting_consequences.risks) {
        // The short answer spends these words on its longer risk line.
        Statement::to_do(clause).with_detail(NOTHING_ELSE)
    } else {
        Statement::to_do(format!("{clause}; {NOTHING_ELSE}"))
    }
}

/// Words the good outcome of a what-if as the title of a scenario.
pub(crate) fn scenario_title(
    chain: &WhatIfSequence,
    outcome: &WhatIfSequenceOutcome,
    assessment: &Assessment,
) -> String {
    let mut good =
        Assessment { verdict: Verdict::Yes, wait: None, remaining_defects: Vec::new(), ..assessment.clone() };
    // Line 1 gives a long downtime, which a title must not pin.
    good.effects.interrupted_roles.clear();
    good.effects.split = None;
    let script = chain.script(&outcome.starts);
    let simulated = AssessedRun {
        path: "",
        scenario: &chain.scenario,
        injected_actions: script.iter().map(|step| (step.at, &step.action)).collect(),
        initial_state: &outcome.before,
        run: &outcome.run,
        assessment: &good,
        ways_out: &WaysOut { recovery: None, proven_workarounds: Vec::new() },
        findings: &[],
        defects: &[],
    };
    capitalize(&Answer::new(simulated.first_line()).finish().parts.clause)
}

/// Says whether the scenario that was saved at `path` passes.
pub(crate) fn add_saved_scenario(answer: &mut Answer, path: &str, passes: bool) {
    if passes {
        answer.add(Statement::new(LabelV1::Note, format!("saved as the test {path}, which passes")));
        answer.suggest(
            Priority::Proceed,
            "review its limits, and run it",
            format!("run {}", quote_argument(path)),
        );
    } else {
        let clause = format!("the saved test {path} fails for now, because it expects the good outcome");
        answer.add(Statement::new(LabelV1::Note, clause));
    }
}

fn propose_next_step(answer: &mut Answer, path: &str, is_safe_patch: bool) {
    let path = quote_argument(path);
    if is_safe_patch {
        answer.suggest(
            Priority::Proceed,
            "plan the rolling patch of all nodes",
            format!("plan {path} --change patch"),
        );
    }
    answer.suggest(Priority::Look, "check every single failure", format!("report {path}"));
}

/// Adds what the plan of the same patch night knows and the run does not show: why its gate is closed, or why
/// its verdict is worse.
pub(crate) fn add_patch_plan(answer: &mut Answer, plan: &PlanDocument) {
    const MAX_REASONS: usize = 3;
    let reasons: Vec<Statement> = if plan.gate.open {
        let doubts = plan.warnings.iter().filter(|one| one.weight == WarningWeight::Doubt);
        let doubts = doubts.map(|one| state_reason(LabelV1::Caution, &one.reason));
        let tasks = plan.preparations.iter().chain(&plan.follow_ups);
        let tasks = tasks.map(|text| Statement::verbatim(LabelV1::Caution, text));
        let unsimulated =
            plan.unsimulated_steps_notice().map(|clause| Statement::new(LabelV1::Caution, clause));
        doubts.chain(tasks).chain(unsimulated).map(|one| one.introduced_by("from the patch plan: ")).collect()
    } else {
        // Where the run itself shows no harm, these are the reason for a no.
        let is_reason = answer.tone() == ToneV1::Bad && !answer.has_label(LabelV1::Problem);
        let label = if is_reason { LabelV1::Problem } else { LabelV1::Warning };
        // A reason in the words of `what-if` would repeat the problem above it.
        let reasons =
            plan.gate.reasons().filter(|one| !one.repeats_what_if() || !answer.has_label(LabelV1::Problem));
        let blockers = reasons.map(|reason| state_reason(label, reason));
        blockers.map(|one| one.introduced_by("the patch plan is blocked: ")).collect()
    };
    answer.add_first(MAX_REASONS, reasons.into_iter().map(|reason| vec![reason]).collect());
}

/// Says that the failure of a resource is over once the cluster has restarted it, if that is how the run ends.
fn restart_note(estate: &Estate, outcome: &WhatIfSequenceOutcome, action: &Action) -> Option<String> {
    let Action::Fail(failed) = *action else { return None };
    let can_be_lost = estate.resources[failed].kind == ResourceKind::PhysicalDisk
        || estate.cluster.witness.is_some_and(|witness| witness.resource == failed);
    let mut databases = estate.availability_groups.iter().flat_map(|group| group.databases.iter().flatten());
    let is_also_database = databases.any(|name| name.eq_ignore_ascii_case(&estate.resources[failed].name));
    outcome.run.last.serving(estate, failed).then(|| {
        format!(
            "this failure is temporary: the cluster restarts {}{}",
            quoted_name(&estate.resources[failed].name),
            if can_be_lost {
                "; for a permanent one, use `lose`"
            } else if is_also_database {
                "; for the database of that name, use `database-loss`"
            } else {
                ""
            }
        )
    })
}

/// Says what is not simulated about the Cluster Shared Volumes that the run interrupts.
fn shared_volume_caveat(estate: &Estate, outcome: &WhatIfSequenceOutcome, report: &Report) -> Option<String> {
    let interrupted = outcome.run.outages.iter().map(|outage| &estate.resources[outage.resource].name);
    super::phrases::shared_volumes::unsimulated_volume_note(
        interrupted.filter(|disk| report.shared_volumes.contains(disk)),
    )
}

/// Explains that the value of a `set` action takes effect only at the resource's next start, if that is so.
fn delayed_setting_note(estate: &Estate, action: &Action) -> Option<String> {
    let Action::Set(setting) = action else { return None };
    if setting.side_effects.when_applied != SettingEffect::AppliesAtNextStart {
        return None;
    }

    let moment = if let SettingTarget::Resource(of) = setting.of {
        format!("{} restarts or fails over", quoted_name(&estate.resources[of].name))
    } else {
        "the service restarts; that restart is not simulated".to_owned()
    };
    Some(format!("a new value of `{}` takes effect only when {moment}", setting.property))
}

/// Returns a note if the action's target names both a role and a resource.
fn ambiguous_name_note(estate: &Estate, action: &Action) -> Option<String> {
    let role = match action {
        Action::OnlineGroup(role) | Action::OfflineGroup(role) => *role,
        Action::Set(setting) => match setting.of {
            SettingTarget::Group(role)
                if setting.side_effects.overwritten_property == Some(RuntimeProperty::PersistentState) =>
            {
                role
            }
            _ => return None,
        },
        _ => return None,
    };
    let called = &estate.groups[role].name;
    estate.resources.iter().any(|resource| same_name(&resource.name, called)).then(|| {
        format!(
            "{} means the role here; for the resource of that name, write {}",
            quoted_name(called),
            quote_argument(&format!("resource:{called}"))
        )
    })
}
