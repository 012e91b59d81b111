//! The answer of `validate`.

mod ssis_entries;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_plan::advice::{Proved, Refutation, Suggestions};
use callboard_text::count_with_noun;
use callboard_text::fixes::describe_suggestion;
use callboard_text::phrases::{join_list, natural_key, quote_argument, singular_or_plural};
use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::finding::{Finding, Report, Severity, SkipReason};
use callboard_validator::rule::Implication;
use callboard_validator::rules::by_code;

use self::ssis_entries::Entry;
use super::checkup::ExaminedFile;
use super::model::fetch::Source;
use super::{
    Answer, Citation, FinishedAnswer, Headline, Mention, Priority, Prominence, Statement, Table, Unknown,
    checkup,
};
use crate::answer::checkup::DescribedProblems;
use crate::answer::phrases::fixes::describe_refutation;
use crate::cluster_exports::export_behind;
use crate::json::accepted::AcceptancesV1;
use crate::json::checkup::ProblemsV1;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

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
                // The lines of an estate that was imported in memory are in no file of the user's.
                let name = &report.sources.get(place.source).name;
                export_behind(name)
                    .map_or_else(|| format!("{name}:{}", report.sources.position(place).line), str::to_owned)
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
    report: &'a Report,
    /// A summary of the other findings of the same rule, which the text output omits.
    pub(crate) omitted_findings_summary: Option<String>,
    omitted: Vec<&'a Finding>,
}

/// Selects the validation findings to print. If a rule has many, one object's findings are shown for each
/// distinct suggested fix, and the rest are only counted.
pub(crate) fn listed_findings(reports: &[Report]) -> Vec<ListedFinding<'_>> {
    let findings = sorted_findings(reports);
    let mut by_rule: BTreeMap<(Severity, &str), Vec<usize>> = BTreeMap::new();
    for (position, (_, finding, _)) in findings.iter().enumerate() {
        by_rule.entry((finding.severity, finding.code)).or_default().push(position);
    }
    let mut listed: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for ((severity, code), positions) in by_rule {
        let limit = if severity == Severity::Error { MAX_LISTED_ERRORS } else { MAX_LISTED_PER_RULE };
        // Syntax errors are all listed, because each needs its own correction.
        let lists_all = positions.len() <= limit || code.starts_with("SYN");
        let (mut fixes, mut objects) = (BTreeSet::new(), BTreeSet::new());
        let (shown, mut rest): (Vec<usize>, Vec<usize>) = positions.into_iter().partition(|at| {
            let Finding { help, object, .. } = findings[*at].1;
            if fixes.len() < limit && fixes.insert(help) {
                objects.insert(object);
            }
            lists_all || objects.contains(object)
        });
        if rest.is_sorted_by_key(|at| &findings[*at].1.object) {
            rest.sort_by_cached_key(|at| natural_key(&findings[*at].1.object));
        }
        listed.extend(shown.iter().map(|at| (*at, Vec::new())));
        listed.extend(shown.last().map(|last| (*last, rest)));
    }

    Vec::from_iter(listed.into_iter().map(|(at, rest)| {
        let (place, finding, report) = &findings[at];
        let omitted = Vec::from_iter(rest.iter().map(|at| (&findings[*at].0, findings[*at].1)));
        ListedFinding {
            file_location: place.clone(),
            finding,
            report,
            omitted_findings_summary: summarize_omitted(place, &omitted),
            omitted: omitted.into_iter().map(|(_, finding)| finding).collect(),
        }
    }))
}

/// Counts the findings that get no line, and names the first few. Only another place than `shown_place` is given.
fn summarize_omitted(shown_place: &str, omitted: &[(&String, &Finding)]) -> Option<String> {
    let examples =
        omitted.iter().take(MAX_LISTED_PER_RULE).map(|(place, finding)| match *place == shown_place {
            true => format!("`{}`", finding.object),
            false => format!("`{}` ({place})", finding.object),
        });
    let others = omitted.len().saturating_sub(MAX_LISTED_PER_RULE);
    let names = join_list(examples.chain((others > 0).then(|| count_with_noun(others, "other"))), "and");
    (!omitted.is_empty()).then(|| format!("{} more (-v): {names}", omitted.len()))
}

