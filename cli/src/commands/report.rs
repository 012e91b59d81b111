//! `report`.

use std::path::{Path, PathBuf};

use callboard_validator::change::{Description, ESTATE_FILE};
use callboard_validator::check;
use callboard_validator::files::{Origin, SHIPPED};
use clap::ValueEnum;

use super::change::stored::LoadedPlan;
use super::options::files::prepare_output_file;
use super::{sweep, with_or_without_cluster};
use crate::disk::write::{self, PendingWrite};
use crate::disk::{STANDARD_INPUT, name_of};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::Answered;
use crate::json::write_json;
use crate::progress::Progress;
use crate::render;
use crate::render::layout::Layout;
use crate::report::calls::CallsReportV1;
use crate::report::estate::EstateReportV1;
use crate::report::plan::PlanReportV1;
use crate::report::{ReportV1, html};
use crate::text::printable;

/// Maximum estates on one page. Each can take up to 1 MB.
const MAX_ESTATES: usize = 20;

/// Write one HTML page: would we survive, what is wrong, what if each thing fails
///
/// The page needs no network. Without `--output` it is written to the current folder: `prod.html` for `prod.toml`.
/// The exit code is 0 whatever the page shows.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Estates or exports of a cluster, or one plan.json; `-` for standard input
    #[arg(required = true, value_name = "ESTATE")]
    paths: Vec<PathBuf>,
    /// Output format [default: html; for -o NAME.json, json]
    #[arg(long, value_enum)]
    format: Option<Format>,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// The page, as a file.
    Html,
    /// Everything that the page shows, for programs.
    Json,
}

impl Args {
    fn format(&self) -> Format {
        let is_json = self.output.as_ref().is_some_and(|path| inputs::ends_with(&name_of(path), &["json"]));
        self.format.unwrap_or(if is_json { Format::Json } else { Format::Html })
    }

    /// The file that gets the result; `None` for standard output.
    fn destination(&self, first: &Path) -> Option<PathBuf> {
        match &self.output {
            Some(path) => (path != Path::new(STANDARD_INPUT)).then(|| path.clone()),
            None => (self.format() == Format::Html).then(|| default_file(first)),
        }
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let paths = inputs::expanded(&args.paths);
    if paths.len() > MAX_ESTATES {
        let help = format!(
            "one page takes at most {MAX_ESTATES} estates; for the exports of one cluster, name their folder"
        );
        return Err(Error::Usage { what: "report", help });
    }
    let file =
        args.destination(&paths[0]).map(|path| reserve_page(&path, args.output.is_some(), io)).transpose()?;
    let mut report = ReportV1::empty();
    match &paths[..] {
        [path] if is_plan(path, io) => report.plan = Some(plan_report(path, io)?),
        _ if paths.iter().any(|path| is_plan(path, io)) => {
            return Err(Error::Usage {
                what: "report",
                help: "a plan gets a page of its own; name it alone".to_owned(),
            });
        }
        _ => paths.iter().try_for_each(|path| add_estate(&mut report, path, io))?,
    }
    let (answer, mut bytes) = (report.answer(), Vec::new());
    match args.format() {
        Format::Html => bytes = report.to_html().into_bytes(),
        Format::Json => write_json(&Answered { answer: Some(&answer), result: &report }, &mut bytes)?,
    }
    let Some(file) = file else {
        io.out.write_all(&bytes)?;
        return Ok(Exit::Ok);
    };
    let name = name_of(&file.path);
    write::write(&[PendingWrite { bytes, ..file }])?;
    render::answer::text(&answer, &[], &mut Layout::of(io))?;
    let hint = if args.format() == Format::Html { "; open it in a browser" } else { "" };
    writeln!(io.out, "Wrote {}{hint}.", printable(&name))?;
    Ok(Exit::Ok)
}

/// Names the page after its input: `prod.html` for `prod.toml`, `shipped:prod` or the folder `prod`.
fn default_file(input: &Path) -> PathBuf {
    let name = name_of(input);
    let path = Path::new(name.strip_prefix(SHIPPED).unwrap_or(&name));
    let stem = if path.is_dir() { path.file_name() } else { path.file_stem() };
    let mut file = stem.filter(|stem| *stem != STANDARD_INPUT).unwrap_or("report".as_ref()).to_owned();
    file.push(".html");
    file.into()
}

/// Makes sure, before any work, that the result replaces only an earlier report, or a page that the user named.
pub(super) fn reserve_page(path: &Path, is_named: bool, io: &mut Io<'_>) -> Result<PendingWrite, Error> {
    let (file, name) = (prepare_output_file(path, io)?, name_of(path));
    let is_report = |old: &[u8]| {
        html::is_own_page(old)
            || serde_json::from_slice::<serde_json::Value>(old).is_ok_and(|json| json["schema"] == "report/1")
    };
    match file.replaces.as_deref() {
        Some(old @ [_, ..])
            if !(is_report(old) || is_named && inputs::ends_with(&name, &["html", "htm"])) =>
        {
            Err(Error::Unwritable {
                name,
                why: "it is not a report of callboard; name another file with -o".to_owned(),
            })
        }
        _ => Ok(file),
    }
}

fn is_plan(path: &Path, io: &Io<'_>) -> bool {
    let is_json_plan = |text: String| text.trim_start().starts_with('{') && text.contains("\"plan/1\"");
    !path.is_dir() && inputs::text(&name_of(path), Origin::Typed, io).is_ok_and(is_json_plan)
}

fn add_estate(page: &mut ReportV1, path: &Path, io: &mut Io<'_>) -> Result<(), Error> {
    let name = inputs::estate(path, io)?;
    let (estate, report) = with_or_without_cluster(&name, io)?;
    if estate.cluster.nodes.is_empty() {
        page.without_cluster.push(CallsReportV1::of(name, &estate, &report));
        return Ok(());
    }
    let examined = sweep::examine(name, &estate, report, None, io)?;
    let _progress = Progress::start("simulating the replays", io);
    page.estates.push(EstateReportV1::of(&examined, &io.stop));
    Ok(())
}

fn plan_report(path: &Path, io: &mut Io<'_>) -> Result<PlanReportV1, Error> {
    let stored = LoadedPlan::read(path, io)?;
    stored.refuse_if_outdated()?;
    let LoadedPlan { name, plan, document, .. } = &stored;
    let mut estates = [None, None];
    if document.origin.desired.is_some() && !document.steps.is_empty() {
        estates =
            [carried_report(plan.start.description(), io)?, carried_report(plan.end.description(), io)?];
    }
    Ok(PlanReportV1::of(name, plan, document, estates))
}

/// Reports on the single faults of an estate that a plan carries.
fn carried_report(description: &Description, io: &mut Io<'_>) -> Result<Option<EstateReportV1>, Error> {
    let mut report = check::estate(&description.files(), ESTATE_FILE);
    let Some(estate) = report.estate.take() else { return Ok(None) };
    let examined = sweep::examine(ESTATE_FILE.to_owned(), &estate, report, Some(1), io)?;
    Ok(Some(EstateReportV1::of(&examined, &io.stop)))
}
