//! The table of the edits that may cure a symptom. A candidate may hold more edits than it needs.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::fix::{Fix, Suggestion, are_near};
use callboard_sim::impact::readiness::Objection;
use callboard_sim::impact::shared_objects::Gaps;
use callboard_sim::model::availability_group::{AvailabilityGroup, ReplicaInstance};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{FlawEffect, FlawKind};
use callboard_sim::model::group::Priority;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::service::StartType;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::{Consequence, UnfitTarget, lost_nodes};
use callboard_sim::verdict::{HarmKind, HarmedObject, OfflineCause};
use callboard_text::fixes::describe_suggestion;
use callboard_validator::change::Key;
use callboard_validator::change::ssis::repair::{Correction, correction_of};
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::RuleEffect;
use callboard_validator::suggestion::{Edit, EstateEdit, EstateValue};

use super::problem::are_alike;
use super::symptom::victim_of_finding;
use super::{Exam, Symptom};
use crate::findings::{flaws_of_finding, role_of_finding};

/// The most nodes that are tried as the new owner of a role.
const MAX_TARGETS: usize = 3;

/// Lists the candidates for a symptom, the most modest first.
pub(super) fn candidates(exam: &Exam, symptom: &Symptom) -> Vec<Vec<Fix>> {
    let estate = &exam.estate;
    let mut all = match symptom {
        Symptom::Harm(fault, consequence) => for_harm(estate, std::slice::from_ref(fault), consequence),
        Symptom::BrokenPromise(breach) => {
            breach.consequences.iter().flat_map(|one| for_harm(estate, &breach.faults, one)).collect()
        }
        // The modes of a pair of replicas are of use only together.
        Symptom::Setting(_) => {
            let alike = exam
                .symptoms
                .iter()
                .filter(|one| matches!(one, Symptom::Setting(_)) && are_alike(estate, one, symptom));
            vec![corrections(estate, alike)]
        }
        Symptom::Finding(_)
        | Symptom::UnfitTarget(_)
        | Symptom::Incomplete(_)
        | Symptom::Defect(_)
        | Symptom::Unsupported(..) => vec![corrections(estate, [symptom])],
    };
    all.extend(symptom.unserved().map(|store| Fix::of_stopped_ssis(estate, store)));
    // The fix of another finding would only hide a fact that has a correction of its own.
    let may_follow_from_others =
        symptom.causes(estate).iter().all(|cause| matches!(cause.kind, CauseKind::Rule(_)));
    match symptom.victim(estate).filter(|_| may_follow_from_others) {
        Some(HarmedObject::Cluster) if symptom.finding().is_some() => all.extend(for_quorum(estate)),
        Some(victim) => all.push(suggestions_about(exam, victim)),
        None => {}
    }
    all.retain(|edits| !edits.is_empty());
    all.dedup();
    all
}

/// Returns the edits that correct the facts of some symptoms, and nothing else.
pub(super) fn corrections<'a>(estate: &Estate, symptoms: impl IntoIterator<Item = &'a Symptom>) -> Vec<Fix> {
    let mut all = Vec::new();
    for symptom in symptoms {
        let edits = match symptom {
            Symptom::Finding(finding) => for_finding(estate, finding),
            Symptom::UnfitTarget(target) => for_unfit_target(estate, target),
            Symptom::Incomplete(incomplete) => for_gaps(estate, incomplete.replica),
            Symptom::Setting(setting) => setting.edits(estate),
            Symptom::Harm(..) | Symptom::BrokenPromise(_) | Symptom::Defect(_) | Symptom::Unsupported(..) => {
                Vec::new()
            }
        };
        for edit in edits {
            if !all.contains(&edit) {
                all.push(edit);
            }
        }
    }
    all.sort_by_key(|edit| matches!(edit, Fix::ResetOwners(_)));
    all
}

