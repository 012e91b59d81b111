//! Runs of the engine as data, for goldens and digests.
//!
//! Only names, numbers and fixed words are written. No sentence and no `Debug` output of a record is, so rewording a reason
//! or adding a field changes nothing here.

use callboard::disk::{files_below, portable_file_name};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ssis::FolderStore;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::record_text::describe;
use callboard_sim::world::{SsisConfigOrigin, Votes};
use callboard_validator::check::is_scenario_text;

use crate::fresh::read;
use crate::workspace;

/// The paths of the shipped scenarios, from the project's root.
pub fn shipped_scenarios() -> Vec<String> {
    let paths = files_below(&workspace().join("scenarios"), &["toml"]).into_iter();
    let names =
        paths.map(|path| portable_file_name(path.strip_prefix(workspace()).expect("it lies in the project")));
    names.filter(|name| is_scenario_text(&read(name))).collect()
}

/// `scenarios/ssis/patching/s30.toml` as `ssis/patching/s30`.
pub fn short_name(path: &str) -> &str {
    path.trim_start_matches("scenarios/").trim_end_matches(".toml")
}

/// A record as one line: milliseconds, node, kind, object, values, `[rules]` and `{events}`.
pub fn line(estate: &Estate, record: &Record) -> String {
    let node_name = |node| estate.cluster.nodes[node].name.as_str();
    let text = describe(estate, record);
    let node = record.node.map_or("-", node_name);
    let mut line = format!("{} {node} {} {}", record.at.0, text.kind, text.object);
    let values = values_of_phrase(estate, record)
        .unwrap_or_else(|| text.from.into_iter().chain(text.to).collect::<Vec<_>>().join(" -> "));
    if !values.is_empty() {
        line += &format!(": {values}");
    }
    if !record.rules().is_empty() {
        line += &format!(" [{}]", record.rules().join(" "));
    }
    let events: Vec<String> =
        record.events.iter().map(|event| format!("{}@{}", event.id, node_name(event.node))).collect();
    if !events.is_empty() {
        line += &format!(" {{{}}}", events.join(" "));
    }
    line
}

/// The values of a record that [`describe`] puts into a phrase.
fn values_of_phrase(estate: &Estate, record: &Record) -> Option<String> {
    let quorum = |held: u32, votes: Votes| {
        let nodes = votes.nodes.iter().map(|node| estate.cluster.nodes[node].name.as_str());
        let voters: Vec<&str> = nodes.chain(votes.witness.then_some("witness")).collect();
        format!("held={held} needed={} voters={}", votes.needed(), voters.join(","))
    };
    Some(match &record.what {
        RecordKind::VotesCounted { held, votes, .. }
        | RecordKind::FormingRefused { held, votes, .. }
        | RecordKind::QuorumLost { held, votes, .. } => quorum(*held, *votes),
        RecordKind::ClusterServiceHung { action, .. } => format!("{action:?}"),
        RecordKind::NodeQuarantined { until, .. } | RecordKind::JoinRefused { until, .. } => {
            format!("until={}", until.0)
        }
        RecordKind::ArbitrationStarted { wait, .. } => format!("wait={}", wait.0),
        RecordKind::FailoverRefused { count, limit, .. } => format!("count={count} limit={limit}"),
        RecordKind::RestartsExhausted { retry_at, .. } => {
            retry_at.map_or(String::new(), |at| format!("retry={}", at.0))
        }
        RecordKind::CheckpointRestored { from, to, .. } | RecordKind::RegistryEdited { from, to, .. } => {
            [from, to].map(|data| data.map_or("-", |data| estate.data[data].as_str())).join(" -> ")
        }
        RecordKind::ConfigurationRead { loaded, .. } => {
            let source = match loaded.source {
                SsisConfigOrigin::Configured(file) => format!("configured={}", estate.files[file].path),
                SsisConfigOrigin::DefaultFile(file) => format!("default={}", estate.files[file].path),
                SsisConfigOrigin::BuiltIn { .. } => "built-in".to_owned(),
            };
            let folders = estate.configuration(loaded.content).folders.iter();
            folders.fold(source, |text, folder| match &folder.store {
                FolderStore::SqlServer { server_name, .. } => format!("{text} server={server_name}"),
                FolderStore::FileSystem { store_path, .. } => format!("{text} store={store_path}"),
            })
        }
        _ => return None,
    })
}
