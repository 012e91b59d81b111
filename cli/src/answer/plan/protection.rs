//! Says what a failure costs each availability group of a plan, today and afterwards.

use callboard_plan::planner::Plan;
use callboard_plan::planner::protection::Protection;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::join_list;
use callboard_validator::change::{LiveCluster, Setting};

/// Returns the sentences for the groups that a plan concerns.
pub(crate) fn protection_lines(plan: &Plan) -> Vec<Line> {
    let changes = || plan.steps.iter().flat_map(|step| &step.step.changes);
    let end = &plan.final_cluster;
    let mut lines = Vec::new();
    for group in AvailabilityGroupView::all(end.estate(), end.simulation().world()) {
        let name = &group.estate.resources[group.group.resource].name;
        let role = end.description().role_of(name);
        if !changes().any(|one| matches!(one.setting, Setting::Node(_)) || one.role() == Some(role)) {
            continue;
        }
        let of = |cluster: &LiveCluster| cluster.availability_group(name).map(describe);
        match (of(&plan.initial_cluster), describe(group)) {
            (Some(old), new) if old == new => {
                lines.push(Line::sentence(name, format!("{GROUP}, today and afterwards: {new}")));
            }
            (old, new) => {
                lines.extend(old.map(|old| Line::sentence(name, format!("{GROUP} today: {old}"))));
                lines.push(Line::sentence(name, format!("{GROUP} afterwards: {new}")));
            }
        }
    }
    lines
}

fn describe(group: AvailabilityGroupView<'_>) -> String {
    let (protection, any) = (Protection::of(group), |names: &[String]| join_list(names.to_vec(), "or"));
    let primary = &group.estate.replicas[group.primary()].server_name;
    let local = match &protection {
        Protection { automatic, .. } if !automatic.is_empty() => {
            format!("{} takes over automatically, and no data is lost", any(automatic))
        }
        Protection { lossless, .. } if !lossless.is_empty() => {
            format!("you can fail over manually to {}, and no data is lost", any(lossless))
        }
        _ if group.secondaries().any(|one| group.unfitness(one).is_none()) => {
            "only a forced failover helps, and it can lose data".to_owned()
        }
        _ => "no replica can take over".to_owned(),
    };
    let place = if group.estate.cluster.stated_sites().count() > 1 { "site" } else { "subnet" };
    let remote = match &protection.remote[..] {
        [] if group.estate.cluster.stated_sites().count() < 2 => String::new(),
        [] => " No other site has a current replica.".to_owned(),
        _ if protection.is_lossless_remotely() => format!(" Another {place} has all the data."),
        all => format!(" In another {place}, {} can take over, but may lack the latest data.", any(all)),
    };
    let unread = group.secondaries().filter(|one| group.world.replica(*one).sync_state_is_unknown);
    let unread: Vec<String> = unread.map(|one| group.estate.replicas[one].server_name.clone()).collect();
    let doubt = if unread.is_empty() {
        String::new()
    } else {
        format!(
            " The state of {} was not collected, and is assumed to be synchronized.",
            join_list(unread, "and")
        )
    };
    format!("if {primary} fails, {local}.{remote}{doubt}")
}
