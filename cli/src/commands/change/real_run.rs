//! `apply --backend powershell`: tests today's cluster, and then runs as much of the script as that allows.

use std::path::Path;

use callboard_plan::script::plan_hash_in;
use callboard_plan::stops::{StopCause, held_steps};
use callboard_text::phrases::to_sentence;
use callboard_text::printable;
use callboard_validator::change::Value;

use super::collector::collect;
use super::evidence::{Evidence, EvidenceOptions};
use super::powershell::{ScriptOptions, ask_for_confirmation, run_change_script};
use super::retest::RunState;
use super::script_folder::{CHANGE_SCRIPT_FILE, read, write_script};
use super::stored::{LoadedPlan, Refusal};
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::answer::progress::describe_position;
use crate::answer::{Priority, Statement};
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::io::Io;
use crate::json::apply::ApplyResultV1;
use crate::json::parts::LabelV1;
use crate::notices::{Notice, PendingNotices};
use crate::progress::ProgressLine;

const GOES_ON: &str =
    "The change has begun, so the script goes on, but starts no further move or outage while that lasts.";

pub(super) struct RealRun<'a> {
    pub(super) stored: &'a mut LoadedPlan,
    pub(super) folder: &'a Path,
    pub(super) current: Option<&'a Path>,
    pub(super) evidence: EvidenceOptions,
    pub(super) options: &'a ScriptOptions,
}

/// The result of testing the cluster once.
struct Check {
    /// The sentences to show before the script starts.
    remarks: Vec<String>,
    decision: Decision,
}

enum Decision {
    Go,
    /// It may run only because of `--unchecked`, for this reason.
    Unchecked(String),
    /// There is no export, for this reason. The run has begun, so it goes on until it reaches one of these steps.
    Finish(String, Vec<usize>, Refusal),
    /// The run has begun, so it goes on until it reaches one of these steps.
    StopBefore(Vec<usize>, Refusal),
    Refuse(Refusal),
}

