//! Decides what a scenario still expects where its roles run now: that they work at the end, with their data.

use std::collections::BTreeSet;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::{
    ConfigurationPattern, DataLossExpectation, Expectations, ImpactCheck, ImpactExpectation,
    StateExpectation, StatePattern, Subject, Workload,
};
use callboard_sim::model::ids::ResourceId;
use callboard_validator::check::LoadedScenario;
use callboard_validator::check::failed_steps::is_needless;

use super::subjects::tested_roles;
use crate::scenarios::outcome::SimulatedScenario;

/// Replaces the expectations. Times, nodes and bad news hold only for the placement of the `first` run.
pub(super) fn relax(loaded: &mut LoadedScenario, first: &SimulatedScenario, seed: Option<u64>) {
    let estate = &loaded.scenario.estate;
    let written = &loaded.scenario.expect;
    let survivors = surviving_services(loaded, first);
    let mut relaxed = Expectations::default();
    for expected in &written.impact {
        match &expected.check {
            ImpactCheck::Downtime { of, .. } => relaxed.impact.push(works(estate, *of)),
            ImpactCheck::Access(access) if access.verdict == RequestVerdict::Allowed.name() => {
                relaxed.impact.push(expected.clone());
            }
            // `what-if` says no to a move to the owner node, so the parts of its verdict are checked instead.
            ImpactCheck::Verdict { is_yes: true } if has_needless_step(loaded, seed) => {
                relaxed.impact.extend(survivors.iter().map(|one| works(estate, Workload::Resource(*one))));
                relaxed.data_loss = (!estate.replicas.is_empty()).then(no_data_loss);
            }
            ImpactCheck::Verdict { is_yes: true } => relaxed.impact.push(expected.clone()),
            ImpactCheck::Access(_) | ImpactCheck::Verdict { is_yes: false } => {}
        }
    }
    if written.data_loss.as_ref().is_some_and(|one| one.loss_category == DataLoss::None.name()) {
        relaxed.data_loss = Some(no_data_loss());
    }
    let covered = BTreeSet::from_iter(relaxed.impact.iter().filter_map(|one| match one.check {
        ImpactCheck::Downtime { of, .. } => Some(of.role(estate)),
        ImpactCheck::Access(_) | ImpactCheck::Verdict { .. } => None,
    }));
    let others = survivors.into_iter().filter(|one| !covered.contains(&estate.resources[*one].group));
    relaxed.last = others.map(|one| ends_online(estate, written, one)).collect();
    loaded.scenario.expect = relaxed;
    loaded.places.clear();
    loaded.allows_needless_steps = true;
}

fn has_needless_step(loaded: &LoadedScenario, seed: Option<u64>) -> bool {
    loaded.assess(seed).is_some_and(|assessed| assessed.failed_commands().any(is_needless))
}

/// Returns the services of the tested roles that work at the end of the first run, which has other ids.
fn surviving_services(loaded: &LoadedScenario, first: &SimulatedScenario) -> Vec<ResourceId> {
    let end = &first.run.last;
    let moved = first.rehearsal.scenario.estate_version(end.estate);
    let serving = moved.resources.pairs().filter(|(id, _)| end.serving(moved, *id));
    let mut names = BTreeSet::from_iter(serving.map(|(_, one)| &one.name));
    for (service, _) in impact::wrong_configurations(moved, end) {
        names.remove(&moved.resources[service].name);
    }
    let estate = &loaded.scenario.estate;
    let services = tested_roles(&loaded.scenario).into_iter().flat_map(|role| impact::services(estate, role));
    services.filter(|one| names.contains(&estate.resources[*one].name)).collect()
}

fn works(estate: &Estate, of: Workload) -> ImpactExpectation {
    ImpactExpectation {
        check: ImpactCheck::Downtime { of, at_most: None },
        text: format!("works: {}", of.name(estate)),
    }
}

/// A configuration that was not read is not the intended one, so it is checked only where the file checks it.
fn ends_online(estate: &Estate, written: &Expectations, service: ResourceId) -> StateExpectation {
    let subject = Subject::Resource(service);
    let mut states = written.last.iter().chain(written.by.iter().map(|one| &one.what));
    let is_checked =
        states.any(|one| one.subject == subject && one.pattern.configuration != ConfigurationPattern::Any);
    let configuration = if is_checked { ConfigurationPattern::AsIntended } else { ConfigurationPattern::Any };
    StateExpectation {
        subject,
        pattern: StatePattern { state: "Online".to_owned(), node: None, configuration, status: None },
        written_state: "Online".to_owned(),
        text: format!("final: {} is Online", subject.name(estate)),
    }
}

fn no_data_loss() -> DataLossExpectation {
    let loss_category = DataLoss::None.name();
    DataLossExpectation { loss_category, estimated_loss: None, text: format!("data-loss: {loss_category}") }
}
