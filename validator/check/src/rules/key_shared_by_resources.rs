//! CLU025: a registry key should be in the checkpoint of only one resource.

use std::collections::BTreeMap;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "CLU025",
    name: "key-shared-by-resources",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a registry key should be in the checkpoint of only one resource",
    grade: Grade::Documented,
    sources: &["wsfc:W-CHK-10"],
    page: include_str!("key_shared_by_resources.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/key-shared-by-resources.toml"),
    checks: &[Check::Estate(check_shared_checkpoint_keys)],
    effect: None,
};

fn check_shared_checkpoint_keys(survey: &Survey, findings: &mut Findings<'_>) {
    // The first checkpoints of two different resources are enough to find a conflict for any later one.
    let mut earlier_by_key = BTreeMap::<String, Vec<usize>>::new();
    for (position, second) in survey.checkpoints.iter().enumerate() {
        let earlier = earlier_by_key.entry(keys::normalize_key(&second.key.value)).or_default();
        let first =
            earlier.iter().map(|at| &survey.checkpoints[*at]).find(|first| first.resource != second.resource);
        if earlier.is_empty() || earlier.len() == 1 && first.is_some() {
            earlier.push(position);
        }
        let Some((first, (a, b))) =
            first.and_then(|first| Some((first, (first.resource?, second.resource?))))
        else {
            continue;
        };
        // SSIS023 reports two SSIS resources that conflict.
        if survey.is_ssis(a) && survey.is_ssis(b) {
            continue;
        }
        let (a, b) = (&survey.resources[a].name.value, &survey.resources[b].name.value);
        let message = format!(
            "`{a}` and `{b}` both have a checkpoint for `{}`, and can overwrite each other's values",
            second.key.value
        );
        findings
            .report(b, second.key.place, message)
            .help("remove the checkpoint from one of the two resources")
            .add_related(first.key.place, "the other one");
    }
}
