//! The `report` command: writes one HTML page about estates or a change plan.

mod earlier;
mod examine;
pub(super) mod targets;

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use callboard_plan::model::PlanDocument;
use callboard_plan::planner::Plan;
use callboard_text::phrases::join_list;
use callboard_validator::change::{ClusterDescription, ESTATE_FILE};
use callboard_validator::check;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin};
use clap::ValueEnum;
use jiff::civil::Date;

use self::earlier::EarlierReport;
use self::examine::{MAX_FULL_REPORTS, Options, examine_all};
use self::targets::Targets;
use super::change::plan::list_remaining_problems;
use super::change::stored::LoadedPlan;
use super::options::files::prepare_output_file;
use super::options::output_name::{make_room, save_result};
use super::{accepted, save_files, sweep};
use crate::answer::FinishedAnswer;
use crate::answer::checkup::DescribedProblem;
use crate::answer::checkup::DescribedProblems;
use crate::answer::fleet::{Earlier, Fleet, reasons};
use crate::cluster_exports::access;
use crate::disk::write::{PendingWrite, write_atomically};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::WithAnswer;
use crate::json::checkup::StatusV1;
use crate::json::fleet::ClusterRowV1;
use crate::json::write_json;
use crate::notices::NoticeKind;
use crate::render;
use crate::render::parts::Detail;
use crate::report::estate::EstateReportV1;
use crate::report::fleet::row::Row;
use crate::report::fleet::since;
use crate::report::plan::PlanReportV1;
use crate::report::{ReportV1, html};
use crate::workers;

/// Check whether a cluster survives each failure and what to fix, and write an HTML page
///
/// The page needs no network. Without `--output` it is written to the current folder: `prod.html` for
/// `prod.toml`. A folder with several clusters gets a row for each, and a JSON file for the next `--since`.
/// Without `--fail-on`, the exit code is 0 whatever the page shows.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard report shipped:contoso
  callboard report prod -o prod.html           # `prod` is the folder that `import -o prod` made
  callboard report week2 --since week1.json    # all clusters in a folder, and what got worse
  callboard report plan.json -o change.html    # the page for a change board")]
