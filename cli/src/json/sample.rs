//! `sample/1`, `rare/1` and `life/1`: the JSON outputs of `sample` and `merge`.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::record::Record;
use callboard_sim::sample::estimate::{self, Confidence, Interval};
use callboard_sim::sample::rare::RareTally;
use callboard_sim::sample::tally::{PackageCounts, PackageExecutionTotals, RunTally, Tally};
use schemars::JsonSchema;
use serde::Serialize;

use crate::json::runs::{NOT_MODELLED, RecordV1, trace_record_to_json};
use crate::json::shard::SampleParametersV1;

const ONE_YEAR: Millis = Millis::hours(24 * 365);

/// Availability statistics over all runs of a Monte Carlo simulation.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct SampleV1 {
    /// The format identifier, always `sample/1`.
    pub schema: &'static str,
    /// The path of the estate file.
    pub path: String,
    /// The name of the estate.
    pub estate: String,
    /// The roles or resources whose availability was measured.
    pub of: String,
    /// The number of simulated runs.
    pub runs: u64,
    /// Whether all requested runs were simulated, or the requested precision was reached.
    pub complete: bool,
    /// The simulated duration of each run.
    pub length_ms: u64,
    /// The seed for random times and choices.
    pub seed: u64,
    /// The fraction of time in which the measured roles or resources are available.
    pub availability: IntervalV1,
    /// The fraction of time in which the measured roles or resources are unavailable.
    pub unavailability: IntervalV1,
    /// The fraction of runs that have an outage, with a Wilson score interval.
    pub runs_with_an_outage: IntervalV1,
    /// The mean number of outages per year.
    pub outages_per_year: f64,
    /// The fraction of time in which everything is online, but SSIS has a wrong configuration.
    pub looks_well: f64,
    /// Outage length percentiles, accurate to 1 %, and the exact maximum. Null if there was no outage.
    pub outage_ms: Option<OutagePercentilesV1>,
    /// The causes of outages, sorted by their share of the downtime.
    pub causes: Vec<CauseV1>,
    /// Statistics for each recurring SSIS package, in the order of the estate file.
    pub packages: Vec<PackageStatisticsV1>,
    /// The total number of simulation steps, as a decimal string.
    pub steps: String,
    /// The topics that the simulation does not cover.
    pub not_modelled: Vec<&'static str>,
}

/// The result of `sample --rare`, which estimates rare outages by simulating with raised failure rates.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "RareV1")]
pub(crate) struct RareOutageEstimateV1 {
    /// The format identifier, always `rare/1`.
    pub schema: &'static str,
    /// The path of the estate file.
    pub path: String,
    /// The name of the estate.
    pub estate: String,
    /// The roles or resources whose availability was measured.
    pub of: String,
    /// The number of simulated runs. Each is a batch of failure-and-repair cycles.
    pub runs: u64,
    /// Whether all requested runs were simulated, or the requested precision was reached.
    pub complete: bool,
    /// The seed for random times and choices.
    pub seed: u64,
    /// The total number of failure-and-repair cycles.
    pub cycles: u64,
    /// The number of failure-and-repair cycles that had an outage, when simulated with raised failure rates
    /// (importance sampling).
    pub hits: u64,
    /// The number of failure-and-repair cycles that were aborted because they did not end. Unless it is 0,
    /// the estimates are unreliable.
    pub given_up: u64,
    /// The fraction of time in which the measured roles or resources are available.
    pub availability: IntervalV1,
    /// The fraction of time in which the measured roles or resources are unavailable.
    pub unavailability: IntervalV1,
    /// The topics that the simulation does not cover.
    pub not_modelled: Vec<&'static str>,
}

impl RareOutageEstimateV1 {
    /// Computes the availability estimates from the totals of the simulated runs. Returns `None` for fewer
    /// than two runs.
    pub(crate) fn of(
        study: &SampleParametersV1,
        confidence: Confidence,
        tally: &RareTally,
        complete: bool,
    ) -> Option<RareOutageEstimateV1> {
        let (mean, error) = tally.unavailability(study.parts)?;
        // Seeing no outage does not prove that there is none, so the interval is unbounded.
        let half = if tally.hits == 0 {
            1.0
        } else {
            confidence.student_critical_value(tally.runs as f64 - 1.0) * error
        };
        let down = Interval { mean, low: (mean - half).max(0.0), high: (mean + half).min(1.0) };
        Some(RareOutageEstimateV1 {
            schema: "rare/1",
            path: study.path.clone(),
            estate: study.estate.clone(),
            of: study.of.clone(),
            runs: tally.runs,
            complete,
            seed: study.seed,
            cycles: tally.cycles,
            hits: tally.hits,
            given_up: tally.given_up,
            availability: availability_interval(down, confidence),
            unavailability: interval_to_json(down, confidence),
            not_modelled: NOT_MODELLED.to_vec(),
        })
    }
}

