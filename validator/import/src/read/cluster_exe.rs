//! Reads the tables that `cluster.exe` prints. A long name pushes the other cells to the right, so rows are
//! read from their end. The headings differ between languages, but the column widths don't.

use super::console::{ConsoleLine, ConsoleParseContext, begins_listing};
use super::known::KnownNames;
use super::prose::is_prose;
use super::rows::{is_damaged_row, strip_row_remark};
use super::schema::{CellSpacing, TableSchema};
use super::table::{count_leading_empty_lines, has_wide_gap, is_underline};
use super::words;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, lowercase_alphanumerics};
use crate::states::{contains_state_name, is_state_name};

const NAME_COLUMN_WIDTH: usize = 20;
const NODE_COLUMN_WIDTH: usize = 15;
/// The length limit for a row of `cluster.exe`, above that of a row with the longest possible names.
const MAX_ROW_LENGTH: usize = 2048;

#[derive(Clone, Copy, PartialEq, Eq)]
enum ListingKind {
    /// A table of nodes, roles, resources or networks, each with its state.
    Status(ObjectKind),
    Properties(ObjectKind),
    Owners(ObjectKind),
}

impl ListingKind {
    fn from_heading(heading: &str) -> Option<ListingKind> {
        Some(
            match lowercase_alphanumerics(
                Some(heading)
                    .filter(|text| text.len() < MAX_ROW_LENGTH && !text.contains([',', ';', '|']))?,
            )
            .as_str()
            {
                "nodenodeidstatus" | "knotenknotenidstatus" | "knotenknotenkennungstatus" => {
                    ListingKind::Status(ObjectKind::Node)
                }
                "groupnodestatus" | "gruppeknotenstatus" | "groupenœudétat" | "gruponodoestado" => {
                    ListingKind::Status(ObjectKind::Group)
                }
                "resourcegroupnodestatus"
                | "ressourcegruppeknotenstatus"
                | "ressourcegroupenœudétat"
                | "recursogruponodoestado" => ListingKind::Status(ObjectKind::Resource),
                "networkstatus" | "netzwerkstatus" => ListingKind::Status(ObjectKind::Network),
                "possibleownernodes" => ListingKind::Owners(ObjectKind::PossibleOwners),
                "preferredownernodes" => ListingKind::Owners(ObjectKind::PreferredOwners),
                words => ListingKind::Properties(ObjectKind::from_name(
                    words.strip_prefix('t')?.strip_suffix("namevalue")?,
                )?),
            },
        )
    }

    fn from_underline(rule: &str) -> Option<ListingKind> {
        match rule.split_whitespace().map(str::len).collect::<Vec<_>>()[..] {
            [14, 7, 21] => Some(ListingKind::Status(ObjectKind::Node)),
            [NAME_COLUMN_WIDTH, NODE_COLUMN_WIDTH, _] => Some(ListingKind::Status(ObjectKind::Group)),
            [NAME_COLUMN_WIDTH, NAME_COLUMN_WIDTH, NODE_COLUMN_WIDTH, _] => {
                Some(ListingKind::Status(ObjectKind::Resource))
            }
            _ => None,
        }
    }
}

pub(super) fn is_listing_heading(line: &str) -> bool {
    ListingKind::from_heading(line).is_some()
}

