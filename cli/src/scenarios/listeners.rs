//! Requires the listeners that the tested roles have in a scenario's own estate, when it runs on another one. A group
//! counts as working without a listener, but its clients no longer find it.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::world::World;
use callboard_validator::words::names::same_name;

use super::subjects::tested_roles;
use crate::scenarios::outcome::{LostListener, SimulatedScenario};

/// The role of each listener, by the listener's DNS name. Resource names differ between the kinds of export.
pub(crate) type Listeners = BTreeMap<String, String>;

/// Lists the listeners that are online when a scenario starts.
pub(super) fn online_at_start(scenario: &Scenario) -> Listeners {
    let (estate, start) = (&scenario.estate, World::new(scenario));
    let online = estate.listeners.iter().map(|one| one.resource).filter(|one| start.serving(estate, *one));
    online.map(|one| (dns_name(estate, one).to_owned(), role_name(estate, one).to_owned())).collect()
}

/// Replaces each listener that a plan renames by the one that its role has gained.
pub(super) fn follow_renames(required: &Listeners, before: &Listeners, after: &Listeners) -> Listeners {
    let has = |all: &Listeners, name: &str| all.keys().any(|known| same_name(known, name));
    let mut gained = Vec::from_iter(after.iter().filter(|(name, _)| !has(before, name)));

    let mut renamed = Listeners::new();
    for (name, role) in required {
        let is_gone = has(before, name) && !has(after, name);
        let successor = gained.iter().position(|(_, own)| is_gone && same_name(own, role));
        let name = successor.map_or(name, |at| gained.remove(at).0);
        renamed.insert(name.clone(), role.clone());
    }
    renamed
}

/// Finds the lost listeners of the roles that work at the end of a run.
pub(super) fn find_lost(required: &Listeners, simulated: &SimulatedScenario) -> Vec<LostListener> {
    if required.is_empty() {
        return Vec::new();
    }
    let (scenario, end) = (&simulated.rehearsal.scenario, &simulated.run.last);
    let (estate, tested, online) = (&scenario.estate, tested_roles(scenario), online_at_start(scenario));
    let at_end = scenario.estate_version(end.estate);

    let mut lost = Vec::new();
    for (name, role) in required {
        let is_tested = tested.iter().any(|id| same_name(&estate.groups[*id].name, role));
        let is_of_role = |id: ResourceId| same_name(role_name(at_end, id), role);
        let serves = |id: ResourceId| is_of_role(id) && end.serving(at_end, id);
        let works = at_end.resources.pairs().any(|(id, one)| one.is_availability_group() && serves(id));
        let has_started = online.iter().any(|(known, own)| same_name(known, name) && same_name(own, role));
        if !is_tested || !works || has_started {
            continue;
        }

        let mut all = at_end.listeners.iter().map(|one| one.resource);
        let listener = all.find(|id| is_of_role(*id) && same_name(dns_name(at_end, *id), name));
        if !listener.is_some_and(serves) {
            lost.push(LostListener {
                name: name.clone(),
                role: role.clone(),
                is_offline: listener.is_some(),
            });
        }
    }
    lost
}

fn dns_name(estate: &Estate, listener: ResourceId) -> &str {
    match &estate.resources[listener].kind {
        ResourceKind::NetworkName { dns_name } => dns_name,
        _ => &estate.resources[listener].name,
    }
}

fn role_name(estate: &Estate, resource: ResourceId) -> &str {
    &estate.groups[estate.resources[resource].group].name
}
