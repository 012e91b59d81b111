//! What keeps the program from doing its job. The author of a file gets findings instead.

use std::{fmt, io};

use callboard_validator::change::Refusal;
use callboard_validator::finding::Report;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::what_if::InvalidArgument;

use crate::exit::Exit;
use crate::text::phrases::argument;
use crate::text::printable;

/// An error of the operator's making, or of the machine's.
#[derive(Debug)]
pub enum Error {
    /// A file cannot be read.
    Unreadable {
        /// Its name.
        name: String,
        /// Why.
        why: String,
    },
    /// A word that names nothing.
    UnknownName {
        /// What it should have named.
        kind: &'static str,
        /// The word.
        name: String,
        /// The nearest, or all, that would have done.
        help: String,
    },
    /// A verb on the command line that cannot be simulated.
    Misspoken {
        /// What cannot be meant.
        said: Vec<InvalidArgument>,
    },
    /// A folder without anything to do in it.
    NothingFound {
        /// The folder.
        name: String,
        /// What was looked for.
        what: &'static str,
    },
    /// A text or code that nothing known answers.
    NothingKnown {
        /// The text.
        asked: String,
    },
    /// An estate that cannot be simulated; its errors were shown.
    NothingToPlay {
        /// The file.
        name: String,
    },
    /// An estate without what is to be measured.
    NothingToMeasure {
        /// The file.
        name: String,
        /// What it has not.
        lacks: &'static str,
    },
    /// An estate and a run, which cannot be compared.
    NotOfAKind {
        /// The estate.
        estate: String,
        /// The run.
        run: String,
    },
    /// Nothing that both have.
    NothingInCommon {
        /// The first.
        a: String,
        /// The second.
        b: String,
    },
    /// More than can be shown.
    TooMany {
        /// The file.
        name: String,
        /// How much there is, and how much can be shown.
        found: String,
        /// How to choose.
        help: &'static str,
    },
    /// No run was simulated.
    NothingLived {
        /// The estate's file.
        name: String,
    },
    /// An argument that makes no sense.
    Usage {
        /// Which.
        what: &'static str,
        /// What would do.
        help: String,
    },
    /// `--only` and `--ignore` leave no rule.
    NothingSelected,
    /// A file that cannot be changed.
    Unwritable {
        /// Which.
        name: String,
        /// Why.
        why: String,
    },
    /// Nobody reads the output any more.
    ClosedPipe,
    /// The output cannot be written.
    Output(io::Error),
    /// A sample was interrupted before its first run ended.
    StoppedEarly {
        /// The estate's file.
        name: String,
    },
    /// Exports that don't fit together, or not into their folder.
    NotImported {
        /// Why, and what to do.
        why: String,
    },
    /// A change can't be planned or started.
    Refused {
        /// Why.
        why: String,
    },
    /// A command needs a cluster, and the estate has only services and accounts.
    NoCluster {
        /// The estate's file.
        name: String,
    },
}

impl Error {
    /// That the file which was asked for could not be read at all; what it points at is a finding instead.
    pub fn unreadable(report: &Report, name: &str) -> Option<Error> {
        let about_it = |code| {
            report
                .findings
                .iter()
                .find(|finding| finding.code == code && finding.object == name && finding.place.is_none())
        };
        let finding = about_it("SYN007").or_else(|| about_it("SYN008")).or_else(|| about_it("SYN004"))?;
        let prefix = format!("`{name}` cannot be read: ");
        let mut why = finding.message.strip_prefix(&prefix).unwrap_or(&finding.message).to_owned();
        if let Some(rest) = why.strip_prefix(&format!("`{name}` is ")) {
            why = format!("it is {rest}");
        }
        if let ("SYN004", Some(help)) = (finding.code, &finding.help) {
            why = format!("{why}; {help}");
        }
        Some(Error::Unreadable { name: name.to_owned(), why })
    }

    /// That a word is none of those that are known. The help proposes the nearest, or lists them.
    pub(crate) fn none_of(kind: &'static str, name: &str, known: &[&str]) -> Error {
        let help = match nearest(name.trim(), known.iter().copied()) {
            Some(near) => format!("did you mean {near}?"),
            None => format!("one of: {}", known.join(", ")),
        };
        Error::UnknownName { kind, name: name.to_owned(), help }
    }

    /// The exit code it leads to.
    pub fn exit(&self) -> Exit {
        match self {
            Error::NothingFound { .. }
            | Error::NothingKnown { .. }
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
                for (index, InvalidArgument { message, help }) in said.iter().enumerate() {
                    let start = if index == 0 { "" } else { "\ncallboard: " };
                    write!(f, "{start}{}", printable(message))?;
                    help.iter().try_for_each(|help| write!(f, "; {}", printable(help)))?;
                }
                Ok(())
            }
            Error::NothingFound { name, what } => write!(f, "no {what} in `{}`", printable(name)),
            Error::NothingKnown { asked } => write!(
                f,
                "no match for `{}`; search for a message, an event (`event 1069`), an error number (`0x80070005`, \
                 `1060`), a Kerberos name (`KDC_ERR_BADOPTION`) or a rule's code; `callboard explain --list` lists what is known",
                shortened(asked)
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
                "INCOMPLETE: stopped before the first run of `{}` ended; check the units in [rates], or ask for fewer `--years`",
                printable(name)
            ),
            Error::NoCluster { name } => write!(
                f,
                "`{}` describes no cluster, and this command needs one; `callboard hop {}` follows its calls",
                printable(name),
                printable(&argument(name))
            ),
            Error::ClosedPipe => f.write_str("the output was closed"),
            Error::Output(error) => write!(f, "cannot write: {error}"),
        }
    }
}

/// What was pasted may be long: its beginning has to do.
fn shortened(text: &str) -> String {
    const MOST: usize = 60;
    let start: String = text.chars().take(MOST).collect();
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
