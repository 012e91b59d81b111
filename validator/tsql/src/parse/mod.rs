//! The grammar. This file finds the statements of a batch; the others read one kind each.

mod control;
mod expression;
mod groups;
mod options;
mod select;
mod server;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::statement::{Control, Statement};
use super::tokens::{Kind, MAX_NAME_LENGTH, Token};
use super::{Error, Origin};

/// The deepest nesting of parentheses, `CASE` and subqueries.
const MAX_DEPTH: usize = 32;

/// The words with which a statement begins. T-SQL needs no semicolon before them.
const FIRST_WORDS: &str = "ALTER BACKUP BEGIN BREAK CHECKPOINT CLOSE COMMIT CONTINUE CREATE DBCC DEALLOCATE \
    DECLARE DELETE DENY DROP ELSE END EXEC EXECUTE FETCH GOTO GRANT IF INSERT KILL MERGE OPEN PRINT RAISERROR \
    RECONFIGURE RESTORE RETURN REVOKE ROLLBACK SELECT SET SHUTDOWN TRUNCATE UPDATE USE WAITFOR WHILE";

/// The further words that are a name only in brackets.
const RESERVED_WORDS: &str = "ADD ALL AND AS ASC BETWEEN BY CASE COLLATE CROSS DATABASE DESC DISTINCT EXCEPT \
    EXISTS FOR FROM FULL GROUP HAVING IN INNER INTERSECT INTO IS JOIN LEFT LIKE NOT NULL ON OPTION OR ORDER \
    OUTER OVER PIVOT RIGHT THEN TO TOP UNION WHEN WHERE WITH";

type Parsed<T> = Result<T, Error>;

struct Parser<'a> {
    rest: &'a [Token],
    /// The line of the token that was read last.
    line: usize,
    depth: usize,
    origin: Origin,
}

/// Reads the statements of a batch, each with its first line.
pub(super) fn statements(tokens: &[Token], origin: Origin) -> Vec<(usize, Parsed<Statement>)> {
    let (mut parser, mut all) = (Parser { rest: tokens, line: 1, depth: 0, origin }, Vec::new());
    loop {
        while parser.eat(";") {}
        let Some(first) = parser.peek() else { return all };
        let (name, before) = (parser.statement_name(), parser.rest.len());
        let known = parser.statement();
        // THROW is no reserved word, and needs a semicolon before it except at the start of a block.
        if let Ok(Some(opening @ Statement::Control(Control::BeginTry | Control::BeginCatch))) = &known
            && parser.peek().is_some_and(|next| next.text.eq_ignore_ascii_case(Control::THROW))
        {
            all.push((first.line, Ok(opening.clone())));
            continue;
        }
        let known = known.and_then(|known| match known {
            Some(_) if !parser.is_at_end() => Err(parser.expected("the end of the statement")),
            _ => Ok(known),
        });
        if parser.rest.len() == before {
            parser.next();
        }
        parser.skip_rest(&name);
        let statement = match known {
            Ok(known) => Ok(known.unwrap_or(Statement::Other(name))),
            Err(error) => Err(Error { statement: name, ..error }),
        };
        all.push((first.line, statement));
    }
}

fn shown(token: &Token) -> String {
    token.text.chars().take(60).collect()
}

/// Whether a name is `$(name)`, `${name}`, `{{name}}` or `<name>`, or has one of these in it.
fn has_placeholder(name: &str) -> bool {
    [("$(", ")"), ("${", "}"), ("{{", "}}"), ("<", ">")]
        .iter()
        .any(|(open, close)| name.split_once(open).is_some_and(|(_, rest)| rest.contains(close)))
}

impl<'a> Parser<'a> {
    /// Reads a statement; `None` if it is of a kind that callboard does not read.
    fn statement(&mut self) -> Parsed<Option<Statement>> {
        if self.origin != Origin::File
            && let Some(control) = self.control_statement()?
        {
            return Ok(Some(Statement::Control(control)));
        }
        if self.origin != Origin::File && self.sees("IF") {
            return self.conditional_statement();
        }
        if self.sees("SELECT") {
            return Ok(Some(Statement::Select(Box::new(self.query()?))));
        }
        self.group_statement()?.map_or_else(|| self.server_statement(), |known| Ok(Some(known)))
    }

    fn statement_name(&self) -> String {
        let count = match self.rest {
            [_, second, ..] if second.is("AVAILABILITY") => 3,
            [first, ..] if first.is_any("CREATE ALTER DROP BACKUP RESTORE DBCC EXEC EXECUTE SET") => 2,
            _ => 1,
        };
        let more = self.rest.iter().take(count).skip(1).take_while(|token| token.kind == Kind::Word);
        let words: Vec<String> = self.peek().into_iter().chain(more).map(shown).collect();
        words.join(" ").to_uppercase()
    }

    fn is_at_end(&self) -> bool {
        self.peek().is_none_or(|token| token.is(";") || token.is_any(FIRST_WORDS))
    }

