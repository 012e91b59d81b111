//! Decides which steps people are shown as one. The plan file keeps each step, and so does the script.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::ModeChange;
use callboard_text::like_groups::{Groups, MIN_FOLDED_GROUPS, describe_mode};
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::display_duration;
use callboard_text::tsql_blocks;
use callboard_validator::change::{ReplicaOperation, Setting, Value};

use super::join_with_and;
use crate::file::SqlActionV1;
use crate::model::{Fold, FoldKind, PlanDocument, ScriptStep};
use crate::planner::rehearsal::conditions::MAX_REDO_TIME;
use crate::planner::series::{self, Turn, Work};
use crate::planner::{Plan, SimulatedStep};

pub(super) fn find(plan: &Plan, steps: &[ScriptStep]) -> Vec<Fold> {
    // A group stands out if anything about its steps differs but the server that they run on.
    let looks = |turn: &Turn| {
        Vec::from_iter(turn.steps.clone().map(|at| {
            let (step, rehearsed) = (&steps[at], &plan.steps[at]);
            let outage = (step.downtime.map(display_duration), step.interrupts.len());
            let conditions = (step.requires.len(), step.results.len());
            (outage, conditions, undo_target(step, rehearsed), Vec::from_iter(rehearsed.checks.problems()))
        }))
    };
    let mut folds = Vec::new();
    for series in series::find(plan.steps.iter().map(|one| &one.step)) {
        for turns in series.chunk_by(|one, next| looks(one) == looks(next)) {
            let range = turns[0].steps.start..turns[turns.len() - 1].steps.end;
            if turns.len() >= MIN_FOLDED_GROUPS && steps[range.clone()].iter().all(is_one_statement) {
                let rollbacks = Vec::from_iter(looks(&turns[0]).into_iter().map(|(_, _, target, _)| target));
                folds.push(Fold {
                    has_one_rollback: rollbacks.iter().all(|target| *target == rollbacks[0]),
                    title: title(&turns[0].work, turns.len(), steps[range.start].is_on_way_back),
                    groups: turns.iter().map(|turn| turn.group.clone()).collect(),
                    kind: match turns[0].work[0] {
                        Work::FailOver { .. } => FoldKind::Failovers,
                        Work::SetMode { .. } => FoldKind::Modes,
                    },
                    steps: range,
                });
            }
        }
    }
    folds.extend(steps.chunk_by(is_repeated_by).filter(|same| same.len() > 1).map(|same| Fold {
        title: format!("{}, once for {} groups", same[0].title, same.len()),
        groups: Vec::new(),
        kind: FoldKind::Repeats,
        has_one_rollback: true,
        steps: same[0].id - 1..same[same.len() - 1].id,
    }));
    folds
}

/// The state to which the rollback of a step in a series returns its group.
#[derive(PartialEq)]
enum UndoTarget<'a> {
    Impossible,
    /// The step is part of a failback, which is finished instead.
    End,
    Mode(ModeChange),
    Owner(&'a Value),
}

fn undo_target<'a>(step: &ScriptStep, rehearsed: &'a SimulatedStep) -> UndoTarget<'a> {
    let change = rehearsed.step.last_change();
    match &change.setting {
        _ if step.no_way_back.is_some() => UndoTarget::Impossible,
        _ if step.is_on_way_back => UndoTarget::End,
        Setting::ReplicaTaskDone(task) if let ReplicaOperation::SetMode { from, .. } = task.operation => {
            UndoTarget::Mode(from)
        }
        _ => UndoTarget::Owner(&change.from),
    }
}

fn is_repeated_by(step: &ScriptStep, next: &ScriptStep) -> bool {
    let ([one], [other]) = (&step.changes[..], &next.changes[..]) else { return false };
    !one.sql.is_empty()
        && (&one.sql, &one.undo_sql) == (&other.sql, &other.undo_sql)
        && step.undo_obstacle().is_some() == next.undo_obstacle().is_some()
        && [step, next].iter().all(|step| step.simulated && step.interrupts.is_empty())
}

fn is_one_statement(step: &ScriptStep) -> bool {
    step.simulated
        && matches!(&step.changes[0].sql[..], [only] if only.statement.is_some() && only.awaits.is_none())
}

fn title(work: &[Work], count: usize, is_on_way_back: bool) -> String {
    let mut modes = Vec::new();
    for one in work {
        match one {
            Work::FailOver { node } if is_on_way_back => {
                return format!("Fail back {count} groups to {node}");
            }
            Work::FailOver { node } => return format!("Fail over {count} groups to {node}"),
            Work::SetMode { replica, to } => modes.push((replica, *to)),
        }
    }
    if let [(replica, _), rest @ ..] = &modes[..]
        && rest.iter().all(|(other, _)| other == replica)
    {
        let modes = Vec::from_iter(modes.iter().map(|(_, to)| describe_mode(*to)));
        return format!("Set {replica} to {} in {count} groups", modes.join(" and "));
    }
    let changes = modes.chunk_by(|one, next| one.1 == next.1).map(|alike| {
        format!(
            "{} to {}",
            join_with_and(alike.iter().map(|(replica, _)| replica)),
            describe_mode(alike[0].1)
        )
    });
    format!("Set {} in {count} groups", Vec::from_iter(changes).join(", "))
}

