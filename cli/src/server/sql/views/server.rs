//! The views of endpoints, logins and permissions.

use callboard_validator::tsql::Table;

use super::Viewer;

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
    table!(viewer.logins().into_iter().zip(FIRST_LOGIN_ID..), |(it, id)| {
        name: it.name,
        principal_id: id,
        r#type: "U",
        type_desc: "WINDOWS_LOGIN",
        is_disabled: false,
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
