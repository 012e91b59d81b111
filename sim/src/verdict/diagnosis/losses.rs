//! Tries the loss of each node, the witness and each site, and lists all that it harms.

use std::collections::BTreeSet;

use super::Intent;
use crate::call_chain::ChainRegression;
use crate::decisions::served::UnservedStore;
use crate::decisions::ssis::EffectiveConfig;
use crate::impact::{Gap, RoleImpact};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::resource::RestartAction;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;
use crate::verdict::trial::{Pace, Trial};
use crate::verdict::{
    Assessment, AssessmentOptions, HarmedObject, MissingEvidence, OfflineCause, RunEffects, Verdict,
};

/// The most times that one loss is simulated, each time without the harm that was found before.
const MAX_ROUNDS: usize = 4;

/// The result of one fault.
#[derive(Debug, Clone)]
pub struct Loss {
    /// The fault.
    pub fault: Action,
    /// The lasting harm, in any random outcome.
    pub consequences: Vec<Consequence>,
    /// The reasons why there may be more harm; `None` if there are none.
    pub doubt: Option<Doubt>,
    /// The roles that are interrupted in the typical outcome. Empty if the result was known before.
    pub outages: Vec<RoleImpact>,
}

/// Lasting harm to one object.
#[derive(Debug, Clone)]
pub struct Consequence {
    /// The object.
    pub victim: HarmedObject,
    /// The kind of harm, with its reason.
    pub damage: Damage,
    /// Whether some random outcome spares the object.
    pub is_by_chance: bool,
    /// Whether it is a limit of the design, and so no mistake.
    pub(crate) is_by_design: bool,
    /// The store that a refused client loses because SSIS no longer serves it.
    pub unserved: Option<UnservedStore>,
    /// The services that stay offline, if the rest of their role comes back.
    pub offline_part: Vec<ResourceId>,
}

/// The way in which an object is harmed.
#[derive(Debug, Clone)]
pub enum Damage {
    /// The cluster stops, or a role stays offline.
    Outage(Option<OfflineCause>),
    /// A service comes online on a node with a wrong configuration.
    WrongConfiguration(ResourceId, NodeId, EffectiveConfig),
    /// A chain of calls breaks.
    BrokenChain(Box<ChainRegression>),
    /// A client is refused.
    Refusal,
    /// Committed data can be lost.
    DataLoss,
    /// A group is Online on a replica that has these gaps.
    NotWorking(Vec<Gap>),
}

/// The reasons why a result is unknown.
#[derive(Debug, Clone)]
pub struct Doubt {
    /// The unread facts that decide it.
    pub facts: Vec<UnknownFact>,
    /// The other reasons.
    pub evidence: Vec<MissingEvidence>,
}

/// Returns the nodes that a fault turns off.
pub fn lost_nodes(estate: &Estate, fault: &Action) -> NodeSet {
    match fault {
        Action::NodePowerOff(node) => NodeSet::of(*node),
        Action::SiteLoss(site) => estate.cluster.sites[*site].nodes,
        _ => NodeSet::EMPTY,
    }
}

pub(super) fn try_each(estate: &Estate, intent: &Intent, survived: &[&Action]) -> Vec<Loss> {
    let cluster = &estate.cluster;
    let up: NodeSet = cluster.nodes.ids().filter(|node| cluster.nodes[*node].starts_up).collect();
    let witness = cluster.witness.filter(|witness| estate.resources[witness.resource].starts_online);
    let sites = cluster.sites.ids().filter(|site| !cluster.sites[*site].nodes.intersection(up).is_empty());
    let faults = (up.iter().map(Action::NodePowerOff))
        .chain(witness.map(|_| Action::WitnessLoss))
        .chain(sites.map(Action::SiteLoss));
    let mut trial = Trial::new(without_helpers(estate));
    // A sweep measures only how long resources are offline, so a redo needs a run of its own.
    let has_redo = estate.replicas.iter().any(|replica| replica.redo_time.is_some());
    // Nor does it watch a group that cannot commit from the start.
    let may_be_blocked =
        estate.availability_groups.iter().any(|group| group.required_synchronized_secondaries > 0);
    let simulate = |fault| {
        let mut loss = Loss { fault, consequences: Vec::new(), doubt: None, outages: Vec::new() };
        if has_redo || may_be_blocked || !survived.contains(&&loss.fault) {
            loss.simulate(&mut trial, intent);
        }
        loss
    };
    faults.map(simulate).collect()
}

