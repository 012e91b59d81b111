//! The `plan` command: finds and rehearses the steps from one estate to another.

use std::path::PathBuf;

use callboard_validator::source::text::decode;
use clap::ValueEnum;
use jiff::Timestamp;

use super::stored;
use crate::commands::options::files::prepare_output_file;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::commands::read_description;
use crate::disk::name_of;
use crate::disk::write::{self, PendingWrite};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::answer::Answered;
use crate::json::plan::PlanV1;
use crate::json::plan::{EmbeddedEstateV1, OriginV1};
use crate::json::write_json;
use crate::plan::checklist::checklist;
use crate::plan::planner::other_cluster;
use crate::plan::stored::PlanFileError;
use crate::progress::Progress;
use crate::text::printable;
use crate::{answer, inputs, render};

/// Find and rehearse the steps from one estate to another
///
/// Each step is simulated with its interruption, its failures and its undo. `-o plan.json` keeps the plan for
/// `apply` and `gate`. The exit code is 1 if the gate is closed.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", sections(render::plan::SECTIONS)))]
#[command(after_help = "Examples:
  callboard plan shipped:k2-before shipped:k2 -o plan.json
  callboard plan shipped:k2d --change patch
  callboard plan plan.json -o new-plan.json")]
pub(crate) struct Args {
    /// The current cluster, as an estate or its exports. Alone: a stored plan to make again
    current: PathBuf,
    /// The desired cluster
    #[arg(conflicts_with = "change")]
    desired: Option<PathBuf>,
    /// A change that two estates cannot describe
    #[arg(long, value_enum)]
    change: Option<NamedChange>,
    /// With patch: the update of Windows that each node gets, such as KB5031989. Not for updates of SQL
    /// Server, which Get-HotFix does not list
    #[arg(long, value_name = "KB", conflicts_with = "desired", value_parser = parse_update)]
    update: Option<String>,
    /// With patch and no --update: a node is done if it was restarted after this time, such as
    /// 2026-03-14T20:00Z [default: the present]
    #[arg(long, value_name = "TIME", value_parser = parse_time,  conflicts_with_all = ["desired", "update"])]
    since: Option<Timestamp>,
    /// Treat a resource, role or network as renamed, not replaced. Needed for a disk; most other renames are
    /// detected
    #[arg(long = "rename", value_name = "OLD=NEW", value_parser = parse_rename, requires = "desired")]
    renames: Vec<[String; 2]>,
    /// Open the gate although the rehearsal found problems. The reason appears in every output
    #[arg(long = "override", value_name = "REASON", value_parser = parse_reason)]
    overridden: Option<String>,
    /// Output format [default: text; for -o NAME.json, the plan in the file and text on the screen]
    #[arg(long, value_enum)]
    format: Option<PlanFormat>,
    #[command(flatten)]
    view: View,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum NamedChange {
    /// Drain, update, restart and resume the nodes, one after the other
    Patch,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum PlanFormat {
    Text,
    Json,
    Brief,
    Checklist,
}

fn parse_update(written: &str) -> Result<String, &'static str> {
    written
        .trim()
        .trim_start_matches(['K', 'k', 'B', 'b'])
        .trim()
        .parse::<u32>()
        .map(|number| format!("KB{number}"))
        .map_err(|_| "name an update such as KB5031989")
}

fn parse_time(written: &str) -> Result<Timestamp, &'static str> {
    written
        .parse()
        .map_err(|_| "write it with its time zone, as in 2026-03-14T20:00Z or 2026-03-14T21:00+01:00")
}

fn parse_rename(written: &str) -> Result<[String; 2], &'static str> {
    let (old, new) = written.split_once('=').ok_or("write it as OLD=NEW")?;
    Ok([old, new].map(|name| name.trim().to_owned()))
}

fn parse_reason(written: &str) -> Result<String, &'static str> {
    if written.contains(char::is_alphanumeric) { Ok(written.trim().to_owned()) } else { Err("say why") }
}