/// A single run of a Monte Carlo simulation, as `sample --run` shows it.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LifeV1")]
pub(crate) struct SingleRunV1 {
    /// The format identifier, always `life/1`.
    pub schema: &'static str,
    /// The path of the estate file.
    pub path: String,
    /// The roles or resources whose availability was measured.
    pub of: String,
    /// The seed for random times and choices.
    pub seed: u64,
    /// The number of the run within the Monte Carlo simulation.
    pub run: u64,
    /// The simulated duration of the run.
    pub length_ms: u64,
    /// The total downtime. With `--of nodes`, the sum over all nodes.
    pub down_ms: u64,
    /// The outages, in order.
    pub outages: Vec<InterruptionV1>,
    /// Statistics for each recurring SSIS package.
    pub packages: Vec<SingleRunPackageV1>,
    /// Every event of the run, in order.
    pub trace: Vec<RecordV1>,
    /// Whether the run reached its end. If it was interrupted or its trace grew too long, `length_ms` is the
    /// time that it reached.
    pub complete: bool,
}

/// One outage in a single run.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct InterruptionV1 {
    /// The length of the outage.
    pub length_ms: u64,
    /// The last failure before the outage.
    pub failure: Option<String>,
}

/// The executions of a recurring SSIS package in one run.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LifePackageV1")]
pub(crate) struct SingleRunPackageV1 {
    /// The name of the package.
    pub package: String,
    /// The resource or service that runs the package.
    pub through: String,
    /// The number of SSIS package executions that started.
    pub started: u64,
    /// The number of SSIS package executions that could not start because the service was offline.
    pub refused: u64,
    /// The number of SSIS package executions that were aborted when the service stopped.
    pub lost: u64,
    /// The total time that the aborted executions of the SSIS package had run.
    pub lost_ms: u64,
}

impl SingleRunPackageV1 {
    fn from_counts(([package, through], work): (&[String; 2], &PackageCounts)) -> SingleRunPackageV1 {
        SingleRunPackageV1 {
            package: package.clone(),
            through: through.clone(),
            started: work.started,
            refused: work.refused,
            lost: work.lost,
            lost_ms: work.lost_time,
        }
    }
}

impl SingleRunV1 {
    /// Converts a single run and its trace to JSON.
    pub(crate) fn of(
        study: &SampleParametersV1,
        number: u64,
        estate: &Estate,
        tally: &RunTally,
        trace: &[Record],
    ) -> SingleRunV1 {
        let interruption = |(length, cause): &(Millis, Option<u32>)| InterruptionV1 {
            length_ms: length.0,
            failure: cause.map(|failure| study.failures[failure as usize].clone()),
        };
        SingleRunV1 {
            schema: "life/1",
            complete: true,
            path: study.path.clone(),
            of: study.of.clone(),
            seed: study.seed,
            run: number,
            length_ms: study.length_ms,
            down_ms: tally.down,
            outages: tally.outages.iter().map(interruption).collect(),
            packages: study.packages.iter().zip(&tally.work).map(SingleRunPackageV1::from_counts).collect(),
            trace: trace.iter().map(|fact| trace_record_to_json(estate, fact)).collect(),
        }
    }
}

/// An estimate with its confidence interval.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct IntervalV1 {
    /// The estimated value.
    pub mean: f64,
    /// The lower bound of the interval.
    pub low: f64,
    /// The upper bound of the interval.
    pub high: f64,
    /// The confidence level, such as 0.95.
    pub confidence: f64,
}

/// The distribution of outage lengths, in milliseconds.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "OutageV1")]
pub(crate) struct OutagePercentilesV1 {
    /// The median outage length.
    pub p50: u64,
    /// The 95th percentile of the outage lengths.
    pub p95: u64,
    /// The 99th percentile of the outage lengths.
    pub p99: u64,
    /// The length of the longest outage.
    pub max: u64,
}

/// A cause of outages. Each outage is attributed to the last failure before it.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct CauseV1 {
    /// The name of the failure; null for outages that no failure preceded.
    pub failure: Option<String>,
    /// The number of outages with this cause.
    pub outages: u64,
    /// This cause's fraction of the total outage time.
    pub share: f64,
    /// The mean length of the outages with this cause.
    pub mean_ms: u64,
}