/// Reads one table of `cluster.exe` with its title, and returns the number of lines consumed.
pub(super) fn read_listing(
    lines: &[ConsoleLine<'_>],
    context: &ConsoleParseContext<'_>,
    export: &mut ParsedExport,
) -> Option<usize> {
    let title = Some(lines[0].text)
        .filter(|text| text.ends_with(':') && text.len() < MAX_ROW_LENGTH && !is_listing_heading(text));
    let heading = title.map_or(Some(0), |_| Some(1 + count_leading_empty_lines(&lines[1..])?))?;
    let rule = count_leading_empty_lines(&lines[heading + 1..])
        .map(|empty| heading + 1 + empty)
        .filter(|at| is_underline(lines[*at].text));
    let listing = ListingKind::from_heading(lines[heading].text)
        .or_else(|| ListingKind::from_underline(lines[rule?].text))?;
    let start = rule.unwrap_or(heading) + 1;
    let body = &lines[start..start + count_body_lines(listing, &lines[start..])];
    let rows = body.iter().filter(|row| !row.text.trim().is_empty());
    let subject = title
        .and_then(|title| Some(title.split_once(['\'', '\u{2018}'])?.1.rsplit_once(['\'', '\u{2019}'])?.0));
    let is_translated = !lowercase_alphanumerics(lines[heading].text).contains("node")
        && !lines[heading].text.contains("Network");
    export.format = "cluster.exe";
    if let ListingKind::Owners(kind) = listing {
        let mut record = ExportRecord::new(kind, lines[0].number)
            .with_text_property("Object", subject.unwrap_or_default());
        let owners = rows.map(|row| row.text.trim().to_owned()).collect();
        record.push_property(
            "OwnerNodes",
            PropertyValue::List(owners),
            body.last().map_or(record.line, |row| row.number),
        );
        export.records.push(record);
        return Some(start + body.len());
    }
    if title.is_some_and(|title| title.contains("dependenc")) {
        export.push_skipped_item(lines[0].number, "dependencies without their `and` and `or`");
    }
    for row in rows {
        let (record, why) = match listing {
            ListingKind::Status(kind) => (
                parse_status_row(
                    kind,
                    row,
                    is_translated && !context.is_unterminated_last_line(row.number),
                    context.known_names,
                ),
                unreadable_row_message(kind, row),
            ),
            ListingKind::Properties(kind) | ListingKind::Owners(kind) => {
                (parse_property_row(kind, row, subject), "a row that is no property")
            }
        };
        match record {
            Some(record) => {
                export.records.push(ExportRecord { is_from_partial_listing: subject.is_some(), ..record });
            }
            None => export.push_skipped_row(
                row.number,
                matches!(listing, ListingKind::Status(_)) && is_damaged_row(row, context),
                why,
            ),
        }
    }
    Some(start + body.len())
}

fn unreadable_row_message(kind: ObjectKind, row: &ConsoleLine<'_>) -> &'static str {
    match kind {
        ObjectKind::Resource if contains_state_name(row.text) => {
            "a row whose cells cannot be told apart; add the output of `cluster group`"
        }
        _ => "a row that does not fit the columns of its table",
    }
}

/// Counts the lines below a table's heading that belong to it. A status table continues after empty lines if
/// the next line ends with a state.
fn count_body_lines(listing: ListingKind, lines: &[ConsoleLine<'_>]) -> usize {
    let mut length = 0;
    while let Some(empty) = count_leading_empty_lines(&lines[length..]) {
        let text = lines[length + empty].text.trim();
        let is_row = match listing {
            ListingKind::Status(_) => {
                empty == 0
                    || text.rsplit(' ').next().is_some_and(is_state_name)
                        && (has_wide_gap(text) || !is_prose(text))
            }
            ListingKind::Properties(_) => empty == 0,
            // A remark can follow without an empty line.
            ListingKind::Owners(_) => {
                empty == 0 && text.chars().all(|c| c.is_alphanumeric() || "-_".contains(c)) && !is_prose(text)
            }
        };
        if !is_row
            || lines[length + empty].text.len() >= MAX_ROW_LENGTH
            || is_underline(text)
            || begins_listing(&lines[length + empty..])
        {
            break;
        }
        length += empty + 1;
    }
    length
}

/// Reads a row such as `D  Disk 1  RestartThreshold  3 (0x3)`, whose first cell is the type of the value.
fn parse_property_row(
    kind: ObjectKind,
    row: &ConsoleLine<'_>,
    subject: Option<&str>,
) -> Option<ExportRecord> {
    let (value_type, rest) = row.text.trim_start().split_once(' ')?;
    let rest = (value_type.len() <= 2 && value_type.chars().all(|c| c.is_ascii_uppercase()))
        .then(|| rest.trim_start())?;
    let (object, rest) = subject
        .and_then(|subject| {
            rest.split_at_checked(subject.len()).filter(|(start, _)| start.eq_ignore_ascii_case(subject))
        })
        .or_else(|| rest.split_once("  ").filter(|(object, _)| !is_prose(object)))?;
    let (property, value) = rest.trim().split_once(' ').unwrap_or((rest.trim(), ""));
    Some(
        ExportRecord::new(kind, row.number)
            .with_text_property("Name", object.trim())
            .with_text_property(property, value.split(" (0x").next()?.trim()),
    )
}

/// Parses a row of names that ends with a state. In translated output the state may be any word, if the
/// padding is intact.
fn parse_status_row(
    kind: ObjectKind,
    row: &ConsoleLine<'_>,
    is_translated: bool,
    known: &KnownNames,
) -> Option<ExportRecord> {
    let names: &[&str] = match kind {
        ObjectKind::Node => &["Name", "Id", "State"],
        ObjectKind::Group => &["Name", "OwnerNode", "State"],
        ObjectKind::Resource => &["Name", "OwnerGroup", "OwnerNode", "State"],
        _ => &["Name", "State"],
    };
    let (schema, text) =
        (TableSchema::with_fixed_columns(kind, names), strip_row_remark(row.text).trim_start());
    let by_padding = split_padded_row(kind, text).filter(|cells| {
        let checked = &cells[..cells.len() - usize::from(is_translated)];
        schema.allows_row(checked, CellSpacing::WideGapsTabsOrQuotes)
            && (is_translated || cells.last().is_some_and(|state| state.parse::<u8>().is_err()))
    });
    let cells = match by_padding {
        Some(cells) => cells.into_iter().map(str::to_owned).collect(),
        None => words::split_row_by_content(text, &schema, known)?.cells,
    };
    Some(ExportRecord {
        kind: Some(kind),
        ..schema.build_record(cells.into_iter().map(PropertyValue::Text), row.number)
    })
}

/// Splits a row of `cluster.exe` into cells, relying on the blanks that pad its columns.
fn split_padded_row(kind: ObjectKind, row: &str) -> Option<Vec<&str>> {
    let (rest, last) = row.rsplit_once("  ")?;
    let (rest, state) = (rest.trim_end(), last.trim());
    if kind == ObjectKind::Network {
        return Some(vec![rest, state]);
    }
    if kind == ObjectKind::Node {
        let (id, state) = state.split_once(' ').filter(|(id, _)| id.parse::<u8>().is_ok())?;
        return Some(vec![rest, id, state]);
    }
    let (names, node) = rest.rsplit_once(' ')?;
    if kind == ObjectKind::Group {
        return Some(vec![names.trim(), node, state]);
    }
    let (resource, role) = split_resource_and_role(names)?;
    Some(vec![resource, role, node, state])
}

/// Splits the first two columns of a `cluster resource` row into the resource name and the role name.
fn split_resource_and_role(names: &str) -> Option<(&str, &str)> {
    if let Some((resource, role)) = names.trim().split_once("  ") {
        return Some((resource, role.trim()));
    }
    let fills_column = |blank: &usize| {
        let width = names[blank + 1..].chars().count();
        *blank >= NAME_COLUMN_WIDTH
            && (width == NAME_COLUMN_WIDTH || width > NAME_COLUMN_WIDTH && !names.ends_with(' '))
    };
    match names.trim_end().match_indices(' ').map(|(blank, _)| blank).filter(fills_column).collect::<Vec<_>>()
        [..]
    {
        [only] => Some((names[..only].trim(), names[only..].trim())),
        _ => None,
    }
}
