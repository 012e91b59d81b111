//! Explains why a role stays offline or an administrator's action fails, and what to do about it.

use callboard_sim::impact::fix::{Fix, Need, Repair};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::Flaw;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::verdict::{
    CommandFailure, CommandFailureCause, FailedCommand, OfflineCause, ResourceFailure,
};
use callboard_sim::world::reason::Reason;
use callboard_text::fixes::describe_all;
use callboard_text::phrases::{display_duration, singular_or_plural};
use callboard_text::takeover::{describe_fix, describe_flaw};

use super::wording::{format_node, format_nodes, format_resource, format_resources, format_role};
use super::{fixes, replicas};
use crate::answer::{FixId, Statement, Subject};
use crate::json::parts::LabelV1;

pub(crate) fn describe_resource_failure(estate: &Estate, failure: &ResourceFailure) -> String {
    let (resource, node) = (format_resource(estate, failure.resource), format_node(estate, failure.node));
    match (failure.reason, estate.resources[failure.resource].start_blocker(failure.node)) {
        (Reason::CannotStart { .. }, Some(flaw)) => {
            format!("{resource} does not start on {node}: {}", describe_flaw(estate, flaw))
        }
        _ => format!("{resource} fails on {node} ({})", failure.reason),
    }
}

/// Returns the availability group in a role. SQL Server manages its possible owners, so advice must never
/// suggest changing them.
pub(crate) fn availability_group_of_role(estate: &Estate, role: GroupId) -> Option<ResourceId> {
    estate.groups[role].resources.iter().copied().find(|one| estate.resources[*one].is_availability_group())
}

/// Describes how an administrator's action failed, without the reason.
fn describe_failed_action(estate: &Estate, order: &FailedCommand) -> String {
    let (role, node) = (|id| format_role(estate, id), |id| format_node(estate, id));
    match (order.failure, &order.cause) {
        (CommandFailure::Refused(..), Some(CommandFailureCause::NotAPossibleOwner(..))) => {
            "the cluster refuses".to_owned()
        }
        (CommandFailure::Refused(verb, _), _) => format!("the cluster refuses `{}`", verb.info().name),
        (CommandFailure::DrainFailed(one), _) => {
            format!("the drain fails: role {} can't move", role(one))
        }
        (CommandFailure::NotOnlineOnTarget(one, on), _) => {
            format!("role {} does not come online on {}", role(one), node(on))
        }
        (CommandFailure::RoleLeavesTarget(one, on), _) => {
            format!("role {} does not stay on {}", role(one), node(on))
        }
        (CommandFailure::RoleNotOnline(one), _) => {
            format!("role {} does not come online", role(one))
        }
        (CommandFailure::ResourceNotOnline(one), _) => {
            format!("{} does not come online", format_resource(estate, one))
        }
        (CommandFailure::NodeDoesNotJoin(one), _) => {
            format!("{} does not join the cluster", node(one))
        }
    }
}

/// Returns the failure of an action without its reason, if one of the stated causes gives that.
pub(crate) fn shorten_failed_action(
    estate: &Estate,
    order: &FailedCommand,
    stated: &[&OfflineCause],
) -> Option<String> {
    let Some(CommandFailureCause::ResourceFailed(own)) = &order.cause else { return None };
    let is_stated = stated.iter().any(|cause| match cause {
        OfflineCause::ResourcesFailed { failure, .. }
        | OfflineCause::FailoverThresholdReached { failure, .. }
        | OfflineCause::KeepsFailing { failure, .. } => failure == own,
        _ => false,
    });
    (is_stated && flaw_of_refused_start(estate, order).is_none())
        .then(|| describe_failed_action(estate, order))
}

