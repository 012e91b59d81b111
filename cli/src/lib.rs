//! The `callboard` program as a library: its commands, answers, pages and formats. It uses all other crates.
//!
//! Start with:
//!
//! * [`run`]: runs the whole program, for example in a test. [`io::Io::captured`] captures its output.
//! * [`files`]: returns a file reader for the functions of `callboard_validator`.
//! * [`outcome::Outcome::of`]: simulates and checks a scenario, as `callboard run` does.
//!
//! These, and the types that they take and return, are meant for your programs. The other public items serve
//! callboard's own commands and tests.
//!
//! ```
//! use callboard::{exit::Exit, io::Io};
//!
//! let arguments = ["callboard", "what-if", "shipped:ssis-same-role", "lose", "N1", "--format", "brief"];
//! let (mut out, mut err) = (Vec::new(), Vec::new());
//! let exit = callboard::run(arguments.map(Into::into), &mut Io::captured(&mut out, &mut err));
//! assert_eq!(exit, Exit::Ok);
//! assert!(out.starts_with(b"yes-if"));
//! ```
//!
//! `docs/contributing/library.md` in the repository has a complete program for each use.

use std::borrow::Cow;
use std::cell::RefCell;
use std::ffi::OsString;
use std::sync::LazyLock;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

// The layers from the top down: a module uses only those below it.

// The subcommands, which parse arguments, run an analysis and choose an output format.
pub mod commands;

// HTML pages, and the data that they show.
mod report;

// Text from data: for other programs, and for people.
pub mod formats;
pub mod render;

// Scenarios as tests: running them, saving them, and guarding a plan with them.
mod scenarios;

// The short answer of each command.
mod answer;

// The JSON output formats.
pub mod json;

// Years of random failures, on all cores.
mod sampling;

// Utilities that every layer may use.
mod clock;
mod cluster_exports;
mod dashes;
pub mod disk;
pub mod error;
pub mod exit;
mod inputs;
pub mod io;
pub mod library;
pub mod notices;
mod progress;
mod quotes;
mod saved_answer;
mod workers;

// The public paths of modules inside private folders.
pub use callboard_diagnosis::reference::complaints::audit_symptoms;
pub use callboard_diagnosis::reference::{citations, coverage, fidelity, messages};
pub use callboard_diagnosis::{difference, lessons};
pub use scenarios::outcome;

use callboard_validator::files::Files;
use commands::hints;
use commands::overview::{self, Detail};
use disk::DiskFiles;
use error::Error;
use exit::Exit;
use io::Io;
use library::BuiltInOverlayReader;
use notices::PendingNotices;

/// Validates and simulates a Windows failover cluster from its export, or from an estate file
#[derive(Debug, Parser)]
#[command(
    name = "callboard",
    version,
    max_term_width = 100,
    after_help = "Start here:
  callboard report shipped:contoso               # see the report of an example
  callboard new cluster                          # describe your cluster with a few answers
  callboard import --collector -o collect.ps1    # get the script that reads your cluster
  callboard explain \"event 1069\"                 # look up a message
  callboard what-if --help                       # see the options and examples of a command"
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    #[command(flatten)]
    files: commands::options::files::FileOptions,
}

#[derive(Debug, Subcommand)]
enum Command {
    Example(commands::example::Args),
    New(commands::new::Args),
    Report(commands::report::Args),
    Import(commands::import::Args),
    Validate(commands::validate::Args),
    Run(commands::run::Args),
    Sample(commands::sample::Args),
    Merge(commands::merge::Args),
    WhatIf(commands::what_if::Args),
    Sweep(commands::sweep::Args),
    Compare(commands::compare::Args),
    Diff(commands::diff::Args),
    Hop(commands::hop::Args),
    Plan(commands::change::plan::Args),
    Apply(commands::change::apply::Args),
    Gate(commands::change::gate::Args),
    Serve(commands::serve::Args),
    Redact(commands::redact::Args),
    Lesson(commands::lesson::Args),
    Explain(commands::explain::Args),
    Rules(commands::rules::Args),
    Schema(commands::schema::Args),
    Completions(commands::manual::CompletionsArgs),
    Man(commands::manual::ManArgs),
    #[command(hide = true)]
    Menu(commands::menu::Args),
}

impl Command {
    /// Returns true if the command handles `--output` itself, instead of having its standard output
    /// redirected.
    fn handles_output_option(&self) -> bool {
        matches!(self, Command::Report(_) | Command::New(_))
            || matches!(self, Command::Example(args) if args.makes_copy())
            || matches!(self, Command::Redact(args) if args.has_output_folder())
            || matches!(self, Command::Import(args) if args.has_output_folder())
            || matches!(self, Command::Apply(args) if args.has_output_folder())
            || matches!(self, Command::Plan(args) if args.plan_output_file().is_some())
    }

