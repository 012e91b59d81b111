//! Renders findings as text, and as diagnostics with annotated source lines.

use std::io::{self, Write};
use std::ops::Range;

use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use callboard_text::{escape_ci_log_commands, is_unprintable, printable};
use callboard_validator::document::secrets;
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rules::by_code;
use callboard_validator::source::{Place, Source};

use super::answer::list_sentences;
use super::fitting::with_fitting_fixes;
use super::parts::{Detail, as_shown};
use crate::answer::FinishedAnswer;
use crate::answer::findings::{self as short, sorted_findings};
use crate::io::Io;

/// Maximum length of a source line in a snippet. For longer lines only the position is printed.
const MAX_SNIPPET_LINE_BYTES: usize = 2000;
const DIAGNOSTIC_WIDTH: usize = 140;

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["sources", "skipped", super::entries::SECTION];

/// Prints the result of validation: the totals, then each finding with its fix, the most severe first.
pub fn render(names: &[String], reports: &[Report], io: &mut Io<'_>) -> io::Result<()> {
    print_findings(&short::validation_answer(names, reports, &[], None, &[]), Detail::Short, io)
}

pub(crate) fn print_findings(answer: &FinishedAnswer, detail: Detail, io: &mut Io<'_>) -> io::Result<()> {
    let is_cut = detail == Detail::Short && !io.prefers_sentences;
    let parts = if is_cut {
        with_fitting_fixes(&as_shown(&answer.parts, io))
    } else {
        detail.parts_of(answer).clone()
    };
    super::parts::print_answer(&parts, &list_sentences(answer), detail, io)
}

/// A finding that the answer has `stated` gets the summary of its rule in place of its message.
pub(crate) fn print_section(
    reports: &[Report],
    stated: &[&Finding],
    colour: bool,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    match name {
        "skipped" => reports.iter().try_for_each(|report| print_skipped_checks(report, out)),
        _ => sorted_findings(reports).into_iter().try_for_each(|(_, finding, report)| {
            let (grade, ids) = (finding.grade.name(), finding.sources.join(", "));
            let note = format!("{grade}: {ids}; `callboard explain {}`", finding.code);
            let rule = by_code(finding.code).filter(|_| stated.iter().any(|one| std::ptr::eq(*one, finding)));
            let title = rule.map_or(finding.message.as_str(), |rule| rule.summary);
            print_diagnostic(build_diagnostic(finding, report, title, note), colour, out)
        }),
    }
}

fn print_skipped_checks(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    if report.not_checked.is_empty() {
        return Ok(());
    }
    writeln!(out, "not checked:")?;
    for skipped in &report.not_checked {
        let (object, detail) = (printable(&skipped.object), printable(&skipped.detail));
        writeln!(out, "  {:8} {:16} {object}: {detail}", skipped.code, skipped.why.name())?;
    }
    writeln!(out)
}

/// Prints the findings of severity `from` or above, with source snippets.
pub(crate) fn diagnostics(
    report: &Report,
    from: Severity,
    colour: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut shown = sorted_findings(std::slice::from_ref(report))
        .into_iter()
        .filter(|(_, finding, _)| finding.severity >= from);
    shown.try_for_each(|(_, finding, report)| {
        let note = format!("for more, run `callboard explain {}`", finding.code);
        print_diagnostic(build_diagnostic(finding, report, &finding.message, note), colour, out)
    })
}

fn print_diagnostic(diagnostic: Group<'_>, colour: bool, out: &mut dyn Write) -> io::Result<()> {
    let renderer = if colour { Renderer::styled() } else { Renderer::plain() }.term_width(DIAGNOSTIC_WIDTH);
    writeln!(out, "{}\n", escape_ci_log_commands(&renderer.render(&[diagnostic])))
}

fn build_diagnostic<'a>(finding: &'a Finding, report: &'a Report, title: &'a str, note: String) -> Group<'a> {
    let level = match finding.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
        Severity::Info => Level::INFO,
    };
    let mut group = Group::with_title(level.primary_title(printable(title)).id(finding.code));
    let places = snippet_locations(finding);
    for place in places.iter().copied() {
        let source = report.sources.get(place.source);
        group = match build_snippet(source, source.quotable_text(secrets::mask), finding, &places, place) {
            Some(snippet) => group.element(snippet),
            None => group.element(position_without_snippet(source, place)),
        };
    }
    if let Some(help) = &finding.help {
        group = group.element(Level::HELP.message(printable(help)));
    }
    group.element(Level::NOTE.message(note))
}

