//! Compares two sets of stored runs, read from the JSON output of `run` or `what-if`. Runs are paired by
//! title or by file name.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;
use serde::Deserialize;

use super::compare::{common_entries, unmatched_keys};
use super::comparison::{Comparison, UnmatchedItemKind};
use super::{EndState, FinalResourceState};

/// The JSON output of `run` or `what-if`. It is not a tagged enum, because serde would buffer the whole trace
/// to find the tag.
#[derive(Deserialize)]
struct SavedJsonOutput {
    schema: String,
    runs: Option<Vec<StoredRun>>,
    run: Option<StoredRun>,
}

#[derive(Debug, Deserialize)]
struct StoredRun {
    title: String,
    #[serde(default)]
    path: String,
    #[serde(rename = "final")]
    last: StoredFinalState,
    clients: Vec<StoredClientRequest>,
    outages: Vec<StoredOutage>,
    #[serde(default)]
    data_loss: Vec<StoredFailover>,
    #[serde(default)]
    alternatives: BTreeSet<String>,
}

#[derive(Debug, Deserialize)]
struct StoredFailover {
    role: String,
    loss: String,
    estimate_ms: Option<u64>,
}

#[derive(Debug, Deserialize)]
struct StoredFinalState {
    resources: BTreeMap<String, StoredResource>,
}

#[derive(Debug, Deserialize)]
struct StoredResource {
    state: String,
    node: String,
    effective: Option<String>,
}

#[derive(Debug, Deserialize)]
struct StoredClientRequest {
    at_ms: u64,
    client: String,
    action: String,
    target: String,
    verdict: String,
}

#[derive(Debug, Deserialize)]
struct StoredOutage {
    object: String,
    from_ms: u64,
    to_ms: Option<u64>,
}

/// Pairs runs by title, then the remaining ones by file name, and compares each pair.
pub fn compare(mut a: BTreeMap<String, EndState>, mut b: BTreeMap<String, EndState>) -> Comparison {
    // If each side has only one run, the two are paired even if their titles differ.
    if a.len() == 1 && b.len() == 1 && a.keys().ne(b.keys()) {
        let titles = format!("{} | {}", a.keys().next().expect("one"), b.keys().next().expect("one"));
        let renamed =
            |of: BTreeMap<String, EndState>| of.into_values().map(|run| (titles.clone(), run)).collect();
        (a, b) = (renamed(a), renamed(b));
    }
    let of_b = unpaired_runs_by_file(&b, &a);
    for (file, old) in unpaired_runs_by_file(&a, &b) {
        if let ([old], Some([new])) = (old.as_slice(), of_b.get(&file).map(Vec::as_slice))
            && let Some(run) = a.remove(old)
        {
            a.insert(new.clone(), run);
        }
    }
    let mut comparison = Comparison::new("runs");
    for ([title, _], (of_a, of_b)) in common_entries(&a, &b) {
        comparison.compare_end_states(title, of_a, of_b);
    }
    comparison.add_unmatched(UnmatchedItemKind::Run, &a, &b);
    comparison
}

/// Returns the titles of the runs that have no match in `others`, grouped by scenario file name.
fn unpaired_runs_by_file(
    runs: &BTreeMap<String, EndState>,
    others: &BTreeMap<String, EndState>,
) -> BTreeMap<String, Vec<String>> {
    let mut titles: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for title in unmatched_keys(runs, others).0 {
        if let Some(file) = &runs[title].file {
            titles.entry(file.to_lowercase()).or_default().push(title.to_owned());
        }
    }
    titles
}

/// Parses `runs/1` or `what-if/1` JSON into end states by title. Duplicate titles get a number.
pub fn end_states(json: &str) -> Result<BTreeMap<String, EndState>, String> {
    let runs = match serde_json::from_str(json) {
        Ok(SavedJsonOutput { schema, runs: Some(runs), .. }) if schema == "runs/1" => runs,
        Ok(SavedJsonOutput { schema, run: Some(run), .. }) if schema == "what-if/1" => vec![run],
        Ok(SavedJsonOutput { schema, .. }) => {
            return Err(format!("it is neither runs/1 nor what-if/1: `{schema}` has no runs here"));
        }
        Err(why) => return Err(format!("it is neither runs/1 nor what-if/1: {why}")),
    };
    let mut seen: BTreeMap<String, usize> = BTreeMap::new();
    let titled = runs.into_iter().map(|run| {
        let title = match seen.entry(run.title.clone()).and_modify(|count| *count += 1).or_insert(1) {
            1 => run.title.clone(),
            count => format!("{} ({count})", run.title),
        };
        (title, to_end_state(run))
    });
    Ok(titled.collect())
}

fn to_end_state(run: StoredRun) -> EndState {
    let resources = run.last.resources.into_iter().map(|(name, last)| {
        (name, FinalResourceState { state: last.state, node: last.node, effective: last.effective })
    });
    let mut end = EndState {
        file: run.path.rsplit(['/', '\\']).next().map(str::to_owned),
        resources: resources.collect(),
        alternatives: run.alternatives,
        ..EndState::default()
    };
    let mut asked: BTreeMap<String, u64> = BTreeMap::new();
    for client in run.clients {
        // The target also names the resolved location, which is a result and must not be part of the key.
        let store = client.target.split(' ').next().unwrap_or_default();
        let question = format!("{} {} {store} at {} ms", client.client, client.action, client.at_ms);
        let times = asked.entry(question.clone()).or_default();
        *times += 1;
        let again = if *times > 1 { format!(" ({times})") } else { String::new() };
        end.clients.insert(format!("{question}{again}"), client.verdict);
    }
    for failover in run.data_loss {
        let losses = [DataLoss::Unknown, DataLoss::Possible { estimate: failover.estimate_ms.map(Millis) }];
        end.data_loss.extend(
            losses.into_iter().find(|loss| loss.name() == failover.loss).map(|loss| (failover.role, loss)),
        );
    }
    for outage in run.outages {
        end.add_outage(&outage.object, outage.to_ms.map(|to| to.saturating_sub(outage.from_ms)));
    }
    end
}
