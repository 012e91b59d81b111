//! `explain` without a subcommand: looks up a rule, source or message, or finds the incidents in logs.

use callboard_diagnosis::log_errors::LogErrors;
use callboard_diagnosis::reference::coverage::Source;
use callboard_diagnosis::reference::messages::entries;
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult, find};
use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::finding::Severity;
use callboard_validator::import::describe_check;
use callboard_validator::logs::Cause;
use callboard_validator::rule::Rule;
use callboard_validator::rules::{RULES, by_code, by_name};
use callboard_validator::syntax::nearest::nearest;

use super::arguments::{self, Arguments};
use super::clocks::ClockOptions;
use super::input::{self, ExplainInput};
use super::logs::{LogFindings, print_logs};
use super::text::TextQuery;
use crate::answer::incident::lines::describe_cause;
use crate::commands::Format;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::explain::ExplainV1;
use crate::json::symptom::InquiryV1;
use crate::json::write_json;
use crate::library;
use crate::render;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;

/// The arguments of `explain` without a subcommand.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Args {
    /// A message, an event, an error number, a rule's code or the id of a source; log files or their folder,
    /// and optionally your estate or export; `-` for standard input
    #[arg(value_name = "CODE-OR-MESSAGE", required_unless_present = "list", allow_negative_numbers = true)]
    pub(super) words: Vec<String>,
    /// Print every message and code that is known, a line each
    #[arg(long, conflicts_with = "words")]
    list: bool,
    /// Show every match in full, with its sources; for logs, show every incident and its whole timeline
    #[arg(short, long)]
    pub(super) verbose: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    pub(super) format: ExplainFormat,
    #[command(flatten)]
    clocks: ClockOptions,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum ExplainFormat {
    /// Text for people
    #[default]
    Text,
    /// JSON for programs
    Json,
    /// The history in logs as one page; any other answer is text
    Html,
}

impl ExplainFormat {
    fn without_page(self) -> Format {
        match self {
            ExplainFormat::Text | ExplainFormat::Html => Format::Text,
            ExplainFormat::Json => Format::Json,
        }
    }
}

/// Runs `callboard explain`: prints the documentation of a validation rule or cited source, explains the
/// known error messages in a text, or lists the incidents in logs.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.list {
        match args.format.without_page() {
            Format::Json => write_json(&ExplainV1::matches("", entries()), io.out)?,
            Format::Text => render::message::list(io.out)?,
        }
        return Ok(Exit::Ok);
    }
    let Arguments { subject, question, cluster } = arguments::split(&args.words, io);
    let words = subject.join(" ");
    let is_reserved = words.starts_with(BUILT_IN_FILE_PREFIX) || looks_like_rule_code(&words);
    let names = if is_reserved { input::shipped_logs(&words) } else { input::existing_files(&subject) };
    let input = match names {
        Some(names) => Some(ExplainInput::from_files(&names, io)?),
        None => None,
    };
    let mut input = match input {
        Some(input) if !input.file_summaries.is_empty() => input,
        Some(_) if words.contains(['/', '\\', '.']) => return Err(input::no_logs_error(&words)),
        // A word may happen to be the name of a folder that has no logs.
        _ => ExplainInput::from_text(words)?,
    };
    if !input.is_log() && print_rule_source_or_file(&input.query_text, args, io)? {
        return Ok(Exit::Ok);
    }
    if let Some(output) = describe_check(&input.query_text).filter(|_| !input.is_log()) {
        super::checks::print_check(&input.query_text, &output, args.format.without_page(), io)?;
        return Ok(Exit::Ok);
    }
    args.clocks.apply(&mut input)?;
    print_messages_and_incidents(input, question.as_deref(), cluster, args, io)
}

/// Prints the built-in example file, validation rule or cited source that a query names. Returns false if it
/// names none.
fn print_rule_source_or_file(query: &str, args: &Args, io: &mut Io<'_>) -> Result<bool, Error> {
    let format = args.format.without_page();
    if let Some(name) = query.trim().strip_prefix(BUILT_IN_FILE_PREFIX) {
        match format {
            Format::Text => print_built_in_example(name, io)?,
            Format::Json => {
                let help = "a shipped file is printed as it is".to_owned();
                return Err(Error::Usage { what: "--format json", help });
            }
        }
    } else if let Some(rule) = find_rule_in_query(query) {
        match format {
            Format::Json => write_json(&ExplainV1::rule(query, rule), io.out)?,
            Format::Text => {
                render::page::render(rule, io.out)?;
                if args.verbose {
                    render::page::print_source_ids(rule, io.out)?;
                }
            }
        }
    } else if let Some(source) = Source::named(query.trim()) {
        match format {
            Format::Json => write_json(&ExplainV1::source(query, &source), io.out)?,
            Format::Text => render::source::render(&source, io.out)?,
        }
    } else {
        return if looks_like_rule_code(query.trim()) { Err(unknown_rule_error(query)) } else { Ok(false) };
    }
    Ok(true)
}

/// Prints a built-in example file (`shipped:NAME`), for users to copy and edit.
fn print_built_in_example(name: &str, io: &mut Io<'_>) -> Result<(), Error> {
    let copy = library::relocatable_built_in_copy(name).map_err(|help| Error::UnknownName {
        kind: "shipped file",
        name: format!("{BUILT_IN_FILE_PREFIX}{name}"),
        help,
    })?;
    Ok(io.out.write_all(&copy)?)
}

