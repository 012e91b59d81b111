//! Parses JSON into the same [`Tree`] as TOML, with source locations. Keys whose value is `null` are omitted.

use std::collections::BTreeSet;

use super::Complaint;
use super::tree::{Node, Tree};
use crate::source::{Located, Place, SourceId};

/// The maximum nesting depth of JSON arrays and objects.
const MAX_DEPTH: usize = 64;

/// Parses a JSON file. Returns no tree if there is a syntax error.
pub fn parse(source: SourceId, text: &str) -> (Option<Tree>, Vec<Complaint>) {
    let mut parser = JsonParser { source, text, offset: 0, complaints: Vec::new() };
    let tree = parser.parse_value(0).and_then(|tree| {
        parser.skip_space();
        if parser.offset < text.len() {
            return Err(parser.error("unexpected text after the JSON value"));
        }
        tree.ok_or_else(|| parser.error("expected a value"))
    });
    let tree = tree.map_err(|fault| parser.complaints.push(fault)).ok();
    (tree, parser.complaints)
}

struct JsonParser<'a> {
    source: SourceId,
    text: &'a str,
    offset: usize,
    complaints: Vec<Complaint>,
}

impl JsonParser<'_> {
    fn remaining_text(&self) -> &str {
        &self.text[self.offset..]
    }

    fn peek(&self) -> Option<char> {
        self.remaining_text().chars().next()
    }

    fn skip_space(&mut self) {
        let rest = self.remaining_text();
        self.offset += rest.len() - rest.trim_start_matches([' ', '\t', '\r', '\n']).len();
    }

    fn location_from_offset(&self, from: usize) -> Place {
        Place::new(self.source, from..self.offset)
    }

    fn error(&self, message: &str) -> Complaint {
        let place = Place::new(self.source, self.offset..self.offset);
        Complaint { code: "SYN001", place, message: message.to_owned(), help: None, times: 1 }
    }

    fn consume_if_next(&mut self, wanted: char) -> bool {
        self.skip_space();
        let found = self.peek() == Some(wanted);
        if found {
            self.offset += wanted.len_utf8();
        }
        found
    }

    /// Parses one JSON value. Returns `None` for `null`.
    fn parse_value(&mut self, depth: usize) -> Result<Option<Tree>, Complaint> {
        self.skip_space();
        let from = self.offset;
        if depth > MAX_DEPTH {
            return Err(self.error("nested too deeply"));
        }
        let node = match self.peek() {
            Some('{') => self.parse_object(depth)?,
            Some('[') => self.parse_array(depth)?,
            Some('"') => Node::String(self.parse_string()?),
            Some('-' | '0'..='9') => self.parse_number()?,
            _ => match self.parse_boolean() {
                Some(node) => node,
                None if self.remaining_text().starts_with("null") => {
                    self.offset += "null".len();
                    return Ok(None);
                }
                None => return Err(self.error("expected a value")),
            },
        };
        Ok(Some(Tree { place: self.location_from_offset(from), node }))
    }

    fn parse_boolean(&mut self) -> Option<Node> {
        for (word, value) in [("true", true), ("false", false)] {
            if self.remaining_text().starts_with(word) {
                self.offset += word.len();
                return Some(Node::Boolean(value));
            }
        }
        None
    }

    fn parse_object(&mut self, depth: usize) -> Result<Node, Complaint> {
        let (mut entries, mut known) = (Vec::new(), BTreeSet::new());
        self.consume_if_next('{');
        if self.consume_if_next('}') {
            return Ok(Node::Table(entries));
        }
        loop {
            self.skip_space();
            let from = self.offset;
            if self.peek() != Some('"') {
                return Err(self.error("expected a key in quotes"));
            }
            let key = self.parse_string()?;
            let key = Located::new(key, self.location_from_offset(from));
            if !self.consume_if_next(':') {
                return Err(self.error("expected `:` after the key"));
            }
            let value = self.parse_value(depth + 1)?;
            if !known.insert(key.value.clone()) {
                let (place, message) = (key.place, format!("duplicate key `{}`", key.value));
                self.complaints.push(Complaint { code: "SYN003", place, message, help: None, times: 1 });
            } else if let Some(value) = value {
                entries.push((key, value));
            }
            if self.consume_if_next('}') {
                return Ok(Node::Table(entries));
            }
            if !self.consume_if_next(',') {
                return Err(self.error("expected `,` and a key, or `}`"));
            }
        }
    }

    fn parse_array(&mut self, depth: usize) -> Result<Node, Complaint> {
        let mut items = Vec::new();
        self.consume_if_next('[');
        if self.consume_if_next(']') {
            return Ok(Node::Array(items));
        }
        loop {
            items.extend(self.parse_value(depth + 1)?);
            if self.consume_if_next(']') {
                return Ok(Node::Array(items));
            }
            if !self.consume_if_next(',') {
                return Err(self.error("expected `,` and a value, or `]`"));
            }
        }
    }

    /// Parses a JSON string: finds the closing quote, and lets serde_json handle the escapes.
    fn parse_string(&mut self) -> Result<String, Complaint> {
        let from = self.offset;
        let mut escaped = false;
        let end = self.remaining_text().char_indices().skip(1).find(|(_, character)| {
            let closes = *character == '"' && !escaped;
            escaped = *character == '\\' && !escaped;
            closes
        });
        let Some((end, _)) = end else { return Err(self.error("this string has no closing quote")) };
        let text = &self.text[from..=from + end];
        match serde_json::from_str(text) {
            Ok(value) => {
                self.offset = from + end + 1;
                Ok(value)
            }
            Err(error) => {
                Err(self.error(&format!("invalid JSON string: {}", message_without_position(&error))))
            }
        }
    }

    fn parse_number(&mut self) -> Result<Node, Complaint> {
        let is_part = |c: char| matches!(c, '0'..='9' | '+' | '-' | '.' | 'e' | 'E');
        let length = self.remaining_text().find(|c| !is_part(c)).unwrap_or(self.remaining_text().len());
        let digits = &self.remaining_text()[..length];
        let node = match (digits.parse(), serde_json::from_str(digits)) {
            (Ok(whole), Ok(_)) => Node::Integer(whole),
            (_, Ok(number)) => Node::Float(number),
            (_, Err(error)) => {
                return Err(self.error(&format!("invalid JSON number: {}", message_without_position(&error))));
            }
        };
        self.offset += length;
        Ok(node)
    }
}

