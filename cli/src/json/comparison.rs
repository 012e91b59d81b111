//! `comparison/1`: the JSON output of `compare`.

use schemars::JsonSchema;
use serde::Serialize;

/// Microsoft's table of trade-offs between running SSIS in the SQL Server role and elsewhere, filled with
/// simulated values.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ComparisonV1 {
    /// The format identifier, always `comparison/1`.
    pub schema: &'static str,
    /// The compared estates, one for each column of the table.
    pub estates: ValuePerEstateV1<EstateV1>,
    /// Caveats that apply to the whole table.
    pub notes: Vec<String>,
    /// The five rows of Microsoft's table of trade-offs between running SSIS in the SQL Server role and
    /// elsewhere.
    pub rows: Vec<RowV1>,
    /// The topics that the simulation does not cover.
    pub not_modelled: Vec<&'static str>,
}

/// One value for each of the estates that `callboard compare` shows as table columns.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "ColumnsV1")]
pub(crate) struct ValuePerEstateV1<T> {
    /// The value for the first estate, with SSIS in the SQL Server role.
    pub same: T,
    /// The value for the second estate, with SSIS in a separate role.
    pub different: T,
    /// The value for the optional third estate, with SSIS outside the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub standalone: Option<T>,
}

/// One of the compared estates.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct EstateV1 {
    /// The path of the estate file.
    pub path: String,
    /// The name of the estate.
    pub name: String,
    /// The placement of SSIS: `same-group`, `different-group` or `stand-alone`.
    pub placement: &'static str,
    /// A description of the SSIS service and SQL Server instance that were measured, with their roles.
    pub measured: String,
}

/// One row of the table that compares where SSIS runs: a criterion, measured for each estate.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RowV1 {
    /// The number, from 1, of this row in Microsoft's table of trade-offs between the ways of hosting SSIS.
    pub row: u8,
    /// The quantity that the row measures.
    pub title: &'static str,
    /// The cells of this table row: its criterion as measured for each compared estate.
    #[serde(flatten)]
    pub cells: ValuePerEstateV1<CellV1>,
    /// Sentences that say under which conditions the values in this table row apply, each labeled with its
    /// column.
    pub conditions: Vec<String>,
}

/// The measurement of one criterion for one estate.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct CellV1 {
    /// The main value in this cell of the comparison table, measured while all nodes are up.
    pub value: ValueV1,
    /// The unit of `value`: `verdict`, `% beyond capacity`, `bytes` or `ms` (of simulated time).
    pub unit: &'static str,
    /// Whether the measured value depends on numbers that callboard assumed rather than read from the estate.
    pub assumed: bool,
    /// A sentence that explains the measured value of the table cell.
    pub detail: String,
    /// Sentences on when the value applies, and which of its preconditions are met or missing.
    pub conditions: Vec<String>,
    /// The settings and assumed values that the cell's measurement depends on.
    pub inputs: Vec<MeasurementInputV1>,
    /// The individual measurements behind the cell's value, such as one for each node or client.
    pub parts: Vec<MeasurementDetailV1>,
}

/// A measured value: a number or a keyword.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub(crate) enum ValueV1 {
    /// A number, in the unit that the neighboring `unit` field names.
    Number(u64),
    /// A keyword or short phrase, such as `allowed`.
    Word(String),
}

/// An input value that a measurement depends on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "InputV1")]
pub(crate) struct MeasurementInputV1 {
    /// The name of the setting or assumed value that the measurement depends on.
    pub name: String,
    /// The setting or assumed value as text, with its unit.
    pub value: String,
    /// Whether callboard assumed the value because the estate does not state it.
    pub assumed: bool,
}

/// One of the individual measurements behind a cell of the comparison table, such as the load of one node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "PartV1")]
pub(crate) struct MeasurementDetailV1 {
    /// The situation that was measured: `before` (normal operation), or a fault or action.
    pub when: String,
    /// The name of the object or quantity that this detail of a comparison table cell measures.
    pub what: String,
    /// The value of one individual measurement behind a cell of the comparison table.
    pub value: ValueV1,
    /// The unit of `value`.
    pub unit: &'static str,
    /// The capacity, such as that of a node, against which the measured `value` is compared, if it is known.
    pub of: Option<u64>,
    /// A phrase that explains one individual measurement behind a cell of the comparison table.
    pub detail: String,
}

impl<T> ValuePerEstateV1<T> {
    /// Iterates over the two or three columns, with their JSON names.
    pub(crate) fn named(&self) -> impl Iterator<Item = (&'static str, &T)> {
        let standalone = self.standalone.as_ref().map(|cell| ("standalone", cell));
        [("same", &self.same), ("different", &self.different)].into_iter().chain(standalone)
    }

    /// Applies a function to the value of each column.
    pub(crate) fn map<U>(&self, make: impl Fn(&T) -> U) -> ValuePerEstateV1<U> {
        ValuePerEstateV1 {
            same: make(&self.same),
            different: make(&self.different),
            standalone: self.standalone.as_ref().map(make),
        }
    }
}
