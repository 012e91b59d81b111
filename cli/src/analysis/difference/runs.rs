//! Two sets of runs, paired by title or by the name of their file. Their end states are read from the JSON that `run` and `what-if` write.

use std::collections::BTreeMap;

use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;
use serde::Deserialize;

use super::compare::{alone, common};
use super::comparison::{Comparison, Item};
use super::{EndState, Resource};

/// No tagged enum: serde would keep the whole trace in memory to find the tag.
#[derive(Deserialize)]
struct Output {
    schema: String,
    runs: Option<Vec<Run>>,
    run: Option<Run>,
}

#[derive(Debug, Deserialize)]
struct Run {
    title: String,
    #[serde(default)]
    path: String,
    #[serde(rename = "final")]
    last: Status,
    clients: Vec<Client>,
    outages: Vec<Outage>,
    #[serde(default)]
    data_loss: Vec<Failover>,
}

#[derive(Debug, Deserialize)]
struct Failover {
    role: String,
    loss: String,
    estimate_ms: Option<u64>,
}

#[derive(Debug, Deserialize)]
struct Status {
    resources: BTreeMap<String, ResourceStatus>,
}

#[derive(Debug, Deserialize)]
struct ResourceStatus {
    state: String,
    node: String,
    effective: Option<String>,
}

#[derive(Debug, Deserialize)]
struct Client {
    at_ms: u64,
    client: String,
    action: String,
    target: String,
    verdict: String,
}

#[derive(Debug, Deserialize)]
struct Outage {
    object: String,
    from_ms: u64,
    to_ms: Option<u64>,
}

// Earlier name.
#[deprecated(note = "renamed to `end_states`")]
pub use end_states as courses;

/// Compares runs of one title, and of the others those of one file name.
pub fn compare(mut a: BTreeMap<String, EndState>, mut b: BTreeMap<String, EndState>) -> Comparison {
    // Two runs are meant for each other whatever they are called.
    if a.len() == 1 && b.len() == 1 && a.keys().ne(b.keys()) {
        let titles = format!("{} | {}", a.keys().next().expect("one"), b.keys().next().expect("one"));
        let renamed =
            |of: BTreeMap<String, EndState>| of.into_values().map(|run| (titles.clone(), run)).collect();
        (a, b) = (renamed(a), renamed(b));
    }
    let of_b = unpaired_by_file(&b, &a);
    for (file, old) in unpaired_by_file(&a, &b) {
        if let ([old], Some([new])) = (old.as_slice(), of_b.get(&file).map(Vec::as_slice))
            && let Some(run) = a.remove(old)
        {
            a.insert(new.clone(), run);
        }
    }
    let mut comparison = Comparison::of("runs");
    for ([title, _], (of_a, of_b)) in common(&a, &b) {
        comparison.compare(title, of_a, of_b);
    }
    comparison.add_unmatched(Item::Run, &a, &b);
    comparison
}

/// The titles that the other side doesn't have, by the names of their files.
fn unpaired_by_file(
    runs: &BTreeMap<String, EndState>,
    others: &BTreeMap<String, EndState>,
) -> BTreeMap<String, Vec<String>> {
    let mut titles: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for title in alone(runs, others).0 {
        if let Some(file) = &runs[title].file {
            titles.entry(file.to_lowercase()).or_default().push(title.to_owned());
        }
    }
    titles
}

/// The end states of a JSON text by title; further runs of one title are numbered. The error says why it is none of ours.
pub fn end_states(json: &str) -> Result<BTreeMap<String, EndState>, String> {
    let runs = match serde_json::from_str(json) {
        Ok(Output { schema, runs: Some(runs), .. }) if schema == "runs/1" => runs,
        Ok(Output { schema, run: Some(run), .. }) if schema == "what-if/1" => vec![run],
        Ok(Output { schema, .. }) => {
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
        (title, end_state(run))
    });
    Ok(titled.collect())
}

fn end_state(run: Run) -> EndState {
    let resources = run.last.resources.into_iter().map(|(name, last)| {
        (name, Resource { state: last.state, node: last.node, effective: last.effective })
    });
    let mut end = EndState {
        file: run.path.rsplit(['/', '\\']).next().map(str::to_owned),
        resources: resources.collect(),
        ..EndState::default()
    };
    let mut asked: BTreeMap<String, u64> = BTreeMap::new();
    for client in run.clients {
        // The location in force is part of the answer, not of the question.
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
