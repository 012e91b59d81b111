//! Recognizes the everyday replies that people give in place of a name.

/// A reply that names nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reply {
    Yes,
    No,
    DoNotKnow,
}

impl Reply {
    /// Returns `None` for any other text. A single letter can be a drive, and "NA" a region.
    pub(super) fn recognize(typed: &str) -> Option<Reply> {
        let lowercase = typed.to_lowercase().replace(['\'', '’', '`', '"'], "");
        let words = Vec::from_iter(lowercase.trim().trim_end_matches(['.', '!', '?']).split_whitespace());
        match words[..] {
            [] if typed.contains('?') => Some(Reply::DoNotKnow),
            ["unknown" | "unsure" | "dunno" | "idk" | "skip"]
            | [.., "dont" | "not", "know" | "known" | "sure" | "remember"]
            | [.., "no", "idea" | "clue"] => Some(Reply::DoNotKnow),
            ["no" | "none" | "nope" | "nothing" | "n/a" | "-"]
            | [.., "is" | "are" | "have", "none"]
            | ["no", "alias" | "listener" | "account" | "name" | "witness" | "thanks"]
            | [.., "dont" | "not", "have" | "use", "one" | "any"] => Some(Reply::No),
            ["yes"] => Some(Reply::Yes),
            _ => None,
        }
    }
}

/// Returns the value of an option, unless it says that there is no name or that the name is not known.
pub(super) fn given_name(value: Option<&str>) -> Option<&str> {
    value.filter(|value| !matches!(Reply::recognize(value), Some(Reply::No | Reply::DoNotKnow)))
}
