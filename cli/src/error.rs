//! Errors that stop a command. Mistakes inside a user's file are reported as findings instead.

use std::{fmt, io};

use callboard_text::phrases::quote_argument;
use callboard_text::printable;
use callboard_validator::change::Refusal;
use callboard_validator::finding::Report;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::what_if::InvalidArgument;

use crate::exit::Exit;

/// An error in the command line or the environment that stops a command.
#[derive(Debug)]
pub enum Error {
    /// A file cannot be read.
    Unreadable {
        /// The name of the file.
        name: String,
        /// The reason for the failure, as a clause for the error message.
        why: String,
    },
    /// A name on the command line does not match anything.
    UnknownName {
        /// The kind of object that was expected, such as `schema`.
        kind: &'static str,
        /// The unknown name, as the user typed it.
        name: String,
        /// The closest valid name, or a list of all valid names.
        help: String,
    },
    /// One or more actions on the command line, such as those of `what-if`, are invalid.
    Misspoken {
        /// The problem with each invalid argument.
        said: Vec<InvalidArgument>,
    },
    /// A folder or estate contains no item of the kind that the command works on.
    NothingFound {
        /// The name of the folder or file.
        name: String,
        /// The kind of item that was searched for.
        what: &'static str,
    },
    /// `explain` does not recognize a message or code.
    NothingKnown {
        /// The text that was searched for.
        asked: String,
    },
    /// An estate cannot be simulated. Its errors have already been printed.
    NothingToPlay {
        /// The name of the estate or scenario file.
        name: String,
    },
    /// An estate lacks the data that a command needs for its measurement, such as failure rates.
    NothingToMeasure {
        /// The name of the estate file.
        name: String,
        /// A phrase for the data that the estate lacks, such as "no failure rates".
        lacks: &'static str,
    },
    /// `diff` was given one estate and one simulation run (a scenario or its result), which can't be
    /// compared.
    NotOfAKind {
        /// The name of the estate file.
        estate: String,
        /// The name of the scenario or result file.
        run: String,
    },
    /// The two inputs of `diff` share nothing that can be compared.
    NothingInCommon {
        /// The name of the first file given to `diff`.
        a: String,
        /// The name of the second file given to `diff`.
        b: String,
    },
    /// An input exceeds a limit.
    TooMany {
        /// The name of the file.
        name: String,
        /// A phrase that says how many items the input has, and how many are allowed.
        found: String,
        /// Advice on how to get below the limit.
        help: &'static str,
    },
    /// `sample` or `merge` has no simulated runs to compute statistics from.
    NothingLived {
        /// The name of the estate file.
        name: String,
    },
    /// An option has an invalid value, or conflicts with another.
    Usage {
        /// The name of the command-line option that was used wrongly.
        what: &'static str,
        /// Advice on the correct usage.
        help: String,
    },
    /// The options `--only` and `--ignore` together exclude every validation rule.
    NothingSelected,
    /// A file cannot be written.
    Unwritable {
        /// The name of the file.
        name: String,
        /// The reason for the failure, as a clause for the error message.
        why: String,
    },
    /// The reader of the output pipe has closed it.
    ClosedPipe,
    /// The output cannot be written.
    Output(io::Error),
    /// `callboard sample` was interrupted before its first simulation run ended.
    StoppedEarly {
        /// The name of the estate file.
        name: String,
    },
    /// The files exported from a cluster contradict each other, or cannot be imported into the target folder.
    NotImported {
        /// The reason why the import failed, with advice.
        why: String,
    },
    /// A change to a cluster, or a request to the simulated cluster, is refused.
    Refused {
        /// The reason for the refusal, as a complete message.
        why: String,
    },
    /// A command needs a cluster, and the estate has only services and accounts.
    NoCluster {
        /// The name of the estate file.
        name: String,
    },
    /// An argument of `explain` is no known message, and looks like a log file that does not exist.
    NoSuchLog {
        /// The command-line argument that looks like a file name.
        name: String,
        /// The reason why the file can't be read.
        why: &'static str,
    },
    /// The file given to `explain` has no known message, and is meant for another command.
    NotExplained {
        /// The name of the file.
        name: String,
        /// The kind of file, and the command that takes it.
        what: String,
    },
    /// `what-if` was asked in words that it does not take.
    #[doc(hidden)]
    Guessed {
        /// The message, which shows the way to an answer.
        lines: Vec<String>,
    },
}

impl Error {
    /// Returns an error if the report says that the file `name` itself could not be read. Unreadable files
    /// that it refers to remain findings.
    pub fn unreadable(report: &Report, name: &str) -> Option<Error> {
        let mut own =
            report.findings.iter().filter(|finding| finding.object == name && finding.place.is_none());
        let why = own.find_map(|finding| finding.why_unreadable.clone())?;
        Some(Error::Unreadable { name: name.to_owned(), why })
    }

