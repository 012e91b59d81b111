//! Words the problems of a cluster and their remedies, the same way for every command. The sentences are here,
//! and their labelled lines in [`lines`].

mod defects;
pub(crate) mod lines;
mod mistakes;
mod other_side;
mod remedies;
mod run;

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::Doubt;
use callboard_sim::verdict::{HarmedObject, MissingEvidence};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::import::Note;
use callboard_validator::rule::Implication;

pub(super) use self::run::add_to_run;
use super::actions::describe_action;
use super::wording::{describe_promise, format_node, format_resource, format_role, format_site};
use super::{Answer, Priority, Urgency, Weight, unknown};
use crate::analysis::checkup::{Checkup, Exam, Problem, Remedy, Symptom};
use crate::json::advice::AdviceV1;
use crate::json::checkup::{ProblemV1, ProblemsV1, RemedyV1, StatusV1};
use crate::json::parts::{CommandV1, LineV1};
use crate::text::phrases::{join_list, quote_argument, to_sentence};
use crate::text::{count_with_noun, printable};

/// The most problems of one kind in a short answer.
const MAX_LISTED: usize = 3;

/// `warnings` are those of an import. The simulation does not know of them, so they leave its result open.
pub(crate) fn describe_problems(checkup: &Checkup, warnings: &[Note]) -> ProblemsV1 {
    let exam = &checkup.exam;
    let (broken_now, mistakes): (Vec<_>, Vec<_>) =
        checkup.problems.iter().partition(|one| one.is_broken_now());
    let shown: Vec<&Finding> = checkup.problems.iter().flat_map(|one| one.findings(exam)).collect();
    let is_other = |finding: &&Finding| {
        finding.severity == Severity::Warning
            && !finding.implies(Implication::SimulationLimit)
            && !shown.contains(finding)
    };
    let others: Vec<&Finding> = exam.findings.iter().filter(is_other).collect();
    ProblemsV1 {
        broken_now: broken_now.into_iter().map(|one| describe_problem(exam, one)).collect(),
        mistakes: mistakes.into_iter().map(|one| describe_problem(exam, one)).collect(),
        undecided: warnings.iter().map(describe_warning).chain(describe_doubts(exam)).collect(),
        other_warnings: others.len(),
        other_side: other_side::describe_warnings(&others),
        not_compared: other_side::describe_unread(&exam.estate),
    }
}

fn describe_problem(exam: &Exam, problem: &Problem) -> ProblemV1 {
    let estate = &exam.estate;
    let mut described = ProblemV1::default();
    match problem.lead() {
        Symptom::Defect(defect) => defects::describe(estate, defect, &mut described),
        _ => {
            mistakes::describe(exam, problem, &mut described);
            remedies::describe(estate, problem, &mut described);
        }
    }
    let codes: BTreeSet<&str> = problem.findings(exam).map(|finding| finding.code).collect();
    described.findings = codes.into_iter().map(str::to_owned).collect();
    for symptom in &problem.symptoms {
        if let Symptom::Harm(fault, _) = symptom {
            described.faults.push(describe_action(estate, fault));
        }
    }
    described.faults.dedup();
    described.fault = described.faults.first().cloned();
    if let Some(HarmedObject::Role(role) | HarmedObject::CommittedData(role)) = problem.lead().victim(estate)
    {
        described.role = Some(estate.groups[role].name.clone());
    }
    described.text = join_problem(&described);
    described.advice = join_remedy(&described);
    described
}

fn join_problem(problem: &ProblemV1) -> String {
    let mut text = problem.summary.clone();
    if let Some(cause) = &problem.cause {
        text += &format!(", because {cause}");
    }
    if problem.breaks_promise {
        text += ". That breaks a promise";
    }
    text
}

fn join_remedy(problem: &ProblemV1) -> String {
    let mut sentences = Vec::new();
    if problem.remedy == RemedyV1::Decision {
        sentences.push("Your decision:".to_owned());
    }
    let mut steps = problem.fix.clone();
    if let Some((last, command)) = steps.last_mut().zip(problem.command.as_ref()) {
        *last += &format!(": {command}");
    }
    sentences.extend(steps.iter().map(|step| to_sentence(step)));
    sentences.push(match &problem.result {
        Some(result) => format!("Simulated: {result}."),
        None => "Not simulated.".to_owned(),
    });
    if !problem.price.is_empty() {
        sentences.push(format!("The price: {}.", problem.price.join("; ")));
    }
    sentences.join(" ")
}

