//! Resolves XML namespace prefixes.

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use super::tag::{RawAttribute, RawStartTag, duplicate_attribute_error};
use super::{EscapedExcerpt, XmlAttribute, XmlElement, XmlError};

/// An interned XML namespace, so that a long URI is stored only once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(in crate::artefact) struct Namespace(usize);

impl Namespace {
    /// The value for names that are in no namespace.
    pub(in crate::artefact) const NONE: Namespace = Namespace(0);
}

/// The namespace of `xsi:type`.
pub(in crate::artefact) const SCHEMA_INSTANCE_NAMESPACE: Namespace = Namespace(1);

const XML_NAMESPACE: Namespace = Namespace(2);

/// The XML namespace prefixes that are bound at the current position in a document.
pub(super) struct NamespaceScopes<'a> {
    ids_by_uri: HashMap<String, Namespace>,
    /// The stack of bindings for each prefix, innermost last. The default namespace has the empty prefix.
    bindings_by_prefix: HashMap<&'a str, Vec<Namespace>>,
    /// The namespace prefixes that each open XML element declares.
    declared_prefixes: Vec<Vec<&'a str>>,
}

impl Default for NamespaceScopes<'_> {
    fn default() -> Self {
        let numbers = HashMap::from([
            (String::new(), Namespace::NONE),
            ("http://www.w3.org/2001/XMLSchema-instance".to_owned(), SCHEMA_INSTANCE_NAMESPACE),
            ("http://www.w3.org/XML/1998/namespace".to_owned(), XML_NAMESPACE),
        ]);
        let bound = HashMap::from([("", vec![Namespace::NONE]), ("xml", vec![XML_NAMESPACE])]);
        NamespaceScopes { ids_by_uri: numbers, bindings_by_prefix: bound, declared_prefixes: Vec::new() }
    }
}

impl<'a> NamespaceScopes<'a> {
    /// Opens the namespace scope of an XML element, and resolves the prefixes of its name and attributes.
    pub(super) fn enter_element(
        &mut self,
        tag: RawStartTag<'a>,
        at: Range<usize>,
    ) -> Result<XmlElement<'a>, XmlError> {
        self.declared_prefixes.push(Vec::new());
        let mut plain = Vec::new();
        for attribute in tag.attributes {
            match declared_prefix(attribute.name) {
                Some(prefix) => self.declare_prefix(prefix, &attribute)?,
                None => plain.push(attribute),
            }
        }
        let (prefix, local) = tag.name.split_once(':').unwrap_or(("", tag.name));
        let name_span = at.start + 1..at.start + 1 + tag.name.len();
        let namespace = self.resolve_prefix(prefix, name_span)?;
        let mut seen = HashSet::new();
        let mut attributes = Vec::with_capacity(plain.len());
        for attribute in plain {
            // Unlike an element, an attribute without a prefix is never in the default namespace.
            let (namespace, local) = match attribute.name.split_once(':') {
                None => (Namespace::NONE, attribute.name),
                Some((prefix, local)) => {
                    let name_span = attribute.span.start..attribute.span.start + attribute.name.len();
                    (self.resolve_prefix(prefix, name_span)?, local)
                }
            };
            if !seen.insert((namespace, local)) {
                return Err(duplicate_attribute_error(&attribute));
            }
            attributes.push(XmlAttribute {
                local_name: local,
                namespace,
                value: attribute.value,
                span: attribute.span,
            });
        }
        Ok(XmlElement { name: tag.name, local_name: local, namespace, attributes, span: at })
    }

    /// Closes the namespace scope of the innermost XML element.
    pub(super) fn leave_element(&mut self) {
        for prefix in self.declared_prefixes.pop().unwrap_or_default() {
            if let Some(bindings) = self.bindings_by_prefix.get_mut(prefix) {
                bindings.pop();
            }
        }
    }

    fn declare_prefix(&mut self, prefix: &'a str, attribute: &RawAttribute<'a>) -> Result<(), XmlError> {
        let is_undeclaration = !prefix.is_empty() && attribute.value.is_empty();
        if prefix == "xmlns" || is_undeclaration {
            let message = format!("`{}` cannot be declared like this", EscapedExcerpt(attribute.name));
            return Err(XmlError::new(attribute.span.clone(), message, "delete the attribute"));
        }
        let next = Namespace(self.ids_by_uri.len());
        let number = match self.ids_by_uri.get(attribute.value.as_ref()) {
            Some(number) => *number,
            None => *self.ids_by_uri.entry(attribute.value.to_string()).or_insert(next),
        };
        self.bindings_by_prefix.entry(prefix).or_default().push(number);
        if let Some(declared) = self.declared_prefixes.last_mut() {
            declared.push(prefix);
        }
        Ok(())
    }

    fn resolve_prefix(&self, prefix: &str, at: Range<usize>) -> Result<Namespace, XmlError> {
        self.bindings_by_prefix.get(prefix).and_then(|bindings| bindings.last()).copied().ok_or_else(|| {
            let message = format!("the prefix `{}` is not declared", EscapedExcerpt(prefix));
            let name = match prefix {
                "xsi" => "http://www.w3.org/2001/XMLSchema-instance",
                _ => "...",
            };
            let help =
                format!("declare it with `xmlns:{}=\"{name}\"` on the root element", EscapedExcerpt(prefix));
            XmlError::new(at, message, help)
        })
    }
}

/// Returns the prefix that an `xmlns` attribute declares. `None` for other attributes.
fn declared_prefix(name: &str) -> Option<&str> {
    if name == "xmlns" { Some("") } else { name.strip_prefix("xmlns:") }
}
