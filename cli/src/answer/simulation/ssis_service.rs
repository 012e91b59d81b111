//! Says what has become of SSIS in a run.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::StoreName;
use callboard_sim::record_text::source_text;
use callboard_sim::ssis::EffectiveConfig;

use crate::analysis::ssis_after_run::{PackageRequest, SsisAfterRun};

/// Returns `None` for a wrong or unknown configuration, which the answer gives as the reason for its verdict.
pub(crate) fn describe_ssis(estate: &Estate, service: &SsisAfterRun) -> Option<String> {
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
    failed.sort_by_key(|request| request.before == request.after);
    for (store, name) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "the file system")] {
        let first = failed.iter().find(|request| request.store == store);
        clauses.extend(first.map(|request| describe_failure(estate, request, name)));
    }
    Some(clauses.join("; "))
}

fn describe_failure(estate: &Estate, request: &PackageRequest, store: &str) -> String {
    if request.is_unused_default && request.after == RequestVerdict::WrongStore {
        return "each node has Setup's own package folder, so packages saved there would not follow"
            .to_owned();
    }
    format!(
        "packages in {store} from {}: {}{}",
        estate.clients[request.client].name,
        request.after.human_readable(),
        if request.before == request.after { ", as before" } else { "" }
    )
}
