//! A serde deserializer over a parsed [`Tree`]. Values keep their source locations. Every unknown key and
//! invalid value is reported, and decoding continues after each error.

use std::cell::RefCell;
use std::fmt;

use serde::de::value::{StrDeserializer, StringDeserializer, U32Deserializer};
use serde::de::{self, DeserializeOwned, DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};

use super::field::{FIELD_TYPE_NAME, LOCATED_FIELDS, LOCATED_TYPE_NAME};
use super::misspelled;
use super::tree::{Node, Tree};
use super::{Complaint, Complaints};
use crate::source::{Located, Place};
use crate::words::keywords;

/// Deserializes a tree into `T`, and returns it with all errors that were found.
pub fn decode<T: DeserializeOwned + Default>(tree: Tree) -> (T, Vec<Complaint>) {
    let (document, complaints) = decode_with_rejected_keys(tree);
    (document, complaints.into_list())
}

/// Deserializes a tree into `T`, and returns it with all errors and the keys whose values were rejected.
pub(crate) fn decode_with_rejected_keys<T: DeserializeOwned + Default>(tree: Tree) -> (T, Complaints) {
    let complaints = RefCell::new(Complaints::default());
    let document = T::deserialize(TreeDeserializer { tree, complaints: &complaints }).unwrap_or_default();
    (document, complaints.into_inner())
}

/// A deserialization error, with a flag that keeps it from being reported again as it propagates.
#[derive(Debug)]
struct DecodeError {
    message: String,
    is_reported: bool,
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for DecodeError {}

impl de::Error for DecodeError {
    fn custom<M: fmt::Display>(message: M) -> Self {
        DecodeError { message: message.to_string(), is_reported: false }
    }

    fn invalid_length(length: usize, expected: &dyn de::Expected) -> Self {
        let entries = if length == 1 { "entry" } else { "entries" };
        Self::invalid_value(de::Unexpected::Other(&format!("{length} {entries}")), expected)
    }

    fn unknown_field(key: &str, known: &'static [&'static str]) -> Self {
        Self::custom(format!("expected one of the keys {}, found `{key}`", known.join(", ")))
    }
}

struct TreeDeserializer<'a> {
    tree: Tree,
    complaints: &'a RefCell<Complaints>,
}

/// The source location and error list that are needed to report an error in one TOML value.
#[derive(Clone, Copy)]
struct ErrorContext<'a> {
    place: Place,
    numeric_value: Option<NumericValue>,
    complaints: &'a RefCell<Complaints>,
}

/// A number that was found in a TOML file, kept so that an error's help text can suggest putting it in
/// quotes.
#[derive(Clone, Copy)]
enum NumericValue {
    Integer(i64),
    Float(f64),
}

impl fmt::Display for NumericValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NumericValue::Integer(number) => number.fmt(f),
            NumericValue::Float(number) => write!(f, "{number:?}"),
        }
    }
}

impl ErrorContext<'_> {
    fn report_on_error<T>(self, result: Result<T, DecodeError>) -> Result<T, DecodeError> {
        result.map_err(|error| self.report(error))
    }

    fn report(self, error: DecodeError) -> DecodeError {
        if !error.is_reported {
            let mut complaints = self.complaints.borrow_mut();
            let key = complaints.current_key;
            complaints.keys_with_invalid_values.insert(key);
            complaints.push("SYN003", self.place, || {
                (reword_serde_error(&error.message), self.help_for_error(key, &error.message))
            });
        }
        DecodeError { is_reported: true, ..error }
    }

    fn help_for_error(self, key: &str, message: &str) -> Option<String> {
        match (key, self.numeric_value) {
            ("windows-server" | "sql-server", _) => {
                Some("write the year of the release in quotes, such as `\"2016\"`".to_owned())
            }
            ("target", None) if message.contains("sequence") => {
                Some("a step of a scenario takes several names as `targets`".to_owned())
            }
            ("failback-window-start" | "failback-window-end", _) => {
                Some("write a whole hour, 0 to 23".to_owned())
            }
            (_, Some(number)) if message.ends_with("expected a string") => {
                Some(format!("write it in quotes: `\"{number}\"`"))
            }
            (_, Some(NumericValue::Float(number)))
                if message.ends_with("or text") || message.contains("a duration") =>
            {
                Some(format!(
                    "a fraction needs a unit and quotes, such as `\"{number}s\"` or `\"{number}h\"`"
                ))
            }
            (_, Some(NumericValue::Float(_)))
                if ["i64", "u16", "u32"].iter().any(|whole| message.ends_with(whole)) =>
            {
                Some("write only digits, without a decimal point or a thousands separator".to_owned())
            }
            _ => None,
        }
    }
}

