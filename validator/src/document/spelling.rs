//! Gives every value of an estate or a script its plain spelling before it is decoded, so that rules and the model know
//! only one. What isn't understood stays as it is, and is refused by whoever reads its key.

use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::model::verb::VERBS;

use super::keys::{Form, Key, Meaning, NOT_SET, Row, TableKind};
use crate::source::Located;
use crate::syntax::tree::{Node, Tree};
use crate::words::keywords::{self, Synonyms, one_of};
use crate::words::{accounts, lists, names, releases, resource_types, times};

const WAYS_TO_START_OR_STOP: Synonyms = &[
    &["normal"],
    &["force-quorum", "FixQuorum", "fq"],
    &["prevent-quorum", "pq"],
    &["clear-quarantine", "cq"],
    &["cluster-service"],
    &["shutdown"],
];

/// Respells what stands in the table `name`, and below it. Notes each value with a character that nobody can have meant.
pub(crate) fn respell(name: &str, table: &mut Tree, unseen: &mut Vec<Located<char>>) {
    let entries = match &mut table.node {
        Node::Table(entries) => entries,
        Node::Array(items) => {
            return items
                .iter_mut()
                .filter(|item| !is_plain(item))
                .for_each(|item| respell(name, item, unseen));
        }
        Node::String(text) if !matches!(name, "title" | "text" | "reason") => {
            // Joiners belong to emoji and to Persian and Indic spelling.
            let is_unseen =
                |c: &char| c.is_control() || names::is_invisible(*c) && !matches!(c, '\u{200c}' | '\u{200d}');
            return unseen.extend(text.chars().find(is_unseen).map(|found| Located::new(found, table.place)));
        }
        _ => return,
    };
    let (keys_are_types, keys_are_names) =
        (matches!(name, "online" | "offline"), matches!(name, "final" | "assumptions"));
    let kind = TableKind::of_header(name);
    for (key, value) in entries {
        if !is_plain(value) {
            respell(&key.value, value, unseen);
        }
        if keys_are_types {
            if let Some(kind) = resource_types::display_name(&key.value) {
                kind.clone_into(&mut key.value);
            }
        } else if !keys_are_names {
            match kind.and_then(|kind| kind.key(&key.value)) {
                Some(key) => respell_value(key.row(), value),
                None => respell_in_scenario(&key.value, value),
            }
        }
    }
}

/// Whether nothing lies below a value, and all of it is visible ASCII.
fn is_plain(value: &Tree) -> bool {
    match &value.node {
        Node::Table(_) | Node::Array(_) => false,
        Node::String(text) => text.bytes().all(|byte| matches!(byte, b' '..=b'~')),
        Node::Integer(_) | Node::Float(_) | Node::Boolean(_) => true,
    }
}

/// Respells the value of a key that no table of an estate has.
fn respell_in_scenario(key: &str, value: &mut Tree) {
    match key {
        "do" => respell_value(Key::FailureVerb.row(), value),
        "between" => respell_value(Key::FailureSides.row(), value),
        "package" => respell_value(Key::RunPackage.row(), value),
        "from" | "estate" => respell_value(Key::FileFrom.row(), value),
        "store" => keyword(value, &[&["msdb"], &["file-system"]]),
        "how" => keyword(value, WAYS_TO_START_OR_STOP),
        "failback" => keyword(value, &[&["no", "NoFailback", "false"], &["immediate"], &["policy"]]),
        "property" => text(value, &keywords::key),
        "validate" => items(value, &separate),
        _ => {}
    }
}

/// Respells the value of a key of an estate.
pub(crate) fn respell_value(row: &Row, value: &mut Tree) {
    match row.form {
        _ if value.text().is_some_and(|text| one_of(text, row.as_written).is_some()) => {}
        Form::Text(meaning) => respell_text(meaning, value),
        Form::Set(meaning) | Form::Sequence(meaning) => respell_list(meaning, value),
        Form::Word(synonyms) => keyword(value, synonyms),
        Form::Coded(codes) => {
            word(value, &|written| {
                codes.iter().find_map(|(_, words)| one_of(written, words).map(|_| words[0]))
            });
            if codes.iter().all(|(_, words)| words[0].parse::<u32>().is_ok()) {
                number(value);
            }
        }
        Form::Hour => hour(value),
        _ if row.not_set.is_some() && value.node == Node::Integer(-1) => {
            value.node = Node::Integer(NOT_SET.into());
        }
        Form::Time(..) if value.text().is_some_and(|text| text.starts_with(|c: char| c.is_ascii_digit())) => {
            number(value);
        }
        _ => {}
    }
}

fn respell_text(meaning: Meaning, value: &mut Tree) {
    match meaning {
        Meaning::ResourceType => word(value, &resource_types::display_name),
        Meaning::WindowsRelease => word(value, &|written| Some(releases::windows(written)?.name())),
        Meaning::SqlRelease => word(value, &|written| Some(releases::sql_server(written)?.literals().name)),
        Meaning::Verb => word(value, &|written| {
            VERBS.iter().map(|verb| verb.name).find(|verb| keywords::same_word(verb, written))
        }),
        Meaning::Account => text(value, &accounts::plain_spelling),
        Meaning::Instance => text(value, &|written| names::instance(written).to_owned()),
        Meaning::NetworkName => text(value, &|written| names::computer(written).to_owned()),
        Meaning::Package => text(value, &|written| names::package(written).to_owned()),
        Meaning::Path | Meaning::RegistryFile | Meaning::ConfigurationFile => {
            text(value, &|written| names::path(written).to_owned());
        }
        Meaning::Service => text(value, &|written| written.trim().to_owned()),
        _ => {}
    }
}

