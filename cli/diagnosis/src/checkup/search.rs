//! Tries the candidates for each symptom, and keeps the edits that are needed.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, Setting, Value, Witness};
use callboard_validator::finding::Report;
use serde_json::Value as Json;

use super::batches::{self, Split, agree};
use super::candidates::{candidates, corrections};
use super::effects::{Fit, Suspect};
use super::problem::{Draft, find_overlaps, join};
use super::ssis_remedy::{Corrected, add_ended_symptoms, correct_procedure};
use super::{Checkup, Cure, Exam, Fix, Problem, Reach, Remedy, Symptom};
use crate::proof::Refutation;

/// The work budget for all candidates, each of which costs nodes times resources.
const WORK_BUDGET: usize = 400_000;
const MIN_EXAMS: usize = 8;
const MAX_EXAMS: usize = 200;

/// An estate with its examination.
type State = (ClusterDescription, Exam);

/// The edits for each member of a batch, with the estate after all of them.
type Cures = (Vec<Vec<Fix>>, State);

pub(super) struct Search<'a> {
    stated: State,
    /// The stated estate with the edits of `cured`.
    current: State,
    cured: Vec<Draft>,
    /// The reason why the edits that were tried last were rejected, if they could be simulated.
    refutation: Option<Refutation>,
    exams_left: usize,
    is_quick: bool,
    stop: &'a AtomicBool,
}

impl<'a> Search<'a> {
    pub(super) fn new(description: ClusterDescription, is_quick: bool, stop: &'a AtomicBool) -> Option<Self> {
        let stated = examine(description, is_quick, stop)?;
        let size = (stated.1.estate.cluster.nodes.len() * stated.1.estate.resources.len()).max(1);
        let mut exams_left = (WORK_BUDGET / size).clamp(MIN_EXAMS, MAX_EXAMS);
        if !stated.1.estate.allows_shortcuts {
            // The search must get as far as it does with batches.
            exams_left *= stated.1.estate.availability_groups.len().max(1);
        }
        Some(Search {
            current: stated.clone(),
            stated,
            cured: Vec::new(),
            refutation: None,
            exams_left,
            is_quick,
            stop,
        })
    }

    pub(super) fn has_symptoms(&self) -> bool {
        !self.stated.1.symptoms.is_empty()
    }

    pub(super) fn run(mut self) -> Checkup {
        self.correct_ssis();
        let corrected = self.cured.len();

        // One cure can open the way for another, so the search repeats until it finds nothing.
        loop {
            let before = self.cured.len();
            let symptoms = self.current.1.symptoms.clone();
            for wave in batches::waves(&self.current.1.estate, &symptoms) {
                batches::for_each(wave, self.stated.1.estate.allows_shortcuts, |batch| {
                    self.cure(&Vec::from_iter(batch.iter().map(|at| &symptoms[*at])))
                });
            }
            if self.cured.len() == before {
                break;
            }
        }
        self.drop_needless_cures(corrected);
        let is_changed = !self.cured.is_empty();
        let drafts = join(&self.stated.1, std::mem::take(&mut self.cured), &self.current.1.symptoms);
        let overlaps = find_overlaps(&self.stated.1.estate, &drafts);
        let mut decisions = self.find_decisions(&drafts, &overlaps);
        let mut problems = Vec::new();
        for (at, Draft { symptoms, edits }) in drafts.into_iter().enumerate() {
            let remedy = decisions
                .remove(&at)
                .unwrap_or_else(|| Remedy::Change(Cure::new(edits, &symptoms, &self.current.1)));
            problems.push(Problem::new(&self.stated.1.estate, symptoms, remedy));
        }
        self.try_together(&mut problems, &overlaps);
        Checkup {
            exam: self.stated.1,
            problems,
            fixed: is_changed.then_some(self.current.0),
            stated: Some(self.stated.0),
        }
    }

    fn correct_ssis(&mut self) {
        let (stated, before) = &self.stated;
        let Some(Corrected { description, report, mut drafts }) = correct_procedure(stated, before) else {
            return;
        };
        let Some(estate) = report.estate else { return };

        let known = Known { is_quick: self.is_quick, ..Known::default() };
        let after = Exam::new(*estate, report.findings, known, self.stop);
        if !after.is_worse_than(before) {
            add_ended_symptoms(&mut drafts, before, &after);
            self.cured = drafts;
            self.current = (description, after);
        }
    }

