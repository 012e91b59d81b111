//! Derives what is left to do once the accepted causes are set aside: the open problems, and their fixes.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::{Consequence, IncompleteReplica, Known};
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::Finding;

use super::Review;
use crate::checkup::candidates::corrections;
use crate::checkup::causes::Cause;
use crate::checkup::effects::Suspect;
use crate::checkup::{
    Checkup, Exam, Fix, Problem, Reach, Remedy, Symptom, apply_fixes, repairs, repetitions, ssis_remedy,
};

impl Review {
    /// Returns the checkup as a to-do list, without what is accepted. Tables and verdicts need the whole checkup.
    pub fn to_do<'a>(&self, checkup: &'a Checkup) -> Cow<'a, Checkup> {
        if self.accepts_nothing() {
            return Cow::Borrowed(checkup);
        }

        let mut exam = checkup.exam.clone();
        self.mark(&mut exam.findings);
        let open = checkup.problems.iter().enumerate().filter(|(at, _)| !self.accepts_problem(*at));
        let mut problems = Vec::from_iter(open.map(|(_, problem)| self.open_part_of(problem, &exam.estate)));
        self.keep_accepted_causes(checkup, &mut problems);
        self.forget_accepted_gaps(&mut exam.estate, &problems);

        // A problem that has stood for others may be gone from the list.
        repetitions::mark(&mut problems, &exam.estate);
        repetitions::mark_shared_fixes(&mut problems, &exam.estate);
        if let Some(remedy) = checkup.problems.iter().find_map(|one| one.ssis_remedy.as_ref()) {
            ssis_remedy::share(&mut problems, &exam.estate, &remedy.stated);
        }
        Cow::Owned(Checkup { exam, problems, fixed: None, stated: checkup.stated.clone() })
    }

    /// Removes the accepted settings, logins and other objects from a problem that has open ones too.
    fn open_part_of(&self, problem: &Problem, estate: &Estate) -> Problem {
        let is_open = |gap: &Gap| !self.accepts(&CauseId::from_gap(gap));
        let mut symptoms = problem.symptoms.clone();
        for symptom in &mut symptoms {
            if let Symptom::Incomplete(IncompleteReplica { gaps, .. })
            | Symptom::Harm(_, Consequence { gaps, .. }) = symptom
                && gaps.iter().any(is_open)
            {
                gaps.retain(is_open);
            }
        }

        let is_accepted_setting = |symptom: &Symptom| {
            let causes = symptom.causes(estate);
            matches!(symptom, Symptom::Setting(_))
                && !causes.is_empty()
                && causes.iter().all(|id| self.accepts(id))
        };
        if !symptoms.iter().all(is_accepted_setting) {
            symptoms.retain(|symptom| !is_accepted_setting(symptom));
        }

        let mut open = Problem::new(estate, symptoms, problem.remedy.clone());
        (open.proof, open.ssis_plan) = (problem.proof, problem.ssis_plan.clone());
        open.outlasts_plan = problem.outlasts_plan;
        open
    }

    /// Takes the edits that would end an accepted cause out of the cures of the open problems.
    ///
    /// A cure that needs such an edit is left to the owner: N2 cannot become automatic while it stays asynchronous.
    /// So is a cure that would let a role fail over to a node on which an accepted cause breaks it.
    fn keep_accepted_causes(&self, checkup: &Checkup, open: &mut [Problem]) {
        let estate = &checkup.exam.estate;
        let mut accepted = checkup.causes().all;
        accepted.retain(|cause| self.accepts(&cause.id));
        let forbidden = self.corrections_of_accepted(checkup, &accepted);
        let obstacles = Suspect::among(estate, accepted.iter().map(|cause| cause.symptom));
        let needs_forbidden_edit =
            |edit: &Fix| matches!(edit, Fix::Automatic(id) if forbidden.contains(&Fix::Synchronous(*id)));

        for problem in open {
            problem.meets_accepted_cause = opens_failover_to_obstacle(estate, problem, &obstacles);
            let victim = problem.lead().victim(estate);
            let (Remedy::Change(cure) | Remedy::Decision(cure)) = &mut problem.remedy else { continue };
            let allowed = Vec::from_iter(cure.edits.iter().filter(|edit| !forbidden.contains(edit)).cloned());
            if allowed.is_empty() || allowed.iter().any(needs_forbidden_edit) {
                leave_to_owner(problem);
                continue;
            }

            // The simulated result had the accepted causes fixed too.
            let shares_role = obstacles.iter().any(|fact| fact.victim == victim);
            if allowed.len() < cure.edits.len() || cure.reach == Reach::Together && shares_role {
                cure.reach = Reach::Partial;
            }
            cure.edits = allowed;
            if problem.meets_accepted_cause {
                leave_to_owner(problem);
            }
        }
    }

    /// Keeps the fix for the open gaps of a replica from copying the accepted ones too.
    fn forget_accepted_gaps(&self, estate: &mut Estate, open: &[Problem]) {
        let gaps = open.iter().flat_map(|problem| &problem.symptoms).flat_map(Symptom::gaps);
        let servers = BTreeSet::from_iter(gaps.map(|gap| &gap.replica));
        for group in &mut estate.availability_groups {
            for object in Arc::make_mut(&mut group.server_objects) {
                let cause = CauseId::new(CauseKind::Gap(object.kind)).about(&object.name);
                object.differences.retain(|(replica, _)| {
                    let server = &estate.replicas[*replica].server_name;
                    !(servers.contains(server) && self.accepts(&cause.clone().on(server)))
                });
            }
        }
    }

    /// Turns the fixes of accepted problems into manual steps, for an answer that must still name those problems.
    /// The fix plan has no step for them, so the answer must not point to it.
    pub fn withhold_fix_plan(&self, checkup: &mut Checkup) {
        let accepted = checkup.problems.iter_mut().enumerate().filter(|(at, _)| self.accepts_problem(*at));
        accepted.for_each(|(_, problem)| leave_to_owner(problem));
    }

    /// Returns the to-do list with the estate that a fix plan aims at, in which every accepted cause remains.
    ///
    /// The cures were found together, so the rest is simulated again.
    pub fn to_fix(&self, checkup: Checkup, stated: &ClusterDescription, stop: &AtomicBool) -> Checkup {
        if self.accepts_nothing() {
            return checkup;
        }

        let mut open = self.to_do(&checkup).into_owned();
        let is_planned = |problem: &&mut Problem| matches!(problem.remedy, Remedy::Change(_));
        let planned = Vec::from_iter(open.problems.iter_mut().filter(is_planned));
        let edits = Vec::from_iter(planned.iter().flat_map(|problem| problem.fixes()).cloned());
        match apply(stated, &open.exam.estate, &edits, &checkup.exam, stop) {
            Some((fixed, after)) => {
                for problem in planned {
                    problem.outlasts_plan |= after.shows(problem.lead());
                }
                open.fixed = Some(fixed);
            }
            None => planned.into_iter().for_each(leave_to_owner),
        }
        open
    }

    /// Lists the edits that would end an accepted cause. Copies of server objects are filtered by the estate instead.
    fn corrections_of_accepted(&self, checkup: &Checkup, accepted: &[Cause<'_>]) -> Vec<Fix> {
        let estate = &checkup.exam.estate;
        let warnings = checkup.exam.findings.iter().filter(|finding| self.acceptance_of(finding).is_some());
        let mut all = corrections(estate, &Vec::from_iter(warnings.cloned().map(Symptom::Finding)));

        for cause in accepted.iter().filter(|cause| cause.symptom.gaps().is_empty()) {
            if let Symptom::Defect(defect) = cause.symptom {
                all.extend(repairs::candidate(estate, defect));
            } else if let Some(finding) = cause.symptom.finding().filter(|one| one.suggestion.is_empty()) {
                // The finding can list other nodes, whose fixes are still wanted.
                let own = Finding { stated_causes: vec![cause.id.clone()], ..finding.clone() };
                all.extend(corrections(estate, [&Symptom::Finding(own)]));
            } else {
                all.extend(corrections(estate, [cause.symptom]));
            }
        }
        all
    }
}

