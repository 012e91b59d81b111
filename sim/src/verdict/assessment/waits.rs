//! Judges the time during which a temporary fault lasts, which the last state of a run does not show.
//!
//! For example, SQL1 is off for three days, and Sales has no automatic partner. Sales is Online at the end, but only
//! because SQL1 is back. So the steps before each repair are assessed as if that repair never came.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::{Assessment, AssessmentOptions, Verdict};
use crate::chain::{SETTLE_TIMEOUT, StopCondition, WhatIfSequence, WhatIfSequenceOutcome};
use crate::impact::{self, RoleOutage};
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::expectation::ImpactCheck;
use crate::model::ids::GroupId;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::{Action, StartKind};
use crate::verdict::effects::{HarmKind, HarmedObject};
use crate::world::World;

/// The roles that work again only because a fault ends or is repaired.
#[derive(Debug, Clone)]
pub struct Wait {
    /// Never empty. Those that exceed their limit come first.
    pub roles: Vec<WaitingRole>,
    /// The assessment of the same steps without the repair, which has the causes.
    pub unrepaired: Assessment,
    /// The state of the cluster while the fault lasts.
    pub state: World,
}

/// One role that waits for the end of a fault.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub struct WaitingRole {
    pub role: GroupId,
    pub time: Millis,
    /// The assumption `tolerable-wait`, or the role's recovery objective if that is longer.
    pub limit: Millis,
}

impl WaitingRole {
    /// Whether the wait makes the verdict NO.
    pub fn is_too_long(&self) -> bool {
        self.time > self.limit
    }
}

/// The positions of a fault and of its repair in a script.
#[derive(Clone, Copy)]
struct TemporaryFault {
    start: usize,
    repair: usize,
}

/// The steps of a run at their absolute times, with the faults that end during it.
struct Script<'a> {
    scenario: &'a Scenario,
    steps: Vec<ScriptStep>,
    faults: Vec<TemporaryFault>,
    outages: Vec<RoleOutage>,
}

impl Assessment {
    /// Adds the worst wait for the end of a fault. If that is too long, the verdict is that of a permanent fault.
    pub(crate) fn judge_waits(&mut self, what_if: &WhatIfSequence, simulated: &WhatIfSequenceOutcome) {
        let Some(script) = Script::with_repairs(what_if, simulated) else { return };
        let tolerable = script.estate().assumptions.time(Assumption::TolerableWait);
        let still_down = roles_down(script.estate(), self);

        for &fault in &script.faults {
            let is_long = script.length_of(fault) > tolerable;
            if !is_long && (self.wait.is_some() || script.outages_at_repair(fault).next().is_none()) {
                continue;
            }
            let Some((outcome, unrepaired)) = script.assess_before(fault.repair, |_| true) else { continue };

            let mut roles = script.waiting_roles(fault, &outcome, &unrepaired);
            roles.retain(|one| !still_down.contains(&one.role));
            roles.sort_by_key(|one| Reverse((one.is_too_long(), one.time)));
            let Some(&worst) = roles.first() else {
                if is_long && script.may_wait_too_long(fault, &unrepaired) {
                    self.adopt_verdict(&unrepaired);
                }
                continue;
            };

            self.assumptions.insert(Assumption::TolerableWait);
            if worst.is_too_long() {
                self.adopt_verdict(&unrepaired);
            }
            if self.wait.is_none() || worst.is_too_long() {
                self.wait = Some(Box::new(Wait { roles, unrepaired, state: outcome.run.last }));
            }
            if worst.is_too_long() && self.verdict == Verdict::No {
                return;
            }
        }
    }

    /// Iterates over the roles that wait longer than their limit.
    #[doc(hidden)]
    pub fn long_waits(&self) -> impl Iterator<Item = &WaitingRole> {
        self.wait.iter().flat_map(|wait| &wait.roles).filter(|one| one.is_too_long())
    }