fn for_finding(estate: &Estate, finding: &Finding) -> Vec<Fix> {
    let suggested = suggestion(estate, finding);
    let Some(role) = role_of_finding(estate, finding).filter(|_| suggested.is_none()) else {
        return Vec::from_iter(suggested);
    };
    if finding.effect() == RuleEffect::FailoverThreshold {
        return vec![Fix::raise_threshold(estate, role, 0)];
    }
    let replicas = estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas);
    let locked = replicas.filter(|id| {
        finding
            .stated_causes
            .contains(&CauseId::new(CauseKind::NoPermissions).on(&estate.replicas[**id].server_name))
    });
    let flaws = flaws_of_finding(estate, finding)
        .into_values()
        .map(|(resource, flaw)| Fix::of_flaw(estate, resource, flaw))
        .filter(|fix| is_worth_trying(estate, fix));
    let places = estate.groups[role]
        .resources
        .iter()
        .flat_map(|one| estate.cluster.nodes.ids().map(|node| (*one, node)));
    // A service that its owner node lacks too is more likely misnamed.
    let services = places
        .filter(|(resource, node)| {
            estate.service_of(*resource, estate.groups[role].owner_node).is_some()
                && Objection::NoService(*resource)
                    .causes(estate, role, *node)
                    .iter()
                    .any(|cause| finding.stated_causes.contains(cause))
        })
        .filter_map(|(resource, node)| Fix::of_service(estate, resource, node));
    flaws.chain(services).chain(locked.map(|id| Fix::grant_system(estate, *id))).collect()
}

fn suggestion(estate: &Estate, finding: &Finding) -> Option<Fix> {
    if correction_of(finding.code) == Some(Correction::Entries)
        && let Some(ssis) = ssis_of_finding(estate, finding)
    {
        return Some(Fix::SsisEntries(ssis));
    }

    let edit_of_file = || {
        Fix::Suggestion(Box::new(Suggestion {
            code: finding.code,
            is_error: finding.severity == Severity::Error,
            object: (finding.subject != Subject::File).then(|| finding.object.clone()),
            causes: finding.stated_causes.clone(),
            is_for_client: finding.subject == Subject::Client,
            is_for_one_role: matches!(finding.subject, Subject::Role | Subject::Resource),
            lets_fail_over: finding
                .suggestion
                .iter()
                .any(allows_failover)
                .then(|| role_of_finding(estate, finding))
                .flatten(),
            advice: describe_suggestion(finding),
        }))
    };
    (!finding.suggestion.is_empty())
        .then(|| suggested_start_type(estate, finding).unwrap_or_else(edit_of_file))
}

/// Returns the SSIS resource that a finding names, or else the only one.
fn ssis_of_finding(estate: &Estate, finding: &Finding) -> Option<ResourceId> {
    let mut all = estate.intended.iter().map(|ssis| ssis.resource);
    all.find(|id| {
        estate.intended.len() == 1 || finding.name_of(Subject::Resource) == Some(&estate.resources[*id].name)
    })
}

/// Returns whether an edit lets the failure of a resource move its role.
fn allows_failover(edit: &Edit) -> bool {
    const RESTART_AND_FAIL_OVER: EstateValue = EstateValue::Number(2);
    let Edit::Estate(EstateEdit::Set { key, value, .. }) = edit else { return false };
    *key == Key::FailureConditionLevel.name()
        || *key == Key::RestartAction.name() && *value == RESTART_AND_FAIL_OVER
}

/// A start type is the same fix whether a rule or a failure shows the need for it.
fn suggested_start_type(estate: &Estate, finding: &Finding) -> Option<Fix> {
    let [Edit::Estate(EstateEdit::Set { key: "start-type", value: EstateValue::Text(value), .. })] =
        &finding.suggestion[..]
    else {
        return None;
    };
    let [cause] = &finding.stated_causes[..] else { return None };
    let service = estate
        .services
        .iter()
        .find(|one| *cause == cause.clone().on(&estate.cluster.nodes[one.node].name).about(&one.name))?;
    let start_type = [StartType::Automatic, StartType::Manual].into_iter().find(|one| one.name() == value)?;
    Some(Fix::StartType(service.node, service.name.clone(), start_type))
}

/// Returns the automatic fixes of all errors and warnings about an object.
fn suggestions_about(exam: &Exam, victim: HarmedObject) -> Vec<Fix> {
    let is_about = |finding: &&Finding| {
        // The procedure has corrected the registry entries, if that is possible and needed.
        finding.severity > Severity::Info
            && correction_of(finding.code) != Some(Correction::Entries)
            && victim_of_finding(&exam.estate, finding) == Some(victim)
    };
    exam.findings.iter().filter(is_about).filter_map(|finding| suggestion(&exam.estate, finding)).collect()
}

