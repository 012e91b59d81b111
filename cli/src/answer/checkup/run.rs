//! Adds to the answer about a run the problems of its estate that have a part in it.

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::{Assessment, HarmedObject};

use super::{add_advice, add_defects, add_mistakes, advise_fix_plan, describe_problems, lines};
use crate::analysis::checkup::{Checkup, Problem, Symptom};
use crate::answer::{Answer, Priority};
use crate::json::checkup::ProblemV1;
use crate::json::parts::{CommandV1, LabelV1};
use crate::text::count_with_noun;
use crate::text::phrases::{quote_argument, singular_or_plural};

/// What a run harms in any random outcome. The model of a checkup can number its objects differently, so roles
/// go by name.
struct Harmed<'a> {
    roles: BTreeSet<&'a str>,
    has_cluster_stop: bool,
    has_refusal: bool,
}

/// `estate` is that of the run.
pub(in crate::answer) fn add_to_run(
    answer: &mut Answer,
    path: &str,
    checkup: &Checkup,
    estate: &Estate,
    assessment: &Assessment,
) {
    let problems = describe_problems(checkup, &[]);
    if checkup.problems.is_empty() {
        return;
    }
    let harmed = Harmed::of(estate, assessment);
    let described = checkup.problems.iter().zip(problems.broken_now.iter().chain(&problems.mistakes));
    let mut defects: Vec<ProblemV1> = Vec::new();
    let mut shown: Vec<&ProblemV1> = Vec::new();
    for (problem, words) in described {
        match problem.lead() {
            // The run has sentences of its own on these, which tell what has become of them.
            Symptom::Defect(Defect::NoQuorum | Defect::Offline(..) | Defect::WrongConfiguration(..)) => {}
            Symptom::Defect(_) => defects.push(words.clone()),
            _ if harmed.includes(&checkup.exam.estate, problem) => shown.push(words),
            _ => {}
        }
    }
    add_defects(answer, &defects);
    add_mistakes(answer, &count_with_noun(shown.len(), "mistake"), &shown);
    if shown.iter().any(|one| one.result.is_some()) {
        answer.drop_untried_changes();
    }
    add_advice(answer, "", shown.iter().copied());
    lines::show_in_short(answer, "broken now: ", &defects);
    // A mistake is the deeper cause, so it replaces that of the run, unless a harm would be left without one.
    if shown.iter().filter(|one| one.cause.is_some()).count() >= harmed.roles.len().max(1) {
        answer.layout.hide(|line| line.label == LabelV1::Cause);
    }
    lines::show_as_causes(answer, shown.iter().copied());
    let others = problems.mistakes.len() - shown.len();
    if others > 0 {
        answer.note(format!(
            "The setup has {} that {} no part in this.",
            count_with_noun(others, if shown.is_empty() { "mistake" } else { "more mistake" }),
            singular_or_plural(others, "has", "have")
        ));
    }
    if problems.has_cure() {
        let purpose = if shown.is_empty() { "Plan the cure" } else { "Plan it" };
        let priority = if shown.is_empty() { Priority::Look } else { Priority::Fix };
        advise_fix_plan(answer, priority, purpose, path);
    } else if others > 0 {
        let report = CommandV1::callboard(format!("report {}", quote_argument(path)));
        answer.advise_command(Priority::Look, "See what is wrong", report);
    }
    answer.problems = Some(problems);
}

impl<'a> Harmed<'a> {
    fn of(estate: &'a Estate, assessment: &Assessment) -> Harmed<'a> {
        let mut objects = assessment.effects.harmed_objects(estate);
        if let Some(chance) = &assessment.deciding_random_choice {
            objects.extend(chance.harmful_outcome_effects.iter().flat_map(|one| one.harmed_objects(estate)));
        }
        let has_cluster_stop = objects.contains(&HarmedObject::Cluster);
        let roles = objects.iter().filter_map(|object| match object {
            // Without quorum every role is offline, whatever else is wrong with it.
            HarmedObject::Role(role) | HarmedObject::CommittedData(role) if !has_cluster_stop => {
                Some(estate.groups[*role].name.as_str())
            }
            _ => None,
        });
        let has_refusal = objects.iter().any(|object| matches!(object, HarmedObject::Client(_)));
        let mut roles: BTreeSet<&str> = roles.collect();
        // A recovery needs the replicas, so one that can't take over matters whenever their group is down.
        if has_cluster_stop {
            let groups = estate.availability_groups.iter().map(|one| estate.resources[one.resource].group);
            roles.extend(groups.map(|role| estate.groups[role].name.as_str()));
        }
        Harmed { roles, has_cluster_stop, has_refusal }
    }

    fn includes(&self, estate: &Estate, problem: &Problem) -> bool {
        match problem.lead().victim(estate) {
            Some(HarmedObject::Cluster) => self.has_cluster_stop,
            Some(HarmedObject::Role(role) | HarmedObject::CommittedData(role)) => {
                self.roles.contains(estate.groups[role].name.as_str())
            }
            Some(HarmedObject::Client(_)) => self.has_refusal,
            Some(HarmedObject::FailedCommand) | None => false,
        }
    }
}
