//! Maps Windows properties to estate keys. Only properties that have an estate key or are in
//! `PROPERTIES_WITHOUT_ESTATE_KEY` are copied, which excludes secrets.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use callboard_check::document::keys::{
    self, DefaultValue, ExportSource, Key, KeyInfo, StringKind, TableKind,
};
use callboard_check::words::{keywords, names, resource_types};

use super::inventory::{DUPLICATE_SPNS_PROPERTY, FactValue};
use super::numbers::parse_number;
use super::record::{ObjectKind, PropertyValue, lowercase_alphanumerics};
use super::states::{self, EnumNamesAndNumbers};

/// The syntax of a Windows property's value in an export.
#[derive(Clone, Copy)]
pub(super) enum ValueSyntax {
    Number,
    /// A number or a keyword, in the syntax that the property's estate key accepts.
    NumberOrKeyword(&'static KeyInfo),
    /// A member of a Windows enumeration, which is stored by its name.
    EnumMember(EnumNamesAndNumbers),
    Text,
    /// A property value that is text, where an empty value means "none" rather than "not available in this
    /// release of Windows".
    TextOrEmpty,
    /// A property value that is the name or id of another cluster object.
    ObjectName(ObjectKind),
    /// A property value that is a list whose order matters.
    OrderedList,
    UnorderedList,
}

use ValueSyntax::*;

/// Windows properties that are not estate keys but are used to derive some. The names are separated by
/// spaces, and `column=Name` stores a property under another name.
const PROPERTIES_WITHOUT_ESTATE_KEY: &[(ObjectKind, ValueSyntax, &str)] = &[
    (ObjectKind::Cluster, Number, "ClusterFunctionalLevel WitnessDynamicWeight"),
    (ObjectKind::Cluster, Text, "Domain BuildNumber QuorumType"),
    (ObjectKind::Cluster, ObjectName(ObjectKind::Resource), "QuorumResource ClusterNameResource"),
    (ObjectKind::Node, Number, "DynamicWeight HasDefaultDcom"),
    (ObjectKind::Node, EnumMember(states::NODE_STATES), "State"),
    (
        ObjectKind::Node,
        EnumMember(&[("Normal", 0), ("Isolated", 1), ("Quarantined", 2)]),
        "StatusInformation",
    ),
    (ObjectKind::Node, Text, "BuildNumber Platform"),
    (ObjectKind::Node, UnorderedList, "RestartPending Networks FaultDomain"),
    (ObjectKind::Network, EnumMember(states::NETWORK_STATES), "State"),
    (ObjectKind::Interface, EnumMember(states::INTERFACE_STATES), "State"),
    (ObjectKind::Interface, Text, "Address"),
    (ObjectKind::Group, EnumMember(states::ROLE_STATES), "State"),
    (ObjectKind::Group, Text, "GroupType"),
    (ObjectKind::Resource, EnumMember(states::RESOURCE_STATES), "State"),
    (ObjectKind::Resource, Number, "ArbitrationDelay IsClusterSharedVolume"),
    (
        ObjectKind::FaultDomain,
        EnumMember(&[("Site", 1000), ("Rack", 2000), ("Chassis", 3000), ("Node", 4000)]),
        "Type",
    ),
    (ObjectKind::FaultDomain, ObjectName(ObjectKind::FaultDomain), "ParentName"),
    (ObjectKind::Volume, UnorderedList, "MountPoints"),
    (ObjectKind::RegistryValue, TextOrEmpty, "Data"),
    (ObjectKind::RegistryValue, Number, "Dword"),
    (ObjectKind::File, Text, "Content Rights"),
    (ObjectKind::File, Number, "Exists Packages"),
    (
        ObjectKind::Account,
        Number,
        "UserAccountControl Enabled TrustedForDelegation TrustedToAuthForDelegation AccountNotDelegated",
    ),
    (
        ObjectKind::Account,
        Number,
        "unconstraineddelegation=TrustedForDelegation trustedtoauth=TrustedToAuthForDelegation sensitive=AccountNotDelegated",
    ),
    (ObjectKind::Account, Text, "Sid DistinguishedName SamAccountName"),
    (ObjectKind::Account, Number, "LockedOut PasswordExpired AccountExpired Exists"),
    (ObjectKind::Service, TextOrEmpty, "State PatchLevel=product-version certificate"),
    (ObjectKind::Service, UnorderedList, "SystemFolders TempdbFolders DataFolders MissingFolders"),
    (ObjectKind::Account, UnorderedList, DUPLICATE_SPNS_PROPERTY),
];

/// Returns the kind of cluster object, such as node or role, that an estate key belongs to. Quorum keys have
/// none, because they are derived from several properties.
fn object_kind_of_key(row: &KeyInfo) -> Option<ObjectKind> {
    Some(match row.table {
        _ if row.export_source == Some(ExportSource::Volumes) => ObjectKind::Volume,
        TableKind::Cluster => ObjectKind::Cluster,
        TableKind::Network => ObjectKind::Network,
        TableKind::Node => ObjectKind::Node,
        TableKind::Role => ObjectKind::Group,
        TableKind::Resource => ObjectKind::Resource,
        TableKind::Service => ObjectKind::Service,
        TableKind::ResourceType => ObjectKind::ResourceType,
        TableKind::GroupSet => ObjectKind::GroupSet,
        TableKind::AffinityRule => ObjectKind::AffinityRule,
        TableKind::Account => ObjectKind::Account,
        _ => return None,
    })
}

fn value_syntax_of_key(row: &'static KeyInfo) -> ValueSyntax {
    match row.value_type {
        keys::ValueType::Text(StringKind::Node) => ObjectName(ObjectKind::Node),
        keys::ValueType::Text(StringKind::Role) => ObjectName(ObjectKind::Group),
        keys::ValueType::Text(StringKind::Network) => ObjectName(ObjectKind::Network),
        keys::ValueType::Text(_) | keys::ValueType::Dependencies
            if matches!(row.default, DefaultValue::Empty) =>
        {
            TextOrEmpty
        }
        keys::ValueType::Text(_) => Text,
        keys::ValueType::UnorderedList(_) => UnorderedList,
        keys::ValueType::OrderedList(_) => OrderedList,
        _ => NumberOrKeyword(row),
    }
}

/// Looks up the estate key of a Windows property, and the syntax of its value.
pub(super) fn lookup_property(kind: ObjectKind, column: &str) -> Option<(&'static str, ValueSyntax)> {
    type PropertiesByKindAndColumn = BTreeMap<(ObjectKind, String), (&'static str, ValueSyntax)>;
    static PROPERTIES_BY_COLUMN: LazyLock<PropertiesByKindAndColumn> = LazyLock::new(|| {
        let mut all = BTreeMap::new();
        for row in Key::ALL.iter().map(|key| key.row()).filter(|row| !row.is_secret()) {
            let Some(kind) = object_kind_of_key(row) else { continue };
            for column in row.windows_name.into_iter().chain(row.windows_alias) {
                all.insert(
                    (kind, lowercase_alphanumerics(column)),
                    (row.alternative_name.unwrap_or(row.name), value_syntax_of_key(row)),
                );
            }
        }
        for (kind, form, keys) in PROPERTIES_WITHOUT_ESTATE_KEY {
            for (column, key) in keys.split(' ').map(|key| key.split_once('=').unwrap_or((key, key))) {
                all.insert((*kind, lowercase_alphanumerics(column)), (key, *form));
            }
        }
        all
    });
    PROPERTIES_BY_COLUMN.get(&(kind, column.to_owned())).copied()
}

impl ValueSyntax {
    /// Whether an invalid value was meant as a number. An enumeration can also have a word that is not known here.
    pub(super) fn takes_as_number(self, value: &PropertyValue) -> bool {
        let has_digit = matches!(value, PropertyValue::Text(text) if text.contains(char::is_numeric));
        match self {
            Number => true,
            NumberOrKeyword(row) => {
                has_digit
                    || !matches!(
                        row.value_type,
                        keys::ValueType::NumericEnum(_) | keys::ValueType::NamedEnum(_)
                    )
            }
            EnumMember(_) => has_digit,
            _ => false,
        }
    }
}

/// The error for a value that is not valid for its property.
pub(super) struct InvalidPropertyValue;

/// Parses the exported value of a cluster object's property, and returns `None` if it carries no information.
/// `resolve_name` maps an object's id to its name.
pub(super) fn parse_property_value(
    key: &str,
    form: ValueSyntax,
    value: &PropertyValue,
    resolve_name: &dyn Fn(ObjectKind, &str) -> String,
) -> Result<Option<FactValue>, InvalidPropertyValue> {
    let text = match (form, value) {
        (OrderedList | UnorderedList, _) => {
            return parse_list_value(key, form, value, resolve_name).map(Some);
        }
        (_, PropertyValue::Text(text)) => text.as_str(),
        (_, PropertyValue::List(items)) if items.len() <= 1 => items.first().map_or("", String::as_str),
        _ => return Err(InvalidPropertyValue),
    };
    if text.is_empty() || text == "{}" {
        return Ok((matches!(form, TextOrEmpty)
            || ["QuorumResource", "ParentName", "virtual-server-name"].contains(&key))
        .then_some(FactValue::LeftOut));
    }
    let code = |words: EnumNamesAndNumbers| {
        let word = states::normalize_state(text);
        words
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(&word))
            .map(|(_, code)| *code)
            .or_else(|| parse_number(text))
            .ok_or(InvalidPropertyValue)
    };
    Ok(Some(match form {
        NumberOrKeyword(row) => parse_number_or_keyword(row, text)?,
        Number => FactValue::Number(code(&[])?),
        EnumMember(words) => {
            let code = code(words)?;
            FactValue::from_text(
                words.iter().find(|(_, known)| *known == code).ok_or(InvalidPropertyValue)?.0,
            )
        }
        ObjectName(kind) => FactValue::Text(resolve_name(kind, text)),
        _ => match key {
            "type" => FactValue::from_text(resource_types::display_name(text).unwrap_or(text)),
            "GroupType" => FactValue::Number(match lowercase_alphanumerics(text).as_str() {
                "1" | "cluster" => 1,
                "2" | "availablestorage" => 2,
                _ => 0,
            }),
            // Only DiskOnly matters: the other types follow from the witness, and their numbers differ
            // between releases.
            "QuorumType" if parse_number(text).is_some() => return Ok(None),
            "QuorumType" if lowercase_alphanumerics(text) != "diskonly" => FactValue::LeftOut,
            _ => FactValue::from_text(text),
        },
    }))
}

fn parse_number_or_keyword(row: &KeyInfo, text: &str) -> Result<FactValue, InvalidPropertyValue> {
    if let keys::ValueType::NamedEnum(synonyms) = row.value_type {
        let by_number = || keywords::canonical_keyword(&parse_number(text)?.to_string(), synonyms);
        return keywords::canonical_keyword(text, synonyms)
            .or_else(by_number)
            .map(FactValue::from_text)
            .ok_or(InvalidPropertyValue);
    }
    let stored = parse_number(text)
        .or_else(|| row.value_type.enum_code(text).map(i64::from))
        .ok_or(InvalidPropertyValue)?;
    Ok(if row.value_omitted_on_import.map(i64::from) == Some(stored) {
        FactValue::LeftOut
    } else {
        FactValue::Number(stored)
    })
}

fn parse_list_value(
    key: &str,
    form: ValueSyntax,
    value: &PropertyValue,
    resolve_name: &dyn Fn(ObjectKind, &str) -> String,
) -> Result<FactValue, InvalidPropertyValue> {
    let mut items = value.to_list().ok_or(InvalidPropertyValue)?;
    if key.ends_with("-owners") {
        // Beyond its depth limit, `ConvertTo-Json` joins a list with blanks. Node names never contain one.
        items = items
            .iter()
            .flat_map(|item| item.split([' ', ',']))
            .filter(|node| !node.is_empty())
            .map(|node| resolve_name(ObjectKind::Node, node))
            .collect();
    } else if key.ends_with("other-identity") || key == "member-of" {
        items = items.iter().map(|account| resolve_name(ObjectKind::Account, account)).collect();
    }
    if matches!(form, UnorderedList) {
        items.sort_by_cached_key(|item| names::folded(item));
        items.dedup();
    }
    Ok(FactValue::List(items))
}
