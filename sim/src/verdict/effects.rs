//! The effects of one run on roles, clients and the cluster itself.

use std::collections::BTreeSet;

use super::availability::AvailabilityGroupEffects;
use super::causes::{self, OfflineCause};
use super::completed_run::{CompletedRun, leaves_owner_node};
use super::failures::{CommandFailure, ResourceFailure};
use super::missing_evidence::{MissingEvidence, roles_without_resources};
use super::orders::{self, FailedCommand};
use super::{arrivals, doubts};
use crate::call_chain::{ChainRegression, regressions_after_change};
use crate::decisions::clients::{self, Answer};
use crate::decisions::ssis;
use crate::engine::due::{self, UpcomingEvent};
use crate::history::record::RecordKind;
use crate::impact::readiness::{Gravity, MetObjection};
use crate::impact::{self, RoleImpact, RunConsequences};
use crate::model::availability_group::ReplicaInstance;
use crate::model::effect::SettingEffect;
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, GroupId, NodeSet, ResourceId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::run::SplitPeriod;
use crate::world::event::Event;
use crate::world::{Split, World};

/// The effects of one simulated run on roles, clients and the cluster itself.
#[derive(Debug, Clone, Default)]
pub struct RunEffects {
    /// The roles that are interrupted, the worst first.
    pub interrupted_roles: Vec<RoleImpact>,
    /// The roles that are offline at the end, first those that need a person.
    pub roles_left_offline: Vec<OfflineRole>,
    /// The stop of the whole cluster, even if it starts again; `None` if it keeps running.
    pub cluster_stop: Option<ClusterStop>,
    /// The resource of the cluster's own name, if the cluster runs at the end but can no longer be reached by
    /// that name.
    pub offline_cluster_name: Option<ResourceId>,
    /// The commands that are refused or have no effect.
    pub failed_commands: Vec<FailedCommand>,
    /// Failed starts of roles that then come online on another node.
    pub failed_starts: Vec<ResourceFailure>,
    /// The refusals that clients get at the end, and did not get before, although their roles are online.
    pub new_client_refusals: Vec<Answer>,
    /// The last answer to each client request of the script, refusals first.
    pub client_request_answers: Vec<Answer>,
    /// The network names that end with an address in another subnet.
    pub names_with_new_address: BTreeSet<ResourceId>,
    /// The roles that wait for their failback window.
    pub pending_failbacks: Vec<GroupId>,
    /// Data loss and the other effects on availability groups.
    pub availability_group_effects: AvailabilityGroupEffects,
    /// The reasons why the simulation cannot tell whether some parts of the cluster work after the run.
    pub missing_evidence: Vec<MissingEvidence>,
    /// The problems that remain after the run: wrong SSIS configurations, overloaded nodes, broken promises,
    /// and risks from one more failure.
    pub lasting_consequences: RunConsequences,
    /// The chains of service calls that worked before the run and are broken or unknown at its end, the
    /// broken ones first.
    pub regressed_call_chains: Vec<ChainRegression>,
    /// The objections to the nodes that the run takes roles to or restarts, beyond those that it shows itself.
    pub objections: Vec<MetObjection>,
    /// The last period with two clusters.
    pub split: Option<SplitPeriod>,
}

/// A role that is offline at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfflineRole {
    /// The role, and its resources that clients can't use.
    pub impact: RoleImpact,
    /// The time at which the cluster itself brings the role back online; `None` if a person must act.
    pub recovers_at: Option<SimTime>,
    /// The reason why the role is offline; `None` while the cluster is still changing.
    pub cause: Option<OfflineCause>,
}

/// A stop of the whole cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClusterStop {
    /// The cluster is still down at the end of the run.
    StillDownAtEnd,
    /// The cluster is down until this time, when it forms again for the last time.
    DownUntil(SimTime),
}

/// Something that a run leaves broken, such as a role, a client's access or committed data. Runs are compared
/// by the sets of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmedObject {
    /// The cluster stops, or ends as two clusters.
    Cluster,
    /// The role is offline, or does not work as intended.
    Role(GroupId),
    /// The run may lose committed transactions of the availability group in this role.
    CommittedData(GroupId),
    /// The client is refused.
    Client(ClientId),
    /// A failed command that concerns no single role.
    FailedCommand,
}

/// The way in which a run harms an object.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmKind {
    ClusterStops,
    TwoClusters,
    /// One of [`RunEffects::objections`].
    Objection,
    RoleOffline,
    CommandFails,
    DataLoss,
    WrongConfiguration,
    NotWorking,
    ChainBreaks,
    ClientRefused,
}

