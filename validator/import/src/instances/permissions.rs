//! The effective permissions of the cluster and of the other replicas on an instance.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::accounts::LOCAL_SYSTEM_SID;
use callboard_check::words::names::{folded, same_computer, same_name};
use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::service::NetworkIdentity;

use super::compare::short_account;
use super::evidence::{Evidence, Need};
use super::fact::{InstanceFact, Subject};
use super::listing::Listing;
use super::part::Part;
use super::settings::{engine_accounts, set};
use super::side::is_windows_name;
use super::{Group, Replica};
use crate::hosts::host_of_server_name;
use crate::inventory::{Fact, FactValue, Inventory};

const PUBLIC_SID: &str = "0x02";
pub(super) const SYSADMIN_SID: &str = "0x03";
/// The beginning of the SIDs of services, which SQL Server can list as groups.
const SERVICE_SIDS: &str = "0x010600000000000550000000";
/// The beginning of the SIDs of the accounts of a domain or a computer.
const ACCOUNT_SIDS: &str = "0x010500000000000515000000";
const ADMINISTRATORS_SID: &str = "0x01020000000000052000000020020000";
const CLUSTER_SERVICE_LOGIN: &str = r"NT SERVICE\ClusSvc";
/// The fixed roles that have VIEW SERVER STATE, which `sys.server_permissions` does not show.
const STATE_READERS: [&str; 4] =
    ["serveradmin", "processadmin", "##MS_ServerStateReader##", "##MS_ServerStateManager##"];

impl<'a> Replica<'a> {
    /// Returns a listing that proves an absence, also that of a SID.
    pub(super) fn exact(&self, part: Part) -> Option<&'a Listing> {
        self.instance?.complete(part).filter(|listing| !listing.has_partial_details())
    }

    fn logins(&self) -> Option<impl Iterator<Item = &'a InstanceFact>> {
        Some(self.exact(Part::LOGINS)?.rows(Subject::Object(ServerObjectKind::Login)))
    }

    /// Returns the enabled logins through which the cluster gets in.
    fn cluster_logins(&self) -> Option<Vec<&'a InstanceFact>> {
        Some(self.logins()?.filter(|login| !login.is_disabled() && admits_cluster(login)).collect())
    }

    /// Returns the name, without its domain, under which the instance logs on to another computer.
    fn network_account(&self) -> Option<String> {
        let [account] = engine_accounts(self.instance?.complete(Part::Sessions)?)[..] else { return None };
        if NetworkIdentity::of(account) == NetworkIdentity::Machine {
            return Some(folded(host_of_server_name(&self.name)));
        }
        Some(plain_name(account))
    }
}

/// A managed service account can be typed without its `$`.
fn plain_name(account: &str) -> String {
    short_account(account).trim_end_matches('$').to_owned()
}

fn admits_cluster(login: &InstanceFact) -> bool {
    same_name(&login.detail, LOCAL_SYSTEM_SID)
        || same_name(&login.detail, ADMINISTRATORS_SID)
        || same_name(&login.name, CLUSTER_SERVICE_LOGIN)
}

/// Some logins with all of their server roles.
struct Token<'a> {
    permissions: &'a Listing,
    sids: BTreeSet<String>,
    roles: Vec<&'a str>,
}

impl<'a> Token<'a> {
    fn new(permissions: &'a Listing, logins: &[&InstanceFact]) -> Token<'a> {
        let sids = logins.iter().map(|login| folded(&login.detail)).collect();
        let mut token = Token { permissions, sids, roles: Vec::new() };
        if !logins.is_empty() {
            token.sids.insert(PUBLIC_SID.to_owned());
        }
        while let Some(role) = permissions
            .rows(Subject::RoleMember)
            .find(|row| token.includes(&row.detail) && !token.includes(&row.state))
        {
            token.sids.insert(folded(&role.state));
            token.roles.push(&role.name);
        }
        token
    }

    fn includes(&self, sid: &str) -> bool {
        self.sids.contains(&folded(sid))
    }

    /// A DENY outweighs every GRANT, but not the role sysadmin.
    fn has(&self, permission: &str) -> bool {
        let is_state = permission == SystemPermission::ViewServerState.name();
        let mut is_granted = is_state && self.roles.iter().any(|role| STATE_READERS.contains(role));
        let mut is_denied = false;
        for row in self.permissions.rows(Subject::Permission).filter(|row| self.includes(&row.detail)) {
            if implies(&row.name, permission) {
                is_denied |= row.state == "D";
                is_granted = true;
            }
        }
        self.includes(SYSADMIN_SID) || is_granted && !is_denied
    }

    fn system_permissions(&self) -> Vec<&'static str> {
        SystemPermission::NAMED.iter().map(|(name, _)| *name).filter(|name| self.has(name)).collect()
    }
}

