//! Text in a PowerShell script. A script is pure ASCII: five characters end a string in single quotes, and Windows PowerShell
//! reads a file in the code page of the system.

use super::begins_command;

/// Printable ASCII stays, but for `special` and what a build server would obey; all else becomes `\uXXXX`.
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
    // Between single quotes only the apostrophe has a meaning. Three backticks would end a code block of the check list.
    let fence = if text.contains("```") { "`" } else { "" };
    if escaped(text, fence) == text {
        format!("'{}'", text.replace('\'', "''"))
    } else {
        format!("({before}'{}'{after})", escaped(text, &format!("\\{fence}")).replace('\'', "''"))
    }
}

/// For the change script, which has the function `Text`.
pub(crate) fn literal(text: &str) -> String {
    quoted(text, "Text ", "")
}

/// For a command that is pasted into a console.
pub(crate) fn pasted_literal(text: &str) -> String {
    quoted(text, "[regex]::Unescape(", ")")
}

/// Without `<`, `>` and `#` no name can end a comment.
pub(crate) fn comment(text: &str) -> String {
    escaped(text, "<>#")
}
