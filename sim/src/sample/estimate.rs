//! Estimates and confidence intervals computed from the totals of sampled runs.

use crate::model::time::Millis;
use crate::sample::moments::Moments;
use crate::sample::tally::{PackageExecutionTotals, Tally};

/// The confidence level of an interval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Confidence {
    /// 90 % confidence.
    P90,
    /// 95 % confidence.
    #[default]
    P95,
    /// 99 % confidence.
    P99,
    /// 99.9 % confidence.
    P999,
}

impl Confidence {
    /// Returns the confidence level as a fraction, such as 0.95.
    pub fn as_fraction(self) -> f64 {
        match self {
            Confidence::P90 => 0.90,
            Confidence::P95 => 0.95,
            Confidence::P99 => 0.99,
            Confidence::P999 => 0.999,
        }
    }

    /// Returns the two-sided critical value of the normal distribution at this confidence level.
    pub fn normal_critical_value(self) -> f64 {
        match self {
            Confidence::P90 => 1.644_853_626_951,
            Confidence::P95 => 1.959_963_984_540,
            Confidence::P99 => 2.575_829_303_549,
            Confidence::P999 => 3.290_526_731_492,
        }
    }

    /// Returns the two-sided critical value of Student's t-distribution, computed as a series in the inverse
    /// of the degrees of freedom.
    pub fn student_critical_value(self, freedom: f64) -> f64 {
        let z = self.normal_critical_value();
        let s = z * z;
        let terms = [
            (s + 1.0) / 4.0,
            (5.0 * s.powi(2) + 16.0 * s + 3.0) / 96.0,
            (3.0 * s.powi(3) + 19.0 * s.powi(2) + 17.0 * s - 15.0) / 384.0,
            (79.0 * s.powi(4) + 776.0 * s.powi(3) + 1482.0 * s.powi(2) - 1920.0 * s - 945.0) / 92160.0,
        ];
        let weighted = terms.iter().zip(1..).map(|(term, power)| term / freedom.powi(power));
        z * (1.0 + weighted.sum::<f64>())
    }
}

/// An estimate with its confidence interval.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Interval {
    /// The point estimate of the quantity: its mean over the sampled runs.
    pub mean: f64,
    /// The lower bound of the confidence interval.
    pub low: f64,
    /// The upper bound of the confidence interval.
    pub high: f64,
}

/// Estimates the fraction of time that the service was unavailable, as the mean over runs with its confidence
/// interval. If no run had an outage, the upper bound is that of [`share_with_outage`].
pub fn unavailability(tally: &Tally, length: Millis, parts: u16, confidence: Confidence) -> Option<Interval> {
    if tally.lives == 0 || length == Millis::ZERO {
        return None;
    }
    let scale = length.0 as f64 * f64::from(parts);
    if tally.down.sum == 0 {
        return Some(Interval { mean: 0.0, low: 0.0, high: share_with_outage(tally, confidence)?.high });
    }
    let lost = mean_interval(&tally.down, tally.lives, scale, confidence);
    Some(Interval { high: lost.high.min(1.0), ..lost })
}

/// Estimates how many executions of an SSIS package are interrupted per period `per`, from sampled runs of
/// `length`. The estimate never exceeds the number that started. If none was interrupted, the upper bound
/// comes from Wilson's interval.
pub fn package_interruption_rate(
    tally: &Tally,
    work: &PackageExecutionTotals,
    (length, per): (Millis, Millis),
    confidence: Confidence,
) -> Interval {
    let scale = length.0 as f64 / per.0 as f64;
    let lost = match work.lost.sum {
        0 => Interval { mean: 0.0, low: 0.0, high: wilson_interval(0, tally.lives, confidence).high / scale },
        _ => mean_interval(&work.lost, tally.lives, scale, confidence),
    };
    let started = work.started as f64 / tally.lives as f64 / scale;
    Interval { high: lost.high.min(started), ..lost }
}

/// Returns the mean of a value over runs, divided by `scale`, with its confidence interval clamped at zero.
fn mean_interval(moments: &Moments, runs: u64, scale: f64, confidence: Confidence) -> Interval {
    let mean = moments.sum as f64 / runs as f64 / scale;
    let half_width = match runs {
        1 => f64::INFINITY,
        _ => {
            confidence.student_critical_value(runs as f64 - 1.0)
                * (moments.variance(runs) / runs as f64).sqrt()
                / scale
        }
    };
    Interval { mean, low: (mean - half_width).max(0.0), high: mean + half_width }
}

