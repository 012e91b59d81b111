//! Reads the listings of `cluster.exe`. A long name pushes the other cells to the right, so rows are read from their end.
//! The words differ between languages; the widths of the columns don't.

use super::console::{Context, Line, begins_block};
use super::known::KnownNames;
use super::prose::is_prose;
use super::rows::{is_damaged_row, without_remark};
use super::schema::{Layout, Schema};
use super::table::{empty_lines, has_gap, is_rule};
use super::words;
use crate::import::record::{Export, Kind, Record, Value, plain};
use crate::import::states::{has_state, is_state};

const NAME_WIDTH: usize = 20;
const NODE_WIDTH: usize = 15;
/// Longer than a row with the longest names.
const MAX_ROW_LENGTH: usize = 2048;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Listing {
    /// Nodes, roles, resources or networks, each with its state.
    Status(Kind),
    Properties(Kind),
    Owners(Kind),
}

impl Listing {
    fn by_heading(heading: &str) -> Option<Listing> {
        Some(
            match plain(
                Some(heading)
                    .filter(|text| text.len() < MAX_ROW_LENGTH && !text.contains([',', ';', '|']))?,
            )
            .as_str()
            {
                "nodenodeidstatus" | "knotenknotenidstatus" | "knotenknotenkennungstatus" => {
                    Listing::Status(Kind::Node)
                }
                "groupnodestatus" | "gruppeknotenstatus" | "groupenœudétat" | "gruponodoestado" => {
                    Listing::Status(Kind::Group)
                }
                "resourcegroupnodestatus"
                | "ressourcegruppeknotenstatus"
                | "ressourcegroupenœudétat"
                | "recursogruponodoestado" => Listing::Status(Kind::Resource),
                "networkstatus" | "netzwerkstatus" => Listing::Status(Kind::Network),
                "possibleownernodes" => Listing::Owners(Kind::PossibleOwners),
                "preferredownernodes" => Listing::Owners(Kind::PreferredOwners),
                words => {
                    Listing::Properties(Kind::named(words.strip_prefix('t')?.strip_suffix("namevalue")?)?)
                }
            },
        )
    }

    fn by_rule(rule: &str) -> Option<Listing> {
        match rule.split_whitespace().map(str::len).collect::<Vec<_>>()[..] {
            [14, 7, 21] => Some(Listing::Status(Kind::Node)),
            [NAME_WIDTH, NODE_WIDTH, _] => Some(Listing::Status(Kind::Group)),
            [NAME_WIDTH, NAME_WIDTH, NODE_WIDTH, _] => Some(Listing::Status(Kind::Resource)),
            _ => None,
        }
    }
}

pub(super) fn is_heading(line: &str) -> bool {
    Listing::by_heading(line).is_some()
}

