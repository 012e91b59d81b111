//! SSIS010: SSIS must have a registry checkpoint for the path of its configuration file.

use crate::finding::suggestion::{Edit, EstateEdit};
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "SSIS010",
    name: "configuration-key-not-replicated",
    severity: Severity::Error,
    subject: Resource,
    summary: "SSIS must have a registry checkpoint for the path of its configuration file",
    grade: Grade::Documented,
    sources: &["seed:063", "ssis:S-10"],
    page: include_str!("configuration_key_not_replicated.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/registry-key/s09-key-not-replicated.toml"),
    checks: &[Check::Estate(check_configuration_checkpoint), Check::NeedsEstateForRegistry],
    effect: WrongConfiguration,
    implies: [ShowsAtFailover],
    needs: [("checkpoint", WholeEstate)],
};

fn check_configuration_checkpoint(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let facts = &survey.resources[resource];
        let Some(profile) = survey.profile_for(resource) else {
            findings.not_checked(
                &facts.name.value,
                SkipReason::Unknown,
                "the SQL Server release is not known",
            );
            continue;
        };
        let is_ssis_key = |key: &str| {
            keys::looks_like_ssis_key(key) || keys::checkpoint_covers_key(key, profile.configuration_key)
        };
        if survey.checkpoints_of(resource).any(|checkpoint| is_ssis_key(&checkpoint.key.value)) {
            continue;
        }
        let message = format!(
            "`{}` has no registry checkpoint for its configuration path, so each node can load a different file",
            facts.name.value
        );
        findings
            .report(&facts.name.value, facts.name.place, message)
            .help(format!(
                "give `{}` a registry checkpoint for `{}`, while it runs on a node with the right path",
                facts.name.value, profile.configuration_key
            ))
            .suggest(Edit::Estate(EstateEdit::Checkpoint {
                resource: facts.name.value.clone(),
                key: profile.configuration_key.to_owned(),
            }));
    }
}
