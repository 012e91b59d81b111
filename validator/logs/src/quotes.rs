//! Finds the quoted names in a message of any language.
//!
//! Neither Windows nor SQL Server escapes an apostrophe in a name, and French and Italian have them in their
//! words. So the neighbors of a mark decide whether it opens or closes a name.

const MARKS: &str = "'\"‘’“”„′«»「」";
/// From this character on, scripts write a name and the next word without a blank.
const FIRST_EAST_ASIAN: char = '\u{2e80}';

fn is_mark(character: char) -> bool {
    !character.is_ascii_alphanumeric() && MARKS.contains(character)
}

/// Whether a character is part of a word. One that could not be decoded is most likely an accented letter.
fn is_letter(character: char) -> bool {
    character == char::REPLACEMENT_CHARACTER || (character.is_alphanumeric() && character < FIRST_EAST_ASIAN)
}

struct Mark {
    start: usize,
    end: usize,
    can_open: bool,
}

/// Lists the quotation marks of a text, without the apostrophes inside words.
fn marks(text: &str) -> impl Iterator<Item = Mark> {
    text.match_indices(is_mark).filter_map(|(start, mark)| {
        let end = start + mark.len();
        let follows_letter = text[..start].ends_with(is_letter);
        let is_apostrophe = matches!(mark, "'" | "’") && follows_letter && text[end..].starts_with(is_letter);
        let precedes_blank = text[end..].starts_with(char::is_whitespace);
        let can_open = mark == "«" || !(follows_letter || precedes_blank);
        (!is_apostrophe).then_some(Mark { start, end, can_open })
    })
}

/// Lists the quoted names of a text.
pub(super) fn quoted_names(text: &str) -> impl Iterator<Item = &str> {
    let mut marks = marks(text).peekable();
    std::iter::from_fn(move || {
        let open = marks.find(|mark| mark.can_open)?;
        let mut close = marks.next()?;
        // In `'Nurses' Station'`, the second mark closed nothing.
        while let Some(later) = marks.next_if(|mark| !mark.can_open) {
            close = later;
        }
        Some(text[open.end..close.start].trim())
    })
}

/// Returns the text inside the quotes or angle brackets with which `text` begins.
pub(super) fn leading_quoted_text(text: &str) -> Option<&str> {
    let text = text.trim_start_matches([' ', ':', '=']);
    match text.strip_prefix('<') {
        Some(rest) => Some(rest.split_once('>')?.0),
        None if text.starts_with(is_mark) => quoted_names(text).next(),
        None => None,
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_name_ends_at_its_own_mark() {
        for (text, name) in [
            ("group 'St Mary's Billing' has changed from 'A'", "St Mary's Billing"),
            ("group 'Nurses' Station' has changed from 'A'", "Nurses' Station"),
            ("group 'Nurses'' has changed from 'A'", "Nurses'"),
            ("L'état du groupe « L'Atelier » est passé de l'état « A »", "L'Atelier"),
            ("L'\u{fffd}tat du groupe 'Sales' de 'A'", "Sales"),
            ("Gruppe „Sales“ von „A“", "Sales"),
            ("可用性组'Sales'中的状态已从'A'更改", "Sales"),
        ] {
            assert_eq!(Vec::from_iter(quoted_names(text)), [name, "A"], "{text}");
        }
    }
}
