//! `Format-Table`. Names have blanks, so cells are told apart by their position.

use std::ops::Range;

use unicode_width::UnicodeWidthChar;

use super::console::{Line, begins_block};
use crate::import::record::{Export, Record, Value, column, has_state, is_heading, is_state};
use crate::words::resource_types::ResourceType;

/// Wider than any console, and than `Out-String -Width 4096`.
const WIDEST: usize = 8192;
const MOST_COLUMNS: usize = 128;
/// In a table that fills the narrowest console, the last column begins here or later.
const HALF_A_CONSOLE: usize = 39;
const DOES_NOT_FIT: &str = "a row that does not fit the columns of its table";
/// The right half of a wide character.
const SECOND_HALF: char = '\0';

/// Whether a line is the dashes below a heading. Word processors make long ones of them.
pub(super) fn is_rule(line: &str) -> bool {
    line.trim().len() > 1 && line.chars().all(|c| " \t-\u{2013}\u{2014}".contains(c))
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

/// One table. Gives the number of its lines.
pub(super) fn read(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let has_rule = lines.get(1).is_some_and(|line| is_rule(line.text));
    let words: Vec<&str> = lines[0].text.split_whitespace().collect();
    let is_bare_heading = || {
        is_heading(&words)
            && words
                .iter()
                .all(|word| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphanumeric))
            && !lines[0].text.contains('\t')
    };
    if words.is_empty()
        || words.len() > MOST_COLUMNS
        || lines[0].text.len() > WIDEST
        || !has_rule && !is_bare_heading()
    {
        return None;
    }
    let heading = on_screen(lines[0].text);
    // The dashes tell a heading of two words from two headings.
    let by_rule = Some(spans(&on_screen(lines[usize::from(has_rule)].text)))
        .filter(|spans| (2..words.len()).contains(&spans.len()));
    let columns = by_rule.unwrap_or_else(|| spans(&heading));
    let names: Vec<String> = columns.iter().map(|span| cell(&heading, span.clone())).collect();
    let body = &lines[1 + usize::from(has_rule)..];
    let goes_on = |at: usize| match body[at].text.trim() {
        "" => body
            .get(at + 1)
            .is_some_and(|next| next.text.contains("  ") && next.text.split_whitespace().any(is_state)),
        text => !is_rule(text) && !begins_block(&body[at..]),
    };
    let length = (0..body.len()).take_while(|at| goes_on(*at)).count();
    let rows: Vec<&Line<'_>> = body[..length].iter().filter(|line| !line.text.trim().is_empty()).collect();
    let screen: Vec<Vec<char>> = rows.iter().map(|row| on_screen(row.text)).collect();
    let borders = borders(&columns, &screen);
    let state = names.iter().position(|name| column(name) == "state");
    let columns_of_words: Vec<bool> =
        names.iter().map(|name| ["ownernode", "node", "id"].contains(&column(name).as_str())).collect();
    let mut table: Vec<(usize, Vec<String>)> = Vec::new();
    let mut follows_row = false;
    for (row, shown) in rows.iter().zip(&screen) {
        let may_continue = std::mem::replace(&mut follows_row, true);

        match cells(row.text, shown, &borders, &columns_of_words, state) {
            // The end of a key that the console has wrapped.
            Some(cells) if cells[0].ends_with('=') => export.skip(row.number, DOES_NOT_FIT),
            Some(cells) if !cells[0].is_empty() && state.is_none_or(|state| !cells[state].is_empty()) => {
                table.push((row.number, cells));
            }
            Some(cells)
                if may_continue
                    && table.last_mut().is_some_and(|(_, above)| continues(above, &cells, &borders)) => {}
            _ => {
                export.skip_row(row.number, has_state(row.text), DOES_NOT_FIT);
                follows_row = false;
            }
        }
    }
    for (line, cells) in table {
        let mut record = Record { line, ..Record::default() };
        names.iter().zip(&cells).for_each(|(name, text)| record.put(name, Value::printed(text), line));
        export.records.push(record);
    }
    Some(1 + usize::from(has_rule) + length)
}

/// One character for each column of the screen.
fn on_screen(line: &str) -> Vec<char> {
    line.chars()
        .flat_map(|c| std::iter::once(c).chain((c.width() == Some(2)).then_some(SECOND_HALF)))
        .collect()
}

fn spans(line: &[char]) -> Vec<Range<usize>> {
    let mut at = 0;
    line.split(|c| c.is_whitespace())
        .map(|word| {
            at += word.len() + 1;
            at - word.len() - 1..at - 1
        })
        .filter(|span| !span.is_empty())
        .collect()
}

