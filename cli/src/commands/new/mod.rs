//! The `new` command: makes an estate from a few answers.
//!
//! Each question is an option, so the command line, the prompts and the form of `callboard.html` ask the same.

mod chain;
mod cluster;
mod draft;
mod interview;
pub(super) mod questions;
mod replies;
mod ssis;

use std::path::{Path, PathBuf};

use callboard_text::phrases::quote_argument;
use callboard_validator::check;
use callboard_validator::finding::Severity;
use clap::Subcommand;

use self::draft::Draft;
use self::interview::Interview;
use self::questions::{Answers, with_default_in_help};
use super::example::{prepare_new_file, write_new_file};
use super::options::output_name::save_result;
use crate::answer::{Answer, Headline, Priority, Statement};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::render;
use crate::render::parts::Detail;

pub(super) use chain::ChainAnswers;
pub(super) use cluster::ClusterAnswers;

/// Describe your own cluster or double hop by answering a few questions
///
/// Without options, it asks its questions in the terminal.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard new cluster
  callboard new cluster --servers SQL1,SQL2 --witness file-share
  callboard new cluster --servers SQL1,SQL2 --name SALES --ssis same-role
  callboard new chain --domain corp.example --via iis --via-server WEB1 --server DB1")]
pub(crate) struct Args {
    #[command(subcommand)]
    subject: Subject,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
enum Subject {
    /// A failover cluster with one role; writes cluster.toml
    #[command(mut_args = with_default_in_help::<ClusterAnswers>)]
    #[command(after_help = "Examples:
  callboard new cluster --servers SQL1,SQL2 --witness file-share --windows-server 2019")]
    Cluster(ClusterAnswers),
    /// A user who calls a server, directly or through another; writes chain.toml
    #[command(mut_args = with_default_in_help::<ChainAnswers>)]
    #[command(after_help = "Examples:
  callboard new chain --domain corp.example --via iis --via-server WEB1 --server DB1")]
    Chain(ChainAnswers),
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let (default_name, purpose, next) = match args.subject {
        Subject::Cluster(_) => ("cluster.toml", "see whether it would survive", "report"),
        Subject::Chain(_) => {
            ("chain.toml", "check the logon; add --error with the message that you got", "hop")
        }
    };

    let path = args.output.as_deref().unwrap_or(Path::new(default_name));
    let draft = match &args.subject {
        Subject::Cluster(given) => describe(given, path, io)?,
        Subject::Chain(given) => describe(given, path, io)?,
    };
    if path != Path::new(STANDARD_INPUT) {
        let quoted = |path: &Path| quote_argument(&portable_file_name(path));
        let (purpose, next) = match draft.before {
            Some(_) => ("get the steps that set up SSIS", format!("plan {}", quoted(&path_of_before(path)))),
            None => (purpose, next.to_owned()),
        };
        let command = CommandV1::callboard(format!("{next} {}", quoted(path)));
        print_answer(draft, purpose, command, io)?;
    }
    Ok(Exit::Ok)
}

/// Writes the estate that the options describe. Without options, a terminal is asked.
fn describe<A: Answers>(given: &A, path: &Path, io: &mut Io<'_>) -> Result<Draft, Error> {
    if io.asked.is_none() || *given != A::default() {
        return write_estate(given, path, io);
    }
    if path != Path::new(STANDARD_INPUT) {
        prepare_new_file(path.to_owned(), Vec::new())?;
    }
    let mut interview = Interview::default();
    let written = interview.ask::<A>(io).and_then(|answers| write_estate(&answers, path, io));
    if written.is_err() {
        interview.print_as_command::<A>(io)?;
    }
    written
}

fn write_estate(answers: &impl Answers, path: &Path, io: &mut Io<'_>) -> Result<Draft, Error> {
    let draft = answers.to_draft(io.windows)?;
    let text = draft.to_text();
    refuse_invalid(&draft)?;
    let mut others = Vec::from_iter(draft.before.iter().map(|before| (path_of_before(path), before)));
    others.extend(draft.attachments.iter().map(|(name, content)| (path.with_file_name(name), content)));
    if path == Path::new(STANDARD_INPUT) && !others.is_empty() {
        return Err(invalid("--ssis", "it writes several files, so name a file with -o"));
    }
    // All are checked before the first is written.
    let others =
        others.into_iter().map(|(path, content)| prepare_new_file(path, content.clone().into_bytes()));
    let others = others.collect::<Result<Vec<_>, _>>()?;
    write_new_file(path.to_owned(), text.into_bytes(), io)?;
    others.iter().try_for_each(|file| save_result(file, io))?;
    Ok(draft)
}

fn path_of_before(path: &Path) -> PathBuf {
    path.with_file_name(format!("{}-before.toml", path.file_stem().unwrap_or_default().to_string_lossy()))
}

/// Refuses answers that no cluster or chain can have, such as two servers of one name.
fn refuse_invalid(draft: &Draft) -> Result<(), Error> {
    let files =
        |name: &str| Ok(draft.attachments.get(name).cloned().unwrap_or_else(|| draft.to_text()).into_bytes());
    let report = check::estate(&files, "new.toml");
    match report.findings.iter().find(|finding| finding.severity == Severity::Error) {
        Some(finding) if report.model_for_call_analysis().is_none() => Err(invalid("new", &finding.message)),
        _ => Ok(()),
    }
}

fn invalid(what: &'static str, help: &str) -> Error {
    Error::Usage { what, help: help.to_owned() }
}

fn print_answer(draft: Draft, purpose: &str, next: CommandV1, io: &mut Io<'_>) -> Result<(), Error> {
    let mut answer = Answer::new(Headline::new(ToneV1::Neutral, "DESCRIBED").saying(draft.summary));
    answer.state(LabelV1::Assumed, draft.assumed);
    draft.unknown.into_iter().for_each(|fact| answer.lacks(fact));
    answer.add(Statement::next(Priority::Proceed, purpose).with_commands([next]));
    answer.basis = "Made from your answers; nothing was read from your servers.".to_owned();
    let answer = answer.finish();
    let sentences = render::answer::list_sentences(&answer);
    Ok(render::parts::print_answer(&answer.parts, &sentences, Detail::Only, io)?)
}
