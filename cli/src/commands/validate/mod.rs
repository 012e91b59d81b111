//! The `validate` command: checks files against the rules.

mod checkups;
mod lost_results;
pub(crate) mod show_harm;
pub(crate) mod suggest;
mod targets;

use std::collections::BTreeSet;
use std::path::PathBuf;

use callboard_plan::advice::CheckedFile;
use callboard_validator::files::Files;
use callboard_validator::finding::{Report, Severity};
use callboard_validator::{check, import};
use checkups::{Checkups, Wanted};
use clap::builder::PossibleValue;
use jiff::civil::Date;
use targets::ValidationTargets;

use super::options::selection::Selection;
use super::{FailOn, Format};
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::commands::options::view::{VerbosityOptions, set_show_values};
use crate::disk::canonical_path;
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::{self, FindingsFormat, ValidationResults};
use crate::inputs::{self, FolderScanReader};
use crate::io::Io;
use crate::json::checkup::StatusV1;
use crate::progress::ProgressLine;
use crate::render::parts::Detail;
use crate::{answer, render};

/// Check estates, scenarios, SSIS configuration files and registry exports for problems
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard validate shipped:contoso
  callboard validate prod --suggest    # print a patch with the corrections
  callboard validate prod --fail-on warning --format junit -o findings.xml")]
#[command(mut_arg("show", set_show_values(render::findings::SECTION_NAMES)))]
pub(crate) struct Args {
    /// Files or folders to check, `-` for standard input
    #[arg(required_unless_present = "show_harm")]
    paths: Vec<PathBuf>,
    /// Show why a finding matters: simulate a small scenario that goes wrong
    #[arg(long, value_name = "CODE", conflicts_with_all = ["paths", "Selection"])]
    show_harm: Option<String>,
    /// Exit with 1 on findings of this severity or above, or on a problem; separate several with commas
    #[arg(long, value_enum, value_delimiter = ',', default_value = "problem")]
    fail_on: Vec<FailCondition>,
    /// Acknowledgments and accepted causes that ended before this day do not count [default: today, or the export's date
    /// if that is later]
    #[arg(long, value_name = "YYYY-MM-DD")]
    today: Option<Date>,
    /// Print a patch that fixes every finding with an automatic fix
    #[arg(long, conflicts_with = "format")]
    suggest: bool,
    /// With `--suggest`: change the files in place
    #[arg(long, requires = "suggest")]
    write: bool,
    #[command(flatten)]
    selection: Selection,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: FindingsFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// A kind of result that `--fail-on` turns into exit code 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FailCondition {
    Finding(FailOn),
    Problem,
}

impl clap::ValueEnum for FailCondition {
    fn value_variants<'a>() -> &'a [Self] {
        &[
            Self::Finding(FailOn::Error),
            Self::Finding(FailOn::Warning),
            Self::Finding(FailOn::Info),
            Self::Problem,
        ]
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        match self {
            Self::Finding(severity) => severity.to_possible_value(),
            Self::Problem => Some(
                PossibleValue::new("problem")
                    .alias("problems")
                    .help("Fail on errors, and if the answer is BROKEN NOW or FIX NEEDED"),
            ),
        }
    }
}

impl FailCondition {
    fn lowest_severity(self) -> Severity {
        match self {
            Self::Finding(severity) => severity.into(),
            Self::Problem => Severity::Error,
        }
    }
}