fn for_harm(estate: &Estate, faults: &[Action], consequence: &Consequence) -> Vec<Vec<Fix>> {
    let Consequence { victim, kind, gaps, cause, .. } = consequence;
    match (*victim, kind) {
        (HarmedObject::Cluster, _) => for_quorum(estate),
        (HarmedObject::Role(role), HarmKind::NotWorking) => {
            let replicas =
                estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas);
            let has_gap =
                |id: &&ReplicaId| gaps.iter().any(|gap| gap.replica == estate.replicas[**id].server_name);
            vec![replicas.filter(has_gap).flat_map(|id| for_gaps(estate, *id)).collect()]
        }
        (HarmedObject::Role(role), HarmKind::RoleOffline) => {
            let lost =
                faults.iter().fold(NodeSet::EMPTY, |lost, fault| lost.union(lost_nodes(estate, fault)));
            let owner = estate.groups[role].owner_node;
            let others = estate.cluster.all_nodes().difference(lost).difference(NodeSet::of(owner));
            let policy = for_policy(estate, role, cause.as_ref());
            let mut targets: Vec<(NodeId, Vec<Fix>)> =
                others.iter().filter_map(|node| Some((node, for_target(estate, role, node)?))).collect();
            targets.retain(|(_, edits)| !edits.is_empty());
            keep_stopped_partner(estate, role, &mut targets);
            targets.sort_by_key(|(node, edits)| (!are_near(estate, owner, *node), edits.len()));
            let targets =
                targets.into_iter().take(MAX_TARGETS).map(|(_, edits)| [edits, policy.clone()].concat());
            [policy.clone()].into_iter().chain(targets).collect()
        }
        // These follow from facts, which have corrections of their own.
        _ => Vec::new(),
    }
}

/// Drops the asynchronous targets if a synchronous one is only stopped for now. Its fix may have to wait, but an outage is
/// no reason to make commits wait for another replica for good.
fn keep_stopped_partner(estate: &Estate, role: GroupId, targets: &mut Vec<(NodeId, Vec<Fix>)>) {
    let Some(group) = estate.availability_group_in_role(role) else { return };
    let synchronous_on = |node| {
        let replica = &estate.replicas[estate.replica_able_to_run_on(group, node)?];
        replica.modes.is_synchronous().then_some(replica)
    };
    let is_stopped_partner = |node| {
        are_near(estate, estate.groups[role].owner_node, node)
            && synchronous_on(node)
                .is_some_and(|one| one.health.is_instance_stopped || !estate.cluster.nodes[node].starts_up)
    };
    if targets.iter().any(|(node, _)| is_stopped_partner(*node)) {
        targets.retain(|(node, _)| synchronous_on(*node).is_some());
    }
}

pub fn for_gaps(estate: &Estate, replica: ReplicaId) -> Vec<Fix> {
    let Gaps { harmless, shared } = Gaps::of(estate, replica);
    let edits = [(harmless, Fix::Supply(replica)), (shared, Fix::Replace(replica))];
    edits.into_iter().filter(|(gaps, _)| !gaps.is_empty()).map(|(_, edit)| edit).collect()
}

fn for_unfit_target(estate: &Estate, target: &UnfitTarget) -> Vec<Fix> {
    let Some(objection) = &target.objection else {
        return for_target(estate, target.role, target.node).unwrap_or_default();
    };
    let fix = Fix::of_objection(estate, target.role, target.node, objection);
    Vec::from_iter(fix.filter(|fix| is_worth_trying(estate, fix)))
}

fn is_worth_trying(estate: &Estate, fix: &Fix) -> bool {
    if let Fix::RemoveFlaw(_, flaw) = fix {
        // A simulation cannot show what the fix of a mere warning gains. These are problems too.
        matches!(
            flaw.kind,
            FlawKind::AgentDisabled | FlawKind::AgentNotStarted | FlawKind::DataDiskNotRequired
        ) || flaw.kind.info().effect != FlawEffect::Warning
    } else if let Fix::AllowOwner(resource, _) = fix {
        !estate.resources[*resource].is_availability_group()
    } else {
        !matches!(fix, Fix::Provide(_))
    }
}

