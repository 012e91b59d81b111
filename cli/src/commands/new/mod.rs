//! The `new` command: makes an estate from a few answers.
//!
//! Each question is an option, so the command line, the prompts and the form of `callboard.html` ask the same.

mod chain;
mod cluster;
mod draft;
pub(super) mod questions;

use std::path::{Path, PathBuf};

use callboard_validator::check;
use callboard_validator::finding::Severity;
use clap::Subcommand;

use self::draft::Draft;
use super::example::write_new_file;
use crate::answer::{Answer, Headline, Priority, Statement};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::render;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;
use crate::text::phrases::quote_argument;

pub(super) use chain::ChainAnswers;
pub(super) use cluster::ClusterAnswers;

/// Describe your own cluster or chain of calls with a few answers
///
/// In a terminal it asks its questions. Each is also an option.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard new cluster
  callboard new cluster --servers SQL1,SQL2 --witness file-share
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
    Cluster(ClusterAnswers),
    /// A user who calls a server, directly or through another; writes chain.toml
    Chain(ChainAnswers),
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let can_ask = io.asked.is_some();
    let draft = match &args.subject {
        Subject::Cluster(given) if can_ask && *given == ClusterAnswers::default() => {
            questions::ask::<ClusterAnswers>(io)?.to_draft(io.windows)?
        }
        Subject::Cluster(given) => given.to_draft(io.windows)?,
        Subject::Chain(given) if can_ask && *given == ChainAnswers::default() => {
            questions::ask::<ChainAnswers>(io)?.to_draft()?
        }
        Subject::Chain(given) => given.to_draft()?,
    };
    let (default_name, purpose, next) = match args.subject {
        Subject::Cluster(_) => ("cluster.toml", "see whether it would survive", "report"),
        Subject::Chain(_) => {
            ("chain.toml", "see who arrives; add --error with the message that you got", "hop")
        }
    };
    let text = draft.to_text();
    refuse_invalid(&text)?;
    let path = args.output.as_deref().unwrap_or(Path::new(default_name));
    write_new_file(path.to_owned(), text.into_bytes(), io)?;
    if path != Path::new(STANDARD_INPUT) {
        let command = CommandV1::callboard(format!("{next} {}", quote_argument(&portable_file_name(path))));
        print_answer(draft, purpose, command, io)?;
    }
    Ok(Exit::Ok)
}

/// Refuses answers that no cluster or chain can have, such as two servers of one name.
fn refuse_invalid(text: &str) -> Result<(), Error> {
    let files = |_: &str| Ok(text.as_bytes().to_vec());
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
    let sentences = |layout: &mut LayoutWriter<'_>| render::answer::print_answer(&answer, &[], layout);
    Ok(render::parts::print_answer(&answer.parts, &sentences, Detail::Only, io)?)
}
