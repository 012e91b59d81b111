//! Judges a fresh export: how far the plan has come, and whether its remaining steps may run.

use std::collections::BTreeSet;

use callboard_plan::document::RecheckTexts;
use callboard_plan::document::folds::name_setting;
use callboard_plan::planner::position::{self, Position};
use callboard_plan::planner::position::{Unfinished, find_unfinished_seeding};
use callboard_plan::planner::recheck::Recheck;
use callboard_plan::planner::repaired::SettingMismatch;
use callboard_plan::planner::unseen_work::UnseenWork;
use callboard_plan::stops::{StopCause, held_steps};
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_text::line::{LIKEWISE, Line};
use callboard_text::phrases::{display_host, name_few, quoted_name};
use callboard_validator::change::{LiveCluster, Setting, Value};

use super::evidence::{Evidence, Lack};
use super::stored::{LoadedPlan, PASSWORD_PLACEHOLDER, Progress, Refusal};
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::answer::phrases::origin::new_import_warnings;
use crate::answer::phrases::plan_reasons::state_reason;
use crate::answer::progress::{state_faults, state_unmet_faults, state_unseen_work};
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::answer::{Priority, Statement};
use crate::error::Error;
use crate::json::apply::SettingMismatchV1;
use crate::json::parts::LabelV1;

impl LoadedPlan {
    /// Judges the export as it is, and needs no state of the run. If it refuses a run that has begun,
    /// `apply --backend powershell` lets the script wait for restarts, synchronization and redo, and asks again.
    pub(super) fn judge_export(
        &self,
        export: &LiveCluster,
        pending_restarts: &[String],
        evidence: Evidence<'_>,
    ) -> Result<Result<Progress, Refusal>, Error> {
        let plan = &self.rehearsed_plan;
        let position = position::locate(plan, export);
        let refusal = if !position.mismatches.is_empty() {
            self.refuse_stale_plan(&position, export)
        } else if let Some(node) =
            position::find_blocking_pending_restart(plan, position.done, pending_restarts)
        {
            let next = Statement::next(Priority::Proceed, format!("restart {node}, and export again"));
            Refusal::stale(format!("the plan relies on {node}, which has a restart pending"), [next])
        } else {
            return self.rehearse_rest(&position, export, evidence);
        };
        // Whoever mends that should not learn of the next problem only from the next export.
        let told = BTreeSet::from_iter(position.mismatches.iter().flat_map(causes_of_mismatch));
        let faults = state_faults(&Recheck::find_faults(plan, &position, export), &told, LabelV1::Problem);
        Ok(Err(Refusal { answer: refusal.answer.with(faults), ..refusal }))
    }

