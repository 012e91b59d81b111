//! Divides the runs of a sample among several processes (shards).

use std::ops::Range;

use crate::error::Error;

/// Returns the consecutive run numbers of one shard. The sizes of shards differ by at most one.
pub fn share(runs: u64, [shard, of]: [u64; 2]) -> Range<u64> {
    let bound =
        |part: u64| u64::try_from(u128::from(runs) * u128::from(part) / u128::from(of)).unwrap_or(runs);
    bound(shard)..bound(shard + 1)
}

/// Parses `--shard I/N`. With `/N` alone, `I` comes from the job scheduler's environment variable.
pub fn parse(text: &str) -> Result<[u64; 2], Error> {
    let wrong = |help: &str| Error::Usage { what: "--shard", help: help.to_owned() };
    let (part, of) =
        text.split_once('/').ok_or_else(|| wrong("two numbers such as 0/8, or /8 in an array job"))?;
    let variable = |name| std::env::var(name).ok();
    let part = match part.trim() {
        "" => {
            variable("SLURM_ARRAY_TASK_ID").or_else(|| variable("JOB_COMPLETION_INDEX")).ok_or_else(|| {
                wrong(
                    "neither SLURM_ARRAY_TASK_ID nor JOB_COMPLETION_INDEX says which part this is: write it, \
                 such as 0/8",
                )
            })?
        }
        part => part.to_owned(),
    };
    match (part.trim().parse(), of.trim().parse()) {
        (Ok(part), Ok(of)) if part < of => Ok([part, of]),
        _ => Err(wrong("parts count from 0: the last of 8 is 7/8")),
    }
}