/// Describes why an administrator's action failed, and returns the advice if there is any.
pub(crate) fn explain_failed_action(estate: &Estate, order: &FailedCommand) -> (String, Option<Statement>) {
    let (role, node) = (|id| format_role(estate, id), |id| format_node(estate, id));
    if let Some(flaw) = flaw_of_refused_start(estate, order) {
        let clause = format!(
            "SQL Server does not start again on {}: {}",
            node(flaw.node),
            describe_flaw(estate, flaw)
        );
        let fix = Statement::to_do(format!("first {}", describe_fix(estate, flaw)));
        return (clause, Some(fix.advising([FixId::of_flaw(estate, flaw)])));
    }
    let what = describe_failed_action(estate, order);
    let Some(cause) = &order.cause else { return (what, None) };
    if let CommandFailureCause::ReplicaState(refusal) = cause {
        return replicas::explain_failed_action(estate, order, refusal, &what);
    }
    let group = match order.failure {
        CommandFailure::Refused(_, Object::Group(one)) | CommandFailure::DrainFailed(one) => {
            availability_group_of_role(estate, one)
        }
        _ => None,
    };
    let to_do = match (cause, order.failure) {
        (CommandFailureCause::NotAPossibleOwner(..), _)
        | (CommandFailureCause::RecordedInTrace(Reason::NoEligibleNode | Reason::TargetNotEligible), _)
            if group.is_some() =>
        {
            group.map(|group| replicas::sql_failover_advice(estate, group))
        }
        (CommandFailureCause::NotAPossibleOwner(to, barred), _) => {
            let fixes = Vec::from_iter(barred.iter().map(|one| Fix::AllowOwner(*one, *to)));
            let clause = format!(
                "choose another node, or {} once it is prepared",
                describe_all(estate, &fixes).concat()
            );
            Some(Statement::to_do(clause).advising(FixId::of_all(estate, &fixes)))
        }
        (CommandFailureCause::CandidateNodesPaused(paused), _) => {
            Some(replicas::advice_to_resume(estate, *paused))
        }
        (CommandFailureCause::BlockedByAntiAffinity, CommandFailure::DrainFailed(one)) => {
            let fix = fixes::advise(estate, LabelV1::ToDo, &[Fix::RelaxAntiAffinity], " first");
            Some(fix.after_alternative(format!("plan downtime for {}", role(one))))
        }
        (_, CommandFailure::DrainFailed(one)) => Some(Statement::to_do(format!(
            "make sure that {} can move to another node, or plan downtime for it",
            role(one)
        ))),
        (CommandFailureCause::ResourceFailed(failed), CommandFailure::RoleLeavesTarget(..)) => {
            Some(Statement::to_do(format!(
                "fix {} on {}: a real failover would fail there too",
                format_resource(estate, failed.resource),
                node(failed.node)
            )))
        }
        _ => None,
    };
    (format!("{what}, because {}", describe_action_failure(estate, cause)), to_do)
}

fn describe_action_failure(estate: &Estate, cause: &CommandFailureCause) -> String {
    match cause {
        CommandFailureCause::RecordedInTrace(reason) => reason.to_string(),
        CommandFailureCause::NotAPossibleOwner(to, barred) => format!(
            "{} is not a possible owner of {}",
            format_node(estate, *to),
            format_resources(estate, barred)
        ),
        CommandFailureCause::CandidateNodesPaused(paused) => {
            format!(
                "{} {} paused",
                format_nodes(estate, *paused),
                singular_or_plural(paused.len() as usize, "is", "are")
            )
        }
        CommandFailureCause::BlockedByAntiAffinity => {
            "enforced anti-affinity keeps it apart from a role on each other node".to_owned()
        }
        CommandFailureCause::ResourceFailed(failed) => describe_resource_failure(estate, failed),
        CommandFailureCause::ReplicaState(_) => "no replica can take the role".to_owned(),
        CommandFailureCause::DerivedFromFinalState(because) => because.text.clone(),
    }
}

