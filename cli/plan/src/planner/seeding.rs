//! How a secondary is reached and gets its databases, where the estates do not say.

use callboard_sim::model::ids::Id;
use callboard_validator::change::{Key, LiveCluster, SqlOption};
use callboard_validator::words::keywords::same_word;

const DEFAULT_ENDPOINT_PORT: u16 = 5022;

/// Returns the seeding mode that the cluster, or else the desired estate, states for a replica.
pub(crate) fn stated_seeding_mode<'a>(
    cluster: &'a LiveCluster,
    group: &str,
    replica: &str,
) -> Option<&'a str> {
    [cluster.description(), cluster.addable_objects()]
        .into_iter()
        .find_map(|one| one.replica_table(group, replica)[Key::SeedingMode].as_str())
}

/// Returns true if SQL Server copies databases to a replica by itself. A plan prefers that, because it needs
/// no place for backups.
pub(crate) fn is_seeded_automatically(cluster: &LiveCluster, group: &str, replica: &str) -> bool {
    SqlOption::of(Key::SeedingMode).is_some_and(|option| option.exists_in(cluster.group_release(group)))
        && stated_seeding_mode(cluster, group, replica).is_none_or(|mode| same_word(mode, "AUTOMATIC"))
}

/// Returns the stated ENDPOINT_URL of a replica, or else its host with the domain and port of another
/// replica, or with the usual port.
pub(crate) fn endpoint_url(cluster: &LiveCluster, group: &str, replica: &str) -> String {
    let stated = |name: &str| {
        let likely = cluster.find_replica(group, name).map_or(0, |(_, id)| id.index());
        cluster.description().replica_table_near(likely, group, name)[Key::EndpointUrl].as_str()
    };
    let after_host = |name: &String| {
        let (_, rest) = stated(name)?.split_once("://")?;
        rest.get(name.split('\\').next()?.len()..).filter(|rest| rest.starts_with(['.', ':']))
    };
    stated(replica).map_or_else(
        || {
            let usual = format!(":{DEFAULT_ENDPOINT_PORT}");
            let replicas = cluster.availability_group(group).into_iter().flat_map(|view| {
                view.group.replicas.iter().map(move |id| &view.estate.replicas[*id].server_name)
            });
            let rest = replicas.filter_map(after_host).next().unwrap_or(&usual);
            format!("TCP://{}{rest}", replica.split('\\').next().unwrap_or_default())
        },
        str::to_owned,
    )
}

pub(crate) fn endpoint_port(url: &str) -> Option<u16> {
    url.rsplit_once(':')?.1.trim().parse().ok()
}
