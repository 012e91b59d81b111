//! Why an order is not carried out or a role stays offline, and what a person would have to do.

use callboard_sim::decisions::placement::possible_owners;
use callboard_sim::impact::{self, RoleImpact};
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::verb::{Action, Settable};
use callboard_sim::record::RecordKind;
use callboard_sim::why;
use callboard_sim::world::{ResourceState, World};

use super::impact::Simulated;
use super::wording::{node, nodes, resource, role};
use crate::text::phrases::{agree, list};

/// An order that has not the effect that was asked for.
#[derive(PartialEq, Eq)]
pub(super) struct Refusal {
    pub(super) what: String,
    pub(super) why: String,
    pub(super) to_do: Option<String>,
}

/// What the cluster refuses, or tries in vain.
pub(super) fn refusals(of: &Simulated<'_>) -> Vec<Refusal> {
    let estate = of.estate();
    let mut all = Vec::new();
    for record in &of.run.trace {
        let (what, stuck) = match record.what {
            RecordKind::Refused { verb, .. } => (format!("the cluster refuses `{}`", verb.info().name), None),
            RecordKind::DrainMoveFailed { group } => {
                (format!("the drain fails: role {} can't move", role(estate, group)), Some(group))
            }
            RecordKind::MoveNotCompleted { group, to } => {
                (format!("role {} does not come online on {}", role(estate, group), node(estate, to)), None)
            }
            _ => continue,
        };
        let to_do = stuck.map(|group| {
            let mut partners =
                paused(of.before, possible_owners(estate, group).intersection(of.before.working_members()));
            partners.remove(of.before.groups[group].owner);
            let name = role(estate, group);
            if partners.is_empty() {
                format!("Make sure that another node can own {name}, or plan for its downtime.")
            } else {
                format!("First resume {}: a paused node takes no roles.", nodes(estate, partners))
            }
        });
        let asked = of
            .steps
            .iter()
            .filter(|(at, _)| *at == record.at && matches!(record.what, RecordKind::Refused { .. }));
        let refusal = asked
            .into_iter()
            .find_map(|(_, action)| impossible_move(of, action))
            .unwrap_or(Refusal { what, why: record.reason.to_string(), to_do });
        if !all.contains(&refusal) {
            all.push(refusal);
        }
    }
    if all.is_empty() {
        all.extend(of.steps.last().and_then(|(_, action)| in_vain(of, action)));
    }
    all
}

fn paused(world: &World, among: NodeSet) -> NodeSet {
    among.iter().filter(|node| world.nodes[*node].paused).collect()
}

/// A move to a node that may not own the role.
fn impossible_move(of: &Simulated<'_>, action: &Action) -> Option<Refusal> {
    let (estate, &Action::Move { group, to: Some(to) }) = (of.estate(), action) else { return None };
    let members = estate.groups[group].resources.iter().copied();
    let barred: Vec<String> = members
        .filter(|one| !estate.is_alternative(*one) && !estate.resources[*one].possible_owners.contains(to))
        .map(|one| resource(estate, one))
        .collect();
    let to = node(estate, to);
    (!barred.is_empty()).then(|| Refusal {
        what: "the cluster refuses".to_owned(),
        why: format!("{to} is not a possible owner of {}", list(barred, "and")),
        to_do: Some(format!("Choose another node, or prepare {to} and make it a possible owner.")),
    })
}

/// The last order, if the cluster takes it and ends up otherwise.
fn in_vain(of: &Simulated<'_>, action: &Action) -> Option<Refusal> {
    let (estate, world) = (of.estate(), &of.run.last);
    let is_down = |one: &ResourceId| !world.serving(estate, *one);
    let (what, subject) = match *action {
        _ if of.is_unfinished() => return None,
        Action::OnlineResource(one) if is_down(&one) => {
            (format!("{} does not come online", resource(estate, one)), Subject::Resource(one))
        }
        Action::OnlineGroup(group) if impact::services(estate, group).iter().any(is_down) => {
            (format!("role {} does not come online", role(estate, group)), Subject::Group(group))
        }
        Action::Move { group, to: Some(to) } if world.groups[group].owner != to => (
            format!("role {} does not stay on {}", role(estate, group), node(estate, to)),
            Subject::Group(group),
        ),
        Action::NodeStart { node: one, .. } | Action::NodeReboot(one) if !world.is_alive(one) => {
            (format!("{} does not join the cluster", node(estate, one)), Subject::Node(one))
        }
        _ => return None,
    };
    let failure = match subject {
        Subject::Group(group) => last_failure(of, group),
        _ => None,
    };
    let why =
        failure.or_else(|| why::of(estate, world, subject).into_iter().next().map(|because| because.text));
    Some(Refusal { what, why: why.unwrap_or_default(), to_do: None })
}

