//! The simulated instances of SQL Server: connections, the statements about availability groups, and the
//! views that show them.
//!
//! A statement changes the cluster through the operations that a plan rehearses. What no estate key holds is
//! kept in [`SqlState`].

mod control;
mod databases;
mod functions;
mod groups;
mod instance;
mod listeners;
mod options;
mod privileges;
mod rights;
mod security;
mod settings;
mod state;
mod subnets;
mod views;

use callboard_text::phrases::to_sentence;
use callboard_validator::change::{LiveCluster, Refusal};
use callboard_validator::tsql::{self, Origin, ServerError, Statement, Table, Value, errors};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use self::control::{Caught, Flow, Variables};
use self::instance::Instance;
use self::privileges::Privilege;
use self::settings::Fault;
pub(super) use self::settings::Settings;
pub(super) use self::state::SqlState;
use self::views::Viewer;
use super::requests::CmdletRequest;

const MASTER: &str = "master";

type Answer<T = ()> = Result<T, ServerError>;

fn refuse<T>(number: i32, message: impl Into<String>) -> Answer<T> {
    Err(ServerError::new(number, message))
}

/// Gives a refusal of the cluster the number with which SQL Server reports it.
fn numbered(number: i32) -> impl Fn(Refusal) -> ServerError {
    move |why| ServerError::new(number, why.0)
}

/// The statements of a request. As in SQL Server, none runs if one cannot be compiled.
pub(super) struct Batch(Answer<Vec<tsql::Item>>);

impl Batch {
    pub(super) fn read(request: CmdletRequest<'_>) -> Batch {
        let origin = if request.str_field("how") == "sqlcmd" { Origin::Sqlcmd } else { Origin::Batch };
        Batch::parse(request.str_field("text"), origin)
    }

    fn parse(text: &str, origin: Origin) -> Batch {
        let refusal = |error: &tsql::Error| {
            ServerError::new(
                if error.is_unsupported { ServerError::NOT_SIMULATED } else { errors::INCORRECT_SYNTAX },
                error.to_string(),
            )
        };
        let items = tsql::read_from(text, origin).map_err(|error| refusal(&error));
        Batch(items.and_then(|items| {
            items.iter().try_for_each(|item| match &item.statement {
                Ok(Statement::Other(name)) => {
                    Err(ServerError::not_simulated(&format!("{name} (line {})", item.line)))
                }
                Ok(_) => Ok(()),
                Err(error) => Err(refusal(error)),
            })?;
            Ok(items)
        }))
    }

    pub(super) fn only_reads(&self) -> bool {
        self.0.iter().flatten().flat_map(|item| &item.statement).all(only_reads)
    }
}

fn only_reads(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Select(_) | Statement::Use(_) | Statement::SetSessionOption | Statement::Control(_)
    )
}

/// A connection to an instance, for the time of one request.
struct Session<'a> {
    cluster: &'a mut LiveCluster,
    state: &'a mut SqlState,
    settings: &'a Settings,
    request: CmdletRequest<'a>,
    instance: Instance,
    address: String,
    database: String,
    variables: Variables,
    /// The line of the statement that runs, in its own batch.
    line: usize,
    /// The depth of dynamic SQL.
    nesting: usize,
    caught: Option<Caught>,
}

/// Runs a batch. The result has its tables, and its first error. A missing right ends only its statement.
pub(super) fn execute(
    cluster: &mut LiveCluster,
    state: &mut SqlState,
    request: CmdletRequest<'_>,
    batch: &Batch,
) -> Result<Json, Refusal> {
    let (settings, mut tables) = (&Settings::read(request)?, Vec::new());
    let address = request.str_field("name");
    let connected = instance::connect(cluster, state, settings, address, request.str_field("on"));
    let database = connected.and_then(|instance| {
        let mut session = Session {
            cluster,
            state,
            settings,
            request,
            instance,
            address: address.to_owned(),
            database: MASTER.to_owned(),
            variables: Variables::new(),
            line: 0,
            nesting: 0,
            caught: None,
        };
        session.run(batch, &mut tables).map(|()| session.database)
    });
    let mut result = json!({ "tables": tables.iter().map(table_to_json).collect::<Json>() });
    match database {
        Ok(database) => result["database"] = json!(database),
        Err(error) => {
            result["error"] = json!({ "number": error.number, "message": to_sentence(&error.message) });
        }
    }
    Ok(result)
}

fn table_to_json(table: &Table) -> Json {
    let cell = |value: &Value| match value {
        Value::Null => Json::Null,
        Value::Bit(bit) => json!(bit),
        Value::Number(number) => json!(number),
        Value::Text(text) => json!(text),
        Value::Id(id) => json!({ "id": id }),
        Value::Time(millis) => json!({ "time": millis }),
    };
    let rows = table.rows.iter().map(|row| row.iter().map(cell).collect::<Json>());
    json!({ "columns": table.columns, "rows": rows.collect::<Json>() })
}

