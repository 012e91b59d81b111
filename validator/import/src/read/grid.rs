//! Splits the lines of a console table into cells, by the screen position of each character.

use std::ops::Range;

use unicode_width::UnicodeWidthChar;

/// The placeholder for the second screen column of a double-width character.
const WIDE_CHAR_FILLER: char = '\0';

/// A line of console text, padded so that a character's index is its screen column even after double-width
/// characters.
pub(super) struct ScreenLine(Vec<char>);

impl ScreenLine {
    pub(super) fn new(line: &str) -> ScreenLine {
        if line.is_ascii() {
            return ScreenLine(line.bytes().map(char::from).collect());
        }
        let halves = |c: char| std::iter::once(c).chain((c.width() == Some(2)).then_some(WIDE_CHAR_FILLER));
        ScreenLine(line.chars().flat_map(halves).collect())
    }

    /// Returns the range of screen columns of each word in the line.
    pub(super) fn word_spans(&self) -> Vec<Range<usize>> {
        let mut at = 0;
        let spans = self.0.split(|c| c.is_whitespace()).map(|word| {
            at += word.len() + 1;
            at - word.len() - 1..at - 1
        });
        spans.filter(|span| !span.is_empty()).collect()
    }

    pub(super) fn text_in_span(&self, span: Range<usize>) -> String {
        let chars = &self.0[span.start.min(self.0.len())..span.end.min(self.0.len())];
        // Most of a cell of sqlcmd is padding.
        let start = chars.iter().position(|c| *c != ' ').unwrap_or_default();
        let end = chars.iter().rposition(|c| *c != ' ').map_or(start, |last| last + 1);
        chars[start..end].iter().filter(|c| **c != WIDE_CHAR_FILLER).collect::<String>().trim().to_owned()
    }

    /// Splits the line into cells at the column borders. Returns `None` if a word lies across one.
    pub(super) fn split_at_borders(&self, borders: &[usize]) -> Option<Vec<String>> {
        let is_aligned =
            !self.0.contains(&'\t') && borders.iter().all(|at| self.0.get(*at).is_none_or(|c| *c == ' '));
        let ends = borders.iter().copied().chain([usize::MAX]);
        is_aligned.then(|| {
            [0].iter().chain(borders).zip(ends).map(|(start, end)| self.text_in_span(*start..end)).collect()
        })
    }
}

/// Finds the border between each two table columns: the last position between their headings that is blank in
/// the most rows. Right-aligned numbers may begin before their heading.
pub(super) fn find_column_borders(
    headings: &[Range<usize>],
    rows: impl Iterator<Item = ScreenLine>,
) -> Vec<usize> {
    let mut filled = vec![0_usize; headings.last().map_or(0, |last| last.end)];
    for row in rows {
        filled.iter_mut().zip(&row.0).for_each(|(count, c)| *count += usize::from(*c != ' '));
    }
    headings
        .windows(2)
        .map(|pair| (pair[0].end..pair[1].start).rev().min_by_key(|at| filled[*at]).unwrap_or(pair[0].end))
        .collect()
}
