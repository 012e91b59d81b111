//! Matches the text of a record against a pattern, and extracts the names in it.
//!
//! Only ASCII letters, digits and `(` are compared, without regard to case. Wrapped lines, typographic quotes
//! and lost angle brackets therefore make no difference.

use memchr::memmem::Finder;

use super::quotes::{leading_quoted_text, quoted_names};

/// The length limit for a name that is extracted from a log message.
const MAX_NAME_BYTES: usize = 128;

/// The names of the node, role, resource and peer that a log record mentions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MentionedNames {
    /// The node that the log record is about.
    pub node: Option<String>,
    /// The role or availability group that the log record is about.
    pub role: Option<String>,
    /// The cluster resource that the log record is about.
    pub resource: Option<String>,
    /// The target node of a move, or the remote address of a connection.
    pub target_node_or_address: Option<String>,
}

/// The meaning of the variable text between two literal parts of a message pattern.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Placeholder {
    Node,
    Role,
    Resource,
    TargetNodeOrAddress,
    AnyText,
}

/// A compiled pattern such as `Cluster node {node} was removed`. `{}` stands for any text.
pub(super) struct MessagePattern {
    /// The literal parts of the pattern, each with the placeholder that follows it.
    parts: Vec<(Finder<'static>, Option<Placeholder>)>,
}

/// The text of a log record, together with the lowercase form without punctuation that patterns are matched
/// against.
pub(super) struct NormalizedText<'a> {
    original: &'a str,
    normalized: Vec<u8>,
}

fn is_significant(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'('
}

impl<'a> NormalizedText<'a> {
    pub(super) fn new(original: &'a str) -> NormalizedText<'a> {
        let mut normalized = original.as_bytes().to_ascii_lowercase();
        normalized.retain(|byte| is_significant(*byte));
        NormalizedText { original, normalized }
    }

    pub(super) fn original(&self) -> &'a str {
        self.original
    }

    /// Whether the text has some words, however they are wrapped.
    pub(super) fn contains(&self, words: &str) -> bool {
        memchr::memmem::find(&self.normalized, &NormalizedText::new(words).normalized).is_some()
    }

    /// Returns the original text between two positions of the normalized text, with the punctuation around
    /// it.
    fn between(&self, start: usize, end: usize) -> &'a str {
        let offset = |position| {
            let mut kept = self.original.bytes().enumerate().filter(|(_, byte)| is_significant(*byte));
            kept.nth(position).map(|(offset, _)| offset)
        };
        let from = start.checked_sub(1).and_then(offset).map_or(0, |last| last + 1);
        &self.original[from..offset(end).unwrap_or(self.original.len())]
    }
}

impl MessagePattern {
    /// Compiles a message pattern, which must begin with literal text and not with a placeholder.
    pub(super) fn new(pattern: &str) -> MessagePattern {
        let part = |part: &str| {
            let (literal, name) =
                part.split_once('{').map_or((part, None), |(text, name)| (text, Some(name)));
            let placeholder = name.map(|name| match name {
                "node" => Placeholder::Node,
                "role" => Placeholder::Role,
                "resource" => Placeholder::Resource,
                "peer" => Placeholder::TargetNodeOrAddress,
                _ => Placeholder::AnyText,
            });
            (Finder::new(&NormalizedText::new(literal).normalized).into_owned(), placeholder)
        };
        MessagePattern { parts: pattern.split_terminator('}').map(part).collect() }
    }

    /// Returns the number of literal characters that a message must contain to match the pattern.
    pub(super) fn literal_length(&self) -> usize {
        self.parts.iter().map(|(literal, _)| literal.needle().len()).sum()
    }

    /// Matches a log message against the pattern, and returns the names in its placeholders.
    pub(super) fn match_and_extract(&self, text: &NormalizedText<'_>) -> Option<MentionedNames> {
        let ((first, placeholder), rest) = self.parts.split_first()?;
        let mut position = first.find(&text.normalized)? + first.needle().len();
        let (mut names, mut open) = (MentionedNames::default(), *placeholder);
        for (literal, placeholder) in rest {
            let start = position + literal.find(&text.normalized[position..])?;
            let gap = text.between(position, start);
            names.set_placeholder(open, leading_quoted_text(gap).unwrap_or(gap));
            (position, open) = (start + literal.needle().len(), *placeholder);
        }
        let tail = text.between(position, text.normalized.len());
        names.set_placeholder(
            open,
            leading_quoted_text(tail)
                .or_else(|| in_parentheses(tail))
                .or_else(|| tail.split_whitespace().next())
                .unwrap_or_default(),
        );
        Some(names)
    }

    pub(super) fn placeholder_count(&self) -> usize {
        self.parts.iter().filter(|(_, placeholder)| placeholder.is_some()).count()
    }

    /// Takes the first quoted names of a message as the values of the first placeholders. This also works for
    /// translated and shortened events.
    pub(super) fn extract_quoted_names(&self, text: &str, count: usize) -> MentionedNames {
        let mut names = MentionedNames::default();
        for ((_, placeholder), name) in self.parts.iter().zip(quoted_names(text)).take(count) {
            names.set_placeholder(*placeholder, name);
        }
        names
    }
}

impl MentionedNames {
    fn set_placeholder(&mut self, placeholder: Option<Placeholder>, text: &str) {
        let (field, name) = match placeholder {
            // cluster.log writes `N1(1)` for a node and `192.0.2.1:~3343~` for an address.
            Some(Placeholder::Node) => (&mut self.node, text.split('(').next()),
            Some(Placeholder::TargetNodeOrAddress) => {
                (&mut self.target_node_or_address, text.split(['(', '~']).next())
            }
            Some(Placeholder::Role) => (&mut self.role, Some(text)),
            Some(Placeholder::Resource) => (&mut self.resource, Some(without_stray_parenthesis(text))),
            Some(Placeholder::AnyText) | None => return,
        };
        *field = name.and_then(clean_name);
    }
}

/// Returns what the leading parentheses enclose. A name can have its own, as `SQL Server (SALES)` does.
fn in_parentheses(text: &str) -> Option<&str> {
    let inner = text.trim_start_matches([':', ' ']).strip_prefix('(')?;
    let mut depth = 0;
    for (at, character) in inner.char_indices() {
        match character {
            '(' => depth += 1,
            ')' if depth == 0 => return Some(&inner[..at]),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Drops the `)` that closes the pattern around a name. One that belongs to the name stays.
fn without_stray_parenthesis(text: &str) -> &str {
    match text.trim_end().strip_suffix(')') {
        Some(name) if name.matches('(').count() == name.matches(')').count() => name,
        _ => text,
    }
}

/// Trims the punctuation around a name. Returns `None` if the result is empty or too long for a name.
pub(super) fn clean_name(text: &str) -> Option<String> {
    let name = text.trim_matches(|c: char| c.is_whitespace() || ",.:;".contains(c));
    (1..=MAX_NAME_BYTES).contains(&name.len()).then(|| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_however_the_message_was_copied() {
        let pattern = MessagePattern::new("Cluster node {node} was removed");
        let node = |text| pattern.match_and_extract(&NormalizedText::new(text)).map(|names| names.node);
        for text in [
            "Cluster node 'SQL-N1' was removed from",
            "cluster NODE \u{2018}SQL-N1\u{2019} was re\nmoved",
            "Cluster node SQL-N1(2) was removed",
        ] {
            assert_eq!(node(text), Some(Some("SQL-N1".to_owned())), "{text}");
        }
        assert_eq!(node("Cluster node was removed"), Some(None));
        assert_eq!(node("It was removed from Cluster node N1"), None);
    }
}
