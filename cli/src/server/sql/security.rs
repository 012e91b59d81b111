//! Endpoints, logins and permissions. Only the permissions of the cluster's account have an effect.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::service::NetworkIdentity;
use callboard_validator::change::Key;
use callboard_validator::tsql::{LOCAL_SYSTEM_LOGIN, ServerError, errors};
use callboard_validator::words::accounts::{Account, built_in_sid};
use callboard_validator::words::names::{folded, same_name};
use serde_json::json;

use super::state::{Endpoint, Login, Member, change_replica, set_key};
use super::views::Viewer;
use super::{Answer, Session, numbered, refuse};
use crate::server::installations::texts;
use crate::server::language::WindowsLanguage;

const DEFAULT_ENDPOINT_PORT: u16 = 5022;

impl Viewer<'_> {
    /// Returns the endpoint for database mirroring. An estate lists none, so each instance is taken to have one.
    pub(super) fn endpoint(self) -> Endpoint {
        let url = self.locals().find_map(|local| local.stated(Key::EndpointUrl).as_str());
        let port = url.and_then(|url| url.rsplit(':').next()?.parse().ok()).unwrap_or(DEFAULT_ENDPOINT_PORT);
        self.made_endpoint().unwrap_or_else(|| Endpoint {
            name: "Hadr_endpoint".to_owned(),
            port,
            is_started: !self
                .locals()
                .any(|local| local.view.estate.replicas[local.id].health.is_endpoint_stopped),
        })
    }

    fn made_endpoint(self) -> Option<Endpoint> {
        self.state.instance(self.instance)?.endpoint.clone()
    }

    /// Returns the name of the cluster's login, which is in the language of Windows.
    pub(super) fn system_login(self) -> &'static str {
        WindowsLanguage::detect(self.cluster).localized_account(LOCAL_SYSTEM_LOGIN)
    }

    /// Returns the logins, beginning with that of the cluster.
    pub(super) fn logins(self) -> Vec<Login> {
        let made = self.state.instance(self.instance).into_iter().flat_map(|state| state.logins.values());
        let (system, others): (Vec<Login>, Vec<Login>) =
            made.cloned().partition(|login| login.name == self.system_login());
        let missing =
            self.locals().find_map(|local| local.view.estate.replicas[local.id].missing_permissions.as_ref());
        let granted =
            SystemPermission::NAMED.iter().filter(|(_, one)| missing.is_none_or(|all| !all.contains(one)));
        let stated = Login {
            name: self.system_login().to_owned(),
            permissions: granted.map(|(name, _)| (*name).to_owned()).collect(),
        };
        let stated = Some(stated).filter(|_| self.system_login_fault() != Some(LoginFault::Missing));
        system.into_iter().next().or(stated).into_iter().chain(others).collect()
    }

    pub(super) fn system_login_fault(self) -> Option<LoginFault> {
        self.locals().find_map(|local| local.view.estate.replicas[local.id].system_login_fault())
    }

    /// Returns the logins, and after them those with which the other replicas connect to the endpoint.
    pub(super) fn listed_logins(self) -> Vec<Login> {
        let mut all = self.logins();
        for local in self.locals() {
            for partner in self.state.members_of(self.cluster, local.group()) {
                let name = network_login(partner);
                let is_refused =
                    texts(local.stated(Key::LacksConnect)).any(|one| same_name(one, partner.server()));
                if !is_refused
                    && name != network_login(local)
                    && all.iter().all(|known| !same_name(&known.name, &name))
                {
                    all.push(Login { name, permissions: ["CONNECT".to_owned()].into() });
                }
            }
        }
        all
    }
}

/// Returns the login under which the instance of a replica arrives at another computer.
fn network_login(member: Member<'_>) -> String {
    let account = member.view.estate.replicas[member.id].account.as_deref();
    match account.filter(|account| NetworkIdentity::of(account) != NetworkIdentity::Machine) {
        Some(account) if account.contains('\\') => account.to_owned(),
        Some(account) => format!(r"DOMAIN\{}", Account::of(account).name),
        None => format!(r"DOMAIN\{}$", member.server().split('\\').next().unwrap_or_default()),
    }
}

