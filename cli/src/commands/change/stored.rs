//! Loads a stored plan for `apply` and `gate`, and decides whether it may run and from which step.

use std::path::Path;
use std::sync::Arc;

use callboard_plan::catching_up::caught_up;
use callboard_plan::document::packages::trusted_checkpoints;
use callboard_plan::export_age::ExportAge;
use callboard_plan::model::{PlanDocument, PlanReason};
use callboard_plan::planner::unseen_work::UnseenWork;
use callboard_plan::planner::{Plan, cluster_identity_mismatch, other_source};
use callboard_plan::script::RELEASE;
use callboard_plan::stored::{PlanFileError, StoredPlan};
use callboard_text::phrases::{join_list, quote_argument};
use callboard_text::printable;
use callboard_validator::change::{ClusterDescription, LiveCluster};
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::ESTATE_FILE_NAME;

use super::evidence::Evidence;
use super::retest::{RunState, state_scenarios};
use super::run_record::RunRecord;
use super::script_folder::RunFiles;
use crate::answer::apply::{Applied, ApplyAnswer, state_export_age};
use crate::answer::phrases::plan_reasons::state_reason;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::answer::{Priority, Statement};
use crate::commands::read_description;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::apply::{ApplyResultV1, SettingMismatchV1};
use crate::json::parts::{CommandV1, LabelV1};
use crate::progress::ProgressLine;
use crate::scenarios::guard;
use crate::{cluster_exports, inputs};

const UNCLEAR_STATE: &str = "the exports leave the state of the cluster unclear";

/// The placeholder for a value that may contain a password.
pub(super) const PASSWORD_PLACEHOLDER: &str = "not shown";

/// A change plan that was read from a file and simulated again.
pub(crate) struct LoadedPlan {
    pub(crate) file_name: String,
    pub(super) stored_plan: StoredPlan,
    pub(crate) rehearsed_plan: Arc<Plan>,
    /// The plan as this version of callboard words it, but with the hash from the saved file.
    pub(crate) document: PlanDocument,
    pub(super) run_state: RunState,
    pub(super) run_files: RunFiles,
}

/// How far a plan that may run has come, and what an export adds to it.
pub(super) struct Progress {
    pub(super) done: usize,
    pub(super) unseen: UnseenWork,
    pub(super) remarks: Vec<Statement>,
    /// The words about present outages and unchecked moves that end line 1; empty if there is none.
    pub(super) reservation: String,
    /// Whether it may run only because of `--unchecked`.
    pub(super) is_unchecked: bool,
}

/// The reason why a plan may not run.
pub(super) struct Refusal {
    pub(super) answer: ApplyAnswer,
    pub(super) differences: Vec<SettingMismatchV1>,
}

impl Refusal {
    pub(super) fn stale(
        clause: impl Into<String>,
        statements: impl IntoIterator<Item = Statement>,
    ) -> Refusal {
        Refusal { answer: ApplyAnswer::new(Applied::Stale, clause).with(statements), differences: Vec::new() }
    }

    pub(super) fn to_json(&self, plan: &PlanDocument) -> ApplyResultV1 {
        let exit = match self.answer.applied {
            Applied::Stale => Exit::Stale,
            Applied::Unchecked => Exit::CouldNot,
            _ => Exit::Failed,
        };
        let mut result =
            ApplyResultV1::without_changes(plan, &[], exit.code().into(), &self.answer.sentences());
        result.differences.clone_from(&self.differences);
        result
    }
}

/// Reads a plan file. Returns its name and the result of parsing it.
pub(super) fn read_plan_file(
    path: &Path,
    io: &mut Io<'_>,
) -> Result<(String, Result<StoredPlan, PlanFileError>), Error> {
    let name = inputs::resolve_file(path, io)?;
    let file = StoredPlan::parse(&inputs::read_text(&name, FileNameOrigin::Typed, io)?);
    Ok((name, file))
}

/// Reads a plan file that must be intact. Returns its name and its content.
pub(super) fn open_plan_file(path: &Path, io: &mut Io<'_>) -> Result<(String, StoredPlan), Error> {
    io.cache_standard_input();
    let (name, file) = read_plan_file(path, io)?;
    let file = file.map_err(|defect| plan_file_error(&name, defect))?;
    Ok((name, file))
}

