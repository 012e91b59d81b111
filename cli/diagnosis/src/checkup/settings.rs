//! Finds the settings behind an outage. A simulated failure stops at the first, so they are read from the estate.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::fix::{Fix, are_near};
use callboard_sim::model::availability_group::{AvailabilityGroup, ReplicaInstance, SynchronizationState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::group::Priority;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::diagnosis::{Defect, Diagnosis, Intent, intended_partner, is_meant_for_one_node};
use callboard_sim::verdict::{HarmedObject, OfflineCause};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::{Implication, RuleEffect};

use crate::findings::{is_problem, role_of_finding};

/// A setting that is a choice in other clusters, and keeps this one from surviving a failure.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum WrongSetting {
    NotPossibleOwner(ResourceId, NodeId),
    Asynchronous(ReplicaId),
    ManualFailover(ReplicaId),
    /// The commits of an availability group need so many secondaries that none may fail.
    RequiredSecondaries(ResourceId, u8),
    NoAutoStart(GroupId),
    AntiAffinity(GroupId),
    DiskOnly,
    NoVote(NodeSet),
    NoWitness,
    WitnessOnNode,
}

impl WrongSetting {
    pub(super) fn victim(self, estate: &Estate) -> HarmedObject {
        let role_of = |resource: ResourceId| HarmedObject::Role(estate.resources[resource].group);
        match self {
            Self::NotPossibleOwner(resource, _) | Self::RequiredSecondaries(resource, _) => role_of(resource),
            Self::Asynchronous(replica) | Self::ManualFailover(replica) => {
                role_of(estate.replicas[replica].availability_group)
            }
            Self::NoAutoStart(role) | Self::AntiAffinity(role) => HarmedObject::Role(role),
            Self::DiskOnly | Self::NoVote(_) | Self::NoWitness | Self::WitnessOnNode => HarmedObject::Cluster,
        }
    }

    pub(super) fn causes(self, estate: &Estate) -> Vec<CauseId> {
        let node_name = |node: NodeId| &estate.cluster.nodes[node].name;
        let only = match self {
            Self::NotPossibleOwner(resource, node) => CauseId::new(CauseKind::NotPossibleOwner)
                .of(&estate.resources[resource].name)
                .on(node_name(node)),
            Self::Asynchronous(replica) => of_replica(estate, CauseKind::Asynchronous, replica),
            Self::ManualFailover(replica) => of_replica(estate, CauseKind::ManualFailover, replica),
            Self::RequiredSecondaries(group, _) => {
                CauseId::new(CauseKind::RequiredSecondaries).of(&estate.resources[group].name)
            }
            Self::NoAutoStart(role) => CauseId::new(CauseKind::NoAutoStart).of(&estate.groups[role].name),
            Self::AntiAffinity(_) => CauseId::new(CauseKind::AntiAffinity),
            Self::DiskOnly => CauseId::new(CauseKind::DiskOnly),
            Self::NoVote(nodes) => {
                return nodes
                    .iter()
                    .map(|node| CauseId::new(CauseKind::NoVote).on(node_name(node)))
                    .collect();
            }
            Self::NoWitness => CauseId::new(CauseKind::NoWitness),
            Self::WitnessOnNode => CauseId::new(CauseKind::WitnessOnNode),
        };
        vec![only]
    }

    /// Returns the edits that correct it. A witness has none, because somebody must choose it.
    pub fn edits(self, estate: &Estate) -> Vec<Fix> {
        match self {
            Self::NotPossibleOwner(group, _) if estate.resources[group].is_availability_group() => {
                vec![Fix::ResetOwners(group)]
            }
            Self::NotPossibleOwner(resource, node) => vec![Fix::AllowOwner(resource, node)],
            Self::Asynchronous(replica) => vec![Fix::Synchronous(replica)],
            Self::ManualFailover(replica) => {
                let group = estate.availability_group(estate.replicas[replica].availability_group);
                let stated = group.filter(|group| group.initial_possible_owners.is_some());
                [Fix::Automatic(replica)]
                    .into_iter()
                    .chain(stated.map(|group| Fix::ResetOwners(group.resource)))
                    .collect()
            }
            Self::RequiredSecondaries(group, count) => vec![Fix::RequiredSecondaries(group, count - 1)],
            Self::NoAutoStart(role) => vec![Fix::AutoStart(role)],
            Self::AntiAffinity(_) => vec![Fix::RelaxAntiAffinity],
            Self::DiskOnly => vec![Fix::NodeAndDiskMajority],
            Self::NoVote(nodes) => nodes.iter().map(Fix::Vote).collect(),
            Self::NoWitness | Self::WitnessOnNode => Vec::new(),
        }
    }
}

