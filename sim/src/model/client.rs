//! Clients that manage packages through the SQL Server Integration Services (SSIS) service.

use super::ids::{NodeId, ResourceId};
use crate::delegation::hop;

/// Whether a client has a permission, according to the estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Access {
    /// The estate grants the permission to this client.
    Granted,
    /// The estate grants the permission only to other clients, not to this one.
    Denied,
    /// The estate does not say who has the permission.
    NotStated,
}

/// A user's permissions on a package folder, as named in Microsoft's SSIS documentation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Rights {
    /// `List Folders`: whether the user may list the packages.
    pub list_folders: bool,
    /// `Read`: whether the user may open a package.
    pub read: bool,
    /// `Write`: whether the user may save a package.
    pub write: bool,
}

/// A user who runs Management Studio on a client computer.
#[derive(Debug, Clone)]
pub struct Client {
    /// The name of the client in the estate.
    pub name: String,
    /// The name of the client computer.
    pub computer: String,
    /// The cluster node that is also the client computer, if any.
    pub node: Option<NodeId>,
    /// The Windows account name of the client's user.
    pub user: String,
    /// The server name typed in Management Studio, and the computer that it resolves to.
    pub connects_to: Option<ConnectName>,
    /// The user's account and authentication settings.
    pub credentials: hop::ClientSettings,
    /// Whether this is the workstation that stands in for the users of an estate with SSIS and no client.
    pub is_assumed: bool,
    /// Whether the estate names no server for SSIS outside the cluster. Such a user is taken to connect to wherever
    /// the packages are, and `connects_to` is only the first choice.
    pub has_assumed_server: bool,
}

/// A server name typed in Management Studio, with what it resolves to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConnectName {
    /// The server name as written in the estate.
    pub name: String,
    /// The computer that the server name resolves to.
    pub target: NameTarget,
}

/// The computer that a server name resolves to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameTarget {
    /// The server name resolves to this cluster node.
    Node(NodeId),
    /// The server name resolves to this `Network Name` resource.
    NetworkName(ResourceId),
    /// The server name resolves to the client's own computer, outside the cluster. Its local SSIS service is
    /// not part of the estate.
    Nothing,
}