pub(super) fn plan_file_error(name: &str, defect: PlanFileError) -> Error {
    let why = match defect {
        PlanFileError::NotAPlan => {
            "it is not a whole plan; make one with `callboard plan CURRENT DESIRED -o plan.json`"
        }
        PlanFileError::NoEmbeddedEstates => "it does not carry its estates; make the plan again",
        PlanFileError::EditedAfterPlanning => {
            "it was edited: its content does not fit its hash; make the plan again"
        }
    };
    Error::Unreadable { name: name.to_owned(), why: why.to_owned() }
}

impl LoadedPlan {
    pub(crate) fn load(path: &Path, io: &mut Io<'_>) -> Result<LoadedPlan, Error> {
        let (name, file) = open_plan_file(path, io)?;
        let folder = path.parent().unwrap_or(Path::new(""));
        let run_files = RunFiles::find(&file.hash, &[folder]);
        LoadedPlan::rehearse(name, file, run_files, folder, io)
    }

    /// Plans a stored plan again from its own estates and request. Its script runs in `folder`.
    pub(super) fn rehearse(
        file_name: String,
        stored_plan: StoredPlan,
        run_files: RunFiles,
        folder: &Path,
        io: &Io<'_>,
    ) -> Result<LoadedPlan, Error> {
        let _progress = ProgressLine::start("rehearsing", &io.progress);
        let plan = guard::build_guarded_plan(&stored_plan.origin).map_err(|refusal| {
            let why = format!(
                "{}; make a new plan from a fresh export. A run that has begun goes on or rolls back with its own \
                 apply.ps1, which callboard {} can write again",
                refusal.0,
                stored_plan.writer()
            );
            Error::Refused { why: printable(&why).into_owned() }
        })?;

        let planned = PlanDocument::from_plan(&plan, stored_plan.origin.clone(), PLAN_WORDING);
        let has_begun = RunRecord::read(folder, &stored_plan.hash).has_work;
        Ok(LoadedPlan {
            file_name,
            document: stored_plan.adopt(planned),
            stored_plan,
            rehearsed_plan: plan,
            run_state: if has_begun { RunState::Begun } else { RunState::Unrecorded },
            run_files,
        })
    }

    pub(super) fn is_from_other_version(&self) -> bool {
        self.stored_plan.version.as_deref() != Some(RELEASE)
    }

    /// Fails if this version of callboard would run a change plan differently from what the saved plan file
    /// says, so that nobody approves an outdated plan.
    pub(crate) fn refuse_if_outdated(&self) -> Result<(), Error> {
        if !self.has_other_commands() && (self.stored_plan.gate.open || !self.document.gate.open) {
            return Ok(());
        }
        let sentences = ["this version of callboard plans the change differently.".to_owned()].into_iter();
        let advice = if self.run_files.record.is_halfway() {
            let advice = "the change has begun, so finish it or roll it back with its own apply.ps1";
            Statement::next(Priority::Proceed, advice)
        } else {
            self.replan_advice()
        };
        let why = sentences
            .chain(self.gate_reasons().chain([advice]).map(|one| one.to_sentence()))
            .collect::<Vec<_>>()
            .join(" ");
        Err(Error::Refused { why })
    }

    /// Checks that the plan may run. With a fresh export, it finds how far the plan has come, and rehearses the
    /// rest from there.
    pub(super) fn check_runnable(
        &self,
        evidence: Option<Evidence<'_>>,
        io: &mut Io<'_>,
    ) -> Result<Result<Progress, Refusal>, Error> {
        if let Some(refusal) = self.check_approval() {
            return Ok(Err(refusal));
        }
        let mut result = match evidence {
            Some(evidence) => self.check_export(evidence, io)?,
            None => Ok(Progress {
                done: 0,
                unseen: UnseenWork::default(),
                remarks: state_scenarios(&self.document.scenarios),
                reservation: self.describe_approved_outages(),
                is_unchecked: false,
            }),
        };
        let rescues = self.find_unapproved_rescues();
        let mut corrected = self.find_unapproved_reasons();
        corrected.extend(&rescues);
        // With an export, the remaining moves were judged by the replicas that it has or lacks.
        corrected.retain(|reason| evidence.is_none() || !reason.is_about_unread_replicas());
        if let Ok(progress) = &mut result
            && !corrected.is_empty()
        {
            let state = |label| corrected.iter().map(move |reason| state_reason(label, reason));
            let cause = if corrected.iter().all(|reason| reason.is_about_scenario()) {
                "a scenario passed wrongly when this plan was made"
            } else if corrected.iter().all(|reason| reason.is_about_unread_replicas()) {
                "this plan was made without the replicas"
            } else {
                "the rehearsal finds a problem that was not reported when this plan was made"
            };
            if progress.done == 0 && !self.has_begun(0) {
                let answer = ApplyAnswer::new(Applied::GateClosed, cause)
                    .with(state(LabelV1::Problem))
                    .with([self.replan_advice()]);
                return Ok(Err(Refusal { answer, differences: Vec::new() }));
            }
            progress.remarks.extend(state(LabelV1::Warning));
            let note = format!("{cause}; a change that has begun may still be finished or rolled back");
            progress.remarks.push(Statement::new(LabelV1::Note, note));
        }
        Ok(result)
    }

