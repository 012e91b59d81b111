//! `shard/1`: the totals of one process's part of a Monte Carlo sample, as one line of JSON for `merge`. Sums
//! that may overflow a JSON number are decimal strings.

use callboard_sim::model::time::Millis;
use callboard_sim::sample::estimate::Confidence;
use callboard_sim::sample::histogram::Histogram;
use callboard_sim::sample::moments::Moments;
use callboard_sim::sample::tally::{PackageExecutionTotals, Tally};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The format identifier in the `schema` field of a shard, which is one process's part of a Monte Carlo
/// sample.
pub(crate) const SCHEMA: &str = "shard/1";

/// The totals of one part of a Monte Carlo sample that is split over several processes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ShardV1 {
    /// The format identifier, always `shard/1`.
    pub schema: String,
    /// The parameters of the Monte Carlo sample. Only parts (shards) with equal parameters can be merged.
    pub study: SampleParametersV1,
    /// The index, from 0, of this part (shard) of the Monte Carlo sample, and the number of parts.
    pub shard: [u64; 2],
    /// Whether every run of this part (shard) of the Monte Carlo sample was simulated.
    pub complete: bool,
    /// The number of simulated runs.
    pub lives: u64,
    /// The number of runs without an outage.
    pub flawless: u64,
    /// The total downtime in milliseconds.
    pub down: String,
    /// The sum of the squared downtime of each simulated run, for computing the variance.
    pub down_squares: String,
    /// The milliseconds in which everything was online, but SSIS had a wrong configuration.
    pub looked_well: String,
    /// The total number of simulation steps.
    pub steps: String,
    /// The longest outage in milliseconds.
    pub longest: u64,
    /// The histogram of outage lengths, as pairs of bucket index and count.
    pub outages: Vec<(u16, u64)>,
    /// The number of outages and their total milliseconds, for each cause.
    pub causes: Vec<(u64, String)>,
    /// The totals for each recurring SSIS package.
    pub work: Vec<PackageTotalsV1>,
}

/// The totals of one recurring SSIS package, over the runs of one part (shard) of a sample.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "WorkLineV1")]
pub(crate) struct PackageTotalsV1 {
    /// The number of SSIS package executions that started.
    pub started: String,
    /// The number of SSIS package executions that could not start because the service was offline.
    pub refused: String,
    /// The number of SSIS package executions that were aborted.
    pub lost: String,
    /// The sum of the squared number of aborted SSIS package executions in each simulated run, for computing
    /// the variance.
    pub lost_squares: String,
    /// The total milliseconds that the aborted executions of the SSIS package had run.
    pub lost_time: String,
}

impl PackageTotalsV1 {
    fn from_tally(work: &PackageExecutionTotals) -> PackageTotalsV1 {
        PackageTotalsV1 {
            started: work.started.to_string(),
            refused: work.refused.to_string(),
            lost: work.lost.sum.to_string(),
            lost_squares: work.lost.squares.to_string(),
            lost_time: work.lost_time.to_string(),
        }
    }

    fn parse_tally(&self) -> Option<PackageExecutionTotals> {
        Some(PackageExecutionTotals {
            started: self.started.parse().ok()?,
            refused: self.refused.parse().ok()?,
            lost: parse_sum_and_squares(&self.lost, &self.lost_squares)?,
            lost_time: self.lost_time.parse().ok()?,
        })
    }
}

fn parse_sum_and_squares(sum: &str, squares: &str) -> Option<Moments> {
    Some(Moments { sum: sum.parse().ok()?, squares: squares.parse().ok()? })
}

/// The parameters of a Monte Carlo sample, which all its parts (shards) share.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "StudyV1")]
pub(crate) struct SampleParametersV1 {
    /// The path of the estate file.
    pub path: String,
    /// The name of the estate.
    pub estate: String,
    /// A hash of the estate's content.
    pub fingerprint: String,
    /// The roles or resources whose availability is measured.
    pub of: String,
    /// The number of runs in the whole sample, over all its parts (shards).
    pub runs: u64,
    /// The length of a run in milliseconds.
    pub length_ms: u64,
    /// The seed for random times and choices.
    pub seed: u64,
    /// The confidence level in thousandths, such as 950.
    pub confidence: u32,
    /// The number of components that downtime is summed over: the node count with `--of nodes`, otherwise 1.
    pub parts: u16,
    /// The names of the possible failures, in the order of the outage counts in `causes`.
    pub failures: Vec<String>,
    /// Each recurring SSIS package, with the resource or service that runs it.
    pub packages: Vec<[String; 2]>,
    /// The estate's errors and missing facts, which also affect the result.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub caveats: Vec<String>,
    /// The words that end the first line of the answer, if a role is down before anything fails.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub present_outages: String,
}

impl SampleParametersV1 {
    /// Returns the confidence level, or `None` if it is not a supported one.
    pub(crate) fn confidence(&self) -> Option<Confidence> {
        use Confidence::{P90, P95, P99, P999};
        [P90, P95, P99, P999].into_iter().find(|confidence| per_mille(*confidence) == self.confidence)
    }
}

/// Converts a confidence level to thousandths.
pub(crate) fn per_mille(confidence: Confidence) -> u32 {
    (confidence.as_fraction() * 1000.0).round() as u32
}

impl ShardV1 {
    /// Converts the totals of one process's part of a Monte Carlo sample to JSON.
    pub(crate) fn of(study: SampleParametersV1, shard: [u64; 2], complete: bool, tally: &Tally) -> ShardV1 {
        ShardV1 {
            schema: SCHEMA.to_owned(),
            study,
            shard,
            complete,
            lives: tally.lives,
            flawless: tally.flawless,
            down: tally.down.sum.to_string(),
            down_squares: tally.down.squares.to_string(),
            looked_well: tally.looked_well.to_string(),
            steps: tally.steps.to_string(),
            longest: tally.outages.longest().0,
            outages: tally.outages.counts().collect(),
            causes: tally.causes.iter().map(|(count, together)| (*count, together.to_string())).collect(),
            work: tally.work.iter().map(PackageTotalsV1::from_tally).collect(),
        }
    }

    /// Parses the counts and sums of this part (shard) of a Monte Carlo sample, for merging. Returns `None`
    /// if its fields are malformed or inconsistent.
    pub(crate) fn tally(&self) -> Option<Tally> {
        let causes = self.causes.iter().map(|(count, together)| Some((*count, together.parse().ok()?)));
        let fits = self.schema == SCHEMA
            && self.causes.len() == self.study.failures.len() + 1
            && self.work.len() == self.study.packages.len()
            && self.flawless <= self.lives
            && self.shard[0] < self.shard[1];
        fits.then_some(Tally {
            lives: self.lives,
            flawless: self.flawless,
            down: parse_sum_and_squares(&self.down, &self.down_squares)?,
            looked_well: self.looked_well.parse().ok()?,
            outages: Histogram::of(self.outages.iter().copied(), Millis(self.longest))?,
            causes: causes.collect::<Option<Vec<_>>>()?,
            work: self.work.iter().map(PackageTotalsV1::parse_tally).collect::<Option<Vec<_>>>()?,
            steps: self.steps.parse().ok()?,
        })
    }
}
