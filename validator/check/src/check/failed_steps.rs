//! Tells the failed steps that a scenario expects from those that spoil it.

use callboard_sim::model::expectation::ImpactCheck;
use callboard_sim::model::object::Object;
use callboard_sim::record_text::object_name;
use callboard_sim::verdict::expectations::AssessedWhatIf;
use callboard_sim::verdict::{CommandFailure, CommandFailureCause, FailedCommand};
use callboard_sim::world::reason::Reason;

use super::LoadedScenario;

const REFUSED_STEP: &str = "EXP003";

/// A step that `what-if` reports as failed, although the scenario does not expect that.
pub struct FailedStep<'a> {
    pub command: &'a FailedCommand,
    /// The name of its role, resource or node.
    pub object: String,
    /// Whether it was refused or fell back, so that a test may pass only because nothing happened.
    pub was_skipped: bool,
}

/// Whether a command is refused only because its goal is reached, like a move to the owner node.
pub fn is_needless(command: &FailedCommand) -> bool {
    let reason = match &command.cause {
        Some(CommandFailureCause::RecordedInTrace(reason)) => Some(*reason),
        Some(CommandFailureCause::ReplicaState(refusal)) => refusal.sql_server_reason,
        _ => None,
    };
    matches!(reason, Some(Reason::AlreadyInThatState | Reason::AlreadyPrimary))
}

impl LoadedScenario {
    #[doc(hidden)]
    pub fn failed_steps<'a>(&self, assessed: &'a AssessedWhatIf) -> Vec<FailedStep<'a>> {
        let steps = assessed.failed_commands().map(|command| {
            let (object, was_skipped) = match command.failure {
                CommandFailure::Refused(_, object) => (object, true),
                CommandFailure::DrainFailed(role)
                | CommandFailure::NotOnlineOnTarget(role, _)
                | CommandFailure::RoleLeavesTarget(role, _) => (Object::Group(role), true),
                CommandFailure::RoleNotOnline(role) => (Object::Group(role), false),
                CommandFailure::ResourceNotOnline(resource) => (Object::Resource(resource), false),
                CommandFailure::NodeDoesNotJoin(node) => (Object::Node(node), false),
            };
            FailedStep { command, object: object_name(&self.scenario.estate, object), was_skipped }
        });
        steps.filter(|step| !self.expects_failure(step)).collect()
    }

    fn expects_failure(&self, step: &FailedStep<'_>) -> bool {
        let expect = &self.scenario.expect;
        self.allows_needless_steps && is_needless(step.command)
            || self.expected.iter().any(|one| one.code == REFUSED_STEP)
            || self.tolerated.iter().any(|one| one.covers_object(REFUSED_STEP, &step.object))
            || expect.events.iter().any(|event| Some(event.id) == step.command.sql_error())
            || expect.impact.iter().any(|one| matches!(one.check, ImpactCheck::Verdict { is_yes: false }))
    }
}
