//! Finds the heading and the end of the output of `Format-Table`.

use std::ops::Range;

use super::console::{Context, Line, begins_block};
use super::grid::{self, ScreenLine};
use super::rows::Rows;
use super::schema::{Column, Schema};
use super::words;
use super::wrap::Widths;
use crate::import::record::{Export, is_heading};
use crate::import::states::has_state;

/// Wider than any console, and than `Out-String -Width 4096`.
const MAX_WIDTH: usize = 8192;
const MAX_COLUMNS: usize = 128;
const MAIL_WIDTH: usize = 80;
/// Forums put up to this many empty lines between two lines.
const MAX_EMPTY_LINES: usize = 3;

/// Whether a line is the dashes below a heading. Word processors make long dashes of them, and Markdown escapes the first.
pub(super) fn is_rule(line: &str) -> bool {
    let dashes = line.trim().trim_start_matches('\\');
    dashes.len() > 1 && dashes.chars().all(|c| " \t-\u{2013}\u{2014}\u{2015}\u{2212}\u{2500}".contains(c))
}

/// Whether a line has a tab or several blanks between two words.
pub(super) fn has_gap(line: &str) -> bool {
    line.trim().contains("  ") || line.trim().contains('\t')
}

/// Counts the empty lines at the start, if they are few and text follows.
pub(super) fn empty_lines(lines: &[Line<'_>]) -> Option<usize> {
    lines.iter().take(MAX_EMPTY_LINES + 1).position(|line| !line.text.trim().is_empty())
}

/// Whether a heading and its dashes begin here, rather than a last row above a closing line or a signature.
pub(super) fn is_underlined(lines: &[Line<'_>]) -> bool {
    let [first, rule, below @ ..] = lines else { return false };
    if !is_rule(rule.text) || has_state(first.text) {
        return false;
    }
    let words: Vec<&str> = first.text.split_whitespace().collect();
    let is_one_for_each = rule.text.trim().contains(' ') || words.len() == 1;
    is_heading(&words) || is_one_for_each && below.first().is_some_and(|row| !row.text.is_empty())
}

/// Reads one table, and returns the number of its lines.
pub(super) fn read(lines: &[Line<'_>], context: &Context<'_>, export: &mut Export) -> Option<usize> {
    let heading = Heading::parse(lines)?;
    let schema = Schema::new(heading.names, &context.command);
    let body = &lines[heading.length..];
    let continues_after_gap = |next: &str| {
        let is_row = || words::split(next, &schema, context.known).is_some();
        let has_states = schema.columns.contains(&Column::State);
        has_gap(next) && (has_state(next) || heading.is_double_spaced)
            || (has_states || heading.is_double_spaced)
                && schema.columns.len() > 1
                && !has_gap(lines[0].text)
                && is_row()
    };
    let mut length = 0;
    while let Some(empty) = empty_lines(&body[length..]) {
        let next = &body[length + empty..];
        if is_rule(next[0].text) || begins_block(next) || empty > 0 && !continues_after_gap(next[0].text) {
            break;
        }
        length += empty + 1;
    }
    let rows: Vec<Line<'_>> =
        body[..length].iter().filter(|line| !line.text.trim().is_empty()).copied().collect();
    let borders = grid::borders(&heading.spans, rows.iter().map(|row| ScreenLine::new(row.text)));
    let is_aligned = has_gap(lines[0].text)
        || rows.iter().take(2).any(|row| has_gap(row.text) || row.text.starts_with("   "));
    let widths = Widths::new(heading.spans[0].start, &borders);
    Rows { schema: &schema, borders, widths, is_aligned, context }.read(&rows, export);
    Some(heading.length + length)
}

/// The names of the columns, with or without dashes below them.
struct Heading {
    names: Vec<String>,
    spans: Vec<Range<usize>>,
    /// The number of its lines.
    length: usize,
    /// Whether an empty line stands above the dashes, and so probably above every row.
    is_double_spaced: bool,
}

impl Heading {
    fn parse(lines: &[Line<'_>]) -> Option<Heading> {
        Heading::parse_wrapped(lines).or_else(|| Heading::parse_line(lines))
    }

    /// Mail programs break long lines, so that the last heading and its dashes each get a line of their own.
    fn parse_wrapped(lines: &[Line<'_>]) -> Option<Heading> {
        let [first, rest, rule, rest_of_rule, ..] = lines else { return None };
        let name = Some(rest.text.trim())
            .filter(|name| name.chars().all(char::is_alphabetic) && !name.is_empty())?;
        if !is_rule(rule.text) || !is_rule(rest_of_rule.text) || rest_of_rule.text.trim().len() != name.len()
        {
            return None;
        }
        let mut heading = Heading::parse_line(&[*first, *rule])?;
        heading.names.push(name.to_owned());
        // The last column begins where no first half of a row reaches.
        let start = first.text.len() + MAIL_WIDTH;
        heading.spans.push(start..start + name.len());
        Some(Heading { length: 4, ..heading })
    }

    fn parse_line(lines: &[Line<'_>]) -> Option<Heading> {
        let text = Some(lines[0].text).filter(|text| text.len() <= MAX_WIDTH)?;
        let words: Vec<&str> = text.split_whitespace().collect();
        let rule_at = empty_lines(&lines[1..])
            .filter(|empty| {
                is_rule(lines[1 + empty].text) && (*empty == 0 || words == ["Name"] || is_heading(&words))
            })
            .map(|empty| empty + 1);
        let is_bare_heading = || {
            let is_property =
                |word: &&str| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphanumeric);
            words.iter().all(is_property) && is_heading(&words) && !text.contains('\t')
        };
        if words.is_empty() || words.len() > MAX_COLUMNS || rule_at.is_none() && !is_bare_heading() {
            return None;
        }
        let heading = ScreenLine::new(text);
        let (mut spans, dashes) =
            (heading.spans(), ScreenLine::new(lines[rule_at.unwrap_or(0)].text).spans());
        // The dashes tell a heading of two words from two headings.
        if (2..words.len()).contains(&dashes.len())
            && dashes.iter().all(|dash| spans.iter().any(|word| word.start == dash.start))
        {
            spans.clone_from(&dashes);
        }
        let names = spans.iter().map(|span| heading.text(span.clone())).collect();
        // Pasting often drops the indentation of the first line only.
        if dashes.iter().map(Range::len).eq(spans.iter().map(Range::len)) && dashes[0].start != spans[0].start
        {
            spans = dashes;
        }
        Some(Heading { names, spans, length: 1 + rule_at.unwrap_or(0), is_double_spaced: rule_at > Some(1) })
    }
}
