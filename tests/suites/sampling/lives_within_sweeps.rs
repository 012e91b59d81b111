//! Whatever a life of `sample` comes to after a few losses, a sweep over as many has seen: on random small estates.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::AtomicBool;

use callboard_sim::canonical;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::rates::{Failure, Rates, Repair};
use callboard_sim::model::scenario::{Action, Scenario};
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::verb::Verb;
use callboard_sim::quiescence::{self, Quiescence};
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::sample::sampled_estate::SampledEstate;
use callboard_sim::sample::simulated_run::RunSimulator;
use callboard_sim::sample::watch::Availability;
use callboard_sim::sweep::{Settings, explore_with_observer, vocabulary};
use callboard_sim::world::World;
use callboard_tests::cases::all_cases;
use callboard_tests::estates::made;
use callboard_validator::check;
use callboard_validator::files::MemoryFiles;
use proptest::prelude::*;

const FAULTS: usize = 2;
/// Shorter than a failover period: what the first loss has used up, the second finds used up, as in a sweep.
const LENGTH: Millis = Millis::hours(2);

fn lowered(text: &str) -> Option<Estate> {
    let files = MemoryFiles([("estate.toml".to_owned(), text.as_bytes().to_vec())].into());
    check::estate(&files, "estate.toml").estate.map(|estate| *estate)
}

/// The same estate, in which each loss of a sweep's vocabulary comes at a random moment and nothing is mended.
fn failing(vocabulary: &Scenario) -> Estate {
    let failure = |action: &Action| Failure {
        name: String::new(),
        strikes: vec![action.clone()],
        mends: Vec::new(),
        mttf: Timing::Exponential(LENGTH),
        mttr: None,
        repair: Repair::Together,
    };
    let failures = vocabulary.script.iter().map(|line| failure(&line.action)).collect();
    Estate { rates: Rates { failures, ..Rates::default() }, ..vocabulary.estate.clone() }
}

/// What runs where, without a time.
fn standing(world: &World) -> String {
    let nodes: Vec<_> = world.nodes.iter().map(|node| (node.machine, node.cluster)).collect();
    let groups: Vec<_> = world.groups.iter().map(|group| group.owner).collect();
    let resources: Vec<_> = world.resources.iter().map(|resource| resource.state).collect();
    let services: Vec<_> = world.services.iter().map(Option::is_some).collect();
    format!("{nodes:?} {groups:?} {resources:?} {services:?}")
}

fn losses(trace: &[Record]) -> Vec<&Record> {
    let is_loss = |record: &&Record| {
        matches!(record.what, RecordKind::Injected { verb: Verb::NodePowerOff | Verb::WitnessLoss, .. })
    };
    trace.iter().filter(is_loss).collect()
}

#[test(thorough)]
fn whatever_a_life_comes_to_a_sweep_has_seen() {
    let (compared, estates) = (Cell::new(0), Cell::new(0));
    proptest!(all_cases(60), |(genes in proptest::collection::vec(any::<u8>(), 20..120), seed in any::<u64>())| {
        let Some(estate) = lowered(&made(&genes).estate()) else { return Ok(()) };
        // A sweep does not wait for what has a time of its own.
        if canonical::depends_on_time_of_day(&estate) {
            return Ok(());
        }
        let classes = [FaultClass::Nodes, FaultClass::Witness];
        let Ok(vocabulary) = vocabulary::scenario(&estate, &classes) else { return Ok(()) };
        let seen = Mutex::new(BTreeSet::from([standing(&World::unscripted(&vocabulary))]));
        let settings = Settings { faults: FAULTS, most_states: 3_000, fold: false, ..Settings::default() };
        let look = |world: &World| {
            seen.lock().expect("nobody panics with it").insert(standing(world));
        };
        let found = explore_with_observer(&vocabulary, &settings, &AtomicBool::new(false), &look);
        if !found.is_complete() {
            return Ok(());
        }
        let seen = seen.into_inner().expect("nobody panics with it");
        let failing = failing(&vocabulary);
        let study = SampledEstate::of(&failing, Availability::Nodes, LENGTH).expect("its nodes fail");
        estates.set(estates.get() + 1);
        for number in 0..8 {
            let (_, trace, last) = RunSimulator::of(&study).simulate_with_trace(seed, number);
            let struck = losses(&trace);
            if struck.is_empty() || struck.len() > FAULTS || quiescence::remaining_activity(&last) > Quiescence::Waiting {
                continue;
            }
            compared.set(compared.get() + 1);
            let told: Vec<String> = struck.iter().map(|record| format!("{} {:?}", record.at, record.what)).collect();
            prop_assert!(seen.contains(&standing(&last)), "{told:?}\n{}\nof {:#?}", standing(&last), seen);
        }
    });
    let (compared, estates) = (compared.get(), estates.get());
    assert!(estates > 20 && compared > 60, "{compared} lives in {estates} estates were compared");
}
