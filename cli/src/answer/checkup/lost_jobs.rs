//! Words a job that was needed, and that runs nowhere since its group has moved to a replica without it.

use callboard_diagnosis::checkup::causes::IdleJob;
use callboard_sim::impact::Gap;
use callboard_sim::model::server_object::Difference;
use callboard_text::phrases::{display_host, quoted_name};
use callboard_text::side_effects::{Cure, describe_gaps};

use crate::answer::Statement;
use crate::json::parts::{CommandV1, LabelV1};

pub(crate) fn describe(job: &IdleJob) -> String {
    let gap = describe_gaps(std::slice::from_ref(&job.gap));
    format!("{gap} on {}, and no longer runs for {}", display_host(&job.gap.replica), quoted_name(&job.group))
}

/// Words a job that a primary lacks or has disabled.
pub(crate) fn describe_stopped(job: &Gap) -> String {
    let gap = describe_gaps(std::slice::from_ref(job));
    format!("{gap} on the primary {}, so it does not run now", display_host(&job.replica))
}

/// No fix plan has this step, because one export does not show that the job is needed.
pub(crate) fn advise(gap: &Gap) -> Statement {
    let Cure { mut step, command, .. } = Cure::of(gap);
    let mut commands = Vec::from_iter(command);
    if gap.cdc_job().is_none() {
        step += ", and enable it on the primary";
        commands.extend(Cure::of(&Gap { difference: Difference::Disabled, ..gap.clone() }).command);
    }
    Statement::new(LabelV1::Try, step)
        .not_simulated()
        .with_commands(commands.into_iter().map(CommandV1::on_server))
        .with_remarks(["if the job is retired, delete it on every replica".to_owned()])
}