fn implies(held: &str, wanted: &str) -> bool {
    held == wanted
        || matches!(
            (held, wanted),
            ("CONTROL SERVER", _) | ("ALTER SERVER STATE", "VIEW SERVER STATE") | ("CONTROL", "CONNECT")
        )
}

fn windows_groups(permissions: &Listing) -> impl Iterator<Item = &InstanceFact> {
    permissions.rows(Subject::WindowsGroup).filter(|group| !group.detail.starts_with(SERVICE_SIDS))
}

/// On its own computer, SYSTEM is in no group of a domain.
fn may_contain_system(group: &InstanceFact, replica: &Replica<'_>) -> bool {
    let domain = group.name.split('\\').next().unwrap_or_default();
    !group.detail.starts_with(ACCOUNT_SIDS) || same_computer(domain, host_of_server_name(&replica.name))
}

/// What the cluster may do on an instance.
pub(super) struct SystemAccess {
    pub(super) granted: Vec<&'static str>,
    pub(super) login: Option<LoginFault>,
}

impl SystemAccess {
    pub(super) fn is_sufficient(&self) -> bool {
        self.granted.len() == SystemPermission::NAMED.len()
    }

    /// Returns `None` if it is not known. A primary with the same lack shows that the cluster has another way in.
    pub(super) fn of(group: &Group<'_>, replica: &Replica<'_>) -> Option<SystemAccess> {
        let own = SystemAccess::visible(replica)?;
        if own.is_sufficient() {
            return Some(own);
        }
        let primary = group.replicas.iter().find(|one| one.is_primary)?;
        let is_needed = match SystemAccess::visible(primary) {
            Some(access) => access.is_sufficient(),
            None => own.login.is_some() && !primary.cluster_logins()?.is_empty(),
        };
        is_needed.then_some(own)
    }

    fn visible(replica: &Replica<'_>) -> Option<SystemAccess> {
        let mut logins = replica.cluster_logins()?;
        let login = match replica.logins()?.find(|login| same_name(&login.detail, LOCAL_SYSTEM_SID)) {
            Some(system) => system.is_disabled().then_some(LoginFault::Disabled),
            None => Some(LoginFault::Missing),
        };
        let Some(permissions) = replica.exact(Part::Permissions) else {
            return logins.is_empty().then_some(SystemAccess { granted: Vec::new(), login });
        };
        let certain = SystemAccess { granted: Token::new(permissions, &logins).system_permissions(), login };
        logins.extend(windows_groups(permissions).filter(|group| may_contain_system(group, replica)));
        let possible = SystemAccess { granted: Token::new(permissions, &logins).system_permissions(), login };
        (certain.is_sufficient() || !possible.is_sufficient()).then_some(certain)
    }
}

/// Returns whether `partner` may connect to the endpoint of `host`; `None` if that is not known.
pub(super) fn may_connect(host: &Replica<'_>, partner: &Replica<'_>) -> Option<bool> {
    let endpoint = host.exact(Part::Endpoint)?.rows(Subject::Endpoint).next()?;
    // With a certificate, the partner is the login that owns it, which is not read.
    if endpoint.name.contains("CERTIFICATE") {
        return None;
    }
    if partner.network_account()? == host.network_account()? {
        return Some(true);
    }
    has_connect_permission(host, partner)
}

/// Returns whether only their shared account lets `partner` connect to `host`. Microsoft says that this is enough.
pub(super) fn relies_on_shared_account(host: &Replica<'_>, partner: &Replica<'_>) -> bool {
    may_connect(host, partner) == Some(true) && has_connect_permission(host, partner) != Some(true)
}

