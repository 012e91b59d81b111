//! What the keys of an estate hold.

use super::pieces::Kind;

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
    /// A number or a word of the format. Any other text is replaced as a name, so a key that is missing here leaks nothing.
    Setting,
}

impl Content {
    /// `table` is the last part of the header; empty at the top of the file.
    pub(super) fn of(table: &str, key: &str) -> Content {
        match (key, table) {
            ("name", "" | "failure") | ("reason", _) => Content::Prose,
            ("command-line" | "startup-parameters", _) => Content::CommandLine,
            ("registry" | "copy", _) => Content::File { ending: ".reg" },
            ("from", "file") => Content::File { ending: ".ini.xml" },
            ("depends-on", "resource") => Content::Dependencies,
            ("key" | "open-keys", _) => Content::RegistryKey,
            ("volumes", _) => Content::Volume,

            ("name", "node")
            | ("node" | "nodes" | "owner-node" | "preferred-owners" | "possible-owners", _) => {
                Content::Pieces(Kind::Node)
            }
            ("name", "cluster")
            | ("computer" | "dns-name" | "virtual-server-name" | "address" | "subnet", _) => {
                Content::Pieces(Kind::Host)
            }
            (
                "connects-to" | "server-name" | "service-principal-name" | "ms-ds-allowed-to-delegate-to",
                _,
            ) => Content::Pieces(Kind::Endpoint),
            ("name", "account")
            | ("groups", "client")
            | ("user" | "account" | "service-account" | "to" | "dcom-access" | "member-of", _)
            | ("ms-ds-allowed-to-act-on-behalf-of-other-identity", _) => Content::Pieces(Kind::Account),
            ("path" | "share-path" | "store-path" | "configuration-file", _) => Content::Pieces(Kind::Path),
            ("name", "resource-type") | ("type", "resource") => Content::Pieces(Kind::Type),
            ("domain", _) => Content::Pieces(Kind::Domain),
            ("site" | "preferred-site", _) => Content::Pieces(Kind::Site),
            ("instance-name", _) => Content::Pieces(Kind::Instance),
            ("package" | "packages", _) => Content::Pieces(Kind::Package),

            ("name" | "group" | "groups" | "resource" | "quorum-resource" | "network" | "client", _)
            | ("service-name" | "depends-on" | "anti-affinity-class-names", _)
            | ("target" | "targets" | "between" | "on", _) => Content::Reference,
            _ => Content::Setting,
        }
    }
}