impl RunEffects {
    /// Derives the effects of a simulation run on roles and clients. `states` are the cluster's states before
    /// each script step. `suspects` are the roles that may not work on another node, whatever the simulation
    /// shows.
    pub(super) fn from_run(
        run: &CompletedRun<'_>,
        aftermath: RunConsequences,
        states: &[World],
        suspects: &[GroupId],
    ) -> RunEffects {
        let mut roles = impact::downtime_per_role(run.estate(), &run.simulation_result.run);
        roles.retain(|impact| impact.offline.is_none() || !are_services_offline_throughout(run, impact));
        let lost = |impact: &RoleImpact| OfflineRole {
            impact: impact.clone(),
            recovers_at: impact
                .resources
                .iter()
                .try_fold(SimTime::START, |latest, one| Some(latest.max(*aftermath.back_later.get(one)?))),
            cause: (!run.is_unfinished()).then(|| causes::find_offline_cause(run, impact)),
        };
        let mut effects = RunEffects {
            roles_left_offline: roles.iter().filter(|impact| impact.offline.is_none()).map(lost).collect(),
            cluster_stop: cluster_stop(run),
            split: run.simulation_result.run.splits.last().copied(),
            offline_cluster_name: offline_cluster_name(run),
            failed_commands: orders::find_failed_commands(run, states),
            failed_starts: find_failed_starts(run, &roles),
            new_client_refusals: Vec::new(),
            regressed_call_chains: regressions_after_change(
                (run.scenario.estate_version(run.initial_world().estate), run.initial_world()),
                (run.estate(), run.final_world()),
            ),
            client_request_answers: last_client_answers(run),
            names_with_new_address: run
                .outages()
                .iter()
                .map(|one| one.resource)
                .filter(|one| has_new_address(run, *one))
                .collect(),
            pending_failbacks: pending_failbacks(run),
            availability_group_effects: AvailabilityGroupEffects::from_run(run, states),
            missing_evidence: Vec::new(),
            objections: arrivals::find_objections(run, &aftermath, states),
            interrupted_roles: roles,
            lasting_consequences: aftermath,
        };
        effects
            .regressed_call_chains
            .sort_by_key(|change| !change.outcome_after_failover.verdict.is_broken());
        effects.roles_left_offline.sort_by_key(|lost| lost.recovers_at.is_some());
        effects.new_client_refusals = effects.find_new_client_refusals(run);
        effects.missing_evidence = effects.find_missing_evidence(run, states, suspects);
        effects
    }

    /// Returns whether clients can't use something at the end, or a command was not carried out.
    pub fn is_anything_offline(&self) -> bool {
        !self.roles_left_offline.is_empty()
            || self.cluster_stop == Some(ClusterStop::StillDownAtEnd)
            || !self.failed_commands.is_empty()
            || !self.new_client_refusals.is_empty()
            || self.broken_call_chains().next().is_some()
            || self.availability_group_effects.groups_not_working().next().is_some()
            || self.client_request_answers.iter().any(|answer| answer.verdict.is_refusal())
    }

    /// Returns the chains of service calls that worked before the run and are certain to fail at its end.
    pub fn broken_call_chains(&self) -> impl Iterator<Item = &ChainRegression> {
        self.regressed_call_chains.iter().filter(|change| change.outcome_after_failover.verdict.is_broken())
    }

    /// Returns whether an SSIS service comes online with a wrong configuration at any time.
    pub fn has_wrong_configuration(&self) -> bool {
        !self.lasting_consequences.wrong_starts.is_empty()
    }

    /// Returns whether a failover has happened that can have lost committed data.
    pub(crate) fn loses_data(&self) -> bool {
        self.availability_group_effects.failovers_with_data_loss().next().is_some()
    }

