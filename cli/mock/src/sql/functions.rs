//! The functions and variables with which a query asks about the server and the session.

use callboard_sim::model::availability_group::{ReplicaInstance, ReplicaRole};
use callboard_sim::model::version::SqlVersion;
use callboard_text::tsql::quote_identifier;
use callboard_validator::tsql::{ServerError, Value, errors};
use callboard_validator::words::accounts::LOCAL_SYSTEM_SID;
use callboard_validator::words::names::{DEFAULT_INSTANCE, same_name};

use super::instance::account_on;
use super::privileges::Privilege;
use super::views::Viewer;
use super::views::objects::{ADMINISTRATOR, OWN_SESSION_ID};
use super::{Answer, refuse};
use crate::objects::windows_build;

/// Returns the major version, the minor version and the build with which a release came out.
fn version(release: SqlVersion) -> [u32; 3] {
    match release {
        SqlVersion::Sql2005 => [9, 0, 1399],
        SqlVersion::Sql2008 => [10, 0, 1600],
        SqlVersion::Sql2008R2 => [10, 50, 1600],
        SqlVersion::Sql2012 => [11, 0, 2100],
        SqlVersion::Sql2014 => [12, 0, 2000],
        SqlVersion::Sql2016 => [13, 0, 1601],
        SqlVersion::Sql2017 => [14, 0, 1000],
        SqlVersion::Sql2019 => [15, 0, 2000],
        SqlVersion::Sql2022 => [16, 0, 1000],
        SqlVersion::Sql2025 => [17, 0, 1000],
    }
}

/// SQL Server answers most questions with an `int`, not a `bit`.
fn number(holds: bool) -> Value {
    Value::Number(holds.into())
}

