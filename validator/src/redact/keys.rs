//! Chooses the redaction strategy for each estate key.

use super::pieces::NameKind;
use crate::document::keys::{Form, Key, Meaning};

/// The kind of value that a key holds, which decides how it is redacted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Strategy {
    /// Text that is redacted part by part, because parts such as a host or domain also occur elsewhere.
    Pieces(NameKind),
    /// The name of an object in the estate, which is replaced as a whole.
    Reference,
    /// A dependency expression, or one name of a list.
    Dependencies,
    /// A drive letter or a mount point.
    Volume,
    /// A key below `HKEY_LOCAL_MACHINE`.
    RegistryKey,
    /// Free text that the user wrote.
    Prose,
    /// A command line, which may contain a password.
    CommandLine,
    /// The path of a file that the estate refers to, with the extension for its copy.
    File { ending: &'static str },
    /// The class of an SPN, which stays if it is one of Windows.
    ServiceClass,
    /// A subnet mask, which is kept because it reveals no address.
    Mask,
    /// A number or keyword, which is kept. Any other text is replaced like a name.
    Setting,
}

impl Strategy {
    pub(super) fn of(key: Key) -> Strategy {
        let form = key.row().form;
        let Some(meaning) = form.meaning() else { return Strategy::Setting };
        match meaning {
            _ if form == Form::Dependencies => Strategy::Dependencies,
            Meaning::Prose => Strategy::Prose,
            Meaning::Secret => Strategy::CommandLine,
            Meaning::RegistryFile => Strategy::File { ending: ".reg" },
            Meaning::ConfigurationFile => Strategy::File { ending: ".ini.xml" },
            Meaning::RegistryKey => Strategy::RegistryKey,
            Meaning::Volume => Strategy::Volume,
            Meaning::ServiceClass => Strategy::ServiceClass,
            Meaning::SubnetMask => Strategy::Mask,
            Meaning::Node => Strategy::Pieces(NameKind::Node),
            Meaning::Host | Meaning::NetworkName | Meaning::IpAddress => Strategy::Pieces(NameKind::Host),
            Meaning::Endpoint => Strategy::Pieces(NameKind::Endpoint),
            Meaning::Account | Meaning::Accounts => Strategy::Pieces(NameKind::Account),
            Meaning::Path => Strategy::Pieces(NameKind::Path),
            Meaning::ResourceType => Strategy::Pieces(NameKind::Type),
            Meaning::Domain => Strategy::Pieces(NameKind::Domain),
            Meaning::Site => Strategy::Pieces(NameKind::Site),
            Meaning::Instance => Strategy::Pieces(NameKind::Instance),
            Meaning::Package => Strategy::Pieces(NameKind::Package),
            Meaning::Role | Meaning::Resource | Meaning::Network | Meaning::Name | Meaning::Service => {
                Strategy::Reference
            }
            Meaning::AccountFlag
            | Meaning::Right
            | Meaning::WindowsRelease
            | Meaning::SqlRelease
            | Meaning::Verb
            | Meaning::Other => Strategy::Setting,
        }
    }
}
