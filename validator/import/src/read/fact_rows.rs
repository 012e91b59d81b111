//! Reads the rows of the query that are about one instance, wherever they stand in a text.
//!
//! Each row has a keyword, and only its last cell is free text. So it needs no heading, and no guess at the
//! columns that Management Studio puts before it. There can be tens of thousands, so they are taken out before
//! the slower readers see the text.

use crate::instances::fact::{InstanceFact, Subject, strip_ellipsis};
use crate::record::ParsedExport;
use crate::times::is_time;

const SEPARATORS: [char; 4] = ['\t', ',', ';', '|'];

/// Adds the rows to `export`. Returns the text with empty lines in their place; `None` if it has none.
pub(super) fn take_rows(text: &str, export: &mut ParsedExport) -> Option<String> {
    if !["WAS_READ", "NOT_READ", "fact_detail", "HAS_"].iter().any(|mark| text.contains(mark)) {
        return None;
    }
    // sqlcmd and Management Studio print counts, and never put dots in place of the end of a cell.
    let has_counts = text.lines().any(|line| line.starts_with('(') && is_frame(line));
    let mut rest = String::new();
    // Whether the lines since the last heading or row of these results were only dashes and counts.
    let mut is_in_result = false;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let mut fact = parse_row(number, line.trim_ascii_end());
        if let Some(fact) = &mut fact {
            fact.is_damaged |= !has_counts && strip_ellipsis(&fact.name).is_some() && line.contains("  ");
        }
        let is_own = fact.is_some()
            || line.contains("read_on") && line.contains("fact_detail")
            || is_in_result && is_frame(line);
        is_in_result = is_own;
        export.instance_facts.extend(fact);
        rest.push_str(if is_own { "\n" } else { line });
    }
    Some(rest)
}

/// Returns whether a line is one that the tools print around rows: dashes, a count, or nothing.
fn is_frame(line: &str) -> bool {
    let line = line.trim();
    line.trim_matches(|c: char| "-: ".contains(c) || SEPARATORS.contains(&c)).is_empty()
        || line.starts_with('(') && line.ends_with(')')
        || line.starts_with("Completion time:")
}

fn is_border(c: char) -> bool {
    c == ' ' || c == '"' || SEPARATORS.contains(&c)
}

fn skip_blanks(text: &str) -> &str {
    // Most of a padded row is blanks, so they are skipped in blocks.
    let mut rest = text;
    while let Some(after) = rest.strip_prefix("                ") {
        rest = after;
    }
    rest.trim_start_matches(' ')
}

/// Finds the first keyword, with its span. Each has an underscore after three letters.
fn find_keyword(line: &str) -> Option<(Subject, std::ops::Range<usize>)> {
    memchr::memchr_iter(b'_', line.as_bytes()).find_map(|underscore| {
        let start = underscore.checked_sub(3)?;
        if !line.get(..start)?.ends_with(is_border) {
            return None;
        }
        let word = line[start..].split(is_border).next()?;
        Some((Subject::named(word)?, start..start + word.len()))
    })
}

fn parse_row(number: usize, line: &str) -> Option<InstanceFact> {
    // The comments of the query name the keywords.
    if line.trim_start().starts_with("-- ") {
        return None;
    }
    let (subject, end) = find_keyword(line)?;
    let server = line[..end.start].trim_ascii_end().rsplit(is_border).find(|word| !word.is_empty())?;
    // A list has `fact : HAS_LOGIN` on a line of its own, and is read as a record.
    if server == ":" {
        return None;
    }
    let rest = line[end.end..].trim_start_matches(['"', ' ']);
    let separator = rest.chars().next().filter(|c| SEPARATORS.contains(c)).unwrap_or(' ');
    let mut rest = rest.strip_prefix(separator).unwrap_or(rest);
    let mut word = || {
        let start = skip_blanks(rest);
        // A spreadsheet quotes `1,440` between commas.
        let quoted = start.strip_prefix('"').and_then(|inner| inner.find('"')).unwrap_or_default();
        let end = quoted + start[quoted..].find(separator)?;
        rest = &start[end + 1..];
        Some(start[..end].trim().trim_matches('"'))
    };
    let state = word();
    let detail = word();
    // Between blanks, a local time has several words. The name of the part has one.
    if subject == Subject::WasRead
        && separator == ' '
        && let Some((first, (others, part))) = detail.zip(rest.trim().rsplit_once(' '))
    {
        let time = format!("{first} {}", others.trim());
        if is_time(&time) {
            return Some(InstanceFact::new(number, server, subject, [state, Some(&time), Some(part)]));
        }
    }
    let cells = [state, detail];
    let name = if cells[1].is_some() {
        unquote(skip_blanks(rest).trim_end_matches(separator).trim())
    } else {
        String::new()
    };
    Some(InstanceFact::new(number, server, subject, [cells[0], cells[1], Some(&name)]))
}

fn unquote(cell: &str) -> String {
    let inner = cell.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    inner.map_or_else(|| cell.to_owned(), |inner| inner.replace("\"\"", "\""))
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_row_is_the_same_in_every_layout() {
        for line in [
            r"N1\A HAS_JOB enabled - Load, then save",
            r"N1\A      HAS_JOB    enabled    -       Load, then save",
            r"N1\A,HAS_JOB,enabled,-,Load, then save",
            r"N1\A   ;HAS_JOB  ;enabled ;-    ;Load, then save;;",
            r#""N1\A","HAS_JOB","enabled","-","Load, then save""#,
            "Main site 1\tCORP\\dba\tN1\\A\tHAS_JOB\tenabled\t-\tLoad, then save",
            r"| N1\A | HAS_JOB | enabled | - | Load, then save |",
        ] {
            let fact = parse_row(1, line).expect(line);
            assert_eq!(
                [&*fact.server, &fact.state, &fact.detail, &fact.name],
                [r"N1\A", "enabled", "-", "Load, then save"]
            );
        }
    }

    #[test]
    fn a_row_that_is_cut_spoils_its_part() {
        for line in ["N1 HAS_LOGIN enabled 0x01", "N1 HAS_LOGIN ena... 0x01A2 shop", "N1,HAS_LOGIN"] {
            let fact = parse_row(1, line).expect(line);
            assert!(fact.is_damaged, "{line}");
        }
    }
}
