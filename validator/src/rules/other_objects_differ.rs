//! CLU060: the instances of a group should have the same logins, jobs and other objects.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU060",
    name: "other-objects-differ",
    severity: Severity::Warning,
    summary: "the instances of a group should have the same logins, jobs and other objects",
    grade: Grade::Documented,
    sources: &["ag:AG-130"],
    page: include_str!("other_objects_differ.md"),
    harm: HarmDemonstration::None("nothing shows that the group uses these objects"),
    checks: &[Check::Estate(check_other_objects)],
};

/// The most objects that the message names. The estate has all.
const MAX_NAMED: usize = 12;

fn check_other_objects(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let others =
            survey.server_objects_of(group).filter(|one| !one.is_needed && !one.differences.is_empty());
        let mut others: Vec<_> = others.collect();
        // No evidence is possible for the kinds that are few, so they are the likeliest to matter.
        others.sort_by_key(|one| one.kind.info().can_be_disabled);
        let Some(first) = others.first() else { continue };
        let named = others.iter().take(MAX_NAMED);
        let mut names: Vec<String> =
            named.map(|one| format!("{} `{}`", one.kind.info().noun, one.name.value)).collect();
        if others.len() > MAX_NAMED {
            names.push(format!("and {} more", others.len() - MAX_NAMED));
        }
        let name = &survey.resources[group].name.value;
        let message =
            format!("the replicas of `{name}` differ in what it is not known to need: {}", names.join(", "));
        findings
            .report(name, first.name.place, message)
            .help("set `needed = true` for each that the group uses, and acknowledge CLU060 for the rest");
    }
}
