//! Moves the roles back to where they ran when a scenario was written, so that its faults still hit them.

use std::collections::BTreeMap;

use callboard_sim::chain::SETTLE_TIMEOUT;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::Action;
use callboard_sim::world::World;
use callboard_text::phrases::join_list;
use callboard_validator::change::{AVAILABLE_STORAGE, ClusterDescription, LiveCluster, Refusal};
use callboard_validator::check::{self, LoadedScenario, ScenarioLoadResult, load_scenario_on};
use callboard_validator::files::{Files, MemoryFiles};
use callboard_validator::words::names::same_name;

use super::listeners::{Listeners, online_at_start};
use super::subjects::{is_aimed_at, tested_roles};

/// The owner node of each role, by the role's name in lower case.
pub(crate) type Placement = BTreeMap<String, String>;

/// What a scenario takes for granted of the estate for which it was written.
#[derive(Default)]
pub(crate) struct OwnEstate {
    pub(crate) owners: Placement,
    pub(crate) listeners: Listeners,
}

/// Reads how the scenario at `path` starts on an estate; nothing if that has errors.
pub(super) fn read_start(files: &dyn Files, path: &str, estate: &str) -> OwnEstate {
    let scenario = match load_scenario_on(files, path, Some(estate)).1 {
        ScenarioLoadResult::Ready(loaded) => Some(loaded.scenario),
        // It may name an object that a plan has yet to add.
        ScenarioLoadResult::Refused(_) | ScenarioLoadResult::Unreadable => {
            check::estate(files, estate).estate.map(|estate| Scenario::without_script(*estate))
        }
    };
    let Some(scenario) = scenario else { return OwnEstate::default() };
    let start = World::new(&scenario);
    let nodes = &scenario.estate.cluster.nodes;
    let roles = scenario.estate.groups.pairs();
    let owners =
        roles.map(|(id, role)| (role.name.to_lowercase(), nodes[start.groups[id].owner].name.clone()));
    OwnEstate { owners: owners.collect(), listeners: online_at_start(&scenario) }
}

struct Move {
    role: String,
    node: String,
    /// Whether the scenario expects something of the role. Others only change its surroundings.
    is_tested: bool,
    /// Whether the scenario proves nothing without this move.
    is_required: bool,
}

/// The roles that run elsewhere than when the scenario was written.
pub(super) struct Moves(Vec<Move>);

impl Moves {
    /// `written` counts for the roles that `hit-roles` does not list.
    pub(super) fn needed_by(loaded: &LoadedScenario, written: &Placement) -> Moves {
        let scenario = &loaded.scenario;
        // Without steps, a scenario checks the cluster as it is.
        if loaded.hit_roles.is_empty() && (written.is_empty() || scenario.script.is_empty()) {
            return Moves(Vec::new());
        }
        let nodes = &scenario.estate.cluster.nodes;
        let recorded = BTreeMap::from_iter(loaded.hit_roles.iter().copied());
        let tested = tested_roles(scenario);
        let start = World::new(scenario);
        let moves = scenario.estate.groups.pairs().filter_map(|(id, role)| {
            let shown = || {
                let name =
                    written.get(&role.name.to_lowercase()).filter(|_| role.name != AVAILABLE_STORAGE)?;
                nodes.find(|node| same_name(&node.name, name))
            };
            let node =
                recorded.get(&id).copied().or_else(shown).filter(|node| start.groups[id].owner != *node)?;
            let is_required =
                recorded.contains_key(&id) || tested.contains(&id) && is_aimed_at(scenario, id, node);
            let is_tested = is_required || tested.contains(&id);
            Some(Move { role: role.name.clone(), node: nodes[node].name.clone(), is_tested, is_required })
        });
        Moves(moves.collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn describe(&self) -> String {
        const MAX_NAMED: usize = 4;
        let has_tested = self.0.iter().any(|one| one.is_tested);
        let named = self.0.iter().filter(|one| one.is_tested || !has_tested);
        let mut phrases = Vec::from_iter(named.map(|one| format!("{} on {}", one.role, one.node)));
        if phrases.len() > MAX_NAMED {
            let more = phrases.split_off(MAX_NAMED - 1).len();
            phrases.push(format!("{more} more roles on their earlier nodes"));
        }
        join_list(phrases, "and")
    }

    /// Returns the files of the estate after the moves, and forgets the optional ones that fail. They are
    /// simulated, because owner lists, addresses and registry keys change with the owner node.
    pub(super) fn apply(&mut self, files: &dyn Files, estate: &str) -> Result<MemoryFiles, String> {
        let description = ClusterDescription::read(files, estate).ok_or("the estate has errors")?;
        let mut cluster =
            LiveCluster::new(description, ClusterDescription::default()).map_err(|why| why.to_string())?;
        // An availability group on a failover cluster instance follows that instance.
        self.0.sort_by_key(|one| cluster.availability_group_in_role(&one.role).is_some());
        for Move { role, node, is_required, .. } in &self.0 {
            let mut moved = cluster.clone();
            match move_role(&mut moved, role, node) {
                Ok(()) if moved.owner(role) == Some(node) => cluster = moved,
                Err(why) if *is_required => {
                    return Err(format!("{role} cannot move to {node}, because {why}"));
                }
                Ok(()) | Err(_) => {}
            }
        }
        self.0.retain(|one| one.is_required || cluster.owner(&one.role) == Some(&one.node));
        match self.0.iter().find(|one| cluster.owner(&one.role) != Some(&one.node)) {
            Some(Move { role, node, .. }) => Err(format!("{role} does not stay on {node} after a move")),
            None => Ok(cluster.snapshot().files()),
        }
    }
}

fn move_role(cluster: &mut LiveCluster, role: &str, node: &str) -> Result<(), Refusal> {
    if cluster.owner(role) == Some(node) {
        return Ok(());
    }
    let to = Some(cluster.node(node)?);
    let action = match cluster.availability_group_in_role(role) {
        Some(view) => {
            Action::Failover { availability_group: view.group.resource, to, allow_data_loss: false }
        }
        None => Action::Move { group: cluster.role(role)?, to },
    };
    cluster.start_action(&action)?;
    cluster.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
    Ok(())
}