/// Maximum distance in bytes between two locations that share a snippet.
const MAX_BYTE_DISTANCE_IN_SNIPPET: usize = 16 * 1024;

/// Returns one source location for each snippet of a finding. Nearby locations share a snippet.
fn snippet_locations(finding: &Finding) -> Vec<Place> {
    let mut places: Vec<Place> = finding.place.into_iter().collect();
    for (place, _) in &finding.related {
        if !places.iter().any(|known| is_in_same_snippet(*known, *place)) {
            places.push(*place);
        }
    }
    places
}

fn is_in_same_snippet(one: Place, other: Place) -> bool {
    let apart = one.start.abs_diff(other.start).max(one.end.abs_diff(other.end));
    one.source == other.source && apart as usize <= MAX_BYTE_DISTANCE_IN_SNIPPET
}

fn position_without_snippet<'a>(source: &'a Source, place: Place) -> Origin<'a> {
    let position = source.position(place.start as usize);
    Origin::path(printable(&source.name)).line(position.line).char_column(position.column)
}

/// Builds the annotated source snippet around `place`; `None` if its lines are empty or too long.
fn build_snippet<'a>(
    source: &'a Source,
    masked: &str,
    finding: &'a Finding,
    places: &[Place],
    place: Place,
) -> Option<Snippet<'a, Annotation<'a>>> {
    let primary = finding.place.filter(|primary| is_in_same_snippet(place, *primary));
    let is_here =
        |related: &Place| places.iter().find(|known| is_in_same_snippet(**known, *related)) == Some(&place);
    let related: Vec<&(Place, String)> =
        finding.related.iter().filter(|(related, _)| is_here(related)).collect();
    let spans: Vec<Range<usize>> =
        primary.iter().copied().chain(related.iter().map(|(place, _)| *place)).map(Place::span).collect();
    let whole = expand_to_whole_lines(
        &source.text,
        spans.iter().map(|span| span.start).min()?,
        spans.iter().map(|span| span.end).max()?,
    );
    let text = masked.get(whole.clone())?;
    if text.trim().is_empty() || text.lines().any(|line| line.len() > MAX_SNIPPET_LINE_BYTES) {
        return None;
    }
    let drawn = sanitize_snippet(text);
    let drawn = drawn.trim_end_matches('\r');
    let to_snippet_span = |span: Range<usize>| {
        let byte = |byte: usize| {
            let before = text.get(..byte.clamp(whole.start, whole.end) - whole.start).unwrap_or(text);
            sanitize_snippet(before).len().min(drawn.len())
        };
        let (start, end) = (byte(span.start), byte(span.end));
        start..end.max(start)
    };
    let first_line = source.position(whole.start).line;
    let mut snippet =
        Snippet::source(drawn.to_owned()).line_start(first_line).path(printable(&source.name)).fold(true);
    if let Some(primary) = primary {
        snippet = snippet.annotation(AnnotationKind::Primary.span(to_snippet_span(primary.span())));
    }
    for (place, label) in related {
        snippet = snippet
            .annotation(AnnotationKind::Context.span(to_snippet_span(place.span())).label(printable(label)));
    }
    Some(snippet)
}

/// Prepares source text for a snippet: normalizes line endings, and replaces the invisible characters that
/// the renderer would print.
fn sanitize_snippet(text: &str) -> String {
    let is_invisible = |c: char| !c.is_ascii() && is_unprintable(c);
    text.replace("\r\n", "\n").replace(is_invisible, "\u{fffd}")
}

fn expand_to_whole_lines(text: &str, start: usize, end: usize) -> Range<usize> {
    let start = start.min(text.len());
    let end = end.clamp(start, text.len());
    let before = text.get(..start).and_then(|before| before.rfind('\n')).map_or(0, |newline| newline + 1);
    let after =
        text.get(end..).and_then(|after| after.find('\n')).map_or(text.len(), |newline| end + newline);
    before..after
}
