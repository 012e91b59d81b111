//! The facts that an answer needs and the estate doesn't state, each with the way to find it out.

use std::collections::BTreeMap;

use callboard_sim::impact::RoleImpact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::ssis::Gap;
use callboard_sim::telling::object_name;
use callboard_validator::change::AVAILABLE_STORAGE;

use super::impact::{Harm, Simulated};
use super::wording::{node, resource, role};
use crate::output::answer::AnswerV1;
use crate::text::phrases::{agree, list, name};

/// The keys on which it depends whether the cluster keeps running.
const OF_QUORUM: [&str; 6] =
    ["quorum", "quorum-type", "quorum-resource", "dynamic-quorum", "node-weight", "node"];
/// The keys that matter only through the configuration of SSIS or to its clients, where they have their own lines.
const OF_SSIS: [&str; 9] =
    ["directory", "share", "checkpoint", "registry", "file", "folder", "volumes", "packages", "dcom-access"];

/// All parameters would include the key of a cloud witness.
const COLLECTOR: &str = "collect.ps1, run on each node (callboard import --collector)";
/// SQL Server decides where an availability group may go.
const REPLICAS: &str = "SELECT g.name, replica_server_name, availability_mode_desc, failover_mode_desc \
FROM sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id";

/// What an answer owes to a fact.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// Whether roles work at the end.
    Verdict,
    /// A time or a node.
    Detail,
}

pub(super) fn configuration(estate: &Estate, service: ResourceId, gap: Gap) -> String {
    let to_do = match gap {
        Gap::File(file) => {
            format!("add a copy of {} to the estate as `file`", name(&estate.files[file].path))
        }
        Gap::Registry(of) => format!("add the registry export of {} as `registry`", node(estate, of)),
        Gap::Checkpoints => "add what `Get-ClusterCheckpoint` shows as `[[checkpoint]]`".to_owned(),
    };
    format!("which configuration {} reads; {to_do}", resource(estate, service))
}

/// Whether a vote may exist that the simulation doesn't have.
pub(super) fn lacks_votes(estate: &Estate) -> bool {
    estate.unknown.iter().any(|fact| OF_QUORUM.contains(&fact.key))
}

/// A role whose resources were not read has no outage in the simulation, and one on the real cluster.
pub(super) fn roles_without_resources(of: &Simulated<'_>) -> Option<String> {
    let (estate, last) = (of.estate(), &of.run.last);
    estate.unknown.iter().find(|fact| fact.key == "resource")?;
    let hit: Vec<String> = estate
        .groups
        .pairs()
        .filter(|(id, one)| {
            let owner = of.before.groups[*id].owner;
            one.resources.is_empty()
                && !one.core
                && one.name != AVAILABLE_STORAGE
                && (last.groups[*id].owner != owner || of.before.is_alive(owner) && !last.is_alive(owner))
        })
        .map(|(id, _)| role(estate, id))
        .collect();
    let (count, roles) = (hit.len(), list(hit, "and"));
    (count > 0).then(|| {
        format!(
            "{roles} must start again; without {} resources it is unknown whether and when",
            agree(count, "its", "their")
        )
    })
}

/// For an answer about the whole estate.
pub(super) fn add_all(answer: &mut AnswerV1, estate: &Estate) {
    let decides = |key| OF_QUORUM.contains(&key) || ["possible-owners", "depends-on"].contains(&key);
    add(answer, estate, &|fact| Some(if decides(fact.key) { Weight::Verdict } else { Weight::Detail }));
}

