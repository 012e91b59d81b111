//! `validate`.

mod clusters;
pub mod show_harm;
pub mod suggest;
mod targets;

use std::collections::BTreeSet;
use std::path::PathBuf;

use callboard_validator::files::Files;
use callboard_validator::finding::{Report, Severity};
use callboard_validator::{check, import};
use jiff::civil::Date;

use super::options::selection::Selection;
use super::{FailOn, Format};
use crate::commands::options::view::{View, sections};
use crate::disk::identity;
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::{self, Checked, FindingsFormat};
use crate::inputs::{self, InFolder};
use crate::io::Io;
use crate::progress::Progress;
use crate::render;
use targets::Targets;

/// Check estates, scenarios, SSIS configuration files and registry exports for mistakes
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", sections(render::findings::SECTIONS)))]
pub struct Args {
    /// Files or folders to check, `-` for standard input
    #[arg(required_unless_present = "show_harm")]
    paths: Vec<PathBuf>,
    /// Show why a finding matters: simulate a small scenario that goes wrong
    #[arg(long, value_name = "CODE", conflicts_with_all = ["paths", "Selection"])]
    show_harm: Option<String>,
    /// Exit with 1 on findings of this severity or above
    #[arg(long, value_enum, default_value_t)]
    fail_on: FailOn,
    /// Today's date; acknowledgements that ended before it do not count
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
    view: View,
}

/// Reads, checks, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if let Some(code) = &args.show_harm {
        return show_harm::run(code, args.format.try_into()?, io);
    }
    let rules = args.selection.rules()?;
    let targets = Targets::of(&inputs::expanded(&args.paths), io)?;
    let progress = Progress::start("checking files", io);
    let (names, mut reports, all_read) = check_all(&targets, args.today, io.files.as_ref())?;
    drop(progress);
    for (name, report) in names.iter().zip(&mut reports) {
        args.selection.apply(name, report);
    }
    let fail_on = Severity::from(args.fail_on);
    let failed = reports.iter().any(|report| report.worst().is_some_and(|worst| worst >= fail_on));
    let exit = match (all_read, failed) {
        (false, _) => Exit::CouldNot,
        (true, true) => Exit::Failed,
        (true, false) => Exit::Ok,
    };
    if args.suggest {
        suggest::run(&reports, args.write, io)?;
        return Ok(exit);
    }
    // JUnit has a verdict for each file, and SARIF counts repetitions.
    if !matches!(args.format, FindingsFormat::Junit | FindingsFormat::Sarif) {
        drop_repetitions(&mut reports);
    }
    let checked = Checked { names: &names, reports: &reports, rules: &rules, fail_on };
    formats::write(args.format, checked, io)?;
    if args.format == FindingsFormat::Text {
        let colour = io.colour;
        args.view.write_sections(
            render::findings::SECTIONS,
            &|name, out| render::findings::section(&reports, colour, name, out),
            io,
        )?;
    }
    Ok(exit)
}

/// Checks each file by itself, then the files that no estate names with each other. Tells too whether all could be read.
fn check_all(
    targets: &Targets,
    today: Option<Date>,
    files: &dyn Files,
) -> Result<(Vec<String>, Vec<Report>, bool), Error> {
    let mut names: Vec<String> = Vec::new();
    let mut reports: Vec<Report> = Vec::new();
    let (mut read, mut checked) = (BTreeSet::new(), BTreeSet::new());
    let mut alone: Vec<String> = Vec::new();
    let mut all_read = true;
    for name in targets.asked.iter().chain(&targets.beside) {
        // An estate is judged for itself, whatever a scenario changes of it.
        if is_artefact(name) && read.contains(&identity(name)) || !checked.insert(identity(name)) {
            continue;
        }
        let is_typed = !targets.in_folders.contains(name);
        let in_folder = InFolder(files);
        let report = check::check_on(if is_typed { files } else { &in_folder }, name, today);
        match Error::unreadable(&report, name) {
            Some(error) if is_typed => return Err(error),
            Some(_) => all_read = false,
            None if is_artefact(name) => alone.push(name.clone()),
            None => {}
        }
        if !is_artefact(name) {
            read.extend(report.sources.names().map(identity));
        }
        names.push(name.clone());
        reports.push(report);
    }
    if let (true, Some(last)) = (alone.len() > 1, reports.last_mut()) {
        last.merge(check::check_together(files, &alone));
    }
    for (name, notes) in &targets.notes {
        let found = import::as_report(notes);
        match names.iter().position(|checked| checked == name) {
            Some(estate) => reports[estate].merge(found),
            None => {
                names.push(name.clone());
                reports.push(found);
            }
        }
    }
    Ok((names, reports, all_read))
}

/// Leaves each finding once, although every scenario reads its estate again: with the estate, where that was checked itself.
fn drop_repetitions(reports: &mut [Report]) {
    let mut reports: Vec<&mut Report> = reports.iter_mut().collect();
    let names_an_estate =
        |report: &Report| report.sources.names().skip(1).any(|name| inputs::ends_with(name, &["toml"]));
    reports.sort_by_key(|report| names_an_estate(report));
    let mut seen = BTreeSet::new();
    for Report { findings, sources, .. } in reports {
        let files: Vec<PathBuf> = sources.names().map(identity).collect();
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

/// Whether a name is that of a configuration file or a registry export.
fn is_artefact(name: &str) -> bool {
    let lower = name.to_lowercase();
    lower.ends_with(".reg") || lower.ends_with(".xml")
}

/// `--show-harm` knows fewer formats.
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
