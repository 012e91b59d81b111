//! Undoes what mail, forums and Markdown do to console output.

use callboard_check::words::names::{is_invisible, is_unusual_blank};

use super::console::ConsoleLine;
use super::margin;
use super::table::is_underline;
use crate::record::is_table_heading;

/// The HTML and forum markup that surrounds pasted code, each with the text that replaces it.
const MARKUP_REPLACEMENTS: [(&str, &str); 22] = [
    ("<pre>", ""),
    ("</pre>", ""),
    ("<code>", ""),
    ("</code>", ""),
    ("<p>", ""),
    ("</p>", ""),
    ("<br>", ""),
    ("<br/>", ""),
    ("<br />", ""),
    ("<strong>", ""),
    ("</strong>", ""),
    ("[code]", ""),
    ("[/code]", ""),
    ("[CODE]", ""),
    ("[/CODE]", ""),
    ("{code}", ""),
    ("{noformat}", ""),
    ("&nbsp;", " "),
    ("&#x20;", " "),
    ("&gt;", ">"),
    ("&lt;", "<"),
    ("&amp;", "&"),
];

/// Invisible characters that belong to the spelling of Persian words and of emoji.
const ZERO_WIDTH_JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// Removes HTML and forum markup and invisible characters from pasted text, without changing line numbers.
pub(super) fn strip_markup(text: &str) -> String {
    let mut text: String = if text.is_ascii() {
        text.to_owned()
    } else {
        text.chars()
            .filter(|c| !is_invisible(*c) || ZERO_WIDTH_JOINERS.contains(c))
            .map(|c| if is_unusual_blank(c) { ' ' } else { c })
            .collect()
    };
    for (markup, replacement) in MARKUP_REPLACEMENTS {
        if memchr::memmem::find(text.as_bytes(), markup.as_bytes()).is_some() {
            text = text.replace(markup, replacement);
        }
    }
    // Longer runs of asterisks hide a part of a name.
    let is_bold = |line: &str| line.matches("**").count() == 2 && !line.contains("***");
    if text.contains("**") {
        let plain = |line: &str| if is_bold(line) { line.replace("**", "") } else { line.to_owned() };
        text = text.split_inclusive('\n').map(plain).collect();
    }
    text
}

/// Splits pasted text into lines, and removes mail quoting, comment marks, code fences and margins.
pub(super) fn split_clean_lines(text: &str) -> Vec<ConsoleLine<'_>> {
    let written: Vec<&str> = text.lines().collect();
    let is_marked = |at: usize| written.get(at).is_some_and(|text| text.starts_with(['#', '>']));
    let mut lines = Vec::with_capacity(written.len());
    for (at, text) in written.iter().enumerate() {
        // Alone among other rows, as in `#1 Shop`, the mark is part of a name.
        let is_name = text.strip_prefix('#').is_some_and(|rest| rest.starts_with(char::is_numeric))
            && !is_marked(at + 1)
            && !at.checked_sub(1).is_some_and(is_marked);
        let text = if is_name || text.starts_with("#TYPE") { text } else { strip_quote_prefix(text) };
        let text = strip_code_fence(text.trim_end_matches([' ', '\r']));
        match split_flattened_table(text) {
            Some(parts) => lines.extend(parts.map(|text| ConsoleLine { number: at + 1, text })),
            None => lines.push(ConsoleLine { number: at + 1, text }),
        }
    }
    margin::strip_margins(&mut lines);
    // Web pages put an empty line after every line.
    if lines.windows(2).all(|pair| pair.iter().any(|line| line.text.is_empty())) {
        let mut follows_text = false;
        lines.retain(|line| !std::mem::replace(&mut follows_text, !line.text.is_empty()));
    }
    lines
}

fn strip_quote_prefix(mut line: &str) -> &str {
    loop {
        let start = line.trim_start_matches(' ');
        let rest = start
            .strip_prefix('>')
            .or_else(|| line.strip_prefix('#'))
            .or_else(|| ["# ", "// "].iter().find_map(|mark| start.strip_prefix(mark)));
        match rest {
            Some(rest) => line = rest,
            None => return line,
        }
    }
}

fn strip_code_fence(line: &str) -> &str {
    let start = line.trim_start();
    let is_fence = ["```", "~~~"].iter().any(|fence| {
        start.strip_prefix(fence).is_some_and(|language| language.chars().all(char::is_alphanumeric))
    });
    if is_fence { "" } else { line.trim_matches('`') }
}

/// Splits a table that has lost its line breaks into the text before it, its heading, its dashes and its
/// rows.
fn split_flattened_table(line: &str) -> Option<[&str; 4]> {
    if !line.contains(" --") && !line.contains(" \u{2014}") {
        return None;
    }
    let words: Vec<&str> = line.split_whitespace().collect();
    let first = words.iter().position(|word| is_underline(word))?;
    let count = words[first..].iter().take_while(|word| is_underline(word)).count();
    let heading = first.checked_sub(count).filter(|heading| is_table_heading(&words[*heading..first]))?;
    let offset =
        |word: usize| words.get(word).map_or(line.len(), |word| word.as_ptr().addr() - line.as_ptr().addr());
    let [heading, rule, rows] = [heading, first, first + count].map(offset);
    Some([&line[..heading], &line[heading..rule], &line[rule..rows], &line[rows..]].map(str::trim))
}
