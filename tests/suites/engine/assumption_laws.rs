//! A run lists every assumption whose other values would change its outcome.

use callboard_sim::choices::Nominal;
use callboard_sim::model::assumptions::{ASSUMPTIONS, AllowedValues, Assumption};
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::run::{Outage, Run, run};
use callboard_sim::world::{ResourceState, Votes};
use callboard_tests::cases::cases;
use callboard_tests::estates::made;
use callboard_tests::small_clusters::{RELEASES, SmallCluster, WITNESSES, files_with, what_if};
use callboard_validator::check;
use proptest::prelude::*;
use proptest::sample::select;

/// `#` is a node.
#[rustfmt::skip]
const STEPS: &[&str] = &[
    "node-power-off #", "node-power-off # lasts=5min", "node-reboot #", "node-stop #", "network-cut # lasts=25s", "network-cut between=N1,N2 lasts=22s",
    "service-kill ClusSvc node=#", "pause #", "resume #", "drain #", "witness-loss", "witness-loss lasts=5min", "fail Witness",
    "disk-path-loss Witness lasts=5min", "dll-hang Witness", "fail App", "fail App", "fail IP", "ip-conflict IP lasts=10min", "dll-hang App",
    "move Role", "online Role",
];

const PAUSES_S: &[u64] = &[0, 2, 30, 200, 1_000, 2_400];

/// Another value of an assumption, as a line of `[assumptions]`; `None` if it has only one.
fn flipped(assumption: Assumption, variant: usize) -> Option<String> {
    let value = match assumption.info().domain {
        AllowedValues::Words([_]) => return None,
        AllowedValues::Words(words) => format!("'{}'", words[1 + variant % (words.len() - 1)]),
        AllowedValues::Time(default) => [default.0 / 2, default.0 * 2 + 1_000][variant % 2].to_string(),
    };
    Some(format!("{} = {value}\n", assumption.name()))
}

fn outcome(run: &Run) -> (Vec<Outage>, Vec<ResourceState>, Vec<NodeId>, NodeSet, Votes) {
    let world = &run.last;
    let resources = world.resources.iter().map(|resource| resource.state).collect();
    (
        run.outages.clone(),
        resources,
        world.groups.iter().map(|group| group.owner).collect(),
        world.view,
        world.votes,
    )
}

/// Finds an assumption that a run does not list and that changes its outcome. `simulate` takes lines of `[assumptions]`.
fn unlisted(variant: usize, simulate: impl Fn(&str) -> Option<Run>) -> Option<String> {
    let first = simulate("")?;
    let others =
        ASSUMPTIONS.iter().map(|info| info.knob).filter(|assumption| !first.assumptions.contains(assumption));
    let lines: Vec<String> = others.filter_map(|assumption| flipped(assumption, variant)).collect();
    let differs = |lines: &str| outcome(&simulate(lines).expect("every value is allowed")) != outcome(&first);
    // Flipping all at once saves most runs. Two may matter only together, so the culprit must be found alone.
    differs(&lines.concat()).then(|| lines.into_iter().find(|line| differs(line)))?
}

#[test]
fn an_assumption_that_changes_a_run_of_quorum_faults_is_listed() {
    let cluster = (select(RELEASES), any::<bool>(), select(WITNESSES), 2..=5_usize);
    let steps = proptest::collection::vec((select(STEPS), 0..60_usize, select(PAUSES_S)), 1..6);
    proptest!(cases(400), |((release, dynamic, witness, nodes) in cluster, steps in steps, variant in 0..2_usize)| {
        let estate = SmallCluster::new(release, dynamic, witness, nodes).estate();
        let mut at = 0;
        let step = |(words, node, pause): (&str, usize, u64)| {
            at += pause;
            let words = if witness.is_empty() { words.replace("Witness", "App") } else { words.to_owned() };
            let words = if words.starts_with("disk") && !witness.contains("Disk") { "fail App" } else { &words };
            format!("{} at={at}s", words.replace('#', &format!("N{}", node % nodes + 1)))
        };
        let steps: Vec<String> = steps.into_iter().map(step).collect();
        let simulate = |lines: &str| Some(what_if(&format!("{estate}[assumptions]\n{lines}"), &steps, &mut Nominal).1.run);
        prop_assert_eq!(unlisted(variant, simulate), None, "{}\n{}", steps.join(" then "), estate);
    });
}

#[test]
fn an_assumption_that_changes_a_run_of_a_random_estate_is_listed() {
    proptest!(cases(300), |(genes in proptest::collection::vec(any::<u8>(), 300), variant in 0..2_usize)| {
        let mut made = made(&genes);
        made.head.truncate(made.head.find("[assumptions]").unwrap_or(made.head.len()));
        let simulate = |lines: &str| {
            let mut files = files_with(&format!("{}[assumptions]\n{lines}", made.estate()));
            files.0.insert("scenario.toml".to_owned(), made.scenario().into_bytes());
            Some(run(&check::scenario(&files, "scenario.toml").1?.scenario, &mut Nominal))
        };
        prop_assert_eq!(unlisted(variant, simulate), None, "{}\n{}", made.estate(), made.scenario());
    });
}
