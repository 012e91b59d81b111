//! The columns of a table, and the values that each of them allows.

use super::command::Command;
use super::prose::{is_plain_word, is_prose};
use crate::import::keys::{self, Form};
use crate::import::record::{Kind, Record, Value, column};
use crate::import::states::{is_state, is_state_of};

/// The values that a column allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    State,
    /// The name of a node or a cluster.
    Host,
    /// A number or a GUID.
    Id,
    /// A number or a member of an enumeration.
    Word,
    /// A name that may have blanks.
    Name(Kind),
    /// A dependency expression, or a list in braces.
    Bracketed,
    Any,
}

/// The evidence that some cells are a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// Wide gaps, tabs or quotes separate them, as they do in no sentence.
    Separated,
    /// Only single blanks do, so their content must show it.
    Running,
}

/// The heading of a table.
pub(super) struct Schema {
    names: Vec<String>,
    pub(super) columns: Vec<Column>,
    /// The kind of cluster object in its rows, if the heading or the command shows it.
    pub(super) kind: Option<Kind>,
}

impl Schema {
    pub(super) fn new(names: Vec<String>, command: &Command<'_>) -> Schema {
        let sample = |state| {
            names.iter().fold(Record::default(), |record, name| {
                let value = match column(name).as_str() {
                    "state" => state,
                    "type" => "Node",
                    _ => "1",
                };
                record.with(name, value)
            })
        };
        let hint = command.hint_for(&sample("0"));
        let by_columns =
            ["Up", "Online"].into_iter().find_map(|state| Record { hint, ..sample(state) }.recognized());
        let kind = hint.filter(|hint| *hint != Kind::Other).or(by_columns).filter(|kind| {
            !matches!(kind, Kind::Account | Kind::Replica | Kind::Service | Kind::Volume | Kind::Other)
        });
        let columns = match kind {
            Some(kind) => names.iter().map(|name| Column::of(kind, &column(name))).collect(),
            // Nodes and networks share this heading.
            None if names == ["Name", "State"] => vec![Column::Name(Kind::Network), Column::State],
            None => vec![Column::Any; names.len()],
        };
        Schema { names, columns, kind }
    }

    /// Builds the schema of a listing whose kind and columns are fixed.
    pub(super) fn fixed(kind: Kind, names: &[&str]) -> Schema {
        let columns = names.iter().map(|name| Column::of(kind, &column(name))).collect();
        Schema { names: names.iter().map(|name| (*name).to_owned()).collect(), columns, kind: Some(kind) }
    }

    /// Returns the heading of a column.
    pub(super) fn name(&self, at: usize) -> &str {
        &self.names[at]
    }

    /// Whether every cell is empty or allowed in its column.
    pub(super) fn allows(&self, cells: &[impl AsRef<str>], layout: Layout) -> bool {
        let filled =
            || self.columns.iter().zip(cells.iter().map(AsRef::as_ref)).filter(|(_, cell)| !cell.is_empty());
        // Where no column has a fixed vocabulary, ordinary words in a later cell are the only sign of a sentence.
        let is_checked =
            filled().any(|(column, _)| matches!(column, Column::State | Column::Id | Column::Bracketed));
        let continues_sentence = |(column, cell): (&Column, &str)| {
            matches!(column, Column::Name(_) | Column::Word) && cell.split(' ').all(is_plain_word)
        };
        filled().all(|(column, cell)| self.allows_cell(*column, cell, layout))
            && (layout == Layout::Separated || is_checked || !filled().skip(1).any(continues_sentence))
    }

    /// Whether a row has a label but no state and no owner, like the total below a spreadsheet.
    pub(super) fn is_footer(&self, cells: &[&str]) -> bool {
        let is_required = |column: &Column| matches!(column, Column::State | Column::Host | Column::Name(_));
        let required: Vec<_> =
            self.columns.iter().zip(cells).skip(1).filter(|(column, _)| is_required(column)).collect();
        required.iter().any(|(column, _)| **column == Column::State)
            && required.iter().all(|(_, cell)| cell.is_empty())
    }

    pub(super) fn allows_cell(&self, column: Column, cell: &str, layout: Layout) -> bool {
        let is_separated = layout == Layout::Separated;
        let is_word = !cell.contains(' ');
        match column {
            Column::State => self.allows_state(cell, layout),
            Column::Host => {
                is_word && !cell.starts_with(['{', '-', '=']) && (is_separated || !is_prose(cell))
            }
            Column::Id => {
                is_word && (is_separated || cell.contains(|c: char| c.is_ascii_digit()) && !is_prose(cell))
            }
            Column::Word => is_separated || is_word && !is_prose(cell),
            Column::Name(_) => is_separated || cell.contains(char::is_alphanumeric) && !is_prose(cell),
            Column::Bracketed => is_separated || cell.starts_with(['(', '[', '{']),
            Column::Any => true,
        }
    }

    fn allows_state(&self, cell: &str, layout: Layout) -> bool {
        // Failover Cluster Manager adds details, as in `Online (Redirected Access)`.
        let state = cell.split(" (").next().filter(|_| layout == Layout::Separated).unwrap_or(cell);
        let is_named = is_state(state)
            || self.kind.is_some_and(|kind| is_state_of(kind, state))
            || ["Unknown", "Isolated", "Draining", "Inherited"].contains(&state);
        match layout {
            Layout::Running => {
                is_named
                    && !state.starts_with(char::is_lowercase)
                    && state.ends_with(char::is_alphabetic)
                    && state.starts_with(char::is_alphabetic)
            }
            Layout::Separated => {
                let is_truncated = !state.contains(' ') && Value::printed(state) == Value::Lost;
                is_named || is_truncated || state.parse::<i16>().is_ok() || !state.is_ascii()
            }
        }
    }

    pub(super) fn record(&self, cells: impl IntoIterator<Item = Value>, line: usize) -> Record {
        let mut record = Record { line, ..Record::default() };
        self.names.iter().zip(cells).for_each(|(name, value)| record.put(name, value, line));
        record
    }
}

impl Column {
    fn of(kind: Kind, column: &str) -> Column {
        match (column, kind) {
            ("state", _) => Column::State,
            ("name", Kind::Node | Kind::Cluster)
            | ("ownernode" | "node" | "cluster" | "pscomputername", _) => Column::Host,
            ("name", Kind::Parameter) => Column::Word,
            ("name", Kind::Checkpoint) => Column::Any,
            ("name", _) => Column::Name(kind),
            ("ownergroup", _) | ("object", Kind::PreferredOwners) => Column::Name(Kind::Group),
            ("resource" | "object" | "quorumresource", _) => Column::Name(Kind::Resource),
            ("resourcetype", _) | ("type", Kind::Resource) => Column::Name(Kind::ResourceType),
            ("network", _) => Column::Name(Kind::Network),
            ("id" | "nodeweight" | "dynamicweight" | "metric" | "buildnumber", _) => Column::Id,
            ("dependencyexpression" | "ownernodes", _) => Column::Bracketed,
            ("type", Kind::Group) => Column::Any,
            (
                "type" | "parametertype" | "grouptype" | "quorumtype" | "address" | "addressmask" | "domain",
                _,
            ) => Column::Word,
            _ => match keys::of(kind, column) {
                Some((_, Form::Number | Form::OfRow(_) | Form::Word(_))) => Column::Word,
                _ => Column::Any,
            },
        }
    }

    /// Whether its values never have a blank.
    pub(super) fn is_one_word(self) -> bool {
        matches!(self, Column::Host | Column::Id | Column::Word)
    }
}
