//! `comparison/1`: the JSON output of `compare`.

pub mod table;

use schemars::JsonSchema;
use serde::Serialize;

/// Microsoft's table of trade-offs between SSIS placements, with simulated values.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ComparisonV1 {
    /// The format identifier, always `comparison/1`.
    pub schema: &'static str,
    /// The estate of each column.
    pub estates: ColumnsV1<EstateV1>,
    /// Caveats that apply to the whole table.
    pub notes: Vec<String>,
    /// The five rows of Microsoft's table of trade-offs between SSIS placements.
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

/// One criterion of the trade-off table.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RowV1 {
    /// The row's number in Microsoft's table, from 1.
    pub row: u8,
    /// The quantity that the row measures.
    pub title: &'static str,
    /// The measurement for each estate.
    #[serde(flatten)]
    pub cells: ColumnsV1<CellV1>,
    /// The conditions of all cells, each with the name of its column.
    pub conditions: Vec<String>,
}

/// The measurement of one criterion for one estate.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct CellV1 {
    /// The main result, measured before any node is lost.
    pub value: ValueV1,
    /// The unit of `value`: `verdict`, `% beyond capacity`, `bytes` or `ms` (of simulated time).
    pub unit: &'static str,
    /// Whether the value depends on assumed figures.
    pub assumed: bool,
    /// A sentence that explains the value.
    pub detail: String,
    /// Sentences on when the value applies, and which of its preconditions are met or missing.
    pub conditions: Vec<String>,
    /// The inputs of the measurement.
    pub inputs: Vec<InputV1>,
    /// The individual measurements behind the value.
    pub parts: Vec<PartV1>,
}

/// A measured value: a number or a keyword.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum ValueV1 {
    /// A number in the accompanying unit.
    Number(u64),
    /// A keyword or short phrase, such as `allowed`.
    Word(String),
}

/// An input value that a measurement depends on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct InputV1 {
    /// The name of the input.
    pub name: String,
    /// The value, with its unit.
    pub value: String,
    /// Whether callboard assumed the value because the estate does not state it.
    pub assumed: bool,
}

/// One of the individual measurements behind a cell.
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
    /// A phrase that explains the value.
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
