//! Wraps text to a line width.

use unicode_width::UnicodeWidthStr;

/// Wraps text at spaces. A word that is longer than the width gets its own line.
pub fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    let mut length = 0;
    for word in text.split_whitespace() {
        let line = lines.last_mut().expect("it begins with one");
        let letters = word.width();
        if line.is_empty() {
            line.push_str(word);
            length = letters;
        } else if length + letters < width {
            line.push(' ');
            line.push_str(word);
            length += letters + 1;
        } else {
            lines.push(word.to_owned());
            length = letters;
        }
    }
    lines
}

/// Wraps each line of a text. A line that starts with `- ` gets a hanging indent, and one that starts with
/// four spaces is preformatted and kept as it is.
pub fn paragraphs(text: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for line in text.trim_matches('\n').lines() {
        if line.trim().is_empty() {
            lines.push(String::new());
        } else if line.starts_with("    ") {
            lines.push(line.to_owned());
        } else if let Some(item) = line.strip_prefix("- ") {
            let item = wrapped(item, width.saturating_sub(2));
            lines.extend(item.iter().enumerate().map(|(number, line)| {
                let mark = if number == 0 { "- " } else { "  " };
                format!("{mark}{line}")
            }));
        } else {
            lines.extend(wrapped(line, width));
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prose_is_wrapped_and_a_long_word_has_its_own_line() {
        let long = "x".repeat(100);
        assert_eq!(wrapped(&format!("a b {long} c"), 90), ["a b".to_owned(), long, "c".to_owned()]);
        assert_eq!(wrapped("", 90), [""]);
    }

    #[test]
    fn list_items_are_indented_and_preformatted_lines_are_kept() {
        let text = "\na b\n\n- one two three\n    -->  x\n";
        assert_eq!(paragraphs(text, 10), ["a b", "", "- one two", "  three", "    -->  x"]);
    }
}