fn has_connect_permission(host: &Replica<'_>, partner: &Replica<'_>) -> Option<bool> {
    let endpoint = host.exact(Part::Endpoint)?.rows(Subject::Endpoint).next()?;
    let account = partner.network_account()?;
    let permissions = host.exact(Part::Permissions)?;
    let mut logins: Vec<_> = host
        .logins()?
        .filter(|login| is_windows_name(&login.name) && plain_name(&login.name) == account)
        .collect();
    let own = Token::new(permissions, &logins);
    if own.has("CONNECT") || own.includes(&endpoint.detail) {
        return Some(true);
    }
    logins.extend(windows_groups(permissions));
    // The login for `name@domain` can have another name.
    let has_other_name = partner.instance?.rows(Subject::ServiceAccount).any(|row| row.name.contains('@'))
        && own.sids.is_empty();
    if has_other_name || Token::new(permissions, &logins).has("CONNECT") { None } else { Some(false) }
}

/// The rows of each grantee, by its folded SID. A group can need thousands of logins.
struct Grants<'a>(BTreeMap<String, Vec<&'a InstanceFact>>);

/// The server roles and permissions of one login, by name.
#[derive(Default)]
struct Rights<'a> {
    held: BTreeSet<&'a str>,
    denied: BTreeSet<&'a str>,
    is_sysadmin: bool,
}

impl<'a> Grants<'a> {
    fn new(permissions: &'a Listing) -> Grants<'a> {
        let mut rows: BTreeMap<String, Vec<&InstanceFact>> = BTreeMap::new();
        // Those on the endpoint are for replicas.
        let on_server = permissions
            .rows(Subject::Permission)
            .filter(|row| !implies(&row.name, "CONNECT") || row.name == "CONTROL SERVER");
        for row in on_server.chain(permissions.rows(Subject::RoleMember)) {
            rows.entry(folded(&row.detail)).or_default().push(row);
        }
        Grants(rows)
    }

    fn rights_of(&self, sid: &str) -> Rights<'a> {
        let mut rights = Rights::default();
        let mut open = vec![folded(sid)];
        while let Some(grantee) = open.pop() {
            for &row in self.0.get(&grantee).into_iter().flatten() {
                if row.state == "D" {
                    rights.denied.insert(&row.name);
                } else if rights.held.insert(&row.name) && row.subject == Subject::RoleMember {
                    rights.is_sysadmin |= row.state == SYSADMIN_SID;
                    open.push(folded(&row.state));
                }
            }
        }
        rights
    }
}

impl Rights<'_> {
    fn is_locked_out(&self) -> bool {
        !self.is_sysadmin && self.denied.contains(SystemPermission::ConnectSql.name())
    }

    fn covers(&self, other: &Rights<'_>) -> bool {
        let has = |wanted: &&str| {
            !self.denied.contains(*wanted) && self.held.iter().any(|held| implies(held, wanted))
        };
        self.is_sysadmin || other.held.difference(&other.denied).all(has)
    }
}

/// Lists on each replica the needed logins that may do less there than on the primary.
pub(super) fn add_rights_of_logins(group: &Group<'_>, evidence: &Evidence<'_>, inventory: &mut Inventory) {
    let Some(primary) = group.replicas.iter().find(|one| one.is_primary && !group.is_contained) else {
        return;
    };
    let Some(on_primary) = primary.exact(Part::Permissions).map(Grants::new) else { return };
    for replica in &group.replicas {
        let Some((listing, logins)) = replica.exact(Part::Permissions).zip(replica.logins()) else {
            continue;
        };
        let grants = Grants::new(listing);
        let mut denied = BTreeSet::new();
        let mut weaker = BTreeSet::new();
        for login in logins.filter(|login| !login.is_disabled() && !admits_cluster(login)) {
            let usual = on_primary.rights_of(&login.detail);
            if usual.is_locked_out() || evidence.need_of(ServerObjectKind::Login, login) != Need::Needed {
                continue;
            }
            let own = grants.rights_of(&login.detail);
            if own.is_locked_out() {
                denied.insert(login.name.clone());
            } else if !own.covers(&usual) {
                weaker.insert(login.name.clone());
            }
        }
        for (key, names) in [("denied-logins", denied), ("lacks-rights", weaker)] {
            set(
                group,
                replica,
                key,
                Fact { value: FactValue::List(Vec::from_iter(names)), at: listing.place() },
                inventory,
            );
        }
    }
}