pub fn of_replica(estate: &Estate, kind: CauseKind, replica: ReplicaId) -> CauseId {
    let replica = &estate.replicas[replica];
    CauseId::new(kind).of(&estate.resources[replica.availability_group].name).on(&replica.server_name)
}

/// Lists the wrong settings of all that a failure stops, or would stop if the simulation got that far.
pub(super) fn find(
    estate: &Estate,
    diagnosis: &Diagnosis,
    intent: &Intent,
    findings: &[Finding],
) -> Vec<WrongSetting> {
    let harms = Vec::from_iter(diagnosis.losses.iter().flat_map(|loss| loss.mistakes()));
    let warnings = findings
        .iter()
        .filter(|one| one.severity == Severity::Warning && one.implies(Implication::NoFailoverTarget));
    let warnings = Vec::from_iter(warnings.filter_map(|one| Some((role_of_finding(estate, one)?, one))));
    let mut all = Vec::new();
    if harms.iter().any(|harm| harm.victim == HarmedObject::Cluster) {
        all.extend(of_quorum(estate));
    }
    for (role, group) in estate.groups.pairs() {
        let own = harms.iter().filter(|harm| harm.victim == HarmedObject::Role(role));
        let outages = Vec::from_iter(own.filter(|harm| harm.is_outage()).map(|harm| harm.cause.as_ref()));
        let is_offline = !group.core
            && diagnosis.defects.iter().any(|one| matches!(one, Defect::Offline(of, _) if *of == role));
        let is_unrefuted = warnings.iter().any(|(of, _)| *of == role)
            && diagnosis
                .loss(&Action::NodePowerOff(group.owner_node))
                .is_some_and(|loss| loss.doubt.is_some());
        let is_pinned = intent.pinned_roles.contains(&role);
        let is_at_stake =
            !outages.is_empty() || is_offline || is_unrefuted || is_pinned && goes_down(diagnosis, role);
        if !is_at_stake || is_meant_for_one_node(estate, role) {
            continue;
        }

        let causes = Vec::from_iter(outages.into_iter().flatten());
        let open = Vec::from_iter(warnings.iter().filter(|(of, _)| *of == role).map(|(_, warning)| *warning));
        let mut own = of_role(estate, role, &causes, &open);
        if is_pinned {
            drop_acknowledged(&mut own, &open);
        }
        all.extend(own);
    }
    all
}

/// Returns whether the loss of one node stops a role, by design or not.
fn goes_down(diagnosis: &Diagnosis, role: GroupId) -> bool {
    let mut losses = diagnosis.losses.iter();
    losses.any(|loss| matches!(loss.fault, Action::NodePowerOff(_)) && loss.harms(HarmedObject::Role(role)))
}

/// Lists the settings that keep a role offline. `warnings` are those that say that the role has nowhere to go.
fn of_role(
    estate: &Estate,
    role: GroupId,
    causes: &[&OfflineCause],
    warnings: &[&Finding],
) -> Vec<WrongSetting> {
    let mut all = Vec::new();
    match estate.availability_group_in_role(role) {
        Some(group) => {
            all.extend(of_partners(estate, group));
            all.extend(required_secondaries(group, causes));
        }
        None => all.extend(of_owners(estate, role)),
    }

    let group = &estate.groups[role];
    if group.priority == Priority::NoAutoStart && group.persistent_state {
        all.push(WrongSetting::NoAutoStart(role));
    }
    if warnings.iter().any(|warning| warning.effect() == RuleEffect::AntiAffinity)
        || causes.iter().any(|cause| matches!(cause, OfflineCause::BlockedByAntiAffinity))
    {
        all.push(WrongSetting::AntiAffinity(role));
    }
    all
}

/// Removes the settings of a role that an acknowledged rule excuses. `open` are its unacknowledged warnings.
///
/// For example, the owner of Sales has acknowledged that it has no automatic partner. That excuses its manual failover
/// mode, but not that its commits need every secondary.
fn drop_acknowledged(settings: &mut Vec<WrongSetting>, open: &[&Finding]) {
    use WrongSetting::*;
    let is_about_modes = |warning: &&Finding| warning.implies(Implication::NoAutomaticPartner);
    let is_about_affinity = |warning: &&Finding| warning.effect() == RuleEffect::AntiAffinity;
    let is_about_owners =
        |warning: &&Finding| !is_about_modes(warning) && !is_about_affinity(warning) && !is_problem(warning);

    let count = settings.len();
    settings.retain(|setting| match setting {
        ManualFailover(_) | Asynchronous(_) => open.iter().any(is_about_modes),
        NotPossibleOwner(..) => open.iter().any(is_about_owners),
        AntiAffinity(_) => open.iter().any(is_about_affinity),
        RequiredSecondaries(..) | NoAutoStart(_) | DiskOnly | NoVote(_) | NoWitness | WitnessOnNode => true,
    });

    // A role that is not meant to fail over need not start by itself on another node.
    if settings.len() < count {
        settings.retain(|setting| !matches!(setting, NoAutoStart(_)));
    }
}

