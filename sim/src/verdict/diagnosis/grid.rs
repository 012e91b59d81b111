//! The takeover grid: the readiness of each target, completed by moving the role there.

use std::collections::BTreeSet;

use super::losses::{assess, without_helpers};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::fitness::Unfitness;
use crate::decisions::placement::possible_owners;
use crate::decisions::served::{UnservedStore, names_of_unclustered_ssis};
use crate::impact::readiness::{Objection, Readiness};
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, GroupId, NodeId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::verb::Action;
use crate::verdict::evaluated::EvaluatedOutcome;
use crate::verdict::trial::{Pace, Trial};
use crate::verdict::{CommandFailureCause, OfflineCause, ResourceFailure, Verdict};
use crate::working::{Condition, condition};
use crate::world::World;
use crate::world::choices::Nominal;

/// The harm that a role comes to when it is moved to a node. A move that the cluster refuses does none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MoveResult {
    /// The first resource that fails on the node, wherever the role ends.
    pub(crate) failure: Option<ResourceFailure>,
    /// The first service that is offline at the end.
    pub offline: Option<ResourceId>,
    /// The first service that comes online on the node with a wrong configuration.
    pub misconfigured: Option<ResourceId>,
    /// Whether a client or a chain of calls is refused although the role is online.
    pub(crate) locks_clients_out: bool,
    /// The first store that clients lose because SSIS outside the cluster does not serve it there.
    pub(crate) unserved: Option<UnservedStore>,
}

/// Judges the targets of one estate.
pub struct Grid<'a> {
    estate: &'a Estate,
    world: World,
    ssis_names: BTreeSet<ResourceId>,
    /// Most estates need no move, so this is made at its first use.
    trial: Option<Trial>,
}

