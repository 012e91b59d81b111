//! The keys of a replica for its permissions, endpoint and databases, and the list of those that were `checked`.

use std::collections::BTreeSet;

use callboard_check::words::names::{folded, same_name};
use callboard_check::words::releases::parse_sql_release;
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::replica_health::SUSPENDED_BY_USER;
use callboard_sim::model::replica_health::{EndpointFault, LoginFault, ReplicaCheck, UnusableState};
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::unknown::{WarnedState, WarningKind};

use super::fact::{InstanceFact, Subject};
use super::part::Part;
use super::permissions::{SystemAccess, may_connect, relies_on_shared_account};
use super::{Group, Replica, settings};
use crate::databases::WARNING_PROPERTIES;
use crate::inventory::{Fact, FactValue, Inventory};
use crate::notes::{Note, Notes};
use crate::numbers::parse_whole;
use crate::record::ObjectKind;
use crate::replica_states::is_resolving;

/// The time before the expiry of a certificate from which it is a warning, in minutes (assumed).
const EXPIRY_NOTICE: i64 = 30 * 24 * 60;
/// The age from which a transaction is long, in minutes (assumed).
const LONG_TRANSACTION: i64 = 10;

/// `with_space` names the replicas whose free space was read in full.
pub(super) fn add(group: &Group<'_>, with_space: &[&String], inventory: &mut Inventory, notes: &mut Notes) {
    let databases = group.databases.iter().map(|name| folded(name)).collect();
    for replica in &group.replicas {
        let listing = replica.instance.and_then(|one| one.all_listings().next());
        let place = listing.map_or_default(|one| one.place());
        let mut writer =
            Writer { group, databases: &databases, replica, inventory, place, checked: Vec::new() };
        writer.add_causes();
        if listing.is_some() {
            writer.add_system_access(notes);
            writer.add_endpoint();
            writer.report_missing_grant(notes);
            writer.add_databases();
            writer.checked.extend(with_space.contains(&&replica.name).then_some(ReplicaCheck::Space));
            writer.add_checked();
        }
    }
}

struct Writer<'a> {
    group: &'a Group<'a>,
    /// The folded names of the group's databases.
    databases: &'a BTreeSet<String>,
    replica: &'a Replica<'a>,
    inventory: &'a mut Inventory,
    place: String,
    checked: Vec<ReplicaCheck>,
}

fn list<'a>(names: impl Iterator<Item = &'a String>) -> Option<FactValue> {
    Some(FactValue::List(BTreeSet::from_iter(names).into_iter().cloned().collect()))
}

impl<'a> Writer<'a> {
    fn set(&mut self, key: &str, value: Option<FactValue>) {
        let fact = Fact { value: value.unwrap_or(FactValue::LeftOut), at: self.place.clone() };
        settings::set(self.group, self.replica, key, fact, self.inventory);
    }

    fn primary(&self) -> Option<&'a Replica<'a>> {
        self.group.replicas.iter().find(|one| one.is_primary)
    }

