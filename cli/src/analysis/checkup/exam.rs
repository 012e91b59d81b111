//! Lists the symptoms of the mistakes of one estate.

use std::sync::atomic::AtomicBool;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::{Breach, Consequence, Diagnosis, Intent, Known};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use crate::analysis::findings::{role_of_finding, roles_with_unsimulated_problems};

/// An estate with its findings and its diagnosis.
#[derive(Clone)]
pub(crate) struct Exam {
    pub(crate) estate: Estate,
    pub(crate) findings: Vec<Finding>,
    pub(crate) diagnosis: Diagnosis,
    /// In the order in which cures are sought: an error is often the cause of the rest.
    pub(super) symptoms: Vec<Symptom>,
}

/// One sign of a mistake.
#[derive(Clone)]
pub(crate) enum Symptom {
    Error(Finding),
    /// The harm of a fault that the cluster is built to survive.
    Harm(Action, Consequence),
    BrokenPromise(Breach),
}

impl Exam {
    pub(super) fn new(estate: Estate, findings: Vec<Finding>, known: Known<'_>, stop: &AtomicBool) -> Exam {
        let diagnosis = Diagnosis::new(&estate, &read_intent(&estate, &findings), known, stop);
        // The rule on quorum counts only the votes of today, so it can repeat a defect.
        let is_error = |finding: &&Finding| {
            finding.severity == Severity::Error
                && !(finding.implies(Implication::QuorumLoss) && diagnosis.exposed().next().is_some())
        };
        let harms = diagnosis.losses.iter().flat_map(|loss| {
            loss.mistakes().map(|consequence| Symptom::Harm(loss.fault.clone(), consequence.clone()))
        });
        let symptoms = (findings.iter().filter(is_error).cloned().map(Symptom::Error))
            .chain(harms)
            .chain(diagnosis.promises.breaches.iter().cloned().map(Symptom::BrokenPromise))
            .collect();
        Exam { estate, findings, diagnosis, symptoms }
    }

    /// Returns whether this estate has a symptom of an estate with the same objects.
    pub(super) fn shows(&self, symptom: &Symptom) -> bool {
        self.symptoms.iter().any(|own| own.is_same(symptom, &self.estate))
    }

    /// Returns whether any verdict is worse than in an estate with the same objects.
    pub(super) fn is_worse_than(&self, other: &Exam) -> bool {
        let is_serious = |finding: &&Finding| {
            finding.severity == Severity::Error
                || finding.severity == Severity::Warning
                    && (finding.implies(Implication::Unworkable)
                        || finding.implies(Implication::UnsimulatedFailure))
        };
        let is_new = |finding: &Finding| {
            !other.findings.iter().filter(is_serious).any(|old| is_same_finding(&self.estate, old, finding))
        };
        self.diagnosis.is_worse_than(&other.diagnosis)
            || self.findings.iter().filter(is_serious).any(is_new)
            || self
                .symptoms
                .iter()
                .any(|symptom| matches!(symptom, Symptom::Harm(..)) && !other.shows(symptom))
    }
}

impl Symptom {
    pub(super) fn is_same(&self, other: &Symptom, estate: &Estate) -> bool {
        match (self, other) {
            (Symptom::Error(a), Symptom::Error(b)) => is_same_finding(estate, a, b),
            (Symptom::Harm(a, of_a), Symptom::Harm(b, of_b)) => a == b && of_a.victim == of_b.victim,
            (Symptom::BrokenPromise(a), Symptom::BrokenPromise(b)) => a.promise == b.promise,
            _ => false,
        }
    }

    /// Returns the object that suffers, if that is known.
    pub(crate) fn victim(&self, estate: &Estate) -> Option<HarmedObject> {
        match self {
            Symptom::Error(error) if error.implies(Implication::QuorumLoss) => Some(HarmedObject::Cluster),
            Symptom::Error(error) => {
                // The rules of SSIS name a file or a node.
                let ssis = estate.intended.first().filter(|_| error.code.starts_with("SSIS"));
                let role = role_of_finding(estate, error);
                role.or(ssis.map(|ssis| estate.resources[ssis.resource].group)).map(HarmedObject::Role)
            }
            Symptom::Harm(_, consequence) => Some(consequence.victim),
            Symptom::BrokenPromise(breach) => breach.consequences.first().map(|one| one.victim),
        }
    }
}

/// Compares findings by rule and object. The generated name of a file changes with its content, so only roles
/// and resources count as objects.
pub(super) fn is_same_finding(estate: &Estate, a: &Finding, b: &Finding) -> bool {
    a.code == b.code
        && (a.object == b.object || [a, b].iter().all(|one| role_of_finding(estate, one).is_none()))
}

fn read_intent(estate: &Estate, findings: &[Finding]) -> Intent {
    let accepted = || findings.iter().filter(|finding| finding.acknowledged.is_some());
    Intent {
        suspects: roles_with_unsimulated_problems(estate, findings),
        pinned_roles: (accepted().filter(|finding| finding.implies(Implication::NoFailoverTarget)))
            .filter_map(|finding| role_of_finding(estate, finding))
            .collect(),
        accepts_quorum_loss: accepted().any(|finding| finding.implies(Implication::QuorumLoss)),
        accepts_refusals: accepted().any(|finding| finding.code.starts_with("DEL")),
    }
}
