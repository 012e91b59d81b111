//! Finds the characters in a value that its author cannot see, and says where they come from.

use crate::words::names::is_invisible;

/// Returns the first control character or invisible character of a text.
pub fn find(text: &str) -> Option<char> {
    // Zero-width joiners are legitimate in emoji and in Persian and Indic scripts.
    text.chars().find(|c| c.is_control() || is_invisible(*c) && !matches!(c, '\u{200c}' | '\u{200d}'))
}

/// Returns the message and the advice for such a character.
pub fn explain(character: char) -> (String, &'static str) {
    let (kind, help) = if character.is_control() {
        (
            "control",
            r"in double quotes, `\b`, `\n` and `\t` are escapes: put accounts and paths in single quotes",
        )
    } else {
        ("invisible", "it usually comes with pasted text: type the value again")
    };
    (format!("this value has the {kind} character U+{:04X}", u32::from(character)), help)
}
