//! A bounded list of parse problems, and safe quoting of file content in messages.

use std::fmt;
use std::ops::Range;

use super::{Problem, ProblemClass};
use crate::source::{Place, SourceId};
use crate::words::names::is_invisible;

/// The maximum number of problems per file. A binary or malicious file can have one on every line.
pub(super) const MAX_PROBLEMS: usize = 200;

/// Collects the errors and warnings from parsing one file, up to a limit.
pub(super) struct ProblemCollector {
    source: SourceId,
    problems: Vec<Problem>,
    has_fatal_problem: bool,
}

impl ProblemCollector {
    pub(super) fn new(source: SourceId) -> Self {
        ProblemCollector { source, problems: Vec::new(), has_fatal_problem: false }
    }

    /// Whether any reported problem makes the whole file unusable.
    pub(super) fn has_fatal_problem(&self) -> bool {
        self.has_fatal_problem
    }

    pub(super) fn into_problems(self) -> Vec<Problem> {
        self.problems
    }

    pub(super) fn place_of_span(&self, span: Range<usize>) -> Place {
        Place::new(self.source, span)
    }

    /// Adds a parse problem. Once the limit on problems is reached, its message is not even formatted.
    pub(super) fn push_problem(
        &mut self,
        class: ProblemClass,
        span: Range<usize>,
        message: fmt::Arguments<'_>,
        help: fmt::Arguments<'_>,
    ) {
        self.has_fatal_problem |= class.is_refused();
        if self.problems.len() > MAX_PROBLEMS {
            return;
        }
        let place = self.place_of_span(span);
        let problem = if self.problems.len() == MAX_PROBLEMS {
            let message = format!("more than {MAX_PROBLEMS} problems; the rest are not listed");
            Problem::new(class, place, message, None)
        } else {
            Problem::new(class, place, message.to_string(), Some(help.to_string()))
        };
        self.problems.push(problem);
    }

    /// Marks the problem that was added last as the backslash of a Markdown escape.
    pub(super) fn blame_escaped_bracket(&mut self) {
        if let Some(problem) = self.problems.last_mut() {
            problem.is_escaped_bracket = true;
        }
    }
}

/// Displays file content in a message, truncated and with control and invisible characters escaped.
pub(super) struct EscapedExcerpt<'a>(pub(super) &'a str);

impl fmt::Display for EscapedExcerpt<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MAX_EXCERPT_LEN: usize = 60;
        for (count, character) in self.0.chars().enumerate() {
            if count == MAX_EXCERPT_LEN {
                return formatter.write_str("…");
            }
            if character.is_control() || is_invisible(character) {
                write!(formatter, "{}", character.escape_unicode())?;
            } else {
                write!(formatter, "{character}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::source::Sources;

    #[test]
    fn problems_past_the_limit_are_summarized() {
        let mut problems = ProblemCollector::new(Sources::default().add("x", ""));
        for byte in 0..10_000 {
            problems.push_problem(ProblemClass::Suspicious, byte..byte, format_args!("m"), format_args!("h"));
        }
        assert!(!problems.has_fatal_problem());
        problems.push_problem(ProblemClass::Invalid, 0..0, format_args!("m"), format_args!("h"));
        assert!(problems.has_fatal_problem(), "also counts what is no longer listed");
        let found = problems.into_problems();
        assert_eq!(found.len(), MAX_PROBLEMS + 1);
        assert!(found[MAX_PROBLEMS].message.starts_with("more than 200 problems"));
    }

    #[test]
    fn excerpts_are_short_and_harmless() {
        assert_eq!(EscapedExcerpt("a\u{1b}[31m\u{202e}b").to_string(), "a\\u{1b}[31m\\u{202e}b");
        assert_eq!(EscapedExcerpt(&"é".repeat(61)).to_string(), format!("{}…", "é".repeat(60)));
    }
}
