//! Lists the causes that cannot show while a cluster has its present problems.
//!
//! The rule: a masked cause does not count as fixed while the problem lasts, nor as new when the problem ends. For
//! example, while N2 is down, nothing shows whether N2 is also paused, or whether its replica lags.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{GroupId, ReplicaId};
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::service::agent_service_name;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::{HarmKind, HarmedObject};
use callboard_validator::finding::{Severity, Subject};
use callboard_validator::rule::{Implication, RuleEffect};
use callboard_validator::rules::{RULES, by_code};

use super::states::{of_log, of_node};
use crate::checkup::effects::wrong_configuration;
use crate::checkup::settings::{barring, of_replica, wrong_modes};
use crate::checkup::{Exam, Symptom, WrongSetting};

/// Returns every cause that the defects, rule errors and simulated harms of a cluster would hide.
pub(super) fn find(exam: &Exam) -> BTreeSet<CauseId> {
    let estate = &exam.estate;
    let mut all = BTreeSet::new();
    for defect in &exam.diagnosis.defects {
        all.extend(behind_defect(exam, defect));
    }
    all.extend(estate.replicas.ids().filter_map(|id| behind_stopped_instance(estate, id)));

    let errors = || exam.findings.iter().filter(|one| one.severity == Severity::Error);
    let hidden = errors().filter_map(|one| by_code(one.code)).flat_map(|rule| rule.hides);
    all.extend(hidden.copied().map(CauseKind::Rule).map(CauseId::new));
    if errors().any(|one| one.effect() == RuleEffect::ServiceNotRun) {
        all.extend(dormant_errors(exam));
    }

    for symptom in &exam.symptoms {
        // The takeover table reports the same refusal as a failed authentication.
        if matches!(symptom, Symptom::Harm(_, harm) if harm.kind == HarmKind::ClientRefused) {
            all.insert(CauseId::new(CauseKind::Authentication));
        }
        let Some(HarmedObject::Role(role)) = symptom.victim(estate) else { continue };
        match symptom {
            Symptom::Harm(_, harm) if harm.is_outage() => {
                all.extend(behind_outage(estate, role));
            }
            Symptom::Harm(..) | Symptom::UnfitTarget(_) => all.extend(of_clients(estate, role)),
            Symptom::Setting(WrongSetting::ManualFailover(_)) => all.extend(of_other_partners(estate, role)),
            // A client that an error shuts out already loses nothing in a failover.
            Symptom::Finding(finding) if finding.severity == Severity::Error => {
                all.extend(of_clients(estate, role));
            }
            Symptom::Finding(_)
            | Symptom::Setting(_)
            | Symptom::Defect(_)
            | Symptom::BrokenPromise(_)
            | Symptom::Incomplete(_)
            | Symptom::Unsupported(..) => {}
        }
    }
    all
}

/// Returns the cause "Agent is stopped" for a replica whose instance is stopped, because Agent cannot run there
/// anyway.
fn behind_stopped_instance(estate: &Estate, id: ReplicaId) -> Option<CauseId> {
    let (node, instance) = estate.stand_alone_instance(id)?;
    let node = &estate.cluster.nodes[node].name;
    let is_stopped = estate.replicas[id].health.is_instance_stopped;
    is_stopped.then(|| CauseId::from_flaw(FlawKind::AgentStopped, "", node, &agent_service_name(instance)))
}

/// Returns the configuration errors that are already reported, but do harm only once their service starts.
fn dormant_errors(exam: &Exam) -> Vec<CauseId> {
    let errors = exam.findings.iter().filter(|one| {
        matches!(one.effect(), RuleEffect::WrongConfiguration | RuleEffect::NoStart)
            && one.severity == Severity::Error
    });
    errors.flat_map(|one| one.causes().into_owned()).collect()
}

