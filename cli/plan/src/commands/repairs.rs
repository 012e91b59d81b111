//! The commands of each kind of repair: for the script, to paste, and to check the result.

use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_text::side_effects::switch_statement;
use callboard_text::tsql::{self, quote_identifier};
use callboard_validator::change::{Kind, Repair, Setting, Volume};

use super::by_hand::{invoke_on_owning_node, object_lookup_command};
use super::work::SqlWork;
use super::{file_system_call, object_lookup_call, reads, statements, windows_service_call};
use crate::file::{PowerShellCall, SqlActionV1, SqlFactV1};

/// How a repair is made, or taken back.
pub(super) enum Commands {
    Windows { read: PowerShellCall, write: PowerShellCall, by_hand: ManualCommand },
    Sql(SqlWork),
}

/// A command that a person pastes.
pub(super) struct ManualCommand {
    /// The node on which it must run, if that matters.
    node: Option<String>,
    command: String,
}

impl ManualCommand {
    pub(super) fn into_text(self) -> String {
        match self.node {
            Some(node) => invoke_on_owning_node(&Setting::Node(node), &self.command),
            None => self.command,
        }
    }

    /// Appends another command. If both run on one node, they share one remote call.
    fn followed_by(self, next: ManualCommand) -> ManualCommand {
        if self.node == next.node {
            return ManualCommand { command: format!("{}; {}", self.command, next.command), ..self };
        }
        anywhere(format!("{}; {}", self.into_text(), next.into_text()))
    }
}

fn anywhere(command: String) -> ManualCommand {
    ManualCommand { node: None, command }
}

fn on_node(node: &str, command: String) -> ManualCommand {
    ManualCommand { node: Some(node.to_owned()), command }
}

/// Returns what a person can paste to make a repair.
pub(super) fn repair_command(repair: &Repair) -> String {
    manual_command(repair).into_text()
}

fn manual_command(repair: &Repair) -> ManualCommand {
    if let Repair::ResumeNode { node } = repair {
        return anywhere(format!("Resume-ClusterNode -Name {} -Failback NoFailback", literal(node)));
    }
    // The script grants one permission at a time, so that it can check and revoke each.
    if let Repair::GrantSystem { missing, login, .. } = repair {
        let mut statements = Vec::from_iter(login.map(tsql::repair_local_system_login_statement));
        statements.push(tsql::grant_to_local_system_statement(missing.iter().copied()));
        return anywhere(format!("{} -- {}", statements.join("; "), tsql::local_system_name_notice()));
    }
    let command = match Commands::of(repair, false) {
        Commands::Windows { by_hand, .. } => by_hand,
        Commands::Sql(work) => anywhere(join_statements(vec![work])),
    };
    match repair.sequel() {
        Some(sequel) => command.followed_by(manual_command(&sequel)),
        None => command,
    }
}

/// Returns one command for some repairs; `None` if they are several, and not all T-SQL for one instance.
pub(super) fn joint_repair_command(repairs: &[Repair]) -> Option<String> {
    let (first, further) = repairs.split_first()?;
    if further.is_empty() {
        return Some(repair_command(first));
    }
    let work_of = |repair: &Repair| match Commands::of(repair, false) {
        Commands::Sql(work) if repair.place() == first.place() && repair.sequel().is_none() => Some(work),
        Commands::Sql(_) | Commands::Windows { .. } => None,
    };
    repairs.iter().map(work_of).collect::<Option<_>>().map(join_statements)
}

/// A comment takes the rest of its line, so all notes come last.
fn join_statements(all: Vec<SqlWork>) -> String {
    let comments = Vec::from_iter(all.iter().filter_map(SqlWork::notes).map(|notes| format!(" -- {notes}")));
    let statements = all.into_iter().flat_map(|work| work.statements).filter_map(|one| one.statement);
    Vec::from_iter(statements).join("; ") + &comments.concat()
}

