//! Gives each step the checks of its targets and the hazards of other placements, and words them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use callboard_text::takeover::describe_objection;
use callboard_validator::change::{Kind, LiveCluster, Setting, Value};

use super::{installations, migration, setting_changes, sql};
use crate::commands::file_paths::last_check;
use crate::commands::targets::describe_target;
use crate::model::PlanDocument;
use crate::model::safeguards::{
    GuardedMove, LazySafeguards, PlacementHazard, PlanSafeguards, Safeguards, StepSafeguards, Voters,
    WarningConditions,
};
use crate::planner::health::{HealthyReplica, HealthyState, healthy_replicas};
use crate::planner::rehearsal::ailments::Ailment;
use crate::planner::rehearsal::conditions::StepCondition;
use crate::planner::rehearsal::coverage::{Unreadable, blind_spots};
use crate::planner::rehearsal::directed::{DirectedStep, Move};
use crate::planner::rehearsal::placement::{
    Hazard, find_hazards, follows_its_instance, keeps_targets, stands_alone,
};
use crate::planner::rehearsal::routine::{Routine, RoutineStep, routine_of};
use crate::planner::rehearsal::targets::Target;
use crate::planner::step::{Lifecycle, SettingChange, owning_object};
use crate::planner::{Plan, SimulatedStep};

pub(super) fn on_demand(plan: Arc<Plan>, reads_sql: bool) -> LazySafeguards {
    LazySafeguards::new(Box::new(move || find(&plan, reads_sql)))
}

fn find(plan: &Plan, reads_sql: bool) -> PlanSafeguards {
    let mut targets = Targets { plan, all: Vec::new(), by_place: BTreeMap::new() };
    let [forward, undo] = [false, true].map(|is_undo| {
        let mut directed = Vec::from_iter(plan.steps.iter().map(|one| direct(one, is_undo)));
        if is_undo {
            directed.reverse();
        }
        let hazards = find_hazards(&directed, &plan.workloads);
        Vec::from_iter(directed.into_iter().zip(hazards).map(|(step, found)| targets.guard(step, &found)))
    });
    targets.add_new_roles();
    let restarted = targets.add_restarted_nodes();

    let initial = &plan.initial_cluster;
    let retired = plan.workloads.offline(&plan.final_cluster);
    let both = forward.into_iter().zip(undo.into_iter().rev());
    let steps =
        Vec::from_iter((1..).zip(&plan.steps).zip(both).map(|((number, rehearsed), (forward, undo))| {
            let routine = routine_of(&rehearsed.step, initial);
            StepSafeguards {
                forward,
                undo,
                warning_results: routine
                    .iter()
                    .flat_map(|one| warning_results(rehearsed, one, initial))
                    .collect(),
                routine,
                primary_work: plan
                    .changes_settings()
                    .then(|| migration::primary_work(&rehearsed.step))
                    .flatten(),
                final_check: migration::final_check(plan, number)
                    .or_else(|| last_check(plan, &rehearsed.step, false)),
                undo_check: last_check(plan, &rehearsed.step, true),
                hosts_awaiting_spns: migration::hosts_awaiting_spns(&rehearsed.step),
                passing_node: migration::passing_node(&rehearsed.step, plan),
                partners: installations::repaired_partners(&rehearsed.step),
                offline: plan
                    .workloads
                    .offline(rehearsed.step.cluster_after())
                    .difference(&retired)
                    .cloned()
                    .collect(),
                stands_alone: stands_alone(&rehearsed.step),
                keeps_targets: keeps_targets(&rehearsed.step),
            }
        }));

    // A healthy secondary may be the very goal of a plan that changes settings.
    let is_maintenance = !plan.changes_settings();
    let is_all_routine = is_maintenance || steps.iter().all(|step| step.routine.is_some());
    let secondaries_if = |only_warns: bool, cluster| {
        let replicas = if only_warns { healthy_replicas(cluster) } else { Vec::new() };
        replicas.iter().filter(|one| one.state != HealthyState::Primary).map(label_and_node).collect()
    };
    PlanSafeguards {
        targets: targets.all.iter().map(|target| describe_target(target, initial, reads_sql)).collect(),
        steps,
        restarted,
        voters: steady_voters(plan),
        handover: migration::find_handover(plan),
        new_nodes: nodes_only_in(&plan.final_cluster, initial),
        old_nodes: nodes_only_in(initial, &plan.final_cluster),
        roles_losing_listener: setting_changes(plan)
            .filter_map(|change| role_losing_listener(change, plan))
            .collect(),
        workloads: installations::watched_workloads(plan),
        installations: installations::of_plan(plan),
        warning_proofs: secondaries_if(is_maintenance, &plan.final_cluster),
        warning_undo_proofs: secondaries_if(is_all_routine, initial),
    }
}

