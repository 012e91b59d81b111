//! The views of endpoints, logins and permissions.

use callboard_sim::model::server_object::ServerObjectKind;
use callboard_validator::tsql::{LOCAL_SYSTEM_SID, Table};
use callboard_validator::words::names::same_name;

use super::Viewer;
use super::objects::sid;

/// The ids of the first login and the first endpoint that are not built in.
const FIRST_LOGIN_ID: i64 = 259;
const FIRST_ENDPOINT_ID: i64 = 65_536;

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
        port: i64::from(it.port),
    })
}

pub(super) fn principals(viewer: Viewer<'_>) -> Table {
    let made = viewer.logins();
    let stated = viewer.objects(ServerObjectKind::Login);
    let stated = stated.iter().filter(|login| made.iter().all(|known| !same_name(&known.name, login.name)));
    let sid_of =
        |name: &str| if name == viewer.system_login() { LOCAL_SYSTEM_SID.to_owned() } else { sid(name) };
    let logins = (made.iter().map(|login| (login.name.as_str(), sid_of(&login.name), false)))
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
    let logins = viewer.logins().into_iter().zip(FIRST_LOGIN_ID..);
    let rows = logins
        .flat_map(|(login, id)| login.permissions.into_iter().map(move |name| (id, name == "CONNECT", name)));
    table!(rows, |(id, is_on_endpoint, name)| {
        class_desc: if is_on_endpoint { "ENDPOINT" } else { "SERVER" },
        major_id: if is_on_endpoint { FIRST_ENDPOINT_ID } else { 0 },
        grantee_principal_id: id,
        permission_name: name,
        state: "G",
        state_desc: "GRANT",
    })
}
