//! Joins the symptoms that are one problem to a reader.

use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::diagnosis::{Damage, Defect, Obstacle};
use callboard_sim::verdict::{HarmedObject, OfflineCause};
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::Implication;
use callboard_validator::rules::is_runtime_state_rule;

use super::symptom::{is_about_gap, victim_of_finding};
use super::{Exam, Remedy, Symptom};

const NOT_ONLINE_RULE: &str = "CLU040";

/// Symptoms that have one remedy.
pub(crate) struct Problem {
    /// Never empty. The one that shows best what is at stake comes first.
    pub(crate) symptoms: Vec<Symptom>,
    pub(crate) remedy: Remedy,
}

impl Problem {
    pub(super) fn new(symptoms: Vec<Symptom>, remedy: Remedy) -> Problem {
        Problem { symptoms, remedy }
    }

    pub(crate) fn lead(&self) -> &Symptom {
        &self.symptoms[0]
    }

    pub(crate) fn is_broken_now(&self) -> bool {
        matches!(self.lead(), Symptom::Defect(_))
    }

    /// Returns the errors and warnings of `validate` that show the problem.
    pub(crate) fn findings<'a>(&'a self, exam: &'a Exam) -> impl Iterator<Item = &'a Finding> {
        let own = self.symptoms.iter().filter_map(Symptom::finding);
        let is_other = |one: &&Finding| {
            one.severity == Severity::Warning
                && is_evidence(&exam.estate, one, self.lead())
                && !exam.shows(&Symptom::Finding((*one).clone()))
        };
        own.chain(exam.findings.iter().filter(is_other))
    }
}

/// Returns whether a warning, which is no problem by itself, says what a symptom shows.
fn is_evidence(estate: &Estate, warning: &Finding, symptom: &Symptom) -> bool {
    if !symptom.gaps().is_empty() {
        return symptom.gaps().iter().any(|gap| is_about_gap(warning, gap));
    }
    let is_about_failover =
        warning.implies(Implication::NoFailoverTarget) || warning.implies(Implication::QuorumLoss);
    let victim = victim_of_finding(estate, warning);
    let has_same_victim = victim.is_some() && victim == symptom.victim(estate);
    match symptom {
        Symptom::Defect(Defect::NodeDown(node) | Defect::NodePaused(node)) => {
            is_runtime_state_rule(warning.code)
                && warning.name_of(Subject::Node) == Some(&estate.cluster.nodes[*node].name)
        }
        Symptom::Defect(Defect::Offline(..)) => is_runtime_state_rule(warning.code) && has_same_victim,
        Symptom::Defect(Defect::ReplicaWithoutData(replica)) if warning.code == NOT_ONLINE_RULE => {
            // The object of the finding is the group, so only its message tells the replicas apart.
            has_same_victim
                && warning.message.contains(&format!("`{}`", estate.replicas[*replica].server_name))
        }
        Symptom::Defect(_) | Symptom::Harm(..) | Symptom::UnfitTarget(_) => {
            is_about_failover && has_same_victim
        }
        Symptom::BrokenPromise(_)
        | Symptom::Finding(_)
        | Symptom::Unsupported(..)
        | Symptom::Incomplete(_) => false,
    }
}

/// Merges the entries that are one problem. Each has its symptoms, and something that goes with them.
pub(super) fn join<T>(
    entries: impl IntoIterator<Item = (Vec<Symptom>, T)>,
    estate: &Estate,
) -> Vec<(Vec<Symptom>, Vec<T>)> {
    let mut entries: Vec<(Vec<Symptom>, T)> = entries.into_iter().collect();
    entries.iter_mut().for_each(|(symptoms, _)| symptoms.sort_by_key(Symptom::rank));
    entries.sort_by_key(|(symptoms, _)| symptoms[0].rank());
    let mut joined: Vec<(Vec<Symptom>, Vec<T>)> = Vec::new();
    for (mut symptoms, rest) in entries {
        match joined.iter_mut().find(|(known, _)| belongs_to(estate, &symptoms[0], &known[0])) {
            Some(known) => {
                known.0.append(&mut symptoms);
                known.0.sort_by_key(Symptom::rank);
                known.1.push(rest);
            }
            None => joined.push((symptoms, vec![rest])),
        }
    }
    joined
}

/// Returns whether a symptom is part of the problem that `lead` shows, which ranks no lower.
fn belongs_to(estate: &Estate, symptom: &Symptom, lead: &Symptom) -> bool {
    let victim = symptom.victim(estate);
    let has_same_victim = victim.is_some() && victim == lead.victim(estate);
    // What one replica lacks is a problem of its own, with a cure of its own.
    let [own, of_lead] = [symptom, lead].map(|one| one.gaps().first().map(|gap| &gap.replica));
    if own != of_lead && !matches!(symptom, Symptom::BrokenPromise(_)) {
        return false;
    }
    match (symptom, lead) {
        (Symptom::Finding(one), Symptom::Finding(other)) if have_one_remedy(one, other) => {
            one.severity == Severity::Warning || has_same_victim
        }
        // Other warnings about a role, such as a threshold of 0, remain when its target is fixed.
        (Symptom::Finding(warning), _) if warning.severity == Severity::Warning => {
            has_same_victim && warning.implies(Implication::NoFailoverTarget)
        }
        (Symptom::UnfitTarget(target), Symptom::Harm(_, harm)) => match target.obstacle {
            Obstacle::Replica(replica, _) => match &harm.damage {
                Damage::Outage(Some(OfflineCause::AvailabilityGroupDown(outage))) => matches!(
                    &outage.cause,
                    GroupOutageCause::NoFailoverTarget(unfit) if unfit.first().is_some_and(|one| one.replica == replica)
                ),
                _ => false,
            },
            _ => has_same_victim,
        },
        (Symptom::UnfitTarget(one), Symptom::UnfitTarget(other)) => match (&one.obstacle, &other.obstacle) {
            (Obstacle::Replica(_, why), Obstacle::Replica(_, other)) => has_same_victim && why == other,
            _ => has_same_victim,
        },
        _ => has_same_victim,
    }
}

/// One mistake on several nodes or in several files is one problem. In several roles it is not.
fn have_one_remedy(one: &Finding, other: &Finding) -> bool {
    let is_in_role = [one, other].iter().any(|it| matches!(it.subject, Subject::Role | Subject::Resource));
    one.is_same(other) || one.code == other.code && !is_in_role
}

/// Puts the problems that matter most first. Defects keep their order, which is already that.
pub(super) fn sort(problems: &mut [Problem], estate: &Estate) {
    let victim = |problem: &Problem| -> Option<HarmedObject> {
        if problem.is_broken_now() { None } else { problem.lead().victim(estate) }
    };
    problems.sort_by_key(|problem| (problem.lead().rank(), victim(problem)));
}
