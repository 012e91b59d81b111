//! Finds the facts that are finer than a fault of the checkup, or are no fault.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::availability_group::{AvailabilityGroup, Replica, SynchronizationState};
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::ids::{GroupId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_sim::model::stall::{Backlog, Excess, Stall};
use callboard_sim::model::time::Millis;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::rule::Implication;
use callboard_validator::rule::RuleEffect;

use super::coverage::has_sessions;
use super::faults::is_fault;
use super::{Fact, Inquiry, Proof, role_of_group, role_of_replica};
use crate::checkup::causes::failed_providers;
use crate::checkup::{Problem, Symptom, WrongSetting, is_primary};
use crate::reference::complaints::{RoleKind, Sign, UsualCause};
use crate::store_access::verdicts_today;

/// The queues that people notice, although they may be too short to be a defect (assumed).
const NOTICEABLE_REDO: Millis = Millis(30_000);
const NOTICEABLE_SEND_QUEUE_KB: u32 = 10 * 1024;

impl Inquiry<'_> {
    /// Proves a refusal that `hop` finds, if the rules give it only a note, or nothing.
    fn refused_requests(&self, verdict: RequestVerdict, noted_as: Option<Implication>) -> Vec<Proof<'_>> {
        let findings = Vec::from_iter(
            self.checkup
                .exam
                .findings
                .iter()
                .filter(|one| noted_as.is_some_and(|implied| one.implies(implied))),
        );
        if findings.iter().any(|one| is_fault(one)) || !verdicts_today(self.estate).contains(&verdict) {
            return Vec::new();
        }
        let role = self.question.roles_of(Some(RoleKind::Ssis)).into_iter().min_by_key(|role| {
            let role = &self.estate.groups[*role];
            role.core || role.is_available_storage
        });
        let noted = findings.first().map(|note| self.prove_by_finding(note));
        Vec::from_iter(noted.or(role.map(|role| Proof::of_role(Fact::Setup(role), role))))
    }

    pub(super) fn find_sign(&self, sign: Sign) -> Vec<Proof<'_>> {
        let estate = self.estate;
        let is_ssis = |id| estate.intended.iter().any(|ssis| ssis.resource == id);
        let waits = |id| !failed_providers(estate, id).is_empty();
        match sign {
            Sign::ManualFailover => self.manual_replicas(),
            Sign::DoubleHop => {
                self.refused_requests(RequestVerdict::DeniedDoubleHop, Some(Implication::SecondHop))
            }
            Sign::LogonRefused => self.refused_requests(RequestVerdict::DeniedLogon, None),
            Sign::FullWithoutBackup => self.defects(|one| {
                let Defect::LogFull(id, log) = one else { return false };
                log.waits(&estate.replicas[*id].health)
                    .iter()
                    .any(|wait| wait.eq_ignore_ascii_case("LOG_BACKUP"))
            }),
            Sign::NoTarget => self.unavailable_targets(),
            Sign::NamedNodeBarred => self.barred_nodes(),
            Sign::NoQuorum => self.defects(|one| *one == Defect::NoQuorum),
            Sign::VotersDown => {
                let is_stopped = self.checkup.exam.diagnosis.defects.contains(&Defect::NoQuorum);
                self.defects(|one| is_stopped && matches!(one, Defect::NodeDown(_)))
            }
            Sign::FragileQuorum => {
                let own = self
                    .checkup
                    .mistakes()
                    .filter(|one| one.lead().victim(estate) == Some(HarmedObject::Cluster));
                own.map(|one| self.prove_by_problem(one)).collect()
            }
            Sign::AgentOffline => {
                self.offline_resources(|id| estate.resources[id].kind == ResourceKind::SqlServerAgent)
            }
            Sign::SsisOffline => self.offline_resources(is_ssis),
            Sign::FailedProviderOfSql => self.offline_resources(|id| {
                estate.resources[id].is_sql_instance_or_availability_group() && waits(id)
            }),
            Sign::FailedProviderOfSsis => self.offline_resources(|id| is_ssis(id) && waits(id)),
            Sign::FailedProviderOfName => self.offline_resources(|id| {
                matches!(estate.resources[id].kind, ResourceKind::NetworkName { .. }) && waits(id)
            }),
            Sign::ClusterServiceStopped => self.defects(|one| {
                let Defect::NodeDown(node) = one else { return false };
                DownState::of(estate, *node) == DownState::ClusterServiceStopped
            }),
            Sign::NameOffline => self.defects(
                |one| matches!(one, Defect::Offline(role, down) if self.has_offline_name(*role, down)),
            ),
            Sign::PartnerNotSynchronized => self.replica_defects(|replica, defect| {
                replica.modes.is_automatic()
                    && (stops_data(defect) || matches!(defect, Defect::ReplicaBehind(_)))
            }),
            Sign::ReplicaDown => self.replica_defects(|_, defect| matches!(defect, Defect::NodeDown(_))),
            Sign::NoData => {
                let mut all = self.replica_defects(|_, defect| stops_data(defect));
                all.extend(
                    self.defects(|one| matches!(one, Defect::BrokenLink(_, link) if link.state.is_broken())),
                );
                all
            }
            Sign::Disconnected => {
                let mut all = self.find_sign(Sign::ReplicaDown);
                let is_cut_off = |stall: &Stall<'_>| stall.is_disconnection() && *stall != Stall::ServerDown;
                all.extend(self.replica_defects(|_, defect| {
                    let Defect::ReplicaWithoutData(id) = defect else { return false };
                    estate.stalls(*id).iter().any(is_cut_off)
                }));
                all.extend(self.defects(
                    |one| matches!(one, Defect::BrokenLink(_, link) if link.state == LinkState::Disconnected),
                ));
                all
            }
            Sign::Suspended => self.replica_defects(|replica, defect| {
                let Defect::ReplicaWithoutData(id) = defect else { return false };
                !replica.suspended_databases.is_empty()
                    || replica.health.suspend_reason.is_some()
                    || estate.stalls(*id).iter().any(|stall| matches!(stall, Stall::SuspendedOnPrimary(_)))
            }),
            Sign::NotJoined => self.without_data(|one| !one.missing_databases.is_empty()),
            Sign::Reverting => self.without_data(|one| {
                one.health.unusable_databases.iter().any(|it| it.1 == UnusableState::Reverting)
            }),
            Sign::Unusable => {
                let mut all = self.defects(|one| matches!(one, Defect::DatabaseUnusable(..)));
                all.extend(self.without_data(|one| {
                    one.health.unusable_databases.iter().any(|it| it.1 != UnusableState::Reverting)
                }));
                all
            }
            Sign::OlderRelease => self.older_secondaries(),
            Sign::Behind => {
                let mut all = self.replica_defects(|_, defect| {
                    matches!(defect, Defect::ReplicaBehind(_) | Defect::ReplicaFarBehind(_))
                });
                all.extend(self.lagging_links(|_| true));
                all
            }
            Sign::SendQueue => {
                let mut all = self.receiving_secondaries(Fact::SendQueue, |one| {
                    one.health.send_queue >= Some(NOTICEABLE_SEND_QUEUE_KB)
                });
                all.extend(self.lagging_links(|one| one.send_queue >= Some(NOTICEABLE_SEND_QUEUE_KB)));
                all
            }
            Sign::SynchronousSendQueue => self.receiving_secondaries(Fact::SendQueue, |one| {
                one.modes.is_synchronous()
                    && one.synchronization_state == SynchronizationState::Synchronized
                    && one.health.send_queue >= Some(NOTICEABLE_SEND_QUEUE_KB)
            }),
            Sign::LongRedo => {
                let mut all =
                    self.receiving_secondaries(Fact::Redo, |one| one.redo_time >= Some(NOTICEABLE_REDO));
                all.extend(self.replica_defects(|_, defect| {
                    let Defect::ReplicaFarBehind(id) = defect else { return false };
                    matches!(estate.excess_backlog(*id), Some(Excess::RedoLag(_)))
                }));
                all.extend(self.lagging_links(|one| one.redo_time >= Some(NOTICEABLE_REDO)));
                all
            }
            Sign::CaptureJob => {
                let mut all = self.find_gaps(ServerObjectKind::Job);
                all.retain(|one| matches!(&one.fact, Fact::Gap(gap) if is_capture_job(gap)));
                all
            }
            Sign::NoListener => self.groups(|group| group.lacks_listener),
            Sign::NoRouting => self.groups(|group| {
                has_sessions(&estate.replicas[group.initial_primary])
                    && group.replicas.iter().all(|id| estate.replicas[*id].routing_list.is_empty())
            }),
            Sign::NoDatabaseFailover => self.groups(|group| !group.db_failover),
            Sign::Synchronous => self.groups(|group| {
                group.replicas.iter().filter(|id| estate.replicas[**id].modes.is_synchronous()).count() > 1
            }),
            Sign::SeveralAddresses => self.roles_with_several_addresses(),
        }
    }

    /// Finds the logs that are full or nearly so, among those that the question can be about.
    pub fn find_full_logs(&self) -> Vec<Proof<'_>> {
        let mut proofs = self.defects(|one| matches!(one, Defect::LogFull(..) | Defect::LogNearlyFull(..)));
        proofs.retain(|proof| {
            self.question.is_concerned_by(proof, &self.roles())
                && !self.is_about_other_database(&proof.fact, None)
        });
        proofs
    }

    pub(super) fn find_log_waits(&self, cause: &UsualCause) -> Vec<Proof<'_>> {
        let mut proofs = Vec::new();
        for (id, replica) in self.estate.replicas.pairs() {
            let waits = replica.health.log_reuse_waits.iter().filter(|wait| {
                cause.log_waits.contains(&wait.to_uppercase()) && self.question.admits_wait(wait)
            });
            proofs.extend(waits.map(|wait| Proof::of_replica(Fact::LogWait(id, wait), self.estate, id)));
        }
        proofs
    }

    fn prove_by_problem<'s>(&'s self, problem: &'s Problem) -> Proof<'s> {
        Proof {
            fact: Fact::Problem(problem),
            problem: Some(problem),
            role: self.role_of(problem.lead()),
            nodes: NodeSet::EMPTY,
        }
    }

    fn defects(&self, is_wanted: impl Fn(&Defect) -> bool) -> Vec<Proof<'_>> {
        let own = self
            .checkup
            .problems
            .iter()
            .filter(|one| matches!(one.lead(), Symptom::Defect(defect) if is_wanted(defect)));
        own.map(|one| self.prove_by_problem(one)).collect()
    }

    /// Finds the defects of the roles in which a wanted resource is not online. A defect names only the services.
    fn offline_resources(&self, is_wanted: impl Fn(ResourceId) -> bool) -> Vec<Proof<'_>> {
        self.defects(|one| {
            let Defect::Offline(role, named) = one else { return false };
            let is_down = |id: &ResourceId| named.contains(id) || !self.estate.resources[*id].starts_online;
            self.estate.groups[*role].resources.iter().copied().filter(is_down).any(&is_wanted)
        })
    }

    fn lagging_links(&self, is_wanted: impl Fn(Backlog) -> bool) -> Vec<Proof<'_>> {
        self.defects(|one| matches!(one, Defect::BrokenLink(_, link) if link.backlog.is_some_and(&is_wanted)))
    }

    /// Those of a replica's only node count too.
    fn replica_defects(&self, is_wanted: impl Fn(&Replica, &Defect) -> bool) -> Vec<Proof<'_>> {
        let mut proofs = Vec::new();
        for (id, replica) in self.estate.replicas.pairs() {
            let nodes = self.estate.replica_nodes(id);
            let own = self.defects(|one| {
                let is_own = one.replica() == Some(id)
                    || matches!(one, Defect::NodeDown(node) if nodes == NodeSet::of(*node));
                is_own && is_wanted(replica, one)
            });
            let role = Some(role_of_replica(self.estate, replica));
            proofs.extend(own.into_iter().map(|proof| Proof { role, nodes, ..proof }));
        }
        proofs
    }

    fn without_data(&self, is_wanted: impl Fn(&Replica) -> bool) -> Vec<Proof<'_>> {
        self.replica_defects(|replica, defect| {
            matches!(defect, Defect::ReplicaWithoutData(_)) && is_wanted(replica)
        })
    }

    /// The queues of a secondary that gets no data are only an effect of that.
    fn receiving_secondaries<'s>(
        &'s self,
        fact: impl Fn(ReplicaId) -> Fact<'s>,
        is_wanted: impl Fn(&Replica) -> bool,
    ) -> Vec<Proof<'s>> {
        let own = self.estate.replicas.pairs().filter(|&(id, one)| {
            !is_primary(self.estate, id)
                && one.synchronization_state != SynchronizationState::NotSynchronizing
                && is_wanted(one)
        });
        own.map(|(id, _)| Proof::of_replica(fact(id), self.estate, id)).collect()
    }

    fn groups(&self, is_wanted: impl Fn(&AvailabilityGroup) -> bool) -> Vec<Proof<'_>> {
        let own = self.estate.availability_groups.iter().filter(|group| is_wanted(group));
        own.map(|group| role_of_group(self.estate, group))
            .map(|role| Proof::of_role(Fact::Setup(role), role))
            .collect()
    }

    fn roles_with_several_addresses(&self) -> Vec<Proof<'_>> {
        let is_address =
            |one: &&ResourceId| matches!(self.estate.resources[**one].kind, ResourceKind::IpAddress { .. });
        let own = self
            .estate
            .groups
            .pairs()
            .filter(|(_, group)| group.resources.iter().filter(is_address).count() > 1);
        own.map(|(role, _)| Proof::of_role(Fact::Setup(role), role)).collect()
    }

    /// A manual replica is no cause while its group has an automatic partner, unless the user names only manual ones.
    fn manual_replicas(&self) -> Vec<Proof<'_>> {
        let mut proofs = Vec::new();
        for (id, replica) in self.estate.replicas.pairs().filter(|(_, one)| !one.modes.is_automatic()) {
            let role = role_of_replica(self.estate, replica);
            let mut targets = Vec::from_iter(self.rows.iter().filter(|row| row.role == role));
            if targets.iter().any(|row| self.question.nodes.contains(row.node)) {
                targets.retain(|row| self.question.nodes.contains(row.node));
            }
            if targets.iter().all(|row| row.objections.contains(&Objection::ManualFailover)) {
                let problem = self.checkup.mistakes().find(|one| {
                    self.role_of(one.lead()) == Some(role)
                        && one
                            .symptoms
                            .iter()
                            .any(|it| matches!(it, Symptom::Setting(WrongSetting::ManualFailover(_))))
                });
                let fact = Fact::ManualFailover(id, self.mode_limit(id, true));
                proofs.push(Proof { problem, ..Proof::of_replica(fact, self.estate, id) });
            }
        }
        proofs
    }

    fn unavailable_targets(&self) -> Vec<Proof<'_>> {
        let mut proofs = Vec::new();
        for role in self.estate.groups.ids() {
            let is_by_design =
                |one: &Objection| matches!(one, Objection::ManualFailover | Objection::NotPossibleOwner);
            let rows =
                self.rows.iter().filter(|row| row.role == role && !row.objections.iter().any(is_by_design));
            let targets: NodeSet = rows.map(|row| row.node).collect();
            let own = self.defects(|one| matches!(one, Defect::NodeDown(node) | Defect::NodePaused(node) if targets.contains(*node)));
            if own.len() == targets.iter().count() {
                proofs.extend(own.into_iter().map(|proof| Proof { role: Some(role), ..proof }));
            }
        }
        proofs
    }

    /// Few roles are meant to run on every node, so this is a cause only on a node that the user names. SQL Server
    /// sets the owners of an availability group by itself.
    fn barred_nodes(&self) -> Vec<Proof<'_>> {
        let roles = self.question.roles_of(Some(RoleKind::Service));
        let owners =
            roles.iter().fold(NodeSet::EMPTY, |all, role| all.union(possible_owners(self.estate, *role)));
        let barred = self.question.nodes.difference(owners);
        roles
            .into_iter()
            .flat_map(|role| barred.iter().map(move |node| Proof::of_role(Fact::Barred(role, node), role)))
            .collect()
    }

    /// The rule also reports a primary that is older, which does send its data.
    fn older_secondaries(&self) -> Vec<Proof<'_>> {
        let findings =
            self.checkup.exam.findings.iter().filter(|one| one.effect() == RuleEffect::OlderRelease);
        let proofs = findings.map(|one| self.prove_by_finding(one));
        proofs
            .filter(|one| {
                one.role.is_some_and(|role| !one.nodes.contains(self.estate.groups[role].owner_node))
            })
            .collect()
    }

    /// The defect names only the services, if they are down with their name.
    fn has_offline_name(&self, role: GroupId, down: &[ResourceId]) -> bool {
        let estate = self.estate;
        let stopped = estate.groups[role]
            .resources
            .iter()
            .filter(|one| !estate.resources[**one].starts_online && !estate.is_alternative(**one));
        let mut kinds = down.iter().chain(stopped).map(|one| &estate.resources[*one].kind);
        kinds.any(|kind| matches!(kind, ResourceKind::NetworkName { .. } | ResourceKind::IpAddress { .. }))
    }
}

fn stops_data(defect: &Defect) -> bool {
    matches!(defect, Defect::NodeDown(_) | Defect::ReplicaWithoutData(_))
}

/// One that is only disabled captures nothing either.
fn is_capture_job(gap: &Gap) -> bool {
    Gap { difference: Difference::Missing, ..gap.clone() }
        .cdc_job()
        .is_some_and(|job| job.job_type == "capture")
}
