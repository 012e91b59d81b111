//! Generates `docs/reference/assumptions.md` from the simulator's table of assumptions.

use callboard_sim::model::assumptions::{ASSUMPTIONS, AllowedValues, AssumptionInfo};
use callboard_tests::fresh::assert_fresh;

const INTRODUCTION: &str = "# Assumptions

Microsoft does not document these values, or documents them inconsistently. You can [override each one](../timing.md#assumptions).
A bare number for a time means milliseconds.

This page is generated from the table that the simulator uses.

| Assumption | Default | Other values | It decides |
| --- | --- | --- | --- |
";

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
    assert_fresh("docs/reference/assumptions.md", &format!("{INTRODUCTION}{rows}"));
}
