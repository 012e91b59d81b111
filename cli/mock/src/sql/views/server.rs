//! The views of endpoints, logins and permissions.

use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_validator::change::Key;
use callboard_validator::tsql::{Table, Value};
use callboard_validator::words::accounts::LOCAL_SYSTEM_SID;
use callboard_validator::words::names::same_name;

use super::Viewer;
use super::objects::sid;

/// The ids of the first login and the first endpoint that are not built in.
const FIRST_LOGIN_ID: i64 = 259;
const FIRST_ENDPOINT_ID: i64 = 65_536;
const CERTIFICATE_ID: i64 = 256;

pub(super) fn endpoints(viewer: Viewer<'_>) -> Table {
    table!([viewer.endpoint()], |it| {
        name: it.name,
        endpoint_id: FIRST_ENDPOINT_ID,
        protocol_desc: "TCP",
        r#type: 4_i64,
        type_desc: "DATABASE_MIRRORING",
        state: i64::from(!it.is_started),
        state_desc: if it.is_started { "STARTED" } else { "STOPPED" },
        role_desc: "ALL",
        principal_id: 1_i64,
        certificate_id: certificate_days(viewer).map_or(0, |_| CERTIFICATE_ID),
        connection_auth_desc: certificate_days(viewer).map_or("NEGOTIATE", |_| "CERTIFICATE"),
        port: i64::from(it.port),
    })
}

pub(super) fn principals(viewer: Viewer<'_>) -> Table {
    let made = viewer.listed_logins();
    let is_system_disabled = viewer.system_login_fault() == Some(LoginFault::Disabled);
    let stated = viewer.objects(ServerObjectKind::Login);
    let stated = stated.iter().filter(|login| made.iter().all(|known| !same_name(&known.name, login.name)));
    let sid_of =
        |name: &str| if name == viewer.system_login() { LOCAL_SYSTEM_SID.to_owned() } else { sid(name) };
    let logins = (made.iter().map(|login| {
        (login.name.as_str(), sid_of(&login.name), is_system_disabled && login.name == viewer.system_login())
    }))
    .chain(stated.map(|login| (login.name, sid(&login.identity(viewer)), login.is_disabled())));
    // A statement can create only Windows logins, and they come first.
    let is_windows = |name: &str, id: i64| {
        name.contains('\\') || usize::try_from(id - FIRST_LOGIN_ID).is_ok_and(|at| at < made.len())
    };
    table!(logins.zip(FIRST_LOGIN_ID..), |((name, sid, is_disabled), id)| {
        name: name,
        principal_id: id,
        sid: sid,
        r#type: if is_windows(name, id) { "U" } else { "S" },
        type_desc: if is_windows(name, id) { "WINDOWS_LOGIN" } else { "SQL_LOGIN" },
        is_disabled: is_disabled,
    })
}

pub(super) fn permissions(viewer: Viewer<'_>) -> Table {
    let logins = viewer.listed_logins().into_iter().zip(FIRST_LOGIN_ID..);
    let rows = logins
        .flat_map(|(login, id)| login.permissions.into_iter().map(move |name| (id, name == "CONNECT", name)));
    table!(rows, |(id, is_on_endpoint, name)| {
        class: if is_on_endpoint { 105_i64 } else { 100 },
        class_desc: if is_on_endpoint { "ENDPOINT" } else { "SERVER" },
        major_id: if is_on_endpoint { FIRST_ENDPOINT_ID } else { 0 },
        grantee_principal_id: id,
        permission_name: name,
        state: "G",
        state_desc: "GRANT",
    })
}

/// An estate has no server roles: each of its logins has its permissions directly.
pub(super) fn role_members(_: Viewer<'_>) -> Table {
    Table {
        columns: vec!["role_principal_id".to_owned(), "member_principal_id".to_owned()],
        rows: Vec::new(),
    }
}

/// Returns the days until the certificate of the endpoint expires, if it has one.
fn certificate_days(viewer: Viewer<'_>) -> Option<i64> {
    // Endpoints must authenticate in the same way, so the partners of a replica with a certificate have one too.
    let mut replicas =
        viewer.locals().flat_map(|local| viewer.state.members_of(viewer.cluster, local.group()));
    replicas.find_map(|one| one.stated(Key::EndpointCertificate).as_str())?;
    Some(match viewer.locals().find_map(|local| local.stated(Key::EndpointCertificate).as_str()) {
        Some("expired") => -1,
        Some("expiring") => 10,
        _ => 300,
    })
}

pub(super) fn certificates(viewer: Viewer<'_>) -> Table {
    const DAY_MS: i64 = 86_400_000;
    table!(certificate_days(viewer), |days| {
        name: "Hadr_certificate",
        certificate_id: CERTIFICATE_ID,
        expiry_date: Value::Time(viewer.now() + days * DAY_MS),
    })
}
