//! The clauses of `SELECT`.

use super::{Parsed, Parser};
use crate::query::{Expr, Operator, Output, Query, Rows, Select, SortKey, Source};
use crate::tokens::{Kind, Token};

/// The most tables in one `FROM`, and the most columns in one list.
const MAX_SOURCES: usize = 32;
const MAX_COLUMNS: usize = 1024;

/// Clauses that are valid T-SQL, and are refused by name.
const UNSUPPORTED: [&str; 13] = [
    "INTO",
    "CROSS APPLY",
    "OUTER APPLY",
    "RIGHT JOIN",
    "RIGHT OUTER JOIN",
    "FULL JOIN",
    "FULL OUTER JOIN",
    "PIVOT",
    "EXCEPT",
    "INTERSECT",
    "OFFSET",
    "FOR XML",
    "FOR JSON",
];

impl Parser<'_> {
    pub(super) fn query(&mut self) -> Parsed<Query> {
        let mut selects = vec![self.select()?];
        while self.eat("UNION") {
            selects.push(Select { merges: !self.eat("ALL"), ..self.select()? });
        }
        let order = if self.eat("ORDER BY") { self.columns(Self::sort_key)? } else { Vec::new() };
        if self.eat("OPTION") {
            self.hints()?;
        }
        match UNSUPPORTED.iter().find(|clause| self.sees(clause)) {
            Some(clause) => Err(self.unsupported(clause)),
            None => Ok(Query { selects, order }),
        }
    }

    fn columns<T>(&mut self, item: impl FnMut(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let all = self.list(item)?;
        match all.len() > MAX_COLUMNS {
            true => Err(self.unsupported(&format!("more than {MAX_COLUMNS} columns"))),
            false => Ok(all),
        }
    }

    fn select(&mut self) -> Parsed<Select> {
        self.expect("SELECT")?;
        Ok(Select {
            is_distinct: !self.eat("ALL") && self.eat("DISTINCT"),
            top: self.eat("TOP").then(|| self.top()).transpose()?,
            outputs: self.columns(Self::output)?,
            sources: if self.eat("FROM") { self.sources()? } else { Vec::new() },
            filter: self.eat("WHERE").then(|| self.condition()).transpose()?,
            group_by: if self.eat("GROUP BY") { self.columns(Self::value)? } else { Vec::new() },
            having: self.eat("HAVING").then(|| self.condition()).transpose()?,
            ..Select::default()
        })
    }

    fn top(&mut self) -> Parsed<usize> {
        let count = |parser: &mut Self| parser.number("a number of rows", 0, i32::MAX.into());
        let count = if self.sees("(") { self.in_parentheses(count)? } else { count(self)? };
        match self.sees("PERCENT") || self.sees("WITH TIES") {
            true => Err(self.unsupported("PERCENT and WITH TIES")),
            false => Ok(count.try_into().unwrap_or_default()),
        }
    }

    fn output(&mut self) -> Parsed<Output> {
        let wildcard = |table| Ok(Output { name: String::new(), value: Expr::Wildcard(table) });
        if self.eat("*") {
            return wildcard(String::new());
        }
        match self.rest {
            [_, dot, star, ..] if dot.is(".") && star.is("*") => {
                let table = self.identifier()?;
                self.expect(". *").and_then(|()| wildcard(table))
            }
            [first, sign, ..] if sign.is("=") && first.kind == Kind::Variable => {
                Err(self.unsupported("assignments to variables"))
            }
            [_, sign, ..] if sign.is("=") => {
                let name = self.column_alias()?;
                self.expect("=")?;
                Ok(Output { name, value: self.value()? })
            }
            _ => {
                let value = self.value()?;
                let name = match &value {
                    _ if self.eat("AS") || self.sees_identifier() || self.sees_text() => {
                        self.column_alias()?
                    }
                    Expr::Column { name, .. } => name.clone(),
                    _ => String::new(),
                };
                Ok(Output { name, value })
            }
        }
    }

    fn sees_text(&self) -> bool {
        self.peek().is_some_and(|token| token.kind == Kind::Text)
    }

    fn column_alias(&mut self) -> Parsed<String> {
        if self.sees_text() { self.quoted_name() } else { self.identifier() }
    }

    pub(super) fn sources(&mut self) -> Parsed<Vec<Source>> {
        let mut sources = vec![self.source()?];
        if self.sees("CROSS APPLY ( SELECT") {
            self.expect("CROSS APPLY")?;
            let mut source = self.source()?;
            if let Rows::Query(query) = source.rows {
                source.rows = Rows::Applied(query);
            }
            sources.push(source);
        }
        while sources.len() <= MAX_SOURCES {
            let is_left_join = self.eat("LEFT JOIN") || self.eat("LEFT OUTER JOIN");
            if is_left_join || self.eat("JOIN") || self.eat("INNER JOIN") {
                let source = self.source()?;
                self.expect("ON")?;
                sources.push(Source { on: Some(self.condition()?), is_left_join, ..source });
            } else if self.eat(",") || self.eat("CROSS JOIN") {
                sources.push(self.source()?);
            } else if self.eat("CROSS APPLY SYS . DM_OS_VOLUME_STATS") {
                sources.push(self.volume_stats()?);
            } else {
                return Ok(sources);
            }
        }
        Err(self.unsupported(&format!("more than {MAX_SOURCES} tables in a query")))
    }

    /// The function returns its two arguments as columns, so a call is a join with its results for all files.
    fn volume_stats(&mut self) -> Parsed<Source> {
        let arguments = self.in_parentheses(|parser| {
            let database = parser.value()?;
            parser.expect(",")?;
            Ok([("database_id", database), ("file_id", parser.value()?)])
        })?;
        let has_alias = self.eat("AS") || self.sees_identifier();
        let alias = if has_alias { self.identifier()? } else { "dm_os_volume_stats".to_owned() };
        let conditions = arguments.map(|(name, value)| {
            Expr::Apply(
                Operator::EQUAL,
                vec![Expr::Column { table: alias.clone(), name: name.to_owned() }, value],
            )
        });
        let on = Some(Expr::Apply(Operator::And, conditions.into()));
        Ok(Source { rows: Rows::View("sys.dm_os_volume_stats()".to_owned()), alias, on, is_left_join: false })
    }

    fn source(&mut self) -> Parsed<Source> {
        let (rows, name) = if self.sees("( VALUES") {
            return Err(self.unsupported("VALUES"));
        } else if self.sees("(") {
            (Rows::Query(self.in_parentheses(Self::query)?), None)
        } else {
            let mut parts = self.dotted_name()?;
            if self.sees("(") && !self.sees("( NOLOCK") {
                return Err(self.unsupported(&format!("the function {}", parts.join("."))));
            }
            if parts.len() == 3 && parts[0].eq_ignore_ascii_case("master") {
                parts.remove(0);
            }
            (Rows::View(parts.join(".").to_lowercase()), parts.pop())
        };
        let alias = match name {
            _ if self.eat("AS") => self.identifier()?,
            Some(name) if !self.sees_identifier() => name,
            _ => self.identifier()?,
        };
        if self.eat("WITH") || self.sees("( NOLOCK") {
            self.hints()?;
        }
        Ok(Source { rows, alias, on: None, is_left_join: false })
    }

    pub(super) fn dotted_name(&mut self) -> Parsed<Vec<String>> {
        let mut parts = vec![self.identifier()?];
        while parts.len() < 4 && self.eat(".") {
            parts.push(if self.sees(".") { "dbo".to_owned() } else { self.identifier()? });
        }
        Ok(parts)
    }

    /// Skips hints such as `(NOLOCK)`, which change no result.
    fn hints(&mut self) -> Parsed<()> {
        let is_hint = |token: &Token| matches!(token.kind, Kind::Word | Kind::Number) || token.is(",");
        self.in_parentheses(|parser| {
            while parser.next_if(is_hint).is_some() {}
            Ok(())
        })
    }

    fn sort_key(&mut self) -> Parsed<SortKey> {
        Ok(SortKey { value: self.value()?, is_descending: !self.eat("ASC") && self.eat("DESC") })
    }
}