    /// Creates the error for an unknown name. The help suggests the closest known name, or lists them all.
    pub(crate) fn unknown_name(kind: &'static str, name: &str, known: &[&str]) -> Error {
        let help = match nearest(name.trim(), known.iter().copied()) {
            Some(near) => format!("did you mean {near}?"),
            None => format!("one of: {}", known.join(", ")),
        };
        Error::UnknownName { kind, name: name.to_owned(), help }
    }

    /// Returns the exit code for this error.
    pub fn exit(&self) -> Exit {
        match self {
            Error::NothingFound { .. }
            | Error::NothingKnown { .. }
            | Error::NoSuchLog { .. }
            | Error::NotExplained { .. }
            | Error::NothingInCommon { .. }
            | Error::NothingSelected => Exit::NothingMatched,
            _ => Exit::CouldNot,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::Refused { why } => f.write_str(&printable(why)),
            Error::NotImported { why } => write!(f, "nothing was imported: {}", printable(why)),
            Error::Unreadable { name, why } => {
                write!(f, "cannot read `{}`: {}", printable(name), printable(why))
            }
            Error::UnknownName { kind, name, help } => {
                write!(f, "no {kind} is named `{}`; {}", printable(name), printable(help))
            }
            Error::Misspoken { said } => {
                for (index, InvalidArgument { message, help, .. }) in said.iter().enumerate() {
                    let start = if index == 0 { "" } else { "\nerror: " };
                    write!(f, "{start}{}", printable(message))?;
                    help.iter().try_for_each(|help| write!(f, "; {}", printable(help)))?;
                }
                Ok(())
            }
            Error::Guessed { lines } => {
                f.write_str(&Vec::from_iter(lines.iter().map(|line| printable(line))).join("\n"))
            }
            Error::NoSuchLog { name, why } => write!(f, "cannot read `{}`: {why}", printable(name)),
            Error::NotExplained { name, what } => {
                write!(f, "nothing to explain in `{}`: {what}", printable(name))
            }
            Error::NothingFound { name, what } => write!(f, "no {what} in `{}`", printable(name)),
            Error::NothingKnown { asked } => write!(
                f,
                "no match for `{}`; search for a message, an event (`event 1069`), an error number \
                 (`0x80070005`, `1060`), a Kerberos name (`KDC_ERR_BADOPTION`) or a rule's code; \
                 `callboard explain --list` lists what is known",
                truncate_query(asked)
            ),
            Error::NothingLived { name } => {
                write!(f, "no runs of `{}` were simulated: set `--runs` to 1 or more", printable(name))
            }
            Error::Usage { what, help } => write!(f, "invalid `{what}`: {}", printable(help)),
            Error::NothingToPlay { name } => {
                write!(f, "fix the errors in `{}` first", printable(name))
            }
            Error::NothingToMeasure { name, lacks } => {
                write!(f, "`{}` has {lacks}", printable(name))
            }
            Error::NotOfAKind { estate, run } => write!(
                f,
                "`{}` is an estate and `{}` is not: compare two estates, or two runs",
                printable(estate),
                printable(run)
            ),
            Error::NothingInCommon { a, b } => {
                write!(f, "`{}` and `{}` have nothing in common to compare", printable(a), printable(b))
            }
            Error::TooMany { name, found, help } => write!(f, "`{}` has {found}: {help}", printable(name)),
            Error::NothingSelected => f.write_str("`--only` and `--ignore` leave no rule to check"),
            Error::Unwritable { name, why } => {
                write!(f, "cannot write `{}`: {}", printable(name), printable(why))
            }
            Error::StoppedEarly { name } => write!(
                f,
                "INCOMPLETE: stopped before the first run of `{}` ended; check the units in [rates], or \
                 ask for fewer `--years`",
                printable(name)
            ),
            Error::NoCluster { name } => write!(
                f,
                "`{}` describes no cluster, and this command needs one; `callboard hop {}` follows its calls",
                printable(name),
                printable(&quote_argument(name))
            ),
            Error::ClosedPipe => f.write_str("the output was closed"),
            Error::Output(error) => write!(f, "cannot write: {error}"),
        }
    }
}

/// Truncates pasted text for use in an error message.
fn truncate_query(text: &str) -> String {
    const MAX_QUERY_CHARS: usize = 60;
    let start: String = text.chars().take(MAX_QUERY_CHARS).collect();
    let rest = if start.len() < text.len() { "..." } else { "" };
    format!("{}{rest}", printable(&start))
}

impl std::error::Error for Error {}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::BrokenPipe => Error::ClosedPipe,
            _ => Error::Output(error),
        }
    }
}

impl From<Refusal> for Error {
    fn from(Refusal(why): Refusal) -> Self {
        Error::Refused { why }
    }
}
