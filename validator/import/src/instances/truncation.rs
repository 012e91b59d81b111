//! Finds the cells that a narrow column has truncated. sqlcmd and Management Studio leave no mark on them.

use std::collections::BTreeSet;
use std::ops::Bound::{Excluded, Unbounded};

use super::fact::{InstanceFact, Subject, strip_ellipsis};

/// The length of the longest keyword. In narrower columns, whole rows are not recognized.
const KEYWORD_WIDTH: usize = "HAS_SERVICE_ACCOUNT".len();
const GUID_WIDTH: usize = 36;

/// The names and details in the results of all servers.
pub(super) struct Cells<'a>(BTreeSet<&'a str>);

/// Returns whether a Windows SID is shorter than its second byte says ([MS-DTYP] 2.4.2.2).
fn is_truncated_sid(cell: &str) -> bool {
    let is_windows = cell.starts_with("0x01") && cell.get(6..16) == Some("0000000000");
    let parts = cell.get(4..6).and_then(|count| usize::from_str_radix(count, 16).ok());
    is_windows && parts.is_some_and(|parts| cell.len() < 18 + 8 * parts)
}

fn is_truncated_guid(cell: &str) -> bool {
    let fits =
        |(at, c): (usize, char)| if [8, 13, 18, 23].contains(&at) { c == '-' } else { c.is_ascii_hexdigit() };
    (9..GUID_WIDTH).contains(&cell.len()) && cell.char_indices().all(fits)
}

fn width(cell: &str) -> usize {
    cell.chars().count()
}

impl<'a> Cells<'a> {
    pub(super) fn new(rows: impl Iterator<Item = &'a InstanceFact>) -> Cells<'a> {
        let rows = rows.filter(|row| !row.subject.has_number_lists());
        Cells(rows.flat_map(|row| [row.name.as_str(), row.detail.as_str()]).collect())
    }

    /// Returns whether a cell other than `own` has a longer text with this beginning.
    fn continues(&self, start: &str, own: &str) -> bool {
        let mut later = self.0.range::<str, _>((Excluded(start), Unbounded));
        later.find(|cell| **cell != own).is_some_and(|cell| cell.starts_with(start))
    }

    /// Returns the width at which all columns of a result end, if one of its widest cells shows that they do.
    fn column_limit(&self, rows: &[InstanceFact]) -> Option<usize> {
        let queried = rows.iter().filter(|row| {
            !matches!(row.subject, Subject::Listed(_) | Subject::Lacks(_)) && !row.subject.has_number_lists()
        });
        let cells = queried.flat_map(|row| [&row.state, &row.detail, &row.name]);
        let widest = cells.clone().map(|cell| width(cell)).max()?;
        let is_truncated = |cell: &String| {
            is_truncated_sid(cell)
                || is_truncated_guid(cell)
                || (widest >= KEYWORD_WIDTH || cell.starts_with("0x")) && self.continues(cell, cell)
        };
        if cells.filter(|cell| width(cell) == widest).any(is_truncated) { Some(widest) } else { None }
    }

    /// Marks the rows of one result that have lost the end of a cell.
    pub(super) fn mark_truncated(&self, rows: &mut [InstanceFact]) {
        let limit = self.column_limit(rows);
        let is_full = |cell: &str| limit.is_some_and(|limit| width(cell) == limit);
        for row in rows {
            row.is_detail_partial |= is_full(&row.detail) || is_truncated_sid(&row.detail);
            row.is_damaged |= is_full(&row.name)
                // A name that was truncated after blanks has lost those too.
                || limit.is_some_and(|limit| width(&row.name) + 2 >= limit) && self.continues(&row.name, &row.name)
                || strip_ellipsis(&row.name).is_some_and(|start| self.continues(start, &row.name))
                || row.is_detail_partial
                    && matches!(row.subject, Subject::Route | Subject::RoutingUrl | Subject::LogBackup);
            if limit.is_some_and(|limit| limit < KEYWORD_WIDTH) {
                row.is_damaged = true;
            }
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_sid_states_its_length() {
        let sid = "0x010500000000000515000000A1B2C3D4A1B2C3D4A1B2C3D451040000";
        assert!(!is_truncated_sid(sid) && is_truncated_sid(&sid[..50]));
        assert!(!is_truncated_sid("0x01") && !is_truncated_sid("0x0105F2F966F57AB2A57ECB4F69976CCA"));
    }

    #[test]
    fn dots_are_part_of_a_name_unless_another_server_has_more_of_it() {
        let row = |name| InstanceFact::new(1, "N1", Subject::User, ["-", "-", name].map(Some));
        for (other, is_damaged) in [("Wait...", false), ("Wait for files", true)] {
            let mut rows = [row("Wait...")];
            Cells::new([row("Wait..."), row(other)].iter()).mark_truncated(&mut rows);
            assert_eq!(rows[0].is_damaged, is_damaged, "{other}");
        }
    }
}
