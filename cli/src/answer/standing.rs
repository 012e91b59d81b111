//! What is wrong before anything fails. No answer may hide it, although no question asks for it.

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::ssis::Effective;
use callboard_sim::world::World;
use callboard_validator::finding::{Report, Severity};

use super::wording::{configuration, node, resource};
use crate::output::answer::AnswerV1;
use crate::text::phrases::{agree, argument, list};
use crate::text::plural;

/// Adds the errors of an estate, and what doesn't work in it as it stands.
pub(crate) fn add_problems_of_estate(answer: &mut AnswerV1, path: &str, estate: &Estate, report: &Report) {
    add_problems(answer, estate, &World::new(&Scenario::of_nothing(estate.clone())), &|_| true);
    if let errors @ 1.. = report.count(Severity::Error) {
        answer.to_do.push(format!(
            "The estate also has {}: callboard validate {}",
            plural(errors, "error"),
            argument(path)
        ));
    }
}

/// Adds what doesn't work in a state, of the resources that nothing else is said about.
pub(super) fn add_problems(
    answer: &mut AnswerV1,
    estate: &Estate,
    world: &World,
    is_untold: &dyn Fn(ResourceId) -> bool,
) {
    for (service, effective) in
        impact::wrong_configurations(estate, world).into_iter().filter(|(service, _)| is_untold(*service))
    {
        match unknown_configuration(estate, service, world.owner_of(estate, service), effective) {
            Some(unknown) => answer.unknown.push(unknown),
            None => answer.sentences.push(format!(
                "{} already runs with the wrong configuration: {}.",
                resource(estate, service),
                configuration(effective.name())
            )),
        }
    }
    let services = estate.groups.ids().flat_map(|role| impact::services(estate, role));
    let offline: Vec<String> = services
        .filter(|one| !world.serving(estate, *one) && is_untold(*one))
        .map(|one| resource(estate, one))
        .collect();
    if !offline.is_empty() {
        let verb = agree(offline.len(), "is", "are");
        answer.sentences.push(format!("{} {verb} offline from the start.", list(offline, "and")));
    }
}

/// A service that finds no registry value on a node without an export may well be right.
pub(super) fn unknown_configuration(
    estate: &Estate,
    service: ResourceId,
    on: NodeId,
    effective: Effective,
) -> Option<String> {
    (effective == Effective::DefaultFile && !estate.cluster.nodes[on].registry_known).then(|| {
        format!(
            "which configuration {} reads on {}; add that node's registry export as `registry`",
            resource(estate, service),
            node(estate, on)
        )
    })
}
