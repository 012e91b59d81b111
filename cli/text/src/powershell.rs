//! Escapes text for PowerShell. The output is pure ASCII, because five different characters end a
//! single-quoted string, and Windows PowerShell reads scripts in the system code page.

use super::is_ci_log_command_at;

/// Replaces characters by `\uXXXX` if they are not printable ASCII, are in `special`, or would start a
/// command that a CI server reads from its log, such as `##[error]`.
fn escape_to_ascii(text: &str, special: &str) -> String {
    let mut escaped = String::new();
    for (at, character) in text.char_indices() {
        if matches!(character, ' '..='~') && !special.contains(character) && !is_ci_log_command_at(text, at) {
            escaped.push(character);
        } else {
            escaped.extend(character.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04X}")));
        }
    }
    escaped
}

fn quote_with_unescape_call(text: &str, before: &str, after: &str) -> String {
    // Only the apostrophe is special inside single quotes, but three backticks would end a code block of the
    // check list.
    let fence = if text.contains("```") { "`" } else { "" };
    if escape_to_ascii(text, fence) == text {
        format!("'{}'", text.replace('\'', "''"))
    } else {
        format!("({before}'{}'{after})", escape_to_ascii(text, &format!("\\{fence}")).replace('\'', "''"))
    }
}

/// Returns a PowerShell string literal for the generated script that applies a change plan. That script's
/// `Text` function decodes the escapes in the literal.
pub fn string_literal_for_script(text: &str) -> String {
    quote_with_unescape_call(text, "Text ", "")
}

/// Returns a PowerShell string literal for a command that users paste into a console.
pub fn string_literal_for_console(text: &str) -> String {
    quote_with_unescape_call(text, "[regex]::Unescape(", ")")
}

/// Escapes `<`, `>` and `#`, so that the text cannot end a PowerShell comment.
pub fn escape_comment(text: &str) -> String {
    escape_to_ascii(text, "<>#")
}

/// Like [`escape_comment`], but keeps arrows and XML legible. A block comment cannot end without `#`.
pub fn escape_block_comment(text: &str) -> String {
    escape_to_ascii(text, "#")
}

/// The modules that a server lacks by default, each with how the nouns of its cmdlets begin.
const OPTIONAL_MODULES: [(&str, &str); 2] = [("ActiveDirectory", "AD"), ("DnsServer", "DnsServer")];

/// Returns the end of a clause, such as `, using the DnsServer module`. Empty if a command needs no further module.
pub fn module_remark(command: &str) -> String {
    let words = command.split(|one: char| !one.is_ascii_alphanumeric() && one != '-');
    let mut nouns = words.filter_map(|word| word.split_once('-')).filter(|(verb, _)| !verb.is_empty());
    let module =
        nouns.find_map(|(_, noun)| OPTIONAL_MODULES.iter().find(|(_, start)| noun.starts_with(start)));
    module.map_or_default(|(name, _)| format!(", using the {name} module"))
}
