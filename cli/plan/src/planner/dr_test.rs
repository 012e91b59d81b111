//! Chooses the roles of a DR test, and the node that each of them goes to.

use std::cmp::Reverse;

use callboard_sim::impact::readiness::{ConditionState, Objection, Readiness};
use callboard_sim::impact::services;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet};
use callboard_text::phrases::join_list;
use callboard_validator::change::{LiveCluster, Refusal};
use callboard_validator::words::names::same_name;

/// The roles that a DR test moves, and those that it leaves out. The ids are those of the current estate.
pub struct DrTest {
    /// The stated site that the roles go to, if there is one.
    pub(crate) site: Option<String>,
    /// Whether the roles leave their site or subnet, or go where the user asked.
    pub(crate) has_destination: bool,
    pub(crate) moves: Vec<TestMove>,
    pub(crate) left_out: Vec<(GroupId, Exclusion)>,
}

/// The way of one role, there and back.
pub(crate) struct TestMove {
    pub(crate) role: GroupId,
    pub(crate) home: NodeId,
    pub(crate) target: NodeId,
}

/// The reason why a role takes no part in a test.
pub(crate) enum Exclusion {
    Offline,
    AlreadyThere,
    /// No node of the destination is meant to run it.
    NoTarget,
    ReplicasUnknown,
    /// Its best target is meant to run it, but is not ready.
    NotReady(NodeId, Objection),
}

/// The nodes that the roles may go to.
struct Destination {
    site: Option<String>,
    nodes: NodeSet,
}

impl DrTest {
    /// Chooses the test. `to` is a node, a replica or a site. If `named` lists no roles, all are considered.
    pub(super) fn choose(
        cluster: &LiveCluster,
        to: Option<&str>,
        named: &[String],
    ) -> Result<DrTest, Refusal> {
        let (estate, world) = (cluster.estate(), cluster.simulation().world());
        let roles = select_roles(cluster, named)?;
        let mut targets = Readiness::all(estate, world);
        targets.retain(|one| roles.contains(&one.role) && is_meant_to_run(one));
        let destination = match to {
            Some(name) => Some(find_destination(estate, name)?),
            None => find_dr_site(cluster, &targets),
        };
        let mut test = DrTest {
            site: destination.as_ref().and_then(|one| one.site.clone()),
            has_destination: destination.is_some(),
            moves: Vec::new(),
            left_out: Vec::new(),
        };
        for role in roles {
            match choose_target(cluster, role, destination.as_ref(), &targets) {
                Ok(target) => test.moves.push(TestMove { role, home: world.groups[role].owner, target }),
                Err(why) => test.left_out.push((role, why)),
            }
        }
        if !named.is_empty() || test.moves.is_empty() {
            test.insist(cluster)?;
        }
        test.spare_instances_with_replicas(estate);
        Ok(test)
    }

    /// Takes the roles whose target is not ready back in, so that the rehearsal blocks the plan with the cause.
    fn insist(&mut self, cluster: &LiveCluster) -> Result<(), Refusal> {
        let world = cluster.simulation().world();
        for (role, why) in std::mem::take(&mut self.left_out) {
            match why {
                Exclusion::NotReady(target, _) => {
                    self.moves.push(TestMove { role, home: world.groups[role].owner, target });
                }
                _ => self.left_out.push((role, why)),
            }
        }
        if self.moves.is_empty() && !self.lacks_replicas() {
            return Err(Refusal(self.describe_empty_test(cluster.estate())));
        }
        Ok(())
    }

    fn describe_empty_test(&self, estate: &Estate) -> String {
        let reasons = self.left_out.iter().map(|(role, why)| {
            let predicate = match why {
                Exclusion::Offline => "is offline",
                Exclusion::AlreadyThere => "already runs there",
                _ if self.has_destination => "is not set up to run there",
                _ => "is not set up to run on another node",
            };
            format!("{} {predicate}", estate.groups[*role].name)
        });
        match Vec::from_iter(reasons) {
            reasons if reasons.is_empty() => "the cluster has no role to test".to_owned(),
            reasons => format!("no role can fail over for the test: {}", join_list(reasons, "and")),
        }
    }

