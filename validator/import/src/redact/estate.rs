//! Redacts the TOML of an estate token by token, so that no text is copied unchecked.

use std::collections::HashMap;

use callboard_check::document::keys::{Key, TableKind, table_header};
use callboard_check::document::spelling::normalize_value;
use callboard_check::syntax::to_toml_string;
use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::{lists, resource_types};
use toml_parser::lexer::TokenKind;

use super::keys::RedactionStrategy;
use super::pieces::{NameKind, is_standard_name};
use super::stand_ins::Pseudonyms;
use super::{format_words, keep_only_line_breaks};

/// A scalar value in an estate, with the table and key that it belongs to.
pub(super) struct EstateScalar<'a> {
    table: &'a str,
    key: &'a str,
    is_in_list: bool,
    /// Whether the value's key and all enclosing keys are valid estate keys.
    has_valid_key_path: bool,
    pub(super) value_tree: &'a Tree,
}

impl EstateScalar<'_> {
    pub(super) fn redaction_strategy(&self) -> RedactionStrategy {
        self.find_estate_key().map_or(RedactionStrategy::NumberOrKeyword, RedactionStrategy::for_key)
    }

    /// Finds the definition of the estate key that holds this value. Other tables are searched too, so that a
    /// misplaced key is still redacted correctly.
    fn find_estate_key(&self) -> Option<Key> {
        TableKind::from_header(self.table)
            .and_then(|table| table.key(self.key))
            .or_else(|| Key::find_in_any_table(self.key))
    }

    /// Returns the value in the normalized spelling that validation sees. A single string may expand to a
    /// list.
    fn normalized_value(&self) -> Node {
        let mut tree = self.value_tree.clone();
        if self.is_in_list {
            tree.node = Node::Array(vec![self.value_tree.clone()]);
        }
        if let Some(key) = self.find_estate_key() {
            normalize_value(key.row(), &mut tree);
        }
        match tree.node {
            // An item that normalizes to nothing is kept, because the comma after it is copied.
            Node::Array(items) if items.is_empty() && self.is_in_list => self.value_tree.node.clone(),
            plain => plain,
        }
    }
}

/// Collects all scalar values of an estate. Names are sorted before the paths that contain them, so that `N1`
/// becomes `node-1` and not `path-1`.
pub(super) fn collect_scalars(estate: &Tree) -> Vec<EstateScalar<'_>> {
    let mut values = Vec::new();
    collect_nested_scalars(
        EstateScalar { table: "", key: "", is_in_list: false, has_valid_key_path: true, value_tree: estate },
        &mut values,
    );
    values.sort_by_key(|value| match value.redaction_strategy() {
        RedactionStrategy::EachNamePartSeparately(kind) => (kind, value.key != "name"),
        _ => (NameKind::Other, true),
    });
    values
}

fn collect_nested_scalars<'a>(at: EstateScalar<'a>, values: &mut Vec<EstateScalar<'a>>) {
    match &at.value_tree.node {
        Node::Table(entries) => {
            let is_by_resource_type = at.table == "timings" && matches!(at.key, "online" | "offline");
            for (key, tree) in entries {
                let key = if is_by_resource_type { at.key } else { &key.value };
                let is_known = at.has_valid_key_path && format_words::is_estate_key(key);
                collect_nested_scalars(
                    EstateScalar {
                        table: table_header(at.table, at.key),
                        key,
                        is_in_list: false,
                        has_valid_key_path: is_known,
                        value_tree: tree,
                    },
                    values,
                );
            }
        }
        Node::Array(items) => {
            items.iter().for_each(|tree| {
                collect_nested_scalars(EstateScalar { is_in_list: true, value_tree: tree, ..at }, values);
            });
        }
        _ => values.push(at),
    }
}

/// Returns the redacted TOML text. `file_names` maps the path of each referenced file to its new name.
pub(super) fn redact_estate_text(
    text: &str,
    values: &[EstateScalar<'_>],
    file_names: &HashMap<&str, String>,
    stand_ins: &mut Pseudonyms,
) -> String {
    let mut rewriter = TomlRewriter { redacted_file_names: file_names, pseudonyms: stand_ins };
    let mut by_start = HashMap::new();
    for value in values {
        let span = value.value_tree.place.span();
        by_start.insert(span.start, (span.end, rewriter.redact_value(value, &value.normalized_value())));
    }

    let source = toml_parser::Source::new(text);
    let (mut copy, mut pending_line_breaks, mut done) = (String::new(), String::new(), 0);
    for token in source.lex() {
        let span = token.span().start()..token.span().end();
        if let Some((end, redacted)) = by_start.get(&span.start) {
            copy.push_str(redacted);
            pending_line_breaks.push_str(&keep_only_line_breaks(&text[span.start..*end]));
            done = *end;
        }
        match token.kind() {
            _ if span.start < done => {}
            TokenKind::Comment => copy.truncate(copy.trim_end_matches([' ', '\t']).len()),
            TokenKind::Newline => copy.push_str(&(std::mem::take(&mut pending_line_breaks) + &text[span])),
            kind if kind == TokenKind::Atom || kind.encoding().is_some() => {
                let mut key = String::new();
                source.get(token).expect("the token is from this text").decode_key(&mut key, &mut ());
                copy.push_str(&rewriter.redact_key(&key));
            }
            _ => copy.push_str(&text[span]),
        }
    }
    copy
}

struct TomlRewriter<'a> {
    redacted_file_names: &'a HashMap<&'a str, String>,
    pseudonyms: &'a mut Pseudonyms,
}

