//! The file edits that make up an automatic fix.

use crate::artefact::service_configuration::FolderKind;
use crate::source::{Place, SourceId};

/// A change to one file, as part of an automatic fix.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Edit {
    /// Replaces a span of text in an SSIS configuration file or a registry export.
    Text {
        /// The source location of the text to replace.
        place: Place,
        /// The text that replaces the span, already escaped for the file's format.
        with: String,
    },
    /// Replaces every Markdown escape `\<` in a file by `<`.
    Unescape(SourceId),
    /// A structural edit of the estate's TOML.
    Estate(EstateEdit),
}

/// A structural edit of an estate file. Objects are identified by their index in their array of tables.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EstateEdit {
    /// Sets a key of the estate file to a value.
    Set {
        /// The TOML table that contains the key to edit.
        table: EstateTable,
        /// The name of the estate key to edit.
        key: &'static str,
        /// The value to which the key is set.
        value: EstateValue,
    },
    /// Removes a key from the estate file.
    Unset {
        /// The TOML table that contains the key to edit.
        table: EstateTable,
        /// The name of the estate key to edit.
        key: &'static str,
    },
    /// Adds a dependency to a resource.
    Depend {
        /// The index of the resource whose dependencies are edited.
        resource: usize,
        /// The name of the resource to add as a dependency.
        on: String,
    },
    /// Removes a dependency from a resource.
    Detach {
        /// The index of the resource whose dependencies are edited.
        resource: usize,
        /// The name of the dependency, as the resource spells it.
        from: String,
    },
    /// Replaces a name in the dependencies of a resource.
    Rename {
        /// The index of the resource whose dependencies are edited.
        resource: usize,
        /// The resource name to replace in the dependency expression.
        from: String,
        /// The resource name that replaces the old one.
        to: String,
    },
    /// Adds a registry checkpoint.
    Checkpoint {
        /// The name of the resource that gets the checkpoint.
        resource: String,
        /// The registry key that the new checkpoint saves.
        key: String,
    },
}

/// The address of a TOML table in an estate file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EstateTable {
    /// A top-level table by name, such as `[cluster]`.
    Single(&'static str),
    /// An entry of an array of tables by name and index, such as the second `[[resource]]`.
    Listed(&'static str, usize),
    /// A table in a nested array of tables such as `[[node.service]]`, as (outer array name, outer index,
    /// inner array name, inner index).
    Nested(&'static str, usize, &'static str, usize),
}

/// A TOML value that a fix writes into an estate file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EstateValue {
    /// A TOML string.
    Text(String),
    /// A TOML integer.
    Number(i64),
    /// A TOML array of strings.
    List(Vec<String>),
}

impl Edit {
    /// Creates an edit that sets an estate key to a string.
    pub fn set(table: EstateTable, key: &'static str, text: impl Into<String>) -> Edit {
        Edit::Estate(EstateEdit::Set { table, key, value: EstateValue::Text(text.into()) })
    }

    /// Creates an edit that sets an estate key to an integer.
    pub fn number(table: EstateTable, key: &'static str, number: i64) -> Edit {
        Edit::Estate(EstateEdit::Set { table, key, value: EstateValue::Number(number) })
    }

    /// Creates an edit that sets an estate key to a list, or removes the key if the list is empty.
    pub fn list(table: EstateTable, key: &'static str, items: Vec<String>) -> Edit {
        Edit::Estate(match items.is_empty() {
            true => EstateEdit::Unset { table, key },
            false => EstateEdit::Set { table, key, value: EstateValue::List(items) },
        })
    }

    /// Creates an edit that sets a key of a resource to a string.
    pub fn set_resource_key(resource: usize, key: &'static str, text: impl Into<String>) -> Edit {
        Edit::set(EstateTable::Listed("resource", resource), key, text)
    }

    /// Creates an edit that makes a resource also depend on the resource named `on`.
    pub fn depend(resource: usize, on: impl Into<String>) -> Edit {
        Edit::Estate(EstateEdit::Depend { resource, on: on.into() })
    }

    /// Creates an edit that replaces the data of a string value in a registry export.
    pub fn registry_data(place: Place, data: &str) -> Edit {
        let escaped = data.replace('\\', r"\\").replace('"', "\\\"");
        Edit::Text { place, with: format!("\"{escaped}\"") }
    }

    /// Creates an edit that adds a top-level folder to a configuration file, before the folder at `next`.
    pub(crate) fn add_folder(next: Place, kind: FolderKind, title: &str, location: &str) -> Edit {
        let [title, location] = [title, location].map(quick_xml::escape::partial_escape);
        let element = kind.location_element();
        let elements = format!("<Name>{title}</Name><{element}>{location}</{element}>");
        let with = format!(r#"<Folder xsi:type="{}">{elements}</Folder>"#, kind.type_name());
        Edit::Text { place: Place { end: next.start, ..next }, with }
    }

    /// Creates an edit that replaces the text of an XML element in a configuration file.
    pub fn element_text(place: Place, text: &str) -> Edit {
        let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        Edit::Text { place, with: escaped }
    }
}
