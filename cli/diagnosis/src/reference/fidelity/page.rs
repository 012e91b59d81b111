//! Renders the clustering rules as Markdown: the totals, the gaps, then a table for each topic.

use std::collections::BTreeMap;

use super::{ClusteringRule, RULES_BY_TOPIC, RuleCoverage, clustering_rules};
use crate::reference::citations::{self, Citation};
use crate::reference::evidence_links;

const TABLE_LEGEND: &str = "\
A grade says how reliable a rule is: *documented* by Microsoft, *observed* on real systems, *derived* from documented rules,
*secondary* (from books and the community), or *assumed*. You can change most [assumptions](../reference/assumptions.md). Years are
releases of Windows Server, and other numbers in parentheses are event IDs.

Each row names its main source. For an id from JSON or `-v`, `callboard explain wsfc:W-NODE-06` lists all sources, and
`#W-NODE-06` after the address of this page leads to the row. `callboard rules --fidelity` prints this page.
";

/// Returns the Markdown page that `rules --fidelity` prints.
pub fn page() -> String {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for claim in clustering_rules() {
        *counts.entry(claim.fate.name()).or_default() += 1;
    }
    let [simulated, checked, carried, left_out] = [
        RuleCoverage::Simulated(&[]),
        RuleCoverage::Checked(&[]),
        RuleCoverage::Carried(""),
        RuleCoverage::OutOfScope(""),
    ]
    .map(|coverage| counts.get(coverage.name()).copied().unwrap_or_default());
    let mut page = format!(
        "# What callboard simulates of Windows clustering\n\n\
         **{simulated} of {} rules** of Windows clustering and SQL Server availability groups are simulated. {checked} are \
         checked in your files,\n{carried} are known and have no effect on a run, and {left_out} are left out.\n\n\
         {TABLE_LEGEND}\n\
         ## Without effect, or left out\n\n| Rule | Source | Why |\n|---|---|---|\n",
        clustering_rules().count()
    );
    page.extend(clustering_rules().filter(|claim| !claim.fate.needs_evidence()).map(format_table_row));
    for (topic, claims) in RULES_BY_TOPIC {
        page.extend(["\n## ", topic, "\n\n| Rule | Source | Shown by |\n|---|---|---|\n"]);
        page.extend(claims.iter().filter(|claim| claim.fate.needs_evidence()).map(format_table_row));
    }
    page
}

fn format_table_row(claim: &ClusteringRule) -> String {
    let coverage = match claim.fate {
        RuleCoverage::Simulated(_) => format_evidence_links(claim),
        RuleCoverage::Checked(_) => format!("checked, not simulated: {}", format_evidence_links(claim)),
        RuleCoverage::Carried(reason) => format!("no effect: {reason}"),
        RuleCoverage::OutOfScope(reason) => format!("left out: {reason}"),
    };
    let pages = citations::pages_for_source_id(&claim.source_id()).unwrap_or_default();
    let source = pages.first().map(Citation::to_markdown).map_or_default(|page| format!(": {page}"));
    format!(
        "| <a id=\"{}\"></a>{} | {}{source} | {coverage} |\n",
        claim.id,
        claim.statement,
        claim.grade.name()
    )
}

fn format_evidence_links(claim: &ClusteringRule) -> String {
    let files = claim.evidence().map(|evidence| match evidence.split_once("::") {
        Some((file, _)) => file.to_owned(),
        None => format!("scenarios/{evidence}.toml"),
    });
    let codes = claim.codes().map(|code| format!("`{code}`"));
    codes.chain(evidence_links::format_links_by_file_kind(files)).collect::<Vec<_>>().join(", ")
}