/// For a run: the facts of what it touches.
pub(super) fn add_needed(of: &Simulated<'_>, roles: &[RoleImpact], answer: &mut AnswerV1, harm: &mut Harm) {
    let estate = of.estate();
    if estate.unknown.is_empty() {
        return;
    }
    let owners: BTreeMap<_, Vec<_>> =
        roles.iter().map(|hit| (hit.role, of.new_owners(hit.role).collect())).collect();
    let targets = || of.steps.iter().map(|(_, action)| action.target().0);
    let is_about_members = harm.is_open
        || targets().any(|target| match target {
            Object::Cluster | Object::Node(_) | Object::Network(_) => true,
            Object::Resource(one) => estate.cluster.witness.is_some_and(|witness| witness.resource == one),
            _ => false,
        });
    let weigh = |fact: &UnknownFact| {
        let decides = match (fact.role(estate), fact.of) {
            (Some(_), _) if fact.key == "owner-node" && is_about_members => true,
            (Some(role), _) => {
                let is_struck = targets().any(
                    |target| matches!(target, Object::Resource(one) if estate.resources[one].group == role),
                );
                let moves =
                    owners.get(&role).map(|owners| !owners.is_empty()).or(is_struck.then_some(false))?;
                match fact.key {
                    "possible-owners" => moves.then_some(true)?,
                    "network" | "owner-node" => moves,
                    "depends-on" | "restart-action" | "restart-threshold" | "failover-threshold" => is_struck,
                    _ => false,
                }
            }
            (None, Object::Node(node)) if fact.key == "service" => {
                let mut arrivals = owners
                    .iter()
                    .filter(|(_, owners)| owners.contains(&node))
                    .flat_map(|(role, _)| &estate.groups[*role].resources);
                arrivals.any(|one| estate.service_of(*one, node).is_some()).then_some(true)?
            }
            _ => is_about_members
                .then_some(OF_QUORUM.contains(&fact.key) || ["group", "resource"].contains(&fact.key))?,
        };
        Some(if decides { Weight::Verdict } else { Weight::Detail })
    };
    if add(answer, estate, &weigh) == Some(Weight::Verdict) {
        harm.unknown = true;
        answer.sentences.push("The outcome depends on facts that the estate lacks.".to_owned());
    }
}

/// One line for each key, the weightiest first. Gives the weight of that one.
fn add(
    answer: &mut AnswerV1,
    estate: &Estate,
    weigh: &dyn Fn(&UnknownFact) -> Option<Weight>,
) -> Option<Weight> {
    let mut by_key: BTreeMap<(Weight, &str, &str), Vec<String>> = BTreeMap::new();
    for fact in estate.unknown.iter().filter(|fact| !OF_SSIS.contains(&fact.key)) {
        if let Some(weight) = weigh(fact) {
            let of = if fact.of == Object::Cluster {
                "the cluster".to_owned()
            } else {
                name(&object_name(estate, fact.of))
            };
            by_key.entry((weight, fact.key, command(estate, fact))).or_default().push(of);
        }
    }
    let weightiest = by_key.keys().next().map(|(weight, ..)| *weight);
    answer.unknown.extend(by_key.into_iter().map(|((_, key, command), of)| {
        format!("`{key}` of {}; import the output of: {command}", list(of, "and"))
    }));
    weightiest
}

/// The command that shows a fact.
fn command(estate: &Estate, fact: &UnknownFact) -> &'static str {
    match (fact.key, fact.of) {
        ("depends-on", _) => "Get-ClusterResource | Get-ClusterResourceDependency | Format-List *",
        ("possible-owners", Object::Resource(one)) if estate.resources[one].is_availability_group() => {
            REPLICAS
        }
        ("possible-owners", _) => "Get-ClusterResource | Get-ClusterOwnerNode | Format-List *",
        ("preferred-owners", _) => "Get-ClusterGroup | Get-ClusterOwnerNode | Format-List *",
        ("quorum" | "quorum-type" | "quorum-resource", _) => "Get-ClusterQuorum | Format-List *",
        ("service", _) => COLLECTOR,
        ("nodes" | "subnet", _) => "Get-ClusterNetworkInterface | Format-List *",
        (
            "network"
            | "address"
            | "service-name"
            | "dns-name"
            | "instance-name"
            | "virtual-server-name"
            | "lease-timeout"
            | "share-path",
            Object::Resource(_),
        ) => COLLECTOR,
        ("resource", _) | (_, Object::Resource(_)) => "Get-ClusterResource | Format-List *",
        ("group", _) | (_, Object::Group(_)) => "Get-ClusterGroup | Format-List *",
        ("node", _) | (_, Object::Node(_)) => "Get-ClusterNode | Format-List *",
        ("network", _) | (_, Object::Network(_)) => "Get-ClusterNetwork | Format-List *",
        _ => "Get-Cluster | Format-List *",
    }
}

/// For a plan: the facts of the roles that it touches, and of the votes if it touches those. Tells whether one may decide.
pub(super) fn add_of_change(
    answer: &mut AnswerV1,
    estate: &Estate,
    roles: &[GroupId],
    touches_votes: bool,
) -> bool {
    let weigh = |fact: &UnknownFact| {
        match fact.role(estate) {
            Some(role) => roles.contains(&role) && ["possible-owners", "depends-on"].contains(&fact.key),
            None => touches_votes && OF_QUORUM.contains(&fact.key),
        }
        .then_some(Weight::Verdict)
    };
    add(answer, estate, &weigh).is_some()
}
