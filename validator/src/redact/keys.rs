//! What the keys of an estate hold.

use super::pieces::Kind;
use crate::document::keys::{Form, Key, Meaning};

/// What a key holds, as far as redaction cares.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    /// A text whose pieces occur elsewhere too: the computer in a path, the domain in an account.
    Pieces(Kind),
    /// The name of something that the estate describes.
    Reference,
    /// A dependency expression, or one name of a list.
    Dependencies,
    /// A drive letter or a mount point.
    Volume,
    /// A key below `HKEY_LOCAL_MACHINE`.
    RegistryKey,
    /// A sentence of somebody's.
    Prose,
    /// What a program is started with. It may hold a password.
    CommandLine,
    /// A file beside the estate.
    File { ending: &'static str },
    /// A subnet mask, which tells a size and nothing of an address.
    Mask,
    /// A number or a word of the format. Any other text is replaced as a name.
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
