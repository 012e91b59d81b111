//! The views of what belongs to an instance: logins, jobs, linked servers, credentials and sessions.
//!
//! An estate lists only the objects that differ. Each exists on every instance on which it is not missing,
//! and one that is needed has the evidence that the query looks for.

use std::collections::BTreeMap;

use callboard_sim::model::server_object::{Difference, ServerObject, ServerObjectKind};
use callboard_validator::tsql::{Table, Value};
use callboard_validator::words::names::{folded, same_name};

use super::{Viewer, id};
use crate::sql::state::Member;

/// The session that runs the query.
pub(in crate::sql) const OWN_SESSION_ID: i64 = 51;
/// The login of the direct clients, which the estate does not name.
pub(in crate::sql) const ADMINISTRATOR: &str = "sa";
const LAST_BACKUP_AGE_MS: i64 = 15 * 60_000;

/// An object as this instance has it.
#[derive(Clone, Copy)]
pub(in crate::sql) struct Object<'a> {
    pub(in crate::sql) name: &'a str,
    difference: Option<Difference>,
}

impl Object<'_> {
    pub(super) fn is_disabled(self) -> bool {
        self.difference == Some(Difference::Disabled)
    }

    /// Returns the text from which its SID or its target is made.
    pub(super) fn identity(self, viewer: Viewer<'_>) -> String {
        if self.difference == Some(Difference::Differs) {
            local_identity(self.name, &viewer.instance.name)
        } else {
            self.name.to_owned()
        }
    }
}

fn local_identity(name: &str, instance: &str) -> String {
    format!("{name}-on-{instance}")
}

/// Returns the SID that the databases of a group have for a login: that of a replica on which it fits. For another
/// group, the login of that very instance can be the one that differs.
fn user_sid(member: Member<'_>, login: &ServerObject) -> String {
    let estate = member.view.estate;
    // A single group can have thousands of logins, and needs no search.
    if estate.availability_groups.len() == 1 {
        return sid(&login.name);
    }
    let all = estate.availability_groups.iter().flat_map(|group| group.server_objects.iter());
    let differences = all
        .filter(|one| one.kind == login.kind && same_name(&one.name, &login.name))
        .flat_map(|one| &one.differences);
    let odd = Vec::from_iter(
        differences
            .filter(|(_, how)| *how == Difference::Differs)
            .map(|(id, _)| &estate.replicas[*id].server_name),
    );
    let fitting = member.view.group.replicas.iter().find(|id| login.difference_on(**id).is_none());
    match fitting.filter(|id| odd.contains(&&estate.replicas[**id].server_name)) {
        Some(&id) => sid(&local_identity(&login.name, &Member { id, ..member }.instance().name)),
        None => sid(&login.name),
    }
}

/// Returns a made-up SID, as text.
pub(super) fn sid(identity: &str) -> String {
    format!("0x{}", id(&["login", identity]).to_string().replace('-', ""))
}

fn needed<'a>(member: Member<'a>, kind: ServerObjectKind) -> impl Iterator<Item = &'a ServerObject> {
    member.view.group.server_objects.iter().filter(move |object| object.kind == kind && object.is_needed)
}

impl<'a> Viewer<'a> {
    pub(in crate::sql) fn objects(self, kind: ServerObjectKind) -> Vec<Object<'a>> {
        let mut all: BTreeMap<String, Object<'a>> = BTreeMap::new();
        for member in self.state.members(self.cluster) {
            let is_local = member.is_on(self.instance);
            for object in member.view.group.server_objects.iter().filter(|object| object.kind == kind) {
                let known = all
                    .entry(folded(&object.name))
                    .or_insert(Object { name: &object.name, difference: None });
                if is_local {
                    known.difference =
                        known.difference.into_iter().chain(object.difference_on(member.id)).min();
                }
            }
        }
        all.into_values().filter(|object| object.difference != Some(Difference::Missing)).collect()
    }

    /// Returns the id of the first database of a group.
    fn database_id_of(self, member: Member<'_>) -> Option<i64> {
        let first = *member.databases().first()?;
        self.databases().iter().zip(1..).find(|(one, _)| same_name(&one.name, first)).map(|(_, id)| id)
    }

    fn sessions(self) -> Vec<(Connection<'a>, i64)> {
        let own =
            Connection { login: ADMINISTRATOR, host: self.instance.host(), database_id: 1, address: None };
        let mut all = vec![own];
        for local in self.locals() {
            let Some(database_id) = self.database_id_of(local) else { continue };
            let listeners = self.cluster.listeners(local.group());
            let address = listeners.iter().find_map(|one| Some(one.spec.addresses.first()?.address.clone()));
            let logins = needed(local, ServerObjectKind::Login)
                .filter(|login| login.difference_on(local.id).is_none());
            if local.is_primary() {
                all.extend(logins.map(|login| Connection {
                    login: &login.name,
                    host: "CLIENT",
                    database_id,
                    address: address.clone(),
                }));
            }
            let direct =
                local.view.group.direct_clients.iter().filter(|client| client.connects_to == local.id);
            let readers = local.view.estate.replicas[local.id].readers.iter().filter(|_| !local.is_primary());
            all.extend(direct.map(|client| &client.host).chain(readers).map(|host| Connection {
                login: ADMINISTRATOR,
                host,
                database_id,
                address: Some(NODE_ADDRESS.to_owned()),
            }));
        }
        all.into_iter().zip(OWN_SESSION_ID..).collect()
    }
}

/// Addresses from a range for benchmarks, so that no listener has them.
const NODE_ADDRESS: &str = "198.18.0.1";
const CLIENT_ADDRESS: &str = "198.18.0.2";

