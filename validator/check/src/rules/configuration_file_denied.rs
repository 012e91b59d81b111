//! SSIS037: the SSIS service must be allowed to read its configuration file.

use std::collections::{BTreeMap, BTreeSet};

use super::wording::quoted_list;
use callboard_sim::model::version::SqlVersion;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::files::{FileFacts, FileLocation};
use crate::survey::rights::ReadAccess;

pub(super) static RULE: Rule = rule! {
    code: "SSIS037",
    name: "configuration-file-denied",
    severity: Severity::Error,
    subject: Other,
    summary: "the SSIS service must be allowed to read its configuration file",
    grade: Grade::Derived,
    sources: &["tension:T13"],
    page: include_str!("configuration_file_denied.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/configuration-file/service-may-not-read-the-file.toml"),
    checks: &[Check::Estate(check_readers)],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
};

/// Lists each file that a service reads, with the indexes of its node and of the service.
fn files_in_use(survey: &Survey) -> Vec<(&FileFacts, (usize, usize))> {
    let mut all = Vec::new();
    for ssis in survey.ssis_resources() {
        for file in survey.shared_configuration_files(ssis) {
            all.extend(survey.installations_on_owners(ssis).into_iter().map(|service| (file, service)));
        }
    }
    let on_node = |(node, version): (usize, SqlVersion)| {
        let name = version.ssis_names().service_name;
        let service = survey.installations_of(name).iter().find(|(host, _)| *host == node)?;
        Some((survey.stand_alone_file(node, version)?, *service))
    };
    if survey.ssis_resources().is_empty() {
        all.extend(survey.unclustered_ssis_services().into_iter().filter_map(on_node));
    }
    all
}

fn check_readers(survey: &Survey, findings: &mut Findings<'_>) {
    let mut refused = BTreeMap::new();
    for (file, (node, service)) in files_in_use(survey) {
        let (severity, condition) = match survey.read_access(file, node, service) {
            ReadAccess::Granted => continue,
            ReadAccess::OnlyThroughGroup => (Severity::Warning, ", unless a group gives it that right"),
            ReadAccess::Denied => (Severity::Error, ", so SSIS starts with its defaults"),
        };
        let (host, path) = (&survey.nodes[node], &file.path.value);
        let stated = survey.document.node[node].value.service[service].value.account.text();
        let account = stated
            .map_or_else(|| format!(r"NT SERVICE\{}", host.services[service].name.value), str::to_owned);
        let place = if file.at == FileLocation::Local(node) {
            format!(" on `{}`", host.name.value)
        } else {
            String::new()
        };
        let rest = format!("may not read the configuration file `{path}`{place}{condition}");
        let (_, _, accounts) = refused.entry(rest).or_insert((file, severity, BTreeSet::new()));
        accounts.insert(account);
    }
    for (rest, (file, severity, accounts)) in refused {
        findings
            .report(&file.path.value, file.path.place, format!("{} {rest}", quoted_list(accounts.iter())))
            .severity(severity)
            .help("grant the account Read on the file, then restart the SSIS service");
    }
}
