//! Lists the periods for which a server was the primary of a group, or a node ran a clustered instance.

use std::collections::BTreeMap;

use super::{Host, RoleKind, Step};
use crate::logs::incident::MAX_RECORD_GAP_MS;
use crate::logs::observation::Observation;
use crate::logs::servers::Server;

/// The longest time after a takeover at which the old primary's own report still belongs to it.
pub(super) const MAX_STALL_MS: i64 = 3_600_000;

/// One period in which a server had a role. The numbers are indexes of records.
#[derive(Debug, Clone)]
pub(super) struct Tenure {
    pub(super) role: String,
    pub(super) kind: RoleKind,
    pub(super) server: usize,
    pub(super) host: Host,
    /// The record in which the server stopped being a secondary, if it was one before.
    pub(super) notice: Option<usize>,
    /// `None` if the logs begin later.
    pub(super) start: Option<usize>,
    /// The first record of the server that shows that it no longer has the role.
    pub(super) end: Option<usize>,
    /// The first record after the end in which the server is a secondary.
    pub(super) rejoin: Option<usize>,
}

/// The history of one role.
#[derive(Debug, Default)]
pub(super) struct RoleHistory {
    /// Oldest first.
    pub(super) tenures: Vec<Tenure>,
    /// The indexes of the records in which a replica changes its state.
    pub(super) steps: Vec<usize>,
}

/// A kind of role, and its name in lower case.
type RoleKey = (RoleKind, String);

/// The state of one server while the records are read.
#[derive(Default, Clone)]
struct ServerState {
    /// The position of each tenure that has not ended.
    open: BTreeMap<RoleKey, usize>,
    /// The position of each tenure that has ended, until the server has a role in that group again.
    ended: BTreeMap<RoleKey, usize>,
    notices: BTreeMap<RoleKey, usize>,
    was_secondary: bool,
}

/// Returns the history of each role, and marks the records of servers that are only secondaries.
pub(super) fn list(records: &mut [Observation], servers: &[Server]) -> Vec<RoleHistory> {
    let mut reader =
        Reader { servers, states: vec![ServerState::default(); servers.len()], roles: BTreeMap::new() };
    for index in 0..records.len() {
        let Some(server) = records[index].server.filter(|_| records[index].time.is_some()) else { continue };
        reader.read(records, index, server);
        let state = &reader.states[server];
        records[index].is_on_secondary = state.was_secondary && state.open.is_empty();
    }
    let mut roles: Vec<RoleHistory> = reader.roles.into_values().collect();
    roles.iter_mut().for_each(|role| put_late_reports_first(&mut role.tenures, records));
    roles
}

struct Reader<'a> {
    servers: &'a [Server],
    states: Vec<ServerState>,
    roles: BTreeMap<RoleKey, RoleHistory>,
}

impl Reader<'_> {
    fn read(&mut self, records: &[Observation], index: usize, server: usize) {
        let record = &records[index];
        match (record.step, &record.mentioned_names.role) {
            (Some(Step::Stops), _) => self.end_all(server, index),
            (Some(Step::Starts { .. }), _) => {
                self.end_all(server, index);
                self.begin_instance(record, server, Some(index));
            }
            (Some(Step::Head | Step::HeadAfterGap), _) => self.begin_instance(record, server, None),
            (Some(step), Some(group)) => self.read_replica(records, index, server, step, group),
            _ => {}
        }
    }

    fn read_replica(
        &mut self,
        records: &[Observation],
        index: usize,
        server: usize,
        step: Step,
        group: &str,
    ) {
        let key = (RoleKind::AvailabilityGroup, group.to_lowercase());
        self.roles.entry(key.clone()).or_default().steps.push(index);
        let host = self.servers[server].host();
        match step {
            Step::TakesOver => self.begin(group, &key, server, host, Some(index)),
            Step::Leaves(_) => {
                // A server that was told to stop may still log that it leaves.
                let ended_at = self.ended(server, &key).and_then(|tenure| tenure.end);
                let is_echo = ended_at
                    .is_some_and(|end| records[index].millis() - records[end].millis() <= MAX_RECORD_GAP_MS);
                if !is_echo && !self.states[server].open.contains_key(&key) {
                    self.begin(group, &key, server, host, None);
                }
                self.end(server, &key, index);
            }
            Step::Waits => {
                self.end(server, &key, index);
                self.states[server].notices.entry(key).or_insert(index);
                self.states[server].was_secondary = true;
            }
            Step::Follows => {
                self.end(server, &key, index);
                if let Some(tenure) = self.ended(server, &key) {
                    tenure.rejoin = Some(index);
                }
                let state = &mut self.states[server];
                state.ended.remove(&key);
                state.notices.remove(&key);
                state.was_secondary = true;
            }
            _ => self.end(server, &key, index),
        }
    }

    fn begin_instance(&mut self, record: &Observation, server: usize, start: Option<usize>) {
        let Some(name) = self.servers[server].clustered_name(record.logging_node.as_deref()) else { return };
        let key = (RoleKind::Instance, name.to_lowercase());
        if let Some(node) =
            record.logging_node.clone().filter(|_| !self.states[server].open.contains_key(&key))
        {
            self.begin(name, &key, server, Host::Named(node), start);
        }
    }

    fn begin(&mut self, role: &str, key: &RoleKey, server: usize, host: Host, start: Option<usize>) {
        let (state, tenures) =
            (&mut self.states[server], &mut self.roles.entry(key.clone()).or_default().tenures);
        state.ended.remove(key);
        state.open.insert(key.clone(), tenures.len());
        state.was_secondary = false;
        let notice = state.notices.remove(key).filter(|_| start.is_some());
        if tenures.is_empty() {
            // The usual room for four would be most of the memory that logs with many roles take.
            tenures.reserve_exact(1);
        }
        tenures.push(Tenure {
            role: role.to_owned(),
            kind: key.0,
            server,
            host,
            notice,
            start,
            end: None,
            rejoin: None,
        });
    }

    fn ended(&mut self, server: usize, key: &RoleKey) -> Option<&mut Tenure> {
        self.roles.get_mut(key)?.tenures.get_mut(*self.states[server].ended.get(key)?)
    }

    fn end(&mut self, server: usize, key: &RoleKey, index: usize) {
        let state = &mut self.states[server];
        if let Some((position, role)) = state.open.remove(key).zip(self.roles.get_mut(key)) {
            role.tenures[position].end = Some(index);
            state.ended.insert(key.clone(), position);
        }
    }

    fn end_all(&mut self, server: usize, index: usize) {
        while let Some(key) = self.states[server].open.keys().next().cloned() {
            self.end(server, &key, index);
        }
        self.states[server].notices.clear();
    }
}

/// Corrects the order where a stalled primary is first heard of after its successor has taken over.
fn put_late_reports_first(tenures: &mut [Tenure], records: &[Observation]) {
    for position in 1..tenures.len() {
        let (other, late) = (&tenures[position - 1], &tenures[position]);
        let (None, Some(report), Some(takeover)) = (late.start, late.end, other.start) else { continue };
        let is_recent = records[report].millis() - records[takeover].millis() <= MAX_STALL_MS;
        if is_recent && other.server != late.server && other.end.is_none_or(|end| end > report) {
            tenures.swap(position - 1, position);
        }
    }
}
