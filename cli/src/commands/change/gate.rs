//! The `gate` command: checks in a pipeline that an approved plan still matches the cluster.

use std::path::PathBuf;

use callboard_plan::script::render_script;
use callboard_plan::script::verify::{self, Mismatch};
use callboard_text::{printable_lines, sha256};

use super::evidence::{EvidenceOptions, Lack};
use super::script_folder::CHANGE_SCRIPT_FILE;
use super::stored::{LoadedPlan, Progress};
use crate::answer::apply::{Applied, ApplyAnswer, describe_script_mismatch};
use crate::answer::progress::describe_position;
use crate::answer::{Priority, Statement};
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::parts::LabelV1;
use crate::render::parts::Detail;
use crate::{inputs, render};

/// Tell a pipeline whether an approved plan may run
///
/// The remaining steps are rehearsed from the export, and the plan's scenarios run again. A new problem that affects
/// them stops the plan, and any other is a warning. The exit code is 0 for go. Anything else is 2, with the reason on
/// standard error.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard gate plan.json --approved HASH --current exports    # HASH: the line Approve of `plan`")]
pub(crate) struct Args {
    /// The file that `callboard plan` wrote
    plan: PathBuf,
    /// The approved hash, as `plan` and its checklist print it
    #[arg(long, value_name = "HASH")]
    approved: String,
    /// A fresh export of the cluster, taken before, during or after the change
    #[arg(long, value_name = "EXPORT")]
    current: PathBuf,
    /// Refuse unless this is the plan's apply.ps1, byte for byte. It may be signed [default: refuse an edited
    /// apply.ps1 beside the plan]
    #[arg(long, value_name = "FILE")]
    script: Option<PathBuf>,
    #[command(flatten)]
    evidence: EvidenceOptions,
}

/// Checks the script of `--script`, or else the one beside the plan. Returns remarks, or the reason to refuse.
fn check_script(
    args: &Args,
    stored: &LoadedPlan,
    done: usize,
    io: &Io<'_>,
) -> Result<Vec<Statement>, ApplyAnswer> {
    let is_required = args.script.is_some();
    let beside = args.plan.with_file_name(CHANGE_SCRIPT_FILE);
    if !is_required && !beside.is_file() {
        return Ok(Vec::new());
    }
    let name = portable_file_name(args.script.as_ref().unwrap_or(&beside));
    let script = render_script(&stored.document);
    let (why, is_edited) =
        match inputs::read_file_bytes(&name, io).map(|file| verify::compare(&file, &script)) {
            Ok(Ok(())) => {
                let checksum = sha256(script.as_bytes());
                let note = format!("the script {name} matches the plan; unsigned, its SHA-256 is {checksum}");
                return Ok(Vec::from_iter(is_required.then(|| Statement::new(LabelV1::Note, note))));
            }
            Ok(Err(mismatch)) => {
                (describe_script_mismatch(&mismatch, &name, &stored.file_name), is_edit(&mismatch, stored))
            }
            Err(unreadable) => (unreadable.to_string(), true),
        };

    let lack = Lack {
        applied: Applied::GateClosed,
        clause: "the script is not the approved one",
        problems: vec![Statement::new(LabelV1::Problem, &why)],
        advice: Statement::next(Priority::Proceed, "write the script again, and repeat this test"),
    };
    if is_required {
        Err(ApplyAnswer::new(lack.applied, lack.clause).with(lack.problems).with([lack.advice]))
    } else if is_edited {
        stored.hold_for(lack, done).map_err(|refusal| refusal.answer)
    } else {
        Ok(vec![Statement::new(LabelV1::Warning, why)])
    }
}

fn is_edit(mismatch: &Mismatch, stored: &LoadedPlan) -> bool {
    match mismatch {
        Mismatch::Edited { .. } | Mismatch::Commented { .. } => true,
        // A script is never older than its plan.
        Mismatch::OtherRelease(None) => !stored.is_from_other_version(),
        Mismatch::OtherRelease(Some(_)) | Mismatch::OtherPlan | Mismatch::Reencoded => false,
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let stored = LoadedPlan::load(&args.plan, io)?;
    // The error does not reveal the right hash, which must come from the approver.
    let verdict = match args.approved.trim().eq_ignore_ascii_case(&stored.document.hash) {
        true => stored
            .check_runnable(Some(args.evidence.for_given(&args.current)), io)?
            .map_err(|refusal| refusal.answer),
        false => Err(ApplyAnswer::new(Applied::GateClosed, "the approved hash does not match this plan")
            .with([
                Statement::new(
                    LabelV1::Problem,
                    format!("{} is another plan than the one that was approved", stored.file_name),
                ),
                Statement::next(Priority::Proceed, "use the approved plan, or have this one reviewed"),
            ])),
    };
    match verdict.and_then(|progress| Ok((check_script(args, &stored, progress.done, io)?, progress))) {
        Ok((script_remarks, Progress { done, unseen, remarks, reservation, .. })) => {
            let has_steps_left = done < stored.document.steps.len();
            let applied = if has_steps_left { Applied::Allowed } else { Applied::Completed };
            let answer = ApplyAnswer::new(applied, describe_position(&stored.document, done, &unseen))
                .with_reservation(&reservation)
                .with(script_remarks)
                .with(remarks)
                .with(stored.describe_cautions());
            let parts = answer.to_parts(&stored.document);
            let mut sentences = answer.sentences();
            sentences[0].insert_str(0, "Go. ");
            sentences.extend(stored.document.safety_override_notice());
            render::parts::print_answer(&parts, &sentences, Detail::Only, io)?;
            Ok(Exit::Ok)
        }
        Err(refusal) => {
            let sentences = format!("No go. {}", printable_lines(&refusal.sentences().join("\n")));
            // The file of `-o` may hold an earlier GO.
            if io.is_redirected {
                writeln!(io.out, "{sentences}")?;
            }
            if io.prefers_sentences {
                writeln!(io.err, "{sentences}")?;
            } else {
                render::parts::print_refusal(&refusal.in_full(&stored.document), io)?;
            }
            Ok(Exit::CouldNot)
        }
    }
}
