//! Expressions and conditions, from the weakest operator to the strongest.

use super::{Parsed, Parser};
use crate::functions::{Function, TIME_UNITS};
use crate::query::{Aggregate, Expr, Operator, Usage};
use crate::tokens::Kind;
use crate::value::{Type, Value};

const COMPARISONS: [(&str, [bool; 3]); 7] = [
    ("=", [false, true, false]),
    ("<>", [true, false, true]),
    ("!=", [true, false, true]),
    ("<", [true, false, false]),
    (">", [false, false, true]),
    ("<=", [true, true, false]),
    (">=", [false, true, true]),
];

const AGGREGATES: [(&str, Aggregate); 6] = [
    ("COUNT", Aggregate::Count),
    ("COUNT_BIG", Aggregate::Count),
    ("SUM", Aggregate::Sum),
    ("MIN", Aggregate::Min),
    ("MAX", Aggregate::Max),
    ("AVG", Aggregate::Avg),
];

fn negated_if(is_negated: bool, condition: Expr) -> Expr {
    if is_negated { Expr::Apply(Operator::Not, vec![condition]) } else { condition }
}

impl Parser<'_> {
    pub(super) fn condition(&mut self) -> Parsed<Expr> {
        let found = self.any()?;
        self.require_condition(found)
    }

    pub(super) fn value(&mut self) -> Parsed<Expr> {
        let found = self.sum()?;
        self.require_value(found)
    }

    /// A bit is no condition in T-SQL.
    fn require_condition(&self, found: Expr) -> Parsed<Expr> {
        if found.is_condition() { Ok(found) } else { Err(self.expected("a comparison")) }
    }

    fn require_value(&self, found: Expr) -> Parsed<Expr> {
        if found.is_condition() { Err(self.error("a condition is no value".to_owned())) } else { Ok(found) }
    }

    /// Reads a condition or a value: after an opening parenthesis either may follow.
    fn any(&mut self) -> Parsed<Expr> {
        self.logical("OR", Operator::Or, |parser| parser.logical("AND", Operator::And, Self::negation))
    }

    fn logical(
        &mut self,
        word: &str,
        operator: Operator,
        operand: fn(&mut Self) -> Parsed<Expr>,
    ) -> Parsed<Expr> {
        let first = operand(self)?;
        if !self.sees(word) {
            return Ok(first);
        }
        let mut all = vec![self.require_condition(first)?];
        while self.eat(word) {
            let next = operand(self)?;
            all.push(self.require_condition(next)?);
        }
        Ok(Expr::Apply(operator, all))
    }

    fn negation(&mut self) -> Parsed<Expr> {
        if self.eat("NOT") {
            let inner = self.nested(Self::negation)?;
            Ok(negated_if(true, self.require_condition(inner)?))
        } else if self.eat("EXISTS") {
            Ok(Expr::Subquery(Usage::Exists, Box::new(self.in_parentheses(Self::query)?), Vec::new()))
        } else {
            let left = self.sum()?;
            if left.is_condition() { Ok(left) } else { self.predicate(left) }
        }
    }

    fn predicate(&mut self, left: Expr) -> Parsed<Expr> {
        if let Some((_, holds)) = COMPARISONS.into_iter().find(|(sign, _)| self.eat(sign)) {
            return Ok(Expr::Apply(Operator::Compare(holds), vec![left, self.value()?]));
        }
        if self.eat("IS") {
            let is_negated = self.eat("NOT");
            self.expect("NULL")?;
            return Ok(negated_if(is_negated, Expr::Apply(Operator::IsNull, vec![left])));
        }
        let is_negated = self.eat("NOT");
        let condition = if self.eat("LIKE") {
            Expr::Apply(Operator::Like, vec![left, self.value()?])
        } else if self.eat("BETWEEN") {
            let low = self.value()?;
            self.expect("AND")?;
            Expr::Apply(Operator::Between, vec![left, low, self.value()?])
        } else if self.sees("IN ( SELECT") && self.eat("IN") {
            Expr::Subquery(Usage::In, Box::new(self.in_parentheses(Self::query)?), vec![left])
        } else if self.eat("IN") {
            let list = self.in_parentheses(|parser| parser.list(Self::value))?;
            Expr::Apply(Operator::In, std::iter::once(left).chain(list).collect())
        } else {
            return if is_negated { Err(self.expected("`IN`, `LIKE` or `BETWEEN`")) } else { Ok(left) };
        };
        Ok(negated_if(is_negated, condition))
    }

    fn sum(&mut self) -> Parsed<Expr> {
        self.arithmetic("+ -", |parser| parser.arithmetic("* / %", Self::factor))
    }

    fn arithmetic(&mut self, allowed: &str, operand: fn(&mut Self) -> Parsed<Expr>) -> Parsed<Expr> {
        let (mut all, mut signs) = (vec![operand(self)?], Vec::new());
        while let Some(sign) = self.next_if(|token| token.is_any(allowed)) {
            signs.extend(sign.text.chars());
            all.push(operand(self)?);
        }
        if signs.is_empty() {
            return Ok(all.remove(0));
        }
        let all = all.into_iter().map(|one| self.require_value(one)).collect::<Parsed<_>>()?;
        Ok(Expr::Apply(Operator::Arithmetic(signs), all))
    }

    fn factor(&mut self) -> Parsed<Expr> {
        let found = self.primary()?;
        // All simulated databases have one collation.
        self.eat("COLLATE DATABASE_DEFAULT");
        match ["OVER", "COLLATE", "WITHIN GROUP", "ESCAPE"].iter().find(|clause| self.sees(clause)) {
            Some(clause) => Err(self.unsupported(clause)),
            None => Ok(found),
        }
    }

    fn primary(&mut self) -> Parsed<Expr> {
        let Some(token) = self.peek() else { return Err(self.expected("a value")) };
        let is_call = self.rest.get(1).is_some_and(|next| next.is("("));
        match token.kind {
            Kind::Text => Ok(Expr::Literal(Value::Text(self.text()?))),
            Kind::Number => match self.number("a number", 0, i64::MAX)? {
                _ if self.sees(".") => Err(self.unsupported("decimal numbers")),
                number => Ok(Expr::Literal(Value::Number(number))),
            },
            // Binary values are only compared, so their text stands for them.
            Kind::Word if self.next_if(|it| is_binary_literal(&it.text)).is_some() => {
                Ok(Expr::Literal(Value::Text(format!("0x{}", token.text[2..].to_uppercase()))))
            }
            _ if self
                .next_if(|it| it.kind == Kind::Variable || it.is_any("CURRENT_TIMESTAMP SYSTEM_USER"))
                .is_some() =>
            {
                Ok(Expr::Apply(Operator::Server(token.text.to_uppercase()), Vec::new()))
            }
            _ if self.eat("NULL") => Ok(Expr::Literal(Value::Null)),
            _ if self.eat("-") => {
                let operands = vec![Expr::Literal(Value::Number(0)), self.nested(Self::factor)?];
                Ok(Expr::Apply(Operator::Arithmetic(vec!['-']), operands))
            }
            _ if self.eat("CASE") => self.nested(Self::case),
            _ if self.sees("( SELECT") => {
                Ok(Expr::Subquery(Usage::Scalar, Box::new(self.in_parentheses(Self::query)?), Vec::new()))
            }
            _ if self.sees("(") => self.in_parentheses(Self::any),
            Kind::Word if is_call && (self.sees_identifier() || token.is_any("LEFT RIGHT")) => {
                self.next();
                self.in_parentheses(|parser| parser.call(&token.text.to_uppercase()))
            }
            _ if self.sees_identifier() => self.column(),
            _ => Err(self.expected("a value")),
        }
    }

    fn column(&mut self) -> Parsed<Expr> {
        let mut parts = self.dotted_name()?;
        if self.sees("(") {
            let name = parts.join(".").to_uppercase();
            return self.in_parentheses(|parser| parser.call(name.strip_prefix("MASTER.").unwrap_or(&name)));
        }
        Ok(Expr::Column { name: parts.pop().unwrap_or_default(), table: parts.pop().unwrap_or_default() })
    }

    fn case(&mut self) -> Parsed<Expr> {
        let has_subject = !self.sees("WHEN");
        let mut operands = if has_subject { vec![self.value()?] } else { Vec::new() };
        self.expect("WHEN")?;
        loop {
            operands.push(if has_subject { self.value()? } else { self.condition()? });
            self.expect("THEN")?;
            operands.push(self.value()?);
            if !self.eat("WHEN") {
                break;
            }
        }
        operands.push(if self.eat("ELSE") { self.value()? } else { Expr::Literal(Value::Null) });
        self.expect("END")?;
        Ok(Expr::Apply(if has_subject { Operator::Switch } else { Operator::Case }, operands))
    }

    /// Reads the arguments of a function.
    fn call(&mut self, name: &str) -> Parsed<Expr> {
        if let Some((_, kind)) = AGGREGATES.into_iter().find(|(known, _)| *known == name) {
            let is_distinct = self.eat("DISTINCT");
            let is_of_rows = kind == Aggregate::Count && self.eat("*");
            let operand = if is_of_rows { Expr::Literal(Value::Number(1)) } else { self.value()? };
            return Ok(Expr::Apply(Operator::Aggregate { kind, is_distinct }, vec![operand]));
        }
        let mut operands = match name {
            "CAST" => {
                let operand = self.value()?;
                self.expect("AS")?;
                return Ok(Expr::Apply(Operator::Cast(self.data_type()?), vec![operand]));
            }
            "CONVERT" => {
                let to = self.data_type()?;
                self.expect(",")?;
                return Ok(Expr::Apply(Operator::Cast(to), self.list(Self::value)?));
            }
            "IIF" => vec![self.condition()?],
            "DATEDIFF" | "DATEADD" => vec![self.time_unit()?],
            _ if self.sees(")") => Vec::new(),
            _ => vec![self.value()?],
        };
        while self.eat(",") {
            operands.push(self.value()?);
        }
        let (operator, counts) = match Function::named(name) {
            Some((function, counts)) => (Operator::Function(function), counts),
            None if name == "IIF" => (Operator::Case, 3..=3),
            None => (Operator::Server(name.to_owned()), 0..=8),
        };
        match counts.contains(&operands.len()) {
            true => Ok(Expr::Apply(operator, operands)),
            false => Err(self.error(format!("{name:.60} has the wrong number of arguments"))),
        }
    }

    fn time_unit(&mut self) -> Parsed<Expr> {
        match TIME_UNITS.iter().find(|(names, _)| self.next_if(|token| token.is_any(names)).is_some()) {
            Some((_, millis)) => Ok(Expr::Literal(Value::Number(*millis))),
            None => Err(self.unsupported("units of time other than millisecond to day")),
        }
    }

    pub(super) fn data_type(&mut self) -> Parsed<Type> {
        let name = self.identifier()?.to_uppercase();
        let unknown = self.unsupported(&format!("the type {name}"));
        let mut length = || match self.sees("(") {
            true if self.eat("( MAX )") => Ok(usize::MAX),
            true => {
                Ok(self.in_parentheses(|it| it.number("a length", 1, 8000))?.try_into().unwrap_or_default())
            }
            false => Ok(30),
        };
        Ok(match name.as_str() {
            "BIT" => Type::Bit,
            "TINYINT" | "SMALLINT" | "INT" | "BIGINT" => Type::Number,
            "SYSNAME" => Type::Text { length: 128, is_padded: false },
            "VARCHAR" | "NVARCHAR" => Type::Text { length: length()?, is_padded: false },
            "CHAR" | "NCHAR" => Type::Text { length: length()?.min(8000), is_padded: true },
            _ => return Err(unknown),
        })
    }
}

fn is_binary_literal(word: &str) -> bool {
    let digits = word.strip_prefix("0x").or_else(|| word.strip_prefix("0X"));
    digits.is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()))
}
