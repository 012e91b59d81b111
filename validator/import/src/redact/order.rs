//! Generates pseudonyms that sort in the same order as the original names.
//!
//! The simulator breaks ties between roles, resources, networks, sites, services and clients by name. In a
//! pseudonym such as `d07-disk`, the letter fixes its position among the unchanged names, and the number
//! among the replaced ones.

use std::collections::BTreeMap;

use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::names::folded;
use callboard_check::words::resource_types::ResourceTypeInfo;

use super::pieces::{NAME_SEPARATORS, NameKind, TextPart, is_standard_name, split_into_parts};
use super::stand_ins::Pseudonyms;

/// A name to redact, and the word for its kind in the pseudonym, such as "disk".
type NameToReplace<'a> = (&'a str, &'static str);

/// All names, sorted by their lowercase form. The value is `None` for a name that is kept.
type SortedNames<'a> = BTreeMap<String, Option<NameToReplace<'a>>>;

/// Assigns a pseudonym to each name whose sort order affects a simulation.
pub(super) fn assign_ordered_pseudonyms(estate: &Tree, stand_ins: &mut Pseudonyms) {
    let mut sorted = sorted_names(estate);
    for (_, chosen) in sorted.iter_mut().filter(|(name, _)| stand_ins.existing_pseudonym(name).is_some()) {
        *chosen = None;
    }
    let digits = sorted.len().to_string().len();
    let sorted: Vec<_> = sorted.into_iter().collect();
    let (mut lower, mut rank) = ("", 0);
    for run in sorted.split_inclusive(|(_, chosen)| chosen.is_none()) {
        let upper = run.last().filter(|(_, chosen)| chosen.is_none()).map(|(name, _)| name.as_str());
        let start = prefix_sorting_between(lower, upper);
        for (name, word) in run.iter().filter_map(|(_, chosen)| *chosen) {
            rank += 1;
            let mut candidates =
                (0..).map(|extra| format!("{start}{rank:0digits$}{}-{word}", "x".repeat(extra)));
            let stand_in =
                candidates.find(|one| !stand_ins.occurs_in_original(one)).expect("there is no end to them");
            stand_ins.assign_pseudonym(name, stand_in);
        }
        lower = upper.unwrap_or_default();
    }
}

fn sorted_names(estate: &Tree) -> SortedNames<'_> {
    let mut names: Vec<(Option<&Tree>, &str)> = Vec::new();
    for (key, word) in
        [("group", "role"), ("network", "network"), ("client", "client"), ("service", "service")]
    {
        names.extend(array_of_tables(estate, key).iter().map(|thing| (thing.get("name"), word)));
    }
    for resource in array_of_tables(estate, "resource") {
        names.extend([
            (resource.get("name"), pseudonym_word_for_resource_type(resource)),
            (resource.get("service-name"), "service"),
        ]);
    }
    for node in array_of_tables(estate, "node") {
        names.push((node.get("site"), "site"));
        names.extend(array_of_tables(node, "service").iter().map(|service| (service.get("name"), "service")));
    }

    let mut sorted = SortedNames::new();
    for (name, word) in names {
        let Some(name) = name.and_then(Tree::text).map(str::trim).filter(|name| !name.is_empty()) else {
            continue;
        };
        let (name, word) = match split_sql_setup_name(name) {
            Some((start, own)) => {
                sorted.insert(folded(start), None);
                (own, "name")
            }
            None => (name, word),
        };
        sorted
            .entry(folded(name))
            .or_insert((!is_standard_name(name, NameKind::Other)).then_some((name, word)));
    }
    sorted
}

fn array_of_tables<'a>(parent: &'a Tree, key: &str) -> &'a [Tree] {
    match parent.get(key).map(|list| &list.node) {
        Some(Node::Array(tables)) => tables,
        _ => &[],
    }
}

fn pseudonym_word_for_resource_type(resource: &Tree) -> &'static str {
    ResourceTypeInfo::parse(resource.get("type").and_then(Tree::text).unwrap_or_default()).noun
}

/// Splits a name that SQL Server Setup generates, such as `SQL Server (SALES)` or `MSSQL$SALES`, into its
/// fixed prefix and the user's part.
fn split_sql_setup_name(name: &str) -> Option<(&str, &str)> {
    let (start, rest) = name.split_at(name.find(['(', '$'])? + 1);
    let own = if start.ends_with('(') { rest.strip_suffix(')')? } else { rest };
    let is_one_piece = matches!(
        split_into_parts(own, NameKind::Other)[..],
        [TextPart::UserChosenName(..) | TextPart::PunctuationOrStandardName(_)]
    );
    (is_one_piece && own.contains(char::is_alphanumeric) && is_standard_name(start, NameKind::Other))
        .then_some((start, own))
}

/// Finds the shortest pseudonym prefix that sorts between two names that redaction leaves unchanged, whatever
/// digits follow it. It reveals nothing about replaced names.
fn prefix_sorting_between(lower: &str, upper: Option<&str>) -> String {
    let stem = lower.split(NAME_SEPARATORS).next().unwrap_or_default();
    let fits = |start: &String| {
        *lower < *format!("{start}0") && upper.is_none_or(|upper| *format!("{start}:") < *upper)
    };
    let stems = || stem.char_indices().map(|(end, _)| &stem[..end]).chain([stem]);
    let with_letter = stems().flat_map(|stem| ('a'..='z').map(move |letter| format!("{stem}{letter}")));
    let with_sign =
        stems().skip(1).flat_map(|stem| ["-", "_", " ", " #"].map(|sign| format!("{stem}{sign}")));
    // If no prefix fits, `CopyFidelity` reports that the order differs.
    with_letter.chain(with_sign).chain(["0".to_owned()]).find(fits).unwrap_or_default()
}
