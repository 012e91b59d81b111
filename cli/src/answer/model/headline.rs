//! Line 1 of an answer: a verdict word and one clause.

use callboard_text::phrases::to_sentence;

use crate::json::answer::Verdict;
use crate::json::parts::ToneV1;

#[derive(Debug, Clone)]
pub(crate) struct Headline {
    pub(crate) tone: ToneV1,
    pub(crate) word: String,
    pub(super) clause: String,
    pub(super) joint: Joint,
}

/// The way in which the clause follows the word.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Joint {
    Colon,
    /// Word and clause read as one phrase.
    Space,
    /// The clause is somebody else's text.
    Verbatim,
}

impl Headline {
    pub(crate) fn new(tone: ToneV1, word: impl Into<String>) -> Headline {
        Headline { tone, word: word.into(), clause: String::new(), joint: Joint::Colon }
    }

    pub(crate) fn of_verdict(verdict: Verdict) -> Headline {
        match verdict {
            Verdict::Yes => Headline::new(ToneV1::Good, "YES"),
            Verdict::YesIf => Headline::new(ToneV1::Caution, "YES, BUT"),
            Verdict::Unknown => Headline::new(ToneV1::Unknown, "UNKNOWN"),
            Verdict::No => Headline::new(ToneV1::Bad, "NO"),
        }
    }

    /// Sets a clause that can stand by itself, as in "NO  do not patch N1 yet".
    pub(crate) fn saying(self, clause: impl Into<String>) -> Headline {
        Headline { clause: clause.into(), joint: Joint::Colon, ..self }
    }

    /// Sets a clause that continues the word, as in "UNKNOWN  whether you can patch N1".
    pub(crate) fn continued(self, clause: impl Into<String>) -> Headline {
        Headline { clause: clause.into(), joint: Joint::Space, ..self }
    }

    /// Sets a text that every output shows as written, such as the title of a scenario.
    pub(crate) fn quoting(self, text: impl Into<String>) -> Headline {
        Headline { clause: text.into(), joint: Joint::Verbatim, ..self }
    }

    pub(crate) fn clause(&self) -> &str {
        &self.clause
    }

    /// Returns the word and the clause as one clause.
    pub(super) fn to_clause(&self) -> String {
        let Headline { word, clause, .. } = self;
        match self.joint {
            Joint::Colon => format!("{}: {clause}", word.to_lowercase()),
            Joint::Space => format!("{} {clause}", word.to_lowercase()),
            Joint::Verbatim => format!("{word}  {clause}"),
        }
    }

    pub(super) fn to_sentence(&self) -> String {
        if self.joint == Joint::Verbatim { self.to_clause() } else { to_sentence(&self.to_clause()) }
    }
}