struct Connection<'a> {
    login: &'a str,
    host: &'a str,
    database_id: i64,
    /// The address at which the client aimed; `None` for shared memory.
    address: Option<String>,
}

pub(super) fn sessions(viewer: Viewer<'_>) -> Table {
    table!(viewer.sessions(), |(it, id)| {
        session_id: id,
        host_name: it.host,
        program_name: ".Net SqlClient Data Provider",
        original_security_id: sid(it.login),
        original_login_name: it.login,
        is_user_process: true,
        database_id: it.database_id,
        authenticating_database_id: 1_i64,
        contained_availability_group_id: if id == OWN_SESSION_ID { super::groups::contained_group_id(viewer) } else { Value::Null },
    })
}

pub(super) fn connections(viewer: Viewer<'_>) -> Table {
    table!(viewer.sessions(), |(it, id)| {
        session_id: id,
        net_transport: if it.address.is_some() { "TCP" } else { "Shared memory" },
        client_net_address: if it.address.is_some() { CLIENT_ADDRESS } else { "<local machine>" },
        // No listener has the port 0, so a direct client is never taken for one of a distributed name.
        local_tcp_port: it.address.as_ref().map(|_| 0_i64),
        local_net_address: it.address,
    })
}

pub(super) fn services(viewer: Viewer<'_>) -> Table {
    let account = viewer.locals().find_map(|local| local.view.estate.replicas[local.id].account.as_deref());
    table!([account.unwrap_or(r"NT Service\MSSQLSERVER")], |account| {
        servicename: "SQL Server",
        filename: r"C:\Program Files\Microsoft SQL Server\MSSQL\Binn\sqlservr.exe",
        service_account: account,
    })
}

pub(super) fn linked_servers(viewer: Viewer<'_>) -> Table {
    table!(viewer.objects(ServerObjectKind::LinkedServer), |it| {
        name: it.name,
        data_source: it.identity(viewer),
        catalog: Value::Null,
        is_linked: true,
    })
}

pub(super) fn credentials(viewer: Viewer<'_>) -> Table {
    table!(viewer.objects(ServerObjectKind::Credential), |it| {
        name: it.name,
        credential_identity: it.identity(viewer),
    })
}

pub(super) fn jobs(viewer: Viewer<'_>) -> Table {
    let mut all = viewer.objects(ServerObjectKind::Job);
    for name in viewer.backup_jobs() {
        if all.iter().all(|job| !same_name(job.name, name)) {
            all.push(Object { name, difference: None });
        }
    }
    table!(all, |it| {
        job_id: id(&["job", it.name]),
        name: it.name,
        enabled: i64::from(!it.is_disabled()),
    })
}

pub(super) fn job_steps(viewer: Viewer<'_>) -> Table {
    let steps = viewer.locals().flat_map(|local| {
        let jobs = needed(local, ServerObjectKind::Job)
            .filter(move |job| job.difference_on(local.id) != Some(Difference::Missing));
        let database = local.databases().first().copied();
        jobs.map(move |job| (job, database))
    });
    table!(steps, |(job, database)| {
        job_id: id(&["job", &job.name]),
        subsystem: "TSQL",
        database_name: database,
    })
}

/// Unless its backups are stated, each replica has a backup job that honors the preference.
fn backed_up<'a>(local: Member<'a>, viewer: Viewer<'a>) -> Vec<&'a str> {
    match &local.view.estate.replicas[local.id].log_backups {
        Some(stated) => stated.iter().map(String::as_str).collect(),
        None if local.is_preferred_for_backups(viewer) => local.databases(),
        // Only `log-backups` says that backups are missing. A job need not honor the preference.
        None if local.is_primary()
            && local.view.group.replicas.iter().all(|id| {
                local.view.estate.replicas[*id].log_backups.is_none()
                    && !Member { id: *id, ..local }.is_preferred_for_backups(viewer)
            }) =>
        {
            local.databases()
        }
        None => Vec::new(),
    }
}

/// The first replica that takes backups has the history behind the stated rates. No other backup has a size.
pub(super) fn backups(viewer: Viewer<'_>) -> Table {
    let mut rows = Vec::new();
    for local in viewer.locals() {
        let mut earlier = local.view.group.replicas.iter().take_while(|id| **id != local.id);
        let is_first = earlier.all(|id| backed_up(Member { id: *id, ..local }, viewer).is_empty());
        for database in backed_up(local, viewer) {
            match super::space::backup_history(local, database).filter(|_| is_first) {
                Some(history) => {
                    rows.extend(history.into_iter().map(|(hours, size)| (database, hours, Some(size))));
                }
                None => rows.push((database, 0, None)),
            }
        }
    }
    table!(rows, |(database, hours, size)| {
        database_name: database,
        server_name: viewer.server_name(),
        r#type: "L",
        is_copy_only: false,
        backup_finish_date: Value::Time(viewer.now() - LAST_BACKUP_AGE_MS - hours * 3_600_000),
        backup_size: size,
    })
}

/// Returns the users of a database: its owner, and one for each login that its group needs.
pub(super) fn users(group: Option<Member<'_>>) -> Table {
    let users = group.into_iter().flat_map(|member| {
        needed(member, ServerObjectKind::Login)
            .map(move |login| (login.name.as_str(), user_sid(member, login)))
    });
    table!([("dbo", sid(ADMINISTRATOR))].into_iter().chain(users), |(name, sid)| {
        name: name,
        sid: sid,
        authentication_type: 1_i64,
    })
}
