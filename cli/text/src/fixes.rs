//! The words for each fix and its side effects, for every command.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::impact::fix::{Concern, Fix, Need, Repair, Safety, UpgradingFailover, is_primary};
use callboard_sim::impact::shared_objects::{Gaps, other_users};
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_validator::finding::Finding;

use super::count_with_noun;
use super::phrases::{display_host, join_list, quoted_name};
use super::repairs::RepairWords;
use super::side_effects::{Cure, describe_copy_side_effect};

/// The most objects of one replica that get a step of their own.
const MAX_STEPS: usize = 3;

/// Names the objects of a fix. In a report, one availability group can stand for many.
pub trait Names {
    fn estate(&self) -> &Estate;

    fn role_name(&self, role: GroupId) -> String {
        quoted_name(&self.estate().groups[role].name)
    }

    fn resource_name(&self, resource: ResourceId) -> String {
        quoted_name(&self.estate().resources[resource].name)
    }

    fn stands_for_many(&self) -> bool {
        false
    }
}

impl Names for Estate {
    fn estate(&self) -> &Estate {
        self
    }
}

/// Returns a fix as an imperative clause.
pub fn describe(estate: &Estate, fix: &Fix) -> String {
    describe_among(estate, fix, std::slice::from_ref(fix))
}

/// Returns the clauses for some fixes. Those that do the same to several resources share one.
pub fn describe_all(names: &dyn Names, fixes: &[Fix]) -> Vec<String> {
    distinct(fixes.iter().map(|fix| describe_among(names, fix, fixes)))
}

/// Returns the clauses for fixes on a cluster that still runs: first the precautions, and then the fixes.
pub fn describe_with_precautions(names: &dyn Names, fixes: &[Fix]) -> Vec<String> {
    [precautions(names, fixes), describe_all(names, fixes)].concat()
}

/// Returns the steps that keep some fixes from opening automatic failover to a newer major version.
pub fn precautions(names: &dyn Names, fixes: &[Fix]) -> Vec<String> {
    let estate = names.estate();
    // A precaution would only take these back.
    let chooses_target = |fix: &Fix| {
        matches!(fix, Fix::Automatic(_) | Fix::AllowOwner(..) | Fix::Repair(Repair::ResumeNode { .. }))
    };
    let describe = |UpgradingFailover { role, node, replica }| {
        let step = match replica {
            Some(replica) => format!("set {} to manual failover", name_replica(names, replica)),
            None => {
                format!(
                    "take {} off the possible owners of SQL Server in {}",
                    node_name(estate, node),
                    names.role_name(role)
                )
            }
        };
        format!("{step}, because it has a newer major version")
    };

    let opened = fixes.iter().filter(|fix| !chooses_target(fix)).flat_map(|fix| fix.opened_upgrades(estate));
    distinct(
        opened.map(describe).chain(fixes.iter().filter_map(|fix| before_automatic_failover(estate, fix))),
    )
}

/// Returns the step that must come before a replica gets automatic failover, if versions differ or may differ.
fn before_automatic_failover(estate: &Estate, fix: &Fix) -> Option<String> {
    let Fix::Automatic(_) = fix else { return None };
    match fix.safety(estate) {
        Safety::Irreversible(_) => Some("keep manual failover until all replicas are upgraded".to_owned()),
        Safety::Decision(Concern::UnreadVersion(replica)) => Some(format!(
            "start {}, and check that all replicas have the same major version",
            display_host(&estate.replicas[replica].server_name)
        )),
        Safety::Routine | Safety::Decision(_) => None,
    }
}

fn distinct(clauses: impl Iterator<Item = String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    clauses.filter(|clause| seen.insert(clause.clone())).collect()
}

fn node_name(estate: &Estate, node: NodeId) -> String {
    display_host(&estate.cluster.nodes[node].name)
}

pub fn name_replica(names: &dyn Names, replica: ReplicaId) -> String {
    let replica = &names.estate().replicas[replica];
    let role = names.estate().resources[replica.availability_group].group;
    format!("replica {} of {}", display_host(&replica.server_name), names.role_name(role))
}

