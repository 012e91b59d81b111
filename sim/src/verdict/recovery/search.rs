//! Builds the ways of a recovery from the candidates, and shortens them.

use std::collections::{BTreeMap, BTreeSet};

use super::candidates::Candidates;
use super::fixes::Assignment;
use super::stated::{may_await_primary, possible_primaries};
use super::{Path, Step, Way};
use crate::decisions::availability::AvailabilityGroupView;
use crate::impact;
use crate::impact::fix::Fix;
use crate::model::effect::SettingSideEffects;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::verb::{Action, ServiceTarget, Setting, SettingTarget, StartKind};
use crate::run::Run;
use crate::verdict::trial::{Sequel, Settled};
use crate::working::{Condition, condition, defects_while_online, unrepaired_resources};
use crate::world::World;

/// The engine steps that one phase may spend on further attempts, or on dropping actions.
const WORK_PER_PHASE: usize = 6_000;
/// The most nodes on which forced quorum is tried.
const MAX_FORCED_NODES: usize = 4;
/// The most targets of a step that are dropped one by one.
const MAX_TARGETS_TO_THIN: usize = 16;
/// The most availability groups that give up their secondaries. With the way back, that makes the eight `set`
/// steps that a what-if may have.
const MAX_UNPROTECTED_GROUPS: usize = 4;

/// The actions that should bring a role back, in order.
type Attempt = (GroupId, Vec<Action>);

pub(super) struct Search<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) estate: &'a Estate,
    pub(super) start: &'a World,
    sequel: Sequel,
    /// The resources that must serve at the end: those to restore, and those that serve at the start.
    needed: Vec<ResourceId>,
    /// The amount of work at which the current phase stops trying.
    work_limit: usize,
    /// The fixes that were tried, by their actions.
    fixes: Vec<(Action, Fix)>,
    /// The nodes to which no role is to go.
    avoided: NodeSet,
    /// Whether a start may work by failing, so that the cluster moves the role.
    provokes_failovers: bool,
    /// Whether such a start was put off, in favor of the other attempts.
    has_deferred_start: bool,
    /// Whether the start is an outage that the estate states.
    is_stated: bool,
    /// Whether stopped instances stay so, as if they could not be started.
    leaves_instances: bool,
}

impl<'a> Search<'a> {
    pub(super) fn new(scenario: &'a Scenario, start: &'a World) -> Self {
        let estate = scenario.estate_version(start.estate);
        let serving =
            |one: &ResourceId| impact::is_needed_by_clients(estate, *one) && is_usable(estate, start, *one);
        let needed = estate.resources.ids().filter(serving).collect();
        Search {
            scenario,
            estate,
            start,
            sequel: Sequel::new(scenario),
            needed,
            work_limit: 0,
            fixes: Vec::new(),
            avoided: NodeSet::EMPTY,
            provokes_failovers: false,
            has_deferred_start: false,
            is_stated: false,
            leaves_instances: false,
        }
    }

    pub(super) fn after(scenario: &'a Scenario, run: &'a Run, roles: &[GroupId]) -> Self {
        let mut search = Search::new(scenario, &run.last);
        let (estate, roles) = (search.estate, BTreeSet::from_iter(roles));
        let lost = run.outages.iter().filter(|outage| outage.to.is_none()).map(|outage| outage.resource);
        search.needed.extend(lost.filter(|one| {
            roles.contains(&estate.resources[*one].group) && impact::is_needed_by_clients(estate, *one)
        }));
        search
    }

    /// Adds resources that were down before the run.
    pub(super) fn add_stated_outage(&mut self, resources: &[ResourceId]) {
        self.needed.extend(resources);
        self.is_stated = !resources.is_empty();
    }

    /// Returns a way that does without the instances that another one starts, because they may not start.
    fn find_way_without_instances(&mut self, other: &Way) -> Option<Way> {
        if !self.is_stated || !other.path.actions().any(|action| matches!(action, Action::ServiceStart(_))) {
            return None;
        }
        self.leaves_instances = true;
        let mut path = Path::at(self.start.clone());
        self.start_roles(&mut path);
        let path = self.force(&path, true);
        self.leaves_instances = false;
        self.finish(path).filter(|way| way.restores == other.restores)
    }

