//! Normalizes the spelling of values before deserialization, so that rules and the model see only one
//! spelling. Unrecognized values are left unchanged, and are rejected later by the code that reads their key.

use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::model::spelling::is_printable_ascii;
use callboard_sim::model::verb::VERBS;

use super::keys::{Key, KeyInfo, NOT_SET_SENTINEL, StringKind, TableKind, ValueType, table_header};
use crate::source::Located;
use crate::syntax::tree::{Node, Tree};
use crate::syntax::unseen;
use crate::words::keywords::{self, Synonyms, find_keyword};
use crate::words::{accounts, lists, names, releases, resource_types, times};

const NODE_START_STOP_MODES: Synonyms = &[
    &["normal"],
    &["force-quorum", "FixQuorum", "fq"],
    &["prevent-quorum", "pq"],
    &["clear-quarantine", "cq"],
    &["cluster-service"],
    &["shutdown"],
];

/// Recursively normalizes the values in the table `name`. Control and invisible characters are collected in
/// `invisible`.
pub fn normalize_table(name: &str, table: &mut Tree, invisible: &mut Vec<Located<char>>) {
    let entries = match &mut table.node {
        Node::Table(entries) => entries,
        Node::Array(items) => {
            return items
                .iter_mut()
                .filter(|item| !is_printable_scalar(item))
                .for_each(|item| normalize_table(name, item, invisible));
        }
        Node::String(text) if !matches!(name, "title" | "text" | "reason") => {
            return invisible.extend(unseen::find(text).map(|found| Located::new(found, table.place)));
        }
        _ => return,
    };
    let (keys_are_types, keys_are_names) =
        (matches!(name, "online" | "offline"), matches!(name, "final" | "hit-roles" | "assumptions"));
    let kind = TableKind::from_header(name);
    for (key, value) in entries {
        if !is_printable_scalar(value) {
            normalize_table(table_header(name, &key.value), value, invisible);
        }
        if keys_are_types {
            if let Some(kind) = resource_types::display_name(&key.value) {
                kind.clone_into(&mut key.value);
            }
        } else if !keys_are_names {
            match kind.and_then(|kind| kind.key(&key.value)) {
                Some(key) => normalize_value(key.row(), value),
                None => normalize_scenario_value(&key.value, value),
            }
        }
    }
}

/// Whether a value is a scalar that has only printable ASCII.
fn is_printable_scalar(value: &Tree) -> bool {
    match &value.node {
        Node::Table(_) | Node::Array(_) => false,
        Node::String(text) => is_printable_ascii(text.as_bytes(), b""),
        Node::Integer(_) | Node::Float(_) | Node::Boolean(_) => true,
    }
}

/// Normalizes the value of a key that only scenario files have.
fn normalize_scenario_value(key: &str, value: &mut Tree) {
    match key {
        "do" => normalize_value(Key::FailureVerb.row(), value),
        "between" => normalize_value(Key::FailureSides.row(), value),
        "package" => normalize_value(Key::RunPackage.row(), value),
        "from" | "estate" => normalize_value(Key::FileFrom.row(), value),
        "store" => normalize_keyword(value, &[&["msdb"], &["file-system"]]),
        "how" => normalize_keyword(value, NODE_START_STOP_MODES),
        "failback" => {
            normalize_keyword(value, &[&["no", "NoFailback", "false"], &["immediate"], &["policy"]]);
        }
        "property" => map_string_value(value, &keywords::property_to_key),
        "validate" => flat_map_list_items(value, &split_list),
        _ => {}
    }
}

