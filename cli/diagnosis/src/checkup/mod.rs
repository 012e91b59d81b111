//! The one list of an estate's problems, which `report`, `validate`, `what-if` and `plan` share.
//!
//! `exam` lists the `symptom`s of one estate, `candidates` is the table of the fixes that may cure a
//! symptom, `search` keeps those that do in a simulation, and `problem` joins the symptoms of one problem.
//! `ssis_remedy` corrects the mistakes in the SSIS procedure together, before that search.
//! `repairs` adds the edits for what is broken now, and `repetitions` marks the problems that only repeat that.
//! `settings` and `effects` trace outages to wrong facts, and `causes` lists and compares those facts.
//! `accepted` takes the causes that the owner has accepted off the list, and `acknowledged` finds what a whole rule covers.
//!
//! `attribution` finds the problem that caused an outage, and `inquiry` the one behind a symptom that a user
//! describes. `rerun` tries the fixes against the steps of a what-if.

pub mod accepted;
pub(crate) mod acknowledged;
pub mod attribution;
mod batches;
mod candidates;
pub mod causes;
mod effects;
mod exam;
pub mod inquiry;
mod problem;
mod repairs;
mod repetitions;
pub mod rerun;
mod search;
mod settings;
pub mod ssis_remedy;
mod symptom;
mod takeover;
mod unfinished;

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

pub use callboard_sim::impact::fix::{Fix, is_primary};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::diagnosis::{Defect, Known};
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

pub use self::candidates::for_gaps;
pub use self::effects::Fit;
pub use self::exam::Exam;
pub use self::problem::Problem;
use self::search::Search;
pub use self::settings::{WrongSetting, of_replica};

pub use self::symptom::Symptom;
pub use self::unfinished::unready_nodes;
use super::findings::is_problem;
use crate::proof::Refutation;

/// The largest cluster, in nodes times resources, that is examined when nobody asked for a report.
const MAX_SIZE_UNASKED: usize = 5_000;

/// The examination of an estate, with a remedy for each problem.
#[derive(Clone)]
pub struct Checkup {
    /// The estate as it is stated. All ids are those of its model.
    pub exam: Exam,
    /// What is broken now, and then the mistakes, each kind with the worst first.
    pub problems: Vec<Problem>,
    /// The estate with every [`Remedy::Change`]; `None` if there is no such change.
    pub fixed: Option<ClusterDescription>,
    /// The estate to which the fixes apply; `None` if none was sought.
    stated: Option<ClusterDescription>,
}

#[derive(Clone)]
pub enum Remedy {
    /// A change that can be planned.
    Change(Cure),
    /// A change that works, but that a person must decide on or provide for.
    Decision(Cure),
    /// A witness that fails with no node keeps quorum, but somebody must choose it.
    Witness,
    /// Nothing that can be simulated cures it. Somebody must find the cause, or decide.
    Untried,
    /// These edits were its obvious fix, and must not be advised.
    Refuted(Vec<Fix>, Refutation),
    /// The search ended before its turn.
    NotSought,
}

/// Edits that remove a mistake in a simulation, and make nothing else worse.
#[derive(Clone)]
pub struct Cure {
    pub edits: Vec<Fix>,
    /// The longest outage that is left of those that it cures.
    pub outage: Option<Millis>,
    /// Whether an unread fact can still spoil the result.
    pub is_in_doubt: bool,
    pub reach: Reach,
}

/// What it takes to end the effects of a problem.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// Its cure.
    Alone,
    /// Its cure and those of other problems, which were simulated with it.
    Together,
    /// More than was simulated. Its cure removes only its own facts.
    Partial,
}

