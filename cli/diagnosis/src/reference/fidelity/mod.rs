//! Lists the rules of failover clustering and availability groups, and how callboard implements and tests
//! each.

mod availability_groups;
mod groups;
mod membership;
mod page;
mod quorum;
mod resources;
mod types;

use callboard_validator::finding::Grade;
use callboard_validator::rules::RULES;

pub use page::page;

/// A rule of Windows clustering or availability groups, and how callboard covers it.
#[derive(Debug)]
pub struct ClusteringRule {
    /// The id of the clustering rule without its source prefix, such as `W-FO-02`.
    pub id: &'static str,
    /// The strength of the evidence for the rule.
    pub grade: Grade,
    /// A one-sentence paraphrase of the clustering rule.
    pub(crate) statement: &'static str,
    /// Whether callboard simulates, checks or ignores the clustering rule.
    pub fate: RuleCoverage,
}

/// The way in which callboard covers a clustering rule.
///
/// Evidence names a scenario by its path without `.toml` (`failures-and-recovery/group-with-one-host`), or a
/// test with its file (`tests/suites/engine/laws.rs::the_order_of_declaration_decides_nothing`).
#[derive(Debug, Clone, Copy)]
pub enum RuleCoverage {
    /// The simulator implements the clustering rule. Holds the scenarios and tests that show it.
    Simulated(&'static [&'static str]),
    /// The validator checks the clustering rule. Holds the scenarios and tests that show it.
    Checked(&'static [&'static str]),
    /// The clustering rule is known but has no effect on a simulation. Holds the reason.
    Carried(&'static str),
    /// The clustering rule is not modeled. Holds the reason.
    OutOfScope(&'static str),
}

macro_rules! rows {
    ($($id:literal $grade:ident $coverage:ident $because:tt $statement:literal;)*) => {
        pub(super) const CLUSTERING_RULES: &[$crate::reference::fidelity::ClusteringRule] =
        &[$($crate::reference::fidelity::ClusteringRule {
            id: $id,
            grade: callboard_validator::finding::Grade::$grade,
            statement: $statement,
            fate: $crate::reference::fidelity::RuleCoverage::$coverage(&$because),
        }),*];
    };
}
use rows;

/// Maps rule ids to the scenarios that demonstrate them, with one `ID NAME` pair per line.
const SCENARIOS_BY_RULE_ID: &str = include_str!("conformance.txt");

/// The clustering rules, grouped under the headings of `docs/contributing/fidelity.md`.
const RULES_BY_TOPIC: [(&str, &[ClusteringRule]); 6] = [
    ("Nodes, heartbeats and membership", membership::CLUSTERING_RULES),
    ("Quorum", quorum::CLUSTERING_RULES),
    ("Resources, health checks and restarts", resources::CLUSTERING_RULES),
    ("Roles, failover and placement", groups::CLUSTERING_RULES),
    ("Dependencies, checkpoints and resource types", types::CLUSTERING_RULES),
    ("Availability groups", availability_groups::CLUSTERING_RULES),
];

/// Returns every clustering rule, grouped by topic.
pub fn clustering_rules() -> impl Iterator<Item = &'static ClusteringRule> {
    RULES_BY_TOPIC.into_iter().flat_map(|(_, claims)| claims)
}

impl RuleCoverage {
    /// Returns the name of this kind of coverage, such as `simulated` or `out of scope`.
    pub fn name(self) -> &'static str {
        match self {
            RuleCoverage::Simulated(_) => "simulated",
            RuleCoverage::Checked(_) => "checked",
            RuleCoverage::Carried(_) => "carried",
            RuleCoverage::OutOfScope(_) => "out of scope",
        }
    }

    /// Returns true if a scenario, test or validation rule must demonstrate the rule.
    pub fn needs_evidence(self) -> bool {
        matches!(self, RuleCoverage::Simulated(_) | RuleCoverage::Checked(_))
    }

    fn listed_scenarios_and_tests(self) -> &'static [&'static str] {
        match self {
            RuleCoverage::Simulated(evidence) | RuleCoverage::Checked(evidence) => evidence,
            RuleCoverage::Carried(_) | RuleCoverage::OutOfScope(_) => &[],
        }
    }
}

/// Returns the id of a clustering rule from a source id such as `wsfc:W-FO-02` or `ag:AG-10`, ignoring the
/// case of the prefix. Returns `None` for other sources.
pub(crate) fn clustering_rule_id_from_source(source: &str) -> Option<&str> {
    let (prefix, id) = source.split_once(':')?;
    let is_of_group = id.get(..3).is_some_and(|start| start.eq_ignore_ascii_case("AG-"));
    prefix.eq_ignore_ascii_case(if is_of_group { "ag" } else { "wsfc" }).then_some(id)
}

impl ClusteringRule {
    /// Returns the rule's id with its source prefix, as findings and traces cite it: `wsfc:W-FO-02` or
    /// `ag:AG-10`.
    pub fn source_id(&self) -> String {
        format!("{}:{}", if self.id.starts_with("AG-") { "ag" } else { "wsfc" }, self.id)
    }

    /// Returns the scenarios and tests that demonstrate the rule, including those in `conformance.txt`.
    pub fn evidence(&self) -> impl Iterator<Item = &'static str> {
        let is_for_this_rule = |line: &&'static str| line.split_whitespace().next() == Some(self.id);
        let conformance = SCENARIOS_BY_RULE_ID
            .lines()
            .filter(is_for_this_rule)
            .filter_map(|line| line.split_whitespace().nth(1));
        self.fate.listed_scenarios_and_tests().iter().copied().chain(conformance)
    }

    /// Returns the codes of the validation rules that cite this clustering rule.
    pub fn codes(&self) -> impl Iterator<Item = &'static str> {
        let is_this_rule = |source: &&str| clustering_rule_id_from_source(source) == Some(self.id);
        RULES.iter().filter(move |rule| rule.sources.iter().any(is_this_rule)).map(|rule| rule.code)
    }
}
