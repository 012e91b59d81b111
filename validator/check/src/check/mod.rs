//! The main entry points: validate a file by name, or load a scenario for simulation.
//!
//! What-ifs are built here too. `typos` drops the findings that only follow from a typo.

mod acknowledge;
mod artefacts;
#[doc(hidden)]
pub mod doubts;
mod expected;
#[doc(hidden)]
pub mod failed_steps;
mod loading;
mod pacing;
mod pending_restarts;
mod rehearsal;
pub mod reusable;
#[doc(hidden)]
pub mod slips;
mod typos;
mod unknown;
pub mod what_if;

use std::collections::BTreeMap;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::scenario::Scenario;
use jiff::civil::Date;

pub use expected::{ToleratedFinding, judge_untolerated_findings};
pub use loading::ScenarioReferences;
use loading::load_scenario;
pub use pacing::Pacing;

use crate::artefact::configuration_file::ConfigurationFile;
use crate::document::estate::EstateDocument;
use crate::finding::{Findings, Report, Severity};
use crate::lower;
use crate::lower::lesson;
use crate::reader::Reader;
use crate::reader::{recognition, size};
use crate::rules::RULES;
use crate::rules::rule::Check;
use crate::source::files::Files;
use crate::source::input::FileFormat;
use crate::source::text;
use crate::source::{Located, Place, SourceId, Sources};
use crate::survey::Survey;
use crate::survey::files::FileLocation;
use crate::survey::script::Script;
use crate::syntax::overlay::merge_overrides;
use crate::syntax::tree::{self, Tree};

/// A loaded scenario that is ready to simulate, with the findings that it expects from validation.
#[derive(Debug, Clone)]
pub struct LoadedScenario {
    /// The scenario's short name, such as `S01`.
    pub id: Option<String>,
    /// The input for the simulator: the cluster, the script and the expectations.
    pub scenario: Scenario,
    /// The source location of each expected result of the scenario, in the order in which they are evaluated.
    pub places: Vec<Place>,
    /// The validation findings that the scenario expects, from its key `[expect] validate`.
    pub expected: Vec<ExpectedFinding>,
    /// The one-sentence conclusion that is shown with the scenario's result.
    pub lesson: Option<String>,
    #[doc(hidden)]
    pub tolerated: Vec<ToleratedFinding>,
    #[doc(hidden)]
    pub hit_roles: Vec<(GroupId, NodeId)>,
    #[doc(hidden)]
    pub pacing: Pacing,
    /// The roles that a finding says may not work on another node.
    #[doc(hidden)]
    pub suspects: Vec<GroupId>,
    /// Whether a `set` step causes a finding for which `what-if` withholds its yes.
    #[doc(hidden)]
    pub causes_error: bool,
    /// Whether the script is just `patch`, on an unchanged estate. `what-if` then asks the planner too.
    #[doc(hidden)]
    pub is_patch_night: bool,
    /// Whether the file has a `[change]`.
    #[doc(hidden)]
    pub changes_estate: bool,
    /// Whether a step may find its goal reached already, because the roles have moved since it was written.
    #[doc(hidden)]
    pub allows_needless_steps: bool,
    #[doc(hidden)]
    pub slips: Vec<Located<slips::Slip>>,
}

/// A scenario whose estate Windows clustering would reject. It cannot be simulated, so only its expected
/// findings can be checked.
#[derive(Debug, Clone)]
pub struct RejectedScenario {
    /// The scenario's short name, such as `S01`.
    pub id: Option<String>,
    /// The scenario's title.
    pub title: String,
    /// The validation findings that the scenario expects, from its key `[expect] validate`.
    pub expected: Vec<ExpectedFinding>,
    /// Whether the scenario has a script, or an expectation that only a simulation can check.
    pub wants_run: bool,
    /// The one-sentence conclusion that is shown with the scenario's result.
    pub lesson: Option<String>,
    #[doc(hidden)]
    pub tolerated: Vec<ToleratedFinding>,
}

