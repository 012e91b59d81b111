//! Escapes text for PowerShell. The output is pure ASCII, because five different characters end a
//! single-quoted string, and Windows PowerShell reads scripts in the system code page.

use super::begins_command;

/// Replaces characters by `\uXXXX` if they are not printable ASCII, are in `special`, or would start a build
/// server command.
fn escaped(text: &str, special: &str) -> String {
    let mut escaped = String::new();
    for (at, character) in text.char_indices() {
        if matches!(character, ' '..='~') && !special.contains(character) && !begins_command(text, at) {
            escaped.push(character);
        } else {
            escaped.extend(character.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04X}")));
        }
    }
    escaped
}

fn quoted(text: &str, before: &str, after: &str) -> String {
    // Only the apostrophe is special inside single quotes, but three backticks would end a code block of the
    // check list.
    let fence = if text.contains("```") { "`" } else { "" };
    if escaped(text, fence) == text {
        format!("'{}'", text.replace('\'', "''"))
    } else {
        format!("({before}'{}'{after})", escaped(text, &format!("\\{fence}")).replace('\'', "''"))
    }
}

/// Returns a string literal for the change script, whose `Text` function decodes the escapes.
pub(crate) fn literal(text: &str) -> String {
    quoted(text, "Text ", "")
}

/// Returns a string literal for a command that is pasted into a console.
pub(crate) fn pasted_literal(text: &str) -> String {
    quoted(text, "[regex]::Unescape(", ")")
}

/// Escapes `<`, `>` and `#`, so that the text cannot end a PowerShell comment.
pub(crate) fn comment(text: &str) -> String {
    escaped(text, "<>#")
}
