//! Maps Windows properties to estate keys. Only properties in the key table or in `FACTS` are copied, which excludes secrets.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::inventory::{DUPLICATE_SPNS, Setting};
use super::record::{Kind, Value, plain};
use super::states::{self, Enumeration};
use crate::document::keys::{self, DefaultValue, Key, Listing, Meaning, NOT_SET, Row, TableKind};
use crate::words::{keywords, names, resource_types};

/// The syntax of a property's value.
#[derive(Clone, Copy)]
pub(super) enum Form {
    Number,
    /// A number or a keyword, as defined by this row of the key table.
    OfRow(&'static Row),
    /// An enumeration that is kept as a word.
    Word(Enumeration),
    Text,
    /// Text where an empty value means "none" rather than "not available in this release".
    TextOrNone,
    /// The name or id of another object.
    Name(Kind),
    /// A list whose order matters.
    Sequence,
    Set,
}

use Form::*;

/// Properties that are not estate keys but are used to derive some. The names are separated by spaces, and
/// `column=Fact` stores a property under another name.
const FACTS: &[(Kind, Form, &str)] = &[
    (Kind::Cluster, Number, "ClusterFunctionalLevel"),
    (Kind::Cluster, Text, "Domain BuildNumber QuorumType"),
    (Kind::Cluster, Name(Kind::Resource), "QuorumResource ClusterNameResource"),
    (Kind::Node, Number, "DynamicWeight"),
    (Kind::Node, Word(states::NODE), "State"),
    (Kind::Node, Word(&[("Normal", 0), ("Isolated", 1), ("Quarantined", 2)]), "StatusInformation"),
    (Kind::Node, Text, "BuildNumber"),
    (Kind::Node, Set, "RestartPending Networks FaultDomain"),
    (Kind::Network, Word(states::NETWORK), "State"),
    (Kind::Interface, Word(states::INTERFACE), "State"),
    (Kind::Group, Word(states::ROLE), "State"),
    (Kind::Group, Text, "GroupType"),
    (Kind::Resource, Word(states::RESOURCE), "State"),
    (Kind::Resource, Number, "ArbitrationDelay IsClusterSharedVolume"),
    (Kind::FaultDomain, Word(&[("Site", 1000), ("Rack", 2000), ("Chassis", 3000), ("Node", 4000)]), "Type"),
    (Kind::FaultDomain, Name(Kind::FaultDomain), "ParentName"),
    (Kind::Volume, Set, "MountPoints"),
    (Kind::RegistryValue, TextOrNone, "Data"),
    (Kind::RegistryValue, Number, "Dword"),
    (Kind::File, Text, "Content Rights"),
    (Kind::File, Number, "Exists"),
    (
        Kind::Account,
        Number,
        "UserAccountControl Enabled TrustedForDelegation TrustedToAuthForDelegation AccountNotDelegated",
    ),
    (
        Kind::Account,
        Number,
        "unconstraineddelegation=TrustedForDelegation trustedtoauth=TrustedToAuthForDelegation sensitive=AccountNotDelegated",
    ),
    (Kind::Account, Text, "Sid DistinguishedName SamAccountName"),
    (Kind::Account, Set, DUPLICATE_SPNS),
];

/// Returns the kind of record that holds a key. Quorum keys have none, because they are derived from several facts.
fn kind_of(row: &Row) -> Option<Kind> {
    Some(match row.table {
        _ if row.read_by == Some(Listing::Volumes) => Kind::Volume,
        TableKind::Cluster => Kind::Cluster,
        TableKind::Network => Kind::Network,
        TableKind::Node => Kind::Node,
        TableKind::Role => Kind::Group,
        TableKind::Resource => Kind::Resource,
        TableKind::Service => Kind::Service,
        TableKind::ResourceType => Kind::ResourceType,
        TableKind::GroupSet => Kind::GroupSet,
        TableKind::AffinityRule => Kind::AffinityRule,
        TableKind::Account => Kind::Account,
        _ => return None,
    })
}

fn form_of(row: &'static Row) -> Form {
    match row.form {
        keys::Form::Text(Meaning::Node) => Name(Kind::Node),
        keys::Form::Text(Meaning::Role) => Name(Kind::Group),
        keys::Form::Text(Meaning::Network) => Name(Kind::Network),
        keys::Form::Text(_) | keys::Form::Dependencies if matches!(row.default, DefaultValue::Empty) => {
            TextOrNone
        }
        keys::Form::Text(_) => Text,
        keys::Form::Set(_) => Set,
        keys::Form::Sequence(_) => Sequence,
        _ => OfRow(row),
    }
}

/// Looks up the estate key of a property and the syntax of its value.
pub(super) fn of(kind: Kind, column: &str) -> Option<(&'static str, Form)> {
    type ByColumn = BTreeMap<(Kind, String), (&'static str, Form)>;
    static BY_COLUMN: LazyLock<ByColumn> = LazyLock::new(|| {
        let mut all = BTreeMap::new();
        for row in Key::ALL.iter().map(|key| key.row()).filter(|row| !row.is_secret()) {
            let Some(kind) = kind_of(row) else { continue };
            for column in row.windows.into_iter().chain(row.windows_alias) {
                all.insert((kind, plain(column)), (row.other_name.unwrap_or(row.name), form_of(row)));
            }
        }
        for (kind, form, keys) in FACTS {
            for (column, key) in keys.split(' ').map(|key| key.split_once('=').unwrap_or((key, key))) {
                all.insert((*kind, plain(column)), (key, *form));
            }
        }
        all
    });
    BY_COLUMN.get(&(kind, column.to_owned())).copied()
}

/// The error for a value that is not valid for its property.
pub(super) struct Unreadable;

/// Parses a value, and returns `None` if it carries no information. `named` resolves an id to a name.
pub(super) fn read(
    key: &str,
    form: Form,
    value: &Value,
    named: &dyn Fn(Kind, &str) -> String,
) -> Result<Option<Setting>, Unreadable> {
    let text = match (form, value) {
        (Sequence | Set, _) => return items(key, form, value, named).map(Some),
        (_, Value::Text(text)) => text.as_str(),
        (_, Value::List(items)) if items.len() <= 1 => items.first().map_or("", String::as_str),
        _ => return Err(Unreadable),
    };
    if text.is_empty() || text == "{}" {
        return Ok((matches!(form, TextOrNone) || ["QuorumResource", "ParentName"].contains(&key))
            .then_some(Setting::LeftOut));
    }
    let code = |words: Enumeration| {
        let word = states::normalize(text);
        words
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(&word))
            .map(|(_, code)| *code)
            .or_else(|| number(text))
            .ok_or(Unreadable)
    };
    Ok(Some(match form {
        OfRow(row) => by_row(row, text)?,
        Number => Setting::Number(code(&[])?),
        Word(words) => {
            let code = code(words)?;
            Setting::text(words.iter().find(|(_, known)| *known == code).ok_or(Unreadable)?.0)
        }
        Name(kind) => Setting::Text(named(kind, text)),
        _ => match key {
            "type" => Setting::text(resource_types::display_name(text).unwrap_or(text)),
            "GroupType" => Setting::Number(match plain(text).as_str() {
                "1" | "cluster" => 1,
                "2" | "availablestorage" => 2,
                _ => 0,
            }),
            // Only DiskOnly matters: the other types follow from the witness, and their numbers differ between releases.
            "QuorumType" if number(text).is_some() => return Ok(None),
            "QuorumType" if plain(text) != "diskonly" => Setting::LeftOut,
            _ => Setting::text(text),
        },
    }))
}

fn by_row(row: &Row, text: &str) -> Result<Setting, Unreadable> {
    if let keys::Form::Word(synonyms) = row.form {
        let by_number = || keywords::plain(&number(text)?.to_string(), synonyms);
        return keywords::plain(text, synonyms).or_else(by_number).map(Setting::text).ok_or(Unreadable);
    }
    let stored = number(text).or_else(|| row.form.code_of(text).map(i64::from)).ok_or(Unreadable)?;
    Ok(if row.omitted_at.map(i64::from) == Some(stored) { Setting::LeftOut } else { Setting::Number(stored) })
}

fn items(
    key: &str,
    form: Form,
    value: &Value,
    named: &dyn Fn(Kind, &str) -> String,
) -> Result<Setting, Unreadable> {
    let mut items = value.items().ok_or(Unreadable)?;
    if key.ends_with("-owners") {
        // Beyond its depth limit, `ConvertTo-Json` joins a list with blanks. Node names never contain one.
        items = items
            .iter()
            .flat_map(|item| item.split([' ', ',']))
            .filter(|node| !node.is_empty())
            .map(|node| named(Kind::Node, node))
            .collect();
    } else if key.ends_with("other-identity") || key == "member-of" {
        items = items.iter().map(|account| named(Kind::Account, account)).collect();
    }
    if matches!(form, Set) {
        items.sort_by_cached_key(|item| names::folded(item));
        items.dedup();
    }
    Ok(Setting::List(items))
}

pub(super) fn number(text: &str) -> Option<i64> {
    match text.trim().to_lowercase().as_str() {
        "true" | "wahr" | "yes" => Some(1),
        "false" | "falsch" | "no" => Some(0),
        "-1" => Some(NOT_SET.into()),
        text => match text.strip_prefix("0x") {
            Some(digits) => u32::from_str_radix(digits, 16),
            None => ungrouped(text).parse(),
        }
        .ok()
        .map(i64::from),
    }
}

/// Removes the digit grouping and zero decimals of a spreadsheet: `900,000`, `900.000`, `6.0`. All properties are integers.
fn ungrouped(text: &str) -> String {
    let text = [".0", ",0", ".00", ",00"].iter().find_map(|zero| text.strip_suffix(zero)).unwrap_or(text);
    let groups: Vec<&str> = text.split([',', '.', '\'', ' ', '\u{202f}']).collect();
    if groups[1..].iter().all(|group| group.len() == 3) { groups.concat() } else { text.to_owned() }
}
