//! SSIS022: registry keys, paths and service names must belong to the installed release.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{SsisNameProfile, Survey, keys, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS022",
    name: "version-skew",
    severity: Severity::Error,
    subject: Resource,
    summary: "registry keys, paths and service names must belong to the installed release",
    grade: Grade::Documented,
    sources: &["seed:002", "seed:067", "seed:077", "seed:078", "tension:T3"],
    page: include_str!("version_skew.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/installation/s16-words-of-another-release.toml"),
    checks: &[Check::Estate(check_release_consistency)],
    effect: WrongConfiguration,
    implies: [ShowsAtFailover],
};

fn check_release_consistency(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name.value;
        if survey.sql.is_none() {
            findings.not_checked(name, SkipReason::Unknown, "the estate has no `sql-server`");
        }
        let (Some(sql), Some(profile)) = (survey.intended_version(resource), survey.profile_for(resource))
        else {
            findings.not_checked(name, SkipReason::Unknown, "the SQL Server release is not known");
            continue;
        };
        let is_replicated = survey
            .checkpoints_of(resource)
            .any(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, profile.configuration_key));
        for checkpoint in survey.checkpoints_of(resource) {
            if let keys::CheckpointKeyMatch::OtherSqlRelease(other) =
                keys::classify_checkpoint_key(&checkpoint.key.value, profile.configuration_key)
            {
                let message = format!(
                    "the checkpoint key `{}` belongs to SQL Server {other}, but {}",
                    checkpoint.key.value,
                    describe_expected_release(survey, profile, sql)
                );
                let finding = findings
                    .report(name, checkpoint.key.place, message)
                    .help(help_for_other_release(profile.configuration_key, other))
                    .blame_outdated_page(is_from_page(&checkpoint.key.value).then_some(checkpoint.key.place))
                    .suggest(checkpoint.edit_to_change_key(profile.configuration_key));
                if is_replicated {
                    finding
                        .severity(Severity::Warning)
                        .help("remove this checkpoint; the right key already has one");
                }
            }
        }
        if let Some(service) = survey.service_name(resource)
            && !same_name(service.value, profile.service_name)
            && let Some(other) = ssis_versions_of_service(service.value).next()
        {
            let message = format!(
                "the service `{}` belongs to SQL Server {other}, but {}",
                service.value,
                describe_expected_release(survey, profile, sql)
            );
            findings
                .report(name, service.place, message)
                .caused_by([CauseId::new(CauseKind::Rule(super::foreign_service_name::RULE.code)).of(name)])
                .help(help_for_other_release(profile.service_name, other))
                .suggest(Edit::set_resource_key(resource, "service-name", profile.service_name));
        }
        for found in survey.configuration_path_values(resource, sql) {
            let other = Survey::release_of_default_file(&found.value.data)
                .filter(|row| row.number != sql.ssis_names().number);
            if let Some(other) = other {
                let node = &survey.nodes[found.node].name.value;
                let message = format!(
                    "the ServiceConfigFile entry on `{node}` is the default path of SQL Server {}, but the estate has {sql}",
                    other.name
                );
                findings
                    .report(name, found.value.place, message)
                    .on(node)
                    .help(survey.how_to_set_entry(resource, survey.right_configuration_path(resource)));
            }
        }
    }
}

/// Describes, for a message, what decides the expected SSIS names: the estate's `profile` key, or else its
/// SQL Server release.
fn describe_expected_release(survey: &Survey, profile: SsisNameProfile, sql: SqlVersion) -> String {
    match survey.document.profile.value() {
        Some(_) => format!("the estate sets `profile = \"{}\"`", profile.name),
        None => format!("the estate has {sql}"),
    }
}

/// Returns whether Microsoft's procedure prescribes this service name or registry key.
pub(super) fn is_from_page(value: &str) -> bool {
    let of_page =
        [SqlVersion::Sql2005.ssis_names().service_name, SqlVersion::Sql2008.ssis_names().configuration_key];
    of_page.iter().any(|own| same_name(own, &keys::collapse_backslashes(value)))
}

fn help_for_other_release(expected: &str, other: SqlVersion) -> String {
    format!("change it to `{expected}`; the current value fits SQL Server {other}")
}
