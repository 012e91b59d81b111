//! Findings and phrases that several rules share.

use std::collections::BTreeMap;

use callboard_sim::model::flaw::FlawKind;

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Severity};
use crate::source::Place;
use crate::survey::flaws::FlawFacts;
use crate::survey::identifiers::{ComputerNameOwner, DuplicateIdentifier};
use crate::survey::{ResourceType, Survey};
use crate::syntax::nearest::join_names;

/// The help text for an availability group, for which the usual advice to change the owners does not work.
pub(super) const AVAILABILITY_GROUP_OWNERS_HELP: &str = "SQL Server sets the owners of an availability group at each failover: change the modes of its replicas instead, and state those in the estate (`callboard import --query`)";

/// Formats names in backticks as a list for a message. A very long list is cut.
pub(super) fn quoted_list<'a>(names: impl Iterator<Item = &'a String>) -> String {
    let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
    match &names[..] {
        [first, second] => format!("{first} and {second}"),
        _ => join_names(names.iter().map(String::as_str)),
    }
}

/// Reports a RestartAction below the one that a resource needs.
pub(super) fn report_restart_action(
    survey: &Survey,
    resource: usize,
    needed: u8,
    findings: &mut Findings<'_>,
) {
    let Some(action) = survey.restart_action(resource).filter(|action| action.value < u32::from(needed))
    else {
        return;
    };
    let name = &survey.resources[resource].name.value;
    let message = if action.value == 0 {
        format!("the cluster never restarts `{name}` after a failure, because its RestartAction is 0")
    } else {
        format!("a failure of `{name}` never makes its role fail over, because its RestartAction is 1")
    };
    findings
        .report(name, action.place, message)
        .about("RestartAction")
        .help(format!("set the RestartAction of `{name}` to {needed}"))
        .suggest(Edit::number(EstateTable::Listed("resource", resource), "restart-action", needed.into()));
}

/// Reports an address or a DNS name that is used twice.
pub(super) fn report_duplicate_identifier(
    survey: &Survey,
    clash: &DuplicateIdentifier,
    help: &str,
    findings: &mut Findings<'_>,
) {
    let DuplicateIdentifier { kind, value, existing_name_owner: reserved_by, .. } = clash;
    let name = |resource: usize| &survey.resources[resource].name.value;
    let all: Vec<(usize, Place)> =
        clash.resources.iter().copied().zip(clash.source_locations.iter().copied()).collect();
    let names = quoted_list(clash.resources.iter().map(|resource| name(*resource)));
    let Some(&(last, place)) = all.last() else { return };
    let (message, severity) = match reserved_by {
        Some(computer) => {
            let computer = match computer {
                ComputerNameOwner::Node(node) => format!("node `{}`", survey.nodes[*node].name.value),
                ComputerNameOwner::Cluster => "the cluster".to_owned(),
            };
            let is_needed = |one: &usize| survey.is_required_by_role(*one, |lost| lost == *one);
            (
                format!("{names} cannot come online, because {computer} has the {kind} `{value}`"),
                if clash.resources.iter().any(is_needed) { Severity::Error } else { Severity::Warning },
            )
        }
        None => (
            format!("the {kind} `{value}` is used by {names}, and only one of them can be online"),
            duplicate_identifier_severity(survey, &clash.resources),
        ),
    };
    let finding = findings.report(name(last), place, message).severity(severity).help(help);
    for (_, place) in &all[..all.len() - 1] {
        finding.add_related(*place, "also used here");
    }
}

/// Returns the severity of an address or name that several resources share, by how many of them must be
/// online. An offline spare or an unused alternative is common, and so is less severe.
fn duplicate_identifier_severity(survey: &Survey, resources: &[usize]) -> Severity {
    let wanted = resources.iter().copied().filter(|one| survey.should_be_online(*one) != Some(false));
    let is_core = |one: usize| survey.resources[one].group.is_some_and(|role| survey.groups[role].is_core());
    let is_certain = |one: &usize| {
        survey.is_required_by_role(*one, |lost| lost == *one)
            || is_core(*one) && survey.should_be_online(*one) == Some(true)
    };
    match (wanted.clone().nth(1), wanted.filter(is_certain).nth(1)) {
        (None, _) => Severity::Info,
        (Some(_), None) => Severity::Warning,
        (Some(_), Some(_)) => Severity::Error,
    }
}

/// Reports the flaws that `selects` accepts, once for all nodes that share one. `harm` is the predicate that
/// follows the name of the resource.
pub(super) fn report_flaws(
    survey: &Survey,
    findings: &mut Findings<'_>,
    harm: &str,
    selects: impl Fn(FlawKind, ResourceType) -> bool,
) {
    let mut alike: BTreeMap<_, Vec<&FlawFacts>> = BTreeMap::new();
    for flaw in &survey.flaws().found {
        let resource = flaw.at.resource;
        if selects(flaw.kind, survey.resources[resource].kind)
            && survey.should_be_online(resource) != Some(false)
        {
            alike.entry((resource, flaw.kind, &flaw.subject.value)).or_default().push(flaw);
        }
    }
    for ((resource, kind, subject), flaws) in alike {
        let name = &survey.resources[resource].name.value;
        let nodes = quoted_list(flaws.iter().map(|flaw| &survey.nodes[flaw.at.node].name.value));
        let subject = format!("`{subject}`");
        let message = format!("`{name}` {harm}: {}", (kind.info().problem)(&subject, &nodes));
        let finding =
            findings.report(name, flaws[0].subject.place, message).help((kind.info().fix)(&subject, &nodes));
        for flaw in flaws {
            finding.add_flaw(kind, &survey.nodes[flaw.at.node].name.value, &flaw.subject.value);
        }
    }
}
