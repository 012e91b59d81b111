//! Validates SSIS configuration files and registry exports without an estate, singly or against each other.

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::registry_export::RegistryExport;
use crate::finding::ledger::FindingCollector;
use crate::finding::{Findings, SkipReason};
use crate::reader::Reader;
use crate::rules::RULES;
use crate::rules::rule::{Check, FilesWithoutEstate};
use crate::source::input::FileFormat;

pub(super) fn check_configuration_file(name: &str, reader: &mut Reader<'_>) {
    if let Some(file) = reader.load_ssis_configuration(name, None) {
        for rule in RULES {
            for check in rule.checks {
                if let Check::Configuration(check) | Check::Alone(check) = check {
                    check(
                        &file,
                        &mut Findings::new(
                            rule.finding_defaults(),
                            &mut reader.findings,
                            &mut reader.not_checked,
                        ),
                    );
                }
            }
        }
    }
    skip_rules_that_need_an_estate(reader, name, Check::NeedsEstateForConfiguration);
}

pub(super) fn check_registry_export(name: &str, reader: &mut Reader<'_>) {
    if let Some(export) = reader.load_registry_export(name, None) {
        for rule in RULES {
            for check in rule.checks {
                if let Check::Registry(check) = check {
                    check(
                        &export,
                        &mut Findings::new(
                            rule.finding_defaults(),
                            &mut reader.findings,
                            &mut reader.not_checked,
                        ),
                    );
                }
            }
        }
    }
    skip_rules_that_need_an_estate(reader, name, Check::NeedsEstateForRegistry);
}

/// Records as skipped the validation rules that cannot check an SSIS configuration file or registry export
/// without an estate.
fn skip_rules_that_need_an_estate(reader: &mut Reader<'_>, name: &str, kind: Check) {
    for rule in RULES {
        let applies =
            rule.checks.iter().any(|check| std::mem::discriminant(check) == std::mem::discriminant(&kind));
        if applies {
            let mut findings =
                Findings::new(rule.finding_defaults(), &mut reader.findings, &mut reader.not_checked);
            findings.not_checked(name, SkipReason::NeedsAnEstate, rule.summary);
        }
    }
}

pub(super) fn cross_check_files(names: &[String], reader: &mut Reader<'_>) {
    let mut configurations: Vec<ConfigurationFile> = Vec::new();
    let mut exports: Vec<(String, RegistryExport)> = Vec::new();
    for name in names {
        let Some(source) = reader.load_text(name, None) else { continue };
        match FileFormat::of(name, &reader.sources.get(source).text) {
            FileFormat::Xml => configurations.extend(reader.load_ssis_configuration(name, None)),
            FileFormat::Registry => {
                exports.extend(reader.load_registry_export(name, None).map(|export| (name.clone(), export)));
            }
            FileFormat::Toml | FileFormat::Json => {}
        }
    }
    // Discard the parse errors, which are reported when each file is validated by itself.
    reader.findings = FindingCollector::default();
    let artefacts = FilesWithoutEstate { configurations: &configurations, exports: &exports };
    for rule in RULES {
        for check in rule.checks {
            if let Check::Together(check) = check {
                check(
                    &artefacts,
                    &mut Findings::new(
                        rule.finding_defaults(),
                        &mut reader.findings,
                        &mut reader.not_checked,
                    ),
                );
            }
        }
    }
}