fn nodes_only_in(cluster: &LiveCluster, other: &LiveCluster) -> Vec<String> {
    let mut nodes = cluster.description().names(Kind::Node);
    nodes.retain(|node| other.node(node).is_err());
    nodes
}

/// Leaves out a group that is meant to end without a listener.
fn role_losing_listener(change: &SettingChange, plan: &Plan) -> Option<String> {
    let (Kind::Resource, group) = owning_object(&change.setting) else { return None };
    plan.final_cluster.availability_group(group)?;

    let has_listener = |cluster: &LiveCluster| !cluster.listeners(group).is_empty();
    let loses_it = !has_listener(&change.cluster_after) && has_listener(&change.cluster_before);
    change.role().filter(|_| loses_it && has_listener(&plan.final_cluster)).map(str::to_owned)
}

/// Lists the nodes and the witness whose loss during a run is no part of the plan.
fn steady_voters(plan: &Plan) -> Voters {
    let initial = &plan.initial_cluster;
    let stages = || [initial].into_iter().chain(plan.steps.iter().map(|one| one.step.cluster_after()));
    let stays =
        |setting: Setting, values: &[Value]| stages().all(|stage| values.contains(&stage.read(&setting)));

    let mut nodes =
        [initial.description().names(Kind::Node), nodes_only_in(&plan.final_cluster, initial)].concat();
    nodes.retain(|node| stays(Setting::Node(node.clone()), &[Value::UP, Value::PAUSED, Value::None]));

    let quorum = initial.read(&Setting::Witness);
    let witness = if let Value::Witness(_, name) = &quorum { Some(name.clone()) } else { None };
    let witness = witness.filter(|name| {
        stays(Setting::Witness, &[quorum]) && stays(Setting::State(name.clone()), &[Value::ONLINE])
    });
    Voters { nodes, witness }
}

fn direct(rehearsed: &SimulatedStep, is_undo: bool) -> DirectedStep<'_> {
    let SimulatedStep { step, conditions, failures, .. } = rehearsed;
    DirectedStep { step, conditions, failures, is_undo }
}

fn label_and_node(replica: &HealthyReplica) -> (String, String) {
    (sql::health_condition(replica).what.to_string(), replica.node.clone())
}

fn warning_results(rehearsed: &SimulatedStep, routine: &Routine, initial: &LiveCluster) -> WarningConditions {
    let step = RoutineStep { directed: direct(rehearsed, false), routine, initial };
    let bystanders = rehearsed.conditions.postconditions.iter().filter_map(|condition| {
        let StepCondition::ReplicaHealthy(replica) = condition else { return None };
        step.can_end_without(replica).then(|| label_and_node(replica))
    });
    bystanders.collect()
}

fn warning_preconditions(step: RoutineStep<'_>) -> WarningConditions {
    step.needless_replicas().map(label_and_node).collect()
}

/// The targets of a plan, each listed once.
struct Targets<'a> {
    plan: &'a Plan,
    all: Vec<Target>,
    /// Their positions, by role and node.
    by_place: BTreeMap<[String; 2], Vec<usize>>,
}

