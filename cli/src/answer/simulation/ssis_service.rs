//! Says what has become of SSIS in a run.

use std::collections::BTreeSet;

use callboard_diagnosis::ssis_after_run::{PackageRequest, SsisAfterRun, Substitute};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{CheckpointId, ResourceId, StoreId};
use callboard_sim::model::resource::Resource;
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::verb::{RequestAction, StoreName};
use callboard_sim::record_text::source_text;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_sim::ssis::EffectiveConfig;
use callboard_sim::world::World;
use callboard_text::phrases::{join_list, quoted_name};

use crate::answer::phrases::packages::describe_folder;

const MAX_FOLDERS: usize = 8;

/// Returns `None` for a wrong or unknown configuration, which the answer gives as the reason for its verdict.
pub(crate) fn describe_ssis(estate: &Estate, service: &SsisAfterRun) -> Option<Vec<String>> {
    if service.config.is_some_and(|config| config != EffectiveConfig::AsIntended) {
        return None;
    }
    let node = &estate.cluster.nodes[service.node].name;
    let intended = if service.config.is_some() { ", as intended" } else { "" };
    let mut clauses =
        vec![format!("SSIS runs on {node} with {}{intended}", source_text(estate, service.loaded))];
    let requests = &service.requests;
    let mut failed =
        Vec::from_iter(requests.iter().filter(|request| request.after != RequestVerdict::Allowed));
    if failed.is_empty() && !requests.is_empty() {
        let is_assumed = requests.iter().any(|request| request.assumes_dcom_access);
        clauses.push(format!(
            "clients reach their packages{}",
            if is_assumed { " if DCOM admits them" } else { "" }
        ));
    }

    // Each folder is named once, for a client whose result has changed if there is one.
    failed.sort_by_key(|request| (request.store != StoreName::Msdb, request.before == Some(request.after)));
    let mut seen = BTreeSet::new();
    failed.retain(|request| seen.insert((request.store == StoreName::Msdb, &request.location)));
    clauses.extend(failed.iter().take(MAX_FOLDERS).map(|request| describe_failure(estate, request)));
    if failed.len() > MAX_FOLDERS {
        clauses.push(format!("`callboard hop` lists {} more", failed.len() - MAX_FOLDERS));
    }
    // Good news fits on one line.
    Some(if failed.is_empty() { vec![clauses.join("; ")] } else { clauses })
}

/// Names the assumption behind each start of an offline SSIS whose checkpoint the estate does not state.
pub(crate) fn describe_unread_checkpoints(estate: &Estate, before: &World, after: &World) -> Vec<String> {
    let is_unread =
        |id: &CheckpointId| estate.checkpoints[*id].copy.is_none() && before.checkpoints[*id].is_some();
    let is_started = |id: &ResourceId| {
        !estate.resources[*id].starts_online && after.resources[*id].state == ResourceState::Online
    };
    let started =
        estate.intended.iter().map(|ssis| ssis.resource).filter(is_started).map(|id| &estate.resources[id]);

    let describe = |ssis: &Resource| {
        let owner = &estate.cluster.nodes[estate.groups[ssis.group].owner_node].name;
        format!(
            "the checkpoint of {} holds the registry entry that {owner} has now; if the entry was edited while SSIS \
             was offline, the start reverts it",
            quoted_name(&ssis.name)
        )
    };
    started.filter(|ssis| ssis.checkpoints.iter().any(is_unread)).map(describe).collect()
}

fn describe_failure(estate: &Estate, request: &PackageRequest) -> String {
    let store = describe_folder(request.store, request.location.as_deref());
    let result = match (request.after, request.substitute) {
        (RequestVerdict::WrongStore, Some(Substitute::SetupFolder)) => {
            return "each node has its own local package folder, so packages saved there do not fail over"
                .to_owned();
        }
        (RequestVerdict::WrongStore, Some(Substitute::MsdbOfOtherReplica)) => {
            return format!("{store} shows the packages of another replica");
        }
        (verdict, _) => verdict.human_readable(),
    };

    let client = &estate.clients[request.client].name;
    let unchanged = if request.before == Some(request.after) { ", as before" } else { "" };
    let doubt = if request.is_unverified { " (callboard cannot tell whether it exists)" } else { "" };
    let operation = match request.action {
        RequestAction::List => "",
        RequestAction::Load => "opening ",
        RequestAction::Save => "saving ",
    };
    format!("{operation}packages in {store}{doubt} from {client}: {result}{unchanged}")
}

/// Says that SSIS looks well although the instance with its msdb is down.
pub(crate) fn describe_lost_msdb(estate: &Estate, ssis: ResourceId, instance: ResourceId) -> String {
    let [ssis, instance] = [ssis, instance].map(|one| quoted_name(&estate.resources[one].name));
    format!("{ssis} stays online, but cannot reach its packages in msdb while {instance} is offline")
}

/// Says that the packages in some msdb databases do not follow their availability group.
pub(crate) fn describe_msdbs_left_behind(estate: &Estate, stores: &BTreeSet<StoreId>) -> Option<String> {
    let names =
        join_list(stores.iter().map(|store| StoreTarget::of_store(estate, *store).name(estate)), "and");
    (!stores.is_empty())
        .then(|| format!("each replica has its own msdb, so SSIS packages in {names} do not fail over"))
}
