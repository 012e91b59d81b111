//! `explain CODE-OR-MESSAGE`.

use callboard_validator::files::SHIPPED;
use callboard_validator::finding::Severity;
use callboard_validator::rule::Rule;
use callboard_validator::rules::{RULES, by_code, by_name};
use callboard_validator::source::text::decode;
use callboard_validator::syntax::nearest::nearest;

use crate::commands::Format;
use crate::disk::STANDARD_INPUT;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::explain::ExplainV1;
use crate::json::write_json;
use crate::library;
use crate::reference::coverage::Source;
use crate::reference::messages::{entries, find::find};
use crate::render;
use crate::render::layout::Layout;

/// What is to be explained.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Args {
    /// A rule's code or name (SSIS006), a source as findings name it (seed:059, tension:T4, ssis:D-05, wsfc:W-FO-02), or a message, an event (event 1069), an error number or name; `-` for standard input; `shipped:NAME` prints a file that ships with callboard, to start your own from
    #[arg(value_name = "CODE-OR-MESSAGE", required_unless_present = "list", allow_negative_numbers = true)]
    words: Vec<String>,
    /// Print every message and code that is known, a line each
    #[arg(long, conflicts_with = "words")]
    list: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

/// Finds the page or the messages and shows them.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.list {
        match args.format {
            Format::Json => write_json(&ExplainV1::matches("", entries()), io.out)?,
            Format::Text => render::message::list(io.out)?,
        }
        return Ok(Exit::Ok);
    }
    let query = query(&args.words, io)?;
    if let Some(name) = query.trim().strip_prefix(SHIPPED) {
        return match args.format {
            Format::Text => print(name, io),
            Format::Json => Err(Error::Usage {
                what: "--format json",
                help: "a shipped file is printed as it is".to_owned(),
            }),
        };
    }
    if let Some(rule) = rule_in(&query) {
        match args.format {
            Format::Json => write_json(&ExplainV1::rule(&query, rule), io.out)?,
            Format::Text => render::page::render(rule, io.out)?,
        }
        return Ok(Exit::Ok);
    }
    if let Some(source) = Source::named(query.trim()) {
        match args.format {
            Format::Json => write_json(&ExplainV1::source(&query, &source), io.out)?,
            Format::Text => render::source::render(&source, io.out)?,
        }
        return Ok(Exit::Ok);
    }
    if is_like_a_code(query.trim()) {
        return Err(unknown(&query));
    }
    messages(query, args.format, io)
}

/// Prints a shipped file: the start of one of the user's own.
fn print(name: &str, io: &mut Io<'_>) -> Result<Exit, Error> {
    let copy = library::copy(name).map_err(|help| Error::UnknownName {
        kind: "shipped file",
        name: format!("{SHIPPED}{name}"),
        help,
    })?;
    io.out.write_all(&copy)?;
    Ok(Exit::Ok)
}

fn messages(query: String, format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let found = find(&query);
    match format {
        Format::Json => write_json(&ExplainV1::matches(&query, found.iter().copied()), io.out)?,
        Format::Text => render::message::fitted(&query, &found, &mut Layout::of(io))?,
    }
    if found.is_empty() { Err(Error::NothingKnown { asked: query }) } else { Ok(Exit::Ok) }
}

/// The words of the command line, or what stands on standard input.
fn query(words: &[String], io: &Io<'_>) -> Result<String, Error> {
    let query = words.join(" ");
    if query != STANDARD_INPUT {
        return Ok(query);
    }
    // A message in the code page of a console is still found by its other words.
    let bytes = inputs::read(STANDARD_INPUT, io)?;
    Ok(decode(bytes.clone())
        .map_or_else(|_| String::from_utf8_lossy(&bytes).into_owned(), |decoded| decoded.text))
}

/// The rule that is asked for: by its name, by its code however it is spelled, or by a finding as callboard printed it.
fn rule_in(query: &str) -> Option<&'static Rule> {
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

/// The rule of a code.
pub fn rule(code: &str) -> Result<&'static Rule, Error> {
    by_code(code.trim()).ok_or_else(|| unknown(code))
}

/// Whether a word could only have meant a rule: a family, or nearly one, and a number.
fn is_like_a_code(word: &str) -> bool {
    let digits = word.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    let family = &word[..word.len() - digits.len()];
    let is_number = !digits.is_empty() && digits.chars().all(|c| c.is_ascii_digit());
    is_number
        && !family.is_empty()
        && nearest(family, families()).is_some_and(|near| near.len() >= family.len())
}

fn families() -> impl Iterator<Item = &'static str> {
    RULES.iter().map(|rule| rule.code.trim_end_matches(|c: char| c.is_ascii_digit()))
}

fn unknown(code: &str) -> Error {
    let codes = RULES.iter().map(|rule| rule.code);
    let help = match nearest(code, codes) {
        Some(near) => format!("did you mean {near}?"),
        None => "`callboard rules` lists them".to_owned(),
    };
    Error::UnknownName { kind: "rule", name: code.to_owned(), help }
}
