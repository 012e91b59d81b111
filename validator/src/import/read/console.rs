//! Text as people copy it from a console: prompts, tables, lists and CSV, in any order.

use super::{cluster_exe, delimited, directory, query, table};
use crate::import::record::{Export, Kind, Record, Value, column, is_heading};
use crate::words::names::after;

/// A line, without what a mail or a script put in front of it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Line<'a> {
    pub(super) number: usize,
    pub(super) text: &'a str,
}

pub(super) fn read(text: &str, export: &mut Export) {
    let text = text.replace('\u{a0}', " ").replace('\u{feff}', "");
    let lines = tidy(&text);
    let groups = cluster_exe::groups(&lines);
    for block in lines.chunk_by(|_, next| command(next.text).is_none()) {
        let (first, typed) = (export.records.len(), command(block[0].text));
        let mut rest = &block[usize::from(typed.is_some())..];
        while let [line, ..] = rest {
            let taken = if line.text.trim_matches([',', ';', '\t', ' ']).is_empty()
                || line.text.starts_with("sep=")
            {
                Some(1)
            } else {
                directory::read_setspn(rest, export)
                    .or_else(|| query::read(rest, export))
                    .or_else(|| cluster_exe::read(rest, &groups, export))
                    .or_else(|| table::read(rest, export))
                    .or_else(|| delimited::read(rest, export))
                    .or_else(|| list(rest, export))
            };
            if taken.is_none() {
                export.skip_row(line.number, query::has_mode(line.text), "a line outside any table or list");
            }
            rest = &rest[taken.unwrap_or(1)..];
        }
        if let Some(typed) = typed {
            directory::name_from_command(typed, &mut export.records[first..]);
            let hint = hint(typed);
            for record in &mut export.records[first..] {
                record.hint = hint;
                if let Some(cluster) = asked_cluster(typed).filter(|_| record.cluster().is_none()) {
                    record.asked_of = Some(cluster.to_owned());
                }
            }
            if property(typed).is_some() {
                export
                    .reports
                    .push((block[0].number, "a command failed here, so its output is missing".to_owned()));
            }

            if ["Get-ClusterCheckpoint", "Get-ClusterResource | Get-ClusterCheckpoint"]
                .iter()
                .any(|all| all.eq_ignore_ascii_case(typed))
                && export.records[first..].iter().any(|record| record.recognized() == Some(Kind::Checkpoint))
            {
                export.complete.insert(Kind::Checkpoint);
            }
        }
    }
}

fn tidy(text: &str) -> Vec<Line<'_>> {
    let written: Vec<&str> = text.lines().collect();
    let is_marked = |at: usize| written.get(at).is_some_and(|text| text.starts_with(['#', '>']));
    let mut lines: Vec<Line<'_>> = (written.iter().enumerate())
        .map(|(at, text)| {
            // Alone among other rows, as in `#1 Shop`, the mark is part of a name.
            let is_name = text.strip_prefix('#').is_some_and(|rest| rest.starts_with(char::is_numeric))
                && !is_marked(at + 1)
                && !at.checked_sub(1).is_some_and(is_marked);
            let unquoted =
                if is_name || text.starts_with("#TYPE") { text } else { text.trim_start_matches(['#', '>']) };
            Line { number: at + 1, text: unquoted.trim_end_matches([' ', '\r']) }
        })
        .collect();
    // Web pages put an empty line after every line.
    if lines.windows(2).all(|pair| pair.iter().any(|line| line.text.is_empty())) {
        let mut follows_text = false;
        lines.retain(|line| !std::mem::replace(&mut follows_text, !line.text.is_empty()));
    }
    lines
}

/// What was typed, if the line is a prompt or a command. `#TYPE` of a CSV file says as much.
fn command(line: &str) -> Option<&str> {
    let line = line.trim_start().trim_start_matches('"');
    let is_prompt = line.starts_with("PS ")
        || line.starts_with("PS>")
        || line.get(1..3) == Some(":\\")
        || line.starts_with('[') && line.contains("]: PS ");
    if is_prompt {
        return line.split_once('>').map(|(_, typed)| typed.trim());
    }
    (after(line, "Get-").is_some() || line.starts_with("#TYPE")).then_some(line)
}

/// The value of `-Cluster`, unless it is a variable or this computer.
fn asked_cluster(typed: &str) -> Option<&str> {
    let mut words = typed
        .split([' ', '|', ')'])
        .filter(|word| !word.is_empty())
        .skip_while(|word| !word.eq_ignore_ascii_case("-Cluster"));
    Some(words.nth(1)?.trim_matches(['\'', '"']))
        .filter(|name| name.starts_with(char::is_alphabetic) && !name.eq_ignore_ascii_case("localhost"))
}

/// What the last cmdlet of a pipeline prints.
fn hint(typed: &str) -> Option<Kind> {
    if typed.starts_with("#TYPE") {
        return Kind::named(typed);
    }
    let mut cmdlets = typed.rsplit([' ', '|', '(', ')']).filter(|word| after(word, "Get-").is_some());
    let last = cmdlets.next()?;
    if !last.eq_ignore_ascii_case("Get-ClusterOwnerNode") {
        return Kind::named(last);
    }
    let by_parameter = typed.split(' ').filter_map(|word| word.strip_prefix('-')).filter_map(Kind::named);
    by_parameter.chain(cmdlets.filter_map(Kind::named)).find_map(|of| match of {
        Kind::Group => Some(Kind::PreferredOwners),
        Kind::Resource => Some(Kind::PossibleOwners),
        _ => None,
    })
}

/// Whether a table, a list or another listing begins with these lines.
pub(super) fn begins_block(lines: &[Line<'_>]) -> bool {
    let [first, ..] = lines else { return true };
    table::is_underlined(lines)
        || first.text.starts_with("Listing ")
        || property(first.text).is_some_and(|(name, _)| name.len() > 1)
        || first.text.split_whitespace().nth(1).is_some()
            && first.text.split_whitespace().all(|word| is_heading(&[word, "Name"]) || column(word) == "name")
}

/// `Name : value`.
fn property(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once(':')?;
    let name = name.trim();
    let is_word = name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    (is_word && (value.is_empty() || value.starts_with([' ', '\t']))).then_some((name, value.trim()))
}

/// One object of `Format-List`. Gives the number of its lines.
fn list(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let (first, _) = property(lines[0].text)?;
    let colon = lines[0].text.find(':')?;
    let mut found: Vec<(&str, String, usize)> = Vec::new();
    let mut taken = 0;
    for line in lines {
        match (found.last_mut(), property(line.text)) {
            (Some((_, value, _)), _) if line.text.len() - line.text.trim_start().len() > colon => {
                // A value is wrapped at a blank, and inside a word only where it has none.
                if value.ends_with(',') || value.chars().take(200).any(|c| c == ' ') {
                    value.push(' ');
                }
                value.push_str(line.text.trim());
            }
            (_, Some((name, value))) if taken == 0 || name != first => {
                found.push((name, value.to_owned(), line.number));
            }
            _ => break,
        }
        taken += 1;
    }
    let mut record = Record { line: lines[0].number, ..Record::default() };
    found.into_iter().for_each(|(name, value, line)| record.put(name, Value::printed(&value), line));
    export.records.push(record);
    Some(taken)
}
