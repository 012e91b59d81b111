//! Simulates the recurring SSIS packages of a sampled run (`ssis:D-02`).
//!
//! Packages do not affect the cluster, so they take no engine steps: which are interrupted or cannot start
//! follows from when the service ran. A package starts or finishes before any service change at the same
//! time.

use std::sync::atomic::{AtomicBool, Ordering};

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha12Rng;

use crate::engine::resources::packages::package_loss_reason;
use crate::history::record::{Object, Record, RecordKind};
use crate::history::windows_events;
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ServiceId};
use crate::model::rates::PackageRuns;
use crate::model::time::{Millis, SimTime, Timing};
use crate::model::verb::Verb;
use crate::sample::durations::draw_duration;
use crate::sample::tally::PackageCounts;
use crate::world::World;
use crate::world::reason::Reason;

/// The base-2 logarithm of the length, in words, of each package's own segment of a run's random stream.
const RNG_SEGMENT_LEN_LOG2: u32 = 48;

/// A start or stop of an SSIS service that affects the packages that run on a schedule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sample) enum PackageServiceChange {
    /// A service has ended for this reason, interrupting its packages.
    ServiceEnded(ServiceId, Reason),
    /// The recurring SSIS package with this index starts on this service from now on; with `None`, it cannot
    /// start.
    ServiceAssigned(usize, Option<ServiceId>),
}

/// The state of all recurring packages in a run.
#[derive(Clone, Default)]
pub(in crate::sample) struct PackageSimulation<'a> {
    packages: Vec<RecurringPackage<'a>>,
    /// The trace records of the packages, if tracing is on.
    trace_records: Option<Vec<Record>>,
}

/// The state of one recurring package.
#[derive(Clone)]
struct RecurringPackage<'a> {
    schedule: &'a PackageRuns,
    rng: ChaCha12Rng,
    service: Option<ServiceId>,
    next_start: SimTime,
    running_executions: Vec<PackageRun>,
    execution_counts: PackageCounts,
    stop_flag: &'a AtomicBool,
    /// The maximum number of trace records to keep.
    max_trace_records: usize,
}

#[derive(Debug, Clone, Copy)]
struct PackageRun {
    service: ServiceId,
    started_at: SimTime,
    finishes_at: SimTime,
}

