//! Tries the candidates for each symptom, and keeps the edits that are needed.

use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, Setting, Value, Witness};
use serde_json::Value as Json;

use super::candidates::candidates;
use super::problem::join;
use super::{Checkup, Cure, Edit, Exam, Problem, Remedy, Symptom};

/// The work budget for all candidates, each of which costs nodes times resources.
const WORK_BUDGET: usize = 400_000;
const MIN_EXAMS: usize = 8;
const MAX_EXAMS: usize = 200;

/// An estate with its examination.
type State = (ClusterDescription, Exam);

pub(super) struct Search<'a> {
    stated: State,
    /// The stated estate with the edits of `cured`.
    current: State,
    cured: Vec<(Vec<Symptom>, Vec<Edit>)>,
    exams_left: usize,
    is_quick: bool,
    stop: &'a AtomicBool,
}

impl<'a> Search<'a> {
    pub(super) fn new(description: ClusterDescription, is_quick: bool, stop: &'a AtomicBool) -> Option<Self> {
        let stated = examine(description, is_quick, stop)?;
        let size = (stated.1.estate.cluster.nodes.len() * stated.1.estate.resources.len()).max(1);
        let exams_left = (WORK_BUDGET / size).clamp(MIN_EXAMS, MAX_EXAMS);
        Some(Search { current: stated.clone(), stated, cured: Vec::new(), exams_left, is_quick, stop })
    }

    pub(super) fn run(mut self) -> Checkup {
        // One cure can open the way for another, so the search repeats until it finds nothing.
        loop {
            let before = self.cured.len();
            for symptom in self.current.1.symptoms.clone() {
                self.cure(&symptom);
            }
            if self.cured.len() == before {
                break;
            }
        }
        self.drop_needless_cures();
        let estate = &self.stated.1.estate;
        let cured = join(std::mem::take(&mut self.cured), estate);
        let open = join(self.current.1.symptoms.iter().map(|symptom| (vec![symptom.clone()], ())), estate);
        let is_changed = !cured.is_empty();
        let mut problems = Vec::new();
        for (symptoms, edits) in cured {
            let remedy = Remedy::Change(Cure::new(edits.concat(), &symptoms, &self.current.1));
            problems.push(Problem::new(symptoms, remedy));
        }
        for (symptoms, _) in open {
            let remedy = self.find_decision(&symptoms);
            problems.push(Problem::new(symptoms, remedy));
        }
        Checkup { exam: self.stated.1, problems, fixed: is_changed.then_some(self.current.0) }
    }

    fn cure(&mut self, symptom: &Symptom) {
        if !self.current.1.shows(symptom) {
            return;
        }
        let Some((edits, next)) = self.first_cure(symptom, false) else { return };
        let gone = self.current.1.symptoms.iter().filter(|one| !next.1.shows(one));
        self.cured.push((gone.cloned().collect(), edits));
        self.current = next;
    }

    fn find_decision(&mut self, symptoms: &[Symptom]) -> Remedy {
        let lead = &symptoms[0];
        // A witness is Microsoft's first advice, and costs less than votes in another site.
        if lead.victim(&self.current.1.estate) == Some(HarmedObject::Cluster) && self.does_witness_help() {
            return Remedy::Witness;
        }
        match self.first_cure(lead, true) {
            Some((edits, (_, exam))) => Remedy::Decision(Cure::new(edits, symptoms, &exam)),
            None if self.is_over() => Remedy::NotSought,
            None => Remedy::NotFound,
        }
    }

    /// Returns the needed edits of the first candidate that cures a symptom, with the estate after them.
    fn first_cure(&mut self, symptom: &Symptom, may_decide: bool) -> Option<(Vec<Edit>, State)> {
        for mut edits in candidates(&self.current.1, symptom) {
            let estate = &self.current.1.estate;
            if !may_decide {
                edits.retain(|edit| !edit.is_decision(estate));
            }
            // No step of a plan sets these owners: they follow when SQL Server changes a replica.
            let is_by_hand = edits.iter().all(|edit| matches!(edit, Edit::ResetOwners(_)));
            if edits.is_empty()
                || may_decide != (is_by_hand || edits.iter().any(|edit| edit.is_decision(estate)))
            {
                continue;
            }
            if self.is_over() {
                return None;
            }
            let Some(mut best) = self.try_edits(&edits, symptom) else { continue };
            for at in (0..edits.len()).rev() {
                let fewer = [&edits[..at], &edits[at + 1..]].concat();
                let cures_as_much = |next: &State| next.1.symptoms.iter().all(|one| best.1.shows(one));
                let is_plannable = fewer.iter().any(|edit| !matches!(edit, Edit::ResetOwners(_)));
                if is_plannable && let Some(next) = self.try_edits(&fewer, symptom).filter(cures_as_much) {
                    (edits, best) = (fewer, next);
                }
            }
            return Some((edits, best));
        }
        None
    }