fn leave_to_owner(problem: &mut Problem) {
    if let Remedy::Change(cure) = &problem.remedy {
        problem.remedy = Remedy::Decision(cure.clone());
    }
}

/// Returns whether the cure of a problem would let a role fail over to a node on which an accepted cause breaks it.
fn opens_failover_to_obstacle(estate: &Estate, problem: &Problem, accepted: &[Suspect<'_>]) -> bool {
    let settings = problem.symptoms.iter().filter(|symptom| matches!(symptom, Symptom::Setting(_)));
    settings.filter(|setting| !setting.nodes(estate).is_empty()).any(|setting| {
        accepted.iter().any(|fact| {
            let nodes = fact.symptom.nodes(estate);
            fact.victim == setting.victim(estate)
                && !matches!(fact.symptom, Symptom::Setting(_))
                && fact.spoils_failover()
                && (nodes.is_empty() || !nodes.intersection(setting.nodes(estate)).is_empty())
        })
    })
}

/// Makes some edits and examines the result; `None` if there is no edit, or if anything is worse than `before`.
fn apply(
    stated: &ClusterDescription,
    estate: &Estate,
    edits: &[Fix],
    before: &Exam,
    stop: &AtomicBool,
) -> Option<(ClusterDescription, Exam)> {
    let edited = apply_fixes(stated, estate, edits)?;
    let report = edited.report();
    let after = Exam::new(*report.estate?, report.findings, Known::default(), stop);
    (!after.is_worse_than(before)).then_some((edited, after))
}
