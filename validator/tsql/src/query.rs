//! A `SELECT` as a tree, and what it needs from a server.

use std::fmt;
use std::sync::Arc;

use super::functions::Function;
use super::value::{Type, Value};

/// The rows of a view or of a result.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Table {
    /// The names of the columns. That of an expression without an alias is empty.
    pub columns: Vec<String>,
    /// The rows, each with a value for every column.
    pub rows: Vec<Vec<Value>>,
}

/// An error as SQL Server reports it.
#[derive(Debug, Clone, PartialEq)]
pub struct ServerError {
    /// The number of SQL Server's message.
    pub number: i32,
    /// The cause, in callboard's words.
    pub message: String,
}

impl ServerError {
    /// The number for what SQL Server may accept, but callboard does not simulate. It is that of a message
    /// that is not SQL Server's own.
    pub const NOT_SIMULATED: i32 = 50_000;

    /// Creates an error.
    pub fn new(number: i32, message: impl Into<String>) -> ServerError {
        ServerError { number, message: message.into() }
    }

    /// Creates the error for something that callboard does not simulate.
    pub fn not_simulated(what: &str) -> ServerError {
        ServerError::new(Self::NOT_SIMULATED, format!("the simulation does not support {what}"))
    }
}

impl fmt::Display for ServerError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "error {}: {}", self.number, self.message)
    }
}

impl std::error::Error for ServerError {}

/// The server against which a [`Query`] runs.
pub trait Catalog {
    /// Returns a view by its name in lower case, such as `sys.availability_groups`.
    fn view(&self, name: &str) -> Result<Table, ServerError>;

    /// Returns the value of a function that asks the server, such as `SERVERPROPERTY`, or of a variable, such
    /// as `@@SERVERNAME`. The name is in capitals.
    fn call(&self, name: &str, arguments: &[Value]) -> Result<Value, ServerError>;
}

/// A `SELECT`, or several that are joined by `UNION`.
#[derive(Debug, Clone, PartialEq)]
pub struct Query {
    pub(super) selects: Vec<Select>,
    pub(super) order: Vec<SortKey>,
}

impl Query {
    /// Runs the query. An unknown view or column is an error even if there are no rows.
    pub fn run(&self, catalog: &dyn Catalog) -> Result<Table, ServerError> {
        let mut bound = self.clone();
        let columns = super::bind::bind(&mut bound, catalog)?;
        Ok(Table { columns, rows: super::evaluate::run(&bound, catalog)? })
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Select {
    /// Whether `UNION` without `ALL` stands before it.
    pub(super) merges: bool,
    pub(super) is_distinct: bool,
    pub(super) top: Option<usize>,
    pub(super) outputs: Vec<Output>,
    pub(super) sources: Vec<Source>,
    pub(super) filter: Option<Expr>,
    pub(super) group_by: Vec<Expr>,
    pub(super) having: Option<Expr>,
    /// The number of outputs at the end that binding has added for `ORDER BY`.
    pub(super) hidden: usize,
}

impl Select {
    pub(super) fn is_grouped(&self) -> bool {
        !self.group_by.is_empty()
            || self.having.is_some()
            || self.outputs.iter().any(|output| output.value.has_aggregate())
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct Output {
    pub(super) name: String,
    pub(super) value: Expr,
}

/// A key of `ORDER BY`. After binding it is the number of an output, from 1.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct SortKey {
    pub(super) value: Expr,
    pub(super) is_descending: bool,
}

/// An item of `FROM`, joined to those before it.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Source {
    pub(super) rows: Rows,
    pub(super) alias: String,
    pub(super) on: Option<Expr>,
    pub(super) is_left_join: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) enum Rows {
    View(String),
    Query(Query),
    /// The subquery of `CROSS APPLY`, which sees the first table.
    Applied(Query),
    /// A view after binding.
    Table(Arc<Table>),
}

/// An expression or a condition. A condition has the value of a bit, or NULL if it is unknown.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Expr {
    Literal(Value),
    /// A column and its table, which may be empty.
    Column {
        table: String,
        name: String,
    },
    /// `*` or `table.*`.
    Wildcard(String),
    /// A column after binding: how many queries further out, which source there, and which of its columns.
    Slot {
        level: usize,
        source: usize,
        column: usize,
    },
    Apply(Operator, Vec<Expr>),
    /// A subquery, with the value before `IN` if there is one.
    Subquery(Usage, Box<Query>, Vec<Expr>),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Usage {
    Scalar,
    Exists,
    In,
}

/// An operation on a list of operands. A chain of any length is one list, so that trees stay shallow.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Operator {
    And,
    Or,
    Not,
    IsNull,
    Like,
    Between,
    In,
    /// Holds if the first operand is less than, equal to or greater than the second.
    Compare([bool; 3]),
    /// The signs between the operands, which all have the same precedence.
    Arithmetic(Vec<char>),
    /// Pairs of a condition and a result, and then the result of `ELSE`.
    Case,
    /// The same with values for conditions, and before them the value that is compared.
    Switch,
    Cast(Type),
    Function(Function),
    /// A function or a variable of the server.
    Server(String),
    Aggregate {
        kind: Aggregate,
        is_distinct: bool,
    },
}

impl Operator {
    pub(super) const EQUAL: Operator = Operator::Compare([false, true, false]);
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Aggregate {
    Count,
    Sum,
    Min,
    Max,
    Avg,
}

impl Expr {
    pub(super) fn operands(&self) -> &[Expr] {
        match self {
            Expr::Apply(_, operands) | Expr::Subquery(_, _, operands) => operands,
            _ => &[],
        }
    }

    pub(super) fn is_condition(&self) -> bool {
        use Operator::{And, Between, Compare, In, IsNull, Like, Not, Or};
        matches!(
            self,
            Expr::Apply(And | Or | Not | IsNull | Like | Between | In | Compare(_), _)
                | Expr::Subquery(Usage::Exists | Usage::In, ..)
        )
    }

    pub(super) fn has_aggregate(&self) -> bool {
        matches!(self, Expr::Apply(Operator::Aggregate { .. }, _))
            || self.operands().iter().any(Expr::has_aggregate)
    }
}
