//! Detects differences in timing settings, which would make the estates' times incomparable.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Timing;

use super::Column;
use crate::json::comparison::ValuePerEstateV1;

/// Maps each resource type to the start and stop times of its first resource.
fn timings_by_resource_type(estate: &Estate) -> BTreeMap<String, (&str, Timing, Timing)> {
    let mut times = BTreeMap::new();
    for resource in estate.resources.iter() {
        let own = (resource.type_name.as_str(), resource.online_time, resource.offline_time);
        times.entry(resource.type_name.to_lowercase()).or_insert(own);
    }
    times
}

/// Lists where the other estates differ from the first in Windows release, or in the times of a resource
/// type.
pub(super) fn describe_timing_differences(columns: &ValuePerEstateV1<Column>) -> Vec<String> {
    let first = columns.same.measured.estate();
    let own = timings_by_resource_type(first);
    let mut found = Vec::new();
    for (name, column) in columns.named().skip(1) {
        let other = column.measured.estate();
        if first.cluster.windows != other.cluster.windows {
            let (here, there) = (first.cluster.windows, other.cluster.windows);
            found.push(format!(
                "{name}: this estate runs Windows Server {there} and the first runs {here}, so their \
                 defaults can differ"
            ));
        }
        for (kind, (shown, online, offline)) in timings_by_resource_type(other) {
            let Some((_, own_online, own_offline)) = own.get(&kind) else { continue };
            if (online, offline) != (*own_online, *own_offline) {
                let times = |online: Timing, offline: Timing| {
                    format!("{}/{}", online.nominal().human_readable(), offline.nominal().human_readable())
                };
                found.push(format!(
                    "{name}: {shown} takes {} to come online/go offline, but {} in the first estate, so \
                     the times are not comparable",
                    times(online, offline),
                    times(*own_online, *own_offline)
                ));
            }
        }
    }
    found
}
