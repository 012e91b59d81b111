//! Cleans up after a merge: no comment of the user is lost, and nothing refers to what the cluster no longer has.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use toml_parser::lexer::TokenKind;

use super::estate::ESTATE;
use crate::check;
use crate::finding::{Finding, Severity};
use crate::source::files::MemoryFiles;

/// The errors that a reference to a removed table causes: missing key, unknown name and broken dependency.
const DANGLING: [&str; 3] = ["SYN005", "SYN006", "CLU001"];
/// Removing a table can break the next one.
const MAX_ROUNDS: usize = 16;
const MAX_VALUE_LINES: usize = 200;
const ORPHANS: &str = "# Comments on things that the exports no longer have:";

/// Returns the position of each comment.
fn comments(text: &str) -> impl Iterator<Item = Range<usize>> {
    let tokens = toml_parser::Source::new(text).lex();
    tokens
        .filter(|token| token.kind() == TokenKind::Comment)
        .map(|token| token.span().start()..token.span().end())
}

/// Appends the comments that the user wrote into `theirs` and that the merge has dropped with their key or table.
pub(super) fn restore_comments(last: &str, theirs: &str, merged: &mut String) {
    let mut present: BTreeMap<&str, usize> = BTreeMap::new();
    for comment in comments(merged) {
        *present.entry(merged[comment].trim_end()).or_default() += 1;
    }
    let generated: BTreeSet<&str> = comments(last).map(|comment| last[comment].trim_end()).collect();
    let mut lost = String::new();
    for comment in comments(theirs) {
        let text = theirs[comment.clone()].trim_end();
        match present.get_mut(text) {
            Some(count @ 1..) => *count -= 1,
            _ if generated.contains(text) => {}
            _ => {
                // A comment at the end of a line means little without that line.
                let before = theirs[..comment.start].rsplit('\n').next().unwrap_or_default().trim_start();
                lost.extend([if before.is_empty() { "" } else { "# " }, before, text, "\n"]);
            }
        }
    }
    if !lost.is_empty() {
        merged.extend(["\n", ORPHANS, "\n", &lost]);
    }
}

/// A key or table that was turned into a comment.
pub(super) struct Removal {
    pub(super) line: usize,
    /// The name of the table, if a whole one with a name was removed.
    pub(super) table: Option<String>,
    /// The finding for the user.
    pub(super) text: String,
}

impl Removal {
    fn new(lines: &[String], line: usize, error: &Finding) -> Removal {
        let name = |line: &String| Some(line.parse::<toml::Table>().ok()?.get("name")?.as_str()?.to_owned());
        let kind = heading(&lines[0]);
        let table = kind.and_then(|_| lines.iter().find_map(name));
        let what = match (kind, &table) {
            (Some(kind), Some(name)) => format!("{kind} `{name}`"),
            (Some(kind), None) => format!("this {kind}"),
            (None, _) => format!("`{}`", lines[0].split('=').next().unwrap_or_default().trim()),
        };
        Removal {
            line,
            table,
            text: format!("{what} is now a comment, because after this import {}", error.message),
        }
    }
}

/// Turns the keys and tables into comments that the merge has left without what they refer to.
/// `files` has the new estate, and `theirs` is the user's; an error that either has already is left alone.
pub(super) fn comment_out_dangling(files: &MemoryFiles, theirs: &str, merged: &mut String) -> Vec<Removal> {
    let mut trial = files.clone();
    let mut errors_of = |text: &str| {
        trial.0.insert(ESTATE.to_owned(), text.as_bytes().to_vec());
        errors(&trial)
    };
    let mut found = errors_of(merged);
    if found.is_empty() {
        return Vec::new();
    }
    let old: BTreeSet<String> =
        errors_of(theirs).into_iter().chain(errors(files)).map(|(_, error)| error.message).collect();
    let mut lines: Vec<String> = merged.lines().map(str::to_owned).collect();
    let mut findings = Vec::new();
    for _ in 0..MAX_ROUNDS {
        found.retain(|(_, error)| !old.contains(&error.message));
        if found.is_empty() {
            break;
        }
        // A table sorts before the keys inside it, which then need no finding of their own.
        let mut broken: Vec<_> =
            found.iter().filter_map(|(line, error)| Some((to_remove(&lines, *line)?, error))).collect();
        broken.sort_by_key(|(span, _)| span.start);
        for (span, error) in broken {
            if is_comment(&lines[span.start]) {
                continue;
            }
            findings.push(Removal::new(&lines[span.clone()], span.start + 1, error));
            lines[span].iter_mut().filter(|line| !is_comment(line)).for_each(|line| line.insert_str(0, "# "));
        }
        *merged = lines.join("\n") + "\n";
        found = errors_of(merged);
    }
    findings
}

/// Returns the dangling references of an estate, each with the index of its line.
fn errors(files: &MemoryFiles) -> Vec<(usize, Finding)> {
    let report = check::estate(files, ESTATE);
    let dangling =
        report.findings.iter().filter(|one| one.severity == Severity::Error && DANGLING.contains(&one.code));
    dangling
        .filter_map(|error| {
            let place = error.place.filter(|place| report.sources.get(place.source).name == ESTATE)?;
            Some((report.sources.position(place).line.checked_sub(1)?, error.clone()))
        })
        .collect()
}

fn is_comment(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

fn heading(line: &str) -> Option<&str> {
    Some(line.trim_start().strip_prefix('[')?.split(']').next()?.trim_start_matches('[').trim())
}

/// Returns the lines to remove for an error in the line `at`: its key, or its whole table if that can't do without the key.
fn to_remove(lines: &[String], at: usize) -> Option<Range<usize>> {
    let start = lines
        .get(..=at)?
        .iter()
        .rposition(|line| !is_comment(line) && (line.contains('=') || heading(line).is_some()))?;
    let key = lines[start].split('=').next().unwrap_or_default().trim();
    if heading(&lines[start]).is_none() && !["group", "resource", "availability-group"].contains(&key) {
        let ends = start + 1..=lines.len().min(start + MAX_VALUE_LINES);
        return ends
            .into_iter()
            .find(|end| lines[start..*end].join("\n").parse::<toml::Table>().is_ok())
            .map(|end| start..end);
    }
    let start = lines[..=start].iter().rposition(|line| heading(line).is_some())?;
    let children = format!("{}.", heading(&lines[start])?);
    let is_inside = |line: &&String| heading(line).is_none_or(|other| other.starts_with(&children));
    let end = start + 1 + lines[start + 1..].iter().take_while(is_inside).count();
    Some(start..start + 1 + lines[start..end].iter().rposition(|line| !is_comment(line))?)
}