/// Returns the label of a severity in text output, where `info` is called "note".
pub(crate) fn severity_label(severity: Severity) -> &'static str {
    if severity == Severity::Info { "note" } else { severity.name() }
}

/// `examined` has the problems of each file that is an estate, in the order of `names`. `suggestions` is given if the
/// automatic fixes of the only file were tried.
pub(crate) fn validation_answer(
    names: &[String],
    reports: &[Report],
    examined: &[Option<ExaminedFile>],
    suggestions: Option<&Suggestions>,
    acceptances: &[&AcceptancesV1],
) -> FinishedAnswer {
    let by_file = problems_by_file(names, examined);
    let problems = by_file.iter().map(|(_, own)| own.to_json()).reduce(ProblemsV1::merged);
    let findings = sorted_findings(reports);
    let files = match names {
        [one] => one.clone(),
        _ => count_with_noun(names.len(), "file"),
    };
    let mut answer = Answer::new(headline(reports, problems.as_ref(), &files));
    for (name, profile) in
        names.iter().zip(reports).filter_map(|(name, report)| Some((name, report.profile?)))
    {
        let note = format!("{name} is checked against the names and keys of profile {profile}");
        answer.add(Statement::verbatim(LabelV1::Note, note));
    }
    for (name, own) in &by_file {
        checkup::add_problems(&mut answer, name, own, checkup::Form::BesideFindings);
    }
    answer.problems = problems;
    show_findings(&mut answer, reports, examined, suggestions);
    answer.extend_headline(&checkup::accepted::count_for_headline(acceptances.iter().copied()));
    checkup::accepted::add_causes(&mut answer, acceptances);
    propose_next_step(&mut answer, names, reports, suggestions.and_then(Suggestions::proof));
    let rows = findings.iter().map(|(place, finding, _)| {
        vec![
            format!("{} {}", severity_label(finding.severity), finding.code),
            place.clone(),
            finding.message.clone(),
        ]
    });
    answer.table = Table::of(&["FINDING", "PLACE", "PROBLEM"], rows.collect(), MAX_TABLE_ROWS);
    if let fixes @ 1.. = findings.iter().filter(|(_, finding, _)| !finding.suggestion.is_empty()).count() {
        let have = singular_or_plural(fixes, "has", "have");
        let advice =
            format!("{} {have} an automatic fix: add --suggest to see it", count_with_noun(fixes, "finding"));
        answer.add(Statement::to_do(advice).weighing(Prominence::Verbose));
    }
    add_skipped_rules(&mut answer, reports);
    answer.basis = "Only files were checked, not your cluster.".to_owned();
    answer.finish()
}