impl TomlRewriter<'_> {
    /// Redacts a TOML key. One that is not an estate key is redacted like a resource type name, because only
    /// `[timings]` has user-defined keys, and those are resource types.
    fn redact_key(&mut self, key: &str) -> String {
        let (start, rest) = key.split_at(key.find('(').unwrap_or(key.len()));
        let redacted = if format_words::is_estate_key(start)
            || start.is_ascii() && resource_types::display_name(start).is_some()
        {
            start.to_owned() + &self.pseudonyms.redact_text(rest, NameKind::ResourceType)
        } else {
            self.pseudonyms.redact_text(key, NameKind::ResourceType)
        };
        toml_edit::Key::new(redacted).to_string()
    }

    fn redact_value(&mut self, value: &EstateScalar<'_>, plain: &Node) -> String {
        let keeps_number =
            |number: &str| value.has_valid_key_path && format_words::is_safe_to_keep(value.key, number);
        match plain {
            Node::String(text) => to_toml_string(&self.redact_string(value, text)),
            Node::Array(items) => {
                let items: Vec<String> =
                    items.iter().map(|item| self.redact_value(value, &item.node)).collect();
                if value.is_in_list { items.join(", ") } else { format!("[{}]", items.join(", ")) }
            }
            Node::Boolean(yes) => yes.to_string(),
            Node::Integer(number) if keeps_number(&number.to_string()) => number.to_string(),
            Node::Float(number) if keeps_number(&number.to_string()) => format!("{number:?}"),
            // This key accepts no number, so 0 hides the value and causes the same error.
            Node::Integer(_) | Node::Float(_) | Node::Table(_) => "0".to_owned(),
        }
    }

    fn redact_string(&mut self, value: &EstateScalar<'_>, text: &str) -> String {
        const SSIS_EXECUTABLE_NAME: &str = "MsDtsSrvr";
        let stand_ins = &mut *self.pseudonyms;
        match value.redaction_strategy() {
            _ if !value.has_valid_key_path => stand_ins.redact_secret(text),
            RedactionStrategy::EachNamePartSeparately(kind) => stand_ins.redact_text(text, kind),
            RedactionStrategy::DependencyExpression if !value.is_in_list => {
                redact_dependencies(text, stand_ins)
            }
            RedactionStrategy::ObjectName | RedactionStrategy::DependencyExpression => {
                stand_ins.redact_object_name(text)
            }
            RedactionStrategy::DriveOrMountPoint if text.trim().len() == 1 => text.to_owned(),
            RedactionStrategy::DriveOrMountPoint => stand_ins.redact_text(text, NameKind::Path),
            RedactionStrategy::RegistryKey => stand_ins.redact_registry_key(text),
            RedactionStrategy::FreeText => stand_ins.redact_free_text(text),
            // The program name is kept, because rules recognize SSIS by it.
            RedactionStrategy::CommandLine
                if text.to_lowercase().contains(&SSIS_EXECUTABLE_NAME.to_lowercase()) =>
            {
                format!("{SSIS_EXECUTABLE_NAME}.exe")
            }
            RedactionStrategy::CommandLine => stand_ins.redact_secret(text),
            RedactionStrategy::ReferencedFilePath { .. } => {
                self.redacted_file_names.get(text).cloned().unwrap_or_default()
            }
            RedactionStrategy::SpnServiceClass
                if is_standard_name(&format!("{text}/"), NameKind::Endpoint) =>
            {
                text.to_owned()
            }
            RedactionStrategy::SpnServiceClass => stand_ins.redact_text(text, NameKind::Endpoint),
            RedactionStrategy::SubnetMask if is_subnet_mask(text) => text.to_owned(),
            RedactionStrategy::SubnetMask => stand_ins.redact_object_name(text),
            RedactionStrategy::NumberOrKeyword if format_words::is_safe_to_keep(value.key, text) => {
                text.to_owned()
            }
            RedactionStrategy::NumberOrKeyword => match text.split_once('@') {
                Some((state, node)) if format_words::is_safe_to_keep(value.key, state) => {
                    format!("{state}@{}", stand_ins.redact_text(node, NameKind::Node))
                }
                _ => stand_ins.redact_object_name(text),
            },
        }
    }
}

/// Redacts a dependency expression such as `([a] or [b]) and [c]`, or a comma-separated list of names.
fn redact_dependencies(text: &str, stand_ins: &mut Pseudonyms) -> String {
    let names = lists::split_name_list(text, |name| stand_ins.existing_pseudonym(name).is_some());
    // Brackets may also be part of a name, or stand around a whole list.
    let is_resource =
        |name: &&str| stand_ins.existing_pseudonym(name).is_some() || is_standard_name(name, NameKind::Other);
    if !text.contains('[') || text.contains(',') && names.iter().all(is_resource) {
        return names
            .into_iter()
            .map(|name| stand_ins.redact_object_name(name))
            .collect::<Vec<_>>()
            .join(", ");
    }
    let mut redacted = String::new();
    for part in text.split_inclusive(']') {
        let (operator, name) =
            part.split_once('[').map_or((part, None), |(operator, name)| (operator, Some(name)));
        let mut words = operator.split(|c: char| c.is_whitespace() || "()".contains(c));
        if words.all(|word| ["", "and", "or"].iter().any(|known| known.eq_ignore_ascii_case(word))) {
            redacted.push_str(operator);
        } else {
            redacted.push_str(&stand_ins.redact_text(operator, NameKind::Other));
        }
        if let Some(name) = name {
            let (name, close) = name.split_at(name.trim_end_matches(']').len());
            redacted.push_str(&format!("[{}{close}", stand_ins.redact_object_name(name)));
        }
    }
    redacted
}

fn is_subnet_mask(text: &str) -> bool {
    text.parse::<std::net::Ipv4Addr>()
        .map(u32::from)
        .is_ok_and(|bits| bits.leading_ones() == bits.count_ones())
}
