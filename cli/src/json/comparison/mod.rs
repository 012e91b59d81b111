//! `comparison/1`: the JSON output of `compare`.

pub mod table;

use schemars::JsonSchema;
use serde::Serialize;

/// Microsoft's table of trade-offs between running SSIS in the SQL Server role and elsewhere, filled with
/// simulated values.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ComparisonV1 {
    /// The format identifier, always `comparison/1`.
    pub schema: &'static str,
    /// The compared estates, one for each column of the table.
    pub estates: ColumnsV1<EstateV1>,
    /// Caveats that apply to the whole table.
    pub notes: Vec<String>,
    /// The five rows of Microsoft's table of trade-offs between running SSIS in the SQL Server role and
    /// elsewhere.
    pub rows: Vec<RowV1>,
    /// The topics that the simulation does not cover.
    pub not_modelled: Vec<&'static str>,
}

/// One value for each compared estate.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ColumnsV1<T> {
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
pub struct EstateV1 {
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
pub struct RowV1 {
    /// The row's number in Microsoft's table, from 1.
    pub row: u8,
    /// The quantity that the row measures.
    pub title: &'static str,
    /// The measurement for each estate.
    #[serde(flatten)]
    pub cells: ColumnsV1<CellV1>,
    /// The sentences on when each value of this row applies, each with the name of its column.
    pub conditions: Vec<String>,
}

/// The measurement of one criterion for one estate.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct CellV1 {
    /// The main measured value of the table cell, taken before any node is lost.
    pub value: ValueV1,
    /// The unit of `value`: `verdict`, `% beyond capacity`, `bytes` or `ms` (of simulated time).
    pub unit: &'static str,
    /// Whether the value depends on assumed figures.
    pub assumed: bool,
    /// A sentence that explains the measured value of the table cell.
    pub detail: String,
    /// Sentences on when the value applies, and which of its preconditions are met or missing.
    pub conditions: Vec<String>,
    /// The settings and assumed values that the cell's measurement depends on.
    pub inputs: Vec<InputV1>,
    /// The individual measurements behind the cell's value, such as one for each node or client.
    pub parts: Vec<PartV1>,
}

/// A measured value: a number or a keyword.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum ValueV1 {
    /// A number, in the unit that the neighboring `unit` field names.
    Number(u64),
    /// A keyword or short phrase, such as `allowed`.
    Word(String),
}

/// An input value that a measurement depends on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct InputV1 {
    /// The name of the setting or assumed value that the measurement depends on.
    pub name: String,
    /// The setting or assumed value as text, with its unit.
    pub value: String,
    /// Whether callboard assumed the value because the estate does not state it.
    pub assumed: bool,
}

/// One of the individual measurements behind a cell of the comparison table, such as the load of one node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PartV1 {
    /// The situation that was measured: `before` (normal operation), or a fault or action.
    pub when: String,
    /// The object or quantity that was measured.
    pub what: String,
    /// The measured value.
    pub value: ValueV1,
    /// The unit of `value`.
    pub unit: &'static str,
    /// The capacity that `value` is compared with, if it is known.
    pub of: Option<u64>,
    /// A phrase that explains this measurement.
    pub detail: String,
}

impl<T> ColumnsV1<T> {
    /// Iterates over the two or three columns, with their JSON names.
    pub fn named(&self) -> impl Iterator<Item = (&'static str, &T)> {
        let standalone = self.standalone.as_ref().map(|cell| ("standalone", cell));
        [("same", &self.same), ("different", &self.different)].into_iter().chain(standalone)
    }

    /// Applies a function to the value of each column.
    pub fn map<U>(&self, make: impl Fn(&T) -> U) -> ColumnsV1<U> {
        ColumnsV1 {
            same: make(&self.same),
            different: make(&self.different),
            standalone: self.standalone.as_ref().map(make),
        }
    }
}
