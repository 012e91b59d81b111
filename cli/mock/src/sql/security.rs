//! Endpoints, logins and permissions. Only the permissions of the cluster's account and of the replicas have an effect.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::replica_health::LoginFault;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::service::NetworkIdentity;
use callboard_validator::change::{Key, Repair};
use callboard_validator::tsql::{ServerError, errors};
use callboard_validator::words::accounts::LOCAL_SYSTEM_LOGIN;
use callboard_validator::words::accounts::{Account, built_in_sid};
use callboard_validator::words::names::{folded, same_name};

use super::state::{Endpoint, Login, Member};
use super::views::Viewer;
use super::{Answer, Session, numbered, refuse};
use crate::installations::texts;
use crate::language::WindowsLanguage;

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
        let stated = (self.system_login_fault() != Some(LoginFault::Missing)).then_some(stated);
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
        self.repair_instance(|server| Repair::StartEndpoint { server }, is_started)?;
        self.state.instance_mut(&self.instance).endpoint = Some(Endpoint { is_started, ..endpoint });
        Ok(())
    }

    /// Makes a repair of this instance in the estate, or takes it back. An instance without a replica has no keys there.
    fn repair_instance(&mut self, repair: impl FnOnce(String) -> Repair, is_repaired: bool) -> Answer {
        let Some(server) = self.viewer().locals().next().map(|local| local.server().to_owned()) else {
            return Ok(());
        };
        self.cluster.set_repaired(&repair(server), is_repaired).map_err(numbered(errors::NO_QUORUM))
    }

    pub(super) fn alter_login(&mut self, name: &str, is_enabled: bool) -> Answer {
        match self.login(name) {
            Some(login) if login.name == self.viewer().system_login() => {
                self.store_system_login(login, is_enabled)
            }
            _ if self
                .viewer()
                .objects(ServerObjectKind::Login)
                .iter()
                .any(|one| same_name(one.name, name)) =>
            {
                self.repair_instance(
                    |server| Repair::EnableLogin { server, login: name.to_owned() },
                    is_enabled,
                )
            }
            Some(_) => {
                Err(ServerError::not_simulated("ALTER LOGIN for a login that the estate does not list"))
            }
            None => refuse(errors::NOT_FOUND_OR_DENIED, format!("the login {name} does not exist")),
        }
    }

    /// A disabled login keeps its permissions, but they are of no use to the cluster.
    fn store_system_login(&mut self, login: Login, is_enabled: bool) -> Answer {
        let lacking = SystemPermission::NAMED
            .iter()
            .filter(|(name, _)| !is_enabled || !login.permissions.contains(*name));
        let missing = lacking.map(|(_, permission)| *permission).collect();
        let fault = (!is_enabled).then_some(LoginFault::Disabled);
        self.state.instance_mut(&self.instance).logins.insert(folded(&login.name), login);
        self.repair_instance(|server| Repair::GrantSystem { server, missing, login: fault }, false)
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
            let is_enabled = self.viewer().system_login_fault() != Some(LoginFault::Disabled);
            return self.store_system_login(login, is_enabled);
        }
        if endpoint.is_some() {
            let others = self.state.members(self.cluster).filter(|one| !one.is_on(&self.instance));
            let partners = others
                .filter(|one| same_name(&network_login(*one), name))
                .map(|one| one.server().to_owned())
                .collect();
            self.repair_instance(
                |server| Repair::GrantConnect { server, login: name.to_owned(), partners },
                grants,
            )?;
        }
        self.state.instance_mut(&self.instance).logins.insert(folded(&login.name), login);
        Ok(())
    }
}