impl<'a> Grid<'a> {
    pub fn new(estate: &'a Estate) -> Grid<'a> {
        Grid {
            estate,
            world: World::new(&Scenario::without_script(estate.clone())),
            ssis_names: names_of_unclustered_ssis(estate),
            trial: None,
        }
    }

    /// Returns the stated state of the cluster.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Judges each role for clients on each other node that is meant to run it.
    pub fn rows(&mut self) -> Vec<Readiness> {
        let mut rows = Readiness::all(self.estate, &self.world);
        for row in &mut rows {
            self.complete(row);
        }
        rows
    }

    /// Judges one role on any node.
    pub fn row(&mut self, role: GroupId, node: NodeId) -> Readiness {
        let mut row = Readiness::of(self.estate, &self.world, role, node);
        self.complete(&mut row);
        row
    }

    /// Adds the objections that only a move shows, and returns its result. Harm that an unread fact decides is not
    /// proved, and is left out.
    pub(super) fn complete(&mut self, row: &mut Readiness) -> MoveResult {
        let Readiness { role, node, .. } = *row;
        if !self.may_differ_from_owner(role, node) {
            return MoveResult::default();
        }
        // A move ends at the first condition that fails, and would leave the later ones unchecked.
        match without_early_obstacles(self.estate, row) {
            Some(cleared) => Grid::new(&cleared).add_result_of_move(row),
            None if is_meant_for(self.estate, role, node) => self.add_result_of_move(row),
            None => MoveResult::default(),
        }
    }

    fn add_result_of_move(&mut self, row: &mut Readiness) -> MoveResult {
        let Readiness { role, node, .. } = *row;
        let result = self.try_move(role, node);
        let action = self.move_action(role, node);
        if result == MoveResult::default() || assess(self.trial(), &[action], &[]).verdict != Verdict::No {
            return MoveResult::default();
        }
        row.objections.extend(result.misconfigured.map(Objection::WrongConfiguration));
        row.objections.extend(result.unserved.map(Objection::PackagesUnserved));
        row.object_if(result.locks_clients_out && result.unserved.is_none(), Objection::ClientsRefused);
        result
    }

    /// Moves a role to a node, because being online on one node proves nothing about the others.
    pub fn try_move(&mut self, role: GroupId, node: NodeId) -> MoveResult {
        let action = self.move_action(role, node);
        let Some(EvaluatedOutcome { effects, .. }) = self.simulate(&action) else {
            return MoveResult::default();
        };
        let own = effects.for_role(self.estate, role);
        let mut wrong_starts = own.lasting_consequences.wrong_starts.iter();
        let mut result = MoveResult {
            misconfigured: wrong_starts.find(|(_, (on, _))| *on == node).map(|(service, _)| *service),
            locks_clients_out: own.failed_commands.is_empty()
                && (own.broken_call_chains().next().is_some() || !effects.new_client_refusals.is_empty()),
            unserved: effects
                .new_client_refusals
                .iter()
                .find_map(|one| one.unserved)
                .filter(|one| one.node == node && self.estate.intended.is_empty()),
            ..MoveResult::default()
        };
        // A forced failover suspends the other replicas, which can stop commits on the fittest node.
        if !matches!(action, Action::Failover { allow_data_loss: true, .. }) {
            // An address that the cloud does not route is an objection already.
            let mut offline = own.roles_left_offline.iter();
            result.offline = offline
                .find(|lost| !matches!(lost.cause, Some(OfflineCause::OutOfReach(_))))
                .and_then(|lost| lost.impact.resources.first().copied());
            result.failure = own.failed_commands.iter().find_map(|command| {
                let Some(CommandFailureCause::ResourceFailed(failure)) = command.cause else { return None };
                Some(failure).filter(|failure| failure.node == node)
            });
        }
        result
    }

    /// Returns whether a role works on a node, even if it is broken where it is. A refused move shows nothing.
    pub fn works_on(&mut self, role: GroupId, node: NodeId) -> bool {
        let is_broken =
            |estate: &Estate, world: &World| matches!(condition(estate, world, role), Condition::Broken(_));
        if node == self.world.groups[role].owner {
            return !is_broken(self.estate, &self.world);
        }
        let (estate, action) = (self.estate, self.move_action(role, node));
        // A forced failover suspends the other replicas, which can stop commits on the fittest node.
        if matches!(action, Action::Failover { allow_data_loss: true, .. }) {
            return true;
        }
        let trial = self.trial();
        trial.set_up([&action], Pace::InTurn);
        let ends_broken =
            trial.simulate(&mut Nominal).is_some_and(|one| is_broken(estate, &one.simulated.run.last));
        !ends_broken && self.try_move(role, node).failure.is_none()
    }

    /// Lists the clients that lose their access when a role moves to a node.
    pub fn clients_refused_after_move(&mut self, role: GroupId, node: NodeId) -> BTreeSet<ClientId> {
        let outcome = self.simulate(&self.move_action(role, node));
        outcome.iter().flat_map(|one| &one.effects.new_client_refusals).map(|answer| answer.client).collect()
    }

    fn simulate(&mut self, action: &Action) -> Option<EvaluatedOutcome> {
        let trial = self.trial();
        trial.set_up([action], Pace::InTurn);
        trial.simulate(&mut Nominal).and_then(|mut outcome| EvaluatedOutcome::of(&mut outcome, &[], false))
    }

    fn trial(&mut self) -> &mut Trial {
        self.trial.get_or_insert_with(|| Trial::new(without_helpers(self.estate)))
    }

    /// Returns the command that takes a role to a node, with force if it is no automatic failover target.
    fn move_action(&self, role: GroupId, node: NodeId) -> Action {
        let to = Some(node);
        let Some(group) = self.estate.availability_group_in_role(role) else {
            return Action::Move { group: role, to };
        };
        let view = AvailabilityGroupView { estate: self.estate, world: &self.world, group };
        let is_partner = view.replica_on_node(node).is_some_and(|replica| {
            view.has_all_commits(replica) && view.is_automatic_failover_partner(replica)
        });
        Action::Failover { availability_group: group.resource, to, allow_data_loss: !is_partner }
    }

    /// Returns whether a node may serve a role in another way than its owner node does. Trying every role on
    /// every node would take longer than all the rest of a diagnosis.
    fn may_differ_from_owner(&self, role: GroupId, node: NodeId) -> bool {
        let estate = self.estate;
        let owner = self.world.groups[role].owner;
        let mut resources = estate.groups[role].resources.iter();
        node != owner
            && (estate.call_graph.service_roles().any(|called| called == role)
                || resources.any(|one| {
                    self.ssis_names.contains(one) || may_service_differ(estate, *one, [owner, node])
                }))
    }
}

/// Returns the estate in which the role of a row may run on its node, and starts there; `None` if it does already.
fn without_early_obstacles(estate: &Estate, row: &Readiness) -> Option<Estate> {
    let Readiness { role, node, .. } = *row;
    let is_early = |objection: &Objection| {
        matches!(
            objection,
            Objection::Unfit(_, Unfitness::NoPermissions | Unfitness::NotPossibleOwner(_))
                | Objection::NodePaused
        ) || matches!(objection, Objection::Flaw(_, flaw) if flaw.kind.stops_start())
            || *objection == Objection::NotPossibleOwner
    };
    // A role that has another node to go to is kept from this one on purpose.
    let is_excluded = !is_meant_for(estate, role, node) && possible_owners(estate, role).len() > 1;
    let is_kept_apart =
        estate.cluster.enforced_anti_affinity && !estate.groups[role].anti_affinity_class_names.is_empty();
    if is_excluded || !is_kept_apart && !row.objections.iter().any(is_early) {
        return None;
    }
    let mut cleared = estate.clone();
    cleared.cluster.enforced_anti_affinity = false;
    cleared.cluster.nodes[node].starts_paused = false;
    for id in estate.groups[role].resources.iter().filter(|id| !estate.is_alternative(**id)) {
        let resource = &mut cleared.resources[*id];
        resource.possible_owners.insert(node);
        resource.flaws.retain(|flaw| !flaw.kind.stops_start());
    }
    cleared.replicas.iter_mut().for_each(|replica| replica.missing_permissions = Some(Vec::new()));
    Some(cleared)
}

/// Returns whether the owner of the cluster counts on a node to run a role.
pub(super) fn is_meant_for(estate: &Estate, role: GroupId, node: NodeId) -> bool {
    estate.availability_group_in_role(role).is_some() || possible_owners(estate, role).contains(node)
}

fn may_service_differ(estate: &Estate, resource: ResourceId, nodes: [NodeId; 2]) -> bool {
    let ResourceKind::GenericService { installed, .. } = &estate.resources[resource].kind else {
        return false;
    };
    let [here, there] = nodes.map(|node| installed[node].map(|one| estate.services[one].start_type));
    here != there || estate.intended_config(resource).is_some()
}
