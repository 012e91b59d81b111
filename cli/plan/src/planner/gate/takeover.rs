//! Checks that each node to which a step takes a role is ready for it, and that a restarted replica comes back.

use std::collections::BTreeMap;

use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::{Gravity, MetObjection, Occasion, meaning_of_flaw};
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{LiveCluster, Setting, Software};
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanUncertainty, PlanWarning, UnreadyTarget};
use crate::planner::rehearsal::moves::RoleMoveAssessment;
use crate::planner::step::PlanStep;

impl SafetyGate {
    pub(super) fn check_takeovers(&mut self, steps: &[PlanStep], moves: &[RoleMoveAssessment]) {
        let Some(first) = steps.first() else { return };
        let mut check = Check { gate: self, start: first.cluster_before(), steps, seen: BTreeMap::new() };
        for (number, step) in (1..).zip(steps) {
            for met in find_objections(step) {
                check.add(number, step.cluster_before(), &met);
            }
        }
        // These have the nodes that a role only passes through, and those that Windows may pick instead.
        for assessed in moves {
            for met in &assessed.assessment.effects.objections {
                check.add(assessed.first_step, &assessed.cluster, met);
            }
        }
    }
}

fn find_objections(step: &PlanStep) -> Vec<MetObjection> {
    let before = step.cluster_before();
    let estate = before.estate();
    let world = before.simulation().world();
    let mut all = Vec::new();
    for (role, group) in estate.groups.pairs() {
        let owner = step.cluster_after().owner(&group.name).and_then(|name| before.node(name).ok());
        let new_owner = owner.filter(|node| *node != world.groups[role].owner);
        if let Some(node) = target_of_setup(step, role).or(new_owner) {
            all.extend(MetObjection::find(estate, world, role, node, Occasion::PlannedMove));
        }
    }
    if let Some(Ok(node)) = step.last_change().setting.serviced_node().map(|name| before.node(name)) {
        all.extend(MetObjection::on_restart(estate, world, node));
    }
    all
}

/// Returns the node to which SQL Server Setup moves a role in a step, whether or not the role then starts there.
fn target_of_setup(step: &PlanStep, role: GroupId) -> Option<NodeId> {
    let change = step.last_change();
    let Setting::Release(Software::SqlServer { node, instance: None }) = &change.setting else { return None };
    let before = step.cluster_before();

    let is_upgraded = before.clustered_instances_on(before.node(node).ok()?).contains(&role);
    before.setup_moves_instance_to(role, SqlVersion::named(&change.to.to_string())?).filter(|_| is_upgraded)
}

struct Check<'a> {
    gate: &'a mut SafetyGate,
    start: &'a LiveCluster,
    steps: &'a [PlanStep],
    /// The objections that were reported with their causes, by role.
    seen: BTreeMap<String, Vec<(MetObjection, Vec<CauseId>)>>,
}

impl Check<'_> {
    /// In a rolling patch, a role moves to the newer build so that its old node can be updated.
    fn is_serviced_after(&self, step: usize, node: &str) -> bool {
        let mut serviced =
            self.steps.iter().skip(step).filter_map(|later| later.last_change().setting.serviced_node());
        serviced.any(|name| same_name(name, node))
    }

    fn add(&mut self, step: usize, cluster: &LiveCluster, met: &MetObjection) {
        let estate = cluster.estate();
        let role = &estate.groups[met.role].name;
        let is_failback = self.start.owner(role) == Some(&estate.cluster.nodes[met.node].name);
        if is_failback && met.objection.flaw().is_some_and(|flaw| meaning_of_flaw(flaw.kind).ends_at_failback)
        {
            return;
        }
        if met
            .objection
            .flaw()
            .zip(self.steps.get(step))
            .is_some_and(|(flaw, next)| registers_missing_spn(next, flaw))
        {
            return;
        }
        if met.objection.flaw().is_some_and(|flaw| flaw.kind == FlawKind::NewerBuild)
            && cluster.owner(role).is_some_and(|owner| self.is_serviced_after(step, owner))
        {
            return;
        }

        let seen = self.seen.entry(role.clone()).or_default();
        let causes = met.objection.causes(estate, met.role, met.node);
        if seen.iter().any(|(known, of_known)| *of_known == causes && repeats(met, known)) {
            return;
        }
        seen.push((met.clone(), causes));
        let target = Box::new(UnreadyTarget { step, cluster: cluster.clone(), met: met.clone() });
        match met.gravity {
            Gravity::Harm => self.gate.overridable_blockers.push(OverridableBlocker::Unready(target)),
            Gravity::Doubt => self.gate.uncertainties.push(PlanUncertainty::Unready(target)),
            Gravity::Caution => self.gate.warnings.push(PlanWarning::Unready(target)),
            Gravity::Irrelevant => {}
        }
    }
}

/// Returns whether a step gives a listener the SPN that a flaw is about.
fn registers_missing_spn(step: &PlanStep, flaw: &Flaw) -> bool {
    let has_spn = |cluster: &LiveCluster| {
        cluster.description().sql_spns().any(|(spn, _)| {
            SpnParts::parse(spn).is_some_and(|parts| same_name(parts.short_host(), &flaw.subject))
                && cluster.server_of_spn(spn).is_some_and(|server| server.is_in_use)
        })
    };

    matches!(flaw.kind, FlawKind::ListenerWithoutSpn | FlawKind::SpnWithOtherPort)
        && !has_spn(step.cluster_before())
        && has_spn(step.cluster_after())
}

/// One account is one thing to fix, on however many nodes it shows.
fn repeats(met: &MetObjection, known: &MetObjection) -> bool {
    known.gravity == met.gravity
        && known.objection.covers(&met.objection)
        && (known.node == met.node || met.objection.flaw().is_some())
}
