//! The work on the login of SYSTEM, with which the cluster connects to an instance.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_text::side_effects::switch_statement;
use callboard_text::tsql::{self, LOCAL_SYSTEM_LOGIN};

use super::reads;
use super::work::SqlWork;
use crate::file::SqlActionV1;

impl SqlWork {
    /// A GRANT needs the login. An undo leaves one that was created, without any permission.
    pub(super) fn repair_system_login(&mut self, server: &str, fault: LoginFault) {
        self.switch_system_login(server, tsql::repair_local_system_login_statement(fault), true);
    }

    pub(super) fn disable_system_login(&mut self, server: &str) {
        self.switch_system_login(
            server,
            switch_statement(ServerObjectKind::Login, LOCAL_SYSTEM_LOGIN, false),
            false,
        );
    }

    fn switch_system_login(&mut self, server: &str, statement: String, is_enabled: bool) {
        self.push(SqlActionV1 {
            effect: Some(reads::system_login_is_enabled(server, is_enabled)),
            login: Some(reads::system_account(server)),
            ..SqlActionV1::run(server, statement)
        });
    }

    pub(super) fn permit_system(&mut self, server: &str, permission: SystemPermission, is_granted: bool) {
        let statement = if is_granted {
            tsql::grant_to_local_system_statement([permission].into_iter())
        } else {
            format!("REVOKE {} FROM [{LOCAL_SYSTEM_LOGIN}]", permission.name())
        };
        self.note(tsql::local_system_name_notice());
        self.push(SqlActionV1 {
            effect: Some(reads::system_permission(server, permission, is_granted)),
            login: Some(reads::system_login(server)),
            ..SqlActionV1::run(server, statement)
        });
    }
}
