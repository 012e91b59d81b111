//! SSIS035: a clustered SSIS service should have the startup type Manual on every node.

use callboard_sim::impact::cause::CauseId;

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::paths::PathKind;
use crate::survey::unknown::EstateTableRef;
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS035",
    name: "service-starts-by-itself",
    severity: Severity::Warning,
    subject: Node,
    summary: "a clustered SSIS service should have the startup type Manual on every node",
    grade: Grade::Derived,
    sources: &["ssis:F-01", "wsfc:W-GS-07"],
    page: include_str!("service_starts_by_itself.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/failures-and-recovery/a-service-started-at-boot-keeps-its-defaults.toml",
    ),
    checks: &[Check::Estate(check_ssis_startup_type)],
    effect: WrongConfiguration,
    implies: [ConcernsSsis, StartsAtBoot],
};

fn check_ssis_startup_type(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let is_on_disk = |path: &str| matches!(survey.path_kind(path), PathKind::Disk(_));
        let needs_disk = survey.only_configuration_file(resource).is_some()
            || survey.configured_paths(resource).iter().any(|(_, path)| is_on_disk(path));

        for (index, service) in survey.installations_on_due_owners(resource) {
            let node = index;
            let start_type = &survey.document.node[node].value.service[service].value.start_type;
            let stated = start_type.text();
            let name = &survey.nodes[node].services[service].name;
            let node = &survey.nodes[node].name.value;
            let (severity, how) = match stated {
                Some(stated) if same_name(stated, "Automatic") => {
                    (Severity::Warning, "is Automatic, so SSIS starts at boot without its configuration file")
                }
                Some(stated) if same_name(stated, "Disabled") => {
                    (Severity::Error, "is Disabled, so the cluster cannot start it there (event 1041)")
                }
                // The simulation takes Setup's value, and then shows its harm.
                None if needs_disk && !survey.is_unknown(EstateTableRef::Node(index), "service") => (
                    Severity::Warning,
                    "is assumed to be Setup's Automatic, because `start-type` is missing; SSIS then starts at \
                     boot without its configuration file",
                ),
                None => (Severity::Info, "is not in the file; setup sets it to Automatic"),
                Some(_) => continue,
            };
            let message = format!("the startup type of `{}` on `{node}` {how}", name.value);
            findings
                .report(node, start_type.place().unwrap_or(name.place), message)
                .caused_by((severity == Severity::Error).then(|| CauseId::no_service(node, &name.value)))
                .severity(severity)
                .suggest(Edit::set(
                    EstateTable::Nested("node", index, "service", service),
                    "start-type",
                    "Manual",
                ))
                .help("set the startup type to Manual on every possible owner");
        }
    }
}
