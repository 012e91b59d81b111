//! A small server for queries, and what must hold for any text that is read as T-SQL.

use callboard_validator::tsql::{self, Catalog, Origin, ServerError, Statement, Table, Value};

/// A server with the views `sys.groups` and `sys.replicas`, and the variable `@@SERVERNAME`.
#[derive(Debug)]
pub struct TwoViews;

impl Catalog for TwoViews {
    fn view(&self, name: &str) -> Result<Table, ServerError> {
        let id = |text: &str| Value::Id(text.to_owned());
        let replica = |group, name: &str, is_local: bool, lag: Option<i64>| {
            let seen = lag.map(|lag| Value::Time(951_868_800_000 - 1000 * lag));
            vec![id(group), name.into(), is_local.into(), lag.into(), seen.into()]
        };
        let (columns, rows) = match name {
            "sys.groups" => (
                "group_id name",
                [("a", "Sales"), ("b", "HR"), ("c", "Empty")]
                    .map(|(key, name)| vec![id(key), name.into()])
                    .into(),
            ),
            "sys.replicas" => (
                "group_id name is_local lag seen",
                vec![
                    replica("a", "N1", true, Some(0)),
                    replica("a", "N2", false, Some(7)),
                    replica("a", "n3", false, None),
                    replica("b", "n1", true, Some(2)),
                ],
            ),
            _ => return Err(ServerError::new(208, name)),
        };
        Ok(Table { columns: columns.split(' ').map(str::to_owned).collect(), rows })
    }

    fn call(&self, name: &str, _: &[Value]) -> Result<Value, ServerError> {
        (name == "@@SERVERNAME").then(|| "N1".into()).ok_or_else(|| ServerError::not_simulated(name))
    }
}

/// Reads a text in every way. Each line that is named exists, and each result is a rectangle.
pub fn hold(text: &str) {
    let lines = 1..=text.matches(['\n', '\r']).count() + 1;
    for origin in [Origin::Batch, Origin::Sqlcmd, Origin::File] {
        let items = tsql::read_from(text, origin).unwrap_or_else(|error| {
            assert!(lines.contains(&error.line), "{error}");
            Vec::new()
        });
        assert!(items.is_sorted_by_key(|item| (item.batch, item.line)));
        for item in items {
            assert!(lines.contains(&item.line));
            match item.statement {
                Err(error) => assert!((item.line..=*lines.end()).contains(&error.line), "{error}"),
                Ok(Statement::Select(query)) if origin == Origin::Sqlcmd => {
                    let table = query.run(&TwoViews).unwrap_or_default();
                    assert!(table.rows.iter().all(|row| row.len() == table.columns.len()));
                }
                Ok(_) => {}
            }
        }
    }
}
