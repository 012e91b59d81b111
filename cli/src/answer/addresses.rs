//! Names that end a run in another subnet: Online, and perhaps not where clients look for them.

use std::collections::BTreeSet;

use callboard_sim::impact;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::record::RecordKind;
use callboard_sim::world::World;

use super::impact::{Harm, Simulated};
use super::wording::resource;
use crate::output::answer::AnswerV1;
use crate::text::phrases::{agree, list};

/// Source: Microsoft, "Configure a listener for an Always On availability group".
pub(super) fn add_changes(of: &Simulated<'_>, answer: &mut AnswerV1, harm: &mut Harm) {
    let estate = of.estate();
    let moved: BTreeSet<ResourceId> =
        of.run.outages.iter().map(|outage| outage.resource).filter(|one| has_new_address(of, *one)).collect();
    let unregistered: BTreeSet<ResourceId> = of
        .run
        .trace
        .iter()
        .filter_map(|record| match record.what {
            RecordKind::NameNotRegistered { resource } => moved.get(&resource).copied(),
            _ => None,
        })
        .collect();
    let names = |all: &BTreeSet<ResourceId>| list(all.iter().map(|one| resource(estate, *one)), "and");
    if !unregistered.is_empty() {
        harm.unknown = true;
        answer.unknown.push(format!(
            "whether clients find {}: the new address was not registered, so DNS has it only if RegisterAllProvidersIP is 1",
            names(&unregistered)
        ));
    } else if !moved.is_empty() {
        answer.sentences.push(format!(
            "{} {} another address. Clients find it at once only with RegisterAllProvidersIP 1 and MultiSubnetFailover=True.",
            names(&moved),
            agree(moved.len(), "gets", "each get")
        ));
    }
}

fn has_new_address(of: &Simulated<'_>, name: ResourceId) -> bool {
    let estate = of.estate();
    let addresses = |world: &World| -> BTreeSet<ResourceId> {
        estate.resources[name].depends_on.providers().filter(|one| world.serving(estate, *one)).collect()
    };
    matches!(estate.resources[name].kind, ResourceKind::NetworkName { .. })
        && impact::is_used(estate, name)
        && of.run.last.serving(estate, name)
        && !addresses(of.before).is_empty()
        && addresses(of.before).is_disjoint(&addresses(&of.run.last))
}