impl Viewer<'_> {
    pub(super) fn function(self, name: &str, arguments: &[Value]) -> Answer<Value> {
        let databases = || self.databases().into_iter().zip(1_i64..);
        let id_of = |name: &str| databases().find(|(one, _)| same_name(&one.name, name)).map(|(_, id)| id);
        let replica_of = |name: &Value| {
            let name = name.as_text()?;
            databases().find(|(one, _)| same_name(&one.name, name))?.0.replica
        };
        Ok(match (name, arguments) {
            ("@@SERVERNAME", []) => self.server_name().into(),
            ("@@SERVICENAME", []) => self.instance.instance_name().unwrap_or(DEFAULT_INSTANCE).into(),
            ("@@VERSION", []) => self.description().into(),
            ("GETDATE" | "GETUTCDATE" | "SYSDATETIME" | "CURRENT_TIMESTAMP", []) => Value::Time(self.now()),
            ("SUSER_SNAME" | "SUSER_NAME" | "ORIGINAL_LOGIN" | "SYSTEM_USER", []) => {
                account_on(self.request.str_field("on")).into()
            }
            ("HOST_NAME", []) => self.request.str_field("on").into(),
            ("ERROR_NUMBER", []) => self.caught.map(|caught| i64::from(caught.error.number)).into(),
            ("ERROR_LINE", []) => self.caught.map(|caught| caught.line).into(),
            ("ERROR_MESSAGE", []) => self.caught.map(|caught| caught.error.message.as_str()).into(),
            ("@@SPID", []) => OWN_SESSION_ID.into(),
            ("IS_SRVROLEMEMBER", [_, login]) => number(login.as_text() == Some(ADMINISTRATOR)),
            ("HAS_DBACCESS", [name]) => {
                name.as_text().and_then(|name| self.can_open(name)).map(number).into()
            }
            ("QUOTENAME", [name]) => name.as_text().map(quote_identifier).into(),
            ("SUSER_SNAME", [sid]) => {
                if sid.as_text() == Some(LOCAL_SYSTEM_SID) {
                    self.system_login().into()
                } else {
                    Value::Null
                }
            }
            ("IS_SRVROLEMEMBER", [_]) => {
                number(self.settings.grants(&self.instance.name, Privilege::Sysadmin))
            }
            ("HAS_PERMS_BY_NAME", [securable, class, permission]) => {
                // A right in a database counts only while the database can be opened.
                let database = securable.as_text().filter(|_| same_name(&class.to_string(), "DATABASE"));
                let is_usable = database.is_none_or(|name| {
                    let is_named =
                        |one: &&String| same_name(one, name) || same_name(&quote_identifier(one), name);
                    let names = Vec::from_iter(databases().map(|(one, _)| one.name));
                    names.iter().find(is_named).and_then(|one| self.can_open(one)) == Some(true)
                });
                let right = Privilege::of_permission(&class.to_string(), &permission.to_string());
                number(
                    is_usable
                        && self.has_permission(&permission.to_string())
                        && right.is_none_or(|right| self.settings.grants(&self.instance.name, right)),
                )
            }
            ("DB_NAME", []) => self.database.into(),
            ("DB_ID", []) => id_of(self.database).into(),
            ("DB_NAME", [id]) => databases().find(|it| Value::from(it.1) == *id).map(|it| it.0.name).into(),
            ("DB_ID", [name]) => name.as_text().and_then(id_of).into(),
            ("SYS.FN_HADR_IS_PRIMARY_REPLICA", [name]) => replica_of(name)
                .map(|local| local.view.replica_role(local.id) == Some(ReplicaRole::Primary))
                .into(),
            ("SYS.FN_HADR_BACKUP_IS_PREFERRED_REPLICA", [name]) => {
                replica_of(name).is_none_or(|local| local.is_preferred_for_backups(self)).into()
            }
            ("SERVERPROPERTY", [Value::Null]) => Value::Null,
            ("SERVERPROPERTY", [property]) => self.property(&property.to_string())?,
            _ if name.starts_with('@') && !name.starts_with("@@") => self.parameter(name)?,
            _ => return Err(ServerError::not_simulated(&format!("{name:.60}"))),
        })
    }

    fn parameter(self, name: &str) -> Answer<Value> {
        if let Some(value) = self.variables.get(name) {
            return Ok(value.clone());
        }
        let mut all = self.request.0["parameters"].as_object().into_iter().flatten();
        match all.find(|(key, _)| same_name(key.trim_start_matches('@'), &name[1..])) {
            Some((_, value)) => Ok((value.as_str().map(Value::from))
                .or(value.as_i64().map(Value::from))
                .unwrap_or_else(|| value.as_bool().into())),
            None => refuse(errors::UNDECLARED_VARIABLE, format!("the variable {name:.60} is not declared")),
        }
    }

    /// Returns the name under which its replicas list this instance.
    pub(super) fn server_name(self) -> String {
        self.locals().next().map_or(&*self.instance.name, |local| local.server()).to_owned()
    }

    /// Returns the name and the number of its edition.
    fn edition(self) -> (&'static str, i64) {
        if self.state.is_standard_edition(self.instance) {
            ("Standard Edition (64-bit)", 2)
        } else {
            ("Enterprise Edition (64-bit)", 3)
        }
    }

    fn product_version(self) -> String {
        let [major, minor, build] = version(self.instance.release(self.cluster));
        let stated =
            self.locals().find_map(|local| local.view.estate.replicas[local.id].product_version.clone());
        // An upgrade leaves the stated build behind.
        stated
            .filter(|stated| stated.starts_with(&format!("{major}.")))
            .unwrap_or_else(|| format!("{major}.{minor}.{build}.0"))
    }

    fn description(self) -> String {
        let cluster = &self.cluster.estate().cluster;
        let windows =
            self.instance.node(self.cluster).map_or(cluster.windows, |node| cluster.nodes[node].windows);
        let ([major, minor, build, _], release) =
            (windows_build(windows), self.instance.release(self.cluster));
        format!(
            "Microsoft SQL Server {release} (RTM) - {} (X64)\n\tSimulated by callboard\n\t{} on Windows \
             Server {} Standard {major}.{minor} <X64> (Build {build}: )",
            self.product_version(),
            self.edition().0,
            windows.name()
        )
    }

    fn property(self, name: &str) -> Answer<Value> {
        let (estate, release) = (self.cluster.estate(), self.instance.release(self.cluster));
        let node = self.instance.node(self.cluster).map(|node| &*estate.cluster.nodes[node].name);
        Ok(match name.to_lowercase().as_str() {
            "servername" => self.server_name().into(),
            "machinename" => self.instance.host().into(),
            "instancename" => self.instance.instance_name().into(),
            "computernamephysicalnetbios" => node.unwrap_or(self.instance.host()).into(),
            "productversion" => self.product_version().into(),
            "productmajorversion" => version(release)[0].to_string().into(),
            "productbuild" => self.product_version().split('.').nth(2).into(),
            "collation" => self.collation().unwrap_or("SQL_Latin1_General_CP1_CI_AS").into(),
            "productlevel" => "RTM".into(),
            "productupdatelevel" => Value::Null,
            "edition" => self.edition().0.into(),
            "engineedition" => Value::Number(self.edition().1),
            "isclustered" => {
                number(matches!(self.instance.stated(estate), Some(ReplicaInstance::Clustered(_))))
            }
            "ishadrenabled" => (release >= SqlVersion::Sql2012).then_some(1_i64).into(),
            "hadrmanagerstatus" => number(self.has_quorum()),
            _ => return Err(ServerError::not_simulated(&format!("SERVERPROPERTY('{name:.60}')"))),
        })
    }
}
