//! CLU047: SQL Server should accept the replicas of an availability group.

use callboard_sim::model::availability_group::ReplicaLimits;

use crate::document::values::Flag;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::{InstanceRef, ReplicaFacts};
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, Survey};
use crate::syntax::field::Field;
use crate::words::group_options::OptionName;

pub(super) static RULE: Rule = rule! {
    code: "CLU047",
    name: "rejected-replica",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server should accept the replicas of an availability group",
    grade: Grade::Documented,
    sources: &["ag:AG-02", "ag:AG-93"],
    page: include_str!("rejected_replica.md"),
    harm: HarmDemonstration::None("SQL Server refuses such a replica, or drops it"),
    checks: &[Check::Estate(check_replicas)],
    effect: None,
    implies: [Unworkable],
};

fn check_replicas(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        check_options(survey, group, findings);
    }
    for replicas in survey.replicas.chunk_by(|one, other| one.availability_group == other.availability_group)
    {
        check_replica_limits(survey, replicas, findings);
        check_basic_group(survey, replicas, findings);
        for replica in replicas {
            check_replica_node_overlap(survey, replica, replicas, findings);
        }
    }
}

fn availability_group_name<'a>(survey: &'a Survey, replica: &ReplicaFacts) -> &'a String {
    &survey.resources[replica.availability_group].name.value
}

fn is_set(flag: &Field<Flag>) -> bool {
    flag.value() == Some(&Flag(true))
}

/// Reports the options that came after the oldest release in a group (`ag:AG-09`, `AG-17`).
fn check_options(survey: &Survey, group: usize, findings: &mut Findings<'_>) {
    let oldest = survey.replicas_of(group).filter_map(|replica| survey.replica_release(replica)).min();
    let Some(release) = oldest.or(survey.sql) else { return };
    let (name, stated) = (&survey.resources[group].name.value, &survey.document.resource[group].value);
    let required = &stated.required_synchronized_secondaries_to_commit;
    let flags = [
        (OptionName::DbFailover, &stated.db_failover),
        (OptionName::Basic, &stated.basic),
        (OptionName::Contained, &stated.contained),
    ];
    let seeding =
        survey.replicas_of(group).map(|one| &survey.document.replica[one.document_index].value.seeding_mode);
    let used =
        (flags.into_iter().filter(|(_, flag)| is_set(flag)).map(|(option, flag)| (option, flag.place())))
            .chain(
                (required.value() > Some(&0))
                    .then(|| (OptionName::RequiredSynchronizedSecondaries, required.place())),
            )
            .chain(
                seeding
                    .filter(|mode| mode.text() == Some("AUTOMATIC"))
                    .take(1)
                    .map(|mode| (OptionName::SeedingMode, mode.place())),
            );
    for (option, place) in used.filter(|(option, _)| release < option.since()) {
        let message = format!("`{name}` uses {}, which SQL Server {release} does not have", option.keyword());
        findings
            .report(name, place, message)
            .about(option.keyword())
            .help(format!("it came with SQL Server {}; remove it, or correct `sql-server`", option.since()));
    }
}

/// Reports what a basic group of Standard Edition cannot have (`ag:AG-120`).
fn check_basic_group(survey: &Survey, replicas: &[ReplicaFacts], findings: &mut Findings<'_>) {
    let (name, stated) = (
        availability_group_name(survey, &replicas[0]),
        &survey.document.resource[replicas[0].availability_group].value,
    );
    let is_readable = |one: &ReplicaFacts| {
        survey.document.replica[one.document_index]
            .value
            .allow_connections
            .text()
            .is_some_and(|word| word != "NO")
    };
    let limits = [
        (replicas.len() > 2, "more than two replicas"),
        (stated.databases.value().is_some_and(|all| all.len() > 1), "more than one database"),
        (replicas.iter().any(is_readable), "a readable secondary"),
        (stated.automated_backup_preference.text() == Some("SECONDARY_ONLY"), "its backups on a secondary"),
    ];
    for (_, what) in limits.into_iter().filter(|(is_broken, _)| *is_broken && is_set(&stated.basic)) {
        findings
            .report(
                name,
                stated.basic.place(),
                format!("`{name}` is a basic group, so it cannot have {what}"),
            )
            .about(what)
            .help("use one basic group for each database, or a group of Enterprise Edition");
    }
}

fn check_replica_limits(survey: &Survey, replicas: &[ReplicaFacts], findings: &mut Findings<'_>) {
    let oldest = replicas.iter().filter_map(|replica| survey.replica_release(replica)).min();
    let limits = ReplicaLimits::for_release(oldest);
    let release = oldest.map_or_default(|release| format!(" {release}"));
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
            .about(what)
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
    findings.report(group, Some(replica.name.place), message).on(&replica.name.value).help(format!(
        "remove {node} from the possible owners of `{}`",
        survey.resources[instance].name.value
    ));
}