    /// Returns the subset of a run's effects that harms one role.
    pub fn for_role(&self, estate: &Estate, role: GroupId) -> RunEffects {
        let is_own = |resource: ResourceId| estate.resources[resource].group == role;
        let mut own = RunEffects { cluster_stop: self.cluster_stop, ..RunEffects::default() };
        own.roles_left_offline
            .extend(self.roles_left_offline.iter().filter(|lost| lost.impact.role == role).cloned());
        own.failed_commands.extend(
            self.failed_commands
                .iter()
                .filter(|one| object_harmed_by(estate, one) == HarmedObject::Role(role))
                .cloned(),
        );
        own.regressed_call_chains.extend(
            self.regressed_call_chains.iter().filter(|change| change.moved_roles.contains(&role)).cloned(),
        );
        let side_effects = self.availability_group_effects.side_effects.iter();
        own.availability_group_effects.side_effects =
            side_effects.filter(|one| is_own(one.availability_group)).cloned().collect();
        own.objections.extend(self.objections.iter().filter(|one| one.role == role).cloned());
        own.failed_starts.extend(self.failed_starts.iter().filter(|one| is_own(one.resource)));
        own.lasting_consequences
            .wrong_starts
            .extend(self.lasting_consequences.wrong_starts.iter().filter(|(one, _)| is_own(**one)));
        own.missing_evidence.extend(self.missing_evidence.iter().filter(|one| match **one {
            MissingEvidence::RoleResourcesNotImported(of)
            | MissingEvidence::UnknownCallChainResult(of)
            | MissingEvidence::UncomparedSubstitute(of, _)
            | MissingEvidence::UnexplainedFailure(of) => of == role,
            MissingEvidence::UnknownSsisConfiguration(of, _)
            | MissingEvidence::AddressNotRegisteredInDns(of)
            | MissingEvidence::UnknownReplicaNodes(of) => is_own(of),
            MissingEvidence::ReplicasShareNode(replica, _) => {
                matches!(estate.replicas[replica].instance, ReplicaInstance::Clustered(of) if is_own(of))
            }
            other => other.doubted_role(estate).is_some_and(|(of, _)| of == role),
        }));
        own
    }

    /// Returns the objects that the run harms. The set is empty exactly if the run ends well.
    pub fn harmed_objects(&self, estate: &Estate) -> BTreeSet<HarmedObject> {
        self.harms(estate).into_iter().map(|(_, victim)| victim).collect()
    }

    /// Returns each harm of the run with its victim.
    pub fn harms(&self, estate: &Estate) -> BTreeSet<(HarmKind, HarmedObject)> {
        use HarmedObject::{Client, Cluster, CommittedData, Role};
        let groups = &self.availability_group_effects;
        let mut harms = BTreeSet::new();
        if self.cluster_stop == Some(ClusterStop::StillDownAtEnd) {
            harms.insert((HarmKind::ClusterStops, Cluster));
        }
        harms.extend(self.lasting_split().map(|_| (HarmKind::TwoClusters, Cluster)));
        harms.extend(self.harmful_objections().map(|one| (HarmKind::Objection, Role(one.role))));
        harms.extend(
            self.roles_left_offline.iter().map(|lost| (HarmKind::RoleOffline, Role(lost.impact.role))),
        );
        for command in &self.failed_commands {
            harms.insert((HarmKind::CommandFails, object_harmed_by(estate, command)));
        }
        for failover in groups.failovers_with_data_loss() {
            harms.insert((
                HarmKind::DataLoss,
                CommittedData(estate.resources[failover.availability_group].group),
            ));
        }
        for service in self.lasting_consequences.wrong_starts.keys() {
            harms.insert((HarmKind::WrongConfiguration, Role(estate.resources[*service].group)));
        }
        for group in groups.groups_not_working() {
            harms.insert((HarmKind::NotWorking, Role(estate.resources[group].group)));
        }
        for role in self.broken_call_chains().flat_map(|change| &change.moved_roles) {
            harms.insert((HarmKind::ChainBreaks, Role(*role)));
        }
        let answers = self.new_client_refusals.iter().chain(&self.client_request_answers);
        for answer in answers.filter(|one| one.verdict.is_refusal()) {
            harms.insert((HarmKind::ClientRefused, Client(answer.client)));
        }
        harms
    }

    #[doc(hidden)]
    pub fn harmful_objections(&self) -> impl Iterator<Item = &MetObjection> {
        self.objections.iter().filter(|one| one.gravity == Gravity::Harm)
    }

    /// Returns the two clusters with which the run ends, if it does.
    pub fn lasting_split(&self) -> Option<Split> {
        self.split.filter(|period| period.to.is_none()).map(|period| period.sides)
    }

    /// Returns the nodes on which a role starts, other than the one that owned it before.
    pub fn new_owners(&self, before: &World, role: GroupId) -> NodeSet {
        let owners = self.lasting_consequences.owners.get(&role).copied().unwrap_or(NodeSet::EMPTY);
        owners.difference(NodeSet::of(before.groups[role].owner))
    }

