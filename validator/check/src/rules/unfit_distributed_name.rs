//! CLU051: a distributed network name of SQL Server should be one that SQL Server can use.

use callboard_sim::model::version::{SqlVersion, WindowsVersion};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU051",
    name: "unfit-distributed-name",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a distributed network name of SQL Server should be one that SQL Server can use",
    grade: Grade::Documented,
    sources: &["cloud:SC-61", "cloud:SC-62"],
    page: include_str!("unfit_distributed_name.md"),
    harm: HarmDemonstration::None("the ports on which SQL Server listens are not simulated"),
    checks: &[Check::Estate(check_distributed_names)],
    effect: None,
    implies: [UnsimulatedFailure],
};

/// The port of a default instance, on which a distributed listener cannot listen too.
const INSTANCE_PORT: u16 = 1433;

fn check_distributed_names(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::DistributedNetworkName) {
        let name = &survey.resources[resource].name;
        if let Some((what, help)) = find_flaw(survey, resource) {
            findings
                .report(
                    &name.value,
                    name.place,
                    format!("the distributed network name `{}` {what}", name.value),
                )
                .help(help);
        }
    }
}

fn find_flaw(survey: &Survey, resource: usize) -> Option<(String, &'static str)> {
    let role = survey.resources[resource].group?;
    let of_kind = |kind| survey.resources_in(role).find(|one| survey.resources[*one].kind == kind);
    let group = of_kind(ResourceType::AvailabilityGroup);
    let first = group
        .map(|_| SqlVersion::Sql2016)
        .or(of_kind(ResourceType::SqlServer).map(|_| SqlVersion::Sql2019))?;
    let replicas = group.into_iter().flat_map(|group| survey.replicas_of(group));
    let sql = replicas.filter_map(|replica| survey.replica_release(replica)).min().or(survey.sql);
    if survey.windows.is_some_and(|windows| windows < WindowsVersion::Ws2016)
        || sql.is_some_and(|sql| sql < first)
    {
        let what = format!("needs Windows Server 2016 and SQL Server {first} or later");
        return Some((what, "use a network name with a load balancer, or a subnet for each node"));
    }
    let (group, port) = (group?, survey.resources[resource].name.value.trim().parse::<u16>().ok());
    if port.is_none_or(|port| port == INSTANCE_PORT) {
        let what = "is not named as a free port, which SQL Server reads from its name".to_owned();
        return Some((
            what,
            "name the resource as its port, such as `6789`, and put the name for clients in `dns-name`",
        ));
    }
    (survey.dependencies_are_known(group) && !survey.transitive_dependencies(group).contains(&resource)).then(
        || {
            let what = format!(
                "is no listener, because `{}` does not depend on it",
                survey.resources[group].name.value
            );
            (what, "add it to `depends-on` of the availability group")
        },
    )
}