impl Session<'_> {
    fn run(&mut self, batch: &Batch, tables: &mut Vec<Table>) -> Answer {
        match self.request.str_field("database") {
            "" => {}
            name => self.use_database(name, errors::CANNOT_OPEN_DATABASE)?,
        }
        let mut server = None;
        let mut flow = Flow::default();
        for item in batch.0.as_ref().map_err(Clone::clone)? {
            if let Some(address) = item.server.as_deref().filter(|address| server != Some(*address)) {
                let from = self.request.str_field("on");
                self.instance = instance::connect(self.cluster, self.state, self.settings, address, from)?;
                address.clone_into(&mut self.address);
                (self.database, server) = (MASTER.to_owned(), Some(address));
            }
            if let Ok(statement) = &item.statement
                && flow.runs(statement)?
            {
                self.line = item.line;
                self.caught.take_if(|_| !flow.is_handling_error());
                let result = self.run_statement(statement, tables);
                if let Err(error) = &result {
                    self.caught = Some(Caught { error: error.clone(), line: self.line });
                }
                flow.note(result)?;
            }
        }
        flow.finish()
    }

    fn run_statement(&mut self, statement: &Statement, tables: &mut Vec<Table>) -> Answer {
        match statement {
            Statement::Select(query) => query.run(&self.viewer()).map(|table| tables.push(table)),
            Statement::Use(name) => self.use_database(name, errors::NO_SUCH_DATABASE),
            Statement::Control(control) => self.control(control, tables),
            Statement::If(condition, then) => {
                let holds = !condition.run(&self.viewer())?.rows.is_empty();
                if holds { self.change(then) } else { Ok(()) }
            }
            _ if only_reads(statement) => Ok(()),
            _ => self.change(statement),
        }
    }

    fn viewer(&self) -> Viewer<'_> {
        Viewer {
            cluster: self.cluster,
            state: self.state,
            instance: &self.instance,
            database: &self.database,
            address: &self.address,
            has_rights: !self.settings.has(&self.instance.name, Fault::NoRights),
            request: self.request,
            settings: self.settings,
            variables: &self.variables,
            caught: self.caught.as_ref(),
        }
    }

    fn change(&mut self, statement: &Statement) -> Answer {
        if let Statement::Wait(time) = statement {
            self.state.wait(self.cluster, *time);
            return Ok(());
        }
        if !self.viewer().has_rights {
            return refuse(
                errors::NOT_FOUND_OR_DENIED,
                format!("the login has no permission for this on {}", self.instance.name),
            );
        }
        let name = &self.instance.name;
        if let Some(right) =
            Privilege::needed_for(statement).iter().find(|right| !self.settings.grants(name, **right))
        {
            return refuse(errors::NOT_FOUND_OR_DENIED, format!("this needs {} on {name}", right.name()));
        }
        // A statement is carried out as a whole or not at all.
        let before = (self.cluster.clone(), self.state.clone());
        let result = self.dispatch(statement);
        match result {
            Ok(()) => self.state.reconcile(self.cluster),
            Err(_) => (*self.cluster, *self.state) = before,
        }
        result
    }

    fn dispatch(&mut self, statement: &Statement) -> Answer {
        use Statement::*;
        match statement {
            CreateGroup(_) | AlterGroup { .. } | DropGroup(_) if !same_name(&self.database, MASTER) => {
                refuse(
                    errors::NOT_IN_MASTER,
                    "a statement about an availability group runs only in master: begin with USE master",
                )
            }
            CreateGroup(definition) => self.create_group(definition),
            AlterGroup { group, action } => self.alter_group(group, action),
            DropGroup(group) => self.drop_group(group),
            SetHadr { database, action } => self.set_hadr(database, action),
            SetRecovery { database, is_full } => self.set_recovery(database, *is_full),
            CreateDatabase(database) => self.create_database(database),
            DropDatabase { database, if_exists } => self.drop_database(database, *if_exists),
            Backup { database, is_log } => self.back_up(database, *is_log),
            Restore { database, is_log, recovers } => self.restore(database, *is_log, *recovers),
            CreateEndpoint { name, port, is_started } => self.create_endpoint(name, *port, *is_started),
            AlterEndpoint { name, is_started } => self.alter_endpoint(name, *is_started),
            CreateLogin(login) => self.create_login(login),
            AlterLogin { login, is_enabled } => self.alter_login(login, *is_enabled),
            Permit { permissions, endpoint, login, is_granted } => {
                self.permit(permissions, endpoint.as_deref(), login, *is_granted)
            }
            _ => Err(ServerError::not_simulated("this statement")),
        }
    }
}