/// Runs `callboard validate`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if let Some(code) = &args.show_harm {
        return show_harm::run(code, args.format.try_into()?, io);
    }
    let rules = args.selection.rules()?;
    io.cache_standard_input();
    let paths = inputs::expand_path_arguments(&args.paths);
    super::accepted::warn_about_unused_files(&paths, io)?;
    let targets = ValidationTargets::from_paths(&paths, io)?;
    let progress = ProgressLine::start("checking files", &io.progress);
    let (names, mut reports, all_read) = check_targets(&targets, args.today, io.files.as_ref())?;
    drop(progress);

    let has_answer = !args.suggest
        && matches!(args.format, FindingsFormat::Text | FindingsFormat::Json | FindingsFormat::Brief);
    let fails_on_problem = args.fail_on.contains(&FailCondition::Problem);
    let wanted = Wanted {
        problems: !args.suggest || fails_on_problem,
        fails_on_problem,
        entries: has_answer
            && args.selection.has_every_rule()
            && args.view.is_section_requested(render::entries::SECTION),
    };
    let mut checkups = Checkups::new(&args.selection, args.today);
    let examined = checkups.examine_all(&targets, &names, &mut reports, wanted, io)?;

    let fail_on = args.fail_on.iter().map(|one| one.lowest_severity()).fold(Severity::Error, Severity::min);
    let failed = reports.iter().flat_map(|report| &report.findings).any(|finding| finding.fails_at(fail_on))
        || fails_on_problem
            && examined.iter().flatten().any(|file| file.problems.status() < StatusV1::Unknown);
    // A whole cluster that was not read may have any problem.
    let all_read = all_read && !(fails_on_problem && targets.has_lost_export);
    let exit = match (all_read, failed) {
        (false, _) => Exit::CouldNot,
        (true, true) => Exit::Failed,
        (true, false) => Exit::Ok,
    };
    // The fix plan comes before the automatic fixes, so most answers need not try those.
    let may_suggest =
        has_answer && names.len() == 1 && !examined.iter().flatten().any(|file| file.problems.has_cure());
    let suggestions = Vec::from_iter(names.iter().zip(&mut reports).map(|(name, report)| {
        let estate = &checkups::estate_of(name, report, &targets, io);
        let file = CheckedFile { files: io.files.as_ref(), name, estate, today: args.today };
        (args.suggest || may_suggest && answer::findings::has_automatic_fix_for_worst(report))
            .then(|| file.prove_suggestions(report, PLAN_WORDING, &io.stop))
    }));
    if args.suggest {
        suggest::run(&reports, &Vec::from_iter(suggestions.into_iter().flatten()), args.write, io)?;
        return Ok(exit);
    }
    // JUnit needs a verdict for each file, and SARIF counts duplicates itself.
    if !matches!(args.format, FindingsFormat::Junit | FindingsFormat::Sarif) {
        remove_duplicate_findings(&mut reports);
    }
    let accepted = Vec::from_iter(checkups.acceptances.iter().filter(|_| !args.selection.hide_acknowledged));
    let answer = answer::findings::validation_answer(
        &names,
        &reports,
        &examined,
        suggestions.first().and_then(Option::as_ref),
        &accepted,
    );
    if !has_answer {
        for ((name, report), file) in names.iter().zip(&mut reports).zip(&examined) {
            report.findings.extend(
                file.iter()
                    .flat_map(|file| formats::problems::to_findings(name, &file.problems, fails_on_problem)),
            );
        }
    }

    let checked =
        ValidationResults { names: &names, reports: &reports, rules: &rules, fail_on, is_complete: all_read };
    formats::write_with_answer(args.format, checked, &answer, Detail::of(args.view.verbose), io)?;
    if args.format == FindingsFormat::Text {
        let colour = io.colour;
        let stated = if args.view.are_sections_supplements() {
            answer::findings::stated_findings(&reports, &examined)
        } else {
            Vec::new()
        };
        args.view.write_sections(
            render::findings::SECTION_NAMES,
            &|name, out| match name {
                render::entries::SECTION => render::entries::print(&checkups.offered_entries, out),
                _ => render::findings::print_section(&reports, &stated, colour, name, out),
            },
            io,
        )?;
    }
    Ok(exit)
}