/// Says in a few words how many problems there are, and of which kind.
pub(crate) fn describe_status(problems: &ProblemsV1) -> String {
    let mistakes = count_with_noun(problems.mistakes.len(), "mistake");
    match problems.status() {
        StatusV1::BrokenNow if problems.mistakes.is_empty() => "Something is broken now".to_owned(),
        StatusV1::BrokenNow => format!("Something is broken now, and the setup has {mistakes}"),
        StatusV1::Mistakes => format!("The setup has {mistakes} to fix"),
        StatusV1::Unknown => "No mistake found, but not everything is known".to_owned(),
        StatusV1::NothingToFix if problems.other_warnings == 0 => "Nothing to fix".to_owned(),
        StatusV1::NothingToFix => {
            format!("Nothing to fix, but {} to read", count_with_noun(problems.other_warnings, "warning"))
        }
    }
}

fn describe_warning(warning: &Note) -> String {
    printable(&format!("The import warns at {}: {}.", warning.place, warning.text)).into_owned()
}

/// Names the node, witness or site that a fault takes away.
pub(crate) fn name_loss(estate: &Estate, fault: &Action) -> String {
    match fault {
        Action::NodePowerOff(node) => format_node(estate, *node),
        Action::SiteLoss(site) => format_site(estate, *site),
        _ => "the witness".to_owned(),
    }
}

pub(crate) fn fix_command(path: &str) -> CommandV1 {
    CommandV1::callboard(format!("plan {} --change fix", quote_argument(path)))
}

/// Advises to plan the cures, after the words `lead`.
fn advise_fix_plan(answer: &mut Answer, priority: Priority, lead: &str, path: &str) {
    let command = fix_command(path);
    answer.advise_in_detail(format!("{lead}: {}", command.text));
    answer.layout.propose(priority, LineV1::next("plan the fix").with_commands([command]));
}

/// Adds the advice on the first problems, and the next step. `label` tells this estate from others.
pub(crate) fn add_remedies(answer: &mut Answer, label: &str, path: &str, problems: &ProblemsV1) {
    add_advice(answer, label, &problems.broken_now);
    add_advice(answer, label, &problems.mistakes);
    if problems.has_cure() {
        // What is broken now comes first, and has a next step of its own.
        let priority = if problems.broken_now.is_empty() { Priority::Fix } else { Priority::Look };
        advise_fix_plan(answer, priority, &format!("{label}Plan it"), path);
    }
}

/// Adds the problems of the estate at `path` to the answer to another question, with their remedies.
pub(crate) fn add_problems(answer: &mut Answer, path: &str, problems: &ProblemsV1) {
    add_defects(answer, &problems.broken_now);
    let heading = count_with_noun(problems.mistakes.len(), "mistake");
    add_mistakes(answer, &heading, &Vec::from_iter(&problems.mistakes));
    add_remedies(answer, "", path, problems);
    answer.problems = Some(problems.clone());
}

/// Adds the problems that a cluster has after a plan.
pub(super) fn add_remaining(answer: &mut Answer, problems: &ProblemsV1) {
    let lines = problems.broken_now.iter().take(MAX_LISTED);
    answer.detail(Weight::Note, lines.map(|one| format!("Broken afterwards: {}.", one.text)));
    let heading = format!("Afterwards the setup has {}", count_with_noun(problems.mistakes.len(), "mistake"));
    add_mistakes(answer, &heading, &Vec::from_iter(&problems.mistakes));
}

/// Adds a sentence for each of the first things that are broken.
pub(crate) fn add_defects(answer: &mut Answer, defects: &[ProblemV1]) {
    let lines = defects.iter().take(MAX_LISTED).map(|one| format!("Broken now: {}.", one.text));
    answer.detail(Weight::Note, lines.chain(count_rest(defects.len())));
}

/// Adds the first mistakes below a heading such as "2 mistakes remain".
pub(crate) fn add_mistakes(answer: &mut Answer, heading: &str, mistakes: &[&ProblemV1]) {
    match mistakes {
        [] => {}
        [only] => answer.detail(Weight::Note, [format!("{heading}: {}.", only.text)]),
        _ => {
            answer.detail(Weight::Note, [format!("{heading}:")]);
            let lines = mistakes.iter().take(MAX_LISTED).map(|one| format!("- {}", to_sentence(&one.text)));
            answer.detail(Weight::Note, lines.chain(count_rest(mistakes.len())));
        }
    }
}

/// Adds the advice for the problems that [`add_defects`] or [`add_mistakes`] has listed.
fn add_advice<'a>(answer: &mut Answer, label: &str, problems: impl IntoIterator<Item = &'a ProblemV1>) {
    let advice = problems.into_iter().take(MAX_LISTED).map(|problem| {
        let text = format!("{label}{}", problem.advice);
        if problem.remedy == RemedyV1::Other { AdviceV1::other(text) } else { AdviceV1::change(text) }
    });
    answer.offer_in_detail(Urgency::Step, advice);
}