    /// Returns the current estate after some edits, if they cure a symptom and make nothing worse.
    fn try_edits(&mut self, edits: &[Edit], symptom: &Symptom) -> Option<State> {
        self.exams_left = self.exams_left.saturating_sub(1);
        let next = self.edited(&self.current, edits)?;
        // A promise whose search was cut short is not known to be kept.
        let is_unproven = matches!(symptom, Symptom::BrokenPromise(breach) if next.1.diagnosis.promises.open.contains(&breach.promise));
        (!next.1.shows(symptom) && !is_unproven && !next.1.is_worse_than(&self.current.1)).then_some(next)
    }

    fn edited(&self, (description, exam): &State, edits: &[Edit]) -> Option<State> {
        let edited = edits.iter().try_fold(description.clone(), |next, edit| edit.apply(&exam.estate, &next));
        examine(edited?, self.is_quick, self.stop)
    }

    /// Drops each cure that a later one for the same object has made needless.
    fn drop_needless_cures(&mut self) {
        for at in (0..self.cured.len()).rev() {
            let victim = |cure: &(Vec<Symptom>, _)| cure.0[0].victim(&self.stated.1.estate);
            let Some(later) =
                (at + 1..self.cured.len()).find(|one| victim(&self.cured[*one]) == victim(&self.cured[at]))
            else {
                continue;
            };
            let others = self.cured.iter().enumerate().filter(|(other, _)| *other != at);
            let edits: Vec<Edit> = others.flat_map(|(_, (_, edits))| edits.clone()).collect();
            if let Some(next) = self.edited(&self.stated, &edits)
                && !next.1.is_worse_than(&self.current.1)
            {
                let (symptoms, _) = self.cured.remove(at);
                self.cured[later - 1].0.extend(symptoms);
                self.current = next;
            }
        }
    }

    /// Returns whether the cluster keeps quorum with a witness that fails with none of its nodes or sites.
    fn does_witness_help(&self) -> bool {
        [Witness::Cloud, Witness::Share(None)].into_iter().any(|witness| {
            let with_witness = || {
                let mut cluster =
                    LiveCluster::new(self.current.0.clone(), ClusterDescription::default()).ok()?;
                cluster.write(&Setting::Witness, &Value::Witness(witness, "New witness".to_owned())).ok()?;
                let online =
                    cluster.description().with_value("New witness", Key::ResourceState, Json::Null)?;
                examine(
                    online.with_value("New witness", Key::ResourcePersistentState, Json::Null)?,
                    self.is_quick,
                    self.stop,
                )
            };
            with_witness().is_some_and(|(_, exam)| {
                exam.symptoms.iter().all(|one| one.victim(&exam.estate) != Some(HarmedObject::Cluster))
            })
        })
    }

    fn is_over(&self) -> bool {
        self.exams_left == 0 || self.stop.load(Ordering::Relaxed)
    }
}

fn examine(description: ClusterDescription, is_quick: bool, stop: &AtomicBool) -> Option<State> {
    let report = description.report();
    let known = Known { is_quick, ..Known::default() };
    Some((description, Exam::new(*report.estate?, report.findings, known, stop)))
}

impl Cure {
    fn new(edits: Vec<Edit>, symptoms: &[Symptom], after: &Exam) -> Cure {
        let mut cure = Cure { edits, outage: None, is_in_doubt: false };
        for symptom in symptoms {
            let Symptom::Harm(fault, harm) = symptom else { continue };
            let Some(loss) = after.diagnosis.loss(fault) else { continue };
            let own = loss.outages.iter().find(|one| HarmedObject::Role(one.role) == harm.victim);
            cure.outage = cure.outage.max(own.and_then(|one| one.downtime()));
            cure.is_in_doubt |= loss.doubt.is_some();
        }
        cure
    }
}
