//! The effects of one run on roles, clients and the cluster itself.

use std::collections::BTreeSet;

use super::availability::AvailabilityEffects;
use super::causes::{self, OfflineCause, ResourceFailure};
use super::orders::{self, FailedOrder, OrderFailure};
use crate::call_chain::{ChainChange, worse_after_change};
use crate::chain::ChainOutcome;
use crate::decisions::clients::{self, Answer};
use crate::decisions::quiescence::{self, Quiescence};
use crate::decisions::ssis::{self, Gap};
use crate::engine::due::{self, Due};
use crate::history::record::{Record, RecordKind};
use crate::impact::{self, Aftermath, RoleImpact};
use crate::model::effect::Effect;
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, GroupId, NodeId, NodeSet, ResourceId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::run::Outage;
use crate::world::World;
use crate::world::event::Event;

/// A finished run with its script.
pub(super) struct CompletedRun<'a> {
    /// The scenario, with the actual time of each step in its script.
    pub(super) scenario: &'a Scenario,
    pub(super) simulated: &'a ChainOutcome,
}

impl CompletedRun<'_> {
    pub(super) fn estate(&self) -> &Estate {
        self.scenario.in_force(self.last().estate)
    }

    pub(super) fn steps(&self) -> &[ScriptStep] {
        &self.scenario.script
    }

    pub(super) fn before(&self) -> &World {
        &self.simulated.before
    }

    pub(super) fn last(&self) -> &World {
        &self.simulated.run.last
    }

    pub(super) fn trace(&self) -> &[Record] {
        &self.simulated.run.trace
    }

    pub(super) fn outages(&self) -> &[Outage] {
        &self.simulated.run.outages
    }

    /// The nodes that are members before the run, and not after it.
    pub(super) fn lost_nodes(&self) -> NodeSet {
        self.before().working_members().difference(self.last().working_members())
    }

    pub(super) fn is_unfinished(&self) -> bool {
        self.simulated.run.given_up || quiescence::of(self.last()) == Quiescence::UnderWay
    }
}

/// The effects of one run.
#[derive(Debug, Clone, Default)]
pub struct Effects {
    /// The roles that are interrupted, the worst first.
    pub roles: Vec<RoleImpact>,
    /// The roles that are offline at the end.
    pub lost: Vec<LostRole>,
    /// The stop of the whole cluster, also if it starts again.
    pub cluster_stop: Option<ClusterStop>,
    /// The cluster's own name, if the cluster runs at the end and can no longer be reached by it.
    pub offline_cluster_name: Option<ResourceId>,
    /// The commands that are refused or have no effect.
    pub failed_orders: Vec<FailedOrder>,
    /// Failed starts of roles that then come online on another node.
    pub failed_attempts: Vec<ResourceFailure>,
    /// The refusals that clients get at the end, and did not get before, although their roles are online.
    pub lost_access: Vec<Answer>,
    /// The last answer to each request of the script, refusals first.
    pub requests: Vec<Answer>,
    /// The network names that end with an address in another subnet.
    pub readdressed: BTreeSet<ResourceId>,
    /// The roles that wait for their failback window.
    pub pending_failbacks: Vec<GroupId>,
    /// Data loss and the other effects on availability groups.
    pub availability: AvailabilityEffects,
    /// The parts of the result that the simulation can't show.
    pub missing_evidence: Vec<MissingEvidence>,
    /// Wrong configurations, overloads, broken promises and risks.
    pub aftermath: Aftermath,
    /// The chains of calls that worked before and are broken or unknown at the end, the broken ones first.
    pub chains: Vec<ChainChange>,
}

/// A role that is offline at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LostRole {
    /// The role, and its resources that clients can't use.
    pub impact: RoleImpact,
    /// The moment at which the cluster itself brings it back; `None` if a person must act.
    pub back_at: Option<SimTime>,
    /// The reason; `None` while the cluster is still changing.
    pub cause: Option<OfflineCause>,
}

/// A stop of the whole cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClusterStop {
    /// The cluster is down at the end.
    Lasting,
    /// The cluster forms again, for the last time at this moment.
    Until(SimTime),
}

