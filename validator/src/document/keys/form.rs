//! The types of value that estate keys can have.

use std::net::IpAddr;

use super::TableKind;
use crate::document::values::{Quantity, Unit};
use crate::words::keywords::{self, Synonyms, one_of};
use crate::words::subnets::prefix_length;
use crate::words::times::parse_time;

/// The number that Windows uses for "none", "never" or "use the default". It can also be written as -1.
pub const NOT_SET: u32 = u32::MAX;

/// The numeric codes of an enumeration, each with its accepted names. The first name is the canonical one.
pub type Codes = &'static [(u32, &'static [&'static str])];

/// The type, unit and range of a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// A boolean, stored as 0 or 1.
    Flag,
    /// An integer within these inclusive bounds.
    Number(u32, u32),
    /// A duration within these inclusive bounds. The bounds and bare numbers are in the given unit.
    Time(Unit, u32, u32),
    /// An enumeration that Windows stores as a number.
    Coded(Codes),
    /// An enumeration that is written by name.
    Word(Synonyms),
    /// An hour of the day, or -1 for none.
    Hour,
    /// The NodeID of a node.
    NodeId,
    /// A duration or a distribution of durations. Bare numbers are in the given unit.
    Spread(Unit),
    /// A size, a speed or a probability.
    Amount,
    /// A single string.
    Text(Meaning),
    /// An unordered list of strings.
    Set(Meaning),
    /// An ordered list of strings.
    Sequence(Meaning),
    /// A dependency expression, or a list of resources.
    Dependencies,
    /// A table, or a list of tables.
    Table(TableKind),
    /// A table with user-defined keys: resource types or assumptions.
    Entries,
}

/// The kind of thing that a string denotes, which decides how it is normalized, compared, redacted and
/// renamed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "most variants are plain words")]
pub enum Meaning {
    Node,
    Role,
    Resource,
    Network,
    /// The name of any other object in the estate.
    Name,
    Service,
    ResourceType,
    Site,
    /// The name of a computer or subnet, which is not normalized.
    Host,
    /// The name under which clients find a role, without its domain.
    NetworkName,
    /// A host with a protocol, a service class, an instance or a port.
    Endpoint,
    Domain,
    Instance,
    IpAddress,
    SubnetMask,
    Account,
    /// One account, or several with commas between them.
    Accounts,
    AccountFlag,
    Right,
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
    Verb,
    /// Free text, such as a title or a reason.
    Prose,
    /// A command line. It may hold a password, so it is never collected or shown.
    Secret,
    /// A fixed keyword, a date or an identifier.
    Other,
    /// The part of an SPN before the slash.
    ServiceClass,
}

impl Form {
    /// Returns what the strings in a value of this type denote, if it has strings.
    pub fn meaning(self) -> Option<Meaning> {
        match self {
            Form::Text(meaning) | Form::Set(meaning) | Form::Sequence(meaning) => Some(meaning),
            Form::Dependencies => Some(Meaning::Resource),
            _ => None,
        }
    }

    /// Whether Windows stores values of this type as a number.
    pub fn is_number(self) -> bool {
        matches!(
            self,
            Form::Flag | Form::Number(..) | Form::Time(..) | Form::Coded(_) | Form::Hour | Form::NodeId
        )
    }

    /// Returns the time unit of a bare number, if this type is a duration.
    pub fn unit(self) -> Option<Unit> {
        match self {
            Form::Time(unit, ..) | Form::Spread(unit) => Some(unit),
            _ => None,
        }
    }

    /// Whether `number` is within the range of this type.
    pub fn accepts(self, number: u32) -> bool {
        match self {
            Form::Flag => number <= 1,
            Form::Number(min, max) | Form::Time(_, min, max) => (min..=max).contains(&number),
            Form::Coded(codes) => codes.iter().any(|(code, _)| *code == number),
            Form::Hour => number < 24,
            Form::NodeId => true,
            _ => false,
        }
    }

    /// Returns an error message if Windows would reject `text` as an IP address or subnet mask. An estate
    /// file may still contain such a value, which a rule then reports.
    pub(crate) fn malformed(self, text: &str) -> Option<String> {
        let text = text.trim();
        let kind = match self.meaning().filter(|_| !text.is_empty())? {
            Meaning::IpAddress if text.parse::<IpAddr>().is_err() => "an IP address",
            Meaning::SubnetMask if prefix_length(text).is_none() => "a subnet mask",
            _ => return None,
        };
        Some(format!("`{text}` is not {kind}"))
    }

    /// Returns the numeric code for a name of this enumeration.
    pub(crate) fn code_of(self, word: &str) -> Option<u32> {
        let Form::Coded(codes) = self else { return None };
        codes.iter().find(|(_, words)| one_of(word, words).is_some()).map(|(code, _)| *code)
    }

    /// Converts a value to the number that Windows stores: `"15min"` is a restart period of 900000, and
    /// `"High"` a priority of 3000.
    pub(crate) fn stored_number(self, text: &str) -> Option<i64> {
        let of_time = || (parse_time(text)?.0 / Quantity::Number(1).time(self.unit()?)?.0).try_into().ok();
        match keywords::number(text) {
            Some(-1) => Some(NOT_SET.into()),
            Some(number) => Some(number),
            None => self
                .code_of(text)
                .map(i64::from)
                .or_else(|| keywords::yes_or_no(text).map(i64::from))
                .or_else(of_time),
        }
    }
}
