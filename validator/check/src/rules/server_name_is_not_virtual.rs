//! SSIS015: `ServerName` must be the network name of the SQL Server instance.

mod faults;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::ssis::NameMistake;

use self::faults::{NameFault, find_faults};
use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{FolderKind, unused_folder_name};
use crate::finding::suggestion::Edit;
use crate::finding::{Finding, Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::package_stores::{Absence, MsdbFolder, ResolvedConfiguration};
use crate::survey::server_names::is_local_server_name;
use crate::survey::{Survey, same_name};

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

fn check_server_names(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        check_resource(survey, resource, findings);
    }
    for configuration in survey.ssis_configurations() {
        let intended = configuration.resource.and_then(|ssis| survey.sql_server_for_ssis(ssis));
        FileCheck { survey, configuration, intended }.run(findings);
    }
}

fn check_resource(survey: &Survey, resource: usize, findings: &mut Findings<'_>) {
    let ssis = &survey.resources[resource].name;
    if survey.configurations_of(Some(resource)).next().is_none() {
        findings.not_checked(&ssis.value, SkipReason::Unknown, "its configuration file is not in the estate");
    }
    let Some(sql) = survey.sql_server_for_ssis(resource) else { return };

    if let Some(file) = survey.ssis_configuration_in_other_role(resource)
        && !lists_instance(&survey.resolve_configuration(file, Some(resource), Vec::new()), sql)
    {
        let message = format!(
            "`{}` is pointed at the file of another SSIS resource, which does not list its SQL Server",
            ssis.value
        );
        let help = "give it its own configuration file on a disk of its role, and leave this one as it is";
        findings.report(&ssis.value, ssis.place, message).help(help);
    }

    let is_stated =
        survey.intended_configuration_for(resource).is_some_and(|stated| stated.server_name.0.is_some());
    if !survey.shares_group(sql, resource) && !is_stated {
        report_assumed_sql_server(survey, resource, sql, findings);
    }
}

fn lists_instance(configuration: &ResolvedConfiguration, sql: usize) -> bool {
    configuration.msdb_folders.iter().any(|folder| folder.resolved.clustered_instance() == Some(sql))
}

fn store_paths(configuration: &ResolvedConfiguration) -> Vec<&str> {
    configuration.file_folders.iter().map(|folder| folder.written.value.as_str()).collect()
}

