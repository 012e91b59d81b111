//! Lists the symptoms of the mistakes of one estate.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::model::ssis::IntendedConfig;
use callboard_sim::model::storage::Volume;
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::{
    Diagnosis, IncompleteReplica, Intent, Known, UnfitTarget, is_meant_for_one_node,
};
use callboard_sim::verdict::{HarmKind, HarmedObject};
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::{Implication, RuleEffect};

use super::effects::{Fit, Suspect, best_fit};
use super::settings::{self, WrongSetting};
use super::symptom::{Symptom, is_about_gap, victim_of_finding};
use crate::findings::{is_problem, role_of_finding, roles_with_unsimulated_problems};
use crate::shortcuts;

/// An estate with its findings and its diagnosis.
#[derive(Clone)]
pub struct Exam {
    pub estate: Estate,
    pub findings: Vec<Finding>,
    pub diagnosis: Diagnosis,
    /// In the order in which cures are sought: facts before their effects, and errors first.
    pub(super) symptoms: Vec<Symptom>,
    /// The victim of each symptom.
    victims: Vec<Option<HarmedObject>>,
    /// The position and the victim of each warning that is no symptom.
    lesser_warnings: Vec<(usize, Option<HarmedObject>)>,
}

impl Exam {
    pub(crate) fn new(
        mut estate: Estate,
        findings: Vec<Finding>,
        known: Known<'_>,
        stop: &AtomicBool,
    ) -> Exam {
        estate.allows_shortcuts = shortcuts::are_allowed();
        let intent = read_intent(&estate, &findings);
        let diagnosis = Diagnosis::new(&estate, &intent, known, stop);
        Exam::of_diagnosis(estate, findings, &intent, diagnosis)
    }

    pub(super) fn without_failures(estate: Estate, findings: Vec<Finding>) -> Exam {
        let intent = read_intent(&estate, &findings);
        let diagnosis = Diagnosis::without_failures(&estate, &intent);
        Exam::of_diagnosis(estate, findings, &intent, diagnosis)
    }

    fn of_diagnosis(estate: Estate, findings: Vec<Finding>, intent: &Intent, diagnosis: Diagnosis) -> Exam {
        let settings = settings::find(&estate, &diagnosis, intent, &findings);
        let serious = findings.iter().filter(|finding| {
            is_symptom(&estate, &diagnosis, finding)
                || spoils_start_of_ssis(&estate, finding)
                || is_behind_owners(&estate, &settings, finding)
                || !intent.accepts_refusals && refuses_on_some_nodes(&estate, &settings, &findings, finding)
        });
        let (errors, warnings): (Vec<_>, Vec<_>) =
            serious.cloned().partition(|finding| finding.severity == Severity::Error);
        let harms = diagnosis.losses.iter().flat_map(|loss| {
            loss.mistakes().map(|consequence| Symptom::Harm(loss.fault.clone(), consequence.clone()))
        });
        let unfit = diagnosis.unfit_targets.iter().filter(|one| !is_acknowledged(&estate, &findings, one));
        let mut symptoms: Vec<Symptom> = (errors.into_iter().map(Symptom::Finding))
            .chain(harms)
            .chain(diagnosis.promises.breaches.iter().cloned().map(Symptom::BrokenPromise))
            .chain(unfit.cloned().map(Symptom::UnfitTarget))
            .chain(incomplete_replicas(&estate, &findings))
            .chain(warnings.into_iter().map(Symptom::Finding))
            .chain(unsupported_releases(&estate))
            .collect();
        symptoms.sort_by_cached_key(|symptom| symptom.is_effect(&estate));
        // These come last, because the search for the cure of their outage tries more than one node.
        symptoms.extend(settings.into_iter().map(Symptom::Setting));
        let victims = symptoms.iter().map(|one| one.victim(&estate)).collect();
        let is_lesser = |(_, one): &(usize, &Finding)| {
            one.severity == Severity::Warning
                && !symptoms.iter().filter_map(Symptom::finding).any(|own| own.is_same(one))
        };
        let lesser = findings.iter().enumerate().filter(is_lesser);
        let lesser_warnings = lesser.map(|(at, one)| (at, victim_of_finding(&estate, one))).collect();
        Exam { estate, findings, diagnosis, symptoms, victims, lesser_warnings }
    }

    /// Lists the warnings that are no problem by themselves, each with its victim.
    pub(super) fn lesser_warnings(&self) -> impl Iterator<Item = (&Finding, Option<HarmedObject>)> {
        self.lesser_warnings.iter().map(|(at, victim)| (&self.findings[*at], *victim))
    }

    pub(super) fn symptoms_of(&self, victim: Option<HarmedObject>) -> impl Iterator<Item = &Symptom> {
        self.symptoms.iter().zip(&self.victims).filter(move |(_, own)| **own == victim).map(|(one, _)| one)
    }