/// The result of loading a scenario file.
#[derive(Debug, Clone)]
pub enum ScenarioLoadResult {
    /// The scenario is valid and can be simulated.
    Ready(Box<LoadedScenario>),
    /// The scenario file is well-formed, but Windows clustering would reject its estate.
    Refused(RejectedScenario),
    /// The scenario file has errors, which the report lists.
    Unreadable,
}

/// A finding that a scenario expects, written as `CODE:severity` in `[expect] validate`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExpectedFinding {
    /// The code of the rule, such as `SSIS006`.
    pub code: String,
    /// The severity that the finding is expected to have. `None` accepts any.
    pub severity: Option<Severity>,
}

/// Validates the file `name`: an estate, a scenario, an SSIS configuration file or a registry export.
pub fn check(files: &dyn Files, name: &str) -> Report {
    check_as_of(files, name, None)
}

/// Validates the file `name` as [`check`] does, except that acknowledgments that expired before `today` no
/// longer apply.
pub fn check_as_of(files: &dyn Files, name: &str, today: Option<Date>) -> Report {
    check_with_estate(files, name, today, None)
}

/// Like [`check_as_of`], but a scenario gets the estate file `estate` in place of the one that it names.
pub fn check_with_estate(files: &dyn Files, name: &str, today: Option<Date>, estate: Option<&str>) -> Report {
    let validate = |files: &dyn Files| check_any_file(files, name, today, estate);
    let mut report = validate(files);
    typos::drop_consequences(&mut report, files, validate);
    report
}

fn check_any_file(files: &dyn Files, name: &str, today: Option<Date>, estate: Option<&str>) -> Report {
    let mut reader = Reader::new(files);
    reader.today = today;
    let Some(source) = reader.load_text(name, None) else { return build_report(reader, None, None) };
    match FileFormat::of(name, &reader.sources.get(source).text) {
        FileFormat::Xml => {
            artefacts::check_configuration_file(name, &mut reader);
            build_report(reader, None, None)
        }
        FileFormat::Registry => {
            artefacts::check_registry_export(name, &mut reader);
            build_report(reader, None, None)
        }
        FileFormat::Toml | FileFormat::Json => match reader.load_toml(name, None) {
            Some(tree) if lesson::is_lesson(&tree) => {
                reader.report_complaints(lesson::find_lesson_errors(name, Place::new(source, 0..0), tree));
                build_report(reader, None, None)
            }
            Some(tree) if is_scenario(&tree) => load_scenario(reader, source, tree, estate).0,
            Some(tree) => validate_estate(reader, source, tree),
            None => build_report(reader, None, None),
        },
    }
}

/// Compares the configuration files and registry exports among `names`, as if they came from the nodes of one
/// cluster. Problems within a single file are not reported.
pub fn compare_node_files(files: &dyn Files, names: &[String]) -> Report {
    let mut reader = Reader::new(files);
    artefacts::cross_check_files(names, &mut reader);
    build_report(reader, None, None)
}

/// Validates and loads a scenario file. Returns the validation report, and the scenario if it can be
/// simulated.
pub fn scenario(files: &dyn Files, name: &str) -> (Report, Option<LoadedScenario>) {
    match try_load_scenario(files, name) {
        (report, ScenarioLoadResult::Ready(rehearsal)) => (report, Some(*rehearsal)),
        (report, ScenarioLoadResult::Refused(_) | ScenarioLoadResult::Unreadable) => (report, None),
    }
}

/// Validates and loads a scenario file. The result distinguishes a malformed file from a well-formed one
/// whose cluster Windows would reject.
pub fn try_load_scenario(files: &dyn Files, name: &str) -> (Report, ScenarioLoadResult) {
    load_scenario_on(files, name, None)
}

/// Like [`try_load_scenario`], with the estate file `estate` in place of the one that the scenario names.
pub fn load_scenario_on(files: &dyn Files, name: &str, estate: Option<&str>) -> (Report, ScenarioLoadResult) {
    let (mut report, stage) = load_scenario_file(files, name, estate);
    if matches!(stage, ScenarioLoadResult::Unreadable) {
        typos::drop_consequences(&mut report, files, |files| load_scenario_file(files, name, estate).0);
    }
    (report, stage)
}

