//! The words for each kind of repair, for answers and plans alike.

use callboard_validator::change::Repair;

use super::phrases::{display_host, join_list, quoted_name, quoted_path};

pub struct RepairWords {
    /// The repair, as an imperative clause.
    pub step: String,
    /// The rollback, in a few words.
    pub rollback: &'static str,
    /// What it turns back on, which somebody may have turned off on purpose.
    pub turns_on: Option<String>,
    /// The usual cause if it fails.
    pub risk: &'static str,
}

impl RepairWords {
    pub fn of(repair: &Repair) -> RepairWords {
        const NO_DRIVE: &str = "the node lacks the drive, or PowerShell remoting to it is blocked.";
        const WRONG_INSTANCE: &str =
            "the statement was not run on that instance, or your login lacks the right.";
        let place = display_host(repair.place());
        let addition = |step: String, rollback, risk| RepairWords { step, rollback, turns_on: None, risk };
        let switch = |verb: &str, thing: String, rollback, risk| RepairWords {
            step: format!("{verb} {thing}"),
            rollback,
            turns_on: Some(thing),
            risk,
        };
        match repair {
            Repair::CreateFolder { path, .. } | Repair::GrantFolder { path, .. } => addition(
                format!("create the folder {} on {place} for SQL Server", quoted_path(path)),
                "delete it if it is empty",
                NO_DRIVE,
            ),
            Repair::StartService { service, .. } => switch(
                "start",
                format!("the service {} on {place}", display_host(service)),
                "stop it",
                "it stops again by itself. SQLAGENT.OUT says why.",
            ),
            Repair::EnableLogin { login, .. } => switch(
                "enable",
                format!("login {} on {place}", quoted_name(login)),
                "disable it",
                WRONG_INSTANCE,
            ),
            Repair::GrantSystem { login, .. } => RepairWords {
                turns_on: login.map(|_| format!("the login of SYSTEM on {place}")),
                ..addition(
                    format!(r"grant NT AUTHORITY\SYSTEM its permissions on {place}"),
                    "revoke them",
                    WRONG_INSTANCE,
                )
            },
            Repair::GrantConnect { login, .. } => addition(
                format!("grant {} CONNECT on the endpoint of {place}", quoted_name(login)),
                "revoke it",
                WRONG_INSTANCE,
            ),
            Repair::StartEndpoint { .. } => switch(
                "start",
                format!("the endpoint of {place}"),
                "stop it; DISABLED is not restored",
                "another program uses its port.",
            ),
            Repair::ResumeDatabases { databases, .. } => {
                let names = join_list(databases.iter().map(|name| display_host(name)), "and");
                switch("resume", format!("data movement of {names} on {place}"), "suspend it", WRONG_INSTANCE)
            }
            Repair::ResumeNode { .. } => switch(
                "resume",
                format!("node {place}"),
                "pause it",
                "your account may read this cluster but not change it.",
            ),
        }
    }
}
