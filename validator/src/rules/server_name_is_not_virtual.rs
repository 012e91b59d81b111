//! SSIS015: `ServerName` must be the network name of the SQL Server instance.

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{Folder, FolderKind};
use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::server_names::{Host, server_name_matches, split_server_name};
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS015",
    name: "server-name-is-not-virtual",
    severity: Severity::Error,
    subject: Resource,
    summary: "`ServerName` must be the network name of the SQL Server instance",
    grade: Grade::Documented,
    sources: &["seed:031", "seed:070", "seed:083", "tension:T2", "ssis:S-15", "ssis:D-15"],
    page: include_str!("server_name_is_not_virtual.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/configuration-file/s15a-server-name-is-dot.toml"),
    checks: &[
        Check::Estate(check_server_names),
        Check::Alone(check_file_without_estate),
        Check::NeedsEstateForConfiguration,
    ],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
    needs: [("instance-name", WholeEstate), ("virtual-server-name", WholeEstate), ("dns-name", WholeEstate)],
};

const LIST_INSTANCES_HELP: &str =
    "list one folder for each instance, with its network name, then restart the SSIS service";

fn check_server_names(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_resources().is_empty() {
        check_unclustered_ssis(survey, findings);
    }
    for resource in survey.ssis_resources() {
        let ssis = &survey.resources[resource].name.value;
        let Some(sql) = survey.sql_server_for_ssis(resource) else {
            findings.not_checked(ssis, SkipReason::NotApplicable, "it serves no SQL Server of the estate");
            continue;
        };
        let names_it = |folder: &Folder| {
            folder.location.as_ref().is_some_and(|name| survey.find_sql_server(&name.value) == Some(sql))
        };
        if survey
            .ssis_configuration_in_other_role(resource)
            .is_some_and(|file| !file.folders(FolderKind::SqlServer).any(names_it))
        {
            let message = format!(
                "`{ssis}` is pointed at the file of another SSIS resource, which does not list its SQL Server"
            );
            findings.report(ssis, survey.resources[resource].name.place, message).help(
                "give it its own configuration file on a disk of its role, and leave this one as it is",
            );
        }
        if survey.shared_configurations(resource).next().is_none() {
            findings.not_checked(ssis, SkipReason::Unknown, "its configuration file is not in the estate");
        }
        for file in survey.shared_configurations(resource) {
            check_configuration_file(survey, resource, sql, file, findings);
        }
        let is_stated =
            survey.intended_configuration_for(resource).is_some_and(|stated| stated.server_name.0.is_some());
        if !survey.shares_group(sql, resource) && !is_stated {
            report_assumed_sql_server(survey, resource, sql, findings);
        }
    }
}

/// Notes a local `ServerName` such as `.` in a file without an estate. It can be correct, so this is only
/// information.
fn check_file_without_estate(file: &ConfigurationFile, findings: &mut Findings<'_>) {
    const LOCAL_HOST_NAMES: [&str; 3] = [".", "(local)", "localhost"];
    for name in file.folders(FolderKind::SqlServer).filter_map(|folder| folder.location.as_ref()) {
        let (host, _) = split_server_name(&name.value);
        if LOCAL_HOST_NAMES.iter().any(|here| same_name(here, &host)) {
            let message = format!("`ServerName` `{}` means the computer that reads the file", name.value);
            findings.report_about(Subject::File, &file.name, name.place, message).severity(Severity::Info).help(
                "for a failover cluster instance, write its network name; for a local instance, change nothing",
            );
        }
    }
}

/// Notes which SQL Server callboard assumes for SSIS in a separate role, a case that Microsoft's procedure
/// leaves open (`tension:T2`).
fn report_assumed_sql_server(survey: &Survey, ssis: usize, sql: usize, findings: &mut Findings<'_>) {
    let (name, sql) = (&survey.resources[ssis].name, &survey.resources[sql].name);
    let message = format!(
        "there is no SQL Server in the role of `{}`; callboard assumes that it serves `{}`",
        name.value, sql.value
    );
    findings
        .report(&name.value, name.place, message)
        .severity(Severity::Info)
        .help("set `server-name` in `[ssis.intended]` to the instance that SSIS serves")
        .add_related(sql.place, "the assumed SQL Server");
}

/// Returns the severity and message for a `ServerName` that is not the network name of SQL Server.
fn describe_server_name_problem(
    survey: &Survey,
    ssis: usize,
    sql: usize,
    name: &str,
    host: Host,
) -> (Severity, String) {
    let shown = format!("`ServerName` `{name}`");
    match host {
        _ if name.trim().is_empty() => (Severity::Error, "`ServerName` is empty".to_owned()),
        Host::Here if uses_network_name_of(survey, ssis, sql) => {
            (Severity::Warning, format!("{shown} reaches SQL Server only while UseNetworkName is 1"))
        }
        Host::Here => (Severity::Error, format!("{shown} means the node that runs SSIS")),
        Host::Node(node) => {
            let node = &survey.nodes[node].name.value;
            (Severity::Error, format!("{shown} is the node `{node}`, which does not move with SQL Server"))
        }
        Host::Cluster => (Severity::Error, format!("{shown} is the name of the cluster, not of SQL Server")),
        Host::Address(address) if survey.requires(sql, address) => {
            (Severity::Warning, format!("{shown} is the IP address of SQL Server, not its name"))
        }
        Host::Address(_) | Host::Other => {
            (Severity::Error, format!("{shown} is not the SQL Server that SSIS serves"))
        }
    }
}

