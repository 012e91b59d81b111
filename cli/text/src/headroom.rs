//! Words the time until a log is full, for answers and plans alike.

use callboard_sim::impact::headroom::{Headroom, HeldLog, describe_size};

use super::phrases::{display_host, join_list, name_few, quoted_name, singular_or_plural};

pub const NOT_CHECKED: &str = "free space was not checked";

pub fn name_absent(held: &HeldLog) -> String {
    join_list(held.absent.iter().map(|name| display_host(name)), "and")
}

pub fn while_absent(held: &HeldLog) -> String {
    match held.absent.len() {
        0 => "if no log is truncated".to_owned(),
        count => format!("while {} {} no data", name_absent(held), singular_or_plural(count, "gets", "get")),
    }
}

pub fn describe_unmeasured() -> String {
    format!("the primary's log grows while a replica is down; {NOT_CHECKED}")
}

/// Whether all logs have room for more than a week, also at their peak rate.
pub fn is_ample(headroom: &Headroom) -> bool {
    headroom.time() > Some(Headroom::HORIZON)
        && headroom.describe_peak().is_none()
        && headroom.left_out.is_empty()
}

/// Says what happens if the replicas `absent` stay down. `server` is the primary, ready for display.
pub fn describe_allowance(absent: &str, headroom: &Headroom, server: &str) -> String {
    format!("with {absent} down, {}", describe(headroom, server))
}

fn describe_peak(headroom: &Headroom) -> String {
    headroom.describe_peak().map_or_default(|peak| format!(" ({peak} at peak load)"))
}

/// Returns the time at peak load, if only that is within a week.
fn describe_only_peak(headroom: &Headroom) -> Option<String> {
    headroom.describe_peak().filter(|_| headroom.time() > Some(Headroom::HORIZON))
}

/// Says when writes stop and why, or else how much room there is. `server` is the primary, ready for display.
pub fn describe(headroom: &Headroom, server: &str) -> String {
    let limit = headroom.limit().describe(quoted_name);
    let Some(time) = headroom.time() else {
        if !headroom.left_out.is_empty() {
            return format!("the time until a log on {server} is full was not checked");
        }

        return format!("{server} has room for {} more of log, until {limit}", describe_size(headroom.room));
    };
    let peak = describe_peak(headroom);
    if is_ample(headroom) {
        return format!(
            "the transaction logs on {server} keep growing, but have room for {} (estimate)",
            headroom.describe_time(time)
        );
    }
    if let Some(peak) = describe_only_peak(headroom) {
        return format!("at peak load, writes on {server} stop after about {peak}, when {limit} (estimate)");
    }
    format!("writes on {server} stop after {}{peak}, when {limit} (estimate)", headroom.describe_time(time))
}

/// Says what the figure rests on, and what it leaves out.
pub fn describe_basis(headroom: &Headroom) -> String {
    let basis = match headroom.time() {
        Some(time) if describe_only_peak(headroom).is_some() => format!(
            "based on {}, if nothing else grows; at the usual load, there is room for {}",
            headroom.describe_basis(),
            headroom.describe_time(time)
        ),
        Some(_) => format!("based on {}, if nothing else grows", headroom.describe_basis()),
        None if !headroom.left_out.is_empty() => {
            "an estimate needs the size and the rate of every log".to_owned()
        }
        None => "the time was not checked: an estimate needs a day of log backups or of uptime".to_owned(),
    };
    if headroom.left_out.is_empty() {
        return basis;
    }
    let names = name_few(headroom.left_out.iter().map(|name| quoted_name(name)).collect(), "and");
    format!("{basis}; {names} {} not checked", singular_or_plural(headroom.left_out.len(), "was", "were"))
}
