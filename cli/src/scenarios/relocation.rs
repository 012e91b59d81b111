//! Moves the roles of `hit-roles` back to their nodes, so that a fault still hits them after a failover.

use callboard_sim::chain::SETTLE_TIMEOUT;
use callboard_sim::model::verb::Action;
use callboard_sim::world::World;
use callboard_validator::change::{ClusterDescription, LiveCluster, Refusal};
use callboard_validator::check::LoadedScenario;
use callboard_validator::files::{Files, MemoryFiles};

use crate::text::phrases::join_list;

/// The roles that run elsewhere, each with the node on which the scenario wants it.
pub(super) struct Moves(Vec<(String, String)>);

impl Moves {
    /// Returns `None` if each role is where the scenario wants it.
    pub(super) fn needed_by(LoadedScenario { scenario, hit_roles, .. }: &LoadedScenario) -> Option<Moves> {
        if hit_roles.is_empty() {
            return None;
        }
        let estate = &scenario.estate;
        let start = World::new(scenario);
        let moves: Vec<_> = (hit_roles.iter())
            .filter(|(role, node)| start.groups[*role].owner != *node)
            .map(|(role, node)| (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone()))
            .collect();
        (!moves.is_empty()).then_some(Moves(moves))
    }

    pub(super) fn describe(&self) -> String {
        join_list(self.0.iter().map(|(role, node)| format!("{role} on {node}")), "and")
    }

    /// Returns the files of the estate after the moves. They are simulated, because owner lists, addresses and
    /// registry keys change with the owner node.
    pub(super) fn apply(&self, files: &dyn Files, estate: &str) -> Result<MemoryFiles, String> {
        let description = ClusterDescription::read(files, estate).ok_or("the estate has errors")?;
        let mut cluster =
            LiveCluster::new(description, ClusterDescription::default()).map_err(|why| why.to_string())?;
        // An availability group on a failover cluster instance follows that instance.
        let mut moves = Vec::from_iter(&self.0);
        moves.sort_by_key(|(role, _)| cluster.availability_group_in_role(role).is_some());
        for (role, node) in moves {
            move_role(&mut cluster, role, node)
                .map_err(|why| format!("{role} cannot move to {node}, because {why}"))?;
        }
        match self.0.iter().find(|(role, node)| cluster.owner(role) != Some(node)) {
            Some((role, node)) => Err(format!("{role} does not stay on {node} after a move")),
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
