//! SSIS021: the configuration file must be valid XML with the elements that SSIS reads.

use crate::artefact::ProblemClass;
use crate::artefact::configuration_file::ConfigurationFile;
use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};

pub(super) static RULE: Rule = rule! {
    code: "SSIS021",
    name: "unreadable-configuration",
    severity: Severity::Error,
    subject: File,
    summary: "the configuration file must be valid XML with the elements that SSIS reads",
    grade: Grade::Documented,
    sources: &["seed:070", "seed:083", "tension:T13", "ssis:F-07"],
    page: include_str!("unreadable_configuration.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/configuration-file/s27-one-bracket-short.toml"),
    checks: &[Check::Configuration(check_configuration_syntax)],
    effect: WrongConfiguration,
    implies: [ConcernsSsis, UnreadableConfiguration],
    // These check what the file says.
    hides: ["SSIS007", "SSIS013", "SSIS014", "SSIS015", "SSIS016"],
};

fn check_configuration_syntax(file: &ConfigurationFile, findings: &mut Findings<'_>) {
    // SSIS rejects a malformed file as a whole, so smaller problems do not matter.
    let is_broken = file.problems.iter().any(|problem| problem.class == ProblemClass::Malformed);
    for problem in file.problems.iter().filter(|problem| !is_broken || problem.class.is_refused()) {
        let (severity, grade) = match problem.class {
            ProblemClass::Malformed => (Severity::Error, Grade::Documented),
            ProblemClass::Invalid | ProblemClass::Incomplete => (Severity::Error, Grade::Derived),
            ProblemClass::Suspicious => (Severity::Warning, Grade::Derived),
        };
        let finding = findings.report(&file.name, problem.place, &problem.message);
        finding.severity(severity).grade(grade);
        let edit = problem.help.as_deref().or((severity == Severity::Error).then_some("correct the file"));
        finding.help = edit.map(|edit| {
            let link = if edit.ends_with('?') { " Correct it," } else { ";" };
            format!("{edit}{link} then restart SSIS")
        });
        if problem.is_escaped_bracket {
            finding.suggest(Edit::Unescape(file.source));
        }
    }
}