/// Returns the changes of quorum that need no decision, and then all.
fn for_quorum(estate: &Estate) -> Vec<Vec<Fix>> {
    let cluster = &estate.cluster;
    let mut all: Vec<Fix> =
        cluster.all_nodes().difference(cluster.weighted_nodes()).iter().map(Fix::Vote).collect();
    all.extend(cluster.disk_only.then_some(Fix::NodeAndDiskMajority));
    all.extend((!cluster.dynamic_quorum).then_some(Fix::DynamicQuorum));
    let modest: Vec<Fix> = all.iter().filter(|edit| edit.is_routine(estate)).cloned().collect();
    // Releases before 2012 have no dynamic quorum.
    let without_dynamic = modest.iter().filter(|edit| **edit != Fix::DynamicQuorum).cloned().collect();
    vec![without_dynamic, modest, all]
}

/// Returns the edits of the policies that keep a role offline on any node.
fn for_policy(estate: &Estate, role: GroupId, cause: Option<&OfflineCause>) -> Vec<Fix> {
    let group = &estate.groups[role];
    let raise = |limit| Fix::raise_threshold(estate, role, limit);
    // What one node needs is tried with that node.
    let is_policy = |fix: &Fix| !matches!(fix, Fix::Provide(_) | Fix::Repair(_));
    let mut edits = Vec::from_iter(cause.and_then(|cause| cause.fix(estate, role)).filter(is_policy));
    // These two hide behind any other cause.
    if group.failover_threshold == Some(0) && !edits.contains(&raise(0)) {
        edits.push(raise(0));
    }
    edits.extend((group.priority == Priority::NoAutoStart).then_some(Fix::AutoStart(role)));
    edits
}

/// Returns the edits that let a role run on a node; `None` if that needs a new replica.
fn for_target(estate: &Estate, role: GroupId, node: NodeId) -> Option<Vec<Fix>> {
    let mut edits = match estate.availability_group_in_role(role) {
        Some(group) => for_replica(estate, group, node)?,
        None => Vec::new(),
    };
    for id in estate.groups[role].resources.iter().copied() {
        let resource = &estate.resources[id];
        if estate.bars_role(id, node) {
            // SQL Server overwrites the owners of an availability group, whose replicas are not known here.
            if resource.is_availability_group() {
                return None;
            }
            edits.push(Fix::AllowOwner(id, node));
        }
        edits.extend(Fix::of_service(estate, id, node));
    }
    Some(edits)
}

fn for_replica(estate: &Estate, group: &AvailabilityGroup, node: NodeId) -> Option<Vec<Fix>> {
    let (partner, mut edits) = (estate.replica_able_to_run_on(group, node)?, Vec::new());
    // A failover cluster instance fails over by itself, and its replica can't be AUTOMATIC (`ag:AG-92`).
    let [ReplicaInstance::StandAlone(_), ReplicaInstance::StandAlone(instance)] =
        [group.initial_primary, partner].map(|id| estate.replicas[id].instance)
    else {
        return None;
    };
    for id in [group.initial_primary, partner] {
        let replica = &estate.replicas[id];
        edits.extend((!replica.modes.is_synchronous()).then_some(Fix::Synchronous(id)));
        edits.extend((!replica.modes.is_automatic()).then_some(Fix::Automatic(id)));
        let lacks_permissions =
            replica.missing_permissions.as_ref().is_some_and(|missing| !missing.is_empty());
        edits.extend(lacks_permissions.then(|| Fix::grant_system(estate, id)));
    }
    edits.extend(for_gaps(estate, partner));
    let instance = &estate.services[instance];
    if instance.start_type != StartType::Automatic {
        edits.push(Fix::StartType(node, instance.name.clone(), StartType::Automatic));
    }
    if group.initial_possible_owners.is_some_and(|owners| !owners.contains(node)) {
        edits.push(Fix::ResetOwners(group.resource));
    }
    Some(edits)
}