    /// Returns a way with the survivors that loses no data and upgrades no database, if another way might do so.
    fn find_way_without_upgrade(&mut self) -> Option<Way> {
        let nodes = self.start.working_members().iter();
        self.avoided = nodes.filter(|node| self.estate.would_upgrade_databases(*node)).collect();
        if self.avoided.is_empty() {
            return None;
        }
        let path = self.path_without_loss();
        self.avoided = NodeSet::EMPTY;
        if self.is_done(&path) && !path.loses_data() { self.finish(path) } else { None }
    }

    fn path_without_loss(&mut self) -> Path {
        let mut path = Path::at(self.start.clone());
        self.start_roles(&mut path);
        if self.is_done(&path) { path } else { self.force(&path, false) }
    }

    pub(super) fn find_ways(&mut self) -> Vec<Way> {
        if let Some(way) = self.find_way_without_upgrade() {
            return vec![way];
        }
        let mut unaided = Path::at(self.start.clone());
        self.start_roles(&mut unaided);
        if self.is_done(&unaided) && unaided.provoked_failovers().is_empty() {
            let mut ways = Vec::from_iter(self.finish(unaided));
            ways.extend(ways.first().and_then(|first| self.find_way_without_instances(first)));
            return ways;
        }
        let mut repaired = Path::at(self.start.clone());
        // A majority that can't see the forced nodes would form a second cluster.
        self.repair(
            &mut repaired,
            if self.start.forced { StartKind::PreventQuorum } else { StartKind::Normal },
        );
        let has_repairs = !repaired.steps.is_empty();
        if has_repairs {
            self.start_roles(&mut repaired);
        } else {
            repaired = unaided.clone();
        }
        // A way with the survivors only is worth showing beside one that may have to wait for a repair.
        let phases = [(&repaired, false), (&unaided, true), (&repaired, true)];
        let mut ways: Vec<Way> = Vec::new();
        for (path, allows_loss) in phases.into_iter().take(if has_repairs { 3 } else { 2 }) {
            let is_with_survivors = !path.needs_repair();
            let mut open = self.offline_roles(self.start);
            for way in ways.iter().filter(|way| !is_with_survivors || !way.path.needs_repair()) {
                open.retain(|role| !way.restores.contains(role));
            }
            if !open.is_empty() {
                let forced = self.force(path, allows_loss);
                ways.extend(
                    self.finish(forced).filter(|way| way.restores.iter().any(|role| open.contains(role))),
                );
            }
        }
        ways
    }

    /// Returns the roles that the surviving components bring back without a loss of data.
    pub(super) fn restore_without_loss(&mut self) -> BTreeSet<GroupId> {
        let path = self.path_without_loss();
        let (before, after) = (self.offline_roles(self.start), self.offline_roles(&path.end));
        if path.loses_data() || !after.is_subset(&before) { BTreeSet::new() } else { &before - &after }
    }

    pub(super) fn carries_out(&mut self, commands: &[Action]) -> bool {
        let steps = commands.iter().map(std::slice::from_ref);
        self.replay(Path::at(self.start.clone()), steps).is_some_and(|path| self.is_done(&path))
    }

    pub(super) fn candidates<'b>(&'b self, path: &'b Path) -> Candidates<'b> {
        Candidates {
            estate: self.sequel.estate_version(path.end.estate),
            world: &path.end,
            start: (self.estate, self.start),
            avoided: self.avoided,
        }
    }

    pub(super) fn offline_roles(&self, world: &World) -> BTreeSet<GroupId> {
        self.offline_resources(world).map(|one| self.estate.resources[one].group).collect()
    }

    fn offline_resources(&self, world: &World) -> impl Iterator<Item = ResourceId> {
        self.needed.iter().copied().filter(move |one| !is_usable(self.estate, world, *one))
    }

