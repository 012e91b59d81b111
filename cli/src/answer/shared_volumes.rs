//! The limit of the simulation for Cluster Shared Volumes.

use std::collections::BTreeSet;

use crate::text::phrases::name;

/// Names the behavior that is not simulated. Returns `None` if there is no volume.
pub(crate) fn not_simulated<'a>(volumes: impl IntoIterator<Item = &'a String>) -> Option<String> {
    let volumes: BTreeSet<&String> = volumes.into_iter().collect();
    let (first, more) = (name(volumes.first()?), volumes.len() - 1);
    let others = if more == 0 { String::new() } else { format!(" and {more} more") };
    Some(format!("the paused or redirected I/O of the roles that use Cluster Shared Volume {first}{others}"))
}

/// The same as a sentence of an answer.
pub(crate) fn note<'a>(volumes: impl IntoIterator<Item = &'a String>) -> Option<String> {
    not_simulated(volumes).map(|behavior| format!("Not simulated: {behavior}."))
}