/// Returns whether the service sees the network name of SQL Server as the name of its computer
/// (`wsfc:W-GS-06`).
fn uses_network_name_of(survey: &Survey, ssis: usize, sql: usize) -> bool {
    let uses = survey.document.resource[ssis].value.use_network_name.value().is_some_and(|flag| flag.0);
    let common = |name: usize| survey.requires(ssis, name) && survey.requires(sql, name);
    uses && survey.resources_of_type(ResourceType::NetworkName).any(common)
}

/// Reports an unclustered SSIS service whose `ServerName` points to a node without that instance
/// (`ssis:D-15`).
fn check_unclustered_ssis(survey: &Survey, findings: &mut Findings<'_>) {
    let servers = survey.sql_servers();
    if servers.is_empty() {
        return;
    }
    for node in survey.ssis_nodes() {
        let Some(file) = survey.stand_alone_configuration(node) else { continue };
        for folder in file.folders(FolderKind::SqlServer) {
            let Some(name) = &folder.location else { continue };
            let (host, instance) = split_server_name(&name.value);
            let on = match survey.host(&host) {
                Host::Here => node,
                Host::Node(other) => other,
                _ => continue,
            };
            // Setup writes `.` whatever is installed, so that chooses none of several instances.
            let is_meant = |of: &str| {
                servers.len() == 1 || instance.as_deref().is_some_and(|named| same_name(of, named))
            };
            let wanted = servers
                .iter()
                .find(|(.., of)| is_meant(of))
                .map(|(_, name, of)| format_server_name(name, of));
            let service = instance.map_or("MSSQLSERVER".to_owned(), |instance| format!("MSSQL${instance}"));
            let is_stand_alone = |(node, at): &(usize, usize)| {
                *node == on
                    && !survey.is_clustered_engine(on, &survey.document.node[on].value.service[*at].value)
            };
            if survey.is_unknown(EstateTableRef::Node(on), "service")
                || survey.installations_of(&service).iter().any(is_stand_alone)
            {
                continue;
            }
            let there = &survey.nodes[on].name.value;
            let message = format!(
                "SSIS cannot reach msdb: in its configuration file, `ServerName` `{}` points to `{there}`, which has no stand-alone instance `{service}`",
                name.value
            );
            findings
                .report_about(Subject::File, &file.name, name.place, message)
                .caused_by([CauseId::new(CauseKind::Rule(RULE.code))
                    .on(&survey.nodes[node].name.value)
                    .about(folder.title())])
                .help(match &wanted {
                    Some(wanted) => format!("set `ServerName` to `{wanted}`, then restart the SSIS service"),
                    None => LIST_INSTANCES_HELP.to_owned(),
                })
                .suggest(wanted.map(|wanted| Edit::element_text(name.place, &wanted)));
        }
    }
}

/// Formats a failover cluster instance as `NAME` or `NAME\INSTANCE`.
fn format_server_name(virtual_name: &str, instance: &str) -> String {
    match instance.eq_ignore_ascii_case("MSSQLSERVER") {
        true => virtual_name.to_owned(),
        false => format!(r"{virtual_name}\{instance}"),
    }
}

fn check_configuration_file(
    survey: &Survey,
    ssis: usize,
    sql: usize,
    file: &ConfigurationFile,
    findings: &mut Findings<'_>,
) {
    let Some((_, virtual_name, instance)) =
        survey.sql_servers().iter().find(|(resource, ..)| *resource == sql)
    else {
        return;
    };
    let wanted = format_server_name(virtual_name, instance);
    let folders: Vec<&Folder> = file.folders(FolderKind::SqlServer).collect();
    let reaches = |folder: &&Folder| {
        folder.location.as_ref().is_some_and(|name| server_name_matches(&name.value, virtual_name, instance))
    };
    let cause = CauseId::new(CauseKind::Rule(RULE.code)).of(&survey.resources[ssis].name.value);
    let served = folders.iter().any(reaches);
    for folder in folders.iter().filter(|folder| !reaches(folder)) {
        let Some(name) = &folder.location else { continue };
        let host = survey.host(&split_server_name(&name.value).0);
        let blank = name.value.trim().is_empty();
        if served && !blank && matches!(host, Host::Other | Host::Address(_)) {
            continue;
        }
        let (severity, fact) = describe_server_name_problem(survey, ssis, sql, &name.value, host);
        findings
            .report_about(Subject::File, &file.name, name.place, format!("{fact}; expected `{wanted}`"))
            .caused_by([cause.clone().about(folder.title())])
            .severity(severity)
            .help(format!("set `ServerName` to `{wanted}`, then restart the SSIS resource"))
            .suggest((!blank).then(|| Edit::element_text(name.place, &wanted)));
    }
    if folders.is_empty() && file.configuration.is_some() {
        let message =
            "the configuration file has no `SqlServerFolder`, so nobody can reach msdb through SSIS";
        findings
            .report_about(Subject::File, &file.name, file.place(), message)
            .caused_by([cause])
            .help(format!("add a folder whose `ServerName` is `{wanted}`"));
    }
}
