//! Describes what the rehearsal of a plan cannot decide.

use callboard_text::line::{GROUP, LIKEWISE, Line};
use callboard_validator::change::CloudNeed;

use super::{plan_wide_safety_problem, safety_problem_at_step};
use crate::document::{join_with_and, releases, takeover};
use crate::model::PlanReason;
use crate::planner::gate::reasons::PlanUncertainty;

pub(super) fn describe_uncertainty(uncertainty: &PlanUncertainty) -> PlanReason {
    match uncertainty {
        PlanUncertainty::RandomPlacement { step, roles } => safety_problem_at_step(
            *step,
            "random-choice",
            &Vec::from_iter(roles),
            format!(
                "In step {step} Windows picks a node at random, and {} may not work there. Move the roles \
                 yourself first, or correct their possible owners.",
                if roles.is_empty() { "a role".to_owned() } else { join_with_and(roles) }
            ),
        ),
        PlanUncertainty::UnknownSsisConfiguration(service) => plan_wide_safety_problem(
            "missing-fact",
            &[service],
            format!("It is unknown which configuration {service} reads on its next node."),
        ),
        PlanUncertainty::UnknownResources(role) => plan_wide_safety_problem(
            "missing-fact",
            &[role],
            format!(
                "The role {role} must start again. Its resources were not collected, so its outage is \
                 unknown."
            ),
        ),
        PlanUncertainty::UnknownSqlRelease(windows) => releases::describe_unknown_release(*windows),
        PlanUncertainty::DistributedGroup { group, distributed } => plan_wide_safety_problem(
            "distributed-group",
            &[group, distributed],
            format!(
                "{group} is a member of the distributed AG {distributed}, which is not simulated. Its other \
                 member needs this listener, these databases, and the same or a later version."
            ),
        ),
        PlanUncertainty::BrokenLink { group, partner } => plan_wide_safety_problem(
            "distributed-link",
            &[group, partner],
            format!(
                "The link between {group} and {partner} in their distributed AG is disconnected or not \
                 healthy. Repair it first."
            ),
        ),
        PlanUncertainty::AddressNotInDns(name) => plan_wide_safety_problem(
            "dns-registration",
            &[name],
            format!("The new address of {name} is not registered in DNS, so clients may not find it."),
        ),
        PlanUncertainty::UncomparedSubstitute { role, node } => plan_wide_safety_problem(
            "missing-fact",
            &[role, node],
            format!(
                "The role {role} may not work on {node}, because logins and jobs were not compared there. Repair \
                 its partner first, or run the replica query on every replica."
            ),
        ),
        PlanUncertainty::Unready(target) => takeover::describe_target(target),
        PlanUncertainty::RoleMayFailOnNode { role, node } => plan_wide_safety_problem(
            "suspect",
            &[role, node],
            Line::example(
                role,
                format!("suspect on {node}"),
                format!(
                    "The role {role} may not work on {node}, although it comes Online there{LIKEWISE}. \
                     `callboard validate` says why."
                ),
            ),
        ),
        PlanUncertainty::ListenerAccountChanges { role, node } => plan_wide_safety_problem(
            "suspect",
            &[role, node],
            Line::sentence(
                role,
                format!(
                    "On {node}, the listener of {GROUP} runs under another account. Move its SPNs to that \
                     account at the failover, or Kerberos logons through it fail. If the account is new, move them in \
                     [directory] of the desired estate, and plan again."
                ),
            ),
        ),
        PlanUncertainty::UnknownReplicas(group) => plan_wide_safety_problem(
            "replicas-not-read",
            &[group],
            format!(
                "The failover targets of {group} were not collected. Get the replica query, and import its \
                 result"
            ),
        )
        .with_replica_query(),
        PlanUncertainty::CloudStep { step, needs } => {
            let of = if needs.iter().any(CloudNeed::is_of_load_balancer) {
                "load balancer"
            } else {
                "cloud network"
            };
            let text = format!(
                "Clients depend on step {step}, which callboard cannot check. The {of} must get {}.",
                join_with_and(needs)
            );
            safety_problem_at_step(*step, "outside-the-cluster", &[], text)
        }
        PlanUncertainty::IncompleteSimulation { step } => safety_problem_at_step(
            *step,
            "not-simulated",
            &[],
            format!("Not every outcome of step {step} could be simulated."),
        ),
    }
}
