//! Sentences about the side effects of a failover: suspended replicas, listener clients, and SSISDB.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::catalog::CatalogDuty;
use callboard_sim::decisions::availability::listener::{ClientDelay, OFFLINE_ADDRESS_TIMEOUT};
use callboard_sim::model::estate::Estate;
use callboard_sim::run::ListenerChange;
use callboard_sim::verdict::{Effects, MissingEvidence};

use super::{data_loss, group_name, recovery};
use crate::answer::wording::{nodes, resource};
use crate::json::answer::AnswerV1;
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::text::phrases::{duration, list};

/// Adds the side effects of the failovers to the answer, as sentences and as JSON fields.
pub(in crate::answer) fn add(answer: &mut AnswerV1, estate: &Estate, effects: &Effects) {
    let availability = &effects.availability;
    answer.data_loss = availability.failovers.iter().map(|one| DataLossV1::of(estate, one)).collect();
    answer.unknown.extend(data_loss::unknown(estate, effects));
    let is_back = |one: &&_| effects.lost.iter().all(|lost| !lost.impact.resources.contains(*one));
    let blocked: Vec<String> =
        availability.blocked.iter().filter(is_back).map(|one| group_name(estate, *one)).collect();
    if !blocked.is_empty() {
        answer.sentences.push(format!(
            "While too few secondaries are synchronized, the cluster shows {} as Online, but nothing can \
             be committed (988).",
            list(blocked, "and")
        ));
    }
    let restarts: BTreeSet<String> =
        availability.stopped.iter().map(|one| recovery::remedy(estate, one)).collect();
    answer
        .to_do
        .extend(restarts.into_iter().map(|remedy| format!("{remedy}: the cluster does not do that.")));
    for one in &availability.suspended {
        answer.sentences.push(format!(
            "Data movement of {} to {} is suspended, so no replica can take over, and the log of the \
             primary grows.",
            group_name(estate, one.availability_group),
            nodes(estate, one.nodes)
        ));
        answer.to_do.push(recovery::resume(estate, one.availability_group, one.nodes, one.diverged));
    }
    let is_registered = |change: &&ListenerChange| {
        !effects.missing_evidence.contains(&MissingEvidence::Registration(change.last.listener.resource))
    };
    let listeners: Vec<&ListenerChange> = availability.listeners.iter().filter(is_registered).collect();
    answer.listeners = listeners.iter().map(|change| ListenerV1::of(estate, change)).collect();
    add_listeners(answer, estate, &listeners);
    add_catalog(answer, estate, effects);
}

/// Adds one sentence for each set of listeners whose clients see the same delay.
fn add_listeners(answer: &mut AnswerV1, estate: &Estate, listeners: &[&ListenerChange]) {
    let mut delays: Vec<ClientDelay> = Vec::new();
    for delay in listeners.iter().map(|change| change.delay(false)) {
        if !delays.contains(&delay) {
            delays.push(delay);
        }
    }
    for delay in delays {
        let alike = listeners.iter().filter(|change| change.delay(false) == delay);
        let names = list(alike.map(|change| resource(estate, change.last.listener.resource)), "and");
        answer.sentences.push(match delay {
            ClientDelay::None => format!("All clients of {names} connect at once."),
            ClientDelay::TriesOfflineAddress => format!(
                "Clients of {names} with MultiSubnetFailover=True connect at once. Others also try the \
                 address that is offline, before a failover as after it: about every second connection \
                 waits {} or times out. For those, set RegisterAllProvidersIP to 0 and a short \
                 HostRecordTTL.",
                duration(OFFLINE_ADDRESS_TIMEOUT)
            ),
            ClientDelay::KeepsOldAddress { up_to } => format!(
                "Clients of {names}, with MultiSubnetFailover=True or without, can keep the old address \
                 for up to {} (HostRecordTTL) plus the time of DNS replication, because \
                 RegisterAllProvidersIP is 0.",
                duration(up_to)
            ),
        });
    }
}

fn add_catalog(answer: &mut AnswerV1, estate: &Estate, effects: &Effects) {
    let mut at_failover = Vec::new();
    for (of, duty) in &effects.availability.catalog_duties {
        match duty {
            CatalogDuty::RemoveBeforeUpdate => {
                let name = group_name(estate, *of);
                answer.sentences.push(format!(
                    "An update of SQL Server can't patch SSISDB inside {name}: it can fail, and the \
                     instance then does not start (912)."
                ));
                answer.to_do.insert(
                    0,
                    format!(
                        "Take SSISDB out of {name} before the first update, and put it back after the last."
                    ),
                );
            }
            CatalogDuty::RestartPackages => at_failover.push("running packages are lost"),
            CatalogDuty::CopyAgentJobs => at_failover.push("Agent jobs do not move"),
            CatalogDuty::EnableAlwaysOnSupport => {
                at_failover
                    .push("the new primary can open the master key only after \"Enable Always On Support\"");
            }
            CatalogDuty::EncryptMasterKey => {
                at_failover.push(
                    "somebody must encrypt the master key with the service master key of the new primary",
                );
            }
        }
    }
    if !at_failover.is_empty() {
        let mut seen = BTreeSet::new();
        let clauses =
            list(at_failover.into_iter().filter(|clause| seen.insert(*clause)).map(str::to_owned), "and");
        answer.sentences.push(format!("At a failover of SSISDB, {clauses}."));
    }
}