impl Targets<'_> {
    fn position(&mut self, target: Target) -> usize {
        let known = self.by_place.entry([target.role.clone(), target.node.clone()]).or_default();
        if let Some(at) = known.iter().find(|at| self.all[**at] == target) {
            return *at;
        }
        known.push(self.all.len());
        self.all.push(target);
        self.all.len() - 1
    }

    /// The script expects a new role on its planned node, so it must be able to say how the role gets back there.
    fn add_new_roles(&mut self) {
        let plan = self.plan;
        let end = &plan.final_cluster;
        for change in setting_changes(plan).filter(|change| change.lifecycle == Lifecycle::Created) {
            if let Setting::Owner(role) = &change.setting
                && end.role(role).is_ok_and(|id| !end.estate().groups[id].resources.is_empty())
                && let Some(target) = Target::of(end, role, &change.to.to_string())
            {
                self.position(target);
            }
        }
    }

    /// Adds each role for clients on each restarted node that could take the role over, and returns their positions.
    fn add_restarted_nodes(&mut self) -> Vec<usize> {
        let plan = self.plan;
        let end = &plan.final_cluster;
        let nodes =
            BTreeSet::from_iter(setting_changes(plan).filter_map(|change| change.setting.serviced_node()));
        let roles = || end.estate().groups.iter().filter(|role| !role.core && !role.is_available_storage);

        let targets = nodes
            .into_iter()
            .flat_map(|node| roles().filter_map(move |role| Target::if_possible(end, &role.name, node)));
        targets
            .filter(|target| {
                !target.needs.is_empty() && !follows_its_instance(end, &target.role, &target.node)
            })
            .map(|target| self.position(target))
            .collect()
    }

    fn guard(&mut self, step: DirectedStep<'_>, hazards: &[Hazard]) -> Safeguards {
        let goal = if step.is_undo { &self.plan.initial_cluster } else { &self.plan.final_cluster };
        let initial = &self.plan.initial_cluster;
        let routine = routine_of(step.step, initial);
        let routine = routine.as_ref().map(|routine| RoutineStep { directed: step, routine, initial });

        Safeguards {
            restores: routine.is_some_and(RoutineStep::restores),
            warning_preconditions: routine.map_or_default(warning_preconditions),
            moves: step.moves(goal).into_iter().map(|one| self.guard_move(one)).collect(),
            hazards: hazards.iter().filter_map(|one| self.guard_placement(step.start(), one)).collect(),
        }
    }

    fn guard_move(&mut self, Move { kind, targets }: Move) -> GuardedMove {
        GuardedMove {
            is_failback: targets
                .iter()
                .all(|one| self.plan.initial_cluster.owner(&one.role) == Some(&one.node)),
            targets: targets.into_iter().map(|one| self.position(one)).collect(),
            kind,
        }
    }

    fn guard_placement(&mut self, cluster: &LiveCluster, hazard: &Hazard) -> Option<PlacementHazard> {
        let owner = cluster.owner(&hazard.role)?;
        let home = match self.by_place.get(&[hazard.role.clone(), owner.to_owned()]) {
            Some(known) => known[0],
            None => self.position(Target::of(cluster, &hazard.role, owner)?),
        };
        Some(PlacementHazard {
            home,
            node: hazard.node.clone(),
            harm: describe_ailment(&hazard.ailment, owner),
            is_vital: hazard.ailment.is_vital(),
        })
    }
}

/// Words what a step does as a clause, whose subject "it" is the step.
fn describe_ailment(ailment: &Ailment, rehearsed_owner: &str) -> String {
    match ailment {
        Ailment::Outage(name) => format!("it would take {name} offline"),
        Ailment::Objection(objection, cluster) => {
            format!("afterwards {}", describe_objection(cluster.estate(), objection))
        }
        Ailment::WrongConfiguration(name) => {
            format!("{name} would load the wrong configuration from its next start on")
        }
        Ailment::Suspended(database) => {
            format!("it would suspend {database} on the primary, so that no secondary gets its data")
        }
        Ailment::Refused(why) => format!("it would fail ({why})"),
        Ailment::OtherPrimary => format!("it needs the primary on {rehearsed_owner}"),
        Ailment::RolesApart(name) => format!("it can move {name} only between roles on the same node"),
        Ailment::LosesNode => "it would take that node out of service".to_owned(),
    }
}

impl PlanDocument {
    /// Returns a sentence for each kind of fault that the script does not see before a move.
    pub(crate) fn blind_spot_lines(&self) -> Vec<String> {
        let describe = |why| match why {
            Unreadable::NeedsDirectory => {
                "Service accounts, computer objects and SPNs: the script does not read Active Directory."
            }
            Unreadable::NeedsLoginToInstance => {
                "Database files in new places: the script needs no login to a failover cluster instance."
            }
            Unreadable::NeedsWholeExport => {
                "Database settings, backups, builds and certificates that expire soon: they stop no failover, and \
                 only an export of all servers shows whether they matter."
            }
            Unreadable::ShowsOnlyToClients => {
                "DNS, Kerberos, load balancers and expired TLS certificates: only a client sees them fail."
            }
        };
        let has_moves = self.safeguards.steps.iter().any(|step| !step.forward.moves.is_empty());
        blind_spots().into_iter().filter(|_| has_moves).map(|why| describe(why).to_owned()).collect()
    }
}
