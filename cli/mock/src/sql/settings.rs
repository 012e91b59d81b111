//! The environment variables with which a test makes SQL Server slow or faulty. Each request carries them, so
//! that a state file replays as it was recorded.

use callboard_sim::live::{CatchUp, Surroundings};
use callboard_sim::model::time::Millis;
use callboard_validator::change::{LiveCluster, Refusal};
use callboard_validator::words::names::same_name;

use super::instance::stand_alone_instances;
use super::privileges::Privilege;
use super::rights::Right;
use crate::requests::CmdletRequest;

/// The time that a replica needs if nothing states one. It is long enough to trip a script that does not wait.
const DEFAULT_CATCH_UP_TIME: Millis = Millis::seconds(30);

/// The time that a replica needs to connect after `JOIN`, and a database to recover after a failover.
const DEFAULT_DELAY: Millis = Millis::seconds(10);

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Fault {
    StaysStopped,
    Unreachable,
    NoLogin,
    NoRights,
    Lacks(Right),
    /// The login is no member of sysadmin, and has every other right but this one.
    Denied(Privilege),
    /// The views of the states of databases take long.
    Slow,
    /// Automatic seeding to the instance fails.
    SeedingFails,
}

const FAULTS: [(&str, Fault); 17] = [
    ("stays-stopped", Fault::StaysStopped),
    ("unreachable", Fault::Unreachable),
    ("no-login", Fault::NoLogin),
    ("no-rights", Fault::NoRights),
    ("no-view-any-definition", Fault::Lacks(Right::ViewAnyDefinition)),
    ("no-view-server-state", Fault::Lacks(Right::ViewServerState)),
    ("no-view-any-database", Fault::Lacks(Right::ViewAnyDatabase)),
    ("no-alter-any-linked-server", Fault::Lacks(Right::AlterAnyLinkedServer)),
    ("no-msdb", Fault::Lacks(Right::ReadMsdb)),
    ("no-database-access", Fault::Lacks(Right::OpenDatabases)),
    ("no-sysadmin", Fault::Denied(Privilege::Sysadmin)),
    ("no-alter-any-availability-group", Fault::Denied(Privilege::AlterGroups)),
    ("no-alter-any-database", Fault::Denied(Privilege::AlterDatabases)),
    ("no-create-any-database", Fault::Denied(Privilege::CreateDatabases)),
    ("no-db-owner", Fault::Denied(Privilege::OwnDatabase)),
    ("slow", Fault::Slow),
    ("seeding-fails", Fault::SeedingFails),
];

pub(crate) struct Settings {
    /// `None` in the requests of a module that knows nothing of SQL Server.
    catch_up: Option<CatchUp>,
    /// Zero in the requests of an earlier module, so that its state files replay as they were recorded.
    pub(super) delay: Millis,
    /// Each fault with the name of its instance, or `*`.
    faults: Vec<(String, Fault)>,
}

fn parse_catch_up(text: &str) -> Result<CatchUp, Refusal> {
    match text.trim().parse::<u32>() {
        Ok(seconds) => Ok(CatchUp::Always(Millis::seconds(seconds.into()))),
        Err(_) if text.trim().is_empty() => Ok(CatchUp::Default(DEFAULT_CATCH_UP_TIME)),
        Err(_) => Err(Refusal(format!("CALLBOARD_CATCH_UP is `{text}`, but takes a number of seconds"))),
    }
}

fn parse_delay(text: &str) -> Result<Millis, Refusal> {
    match text.trim().parse::<u32>() {
        Ok(seconds) => Ok(Millis::seconds(seconds.into())),
        Err(_) if text.trim().is_empty() => Ok(DEFAULT_DELAY),
        Err(_) => Err(Refusal(format!("CALLBOARD_SQL_DELAY is `{text}`, but takes a number of seconds"))),
    }
}

fn parse_fault(text: &str) -> Result<(String, Fault), Refusal> {
    let (server, word) = text.rsplit_once('=').unwrap_or_default();
    let fault = FAULTS.iter().find(|(known, _)| same_name(known, word.trim()));
    fault.map(|(_, fault)| (server.trim().to_owned(), *fault)).ok_or_else(|| {
        let known = FAULTS.map(|(name, _)| name).join(", ");
        Refusal(format!("CALLBOARD_SQL_FAULTS has `{text}`, but takes INSTANCE=FAULT with one of {known}"))
    })
}

impl Settings {
    /// The fields of a request that hold the settings.
    pub(crate) const FIELDS: [&str; 3] = ["catch_up", "faults", "delay"];

    pub(crate) fn read(request: CmdletRequest<'_>) -> Result<Settings, Refusal> {
        let [catch_up, faults, delay] = Self::FIELDS.map(|key| request.0[key].as_str());
        let faults = faults.unwrap_or_default().split(',').filter(|part| !part.trim().is_empty());
        Ok(Settings {
            catch_up: catch_up.map(parse_catch_up).transpose()?,
            delay: delay.map_or(Ok(Millis::ZERO), parse_delay)?,
            faults: faults.map(parse_fault).collect::<Result<_, _>>()?,
        })
    }

    pub(super) fn has(&self, server: &str, fault: Fault) -> bool {
        self.faults.iter().any(|(name, known)| *known == fault && (name == "*" || same_name(name, server)))
    }

    /// Returns true if the login has a right on an instance.
    pub(super) fn grants(&self, server: &str, right: Privilege) -> bool {
        let takes_it = |fault: Fault| match fault {
            Fault::Denied(lacking) => right == lacking || right == Privilege::Sysadmin,
            other => other == Fault::NoRights,
        };
        !FAULTS.iter().any(|(_, fault)| takes_it(*fault) && self.has(server, *fault))
    }

    /// Passes the settings to the simulation. An instance that stays stopped does start if `starts_by_hand`.
    pub(crate) fn apply(&self, cluster: &mut LiveCluster, starts_by_hand: bool) {
        let estate = cluster.estate();
        let failing_services = stand_alone_instances(estate)
            .take_while(|_| !self.faults.is_empty())
            .filter(|(name, _)| !starts_by_hand && self.has(name, Fault::StaysStopped))
            .map(|(_, id)| &estate.services[id])
            .map(|service| (estate.cluster.nodes[service.node].name.clone(), service.name.clone()))
            .collect();
        let surroundings = Surroundings { catch_up: self.catch_up, failing_services };
        cluster.simulate(|simulation| simulation.set_surroundings(surroundings));
    }
}
