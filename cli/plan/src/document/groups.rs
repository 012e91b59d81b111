//! Words what a plan means for availability groups: its warnings, and the work before and after its steps.

use callboard_sim::model::availability_group::SSISDB;
use callboard_sim::model::version::SqlVersion;
use callboard_text::phrases::singular_or_plural;
use callboard_validator::change::{GroupOperation, Key, LiveCluster, ReplicaOperation, Setting, Value};

use super::{join_with_and, setting_changes};
use crate::commands::sql::replica_servers;
use crate::model::WarningWeight;
use crate::planner::Plan;
use crate::planner::databases::is_newer_than_primary;
use crate::planner::gate::reasons::GroupWarning;
use crate::planner::seeding::{endpoint_url, is_seeded_automatically, stated_seeding_mode};
use crate::planner::step::{Lifecycle, SettingChange};

/// Returns the kind, the weight and the sentence of a warning about a group.
pub(super) fn describe_warning(group: &str, warning: &GroupWarning) -> (&'static str, WarningWeight, String) {
    use WarningWeight::{Caution, GraveRisk, Harm, LastingRisk};
    match warning {
        GroupWarning::NoLosslessFailover => (
            "data-loss",
            Harm,
            format!(
                "Afterwards every failover of {group} must be forced, and can lose committed data: no \
                 secondary stays synchronized."
            ),
        ),
        GroupWarning::NoRemoteReplica(primary) => (
            "no-disaster-recovery",
            Harm,
            format!(
                "Afterwards {group} has no current replica outside the site of {primary}. If that site is \
                 lost, only backups remain."
            ),
        ),
        GroupWarning::RemoteDataLoss(replicas) => (
            "data-loss",
            LastingRisk,
            format!(
                "Afterwards a recovery of {group} on {}, in another site or subnet, can lose committed data.",
                join_with_and(replicas)
            ),
        ),
        GroupWarning::RemoteCommits(replicas) => (
            "remote-commits",
            Caution,
            format!(
                "Afterwards every commit in {group} waits for {} in another site or subnet. Measure that \
                 delay first.",
                join_with_and(replicas)
            ),
        ),
        GroupWarning::Suspended(replica) => (
            "suspended",
            Harm,
            format!(
                "Until data movement to {replica} is resumed, it falls behind, and the logs of {group} grow \
                 on the primary: they cannot be truncated."
            ),
        ),
        GroupWarning::DatabasesLeave { databases, server } => {
            let (names, count) = match databases.len() {
                0 => (format!("the databases of {group}"), 2),
                count => (join_with_and(databases), count),
            };
            let verb = singular_or_plural(count, "stays", "stay");
            (
                "unprotected",
                Harm,
                format!(
                    "Afterwards {names} {verb} writable on {server} alone: no secondary gets new data, and \
                     no failover helps."
                ),
            )
        }
        GroupWarning::ListenerGone(name) => (
            "listener-removed",
            Harm,
            format!("Afterwards clients that use the name {name} cannot connect to {group}."),
        ),
        GroupWarning::OtherPort { listener, from, to } => (
            "listener-port",
            Harm,
            format!(
                "Afterwards clients of {listener} must use port {to}, not {from}. Change their connection \
                 strings, the firewalls and the SPNs."
            ),
        ),
        GroupWarning::ListenerMadeAnew(name) => (
            "new-address",
            Caution,
            format!(
                "{name} is removed and added again, because this version cannot change its addresses in \
                 place. Clients may keep an old address for its HostRecordTTL."
            ),
        ),
        GroupWarning::NoSecondary { step, until } => (
            "no-secondary",
            GraveRisk,
            format!(
                "From step {step} until the copy of step {until} is made, {group} has no secondary. If its \
                 primary is lost meanwhile, only backups remain."
            ),
        ),
        GroupWarning::Seeding { database, blocks_commits, .. } => {
            let unusable = if *blocks_commits { "it takes no writes (error 988), and " } else { "" };
            (
                "seeding",
                GraveRisk,
                format!(
                    "Until {database} is copied to the secondaries, {unusable}{group} fails over only if \
                     forced, and can lose data. The time depends on its size."
                ),
            )
        }
        GroupWarning::DatabaseMoves { database, from } => (
            "clients-refused",
            Harm,
            format!(
                "Afterwards clients of {database} must connect through {group}, not {from}. Change their \
                 connection strings."
            ),
        ),
        GroupWarning::ContainedLogins(databases) => (
            "clients-refused",
            Harm,
            format!(
                "{group} is contained, so the logins and jobs of the instance do not count in it. Create \
                 those of {} through its listener.",
                join_with_and(databases)
            ),
        ),
        GroupWarning::Distributor => (
            "replication",
            Harm,
            format!(
                "An existing distribution database does not work in {group} after a failover. Replication \
                 must be set up anew, with the listener as its distributor."
            ),
        ),
        GroupWarning::NewerIsUnreadable(replica) => (
            "clients-refused",
            Harm,
            format!(
                "{replica} has a newer version than the primary of {group}, so it cannot be read until a \
                 failover upgrades the databases."
            ),
        ),
        GroupWarning::NeedsReadIntent(replicas) => (
            "clients-refused",
            Harm,
            format!(
                "Afterwards clients without ApplicationIntent=ReadOnly cannot read a secondary of {group} \
                 on {} (error 978).",
                join_with_and(replicas)
            ),
        ),
        GroupWarning::RefusesReadIntent(replicas) => (
            "clients-refused",
            LastingRisk,
            format!(
                "Afterwards a primary of {group} on {} refuses clients with ApplicationIntent=ReadOnly that \
                 are not routed to a secondary.",
                join_with_and(replicas)
            ),
        ),
        GroupWarning::BasicBackupPriority(replica) => (
            "no-effect",
            Caution,
            format!(
                "{group} is a basic AG, whose backups run only on the primary. A backup priority of \
                 {replica} has no effect, and Standard Edition may refuse it."
            ),
        ),
    }
}

