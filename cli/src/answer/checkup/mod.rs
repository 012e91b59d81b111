//! Words the problems of a cluster and their remedies, the same way for every command.

pub(crate) mod accepted;
mod causes;
mod defects;
mod described;
mod doubts;
pub(crate) mod entries;
pub(crate) mod existing_problems;
mod findings;
mod folding;
mod full_logs;
mod inquiry;
pub(crate) mod lost_jobs;
mod mistakes;
mod naming;
mod other_side;
pub(crate) mod outages;
mod remedies;
mod run;
mod selection;
pub(crate) mod ssis;
mod ssis_steps;
mod statements;
pub(crate) mod way_back;

use std::collections::BTreeSet;
use std::fmt::Debug;

use callboard_diagnosis::checkup::{Checkup, Exam, Problem, Remedy, Symptom, unready_nodes};
use callboard_diagnosis::findings::role_of_finding;
use callboard_plan::advice::Proved;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::resource::Resource;
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::count_with_noun;
use callboard_text::phrases::quote_argument;
use callboard_validator::finding::{Finding, Severity};

pub(crate) use self::causes::{describe_causes, describe_removal, fold_causes};
use self::described::ProblemOrigin;
pub(crate) use self::described::{DescribedProblem, DescribedProblems};
pub(crate) use self::doubts::{WordedDoubt, deciding_facts, list_doubts};
pub(crate) use self::findings::ExaminedFile;
pub(crate) use self::inquiry::Facts;
use self::naming::Naming;
pub(crate) use self::run::WordedProblems;
pub(super) use self::run::add_to_run;
pub(crate) use self::selection::describe_selection;
pub(crate) use self::statements::{
    Form, add_problems, add_remaining, add_to_plan, is_left_to_reader, list_first_causes, stored_advice,
    suggest_ssis_plan,
};
use super::phrases::actions::describe_action;
use super::phrases::wording::{format_node, format_site};
use super::{Answer, Citation, Headline, Mention, Statement, Subject};
use crate::answer::phrases::{links, origin, takeover};
use crate::json::checkup::{ProblemV1, ProblemsV1, StatusV1};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

/// The most problems of one kind in a short answer.
const MAX_LISTED: usize = 3;

pub(crate) fn describe_problems(checkup: &Checkup) -> DescribedProblems {
    let exam = &checkup.exam;
    let list = |is_broken_now: bool| {
        let own = checkup.problems.iter().enumerate().filter(|(_, one)| one.is_broken_now() == is_broken_now);
        Vec::from_iter(own.map(|(at, one)| {
            let mut described = describe_problem(exam, one);
            described.json.is_repetition =
                one.is_repetition || one.shared_fix.is_some_and(|first| first != at);
            described
        }))
    };
    let others = checkup.other_warnings();
    ProblemsV1 {
        folded: folding::fold(checkup),
        broken_now: list(true),
        mistakes: list(false),
        undecided: doubts::describe(exam).iter().map(Statement::to_sentence).collect(),
        other_warnings: others.len(),
        other_side: other_side::describe_warnings(&others),
        not_compared: other_side::describe_unread(&exam.estate).as_ref().map(Statement::to_sentence),
    }
}

/// Adds what a report says beside the problems: the doubts, the warnings, and what was not checked.
pub(crate) fn add_reservations(answer: &mut Answer, checkup: &Checkup) {
    let estate = &checkup.exam.estate;
    let doubts = doubts::describe(&checkup.exam);
    answer.add_first(MAX_LISTED, doubts.into_iter().map(|doubt| vec![doubt]).collect());
    answer.add_first(MAX_LISTED, state_warnings(estate, &checkup.other_warnings()));
    answer.add_all(ssis::note_outdated_page(&checkup.exam.findings));
    answer.add_all(other_side::describe_unread(&checkup.exam.estate));
    answer.state(LabelV1::NotChecked, origin::describe_unread_backups(&checkup.exam.estate));
    answer.state(LabelV1::NotChecked, origin::describe_unchecked(estate));
    answer.state_first(MAX_LISTED, LabelV1::NotChecked, origin::harmless_gaps(estate));
    answer.state_first(MAX_LISTED, LabelV1::NotChecked, links::describe_other_sides(estate));
    answer.state_first(MAX_LISTED, LabelV1::NotChecked, origin::describe_uncollectable(estate));
    answer.state(LabelV1::Assumed, super::phrases::packages::describe_assumed_workstation(estate));
    let idle = |instance: &Resource| {
        let running = instance.starts_online.then_some(estate.groups[instance.group].owner_node);
        possible_owners(estate, instance.group).difference(NodeSet::from_iter(running))
    };
    answer.add_all(takeover::unchecked_starts(estate, idle));
    answer.state_first(
        MAX_LISTED,
        LabelV1::Risk,
        full_logs::describe_filling(estate, &checkup.exam.diagnosis.defects),
    );
    answer.add_all(
        defects::describe_held_log(estate, &checkup.exam.diagnosis.defects)
            .map(|clause| Statement::new(LabelV1::Risk, clause).about(Subject::HeldLog)),
    );
    answer.state_first(
        MAX_LISTED,
        LabelV1::Risk,
        defects::describe_stalled_capture(estate, &checkup.exam.diagnosis.defects),
    );
}

