//! Rehearses the remaining steps of an approved plan from a fresh export, and keeps what is new since the approval.

pub mod faults;
mod novelty;
pub(crate) mod partners;
mod replay;
pub(super) mod setup_progress;

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::State;
use callboard_sim::impact::SideEffect;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::{ConditionState, Gravity, Readiness};
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_validator::change::Setting;
use callboard_validator::change::{ClusterDescription, LiveCluster, Refusal};
use callboard_validator::words::names::same_name;

use self::faults::UnapprovedFaults;
use self::partners::FaultyPartner;
use self::replay::Replay;
use super::gate::SafetyGate;
use super::gate::reasons::{
    HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning, UnreadyTarget,
};
use super::health::healthy_replicas;
use super::position::{Position, is_lost_leaving_node, with_primaries_as_planned};
use super::rehearsal::conditions::StepCondition;
use super::rehearsal::routine::find_newer_automatic_secondary;
use super::step::PlanStep;
use super::{Plan, SimulatedStep};

/// What today's cluster means for a plan. Steps have their numbers in that plan.
pub struct Recheck {
    /// The blockers, uncertainties and warnings that nobody has approved.
    pub(crate) news: SafetyGate,
    pub faults: UnapprovedFaults,
    pub faulty_partners: Vec<FaultyPartner>,
    pub(crate) unchecked: Vec<UncheckedTarget>,
    /// Today's cluster before and after the remaining steps; `None` if one is refused, or the plan has no scenarios.
    pub ends: Option<[ClusterDescription; 2]>,
}

/// A target of a move that the export does not show well enough.
pub(crate) struct UncheckedTarget {
    pub(crate) role: String,
    pub(crate) node: String,
    pub(crate) conditions: Vec<TakeoverCondition>,
    pub(crate) cause: UncheckedCause,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UncheckedCause {
    /// The node, the role or its facts come with a remaining step, so no export can show them yet.
    YetToCome,
    Unread,
    /// The role has an availability group, of which no replica was read.
    NoReplicas,
}

impl UncheckedTarget {
    pub(crate) fn is_unread(&self) -> bool {
        self.cause != UncheckedCause::YetToCome
    }
}

impl Recheck {
    /// Rehearses the steps after a position.
    pub fn of(plan: &Plan, position: &Position<'_>, export: &LiveCluster) -> Result<Recheck, Refusal> {
        let done = position.done;
        let remaining = &plan.steps[done..];
        let has_scenarios = !plan.safety_gate.scenarios.is_empty();
        let planned = remaining.first().map_or(&plan.final_cluster, |first| first.step.cluster_before());
        let cluster = complete(export, planned);
        let faults = UnapprovedFaults::find(plan, position, &cluster);
        if remaining.is_empty() {
            let ends = has_scenarios.then(|| [cluster.description().clone(), cluster.description().clone()]);
            return Ok(Recheck {
                news: SafetyGate::default(),
                faults,
                faulty_partners: Vec::new(),
                unchecked: Vec::new(),
                ends,
            });
        }
        let faulty_partners = partners::find(plan, &cluster, &faults);
        let today =
            Replay::of(plan, remaining, with_primaries_as_planned(plan, &cluster).unwrap_or(cluster))?;
        let mut news = today.gate;
        news.hard_blockers.extend(find_new_upgrades(remaining, &today.steps));
        if news.hard_blockers.is_empty() {
            news.hard_blockers.extend(find_opened_upgrade(remaining, &today.steps));
        }
        novelty::drop_approved(&mut news, &plan.safety_gate);
        // What the plan's estate never looked for is no news, and is listed with the faults.
        news.warnings.retain(|one| needs_approval(one) || !is_first_read(one, &faults));
        if news.hard_blockers.is_empty() {
            let is_awaited = |node: &str| !is_lost_leaving_node(plan, export, node);
            news.hard_blockers.extend(find_lost_replicas(remaining, &today.steps, is_awaited));
        }
        let ends = has_scenarios.then(|| describe_ends(plan, remaining, &today.steps)).flatten();
        let mut recheck = Recheck {
            news,
            faults,
            faulty_partners,
            ends,
            unchecked: find_unchecked_targets(remaining, export),
        };
        // Halfway, the cluster is worse off than at the start in ways that the plan has foreseen.
        if done > 0 && (recheck.stops_plan() || !recheck.news.warnings.is_empty()) {
            novelty::drop_approved(&mut recheck.news, &Replay::of(plan, remaining, planned.clone())?.gate);
        }
        Ok(recheck)
    }

    /// Finds the faults of an export that is refused without a rehearsal.
    pub fn find_faults(plan: &Plan, position: &Position<'_>, export: &LiveCluster) -> UnapprovedFaults {
        UnapprovedFaults::find(plan, position, &complete(export, position.cluster))
    }