/// Estimates the fraction of runs with at least one outage, with Wilson's score interval.
pub fn share_with_outage(tally: &Tally, confidence: Confidence) -> Option<Interval> {
    (tally.lives > 0).then(|| wilson_interval(tally.lives - tally.flawless, tally.lives, confidence))
}

fn wilson_interval(successes: u64, trials: u64, confidence: Confidence) -> Interval {
    let (trials, z) = (trials as f64, confidence.normal_critical_value());
    let mean = successes as f64 / trials;
    let square = z * z / trials;
    let centre = (mean + square / 2.0) / (1.0 + square);
    let half_width = z / (1.0 + square) * (mean * (1.0 - mean) / trials + square / (4.0 * trials)).sqrt();
    Interval { mean, low: (centre - half_width).max(0.0), high: (centre + half_width).min(1.0) }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::sample::tally::{PackageCounts, RunTally};

    /// Published quantiles: 95 %, 99 % and 99.9 % for 10 and 30 degrees of freedom.
    #[test]
    fn students_quantiles_are_those_of_the_tables() {
        let table = [
            (Confidence::P95, 10.0, 2.228),
            (Confidence::P99, 10.0, 3.169),
            (Confidence::P999, 10.0, 4.587),
            (Confidence::P95, 30.0, 2.042),
            (Confidence::P999, 30.0, 3.646),
        ];
        for (confidence, freedom, published) in table {
            let found = confidence.student_critical_value(freedom);
            assert!((found - published).abs() < 0.005, "{confidence:?} {freedom}: {found}");
        }
    }

    #[test]
    fn identical_runs_give_an_exact_interval_and_one_run_gives_the_widest() {
        let run = RunTally { down: 50, outages: vec![(Millis(50), None)], ..RunTally::default() };
        let mut tally = Tally::empty(0, 0);
        tally.add(&run);
        let one = unavailability(&tally, Millis(1000), 1, Confidence::P95).unwrap();
        assert_eq!((one.mean, one.low, one.high), (0.05, 0.0, 1.0));
        tally.add(&run);
        let two = unavailability(&tally, Millis(1000), 1, Confidence::P95).unwrap();
        assert_eq!((two.mean, two.low, two.high), (0.05, 0.05, 0.05));
    }

    #[test]
    fn lost_runs_are_counted_by_time_and_never_more_than_started() {
        let runs = |lost: &[u64]| {
            let mut tally = Tally::empty(0, 1);
            for lost in lost {
                let work = PackageCounts { started: 10, lost: *lost, ..PackageCounts::default() };
                tally.add(&RunTally { work: vec![work], ..RunTally::default() });
            }
            let found = package_interruption_rate(
                &tally,
                &tally.work[0],
                (Millis(1000), Millis(2000)),
                Confidence::P95,
            );
            (found.mean, found.low, found.high)
        };
        assert_eq!(runs(&[3, 3, 3]), (6.0, 6.0, 6.0));
        assert_eq!(runs(&[3]), (6.0, 0.0, 20.0), "one life tells nothing of the spread");
        let (mean, low, high) = runs(&[0; 10]);
        assert_eq!((mean, low), (0.0, 0.0));
        assert!((high - 2.0 * 0.2775).abs() < 1e-3, "Wilson's upper end of none in ten: {high}");
        let (mean, low, high) = runs(&[2, 4]);
        let half = 2.0 * 12.706;
        assert!(mean == 6.0 && low == 0.0 && (high - f64::min(6.0 + half, 20.0)).abs() < 1e-9, "{high}");
    }

    #[test]
    fn wilson_interval_matches_published_values() {
        let mut tally = Tally::empty(0, 0);
        let run_with_outage = RunTally { down: 1, outages: vec![(Millis(1), None)], ..RunTally::default() };
        (0..1).for_each(|_| tally.add(&run_with_outage));
        (0..9).for_each(|_| tally.add(&RunTally::default()));
        let share = share_with_outage(&tally, Confidence::P95).unwrap();
        assert!((share.low - 0.0179).abs() < 5e-4 && (share.high - 0.4042).abs() < 5e-4, "{share:?}");
    }
}
