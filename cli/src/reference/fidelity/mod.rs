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

#[deprecated(note = "renamed to `RuleCoverage`")]
#[doc(hidden)]
pub use RuleCoverage as Fate;

/// A rule of Windows clustering or availability groups, and how callboard covers it.
#[derive(Debug)]
pub struct Claim {
    /// The rule's id without its prefix, such as `W-FO-02`.
    pub id: &'static str,
    /// The strength of the evidence for the rule.
    pub grade: Grade,
    /// A paraphrase of the rule.
    pub statement: &'static str,
    /// Whether callboard simulates, checks or ignores the rule.
    pub fate: RuleCoverage,
}

/// How callboard covers a clustering rule.
///
/// Evidence names a scenario by its path without `.toml` (`failures-and-recovery/group-with-one-host`), or a
/// test with its file (`tests/tests/suites/engine/laws.rs::the_order_of_declaration_decides_nothing`).
#[derive(Debug, Clone, Copy)]
pub enum RuleCoverage {
    /// The simulator implements the rule. Holds the evidence.
    Simulated(&'static [&'static str]),
    /// The validator checks the rule. Holds the evidence.
    Checked(&'static [&'static str]),
    /// The rule is known but has no effect on a simulation. Holds the reason.
    Carried(&'static str),
    /// The rule is not modeled. Holds the reason.
    OutOfScope(&'static str),
}

macro_rules! rows {
    ($($id:literal $grade:ident $coverage:ident $because:tt $statement:literal;)*) => {
        pub(super) const CLAIMS: &[$crate::reference::fidelity::Claim] = &[$($crate::reference::fidelity::Claim {
            id: $id,
            grade: callboard_validator::finding::Grade::$grade,
            statement: $statement,
            fate: $crate::reference::fidelity::RuleCoverage::$coverage(&$because),
        }),*];
    };
}
use rows;

/// Maps rule ids to the scenarios that demonstrate them, with one `ID NAME` pair per line.
const CONFORMANCE: &str = include_str!("conformance.txt");

/// The rules under the headings of the fidelity page.
const TOPICS: [(&str, &[Claim]); 6] = [
    ("Nodes, heartbeats and membership", membership::CLAIMS),
    ("Quorum", quorum::CLAIMS),
    ("Resources, health checks and restarts", resources::CLAIMS),
    ("Roles, failover and placement", groups::CLAIMS),
    ("Dependencies, checkpoints and resource types", types::CLAIMS),
    ("Availability groups", availability_groups::CLAIMS),
];

/// Returns every clustering rule, grouped by topic.
pub fn claims() -> impl Iterator<Item = &'static Claim> {
    TOPICS.into_iter().flat_map(|(_, claims)| claims)
}

impl RuleCoverage {
    /// Returns the name of this kind of coverage.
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

    fn named_evidence(self) -> &'static [&'static str] {
        match self {
            RuleCoverage::Simulated(evidence) | RuleCoverage::Checked(evidence) => evidence,
            RuleCoverage::Carried(_) | RuleCoverage::OutOfScope(_) => &[],
        }
    }
}

/// Strips the prefix from a source such as `wsfc:W-FO-02` or `ag:AG-10`, ignoring case. Returns `None` for
/// other sources.
pub(crate) fn claim_id(source: &str) -> Option<&str> {
    let (prefix, id) = source.split_once(':')?;
    let is_of_group = id.get(..3).is_some_and(|start| start.eq_ignore_ascii_case("AG-"));
    prefix.eq_ignore_ascii_case(if is_of_group { "ag" } else { "wsfc" }).then_some(id)
}

impl Claim {
    /// Returns the id with its prefix, as rules and records cite it: `wsfc:W-FO-02` or `ag:AG-10`.
    pub fn source_id(&self) -> String {
        format!("{}:{}", if self.id.starts_with("AG-") { "ag" } else { "wsfc" }, self.id)
    }

    /// Returns the scenarios and tests that demonstrate the rule, including those in `conformance.txt`.
    pub fn evidence(&self) -> impl Iterator<Item = &'static str> {
        let shows = |line: &&'static str| line.split_whitespace().next() == Some(self.id);
        let conformance = CONFORMANCE.lines().filter(shows).filter_map(|line| line.split_whitespace().nth(1));
        self.fate.named_evidence().iter().copied().chain(conformance)
    }

    /// Returns the codes of the validation rules that cite this rule.
    pub fn codes(&self) -> impl Iterator<Item = &'static str> {
        let rests_on_it = |source: &&str| claim_id(source) == Some(self.id);
        RULES.iter().filter(move |rule| rule.sources.iter().any(rests_on_it)).map(|rule| rule.code)
    }
}