impl Checkup {
    /// Examines an estate, and searches for cures, which `advice` must then prove. `describe` is called only if there may be something to cure.
    pub fn new(
        estate: &Estate,
        findings: &[Finding],
        known: Known<'_>,
        describe: impl FnOnce() -> Option<ClusterDescription>,
        stop: &AtomicBool,
    ) -> Checkup {
        // The search examines the estate itself, so failures are tried here only if something else needs them.
        let exam = LazyCell::new(|| Exam::new(estate.clone(), findings.to_vec(), known, stop));
        let needs_search = || {
            !exam.symptoms.is_empty()
                || exam.diagnosis.defects.iter().any(|defect| repairs::may_be_repaired(estate, defect))
        };
        let stated =
            if exam::has_likely_symptom(estate, findings) || needs_search() { describe() } else { None };
        let stated = stated.map(ClusterDescription::without_unused_registry_keys);
        let search = stated.clone().and_then(|description| Search::new(description, known.is_quick, stop));
        let stated = stated.filter(|_| search.as_ref().is_some_and(Search::has_symptoms) || needs_search());
        let mut checkup = match search.filter(|_| stated.is_some()) {
            Some(search) => {
                let mut checkup = search.run();
                if findings.iter().any(|one| one.severity > Severity::Info && checkup.has_lost(one)) {
                    checkup.add_lost_findings(&exam);
                }
                checkup
            }
            None => {
                let joined = problem::join(&exam, Vec::new(), &exam.symptoms);
                let problems =
                    joined.into_iter().map(|draft| Problem::new(estate, draft.symptoms, Remedy::Untried));
                Checkup { problems: problems.collect(), exam: Exam::clone(&exam), fixed: None, stated: None }
            }
        };
        if let Some(stated) = &stated {
            checkup.plan_harmless_copies(stated);
        }
        checkup.add_defects(stated.as_ref(), known.is_quick, stop);
        problem::sort(&mut checkup.problems, &checkup.exam.estate);
        repetitions::mark(&mut checkup.problems, &checkup.exam.estate);
        repetitions::mark_shared_fixes(&mut checkup.problems, &checkup.exam.estate);
        unfinished::mark(&mut checkup.problems, &checkup.exam.estate);
        if let Some(stated) = &stated {
            ssis_remedy::share(&mut checkup.problems, &checkup.exam.estate, stated);
        }
        checkup
    }

    /// Examines an estate for a command that was asked something else, so with single faults only. `None` if
    /// the cluster is so large that this would hold the answer up.
    pub fn unasked(
        estate: &Estate,
        findings: &[Finding],
        describe: impl FnOnce() -> Option<ClusterDescription>,
        stop: &AtomicBool,
    ) -> Option<Checkup> {
        if !Checkup::is_affordable(estate) {
            return None;
        }
        Some(Checkup::new(estate, findings, Known { is_quick: true, ..Known::default() }, describe, stop))
    }

    /// Lists the problems that show without any simulated failure, each by itself and without a remedy.
    fn without_failures(estate: &Estate, findings: &[Finding]) -> Checkup {
        let exam = Exam::without_failures(estate.clone(), findings.to_vec());
        let symptoms =
            exam.diagnosis.defects.iter().cloned().map(Symptom::Defect).chain(exam.symptoms.iter().cloned());
        let problems = symptoms.map(|one| Problem::new(estate, vec![one], Remedy::NotSought)).collect();
        Checkup { exam, problems, fixed: None, stated: None }
    }

    /// Returns whether an estate has a cluster that is small enough to be examined unasked.
    pub fn is_affordable(estate: &Estate) -> bool {
        let nodes = estate.cluster.nodes.len();
        nodes > 0 && nodes * estate.resources.len() <= MAX_SIZE_UNASKED
    }

    /// Returns whether the answer to another question needs the list of problems: its verdict is not good, or
    /// the estate has a problem that shows without any fault. A sound cluster is spared the wait.
    pub fn is_warranted(defects: &[Defect], findings: &[Finding], verdict: Verdict) -> bool {
        let may_be_problem = |finding: &Finding| {
            is_problem(finding)
                || finding.severity == Severity::Warning && finding.implies(Implication::NoFailoverTarget)
        };
        verdict >= Verdict::Unknown || findings.iter().any(may_be_problem) || !defects.is_empty()
    }

