//! Chooses the redaction strategy for each estate key.

use super::pieces::Kind;
use crate::document::keys::{Form, Key, Meaning};

/// The kind of value that a key holds, which decides how it is redacted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    /// Text that is redacted part by part, because parts such as a host or domain also occur elsewhere.
    Pieces(Kind),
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
    /// A subnet mask, which tells a size and nothing of an address.
    Mask,
    /// A number or keyword, which is kept. Any other text is replaced like a name.
    Setting,
}

impl Content {
    pub(super) fn of(key: Key) -> Content {
        let form = key.row().form;
        let Some(meaning) = form.meaning() else { return Content::Setting };
        match meaning {
            _ if form == Form::Dependencies => Content::Dependencies,
            Meaning::Prose => Content::Prose,
            Meaning::Secret => Content::CommandLine,
            Meaning::RegistryFile => Content::File { ending: ".reg" },
            Meaning::ConfigurationFile => Content::File { ending: ".ini.xml" },
            Meaning::RegistryKey => Content::RegistryKey,
            Meaning::Volume => Content::Volume,
            Meaning::ServiceClass => Content::ServiceClass,
            Meaning::SubnetMask => Content::Mask,
            Meaning::Node => Content::Pieces(Kind::Node),
            Meaning::Host | Meaning::NetworkName | Meaning::IpAddress => Content::Pieces(Kind::Host),
            Meaning::Endpoint => Content::Pieces(Kind::Endpoint),
            Meaning::Account | Meaning::Accounts => Content::Pieces(Kind::Account),
            Meaning::Path => Content::Pieces(Kind::Path),
            Meaning::ResourceType => Content::Pieces(Kind::Type),
            Meaning::Domain => Content::Pieces(Kind::Domain),
            Meaning::Site => Content::Pieces(Kind::Site),
            Meaning::Instance => Content::Pieces(Kind::Instance),
            Meaning::Package => Content::Pieces(Kind::Package),
            Meaning::Role | Meaning::Resource | Meaning::Network | Meaning::Name | Meaning::Service => {
                Content::Reference
            }
            Meaning::AccountFlag
            | Meaning::Right
            | Meaning::WindowsRelease
            | Meaning::SqlRelease
            | Meaning::Verb
            | Meaning::Other => Content::Setting,
        }
    }
}
