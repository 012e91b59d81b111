//! Examines a role on the node where it runs, so that two placements can be compared.

use callboard_sim::impact::readiness::{Gravity, Objection, Readiness};
use callboard_sim::impact::wrong_configurations;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind::{ConnectMissing, PartnerLacksConnect};
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{LiveCluster, Refusal};

use super::targets::is_vital;
use crate::planner::step::run_until_stable;

/// Something that a step does to a role.
#[derive(Clone)]
pub(crate) enum Ailment {
    /// This resource or service goes offline.
    Outage(String),
    /// The owner node has this objection. Its ids are those of the cluster beside it.
    Objection(Objection, Box<LiveCluster>),
    /// This SSIS resource loads the wrong configuration, at the latest when it next starts.
    WrongConfiguration(String),
    /// This database is suspended on the primary, so no secondary gets its data.
    Suspended(String),
    Refused(Refusal),
    /// The step is written for the rehearsed primary.
    OtherPrimary,
    /// The step takes the owner node out of service.
    LosesNode,
    /// The step moves this resource between two roles, which must be on one node.
    RolesApart(String),
}

impl Ailment {
    /// Returns false if the role itself works all the same.
    pub(crate) fn is_vital(&self) -> bool {
        match self {
            Ailment::Objection(objection, cluster) => stops_role(cluster.estate(), objection),
            Ailment::Outage(_)
            | Ailment::WrongConfiguration(_)
            | Ailment::Suspended(_)
            | Ailment::Refused(_)
            | Ailment::OtherPrimary
            | Ailment::RolesApart(_)
            | Ailment::LosesNode => true,
        }
    }

    /// Returns whether another result of [`examine`] says nothing beyond this one.
    pub(super) fn covers(&self, other: &Ailment) -> bool {
        if let (Ailment::Objection(own, _), Ailment::Objection(other, _)) = (self, other) {
            // Equal lists of logins are the usual case, and far cheaper to compare.
            return own == other
                || own.covers(other)
                || is_refused_connection(own) && is_refused_connection(other);
        }
        matches!(
            (self, other),
            (Ailment::WrongConfiguration(own), Ailment::WrongConfiguration(other))
            | (Ailment::Suspended(own), Ailment::Suspended(other)) if own == other
        )
    }
}

/// Both ends of a connection have such a flaw, under two names.
fn is_refused_connection(objection: &Objection) -> bool {
    objection.flaw().is_some_and(|flaw| matches!(flaw.kind, ConnectMissing | PartnerLacksConnect))
}

fn is_harm(objection: &Objection) -> bool {
    let meaning = objection.meaning();
    meaning.planned_move.max(meaning.restart) == Gravity::Harm
}

fn stops_role(estate: &Estate, objection: &Objection) -> bool {
    is_harm(objection) && !matches!(objection, Objection::Flaw(id, _) if !is_vital(&estate.resources[*id]))
}

/// Lists what is wrong with a role although it may be online.
pub(super) fn examine(cluster: &LiveCluster, role: &str) -> Vec<Ailment> {
    let Ok(id) = cluster.role(role) else { return Vec::new() };
    let estate = cluster.estate();
    let world = cluster.simulation().world();
    let mut all = misconfigured_after_restart(cluster, id);
    for objection in Readiness::of(estate, world, id, world.groups[id].owner).objections {
        // These keep a role from coming to a node, and do nothing to one that is there.
        let is_about_arrival =
            matches!(objection, Objection::NodePaused | Objection::NotSynchronized | Objection::LongRedo(_));
        if !is_about_arrival && (is_harm(&objection) || objection.meaning().needs_approval) {
            all.push(Ailment::Objection(objection, Box::new(cluster.clone())));
        }
    }
    if let Some(view) = cluster.availability_group_in_role(role) {
        all.extend(
            estate.replicas[view.primary()].suspended_databases.iter().cloned().map(Ailment::Suspended),
        );
    }
    all
}

/// SSIS reads its configuration only when it starts.
fn misconfigured_after_restart(cluster: &LiveCluster, role: GroupId) -> Vec<Ailment> {
    let estate = cluster.estate();
    let services = estate.intended.iter().map(|intended| intended.resource);
    let mut all = Vec::new();
    for id in services.filter(|id| estate.resources[*id].group == role) {
        let mut restarted = cluster.clone();
        let is_running = cluster.simulation().world().serving(estate, id);
        for action in [Action::OfflineResource(id), Action::OnlineResource(id)] {
            if is_running && restarted.start_action(&action).is_ok() {
                run_until_stable(&mut restarted);
            }
        }
        if wrong_configurations(estate, restarted.simulation().world()).iter().any(|(wrong, _)| *wrong == id)
        {
            all.push(Ailment::WrongConfiguration(estate.resources[id].name.clone()));
        }
    }
    all
}