    fn cure(&mut self, batch: &[&Symptom]) -> Result<(), Split> {
        if agree(batch.iter().map(|one| !self.current.1.shows(one) || self.must_wait(one)))? {
            return Ok(());
        }
        let Some((edits, next)) = self.first_cure(batch, false)? else { return Ok(()) };
        let estate = &self.current.1.estate;
        let group_of = |one: &Symptom| {
            one.role(estate).filter(|role| estate.availability_group_in_role(*role).is_some())
        };
        let members = Vec::from_iter(batch.iter().filter_map(|one| group_of(one)));
        // An edit of an instance cures its other groups too, and each of them keeps a problem of its own.
        let mut of_others: BTreeMap<GroupId, Vec<Symptom>> = BTreeMap::new();
        let mut gone = Vec::new();
        for symptom in self.current.1.symptoms.iter().filter(|one| !next.1.shows(one)) {
            match group_of(symptom).filter(|role| !members.is_empty() && !members.contains(role)) {
                Some(role) => of_others.entry(role).or_default().push(symptom.clone()),
                None => gone.push(symptom),
            }
        }
        let gone = self.share_out(batch, gone.into_iter())?;
        let of_others = Vec::from_iter(of_others.into_values().map(|symptoms| {
            let own = corrections(estate, &symptoms);
            Draft { edits: if own.is_empty() { edits[0].clone() } else { own }, symptoms }
        }));
        self.cured.extend(
            gone.into_iter().zip(edits).map(|(symptoms, edits)| Draft { symptoms, edits }).chain(of_others),
        );
        self.current = next;
        Ok(())
    }

