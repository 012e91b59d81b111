//! The facts that an answer needs and the estate doesn't state, each with the way to find it out.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::ssis::Gap;
use callboard_sim::telling::object_name;
use callboard_sim::verdict::{Influence, Unread};

use super::wording::{node, resource};
use crate::output::answer::AnswerV1;
use crate::text::phrases::{list, name};

/// The keys on which it depends whether the cluster keeps running.
const OF_QUORUM: [&str; 6] =
    ["quorum", "quorum-type", "quorum-resource", "dynamic-quorum", "node-weight", "node"];

/// All parameters would include the key of a cloud witness.
const COLLECTOR: &str = "collect.ps1, run on each node (callboard import --collector)";
/// SQL Server decides where an availability group may go.
const REPLICAS: &str = "SELECT g.name, replica_server_name, availability_mode_desc, failover_mode_desc \
FROM sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id";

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

/// For an answer about the whole estate.
pub(super) fn add_all(answer: &mut AnswerV1, estate: &Estate) {
    let decides = |key| OF_QUORUM.contains(&key) || ["possible-owners", "depends-on"].contains(&key);
    let unread = |fact: &UnknownFact| Unread {
        fact: *fact,
        influence: if decides(fact.key) { Influence::Verdict } else { Influence::Detail },
    };
    let all: Vec<Unread> =
        estate.unknown.iter().filter(|fact| fact.concerns_clustering()).map(unread).collect();
    add(answer, estate, &all);
}

/// Adds one line for each key, the strongest influence first.
pub(crate) fn add(answer: &mut AnswerV1, estate: &Estate, facts: &[Unread]) {
    let mut by_key: BTreeMap<(Influence, &str, &str), Vec<String>> = BTreeMap::new();
    for Unread { fact, influence } in facts {
        by_key.entry((*influence, fact.key, command(estate, fact))).or_default().push(owner(estate, fact));
    }
    answer.unknown.extend(by_key.into_iter().map(|((_, key, command), of)| {
        format!("`{key}` of {}; import the output of: {command}", list(of, "and"))
    }));
}

/// Some facts as a short noun phrase; `None` if there are none.
pub(crate) fn summary(estate: &Estate, facts: impl Iterator<Item = UnknownFact>) -> Option<String> {
    let facts: Vec<UnknownFact> = facts.collect();
    let keys: BTreeSet<&str> = facts.iter().map(|fact| fact.key).collect();
    Some(match facts[..] {
        [] => return None,
        [fact] => format!("a fact that was not read (`{}` of {})", fact.key, owner(estate, &fact)),
        _ => format!("facts that were not read ({})", list(keys.iter().map(|key| format!("`{key}`")), "and")),
    })
}

fn owner(estate: &Estate, fact: &UnknownFact) -> String {
    if fact.of == Object::Cluster { "the cluster".to_owned() } else { name(&object_name(estate, fact.of)) }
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
    let decides = |fact: &&UnknownFact| match fact.role(estate) {
        Some(role) => roles.contains(&role) && ["possible-owners", "depends-on"].contains(&fact.key),
        None => touches_votes && OF_QUORUM.contains(&fact.key),
    };
    let facts = estate.unknown.iter().filter(decides);
    let facts: Vec<Unread> =
        facts.map(|fact| Unread { fact: *fact, influence: Influence::Verdict }).collect();
    add(answer, estate, &facts);
    !facts.is_empty()
}
