//! The answer of `validate`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_validator::finding::{Finding, Report, Severity, SkipReason};

use super::fetch::Source;
use super::{Answer, Headline, Priority, Unknown, Weight, checkup};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::checkup::ProblemsV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, quote_argument, singular_or_plural};

const MAX_TABLE_ROWS: usize = 12;
/// Maximum number of warnings or notes per rule that are listed individually.
const MAX_LISTED_PER_RULE: usize = 3;
const MAX_LISTED_ERRORS: usize = 10;

/// Returns every finding with its `file:line`, sorted by severity. Within a severity, syntax problems come
/// first.
pub(crate) fn sorted_findings(reports: &[Report]) -> Vec<(String, &Finding, &Report)> {
    let place = |finding: &Finding, report: &Report| {
        finding.place.map_or_else(
            || finding.object.clone(),
            |place| {
                format!("{}:{}", report.sources.get(place.source).name, report.sources.position(place).line)
            },
        )
    };
    let mut all: Vec<_> = reports
        .iter()
        .flat_map(|report| {
            report.findings.iter().map(move |finding| (place(finding, report), finding, report))
        })
        .collect();
    all.sort_by_key(|(_, finding, _)| (Reverse(finding.severity), !finding.code.starts_with("SYN")));
    all
}

/// A finding that is shown in the text output.
pub(crate) struct ListedFinding<'a> {
    pub(crate) file_location: String,
    pub(crate) finding: &'a Finding,
    /// A summary of the other findings of the same rule, which the text output omits.
    pub(crate) omitted_findings_summary: Option<String>,
}

/// Selects the validation findings to print. If a rule has many, one object's findings are shown for each
/// distinct suggested fix, and the rest are only counted.
pub(crate) fn listed_findings(reports: &[Report]) -> Vec<ListedFinding<'_>> {
    let findings = sorted_findings(reports);
    let mut by_rule: BTreeMap<(Severity, &str), Vec<usize>> = BTreeMap::new();
    for (position, (_, finding, _)) in findings.iter().enumerate() {
        by_rule.entry((finding.severity, finding.code)).or_default().push(position);
    }
    let mut listed: BTreeMap<usize, Option<String>> = BTreeMap::new();
    for ((severity, code), positions) in by_rule {
        let limit = if severity == Severity::Error { MAX_LISTED_ERRORS } else { MAX_LISTED_PER_RULE };
        // Syntax errors are all listed, because each needs its own correction.
        let lists_all = positions.len() <= limit || code.starts_with("SYN");
        let (mut fixes, mut objects) = (BTreeSet::new(), BTreeSet::new());
        let (shown, rest): (Vec<usize>, Vec<usize>) = positions.into_iter().partition(|at| {
            let Finding { help, object, .. } = findings[*at].1;
            if fixes.len() < limit && fixes.insert(help) {
                objects.insert(object);
            }
            lists_all || objects.contains(object)
        });
        listed.extend(shown.iter().map(|at| (*at, None)));
        if let (Some(last), false) = (shown.last(), rest.is_empty()) {
            let examples = rest
                .iter()
                .take(MAX_LISTED_PER_RULE)
                .map(|at| format!("`{}` ({})", findings[*at].1.object, findings[*at].0));
            let others = (rest.len() > MAX_LISTED_PER_RULE)
                .then(|| count_with_noun(rest.len() - MAX_LISTED_PER_RULE, "other"));
            let more = format!(
                "{} more of this rule: {}; -v lists all",
                rest.len(),
                join_list(examples.chain(others), "and")
            );
            listed.insert(*last, Some(more));
        }
    }
    listed
        .into_iter()
        .map(|(at, more)| ListedFinding {
            file_location: findings[at].0.clone(),
            finding: findings[at].1,
            omitted_findings_summary: more,
        })
        .collect()
}

