//! The types of value that estate keys can have.

use std::net::IpAddr;

use super::TableKind;
use crate::document::values::{Quantity, Unit};
use crate::words::keywords::{self, Synonyms, find_keyword};
use crate::words::subnets::parse_prefix_length;
use crate::words::times::parse_time;

/// The number that Windows uses for "none", "never" or "use the default". It can also be written as -1.
pub const NOT_SET_SENTINEL: u32 = u32::MAX;

/// The numeric codes of an enumeration, each with its accepted names. The first name is the canonical one.
pub type EnumCodes = &'static [(u32, &'static [&'static str])];

/// The type, unit and range of the value of an estate key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueType {
    /// A boolean, stored as 0 or 1.
    Flag,
    /// An integer within these inclusive bounds.
    Number(u32, u32),
    /// A duration within these inclusive bounds. The bounds and bare numbers are in the given unit.
    Time(Unit, u32, u32),
    /// An enumeration that Windows stores as a number.
    NumericEnum(EnumCodes),
    /// An enumeration that is written by name.
    NamedEnum(Synonyms),
    /// An hour of the day, or -1 for none.
    HourOfDay,
    /// The NodeID of a node.
    NodeId,
    /// A duration or a distribution of durations. Bare numbers are in the given unit.
    TimeDistribution(Unit),
    /// A value that is a size in bytes, a network speed or a probability.
    SizeSpeedOrProbability,
    /// A single string, with the kind of name or path that it holds.
    Text(StringKind),
    /// An unordered list of strings.
    UnorderedList(StringKind),
    /// An ordered list of strings.
    OrderedList(StringKind),
    /// A dependency expression, or a list of resources.
    Dependencies,
    /// The key's value is a nested TOML table, or a list of such tables.
    Table(TableKind),
    /// A TOML table whose keys the user chooses: names of resource types, or of the simulator's assumptions.
    UserKeyedTable,
}

/// The kind of name, path or text that a string in an estate file holds. It decides how the string is
/// normalized, compared, redacted and renamed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "most variants are plain words")]
pub enum StringKind {
    Node,
    Role,
    Resource,
    Network,
    /// The name of an object that no other variant of this enum covers, such as a client or a group set.
    OtherObjectName,
    Service,
    ResourceType,
    Site,
    /// The name of a computer or subnet, which is not normalized.
    Host,
    /// The name under which clients find a role, without its domain.
    NetworkName,
    /// A host name that may come with a protocol, an SPN service class, a SQL Server instance or a port.
    HostEndpoint,
    Domain,
    SqlInstance,
    IpAddress,
    SubnetMask,
    Account,
    /// One account, or several with commas between them.
    AccountList,
    AccountFlag,
    FolderRight,
    Path,
    /// A drive letter or a mount point.
    Volume,
    Package,
    RegistryKey,
    /// The path of a registry export, relative to the estate file.
    RegistryFile,
    /// The path of a local copy of an SSIS configuration file, relative to the estate file.
    ConfigurationFile,
    WindowsRelease,
    SqlRelease,
    ScriptVerb,
    /// Free text, such as a title or a reason.
    FreeText,
    /// A command line. It may hold a password, so it is never collected or shown.
    SecretCommandLine,
    /// A string that does not name an object of the cluster: a fixed keyword, a date or an identifier.
    Other,
    /// The part of an SPN before the slash.
    SpnServiceClass,
}

impl ValueType {
    /// Returns the kind of name or path that values of this type hold, if they are strings or lists of
    /// strings.
    pub fn string_kind(self) -> Option<StringKind> {
        match self {
            ValueType::Text(meaning)
            | ValueType::UnorderedList(meaning)
            | ValueType::OrderedList(meaning) => Some(meaning),
            ValueType::Dependencies => Some(StringKind::Resource),
            _ => None,
        }
    }

    /// Whether Windows stores values of this type as a number.
    pub fn is_number(self) -> bool {
        matches!(
            self,
            ValueType::Flag
                | ValueType::Number(..)
                | ValueType::Time(..)
                | ValueType::NumericEnum(_)
                | ValueType::HourOfDay
                | ValueType::NodeId
        )
    }

    /// Returns the time unit of a bare number, if this type is a duration.
    pub fn unit(self) -> Option<Unit> {
        match self {
            ValueType::Time(unit, ..) | ValueType::TimeDistribution(unit) => Some(unit),
            _ => None,
        }
    }

    /// Whether `number` is within the range of this value type.
    #[cfg(test)]
    pub(crate) fn accepts_number(self, number: u32) -> bool {
        match self {
            ValueType::Flag => number <= 1,
            ValueType::Number(min, max) | ValueType::Time(_, min, max) => (min..=max).contains(&number),
            ValueType::NumericEnum(codes) => codes.iter().any(|(code, _)| *code == number),
            ValueType::HourOfDay => number < 24,
            ValueType::NodeId => true,
            _ => false,
        }
    }

    /// Returns an error message if Windows would reject `text` as an IP address or subnet mask. An estate
    /// file may still contain such a value, which a rule then reports.
    pub fn address_syntax_error(self, text: &str) -> Option<String> {
        let text = text.trim();
        let kind = match self.string_kind().filter(|_| !text.is_empty())? {
            StringKind::IpAddress if text.parse::<IpAddr>().is_err() => "an IP address",
            StringKind::SubnetMask if parse_prefix_length(text).is_none() => "a subnet mask",
            _ => return None,
        };
        Some(format!("`{text}` is not {kind}"))
    }

    /// Returns the number that Windows stores for a name of this enumeration.
    pub fn enum_code(self, word: &str) -> Option<u32> {
        let ValueType::NumericEnum(codes) = self else { return None };
        codes.iter().find(|(_, words)| find_keyword(word, words).is_some()).map(|(code, _)| *code)
    }

    /// Converts a value to the number that Windows stores: `"15min"` is a restart period of 900000, and
    /// `"High"` a priority of 3000.
    pub fn to_windows_number(self, text: &str) -> Option<i64> {
        let from_duration =
            || (parse_time(text)?.0 / Quantity::Number(1).time(self.unit()?)?.0).try_into().ok();
        match keywords::number(text) {
            Some(-1) => Some(NOT_SET_SENTINEL.into()),
            Some(number) => Some(number),
            None => self
                .enum_code(text)
                .map(i64::from)
                .or_else(|| keywords::parse_bool(text).map(i64::from))
                .or_else(from_duration),
        }
    }
}