/// Returns the message of a serde_json error without its position, which is not relative to the file.
fn message_without_position(error: &serde_json::Error) -> String {
    let message = error.to_string();
    message.split(" at line ").next().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod thorough_tests {
    use proptest::prelude::*;

    use super::*;
    use crate::source::Sources;

    fn parse_text(text: &str) -> (Option<Tree>, Vec<Complaint>) {
        parse(Sources::default().add("x.json", text), text)
    }

    #[test]
    fn values_have_locations_and_nulls_are_omitted() {
        let text = "{ \"a\": [1, \"\\u00e9\\\"\", null], \"b\": null, \"c\": -1.5 }";
        let (tree, complaints) = parse_text(text);
        let tree = tree.unwrap();
        assert_eq!(complaints, []);
        assert_eq!(&text[tree.get("a").unwrap().place.span()], "[1, \"\\u00e9\\\"\", null]");
        let Node::Array(items) = &tree.get("a").unwrap().node else { panic!("an array") };
        assert_eq!(items[1].text(), Some("é\""));
        assert_eq!(items.len(), 2);
        assert_eq!(tree.get("b"), None);
        assert_eq!(tree.get("c").unwrap().node, Node::Float(-1.5));
    }

    #[test]
    fn a_syntax_error_has_a_location() {
        for (text, at, message) in [
            ("", 0, "expected a value"),
            ("null", 4, "expected a value"),
            ("{\"a\" 1}", 5, "expected `:` after the key"),
            ("{\"a\": 1,}", 8, "expected a key in quotes"),
            ("[1 2]", 3, "expected `,` and a value, or `]`"),
            ("[01]", 1, "invalid JSON number: invalid number"),
            ("\"a", 0, "this string has no closing quote"),
            ("{} x", 3, "unexpected text after the JSON value"),
        ] {
            let (tree, complaints) = parse_text(text);
            assert_eq!(tree, None, "{text}");
            assert_eq!((complaints[0].place.start, complaints[0].message.as_str()), (at, message), "{text}");
        }
        assert_eq!(parse_text(&"[".repeat(2_000_000)).1[0].message, "nested too deeply");
        assert_eq!(parse_text("{\"a\":1,\"a\":2}").1[0].message, "duplicate key `a`");
    }

    proptest! {
        #[test]
        fn accepts_the_same_texts_as_serde_json(text in "[\\[\\]{}\",:a0\\-1.e\\\\un tr]{0,24}") {
            let ours = parse_text(&text);
            let theirs: Result<serde_json::Value, _> = serde_json::from_str(&text);
            let is_null = theirs.as_ref().is_ok_and(serde_json::Value::is_null);
            prop_assert_eq!(ours.0.is_some(), theirs.is_ok() && !is_null, "{} {:?}", text, ours.1);
        }
    }
}
