//! Statements about the side effects of a failover: suspended replicas, listener clients, and SSISDB.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::availability::catalog::SsisdbTask;
use callboard_sim::decisions::availability::listener::{ListenerConnectionDelay, OFFLINE_ADDRESS_TIMEOUT};
use callboard_sim::impact::UpgradedDatabases;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::replica_health::SuspendCause;
use callboard_sim::run::{Failover, ListenerChange};
use callboard_sim::verdict::availability::worst_per_group;
use callboard_sim::verdict::{MissingEvidence, RunEffects};
use callboard_text::phrases::{display_duration, display_host, join_list};

use crate::answer::phrases::wording::{format_nodes, format_resource, quoted_group_name};
use crate::answer::phrases::{data_loss, replicas};
use crate::answer::{Answer, Prominence, Statement, Subject};
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::json::parts::LabelV1;

/// Adds the side effects of the failovers to the answer, as statements and as JSON fields.
pub(in crate::answer) fn add_failover_side_effects(
    answer: &mut Answer,
    estate: &Estate,
    effects: &RunEffects,
    failovers: &[Failover],
) {
    let availability = &effects.availability_group_effects;
    let worst = worst_per_group(failovers.iter().copied());
    answer.data_loss = worst.iter().map(|failover| DataLossV1::from_failover(estate, failover)).collect();
    answer.unknown.extend(data_loss::describe_missing_facts(estate, effects, failovers));
    let is_back =
        |one: &&_| effects.roles_left_offline.iter().all(|lost| !lost.impact.resources.contains(*one));
    let blocked: Vec<String> = availability
        .groups_with_blocked_commits
        .iter()
        .filter(is_back)
        .map(|one| quoted_group_name(estate, *one))
        .collect();
    if !blocked.is_empty() {
        let clause = format!(
            "while too few secondaries are synchronized, {} shows Online but cannot commit (988)",
            join_list(blocked, "and")
        );
        answer.state(LabelV1::Effect, [clause]);
    }
    for stopped in &availability.stopped_secondary_replicas {
        let restart = replicas::advise_on_obstacle(estate, stopped, "; the cluster will not do it for you");
        let subject = Subject::Instance(estate.replicas[stopped.replica].server_name.clone());
        answer.add(restart.about(subject));
    }
    // Without a primary, the recovery decides which replica to resume, and whose rows to save.
    for one in availability
        .suspended_replicas
        .iter()
        .filter(|suspended| !needs_failover(failovers, suspended.availability_group))
    {
        let clause = format!(
            "data movement of {} to {} is suspended, so no replica can take over and the primary's log grows",
            quoted_group_name(estate, one.availability_group),
            format_nodes(estate, one.nodes)
        );
        answer.state(LabelV1::Data, [clause]);
        answer.add(replicas::resume_replicas_advice(
            estate,
            one.availability_group,
            one.nodes,
            one.diverged_nodes,
        ));
    }
    add_risks_of_resuming(answer, estate, &availability.resumed_replicas);
    let is_registered = |change: &&ListenerChange| {
        !effects.missing_evidence.contains(&MissingEvidence::AddressNotRegisteredInDns(
            change.latest_registration.listener.resource,
        ))
    };
    let listeners: Vec<&ListenerChange> =
        availability.changed_listeners.iter().filter(is_registered).collect();
    answer.listeners = listeners.iter().map(|change| ListenerV1::from_change(estate, change)).collect();
    add_listener_delays(answer, estate, &listeners);
    if !listeners.is_empty() {
        answer.add(Statement::new(LabelV1::Note, "open connections to the old subnet can hang for minutes"));
    }
    add_ssisdb_notes(answer, estate, effects);
    add_database_upgrades(answer, estate, effects);
}

/// Says what a resume costs, or why it may not last, unless a person had suspended the replica.
fn add_risks_of_resuming(answer: &mut Answer, estate: &Estate, resumed: &BTreeSet<ReplicaId>) {
    let mut alike: BTreeMap<(&str, SuspendCause), Vec<String>> = BTreeMap::new();
    for replica in resumed.iter().map(|id| &estate.replicas[*id]) {
        let groups = alike.entry((&replica.server_name, replica.health.suspend_cause())).or_default();
        groups.push(quoted_group_name(estate, replica.availability_group));
    }
    for ((server, cause), groups) in alike {
        let (server, groups) = (display_host(server), join_list(groups, "and"));
        let rollback = format!("resuming rolls back the commits in {groups} that only {server} has");
        let (label, risk, precaution) = match cause {
            SuspendCause::User => continue,
            SuspendCause::ForcedFailover => {
                (LabelV1::Data, rollback, format!("first save them from a database snapshot on {server}"))
            }
            SuspendCause::Unread => (
                LabelV1::Data,
                format!("if a forced failover has caused the suspension, {rollback}"),
                format!("first look in the error log of {server} for why it was suspended"),
            ),
            SuspendCause::Error => (
                LabelV1::Caution,
                format!(
                    "an error has suspended {groups} on {server}, and does so again while its cause remains"
                ),
                format!("first correct the cause in the error log of {server}, such as a full disk"),
            ),
        };
        answer.state(label, [risk]);
        answer.add(Statement::to_do(precaution));
    }
}

