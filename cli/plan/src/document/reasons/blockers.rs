//! Describes why a plan may not run.

use std::collections::BTreeSet;

use callboard_text::line::{GROUP, LIKEWISE, Line};
use callboard_text::phrases::{quote_argument, singular_or_plural};
use callboard_validator::change::{Key, Setting};
use callboard_validator::finding::Severity;

use super::{
    describe_failure_event, describe_port_use, plan_wide_safety_problem, safety_problem_at_step,
    windows_release_name,
};
use crate::commands::guide::{Guide, REPLICA_QUERY};
use crate::document::{Objectives, Wording, join_with_and, releases, takeover};
use crate::model::PlanReason;
use crate::planner::gate::reasons::{HardPlanBlocker, OverridableBlocker};
use crate::planner::rehearsal::end_state::{BadOwner, ProblemAfterMove};

pub(super) fn describe_unread_setting(setting: &Setting) -> PlanReason {
    let subject =
        if setting.key() == Some(Key::Replicas) { "The replicas".to_owned() } else { setting.to_string() };
    let reason = |advice| {
        plan_wide_safety_problem(
            "unread",
            &[&setting.to_string()],
            format!("{subject}: not collected. {advice}"),
        )
    };
    let reason = match Guide::of_unread(setting).read {
        read if read == REPLICA_QUERY => {
            reason("Get the replica query, and import its result").with_replica_query()
        }
        read => reason("Look up the value, and add it to the current estate file").with_command(read, false),
    };
    PlanReason { unread_key: setting.key(), ..reason }
}

pub(super) fn describe_hard_blocker(obstacle: &HardPlanBlocker, wording: Wording) -> PlanReason {
    match obstacle {
        HardPlanBlocker::MoveRefused { title, harm } => takeover::describe_refusal(title, harm, wording),
        HardPlanBlocker::StepRefused { title, why } => plan_wide_safety_problem(
            "step-refused",
            &[],
            format!("The step \"{title}\" cannot be done: {why}."),
        ),
        HardPlanBlocker::ReleaseCannotFollow(obstacle) => releases::describe_obstacle(*obstacle),
        HardPlanBlocker::NoStatement(text) => plan_wide_safety_problem("no-statement", &[], text.clone()),
        HardPlanBlocker::NoFailback { role, node } => plan_wide_safety_problem(
            "no-failback",
            &[role, node],
            Line::sentence(
                role,
                format!(
                    "{node} has a newer version of SQL Server, which would upgrade the databases of {GROUP}. There would be no failback."
                ),
            ),
        ),
        HardPlanBlocker::ReplicaLost { group, replica } => plan_wide_safety_problem(
            "replica-lost",
            &[group, replica],
            Line::sentence(
                group,
                format!(
                    "Replica {replica} of {GROUP} is suspended, disconnected or stopped, and the script would wait for it in vain."
                ),
            ),
        ),
        HardPlanBlocker::WitnessPathMissing => plan_wide_safety_problem(
            "witness-path",
            &[],
            "The desired estate does not say where the witness is: add `share-path`.".to_owned(),
        ),
        HardPlanBlocker::WitnessPathNotUnc(path) => plan_wide_safety_problem(
            "witness-path",
            &[path],
            format!(r"The witness needs a path like \\SERVER\share, not {path}."),
        ),
        HardPlanBlocker::WitnessDependency { witness, other } => plan_wide_safety_problem(
            "witness-dependency",
            &[witness, other],
            format!(
                "Windows allows no dependency on or of the witness (error 5069). Remove the dependency between \
                 {other} and {witness} from the desired estate."
            ),
        ),
        HardPlanBlocker::ClusterNameRemoved(name) => plan_wide_safety_problem(
            "core-resource",
            &[name],
            format!(
                "{name} is a core resource, which Windows does not remove (error 5026). Keep it in the desired \
                 estate. To rename it, add --rename {}.",
                quote_argument(&format!("{name}=NEW"))
            ),
        ),
        HardPlanBlocker::ResourcePropertyMissing { resource, property } => plan_wide_safety_problem(
            "property-missing",
            &[resource],
            format!(
                "The new resource {resource} does not start without its {}: add `{}` to the desired estate.",
                property.name, property.key
            ),
        ),
        HardPlanBlocker::DesiredValueNotReached { setting, found, wanted } => plan_wide_safety_problem(
            "not-reached",
            &[&setting.to_string()],
            format!("{setting} ends as {found}, not as {wanted}."),
        ),
        HardPlanBlocker::StepProgressUndetectable { step } => safety_problem_at_step(
            *step,
            "ambiguous-point",
            &[],
            format!(
                "After step {step} the cluster looks as it did earlier, so the script could not find its \
                 place. Make two plans."
            ),
        ),
        HardPlanBlocker::NoClusterCmdlets(version) => plan_wide_safety_problem(
            "no-cmdlets",
            &[],
            format!(
                "Windows Server {} has no cluster cmdlets, so neither the script nor the checklist \
                 commands run on it. Do the steps (--show steps) in Failover Cluster Management or with \
                 cluster.exe.",
                windows_release_name(*version)
            ),
        ),
    }
}