pub(crate) struct Args {
    /// Estates, exports, a folder with those of many clusters, or one plan.json; `-` for standard input
    #[arg(required = true, value_name = "ESTATE")]
    paths: Vec<PathBuf>,
    /// Output format [default: html; for -o NAME.json, json]
    #[arg(long, value_enum)]
    format: Option<ReportFormat>,
    /// Say what is new, what remains and what is fixed since this report
    #[arg(long, value_name = "EARLIER.json")]
    since: Option<PathBuf>,
    /// Drop this cluster from the history, once it has no results, or else stop expecting its collector file; by its name or one of its nodes
    #[arg(long, value_name = "CLUSTER", requires = "since")]
    retire: Vec<String>,
    /// Exit with 1 if a cluster has one of these
    #[arg(long, value_enum, value_delimiter = ',', value_name = "WHAT")]
    fail_on: Vec<ReportFailOn>,
    /// Acknowledgments and accepted causes that ended before this day do not count [default: today, or the export's date
    /// if that is later]
    #[arg(long, value_name = "YYYY-MM-DD")]
    today: Option<Date>,
    /// Number of threads; the result is the same (default: one per core)
    #[arg(long, value_name = "N")]
    threads: Option<NonZeroUsize>,
    /// List every cluster, show all details, and print the entry that accepts each cause
    #[arg(long, short)]
    verbose: bool,
    /// Show this section below the answer
    #[arg(long, value_name = "NAME", value_parser = ["recovery"])]
    show: Option<String>,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ReportFormat {
    /// The report as one HTML page.
    Html,
    /// The data of the report as JSON, for programs.
    Json,
    /// Only the verdict, its reason and the next step; no page is written.
    Brief,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ReportFailOn {
    /// A problem or an unknown result that the report of --since did not have.
    New,
    /// Anything that is broken now, however long ago it began.
    Broken,
    /// Anything that is broken now or needs a fix.
    Problem,
    /// A server or file whose result is missing, stale or unreadable.
    Unread,
    /// A result that is missing, stale or unreadable, or that lacks facts.
    Unknown,
}

impl ReportFailOn {
    fn applies_to(self, cluster: &ClusterRowV1) -> bool {
        match self {
            ReportFailOn::New => cluster.is_worse(),
            ReportFailOn::Broken => cluster.status == StatusV1::BrokenNow,
            ReportFailOn::Problem => cluster.has_problem(),
            ReportFailOn::Unread => cluster.unknown.iter().any(reasons::is_unread),
            ReportFailOn::Unknown => !cluster.unknown.is_empty(),
        }
    }
}

/// The files that a report is written to.
struct Outputs {
    /// `None` for standard output.
    main: Option<PendingWrite>,
    /// The JSON beside the page of a folder, with its content.
    json: Option<PendingWrite>,
}

impl Args {
    fn is_scheduled(&self) -> bool {
        self.since.is_some() || !self.fail_on.is_empty()
    }

    fn effective_format(&self) -> ReportFormat {
        let is_json = self
            .output
            .as_ref()
            .is_some_and(|path| inputs::has_extension(&portable_file_name(path), &["json"]));
        self.format.unwrap_or(if is_json { ReportFormat::Json } else { ReportFormat::Html })
    }

    /// Returns the file to which the report is written; `None` for standard output.
    fn output_file(&self, first: &Path) -> Option<PathBuf> {
        match &self.output {
            Some(path) => (path != Path::new(STANDARD_INPUT)).then(|| path.clone()),
            None => (self.effective_format() == ReportFormat::Html).then(|| default_html_path(first)),
        }
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.cache_standard_input();
    let paths = targets::join_replica_results(inputs::expand_path_arguments(&args.paths), io);
    let file = args
        .output_file(&paths[0])
        .map(|path| prepare_html_file(&path, args.output.is_some(), io))
        .transpose()?;
    if !paths.iter().any(|path| is_plan_file(path, io)) {
        return report_clusters(args, &paths, file, io);
    }
    if paths.len() > 1 || args.is_scheduled() {
        return Err(Error::Usage {
            what: "report",
            help: "a plan gets a page of its own; name it alone".to_owned(),
        });
    }
    let mut report = ReportV1::empty();
    report.plan = Some(build_plan_report(&paths[0], io)?);
    write_report(args, &report, &report.short_answer(), None, Outputs { main: file, json: None }, io)?;
    Ok(Exit::Ok)
}

fn report_clusters(
    args: &Args,
    paths: &[PathBuf],
    file: Option<PendingWrite>,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    accepted::warn_about_unused_files(paths, io)?;
    let mut earlier = args.since.as_ref().map(|path| EarlierReport::read(path, io)).transpose()?;
    earlier.iter_mut().for_each(|earlier| earlier.retire_exports(&args.retire));
    let threads = args.threads.map_or_else(workers::core_count, usize::from);
    let Targets { all: targets, mut skipped, has_fleet, denials } = Targets::find(paths, threads, io);
    access::print_advice(&denials, io)?;
    // A few estates that are named one by one may be versions of one cluster, and a typing error must stop them.
    let is_one_collection = has_fleet || args.is_scheduled() || targets.len() > MAX_FULL_REPORTS;
    let options = Options { threads, today: args.today, has_namesake: false };
    let examined = examine_all(&targets, options, is_one_collection, io)?;
    drop(targets);
    skipped.extend(examined.skipped);
    let seemed_sound = examined.rows.iter().all(|row| row.json.status == StatusV1::NothingToFix);
    let before = earlier.as_ref().map_or(&[][..], |earlier| &earlier.clusters);
    let mut rows = since::compare(examined.rows, before, is_one_collection);
    rows.retain(|row| row.was_read() || !args.retire.iter().any(|name| row.json.is_called(name)));
    // An entry can be for a cluster that has not answered this week.
    if rows.iter().all(Row::was_read) {
        accepted::note_other_clusters(rows.iter().map(|row| &row.acceptances), io)?;
    }
    let notes = Vec::from_iter(rows.iter().map(|row| row.notes.clone()));
    let mut report = ReportV1::of_clusters(rows, examined.reports);
    let fleet = Fleet {
        clusters: &report.clusters,
        notes: &notes,
        earlier: earlier.as_ref().map(|one| Earlier { file: &one.file, version: &one.version }),
        sources: join_list(paths.iter().map(|path| portable_file_name(path)), "and"),
        is_dated_by_files: examined.is_dated_by_files,
        skipped: &skipped,
    };
    let has_several = report.clusters.len() > 1;
    // A week in which only one cluster has answered must not break the chain of reports.
    let is_in_series =
        has_fleet || paths.len() == 1 && (has_several || args.is_scheduled() && paths[0].is_dir());
    let mut json = match &file {
        Some(page) if is_in_series && args.output.is_none() && args.format.is_none() => {
            prepare_json_file(&page.path.with_extension("json"), args.since.as_deref(), io)?
        }
        _ => None,
    };
    // The report of one estate knows nothing of the files that could not become part of it.
    let lacks_files = seemed_sound && report.clusters.iter().any(|row| row.status == StatusV1::Unknown);
    let shown = (has_several || earlier.is_some() || lacks_files).then_some(&fleet);
    if shown.is_none() {
        let unknown = report.clusters.iter().flat_map(|row| &row.unknown);
        for reason in unknown.filter(|reason| reasons::is_unreadable(reason)) {
            io.notify(NoticeKind::Warning, reason.text.clone())?;
        }
    }
    if shown.is_none() && !skipped.is_empty() {
        let files = join_list(skipped.clone(), "and");
        io.notify(NoticeKind::Note, format!("skipped, as of no known type: {files}"))?;
    }

    let answer =
        shown.map_or_else(|| report.short_answer(), |fleet| report.fleet_answer(fleet, args.verbose));
    if let Some(json) = &mut json {
        json.bytes = to_json(&report, &answer)?;
    }
    if matches!(args.effective_format(), ReportFormat::Html) {
        report.estates.iter_mut().for_each(EstateReportV1::trim_for_page);
    }
    write_report(args, &report, &answer, shown, Outputs { main: file, json }, io)?;
    let fails = |cluster| args.fail_on.iter().any(|condition| condition.applies_to(cluster));
    Ok(if report.clusters.iter().any(fails) { Exit::Failed } else { Exit::Ok })
}

/// Prepares the JSON file that nobody has asked for, or says why it is left out.
fn prepare_json_file(
    path: &Path,
    since: Option<&Path>,
    io: &mut Io<'_>,
) -> Result<Option<PendingWrite>, Error> {
    let is_input = since
        .and_then(|since| since.canonicalize().ok())
        .is_some_and(|since| path.canonicalize().ok() == Some(since));
    let why = match prepare_html_file(path, false, io) {
        Ok(_) if is_input => "--since reads it; name another file with -o".to_owned(),
        Ok(file) => return Ok(Some(file)),
        Err(Error::Unwritable { why, .. }) => why,
        Err(other) => return Err(other),
    };
    io.notify(NoticeKind::Warning, format!("`{}` is not written: {why}", portable_file_name(path)))?;
    Ok(None)
}

fn to_json(report: &ReportV1, answer: &FinishedAnswer) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    write_json(&WithAnswer { answer: Some(answer), result: report }, &mut bytes)?;
    Ok(bytes)
}

fn write_report(
    args: &Args,
    report: &ReportV1,
    answer: &FinishedAnswer,
    fleet: Option<&Fleet<'_>>,
    outputs: Outputs,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let bytes = match (args.effective_format(), fleet) {
        (ReportFormat::Html, Some(fleet)) => report.to_fleet_html(fleet, &answer.parts).into_bytes(),
        (ReportFormat::Html, None) => report.to_html().into_bytes(),
        (ReportFormat::Json, _) => to_json(report, answer)?,
        (ReportFormat::Brief, _) => render::brief::to_text(answer, io.prefers_sentences)?.into_bytes(),
    };
    let Some(file) = outputs.main else { return Ok(io.out.write_all(&bytes)?) };
    let detail = Detail::of(args.verbose);
    let is_cut = !args.verbose && fleet.is_none() && report.plan.is_none() && !io.prefers_sentences;
    let parts = if is_cut {
        render::fitting::with_fitting_table(&render::parts::as_shown(&answer.parts, io), "failures")
    } else {
        detail.parts_of(answer).clone()
    };
    render::parts::print_answer(&parts, &render::answer::list_sentences(answer), detail, io)?;
    if args.show.is_some() {
        render::recovery::print_recoveries(&answer.advice, io.out)?;
    }
    if args.verbose && !report.offered_entries.is_empty() {
        writeln!(io.out)?;
        render::entries::print(&report.offered_entries, io.out)?;
        writeln!(io.out)?;
    }

    let file = PendingWrite { bytes, ..file };
    match outputs.json {
        Some(json) => {
            make_room(&file, false, io)?;
            save_files(&[file, json], io)
        }
        None => save_result(&file, io),
    }
}

/// Writes the answer that a command has printed to the file that `callboard.html` reads, if it has named one.
pub(crate) fn save_shown_answer(io: &mut Io<'_>) -> Result<(), Error> {
    let (Some(path), Some(parts)) = (io.answer_file.clone(), io.shown.get()) else { return Ok(()) };
    let bytes = crate::report::render_answer(parts).into_bytes();
    Ok(write_atomically(&[PendingWrite { bytes, ..prepare_output_file(&path, io)? }])?)
}

/// Names the page after its input: `prod.html` for `prod.toml`, `shipped:prod` or the folder `prod`.
fn default_html_path(input: &Path) -> PathBuf {
    let name = portable_file_name(input);
    let path = Path::new(name.strip_prefix(BUILT_IN_FILE_PREFIX).unwrap_or(&name));
    let stem = if path.is_dir() { path.file_name() } else { path.file_stem() };
    let mut file = stem.filter(|stem| *stem != STANDARD_INPUT).unwrap_or("report".as_ref()).to_owned();
    file.push(".html");
    file.into()
}

/// Prepares the HTML report's file before any work is done. An existing file is replaced only if it is an
/// earlier report, or an HTML file that the user named.
pub(super) fn prepare_html_file(path: &Path, is_named: bool, io: &mut Io<'_>) -> Result<PendingWrite, Error> {
    #[derive(serde::Deserialize)]
    struct Versioned {
        schema: String,
    }
    let (file, name) = (prepare_output_file(path, io)?, portable_file_name(path));
    let is_report = |old: &[u8]| {
        html::is_generated_by_callboard(old)
            || serde_json::from_slice::<Versioned>(old).is_ok_and(|json| json.schema == "report/1")
    };
    match file.expected_old_content.as_deref() {
        Some(old @ [_, ..])
            if !(is_report(old) || is_named && inputs::has_extension(&name, &["html", "htm"])) =>
        {
            Err(Error::Unwritable {
                name,
                why: "it is not a report of callboard; name another file with -o".to_owned(),
            })
        }
        _ => Ok(file),
    }
}

pub(super) fn is_plan_file(path: &Path, io: &Io<'_>) -> bool {
    let is_json_plan = |text: String| text.trim_start().starts_with('{') && text.contains("\"plan/1\"");
    !path.is_dir()
        && inputs::read_text(&portable_file_name(path), FileNameOrigin::Typed, io).is_ok_and(is_json_plan)
}

fn build_plan_report(path: &Path, io: &mut Io<'_>) -> Result<PlanReportV1, Error> {
    let stored = LoadedPlan::load(path, io)?;
    stored.refuse_if_outdated()?;
    let LoadedPlan { file_name: name, rehearsed_plan: plan, document, .. } = &stored;
    let cures = document.origin.problems.as_ref().map(|all| all.map(DescribedProblem::from_stored));
    describe_plan(name, plan, document, cures.as_ref(), io)
}

/// Returns the page of a plan that is not stored. Its commands name the file that `plan` suggests.
pub(super) fn render_plan_page(
    plan: &Plan,
    document: &PlanDocument,
    cures: Option<&DescribedProblems>,
    io: &mut Io<'_>,
) -> Result<String, Error> {
    let mut report = ReportV1::empty();
    report.plan = Some(describe_plan("plan.json", plan, document, cures, io)?);
    Ok(report.to_html())
}

fn describe_plan(
    name: &str,
    plan: &Plan,
    document: &PlanDocument,
    cures: Option<&DescribedProblems>,
    io: &mut Io<'_>,
) -> Result<PlanReportV1, Error> {
    let mut estates = [None, None];
    if document.origin.desired.is_some() && !document.steps.is_empty() {
        estates = [
            embedded_estate_report(plan.initial_cluster.description(), io)?,
            embedded_estate_report(plan.final_cluster.description(), io)?,
        ];
    }
    let remaining = list_remaining_problems(plan, document, None, io);
    Ok(PlanReportV1::new(name, plan, document, cures, remaining.as_ref(), estates))
}

/// Builds the report on the single faults of an estate that is embedded in a plan.
fn embedded_estate_report(
    description: &ClusterDescription,
    io: &mut Io<'_>,
) -> Result<Option<EstateReportV1>, Error> {
    let mut report = check::estate(&description.files(), ESTATE_FILE);
    let Some(estate) = report.estate.take() else { return Ok(None) };
    let examined = sweep::sweep_with_defaults(ESTATE_FILE.to_owned(), &estate, report, Some(1), None, io)?;
    // The page of a plan shows no cures.
    Ok(Some(EstateReportV1::from_analysis(&examined, None, || None, &io.stop)))
}
