//! Phrases about SSIS packages, and about those who manage them.

use callboard_diagnosis::proof::SsisPlan;
use callboard_sim::clients::has_several_versions;
use callboard_sim::decisions::served::{UnservedCause, UnservedStore, uses_other_name};
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ClientId;
use callboard_sim::model::verb::StoreName;
use callboard_sim::record_text::source_text;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::fixes;
use callboard_text::phrases::quote_argument;
use callboard_validator::change::ssis::Layout;

use super::wording::format_node;
use crate::answer::{FixId, Statement, Subject};

/// Says that a workstation is assumed, if it is.
pub(crate) fn describe_assumed_workstation(estate: &Estate) -> Option<String> {
    let client = estate.clients.iter().find(|client| client.is_assumed)?;
    let server = client.connects_to.as_ref().map(|server| format!(", and connects to {}", server.name));
    Some(format!(
        "an administrator manages SSIS from a workstation ({}){}",
        client.name,
        server.unwrap_or_default()
    ))
}

/// Says who is assumed to connect, or by which name.
pub(crate) fn describe_assumed_users(estate: &Estate) -> Option<String> {
    describe_assumed_workstation(estate).or_else(|| {
        let server = estate.clients.iter().find(|client| client.has_assumed_server)?.connects_to.as_ref()?;
        Some(format!("users connect to SSIS as {}; set `connects-to` if they use another name", server.name))
    })
}

/// Returns the element of the configuration file that says where a kind of store is.
pub(crate) fn setting_of(kind: StoreName) -> &'static str {
    match kind {
        StoreName::Msdb => "ServerName",
        StoreName::FileSystem => "StorePath",
    }
}

/// Names a top-level folder by its `ServerName` or `StorePath`, or only by its kind if no `location` is given.
pub(crate) fn describe_folder(kind: StoreName, location: Option<&str>) -> String {
    match (kind, location) {
        (_, Some("")) => format!("the folder with an empty {}", setting_of(kind)),
        (StoreName::Msdb, Some(server)) => format!("msdb of \"{server}\""),
        (StoreName::Msdb, None) => "msdb".to_owned(),
        (StoreName::FileSystem, Some(path)) => format!("folder {path}"),
        (StoreName::FileSystem, None) => "the file system".to_owned(),
    }
}

pub(crate) fn describe_unserved(estate: &Estate, unserved: UnservedStore) -> String {
    let store = StoreTarget::of_store(estate, unserved.store).name(estate);
    format!("SSIS on {} does not serve the packages in {store}", format_node(estate, unserved.node))
}

pub(crate) fn describe_why_unserved(estate: &Estate, unserved: UnservedStore) -> String {
    let node = format_node(estate, unserved.node);
    match unserved.cause {
        UnservedCause::NoService if has_several_versions(estate) => {
            format!("the version of SSIS that has this store does not run on {node}")
        }
        UnservedCause::NoService => format!("no SSIS service runs on {node}"),
        UnservedCause::NotConfigured(loaded) => {
            let setting = setting_of(StoreTarget::of_store(estate, unserved.store).requested_store().0);
            format!("SSIS on {node} has another {setting}, from {}", source_text(estate, loaded))
        }
        UnservedCause::LocalFolder => {
            format!("StorePath is on a local disk, so {node} has a folder of its own")
        }
        UnservedCause::OtherReplica => {
            "each replica has its own msdb, and ServerName then leads to another replica".to_owned()
        }
        UnservedCause::LocalInstance => {
            format!("ServerName means the node that runs SSIS, and that instance is not on {node}")
        }
        UnservedCause::MissingFolder => "the folder in StorePath does not exist".to_owned(),
        UnservedCause::DiskElsewhere => {
            format!("the disk in StorePath is not online on {node} when SSIS runs there")
        }
    }
}

/// Returns the options of `plan` for a proved plan of SSIS.
pub(crate) fn ssis_plan_options(plan: &SsisPlan) -> String {
    let layout = match plan.layout() {
        Layout::SameRole => "same-role",
        Layout::OwnRole => "own-role",
        Layout::NotClustered => "not-clustered",
    };
    let group = plan.managers().map(|group| format!(" --ssis-group {}", quote_argument(group)));
    format!("--change ssis --ssis {layout}{}", String::from_iter(group))
}

/// Says how a person makes a store available on a node that does not serve it.
pub(crate) fn describe_how_to_serve(estate: &Estate, unserved: UnservedStore) -> String {
    let mut start_types = Fix::of_stopped_ssis(estate, unserved).into_iter();
    if let Some(fix) =
        start_types.find(|fix| matches!(fix, Fix::StartType(node, ..) if *node == unserved.node))
    {
        return format!(
            "{}, and start it with the same configuration as elsewhere",
            fixes::describe(estate, &fix)
        );
    }

    let advice = match unserved.cause {
        UnservedCause::OtherReplica => {
            "deploy the packages to every replica, or keep them in a store that fails over"
        }
        UnservedCause::LocalInstance => {
            "keep the packages in a store that fails over, or name their node in ServerName"
        }
        UnservedCause::MissingFolder => "create the folder, or correct StorePath",
        UnservedCause::DiskElsewhere if estate.intended.is_empty() => {
            "connect to SSIS by a network name in the role of that disk"
        }
        UnservedCause::NoService => "install and start SSIS on every node, with the same configuration",
        UnservedCause::NotConfigured(_) => "give SSIS the same configuration on every node",
        UnservedCause::LocalFolder | UnservedCause::DiskElsewhere => {
            "move the packages of each such folder to shared storage of the role, and correct its StorePath"
        }
    };
    advice.to_owned()
}

/// Advises how to make a node serve a store to a client. A proved fix of SSIS takes its place.
pub(crate) fn advise_on_unserved(estate: &Estate, client: ClientId, unserved: UnservedStore) -> Statement {
    let cause = unserved.cause;
    if cause == UnservedCause::NoService && uses_other_name(estate, client) {
        return Statement::to_do("connect to SSIS by a network name of its role");
    }

    let can_be_planned = match cause {
        UnservedCause::OtherReplica | UnservedCause::LocalInstance | UnservedCause::MissingFolder => false,
        UnservedCause::DiskElsewhere => !estate.intended.is_empty(),
        UnservedCause::NoService | UnservedCause::NotConfigured(_) | UnservedCause::LocalFolder => true,
    };
    let subject = if can_be_planned { Subject::SsisSetup } else { Subject::Question };
    Statement::to_do(describe_how_to_serve(estate, unserved))
        .about(subject)
        .advising([FixId::of_unserved(cause)])
}