fn add_skipped_rules(answer: &mut Answer, reports: &[Report]) {
    let mut waiting = BTreeSet::new();
    let mut others = Vec::new();
    for report in reports {
        let errors = report.findings.iter().filter(|one| one.severity == Severity::Error);
        let bad_xml = errors.filter(|one| one.implies(Implication::UnreadableConfiguration));
        let hidden =
            BTreeSet::from_iter(bad_xml.filter_map(|one| by_code(one.code)).flat_map(|rule| rule.hides));
        for one in &report.not_checked {
            match one.why {
                SkipReason::Unknown if hidden.contains(&one.code) => {
                    waiting.insert(one.code);
                }
                SkipReason::Unknown | SkipReason::NeedsAnEstate => others.push(one),
                SkipReason::NotApplicable => {}
            }
        }
    }
    if !waiting.is_empty() {
        let rules = count_with_noun(waiting.len(), "more rule");
        answer.state(LabelV1::Note, [format!("{rules} can run once the XML is valid")]);
    }

    let skipped = || others.iter();
    let mut needed_by: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for one in skipped().filter(|one| one.why == SkipReason::Unknown) {
        needed_by.entry(&one.detail).or_default().insert(one.code.to_owned());
    }
    let unchecked: BTreeSet<&String> = needed_by.values().flatten().collect();
    let subject = format!(
        "whether the cluster passes {} (--show skipped)",
        count_with_noun(unchecked.len(), "more rule")
    );
    // Another run on the same node would miss a node that is down again.
    let nodes =
        reports.iter().flat_map(|report| &report.estate).flat_map(|estate| estate.cluster.nodes.iter());
    let unread = nodes.filter(|node| !node.starts_up && skipped().any(|one| one.object == node.name));
    let down = BTreeSet::from_iter(unread.map(|node| node.name.clone()));
    let source = if down.is_empty() { Source::Collector } else { Source::CollectorOn(down) };
    answer.unknown = needed_by
        .into_iter()
        .map(|(fact, codes)| format!("{fact} (needed by {})", join_list(codes, "and")))
        .map(|fact| Unknown::new(fact, source.clone()).summarized_as(&subject))
        .collect();
    if skipped().any(|one| one.why == SkipReason::NeedsAnEstate) {
        answer.lacks("whether the file fits its cluster; validate the estate file that refers to it");
    }
}

/// Pairs each examined file with its problems. Among several files, each problem names its own.
fn problems_by_file<'a>(
    names: &'a [String],
    examined: &'a [Option<ExaminedFile>],
) -> Vec<(&'a String, DescribedProblems)> {
    let all = names.iter().zip(examined).filter_map(|(name, file)| {
        let file = file.as_ref()?;
        let name = file.estate.as_ref().unwrap_or(name);
        let mut problems = file.problems.clone();
        for problem in problems.lists_mut().flatten().filter(|_| names.len() > 1) {
            problem.json.summary += &format!(" (in {name})");
            problem.json.text += &format!(" (in {name})");
        }
        Some((name, problems))
    });
    all.collect()
}

fn headline(reports: &[Report], problems: Option<&ProblemsV1>, files: &str) -> Headline {
    let count = |severity| -> usize { reports.iter().map(|report| report.count(severity)).sum() };
    let counted = |severity| count_with_noun(count(severity), severity_label(severity));
    let found =
        [Severity::Error, Severity::Warning, Severity::Info].into_iter().filter(|one| count(*one) > 0);
    let mut found = found.peekable();
    // Files without an error can still describe a cluster that does not survive.
    let problems = problems.map(|all| (all, checkup::headline(all.status())));
    if let Some((problems, headline)) = problems
        && headline.tone == ToneV1::Bad
        && count(Severity::Error) == 0
    {
        let count = count_with_noun(problems.counts().iter().sum(), "problem");
        return headline.saying(format!("{count} in {files}"));
    }
    let (tone, word) = match found.next_if(|worst| *worst > Severity::Info) {
        Some(Severity::Error) => (ToneV1::Bad, counted(Severity::Error)),
        Some(worst) => (ToneV1::Caution, counted(worst)),
        None => (ToneV1::Good, "no errors".to_owned()),
    };
    let mut clause = format!("in {files}");
    for severity in found {
        clause += &match severity {
            Severity::Info if tone != ToneV1::Good => format!("; -v adds {}", counted(severity)),
            Severity::Info | Severity::Warning | Severity::Error => format!(", and {}", counted(severity)),
        };
    }
    Headline::new(tone, word.to_uppercase()).continued(clause)
}

fn find_examined<'a>(
    report: &Report,
    reports: &[Report],
    examined: &'a [Option<ExaminedFile>],
) -> Option<&'a ExaminedFile> {
    examined.get(reports.element_offset(report)?)?.as_ref()
}