    fn rehearse_rest(
        &self,
        position: &Position<'_>,
        export: &LiveCluster,
        evidence: Evidence<'_>,
    ) -> Result<Result<Progress, Refusal>, Error> {
        let done = position.done;
        let recheck = Recheck::of(&self.rehearsed_plan, position, export)?;
        let texts = RecheckTexts::of(&recheck, &self.rehearsed_plan, PLAN_WORDING);
        let mut remarks =
            Vec::from_iter(texts.blockers.iter().map(|one| state_reason(LabelV1::Problem, one)));
        remarks.extend(texts.warnings.iter().map(|one| state_reason(LabelV1::Warning, one)));
        remarks.extend(new_import_warnings(export.estate(), self.rehearsed_plan.initial_cluster.estate()));
        let tests = self.test_again(done, recheck.ends.as_ref());
        remarks.extend(tests.problems);
        remarks.extend(state_unmet_faults(&self.document, &recheck));

        let outages = self.check_outages(position, recheck.faults.today.estate());
        if !recheck.stops_plan() && !tests.stops_plan {
            if let Some(clause) = outages.refusal {
                remarks.push(Statement::next(Priority::Proceed, "end the outage and export again; if this change is the cure, make a new plan from this export"));
                return Ok(Err(Refusal::stale(clause, remarks)));
            }
            remarks.extend(outages.remarks);
            let unseen = UnseenWork::find(&self.rehearsed_plan, position, export);
            remarks.extend(state_unseen_work(&self.document, done, &unseen));
            remarks.extend(tests.remarks);
            let unread = [texts.unread, self.describe_silent_servers(done, export)].concat();
            let mut progress =
                Progress { done, unseen, remarks, reservation: outages.reservation, is_unchecked: false };
            return Ok(self
                .add_unchecked_moves(&mut progress, texts.unchecked, unread, export, evidence)
                .map(|()| progress));
        }
        if let Some(Unfinished { step, replica, databases }) =
            find_unfinished_seeding(&self.rehearsed_plan, done, export)
        {
            let clause = format!("step {step} is unfinished: {}", self.document.steps[step - 1].title);
            let what = format!(
                "{} has not joined {}",
                display_host(replica),
                name_few(databases.iter().map(|one| quoted_name(one)).collect(), "and")
            );
            let next = Statement::next(
                Priority::Proceed,
                format!("finish step {step} as checklist.md says, and export again"),
            );
            return Ok(Err(Refusal::stale(clause, [Statement::new(LabelV1::Problem, what), next])));
        }
        let clause = match self.document.gate.overridden {
            Some(_) => "the export shows a new problem, which the override does not cover",
            None => "the export shows a new problem that affects the plan",
        };
        remarks.push(Statement::next(
            Priority::Proceed,
            "fix it and export again, or make a new plan from this export",
        ));
        Ok(Err(Refusal::stale(clause, remarks)))
    }

    /// Names the servers that the plan had read and the export could not, unless no move or outage remains. An earlier
    /// file beside the export may still have their facts, but not those of today.
    fn describe_silent_servers(&self, done: usize, export: &LiveCluster) -> Vec<String> {
        let held = held_steps(&self.rehearsed_plan, &self.document, StopCause::Unproved);
        if held.iter().all(|step| *step <= done) {
            return Vec::new();
        }
        let warnings = export.estate().import_warnings_since(self.rehearsed_plan.initial_cluster.estate());
        let servers = warnings.filter(|one| one.state.is_none()).filter_map(|one| one.server.as_deref());
        let describe = |server| format!("what state {server} is in today: it could not be read");
        BTreeSet::from_iter(servers).into_iter().map(describe).collect()
    }

    /// Lists what the export does not show of the remaining moves. It should have shown those that are `unread`.
    fn add_unchecked_moves(
        &self,
        progress: &mut Progress,
        unchecked: Vec<String>,
        unread: Vec<String>,
        export: &LiveCluster,
        evidence: Evidence<'_>,
    ) -> Result<(), Refusal> {
        let state = |phrases: Vec<String>| {
            phrases.into_iter().map(|phrase| Statement::new(LabelV1::NotChecked, phrase))
        };
        if !unread.is_empty() && evidence.allows_unchecked {
            progress.is_unchecked = true;
            progress.reservation += "; --unchecked allows moves that were not checked";
        } else if !unread.is_empty() {
            let advice = "collect again with an account that can read every node and instance; to go on without these facts, add --unchecked";
            let cautions = new_import_warnings(export.estate(), self.rehearsed_plan.initial_cluster.estate());
            let lack = Lack {
                applied: Applied::Unchecked,
                clause: "the export lacks facts that a remaining move needs",
                problems: unread
                    .iter()
                    .map(|phrase| Statement::new(LabelV1::Problem, format!("it is unknown {phrase}")))
                    .collect(),
                advice: Statement::next(Priority::Proceed, advice),
            };
            let with_cautions =
                |refusal: Refusal| Refusal { answer: refusal.answer.with(cautions), ..refusal };
            self.hold_for(lack, progress.done).map_err(with_cautions)?;
        } else if evidence.allows_unchecked {
            progress.remarks.push(Statement::new(LabelV1::Note, "--unchecked was not needed"));
        }
        progress.remarks.extend(state(unread).chain(state(unchecked)));
        Ok(())
    }

