//! Lists each wrong fact of a cluster once, however many rules and failures show it.
//!
//! `states` has the causes of what is broken now, `calls` those of authentication, and `masks` what they would hide.
//! An `observation` adds the warnings and `objections`. `comparison` decides what is new or fixed between two, with
//! the `stage` of each cause and the `evidence` of each `check`. `removals` finds the objects that have gone.
//! `idle_jobs` finds the jobs that only a comparison can tell from retired ones. `keys` has the keys of stored reports.

pub mod calls;
mod check;
mod comparison;
mod evidence;
mod idle_jobs;
pub mod keys;
mod lingering;
mod masks;
mod objections;
mod observation;
mod removals;
mod stage;
mod states;

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::ids::ResourceId;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::rule::RuleEffect;
use callboard_validator::rules::by_code;

use self::calls::{FailingCall, FailingCalls};
pub use self::check::Check;
pub use self::comparison::{CauseSnapshot, CauseStatus, Change, State, Weight, compare};

pub use self::evidence::Evidence;
pub use self::idle_jobs::{IdleJob, NeededJobs, jobs_stopped_on_primaries, needed_jobs};

pub use self::objections::{PlacedObjection, find_twin};

pub use self::observation::{Observation, Selection};

pub use self::removals::{ClusterObject, Inventory, Presence};

pub use self::stage::{Stage, excess_redo};

pub use self::states::{failed_beside, failed_providers, suspender_of};
pub(crate) use self::states::{repeats_failed_provider, waiting_databases};
use super::effects::{self, Fit, Suspect};
use super::{Checkup, Exam, Problem, Symptom};
use crate::findings::flaws_of_finding;

/// One wrong fact, or an effect that none explains. A problem can have several, such as six missing logins.
pub struct Cause<'a> {
    pub id: CauseId,
    /// The position of its problem in the checkup.
    pub problem: usize,
    /// The first symptom that states it.
    pub symptom: &'a Symptom,
    pub part: Part<'a>,
    pub is_broken_now: bool,
    /// The first defect that it explains.
    pub harm: Option<&'a Defect>,
    /// The keys of the symptoms that state it, and then those of its effects. Never empty.
    pub keys: Vec<String>,
}

