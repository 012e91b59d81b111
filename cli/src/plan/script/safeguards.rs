//! Renders the targets of a plan, and the moves and hazards of its steps.

use super::{flag, table_list, text_entries};
use crate::json::plan::{GuardedMove, MoveKind, MoveTarget, PlacementHazard, StepSafeguards};

pub(super) fn targets_to_powershell(targets: &[MoveTarget]) -> Vec<String> {
    if targets.is_empty() {
        return Vec::new();
    }
    let mut lines = vec!["    Targets   = @(".to_owned()];
    for (at, target) in targets.iter().enumerate() {
        let texts = text_entries([
            ("Role", Some(&target.role)),
            ("Node", Some(&target.node)),
            ("Group", target.replica.as_ref().map(|[group, _]| group)),
            ("Server", target.replica.as_ref().map(|[_, server]| server)),
            ("Command", Some(&target.command.to_string())),
        ]);
        lines.push(format!("        @{{  {texts}      # target {at}"));
        let checks = target.checks.iter().map(|check| {
            let what = text_entries([("What", Some(&check.what))]);
            format!("{what}; Find = {{ {} }}{}", check.find, flag(!check.is_vital, "IsMinor"))
        });
        lines.extend(table_list("Checks", checks).map(|list| format!("            {list}")));
        lines.push("        }".to_owned());
    }
    lines.push("    )".to_owned());
    lines
}

pub(super) fn step_entries(safeguards: &StepSafeguards) -> impl Iterator<Item = String> {
    let StepSafeguards { forward, undo, .. } = safeguards;
    let lists = [
        table_list("Moves", forward.moves.iter().map(move_entries)),
        table_list("UndoMoves", undo.moves.iter().map(move_entries)),
        table_list("Hazards", forward.hazards.iter().map(hazard_entries)),
        table_list("UndoHazards", undo.hazards.iter().map(hazard_entries)),
    ];
    lists.into_iter().flatten().map(|list| format!("        {list}"))
}

fn move_entries(one: &GuardedMove) -> String {
    let targets = Vec::from_iter(one.targets.iter().map(usize::to_string)).join(", ");
    let kind = match &one.kind {
        MoveKind::Direct => String::new(),
        MoveKind::Drain(node) => format!("; {}", text_entries([("Drained", Some(node))])),
        MoveKind::Restart => flag(true, "IsRestart"),
    };
    format!("Targets = @({targets}){kind}{}", flag(one.is_failback, "IsFailback"))
}

fn hazard_entries(hazard: &PlacementHazard) -> String {
    let texts = text_entries([("On", hazard.node.as_ref()), ("Harm", Some(&hazard.harm))]);
    format!("Target = {}; {texts}{}", hazard.home, flag(!hazard.is_vital, "IsMinor"))
}