    /// Gives each member of a batch the symptoms of its role. Only a single member can answer for any others.
    fn share_out<'s>(
        &self,
        batch: &[&Symptom],
        symptoms: impl Iterator<Item = &'s Symptom>,
    ) -> Result<Vec<Vec<Symptom>>, Split> {
        let estate = &self.current.1.estate;
        let members: BTreeMap<_, usize> = batch.iter().map(|one| one.role(estate)).zip(0..).collect();
        let mut shares = vec![Vec::new(); batch.len()];
        for symptom in symptoms {
            let member = members.get(&symptom.role(estate)).copied();
            if member.is_none() {
                batches::require_single(batch.len())?;
            }
            shares[member.unwrap_or_default()].push(symptom.clone());
        }
        Ok(shares)
    }

    /// Returns whether a planned cure would only work around a fact that remains, or send a role to where it fails.
    fn must_wait(&self, symptom: &Symptom) -> bool {
        let estate = &self.current.1.estate;
        let victim = symptom.victim(estate);
        let others = || self.current.1.symptoms_of(victim).filter(|one| !matches!(one, Symptom::Setting(_)));
        if matches!(symptom, Symptom::Setting(_)) {
            return others().any(|one| matches!(one, Symptom::Harm(..)))
                || Suspect::among(estate, others()).iter().any(Suspect::spoils_failover);
        }
        symptom.is_effect(estate)
            && Suspect::among(estate, others())
                .iter()
                .any(|fact| fact.spoils_failover() && fact.fit(estate, symptom) == Fit::Exact)
    }

    /// Returns the remedy of each draft without edits, by its position.
    fn find_decisions(&mut self, drafts: &[Draft], overlaps: &[Vec<usize>]) -> BTreeMap<usize, Remedy> {
        let open = Vec::from_iter((0..drafts.len()).filter(|at| drafts[*at].edits.is_empty()));
        let mut remedies = BTreeMap::new();
        for wave in batches::waves(&self.current.1.estate, open.iter().map(|at| &drafts[*at].symptoms[0])) {
            let wave = wave.into_iter().map(|at| open[at]).collect();
            batches::for_each(wave, self.stated.1.estate.allows_shortcuts, |batch| {
                let is_alone = agree(batch.iter().map(|at| overlaps[*at].is_empty()))?;
                let symptoms = Vec::from_iter(batch.iter().map(|at| &drafts[*at].symptoms[..]));
                remedies.extend(batch.iter().copied().zip(self.decide(&symptoms, is_alone)?));
                Ok(())
            });
        }
        remedies
    }

    /// `is_alone` says that no other problem spoils the same failover, so that a cure must end the effects too.
    fn decide(&mut self, batch: &[&[Symptom]], is_alone: bool) -> Result<Vec<Remedy>, Split> {
        let leads = Vec::from_iter(batch.iter().map(|symptoms| &symptoms[0]));
        let estate = &self.current.1.estate;
        // A witness is Microsoft's first advice, and costs less than votes in another site.
        if leads[0].victim(estate) == Some(HarmedObject::Cluster) && self.does_witness_help() {
            return Ok(vec![Remedy::Witness]);
        }
        let edits = Vec::from_iter(batch.iter().map(|symptoms| corrections(estate, *symptoms)));
        let has_edits = !agree(edits.iter().map(|own| batches::shape(own)))?.is_empty();
        let due = Vec::from_iter(batch.iter().map(|symptoms| {
            Vec::from_iter(
                symptoms.iter().filter(|one| !one.is_effect(estate) || is_alone && one.is_same(&symptoms[0])),
            )
        }));
        let ends_all = |exam: &Exam| agree(due.iter().map(|own| !own.iter().any(|one| exam.shows(one))));
        let decisions = |edits: Vec<Vec<Fix>>, exam: &Exam| {
            Vec::from_iter(
                edits
                    .into_iter()
                    .zip(batch)
                    .map(|(own, symptoms)| Remedy::Decision(Cure::new(own, symptoms, exam))),
            )
        };
        self.refutation = None;
        if has_edits
            && !self.is_over()
            && !agree(due.iter().map(Vec::is_empty))?
            && let Some((_, exam)) = self.try_edits(&edits, &Vec::from_iter(due.iter().map(|own| own[0])))?
            && ends_all(&exam)?
        {
            return Ok(decisions(edits, &exam));
        }
        let refutation = self.refutation.take();
        if !agree(leads.iter().map(|lead| self.must_wait(lead)))?
            && let Some((edits, (_, exam))) = self.first_cure(&leads, true)?
            && ends_all(&exam)?
        {
            return Ok(decisions(edits, &exam));
        }
        let is_cut_short = |lead: &Symptom| self.is_over() && (has_edits || lead.finding().is_none());
        let remedy = |(lead, edits): (&&Symptom, Vec<Fix>)| match refutation.clone() {
            _ if is_cut_short(lead) => Remedy::NotSought,
            // Another fact can keep an effect, or a target unfit, although the edits are right.
            Some(Refutation::CauseRemains)
                if lead.finding().is_none() || lead.is_effect(&self.current.1.estate) =>
            {
                Remedy::Untried
            }
            Some(why) => Remedy::Refuted(edits, why),
            None => Remedy::Untried,
        };
        Ok(leads.iter().zip(edits).map(remedy).collect())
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
            problems[at].outlasts_plan =
                overlaps[at].iter().any(|other| !matches!(problems[*other].remedy, Remedy::Change(_)));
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

    /// Lists the candidates for a symptom that need a decision, or those that need none.
    fn fitting_candidates(&self, symptom: &Symptom, may_decide: bool) -> Vec<Vec<Fix>> {
        let estate = &self.current.1.estate;
        let mut all = candidates(&self.current.1, symptom);
        all.retain_mut(|edits| {
            edits.retain(|edit| may_decide || edit.is_routine(estate));
            !edits.is_empty()
                && may_decide == (!is_plannable(edits) || edits.iter().any(|edit| !edit.is_routine(estate)))
        });
        all
    }

    /// Returns the needed edits of the first candidate that cures a symptom, with the estate after them.
    fn first_cure(&mut self, batch: &[&Symptom], may_decide: bool) -> Result<Option<Cures>, Split> {
        let all = Vec::from_iter(batch.iter().map(|one| self.fitting_candidates(one, may_decide)));
        let shapes =
            agree(all.iter().map(|own| Vec::from_iter(own.iter().map(|edits| batches::shape(edits)))))?;
        for number in 0..shapes.len() {
            if self.is_over() {
                break;
            }
            let edits = Vec::from_iter(all.iter().map(|own| own[number].clone()));
            if let Some(cured) = self.try_edits(&edits, batch)? {
                return self.drop_needless_edits((edits, cured), batch).map(Some);
            }
        }
        Ok(None)
    }

    fn drop_needless_edits(
        &mut self,
        (mut edits, mut best): Cures,
        batch: &[&Symptom],
    ) -> Result<Cures, Split> {
        for at in (0..edits[0].len()).rev() {
            let fewer = Vec::from_iter(edits.iter().map(|own| [&own[..at], &own[at + 1..]].concat()));
            if is_plannable(&fewer[0])
                && let Some(next) = self.try_edits(&fewer, batch)?
            {
                let uncured =
                    self.share_out(batch, next.1.symptoms.iter().filter(|one| !best.1.shows(one)))?;
                if agree(uncured.iter().map(Vec::is_empty))? {
                    (edits, best) = (fewer, next);
                }
            }
        }
        Ok((edits, best))
    }

    /// Returns the current estate after the edits for each symptom, if they cure it and make nothing worse.
    fn try_edits(&mut self, edits: &[Vec<Fix>], batch: &[&Symptom]) -> Result<Option<State>, Split> {
        let edits = edits.concat();
        if !edits.iter().all(batches::is_confined) {
            // The edit of the first member may cure the others too.
            agree((0..batch.len()).map(|at| at == 0))?;
        }
        let edited = with_edits(&self.current, &edits);
        let report = edited.as_ref().map(ClusterDescription::report);
        // Windows would refuse a cluster that has no model, such as one with a dependency cycle.
        if let Some(refused) = report.as_ref().filter(|report| report.estate.is_none()) {
            self.refutation = Some(Refutation::new_harm(&self.current.1.findings, &refused.findings));
        }
        if let Some(next) = edited
            .zip(report)
            .and_then(|(edited, report)| examine_report(edited, report, self.is_quick, self.stop))
        {
            self.exams_left = self.exams_left.saturating_sub(1);
            // A promise whose search was cut short is not known to be kept.
            let open = &next.1.diagnosis.promises.open;
            let is_unproven = |one: &Symptom| matches!(one, Symptom::BrokenPromise(breach) if open.contains(&breach.promise));
            if agree(batch.iter().map(|one| next.1.shows(one) || is_unproven(one)))? {
                self.refutation = Some(Refutation::CauseRemains);
                return Ok(None);
            }
            if !next.1.is_worse_than(&self.current.1) {
                return Ok(Some(next));
            }
            self.refutation = Some(Refutation::new_harm(&self.current.1.findings, &next.1.findings));
        }
        // Nothing tells whose edit was refused or did harm.
        batches::require_single(batch.len()).map(|()| None)
    }

    fn edited(&self, state: &State, edits: &[Fix]) -> Option<State> {
        examine(with_edits(state, edits)?, self.is_quick, self.stop)
    }

    /// Drops each cure that a later one for the same object has made needless, except for the first `kept`.
    fn drop_needless_cures(&mut self, kept: usize) {
        let estate = &self.stated.1.estate;
        // Nothing but its own correction removes a fact that the takeover grid knows.
        let is_doubtful = |at: &usize| {
            let mut causes = self.cured[*at].symptoms.iter().flat_map(|one| one.causes(estate));
            causes.all(|cause| matches!(cause.kind, CauseKind::Rule(_)))
        };
        let doubtful = Vec::from_iter((kept..self.cured.len()).rev().filter(is_doubtful));
        for wave in batches::waves(estate, doubtful.iter().map(|at| &self.cured[*at].symptoms[0])) {
            let wave = wave.into_iter().map(|at| doubtful[at]).collect();
            batches::for_each(wave, self.stated.1.estate.allows_shortcuts, |batch| {
                self.empty_if_needless(batch)
            });
        }
        self.cured.retain(|cure| !cure.edits.is_empty());
    }

    /// Gives the symptoms of the cures at some positions to the next cure for the same object, if that is enough.
    fn empty_if_needless(&mut self, batch: &[usize]) -> Result<(), Split> {
        let estate = &self.stated.1.estate;
        let victims =
            Vec::from_iter(self.cured.iter().map(|cure| cure.symptoms.first().map(|one| one.victim(estate))));
        let later = Vec::from_iter(
            batch.iter().map(|at| (at + 1..victims.len()).find(|one| victims[*one] == victims[*at])),
        );
        if agree(later.iter().map(Option::is_none))? {
            return Ok(());
        }
        let others = self.cured.iter().enumerate().filter(|(other, _)| !batch.contains(other));
        let edits: Vec<Fix> = others.flat_map(|(_, cure)| cure.edits.clone()).collect();
        let Some(next) = self.edited(&self.stated, &edits) else {
            return batches::require_single(batch.len());
        };
        let leads = Vec::from_iter(batch.iter().map(|at| &self.cured[*at].symptoms[0]));
        let uncured =
            self.share_out(&leads, next.1.symptoms.iter().filter(|one| !self.current.1.shows(one)))?;
        if !agree(uncured.iter().map(Vec::is_empty))? {
            return Ok(());
        }
        if next.1.is_worse_than(&self.current.1) {
            return batches::require_single(batch.len());
        }
        for (at, later) in batch.iter().zip(later.into_iter().flatten()) {
            let Draft { symptoms, .. } = std::mem::take(&mut self.cured[*at]);
            self.cured[later].symptoms.extend(symptoms);
        }
        self.current = next;
        Ok(())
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

/// No step of a plan sets the owners of a group: they follow when SQL Server changes a replica.
fn is_plannable(edits: &[Fix]) -> bool {
    edits.iter().any(|edit| !matches!(edit, Fix::ResetOwners(_)))
}

fn examine(description: ClusterDescription, is_quick: bool, stop: &AtomicBool) -> Option<State> {
    let report = description.report();
    examine_report(description, report, is_quick, stop)
}

fn with_edits((description, exam): &State, edits: &[Fix]) -> Option<ClusterDescription> {
    edits.iter().try_fold(description.clone(), |next, edit| next.with_fix(&exam.estate, edit))
}

fn examine_report(
    description: ClusterDescription,
    report: Report,
    is_quick: bool,
    stop: &AtomicBool,
) -> Option<State> {
    let known = Known { is_quick, ..Known::default() };
    Some((description, Exam::new(*report.estate?, report.findings, known, stop)))
}

impl Cure {
    fn new(edits: Vec<Fix>, symptoms: &[Symptom], after: &Exam) -> Cure {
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