fn print_messages_and_incidents(
    input: ExplainInput,
    question: Option<&str>,
    cluster: Option<&str>,
    args: &Args,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    let is_log = input.is_log();
    let foreign_file = (!is_log).then(|| input.foreign_file_error()).flatten();
    let missing_file = input::missing_file_error(&args.words);
    let mut findings = LogFindings::new(input, cluster, io);
    if missing_file.is_some() {
        findings.found = MessageSearchResult::default();
    }
    let has_incidents = !findings.logs.incidents.is_empty();
    let is_about_logs = match question {
        Some(text) => findings.answer_question(
            &TextQuery { text, cluster, is_free_text: true, is_verbose: args.verbose },
            io,
        )?,
        None => {
            is_log
                || has_incidents && matches!(findings.found.quality, MatchQuality::None | MatchQuality::Topic)
        }
    };
    if is_about_logs {
        let query = if is_log { args.words.join(" ") } else { findings.text.clone() };
        print_logs(findings, &query, args, io)?;
        return Ok(Exit::Ok);
    }

    let LogFindings { text, logs, files, found, errors, .. } = findings;
    let cause = Cause::ALL
        .iter()
        .find(|cause| **cause != Cause::Unknown && cause.name().eq_ignore_ascii_case(text.trim()));
    let about_file = missing_file.or(foreign_file).or_else(|| input::folder_error(&args.words));
    let is_free_text = about_file.is_none();
    let (answer, inquiry) = match cause {
        Some(cause) => (describe_cause(*cause), InquiryV1::default()),
        None => {
            TextQuery { text: &text, cluster, is_free_text, is_verbose: args.verbose }.answer(&found, io)?
        }
    };
    let is_description = inquiry.is_about_symptoms();
    let found = if is_description && found.quality != MatchQuality::Topic {
        MessageSearchResult::default()
    } else {
        found
    };
    let is_answered = cause.is_some() || is_description || !found.matches.is_empty();
    let about_file = about_file.filter(|_| !is_answered);
    if is_answered {
        render::parts::announce_verdict(&answer.parts, io)?;
    }
    match args.format.without_page() {
        Format::Json => {
            let has_records = has_incidents || files.iter().any(|(_, summary)| summary.is_log());
            // A text that is no log has its errors in `matches`.
            let errors = if question.is_some() { errors } else { LogErrors::default() };
            let logs = has_records.then(|| logs.into_json(&errors, &files));
            let mut result = ExplainV1::found(&text, &found).with_logs(logs).with_inquiry(inquiry);
            result.parts = about_file.is_none().then_some(answer.json.parts);
            write_json(&result, io.out)?;
        }
        Format::Text if about_file.is_some() => {}
        Format::Text
            if cause.is_some()
                || cluster.is_some()
                || matches!(found.quality, MatchQuality::None | MatchQuality::Topic) =>
        {
            let sentences = render::answer::list_sentences(&answer);
            let detail = if args.verbose { Detail::Verbose } else { Detail::Only };
            render::parts::print_answer(detail.parts_of(&answer), &sentences, detail, io)?;
        }
        Format::Text => {
            let sentences = render::answer::list_sentences(&answer);
            let detail = Detail::of(args.verbose);
            render::parts::print_answer(detail.parts_of(&answer), &sentences, detail, io)?;
            if args.verbose && !io.prefers_sentences {
                let layout = &mut LayoutWriter::without_wrapping(io.out);
                render::message::print_details(&text, &found, true, layout)?;
            }
            render::message::print_source_ids(if args.verbose { &found.matches } else { &[] }, io.out)?;
        }
    }
    if is_answered { Ok(Exit::Ok) } else { Err(about_file.unwrap_or(Error::NothingKnown { asked: text })) }
}

/// Finds the rule that a query names: by name, by code in any spelling, or in a finding that callboard
/// printed.
fn find_rule_in_query(query: &str) -> Option<&'static Rule> {
    let words: Vec<&str> =
        query.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let spelled = || by_code(&words.concat());
    // In a message of Windows, SSIS001 may be the name of a server.
    let follows_severity =
        || words.windows(2).find_map(|pair| Severity::named(pair[0]).and_then(|_| by_code(pair[1])));
    let anywhere = || words.iter().find_map(|word| by_code(word)).filter(|_| find(query).is_empty());
    by_name(query.trim())
        .or_else(spelled)
        .or_else(|| by_code(words.first()?))
        .or_else(follows_severity)
        .or_else(anywhere)
}

/// Looks up a rule by its code. The error suggests the nearest code.
pub(crate) fn rule(code: &str) -> Result<&'static Rule, Error> {
    by_code(code.trim()).ok_or_else(|| unknown_rule_error(code))
}

/// Returns true if a word has the form of a rule code: a prefix such as `SSIS`, possibly misspelled, and a
/// number.
fn looks_like_rule_code(word: &str) -> bool {
    let digits = word.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    let family = &word[..word.len() - digits.len()];
    let is_number = !digits.is_empty() && digits.chars().all(|c| c.is_ascii_digit());
    is_number
        && !family.is_empty()
        && nearest(family, rule_code_prefixes()).is_some_and(|near| near.len() >= family.len())
}

fn rule_code_prefixes() -> impl Iterator<Item = &'static str> {
    RULES.iter().map(|rule| rule.code.trim_end_matches(|c: char| c.is_ascii_digit()))
}

fn unknown_rule_error(code: &str) -> Error {
    let codes = RULES.iter().map(|rule| rule.code);
    let help = match nearest(code, codes) {
        Some(near) => format!("did you mean {near}?"),
        None => "`callboard rules` lists them".to_owned(),
    };
    Error::UnknownName { kind: "rule", name: code.to_owned(), help }
}
