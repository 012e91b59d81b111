//! CLU060: the instances of a group should have the same logins, jobs and other objects.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::server_object::{Difference, ServerObjectKind};

use crate::finding::{ACCEPTED_FILE_NAME, Finding, Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::server_objects::ServerObjectFacts;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU060",
    name: "other-objects-differ",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the instances of a group should have the same logins, jobs and other objects",
    grade: Grade::Documented,
    sources: &["ag:AG-130"],
    page: include_str!("other_objects_differ.md"),
    harm: HarmDemonstration::None("nothing shows that the group uses these objects"),
    checks: &[Check::Estate(check_other_objects)],
    effect: None,
    implies: [MinorLeftBehind],
};

/// The most objects that the message names for each kind of difference. The estate has all.
const MAX_NAMED: usize = 7;
/// The most objects that a short answer names.
const MAX_NAMED_BRIEFLY: usize = 3;

const DIFFERENCES: [(Difference, &str); 3] = [
    (Difference::Differs, "different"),
    (Difference::Missing, "missing"),
    (Difference::Disabled, "disabled"),
];

fn check_other_objects(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let others =
            survey.server_objects_of(group).filter(|one| !one.is_needed && !one.differences.is_empty());
        let replicas = survey.replicas_of(group).count();
        let (orphaned, mut others): (Vec<_>, Vec<_>) =
            others.partition(|one| one.kind.is_orphaned(&one.differences, replicas));
        let name = &survey.resources[group].name.value;
        for user in orphaned.iter().map(|login| &login.name) {
            let message = format!(
                "user `{}` in a database of `{name}` is orphaned: the login of that name has its SID on no replica",
                user.value
            );
            findings.report(name, user.place, message).about(&user.value).help("if that login should have access, map the user to it with ALTER USER ... WITH LOGIN on the primary");
        }
        // No evidence is possible for the kinds that are few, so they are the likeliest to matter.
        // A login that is used has left evidence, so those without come last.
        others.sort_by_key(|one| (one.kind.info().can_be_disabled, one.kind == ServerObjectKind::Login));
        let Some(first) = others.first() else { continue };
        let mut lists = Vec::new();
        for (difference, label) in DIFFERENCES {
            let mut objects = others.iter().filter(|one| one.differences[0].1 == difference);
            let places: BTreeSet<_> = objects.clone().map(|one| one.differences[0].0).collect();
            let replicas: Vec<_> = places
                .into_iter()
                .map(|on| format!("`{}`", survey.replica_at(group, on).name.value))
                .collect();
            let named = objects.by_ref().take(MAX_NAMED);
            let mut names: Vec<String> =
                named.map(|one| format!("{} `{}`", one.kind.info().noun, one.name.value)).collect();
            if let more @ 1.. = objects.count() {
                names.push(format!("and {more} more"));
            }
            if !names.is_empty() {
                lists.push(format!("{} ({label} on {})", names.join(", "), replicas.join(" or ")));
            }
        }
        let message = format!("the replicas of `{name}` have different server objects: {}", lists.join("; "));
        let is_undecided = others.iter().any(|object| object.is_need_unknown) && !survey.is_collected();
        let action = if is_undecided { "set `needed = true` for" } else { "copy" };
        let help =
            format!("{action} the ones that the group uses, and accept the others in {ACCEPTED_FILE_NAME}");
        let finding = findings.report(name, first.name.place, message).help(help);
        others.iter().for_each(|object| add_parts(survey, object, finding));
        finding.brief = Some(if others.len() > MAX_NAMED_BRIEFLY {
            count_objects(survey, &others, is_undecided)
        } else {
            name_objects(survey, &others, is_undecided)
        });
    }
}

/// Words the differences of one group without the names of the objects.
fn count_objects(survey: &Survey, objects: &[&ServerObjectFacts], is_undecided: bool) -> String {
    let group = objects[0].availability_group;
    let name = &survey.resources[group].name.value;
    let kinds = BTreeSet::from_iter(objects.iter().map(|object| object.kind.info().noun));
    let kinds = match Vec::from_iter(kinds)[..] {
        [only] => format!("{only}s"),
        [first, second] => format!("{first}s and {second}s"),
        [first, second, third] => format!("{first}s, {second}s and {third}s"),
        _ => "server objects".to_owned(),
    };

    let holders = BTreeSet::from_iter(objects.iter().flat_map(|object| list_holders(survey, object)));
    let state = match Vec::from_iter(holders)[..] {
        [only] => format!("exist only on `{}`", survey.replica_at(group, only).name.value),
        _ => "differ between the replicas".to_owned(),
    };

    format!(
        "{} {kinds} {state}; `{name}` {} them, and -v lists them",
        objects.len(),
        describe_usage(is_undecided)
    )
}

/// Words the differences of one group, each object with its own replicas.
fn name_objects(survey: &Survey, objects: &[&ServerObjectFacts], is_undecided: bool) -> String {
    let group = objects[0].availability_group;
    let describe = |object: &&ServerObjectFacts| {
        let on = |(position, difference): &(usize, Difference)| {
            format!(
                "{} on `{}`",
                difference.predicate(object.kind),
                survey.replica_at(group, *position).name.value
            )
        };
        let states = Vec::from_iter(object.differences.iter().map(on));
        format!("{} `{}` {}", object.kind.info().noun, object.name.value, states.join(" and "))
    };

    let differences = Vec::from_iter(objects.iter().map(describe)).join(", and ");
    let them = if objects.len() == 1 { "it" } else { "them" };
    format!("{differences}; `{}` {} {them}", survey.resources[group].name.value, describe_usage(is_undecided))
}

fn describe_usage(is_undecided: bool) -> &'static str {
    if is_undecided { "may use" } else { "does not appear to use" }
}

/// Lists the positions of the replicas that have an object, in any state.
fn list_holders(survey: &Survey, object: &ServerObjectFacts) -> impl Iterator<Item = usize> {
    let positions = 0..survey.replicas_of(object.availability_group).count();
    positions.filter(|position| !object.differences.contains(&(*position, Difference::Missing)))
}

/// States a cause for each replica on which an object differs.
///
/// The cause is not that of CLU058, so an accepted login is reported again once the group needs it. It names no
/// group, because all groups of an instance share the object.
fn add_parts(survey: &Survey, object: &ServerObjectFacts, finding: &mut Finding) {
    let kind = object.kind.info();
    let name = &object.name.value;
    for (position, difference) in &object.differences {
        let server = &survey.replica_at(object.availability_group, *position).name.value;
        let cause =
            CauseId::new(CauseKind::Rule(RULE.code)).on(server).about(&format!("{} {name}", kind.name));
        let message = format!("{} `{name}` {} on `{server}`", kind.noun, difference.predicate(object.kind));
        finding.add_part(cause, message);
    }
}