    fn is_done(&self, path: &Path) -> bool {
        self.offline_resources(&path.end).next().is_none()
    }

    fn begin_phase(&mut self) {
        self.work_limit = self.sequel.work + WORK_PER_PHASE;
    }

    fn has_budget(&self) -> bool {
        self.sequel.work < self.work_limit
    }

    /// Brings back every failed component.
    pub(super) fn repair(&mut self, path: &mut Path, how: StartKind) {
        self.take(path, self.candidates(path).repairs(&self.scenario.script));
        self.take(path, self.candidates(path).power_ons(how));
        if !self.estate.nodes_without_quorum().is_empty() {
            self.take(path, self.candidates(path).cluster_service_starts());
        }
        // The last primary may as well be a stopped instance as a server that has just come back.
        if self.is_stated && !path.steps.is_empty() {
            self.take(path, self.candidates(path).instance_starts());
        }
    }

    /// Starts, resumes or ends whatever else keeps a running machine from taking roles.
    pub(super) fn prepare(&mut self, path: &mut Path) {
        self.take(path, self.candidates(path).cluster_service_starts());
        self.take(path, self.candidates(path).node_resumes());
        self.take(path, self.candidates(path).kills_of_hung_services());
        if !self.leaves_instances {
            self.take(path, self.candidates(path).instance_starts());
        }
        self.take(path, self.candidates(path).replica_resumes());
    }

    /// Brings as many roles online as is possible without a repair and without force.
    pub(super) fn start_roles(&mut self, path: &mut Path) {
        if self.is_done(path) {
            return;
        }
        self.prepare(path);
        self.try_starts(path);

        if std::mem::take(&mut self.has_deferred_start) && !self.is_done(path) {
            self.provokes_failovers = true;
            self.try_starts(path);
            self.provokes_failovers = false;
        }
    }

    fn try_starts(&mut self, path: &mut Path) {
        self.begin_phase();
        // One role can need another, as an availability group needs its failover cluster instance.
        while !path.end.working_members().is_empty() {
            let offline = self.offline_roles(&path.end);
            // An export does not prove which replica was the primary. A failover works whichever it was.
            if self.is_stated {
                self.fail_over_resolving(path);
            }
            self.attempt_each(path, |state, role| Some(vec![state.online(role)?]));
            self.fail_over(path, false, false);
            for node in path.end.working_members().iter() {
                if self.has_budget() {
                    self.attempt_each(path, |state, role| state.start_on(role, node));
                }
            }
            self.start_single_resources(path);
            if self.offline_roles(&path.end) == offline {
                return;
            }
        }
    }

    fn fail_over_resolving(&mut self, path: &mut Path) {
        self.attempt_each(path, |state, role| Some(vec![state.failover_to_resolving(role)?]));
    }

    /// Starts only the resources that were lost, for a role with another that can't start.
    fn start_single_resources(&mut self, path: &mut Path) {
        let mut lost: BTreeMap<GroupId, Vec<Action>> = BTreeMap::new();
        for resource in self.offline_resources(&path.end) {
            lost.entry(self.estate.resources[resource].group)
                .or_default()
                .push(Action::OnlineResource(resource));
        }
        if self.has_budget() {
            self.attempt_each(path, |state, role| state.online(role).and(lost.get(&role).cloned()));
        }
    }

    pub(super) fn fail_over(&mut self, path: &mut Path, is_forced: bool, allows_loss: bool) {
        let most = self.estate.availability_groups.iter().map(|group| group.replicas.len()).max();
        for choice in 0..most.unwrap_or(0) {
            self.attempt_each(path, |state, role| {
                Some(vec![state.failovers(role, is_forced, allows_loss).into_iter().nth(choice)?])
            });
        }
    }