/// Returns the estate with its helpers stopped. A helper does not decide whether a role survives, unless its
/// failure fails the role over.
pub(super) fn without_helpers(estate: &Estate) -> Estate {
    let is_harmless = |one: &ResourceId| {
        estate.is_helper(*one) && estate.resources[*one].restart_action != RestartAction::RestartNotify
    };
    let mut essential = estate.clone();
    estate.resources.ids().filter(is_harmless).for_each(|one| stop(&mut essential, one));
    essential
}

pub(super) fn assess(trial: &mut Trial, faults: &[Action], suspects: &[GroupId]) -> Assessment {
    trial.set_up(faults, Pace::InTurn);
    trial.assess(AssessmentOptions { roles_with_doubtful_failover: suspects, skips_further_failures: true }).1
}

/// Returns the harm that does not depend on an unread fact.
pub(super) fn certain_harm(estate: &Estate, assessment: &Assessment) -> Vec<Consequence> {
    let chance = assessment.deciding_random_choice.as_ref();
    let effects =
        chance.and_then(|one| one.harmful_outcome_effects.as_deref()).unwrap_or(&assessment.effects);
    let mut victims = effects.harmed_objects(estate);
    if assessment.is_harm_uncertain || assessment.verdict != Verdict::No && chance.is_none() {
        victims.clear();
    } else if victims.contains(&HarmedObject::Cluster) {
        victims = BTreeSet::from([HarmedObject::Cluster]);
    }
    let consequence = |victim| Consequence {
        victim,
        damage: Damage::to(estate, victim, effects),
        is_by_chance: chance.is_some(),
        is_by_design: false,
        unserved: effects
            .new_client_refusals
            .iter()
            .filter(|one| HarmedObject::Client(one.client) == victim)
            .find_map(|one| one.unserved),
        offline_part: effects
            .roles_left_offline
            .iter()
            .map(|lost| &lost.impact)
            .filter(|hit| HarmedObject::Role(hit.role) == victim && !hit.is_whole)
            .flat_map(|hit| hit.resources.clone())
            .collect(),
    };
    victims.into_iter().filter(|victim| *victim != HarmedObject::FailedCommand).map(consequence).collect()
}

impl Loss {
    /// Returns whether the cluster is known to survive.
    pub fn is_survived(&self) -> bool {
        self.consequences.is_empty() && self.doubt.is_none()
    }

    /// Returns the harm that the cluster is built to avoid.
    pub fn mistakes(&self) -> impl Iterator<Item = &Consequence> {
        self.consequences.iter().filter(|one| !one.is_by_design)
    }

    /// Returns whether the loss does lasting harm to an object.
    pub fn harms(&self, victim: HarmedObject) -> bool {
        self.consequences.iter().any(|one| one.victim == victim)
    }

    pub(super) fn harms_more_than(&self, other: &Loss) -> bool {
        !other.harms(HarmedObject::Cluster) && self.consequences.iter().any(|one| !other.harms(one.victim))
    }

