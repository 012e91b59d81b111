//! Divides the Monte Carlo runs of `callboard sample` among several processes (shards).

use std::ops::Range;

use crate::error::Error;

/// Returns the consecutive run numbers that one shard simulates. The sizes of shards differ by at most one.
pub(crate) fn runs_of_shard(runs: u64, [shard, shard_count]: [u64; 2]) -> Range<u64> {
    let bound = |part: u64| {
        u64::try_from(u128::from(runs) * u128::from(part) / u128::from(shard_count)).unwrap_or(runs)
    };
    bound(shard)..bound(shard + 1)
}

/// Parses `--shard I/N`. With `/N` alone, `I` comes from the job scheduler's environment variable.
pub(crate) fn parse(text: &str) -> Result<[u64; 2], Error> {
    let usage_error = |help: &str| Error::Usage { what: "--shard", help: help.to_owned() };
    let (part, shard_count) =
        text.split_once('/').ok_or_else(|| usage_error("two numbers such as 0/8, or /8 in an array job"))?;
    let variable = |name| std::env::var(name).ok();
    let part = match part.trim() {
        "" => {
            variable("SLURM_ARRAY_TASK_ID").or_else(|| variable("JOB_COMPLETION_INDEX")).ok_or_else(|| {
                usage_error(
                    "neither SLURM_ARRAY_TASK_ID nor JOB_COMPLETION_INDEX says which part this is: write it, \
                 such as 0/8",
                )
            })?
        }
        part => part.to_owned(),
    };
    match (part.trim().parse(), shard_count.trim().parse()) {
        (Ok(part), Ok(shard_count)) if part < shard_count => Ok([part, shard_count]),
        _ => Err(usage_error("parts count from 0: the last of 8 is 7/8")),
    }
}
