//! Looks up the rules and documentation statements that lessons cite by id.

use callboard_sim::delegation::rules::{self as delegation, RuleEvidence};
use callboard_validator::finding::Grade;
use callboard_validator::rules::by_code;

use crate::reference::coverage::Source;

/// A validation rule or documentation statement that a lesson cites.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CitedStatement {
    /// The text of the cited rule or statement.
    pub says: &'static str,
    /// The strength of the evidence for the statement; `None` where Microsoft's page makes two conflicting
    /// statements, neither of which can be trusted alone.
    pub grade: Option<Grade>,
}

/// Looks up a validation rule by its code, or a documented statement or delegation rule by its source id.
pub fn find_citation(id: &str) -> Option<CitedStatement> {
    let rule = by_code(id).map(|rule| CitedStatement { says: rule.summary, grade: Some(rule.grade) });
    let source = || {
        let source = Source::named(id)?;
        let documented = source.decided.is_none().then_some(Grade::Documented);
        Some(CitedStatement { says: source.says, grade: source.grade.or(documented) })
    };
    let of_delegation = || {
        let rule = delegation::by_id(id)?;
        let grade = match rule.mark {
            RuleEvidence::Documented => Grade::Documented,
            RuleEvidence::Observed => Grade::Observed,
            RuleEvidence::Inferred => Grade::Derived,
        };
        Some(CitedStatement { says: rule.says, grade: Some(grade) })
    };
    rule.or_else(source).or_else(of_delegation)
}