impl<'a> PackageSimulation<'a> {
    /// Draws the first start time of each package for a new run.
    pub(in crate::sample) fn new(
        estate: &'a Estate,
        world: &World,
        seed: u64,
        run: u64,
        stop: &'a AtomicBool,
    ) -> PackageSimulation<'a> {
        let begin = |(number, schedule): (usize, &'a PackageRuns)| {
            let mut random = ChaCha12Rng::seed_from_u64(seed);
            random.set_stream(run);
            random.set_word_pos((number as u128 + 1) << RNG_SEGMENT_LEN_LOG2);
            let next = SimTime::START + first_start_delay(schedule.every, &mut random);
            let service = running_service(estate, world, schedule);
            RecurringPackage {
                schedule,
                rng: random,
                service,
                next_start: next,
                running_executions: Vec::new(),
                execution_counts: PackageCounts::default(),
                stop_flag: stop,
                max_trace_records: 0,
            }
        };
        let runs = estate.rates.package_runs.iter().enumerate().map(begin).collect();
        PackageSimulation { packages: runs, trace_records: None }
    }

    /// Turns tracing on, with a limit of `max_records` records.
    pub(in crate::sample) fn enable_trace(&mut self, max_records: usize) {
        self.trace_records = Some(Vec::new());
        self.packages.iter_mut().for_each(|package| package.max_trace_records = max_records);
    }

    /// Returns the number of trace records that the packages have produced so far.
    pub(in crate::sample) fn trace_record_count(&self) -> usize {
        self.trace_records.as_ref().map_or(0, Vec::len)
    }

    /// Derives the changes that affect packages from the state after a step and the services that it `ended`.
    pub(in crate::sample) fn changes_after_step(
        &self,
        estate: &Estate,
        world: &World,
        ended: &[(ServiceId, Reason)],
    ) -> Vec<PackageServiceChange> {
        if self.packages.is_empty() {
            return Vec::new();
        }
        let ended =
            ended.iter().map(|(service, reason)| PackageServiceChange::ServiceEnded(*service, *reason));
        let starts = self.packages.iter().enumerate().filter_map(|(number, package)| {
            let service = running_service(estate, world, package.schedule);
            (service != package.service).then_some(PackageServiceChange::ServiceAssigned(number, service))
        });
        ended.chain(starts).collect()
    }

    /// Advances the packages to time `at`, and applies a change of an SSIS service to them.
    pub(in crate::sample) fn apply_change(
        &mut self,
        estate: &Estate,
        at: SimTime,
        change: PackageServiceChange,
    ) {
        match change {
            PackageServiceChange::ServiceEnded(service, reason) => {
                for package in &mut self.packages {
                    package.advance_to(at, &mut self.trace_records);
                    for run in package.interrupt_runs_on(at, service) {
                        if let Some(records) = &mut self.trace_records {
                            records.push(interrupted_run_record(estate, at, (package.schedule, run), reason));
                        }
                    }
                }
            }
            PackageServiceChange::ServiceAssigned(number, service) => {
                let package = &mut self.packages[number];
                package.advance_to(at, &mut self.trace_records);
                package.service = service;
            }
        }
    }

    /// Finishes the run, and returns the counts of each package and the trace records.
    pub(in crate::sample) fn finish(mut self, at: SimTime) -> (Vec<PackageCounts>, Vec<Record>) {
        self.packages.iter_mut().for_each(|package| package.advance_to(at, &mut self.trace_records));
        (
            self.packages.into_iter().map(|runs| runs.execution_counts).collect(),
            self.trace_records.unwrap_or_default(),
        )
    }
}

impl RecurringPackage<'_> {
    /// Simulates the package's starts and completions up to `to`, during which its service does not change.
    fn advance_to(&mut self, to: SimTime, records: &mut Option<Vec<Record>>) {
        while self.next_start <= to && !self.stop_flag.load(Ordering::Relaxed) {
            let since = self.next_start;
            let finishes = since + draw_duration(self.schedule.lasts, &mut self.rng);
            self.next_start = since + draw_duration(self.schedule.every, &mut self.rng).max(Millis(1));
            match self.service {
                Some(service) => {
                    self.execution_counts.started += 1;
                    self.running_executions.extend((finishes > to).then_some(PackageRun {
                        service,
                        started_at: since,
                        finishes_at: finishes,
                    }));
                }
                None => {
                    self.execution_counts.refused += 1;
                    if let Some(records) = records
                        && records.len() < self.max_trace_records
                    {
                        records.push(self.refusal_record(since));
                    }
                }
            }
        }
        self.running_executions.retain(|run| run.finishes_at > to);
    }

    /// Interrupts and returns the package executions that run on a service.
    fn interrupt_runs_on(&mut self, at: SimTime, service: ServiceId) -> Vec<PackageRun> {
        let lost: Vec<PackageRun> =
            self.running_executions.extract_if(.., |run| run.service == service).collect();
        self.execution_counts.lost += lost.len() as u64;
        self.execution_counts.lost_time += lost.iter().map(|run| at.since(run.started_at).0).sum::<u64>();
        lost
    }

    fn refusal_record(&self, at: SimTime) -> Record {
        let what =
            RecordKind::Refused { verb: Verb::PackageRun, object: Object::Package(self.schedule.package) };
        Record { at, node: None, what, reason: Reason::ServiceDoesNotRun, events: Vec::new() }
    }
}