/// Reads one listing with the sentence above it, and returns the number of their lines.
pub(super) fn read(lines: &[Line<'_>], context: &Context<'_>, export: &mut Export) -> Option<usize> {
    let title = Some(lines[0].text)
        .filter(|text| text.ends_with(':') && text.len() < MAX_ROW_LENGTH && !is_heading(text));
    let heading = title.map_or(Some(0), |_| Some(1 + empty_lines(&lines[1..])?))?;
    let rule = empty_lines(&lines[heading + 1..])
        .map(|empty| heading + 1 + empty)
        .filter(|at| is_rule(lines[*at].text));
    let listing = Listing::by_heading(lines[heading].text).or_else(|| Listing::by_rule(lines[rule?].text))?;
    let start = rule.unwrap_or(heading) + 1;
    let body = &lines[start..start + body_length(listing, &lines[start..])];
    let rows = body.iter().filter(|row| !row.text.trim().is_empty());
    let subject = title
        .and_then(|title| Some(title.split_once(['\'', '\u{2018}'])?.1.rsplit_once(['\'', '\u{2019}'])?.0));
    let is_translated =
        !plain(lines[heading].text).contains("node") && !lines[heading].text.contains("Network");
    export.format = "cluster.exe";
    if let Listing::Owners(kind) = listing {
        let mut record = Record::new(kind, lines[0].number).with("Object", subject.unwrap_or_default());
        let owners = rows.map(|row| row.text.trim().to_owned()).collect();
        record.put("OwnerNodes", Value::List(owners), body.last().map_or(record.line, |row| row.number));
        export.records.push(record);
        return Some(start + body.len());
    }
    if title.is_some_and(|title| title.contains("dependenc")) {
        export.skip(lines[0].number, "dependencies without their `and` and `or`");
    }
    for row in rows {
        let (record, why) = match listing {
            Listing::Status(kind) => (
                status(kind, row, is_translated && !context.is_unterminated(row.number), context.known),
                why_unread(kind, row),
            ),
            Listing::Properties(kind) | Listing::Owners(kind) => {
                (property(kind, row, subject), "a row that is no property")
            }
        };
        match record {
            Some(record) => export.records.push(Record { is_partial: subject.is_some(), ..record }),
            None => export.skip_row(
                row.number,
                matches!(listing, Listing::Status(_)) && is_damaged_row(row, context),
                why,
            ),
        }
    }
    Some(start + body.len())
}

fn why_unread(kind: Kind, row: &Line<'_>) -> &'static str {
    match kind {
        Kind::Resource if has_state(row.text) => {
            "a row whose cells cannot be told apart; add the output of `cluster group`"
        }
        _ => "a row that does not fit the columns of its table",
    }
}

/// Counts the lines of the rows. A status listing goes on after empty lines if the next line ends with a state.
fn body_length(listing: Listing, lines: &[Line<'_>]) -> usize {
    let mut length = 0;
    while let Some(empty) = empty_lines(&lines[length..]) {
        let text = lines[length + empty].text.trim();
        let is_row = match listing {
            Listing::Status(_) => {
                empty == 0
                    || text.rsplit(' ').next().is_some_and(is_state) && (has_gap(text) || !is_prose(text))
            }
            Listing::Properties(_) => empty == 0,
            // A remark can follow without an empty line.
            Listing::Owners(_) => {
                empty == 0 && text.chars().all(|c| c.is_alphanumeric() || "-_".contains(c)) && !is_prose(text)
            }
        };
        if !is_row
            || lines[length + empty].text.len() >= MAX_ROW_LENGTH
            || is_rule(text)
            || begins_block(&lines[length + empty..])
        {
            break;
        }
        length += empty + 1;
    }
    length
}

/// Reads a row such as `D  Disk 1  RestartThreshold  3 (0x3)`, whose first cell is the type of the value.
fn property(kind: Kind, row: &Line<'_>, subject: Option<&str>) -> Option<Record> {
    let (value_type, rest) = row.text.trim_start().split_once(' ')?;
    let rest = Some(rest.trim_start())
        .filter(|_| value_type.len() <= 2 && value_type.chars().all(|c| c.is_ascii_uppercase()))?;
    let (object, rest) = subject
        .and_then(|subject| {
            rest.split_at_checked(subject.len()).filter(|(start, _)| start.eq_ignore_ascii_case(subject))
        })
        .or_else(|| rest.split_once("  ").filter(|(object, _)| !is_prose(object)))?;
    let (property, value) = rest.trim().split_once(' ').unwrap_or((rest.trim(), ""));
    Some(
        Record::new(kind, row.number)
            .with("Name", object.trim())
            .with(property, value.split(" (0x").next()?.trim()),
    )
}

/// Reads a row with a state. In a translated listing the state may be any word, if the padding is intact.
fn status(kind: Kind, row: &Line<'_>, is_translated: bool, known: &KnownNames) -> Option<Record> {
    let names: &[&str] = match kind {
        Kind::Node => &["Name", "Id", "State"],
        Kind::Group => &["Name", "OwnerNode", "State"],
        Kind::Resource => &["Name", "OwnerGroup", "OwnerNode", "State"],
        _ => &["Name", "State"],
    };
    let (schema, text) = (Schema::fixed(kind, names), without_remark(row.text).trim_start());
    let by_padding = padded_cells(kind, text).filter(|cells| {
        let checked = &cells[..cells.len() - usize::from(is_translated)];
        schema.allows(checked, Layout::Separated)
            && (is_translated || cells.last().is_some_and(|state| state.parse::<u8>().is_err()))
    });
    let cells = match by_padding {
        Some(cells) => cells.into_iter().map(str::to_owned).collect(),
        None => words::split(text, &schema, known)?.cells,
    };
    Some(Record { kind: Some(kind), ..schema.record(cells.into_iter().map(Value::Text), row.number) })
}

/// Splits a row that still has its padding.
fn padded_cells(kind: Kind, row: &str) -> Option<Vec<&str>> {
    let (rest, last) = row.rsplit_once("  ")?;
    let (rest, state) = (rest.trim_end(), last.trim());
    if kind == Kind::Network {
        return Some(vec![rest, state]);
    }
    if kind == Kind::Node {
        let (id, state) = state.split_once(' ').filter(|(id, _)| id.parse::<u8>().is_ok())?;
        return Some(vec![rest, id, state]);
    }
    let (names, node) = rest.rsplit_once(' ')?;
    if kind == Kind::Group {
        return Some(vec![names.trim(), node, state]);
    }
    let (resource, role) = resource_and_role(names)?;
    Some(vec![resource, role, node, state])
}

/// Splits the first two cells, which still have their padding.
fn resource_and_role(names: &str) -> Option<(&str, &str)> {
    if let Some((resource, role)) = names.trim().split_once("  ") {
        return Some((resource, role.trim()));
    }
    let fills_column = |blank: &usize| {
        let width = names[blank + 1..].chars().count();
        *blank >= NAME_WIDTH && (width == NAME_WIDTH || width > NAME_WIDTH && !names.ends_with(' '))
    };
    match names.trim_end().match_indices(' ').map(|(blank, _)| blank).filter(fills_column).collect::<Vec<_>>()
        [..]
    {
        [only] => Some((names[..only].trim(), names[only..].trim())),
        _ => None,
    }
}