/// Returns the replicas that a change puts into a group, with that group.
pub(super) fn added_replicas(change: &SettingChange) -> Vec<(&str, String)> {
    match &change.setting {
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Add(_)) => {
            vec![(&task.availability_group, task.replica.clone())]
        }
        Setting::GroupTaskDone(task) if matches!(task.operation, GroupOperation::Create(_)) => {
            let group = task.availability_group.as_str();
            replica_servers(&change.cluster_after, group).into_iter().map(|one| (group, one)).collect()
        }
        _ => Vec::new(),
    }
}

/// Names the version that a new replica needs, as the words before "folders".
fn describe_version(cluster: &LiveCluster, group: &str, replica: &str) -> String {
    let found = cluster.find_replica(group, replica).ok();
    match found.filter(|(view, id)| is_newer_than_primary(*view, *id)).and_then(|(view, id)| view.release(id))
    {
        Some(release) => format!("SQL Server {release}, the same"),
        None => "the same version and".to_owned(),
    }
}

/// Returns what must be there before the statements of a plan work, and what the estates do not show.
pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    let (mut databases, mut all) = (Vec::new(), Vec::new());
    for change in setting_changes(plan) {
        let added = added_replicas(change);
        if !added.is_empty() {
            let urls =
                added.iter().map(|(group, replica)| endpoint_url(&change.cluster_after, group, replica));
            let version = describe_version(&change.cluster_after, added[0].0, &added[0].1);
            all.push(format!(
                "Before you start, check that {} can take a replica: {version} folders, the \
                 logins, jobs and TDE certificates, and CONNECT on the endpoints for each other's accounts. \
                 The plan uses {}; if that is wrong, set `endpoint-url`.",
                join_with_and(added.iter().map(|(_, replica)| replica)),
                join_with_and(urls)
            ));
        }
        match &change.setting {
            Setting::GroupTaskDone(task) => match &task.operation {
                GroupOperation::AddDatabase(name) => databases.push(name),
                GroupOperation::Create(spec) => {
                    let is_own = |name: &&String| {
                        !change.cluster_after.is_system_database_of(&task.availability_group, name)
                    };
                    databases.extend(spec.databases.iter().flatten().filter(is_own));
                }
                // An estate does not state service packs.
                GroupOperation::SetOption { key: Key::DtcSupport, .. }
                    if change.cluster_before.group_release(&task.availability_group)
                        == Some(SqlVersion::Sql2016) =>
                {
                    all.push(format!(
                        "Before you start, check that the replicas of {} have Service Pack 2 of SQL Server \
                         2016 or later. Without it, DTC_SUPPORT cannot be changed.",
                        task.availability_group
                    ));
                }
                GroupOperation::AddListener(spec) => all.push(format!(
                    "Before you start, let the computer account of the cluster create the computer object \
                     {}, or prestage it.",
                    // Its name is that in NetBIOS.
                    spec.name.chars().take(15).collect::<String>()
                )),
                _ => {}
            },
            Setting::ReplicaTaskDone(task) => {
                if let ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, to, .. } = &task.operation {
                    all.push(format!(
                        "Before the first restart, give {} a login and CONNECT on the endpoint of each replica \
                         of {}.",
                        to.as_str().unwrap_or_default(),
                        task.availability_group
                    ));
                }
                if let ReplicaOperation::SetEstateKey { key: Key::EndpointUrl, to, .. } = &task.operation {
                    all.push(format!(
                        "Before you start, check that the other replicas reach {} at {}.",
                        task.replica,
                        to.as_str().unwrap_or_default()
                    ));
                }
            }
            _ => {}
        }
    }
    all.dedup();
    all.extend((!databases.is_empty()).then(|| {
        format!(
            "Before you start, give {} the recovery model FULL and a full backup on the primary. The \
             secondaries need the same folders, room, and any TDE certificate.",
            join_with_and(databases)
        )
    }));
    all
}

