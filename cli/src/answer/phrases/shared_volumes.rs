//! Clauses that say which behavior of Cluster Shared Volumes is not simulated.

use std::collections::BTreeSet;

use callboard_text::phrases::quoted_name;

/// Names the behavior of these Cluster Shared Volumes that is not simulated; `None` if there is no volume.
pub(crate) fn describe_unsimulated_volume_behavior<'a>(
    volumes: impl IntoIterator<Item = &'a String>,
) -> Option<String> {
    let volumes: BTreeSet<&String> = volumes.into_iter().collect();
    let (first, more) = (quoted_name(volumes.first()?), volumes.len() - 1);
    let others = if more == 0 { String::new() } else { format!(" and {more} more") };
    Some(format!("the paused or redirected I/O of the roles that use Cluster Shared Volume {first}{others}"))
}

/// Returns a clause that says which behavior of these Cluster Shared Volumes is not simulated; `None` if
/// there is no volume.
pub(crate) fn unsimulated_volume_note<'a>(volumes: impl IntoIterator<Item = &'a String>) -> Option<String> {
    describe_unsimulated_volume_behavior(volumes).map(|behavior| format!("{behavior} is not simulated"))
}