fn cell(row: &[char], span: Range<usize>) -> String {
    row[span.start.min(row.len())..span.end.min(row.len())]
        .iter()
        .filter(|c| **c != SECOND_HALF)
        .collect::<String>()
        .trim()
        .to_owned()
}

/// Between each two headings, the last position that is blank in the most rows. Numbers are set to the right, and may begin
/// before their heading.
fn borders(columns: &[Range<usize>], rows: &[Vec<char>]) -> Vec<usize> {
    let mut filled = vec![0_usize; columns.last().map_or(0, |last| last.end)];
    for row in rows {
        filled.iter_mut().zip(row).for_each(|(count, c)| *count += usize::from(*c != ' '));
    }
    columns
        .windows(2)
        .map(|pair| (pair[0].end..pair[1].start).rev().min_by_key(|at| filled[*at]).unwrap_or(pair[0].end))
        .collect()
}

/// By position; where pasting has moved them, by wide gaps, or by words. `is_word` marks the columns without blanks.
fn cells(
    text: &str,
    row: &[char],
    borders: &[usize],
    is_word: &[bool],
    state: Option<usize>,
) -> Option<Vec<String>> {
    let count = borders.len() + 1;
    let by_gaps: Vec<String> = text
        .split('\t')
        .flat_map(|part| part.split("  "))
        .map(str::trim)
        .filter(|cell| !cell.is_empty())
        .map(str::to_owned)
        .collect();
    if by_gaps.len() == count {
        return Some(by_gaps);
    }
    if !text.contains('\t') && borders.iter().all(|at| row.get(*at).is_none_or(|c| *c == ' ')) {
        let ends = borders.iter().copied().chain([row.len().max(borders.last().copied().unwrap_or(0))]);
        let cells: Vec<String> =
            [0].iter().chain(borders).zip(ends).map(|(start, end)| cell(row, *start..end)).collect();
        // Collapsed blanks can fall on the borders by chance.
        if !cells.iter().zip(is_word).any(|(cell, is_word)| *is_word && cell.contains(' ')) {
            return Some(cells);
        }
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    if let Some(cells) = of_resource(&words).filter(|_| (count, state) == (4, Some(1))) {
        return Some(cells);
    }
    let only_name_has_blanks = state == Some(count - 1) && (1..count - 1).all(|at| is_word[at]);
    let extra = words.len().checked_sub(count).filter(|extra| *extra == 0 || only_name_has_blanks)?;
    is_state(words[state? + extra]).then(|| {
        [words[..=extra].join(" ")]
            .into_iter()
            .chain(words[extra + 1..].iter().map(|word| (*word).to_owned()))
            .collect()
    })
}

/// Name, state, role and type, where one word is a state and the last words are a known type.
fn of_resource(words: &[&str]) -> Option<Vec<String>> {
    let state = words
        .iter()
        .position(|word| is_state(word))
        .filter(|at| !words[at + 1..].iter().any(|word| is_state(word)))?;
    let rest = words[state + 1..].join(" ");
    let (role, kind) = ResourceType::NAMED
        .iter()
        .filter_map(|(_, kind)| Some((rest.strip_suffix(kind)?.strip_suffix(' ')?, *kind)))
        .max_by_key(|(_, kind)| kind.len())?;
    Some([&words[..state].join(" "), words[state], role, kind].map(str::to_owned).to_vec())
}

/// Appends the second line of wrapped cells. A cell is wrapped only where the next word had no room.
fn continues(above: &mut [String], cells: &[String], borders: &[usize]) -> bool {
    let width =
        |at: usize| Some(borders.get(at)? - at.checked_sub(1).map_or(0, |before| borders[before] + 1));
    let length = |text: &str| on_screen(text).len();
    let had_room = |at: usize| {
        width(at)
            .is_some_and(|width| length(&above[at]) + cells[at].split(' ').next().map_or(0, length) < width)
    };
    let filled: Vec<usize> = (0..cells.len()).filter(|at| !cells[*at].is_empty()).collect();
    // A line of prose has only a first cell too, and must not become part of a name.
    let is_prose = cells[0].ends_with(['.', ',', '?', '!', ':', '`', '>'])
        || !cells[0].contains(' ') && borders.last() < Some(&HALF_A_CONSOLE);
    if filled.iter().any(|at| had_room(*at)) || filled == [0] && is_prose {
        return false;
    }
    for at in filled {
        if width(at) != Some(length(&above[at])) || above[at].contains(' ') {
            above[at].push(' ');
        }
        above[at].push_str(&cells[at]);
    }
    true
}
