//! The result of a client's request to the SSIS service, and its words.

use crate::decisions::served::{UnservedCause, UnservedStore};
use crate::model::ids::{ClientId, NodeId, PackageId, StoreId};
use crate::model::scenario::{Request, StoreName};

/// The outcome of a client's attempt to connect to the SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConnectOutcome {
    /// The SSIS service accepts the connection.
    Ok,
    /// The node's DCOM permissions do not let this client in (`ssis:S-20`).
    DeniedDcom,
    /// No SSIS service responds at the server name.
    Unavailable,
}

impl ConnectOutcome {
    /// Returns the name of the connection outcome in output and in scenario expectations.
    pub fn name(self) -> &'static str {
        match self {
            ConnectOutcome::Ok => "ok",
            ConnectOutcome::DeniedDcom => "denied-dcom",
            ConnectOutcome::Unavailable => "unavailable",
        }
    }
}

/// The result of a client's request to the SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are the words of the output contract")]
pub enum RequestVerdict {
    Allowed,
    DeniedDoubleHop,
    DeniedDcom,
    DeniedPermission,
    Unavailable,
    WrongStore,
    MissingPackage,
    Unknown,
    DeniedLogon,
}

impl RequestVerdict {
    /// Returns whether the client's request is known to fail.
    pub fn is_refusal(self) -> bool {
        !matches!(self, RequestVerdict::Allowed | RequestVerdict::Unknown)
    }

    /// The results that Microsoft's rules for SSIS give, without [`RequestVerdict::Unknown`].
    pub const ALL: [RequestVerdict; 7] = [
        RequestVerdict::Allowed,
        RequestVerdict::DeniedDoubleHop,
        RequestVerdict::DeniedDcom,
        RequestVerdict::DeniedPermission,
        RequestVerdict::Unavailable,
        RequestVerdict::WrongStore,
        RequestVerdict::MissingPackage,
    ];

    /// Iterates over the results that a scenario can expect.
    pub fn known() -> impl Iterator<Item = RequestVerdict> {
        RequestVerdict::ALL.into_iter().chain([RequestVerdict::DeniedLogon])
    }

    /// Returns the name of the request's result in output and in scenario expectations.
    pub fn name(self) -> &'static str {
        match self {
            RequestVerdict::Allowed => "allowed",
            RequestVerdict::DeniedDoubleHop => "denied-double-hop",
            RequestVerdict::DeniedDcom => "denied-dcom",
            RequestVerdict::DeniedPermission => "denied-permission",
            RequestVerdict::DeniedLogon => "denied-logon",
            RequestVerdict::Unavailable => "unavailable",
            RequestVerdict::WrongStore => "wrong-store",
            RequestVerdict::MissingPackage => "missing-package",
            RequestVerdict::Unknown => "unknown",
        }
    }

    /// Returns the result of a client's request as a phrase for messages, such as "denied (double hop)".
    pub fn human_readable(self) -> &'static str {
        match self {
            RequestVerdict::Allowed => "allowed",
            RequestVerdict::DeniedDoubleHop => "denied (double hop)",
            RequestVerdict::DeniedDcom => "denied (DCOM access)",
            RequestVerdict::DeniedPermission => "denied (folder permissions)",
            RequestVerdict::DeniedLogon => "denied (logon)",
            RequestVerdict::Unavailable => "unavailable",
            RequestVerdict::WrongStore => "wrong package store",
            RequestVerdict::MissingPackage => "package not found",
            RequestVerdict::Unknown => "unknown",
        }
    }
}

/// The result of a client's request to the SSIS service, with its explanation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The client that made the request.
    pub client: ClientId,
    /// The request that the client made to the SSIS service.
    pub request: Request,
    /// The node that the client's server name resolved to, if it responded.
    pub node: Option<NodeId>,
    /// The result of connecting to the SSIS service.
    pub connect: ConnectOutcome,
    /// Whether the client's request was allowed, or the kind of its failure.
    pub verdict: RequestVerdict,
    /// The SSIS package store (an msdb database or a folder) that the request reached, if any.
    pub store: Option<StoreId>,
    /// The `ServerName` or `StorePath` of the package store, as written in the configuration that the SSIS
    /// service loaded.
    pub location: Option<String>,
    /// Whether SQL Server sees an anonymous logon instead of the user.
    pub anonymous: bool,
    /// Whether the estate omits the node's DCOM permissions, so that the client is assumed to have access.
    pub dcom_not_stated: bool,
    /// The cause of the request's result, as a phrase for users.
    pub detail: &'static str,
    /// The ids of the documented rules behind the request's result.
    pub rules: &'static [&'static str],
    /// The SSIS package that the client's request saved, if any, with the store that it went to.
    pub saved: Option<(StoreId, PackageId)>,
    /// The requested store, if the request fails because SSIS does not serve it to anybody.
    pub unserved: Option<UnservedStore>,
    #[doc(hidden)]
    pub caveat: Option<Caveat>,
    /// Whether the configuration has several folders of this kind, so that a message must say which one is meant.
    pub is_one_of_several: bool,
}

/// Where practice may differ from Microsoft's double-hop rule, which gives the verdict (`ssis:S-21`).
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Caveat {
    /// SSIS outside the cluster is reached on the node that runs the instance.
    MayWorkOnActiveNode,
    /// The user is on the SQL Server node, but the credentials still cross the network twice.
    NeedsDelegation,
}

impl Caveat {
    pub fn clause(self) -> &'static str {
        match self {
            Caveat::MayWorkOnActiveNode => {
                "through the active node, SSIS and SQL Server are on one computer, so it may work in practice"
            }
            Caveat::NeedsDelegation => "Kerberos probably refuses it, although Microsoft's rule does not",
        }
    }
}

impl Answer {
    pub(crate) fn for_unserved_store(self, unserved: UnservedStore) -> Answer {
        let (verdict, detail) = unserved.cause.verdict();
        let rules: &[&str] = match (unserved.cause, self.request.store) {
            (UnservedCause::NoService, _) => &["ssis:M-5"],
            (_, StoreName::Msdb) => &["ssis:S-15"],
            (_, StoreName::FileSystem) => &["ssis:S-16"],
        };
        Answer {
            verdict,
            detail,
            rules,
            store: None,
            anonymous: false,
            unserved: Some(unserved),
            caveat: None,
            ..self
        }
    }

    /// Turns the answer into one for a folder that the loaded configuration lacks.
    pub(crate) fn for_unlisted_folder(self, location: &str) -> Answer {
        Answer {
            verdict: RequestVerdict::WrongStore,
            detail: "the loaded configuration does not list this folder",
            rules: &["ssis:D-16"],
            store: None,
            location: Some(location.to_owned()),
            anonymous: false,
            caveat: None,
            is_one_of_several: true,
            ..self
        }
    }

    pub(crate) fn for_unknown_configuration(self) -> Answer {
        let detail = "the estate does not show the configuration that SSIS reads";
        Answer { verdict: RequestVerdict::Unknown, detail, rules: &[], ..self }
    }

    /// Describes the result of a client's request and its cause in words. For a denied request it says only
    /// that it was denied and why, without the kind of denial.
    pub(crate) fn human_readable(&self) -> String {
        let verdict = match self.verdict {
            RequestVerdict::DeniedDoubleHop
            | RequestVerdict::DeniedDcom
            | RequestVerdict::DeniedLogon
            | RequestVerdict::DeniedPermission => "denied",
            other => other.human_readable(),
        };
        format!("{verdict}, because {}", self.detail)
    }
}