fn state_warnings(estate: &Estate, warnings: &[&Finding]) -> Vec<Vec<Statement>> {
    let folded = naming::fold_with_members(
        estate,
        warnings,
        |one| role_of_finding(estate, one),
        |naming, one| {
            Statement::new(LabelV1::Warning, naming.finding(one)).briefly(naming.brief_finding(one))
        },
    );
    Vec::from_iter(folded.into_iter().map(|(warning, members)| {
        let members = Vec::from_iter(members.into_iter().copied());
        vec![warning.mentioning(Mention::of_findings(&members)).citing(Citation::of_rule(members[0]))]
    }))
}

/// Returns the verdict on a cluster, without its clause.
pub(crate) fn headline(status: StatusV1) -> Headline {
    match status {
        StatusV1::BrokenNow => Headline::new(ToneV1::Bad, "BROKEN NOW"),
        StatusV1::Mistakes => Headline::new(ToneV1::Bad, "FIX NEEDED"),
        StatusV1::Unknown => Headline::new(ToneV1::Unknown, "UNKNOWN"),
        StatusV1::NothingToFix => Headline::new(ToneV1::Good, "NOTHING TO FIX"),
    }
}

/// Returns what `state` makes of the words for each problem, once for all groups for which that is the same. The
/// words come without their origin, which differs between groups, and so is returned beside them.
fn fold_problems<W: Debug>(
    exam: &Exam,
    problems: &[&Problem],
    state: impl Fn(&Problem, DescribedProblem) -> W,
) -> Vec<(W, ProblemOrigin)> {
    let folded = naming::fold_with_members(
        &exam.estate,
        problems,
        |one| one.lead().role(&exam.estate),
        |naming, one| state(one, word_problem(exam, naming, one)),
    );
    Vec::from_iter(folded.into_iter().map(|(words, members)| {
        let mut origin = find_origin(exam, members[0]);
        members[1..].iter().for_each(|other| origin.extend(find_origin(exam, other)));
        (words, origin)
    }))
}

fn describe_problem(exam: &Exam, problem: &Problem) -> DescribedProblem {
    DescribedProblem {
        origin: find_origin(exam, problem),
        ..word_problem(exam, &Naming::own(&exam.estate), problem)
    }
}

fn find_origin(exam: &Exam, problem: &Problem) -> ProblemOrigin {
    let findings = Vec::from_iter(problem.own_findings(exam));
    let is_finding = problem.lead().finding().is_some();
    let says_it_all = is_finding || findings::knows_more_than_rule(problem);
    ProblemOrigin {
        quoted_rules: mistakes::quoted_rules(&Naming::own(&exam.estate), problem),
        causes: problem.own_causes(&exam.estate),
        fixes: remedies::identify(exam, problem),
        reported: findings.iter().flat_map(|finding| finding.causes().into_owned()).collect(),
        has_error: findings.iter().any(|finding| finding.severity == Severity::Error),
        needs_findings: !findings.is_empty() && !says_it_all,
        is_finding,
        may_be_intended: findings.iter().any(|finding| findings::may_be_intended(problem, finding)),
    }
}

fn word_problem(exam: &Exam, estate: &Naming<'_>, problem: &Problem) -> DescribedProblem {
    let mut described = DescribedProblem {
        json: ProblemV1 { outlasts_plan: problem.outlasts_plan, ..ProblemV1::default() },
        incomplete_replica: problem.lead().gaps().first().map(|gap| gap.replica.clone()),
        unserved: problem.lead().unserved().map(|store| Subject::of_unserved(estate, store)),
        ssis_plan: problem.ssis_plan.clone(),
        ..DescribedProblem::default()
    };
    match problem.lead() {
        Symptom::Defect(defect) => {
            defects::describe(estate, defect, &mut described.json);
            if matches!(problem.remedy, Remedy::Change(_) | Remedy::Refuted(..)) {
                described.json.fix.clear();
                described.json.command = None;
                remedies::describe(&estate.anew(), problem, &mut described);
            }
        }
        _ => {
            mistakes::describe(estate, problem, &mut described.json);
            remedies::describe(&estate.anew(), problem, &mut described);
        }
    }
    ssis::postpone_start(exam, problem, &mut described.json);
    remedies::add_ssis_plan(problem, &mut described.json);
    add_premise(exam, problem, &mut described.json);
    let codes: BTreeSet<&str> = problem.findings(exam).map(|finding| finding.code).collect();
    described.json.findings = codes.into_iter().map(str::to_owned).collect();
    for symptom in &problem.symptoms {
        if let Symptom::Harm(fault, _) = symptom {
            described.json.faults.push(describe_action(estate, fault));
            described.fault.get_or_insert_with(|| fault.clone());
        }
    }
    described.json.faults.dedup();
    described.json.fault = described.json.faults.first().cloned();
    let role = problem.lead().role(estate).filter(|_| estate.is_own());
    described.json.role = role.map(|role| estate.groups[role].name.clone());
    described.json.text = join_problem(&described.json);
    described.json.advice = statements::fix(&described).to_sentence();
    described
}

