//! Chooses the redaction strategy for each estate key.

use super::pieces::NameKind;
use crate::document::keys::{Key, StringKind, ValueType};

/// The kind of value that a key holds, which decides how it is redacted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RedactionStrategy {
    /// Text that is redacted part by part, because parts such as a host or domain also occur elsewhere.
    PartByPart(NameKind),
    /// The name of an object in the estate, which is replaced as a whole.
    ObjectName,
    /// A dependency expression, or one name of a list.
    Dependencies,
    /// A drive letter or a mount point.
    Volume,
    /// A key below `HKEY_LOCAL_MACHINE`.
    RegistryKey,
    /// Free text that the user wrote.
    FreeText,
    /// A command line, which may contain a password.
    CommandLine,
    /// The path of a file that the estate refers to, with the extension for its copy.
    File { ending: &'static str },
    /// The service class of an SPN, such as `HTTP`, which is kept if Windows defines it.
    ServiceClass,
    /// A subnet mask, which is kept because it reveals no address.
    SubnetMask,
    /// A number or keyword, which is kept. Any other text is replaced like a name.
    NumberOrKeyword,
}

impl RedactionStrategy {
    pub(super) fn for_key(key: Key) -> RedactionStrategy {
        let form = key.row().value_type;
        let Some(meaning) = form.string_kind() else { return RedactionStrategy::NumberOrKeyword };
        match meaning {
            _ if form == ValueType::Dependencies => RedactionStrategy::Dependencies,
            StringKind::FreeText => RedactionStrategy::FreeText,
            StringKind::Secret => RedactionStrategy::CommandLine,
            StringKind::RegistryFile => RedactionStrategy::File { ending: ".reg" },
            StringKind::ConfigurationFile => RedactionStrategy::File { ending: ".ini.xml" },
            StringKind::RegistryKey => RedactionStrategy::RegistryKey,
            StringKind::Volume => RedactionStrategy::Volume,
            StringKind::ServiceClass => RedactionStrategy::ServiceClass,
            StringKind::SubnetMask => RedactionStrategy::SubnetMask,
            StringKind::Node => RedactionStrategy::PartByPart(NameKind::Node),
            StringKind::Host | StringKind::NetworkName | StringKind::IpAddress => {
                RedactionStrategy::PartByPart(NameKind::Host)
            }
            StringKind::Endpoint => RedactionStrategy::PartByPart(NameKind::Endpoint),
            StringKind::Account | StringKind::AccountList => RedactionStrategy::PartByPart(NameKind::Account),
            StringKind::Path => RedactionStrategy::PartByPart(NameKind::Path),
            StringKind::ResourceType => RedactionStrategy::PartByPart(NameKind::Type),
            StringKind::Domain => RedactionStrategy::PartByPart(NameKind::Domain),
            StringKind::Site => RedactionStrategy::PartByPart(NameKind::Site),
            StringKind::Instance => RedactionStrategy::PartByPart(NameKind::Instance),
            StringKind::Package => RedactionStrategy::PartByPart(NameKind::Package),
            StringKind::Role
            | StringKind::Resource
            | StringKind::Network
            | StringKind::ObjectName
            | StringKind::Service => RedactionStrategy::ObjectName,
            StringKind::AccountFlag
            | StringKind::FolderRight
            | StringKind::WindowsRelease
            | StringKind::SqlRelease
            | StringKind::Verb
            | StringKind::Other => RedactionStrategy::NumberOrKeyword,
        }
    }
}