    /// Refuses a plan that has other commands today, or that was blocked when it was made. Today's safety checks are
    /// left open, because they stop only a run that has not begun.
    pub(super) fn check_approval(&self) -> Option<Refusal> {
        if let Some(mismatch) = self.stored_plan.first_mismatch(&self.document) {
            return Some(self.refuse_changed_commands(&mismatch));
        }
        (!self.stored_plan.gate.open).then(|| self.refuse_blocked_plan())
    }

    /// Returns today's reasons against the plan that its approval does not cover.
    fn find_unapproved_reasons(&self) -> Vec<&PlanReason> {
        let gate = &self.document.gate;
        let unapproved = self.stored_plan.gate.find_unapproved(gate);
        // An override has accepted a reason that can no longer be overridden.
        if unapproved.is_empty() && !gate.open { gate.reasons().collect() } else { unapproved }
    }

    /// Returns a reason for each SSIS package store that a person must copy first, if the plan file does not say so.
    fn find_unapproved_rescues(&self) -> Vec<PlanReason> {
        let stores = self.rehearsed_plan.safety_gate.stores_to_rescue.iter();
        let unnamed = stores.filter(|store| !self.stored_plan.has_manual_work_on(store));
        unnamed.map(PlanReason::of_lost_store).collect()
    }

    fn check_export(
        &self,
        evidence: Evidence<'_>,
        io: &mut Io<'_>,
    ) -> Result<Result<Progress, Refusal>, Error> {
        let export = evidence.export;
        let _progress = ProgressLine::start("checking the export", &io.progress);
        let mut pending_restarts = Vec::new();
        let paths = inputs::expand_path_arguments(&[export.to_owned()]);
        let mut last_import = None;
        for path in &paths {
            if let Some(refusal) = refuse_unimported_exports(path, io) {
                return Ok(Err(refusal));
            }
            last_import = cluster_exports::import_if_export(path, io)?;
            let Some(notes) = last_import.as_ref().map(|(_, imported)| &imported.notes) else { continue };
            pending_restarts.extend(notes.nodes_awaiting_restart.iter().cloned());
            if let Some(doubt) = notes.doubts.first() {
                let statements = [
                    Statement::verbatim(LabelV1::Problem, format!("{}: {}", doubt.place, doubt.text)),
                    Statement::next(Priority::Proceed, "export again, into an empty folder"),
                ];
                return Ok(Err(Refusal::stale(UNCLEAR_STATE, statements)));
            }
        }
        let name = match last_import.filter(|_| paths.len() == 1) {
            Some((name, imported)) => cluster_exports::mount_with_warnings(&name, imported, io)?,
            None => inputs::resolve_estate(export, io)?,
        };
        let export = read_description(name, io)?;
        let start = self.rehearsed_plan.initial_cluster.description();
        if let Some((found, planned)) = cluster_identity_mismatch(&export, start) {
            let clause = format!("the export is from the cluster {found}, but the plan is for {planned}");
            return Ok(Err(Refusal::stale(clause, [])));
        }
        let export =
            export.with_relevant_registry_keys(&[start, self.rehearsed_plan.final_cluster.description()]);
        let export = export.with_setup_files_of(start);
        let export = LiveCluster::new(export, ClusterDescription::default())?;
        let planned = [&self.rehearsed_plan.initial_cluster, &self.rehearsed_plan.final_cluster];
        let export = other_source::with_names_of(export, planned);
        let (export, decisions) = self.apply_decisions(export, io.clock.today(None))?;
        let age = ExportAge::of(export.estate(), self.rehearsed_plan.initial_cluster.estate());
        if age.is_older_than_plan() {
            let statements = [
                state_export_age(&age),
                Statement::next(Priority::Proceed, "export again, into an empty folder"),
            ];
            return Ok(Err(Refusal::stale(
                "the export is older than the one that the plan was made from",
                statements,
            )));
        }
        let mut result = self.judge_export(&export, &pending_restarts, evidence)?;
        let is_halfway =
            |progress: &Progress| self.has_begun(progress.done) && progress.done < self.document.steps.len();
        if result.as_ref().map_or(true, is_halfway)
            && let Some((later, behind)) = caught_up(&export, planned[0])
            && let Some(mut progress) =
                self.judge_export(&later, &pending_restarts, evidence)?.ok().filter(is_halfway)
        {
            let warning = format!(
                "synchronization or redo is behind on {}; these results hold once it has caught up",
                join_list(behind, "and")
            );
            progress.remarks.insert(0, Statement::new(LabelV1::Warning, warning));
            result = Ok(progress);
        }
        let clock_note = evidence.note_clock(export.estate(), io.clock);
        // What an old export shows is no reason to plan again, so its age comes before any other refusal.
        let undated = evidence.check_date(export.estate(), planned[0].estate());
        if let Some(lack) = evidence.check_age(export.estate(), io.clock).or(undated) {
            match self.hold_for(lack, result.as_ref().map_or(0, |progress| progress.done)) {
                Ok(warnings) => {
                    result.iter_mut().for_each(|progress| progress.remarks.extend(warnings.clone()));
                }
                Err(refusal) => {
                    return Ok(Err(Refusal { answer: refusal.answer.with(clock_note), ..refusal }));
                }
            }
        }
        if let Ok(progress) = &mut result {
            let unshown = other_source::describe_unshown(&export, planned[0]);
            progress.remarks.extend(unshown.map(|phrase| Statement::new(LabelV1::NotChecked, phrase)));
            progress.remarks.extend(decisions);
            let record = evidence.is_given.then_some(&self.run_files.record);
            progress
                .remarks
                .extend(record.and_then(|one| one.compare_with_export(&self.document, progress.done)));
            progress.remarks.push(state_export_age(&age));
            progress.remarks.extend(clock_note);
        }
        Ok(result)
    }