    fn find_new_client_refusals(&self, run: &CompletedRun<'_>) -> Vec<Answer> {
        let first = run.scenario.estate_version(run.initial_world().estate);
        let mut lost = impact::lost_access((first, run.initial_world()), (run.estate(), run.final_world()));
        // These two refusals only repeat an outage or a wrong configuration.
        if !self.roles_left_offline.is_empty()
            || !self.failed_commands.is_empty()
            || self.has_wrong_configuration()
        {
            lost.retain(|answer| {
                !matches!(
                    answer.verdict,
                    clients::RequestVerdict::Unavailable | clients::RequestVerdict::WrongStore
                )
            });
        }
        lost
    }

    fn find_missing_evidence(
        &self,
        run: &CompletedRun<'_>,
        states: &[World],
        suspects: &[GroupId],
    ) -> Vec<MissingEvidence> {
        let estate = run.estate();
        let starts = self.lasting_consequences.unknown_starts.iter();
        let mut all: Vec<_> =
            starts.map(|(service, gap)| MissingEvidence::UnknownSsisConfiguration(*service, *gap)).collect();
        for answer in self.client_request_answers.iter().filter(|answer| !answer.verdict.is_refusal()) {
            if answer.verdict == clients::RequestVerdict::Unknown {
                all.push(MissingEvidence::UnknownRequestResult(answer.client));
                all.extend(estate.intended.iter().filter_map(|one| {
                    Some(MissingEvidence::UnknownSsisConfiguration(
                        one.resource,
                        ssis::missing_config_information(estate, run.final_world(), one.resource)?,
                    ))
                }));
            } else if answer.dcom_not_stated {
                all.extend(answer.node.map(MissingEvidence::UnknownDcomAccess));
            }
        }
        let first = (run.scenario.estate_version(run.initial_world().estate), run.initial_world());
        let unread = impact::nodes_with_unknown_stores(first, (estate, run.final_world()));
        all.extend(unread.iter().map(MissingEvidence::UnknownUnclusteredSsis));
        all.extend(suspects.iter().filter_map(|role| {
            Some(MissingEvidence::RoleMayFailOnNode(
                *role,
                self.new_owners(run.initial_world(), *role).iter().next()?,
            ))
        }));
        let doubtful = self.objections.iter().filter(|one| one.gravity == Gravity::Doubt);
        all.extend(doubtful.map(|one| match one.objection.flaw() {
            Some(flaw) => MissingEvidence::DoubtfulFlaw(one.role, one.node, flaw.kind),
            None => MissingEvidence::RoleMayFailOnNode(one.role, one.node),
        }));
        let reached = states.iter().chain([run.final_world()]);
        all.extend(reached.flat_map(|state| doubts::between(estate, run.initial_world(), state)));
        if let Some(upgrade) = &self.availability_group_effects.rolling_upgrade {
            all.extend(doubts::of_substitutes(
                estate,
                run.initial_world(),
                &upgrade.replicas_made_synchronous,
            ));
        }
        let empty = roles_without_resources(estate);
        all.extend(
            empty.filter(|role| leaves_owner_node(run, *role)).map(MissingEvidence::RoleResourcesNotImported),
        );
        all.extend(run.trace().iter().filter_map(|record| match record.what {
            RecordKind::NameNotRegistered { resource } if self.names_with_new_address.contains(&resource) => {
                Some(MissingEvidence::AddressNotRegisteredInDns(resource))
            }
            _ => None,
        }));
        all.extend(run.steps().iter().filter_map(|step| match &step.action {
            Action::Set(setting)
                if setting.side_effects.when_applied == SettingEffect::InterruptionNotSimulated =>
            {
                Some(MissingEvidence::SettingChangeNotSimulated(setting.of.object()))
            }
            Action::Set(setting) if setting.side_effects.moves_files => {
                Some(MissingEvidence::FileMoveNotSimulated(setting.of.object()))
            }
            _ => None,
        }));
        let uncertain = self
            .regressed_call_chains
            .iter()
            .filter(|change| !change.outcome_after_failover.verdict.is_broken());
        all.extend(uncertain.map(|change| MissingEvidence::UnknownCallChainResult(change.moved_roles[0])));
        all.extend(
            self.availability_group_effects
                .groups_moved_without_known_replicas
                .iter()
                .copied()
                .map(MissingEvidence::UnknownReplicaNodes),
        );
        all.extend(run.is_unfinished().then_some(MissingEvidence::RunUnfinished));
        let mut distinct = Vec::new();
        for one in all {
            if !distinct.contains(&one) {
                distinct.push(one);
            }
        }
        distinct
    }
}

