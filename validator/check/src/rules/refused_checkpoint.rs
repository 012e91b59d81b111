//! CLU019: a checkpoint key must be relative to HKEY_LOCAL_MACHINE and added only once.

use std::collections::BTreeMap;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "CLU019",
    name: "refused-checkpoint",
    severity: Severity::Error,
    subject: Resource,
    summary: "a checkpoint key must be relative to HKEY_LOCAL_MACHINE and added only once",
    grade: Grade::Documented,
    sources: &["wsfc:W-CHK-01"],
    page: include_str!("refused_checkpoint.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/refused-checkpoint.toml"),
    checks: &[Check::Estate(check_checkpoint_keys)],
    effect: None,
};

fn check_checkpoint_keys(survey: &Survey, findings: &mut Findings<'_>) {
    let mut first_positions = BTreeMap::new();
    for (position, checkpoint) in survey.checkpoints.iter().enumerate() {
        let Some(resource) = checkpoint.resource else { continue };
        let name = &survey.resources[resource].name.value;
        let key = &checkpoint.key;
        // SSIS011 reports keys that are meant to locate the SSIS configuration file.
        let is_ssis = keys::looks_like_ssis_key(&key.value) && survey.is_ssis(resource);
        if let Some(why) = keys::checkpoint_rejection_reason(&key.value).filter(|_| !is_ssis) {
            let message = format!("the checkpoint key `{}` of `{name}` {why}", key.value);
            let relative_key = keys::relative(&key.value);
            let help = match relative_key.is_empty() {
                true => "name a key below HKEY_LOCAL_MACHINE".to_owned(),
                false => format!("change the checkpoint key to `{relative_key}`"),
            };
            findings
                .report(name, key.place, message)
                .about(&key.value)
                .help(help)
                .suggest(checkpoint.edit_to_change_key(&relative_key));
        }
        let first = *first_positions.entry((resource, keys::normalize_key(&key.value))).or_insert(position);
        if first != position {
            let earlier = &survey.checkpoints[first].key;
            let message = format!(
                "`{name}` has two checkpoints for `{}`, which Windows rejects (error 183)",
                key.value
            );
            findings
                .report(name, key.place, message)
                .about(&keys::normalize_key(&key.value))
                .help("remove one of the two checkpoints")
                .add_related(earlier.place, "the first one");
        }
    }
}