fn load_scenario_file(files: &dyn Files, name: &str, estate: Option<&str>) -> (Report, ScenarioLoadResult) {
    let mut reader = Reader::new(files);
    let Some(source) = reader.load_text(name, None) else {
        return (build_report(reader, None, None), ScenarioLoadResult::Unreadable);
    };
    match reader.load_toml(name, None) {
        Some(tree) if is_scenario(&tree) => load_scenario(reader, source, tree, estate),
        Some(tree) => {
            let place = Place::new(source, 0..0);
            let message = format!("`{name}` is not a scenario: it has no `estate` and no `script`");
            reader
                .report("SYN005", name, place, message)
                .help("to check an estate, use `callboard validate`");
            drop(tree);
            (build_report(reader, None, None), ScenarioLoadResult::Unreadable)
        }
        None => (build_report(reader, None, None), ScenarioLoadResult::Unreadable),
    }
}

/// Validates a file that must be an estate. The report includes the model if it can be simulated.
pub fn estate(files: &dyn Files, name: &str) -> Report {
    estate_as_of(files, name, None)
}

/// Like [`estate`], without the acknowledgments that expired before `today`.
pub fn estate_as_of(files: &dyn Files, name: &str, today: Option<Date>) -> Report {
    let mut report = check_estate_file(files, name, today);
    // A model is simulated as it is written, so it keeps the findings that explain its behavior.
    if report.model_for_call_analysis().is_none() {
        typos::drop_consequences(&mut report, files, |files| check_estate_file(files, name, today));
    }
    report
}

fn check_estate_file(files: &dyn Files, name: &str, today: Option<Date>) -> Report {
    let mut reader = Reader::new(files);
    reader.today = today;
    let Some(source) = reader.load_text(name, None) else { return build_report(reader, None, None) };
    match reader.load_toml(name, None) {
        Some(tree) if is_scenario(&tree) => {
            let place = Place::new(source, 0..0);
            let message = format!("`{name}` is a scenario, not an estate");
            reader
                .report("SYN005", name, place, message)
                .help("use the estate file that this scenario refers to");
            build_report(reader, None, None)
        }
        Some(tree) => validate_estate(reader, source, tree),
        None => build_report(reader, None, None),
    }
}

/// Validates the estate file `base` after merging the overrides in the file `patch` into it, in the same way
/// as a scenario's `[change]` table.
pub fn check_with_overrides(files: &dyn Files, base: &str, patch: &str) -> Report {
    let mut reader = Reader::new(files);
    let (Some(mut tree), Some(change)) = (reader.load_toml(base, None), reader.load_toml(patch, None)) else {
        return build_report(reader, None, None);
    };
    let source = reader.load_text(base, None).expect("it has just been read");
    let complaints = merge_overrides(&mut tree, change);
    reader.report_complaints(complaints);
    validate_estate(reader, source, tree)
}

/// Whether a TOML file is a scenario rather than an estate.
pub fn is_scenario(tree: &Tree) -> bool {
    ["estate", "script", "expect", "change"].iter().any(|key| tree.get(key).is_some())
}

/// Whether a TOML text is a scenario; a text that is not TOML counts as one, so that the error is reported.
pub fn is_scenario_text(text: &str) -> bool {
    let mut sources = Sources::default();
    let source = sources.add("", text);
    let (tree, complaints) = tree::parse(source, text);
    !complaints.is_empty() || is_scenario(&tree)
}

/// Whether a text is valid TOML.
pub fn is_toml_text(text: &str) -> bool {
    tree::parse(Sources::default().add("", text), text).1.is_empty()
}