    /// Lists the interruptions and warnings that the plan file lacks, and the risks to SSIS that every run must know.
    pub(super) fn describe_cautions(&self) -> Vec<Statement> {
        let PlanDocument { interruptions, warnings, .. } = &self.document;
        let mut cautions = Vec::new();

        let interrupted = interruptions.iter().map(|one| one.of.clone());
        let unnamed = Vec::from_iter(interrupted.filter(|name| !self.stored_plan.interrupts(name)));
        if !unnamed.is_empty() {
            let clause = format!(
                "the commands also interrupt {}, which the plan does not say",
                join_list(unnamed, "and")
            );
            cautions.push(Statement::new(LabelV1::Caution, clause));
        }

        for warning in warnings.iter().map(|warning| &warning.reason) {
            if warning.is_about_lost_store() || !self.stored_plan.warns_of(warning) {
                cautions.push(state_reason(LabelV1::Warning, warning));
            }
        }
        cautions.extend(
            trusted_checkpoints(&self.rehearsed_plan).map(|text| Statement::verbatim(LabelV1::Warning, text)),
        );
        cautions
    }

    pub(super) fn gate_reasons(&self) -> impl Iterator<Item = Statement> {
        let PlanDocument { gate, groups, .. } = &self.document;
        PlanReason::fold(gate.reasons(), groups)
            .into_iter()
            .map(|reason| state_reason(LabelV1::Problem, &reason))
    }

    pub(super) fn replan_advice(&self) -> Statement {
        let replan =
            CommandV1::callboard(format!("plan {} -o new-plan.json", quote_argument(&self.file_name)));
        Statement::next(Priority::Proceed, "plan again from the estates in the plan file")
            .with_commands([replan])
    }

    fn refuse_blocked_plan(&self) -> Refusal {
        let answer = ApplyAnswer::new(Applied::GateClosed, "this plan is blocked by a safety check")
            .with(self.gate_reasons())
            .with(self.document.gate.open.then(|| self.replan_advice()));
        Refusal { answer, differences: Vec::new() }
    }
}

/// The estate of an import folder is not today's cluster if the exports beside it say something else.
fn refuse_unimported_exports(folder: &Path, io: &Io<'_>) -> Option<Refusal> {
    let exports = cluster_exports::unimported::list(folder, io);
    if exports.is_empty() {
        return None;
    }

    let name = quote_argument(&portable_file_name(folder));
    let statements = [
        Statement::verbatim(
            LabelV1::Problem,
            format!("{ESTATE_FILE_NAME} differs from {}", join_list(exports, "and")),
        ),
        Statement::next(Priority::Proceed, "update the estate, and check again")
            .with_commands([CommandV1::callboard(format!("import {name} -o {name}"))]),
    ];
    Some(Refusal::stale(UNCLEAR_STATE, statements))
}