    /// Returns true if the name after `--output` may choose this format.
    fn lets_name_choose(&self, format: &str) -> bool {
        match self {
            // Only one lesson has a page.
            Command::Lesson(_) => format != "html",
            Command::Explain(args) => !args.prints_shipped_file(),
            _ => !self.handles_output_option(),
        }
    }

    /// Does what follows the result, once that is saved.
    fn finish(&self, io: &mut Io<'_>) -> Result<(), Error> {
        if let Command::Import(args) = self {
            args.say_how_to_collect(io)?;
        }
        commands::report::save_shown_answer(io)
    }

    /// Runs the command. The notices that its answer has not taken follow on standard error.
    fn run_with_notices(&self, io: &mut Io<'_>) -> Result<Exit, Error> {
        use Command::{Apply, Diff, Gate, Plan, Report, Serve, WhatIf};
        // These act on their input, so a warning afterwards would come too late.
        let cannot_wait = matches!(self, Serve(_)) || matches!(self, Apply(args) if args.starts_script());
        let weighs_conditions =
            matches!(self, Report(_) | WhatIf(_) | Diff(_) | Plan(_) | Apply(_) | Gate(_));
        let answered = if weighs_conditions { notices::CONDITIONS } else { &[] };
        io.notices = (!cannot_wait).then(|| PendingNotices { all: Vec::new(), answered });
        let done = self.run(io);
        io.flush_notices()?;
        done
    }

    /// Returns whether the command waits for a person or a script, so that only its named phases show progress.
    fn shares_terminal(&self) -> bool {
        matches!(self, Command::New(_) | Command::Lesson(_) | Command::Serve(_))
            || matches!(self, Command::Apply(args) if args.starts_script())
    }

    fn run(&self, io: &mut Io<'_>) -> Result<Exit, Error> {
        match self {
            Command::Example(args) => commands::example::run(args, io),
            Command::New(args) => commands::new::run(args, io),
            Command::Menu(args) => commands::menu::run(args, io),
            Command::Report(args) => commands::report::run(args, io),
            Command::Import(args) => commands::import::run(args, io),
            Command::Validate(args) => commands::validate::run(args, io),
            Command::Run(args) => commands::run::run(args, io),
            Command::Sample(args) => commands::sample::run(args, io),
            Command::Merge(args) => commands::merge::run(args, io),
            Command::WhatIf(args) => commands::what_if::run(args, io),
            Command::Sweep(args) => commands::sweep::run(args, io),
            Command::Compare(args) => commands::compare::run(args, io),
            Command::Diff(args) => commands::diff::run(args, io),
            Command::Hop(args) => commands::hop::run(args, io),
            Command::Plan(args) => commands::change::plan::run(args, io),
            Command::Apply(args) => commands::change::apply::run(args, io),
            Command::Gate(args) => commands::change::gate::run(args, io),
            Command::Serve(args) => commands::serve::run(args, io),
            Command::Redact(args) => commands::redact::run(args, io),
            Command::Lesson(args) => commands::lesson::run(args, io),
            Command::Explain(args) => commands::explain::run(args, io),
            Command::Rules(args) => commands::rules::run(args, io),
            Command::Schema(args) => commands::schema::run(args, io),
            Command::Completions(args) => commands::manual::print_completions(args, Cli::command(), io),
            Command::Man(args) => commands::manual::print_man_page(args, Cli::command(), io),
        }
    }
}

/// Returns the file reader that the commands use: the disk, plus built-in files such as `shipped:contoso`. It can
/// be passed to [`callboard_validator::check::check`] and related functions.
pub fn files() -> impl Files {
    BuiltInOverlayReader(Box::new(DiskFiles))
}

