//! Finds the heading and the end of the output of `Format-Table`.

use std::ops::Range;

use super::console::{ConsoleLine, ConsoleParseContext, begins_listing};
use super::grid::{self, ScreenLine};
use super::rows::RowReader;
use super::schema::{ColumnType, TableSchema};
use super::words;
use super::wrap::ColumnWidths;
use crate::record::{ParsedExport, is_table_heading};
use crate::states::contains_state_name;

/// The length limit for a table's heading, above the width of any console and of `Out-String -Width 4096`.
const MAX_HEADING_WIDTH: usize = 8192;
const MAX_COLUMNS: usize = 128;
const EMAIL_WRAP_WIDTH: usize = 80;
/// The largest number of empty lines that forums insert between two pasted lines.
const MAX_EMPTY_LINES_BETWEEN_ROWS: usize = 3;

/// Whether a line is the dashes below a heading. Word processors make long dashes of them, and Markdown
/// escapes the first.
pub(super) fn is_underline(line: &str) -> bool {
    let dashes = line.trim().trim_start_matches('\\');
    dashes.len() > 1 && dashes.chars().all(|c| " \t-\u{2013}\u{2014}\u{2015}\u{2212}\u{2500}".contains(c))
}

/// Whether a line has a tab or several blanks between two words.
pub(super) fn has_wide_gap(line: &str) -> bool {
    line.trim().contains("  ") || line.trim().contains('\t')
}

/// Counts the empty lines before the next text. `None` if there are too many, or no text follows.
pub(super) fn count_leading_empty_lines(lines: &[ConsoleLine<'_>]) -> Option<usize> {
    lines.iter().take(MAX_EMPTY_LINES_BETWEEN_ROWS + 1).position(|line| !line.text.trim().is_empty())
}

/// Whether these lines begin with a table's heading and its dashes, rather than with a last row above a
/// closing line or a signature.
pub(super) fn begins_underlined_heading(lines: &[ConsoleLine<'_>]) -> bool {
    let [first, rule, below @ ..] = lines else { return false };
    if !is_underline(rule.text) || contains_state_name(first.text) {
        return false;
    }
    let words: Vec<&str> = first.text.split_whitespace().collect();
    let is_one_for_each = rule.text.trim().contains(' ') || words.len() == 1;
    is_table_heading(&words) || is_one_for_each && below.first().is_some_and(|row| !row.text.is_empty())
}

/// Reads one table of `Format-Table` output, and returns the number of lines consumed.
pub(super) fn read_table(
    lines: &[ConsoleLine<'_>],
    context: &ConsoleParseContext<'_>,
    export: &mut ParsedExport,
) -> Option<usize> {
    let heading = TableHeading::parse(lines)?;
    let schema = TableSchema::new(heading.names, &context.command);
    let body = &lines[heading.line_count..];
    let continues_after_gap = |next: &str| {
        let is_row = || words::split_row_by_content(next, &schema, context.known_names).is_some();
        let has_states = schema.columns.contains(&ColumnType::State);
        has_wide_gap(next) && (contains_state_name(next) || heading.is_double_spaced)
            || (has_states || heading.is_double_spaced)
                && schema.columns.len() > 1
                && !has_wide_gap(lines[0].text)
                && is_row()
    };
    let mut length = 0;
    while let Some(empty) = count_leading_empty_lines(&body[length..]) {
        let next = &body[length + empty..];
        if is_underline(next[0].text)
            || begins_listing(next)
            || empty > 0 && !continues_after_gap(next[0].text)
        {
            break;
        }
        length += empty + 1;
    }
    let rows: Vec<ConsoleLine<'_>> =
        body[..length].iter().filter(|line| !line.text.trim().is_empty()).copied().collect();
    let borders =
        grid::find_column_borders(&heading.column_spans, rows.iter().map(|row| ScreenLine::new(row.text)));
    let is_aligned = has_wide_gap(lines[0].text)
        || rows.iter().take(2).any(|row| has_wide_gap(row.text) || row.text.starts_with("   "));
    let widths = ColumnWidths::new(heading.column_spans[0].start, &borders);
    RowReader {
        schema: &schema,
        column_borders: borders,
        column_widths: widths,
        has_aligned_columns: is_aligned,
        parse_context: context,
    }
    .read_rows(&rows, export);
    Some(heading.line_count + length)
}

/// The heading of a console table: the names and screen positions of its columns.
struct TableHeading {
    names: Vec<String>,
    column_spans: Vec<Range<usize>>,
    /// The number of lines that the heading takes, including its dashes.
    line_count: usize,
    /// Whether an empty line stands above the dashes, and so probably above every row.
    is_double_spaced: bool,
}

impl TableHeading {
    fn parse(lines: &[ConsoleLine<'_>]) -> Option<TableHeading> {
        TableHeading::parse_wrapped(lines).or_else(|| TableHeading::parse_single_line(lines))
    }

    /// Parses a heading that a mail program has wrapped, so that the last column name and its dashes each
    /// have a line of their own.
    fn parse_wrapped(lines: &[ConsoleLine<'_>]) -> Option<TableHeading> {
        let [first, rest, rule, rest_of_rule, ..] = lines else { return None };
        let name = Some(rest.text.trim())
            .filter(|name| name.chars().all(char::is_alphabetic) && !name.is_empty())?;
        if !is_underline(rule.text)
            || !is_underline(rest_of_rule.text)
            || rest_of_rule.text.trim().len() != name.len()
        {
            return None;
        }
        let mut heading = TableHeading::parse_single_line(&[*first, *rule])?;
        heading.names.push(name.to_owned());
        // The last column begins where no first half of a row reaches.
        let start = first.text.len() + EMAIL_WRAP_WIDTH;
        heading.column_spans.push(start..start + name.len());
        Some(TableHeading { line_count: 4, ..heading })
    }

    fn parse_single_line(lines: &[ConsoleLine<'_>]) -> Option<TableHeading> {
        let text = Some(lines[0].text).filter(|text| text.len() <= MAX_HEADING_WIDTH)?;
        let words: Vec<&str> = text.split_whitespace().collect();
        let rule_at = count_leading_empty_lines(&lines[1..])
            .filter(|empty| {
                is_underline(lines[1 + empty].text)
                    && (*empty == 0 || words == ["Name"] || is_table_heading(&words))
            })
            .map(|empty| empty + 1);
        let is_bare_heading = || {
            let is_property =
                |word: &&str| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphanumeric);
            words.iter().all(is_property) && is_table_heading(&words) && !text.contains('\t')
        };
        if words.is_empty() || words.len() > MAX_COLUMNS || rule_at.is_none() && !is_bare_heading() {
            return None;
        }
        let heading = ScreenLine::new(text);
        let (mut spans, dashes) =
            (heading.word_spans(), ScreenLine::new(lines[rule_at.unwrap_or(0)].text).word_spans());
        // The dashes tell a heading of two words from two headings.
        if (2..words.len()).contains(&dashes.len())
            && dashes.iter().all(|dash| spans.iter().any(|word| word.start == dash.start))
        {
            spans.clone_from(&dashes);
        }
        let names = spans.iter().map(|span| heading.text_in_span(span.clone())).collect();
        // Pasting often drops the indentation of the first line only.
        if dashes.iter().map(Range::len).eq(spans.iter().map(Range::len)) && dashes[0].start != spans[0].start
        {
            spans = dashes;
        }
        Some(TableHeading {
            names,
            column_spans: spans,
            line_count: 1 + rule_at.unwrap_or(0),
            is_double_spaced: rule_at > Some(1),
        })
    }
}