    /// Continues a path with forced quorum, if the cluster is down, and with forced failovers.
    pub(super) fn force(&mut self, path: &Path, allows_loss: bool) -> Path {
        let mut best = path.clone();
        if !path.end.working_members().is_empty() {
            self.force_groups(&mut best, allows_loss);
            return best;
        }
        let nodes = self.candidates(path).nodes_to_force(self.offline_roles(&path.end).into_iter());
        for &node in nodes.iter().take(MAX_FORCED_NODES) {
            let mut forced = path.clone();
            self.take(&mut forced, vec![Action::NodeStart { node, how: StartKind::ForceQuorum }]);
            self.start_roles(&mut forced);
            self.force_groups(&mut forced, allows_loss);
            let reaches_all = nodes.iter().all(|other| forced.end.is_alive(*other));
            if self.offline_roles(&forced.end).len() < self.offline_roles(&best.end).len() {
                best = forced;
            }
            // Another node would form the same cluster.
            if reaches_all || self.is_done(&best) {
                break;
            }
        }
        best
    }

    fn force_groups(&mut self, path: &mut Path, allows_loss: bool) {
        let step_count = path.steps.len();
        self.fail_over(path, true, false);
        self.start_after_fixes(path, false);
        if allows_loss {
            self.start_after_fixes(path, true);
            self.fail_over(path, true, true);
        }
        if path.steps.len() > step_count {
            self.resume_all(path);
        }
        if allows_loss {
            let state = self.candidates(path);
            let blocked =
                self.offline_roles(&path.end).into_iter().filter(|role| state.waits_for_secondaries(*role));
            let groups = blocked.filter_map(|role| self.estate.availability_group_in_role(role));
            let groups: Vec<_> = groups.map(|group| group.resource).take(MAX_UNPROTECTED_GROUPS).collect();
            self.require_secondaries(path, &groups, 0);
        }
    }

    /// Resumes every secondary that runs, also if that rolls commits back.
    pub(super) fn resume_all(&mut self, path: &mut Path) {
        self.take(path, self.candidates(path).replica_resumes());
        self.take(path, self.candidates(path).rollbacks());
    }

    pub(super) fn make_fix(&mut self, path: &mut Path, fix: Fix, node: NodeId) {
        let version = path.end.estate;
        let Some(Assignment { key, value, .. }) = fix.assignment(self.sequel.estate_version(version)) else {
            return;
        };
        let action = Action::Set(Setting {
            of: if let Fix::AllowOwner(resource, _) = fix {
                SettingTarget::Resource(resource)
            } else {
                SettingTarget::Node(node)
            },
            property: key.to_owned(),
            value,
            next: vec![(version, self.sequel.add_version(version, |estate| fix.assign(estate, node)))],
            side_effects: SettingSideEffects::default(),
        });
        self.fixes.push((action.clone(), fix));
        self.take(path, vec![action]);
    }

    pub(super) fn roles_without_primary(&self, path: &Path) -> BTreeSet<GroupId> {
        let mut roles = self.offline_roles(&path.end);
        roles.retain(|role| !self.candidates(path).waits_for_secondaries(*role));
        roles
    }

    /// Sets the number of secondaries that must confirm a commit.
    pub(super) fn require_secondaries(&mut self, path: &mut Path, groups: &[ResourceId], count: u8) {
        let mut version = path.end.estate;
        let mut settings = Vec::new();
        for &resource in groups {
            let next = self.sequel.add_version(version, |estate| {
                let changed =
                    estate.availability_groups.iter_mut().filter(|group| group.resource == resource);
                changed.for_each(|group| group.required_synchronized_secondaries = count);
            });
            settings.push(Action::Set(Setting {
                of: SettingTarget::Resource(resource),
                property: "required-synchronized-secondaries-to-commit".to_owned(),
                value: count.to_string(),
                next: vec![(std::mem::replace(&mut version, next), next)],
                side_effects: SettingSideEffects::default(),
            }));
        }
        // Each setting builds on the one before, so none can be left out.
        if let Some(longer) = self.replay(path.clone(), [&settings[..]].into_iter()) {
            *path = longer;
        }
    }

