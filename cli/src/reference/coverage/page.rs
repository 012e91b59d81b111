//! Renders the coverage tables as Markdown.

use std::fmt::Write;

use super::{Evidence, EvidenceIndex, Statement, StatementKind, advice, statements, tensions};

const INTRODUCTION: &str = "\
# Coverage

How callboard covers each statement of Microsoft's procedure for clustering SSIS: with a rule, a scenario, a lesson or a
test. `callboard rules --coverage` prints this page. A1 to D1 are the steps of the procedure, and rows are those of its table
of advantages and disadvantages. The procedure says *group* for a role, and *virtual server* for a network name.

## Statements

| Statement | What it says | Kind | Covered by |
|---|---|---|---|
";

const TENSIONS_HEAD: &str = "
## Tensions

Where the procedure conflicts with itself or with Windows, and what callboard does.

| Tension | Conflict | What callboard does | Covered by |
|---|---|---|---|
";

const ADVICE_HEAD: &str = "
## Documented elsewhere, or known from practice

A rule checks the facts that an estate describes. `callboard explain` has the others.

| Rule | What it says | Covered by |
|---|---|---|
";

/// Returns the Markdown page that `rules --coverage` prints.
pub fn page() -> String {
    let index = EvidenceIndex::new();
    let mut page = INTRODUCTION.to_owned();
    for statement in statements() {
        for kind in statement.kinds {
            page += &row(&index, statement, *kind);
        }
    }
    page += TENSIONS_HEAD;
    for tension in tensions() {
        let by = links(&index.of(tension.id));
        let _ = writeln!(
            page,
            "| {} | {} | {} | {by} |",
            id_without_prefix(tension.id),
            tension.says,
            tension.decided
        );
    }
    page += ADVICE_HEAD;
    for advice in advice() {
        let _ = writeln!(
            page,
            "| {} | {} | {} |",
            id_without_prefix(advice.id),
            advice.says,
            links(&index.of(advice.id))
        );
    }
    page
}

fn row(index: &EvidenceIndex, statement: &Statement, kind: StatementKind) -> String {
    let by = links(&index.of_kind(statement, kind));
    format!("| {} | {} | {} | {by} |\n", id_without_prefix(statement.id), statement.says, kind.name())
}

/// Strips the prefix, such as `seed:`, from a source id.
fn id_without_prefix(id: &str) -> &str {
    id.split_once(':').map_or(id, |(_, id_without_prefix)| id_without_prefix)
}

fn links(index: &[Evidence]) -> String {
    index.iter().map(link).collect::<Vec<_>>().join(", ")
}

fn link(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Rule(code) => format!("`{code}`"),
        Evidence::Scenario(path) => {
            let name = path.trim_start_matches("scenarios/").trim_end_matches(".toml");
            format!("[{name}](../{path})")
        }
        Evidence::Lesson(path) => {
            let name = path.trim_start_matches("scenarios/lessons/").trim_end_matches(".toml");
            format!("[lesson {name}](../{path})")
        }
        Evidence::Test(name) => format!("[{name}](../tests/tests/suites/manual/seed.rs)"),
        Evidence::Message(id) => format!("`callboard explain {id}`"),
        Evidence::Awaited(command) => format!("waits for `callboard {command}`"),
    }
}