fn describe_overridable_blocker(
    objection: &OverridableBlocker,
    objectives: &Objectives,
    wording: Wording,
) -> PlanReason {
    match objection {
        OverridableBlocker::ResourceCannotComeOnline { role, node, resource } => plan_wide_safety_problem(
            "cannot-be-online",
            &[role, node, resource],
            format!(
                "The desired estate has the role {role} on {node}, where {resource} cannot be online. \
                 Look at `owner-node`, possible owners, networks and services."
            ),
        ),
        OverridableBlocker::Violation(violation) => super::violations::describe(violation),
        OverridableBlocker::Edit(blocker) => super::edits::describe_blocker(blocker),
        OverridableBlocker::Unready(target) => takeover::describe_target(target),
        OverridableBlocker::HarmfulMove(harm) => takeover::describe_harm(harm, wording),
        OverridableBlocker::QuorumLeftToChance { step } => safety_problem_at_step(
            *step,
            "random-choice",
            &[],
            format!(
                "From step {step} on, a coin toss for a vote decides whether the whole cluster stops. \
                 It needs a working witness first."
            ),
        ),
        OverridableBlocker::NotWorking(one) => crate::document::side_effects::describe(one),
        OverridableBlocker::UnsupportedRelease { windows, sql } => {
            releases::describe_unsupported(*windows, *sql)
        }
        OverridableBlocker::WorkloadsLeftOffline(names) => plan_wide_safety_problem(
            "left-offline",
            &Vec::from_iter(names),
            format!("The plan leaves {} offline.", join_with_and(names)),
        ),
        OverridableBlocker::PromiseBroken(promise) => plan_wide_safety_problem(
            "promise-broken",
            &[],
            format!(
                "A recovery objective that is met today would be missed: {}.",
                objectives.describe(promise)
            ),
        ),
        OverridableBlocker::NewValidationFinding(finding) => {
            let kind = if finding.severity == Severity::Error { "error" } else { "warning" };
            let text = Line::of_finding(
                finding,
                format!("The plan introduces the {kind} {}: {}{LIKEWISE}.", finding.code, finding.message),
            );
            plan_wide_safety_problem("finding", &[&finding.object], text)
        }
        OverridableBlocker::DuplicateIdentifier { step, finding } => safety_problem_at_step(
            *step,
            "collision",
            &[&finding.object],
            format!(
                "After step {step}, {} ({}). If one is only a new name for the other, plan with --rename \
                 OLD=NEW.",
                finding.message, finding.code
            ),
        ),
        OverridableBlocker::SubnetMaskDiffers { resource, mask, network_mask: of_network } => {
            plan_wide_safety_problem(
                "mask-differs",
                &[resource],
                format!(
                    "{resource} would have the mask {mask} in a network of {of_network}. Correct its \
                 `subnet-mask`."
                ),
            )
        }
        OverridableBlocker::ServiceDisabled { node, service, start_type } => plan_wide_safety_problem(
            "service-disabled",
            &[node, service],
            format!(
                "With the start type {start_type}, {service} on {node} does not start when the cluster \
                 needs it. To take a node out of service, change its `state` or remove it."
            ),
        ),
        OverridableBlocker::BadOwner(BadOwner { role, node, resource, problem: flaw }) => {
            let (kind, words) = match flaw {
                ProblemAfterMove::Offline => ("offline-on-node", "does not come online"),
                ProblemAfterMove::TooNewToCommit => (
                    "offline-on-node",
                    "commits nothing, because its required secondaries have an older version",
                ),
                ProblemAfterMove::WrongConfiguration => {
                    ("wrong-configuration", "is Online with a wrong configuration")
                }
            };
            plan_wide_safety_problem(
                kind,
                &[role, node, resource],
                format!("When the role {role} is on {node}, {resource} {words}."),
            )
        }
        OverridableBlocker::WrongConfiguration { step, resource, node, has_other_store } => {
            const STATE_IT: &str = " If it is meant to serve another folder or server then, state that under \
                                    `[ssis.intended]` in the desired estate.";
            let advice = if *has_other_store { STATE_IT } else { "" };
            safety_problem_at_step(
                *step,
                "wrong-configuration",
                &[resource, node],
                format!(
                    "In step {step}, {resource} comes online on {node} with a wrong configuration.{advice}"
                ),
            )
        }
        OverridableBlocker::ReplicaCannotTakeOver { group, replica, why } => plan_wide_safety_problem(
            "cannot-take-over",
            &[group, replica],
            Line::sentence(
                group,
                format!("Afterwards {replica} cannot take over {GROUP}, even by a forced failover: {why}."),
            ),
        ),
        OverridableBlocker::PortInUse { port, uses } => {
            let [one, other] = uses.map(describe_port_use);
            plan_wide_safety_problem(
                "port-in-use",
                &[&port.to_string()],
                format!(
                    "Afterwards {one} and {other} both need port {port}, and only one can have it. Choose a free port."
                ),
            )
        }
        OverridableBlocker::StandardEdition { group, replica, basic_group } => plan_wide_safety_problem(
            "standard-edition",
            &[group, replica],
            format!(
                "{replica} has the basic AG {basic_group}, so it has Standard Edition, which refuses {group}. \
                 Give {group} `basic = true`, unless the edition has been upgraded."
            ),
        ),
        OverridableBlocker::ObjectInUse { gap, group } => plan_wide_safety_problem(
            "object-in-use",
            &[&gap.name, &gap.replica, group],
            format!(
                "The plan drops the {} {} on {}, which {group} uses as it is. With the copy, {group} would not \
                 work there.",
                gap.kind.info().noun,
                gap.name,
                gap.replica
            ),
        ),
        OverridableBlocker::EndpointNotMoved { replica, port } => plan_wide_safety_problem(
            "endpoint-not-moved",
            &[replica],
            format!(
                "The plan changes the URL of {replica}, but not its endpoint. The replica disconnects unless \
                 that listens on port {port} (LISTENER_PORT in ALTER ENDPOINT), and the firewall allows it."
            ),
        ),
        OverridableBlocker::TooFewSecondaries { group, required, synchronized } => plan_wide_safety_problem(
            "cannot-be-online",
            &[group],
            Line::sentence(
                group,
                format!(
                    "Afterwards {GROUP} commits nothing (error 988): it requires {required} of its secondaries to be \
                 synchronized, and has {synchronized}. Lower `required-synchronized-secondaries-to-commit`."
                ),
            ),
        ),
        OverridableBlocker::QuorumLost { step } => safety_problem_at_step(
            *step,
            "quorum-lost",
            &[],
            format!("In step {step} the cluster loses quorum."),
        ),
        OverridableBlocker::UnrecoverableStepFailure {
            step, offline, is_basic_replacement: true, ..
        } => describe_basic_replacement(*step, offline.iter().collect()),
        OverridableBlocker::UnrecoverableStepFailure { step, event, offline, .. } => safety_problem_at_step(
            *step,
            "no-recovery",
            &Vec::from_iter(offline),
            format!(
                "If {} in step {step}, {} would stay offline until that is repaired. Make sure first that another node can take over.",
                describe_failure_event(event),
                join_with_and(offline)
            ),
        ),
    }
}