/// Names a setting, in a way that also fits many groups if it is one that each of them has.
pub fn name_setting(setting: &Setting) -> Line {
    let mut template = setting.clone();
    if let Setting::Owner(name)
    | Setting::State(name)
    | Setting::Property(name, _)
    | Setting::PossibleOwners(name) = &mut template
    {
        let object = std::mem::replace(name, GROUP.to_owned());
        return Line::sentence(&object, template.to_string());
    }
    if let (Setting::ReplicaTaskDone(task), Some(Work::SetMode { replica, to })) =
        (setting, series::work_of(setting))
    {
        let option = to.key_and_value().0.to_uppercase().replace('-', "_");
        return Line::sentence(
            &task.availability_group,
            format!("{option} of the replica {replica} of {GROUP}"),
        );
    }
    setting.to_string().into()
}

/// One step, or several that are shown as one.
#[derive(Clone, Copy)]
pub struct ShownStep<'a> {
    pub steps: &'a [ScriptStep],
    pub fold: Option<&'a Fold>,
    groups: &'a Groups,
}

impl PlanDocument {
    pub fn shown_steps(&self) -> Vec<ShownStep<'_>> {
        let (mut shown, mut at) = (Vec::new(), 0);
        while at < self.steps.len() {
            let fold = self.folds.iter().find(|fold| fold.steps.start == at);
            let end = fold.map_or(at + 1, |fold| fold.steps.end);
            shown.push(ShownStep { steps: &self.steps[at..end], fold, groups: &self.groups });
            at = end;
        }
        shown
    }
}

impl<'a> ShownStep<'a> {
    pub fn first(self) -> &'a ScriptStep {
        &self.steps[0]
    }

    pub(crate) fn last(self) -> &'a ScriptStep {
        &self.steps[self.steps.len() - 1]
    }

    /// Returns the fold, if each of its steps has work of its own.
    pub fn series(self) -> Option<&'a Fold> {
        self.fold.filter(|fold| fold.kind != FoldKind::Repeats)
    }

    pub fn number(self) -> String {
        match self.fold {
            Some(_) => format!("{}-{}", self.first().id, self.last().id),
            None => self.first().id.to_string(),
        }
    }

    pub fn title(self) -> &'a str {
        self.fold.map_or(&self.first().title, |fold| &fold.title)
    }

    pub fn execution(self) -> String {
        if self.fold.is_none() {
            return self.first().describe_execution();
        }
        let servers: BTreeSet<&str> = self.steps.iter().map(|step| &*step.changes[0].sql[0].server).collect();
        let how = if self.first().is_sql() { "T-SQL" } else { "manual" };
        format!("{how} on {}", Vec::from_iter(servers).join(", "))
    }

    pub fn interruption(self) -> String {
        match self.fold.map(|_| self.first().downtime) {
            Some(Some(time)) => format!("each ({})", display_duration(time)),
            Some(None) => "each (no fixed time)".to_owned(),
            None => self.first().interruption.clone(),
        }
    }

    /// Says how its steps are taken back, without who does it.
    pub fn undo_summary(self) -> &'a str {
        if self.fold.is_none_or(|fold| fold.has_one_rollback) {
            &self.first().undo_summary
        } else {
            "back to the old modes"
        }
    }

    /// Returns the groups that "each group" means in its lines.
    pub(crate) fn groups(self) -> Groups {
        self.series().map_or_else(|| self.groups.clone(), |fold| self.groups.only(&fold.groups))
    }

    /// Collects lines of its steps, and says once what they say of each group.
    pub fn sentences(self, of: impl Fn(&ScriptStep) -> Vec<Line>) -> Vec<String> {
        self.groups().fold(self.steps.iter().flat_map(of))
    }

    /// A failure in the steps between the first and the last does some of each.
    pub fn failures(self) -> Vec<String> {
        if self.series().is_none() {
            return self.last().failures.clone();
        }
        let of =
            |step: &'a ScriptStep| step.failures.iter().map(move |text| format!("Step {}: {text}", step.id));
        of(self.first()).chain(of(self.last())).collect()
    }

    /// Returns one block of T-SQL for each server of a fold.
    pub fn blocks(self, is_undo: bool) -> Vec<SqlActionV1> {
        let Some(fold) = self.series() else { return Vec::new() };
        let mut work = Vec::new();
        for (group, steps) in fold.groups.iter().zip(self.steps.chunks(self.steps.len() / fold.groups.len()))
        {
            let changes = steps.iter().flat_map(|step| &step.changes);
            let actions = changes.flat_map(|change| if is_undo { &change.undo_sql } else { &change.sql });
            work.extend(
                actions.filter_map(|one| Some((&*one.server, group.as_str(), one.statement.as_deref()?))),
            );
        }
        if is_undo {
            work.reverse();
        }
        work.sort_by_key(|(server, ..)| *server);
        let block = |work: &[(&str, &str, &str)]| {
            let server = work[0].0;
            let statements = Vec::from_iter(work.iter().map(|(_, group, statement)| (*group, *statement)));
            let text = if fold.kind == FoldKind::Failovers {
                tsql_blocks::failovers(server, &statements, MAX_REDO_TIME)
            } else {
                tsql_blocks::on_primary(server, &statements)
            };
            SqlActionV1::run(server, text)
        };
        work.chunk_by(|one, next| one.0 == next.0).map(block).collect()
    }
}