/// Returns the label of a severity in text output, where `info` is called "note".
pub(crate) fn severity_label(severity: Severity) -> &'static str {
    if severity == Severity::Info { "note" } else { severity.name() }
}

/// `problems` are those of the only file, if it is an estate that was examined.
pub(crate) fn validation_answer(
    names: &[String],
    reports: &[Report],
    problems: Option<&ProblemsV1>,
) -> AnswerV1 {
    let findings = sorted_findings(reports);
    let count = |severity| {
        count_with_noun(reports.iter().map(|report| report.count(severity)).sum(), severity_label(severity))
    };
    let errors = if findings.first().is_some_and(|(_, worst, _)| worst.severity == Severity::Error) {
        count(Severity::Error) + ","
    } else {
        "No errors.".to_owned()
    };
    let files = match names {
        [one] => one.clone(),
        _ => count_with_noun(names.len(), "file"),
    };
    let mut answer = Answer::default();
    let totals = format!("{errors} {}, {} in {files}.", count(Severity::Warning), count(Severity::Info));
    answer.detail(Weight::Headline, [totals]);
    answer.head(headline(reports, problems, &files));
    for (name, profile) in
        names.iter().zip(reports).filter_map(|(name, report)| Some((name, report.profile?)))
    {
        answer.note(format!("{name} is checked against the names and keys of profile {profile}."));
    }
    if let Some(problems) = problems {
        checkup::add_problems(&mut answer, &files, problems);
        checkup::lines::show_beside_findings(&mut answer, problems);
    }
    show_findings(&mut answer, reports);
    propose_next_step(&mut answer, names, reports);
    let rows = findings.iter().map(|(place, finding, _)| {
        vec![
            format!("{} {}", severity_label(finding.severity), finding.code),
            place.clone(),
            finding.message.clone(),
        ]
    });
    answer.table = TableV1::of(&["FINDING", "PLACE", "PROBLEM"], rows.collect(), MAX_TABLE_ROWS);
    if let fixes @ 1.. = findings.iter().filter(|(_, finding, _)| !finding.suggestion.is_empty()).count() {
        answer.advise_in_detail(format!(
            "{} {} an automatic fix: add --suggest to see it.",
            count_with_noun(fixes, "finding"),
            singular_or_plural(fixes, "has", "have")
        ));
    }
    let skipped = || {
        reports
            .iter()
            .flat_map(|report| &report.not_checked)
            .filter(|one| one.why != SkipReason::NotApplicable)
    };
    let mut needed_by: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for one in skipped().filter(|one| one.why == SkipReason::Unknown) {
        needed_by.entry(&one.detail).or_default().insert(one.code.to_owned());
    }
    let unchecked: BTreeSet<&String> = needed_by.values().flatten().collect();
    let subject = format!(
        "{} could not be checked in full, for lack of facts (--show skipped)",
        count_with_noun(unchecked.len(), "rule")
    );
    answer.unknown = needed_by
        .into_iter()
        .map(|(fact, codes)| Unknown::from(format!("{fact} (needed by {})", join_list(codes, "and"))))
        .map(|fact| fact.read_by(Source::Collector, &subject))
        .collect();
    if skipped().any(|one| one.why == SkipReason::NeedsAnEstate) {
        answer.lacks("whether the file fits its cluster; check the estate that names it");
    }
    answer.layout.closing = Some("Only files were checked, not your cluster.".to_owned());
    answer.basis =
        "Only files were checked, not your cluster. More: -v, --show skipped, `callboard explain CODE`."
            .to_owned();
    answer.finish()
}