/// Notes a local `ServerName` such as `.` in a file without an estate. It can be correct, so this is only
/// information.
fn check_file_without_estate(file: &ConfigurationFile, findings: &mut Findings<'_>) {
    for name in file.folders(FolderKind::SqlServer).filter_map(|folder| folder.location.as_ref()) {
        if is_local_server_name(&name.value) {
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

/// The check of all msdb folders in one configuration file.
struct FileCheck<'a> {
    survey: &'a Survey,
    configuration: &'a ResolvedConfiguration,
    /// The failover cluster instance that the file must list.
    intended: Option<usize>,
}

impl FileCheck<'_> {
    fn run(&self, findings: &mut Findings<'_>) {
        let folders = &self.configuration.msdb_folders;
        let unlisted = self.intended.filter(|sql| !lists_instance(self.configuration, *sql));
        // The error for an unlisted instance goes to the folder that should have named it, or else to the first.
        let blamed = folders.iter().position(|folder| self.replacement(folder) == unlisted).unwrap_or(0);

        for (at, folder) in folders.iter().enumerate() {
            let faults = find_faults(self.survey, self.configuration, folder);
            match unlisted.filter(|_| at == blamed) {
                Some(sql) => self.report_unlisted_instance(folder, faults.first(), sql, findings),
                None => faults.iter().for_each(|fault| self.report_fault(folder, fault, findings)),
            }
        }
        self.check_has_msdb_folder(findings);
    }

    /// Returns the instance whose name may overwrite a `ServerName`, because no other store is lost by that.
    fn replacement(&self, folder: &MsdbFolder) -> Option<usize> {
        let Some(mistake) = folder.resolved.mistake else { return folder.resolved.clustered_instance() };
        let meant = match (mistake, self.survey.sql_servers()) {
            (NameMistake::PartOf(sql) | NameMistake::TypoOf(sql), _) => sql,
            (NameMistake::NoInstance, [(only, ..)]) => *only,
            (NameMistake::NoInstance, _) => self.intended?,
        };

        // Beside a folder for that instance, `N1\TOOLS` means another one, which a typed estate may have left out.
        let means_another = lists_instance(self.configuration, meant) && folder.resolved.has_instance_name();
        (mistake.may_become(meant) && !means_another).then_some(meant)
    }

    fn report_fault(&self, folder: &MsdbFolder, fault: &NameFault<'_>, findings: &mut Findings<'_>) {
        let replacement = self.replacement(folder).filter(|_| fault.is_cured_by_network_name());
        let mut message = fault.describe(self.survey, self.configuration, folder);
        if let (Some(sql), Some(_)) = (replacement, self.configuration.resource) {
            message += &format!("; expected `{}`", self.survey.server_name_of(sql));
        }

        let finding = self.report(folder, fault.nodes(self.configuration), message, findings);
        finding.severity(fault.severity(self.survey, self.configuration, folder));
        finding.strands_client = matches!(fault, NameFault::Absent { .. });
        match replacement {
            Some(sql) => self.suggest_name(finding, folder, &self.survey.server_name_of(sql)),
            None if matches!(fault, NameFault::Absent { why: Absence::NamedDefault, .. }) => {
                self.suggest_name(finding, folder, &folder.resolved.as_written.computer);
            }
            None => {
                finding.help(fault.advice(self.survey, self.configuration));
            }
        }
    }

    fn report_unlisted_instance(
        &self,
        folder: &MsdbFolder,
        fault: Option<&NameFault<'_>>,
        sql: usize,
        findings: &mut Findings<'_>,
    ) {
        let wanted = self.survey.server_name_of(sql);
        let fact = match fault {
            Some(fault @ (NameFault::Absent { .. } | NameFault::Similar(_))) => {
                fault.describe(self.survey, self.configuration, folder)
            }
            _ => format!("`ServerName` `{}` is not the SQL Server that SSIS serves", folder.written.value),
        };
        let finding = self.report(folder, &[], format!("{fact}; expected `{wanted}`"), findings);
        if self.replacement(folder) == Some(sql) {
            return self.suggest_name(finding, folder, &wanted);
        }

        // The only folder must be the one for this instance. But another number is how people name a second server.
        let number = |name: &str| String::from_iter(name.chars().filter(char::is_ascii_digit));
        let is_typo = matches!(fault, Some(NameFault::Similar(meant)) if same_name(meant, &wanted))
            && number(&folder.resolved.as_written.to_string()) == number(&wanted);
        if (is_typo || self.is_copy_from_other_role(folder)) && self.configuration.msdb_folders.len() == 1 {
            // Nothing tells a typo from another server with a similar name.
            let written = &folder.written.value;
            finding.manual_step = is_typo.then(|| {
                format!("copy the packages in msdb of `{written}` to `{wanted}`, if that server exists")
            });
            return self.suggest_name(finding, folder, &wanted);
        }

        let all = self.configuration.file.configuration.as_ref().map_or(&[][..], |file| &file.folders);
        let addition = format!("add a folder whose `ServerName` is `{wanted}`");
        let restart = self.configuration.restart_advice();
        finding
            .help(format!("{addition}, then {restart}; keep `{}` if it has packages", folder.written.value))
            .suggest(Edit::add_folder(
                folder.start_tag,
                FolderKind::SqlServer,
                &unused_folder_name("MSDB", all),
                &wanted,
            ));
    }

    /// Whether the file is an unedited copy from the role of the folder's instance, whose own SSIS serves that msdb.
    fn is_copy_from_other_role(&self, folder: &MsdbFolder) -> bool {
        let Some((ssis, sql)) = self.configuration.resource.zip(folder.resolved.clustered_instance()) else {
            return false;
        };
        let paths = store_paths(self.configuration);
        let mut originals = self.survey.configurations_in_other_role(ssis, sql);
        !paths.is_empty() && originals.any(|other| lists_instance(other, sql) && store_paths(other) == paths)
    }

    fn report<'f>(
        &self,
        folder: &MsdbFolder,
        nodes: &[usize],
        message: String,
        findings: &'f mut Findings<'_>,
    ) -> &'f mut Finding {
        findings
            .report_about(Subject::File, &self.configuration.file.name, folder.written.place, message)
            .caused_by(self.configuration.causes(self.survey, RULE.code, &folder.title, nodes))
    }

    fn suggest_name(&self, finding: &mut Finding, folder: &MsdbFolder, wanted: &str) {
        // The place of an empty element includes its tags.
        let has_text = !folder.written.value.trim().is_empty();
        finding
            .help(format!("set `ServerName` to `{wanted}`, then {}", self.configuration.restart_advice()))
            .suggest(has_text.then(|| Edit::element_text(folder.written.place, wanted)));
    }

    fn check_has_msdb_folder(&self, findings: &mut Findings<'_>) {
        let file = &self.configuration.file;
        let Some((ssis, sql)) = self.configuration.resource.zip(self.intended) else { return };
        if file.configuration.is_none() || file.folders(FolderKind::SqlServer).next().is_some() {
            return;
        }

        let message =
            "the configuration file has no `SqlServerFolder`, so nobody can reach msdb through SSIS";
        findings
            .report_about(Subject::File, &file.name, file.place(), message)
            .caused_by([CauseId::new(CauseKind::Rule(RULE.code)).of(&self.survey.resources[ssis].name.value)])
            .help(format!("add a folder whose `ServerName` is `{}`", self.survey.server_name_of(sql)));
    }
}