    /// Returns whether this estate has a symptom of an estate with the same objects.
    pub(super) fn shows(&self, symptom: &Symptom) -> bool {
        self.symptoms.iter().any(|own| own.is_same(symptom))
    }

    /// Returns whether any verdict is worse than in an estate with the same objects.
    pub(super) fn is_worse_than(&self, other: &Exam) -> bool {
        let is_serious = |finding: &&Finding| {
            is_problem(finding)
                || finding.severity == Severity::Warning && finding.implies(Implication::UnsimulatedFailure)
        };
        let is_new =
            |finding: &Finding| !other.findings.iter().any(|old| old.is_same(finding) && is_serious(&old));
        let is_simulated =
            |symptom: &&Symptom| matches!(symptom, Symptom::Harm(..) | Symptom::UnfitTarget(_));
        // A refusal that an outage has hidden is judged below, as a symptom.
        let mut diagnosis = self.diagnosis.clone();
        for (after, before) in diagnosis.losses.iter_mut().zip(&other.diagnosis.losses) {
            if before.mistakes().any(|harm| harm.is_outage()) {
                after.consequences.retain(|harm| harm.kind != HarmKind::ClientRefused);
            }
        }
        // Replicas with modes that SQL Server refuses are left out of the model, and take their symptoms along.
        self.estate.replicas.len() < other.estate.replicas.len()
            || diagnosis.is_worse_than(&other.diagnosis)
            || self.findings.iter().filter(is_serious).any(is_new)
            || self.symptoms.iter().filter(is_simulated).any(|symptom| !other.accounts_for(symptom))
    }

    /// Returns whether this estate has a symptom, or the facts behind it. A cure that only uncovers it does no harm.
    fn accounts_for(&self, symptom: &Symptom) -> bool {
        if self.shows(symptom) {
            return true;
        }
        let estate = &self.estate;
        if symptom.is_effect(estate) {
            return best_fit(estate, &Suspect::among(estate, &self.symptoms), symptom) > Fit::Unrelated;
        }
        let known: BTreeSet<_> = self.symptoms.iter().flat_map(|one| one.causes(estate)).collect();
        symptom.causes(estate).iter().all(|cause| known.contains(cause))
    }
}

/// Returns whether an estate probably has a symptom, without simulating a failure.
pub(super) fn has_likely_symptom(estate: &Estate, findings: &[Finding]) -> bool {
    let lacks_partner = |one: &Finding| {
        one.severity == Severity::Warning
            && one.implies(Implication::NoFailoverTarget)
            && role_of_finding(estate, one).is_some_and(|role| {
                estate.availability_group_in_role(role).is_some() && !is_meant_for_one_node(estate, role)
            })
    };
    findings.iter().any(|one| is_problem(one) || lacks_partner(one))
        || incomplete_replicas(estate, findings).next().is_some()
}

/// Returns whether a finding is a problem by itself, whatever the simulation shows.
fn is_symptom(estate: &Estate, diagnosis: &Diagnosis, finding: &Finding) -> bool {
    // The rule on quorum counts only the votes of today, so it can repeat a defect.
    if finding.implies(Implication::QuorumLoss) && diagnosis.exposed().next().is_some() {
        return false;
    }
    is_problem(finding) || is_unrefuted(estate, diagnosis, finding)
}

/// Returns whether a warning says that SSIS starts twice, or without its file. No single failure need show that: the
/// active node does harm only after its restart and a failback.
fn spoils_start_of_ssis(estate: &Estate, finding: &Finding) -> bool {
    let needs_disk = |ssis: &IntendedConfig| {
        ssis.configuration_file.is_none_or(|file| estate.files[file].volume != Volume::Share)
    };
    let misses_own_file = estate.intended.is_empty()
        && finding.subject == Subject::Node
        && finding.effect() == RuleEffect::WrongConfiguration;

    finding.severity == Severity::Warning
        && (misses_own_file
            || finding.implies(Implication::SharedService)
            || finding.implies(Implication::StartsAtBoot) && estate.intended.iter().any(needs_disk))
}

/// Returns whether a warning says that a role has nowhere to go, and an unread fact keeps the simulation from
/// showing whether that is so. While something is broken, the warning may only repeat that.
fn is_unrefuted(estate: &Estate, diagnosis: &Diagnosis, finding: &Finding) -> bool {
    let is_warning = finding.severity == Severity::Warning && finding.implies(Implication::NoFailoverTarget);
    if !is_warning || !diagnosis.defects.is_empty() {
        return false;
    }
    role_of_finding(estate, finding).is_some_and(|role| {
        let loss = diagnosis.loss(&Action::NodePowerOff(estate.groups[role].owner_node));
        !is_meant_for_one_node(estate, role) && loss.is_some_and(|loss| loss.doubt.is_some())
    })
}