fn list_entries<'a>(reports: &'a [Report], examined: &[Option<ExaminedFile>]) -> Vec<Entry<'a>> {
    ssis_entries::arrange(listed_findings(reports), |one| {
        find_examined(one.report, reports, examined).is_some_and(|file| file.has_ssis_remedy_for(one.finding))
    })
}

/// Returns the findings whose messages the answer has with `-v`.
pub(crate) fn stated_findings<'a>(
    reports: &'a [Report],
    examined: &[Option<ExaminedFile>],
) -> Vec<&'a Finding> {
    list_entries(reports, examined).iter().map(|entry| entry.listed.finding).collect()
}

/// Shows each finding with its fix. Beside errors or warnings, notes are only counted.
fn show_findings(
    answer: &mut Answer,
    reports: &[Report],
    examined: &[Option<ExaminedFile>],
    suggestions: Option<&Suggestions>,
) {
    let entries = list_entries(reports, examined);
    let has_worse = entries.iter().any(|one| one.listed.finding.severity > Severity::Info);

    let mut group = Vec::new();
    let mut export = None;
    for entry in entries {
        let ListedFinding { finding, report, .. } = entry.listed;
        let is_shown = !has_worse || finding.severity > Severity::Info;
        let weight = if is_shown { Prominence::Normal } else { Prominence::Verbose };
        let advice = advise(&entry, find_examined(report, reports, examined), suggestions);
        if is_shown && !advice.is_empty() {
            export = export.or(find_export(finding, report));
        }

        let statements = [state_finding(&entry)].into_iter().chain(advice);
        group.extend(statements.map(|statement| statement.weighing(weight)));
        if !entry.leaves_fix_to_next {
            answer.add_group(std::mem::take(&mut group));
        }
    }
    answer.add_all(export.map(advise_import));
    answer.add_all(checkup::ssis::note_outdated_page(reports.iter().flat_map(|report| &report.findings)));
    answer.tables = Some(Vec::new());
}

/// Line 1 counts the errors, so only a warning can give way to the problem that it shows.
fn state_finding(Entry { listed, other_codes, .. }: &Entry<'_>) -> Statement {
    let ListedFinding { file_location, finding, report, omitted_findings_summary, omitted } = listed;
    let has_line = finding.place.is_some() && find_export(finding, report).is_none();
    let label = match finding.severity {
        Severity::Error => LabelV1::Error,
        Severity::Warning => LabelV1::Warning,
        Severity::Info => LabelV1::Note,
    };
    let also =
        if other_codes.is_empty() { String::new() } else { format!(" (also {})", other_codes.join(", ")) };

    let statement = Statement::verbatim(label, format!("{}{also}", finding.message))
        .briefly(finding.brief.clone())
        .citing(Citation { code: finding.code, place: Some(file_location.clone()), has_line })
        .with_remarks(omitted_findings_summary.clone());
    if label == LabelV1::Warning {
        statement.mentioning(Mention::of_findings(&[&[*finding], &omitted[..]].concat()))
    } else {
        statement
    }
}

/// A fix means nothing without its finding, so it is no advice, and stays beside the finding in the sentences too.
fn advise(
    entry: &Entry<'_>,
    file: Option<&ExaminedFile>,
    suggestions: Option<&Suggestions>,
) -> Vec<Statement> {
    let finding = entry.listed.finding;
    let say = |label, text: &String| Statement::verbatim(label, text).without_advice();
    let fixes = file.map_or_else(Vec::new, |file| file.fixes_of(finding));
    match &finding.acknowledged {
        Some(reason) => vec![say(LabelV1::Accepted, reason)],
        // The answer lists each accepted cause with its reason.
        None if finding.accepted.is_some() || entry.leaves_fix_to_next => Vec::new(),
        None if !fixes.is_empty() => fixes,
        None => match suggestions
            .iter()
            .flat_map(|all| &all.refuted)
            .find(|(own, _)| own.place == finding.place && own.is_same(finding))
        {
            Some((finding, why)) => vec![say(LabelV1::Note, &describe_refuted(finding, why))],
            None => {
                let of_patch =
                    suggestions.and_then(Suggestions::proof).filter(|_| !finding.suggestion.is_empty());
                let proof = of_patch.or_else(|| file?.proof_of(finding));
                Vec::from_iter(finding.help.as_ref().map(|help| say(LabelV1::Try, help).with_proof(proof)))
            }
        },
    }
}

