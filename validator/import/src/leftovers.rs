//! Cleans up after an import was merged into an edited estate: restores the user's dropped comments, and
//! comments out references to removed objects.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use callboard_check::check;
use callboard_check::finding::{Finding, Severity};
use callboard_check::source::files::MemoryFiles;
use toml_parser::lexer::TokenKind;

use super::estate::ESTATE_FILE_NAME;

/// The codes of the errors that a reference to a removed table causes: missing key, unknown name and broken
/// dependency.
const DANGLING_REFERENCE_CODES: [&str; 3] = ["SYN005", "SYN006", "CLU001"];
/// The limit on passes that comment out dangling references. Removing one table can break another.
const MAX_CLEANUP_ROUNDS: usize = 16;
const MAX_LINES_PER_VALUE: usize = 200;
const ORPHANED_COMMENTS_HEADER: &str = "# Comments on things that the exports no longer have:";

/// Iterates over the byte ranges of the comments in a TOML text.
fn comment_spans(text: &str) -> impl Iterator<Item = Range<usize>> {
    let tokens = toml_parser::Source::new(text).lex();
    tokens
        .filter(|token| token.kind() == TokenKind::Comment)
        .map(|token| token.span().start()..token.span().end())
}

/// Appends the comments of the user's `edited` estate that the merge has dropped with their key or table.
pub(super) fn append_dropped_user_comments(last: &str, edited: &str, merged: &mut String) {
    let mut present: BTreeMap<&str, usize> = BTreeMap::new();
    for comment in comment_spans(merged) {
        *present.entry(merged[comment].trim_end()).or_default() += 1;
    }
    let generated: BTreeSet<&str> = comment_spans(last).map(|comment| last[comment].trim_end()).collect();
    let mut lost = String::new();
    for comment in comment_spans(edited) {
        let text = edited[comment.clone()].trim_end();
        match present.get_mut(text) {
            Some(count @ 1..) => *count -= 1,
            _ if generated.contains(text) => {}
            _ => {
                // A comment at the end of a line means little without that line.
                let before = edited[..comment.start].rsplit('\n').next().unwrap_or_default().trim_start();
                lost.extend([if before.is_empty() { "" } else { "# " }, before, text, "\n"]);
            }
        }
    }
    if !lost.is_empty() {
        merged.extend(["\n", ORPHANED_COMMENTS_HEADER, "\n", &lost]);
    }
}

/// A key or table of the estate that was turned into a comment, because it refers to a removed object.
pub(super) struct CommentedOutItem {
    pub(super) line: usize,
    /// The name of the table, if a whole one with a name was removed.
    pub(super) table_name: Option<String>,
    /// The finding that tells the user what was commented out, and why.
    pub(super) message: String,
}

impl CommentedOutItem {
    fn new(lines: &[String], line: usize, error: &Finding) -> CommentedOutItem {
        let name = |line: &String| Some(line.parse::<toml::Table>().ok()?.get("name")?.as_str()?.to_owned());
        let kind = parse_table_header(&lines[0]);
        let table = kind.and_then(|_| lines.iter().find_map(name));
        let what = match (kind, &table) {
            (Some(kind), Some(name)) => format!("{kind} `{name}`"),
            (Some(kind), None) => format!("this {kind}"),
            (None, _) => format!("`{}`", lines[0].split('=').next().unwrap_or_default().trim()),
        };
        CommentedOutItem {
            line,
            table_name: table,
            message: format!("{what} is now a comment, because after this import {}", error.message),
        }
    }
}

/// Comments out the keys and tables of the merged estate that refer to objects which no longer exist. An
/// error that the generated estate in `files` or the user's `edited` one already has is left alone.
pub(super) fn comment_out_dangling_references(
    files: &MemoryFiles,
    edited: &str,
    merged: &mut String,
) -> Vec<CommentedOutItem> {
    let mut trial = files.clone();
    let mut errors_of = |text: &str| {
        trial.0.insert(ESTATE_FILE_NAME.to_owned(), text.as_bytes().to_vec());
        find_dangling_references(&trial)
    };
    let mut found = errors_of(merged);
    if found.is_empty() {
        return Vec::new();
    }
    let old: BTreeSet<String> = errors_of(edited)
        .into_iter()
        .chain(find_dangling_references(files))
        .map(|(_, error)| error.message)
        .collect();
    let mut lines: Vec<String> = merged.lines().map(str::to_owned).collect();
    let mut findings = Vec::new();
    for _ in 0..MAX_CLEANUP_ROUNDS {
        found.retain(|(_, error)| !old.contains(&error.message));
        if found.is_empty() {
            break;
        }
        // A table sorts before the keys inside it, which then need no finding of their own.
        let mut broken: Vec<_> =
            found.iter().filter_map(|(line, error)| Some((lines_to_remove(&lines, *line)?, error))).collect();
        broken.sort_by_key(|(span, _)| span.start);
        for (span, error) in broken {
            if is_blank_or_comment(&lines[span.start]) {
                continue;
            }
            findings.push(CommentedOutItem::new(&lines[span.clone()], span.start + 1, error));
            lines[span]
                .iter_mut()
                .filter(|line| !is_blank_or_comment(line))
                .for_each(|line| line.insert_str(0, "# "));
        }
        *merged = lines.join("\n") + "\n";
        found = errors_of(merged);
    }
    findings
}

/// Returns the dangling references of an estate, each with the index of its line.
fn find_dangling_references(files: &MemoryFiles) -> Vec<(usize, Finding)> {
    let report = check::estate(files, ESTATE_FILE_NAME);
    let dangling = report.findings.iter().filter(|finding| {
        finding.severity == Severity::Error && DANGLING_REFERENCE_CODES.contains(&finding.code)
    });
    dangling
        .filter_map(|error| {
            let place =
                error.place.filter(|place| report.sources.get(place.source).name == ESTATE_FILE_NAME)?;
            Some((report.sources.position(place).line.checked_sub(1)?, error.clone()))
        })
        .collect()
}

fn is_blank_or_comment(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

fn parse_table_header(line: &str) -> Option<&str> {
    Some(line.trim_start().strip_prefix('[')?.split(']').next()?.trim_start_matches('[').trim())
}

/// Returns the lines of the estate to comment out for an error in the line `at`: those of its key, or of the
/// whole TOML table if the key is required.
fn lines_to_remove(lines: &[String], at: usize) -> Option<Range<usize>> {
    let start = lines.get(..=at)?.iter().rposition(|line| {
        !is_blank_or_comment(line) && (line.contains('=') || parse_table_header(line).is_some())
    })?;
    let key = lines[start].split('=').next().unwrap_or_default().trim();
    if parse_table_header(&lines[start]).is_none()
        && !["group", "resource", "availability-group", "connects-to"].contains(&key)
    {
        let ends = start + 1..=lines.len().min(start + MAX_LINES_PER_VALUE);
        return ends
            .into_iter()
            .find(|end| lines[start..*end].join("\n").parse::<toml::Table>().is_ok())
            .map(|end| start..end);
    }
    let start = lines[..=start].iter().rposition(|line| parse_table_header(line).is_some())?;
    let children = format!("{}.", parse_table_header(&lines[start])?);
    let is_inside =
        |line: &&String| parse_table_header(line).is_none_or(|other| other.starts_with(&children));
    let end = start + 1 + lines[start + 1..].iter().take_while(is_inside).count();
    Some(start..start + 1 + lines[start..end].iter().rposition(|line| !is_blank_or_comment(line))?)
}
