//! Chooses the redaction strategy for each estate key.

use callboard_check::document::keys::{Key, StringKind, ValueType};

use super::pieces::NameKind;

/// The kind of value that an estate key holds, which decides how the value is redacted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RedactionStrategy {
    /// Text that is redacted part by part, because parts such as a host or domain also occur elsewhere.
    EachNamePartSeparately(NameKind),
    /// The name of an object in the estate, which is replaced as a whole.
    ObjectName,
    /// A dependency expression such as `[a] or [b]`, or one resource name in a list of dependencies.
    DependencyExpression,
    /// A drive letter or a mount point.
    DriveOrMountPoint,
    /// The path of a registry key below `HKEY_LOCAL_MACHINE`.
    RegistryKey,
    /// Free text that the user wrote, which is replaced by a single pseudonym.
    FreeText,
    /// A command line, which may contain a password.
    CommandLine,
    /// The path of a file that the estate refers to, with the extension for its copy.
    ReferencedFilePath { ending: &'static str },
    /// The service class of an SPN, such as `HTTP`, which is kept if Windows defines it.
    SpnServiceClass,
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
            _ if form == ValueType::Dependencies => RedactionStrategy::DependencyExpression,
            StringKind::FreeText => RedactionStrategy::FreeText,
            StringKind::SecretCommandLine => RedactionStrategy::CommandLine,
            StringKind::RegistryFile => RedactionStrategy::ReferencedFilePath { ending: ".reg" },
            StringKind::ConfigurationFile => RedactionStrategy::ReferencedFilePath { ending: ".ini.xml" },
            StringKind::RegistryKey => RedactionStrategy::RegistryKey,
            StringKind::Volume => RedactionStrategy::DriveOrMountPoint,
            StringKind::SpnServiceClass => RedactionStrategy::SpnServiceClass,
            StringKind::SubnetMask => RedactionStrategy::SubnetMask,
            StringKind::Node => RedactionStrategy::EachNamePartSeparately(NameKind::Node),
            StringKind::Host | StringKind::NetworkName | StringKind::IpAddress => {
                RedactionStrategy::EachNamePartSeparately(NameKind::Host)
            }
            StringKind::HostEndpoint => RedactionStrategy::EachNamePartSeparately(NameKind::Endpoint),
            StringKind::Account | StringKind::AccountList => {
                RedactionStrategy::EachNamePartSeparately(NameKind::Account)
            }
            StringKind::Path => RedactionStrategy::EachNamePartSeparately(NameKind::Path),
            StringKind::ResourceType => RedactionStrategy::EachNamePartSeparately(NameKind::ResourceType),
            StringKind::Domain => RedactionStrategy::EachNamePartSeparately(NameKind::Domain),
            StringKind::Site => RedactionStrategy::EachNamePartSeparately(NameKind::Site),
            StringKind::SqlInstance => RedactionStrategy::EachNamePartSeparately(NameKind::SqlInstance),
            StringKind::Package => RedactionStrategy::EachNamePartSeparately(NameKind::Package),
            StringKind::Role
            | StringKind::Resource
            | StringKind::Network
            | StringKind::OtherObjectName
            | StringKind::Service => RedactionStrategy::ObjectName,
            StringKind::AccountFlag
            | StringKind::FolderRight
            | StringKind::WindowsRelease
            | StringKind::SqlRelease
            | StringKind::ScriptVerb
            | StringKind::Other => RedactionStrategy::NumberOrKeyword,
        }
    }
}
