//! Reports the problems that a cluster has before any fault. Every answer includes them, although the user
//! did not ask.

use callboard_sim::impact::fix::is_primary;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::ssis;
use callboard_sim::verdict::diagnosis::{Defect, IncompleteReplica, find_defects};
use callboard_sim::verdict::{UnknownSetting, list_unknown_settings};
use callboard_sim::world::World;
use callboard_text::phrases::{display_host, to_sentence};
use callboard_text::side_effects::describe_effect_and_gaps;
use callboard_validator::finding::Report;

use super::naming::Naming;
use super::{MAX_LISTED, defects, outages};
use crate::answer::phrases::wording::{format_resource, format_role};
use crate::answer::phrases::{unknown, validation};
use crate::answer::{Answer, Prominence, Statement, Subject};
use crate::json::parts::LabelV1;

const NO_QUORUM_MESSAGE: &str = "the cluster is down before anything fails: its running nodes have no quorum";

/// Selects the defects that clients notice: the outages, and the services with a wrong configuration.
fn noticed_by_clients<'a>(estate: &'a Estate, all: &'a [Defect]) -> impl Iterator<Item = &'a Defect> {
    all.iter().filter(|one| one.is_noticed_by_clients(estate))
}

/// Warns of the defects that clients notice before anything fails.
pub(crate) fn warn_of_defects(answer: &mut Answer, estate: &Estate, all: &[Defect]) {
    let warn = |clause| Statement::new(LabelV1::Warning, format!("already broken: {clause}"));
    let mut warnings = Vec::new();
    let mut unexplained = Vec::new();
    for defect in noticed_by_clients(estate, all) {
        match refer_to_cause(answer, estate, defect) {
            Some(brief) => {
                warnings.push(warn(defects::summarize(&Naming::own(estate), defect)).briefly(brief));
            }
            None => unexplained.push(defect),
        }
    }

    warnings.splice(..0, outages::describe_defects(estate, &unexplained).into_iter().map(warn));
    answer.add_first(MAX_LISTED, warnings.into_iter().map(|warning| vec![warning]).collect());
}

/// Returns the short warning about a wrong configuration whose cause the answer already states.
fn refer_to_cause(answer: &Answer, estate: &Estate, defect: &Defect) -> Option<String> {
    let Defect::WrongConfiguration(service, _) = *defect else { return None };
    let name = format_resource(estate, service);
    let is_explained = answer.is_about(&Subject::Configuration(estate.resources[service].name.clone()));
    is_explained
        .then(|| format!("already broken: {name} runs with the wrong configuration, from the cause above"))
}

/// Returns the words that end line 1 of an answer about all roles; empty if none of them has an outage.
pub(crate) fn outages_for_headline(estate: &Estate) -> String {
    let all = find_defects(estate);
    outages::for_headline(estate, &Vec::from_iter(all.iter().filter(|one| one.is_outage(estate))))
}

/// Returns a sentence for each defect that clients notice.
pub(crate) fn describe_existing_problems(estate: &Estate) -> Vec<String> {
    let describe = |defect| to_sentence(&defects::summarize(&Naming::own(estate), defect));
    noticed_by_clients(estate, &find_defects(estate)).map(describe).collect()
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
    let mut all = find_defects(estate);
    if all.contains(&Defect::NoQuorum) {
        answer.add(Statement::new(LabelV1::Problem, NO_QUORUM_MESSAGE).weighing(Prominence::Alarm));
    }
    all.retain(|one| *one != Defect::NoQuorum);
    warn_of_defects(answer, estate, &all);

    let world = World::new(&Scenario::without_script(estate.clone()));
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
    answer.finish().json.sentences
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