/// Says why the automatic fix of a finding is not offered.
pub(crate) fn describe_refuted(finding: &Finding, why: &Refutation) -> String {
    describe_refutation(&[describe_suggestion(finding)], why)
}

/// Returns whether one of the gravest errors or warnings of a report has an automatic fix.
pub(crate) fn has_automatic_fix_for_worst(report: &Report) -> bool {
    let worst = report.findings.iter().map(|one| one.severity).max().filter(|worst| *worst > Severity::Info);
    report.findings.iter().any(|one| !one.suggestion.is_empty() && Some(one.severity) == worst)
}

/// Returns the export that a finding is in, if its estate was imported in memory.
fn find_export<'a>(finding: &Finding, report: &'a Report) -> Option<&'a str> {
    export_behind(&report.sources.get(finding.place?.source).name)
}

/// An export has no keys to edit, so a fix that names one needs an estate file first.
fn advise_import(export: &str) -> Statement {
    let import = CommandV1::callboard(format!("import {} -o estate", quote_argument(export)));
    Statement::new(LabelV1::Note, "if a fix sets a key, first turn the export into an estate file")
        .with_commands([import])
}

/// Returns a shipped file that does not fit the user's copy of an example. It cannot be edited in place.
fn find_shipped_file_with_error<'a>(estate: &str, report: &'a Report) -> Option<&'a str> {
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let mut files = errors.filter_map(|error| Some(report.sources.get(error.place?.source).name.as_str()));
    files.find(|file| file.starts_with(BUILT_IN_FILE_PREFIX) && !estate.starts_with(BUILT_IN_FILE_PREFIX))
}

fn propose_next_step(answer: &mut Answer, names: &[String], reports: &[Report], patch: Option<Proved>) {
    let findings = sorted_findings(reports);
    let mut grave =
        findings.iter().map(|(_, finding, _)| finding).filter(|one| one.severity > Severity::Info);
    let only = match (names, reports) {
        ([name], [report]) => Some((quote_argument(name), report)),
        _ => None,
    };
    if let ([name], [report]) = (names, reports)
        && let Some(file) = find_shipped_file_with_error(name, report)
    {
        let clause = format!(
            "a shipped file has an error: copy it, correct the copy, and refer to the copy in {name}"
        );
        answer.suggest(Priority::Objection, &clause, format!("example {}", quote_argument(file)));
    } else if let Some((name, report)) = &only
        && patch.is_some()
        && has_automatic_fix_for_worst(report)
    {
        answer.suggest(Priority::Proceed, "see the automatic fixes", format!("validate {name} --suggest"));
    } else if let Some(worst) = grave.next() {
        answer.suggest(
            Priority::Look,
            "read more about the first finding",
            format!("explain {}", worst.code),
        );
    } else if let Some((name, _)) = names.iter().zip(reports).find(|(_, report)| is_chain(report)) {
        answer.suggest(
            Priority::Look,
            "see whether the user's logon gets through",
            format!("hop {}", quote_argument(name)),
        );
    } else if let Some((name, report)) = only
        && report.estate.is_some()
    {
        answer.suggest(Priority::Look, "see whether it would survive a failure", format!("report {name}"));
    }
}

/// Whether a file has a chain of calls without a cluster. Only `hop` judges such a file.
fn is_chain(report: &Report) -> bool {
    report.estate.is_none() && report.model_for_call_analysis().is_some()
}
