//! How long the logs of a cluster last: as it is, and after the loss of each replica.

use callboard_sim::impact::headroom::HeldLog;
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::world::World;

/// Both lists have the most urgent first.
pub struct Outlook {
    pub now: Vec<HeldLog>,
    pub after_loss: Vec<HeldLog>,
}

impl Outlook {
    pub fn of(estate: &Estate, world: &World) -> Outlook {
        let mut hosts = Vec::new();
        for nodes in estate.replicas.ids().map(|id| estate.replica_nodes(id)) {
            if !hosts.contains(&nodes) {
                hosts.push(nodes);
            }
        }
        let now = HeldLog::now(estate, world);
        let mut after_loss = after_each_loss(estate, world, hosts);
        after_loss.retain(|one| !now.contains(one));
        Outlook { now, after_loss }
    }

    /// Returns the first log that is full within `tolerable-absence` after one of these nodes is lost.
    pub fn short_without(&self, estate: &Estate, lost: NodeSet) -> Option<&HeldLog> {
        let tolerable = estate.assumptions.time(Assumption::TolerableAbsence);
        let is_lost = |name: &String| {
            let mut own = estate.replicas.pairs().filter(|(_, one)| one.server_name == *name);
            own.any(|(id, _)| estate.replica_nodes(id).difference(lost).is_empty())
        };
        let is_new = |name: &&String| self.now.iter().all(|held| !held.absent.contains(*name));
        self.after_loss.iter().find(|held| {
            held.headroom.as_ref().is_some_and(|one| one.shorter_than(tolerable).next().is_some())
                && held.absent.iter().filter(is_new).any(is_lost)
        })
    }

    pub fn most_urgent(&self) -> Option<&HeldLog> {
        self.now.iter().chain(&self.after_loss).min_by_key(|one| one.urgency())
    }
}

/// Lists the logs that are held if these sets of nodes are lost one at a time, the most urgent first.
pub fn after_each_loss(
    estate: &Estate,
    world: &World,
    losses: impl IntoIterator<Item = NodeSet>,
) -> Vec<HeldLog> {
    let mut all =
        Vec::from_iter(losses.into_iter().flat_map(|lost| HeldLog::after_loss(estate, world, lost)));
    all.sort_by_key(HeldLog::urgency);
    all
}

pub fn has_log_sizes(estate: &Estate) -> bool {
    estate.availability_groups.iter().any(|group| !group.logs.read.is_empty())
}