/// Yearly statistics for a recurring SSIS package.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "PackageV1")]
pub(crate) struct PackageStatisticsV1 {
    /// The name of the package.
    pub package: String,
    /// The resource or service that runs the package.
    pub through: String,
    /// The mean number of SSIS package executions per year that started.
    pub started_per_year: f64,
    /// The mean number of SSIS package executions per year that could not start because the service was
    /// offline.
    pub refused_per_year: f64,
    /// The SSIS package executions per year that were aborted when the service stopped. Nothing restarts
    /// them.
    pub lost_per_year: IntervalV1,
    /// The mean time per year that the aborted executions of the SSIS package had run.
    pub lost_ms_per_year: f64,
}

impl SampleV1 {
    /// Computes the availability statistics from the totals of the simulated runs. Returns `None` if there
    /// are no runs.
    pub(crate) fn of(
        study: &SampleParametersV1,
        confidence: Confidence,
        tally: &Tally,
        complete: bool,
    ) -> Option<SampleV1> {
        let length = Millis(study.length_ms);
        let down = estimate::unavailability(tally, length, study.parts, confidence)?;
        let simulated_ms = tally.lives as f64 * length.0 as f64;
        Some(SampleV1 {
            schema: "sample/1",
            path: study.path.clone(),
            estate: study.estate.clone(),
            of: study.of.clone(),
            runs: tally.lives,
            complete,
            length_ms: length.0,
            seed: study.seed,
            availability: availability_interval(down, confidence),
            unavailability: interval_to_json(down, confidence),
            runs_with_an_outage: interval_to_json(
                estimate::share_with_outage(tally, confidence)?,
                confidence,
            ),
            outages_per_year: tally.outages.total() as f64 / simulated_ms * ONE_YEAR.0 as f64,
            looks_well: tally.looked_well as f64 / simulated_ms,
            outage_ms: outage_percentiles(tally),
            causes: outage_causes(study, tally),
            packages: package_statistics(study, tally, confidence),
            steps: tally.steps.to_string(),
            not_modelled: NOT_MODELLED.to_vec(),
        })
    }
}

fn interval_to_json(found: Interval, confidence: Confidence) -> IntervalV1 {
    IntervalV1 { mean: found.mean, low: found.low, high: found.high, confidence: confidence.as_fraction() }
}

/// Converts an interval of unavailability to the complementary interval of availability.
fn availability_interval(down: Interval, confidence: Confidence) -> IntervalV1 {
    interval_to_json(
        Interval { mean: 1.0 - down.mean, low: 1.0 - down.high, high: 1.0 - down.low },
        confidence,
    )
}

fn outage_percentiles(tally: &Tally) -> Option<OutagePercentilesV1> {
    let percentile = |per_mille| tally.outages.quantile(per_mille).map(|length| length.0);
    Some(OutagePercentilesV1 {
        p50: percentile(500)?,
        p95: percentile(950)?,
        p99: percentile(990)?,
        max: tally.outages.longest().0,
    })
}

fn package_statistics(
    study: &SampleParametersV1,
    tally: &Tally,
    confidence: Confidence,
) -> Vec<PackageStatisticsV1> {
    let years = tally.lives as f64 * study.length_ms as f64 / ONE_YEAR.0 as f64;
    let package = |([package, through], work): (&[String; 2], &PackageExecutionTotals)| {
        let lost =
            estimate::package_interruption_rate(tally, work, (Millis(study.length_ms), ONE_YEAR), confidence);
        PackageStatisticsV1 {
            package: package.clone(),
            through: through.clone(),
            started_per_year: work.started as f64 / years,
            refused_per_year: work.refused as f64 / years,
            lost_per_year: interval_to_json(lost, confidence),
            lost_ms_per_year: work.lost_time as f64 / years,
        }
    };
    study.packages.iter().zip(&tally.work).map(package).collect()
}

fn outage_causes(study: &SampleParametersV1, tally: &Tally) -> Vec<CauseV1> {
    let total_ms: u128 = tally.causes.iter().map(|(_, cause_ms)| cause_ms).sum();
    let names = study.failures.iter().cloned().map(Some).chain([None]);
    let mut causes: Vec<(u128, CauseV1)> = names
        .zip(&tally.causes)
        .filter(|(_, (count, _))| *count > 0)
        .map(|(failure, (count, cause_ms))| {
            let mean = cause_ms / u128::from(*count);
            let share = *cause_ms as f64 / total_ms as f64;
            let mean_ms = u64::try_from(mean).unwrap_or(u64::MAX);
            (*cause_ms, CauseV1 { failure, outages: *count, share, mean_ms })
        })
        .collect();
    causes.sort_by_key(|(cause_ms, _)| std::cmp::Reverse(*cause_ms));
    causes.into_iter().map(|(_, cause)| cause).collect()
}
