//! CLU044: the owners of an availability group should be those that SQL Server sets.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::SynchronizationState;

use super::wording::{AVAILABILITY_GROUP_OWNERS_HELP, quoted_list};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::replicas::{InstanceRef, ReplicaFacts};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU044",
    name: "owners-set-by-hand",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the owners of an availability group should be those that SQL Server sets",
    grade: Grade::Documented,
    sources: &["ag:AG-40", "ag:AG-41"],
    page: include_str!("owners_set_by_hand.md"),
    harm: HarmDemonstration::None("`what-if ESTATE lose NODE` shows it for your own replicas"),
    checks: &[Check::Estate(check_availability_group_owners)],
    effect: None,
    implies: [NoFailoverTarget],
};

fn check_availability_group_owners(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let (facts, Some(primary)) = (&survey.resources[resource], survey.initial_primary(resource)) else {
            continue;
        };
        let Some(role) = facts.group else { continue };
        let partners = survey.automatic_failover_partners(resource);
        let allowed: BTreeSet<usize> = partners
            .iter()
            .copied()
            .chain([primary])
            .flat_map(|one| survey.possible_replica_nodes(one))
            .copied()
            .collect();
        // SQL Server takes a partner off the list while it is not ready (`ag:AG-42`).
        let is_ready = |one: &&ReplicaFacts| {
            one.synchronization_state == SynchronizationState::Synchronized && !one.is_sync_state_unknown
        };
        let required: BTreeSet<usize> = (partners.iter().copied().filter(is_ready).chain([primary]))
            .filter_map(|one| survey.initial_replica_node(one))
            .filter(|node| !survey.is_node_in_state(*node, "Down"))
            .collect();
        let mut compare = |list: &str, stated: &[usize], place: Option<Place>, required: &BTreeSet<usize>| {
            let names = |nodes: Vec<&usize>| {
                quoted_list(nodes.into_iter().map(|node| &survey.nodes[*node].name.value))
            };
            let missing: Vec<&usize> = required.iter().filter(|node| !stated.contains(node)).collect();
            let extra: Vec<&usize> = stated.iter().filter(|node| !allowed.contains(node)).collect();
            let difference = match (missing.is_empty(), extra.is_empty()) {
                (false, _) => format!("lack {}", names(missing)),
                (true, false) => {
                    format!("include {}, to which it cannot fail over automatically", names(extra))
                }
                (true, true) => return,
            };
            let name = &facts.name.value;
            let message =
                format!("the {list} of `{name}` are not those that SQL Server sets: they {difference}");
            findings.report(name, place, message).about(list).help(AVAILABILITY_GROUP_OWNERS_HELP);
        };
        if let Some(place) = survey.document.resource[resource].value.possible_owners.place() {
            compare("possible owners", &facts.owners, Some(place), &required);
        }
        let place = survey.document.group[role].value.preferred_owners.place();
        compare("preferred owners", &survey.groups[role].preferred, place, &BTreeSet::new());
        check_listener_owners(survey, resource, findings);
    }
}

/// Reports a listener that is not allowed on the node of every replica.
fn check_listener_owners(survey: &Survey, resource: usize, findings: &mut Findings<'_>) {
    let is_name = |one: &usize| survey.resources[*one].kind == ResourceType::NetworkName;
    for listener in survey.transitive_dependencies(resource).into_iter().filter(is_name) {
        let facts = &survey.resources[listener];
        let is_barred = |replica: &&ReplicaFacts| matches!(replica.instance, InstanceRef::StandAlone(node, _) if !facts.owners.contains(&node));
        let Some(replica) = survey.replicas_of(resource).find(is_barred) else { continue };
        let message = format!(
            "the listener `{}` is not allowed on the node of replica `{}`, so a failover to that replica fails",
            facts.name.value, replica.name.value
        );
        findings
            .report(
                &facts.name.value,
                survey.document.resource[listener].value.possible_owners.place(),
                message,
            )
            .on(&replica.name.value)
            .help("undo the change to the listener: SQL Server allows it on the node of every replica");
    }
}
