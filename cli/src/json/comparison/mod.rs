//! `comparison/1`.

pub mod table;

use schemars::JsonSchema;
use serde::Serialize;

/// The trade-off table, measured.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ComparisonV1 {
    /// `comparison/1`.
    pub schema: &'static str,
    /// What was compared, by column.
    pub estates: ColumnsV1<EstateV1>,
    /// What to know before reading the table.
    pub notes: Vec<String>,
    /// The five rows.
    pub rows: Vec<RowV1>,
    /// What the model leaves out.
    pub not_modelled: Vec<&'static str>,
}

/// One value per column.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ColumnsV1<T> {
    /// The first estate.
    pub same: T,
    /// The second.
    pub different: T,
    /// The third, when there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub standalone: Option<T>,
}

/// An estate.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct EstateV1 {
    /// Its file.
    pub path: String,
    /// Its name.
    pub name: String,
    /// Its layout: `same-group`, `different-group` or `stand-alone`.
    pub placement: &'static str,
    /// Which SSIS and which SQL Server were measured, and where they are.
    pub measured: String,
}

/// A row.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RowV1 {
    /// Its number in the documentation's table, from 1.
    pub row: u8,
    /// What is measured.
    pub title: &'static str,
    /// The cells.
    #[serde(flatten)]
    pub cells: ColumnsV1<CellV1>,
    /// The conditions of all cells, each with the name of its column.
    pub conditions: Vec<String>,
}

/// A cell.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct CellV1 {
    /// What was measured, before anything fails.
    pub value: ValueV1,
    /// The unit of `value`: `verdict`, `% beyond capacity`, `bytes` or `ms` (of simulated time).
    pub unit: &'static str,
    /// Whether the value depends on assumed figures.
    pub assumed: bool,
    /// The explanation.
    pub detail: String,
    /// When the value applies, and which conditions are met or missing.
    pub conditions: Vec<String>,
    /// The inputs of the measurement.
    pub inputs: Vec<InputV1>,
    /// Every single measurement.
    pub parts: Vec<PartV1>,
}

/// A number or a word.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum ValueV1 {
    /// A number.
    Number(u64),
    /// A word.
    Word(String),
}

/// An input of a measurement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct InputV1 {
    /// Its name.
    pub name: String,
    /// Its value, with its unit.
    pub value: String,
    /// Whether the estate does not state it.
    pub assumed: bool,
}

/// A single measurement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PartV1 {
    /// In which run: `before`, or the fault or action.
    pub when: String,
    /// What was measured.
    pub what: String,
    /// The measurement.
    pub value: ValueV1,
    /// Its unit.
    pub unit: &'static str,
    /// The capacity, if it is known.
    pub of: Option<u64>,
    /// The explanation.
    pub detail: String,
}

impl<T> ColumnsV1<T> {
    /// The columns there are, with their names.
    pub fn named(&self) -> impl Iterator<Item = (&'static str, &T)> {
        let standalone = self.standalone.as_ref().map(|cell| ("standalone", cell));
        [("same", &self.same), ("different", &self.different)].into_iter().chain(standalone)
    }

    /// The same columns of something else.
    pub fn map<U>(&self, make: impl Fn(&T) -> U) -> ColumnsV1<U> {
        ColumnsV1 {
            same: make(&self.same),
            different: make(&self.different),
            standalone: self.standalone.as_ref().map(make),
        }
    }
}