/// A part of the result that the simulation can't show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingEvidence {
    /// The cluster is still changing when the simulation stops.
    Unfinished,
    /// The random choices have more outcomes than were tried.
    TooManyOutcomes,
    /// The estate does not say where the witness share stands, and the run ends worse if that is in the lost site.
    ShareSite,
    /// The estate does not show which configuration an SSIS service reads.
    Configuration(ResourceId, Gap),
    /// The estate does not show whether this client's request succeeds.
    Request(ClientId),
    /// The estate does not show who has DCOM access on this node.
    DcomAccess(NodeId),
    /// The role must start again, and its resources were not imported.
    Resources(GroupId),
    /// The new address of this name was not registered in DNS.
    Registration(ResourceId),
    /// The role comes online on this node, and a rule says that it may not work there.
    Suspect(GroupId, NodeId),
    /// A setting of this object changes, and any interruption that the change causes is not simulated.
    SettingNotSimulated(Object),
    /// A changed setting leaves the cluster with an error that a rule finds, whether or not this run shows its harm.
    NewError,
    /// This availability group changes its node, and the estate does not show where it may go.
    Replicas(ResourceId),
    /// It is unknown whether a chain of calls through this role works on its new node.
    Chain(GroupId),
}

/// An object that a run harms. Runs are compared by their sets of harms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    Cluster,
    Role(GroupId),
    /// The committed data of the availability group in a role.
    Data(GroupId),
    Client(ClientId),
    /// A failed command that concerns no single role.
    Order,
}

impl Effects {
    /// Derives the effects of a run. `states` are the states before the steps. `suspects` are the roles that
    /// may not work on another node, whatever the simulation shows.
    pub(super) fn of(
        run: &CompletedRun<'_>,
        aftermath: Aftermath,
        states: &[World],
        suspects: &[GroupId],
    ) -> Effects {
        let mut roles = impact::roles(run.estate(), &run.simulated.run);
        roles.retain(|impact| impact.offline.is_none() || !is_idle(run, impact));
        let lost = |impact: &RoleImpact| LostRole {
            impact: impact.clone(),
            back_at: impact
                .resources
                .iter()
                .try_fold(SimTime::START, |latest, one| Some(latest.max(*aftermath.back_later.get(one)?))),
            cause: (!run.is_unfinished()).then(|| causes::of_role(run, impact)),
        };
        let mut effects = Effects {
            lost: roles.iter().filter(|impact| impact.offline.is_none()).map(lost).collect(),
            cluster_stop: cluster_stop(run),
            offline_cluster_name: offline_cluster_name(run),
            failed_orders: orders::failed(run, states),
            failed_attempts: failed_attempts(run, &roles),
            lost_access: Vec::new(),
            chains: worse_after_change(
                (run.scenario.in_force(run.before().estate), run.before()),
                (run.estate(), run.last()),
            ),
            requests: requests(run),
            readdressed: run
                .outages()
                .iter()
                .map(|one| one.resource)
                .filter(|one| has_new_address(run, *one))
                .collect(),
            pending_failbacks: pending_failbacks(run),
            availability: AvailabilityEffects::of(run),
            missing_evidence: Vec::new(),
            roles,
            aftermath,
        };
        effects.chains.sort_by_key(|change| !change.outcome.verdict.is_broken());
        effects.lost_access = effects.lost_access(run);
        effects.missing_evidence = effects.missing_evidence(run, suspects);
        effects
    }

    /// Whether clients can't use something at the end, or a command was not carried out.
    pub fn is_offline(&self) -> bool {
        !self.lost.is_empty()
            || self.cluster_stop == Some(ClusterStop::Lasting)
            || !self.failed_orders.is_empty()
            || !self.lost_access.is_empty()
            || self.broken_chains().next().is_some()
            || self.requests.iter().any(|answer| answer.verdict.is_refusal())
    }

    /// The chains of calls that worked before and are certain to fail at the end.
    pub fn broken_chains(&self) -> impl Iterator<Item = &ChainChange> {
        self.chains.iter().filter(|change| change.outcome.verdict.is_broken())
    }

    /// Whether an SSIS service comes online with a wrong configuration at any time.
    pub fn is_wrong(&self) -> bool {
        !self.aftermath.wrong_starts.is_empty()
    }

    /// Whether a failover has happened that can have lost committed data.
    pub fn loses_data(&self) -> bool {
        self.availability.losses().next().is_some()
    }

