//! The checks of targets and of the placement of roles, as a person makes them.

use std::collections::BTreeSet;

use callboard_text::line::{GROUP, Line};

use crate::model::PlanDocument;
use crate::model::safeguards::{GuardedMove, PlacementHazard, Safeguards};
use crate::planner::rehearsal::directed::MoveKind;

/// A step with more targets refers to a section of its own, which all such steps share.
const MAX_TARGETS_IN_STEP: usize = 4;

pub(super) const SHARED_SECTION: &str = "What each role needs on a node";

/// Returns the checks before a step, or before its rollback.
pub(super) fn check_lines(plan: &PlanDocument, safeguards: &Safeguards, is_undo: bool) -> Vec<Line> {
    let hazards = safeguards.hazards.iter().map(|hazard| hazard_line(plan, hazard, is_undo));
    let moves = safeguards.moves.iter().flat_map(|one| move_lines(plan, one, is_undo || one.is_failback));
    // A step has this among its own conditions, but its rollback does not.
    let arrivals = safeguards.moves.iter().filter(|one| is_undo && !matches!(one.kind, MoveKind::Restart));
    let nodes = BTreeSet::from_iter(
        arrivals.flat_map(|one| &one.targets).map(|at| &plan.safeguards.targets[*at].node),
    );
    let restarts = nodes.into_iter().map(|node| Line::from(format!("Pending restart of {node}: none")));

    hazards.chain(restarts).chain(moves).map(|line| line.between("Before: ", "")).collect()
}

fn hazard_line(plan: &PlanDocument, hazard: &PlacementHazard, is_undo: bool) -> Line {
    let home = &plan.safeguards.targets[hazard.home];
    let place = hazard
        .node
        .as_ref()
        .map_or_else(|| format!("has left {}", home.node), |node| format!("runs on {node}"));
    let advice = if hazard.is_vital || !is_undo {
        format!("move it back to {} before this step", home.node)
    } else {
        "you can go on, with a warning".to_owned()
    };
    Line::sentence(&home.role, format!("If {GROUP} {place}, {advice}: {}.", hazard.harm))
}

fn move_lines(plan: &PlanDocument, one: &GuardedMove, is_way_back: bool) -> Vec<Line> {
    if one.targets.len() > MAX_TARGETS_IN_STEP {
        return vec![
            format!(
                "Each node that may have to start a role in this step is ready: see \"{SHARED_SECTION}\"."
            )
            .into(),
        ];
    }
    let mut lines = Vec::new();
    for target in one.targets.iter().map(|at| &plan.safeguards.targets[*at]) {
        let place = match &one.kind {
            MoveKind::Direct => None,
            MoveKind::Drain(node) => Some(node),
            MoveKind::Restart => Some(&target.node),
        };
        let condition = place.map(|node| format!("If {} is on {node}: ", target.role));
        lines.extend(target.checks.iter().map(|check| {
            let remark =
                if is_way_back && !check.is_vital { " If not, you can go on, and fix it later." } else { "" };
            check.by_hand.between(condition.as_deref().unwrap_or_default(), remark)
        }));
    }
    lines
}

pub(super) fn shared_lines(plan: &PlanDocument) -> Vec<String> {
    let both = plan.safeguards.steps.iter().flat_map(|step| [&step.forward, &step.undo]);
    let large = both.flat_map(|one| &one.moves).filter(|one| one.targets.len() > MAX_TARGETS_IN_STEP);
    let targets = BTreeSet::from_iter(large.flat_map(|one| &one.targets))
        .into_iter()
        .map(|at| &plan.safeguards.targets[*at]);
    plan.groups.fold(targets.flat_map(|target| {
        target.checks.iter().map(|check| check.by_hand.between(&format!("For {}: ", target.role), ""))
    }))
}

/// Returns the checks of the failback of a DR test, which must pass before the test starts.
pub(super) fn way_home_lines(plan: &PlanDocument) -> Vec<String> {
    let steps = plan.steps.iter().filter(|step| step.is_on_way_back);
    let lines = steps
        .flat_map(|step| &plan.safeguards.of(step).forward.moves)
        .flat_map(|one| move_lines(plan, one, true));
    plan.groups.fold(lines.map(|line| line.between("For the failback: ", "")))
}

/// Returns the line that asks for a fresh export and a report, if the plan restarts a node.
pub(super) fn restarted_lines(plan: &PlanDocument) -> Vec<String> {
    let advice = "The cluster can fail over again: make a fresh export, and run callboard report on it. A restart can \
                  leave a node without a service, a folder or a certificate.";
    Vec::from_iter((!plan.safeguards.restarted.is_empty()).then(|| advice.to_owned()))
}

/// Says which roles must move back before a rollback, and how.
pub(super) fn rollback_lines(plan: &PlanDocument) -> Vec<String> {
    let hazards = plan.safeguards.steps.iter().flat_map(|step| &step.undo.hazards);
    let homes = BTreeSet::from_iter(hazards.filter(|hazard| hazard.is_vital).map(|hazard| hazard.home));
    let notice = "If a role has failed over, move it back before you roll back. -Undo checks that first.";
    let commands =
        homes.iter().map(|at| plan.safeguards.targets[*at].command.between("To move it back: ", ""));
    let notice = (!homes.is_empty()).then(|| notice.to_owned());
    notice.into_iter().chain(plan.groups.fold(commands)).collect()
}