/// Whether a file found in a folder is an input for callboard, and not a `Cargo.toml` or `pom.xml`. Damaged
/// files count as inputs, so that their errors are reported.
pub fn is_input_file(name: &str, bytes: Vec<u8>) -> bool {
    let mentions = |text: &str, words: &[&str]| {
        let text = text.to_lowercase();
        words.iter().any(|word| text.contains(word))
    };
    let file = name.rsplit('/').next().unwrap_or(name);
    let is_named_like_configuration = mentions(file, &["msdtssrvr", ".ini.xml"]);
    let Ok(text::Decoded { text, .. }) = text::decode(bytes) else {
        // macOS leaves a file `._NAME` beside each one that it copies to a share.
        return !file.starts_with("._")
            && (is_named_like_configuration || FileFormat::of(name, "") != FileFormat::Xml);
    };
    match FileFormat::of(name, &text) {
        FileFormat::Xml => is_named_like_configuration || recognition::looks_like_ssis_configuration(&text),
        FileFormat::Registry => {
            [file, &text].iter().any(|text| mentions(text, &["microsoft sql server", "ssis", "msdts"]))
        }
        FileFormat::Toml | FileFormat::Json => {
            let source = Sources::default().add("", text.as_str());
            let (tree, complaints) = tree::parse(source, &text);
            let is_damaged = complaints.iter().any(|complaint| complaint.code == "SYN001");
            // An estate that was emptied or overwritten must not pass for a file of another program.
            let is_estate = || recognition::has_estate_key(&tree) || file.eq_ignore_ascii_case("estate.toml");
            is_damaged || is_scenario(&tree) || lesson::is_lesson(&tree) || is_estate()
        }
    }
}

/// Whether a file is an estate, scenario, SSIS configuration or registry export, and not a saved result.
pub fn describes_cluster(name: &str, bytes: Vec<u8>) -> bool {
    let start = text::decode_header(&bytes);
    match FileFormat::of("", &start) {
        FileFormat::Registry => true,
        FileFormat::Json => false,
        FileFormat::Toml if !name.to_lowercase().ends_with(".toml") => {
            text::decode(bytes).is_ok_and(|file| {
                let (tree, complaints) = tree::parse(Sources::default().add("", ""), &file.text);
                complaints.is_empty() && (is_scenario(&tree) || recognition::has_estate_key(&tree))
            })
        }
        FileFormat::Toml | FileFormat::Xml => is_input_file(name, bytes),
    }
}

fn validate_estate(mut reader: Reader<'_>, source: SourceId, tree: Tree) -> Report {
    if !size::check_estate_size(&tree, &mut reader) {
        return build_report(reader, None, None);
    }
    let document = reader.deserialize_document::<EstateDocument>(tree);
    validate_document(reader, source, document)
}

fn validate_document(mut reader: Reader<'_>, source: SourceId, document: EstateDocument) -> Report {
    let survey = Survey::build(document, source, &mut reader);
    validate_survey(reader, &survey)
}

fn validate_survey(mut reader: Reader<'_>, survey: &Survey) -> Report {
    acknowledge::check_acknowledged_codes(survey, &mut reader);
    let script = Script::default();
    run_estate_rules(survey, &mut reader);
    run_initial_state_rules(survey, &mut reader);
    let lowered = lower::lower_estate(survey, &script, &mut reader);
    let scenario = lowered.map(|(estate, _)| Scenario::without_script(estate));
    rehearsal::run_simulation_rules(survey, &script, scenario.as_ref(), &[], &mut reader);
    let without_cluster = lower::lower_estate_without_cluster(survey, &mut reader).map(Box::new);
    let model = scenario.as_ref().map(|scenario| &scenario.estate).or(without_cluster.as_deref());
    rehearsal::run_call_rules(survey, model, &mut reader);
    Report {
        model_without_cluster: without_cluster,
        ..build_report(reader, Some(survey), scenario.map(|scenario| scenario.estate))
    }
}

fn run_estate_rules(survey: &Survey, reader: &mut Reader<'_>) {
    acknowledge::check_acknowledgments(survey, reader);
    for rule in RULES {
        for check in rule.checks {
            let mut findings =
                Findings::new(rule.finding_defaults(), &mut reader.findings, &mut reader.not_checked);
            match check {
                Check::Estate(check) => check(survey, &mut findings),
                Check::Configuration(check) => {
                    for (file, causes) in distinct_ssis_configurations(survey, rule.code) {
                        findings.causes = causes;
                        check(file, &mut findings);
                    }
                }
                _ => {}
            }
        }
    }
}