    /// Returns the estate to which the fixes apply; `None` if none was sought.
    pub fn stated(&self) -> Option<&ClusterDescription> {
        self.stated.as_ref()
    }

    /// Returns the estate with the planned cures of the problems at some positions; `None` if that changes nothing.
    pub fn with_cures(&self, is_chosen: impl Fn(usize) -> bool) -> Option<ClusterDescription> {
        let planned = self
            .problems
            .iter()
            .enumerate()
            .filter(|(at, one)| is_chosen(*at) && matches!(one.remedy, Remedy::Change(_)));
        // A repair of what is broken now needs the other cures first.
        let (repairs, cures): (Vec<_>, Vec<_>) =
            planned.map(|(_, one)| one).partition(|one| one.is_broken_now());
        let edits = Vec::from_iter(cures.into_iter().chain(repairs).flat_map(Problem::fixes).cloned());
        apply_fixes(self.stated.as_ref()?, &self.exam.estate, &edits)
    }

    /// Takes back the cures of the problems at some positions, which the gate has refuted or could not try.
    pub fn withdraw_cures(&mut self, positions: &[usize], why: Option<&Refutation>) {
        for at in positions {
            let problem = &mut self.problems[*at];
            let edits = problem.fixes().to_vec();
            problem.remedy = why.map_or(Remedy::Untried, |why| Remedy::Refuted(edits, why.clone()));
            (problem.ssis_remedy, problem.shared_fix) = (None, None);
        }
    }

    /// Returns the problems of the configuration, even if they do harm already.
    pub fn mistakes(&self) -> impl Iterator<Item = &Problem> {
        self.problems.iter().filter(|problem| !matches!(problem.lead(), Symptom::Defect(_)))
    }

    /// Returns the warnings that belong to no problem. The first of each rule come first, so that many of one
    /// kind hide no other, and among them those that say that something may not work.
    pub fn other_warnings(&self) -> Vec<&Finding> {
        let shown: Vec<&Finding> = self.problems.iter().flat_map(|one| one.findings(&self.exam)).collect();
        // Ignore where a finding is: each cure that the search applies shifts the lines of the file.
        let is_other = |finding: &&Finding| {
            finding.severity == Severity::Warning
                && !finding.implies(Implication::SimulationLimit)
                && !shown.iter().any(|one| one.severity == finding.severity && one.is_same(finding))
        };
        let mut others: Vec<&Finding> = self.exam.findings.iter().filter(is_other).collect();
        others.sort_by_key(|finding| !finding.implies(Implication::UnsimulatedFailure));
        let mut codes = BTreeSet::new();
        let (first, further): (Vec<_>, Vec<_>) = others.into_iter().partition(|one| codes.insert(one.code));
        [first, further].concat()
    }

    /// An error in the spelling of a file is gone once callboard has written that file itself.
    fn has_lost(&self, finding: &Finding) -> bool {
        self.exam.findings.iter().all(|one| one.code != finding.code)
    }

    fn add_lost_findings(&mut self, first: &Exam) {
        let is_lost = |symptom: &&Symptom| symptom.finding().is_some_and(|one| self.has_lost(one));
        let lost = Vec::from_iter(first.symptoms.iter().filter(is_lost).cloned());
        self.problems.extend(
            lost.into_iter().map(|symptom| Problem::new(&first.estate, vec![symptom], Remedy::Untried)),
        );
    }
}

/// Makes each of some fixes that is possible; `None` if none is. A fix can come before the one that makes it possible.
fn apply_fixes(stated: &ClusterDescription, estate: &Estate, fixes: &[Fix]) -> Option<ClusterDescription> {
    let mut waiting = Vec::new();
    for fix in fixes {
        if !waiting.contains(&fix) {
            waiting.push(fix);
        }
    }

    let count = waiting.len();
    let mut edited = stated.clone();
    while let Some(at) = waiting.iter().position(|fix| edited.apply_fix(estate, fix)) {
        waiting.remove(at);
    }
    (waiting.len() < count).then_some(edited)
}