fn respell_list(meaning: Meaning, value: &mut Tree) {
    match meaning {
        Meaning::Account => items(value, &|written| {
            accounts::several(written).into_iter().map(accounts::plain_spelling).collect()
        }),
        Meaning::Package => {
            list(value);
            items(value, &|written| vec![names::package(written).to_owned()]);
        }
        Meaning::Right => items(value, &rights),
        Meaning::AccountFlag => items(value, &account_flags),
        Meaning::Volume | Meaning::Endpoint => items(value, &separate),
        // The name of a registry key may hold a comma.
        Meaning::RegistryKey => {}
        _ => list(value),
    }
}

fn text(value: &mut Tree, plain: &dyn Fn(&str) -> String) {
    if let Node::String(written) = &mut value.node {
        *written = plain(written);
    }
}

/// A word may have been written without quotes: `2012`, `13.0`, `true`.
fn word(value: &mut Tree, plain: &dyn Fn(&str) -> Option<&'static str>) {
    let meant = match &value.node {
        Node::String(written) => plain(written).filter(|meant| meant != written),
        Node::Integer(number) => plain(&number.to_string()),
        Node::Float(number) => plain(&format!("{number:?}")),
        Node::Boolean(yes) => plain(&yes.to_string()),
        Node::Array(_) | Node::Table(_) => None,
    };
    if let Some(meant) = meant {
        value.node = Node::String(meant.to_owned());
    }
}

fn keyword(value: &mut Tree, synonyms: Synonyms) {
    word(value, &|written| keywords::plain(written, synonyms));
}

fn number(value: &mut Tree) {
    if let Some(number) = value.text().and_then(keywords::number) {
        value.node = Node::Integer(number);
    }
}

/// A whole hour. PowerShell shows "no window", which is -1, as 4294967295.
fn hour(value: &mut Tree) {
    const HOUR: u64 = 3_600_000;
    number(value);
    match value.text().and_then(times::time_of_day) {
        Some(time) if time.0 % HOUR == 0 => value.node = Node::Integer((time.0 / HOUR).cast_signed()),
        _ if value.node == Node::Integer(NOT_SET.into()) => value.node = Node::Integer(-1),
        _ => {}
    }
}

/// One text where a list is meant. In a list, a name keeps its commas.
fn list(value: &mut Tree) {
    if value.text().is_some() {
        items(value, &separate);
    }
}

fn separate(written: &str) -> Vec<String> {
    lists::items(written).into_iter().map(str::to_owned).collect()
}

/// A list in which one item may stand for several, or one such item alone.
fn items(value: &mut Tree, plain: &dyn Fn(&str) -> Vec<String>) {
    let written = match &mut value.node {
        Node::Array(items) => std::mem::take(items),
        Node::String(_) | Node::Integer(_) => vec![value.clone()],
        _ => return,
    };
    let mut meant = Vec::with_capacity(written.len());
    for item in written {
        let texts = match &item.node {
            Node::String(text) => plain(text),
            Node::Integer(number) => plain(&number.to_string()),
            _ => {
                meant.push(item);
                continue;
            }
        };
        meant.extend(texts.into_iter().map(|text| Tree { place: item.place, node: Node::String(text) }));
    }
    value.node = Node::Array(meant);
}

/// `Modify, Synchronize` of `Get-Acl` and `(OI)(CI)(M)` of `icacls`, without what says nothing about access to packages.
fn rights(written: &str) -> Vec<String> {
    let mut rights = separate(&written.replace(['(', ')'], ","));
    rights.retain(|right| one_of(right, &["Synchronize", "OI", "CI", "I"]).is_none());
    rights
}

/// The names of the flags, also from the number that the directory has.
fn account_flags(written: &str) -> Vec<String> {
    let named = UserAccountControl::NAMED;
    if let Some(bits) = keywords::number(written).and_then(|bits| u32::try_from(bits).ok()) {
        let all = UserAccountControl::from_bits(bits);
        return named
            .iter()
            .filter(|(_, flag)| all.with(*flag) == all)
            .map(|(name, _)| (*name).to_owned())
            .collect();
    }
    /// As `Get-ADUser` has them.
    const PROPERTIES: Synonyms =
        &[&["NOT_DELEGATED", "AccountNotDelegated"], &["DONT_EXPIRE_PASSWORD", "PasswordNeverExpires"]];
    let plain = |flag: &str| {
        one_of(flag, &named.map(|(name, _)| name))
            .or_else(|| keywords::plain(flag, PROPERTIES))
            .unwrap_or(flag)
            .to_owned()
    };
    lists::items(&written.replace('|', ",")).into_iter().map(plain).collect()
}