fn last_failure(of: &Simulated<'_>, group: GroupId) -> Option<String> {
    let estate = of.estate();
    of.run.trace.iter().rev().find_map(|record| match record.what {
        RecordKind::ResourceStateChanged { resource: one, to: ResourceState::Failed, .. }
            if estate.resources[one].group == group =>
        {
            Some(format!(
                "{} fails on {} ({})",
                resource(estate, one),
                node(estate, record.node?),
                record.reason
            ))
        }
        _ => None,
    })
}

/// Why a role stays offline, and what to do.
pub(super) fn of_role(of: &Simulated<'_>, hit: &RoleImpact) -> (String, String) {
    let (estate, world) = (of.estate(), &of.run.last);
    let (name, members) = (role(estate, hit.role), &estate.groups[hit.role].resources);
    let gone = of.before.working_members().difference(world.working_members());
    if world.working_members().is_empty() {
        return (
            "the cluster has no quorum".to_owned(),
            "Bring the lost nodes, network or witness back. If you can't, force quorum on one node."
                .to_owned(),
        );
    }
    let owners = possible_owners(estate, hit.role);
    let left = owners.intersection(world.working_members());
    if left.is_empty() && !owners.is_empty() {
        let (count, owners) = (owners.len() as usize, nodes(estate, owners));
        return (
            format!("only {owners} {} of {name}", agree(count, "is a possible owner", "are possible owners")),
            // SQL Server overwrites the possible owners of an availability group.
            if members.iter().any(|one| estate.resources[*one].is_availability_group()) {
                format!(
                    "Bring {owners} back, or force a failover of {name} in SQL Server, which can lose data. To prevent this, give it a synchronous replica with automatic failover."
                )
            } else {
                format!(
                    "Bring {owners} back. To prevent this, make another node a possible owner of every resource in {name}."
                )
            },
        );
    }
    let was_displaced =
        gone.contains(of.before.groups[hit.role].owner) || !left.contains(world.groups[hit.role].owner);
    if !left.is_empty() && was_displaced && paused(world, left) == left {
        let (count, left) = (left.len() as usize, nodes(estate, left));
        return (
            format!("only {left} could take {name}, and {} paused", agree(count, "it is", "they are")),
            format!("Resume {left}."),
        );
    }

    if let Some(hung) =
        members.iter().find(|one| world.is_hung(estate, **one)).map(|one| resource(estate, *one))
    {
        return (
            format!("the cluster shows {hung} as Online and does not notice that it hangs"),
            format!("Restart {hung}, and monitor it from outside the cluster."),
        );
    }
    let failed: Vec<String> = members
        .iter()
        .filter(|one| world.resources[**one].state == ResourceState::Failed)
        .map(|one| resource(estate, *one))
        .collect();
    if let Some(failure) = last_failure(of, hit.role).filter(|_| !failed.is_empty()) {
        let owner = world.groups[hit.role].owner;
        let is_foreign = |one: &ResourceId| matches!(estate.resources[*one].kind, ResourceKind::IpAddress { network: Some(network) } if !estate.cluster.networks[network].nodes.contains(owner));
        if !gone.is_empty()
            && members
                .iter()
                .any(|one| is_foreign(one) && world.resources[*one].state == ResourceState::Failed)
        {
            return (
                format!(
                    "a role can't run on {} without an address in that node's subnet",
                    node(estate, owner)
                ),
                format!(
                    "Bring {} back. To prevent this, give each role an address in every subnet.",
                    nodes(estate, gone)
                ),
            );
        }
        return (
            failure,
            format!("Remove what makes {} fail, then bring {name} online.", list(failed, "and")),
        );
    }
    let changes_account = |(_, action): &(_, &Action)| matches!(action, Action::Set(setting) if setting.property == "service-account" && hit.resources.iter().any(|one| setting.of == Settable::Resource(*one)));
    if of.steps.iter().any(changes_account) {
        return (
            "a new account or password stops a clustered SQL Server, on whichever node you change it"
                .to_owned(),
            format!("Plan an outage, and bring {name} online afterwards."),
        );
    }
    let subjects = [Subject::Resource(hit.resources[0]), Subject::Group(hit.role)];
    let why = subjects
        .into_iter()
        .flat_map(|subject| why::of(estate, world, subject))
        .next()
        .map_or("nothing starts it".to_owned(), |because| because.text);
    let or_node = if gone.is_empty() {
        String::new()
    } else {
        format!(", if need be after {} is back", nodes(estate, gone))
    };
    (format!("for {name}, {why}"), format!("Bring {name} online{or_node}."))
}
