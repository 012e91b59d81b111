//! Matches the text of a record against a pattern, and extracts the names in it.
//!
//! Only ASCII letters, digits and `(` are compared, without regard to case. Wrapped lines, typographic quotes and lost
//! angle brackets therefore make no difference.

use memchr::memmem::Finder;

/// Longer text in the place of a name is not a name.
const MAX_NAME_BYTES: usize = 128;

/// The names that a record mentions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Names {
    /// The node that is affected.
    pub node: Option<String>,
    /// The role or availability group.
    pub role: Option<String>,
    /// The cluster resource.
    pub resource: Option<String>,
    /// The other end: the target node of a move, or a remote address.
    pub peer: Option<String>,
}

/// A gap between two literals of a pattern.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Placeholder {
    Node,
    Role,
    Resource,
    Peer,
    Any,
}

/// A compiled pattern such as `Cluster node {node} was removed`. `{}` stands for any text.
pub(super) struct Pattern {
    /// Each literal with the placeholder that follows it.
    parts: Vec<(Finder<'static>, Option<Placeholder>)>,
}

/// The text of a record, with the form in which it is compared.
pub(super) struct Text<'a> {
    original: &'a str,
    normalized: Vec<u8>,
}

fn is_significant(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'('
}

impl<'a> Text<'a> {
    pub(super) fn new(original: &'a str) -> Text<'a> {
        let mut normalized = original.as_bytes().to_ascii_lowercase();
        normalized.retain(|byte| is_significant(*byte));
        Text { original, normalized }
    }

    /// The original text between two positions of the normalized text, with the punctuation around it.
    fn between(&self, start: usize, end: usize) -> &'a str {
        let offset = |position| {
            let mut kept = self.original.bytes().enumerate().filter(|(_, byte)| is_significant(*byte));
            kept.nth(position).map(|(offset, _)| offset)
        };
        let from = start.checked_sub(1).and_then(offset).map_or(0, |last| last + 1);
        &self.original[from..offset(end).unwrap_or(self.original.len())]
    }
}

impl Pattern {
    /// Compiles a pattern, which must begin with a literal.
    pub(super) fn new(pattern: &str) -> Pattern {
        let part = |part: &str| {
            let (literal, name) =
                part.split_once('{').map_or((part, None), |(text, name)| (text, Some(name)));
            let placeholder = name.map(|name| match name {
                "node" => Placeholder::Node,
                "role" => Placeholder::Role,
                "resource" => Placeholder::Resource,
                "peer" => Placeholder::Peer,
                _ => Placeholder::Any,
            });
            (Finder::new(&Text::new(literal).normalized).into_owned(), placeholder)
        };
        Pattern { parts: pattern.split_terminator('}').map(part).collect() }
    }

    /// The number of characters that must match.
    pub(super) fn literal_length(&self) -> usize {
        self.parts.iter().map(|(literal, _)| literal.needle().len()).sum()
    }

    /// Returns the names in the text if it contains the pattern.
    pub(super) fn find(&self, text: &Text<'_>) -> Option<Names> {
        let ((first, placeholder), rest) = self.parts.split_first()?;
        let mut position = first.find(&text.normalized)? + first.needle().len();
        let (mut names, mut open) = (Names::default(), *placeholder);
        for (literal, placeholder) in rest {
            let start = position + literal.find(&text.normalized[position..])?;
            let gap = text.between(position, start);
            names.set(open, quoted(gap).unwrap_or(gap));
            (position, open) = (start + literal.needle().len(), *placeholder);
        }
        let tail = text.between(position, text.normalized.len());
        names.set(open, quoted(tail).or_else(|| tail.split_whitespace().next()).unwrap_or_default());
        Some(names)
    }

    /// Takes the first quoted text for the first placeholder. Translated and shortened events keep that order.
    pub(super) fn first_name(&self, text: &Text<'_>) -> Names {
        let mut names = Names::default();
        let name = text.original.find(['\'', '"', '\u{201e}']).and_then(|at| quoted(&text.original[at..]));
        names.set(self.parts.first().and_then(|(_, placeholder)| *placeholder), name.unwrap_or_default());
        names
    }
}

impl Names {
    fn set(&mut self, placeholder: Option<Placeholder>, text: &str) {
        let (field, name) = match placeholder {
            // cluster.log writes `N1(1)` for a node and `192.0.2.1:~3343~` for an address.
            Some(Placeholder::Node) => (&mut self.node, text.split('(').next()),
            Some(Placeholder::Peer) => (&mut self.peer, text.split(['(', '~']).next()),
            Some(Placeholder::Role) => (&mut self.role, Some(text)),
            Some(Placeholder::Resource) => (&mut self.resource, Some(text)),
            Some(Placeholder::Any) | None => return,
        };
        *field = name.and_then(clean_name);
    }
}

/// Trims the punctuation around a name. Returns `None` if nothing is left, or too much.
pub(super) fn clean_name(text: &str) -> Option<String> {
    let name = text.trim_matches(|c: char| c.is_whitespace() || ",.:;".contains(c));
    (1..=MAX_NAME_BYTES).contains(&name.len()).then(|| name.to_owned())
}

/// The text inside the quotes or angle brackets with which `text` begins.
pub(super) fn quoted(text: &str) -> Option<&str> {
    const QUOTES: [char; 8] =
        ['\'', '"', '\u{2018}', '\u{2019}', '\u{201c}', '\u{201d}', '\u{201e}', '\u{2032}'];
    let text = text.trim_start_matches([' ', ':']);
    match text.strip_prefix('<') {
        Some(rest) => rest.split_once('>'),
        None => text.strip_prefix(QUOTES)?.split_once(QUOTES),
    }
    .map(|(name, _)| name)
}