    /// Returns true if an availability group is left out because the estate does not list its replicas.
    pub(crate) fn lacks_replicas(&self) -> bool {
        self.left_out.iter().any(|(_, why)| matches!(why, Exclusion::ReplicasUnknown))
    }

    /// A failover cluster instance with a replica is tested through its group. It must stay where it is while
    /// the group fails over to it, and that it cannot leave its site is the purpose of the group.
    fn spare_instances_with_replicas(&mut self, estate: &Estate) {
        let mut hosts = Vec::new();
        let mut targets = Vec::new();
        for one in &self.moves {
            let Some(group) = estate.availability_group_in_role(one.role) else { continue };
            for &replica in &group.replicas {
                let ReplicaInstance::Clustered(instance) = estate.replicas[replica].instance else {
                    continue;
                };
                hosts.push(estate.resources[instance].group);
                if estate.replica_nodes(replica).contains(one.target) {
                    targets.push(estate.resources[instance].group);
                }
            }
        }
        self.moves.retain(|one| !targets.contains(&one.role));
        self.left_out.retain(|(role, _)| !hosts.contains(role));
    }
}

fn select_roles(cluster: &LiveCluster, named: &[String]) -> Result<Vec<GroupId>, Refusal> {
    let estate = cluster.estate();
    let is_for_clients =
        |role: &GroupId| !estate.groups[*role].is_available_storage && !services(estate, *role).is_empty();
    let mut all: Vec<GroupId> = estate.groups.ids().filter(is_for_clients).collect();
    // The order of a file must not decide the order of the steps.
    all.sort_by_cached_key(|role| estate.groups[*role].name.to_lowercase());
    let is_called = |role: GroupId, name: &str| {
        same_name(&estate.groups[role].name, name)
            || same_name(&estate.groups[role].name, cluster.description().role_of(name))
    };
    if let Some(unknown) = named.iter().find(|name| !all.iter().any(|role| is_called(*role, name))) {
        let known = join_list(all.iter().map(|role| estate.groups[*role].name.clone()), "and");
        return Err(Refusal(format!("there is no role {unknown} to test; the cluster has {known}")));
    }
    all.retain(|role| named.is_empty() || named.iter().any(|name| is_called(*role, name)));
    Ok(all)
}

fn find_destination(estate: &Estate, name: &str) -> Result<Destination, Refusal> {
    let cluster = &estate.cluster;
    if let Some(node) = cluster.nodes.find(|node| same_name(&node.name, name)) {
        return Ok(Destination { site: None, nodes: NodeSet::of(node) });
    }
    if let Some((_, site)) = cluster.stated_sites().find(|(_, site)| same_name(&site.name, name)) {
        return Ok(Destination { site: Some(site.name.clone()), nodes: site.nodes });
    }
    if let Some(replica) = estate.replicas.find(|replica| same_name(&replica.server_name, name)) {
        return Ok(Destination { site: None, nodes: estate.replica_nodes(replica) });
    }
    let nodes = cluster.nodes.iter().map(|node| node.name.clone());
    let sites = cluster.stated_sites().map(|(_, site)| site.name.clone());
    let known = join_list(nodes.chain(sites), "or");
    Err(Refusal(format!("there is no node, replica or site {name}; choose {known}")))
}

