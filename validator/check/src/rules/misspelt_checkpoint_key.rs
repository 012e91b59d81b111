//! SSIS011: the registry checkpoint of SSIS must name the exact key, relative to HKEY_LOCAL_MACHINE.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "SSIS011",
    name: "misspelt-checkpoint-key",
    severity: Severity::Error,
    subject: Resource,
    summary: "the registry checkpoint of SSIS must name the exact key, relative to HKEY_LOCAL_MACHINE",
    grade: Grade::Documented,
    sources: &["seed:065", "seed:081", "tension:T15", "ssis:S-10"],
    page: include_str!("misspelt_checkpoint_key.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/registry-key/s11c-key-that-locates-nothing.toml"),
    checks: &[Check::Estate(check_ssis_checkpoint_keys)],
    effect: WrongConfiguration,
    implies: [ShowsAtFailover],
};

fn check_ssis_checkpoint_keys(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name.value;
        let Some(profile) = survey.profile_for(resource) else { continue };
        let replicated = survey
            .checkpoints_of(resource)
            .any(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, profile.configuration_key));
        for checkpoint in survey.checkpoints_of(resource) {
            let key = &checkpoint.key;
            match keys::classify_checkpoint_key(&key.value, profile.configuration_key) {
                keys::CheckpointKeyMatch::MissesConfigurationPath if replicated => {}
                keys::CheckpointKeyMatch::MissesConfigurationPath => {
                    let message = format!(
                        "the checkpoint key `{}` does not hold the configuration path of this SSIS release",
                        key.value
                    );
                    findings
                        .report(name, key.place, message)
                        .help(format!("change the checkpoint key to `{}`", profile.configuration_key))
                        .suggest(checkpoint.edit_to_change_key(profile.configuration_key));
                }
                keys::CheckpointKeyMatch::CoversSsisKey
                | keys::CheckpointKeyMatch::OtherSqlRelease(_)
                | keys::CheckpointKeyMatch::UnrelatedToSsis => {}
                keys::CheckpointKeyMatch::DoubledBackslashes => {
                    let message = format!("the checkpoint key `{}` has doubled backslashes", key.value);
                    findings
                        .report(name, key.place, message)
                        .severity(Severity::Info)
                        .help(format!("write it as `{}`", keys::collapse_backslashes(&key.value)))
                        .suggest(checkpoint.edit_to_change_key(&keys::collapse_backslashes(&key.value)));
                }
                keys::CheckpointKeyMatch::Invalid(why) => {
                    let message = format!("the checkpoint key `{}` {why}", key.value);
                    findings
                        .report(name, key.place, message)
                        .help(format!("change the checkpoint key to `{}`", profile.configuration_key))
                        .suggest(checkpoint.edit_to_change_key(profile.configuration_key));
                }
            }
        }
        check_checkpoint_is_not_value(survey, resource, findings);
    }
}

/// Reports a checkpoint of `...\ServiceConfigFile` where that is a named value and not a key, because a
/// checkpoint must name a key.
fn check_checkpoint_is_not_value(survey: &Survey, resource: usize, findings: &mut Findings<'_>) {
    let (Some(profile), Some(version)) = (survey.profile_for(resource), survey.intended_version(resource))
    else {
        return;
    };
    let values = survey.configuration_path_values(resource, version);
    let Some(named) = values.iter().find(|found| found.named) else { return };
    for checkpoint in survey.checkpoints_of(resource) {
        if keys::classify_checkpoint_key(&checkpoint.key.value, profile.configuration_key)
            == keys::CheckpointKeyMatch::CoversSsisKey
            && checkpoint.key.value.to_lowercase().ends_with("serviceconfigfile")
        {
            let name = &survey.resources[resource].name.value;
            let message = format!(
                "the checkpoint key `{}` does not exist on `{}`, where the entry is the value `{}` of `{}`",
                checkpoint.key.value, survey.nodes[named.node].name.value, named.value.name, named.value.key
            );
            findings
                .report(name, checkpoint.key.place, message)
                .grade(Grade::Derived)
                .help(format!("add the checkpoint for the parent key `{}` instead", named.value.key))
                .suggest(checkpoint.edit_to_change_key(&named.value.key))
                .add_related(named.value.place, "the entry");
        }
    }
}
