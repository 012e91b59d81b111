//! Warnings and notes that arise before the answer. They wait for it, so that the verdict comes first.

use std::fmt;

use callboard_text::printable;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NoticeKind {
    /// The input may have been misread, or a part of it was not used.
    Warning,
    /// A fault or a gap of an export, which its estate records too.
    Condition,
    /// A condition that its estate records as an import warning which could change a verdict.
    ImportWarning,
    Assumption,
    Note,
    /// It is no part of the answer, such as the name of a written file, and follows it on standard error.
    Status,
}

/// The kinds of notice about the faults and gaps of a cluster.
pub(crate) const CONDITIONS: &[NoticeKind] = &[NoticeKind::Condition, NoticeKind::ImportWarning];

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Notice {
    pub(crate) kind: NoticeKind,
    /// The file and line that it is about.
    pub(crate) place: Option<String>,
    pub(crate) text: String,
}

impl Notice {
    pub(crate) fn new(kind: NoticeKind, text: impl Into<String>) -> Notice {
        Notice { kind, place: None, text: text.into() }
    }

    pub(crate) fn text_with_place(&self) -> String {
        self.place.as_ref().map_or_else(|| self.text.clone(), |place| format!("{place}: {}", self.text))
    }
}

/// The line on standard error.
impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let prefix = match self.kind {
            NoticeKind::Warning | NoticeKind::Condition | NoticeKind::ImportWarning => "warning: ",
            NoticeKind::Assumption => "note: assumed: ",
            NoticeKind::Note => "note: ",
            NoticeKind::Status => "",
        };
        write!(f, "{prefix}{}", printable(&self.text_with_place()))
    }
}

/// The notices that wait for the answer of a command.
#[derive(Debug, Default)]
pub struct PendingNotices {
    pub(crate) all: Vec<Notice>,
    /// The kinds that the answer itself weighs, so that they need no second line.
    pub(crate) answered: &'static [NoticeKind],
}

impl PendingNotices {
    /// Removes those that belong into a text answer, and returns each that it does not state yet.
    pub(crate) fn take_for_answer(&mut self) -> Vec<Notice> {
        let mut taken = Vec::new();
        for notice in self.all.extract_if(.., |notice| notice.kind != NoticeKind::Status) {
            if !self.answered.contains(&notice.kind) && !taken.contains(&notice) {
                taken.push(notice);
            }
        }
        taken
    }
}
