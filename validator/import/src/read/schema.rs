//! The columns of a table in pasted console output, and the values that each of them allows.

use super::command::ConsoleCommand;
use super::prose::{is_lowercase_word, is_prose};
use crate::keys::{self, ValueSyntax};
use crate::record::{ExportRecord, ObjectKind, PropertyValue, normalize_property_name};
use crate::states::{is_state_name, is_valid_state_for};

/// The kind of value that a column of a console table holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ColumnType {
    State,
    /// The name of a node or a cluster.
    HostName,
    /// A table column that holds an object's id: a number or a GUID.
    Id,
    /// A table column that holds a number or the name of an enumeration member.
    NumberOrKeyword,
    /// The name of a cluster object, which may contain blanks.
    ObjectName(ObjectKind),
    /// A table column that holds a dependency expression, or a list in braces.
    DependencyOrList,
    AnyText,
}

/// The way in which the cells of a table row are separated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CellSpacing {
    /// The cells of the table row are separated by wide gaps, tabs or quotes, so the line can't be mistaken
    /// for a sentence.
    WideGapsTabsOrQuotes,
    /// Only single blanks separate the cells, so only their content can show that the line is a table row and
    /// not a sentence.
    SingleBlanks,
}

/// The columns of a console table: their headings, and the kind of value in each.
pub(super) struct TableSchema {
    headings: Vec<String>,
    pub(super) columns: Vec<ColumnType>,
    /// The kind of cluster object in the table's rows, if the heading or the command shows it.
    pub(super) object_kind: Option<ObjectKind>,
}

impl TableSchema {
    pub(super) fn new(names: Vec<String>, command: &ConsoleCommand<'_>) -> TableSchema {
        let sample = |state| {
            names.iter().fold(ExportRecord::default(), |record, name| {
                let value = match normalize_property_name(name).as_str() {
                    "state" => state,
                    "type" => "Node",
                    _ => "1",
                };
                record.with_text_property(name, value)
            })
        };
        let hint = command.output_kind_fitting_record(&sample("0"));
        let by_columns = ["Up", "Online"]
            .into_iter()
            .find_map(|state| ExportRecord { command_output_kind: hint, ..sample(state) }.infer_kind());
        let kind = hint.filter(|hint| *hint != ObjectKind::Other).or(by_columns).filter(|kind| {
            !matches!(
                kind,
                ObjectKind::Account
                    | ObjectKind::Replica
                    | ObjectKind::SqlRow
                    | ObjectKind::Service
                    | ObjectKind::Volume
                    | ObjectKind::Other
            )
        });
        let columns = match kind {
            Some(kind) => names
                .iter()
                .map(|name| ColumnType::from_property(kind, &normalize_property_name(name)))
                .collect(),
            // Nodes and networks share this heading.
            None if names == ["Name", "State"] => {
                vec![ColumnType::ObjectName(ObjectKind::Network), ColumnType::State]
            }
            None => vec![ColumnType::AnyText; names.len()],
        };
        TableSchema { headings: names, columns, object_kind: kind }
    }

    /// Builds the schema of a table whose object kind and columns are known in advance.
    pub(super) fn with_fixed_columns(kind: ObjectKind, names: &[&str]) -> TableSchema {
        let columns = names
            .iter()
            .map(|name| ColumnType::from_property(kind, &normalize_property_name(name)))
            .collect();
        TableSchema {
            headings: names.iter().map(|name| (*name).to_owned()).collect(),
            columns,
            object_kind: Some(kind),
        }
    }

    /// Returns the heading of a column.
    pub(super) fn column_heading(&self, at: usize) -> &str {
        &self.headings[at]
    }

    /// Whether cells can be a row of this table: each is empty or a value that its column allows.
    pub(super) fn allows_row(&self, cells: &[impl AsRef<str>], layout: CellSpacing) -> bool {
        let filled =
            || self.columns.iter().zip(cells.iter().map(AsRef::as_ref)).filter(|(_, cell)| !cell.is_empty());
        // Where no column has a fixed vocabulary, ordinary words in a later cell are the only sign of a
        // sentence.
        let is_checked = filled().any(|(column, _)| {
            matches!(column, ColumnType::State | ColumnType::Id | ColumnType::DependencyOrList)
        });
        let continues_sentence = |(column, cell): (&ColumnType, &str)| {
            matches!(column, ColumnType::ObjectName(_) | ColumnType::NumberOrKeyword)
                && cell.split(' ').all(is_lowercase_word)
        };
        filled().all(|(column, cell)| self.allows_cell(*column, cell, layout))
            && (layout == CellSpacing::WideGapsTabsOrQuotes
                || is_checked
                || !filled().skip(1).any(continues_sentence))
    }