    /// The subset of these effects that harms one role.
    pub fn of_role(&self, estate: &Estate, role: GroupId) -> Effects {
        let is_own = |resource: ResourceId| estate.resources[resource].group == role;
        let mut own = Effects { cluster_stop: self.cluster_stop, ..Effects::default() };
        own.lost.extend(self.lost.iter().filter(|lost| lost.impact.role == role).cloned());
        own.failed_orders.extend(
            self.failed_orders.iter().filter(|one| harm_of(estate, one) == Harm::Role(role)).cloned(),
        );
        own.chains.extend(self.chains.iter().filter(|change| change.moved.contains(&role)).cloned());
        own.failed_attempts.extend(self.failed_attempts.iter().filter(|one| is_own(one.resource)));
        own.aftermath
            .wrong_starts
            .extend(self.aftermath.wrong_starts.iter().filter(|(one, _)| is_own(**one)));
        own.missing_evidence.extend(self.missing_evidence.iter().filter(|one| match **one {
            MissingEvidence::Resources(of) | MissingEvidence::Suspect(of, _) | MissingEvidence::Chain(of) => {
                of == role
            }
            MissingEvidence::Configuration(of, _)
            | MissingEvidence::Registration(of)
            | MissingEvidence::Replicas(of) => is_own(of),
            _ => false,
        }));
        own
    }

    /// The objects that the run harms. It is empty exactly if the run ends well.
    pub(super) fn harms(&self, estate: &Estate) -> BTreeSet<Harm> {
        let of_resource = |resource: ResourceId| Harm::Role(estate.resources[resource].group);
        let refusals = self.lost_access.iter().chain(&self.requests).filter(|one| one.verdict.is_refusal());
        let mut harms: BTreeSet<Harm> = self.lost.iter().map(|lost| Harm::Role(lost.impact.role)).collect();
        harms.extend((self.cluster_stop == Some(ClusterStop::Lasting)).then_some(Harm::Cluster));
        harms.extend(self.aftermath.wrong_starts.keys().copied().map(of_resource));
        harms.extend(self.failed_orders.iter().map(|order| harm_of(estate, order)));
        let losses = self.availability.losses();
        harms.extend(losses.map(|one| Harm::Data(estate.resources[one.availability_group].group)));
        harms.extend(self.broken_chains().flat_map(|change| &change.moved).copied().map(Harm::Role));
        harms.extend(refusals.map(|answer| Harm::Client(answer.client)));
        harms
    }

    /// The nodes on which a role starts, other than the one that owned it before.
    pub fn new_owners(&self, before: &World, role: GroupId) -> NodeSet {
        let owners = self.aftermath.owners.get(&role).copied().unwrap_or(NodeSet::EMPTY);
        owners.difference(NodeSet::of(before.groups[role].owner))
    }

    fn lost_access(&self, run: &CompletedRun<'_>) -> Vec<Answer> {
        let first = run.scenario.in_force(run.before().estate);
        let mut lost = impact::lost_access((first, run.before()), (run.estate(), run.last()));
        // These two refusals only repeat an outage or a wrong configuration.
        if !self.lost.is_empty() || !self.failed_orders.is_empty() || self.is_wrong() {
            lost.retain(|answer| {
                !matches!(
                    answer.verdict,
                    clients::RequestVerdict::Unavailable | clients::RequestVerdict::WrongStore
                )
            });
        }
        lost
    }

    fn missing_evidence(&self, run: &CompletedRun<'_>, suspects: &[GroupId]) -> Vec<MissingEvidence> {
        let estate = run.estate();
        let starts = self.aftermath.unknown_starts.iter();
        let mut all: Vec<_> =
            starts.map(|(service, gap)| MissingEvidence::Configuration(*service, *gap)).collect();
        for answer in self.requests.iter().filter(|answer| !answer.verdict.is_refusal()) {
            if answer.verdict == clients::RequestVerdict::Unknown {
                all.push(MissingEvidence::Request(answer.client));
                all.extend(estate.intended.iter().filter_map(|one| {
                    Some(MissingEvidence::Configuration(
                        one.resource,
                        ssis::gap(estate, run.last(), one.resource)?,
                    ))
                }));
            } else if answer.dcom_not_stated {
                all.extend(answer.node.map(MissingEvidence::DcomAccess));
            }
        }
        all.extend(suspects.iter().filter_map(|role| {
            Some(MissingEvidence::Suspect(*role, self.new_owners(run.before(), *role).iter().next()?))
        }));
        let empty = super::roles_without_resources(estate);
        all.extend(empty.filter(|role| is_displaced(run, *role)).map(MissingEvidence::Resources));
        all.extend(run.trace().iter().filter_map(|record| match record.what {
            RecordKind::NameNotRegistered { resource } if self.readdressed.contains(&resource) => {
                Some(MissingEvidence::Registration(resource))
            }
            _ => None,
        }));
        all.extend(run.steps().iter().filter_map(|step| match &step.action {
            Action::Set(setting) if setting.consequence.effect == Effect::NotSimulated => {
                Some(MissingEvidence::SettingNotSimulated(setting.of.object()))
            }
            _ => None,
        }));
        let uncertain = self.chains.iter().filter(|change| !change.outcome.verdict.is_broken());
        all.extend(uncertain.map(|change| MissingEvidence::Chain(change.moved[0])));
        all.extend(self.availability.unplaced.iter().copied().map(MissingEvidence::Replicas));
        all.extend(run.is_unfinished().then_some(MissingEvidence::Unfinished));
        let mut distinct = Vec::new();
        for one in all {
            if !distinct.contains(&one) {
                distinct.push(one);
            }
        }
        distinct
    }
}

