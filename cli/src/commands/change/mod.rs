//! `plan`, `apply` and `gate`, and the stored plan that the last two share.

pub(crate) mod apply;
pub(crate) mod gate;
pub(crate) mod plan;
mod powershell;

use std::path::Path;

use callboard_validator::change::{Description, LiveCluster, Setting, Value};
use callboard_validator::files::Origin;

use super::described;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::output::apply::{ApplyV1, DifferenceV1};
use crate::output::plan::OriginV1;
use crate::output::plan::PlanV1;
use crate::plan::planner::{Plan, other_cluster, position};
use crate::{exports, inputs};

/// In place of a value that may hold a password.
const HIDDEN: &str = "not shown";

/// A plan from a file, rehearsed again.
struct Stored {
    name: String,
    plan: Plan,
    made: PlanV1,
}

impl Stored {
    fn read(path: &Path, io: &mut Io<'_>) -> Result<Stored, Error> {
        io.keep_input();
        let name = inputs::file(path, io)?;
        let unreadable = |why: &str| Error::Unreadable { name: name.clone(), why: why.to_owned() };
        let mut stored: serde_json::Map<_, _> =
            serde_json::from_str(&inputs::text(&name, Origin::Typed, io)?).unwrap_or_default();
        if stored.get("schema").is_none_or(|schema| schema != "plan/1") {
            return Err(unreadable(
                "it is not a whole plan; make one with `callboard plan CURRENT DESIRED -o plan.json`",
            ));
        }
        let origin: OriginV1 = serde_json::from_value(stored.get("origin").cloned().unwrap_or_default())
            .map_err(|_| unreadable("it does not carry its estates; make the plan again"))?;
        let plan = origin.plan()?;
        let made = PlanV1::of(&plan, origin);
        stored.remove("answer");
        if serde_json::to_value(&made).ok() != Some(stored.into()) {
            return Err(unreadable(
                "it is not what its estates lead to: it was edited, or made by another version of callboard; make the plan again",
            ));
        }
        Ok(Stored { name, plan, made })
    }

    /// How many steps are done by an export, or why the plan must not run.
    fn may_run(&self, export: Option<&Path>, io: &mut Io<'_>) -> Result<Result<usize, ApplyV1>, Error> {
        let refusal =
            |exit: Exit, lines: &[String]| ApplyV1::untouched(&self.made, 0, exit.code().into(), lines);
        if !self.made.gate.open {
            let lines: Vec<String> = ["The gate of this plan is closed.".to_owned()]
                .into_iter()
                .chain(self.made.gate.reasons().cloned())
                .collect();
            return Ok(Err(refusal(Exit::Failed, &lines)));
        }
        let Some(export) = export else { return Ok(Ok(0)) };
        for path in inputs::expanded(&[export.to_owned()]) {
            if let Some(doubt) = exports::doubts(&path, io)?.first() {
                return Ok(Err(refusal(
                    Exit::Stale,
                    &[
                        "The exports leave open how the cluster stands. Export again, into an empty folder."
                            .to_owned(),
                        format!("  {doubt}"),
                    ],
                )));
            }
        }
        let (export, start) = (described(export, io)?, self.plan.start.description());
        if let Some((found, planned)) = other_cluster(&export, start) {
            return Ok(Err(refusal(
                Exit::Stale,
                &[format!("The export is of the cluster {found}. The plan is for {planned}.")],
            )));
        }
        let export = LiveCluster::new(
            export.with_keys_of(&[start, self.plan.end.description()]),
            Description::default(),
        )?;
        Ok(position::of(&self.plan, &export).map_err(|all| {
            let first = if all.iter().all(|one| one.found == Value::Unknown) { "The export does not show how far the plan has come. Run collect.ps1 on each node, and name the folder." } else { "The plan is stale: the export fits none of its points." };
            let differences: Vec<DifferenceV1> = all.iter().map(|one| {
                let shown = |value: &Value| if matches!(one.setting, Setting::Property(_, property) if property.may_hold_password()) { HIDDEN.to_owned() } else { value.to_string() };
                DifferenceV1 { setting: one.setting.to_string(), expected: shown(&one.expected), found: shown(&one.found) }
            }).collect();
            let line = |one: &DifferenceV1| match one.expected.as_str() {
                HIDDEN => format!("  {}: differs; it may hold a password, and is not shown", one.setting),
                expected => format!("  {}: should be {expected}, is {}", one.setting, one.found),
            };
            let lines: Vec<String> = [first.to_owned()].into_iter().chain(differences.iter().map(line)).collect();
            let mut result = refusal(Exit::Stale, &lines);
            result.differences = differences;
            result
        }))
    }

    fn progress(&self, done: usize) -> String {
        match self.made.steps.get(done) {
            Some(next) => format!(
                "The export fits the plan. Next is step {} of {}: {}.",
                next.id,
                self.made.steps.len(),
                next.title
            ),
            None => "The export fits the end of the plan: nothing is left to do.".to_owned(),
        }
    }
}
