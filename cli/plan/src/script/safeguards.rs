//! Renders the targets and voters of a plan, and the kinds, moves and hazards of its steps.

use super::{flag, list_literal, table_list, text_entries};
use crate::model::PlanDocument;
use crate::model::safeguards::{
    GuardedMove, Handover, MoveTarget, PlacementHazard, PlanSafeguards, PrimaryWork, StepSafeguards,
};
use crate::planner::rehearsal::directed::MoveKind;
use crate::planner::rehearsal::routine::Routine;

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
        ]) + &flag(target.accepts_pending_restart, "AcceptsRestart");
        lines.push(format!("        @{{  {texts}      # target {at}"));
        let checks = target.checks.iter().map(|check| {
            let what = text_entries([("What", Some(&check.what))]);
            let flags = flag(!check.is_vital, "IsMinor") + &flag(check.is_late, "IsLate");
            format!("{what}; Find = {{ {} }}{flags}", check.find)
        });
        lines.extend(table_list("Checks", checks).map(|list| format!("            {list}")));
        lines.push("        }".to_owned());
    }
    lines.push("    )".to_owned());
    lines
}

/// Renders the flags of `$Plan` that bring the checks of new replicas, builds, downtime, partners and resumed nodes into a script.
pub(super) fn check_flags(plan: &PlanDocument) -> impl Iterator<Item = String> {
    let PlanSafeguards { steps, installations, .. } = &*plan.safeguards;
    let names_update =
        plan.steps.iter().flat_map(|step| &step.changes).any(|one| one.read.reads_named_update());
    let is_pause =
        |step: &StepSafeguards| matches!(step.routine, Some(Routine::Drain { .. } | Routine::Resume { .. }));

    let flags = [
        ("AddsReplicas", steps.iter().flat_map(|step| &step.primary_work).any(|work| work.is_new)),
        ("HasPrimaryWork", steps.iter().any(|step| step.primary_work.is_some())),
        ("ChecksBuilds", names_update && !installations.is_empty()),
        ("HasDowntime", steps.iter().any(|step| !step.offline.is_empty())),
        ("HasPartners", steps.iter().any(|step| !step.partners.is_empty())),
        ("MovesSpns", steps.iter().any(|step| !step.hosts_awaiting_spns.is_empty())),
        ("PausesNodes", steps.iter().any(is_pause)),
    ];
    flags.into_iter().filter(|(_, is_set)| *is_set).map(|(key, _)| format!("    {key} = $true"))
}

/// Renders the entries of `$Plan` with which a script finds its way out of a disturbed run.
pub(super) fn way_out_entries(safeguards: &PlanSafeguards) -> Vec<String> {
    let PlanSafeguards { voters, restarted, new_nodes, old_nodes, roles_losing_listener, .. } = safeguards;
    let mut lines =
        vec!["    HasWayOut = $true".to_owned(), format!("    Nodes     = {}", list_literal(&voters.nodes))];
    if voters.witness.is_some() {
        lines.push(format!("    {}", text_entries([("Witness  ", voters.witness.as_ref())])));
    }
    lines.extend(safeguards.changes_nodes().then(|| "    ChangesNodes = $true".to_owned()));
    for (key, names) in
        [("NewNodes ", new_nodes), ("OldNodes ", old_nodes), ("Listeners", roles_losing_listener)]
    {
        lines.extend((!names.is_empty()).then(|| format!("    {key} = {}", list_literal(names))));
    }
    if !restarted.is_empty() {
        lines.push(format!(
            "    Restarted = @({})      # the targets that are read at the end",
            join_positions(restarted)
        ));
    }
    lines
}

pub(super) fn handover_entry(Handover { first, second, step }: &Handover) -> String {
    format!(
        "    Handover  = @{{ {}; Step = {step} }}",
        text_entries([("First", Some(first)), ("Second", Some(second))])
    )
}

fn primary_work_entries(work: &PrimaryWork) -> String {
    text_entries([
        ("Role", Some(&work.role)),
        ("Group", Some(&work.group)),
        ("Primary", Some(&work.primary)),
        ("Server", work.secondary.as_ref()),
        ("Database", work.database.as_ref()),
    ]) + &flag(work.is_new, "IsNew")
        + &flag(work.is_option, "IsOption")
}

/// Renders the kind of a routine step, its objects, and the directions in which it restores something.
pub(super) fn routine_entries(safeguards: &StepSafeguards) -> Option<String> {
    let of_node = |node| text_entries([("Node", Some(node))]);
    let (kind, objects) = match safeguards.routine.as_ref()? {
        Routine::Drain { node } => ("Drain", of_node(node)),
        Routine::Update { node } => ("Update", of_node(node)),
        Routine::Resume { node } => ("Resume", of_node(node)),
        Routine::Move { role, group } => {
            ("Move", text_entries([("Role", Some(role)), ("Group", group.as_ref())]))
        }
        Routine::Mode(replica) => {
            let names = text_entries([
                ("Role", Some(&replica.role)),
                ("Group", Some(&replica.group)),
                ("Server", Some(&replica.server)),
                ("Node", Some(&replica.node)),
            ]);
            ("Mode", names + &flag(replica.accepts_newer_version, "AcceptsNewer"))
        }
    };

    let flags =
        flag(safeguards.forward.restores, "Restores") + &flag(safeguards.undo.restores, "UndoRestores");
    Some(format!("        Kind = '{kind}'; {objects}{flags}"))
}

fn join_positions(targets: &[usize]) -> String {
    Vec::from_iter(targets.iter().map(usize::to_string)).join(", ")
}

pub(super) fn step_entries(safeguards: &StepSafeguards) -> impl Iterator<Item = String> {
    let StepSafeguards {
        forward,
        undo,
        offline,
        primary_work,
        passing_node,
        final_check,
        undo_check,
        hosts_awaiting_spns,
        ..
    } = safeguards;
    let lists = [
        final_check.as_ref().map(|task| text_entries([("FinalCheck", Some(task))])),
        undo_check.as_ref().map(|task| text_entries([("UndoCheck", Some(task))])),
        (!hosts_awaiting_spns.is_empty())
            .then(|| format!("SpnHosts = {}", list_literal(hosts_awaiting_spns))),
        passing_node.as_ref().map(|node| text_entries([("OnNode", Some(node))])),
        (!offline.is_empty()).then(|| format!("Offline = {}", list_literal(offline))),
        table_list("OnPrimary", primary_work.iter().map(primary_work_entries)),
        table_list("Moves", forward.moves.iter().map(move_entries)),
        table_list("UndoMoves", undo.moves.iter().map(move_entries)),
        table_list("Hazards", forward.hazards.iter().map(hazard_entries)),
        table_list("UndoHazards", undo.hazards.iter().map(hazard_entries)),
    ];
    lists.into_iter().flatten().map(|list| format!("        {list}"))
}

fn move_entries(one: &GuardedMove) -> String {
    let targets = join_positions(&one.targets);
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
