//! CLU022: a clustered service should have the startup type Manual.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::service::{agent_service_name, engine_service_name};

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU022",
    name: "clustered-service-starts-by-itself",
    severity: Severity::Warning,
    subject: Node,
    summary: "a clustered service should have the startup type Manual",
    grade: Grade::Secondary,
    sources: &["wsfc:W-GS-07"],
    page: include_str!("clustered_service_starts_by_itself.md"),
    harm: HarmDemonstration::None("the effect of two running copies depends on the service"),
    checks: &[Check::Estate(check_service_startup_type), Check::Estate(check_instances)],
    effect: None,
    needs: [("possible-owners", SameRole)],
};

fn check_service_startup_type(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in
        survey.resources_of_type(ResourceType::GenericService).filter(|resource| !survey.is_ssis(*resource))
    {
        if survey.is_telemetry(resource) && survey.should_be_online(resource) == Some(false) {
            continue;
        }
        for (index, service) in survey.installations_on_due_owners(resource) {
            let node = index;
            let start_type = &survey.document.node[node].value.service[service].value.start_type;
            let (node, name) = (&survey.nodes[node].name, &survey.nodes[node].services[service].name);
            let (severity, how) = match start_type.text() {
                Some(stated) if same_name(stated, "Automatic") => (
                    Severity::Warning,
                    "is set to Automatic, so it also runs while another node owns its resource",
                ),
                Some(stated) if same_name(stated, "Disabled") => {
                    (Severity::Error, "is Disabled, so the cluster cannot start it there (event 1041)")
                }
                None => (Severity::Info, "has no `start-type` in the file, and may be set to Automatic"),
                Some(_) => continue,
            };
            let message = format!("service `{}` on `{}` {how}", name.value, node.value);
            let cause = if severity == Severity::Error {
                CauseId::no_service(&node.value, &name.value)
            } else {
                CauseId::new(CauseKind::Rule(RULE.code)).on(&node.value).about(&name.value)
            };
            findings
                .report(&node.value, start_type.place().unwrap_or(name.place), message)
                .caused_by([cause])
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

/// CLU064 reports a service of a clustered instance that is disabled.
fn check_instances(survey: &Survey, findings: &mut Findings<'_>) {
    for (_, _, instance) in survey.sql_servers() {
        let engines = survey.installations_of(&engine_service_name(instance)).to_vec();
        let table = |(node, index): (usize, usize)| &survey.document.node[node].value.service[index].value;
        let is_clustered = |node: usize| {
            engines.iter().any(|at| at.0 == node && survey.is_clustered_engine(node, table(*at)))
        };
        let agents = survey.installations_of(&agent_service_name(instance)).to_vec();
        for &(index, service) in engines.iter().chain(&agents).filter(|(node, _)| is_clustered(*node)) {
            let start_type = table((index, service)).start_type.located();
            let Some(start_type) = start_type.filter(|stated| same_name(stated.value, "Automatic")) else {
                continue;
            };
            let node = &survey.nodes[index].name.value;
            let name = &survey.nodes[index].services[service].name.value;
            let message = format!(
                "service `{name}` of a clustered instance is set to Automatic on `{node}`, so Windows starts it without the cluster"
            );
            findings
                .report(node, start_type.place, message)
                .caused_by([CauseId::new(CauseKind::Rule(RULE.code)).on(node).about(name)])
                .suggest(Edit::set(
                    EstateTable::Nested("node", index, "service", service),
                    "start-type",
                    "Manual",
                ))
                .help("set the startup type to Manual on every possible owner");
        }
    }
}
