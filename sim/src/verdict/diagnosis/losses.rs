//! Tries the loss of each node, the witness and each site, and lists all that it harms.

use std::collections::BTreeSet;

use super::Intent;
use crate::call_chain::ChainRegression;
use crate::decisions::served::UnservedStore;
use crate::impact::{Gap, RoleImpact};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::resource::RestartAction;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;
use crate::verdict::trial::{Pace, Trial};
use crate::verdict::{
    Assessment, AssessmentOptions, HarmKind, HarmedObject, MissingEvidence, OfflineCause, OfflineRole,
    RunEffects, Verdict,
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
    /// The worst way in which it is harmed.
    #[doc(hidden)]
    pub kind: HarmKind,
    /// The reason why a role stays offline.
    pub cause: Option<OfflineCause>,
    /// The service that comes online with a wrong configuration, and its node.
    pub wrong_start: Option<(ResourceId, NodeId)>,
    /// What the replica lacks on which a group is Online.
    pub gaps: Vec<Gap>,
    /// The chain of calls that breaks.
    pub chain: Option<Box<ChainRegression>>,
    /// Whether some random outcome spares the object.
    pub is_by_chance: bool,
    /// Whether it is a limit of the design, and so no mistake.
    pub(crate) is_by_design: bool,
    /// The store that a refused client loses because SSIS no longer serves it.
    pub unserved: Option<UnservedStore>,
    /// The services that stay offline, if the rest of their role comes back.
    pub offline_part: Vec<ResourceId>,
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
    let consequence =
        |victim| Consequence { is_by_chance: chance.is_some(), ..Consequence::of(estate, victim, effects) };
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
                one.is_by_design = if one.is_outage() {
                    intent.allows_outage(stated.estate(), &self.fault, one.victim, one.cause.as_ref())
                } else {
                    matches!(one.kind, HarmKind::ChainBreaks | HarmKind::ClientRefused)
                        && intent.accepts_refusals
                        && one.unserved.is_none()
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

impl Consequence {
    /// Returns whether the cluster stops, or a role stays offline.
    pub fn is_outage(&self) -> bool {
        matches!(self.kind, HarmKind::ClusterStops | HarmKind::RoleOffline)
    }

    fn of(estate: &Estate, victim: HarmedObject, effects: &RunEffects) -> Consequence {
        let plain = |kind| Consequence {
            victim,
            kind,
            cause: None,
            wrong_start: None,
            gaps: Vec::new(),
            chain: None,
            is_by_chance: false,
            is_by_design: false,
            unserved: None,
            offline_part: Vec::new(),
        };
        let own = match victim {
            HarmedObject::Role(role) => effects.for_role(estate, role),
            HarmedObject::CommittedData(_) => return plain(HarmKind::DataLoss),
            HarmedObject::Client(client) => {
                let mut refusals = effects.new_client_refusals.iter().filter(|one| one.client == client);
                return Consequence {
                    unserved: refusals.find_map(|one| one.unserved),
                    ..plain(HarmKind::ClientRefused)
                };
            }
            HarmedObject::Cluster | HarmedObject::FailedCommand => return plain(HarmKind::ClusterStops),
        };

        if let Some(OfflineRole { impact, cause, .. }) = own.roles_left_offline.first() {
            let offline_part = if impact.is_whole { Vec::new() } else { impact.resources.clone() };
            Consequence { cause: cause.clone(), offline_part, ..plain(HarmKind::RoleOffline) }
        } else if let Some((service, (node, _))) = own.lasting_consequences.wrong_starts.first_key_value() {
            Consequence { wrong_start: Some((*service, *node)), ..plain(HarmKind::WrongConfiguration) }
        } else if let Some((_, gaps)) = own.availability_group_effects.gaps().next() {
            Consequence { gaps: gaps.to_vec(), ..plain(HarmKind::NotWorking) }
        } else if let Some(chain) = own.broken_call_chains().next() {
            Consequence { chain: Some(Box::new(chain.clone())), ..plain(HarmKind::ChainBreaks) }
        } else {
            plain(HarmKind::RoleOffline)
        }
    }
}