/// The part of a symptom that is one cause.
#[derive(Clone, Copy)]
pub enum Part<'a> {
    Whole,
    Gap(&'a Gap),
    Flaw(&'a Flaw),
    Database(&'a str),
    Resource(ResourceId),
    Call(FailingCall<'a>),
}

/// The causes of all problems, the worst first.
pub struct Causes<'a> {
    pub all: Vec<Cause<'a>>,
    /// What they explain or would hide.
    pub masked: BTreeSet<CauseId>,
    /// All causes of each problem, by its position in the checkup. Several problems can share one.
    pub(crate) of_problem: Vec<BTreeSet<CauseId>>,
    positions: BTreeMap<CauseId, usize>,
}

/// Looks up a kind of cause by the keyword or rule code that reports store.
pub fn kind_named(keyword: &str) -> Option<CauseKind> {
    CauseKind::named(keyword).or_else(|| Some(CauseKind::Rule(by_code(keyword)?.code)))
}

impl Checkup {
    pub fn causes(&self) -> Causes<'_> {
        let estate = &self.exam.estate;
        let symptoms = Vec::from_iter(
            self.problems
                .iter()
                .enumerate()
                .flat_map(|(at, problem)| problem.symptoms.iter().map(move |one| (at, one))),
        );
        let suspects = Suspect::among(estate, symptoms.iter().map(|(_, one)| *one));
        let mut causes = Causes {
            all: Vec::new(),
            masked: masks::find(&self.exam),
            of_problem: vec![BTreeSet::new(); self.problems.len()],
            positions: BTreeMap::new(),
        };
        // Where a rule says what is wrong with a configuration, the packages that it lacks are only its effect.
        let has_wrong_file = suspects.iter().any(|one| one.effect == RuleEffect::WrongConfiguration);
        for &(problem, symptom) in &symptoms {
            for (id, part) in split(estate, symptom) {
                if id.kind == CauseKind::PackagesUnserved && has_wrong_file {
                    causes.masked.insert(id);
                    continue;
                }
                let is_broken_now = matches!(part, Part::Gap(gap) if symptom.locks_out(estate, gap));
                let keys = vec![keys::of_symptom(estate, symptom, &id)];
                causes.add(Cause { id, problem, symptom, part, is_broken_now, harm: None, keys });
            }
        }
        // A defect can explain another that comes before it, so all are listed before any is traced.
        let mut traces = Vec::new();
        let mut calls = FailingCalls::find(estate);
        causes.masked.append(&mut calls.masked);
        for &(problem, symptom) in symptoms.iter().filter(|(_, one)| one.is_effect(estate)) {
            let is_broken_now = matches!(symptom, Symptom::Defect(_));
            let found = trace(&self.exam, &suspects, symptom).into_iter();
            for Trace { id, part, origins } in found.flat_map(|one| one.by_call(&calls, is_broken_now)) {
                let keys = vec![keys::of_symptom(estate, symptom, &id)];
                traces.push((Cause { id, problem, symptom, part, is_broken_now, harm: None, keys }, origins));
            }
        }
        traces.sort_by_key(|(_, origins)| !origins.is_empty());
        for (effect, origins) in traces {
            causes.add_effect(effect, &origins);
        }

        // A setting that causes an outage takes the place of that outage.
        let Causes { all, of_problem, .. } = &mut causes;
        all.sort_by_cached_key(|cause| {
            let first =
                cause.is_broken_now.then(|| of_problem.iter().position(|ids| ids.contains(&cause.id)));
            (!cause.is_broken_now, first, cause.problem)
        });
        causes
    }
}

impl Problem {
    /// Returns its wrong facts and its present states, without tracing one to another.
    pub fn own_causes(&self, estate: &Estate) -> BTreeSet<CauseId> {
        let mut causes = BTreeSet::new();
        for symptom in &self.symptoms {
            causes.extend(symptom.causes(estate));
            if let Symptom::Defect(defect) = symptom {
                causes.extend(states::trace(estate, &[], defect).into_iter().map(|state| state.id));
            }
        }
        causes
    }
}

/// A state or effect, with the facts that would explain it.
struct Trace<'a> {
    id: CauseId,
    part: Part<'a>,
    origins: Vec<CauseId>,
}

