//! CLU058: each replica should have the logins, jobs and other objects that its group needs.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::server_object::Cost;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU058",
    name: "needed-object-differs",
    severity: Severity::Warning,
    subject: ServerObject,
    summary: "each replica should have the logins, jobs and other objects that its group needs",
    grade: Grade::Documented,
    sources: &["ag:AG-130"],
    page: include_str!("needed_object_differs.md"),
    harm: HarmDemonstration::None("the group comes Online, so only `what-if` and `report` show the harm"),
    checks: &[Check::Estate(check_needed_objects)],
    effect: None,
    implies: [LeftBehind, NeededObjectDiffers],
};

fn check_needed_objects(survey: &Survey, findings: &mut Findings<'_>) {
    // An export has no keys to edit.
    let dismissal =
        if survey.is_collected() { "accept it (-v prints the entry)" } else { "set `needed = false`" };

    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let name = &survey.resources[group].name.value;
        for object in survey.server_objects_of(group) {
            let kind = object.kind.info();
            let states: Vec<String> = (object.differences_costing(Cost::NotWorking))
                .map(|(on, difference)| {
                    format!(
                        "{} on `{}`",
                        difference.predicate(object.kind),
                        survey.replica_at(group, on).name.value
                    )
                })
                .collect();
            if states.is_empty() {
                continue;
            }
            let message = format!(
                "{} `{}` {}: while `{name}` is there, {}",
                kind.noun,
                object.name.value,
                states.join(" and "),
                kind.harm
            );

            let finding = findings
                .report(&object.name.value, object.name.place, message)
                .help(format!("make it the same on all replicas; if `{name}` does not need it, {dismissal}"));
            for ((on, _), state) in object.differences_costing(Cost::NotWorking).zip(states) {
                let cause = CauseId::new(CauseKind::Gap(object.kind))
                    .on(&survey.replica_at(group, on).name.value)
                    .about(&object.name.value);
                let message = format!("{} `{}` {state}", kind.noun, object.name.value);
                finding.caused_by([cause.clone()]).add_part(cause, message);
            }
        }
    }
}
