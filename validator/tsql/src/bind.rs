//! Resolves the names in a query before it runs, as SQL Server does when it compiles one.

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_check::words::names::same_name;

use super::errors;
use super::query::{Catalog, Expr, Operator, Output, Query, Rows, Select, ServerError, Table, Usage};
use super::value::Value;

/// The most columns that the wildcards of one statement may stand for.
const MAX_EXPANDED_COLUMNS: usize = 4096;

type Bound<T> = Result<T, ServerError>;

/// The alias and the columns of each source of a `SELECT`.
type Sources = Vec<(String, Vec<String>)>;

struct Binder<'a> {
    catalog: &'a dyn Catalog,
    views: BTreeMap<String, Arc<Table>>,
    /// The sources of each enclosing `SELECT`, the innermost last.
    scopes: Vec<Sources>,
    expanded_columns: usize,
}

/// Replaces views by their rows and columns by their positions, and returns the names of the result's columns.
pub(super) fn bind(query: &mut Query, catalog: &dyn Catalog) -> Bound<Vec<String>> {
    Binder { catalog, views: BTreeMap::new(), scopes: Vec::new(), expanded_columns: 0 }.query(query)
}

fn visible_names(select: &Select) -> Vec<String> {
    select.outputs[..select.outputs.len() - select.hidden].iter().map(|output| output.name.clone()).collect()
}

/// Whether an expression has one value for each group.
fn is_constant_in_group(value: &Expr, group_by: &[Expr]) -> bool {
    match value {
        _ if group_by.contains(value) => true,
        Expr::Slot { level, .. } => *level > 0,
        Expr::Apply(Operator::Aggregate { .. }, _) => true,
        _ => value.operands().iter().all(|operand| is_constant_in_group(operand, group_by)),
    }
}

fn check_grouping(select: &Select) -> Bound<()> {
    let mut per_row =
        select.sources.iter().flat_map(|source| &source.on).chain(&select.filter).chain(&select.group_by);
    let mut per_group = select.outputs.iter().map(|output| &output.value).chain(&select.having);
    if per_row.any(Expr::has_aggregate) {
        Err(ServerError::new(
            errors::MISPLACED_AGGREGATE,
            "an aggregate cannot stand in WHERE, ON or GROUP BY",
        ))
    } else if select.is_grouped() && !per_group.all(|value| is_constant_in_group(value, &select.group_by)) {
        Err(ServerError::new(
            errors::COLUMN_NOT_GROUPED,
            "a column is neither in an aggregate nor in GROUP BY",
        ))
    } else {
        Ok(())
    }
}