    /// Takes over a worse verdict, with the doubts behind it.
    fn adopt_verdict(&mut self, other: &Assessment) {
        if other.verdict <= self.verdict {
            return;
        }
        self.verdict = other.verdict;
        self.is_harm_uncertain = other.is_harm_uncertain;
        self.deciding_random_choice.clone_from(&other.deciding_random_choice);
        self.unknown_settings.clone_from(&other.unknown_settings);
        for missing in &other.effects.missing_evidence {
            if !self.effects.missing_evidence.contains(missing) {
                self.effects.missing_evidence.push(*missing);
            }
        }
    }
}

impl<'a> Script<'a> {
    /// Returns `None` if no fault ends. The longest fault comes first.
    fn with_repairs(what_if: &'a WhatIfSequence, simulated: &WhatIfSequenceOutcome) -> Option<Script<'a>> {
        let scenario = &what_if.scenario;
        let mut steps = what_if.script(&simulated.starts);
        steps.retain(|step| step.at <= simulated.run.last.now);

        // A lost site has a repair for each node, and a cut can be healed in parts.
        let faults = steps.iter().enumerate().flat_map(|(start, fault)| {
            let steps = &steps;
            let ends = (start + 1..steps.len())
                .filter(move |at| repairs(&scenario.estate, &steps[*at].action, &fault.action));
            let has_parts =
                matches!(fault.action, Action::SiteLoss(_) | Action::NetworkCut(_) | Action::OneWayCut(_));
            ends.take(if has_parts { scenario.estate.cluster.nodes.len() } else { 1 })
                .map(move |repair| TemporaryFault { start, repair })
        });
        let mut faults = Some(Vec::from_iter(faults)).filter(|all| !all.is_empty())?;
        faults.sort_by_key(|fault| Reverse(steps[fault.repair].at.since(steps[fault.start].at)));

        Some(Script {
            scenario,
            steps,
            faults,
            outages: impact::role_outages(&scenario.estate, &simulated.run),
        })
    }

    fn estate(&self) -> &Estate {
        &self.scenario.estate
    }

    /// Returns the longest time for which a role can have waited when a fault ends. Faults that overlap add up.
    fn length_of(&self, fault: TemporaryFault) -> Millis {
        let mut start = fault.start;
        while let Some(earlier) = self.faults.iter().find(|one| one.start < start && start < one.repair) {
            start = earlier.start;
        }
        self.steps[fault.repair].at.since(self.steps[start].at)
    }

    fn outages_at_repair(&self, fault: TemporaryFault) -> impl Iterator<Item = &RoleOutage> {
        let at = self.steps[fault.repair].at;
        self.outages.iter().filter(move |outage| outage.from <= at && outage.to >= Some(at))
    }

    /// Assesses the chosen steps before position `end`, and nothing after them.
    fn assess_before(
        &self,
        end: usize,
        is_chosen: impl Fn(usize) -> bool,
    ) -> Option<(WhatIfSequenceOutcome, Assessment)> {
        let script = (0..end).filter(|at| is_chosen(*at)).map(|at| self.steps[at].clone()).collect();
        let scenario =
            Scenario { script, horizon: self.steps[end].at + SETTLE_TIMEOUT, ..self.scenario.clone() };
        let options = AssessmentOptions { roles_with_doubtful_failover: &[], skips_further_failures: true };
        Assessment::simulate(&mut WhatIfSequence::timed(scenario, StopCondition::AtRest), options).ok()
    }

    fn waiting_roles(
        &self,
        fault: TemporaryFault,
        outcome: &WhatIfSequenceOutcome,
        unrepaired: &Assessment,
    ) -> Vec<WaitingRole> {
        let mut down = roles_down(self.estate(), unrepaired);
        // An ordered stop or a permanent fault takes its roles down whether or not this fault ends.
        let is_lasting = |at| self.faults.iter().all(|one| one.start != at && one.repair != at);
        if !down.is_empty()
            && (0..fault.repair).any(is_lasting)
            && let Some((_, anyway)) = self.assess_before(fault.repair, is_lasting)
        {
            down = &down - &roles_down(self.estate(), &anyway);
        }

        let outages = impact::role_outages(self.estate(), &outcome.run).into_iter();
        let last_starts = BTreeMap::from_iter(outages.map(|outage| (outage.role, outage.from)));
        let repaired = self.steps[fault.repair].at;
        let waits = down.into_iter().map(|role| {
            let lost = unrepaired.effects.roles_left_offline.iter().find(|lost| lost.impact.role == role);
            let end = lost.and_then(|lost| lost.recovers_at).map_or(repaired, |retry| retry.min(repaired));
            let start = last_starts.get(&role).copied().unwrap_or(SimTime::START).min(end);
            WaitingRole {
                role,
                time: end.since(start).min(self.length_of(fault)),
                limit: self.limit_of(role),
            }
        });

        // A short fault can end before the cluster notices it.
        let is_noticed = |role| self.outages_at_repair(fault).any(|outage| outage.role == role);
        waits.filter(|one| one.is_too_long() || is_noticed(one.role)).collect()
    }

    /// Whether a random choice or an unread fact could keep a role waiting beyond its limit.
    fn may_wait_too_long(&self, fault: TemporaryFault, unrepaired: &Assessment) -> bool {
        let roles = self.estate().groups.ids();
        let longest = roles.map(|role| self.limit_of(role)).max().unwrap_or_default();
        let mut by_chance =
            unrepaired.deciding_random_choice.iter().flat_map(|choice| &choice.affected_roles);
        let length = self.length_of(fault);
        unrepaired.verdict == Verdict::Unknown
            && (length > longest || by_chance.any(|role| length > self.limit_of(*role)))
    }

    fn limit_of(&self, role: GroupId) -> Millis {
        let estate = self.estate();
        // The objective for a lost site excuses no other fault.
        let loses_site = self.steps.iter().any(|step| matches!(step.action, Action::SiteLoss(_)));
        let promises = estate
            .promises
            .iter()
            .filter(|one| (loses_site || !one.after.is_site_loss) && one.is_about(estate, role));
        let objective = promises.filter_map(|one| Some((!one.after.is_site_loss, one.within?))).min();

        let expected = self.scenario.expect.impact.iter().filter_map(|one| match one.check {
            ImpactCheck::Downtime { of, at_most } => at_most.filter(|_| of.role(estate) == role),
            ImpactCheck::Access(_) | ImpactCheck::Verdict { .. } => None,
        });
        expected
            .chain(objective.map(|(_, time)| time))
            .fold(estate.assumptions.time(Assumption::TolerableWait), Millis::max)
    }
}

/// Whether an action ends a fault. A start after an ordered stop does not count.
fn repairs(estate: &Estate, action: &Action, fault: &Action) -> bool {
    match (fault, action) {
        (Action::SiteLoss(site), Action::NodeStart { node, how: StartKind::Normal }) => {
            estate.cluster.sites[*site].nodes.contains(*node)
        }
        (Action::ClusterServiceKill(killed), Action::NodeStart { node, .. }) => killed == node,
        (Action::ServiceKill(killed), Action::ServiceStart(started)) => killed == started,
        (Action::Fail(failed), Action::OnlineResource(started)) => failed == started,
        (Action::Fail(failed), Action::OnlineGroup(role)) => estate.resources[*failed].group == *role,
        (Action::NetworkCut(_) | Action::OneWayCut(_), Action::NetworkHeal(_)) => true,
        _ => fault.action_ending_fault().as_ref() == Some(action),
    }
}

/// Returns the roles that users cannot work with at the end of a run.
fn roles_down(estate: &Estate, assessment: &Assessment) -> BTreeSet<GroupId> {
    let roles = assessment.effects.harms(estate).into_iter().filter_map(|(kind, victim)| {
        let HarmedObject::Role(role) = victim else { return None };
        match kind {
            HarmKind::RoleOffline | HarmKind::NotWorking | HarmKind::ChainBreaks => Some(role),
            // These either have no role, or count for the verdict whenever they occur.
            HarmKind::ClusterStops
            | HarmKind::TwoClusters
            | HarmKind::Objection
            | HarmKind::CommandFails
            | HarmKind::DataLoss
            | HarmKind::WrongConfiguration
            | HarmKind::ClientRefused => None,
        }
    });
    roles.collect()
}
