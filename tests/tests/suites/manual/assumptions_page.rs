//! Generates `docs/assumptions.md` from the simulator's table of assumptions.

use callboard_sim::model::assumptions::{ASSUMPTIONS, AllowedValues, AssumptionInfo};
use callboard_tests::fresh::assert_fresh;

const INTRODUCTION: &str = r#"# Assumptions

An assumption is a value that Microsoft does not document, or documents inconsistently. If you have measured one on your
cluster, state it in the estate:

```toml
[assumptions]
disk-challenge-wait = "3s"
count-node-down = "true"
```

Write words in quotes, `"true"` and `"false"` too. A bare number for a time is milliseconds.

The last line of a result counts the assumptions that affected it, and `--show limits` names them.
[`sweep --assumptions`](sweep.md#test-the-assumptions) finds those that decide whether a promise is kept.
The built-in [start and stop times](timing.md#start-and-stop-times) are assumed too.

This page is generated from the table that the simulator uses.

| Assumption | Default | Other values | It decides |
| --- | --- | --- | --- |
"#;

fn row(info: &AssumptionInfo) -> String {
    let (default, others) = match info.domain {
        AllowedValues::Words([only]) => ((*only).to_owned(), "none".to_owned()),
        AllowedValues::Words(words) => (words[0].to_owned(), format!("`{}`", words[1..].join("`, `"))),
        AllowedValues::Time(default) => (default.to_string(), "any time".to_owned()),
    };
    format!("| `{}` | `{default}` | {others} | {} |\n", info.name, info.meaning)
}

#[test]
fn the_page_of_assumptions_is_fresh() {
    let rows: String = ASSUMPTIONS.iter().map(row).collect();
    assert_fresh("docs/assumptions.md", &format!("{INTRODUCTION}{rows}"));
}
