//! The picture of a history: one lane for each server, and one column for each outage and for the time between two.
//!
//! Outages take seconds and lie hours apart, so the columns are not to scale.

use std::collections::BTreeMap;

use callboard_validator::logs::Host;
use serde::Serialize;

use super::{Intent, MAX_ROWS};
use crate::answer::incident::described::{DescribedChange, DescribedIncident};
use crate::answer::incident::rows::{fold_changes, group_by, name_roles};

/// The number of outages that fit side by side on a phone. Further ones get another chart.
const MAX_OUTAGES: usize = 6;
/// The limit on the charts of a page. Its table has every incident.
const MAX_CHARTS: usize = 40;

#[derive(Serialize)]
pub(super) struct Chart<'a> {
    role: String,
    is_continued: bool,
    outages: Vec<Outage<'a>>,
    lanes: Vec<Lane<'a>>,
}

#[derive(Clone, Serialize)]
struct Outage<'a> {
    /// The number of its incident.
    number: usize,
    intent: Intent,
    day: Option<String>,
    time: String,
    away: &'a str,
    #[serde(skip)]
    change: &'a DescribedChange,
}

#[derive(Serialize)]
struct Lane<'a> {
    server: &'a str,
    /// One for the time before each outage, and one for the time after the last.
    holds: Vec<Hold>,
}

/// Whether a server had the role between two outages.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Hold {
    Yes,
    No,
    Unknown,
}

/// Draws the changes of some numbered incidents, role by role. Roles with the same history share a chart.
pub(super) fn draw<'a>(incidents: &[(usize, &'a DescribedIncident)]) -> Vec<Chart<'a>> {
    let mut by_role: BTreeMap<String, (&'a str, Vec<Outage<'a>>)> = BTreeMap::new();
    for &(number, incident) in incidents {
        for row in fold_changes(&incident.changes).into_iter().take(MAX_ROWS) {
            let change = row.change;
            let outage = Outage {
                number,
                intent: incident.found.intent(),
                day: change.position().date(),
                time: change.position().time_of_day(),
                away: &change.cells.downtime,
                change,
            };
            for role in row.roles {
                by_role.entry(role.to_lowercase()).or_insert((role, Vec::new())).1.push(outage.clone());
            }
        }
    }
    let groups = group_by(by_role.into_values(), |(_, outages)| {
        Vec::from_iter(outages.iter().map(|one| (one.number, one.change.cells.clone())))
    });
    let mut charts = Vec::new();
    for mut alike in groups.into_iter().take(MAX_CHARTS) {
        let roles = name_roles(&Vec::from_iter(alike.iter().map(|(role, _)| *role)));
        let (_, mut outages) = alike.swap_remove(0);
        outages.sort_by_cached_key(|outage| outage.change.position().timestamp());
        charts
            .extend((0..outages.len()).step_by(MAX_OUTAGES).map(|first| Chart::new(&roles, &outages, first)));
    }
    charts.truncate(MAX_CHARTS);
    charts
}

/// Whether two logs mean one server. cluster.log has the node where an error log has the instance.
fn is_same(one: &Host, other: &Host) -> bool {
    match (one, other) {
        (Host::Named(a), Host::Named(b)) => a.eq_ignore_ascii_case(b) || one.is_on(b) || other.is_on(a),
        _ => one == other,
    }
}

impl<'a> Chart<'a> {
    fn new(roles: &str, all: &[Outage<'a>], first: usize) -> Chart<'a> {
        let end = all.len().min(first + MAX_OUTAGES);
        let mut servers: Vec<(&Host, &'a str)> = Vec::new();
        let changes = all[first..end].iter().map(|outage| outage.change);
        let ends = changes.flat_map(|change| {
            [(&change.found.from, &change.cells.from), (&change.found.to, &change.cells.to)]
        });
        for (host, name) in ends {
            if let Some(host) = host
                && !servers.iter().any(|(known, _)| is_same(known, host))
            {
                servers.push((host, name));
            }
        }
        servers.sort_by_key(|(_, name)| name.to_lowercase());
        let lane = |(host, server)| {
            let holds = (first..=end).map(|next| Hold::between(all[..next].last(), all.get(next), host));
            Lane { server, holds: holds.collect() }
        };
        Chart {
            role: roles.to_owned(),
            is_continued: first > 0,
            outages: all[first..end].to_vec(),
            lanes: servers.into_iter().map(lane).collect(),
        }
    }
}

impl Hold {
    /// If the role went to one server and then left another, a change in between is missing from the logs.
    fn between(previous: Option<&Outage<'_>>, next: Option<&Outage<'_>>, server: &Host) -> Hold {
        let is_it = |host: &Option<Host>| host.as_ref().is_some_and(|host| is_same(host, server));
        let got_it = previous.map(|outage| is_it(&outage.change.found.to) && !outage.change.has_failed());
        let lost_it = next.map(|outage| is_it(&outage.change.found.from));
        let is_same_incident = previous.zip(next).is_some_and(|(one, other)| one.number == other.number);
        match (got_it, lost_it) {
            (Some(false), _) if is_same_incident => Hold::No,
            (Some(got), Some(lost)) if got != lost => Hold::Unknown,
            (Some(true), _) | (_, Some(true)) => Hold::Yes,
            _ => Hold::No,
        }
    }
}
