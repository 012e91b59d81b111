//! Loads the built-in lessons, and answers their questions by simulation.

mod answer;
mod chain;
mod cited;
mod facts;
pub mod narration;

use std::fmt;

use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::lesson::{self, Lesson};

pub use answer::{Answer, LessonMismatch, answer};
pub use cited::{CitedStatement, find_citation};
pub use facts::QuestionSetup;
pub use facts::TimelineEntry;

/// The names of the built-in lessons, in the recommended order.
const LESSON_NAMES: [&str; 6] =
    ["double-hop", "checkpoint-order", "owners", "budget", "quorum", "no-failover"];

/// Returns the letter of the multiple-choice answer with this index: `a` for 0.
pub fn letter(choice: usize) -> char {
    char::from(b'a' + u8::try_from(choice).unwrap_or_default())
}

/// Returns the names of the built-in lessons, in the recommended order.
pub fn names() -> impl Iterator<Item = &'static str> {
    LESSON_NAMES.into_iter()
}

/// Returns the path of a lesson's file in the built-in library.
pub fn file(name: &str) -> String {
    format!("scenarios/lessons/{name}.toml")
}

/// Extracts a lesson's name from an argument, which may be a path such as `shipped:lessons/quorum.toml`.
pub fn parse_lesson_name(written: &str) -> &str {
    let name = written
        .strip_prefix(BUILT_IN_FILE_PREFIX)
        .map_or(written, |path| path.trim_start_matches("lessons/"));
    let name = name.strip_suffix(".toml").unwrap_or(name);
    names().find(|known| listed_name(known) == name).unwrap_or(name)
}

/// Returns the name under which people find a lesson. Its file and JSON keep the name that was released.
pub fn listed_name(name: &str) -> &str {
    if name == "budget" { "failover-threshold" } else { name }
}

/// Loads the built-in lesson with this name; `None` if there is no such lesson.
pub fn load_lesson(name: &str) -> Option<Result<Lesson, UnreadableLesson>> {
    let name = names().find(|known| *known == name)?;
    let text =
        str::from_utf8(callboard_scenarios::bytes(&format!("lessons/{name}.toml"))?).unwrap_or_default();
    Some(lesson::read(&file(name), text).map_err(|errors| {
        let why = errors.into_iter().map(|error| error.message).collect();
        UnreadableLesson { name: name.to_owned(), why }
    }))
}

/// The error for a built-in lesson that cannot be parsed, which is a defect in callboard.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnreadableLesson {
    /// The name of the lesson that cannot be parsed.
    pub(crate) name: String,
    /// The error messages from parsing the lesson.
    pub(crate) why: Vec<String>,
}

impl fmt::Display for UnreadableLesson {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why.join("; "))
    }
}