impl RealRun<'_> {
    /// Returns the result, and its answer unless the script has run and reports by itself.
    pub(super) fn run(mut self, io: &mut Io<'_>) -> Result<(ApplyResultV1, Option<ApplyAnswer>), Error> {
        if self.options.undo {
            self.stored.run_state = RunState::Unguarded;
        }
        let mut shown = Vec::new();
        let mut decision = self.check(io)?.show(&mut shown, io)?;
        if let Decision::Refuse(refusal) = decision {
            let mut result = refusal.to_json(&self.stored.document);
            result.checks = shown;
            return Ok((result, Some(refusal.answer)));
        }
        write_script(self.stored, self.folder, None, io)?;
        ask_for_confirmation(&self.stored.document, self.options, io)?;
        let mut result = self.run_script(self.options, &decision)?;
        // By now the script has waited for restarts, synchronization and redo, which may have been the only trouble.
        while let (Some(step), Some(refusal)) = (result.stopped_before, decision.reason_to_stop()) {
            let can_collect = self.current.is_none() && !self.options.what_if;
            let next = if can_collect { Some(self.check(io)?.show(&mut shown, io)?) } else { None };
            let reason = match &next {
                Some(Decision::Go) => None,
                None | Some(Decision::Unchecked(_) | Decision::Finish(..)) => Some(refusal),
                Some(Decision::StopBefore(held, again)) => held.contains(&step).then_some(again),
                Some(Decision::Refuse(again)) => Some(again),
            };
            if let Some(reason) = reason {
                let way_out = self.stored.describe_way_out(step).map(|one| one.to_sentence());
                result.explain_stop(reason.to_json(&self.stored.document), way_out);
                break;
            }
            decision = next.unwrap_or(decision);
            result = self.run_script(self.options, &decision)?.after(result);
        }

        match &decision {
            Decision::Unchecked(why) => result.mark_unchecked(why, true),
            Decision::Finish(why, ..) => result.mark_unchecked(why, false),
            Decision::Go | Decision::StopBefore(..) | Decision::Refuse(_) => {}
        }
        result.checks = shown;
        Ok((result, None))
    }

    fn run_script(&self, options: &ScriptOptions, decision: &Decision) -> Result<ApplyResultV1, Error> {
        let script = self.folder.join(CHANGE_SCRIPT_FILE);
        let is_unchecked = matches!(decision, Decision::Unchecked(_));
        run_change_script(&script, &self.stored.document, options, decision.held(), is_unchecked)
    }

    fn check(&mut self, io: &mut Io<'_>) -> Result<Check, Error> {
        if let Some(refusal) = self.stored.check_approval() {
            return Ok(Check { remarks: Vec::new(), decision: Decision::Refuse(refusal) });
        }
        if let Some(export) = self.current {
            return self.check_export(self.evidence.for_given(export), io);
        }
        if self.options.undo {
            return Ok(Check { remarks: Vec::new(), decision: Decision::Go });
        }
        let progress = ProgressLine::start("collecting today's cluster", &io.progress);
        let collected = collect(self.folder, self.options, io.clock.now());
        drop(progress);
        let checked = collected.and_then(|export| {
            let mut check = self
                .check_export(self.evidence.for_collected(&export), io)
                .map_err(|error| format!("the collector's file cannot be used ({error})"))?;
            check.remarks.insert(0, format!("Collected {}.", portable_file_name(&export)));
            Ok(check)
        });
        checked.or_else(|why| self.decide_without_export(&why, io))
    }

    /// Lets only `--unchecked` start a change. One that has begun may restore and finish.
    fn decide_without_export(&mut self, why: &str, io: &mut Io<'_>) -> Result<Check, Error> {
        let advice =
            "run collect.ps1 yourself, signed if this server requires that, and pass its file with --current";
        let statements = [
            Statement::new(LabelV1::Problem, why),
            Statement::next(
                Priority::Proceed,
                format!("{advice}; to go on without a check, add --unchecked"),
            ),
        ];
        let answer =
            ApplyAnswer::new(Applied::Unchecked, "today's cluster could not be checked").with(statements);
        let refusal = Refusal { answer, differences: Vec::new() };

        let decision = if self.evidence.unchecked {
            match self.stored.check_runnable(None, io)? {
                Err(refusal) if !self.has_begun(None, io)? => Decision::Refuse(refusal),
                Ok(_) | Err(_) => Decision::Unchecked(why.to_owned()),
            }
        } else if self.has_begun(None, io)? {
            let held = held_steps(&self.stored.rehearsed_plan, &self.stored.document, StopCause::Unproved);
            Decision::Finish(why.to_owned(), held, refusal)
        } else {
            return Ok(Check { remarks: Vec::new(), decision: Decision::Refuse(refusal) });
        };

        let has_scenarios = !self.stored.document.scenarios.is_empty();
        let scenarios = if has_scenarios { ", and the plan's scenarios did not run on it" } else { "" };
        let mut remarks = vec![format!("Warning: {why}, so today's cluster was not checked{scenarios}.")];
        remarks.push(format!("To check it, {advice}."));
        remarks.extend(matches!(decision, Decision::Finish(..)).then(|| GOES_ON.to_owned()));
        remarks.extend(self.stored.describe_cautions().iter().map(Statement::to_sentence));
        Ok(Check { remarks, decision })
    }

    /// The warnings of the import belong to the result too.
    fn check_export(&mut self, evidence: Evidence<'_>, io: &mut Io<'_>) -> Result<Check, Error> {
        let others = io.notices.replace(PendingNotices::default());
        let check = self.decide(evidence, io);
        let notices = std::mem::replace(&mut io.notices, others).unwrap_or_default().take_for_answer();
        let mut check = check?;
        check.remarks.extend(notices.iter().map(Notice::to_string));
        Ok(check)
    }

    fn decide(&mut self, evidence: Evidence<'_>, io: &mut Io<'_>) -> Result<Check, Error> {
        let refusal = match self.stored.check_runnable(Some(evidence), io)? {
            Ok(progress) => {
                let statements = progress.remarks.into_iter().chain(self.stored.describe_cautions());
                let position = describe_position(&self.stored.document, progress.done, &progress.unseen);
                let mut remarks = vec![to_sentence(&(position + &progress.reservation))];
                remarks.extend(statements.map(|one| one.to_sentence()));
                let decision = match progress.is_unchecked {
                    true => Decision::Unchecked("the export lacks facts that a move needs".to_owned()),
                    false => Decision::Go,
                };
                return Ok(Check { remarks, decision });
            }
            Err(refusal) => refusal,
        };
        let unread = refusal.differences.iter().filter(|one| one.found == Value::Unknown.to_string()).count();
        if self.current.is_none() && unread > 0 && unread == refusal.differences.len() {
            return self.decide_without_export(
                "the collector could not read the settings that the plan changes",
                io,
            );
        }
        let state = std::mem::replace(&mut self.stored.run_state, RunState::Unguarded);
        let without_scenarios = self.stored.check_runnable(Some(evidence), io);
        self.stored.run_state = state;
        let done = without_scenarios?.ok().map(|progress| progress.done);
        if self.options.undo || !self.has_begun(done, io)? {
            return Ok(Check { remarks: Vec::new(), decision: Decision::Refuse(refusal) });
        }
        self.stored.run_state = RunState::Begun;
        let cause = if done.is_some() { StopCause::Unproved } else { StopCause::Cluster };
        let held = held_steps(&self.stored.rehearsed_plan, &self.stored.document, cause);
        // A step with several changes may be half made, which only the script can tell.
        let next = done.and_then(|done| self.stored.document.steps.get(done));
        if let Some(step) = next.filter(|step| held.contains(&step.id) && step.changes.len() == 1) {
            let answer = refusal.answer.with(self.stored.describe_way_out(step.id));
            return Ok(Check {
                remarks: Vec::new(),
                decision: Decision::Refuse(Refusal { answer, ..refusal }),
            });
        }
        let mut remarks = refusal.answer.facts();
        remarks.push(GOES_ON.to_owned());
        Ok(Check { remarks, decision: Decision::StopBefore(held, refusal) })
    }

    /// `done` is the number of finished steps, if an export shows it. Otherwise the script is asked, if it is here.
    fn has_begun(&self, done: Option<usize>, io: &mut Io<'_>) -> Result<bool, Error> {
        let has_script =
            plan_hash_in(&read(&self.folder.join(CHANGE_SCRIPT_FILE))) == Some(&self.stored.document.hash);
        // A preview is worth its time only if its answer can make a difference.
        if done.is_some() || !has_script || self.stored.has_begun(0) == self.stored.has_begun(1) {
            return Ok(self.stored.has_begun(done.unwrap_or(0)));
        }
        write_script(self.stored, self.folder, None, io)?;
        Ok(self.run_script(&self.options.to_preview(), &Decision::Go)?.changes_made > Some(0))
    }
}

impl Check {
    /// Prints the remarks that have not been `shown` yet.
    fn show(self, shown: &mut Vec<String>, io: &mut Io<'_>) -> Result<Decision, Error> {
        for remark in self.remarks {
            let line = printable(&remark).into_owned();
            if !shown.contains(&line) {
                writeln!(io.err, "{line}")?;
                shown.push(line);
            }
        }
        Ok(self.decision)
    }
}

impl Decision {
    fn held(&self) -> &[usize] {
        if let Decision::StopBefore(held, _) | Decision::Finish(_, held, _) = self { held } else { &[] }
    }

    fn reason_to_stop(&self) -> Option<&Refusal> {
        if let Decision::StopBefore(_, refusal) | Decision::Finish(_, _, refusal) = self {
            Some(refusal)
        } else {
            None
        }
    }
}
