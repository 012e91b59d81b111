//! Wraps text to a line width.

use unicode_width::UnicodeWidthStr;

/// Wraps text at spaces. A word that is longer than the width gets its own line.
pub fn wrapped(text: &str, width: usize) -> Vec<String> {
    fill_lines(text.split_whitespace(), [width; 2])
}

/// A part of a text.
#[derive(Clone, Copy)]
pub enum Span<'a> {
    Plain(&'a str),
    /// A name with its double quotes.
    Quoted(&'a str),
    /// Something to type, with its backticks.
    Code(&'a str),
}

/// Splits a text at quotes and backticks. One that is never closed is plain text.
pub fn spans(mut text: &str) -> impl Iterator<Item = Span<'_>> {
    std::iter::from_fn(move || {
        let mark = text.chars().next()?;
        let rest = &text[mark.len_utf8()..];
        let closed = if ['"', '`'].contains(&mark) { rest.find(mark) } else { None };
        let length = closed.map(|at| at + 1).or_else(|| rest.find(['"', '`'])).unwrap_or(rest.len());
        let span;
        (span, text) = text.split_at(mark.len_utf8() + length);
        Some(match (closed, mark) {
            (None, _) => Span::Plain(span),
            (Some(_), '"') => Span::Quoted(span),
            (Some(_), _) => Span::Code(span),
        })
    })
}

/// Wraps text to a width for the first line and one for the others. It keeps together what stands in
/// backticks, a name in quotes, and a number with its unit.
pub fn wrapped_around_spans(text: &str, widths: [usize; 2]) -> Vec<String> {
    const UNITS: [&str; 6] = ["ms", "s", "min", "h", "days", "%"];
    let mut words = vec![String::new()];
    for span in spans(text) {
        let pieces = match span {
            Span::Plain(text) => text.split(' ').collect(),
            Span::Quoted(text) if text.width() > widths[1] => text.split(' ').collect(),
            Span::Quoted(text) | Span::Code(text) => vec![text],
        };
        for (at, piece) in pieces.into_iter().enumerate() {
            let word = words.last_mut().expect("it begins with one");
            let is_unit = UNITS.contains(&piece.trim_end_matches([',', ';', ':', '.', ')']));
            if at == 0 {
                word.push_str(piece);
            } else if is_unit && word.ends_with(|c: char| c.is_ascii_digit()) || piece == "-v" {
                word.extend([" ", piece]);
            } else {
                words.push(piece.to_owned());
            }
        }
    }
    fill_lines(words.iter().map(String::as_str).filter(|word| !word.is_empty()), widths)
}

fn fill_lines<'a>(words: impl Iterator<Item = &'a str>, widths: [usize; 2]) -> Vec<String> {
    let mut lines = vec![String::new()];
    let mut length = 0;
    for word in words {
        let width = widths[usize::from(lines.len() > 1)];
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
    fn code_names_and_times_are_not_cut() {
        let text = r#"run `Get-Cluster | fl *`, so "Disk S" is back in 30 s; 5" is none"#;
        assert_eq!(
            wrapped_around_spans(text, [9, 9]),
            ["run", "`Get-Cluster | fl *`,", "so", r#""Disk S""#, "is back", "in 30 s;", r#"5" is"#, "none"]
        );
    }

    #[test]
    fn list_items_are_indented_and_preformatted_lines_are_kept() {
        let text = "\na b\n\n- one two three\n    -->  x\n";
        assert_eq!(paragraphs(text, 10), ["a b", "", "- one two", "  three", "    -->  x"]);
    }
}
