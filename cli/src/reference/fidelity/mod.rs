//! How callboard covers every rule of failover clustering and of availability groups, and what shows it.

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

// Earlier name.
#[deprecated(note = "renamed to `RuleCoverage`")]
pub use RuleCoverage as Fate;

/// A rule of the sheet, in our words, and how it is covered.
#[derive(Debug)]
pub struct Claim {
    /// Its id, without the sheet: `W-FO-02`.
    pub id: &'static str,
    /// How far the rule may be trusted.
    pub grade: Grade,
    /// What it says.
    pub statement: &'static str,
    /// How it is covered.
    pub fate: RuleCoverage,
}

/// How a rule is covered. Evidence is a scenario without folder and ending (`failures-and-recovery/group-with-one-host`) or
/// a test with its file (`tests/tests/suites/engine/laws.rs::the_order_of_declaration_decides_nothing`).
#[derive(Debug, Clone, Copy)]
pub enum RuleCoverage {
    /// The engine behaves so.
    Simulated(&'static [&'static str]),
    /// The validator checks it.
    Checked(&'static [&'static str]),
    /// It is read or known, and decides nothing; why.
    Carried(&'static str),
    /// Nothing here stands for it; why.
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

/// Scenarios whose title begins with the ids they show, one `ID NAME` a line.
const CONFORMANCE: &str = include_str!("conformance.txt");

/// Every claim, in the order of the sheet.
pub fn claims() -> impl Iterator<Item = &'static Claim> {
    [
        membership::CLAIMS,
        quorum::CLAIMS,
        resources::CLAIMS,
        groups::CLAIMS,
        types::CLAIMS,
        availability_groups::CLAIMS,
    ]
    .into_iter()
    .flatten()
}

impl RuleCoverage {
    /// As the page says it.
    pub fn name(self) -> &'static str {
        match self {
            RuleCoverage::Simulated(_) => "simulated",
            RuleCoverage::Checked(_) => "checked",
            RuleCoverage::Carried(_) => "carried",
            RuleCoverage::OutOfScope(_) => "out of scope",
        }
    }

    /// Whether something must show it.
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

/// The id of a claim in a source such as `wsfc:W-FO-02` or `ag:AG-10`, in any letter case.
pub(crate) fn id_in(source: &str) -> Option<&str> {
    let (sheet, id) = source.split_once(':')?;
    let is_of_group = id.get(..3).is_some_and(|start| start.eq_ignore_ascii_case("AG-"));
    sheet.eq_ignore_ascii_case(if is_of_group { "ag" } else { "wsfc" }).then_some(id)
}

impl Claim {
    /// Scenarios and tests that show it: those named, and the conformance scenarios that carry its id.
    pub fn evidence(&self) -> impl Iterator<Item = &'static str> {
        let shows = |line: &&'static str| line.split_whitespace().next() == Some(self.id);
        let conformance = CONFORMANCE.lines().filter(shows).filter_map(|line| line.split_whitespace().nth(1));
        self.fate.named_evidence().iter().copied().chain(conformance)
    }

    /// The validator's rules that rest on it.
    pub fn codes(&self) -> impl Iterator<Item = &'static str> {
        let rests_on_it = |source: &&str| id_in(source) == Some(self.id);
        RULES.iter().filter(move |rule| rule.sources.iter().any(rests_on_it)).map(|rule| rule.code)
    }
}
