//! The flow of a batch: TRY and CATCH, variables, dynamic SQL, and which errors end it.

use std::collections::BTreeMap;

use callboard_validator::tsql::{self, Control, Origin, Query, ServerError, Statement, Table, Value};

use super::{Answer, Batch, Session, refuse};

pub(super) const OBJECT_DENIED: i32 = 229;
pub(super) const STATE_DENIED: i32 = 300;
const MAX_NESTING: usize = 2;
const UNDECLARED_VARIABLE: i32 = 137;

/// The variables of a batch, by their names in capitals.
pub(super) type Variables = BTreeMap<String, Value>;

/// An error with its line, for the functions of a CATCH block.
pub(super) struct Caught {
    pub(super) error: ServerError,
    pub(super) line: usize,
}

/// The place of a batch among its TRY and CATCH blocks, which may not be nested.
#[derive(Default)]
pub(super) struct Flow {
    block: Block,
    /// The first error that ended only its statement.
    refusal: Option<ServerError>,
}

#[derive(Default, Clone, Copy, PartialEq)]
enum Block {
    #[default]
    None,
    Try,
    /// The rest of a TRY block after an error.
    FailedTry,
    Catch,
    /// A CATCH block after a TRY block without an error.
    UnusedCatch,
}

impl Flow {
    /// Follows the borders of blocks, and returns whether a statement is to be run.
    pub(super) fn runs(&mut self, statement: &Statement) -> Answer<bool> {
        self.block = match (statement, self.block) {
            (Statement::Control(Control::BeginTry), Block::None) => Block::Try,
            (Statement::Control(Control::EndTry), Block::Try | Block::FailedTry) => self.block,
            (Statement::Control(Control::BeginCatch), Block::Try) => Block::UnusedCatch,
            (Statement::Control(Control::BeginCatch), Block::FailedTry) => Block::Catch,
            (Statement::Control(Control::EndCatch), Block::Catch | Block::UnusedCatch) => Block::None,
            (
                Statement::Control(
                    Control::BeginTry | Control::EndTry | Control::BeginCatch | Control::EndCatch,
                ),
                _,
            ) => {
                return Err(ServerError::not_simulated(
                    "TRY and CATCH blocks that are nested or not in pairs",
                ));
            }
            (_, block) => return Ok(matches!(block, Block::None | Block::Try | Block::Catch)),
        };
        Ok(false)
    }

    /// Takes the result of a statement. An error is passed on if it ends the batch.
    pub(super) fn note(&mut self, result: Answer) -> Answer {
        let Err(error) = result else { return Ok(()) };
        match (error.number, self.block) {
            (ServerError::NOT_SIMULATED, _) => return Err(error),
            (_, Block::Try) => self.block = Block::FailedTry,
            (OBJECT_DENIED | STATE_DENIED, _) => drop(self.refusal.get_or_insert(error)),
            _ => return Err(self.refusal.take().unwrap_or(error)),
        }
        Ok(())
    }

    pub(super) fn is_handling_error(&self) -> bool {
        matches!(self.block, Block::FailedTry | Block::Catch)
    }

    pub(super) fn finish(self) -> Answer {
        self.refusal.map_or(Ok(()), Err)
    }
}

impl Session<'_> {
    pub(super) fn control(&mut self, control: &Control, tables: &mut Vec<Table>) -> Answer {
        match control {
            Control::Declare(name, error) if name == Control::THROW => return self.throw(error),
            Control::Declare(name, value) => {
                let value = self.values(value)?.pop().unwrap_or(Value::Null);
                self.variables.insert(name.clone(), value);
            }
            Control::DeclareJoined(name, rows) => {
                let rows = self.values(rows)?;
                let text: String = rows.iter().filter_map(Value::as_text).collect();
                if text.len() > tsql::MAX_SCRIPT_BYTES {
                    return Err(ServerError::not_simulated("a text of this length"));
                }
                let xml = text
                    .replace('&', "&amp;")
                    .replace('<', "&lt;")
                    .replace('>', "&gt;")
                    .replace('\r', "&#x0D;");
                self.variables.insert(name.clone(), if rows.is_empty() { Value::Null } else { xml.into() });
            }
            Control::Append(name, rows) => {
                let rows = self.values(rows)?;
                let Some(value) = self.variables.get_mut(name) else {
                    return refuse(UNDECLARED_VARIABLE, format!("the variable {name:.60} is not declared"));
                };
                let parts: Option<Vec<&str>> =
                    [&*value].into_iter().chain(&rows).map(Value::as_text).collect();
                let text = parts.map(|parts| parts.concat());
                if text.as_ref().is_some_and(|text| text.len() > tsql::MAX_SCRIPT_BYTES) {
                    return Err(ServerError::not_simulated("a text of this length"));
                }
                *value = text.into();
            }
            Control::Execute(text) => {
                let text = self.values(text)?.pop().unwrap_or(Value::Null);
                self.execute(text.as_text().unwrap_or_default(), tables)?;
            }
            Control::BeginTry | Control::EndTry | Control::BeginCatch | Control::EndCatch => {}
        }
        Ok(())
    }

    fn throw(&self, error: &Query) -> Answer {
        let Some(row) = error.run(&self.viewer())?.rows.pop() else { return Ok(()) };
        match (&row[..], &self.caught) {
            ([], Some(caught)) => Err(caught.error.clone()),
            ([Value::Number(number @ 50_000..=0x7FFF_FFFF), text, _state], _) => {
                refuse(*number as i32, text.as_text().unwrap_or_default().to_owned())
            }
            _ => Err(ServerError::not_simulated("THROW with these arguments, or without any outside CATCH")),
        }
    }

    /// Runs dynamic SQL, which has variables of its own.
    fn execute(&mut self, text: &str, tables: &mut Vec<Table>) -> Answer {
        if self.nesting == MAX_NESTING {
            return Err(ServerError::not_simulated("dynamic SQL that is nested so deeply"));
        }
        let items = Batch::parse(text, Origin::Batch).0?;
        let outer = std::mem::take(&mut self.variables);
        self.nesting += 1;
        let result = items.iter().try_for_each(|item| {
            self.line = item.line;
            match &item.statement {
                Ok(
                    statement @ (Statement::Select(_)
                    | Statement::Control(
                        Control::Declare(..) | Control::DeclareJoined(..) | Control::Execute(_),
                    )),
                ) => self.run_statement(statement, tables),
                _ => Err(ServerError::not_simulated("dynamic SQL other than SELECT")),
            }
        });
        self.nesting -= 1;
        self.variables = outer;
        result
    }

    fn values(&self, query: &Query) -> Answer<Vec<Value>> {
        Ok(query.run(&self.viewer())?.rows.into_iter().flatten().collect())
    }
}
