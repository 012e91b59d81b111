//! Gathers all that is wrong with a cluster at one time: its problems, and the warnings of the rules and the grid.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::server_object::Cost;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use super::{CauseSnapshot, CauseStatus, Evidence, PlacedObjection, Stage, Weight, repeats_failed_provider};
use crate::checkup::Checkup;

/// The faults of a cluster, with what shows each of them.
pub struct Observation {
    pub checkup: Checkup,
    pub faults: CauseSnapshot,
    pub(super) signs: Vec<Sign>,
}

/// Something that shows causes, whether or not they are problems.
pub(super) struct Sign {
    pub(super) ids: Vec<CauseId>,
    pub(super) weight: Weight,
    pub(super) source: Source,
}

pub(super) enum Source {
    Objection(PlacedObjection),
    Gap(ReplicaId, Gap),
    /// The position of a finding in the examination.
    Finding(usize),
}

/// Some faults of an observation, by what shows them. One fault can be in several lists.
#[derive(Default)]
pub struct Selection {
    /// The problems, each with whether it is one at the other time too.
    pub problems: BTreeMap<CauseId, bool>,
    /// The worst first.
    pub objections: Vec<PlacedObjection>,
    /// The needed objects that each replica lacks.
    pub gaps: BTreeMap<ReplicaId, Vec<Gap>>,
    /// Errors, and warnings of harm that no simulation shows.
    pub findings: Vec<Finding>,
}

impl Observation {
    /// Examines an estate for a comparison with `other`. If either is too large to be examined unasked, no failure is tried.
    pub fn new(estate: &Estate, findings: &[Finding], other: &Estate, stop: &AtomicBool) -> Observation {
        let examined =
            Checkup::is_affordable(other).then(|| Checkup::unasked(estate, findings, || None, stop));
        let checkup = examined.flatten().unwrap_or_else(|| Checkup::without_failures(estate, findings));
        let causes = checkup.causes();
        let shown = causes.all.iter().map(|cause| {
            (
                cause.id.clone(),
                CauseStatus {
                    stage: cause.stage(estate),
                    ..CauseStatus::new(Weight::of_problem(cause.is_broken_now))
                },
            )
        });
        let faults = CauseSnapshot {
            shown: shown.collect(),
            masked: causes.masked,
            evidence: Evidence::of(&checkup.exam),
            ..CauseSnapshot::default()
        };
        let mut observation = Observation { checkup, faults, signs: Vec::new() };
        observation.add_findings(findings);
        observation.add_gaps(estate);
        observation
    }

    pub fn estate(&self) -> &Estate {
        &self.checkup.exam.estate
    }

    /// Selects some causes, each given with its weight at the other time. A sign that is no heavier is left out.
    pub fn select(&self, causes: &BTreeMap<&CauseId, Option<Weight>>) -> Selection {
        let is_problem =
            |id: &CauseId| self.faults.shown.get(id).is_some_and(|fault| fault.weight >= Weight::Problem);
        let problems = causes
            .iter()
            .filter(|(id, _)| is_problem(id))
            .map(|(id, other)| ((*id).clone(), *other >= Some(Weight::Problem)));
        let mut selection = Selection { problems: problems.collect(), ..Selection::default() };
        for sign in &self.signs {
            // A mode that has become a problem is no longer a mere choice.
            let shows = |id: &CauseId| {
                causes.get(id).is_some_and(|other| *other < Some(sign.weight))
                    && (sign.weight > Weight::Remark || !is_problem(id))
            };
            if !sign.ids.iter().any(shows) {
                continue;
            }
            match &sign.source {
                Source::Objection(placed) => {
                    let mut placed = placed.clone();
                    if let Objection::JobsDisabled(jobs) = &mut placed.objection {
                        jobs.retain(|job| shows(&CauseId::from_gap(job)));
                    }
                    selection.objections.push(placed);
                }
                Source::Gap(replica, gap) => selection.gaps.entry(*replica).or_default().push(gap.clone()),
                Source::Finding(at) => selection.findings.push(self.checkup.exam.findings[*at].clone()),
            }
        }
        selection.objections.sort_by_key(|one| std::cmp::Reverse(one.weight()));
        selection
    }

    /// Gives a cause at least this weight.
    pub(super) fn raise(&mut self, id: &CauseId, weight: Weight) -> &mut CauseStatus {
        let fault = self.faults.shown.entry(id.clone()).or_insert(CauseStatus::new(weight));
        fault.weight = fault.weight.max(weight);
        fault
    }

    fn add_findings(&mut self, findings: &[Finding]) {
        for (at, finding) in findings.iter().enumerate() {
            // A warning that somebody has accepted is not repaired by that.
            if finding.severity == Severity::Info && finding.acknowledged.is_none() {
                continue;
            }
            let is_harmful =
                finding.severity == Severity::Error || finding.implies(Implication::UnsimulatedFailure);
            let weight = if is_harmful { Weight::Warning } else { Weight::Minor };
            let ids = finding.causes().into_owned();
            for id in &ids {
                self.raise(id, weight);
            }
            if is_harmful
                && finding.acknowledged.is_none()
                && !repeats_failed_provider(self.estate(), finding)
            {
                self.signs.push(Sign { ids, weight, source: Source::Finding(at) });
            }
        }
    }

    fn add_gaps(&mut self, estate: &Estate) {
        for replica in estate.replicas.ids() {
            for gap in Gap::find(estate, replica, Cost::NotWorking) {
                self.add_gap(replica, gap, Weight::Warning);
            }
        }
    }

    pub(crate) fn add_gap(&mut self, replica: ReplicaId, gap: Gap, weight: Weight) {
        let id = CauseId::from_gap(&gap);
        let fault = self.raise(&id, weight);
        fault.stage = Some(Stage::of_gap(&gap));
        fault.source.clone_from(&gap.source);
        self.signs.push(Sign { ids: vec![id], weight, source: Source::Gap(replica, gap) });
    }
}

impl Selection {
    /// Returns whether it holds something that makes a cluster worse.
    pub fn has_harm(&self) -> bool {
        !self.problems.is_empty()
            || !self.gaps.is_empty()
            || !self.findings.is_empty()
            || self.gravest_objection() == Weight::Warning
    }

    pub(crate) fn gravest_objection(&self) -> Weight {
        self.objections.first().map_or(Weight::Minor, PlacedObjection::weight)
    }
}
