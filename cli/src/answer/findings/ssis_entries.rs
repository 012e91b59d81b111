//! Arranges the findings about SSIS for the text: each mistake once, and their common fix after the last.

use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::RuleEffect;
use callboard_validator::rules::is_runtime_state_rule;

use super::ListedFinding;

/// A finding that gets a line of its own.
pub(super) struct Entry<'a> {
    pub(super) listed: ListedFinding<'a>,
    /// The other rules that report the same mistake.
    pub(super) other_codes: Vec<&'static str>,
    pub(super) leaves_fix_to_next: bool,
}

/// `has_remedy` says whether the remedy for SSIS ends a finding. All other findings keep their order.
pub(super) fn arrange<'a>(
    mut all: Vec<ListedFinding<'a>>,
    has_remedy: impl Fn(&ListedFinding<'a>) -> bool,
) -> Vec<Entry<'a>> {
    let mut entries: Vec<Entry<'a>> = Vec::new();
    // An offline resource comes after the errors that may explain it.
    all.sort_by_key(|one| {
        (
            one.finding.severity != Severity::Error,
            one.finding.severity == Severity::Error && says_offline(one.finding),
        )
    });

    for listed in all {
        let is_remedied = has_remedy(&listed);
        let is_sibling = |entry: &Entry<'a>| {
            std::ptr::eq(entry.listed.report, listed.report) && has_remedy(&entry.listed) == is_remedied
        };
        if let Some(first) =
            entries.iter_mut().find(|one| repeats(listed.finding, one.listed.finding) && is_sibling(one))
        {
            first.other_codes.push(listed.finding.code);
            continue;
        }

        let previous = is_remedied.then(|| entries.iter().rposition(is_sibling)).flatten();
        previous.into_iter().for_each(|at| entries[at].leaves_fix_to_next = true);
        let entry = Entry { listed, other_codes: Vec::new(), leaves_fix_to_next: false };
        entries.insert(previous.map_or(entries.len(), |at| at + 1), entry);
    }
    entries
}

fn says_offline(finding: &Finding) -> bool {
    finding.effect() == RuleEffect::Offline || is_runtime_state_rule(finding.code)
}

/// Returns whether a finding adds nothing to an error about SSIS from another rule.
fn repeats(finding: &Finding, first: &Finding) -> bool {
    let is_open =
        |one: &Finding| one.severity > Severity::Info && one.acknowledged.is_none() && one.accepted.is_none();
    if !first.code.starts_with("SSIS") || first.code == finding.code || !is_open(first) || !is_open(finding) {
        return false;
    }

    let is_its_effect = says_offline(finding)
        && first.object == finding.object
        && matches!(first.effect(), RuleEffect::NoStart | RuleEffect::Offline);
    is_its_effect || finding.causes().iter().all(|cause| first.causes().contains(cause))
}
