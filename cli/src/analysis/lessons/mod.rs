//! The lessons of the library: found, read, and answered by the simulator.

mod answer;
mod chain;
mod cited;
mod facts;
pub(crate) mod narration;

use std::fmt;

use callboard_validator::files::SHIPPED;
use callboard_validator::lesson::{self, Lesson};

use crate::library;

pub use answer::{Answer, Disagreement, answer};
pub use cited::{Cited, cited};
#[deprecated(note = "renamed to `Situation`")]
#[doc(hidden)]
pub use facts::Situation as Stage;
pub use facts::{Fact, Situation};

/// The lessons with their names, in the order in which they are best taken.
const ORDER: [&str; 6] = ["double-hop", "checkpoint-order", "owners", "budget", "quorum", "no-failover"];

/// The letter of a prediction.
pub fn letter(choice: usize) -> char {
    char::from(b'a' + u8::try_from(choice).unwrap_or_default())
}

/// The names of the lessons.
pub fn names() -> impl Iterator<Item = &'static str> {
    ORDER.into_iter()
}

/// The file of the lesson of that name.
pub fn file(name: &str) -> String {
    format!("scenarios/lessons/{name}.toml")
}

/// The name of a lesson that may be written as that of its file: `shipped:lessons/quorum.toml`.
pub(crate) fn name_in(written: &str) -> &str {
    let name = written.strip_prefix(SHIPPED).map_or(written, |path| path.trim_start_matches("lessons/"));
    name.strip_suffix(".toml").unwrap_or(name)
}

/// The lesson of that name.
pub fn named(name: &str) -> Option<Result<Lesson, Unreadable>> {
    let name = names().find(|known| *known == name)?;
    let text = library::text(&file(name)).unwrap_or_default();
    Some(lesson::read(&file(name), text).map_err(|complaints| {
        let why = complaints.into_iter().map(|complaint| complaint.message).collect();
        Unreadable { name: name.to_owned(), why }
    }))
}

/// A lesson of the library that cannot be read: a defect of ours.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    /// Its name.
    pub name: String,
    /// What is wrong with it.
    pub why: Vec<String>,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why.join("; "))
    }
}
