//! SSIS003: `[ssis] placement` must match the role that SSIS is in.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::placement::Placement;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS003",
    name: "placement-contradicts-layout",
    severity: Severity::Error,
    subject: Resource,
    summary: "`[ssis] placement` must match the role that SSIS is in",
    grade: Grade::Documented,
    sources: &["seed:011", "seed:012", "seed:029", "seed:050", "seed:051", "seed:052"],
    page: include_str!("placement_contradicts_layout.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/placement-contradicts-layout.toml"),
    checks: &[Check::Estate(check_ssis_placement)],
    effect: None,
};

fn check_ssis_placement(survey: &Survey, findings: &mut Findings<'_>) {
    let resources = survey.ssis_resources();
    let fits = |stated: Placement| {
        resources.iter().any(|resource| actual_ssis_placement(survey, *resource) == stated)
    };
    for resource in resources.iter().copied() {
        let name = &survey.resources[resource].name;
        if survey.resources_of_type(ResourceType::SqlServer).next().is_none() {
            findings.not_checked(&name.value, SkipReason::NotApplicable, "the estate has no SQL Server");
            continue;
        }
        let layout = actual_ssis_placement(survey, resource);
        match survey.document.ssis.placement.located() {
            Some(written) if Placement::named(written.value).is_some_and(|stated| !fits(stated)) => {
                report_wrong_placement(survey, resource, written.value, layout, findings);
            }
            Some(_) => {}
            None => {
                let message = format!(
                    "the file does not say where `{}` belongs; its placement is now `{}`",
                    name.value,
                    layout.name()
                );
                findings
                    .report(&name.value, name.place, message)
                    .severity(Severity::Info)
                    .help(format!(
                        "add `placement = \"{}\"` to `[ssis]`, so that callboard reports a later change",
                        layout.name()
                    ))
                    .suggest(Edit::set(EstateTable::Single("ssis"), "placement", layout.name()));
            }
        }
    }
}

/// Returns whether an SSIS resource actually shares its role with a SQL Server.
fn actual_ssis_placement(survey: &Survey, ssis: usize) -> Placement {
    match survey.resources_of_type(ResourceType::SqlServer).any(|sql| survey.shares_group(sql, ssis)) {
        true => Placement::SameGroup,
        false => Placement::DifferentGroup,
    }
}

fn report_wrong_placement(
    survey: &Survey,
    ssis: usize,
    stated: &str,
    layout: Placement,
    findings: &mut Findings<'_>,
) {
    let facts = &survey.resources[ssis];
    let group = survey.group_name(ssis);
    let message = match layout {
        Placement::SameGroup => {
            format!(
                "`placement` is `{stated}`, but `{}` is in role `{group}` with SQL Server",
                facts.name.value
            )
        }
        Placement::DifferentGroup => {
            format!(
                "`placement` is `{stated}`, but `{}` is in role `{group}` without SQL Server",
                facts.name.value
            )
        }
    };
    let finding = findings.report(&facts.name.value, survey.place_of_group(ssis), message);
    finding
        .help("move SSIS to the intended role, or correct `[ssis] placement`")
        .add_related(survey.document.ssis.placement.place(), "the intended placement");
    for sql in survey.resources_of_type(ResourceType::SqlServer) {
        finding.add_related(survey.resources[sql].name.place, "SQL Server");
    }
}