impl<'a> TreeDeserializer<'a> {
    /// Converts `"5"` and `5.0` to the integer 5. It leaves out `245.000`, which can mean 245 or 245000.
    fn coerce_to_integer(&mut self) {
        let number = match &self.tree.node {
            Node::String(text) => keywords::number(text),
            Node::Float(number) => {
                // The tree keeps no spelling, but the length of the value shows three decimals.
                let digits = number.to_string();
                let has_group = self.tree.place.span().len() >= digits.len() + ".000".len();
                keywords::number(&digits).filter(|_| !has_group)
            }
            _ => None,
        };
        if let Some(number) = number {
            self.tree.node = Node::Integer(number);
        }
    }

    /// Returns the items of an array. A single string counts as an array of one. Any other value is reported
    /// and treated as empty.
    fn into_array_items(self) -> ArrayItems<'a> {
        let context = self.error_context();
        let items = match self.tree.node {
            Node::Array(items) => items,
            Node::String(_) => vec![self.tree],
            other => {
                let hint = if matches!(other, Node::Table(_)) {
                    ": its header needs double brackets, `[[...]]`"
                } else {
                    ""
                };
                context.report(de::Error::custom(format!("expected an array, found {}{hint}", other.kind())));
                Vec::new()
            }
        };
        ArrayItems { error_context: context, items: items.into_iter() }
    }

    /// Returns the entries of a table. Any other value is reported and treated as empty.
    fn into_table_entries(self, known: &'static [&'static str]) -> TableEntries<'a> {
        let context = self.error_context();
        let mut entries = match self.tree.node {
            Node::Table(entries) => entries,
            other => {
                context.report(de::Error::custom(format!("expected a table, found {}", other.kind())));
                context.complaints.borrow_mut().keys_with_invalid_values.extend(known);
                Vec::new()
            }
        };
        misspelled::report_plural_lists(&mut entries, known, &mut context.complaints.borrow_mut());
        misspelled::report_unknown_keys(&entries, context.place, known, &mut context.complaints.borrow_mut());
        TableEntries {
            error_context: context,
            entries: entries.into_iter(),
            pending_value: None,
            known_keys: Some(known),
        }
    }

    fn error_context(&self) -> ErrorContext<'a> {
        let number = match self.tree.node {
            Node::Integer(number) => Some(NumericValue::Integer(number)),
            Node::Float(number) => Some(NumericValue::Float(number)),
            _ => None,
        };
        ErrorContext { place: self.tree.place, numeric_value: number, complaints: self.complaints }
    }
}

/// Rewords a serde error in TOML terms, as "expected X, found Y".
fn reword_serde_error(message: &str) -> String {
    const SERDE_TO_TOML_TERMS: [(&str, &str); 12] = [
        ("a tuple of size 2", "an array of two values"),
        ("i64", "a whole number"),
        ("a sequence", "an array"),
        ("sequence", "an array"),
        ("a map", "a table"),
        ("map", "a table"),
        ("u16", "a whole number from 0 to 65535"),
        ("u32", "a whole number from 0 to 4294967295"),
        ("integer ", "the number "),
        ("floating point ", "the number "),
        ("string ", "the text "),
        ("boolean ", "the boolean "),
    ];
    let in_toml = |words: &str| match SERDE_TO_TOML_TERMS.iter().find(|(serde, _)| words.starts_with(serde)) {
        Some((serde, toml)) => format!("{toml}{}", &words[serde.len()..]),
        None => words.to_owned(),
    };
    let facts = message.strip_prefix("invalid type: ").or_else(|| message.strip_prefix("invalid value: "));
    match facts.and_then(|facts| facts.split_once(", expected ")) {
        Some((found, expected)) => format!("expected {}, found {}", in_toml(expected), in_toml(found)),
        None => message.to_owned(),
    }
}