impl Commands {
    pub(super) fn of(repair: &Repair, is_undo: bool) -> Commands {
        let mut work = SqlWork::default();
        match repair {
            Repair::CreateFolder { node, path, .. } => return create_folder(node, path, is_undo),
            Repair::GrantFolder { node, service, path } => return grant_folder(node, service, path, is_undo),
            Repair::StartService { node, service } => return start_service(node, service, is_undo),
            Repair::ResumeNode { node } => return resume_node(node, is_undo),
            Repair::EnableLogin { server, login } => work.run(
                server,
                switch_statement(ServerObjectKind::Login, login, !is_undo),
                Some(reads::login_is_disabled(server, login, is_undo)),
            ),
            Repair::GrantSystem { server, missing, login } => {
                if let Some(fault) = login.filter(|_| !is_undo) {
                    work.repair_system_login(server, fault);
                }
                missing.iter().for_each(|permission| work.permit_system(server, *permission, !is_undo));
                if is_undo && *login == Some(LoginFault::Disabled) {
                    work.disable_system_login(server);
                }
            }
            Repair::GrantConnect { server, login, .. } => grant_connect(&mut work, server, login, is_undo),
            Repair::StartEndpoint { server } => {
                let state = if is_undo { "STOPPED" } else { "STARTED" };
                let statement = format!("ALTER ENDPOINT [{}] STATE = {state}", reads::USUAL_ENDPOINT);
                on_endpoint(&mut work, server, statement, reads::endpoint_is_started(server, !is_undo));
            }
            Repair::ResumeDatabases { server, databases, .. } => {
                for database in databases {
                    let statement =
                        statements::set_hadr(database, if is_undo { "SUSPEND" } else { "RESUME" });
                    work.run(server, statement, Some(reads::suspension_by_user(server, database, is_undo)));
                }
            }
        }
        Commands::Sql(work)
    }
}

fn create_folder(node: &str, path: &str, is_undo: bool) -> Commands {
    let call = |command| file_system_call(command, &Volume::Local(node.to_owned()), path);
    let [function, cmdlet] = if is_undo {
        ["Remove-EmptyFolder", "Remove-Item -LiteralPath"]
    } else {
        ["New-Folder", "New-Item -ItemType Directory -Path"]
    };
    Commands::Windows {
        read: call("Read-Folder"),
        write: call(function),
        by_hand: on_node(node, format!("{cmdlet} {}", literal(path))),
    }
}

/// Grants to the SID of the service, as Setup does, which holds under any service account.
fn grant_folder(node: &str, service: &str, path: &str, is_undo: bool) -> Commands {
    let account = format!(r"NT SERVICE\{service}");
    let call = |command| {
        file_system_call(command, &Volume::Local(node.to_owned()), path).with_text("Account", &account)
    };
    let option = if is_undo {
        format!("/remove:g {}", literal(&account))
    } else {
        format!("/grant:r {}", literal(&format!("{account}:(OI)(CI)(F)")))
    };
    Commands::Windows {
        read: call("Read-Access"),
        write: call("Set-Right").with_text("Letters", if is_undo { "" } else { "F" }),
        by_hand: on_node(node, format!("icacls.exe {} {option}", literal(path))),
    }
}

fn start_service(node: &str, service: &str, is_undo: bool) -> Commands {
    let [state, cmdlet] = if is_undo { ["stopped", "Stop-Service"] } else { ["running", "Start-Service"] };
    Commands::Windows {
        read: windows_service_call("Read-Service", node, service),
        write: windows_service_call("Set-ServiceState", node, service).with_text("To", state),
        by_hand: on_node(node, format!("{cmdlet} -Name {}", literal(service))),
    }
}

fn resume_node(node: &str, is_undo: bool) -> Commands {
    let lookup = object_lookup_call(Kind::Node, node);
    let write = if is_undo {
        lookup.pipe_to("Suspend-ClusterNode")
    } else {
        lookup.pipe_to("Resume-ClusterNode").with_text("Failback", "NoFailback")
    };
    Commands::Windows {
        read: PowerShellCall::new("Read-Node").with_text("Name", node),
        by_hand: anywhere(write.to_console_text(&object_lookup_command(Kind::Node, node))),
        write,
    }
}

/// No export shows whether the account has a login, so the rollback leaves that.
fn grant_connect(work: &mut SqlWork, server: &str, login: &str, is_undo: bool) {
    let name = quote_identifier(login);
    if !is_undo {
        let exists = reads::login_exists(server, login);
        work.run(
            server,
            format!("IF NOT EXISTS ({}) CREATE LOGIN {name} FROM WINDOWS", exists.query),
            Some(exists),
        );
    }
    let [verb, preposition] = if is_undo { ["REVOKE", "FROM"] } else { ["GRANT", "TO"] };
    let statement = format!("{verb} CONNECT ON ENDPOINT::[{}] {preposition} {name}", reads::USUAL_ENDPOINT);
    on_endpoint(work, server, statement, reads::may_connect(server, login, !is_undo));
}

/// No export has the name of the endpoint. The script reads it.
fn on_endpoint(work: &mut SqlWork, server: &str, statement: String, effect: SqlFactV1) {
    work.note(tsql::ENDPOINT_NAME_NOTICE.to_owned());
    work.push(SqlActionV1 {
        effect: Some(effect),
        login: Some(reads::endpoint_name(server)),
        ..SqlActionV1::run(server, statement)
    });
}
