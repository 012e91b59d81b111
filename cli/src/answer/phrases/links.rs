//! Words the links of distributed availability groups.

use callboard_sim::model::distributed::{Link, LinkState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_text::phrases::{display_duration, display_host};

use super::wording::format_role;

fn name_distributed_group(link: &Link) -> String {
    let named =
        link.distributed_group.as_ref().map(|name| format!("the distributed AG {}", display_host(name)));
    named.unwrap_or_else(|| "a distributed AG".to_owned())
}

fn name_link(estate: &Estate, group: ResourceId, link: &Link) -> String {
    let own = format_role(estate, estate.resources[group].group);
    format!("the link between {own} and {} in {}", display_host(&link.partner), name_distributed_group(link))
}

pub(crate) fn describe_state(estate: &Estate, group: ResourceId, link: &Link) -> String {
    let state = match link.state {
        LinkState::Disconnected => "is disconnected",
        LinkState::Unhealthy => "is not synchronizing, or has not caught up",
        LinkState::Unread | LinkState::Healthy if link.backlog.is_some() => "is far behind",
        LinkState::Unread => "has no known state",
        LinkState::Healthy => "is healthy",
    };
    let backlog = link.backlog.unwrap_or_default();
    let unsent = backlog.send_queue.map(|size| format!("{} MB of unsent log", size / 1024));
    let redo = backlog.redo_time.map(|time| format!("{} of redo", display_duration(time)));
    let queues = Vec::from_iter(unsent.into_iter().chain(redo));
    let detail =
        if queues.is_empty() { String::new() } else { format!(", with up to {}", queues.join(" and ")) };
    format!("{} {state}{detail}", name_link(estate, group, link))
}

pub(crate) fn advise(link: &Link) -> String {
    let partner = display_host(&link.partner);
    if link.state == LinkState::Disconnected {
        format!(
            "check that {partner} is online, that each primary reaches the other's LISTENER_URL, and that its \
             service account has CONNECT on the other's endpoint"
        )
    } else if !link.state.is_broken() {
        format!("check the network to {partner}, and the disks and redo_queue_size of the side that receives")
    } else {
        format!(
            "check suspend_reason_desc and log_send_queue_size in sys.dm_hadr_database_replica_states, on the \
             primary here and on that of {partner}"
        )
    }
}

/// Returns a question for each link whose state no result shows.
pub(crate) fn describe_unread(estate: &Estate) -> impl Iterator<Item = String> {
    estate.links().filter(|(_, link)| link.state == LinkState::Unread).map(|(group, link)| {
        format!(
            "whether {} is synchronizing; run the current query of `callboard import --query` on the primary of each side",
            name_link(estate, group, link)
        )
    })
}

pub(crate) fn describe_other_sides(estate: &Estate) -> impl Iterator<Item = String> {
    estate.links().map(|(_, link)| {
        format!(
            "{}, the other side of {}; it needs a report of its own",
            display_host(&link.partner),
            name_distributed_group(link)
        )
    })
}
