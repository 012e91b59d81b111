//! Text with the ids of its sources, which programs and `-v` get and other readers do not.

/// A text in both of its forms.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Cited {
    plain: String,
    with_ids: String,
}

impl Cited {
    /// Makes a text that is followed by the ids of its sources, if there are any.
    pub fn new(text: impl Into<String>, sources: &[&str]) -> Cited {
        let plain = text.into();
        let with_ids =
            if sources.is_empty() { plain.clone() } else { format!("{plain} ({})", sources.join(", ")) };
        Cited { plain, with_ids }
    }

    /// Appends another text.
    #[must_use]
    pub fn then(self, next: impl Into<Cited>) -> Cited {
        let next = next.into();
        Cited { plain: self.plain + &next.plain, with_ids: self.with_ids + &next.with_ids }
    }

    /// Returns the text without ids.
    pub fn plain(&self) -> &str {
        &self.plain
    }

    /// Returns the text with the ids in parentheses after each part.
    pub fn with_ids(&self) -> &str {
        &self.with_ids
    }
}

impl From<&str> for Cited {
    fn from(text: &str) -> Cited {
        Cited::new(text, &[])
    }
}
