//! `explain` without a subcommand: looks up a rule, source or message, or finds the incidents in logs.

use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::finding::Severity;
use callboard_validator::import::describe_check;
use callboard_validator::logs::{Cause, LogSummary};
use callboard_validator::rule::Rule;
use callboard_validator::rules::{RULES, by_code, by_name};
use callboard_validator::syntax::nearest::nearest;

use super::clocks::ClockOptions;
use super::input::{self, ExplainInput};
use crate::answer;
use crate::answer::incident::lines::{RowLimits, cause_parts, log_parts};
use crate::answer::incident::tables::LogTables;
use crate::commands::Format;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::explain::ExplainV1;
use crate::json::incident::LogAnalysisV1;
use crate::json::parts::PartsV1;
use crate::json::write_json;
use crate::library;
use crate::reference::coverage::Source;
use crate::reference::messages::find::{MessageSearchResult, find, search_messages};
use crate::reference::messages::{Entry, entries};
use crate::render;
use crate::render::incident::IncidentPrinter;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;
use crate::report;

/// The arguments of `explain` without a subcommand.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Args {
    /// A message, an event, an error number, a rule's code or the id of a source; log files or their folder;
    /// `-` for standard input
    #[arg(value_name = "CODE-OR-MESSAGE", required_unless_present = "list", allow_negative_numbers = true)]
    pub(super) words: Vec<String>,
    /// Print every message and code that is known, a line each
    #[arg(long, conflicts_with = "words")]
    list: bool,
    /// Show every match in full, with its sources; for logs, show every incident and its whole timeline
    #[arg(short, long)]
    verbose: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: ExplainFormat,
    #[command(flatten)]
    clocks: ClockOptions,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, clap::ValueEnum)]
enum ExplainFormat {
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

/// The maximum size of a log in which `explain` also looks up individual error messages, besides finding
/// incidents.
const MAX_SEARCHED_LOG_BYTES: usize = 16 << 10;

/// Runs `callboard explain`: prints the documentation of a validation rule or cited source, explains the
/// known error messages in a text, or lists the incidents in logs.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.list {
        match args.format.without_page() {
            Format::Json => write_json(&ExplainV1::matches("", entries()), io.out)?,
            Format::Text => render::message::list(io.out)?,
        }
        return Ok(Exit::Ok);
    }
    let words = args.words.join(" ");
    let is_reserved = words.starts_with(BUILT_IN_FILE_PREFIX) || looks_like_rule_code(&words);
    let names = if is_reserved { input::shipped_logs(&words) } else { input::existing_files(&args.words) };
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
    print_messages_and_incidents(input, args, io)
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

fn print_messages_and_incidents(input: ExplainInput, args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let is_log = input.is_log();
    let foreign_file = (!is_log).then(|| input.foreign_file_error()).flatten();
    let ExplainInput { query_text: text, logs, file_summaries: files, skipped } = input;
    let missing_file = input::missing_file_error(&args.words);
    let is_too_long = is_log && text.len() > MAX_SEARCHED_LOG_BYTES;
    let found = if is_too_long || missing_file.is_some() {
        MessageSearchResult::default()
    } else {
        search_messages(&text)
    };
    let logs = answer::incident::describe_diagnosis(&logs.diagnose(), &files, &skipped);
    let cause = Cause::ALL
        .iter()
        .find(|cause| **cause != Cause::Unknown && cause.name().eq_ignore_ascii_case(text.trim()));
    let has_incidents = !logs.incidents.is_empty();
    let shows_logs = is_log || found.matches.is_empty() && has_incidents;
    let tables =
        LogTables { has_several_log_files: files.len() > 1, common_folder_len: common_folder_len(&files) };
    let has_no_cause = logs.incidents.iter().all(|incident| incident.cause == Cause::Unknown.name());
    let in_log: &[&Entry] = if has_no_cause { &found.matches } else { &[] };
    let parts = if shows_logs {
        Some(fit_log_parts(&logs, tables, in_log.first().map(|entry| (*entry, text.as_str()))))
    } else if let Some(cause) = cause {
        Some(cause_parts(*cause))
    } else {
        answer::message::message_parts(&text, &found)
    };
    if let Some(parts) = &parts {
        render::parts::announce_verdict(parts, io)?;
    }
    let sentences = |layout: &mut LayoutWriter<'_>| {
        if shows_logs {
            IncidentPrinter { is_verbose: args.verbose, tables }.print_log_analysis(&logs, layout)?;
            return render::message::print_messages_in_log(&text, in_log, layout);
        }
        render::message::print_search_result(&text, &found, layout)?;
        if args.verbose {
            render::message::print_source_ids(&found.matches, layout.out)?;
        }
        Ok(())
    };
    match (args.format.without_page(), parts) {
        (_, Some(parts)) if shows_logs && args.format == ExplainFormat::Html => {
            io.out.write_all(report::history::render_page(&logs, &parts, &files, tables).as_bytes())?;
        }
        (Format::Text, Some(parts)) if cause.is_some() => {
            let same =
                |layout: &mut LayoutWriter<'_>| render::parts::print_parts(&parts, Detail::Only, layout);
            render::parts::print_answer(&parts, &same, Detail::Only, io)?;
        }
        (Format::Text, Some(parts)) => {
            render::parts::print_answer(&parts, &sentences, Detail::of(args.verbose), io)?;
        }
        (Format::Text, None) => sentences(&mut LayoutWriter::for_standard_output(io))?,
        (Format::Json, parts) => {
            let query = if is_log { &args.words.join(" ") } else { &text };
            let has_records = has_incidents || files.iter().any(|(_, summary)| summary.is_log());
            let mut result = ExplainV1::matches(query, found.matches.iter().copied())
                .with_similar_messages(&found.similar_messages)
                .with_logs(has_records.then_some(logs));
            result.parts = parts;
            write_json(&result, io.out)?;
        }
    }
    if shows_logs || cause.is_some() || !found.matches.is_empty() {
        return Ok(Exit::Ok);
    }
    let about_file = missing_file.or(foreign_file).or_else(|| input::folder_error(&args.words));
    Err(about_file.unwrap_or(Error::NothingKnown { asked: text }))
}

/// Lays out what logs show, with as many rows in its tables as fit a console.
fn fit_log_parts(logs: &LogAnalysisV1, tables: LogTables, known: Option<(&Entry, &str)>) -> PartsV1 {
    let mut limits = RowLimits::FULL;
    loop {
        let parts = log_parts(logs, tables, known, limits);
        match limits.shortened() {
            Some(shorter) if !render::parts::fits_console(&parts) => limits = shorter,
            _ => return parts,
        }
    }
}

/// Returns the length of the longest folder that contains all files, with its slash.
fn common_folder_len(files: &[(String, LogSummary)]) -> usize {
    let first = files.first().map_or("", |(name, _)| name);
    let mut folders = first.rmatch_indices('/').map(|(at, _)| &first[..=at]);
    folders.find(|folder| files.iter().all(|(name, _)| name.starts_with(folder))).map_or(0, str::len)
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
pub fn rule(code: &str) -> Result<&'static Rule, Error> {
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