fn describe_among(names: &dyn Names, fix: &Fix, all: &[Fix]) -> String {
    let estate = names.estate();
    let node = |id: &NodeId| node_name(estate, *id);
    let resources_of = |alike: &dyn Fn(ResourceId) -> Fix| {
        let own = estate.resources.ids().filter(|id| all.contains(&alike(*id)));
        join_list(own.map(|id| estate.resource_name(id)), "and")
    };
    match fix {
        Fix::Suggestion(suggestion) => suggestion.advice.clone(),
        Fix::AllowOwner(_, owner) => {
            format!(
                "add {} as a possible owner of {}",
                node(owner),
                resources_of(&|id| Fix::AllowOwner(id, *owner))
            )
        }
        Fix::ResetOwners(group) => format!(
            "leave the possible owners of {} to SQL Server, which sets them when a failover mode is set",
            names.resource_name(*group)
        ),
        Fix::Synchronous(replica) => format!("set {} to synchronous commit", name_replica(names, *replica)),
        Fix::Automatic(replica) => format!("set {} to automatic failover", name_replica(names, *replica)),
        Fix::RequiredSecondaries(group, count) => format!(
            "set REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT of {} to {count}",
            names.resource_name(*group)
        ),
        Fix::StartType(on, service, start_type) => {
            format!(
                "set the startup type of the service {} on {} to {}",
                quoted_name(service),
                node(on),
                start_type.name()
            )
        }
        Fix::Install(on, service) => format!("install the service {} on {}", quoted_name(service), node(on)),
        Fix::FailoverThreshold(role, limit) => {
            format!("raise the failover threshold of {} to {limit}", names.role_name(*role))
        }
        Fix::RestartAndFailOver(resource) => {
            format!(
                "let {} restart after a failure, and then fail its role over",
                names.resource_name(*resource)
            )
        }
        Fix::AutoStart(role) => {
            format!("give {} the priority Medium, so that it starts", names.role_name(*role))
        }
        Fix::RelaxAntiAffinity => "stop enforcing anti-affinity".to_owned(),
        Fix::Vote(voter) => format!("give {} a vote", node(voter)),
        Fix::DynamicQuorum => "turn dynamic quorum on".to_owned(),
        Fix::NodeAndDiskMajority => "change the quorum to node and disk majority".to_owned(),
        Fix::Supply(replica) => describe_supply(&Gaps::of(estate, *replica).harmless),
        Fix::Replace(replica) => describe_replacement(estate, *replica),
        Fix::BringOnline(_) => format!("bring {} online", resources_of(&Fix::BringOnline)),
        Fix::RemoveFlaw(_, flaw) => (flaw.kind.info().fix)(&quoted_name(&flaw.subject), &node(&flaw.node)),
        Fix::Repair(repair) => describe_repair(names, repair, fix.safety(estate)),
        Fix::Provide(need) => describe_provision(names, *need),
        Fix::SsisEntries(ssis) => format!(
            "with {} offline and its checkpoint removed, point every node to the shared configuration file, \
             then add the checkpoint again",
            names.resource_name(*ssis)
        ),
    }
}

/// Advice says more than the title of the step of a plan, where the reader must do more.
fn describe_repair(names: &dyn Names, repair: &Repair, safety: Safety) -> String {
    let place = display_host(repair.place());
    let as_rule = |kind: FlawKind, subject: &str| (kind.info().fix)(&quoted_name(subject), &place);
    match (repair, safety) {
        (_, Safety::Decision(Concern::RestartPending)) => {
            format!("restart {place}, which has a restart pending, and then resume it")
        }
        (Repair::ResumeNode { .. }, Safety::Irreversible(_)) => {
            format!("keep {place} paused until the upgrade is to go on, and then resume it")
        }
        (Repair::ResumeDatabases { .. }, _) if names.stands_for_many() => {
            format!("resume data movement of their suspended databases on {place}")
        }
        (Repair::CreateFolder { path, .. }, _) => as_rule(FlawKind::TempdbFolderMissing, path),
        (Repair::StartService { service, .. }, _) => as_rule(FlawKind::AgentStopped, service),
        _ => RepairWords::of(repair).step,
    }
}

fn describe_provision(names: &dyn Names, need: Need) -> String {
    let estate = names.estate();
    let hosts_replica = |role| {
        let mut instances = estate.replicas.iter().map(|one| one.instance);
        instances
            .any(|one| matches!(one, ReplicaInstance::Clustered(id) if estate.resources[id].group == role))
    };
    match need {
        Need::Address(role, node) => {
            let holder = estate
                .availability_group_in_role(role)
                .map_or_else(|| names.role_name(role), |_| "the listener".to_owned());
            format!("give {holder} an address in the subnet of {}", node_name(estate, node))
        }
        Need::Routing => format!("use {}", estate.cluster.platform.ways_to_reach_a_role()),
        Need::SecondOwner(role) if is_half_upgraded(estate, role) => {
            "run SQL Server Setup on the remaining nodes, which restores the possible owners".to_owned()
        }
        // A node must never get two replicas of one group (CLU047).
        Need::SecondOwner(role) if hosts_replica(role) => {
            format!("add a node to {} that has no other replica of its groups", names.role_name(role))
        }
        Need::SecondOwner(role) => {
            format!(
                "prepare another node, and make it a possible owner of every resource in {}",
                names.role_name(role)
            )
        }
        Need::AutomaticPartner(role) => {
            format!("give {} a synchronous replica with automatic failover", names.role_name(role))
        }
        Need::Upgrade(replica) => {
            format!(
                "upgrade SQL Server on {} to the primary's version",
                display_host(&estate.replicas[replica].server_name)
            )
        }
        Need::RestartLimit(resource) => format!(
            "give {} the default RestartThreshold and RestartPeriod, so that its role fails over",
            names.resource_name(resource)
        ),
    }
}