    /// Whether a table row is a footer, like the total below a spreadsheet: it has a label, but no state and
    /// no owner node.
    pub(super) fn is_footer(&self, cells: &[&str]) -> bool {
        let is_required = |column: &ColumnType| {
            matches!(column, ColumnType::State | ColumnType::HostName | ColumnType::ObjectName(_))
        };
        let required: Vec<_> =
            self.columns.iter().zip(cells).skip(1).filter(|(column, _)| is_required(column)).collect();
        required.iter().any(|(column, _)| **column == ColumnType::State)
            && required.iter().all(|(_, cell)| cell.is_empty())
    }

    pub(super) fn allows_cell(&self, column: ColumnType, cell: &str, layout: CellSpacing) -> bool {
        let is_separated = layout == CellSpacing::WideGapsTabsOrQuotes;
        let is_word = !cell.contains(' ');
        match column {
            ColumnType::State => self.allows_state(cell, layout),
            ColumnType::HostName => {
                is_word && !cell.starts_with(['{', '-', '=']) && (is_separated || !is_prose(cell))
            }
            ColumnType::Id => {
                is_word && (is_separated || cell.contains(|c: char| c.is_ascii_digit()) && !is_prose(cell))
            }
            ColumnType::NumberOrKeyword => is_separated || is_word && !is_prose(cell),
            ColumnType::ObjectName(_) => {
                is_separated || cell.contains(char::is_alphanumeric) && !is_prose(cell)
            }
            ColumnType::DependencyOrList => is_separated || cell.starts_with(['(', '[', '{']),
            ColumnType::AnyText => true,
        }
    }

    fn allows_state(&self, cell: &str, layout: CellSpacing) -> bool {
        // Failover Cluster Manager adds details, as in `Online (Redirected Access)`.
        let state =
            cell.split(" (").next().filter(|_| layout == CellSpacing::WideGapsTabsOrQuotes).unwrap_or(cell);
        let is_named = is_state_name(state)
            || self.object_kind.is_some_and(|kind| is_valid_state_for(kind, state))
            || ["Unknown", "Isolated", "Draining", "Inherited"].contains(&state);
        match layout {
            CellSpacing::SingleBlanks => {
                is_named
                    && !state.starts_with(char::is_lowercase)
                    && state.ends_with(char::is_alphabetic)
                    && state.starts_with(char::is_alphabetic)
            }
            CellSpacing::WideGapsTabsOrQuotes => {
                let is_truncated = !state.contains(' ')
                    && PropertyValue::from_printed_text(state) == PropertyValue::Unreadable;
                is_named || is_truncated || state.parse::<i16>().is_ok() || !state.is_ascii()
            }
        }
    }

    pub(super) fn build_record(
        &self,
        cells: impl IntoIterator<Item = PropertyValue>,
        line: usize,
    ) -> ExportRecord {
        let mut record = ExportRecord { line, ..ExportRecord::default() };
        self.headings.iter().zip(cells).for_each(|(name, value)| record.push_property(name, value, line));
        record
    }
}

impl ColumnType {
    fn from_property(kind: ObjectKind, column: &str) -> ColumnType {
        match (column, kind) {
            ("state", _) => ColumnType::State,
            ("name", ObjectKind::Node | ObjectKind::Cluster)
            | ("ownernode" | "node" | "cluster" | "pscomputername", _) => ColumnType::HostName,
            ("name", ObjectKind::Parameter) => ColumnType::NumberOrKeyword,
            ("name", ObjectKind::Checkpoint) => ColumnType::AnyText,
            ("name", _) => ColumnType::ObjectName(kind),
            ("ownergroup", _) | ("object", ObjectKind::PreferredOwners) => {
                ColumnType::ObjectName(ObjectKind::Group)
            }
            ("resource" | "object" | "quorumresource", _) => ColumnType::ObjectName(ObjectKind::Resource),
            ("resourcetype", _) | ("type", ObjectKind::Resource) => {
                ColumnType::ObjectName(ObjectKind::ResourceType)
            }
            ("network", _) => ColumnType::ObjectName(ObjectKind::Network),
            ("id" | "nodeweight" | "dynamicweight" | "metric" | "buildnumber", _) => ColumnType::Id,
            ("dependencyexpression" | "ownernodes", _) => ColumnType::DependencyOrList,
            ("type", ObjectKind::Group) => ColumnType::AnyText,
            (
                "type" | "parametertype" | "grouptype" | "quorumtype" | "address" | "addressmask" | "domain",
                _,
            ) => ColumnType::NumberOrKeyword,
            _ => match keys::lookup_property(kind, column) {
                Some((
                    _,
                    ValueSyntax::Number | ValueSyntax::NumberOrKeyword(_) | ValueSyntax::EnumMember(_),
                )) => ColumnType::NumberOrKeyword,
                _ => ColumnType::AnyText,
            },
        }
    }

    /// Whether the values in this kind of column never contain a blank.
    pub(super) fn is_single_word(self) -> bool {
        matches!(self, ColumnType::HostName | ColumnType::Id | ColumnType::NumberOrKeyword)
    }
}
