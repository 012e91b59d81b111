//! The `report` command: writes one HTML page about estates or a change plan.

use std::path::{Path, PathBuf};

use callboard_validator::change::{ClusterDescription, ESTATE_FILE};
use callboard_validator::check;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin};
use clap::ValueEnum;

use super::change::plan::list_remaining_problems;
use super::change::stored::LoadedPlan;
use super::options::files::prepare_output_file;
use super::options::output_name::save_result;
use super::{read_estate_cluster_optional, sweep};
use crate::disk::write::{PendingWrite, write_atomically};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::WithAnswer;
use crate::json::plan::PlanV1;
use crate::json::write_json;
use crate::plan::planner::Plan;
use crate::progress::ProgressLine;
use crate::render;
use crate::render::parts::Detail;
use crate::report::calls::ServiceCallsReportV1;
use crate::report::estate::EstateReportV1;
use crate::report::plan::PlanReportV1;
use crate::report::{ReportV1, html};

/// The maximum number of estates on one report page. Each can take up to 1 MB.
const MAX_ESTATES_PER_REPORT: usize = 20;

/// Write one HTML page: would we survive, what is wrong, what if each thing fails
///
/// The page needs no network. Without `--output` it is written to the current folder: `prod.html` for
/// `prod.toml`. The exit code is 0 whatever the page shows.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard report shipped:contoso
  callboard report prod -o prod.html           # `prod` is the folder that `import -o prod` made
  callboard report plan.json -o change.html    # the page for a change board")]
pub(crate) struct Args {
    /// Estates or exports of a cluster, or one plan.json; `-` for standard input
    #[arg(required = true, value_name = "ESTATE")]
    paths: Vec<PathBuf>,
    /// Output format [default: html; for -o NAME.json, json]
    #[arg(long, value_enum)]
    format: Option<ReportFormat>,
    /// Show the answer in whole sentences too
    #[arg(long, short)]
    verbose: bool,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ReportFormat {
    /// The report as one HTML page.
    Html,
    /// The data of the report as JSON, for programs.
    Json,
}

impl Args {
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
    let paths = inputs::expand_path_arguments(&args.paths);
    if paths.len() > MAX_ESTATES_PER_REPORT {
        let help = format!(
            "one page takes at most {MAX_ESTATES_PER_REPORT} estates; for the exports of one cluster, name their folder"
        );
        return Err(Error::Usage { what: "report", help });
    }
    let file = args
        .output_file(&paths[0])
        .map(|path| prepare_html_file(&path, args.output.is_some(), io))
        .transpose()?;
    let mut report = ReportV1::empty();
    match &paths[..] {
        [path] if is_plan_file(path, io) => report.plan = Some(build_plan_report(path, io)?),
        _ if paths.iter().any(|path| is_plan_file(path, io)) => {
            return Err(Error::Usage {
                what: "report",
                help: "a plan gets a page of its own; name it alone".to_owned(),
            });
        }
        _ => paths.iter().try_for_each(|path| add_estate_report(&mut report, path, io))?,
    }
    let (answer, mut bytes) = (report.short_answer(), Vec::new());
    match args.effective_format() {
        ReportFormat::Html => bytes = report.to_html().into_bytes(),
        ReportFormat::Json => write_json(&WithAnswer { answer: Some(&answer), result: &report }, &mut bytes)?,
    }
    let Some(file) = file else {
        io.out.write_all(&bytes)?;
        return Ok(Exit::Ok);
    };
    let detail = Detail::of(args.verbose);
    render::parts::print_answer(
        &answer.parts,
        &|layout| render::answer::print_answer(&answer, &[], layout),
        detail,
        io,
    )?;
    save_result(&PendingWrite { bytes, ..file }, io)?;
    Ok(Exit::Ok)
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
    let (file, name) = (prepare_output_file(path, io)?, portable_file_name(path));
    let is_report = |old: &[u8]| {
        html::is_generated_by_callboard(old)
            || serde_json::from_slice::<serde_json::Value>(old).is_ok_and(|json| json["schema"] == "report/1")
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

fn add_estate_report(page: &mut ReportV1, path: &Path, io: &mut Io<'_>) -> Result<(), Error> {
    let name = inputs::resolve_estate(path, io)?;
    let (estate, report) = read_estate_cluster_optional(&name, io)?;
    if estate.cluster.nodes.is_empty() {
        page.without_cluster.push(ServiceCallsReportV1::new(name, &estate, &report));
        return Ok(());
    }
    let examined = sweep::sweep_with_defaults(name, &estate, report, None, io)?;
    let _progress = ProgressLine::start("simulating the replays", io);
    let describe = || ClusterDescription::read(io.files.as_ref(), &examined.fault_sweep_result.path);
    page.estates.push(EstateReportV1::from_analysis(&examined, describe, &io.stop));
    Ok(())
}

fn build_plan_report(path: &Path, io: &mut Io<'_>) -> Result<PlanReportV1, Error> {
    let stored = LoadedPlan::load(path, io)?;
    stored.refuse_if_outdated()?;
    let LoadedPlan { file_name: name, rehearsed_plan: plan, regenerated_json: document, .. } = &stored;
    describe_plan(name, plan, document, io)
}

/// Returns the page of a plan that is not stored. Its commands name the file that `plan` suggests.
pub(super) fn render_plan_page(plan: &Plan, document: &PlanV1, io: &mut Io<'_>) -> Result<String, Error> {
    let mut report = ReportV1::empty();
    report.plan = Some(describe_plan("plan.json", plan, document, io)?);
    Ok(report.to_html())
}

fn describe_plan(name: &str, plan: &Plan, document: &PlanV1, io: &mut Io<'_>) -> Result<PlanReportV1, Error> {
    let mut estates = [None, None];
    if document.origin.desired.is_some() && !document.steps.is_empty() {
        estates = [
            embedded_estate_report(plan.initial_cluster.description(), io)?,
            embedded_estate_report(plan.final_cluster.description(), io)?,
        ];
    }
    let remaining = list_remaining_problems(plan, document, None, io);
    Ok(PlanReportV1::new(name, plan, document, remaining.as_ref(), estates))
}

/// Builds the report on the single faults of an estate that is embedded in a plan.
fn embedded_estate_report(
    description: &ClusterDescription,
    io: &mut Io<'_>,
) -> Result<Option<EstateReportV1>, Error> {
    let mut report = check::estate(&description.files(), ESTATE_FILE);
    let Some(estate) = report.estate.take() else { return Ok(None) };
    let examined = sweep::sweep_with_defaults(ESTATE_FILE.to_owned(), &estate, report, Some(1), io)?;
    // The page of a plan shows no cures.
    Ok(Some(EstateReportV1::from_analysis(&examined, || None, &io.stop)))
}