    /// Lists the causes that the results of the rehearsal name already.
    pub fn causes_met(&self) -> BTreeSet<CauseId> {
        let mut all = BTreeSet::new();
        for blocker in &self.news.overridable_blockers {
            if let OverridableBlocker::Unready(target) = blocker {
                all.extend(causes_of(target));
            } else if let OverridableBlocker::NotWorking(step) = blocker
                && let SideEffect::NotWorking(gaps) = &step.effect
                && let [only] = &gaps[..]
            {
                // A longer list may be cut short.
                all.insert(CauseId::from_gap(only));
            }
        }
        for doubt in &self.news.uncertainties {
            if let PlanUncertainty::Unready(target) = doubt {
                all.extend(causes_of(target));
            }
        }
        for warning in &self.news.warnings {
            if let PlanWarning::Unready(target) = warning {
                all.extend(causes_of(target));
            }
        }
        all
    }

    /// A doubt stops the plan too, because the approver has not seen it.
    pub fn stops_plan(&self) -> bool {
        !self.news.allows_plan_to_run(false)
            || !self.faulty_partners.is_empty()
            || !self.news.uncertainties.is_empty()
            || !self.news.deciding_facts.is_empty()
            || self.news.warnings.iter().any(needs_approval)
    }
}

fn needs_approval(warning: &PlanWarning) -> bool {
    matches!(warning, PlanWarning::Unready(target) if target.met.objection.meaning().needs_approval)
}

fn is_first_read(warning: &PlanWarning, faults: &UnapprovedFaults) -> bool {
    let PlanWarning::Unready(target) = warning else { return false };
    let causes = causes_of(target);
    // A warning that passes by itself, such as an open transaction, matters on the day whatever was read before.
    target.met.objection.meaning().diff == Gravity::Harm
        && !causes.is_empty()
        && causes.iter().all(|id| faults.state_of(id) == Some(State::NotRead))
}

fn causes_of(UnreadyTarget { cluster, met, .. }: &UnreadyTarget) -> Vec<CauseId> {
    met.objection.causes(cluster.estate(), met.role, met.node)
}

/// Returns the export with what only the plan's estate knows. Those facts can refer to objects that a partial
/// export lacks, so they are dropped rather than make it invalid.
fn complete(export: &LiveCluster, planned: &LiveCluster) -> LiveCluster {
    let earlier = planned.snapshot();
    let is_unread = |kind, name: &str| super::other_source::cannot_show(export, planned, kind, name);
    let with_settings = setup_progress::complete(planned, export)
        .with_objects_from(&earlier, is_unread)
        .with_unread_settings_from(&earlier);
    let candidates =
        [with_settings.with_annotations_from(&earlier), with_settings, export.description().clone()];
    let mut valid =
        candidates.into_iter().flat_map(|one| LiveCluster::new(one, planned.addable_objects().clone()));
    valid.next().unwrap_or_else(|| export.clone())
}

/// The end has the times, clients and the like that the desired estate changes, and the export's facts otherwise.
fn describe_ends(
    plan: &Plan,
    approved: &[SimulatedStep],
    today: &[PlanStep],
) -> Option<[ClusterDescription; 2]> {
    let planned = approved.last()?.step.cluster_after().description();
    let end = today.get(approved.len() - 1)?.cluster_after().snapshot();
    let start = today.first()?.cluster_before().description().clone();
    Some([start, end.with_changed_annotations(planned, plan.final_cluster.description())])
}

/// Finds the steps that would now upgrade databases, which cannot be reversed.
fn find_new_upgrades(approved: &[SimulatedStep], today: &[PlanStep]) -> Vec<HardPlanBlocker> {
    let mut blockers = Vec::new();
    for (approved, today) in approved.iter().zip(today) {
        let expected = approved.step.database_upgrades();
        for upgrade in today.database_upgrades().into_iter().filter(|upgrade| !expected.contains(upgrade)) {
            let after = today.cluster_after();
            let role = after.description().role_of(&upgrade.resource);
            let node = after.owner(role).unwrap_or_default();
            blockers.push(HardPlanBlocker::NoFailback { role: role.to_owned(), node: node.to_owned() });
        }
    }
    blockers
}

/// Finds a mode or a repair that would leave automatic failover open to a replica that was upgraded after the approval.
fn find_opened_upgrade(approved: &[SimulatedStep], today: &[PlanStep]) -> Option<HardPlanBlocker> {
    let planned = approved.last()?.step.cluster_after();
    let end = today.get(approved.len() - 1)?.cluster_after();
    let touches = |step: &PlanStep, group: &str| {
        let setting = &step.last_change().setting;
        matches!(setting, Setting::Repair(_))
            || matches!(setting, Setting::ReplicaTaskDone(task) if same_name(&task.availability_group, group))
    };

    let groups = end.estate().resources.iter().filter(|one| one.is_availability_group());
    groups.map(|group| &group.name).find_map(|group| {
        let node = find_newer_automatic_secondary(end, group)?.to_owned();
        let is_new = find_newer_automatic_secondary(planned, group).is_none();
        (is_new && today.iter().any(|step| touches(step, group)))
            .then(|| HardPlanBlocker::NoFailback { role: end.description().role_of(group).to_owned(), node })
    })
}

/// Finds the replicas for which the script would wait in vain. One that only has to catch up is not among them.
fn find_lost_replicas(
    approved: &[SimulatedStep],
    today: &[PlanStep],
    is_awaited: impl Fn(&str) -> bool,
) -> Vec<HardPlanBlocker> {
    let mut lost: Vec<(&String, &String)> = Vec::new();
    for (approved, today) in approved.iter().zip(today) {
        let conditions = &approved.conditions;
        for (awaited, cluster) in [
            (&conditions.preconditions, today.cluster_before()),
            (&conditions.postconditions, today.cluster_after()),
        ] {
            let healthy = healthy_replicas(cluster);
            for condition in awaited {
                let StepCondition::ReplicaHealthy(replica) = condition else { continue };
                let works = healthy
                    .iter()
                    .any(|one| same_name(&one.group, &replica.group) && same_name(&one.name, &replica.name));
                let is_listed = cluster.availability_group(&replica.group).is_some();
                if is_listed
                    && !works
                    && is_awaited(&replica.node)
                    && !lost.contains(&(&replica.group, &replica.name))
                {
                    lost.push((&replica.group, &replica.name));
                }
            }
        }
    }
    let blocker = |(group, replica): (&String, &String)| HardPlanBlocker::ReplicaLost {
        group: group.clone(),
        replica: replica.clone(),
    };
    lost.into_iter().map(blocker).collect()
}

/// Compares the evidence for each node to which a step takes a role.
fn find_unchecked_targets(approved: &[SimulatedStep], export: &LiveCluster) -> Vec<UncheckedTarget> {
    let judge = |cluster: &LiveCluster, role: &str, node: &str| {
        let (role, node) = (cluster.role(role).ok()?, cluster.node(node).ok()?);
        Some(Readiness::of(cluster.estate(), cluster.simulation().world(), role, node))
    };
    let Some(start) = approved.first().map(|first| first.step.cluster_before()) else { return Vec::new() };
    let mut targets: Vec<UncheckedTarget> = Vec::new();
    for SimulatedStep { step, .. } in approved {
        let before = step.cluster_before();
        for role in before.estate().groups.iter().filter(|role| !role.core).map(|role| &role.name) {
            let new_owner = step.cluster_after().owner(role).filter(|node| before.owner(role) != Some(node));
            let Some(node) = new_owner else { continue };
            let Some(then) = judge(before, role, node) else { continue };
            let now = judge(export, role, node);
            let mut conditions = TakeoverCondition::ALL.to_vec();
            conditions
                .retain(|one| is_met(&then, *one) && now.as_ref().is_none_or(|now| is_unread(now, *one)));

            let at_start = judge(start, role, node);
            let cause = if lacks_replicas(export, role) {
                conditions = vec![TakeoverCondition::HasData];
                UncheckedCause::NoReplicas
            } else if !conditions.contains(&TakeoverCondition::Works)
                && lacks_lists_of_primary(start, export, role)
            {
                conditions.push(TakeoverCondition::Works);
                UncheckedCause::Unread
            } else if at_start.is_some_and(|known| conditions.iter().any(|one| is_met(&known, *one))) {
                UncheckedCause::Unread
            } else {
                UncheckedCause::YetToCome
            };
            if !conditions.is_empty()
                && !targets.iter().any(|known| known.role == *role && known.node == node)
            {
                targets.push(UncheckedTarget {
                    role: role.clone(),
                    node: node.to_owned(),
                    conditions,
                    cause,
                });
            }
        }
    }
    targets
}

fn is_met(readiness: &Readiness, condition: TakeoverCondition) -> bool {
    matches!(readiness.state(condition), ConditionState::Passed | ConditionState::Limited)
}

fn is_unread(readiness: &Readiness, condition: TakeoverCondition) -> bool {
    matches!(readiness.state(condition), ConditionState::NotChecked | ConditionState::Unknown)
}

fn lacks_replicas(cluster: &LiveCluster, role: &str) -> bool {
    let estate = cluster.estate();
    let mut resources = cluster.role(role).into_iter().flat_map(|role| &estate.groups[role].resources);
    resources
        .any(|id| estate.resources[*id].is_availability_group() && estate.availability_group(*id).is_none())
}

/// Whether the export lacks logins, jobs or the like of a role's primary replica, with which its target is compared.
fn lacks_lists_of_primary(planned: &LiveCluster, export: &LiveCluster, role: &str) -> bool {
    let lists = |cluster: &LiveCluster| {
        let (estate, role_id) = (cluster.estate(), cluster.role(role).ok()?);
        let owner = cluster.node(export.owner(role)?).ok()?;
        let mut replicas = estate.replicas.pairs();
        let (_, primary) = replicas.find(|(id, one)| {
            estate.resources[one.availability_group].group == role_id
                && estate.replica_nodes(*id).contains(owner)
        })?;
        Some(primary.compared.clone())
    };
    lists(planned).zip(lists(export)).is_some_and(|(then, now)| then.iter().any(|kind| !now.contains(kind)))
}
