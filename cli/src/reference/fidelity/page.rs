//! Renders the clustering rules and the assumptions as Markdown.

use std::fmt::Write;

use callboard_sim::model::assumptions::{AllowedValues, AssumptionInfo, KNOBS};

use super::{Claim, RuleCoverage, claims};

const INTRODUCTION: &str = "\
# Fidelity

How callboard covers each rule of Windows Server Failover Clustering (W-) and of SQL Server availability groups (AG-).
`callboard rules --fidelity` prints this page.

* **simulated**: the simulation follows the rule. The listed scenarios and tests show it.
* **checked**: `callboard validate` reports files that break the rule.
* **carried**: callboard knows the rule or accepts the setting, but it has no effect on a run.
* **out of scope**: callboard does not cover the rule.

The grade says how reliable the rule is: *documented* by Microsoft, *secondary* (from books and the community), *observed* on real systems, *derived*
from documented rules, or *assumed*. Years are releases of Windows Server, and other numbers in parentheses are event IDs.

## Rules

| Rule | Grade | What it says | Coverage | Shown by, or why not |
|---|---|---|---|---|
";

const ASSUMPTIONS_HEAD: &str = "
## Assumptions

Where Microsoft's documentation is missing or contradictory, callboard makes an assumption. You can change it in
`[assumptions]` of an estate. A run lists the assumptions that it used.

| Assumption | Default | Rule | What it decides |
|---|---|---|---|
";

/// Returns the Markdown page that `rules --fidelity` prints.
pub fn page() -> String {
    let rows = claims().map(row);
    let assumptions = KNOBS.iter().map(assumption_row);
    std::iter::once(INTRODUCTION.to_owned())
        .chain(rows)
        .chain([ASSUMPTIONS_HEAD.to_owned()])
        .chain(assumptions)
        .collect()
}

fn row(claim: &Claim) -> String {
    let why = match claim.fate {
        RuleCoverage::Carried(why) | RuleCoverage::OutOfScope(why) => why.to_owned(),
        RuleCoverage::Simulated(_) | RuleCoverage::Checked(_) => shown_by(claim),
    };
    let (id, grade) = (claim.id, claim.grade.name());
    format!("| {id} | {grade} | {} | {} | {why} |\n", claim.statement, claim.fate.name())
}

fn shown_by(claim: &Claim) -> String {
    let mut text = String::new();
    for link in claim.codes().map(code_link).chain(claim.evidence().map(evidence_link)) {
        let separator = if text.is_empty() { "" } else { ", " };
        let _ = write!(text, "{separator}{link}");
    }
    text
}

fn code_link(code: &str) -> String {
    format!("`{code}`")
}

fn evidence_link(evidence: &str) -> String {
    match evidence.split_once("::") {
        Some((file, test)) => format!("[{test}](../{file})"),
        None => format!("[{evidence}](../scenarios/{evidence}.toml)"),
    }
}

fn assumption_row(assumption: &AssumptionInfo) -> String {
    let default = match assumption.domain {
        AllowedValues::Words(words) => words[0].to_owned(),
        AllowedValues::Time(default) => default.to_string(),
    };
    let rule = super::claim_id(assumption.rule).unwrap_or(assumption.rule);
    format!("| `{}` | `{default}` | {rule} | {} |\n", assumption.name, assumption.meaning)
}
