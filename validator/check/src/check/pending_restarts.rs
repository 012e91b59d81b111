//! Handles properties that a resource reads only when it starts. A what-if that ends by setting one also
//! restarts the resource, as a change plan does.

use callboard_sim::chain::{self, WhatIfSequence};
use callboard_sim::choices::Nominal;
use callboard_sim::model::effect::SettingEffect;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::verb::Verb;

use crate::survey::script::asked::RequestedAction;
use crate::survey::script::setting::PropertyOwner;
use crate::survey::script::{Script, Step};
use crate::syntax::tree::Tree;

/// Returns the resources that need a restart because of the `set` steps at the end of the script. Earlier
/// `set` steps are ignored, because the user's later steps decide when to restart.
pub(super) fn resources_needing_restart(script: &Script, estate: &Tree) -> Vec<usize> {
    let last = script.lines.iter().rev().map_while(|line| match &line.step {
        Step::Set(setting) => Some(setting),
        _ => None,
    });
    let deferred = last.filter(|setting| {
        setting.consequence.when_applied == SettingEffect::AppliesAtNextStart
            && !setting.is_already_set_in(estate)
    });
    let mut resources: Vec<usize> = deferred
        .filter_map(
            |setting| if let PropertyOwner::Resource(resource) = setting.of { Some(resource) } else { None },
        )
        .collect();
    resources.sort_unstable();
    resources.dedup();
    resources
}

/// Returns an action that restarts those of `resources` that are online after the what-if's steps.
pub(super) fn restart_online_resources_action(
    chain: &WhatIfSequence,
    resources: &[ResourceId],
) -> Option<RequestedAction> {
    if resources.is_empty() {
        return None;
    }
    let world = chain::simulate(chain, &mut Nominal).ok()?.run.last;
    let online = resources.iter().filter(|id| world.resources[**id].state == ResourceState::Online);
    let names = online.map(|id| chain.scenario.estate.resources[*id].name.clone());
    let words: Vec<String> = [Verb::Restart.info().name.to_owned()].into_iter().chain(names).collect();
    (words.len() > 1).then_some(RequestedAction { words, at: None })
}
