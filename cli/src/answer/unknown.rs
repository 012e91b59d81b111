//! Lists the facts that an answer depends on but the estate does not state, each with the way to find it out.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::record_text::object_name;
use callboard_sim::ssis::MissingInformation;
use callboard_sim::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use callboard_sim::verdict::{SettingInfluence, UnknownSetting};
use callboard_validator::keys::command_for_unknown_fact;

use super::availability::QUERY_REPLICA_STATES_ADVICE;
use super::parts::Topic;
use super::wording::{format_node, format_resource};
use super::{Answer, Unknown};
use crate::text::phrases::{join_list, quoted_name};

pub(super) const UNKNOWN_WITNESS_SITE: &str = "where the witness share stands. If it is in the lost site, the cluster \
     loses its vote too; state `share-path` of the witness, and `site` in a `[[share]]` with that `path`";

pub(super) fn describe_unknown_configuration(
    estate: &Estate,
    service: ResourceId,
    gap: MissingInformation,
) -> Unknown {
    let to_do = match gap {
        MissingInformation::File(file) => {
            format!("add a copy of {} to the estate as `file`", quoted_name(&estate.files[file].path))
        }
        MissingInformation::Registry(id) => {
            format!("add the registry export of {} as `registry`", format_node(estate, id))
        }
        MissingInformation::Checkpoints => {
            "add what `Get-ClusterCheckpoint` shows as `[[checkpoint]]`".to_owned()
        }
    };
    let service = format_resource(estate, service);
    let text = format!("which configuration {service} reads; {to_do}");
    Unknown::about(Topic::Configuration, [service], text)
}

/// Adds to an answer one line per missing estate key, with the way to find its value. The most influential
/// come first.
pub(crate) fn list_missing_facts(answer: &mut Answer, estate: &Estate, facts: &[UnknownSetting]) {
    let mut by_key: BTreeMap<(SettingInfluence, &str, Option<&str>), Vec<String>> = BTreeMap::new();
    for UnknownSetting { object_and_key: fact, influence } in facts {
        by_key
            .entry((*influence, fact.key, command_for_unknown_fact(estate, fact)))
            .or_default()
            .push(object_label(estate, fact));
    }
    answer.unknown.extend(by_key.into_iter().map(|((_, key, command), objects)| {
        let to_do = match command {
            _ if key == SYNCHRONIZATION_STATE_KEY => QUERY_REPLICA_STATES_ADVICE.to_owned(),
            Some(command) => format!("import the output of: {command}"),
            None => "state it in the estate".to_owned(),
        };
        format!("`{key}` of {}; {to_do}", join_list(objects, "and")).into()
    }));
}

/// Summarizes the facts that an estate does not state, as a short noun phrase; `None` if there are none.
pub(crate) fn summarize_missing_facts(
    estate: &Estate,
    facts: impl Iterator<Item = UnknownFact>,
) -> Option<String> {
    let facts: Vec<UnknownFact> = facts.collect();
    let keys: BTreeSet<&str> = facts.iter().map(|fact| fact.key).collect();
    Some(match facts[..] {
        [] => return None,
        [UnknownFact { of: Object::Cluster, key: key @ ("node" | "group" | "resource" | "network") }] => {
            format!("a list that was not read (`[[{key}]]`)")
        }
        [fact] => format!("a fact that was not read (`{}` of {})", fact.key, object_label(estate, &fact)),
        _ => format!(
            "facts that were not read ({})",
            join_list(keys.iter().map(|key| format!("`{key}`")), "and")
        ),
    })
}

fn object_label(estate: &Estate, fact: &UnknownFact) -> String {
    if fact.of == Object::Cluster {
        "the cluster".to_owned()
    } else {
        quoted_name(&object_name(estate, fact.of))
    }
}
