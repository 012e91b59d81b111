//! Pairs each result of a scenario with the expectation that it judges.

use std::iter::{repeat, repeat_n};

use callboard_sim::judge::Judgement;
use callboard_sim::model::expectation::{
    ImpactCheck, PromisesExpectation, StateExpectation, TimedExpectation,
};
use callboard_validator::finding::Finding;

use super::{LostListener, Outcome, SimulationResult};

/// An expectation that a scenario states or implies.
#[derive(Clone, Copy)]
pub(crate) enum Expected<'a> {
    /// The absence of this finding, which the scenario does not mention.
    Absence(&'a Finding),
    Impact(&'a ImpactCheck),
    Final(&'a StateExpectation),
    By(&'a TimedExpectation),
    Never(&'a StateExpectation),
    DataLoss,
    Promise,
    /// Every step is carried out.
    Steps,
    /// The roles start on these nodes.
    Placement(&'a str),
    Listener(&'a LostListener),
    /// One that answers quote as it is written.
    Other,
}

impl<'a> Expected<'a> {
    pub(crate) fn unexpected_finding(self) -> Option<&'a Finding> {
        if let Expected::Absence(finding) = self { Some(finding) } else { None }
    }
}

impl Outcome {
    /// Returns [`Outcome::judgements`], each after its expectation.
    pub(crate) fn results(&self) -> Vec<(Expected<'_>, Judgement)> {
        let of_findings = self.context.unexpected.iter().map(|at| {
            at.and_then(|at| self.report.findings.get(at)).map_or(Expected::Other, Expected::Absence)
        });
        let SimulationResult::Played(simulated) = &self.course else {
            return of_findings.chain(repeat(Expected::Other)).zip(self.judgements()).collect();
        };

        // This is the order in which a run judges them.
        let expect = &simulated.rehearsal.scenario.expect;
        let quoted_count = expect.clients.len()
            + expect.outages.len()
            + expect.events.len()
            + expect.votes.iter().len()
            + expect.replicas.len();
        let stated = of_findings
            .chain(expect.impact.iter().map(|one| Expected::Impact(&one.check)))
            .chain(expect.last.iter().map(Expected::Final))
            .chain(expect.by.iter().map(Expected::By))
            .chain(expect.never.iter().map(Expected::Never))
            .chain(repeat_n(Expected::Other, quoted_count))
            .chain(expect.data_loss.iter().map(|_| Expected::DataLoss))
            .chain(repeat(if expect.promises == Some(PromisesExpectation::Kept) {
                Expected::Promise
            } else {
                Expected::Other
            }));
        stated.zip(simulated.run.judgements.iter().cloned()).chain(self.implied_results()).collect()
    }
}