    /// Tries the actions that `plan` gives for each offline role, all at once. It keeps those of the roles that
    /// come back, unless they cost another role.
    fn attempt_each(
        &mut self,
        path: &mut Path,
        plan: impl Fn(Candidates<'_>, GroupId) -> Option<Vec<Action>>,
    ) {
        let (state, offline) = (self.candidates(path), self.offline_roles(&path.end));
        let open = offline.iter().copied().filter(|role| !state.waits_for_secondaries(*role));
        let mut attempts: Vec<Attempt> = open.filter_map(|role| Some((role, plan(state, role)?))).collect();
        while let Some(length) = attempts.iter().map(|(_, actions)| actions.len()).max() {
            let mut tried = path.clone();
            for at in 0..length {
                self.take(
                    &mut tried,
                    attempts.iter().filter_map(|(_, actions)| actions.get(at).cloned()).collect(),
                );
            }
            let (count, state, left) =
                (attempts.len(), self.candidates(&tried), self.offline_roles(&tried.end));
            attempts.retain(|(role, _)| !left.contains(role) || state.waits_for_secondaries(*role));
            if !self.provokes_failovers {
                let provoked = &tried.provoked_failovers() - &path.provoked_failovers();
                self.has_deferred_start |=
                    attempts.extract_if(.., |(role, _)| provoked.contains(role)).count() > 0;
            }
            if attempts.len() == count {
                if left.is_subset(&offline) {
                    *path = tried;
                }
                return;
            }
        }
    }

    /// Appends actions to a path, in as few steps as possible, and leaves out those that are refused.
    pub(super) fn take(&mut self, path: &mut Path, mut actions: Vec<Action>) {
        while let Some(first) = actions.first().cloned() {
            let mut batch: Vec<Action>;
            (batch, actions) = actions.into_iter().partition(|action| is_same_command(action, &first));
            while !batch.is_empty() {
                match self.sequel.perform(&path.end, &batch) {
                    Ok(settled) => self.push(path, std::mem::take(&mut batch), settled),
                    Err(refused) => {
                        let is_refused = |action: &Action| refused.contains(&action.target().0);
                        let is_explained = batch.iter().any(is_refused);
                        batch.retain(|action| is_explained && !is_refused(action));
                    }
                }
            }
        }
    }

    /// Appends steps to a path; `None` if one of them is refused.
    fn replay<'b>(&mut self, mut path: Path, steps: impl Iterator<Item = &'b [Action]>) -> Option<Path> {
        for actions in steps.filter(|actions| !actions.is_empty()) {
            let settled = self.sequel.perform(&path.end, actions).ok()?;
            self.push(&mut path, actions.to_vec(), settled);
        }
        Some(path)
    }

    /// Makes a way of a path; `None` if it restores no role, or takes one offline.
    fn finish(&mut self, path: Path) -> Option<Way> {
        let offline = self.offline_roles(self.start);
        let left = self.offline_roles(&path.end);
        if left == offline || !left.is_subset(&offline) {
            return None;
        }
        let path = self.shorten(path);
        Some(self.complete(path, &offline))
    }

    /// Makes a way of a shortened path, which was to bring the `offline` roles back.
    pub(super) fn complete(&mut self, mut path: Path, offline: &BTreeSet<GroupId>) -> Way {
        let estate = self.estate;
        let restores: Vec<GroupId> = offline.difference(&self.offline_roles(&path.end)).copied().collect();
        let mut way_back = None;
        if path.uses_force() || path.loses_data() {
            // The roles do not need their secondaries, but until these are resumed the log grows.
            self.resume_all(&mut path);
            way_back = self.way_back(&path);
        }
        if self.is_stated && !path.uses_force() {
            self.confirm_starts(&mut path, &restores);
        }
        // Without its replicas, nothing shows that a group has all its data on the nodes that were forced.
        let mut members = restores.iter().flat_map(|role| &estate.groups[*role].resources);
        let has_unlisted_group = members.any(|one| estate.is_group_without_replicas(*one));
        Way {
            loses_data: path.loses_data() || path.forces_quorum() && has_unlisted_group,
            shortcomings: restores.iter().flat_map(|role| shortcomings(estate, &path.end, *role)).collect(),
            interrupts: self.interrupted_services(&path).into_iter().collect(),
            left_offline: self.offline_roles(&path.end),
            reunion: None,
            path,
            restores,
            way_back,
        }
    }