/// Failures are simulated as if every server and replica were ready. Where one is not, a failover to it needs that premise.
fn add_premise(exam: &Exam, problem: &Problem, described: &mut ProblemV1) {
    let Symptom::Harm(_, harm) = problem.lead() else { return };
    let estate = &exam.estate;
    let role = problem.lead().role(estate);
    let defects = exam.diagnosis.defects.iter();
    let unready = defects.fold(NodeSet::EMPTY, |all, defect| all.union(unready_nodes(estate, defect, role)));
    let lacks_witness = exam.diagnosis.defects.iter().any(|one| matches!(one, Defect::WitnessOffline(_)));
    let needs_premise = (lacks_witness || !unready.is_empty()) && problem.lead().gaps().is_empty();
    if let Some(result) = described.result.as_mut().filter(|_| needs_premise && problem.rerun.is_none()) {
        *result += ", once nothing else is broken";
    }
    let gaps = &harm.gaps;
    let target = if !gaps.is_empty() {
        let hosts =
            estate.replicas.pairs().filter(|(_, one)| gaps.iter().any(|gap| gap.replica == one.server_name));
        hosts.flat_map(|(id, _)| estate.replica_nodes(id).iter()).find(|node| unready.contains(*node))
    } else if let Some((_, node)) = harm.wrong_start {
        unready.contains(node).then_some(node)
    } else {
        None
    };
    if let Some(node) = target {
        described.summary = format!("once {} is ready: {}", format_node(estate, node), described.summary);
    }
}

fn join_problem(problem: &ProblemV1) -> String {
    let mut text = problem.summary.clone();
    if let Some(cause) = &problem.cause {
        text += &format!(", because {cause}");
    }
    for cause in problem.further_causes.iter().take(MAX_LISTED) {
        text += &format!("; {cause}");
    }
    if let more @ 1.. = problem.further_causes.len().saturating_sub(MAX_LISTED) {
        text += &format!(", and {more} more like it");
    }
    text + statements::missed_objective(problem)
}

/// Says in a few words how many problems there are, and of which kind.
pub(crate) fn describe_status(problems: &ProblemsV1) -> String {
    let [_, count] = problems.counts();
    let mistakes = count_with_noun(count, "problem");
    match problems.status() {
        StatusV1::BrokenNow if count == 0 => "something is broken now".to_owned(),
        StatusV1::BrokenNow => format!("something is broken now, and the configuration has {mistakes}"),
        StatusV1::Mistakes => format!("the configuration has {mistakes} to fix"),
        StatusV1::Unknown => "no problem found, but some facts are missing".to_owned(),
        StatusV1::NothingToFix if problems.other_warnings == 0 => "nothing to fix".to_owned(),
        StatusV1::NothingToFix => {
            format!("nothing to fix, but {} to review", count_with_noun(problems.other_warnings, "warning"))
        }
    }
}

/// Names the node, witness or site that a fault takes away.
pub(crate) fn name_loss(estate: &Estate, fault: &Action) -> String {
    match fault {
        Action::NodePowerOff(node) => format_node(estate, *node),
        Action::SiteLoss(site) => format_site(estate, *site),
        _ => "the witness".to_owned(),
    }
}

/// Returns the command that plans proved fixes.
pub(crate) fn fix_command(_: Proved, path: &str) -> CommandV1 {
    CommandV1::callboard(format!("plan {} --change fix", quote_argument(path)))
}

/// Adds the cure of each broken promise that has one which can be planned.
pub(crate) fn add_cures_of_promises(answer: &mut Answer, path: &str, checkup: &Checkup) {
    let cured = checkup.mistakes().filter(|mistake| {
        matches!(mistake.remedy, Remedy::Change(_))
            && mistake.symptoms.iter().any(|symptom| matches!(symptom, Symptom::BrokenPromise(_)))
    });
    let cured = Vec::from_iter(cured);
    let fixes: Vec<_> = cured
        .iter()
        .map(|mistake| vec![statements::fix(&describe_problem(&checkup.exam, mistake))])
        .collect();
    if let Some(proof) = cured.iter().find_map(|mistake| mistake.proof_of_plan()) {
        answer.add_first(MAX_LISTED, fixes);
        statements::suggest_fix_plan(answer, proof, path);
    }
}

/// Returns the clause in line 1 of a plan without steps.
pub(super) fn describe_empty_plan(problems: &ProblemsV1) -> &'static str {
    if !problems.mistakes.is_empty() || !problems.broken_now.is_empty() {
        "nothing can be scripted: the problems need a manual fix or a decision"
    } else if !problems.undecided.is_empty() {
        "no problem was found, but some facts are missing"
    } else if problems.has_only_warnings() {
        "the cluster has no failover problem to fix, only warnings"
    } else {
        "the cluster has no problem to fix"
    }
}
