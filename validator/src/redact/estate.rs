//! Redacts the TOML of an estate token by token, so that no text is copied unchecked.

use std::collections::HashMap;

use toml_parser::lexer::TokenKind;

use super::keys::Strategy;
use super::pieces::{NameKind, is_standard_name};
use super::stand_ins::StandIns;
use super::{format_words, line_breaks};
use crate::document::keys::{Key, TableKind, header_in};
use crate::document::spelling::normalize_value;
use crate::syntax::quoted;
use crate::syntax::tree::{Node, Tree};
use crate::words::{lists, resource_types};

/// A scalar value in an estate, with the table and key that it belongs to.
pub(super) struct Scalar<'a> {
    table: &'a str,
    key: &'a str,
    is_in_list: bool,
    /// Whether its key and all enclosing keys are valid estate keys.
    is_known: bool,
    pub(super) tree: &'a Tree,
}

impl Scalar<'_> {
    pub(super) fn content(&self) -> Strategy {
        self.known_key().map_or(Strategy::Setting, Strategy::of)
    }

    /// Looks up the value's key, falling back to other tables so that a misplaced key is still redacted
    /// correctly.
    fn known_key(&self) -> Option<Key> {
        TableKind::of_header(self.table)
            .and_then(|table| table.key(self.key))
            .or_else(|| Key::in_any_table(self.key))
    }

    /// Returns the normalized value, as rules see it. A single string may expand to a list.
    fn in_plain_spelling(&self) -> Node {
        let mut tree = self.tree.clone();
        if self.is_in_list {
            tree.node = Node::Array(vec![self.tree.clone()]);
        }
        if let Some(key) = self.known_key() {
            normalize_value(key.row(), &mut tree);
        }
        match tree.node {
            // An item that normalizes to nothing is kept, because the comma after it is copied.
            Node::Array(items) if items.is_empty() && self.is_in_list => self.tree.node.clone(),
            plain => plain,
        }
    }
}

/// Collects all scalar values of an estate. Names are sorted before the paths that contain them, so that `N1`
/// becomes `node-1` and not `path-1`.
pub(super) fn values(estate: &Tree) -> Vec<Scalar<'_>> {
    let mut values = Vec::new();
    collect(Scalar { table: "", key: "", is_in_list: false, is_known: true, tree: estate }, &mut values);
    values.sort_by_key(|value| match value.content() {
        Strategy::Pieces(kind) => (kind, value.key != "name"),
        _ => (NameKind::Other, true),
    });
    values
}

fn collect<'a>(at: Scalar<'a>, values: &mut Vec<Scalar<'a>>) {
    match &at.tree.node {
        Node::Table(entries) => {
            let is_by_resource_type = at.table == "timings" && matches!(at.key, "online" | "offline");
            for (key, tree) in entries {
                let key = if is_by_resource_type { at.key } else { &key.value };
                let is_known = at.is_known && format_words::is_key(key);
                collect(
                    Scalar { table: header_in(at.table, at.key), key, is_in_list: false, is_known, tree },
                    values,
                );
            }
        }
        Node::Array(items) => {
            items.iter().for_each(|tree| collect(Scalar { is_in_list: true, tree, ..at }, values));
        }
        _ => values.push(at),
    }
}

/// Returns the redacted TOML text. `file_names` maps the path of each referenced file to its new name.
pub(super) fn redact(
    text: &str,
    values: &[Scalar<'_>],
    file_names: &HashMap<&str, String>,
    stand_ins: &mut StandIns,
) -> String {
    let mut rewriter = TomlRewriter { file_names, stand_ins };
    let mut by_start = HashMap::new();
    for value in values {
        let span = value.tree.place.span();
        by_start.insert(span.start, (span.end, rewriter.value(value, &value.in_plain_spelling())));
    }

    let source = toml_parser::Source::new(text);
    let (mut copy, mut pending_line_breaks, mut done) = (String::new(), String::new(), 0);
    for token in source.lex() {
        let span = token.span().start()..token.span().end();
        if let Some((end, redacted)) = by_start.get(&span.start) {
            copy.push_str(redacted);
            pending_line_breaks.push_str(&line_breaks(&text[span.start..*end]));
            done = *end;
        }
        match token.kind() {
            _ if span.start < done => {}
            TokenKind::Comment => copy.truncate(copy.trim_end_matches([' ', '\t']).len()),
            TokenKind::Newline => copy.push_str(&(std::mem::take(&mut pending_line_breaks) + &text[span])),
            kind if kind == TokenKind::Atom || kind.encoding().is_some() => {
                let mut key = String::new();
                source.get(token).expect("the token is from this text").decode_key(&mut key, &mut ());
                copy.push_str(&rewriter.key(&key));
            }
            _ => copy.push_str(&text[span]),
        }
    }
    copy
}

struct TomlRewriter<'a> {
    file_names: &'a HashMap<&'a str, String>,
    stand_ins: &'a mut StandIns,
}

