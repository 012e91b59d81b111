//! Statements about a split cluster, and about health checks that callboard does not simulate.

use callboard_sim::model::assumptions::{Assumption, assumed};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::verb::Verb;
use callboard_sim::model::version::SqlVersion;
use callboard_sim::world::Split;
use callboard_text::phrases::{display_duration, join_list, rough_duration};
use std::collections::BTreeSet;

use super::AssessedRun;
use crate::answer::phrases::recovery::describe_giving_way;
use crate::answer::phrases::wording::{
    format_node, format_nodes, format_resource, format_role, format_roles,
};
use crate::answer::{Answer, Prominence, Statement};
use crate::json::parts::LabelV1;

pub(super) fn name_two_clusters(estate: &Estate, sides: Split) -> String {
    format!("two clusters ({}; {})", format_nodes(estate, sides.yielding), format_nodes(estate, sides.forced))
}

impl AssessedRun<'_> {
    /// Names the two clusters of a run and their primaries, for line 1.
    pub(super) fn describe_split(&self) -> Option<String> {
        let period = self.effects().split?;
        let clusters = name_two_clusters(self.estate(), period.sides);
        let primaries = self.name_two_primaries().unwrap_or_default();
        Some(match period.to {
            None => format!("you have {clusters}{primaries}"),
            Some(end) => {
                format!("for {} you have {clusters}{primaries}", rough_duration(end.since(period.from)))
            }
        })
    }

    fn name_two_primaries(&self) -> Option<String> {
        let estate = self.estate();
        let mut roles = BTreeSet::new();
        let mut nodes = BTreeSet::new();
        for failover in self.run.failovers.iter().filter(|failover| failover.at.is_some()) {
            let Some(rival) = failover.rival else { continue };
            roles.insert(estate.resources[failover.availability_group].group);
            nodes.extend([rival.node, failover.new_primary_node]);
        }

        let nodes = join_list(nodes.into_iter().map(|node| format_node(estate, node)), "and");
        (!roles.is_empty())
            .then(|| format!(" and two primaries of {} ({nodes})", format_roles(estate, &roles)))
    }

    /// States a split that outlasts the run. Where a recovery was found, that says which side gives way.
    pub(super) fn add_lasting_split(&self, answer: &mut Answer) {
        let Some(sides) = self.effects().lasting_split() else { return };
        let estate = self.estate();
        let problem = format!(
            "split brain: quorum was forced on {}, but the cluster also runs on {}",
            format_nodes(estate, sides.forced),
            format_nodes(estate, sides.yielding)
        );
        answer.state(LabelV1::Problem, [problem]);

        if self.ways_out.recovery.as_ref().is_none_or(|recovery| recovery.ways.is_empty()) {
            let advice = format!(
                "{}; before that, stop the applications on that side and back up its databases",
                describe_giving_way(estate, sides)
            );
            answer.add(Statement::to_do(advice).not_simulated());
        }
    }
}

/// Whether a node that still takes itself for the owner of a role can serve nobody: the disks have gone with the
/// role, or the lease of an availability group has expired in a freeze. Any other role runs on when its node wakes.
fn is_fenced(assessed: &AssessedRun<'_>, role: GroupId, node: NodeId) -> bool {
    let estate = assessed.estate();
    let mut actions = assessed.injected_actions.iter();
    let was_frozen =
        actions.any(|(_, action)| action.verb() == Verb::NodeHang && action.target().0 == Object::Node(node));
    estate.groups[role].resources.iter().any(|id| estate.resources[*id].is_disk())
        || was_frozen && estate.availability_group_in_role(role).is_some()
}

pub(super) fn add_split_brain_note(assessed: &AssessedRun<'_>, answer: &mut Answer) {
    let estate = assessed.estate();
    let overlaps = Vec::from_iter(
        assessed
            .run
            .overlaps
            .iter()
            .filter(|overlap| !estate.groups[overlap.role].is_available_storage)
            .filter(|one| one.to.is_none() || !is_fenced(assessed, one.role, one.node)),
    );
    let Some(longest) = overlaps
        .iter()
        .map(|overlap| (overlap.to.is_none(), overlap.to.map(|to| to.since(overlap.from))))
        .max()
    else {
        return;
    };
    answer.overlaps = overlaps.iter().map(|overlap| **overlap).collect();
    let roles: BTreeSet<String> = overlaps.iter().map(|overlap| format_role(estate, overlap.role)).collect();
    answer.add(Statement::new(
        LabelV1::Effect,
        format!(
            "split brain: both sides run {} {}, because {} does not know about the other owner",
            join_list(roles, "and"),
            longest.1.map_or("indefinitely".to_owned(), |time| format!("for {}", display_duration(time))),
            format_nodes(estate, overlaps.iter().map(|overlap| overlap.node).collect())
        ),
    ));
}

/// Returns true if a resource of another role runs in the same resource host process as the witness, so that a
/// hang of the witness would restart it.
fn shares_host_with_a_role(assessed: &AssessedRun<'_>, witness: ResourceId) -> bool {
    // The failure moves the witness, so the node that counts is the one from before.
    let (estate, world) = (assessed.estate(), assessed.initial_state);
    !estate.resources[witness].separate_monitor
        && estate.resources.pairs().any(|(id, one)| {
            !one.separate_monitor
                && !estate.groups[one.group].core
                && world.owner_of(estate, id) == world.owner_of(estate, witness)
        })
}

pub(super) fn add_unsimulated_health_checks(assessed: &AssessedRun<'_>, answer: &mut Answer) {
    let estate = assessed.estate();
    if assessed.run.assumptions.contains(&Assumption::LostWitnessShare)
        && estate.assumptions.has(assumed::LostWitnessShare::Fails)
        && estate.cluster.witness.is_some_and(|witness| shares_host_with_a_role(assessed, witness.resource))
    {
        answer.add(Statement::new(LabelV1::Note, "a lost share can also hang its health check and restart other roles; try `dll-hang` on the witness").weighing(Prominence::Verbose));
    }
    let Some(release) = estate.sql_server.filter(|release| *release < SqlVersion::Sql2012) else { return };
    for (hung, _) in estate
        .resources
        .pairs()
        .filter(|(one, info)| info.sql_health().is_some() && assessed.run.last.is_hung(estate, *one))
    {
        answer.lacks(format!(
            "whether the cluster detects that {} hangs; callboard does not know the health check of SQL \
             Server {release}",
            format_resource(estate, hung)
        ));
    }
}
