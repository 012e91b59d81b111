//! CLU042: an availability group should have a replica that can take over automatically.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::SynchronizationState;

use crate::finding::{Findings, Grade, Severity, SkipReason, how_to_accept};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::{InstanceRef, ReplicaFacts};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU042",
    name: "no-automatic-partner",
    severity: Severity::Warning,
    subject: Resource,
    summary: "an availability group should have a replica that can take over automatically",
    grade: Grade::Documented,
    sources: &["ag:AG-04", "ag:AG-10"],
    page: include_str!("no_automatic_partner.md"),
    harm: HarmDemonstration::Scenario("scenarios/availability-groups/ag-04-a-manual-primary.toml"),
    checks: &[Check::Estate(check_automatic_failover)],
    effect: None,
    implies: [NoFailoverTarget, NoAutomaticPartner],
};

const LACKS_PERMISSIONS: &str = "does not let the cluster log on";
const SET_MODES_HELP: &str =
    "in SQL Server, give the primary and one secondary SYNCHRONOUS_COMMIT and AUTOMATIC";

fn check_automatic_failover(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        // A failover cluster instance fails over by itself (`ag:AG-92`).
        let is_stand_alone =
            |primary: &&ReplicaFacts| matches!(primary.instance, InstanceRef::StandAlone(..));
        let Some(primary) = survey.initial_primary(resource).filter(is_stand_alone) else { continue };
        let name = &survey.resources[resource].name.value;
        let partners = survey.automatic_failover_partners(resource);
        let (reasons, advice): (Vec<String>, Vec<&str>) =
            partners.iter().filter_map(|partner| explain_unready_partner(survey, partner)).collect();
        // A group without a secondary has no mode that could be accepted.
        let has_secondary = survey.replicas_of(resource).count() > 1;
        let accept = how_to_accept(RULE.code, has_secondary);
        let set_modes = &format!("{SET_MODES_HELP}; if manual failover is intended, {accept}")[..];

        let (reason, advice) = if survey.is_primary_unknown(resource) {
            let automatic =
                survey.replicas_of(resource).filter(|one| one.availability_and_failover_modes.is_automatic());
            if automatic.count() > 1 {
                findings.not_checked(name, SkipReason::Unknown, "`owner-node` was not read");
                continue;
            }
            ("no two of its replicas have the failover mode AUTOMATIC".to_owned(), None)
        } else if !primary.availability_and_failover_modes.is_automatic() {
            (format!("its primary `{}` has the failover mode MANUAL", primary.name.value), None)
        } else if partners.is_empty() {
            ("no secondary has the failover mode AUTOMATIC".to_owned(), None)
        } else if reasons.len() == partners.len() {
            (reasons.join(", and "), Some(advice[0]))
        } else {
            if partners.iter().all(|partner| {
                partner.is_sync_state_unknown || explain_unready_partner(survey, partner).is_some()
            }) {
                findings.not_checked(name, SkipReason::Unknown, "`synchronization-state` was not read");
            }
            continue;
        };
        let place = survey.document.replica[primary.document_index].value.failover_mode.place();
        let message = format!("`{name}` cannot fail over automatically, because {reason}");
        let finding = findings.report(name, place, message).help(advice.unwrap_or(set_modes));
        if let [partner] = partners[..]
            && advice.is_some()
        {
            finding.follows_from.extend(find_state_of(survey, name, partner));
        }
    }
}

/// Returns the present state that keeps a partner from taking its group over.
fn find_state_of(survey: &Survey, group: &str, partner: &ReplicaFacts) -> Option<CauseId> {
    let node = survey.initial_replica_node(partner)?;
    let states = [("Down", CauseKind::NodeDown), ("Paused", CauseKind::NodePaused)];
    if let Some((_, kind)) = states.into_iter().find(|(state, _)| survey.is_node_in_state(node, state)) {
        return Some(CauseId::new(kind).on(&survey.nodes[node].name.value));
    }

    let kind = match partner.synchronization_state {
        SynchronizationState::Synchronizing => CauseKind::Lag,
        SynchronizationState::NotSynchronizing => CauseKind::NotSynchronizing,
        SynchronizationState::Synchronized => return None,
    };
    Some(CauseId::new(kind).of(group).on(&partner.name.value))
}

/// Explains why a replica that is set up for automatic failover cannot take over now; `None` if it can.
fn explain_unready_partner(survey: &Survey, partner: &ReplicaFacts) -> Option<(String, &'static str)> {
    let is_node_state =
        |state| survey.initial_replica_node(partner).is_some_and(|node| survey.is_node_in_state(node, state));
    let (why, advice) = match partner.synchronization_state {
        _ if is_node_state("Down") => {
            ("is on a node that is Down", "start that node, and wait until its replica is SYNCHRONIZED")
        }
        _ if is_node_state("Paused") => {
            ("is on a node that is Paused", "resume that node when its maintenance is over")
        }
        SynchronizationState::Synchronizing => (
            "is SYNCHRONIZING",
            "wait until that replica is SYNCHRONIZED, and find out why if it stays behind",
        ),
        SynchronizationState::NotSynchronizing => {
            ("is NOT SYNCHRONIZING", "repair that replica, and wait until it is SYNCHRONIZED")
        }
        _ if partner.missing_permissions.as_ref().is_some_and(|missing| !missing.is_empty()) => {
            (LACKS_PERMISSIONS, r"grant NT AUTHORITY\SYSTEM its permissions there (CLU043)")
        }
        SynchronizationState::Synchronized => return None,
    };
    Some((format!("its partner `{}` {why}", partner.name.value), advice))
}
