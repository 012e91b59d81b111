//! Reads the output of `Format-List`.

use super::console::Line;
use crate::import::record::{Export, Record, Value, column};

/// Splits `Name : value`.
pub(super) fn property(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once(':')?;
    let name = name.trim();
    let is_word = name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    (is_word && (value.is_empty() || value.starts_with([' ', '\t']))).then_some((name, value.trim()))
}

/// PowerShell puts a blank before the colon, and people who write `Note: ...` don't.
fn is_padded(line: &Line<'_>) -> bool {
    line.text.split_once(':').is_some_and(|(name, _)| name.ends_with([' ', '\t']))
}

/// Removes a remark that somebody typed behind a value, as in `5   (we never changed it)` or `Up <- since Monday`.
fn without_remark(value: &str) -> &str {
    const MARKS: [&str; 5] = [" (", " #", " <-", " <=", " //"];
    let is_remark = |at: &usize| {
        let (before, remark) = value.split_at(*at);
        // Names have such marks too, as in `SQL Server (INST1)`. A remark behind one has a gap and several words.
        let is_set_off = before.ends_with(' ') && remark.trim().contains(' ') && !remark.contains('[');
        let before = before.trim_end();
        let is_number = !before.is_empty() && before.bytes().all(|byte| byte.is_ascii_digit());
        is_set_off || is_number || remark.starts_with(" <-")
    };
    let starts = MARKS.iter().filter_map(|mark| value.find(mark));
    starts.filter(is_remark).min().map_or(value, |at| value[..at].trim_end())
}

/// Reads one object, and returns the number of its lines.
pub(super) fn read(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let (first, _) = property(lines[0].text)?;
    let colon = lines[0].text.find(':')?;
    let mut found: Vec<(&str, String, usize)> = Vec::new();
    let mut taken = 0;
    // Forums put an empty line after every line of pasted text.
    let is_spaced = |at: usize| {
        lines.get(at).is_some_and(|line| is_padded(line) && property(line.text).is_some())
            && lines.get(at + 1).is_none_or(|line| line.text.is_empty())
    };
    let step = if is_spaced(0) && is_spaced(2) { 2 } else { 1 };
    for (at, line) in lines.iter().enumerate().step_by(step) {
        if step == 2 && !is_spaced(at) {
            break;
        }
        match (found.last_mut(), property(line.text)) {
            (Some((_, value, _)), _) if line.text.len() - line.text.trim_start().len() > colon => {
                // A value is wrapped at a blank, and inside a word only where it has none.
                if value.ends_with(',') || value.chars().take(200).any(|c| c == ' ') {
                    value.push(' ');
                }
                value.push_str(line.text.trim());
            }
            (_, Some((name, value)))
                if taken == 0 || name != first && (is_padded(line) || !is_padded(&lines[0])) =>
            {
                found.push((name, without_remark(value).to_owned(), line.number));
            }
            _ => break,
        }
        taken = at + 1;
    }
    if let [(name, ..)] = found[..]
        && !is_padded(&lines[0])
        && ["name", "cluster"].contains(&column(name).as_str())
    {
        return None;
    }
    let mut record = Record { line: lines[0].number, ..Record::default() };
    found.into_iter().for_each(|(name, value, line)| record.put(name, Value::printed(&value), line));
    export.records.push(record);
    Some(taken)
}
