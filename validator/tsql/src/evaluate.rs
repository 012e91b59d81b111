//! Runs a query whose names are bound.

use std::borrow::Cow;
use std::cell::Cell;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use super::errors;
use super::functions::{aggregate, arithmetic, matches_pattern};
use super::query::{Catalog, Expr, Operator, Query, Rows, Select, ServerError, Source, Usage};
use super::value::{SortValue, Value};

/// The most work of one query. A query for the health of 1,000 databases stays below it.
const MAX_STEPS: usize = 5_000_000;

type Evaluated<T> = Result<T, ServerError>;
type Row = Vec<Value>;

/// One row of each source so far. It is empty where a left join has found none.
type Joined<'a> = Vec<&'a [Value]>;

/// The row in which an expression is evaluated.
#[derive(Clone, Copy)]
struct Scope<'a> {
    row: &'a [&'a [Value]],
    /// The rows of its group, for aggregates.
    group: &'a [Joined<'a>],
    outer: Option<&'a Scope<'a>>,
}

impl<'a> Scope<'a> {
    fn new(row: &'a [&'a [Value]], outer: Option<&'a Scope<'a>>) -> Scope<'a> {
        Scope { row, group: &[], outer }
    }

    fn get(&self, level: usize, source: usize, column: usize) -> Value {
        let scope = std::iter::successors(Some(self), |scope| scope.outer).nth(level);
        scope.and_then(|scope| scope.row.get(source)?.get(column)).cloned().unwrap_or(Value::Null)
    }
}

struct Evaluator<'a> {
    catalog: &'a dyn Catalog,
    steps: Cell<usize>,
}

pub(super) fn run(query: &Query, catalog: &dyn Catalog) -> Evaluated<Vec<Row>> {
    Evaluator { catalog, steps: Cell::new(0) }.query(query, None)
}

fn remove_duplicates(rows: &mut Vec<Row>) {
    let mut seen = BTreeSet::new();
    rows.retain(|row| seen.insert(row.iter().map(Value::sort_value).collect::<Vec<_>>()));
}

/// Combines conditions as `AND` does if `decisive` is false, and as `OR` does if it is true.
fn combine(decisive: bool, conditions: impl Iterator<Item = Evaluated<Value>>) -> Evaluated<Value> {
    let mut result = Value::Bit(!decisive);
    for condition in conditions {
        match condition? {
            Value::Bit(holds) if holds == decisive => return Ok(Value::Bit(decisive)),
            Value::Null => result = Value::Null,
            _ => {}
        }
    }
    Ok(result)
}

fn compare(left: &Value, right: &Value, holds: fn(Ordering) -> bool) -> Evaluated<Value> {
    Ok(left.compare(right)?.map(holds).into())
}

/// Finds the parts `own column = earlier column` of a join's condition.
fn equal_columns<'a>(on: &'a Expr, own: usize, found: &mut Vec<(usize, &'a Expr)>) {
    match on {
        Expr::Apply(Operator::And, parts) => parts.iter().for_each(|part| equal_columns(part, own, found)),
        Expr::Apply(operator, sides) if *operator == Operator::EQUAL => {
            for (this, other) in [(&sides[0], &sides[1]), (&sides[1], &sides[0])] {
                if let (Expr::Slot { level: 0, source, column }, Expr::Slot { level: 0, source: earlier, .. }) =
                    (this, other)
                    && *source == own
                    && *earlier < own
                {
                    found.push((*column, other));
                }
            }
        }
        _ => {}
    }
}