/// Adds to the answer of a plan what it cures, and what it leaves to a person.
pub(super) fn add_to_plan(answer: &mut Answer, problems: &ProblemsV1) {
    let (cured, open): (Vec<_>, Vec<_>) =
        problems.mistakes.iter().partition(|one| one.remedy == RemedyV1::Change);
    add_mistakes(answer, &format!("It cures {}", count_with_noun(cured.len(), "mistake")), &cured);
    answer.detail(Weight::Note, cured.iter().take(MAX_LISTED).map(|one| format!("Cure: {}", one.advice)));
    add_mistakes(answer, &format!("It leaves {}", count_with_noun(open.len(), "mistake")), &open);
    add_defects(answer, &problems.broken_now);
    answer.detail(Weight::Note, problems.undecided.iter().take(MAX_LISTED).cloned());
    add_advice(answer, "", &problems.broken_now);
    add_advice(answer, "", open);
    lines::show_cures(answer, problems);
    lines::show_doubts(answer, &problems.undecided);
    if !problems.undecided.is_empty() {
        answer.advise("Get the missing facts: `callboard report` lists them, each with its command.");
    }
    answer.problems = Some(problems.clone());
}

/// Adds the cure of each broken promise that has one which can be planned.
pub(crate) fn add_cures_of_promises(answer: &mut Answer, path: &str, checkup: &Checkup) {
    let cured = checkup.mistakes().filter(|mistake| {
        matches!(mistake.remedy, Remedy::Change(_))
            && mistake.symptoms.iter().any(|symptom| matches!(symptom, Symptom::BrokenPromise(_)))
    });
    let cures: Vec<String> = cured.map(|mistake| describe_problem(&checkup.exam, mistake).advice).collect();
    if !cures.is_empty() {
        answer.offer(Urgency::Step, cures.into_iter().take(MAX_LISTED).map(AdviceV1::change));
        advise_fix_plan(answer, Priority::Fix, "Plan it", path);
    }
}

/// Returns the headline of a plan without steps.
pub(super) fn describe_empty_plan(problems: &ProblemsV1) -> &'static str {
    if !problems.mistakes.is_empty() || !problems.broken_now.is_empty() {
        "No step to plan: what is wrong needs a person."
    } else if !problems.undecided.is_empty() {
        "No step to plan: no mistake was found, but not everything is known."
    } else {
        "Nothing to fix: the cluster survives what it is built to survive."
    }
}

fn count_rest(count: usize) -> Option<String> {
    (count > MAX_LISTED).then(|| format!("... and {} more.", count - MAX_LISTED))
}

/// Returns a sentence for each reason why a loss, a state or a promise can't be judged.
fn describe_doubts(Exam { estate, diagnosis, .. }: &Exam) -> Vec<String> {
    let mut by_reason: Vec<(String, Vec<String>)> = Vec::new();
    for loss in &diagnosis.losses {
        let Some(doubt) = &loss.doubt else { continue };
        let (reason, name) = (describe_doubt(estate, doubt), name_loss(estate, &loss.fault));
        match by_reason.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, names)) => names.push(name),
            None => by_reason.push((reason, vec![name])),
        }
    }
    let only =
        if by_reason.len() == 1 && by_reason[0].1.len() < diagnosis.losses.len() { " only" } else { "" };
    let losses = by_reason
        .into_iter()
        .map(|(reason, names)| format!("Unknown for {}{only}: {reason}.", join_list(names, "and")));
    let states = unknown::summarize_missing_facts(estate, diagnosis.unread_states.iter().copied())
        .map(|facts| format!("Unknown whether everything works now: that depends on {facts}."));
    let open: BTreeSet<String> =
        diagnosis.promises.open.iter().map(|one| describe_promise(estate, &estate.promises[*one])).collect();
    let promises =
        open.into_iter().map(|promise| format!("Unknown whether this promise is kept: {promise}."));
    losses.chain(states).chain(promises).collect()
}

fn describe_doubt(estate: &Estate, doubt: &Doubt) -> String {
    if let Some(facts) = unknown::summarize_missing_facts(estate, doubt.facts.iter().copied()) {
        return format!("the result depends on {facts}");
    }
    match doubt.evidence.first() {
        Some(MissingEvidence::UnknownWitnessShareSite) => {
            "the site of the witness share is not stated".to_owned()
        }
        Some(MissingEvidence::UnknownReplicaNodes(group)) => {
            format!("the replicas of {} were not read", format_role(estate, estate.resources[*group].group))
        }
        Some(MissingEvidence::UnknownSsisConfiguration(service, _)) => {
            format!("the configuration of {} was not read on every node", format_resource(estate, *service))
        }
        Some(MissingEvidence::RoleResourcesNotImported(role)) => {
            format!("the resources of {} were not read", format_role(estate, *role))
        }
        Some(MissingEvidence::RoleMayFailOnNode(role, _)) => {
            format!(
                "`callboard validate` warns that {} may not work on another node",
                format_role(estate, *role)
            )
        }
        _ => "`callboard what-if` says what is missing".to_owned(),
    }
}