    /// Starts the availability groups that have come online by themselves, if the path starts an instance. Had that
    /// instance been the primary, its group would stay Failed until the next retry.
    fn confirm_starts(&mut self, path: &mut Path, roles: &[GroupId]) {
        if !path.actions().any(|action| matches!(action, Action::ServiceStart(_))) {
            return;
        }
        let is_started = |role: GroupId| {
            path.actions().any(|action| match *action {
                Action::OnlineGroup(one) => one == role,
                Action::OnlineResource(one) | Action::Failover { availability_group: one, .. } => {
                    self.estate.resources[one].group == role
                }
                _ => false,
            })
        };
        let groups =
            roles.iter().copied().filter(|role| self.estate.availability_group_in_role(*role).is_some());
        let starts = groups.filter(|role| !is_started(*role)).map(Action::OnlineGroup).collect();
        self.take(path, starts);
    }

    /// Returns the services that work at the start, and that a path takes offline for a while.
    pub(super) fn interrupted_services(&self, path: &Path) -> BTreeSet<ResourceId> {
        let estate = self.estate;
        let mut stopped =
            BTreeSet::from_iter(path.steps.iter().flat_map(|step| &step.costs.stopped).copied());
        stopped.retain(|resource| {
            let role = estate.resources[*resource].group;
            self.start.serving(estate, *resource)
                && !estate.groups[role].is_available_storage
                && impact::services(estate, role).contains(resource)
        });
        stopped
    }

    /// Drops the steps and targets that the result does not need. Repairs come first, so they go first.
    pub(super) fn shorten(&mut self, mut path: Path) -> Path {
        self.begin_phase();
        loop {
            let (count, mut at) = (path.actions().count(), 0);
            while at < path.steps.len() {
                if let Some(shorter) = self.with_step_replaced(&path, at, &[]) {
                    path = shorter;
                    continue;
                }
                let actions = &path.steps[at].actions;
                let is_divisible =
                    actions.len() <= MAX_TARGETS_TO_THIN && !matches!(actions[0], Action::Set(_));
                for target in (0..actions.len()).rev().filter(|_| is_divisible) {
                    let mut fewer = path.steps[at].actions.clone();
                    fewer.remove(target);
                    if !fewer.is_empty() {
                        path = self.with_step_replaced(&path, at, &fewer).unwrap_or(path);
                    }
                }
                at += 1;
            }
            if path.actions().count() == count {
                return path;
            }
        }
    }

    /// Returns the path with other actions in one step; `None` if it ends worse, or the budget is used up.
    fn with_step_replaced(&mut self, path: &Path, at: usize, actions: &[Action]) -> Option<Path> {
        if !self.has_budget() {
            return None;
        }
        // A side of a split brain is stopped as a whole, rather than left to lose quorum.
        if matches!(path.steps[at].actions[0], Action::NodeStop { .. }) {
            return None;
        }
        if self.is_stated && !path.uses_force() {
            let awaited = possible_primaries(self.estate);
            let is_awaited =
                |action: &Action| self.started_node(action).is_some_and(|node| awaited.contains(node));
            let mut dropped = path.steps[at].actions.iter().filter(|action| !actions.contains(action));
            if dropped.any(is_awaited)
                && path.actions().any(|other| is_awaited(other) && self.starts_primary(other))
            {
                return None;
            }
        }
        // Each setting builds on the version of the estate that the one before has made.
        let mut settings = path.steps[at..].iter().map(|step| matches!(step.actions[0], Action::Set(_)));
        if settings.next() == Some(true) && settings.any(|is_setting| is_setting) {
            return None;
        }
        let start = Path { steps: path.steps[..at].to_vec(), end: path.steps[at].before.clone() };
        let later = path.steps[at + 1..].iter().map(|step| &step.actions[..]);
        let other = self.replay(start, [actions].into_iter().chain(later))?;
        let wrong = |path: &Path| {
            let roles = self.estate.groups.ids();
            roles.map(|role| defects_while_online(self.estate, &path.end, role).len()).sum::<usize>()
        };
        let is_as_good = self.offline_roles(&other.end).is_subset(&self.offline_roles(&path.end))
            && (path.loses_data() || !other.loses_data())
            && wrong(&other) <= wrong(path)
            && other.provoked_failovers().is_subset(&path.provoked_failovers())
            && self.interrupted_services(&other).is_subset(&self.interrupted_services(path))
            && self.is_reunited(&other.end);
        is_as_good.then_some(other)
    }