/// Returns whether a warning says that one node refuses the clients of SSIS whom another lets in. A failover shows that
/// only while nothing else keeps SSIS or its clients from the node.
fn refuses_on_some_nodes(
    estate: &Estate,
    settings: &[WrongSetting],
    findings: &[Finding],
    finding: &Finding,
) -> bool {
    if finding.severity != Severity::Warning || finding.effect() != RuleEffect::Refusal {
        return false;
    }
    // A warning about a folder has that effect only if the rights of a user differ between the nodes.
    if finding.subject != Subject::Node {
        return true;
    }

    let is_about = |one: &Finding, node| {
        one.code == finding.code && one.name_of(Subject::Node) == Some(&estate.cluster.nodes[node].name)
    };
    let admits = |node, user: &str| {
        let mut refusals = findings.iter().filter(|one| is_about(one, node));
        !refusals.any(|one| one.parts().iter().any(|part| part.cause.item == user))
    };
    estate.intended.iter().map(|ssis| ssis.resource).any(|id| {
        let ssis = &estate.resources[id];
        let owners = Some(possible_owners(estate, ssis.group))
            .filter(|all| all.len() > 1)
            .unwrap_or(ssis.possible_owners.union(NodeSet::of(estate.groups[ssis.group].owner_node)));
        let is_barred = |node: &NodeId| settings.contains(&WrongSetting::NotPossibleOwner(id, *node));
        let owners = owners.union(estate.cluster.nodes.ids().filter(is_barred).collect());
        owners.iter().any(|node| is_about(finding, node))
            && finding.parts().iter().any(|part| owners.iter().any(|node| admits(node, &part.cause.item)))
    })
}

/// Returns whether a missing service is only a warning because its node is wrongly left out of the possible owners.
fn is_behind_owners(estate: &Estate, settings: &[WrongSetting], finding: &Finding) -> bool {
    finding.severity == Severity::Warning
        && settings.iter().any(|setting| {
            let WrongSetting::NotPossibleOwner(resource, node) = *setting else { return false };
            let lacking =
                Objection::NoService(resource).causes(estate, estate.resources[resource].group, node);
            lacking.iter().any(|cause| finding.stated_causes.contains(cause))
        })
}

/// Returns whether the owner has acknowledged that a failover fails for the reason that this target has.
fn is_acknowledged(estate: &Estate, findings: &[Finding], target: &UnfitTarget) -> bool {
    let causes = Symptom::UnfitTarget(target.clone()).causes(estate);
    let has_same_reason = |finding: &Finding| {
        causes.iter().all(|cause| finding.stated_causes.iter().any(|stated| stated.kind == cause.kind))
    };

    findings.iter().any(|finding| {
        finding.acknowledged.is_some()
            && finding.implies(Implication::NoFailoverTarget)
            && finding.implies(Implication::BreaksFailover)
            && role_of_finding(estate, finding) == Some(target.role)
            && has_same_reason(finding)
    })
}

fn incomplete_replicas(estate: &Estate, findings: &[Finding]) -> impl Iterator<Item = Symptom> {
    let accepted: Vec<&Finding> = findings.iter().filter(|finding| finding.acknowledged.is_some()).collect();
    let mut replicas = IncompleteReplica::find(estate);
    replicas
        .retain(|one| !one.gaps.iter().all(|gap| accepted.iter().any(|finding| is_about_gap(finding, gap))));
    replicas.into_iter().map(Symptom::Incomplete)
}

fn unsupported_releases(estate: &Estate) -> impl Iterator<Item = Symptom> {
    let nodes = &estate.cluster.nodes;
    let mut pairs = BTreeSet::new();
    for (id, node) in nodes.pairs() {
        let replicas = estate.replicas.pairs().filter(|(one, _)| estate.replica_nodes(*one).contains(id));
        let mut releases: Vec<_> = replicas.map(|(_, replica)| replica.release).collect();
        if releases.is_empty() {
            releases.push(None);
        }
        let releases = releases.into_iter().filter_map(|own| own.or(estate.sql_release_on(id)));
        pairs.extend(releases.map(|sql| (node.windows, sql)));
    }
    pairs.retain(|(windows, sql)| !windows.supports(*sql));
    pairs.into_iter().map(|(windows, sql)| Symptom::Unsupported(windows, sql))
}

fn read_intent(estate: &Estate, findings: &[Finding]) -> Intent {
    let accepted = || findings.iter().filter(|finding| finding.acknowledged.is_some());
    Intent {
        suspects: roles_with_unsimulated_problems(estate, findings),
        pinned_roles: (accepted().filter(|finding| finding.implies(Implication::NoFailoverTarget)))
            .filter_map(|finding| role_of_finding(estate, finding))
            .collect(),
        accepts_quorum_loss: accepted().any(|finding| finding.implies(Implication::QuorumLoss)),
        accepts_refusals: accepted().any(|finding| finding.implies(Implication::ClientRefused)),
    }
}
