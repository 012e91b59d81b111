//! Extracts JSON values from a file that has one value, several, or values between console prompts.

use callboard_check::source::SourceId;
use callboard_check::syntax::json;
use serde::de::IgnoredAny;

use super::{collected, directory, objects};
use crate::record::{LineIndex, ParsedExport};

/// Reads every JSON value that begins a line, and returns the remaining text with its line numbers unchanged.
pub(super) fn extract_json_values(
    source: SourceId,
    text: &str,
    export: &mut ParsedExport,
) -> Result<String, String> {
    let (mut others, mut rest, mut number) = (String::new(), text, 1);
    while let Some(line) = rest.split_inclusive('\n').next() {
        let taken = if begins_json_value(line) && !begins_script_block(rest) {
            let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
            if let Some(Err(error)) = values.next() {
                return Err(format!(
                    "the JSON is damaged or cut off at line {}",
                    number + error.line().saturating_sub(1)
                ));
            }
            let value = &rest[..values.byte_offset()];
            read_json_value(source, value, number, export)?;
            others.extend(value.matches('\n'));
            value
        } else {
            others.push_str(line);
            line
        };
        number += taken.matches('\n').count();
        rest = &rest[taken.len()..];
        if taken.len() < line.len() && begins_json_value(rest) {
            return Err(format!("line {number} has more than one JSON value"));
        }
    }
    Ok(others)
}

fn begins_json_value(line: &str) -> bool {
    let start: String =
        line.chars().take_while(|c| *c != '\n').filter(|c| !c.is_whitespace()).take(2).collect();
    ["{", "{\"", "[", "[{"].contains(&start.as_str())
}

/// Whether a brace on a line of its own belongs to a PowerShell script.
fn begins_script_block(text: &str) -> bool {
    let inside = text.trim_start().strip_prefix('{').map(str::trim_start);
    inside.is_some_and(|inside| inside.starts_with(|c| c != '"' && c != '}'))
}

fn read_json_value(
    source: SourceId,
    text: &str,
    first_line: usize,
    export: &mut ParsedExport,
) -> Result<(), String> {
    let lines = LineIndex::with_first_line(text, first_line);
    let tree = json::parse(source, text).0.ok_or_else(|| {
        format!("the JSON from line {first_line} on is nested too deeply, or has a value that cannot be read")
    })?;
    match tree.get("schema").and_then(|schema| schema.text()) {
        Some("collected/1") => collected::read_collected_json(&tree, &lines, export),
        Some(later) if later.starts_with("collected/") => {
            return Err("a later version of collect.ps1 wrote it".to_owned());
        }
        _ if tree.get("meta").is_some() => directory::read_sharphound(&tree, &lines, export),
        _ => {
            export.format = "JSON";
            objects::read_object_tree(&tree, &lines, export);
        }
    }
    Ok(())
}