    /// Returns the node of a server or a stand-alone instance that an action starts.
    fn started_node(&self, action: &Action) -> Option<NodeId> {
        match *action {
            Action::NodeStart { node, .. } => Some(node),
            Action::ServiceStart(ServiceTarget::Service(service)) => Some(self.estate.services[service].node),
            _ => None,
        }
    }

    /// Returns whether an action starts a node or an instance that a stated outage may be waiting for.
    fn starts_primary(&self, action: &Action) -> bool {
        let Some(node) = self.started_node(action) else { return false };
        let mut down =
            AvailabilityGroupView::all(self.estate, self.start).filter(|view| !view.has_active_primary());
        !self.estate.nodes_without_quorum().is_empty()
            || down.any(|view| view.replica_node(view.primary()) == node)
    }

    fn push(&self, path: &mut Path, actions: Vec<Action>, Settled { world, costs }: Settled) {
        let fix = self.fixes.iter().find(|(action, _)| *action == actions[0]).map(|(_, fix)| fix.clone());
        path.steps.push(Step { actions, before: std::mem::replace(&mut path.end, world), fix, costs });
    }
}

/// Returns whether clients can use a resource. An availability group can be Online without one of its databases.
pub(super) fn is_usable(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let is_damaged = |group| {
        let view = AvailabilityGroupView { estate, world, group };
        view.has_damaged_database(view.primary())
    };
    world.serving(estate, resource)
        && !estate.availability_group(resource).is_some_and(is_damaged)
        && !may_await_primary(estate, world, resource)
}

/// Lists why a role is not known to work. A defect must not hide that a failed resource needs a repair.
fn shortcomings(estate: &Estate, world: &World, role: GroupId) -> Vec<(GroupId, Condition)> {
    match condition(estate, world, role) {
        Condition::Works => Vec::new(),
        broken @ Condition::Broken(_) => {
            let failed = Some(unrepaired_resources(estate, world, role)).filter(|all| !all.is_empty());
            failed.map(Condition::Unknown).into_iter().chain([broken]).map(|one| (role, one)).collect()
        }
        other @ (Condition::Off | Condition::Unknown(_)) => vec![(role, other)],
    }
}

/// Returns whether two actions differ at most in their targets, so that one command line has both.
fn is_same_command(one: &Action, other: &Action) -> bool {
    use Action::*;
    match (one, other) {
        (NodeStart { how: a, .. }, NodeStart { how: b, .. }) => a == b,
        (NodeStop { how: a, .. }, NodeStop { how: b, .. }) => a == b,
        (Resume { failback: a, .. }, Resume { failback: b, .. }) => a == b,
        (OnlineGroup(_), OnlineGroup(_)) | (OnlineResource(_), OnlineResource(_)) => true,
        (Move { to: a, .. }, Move { to: b, .. }) => a == b,
        (Failover { to: a, allow_data_loss: x, .. }, Failover { to: b, allow_data_loss: y, .. }) => {
            (a, x) == (b, y)
        }
        (ResumeReplica { node: a, .. }, ResumeReplica { node: b, .. }) => a == b,
        (ModifyReplica { node: a, change: x, .. }, ModifyReplica { node: b, change: y, .. }) => {
            (a, x) == (b, y)
        }
        _ => one == other,
    }
}
