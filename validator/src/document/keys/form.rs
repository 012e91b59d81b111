//! The kinds of value that keys hold.

use std::net::IpAddr;

use super::TableKind;
use crate::document::values::{Quantity, Unit};
use crate::words::keywords::{self, Synonyms, one_of};
use crate::words::subnets::prefix_length;
use crate::words::times::parse_time;

/// The number by which Windows says "none", "never" or "as the type". People also write it as -1.
pub const NOT_SET: u32 = u32::MAX;

/// The numbers of an enumeration, each with its words. The first word is the plain spelling.
pub type Codes = &'static [(u32, &'static [&'static str])];

/// The type, unit and range of a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// 0 or 1.
    Flag,
    /// A whole number from the first bound to the second.
    Number(u32, u32),
    /// A duration. A bare number and the two bounds count this unit.
    Time(Unit, u32, u32),
    /// An enumeration that Windows stores as a number.
    Coded(Codes),
    /// An enumeration that an estate writes as a word.
    Word(Synonyms),
    /// An hour of the day, or -1.
    Hour,
    /// The NodeID of a node.
    NodeId,
    /// A duration or a distribution of durations. A bare number counts this unit.
    Spread(Unit),
    /// A size, a speed or a probability.
    Amount,
    /// One text.
    Text(Meaning),
    /// Texts in any order.
    Set(Meaning),
    /// Texts whose order counts.
    Sequence(Meaning),
    /// A dependency expression, or a list of resources.
    Dependencies,
    /// A table, or a list of tables.
    Table(TableKind),
    /// A table whose keys are resource types or assumptions.
    Entries,
}

/// The meaning of a text, which decides how it is spelled, compared, redacted and renamed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "most variants are plain words")]
pub enum Meaning {
    Node,
    Role,
    Resource,
    Network,
    /// The name of any other thing of the estate.
    Name,
    Service,
    ResourceType,
    Site,
    /// A computer or a subnet, as it is written.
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
    /// The name of a registry export beside the estate.
    RegistryFile,
    /// The name of an SSIS configuration file beside the estate.
    ConfigurationFile,
    WindowsRelease,
    SqlRelease,
    Verb,
    /// A sentence.
    Prose,
    /// A command line. It may hold a password, so it is never collected or shown.
    Secret,
    /// A word of the format, a date or an identifier.
    Other,
}

impl Form {
    /// The meaning of its texts.
    pub fn meaning(self) -> Option<Meaning> {
        match self {
            Form::Text(meaning) | Form::Set(meaning) | Form::Sequence(meaning) => Some(meaning),
            Form::Dependencies => Some(Meaning::Resource),
            _ => None,
        }
    }

    /// Whether Windows stores it as a number.
    pub fn is_number(self) -> bool {
        matches!(
            self,
            Form::Flag | Form::Number(..) | Form::Time(..) | Form::Coded(_) | Form::Hour | Form::NodeId
        )
    }

    /// The unit of a bare number.
    pub fn unit(self) -> Option<Unit> {
        match self {
            Form::Time(unit, ..) | Form::Spread(unit) => Some(unit),
            _ => None,
        }
    }

    /// Whether a number is within its range.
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

    /// Why Windows does not store a text. An estate may hold it all the same, and a rule reports that.
    pub(crate) fn malformed(self, text: &str) -> Option<String> {
        let text = text.trim();
        let kind = match self.meaning().filter(|_| !text.is_empty())? {
            Meaning::IpAddress if text.parse::<IpAddr>().is_err() => "an IP address",
            Meaning::SubnetMask if prefix_length(text).is_none() => "a subnet mask",
            _ => return None,
        };
        Some(format!("`{text}` is not {kind}"))
    }

    /// The number that a word of an enumeration stands for.
    pub(crate) fn code_of(self, word: &str) -> Option<u32> {
        let Form::Coded(codes) = self else { return None };
        codes.iter().find(|(_, words)| one_of(word, words).is_some()).map(|(code, _)| *code)
    }

    /// A value as Windows stores it: `"15min"` is a restart period of 900000, and `"High"` a priority of 3000.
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