fn headline(reports: &[Report], problems: Option<&ProblemsV1>, files: &str) -> Headline {
    let count = |severity| -> usize { reports.iter().map(|report| report.count(severity)).sum() };
    let counted = |severity| count_with_noun(count(severity), severity_label(severity));
    let found =
        [Severity::Error, Severity::Warning, Severity::Info].into_iter().filter(|one| count(*one) > 0);
    let mut found = found.peekable();
    // Files without an error can still describe a cluster that does not survive.
    let problems = problems.map(|all| (all, checkup::lines::headline(all.status())));
    if let Some((problems, headline)) = problems
        && headline.tone == ToneV1::Bad
        && count(Severity::Error) == 0
    {
        let found = join_list(["no errors".to_owned()].into_iter().chain(found.map(counted)), "and");
        return headline.saying(format!("{}; {found} in {files}", checkup::describe_status(problems)));
    }
    let (tone, word) = match found.next_if(|worst| *worst > Severity::Info) {
        Some(Severity::Error) => (ToneV1::Bad, counted(Severity::Error)),
        Some(worst) => (ToneV1::Caution, counted(worst)),
        None => (ToneV1::Good, "no errors".to_owned()),
    };
    let rest = join_list(found.map(counted), "and");
    let clause = if rest.is_empty() { format!("in {files}") } else { format!("in {files}, and {rest}") };
    Headline { tone, word: word.to_uppercase(), clause: Some(clause) }
}

/// Shows each finding with its fix. Beside errors or warnings, notes are only counted.
fn show_findings(answer: &mut Answer, reports: &[Report]) {
    let listed = listed_findings(reports);
    let has_worse = listed.iter().any(|one| one.finding.severity > Severity::Info);
    let mut lines = Vec::new();
    for ListedFinding { file_location, finding, omitted_findings_summary } in listed {
        let label = match finding.severity {
            Severity::Error => LabelV1::Error,
            Severity::Warning => LabelV1::Warning,
            Severity::Info if has_worse => continue,
            Severity::Info => LabelV1::Note,
        };
        lines.push(LineV1::verbatim(label, format!("{} {file_location}: {}", finding.code, finding.message)));
        lines.extend(omitted_findings_summary.map(|more| LineV1::verbatim(label, more)));
        lines.extend(match &finding.acknowledged {
            Some(reason) => Some(LineV1::verbatim(LabelV1::Accepted, reason)),
            None => finding.help.as_ref().map(|help| LineV1::verbatim(LabelV1::Fix, help)),
        });
    }
    let notes =
        reports.iter().flat_map(|report| &report.findings).filter(|one| one.severity == Severity::Info);
    let codes: BTreeSet<String> = notes.map(|note| note.code.to_owned()).collect();
    if has_worse && !codes.is_empty() {
        lines.push(LineV1::verbatim(LabelV1::Note, format!("{} (-v)", join_list(codes, "and"))));
    }
    answer.layout.show_together(lines);
    answer.layout.tables = Some(Vec::new());
}

fn propose_next_step(answer: &mut Answer, names: &[String], reports: &[Report]) {
    let findings = sorted_findings(reports);
    let mut grave =
        findings.iter().map(|(_, finding, _)| finding).filter(|one| one.severity > Severity::Info);
    let only = match (names, reports) {
        ([name], [report]) => Some((quote_argument(name), report)),
        _ => None,
    };
    if let Some((name, _)) = &only
        && grave.clone().any(|finding| !finding.suggestion.is_empty())
    {
        let suggest = CommandV1::callboard(format!("validate {name} --suggest"));
        answer.layout.propose(
            Priority::Proceed,
            LineV1::next("see the automatic fixes of the file").with_commands([suggest]),
        );
    } else if let Some(worst) = grave.next() {
        let explain = CommandV1::callboard(format!("explain {}", worst.code));
        answer.layout.propose(
            Priority::Look,
            LineV1::next("fix the first finding; its page says why and how").with_commands([explain]),
        );
    } else if let Some((name, report)) = only
        && report.estate.is_some()
    {
        let simulate = CommandV1::callboard(format!("report {name}"));
        answer.layout.propose(
            Priority::Look,
            LineV1::next("see whether it would survive a failure").with_commands([simulate]),
        );
    }
}