    fn refuse_stale_plan(&self, position: &Position<'_>, export: &LiveCluster) -> Refusal {
        let all = &position.mismatches;
        let is_unread = all.iter().all(|one| one.actual == Value::Unknown);
        let answer = if is_unread {
            ApplyAnswer::new(Applied::Stale, "the export does not show how far the plan has come").with([
                Statement::next(
                    Priority::Fetch,
                    "run collect.ps1 on each node, and pass the folder to `--current`",
                ),
            ])
        } else {
            ApplyAnswer::new(Applied::Stale, "the cluster has changed since the plan was made")
        };
        let mut lines = Vec::new();
        let mut differences = Vec::new();
        for mismatch in all {
            let SettingMismatch { setting, expected, actual: found, expects_fault, replica, modes } =
                mismatch;
            let [planned, shown] = describe_values(mismatch, export);
            let is_secret = matches!(setting, Setting::Property(_, property) if property.may_hold_password());
            let difference = if is_secret {
                format!(": differs; it may hold a password, and is {PASSWORD_PLACEHOLDER}")
            } else if *expects_fault {
                format!(": was {planned} when the plan was made, and is now {shown}")
            } else {
                format!(": should be {planned}, is {shown}")
            };
            lines.push(match replica {
                Some([group, server]) => Line::example(
                    group,
                    format!("{server} {modes:?}"),
                    format!("Replica {server} of {group}{difference}{LIKEWISE}"),
                ),
                None => name_setting(setting).between("", &difference),
            });
            let [expected, found] = [expected, found]
                .map(|value| if is_secret { PASSWORD_PLACEHOLDER.to_owned() } else { value.to_string() });
            differences.push(SettingMismatchV1 { setting: setting.to_string(), expected, found });
        }
        let problems = self
            .document
            .groups
            .fold(lines)
            .into_iter()
            .map(|line| Statement::verbatim(LabelV1::Problem, line));
        let replan = all
            .iter()
            .any(|one| one.expects_fault && one.actual != Value::Unknown)
            .then(|| Statement::next(Priority::Proceed, "make a new plan from this export"));
        let record = &self.run_files.record;
        let looks_halfway = self.has_begun(position.done) && position.done < self.document.steps.len();
        let way_on =
            (!is_unread && (record.is_halfway() || looks_halfway)).then(|| record.advise_after_drift());
        Refusal { answer: answer.with(problems).with(way_on).with(replan), differences }
    }
}

/// Lists the faults that a difference from the plan states already. The problem of a node that is down also says why.
fn causes_of_mismatch(mismatch: &SettingMismatch) -> Vec<CauseId> {
    use CauseKind::{Asynchronous, ManualFailover, NodePaused};
    if let (Some([group, server]), Some(_)) = (&mismatch.replica, mismatch.modes) {
        [ManualFailover, Asynchronous].map(|kind| CauseId::new(kind).of(group).on(server)).into()
    } else if let Setting::Node(node) = &mismatch.setting {
        vec![CauseId::new(NodePaused).on(node)]
    } else {
        Vec::new()
    }
}

/// Returns the expected and the found value, as the cluster and SQL Server name them.
fn describe_values(mismatch: &SettingMismatch, export: &LiveCluster) -> [String; 2] {
    if let Some(modes) = mismatch.modes {
        return modes.map(|one| format!("{} and {}", one.availability_mode.name(), one.failover_mode.name()));
    }
    if mismatch.replica.is_some() {
        return ["present", "missing"].map(str::to_owned);
    }
    // To a plan, a resource is either online or not.
    let has_failed = mismatch.actual == Value::OFFLINE
        && matches!(&mismatch.setting, Setting::State(name)
            if export.resource(name).is_ok_and(|id| export.estate().resources[id].starts_failed));
    [
        mismatch.expected.to_string(),
        if has_failed { "Failed".to_owned() } else { mismatch.actual.to_string() },
    ]
}