impl Evaluator<'_> {
    fn spend(&self, steps: usize) -> Evaluated<()> {
        self.steps.set(self.steps.get().saturating_add(steps));
        match self.steps.get() > MAX_STEPS {
            true => Err(ServerError::not_simulated("a query that takes this much work")),
            false => Ok(()),
        }
    }

    fn query(&self, query: &Query, outer: Option<&Scope<'_>>) -> Evaluated<Vec<Row>> {
        let (mut rows, first, is_union) = (Vec::new(), &query.selects[0], query.selects.len() > 1);
        for select in &query.selects {
            let top = select.top.filter(|_| is_union).unwrap_or(usize::MAX);
            rows.extend(self.select(select, outer)?.into_iter().take(top));
            if select.merges {
                self.spend(rows.len() * select.outputs.len())?;
                remove_duplicates(&mut rows);
            }
        }
        for key in query.order.iter().rev() {
            let Expr::Literal(Value::Number(position)) = key.value else { continue };
            let at = usize::try_from(position - 1).unwrap_or_default();
            self.spend(rows.len())?;
            match key.is_descending {
                true => rows.sort_by_cached_key(|row| std::cmp::Reverse(row[at].sort_value())),
                false => rows.sort_by_cached_key(|row| row[at].sort_value()),
            }
        }
        rows.truncate(first.top.filter(|_| !is_union).unwrap_or(usize::MAX));
        rows.iter_mut().for_each(|row| row.truncate(first.outputs.len() - first.hidden));
        Ok(rows)
    }

    fn select(&self, select: &Select, outer: Option<&Scope<'_>>) -> Evaluated<Vec<Row>> {
        let mut tables: Vec<Cow<'_, [Row]>> = Vec::new();
        for source in &select.sources {
            let table = match &source.rows {
                Rows::Table(table) => Cow::Borrowed(&table.rows[..]),
                Rows::Query(query) => Cow::Owned(self.query(query, outer)?),
                Rows::Applied(query) => {
                    let [only] = &tables[0][..] else {
                        return Err(ServerError::not_simulated("CROSS APPLY to other than one row"));
                    };
                    Cow::Owned(
                        self.query(query, Some(&Scope { row: &[only.as_slice()], group: &[], outer }))?,
                    )
                }
                Rows::View(_) => unreachable!("binding replaces each view by its rows"),
            };
            tables.push(table);
        }
        let mut joined = vec![Vec::new()];
        for (source, table) in select.sources.iter().zip(&tables) {
            joined = self.join(joined, source, table, outer)?;
        }
        let mut rows = Vec::new();
        for group in self.groups(select, joined, outer)? {
            let scope = Scope { row: group.first().map_or(&[], Vec::as_slice), group: &group, outer };
            if self.holds(select.having.as_ref(), &scope)? {
                let values = select.outputs.iter().map(|output| self.value(&output.value, &scope));
                rows.push(values.collect::<Evaluated<_>>()?);
            }
        }
        if select.is_distinct {
            remove_duplicates(&mut rows);
        }
        Ok(rows)
    }

    fn join<'a>(
        &self,
        earlier: Vec<Joined<'a>>,
        source: &Source,
        table: &'a [Row],
        outer: Option<&Scope<'_>>,
    ) -> Evaluated<Vec<Joined<'a>>> {
        // The views are joined by their ids. An index on those keeps the work linear.
        let mut keys = Vec::new();
        source.on.iter().for_each(|on| equal_columns(on, earlier.first().map_or(0, Vec::len), &mut keys));
        keys.retain(|(column, _)| table.iter().all(|row| matches!(row[*column], Value::Id(_) | Value::Null)));
        self.spend(table.len() * (1 + keys.len()))?;
        let mut index: BTreeMap<Vec<SortValue>, Vec<&Row>> = BTreeMap::new();
        for row in table {
            index
                .entry(keys.iter().map(|(column, _)| row[*column].sort_value()).collect())
                .or_default()
                .push(row);
        }
        let mut joined = Vec::new();
        for mut row in earlier {
            let (key, before) =
                (self.key(keys.iter().map(|key| key.1), &Scope::new(&row, outer))?, joined.len());
            for candidate in index.get(&key).into_iter().flatten() {
                self.spend(4 + row.len())?;
                row.push(candidate);
                if self.holds(source.on.as_ref(), &Scope::new(&row, outer))? {
                    joined.push(row.clone());
                }
                row.pop();
            }
            if source.is_left_join && joined.len() == before {
                row.push(&[]);
                joined.push(row);
            }
        }
        Ok(joined)
    }

    /// Applies `WHERE` and `GROUP BY`. Without grouping, each row is a group.
    fn groups<'a>(
        &self,
        select: &Select,
        rows: Vec<Joined<'a>>,
        outer: Option<&Scope<'_>>,
    ) -> Evaluated<Vec<Vec<Joined<'a>>>> {
        let mut groups: BTreeMap<Vec<SortValue>, Vec<Joined<'a>>> = BTreeMap::new();
        if select.group_by.is_empty() {
            groups.insert(Vec::new(), Vec::new());
        }
        for row in rows {
            let scope = Scope::new(&row, outer);
            if self.holds(select.filter.as_ref(), &scope)? {
                groups.entry(self.key(select.group_by.iter(), &scope)?).or_default().push(row);
            }
        }
        Ok(match select.is_grouped() {
            true => groups.into_values().collect(),
            false => groups.into_values().flatten().map(|row| vec![row]).collect(),
        })
    }

    fn key<'e>(&self, parts: impl Iterator<Item = &'e Expr>, scope: &Scope<'_>) -> Evaluated<Vec<SortValue>> {
        parts.map(|part| Ok(self.value(part, scope)?.sort_value())).collect()
    }

    fn holds(&self, condition: Option<&Expr>, scope: &Scope<'_>) -> Evaluated<bool> {
        condition.map_or(Ok(true), |condition| Ok(self.value(condition, scope)? == Value::Bit(true)))
    }

    fn value(&self, expression: &Expr, scope: &Scope<'_>) -> Evaluated<Value> {
        let value = match expression {
            Expr::Literal(value) => value.clone(),
            Expr::Slot { level, source, column } => scope.get(*level, *source, *column),
            Expr::Apply(operator, operands) => self.apply(operator, operands, scope)?,
            Expr::Subquery(usage, query, operands) => {
                self.subquery(*usage, self.query(query, Some(scope))?, operands, scope)?
            }
            Expr::Column { .. } | Expr::Wildcard(_) => unreachable!("binding replaces each name by a slot"),
        };
        self.spend(1 + value.as_text().map_or(0, str::len) / 32).map(|()| value)
    }

    fn subquery(
        &self,
        usage: Usage,
        rows: Vec<Row>,
        operands: &[Expr],
        scope: &Scope<'_>,
    ) -> Evaluated<Value> {
        match usage {
            Usage::Exists => Ok(Value::Bit(!rows.is_empty())),
            Usage::Scalar if rows.len() > 1 => Err(ServerError::new(
                errors::SUBQUERY_HAS_SEVERAL_ROWS,
                "a subquery gave more than one value",
            )),
            Usage::Scalar => Ok(rows.into_iter().flatten().next().unwrap_or(Value::Null)),
            Usage::In => {
                let subject = self.value(&operands[0], scope)?;
                combine(true, rows.iter().map(|row| compare(&subject, &row[0], Ordering::is_eq)))
            }
        }
    }

    /// Evaluates only the operands that are needed, so that `CASE` can guard a division.
    fn apply(&self, operator: &Operator, operands: &[Expr], scope: &Scope<'_>) -> Evaluated<Value> {
        let values = operands.iter().map(|operand| self.value(operand, scope));
        match operator {
            Operator::And => combine(false, values),
            Operator::Or => combine(true, values),
            Operator::Case => self.case(&Value::Bit(true), operands, scope),
            Operator::Switch => self.case(&self.value(&operands[0], scope)?, &operands[1..], scope),
            Operator::Aggregate { kind, is_distinct } => {
                let each =
                    scope.group.iter().map(|row| self.value(&operands[0], &Scope::new(row, scope.outer)));
                aggregate(*kind, *is_distinct, each.collect::<Evaluated<_>>()?)
            }
            _ => self.apply_to_values(operator, &values.collect::<Evaluated<Row>>()?),
        }
    }

    fn case(&self, subject: &Value, branches: &[Expr], scope: &Scope<'_>) -> Evaluated<Value> {
        for branch in branches.as_chunks::<2>().0 {
            if subject.compare(&self.value(&branch[0], scope)?)? == Some(Ordering::Equal) {
                return self.value(&branch[1], scope);
            }
        }
        self.value(&branches[branches.len() - 1], scope)
    }

    fn apply_to_values(&self, operator: &Operator, values: &[Value]) -> Evaluated<Value> {
        match (operator, values) {
            (Operator::Server(name), _) => self.catalog.call(name, values),
            (Operator::Function(function), _) => function.call(values),
            (Operator::Cast(to), [value, style @ ..]) => value.cast(*to, style.first()),
            (Operator::Arithmetic(signs), [first, rest @ ..]) => signs
                .iter()
                .zip(rest)
                .try_fold(first.clone(), |left, (sign, right)| arithmetic(&left, *sign, right)),
            (Operator::IsNull, [value]) => Ok(Value::Bit(*value == Value::Null)),
            (Operator::In, [subject, list @ ..]) => {
                combine(true, list.iter().map(|item| compare(subject, item, Ordering::is_eq)))
            }
            (Operator::Between, [subject, low, high]) => {
                let sides = [compare(subject, low, Ordering::is_ge), compare(subject, high, Ordering::is_le)];
                combine(false, sides.into_iter())
            }
            _ if values.contains(&Value::Null) => Ok(Value::Null),
            (Operator::Not, [value]) => Ok(Value::Bit(*value == Value::Bit(false))),
            (Operator::Compare(holds), [left, right]) => {
                Ok(left.compare(right)?.map(|order| holds[(order as isize + 1).unsigned_abs()]).into())
            }
            (Operator::Like, [text, pattern]) => {
                let (text, pattern) = (text.to_string(), pattern.to_string());
                self.spend(text.len() * pattern.len() / 32)?;
                Ok(Value::Bit(matches_pattern(&text, &pattern)))
            }
            _ => unreachable!("the parser gives each operator its operands"),
        }
    }
}
