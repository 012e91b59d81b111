//! Checks that each node to which a step takes a role is ready for it, and that a restarted replica comes back.

use callboard_sim::impact::readiness::{Objection, Readiness};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawEffect, FlawKind};
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_validator::change::LiveCluster;

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanUncertainty, PlanWarning, UnreadyTarget};
use crate::plan::planner::rehearsal::moves::RoleMoveAssessment;
use crate::plan::planner::step::PlanStep;

impl SafetyGate {
    pub(super) fn check_takeovers(&mut self, steps: &[PlanStep], moves: &[RoleMoveAssessment]) {
        let Some(first) = steps.first() else { return };
        let mut check = Check { gate: self, start: first.cluster_before(), seen: Vec::new() };
        for (number, step) in (1..).zip(steps) {
            check.new_owners(number, step);
            check.restarted_replicas(number, step);
        }
        // These have the nodes that a role only passes through, and those that Windows may pick instead.
        for assessed in moves {
            for (resource, flaw) in &assessed.assessment.effects.flaws {
                check.flaw(assessed.first_step, assessed.cluster.estate(), *resource, flaw, false);
            }
        }
    }
}

struct Check<'a> {
    gate: &'a mut SafetyGate,
    start: &'a LiveCluster,
    /// The role, the kind and the subject of each flaw that was reported, and whether it blocks the plan.
    seen: Vec<(String, FlawKind, String, bool)>,
}

fn target<T>(step: usize, estate: &Estate, role: GroupId, node: NodeId, why: T) -> UnreadyTarget<T> {
    UnreadyTarget {
        step,
        role: estate.groups[role].name.clone(),
        node: estate.cluster.nodes[node].name.clone(),
        why,
    }
}

impl Check<'_> {
    fn new_owners(&mut self, number: usize, step: &PlanStep) {
        let before = step.cluster_before();
        let estate = before.estate();
        let world = before.simulation().world();
        for (role, group) in estate.groups.pairs() {
            if estate.flaws_of(role).next().is_none() && estate.availability_group_in_role(role).is_none() {
                continue;
            }
            let owner = before.node(step.cluster_after().owner(&group.name).unwrap_or_default()).ok();
            let Some(node) = owner.filter(|node| *node != world.groups[role].owner) else { continue };
            for objection in Readiness::of(estate, world, role, node).objections {
                match objection {
                    Objection::Flaw(resource, flaw) => self.flaw(number, estate, resource, &flaw, false),
                    Objection::LongRedo(time) => {
                        self.gate
                            .overridable_blockers
                            .push(OverridableBlocker::LongRedo(target(number, estate, role, node, time)));
                    }
                    // The rehearsal shows the others, as a refusal or a side effect of the step.
                    _ => {}
                }
            }
        }
    }

    fn restarted_replicas(&mut self, number: usize, step: &PlanStep) {
        let before = step.cluster_before();
        let estate = before.estate();
        let Some(Ok(node)) = step.last_change().setting.serviced_node().map(|name| before.node(name)) else {
            return;
        };
        for group in &estate.availability_groups {
            let flaws = estate.resources[group.resource].flaws.iter();
            for flaw in flaws.filter(|flaw| flaw.node == node && flaw.kind.stops_start()) {
                self.flaw(number, estate, group.resource, flaw, true);
            }
        }
    }

    fn flaw(&mut self, step: usize, estate: &Estate, resource: ResourceId, flaw: &Flaw, is_restart: bool) {
        let resource = &estate.resources[resource];
        let found = target(step, estate, resource.group, flaw.node, flaw.clone());
        let blocks = flaw.kind.stops_start() && (is_restart || !resource.is_availability_group());
        let identity = (found.role.clone(), flaw.kind, flaw.subject.clone(), blocks);
        // The databases came from there, so it is the other instance whose collation differs.
        let is_failback = self.start.owner(&found.role) == Some(&found.node);
        if flaw.kind == FlawKind::OtherCollation && is_failback {
            return;
        }
        // Backups follow the preferred replica, not the primary, so they are a side effect.
        if flaw.kind == FlawKind::NoBackupJob || self.seen.contains(&identity) {
            return;
        }
        self.seen.push(identity);
        if blocks {
            self.gate.overridable_blockers.push(OverridableBlocker::CannotStart(found));
        } else if flaw.kind.info().effect == FlawEffect::Doubt {
            self.gate.uncertainties.push(PlanUncertainty::Flaw(found));
        } else {
            self.gate.warnings.push(PlanWarning::Flaw(found));
        }
    }
}