fn interrupted_run_record(
    estate: &Estate,
    at: SimTime,
    (schedule, run): (&PackageRuns, PackageRun),
    ended: Reason,
) -> Record {
    let what = RecordKind::PackageLost { package: schedule.package, since: run.started_at };
    let (node, reason) = (Some(estate.services[run.service].node), package_loss_reason(ended));
    let events = windows_events::events_for_record(estate, &what, &reason, node, NodeSet::default());
    Record { at, node, what, reason, events }
}

/// Draws the time until a package first starts. A run begins at a random point of a fixed schedule.
fn first_start_delay(every: Timing, random: &mut ChaCha12Rng) -> Millis {
    match every {
        Timing::Fixed(every) => Millis(random.random_range(1..=every.0)),
        _ => draw_duration(every, random),
    }
}

/// Returns the running SSIS service on which a package would start now, if any.
fn running_service(estate: &Estate, world: &World, runs: &PackageRuns) -> Option<ServiceId> {
    world.resolve_service_target(estate, runs.service).filter(|service| world.services[*service].is_some())
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::{Id, PackageId};
    use crate::model::scenario::ServiceTarget;

    const SERVICE: fn() -> ServiceId = || ServiceId::from_index(0);

    /// Runs `test` with a package that starts at 100, 200, 300 ms and so on, and runs for `lasts` ms.
    fn with_periodic_package(lasts: u64, test: impl FnOnce(&mut RecurringPackage<'_>)) {
        let service = ServiceTarget::Service(SERVICE());
        let (every, lasts) = (Timing::Fixed(Millis(100)), Timing::Fixed(Millis(lasts)));
        let of = PackageRuns { service, package: PackageId::from_index(0), every, lasts };
        let (random, next) = (ChaCha12Rng::seed_from_u64(0), SimTime(100));
        let counts = PackageCounts::default();
        test(&mut RecurringPackage {
            schedule: &of,
            rng: random,
            service: Some(SERVICE()),
            next_start: next,
            running_executions: Vec::new(),
            execution_counts: counts,
            stop_flag: &AtomicBool::new(false),
            max_trace_records: usize::MAX,
        });
    }

    #[test]
    fn at_service_end_a_finishing_package_completes_and_a_starting_one_is_lost() {
        for (ends, lost, lost_time) in [(99, 0, 0), (100, 1, 0), (149, 1, 49), (150, 0, 0), (200, 1, 0)] {
            with_periodic_package(50, |runs| {
                runs.advance_to(SimTime(ends), &mut None);
                runs.interrupt_runs_on(SimTime(ends), SERVICE());
                let started = ends / 100;
                assert_eq!(
                    runs.execution_counts,
                    PackageCounts { started, refused: 0, lost, lost_time },
                    "{ends}"
                );
            });
        }
    }

    #[test]
    fn a_package_that_starts_with_the_service_is_refused() {
        with_periodic_package(50, |runs| {
            runs.service = None;
            let mut records = Some(Vec::new());
            runs.advance_to(SimTime(200), &mut records);
            runs.service = Some(SERVICE());
            runs.advance_to(SimTime(350), &mut records);
            assert_eq!(
                runs.execution_counts,
                PackageCounts { started: 1, refused: 2, ..PackageCounts::default() }
            );
            let at: Vec<u64> = records.unwrap().iter().map(|record| record.at.0).collect();
            assert_eq!(at, [100, 200]);
        });
    }

    #[test]
    fn only_what_runs_on_the_service_that_ends_is_lost() {
        with_periodic_package(1000, |runs| {
            runs.advance_to(SimTime(150), &mut None);
            runs.service = Some(ServiceId::from_index(1));
            runs.advance_to(SimTime(350), &mut None);
            assert_eq!(runs.interrupt_runs_on(SimTime(350), SERVICE()).len(), 1);
            assert_eq!((runs.execution_counts.lost_time, runs.running_executions.len()), (250, 2));
        });
    }
}