/// Returns the causes that one present defect hides, such as the lag of a replica on a node that is down.
fn behind_defect(exam: &Exam, defect: &Defect) -> Vec<CauseId> {
    let estate = &exam.estate;
    match *defect {
        Defect::Offline(role, _) => [behind_outage(estate, role), dormant_errors(exam)].concat(),
        Defect::NodeDown(node) => {
            let hosted = estate.replicas.ids().filter(|id| estate.replica_nodes(*id).contains(node));
            hosted
                .flat_map(|id| behind_unready(estate, id))
                .chain([of_node(estate, CauseKind::NodePaused, node)])
                .collect()
        }
        Defect::ReplicaWithoutData(id) | Defect::ReplicaBehind(id) | Defect::LongRedo(id) => {
            behind_unready(estate, id)
        }
        Defect::LogFull(primary, ref log) => vec![of_log(estate, CauseKind::LogNearlyFull, primary, log)],
        Defect::NoQuorum
        | Defect::ForcedQuorum
        | Defect::BrokenLink(..)
        | Defect::PartnerStopped(..)
        | Defect::LogNearlyFull(..)
        | Defect::LockedOut(..)
        | Defect::DatabaseUnusable(..)
        | Defect::WrongConfiguration(..)
        | Defect::PackagesUnserved(_)
        | Defect::BrokenChains(_)
        | Defect::WitnessOffline(_)
        | Defect::NodePaused(_)
        | Defect::ReplicaFarBehind(_) => Vec::new(),
    }
}

/// Returns the causes that a replica hides while it is not ready for a failover: its lag, its redo queue, and its
/// absence from the possible owners.
fn behind_unready(estate: &Estate, id: ReplicaId) -> Vec<CauseId> {
    let mut all = Vec::from([CauseKind::Lag, CauseKind::Redo].map(|kind| of_replica(estate, kind, id)));
    all.extend(of_stated_owners(estate, id));
    all
}

/// Returns the cause "not a possible owner" for each node of a replica that its group's list of owners lacks.
fn of_stated_owners(estate: &Estate, id: ReplicaId) -> Vec<CauseId> {
    let group = estate.replicas[id].availability_group;
    let Some(owners) = estate.availability_group(group).and_then(|one| one.initial_possible_owners) else {
        return Vec::new();
    };
    let barred = estate.replica_nodes(id).difference(owners).iter();
    barred.flat_map(|node| WrongSetting::NotPossibleOwner(group, node).causes(estate)).collect()
}

/// Returns the causes that would show only if a role came online, such as a wrong configuration or a refused client.
fn behind_outage(estate: &Estate, role: GroupId) -> Vec<CauseId> {
    let of_role = |kind| CauseId::new(kind).of(&estate.groups[role].name);
    let mut all = vec![of_role(CauseKind::Outage), of_role(CauseKind::DataLoss)];
    let services = estate.intended.iter().filter(|ssis| estate.resources[ssis.resource].group == role);
    all.extend(services.map(|ssis| wrong_configuration(estate, ssis.resource)));
    all.extend(of_clients(estate, role));

    let owners = possible_owners(estate, role);
    if owners.len() < 2 && estate.availability_group_in_role(role).is_none() {
        for node in estate.cluster.all_nodes().difference(owners).iter() {
            // The faults of another node count only once that node becomes a possible owner.
            let rules = RULES.iter().filter(|rule| {
                !estate.intended.is_empty()
                    && rule.subject == Subject::Node
                    && (rule.effect == RuleEffect::Refusal
                        || rule.implies.contains(&Implication::StartsAtBoot))
            });
            all.extend(rules.map(|rule| of_node(estate, CauseKind::Rule(rule.code), node)));
            all.extend(barring(estate, role, node).flat_map(|one| one.causes(estate)));
            all.extend(
                [CauseKind::NoAddress, CauseKind::Takeover]
                    .map(|kind| of_role(kind).on(&estate.cluster.nodes[node].name)),
            );
        }
    }
    all
}

/// Returns a refusal for every SSIS client, and a failed authentication if clients or calls depend on the role.
fn of_clients(estate: &Estate, role: GroupId) -> Vec<CauseId> {
    let has_ssis = !estate.stores.is_empty() && !estate.clients.is_empty();
    let clients = estate.clients.iter().filter(|_| has_ssis);
    let mut all = Vec::from_iter(clients.map(|client| CauseId::new(CauseKind::Refusal).of(&client.name)));
    if has_ssis || estate.call_graph.service_roles().any(|called| called == role) {
        all.push(CauseId::new(CauseKind::Authentication));
    }
    all
}

/// Returns the causes that a group without automatic failover hides: what each replica would lack as the automatic
/// partner.
fn of_other_partners(estate: &Estate, role: GroupId) -> Vec<CauseId> {
    let mut all = Vec::new();
    for &id in estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas) {
        all.extend(wrong_modes(estate, id).flat_map(|one| one.causes(estate)));
        all.extend(Gap::find(estate, id, Cost::NotWorking).iter().map(CauseId::from_gap));
        all.extend(of_stated_owners(estate, id));
    }
    all
}