    /// One certain harm decides a verdict, and hides what chance or an unread fact does to other roles. So
    /// the fault is simulated again with that harm ruled out, until nothing new shows.
    fn simulate(&mut self, stated: &mut Trial, intent: &Intent) {
        let mut reduced: Option<Trial> = None;
        for round in 0..MAX_ROUNDS {
            let trial = reduced.as_mut().unwrap_or(&mut *stated);
            let assessment = assess(trial, std::slice::from_ref(&self.fault), &intent.suspects);
            let mut found = certain_harm(trial.estate(), &assessment);
            if round == 0 {
                self.outages.clone_from(&assessment.effects.interrupted_roles);
            }
            if found.is_empty() && assessment.verdict >= Verdict::Unknown {
                let facts = assessment.decisive_unknown_settings().collect();
                self.doubt = Some(Doubt { facts, evidence: assessment.effects.missing_evidence });
            }
            found.retain(|one| !self.harms(one.victim));
            let next = rule_out(trial.estate(), &self.fault, &found);
            for one in &mut found {
                one.is_by_design = match &one.damage {
                    Damage::Outage(cause) => {
                        intent.allows_outage(stated.estate(), &self.fault, one.victim, cause.as_ref())
                    }
                    Damage::BrokenChain(_) | Damage::Refusal => {
                        intent.accepts_refusals && one.unserved.is_none()
                    }
                    Damage::WrongConfiguration(..) | Damage::DataLoss | Damage::NotWorking(_) => false,
                };
            }
            let is_final = found.iter().any(|one| one.victim == HarmedObject::Cluster && one.is_by_design)
                && matches!(self.fault, Action::SiteLoss(_));
            self.consequences.append(&mut found);
            match next.filter(|_| !is_final) {
                Some(estate) => reduced = Some(Trial::new(estate)),
                None => return,
            }
        }
    }
}

/// Returns an estate in which `fault` can't do the harm that was found: the harmed roles are stopped, and
/// only the surviving nodes vote. `None` if there is nothing to rule out.
fn rule_out(estate: &Estate, fault: &Action, found: &[Consequence]) -> Option<Estate> {
    let (lost, mut reduced) = (lost_nodes(estate, fault), None);
    for consequence in found {
        match consequence.victim {
            HarmedObject::Role(role) | HarmedObject::CommittedData(role) => {
                let reduced = reduced.get_or_insert_with(|| estate.clone());
                reduced.groups[role].persistent_state = false;
                estate.groups[role].resources.iter().for_each(|one| stop(reduced, *one));
            }
            HarmedObject::Cluster if !lost.is_empty() && lost != estate.cluster.all_nodes() => {
                let cluster = &mut reduced.get_or_insert_with(|| estate.clone()).cluster;
                (cluster.witness, cluster.witness_share, cluster.disk_only) = (None, None, false);
                for node in estate.cluster.nodes.ids() {
                    cluster.nodes[node].node_weight = !lost.contains(node);
                }
            }
            _ => {}
        }
    }
    reduced
}

fn stop(estate: &mut Estate, resource: ResourceId) {
    let resource = &mut estate.resources[resource];
    (resource.starts_online, resource.starts_failed, resource.persistent_state) = (false, false, false);
}

impl Damage {
    fn to(estate: &Estate, victim: HarmedObject, effects: &RunEffects) -> Damage {
        let role = match victim {
            HarmedObject::Role(role) => role,
            HarmedObject::CommittedData(_) => return Damage::DataLoss,
            HarmedObject::Client(_) => return Damage::Refusal,
            _ => return Damage::Outage(None),
        };
        let own = effects.for_role(estate, role);
        if let Some(offline) = own.roles_left_offline.first() {
            Damage::Outage(offline.cause.clone())
        } else if let Some((service, (node, config))) =
            own.lasting_consequences.wrong_starts.first_key_value()
        {
            Damage::WrongConfiguration(*service, *node, *config)
        } else if let Some((_, gaps)) = own.availability_group_effects.gaps().next() {
            Damage::NotWorking(gaps.to_vec())
        } else {
            let chain = own.broken_call_chains().next();
            chain.map_or(Damage::Outage(None), |chain| Damage::BrokenChain(Box::new(chain.clone())))
        }
    }
}