/// Returns whether a role has a clustered instance, and some node has another version of SQL Server than its owner.
fn is_half_upgraded(estate: &Estate, role: GroupId) -> bool {
    let group = &estate.groups[role];
    let running = estate.sql_release_on(group.owner_node);

    group.resources.iter().any(|id| matches!(estate.resources[*id].kind, ResourceKind::SqlServer { .. }))
        && estate.cluster.nodes.ids().any(|node| estate.sql_release_on(node) != running)
}

/// Words the automatic fix of a finding.
pub fn describe_suggestion(finding: &Finding) -> String {
    finding.help.as_ref().map_or_else(|| format!("correct {}", finding.code), |help| help.replace('`', "\""))
}

pub fn side_effects(estate: &Estate, fixes: &[Fix]) -> Vec<String> {
    let copies =
        fixes.iter().filter_map(|fix| if let Fix::Supply(replica) = fix { Some(*replica) } else { None });
    let gaps = copies.flat_map(|replica| {
        let mut gaps = Gaps::of(estate, replica).harmless;
        // On the primary, the fix enables the job too.
        gaps.retain(|gap| gap.kind != ServerObjectKind::Job || !is_primary(estate, replica));
        gaps
    });
    let of_copies = gaps.filter_map(|gap| describe_copy_side_effect(&gap).map(str::to_owned));
    distinct(fixes.iter().filter_map(|fix| side_effect(estate, fix)).chain(of_copies))
}

fn side_effect(estate: &Estate, fix: &Fix) -> Option<String> {
    let clause: &str = match (fix, fix.safety(estate)) {
        (Fix::Automatic(_), Safety::Irreversible(node)) => &format!(
            "if you do not wait, a failover to {} upgrades the databases for good",
            node_name(estate, node)
        ),
        (_, Safety::Irreversible(node)) => {
            &format!("a failover to {} then upgrades the databases for good", node_name(estate, node))
        }
        (Fix::AllowOwner(disk, node), _) if estate.resources[*disk].is_disk() => {
            &format!("the storage must be attached to {}", node_name(estate, *node))
        }
        (Fix::Replace(replica), _) => {
            let gaps = Gaps::of(estate, *replica).shared;
            &format!(
                "this interrupts whatever uses it for {} on {}",
                name_other_users(estate, &gaps),
                name_host(&gaps)
            )
        }
        (Fix::Synchronous(_), _) => "commit latency rises, because commits wait for the secondary",
        (Fix::RequiredSecondaries(..), _) => "commits are guaranteed on fewer replicas",
        (Fix::RestartAndFailOver(_), _) => "its failure can then interrupt the whole role",
        (Fix::RelaxAntiAffinity, _) => "roles that are kept apart can then share a server",
        (Fix::Repair(Repair::CreateFolder { .. }), _) if estate.cluster.platform != Platform::OnPremises => {
            "a temporary disk loses the folder again when the machine is deallocated or moved, so on such a disk a \
             startup task must create it"
        }
        (_, Safety::Decision(Concern::StartupTask)) => {
            "if a startup task creates the tempdb folder and then starts SQL Server, it would start too early; keep \
             Manual in that case"
        }
        (Fix::Vote(_), Safety::Decision(Concern::Distance)) => {
            "a failure of the other site, or of the link to it, then counts against quorum"
        }
        _ => return None,
    };
    Some(clause.to_owned())
}

/// Names the instance that has some gaps.
pub fn name_host(gaps: &[Gap]) -> String {
    gaps.first().map_or_default(|gap| display_host(&gap.replica))
}

fn name_other_users(estate: &Estate, gaps: &[Gap]) -> String {
    let groups =
        BTreeSet::from_iter(gaps.iter().flat_map(|gap| other_users(estate, gap)).map(|user| user.group));
    join_list(groups.into_iter().map(|group| estate.resource_name(group)), "and")
}

fn describe_replacement(estate: &Estate, replica: ReplicaId) -> String {
    let gaps = Gaps::of(estate, replica).shared;
    let users = name_other_users(estate, &gaps);
    let step = describe_supply(&gaps);
    if gaps.iter().any(|gap| gap.kind == ServerObjectKind::Login) {
        format!(
            "choose one SID for all servers, for example: {step}; then map its users in the databases of {users} again, with ALTER USER ... WITH LOGIN"
        )
    } else {
        format!("choose one definition that also suits {users}, for example: {step}")
    }
}

fn describe_supply(gaps: &[Gap]) -> String {
    if gaps.len() > MAX_STEPS {
        let objects = BTreeSet::from_iter(gaps.iter().map(|gap| (gap.kind, &gap.name)));
        return format!(
            "on {}, create or correct these {}",
            name_host(gaps),
            count_with_noun(objects.len(), "object")
        );
    }
    gaps.iter().map(|gap| Cure::of(gap).step).collect::<Vec<_>>().join("; ")
}