fn run_initial_state_rules(survey: &Survey, reader: &mut Reader<'_>) {
    for rule in RULES {
        for check in rule.checks {
            if let Check::State(check) = check {
                check(
                    survey,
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

/// Returns the distinct SSIS configuration files of an estate.
fn distinct_ssis_configurations<'a>(
    survey: &'a Survey,
    code: &'static str,
) -> Vec<(&'a ConfigurationFile, Vec<CauseId>)> {
    let mut files = BTreeMap::new();
    for file in &survey.files {
        let Some(content) = &file.content else { continue };
        let node = match file.at {
            FileLocation::Local(node) => survey.nodes[node].name.value.as_str(),
            FileLocation::Disk(_) | FileLocation::Share => "",
        };
        // Each copy of a faulty file needs its own repair.
        let (_, causes) = files.entry(content.source).or_insert((content, Vec::new()));
        causes.push(CauseId::new(CauseKind::Rule(code)).on(node).about(&file.canonical_path));
    }
    files.into_values().collect()
}

fn run_script_rules(survey: &Survey, script: &Script, reader: &mut Reader<'_>) {
    for rule in RULES {
        for check in rule.checks {
            if let Check::Steps(check) = check {
                check(
                    survey,
                    script,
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

/// Builds the final report: applies acknowledgments, sorts the findings and removes duplicates.
fn build_report(
    mut reader: Reader<'_>,
    survey: Option<&Survey>,
    estate: Option<callboard_sim::model::estate::Estate>,
) -> Report {
    let mut findings = std::mem::take(&mut reader.findings).into_findings();
    findings.retain(|finding| !reader.follows_from_other_error(finding));
    estate.iter().for_each(|estate| unknown::drop_findings_that_need_quorum(estate, &mut findings));
    let Reader { sources, mut not_checked, misread, .. } = reader;
    if let Some(survey) = survey {
        unknown::skip_findings_on_unread_keys(survey, &mut findings, &mut not_checked);
        for finding in &mut findings {
            acknowledge::apply_acknowledgment(survey, finding);
        }
        acknowledge::report_unused_acknowledgments(survey, &mut findings);
    }
    // No fixes are suggested while there are syntax or naming errors, because they could edit the wrong
    // entry.
    let is_misread = |finding: &crate::finding::Finding| {
        finding.severity == Severity::Error && (finding.code.starts_with("SYN") || finding.code == "CLU011")
    };
    if findings.iter().any(is_misread) {
        findings.iter_mut().for_each(|finding| finding.suggestion.clear());
    }
    findings.sort_by(|a, b| {
        let key = |finding: &crate::finding::Finding| {
            (finding.place, std::cmp::Reverse(finding.severity), finding.code)
        };
        key(a).cmp(&key(b)).then_with(|| a.message.cmp(&b.message))
    });
    findings.dedup();
    not_checked.sort_by(|a, b| (a.code, &a.object).cmp(&(b.code, &b.object)));
    not_checked.dedup();
    let own = survey.and_then(|survey| survey.sql).map(crate::survey::ssis_profile_for_release);
    let profile = survey.and_then(|survey| survey.profile).filter(|profile| Some(*profile) != own);
    Report {
        findings,
        not_checked,
        sources,
        profile: profile.map(|profile| profile.name),
        estate: estate.map(Box::new),
        model_without_cluster: None,
        typos: misread.typos.into_iter().collect(),
        shared_volumes: survey.map_or_default(Survey::shared_volume_names),
    }
}

/// Converts an estate to the model without running the rules. If that fails, returns the full report of
/// [`estate`].
pub fn build_model_without_rules(files: &dyn Files, name: &str) -> Report {
    let mut reader = Reader::new(files);
    let lowered =
        reader.load_text(name, None).zip(reader.load_toml(name, None)).and_then(|(source, tree)| {
            let document =
                size::check_estate_size(&tree, &mut reader).then(|| reader.deserialize_document(tree))?;
            build_model_of(&Survey::build(document, source, &mut reader), reader)
        });
    lowered.unwrap_or_else(|| estate(files, name))
}

fn build_model_of(survey: &Survey, mut reader: Reader<'_>) -> Option<Report> {
    let (model, _) = lower::lower_estate(survey, &Script::default(), &mut reader)?;
    Some(build_report(reader, None, Some(model)))
}
