//! Repeats a run with the fixes of its causes. The checkup has tried them only against the faults that it chose.

use callboard_sim::chain::WhatIfSequence;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, StartKind};
use callboard_sim::record_text::object_name;
use callboard_sim::verdict::{Assessment, AssessmentOptions, HarmKind, HarmedObject, Verdict};
use callboard_sim::world::World;
use callboard_validator::written::describe_fault;

use super::attribution::{Involvement, RunHarms};
use super::{Checkup, Fix, Problem, Remedy, Symptom, apply_fixes};

/// The result of a fix in the run that was asked about.
#[derive(Clone, Copy)]
pub enum Rerun {
    Works {
        outage: Option<Millis>,
        /// Whether the steps have a command that can be what ends the outage.
        has_manual_step: bool,
        /// Whether another problem of the same victim was fixed too.
        has_other_fixes: bool,
        is_in_doubt: bool,
    },
    NotEnough,
    /// The steps cannot be repeated on the fixed cluster.
    NotTried,
}

impl Checkup {
    /// Returns the checkup with a [`Rerun`] for each fix that the answer about a run promises something of.
    /// `None` if each was tried against that very run.
    pub fn rerun(&self, what_if: &WhatIfSequence, end: &World, asked: &Assessment) -> Option<Checkup> {
        let harms = RunHarms::new(&what_if.scenario.estate, asked, end);
        let estate = &self.exam.estate;
        let advised = Vec::from_iter(self.problems.iter().enumerate().filter(|(_, problem)| {
            problem.ssis_remedy.is_some()
                || matches!(harms.involvement(estate, problem), Involvement::Cause(_))
        }));
        let open = Vec::from_iter(
            advised.iter().filter(|(_, problem)| needs_rerun(estate, problem, &what_if.scenario)),
        );
        if open.is_empty() {
            return None;
        }

        let fixes = Vec::from_iter(advised.iter().flat_map(|(_, problem)| advised_fixes(problem)).cloned());
        let fixed = self.simulate_with(&fixes, what_if);

        let mut checkup = self.clone();
        for (position, problem) in open {
            let victim = problem.lead().victim(estate);
            let has_other_fixes = advised.iter().any(|(_, other)| {
                other.lead().victim(estate) == victim
                    && advised_fixes(other).iter().any(|fix| !advised_fixes(problem).contains(fix))
            });
            let result = match fixed.as_ref().zip(victim).filter(|_| !problem.fixes().is_empty()) {
                None => Rerun::NotTried,
                Some((fixed, victim)) if is_still_harmed(estate, victim, asked, fixed) => Rerun::NotEnough,
                Some((fixed, victim)) => Rerun::Works {
                    outage: (fixed.effects.interrupted_roles.iter())
                        .find(|hit| HarmedObject::Role(hit.role) == victim)
                        .and_then(|hit| hit.downtime()),
                    has_manual_step: what_if.scenario.script.iter().any(is_manual_recovery),
                    has_other_fixes,
                    is_in_doubt: fixed.verdict == Verdict::Unknown,
                },
            };
            checkup.problems[*position].rerun = Some(result);
        }
        Some(checkup)
    }

    fn simulate_with(&self, fixes: &[Fix], what_if: &WhatIfSequence) -> Option<Assessment> {
        let estate = *apply_fixes(self.stated.as_ref()?, &self.exam.estate, fixes)?.report().estate?;
        let Scenario { estate: asked, script, horizon, .. } = &what_if.scenario;
        let fits = [asked, &self.exam.estate].into_iter().all(|other| names(other).eq(names(&estate)))
            && script.iter().all(|step| means_the_same(&step.action, asked, &estate));
        if !fits {
            return None;
        }

        let scenario =
            Scenario { script: script.clone(), horizon: *horizon, ..Scenario::without_script(estate) };
        let mut fixed = WhatIfSequence { scenario, turns: what_if.turns.clone(), ends: what_if.ends };
        let options = AssessmentOptions { skips_further_failures: true, ..AssessmentOptions::default() };
        let (outcome, mut assessment) = Assessment::simulate(&mut fixed, options).ok()?;
        assessment.judge_as_answer(&fixed, &outcome, &[]);
        Some(assessment)
    }
}

