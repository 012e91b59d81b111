//! The totals of sampled runs. They are integers, so the sums do not depend on the order of the runs or on
//! how processes share them.

use crate::model::time::Millis;
use crate::sample::histogram::Histogram;
use crate::sample::moments::Moments;

/// The results of one sampled run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RunTally {
    /// The downtime of the run in milliseconds. If availability is measured per node, each node that is down
    /// counts.
    pub down: u64,
    /// The milliseconds of downtime in which everything was Online, but an SSIS service had a wrong
    /// configuration.
    pub looked_well: u64,
    /// Each outage, with its duration and the index of the last failure before it.
    pub outages: Vec<(Millis, Option<u32>)>,
    /// The started, refused and interrupted executions of each recurring SSIS package.
    pub work: Vec<PackageCounts>,
    /// The number of simulation steps that the run took.
    pub steps: u64,
}

/// The executions of one recurring package in one run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PackageCounts {
    /// The number of package executions that started.
    pub started: u64,
    /// The number of executions that could not start, because the SSIS service was not running.
    pub refused: u64,
    /// The number of package executions that were interrupted.
    pub lost: u64,
    /// The total time that the interrupted executions had run, in milliseconds.
    pub lost_time: u64,
}

/// The totals of many sampled runs.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Tally {
    /// The number of sampled runs.
    pub lives: u64,
    /// The number of runs without an outage.
    pub flawless: u64,
    /// The sum and the sum of squares of the downtime of each run ([`RunTally::down`]).
    pub down: Moments,
    /// The total milliseconds in which everything was Online, but an SSIS service had a wrong configuration.
    pub looked_well: u128,
    /// The distribution of outage durations.
    pub outages: Histogram,
    /// The number and total length of the outages that each failure caused. The last entry is for outages
    /// without a failure.
    pub causes: Vec<(u64, u128)>,
    /// The execution totals of each recurring SSIS package.
    pub work: Vec<PackageExecutionTotals>,
    /// The number of engine steps in all runs.
    pub steps: u128,
}

/// The executions of one recurring package in many runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PackageExecutionTotals {
    /// The number of package executions that started, in all runs.
    pub started: u128,
    /// The number of package executions that could not start, in all runs.
    pub refused: u128,
    /// The sum and the sum of squares of the number of interrupted executions in each run.
    pub lost: Moments,
    /// The total time that the interrupted executions of all runs had run, in milliseconds.
    pub lost_time: u128,
}

impl PackageExecutionTotals {
    fn add_run(&mut self, run: &PackageCounts) {
        self.started += u128::from(run.started);
        self.refused += u128::from(run.refused);
        self.lost.add(run.lost);
        self.lost_time += u128::from(run.lost_time);
    }

    fn merge(&mut self, other: &PackageExecutionTotals) {
        self.started += other.started;
        self.refused += other.refused;
        self.lost.merge(&other.lost);
        self.lost_time += other.lost_time;
    }
}

impl Tally {
    /// Creates empty totals for an estate with this many recurring failures and packages.
    pub fn empty(failures: usize, packages: usize) -> Tally {
        let causes = vec![(0, 0); failures + 1];
        Tally { causes, work: vec![PackageExecutionTotals::default(); packages], ..Tally::default() }
    }

    /// Adds the results of one sampled run to the totals.
    pub fn add(&mut self, run: &RunTally) {
        self.lives += 1;
        self.flawless += u64::from(run.outages.is_empty());
        self.down.add(run.down);
        self.looked_well += u128::from(run.looked_well);
        self.steps += u128::from(run.steps);
        self.add_outages(&run.outages);
        self.grow_package_totals(run.work.len());
        self.work.iter_mut().zip(&run.work).for_each(|(work, run)| work.add_run(run));
    }

    pub(super) fn add_outages(&mut self, outages: &[(Millis, Option<u32>)]) {
        let failures =
            outages.iter().filter_map(|(_, cause)| *cause).max().map_or(0, |last| last as usize + 1);
        let no_failure = self.grow_outage_causes(failures);
        for (length, cause) in outages {
            self.outages.add(*length);
            let (count, total_length) =
                &mut self.causes[cause.map_or(no_failure, |failure| failure as usize)];
            *count += 1;
            *total_length += u128::from(length.0);
        }
    }

    /// Grows the outage totals per cause to at least `failures` causes, because [`Tally::default`] has none.
    /// Returns the index of the entry for outages without a known cause, which stays the last.
    fn grow_outage_causes(&mut self, failures: usize) -> usize {
        if self.causes.len() <= failures {
            let without_failure = self.causes.pop().unwrap_or_default();
            self.causes.resize(failures, (0, 0));
            self.causes.push(without_failure);
        }
        self.causes.len() - 1
    }

    fn grow_package_totals(&mut self, packages: usize) {
        self.work.resize(self.work.len().max(packages), PackageExecutionTotals::default());
    }

    /// Adds the totals of other runs of the same estate.
    pub fn merge(&mut self, other: &Tally) {
        self.lives += other.lives;
        self.flawless += other.flawless;
        self.down.merge(&other.down);
        self.looked_well += other.looked_well;
        self.outages.merge(&other.outages);
        self.steps += other.steps;
        if let Some((without_failure, by_failure)) = other.causes.split_last() {
            let no_failure = self.grow_outage_causes(by_failure.len());
            for (cause, (count, length)) in
                by_failure.iter().enumerate().chain([(no_failure, without_failure)])
            {
                self.causes[cause].0 += count;
                self.causes[cause].1 += length;
            }
        }
        self.grow_package_totals(other.work.len());
        self.work.iter_mut().zip(&other.work).for_each(|(work, more)| work.merge(more));
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn default_tally_keeps_the_causes_and_packages_of_what_is_added() {
        let mut tally = Tally::default();
        tally.add(&RunTally { outages: vec![(Millis(5), None)], ..RunTally::default() });
        let work = vec![PackageCounts { started: 3, ..PackageCounts::default() }];
        tally.add(&RunTally { outages: vec![(Millis(7), Some(1))], work, ..RunTally::default() });
        assert_eq!(tally.causes, [(0, 0), (1, 7), (1, 5)]);
        assert_eq!(tally.work[0].started, 3);

        let mut merged = Tally::default();
        merged.merge(&tally);
        assert_eq!((&merged.causes, &merged.work), (&tally.causes, &tally.work));
    }
}