/// Describes the blockers, with a single reason for all basic groups that get another replica.
pub(super) fn describe_overridable_blockers(
    blockers: &[OverridableBlocker],
    objectives: &Objectives,
    wording: Wording,
) -> Vec<PlanReason> {
    let mut all = Vec::new();
    let mut first_step = None;
    let mut groups = BTreeSet::new();
    for blocker in blockers {
        if let OverridableBlocker::UnrecoverableStepFailure {
            step,
            offline,
            is_basic_replacement: true,
            ..
        } = blocker
        {
            first_step.get_or_insert(*step);
            groups.extend(offline);
        } else {
            all.push(describe_overridable_blocker(blocker, objectives, wording));
        }
    }

    all.extend(first_step.map(|step| describe_basic_replacement(step, groups)));
    all
}

fn describe_basic_replacement(step: usize, groups: BTreeSet<&String>) -> PlanReason {
    let text = format!(
        "{} {} no secondary while a new one is seeded, in any order of steps, because a basic AG has at most two replicas. \
         If the primary is lost meanwhile, only backups remain. Take backups before each removal, and accept this with \
         `--override`. To keep a standby throughout, use log shipping to the new servers instead.",
        join_with_and(&groups),
        singular_or_plural(groups.len(), "has", "have")
    );
    safety_problem_at_step(step, "no-recovery", &Vec::from_iter(groups), text)
}