fn advised_fixes(problem: &Problem) -> &[Fix] {
    problem.ssis_remedy.as_ref().map_or(problem.fixes(), |remedy| &remedy.fixes)
}

/// Only the result of a fix for a simulated harm speaks of a run. That of a finding holds in any.
fn needs_rerun(estate: &Estate, problem: &Problem, asked: &Scenario) -> bool {
    let is_tried = problem.symptoms.iter().any(|symptom| {
matches!((symptom, &asked.script[..]), (Symptom::Harm(fault, _), [step])
if fault.verb() == step.action.verb() && describe_fault(estate, fault) == describe_fault(&asked.estate, &step.action))
});
    let promises_result = match problem.remedy {
        Remedy::Change(_) | Remedy::Decision(_) => {
            matches!(problem.lead(), Symptom::Harm(..)) && problem.lead().gaps().is_empty()
        }
        Remedy::Witness => true,
        Remedy::Untried | Remedy::Refuted(..) | Remedy::NotSought => false,
    };
    promises_result && !is_tried
}

/// Lists the objects that steps and results refer to by number.
fn names(estate: &Estate) -> impl Iterator<Item = &String> {
    let cluster = &estate.cluster;
    (cluster.nodes.iter().map(|node| &node.name))
        .chain(cluster.sites.iter().map(|site| &site.name))
        .chain(cluster.networks.iter().map(|network| &network.name))
        .chain(estate.groups.iter().map(|role| &role.name))
        .chain(estate.resources.iter().map(|resource| &resource.name))
}

/// Whether a step fits another model with the same [`names`]. Edits and requests carry data of their own model.
fn means_the_same(action: &Action, asked: &Estate, fixed: &Estate) -> bool {
    use Action::*;
    if matches!(
        action,
        Set(_)
            | RegistryEdit { .. }
            | FileEdit { .. }
            | CheckpointAdd(_)
            | CheckpointRemove(_)
            | PackageRun { .. }
            | Client { .. }
    ) {
        return false;
    }
    let service @ Object::Service(_) = action.target().0 else { return true };
    asked.services.len() == fixed.services.len() && object_name(asked, service) == object_name(fixed, service)
}

/// A command that fails only on the fixed cluster has become needless, such as a failover to the new primary.
fn is_still_harmed(estate: &Estate, victim: HarmedObject, asked: &Assessment, fixed: &Assessment) -> bool {
    let earlier = asked.effects.harms(estate);
    let unlucky =
        fixed.deciding_random_choice.iter().filter_map(|choice| choice.harmful_outcome_effects.as_deref());
    let mut harms = unlucky.chain([&fixed.effects]).flat_map(|effects| effects.harms(estate));
    let mut waiting = fixed.wait.iter().flat_map(|wait| &wait.roles);

    harms.any(|harm| harm.1 == victim && (harm.0 != HarmKind::CommandFails || earlier.contains(&harm)))
        || fixed.remaining_defects.iter().any(|one| one.role(estate).map(HarmedObject::Role) == Some(victim))
        || waiting.any(|wait| HarmedObject::Role(wait.role) == victim)
        || victim == HarmedObject::Cluster && fixed.effects.cluster_stop.is_some()
}

fn is_manual_recovery(step: &ScriptStep) -> bool {
    use Action::*;
    matches!(
        step.action,
        OnlineGroup(_)
            | OnlineResource(_)
            | Move { .. }
            | Failover { .. }
            | ServiceStart(_)
            | NodeStart { how: StartKind::ForceQuorum, .. }
    )
}
