//! CLU047: SQL Server should accept the replicas of an availability group.

use callboard_sim::model::availability_group::ReplicaLimits;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::replicas::{InstanceRef, ReplicaFacts};
use crate::survey::unknown::EstateTableRef;

pub(super) static RULE: Rule = rule! {
    code: "CLU047",
    name: "rejected-replica",
    severity: Severity::Warning,
    summary: "SQL Server should accept the replicas of an availability group",
    grade: Grade::Documented,
    sources: &["ag:AG-02", "ag:AG-93"],
    page: include_str!("rejected_replica.md"),
    harm: HarmDemonstration::None("SQL Server refuses such a replica, or drops it"),
    checks: &[Check::Estate(check_replicas)],
    implies: [Unworkable],
};

fn check_replicas(survey: &Survey, findings: &mut Findings<'_>) {
    for replicas in survey.replicas.chunk_by(|one, other| one.availability_group == other.availability_group)
    {
        check_replica_limits(survey, replicas, findings);
        for replica in replicas {
            check_replica_node_overlap(survey, replica, replicas, findings);
        }
    }
}

fn availability_group_name<'a>(survey: &'a Survey, replica: &ReplicaFacts) -> &'a String {
    &survey.resources[replica.availability_group].name.value
}

fn check_replica_limits(survey: &Survey, replicas: &[ReplicaFacts], findings: &mut Findings<'_>) {
    let oldest = replicas.iter().filter_map(|replica| survey.replica_release(replica)).min();
    let limits = ReplicaLimits::for_release(oldest);
    let release = oldest.map(|release| format!(" {release}")).unwrap_or_default();
    let beyond = [
        ("replicas", limits.max_replicas, replicas.get(limits.max_replicas)),
        (
            "synchronous replicas",
            limits.max_synchronous_replicas,
            replicas
                .iter()
                .filter(|one| one.availability_and_failover_modes.is_synchronous())
                .nth(limits.max_synchronous_replicas),
        ),
        (
            "replicas with automatic failover",
            limits.max_automatic_failover_replicas,
            replicas
                .iter()
                .filter(|one| one.availability_and_failover_modes.is_automatic())
                .nth(limits.max_automatic_failover_replicas),
        ),
    ];
    for (what, limit, replica) in beyond {
        let Some(replica) = replica else { continue };
        let group = availability_group_name(survey, replica);
        let message =
            format!("`{group}` has more than {limit} {what}, which is the limit of SQL Server{release}");
        findings
            .report(group, Some(replica.name.place), message)
            .help("correct the replicas, or `sql-server`");
    }
}

/// Reports a failover cluster instance that can run on the node of another replica.
fn check_replica_node_overlap(
    survey: &Survey,
    replica: &ReplicaFacts,
    all: &[ReplicaFacts],
    findings: &mut Findings<'_>,
) {
    let InstanceRef::Clustered(instance) = replica.instance else { return };
    if survey.is_unknown(EstateTableRef::Resource(instance), "possible-owners") {
        return;
    }
    let own = survey.possible_replica_nodes(replica);
    let shared =
        all.iter().filter(|other| other.document_index != replica.document_index).find_map(|other| {
            survey
                .possible_replica_nodes(other)
                .iter()
                .find(|node| own.contains(node))
                .map(|node| (other, *node))
        });
    let Some((other, node)) = shared else { return };
    let (group, node) = (availability_group_name(survey, replica), &survey.nodes[node].name.value);
    let message = format!(
        "{node} is a possible owner for both replicas `{}` and `{}` of `{group}` (19405)",
        replica.name.value, other.name.value
    );
    findings.report(group, Some(replica.name.place), message).help(format!(
        "remove {node} from the possible owners of `{}`",
        survey.resources[instance].name.value
    ));
}