/// Returns what the statements of a plan leave behind.
pub(super) fn follow_ups(plan: &Plan) -> Vec<String> {
    let mut all = Vec::new();
    for step in plan.steps.iter().map(|one| &one.step) {
        let is_listener = |one: &SettingChange| matches!(&one.setting, Setting::GroupTaskDone(task) if matches!(task.operation, GroupOperation::AddListener(_)));
        let late = step.changes.iter().filter(|one| {
            one.lifecycle == Lifecycle::Created
                && matches!(one.setting, Setting::Property(..))
                && one.setting.when_effective().needs_restart()
        });
        let late: Vec<String> = late.map(|one| one.setting.to_string()).collect();
        if !late.is_empty() && step.changes.iter().any(is_listener) {
            all.push(format!(
                "Afterwards take the listener offline, and bring its group online again, which interrupts \
                 it. Until then, or the next failover, the defaults count instead of {}.",
                join_with_and(late)
            ));
        }
        all.extend(
            step.changes
                .iter()
                .flat_map(|change| follow_up(plan, change).into_iter().chain(gap_in_undo(plan, change))),
        );
    }
    all.dedup();
    all
}

fn had_replica(plan: &Plan, node: &str) -> bool {
    let Some(start) = setting_changes(plan).next().map(|first| &first.cluster_before) else { return false };
    let (estate, node) = (start.estate(), start.node(node));
    node.is_ok_and(|id| {
        estate.availability_groups.iter().any(|one| estate.replica_able_to_run_on(one, id).is_some())
    })
}