/// Normalizes the spelling of an estate key's value, according to the value type in the key's metadata.
pub fn normalize_value(row: &KeyInfo, value: &mut Tree) {
    match row.value_type {
        _ if value.text().is_some_and(|text| find_keyword(text, row.unnormalized_keywords).is_some()) => {}
        ValueType::Text(meaning) => normalize_by_string_kind(meaning, value),
        ValueType::UnorderedList(meaning) | ValueType::OrderedList(meaning) => normalize_list(meaning, value),
        ValueType::NamedEnum(synonyms) => normalize_keyword(value, synonyms),
        ValueType::NumericEnum(codes) => {
            normalize_unquoted_keyword(value, &|written| {
                codes.iter().find_map(|(_, words)| find_keyword(written, words).map(|_| words[0]))
            });
            if codes.iter().all(|(_, words)| words[0].parse::<u32>().is_ok()) {
                normalize_number(value);
            }
        }
        ValueType::HourOfDay => normalize_hour_of_day(value),
        _ if row.sentinel_meaning.is_some() && value.node == Node::Integer(-1) => {
            value.node = Node::Integer(NOT_SET_SENTINEL.into());
        }
        ValueType::Time(..)
            if value.text().is_some_and(|text| text.starts_with(|c: char| c.is_ascii_digit())) =>
        {
            normalize_number(value);
        }
        _ => {}
    }
}

fn normalize_by_string_kind(meaning: StringKind, value: &mut Tree) {
    match meaning {
        StringKind::ResourceType => normalize_unquoted_keyword(value, &resource_types::display_name),
        StringKind::WindowsRelease => {
            normalize_unquoted_keyword(value, &|written| {
                Some(releases::parse_windows_release(written)?.name())
            });
        }
        StringKind::SqlRelease => {
            normalize_unquoted_keyword(value, &|written| {
                Some(releases::parse_sql_release(written)?.ssis_names().name)
            });
        }
        StringKind::ScriptVerb => normalize_unquoted_keyword(value, &|written| {
            VERBS.iter().map(|verb| verb.name).find(|verb| keywords::same_word(verb, written))
        }),
        StringKind::Account => map_string_value(value, &accounts::normalize_account),
        StringKind::SqlInstance => {
            map_string_value(value, &|written| names::parse_instance_name(written).to_owned());
        }
        StringKind::NetworkName => {
            map_string_value(value, &|written| names::short_computer_name(written).to_owned());
        }
        StringKind::Package => {
            map_string_value(value, &|written| names::strip_dtsx_extension(written).to_owned());
        }
        StringKind::Path | StringKind::RegistryFile | StringKind::ConfigurationFile => {
            map_string_value(value, &|written| names::strip_path_quotes(written).to_owned());
        }
        StringKind::Service => map_string_value(value, &|written| written.trim().to_owned()),
        _ => {}
    }
}

fn normalize_list(meaning: StringKind, value: &mut Tree) {
    match meaning {
        StringKind::Account => flat_map_list_items(value, &|written| {
            accounts::split_accounts(written).into_iter().map(accounts::normalize_account).collect()
        }),
        StringKind::Package => {
            normalize_to_list(value);
            flat_map_list_items(value, &|written| vec![names::strip_dtsx_extension(written).to_owned()]);
        }
        StringKind::FolderRight => flat_map_list_items(value, &split_folder_rights),
        StringKind::AccountFlag => flat_map_list_items(value, &parse_account_flags),
        StringKind::Volume | StringKind::HostEndpoint => flat_map_list_items(value, &split_list),
        // The name of a registry key may hold a comma.
        StringKind::RegistryKey => {}
        _ => normalize_to_list(value),
    }
}

fn map_string_value(value: &mut Tree, normalize: &dyn Fn(&str) -> String) {
    if let Node::String(written) = &mut value.node {
        *written = normalize(written);
    }
}

/// Normalizes a keyword, which may have been written without quotes: `2012`, `13.0`, `true`.
fn normalize_unquoted_keyword(value: &mut Tree, normalize: &dyn Fn(&str) -> Option<&'static str>) {
    let normalized = match &value.node {
        Node::String(written) => normalize(written).filter(|normalized| normalized != written),
        Node::Integer(number) => normalize(&number.to_string()),
        Node::Float(number) => normalize(&format!("{number:?}")),
        Node::Boolean(yes) => normalize(&yes.to_string()),
        Node::Array(_) | Node::Table(_) => None,
    };
    if let Some(normalized) = normalized {
        value.node = Node::String(normalized.to_owned());
    }
}

