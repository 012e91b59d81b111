//! Joins the cells that `Format-Table -Wrap` has spread over several lines.
//!
//! PowerShell wraps between words in some cultures, and at the edge of the column in others.

use unicode_width::UnicodeWidthStr;

use super::known::KnownNames;
use super::schema::Column;
use crate::import::record::Value;

/// The pieces of one cell, from top to bottom.
pub(super) type Pieces = Vec<String>;

/// Whether a name closes every parenthesis and bracket that it opens. A truncated name need not.
pub(super) fn is_balanced(text: &str) -> bool {
    [('(', ')'), ('[', ']')]
        .iter()
        .all(|(open, close)| text.matches(*open).count() == text.matches(*close).count())
        || Value::printed(text) == Value::Lost
}

/// The widths of all columns but the last, which has no right edge.
pub(super) struct Widths(Vec<usize>);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Wrapping {
    BetweenWords,
    InsideWords,
}

impl Widths {
    /// `borders` are the blank positions between the columns.
    pub(super) fn new(indent: usize, borders: &[usize]) -> Widths {
        let starts = [indent].into_iter().chain(borders.iter().map(|border| border + 1));
        Widths(borders.iter().zip(starts).map(|(end, start)| end.saturating_sub(start)).collect())
    }

    /// Whether cells continue the row above. A cell is wrapped only where its next word had no room.
    pub(super) fn is_continuation(&self, above: &[Pieces], cells: &[String]) -> bool {
        let had_room = |at: usize| {
            let used = above[at].last().map_or(0, |piece| piece.width());
            let next = cells[at].split(' ').next().map_or(0, str::width);
            used == 0 || self.0.get(at).is_some_and(|width| used + next < *width)
        };
        !(0..cells.len()).any(|at| !cells[at].is_empty() && had_room(at))
    }

    /// Whether the columns share the console's width equally. A table that is sized to its content seldom wraps.
    pub(super) fn are_equal(&self) -> bool {
        self.0.len() > 1 && self.0.iter().all(|width| *width == self.0[0])
    }

    /// Infers how a table was wrapped, from the breaks that leave no doubt.
    pub(super) fn wrapping<'a>(&self, rows: impl Iterator<Item = &'a [Pieces]>) -> Option<Wrapping> {
        let mut found = None;
        for (pieces, width) in rows.flat_map(|row| row.iter().zip(&self.0)) {
            for pair in pieces.windows(2) {
                // A blank in the last position leaves a piece one short under either rule.
                if pair[0].width() + 1 < *width {
                    return Some(Wrapping::BetweenWords);
                }
                let last_word = pair[0].rsplit_once(' ').map_or("", |(_, word)| word);
                if pair[0].width() == *width && last_word.starts_with('(') && !last_word.contains(')') {
                    found = Some(Wrapping::InsideWords);
                }
            }
        }
        found
    }

    /// Joins the pieces of the cell in the column `at`. The value is lost if a blank may or may not belong between them.
    pub(super) fn join(
        &self,
        (at, column): (usize, Column),
        pieces: &[String],
        wrapping: Option<Wrapping>,
        known: &KnownNames,
    ) -> Value {
        let [first, others @ ..] = pieces else { return Value::Lost };
        if let (Column::Name(kind), [_, ..]) = (column, others)
            && let Some(name) =
                [pieces.join(" "), pieces.concat()].into_iter().find(|name| known.contains(kind, name))
        {
            return Value::Text(name);
        }
        let mut text = first.clone();
        for (above, piece) in pieces.iter().zip(others) {
            let is_full = self.0.get(at).map(|width| above.width() >= *width);
            let has_blank = match (is_full, wrapping) {
                _ if column.is_one_word() || column == Column::State => false,
                (Some(true), _) if !above.contains(' ') && !piece.starts_with('(') => false,
                _ if piece.starts_with('(') => true,
                (Some(false), _) | (_, Some(Wrapping::BetweenWords)) | (None, None) => true,
                (_, Some(Wrapping::InsideWords)) => false,
                (Some(true), None) => return Value::Lost,
            };
            text.extend(has_blank.then_some(' '));
            text.push_str(piece);
        }
        Value::printed(&text)
    }
}