impl TomlRewriter<'_> {
    /// Redacts a key. Unknown keys are treated as resource types, the only user-defined keys (in
    /// `[timings]`).
    fn key(&mut self, key: &str) -> String {
        let (start, rest) = key.split_at(key.find('(').unwrap_or(key.len()));
        let redacted = if format_words::is_key(start)
            || start.is_ascii() && resource_types::display_name(start).is_some()
        {
            start.to_owned() + &self.stand_ins.text(rest, NameKind::Type)
        } else {
            self.stand_ins.text(key, NameKind::Type)
        };
        toml_edit::Key::new(redacted).to_string()
    }

    fn value(&mut self, value: &Scalar<'_>, plain: &Node) -> String {
        let keeps_number = |number: &str| value.is_known && format_words::is_safe_value(value.key, number);
        match plain {
            Node::String(text) => quoted(&self.text(value, text)),
            Node::Array(items) => {
                let items: Vec<String> = items.iter().map(|item| self.value(value, &item.node)).collect();
                if value.is_in_list { items.join(", ") } else { format!("[{}]", items.join(", ")) }
            }
            Node::Boolean(yes) => yes.to_string(),
            Node::Integer(number) if keeps_number(&number.to_string()) => number.to_string(),
            Node::Float(number) if keeps_number(&number.to_string()) => format!("{number:?}"),
            // This key accepts no number, so 0 hides the value and causes the same error.
            Node::Integer(_) | Node::Float(_) | Node::Table(_) => "0".to_owned(),
        }
    }

    fn text(&mut self, value: &Scalar<'_>, text: &str) -> String {
        const SSIS_PROGRAM: &str = "MsDtsSrvr";
        let stand_ins = &mut *self.stand_ins;
        match value.content() {
            _ if !value.is_known => stand_ins.secret(text),
            Strategy::Pieces(kind) => stand_ins.text(text, kind),
            Strategy::Dependencies if !value.is_in_list => redact_dependencies(text, stand_ins),
            Strategy::Reference | Strategy::Dependencies => stand_ins.reference(text),
            Strategy::Volume if text.trim().len() == 1 => text.to_owned(),
            Strategy::Volume => stand_ins.text(text, NameKind::Path),
            Strategy::RegistryKey => stand_ins.registry_key(text),
            Strategy::Prose => stand_ins.prose(text),
            // The program name is kept, because rules recognize SSIS by it.
            Strategy::CommandLine if text.to_lowercase().contains(&SSIS_PROGRAM.to_lowercase()) => {
                format!("{SSIS_PROGRAM}.exe")
            }
            Strategy::CommandLine => stand_ins.secret(text),
            Strategy::File { .. } => self.file_names.get(text).cloned().unwrap_or_default(),
            Strategy::ServiceClass if is_standard_name(&format!("{text}/"), NameKind::Endpoint) => {
                text.to_owned()
            }
            Strategy::ServiceClass => stand_ins.text(text, NameKind::Endpoint),
            Strategy::Mask if is_mask(text) => text.to_owned(),
            Strategy::Mask => stand_ins.reference(text),
            Strategy::Setting if format_words::is_safe_value(value.key, text) => text.to_owned(),
            Strategy::Setting => match text.split_once('@') {
                Some((state, node)) if format_words::is_safe_value(value.key, state) => {
                    format!("{state}@{}", stand_ins.text(node, NameKind::Node))
                }
                _ => stand_ins.reference(text),
            },
        }
    }
}

/// Redacts a dependency expression such as `([a] or [b]) and [c]`, or a comma-separated list of names.
fn redact_dependencies(text: &str, stand_ins: &mut StandIns) -> String {
    let names = lists::names(text, |name| stand_ins.known(name).is_some());
    // Brackets may also be part of a name, or stand around a whole list.
    let is_resource =
        |name: &&str| stand_ins.known(name).is_some() || is_standard_name(name, NameKind::Other);
    if !text.contains('[') || text.contains(',') && names.iter().all(is_resource) {
        return names.into_iter().map(|name| stand_ins.reference(name)).collect::<Vec<_>>().join(", ");
    }
    let mut redacted = String::new();
    for part in text.split_inclusive(']') {
        let (operator, name) =
            part.split_once('[').map_or((part, None), |(operator, name)| (operator, Some(name)));
        let mut words = operator.split(|c: char| c.is_whitespace() || "()".contains(c));
        if words.all(|word| ["", "and", "or"].iter().any(|known| known.eq_ignore_ascii_case(word))) {
            redacted.push_str(operator);
        } else {
            redacted.push_str(&stand_ins.text(operator, NameKind::Other));
        }
        if let Some(name) = name {
            let (name, close) = name.split_at(name.trim_end_matches(']').len());
            redacted.push_str(&format!("[{}{close}", stand_ins.reference(name)));
        }
    }
    redacted
}

fn is_mask(text: &str) -> bool {
    text.parse::<std::net::Ipv4Addr>()
        .map(u32::from)
        .is_ok_and(|bits| bits.leading_ones() == bits.count_ones())
}