    /// Skips to the next statement.
    fn skip_rest(&mut self, name: &str) {
        let defined = name.strip_prefix("CREATE ").or_else(|| name.strip_prefix("ALTER "));
        if matches!(defined, Some("PROC" | "PROCEDURE" | "FUNCTION" | "TRIGGER" | "OR")) {
            // The body takes the rest of the batch, and does not run.
            self.rest = &[];
        }
        // Permissions are named like statements.
        if name == "DENY" {
            while self.peek().is_some_and(|token| !token.is_any("TO ;")) {
                self.next();
            }
        }
        let mut depth = 0_usize;
        while !(self.is_at_end()
            && (depth == 0 || !self.peek().is_some_and(|it| it.is_any("SELECT ELSE END"))))
        {
            match self.next() {
                Some(token) if token.is("(") => depth += 1,
                Some(token) if token.is(")") => depth = depth.saturating_sub(1),
                _ => {}
            }
        }
    }

    fn peek(&self) -> Option<&'a Token> {
        self.rest.first()
    }

    fn next(&mut self) -> Option<&'a Token> {
        let (token, rest) = self.rest.split_first()?;
        (self.rest, self.line) = (rest, token.line);
        Some(token)
    }

    fn skip(&mut self, count: usize) {
        for _ in 0..count {
            self.next();
        }
    }

    fn next_if(&mut self, fits: impl FnOnce(&Token) -> bool) -> Option<&'a Token> {
        self.peek().filter(|token| fits(token)).and_then(|_| self.next())
    }

    /// Whether these keywords and symbols come next.
    fn sees(&self, words: &str) -> bool {
        words.split(' ').enumerate().all(|(at, word)| self.rest.get(at).is_some_and(|token| token.is(word)))
    }

    fn eat(&mut self, words: &str) -> bool {
        self.sees(words) && words.split(' ').all(|_| self.next().is_some())
    }

    fn expect(&mut self, words: &str) -> Parsed<()> {
        words.split(' ').try_for_each(|word| match self.eat(word) {
            true => Ok(()),
            false => Err(self.expected(&format!("`{word}`"))),
        })
    }

    fn error(&self, message: String) -> Error {
        Error::new(self.line, message)
    }

    fn expected(&self, what: &str) -> Error {
        match self.peek() {
            Some(token) => Error::new(token.line, format!("expected {what}, found `{}`", shown(token))),
            None => self.error(format!("expected {what}, but the batch ends")),
        }
    }

    fn unsupported(&self, what: &str) -> Error {
        Error { is_unsupported: true, ..self.error(format!("callboard does not read {what}")) }
    }

    fn sees_identifier(&self) -> bool {
        static KEYWORDS: LazyLock<BTreeSet<&str>> =
            LazyLock::new(|| FIRST_WORDS.split(' ').chain(RESERVED_WORDS.split(' ')).collect());
        self.peek().is_some_and(|token| match token.kind {
            Kind::Word => {
                !token.text.starts_with(|first: char| first.is_ascii_digit())
                    && !KEYWORDS.contains(token.text.to_ascii_uppercase().as_str())
            }
            kind => kind == Kind::Name,
        })
    }

    /// Reads a name, with or without brackets.
    fn identifier(&mut self) -> Parsed<String> {
        let is_name = self.sees_identifier();
        self.name_if(is_name, "a name")
    }

    /// Reads a name that T-SQL writes as a text, such as that of a replica.
    fn quoted_name(&mut self) -> Parsed<String> {
        self.name_if(self.peek().is_some_and(|token| token.kind == Kind::Text), "a name in single quotes")
    }

    fn name_if(&mut self, is_name: bool, what: &str) -> Parsed<String> {
        let placeholder = |name: &str| format!("`{name}` is a placeholder, not a name");
        let Some(token) = self.next_if(|_| is_name) else {
            return Err(match self.rest {
                [open, name, ..] if open.is("<") => self.error(placeholder(&format!("<{}>", shown(name)))),
                _ => self.expected(what),
            });
        };
        if token.text.is_empty() || token.text.chars().count() > MAX_NAME_LENGTH {
            Err(self.error(format!("a name has 1 to {MAX_NAME_LENGTH} characters")))
        } else if (self.origin == Origin::File || token.kind == Kind::Word) && has_placeholder(&token.text) {
            Err(self.error(placeholder(&token.text)))
        } else {
            Ok(token.text.clone())
        }
    }

    fn text(&mut self) -> Parsed<String> {
        let token = self.next_if(|token| token.kind == Kind::Text);
        token.map(|token| token.text.clone()).ok_or_else(|| self.expected("a text in single quotes"))
    }

    fn number(&mut self, what: &str, min: i64, max: i64) -> Parsed<i64> {
        let number =
            self.peek().filter(|token| token.kind == Kind::Number).and_then(|it| it.text.parse().ok());
        let number = number.filter(|number| (min..=max).contains(number) && self.next().is_some());
        number.ok_or_else(|| self.expected(&format!("{what} from {min} to {max}")))
    }

    fn port(&mut self) -> Parsed<u16> {
        self.expect("=")?;
        Ok(self.number("a port", 1, u16::MAX.into())?.try_into().unwrap_or_default())
    }

    /// Reads one or more items with commas between them.
    fn list<T>(&mut self, mut item: impl FnMut(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let mut items = vec![item(self)?];
        while self.eat(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    fn nested<T>(&mut self, inner: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.depth == MAX_DEPTH {
            return Err(self.unsupported(&format!("more than {MAX_DEPTH} levels of nesting")));
        }
        self.depth += 1;
        let result = inner(self);
        self.depth -= 1;
        result
    }

    fn in_parentheses<T>(&mut self, inner: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        self.expect("(")?;
        let result = self.nested(inner)?;
        self.expect(")").map(|()| result)
    }
}