impl Binder<'_> {
    fn query(&mut self, query: &mut Query) -> Bound<Vec<String>> {
        let is_union = query.selects.len() > 1;
        for (at, select) in query.selects.iter_mut().enumerate() {
            self.scopes.push(Vec::new());
            self.select(select)?;
            for key in query.order.iter_mut().filter(|_| at == 0) {
                let position = self.sort_position(select, &mut key.value, is_union)?;
                key.value = Expr::Literal(Value::from(position + 1));
            }
            self.scopes.pop();
            check_grouping(select)?;
        }
        let first = &query.selects[0];
        match query.selects.iter().all(|select| select.outputs.len() == first.outputs.len()) {
            true => Ok(visible_names(first)),
            false => Err(ServerError::new(
                errors::UNION_COLUMNS_DIFFER,
                "the queries of a UNION need the same number of columns",
            )),
        }
    }

    fn select(&mut self, select: &mut Select) -> Bound<()> {
        for source in &mut select.sources {
            let columns = self.rows(&mut source.rows)?;
            let scope = self.scopes.last_mut().expect("each SELECT has a scope");
            if scope.iter().any(|(alias, _)| same_name(alias, &source.alias)) {
                return Err(ServerError::new(
                    errors::DUPLICATE_ALIAS,
                    format!("two tables are named {}", source.alias),
                ));
            }
            scope.push((source.alias.clone(), columns));
            source.on.iter_mut().try_for_each(|on| self.expression(on))?;
        }
        for mut output in std::mem::take(&mut select.outputs) {
            if let Expr::Wildcard(table) = &output.value {
                select.outputs.extend(self.expand(table)?);
            } else {
                self.expression(&mut output.value)?;
                select.outputs.push(output);
            }
        }
        let clauses = select.filter.iter_mut().chain(&mut select.group_by).chain(&mut select.having);
        clauses.into_iter().try_for_each(|clause| self.expression(clause))
    }

    fn rows(&mut self, rows: &mut Rows) -> Bound<Vec<String>> {
        let table = match rows {
            Rows::Table(table) => Arc::clone(table),
            Rows::View(name) => match self.views.get(name) {
                Some(known) => Arc::clone(known),
                None => {
                    let table = Arc::new(self.catalog.view(name)?);
                    self.views.insert(name.clone(), Arc::clone(&table));
                    table
                }
            },
            Rows::Applied(query) => return self.query(query),
            Rows::Query(query) => {
                // A derived table does not see the tables beside it.
                let beside = self.scopes.pop();
                let columns = self.query(query);
                self.scopes.extend(beside);
                return columns;
            }
        };
        let columns = table.columns.clone();
        *rows = Rows::Table(table);
        Ok(columns)
    }

    fn expand(&mut self, table: &str) -> Bound<Vec<Output>> {
        let sources = self.scopes.last().into_iter().flatten().enumerate();
        let outputs: Vec<Output> = sources
            .filter(|(_, (alias, _))| table.is_empty() || same_name(alias, table))
            .flat_map(|(source, (_, columns))| {
                columns.iter().enumerate().map(move |(column, name)| Output {
                    name: name.clone(),
                    value: Expr::Slot { level: 0, source, column },
                })
            })
            .collect();
        self.expanded_columns += outputs.len();
        if outputs.is_empty() {
            Err(ServerError::new(errors::UNKNOWN_PREFIX, format!("the query has no table for {table}.*")))
        } else if self.expanded_columns > MAX_EXPANDED_COLUMNS {
            Err(ServerError::not_simulated(&format!("more than {MAX_EXPANDED_COLUMNS} columns")))
        } else {
            Ok(outputs)
        }
    }

    /// Returns the output by which a key sorts. One that is not selected is added as a hidden output.
    fn sort_position(&mut self, select: &mut Select, key: &mut Expr, is_union: bool) -> Bound<usize> {
        if let Expr::Literal(Value::Number(number)) = key {
            let position =
                usize::try_from(*number - 1).ok().filter(|at| at + select.hidden < select.outputs.len());
            return position.ok_or_else(|| {
                ServerError::new(
                    errors::ORDER_POSITION_OUT_OF_RANGE,
                    format!("the result has no column {number}"),
                )
            });
        }
        if let Expr::Column { table, name } = key
            && table.is_empty()
            && let Some(position) = select.outputs.iter().position(|output| same_name(&output.name, name))
        {
            return Ok(position);
        }
        self.expression(key)?;
        if let Some(position) = select.outputs.iter().position(|output| output.value == *key) {
            return Ok(position);
        }
        if is_union || select.is_distinct {
            return Err(ServerError::new(
                errors::ORDER_NOT_SELECTED,
                "with UNION or DISTINCT, ORDER BY takes only selected columns",
            ));
        }
        select.outputs.push(Output { name: String::new(), value: key.clone() });
        select.hidden += 1;
        Ok(select.outputs.len() - 1)
    }

    fn expression(&mut self, value: &mut Expr) -> Bound<()> {
        match value {
            Expr::Column { table, name } => *value = self.column(table, name)?,
            Expr::Apply(operator, operands) => {
                operands.iter_mut().try_for_each(|operand| self.expression(operand))?;
                if let Operator::Server(name) = operator {
                    self.catalog.call(name, &vec![Value::Null; operands.len()])?;
                }
            }
            Expr::Subquery(usage, query, operands) => {
                operands.iter_mut().try_for_each(|operand| self.expression(operand))?;
                if self.query(query)?.len() > 1 && *usage != Usage::Exists {
                    return Err(ServerError::new(
                        errors::SUBQUERY_HAS_SEVERAL_COLUMNS,
                        "without EXISTS, a subquery selects one column",
                    ));
                }
            }
            Expr::Literal(_) | Expr::Wildcard(_) | Expr::Slot { .. } => {}
        }
        Ok(())
    }

    fn column(&self, table: &str, name: &str) -> Bound<Expr> {
        let mut has_table = table.is_empty();
        for (level, sources) in self.scopes.iter().rev().enumerate() {
            let mut found = Vec::new();
            for (source, (alias, columns)) in sources.iter().enumerate() {
                if table.is_empty() || same_name(alias, table) {
                    has_table = true;
                    let column = columns.iter().position(|known| same_name(known, name));
                    found.extend(column.map(|column| Expr::Slot { level, source, column }));
                }
            }
            match found.pop() {
                Some(slot) if found.is_empty() => return Ok(slot),
                Some(_) => {
                    return Err(ServerError::new(
                        errors::AMBIGUOUS_COLUMN,
                        format!("several tables have a column {name}"),
                    ));
                }
                None if has_table && !table.is_empty() => break,
                None => {}
            }
        }
        Err(match has_table {
            true => ServerError::new(
                errors::INVALID_COLUMN,
                format!("the simulated views of this query have no column {name}"),
            ),
            false => ServerError::new(errors::UNBOUND_IDENTIFIER, format!("the query has no table {table}")),
        })
    }
}
