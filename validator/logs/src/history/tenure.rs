//! Lists the periods for which a server was the primary of a group, or a node ran a clustered instance.

use std::collections::BTreeMap;

use super::records::{RecordId, Records};
use super::{Host, RoleKind, Step, starts};
use crate::incident::MAX_RECORD_GAP_MS;
use crate::observation::Observation;
use crate::servers::{PerServer, Server, ServerId};

/// The longest time after a takeover at which the old primary's own report still belongs to it.
pub(crate) const MAX_STALL_MS: i64 = 3_600_000;

/// One period in which a server had a role.
#[derive(Debug, Clone)]
pub(super) struct Tenure {
    pub(super) role: String,
    pub(super) kind: RoleKind,
    pub(super) server: ServerId,
    pub(super) host: Host,
    /// The record in which the server stopped being a secondary, if it was one before.
    pub(super) notice: Option<RecordId>,
    /// `None` if the logs begin later.
    pub(super) start: Option<RecordId>,
    /// The first record of the server that shows that it no longer has the role.
    pub(super) end: Option<RecordId>,
    /// The first record after the end in which the server is a secondary.
    pub(super) rejoin: Option<RecordId>,
}

/// The history of one role.
#[derive(Debug, Default)]
pub(super) struct RoleHistory {
    /// Oldest first.
    pub(super) tenures: Vec<Tenure>,
    /// The records in which a replica changes its state.
    pub(super) steps: Vec<RecordId>,
    /// The records in which the cluster gives the role to a node.
    pub(super) moves: Vec<RecordId>,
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
    notices: BTreeMap<RoleKey, RecordId>,
    was_secondary: bool,
}

/// Returns the history of each role, and marks the records of servers that are only secondaries.
pub(super) fn list(records: &mut Records, servers: &[Server]) -> Vec<RoleHistory> {
    let mut reader = Reader { servers, states: PerServer::new(servers), roles: BTreeMap::new() };
    for id in records.ids() {
        let (Some(server), Some(_)) = (records[id].server, records[id].time) else { continue };
        reader.read(records, id, server);
        let state = &reader.states[server];
        records[id].is_on_secondary = state.was_secondary && state.open.is_empty();
    }
    for (id, record) in records.iter().filter(|(_, record)| record.step == Some(Step::Moves)) {
        let Some(name) = &record.mentioned_names.role else { continue };
        if let Some(role) = reader.roles.get_mut(&(RoleKind::AvailabilityGroup, name.to_lowercase())) {
            role.moves.push(id);
        }
    }
    let mut roles: Vec<RoleHistory> = reader.roles.into_values().collect();
    roles.iter_mut().for_each(|role| put_late_reports_first(&mut role.tenures, records));
    roles
}

struct Reader<'a> {
    servers: &'a [Server],
    states: PerServer<ServerState>,
    roles: BTreeMap<RoleKey, RoleHistory>,
}

impl Reader<'_> {
    fn read(&mut self, records: &Records, id: RecordId, server: ServerId) {
        let record = &records[id];
        match (record.step, &record.mentioned_names.role) {
            (Some(Step::Stops), _) => self.end_all(server, id),
            (Some(Step::Starts { .. }), _) => {
                self.end_all(server, id);
                if !starts::fails(records, id) {
                    self.begin_instance(record, server, Some(id));
                }
            }
            (Some(Step::Head | Step::HeadAfterGap), _) => self.begin_instance(record, server, None),
            (Some(step), Some(group)) => self.read_replica(records, id, server, step, group),
            _ => {}
        }
    }

    fn read_replica(&mut self, records: &Records, id: RecordId, server: ServerId, step: Step, group: &str) {
        let key = (RoleKind::AvailabilityGroup, group.to_lowercase());
        self.roles.entry(key.clone()).or_default().steps.push(id);
        let host = self.servers[server].host();
        match step {
            Step::TakesOver => self.begin(group, &key, server, host, Some(id)),
            Step::Leaves(_) => {
                // A server that was told to stop may still log that it leaves.
                let ended_at = self.ended(server, &key).and_then(|tenure| tenure.end);
                let is_echo = ended_at.is_some_and(|end| records.elapsed(end, id) <= MAX_RECORD_GAP_MS);
                if !is_echo && !self.states[server].open.contains_key(&key) {
                    self.begin(group, &key, server, host, None);
                }
                self.end(server, &key, id);
            }
            Step::Waits => {
                self.end(server, &key, id);
                self.states[server].notices.entry(key).or_insert(id);
                self.states[server].was_secondary = true;
            }
            Step::Follows => {
                self.end(server, &key, id);
                if let Some(tenure) = self.ended(server, &key) {
                    tenure.rejoin = Some(id);
                }
                let state = &mut self.states[server];
                state.ended.remove(&key);
                state.notices.remove(&key);
                state.was_secondary = true;
            }
            _ => self.end(server, &key, id),
        }
    }

    fn begin_instance(&mut self, record: &Observation, server: ServerId, start: Option<RecordId>) {
        let Some(name) = self.servers[server].clustered_name(record.logging_node.as_deref()) else { return };
        let key = (RoleKind::Instance, name.to_lowercase());
        if let Some(node) =
            record.logging_node.clone().filter(|_| !self.states[server].open.contains_key(&key))
        {
            self.begin(name, &key, server, Host::Named(node), start);
        }
    }

    fn begin(&mut self, role: &str, key: &RoleKey, server: ServerId, host: Host, start: Option<RecordId>) {
        let state = &mut self.states[server];
        let tenures = &mut self.roles.entry(key.clone()).or_default().tenures;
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

    fn ended(&mut self, server: ServerId, key: &RoleKey) -> Option<&mut Tenure> {
        self.roles.get_mut(key)?.tenures.get_mut(*self.states[server].ended.get(key)?)
    }

    fn end(&mut self, server: ServerId, key: &RoleKey, id: RecordId) {
        let state = &mut self.states[server];
        if let Some((position, role)) = state.open.remove(key).zip(self.roles.get_mut(key)) {
            role.tenures[position].end = Some(id);
            state.ended.insert(key.clone(), position);
        }
    }

    fn end_all(&mut self, server: ServerId, id: RecordId) {
        while let Some(key) = self.states[server].open.keys().next().cloned() {
            self.end(server, &key, id);
        }
        self.states[server].notices.clear();
    }
}

/// Corrects the order where a stalled primary is first heard of after its successor has taken over.
fn put_late_reports_first(tenures: &mut [Tenure], records: &Records) {
    for position in 1..tenures.len() {
        let other = &tenures[position - 1];
        let late = &tenures[position];
        let (None, Some(report), Some(takeover)) = (late.start, late.end, other.start) else { continue };
        let is_recent = records.elapsed(takeover, report) <= MAX_STALL_MS;
        if is_recent && other.server != late.server && other.end.is_none_or(|end| end > report) {
            tenures.swap(position - 1, position);
        }
    }
}