impl<'de> Deserializer<'de> for TreeDeserializer<'_> {
    type Error = DecodeError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let context = self.error_context();
        let result = match self.tree.node {
            Node::String(text) => visitor.visit_string(text),
            Node::Integer(number) => visitor.visit_i64(number),
            Node::Float(number) => visitor.visit_f64(number),
            Node::Boolean(value) => visitor.visit_bool(value),
            Node::Array(items) => {
                visitor.visit_seq(ArrayItems { error_context: context, items: items.into_iter() })
            }
            Node::Table(entries) => {
                let entries = entries.into_iter();
                visitor.visit_map(TableEntries {
                    error_context: context,
                    entries,
                    pending_value: None,
                    known_keys: None,
                })
            }
        };
        context.report_on_error(result)
    }

    /// Deserializes a table key, which is always a string.
    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.tree.node {
            Node::String(key) => visitor.visit_string(key),
            other => Err(de::Error::custom(format!("expected a key, found {}", other.kind()))),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        match name {
            FIELD_TYPE_NAME => visitor.visit_newtype_struct(self),
            _ => self.error_context().report_on_error(visitor.visit_newtype_struct(self)),
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        _len: usize,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        match name {
            LOCATED_TYPE_NAME => visitor.visit_map(LocatedFields::new(self.tree.place, self)),
            _ => self.deserialize_seq(visitor),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.error_context().report_on_error(visitor.visit_map(self.into_table_entries(fields)))
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_seq(self.into_array_items())
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let context = self.error_context();
        visitor.visit_map(match self.tree.node {
            Node::Table(entries) => TableEntries {
                error_context: context,
                entries: entries.into_iter(),
                pending_value: None,
                known_keys: None,
            },
            _ => self.into_table_entries(&[]),
        })
    }

    fn deserialize_bool<V: Visitor<'de>>(mut self, visitor: V) -> Result<V::Value, DecodeError> {
        let parsed = match &self.tree.node {
            Node::String(text) => keywords::parse_bool(text),
            Node::Integer(number) => keywords::parse_bool(&number.to_string()),
            _ => None,
        };
        if let Some(yes) = parsed {
            self.tree.node = Node::Boolean(yes);
        }
        self.deserialize_any(visitor)
    }

    fn deserialize_i64<V: Visitor<'de>>(mut self, visitor: V) -> Result<V::Value, DecodeError> {
        self.coerce_to_integer();
        self.deserialize_any(visitor)
    }

    fn deserialize_u16<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_i64(visitor)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_i64(visitor)
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 i128 u8 u64 u128 f32 f64 char str string bytes byte_buf
        unit unit_struct tuple enum ignored_any
    }
}

struct ArrayItems<'a> {
    error_context: ErrorContext<'a>,
    items: std::vec::IntoIter<Tree>,
}

impl<'de> SeqAccess<'de> for ArrayItems<'_> {
    type Error = DecodeError;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, DecodeError> {
        let complaints = self.error_context.complaints;
        // An invalid item was already reported. It ends this list, but decoding of the document continues.
        Ok(self.items.next().and_then(|tree| seed.deserialize(TreeDeserializer { tree, complaints }).ok()))
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.items.len())
    }
}

struct TableEntries<'a> {
    error_context: ErrorContext<'a>,
    entries: std::vec::IntoIter<(Located<String>, Tree)>,
    pending_value: Option<Tree>,
    known_keys: Option<&'static [&'static str]>,
}

impl TableEntries<'_> {
    /// Advances to the next key, skipping those that the target struct does not have.
    fn next_known_key(&mut self) -> Option<Located<String>> {
        loop {
            let (key, value) = self.entries.next()?;
            if let Some(known) = self.known_keys {
                let Some(name) = known.iter().find(|name| **name == key.value) else { continue };
                self.error_context.complaints.borrow_mut().current_key = name;
            }
            self.pending_value = Some(value);
            return Some(key);
        }
    }
}

