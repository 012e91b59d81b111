//! Joins the cells that `Format-Table -Wrap` has spread over several lines.
//!
//! PowerShell wraps between words in some cultures, and at the edge of the column in others.

use unicode_width::UnicodeWidthStr;

use super::known::KnownNames;
use super::schema::ColumnType;
use crate::record::PropertyValue;

/// The lines of one wrapped table cell, from top to bottom.
pub(super) type WrappedCellLines = Vec<String>;

/// Whether a name closes every parenthesis and bracket that it opens, or is marked as truncated.
pub(super) fn has_balanced_brackets(text: &str) -> bool {
    [('(', ')'), ('[', ']')]
        .iter()
        .all(|(open, close)| text.matches(*open).count() == text.matches(*close).count())
        || PropertyValue::from_printed_text(text) == PropertyValue::Unreadable
}

/// The widths of a table's columns, except for the last, which has no right edge.
pub(super) struct ColumnWidths(Vec<usize>);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WrapStyle {
    BetweenWords,
    InsideWords,
}

impl ColumnWidths {
    /// Computes the column widths from the table's indentation and the positions of the blanks between
    /// columns.
    pub(super) fn new(indent: usize, borders: &[usize]) -> ColumnWidths {
        let starts = [indent].into_iter().chain(borders.iter().map(|border| border + 1));
        ColumnWidths(borders.iter().zip(starts).map(|(end, start)| end.saturating_sub(start)).collect())
    }

    /// Whether a line's cells continue the wrapped row above. A cell is wrapped only where its next word had
    /// no room.
    pub(super) fn is_continuation(&self, above: &[WrappedCellLines], cells: &[String]) -> bool {
        let had_room = |at: usize| {
            let used = above[at].last().map_or(0, |piece| piece.width());
            let next = cells[at].split(' ').next().map_or(0, str::width);
            used == 0 || self.0.get(at).is_some_and(|width| used + next < *width)
        };
        !(0..cells.len()).any(|at| !cells[at].is_empty() && had_room(at))
    }

    /// Whether these columns of a console table all have the same width, which suggests that cells may wrap.
    /// A table that is sized to its content seldom wraps.
    pub(super) fn are_all_equal(&self) -> bool {
        self.0.len() > 1 && self.0.iter().all(|width| *width == self.0[0])
    }

    /// Infers whether a table was wrapped between or inside words, from its unambiguous line breaks.
    pub(super) fn infer_wrap_style<'a>(
        &self,
        rows: impl Iterator<Item = &'a [WrappedCellLines]>,
    ) -> Option<WrapStyle> {
        let mut found = None;
        for (pieces, width) in rows.flat_map(|row| row.iter().zip(&self.0)) {
            for pair in pieces.windows(2) {
                // A blank in the last position leaves a piece one short under either rule.
                if pair[0].width() + 1 < *width {
                    return Some(WrapStyle::BetweenWords);
                }
                let last_word = pair[0].rsplit_once(' ').map_or("", |(_, word)| word);
                if pair[0].width() == *width && last_word.starts_with('(') && !last_word.contains(')') {
                    found = Some(WrapStyle::InsideWords);
                }
            }
        }
        found
    }

    /// Joins the lines of a wrapped cell in column `at`. The value is marked as unreadable if it is unclear
    /// whether a blank belongs between the lines.
    pub(super) fn join_wrapped_cell(
        &self,
        (at, column): (usize, ColumnType),
        pieces: &[String],
        wrapping: Option<WrapStyle>,
        known: &KnownNames,
    ) -> PropertyValue {
        let [first, others @ ..] = pieces else { return PropertyValue::Unreadable };
        if let (ColumnType::ObjectName(kind), [_, ..]) = (column, others)
            && let Some(name) =
                [pieces.join(" "), pieces.concat()].into_iter().find(|name| known.contains(kind, name))
        {
            return PropertyValue::Text(name);
        }
        let mut text = first.clone();
        for (above, piece) in pieces.iter().zip(others) {
            let is_full = self.0.get(at).map(|width| above.width() >= *width);
            let has_blank = match (is_full, wrapping) {
                _ if column.is_single_word() || column == ColumnType::State => false,
                (Some(true), _) if !above.contains(' ') && !piece.starts_with('(') => false,
                _ if piece.starts_with('(') => true,
                (Some(false), _) | (_, Some(WrapStyle::BetweenWords)) | (None, None) => true,
                (_, Some(WrapStyle::InsideWords)) => false,
                (Some(true), None) => return PropertyValue::Unreadable,
            };
            text.extend(has_blank.then_some(' '));
            text.push_str(piece);
        }
        PropertyValue::from_printed_text(&text)
    }
}
