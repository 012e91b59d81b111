//! Reads T-SQL: the statements that change availability groups, and queries on the views that show them.
//!
//! [`read`] gives the [`Statement`]s of a script. A [`Query`] runs against a [`Catalog`].
//!
//! ```
//! use callboard_tsql::{self as tsql, GroupAction, Statement};
//!
//! let items = tsql::read(":Connect N2\nALTER AVAILABILITY GROUP [Sales] FAILOVER;\nGO")?;
//! let failover = Statement::AlterGroup { group: "Sales".to_owned(), action: GroupAction::Failover };
//! assert_eq!((items[0].server.as_deref(), &items[0].statement), (Some("N2"), &Ok(failover)));
//! # Ok::<(), tsql::Error>(())
//! ```
//!
//! This crate uses only the simulator and the words of `callboard-check`.

mod bind;
pub mod errors;
mod evaluate;
mod functions;
mod parse;
mod query;
mod statement;
mod tokens;
mod value;

use std::fmt;

pub use query::{Catalog, Query, ServerError, Table};
pub use statement::{
    Control, GroupAction, GroupDefinition, HadrAction, ListenerAddress, ListenerDefinition, OptionValue,
    ReplicaDefinition, Setting, Statement,
};
pub use value::Value;

pub use callboard_check::words::group_options::OptionName;

/// The size of the largest script that is read.
pub const MAX_SCRIPT_BYTES: usize = 4 << 20;

/// The way in which a text arrives. It decides what is read besides T-SQL.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// One batch, as SQL Server receives it.
    Batch,
    /// The input of sqlcmd, with `GO`, `:Connect` and `:setvar`.
    Sqlcmd,
    /// A saved script. It is like the input of sqlcmd, but may be a template: a placeholder is no name.
    File,
}

/// A statement with its place in a script.
#[derive(Debug, Clone, PartialEq)]
pub struct Item {
    /// The line on which it begins, from 1.
    pub line: usize,
    /// The number of `GO` and `:Connect` lines before it.
    pub batch: usize,
    /// The server of the last `:Connect` before it, without protocol and port.
    pub server: Option<String>,
    /// The statement, or why it cannot be read.
    pub statement: Result<Statement, Error>,
}

/// The reason why a text cannot be read.
#[derive(Debug, Clone, PartialEq)]
pub struct Error {
    /// The line of the mistake, from 1.
    pub line: usize,
    /// The first words of the statement in capitals. Empty if the whole text cannot be read.
    pub statement: String,
    /// The mistake.
    pub message: String,
    /// Whether the text may be valid T-SQL, which callboard does not read.
    pub is_unsupported: bool,
}

impl Error {
    fn new(line: usize, message: impl Into<String>) -> Error {
        Error { line, statement: String::new(), message: message.into(), is_unsupported: false }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.statement.as_str() {
            "" => write!(f, "line {}: {}", self.line, self.message),
            statement => write!(f, "line {}, in {statement}: {}", self.line, self.message),
        }
    }
}

impl std::error::Error for Error {}

/// Reads a saved script. A statement with a mistake does not hide the others. The statements inside `IF` and
/// `BEGIN ... END` are listed like any other.
pub fn read(text: &str) -> Result<Vec<Item>, Error> {
    read_from(text, Origin::File)
}

/// Reads a text like [`read`], wherever it comes from.
pub fn read_from(text: &str, origin: Origin) -> Result<Vec<Item>, Error> {
    let batches = tokens::split(text, origin)?;
    let items = batches.iter().enumerate().flat_map(|(number, batch)| {
        parse::statements(&batch.tokens, origin).into_iter().map(move |(line, statement)| Item {
            line,
            batch: number,
            server: batch.server.as_deref().map(str::to_owned),
            statement,
        })
    });
    Ok(items.collect())
}
