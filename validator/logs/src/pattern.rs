//! Matches the text of a record against a pattern, and extracts the names in it.
//!
//! Only ASCII letters, digits and `(` are compared, without regard to case. Wrapped lines, typographic quotes
//! and lost angle brackets therefore make no difference. Beside a name, the words of a pattern must be whole
//! words of the text: the "to" in CONTOSO is none.

use std::cell::OnceCell;

use memchr::memmem::Finder;

use super::quotes::{leading_quoted_text, quoted_names};

/// The length limit for a name that is extracted from a log message.
const MAX_NAME_BYTES: usize = 128;
/// The number of places at which one name is tried to end. It bounds the work for any text.
const MAX_ENDS_OF_NAME: usize = 4;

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

impl Placeholder {
    fn is_name(self) -> bool {
        self != Placeholder::AnyText
    }

    /// Whether a text is a usual value. A role can have blanks in its name, but a node cannot.
    fn is_plausible(self, text: &str) -> bool {
        match self {
            Placeholder::Node | Placeholder::TargetNodeOrAddress => text.split_whitespace().count() == 1,
            Placeholder::Role | Placeholder::Resource => text.contains(char::is_alphanumeric),
            Placeholder::AnyText => true,
        }
    }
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
    /// The offset in `original` of each normalized byte. Few texts match far enough to need it.
    offsets: OnceCell<Vec<usize>>,
}

fn is_significant(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'('
}

fn is_part_of_name(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '-' | '_' | '$')
}

impl<'a> NormalizedText<'a> {
    pub(super) fn new(original: &'a str) -> NormalizedText<'a> {
        let mut normalized = original.as_bytes().to_ascii_lowercase();
        normalized.retain(|byte| is_significant(*byte));
        NormalizedText { original, normalized, offsets: OnceCell::new() }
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
        let from = start.checked_sub(1).map_or(0, |last| self.offset(last) + 1);
        &self.original[from..self.offset(end)]
    }

    fn offset(&self, position: usize) -> usize {
        let bytes = self.original.as_bytes();
        let offsets =
            self.offsets.get_or_init(|| (0..bytes.len()).filter(|at| is_significant(bytes[*at])).collect());
        offsets.get(position).copied().unwrap_or(bytes.len())
    }

    fn begins_word(&self, start: usize) -> bool {
        self.normalized[start] == b'(' || !self.original[..self.offset(start)].ends_with(is_part_of_name)
    }

    fn ends_word(&self, end: usize) -> bool {
        self.normalized[end - 1] == b'(' || !self.rest(end).starts_with(is_part_of_name)
    }

    fn rest(&self, start: usize) -> &'a str {
        self.between(start, self.normalized.len())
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
        let (first, _) = self.parts.first()?;
        let start = first.find(&text.normalized)?;
        let end = self.find_literal(0, text, start).next()? + first.needle().len();
        // A line that was wrapped inside a name, or lost one, still tells of its event.
        self.match_after(0, text, end, true).or_else(|| self.match_after(0, text, end, false))
    }

    /// Lists the places of a literal from a position on, without those inside a name.
    fn find_literal(
        &self,
        part: usize,
        text: &NormalizedText<'_>,
        from: usize,
    ) -> impl Iterator<Item = usize> {
        let (literal, next) = &self.parts[part];
        let follows_name = part > 0 && self.parts[part - 1].1.is_some_and(Placeholder::is_name);
        let precedes_name = next.is_some_and(Placeholder::is_name);
        let find = move |from: usize| Some(from + literal.find(text.normalized.get(from..)?)?);
        std::iter::successors(find(from), move |start| find(start + 1)).filter(move |start| {
            (!follows_name || text.begins_word(*start))
                && (!precedes_name || text.ends_word(start + literal.needle().len()))
        })
    }

    /// Matches all that follows the literal of a part, which ends at `position`.
    fn match_after(
        &self,
        part: usize,
        text: &NormalizedText<'_>,
        position: usize,
        needs_plausible_names: bool,
    ) -> Option<MentionedNames> {
        let Some(open) = self.parts[part].1 else { return Some(MentionedNames::default()) };
        let Some((next, _)) = self.parts.get(part + 1) else {
            let tail = text.rest(position);
            let name = leading_quoted_text(tail)
                .or_else(|| in_parentheses(tail))
                .or_else(|| tail.trim_start_matches(':').split_whitespace().next());
            let mut names = MentionedNames::default();
            names.set_placeholder(Some(open), name.unwrap_or_default());
            return Some(names);
        };
        // Most texts fail here, before anything is computed for their names.
        next.find(&text.normalized[position..])?;
        let quoted =
            leading_quoted_text(text.rest(position)).filter(|_| needs_plausible_names && open.is_name());
        let quoted_length =
            quoted.map_or(0, |name| name.bytes().filter(|byte| is_significant(*byte)).count());
        self.find_literal(part + 1, text, position + quoted_length).take(MAX_ENDS_OF_NAME).find_map(|start| {
            let gap = text.between(position, start);
            if needs_plausible_names && quoted.is_none() && !open.is_plausible(gap) {
                return None;
            }
            let mut names =
                self.match_after(part + 1, text, start + next.needle().len(), needs_plausible_names)?;
            names.set_placeholder(Some(open), leading_quoted_text(gap).unwrap_or(gap));
            Some(names)
        })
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
        // Literals are matched without punctuation, so the sign of `name=value` is left over.
        let text = text.strip_prefix('=').unwrap_or(text);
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
mod thorough_tests {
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
