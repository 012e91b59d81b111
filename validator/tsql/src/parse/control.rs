//! The statements with which a batch steers itself: TRY and CATCH, variables, and dynamic SQL.

use super::{Parsed, Parser};
use crate::query::{Output, Query, Select};
use crate::statement::{Control, Statement};
use crate::tokens::Kind;

const BLOCKS: [(&str, Control); 4] = [
    ("BEGIN TRY", Control::BeginTry),
    ("END TRY", Control::EndTry),
    ("BEGIN CATCH", Control::BeginCatch),
    ("END CATCH", Control::EndCatch),
];

impl Parser<'_> {
    pub(super) fn control_statement(&mut self) -> Parsed<Option<Control>> {
        if let Some((_, block)) = BLOCKS.into_iter().find(|(words, _)| self.eat(words)) {
            return Ok(Some(block));
        }
        if self.eat("EXEC sp_executesql") || self.eat("EXECUTE sp_executesql") {
            let text = self.rest_of_select(false)?;
            if self.sees(",") {
                return Err(self.unsupported("parameters of sp_executesql"));
            }
            return Ok(Some(Control::Execute(text)));
        }
        if let Some(error) = self.thrown_error()? {
            return Ok(Some(Control::Declare(Control::THROW.to_owned(), error)));
        }
        match self.rest {
            [first, variable, ..] if first.is("DECLARE") && variable.kind == Kind::Variable => {
                self.skip(2);
                self.data_type()?;
                if !self.eat("=") {
                    return Err(self.unsupported("variables without a value"));
                }
                if let Some(rows) = self.joined_rows()? {
                    return Ok(Some(Control::DeclareJoined(variable.text.to_uppercase(), rows)));
                }
                Ok(Some(Control::Declare(variable.text.to_uppercase(), self.rest_of_select(false)?)))
            }
            [first, variable, plus, equals, ..]
                if first.is("SELECT")
                    && variable.kind == Kind::Variable
                    && plus.is("+")
                    && equals.is("=") =>
            {
                self.skip(4);
                Ok(Some(Control::Append(variable.text.to_uppercase(), self.rest_of_select(true)?)))
            }
            _ => Ok(None),
        }
    }

    /// Reads `IF condition` before one ALTER or CREATE, and nothing of any other IF.
    pub(super) fn conditional_statement(&mut self) -> Parsed<Option<Statement>> {
        let start = self.rest;
        self.skip(1);
        if let Ok(filter) = self.condition()
            && (self.sees("ALTER") || self.sees("CREATE"))
            && let Some(then) = self.statement()?
        {
            let query = Query {
                selects: vec![Select { filter: Some(filter), ..Select::default() }],
                order: Vec::new(),
            };
            return Ok(Some(Statement::If(Box::new(query), Box::new(then))));
        }
        self.rest = start;
        Ok(None)
    }

    /// Reads `[IF condition] THROW [number, text, state]`, and nothing of any other IF.
    fn thrown_error(&mut self) -> Parsed<Option<Box<Query>>> {
        let start = self.rest;
        let filter = self.eat("IF").then(|| self.condition()).transpose();
        let (Ok(filter), true) = (filter, self.eat("THROW")) else {
            self.rest = start;
            return Ok(None);
        };
        let values = if self.is_at_end() { Vec::new() } else { self.list(Self::value)? };
        let outputs = values.into_iter().map(|value| Output { name: String::new(), value }).collect();
        Ok(Some(Box::new(Query {
            selects: vec![Select { outputs, filter, ..Select::default() }],
            order: Vec::new(),
        })))
    }

    /// Reads `(SELECT value FROM ... FOR XML PATH(''))`, and nothing if another value follows.
    fn joined_rows(&mut self) -> Parsed<Option<Box<Query>>> {
        let start = self.rest;
        if self.eat("( SELECT")
            && let Ok(rows) = self.rest_of_select(true)
            && self.eat("FOR XML PATH (")
        {
            if !self.next().is_some_and(|name| name.kind == Kind::Text && name.text.is_empty()) {
                return Err(self.unsupported("FOR XML with elements"));
            }
            self.expect(") )")?;
            return Ok(Some(rows));
        }
        self.rest = start;
        Ok(None)
    }

    /// Reads one value as a query, with FROM and WHERE if it `may_have_rows`.
    fn rest_of_select(&mut self, may_have_rows: bool) -> Parsed<Box<Query>> {
        let outputs = vec![Output { name: String::new(), value: self.value()? }];
        let mut select = Select { outputs, ..Select::default() };
        if may_have_rows && self.eat("FROM") {
            select.sources = self.sources()?;
            if self.eat("WHERE") {
                select.filter = Some(self.condition()?);
            }
        }
        Ok(Box::new(Query { selects: vec![select], order: Vec::new() }))
    }
}
