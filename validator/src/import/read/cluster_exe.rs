//! The listings of `cluster.exe`. A long name pushes the other cells to the right, so rows are read from their end. The words
//! differ between languages; the widths of the columns don't.

use std::collections::BTreeSet;

use super::console::{Line, begins_block};
use super::table::is_rule;
use crate::import::record::{Export, Kind, Record, has_state, plain};

const NAME_WIDTH: usize = 20;
/// Longer than a row with the longest names.
const LONGEST_ROW: usize = 2048;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Listing {
    Nodes,
    Groups,
    Resources,
    Networks,
    Properties(Kind),
    Owners(Kind),
}

/// The listing whose heading is the first line, with its rows.
fn listing<'a, 'l>(lines: &'l [Line<'a>]) -> Option<(Listing, &'l [Line<'a>])> {
    let [heading, rule, rows @ ..] = lines else { return None };
    if !is_rule(rule.text) {
        return None;
    }
    let widths: Vec<usize> = rule.text.split_whitespace().map(str::len).collect();
    let listing = match (plain(heading.text).as_str(), widths.as_slice()) {
        ("nodenodeidstatus", _) | (_, [14, 7, 21]) => Listing::Nodes,
        ("groupnodestatus", _) | (_, [20, 15, _]) => Listing::Groups,
        ("resourcegroupnodestatus", _) | (_, [20, 20, 15, _]) => Listing::Resources,
        ("networkstatus", _) => Listing::Networks,
        ("possibleownernodes", _) => Listing::Owners(Kind::PossibleOwners),
        ("preferredownernodes", _) => Listing::Owners(Kind::PreferredOwners),
        (words, _) => Listing::Properties(Kind::named(words.strip_prefix('t')?.strip_suffix("namevalue")?)?),
    };
    let length = (0..rows.len())
        .take_while(|at| (1..LONGEST_ROW).contains(&rows[*at].text.len()))
        .take_while(|at| !is_rule(rows[*at].text) && !begins_block(&rows[*at..]))
        .count();
    Some((listing, &rows[..length]))
}

/// The names of roles that any listing shows beyond doubt.
pub(super) fn groups<'a>(lines: &[Line<'a>]) -> BTreeSet<&'a str> {
    let listings = (0..lines.len()).filter_map(|at| listing(&lines[at..]));
    listings
        .flat_map(|(listing, rows)| {
            rows.iter().filter_map(move |row| {
                let [names, ..] = from_the_end(row.text)?;
                match listing {
                    Listing::Groups => Some(names.trim()),
                    Listing::Resources => Some(resource_and_group(names, &BTreeSet::new())?.1),
                    _ => None,
                }
            })
        })
        .collect()
}

/// One listing, with the sentence above it. Gives the number of their lines.
pub(super) fn read(lines: &[Line<'_>], groups: &BTreeSet<&str>, export: &mut Export) -> Option<usize> {
    let title = Some(lines[0].text).filter(|text| text.ends_with(':') && text.len() < LONGEST_ROW);
    let heading = title.map_or(Some(0), |_| {
        lines.iter().skip(1).position(|line| !line.text.is_empty()).map(|gap| gap + 1)
    })?;
    let (listing, rows) = listing(&lines[heading..])?;
    let subject = title.and_then(|title| Some(title.split_once('\'')?.1.rsplit_once('\'')?.0));
    export.format = "cluster.exe";
    if let Listing::Owners(kind) = listing {
        // A remark can follow without an empty line.
        let is_node = |name: &&str| name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
        let owners: Vec<String> =
            rows.iter().map(|row| row.text.trim()).take_while(is_node).map(str::to_owned).collect();
        let length = heading + 2 + owners.len();
        export.records.push(
            Record::new(kind, lines[0].number)
                .with("Object", subject.unwrap_or_default())
                .with_list("OwnerNodes", owners),
        );
        return Some(length);
    }
    if title.is_some_and(|title| title.contains("dependenc")) {
        export.skip(lines[0].number, "dependencies without their `and` and `or`");
    }
    for row in rows {
        match record(listing, row, subject, groups) {
            Some(record) => export.records.push(Record { is_nested: subject.is_some(), ..record }),
            None => export.skip_row(
                row.number,
                has_state(row.text),
                "a row whose cells cannot be told apart; add the output of `cluster group`",
            ),
        }
    }
    Some(heading + 2 + rows.len())
}

fn record(
    listing: Listing,
    row: &Line<'_>,
    subject: Option<&str>,
    groups: &BTreeSet<&str>,
) -> Option<Record> {
    let named = |kind, name: &str| Record::new(kind, row.number).with("Name", name.trim());
    if let Listing::Properties(kind) = listing {
        let rest = row.text.trim_start().split_once(' ')?.1.trim_start();
        let (object, rest) = subject
            .and_then(|subject| {
                rest.split_at_checked(subject.len()).filter(|(start, _)| start.eq_ignore_ascii_case(subject))
            })
            .or_else(|| rest.split_once("  "))?;
        let (property, value) = rest.trim().split_once(' ').unwrap_or((rest.trim(), ""));
        return Some(named(kind, object).with(property, value.split(" (0x").next()?.trim()));
    }
    if listing == Listing::Networks {
        return row
            .text
            .rsplit_once(' ')
            .map(|(name, state)| named(Kind::Network, name).with("State", state));
    }
    let [names, node, state] = from_the_end(row.text)?;
    let record = match listing {
        Listing::Nodes => named(Kind::Node, names).with("Id", node),
        Listing::Groups => named(Kind::Group, names).with("OwnerNode", node),
        _ => resource_and_group(names, groups).map(|(name, group)| {
            named(Kind::Resource, name).with("OwnerGroup", group).with("OwnerNode", node)
        })?,
    };
    Some(record.with("State", state))
}

/// The names with their padding, the node, and the state, which may have two words.
fn from_the_end(row: &str) -> Option<[&str; 3]> {
    let (mut rest, _) = row.rsplit_once(' ')?;
    if let Some((before, word)) = rest.rsplit_once(' ')
        && ["partially", "teilweise", "online", "offline", "en", "hors"].contains(&plain(word).as_str())
    {
        rest = before;
    }
    let (names, node) = rest.trim_end().rsplit_once(' ')?;
    Some([names, node, row[rest.len()..].trim()])
}

fn resource_and_group<'a>(names: &'a str, groups: &BTreeSet<&str>) -> Option<(&'a str, &'a str)> {
    let at = |blank: usize| (names[..blank].trim(), names[blank..].trim());
    if let Some(halves) = names.trim().split_once("  ") {
        return Some((halves.0, halves.1.trim()));
    }
    let blanks = || names.trim_end().match_indices(' ').map(|(blank, _)| blank);
    // Padding shows that the role has its own width.
    let is_possible = |blank: &usize| {
        let width = names[blank + 1..].chars().count();
        *blank >= NAME_WIDTH && (width == NAME_WIDTH || width > NAME_WIDTH && !names.ends_with(' '))
    };
    match blanks().filter(is_possible).collect::<Vec<_>>()[..] {
        [only] => Some(at(only)),
        _ => blanks().map(at).find(|(_, group)| groups.contains(group)),
    }
}
