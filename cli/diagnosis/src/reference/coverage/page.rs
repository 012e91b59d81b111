//! Renders the Markdown page that lists how callboard covers each statement of Microsoft's page on clustering
//! SSIS.

use super::{Evidence, EvidenceIndex, Statement, StatementKind, advice, page_conflicts, statements};
use crate::reference::citations::{self, Citation};
use crate::reference::evidence_links;

const TABLE_LEGEND: &str = "\
The page has four procedures, here A to D, so B7 is step 7 of the second. Rows are those of its table of advantages and
disadvantages. It says *group* for a role, and *virtual server* for a network name. For an id from JSON or `-v`, `#seed-059`
after the address of this page leads to the row. `callboard rules --coverage` prints this page.

Only statements about SSIS and clusters are counted. The title, the technology tag, the asset id and the pointers to
other pages are only listed.
";

/// The section headings of the coverage page, each with the id of the first statement below it.
const SECTION_HEADINGS: [(&str, &str); 8] = [
    ("seed:001", "Introduction"),
    ("seed:013", "The same role as SQL Server, or a separate one"),
    ("seed:029", "Configuration and clients"),
    ("seed:045", "Procedure A: install"),
    ("seed:048", "Procedure B: add the cluster resource"),
    ("seed:067", "Procedure C: configure the service and the package store"),
    ("seed:073", "Procedure D: bring the service online"),
    ("seed:075", "Exact names"),
];

/// Returns the Markdown page that `rules --coverage` prints.
pub fn page() -> String {
    let index = EvidenceIndex::new();
    let counted = statements().iter().filter(|statement| is_about_ssis_or_clusters(statement));
    let is_covered = |statement: &&Statement| {
        statement.kinds.iter().all(|kind| !index.of_kind(statement, *kind).is_empty())
    };
    let mut page = format!(
        "# Microsoft's SSIS procedure, step by step\n\n\
         callboard covers **{} of {} statements** of {}\nwith a rule, a scenario, a lesson or a test. In {} places the page \
         conflicts with itself or with Windows.\n\n{TABLE_LEGEND}\n\
         ## Conflicts\n\n| Conflict | What callboard does | Source | Covered by |\n|---|---|---|---|\n",
        counted.clone().filter(is_covered).count(),
        counted.count(),
        format_source_links("seed:001"),
        page_conflicts().len(),
    );
    for tension in page_conflicts() {
        page += &format_table_row(
            &index,
            tension.id,
            &[tension.says, tension.decided, &format_source_links(tension.id)],
        );
    }
    for statement in statements() {
        if let Some((_, heading)) = SECTION_HEADINGS.iter().find(|(first, _)| *first == statement.id) {
            page.extend(["\n## ", *heading, "\n\n| Statement | Covered by |\n|---|---|\n"]);
        }
        page += &format_table_row(&index, statement.id, &[statement.says]);
    }
    page += "\n## Documented elsewhere, or known from practice\n\n\
        A rule checks the facts that an estate describes. `callboard explain` has the others.\n\n\
        | Statement | Source | Covered by |\n|---|---|---|\n";
    for advice in advice() {
        page += &format_table_row(&index, advice.id, &[advice.says, &format_source_links(advice.id)]);
    }
    page
}

/// Returns whether a statement counts toward the coverage figure. The page's title, tags, asset id and
/// pointers to other pages do not, but keep their rows because their ids can be cited.
fn is_about_ssis_or_clusters(statement: &Statement) -> bool {
    !statement.kinds.contains(&StatementKind::Meta)
}

fn format_source_links(id: &str) -> String {
    citations::pages_for_sources([id]).iter().map(Citation::to_markdown).collect::<Vec<_>>().join(", ")
}

/// Formats a Markdown table row that has a source id as its anchor, and links to the evidence in its last
/// cell.
fn format_table_row(index: &EvidenceIndex, id: &str, cells: &[&str]) -> String {
    let (mut links, mut files) = (Vec::new(), Vec::new());
    for evidence in index.of(id) {
        match evidence {
            Evidence::Rule(code) => links.push(format!("`{code}`")),
            Evidence::Message(id) => links.push(format!("`callboard explain {id}`")),
            Evidence::Awaited(command) => links.push(format!("waits for `callboard {command}`")),
            Evidence::Scenario(path) | Evidence::Lesson(path) => files.push(path),
            Evidence::Test(_) => files.push("tests/suites/manual/seed.rs".to_owned()),
        }
    }
    links.extend(evidence_links::format_links_by_file_kind(files.into_iter()));
    format!("| <a id=\"{}\"></a>{} | {} |\n", id.replace(':', "-"), cells.join(" | "), links.join(", "))
}