fn of_quorum(estate: &Estate) -> Vec<WrongSetting> {
    let cluster = &estate.cluster;
    let voters = cluster.weighted_nodes();
    // A site that is only for recovery has no votes by design.
    let voteless: NodeSet = cluster
        .all_nodes()
        .difference(voters)
        .iter()
        .filter(|node| Fix::Vote(*node).concern(estate).is_none())
        .collect();
    let all = [
        (WrongSetting::DiskOnly, cluster.disk_only),
        (WrongSetting::NoVote(voteless), !voteless.is_empty()),
        (
            WrongSetting::NoWitness,
            cluster.witness.is_none() && voters.union(voteless).len().is_multiple_of(2),
        ),
        (
            WrongSetting::WitnessOnNode,
            cluster.witness.is_some()
                && cluster.witness_share.as_ref().is_some_and(|share| share.host.is_some()),
        ),
    ];
    all.into_iter().filter_map(|(setting, holds)| holds.then_some(setting)).collect()
}

/// Lists the resources that keep a role with one possible owner from the node that would take the fewest changes.
fn of_owners(estate: &Estate, role: GroupId) -> Vec<WrongSetting> {
    let group = &estate.groups[role];
    // SQL Server sets the owners of an availability group, whose replicas are not known here.
    let has_replicas = group.resources.iter().any(|one| estate.resources[*one].is_availability_group());
    let owners = possible_owners(estate, role);
    if owners != NodeSet::of(group.owner_node) || has_replicas {
        return Vec::new();
    }
    let others = estate.cluster.all_nodes().difference(owners).iter();
    let best = others.min_by_key(|node| {
        (!are_near(estate, group.owner_node, *node), barring(estate, role, *node).count())
    });
    best.into_iter().flat_map(|node| barring(estate, role, node)).collect()
}

pub(super) fn barring(estate: &Estate, role: GroupId, node: NodeId) -> impl Iterator<Item = WrongSetting> {
    let members = estate.groups[role].resources.iter();
    members
        .filter(move |one| estate.bars_role(**one, node))
        .map(move |one| WrongSetting::NotPossibleOwner(*one, node))
}

fn of_partners(estate: &Estate, group: &AvailabilityGroup) -> Vec<WrongSetting> {
    let Some(partner) = intended_partner(estate, group) else { return Vec::new() };
    let pair = [group.initial_primary, partner];
    // A failover cluster instance fails over by itself, and its replica can't be AUTOMATIC (`ag:AG-92`).
    if !pair.iter().all(|id| matches!(estate.replicas[*id].instance, ReplicaInstance::StandAlone(_))) {
        return Vec::new();
    }
    let modes = Vec::from_iter(pair.into_iter().flat_map(|id| wrong_modes(estate, id)));
    let replica = &estate.replicas[partner];
    // SQL Server itself takes a partner off the possible owners while it is not ready (`ag:AG-42`).
    let is_ready = replica.synchronization_state == SynchronizationState::Synchronized
        && !replica.synchronization_state_is_unknown;
    let Some(owners) =
        group.initial_possible_owners.filter(|owners| modes.is_empty() && is_ready && owners.len() == 1)
    else {
        return modes;
    };
    let barred = estate
        .replica_nodes(partner)
        .difference(owners)
        .iter()
        .filter(|node| estate.cluster.nodes[*node].starts_up);
    barred.map(|node| WrongSetting::NotPossibleOwner(group.resource, node)).collect()
}

pub(super) fn wrong_modes(estate: &Estate, replica: ReplicaId) -> impl Iterator<Item = WrongSetting> {
    let modes = estate.replicas[replica].modes;
    let commit = (!modes.is_synchronous()).then_some(WrongSetting::Asynchronous(replica));
    commit.into_iter().chain((!modes.is_automatic()).then_some(WrongSetting::ManualFailover(replica)))
}

fn required_secondaries(group: &AvailabilityGroup, causes: &[&OfflineCause]) -> Option<WrongSetting> {
    let required = group.required_synchronized_secondaries;
    let is_shown = causes.iter().any(|cause| {
        matches!(cause, OfflineCause::AvailabilityGroupDown(outage) if matches!(outage.cause, GroupOutageCause::TooFewSynchronizedSecondaries { .. }))
    });
    let needs_all = usize::from(required) + 1 >= group.replicas.len();
    (required > 0 && (is_shown || needs_all))
        .then_some(WrongSetting::RequiredSecondaries(group.resource, required))
}