impl Session<'_> {
    pub(super) fn create_endpoint(&mut self, name: &str, port: Option<u16>, is_started: bool) -> Answer {
        if self.viewer().made_endpoint().is_some() || self.viewer().locals().next().is_some() {
            let other = self.viewer().endpoint();
            return refuse(
                errors::ENDPOINT_EXISTS,
                format!("{} already has the endpoint {}", self.instance.name, other.name),
            );
        }
        let port = port
            .ok_or_else(|| ServerError::new(errors::INCORRECT_SYNTAX, "an endpoint needs a LISTENER_PORT"))?;
        self.state.instance_mut(&self.instance).endpoint =
            Some(Endpoint { name: name.to_owned(), port, is_started });
        Ok(())
    }

    fn endpoint(&self, name: &str) -> Answer<Endpoint> {
        let missing = || {
            ServerError::new(
                errors::NOT_FOUND_OR_DENIED,
                format!("{} has no endpoint {name}", self.instance.name),
            )
        };
        Some(self.viewer().endpoint()).filter(|endpoint| same_name(&endpoint.name, name)).ok_or_else(missing)
    }

    pub(super) fn alter_endpoint(&mut self, name: &str, is_started: bool) -> Answer {
        let endpoint = self.endpoint(name)?;
        if !is_started && self.viewer().locals().next().is_some() {
            return Err(ServerError::not_simulated("stopping an endpoint that a replica uses"));
        }
        self.state.instance_mut(&self.instance).endpoint = Some(Endpoint { is_started, ..endpoint });
        Ok(())
    }

    fn login(&self, name: &str) -> Option<Login> {
        self.viewer().logins().into_iter().find(|login| same_name(&login.name, name))
    }

    /// Refuses the name that SYSTEM has in another language of Windows.
    fn require_known_to_windows(&self, name: &str) -> Answer {
        if built_in_sid(name) == built_in_sid(LOCAL_SYSTEM_LOGIN)
            && !same_name(name, self.viewer().system_login())
        {
            return refuse(errors::UNKNOWN_WINDOWS_ACCOUNT, format!("Windows knows no account {name}"));
        }
        Ok(())
    }

    pub(super) fn create_login(&mut self, name: &str) -> Answer {
        self.require_known_to_windows(name)?;
        if self.login(name).is_some() {
            return refuse(errors::LOGIN_EXISTS, format!("the login {name} already exists"));
        }
        let login = Login {
            name: name.to_owned(),
            permissions: [SystemPermission::ConnectSql.name().to_owned()].into(),
        };
        self.state.instance_mut(&self.instance).logins.insert(folded(name), login);
        Ok(())
    }

    /// Grants or revokes permissions. An estate lists no logins, so any that is named is taken to exist.
    pub(super) fn permit(
        &mut self,
        permissions: &[String],
        endpoint: Option<&str>,
        name: &str,
        grants: bool,
    ) -> Answer {
        endpoint.map(|name| self.endpoint(name)).transpose()?;
        self.require_known_to_windows(name)?;
        if same_name(name, self.viewer().system_login()) && self.login(name).is_none() {
            return refuse(errors::NOT_FOUND_OR_DENIED, format!("the login {name} does not exist"));
        }
        let mut login =
            self.login(name).unwrap_or_else(|| Login { name: name.to_owned(), permissions: [].into() });
        login.permissions.retain(|known| !permissions.contains(known));
        login.permissions.extend(permissions.iter().filter(|_| grants).cloned());
        if login.name == self.viewer().system_login() {
            let needed = SystemPermission::NAMED.iter().map(|(name, _)| *name);
            let granted: Vec<&str> = needed.filter(|name| login.permissions.contains(*name)).collect();
            let replicas: Vec<_> =
                self.viewer().locals().map(|it| (it.group().to_owned(), it.server().to_owned())).collect();
            for (group, server) in replicas {
                let operation = set_key(Key::GrantedToSystem, json!(granted));
                change_replica(self.cluster, &group, &server, operation)
                    .map_err(numbered(errors::NO_QUORUM))?;
            }
        }
        self.state.instance_mut(&self.instance).logins.insert(folded(&login.name), login);
        Ok(())
    }
}