/// Runs the program with these command-line arguments, the first of which is the program name.
pub fn run(arguments: impl IntoIterator<Item = OsString>, io: &mut Io<'_>) -> Exit {
    static PROGRAM: LazyLock<clap::Command> = LazyLock::new(|| make_values_case_insensitive(Cli::command()));
    let program = &*PROGRAM;
    let arguments = quotes::split_after_folder(arguments.into_iter().collect());
    let mut arguments: Vec<OsString> =
        arguments.into_iter().map(|argument| dashes::repair_dashes(argument, program)).collect();
    hints::translate_requests(&mut arguments);
    let parsed = parse(program, &arguments).or_else(|usage| {
        let joined = commands::guess::join_foreign_command(&arguments).filter(|_| usage.use_stderr());
        joined.and_then(|joined| parse(program, &joined).ok()).ok_or(usage)
    });
    let cli = match parsed {
        Ok(cli) => cli,
        Err(mut usage) => {
            hints::suggest_command(&mut usage, program, &arguments);
            hints::suggest_option(&mut usage, program, &arguments);
            return print_usage(&usage, &arguments, io);
        }
    };
    let files = if cli.command.handles_output_option() { cli.files.without_output() } else { cli.files };
    let may_be_typed = io.asked.is_some() && arguments.iter().any(|word| word == disk::STANDARD_INPUT);
    let run_with_progress = |io: &mut Io<'_>| {
        if !may_be_typed && !cli.command.shares_terminal() {
            io.progress.await_answer();
        }
        cli.command.run_with_notices(io)
    };
    let done = files.run_command(&run_with_progress, io);
    done.and_then(|exit| cli.command.finish(io).map(|()| exit)).unwrap_or_else(|error| {
        match error {
            Error::ClosedPipe => Exit::CouldNot,
            // The answer on the same terminal has just said so.
            Error::NothingKnown { .. } if io.watched && io.width.is_some() && io.shown.get().is_some() => {
                error.exit()
            }
            error => {
                let error = hints::suggest_shipped_file(error);
                // If standard error is closed too, there is nowhere to report that.
                let _ = writeln!(io.err, "error: {error}");
                error.exit()
            }
        }
    })
}

/// Parses a command line that needs neither help nor an error message. Building the parser costs more than most
/// answers do, so each thread keeps its own for the next call.
fn parse_valid(program: &clap::Command, arguments: &[OsString]) -> Option<Cli> {
    thread_local!(static PARSER: RefCell<Option<clap::Command>> = const { RefCell::new(None) });
    let matches = PARSER.with_borrow_mut(|parser| {
        parser.get_or_insert_with(|| program.clone()).try_get_matches_from_mut(arguments)
    });
    Cli::from_arg_matches(&matches.ok()?).ok()
}

/// Parses a command line. The name of the result file becomes the default of `--format`, so that option wins.
fn parse(program: &clap::Command, arguments: &[OsString]) -> Result<Cli, clap::Error> {
    let detail =
        if arguments.get(1).is_some_and(|word| word == "help") { Detail::Full } else { Detail::Newcomer };
    let parse_with = |program| {
        Cli::from_arg_matches(&overview::with_grouped_help(program, detail).try_get_matches_from(arguments)?)
    };
    let cli = parse_valid(program, arguments).map_or_else(|| parse_with(program.clone()), Ok)?;
    match cli.files.named_format().filter(|format| cli.command.lets_name_choose(format)) {
        Some(format) => parse_with(with_default_format(program.clone(), format)),
        None => Ok(cli),
    }
}

/// Makes a format the default of every subcommand that has it.
fn with_default_format(command: clap::Command, format: &'static str) -> clap::Command {
    command
        .mut_args(|option| {
            let has_it = option.get_possible_values().iter().any(|value| value.get_name() == format);
            if option.get_id() == "format" && has_it { option.default_value(format) } else { option }
        })
        .mut_subcommands(|inner| with_default_format(inner, format))
}

/// Makes the values of all options case-insensitive, in all subcommands.
fn make_values_case_insensitive(command: clap::Command) -> clap::Command {
    command
        .mut_args(|option| {
            let has_value = option.get_action().takes_values();
            option.ignore_case(has_value)
        })
        .mut_subcommands(make_values_case_insensitive)
}

/// Prints clap's message: help and version to standard output, and usage errors to standard error.
fn print_usage(usage: &clap::Error, arguments: &[OsString], io: &mut Io<'_>) -> Exit {
    let mut text = usage.render().ansi().to_string();
    // Arguments are escaped, because a shell wildcard can turn any file name into one.
    for argument in arguments.iter().map(|argument| argument.to_string_lossy()) {
        for part in argument.split(['=', ',']) {
            if let Cow::Owned(shown) = callboard_text::printable(part) {
                text = text.replace(part, &shown);
            }
        }
    }
    // Styles are removed last: an argument with an escape sequence would not be found afterwards.
    if !io.colour {
        text = anstream::adapter::strip_str(&text).to_string();
    }
    let is_result = !usage.use_stderr();
    let written = if is_result { write!(io.out, "{text}") } else { write!(io.err, "{text}") };
    match (is_result, written) {
        (true, Ok(())) => Exit::Ok,
        _ => Exit::CouldNot,
    }
}
