//! Sentences about the side effects of a failover: suspended replicas, listener clients, and SSISDB.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::catalog::SsisdbTask;
use callboard_sim::decisions::availability::listener::{ListenerConnectionDelay, OFFLINE_ADDRESS_TIMEOUT};
use callboard_sim::impact::UpgradedDatabases;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::run::ListenerChange;
use callboard_sim::verdict::{MissingEvidence, RunEffects};

use super::{data_loss, quoted_group_name, recovery};
use crate::answer::wording::{format_nodes, format_resource};
use crate::answer::{Answer, Urgency, Weight};
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::json::parts::{LabelV1, LineV1};
use crate::text::phrases::{display_duration, join_list};

/// Adds the side effects of the failovers to the answer, as sentences and as JSON fields.
pub(in crate::answer) fn add_failover_side_effects(
    answer: &mut Answer,
    estate: &Estate,
    effects: &RunEffects,
) {
    let availability = &effects.availability_group_effects;
    answer.data_loss =
        availability.failovers.iter().map(|failover| DataLossV1::from_failover(estate, failover)).collect();
    answer.layout.expect_commands(super::statements_in_advice(estate));
    answer.unknown.extend(data_loss::describe_missing_facts(estate, effects));
    let is_back =
        |one: &&_| effects.roles_left_offline.iter().all(|lost| !lost.impact.resources.contains(*one));
    let blocked: Vec<String> = availability
        .groups_with_blocked_commits
        .iter()
        .filter(is_back)
        .map(|one| quoted_group_name(estate, *one))
        .collect();
    if !blocked.is_empty() {
        answer.note(format!(
            "While too few secondaries are synchronized, the cluster shows {} as Online, but nothing can \
             be committed (988).",
            join_list(blocked, "and")
        ));
    }
    let restarts: BTreeSet<String> = availability
        .stopped_secondary_replicas
        .iter()
        .map(|one| recovery::replica_repair_advice(estate, one))
        .collect();
    answer.advise_all(restarts.into_iter().map(|remedy| format!("{remedy}: the cluster does not do that.")));
    for one in &availability.suspended_replicas {
        answer.say_as(
            LabelV1::Data,
            Weight::Note,
            [format!(
                "Data movement of {} to {} is suspended, so no replica can take over, and the log of the \
             primary grows.",
                quoted_group_name(estate, one.availability_group),
                format_nodes(estate, one.nodes)
            )],
        );
        answer.advise(recovery::resume_replicas_advice(
            estate,
            one.availability_group,
            one.nodes,
            one.diverged_nodes,
        ));
    }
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
        answer.note("Connections that were open to the old subnet can hang for minutes.");
    }
    add_ssisdb_notes(answer, estate, effects);
    add_database_upgrades(answer, estate, effects);
}

fn add_database_upgrades(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let upgrades = &effects.availability_group_effects.upgraded_databases;
    let Some(UpgradedDatabases { from, to, .. }) = upgrades.first() else { return };
    let groups =
        join_list(upgrades.iter().map(|one| quoted_group_name(estate, one.availability_group)), "and");
    let outdated = upgrades.iter().fold(NodeSet::EMPTY, |all, one| all.union(one.outdated_nodes));
    let outdated = format_nodes(estate, outdated);
    let effect = format!(
        "The failover upgrades the databases of {groups} from SQL Server {from} to {to} for good, which takes no \
         fixed time. {outdated} cannot take them back."
    );
    answer.say(Weight::Effect, [effect]);
    if effects.availability_group_effects.rolling_upgrade.is_some() {
        let backup = format!(
            "Back up the databases before the failover: nothing else leads back to SQL Server {from}."
        );
        answer.urge(Urgency::Preparation, [backup]);
    }
    answer.advise(format!(
        "Upgrade SQL Server on {outdated} to {to}: until then no data arrives there, even if it is up."
    ));
}

/// Adds one sentence for each set of listeners whose clients see the same delay.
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
        answer
            .layout
            .show_together(describe_delay(&names, delay).map(|text| LineV1::new(LabelV1::Effect, text)));
        answer.detail(
            Weight::Note,
            [match delay {
                ListenerConnectionDelay::None => format!("All clients of {names} connect at once."),
                ListenerConnectionDelay::TriesOfflineAddress => format!(
                    "Clients of {names} with MultiSubnetFailover=True connect at once. Others also try the \
                 address that is offline, before a failover as after it: about every second connection \
                 waits {} or times out. For those, set RegisterAllProvidersIP to 0 and a short \
                 HostRecordTTL.",
                    display_duration(OFFLINE_ADDRESS_TIMEOUT)
                ),
                ListenerConnectionDelay::CachesOldAddress { max_cache_time: up_to } => format!(
                    "Clients of {names}, with MultiSubnetFailover=True or without, can keep the old address \
                 for up to {} (HostRecordTTL) plus the time of DNS replication, because \
                 RegisterAllProvidersIP is 0.",
                    display_duration(up_to)
                ),
            }],
        );
    }
}

/// Says in a few words what the clients of some listeners notice; `None` if they notice nothing.
fn describe_delay(listeners: &str, delay: ListenerConnectionDelay) -> Option<String> {
    match delay {
        ListenerConnectionDelay::None => None,
        ListenerConnectionDelay::TriesOfflineAddress => Some(format!(
            "clients of {listeners} without MultiSubnetFailover=True can wait {} or time out",
            display_duration(OFFLINE_ADDRESS_TIMEOUT)
        )),
        ListenerConnectionDelay::CachesOldAddress { max_cache_time } => Some(format!(
            "clients of {listeners} can keep the old address for {} or more (HostRecordTTL)",
            display_duration(max_cache_time)
        )),
    }
}

fn add_ssisdb_notes(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let (mut at_failover, mut removals) = (Vec::new(), Vec::new());
    for (group, duty) in &effects.availability_group_effects.ssisdb_tasks {
        match duty {
            SsisdbTask::RemoveBeforeUpdate => {
                let name = quoted_group_name(estate, *group);
                answer.note(format!(
                    "An update of SQL Server can't patch SSISDB inside {name}: it can fail, and the \
                     instance then does not start (912)."
                ));
                removals.push(format!(
                    "Take SSISDB out of {name} before the first update, and put it back after the last."
                ));
            }
            SsisdbTask::RestartPackages => at_failover.push("running packages are lost"),
            SsisdbTask::CopyAgentJobs => at_failover.push("Agent jobs do not move"),
            SsisdbTask::EnableAlwaysOnSupport => {
                at_failover
                    .push("the new primary can open the master key only after \"Enable Always On Support\"");
            }
            SsisdbTask::EncryptMasterKey => {
                at_failover.push(
                    "somebody must encrypt the master key with the service master key of the new primary",
                );
            }
        }
    }
    answer.urge(Urgency::Preparation, removals.into_iter().rev());
    if !at_failover.is_empty() {
        let mut seen = BTreeSet::new();
        let clauses = join_list(
            at_failover.into_iter().filter(|clause| seen.insert(*clause)).map(str::to_owned),
            "and",
        );
        answer.note(format!("At a failover of SSISDB, {clauses}."));
    }
}
