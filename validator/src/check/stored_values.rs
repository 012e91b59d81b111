//! A value that a resource reads only when it starts. A what-if that ends with one also restarts the resource, as a plan does.

use callboard_sim::chain::{self, Chain};
use callboard_sim::choices::Nominal;
use callboard_sim::model::effect::Effect;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::verb::Verb;

use crate::survey::script::asked::RequestedAction;
use crate::survey::script::setting::Settable;
use crate::survey::script::{Script, Step};
use crate::syntax::tree::Tree;

/// The resources that get such a value after the last step of another kind, by their index in the survey. Whoever lists
/// further steps decides when the resource starts again.
pub(super) fn at_end(script: &Script, estate: &Tree) -> Vec<usize> {
    let last = script.lines.iter().rev().map_while(|line| match &line.step {
        Step::Set(setting) => Some(setting),
        _ => None,
    });
    let stored =
        last.filter(|one| one.consequence.effect == Effect::NextStart && !one.keeps_value_of(estate));
    let mut resources: Vec<usize> = stored
        .filter_map(|one| if let Settable::Resource(resource) = one.of { Some(resource) } else { None })
        .collect();
    resources.sort_unstable();
    resources.dedup();
    resources
}

/// The step that restarts those of the resources that are online at the end of the chain.
pub(super) fn restart(chain: &Chain, resources: &[ResourceId]) -> Option<RequestedAction> {
    if resources.is_empty() {
        return None;
    }
    let world = chain::play(chain, &mut Nominal).ok()?.run.last;
    let online = resources.iter().filter(|id| world.resources[**id].state == ResourceState::Online);
    let names = online.map(|id| chain.scenario.estate.resources[*id].name.clone());
    let words: Vec<String> = [Verb::Restart.info().name.to_owned()].into_iter().chain(names).collect();
    (words.len() > 1).then_some(RequestedAction { words, at: None })
}
