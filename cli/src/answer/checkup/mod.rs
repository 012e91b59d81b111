//! Words what is broken in a cluster, its mistakes and their remedies, for `report` and `plan --change fix`.

mod defects;
mod mistakes;
mod remedies;

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::MissingEvidence;
use callboard_sim::verdict::diagnosis::{Defect, Doubt, find_defects};
use callboard_validator::import::Note;

use super::actions::describe_action;
use super::wording::{describe_promise, format_node, format_resource, format_role};
use super::{Answer, Urgency, unknown};
use crate::analysis::checkup::{Checkup, Exam, Remedy, Symptom};
use crate::json::advice::AdviceV1;
use crate::json::checkup::{ProblemV1, ProblemsV1, RemedyV1};
use crate::text::phrases::{join_list, quote_argument, quoted_name, to_sentence};
use crate::text::{count_with_noun, printable};

/// The most problems of one kind in a short answer.
const MAX_LISTED: usize = 3;

/// `warnings` are those of an import. The simulation does not know of them, so they leave its result open.
pub(crate) fn describe_problems(checkup: &Checkup, warnings: &[Note]) -> ProblemsV1 {
    let Exam { estate, diagnosis, .. } = &checkup.exam;
    let mistakes = checkup.mistakes.iter().map(|mistake| {
        let (remedy, advice) = remedies::describe(estate, mistake);
        let fault = match &mistake.symptoms[0] {
            Symptom::Harm(fault, _) => Some(describe_action(estate, fault)),
            _ => None,
        };
        ProblemV1 { text: mistakes::describe(&checkup.exam, mistake), advice, remedy, fault }
    });
    ProblemsV1 {
        broken_now: diagnosis.defects.iter().map(|defect| defects::describe(estate, defect)).collect(),
        mistakes: mistakes.collect(),
        undecided: warnings.iter().map(describe_warning).chain(describe_doubts(&checkup.exam)).collect(),
    }
}

fn describe_warning(warning: &Note) -> String {
    printable(&format!("The import warns at {}: {}.", warning.place, warning.text)).into_owned()
}

/// Names the node, witness or site that a fault takes away.
pub(crate) fn name_loss(estate: &Estate, fault: &Action) -> String {
    match fault {
        Action::NodePowerOff(node) => format_node(estate, *node),
        Action::SiteLoss(site) => format!("site {}", quoted_name(&estate.cluster.sites[*site].name)),
        _ => "the witness".to_owned(),
    }
}

pub(crate) fn fix_command(path: &str) -> String {
    format!("callboard plan {} --change fix", quote_argument(path))
}

/// Adds a sentence for each of the first things that are broken.
pub(crate) fn add_defects(answer: &mut Answer, defects: &[ProblemV1]) {
    let lines = defects.iter().take(MAX_LISTED).map(|one| format!("Broken now: {}.", one.text));
    answer.notes(lines.chain(count_rest(defects.len())));
}

/// Adds the first mistakes below a heading such as "2 mistakes remain".
pub(crate) fn add_mistakes(answer: &mut Answer, heading: &str, mistakes: &[&ProblemV1]) {
    match mistakes {
        [] => {}
        [only] => answer.note(format!("{heading}: {}.", only.text)),
        _ => {
            answer.note(format!("{heading}:"));
            let lines = mistakes.iter().take(MAX_LISTED).map(|one| format!("- {}", to_sentence(&one.text)));
            answer.notes(lines.chain(count_rest(mistakes.len())));
        }
    }
}

/// Adds the advice for the problems that [`add_defects`] or [`add_mistakes`] has listed.
pub(crate) fn add_advice<'a>(
    answer: &mut Answer,
    label: &str,
    problems: impl IntoIterator<Item = &'a ProblemV1>,
) {
    let advice = problems.into_iter().take(MAX_LISTED).map(|problem| {
        let text = format!("{label}{}", problem.advice);
        if problem.remedy == RemedyV1::Other { AdviceV1::other(text) } else { AdviceV1::change(text) }
    });
    answer.offer(Urgency::Step, advice);
}

/// Adds to the answer of a plan what it cures, and what it leaves to a person.
pub(super) fn add_to_plan(answer: &mut Answer, problems: &ProblemsV1) {
    let (cured, open): (Vec<_>, Vec<_>) =
        problems.mistakes.iter().partition(|one| one.remedy == RemedyV1::Change);
    add_mistakes(answer, &format!("It cures {}", count_with_noun(cured.len(), "mistake")), &cured);
    answer.notes(cured.iter().take(MAX_LISTED).map(|one| format!("Cure: {}", one.advice)));
    add_mistakes(answer, &format!("It leaves {}", count_with_noun(open.len(), "mistake")), &open);
    add_defects(answer, &problems.broken_now);
    answer.notes(problems.undecided.iter().take(MAX_LISTED).cloned());
    add_advice(answer, "", &problems.broken_now);
    add_advice(answer, "", open);
    if !problems.undecided.is_empty() {
        answer.advise("Get the missing facts: `callboard report` lists them, each with its command.");
    }
}

/// Adds the replicas that are unfit now, which a patch plan must get around.
pub(super) fn add_unfit_replicas(answer: &mut Answer, estate: &Estate) {
    let is_replica = |one: &&Defect| matches!(one, Defect::ReplicaWithoutData(_) | Defect::ReplicaBehind(_));
    let unfit: Vec<ProblemV1> =
        find_defects(estate).iter().filter(is_replica).map(|one| defects::describe(estate, one)).collect();
    add_defects(answer, &unfit);
    add_advice(answer, "", &unfit);
}

/// Adds the cure of each broken promise that has one which can be planned.
pub(crate) fn add_cures_of_promises(answer: &mut Answer, path: &str, checkup: &Checkup) {
    let cured = checkup.mistakes.iter().filter(|mistake| {
        matches!(mistake.remedy, Remedy::Change(_))
            && mistake.symptoms.iter().any(|symptom| matches!(symptom, Symptom::BrokenPromise(_)))
    });
    let cures: Vec<String> =
        cured.map(|mistake| remedies::describe(&checkup.exam.estate, mistake).1).collect();
    if !cures.is_empty() {
        answer.offer(Urgency::Step, cures.into_iter().take(MAX_LISTED).map(AdviceV1::change));
        answer.advise(format!("Plan it: {}", fix_command(path)));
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