fn needs_failover(failovers: &[Failover], group: ResourceId) -> bool {
    failovers.iter().any(|failover| failover.availability_group == group && failover.at.is_none())
}

fn add_database_upgrades(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let upgrades = &effects.availability_group_effects.upgraded_databases;
    let Some(UpgradedDatabases { from, to, .. }) = upgrades.first() else { return };
    let groups =
        join_list(upgrades.iter().map(|one| quoted_group_name(estate, one.availability_group)), "and");
    let outdated = upgrades.iter().fold(NodeSet::EMPTY, |all, one| all.union(one.outdated_nodes));
    let outdated = format_nodes(estate, outdated);
    let effect = format!(
        "the failover upgrades the databases of {groups} from SQL Server {from} to {to}; this takes an unknown \
         time, and you cannot fail back to {outdated}"
    );
    answer.state(LabelV1::Effect, [effect]);
    if effects.availability_group_effects.rolling_upgrade.is_some() {
        let backup = format!(
            "back up the databases before the failover: that is your only rollback to SQL Server {from}"
        );
        answer.add(Statement::to_do(backup).weighing(Prominence::First));
    }
    answer.add(Statement::to_do(format!(
        "upgrade SQL Server on {outdated} to {to}; data movement stops until then"
    )));
}

/// Adds one statement for each set of listeners whose clients see the same delay.
fn add_listener_delays(answer: &mut Answer, estate: &Estate, listeners: &[&ListenerChange]) {
    let mut delays: Vec<ListenerConnectionDelay> = Vec::new();
    for delay in listeners.iter().map(|change| change.reconnect_delay(false)) {
        if !delays.contains(&delay) {
            delays.push(delay);
        }
    }
    for delay in delays {
        let alike = listeners.iter().filter(|change| change.reconnect_delay(false) == delay);
        let names = join_list(
            alike.map(|change| format_resource(estate, change.latest_registration.listener.resource)),
            "and",
        );
        answer.add(describe_delay(&names, delay));
    }
}

/// Says what the clients of some listeners notice.
fn describe_delay(listeners: &str, delay: ListenerConnectionDelay) -> Statement {
    let effect =
        |predicate: &str| Statement::new(LabelV1::Effect, format!("clients of {listeners} {predicate}"));
    match delay {
        ListenerConnectionDelay::None => effect("connect at once").weighing(Prominence::Verbose),
        ListenerConnectionDelay::TriesOfflineAddress => {
            let wait = display_duration(OFFLINE_ADDRESS_TIMEOUT);
            effect(&format!("without MultiSubnetFailover=True can wait {wait} or time out"))
                .with_detail(
                    "about half of their connections try the offline address, even without a failover",
                )
                .with_detail("for such clients, set RegisterAllProvidersIP to 0 and a short HostRecordTTL")
        }
        ListenerConnectionDelay::CachesOldAddress { max_cache_time } => {
            let wait = display_duration(max_cache_time);
            effect(&format!("can keep the old address for {wait} or more (HostRecordTTL)"))
                .with_detail("RegisterAllProvidersIP is 0, so MultiSubnetFailover=True does not help")
                .with_detail("DNS replication adds to that time")
        }
    }
}

fn add_ssisdb_notes(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let mut at_failover = Vec::new();
    for (group, duty) in &effects.availability_group_effects.ssisdb_tasks {
        match duty {
            SsisdbTask::RemoveBeforeUpdate => {
                let name = quoted_group_name(estate, *group);
                let warning = format!(
                    "with SSISDB in {name}, a SQL Server update can fail and leave the instance down (912)"
                );
                answer.state(LabelV1::Warning, [warning]);
                let removal = format!(
                    "remove SSISDB from {name} before the first update, and add it back after the last"
                );
                answer.add(Statement::to_do(removal).weighing(Prominence::First));
            }
            SsisdbTask::RestartPackages => at_failover.push("running packages are lost"),
            SsisdbTask::CopyAgentJobs => at_failover.push("Agent jobs do not move"),
            SsisdbTask::EnableAlwaysOnSupport => {
                at_failover
                    .push("the new primary can open the master key only after \"Enable Always On Support\"");
            }
            SsisdbTask::EncryptMasterKey => {
                at_failover
                    .push("you must encrypt the master key with the service master key of the new primary");
            }
        }
    }

    if !at_failover.is_empty() {
        let mut seen = BTreeSet::new();
        at_failover.retain(|clause| seen.insert(*clause));
        let clauses = at_failover.join("; ");
        answer.state(LabelV1::Note, [format!("when SSISDB fails over, {clauses}")]);
    }
}