/// Finds the site or subnet that the cluster is designed to recover in. Whether it is ready today decides
/// nothing, or a broken DR replica would silently turn the test into a local failover.
fn find_dr_site(cluster: &LiveCluster, targets: &[Readiness]) -> Option<Destination> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let places = sites_or_subnets(estate);
    let is_asynchronous = |one: &Readiness| one.objections.contains(&Objection::Asynchronous);
    // In a cloud, each node of one site has a subnet of its own.
    let are_subnets_local = places.iter().all(|place| place.site.is_none() && place.nodes.len() == 1)
        && !targets.iter().any(is_asynchronous);
    if are_subnets_local {
        return None;
    }
    let ranked = places.into_iter().filter_map(|place| {
        let arrives = |one: &&Readiness| {
            place.nodes.contains(one.node) && !place.nodes.contains(world.groups[one.role].owner)
        };
        let mut roles: Vec<GroupId> = targets.iter().filter(arrives).map(|one| one.role).collect();
        roles.dedup();
        let first_name = place.nodes.iter().map(|node| estate.cluster.nodes[node].name.to_lowercase()).min();
        let rank = (targets.iter().filter(arrives).any(is_asynchronous), roles.len(), Reverse(first_name));
        (!roles.is_empty()).then_some((rank, place))
    });
    ranked.max_by(|(one, _), (other, _)| one.cmp(other)).map(|(_, place)| place)
}

fn sites_or_subnets(estate: &Estate) -> Vec<Destination> {
    let cluster = &estate.cluster;
    let mut places: Vec<Destination> = cluster
        .stated_sites()
        .map(|(_, site)| Destination { site: Some(site.name.clone()), nodes: site.nodes })
        .collect();
    let in_sites = places.iter().fold(NodeSet::EMPTY, |all, place| all.union(place.nodes));
    let mut others: Vec<NodeId> = cluster.all_nodes().difference(in_sites).iter().collect();
    others.sort_by_key(|node| cluster.nodes[*node].subnet);
    let subnets = others.chunk_by(|one, other| cluster.nodes[*one].subnet == cluster.nodes[*other].subnet);
    places.extend(subnets.map(|nodes| Destination { site: None, nodes: nodes.iter().copied().collect() }));
    places
}

fn is_meant_to_run(target: &Readiness) -> bool {
    !target.objections.iter().any(|one| matches!(one, Objection::NotPossibleOwner | Objection::NoAddress))
}

/// Returns why a role cannot go to a node and back. What merely would not work there is a result of the test.
fn find_obstacle<'a>(estate: &Estate, target: &'a Readiness) -> Option<&'a Objection> {
    // The instance of a replica runs already, so nothing has to start.
    let must_start = estate.availability_group_in_role(target.role).is_none();
    target.objections.iter().find(|objection| match objection.judge() {
        (TakeoverCondition::MayRun, ConditionState::Failed) => true,
        (TakeoverCondition::Starts, ConditionState::Failed) => must_start,
        _ => matches!(objection, Objection::NotSynchronized | Objection::NewerVersion),
    })
}

fn choose_target(
    cluster: &LiveCluster,
    role: GroupId,
    destination: Option<&Destination>,
    targets: &[Readiness],
) -> Result<NodeId, Exclusion> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let services = services(estate, role);
    let is_unlisted =
        |id: &_| estate.resources[*id].is_availability_group() && estate.availability_group(*id).is_none();
    if services.iter().any(is_unlisted) {
        return Err(Exclusion::ReplicasUnknown);
    }
    if !services.iter().any(|service| world.serving(estate, *service)) {
        return Err(Exclusion::Offline);
    }
    if destination.is_some_and(|place| place.nodes.contains(world.groups[role].owner)) {
        return Err(Exclusion::AlreadyThere);
    }
    let is_candidate =
        |one: &&Readiness| one.role == role && destination.is_none_or(|place| place.nodes.contains(one.node));
    let drawbacks = |one: &&Readiness| {
        let has_failed = one.objections.iter().any(|why| why.judge().1 == ConditionState::Failed);
        let limits =
            [Objection::Asynchronous, Objection::ManualFailover].map(|why| one.objections.contains(&why));
        (
            find_obstacle(estate, one).is_some(),
            has_failed,
            limits,
            estate.cluster.nodes[one.node].name.to_lowercase(),
        )
    };
    let best = targets.iter().filter(is_candidate).min_by_key(drawbacks).ok_or(Exclusion::NoTarget)?;
    match find_obstacle(estate, best) {
        Some(why) => Err(Exclusion::NotReady(best.node, why.clone())),
        None => Ok(best.node),
    }
}
