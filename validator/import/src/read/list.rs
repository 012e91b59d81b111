//! Reads the output of `Format-List`.

use super::console::ConsoleLine;
use crate::record::{ExportRecord, ParsedExport, PropertyValue, normalize_property_name};

/// Splits a `Name : value` line of `Format-List` into the name and the value.
pub(super) fn split_property_line(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once(':')?;
    let name = name.trim();
    let is_word = name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    (is_word && (value.is_empty() || value.starts_with([' ', '\t']))).then_some((name, value.trim()))
}

/// Whether a line has a blank before its colon. `Format-List` prints one, and people who write `Note: ...`
/// don't.
fn has_blank_before_colon(line: &ConsoleLine<'_>) -> bool {
    line.text.split_once(':').is_some_and(|(name, _)| name.ends_with([' ', '\t']))
}

/// Removes a remark that somebody typed behind a value, as in `5   (we never changed it)` or `Up <- since
/// Monday`.
fn strip_value_remark(value: &str) -> &str {
    const TRAILING_COMMENT_MARKERS: [&str; 5] = [" (", " #", " <-", " <=", " //"];
    let is_remark = |at: &usize| {
        let (before, remark) = value.split_at(*at);
        // Names have such marks too, as in `SQL Server (INST1)`. A remark behind one has a gap and several
        // words.
        let is_set_off = before.ends_with(' ') && remark.trim().contains(' ') && !remark.contains('[');
        let before = before.trim_end();
        let is_number = !before.is_empty() && before.bytes().all(|byte| byte.is_ascii_digit());
        is_set_off || is_number || remark.starts_with(" <-")
    };
    let starts = TRAILING_COMMENT_MARKERS.iter().filter_map(|mark| value.find(mark));
    starts.filter(is_remark).min().map_or(value, |at| value[..at].trim_end())
}

/// Reads one object of `Format-List` output, and returns the number of lines consumed.
pub(super) fn read_list_object(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let (first, _) = split_property_line(lines[0].text)?;
    let colon = lines[0].text.find(':')?;
    let mut found: Vec<(&str, String, usize)> = Vec::new();
    let mut taken = 0;
    // Forums put an empty line after every line of pasted text.
    let is_spaced = |at: usize| {
        lines
            .get(at)
            .is_some_and(|line| has_blank_before_colon(line) && split_property_line(line.text).is_some())
            && lines.get(at + 1).is_none_or(|line| line.text.is_empty())
    };
    let step = if is_spaced(0) && is_spaced(2) { 2 } else { 1 };
    for (at, line) in lines.iter().enumerate().step_by(step) {
        if step == 2 && !is_spaced(at) {
            break;
        }
        match (found.last_mut(), split_property_line(line.text)) {
            (Some((_, value, _)), _) if line.text.len() - line.text.trim_start().len() > colon => {
                // A value is wrapped at a blank, and inside a word only where it has none.
                if value.ends_with(',') || value.chars().take(200).any(|c| c == ' ') {
                    value.push(' ');
                }
                value.push_str(line.text.trim());
            }
            (_, Some((name, value)))
                if taken == 0
                    || name != first
                        && (has_blank_before_colon(line) || !has_blank_before_colon(&lines[0])) =>
            {
                found.push((name, strip_value_remark(value).to_owned(), line.number));
            }
            _ => break,
        }
        taken = at + 1;
    }
    if let [(name, ..)] = found[..]
        && !has_blank_before_colon(&lines[0])
        && ["name", "cluster"].contains(&normalize_property_name(name).as_str())
    {
        return None;
    }
    let mut record = ExportRecord { line: lines[0].number, ..ExportRecord::default() };
    found.into_iter().for_each(|(name, value, line)| {
        let cut = super::directory::cut_list(name, &value);
        record.push_property(name, cut.unwrap_or_else(|| PropertyValue::of_property(name, &value)), line);
    });
    export.records.push(record);
    Some(taken)
}
