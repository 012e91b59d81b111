//! Rule ids together with the strength of their evidence.

use callboard_diagnosis::reference::coverage::Source;
use schemars::JsonSchema;
use serde::Serialize;

/// A rule of cluster behavior, with the strength of its evidence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "GradedV1")]
pub(crate) struct GradedRuleV1 {
    /// The rule's id with its source prefix, such as `wsfc:W-PLC-05`.
    pub rule: &'static str,
    /// The strength of the evidence: `documented`, `observed`, `derived`, `secondary` or `assumed`; null if
    /// the rule has no grade.
    pub grade: Option<&'static str>,
}

/// Looks up the evidence grade of each rule.
pub(crate) fn grade_rules(rules: &[&'static str]) -> Vec<GradedRuleV1> {
    let grade = |rule: &str| Some(Source::named(rule)?.grade?.name());
    rules.iter().map(|rule| GradedRuleV1 { rule, grade: grade(rule) }).collect()
}

/// Formats rules as `[wsfc:W-PLC-05 documented]` with a leading space. Returns an empty string if there are
/// none.
pub(crate) fn format_graded_rules(rules: &[GradedRuleV1]) -> String {
    let texts = rules.iter().map(|known| match known.grade {
        Some(grade) => format!("{} {grade}", known.rule),
        None => known.rule.to_owned(),
    });
    match rules.is_empty() {
        true => String::new(),
        false => format!(" [{}]", texts.collect::<Vec<_>>().join(", ")),
    }
}
