//! Tries the candidates for each symptom, and keeps the edits that are needed.

use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, Setting, Value, Witness};
use serde_json::Value as Json;

use super::candidates::{candidates, corrections};
use super::effects::{Fit, Suspect};
use super::problem::{Draft, find_overlaps, join};
use super::{Checkup, Cure, Edit, Exam, Problem, Reach, Remedy, Symptom};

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
    cured: Vec<Draft>,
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
        let is_changed = !self.cured.is_empty();
        let drafts = join(&self.stated.1, std::mem::take(&mut self.cured), &self.current.1.symptoms);
        let overlaps = find_overlaps(&self.stated.1.estate, &drafts);
        let mut problems = Vec::new();
        for (Draft { symptoms, edits }, others) in drafts.into_iter().zip(&overlaps) {
            let remedy = if edits.is_empty() {
                self.find_decision(&symptoms, others.is_empty())
            } else {
                Remedy::Change(Cure::new(edits, &symptoms, &self.current.1))
            };
            problems.push(Problem::new(&self.stated.1.estate, symptoms, remedy));
        }
        self.try_together(&mut problems, &overlaps);
        Checkup { exam: self.stated.1, problems, fixed: is_changed.then_some(self.current.0) }
    }

    fn cure(&mut self, symptom: &Symptom) {
        if !self.current.1.shows(symptom) || self.must_wait(symptom) {
            return;
        }
        let Some((edits, next)) = self.first_cure(symptom, false) else { return };
        let gone = self.current.1.symptoms.iter().filter(|one| !next.1.shows(one));
        self.cured.push(Draft { symptoms: gone.cloned().collect(), edits });
        self.current = next;
    }

    /// Returns whether a planned cure would only work around a fact that remains, or send a role to where it fails.
    fn must_wait(&self, symptom: &Symptom) -> bool {
        let Exam { estate, symptoms, .. } = &self.current.1;
        let victim = symptom.victim(estate);
        let others = || {
            symptoms.iter().filter(|one| !matches!(one, Symptom::Setting(_)) && one.victim(estate) == victim)
        };
        if matches!(symptom, Symptom::Setting(_)) {
            return others().any(|one| matches!(one, Symptom::Harm(..)))
                || Suspect::among(estate, others()).iter().any(Suspect::spoils_failover);
        }
        symptom.is_effect(estate)
            && Suspect::among(estate, others())
                .iter()
                .any(|fact| fact.spoils_failover() && fact.fit(estate, symptom) == Fit::Exact)
    }

    /// `is_alone` says that no other problem spoils the same failover, so that a cure must end the effects too.
    fn find_decision(&mut self, symptoms: &[Symptom], is_alone: bool) -> Remedy {
        let lead = &symptoms[0];
        let estate = &self.current.1.estate;
        // A witness is Microsoft's first advice, and costs less than votes in another site.
        if lead.victim(estate) == Some(HarmedObject::Cluster) && self.does_witness_help() {
            return Remedy::Witness;
        }
        let edits = corrections(estate, symptoms);
        let due = Vec::from_iter(
            symptoms.iter().filter(|one| !one.is_effect(estate) || is_alone && one.is_same(lead)),
        );
        if let Some(first) = due.first().filter(|_| !edits.is_empty() && !self.is_over())
            && let Some((_, exam)) = self.try_edits(&edits, first)
            && !due.iter().any(|one| exam.shows(one))
        {
            return Remedy::Decision(Cure::new(edits, symptoms, &exam));
        }
        let found = if self.must_wait(lead) { None } else { self.first_cure(lead, true) };
        match found.filter(|(_, (_, exam))| !due.iter().any(|one| exam.shows(one))) {
            Some((edits, (_, exam))) => Remedy::Decision(Cure::new(edits, symptoms, &exam)),
            None if self.is_over() && (!edits.is_empty() || lead.finding().is_none()) => Remedy::NotSought,
            None => Remedy::NotFound,
        }
    }

    /// Gives the cures of problems that spoil the same failover the result of all of them.
    fn try_together(&self, problems: &mut [Problem], overlaps: &[Vec<usize>]) {
        let shared = Vec::from_iter((0..problems.len()).filter(|at| !overlaps[*at].is_empty()));
        let decisions = shared.iter().filter_map(|at| {
            if let Remedy::Decision(cure) = &problems[*at].remedy { Some(cure.edits.clone()) } else { None }
        });
        let edits = Vec::from_iter(decisions.flatten());
        let decided = if edits.is_empty() { None } else { self.edited(&self.current, &edits) };
        let (_, after) = decided.as_ref().unwrap_or(&self.current);
        for at in shared {
            let is_rest_cured =
                overlaps[at].iter().flat_map(|other| &problems[*other].symptoms).all(|one| !after.shows(one));
            let Problem { symptoms, remedy: Remedy::Change(cure) | Remedy::Decision(cure), .. } =
                &mut problems[at]
            else {
                continue;
            };
            *cure = Cure::new(std::mem::take(&mut cure.edits), symptoms, after);
            cure.reach = cure.reach.max(if is_rest_cured { Reach::Together } else { Reach::Partial });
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
        let next = self.edited(&self.current, edits)?;
        self.exams_left = self.exams_left.saturating_sub(1);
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
            let estate = &self.stated.1.estate;
            // Nothing but its own correction removes a fact that the takeover grid knows.
            let mut causes = self.cured[at].symptoms.iter().flat_map(|one| one.causes(estate));
            if causes.any(|cause| !matches!(cause.kind, CauseKind::Rule(_))) {
                continue;
            }
            let victim = |cure: &Draft| cure.symptoms[0].victim(estate);
            let Some(later) =
                (at + 1..self.cured.len()).find(|one| victim(&self.cured[*one]) == victim(&self.cured[at]))
            else {
                continue;
            };
            let others = self.cured.iter().enumerate().filter(|(other, _)| *other != at);
            let edits: Vec<Edit> = others.flat_map(|(_, cure)| cure.edits.clone()).collect();
            if let Some(next) = self.edited(&self.stated, &edits)
                && !next.1.is_worse_than(&self.current.1)
                && next.1.symptoms.iter().all(|one| self.current.1.shows(one))
            {
                let Draft { symptoms, .. } = self.cured.remove(at);
                self.cured[later - 1].symptoms.extend(symptoms);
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
        let mut cure = Cure { edits, outage: None, is_in_doubt: false, reach: Reach::Alone };
        if symptoms.iter().any(|one| after.shows(one)) {
            cure.reach = Reach::Partial;
        }
        for symptom in symptoms {
            let Symptom::Harm(fault, harm) = symptom else { continue };
            let Some(loss) = after.diagnosis.loss(fault) else { continue };
            let own = loss.outages.iter().find(|one| HarmedObject::Role(one.role) == harm.victim);
            cure.outage = cure.outage.max(own.and_then(|one| one.downtime()));
            if loss.mistakes().any(|one| one.victim == HarmedObject::Cluster) {
                cure.reach = Reach::Partial;
            }
            cure.is_in_doubt |= loss.doubt.is_some();
        }
        cure
    }
}
