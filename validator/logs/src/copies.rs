//! Keeps one record of what SQL Server writes to its error log, to the Application log and to AlwaysOn_health.

use std::collections::{BTreeMap, BTreeSet};

use super::history::{Reason, Step};
use super::observation::Observation;
use super::read::LogKind;
use super::servers::{Server, ServerId};

/// The time by which two logs of one server may differ about one event.
const MAX_DIFFERENCE_MS: i64 = 5_000;
/// The same where a spreadsheet has dropped the seconds.
const MINUTE_MS: i64 = 60_000;

/// Gives each server of a timeline one id and one name, and each of its events one record.
pub(super) fn merge(records: &mut Vec<Observation>, servers: &mut [Server]) {
    let aliases = find_aliases(records, servers);
    for (alias, server) in &aliases {
        if servers[*server].name.is_none() && servers[*alias].name.is_some() {
            servers[*server].name = servers[*alias].name.clone();
            servers[*server].folder_name = None;
        }
    }
    let has_error_log = servers.iter().any(|server| server.has_error_log);
    let holders =
        BTreeSet::from_iter(records.iter().filter(|one| is_of_primary(one)).filter_map(|one| one.server));
    for record in records.iter_mut() {
        let Some(own) = record.server else { continue };
        let id = aliases.get(&own).copied().unwrap_or(own);
        let server = &servers[id];
        // A nameless Application log may be that of any server whose error log was read.
        let may_be_copy =
            has_error_log && !server.has_error_log && server.name.is_none() && !holders.contains(&id);
        record.server = if may_be_copy { None } else { Some(id) };
        record.logging_node = record.logging_node.take().or_else(|| server.node().map(str::to_owned));
    }
    drop_copies(records);
}

fn is_of_primary(record: &Observation) -> bool {
    matches!(record.step, Some(Step::TakesOver | Step::Leaves(_)))
}

/// The event that a record tells of, without the reason, which not every log gives.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Event {
    kind: &'static str,
    role: Option<String>,
}

impl Event {
    fn of(record: &Observation) -> Event {
        let kind = match record.step {
            Some(Step::Leaves(_)) => "leaves",
            _ => record.summary_template,
        };
        Event { kind, role: record.mentioned_names.role.as_ref().map(|role| role.to_lowercase()) }
    }
}

fn is_simultaneous(earlier: &Observation, later: &Observation) -> bool {
    let may_lack_seconds = earlier.log_kind == LogKind::Events && earlier.millis() % MINUTE_MS == 0;
    later.millis() - earlier.millis() <= if may_lack_seconds { MINUTE_MS } else { MAX_DIFFERENCE_MS }
}

/// Finds the servers that are another one under a second name, or without any. A group has one primary, so
/// two that get or lose that role at the same moment are the same.
fn find_aliases(records: &[Observation], servers: &[Server]) -> BTreeMap<ServerId, ServerId> {
    let mut aliases: BTreeMap<ServerId, ServerId> = BTreeMap::new();
    let mut latest = BTreeMap::new();
    let rank = |id: &ServerId| (!servers[*id].has_error_log, servers[*id].name.is_none(), *id);
    for record in records.iter().filter(|record| is_of_primary(record) && record.time.is_some()) {
        let Some(earlier) = latest.insert(Event::of(record), record) else { continue };
        let (Some(one), Some(other)) = (earlier.server, record.server) else { continue };
        let mut pair = [one, other].map(|id| aliases.get(&id).copied().unwrap_or(id));
        pair.sort_by_key(rank);
        let [server, alias] = pair;
        let computers = servers[server].computer().zip(servers[alias].computer());
        let may_be_same = computers.is_none_or(|(one, other)| one.eq_ignore_ascii_case(other));
        if server != alias && may_be_same && is_simultaneous(earlier, record) {
            aliases.values_mut().filter(|known| **known == alias).for_each(|known| *known = server);
            aliases.insert(alias, server);
        }
    }
    aliases
}

/// Ranks the copies of a record: a stated reason counts most, then the error log, whose lines people know.
fn merit(record: &Observation) -> (bool, bool) {
    (record.step != Some(Step::Leaves(Reason::Unstated)), record.log_kind == LogKind::SqlErrorLog)
}

/// Whether two error logs tell of starts that follow each other within seconds, as failed ones do.
fn is_next_start(earlier: &Observation, later: &Observation) -> bool {
    let times = earlier.time.zip(later.time);
    [earlier, later].iter().all(|one| one.log_kind == LogKind::SqlErrorLog)
        && matches!(later.step, Some(Step::Head | Step::Boots | Step::Stops | Step::Exits))
        && times.is_some_and(|(one, other)| {
            (1_000..MINUTE_MS).contains(&(one.to_millis() - other.to_millis()).abs())
        })
}

fn drop_copies(records: &mut Vec<Observation>) {
    let mut is_copy = vec![false; records.len()];
    let mut latest: BTreeMap<(ServerId, Event), usize> = BTreeMap::new();
    for (index, record) in records.iter().enumerate() {
        let Some(server) = record.server else { continue };
        let kept = latest.entry((server, Event::of(record))).or_insert(index);
        let earlier = &records[*kept];
        let is_other_log = earlier.file_index != record.file_index || earlier.log_kind != record.log_kind;
        let is_pasted_twice = *kept != index
            && record.time.is_some()
            && earlier.time == record.time
            && earlier.text == record.text;
        if is_pasted_twice
            || (is_other_log && is_simultaneous(earlier, record) && !is_next_start(earlier, record))
        {
            if merit(record) <= merit(earlier) {
                is_copy[index] = true;
                continue;
            }
            is_copy[*kept] = true;
        }
        *kept = index;
    }
    let mut is_copy = is_copy.into_iter();
    records.retain(|_| is_copy.next() == Some(false));
}
