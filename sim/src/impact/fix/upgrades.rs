//! Finds the fixes that would let a role fail over by itself to a newer major version of SQL Server. Such a failover
//! upgrades the databases for good.
//!
//! A fix does that if it removes an obstacle between a role and a newer node, and that node is an automatic target of
//! the role. For example, N2 has been upgraded and its databases are suspended. Resuming them is irreversible while N2
//! has automatic failover, and routine once it has manual failover.

#![deny(clippy::wildcard_enum_match_arm, reason = "a new fix must say which failovers it makes possible")]

use super::{Fix, Repair, is_primary};
use crate::impact::cause::same_name;
use crate::model::estate::Estate;
use crate::model::flaw::Flaw;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};

/// A failover of a role to a node with a newer major version of SQL Server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UpgradingFailover {
    pub role: GroupId,
    pub node: NodeId,
    /// The replica on that node, if the role is an availability group.
    pub replica: Option<ReplicaId>,
}

impl Fix {
    /// Lists the automatic failovers to a newer major version from which this fix removes an obstacle.
    pub fn opened_upgrades(&self, estate: &Estate) -> Vec<UpgradingFailover> {
        let mut all = Vec::new();
        for role in estate.groups.ids() {
            for node in estate.newer_nodes(role).iter() {
                let group = estate.availability_group_in_role(role);
                let replica = group.and_then(|group| estate.replica_able_to_run_on(group, node));
                all.push(UpgradingFailover { role, node, replica });
            }
        }

        all.retain(|failover| failover.is_opened_by(estate, self));
        all
    }
}

impl UpgradingFailover {
    fn is_opened_by(self, estate: &Estate, fix: &Fix) -> bool {
        let is_in_role = |resource: &ResourceId| estate.resources[*resource].group == self.role;
        let has_automatic_target = self.replica.is_some_and(|id| estate.replicas[id].modes.is_automatic());

        let removes_obstacle = match fix {
            // These make the node a target, so it need not be one yet.
            Fix::Automatic(changed) => {
                return self.replica == Some(*changed)
                    || self.involves(estate, *changed) && has_automatic_target;
            }
            Fix::AllowOwner(resource, node) => {
                return is_in_role(resource)
                    && *node == self.node
                    && (self.replica.is_none() || has_automatic_target);
            }
            // An upgraded node is paused on purpose, whatever its failover mode is.
            Fix::Repair(Repair::ResumeNode { node }) => {
                return same_name(node, &estate.cluster.nodes[self.node].name);
            }

            Fix::Repair(repair) => self.needs_repair(estate, repair),
            Fix::StartType(..) | Fix::Install(..) => self.needs_to_start(estate, fix),
            Fix::RemoveFlaw(resource, flaw) => {
                // A disk or an account is put right for all nodes at once.
                let on_target = Fix::RemoveFlaw(*resource, Flaw { node: self.node, ..flaw.clone() });
                self.needs_to_start(estate, &on_target) || is_in_role(resource) && flaw.kind.stops_reconnect()
            }
            Fix::Synchronous(changed) => self.involves(estate, *changed),
            Fix::ResetOwners(resource)
            | Fix::RequiredSecondaries(resource, _)
            | Fix::RestartAndFailOver(resource) => is_in_role(resource),
            Fix::FailoverThreshold(role, _) | Fix::AutoStart(role) => *role == self.role,
            Fix::Suggestion(suggestion) => suggestion.lets_fail_over == Some(self.role),
            Fix::BringOnline(id) => {
                let resource = &estate.resources[*id];
                estate.cluster.witness.is_some_and(|witness| witness.resource == *id)
                    || is_in_role(id) && resource.is_sql_instance_or_availability_group()
            }
            // Every failover needs quorum, and a node that accepts the role.
            Fix::Vote(_) | Fix::DynamicQuorum | Fix::NodeAndDiskMajority | Fix::RelaxAntiAffinity => true,
            // A role fails over whether or not its logins, jobs and packages are there.
            Fix::Supply(_) | Fix::Replace(_) | Fix::SsisEntries(_) => false,
            // A person still has to choose what to provide, and where.
            Fix::Provide(_) => false,
        };
        removes_obstacle && self.is_automatic(estate)
    }

    /// Returns whether the failover modes, or the possible owners of an instance, let the cluster make this failover.
    fn is_automatic(self, estate: &Estate) -> bool {
        match self.replica {
            Some(_) => self.both_ends(estate).all(|id| estate.replicas[id].modes.is_automatic()),
            None => estate.unbarred_nodes(self.role).contains(self.node),
        }
    }

    /// Iterates over the primary and the target replica. A clustered instance has neither.
    fn both_ends(self, estate: &Estate) -> impl Iterator<Item = ReplicaId> {
        let primary = estate.availability_group_in_role(self.role).map(|group| group.initial_primary);
        primary.into_iter().chain(self.replica)
    }

    fn involves(self, estate: &Estate, replica: ReplicaId) -> bool {
        self.both_ends(estate).any(|end| end == replica)
    }

    /// Returns whether a resource of the role cannot start on the node without a fix.
    fn needs_to_start(self, estate: &Estate, fix: &Fix) -> bool {
        estate.groups[self.role].resources.iter().any(|id| {
            let resource = &estate.resources[*id];
            let blockers = resource.flaws.iter().filter(|flaw| {
                flaw.node == self.node && flaw.kind.stops_start() && !resource.is_availability_group()
            });
            let fixes = blockers.map(|flaw| Fix::of_flaw(estate, *id, flaw));
            fixes.chain(Fix::of_service(estate, *id, self.node)).any(|needed| needed == *fix)
        })
    }

    fn needs_repair(self, estate: &Estate, repair: &Repair) -> bool {
        let end_on = |server: &str| {
            self.both_ends(estate).find(|id| same_name(&estate.replicas[*id].server_name, server))
        };
        match repair {
            Repair::CreateFolder { node, .. } | Repair::GrantFolder { node, .. } => {
                self.replica.is_none() && same_name(node, &estate.cluster.nodes[self.node].name)
            }
            Repair::GrantSystem { server, .. } => end_on(server).is_some_and(|id| !is_primary(estate, id)),
            Repair::GrantConnect { server, partners, .. } => {
                end_on(server).is_some() && partners.iter().any(|partner| end_on(partner).is_some())
            }
            Repair::StartEndpoint { server } => end_on(server).is_some(),
            Repair::ResumeDatabases { group, server, .. } => end_on(server).is_some_and(|id| {
                same_name(group, &estate.resources[estate.replicas[id].availability_group].name)
            }),
            Repair::ResumeNode { node } => same_name(node, &estate.cluster.nodes[self.node].name),
            // A failover needs neither SQL Server Agent nor a user's login.
            Repair::StartService { .. } | Repair::EnableLogin { .. } => false,
        }
    }
}