impl Args {
    /// Returns the `.json` output path if the plan is to be saved there while the text answer goes to the
    /// screen.
    pub(crate) fn plan_file(&self) -> Option<&PathBuf> {
        self.output
            .as_ref()
            .filter(|path| self.format.is_none() && inputs::ends_with(&name_of(path), &["json"]))
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let file = args.plan_file().map(|path| prepare_output_file(path, io)).transpose()?;
    if let Some(PendingWrite { path, replaces: Some(bytes), .. }) = &file
        && !bytes.is_empty()
        && !decode(bytes.clone()).is_ok_and(|old| old.text.contains("\"plan/1\""))
    {
        return Err(Error::Unwritable {
            name: name_of(path),
            why: "it is not a plan, and may be an export: name another file".to_owned(),
        });
    }
    let origin = if args.desired.is_none() && args.change.is_none() {
        stored_origin(args, io)?
    } else {
        let Some(origin) = read_origin(args, io)? else { return Ok(Exit::Stale) };
        origin
    };
    let progress = Progress::start("rehearsing", io);
    let plan = origin.plan()?;
    let mut document = PlanV1::of(&plan, origin);
    drop(progress);
    let next = match args.plan_file() {
        Some(path) => answer::plan::hand_over(&name_of(path)),
        None => {
            "Keep the plan with -o plan.json, then: callboard apply plan.json --backend script".to_owned()
        }
    };
    document.seal(&answer::plan::of(&plan, &document, &next));
    let answer = answer::plan::of(&plan, &document, &next);
    let show = |format, io: &mut Io<'_>| {
        args.view.write(
            format,
            &answer,
            || &document,
            (render::plan::SECTIONS, &|name, out| render::plan::section(&document, &answer, name, out)),
            io,
        )
    };
    match args.format.unwrap_or(PlanFormat::Text) {
        PlanFormat::Text => show(AnswerFormat::Text, io)?,
        PlanFormat::Json => show(AnswerFormat::Json, io)?,
        PlanFormat::Brief => show(AnswerFormat::Brief, io)?,
        PlanFormat::Checklist => io.out.write_all(checklist(&document).as_bytes())?,
    }
    if let Some(mut file) = file {
        write_json(&Answered { answer: Some(&answer), result: &document }, &mut file.bytes)?;
        write::write(&[file])?;
    }
    Ok(if document.gate.open { Exit::Ok } else { Exit::Failed })
}

/// Reads the current and desired estates. Prints an error and returns `None` if they describe different
/// clusters.
fn read_origin(args: &Args, io: &mut Io<'_>) -> Result<Option<OriginV1>, Error> {
    let current = read_description(&args.current, io)?;
    let desired = args.desired.as_ref().map(|path| read_description(path, io)).transpose()?;
    if let Some((one, other)) = desired.as_ref().and_then(|desired| other_cluster(&current, desired)) {
        writeln!(
            io.err,
            "callboard: {}",
            printable(&format!("the estates describe two clusters, {one} and {other}; a plan changes one"))
        )?;
        return Ok(None);
    }
    Ok(Some(OriginV1 {
        current: EmbeddedEstateV1::of(&current.reduced_for(desired.as_ref().unwrap_or(&current))),
        since: (desired.is_none() && args.update.is_none())
            .then(|| format!("{:.0}", args.since.unwrap_or_else(Timestamp::now))),
        desired: desired.map(|desired| EmbeddedEstateV1::of(&desired.reduced_for(&current))),
        renames: args.renames.clone(),
        update: args.update.clone(),
        overridden: args.overridden.clone(),
    }))
}

/// Reads the estates embedded in a stored plan. Its override is dropped, because this version may raise other
/// objections.
fn stored_origin(args: &Args, io: &mut Io<'_>) -> Result<OriginV1, Error> {
    let usage = || Error::Usage {
        what: "plan",
        help: "name the desired estate too, or --change patch; only a stored plan stands alone".to_owned(),
    };
    if args.update.is_some() || args.since.is_some() {
        return Err(usage());
    }
    match stored::open(&args.current, io) {
        Ok((_, Ok(file))) => Ok(OriginV1 { overridden: args.overridden.clone(), ..file.origin }),
        Err(error) if inputs::ends_with(&name_of(&args.current), &["json"]) => Err(error),
        Ok((_, Err(PlanFileError::NotAPlan))) | Err(_) => Err(usage()),
        Ok((name, Err(defect))) => Err(stored::unreadable(&name, defect)),
    }
}
