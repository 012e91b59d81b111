//! Decides whether the facts of a cause were read, so that their absence rules it out.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{FlawCheck, meaning_of_flaw};
use callboard_sim::model::availability_group::{AvailabilityGroup, Replica, SynchronizationState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{CheckedNodes, FlawKind};
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::unknown::WarningKind;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::{Defect, Diagnosis};
use callboard_validator::finding::{NotChecked, SkipReason};
use callboard_validator::words::names::same_name;

use crate::checkup::Exam;
use crate::checkup::causes::{Evidence, failed_beside};
use crate::reference::complaints::{Need, Sign, UsualCause, all_causes};
use crate::store_access::verdicts_today;

pub(super) struct Coverage<'a> {
    estate: &'a Estate,
    diagnosis: &'a Diagnosis,
    skipped: &'a [NotChecked],
    evidence: Evidence,
    /// Whether the import has left nothing open that could hide a fault.
    is_whole: bool,
}

impl<'a> Coverage<'a> {
    pub(super) fn new(exam: &'a Exam, skipped: &'a [NotChecked]) -> Coverage<'a> {
        // A warning that states a cause tells what was read, and not what was left out.
        let mut read = exam.clone();
        read.estate.import_warnings.retain(|warning| {
            let mut stated = all_causes().filter_map(|cause| cause.import_warning);
            warning.could_decide
                && !stated.any(|kind| warning.state.as_ref().is_some_and(|state| state.kind == kind))
        });
        Coverage {
            estate: &exam.estate,
            diagnosis: &exam.diagnosis,
            skipped,
            evidence: Evidence::of(&read),
            is_whole: read.estate.import_warnings.is_empty(),
        }
    }

    pub(super) fn has(&self, cause: &UsualCause, roles: &[GroupId]) -> bool {
        cause.label.is_some()
            && cause.keys.iter().all(|key| self.has_key(key, roles))
            && cause.needs.iter().all(|need| self.meets(*need, roles))
            && cause.faults.iter().all(|kind| self.has_fault(*kind, roles))
            && cause.sign.is_none_or(|sign| self.has_sign(sign, roles))
            && (cause.log_waits.is_empty() || self.primaries(roles, has_health))
    }

    fn has_key(&self, key: &str, roles: &[GroupId]) -> bool {
        !self
            .estate
            .unknown
            .iter()
            .any(|fact| fact.key == key && fact.role(self.estate).is_none_or(|role| roles.contains(&role)))
    }

    fn has_fault(&self, kind: CauseKind, roles: &[GroupId]) -> bool {
        match kind {
            CauseKind::Flaw(kind) => self.has_flaw(kind, roles),
            CauseKind::Gap(kind) => self.has_compared(kind, roles),
            CauseKind::Rule(code) => {
                self.is_whole
                    && !self.skipped.iter().any(|one| one.code == code && one.why == SkipReason::Unknown)
            }
            // The lists themselves show this, whatever else makes a failover doubtful.
            CauseKind::NotPossibleOwner if roles.iter().all(|role| self.has_several_owners(*role)) => {
                self.is_whole
            }
            other => self.evidence.was_read(&CauseId::new(other)),
        }
    }

    fn has_several_owners(&self, role: GroupId) -> bool {
        let group = self.estate.availability_group_in_role(role);
        possible_owners(self.estate, role).len() > 1
            && group.and_then(|one| one.initial_possible_owners).is_none_or(|owners| owners.len() > 1)
    }

    /// Whether the votes after each loss are known. A doubt whether a role works on its new node changes none.
    fn has_votes(&self) -> bool {
        let mut doubts = self.diagnosis.losses.iter().filter_map(|loss| loss.doubt.as_ref());
        self.is_whole
            && !self.diagnosis.defects.contains(&Defect::NoQuorum)
            && doubts.all(|doubt| {
                doubt.facts.is_empty()
                    && !doubt.evidence.is_empty()
                    && doubt.evidence.iter().all(|one| one.doubted_role(self.estate).is_some())
            })
    }

    fn has_flaw(&self, kind: FlawKind, roles: &[GroupId]) -> bool {
        match meaning_of_flaw(kind).check {
            FlawCheck::Replica(ReplicaCheck::Transactions) => {
                self.primaries(roles, |one| one.health.checked.contains(&ReplicaCheck::Transactions))
            }
            FlawCheck::Replica(ReplicaCheck::Connect) if self.may_lack_connect(roles) => false,
            FlawCheck::Replica(check) => self.replicas(roles, |one| one.health.checked.contains(&check)),
            FlawCheck::LogBackups => self.replicas(roles, |one| one.log_backups.is_some()),
            FlawCheck::Cluster => self.is_whole,
            FlawCheck::Nothing => false,
            FlawCheck::Services
            | FlawCheck::Agent
            | FlawCheck::Folders
            | FlawCheck::Certificate
            | FlawCheck::Directory => roles.iter().flat_map(|role| self.nodes_of(*role).iter()).all(|node| {
                let name = &self.estate.cluster.nodes[node].name;
                self.evidence.was_read(&CauseId::from_flaw(kind, "", name, name))
            }),
        }
    }

    /// Whether a disconnected replica has no CONNECT permission, which it may not need under a shared account.
    fn may_lack_connect(&self, roles: &[GroupId]) -> bool {
        let states = self.estate.import_warnings.iter().filter_map(|warning| warning.state.as_ref());
        let mut doubts = states.filter(|state| state.kind == WarningKind::NoConnectGrant);
        doubts.any(|doubt| !self.replicas(roles, |one| !same_name(&one.server_name, &doubt.object)))
    }

    /// Of an object that differs although nobody was seen to need it, only the user knows whether it matters.
    fn has_compared(&self, kind: ServerObjectKind, roles: &[GroupId]) -> bool {
        self.replicas(roles, |one| one.compared.contains(&kind))
            && self.groups(roles, |group| {
                group.kinds_left_behind().any(|own| own == kind)
                    && group.server_objects.iter().all(|one| one.kind != kind || one.is_needed)
            })
    }

    fn has_sign(&self, sign: Sign, roles: &[GroupId]) -> bool {
        let has_states = self.has_key("state", roles);
        // Without quorum, the list of defects has no single resources.
        let has_resource_states = has_states && !self.diagnosis.defects.contains(&Defect::NoQuorum);
        let has_state = |one: &Replica| has_states && !one.synchronization_state_is_unknown;
        let gets_data = |one: &Replica| one.synchronization_state != SynchronizationState::NotSynchronizing;
        let is_synchronized = |one: &Replica| one.synchronization_state == SynchronizationState::Synchronized;
        let is_queried = self.primaries(roles, |one| one.read_at.is_some());
        match sign {
            Sign::NamedNodeBarred | Sign::SeveralAddresses | Sign::FullWithoutBackup => true,
            Sign::VotersDown | Sign::ClusterServiceStopped => false,
            Sign::DoubleHop | Sign::LogonRefused => {
                !verdicts_today(self.estate).contains(&RequestVerdict::Unknown)
            }
            Sign::NoTarget | Sign::NoQuorum | Sign::ReplicaDown => has_states,
            Sign::FragileQuorum => self.has_votes(),
            Sign::ManualFailover | Sign::NoDatabaseFailover | Sign::Synchronous => {
                self.groups(roles, |_| true)
            }
            Sign::PartnerNotSynchronized | Sign::NoData => self.secondaries(roles, has_state),
            // Only the query says why a replica gets no data.
            Sign::Suspended | Sign::Disconnected | Sign::NotJoined => {
                self.secondaries(roles, |one| has_state(one) && (gets_data(one) || is_queried))
            }
            Sign::Reverting | Sign::Unusable => {
                self.secondaries(roles, |one| has_state(one) && (gets_data(one) || has_health(one)))
                    && (sign == Sign::Reverting
                        || self.primaries(roles, |one| one.health.unusable_databases.is_empty()))
            }
            Sign::OlderRelease => {
                self.replicas(roles, |one| one.product_version.is_some() || one.release.is_some())
            }
            Sign::Behind => {
                self.secondaries(roles, |one| has_state(one) && (one.has_measured_lag() || !gets_data(one)))
            }
            Sign::AgentOffline | Sign::SsisOffline | Sign::NameOffline => has_resource_states,
            // A resource can need a disk on which it does not depend.
            Sign::FailedProviderOfSql | Sign::FailedProviderOfSsis | Sign::FailedProviderOfName => {
                has_resource_states && !roles.iter().any(|role| self.has_failed_provider(*role, sign))
            }
            Sign::SynchronousSendQueue => self.primaries(roles, has_health),
            Sign::SendQueue => {
                self.primaries(roles, has_health)
                    || self.secondaries(roles, |one| has_state(one) && is_synchronized(one))
            }
            Sign::LongRedo => self.secondaries(roles, |one| one.redo_time.is_some() || has_sessions(one)),
            Sign::CaptureJob => self.has_compared(ServerObjectKind::Job, roles),
            Sign::NoListener => self.groups(roles, |group| {
                self.estate.listeners.iter().any(|one| one.availability_group == group.resource)
            }),
            Sign::NoRouting => self.groups(roles, |group| {
                group.replicas.iter().any(|id| !self.estate.replicas[*id].routing_list.is_empty())
            }),
        }
    }

    /// Returns whether a role has a failed resource of a kind that a sign is about.
    fn has_failed_provider(&self, role: GroupId, sign: Sign) -> bool {
        failed_beside(self.estate, role, &[]).into_iter().any(|id| {
            let kind = &self.estate.resources[id].kind;
            matches!(kind, ResourceKind::IpAddress { .. })
                || sign != Sign::FailedProviderOfName
                    && matches!(kind, ResourceKind::PhysicalDisk | ResourceKind::NetworkName { .. })
        })
    }

    /// Returns whether a role has a flaw of the cause. The rules do not report those of a role that was taken offline.
    pub(super) fn shows_flaw_of(&self, cause: &UsualCause, roles: &[GroupId]) -> bool {
        let resources = roles.iter().flat_map(|role| &self.estate.groups[*role].resources);
        let mut flaws = resources.flat_map(|id| &self.estate.resources[*id].flaws);
        flaws.any(|flaw| cause.faults.contains(&CauseKind::Flaw(flaw.kind)))
    }

    pub(super) fn meets(&self, need: Need, roles: &[GroupId]) -> bool {
        let estate = self.estate;
        match need {
            Need::Cluster => !estate.has_only_availability_groups,
            Need::Nodes => estate.cluster.nodes.iter().any(|node| node.read_at.is_some()),
            Need::AllReplicas => self.groups(roles, |group| group.links.is_empty()),
            Need::Permissions => self.replicas(roles, |one| {
                one.missing_permissions.is_some() || one.health.checked.contains(&ReplicaCheck::Permissions)
            }),
            Need::Sessions => self.primaries(roles, has_sessions),
            Need::Accounts => self.replicas(roles, |one| one.account.is_some()),
            Need::BackupJob => self
                .groups(roles, |group| group.replicas.iter().any(|id| estate.replicas[*id].has_backup_job)),
            Need::ComputerObjects => roles.iter().all(|role| self.has_computer_objects(*role)),
            Need::Folders => self.is_checked(roles, |on| on.folders),
            Need::Certificate => self.is_checked(roles, |on| on.certificate),
            Need::Disks => self.is_checked(roles, |on| on.data),
            Need::Builds => self.is_checked(roles, |on| on.build),
            Need::ServerName => roles.iter().flat_map(|role| &estate.groups[*role].resources).all(|id| {
                !matches!(estate.resources[*id].kind, ResourceKind::SqlServer { is_name_stated: false, .. })
            }),
            Need::Cloud => estate.cluster.platform != Platform::OnPremises,
            Need::Configuration => !estate.contents.is_empty(),
            Need::Clients => estate.clients.iter().any(|client| !client.is_assumed),
        }
    }

    fn has_computer_objects(&self, role: GroupId) -> bool {
        let accounts = &self.estate.domain.stated;
        !accounts.is_empty()
            && self.estate.groups[role].resources.iter().all(|id| {
                let ResourceKind::NetworkName { dns_name } = &self.estate.resources[*id].kind else {
                    return true;
                };
                accounts.iter().any(|one| one.name.eq_ignore_ascii_case(&format!("{dns_name}$")))
            })
    }

    /// Whether something was checked on every node that the roles can move to.
    fn is_checked(&self, roles: &[GroupId], part: fn(&CheckedNodes) -> NodeSet) -> bool {
        roles.iter().all(|role| {
            let group = &self.estate.groups[*role];
            let checked = group
                .resources
                .iter()
                .fold(NodeSet::EMPTY, |all, one| all.union(part(&self.estate.resources[*one].checked_on)));
            !checked.is_empty()
                && self.nodes_of(*role).iter().all(|node| node == group.owner_node || checked.contains(node))
        })
    }

    fn nodes_of(&self, role: GroupId) -> NodeSet {
        match self.estate.availability_group_in_role(role) {
            Some(group) => {
                group.replicas.iter().flat_map(|id| self.estate.replica_nodes(*id).iter()).collect()
            }
            None => possible_owners(self.estate, role),
        }
    }

    /// Whether each role is an availability group with known replicas, of which something holds.
    fn groups(&self, roles: &[GroupId], holds: impl Fn(&AvailabilityGroup) -> bool) -> bool {
        roles.iter().all(|role| self.estate.availability_group_in_role(*role).is_some_and(&holds))
    }

    fn replicas(&self, roles: &[GroupId], holds: impl Fn(&Replica) -> bool) -> bool {
        self.primaries(roles, &holds) && self.secondaries(roles, &holds)
    }

    fn primaries(&self, roles: &[GroupId], holds: impl Fn(&Replica) -> bool) -> bool {
        self.groups(roles, |group| holds(&self.estate.replicas[group.initial_primary]))
    }

    fn secondaries(&self, roles: &[GroupId], holds: impl Fn(&Replica) -> bool) -> bool {
        self.groups(roles, |group| {
            group.replicas.iter().all(|id| *id == group.initial_primary || holds(&self.estate.replicas[*id]))
        })
    }
}

/// One part of the query reads the states of databases, their log reuse waits and the send queues.
fn has_health(replica: &Replica) -> bool {
    replica.health.checked.contains(&ReplicaCheck::DatabaseStates)
}

/// One part of the query reads the sessions and the redo queues. The routing lists come before it.
pub(super) fn has_sessions(replica: &Replica) -> bool {
    replica.health.checked.contains(&ReplicaCheck::Redo)
}