impl<'de> MapAccess<'de> for TableEntries<'_> {
    type Error = DecodeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, DecodeError> {
        self.next_known_key().map(|key| seed.deserialize(KeyDeserializer(key))).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, DecodeError> {
        let tree = self.pending_value.take().expect("serde asks for a value after its key");
        seed.deserialize(TreeDeserializer { tree, complaints: self.error_context.complaints })
    }
}

/// Deserializes a table key as a string, or as a `Located<String>`.
struct KeyDeserializer(Located<String>);

impl<'de> Deserializer<'de> for KeyDeserializer {
    type Error = DecodeError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_string(self.0.value)
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: usize,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        visitor.visit_map(LocatedFields::new(self.0.place, StringDeserializer::new(self.0.value)))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option newtype_struct
        unit unit_struct seq tuple struct map enum identifier ignored_any
    }
}

/// Presents a value to serde as the fields of a `Located`: three numbers for its source location, then the
/// value itself.
struct LocatedFields<D> {
    place: Place,
    value: Option<D>,
    next_field: usize,
}

impl<D> LocatedFields<D> {
    fn new(place: Place, value: D) -> Self {
        LocatedFields { place, value: Some(value), next_field: 0 }
    }
}

impl<'de, D: Deserializer<'de, Error = DecodeError>> MapAccess<'de> for LocatedFields<D> {
    type Error = DecodeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, DecodeError> {
        let Some(key) = LOCATED_FIELDS.get(self.next_field) else { return Ok(None) };
        seed.deserialize(StrDeserializer::new(key)).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, DecodeError> {
        let numbers = [self.place.source.number(), self.place.start, self.place.end];
        self.next_field += 1;
        match numbers.get(self.next_field - 1) {
            Some(number) => seed.deserialize(U32Deserializer::new(*number)),
            None => seed.deserialize(self.value.take().expect("serde asks for each field once")),
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::source::Sources;
    use crate::syntax::field::{Entries, Field};
    use crate::syntax::tree::parse;

    #[derive(Debug, Default, serde::Deserialize)]
    #[serde(default, rename_all = "kebab-case")]
    struct Example {
        name: Field<String>,
        restart_threshold: Field<u32>,
        owners: Field<Vec<Located<String>>>,
        online: Entries<u32>,
        part: Vec<Located<Example>>,
    }

    type ErrorSummary = (&'static str, String, Option<String>);

    fn decode_example(text: &str) -> (Example, Vec<ErrorSummary>) {
        let mut sources = Sources::default();
        let source = sources.add("x.toml", text);
        let (tree, _) = parse(source, text);
        let (example, complaints) = decode(tree);
        let shown = |complaint: Complaint| {
            (
                complaint.code,
                format!("{} @ {}", complaint.message, &text[complaint.place.span()]),
                complaint.help,
            )
        };
        (example, complaints.into_iter().map(shown).collect())
    }

    #[test]
    fn values_keep_their_source_locations() {
        let text = "name = \"a\"\nowners = [\"x\", \"y\"]\n[online]\nDisk = 3\n";
        let (example, complaints) = decode_example(text);
        assert_eq!(complaints, []);
        assert_eq!(example.name.text(), Some("a"));
        assert_eq!(&text[example.owners.value().unwrap()[1].place.span()], "\"y\"");
        assert_eq!(&text[example.online.0[0].0.place.span()], "Disk");
    }

    #[test]
    fn all_errors_are_reported_in_one_pass() {
        let text =
            "nmae = 1\nname = 2\nrestart-threshold = \"x\"\n[[part]]\nrestart-treshold = 1\nname = \"ok\"\n";
        let (example, complaints) = decode_example(text);
        let codes: Vec<_> = complaints.iter().map(|(code, ..)| *code).collect();
        assert_eq!(codes, ["SYN002", "SYN003", "SYN003", "SYN002"], "{complaints:?}");
        assert_eq!(complaints[0].2.as_deref(), Some("did you mean `name`?"));
        assert!(complaints[2].1.ends_with("@ \"x\""), "{complaints:?}");
        assert_eq!(example.part[0].value.name.text(), Some("ok"));
    }

    #[test]
    fn a_number_out_of_range_is_an_error() {
        let (example, complaints) = decode_example("restart-threshold = -1\n");
        assert_eq!(example.restart_threshold.value(), None);
        assert_eq!(complaints.len(), 1);
    }
}