fn normalize_keyword(value: &mut Tree, synonyms: Synonyms) {
    normalize_unquoted_keyword(value, &|written| keywords::canonical_keyword(written, synonyms));
}

fn normalize_number(value: &mut Tree) {
    if let Some(number) = value.text().and_then(keywords::number) {
        value.node = Node::Integer(number);
    }
}

/// Normalizes an hour of the day. PowerShell shows -1 ("no window") as 4294967295.
fn normalize_hour_of_day(value: &mut Tree) {
    const MILLIS_PER_HOUR: u64 = 3_600_000;
    normalize_number(value);
    match value.text().and_then(times::time_of_day) {
        Some(time) if time.0 % MILLIS_PER_HOUR == 0 => {
            value.node = Node::Integer((time.0 / MILLIS_PER_HOUR).cast_signed());
        }
        _ if value.node == Node::Integer(NOT_SET_SENTINEL.into()) => value.node = Node::Integer(-1),
        _ => {}
    }
}

/// Turns a value that is one comma-separated string into a list. A value that is a list already is not split
/// further.
fn normalize_to_list(value: &mut Tree) {
    if value.text().is_some() {
        flat_map_list_items(value, &split_list);
    }
}

fn split_list(written: &str) -> Vec<String> {
    lists::items(written).into_iter().map(str::to_owned).collect()
}

/// Replaces each item of a list by the items that `normalize` returns for it. A scalar counts as a list of
/// one.
fn flat_map_list_items(value: &mut Tree, normalize: &dyn Fn(&str) -> Vec<String>) {
    let written = match &mut value.node {
        Node::Array(items) => std::mem::take(items),
        Node::String(_) | Node::Integer(_) => vec![value.clone()],
        _ => return,
    };
    let mut normalized = Vec::with_capacity(written.len());
    for item in written {
        let texts = match &item.node {
            Node::String(text) => normalize(text),
            Node::Integer(number) => normalize(&number.to_string()),
            _ => {
                normalized.push(item);
                continue;
            }
        };
        normalized.extend(texts.into_iter().map(|text| Tree { place: item.place, node: Node::String(text) }));
    }
    value.node = Node::Array(normalized);
}

/// Splits folder rights as `Get-Acl` (`Modify, Synchronize`) or `icacls` (`(OI)(CI)(M)`) print them. Flags
/// that do not affect access to packages are dropped.
fn split_folder_rights(written: &str) -> Vec<String> {
    let mut rights = split_list(&written.replace(['(', ')'], ","));
    rights.retain(|right| find_keyword(right, &["Synchronize", "OI", "CI", "I"]).is_none());
    rights
}

/// Parses userAccountControl flags, given by name or as a number, into their standard names.
fn parse_account_flags(written: &str) -> Vec<String> {
    let named = UserAccountControl::NAMED;
    if let Some(bits) = keywords::number(written).and_then(|bits| u32::try_from(bits).ok()) {
        let all = UserAccountControl::from_bits(bits);
        return named
            .iter()
            .filter(|(_, flag)| all.with(*flag) == all)
            .map(|(name, _)| (*name).to_owned())
            .collect();
    }
    /// The property names under which `Get-ADUser` shows the userAccountControl flags.
    const AD_USER_PROPERTIES: Synonyms =
        &[&["NOT_DELEGATED", "AccountNotDelegated"], &["DONT_EXPIRE_PASSWORD", "PasswordNeverExpires"]];
    let standard_name = |flag: &str| {
        find_keyword(flag, &named.map(|(name, _)| name))
            .or_else(|| keywords::canonical_keyword(flag, AD_USER_PROPERTIES))
            .unwrap_or(flag)
            .to_owned()
    };
    lists::items(&written.replace('|', ",")).into_iter().map(standard_name).collect()
}