/// Returns what the undo of a change has to assume, or leaves out.
fn gap_in_undo(plan: &Plan, change: &SettingChange) -> Option<String> {
    let before = &change.cluster_before;
    let assumed_endpoints = |group: &str, mut replicas: Vec<String>| {
        replicas.retain(|one| before.description().replica_table(group, one)[Key::EndpointUrl].is_null());
        (!replicas.is_empty()).then(|| {
            let urls = join_with_and(replicas.iter().map(|one| endpoint_url(before, group, one)));
            format!(
                "The rollback assumes the endpoint {urls}. If that is wrong, set `endpoint-url` and plan \
                 again."
            )
        })
    };
    match &change.setting {
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Remove(_)) => {
            assumed_endpoints(&task.availability_group, vec![task.replica.clone()])
        }
        Setting::GroupTaskDone(task) if matches!(task.operation, GroupOperation::Drop(_)) => {
            let (group, servers) =
                (&task.availability_group, replica_servers(before, &task.availability_group));
            let system = before.system_databases(group);
            let keep = servers.first().filter(|_| !system.is_empty()).map(|primary| {
                let names = join_with_and(&system);
                format!(
                    "Keep {names} on {primary}: the rollback needs them for the logins and jobs of {group}."
                )
            });
            keep.into_iter()
                .chain(assumed_endpoints(group, servers))
                .reduce(|one, other| format!("{one} {other}"))
        }
        Setting::Node(node) if change.to == Value::None && had_replica(plan, node) => Some(format!(
            "If the rollback adds {node} again, disable and enable Always On there before it gets its \
             replica."
        )),
        Setting::Dependencies(group) if before.availability_group(group).is_some() => {
            let left = change.cluster_after.listeners(group);
            let gone = before
                .listeners(group)
                .into_iter()
                .find(|old| left.iter().all(|one| one.resource != old.resource))?;
            Some(format!(
                "After a rollback, give the listener {} its port {} again, with MODIFY LISTENER.",
                gone.spec.name, gone.spec.port
            ))
        }
        _ => None,
    }
}

fn adds_database(plan: &Plan, name: &str) -> bool {
    setting_changes(plan).any(|change| {
        let Setting::GroupTaskDone(task) = &change.setting else { return false };
        match &task.operation {
            GroupOperation::AddDatabase(added) => added.eq_ignore_ascii_case(name),
            GroupOperation::Create(spec) => {
                spec.databases.iter().flatten().any(|added| added.eq_ignore_ascii_case(name))
            }
            _ => false,
        }
    })
}

fn follow_up(plan: &Plan, change: &SettingChange) -> Option<String> {
    let (before, after) = (&change.cluster_before, &change.cluster_after);
    let secondaries = |group: &str| Vec::from_iter(replica_servers(before, group).into_iter().skip(1));
    let copies = |what: &str, servers: Vec<String>| {
        (!servers.is_empty()).then(|| {
            format!(
                "The copies of {what} on {} stay RESTORING. Drop them once you no longer need to roll back.",
                join_with_and(servers)
            )
        })
    };
    match &change.setting {
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Remove(_)) => {
            copies(&format!("the databases of {}", task.availability_group), vec![task.replica.clone()])
        }
        Setting::Node(node) if change.from == Value::None => {
            let site = after.description().text_value(node, Key::NodeSite)?;
            Some(format!(
                "Check with Get-ClusterFaultDomain that {node} is in the site {site}. No step puts it there."
            ))
        }
        Setting::GroupTaskDone(task) => {
            let group = &task.availability_group;
            match &task.operation {
                GroupOperation::AddDatabase(name) if name.eq_ignore_ascii_case(SSISDB) => Some(
                    "Run Enable Always On Support for SSISDB, or no package runs after a failover."
                        .to_owned(),
                ),
                GroupOperation::AddListener(spec)
                    if !plan.final_cluster.description().has_sql_spn(&spec.name) =>
                {
                    Some(format!("For Kerberos, the account of SQL Server needs the SPNs of {}.", spec.name))
                }
                // The other group joins these copies, so they must not be dropped.
                GroupOperation::RemoveDatabase(name) if adds_database(plan, name) => None,
                GroupOperation::RemoveDatabase(name) => copies(name, secondaries(group)),
                GroupOperation::Drop(_) => copies(&format!("the databases of {group}"), secondaries(group)),
                GroupOperation::AddDatabase(name) => {
                    let mut switched = secondaries(group);
                    switched.retain(|one| {
                        is_seeded_automatically(after, group, one)
                            && !before.has_old_copy(one, name)
                            && stated_seeding_mode(after, group, one).is_none()
                    });
                    (!switched.is_empty()).then(|| {
                        format!(
                            "SEEDING_MODE of {} stays AUTOMATIC, also after a rollback. To use backup and \
                             restore instead, set `seeding-mode = \"MANUAL\"`.",
                            join_with_and(switched)
                        )
                    })
                }
                _ => None,
            }
        }
        _ => None,
    }
}
