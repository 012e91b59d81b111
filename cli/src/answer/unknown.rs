//! Lists the facts that an answer depends on but the estate does not state, each with the way to find it out.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::record_text::object_name;
use callboard_sim::ssis::Gap;
use callboard_sim::verdict::availability::SYNCHRONIZATION_STATE;
use callboard_sim::verdict::{Influence, Unread};
use callboard_validator::keys::reading_command;

use super::availability::READ_REPLICAS;
use super::wording::{node, resource};
use crate::json::answer::AnswerV1;
use crate::text::phrases::{list, name};

pub(super) const SHARE_SITE: &str = "where the witness share stands. If it is in the lost site, the cluster \
     loses its vote too; state `share-path` of the witness, and `site` in a `[[share]]` with that `path`";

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

/// Adds one line per missing key, the most influential first.
pub(crate) fn add(answer: &mut AnswerV1, estate: &Estate, facts: &[Unread]) {
    let mut by_key: BTreeMap<(Influence, &str, Option<&str>), Vec<String>> = BTreeMap::new();
    for Unread { fact, influence } in facts {
        by_key
            .entry((*influence, fact.key, reading_command(estate, fact)))
            .or_default()
            .push(object_label(estate, fact));
    }
    answer.unknown.extend(by_key.into_iter().map(|((_, key, command), of)| {
        let to_do = match command {
            _ if key == SYNCHRONIZATION_STATE => READ_REPLICAS.to_owned(),
            Some(command) => format!("import the output of: {command}"),
            None => "state it in the estate".to_owned(),
        };
        format!("`{key}` of {}; {to_do}", list(of, "and"))
    }));
}

/// Summarizes missing facts as a short noun phrase; `None` if there are none.
pub(crate) fn summary(estate: &Estate, facts: impl Iterator<Item = UnknownFact>) -> Option<String> {
    let facts: Vec<UnknownFact> = facts.collect();
    let keys: BTreeSet<&str> = facts.iter().map(|fact| fact.key).collect();
    Some(match facts[..] {
        [] => return None,
        [UnknownFact { of: Object::Cluster, key: key @ ("node" | "group" | "resource" | "network") }] => {
            format!("a list that was not read (`[[{key}]]`)")
        }
        [fact] => format!("a fact that was not read (`{}` of {})", fact.key, object_label(estate, &fact)),
        _ => format!("facts that were not read ({})", list(keys.iter().map(|key| format!("`{key}`")), "and")),
    })
}

fn object_label(estate: &Estate, fact: &UnknownFact) -> String {
    if fact.of == Object::Cluster { "the cluster".to_owned() } else { name(&object_name(estate, fact.of)) }
}