fn harm_of(estate: &Estate, order: &FailedOrder) -> Harm {
    match order.failure {
        OrderFailure::DrainFailed(role)
        | OrderFailure::NotOnlineOn(role, _)
        | OrderFailure::DoesNotStay(role, _)
        | OrderFailure::RoleNotOnline(role)
        | OrderFailure::Refused(_, Object::Group(role)) => Harm::Role(role),
        OrderFailure::ResourceNotOnline(one) | OrderFailure::Refused(_, Object::Resource(one)) => {
            Harm::Role(estate.resources[one].group)
        }
        OrderFailure::Refused(..) | OrderFailure::DoesNotJoin(_) => Harm::Order,
    }
}

/// Whether a role leaves its owner node, or loses it.
pub(super) fn is_displaced(run: &CompletedRun<'_>, role: GroupId) -> bool {
    let owner = run.before().groups[role].owner;
    let moves =
        |record: &Record| matches!(record.what, RecordKind::GroupMoved { group, .. } if group == role);
    run.before().is_alive(owner) && !run.last().is_alive(owner) || run.trace().iter().any(moves)
}

/// Whether a role's services are offline throughout. Such a role does not count as recovered when its disks
/// and names come back.
fn is_idle(run: &CompletedRun<'_>, hit: &RoleImpact) -> bool {
    let services = impact::services(run.estate(), hit.role);
    services.iter().all(|one| !hit.resources.contains(one) && !run.last().serving(run.estate(), *one))
}

fn cluster_stop(run: &CompletedRun<'_>) -> Option<ClusterStop> {
    let mut formed = run.trace().iter().filter(|record| record.what == RecordKind::ClusterFormed);
    // The first start of a cluster that was down before ends no stop of this run. An estate can also state nodes as Up
    // that have no quorum; that cluster stops as the run begins.
    let stops_at_once = run.outages().first().is_some_and(|outage| outage.from <= run.before().now);
    if run.before().working_members().is_empty() && !stops_at_once {
        formed.next()?;
    }
    match run.last().working_members().is_empty() {
        true => Some(ClusterStop::Lasting),
        false => formed.next_back().map(|record| ClusterStop::Until(record.at)),
    }
}

fn offline_cluster_name(run: &CompletedRun<'_>) -> Option<ResourceId> {
    let estate = run.estate();
    let mut names = estate.network_names(estate.core_group()?);
    names
        .find(|name| run.before().serving(estate, *name) && !run.last().serving(estate, *name))
        .filter(|_| !run.last().working_members().is_empty() && !run.is_unfinished())
}

/// The first failed start of each role that ends online on another node.
fn failed_attempts(run: &CompletedRun<'_>, roles: &[RoleImpact]) -> Vec<ResourceFailure> {
    let estate = run.estate();
    let mut back: BTreeSet<GroupId> =
        roles.iter().filter(|impact| impact.offline.is_some()).map(|impact| impact.role).collect();
    let failures = run.trace().iter().filter_map(ResourceFailure::of);
    failures
        .filter(|failure| {
            let role = estate.resources[failure.resource].group;
            failure.at_start
                && !estate.is_alternative(failure.resource)
                && failure.node != run.before().groups[role].owner
                && failure.node != run.last().groups[role].owner
                && back.remove(&role)
        })
        .collect()
}

fn requests(run: &CompletedRun<'_>) -> Vec<Answer> {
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
        && impact::is_used(estate, name)
        && run.last().serving(estate, name)
        && !addresses(run.before()).is_empty()
        && addresses(run.before()).is_disjoint(&addresses(run.last()))
}

fn pending_failbacks(run: &CompletedRun<'_>) -> Vec<GroupId> {
    let (estate, world) = (run.estate(), run.last());
    let waiting = |due: &Due| match due.event {
        Event::FailbackWindowOpened(role) => {
            estate.groups[role].preferred_owners.iter().any(|node| world.is_alive(*node)).then_some(role)
        }
        _ => None,
    };
    due::all(estate, world).iter().filter_map(waiting).collect()
}