impl<'a> Trace<'a> {
    /// Splits a failure of authentication into the calls that fail now, or else after a failover.
    fn by_call(self, calls: &FailingCalls<'a>, is_broken_now: bool) -> Vec<Trace<'a>> {
        if self.id.kind != CauseKind::Authentication {
            return vec![self];
        }
        let own = calls.all.iter().filter(|(_, call)| call.node.is_none() == is_broken_now);
        let parts = Vec::from_iter(own.map(|(id, call)| Trace {
            id: id.clone(),
            part: Part::Call(*call),
            origins: Vec::new(),
        }));
        // A client of SSIS makes no call of a chain.
        if parts.is_empty() { vec![self] } else { parts }
    }
}

fn trace<'a>(exam: &'a Exam, suspects: &[Suspect<'_>], effect: &Symptom) -> Vec<Trace<'a>> {
    let estate = &exam.estate;
    if let Symptom::Defect(defect) = effect {
        return states::trace(estate, suspects, defect);
    }
    let Some(id) = effects::identify(estate, effect) else { return Vec::new() };
    let facts = suspects.iter().filter(|one| one.fit(estate, effect) > Fit::Unrelated);
    let mut origins = Vec::from_iter(facts.flat_map(|one| one.symptom.causes(estate)));
    let victim = effect.victim(estate);
    let is_broken_already = id.kind == CauseKind::Offline
        || matches!(effect, Symptom::BrokenPromise(breach) if breach.faults.is_empty());
    if is_broken_already {
        let outages = exam.diagnosis.defects.iter().filter(|one| {
            matches!(one, Defect::Offline(..) | Defect::NoQuorum | Defect::WrongConfiguration(..))
        });
        for state in outages.flat_map(|one| states::trace(estate, suspects, one)) {
            if id.kind != CauseKind::Offline || state.id == id || state.id.kind == CauseKind::Quorum {
                origins.push(state.id);
                origins.extend(state.origins);
            }
        }
    } else if matches!(id.kind, CauseKind::Promise | CauseKind::Takeover) {
        // These only repeat the harm of a single failure, even one that no fact explains.
        let harms = exam
            .symptoms
            .iter()
            .filter(|one| matches!(one, Symptom::Harm(..)) && one.victim(estate) == victim);
        origins.extend(harms.filter_map(|harm| effects::identify(estate, harm)));
    }
    vec![Trace { id, part: Part::Whole, origins }]
}

/// Pairs each fact of a symptom with the part that states it.
fn split<'a>(estate: &'a Estate, symptom: &'a Symptom) -> Vec<(CauseId, Part<'a>)> {
    if !symptom.gaps().is_empty() {
        return symptom.gaps().iter().map(|gap| (CauseId::from_gap(gap), Part::Gap(gap))).collect();
    }
    let flaws = symptom.finding().map_or_default(|finding| flaws_of_finding(estate, finding));
    let of_target = if let Symptom::UnfitTarget(target) = symptom {
        target.objection.as_ref().and_then(|one| one.flaw())
    } else {
        None
    };
    let with_part = |id| {
        let flaw = flaws.get(&id).map(|(_, flaw)| *flaw).or(of_target);
        (id, flaw.map_or(Part::Whole, Part::Flaw))
    };
    symptom.causes(estate).into_iter().map(with_part).collect()
}

impl<'a> Causes<'a> {
    fn add(&mut self, cause: Cause<'a>) {
        self.of_problem[cause.problem].insert(cause.id.clone());
        match self.positions.get(&cause.id) {
            Some(at) => self.all[*at].absorb(&cause),
            None => {
                self.positions.insert(cause.id.clone(), self.all.len());
                self.all.push(cause);
            }
        }
    }

    /// An effect is a cause of its own only if none of its possible origins is there.
    fn add_effect(&mut self, effect: Cause<'a>, origins: &[CauseId]) {
        let found = Vec::from_iter(origins.iter().filter_map(|id| self.positions.get(id).copied()));
        if found.is_empty() {
            return self.add(effect);
        }
        for at in found {
            self.of_problem[effect.problem].insert(self.all[at].id.clone());
            self.all[at].absorb(&effect);
            if let Symptom::Defect(defect) = effect.symptom
                && !self.all[at].is_named_by_own_defect()
            {
                self.all[at].harm.get_or_insert(defect);
            }
            self.masked.insert(hidden_part(&effect.id, &self.all[at].id));
        }
    }
}

/// Returns what an origin hides of its effect. A suspect database stops only its own copies, so a replica that
/// disconnects meanwhile has a new fault.
fn hidden_part(effect: &CauseId, origin: &CauseId) -> CauseId {
    let is_one_database = effect.kind == CauseKind::NotSynchronizing
        && origin.kind == CauseKind::Flaw(FlawKind::DatabaseSuspect);
    if is_one_database { effect.clone().about(&origin.item) } else { effect.clone() }
}

impl Cause<'_> {
    /// Returns whether a defect names the cause itself. A failed disk is not named: its defect names the services.
    fn is_named_by_own_defect(&self) -> bool {
        match (self.symptom, self.part) {
            (Symptom::Defect(Defect::Offline(_, named)), Part::Resource(resource)) => {
                named.contains(&resource)
            }
            (Symptom::Finding(finding), _) => finding.flaw == Some(FlawKind::DatabaseSuspect),
            (symptom, _) => matches!(symptom, Symptom::Defect(_)),
        }
    }

    fn absorb(&mut self, other: &Cause<'_>) {
        self.is_broken_now |= other.is_broken_now;
        for key in &other.keys {
            if !self.keys.contains(key) {
                self.keys.push(key.clone());
            }
        }
    }
}