    fn rows(&self, subject: Subject) -> Vec<&'a InstanceFact> {
        self.replica.instance.into_iter().flat_map(|one| one.rows(subject)).collect()
    }

    fn rows_of_databases(&self, subject: Subject) -> Vec<&'a InstanceFact> {
        self.rows(subject).into_iter().filter(|row| self.databases.contains(&folded(&row.name))).collect()
    }

    fn add_system_access(&mut self, notes: &mut Notes) {
        let access = SystemAccess::of(self.group, self.replica);
        self.checked.extend(access.as_ref().map(|_| ReplicaCheck::Permissions));
        let lack = access.filter(|access| !access.is_sufficient());
        let login =
            lack.as_ref().and_then(|lack| lack.login).map(|fault| LoginFault::NAMED[fault as usize].0);
        if login.is_some() {
            let text = format!(
                r"`{}` has no enabled login NT AUTHORITY\SYSTEM; create or enable it before you grant its permissions",
                self.replica.name
            );
            notes.push_stated_fault(&self.place, text);
        }
        self.set("system-login", login.map(FactValue::from_text));
        self.set(
            "granted-to-system",
            lack.map(|lack| FactValue::List(lack.granted.into_iter().map(str::to_owned).collect())),
        );
    }

    /// Returns whether a replica is NOT SYNCHRONIZING, and no state of its databases explains that.
    fn is_stalled(&self, replica: &Replica<'_>) -> bool {
        let reasons =
            ["missing-databases", UnusableState::Reverting.key(), UnusableState::Initializing.key()];
        self.inventory.get(ObjectKind::Replica, &[&self.group.name, &replica.name]).is_some_and(|one| {
            one.text_fact("synchronization-state") == Some(SynchronizationState::NotSynchronizing.name())
                && reasons.iter().all(|key| one.list_fact(key).is_none())
        })
    }

    /// A replica that does get data refutes any such fault.
    fn endpoint_fault(&self) -> Option<EndpointFault> {
        let own = self.replica.exact(Part::Endpoint)?.rows(Subject::Endpoint).next();
        let is_cut_off = if self.replica.is_primary {
            self.group.replicas.len() > 1
                && self.group.replicas.iter().all(|one| one.is_primary || self.is_stalled(one))
        } else {
            self.is_stalled(self.replica)
        };
        if !is_cut_off {
            return None;
        }
        let Some(own) = own else { return Some(EndpointFault::Missing) };
        let other = self.primary()?.exact(Part::Endpoint)?.rows(Subject::Endpoint).next()?;
        let offers = |row: &InstanceFact, kind: &str| {
            row.name.contains(kind) || kind != "CERTIFICATE" && row.name.contains("NEGOTIATE")
        };
        let agree = own.name == other.name
            || ["NTLM", "KERBEROS", "CERTIFICATE"]
                .iter()
                .any(|kind| offers(own, kind) && offers(other, kind));
        (!agree).then_some(EndpointFault::Authentication)
    }

    fn add_endpoint(&mut self) {
        let fault = self.endpoint_fault().map(|fault| EndpointFault::NAMED[fault as usize].0);
        self.set("endpoint-fault", fault.map(FactValue::from_text));
        let is_stopped = self.rows(Subject::Endpoint).iter().any(|row| row.state != "STARTED");
        self.set("endpoint-stopped", is_stopped.then_some(FactValue::Flag(true)));
        let minutes = self.rows(Subject::Certificate).iter().filter_map(|row| parse_whole(&row.detail)).min();
        let state = minutes.map(|minutes| match minutes {
            ..=0 => "expired",
            1..=EXPIRY_NOTICE => "expiring",
            _ => "valid",
        });
        self.set("endpoint-certificate", state.map(FactValue::from_text));
        let partners = self.group.replicas.iter().filter(|one| one.name != self.replica.name);
        let access: Vec<_> =
            partners.map(|partner| (&partner.name, may_connect(self.replica, partner))).collect();
        self.set(
            "lacks-connect",
            list(access.iter().filter(|(_, may)| *may == Some(false)).map(|(name, _)| *name)),
        );
        if access.iter().all(|(_, may)| may.is_some()) {
            self.checked.push(ReplicaCheck::Connect);
        }
    }

    /// A shared account is taken to need no CONNECT permission only while the replicas are connected.
    fn report_missing_grant(&self, notes: &mut Notes) {
        let Some(primary) = self.primary().filter(|_| !self.replica.is_primary) else { return };
        let [.., disconnected] = WARNING_PROPERTIES;
        let imported = self.inventory.get(ObjectKind::Replica, &[&self.group.name, &self.replica.name]);
        let is_disconnected = imported.is_some_and(|one| one.text_fact(disconnected).is_some());

        if is_disconnected
            && (relies_on_shared_account(primary, self.replica)
                || relies_on_shared_account(self.replica, primary))
        {
            let text = format!(
                "whether the service account of `{}` and `{}` needs CONNECT on their endpoints; no such \
                 permission was found",
                primary.name, self.replica.name
            );
            let state = WarnedState::of_node(WarningKind::NoConnectGrant, &self.replica.name);
            if notes.exclusions.iter().all(|note| note.state.as_ref() != Some(&state)) {
                notes.exclusions.push(Note::of_state(&self.place, text, state));
            }
        }
    }

    fn is_newer_than_primary(&self) -> bool {
        let release = |name: &str| {
            parse_sql_release(self.inventory.get(ObjectKind::Instance, &[name])?.text_fact("ProductVersion")?)
        };
        let primary = self.primary().and_then(|primary| release(&primary.name));
        primary.is_some() && release(&self.replica.name) > primary
    }

    fn add_databases(&mut self) {
        if self.replica.exact(Part::Health).is_some() {
            let states = self.rows_of_databases(Subject::DatabaseState).into_iter();
            // A secondary passes through the other states in normal work.
            let must_be_online = self.replica.is_primary || self.is_stalled(self.replica);
            // A RESOLVING replica cannot recover its databases, so they wait in RECOVERY_PENDING.
            let imported = self.inventory.get(ObjectKind::Replica, &[&self.group.name, &self.replica.name]);
            let only_waits = imported.is_some_and(is_resolving);
            let is_newer = self.is_newer_than_primary();
            let suspect = states.filter(|row| match row.state.as_str() {
                "ONLINE" => false,
                "RECOVERY_PENDING" | "RECOVERING" if only_waits => false,
                // An upgraded secondary stays in recovery until the failover (`ag:AG-134`).
                "RECOVERING" if is_newer => false,
                state => must_be_online || UnusableState::named(state).is_some(),
            });
            let has_other_state = suspect.clone().any(|row| row.state != UnusableState::Suspect.name());
            self.set(
                "suspect-states",
                list(suspect.clone().map(|row| &row.state)).filter(|_| has_other_state),
            );
            self.set(UnusableState::Suspect.key(), list(suspect.map(|row| &row.name)));
        }
        let is_primary = self.replica.is_primary;
        let waits = self.rows_of_databases(Subject::LogWait).into_iter();
        let held = waits.clone().filter(|row| row.state != "LOG_BACKUP").map(|row| &row.name);
        self.set("held-logs", list(held).filter(|_| is_primary && self.databases.len() > 1));
        self.set("log-reuse-waits", list(waits.map(|row| &row.state)).filter(|_| is_primary));
        let open = self.rows_of_databases(Subject::Transaction).into_iter();
        let long =
            open.filter(|row| parse_whole(&row.detail).is_some_and(|minutes| minutes >= LONG_TRANSACTION));
        self.set("long-transactions", list(long.map(|row| &row.name)).filter(|_| is_primary));
        let others = self.rows(Subject::Object(ServerObjectKind::Database)).into_iter();
        self.set("other-databases", list(others.map(|row| &row.name)));
    }

    /// Returns what the replica says about itself, or else what the primary says about it.
    fn cause(&self, subject: Subject) -> Option<&'a str> {
        let instances = self.replica.instance.into_iter().chain(self.primary().and_then(|one| one.instance));
        let rows = instances.flat_map(|one| one.rows(subject));
        let own =
            rows.filter(|row| self.group.has_id(&row.detail) && same_name(&row.state, &self.replica.name));
        // One database that a person has suspended must not hide another that SQL Server has.
        own.map(|row| row.name.as_str()).min_by_key(|name| *name == SUSPENDED_BY_USER)
    }

    fn add_causes(&mut self) {
        self.set("suspend-reason", self.cause(Subject::SuspendReason).map(FactValue::from_text));
        self.set("connect-error", self.cause(Subject::ConnectError).map(FactValue::from_text));
        self.set("send-queue", self.cause(Subject::SendQueue).and_then(parse_whole).map(FactValue::Number));
    }

    fn add_checked(&mut self) {
        let own = |part| self.replica.exact(part).is_some();
        let on_primary = |part| self.primary().is_some_and(|primary| primary.exact(part).is_some());
        // Without the right to see databases, their lists are empty and give no error.
        let sees_databases = own(Part::DATABASES);
        let read = [
            (
                ReplicaCheck::Settings,
                sees_databases
                    && own(Part::DatabaseSettings)
                    && on_primary(Part::DatabaseSettings)
                    && on_primary(Part::DATABASES),
            ),
            (ReplicaCheck::Redo, own(Part::Sessions) || on_primary(Part::Sessions)),
            (ReplicaCheck::Endpoint, own(Part::Endpoint)),
            (ReplicaCheck::DatabaseStates, sees_databases && own(Part::Health)),
            (ReplicaCheck::Transactions, sees_databases && own(Part::Transactions)),
        ];
        self.checked.extend(read.into_iter().filter_map(|(check, is_read)| is_read.then_some(check)));
        self.checked.sort();
        self.set(
            "checked",
            Some(FactValue::List(self.checked.iter().map(|check| check.name().to_owned()).collect())),
        );
    }
}