/// Describes why a role stays offline, as a clause.
pub(crate) fn describe_offline_cause(estate: &Estate, id: GroupId, cause: &OfflineCause) -> String {
    let name = format_role(estate, id);
    match cause {
        OfflineCause::NoQuorum => "the cluster has no quorum".to_owned(),
        OfflineCause::NoPossibleOwner(owners) => format!(
            "only {} {} of {name}",
            format_nodes(estate, *owners),
            singular_or_plural(owners.len() as usize, "is a possible owner", "are possible owners")
        ),
        OfflineCause::CandidateNodesPaused(paused) => format!(
            "only {} could take {name}, and {} paused",
            format_nodes(estate, *paused),
            singular_or_plural(paused.len() as usize, "it is", "they are")
        ),
        OfflineCause::BlockedByAntiAffinity => {
            format!("enforced anti-affinity keeps {name} apart from a role on each remaining node")
        }
        OfflineCause::ResourceHung(hung) => format!(
            "the cluster shows {} as Online and does not notice that it hangs",
            format_resource(estate, *hung)
        ),
        OfflineCause::NoAddressInSubnet(owner) => format!(
            "{name} can't run on {} without an address in that node's subnet",
            format_node(estate, *owner)
        ),
        OfflineCause::FailoverThresholdReached { failure, limit, period } => format!(
            "{}, and {name} does not fail over because it has reached its failover threshold ({limit} in {})",
            describe_resource_failure(estate, failure),
            display_duration(*period)
        ),
        OfflineCause::AvailabilityGroupDown(outage) => replicas::describe_outage_cause(estate, outage),
        OfflineCause::ResourcesFailed { failure, .. } => describe_resource_failure(estate, failure),
        OfflineCause::KeepsFailing { failure, fails_over: false } => format!(
            "{}, and the cluster keeps restarting it there: it never reaches its restart threshold",
            describe_resource_failure(estate, failure)
        ),
        OfflineCause::KeepsFailing { failure, fails_over: true } => format!(
            "{}, and {name} keeps moving between nodes: it never reaches its failover threshold",
            describe_resource_failure(estate, failure)
        ),
        OfflineCause::StoppedByPropertyChange(one, property) => format!(
            "a change of `{property}` stops {}, on whichever node you make it",
            format_resource(estate, *one)
        ),
        OfflineCause::OutOfReach(node) => format!(
            "{} does not route the address of {name} to {}, so clients time out",
            estate.cluster.platform.title(),
            format_node(estate, *node)
        ),
        OfflineCause::DerivedFromFinalState(because) => {
            format!("for {name}, {}", because.as_ref().map_or("nothing starts it", |because| &because.text))
        }
    }
}

/// Returns the advice on the cause of an outage, beside its recovery. No change of the estate is simulated
/// here: that is the job of `plan --change fix`.
pub(crate) fn advice_on_cause(estate: &Estate, id: GroupId, cause: &OfflineCause) -> Option<Statement> {
    if let OfflineCause::ResourceHung(hung) = cause {
        let hung = format_resource(estate, *hung);
        return Some(Statement::to_do(format!(
            "to notice such a hang, monitor {hung} from outside the cluster"
        )));
    }
    if let OfflineCause::StoppedByPropertyChange(..) = cause {
        return Some(Statement::to_do("plan an outage for this change"));
    }
    let fix = cause.fix(estate, id)?;
    // The modes of a group and the restart action can be meant so. The checkup knows, and then has the advice.
    let may_be_meant =
        matches!(cause, OfflineCause::AvailabilityGroupDown(_) | OfflineCause::ResourcesFailed { .. })
            && !matches!(fix, Fix::Repair(Repair::GrantSystem { .. }) | Fix::Provide(Need::Address(..)));
    let ending = match fix {
        _ if may_be_meant => return None,
        Fix::Provide(Need::AutomaticPartner(_)) => {
            "; until then it needs a forced failover, which can lose data"
        }
        Fix::FailoverThreshold(..) => " or more before a failover drill",
        _ => "",
    };
    let subject = Subject::Outage(estate.groups[id].name.clone());
    Some(fixes::advise(estate, LabelV1::Try, &[fix], ending).about(subject).not_simulated())
}

/// Returns the flaw that keeps the instance of a replica from starting, if that is what has failed.
fn flaw_of_refused_start<'a>(estate: &'a Estate, order: &FailedCommand) -> Option<&'a Flaw> {
    let CommandFailure::Refused(_, Object::Service(service)) = order.failure else { return None };
    let Some(CommandFailureCause::RecordedInTrace(Reason::CannotStart { flaw: kind })) = order.cause else {
        return None;
    };
    let service = &estate.services[service];
    let mut flaws = estate.resources.iter().flat_map(|resource| &resource.flaws);
    flaws.find(|flaw| {
        flaw.kind == kind && flaw.node == service.node && flaw.service.as_ref() == Some(&service.name)
    })
}
