//! Reports the problems that a cluster has before any fault. Every answer includes them, although the user
//! did not ask.

use callboard_sim::impact;
use callboard_sim::impact::fix::is_primary;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::ssis;
use callboard_sim::verdict::diagnosis::IncompleteReplica;
use callboard_sim::verdict::{UnknownSetting, lacks_quorum, list_unknown_settings};
use callboard_sim::world::World;
use callboard_validator::finding::Report;

use super::wording::format_role;
use super::wording::{describe_wrong_configuration, format_resource, format_resources};
use super::{unknown, validation};
use crate::answer::{Answer, Prominence, Statement};
use crate::json::parts::LabelV1;
use crate::text::phrases::display_host;
use crate::text::phrases::{singular_or_plural, to_sentence};
use crate::text::side_effects::describe_effect_and_gaps;

const NO_QUORUM_MESSAGE: &str = "the cluster is down before anything fails: its running nodes have no quorum";

/// Returns a sentence for each problem that the cluster has before any fault: no quorum, or services that are
/// offline or wrongly configured.
pub(crate) fn describe_existing_problems(estate: &Estate, start: &World) -> Vec<String> {
    let no_quorum = lacks_quorum(estate).then(|| NO_QUORUM_MESSAGE.to_owned());
    no_quorum
        .into_iter()
        .chain(describe_service_problems(estate, start, &|_| true))
        .map(|clause| to_sentence(&clause))
        .collect()
}

/// Adds the estate's validation errors, its missing facts, and the services that do not work in its initial
/// state.
pub(crate) fn add_problems_of_estate(answer: &mut Answer, path: &str, estate: &Estate, report: &Report) {
    add_problems_and_missing_facts(answer, path, estate, report, &list_unknown_settings(estate));
}

/// Adds to an answer an estate's validation errors, the settings that it does not state (`unread`), and the
/// services that do not work even without a fault.
pub(crate) fn add_problems_and_missing_facts(
    answer: &mut Answer,
    path: &str,
    estate: &Estate,
    report: &Report,
    unread: &[UnknownSetting],
) {
    if lacks_quorum(estate) {
        answer.add(Statement::new(LabelV1::Problem, NO_QUORUM_MESSAGE).weighing(Prominence::Alarm));
    }
    let world = World::new(&Scenario::without_script(estate.clone()));
    answer.state(LabelV1::Warning, describe_service_problems(estate, &world, &|_| true));
    for service in estate.intended.iter().map(|intended| intended.resource) {
        answer.unknown.extend(
            ssis::missing_information_on_any_owner(estate, &world, service)
                .map(|gap| unknown::describe_unknown_configuration(estate, service, gap)),
        );
    }
    answer.state(LabelV1::Note, unknown::describe_reading(estate));
    unknown::add_scope(answer, estate);
    unknown::list_missing_facts(answer, estate, unread);
    validation::add_unsimulated_problem(answer, &report.findings);
    add_errors_of_estate(answer, path, estate, report);
}

/// Adds the first validation error of an estate to an answer, with the advice to run `validate`. The estate
/// need not have a cluster.
pub(crate) fn add_errors_of_estate(answer: &mut Answer, path: &str, estate: &Estate, report: &Report) {
    validation::add_first_error(answer, estate, &report.findings, &|_| true);
    validation::advise_validate(answer, path, &report.findings);
}

/// Describes the problems that the estate has even without a fault. The sentences omit file paths, because
/// `callboard merge` may print them on another computer.
pub(crate) fn existing_problems_without_paths(estate: &Estate, report: &Report) -> Vec<String> {
    const MAX_UNKNOWN_FACTS: usize = 3;
    let mut answer = Answer::default();
    add_problems_of_estate(&mut answer, "", estate, report);
    if !estate.replicas.is_empty() {
        answer.add(Statement::new(
            LabelV1::Note,
            "manual failovers are not simulated here: an availability group without an automatic failover \
             target waits for its primary",
        ));
    }
    let unknown = std::mem::take(&mut answer.unknown).into_iter().take(MAX_UNKNOWN_FACTS);
    answer.state(LabelV1::Unknown, unknown.map(|fact| fact.to_phrase()));
    answer.finish().sentences
}

/// Describes the services that are offline or wrongly configured in the cluster state `world`. Skips those
/// for which `is_unreported` is false.
pub(crate) fn describe_service_problems(
    estate: &Estate,
    world: &World,
    is_unreported: &dyn Fn(ResourceId) -> bool,
) -> Vec<String> {
    let mut clauses = Vec::new();
    for (service, effective) in
        impact::wrong_configurations(estate, world).into_iter().filter(|(service, _)| is_unreported(*service))
    {
        let (service, why) = (format_resource(estate, service), describe_wrong_configuration(effective));
        clauses.push(format!("{service} already runs with the wrong configuration: {why}"));
    }
    let services = estate.groups.ids().flat_map(|role| impact::services(estate, role));
    let unusable = services.filter(|one| !world.serving(estate, *one) && is_unreported(*one));
    let (blocked, offline): (Vec<_>, Vec<_>) = unusable.partition(|one| world.cannot_commit(estate, *one));
    if !blocked.is_empty() {
        let verb = singular_or_plural(blocked.len(), "is", "are");
        clauses
            .push(format!("{} {verb} Online, but already cannot commit", format_resources(estate, &blocked)));
    }
    if !offline.is_empty() {
        let verb = singular_or_plural(offline.len(), "is", "are");
        clauses.push(format!("{} {verb} already offline", format_resources(estate, &offline)));
    }
    clauses
}

/// Describes each role that is Online but not working, now or after an automatic failover. A sweep sees only states.
pub(crate) fn describe_incomplete_replicas(estate: &Estate) -> Vec<(GroupId, String)> {
    let is_reached = |one: &IncompleteReplica| {
        is_primary(estate, one.replica) || estate.replicas[one.replica].modes.is_automatic()
    };
    let describe = |one: IncompleteReplica| {
        let role = format_role(estate, one.role);
        let server = display_host(&estate.replicas[one.replica].server_name);
        let when = if is_primary(estate, one.replica) { "" } else { "after a failover, " };
        (one.role, format!("{when}{}", describe_effect_and_gaps(&role, &server, &one.gaps).join(": ")))
    };
    IncompleteReplica::find(estate).into_iter().filter(is_reached).map(describe).collect()
}