fn object_harmed_by(estate: &Estate, order: &FailedCommand) -> HarmedObject {
    match order.failure {
        CommandFailure::DrainFailed(role)
        | CommandFailure::NotOnlineOnTarget(role, _)
        | CommandFailure::RoleLeavesTarget(role, _)
        | CommandFailure::RoleNotOnline(role)
        | CommandFailure::Refused(_, Object::Group(role)) => HarmedObject::Role(role),
        CommandFailure::ResourceNotOnline(one) | CommandFailure::Refused(_, Object::Resource(one)) => {
            HarmedObject::Role(estate.resources[one].group)
        }
        CommandFailure::Refused(..) | CommandFailure::NodeDoesNotJoin(_) => HarmedObject::FailedCommand,
    }
}

/// Returns whether a role's services are offline throughout. Such a role does not count as recovered when its
/// disks and names come back.
fn are_services_offline_throughout(run: &CompletedRun<'_>, hit: &RoleImpact) -> bool {
    let services = impact::services(run.estate(), hit.role);
    services.iter().all(|one| !hit.resources.contains(one) && !run.final_world().serving(run.estate(), *one))
}

fn cluster_stop(run: &CompletedRun<'_>) -> Option<ClusterStop> {
    let last = run.simulation_result.run.stops.last()?;
    let before = run.initial_world();

    // An estate can state nodes as Up that have no quorum. That counts only if it takes something offline.
    let is_older = before.working_members().is_empty()
        && last.from <= before.now
        && run.outages().first().is_none_or(|outage| outage.from > before.now);
    (!is_older).then(|| last.to.map_or(ClusterStop::StillDownAtEnd, ClusterStop::DownUntil))
}

fn offline_cluster_name(run: &CompletedRun<'_>) -> Option<ResourceId> {
    let estate = run.estate();
    let mut names = estate.network_names(estate.core_group()?);
    names
        .find(|name| run.initial_world().serving(estate, *name) && !run.final_world().serving(estate, *name))
        .filter(|_| !run.final_world().working_members().is_empty() && !run.is_unfinished())
}

/// Returns the first failed start of each role that ends online on another node.
fn find_failed_starts(run: &CompletedRun<'_>, roles: &[RoleImpact]) -> Vec<ResourceFailure> {
    let estate = run.estate();
    let mut recovered: BTreeSet<GroupId> =
        roles.iter().filter(|impact| impact.offline.is_some()).map(|impact| impact.role).collect();
    let failures = run.trace().iter().filter_map(ResourceFailure::from_record);
    failures
        .filter(|failure| {
            let role = estate.resources[failure.resource].group;
            failure.is_start_failure
                && !estate.is_alternative(failure.resource)
                && failure.node != run.initial_world().groups[role].owner
                && failure.node != run.final_world().groups[role].owner
                && recovered.remove(&role)
        })
        .collect()
}

fn last_client_answers(run: &CompletedRun<'_>) -> Vec<Answer> {
    let mut last: Vec<Answer> = Vec::new();
    for record in run.trace().iter().rev() {
        if let RecordKind::ClientAnswered { answer, .. } = &record.what
            && !last.iter().any(|later| (later.client, later.request) == (answer.client, answer.request))
        {
            last.push(Answer::clone(answer));
        }
    }
    last.sort_by_key(|answer| answer.verdict == clients::RequestVerdict::Allowed);
    last
}

fn has_new_address(run: &CompletedRun<'_>, name: ResourceId) -> bool {
    let estate = run.estate();
    let addresses = |world: &World| -> BTreeSet<ResourceId> {
        estate.resources[name].depends_on.providers().filter(|one| world.serving(estate, *one)).collect()
    };
    matches!(estate.resources[name].kind, ResourceKind::NetworkName { .. })
        && impact::is_needed_by_clients(estate, name)
        && run.final_world().serving(estate, name)
        && !addresses(run.initial_world()).is_empty()
        && addresses(run.initial_world()).is_disjoint(&addresses(run.final_world()))
}

fn pending_failbacks(run: &CompletedRun<'_>) -> Vec<GroupId> {
    let (estate, world) = (run.estate(), run.final_world());
    let waiting = |due: &UpcomingEvent| match due.event {
        Event::FailbackWindowOpened(role) => {
            estate.groups[role].preferred_owners.iter().any(|node| world.is_alive(*node)).then_some(role)
        }
        _ => None,
    };
    due::all(estate, world).iter().filter_map(waiting).collect()
}
