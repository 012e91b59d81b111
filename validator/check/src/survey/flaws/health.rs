//! The flaws that are states at the time of an export: of backups, databases, endpoints and Windows.

use std::collections::BTreeSet;

use callboard_sim::model::flaw::FlawKind;

use super::{FlawSearch, Placement};
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{folded, same_name};

impl FlawSearch<'_> {
    pub(super) fn check_pending_restart(&mut self, at: Placement) {
        let survey = self.survey;
        if let Some(pending) =
            survey.document.node[at.node].value.restart_pending.located().filter(|flag| flag.value.0)
        {
            self.add(at, FlawKind::RestartPending, &survey.nodes[at.node].name.value, pending.place);
        }
    }

    /// Any replica may take the backups, so only the histories of all show that none does. A contained group has a
    /// history of its own, and a distributed one has replicas in another cluster.
    pub(super) fn check_log_backups(&mut self, at: Placement) {
        let survey = self.survey;
        let group = &survey.document.resource[at.resource].value;
        if survey.is_contained(at.resource) || group.distributed_group.value().is_some() {
            return;
        }
        let histories: Option<Vec<_>> = survey
            .replicas_of(at.resource)
            .map(|replica| self.table_of(replica).log_backups.value())
            .collect();
        let Some(histories) = histories else { return };
        let taken: BTreeSet<String> =
            histories.into_iter().flatten().map(|name| folded(&name.value)).collect();
        for database in group.databases.value().into_iter().flatten() {
            if !taken.contains(&folded(&database.value)) {
                self.add(at, FlawKind::NoLogBackup, &database.value, database.place);
            }
        }
    }

    pub(super) fn check_primary_databases(
        &mut self,
        at: Placement,
        replica: &ReplicaFacts,
        primary: &ReplicaFacts,
    ) {
        let table = self.table_of(primary);
        let (kind, databases) = if replica.document_index == primary.document_index {
            (FlawKind::DatabaseSuspect, &table.suspect_databases)
        } else {
            (FlawKind::LongTransaction, &table.long_transactions)
        };
        for database in databases {
            self.add(at, kind, &database.value, database.place);
        }
    }

    /// A connection ends when either side restarts, so both sides have the flaw.
    pub(super) fn check_endpoints(&mut self, at: Placement, replica: &ReplicaFacts) {
        let own = self.table_of(replica);
        if let Some(stopped) = own.endpoint_stopped.located().filter(|flag| flag.value.0) {
            self.add(at, FlawKind::EndpointStopped, &replica.name.value, stopped.place);
        }
        for partner in &own.lacks_connect {
            self.add(at, FlawKind::PartnerLacksConnect, &partner.value, partner.place);
        }
        for host in self.survey.replicas_of(at.resource) {
            let table = self.table_of(host);
            if let Some(name) =
                table.lacks_connect.iter().find(|name| same_name(&name.value, &replica.name.value))
            {
                self.add(at, FlawKind::ConnectMissing, &host.name.value, name.place);
            }
            let Some(state) = table.endpoint_certificate.located() else { continue };
            if same_name(state.value, "expired") {
                self.add(at, FlawKind::EndpointCertificateExpired, &host.name.value, state.place);
            } else if same_name(state.value, "expiring") {
                self.add(at, FlawKind::EndpointCertificateExpiring, &host.name.value, state.place);
            }
        }
    }
}