/// Checks each file alone, then cross-checks the files that no estate refers to. Returns the names, the
/// reports, and whether every file was readable.
fn check_targets(
    targets: &ValidationTargets,
    today: Option<Date>,
    files: &dyn Files,
) -> Result<(Vec<String>, Vec<Report>, bool), Error> {
    let mut names: Vec<String> = Vec::new();
    let mut reports: Vec<Report> = Vec::new();
    let (mut read, mut checked) = (BTreeSet::new(), BTreeSet::new());
    let mut unreferenced: Vec<String> = Vec::new();
    let mut all_read = true;
    for name in targets.always_checked_files.iter().chain(&targets.config_and_registry_files) {
        // An estate is checked even if a scenario has already read it, because the scenario may override
        // parts of it.
        if is_config_or_registry_file(name) && read.contains(&canonical_path(name))
            || !checked.insert(canonical_path(name))
        {
            continue;
        }
        let is_typed = !targets.files_found_in_folders.contains(name);
        let in_folder = FolderScanReader(files);
        let estate = targets.estates_of_scenarios.get(name).map(String::as_str);
        let mut report =
            check::check_with_estate(if is_typed { files } else { &in_folder }, name, today, estate);
        let foreign = is_typed.then(|| inputs::identify_foreign_file(name, files)).flatten();
        match Error::unreadable(&report, name) {
            Some(error) if is_typed => {
                return Err(foreign
                    .map_or(error, |file| Error::Unreadable { name: name.clone(), why: file.to_string() }));
            }
            Some(_) => all_read = false,
            None if is_config_or_registry_file(name) => unreferenced.push(name.clone()),
            None => {}
        }
        if let Some(file) = foreign {
            replace_errors(&mut report, file);
        }
        if !is_config_or_registry_file(name) {
            read.extend(report.sources.names().map(canonical_path));
        }
        names.push(name.clone());
        reports.push(report);
    }
    if let (true, Some(last)) = (unreferenced.len() > 1, reports.last_mut()) {
        last.merge(check::compare_node_files(files, &unreferenced));
    }
    for (name, notes) in &targets.import_notes {
        let found = import::notes_to_report(notes);
        match names.iter().position(|checked| checked == name) {
            Some(estate) => reports[estate].merge(found),
            None => {
                names.push(name.clone());
                reports.push(found);
            }
        }
    }
    for (name, exports) in &targets.exports {
        if let Some(at) = names.iter().position(|checked| checked == name) {
            let lost = lost_results::of_cluster(exports, &reports[at]);
            if !lost.is_empty() {
                reports[at].merge(import::notes_to_report(&lost));
            }
        }
    }
    Ok((names, reports, all_read))
}

/// Removes duplicate findings, which arise because every scenario file validates its estate again. The copy
/// in the estate file's own report is the one that is kept, if that file was checked too.
fn remove_duplicate_findings(reports: &mut [Report]) {
    let mut reports: Vec<&mut Report> = reports.iter_mut().collect();
    let names_an_estate =
        |report: &Report| report.sources.names().skip(1).any(|name| inputs::has_extension(name, &["toml"]));
    reports.sort_by_key(|report| names_an_estate(report));
    let mut seen = BTreeSet::new();
    for Report { findings, sources, .. } in reports {
        let files: Vec<PathBuf> = sources.names().map(canonical_path).collect();
        findings.retain(|finding| {
            finding.place.is_none_or(|place| {
                let file = files[place.source.number() as usize].clone();
                seen.insert((
                    file,
                    place.start,
                    finding.code,
                    finding.severity,
                    finding.object.clone(),
                    finding.message.clone(),
                ))
            })
        });
    }
}

/// Returns true for the name of an SSIS configuration file or a registry export.
fn is_config_or_registry_file(name: &str) -> bool {
    let lower = name.to_lowercase();
    lower.ends_with(".reg") || lower.ends_with(".xml")
}

/// Converts the format of `validate` for `--show-harm`, which supports only text and JSON.
impl TryFrom<FindingsFormat> for Format {
    type Error = Error;

    fn try_from(format: FindingsFormat) -> Result<Self, Error> {
        let name = match format {
            FindingsFormat::Text => return Ok(Format::Text),
            FindingsFormat::Json => return Ok(Format::Json),
            FindingsFormat::Sarif => "sarif",
            FindingsFormat::Junit => "junit",
            FindingsFormat::Github => "github",
            FindingsFormat::Csv => "csv",
            FindingsFormat::Brief => "brief",
        };
        Err(Error::UnknownName {
            kind: "format of --show-harm",
            name: name.to_owned(),
            help: "use text or json".to_owned(),
        })
    }
}

/// Says what a file is instead of listing its errors. It stays a finding: exit code 1 is released.
fn replace_errors(report: &mut Report, file: import::ForeignFile) {
    report.findings.truncate(1);
    if let Some(finding) = report.findings.first_mut() {
        finding.message = file.message;
        finding.help = Some(file.advice);
    }
}
